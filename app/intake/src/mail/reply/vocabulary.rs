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
#[serde(deny_unknown_fields, bound = "'de: 'static")]
pub(super) struct EmailWords {
    /// Words before the number of a level.
    pub(super) level: Vec<&'static str>,
    /// The words for the numbers of levels.
    pub(super) numerals: BTreeMap<u8, Vec<&'static str>>,
    /// Phrases for “not applicable”.
    pub(super) not_applicable: Vec<&'static str>,
    /// Phrases for last time's answer.
    pub(super) same: Vec<&'static str>,
    /// Marks and words between the ends of a range of questions: “P4 to P8”.
    pub(super) question_range: Vec<&'static str>,
}
