//! Recognition of the request (the mail with the questions) in a reply that quotes it:
//! quoted questions and levels aren't answers.

use std::collections::BTreeSet;

use super::line_text::{OwnedLineText, words_of};

/// Number of successive words that identify a line as part of a request.
pub(super) const SEQUENCE_LENGTH: usize = 4;

/// All texts of requests, in every language. Lines are recognised by their words, which
/// [`words_of`] returns with a space around each.
#[derive(Debug)]
pub(super) struct RequestWords {
    /// All sequences of [`SEQUENCE_LENGTH`] words in the texts, including those that span two
    /// texts.
    sequences: BTreeSet<String>,
    /// The words of each text, with a space around each word.
    texts: BTreeSet<String>,
    /// The texts one after the other, with `|` between them.
    joined: String,
}

impl RequestWords {
    pub(super) fn new<'a>(texts: impl Iterator<Item = &'a str>) -> Self {
        let texts = texts.map(|it| words_of(OwnedLineText::new(it).text().normalized()));
        let texts: Vec<String> = texts.filter(|it| !it.trim().is_empty()).collect();
        let all: Vec<&str> = texts.iter().flat_map(|it| it.split_whitespace()).collect();
        Self {
            sequences: all.windows(SEQUENCE_LENGTH).map(|it| it.join(" ")).collect(),
            joined: texts.join("|"),
            texts: texts.into_iter().collect(),
        }
    }

    /// Returns whether a line with `words` is part of a request.
    ///
    /// `above` holds the words of the previous line if that line is part of the request, and is
    /// empty otherwise. It identifies a short line as the wrapped end of a longer text.
    pub(super) fn contains_line(&self, words: &str, above: &str) -> bool {
        let count = words.split_whitespace().count();
        if count == 0 || count >= SEQUENCE_LENGTH {
            return self.certainly_contains(words);
        }
        self.texts.contains(words) || self.continues(above, words)
    }

    /// Returns whether a text of a request begins with `words`.
    pub(super) fn begins_text(&self, words: &str) -> bool {
        self.texts.range(words.to_owned()..).next().is_some_and(|it| it.starts_with(words))
    }

    /// Returns whether a text of a request goes on with `words` after the words `above`.
    pub(super) fn continues(&self, above: &str, words: &str) -> bool {
        let above: Vec<&str> = above.split_whitespace().collect();
        // With fewer words, an answer “2” below “Last time: 1 = Ad hoc” would continue a list of
        // the levels.
        let start = above.len().saturating_sub(SEQUENCE_LENGTH);
        let ending = above.get(start..).unwrap_or_default().join(" ");
        !ending.is_empty() && self.joined.contains(&format!(" {ending}{words}"))
    }

    /// Returns whether a line has enough words to be recognised, and is part of a request.
    pub(super) fn certainly_contains(&self, words: &str) -> bool {
        let words: Vec<&str> = words.split_whitespace().collect();
        words.len() >= SEQUENCE_LENGTH
            && words.windows(SEQUENCE_LENGTH).all(|it| self.sequences.contains(&it.join(" ")))
    }
}
