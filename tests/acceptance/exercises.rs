//! Tabletop exercises by command line: decisions and findings are kept, and confirmed answers count as tested.
//!
//! The *record* of an exercise is its minutes, which are attached to the confirmed answers as evidence.

use std::fs;

use muster_model::{framework::shipped_framework, time::Date};
use muster_sync::node::clock;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::devices::{Device, FRAMEWORK, Team};

/// Creates a review in which every question with levels has the answer 4, by Ana or by `guest`.
fn answered_review(temp_dir: &TempDir, guest: Option<&str>) -> Device {
    let ana = Device::new(temp_dir.path());
    ana.ok(&["workspace", "create", "Harbour", "--me", "Ana"]);
    ana.ok(&["assessment", "create", "--framework", FRAMEWORK, "--title", "Security"]);
    ana.ok(&["review", "open", "2026 H2", "--open"]);
    let mut import_options = Vec::new();
    if let Some(guest) = guest {
        ana.ok(&["members", "add", guest]);
        import_options = vec!["--for", guest];
    }
    let framework = shipped_framework(FRAMEWORK).unwrap();
    let questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
    let rows: Vec<String> = questions.map(|it| format!("{},4\n", it.id)).collect();
    let sheet = ana.dir.join("answers.csv");
    fs::write(&sheet, format!("question,level\n{}", rows.concat())).unwrap();
    let import = ["answers", "import", sheet.to_str().unwrap()];
    ana.ok(&[&import[..], &import_options].concat());
    assert_eq!(tier(&ana), "strategic");
    ana
}

/// Returns the tier, which is “strategic” until important answers are tested, and then “optimized”.
fn tier(device: &Device) -> String {
    device.json(&["result"])["tier_id"].as_str().unwrap().to_owned()
}

/// Plays an exercise with one decision.
fn play(device: &Device) {
    device.ok(&["exercise", "start", "ransomware", "--participants", "Ana, Ben"]);
    device.ok(&["exercise", "decide", "1", "Ben leads"]);
    device.ok(&["exercise", "end"]);
}

#[test]
fn an_exercise_that_confirms_answers_leads_to_a_higher_tier() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, None);
    let scenarios = ana.json(&["exercise", "list"])["scenarios"].clone();
    assert_eq!(scenarios.as_array().unwrap().len(), 6);
    assert_eq!(ana.run(&["exercise", "decide", "1", "Call the insurer"]).code, 1);
    let started = ana.ok(&["exercise", "start", "ransom", "--participants", "Ana, Eve (plant)"]);
    assert!(started.contains("1. The first call"), "{started}");
    let second = ana.run(&["exercise", "start", "supplier", "--participants", "Ana"]);
    assert!(second.err.contains("is still in progress"), "{}", second.err);
    ana.ok(&["exercise", "decide", "2", "Disconnect all sites"]);
    assert_eq!(ana.run(&["exercise", "decide", "7", "Sleep"]).code, 2);
    let finding = ["--finding", "The phone list was lost", "--owner", "Eve"];
    let add = ["action", "add", "Print the phone list", "--due", "2027-03-01"];
    ana.ok(&[&add[..], &finding].concat());
    // A finding whose text is changed in a sheet stays with its exercise.
    let sheet = ana.dir.join("plan.csv");
    ana.ok(&["action", "export", sheet.to_str().unwrap()]);
    fs::write(&sheet, fs::read_to_string(&sheet).unwrap().replace("was lost", "was encrypted"))
        .unwrap();
    ana.ok(&["action", "import", sheet.to_str().unwrap()]);
    let early = ana.run(&["exercise", "confirm", "P7"]);
    assert!(early.err.contains("is still in progress"), "{}", early.err);
    let ended = ana.ok(&["exercise", "end"]);
    assert!(ended.contains("P7 ") && ended.contains("level 4"), "{ended}");

    let untried = ana.run(&["exercise", "confirm", "S2"]);
    assert!(untried.err.contains("The exercise didn't try S2"), "{}", untried.err);
    assert_eq!(tier(&ana), "strategic");
    ana.ok(&["exercise", "confirm", "P6", "P7"]);
    assert_eq!(tier(&ana), "optimized");
    let evidence = ana.json(&["evidence", "list"])["evidence"].clone();
    let kinds: Vec<&Value> = evidence.as_array().unwrap().iter().map(|it| &it["kind"]).collect();
    assert_eq!(kinds, [&json!("exercise-record"); 2]);

    let record = ana.dir.join("record.md");
    ana.ok(&["exercise", "record", record.to_str().unwrap()]);
    let record = fs::read_to_string(record).unwrap();
    for text in [
        "Ana, Eve (plant)",
        "Disconnect all sites",
        "| The phone list was encrypted | Print the phone list | Eve | 2027-03-01 |",
    ] {
        assert!(record.contains(text), "{text} is missing in {record}");
    }
}

