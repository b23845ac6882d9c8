//! Recognition of replies that repeat the answers of the previous review, in the words that the request suggests.

use super::line_text::{LineText, OwnedLineText, words_of};
use crate::response::{AnswerDoubt, RepeatedRest};

/// Phrases that repeat the previous answer.
const PHRASES: &[&str] = &[
    "same as last time",
    "as last time",
    "unchanged",
    "wie letztes mal",
    "wie beim letzten mal",
    "unverändert",
];

/// Words that extend a phrase to all questions that the reply doesn't answer explicitly.
const QUANTIFIERS: &[&str] =
    &["everything", "everything else", "all", "the rest", "alles", "alles andere", "der rest"];

/// Returns the text after a phrase that repeats the previous answer; `None` if the text doesn't begin with one.
pub(super) fn strip_phrase(text: LineText<'_>) -> Option<LineText<'_>> {
    text.strip_any(PHRASES)
}

/// Recognises a line that may repeat all previous answers. It is clear if the phrase is a clause of its own.
pub(super) fn parse_general(line: LineText<'_>) -> Option<RepeatedRest> {
    let words = words_of(line.normalized());
    if !PHRASES.iter().any(|it| words.contains(&format!(" {it} "))) {
        return None;
    }
    let is_phrase = |clause: &str| {
        let clause = OwnedLineText::new(clause);
        let text = clause.text().strip_any(QUANTIFIERS).unwrap_or(clause.text());
        strip_phrase(text.without_leading(&[' '])).is_some_and(LineText::is_empty)
    };
    let is_clear = line.normalized().split([',', '.', '!', ';', '"', '*']).any(is_phrase);
    let doubt = (!is_clear).then_some(AnswerDoubt::Unclear);
    Some(RepeatedRest { words: line.typed().to_owned(), doubt })
}
