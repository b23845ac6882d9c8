//! A colleague is given more questions after they have sent their answers.

use super::{founder_leaves::team_of_two, team::Team};

/// Ben sends his answers, and Mara receives them.
fn team_with_answers() -> Team {
    let team = team_of_two();
    let mut ben = team.start("Ben");
    ben.answer_all(2);
    ben.click("Send my answers");
    drop(ben);
    team.work_a_day();
    team
}

#[test]
fn nobody_is_called_done_while_added_questions_are_open() {
    let team = team_with_answers();
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click_each(&["People for Measurement", "Ben: Measurement"]);
    mara.sees("Partly done");
    mara.sees("Remind: Ben");
    drop(mara);
    team.work_a_day();

    let mut ben = team.start("Ben");
    ben.sees("8 questions have no answer");
    assert!(!ben.read().contains("Your part is done"));
    ben.follow_blue(&["Answer the remaining 8 questions"]);
    ben.answer_all(2);
    ben.follow_blue(&["Send my answers"]);
    drop(ben);
    team.work_a_day();

    team.start("Ben").sees("Your part is done");
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    assert!(!mara.read().contains("Partly done"));
}

#[test]
fn questions_that_are_passed_on_in_discuss_are_the_colleagues_next_step() {
    let team = team_with_answers();
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click_each(&["End collecting", "End now"]);
    mara.sees("To decide: 37");
    mara.click_each(&["Ask someone else", "Ben"]);
    mara.wait("an idle window", |_| true);
    drop(mara);
    team.work_a_day();

    let mut ben = team.start("Ben");
    ben.follow_blue(&["Answer the remaining 8 questions"]);
    assert!(ben.answer_all(2) >= 8);
}
