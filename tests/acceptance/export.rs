//! Exported answers and shared decisions: the Automerge library opens them, with their history.

use std::{fs, path::Path};

use automerge::{AutoSerde, Automerge};
use serde_json::{Value, json};

use crate::devices::{Device, Team};

/// Reads the root map of an Automerge file, and the number of changes in its history.
fn read_document(path: &Path) -> (Value, usize) {
    let document = Automerge::load(&fs::read(path).unwrap()).unwrap();
    let root = serde_json::to_value(AutoSerde::from(&document)).unwrap();
    (root, document.get_changes(&[]).len())
}

/// Reads the JSON text under a key.
fn entry(root: &Value, key: &str) -> Value {
    serde_json::from_str(root[key].as_str().unwrap()).unwrap()
}

#[test]
fn automerge_opens_exported_answers_and_decisions_with_their_history() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["workspace", "create", "Harbour", "--me", "Ana"]);
    ana.ok(&["assessment", "create", "--framework", "five-dimensions", "--title", "Security"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    let file = temp_dir.path().join("document.automerge");
    let export = ["export", "--automerge", file.to_str().unwrap()];

    let empty = ana.run(&export);
    assert_eq!((empty.code, file.exists()), (1, false), "{empty:?}");

    ana.ok(&["answer", "staffing.capacity", "2"]);
    ana.ok(&["answer", "staffing.capacity", "3", "--note", "since May"]);
    ana.ok(&["answer", "staffing.skills", "--na", "no plants"]);
    ana.ok(&export);
    let (answers, changes) = read_document(&file);
    assert_eq!(changes, 3, "one change for each edit");
    assert_eq!(answers.as_object().unwrap().len(), 2, "{answers}");
    let capacity = entry(&answers, "staffing.capacity");
    assert_eq!(capacity["value"], json!({ "option": "level3" }));
    assert_eq!(capacity["note"], "since May");

    ana.ok(&["agree", "staffing.capacity", "4", "--kind", "agreed", "--reason", "seen on site"]);
    ana.ok(&["comment", "staffing.capacity", "Does this include contractors?"]);
    let board = [&export[..], &["--board"]].concat();
    let refused = ana.run(&board);
    assert_eq!(refused.code, 1, "{refused:?}");
    assert_eq!(read_document(&file).0, answers, "the file that was there is unchanged");
    ana.ok(&[&board[..], &["--force"]].concat());
    let (decisions, changes) = read_document(&file);
    assert_eq!(changes, 2, "one change for each edit");
    let text = decisions.to_string();
    assert!(text.contains("seen on site") && text.contains("contractors"), "{text}");
}

#[test]
fn only_answers_that_the_device_may_read_are_exported() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    cleo.ok(&["--offline", "answer", "staffing.capacity", "5"]);
    ben.sync_with(cleo);
    ana.sync_with(cleo);
    let file = cleo.dir.with_extension("automerge");
    let export = ["export", "--automerge", file.to_str().unwrap(), "--respondent", "Cleo"];

    for device in [ben, ana] {
        let refused = device.run(&export);
        assert_eq!(refused.code, 1, "{refused:?}");
        let sentence = "No file may hold Cleo's answers in “2026 H2” until they are shown to all";
        assert!(refused.err.contains(sentence), "{refused:?}");
    }
    assert!(!file.exists());

    ana.ok(&["--offline", "review", "reveal", "--yes"]);
    ana.ok(&export);
    assert_eq!(
        entry(&read_document(&file).0, "staffing.capacity")["value"],
        json!({ "option": "level5" })
    );
}
