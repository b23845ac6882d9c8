//! Six people who are never online together: one invitation and one folder for each, and nothing
//! for each review.

use std::{fs, path::PathBuf};

use muster_model::control::ReviewState;

use super::{
    assert_no_warnings,
    invited_colleague::{
        assert_not_done, counted, end_collecting, lane_of, list_ben, reach_first_question,
    },
    team::Team,
};
use crate::shows;

const COLLEAGUES: [&str; 5] = ["Ana", "Ben", "Cleo", "Dev", "Eli"];

/// Mara invites all colleagues at once. Each asks to join, and is admitted when she next starts
/// Muster.
fn invite_colleagues(team: &Team) {
    let mut mara = team.start("Mara");
    mara.click("Assess with others");
    mara.click("Start review");
    mara.click("Add people");
    mara.type_into("Paste names and addresses", &COLLEAGUES.join("\n"));
    mara.give_names();
    mara.choose_areas(&COLLEAGUES, &["Management", "IT", "HR", "Facilities", "Finance"]);
    mara.sync_through_folder(&team.shared_folder());
    mara.click("Add 5 people");
    mara.print_code();
    let invitations = COLLEAGUES.map(|it| mara.copy(&format!("Copy: {it}")));
    mara.click("Done");
    assert_eq!(mara.take_clicks(), 9 + 2 * COLLEAGUES.len());
    drop(mara);

    for (name, invitation) in COLLEAGUES.into_iter().zip(invitations) {
        assert_eq!(team.accept(name, &invitation), 2);
    }
    let mut mara = team.start("Mara");
    for name in COLLEAGUES {
        mara.sees(&format!("Remind: {name}"));
    }
}

/// All six answer with `level`, one after the other. Mara signs the result, and every device
/// arrives at it.
fn run_review(team: &Team, level: usize) -> String {
    for name in COLLEAGUES {
        let mut colleague = team.start(name);
        colleague.answer_all(level);
        colleague.click("Send my answers");
        colleague.sees("Your answers are in the shared folder");
        assert_eq!(colleague.take_clicks(), 1);
    }
    let mut mara = team.start("Mara");
    mara.wait("all answers", |it| {
        COLLEAGUES.iter().all(|name| {
            !shows(it, &format!("Remind: {name}")) && !shows(it, &format!("Ask: {name}"))
        })
    });
    mara.click("Answer: Mara Okonjo");
    mara.answer_all(level);
    mara.click("Finish");
    mara.click("End collecting");
    mara.sees("Done: 6 of 6.");
    mara.click("End now");
    mara.click("Finish review");
    mara.click("Sign and finish");
    mara.sees("Start the next review");
    let tier = mara.tier();
    let signed = mara.workspace().current_review().unwrap().clone();
    drop(mara);

    for name in COLLEAGUES {
        let mut colleague = team.start(name);
        colleague.wait("the signed result", |window| {
            let app = window.state();
            let review = app.state().review(app.node_state());
            review.is_some_and(|it| {
                it.state == ReviewState::Closed && it.fingerprint == signed.fingerprint
            })
        });
        assert_eq!(colleague.tier(), tier);
        assert!(colleague.workspace().sign_offs[&signed.id].signatures[0].is_valid());
    }
    tier
}

/// A colleague who is asked again can still get to the result of the first review.
fn look_up_the_previous_result(team: &Team) {
    let mut ana = team.start("Ana");
    ana.sees("What has changed since");
    let first = ana.workspace().reviews.values().min_by_key(|it| it.ordinal).unwrap().title.clone();
    ana.click("Review menu");
    ana.click(&format!("Show {first}"));
    ana.click("Result");
    ana.sees("Early-Stage");
}

#[test]
fn six_people_reach_the_same_signed_tier_through_a_folder_twice() {
    let team = Team::offline();
    invite_colleagues(&team);
    assert_eq!(run_review(&team, 2), "Early-Stage");

    let mut mara = team.start("Mara");
    mara.click("Start the next review");
    mara.sees("Ask: Ana");
    drop(mara);
    look_up_the_previous_result(&team);
    assert_eq!(run_review(&team, 3), "Strategic");
    let mut mara = team.start("Mara");
    mara.click("Result");
    mara.sees("Was Early-Stage in ");
    assert_no_warnings();
}

fn request_files(team: &Team) -> Vec<PathBuf> {
    let root = fs::read_dir(team.shared_folder()).unwrap().next().unwrap().unwrap().path();
    fs::read_dir(root.join("requests")).unwrap().map(|it| it.unwrap().path()).collect()
}

#[test]
fn a_colleague_answers_after_a_holiday_corrects_a_level_and_need_not_come_back() {
    let team = Team::offline();
    let mut mara = list_ben(&team);
    mara.sync_through_folder(&team.shared_folder());
    mara.click("Add 1 person");
    mara.print_code();
    let invitation = mara.copy("Copy: Ben");
    drop(mara);

    drop(team.start("Ben").return_after(9));
    let mut ben = team.start("Ben");
    reach_first_question(&mut ben, &invitation, "");
    let answers = ben.answer_all(2);
    ben.click("Send my answers");
    ben.sees("Your answers are in the shared folder");
    assert_not_done(&ben);
    let mistaken = counted(&ben, "Ben");
    ben.click("Change my answers");
    ben.choose_level(4);
    ben.click("Send");
    ben.sees("Your answers are in the shared folder");
    let mut ben = ben.return_after(0);
    ben.sees("Your answers are in the shared folder");
    let given = counted(&ben, "Ben");
    assert!(given.len() == answers && given != mistaken);
    drop(ben);
    assert_eq!(request_files(&team).len(), 2, "the request, and the latest reply");

    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click("Start answering");
    mara.answer_all(2);
    mara.click("Finish");
    end_collecting(&mut mara);
    assert_eq!(counted(&mara, "Ben"), given);
    drop(mara.return_after(183));
    assert_eq!(request_files(&team).len(), 1, "no erasure would reach the reply");

    let mut ben = team.start("Ben");
    // No message says so if the folder is read before the first frame.
    ben.wait("his admission", |window| {
        let mut all = window.state().node_state().workspaces.values();
        all.any(|it| !it.workspace.is_provisional)
    });
    assert_eq!((counted(&ben, "Ben"), ben.workspace().members.len()), (given, 2));
    assert!(lane_of(&ben, "Ben").late.is_empty());
    assert_no_warnings();
}
