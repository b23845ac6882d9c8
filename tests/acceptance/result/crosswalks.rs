//! Crosswalks, relations between frameworks: they show a review in the categories of another
//! framework. Every relation has an answer and a source, and nothing is scored.

use std::fs;

use muster_core::{result::crosswalk_reading::CrosswalkReading, setup::library};
use muster_model::series::crosswalk::CrosswalkSet;
use muster_scoring::framework::shipped_frameworks;
use muster_sync::node::workspace_folder;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::devices::Device;

/// Returns a review in which Ana answered one question, with evidence.
fn answered_review() -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--open"]);
    ana.ok(&["answer", "L1", "3", "--basis", "documented", "--evidence", "Org chart"]);
    (temp_dir, ana)
}

/// Returns the view of the answers by the categories of the framework `id`; null if no crosswalk
/// leads there.
fn read_as(device: &Device, id: &str) -> Value {
    let workspace = &device.snapshot().workspace;
    let review = device.review();
    let known = shipped_frameworks();
    let folders = library::roots(&device.dir, Some(workspace_folder(&device.dir, workspace.id)));
    let imported = library::read_library(&folders).crosswalks;
    let other = known.iter().find(|it| it.pack().id.as_str().starts_with(id)).unwrap();
    json!(CrosswalkReading::new(
        &review,
        workspace.framework_of(&review).unwrap(),
        other,
        &CrosswalkSet::new(&known, &imported)
    ))
}

fn categories(reading: &Value) -> Vec<&Value> {
    let dimensions = reading["dimensions"].as_array().unwrap().iter();
    dimensions.flat_map(|it| it["categories"].as_array().unwrap()).collect()
}

/// Returns the relation between the answer to `question` and `category`.
fn relation<'a>(reading: &'a Value, category: &str, question: &str) -> &'a Value {
    let category = categories(reading).into_iter().find(|it| it["id"] == category).unwrap();
    let answers = category["answers"].as_array().unwrap();
    answers.iter().find(|it| it["question"] == question).unwrap()
}

#[test]
fn a_review_is_shown_in_csf_and_iso_categories_with_a_source_for_every_relation() {
    let (_temp_dir, ana) = answered_review();
    for (framework, category, category_count) in
        [("nist-csf-2", "GV.RR", 22), ("iso-27001-2022", "A.5.2", 100)]
    {
        let reading = read_as(&ana, framework);
        assert_eq!(categories(&reading).len(), category_count, "{framework}");
        let found = relation(&reading, category, "leadership.ownership");
        assert_eq!((&found["relation"], &found["to"]), (&json!("intersects"), &json!(category)));
        assert_eq!((&found["level"], &found["documented"]), (&json!("3"), &json!(1)));
        assert_eq!(found["evidence"], json!([{ "name": "Org chart", "level": 3 }]));
        let sources = reading["sources"].as_array().unwrap();
        for it in categories(&reading).iter().flat_map(|it| it["answers"].as_array().unwrap()) {
            let source = it["sources"][0].as_u64().unwrap();
            assert!(!sources[usize::try_from(source).unwrap()].as_str().unwrap().is_empty());
        }
    }
}

#[test]
fn an_imported_crosswalk_works_both_ways() {
    let (temp_dir, ana) = answered_review();
    let path = temp_dir.path().join("ours.yaml");
    let rows = "rows: [{node: G-SM, other: leadership.ownership, relation: superset}]";
    let text = format!("muster_crosswalk: 1\nfrom: owasp-samm-2\nto: five-dimensions\n{rows}\n");
    fs::write(&path, text).unwrap();
    let import = ["framework", "import", path.to_str().unwrap()];
    ana.ok(&[&import[..], &["--dry-run"]].concat());
    assert_eq!(read_as(&ana, "owasp-samm-2"), Value::Null, "a dry run stores nothing");
    assert_eq!(ana.json(&import)["crosswalks"][0]["relations"], 1);
    let reading = read_as(&ana, "owasp-samm-2");
    let found = relation(&reading, "G-SM", "leadership.ownership");
    assert_eq!(found["relation"], "subset", "the practice asks for more");
}
