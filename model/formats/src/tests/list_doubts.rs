//! Tests that an import of a list names every row that it leaves out, and asks if it isn't sure.

use proptest::prelude::*;

use super::import_text;
use crate::{ImportOptions, ListDoubt, SourceFile, import_framework, workbook};

#[test]
fn a_row_that_mentions_requirements_is_not_taken_for_the_header() {
    let text = "part_name,item_id,item_wording\nKeeping the shed dry,K1,Clear the gutter in autumn.\n\
        Keeping the shed dry,K2,Write down each requirement.\nRequirements,K3,Ask the landlord first.\nKeeping the shed dry,K4,Air it once a week.\n";
    let found = import_text("shed.csv", text).unwrap();
    assert_eq!((found.counts.assessable, found.doubts), (4, vec![ListDoubt::Header]));
}

#[test]
fn withdrawn_rows_are_not_asked() {
    let found = import_text("a.csv", "id,question\na,Locked?\nb,[Withdrawn: see a]\n").unwrap();
    assert_eq!((found.counts.assessable, found.counts.withdrawn, found.doubts), (1, 1, vec![]));
}

#[test]
fn a_flat_list_is_read_from_json_and_from_yaml_after_a_document_about_its_version() {
    let list = r#"{"rules": [{"id": "a", "name": "Lock it"}, {"id": "b", "name": "Oil it"}]}"#;
    assert_eq!(import_text("a.json", list).unwrap().counts.assessable, 2);
    let yaml = format!("---\nmeta:\n  version: 1\n---\n{list}");
    assert_eq!(import_text("a.yaml", &yaml).unwrap().counts.assessable, 2);
}

#[test]
fn a_second_sheet_with_questions_is_a_doubt_until_one_is_chosen() {
    let sheet = |name: &str| {
        let rows = [["id", "question"], ["a", "Locked?"]].map(|it| it.map(str::to_owned).to_vec());
        (name.to_owned(), rows.to_vec())
    };
    let bytes = workbook::write_workbook(&[sheet("Old"), sheet("New")]).unwrap();
    let doubts = |sheet: Option<String>| {
        let options = ImportOptions { sheet, ..ImportOptions::default() };
        import_framework(&SourceFile { path: "a.xlsx", bytes: &bytes }, &options).unwrap().doubts
    };
    assert_eq!(doubts(None), [ListDoubt::Sheet("Old".to_owned())]);
    assert_eq!(doubts(Some("New".to_owned())), []);
}

/// Rows of all kinds. `@` becomes a mark that only this row has.
const ROWS: [&str; 9] = [
    "a@,Is door @ locked?,,Ida",
    "b@,Each requirement of @ is met.,,",
    "c@,,Described only as @,",
    ",Is gate @ shut?,,",
    "Section @,,,",
    "Total,,,@",
    ",,,@",
    "id,question,description,@",
    ",Requirements @,,Bo",
];

proptest! {
    #[test]
    fn no_import_succeeds_without_naming_the_rows_that_it_leaves_out(
        above in prop::collection::vec(prop::sample::select(&ROWS[..]), 0..3),
        header in prop::sample::select(&["id,question,description,owner", "key,wording,more,who"][..]),
        below in prop::collection::vec(prop::sample::select(&ROWS[..]), 1..40),
    ) {
        let rows = [above, vec![header], below].concat();
        let mark = |line: usize| format!("x{line}x");
        let text: Vec<String> = (1..).zip(&rows).map(|(line, it)| it.replace('@', &mark(line))).collect();
        let Ok(found) = import_text("a.csv", &text.join("\n")) else { return Ok(()) };
        let pack = serde_json::to_string(found.framework.pack()).unwrap();
        let notes = found.skipped.iter().filter(|it| it.what.contains("left out: line"));
        let named: Vec<&str> = notes.flat_map(|it| it.what.split([' ', ','])).collect();
        let missing = (1..).zip(&rows).filter(|(line, it)| it.contains('@') && !pack.contains(&mark(*line)));
        let (lost, reported): (Vec<_>, Vec<_>) = missing.partition(|(line, _)| !named.contains(&line.to_string().as_str()));
        // Another row may have become the header: one that reads like a header, or one that the user is asked about.
        let is_doubted = found.doubts.contains(&ListDoubt::Header);
        let may_be_header = |row: &str| is_doubted || row.starts_with("id,");
        prop_assert!(lost.len() <= 1 && lost.iter().all(|it| may_be_header(it.1)), "{lost:?} of {text:#?}: {:?}", found.skipped);
        let without_content = reported.iter().filter(|it| [",,,@", "Total,,,@"].contains(it.1)).count();
        prop_assert!(without_content.saturating_sub(2) * 10 <= rows.len() || !found.doubts.is_empty());
    }
}