#[test]
fn other_participants_note_decisions_and_confirm_their_own_answers() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["members", "add", "Jana"]);
    ana.ok(&["exercise", "start", "data-centre", "--participants", "Ana, Ben"]);
    ben.sync_with(ana);
    ben.ok(&["--offline", "exercise", "decide", "1", "Shut down in order"]);
    ben.ok(&["--offline", "answer", "P10", "3"]);
    let refused = ben.run(&["--offline", "exercise", "end"]);
    assert_eq!(refused.code, 1, "a respondent doesn't change the plan");
    ana.ok(&["exercise", "end"]);
    ben.sync_with(ana);
    ben.ok(&["--offline", "exercise", "confirm", "P10"]);
    assert!(ben.ok(&["answer", "P10"]).contains("tested"));
    let refused = ben.run(&["--offline", "exercise", "confirm", "P10", "--for", "Jana"]);
    assert!(refused.err.contains("Only facilitators and owners"), "{}", refused.err);
    ben.sync_with(ana);
    let record = ana.dir.join("record.md");
    ana.ok(&["exercise", "record", record.to_str().unwrap()]);
    assert!(fs::read_to_string(record).unwrap().contains("Ben: Shut down in order"));
}

#[test]
fn a_tested_answer_counts_for_the_highest_tier_only_with_an_attached_record() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, None);
    let day = Date::of_days(clock::now().date().days_since_epoch() - 2).to_string();
    let without_record = ana.run(&["answer", "P7", "4", "--basis", "tested", "--date", &day]);
    assert!(
        without_record.err.contains("P7 asks for a record (exercise-record)"),
        "{without_record:?}"
    );
    assert_eq!(tier(&ana), "strategic");
    let result = ana.ok(&["result", "--explain"]);
    assert!(result.contains("P7 is marked as tested, but has no record"), "{result}");

    let minutes = ana.dir.join("minutes.txt");
    fs::write(&minutes, "We played a ransom case.").unwrap();
    let added = ana.run(&["evidence", "add", "P7", minutes.to_str().unwrap()]);
    assert!(!added.err.contains("doesn't count"), "the test has a date: {added:?}");
    assert_eq!(tier(&ana), "optimized");
}

#[test]
fn confirming_a_corrected_answer_again_replaces_the_attached_record() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, None);
    ana.ok(&["exercise", "start", "supplier", "--participants", "Ana"]);
    let ended = ana.run(&["exercise", "end"]);
    assert!(ended.err.contains("No decision was recorded"), "{ended:?}");
    let untested = ana.run(&["exercise", "confirm", "P7"]);
    assert!(untested.err.contains("muster exercise start"), "{untested:?}");
    assert_eq!(tier(&ana), "strategic");

    play(&ana);
    let confirm = ["exercise", "confirm", "P7"];
    ana.ok(&confirm);
    let files = || {
        let listed = ana.json(&["evidence", "list", "P7"])["evidence"].clone();
        listed.as_array().unwrap().iter().map(|it| it["file"].clone()).collect::<Vec<_>>()
    };
    let before = files();
    ana.ok(&["answer", "P7", "5"]);
    assert!(!ana.ok(&["answer", "P7"]).contains(", tested"), "another level wasn't tested");
    ana.ok(&confirm);
    assert!(ana.ok(&["answer", "P7"]).contains(", tested"));
    let after = files();
    assert!(before.len() == 1 && after.len() == 1 && before != after, "{before:?} {after:?}");
}

#[test]
fn the_answers_of_guests_are_confirmed_for_them() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, Some("Ben"));
    play(&ana);
    let refused = ana.run(&["exercise", "confirm", "P7"]);
    assert!(refused.err.contains("--for NAME"), "{}", refused.err);
    ana.ok(&["exercise", "confirm", "P7", "--for", "Ben"]);
    assert_eq!(tier(&ana), "optimized");
    let record = ana.json(&["evidence", "list", "P7"])["evidence"][0]["text"].clone();
    ana.ok(&["evidence", "remove", "P7", record.as_str().unwrap(), "--for", "Ben"]);
    assert_eq!(tier(&ana), "strategic");
}

#[test]
fn two_exercises_on_one_day_keep_both_records() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = answered_review(&temp_dir, None);
    for _ in 0..2 {
        play(&ana);
        ana.ok(&["exercise", "confirm", "P7"]);
    }
    assert_eq!(ana.json(&["evidence", "list"])["evidence"].as_array().unwrap().len(), 2);
}
