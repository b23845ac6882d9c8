//! The plan of action by command line on several devices, from a gap to a completed action.

use muster_core::import::table_import::TableChoice;
use muster_model::{
    content::action::{ActionEntry, ActionField},
    plan::{ChangeActions, CommentOnAction},
};
use muster_report::actions::PlanFormat;
use serde_json::{Value, json};

use crate::support::devices::{Device, Team, start_review};

/// Returns all actions that `device` shows.
fn actions(device: &Device) -> Value {
    device.json(&["action", "list", "--all"])["actions"].clone()
}

#[test]
fn conflicting_changes_of_an_action_are_shown_to_both_facilitators() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator", "--yes"]);
    let added = ana.ok(&["--offline", "action", "add", "Test the backups", "--about", "T4"]);
    assert!(added.contains("Added to the plan"), "{added}");
    ben.sync_with(ana);
    // Edits of different fields are merged. Edits of the same field conflict, and both values are
    // kept.
    ana.ok(&["--offline", "action", "edit", "Test", "--due", "2026-11-30", "--owner", "Ida"]);
    ben.ok(&["--offline", "action", "edit", "Test", "--due", "2027-01-15", "--title", "Test all"]);
    ben.sync_with(ana);
    ana.sync_with(ben);
    let output = [ana, ben].map(actions);
    assert_eq!(output[0], output[1]);
    let action = &output[0][0];
    assert_eq!((&action["owner_name"], &action["title"]), (&json!("Ida"), &json!("Test all")));
    for device in [ana, ben] {
        let conflicts = device.action("Test").conflicts;
        assert_eq!((conflicts.len(), conflicts[&ActionField::Due].len()), (1, 2));
        let fingerprint = device.json(&["result"])["fingerprint"].clone();
        assert_eq!(fingerprint, ana.json(&["result"])["fingerprint"]);
    }
    // The conflict is listed until either of them resolves it.
    let waiting = ben.json_undecided(&["resolve"]);
    let conflict = &waiting["conflicts"][0];
    assert_eq!(conflict["place"]["action"][1], "due");
    assert_eq!(conflict["values"].as_array().unwrap().len(), 2);
    let wrong = ben.run(&["resolve", "Test", "3"]);
    assert!(wrong.err.contains("from 1 to 2"), "{}", wrong.err);
    let second = conflict["values"][1]["text"].clone();
    ben.ok(&["--offline", "resolve", "Test", "2"]);
    ben.sync_with(ana);
    ana.sync_with(ben);
    let chosen = muster_formats::parse_day(second.as_str().unwrap()).unwrap();
    assert_eq!(actions(ana)[0]["due"], chosen.to_string());
    assert_eq!(ana.json(&["resolve"])["conflicts"], json!([]));
    // Setting the value again resolves the conflict for both. The history contains all values.
    ana.ok(&["--offline", "action", "edit", "Test", "--due", "2026-12-15"]);
    ben.sync_with(ana);
    let action = ben.action("Test");
    assert_eq!((action.due, action.conflicts.len()), ("2026-12-15".parse().ok(), 0));
    let mut dates = action.history.iter().filter(|it| it.written.entry.field() == ActionField::Due);
    assert_eq!(dates.nth(2).unwrap().before.len(), 2, "it replaces both");
}

/// Checks that a respondent who owns the action `id` can do nothing but report its progress.
fn check_planning_is_refused(respondent: &Device, id: &str) {
    for args in [
        &["action", "edit", id, "--status", "dropped"][..],
        &["action", "edit", id, "--due", "2027-11-20"],
        &["action", "delete", id],
        &["action", "edit", "Rehearse", "--status", "done"],
    ] {
        let refused = respondent.run(args);
        assert_eq!(refused.code, 1, "{refused:?}");
        assert!(refused.err.contains("you can tick your own actions"), "{refused:?}");
    }
}

#[test]
fn an_action_takes_ordinary_words_and_the_result_shows_the_decision() {
    let Team { ana, .. } = &Team::new(&["--open"]);
    ana.ok(&["member", "add", "Itzel Mora", "--area", "hr"]);
    for (typed, owner) in [("IT", "IT"), ("it", "IT"), ("mora", "Itzel Mora"), ("me", "Ana")] {
        let args = ["action", "add", typed, "--owner", typed, "--due", "Q2 2099", "--cost", "3000"];
        let added = ana.json(&args);
        assert_eq!((&added["owner_name"], &added["due"]), (&json!(owner), &json!("2099-06-30")));
        assert_eq!(added["cost"]["cents"], 300_000);
    }
    ana.ok(&["answer", "S2", "2"]);
    ana.ok(&["review", "edit", "--decision", "Fund night cover."]);
    let result = ana.ok(&["result"]);
    assert!(result.contains("Decision requested: Fund night cover."), "{result}");
}

#[test]
fn the_owner_of_an_action_reports_its_progress() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    let added =
        ana.json(&["action", "add", "--about", "S2", "--owner", "Ben", "--due", "yesterday"]);
    let id = added["id"].as_str().unwrap();
    assert_eq!((&added["origin"]["kind"], &added["owner_name"]), (&json!("gap"), &json!("Ben")));
    assert_eq!(added["progress"], json!({ "overdue": 1 }));
    assert!(ana.ok(&["status"]).contains("1 action is overdue"));
    let other = ana.run(&["action", "add", "Rehearse", "--owner", "Celo", "--due", "today"]);
    assert!(
        other.err.contains("did you mean Cleo?") && !other.out.contains("overdue"),
        "{other:?}"
    );

    ben.sync_with(ana);
    // Members who can't edit actions can comment on them.
    let assessment = ben.review().assessment;
    let action = ben.action("Rehearse").id;
    let comment = |text: &str| CommentOnAction { assessment, action, text: text.to_owned() };
    assert!(ben.prepare(&comment(" ")).is_err());
    ben.commit(&comment("in March"));
    let before = actions(ben);
    check_planning_is_refused(ben, id);
    assert_eq!(actions(ben), before, "nothing changed");

    for status in ["in-progress", "done"] {
        ben.ok(&["--offline", "action", "edit", id, "--status", status]);
        ben.sync_with(ana);
        assert_eq!(actions(ana)[0]["status"], status);
    }
    assert_eq!(ana.action("Rehearse").comments[0].text, "in March");
    assert_eq!(ana.json(&["action", "list"])["counts"]["overdue"], 0);
}

