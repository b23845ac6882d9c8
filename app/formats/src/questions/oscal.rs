//! Import of catalogs in OSCAL, NIST's format for security controls.
//!
//! A catalog lists controls in groups. A control can have controls below it, such as enhancements.
//! Each becomes a question of its own.
//!
//! Source: OSCAL 1.1, catalog model,
//! <https://pages.nist.gov/OSCAL-Reference/models/v1.1.2/catalog/json-reference/>.

mod markup;
mod prose;

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::ScaleId;
use muster_scoring::framework::{Node, NodeStatus, parse::tree::LocatedValue};
use serde_json::{Map, Value, json};

use self::{markup::strip_markdown, prose::OscalParameters};
use super::{
    ImportedFramework, SourceFormat,
    build::{self, ORIGINAL, PackBuilder, ScoringRule},
};
use crate::file::{ImportError, ImportProblem, SourceFile, count_text};

/// Reads a catalog.
pub(crate) fn import_catalog(
    file: &SourceFile<'_>,
    tree: &LocatedValue,
) -> Result<ImportedFramework, ImportError> {
    let Some(catalog) = tree.get("catalog") else {
        let hint = "a catalog begins with {\"catalog\": …}";
        return Err(ImportError::Unknown(ImportProblem::new(
            file.path,
            None,
            "no OSCAL catalog",
            hint,
        )));
    };
    let mut reader =
        CatalogReader::new(PackBuilder::new(SourceFormat::OscalCatalog, file), catalog);
    reader.read_header(catalog);
    reader.read_catalog(catalog)?;
    reader.finish()
}

/// Converts the groups and controls of a catalog to nodes.
struct CatalogReader<'a> {
    builder: PackBuilder,
    params: OscalParameters<'a>,
    scale: ScaleId,
    /// Whether subcategories without examples count as withdrawn. In the first edition of NIST's
    /// Cybersecurity Framework 2.0, that is the only sign of a withdrawn subcategory.
    withdrawn_without_example: bool,
    /// Number of links to literature, which are left out.
    literature_links: usize,
    /// Ids of all controls and of the groups so far. A further group must get a different id.
    used_ids: BTreeSet<String>,
    /// Last numeric suffix given to each group id that was already taken.
    id_counts: BTreeMap<String, usize>,
}

impl<'a> CatalogReader<'a> {
    fn new(mut builder: PackBuilder, catalog: &'a LocatedValue) -> Self {
        let mut params = OscalParameters::default();
        let mut totals = CatalogTotals::default();
        collect_parameters(catalog, &mut params, &mut totals);
        let mut used_ids = BTreeSet::new();
        collect_control_ids(catalog, &mut used_ids);
        let scale = build::compliance_scale(&mut builder.pack);
        builder.count_many("param", params.len());
        builder.count_many("part", totals.parts);
        builder.count_many("example", totals.examples);
        let withdrawn_without_example = totals.examples > 0 && totals.status_props == 0;
        Self {
            builder,
            params,
            scale,
            withdrawn_without_example,
            literature_links: 0,
            used_ids,
            id_counts: BTreeMap::new(),
        }
    }

    /// Reads title, version and publisher of a catalog.
    fn read_header(&mut self, document: &LocatedValue) {
        let Some(meta) = document.get("metadata") else { return };
        let language = build::language_tag(meta.text_at("language")).unwrap_or("en".to_owned());
        let mut title = std::mem::take(&mut self.builder.pack.title);
        self.builder.add_text(&mut title, &language, &strip_markdown(meta.text_at("title")));
        let pack = &mut self.builder.pack;
        pack.title = title;
        pack.languages = vec![language];
        if !meta.text_at("version").is_empty() {
            meta.text_at("version").clone_into(&mut pack.version);
        }
        let prop = |name: &str| meta.list_at("props").iter().find(|it| it.text_at("name") == name);
        let id = prop("framework-version-identifier").or(prop("framework-identifier"));
        let id = id.map_or(meta.text_at("title"), |it| it.text_at("value"));
        pack.id = build::pack_id(id, "catalog");
        let organisation = meta.list_at("parties").iter().find(|it| !it.text_at("name").is_empty());
        organisation.map_or("", |it| it.text_at("name")).clone_into(&mut pack.publisher);
        prop("copyright").map_or("", |it| it.text_at("value")).clone_into(&mut pack.copyright);
        pack.source = format!("urn:uuid:{}", document.text_at("uuid"));
    }

    fn read_catalog(&mut self, catalog: &'a LocatedValue) -> Result<(), ImportError> {
        let mut nodes = Vec::new();
        for group in sorted_items(catalog.list_at("groups")) {
            nodes.push(self.read_group(group, "")?);
        }
        for control in sorted_items(catalog.list_at("controls")) {
            nodes.push(self.read_control(control, "")?);
        }
        self.builder.pack.nodes = nodes;
        Ok(())
    }

