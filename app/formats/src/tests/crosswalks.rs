//! Tests of imported crosswalks.

use std::sync::Arc;

use muster_model::series::crosswalk::CrosswalkSet;
use muster_scoring::framework::{Framework, shipped_framework};

use crate::{file::SourceFile, questions::crosswalk::read_crosswalks};

fn shipped_pair(ids: [&str; 2]) -> [Arc<Framework>; 2] {
    ids.map(|it| shipped_framework(it).unwrap())
}

/// Returns the relations of `own` to `other`, each as `node relation other`.
fn describe_links(set: &CrosswalkSet, own: &Framework, other: &Framework) -> Vec<String> {
    let links = set.links(own, other);
    links.iter().map(|it| format!("{} {:?} {}", it.node.id, it.relation, it.other.id)).collect()
}

#[test]
fn an_imported_crosswalk_with_urns_works_in_both_directions() {
    let text = "objects:\n  requirement_mapping_sets:\n  - source_framework_urn: urn:x:framework:iso27001-2022\n    \
                target_framework_urn: urn:x:framework:owasp-samm-2\n    requirement_mappings:\n    \
                - {source_requirement_urn: 'urn:x:node:a.8.28', target_requirement_urn: 'urn:x:node:i-sb', relationship: superset}\n";
    let file = SourceFile { path: "m.yaml", bytes: text.as_bytes() };
    let found = read_crosswalks(&file).unwrap().unwrap().remove(0).crosswalk;
    // A written crosswalk reads back the same.
    let written = SourceFile { path: "written.json", bytes: &found.to_bytes() };
    assert_eq!(read_crosswalks(&written).unwrap().unwrap()[0].crosswalk, found);
    let [iso, samm] = shipped_pair(["iso-27001-2022", "owasp-samm-2"]);
    assert_eq!(describe_links(&CrosswalkSet::default(), &iso, &samm), Vec::<String>::new());
    let set = CrosswalkSet::new(&[], &[Arc::new(found)]);
    assert_eq!(describe_links(&set, &iso, &samm), ["A.8.28 Superset I-SB"]);
    assert_eq!(describe_links(&set, &samm, &iso), ["I-SB Subset A.8.28"]);
}
