//! Fuzz target: a sheet of answers.

#![no_main]

use std::sync::{Arc, LazyLock};

use muster_model::framework::{self, Framework};
use muster_formats::sheet;

static FRAMEWORK: LazyLock<Arc<Framework>> =
    LazyLock::new(|| framework::shipped_frameworks().remove(0));

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    match sheet::read_answers(bytes, &FRAMEWORK) {
        Ok(sheet) => assert!(sheet.entries.len() <= FRAMEWORK.questions().len()),
        Err(problems) => assert!(!problems.is_empty()),
    }
});
