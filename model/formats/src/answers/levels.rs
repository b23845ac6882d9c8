//! Proposing a level for each distinct value of a table.

use muster_base::{exact::Exact, ids::NodeId};
use muster_scoring::framework::{Scale, ScaleOption};
use serde::{Deserialize, Serialize};

use super::{TableFile, is_one_of, sheet, survey, words};
use crate::table::cell_values;

/// Joins the labels of a row that has marks in several columns. No level is proposed for it.
pub(super) const SEVERAL_MARKS: &str = " + ";
/// Words for the two ends of a status.
const NOT_MET: &str = "no not non none missing absent gap noncompliant nonconformity nonconforming unmet fail failed ineffective nein nicht offen";
const MET: &str = "yes full fully compliant conformant conforming conforms implemented complete completed done demonstrated met meets achieved \
    effective pass passed ja erfüllt umgesetzt";
/// Most words of a status, such as “not yet fully implemented”.
const MAX_STATUS_WORDS: usize = 4;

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

/// The ends of the scale on which a table gives numbers. For grades, `worst` is the higher number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct SourceScale {
    pub worst: usize,
    pub best: usize,
}

impl SourceScale {
    pub(super) const PERCENT: Self = Self { worst: 0, best: 100 };

    /// Returns the numbers of the first and the last level of `scale`.
    pub(super) fn of_levels(scale: &Scale) -> Option<Self> {
        Some(Self {
            worst: scale.numbered_levels().next()?.0,
            best: scale.numbered_levels().last()?.0,
        })
    }

    /// Returns the values of the first and the last level, if they are whole numbers.
    pub(super) fn of_values(scale: &Scale) -> Option<Self> {
        let value = |level: Option<&ScaleOption>| level?.value.as_ref()?.to_string().parse().ok();
        Some(Self { worst: value(scale.levels().next())?, best: value(scale.levels().last())? })
    }

    /// Reads the scale that a heading states: “Maturity (0-5)” or “Grade (1 = best, 6 = worst)”.
    pub(super) fn in_heading(heading: &str, scale: &Scale) -> Option<Self> {
        let heading = heading.to_lowercase();
        let tokens = heading.split(|it: char| !it.is_alphanumeric() && it != '.');
        let tokens: Vec<&str> = tokens.filter(|it| !it.is_empty()).collect();
        let numbers =
            tokens.iter().filter_map(|it| it.parse::<usize>().ok()).filter(|it| *it <= 100);
        let (lowest, highest) = (numbers.clone().min()?, numbers.max()?);
        let means = |number: usize, level: Option<&ScaleOption>, usual: &str| {
            let mut rest = tokens.iter().skip_while(|it| it.parse() != Ok(number));
            let name = rest.nth(1).copied().unwrap_or_default();
            let mut labels = level.into_iter().flat_map(|it| it.label.values());
            is_one_of(name, usual) || labels.any(|it| words(it).next().as_deref() == Some(name))
        };
        let is_reversed = means(lowest, scale.levels().last(), "best beste highest good gut")
            || means(highest, scale.levels().next(), "worst lowest poor schlecht");
        let (worst, best) = if is_reversed { (highest, lowest) } else { (lowest, highest) };
        (lowest <= 1 && highest > 1).then_some(Self { worst, best })
    }

    /// Returns the number of steps between its ends.
    pub(super) fn steps(self) -> usize {
        self.worst.abs_diff(self.best)
    }

    /// Returns the place of `number` from 0 (worst) to 1 (best); `None` if it is outside.
    pub fn share(self, number: &Exact) -> Option<Exact> {
        let (worst, best) = (Exact::count(self.worst), Exact::count(self.best));
        (number - &worst)
            .checked_div(&(&best - &worst))
            .filter(|it| !it.is_negative() && *it <= Exact::one())
    }
}

/// The way in which the numbers of a table become levels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NumberRule {
    /// They get no level: they are amounts, their scale isn't known, or the levels are states.
    Unread,
    /// They are the numbers of the levels.
    Levels,
    /// They are the values of the levels, such as 0, 0.25, 0.5 and 1.
    Values,
    /// This scale is stretched over the levels.
    Stretched(SourceScale),
}

