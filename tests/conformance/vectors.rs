//! Reads the files in `vectors`, and runs their cases.

use std::{collections::BTreeSet, fs, path::Path};

use serde_json::Value;

/// Reads the file with this name, which has to name its sources.
pub(crate) fn read_vectors(name: &str) -> Value {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors");
    let bytes = fs::read(folder.join(format!("{name}.json"))).unwrap();
    let file: Value = serde_json::from_slice(&bytes).unwrap();
    assert!(file["sources"][0]["title"].is_string(), "{name} names no source");
    file
}

/// Runs the cases of one file, and collects the differences from the expected results.
pub(crate) struct Tally<'a> {
    file: &'a Value,
    /// Keys of the lists of cases that haven't run yet.
    remaining: BTreeSet<&'a str>,
    differences: Vec<String>,
}

impl<'a> Tally<'a> {
    pub(crate) fn new(file: &'a Value) -> Self {
        let keys = file.as_object().unwrap().keys().map(String::as_str);
        let remaining = keys.filter(|it| it.ends_with("cases")).collect();
        Self { file, remaining, differences: Vec::new() }
    }

    /// Runs all cases in the list `key`.
    pub(crate) fn run_cases(&mut self, key: &str, run: impl Fn(&Value) -> Result<(), String>) {
        assert!(self.remaining.remove(key), "there is no list {key}");
        for case in self.file[key].as_array().unwrap() {
            if let Err(difference) = run(case) {
                self.differences.push(format!("{key} {}: {difference}", case["id"]));
            }
        }
    }

    /// Fails if a result differed, or if the file has a list of cases that didn't run.
    pub(crate) fn finish(self) {
        assert!(self.differences.is_empty(), "{}", self.differences.join("\n"));
        assert!(self.remaining.is_empty(), "not run: {:?}", self.remaining);
    }
}
