//! Crosswalks: relations between the requirements of two frameworks, each from a named source.
//!
//! A source states relations as pairs of ids ([`RelatedPair`]). Once both requirements are found in
//! their frameworks, the relation is a [`CrosswalkLink`].

mod shipped;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_scoring::framework::{Framework, Node, Pack, Relation, parse::tree::LocatedValue};
use serde::Serialize;
use serde_json::json;

/// Relations between the requirements of two frameworks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Crosswalk {
    /// Id of a framework.
    pub from: String,
    /// Id of the other framework.
    pub to: String,
    /// Description of the source of the relations.
    pub source: String,
    /// Relations, in the order of the source.
    pub rows: Vec<RelatedPair>,
}

/// A relation between a requirement of `from` and one of `to`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RelatedPair {
    /// Requirement of `from`.
    pub node: String,
    /// Requirement of `to`.
    pub other: String,
    /// Relation of `node` to `other`.
    pub relation: Relation,
}

impl Crosswalk {
    /// Returns the short names of both frameworks: their ids, or the last parts of their URNs.
    pub fn names(&self) -> [&str; 2] {
        [&self.from, &self.to].map(|it| last_part(it))
    }

    /// Returns the crosswalk as a JSON file that can be imported again.
    pub fn to_bytes(&self) -> Vec<u8> {
        let Self { from, to, source, rows } = self;
        let file =
            json!({"muster_crosswalk": 1, "from": from, "to": to, "source": source, "rows": rows});
        file.to_string().into_bytes()
    }

    /// Returns the crosswalks contained in a framework pack, one for each other framework.
    fn from_pack(pack: &Pack) -> Vec<Self> {
        let mut by_framework: BTreeMap<&str, Vec<RelatedPair>> = BTreeMap::new();
        for row in &pack.mappings {
            let node = row.node.to_string();
            let other = row.other.clone();
            let pair = RelatedPair { node, other, relation: row.relation };
            by_framework.entry(row.framework.as_str()).or_default().push(pair);
        }
        let title = pack.in_english(&pack.title);
        let crosswalk = |(to, rows): (&str, Vec<RelatedPair>)| Self {
            from: pack.id.to_string(),
            to: to.to_owned(),
            source: format!("{title} {}: {}", pack.version, shipped::mapping_source(pack)),
            rows,
        };
        by_framework.into_iter().map(crosswalk).collect()
    }
}

/// A relation between nodes of two frameworks.
#[derive(Debug, Clone, PartialEq)]
pub struct CrosswalkLink<'a> {
    /// Question, or group of questions.
    pub node: &'a Node,
    /// Node of the other framework.
    pub other: &'a Node,
    /// Relation of `node` to `other`.
    pub relation: Relation,
    /// Id of the framework in between, if the relation follows from two others.
    pub through: Option<&'a str>,
    /// Sources of the relation.
    pub sources: Vec<&'a str>,
}

/// A relation between requirements that haven't been looked up yet: a [`CrosswalkLink`] with
/// normalised ids.
#[derive(Debug, Clone)]
struct KeyedRelation<'a> {
    node: String,
    other: String,
    relation: Relation,
    /// Id of the framework in between, if the relation follows from two others.
    through: Option<&'a str>,
    sources: Vec<&'a str>,
}

/// Known crosswalks.
#[derive(Debug, Clone, Default)]
pub struct CrosswalkSet(Vec<Arc<Crosswalk>>);

impl CrosswalkSet {
    /// Collects the crosswalks shipped with the program, those contained in `frameworks`, and
    /// `imported` ones.
    pub fn new(frameworks: &[Arc<Framework>], imported: &[Arc<Crosswalk>]) -> Self {
        let inside = frameworks.iter().flat_map(|it| Crosswalk::from_pack(it.pack()));
        let all = shipped::shipped_crosswalks().iter().cloned().chain(inside.map(Arc::new));
        Self(all.chain(imported.iter().cloned()).collect())
    }