impl NumberRule {
    /// Returns the highest level that `number` reaches.
    pub(super) fn level(self, scale: &Scale, number: &Exact) -> Option<usize> {
        let source = match self {
            Self::Unread => return None,
            Self::Values => {
                return Some(
                    scale.numbered_levels().find(|it| it.1.value.as_ref() == Some(number))?.0,
                );
            }
            Self::Levels => {
                SourceScale::of_levels(scale)?.share(number)?;
                return scale
                    .numbered_levels()
                    .map(|it| it.0)
                    .filter(|it| Exact::count(*it) <= *number)
                    .max();
            }
            Self::Stretched(source) => source,
        };
        let steps =
            &source.share(number)? * &Exact::count(scale.levels().count().saturating_sub(1));
        let reached = scale.numbered_levels().enumerate().filter(|it| Exact::count(it.0) <= steps);
        reached.map(|(_, level)| level.0).max()
    }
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
        if !is_stretched && let Some(level) = named_level(scale, text) {
            return (LevelChoice::Level(level), true);
        }
        if let Some(choice) = without_level(text) {
            return (choice, true);
        }
        let (level, is_certain) = match number {
            _ if text.contains(SEVERAL_MARKS) => (None, false),
            Some(_) if self.rule == NumberRule::Unread && has_states(scale) => {
                (by_word(scale, text), false)
            }
            Some(number) => (self.rule.level(scale, &number), !text.contains('?')),
            None if alternatives(text).count() > 1 => (self.by_lookup(scale, text), false),
            None => (self.by_lookup(scale, text).or_else(|| by_word(scale, text)), false),
        };
        level.map_or((LevelChoice::LeaveOut, false), |it| (LevelChoice::Level(it), is_certain))
    }

    /// Finds `text` in a row that lists one answer for each level, followed by their rising weights.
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

/// Returns whether the levels of `scale` are states, such as “Implemented”. No number stands for one by itself.
pub(super) fn has_states(scale: &Scale) -> bool {
    scale.levels().any(|it| it.met.is_some())
}

/// Returns the parts of “Yes / partly”, “2 or 3” and “2-3”.
pub(super) fn alternatives(text: &str) -> impl Iterator<Item = &str> {
    let is_range = !text.contains(char::is_alphabetic);
    let parts = text.split(move |it| "/+;".contains(it) || is_range && "-–".contains(it));
    parts.flat_map(|it| it.split(" or ")).flat_map(|it| it.split(" oder ")).map(str::trim)
}

/// Returns the level that `text` names by its label, as in “Defined” and “3 = Defined: …”. A number must agree with it.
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
    let (own, level) = levels.find(|it| it.1.label.values().any(is_named))?;
    let is_label = level.label.values().any(|it| it == text);
    (is_label || Exact::count(own) == number || level.value.as_ref() == Some(&number))
        .then_some(own)
}

/// Splits a cell such as “Defined – since May” into its answer and a note. “Yes – partly” has two answers instead.
pub(super) fn split_remark<'a>(scale: &Scale, text: &'a str) -> Option<(&'a str, &'a str)> {
    let (answer, remark) = [" — ", " – ", " - "].iter().find_map(|it| text.split_once(it))?;
    let is_answer = named_level(scale, answer).is_some()
        || without_level(answer).is_some()
        || yes_or_no(answer).is_some();
    let is_remark = named_level(scale, text).is_none() && !looks_like_level(scale, remark);
    (is_answer && is_remark).then_some((answer, remark))
}

/// Puts the `remark` of a cell above the `note` of its row, which may be empty.
pub(super) fn join_notes(remark: &str, note: &str) -> String {
    format!("{remark}\n{note}").trim_end().to_owned()
}

/// Returns whether a level could be proposed for `text` alone.
pub(super) fn looks_like_level(scale: &Scale, text: &str) -> bool {
    leading_number(text).is_some_and(|it| it <= Exact::whole(100))
        || sheet::find_option(scale, text).is_some()
        || without_level(text).is_some()
        || by_word(scale, text).is_some()
}

