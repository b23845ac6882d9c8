//! Tests of NIST CPRT exports.

use expect_test::expect;

use super::{check, import_text};

/// Writes an export. An element is given as type, id, title and text; a relationship as parent and
/// child.
fn export(elements: &[[&str; 4]], relationships: &[[&str; 2]]) -> String {
    let elements: Vec<String> = elements
        .iter()
        .map(|[kind, id, title, text]| {
            format!(
                r#"{{"element_type": "{kind}", "element_identifier": "{id}", "title": "{title}", "text": "{text}"}}"#
            )
        })
        .collect();
    let relationships: Vec<String> = relationships
        .iter()
        .map(|[parent, child]| {
            format!(
                r#"{{"source_element_identifier": "{parent}", "dest_element_identifier": "{child}", "relationship_identifier": "projection"}}"#
            )
        })
        .collect();
    format!(
        r#"{{"response": {{"elements": {{"documents": [{{"doc_identifier": "GR_1", "name": "Garden rules", "version": "Rev 1"}}],
            "elements": [{}], "relationships": [{}]}}}}}}"#,
        elements.join(","),
        relationships.join(",")
    )
}

const ELEMENTS: [[&str; 4]; 6] = [
    ["family", "03.01", "Water", ""],
    ["requirement", "03.01.01", "Watering", "Water the beds in the evening."],
    ["discussion", "D_03.01.01", "", "Mornings are second best."],
    ["security_requirement", "SR-03.01.01.a", "a", "There is a can."],
    ["requirement_type", "RT_basic", "", "Basic"],
    ["requirement", "03.01.02", "[Withdrawn: see 03.01.01]", ""],
];

#[test]
fn relationships_that_omit_leading_zeros_make_a_tree() {
    let text = export(
        &ELEMENTS,
        &[["3.1", "3.1.1"], ["3.1.1", "RT_basic"], ["3.1.1", "D_3.1.1"], ["3.1", "3.1.2"]],
    );
    check(
        &import_text("gr.json", &text),
        &expect![[r"
        NIST CPRT export “gr-1” Rev 1 by ; 4 nodes, 1 assessable, 0 questions, 0 choices, 1 withdrawn, 1 groups
          family 03.01 | en: Water
            ? requirement 03.01.01 | en: Watering | en: Water the beds in the evening.⏎⏎Mornings are second best. (compliance) #RT_basic
              security_requirement SR-03.01.01.a | en: There is a can.
            - requirement 03.01.02 | en: [Withdrawn: see 03.01.01]
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
        note marked as withdrawn, and not asked: 03.01.02
    "]],
    );
}

#[test]
fn a_requirement_with_a_reason_for_its_withdrawal_is_named_and_not_asked() {
    let elements = [
        ["requirement", "G.A", "Watering", ""],
        ["requirement", "G.B", "Raking", ""],
        ["requirement", "G.C", "", ""],
        ["withdraw_reason", "WR-G.B", "", "Now part of G.A"],
        ["withdraw_reason", "why", "", "No lawn is left"],
    ];
    let found = import_text("gr.json", &export(&elements, &[["G.C", "why"]])).unwrap();
    assert_eq!((found.counts.assessable, found.counts.withdrawn), (1, 2));
    assert!(
        found.skipped.iter().any(|it| it.what.ends_with("not asked: G.B, G.C")),
        "{:?}",
        found.skipped
    );
}

#[test]
fn families_are_sorted_and_elements_without_requirements_are_named() {
    let elements = [
        ["family", "10", "Paths", ""],
        ["requirement", "10.1", "Sweeping", ""],
        ["family", "9", "Water", ""],
        ["requirement", "9.1", "Watering", ""],
        ["unit", "litre", "Litre", ""],
    ];
    let found = import_text("gr.json", &export(&elements, &[])).unwrap();
    let ids: Vec<&str> = found.framework.dimensions().iter().map(|it| it.id.as_str()).collect();
    assert_eq!(ids, ["9", "10"]);
    assert!(found.skipped.iter().any(|it| it.what.ends_with("left out: litre")));
}

#[test]
fn circular_relationships_are_one_error_with_its_line() {
    let text = export(
        &[["requirement", "a", "One", "1"], ["requirement", "b", "Two", "2"]],
        &[["a", "b"], ["b", "a"]],
    );
    check(
        &import_text("gr.json", &text),
        &expect![[r"
        refused: gr.json: line 2: “a” is below itself, in a circle (correct the parents of the nodes in it)
    "]],
    );
}
