//! Checks as records of their own: none is overwritten, and none is printed under another finding.

use std::fs;

use muster_scoring::answer::evidence::MAX_FILE;
use serde_json::{Value, json};

use super::findings::{rating, review_answered};
use crate::{
    collect::evidence::fetch_file,
    result::{brief::assert_says, reports::deliverables::export},
    support::devices::{Device, Team, read_files},
};

const BACKUP: &str = "technology.backup";
const RECORDS: &str = "The care records could not be restored.";
const PAYROLL: &str = "The payroll files were restored.";

fn standing(device: &Device) -> Vec<Value> {
    device.json(&["--offline", "check"])["checks"].as_array().unwrap().clone()
}

fn id_of(device: &Device, words: &str) -> String {
    let check = standing(device).into_iter().find(|it| it["seen"] == words).unwrap();
    check["id"].as_str().unwrap().to_owned()
}

/// Returns the sheet of the finding called `title`.
fn sheet(report: &str, title: &str) -> String {
    let mut parts = report.split("\n#");
    parts.find(|it| it.lines().next().unwrap().contains(title)).unwrap().to_owned()
}

#[test]
fn a_second_check_needs_a_decision_and_the_lowest_counts() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["check", "T5", "1", "--tested", RECORDS]);
    let second = ["check", "T5", "4", "--tested", PAYROLL];
    let asked = ana.run(&second);
    assert_eq!((asked.code, standing(&ana).len()), (3, 1));
    assert_says(&asked.err, &[RECORDS, "--retest", "--also"]);

    ana.ok(&[&second[..], &["--also"]].concat());
    assert_eq!((rating(&ana, BACKUP), ana.finding_states().as_str()), (1, "1 proposed"));
    assert_eq!(ana.findings()[0]["severity"], "critical");
    assert_says(&export(&ana, "md", &[]), &[RECORDS, PAYROLL]);

    let retest = ["check", "T5", "3", "--tested", "The care records are back.", "--retest"];
    assert_eq!(ana.run(&retest).code, 3);
    ana.ok(&[&retest[..], &[&id_of(&ana, RECORDS)]].concat());
    assert_eq!(rating(&ana, BACKUP), 3);
    for extension in ["json", "xlsx"] {
        assert_says(&export(&ana, extension, &[]), &[RECORDS, PAYROLL, "are back"]);
    }

    assert_eq!(ana.run(&["check", "T5", "--clear"]).code, 3);
    ana.ok(&["check", "T5", "--clear", "--id", &id_of(&ana, "The care records are back.")]);
    assert_eq!(rating(&ana, BACKUP), 1);
    assert_says(&export(&ana, "json", &[]), &["are back", "withdrawn"]);
}

#[test]
fn the_same_day_and_words_or_an_id_correct_a_check_and_keep_its_files() {
    let (folder, ana) = review_answered(&[]);
    let log = folder.path().join("restore.log");
    fs::write(&log, "error 5").unwrap();
    ana.ok(&["check", "T5", "1", "--tested", RECORDS, "--file", log.to_str().unwrap()]);
    ana.ok(&["check", "T5", "2", "--tested", RECORDS]);
    ana.ok(&["check", "T5", "2", "--document", "A slip.", "--id", &id_of(&ana, RECORDS)]);
    let [only] = standing(&ana).try_into().unwrap();
    assert_eq!(json!([only["seen"], only["evidence"]]), json!(["A slip.", ["restore.log"]]));
    assert_eq!(rating(&ana, BACKUP), 2);
    ana.ok(&[
        "check",
        "T5",
        "--id",
        &id_of(&ana, "A slip."),
        "--date",
        "2026-01-11",
        "--without",
        "restore.log",
    ]);
    let [only] = standing(&ana).try_into().unwrap();
    assert_eq!(
        json!([only["seen"], only["date"], only["evidence"]]),
        json!(["A slip.", "2026-01-11", []])
    );
}

#[test]
fn an_update_says_what_a_retest_has_lowered_and_which_check_was_withdrawn() {
    let (_folder, ana) = review_answered(&[]);
    ana.ok(&["check", "T5", "1", "--tested", RECORDS]);
    ana.ok(&["check", "T9", "1", "--tested", "The door was open."]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&[
        "finding",
        "edit",
        "T5",
        "--state",
        "open",
        "--retest",
        "2",
        "--seen",
        "Half came back.",
    ]);
    ana.ok(&["check", "T9", "--clear"]);
    assert_says(
        &export(&ana, "md", &[]),
        &[
            "Backup and restore (high, was critical before its retest)",
            "Withdrawn after the review: Tested by",
        ],
    );
}

