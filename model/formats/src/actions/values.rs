//! The distinct words of a table for the status, and their proposed meanings.

use std::collections::BTreeMap;

use muster_model::answer::short_code;

use crate::sheet_language::english_word;

/// Meaning of words that stand for no value. They are kept in the description.
pub const NO_MEANING: &str = "skip";

/// Each meaning, with the words for which it is proposed.
const STATUSES: [(&str, &str); 4] = [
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

/// A distinct status in the rows of new actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionValue {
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
    pub(super) fn read(text: &str, chosen: &BTreeMap<String, String>) -> Self {
        let choice = propose(text);
        let is_certain =
            choice != NO_MEANING && choice == english_word(text).replace(['-', '_'], " ");
        let value = Self { text: text.to_owned(), count: 1, choice, is_certain };
        let chosen = chosen.get(&value.key());
        match Self::choices().find(|it| chosen.is_some_and(|chosen| chosen == it)) {
            Some(choice) => Self { choice, is_certain: true, ..value },
            None => value,
        }
    }

    /// Returns a hash of the text, under which the user's choice is kept.
    pub fn key(&self) -> String {
        short_code(&self.text)
    }

    /// Returns everything that a value can mean.
    pub fn choices() -> impl Iterator<Item = &'static str> {
        STATUSES.iter().map(|it| it.0).chain([NO_MEANING])
    }
}

/// Returns the words of a cell without numbers and punctuation, in English if they are Muster's: `1 - Offen` → `open`.
fn plain_words(text: &str) -> String {
    let words = text.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty());
    english_word(&words.collect::<Vec<_>>().join(" "))
}

/// Proposes a meaning. A bare number gets none, nor does a share, such as “50% done”.
fn propose(text: &str) -> &'static str {
    if text.contains('%') {
        return NO_MEANING;
    }
    let words = plain_words(text);
    let mut all = STATUSES.iter();
    let found = all.find(|it| it.0 == words || it.1.split(',').any(|other| other == words));
    found.map_or(NO_MEANING, |it| it.0)
}
