//! Tests of official wording that is added to a framework, and of imported crosswalks.

use muster_model::series::crosswalk::{RelatedPair, normalize_reference};
use muster_scoring::framework::{Framework, Relation};

use super::import_text;
use crate::{
    file::SourceFile,
    questions::{
        crosswalk::read_crosswalks,
        wording::{OFFICIAL, WordingError, attach_wording},
    },
};

/// Framework that paraphrases two requirements of CMMC instead of quoting the official wording.
const OWN: &str = r#"{"muster_pack": 1, "id": "shed", "version": "1", "title": {"en": "Shed"}, "languages": ["en"],
    "licence": "MIT", "copyright": "Ours", "scales": {"s": {"options": [{"id": "no"}, {"id": "yes"}]}},
    "nodes": [{"id": "d", "kind": "dimension", "children": [
        {"id": "AC.L1-3.1.1", "text": {"en": "Who may come in?"}, "guidance": {"en": "Ask at the gate."}, "assessable": true, "scale": "s"},
        {"id": "AC.L1-3.1.2", "text": {"en": "Who has keys?"}, "assessable": true, "scale": "s"}]}]}"#;

#[test]
fn official_wording_is_added_to_questions_with_the_same_identifier() {
    let own = Framework::parse(OWN.as_bytes(), "own.json").unwrap();
    let list = "id,title,description\n03.01.01,Gate,Few come in.\n03.01.09,Moat,Water.\n";
    let source = import_text("official.csv", list).unwrap();
    let found = attach_wording(&own, &source).unwrap();
    assert_eq!(found.matched, 1);
    assert_eq!(found.questions_without_text, ["AC.L1-3.1.2".parse().unwrap()]);
    assert_eq!(found.unmatched_text_ids, ["03.01.09"]);
    let node = found.framework.node(&"AC.L1-3.1.1".parse().unwrap()).unwrap();
    assert_eq!(node.text["en"], "Who may come in?", "the question keeps its own text");
    assert_eq!(node.guidance["en"], "Gate\n\nFew come in.\n\nAsk at the gate.");
    assert_eq!(node.extra[OFFICIAL]["guidance"]["en"], "Few come in.");
    assert_eq!(found.framework.pack().copyright, "Ours; official");
    let unrelated = import_text("s.csv", "id,title\nx,X\n").unwrap();
    assert_eq!(attach_wording(&own, &unrelated), Err(WordingError::NoCommonIds(2)));
}

#[test]
fn different_spellings_of_an_identifier_are_normalized_to_one() {
    for spelling in ["03.01.01", "3.1.1", "AC.L1-3.1.1", " 3.1.1 "] {
        assert_eq!(normalize_reference(spelling), "3.1.1");
    }
    assert_eq!(normalize_reference("GV.OC-01"), "gv.oc-01");
    assert_eq!(normalize_reference("10.0.20"), "10.0.20");
}

#[test]
fn a_mapping_set_is_a_crosswalk() {
    let text = "objects:\n  requirement_mapping_sets:\n  - source_framework_urn: f\n    target_framework_urn: t\n    requirement_mappings:\n    \
                - {source_requirement_urn: a, target_requirement_urn: b, relationship: subset}\n    \
                - {source_requirement_urn: a, target_requirement_urn: c, relationship: akin}\n";
    let read = |text: &str| read_crosswalks(&SourceFile { path: "m.yaml", bytes: text.as_bytes() });
    let found = read(text).unwrap().unwrap().remove(0);
    assert_eq!((found.crosswalk.from.as_str(), found.crosswalk.to.as_str()), ("f", "t"));
    let node = "a".to_owned();
    let other = "b".to_owned();
    assert_eq!(found.crosswalk.rows, [RelatedPair { node, other, relation: Relation::Subset }]);
    assert_eq!(found.skipped.len(), 1);
    assert_eq!(read("a: b"), Ok(None));
    let with_framework = text.replacen("objects:", "objects:\n  framework: {}", 1);
    assert_eq!(read(&with_framework), Ok(None), "a library with a framework is imported as such");
    read("muster_crosswalk: 1\nfrom: a\n").unwrap_err();
}
