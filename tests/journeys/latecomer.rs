//! The lead ends collecting and rates a colleague's questions herself. The colleague answers days
//! later, before she signs.

use muster_core::{discuss::discussion::agenda, navigation::screen::Screen};

use super::{
    User,
    founder_leaves::{invite_ben, signed_team},
    invited_colleague::lane_of,
    team::Team,
};

/// Mara answers her own questions, ends collecting and rates the others, all at `level`. Returns
/// the number of those.
fn go_on_alone(mut mara: User, level: usize) -> usize {
    mara.click("Answer: Mara Okonjo");
    mara.answer_all(level);
    mara.click_each(&["Finish", "End collecting", "End now"]);
    let rated = mara.decide_all(level);
    mara.sees("Finish review");
    rated
}

fn count_undecided(mara: &User) -> usize {
    let review = mara.workspace().current_review().unwrap();
    agenda(mara.workspace(), review).iter().filter(|(_, state)| state.is_pending()).count()
}

/// Ben opens his invitation after Mara has rated his questions at level 3. Returns her window once
/// she has accepted him, and the number of questions that she rated.
fn accept_late_ben(team: &Team, level: usize) -> (User, usize) {
    let invitation = invite_ben(team);
    let rated = go_on_alone(team.start("Mara"), 3);
    assert!(rated > 1);
    let mut mara = team.start("Mara");
    mara.click("Collect");
    mara.sees("Invitation expired");
    drop(mara);
    team.shut_down_for(5);

    team.accept("Ben", &invitation);
    let mut ben = team.start("Ben");
    ben.answer_all(level);
    ben.follow_blue(&["Send my answers"]);
    drop(ben);

    let mut mara = team.start("Mara");
    mara.follow_blue(&["Accept Ben"]);
    (mara, rated)
}

#[test]
fn the_blue_buttons_bring_back_every_rating_that_a_late_answer_contradicts() {
    let team = Team::online();
    let (mut mara, rated) = accept_late_ben(&team, 1);
    mara.sees("Discuss ");
    let undecided = count_undecided(&mara);
    assert!(undecided >= rated, "{undecided} of {rated}");
    mara.follow_blue(&[&format!("Discuss {undecided} questions")]);
    mara.decide_all(1);
    mara.finish_without_owners();
    mara.sees("Start the next review");
}

#[test]
fn late_answers_that_confirm_the_ratings_need_no_discussion() {
    let team = Team::online();
    let (mut mara, rated) = accept_late_ben(&team, 3);
    // Her window opens on Result, unless Ben's laptop has already reached hers.
    if mara.screen() == Screen::Collect {
        mara.follow_blue(&["View result"]);
    }
    mara.follow_blue(&["Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    assert!(lane_of(&mara, "Ben").counted.len() >= rated);
    assert_eq!(count_undecided(&mara), 0);
}

#[test]
fn a_latecomer_to_the_second_review_starts_from_his_last_answers() {
    let team = signed_team();
    team.shut_down_for(183);
    let mut mara = team.start("Mara");
    mara.follow_home("Start the next review");
    let rated = go_on_alone(mara, 3);
    assert!(rated > 1);
    team.work_a_day();

    let mut ben = team.start("Ben");
    ben.sees("What has changed since");
    ben.answer_all(1);
    ben.follow_blue(&["Send my answers"]);
    drop(ben);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.follow_blue(&["Count the answers of Ben"]);
    mara.sees("Discuss ");
    assert!(count_undecided(&mara) >= rated);
}
