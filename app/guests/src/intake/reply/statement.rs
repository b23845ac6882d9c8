//! Parser for the text after the name of a question: `3 two vacancies`, `n/a no offices`, `don’t know`.
//!
//! **Invariant:** an ambiguous text gives no answer.

use super::{
    AnswerForm, AskedLevel, AskedQuestion, AskedQuestions, UnreadReason, comment,
    line_text::{LineText, words_of},
};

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

/// Characters that separate a question, its answer and a comment.
pub(super) const SEPARATORS: &[char] =
    &[' ', ':', '=', '-', ',', ';', '.', ')', '>', '→', '*', '_'];

/// Words that may precede the number of a level.
const LEVEL_WORDS: &[&str] = &["level", "lvl", "stufe", "reifegrad", "niveau", "nivel", "livello"];

const PERCENT_WORDS: &[&str] = &["%", "percent", "per cent", "prozent"];

/// Words that connect two levels: `2 or 3`, `3 bis 4`.
const CONNECTORS: &[&str] = &[
    "or",
    "to",
    "and",
    "till",
    "until",
    "maybe",
    "perhaps",
    "almost",
    "nearly",
    "rather",
    "vs",
    "oder",
    "bis",
    "und",
    "fast",
    "eher",
    "vielleicht",
    "bzw",
    "ou",
    "et",
    "à",
    "a",
    "o",
    "y",
    "e",
];

const DONT_KNOW: &[&str] = &[
    "i don't know",
    "i dont know",
    "i do not know",
    "don't know",
    "dont know",
    "do not know",
    "no idea",
    "unknown",
    "weiß ich nicht",
    "weiss ich nicht",
    "ich weiß es nicht",
    "ich weiss es nicht",
    "ich weiß nicht",
    "ich weiss nicht",
    "weiß nicht",
    "weiss nicht",
    "keine ahnung",
    "unbekannt",
];

const NOT_APPLICABLE: &[&str] = &[
    "n/a",
    "n.a.",
    "not applicable",
    "doesn't apply",
    "does not apply",
    "nicht anwendbar",
    "nicht zutreffend",
    "trifft nicht zu",
    "entfällt",
];

/// Returns the words for levels and for the answers that every question takes.
pub(super) fn fixed_phrases() -> Vec<&'static str> {
    [LEVEL_WORDS, DONT_KNOW, NOT_APPLICABLE].concat()
}

/// Parses the answer to `question` at the start of `text`, and the comment after it.
pub(super) fn parse_statement<'a>(
    text: LineText<'a>,
    question: &AskedQuestion,
    asked: &AskedQuestions,
) -> Result<(Statement, LineText<'a>), UnreadReason> {
    let text = text.without_leading(SEPARATORS);
    // “Don't know whether …” has another meaning, so the sentence has to end after the phrase.
    if let Some(rest) = strip_phrase(text, DONT_KNOW).filter(|it| is_end(*it)) {
        let comment = rest.without_leading(SEPARATORS);
        let is_clear = !comment.normalized().contains(|it: char| it.is_ascii_digit());
        return if is_clear {
            Ok((Statement::DontKnow, comment))
        } else {
            Err(UnreadReason::Unclear)
        };
    }
    if let Some(rest) = strip_phrase(text, NOT_APPLICABLE) {
        return parse_not_applicable(rest.without_leading(SEPARATORS), question);
    }
    match &question.form {
        AnswerForm::Levels(levels) => parse_level(text, levels, asked),
        AnswerForm::Number => parse_number(text),
        AnswerForm::Words if text.is_empty() => Err(UnreadReason::Unclear),
        AnswerForm::Words => {
            let end = text.after(text.normalized().len());
            Ok((Statement::Words(text.typed().to_owned()), end))
        }
    }
}

/// Returns the rest of `text` if it begins with one of `phrases`.
fn strip_phrase<'a>(text: LineText<'a>, phrases: &[&str]) -> Option<LineText<'a>> {
    phrases.iter().find_map(|it| text.strip_word(it))
}

/// Returns whether a sentence ends here.
pub(super) fn is_end(rest: LineText<'_>) -> bool {
    let rest = rest.normalized().trim_start();
    rest.is_empty() || rest.starts_with([',', ';', '.', ':', '(', '-', '!'])
}

/// Parses the reason after “not applicable”.
fn parse_not_applicable<'a>(
    rest: LineText<'a>,
    question: &AskedQuestion,
) -> Result<(Statement, LineText<'a>), UnreadReason> {
    if question.always_applies {
        return Err(UnreadReason::AlwaysApplies);
    }
    if rest.is_empty() {
        return Err(UnreadReason::NoReason);
    }
    let first = rest.normalized().split_whitespace().next().unwrap_or_default();
    let is_connected = CONNECTORS.contains(&first.to_lowercase().as_str());
    if is_connected || first.starts_with(|it: char| it.is_ascii_digit()) {
        return Err(UnreadReason::Unclear);
    }
    Ok((Statement::NotApplicable(rest.typed().to_owned()), rest.after(rest.normalized().len())))
}

