//! The signed report, and its updates. `tests/system/signed-reports.py` lets months pass between them.

use muster_model::{review::FinishReview, rights::refusal::Refusal, snapshot::Phase};
use muster_sync::node::command::CommandError;
use serde_json::json;
use tempfile::TempDir;

use super::{
    brief::{assert_says, review_with},
    reports::deliverables::export,
};
use crate::support::devices::Device;

/// Returns a review that was signed with one critical finding, a summary and a request.
fn signed_review() -> (TempDir, Device) {
    let (folder, ana) = review_with(&[("Ben", 3)]);
    ana.ok(&["check", "T5", "1", "--tested", "The restore failed."]);
    ana.ok(&["finding", "edit", "T5", "--title", "Care records cannot be restored"]);
    ana.ok(&["review", "edit", "--summary", "Our first words.", "--decision", "Fund the tapes."]);
    ana.ok(&["review", "finish", "--yes"]);
    (folder, ana)
}

/// Returns the board summary, the slides and the report.
fn deliverables(ana: &Device, options: &[&str]) -> [String; 3] {
    let page = ana.ok(&[&["report", "-"], options].concat()).replace('\\', "");
    [page, export(ana, "pptx", options), export(ana, "md", options)]
}

fn next_review(ana: &Device, title: &str) {
    ana.ok(&["review", "open", title]);
    ana.ok(&["answer", "--confirm", "--for", "Ben"]);
    ana.ok(&["review", "finish", "--yes"]);
}

#[test]
fn the_signed_report_and_a_saved_update_print_again_after_the_next_review() {
    let (_folder, ana) = signed_review();
    let signed = deliverables(&ana, &[]);
    ana.ok(&["finding", "edit", "T5", "--state", "fixed", "--retest", "3", "--seen", "It worked."]);
    ana.ok(&["review", "edit", "--summary", "Our later words."]);
    let update = deliverables(&ana, &[]);
    for (signed, update) in signed.iter().zip(&update) {
        assert_says(
            signed,
            &["Signed on", "Our first words", "Fund the tapes", "cannot be restored"],
        );
        assert_says(update, &["Update of", "not signed", "Our later words"]);
        assert!(!signed.contains("Update of") && !update.contains("Review signed by"));
    }
    assert_says(&ana.ok(&["result"]), &["Update: the ratings were signed"]);
    assert_eq!(deliverables(&ana, &["--signed-version", "1"]), signed);

    ana.ok(&["check", "T7", "1", "--tested", "A test of the next review."]);
    next_review(&ana, "H2");
    assert_eq!(deliverables(&ana, &["--review", "H1"]), signed);
    assert_eq!(deliverables(&ana, &["--review", "H1", "--update", "1"]), update);
    let reports = ana.json(&["report", "--list"])["reports"].take();
    let listed: Vec<_> =
        reports.as_array().unwrap().iter().map(|it| json!([it["title"], it["kind"]])).collect();
    assert_eq!(json!(listed), json!([["H2", "signed"], ["H1", "update"], ["H1", "signed"]]));
    let result = ana.json(&["--review", "H1", "result"])["page"].to_string();
    assert_says(&result, &["Our later words", "cannot be restored"]);
    assert_says(
        &ana.run(&["--review", "H1", "report", "-", "--update", "2"]).err,
        &["no update 2"],
    );
}

#[test]
fn a_signed_finding_is_withdrawn_with_a_reason_up_to_the_next_signature() {
    let (_folder, ana) = signed_review();
    assert_says(&ana.run(&["finding", "delete", "1"]).err, &["--reason"]);
    ana.ok(&["finding", "delete", "1", "--reason", "We tested the wrong server"]);
    let said =
        ["Withdrawn since signing", "cannot be restored (critical): We tested the wrong server"];
    for text in deliverables(&ana, &[]) {
        assert_says(&text, &said);
        assert_says(&text, &["One critical finding was withdrawn"]);
    }
    assert_says(&ana.ok(&["finding", "list"]), &said);
    next_review(&ana, "H2");
    assert_says(&ana.page(), &said);
    next_review(&ana, "H3");
    assert!(!ana.page().contains("Withdrawn"));
    assert_says(&ana.ok(&["--review", "H2", "report", "-"]), &said[..1]);
}

#[test]
fn a_lowered_severity_shows_what_was_signed() {
    let (_folder, ana) = signed_review();
    ana.ok(&["finding", "edit", "1", "--severity", "low"]);
    for text in deliverables(&ana, &[]) {
        assert_says(&text, &["cannot be restored (low, was critical)"]);
    }
}

#[test]
fn a_correction_after_the_next_review_began_keeps_the_signed_list() {
    let (_folder, ana) = signed_review();
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["finding", "add", "A later fault"]);
    ana.ok(&["finding", "edit", "1", "--title", "Other words"]);
    ana.ok(&["--review", "H1", "review", "correct", "--reason", "A slip", "--yes"]);
    ana.ok(&["--review", "H1", "agree", "L1", "4", "--reason", "It is written down."]);
    ana.ok(&["--review", "H1", "review", "finish", "--yes"]);
    let corrected = export(&ana, "md", &["--review", "H1", "--signed-version", "2"]);
    assert_says(&corrected, &["cannot be restored", "A slip"]);
    assert!(!corrected.contains("A later fault") && !corrected.contains("Other words"));
}

#[test]
fn a_plan_that_has_changed_since_the_user_saw_it_is_not_signed() {
    let (_folder, ana) = review_with(&[("Ben", 3)]);
    let finish =
        ana.prepare(&FinishReview { review: ana.review().id, note: String::new() }).unwrap();
    ana.ok(&["finding", "add", "It has just arrived"]);
    let workspace = ana.snapshot().workspace.id;
    let committed = ana.with_node(async |node| node.commit(workspace, finish).await);
    assert!(matches!(committed, Err(CommandError::Refused(Refusal::PlanMoved))), "{committed:?}");
    assert_ne!(ana.review().phase(), Phase::Finished);
}
