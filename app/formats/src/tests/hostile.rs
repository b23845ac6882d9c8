//! Tests of hostile files. Each gives one error, in little time.

use std::sync::LazyLock;

use proptest::prelude::*;

use super::*;

/// Imports a file and returns the error.
fn import_error(path: &str, bytes: &[u8]) -> String {
    let file = SourceFile { path, bytes };
    import_framework(&file, &ImportOptions::default()).unwrap_err().to_string()
}

#[test]
fn a_file_that_is_too_large_is_refused() {
    let bytes = vec![b'['; MAX_BYTES + 1];
    let err = import_framework(
        &SourceFile { path: "big.json", bytes: &bytes },
        &ImportOptions::default(),
    );
    assert!(matches!(err, Err(ImportError::TooLarge(_))), "{err:?}");
}

#[test]
fn deep_nesting_is_refused_with_its_line() {
    let json = "[".repeat(100_000);
    assert!(import_error("a.json", json.as_bytes()).contains("nested too deeply"));
    let yaml = "[".repeat(100_000);
    assert!(import_error("a.yaml", yaml.as_bytes()).starts_with("a.yaml: line 1:"));
}

#[test]
fn alias_bombs_are_refused() {
    let mut text = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n".to_owned();
    for level in 1..12 {
        let previous = level - 1;
        let row = vec![format!("*a{previous}"); 10].join(", ");
        writeln!(text, "a{level}: &a{level} [{row}]").unwrap();
    }
    let err = import_error("bomb.yaml", text.as_bytes());
    assert!(err.contains("unfolds to more"), "{err}");
}

#[test]
fn the_error_names_an_unsupported_encoding_or_kind_of_file() {
    for (bytes, expected) in [
        (b"\xff\xfeu\0r\0n\0".as_slice(), "UTF-16"),
        (b"urn: caf\xe9\n", "line 1: there are bytes here that are not UTF-8"),
        (b"%PDF-1.7", "PDF"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1", ".xlsx"),
        (b"\x1f\x8b\x08", "compressed"),
        (b"  \n", "empty"),
        (b"", "empty"),
    ] {
        let err = import_error("a.yaml", bytes);
        assert!(err.contains(expected), "{err}");
    }
}

#[test]
fn a_byte_order_mark_is_ignored() {
    let text = "\u{feff}{\"catalog\": {\"metadata\": {\"title\": \"x\"}, \"controls\": [{\"id\": \"a\", \"title\": \"A\"}]}}";
    assert_eq!(import_text("a.json", text).unwrap().counts.assessable, 1);
}

#[test]
fn json_that_is_cut_off_is_refused() {
    let text =
        r#"{"catalog": {"metadata": {"title": "x"}, "controls": [{"id": "a", "title": "A"}]}}"#;
    for end in 0..text.len() {
        assert!(import_text("a.json", text.get(..end).unwrap()).is_err(), "{end}");
    }
}

#[test]
fn a_tree_deeper_than_any_framework_is_refused() {
    let nodes: Vec<String> = (0..60)
        .map(|it| {
            let parent = if it == 0 { String::new() } else { format!(", parent_urn: n{}", it - 1) };
            format!("    - {{urn: n{it}, assessable: true, name: N{parent}}}\n")
        })
        .collect();
    let text =
        format!("urn: u\nobjects:\n  framework:\n    requirement_nodes:\n{}", nodes.concat());
    let err = import_error("deep.yaml", text.as_bytes());
    assert!(err.contains("nested too deeply"), "{err}");
}

/// One small file of each format.
fn samples() -> Vec<(&'static str, Vec<u8>)> {
    let yaml = "urn: u\nref_id: R\nname: N\nobjects:\n  framework:\n    urn: f\n    min_score: 0\n    max_score: 3\n    \
                requirement_nodes:\n    - urn: a\n      assessable: true\n      name: A\n      questions:\n        q:\n          \
                type: unique_choice\n          text: T\n          choices: [{urn: c, value: x, add_score: 1}]\n";
    let own = r#"{"muster_pack": 1, "id": "o", "version": "1", "title": {"en": "O"}, "languages": ["en"],
        "scales": {"s": {"options": [{"id": "no", "value": "0"}, {"id": "yes", "value": "1"}]}},
        "nodes": [{"id": "d", "kind": "dimension", "children": [
            {"id": "q", "text": {"en": "Q"}, "assessable": true, "scale": "s", "tags": ["t"], "owner": "Ida"}]}]}"#;
    let rows = [["id", "question"], ["a", "Why?"]].map(|it| it.map(str::to_owned).to_vec());
    vec![
        ("a.json", br#"{"catalog": {"metadata": {"title": "x"}, "controls": [{"id": "a", "title": "A", "parts": [{"name": "statement", "prose": "{{ insert: param, p }}"}]}]}}"#.to_vec()),
        ("b.json", br#"{"response": {"elements": {"elements": [{"element_type": "requirement", "element_identifier": "1.1", "title": "Abc", "text": "t"}], "relationships": []}}}"#.to_vec()),
        ("a.yaml", yaml.as_bytes().to_vec()),
        ("l.csv", b"id,question,level\na,Why?,1\n".to_vec()),
        ("o.json", own.into()),
        ("e.xlsx", table::workbook::write_workbook(&[("list".to_owned(), rows.to_vec())]).unwrap()),
    ]
}

#[test]
fn undamaged_samples_can_be_imported() {
    for (path, bytes) in samples() {
        let found =
            import_framework(&SourceFile { path, bytes: &bytes }, &ImportOptions::default());
        assert!(found.is_ok(), "{path}: {found:?}");
    }
}

static SAMPLES: LazyLock<Vec<(&str, Vec<u8>)>> = LazyLock::new(samples);

/// Number of damaged files, which the variable `MUSTER_CASES` can set.
fn cases() -> u32 {
    let setting = std::env::var("MUSTER_CASES").ok();
    setting.and_then(|it| it.parse().ok()).unwrap_or(24)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases()))]
    #[test]
    fn randomly_changed_files_give_a_framework_or_one_error(
        sample in 0..SAMPLES.len(),
        // Position, new byte, and kind of change.
        changes in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>(), 0..4_u8), 1..6),
    ) {
        let (path, mut bytes) = SAMPLES[sample].clone();
        for (position, byte, kind) in changes {
            let position = position.index(bytes.len().max(1));
            match kind {
                0 if position < bytes.len() => bytes[position] = byte,
                1 => bytes.insert(position.min(bytes.len()), byte),
                2 if position < bytes.len() => drop(bytes.remove(position)),
                _ => {
                    let end = bytes[position.min(bytes.len())..].to_vec();
                    bytes.extend(end);
                }
            }
        }
        if let Err(err) = import_framework(&SourceFile { path, bytes: &bytes }, &ImportOptions::default()) {
            prop_assert!(!err.main_problem().what.to_string().is_empty()
                    && !err.main_problem().hint.to_string().is_empty(), "{err}");
        }
    }
}
