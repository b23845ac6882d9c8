//! Tests of damaged files in every format: cut off, in another encoding, with duplicate ids or
//! circular references.
//!
//! Each gives the same framework as the undamaged file, or one error with its place and a hint.

use expect_test::expect;

use super::*;

/// Path and text of a file.
type TextFile = (&'static str, String);

fn file(path: &'static str, text: &str) -> TextFile {
    (path, text.to_owned())
}

const CATALOG: &str = r#"{"catalog": {"metadata": {"title": "x"}, "controls": [
  {"id": "a", "title": "A", "controls": [{"id": "b", "title": "B"}]}]}}"#;
const CPRT: &str = r#"{"response": {"elements": {"elements": [
  {"element_type": "function", "element_identifier": "A", "title": "A", "text": "t"},
  {"element_type": "requirement", "element_identifier": "A.1", "title": "One", "text": "t"}],
  "relationships": [{"source_element_identifier": "A", "dest_element_identifier": "A.1", "relationship_identifier": "projection"}]}}}"#;
const LIBRARY: &str = "urn: u\nref_id: R\nname: N\nobjects:\n  framework:\n    requirement_nodes:\n    \
  - {urn: a, name: A}\n    - {urn: b, parent_urn: a, assessable: true, name: B}\n";
const LIST: &str = "id,parent,question\na,,First?\nb,a,Second?\n";
const PACK: &str = r#"{"muster_pack": 1, "id": "o", "version": "1", "title": {"en": "O"}, "languages": ["en"],
  "scales": {"s": {"options": [{"id": "no", "value": "0"}, {"id": "yes", "value": "1"}]}},
  "nodes": [{"id": "d", "kind": "dimension", "children": [
    {"id": "q", "text": {"en": "Q"}, "assessable": true, "scale": "s"}]}]}"#;

/// Returns the name of each format, with a small framework in it.
fn samples() -> Vec<(&'static str, TextFile)> {
    vec![
        ("pack", file("o.json", PACK)),
        ("oscal catalog", file("a.json", CATALOG)),
        ("cprt", file("b.json", CPRT)),
        ("library", file("a.yaml", LIBRARY)),
        ("list", file("l.csv", LIST)),
    ]
}

/// Imports each sample after damaging it. Calls `check_result` with the name of the format, the
/// path and the result.
fn import_damaged(
    damage: impl Fn(&[u8]) -> Vec<u8>,
    mut check_result: impl FnMut(&str, &str, Result<ImportedFramework, ImportError>),
) {
    for (name, (path, text)) in samples() {
        let file = SourceFile { path, bytes: &damage(text.as_bytes()) };
        check_result(name, path, import_framework(&file, &ImportOptions::default()));
    }
}

#[test]
fn undamaged_samples_can_be_imported() {
    import_damaged(<[u8]>::to_vec, |name, path, found| {
        let found = found.unwrap_or_else(|err| panic!("{name}, {path}: {err}"));
        assert!(found.counts.assessable > 0, "{name}");
    });
}

#[test]
fn a_byte_order_mark_changes_nothing_in_any_format() {
    for (name, (path, text)) in samples() {
        let plain = import_text(path, &text).unwrap();
        let marked = import_text(path, &format!("\u{feff}{text}")).expect(name);
        assert_eq!(marked.framework.pack().nodes, plain.framework.pack().nodes, "{name}");
        assert_eq!(marked.counts, plain.counts, "{name}");
    }
}

#[test]
fn a_wrong_encoding_gives_one_error_that_names_the_file() {
    let to_utf16 = |it: &[u8]| {
        let text = std::str::from_utf8(it).unwrap();
        let units = std::iter::once(0xfeff).chain(text.encode_utf16());
        units.flat_map(u16::to_le_bytes).collect()
    };
    // Tables may have other encodings, because spreadsheet programs write them.
    let is_table = |it: &str| it.rsplit('.').next() == Some("csv");
    import_damaged(to_utf16, |name, path, found| {
        if is_table(path) {
            return drop(found.expect(name));
        }
        let err = found.expect_err(name);
        assert_eq!(err.main_problem().path, path, "{name}: {err}");
        assert!(err.to_string().contains("UTF-16"), "{name}: {err}");
    });
    let add_latin1_byte = |it: &[u8]| {
        let mut bytes = it.to_vec();
        bytes.insert(it.len() - 1, 0xe9);
        bytes
    };
    import_damaged(add_latin1_byte, |name, path, found| {
        if is_table(path) {
            return drop(found.expect(name));
        }
        let err = found.expect_err(name);
        assert_eq!(err.main_problem().path, path, "{name}: {err}");
        assert!(
            err.main_problem().line.is_some() && err.to_string().contains("UTF-8"),
            "{name}: {err}"
        );
    });
}

