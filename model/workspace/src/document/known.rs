//! Detection of entries that this version doesn't read completely.

use muster_base::encoding::to_json;
use muster_scoring::answer::evidence::{Evidence, EvidenceContent};
use serde::Serialize;
use serde_json::Value;

use super::{DocumentEdit, DocumentKind, Dossier, Lane};

impl DocumentKind {
    /// Returns the number of entries in `edit` with an unknown key, field or variant.
    pub(crate) fn count_unknown_entries(self, edit: &DocumentEdit) -> usize {
        let is_known = |key: &str, text: &str| match self {
            Self::Lane => Lane::is_known_entry(text),
            Self::Dossier => Dossier::is_known_entry(key, text),
        };
        edit.entries.iter().filter(|(key, text)| !is_known(key, text)).count()
    }
}

/// Returns whether `read`, which was parsed from the JSON `text`, has everything that the text
/// says.
pub(crate) fn is_fully_read(text: &str, read: Option<impl Serialize>) -> bool {
    let written = read.map(|it| to_json(&it));
    written.is_some_and(|it| it == text || says_all_of(&it, text))
}

pub(super) fn is_known_evidence(evidence: &[Evidence]) -> bool {
    evidence.iter().all(|it| it.content() != EvidenceContent::Newer)
}

fn says_all_of(read: &str, stored: &str) -> bool {
    let parse = |text| serde_json::from_str::<Value>(text).ok();
    parse(read).zip(parse(stored)).is_some_and(|(read, stored)| contains(&read, &stored))
}

/// Compares two values. `read` may have further fields, which got their defaults, and may lack
/// empty ones.
fn contains(read: &Value, stored: &Value) -> bool {
    let is_empty =
        |it: &Value| it.is_null() || it == "" || it.as_array().is_some_and(Vec::is_empty);
    match (read, stored) {
        (Value::Object(read), Value::Object(stored)) => stored.iter().all(|(key, value)| {
            read.get(key).map_or_else(|| is_empty(value), |it| contains(it, value))
        }),
        (Value::Array(read), Value::Array(stored)) => {
            read.len() == stored.len() && read.iter().zip(stored).all(|(a, b)| contains(a, b))
        }
        _ => read == stored,
    }
}
