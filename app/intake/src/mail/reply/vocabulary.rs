//! The words by which the answers in an email are read.

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::{include_languages, language};
use serde::Deserialize;

/// The words of all languages.
pub(super) static WORDS: LazyLock<EmailWords> = LazyLock::new(|| {
    language::parse_merged(include_languages!(
        include_str,
        "../../../../../assets/locales",
        "emails.json"
    ))
});

/// The content of `assets/locales/*/emails.json`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct EmailWords {
    /// Names of months, except those that are also common words, such as “may”.
    pub(super) months: &'static str,
    /// Words before the number of a level.
    pub(super) level: Vec<&'static str>,
    /// The words for the numbers of levels.
    pub(super) numerals: BTreeMap<u8, Vec<&'static str>>,
    /// Words between the ends of a range.
    pub(super) range: Vec<&'static str>,
    /// Words after a range that show that it counts nothing: “two to three I think”.
    pub(super) hedges: Vec<&'static str>,
    /// First words of a note that puts its level into the future, or offers another.
    pub(super) not_yet: Vec<&'static str>,
    /// Phrases for “not applicable”.
    pub(super) not_applicable: Vec<&'static str>,
    /// Words after them which show that nothing is in place.
    pub(super) yet: Vec<&'static str>,
    /// Words that a number can't count, so that a space is enough before them: “1 the alarm
    /// failed”, but not “4 people”.
    pub(super) uncountable: Vec<&'static str>,
    /// The word for 10, the top of many other scales.
    pub(super) ten: &'static str,
    /// Words before the top of a scale: “3 of 10”.
    pub(super) before_top: &'static str,
    /// The same, if the top ends the clause: “3, max 10”.
    pub(super) maximum: &'static str,
    /// Words after the top: “3, 10 being best”.
    pub(super) after_top: &'static str,
    /// First words of “out of 10” and “scale to 10”.
    pub(super) scale: &'static str,
    /// Their second words.
    pub(super) after_scale: &'static str,
    /// Marks and words between the ends of a range of questions: “P4 to P8”.
    pub(super) question_range: Vec<&'static str>,
}
