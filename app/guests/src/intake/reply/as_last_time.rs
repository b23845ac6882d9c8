//! Recognition of replies that repeat the answers of the previous review: “same as last time”.

use super::{
    courtesy,
    line_text::{LineText, OwnedLineText, words_of},
    statement::{SEPARATORS, is_end},
};

/// Phrases that repeat the previous answer.
const PHRASES: &[&str] = &[
    "same as last time",
    "same as the last time",
    "same as last year",
    "same as in the last review",
    "same as in the previous review",
    "same as previously",
    "as last time",
    "as last year",
    "like last time",
    "like last year",
    "unchanged",
    "unchanged since last time",
    "no change",
    "no changes",
    "no change since last time",
    "no changes since last time",
    "nothing has changed",
    "nothing changed",
    "nothing has changed since last time",
    "nothing changed since last time",
    "wie letztes mal",
    "wie das letzte mal",
    "wie beim letzten mal",
    "wie letztes jahr",
    "wie im letzten jahr",
    "wie zuletzt",
    "wie gehabt",
    "unverändert",
    "unverändert seit dem letzten mal",
    "keine änderung",
    "keine änderungen",
    "keine veränderung",
    "keine veränderungen",
    "hat sich nichts geändert",
    "nichts geändert",
    "nichts hat sich geändert",
];

/// Phrases that repeat the previous answer only at an “Answer S1:” prompt, where the line above shows that answer.
/// Elsewhere they could mean “same as the question above”.
const SHORT_PHRASES: &[&str] = &[
    "same",
    "same as before",
    "as before",
    "still true",
    "gleich",
    "gleich geblieben",
    "dasselbe",
    "wie vorher",
    "wie bisher",
    "stimmt noch",
    "gilt noch",
];

/// Words that may precede a phrase and don't change its meaning.
const FILLERS: &[&str] = &[
    "it's",
    "it is",
    "is",
    "still",
    "the",
    "exactly",
    "just",
    "es ist",
    "ist",
    "genau",
    "genauso",
    "immer noch",
    "noch",
    "das",
    "es",
];

/// Words that extend a phrase to all questions that the reply doesn't answer explicitly.
const QUANTIFIERS: &[&str] = &[
    "everything else",
    "everything",
    "all others",
    "all other answers",
    "all answers",
    "all the rest",
    "all",
    "the rest",
    "rest",
    "otherwise",
    "alles andere",
    "alles",
    "alle anderen",
    "alle antworten",
    "alle",
    "der rest",
    "den rest",
    "sonst alles",
    "sonst",
    "ansonsten",
];

/// Words after which exceptions follow.
const EXCEPTIONS: &[&str] = &[
    "except for",
    "except",
    "apart from",
    "but",
    "bis auf",
    "außer bei",
    "außer",
    "ausser",
    "nur",
];

/// Words in a comment that may restrict the phrase before it.
const RESTRICTIONS: &[&str] = &[
    "but",
    "except",
    "apart",
    "although",
    "though",
    "however",
    "only",
    "almost",
    "nearly",
    "not",
    "no",
    "worse",
    "better",
    "more",
    "less",
    "fewer",
    "higher",
    "lower",
    "aber",
    "außer",
    "ausser",
    "nur",
    "fast",
    "beinahe",
    "nicht",
    "kein",
    "keine",
    "jedoch",
    "allerdings",
    "obwohl",
    "schlechter",
    "besser",
    "mehr",
    "weniger",
    "höher",
    "niedriger",
];

/// A sentence that repeats all previous answers, except those that the reply gives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct GeneralRepetition<'a> {
    /// Whether it names its extent, such as “everything else”.
    pub(super) has_quantifier: bool,
    /// Text after “except”, if the sentence has exceptions.
    pub(super) exceptions: Option<LineText<'a>>,
}

