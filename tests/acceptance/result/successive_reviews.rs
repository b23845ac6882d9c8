//! Successive reviews: answers count only after they are given or confirmed again, worse answers
//! lower the tier, and the result of a closed review stays.

use std::fmt::Write as _;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::devices::{Device, FRAMEWORK, start_review};

/// Answers every question that has levels.
pub(crate) fn answer_all(device: &Device, level: u32) {
    let all = device.json(&["questions", FRAMEWORK]);
    let mut sheet = "question,level\n".to_owned();
    for question in all["questions"].as_array().unwrap() {
        if question["levels"].as_array().is_some_and(|it| !it.is_empty()) {
            writeln!(sheet, "{},{level}", question["id"].as_str().unwrap()).unwrap();
        }
    }
    let path = device.dir.join("sheet.csv");
    std::fs::write(&path, sheet).unwrap();
    device.ok(&["import", path.to_str().unwrap(), "--yes"]);
}

/// Closes a review in which Ana answered all questions with level 3. Returns her device and the
/// result.
fn close_first_review() -> (TempDir, Device, Value) {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    answer_all(&ana, 3);
    ana.ok(&["send"]);
    let result = ana.json(&["result"]);
    assert_eq!(result["tier"], json!("Strategic"));
    ana.ok(&["review", "finish"]);
    (temp_dir, ana, result)
}

#[test]
fn previous_answers_count_only_once_they_are_confirmed_and_a_regression_lowers_the_tier() {
    let (_temp_dir, ana, _) = close_first_review();
    let next = || ana.json(&["review", "list"])["reviews"][0]["next"].take();
    let day = |it: &Value| it.as_str().unwrap().parse::<muster_base::time::Date>();
    let rated = day(&ana.json(&["result"])["brief"]["trend"][0]["as_of"]).unwrap();
    assert_eq!(day(&next()["due"]).ok(), rated.plus_months(6));

    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    assert_eq!(next(), json!(null));
    let unconfirmed = ana.json(&["result"]);
    assert_eq!(
        unconfirmed["coverage"]["answered"],
        json!(0),
        "previous answers must not count before they are confirmed"
    );
    assert_eq!(unconfirmed["tier"], json!(null));
    ana.ok(&["answer", "staffing.capacity", "--confirm"]);
    assert_eq!(ana.json(&["result"])["coverage"]["answered"], json!(1));
    answer_all(&ana, 1);
    let second = ana.json(&["result"]);
    assert_eq!(second["tier"], json!("Early-Stage"), "lower answers must lower the tier");
    let change = second["brief"]["change"][0].as_str().unwrap();
    assert!(change.contains("has fallen"), "{change}");
}

#[test]
fn a_closed_review_still_shows_its_result_after_the_next_one_is_answered() {
    let (_temp_dir, ana, result) = close_first_review();
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    answer_all(&ana, 1);
    let later = ana.json(&["--review", "2026 H1", "result"]);
    assert!(result["fingerprint"].is_string(), "{result}");
    assert_eq!((&later["tier"], &later["fingerprint"]), (&result["tier"], &result["fingerprint"]));
}

#[test]
fn previous_answers_can_be_confirmed_one_by_one_or_all_at_once() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    let level = |question| {
        ana.json(&["answer", question])["values"][0]["answer"]["value"]["option"].clone()
    };
    for (question, digit) in [("S2", "2"), ("S3", "3"), ("L1", "4")] {
        ana.ok(&["answer", question, digit, "--note", "as seen"]);
    }
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    ana.ok(&["answer", "S3", "5"]);
    ana.ok(&["answer", "S2", "--confirm"]);
    assert_eq!((level("S2"), level("S3")), (json!("level2"), json!("level5")));
    assert_eq!(ana.json(&["answer", "--confirm"])["confirmed"], 1);
    assert_eq!(level("L1"), json!("level4"));
    let again = ana.ok(&["answer", "--confirm"]);
    assert!(again.contains("No unanswered question has an answer from last time"), "{again}");
}

#[test]
fn a_review_is_opened_like_the_last_one_and_keeps_the_targets() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["review", "edit", "--target", "staffing=4"]);
    ana.answer_and_finish();
    let assignments = || ana.review().assignments.clone();
    ana.ok(&["review", "open", "Spring", "--blind", "--assign", "me=staffing"]);
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    let in_spring = assignments();
    ana.answer_and_finish();
    let opened = ana.json(&["review", "open", "Autumn"]);
    assert_eq!(opened["secrecy"], "blind");
    assert_eq!(assignments(), in_spring);
    assert_eq!(ana.targets()["staffing"], json!({ "option": "level4" }));
}

#[test]
fn the_first_review_is_blind_and_later_ones_have_the_secrecy_of_the_last() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    for (args, secrecy) in [
        (&["1"][..], "blind"),
        (&["2", "--open"], "open"),
        (&["3"], "open"),
        (&["4", "--blind"], "blind"),
        (&["5"], "blind"),
    ] {
        assert_eq!(ana.json(&[&["review", "open"], args].concat())["secrecy"], secrecy, "{args:?}");
    }
    assert_eq!(ana.run(&["review", "open", "6", "--open", "--blind"]).code, 2);
}

#[test]
fn an_edit_of_a_review_is_saved_as_a_whole_or_not_at_all() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    let edit =
        |title| ana.run(&["review", "edit", "--target", "staffing=4", "--title", title]).code;
    assert_eq!((edit(" "), ana.targets()), (1, json!({})));
    assert_eq!((edit("Spring"), ana.targets()), (0, json!({ "staffing": { "option": "level4" } })));
    assert_eq!(ana.review().title, "Spring");
}

#[test]
fn another_framework_replaces_an_untouched_first_review_and_a_new_site_does_not() {
    for (options, reviews) in [(&[][..], 1), (&["--site", "Quay"], 2)] {
        let (_temp_dir, ana) = start_review(FRAMEWORK);
        ana.ok(&[&["review", "open", "--framework", "nis2"], options].concat());
        assert_eq!(ana.snapshot().workspace.reviews.len(), reviews);
    }
}

#[test]
fn the_review_after_an_imported_workbook_replaces_an_untouched_first_review() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let table = temp_dir.path().join("last-year.csv");
    let rows = "ID,Question,Level\nW1,Keys are withdrawn when staff leave,2\n\
                W2,Backups are restored in a test,1\nW3,The crisis team exercises every year,4\n";
    std::fs::write(&table, rows).unwrap();
    ana.ok(&[
        "review",
        "import",
        table.to_str().unwrap(),
        "--date",
        "2020-03-31",
        "--scale",
        "1-5",
        "--accept",
    ]);
    let workspace = ana.snapshot().workspace.clone();
    let site = workspace.reviews.values().find(|it| it.is_imported()).unwrap().assessment;

    // Messages name a site by its id, which must not become the name of a new one.
    ana.ok(&["review", "open", "Second", "--site", &site.short()]);
    let workspace = ana.snapshot().workspace.clone();
    assert_eq!((workspace.assessments.len(), workspace.reviews.len()), (2, 2));
    assert!(workspace.reviews.values().all(|it| it.assessment == site));

    ana.ok(&["answer", "W2", "1"]);
    let findings = ana.ok(&["finding", "list"]);
    assert!(findings.contains("Close the gap in “Backups are restored in a test”"), "{findings}");
}
