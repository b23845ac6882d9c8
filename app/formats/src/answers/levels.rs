//! Proposing a level for each distinct value of a table.
//!
//! The label of a level, and a number on a known scale, are read with certainty. All else is a
//! guess that the user confirms.

mod numbers;
mod second_level;
mod status;

use muster_base::{exact::Exact, ids::NodeId};
use muster_scoring::framework::Scale;
use serde::{Deserialize, Serialize};

pub(super) use self::{
    numbers::NumberRule,
    status::{by_word, is_sentence, without_level, yes_or_no},
};
pub use self::{numbers::SourceScale, second_level::states_other_level, status::means_dont_know};
use super::{TableFile, is_one_of, sheet, words};
use crate::table::{cell_values, vocabulary::WORDS};

/// Joins the labels of a row that has marks in several columns. No level is proposed for it.
pub(super) const SEVERAL_MARKS: &str = " + ";

/// Meaning of a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LevelChoice {
    /// The level with this number on the scale of the value.
    Level(usize),
    /// The question doesn't apply.
    NotApplicable,
    /// The respondent didn't know.
    DontKnow,
    /// Rows with this value are left out.
    LeaveOut,
}

/// A distinct value of the columns of levels and targets, for the questions of one scale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MappedValue {
    /// Text of the cells, followed by the levels if they aren't those of most questions.
    pub text: String,
    /// Text of the cells alone.
    #[serde(skip)]
    pub words: String,
    /// One of the questions, which tells the scale.
    #[serde(skip)]
    pub question: NodeId,
    /// Number of cells.
    pub count: usize,
    /// The user's choice, or else the proposal.
    pub choice: LevelChoice,
    /// Whether it is the user's choice, or has no other reading.
    pub is_certain: bool,
    /// Its number on the table's scale, unless it is a word.
    #[serde(skip)]
    pub number: Option<Exact>,
}

/// Proposes levels for the values of one table.
pub(super) struct LevelProposer<'a> {
    pub(super) file: &'a TableFile,
    pub(super) rule: NumberRule,
}

impl LevelProposer<'_> {
    /// Returns the proposal for `text`, and whether it is certain once the scale is.
    pub(super) fn propose(&self, scale: &Scale, text: &str) -> (LevelChoice, bool) {
        let number = leading_number(text);
        // On another scale, “3 - Defined” resembles a level only by chance.
        let is_stretched = number.is_some() && matches!(self.rule, NumberRule::Stretched(_));
        match certain_choice(scale, text) {
            Some(LevelChoice::Level(_)) if is_stretched => {}
            Some(choice) => return (choice, true),
            None if has_two_levels(scale, text) => return (LevelChoice::LeaveOut, false),
            None => {}
        }
        let (level, is_certain) = match number {
            _ if text.contains(SEVERAL_MARKS) => (None, false),
            Some(number) if self.reads_numbers(scale) => {
                (self.rule.level(scale, &number), !text.contains('?'))
            }
            Some(_) => (by_word(scale, text), false),
            None => (self.guess(scale, text), false),
        };
        match level {
            Some(level) => (LevelChoice::Level(level), is_certain),
            None => (LevelChoice::LeaveOut, false),
        }
    }

    /// Returns whether the number in a value decides, and not its words. “2 - Partial” for a state
    /// is read by its word.
    fn reads_numbers(&self, scale: &Scale) -> bool {
        self.rule != NumberRule::Unread || !has_states(scale)
    }

    /// Guesses the level of a text without a number: from a legend in the file, or else by its
    /// words.
    fn guess(&self, scale: &Scale, text: &str) -> Option<usize> {
        let in_legend = self.by_lookup(scale, text);
        let names_several = alternatives(text).count() > 1;
        // On a scale of maturity, “Yes” says only that something exists.
        let is_vague =
            yes_or_no(text) == Some(true) && !has_states(scale) && scale.levels().nth(2).is_some();
        if in_legend.is_some() || names_several || is_vague {
            in_legend
        } else {
            by_word(scale, text)
        }
    }

    /// Finds `text` in a row that lists one answer for each level, followed by their rising
    /// weights.
    fn by_lookup(&self, scale: &Scale, text: &str) -> Option<usize> {
        let count = scale.levels().count().max(1);
        let rows = self.file.sheets.iter().flat_map(|it| &it.rows);
        rows.flat_map(|it| it.cells.windows(count.saturating_mul(2))).find_map(|cells| {
            let (answers, weights) = cells.split_at_checked(count)?;
            let position = answers.iter().position(|it| it.trim() == text)?;
            let weights: Option<Vec<Exact>> =
                weights.iter().map(|it| cell_values::parse_number(it).ok()).collect();
            let are_words =
                answers.iter().all(|it| !it.is_empty() && cell_values::parse_number(it).is_err());
            let (number, _) = scale.numbered_levels().nth(position)?;
            (are_words && weights?.is_sorted_by(|one, next| one < next)).then_some(number)
        })
    }
}