/// Returns the comment after a phrase that repeats the previous answer; `None` if the text doesn't begin with one.
pub(super) fn strip_phrase(text: LineText<'_>) -> Option<LineText<'_>> {
    strip_answer(text, &[])
}

/// Like [`strip_phrase`], for a text at an “Answer S1:” prompt, where [`SHORT_PHRASES`] are accepted too.
pub(super) fn strip_prompted_phrase(text: LineText<'_>) -> Option<LineText<'_>> {
    strip_answer(text, SHORT_PHRASES)
}

fn strip_answer<'a>(text: LineText<'a>, extra_phrases: &[&str]) -> Option<LineText<'a>> {
    let rest = strip_longest(text, extra_phrases)?;
    is_end(rest).then(|| rest.without_leading(SEPARATORS))
}

/// Returns whether a comment may restrict the phrase before it: “same as last time, but …”.
pub(super) fn is_restriction(comment: &str) -> bool {
    let words = words_of(OwnedLineText::new(comment).text().normalized());
    let mut words = words.split_whitespace();
    words.any(|it| RESTRICTIONS.contains(&it) || it.contains(|it: char| it.is_ascii_digit()))
}

/// Recognises a line that repeats all previous answers. Apart from that, it may only contain courtesies. `sender` are
/// the words of the sender’s name.
pub(super) fn parse_general<'a>(line: LineText<'a>, sender: &str) -> Option<GeneralRepetition<'a>> {
    let mut text = trim_leading_punctuation(line);
    while let Some((greeting, rest)) = split_clause(text) {
        if !courtesy::is_greeting(greeting.text()) && !is_assent(&greeting) {
            break;
        }
        text = trim_leading_punctuation(rest);
    }
    let after_quantifier = QUANTIFIERS.iter().find_map(|it| text.strip_word(it));
    let has_quantifier = after_quantifier.is_some();
    let rest = strip_longest(after_quantifier.map_or(text, trim_leading_punctuation), &[])?;
    let rest = trim_leading_punctuation(rest);
    if let Some(after) = EXCEPTIONS.iter().find_map(|it| rest.strip_word(it)) {
        return Some(GeneralRepetition {
            has_quantifier,
            exceptions: Some(trim_leading_punctuation(after)),
        });
    }
    let mut clauses = rest.typed().split(CLAUSE_ENDS).map(OwnedLineText::new);
    let is_courtesy = |it: OwnedLineText| {
        it.text().is_empty()
            || courtesy::is_closing(it.text(), sender)
            || courtesy::is_greeting(it.text())
    };
    clauses.all(is_courtesy).then_some(GeneralRepetition { has_quantifier, exceptions: None })
}

/// Characters between the parts of a sentence.
const CLAUSE_ENDS: &[char] = &[',', '.', '!', ';', ':', '(', ')'];

/// Returns the first part of a sentence, and the text after it.
fn split_clause(text: LineText<'_>) -> Option<(OwnedLineText, LineText<'_>)> {
    let (first, _) = text.normalized().split_once(CLAUSE_ENDS)?;
    Some((OwnedLineText::new(first), text.after(first.len())))
}

fn is_assent(clause: &OwnedLineText) -> bool {
    matches!(words_of(clause.text().normalized()).trim(), "yes" | "ok" | "okay" | "ja" | "passt")
}

fn trim_leading_punctuation(text: LineText<'_>) -> LineText<'_> {
    text.without_leading(&[' ', ',', '.', '!', ';', ':', '-', '*', '_', '"', '\'', '(', ')'])
}

/// Returns the text after the longest of [`PHRASES`] and `extra_phrases` that begins it. Skips leading [`FILLERS`].
fn strip_longest<'a>(text: LineText<'a>, extra_phrases: &[&str]) -> Option<LineText<'a>> {
    let mut text = trim_leading_punctuation(text);
    loop {
        let phrases = PHRASES.iter().chain(extra_phrases).filter_map(|it| text.strip_word(it));
        if let Some(rest) = phrases.min_by_key(|it| it.normalized().len()) {
            return Some(rest.without_leading(&['"', '\'', '*', '_']));
        }
        text = trim_leading_punctuation(FILLERS.iter().find_map(|it| text.strip_word(it))?);
    }
}
