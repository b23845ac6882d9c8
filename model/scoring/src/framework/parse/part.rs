//! Conversion of one part of a pack from the tree to its type. All mistakes of the part are
//! reported.
//!
//! The *tree* is the parsed file (`LocatedValue`). A *part* is a table in it that serde reads as
//! one type, such as a node or a measure.

use std::collections::BTreeMap;

use muster_base::ids::Name;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use serde_path_to_error::Segment;

use super::tree::{LocatedValue, TableEntry};
use crate::framework::problem::{PackProblems, ValuePath};

/// Reads the list under `key` item by item. A missing list is empty.
pub(crate) fn read_list<T>(
    problems: &mut PackProblems<'_>,
    parent: &LocatedValue,
    path: &ValuePath,
    key: &str,
    mut read: impl FnMut(&mut PackProblems<'_>, &LocatedValue, &ValuePath) -> Option<T>,
) -> Vec<T> {
    let Some(value) = parent.get(key) else { return Vec::new() };
    let path = path.with_key(key);
    let Some(items) = value.items() else {
        problems.add_problem(
            &path,
            format!("a list belongs here, not {}", value.kind_name()),
            "begin each item with “- ”",
        );
        return Vec::new();
    };
    let mut list = Vec::new();
    for (index, item) in items.iter().enumerate() {
        match read(problems, item, &path.with_index(index)) {
            Some(value) => list.push(value),
            None => problems.drop_item(&path, index),
        }
    }
    list
}

/// Reads the table under `key`, whose keys are names. A missing table is empty.
pub(crate) fn read_table<T>(
    problems: &mut PackProblems<'_>,
    parent: &LocatedValue,
    path: &ValuePath,
    key: &str,
    mut read: impl FnMut(&mut PackProblems<'_>, &LocatedValue, &ValuePath) -> Option<T>,
) -> BTreeMap<Name, T> {
    let mut table = BTreeMap::new();
    let Some(value) = parent.get(key) else { return table };
    let path = path.with_key(key);
    let Some(entries) = value.entries() else {
        let what = format!("a table of names belongs here, not {}", value.kind_name());
        problems.add_problem(&path, what, "write it as “name: …”");
        return table;
    };
    for entry in entries {
        let path = path.with_key(&entry.key);
        match entry.key.parse::<Name>() {
            Ok(name) => {
                if let Some(value) = read(problems, &entry.value, &path) {
                    table.insert(name, value);
                }
            }
            Err(err) => problems.add_problem(&path, err.to_string(), "choose a short plain name"),
        }
    }
    table
}

/// Reads a table as `T`, without the keys in `separate_keys`, which the caller reads.
///
/// `defaults` has a valid value for every key that `T` requires. If the table has a problem, each
/// key is read alone with the defaults. So all problems are found, and the valid keys can still be
/// checked.
pub(crate) fn read_part<T: DeserializeOwned>(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
    defaults: &Value,
    separate_keys: &[&str],
) -> Option<T> {
    let mut part = None;
    let mut read = |table| {
        part = None;
        part = Some(serde_path_to_error::deserialize(Value::Object(table))?);
        Ok(())
    };
    let keys = PartKeys { defaults: defaults.as_object()?, separate: separate_keys };
    read_valid_keys(problems, value, path, &keys, &mut read);
    part
}

/// Keys of a part that need special treatment.
struct PartKeys<'a> {
    /// A valid value for every key that the part requires.
    defaults: &'a Map<String, Value>,
    /// Keys that the caller of [`read_part`] reads itself.
    separate: &'a [&'a str],
}

/// Function that reads a table as the type of a part.
type TableReader<'a> =
    dyn FnMut(Map<String, Value>) -> Result<(), serde_path_to_error::Error<serde_json::Error>> + 'a;

