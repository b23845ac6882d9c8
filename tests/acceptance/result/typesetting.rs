//! The typesetter, which is the program itself in a child process.

use std::collections::BTreeSet;

use muster_pdf_call::{TypesetJob, typeset};

pub(crate) fn count_pages(pdf: &[u8]) -> usize {
    hayro_syntax::Pdf::new(pdf.to_vec()).unwrap().pages().len()
}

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
    let pdf = typeset(job("One #pagebreak() Two"), &|| false).unwrap();
    assert_eq!((pdf.pages, count_pages(&pdf.bytes)), (2, 2));
}

#[test]
fn a_template_reads_no_file_of_this_computer() {
    typeset(job("#read(\"Cargo.toml\")"), &|| false).unwrap_err();
}

#[test]
fn cancelling_stops_the_typesetter() {
    let endless = job("#for a in range(100000) { for b in range(100000) { } }");
    let error = typeset(endless, &|| true).unwrap_err().0;
    assert!(error.starts_with("the typesetter was stopped after"), "{error}");
}
