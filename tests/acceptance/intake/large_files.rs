//! An import may be larger than one edit of a document.

use super::{mapped_tables::write, replies::review_with_guests};
use crate::support::devices::Device;

#[test]
fn a_plan_that_exceeds_one_edit_is_imported_whole() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let text = "Describe the weakness and the remedy. ".repeat(13);
    let rows: Vec<_> = (0..300).map(|n| format!("Improve control {n},2099-05-01,{text}")).collect();
    let plan = write(&ana, "plan.csv", format!("Action,Due,Description\n{}\n", rows.join("\n")));
    ana.ok(&["import", &plan, "--accept"]);
    assert_eq!(ana.ok(&["action", "list"]).matches("Improve control").count(), rows.len());
}

#[test]
fn a_sheet_that_exceeds_one_edit_is_imported_whole() {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    let ids: Vec<_> = (0..2_500).map(|n| format!("control-of-the-northern-terminal-{n}")).collect();
    let table = |head: &str, row: fn(&String) -> String| {
        format!("{head}\n{}\n", ids.iter().map(row).collect::<Vec<_>>().join("\n"))
    };
    let list = table("ID,Question", |id| format!("{id},Is {id} in place?"));
    let path = folder.path().join("list.csv");
    std::fs::write(&path, list).unwrap();
    ana.ok(&["init", "Harbour", "--me", "Ana", "--framework", path.to_str().unwrap()]);
    let sheet = write(&ana, "answers.csv", table("question,level", |id| format!("{id},3")));
    assert!(ana.ok(&["import", &sheet, "--yes"]).contains("2500 new"));
}
