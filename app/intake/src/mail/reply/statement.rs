//! Parser for the text after the name of a question: `3, two vacancies`, `n/a no offices`, `don’t know`.
//!
//! One number, a separator and words are a level and a note. They are unclear with the number of a second level, or if
//! the words make the number part of a date, a range or another scale.

use super::{
    AnswerForm, AskedLevel, AskedQuestion, as_last_time,
    line_text::{LineText, words_of},
};
use crate::response::AnswerDoubt;

/// An answer as a guest typed it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Statement {
    /// The level with this index on the question’s scale.
    Level(usize),
    /// The question doesn't apply, for this reason.
    NotApplicable(String),
    DontKnow,
    /// A text or a number, for a question without levels.
    Words(String),
    /// The same as in the previous review.
    AsLastTime,
}

impl Statement {
    /// Returns whether both say the same. Mail programs wrap and mark up a text differently in each format.
    pub(super) fn is_same_answer(&self, other: &Self) -> bool {
        if let (Self::Words(one), Self::Words(other))
        | (Self::NotApplicable(one), Self::NotApplicable(other)) = (self, other)
        {
            return words_of(one) == words_of(other);
        }
        self == other
    }
}

/// Meaning of the text after the name of a question.
#[derive(Debug)]
pub(super) struct Reading<'a> {
    pub(super) statement: Option<Statement>,
    pub(super) comment: &'a str,
    pub(super) doubt: Option<AnswerDoubt>,
}

/// Characters that separate a question, its answer and a comment.
pub(super) const SEPARATORS: &[char] =
    &[' ', ':', '=', '-', ',', ';', '.', ')', '>', '→', '*', '_'];
/// Maximum number of words that only hedge an answer, as in “I'd say 3”. More are kept as its note.
const MAX_HEDGE_WORDS: usize = 3;
/// Maximum number of digits in a level or percentage. Years are longer.
const MAX_DIGITS: usize = 3;

/// Names of months, except “may”, which is also a verb.
const MONTHS: &str = "january february march april june july august september october november december \
    januar februar märz mai juni juli oktober dezember";

/// The words for levels and for other answers that requests use.
const LEVEL: &[&str] = &["level", "stufe", "reifegrad"];
const DONT_KNOW: &[&str] = &[
    "don't know",
    "dont know",
    "i don't know",
    "no idea",
    "dunno",
    "keine ahnung",
    "weiß nicht",
    "weiss nicht",
    "weiß ich nicht",
];
/// The numbers from 1 in words.
const NUMERALS: [[&str; 2]; 5] =
    [["one", "eins"], ["two", "zwei"], ["three", "drei"], ["four", "vier"], ["five", "fünf"]];
/// Words between the ends of a range.
const RANGE: &[&str] = &["to", "or", "and", "bis", "oder", "und"];
/// Words after a range that show that it counts nothing: “two to three I think”.
const HEDGES: &[&str] = &[
    "i",
    "maybe",
    "perhaps",
    "probably",
    "roughly",
    "depending",
    "ich",
    "denke",
    "glaube",
    "schätze",
    "würde",
    "vielleicht",
    "ungefähr",
    "je",
];
const NOT_APPLICABLE: &[&str] = &["n/a", "not applicable", "entfällt", "trifft nicht zu"];
/// Words that a number can't count, so that a space is enough before them: “1 the alarm failed”, but not “4 people”.
const UNCOUNTABLE: &[&str] = &[
    "the", "we", "our", "there", "no", "not", "only", "because", "they", "this is", "never",
    "nobody", "nothing", "usually", "mostly", "nie", "niemand", "nichts", "meistens", "die", "das",
    "wir", "es", "kein", "keine", "nicht", "nur", "weil",
];

/// Reads the answer to `question` in `text`.
pub(super) fn read<'a>(text: LineText<'a>, question: &AskedQuestion) -> Reading<'a> {
    let is_text = matches!(question.form, AnswerForm::Words);
    let is_answer = |rest: &LineText<'_>| !is_text || rest.without_leading(SEPARATORS).is_empty();
    let without_level = |statement, rest: LineText<'a>| match &question.form {
        AnswerForm::Levels(levels) if levels.iter().any(|it| has_number_of(rest, it)) => {
            propose(None, text)
        }
        AnswerForm::Levels(_) | AnswerForm::Number | AnswerForm::Words => {
            with_note(statement, rest)
        }
    };
    if let Some(rest) = text.strip_any(DONT_KNOW).filter(is_answer) {
        return without_level(Statement::DontKnow, rest);
    }
    if let Some(rest) = as_last_time::strip_phrase(text).filter(is_answer) {
        return without_level(Statement::AsLastTime, rest);
    }
    if let Some(rest) = text.strip_any(NOT_APPLICABLE) {
        return read_not_applicable(rest.without_leading(SEPARATORS), question);
    }
    match &question.form {
        _ if text.normalized().trim() == "?" => propose(Some(Statement::DontKnow), text),
        AnswerForm::Levels(levels) => read_level(text, levels),
        AnswerForm::Number => read_number(text),
        AnswerForm::Words => {
            let statement = Some(Statement::Words(text.typed().to_owned()));
            Reading { statement, comment: "", doubt: None }
        }
    }
}

