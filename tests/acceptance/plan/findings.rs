//! The one list of findings, within reviews and between them.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::{
    collect::evidence::fetch_file,
    result::brief::{assert_says, repeat_review, review_with},
    setup::framework_versions::write_new_version,
    support::devices::{Device, Team},
};

impl Device {
    /// Returns all findings in the order of their numbers, including those that were fixed long
    /// ago.
    pub(crate) fn findings(&self) -> Vec<Value> {
        let list = self.json(&["--offline", "finding", "list"]);
        let mut all = ["findings", "earlier_findings"]
            .map(|it| list[it].as_array().unwrap().clone())
            .concat();
        all.sort_by_key(|it| it["number"].as_u64());
        all
    }

    /// Returns number and state of each finding, as in `1 open, 2 fixed, 3 proposed`.
    pub(crate) fn finding_states(&self) -> String {
        let describe = |finding: &Value| {
            let state = if finding["is_proposed"] == true {
                "proposed"
            } else {
                finding["state"].as_str().unwrap()
            };
            format!("{} {state}", finding["number"])
        };
        self.findings().iter().map(describe).collect::<Vec<_>>().join(", ")
    }
}

/// Returns an open review in which Ben gives these `levels`, and level 3 elsewhere.
pub(super) fn review_answered(levels: &[(&str, &str)]) -> (TempDir, Device) {
    let (folder, ana) = review_with(&[("Ben", 3)]);
    for (question, level) in levels {
        ana.ok(&["answer", question, level, "--for", "Ben"]);
    }
    (folder, ana)
}

/// Returns the number of the level at which the latest review rates `question`.
pub(super) fn rating(device: &Device, question: &str) -> usize {
    let review = device.review();
    let mut outcomes = review.result.as_ref().unwrap().questions.iter();
    let (_, outcome) = outcomes.find(|(id, _)| id.as_str() == question).unwrap();
    outcome.option.unwrap() + 1
}

#[test]
fn a_retest_a_finding_and_a_summary_between_reviews_reach_the_page_but_not_the_rating() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["check", "T8", "2", "--tested", "Suppliers use one account."]);
    ana.ok(&["review", "finish", "--yes"]);
    let signed = ana.review();
    let news = ["The account has no password now.", "The archive is unlocked", "Work has stalled."];
    ana.ok(&["check", "T8", "1", "--tested", news[0], "--retest"]);
    ana.ok(&["finding", "add", news[1], "--severity", "critical"]);
    ana.ok(&["review", "edit", "--summary", news[2]]);
    assert_says(&ana.page(), &news);
    assert_eq!(ana.review().fingerprint, signed.fingerprint);
    assert_eq!(rating(&ana, "technology.sign-in"), 2);

    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["answer", "--confirm", "--for", "Ben"]);
    assert_eq!(rating(&ana, "technology.sign-in"), 1);
    assert!(!ana.page().contains(news[2]));

    ana.ok(&["--review", "H1", "review", "correct", "--reason", "A slip", "--yes"]);
    let copy = ana.ok(&["--review", "H1", "report", "-", "--signed-version", "1"]);
    assert!(copy.contains("use one account") && news.iter().all(|it| !copy.contains(it)), "{copy}");
}

#[test]
fn fixing_a_finding_takes_a_retest_and_brings_no_refuted_claim_back() {
    let (_folder, ana) = review_answered(&[("T5", "5")]);
    ana.ok(&["check", "T5", "1", "--tested", "The tapes were blank."]);
    ana.ok(&["review", "finish", "--yes"]);
    let fix = ["finding", "edit", "T5", "--state", "fixed"];
    assert_says(&ana.run(&fix).err, &["retest"]);
    ana.ok(&[&fix[..], &["--retest", "3", "--seen", "It took a day."]].concat());
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["answer", "--confirm", "--for", "Ben"]);
    assert_eq!(rating(&ana, "technology.backup"), 3);
    assert_eq!(ana.finding_states(), "1 fixed");
}

