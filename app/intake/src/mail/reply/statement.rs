//! Parser for the text after the name of a question: `3, two vacancies`, `n/a no offices`,
//! `don’t know`.
//!
//! A line is read if it begins with exactly a level, followed by punctuation or nothing, and its note
//! has no other number. Otherwise it is open, and that level is offered.
//!
//! **Invariant:** no list of words judges a note. People read it.

use muster_formats::answers::means_dont_know;

use super::{
    AnswerForm, AskedLevel, AskedQuestion,
    line_text::{LineText, OwnedLineText, words_of},
    vocabulary::WORDS,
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
}

impl Statement {
    /// Returns whether both say the same. Mail programs wrap and mark up a text differently in each
    /// format.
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
/// Maximum number of words in a tag before an answer.
const MAX_TAG_WORDS: usize = 2;
/// Maximum number of words in a phrase such as “I do not know”.
const MAX_DONT_KNOW_WORDS: usize = 4;
/// Maximum number of digits in a level or percentage. Years are longer.
const MAX_DIGITS: usize = 3;

/// Reads the answer to `question` in `text`.
pub(super) fn read<'a>(text: LineText<'a>, question: &AskedQuestion) -> Reading<'a> {
    let is_text = matches!(question.form, AnswerForm::Words);
    let text = if is_text { text } else { without_tag(text, question) };
    let is_answer = |rest: &LineText<'_>| !is_text || rest.without_leading(SEPARATORS).is_empty();
    let without_level = |statement, rest: LineText<'a>| match &question.form {
        AnswerForm::Levels(_) if has_number(rest, "") => leave_open(None, text),
        AnswerForm::Levels(_) | AnswerForm::Number | AnswerForm::Words => {
            with_note(statement, rest)
        }
    };
    if let Some(rest) = strip_dont_know(text).filter(is_answer) {
        return without_level(Statement::DontKnow, rest);
    }
    if let Some(rest) = text.strip_any(&WORDS.not_applicable) {
        return read_not_applicable(rest.without_leading(SEPARATORS), question);
    }
    match &question.form {
        _ if text.normalized().trim() == "?" => leave_open(Some(Statement::DontKnow), text),
        AnswerForm::Levels(levels) => read_level(text, levels),
        AnswerForm::Number => read_number(text),
        AnswerForm::Words => {
            let statement = Some(Statement::Words(text.typed().to_owned()));
            Reading { statement, comment: "", doubt: None }
        }
    }
}

/// Returns the text after the longest beginning that a table would read as “don't know”.
fn strip_dont_know(text: LineText<'_>) -> Option<LineText<'_>> {
    let mut rest = text;
    let mut longest = None;
    for _ in 0..MAX_DONT_KNOW_WORDS {
        rest = rest.without_leading(&[' ', '\'']).after_word();
        let phrase = text.before(rest).normalized();
        // Before an answer, “DK” is the sender's initials.
        let may_be_initials = phrase.len() <= 2 && !rest.without_leading(SEPARATORS).is_empty();
        if means_dont_know(phrase) && !may_be_initials {
            longest = Some(rest);
        }
    }
    longest
}

/// Returns the text after a tag such as `[BA]` or `Answer:`, if a number follows it.
fn without_tag<'a>(text: LineText<'a>, question: &AskedQuestion) -> LineText<'a> {
    let Some((tag, _)) = text.normalized().split_once([']', ':']) else { return text };
    let rest = text.after(tag.len() + 1).without_leading(SEPARATORS);
    let is_answer = tag.contains(char::is_numeric)
        || strip_dont_know(text).or(text.strip_any(&WORDS.not_applicable)).is_some()
        || matches!(&question.form, AnswerForm::Levels(levels) if strip_label(text, levels).is_some());
    let is_tag = !is_answer && tag.split_whitespace().count() <= MAX_TAG_WORDS;
    let has_number = split_number(rest).is_some_and(|(_, after)| is_set_off(after));
    if is_tag && has_number { rest } else { text }
}

/// Returns whether `rest`, the text after an answer, is empty or begins with punctuation.
fn is_set_off(rest: LineText<'_>) -> bool {
    rest.without_leading(SEPARATORS).is_empty()
        || rest.normalized().trim_start().starts_with([',', ';', '.', ':', '-', '(', '!'])
}

