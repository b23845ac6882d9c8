//! Tests that well-known formats without an importer are refused by name, and not read as something
//! else.

use super::*;

fn assert_refused(found: Result<ImportedFramework, ImportError>, format: &'static str) {
    let fault = found.map(|it| it.format).map_err(|it| it.main_problem().what.clone());
    assert_eq!(fault, Err(ImportFault::UnsupportedFormat(format)));
}

#[test]
fn a_survey_form_is_not_read_as_a_list() {
    let survey = "type,name,label\nselect_one yn,lock,Is there a lock?\ntext,why,Why?\n";
    assert_refused(import_text("form.csv", survey), "XLSForm");

    // In a workbook, the name of the sheet is enough.
    let rows = [["type", "name", "label"], ["text", "why", "Why?"]];
    let rows = rows.iter().map(|it| it.map(str::to_owned).to_vec()).collect();
    let bytes = table::workbook::write_workbook(&[("survey".to_owned(), rows)]).unwrap();
    let file = SourceFile { path: "form.xlsx", bytes: &bytes };
    assert_refused(import_framework(&file, &ImportOptions::default()), "XLSForm");
}

#[test]
fn a_list_may_have_the_columns_of_a_form() {
    let list =
        "name,type,question\nLocks,physical,Is there a lock?\nLogs,technical,Are logs kept?\n";
    assert_eq!(import_text("survey.csv", list).unwrap().format, SourceFormat::List);
}

#[test]
fn badge_criteria_and_toml_are_refused_by_name() {
    let criteria =
        "--- !!omap\n- '0': !!omap\n  - B: !!omap\n    - W: !!omap\n      - c: {category: MUST}\n";
    assert_refused(import_text("criteria.yml", criteria), "OpenSSF Best Practices");
    assert_refused(import_text("pack.toml", "muster_pack = 1\n"), "TOML");
}

#[test]
fn a_refusal_names_what_to_use_instead() {
    let xml = r#"<?xml version="1.0"?><catalog xmlns="http://csrc.nist.gov/ns/oscal/1.0"/>"#;
    // This one would pass for an outline with two questions.
    let answer_set = "{id: n1, type: AnswerSet, values: [{text: Never}, {text: Always}]}";
    let activities = "Yard:\n  Fence:\n    Posts: &p {uuid: u1}\n    Wire: {<<: *p, uuid: u2}\n";
    let generated = format!("---\nmeta: {{version: 1}}\n---\n{activities}");
    for (path, text, hint) in [
        ("low.json", r#"{"profile": {"imports": []}}"#, ImportHint::UseOscalCatalog),
        ("catalog.xml", xml, ImportHint::UseOscalCatalog),
        ("other.xml", "<questions/>", ImportHint::ListSupportedFormats),
        ("page.xls", "<html><body/></html>", ImportHint::ResaveAsXlsx),
        ("A.yml", answer_set, ImportHint::UseShippedSamm),
        ("Fence.yaml", activities, ImportHint::UseActivityList),
        ("model.yaml", &generated, ImportHint::UseActivityList),
    ] {
        assert_eq!(import_text(path, text).unwrap_err().main_problem().hint, hint, "{path}");
    }
}

#[test]
fn the_workbook_of_a_library_is_not_read_as_a_list() {
    let sheets = [
        ("library_meta", [["type", "library"], ["name", "Shed"]]),
        ("shed_content", [["ref_id", "description"], ["1", "Tools hang on hooks."]]),
    ];
    let sheets = sheets.map(|(name, rows)| {
        (name.to_owned(), rows.map(|it| it.map(str::to_owned).to_vec()).to_vec())
    });
    let bytes = table::workbook::write_workbook(&sheets).unwrap();
    let file = SourceFile { path: "shed.xlsx", bytes: &bytes };
    assert_refused(import_framework(&file, &ImportOptions::default()), "CISO Assistant XLSX");
    assert_eq!(
        answers::TableFile::read(&file).unwrap_err().main_problem().hint,
        ImportHint::UseLibraryYaml
    );
}