#[test]
fn withdrawing_a_retest_brings_back_the_failed_check_and_proposes_reopening() {
    for is_finished in [false, true] {
        let (_folder, ana) = review_answered(&[]);
        if is_finished {
            ana.ok(&["review", "finish", "--yes"]);
        }
        ana.ok(&["check", "T5", "1", "--tested", "The tapes were blank.", "--date", "2026-03-02"]);
        let failed = ana.json(&["check"])["checks"].take();
        ana.ok(&[
            "finding",
            "edit",
            "T5",
            "--state",
            "fixed",
            "--retest",
            "3",
            "--seen",
            "It took a day.",
        ]);
        ana.ok(&["check", "T5", "--clear"]);
        assert_eq!(ana.json(&["check"])["checks"], failed);
        assert_eq!(ana.finding_states(), "1 proposed");
        ana.ok(&["check", "T5", "--clear"]);
        assert_eq!(ana.json(&["check"])["checks"], json!([]));
    }
}

#[test]
fn the_retest_of_one_finding_leaves_another_about_the_same_question_open() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&[
        "finding",
        "add",
        "Suppliers share an account",
        "--about",
        "T8",
        "--severity",
        "critical",
    ]);
    ana.ok(&["finding", "add", "Email needs only a password", "--about", "T8"]);
    repeat_review(&ana, "H2", &["Ben"]);
    ana.ok(&[
        "finding",
        "edit",
        "2",
        "--state",
        "fixed",
        "--retest",
        "3",
        "--seen",
        "It asks for a code.",
    ]);
    ana.ok(&["review", "finish", "--yes"]);
    assert_eq!(ana.finding_states(), "1 open, 2 fixed");
    let page = ana.page();
    assert!(
        page.lines().any(|it| it.contains("Critical") && it.contains("Suppliers share")),
        "{page}"
    );
}

#[test]
fn work_is_either_overdue_or_fixed() {
    let (_folder, ana) = review_answered(&[("T5", "1")]);
    ana.ok(&[
        "action",
        "add",
        "Buy tapes",
        "--finding",
        "1",
        "--owner",
        "Ben",
        "--due",
        "yesterday",
    ]);
    repeat_review(&ana, "H2", &["Ben"]);
    ana.ok(&["check", "T5", "3", "--tested", "It took a day."]);
    ana.ok(&["review", "finish", "--yes"]);
    let page = ana.page();
    assert!(page.contains("overdue") && !page.contains("Fixed"), "{page}");
    ana.ok(&["finding", "edit", "1", "--state", "fixed"]);
    let page = ana.page();
    assert!(!page.contains("overdue") && page.contains("Fixed"), "{page}");
}

#[test]
fn a_recovered_rating_fixes_no_finding_whoever_worded_it() {
    let (_folder, ana) = review_answered(&[("T5", "1"), ("T8", "1")]);
    ana.ok(&["finding", "edit", "T8", "--title", "Passwords only"]);
    repeat_review(&ana, "H2", &["Ben"]);
    for question in ["T5", "T8"] {
        ana.ok(&["answer", question, "4", "--for", "Ben"]);
    }
    assert_says(
        &ana.ok(&["review", "finish", "--yes"]),
        &["edit 1 --state fixed", "edit 2 --state fixed"],
    );
    assert_eq!(ana.finding_states(), "1 open, 2 open");
}

#[test]
fn an_agreement_ends_when_people_answer_differently() {
    let (_folder, ana) = review_with(&[("Ben", 4), ("Cleo", 2)]);
    ana.ok(&["agree", "T5", "4"]);
    repeat_review(&ana, "H2", &["Ben", "Cleo"]);
    assert_eq!(rating(&ana, "technology.backup"), 4);
    for guest in ["Ben", "Cleo"] {
        ana.ok(&["answer", "T5", "1", "--for", guest]);
    }
    ana.ok(&["review", "finish", "--yes"]);
    assert_eq!(rating(&ana, "technology.backup"), 1);
    assert_says(&ana.page(), &["× Backup and restore"]);
}

#[test]
fn an_accepted_risk_keeps_its_severity_and_gives_its_reason() {
    let (_folder, ana) = review_answered(&[("T5", "1")]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["finding", "edit", "T5", "--state", "accepted", "--reason", "The site closes soon."]);
    let page = ana.page();
    assert!(
        page.lines().any(|it| it.contains("Critical") && it.contains("site closes soon")),
        "{page}"
    );
}

#[test]
fn a_finding_that_has_become_critical_comes_first() {
    let (_folder, ana) = review_answered(&["P4", "P6", "T3", "T5", "T8"].map(|it| (it, "2")));
    repeat_review(&ana, "H2", &["Ben"]);
    ana.ok(&["answer", "P6", "1", "--for", "Ben"]);
    ana.ok(&["review", "finish", "--yes"]);
    let page = ana.page();
    let first = page.lines().find(|it| it.starts_with("| Critical") || it.starts_with("| High"));
    assert_says(first.unwrap(), &["| Critical", "Incident response plan"]);
}