/// Returns `statement` with the comment in `rest`, the text after it.
fn with_note(statement: Statement, rest: LineText<'_>) -> Reading<'_> {
    let note = rest.without_leading(SEPARATORS);
    let clause = note.normalized().trim_end_matches([' ', '.', ',', ';', '!']);
    // The number may be part of a word, range or time: “2-factor login”, “4-6 people”, “3:30”.
    let after = |sign: char| rest.normalized().strip_prefix(sign).unwrap_or_default();
    let is_compound =
        after('-').starts_with(char::is_alphanumeric) || after(':').starts_with(char::is_numeric);
    let comment = if clause.is_empty() { "" } else { note.typed().trim_end_matches([',', ';']) };
    Reading {
        statement: Some(statement),
        comment,
        doubt: (is_compound || !is_set_off(rest)).then_some(AnswerDoubt::Unclear),
    }
}

/// Returns an open line, for which `statement` is offered.
fn leave_open(statement: Option<Statement>, text: LineText<'_>) -> Reading<'_> {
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
    Reading {
        statement: Some(Statement::NotApplicable(reason.typed().to_owned())),
        comment: "",
        doubt: has_number(reason, "").then_some(AnswerDoubt::Unclear),
    }
}

fn read_level<'a>(text: LineText<'a>, levels: &[AskedLevel]) -> Reading<'a> {
    let start = text.strip_any(&WORDS.level).unwrap_or(text).without_leading(SEPARATORS);
    let index_of = |number: &str| levels.iter().position(|it| it.number == number);
    let first = match split_number(start).or_else(|| split_share(start, levels)) {
        Some((number, rest)) if rest.is_empty() && index_of(number).is_none() => {
            return Reading { doubt: Some(AnswerDoubt::NoSuchLevel), ..leave_open(None, text) };
        }
        Some((number, rest)) => index_of(number).map(|it| (it, rest)),
        None => strip_label(start, levels).filter(|(_, rest)| is_set_off(*rest)).or_else(|| {
            let (number, rest) = split_numeral(start)?;
            Some((index_of(&number.to_string())?, rest))
        }),
    };
    let Some((level, rest)) = first else { return leave_open(None, text) };
    // A wrapped answer line may begin with the end of “(last time 3):”.
    let is_no_level =
        rest.normalized().starts_with("):") || rest.normalized().trim_start().starts_with('%');
    let rest = without_level_text(rest, levels.get(level));
    // “3 = Partial” names two levels.
    let has_other_label =
        strip_label(rest.without_leading(SEPARATORS).without_leading(&['(']), levels)
            .is_some_and(|(_, after)| is_set_off(after));
    if is_no_level
        || has_other_label
        || has_number(rest, levels.get(level).map_or("", |it| &it.number))
    {
        return leave_open(None, text);
    }
    with_note(Statement::Level(level), rest)
}

/// Returns whether `note` has a number other than `own`. Neither a year nor “2FA” is one.
fn has_number(note: LineText<'_>, own: &str) -> bool {
    let is_number = |it: &str| it.len() <= MAX_DIGITS && it.bytes().all(|it| it.is_ascii_digit());
    words_of(note.normalized()).split_whitespace().any(|it| it != own && is_number(it))
}

/// Returns the note after “same” or “no change”, if `words` are exactly such an answer.
pub(crate) fn strip_same(words: &str) -> Option<String> {
    let line = OwnedLineText::new(words);
    let rests = WORDS.same.iter().filter_map(|it| line.text().strip_word(it));
    let rest = rests.rev().find(|it| is_set_off(*it) && !has_number(*it, ""))?;
    Some(rest.without_leading(SEPARATORS).without_leading(&['!']).typed().to_owned())
}

/// Like [`split_number`] for `3/5`, where 5 is the highest level. `4/5` may be a range.
fn split_share<'a>(text: LineText<'a>, levels: &[AskedLevel]) -> Option<(&'a str, LineText<'a>)> {
    let [.., second, highest] = levels else { return None };
    let (number, _) = text.normalized().split_once('/')?;
    let (top, rest) = split_number(text.after(number.len() + 1))?;
    (top == highest.number && number != second.number && is_set_off(rest)).then_some((number, rest))
}

/// Returns the level whose label begins the text, and the rest of the text. The longest label is
/// preferred.
fn strip_label<'a>(text: LineText<'a>, levels: &[AskedLevel]) -> Option<(usize, LineText<'a>)> {
    let stripped = levels.iter().enumerate().flat_map(|(index, level)| {
        let labels = level.labels.iter().filter(|it| !it.is_empty());
        labels.filter_map(move |label| Some((index, text.strip_word(label)?)))
    });
    stripped.min_by_key(|(_, rest)| rest.normalized().len())
}

/// Removes label and description of the level from the comment: some guests copy the line that they
/// choose.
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

/// Returns the number that begins a text, and the rest: of `3`, `2.5,` and `30%`, but not of `3/4`,
/// `3+` or `3rd`.
fn split_number(text: LineText<'_>) -> Option<(&str, LineText<'_>)> {
    let is_part = |it: char| it.is_ascii_digit() || matches!(it, '.' | ',');
    let number = text.normalized().split(|it| !is_part(it)).next()?.trim_end_matches(['.', ',']);
    let rest = text.after(number.len());
    let ends = rest.is_empty()
        || rest.normalized().starts_with(SEPARATORS)
        || rest.normalized().starts_with(['(', '!', '%']);
    (ends && number.starts_with(|it: char| it.is_ascii_digit())).then_some((number, rest))
}

/// Like [`split_number`] for a number in words. It has to stand alone: “one of our sites” names no
/// level.
fn split_numeral(text: LineText<'_>) -> Option<(u8, LineText<'_>)> {
    let found = WORDS.numerals.iter().find_map(|(n, words)| Some((*n, text.strip_any(words)?)));
    found.filter(|(_, rest)| rest.without_leading(SEPARATORS).is_empty())
}

fn read_number(text: LineText<'_>) -> Reading<'_> {
    let Some(start) = text.normalized().find(|it: char| it.is_ascii_digit()) else {
        return leave_open(None, text);
    };
    let Some((number, rest)) = split_number(text.after(start)) else {
        return leave_open(None, text);
    };
    let statement = Statement::Words(number.to_owned());
    let rest = rest.without_leading(&[' ']).strip_word("%").unwrap_or(rest);
    // Any second number could be the other end of a range.
    if numbers(rest.normalized()).any(|it| it.len() <= MAX_DIGITS) {
        leave_open(None, text)
    } else if start > 0 || !is_set_off(rest) {
        leave_open(Some(statement), text)
    } else {
        with_note(statement, rest)
    }
}
