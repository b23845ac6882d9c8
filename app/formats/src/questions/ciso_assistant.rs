//! Import of libraries of CISO Assistant, an open-source program for governance, risk and
//! compliance.
//!
//! A library is a YAML file with one or more objects, such as a framework, threats or a risk
//! matrix. A framework consists of requirements, which can have scores, questions, groups and
//! translations. A requirement is identified by its `urn`; its `ref_id` is the short reference that
//! people use. A library without a framework is refused with a message that names its content.
//!
//! Source: the libraries in <https://github.com/intuitem/ciso-assistant-community>.

mod groups;
mod questions;
mod scores;

use muster_base::ids::ScaleId;
use muster_scoring::framework::{
    LocalizedText, Node, NodeStatus,
    parse::tree::{LocatedValue, TableEntry, ValueData},
};
use serde_json::{Map, Value};

use self::{questions::LibraryQuestions, scores::LibraryScales};
use super::{
    ImportOptions, ImportedFramework, SourceFormat,
    build::{self, ORIGINAL, PackBuilder, ScoringRule},
    tree::{UnattachedNode, build_tree},
};
use crate::file::{ImportError, ImportProblem, SourceFile, count_text};

/// Keys of a requirement that have an equivalent in packs. `display_mode` isn't listed, so that it
/// is also kept as original data: packs only have an equivalent for its value `splash`.
const MAPPED_KEYS: [&str; 17] = [
    "urn",
    "assessable",
    "depth",
    "parent_urn",
    "ref_id",
    "name",
    "description",
    "annotation",
    "typical_evidence",
    "translations",
    "weight",
    "implementation_groups",
    "min_score",
    "max_score",
    "scores_definition_ref",
    "scores_definition",
    "questions",
];

/// Returns whether a file holds a library.
pub(crate) fn is_library(tree: &LocatedValue) -> bool {
    let objects = tree.get("objects").is_some_and(|it| it.entries().is_some());
    objects && (tree.get("urn").is_some() || tree.get("ref_id").is_some())
}

/// Reads the framework of a library.
pub(crate) fn import_library(
    file: &SourceFile<'_>,
    tree: &LocatedValue,
    options: &ImportOptions,
) -> Result<ImportedFramework, ImportError> {
    let objects = tree.get("objects").unwrap_or(tree);
    // The framework itself, or a list of frameworks.
    let field = objects.get("framework").or_else(|| objects.get("frameworks"));
    let frameworks = field.and_then(LocatedValue::items);
    let Some(framework) = frameworks.map_or(field, <[LocatedValue]>::first) else {
        return Err(no_framework(file, objects));
    };
    if let Some([_, second, ..]) = frameworks {
        let names =
            frameworks.unwrap_or_default().iter().map(|it| it.first_text(&["name", "ref_id"]));
        let names: Vec<String> = names.map(|it| it.chars().take(60).collect()).collect();
        let what = format!("this library holds {} frameworks: {}", names.len(), names.join(", "));
        let hint = "keep one of them in a copy of the file, and import that";
        return Err(ImportError::Unsound(ImportProblem::new(
            file.path,
            Some(second.line),
            what,
            hint,
        )));
    }
    let mut reader =
        LibraryReader::new(PackBuilder::new(SourceFormat::CisoAssistant, file), tree, framework);
    reader.read_header(tree, framework);
    for entry in objects.entries().unwrap_or_default() {
        if let Some(text) = describe_other_object(entry) {
            reader.builder.notes.add_note(&entry.key, format!("{text} left out"));
        }
    }
    let nodes = framework.list_at("requirement_nodes");
    let mut unattached_nodes = Vec::new();
    for node in nodes {
        reader.read_node(node, &mut unattached_nodes)?;
    }
    reader.questions.resolve_dependencies(&mut reader.builder, &mut unattached_nodes);
    reader.builder.counts.nodes = nodes.len();
    reader.builder.counts.assessable = nodes.iter().filter(|it| it.is_true("assessable")).count();
    let baselines =
        groups::group_baselines(&mut reader.builder, framework, &unattached_nodes, options.groups);
    reader.builder.pack.baselines = baselines;
    let mut nodes = build_tree(file.path, unattached_nodes)?;
    nodes.iter_mut().for_each(mark_notes);
    reader.builder.pack.nodes = nodes;
    reader.finish()
}