#[test]
fn an_owners_tick_is_a_report_and_a_facilitators_tick_fixes_the_finding() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    ana.ok(&["answer", "T5", "1"]);
    ana.ok(&["action", "add", "Buy tapes", "--finding", "1", "--owner", "Ben"]);
    ana.ok(&["review", "finish", "--yes"]);
    ben.sync_with(ana);
    let tick = ["--offline", "action", "edit", "Buy", "--status", "done"];
    assert_says(&ben.ok(&tick), &["Reported done"]);
    assert_eq!(ben.run(&["--offline", "finding", "edit", "1", "--state", "fixed"]).code, 1);
    ben.sync_with(ana);
    assert_eq!(ana.finding_states(), "1 open");
    assert_says(&ana.ok(&["finding", "list"]), &["Reported done"]);
    assert_says(&ana.page(), &["Reported done"]);
    ana.ok(&tick);
    assert_eq!(ana.finding_states(), "1 fixed");
    ana.ok(&["action", "edit", "Buy", "--status", "open"]);
    assert_eq!(ana.finding_states(), "1 open");
}

#[test]
fn a_new_edition_keeps_findings_checks_and_agreements() {
    let (folder, ana) = review_answered(&[("P4", "1")]);
    ana.ok(&["action", "add", "List the numbers", "--finding", "P4", "--cost", "500 EUR"]);
    ana.ok(&["check", "T5", "1", "--tested", "The tapes were blank."]);
    ana.ok(&["agree", "L1", "4", "--reason", "The minutes show it."]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["check", "T8", "4", "--tested", "It asks for a code."]);
    ana.ok(&["finding", "edit", "T5", "--state", "accepted", "--reason", "Until May."]);
    ana.ok(&["finding", "add", "The gate is open"]);
    ana.ok(&["action", "add", "Buy a lock", "--finding", "3", "--cost", "100 EUR"]);
    ana.ok(&["finding", "edit", "3", "--state", "fixed"]);
    let checks = ana.json(&["check"])["checks"].take();

    ana.ok(&[
        "review",
        "open",
        "H2",
        "--framework",
        &write_new_version(&ana, folder.path()),
        "--yes",
    ]);
    ana.ok(&["answer", "--confirm", "--for", "Ben"]);
    for next in ["H3", "H4"] {
        assert_eq!(ana.finding_states(), "1 accepted, 2 open, 3 fixed");
        let actions: Value =
            ana.findings().iter().map(|it| it["actions"][0]["title"].clone()).collect();
        assert_eq!(actions, json!([null, "List the numbers", "Buy a lock"]));
        assert_eq!(ana.json(&["check"])["checks"], checks);
        let questions = ["technology.backup", "technology.sign-in", "leadership.ownership"];
        assert_eq!(questions.map(|it| rating(&ana, it)), [1, 4, 4]);
        repeat_review(&ana, next, &["Ben"]);
    }
}

#[test]
fn the_file_of_a_check_between_reviews_reaches_colleagues() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    ana.answer_and_finish();
    let log = ana.dir.with_file_name("restore.log");
    fs::write(&log, "error 5").unwrap();
    ana.ok(&["check", "T5", "1", "--tested", "It failed.", "--file", log.to_str().unwrap()]);
    ben.sync_with(ana);
    let checks = ben.snapshot().workspace.check_log(ben.review().assessment);
    let file = checks.all().next().unwrap().check.evidence[0].file_ref().unwrap();
    assert_eq!(fetch_file(ben, &file.id.to_string()), b"error 5");
}

#[test]
fn blind_answers_lead_to_no_proposal() {
    let Team { ana, ben, .. } = &Team::new(&["--blind"]);
    for device in [ana, ben] {
        device.ok(&["--offline", "answer", "T5", "1"]);
        device.ok(&["--offline", "send", "--yes"]);
    }
    ben.sync_with(ana);
    assert_eq!([ana, ben].map(Device::finding_states), ["", ""]);
    let added = ana.json(&["finding", "add", "Tapes are old", "--about", "T5"]);
    assert_eq!([&added["severity"], &added["observation"], &added["rating"]], ["medium", "", ""]);
    ana.ok(&["finding", "edit", "1", "--about", "T1"]);
    ana.ok(&["review", "end", "--yes"]);
    assert_eq!(ana.finding_states(), "1 open, 2 proposed");
}

