//! Test of nested lists without a known format.

use expect_test::expect;

use super::{check, import_text};

#[test]
fn the_names_of_nested_lists_are_the_kinds_of_their_nodes() {
    let text = "name: Yard\nversion: 3\nlevels: [{level: 0, name: Wild}]\ndomains:\n- short_code: FENCE\n  full_name: Fence\n  objectives:\n  \
                - number: 1\n    title: Posts\n    practices:\n    - {id: FENCE-1a, mil: 1, text: Posts stand., owner: Ida}\n";
    let pack = import_text("yard.yaml", text).unwrap().framework.canonical_bytes();
    assert!(!String::from_utf8(pack).unwrap().contains("Ida"), "unknown keys aren't kept");
    check(
        &import_text("yard.yaml", text),
        &expect![[r"
        tree “yard” 3 by ; 3 nodes, 1 assessable, 0 questions, 0 choices, 0 withdrawn, 0 groups
          domain FENCE | en: Fence
            objective FENCE-1 | en: Posts
              ? practice FENCE-1a | en: Posts stand. (compliance)
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
    "]],
    );
}

#[test]
fn a_flat_list_is_read_from_json_and_from_yaml_after_a_document_about_its_version() {
    let list = r#"{"rules": [{"id": "a", "name": "Lock it"}, {"id": "b", "name": "Oil it"}]}"#;
    assert_eq!(import_text("a.json", list).unwrap().counts.assessable, 2);
    let yaml = format!("---\nmeta:\n  version: 1\n---\n{list}");
    assert_eq!(import_text("a.yaml", &yaml).unwrap().counts.assessable, 2);
}
