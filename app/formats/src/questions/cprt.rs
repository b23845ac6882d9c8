//! Exports of NIST's Cybersecurity and Privacy Reference Tool (CPRT).
//!
//! An export is a flat list of elements. Relationships called `projection` make a tree of them.
//!
//! Source: <https://csrc.nist.gov/projects/cprt>.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use muster_base::ids::{Name, NodeId};
use muster_scoring::framework::{Node, NodeStatus, parse::tree::LocatedValue};

use super::{
    ImportedFramework, SourceFormat,
    build::{self, PackBuilder, ScoringRule},
    tree::{UnattachedNode, build_tree},
};
use crate::file::{ImportError, ImportProblem, SourceFile};

/// Kind of the element that says why its parent was withdrawn.
const WITHDRAWAL: &str = "withdraw_reason";

/// Returns whether a file is an export.
pub(crate) fn is_export(tree: &LocatedValue) -> bool {
    export_table(tree).is_some_and(|it| it.get("elements").is_some())
}

/// Returns the table that holds documents, elements and relationships.
fn export_table(tree: &LocatedValue) -> Option<&LocatedValue> {
    tree.get("response").unwrap_or(tree).get("elements")
}

/// Reads an export.
pub(crate) fn import_cprt(
    file: &SourceFile<'_>,
    tree: &LocatedValue,
) -> Result<ImportedFramework, ImportError> {
    let Some(export) = export_table(tree) else {
        let hint = "an export begins with {\"response\": {\"elements\": …}}";
        return Err(ImportError::Unknown(ImportProblem::new(
            file.path,
            None,
            "no CPRT export",
            hint,
        )));
    };
    let mut builder = PackBuilder::new(SourceFormat::Cprt, file);
    read_header(&mut builder, export);
    let elements: Vec<CprtElement<'_>> =
        export.list_at("elements").iter().map(CprtElement::new).collect();
    let parents = find_parents(&elements, export.list_at("relationships"));
    builder.count_many("element", elements.len());
    builder.count_many("relationship", export.list_at("relationships").len());
    let scale = build::compliance_scale(&mut builder.pack);
    let assessed = assessed_kind(&elements);
    let mut unattached_nodes = Vec::new();
    // Discussions and examples by the requirement that they explain.
    let mut explanations: BTreeMap<NodeId, Vec<&str>> = BTreeMap::new();
    let reasons = elements.iter().filter(|it| it.kind == WITHDRAWAL);
    let withdrawn: BTreeSet<&str> =
        reasons.filter_map(|it| parents.get(&it.key).copied()).collect();
    for element in &elements {
        builder.count_kind(element.kind);
        let parent = parents.get(&element.key).map(|it| builder.node_id(it, element.value.line));
        let parent = parent.transpose()?;
        if let ("discussion" | "example" | WITHDRAWAL, Some(parent)) = (element.kind, &parent) {
            explanations.entry(parent.clone()).or_default().push(element.value.text_at("text"));
            continue;
        }
        if element.kind == "requirement_type" {
            continue;
        }
        let mut node = element.to_node(&mut builder)?;
        if withdrawn.contains(element.id) {
            node.status = NodeStatus::Withdrawn;
        }
        if Some(element.kind) == assessed && node.status == NodeStatus::Live {
            node.assessable = true;
            node.scale = Some(scale.clone());
        }
        unattached_nodes.push(UnattachedNode { node, parent, line: element.value.line });
    }
    tag_by_type(&mut unattached_nodes, &elements, export.list_at("relationships"));
    for unattached in &mut unattached_nodes {
        if let Some(texts) = explanations.get(&unattached.node.id) {
            let guidance = &mut unattached.node.guidance;
            let text = guidance.get("en").cloned().unwrap_or_default();
            builder.add_text(guidance, "en", &format!("{text}\n\n{}", texts.join("\n\n")));
        }
    }
    builder.note_withdrawn(unattached_nodes.iter().map(|it| &it.node));
    builder.pack.nodes = arrange_dimensions(build_tree(file.path, unattached_nodes)?, &mut builder);
    builder.counts.groups = builder.pack.nodes.len();
    build::add_measures(&mut builder.pack, ScoringRule::Share);
    builder.finish()
}

/// Sorts the tree, and leaves out the top-level elements that have no requirement below them, with
/// a note.
fn arrange_dimensions(nodes: Vec<Node>, builder: &mut PackBuilder) -> Vec<Node> {
    let (mut dimensions, others): (Vec<Node>, Vec<Node>) =
        nodes.into_iter().partition(has_requirement);
    if !others.is_empty() {
        let ids = others.iter().map(|it| &it.id).join(", ");
        builder.notes.add_note("", format!("without requirements, and left out: {ids}"));
    }
    sort_numbered(&mut dimensions);
    dimensions
}

fn has_requirement(node: &Node) -> bool {
    node.assessable
        || node.status == NodeStatus::Withdrawn
        || node.children.iter().any(has_requirement)
}

/// Sorts siblings whose ids are all numbers such as `3.10`. An export lists them in any order.
fn sort_numbered(nodes: &mut [Node]) {
    let number = |node: &Node| {
        node.id.as_str().split('.').map(|it| it.parse().ok()).collect::<Option<Vec<u32>>>()
    };
    if nodes.iter().all(|it| number(it).is_some()) {
        nodes.sort_by_cached_key(number);
    }
    for node in nodes {
        sort_numbered(&mut node.children);
    }
}