#[test]
fn a_finding_about_a_question_that_does_not_fall_short_gets_a_title() {
    let Team { ana, .. } = &Team::new(&["--blind"]);
    let added = ana.json(&["finding", "add", "--about", "T5"]);
    assert!(added["title"].as_str().unwrap().to_lowercase().contains("backup"), "{added}");
}

#[test]
fn a_retest_that_finds_no_more_fixes_nothing() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["check", "T5", "1", "--tested", "The tapes were blank."]);
    ana.ok(&["review", "finish", "--yes"]);
    let refused = ana.run(&[
        "finding",
        "edit",
        "1",
        "--state",
        "fixed",
        "--retest",
        "1",
        "--seen",
        "They still are.",
    ]);
    assert_says(&refused.err, &["no higher level"]);
    assert_eq!(ana.finding_states(), "1 open");
}

#[test]
fn a_fault_that_is_found_and_retested_between_reviews_stays_listed() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["review", "finish", "--yes"]);
    let first = ["check", "T5", "1", "--tested", "The tapes were blank.", "--date", "yesterday"];
    ana.ok(&first);
    assert_says(&ana.page(), &["Backup and restore: failed a later check"]);
    ana.ok(&["check", "T5", "3", "--tested", "It took a day.", "--retest"]);
    assert_eq!(ana.finding_states(), "1 open");
    ana.ok(&first);
    assert_eq!(ana.json(&["check"])["checks"][0]["seen"], "It took a day.");
}

#[test]
fn a_relapse_is_not_described_by_the_checks_before_it() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["check", "T5", "1", "--tested", "The tapes were blank."]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&[
        "finding",
        "edit",
        "1",
        "--state",
        "fixed",
        "--retest",
        "3",
        "--seen",
        "It took a day.",
    ]);
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["answer", "--confirm", "--for", "Ben"]);
    ana.ok(&["answer", "T5", "2", "--for", "Ben"]);
    assert_eq!(ana.finding_states(), "1 fixed, 2 proposed", "it is still above its first level");
    assert!(!ana.page().contains("tapes"));
    ana.ok(&["answer", "T5", "1", "--for", "Ben"]);
    assert_eq!(ana.finding_states(), "1 proposed");
    assert!(!ana.page().contains("tapes"));
    ana.ok(&["finding", "edit", "1", "--state", "fixed"]);
    assert!(!ana.page().contains("took a day"));
}

#[test]
fn a_finding_that_is_kept_as_fixed_is_not_proposed_again_for_the_same_check() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["answer", "T5", "1"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["finding", "edit", "T5", "--state", "fixed"]);
    ana.ok(&["check", "T5", "1", "--tested", "The tapes were blank."]);
    assert_eq!(ana.finding_states(), "1 proposed");
    ana.ok(&["finding", "delete", "1"]);
    assert_eq!(ana.finding_states(), "1 fixed");
}

#[test]
fn a_reason_for_an_exclusion_does_not_justify_a_control_that_a_check_shows_to_apply() {
    let (_folder, ana) = crate::support::devices::start_review("iso-27001-2022");
    ana.ok(&["answer", "A.8.10", "--na", "We keep no data"]);
    ana.ok(&["answer", "A.8.13", "implemented"]);
    assert!(ana.ok(&["report", "-", "--full"]).contains("| No | We keep no data |"));
    ana.ok(&["check", "A.8.10", "implemented", "--document", "Read the schedule"]);
    assert!(!ana.ok(&["report", "-", "--full"]).contains("We keep no data"));
}

#[test]
fn a_median_that_nobody_chose_is_not_printed_as_reported() {
    let (_folder, ana) = crate::support::devices::start_review("five-dimensions");
    ana.ok(&["member", "add", "Raj", "--dimensions", "technology"]);
    for (question, low) in [("T5", "1"), ("T6", "2")] {
        ana.ok(&["answer", question, low, "--for", "Raj"]);
        ana.ok(&["answer", question, "3"]);
    }
    ana.ok(&["send", "--yes"]);
    ana.ok(&["review", "end", "--yes"]);
    let report = ana.ok(&["report", "-", "--full"]);
    assert!(!report.contains("Backups run, but") && !report.contains("Reported as"), "{report}");
    assert!(report.contains("Rated as level 2") && report.contains("Reported: "), "{report}");
}