/// Returns the meaning of `text` if it needs no guess: the name of a level, “don't know” or “not
/// applicable”.
pub(super) fn certain_choice(scale: &Scale, text: &str) -> Option<LevelChoice> {
    named_level(scale, text).map(LevelChoice::Level).or_else(|| without_level(text))
}

/// Returns whether `text` begins with one level and goes on to state another.
fn has_two_levels(scale: &Scale, text: &str) -> bool {
    /// Highest number of a level on the scales of other tools, apart from percentages.
    const MAX_LEVEL: i64 = 10;

    let ends = [", ", ";", "(", "–", "—", " - "].into_iter().filter_map(|it| text.find(it));
    let Some(end) = ends.min() else { return false };
    let number = leading_number(text);
    let (start, rest) = text.split_at(end);
    let own = named_level(scale, start.trim());
    let is_other_number = |other: &str| {
        let Ok(value) = cell_values::parse_decimal(other).unwrap_or_default().parse::<Exact>()
        else {
            return false;
        };
        // In “2 – Partial (0.5)” and “3 – Good (60%)”, the second number is the weight of the
        // level.
        let is_alike = ['%', '.'].iter().all(|it| start.contains(*it) || !other.contains(*it))
            && (other.contains('%') || value <= Exact::whole(MAX_LEVEL));
        is_alike && number.clone().or(own.map(Exact::count)).is_some_and(|it| it != value)
    };
    // The words right after a number are its name, perhaps on another scale.
    let name = rest.trim_start_matches(|it: char| !it.is_alphanumeric()).to_lowercase();
    let name = name.split([',', ';', ':', '(', ')']).next().unwrap_or_default().trim();
    let is_other_label = |other: &str| {
        let is_own_name = number.is_some() && name == other;
        let level = named_level(scale, other).filter(|it| number != Some(Exact::count(*it)));
        !is_own_name && level.is_some_and(|it| own != Some(it))
    };
    (number.is_some() || own.is_some())
        && states_other_level(rest, |it| is_other_number(it) || is_other_label(it))
}

/// Returns whether the levels of `scale` are states, such as “Implemented”. No number stands for
/// one by itself.
pub(super) fn has_states(scale: &Scale) -> bool {
    scale.levels().any(|it| it.met.is_some())
}

/// Returns the parts of “Yes / partly”, “2 or 3” and “2-3”.
pub(super) fn alternatives(text: &str) -> impl Iterator<Item = &str> {
    let is_range = !text.contains(char::is_alphabetic);
    let parts = text.split(move |it| "/+;".contains(it) || is_range && "-–".contains(it));
    let mut parts: Vec<&str> = parts.collect();
    for link in &WORDS.alternative_links {
        parts = parts.into_iter().flat_map(|it| it.split(link)).collect();
    }
    parts.into_iter().map(str::trim)
}

