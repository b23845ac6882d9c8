//! Detection of file formats by content.

use muster_scoring::framework::{Framework, NodeStatus, parse::tree::LocatedValue};

use crate::{
    answers::import_questions,
    file::{
        ImportError, ImportProblem, SourceFile, check_size,
        fault::{ImportFault, ImportHint},
        refuse_foreign, unknown_format,
    },
    questions::{
        ImportCounts, ImportOptions, ImportedFramework, SkippedItem, SourceFormat, ciso_assistant,
        cprt, oscal, outline, source, unsupported,
    },
    table::{delimited, workbook},
};

/// Detects the format of a file and imports it.
pub(super) fn import_detected(
    file: &SourceFile<'_>,
    options: &ImportOptions,
) -> Result<ImportedFramework, ImportError> {
    let mut notes = Vec::new();
    let mut imported = import_file(file, options, &mut notes)?;
    imported.skipped.append(&mut notes);
    Ok(imported)
}

/// Notation of a file.
enum SourceNotation {
    Json,
    Yaml,
    /// Recognised only to be refused by name.
    Toml,
    /// Recognised only to be refused by name.
    Xml,
    Csv,
}

fn import_file(
    file: &SourceFile<'_>,
    options: &ImportOptions,
    notes: &mut Vec<SkippedItem>,
) -> Result<ImportedFramework, ImportError> {
    refuse_foreign(file)?;
    if workbook::is_workbook(file.bytes) {
        return import_questions(file);
    }
    match detect_notation(&delimited::decode(file)?.text, file.path) {
        SourceNotation::Json => import_tree(file, &source::read_json(file)?, options),
        SourceNotation::Yaml => import_tree(file, &source::read_yaml(file, notes)?, options),
        SourceNotation::Toml => Err(unknown_format(file, ImportFault::UnsupportedFormat("TOML"))),
        SourceNotation::Csv => import_questions(file),
        SourceNotation::Xml => Err(foreign_xml(file)),
    }
}

/// Returns the error for XML. Some programs save web pages as .xls.
fn foreign_xml(file: &SourceFile<'_>) -> ImportError {
    let start = file.bytes.get(..2000).unwrap_or(file.bytes);
    let start = String::from_utf8_lossy(start).to_lowercase();
    if ["<html", "<!doctype html", "<table"].iter().any(|it| start.contains(it)) {
        let what = "this is a web page, not a spreadsheet";
        return ImportError::Unknown(ImportProblem::new(
            file.path,
            None,
            what,
            ImportHint::ResaveAsXlsx,
        ));
    }
    if start.contains("csrc.nist.gov/ns/oscal") {
        return unsupported::refusal(file, "OSCAL XML", ImportHint::UseOscalCatalog);
    }
    unknown_format(file, ImportFault::UnsupportedFormat("XML"))
}

fn detect_notation(text: &str, path: &str) -> SourceNotation {
    let start = text.trim_start();
    if start.starts_with('<') {
        return SourceNotation::Xml;
    }
    let path = path.to_ascii_lowercase();
    match path.rsplit('.').next() {
        Some("csv" | "tsv") => return SourceNotation::Csv,
        Some("json") => return SourceNotation::Json,
        Some("yaml" | "yml") => return SourceNotation::Yaml,
        Some("toml") => return SourceNotation::Toml,
        Some(_) | None => {}
    }
    if start.starts_with('{') {
        return SourceNotation::Json;
    }
    // Otherwise the first line decides. It is YAML if it begins a document, a list or a
    // `key: value` pair.
    let first = start.lines().find(|it| !it.trim().is_empty() && !it.starts_with('#'));
    let first = first.unwrap_or_default();
    let key = first.split(": ").next().unwrap_or_default();
    let is_yaml = first.starts_with("---")
        || first.starts_with("- ")
        || first.ends_with(':')
        || (key.len() < first.len() && !key.contains([',', ';', '\t']));
    if !is_yaml && first.contains([',', ';', '\t']) {
        SourceNotation::Csv
    } else {
        SourceNotation::Yaml
    }
}

/// Returns whether `file` is a workbook or CSV, also a damaged one.
pub fn is_table(file: &SourceFile<'_>) -> bool {
    let is_csv = |text: &str| matches!(detect_notation(text, file.path), SourceNotation::Csv);
    workbook::is_workbook(file.bytes) || delimited::decode(file).is_ok_and(|it| is_csv(&it.text))
}

