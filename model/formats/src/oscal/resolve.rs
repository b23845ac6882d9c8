//! Profile resolution: the controls that a profile chooses from catalogs and from other profiles.
//!
//! Controls stay in the groups of their catalogs, even if a profile asks for a flat list, because reviews are assigned
//! and compared by group.

use std::collections::BTreeSet;

use muster_model::framework::parse::tree::LocatedValue;

use super::{
    alter::alter_catalog,
    merge::{MergedCatalog, keep_chosen, regroup_controls},
    selection::{controls_chosen_by, known_controls},
    sources::{CIRCULAR_IMPORT_HINT, MAX_IMPORTS, OscalDocument, OscalSources, missing_import},
};
use crate::{ImportError, ImportProblem, build::ImportNotes};

/// Maximum number of profiles that are resolved in one import.
const MAX_PROFILES: usize = 50;

/// The controls that a profile chooses.
pub(super) struct ResolvedProfile {
    /// The chosen controls in their groups, and the controls above them.
    pub(super) catalog: LocatedValue,
    /// Ids of the chosen controls.
    pub(super) chosen: BTreeSet<String>,
    /// Settings of parameters, those of importing profiles before those of imported ones.
    pub(super) parameters: Vec<LocatedValue>,
}

/// Resolves a profile together with the profiles that it imports.
pub(super) struct ProfileResolver<'a, 'n> {
    pub(super) sources: &'a OscalSources<'a>,
    pub(super) notes: &'n mut ImportNotes,
    /// Chain of profiles that are being resolved, each imported by the one before it.
    resolving: Vec<usize>,
    resolved_count: usize,
}

impl<'a, 'n> ProfileResolver<'a, 'n> {
    pub(super) fn new(sources: &'a OscalSources<'a>, notes: &'n mut ImportNotes) -> Self {
        Self { sources, notes, resolving: Vec::new(), resolved_count: 0 }
    }

    /// Resolves the profile at an index of the sources.
    pub(super) fn resolve_profile(&mut self, index: usize) -> Result<ResolvedProfile, ImportError> {
        let Some(profile) = self.sources.get(index) else {
            return Err(ImportError::Unknown(ImportProblem::new("", None, "no OSCAL profile", "")));
        };
        self.resolved_count += 1;
        self.check_recursion(index, profile)?;
        self.resolving.push(index);
        let mut merged = MergedCatalog::new(profile.root);
        let mut chosen = BTreeSet::new();
        let mut parameters: Vec<LocatedValue> = set_parameters(profile.root).to_vec();
        let mut available_ids = BTreeSet::new();
        for (source, imports) in self.find_imports(index, profile)? {
            let Some(document) = self.sources.get(source) else { continue };
            let imported =
                if document.is_profile { Some(self.resolve_profile(source)?) } else { None };
            let tree = imported.as_ref().map_or(document.root, |it| &it.catalog);
            let known = known_controls(tree, imported.as_ref().map(|it| &it.chosen));
            let ids: BTreeSet<&str> = known.iter().map(|it| it.id).collect();
            let (present, absent): (BTreeSet<String>, BTreeSet<String>) =
                controls_chosen_by(&imports, &known, self.notes)
                    .into_iter()
                    .partition(|it| ids.contains(it.as_str()));
            let source_name =
                if document.is_profile { "the profile below it" } else { "the catalog" };
            for id in &absent {
                let what = format!("the profile chooses it, {source_name} does not have it");
                self.notes.add_note(id, what);
            }
            available_ids.extend(ids.into_iter().map(str::to_owned));
            let reduced = keep_chosen(tree, &present);
            chosen.extend(merged.add_source(reduced, present, document.title(), self.notes));
            parameters.extend(imported.into_iter().flat_map(|it| it.parameters));
        }
        let mut catalog = merged.finish();
        if let Some(custom) = profile.root.get("merge").and_then(|it| it.get("custom")) {
            catalog = regroup_controls(custom, catalog, &chosen, self.notes);
        }
        let alters = profile.root.get("modify").map(|it| it.list_at("alters")).unwrap_or_default();
        for control in alter_catalog(&mut catalog, alters, self.notes) {
            let what = if available_ids.contains(control) {
                "the profile changes it, but does not choose it"
            } else {
                "the profile changes it, the catalog does not have it"
            };
            self.notes.add_note(control, what);
        }
        self.resolving.pop();
        Ok(ResolvedProfile { catalog, chosen, parameters })
    }

    fn check_recursion(&self, index: usize, profile: OscalDocument<'_>) -> Result<(), ImportError> {
        let refuse = |what: String, hint| {
            Err(ImportError::Unsound(ImportProblem::new(profile.file.path, None, what, hint)))
        };
        if let Some(first) = self.resolving.iter().position(|it| *it == index) {
            let circle = self.resolving.iter().skip(first).chain([&index]);
            let names = circle.filter_map(|it| Some(self.sources.get(*it)?.file_name()));
            let names: Vec<&str> = names.collect();
            return refuse(
                format!("this profile imports itself: {}", names.join(" → ")),
                CIRCULAR_IMPORT_HINT,
            );
        }
        if self.resolved_count > MAX_PROFILES {
            let what = format!("more than {MAX_PROFILES} profiles build on one another");
            return refuse(what, "import the profile that an organisation publishes as resolved");
        }
        if profile.root.list_at("imports").len() > MAX_IMPORTS {
            let what = format!("this profile has more than {MAX_IMPORTS} imports");
            return refuse(what, "split it into several profiles");
        }
        Ok(())
    }

    /// Returns the index of each document that a profile imports, with the imports that refer to it.
    fn find_imports(
        &mut self,
        index: usize,
        profile: OscalDocument<'a>,
    ) -> Result<Vec<(usize, Vec<&'a LocatedValue>)>, ImportError> {
        let mut by_source: Vec<(usize, Vec<&LocatedValue>)> = Vec::new();
        for import in profile.root.list_at("imports") {
            let Some((source, is_renamed)) = self.sources.find_import(index, import) else {
                let selections = import.list_at("include-controls").iter();
                let control_count = selections.map(|it| it.text_list("with-ids").len()).sum();
                return Err(missing_import(profile, import, control_count));
            };
            if let Some((_, imports)) = by_source.iter_mut().find(|(it, _)| *it == source) {
                imports.push(import);
                continue;
            }
            if is_renamed && let Some(document) = self.sources.get(source) {
                let what =
                    format!("“{}” is taken for the catalog it imports", document.file_name());
                self.notes.add_note(profile.file_name(), what);
            }
            by_source.push((source, vec![import]));
        }
        Ok(by_source)
    }
}

/// Returns the parameters that a profile sets.
fn set_parameters(profile: &LocatedValue) -> &[LocatedValue] {
    profile.get("modify").map(|it| it.list_at("set-parameters")).unwrap_or_default()
}