    /// Returns the relations of `own` to `other`. Crosswalks are used in both directions. If there
    /// is none between the two, relations are derived from two crosswalks with a framework in
    /// between. If several sources state the same relation, only the first is named.
    pub fn links<'a>(&'a self, own: &'a Framework, other: &'a Framework) -> Vec<CrosswalkLink<'a>> {
        let [from, to] = [own, other].map(framework_keys);
        let nodes = nodes_by_key(own);
        let others = nodes_by_key(other);
        let find_nodes = |relations: Vec<KeyedRelation<'a>>| {
            let mut seen = BTreeSet::new();
            let links = relations.into_iter().filter_map(|it| {
                let node = *nodes.get(&it.node)?;
                let other = *others.get(&it.other)?;
                let KeyedRelation { relation, through, sources, .. } = it;
                let is_new = seen.insert((&node.id, &other.id, relation));
                is_new.then_some(CrosswalkLink { node, other, relation, through, sources })
            });
            links.collect::<Vec<_>>()
        };
        let stated = find_nodes(self.stated_relations(&from, &to));
        if stated.is_empty() { find_nodes(self.derived_relations(&from, &to)) } else { stated }
    }

    /// Returns the relations that a crosswalk states between two frameworks.
    fn stated_relations(&self, from: &[String], to: &[String]) -> Vec<KeyedRelation<'_>> {
        let mut relations = Vec::new();
        for crosswalk in &self.0 {
            let [first, second] = [&crosswalk.from, &crosswalk.to].map(|it| framework_key(it));
            let is_reversed = to.contains(&first) && from.contains(&second);
            if !(is_reversed || (from.contains(&first) && to.contains(&second))) {
                continue;
            }
            for it in &crosswalk.rows {
                let node = node_key(&it.node);
                let other = node_key(&it.other);
                let through = None;
                let sources = vec![crosswalk.source.as_str()];
                relations.push(if is_reversed {
                    let relation = it.relation.reversed();
                    KeyedRelation { node: other, other: node, relation, through, sources }
                } else {
                    KeyedRelation { node, other, relation: it.relation, through, sources }
                });
            }
        }
        relations
    }

    /// Returns the relations that follow from two crosswalks with a framework in between.
    fn derived_relations(&self, from: &[String], to: &[String]) -> Vec<KeyedRelation<'_>> {
        let ids = self.0.iter().flat_map(|it| [it.from.as_str(), it.to.as_str()]);
        let mut between: BTreeMap<String, &str> = ids.map(|it| (framework_key(it), it)).collect();
        between.retain(|key, _| !from.contains(key) && !to.contains(key));
        let mut relations = Vec::new();
        for (key, id) in between {
            let key = [key];
            let second_relations = self.stated_relations(&key, to);
            for first in self.stated_relations(from, &key) {
                for second in second_relations.iter().filter(|it| it.node == first.other) {
                    let Some(relation) = first.relation.followed_by(second.relation) else {
                        continue;
                    };
                    relations.push(KeyedRelation {
                        node: first.node.clone(),
                        other: second.other.clone(),
                        relation,
                        through: Some(id),
                        sources: [&first.sources[..], &second.sources[..]].concat(),
                    });
                }
            }
        }
        relations
    }
}

/// Returns whether `name`, as written in a crosswalk, refers to `framework`.
pub fn is_framework(name: &str, framework: &Framework) -> bool {
    framework_keys(framework).contains(&framework_key(name))
}

/// Returns the normalised names under which crosswalks may know `framework`: its id, and the URN
/// that it was imported with.
fn framework_keys(framework: &Framework) -> Vec<String> {
    let pack = framework.pack();
    let urn = pack.source.starts_with("urn:").then_some(pack.source.as_str());
    [pack.id.as_str()].into_iter().chain(urn).map(framework_key).collect()
}

/// Returns the last part of an URN, or `id` itself.
fn last_part(id: &str) -> &str {
    id.rsplit(':').next().unwrap_or(id)
}

/// Normalises the id of a framework, because sources spell it differently: `iso27001-2022` and
/// `iso-27001-2022`.
fn framework_key(id: &str) -> String {
    let letters = last_part(id).chars().filter(|it| it.is_alphanumeric());
    letters.flat_map(char::to_lowercase).collect()
}

/// Normalises the id of a node.
fn node_key(id: &str) -> String {
    normalize_reference(last_part(id))
}

fn nodes_by_key(framework: &Framework) -> BTreeMap<String, &Node> {
    let mut nodes = BTreeMap::new();
    for node in framework.nodes() {
        nodes.entry(node_key(node.id.as_str())).or_insert(node);
    }
    nodes
}

