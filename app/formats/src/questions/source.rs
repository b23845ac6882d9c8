//! Parsing of imported files to trees of values with line numbers.

use muster_scoring::framework::parse::{
    json,
    tree::{LocatedValue, TreeLimits},
    yaml,
};

use super::SkippedItem;
use crate::{
    file::{
        ImportError, ImportProblem, MAX_BYTES, SourceFile,
        fault::{ImportFault, ImportHint},
    },
    table::workbook,
};

/// Limits of a tree in an imported file.
const LIMITS: TreeLimits = TreeLimits {
    values: 1_000_000,
    text: MAX_BYTES,
    hint: "one million values and 32 MiB of text are the limit; take a smaller part of the source",
};

/// Decodes a file as UTF-8.
pub(crate) fn read_text<'a>(file: &SourceFile<'a>) -> Result<&'a str, ImportError> {
    let broken = |line, what: ImportFault, hint: ImportHint| {
        Err(ImportError::Broken(ImportProblem::new(file.path, line, what, hint)))
    };
    let bytes = file.bytes;
    if bytes.starts_with(&[0xff, 0xfe]) || bytes.starts_with(&[0xfe, 0xff]) {
        return broken(Some(1), ImportFault::Utf16, ImportHint::SaveItAsUtf8);
    }
    let bytes = bytes.strip_prefix(&[0xef, 0xbb, 0xbf]).unwrap_or(bytes);
    match std::str::from_utf8(bytes) {
        Ok(text) if text.trim().is_empty() => {
            broken(None, ImportFault::Empty, ImportHint::ChooseAnotherFile)
        }
        Ok(text) => Ok(text),
        Err(_) if let Some(err) = workbook::damaged_workbook(file) => Err(err),
        Err(err) => {
            let before = bytes.get(..err.valid_up_to()).unwrap_or_default();
            let line = u32::try_from(before.split(|it| *it == b'\n').count()).ok();
            broken(line, ImportFault::NotUtf8, ImportHint::SaveFileAsUtf8)
        }
    }
}

/// Reads JSON.
pub(crate) fn read_json(file: &SourceFile<'_>) -> Result<LocatedValue, ImportError> {
    let read = json::parse_within(read_text(file)?, LIMITS);
    read.map_err(|it| ImportError::Broken(ImportProblem::from_pack_problem(file.path, it)))
}

/// Reads YAML. Repeated keys are added to `notes`.
pub(crate) fn read_yaml(
    file: &SourceFile<'_>,
    notes: &mut Vec<SkippedItem>,
) -> Result<LocatedValue, ImportError> {
    let text = read_text(file)?;
    // Generated files may begin with a document of their own about the version. Line numbers stay
    // as they are.
    let split = text
        .trim_start_matches("---")
        .split_once("\n---")
        .filter(|(head, _)| head.trim_start().starts_with("meta:"));
    let read = match split {
        Some((meta, rest)) => {
            let what = "the first document, “meta”, is left out".to_owned();
            notes.push(SkippedItem { place: file.path.to_owned(), what });
            yaml::parse_lenient(&("\n".repeat(meta.matches('\n').count() + 1) + rest), LIMITS)
        }
        None => yaml::parse_lenient(text, LIMITS),
    };
    let (tree, repeated) =
        read.map_err(|it| ImportError::Broken(ImportProblem::from_pack_problem(file.path, it)))?;
    for (line, key) in repeated {
        let key: String = key.chars().filter(|it| !it.is_control()).take(60).collect();
        let what = format!("the key “{key}” stands twice in the same table; the last one counts");
        notes.push(SkippedItem { place: format!("{}: line {line}", file.path), what });
    }
    Ok(tree)
}