/// Returns `statement` with the comment in `rest`, the text after it.
fn with_note(statement: Statement, rest: LineText<'_>) -> Reading<'_> {
    let note = rest.without_leading(SEPARATORS);
    let clause = note.normalized().trim_end_matches([' ', '.', ',', ';', '!']);
    // The number may be part of a word, range or time: “2-factor login”, “4-6 people”, “3:30”.
    let after = |sign: char| rest.normalized().strip_prefix(sign).unwrap_or_default();
    let is_compound =
        after('-').starts_with(char::is_alphanumeric) || after(':').starts_with(char::is_numeric);
    let is_set_off =
        !is_compound && rest.normalized().trim_start().starts_with([',', ';', '.', ':', '-', '(']);
    let is_clear = clause.is_empty() || is_set_off || note.strip_any(UNCOUNTABLE).is_some();
    let comment = if clause.is_empty() { "" } else { note.typed().trim_end_matches([',', ';']) };
    let doubt = (!is_clear).then_some(AnswerDoubt::Unclear);
    Reading { statement: Some(statement), comment, doubt }
}

/// Returns a proposal for a text that doesn't begin with an answer.
fn propose(statement: Option<Statement>, text: LineText<'_>) -> Reading<'_> {
    let is_hedge = text.normalized().split_whitespace().count() <= MAX_HEDGE_WORDS;
    let comment = if is_hedge { "" } else { text.typed() };
    Reading { statement, comment, doubt: Some(AnswerDoubt::Unclear) }
}

fn read_not_applicable<'a>(reason: LineText<'a>, question: &AskedQuestion) -> Reading<'a> {
    let refused = |doubt| Reading { statement: None, comment: reason.typed(), doubt: Some(doubt) };
    if question.always_applies {
        return refused(AnswerDoubt::AlwaysApplies);
    }
    if reason.is_empty() {
        return refused(AnswerDoubt::NoReason);
    }
    let may_have_level = numbers(reason.normalized()).any(|it| it.len() == 1);
    Reading {
        statement: Some(Statement::NotApplicable(reason.typed().to_owned())),
        comment: "",
        doubt: may_have_level.then_some(AnswerDoubt::Unclear),
    }
}

fn read_level<'a>(text: LineText<'a>, levels: &[AskedLevel]) -> Reading<'a> {
    let start = text.strip_any(LEVEL).unwrap_or(text).without_leading(SEPARATORS);
    let index_of = |number: &str| levels.iter().position(|it| it.number == number);
    let first = match split_number(start) {
        Some((number, rest)) if rest.is_empty() && index_of(number).is_none() => {
            return Reading { doubt: Some(AnswerDoubt::NoSuchLevel), ..propose(None, text) };
        }
        Some((number, rest)) => index_of(number).map(|it| (it, rest)),
        None => strip_label(start, levels).or_else(|| {
            let (number, rest) = split_numeral(start)?;
            Some((index_of(&number.to_string())?, rest))
        }),
    };
    let Some((level, rest)) = first else { return propose(only_level(text, levels), text) };
    let rest = without_level_text(rest, levels.get(level));
    let label = strip_label(rest.without_leading(SEPARATORS).without_leading(&['(']), levels);
    let has_other = levels.iter().enumerate().any(|it| it.0 != level && has_number_of(rest, it.1))
        || label.is_some_and(|it| it.0 != level && it.1.without_leading(SEPARATORS).is_empty());
    if has_other || continues_number(rest) {
        return propose(None, text);
    }
    with_note(Statement::Level(level), rest)
}

/// Returns whether the first clause of `rest` is about the number before it, and so is no reason: “1. March”,
/// “3 (out of 10)”, “3, two to three”. Numbers that count something, as in “two or three people”, are part of a reason.
fn continues_number(rest: LineText<'_>) -> bool {
    let mut clauses = rest.without_leading(SEPARATORS).normalized().split([',', ';', '.', ')']);
    let clause = words_of(clauses.next().unwrap_or_default());
    let words: Vec<&str> = clause.split_whitespace().collect();
    let is_numeral = |word: &str| NUMERALS.iter().any(|it| it.contains(&word));
    let is_number = |word: &str| {
        word.parse::<u8>().is_ok() || is_numeral(word) || matches!(word, "ten" | "zehn")
    };
    let is_date = rest.normalized().starts_with('.')
        && words.first().is_some_and(|word| MONTHS.split(' ').any(|it| it == *word));
    let is_range = words.split(|it| HEDGES.contains(it)).any(|part| {
        matches!(*part, [.., low, link, high] if is_numeral(low) && RANGE.contains(&link) && is_numeral(high))
    });
    let names_scale = matches!(words[..], ["of" | "von", top, ..] | ["max", top] | [top, "being", ..] if is_number(top))
        || words.windows(3).any(|it| {
            matches!(*it, ["out" | "scale" | "skala", "of" | "from" | "to" | "von" | "bis", end] if is_number(end))
        });
    is_date || is_range || names_scale
}

