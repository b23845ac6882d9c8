//! Proposing a level for each distinct value of a table.

use muster_model::{
    framework::{Scale, ScaleOption},
    ids::NodeId,
    scoring::Exact,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{TableFile, words};
use crate::{cell_values, sheet};

/// Usual upper ends of other tools' scales.
const SCALE_ENDS: [i64; 5] = [1, 4, 5, 10, 100];

/// Joins the labels of a row that has marks in several columns. No level is proposed for it.
pub(super) const SEVERAL_MARKS: &str = " + ";
/// Most words of a status, such as “not yet fully implemented”.
const MAX_STATUS_WORDS: usize = 4;

/// Meaning of a value.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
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
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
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
}

/// Proposes levels for the values of one table.
pub(super) struct LevelProposer<'a> {
    file: &'a TableFile,
    /// All numbers among the values; none if the table answers in words.
    numbers: Vec<Exact>,
    stated: Option<StatedScale>,
}

/// The scale that the heading of a column names: “Maturity (0-5)” or “Grade (1 = best, 6 = worst)”.
struct StatedScale {
    lowest: usize,
    highest: usize,
    /// The first words after these two numbers.
    names: [String; 2],
}

impl StatedScale {
    fn parse(heading: &str) -> Option<Self> {
        let heading = heading.to_lowercase();
        let tokens = heading.split(|it: char| !it.is_alphanumeric() && it != '.');
        let tokens: Vec<&str> = tokens.filter(|it| !it.is_empty()).collect();
        let numbers = tokens.iter().filter_map(|it| it.parse::<usize>().ok());
        let numbers = numbers.filter(|it| *it <= 100);
        let (lowest, highest) = (numbers.clone().min()?, numbers.max()?);
        let names = [lowest, highest].map(|number| {
            let mut rest = tokens.iter().skip_while(|it| it.parse() != Ok(number));
            rest.nth(1).copied().unwrap_or_default().to_owned()
        });
        (lowest <= 1 && highest > 1).then_some(Self { lowest, highest, names })
    }

    /// Returns whether the lowest number stands for the best level of `scale`.
    fn is_reversed(&self, scale: &Scale) -> bool {
        let means = |name: &str, level: Option<&ScaleOption>, usual: &str| {
            let mut labels = level.into_iter().flat_map(|it| it.label.values());
            usual.split(' ').any(|it| it == name)
                || labels.any(|it| words(it).next().as_deref() == Some(name))
        };
        let [first, last] = &self.names;
        means(first, scale.levels().last(), "best beste highest good gut")
            || means(last, scale.levels().next(), "worst lowest poor schlecht")
    }
}

impl<'a> LevelProposer<'a> {
    /// Takes the heading and every cell. Among mostly “yes” and “no”, a number is an amount and not a level.
    pub(super) fn new(file: &'a TableFile, heading: &str, cells: &[&str]) -> Self {
        let mut numbers: Vec<Exact> = cells.iter().filter_map(|it| leading_number(it)).collect();
        if numbers.len().saturating_mul(2) < cells.iter().filter_map(|it| yes_or_no(it)).count() {
            numbers.clear();
        }
        let stated = StatedScale::parse(heading).filter(|_| !numbers.is_empty());
        numbers.extend(stated.iter().flat_map(|it| [it.lowest, it.highest]).map(whole));
        numbers.sort();
        numbers.dedup();
        Self { file, numbers, stated }
    }

    /// Returns the proposal for `text`, and whether it is certain.
    pub(super) fn propose(&self, scale: &Scale, text: &str) -> (LevelChoice, bool) {
        let is_number = cell_values::parse_number(text).is_ok();
        let named = sheet::find_option(scale, text).filter(|_| !is_number);
        let is_heading =
            crate::level_heading::LevelHeading::parse(text).is_some_and(|it| it.name.is_empty());
        if let Some(number) =
            named.filter(|_| !is_heading).and_then(|it| scale.level_number(&it.id))
        {
            return (LevelChoice::Level(number), true);
        }
        if let Some(choice) = without_level(text) {
            return (choice, true);
        }
        let (level, is_certain) = match leading_number(text) {
            _ if text.contains(SEVERAL_MARKS) => (None, false),
            Some(_) if self.numbers.is_empty() => (None, false),
            Some(number) => self.by_number(scale, &number),
            None => (self.by_lookup(scale, text).or_else(|| by_word(scale, text)), false),
        };
        (level.map_or(LevelChoice::LeaveOut, LevelChoice::Level), is_certain && is_number)
    }

    /// Reads a number as the value of a level, or as its number, if all numbers can be read so. Otherwise the table's
    /// scale is stretched over the levels, and a number between two levels gets the nearer or lower one.
    fn by_number(&self, scale: &Scale, number: &Exact) -> (Option<usize>, bool) {
        let levels: Vec<usize> = scale.numbered_levels().map(|(it, _)| it).collect();
        let as_value = |wanted: &Exact| {
            let found = scale.numbered_levels().find(|(_, it)| it.value.as_ref() == Some(wanted));
            found.map(|(it, _)| it)
        };
        let as_number = |wanted: &Exact| levels.iter().copied().find(|it| whole(*it) == *wanted);
        if let Some(stated) = self.stated.as_ref().filter(|it| it.is_reversed(scale)) {
            let [lowest, highest] =
                [stated.lowest, stated.highest].map(|it| hundredths(&whole(it)));
            let from_worst = highest.saturating_sub(hundredths(number));
            return (nearest_level(&levels, from_worst, highest.saturating_sub(lowest)), false);
        }
        let has_other_ends = self.stated.as_ref().is_some_and(|it| {
            (Some(&it.lowest), Some(&it.highest)) != (levels.first(), levels.last())
        });
        if self.numbers.iter().all(|it| as_number(it).is_some()) {
            return (
                as_number(number),
                !has_other_ends && self.numbers.iter().all(|it| as_value(it) == as_number(it)),
            );
        }
        if self.numbers.iter().all(|it| as_value(it).is_some()) {
            return (as_value(number), false);
        }
        (self.stretch(&levels, number), false)
    }

