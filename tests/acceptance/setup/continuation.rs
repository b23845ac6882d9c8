//! The ways into a new workspace: continuing in it, and importing Muster's own exports.

use muster_core::setup::silence::Silence;
use muster_sync::node::clock;
use serde_json::json;

use crate::support::devices::{Device, Team};

const QUESTION: &str = "staffing.capacity";
const NOTE: &str = "on sick leave in May";

/// Returns a team whose review was signed by Ana and finished.
fn finished_review() -> Team {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    cleo.ok(&["--offline", "answer", "staffing.skills", "--na", NOTE]);
    cleo.ok(&["--offline", "answer", "staffing.roles", "--dont-know"]);
    for (device, level) in [(ana, "4"), (ben, "2"), (cleo, "3")] {
        device.ok(&[
            "--offline",
            "answer",
            QUESTION,
            level,
            "--note",
            NOTE,
            "--basis",
            "documented",
        ]);
        device.ok(&["--offline", "send", "--yes"]);
    }
    ben.sync_with(ana);
    cleo.sync_with(ana);
    ana.ok(&["review", "end", "--yes"]);
    for device in [ben, cleo] {
        device.sync_with(ana);
    }
    ana.ok(&[
        "agree",
        QUESTION,
        "2",
        "--kind",
        "majority",
        "--reason",
        "Few",
        "--dissent",
        &format!("Cleo: {NOTE}"),
    ]);
    ana.ok(&["review", "finish", "--yes"]);
    team
}

#[test]
fn a_respondent_continues_without_the_owner_and_without_any_notes() {
    let team = finished_review();
    let Team { ana, ben, .. } = &team;
    ben.sync_with(ana);
    let original = ben.record_json();
    assert!(original.to_string().contains(NOTE));
    ana.ok(&["review", "open", "Running"]);
    ben.sync_with(ana);

    assert!(ben.run(&["review", "open", "Next"]).err.contains("org continue"));
    let asked = ben.run(&["org", "continue", "Second"]);
    assert!(asked.code == 3 && asked.err.contains("“Running” isn't copied"), "{asked:?}");
    let done = ben.json(&["org", "continue", "Second", "--yes"]);
    let left = json!([{"title": "Running", "reason": "unfinished"}]);
    assert_eq!((&done["left_behind"], &done["warnings"]), (&left, &json!([])));
    ben.ok(&["org", "delete", "Harbour", "--yes"]);

    let copy = ben.record_json();
    assert_eq!(
        copy["result"]["dimensions"].as_array().unwrap(),
        original["result"]["dimensions"].as_array().unwrap()
    );
    assert!(!copy.to_string().contains(NOTE));
    let fingerprint = original["review"]["fingerprint"].as_str().unwrap();
    for text in [ben.ok(&["result"]), ben.report(), ben.record()] {
        assert!(
            ["Ben copied", "signed by Ana", fingerprint].iter().all(|it| text.contains(it)),
            "{text}"
        );
    }
    let bundle = ben.export_bundle("second.muster-bundle");
    let restored = ben.restore_beside(
        "restored",
        done["recovery"].as_str().unwrap(),
        &[&bundle, "--me", "Ben"],
    );
    assert_eq!(restored.record_json()["review"]["fingerprint"], copy["review"]["fingerprint"]);
    ben.ok(&["review", "open", "Next"]);
    let workspace = &ben.snapshot().workspace;
    let is_present = |name| workspace.members[&ben.member(name)].removed.is_none();
    assert_eq!(["Ana", "Ben", "Cleo"].map(is_present), [false, true, true]);
}

#[test]
fn a_successor_is_reminded_to_remove_a_founder_who_stays_silent() {
    let team = finished_review();
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "hand-over", "Ben", "--yes"]);
    ana.ok(&["review", "open", "Next", "--assign", "me=all", "--assign", "Ben=all"]);
    ben.sync_with(ana);
    let remedy_in_a_week = |device: &Device| {
        let synced = device.snapshot();
        let now = clock::now().plus_millis(7 * 86_400_000);
        let silence = Silence { workspace: &synced.workspace, sync: &synced.sync, now };
        silence.describe_silent(&device.review()).unwrap().remedy
    };
    assert!(remedy_in_a_week(ben).starts_with("Ana is still an owner"));
    assert!(remedy_in_a_week(ana).starts_with("Send a reminder"));
}

/// Returns each answer of the record with its question and author, but without its time and route.
fn answers(device: &Device) -> Vec<String> {
    let mut all = Vec::new();
    for question in device.record_json()["questions"].as_array().unwrap() {
        for it in question["answers"].as_array().unwrap() {
            let parts = ["value", "note", "basis"].map(|part| &it["counted"][part]);
            all.push(json!([question["id"], it["by"], parts]).to_string());
        }
    }
    all.sort();
    all
}

#[test]
fn a_record_is_imported_without_a_mapping() {
    let team = finished_review();
    let expected = answers(&team.ana);
    assert_eq!(expected.len(), 5);
    for (format, language) in [("csv", "en"), ("xlsx", "de"), ("json", "en")] {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join(format!("record.{format}")).display().to_string();
        team.ana.ok(&["export", &file, "--record", "--language", language]);
        let nora = Device::new(folder.path().join("nora"));
        nora.create_org("Second", "Nora");
        // `--yes` accepts the unanswered questions, but no guess.
        let said = nora.ok(&["review", "import", &file, "--date", "2020-01-01", "--yes"]);
        assert!(said.contains("Agreed answers, checks, targets, findings and actions"), "{said}");
        assert_eq!(answers(&nora), expected, "{format}");
    }
}