fn parse_level<'a>(
    text: LineText<'a>,
    levels: &[AskedLevel],
    asked: &AskedQuestions,
) -> Result<(Statement, LineText<'a>), UnreadReason> {
    let after_level_word = strip_phrase(text, LEVEL_WORDS);
    let text = after_level_word.unwrap_or(text).without_leading(SEPARATORS);
    let digits = digits_of(text.normalized());
    let (level, rest) = if digits.is_empty() {
        let (level, rest) = parse_label(text, levels).ok_or(UnreadReason::Unclear)?;
        if !is_end(rest) {
            return Err(UnreadReason::Unclear);
        }
        (level, rest)
    } else {
        let rest = text.after(digits.len());
        if !is_number_end(rest.normalized()) {
            return Err(UnreadReason::Unclear);
        }
        let level = levels.iter().position(|it| it.number == digits);
        (level.ok_or(UnreadReason::NoSuchLevel)?, rest)
    };
    if has_second_level(rest.normalized(), levels) {
        return Err(UnreadReason::Unclear);
    }
    let after_label = without_level_text(rest, levels.get(level));
    let comment = after_label.without_leading(SEPARATORS);
    // The next answer may follow on the same line: `S1 3 S2 1`.
    if asked.find_named_question(comment).is_none() {
        let is_quantity = after_level_word.is_none()
            && !comment::is_set_off(rest)
            && comment::may_be_counted(after_label);
        if is_quantity || comment::states_other_level(after_label, levels, level) {
            return Err(UnreadReason::Unclear);
        }
    }
    Ok((Statement::Level(level), comment))
}

/// Returns the level whose label begins the text, and the rest of the text. The longest label is preferred.
pub(super) fn parse_label<'a>(
    text: LineText<'a>,
    levels: &[AskedLevel],
) -> Option<(usize, LineText<'a>)> {
    let strip_label = |it: (usize, &AskedLevel)| {
        let rest = it.1.labels.iter().filter(|it| !it.is_empty());
        let rest = rest.filter_map(|label| text.strip_word(label));
        rest.min_by_key(|it| it.normalized().len()).map(|rest| (it.0, rest))
    };
    levels.iter().enumerate().filter_map(strip_label).min_by_key(|it| it.1.normalized().len())
}

/// Removes label and description of the level from the comment: some guests copy the line that they choose.
fn without_level_text<'a>(comment: LineText<'a>, level: Option<&AskedLevel>) -> LineText<'a> {
    let Some(level) = level else { return comment };
    let mut rest = comment;
    for text in level.labels.iter().chain(&level.descriptions).filter(|it| !it.is_empty()) {
        if let Some(after) = rest.without_leading(SEPARATORS).strip_word(text) {
            rest = after;
        }
    }
    rest
}

fn digits_of(text: &str) -> &str {
    let length = text.len() - text.trim_start_matches(|it: char| it.is_ascii_digit()).len();
    text.split_at_checked(length).map_or("", |it| it.0)
}

/// Returns whether a number ends here: `3`, `3,` and `3 – fine`, but not `3.5`, `3/4`, `3%`, `3?` or `3rd`.
fn is_number_end(rest: &str) -> bool {
    let mut characters = rest.chars();
    match (characters.next(), characters.next()) {
        (None | Some(' ' | '!' | '(' | ';'), _) => true,
        (Some('.' | ',' | ':' | '-' | ')' | '*' | '_'), next) => {
            !next.is_some_and(|it| it.is_ascii_digit())
        }
        (Some(_), _) => false,
    }
}

/// Returns whether another level follows the first one: `3 - 4`, `3, 4`, `2 or 3`.
fn has_second_level(rest: &str, levels: &[AskedLevel]) -> bool {
    let is_level = |text: &str| {
        let digits = digits_of(text);
        let goes_on =
            text.strip_prefix(digits).is_some_and(|it| it.starts_with(char::is_alphanumeric));
        !goes_on && levels.iter().any(|it| it.number == digits)
    };
    let rest = rest.trim_start();
    if rest.starts_with('(') {
        return false;
    }
    let following = rest.trim_start_matches(|it: char| !it.is_alphanumeric() && it != '(');
    let first: String = following.chars().take_while(|it| it.is_alphanumeric()).collect();
    let second = following.strip_prefix(first.as_str()).unwrap_or_default();
    let second = second.trim_start_matches(|it: char| !it.is_alphanumeric());
    is_level(following) || (CONNECTORS.contains(&first.to_lowercase().as_str()) && is_level(second))
}

fn parse_number(text: LineText<'_>) -> Result<(Statement, LineText<'_>), UnreadReason> {
    let normalized = text.normalized();
    let length = normalized.len()
        - normalized
            .trim_start_matches(|it: char| it.is_ascii_digit() || it == '.' || it == ',')
            .len();
    let number =
        normalized.split_at_checked(length).map_or("", |it| it.0).trim_end_matches(['.', ',']);
    if !number.starts_with(|it: char| it.is_ascii_digit()) {
        return Err(UnreadReason::Unclear);
    }
    let rest = text.after(number.len());
    let after_percent = strip_phrase(rest.without_leading(&[' ']), PERCENT_WORDS);
    let rest = after_percent.unwrap_or(rest);
    let comment = rest.without_leading(SEPARATORS);
    // Any second number could be the other end of a range.
    let is_clear = is_number_end(rest.normalized())
        && (after_percent.is_some() || !comment::may_be_counted(rest))
        && !comment.normalized().contains(|it: char| it.is_ascii_digit());
    if is_clear {
        Ok((Statement::Words(number.to_owned()), comment))
    } else {
        Err(UnreadReason::Unclear)
    }
}