fn read_header(builder: &mut PackBuilder, export: &LocatedValue) {
    let Some(document) = export.list_at("documents").first() else { return };
    let mut title = std::mem::take(&mut builder.pack.title);
    builder.add_text(&mut title, "en", document.text_at("name"));
    let pack = &mut builder.pack;
    pack.title = title;
    pack.id = Name::nearest(&build::slug(document.text_at("doc_identifier")));
    if !document.text_at("version").is_empty() {
        document.text_at("version").clone_into(&mut pack.version);
    }
    document.text_at("website").clone_into(&mut pack.source);
    if export.list_at("documents").len() > 1 {
        builder.notes.add_note("documents", "the title is that of the first of several documents");
    }
}

/// An element of the export: a requirement, an explanation or a type.
struct CprtElement<'a> {
    value: &'a LocatedValue,
    kind: &'a str,
    id: &'a str,
    /// Id without leading zeros, because relationships may write 3.1.1 for 03.01.01.
    key: String,
}

impl<'a> CprtElement<'a> {
    fn new(value: &'a LocatedValue) -> Self {
        let id = value.text_at("element_identifier");
        Self { value, kind: value.text_at("element_type"), id, key: without_leading_zeros(id) }
    }

    fn to_node(&self, builder: &mut PackBuilder) -> Result<Node, ImportError> {
        let mut node = build::new_node(builder.node_id(self.id, self.value.line)?, self.kind);
        self.id.clone_into(&mut node.reference);
        let title = self.value.text_at("title");
        let text = self.value.text_at("text");
        // A title of one or two characters only repeats the end of the id.
        let has_title = title.chars().count() > 2 && title != self.id;
        let node_text = if has_title || text.is_empty() { title } else { text };
        builder.add_text(&mut node.text, "en", node_text);
        if has_title {
            builder.add_text(&mut node.guidance, "en", text);
        }
        if self.kind.starts_with("withdraw") || build::is_withdrawal(title) {
            node.status = NodeStatus::Withdrawn;
        }
        Ok(node)
    }
}

/// Removes leading zeros from the numbers in an id.
fn without_leading_zeros(id: &str) -> String {
    let mut out = String::new();
    let mut chars = id.chars().peekable();
    let mut in_number = false;
    while let Some(char) = chars.next() {
        let is_leading_zero =
            char == '0' && !in_number && chars.peek().is_some_and(char::is_ascii_digit);
        if !is_leading_zero {
            out.push(char);
            in_number = char.is_ascii_digit();
        }
    }
    out
}

/// Returns the id of each element's parent, by the element's key.
///
/// The parent follows from a relationship, or else is the element with the longest id that the
/// child's id begins with.
fn find_parents<'a>(
    elements: &[CprtElement<'a>],
    relationships: &[LocatedValue],
) -> BTreeMap<String, &'a str> {
    let by_key: BTreeMap<&str, &CprtElement<'a>> =
        elements.iter().map(|it| (it.key.as_str(), it)).collect();
    let element_at = |relationship: &LocatedValue, key: &str| {
        by_key.get(without_leading_zeros(relationship.text_at(key)).as_str()).copied()
    };
    let mut out = BTreeMap::new();
    for relationship in relationships {
        let parent = element_at(relationship, "source_element_identifier");
        let child = element_at(relationship, "dest_element_identifier");
        if let (Some(parent), Some(child)) = (parent, child)
            && relationship.text_at("relationship_identifier") == "projection"
            && child.kind != "requirement_type"
        {
            out.entry(child.key.clone()).or_insert(parent.id);
        }
    }
    for element in elements {
        if out.contains_key(&element.key) {
            continue;
        }
        // An id such as `A-3.1.1` belongs to 3.1.1, and the withdrawal `WR-AB.CD` to AB.CD.
        let number = element.key.split_once('-').and_then(|(letters, number)| {
            let is_number = letters.chars().all(char::is_alphabetic)
                && (element.kind == WITHDRAWAL
                    || number.starts_with(|it: char| it.is_ascii_digit()));
            is_number.then_some(number)
        });
        if let Some(found) = number.and_then(|it| by_key.get(it)) {
            out.insert(element.key.clone(), found.id);
            continue;
        }
        let mut prefix = number.unwrap_or(&element.key);
        while let Some((shorter, _)) = prefix.rsplit_once(['.', '-']) {
            prefix = shorter;
            if let Some(found) = by_key.get(prefix).filter(|it| it.key != element.key) {
                out.insert(element.key.clone(), found.id);
                break;
            }
        }
    }
    out
}

/// Returns the kind of element that becomes a question: the first of the known kinds that occurs in
/// the export.
fn assessed_kind<'a>(elements: &[CprtElement<'a>]) -> Option<&'a str> {
    let kinds: BTreeSet<&str> = elements.iter().map(|it| it.kind).collect();
    let candidates =
        ["requirement", "subcategory", "control", "practice", "task", "security_requirement"];
    candidates.into_iter().find_map(|it| kinds.get(it).copied())
}

/// Tags each requirement with its type.
fn tag_by_type(
    unattached_nodes: &mut [UnattachedNode],
    elements: &[CprtElement<'_>],
    relationships: &[LocatedValue],
) {
    let types: BTreeMap<&str, &str> = elements
        .iter()
        .filter(|it| it.kind == "requirement_type")
        .map(|it| (it.key.as_str(), it.id))
        .collect();
    let mut tags: BTreeMap<String, &str> = BTreeMap::new();
    for relationship in relationships {
        let type_key = without_leading_zeros(relationship.text_at("dest_element_identifier"));
        if let Some(id) = types.get(type_key.as_str()) {
            let requirement = relationship.text_at("source_element_identifier");
            tags.insert(without_leading_zeros(requirement), id);
        }
    }
    for unattached in unattached_nodes {
        let tag = tags.get(&without_leading_zeros(unattached.node.id.as_str()));
        unattached.node.tags.extend(tag.map(|it| (*it).to_owned()));
    }
}