/// Returns the error for a library without a framework. It names the content that the library has
/// instead.
fn no_framework(file: &SourceFile<'_>, objects: &LocatedValue) -> ImportError {
    let entries = objects.entries().unwrap_or_default();
    let found: Vec<String> = entries.iter().filter_map(describe_other_object).collect();
    let found = if found.is_empty() { "nothing".to_owned() } else { found.join(" and ") };
    let what = format!("this CISO Assistant library holds {found}, no framework");
    let hint = "choose a library that has “framework” among its objects";
    // In a workbook, the objects are sheets and have no line, which is stored as 0.
    let line = Some(objects.line).filter(|it| *it > 0);
    ImportError::NoFramework(ImportProblem::new(file.path, line, what, hint))
}

/// Describes objects of a library other than frameworks, such as `2 threats`; `None` for frameworks
/// and empty lists.
fn describe_other_object(entry: &TableEntry) -> Option<String> {
    let objects = entry.value.items().unwrap_or(std::slice::from_ref(&entry.value));
    if matches!(objects, [] | [LocatedValue { data: ValueData::Null, .. }]) {
        return None;
    }
    let count = objects.len();
    Some(match entry.key.as_str() {
        "framework" | "frameworks" => return None,
        "risk_matrix" => count_text(count, "risk matrix", "risk matrices"),
        "requirement_mapping_set" | "requirement_mapping_sets" => {
            let sets = count_text(count, "mapping set", "mapping sets");
            let rows = objects.iter().map(|it| it.list_at("requirement_mappings").len());
            // The rows of a mapping set aren't read from a workbook, so their number may be 0.
            match rows.sum::<usize>() {
                0 => sets,
                rows => format!("{sets} with {rows} rows"),
            }
        }
        "threats" => count_text(count, "threat", "threats"),
        "reference_controls" => count_text(count, "reference control", "reference controls"),
        "preset" | "presets" => count_text(count, "preset", "presets"),
        "metric_definitions" => count_text(count, "metric", "metrics"),
        other => format!("“{}”", other.chars().take(40).collect::<String>()),
    })
}

/// The pack as read so far, with the scales and questions that its requirements refer to.
struct LibraryReader<'a> {
    builder: PackBuilder,
    /// Main language of the library.
    language: String,
    scores: LibraryScales,
    questions: LibraryQuestions<'a>,
    /// Whether a requirement has a scale with scores.
    has_score_scale: bool,
}

impl<'a> LibraryReader<'a> {
    fn new(mut builder: PackBuilder, library: &LocatedValue, framework: &LocatedValue) -> Self {
        let locale = framework.text_at("locale");
        let locale = if locale.is_empty() { library.text_at("locale") } else { locale };
        let language = build::language_tag(locale).unwrap_or("en".to_owned());
        let scores = LibraryScales::new(&mut builder, framework, &language);
        let questions = LibraryQuestions::new(language.clone());
        Self { builder, language, scores, questions, has_score_scale: false }
    }

    fn read_header(&mut self, library: &LocatedValue, framework: &LocatedValue) {
        let pack = &mut self.builder.pack;
        let name =
            [framework, library].iter().map(|it| it.text_at("ref_id")).find(|it| !it.is_empty());
        pack.id = build::pack_id(name.unwrap_or_default(), pack.id.as_str());
        let version = library.text_at("version");
        if !version.is_empty() {
            version.clone_into(&mut pack.version);
        }
        library.text_at("provider").clone_into(&mut pack.publisher);
        library.text_at("copyright").clone_into(&mut pack.copyright);
        framework.text_at("urn").clone_into(&mut pack.source);
        pack.languages = vec![self.language.clone()];
        let title = self.joined_text(framework, &["name"]);
        self.builder.pack.title =
            if title.is_empty() { self.joined_text(library, &["name"]) } else { title };
        if self.builder.pack.title.is_empty() {
            self.builder.pack.title = build::english_text(self.builder.pack.id.as_str());
        }
        self.builder.pack.purpose = self.joined_text(framework, &["description"]);
        let unmapped: Map<String, Value> = ["publication_date", "packager", "urn"]
            .iter()
            .filter_map(|it| Some(((*it).to_owned(), library.get(it)?.to_json())))
            .collect();
        self.builder.pack.extra.insert(ORIGINAL.to_owned(), Value::Object(unmapped));
    }

