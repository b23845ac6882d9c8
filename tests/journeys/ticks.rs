//! A facilitator works in the rows of Plan and Result, and takes each tick back.

use std::path::Path;

use egui::{Key, Modifiers};
use egui_kittest::kittest::Queryable as _;
use muster_core::{
    plan::{PlanAction, PlanFinding},
    text::labels,
};

use super::User;
use crate::{assert_fits, typing::field_value};

const FINDING: &str = "Backup and restore";
const TICK: &str = "Fixed: Backup and restore";
const DETAILS: &str = "Details of “Backup and restore”";

fn see_result(home: &Path) -> User {
    let mut mara = User::start(home);
    mara.assess_alone(2);
    mara.sees("5 open");
    mara
}

pub(super) fn sign_and_open_plan(home: &Path) -> User {
    let mut mara = see_result(home);
    mara.click("Finish review");
    mara.give_names();
    mara.click_each(&["Sign and finish", "Plan"]);
    mara
}

fn row(mara: &mut User) -> PlanFinding {
    mara.wait("an idle window", |_| true);
    mara.plan().findings.into_iter().find(|it| it.finding.title == FINDING).unwrap()
}

/// Clicks `button`, and then Undo, which must restore the row. Returns the row as it was in
/// between.
#[track_caller]
fn click_and_undo(mara: &mut User, button: &str) -> PlanFinding {
    let work =
        |row: &PlanFinding| row.work().map(|it| (it.title.clone(), it.status)).collect::<Vec<_>>();
    let before = row(mara);
    mara.click(button);
    let changed = row(mara);
    mara.click("Undo");
    let after = row(mara);
    assert_eq!(after.listed, before.listed);
    assert_eq!(work(&after), work(&before));
    assert_eq!(after.needs_retest, before.needs_retest);
    changed
}

/// Returns the state of the finding, followed by those of its actions.
fn states(row: &PlanFinding) -> Vec<String> {
    let mut states = vec![labels::finding_state(row.finding.state).to_owned()];
    states.extend(row.actions.iter().map(PlanAction::describe_state));
    states
}

#[test]
fn the_tick_of_a_proposal_is_undone() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = see_result(home.path());
    mara.click("Plan");
    assert!(row(&mut mara).finding.is_proposed);
    assert_eq!(states(&click_and_undo(&mut mara, TICK)), ["Fixed"]);
}

#[test]
fn the_ticks_of_a_finding_and_of_its_actions_are_undone() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    mara.click(DETAILS);
    for title in ["Buy tapes", "Restore one"] {
        mara.enter("Add an action to “Backup and restore”", title);
    }
    assert_eq!(states(&click_and_undo(&mut mara, TICK)), ["Fixed", "Done", "Done"]);
    assert_eq!(states(&click_and_undo(&mut mara, "Done: Buy tapes")), ["Open", "Done", "Open"]);
    mara.click("Done: Buy tapes");
    assert_eq!(states(&click_and_undo(&mut mara, "Done: Restore one")), ["Fixed", "Done", "Done"]);

    // On another day, a second click takes the tick back.
    mara.click(TICK);
    mara.sees("4 open · 1 fixed");
    let mut mara = mara.return_after(1);
    mara.click("Plan");
    for tick in [TICK, "Done: Restore one"] {
        assert_eq!(states(&click_and_undo(&mut mara, tick)), ["Open", "Done", "Open"]);
    }
}

#[test]
fn an_accepted_risk_is_undone_or_reopened() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    mara.click(DETAILS);
    mara.enter("Add an action to “Backup and restore”", "Buy tapes");
    mara.click("Accept the risk");
    mara.replace_text("We move out in September");
    assert_eq!(states(&click_and_undo(&mut mara, "Save")), ["Accepted", "Dropped"]);
    mara.window.key_press_modifiers(Modifiers::COMMAND | Modifiers::SHIFT, Key::Z);
    mara.sees(": We move out in September");
    assert_eq!(states(&click_and_undo(&mut mara, "Reopen")), ["Open", "Open"]);
}

