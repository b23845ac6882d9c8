//! Tests of crosswalks: shipped and imported ones, both directions, and derived relations.

use muster_scoring::framework::{shipped_framework, shipped_frameworks};

use super::*;

fn shipped_pair(ids: [&str; 2]) -> [Arc<Framework>; 2] {
    ids.map(|it| shipped_framework(it).unwrap())
}

#[test]
fn every_shipped_row_relates_requirements_that_exist() {
    let mut crosswalks = shipped::FILES.map(|it| shipped::read_file(it).unwrap()).to_vec();
    for framework in shipped_frameworks() {
        crosswalks.extend(Crosswalk::from_pack(framework.pack()));
    }
    // Rows about a pack's own id name questions of an earlier edition.
    crosswalks.retain(|it| it.from != it.to);
    for crosswalk in crosswalks {
        assert!(!crosswalk.source.is_empty() && !crosswalk.rows.is_empty());
        let [from, to] = shipped_pair([&crosswalk.from, &crosswalk.to]);
        let nodes = nodes_by_key(&from);
        let others = nodes_by_key(&to);
        for it in &crosswalk.rows {
            let is_known = nodes.contains_key(&node_key(&it.node))
                && others.contains_key(&node_key(&it.other));
            assert!(is_known, "{} to {}: {it:?}", crosswalk.from, crosswalk.to);
        }
    }
}

#[test]
fn the_default_framework_is_related_to_csf_and_iso_from_either_side() {
    for target in ["nist-csf-2.0", "iso-27001-2022"] {
        let frameworks = shipped_pair(["five-dimensions", target]);
        let set = CrosswalkSet::new(&frameworks, &[]);
        let [own, other] = &frameworks;
        let there = set.links(own, other);
        let back = set.links(other, own);
        assert!(there.len() > 40, "{target}: {}", there.len());
        assert_eq!(there.len(), back.len());
        assert!(there.iter().all(|it| it.through.is_none() && it.sources.len() == 1));
    }
}

#[test]
fn five_frameworks_are_directly_related_to_nis2() {
    for id in
        ["five-dimensions", "it-security", "security-engineering", "nist-csf-2.0", "iso-27001-2022"]
    {
        let frameworks = shipped_pair([id, "nis2"]);
        let set = CrosswalkSet::new(&frameworks, &[]);
        let [own, nis2] = &frameworks;
        let links = set.links(own, nis2);
        assert!(links.len() > 40, "{id}: {}", links.len());
        assert!(links.iter().all(|it| it.through.is_none()), "{id}");
    }
}

#[test]
fn relations_are_derived_only_if_there_is_no_direct_crosswalk() {
    let frameworks = ["cmmc-2-l1", "cmmc-2-l2", "iso-27001-2022", "nist-csf-2.0", "c2m2-2"];
    let frameworks = frameworks.map(|it| shipped_framework(it).unwrap());
    let set = CrosswalkSet::new(&frameworks, &[]);
    let [level_1, level_2, iso, csf, c2m2] = &frameworks;
    let links = set.links(level_1, iso);
    assert!(
        links.iter().any(|it| it.node.id.as_str() == "3.8.3" && it.other.id.as_str() == "A.7.14")
    );
    assert!(links.iter().all(|it| it.through == Some("cmmc-2-l2") && it.sources.len() == 2));
    let direct_links = set.links(level_2, iso);
    assert!(!direct_links.is_empty() && direct_links.iter().all(|it| it.through.is_none()));
    // Both frameworks overlap with categories of the CSF, which doesn't imply a relation between
    // them.
    assert!(!set.links(c2m2, csf).is_empty() && set.links(c2m2, level_2).is_empty());
}

#[test]
fn two_relations_imply_a_third_only_if_it_is_certain() {
    use Relation::{Equal, Intersects, Subset, Superset};
    for it in [Equal, Intersects, Subset, Superset] {
        assert_eq!((it.followed_by(Equal), Equal.followed_by(it)), (Some(it), Some(it)));
        assert_eq!(it.reversed().reversed(), it);
    }
    assert_eq!(Superset.followed_by(Intersects), Some(Intersects));
    assert_eq!(Subset.followed_by(Superset), None);
    assert_eq!(Intersects.followed_by(Intersects), None);
}

#[test]
fn categories_list_questions_without_a_relation() {
    let frameworks = shipped_pair(["iso-27001-2022", "nist-csf-2.0"]);
    let set = CrosswalkSet::new(&frameworks, &[]);
    let [iso, csf] = &frameworks;
    let categories = group_by_category(csf, &set.links(iso, csf));
    assert_eq!(categories.len(), 22);
    let find = |id: &str| categories.iter().find(|it| it.category.id.as_str() == id).unwrap();
    let unrelated = |category: &RelatedCategory<'_>| -> Vec<String> {
        category.unrelated.iter().map(|it| it.id.to_string()).collect()
    };
    let partly_related = find("GV.RM");
    assert!(!partly_related.links.is_empty());
    assert_eq!(unrelated(partly_related), ["GV.RM-03"]);
    // Without links, all questions are listed.
    let categories = group_by_category(csf, &[]);
    let n: usize = categories.iter().map(|it| it.unrelated.len()).sum();
    assert_eq!(n, csf.questions().len());
}

#[test]
fn a_crosswalk_finds_an_imported_framework_by_its_urn() {
    let [csf, nis2] = shipped_pair(["nist-csf-2.0", "nis2"]);
    let mut pack = serde_json::to_value(nis2.pack()).unwrap();
    pack["id"] = "harbour-2026".into();
    pack["source"] = "urn:example:risk:framework:harbour".into();
    let imported = Framework::parse(pack.to_string().as_bytes(), "harbour.json").unwrap();
    let node = imported.questions()[0].id.to_string();
    let crosswalk = Crosswalk {
        from: "urn:example:risk:framework:harbour".to_owned(),
        to: "nist-csf-2.0".to_owned(),
        source: "Example".to_owned(),
        rows: vec![RelatedPair { node, other: "GV.OC-03".to_owned(), relation: Relation::Equal }],
    };
    assert!(is_framework(&crosswalk.from, &imported));
    assert_eq!(CrosswalkSet::new(&[], &[Arc::new(crosswalk)]).links(&csf, &imported).len(), 1);
}