fn import_tree(
    file: &SourceFile<'_>,
    tree: &LocatedValue,
    options: &ImportOptions,
) -> Result<ImportedFramework, ImportError> {
    if tree.get("muster_pack").is_some() {
        return import_pack(file);
    }
    if tree.get("catalog").is_some() {
        return oscal::import_catalog(file, tree);
    }
    if cprt::is_export(tree) {
        return cprt::import_cprt(file, tree);
    }
    if ciso_assistant::is_library(tree) {
        return ciso_assistant::import_library(file, tree, options);
    }
    unsupported::refuse_tree(file, tree)?;
    if outline::is_outline(tree) {
        return outline::import_outline(file, tree);
    }
    Err(unknown_format(file, unknown_structure(tree)))
}

/// Returns a parsed pack of Muster with the numbers of its items.
fn import_pack(file: &SourceFile<'_>) -> Result<ImportedFramework, ImportError> {
    let framework = Framework::parse(file.bytes, file.path).map_err(|problems| {
        // A problem of a list item, such as `nodes[3]`, comes first, because problems of the whole
        // pack often follow from it.
        let first_item_problem = problems.iter().position(|it| it.place.contains('['));
        let problems =
            problems.into_iter().map(|it| ImportProblem::from_pack_problem(file.path, it));
        let mut problems: Vec<ImportProblem> = problems.collect();
        if let Some(index) = first_item_problem {
            let first = problems.remove(index);
            problems.insert(0, first);
        }
        let empty_error = || ImportError::Unsound(ImportProblem::new(file.path, None, "", ""));
        ImportError::from_problems(problems).unwrap_or_else(empty_error)
    })?;
    let nodes = framework.nodes();
    let counts = ImportCounts {
        nodes: nodes.len(),
        assessable: framework.questions().len(),
        questions: framework.questions().len(),
        choices: nodes
            .iter()
            .filter_map(|it| framework.scale_of(it))
            .map(|it| it.options.len())
            .sum(),
        withdrawn: nodes.iter().filter(|it| it.status == NodeStatus::Withdrawn).count(),
        groups: framework.pack().baselines.len(),
        ..ImportCounts::default()
    };
    let copyright = framework.pack().copyright.clone();
    Ok(ImportedFramework {
        framework,
        format: SourceFormat::Pack,
        counts,
        copyright,
        skipped: Vec::new(),
    })
}

/// Describes a tree with an unknown structure.
fn unknown_structure(tree: &LocatedValue) -> ImportFault {
    let oscal = [
        ("component-definition", "component definition"),
        ("system-security-plan", "system security plan"),
        ("assessment-plan", "assessment plan"),
        ("assessment-results", "assessment results"),
        ("plan-of-action-and-milestones", "plan of action and milestones"),
        ("mapping-collection", "mapping collection"),
    ];
    if let Some((_, name)) = oscal.iter().find(|(key, _)| tree.get(key).is_some()) {
        return ImportFault::UnsupportedOscalDocument(name);
    }
    match tree.entries() {
        Some(entries) => {
            let keys: Vec<String> =
                entries.iter().take(5).map(|it| it.key.chars().take(30).collect()).collect();
            ImportFault::UnrecognisedTopLevelKeys(keys.join(", "))
        }
        None => format!("this is {}, not a framework", tree.kind_name()).into(),
    }
}

/// Reads a framework from a file.
///
/// # Errors
///
/// - [`ImportError::TooLarge`] above [`MAX_BYTES`](crate::MAX_BYTES), or above a limit of the
///   format
/// - [`ImportError::Broken`], [`ImportError::Unknown`] or [`ImportError::NoFramework`] if no
///   framework can be read from the file
/// - [`ImportError::Unsound`] or [`ImportError::Several`] if the framework has mistakes, which
///   [`ImportError::problems`] lists
///
/// An import can succeed without being complete: see [`ImportedFramework::skipped`].
pub fn import_framework(
    file: &SourceFile<'_>,
    options: &ImportOptions,
) -> Result<ImportedFramework, ImportError> {
    check_size(file)?;
    import_detected(file, options)
}
