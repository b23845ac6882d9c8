//! Recognition of formats that Muster doesn't import, so that they are refused by name. A survey
//! form would otherwise pass for a list, with its groups and calculations as questions.

use muster_scoring::framework::parse::tree::LocatedValue;

use crate::{
    file::{
        ImportError, ImportProblem, SourceFile,
        fault::{ImportFault, ImportHint},
    },
    table::SourceTable,
};

/// Returns the error for a file in `format`. `instead` names what to use.
pub(crate) fn refusal(
    file: &SourceFile<'_>,
    format: &'static str,
    instead: ImportHint,
) -> ImportError {
    let what = ImportFault::UnsupportedFormat(format);
    ImportError::Unknown(ImportProblem::new(file.path, None, what, instead))
}

/// Refuses the tables of a known format, before they are read as a list.
pub(crate) fn refuse_tables(
    file: &SourceFile<'_>,
    tables: &[SourceTable],
) -> Result<(), ImportError> {
    if tables.iter().any(is_xlsform) {
        return Err(refusal(file, "XLSForm", ImportHint::ListSupportedFormats));
    }
    if tables.iter().any(|it| it.name.trim().eq_ignore_ascii_case("library_meta")) {
        return Err(refusal(file, "CISO Assistant XLSX", ImportHint::UseLibraryYaml));
    }
    Ok(())
}

/// Refuses the tree of a known format, before it is read as an outline.
pub(crate) fn refuse_tree(file: &SourceFile<'_>, tree: &LocatedValue) -> Result<(), ImportError> {
    let (format, instead) = if tree.get("profile").is_some() {
        ("OSCAL Profile", ImportHint::UseOscalCatalog)
    } else if is_openssf_criteria(tree) {
        ("OpenSSF Best Practices", ImportHint::ListSupportedFormats)
    } else if is_samm_part(tree) {
        ("OWASP SAMM YAML", ImportHint::UseShippedSamm)
    } else if has_dsomm_activities(tree) {
        ("DSOMM", ImportHint::UseActivityList)
    } else {
        return Ok(());
    };
    Err(refusal(file, format, instead))
}

/// Returns whether a tree is one of the files of OWASP SAMM's core model.
fn is_samm_part(tree: &LocatedValue) -> bool {
    let types = [
        "Function",
        "Practice",
        "Stream",
        "MaturityLevel",
        "PracticeLevel",
        "Activity",
        "Question",
        "AnswerSet",
    ];
    types.contains(&tree.text_at("type")) && tree.get("id").is_some()
}

/// Returns whether a tree holds activities of the `DevSecOps` maturity model.
fn has_dsomm_activities(tree: &LocatedValue) -> bool {
    fn values(table: &LocatedValue) -> impl Iterator<Item = &LocatedValue> {
        table.entries().unwrap_or_default().iter().map(|it| &it.value)
    }
    // Dimension, subdimension and activity.
    values(tree).flat_map(values).flat_map(values).any(|it| it.get("uuid").is_some())
}

/// Returns whether a table is the main sheet of an `XLSForm`. A CSV file has no sheet name, so its
/// rows decide.
fn is_xlsform(table: &SourceTable) -> bool {
    let (Some(kind), Some(_)) = (table.find_column(&["type"]), table.find_column(&["name"])) else {
        return false;
    };
    let keywords = ["select_one ", "select_multiple ", "begin_group", "begin group"];
    let has_keyword = |cell: &str| keywords.iter().any(|it| cell.starts_with(it));
    table.name.trim().eq_ignore_ascii_case("survey")
        || table.rows.iter().any(|it| has_keyword(it.cell(kind)))
}

/// Returns whether a tree holds the criteria of the `OpenSSF` Best Practices Badge.
fn is_openssf_criteria(tree: &LocatedValue) -> bool {
    // The file has ordered maps, which are lists of tables with one entry each.
    fn first_value(map: &LocatedValue) -> Option<&LocatedValue> {
        let table = map.items().and_then(<[LocatedValue]>::first).unwrap_or(map);
        table.entries()?.first().map(|it| &it.value)
    }
    // Level, section, subsection and criterion.
    let criterion = (0..4).try_fold(tree, |it, _| first_value(it));
    criterion.is_some_and(|it| ["MUST", "SHOULD", "SUGGESTED"].contains(&it.text_at("category")))
}
