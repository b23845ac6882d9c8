//! The OWASP `DevSecOps` Maturity Model (DSOMM): dimensions, subdimensions and activities as nested tables.
//!
//! An activity may merge fields of another one (`<<` in YAML). `meta.yaml` defines the states of progress.

use std::collections::BTreeMap;

use muster_model::{
    framework::{
        Permission,
        parse::tree::{LocatedValue, TableEntry},
    },
    ids::{Name, NodeId, ScaleId},
    scoring::Exact,
};
use serde_json::{Map, Value};

use super::{
    ImportError, ImportedFramework, SourceFile, SourceFormat,
    build::{self, ORIGINAL, PackBuilder, ScoringRule},
    source::ParsedFile,
    tree::{UnattachedNode, build_tree},
};

/// Keys of an activity that have an equivalent in packs, or that are left out.
const MAPPED_KEYS: [&str; 9] =
    ["uuid", "risk", "measure", "description", "assessment", "level", "tags", "<<", "comments"];

/// Maximum length of a chain of activities in which each merges the fields of the next.
const MAX_MERGES: usize = 8;

/// Returns whether a file has activities.
pub(super) fn has_activities(tree: &LocatedValue) -> bool {
    list_activities(tree).next().is_some()
}

/// Lists the activities, each with its dimension and subdimension.
fn list_activities(tree: &LocatedValue) -> impl Iterator<Item = ([&TableEntry; 2], &TableEntry)> {
    fn visible_entries(table: &LocatedValue) -> impl Iterator<Item = &TableEntry> {
        table.entries().unwrap_or_default().iter().filter(|it| !it.key.starts_with('_'))
    }
    visible_entries(tree).flat_map(|dimension| {
        visible_entries(&dimension.value).flat_map(move |subdimension| {
            let activities =
                visible_entries(&subdimension.value).filter(|it| it.value.get("uuid").is_some());
            activities.map(move |it| ([dimension, subdimension], it))
        })
    })
}

