//! Fuzz target: a sheet, the export of a form, or any other table of answers or actions.

#![no_main]

use std::sync::{Arc, LazyLock};

use muster_formats::{
    SourceFile,
    answers::{TableFile, TableReader, sheet},
};

use muster_scoring::framework::{self, Framework};

static FRAMEWORK: LazyLock<Arc<Framework>> =
    LazyLock::new(|| framework::shipped_frameworks().remove(0));

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    match sheet::read_answers(bytes, &FRAMEWORK) {
        Ok(sheet) => assert!(sheet.entries.len() <= FRAMEWORK.questions().len()),
        Err(problems) => assert!(!problems.is_empty()),
    }

    let Ok(file) = TableFile::read(&SourceFile { path: "", bytes }) else { return };
    let reader = TableReader::new(&file, &FRAMEWORK, &[], "Response");
    for plan in file.find_plans() {
        let _actions = reader.read(&reader.propose(plan), &[]);
    }
    let layouts = reader.find_layouts();
    let layout = layouts.first().cloned().unwrap_or_else(|| reader.layout_of(file.largest_tab()));
    let reading = reader.read(&reader.propose(layout), &layouts);
    for (question, answer) in reading.content.answers.values().flatten() {
        assert!(FRAMEWORK.check_answer(question, answer).is_ok());
    }
});
