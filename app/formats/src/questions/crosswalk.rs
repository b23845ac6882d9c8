//! Import of crosswalks from Muster's own files and from CISO Assistant libraries with mapping
//! sets.
//!
//! A crosswalk relates the requirements of two frameworks. CISO Assistant calls it a mapping set.

use muster_model::series::crosswalk::{Crosswalk, read_rows};
use muster_scoring::framework::parse::tree::LocatedValue;

use super::{SkippedItem, source};
use crate::file::{ImportError, ImportProblem, SourceFile, check_size};

/// An imported crosswalk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportedCrosswalk {
    /// The crosswalk.
    pub crosswalk: Crosswalk,
    /// Rows that don't state a relation.
    pub skipped: Vec<SkippedItem>,
}

/// First key of Muster's own files.
const MUSTER_KEY: &str = "muster_crosswalk";
/// Keys of the mapping sets of a library.
const SET_KEYS: [&str; 2] = ["requirement_mapping_set", "requirement_mapping_sets"];

/// Reads the crosswalks of a file. Returns `None` if it has none, or if it also contains a
/// framework and must be imported as such.
///
/// # Errors
///
/// Returns an error if the file is damaged or doesn't name both frameworks.
pub fn read_crosswalks(
    file: &SourceFile<'_>,
) -> Result<Option<Vec<ImportedCrosswalk>>, ImportError> {
    check_size(file)?;
    // A quick search avoids parsing large files without crosswalks. Searching for `SET_KEYS[0]`
    // also finds `SET_KEYS[1]`, its plural.
    let is_candidate = |it: &str| [MUSTER_KEY, SET_KEYS[0]].iter().any(|key| it.contains(key));
    if !std::str::from_utf8(file.bytes).is_ok_and(is_candidate) {
        return Ok(None);
    }
    let tree = if file.bytes.trim_ascii_start().starts_with(b"{") {
        source::read_json(file)?
    } else {
        source::read_yaml(file, &mut Vec::new())?
    };
    if tree.get(MUSTER_KEY).is_some() {
        let names = ["from", "to"].map(|it| tree.text_at(it));
        let imported = read_crosswalk(file, &tree, names, tree.text_at("source"), "rows")?;
        return Ok(Some(vec![imported]));
    }
    let objects = tree.get("objects").unwrap_or(&tree);
    let is_framework = ["framework", "frameworks"].iter().any(|it| objects.get(it).is_some());
    let Some(sets) = SET_KEYS.iter().find_map(|it| objects.get(it)).filter(|_| !is_framework)
    else {
        return Ok(None);
    };
    let origin = [tree.text_at("name"), tree.text_at("provider"), tree.text_at("publication_date")];
    let origin: Vec<&str> = origin.into_iter().filter(|it| !it.is_empty()).collect();
    let sets = sets.items().unwrap_or(std::slice::from_ref(sets));
    let read = |set: &LocatedValue| {
        let names = ["source_framework_urn", "target_framework_urn"].map(|it| set.text_at(it));
        read_crosswalk(file, set, names, &origin.join(", "), "requirement_mappings")
    };
    sets.iter().map(read).collect::<Result<_, _>>().map(Some)
}

fn read_crosswalk(
    file: &SourceFile<'_>,
    set: &LocatedValue,
    frameworks: [&str; 2],
    origin: &str,
    rows_key: &str,
) -> Result<ImportedCrosswalk, ImportError> {
    let [from, to] = frameworks;
    if from.is_empty() || to.is_empty() {
        let what = "this crosswalk doesn't name both frameworks";
        let hint = "add the ids of the frameworks that it relates";
        return Err(ImportError::Broken(ImportProblem::new(file.path, Some(set.line), what, hint)));
    }
    let source = if origin.is_empty() { file.path } else { origin }.to_owned();
    let crosswalk = Crosswalk { from: from.to_owned(), to: to.to_owned(), source, rows: vec![] };
    let mut imported = ImportedCrosswalk { crosswalk, skipped: Vec::new() };
    for row in read_rows(set.list_at(rows_key)) {
        match row {
            Ok(pair) => imported.crosswalk.rows.push(pair),
            Err((line, unknown)) => {
                let short: String = unknown.chars().take(40).collect();
                let what = format!("“{short}” is no relation; the row is left out");
                imported.skipped.push(SkippedItem { place: format!("line {line}"), what });
            }
        }
    }
    Ok(imported)
}