/// Does the work of [`read_part`] that is the same for every type. The last call of `read` gets the
/// valid keys.
fn read_valid_keys(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
    keys: &PartKeys<'_>,
    read: &mut TableReader<'_>,
) {
    let Some(entries) = value.entries() else {
        let what = format!("a table of keys belongs here, not {}", value.kind_name());
        return problems.add_problem(path, what, "write “key: value”");
    };
    let PartKeys { defaults, separate } = *keys;
    let entries = || entries.iter().filter(|it| !separate.contains(&it.key.as_str()));
    let mut table = Map::new();
    table.extend(entries().map(|it| (it.key.clone(), it.value.to_value())));
    for key in separate {
        if let Some(value) = defaults.get(*key) {
            table.insert((*key).to_owned(), value.clone());
        }
    }
    if read(table).is_ok() {
        return;
    }
    let mut valid_keys = defaults.clone();
    for TableEntry { key, value, .. } in entries() {
        let mut try_value = |value: &Value| {
            let mut candidate = defaults.clone();
            candidate.insert(key.clone(), value.clone());
            read(candidate)
        };
        let as_written = value.to_value();
        let with_text_numbers = value.to_value_with_text_numbers();
        if let Err(err) = try_value(&as_written) {
            // A version, id, reference or label may look like a number, but is text.
            if try_value(&with_text_numbers).is_ok() {
                valid_keys.insert(key.clone(), with_text_numbers);
            } else {
                let message = err.inner().to_string();
                let place = extend_path(path, err.path(), key);
                report_serde_error(problems, &place, &message, key);
            }
        } else {
            valid_keys.insert(key.clone(), as_written);
        }
    }
    let is_missing = |key: &&String| !separate.contains(&key.as_str()) && value.get(key).is_none();
    for key in defaults.keys().filter(is_missing) {
        // A key is optional if the part can be read without it.
        let mut without_key = defaults.clone();
        without_key.remove(key);
        if read(without_key).is_err() {
            let hint = "every part of this sort needs it";
            problems.add_problem(path, format!("the key “{key}” is missing"), hint);
        }
    }
    // If this fails, the part is left out.
    drop(read(valid_keys));
}

/// Appends the path within a part, as reported by serde, to the path of the part.
fn extend_path(path: &ValuePath, serde_path: &serde_path_to_error::Path, key: &str) -> ValuePath {
    let mut extended = path.clone();
    for segment in serde_path {
        match segment {
            Segment::Seq { index } => extended = extended.with_index(*index),
            Segment::Map { key } => extended = extended.with_key(key),
            Segment::Enum { .. } | Segment::Unknown => {}
        }
    }
    if extended == *path { path.with_key(key) } else { extended }
}

/// Reports a message of serde in words that authors of packs understand.
fn report_serde_error(problems: &mut PackProblems<'_>, path: &ValuePath, message: &str, key: &str) {
    let short_message: String = message.chars().take(400).collect();
    let quoted: Vec<&str> = message.split('`').skip(1).step_by(2).collect();
    let (what, hint) = if message.starts_with("unknown field") {
        let known = quoted.get(1..).unwrap_or_default().join(", ");
        let name = quoted.first().copied().unwrap_or(key);
        (format!("the key “{name}” does not belong here"), format!("use one of: {known}"))
    } else if message.starts_with("unknown variant") {
        let known = quoted.get(1..).unwrap_or_default().join(", ");
        let name = quoted.first().copied().unwrap_or_default();
        (format!("“{name}” is not one of the words this key takes"), format!("use one of: {known}"))
    } else if message.starts_with("missing field") {
        let name = quoted.first().copied().unwrap_or_default();
        (format!("the key “{name}” is missing"), "every part of this sort needs it".to_owned())
    } else if message.contains("invalid type: null") {
        (short_message, "write a value, or leave the key out".to_owned())
    } else if message.contains("expected u32") {
        let what = format!("“{key}” takes a whole number that is not below nought");
        (what, "write it without quotes, like 365".to_owned())
    } else if message.contains("expected a boolean") {
        (format!("“{key}” takes true or false"), "write true or false, without quotes".to_owned())
    } else if message.contains("expected a map") {
        (short_message, "write a table; a text has a language: {en: …}".to_owned())
    } else {
        (short_message, "write it in the form that is expected here".to_owned())
    };
    problems.add_problem(path, what, hint);
}