#[test]
fn a_file_that_is_cut_off_gives_a_framework_or_one_error() {
    for part in 0..24 {
        let cut_off = |it: &[u8]| it[..it.len() * part / 24].to_vec();
        import_damaged(cut_off, |name, path, found| match found {
            Ok(_) => assert!(
                // These formats are still valid after some lines.
                ["list", "library"].contains(&name),
                "{name}, {path}: {part} of 24 is no framework"
            ),
            Err(err) => {
                let it = err.main_problem();
                assert!(
                    !it.what.to_string().is_empty() && !it.hint.to_string().is_empty(),
                    "{name}, {path}: {err}"
                );
            }
        });
    }
}

#[test]
fn duplicate_ids_and_cycles_give_one_error_with_file_and_line() {
    let repeat_item = |text: &str, item: &str| text.replacen(item, &format!("{item}, {item}"), 1);
    let repeat_line = |text: &str, line: &str| text.replacen(line, &format!("{line}{line}"), 1);

    let cases = [
        ("pack twice", file("o.json", &PACK.replace("\"id\": \"q\"", "\"id\": \"d\""))),
        ("pack in a circle", file("o.json", &PACK.replace("\"id\": \"q\"", "\"id\": \"q\", \"depends_on\": {\"node\": \"q\", \"options\": [\"yes\"]}"))),
        ("catalog twice", file("a.json", &repeat_item(CATALOG, r#"{"id": "b", "title": "B"}"#))),
        ("cprt twice", file("b.json", &repeat_item(CPRT, r#"{"element_type": "requirement", "element_identifier": "A.1", "title": "One", "text": "t"}"#))),
        ("cprt in a circle", file("b.json", &repeat_item(CPRT, r#"{"source_element_identifier": "A", "dest_element_identifier": "A.1", "relationship_identifier": "projection"}"#)
            .replacen(r#""source_element_identifier": "A", "dest_element_identifier": "A.1""#, r#""source_element_identifier": "A.1", "dest_element_identifier": "A""#, 1))),
        ("library twice", file("a.yaml", &repeat_line(LIBRARY, "    - {urn: b, parent_urn: a, assessable: true, name: B}\n"))),
        ("library in a circle", file("a.yaml", &LIBRARY.replace("{urn: a,", "{urn: a, parent_urn: b,"))),
        ("list twice", file("l.csv", &repeat_line(LIST, "b,a,Second?\n"))),
    ];
    let mut described = String::new();
    for (name, (path, text)) in cases {
        let found = import_text(path, &text);
        let result = match &found {
            Ok(found) => {
                let notes: Vec<String> = found.skipped.iter().map(ToString::to_string).collect();
                format!("taken: {}", notes.join("; "))
            }
            Err(err) => err.to_string(),
        };
        writeln!(described, "{name}: {result}").unwrap();
    }
    expect![[r"
        pack twice: o.json: line 4: nodes[0].children[0].id: the id “d” is taken already (give each node its own id, for ever)
        pack in a circle: o.json: line 4: nodes[0].children[0].depends_on: this question waits for itself, in a circle (break the circle)
        catalog twice: a.json: line 2: “b” is there twice, first in line 2 (give each node its own id)
        cprt twice: b.json: line 3: “A.1” is there twice, first in line 3 (give each node its own id)
        cprt in a circle: b.json: line 2: “A” is below itself, in a circle (correct the parents of the nodes in it)
        library twice: a.yaml: line 9: “b” is there twice, first in line 8 (give each node its own id)
        library in a circle: a.yaml: line 7: “a” is below itself, in a circle (correct the parents of the nodes in it)
        list twice: l.csv: line 4: “b” is there twice, first in line 3 (give each node its own id)
    "]].assert_eq(&described);
}

#[test]
fn deep_nesting_is_an_error_in_every_notation() {
    let nested =
        |open: &str, close: &str| format!("{}1{}", open.repeat(5_000), close.repeat(5_000));
    let files = [
        ("a.json", format!("{{\"catalog\": {}}}", nested("[", "]"))),
        ("b.json", format!("{{\"response\": {}}}", nested("{\"a\": ", "}"))),
        ("a.yaml", format!("objects: {}", nested("{a: ", "}"))),
        ("c.yml", (0..5_000).fold(String::new(), |all, it| all + &" ".repeat(it) + "a:\n")),
        ("a.xml", format!("<catalog>{}", "<group>".repeat(5_000))),
    ];
    for (path, text) in files {
        let err = import_text(path, &text).expect_err(path).to_string();
        assert!(err.contains(path), "{err}");
    }
}
