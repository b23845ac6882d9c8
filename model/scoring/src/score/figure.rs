//! Figures as shown to users: rounded, with the exact number added if the rounded one lies on the other side of a
//! limit.
//!
//! A *limit* is the number in a condition of a rung. If a tier needs at least 2.6, a score of 2.597 is shown as
//! “2.6 (exactly 2.597)”, because “2.6” alone would suggest that the tier is reached.

use std::collections::BTreeMap;

use muster_base::{exact::Exact, ids::MeasureId};

use super::{ConditionOutcome, explanation::ConditionText};
use crate::framework::{Condition, ConditionLimit, Framework};

/// Decimal places shown to users.
const DIGITS: u32 = 2;
/// Maximum number of decimal places of a repeating decimal. If more are needed, the fraction is shown.
const MAX_DIGITS: u32 = 9;

/// A figure as shown to users.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoundedFigure {
    /// Rounded to two decimal places, without trailing zeros.
    pub rounded: String,
    /// The exact number, if the rounded one lies on the other side of a limit.
    pub exactly: Option<String>,
}

impl RoundedFigure {
    /// Rounds `value`, and adds the exact number if rounding crosses one of `limits`.
    pub fn new<'a>(value: &Exact, limits: impl IntoIterator<Item = &'a Exact>) -> Self {
        let rounded = value.rounded(DIGITS);
        let crossed = limits.into_iter().find(|it| (rounded >= **it) != (value >= *it));
        let exactly = crossed.map(|limit| digits_to_distinguish(value, limit));
        Self { rounded: two_digits(value), exactly }
    }
}

impl std::fmt::Display for RoundedFigure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.exactly {
            None => f.write_str(&self.rounded),
            Some(exactly) => write!(f, "{} (exactly {exactly})", self.rounded),
        }
    }
}

fn two_digits(value: &Exact) -> String {
    let text = value.display(DIGITS);
    let short = text.trim_end_matches('0').trim_end_matches('.');
    if short.is_empty() || short == "-" || short == "-0" {
        "0".to_owned()
    } else {
        short.to_owned()
    }
}

/// Formats `value` with enough digits to show on which side of `limit` it lies.
pub(crate) fn digits_to_distinguish(value: &Exact, limit: &Exact) -> String {
    let exact_text = value.to_string();
    if !exact_text.contains('/') {
        return exact_text;
    }
    let reaches_limit = value >= limit;
    let mut digits = (DIGITS + 1)..=MAX_DIGITS;
    let enough = digits.find(|it| (value.truncated(*it) >= *limit) == reaches_limit);
    enough.map_or(exact_text, |it| format!("{}…", value.truncated(it).display(it)))
}

impl ConditionOutcome {
    /// Formats the margin, the value minus the limit, so that it agrees with the rounded figures beside it.
    ///
    /// The value 3.285 is shown as 3.29, so its margin to the limit 4 is shown as -0.71, not -0.72. If the rounded
    /// figures are equal, the exact margin decides: 2.597 has the margin -0.003 to 2.6.
    pub fn margin_text(&self) -> Option<String> {
        let margin = self.margin.as_ref()?;
        if let Some(rounded) = self.rounded_margin()
            && !rounded.is_zero()
            && rounded.is_negative() == margin.is_negative()
        {
            return Some(two_digits(&rounded));
        }
        let figure = RoundedFigure::new(margin, [&Exact::zero()]);
        Some(figure.exactly.unwrap_or(figure.rounded))
    }

    /// Returns the margin between the rounded figures.
    fn rounded_margin(&self) -> Option<Exact> {
        let (value, limit) = (self.value.as_ref()?, self.limit.as_ref()?);
        Some(&value.rounded(DIGITS) - &limit.rounded(DIGITS))
    }

    /// Returns whether its figures are worth showing. For a condition that needs one piece of evidence, they would only
    /// repeat whether it holds.
    pub fn has_figures(&self) -> bool {
        !matches!(self.text, ConditionText::Evidence { at_least: 1, .. })
    }
}

/// Limits that the conditions of a framework set for each measure.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FigureLimits(BTreeMap<MeasureId, Vec<Exact>>);

impl FigureLimits {
    /// Collects the limits from the ladders of `framework`.
    pub fn from_framework(framework: &Framework) -> Self {
        let mut limits = Self::default();
        let rungs = framework.pack().ladders.iter().flat_map(|it| &it.rungs);
        let mut to_visit: Vec<&Condition> = rungs.flat_map(|it| &it.require).collect();
        while let Some(condition) = to_visit.pop() {
            match condition {
                Condition::AnyOf(inner) => to_visit.extend(inner),
                Condition::Each(it) => limits.add_limit(&it.measure, &it.min),
                Condition::Measure(it) => {
                    for limit in it.min.iter().chain(&it.below) {
                        match limit {
                            ConditionLimit::Number(number) => limits.add_limit(&it.measure, number),
                            ConditionLimit::Measure { .. } => {}
                        }
                    }
                }
                Condition::AllMet(_)
                | Condition::ShareMet(_)
                | Condition::UnmetLimit(_)
                | Condition::Evidence(_)
                | Condition::Answered(_)
                | Condition::Facts(_)
                | Condition::Ladder(_)
                | Condition::EachLadder(_) => {}
            }
        }
        limits
    }

    fn add_limit(&mut self, measure: &MeasureId, limit: &Exact) {
        self.0.entry(measure.clone()).or_default().push(limit.clone());
    }

    /// Returns the limits of `measure`.
    pub fn of_measure(&self, measure: &MeasureId) -> &[Exact] {
        self.0.get(measure).map(Vec::as_slice).unwrap_or_default()
    }

    /// Formats a value of `measure`.
    pub fn measure_figure(&self, measure: &MeasureId, value: &Exact) -> RoundedFigure {
        RoundedFigure::new(value, self.of_measure(measure))
    }
}
