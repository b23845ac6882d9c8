//! Parsing of imported files to trees of values with line numbers.

use serde_json::Value;

use super::{
    ImportError, ImportFault, ImportHint, ImportProblem, MAX_BYTES, MAX_FILES, SkippedItem,
    SourceFile, workbook,
};
use crate::framework::parse::{
    json,
    tree::{LocatedValue, TreeLimits, ValueData},
    yaml,
};

/// A file of a folder with its parsed content.
pub(super) struct ParsedFile<'a> {
    pub(super) file: SourceFile<'a>,
    pub(super) tree: LocatedValue,
}

/// Limits of a tree in an imported file.
const LIMITS: TreeLimits = TreeLimits {
    values: 1_000_000,
    text: MAX_BYTES,
    hint: "one million values and 32 MiB of text are the limit; take a smaller part of the source",
};

/// Checks the number and size of files before they are parsed.
pub(super) fn check_sizes(files: &[SourceFile<'_>]) -> Result<(), ImportError> {
    let Some(first) = files.first() else {
        return Err(ImportError::Unknown(ImportProblem::new(
            "",
            None,
            ImportFault::NoFile,
            ImportHint::ChooseFrameworkFolder,
        )));
    };
    let total: usize = files.iter().map(|it| it.bytes.len()).sum();
    if total > MAX_BYTES {
        let (what, hint) = (ImportFault::TooManyBytes(total >> 20), ImportHint::StayBelowSizeLimit);
        return Err(ImportError::TooLarge(ImportProblem::new(first.path, None, what, hint)));
    }
    if files.len() > MAX_FILES {
        let (what, hint) = (ImportFault::TooManyFiles(files.len()), ImportHint::StayBelowFileLimit);
        return Err(ImportError::TooLarge(ImportProblem::new("", None, what, hint)));
    }
    Ok(())
}

/// Decodes a file as UTF-8.
pub(super) fn read_text<'a>(file: &SourceFile<'a>) -> Result<&'a str, ImportError> {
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
pub(super) fn read_json(file: &SourceFile<'_>) -> Result<LocatedValue, ImportError> {
    let read = json::parse_within(read_text(file)?, LIMITS);
    read.map_err(|it| ImportError::Broken(ImportProblem::from_pack_problem(file.path, it)))
}

/// Reads YAML. Repeated keys are added to `notes`.
pub(super) fn read_yaml(
    file: &SourceFile<'_>,
    notes: &mut Vec<SkippedItem>,
) -> Result<LocatedValue, ImportError> {
    let read = yaml::parse_lenient(read_text(file)?, LIMITS);
    let (tree, repeated) =
        read.map_err(|it| ImportError::Broken(ImportProblem::from_pack_problem(file.path, it)))?;
    for (line, key) in repeated {
        let key: String = key.chars().filter(|it| !it.is_control()).take(60).collect();
        let what = format!("the key “{key}” stands twice in the same table; the last one counts");
        notes.push(SkippedItem { place: format!("{}: line {line}", file.path), what });
    }
    Ok(tree)
}

impl LocatedValue {
    /// Returns the value as text, if it is text, a number, true or false.
    pub(super) fn text_value(&self) -> Option<&str> {
        match &self.data {
            ValueData::Text(it) | ValueData::Whole(it) | ValueData::Float(it) => Some(it.trim()),
            ValueData::Bool(true) => Some("true"),
            ValueData::Bool(false) => Some("false"),
            ValueData::Null | ValueData::List(_) | ValueData::Table(_) => None,
        }
    }

    /// Returns the text at `key`; empty if there is none.
    pub(super) fn text_at(&self, key: &str) -> &str {
        self.get(key).and_then(Self::text_value).unwrap_or_default()
    }

    /// Returns the first text at one of `keys` that isn't empty.
    pub(super) fn first_text(&self, keys: &[&str]) -> &str {
        keys.iter().map(|it| self.text_at(it)).find(|it| !it.is_empty()).unwrap_or_default()
    }

    /// Returns the list at `key`; empty if there is none.
    pub(super) fn list_at(&self, key: &str) -> &[Self] {
        self.get(key).and_then(Self::items).unwrap_or_default()
    }

    /// Returns the list at `key` mutably.
    pub(super) fn list_mut(&mut self, key: &str) -> Option<&mut Vec<Self>> {
        let ValueData::Table(entries) = &mut self.data else { return None };
        let entry = entries.iter_mut().find(|it| it.key == key)?;
        if let ValueData::List(items) = &mut entry.value.data { Some(items) } else { None }
    }

    /// Returns the texts of the list at `key`. A single text counts as a list of one.
    pub(super) fn text_list(&self, key: &str) -> Vec<&str> {
        let Some(found) = self.get(key) else { return Vec::new() };
        let single = found.text_value().into_iter();
        let texts =
            single.chain(found.items().unwrap_or_default().iter().filter_map(Self::text_value));
        texts.filter(|it| !it.is_empty()).collect()
    }

    /// Returns whether `key` is true.
    pub(super) fn is_true(&self, key: &str) -> bool {
        self.text_at(key).eq_ignore_ascii_case("true")
    }

    /// Converts to JSON. Numbers that a floating-point value would change become text.
    pub(super) fn to_json(&self) -> Value {
        match &self.data {
            ValueData::Float(written) => {
                let number = serde_json::from_str::<serde_json::Number>(written).ok();
                let exact = number.filter(|it| it.to_string() == *written);
                exact.map_or_else(|| Value::String(written.clone()), Value::Number)
            }
            ValueData::List(items) => items.iter().map(Self::to_json).collect(),
            ValueData::Table(entries) => {
                entries.iter().map(|it| (it.key.clone(), it.value.to_json())).collect()
            }
            ValueData::Null | ValueData::Bool(_) | ValueData::Whole(_) | ValueData::Text(_) => {
                self.to_value()
            }
        }
    }
}