    fn read_group(
        &mut self,
        group: &'a LocatedValue,
        parent_id: &str,
    ) -> Result<Node, ImportError> {
        let id = self.group_id(group, parent_id);
        let class = group.text_at("class");
        let kind = if class.is_empty() { "group" } else { class };
        let mut node = build::new_node(self.builder.node_id(&id, group.line)?, kind);
        self.read_texts(&mut node, group);
        for inner in sorted_items(group.list_at("groups")) {
            node.children.push(self.read_group(inner, &id)?);
        }
        for control in sorted_items(group.list_at("controls")) {
            node.children.push(self.read_control(control, "")?);
        }
        self.builder.count_kind("group");
        Ok(node)
    }

    /// Returns a unique id for a group. In OSCAL, groups may have no id, and several may have the
    /// same title.
    fn group_id(&mut self, group: &LocatedValue, parent_id: &str) -> String {
        let own = match group.text_at("id") {
            "" => build::slug(group.text_at("title")),
            id => id.to_owned(),
        };
        let own = if own.is_empty() { "group".to_owned() } else { own };
        if self.used_ids.insert(own.clone()) {
            return own;
        }
        let path = if parent_id.is_empty() { own } else { [parent_id, "/", &own].concat() };
        let path: String = path.chars().take(120).collect();
        let mut id = path.clone();
        while !self.used_ids.insert(id.clone()) {
            let count = self.id_counts.entry(path.clone()).or_insert(1);
            *count += 1;
            id = format!("{path}-{count}");
        }
        id
    }

    fn read_control(
        &mut self,
        value: &'a LocatedValue,
        parent_kind: &str,
    ) -> Result<Node, ImportError> {
        let class = value.text_at("class");
        let kind = if class.is_empty() { "control" } else { class };
        let mut node =
            build::new_node(self.builder.node_id(value.text_at("id"), value.line)?, kind);
        for inner in sorted_items(value.list_at("controls")) {
            node.children.push(self.read_control(inner, kind)?);
        }
        self.builder.add_unique(&node.id, value.line)?;
        self.builder.count_kind("control");
        if kind != "control" {
            self.builder.count_kind(kind);
        }
        self.read_texts(&mut node, value);
        node.status = self.control_status(value, &node);
        // In SP 800-171, a requirement consists of security requirements and is assessed as a
        // whole.
        let is_part = kind == "security_requirement" && parent_kind == "requirement";
        // In the Cybersecurity Framework, a category only groups subcategories.
        let is_heading = kind == "category";
        node.assessable = !is_part && !is_heading && node.status == NodeStatus::Live;
        node.scale = node.assessable.then(|| self.scale.clone());
        self.keep_unmapped_fields(&mut node, value);
        Ok(node)
    }

    fn control_status(&self, table: &LocatedValue, node: &Node) -> NodeStatus {
        let is_withdrawn = table.list_at("props").iter().any(|it| {
            it.text_at("name") == "status" && it.text_at("value").eq_ignore_ascii_case("withdrawn")
        });
        let lacks_examples = self.withdrawn_without_example
            && match node.kind.as_str() {
                "subcategory" => !has_example(table),
                "category" => {
                    !node.children.is_empty()
                        && node.children.iter().all(|it| it.status == NodeStatus::Withdrawn)
                }
                _ => false,
            };
        if is_withdrawn || lacks_examples { NodeStatus::Withdrawn } else { NodeStatus::Live }
    }

    /// Reads title, label and prose into the texts of a node.
    fn read_texts(&mut self, node: &mut Node, table: &'a LocatedValue) {
        let label = table.list_at("props").iter().find(|it| it.text_at("name") == "label");
        let label = label.map_or("", |it| it.text_at("value"));
        let id = table.text_at("id");
        let reference =
            if label.is_empty() || table.text_at("title").is_empty() { id } else { label };
        let title = strip_markdown(table.text_at("title"));
        let title = title.as_str();
        let has_title = !title.is_empty() && title != id && title != label;
        reference.clone_into(&mut node.reference);
        let (statement, explanation) = self.params.read_parts(table.list_at("parts"));
        let language = self.builder.pack.languages.first().cloned().unwrap_or("en".to_owned());
        let text = if has_title || statement.is_empty() { title } else { &statement };
        self.builder.add_text(&mut node.text, &language, text);
        let guidance = if has_title {
            [statement.as_str(), explanation.as_str()].join("\n\n")
        } else {
            explanation
        };
        self.builder.add_text(&mut node.guidance, &language, &guidance);
    }