    /// Returns the ends of the smallest usual scale that holds all numbers.
    fn usual_ends(&self) -> Option<(Exact, Exact)> {
        let (lowest, highest) = (self.numbers.first()?, self.numbers.last()?);
        let end = SCALE_ENDS.map(Exact::whole).into_iter().find(|it| it >= highest)?;
        let starts_at_one = *lowest >= Exact::whole(1) && end == Exact::whole(5);
        Some((Exact::whole(i64::from(starts_at_one)), end))
    }

    /// Returns the ends of the table's own scale: as the heading states them, or else as they are assumed for numbers
    /// beyond the levels of `scale`. Numbers within these levels don't show where their scale ends.
    pub(super) fn own_ends(&self, scale: &Scale) -> Option<(String, String)> {
        if let Some(stated) = &self.stated {
            return Some((stated.lowest.to_string(), stated.highest.to_string()));
        }
        let ((start, end), (top, _)) = (self.usual_ends()?, scale.numbered_levels().last()?);
        (*self.numbers.last()? > whole(top)).then(|| (start.to_string(), end.to_string()))
    }

    fn stretch(&self, levels: &[usize], number: &Exact) -> Option<usize> {
        let (lowest, (start, end)) = (self.numbers.first()?, self.usual_ends()?);
        if end == whole(*levels.last()?) {
            let reached = levels.iter().rfind(|it| whole(**it) <= *number);
            return reached.or(levels.first()).copied();
        }
        if let [unmet, met] = levels {
            // Anything between the ends is met only in part.
            let is_lowest = number == lowest && *number <= Exact::whole(1);
            return if *number == end { Some(*met) } else { is_lowest.then_some(*unmet) };
        }
        let start = hundredths(&start);
        let span = hundredths(&end).saturating_sub(start);
        nearest_level(levels, hundredths(number).saturating_sub(start), span)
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

/// Spreads `levels` evenly over `span`, and returns the one that is nearest to `point`; the lower one of two.
fn nearest_level(levels: &[usize], point: usize, span: usize) -> Option<usize> {
    let steps = point.saturating_mul(levels.len().saturating_sub(1));
    let position = steps.saturating_add(span.saturating_sub(1) / 2).checked_div(span)?;
    levels.get(position).copied()
}

fn whole(number: usize) -> Exact {
    Exact::whole(i64::try_from(number).unwrap_or(i64::MAX))
}

/// Returns a hundred times `number`, rounded down, within the longest scale.
fn hundredths(number: &Exact) -> usize {
    let is_reached =
        |it: &usize| whole(*it).checked_div(&whole(100)).is_some_and(|it| it <= *number);
    (0..=10_000).collect::<Vec<usize>>().partition_point(is_reached).saturating_sub(1)
}

/// Returns whether a level could be proposed for `text` alone.
pub(super) fn looks_like_level(scale: &Scale, text: &str) -> bool {
    leading_number(text).is_some()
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

/// Returns the number in `2.5`, `3 - Defined` or `Tier 2`, but not in a code such as `HR-02` or in a sentence.
fn leading_number(text: &str) -> Option<Exact> {
    let parse = |it: &str| cell_values::parse_number(it).ok();
    parse(text).or_else(|| {
        let label = text.split([':', '(', '-', '–', '—', '=']).next()?;
        let parts: Vec<&str> = label.split_whitespace().collect();
        match parts.as_slice() {
            [number] => parse(number),
            [first, second] | [first, second, _] => parse(first).or_else(|| parse(second)),
            _ => None,
        }
    })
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
        "na" | "notapplicable" | "excluded" | "nichtanwendbar" | "trifftnichtzu" | "entfällt" => {
            Some(LevelChoice::NotApplicable)
        }
        "unknown" | "dontknow" | "unbekannt" | "weißnicht" => Some(LevelChoice::DontKnow),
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
    let position = if let Some(is_yes) = yes_or_no(text) {
        if is_yes { top } else { 0 }
    } else if let Some(position) = scale.levels().position(|it| it.label.values().any(has_initials))
    {
        position
    } else if is_sentence(text)
        || has("assessed evaluated reviewed answered applicable but aber bewertet")
        || (has("yes ja") && has("no not nein nicht"))
    {
        return None;
    } else if has("no not non none missing gap nein nicht offen") {
        0
    } else if has("planned geplant") {
        named("plan").unwrap_or(0)
    } else if has("partial partially partly part progress some teilweise teils") {
        named("part").filter(|it| *it > 0).unwrap_or(top / 2)
    } else if has("largely mostly almost nearly fast weitgehend überwiegend") {
        top.saturating_sub(1)
    } else if has(
        "yes fully compliant implemented complete completed demonstrated met ja erfüllt umgesetzt",
    ) {
        top
    } else {
        return None;
    };
    scale.numbered_levels().nth(position).map(|(number, _)| number)
}