/// Returns whether a note has the number of `level`: in digits, but not as in “2FA”, or as in “maybe three”.
fn has_number_of(note: LineText<'_>, level: &AskedLevel) -> bool {
    let plain = words_of(note.normalized());
    let words: Vec<&str> = plain.split_whitespace().collect();
    let is_numeral = |word: &str| {
        let index = NUMERALS.iter().position(|it| it.contains(&word));
        index.is_some_and(|it| level.number.parse::<usize>() == Ok(it + 1))
    };
    words.contains(&level.number.as_str())
        || matches!(words[..], [last] | [_, last] if is_numeral(last))
}

/// Returns the level that a text mentions by number or label, if it mentions exactly one. `3/5` mentions level 3. In a
/// sentence, a number before a word probably counts something, as in “we did it 2 years ago”, and gives no level.
fn only_level(text: LineText<'_>, levels: &[AskedLevel]) -> Option<Statement> {
    let plain = text.normalized().trim_end();
    let plain = plain.strip_suffix(&format!("/{}", levels.last()?.number)).unwrap_or(plain);
    let words = words_of(plain);
    let is_mentioned = |level: &AskedLevel| {
        let mut labels = level.labels.iter().map(|it| words_of(it));
        // The digit of a name such as “P4” is no level.
        plain.split(|it: char| !it.is_alphanumeric()).any(|it| it == level.number)
            || labels.any(|it| !it.trim().is_empty() && words.contains(&it))
    };
    let mut mentioned = levels.iter().enumerate().filter(|it| is_mentioned(it.1));
    let (index, level) = mentioned.next()?;
    let parts: Vec<&str> = plain.split_whitespace().collect();
    let is_count = parts.len() > MAX_HEDGE_WORDS && parts.windows(2).any(|pair| {
        matches!(pair, [number, word] if *number == level.number && word.starts_with(char::is_alphabetic))
    });
    (mentioned.next().is_none() && !is_count).then_some(Statement::Level(index))
}

/// Returns the level whose label begins the text, and the rest of the text. The longest label is preferred.
fn strip_label<'a>(text: LineText<'a>, levels: &[AskedLevel]) -> Option<(usize, LineText<'a>)> {
    let stripped = levels.iter().enumerate().flat_map(|(index, level)| {
        let labels = level.labels.iter().filter(|it| !it.is_empty());
        labels.filter_map(move |label| Some((index, text.strip_word(label)?)))
    });
    stripped.min_by_key(|it| it.1.normalized().len())
}

/// Removes label and description of the level from the comment: some guests copy the line that they choose.
fn without_level_text<'a>(comment: LineText<'a>, level: Option<&AskedLevel>) -> LineText<'a> {
    let Some(level) = level else { return comment };
    let mut rest = comment;
    for text in level.labels.iter().chain(&level.descriptions).filter(|it| !it.is_empty()) {
        if let Some(after) = rest.without_leading(SEPARATORS).strip_words(&super::normalize(text)) {
            rest = after;
        }
    }
    rest
}

/// Returns the runs of digits in a text.
fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty())
}

/// Returns the number that begins a text, and the rest: of `3`, `2.5,` and `30%`, but not of `3/4`, `3+` or `3rd`.
fn split_number(text: LineText<'_>) -> Option<(&str, LineText<'_>)> {
    let is_part = |it: char| it.is_ascii_digit() || matches!(it, '.' | ',');
    let number = text.normalized().split(|it| !is_part(it)).next()?.trim_end_matches(['.', ',']);
    let rest = text.after(number.len());
    let ends = rest.is_empty()
        || rest.normalized().starts_with(SEPARATORS)
        || rest.normalized().starts_with(['(', '!', '%']);
    (ends && number.starts_with(|it: char| it.is_ascii_digit())).then_some((number, rest))
}

/// Like [`split_number`] for a number in words. It has to stand alone: “one of our sites” names no level.
fn split_numeral(text: LineText<'_>) -> Option<(usize, LineText<'_>)> {
    let found = (1..).zip(NUMERALS).find_map(|(n, words)| Some((n, text.strip_any(&words)?)));
    found.filter(|it| it.1.without_leading(SEPARATORS).is_empty())
}

fn read_number(text: LineText<'_>) -> Reading<'_> {
    let Some(start) = text.normalized().find(|it: char| it.is_ascii_digit()) else {
        return propose(None, text);
    };
    let Some((number, rest)) = split_number(text.after(start)) else { return propose(None, text) };
    let statement = Statement::Words(number.to_owned());
    let rest = rest.without_leading(&[' ']).strip_word("%").unwrap_or(rest);
    // Any second number could be the other end of a range.
    if numbers(rest.normalized()).any(|it| it.len() <= MAX_DIGITS) {
        propose(None, text)
    } else if start > 0 {
        propose(Some(statement), text)
    } else {
        with_note(statement, rest)
    }
}
