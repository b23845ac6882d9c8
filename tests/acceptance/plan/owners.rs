//! The plan hears its owners, and an accepted risk ends.

use std::fs;

use muster_core::next_step::NextStep;
use muster_model::plan::CommentOnAction;
use muster_system::local_time;

use super::findings::review_answered;
use crate::{
    result::brief::assert_says,
    support::devices::{Device, Team},
};

/// Returns a finished review in which Ben has the action of finding 1.
fn team_with_plan() -> Team {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["--offline", "finding", "add", "Updates wait for months", "--about", "T6"]);
    ana.ok(&["--offline", "action", "add", "Set deadlines", "--finding", "1", "--owner", "Ben"]);
    for question in ["T5", "T6"] {
        ana.ok(&["--offline", "answer", question, "3"]);
    }
    ana.answer_and_finish();
    ben.sync_with(ana);
    team
}

fn is_asked_to_confirm(device: &Device) -> bool {
    matches!(device.next_step(), NextStep::ConfirmDone { number: 1, .. })
}

#[test]
fn reported_work_is_the_next_step_once_and_its_question_is_asked_afresh() {
    let Team { ana, ben, .. } = &team_with_plan();
    assert!(!is_asked_to_confirm(ana));
    ben.ok(&["--offline", "action", "edit", "Set deadlines", "--status", "done"]);
    ben.sync_with(ana);
    assert!(is_asked_to_confirm(ana) && !is_asked_to_confirm(ben));
    assert_says(&ana.run(&["--offline", "status"]).err, &["muster finding edit 1 --state fixed"]);
    ana.ok(&["--offline", "finding", "edit", "1", "--state", "open"]);
    assert!(!is_asked_to_confirm(ana));
    assert_says(&ana.page(), &["Reported done"]);

    ana.ok(&["--offline", "review", "open", "Next"]);
    ana.run(&["--offline", "answer", "--confirm"]);
    let (review, me) = (ana.review(), ana.member("Ana"));
    let is_answered = |id: &str| review.answer_of(me, &id.parse().unwrap()).is_some();
    assert!(is_answered("technology.backup") && !is_answered("technology.updates"));
}

#[test]
fn a_row_has_its_latest_comment_and_no_deliverable_does() {
    let Team { ana, ben, .. } = &team_with_plan();
    let assessment = ben.review().assessment;
    let action = *ben.snapshot().workspace.plans[&assessment].actions.keys().next().unwrap();
    for text in ["On track", "Delayed, the quote is now 110k"] {
        ben.commit(&CommentOnAction { assessment, action, text: text.to_owned() });
    }
    ben.sync_with(ana);
    for list in ["finding", "action"] {
        let rows = ana.ok(&["--offline", list, "list"]);
        assert!(rows.contains("quote is now 110k") && !rows.contains("On track"), "{rows}");
    }
    let report = ana.ok(&["--offline", "report", "-", "--full"]);
    assert!(!report.contains("110k") && !report.contains("Update of"), "{report}");
}

#[test]
fn an_owner_who_has_left_is_marked_and_not_printed_except_as_signed() {
    let Team { ana, .. } = &team_with_plan();
    let signed = ana.page();
    assert_says(&signed, &["Ben"]);
    ana.ok(&["--offline", "member", "remove", "Ben", "--yes"]);
    assert_says(&ana.ok(&["--offline", "finding", "list"]), &["Ben has left"]);
    assert_eq!(ana.next_step(), NextStep::GiveOwners);
    let update = ana.page();
    assert!(update.contains("Update of") && !update.contains("Ben"), "{update}");
    assert_eq!(
        ana.ok(&["--offline", "report", "-", "--signed-version", "1"]).replace('\\', ""),
        signed
    );
}

#[test]
fn the_dates_of_an_imported_plan_are_its_first_dates() {
    let (folder, ana) = review_answered(&[]);
    let table = folder.path().join("plan.csv");
    fs::write(&table, "title,owner,due\nTest a restore,IT manager,2020-06-30\n").unwrap();
    ana.ok(&["import", table.to_str().unwrap(), "--accept", "--yes"]);
    let moved = ana.json(&["action", "edit", "Test a restore", "--due", "in 2 months"]);
    assert_eq!(moved["first_due"], "2020-06-30");
}

#[test]
fn a_risk_is_accepted_for_a_year_unless_the_user_says_otherwise() {
    let (_folder, ana) = review_answered(&[("T5", "1")]);
    let accept = ["finding", "edit", "T5", "--state", "accepted"];
    let today = local_time::today();
    let usual = ana.json(&[&accept[..], &["--reason", "The site will close"]].concat());
    assert_eq!(usual["accepted_until"], today.plus_months(12).unwrap().to_string());
    let end = today.plus_days(30).to_string();
    let shorter = ana.json(&[&accept[..], &["--until", &end]].concat());
    assert_eq!([&shorter["accepted_until"], &shorter["note"]], [&end, "The site will close"]);
    assert_says(&ana.run(&[&accept[..], &["--until", "2020-01-01"]].concat()).err, &["has passed"]);
    assert_says(&ana.page(), &["until"]);
}
