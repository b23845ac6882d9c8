//! The program as `muster` calls it. Cargo builds it for these tests, and the tests of reports use it too.

use std::{collections::BTreeSet, process::Command};

use muster_pdf_call::{TypesetJob, count_pages, typeset};

fn job(body: &str) -> TypesetJob {
    TypesetJob {
        source: format!("#set document(title: \"Test\")\n#set text(font: \"Inter\")\n{body}"),
        files: Vec::new(),
        installed_characters: BTreeSet::new(),
        identity: "test".to_owned(),
        date: Some((2026, 6, 30)),
    }
}

#[test]
fn a_typeset_file_has_the_reported_pages() {
    let pdf = typeset(job("One #pagebreak() Two")).unwrap();
    assert_eq!((pdf.pages, count_pages(&pdf.bytes).unwrap()), (2, 2));
}

#[test]
fn a_template_reads_no_file_of_this_computer() {
    typeset(job("#read(\"Cargo.toml\")")).unwrap_err();
}

#[test]
fn a_caller_of_another_version_is_refused() {
    let output =
        Command::new(env!("CARGO_BIN_EXE_muster-pdf")).arg("--for-muster-0.0.1").output().unwrap();
    assert!(!output.status.success());
    assert!(String::from_utf8_lossy(&output.stderr).starts_with("Only Muster "));
}