#[test]
fn each_finding_keeps_its_own_checks_files_and_retests() {
    let (folder, ana) = review_answered(&[]);
    let [door, safe] = ["laundry-door.jpg", "key-safe.jpg"].map(|name| {
        let path = folder.path().join(name);
        fs::write(&path, name).unwrap();
        path.to_str().unwrap().to_owned()
    });
    ana.ok(&[
        "check",
        "T9",
        "1",
        "--tested",
        "We walked in through the laundry.",
        "--file",
        &door,
        "--date",
        "2026-01-12",
    ]);
    ana.ok(&["finding", "edit", "T9", "--title", "Strangers can walk in"]);
    ana.ok(&[
        "finding",
        "add",
        "Drug keys hang on a hook",
        "--about",
        "T9",
        "--observed",
        "One hung in the staff room.",
    ]);
    ana.ok(&["review", "finish", "--yes"]);
    let signed = export(&ana, "md", &[]);
    assert!(!sheet(&signed, "Drug keys").contains("laundry"), "{signed}");
    assert_says(&sheet(&signed, "Strangers"), &["through the laundry", "laundry-door.jpg"]);

    ana.ok(&[
        "finding",
        "edit",
        "1",
        "--state",
        "fixed",
        "--retest",
        "3",
        "--seen",
        "All 23 doors were shut.",
    ]);
    let retest = [
        "--retest",
        "2",
        "--seen",
        "The code is on the safe.",
        "--file",
        &safe,
        "--date",
        "2026-04-14",
    ];
    ana.ok(&[&["finding", "edit", "2", "--state", "open"], &retest[..]].concat());
    let update = export(&ana, "md", &[]);
    assert_says(&update, &["“Strangers can walk in”, retested"]);
    assert_says(&sheet(&update, "Strangers can walk in"), &["Fixed", "All 23 doors were shut"]);
    let keys = sheet(&update, "Drug keys");
    assert_says(&keys, &["The code is on the safe", "14 April 2026", "key-safe.jpg"]);
    assert!(!keys.contains("doors") && !keys.contains("laundry"), "{keys}");

    let log = ana.snapshot().workspace.check_log(ana.review().assessment);
    let files = log.all().flat_map(|it| &it.check.evidence).map(|it| it.file_ref().unwrap());
    let contents: Vec<_> = files.map(|it| fetch_file(&ana, &it.id.to_string())).collect();
    assert_eq!(contents, [&b"laundry-door.jpg"[..], b"key-safe.jpg"]);
}

#[test]
fn no_stock_advice_is_printed_for_a_fault_that_passed_its_retest() {
    let low = ["M1", "M2", "M3", "M4", "M5", "M6", "M7", "M8"].map(|it| (it, "2"));
    let (_folder, ana) = review_answered(&low);
    ana.ok(&["check", "T5", "1", "--tested", RECORDS]);
    ana.ok(&["review", "finish", "--yes"]);
    let advice = "Keep an offline copy";
    assert_says(&export(&ana, "md", &[]), &[advice]);
    ana.ok(&[
        "finding",
        "edit",
        "T5",
        "--state",
        "fixed",
        "--retest",
        "4",
        "--seen",
        "It took five hours.",
    ]);
    let update = export(&ana, "md", &[]);
    assert!(!update.contains(advice) && !update.contains("Critical"), "{update}");
}

#[test]
fn a_fix_is_one_step_only_while_its_subject_is_below_the_expected_level() {
    for (level, is_one_step) in [("2", true), ("3", false)] {
        let (_folder, ana) = review_answered(&[]);
        ana.ok(&["review", "edit", "--target", "T8=4"]);
        ana.ok(&["check", "T8", "1", "--tested", "A shared account needs no second factor."]);
        ana.ok(&["review", "finish", "--yes"]);
        ana.ok(&[
            "finding",
            "edit",
            "T8",
            "--state",
            "fixed",
            "--retest",
            level,
            "--seen",
            "It is gone.",
        ]);
        assert_eq!(ana.page().contains("one step done"), is_one_step, "{}", ana.page());
    }
}

#[test]
fn a_check_that_cannot_be_stored_gives_one_error_and_changes_nothing() {
    let (folder, ana) = review_answered(&[]);
    ana.ok(&["check", "T5", "1", "--tested", RECORDS]);
    let [small, large] = ["small.log", "large.log"].map(|it| folder.path().join(it));
    fs::write(&small, "error 5").unwrap();
    fs::File::create(&large).unwrap().set_len(MAX_FILE + 1).unwrap();
    let [small, large] = [&small, &large].map(|it| it.to_str().unwrap());
    let state = || {
        let files =
            read_files(&ana.dir).into_iter().filter(|(_, it)| it.starts_with(b"MUSTERFILE"));
        (ana.json(&["verify"])["report"]["envelopes"].take(), files.count(), standing(&ana))
    };
    let before = state();
    for (options, cause) in [
        (&["--retest", "abc123", "--file", small][..], "has no check “abc123”"),
        (&["--retest", "--file", small, "--file", large], "25 MiB"),
        (&["--retest", "--file", small, "--date", "2020-01-01"], "can't be older"),
    ] {
        let refused = ana.run(&[&["check", "T5", "4", "--tested", PAYROLL], options].concat());
        assert!(refused.code != 0 && refused.err.lines().count() <= 2, "{refused:?}");
        assert_says(&refused.err, &[cause]);
        assert_eq!(state(), before);
    }
    assert_says(
        &ana.run(&["check", "T6", "4", "--tested", "New.", "--retest"]).err,
        &["no check to retest"],
    );
}

#[test]
fn two_facilitators_offline_keep_both_checks_without_a_conflict() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    ana.promote(&["Ben"]);
    ben.sync_with(ana);
    ana.ok(&["--offline", "check", "T5", "1", "--tested", RECORDS]);
    ben.ok(&["--offline", "check", "T5", "4", "--tested", PAYROLL]);
    ben.sync_with(ana);
    for device in [ana, ben] {
        assert_eq!((standing(device).len(), rating(device, BACKUP)), (2, 1));
        assert_eq!(device.snapshot().workspace.rival_edits(), []);
    }
    ben.ok(&["--offline", "check", "T5", "2", "--tested", RECORDS, "--id", &id_of(ben, RECORDS)]);
    assert_says(&ben.ok(&["--offline", "check", "T5"]), &["Tested by Ana", "corrected by Ben"]);
}
