//! The distinct words of a table for status, effort and impact, and their proposed meanings.

use std::collections::BTreeMap;

use muster_model::{answer::short_code, plan::ActionField};

use crate::sheet_language::english_word;

/// Meaning of words that stand for no value. They are kept in the description.
pub const NO_MEANING: &str = "skip";

/// Each meaning, with the words for which it is proposed.
type Meanings = &'static [(&'static str, &'static str)];

const STATUSES: Meanings = &[
    ("open", "new,to do,todo,not started,planned,backlog,zu erledigen,neu,geplant,nicht begonnen"),
    ("in progress", "started,ongoing,doing,wip,in bearbeitung,in umsetzung,begonnen,läuft"),
    (
        "done",
        "complete,completed,closed,resolved,fixed,behoben,implemented,abgeschlossen,umgesetzt,fertig",
    ),
    (
        "dropped",
        "cancelled,canceled,rejected,declined,duplicate,duplikat,cannot reproduce,won t do,won t fix,abgebrochen,abgelehnt",
    ),
];
const GRADES: Meanings = &[
    ("low", "lowest,very low,minor,small,klein,sehr gering,sehr niedrig"),
    ("medium", "med,moderate,normal"),
    (
        "high",
        "highest,very high,critical,major,important,wichtig,urgent,large,groß,sehr hoch,kritisch,dringend",
    ),
];

/// A distinct value in the rows of new actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionValue {
    /// Status, effort or impact.
    pub field: ActionField,
    /// Text of the cells.
    pub text: String,
    /// Number of cells.
    pub count: usize,
    /// The user's choice, or else the proposal: one of [`Self::choices`].
    pub choice: &'static str,
    /// Whether it is the user's choice, or Muster's own word.
    pub is_certain: bool,
}

impl ActionValue {
    /// Reads a cell with the meanings that the user has `chosen`, by [`Self::key`].
    pub(super) fn read(field: ActionField, text: &str, chosen: &BTreeMap<String, String>) -> Self {
        let choice = propose(field, text);
        let is_certain =
            choice != NO_MEANING && choice == english_word(text).replace(['-', '_'], " ");
        let value = Self { field, text: text.to_owned(), count: 1, choice, is_certain };
        let chosen = chosen.get(&value.key());
        match value.choices().find(|it| chosen.is_some_and(|chosen| chosen == it)) {
            Some(choice) => Self { choice, is_certain: true, ..value },
            None => value,
        }
    }

    /// Returns a hash of field and text, under which the user's choice is kept.
    pub fn key(&self) -> String {
        short_code(&format!("{:?}\n{}", self.field, self.text))
    }

    /// Returns everything that the value can mean.
    pub fn choices(&self) -> impl Iterator<Item = &'static str> + use<> {
        meanings(self.field).iter().map(|it| it.0).chain([NO_MEANING])
    }
}

fn meanings(field: ActionField) -> Meanings {
    if field == ActionField::Status { STATUSES } else { GRADES }
}

/// Returns the words of a cell without numbers and punctuation, in English if they are Muster's: `3 - Hoch` → `high`.
fn plain_words(text: &str) -> String {
    let words = text.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty());
    english_word(&words.collect::<Vec<_>>().join(" "))
}

/// Proposes a meaning. A bare number gets none, because 1 is the highest in some tables and the lowest in others. Nor does
/// a share, such as “50% done”.
fn propose(field: ActionField, text: &str) -> &'static str {
    if text.contains('%') {
        return NO_MEANING;
    }
    let words = plain_words(text);
    let mut all = meanings(field).iter();
    let found = all.find(|it| it.0 == words || it.1.split(',').any(|other| other == words));
    found.map_or(NO_MEANING, |it| it.0)
}