#[test]
fn an_exported_sheet_has_no_executable_formulas_and_can_be_imported_unchanged() {
    let (folder, ana) = start_review("five-dimensions");
    ana.ok(&[
        "action",
        "add",
        "=Fill the posts",
        "--about",
        "S2",
        "--owner",
        "Ana",
        "--due",
        "2026-12-24",
    ]);
    let entries = vec![(ana.action("Fill").id, ActionEntry::Description("first\nthen".into()))];
    ana.commit(&ChangeActions { assessment: ana.review().assessment, review: None, entries });
    ana.ok(&["action", "add", "Rehearse", "--owner", "@SUM(1)"]);
    ana.ok(&["action", "edit", "Rehearse", "--status", "done"]);
    let csv = ana.plan_csv();
    assert!(csv.contains("'=Fill") && csv.contains("'@SUM") && !csv.contains(",=Fill"), "{csv}");
    let records = ["en", "de"].map(|language| {
        let path = folder.path().join(format!("{language}.xlsx")).display().to_string();
        ana.ok(&["export", &path, "--record", "--language", language]);
        std::fs::read(path).unwrap()
    });
    for sheet in records.into_iter().chain([csv.clone().into(), ana.plan_file(PlanFormat::Xlsx)]) {
        assert_eq!(ana.import_actions(&ana.read_actions(sheet)), [0, 0, 2]);
    }
    let changed = csv.replace("2026-12-24", "2027-03-01") + ",Buy a lock,open,,,,,low,,,,,,,,\n";
    for counts in [[1, 1, 1], [0, 0, 3]] {
        assert_eq!(ana.import_actions(&ana.read_actions(changed.as_str())), counts);
    }
    let posts = ana.action("=Fill");
    assert_eq!((posts.due, posts.description.as_str()), ("2027-03-01".parse().ok(), "first\nthen"));
}

#[test]
fn an_older_sheet_of_actions_replaces_newer_values_only_if_confirmed() {
    let (_folder, ana) = start_review("five-dimensions");
    ana.ok(&["action", "add", "Fill the posts", "--due", "2026-12-24"]);
    ana.ok(&["action", "add", "Rehearse", "--due", "2999-12-24"]);
    let sheet = ana.plan_file(PlanFormat::Xlsx);
    for (change, note) in [
        (&["action", "edit", "Fill", "--due", "2027-03-01"][..], "Due date stays 1 March 2027"),
        (&["action", "delete", "Fill the posts"], "not in the plan any more"),
    ] {
        ana.ok(change);
        let newer = actions(&ana);
        let mut file = ana.read_actions(sheet.clone());
        assert!(file.view().changes.concat().contains(note), "{note}");
        ana.import_actions(&file);
        assert_eq!(actions(&ana), newer);
        file.choose(TableChoice::RestoreOlder);
        ana.import_actions(&file);
        assert_eq!(actions(&ana)[0]["due"], "2026-12-24");
    }
}

#[test]
fn an_exported_action_has_all_that_a_tracker_needs_and_comes_back_unchanged() {
    let (folder, ana) = start_review("five-dimensions");
    ana.ok(&["member", "add", "Ida Berg, CFO, ida@example.com"]);
    ana.ok(&["check", "T5", "1", "--tested", "The restore failed."]);
    ana.ok(&["action", "add", "Buy a second drive", "--finding", "1", "--owner", "Ida"]);
    ana.ok(&["action", "add", "Tidy the wiki", "--owner", "Elmwick Crewing"]);
    let csv = ana.plan_csv();
    let rows: Vec<std::collections::BTreeMap<String, String>> =
        csv::Reader::from_reader(csv.as_bytes()).deserialize().map(Result::unwrap).collect();
    let columns = ["finding", "severity", "reason", "owner_email"];
    let [finding, severity, reason, address] = columns.map(|it| rows[0][it].as_str());
    assert!(finding.contains("Backup") && reason.contains("The restore failed."), "{csv}");
    assert_eq!([severity, address], ["Critical", "ida@example.com"]);
    assert!(columns.iter().all(|it| rows[1][*it].is_empty()), "{csv}");
    let calendar = String::from_utf8(ana.plan_file(PlanFormat::Ics)).unwrap().replace("\r\n ", "");
    assert!([finding, severity, address].iter().all(|it| calendar.contains(it)), "{calendar}");

    let before = ana.json(&["action", "list", "--all"]);
    for format in [PlanFormat::Csv, PlanFormat::Xlsx] {
        let bytes = ana.plan_file(format);
        assert_eq!(ana.import_actions(&ana.read_actions(bytes.clone())), [0, 0, 2]);
        let path = folder.path().join("plan").with_extension(format.extension());
        std::fs::write(&path, bytes).unwrap();
        ana.ok(&["import", path.to_str().unwrap(), "--yes"]);
        assert_eq!(ana.json(&["action", "list", "--all"]), before);
    }
}