/// Reads the files of a folder, or a single file that holds the whole model.
pub(super) fn import_dsomm(files: &[ParsedFile<'_>]) -> Result<ImportedFramework, ImportError> {
    let folder = SourceFile { path: "dsomm", bytes: b"" };
    let mut builder = PackBuilder::new(SourceFormat::Dsomm, &folder);
    builder.pack.title = build::english_text("DevSecOps Maturity Model");
    builder.pack.languages = vec!["en".to_owned()];
    "OWASP".clone_into(&mut builder.pack.publisher);
    "OWASP DevSecOps Maturity Model".clone_into(&mut builder.pack.source);
    let scale = progress_scale(&mut builder, files);
    let mut reader =
        DsommReader { builder, scale, groups: BTreeMap::new(), unattached_nodes: Vec::new() };
    let mut skipped_files = 0;
    for ParsedFile { file, tree } in files {
        let is_used = has_activities(tree)
            || tree.get("_meta").is_some()
            || tree.get("progressDefinition").is_some();
        skipped_files += usize::from(!is_used);
        (*file.path).clone_into(&mut reader.builder.path);
        for (groups, activity) in list_activities(tree) {
            reader.add_activity(groups, activity)?;
        }
    }
    reader.add_descriptions(files);
    let DsommReader { mut builder, unattached_nodes, .. } = reader;
    if skipped_files > 0 {
        builder.notes.add_note(
            "",
            build::count_text(skipped_files, "file", "files")
                + " without activities left out (tools, teams)",
        );
    }
    builder
        .notes
        .add_note("dependsOn", "what an activity builds on is kept, but every activity is asked");
    builder.pack.nodes = build_tree("dsomm", unattached_nodes)?;
    build::add_measures(&mut builder.pack, ScoringRule::Share);
    builder.finish()
}

/// Converts the activities to nodes, with their dimensions and subdimensions above them.
struct DsommReader {
    builder: PackBuilder,
    scale: ScaleId,
    /// Dimensions and subdimensions by their names.
    groups: BTreeMap<Vec<String>, NodeId>,
    unattached_nodes: Vec<UnattachedNode>,
}

impl DsommReader {
    /// Adds the last group of `path` and its ancestors, unless they were added before, and returns its id. `path` is a
    /// dimension, or a dimension and its subdimension.
    fn add_group(&mut self, path: &[&TableEntry]) -> Result<Option<NodeId>, ImportError> {
        let Some((last, parents)) = path.split_last() else { return Ok(None) };
        let key: Vec<String> = path.iter().map(|it| it.key.clone()).collect();
        if let Some(found) = self.groups.get(&key) {
            return Ok(Some(found.clone()));
        }
        let parent = self.add_group(parents)?;
        let kind = if parents.is_empty() { "dimension" } else { "subdimension" };
        let slug = build::slug(&last.key);
        let id = parent.as_ref().map_or(slug.clone(), |it| format!("{it}/{slug}"));
        let mut node = build::new_node(self.builder.node_id(&id, last.line)?, kind);
        self.builder.add_text(&mut node.text, "en", &last.key);
        self.builder.count_kind(kind);
        let id = node.id.clone();
        self.groups.insert(key, id.clone());
        self.unattached_nodes.push(UnattachedNode { node, parent, line: last.line });
        Ok(Some(id))
    }

    fn add_activity(
        &mut self,
        groups: [&TableEntry; 2],
        activity: &TableEntry,
    ) -> Result<(), ImportError> {
        let parent = self.add_group(&groups)?;
        let fields = DsommActivity(&activity.value);
        let text = |key| fields.get(key).and_then(LocatedValue::text_value).unwrap_or_default();
        let id = self.builder.node_id(text("uuid"), activity.line)?;
        let mut node = build::new_node(id, "activity");
        self.builder.add_text(&mut node.text, "en", &activity.key);
        let guidance = ["measure", "risk", "description", "assessment"].map(text);
        let guidance: Vec<&str> = guidance.into_iter().filter(|it| !it.is_empty()).collect();
        self.builder.add_text(&mut node.guidance, "en", &guidance.join("\n\n"));
        node.level = text("level").parse().ok();
        if let Some(level) = node.level {
            self.builder.count_kind(&format!("level {level}"));
            node.tags.push(format!("level-{level}"));
        }
        node.tags.extend(fields.text_list("tags").into_iter().map(str::to_owned));
        node.tags.dedup();
        let unmapped: Map<String, Value> = activity
            .value
            .entries()
            .unwrap_or_default()
            .iter()
            .filter(|it| !MAPPED_KEYS.contains(&it.key.as_str()))
            .map(|it| (it.key.clone(), it.value.to_json()))
            .collect();
        if !unmapped.is_empty() {
            node.extra.insert(ORIGINAL.to_owned(), Value::Object(unmapped));
        }
        node.assessable = true;
        node.scale = Some(self.scale.clone());
        self.builder.count_kind("activity");
        self.unattached_nodes.push(UnattachedNode { node, parent, line: activity.line });
        Ok(())
    }

    /// Adds the descriptions of dimensions, which are in files of their own.
    fn add_descriptions(&mut self, files: &[ParsedFile<'_>]) {
        for file in files {
            let Some(meta) = file.tree.get("_meta") else { continue };
            let id = self.groups.get(&vec![meta.text_at("label").to_owned()]);
            let unattached = self.unattached_nodes.iter_mut().find(|it| Some(&it.node.id) == id);
            if let Some(unattached) = unattached {
                self.builder.add_text(
                    &mut unattached.node.guidance,
                    "en",
                    meta.text_at("description"),
                );
            }
        }
    }
}

/// The fields of an activity, including those it merges from another one.
struct DsommActivity<'a>(&'a LocatedValue);

impl<'a> DsommActivity<'a> {
    fn get(&self, key: &str) -> Option<&'a LocatedValue> {
        let mut table = self.0;
        for _ in 0..MAX_MERGES {
            if let Some(found) = table.get(key) {
                return Some(found);
            }
            table = table.get("<<")?;
        }
        None
    }

    fn text_list(&self, key: &str) -> Vec<&'a str> {
        let items = self.get(key).and_then(LocatedValue::items).unwrap_or_default();
        items.iter().filter_map(LocatedValue::text_value).filter(|it| !it.is_empty()).collect()
    }
}

/// Adds a scale with the states of progress from `meta.yaml`, or else with “not done” and “done”.
fn progress_scale(builder: &mut PackBuilder, files: &[ParsedFile<'_>]) -> ScaleId {
    let definition = files.iter().find_map(|it| it.tree.get("progressDefinition"));
    let states = definition.and_then(LocatedValue::entries).unwrap_or_default();
    let mut options = Vec::new();
    for state in states {
        let percentage = state.value.text_value().unwrap_or_else(|| state.value.text_at("score"));
        let percentage = percentage.trim_end_matches('%').trim().parse::<Exact>().ok();
        let Some(credit) = percentage.and_then(|it| it.checked_div(&Exact::whole(100))) else {
            continue;
        };
        let mut option = build::new_option(
            Name::nearest(&build::slug(&state.key)),
            build::english_text(&state.key),
        );
        option.met = Some(credit == Exact::one());
        option.credit = Some(credit);
        options.push(option);
    }
    options.sort_by(|one, other| one.credit.cmp(&other.credit));
    builder.count_many("progress state", options.len());
    if options.len() < 2 {
        let what = "the steps of progress stand in meta.yaml, which is not here; done or not done is asked";
        builder.notes.add_note("", what);
        options = [("not-done", "Not done", 0), ("done", "Done", 1)]
            .map(|(id, label, credit)| {
                let mut option = build::new_option(Name::nearest(id), build::english_text(label));
                option.met = Some(credit == 1);
                option.credit = Some(Exact::whole(credit));
                option
            })
            .to_vec();
    }
    let name = Name::nearest("progress");
    builder.pack.scales.insert(name.clone(), build::new_scale(options, Permission::Allow));
    name
}