    /// Keeps the fields of a control that have no equivalent in packs.
    fn keep_unmapped_fields(&mut self, node: &mut Node, value: &LocatedValue) {
        let mut unmapped = Map::new();
        let mapped_props = ["label", "sort-id", "status"];
        let props: Vec<Value> = value
            .list_at("props")
            .iter()
            .filter(|it| !mapped_props.contains(&it.text_at("name")))
            .map(plain_value)
            .collect();
        if !props.is_empty() {
            unmapped.insert("props".to_owned(), Value::Array(props));
        }
        if let Some(params) = value.get("params") {
            unmapped.insert("params".to_owned(), plain_value(params));
        }
        let links = value.list_at("links");
        let other_links: Vec<&str> = links
            .iter()
            .filter(|it| it.text_at("rel") != "reference")
            .map(|it| it.text_at("href"))
            .collect();
        self.literature_links += links.len() - other_links.len();
        if !other_links.is_empty() {
            unmapped.insert("links".to_owned(), json!(other_links));
        }
        if !unmapped.is_empty() {
            node.extra.insert(ORIGINAL.to_owned(), Value::Object(unmapped));
        }
    }

    fn finish(mut self) -> Result<ImportedFramework, ImportError> {
        if self.literature_links > 0 {
            let what =
                count_text(self.literature_links, "link", "links") + " to literature left out";
            self.builder.notes.add_note("", what);
        }
        if self.withdrawn_without_example {
            let what = "subcategories without an example are taken as withdrawn: this edition marks them by nothing else";
            self.builder.notes.add_note("", what);
        }
        let groups = self.builder.counts.kinds.get("group").copied().unwrap_or_default();
        self.builder.counts.groups = groups;
        build::add_measures(&mut self.builder.pack, ScoringRule::Share);
        self.builder.finish()
    }
}

/// Numbers of items in a catalog.
#[derive(Default)]
struct CatalogTotals {
    /// Examples of subcategories.
    examples: usize,
    parts: usize,
    /// Properties called `status`, which mark withdrawn controls.
    status_props: usize,
}

/// Collects the parameters of a catalog, and counts its items.
fn collect_parameters<'a>(
    value: &'a LocatedValue,
    params: &mut OscalParameters<'a>,
    totals: &mut CatalogTotals,
) {
    value.list_at("params").iter().for_each(|it| params.define_parameter(it));
    let is_example = |it: &&LocatedValue| it.text_at("name") == "example";
    if value.text_at("class") == "subcategory" {
        totals.examples += value.list_at("parts").iter().filter(is_example).count();
    }
    totals.status_props +=
        value.list_at("props").iter().filter(|it| it.text_at("name") == "status").count();
    totals.parts += value.list_at("parts").len();
    for key in ["groups", "controls", "parts"] {
        value.list_at(key).iter().for_each(|it| collect_parameters(it, params, totals));
    }
}

/// Converts to JSON without Markdown.
fn plain_value(table: &LocatedValue) -> Value {
    fn walk(value: &mut Value, key: &str) {
        match value {
            Value::String(text) => {
                let prose_keys = [
                    "prose",
                    "title",
                    "text",
                    "label",
                    "choice",
                    "description",
                    "remarks",
                    "usage",
                ];
                if prose_keys.contains(&key) {
                    *text = strip_markdown(text);
                }
            }
            Value::Array(items) => items.iter_mut().for_each(|it| walk(it, key)),
            Value::Object(entries) => entries.iter_mut().for_each(|(key, it)| walk(it, key)),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    let mut value = table.to_json();
    walk(&mut value, "");
    value
}

fn collect_control_ids(value: &LocatedValue, ids: &mut BTreeSet<String>) {
    value.list_at("groups").iter().for_each(|it| collect_control_ids(it, ids));
    for control in value.list_at("controls") {
        ids.insert(control.text_at("id").to_owned());
        collect_control_ids(control, ids);
    }
}

fn has_example(value: &LocatedValue) -> bool {
    value.list_at("parts").iter().any(|it| it.text_at("name") == "example")
}

/// Returns siblings sorted by their `sort-id`, if all of them have one.
fn sorted_items(items: &[LocatedValue]) -> Vec<&LocatedValue> {
    fn sort_id(item: &LocatedValue) -> &str {
        let prop = item.list_at("props").iter().find(|it| it.text_at("name") == "sort-id");
        prop.map_or("", |it| it.text_at("value"))
    }
    let mut out: Vec<&LocatedValue> = items.iter().collect();
    if out.iter().all(|it| !sort_id(it).is_empty()) {
        out.sort_by_key(|it| sort_id(it));
    }
    out
}