/// Records a test of the backups that finds the lowest level.
pub(super) fn add_failed_check(mara: &mut User) {
    let framework = muster_core::setup::defaults::framework().unwrap();
    let question = framework.node(&"technology.backup".parse().unwrap()).unwrap();
    mara.click_each(&["Result", "More details…", "Checks", "Choose a question to check"]);
    mara.click(&labels::question_subject(&framework, question));
    mara.type_into("What you saw", "The tape was empty");
    mara.choose_level(1);
    mara.click("Save check");
    mara.sees("The check is saved. It counts for the rating from the next review on");
    mara.click("Plan");
}

#[test]
fn a_check_between_reviews_shows_in_the_list_at_once() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    add_failed_check(&mut mara);
    mara.sees("From a check");
}

#[test]
fn each_outcome_of_a_retest_is_undone() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    add_failed_check(&mut mara);
    let mut mara = mara.return_after(30);
    mara.click("Plan");
    mara.window.set_size(egui::vec2(720.0, 720.0));
    mara.click(TICK);
    assert!(click_and_undo(&mut mara, "Not checked yet").is_reported_done());
    mara.click_each(&[TICK, "Not checked yet"]);
    for (level, outcome, expected) in
        [(1, "Still open", ["Open", "Open"]), (3, "Fixed", ["Fixed", "Done"])]
    {
        mara.click(TICK);
        mara.choose_level(level);
        mara.type_into("What you saw", "We tried another tape");
        assert_fits(&mara.window);
        let retested = click_and_undo(&mut mara, outcome);
        assert_eq!(states(&retested), expected);
        assert_eq!(retested.listed.check.unwrap().seen, "We tried another tape");
    }
}

#[test]
fn the_unfolded_row_keeps_texts_and_comments() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    let texts = [
        ("Observation", "No copy is off site."),
        ("Consequence", "A fire ends the firm."),
        ("Advice", "Rent a vault."),
    ];
    mara.click(DETAILS);
    for (field, text) in texts {
        mara.enter(&format!("{field}: {FINDING}"), text);
    }
    for comment in ["Who pays?", "The port does."] {
        mara.enter(&format!("Comment: {FINDING}"), comment);
    }
    let mut mara = mara.return_after(1);
    mara.click_each(&["Result", &format!("Finding: {FINDING}")]);
    mara.sees("Mara Okonjo: Who pays?");
    mara.sees("Mara Okonjo: The port does.");
    for (field, text) in texts {
        assert_eq!(field_value(&mara.window, &format!("{field}: {FINDING}")), text);
    }
}

#[test]
fn a_ticked_finding_keeps_its_place_until_the_page_is_left() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(2);
    for fixed in [1, 2] {
        mara.click_each(&["Result", "Plan"]);
        mara.sees(&format!("{} open", 6 - fixed));
        let findings = mara.plan().findings;
        let ticks: Vec<_> =
            findings.iter().map(|it| format!("Fixed: {}", it.finding.title)).collect();
        let is_in_order = |mara: &User| {
            ticks.iter().map(|it| mara.window.get_by_label(it).rect().top()).is_sorted()
        };
        assert!(is_in_order(&mara), "{fixed}");
        mara.double_click(&ticks[0]);
        assert_eq!(mara.plan().count_findings(), format!("{} open · {fixed} fixed", 5 - fixed));
        assert!(is_in_order(&mara), "{fixed}");
    }
}

#[test]
fn a_double_click_changes_one_row_although_the_next_takes_its_place() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    let me = mara.workspace().own_member().unwrap().name.clone();
    let fixes: Vec<_> = mara.plan().findings.into_iter().take(2).map(|it| it.finding.fix).collect();
    for (fix, day) in fixes.iter().zip(["2020-01-01", "2020-01-02"]) {
        mara.choose_in_menu(&format!("Owner: {fix}"), &me);
        mara.enter(&format!("Due: {fix}"), day);
    }
    mara.click("Home");
    mara.double_click(&format!("Mark as done: {}", fixes[0]));
    assert_eq!(mara.plan().counts().done, 1);
}
