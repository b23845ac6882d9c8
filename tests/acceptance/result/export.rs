//! An exported review: the Automerge library opens it. `tests/system/export.sh` reads one with
//! automerge-js.

use std::fs;

use automerge::{Automerge, hydrate};
use serde_json::{Value, json};

use crate::support::devices::{Device, Team};

fn to_json(value: &hydrate::Value) -> Value {
    match value {
        hydrate::Value::Scalar(it) => json!(it),
        hydrate::Value::Text(it) => json!(it.to_string()),
        hydrate::Value::List(list) => list.iter().map(|it| to_json(&it.value)).collect(),
        hydrate::Value::Map(map) => map.iter().map(|(key, it)| (key, to_json(&it.value))).collect(),
    }
}

/// Exports the current review, and returns the content of the file.
pub(crate) fn export_review(device: &Device) -> Value {
    let file = device.dir.with_extension("automerge");
    device.ok(&["export", file.to_str().unwrap(), "--force"]);
    to_json(&Automerge::load(&fs::read(file).unwrap()).unwrap().hydrate(None))
}

#[test]
fn automerge_opens_an_exported_review() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    ana.ok(&["answer", "staffing.capacity", "3", "--note", "since May"]);
    ana.ok(&["answer", "staffing.skills", "--na", "no plants"]);
    ana.ok(&["agree", "staffing.capacity", "4", "--kind", "agreed", "--reason", "seen on site"]);
    ana.commit(&ana.comment_intent("staffing.capacity", "With contractors?"));
    ana.ok(&["review", "edit", "--summary", "We ask for a guard."]);
    let review = export_review(&ana);
    for (path, expected) in [
        ("/summary", json!("We ask for a guard.")),
        ("/questions/staffing.capacity/answers/0/level", json!(3)),
        ("/questions/staffing.capacity/answers/0/note", json!("since May")),
        ("/questions/staffing.capacity/agreed/level", json!(4)),
        ("/questions/staffing.capacity/agreed/reason", json!("seen on site")),
        ("/questions/staffing.capacity/comments/0/text", json!("With contractors?")),
        ("/questions/staffing.skills/answers/0/kind", json!("not-applicable")),
    ] {
        assert_eq!(review.pointer(path), Some(&expected), "{path}");
    }
    let file = ana.dir.with_extension("automerge");
    let written = fs::read(&file).unwrap();
    assert_eq!(ana.run(&["export", file.to_str().unwrap()]).code, 1);
    assert!(fs::read(&file).unwrap() == written, "the file that was there is unchanged");
}

#[test]
fn secret_answers_and_their_result_are_not_exported() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    cleo.ok(&["--offline", "answer", "staffing.capacity", "5"]);
    cleo.ok(&["--offline", "send", "--yes"]);
    ben.sync_with(cleo);
    ana.sync_with(cleo);
    let answers = |review: &Value| review["questions"]["staffing.capacity"]["answers"].clone();
    for device in [ben, ana] {
        let review = export_review(device);
        assert_eq!(answers(&review), json!([]));
        assert!(["result", "summary", "findings"].iter().all(|it| review.get(it).is_none()));
    }
    ana.ok(&["--offline", "review", "end", "--yes"]);
    let answer = &answers(&export_review(ana))[0];
    assert_eq!((&answer["by"], &answer["level"]), (&json!("Cleo"), &json!(5)));
}