    /// Joins the texts under several keys, in every language of the library.
    fn joined_text(&mut self, table: &LocatedValue, keys: &[&str]) -> LocalizedText {
        let mut out = LocalizedText::new();
        let language = self.language.clone();
        self.builder.add_text(&mut out, &language, &joined_texts(table, keys));
        let translations =
            table.get("translations").and_then(LocatedValue::entries).unwrap_or_default();
        for TableEntry { key, value, .. } in translations {
            self.builder.add_text(&mut out, key, &joined_texts(value, keys));
        }
        out
    }

    fn read_node(
        &mut self,
        value: &'a LocatedValue,
        out: &mut Vec<UnattachedNode>,
    ) -> Result<(), ImportError> {
        let id = self.builder.node_id(value.text_at("urn"), value.line)?;
        let parent = value.text_at("parent_urn");
        let parent =
            (!parent.is_empty()).then(|| self.builder.node_id(parent, value.line)).transpose()?;
        let assessable = value.is_true("assessable");
        let kind = match (assessable, &parent) {
            (true, _) => "requirement",
            (false, None) => "section",
            (false, Some(_)) => "topic",
        };
        let mut node = build::new_node(id, kind);
        value.text_at("ref_id").clone_into(&mut node.reference);
        let (text_keys, guidance_keys): (&[&str], &[&str]) = if value.text_at("name").is_empty() {
            (&["description"], &["annotation", "typical_evidence"])
        } else {
            (&["name"], &["description", "annotation", "typical_evidence"])
        };
        node.text = self.joined_text(value, text_keys);
        node.guidance = self.joined_text(value, guidance_keys);
        node.tags =
            value.text_list("implementation_groups").into_iter().map(str::to_owned).collect();
        node.weight = value.text_at("weight").parse().ok();
        // A splash screen only shows a text, and asks nothing.
        if value.text_at("display_mode") == "splash" {
            node.status = NodeStatus::Info;
        }
        for (key, kind) in [("weight", "weight"), ("min_score", "own-scale")] {
            if value.get(key).is_some() {
                self.builder.count_kind(kind);
            }
        }
        if node.reference.is_empty() {
            self.builder.count_kind("without-ref");
        }
        keep_unmapped_fields(&mut node, value);
        if assessable {
            self.builder.count_kind("requirement");
            node.assessable = true;
            node.scale = Some(self.find_scale(value));
        }
        let question_nodes =
            self.questions.read_questions(&mut self.builder, &mut node, value, &self.scores)?;
        out.push(UnattachedNode { node, parent, line: value.line });
        out.extend(question_nodes);
        Ok(())
    }

    fn find_scale(&mut self, value: &LocatedValue) -> ScaleId {
        let score_scale = self.scores.find_scale(&mut self.builder, value);
        self.has_score_scale |= score_scale.is_some();
        score_scale.unwrap_or_else(|| build::compliance_scale(&mut self.builder.pack))
    }

    fn finish(mut self) -> Result<ImportedFramework, ImportError> {
        let rule = if self.questions.needs_sums() {
            ScoringRule::Sum
        } else if self.has_score_scale || self.questions.has_points() {
            ScoringRule::Mean
        } else {
            ScoringRule::Share
        };
        scores::remove_unused_scales(&mut self.builder.pack);
        build::add_measures(&mut self.builder.pack, rule);
        self.builder.finish()
    }
}

fn joined_texts(value: &LocatedValue, keys: &[&str]) -> String {
    let texts = keys.iter().map(|it| value.text_at(it)).filter(|it| !it.is_empty());
    texts.collect::<Vec<_>>().join("\n\n")
}

/// Keeps the fields of a requirement that have no equivalent in packs.
fn keep_unmapped_fields(node: &mut Node, table: &LocatedValue) {
    let entries = table.entries().unwrap_or_default();
    let unmapped: Map<String, Value> = entries
        .iter()
        .filter(|it| !MAPPED_KEYS.contains(&it.key.as_str()))
        .map(|it| (it.key.clone(), it.value.to_json()))
        .collect();
    if !unmapped.is_empty() {
        node.extra.insert(ORIGINAL.to_owned(), Value::Object(unmapped));
    }
}

/// Marks the children of a requirement as notes if they can't be assessed and have no children
/// themselves.
fn mark_notes(node: &mut Node) {
    for child in &mut node.children {
        mark_notes(child);
        if node.assessable && !child.assessable && child.children.is_empty() {
            child.status = NodeStatus::Info;
            "note".clone_into(&mut child.kind);
        }
    }
}
