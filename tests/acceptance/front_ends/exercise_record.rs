//! The highest tier needs the dated record of an exercise, which both front ends attach to an
//! answer.

use std::{fs, path::PathBuf};

use muster_base::time::Date;
use muster_scoring::framework::shipped_framework;
use muster_sync::node::clock;
use tempfile::TempDir;

use super::window::Window;
use crate::support::devices::{Device, FRAMEWORK};

/// Creates a review in which every question with levels has the answer 4, by Ana or by `guest`.
fn answered_review(temp_dir: &TempDir, guest: Option<&str>) -> Device {
    let ana = Device::new(temp_dir.path());
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    let own_part: &[&str] = if guest.is_some() { &[] } else { &["--assign", "me=all"] };
    ana.ok(&[&["review", "open", "2026 H2", "--open"], own_part].concat());
    let mut import_options = Vec::new();
    if let Some(guest) = guest {
        ana.ok(&["member", "add", guest, "--dimensions", "all"]);
        import_options = vec!["--for", guest];
    }
    let framework = shipped_framework(FRAMEWORK).unwrap();
    let questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
    let rows: Vec<String> = questions.map(|it| format!("{},4\n", it.id)).collect();
    let sheet = ana.dir.join("answers.csv");
    fs::write(&sheet, format!("question,level\n{}", rows.concat())).unwrap();
    let import = ["import", sheet.to_str().unwrap()];
    ana.ok(&[&import[..], &import_options].concat());
    assert_eq!(tier(&ana), "strategic");
    ana
}

/// Returns the tier, which is “strategic” until the record is attached, and then “optimized”.
fn tier(device: &Device) -> String {
    device.json(&["result"])["tier_id"].as_str().unwrap().to_owned()
}

fn write_minutes(device: &Device) -> PathBuf {
    let minutes = device.dir.join("minutes.txt");
    fs::write(&minutes, "We played a ransom case.").unwrap();
    minutes
}

fn two_days_ago() -> String {
    Date::of_days(clock::now().date().days_since_epoch() - 2).to_string()
}

#[test]
fn a_tested_answer_counts_for_the_highest_tier_only_with_an_attached_record() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, None);
    let day = two_days_ago();
    let without_record = ana.run(&["answer", "P7", "4", "--basis", "tested", "--date", &day]);
    assert!(
        without_record.err.contains("P7 asks for a dated record (exercise-record)"),
        "{without_record:?}"
    );
    assert_eq!(tier(&ana), "strategic");
    let result = ana.ok(&["result", "--explain"]);
    assert!(result.contains("P7 is marked as tested, but has no record"), "{result}");
    assert!(result.contains("One step would get you there\n  P7 "), "{result}");

    let minutes = write_minutes(&ana);
    let added = ana.run(&["answer", "P7", "--evidence", minutes.to_str().unwrap()]);
    assert!(!added.err.contains("asks for a dated record"), "the test has a date: {added:?}");
    assert_eq!(tier(&ana), "optimized");
}

#[test]
fn a_dated_record_counts_while_it_is_attached_to_the_answer_of_a_guest() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, Some("Ben"));
    let minutes = write_minutes(&ana);
    let day = two_days_ago();
    ana.ok(&[
        "answer",
        "P7",
        "--evidence",
        minutes.to_str().unwrap(),
        "--date",
        &day,
        "--for",
        "Ben",
    ]);
    assert_eq!(tier(&ana), "optimized");
    ana.remove_evidence(ana.json(&["answer", "P7"])["question"].as_str().unwrap(), Some("Ben"));
    assert_eq!(tier(&ana), "strategic");
}

#[test]
fn a_record_that_is_attached_in_the_window_leads_to_the_highest_tier() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, None);
    let mut window = Window::open(&ana.dir);
    window.go_to_question("processes.exercises");
    window.press("Add a note or evidence");
    window.press("Tested");
    window.drop_file(&write_minutes(&ana));
    let is_optimized = |window: &Window| {
        let result = window.workspace().current_review().unwrap().result.as_ref();
        result.and_then(|it| it.tier.as_ref()).is_some_and(|it| it.id.as_str() == "optimized")
    };
    assert!(window.happens(is_optimized), "{}", window.describe());
    window.close();
    assert_eq!(tier(&ana), "optimized");
}