/// A category of a framework, with its relations to another framework.
#[derive(Debug, Clone, PartialEq)]
pub struct RelatedCategory<'a> {
    /// Dimension that the category belongs to.
    pub dimension: &'a Node,
    /// Child of the dimension, or the dimension itself.
    pub category: &'a Node,
    /// Relations to the category or to nodes below it.
    pub links: Vec<CrosswalkLink<'a>>,
    /// Questions of the category without a relation.
    pub unrelated: Vec<&'a Node>,
}

/// Groups `links` by the categories of `other`, which are the children of its dimensions. A
/// dimension is a category of its own if it has no children or is itself the target of a relation.
pub fn group_by_category<'a>(
    other: &'a Framework,
    links: &[CrosswalkLink<'a>],
) -> Vec<RelatedCategory<'a>> {
    let mut categories = Vec::new();
    for dimension in other.dimensions() {
        let own_links = links.iter().filter(|it| it.other.id == dimension.id).cloned();
        let own_links: Vec<CrosswalkLink<'a>> = own_links.collect();
        if dimension.children.is_empty() || !own_links.is_empty() {
            let is_unrelated = own_links.is_empty() && dimension.is_question();
            categories.push(RelatedCategory {
                dimension,
                category: dimension,
                links: own_links,
                unrelated: is_unrelated.then_some(dimension).into_iter().collect(),
            });
        }
        let children = dimension.children.iter();
        categories.extend(children.map(|it| related_category(dimension, it, links)));
    }
    categories
}

fn related_category<'a>(
    dimension: &'a Node,
    category: &'a Node,
    links: &[CrosswalkLink<'a>],
) -> RelatedCategory<'a> {
    let targets: BTreeSet<_> = links.iter().map(|it| &it.other.id).collect();
    let mut nodes = BTreeSet::new();
    let mut unrelated = Vec::new();
    // A relation to a node also covers everything below it.
    let mut to_visit = vec![(category, targets.contains(&dimension.id))];
    while let Some((node, is_parent_related)) = to_visit.pop() {
        let is_related = is_parent_related || targets.contains(&node.id);
        nodes.insert(&node.id);
        if node.is_question() && !is_related {
            unrelated.push(node);
        }
        to_visit.extend(node.children.iter().rev().map(|it| (it, is_related)));
    }
    let links = links.iter().filter(|it| nodes.contains(&it.other.id)).cloned().collect();
    RelatedCategory { dimension, category, links, unrelated }
}

/// Normalises an identifier, because sources spell it differently: `03.01.01`, `3.1.1` and
/// `AC.L1-3.1.1` are the same.
pub fn normalize_reference(reference: &str) -> String {
    let plain = match reference.split_once('-') {
        Some((head, tail))
            if head.contains(".L") && tail.starts_with(|it: char| it.is_ascii_digit()) =>
        {
            tail
        }
        Some(_) | None => reference,
    };
    let parts = plain.trim().split('.').map(|part| {
        let digits = !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
        let number = part.trim_start_matches('0');
        if !digits {
            part.to_lowercase()
        } else if number.is_empty() {
            "0".to_owned()
        } else {
            number.to_owned()
        }
    });
    parts.collect::<Vec<_>>().join(".")
}

/// Reads the rows of a crosswalk, in Muster's notation or in that of CISO Assistant. A row that
/// states no known relation is returned as an error with its line and the unknown word.
pub fn read_rows(rows: &[LocatedValue]) -> Vec<Result<RelatedPair, (u32, &str)>> {
    let mut out = Vec::new();
    for row in rows {
        let node = row.first_text(&["node", "source_requirement_urn"]);
        let others = ["other", "target_requirement_urn"].map(|it| row.text_list(it)).concat();
        let relation = match row.first_text(&["relation", "relationship"]) {
            "equal" => Relation::Equal,
            "subset" => Relation::Subset,
            "superset" => Relation::Superset,
            "intersect" | "intersects" => Relation::Intersects,
            unknown => {
                out.push(Err((row.line, unknown)));
                continue;
            }
        };
        let pair =
            |other: &str| RelatedPair { node: node.to_owned(), other: other.to_owned(), relation };
        out.extend(others.into_iter().map(pair).map(Ok));
    }
    out
}