/// Returns the level that `text` names by its label, as in “Defined” and “3 = Defined: …”. A number
/// must agree with it.
pub(super) fn named_level(scale: &Scale, text: &str) -> Option<usize> {
    let Some((number, rest)) = split_number(text) else {
        return scale.level_number(&sheet::find_option(scale, text)?.id);
    };
    let is_named = |label: &String| {
        !rest.is_empty()
            && [text, rest, rest.split(':').next().unwrap_or_default()]
                .iter()
                .any(|it| words(it).eq(words(label)))
    };
    let mut levels = scale.numbered_levels();
    let (own, level) = levels.find(|(_, level)| level.label.values().any(is_named))?;
    let is_label = level.label.values().any(|it| it == text);
    (is_label || Exact::count(own) == number || level.value.as_ref() == Some(&number))
        .then_some(own)
}

/// Splits a cell such as “Defined – since May” into its answer and a note. “Yes – partly” has two
/// answers instead.
pub(super) fn split_remark<'a>(scale: &Scale, text: &'a str) -> Option<(&'a str, &'a str)> {
    let (answer, remark) = [" — ", " – ", " - "].iter().find_map(|it| text.split_once(it))?;
    let is_answer = certain_choice(scale, answer).is_some() || yes_or_no(answer).is_some();
    let is_remark = named_level(scale, text).is_none()
        && !looks_like_level(scale, remark)
        && !has_two_levels(scale, text);
    (is_answer && is_remark).then_some((answer, remark))
}

/// Returns whether a level could be proposed for `text` alone.
pub(super) fn looks_like_level(scale: &Scale, text: &str) -> bool {
    leading_number(text).is_some_and(|it| it <= Exact::whole(100))
        || sheet::find_option(scale, text).is_some()
        || without_level(text).is_some()
        || by_word(scale, text).is_some()
}

/// Returns a figure that is higher the more `text` looks like a level. Any column may have numbers,
/// “yes” or “no”, but hardly the name of a level.
pub(super) fn resemblance(scale: &Scale, text: &str) -> usize {
    let is_common = leading_number(text).is_some() || yes_or_no(text).is_some();
    if !is_common && sheet::find_option(scale, text).is_some() {
        6
    } else if looks_like_level(scale, text) {
        2
    } else {
        0
    }
}

/// Returns the number in `2.5`, `85%`, `L3`, `3 - Defined` or `Tier 2`, but not in `HR-02`,
/// `2 or 3` or a sentence.
pub(super) fn leading_number(text: &str) -> Option<Exact> {
    split_number(text).map(|(number, _)| number)
}

/// Returns the number of a value, and the words that go with it.
fn split_number(text: &str) -> Option<(Exact, &str)> {
    let parse = |it: &str| {
        cell_values::parse_decimal(it.trim_end_matches(['.', ')']))?.parse::<Exact>().ok()
    };
    if let Some(number) = parse(text.strip_prefix('L').unwrap_or(text)) {
        return Some((number, ""));
    }
    // A form may put a letter before each choice.
    let is_prefix = |word: &str| {
        is_one_of(word, WORDS.before_level_in_cell)
            || word.len() == 2 && word.ends_with('.') && word.starts_with(char::is_alphabetic)
    };
    let text =
        text.split_once(' ').filter(|&(first, _)| is_prefix(first)).map_or(text, |(_, rest)| rest);
    let (label, rest) = text.split_once([':', '(', '-', '–', '—', '=']).unwrap_or((text, ""));
    if let Some(number) = parse(label) {
        let is_range =
            rest.trim_start().starts_with(char::is_numeric) && !rest.contains(char::is_alphabetic);
        return (!is_range).then_some((number, rest));
    }
    if rest.ends_with(')')
        && let Some(number) = parse(rest)
    {
        return Some((number, label));
    }
    let (first, name) = label.split_once(' ')?;
    (words(name).nth(2).is_none() && !name.contains(char::is_numeric))
        .then_some((parse(first)?, name))
}
