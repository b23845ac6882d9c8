//! Texts in anonymous reports: names are replaced, and the rest stays readable.

use std::fs;

use super::archive_files;
use crate::devices::Device;

#[test]
fn names_in_texts_are_replaced_and_ordinary_words_stay() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["workspace", "create", "Harbour", "--me", "Will Lang", "--device", "quayside"]);
    ana.ok(&["assessment", "create", "--title", "Security"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    ana.ok(&["members", "add", "Ben", "--dimensions", "staffing"]);
    let note = "Will the rota work? This will work, says Will. ask ben: zu lang";
    ana.ok(&["answer", "S2", "2", "--note", note]);
    let agree = ["agree", "S2", "3", "--kind", "majority", "--dissent", "Ben: not at night"];
    ana.ok(&agree);
    let report = |file: &str| {
        let path = temp_dir.path().join(file);
        let args = ["report", "--anonymous", "--language", "de", "--out", path.to_str().unwrap()];
        let output = ana.run(&args);
        assert!(output.code == 0 && output.err.contains("Will, lang, will"), "{output:?}");
        fs::read(path).unwrap()
    };
    let text = String::from_utf8(report("report.md")).unwrap().replace('\\', "");
    assert!(
        text.contains("Will the rota work? This will work, says [Name]. ask [Name]: zu lang"),
        "{text}"
    );
    let workbook: String = archive_files(&report("report.xlsx")).into_values().collect();
    assert!(workbook.contains(">not at night<"), "{workbook}");
}

#[test]
fn former_names_and_short_forms_are_replaced_and_other_hints_are_listed() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["workspace", "create", "Harbour", "--me", "Eva Müller"]);
    ana.ok(&["assessment", "create", "--title", "Security"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    for guest in ["Daniel O'Brien", "Katarzyna Nowak"] {
        ana.ok(&["members", "add", guest, "--dimensions", "staffing"]);
    }
    let note = "Müllers team, OBrien, Danny, Nowakowa, em@harbour.example";
    ana.ok(&["answer", "S2", "2", "--note", note]);
    ana.ok(&["members", "rename", "me", "Eva Schmidt"]);
    let path = temp_dir.path().join("report.md");
    let output = ana.run(&["report", "--anonymous", "--out", path.to_str().unwrap()]);
    assert!(output.err.contains("Nowakowa, em@harbour.example"), "{output:?}");
    let text = fs::read_to_string(path).unwrap().replace('\\', "");
    assert!(text.contains("[Name] team, [Name], [Name], Nowakowa"), "{text}");
}