/// Returns a figure that is higher the more `text` looks like a level. Any column may have numbers, “yes” or “no”, but
/// hardly the name of a level.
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

/// Returns the number in `2.5`, `85%`, `L3`, `3 - Defined` or `Tier 2`, but not in `HR-02`, `2 or 3` or a sentence.
pub(super) fn leading_number(text: &str) -> Option<Exact> {
    Some(split_number(text)?.0)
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
        is_one_of(word, "level tier stufe reifegrad ml mil")
            || word.len() == 2 && word.ends_with('.') && word.starts_with(char::is_alphabetic)
    };
    let text = text.split_once(' ').filter(|it| is_prefix(it.0)).map_or(text, |it| it.1);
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

/// Returns whether `text` has too many words for a status.
pub(super) fn is_sentence(text: &str) -> bool {
    words(text).nth(MAX_STATUS_WORDS).is_some()
}

/// Returns whether `text` is a plain yes or a plain no; `None` if it is neither.
pub(super) fn yes_or_no(text: &str) -> Option<bool> {
    match text.trim().trim_end_matches('.').to_lowercase().as_str() {
        "yes" | "y" | "ja" | "true" => Some(true),
        "no" | "n" | "nein" | "false" => Some(false),
        _ => None,
    }
}

/// Reads the usual words for “not applicable” and “don't know”.
pub(super) fn without_level(text: &str) -> Option<LevelChoice> {
    match words(text).collect::<String>().as_str() {
        "na" | "notapplicable" | "nanotapplicable" | "notapplicablena" | "excluded"
        | "nichtanwendbar" | "trifftnichtzu" | "entfällt" => Some(LevelChoice::NotApplicable),
        "unknown" | "dk" | "idontknow" | "weißichnicht" | "dontknow" | "unbekannt"
        | "weißnicht" | "idonotknow" | "donotknow" | "notknown" | "noidea" | "notsure"
        | "iamnotsure" | "imnotsure" | "noopinion" | "ichweißnicht" | "ichweißesnicht" => {
            Some(LevelChoice::DontKnow)
        }
        _ => None,
    }
}

/// Reads the usual words for a status.
pub(super) fn by_word(scale: &Scale, text: &str) -> Option<usize> {
    let words: Vec<String> = words(text).collect();
    let has = |list: &str| words.iter().any(|word| list.split(' ').any(|it| it == word));
    let top = scale.levels().count().checked_sub(1)?;
    let named = |start: &str| {
        scale
            .levels()
            .position(|it| it.label.values().any(|it| it.to_lowercase().starts_with(start)))
    };
    let has_initials = |label: &String| {
        let initials: String = super::words(label).filter_map(|it| it.chars().next()).collect();
        initials.len() > 1 && words == [initials]
    };
    let partly = named("part").filter(|it| *it > 0).unwrap_or(top / 2);
    let step = survey::find_step(text).filter(|_| scale.levels().count() == survey::STEPS.len());
    let position = if let Some(step) = step {
        step
    } else if let Some(is_yes) = yes_or_no(text) {
        if is_yes { top } else { 0 }
    } else if let Some(position) = scale.levels().position(|it| it.label.values().any(has_initials))
    {
        position
    } else if is_sentence(text)
        || has("answer response data rated asked")
        || has(
            "tested verified required scope assessed evaluated reviewed answered applicable but aber bewertet",
        )
        || (has("yes ja") && has("no not nein nicht"))
    {
        return None;
    } else if is_one_of(text, "nogap nogaps inplace") {
        top
    } else if has("partial partially partly teilweise") || has("not") && has("fully") {
        partly
    } else if has(NOT_MET) {
        0
    } else if has("planned geplant") {
        named("plan").unwrap_or(0)
    } else if has("part parts progress some improvement teils") {
        partly
    } else if has("most substantially largely mostly almost nearly fast weitgehend überwiegend") {
        top.saturating_sub(1)
    } else if has(MET) {
        top
    } else {
        return None;
    };
    scale.numbered_levels().nth(position).map(|(number, _)| number)
}
