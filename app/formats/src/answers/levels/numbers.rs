//! The scale of a table's numbers, and the way in which they become levels.

use muster_base::exact::Exact;
use muster_scoring::framework::{Scale, ScaleOption};
use serde::Serialize;

use crate::{
    answers::{is_one_of, words},
    table::vocabulary::WORDS,
};

/// The ends of the scale on which a table gives numbers. For grades, `worst` is the higher number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct SourceScale {
    pub worst: usize,
    pub best: usize,
}

impl SourceScale {
    pub(in crate::answers) const PERCENT: Self = Self { worst: 0, best: 100 };

    /// Returns the numbers of the first and the last level of `scale`.
    pub(in crate::answers) fn of_levels(scale: &Scale) -> Option<Self> {
        let (worst, _) = scale.numbered_levels().next()?;
        let (best, _) = scale.numbered_levels().last()?;
        Some(Self { worst, best })
    }

    /// Returns the values of the first and the last level, if they are whole numbers.
    pub(in crate::answers) fn of_values(scale: &Scale) -> Option<Self> {
        let value = |level: Option<&ScaleOption>| level?.value.as_ref()?.to_string().parse().ok();
        Some(Self { worst: value(scale.levels().next())?, best: value(scale.levels().last())? })
    }

    /// Reads the scale that a heading states: “Maturity (0-5)” or “Grade (1 = best, 6 = worst)”.
    pub(in crate::answers) fn in_heading(heading: &str, scale: &Scale) -> Option<Self> {
        let heading = heading.to_lowercase();
        let tokens = heading.split(|it: char| !it.is_alphanumeric() && it != '.');
        let tokens: Vec<&str> = tokens.filter(|it| !it.is_empty()).collect();
        let numbers =
            tokens.iter().filter_map(|it| it.parse::<usize>().ok()).filter(|it| *it <= 100);
        let lowest = numbers.clone().min()?;
        let highest = numbers.max()?;
        let means = |number: usize, level: Option<&ScaleOption>, usual: &str| {
            let mut rest = tokens.iter().skip_while(|it| it.parse() != Ok(number));
            let name = rest.nth(1).copied().unwrap_or_default();
            let mut labels = level.into_iter().flat_map(|it| it.label.values());
            is_one_of(name, usual) || labels.any(|it| words(it).next().as_deref() == Some(name))
        };
        let is_reversed = means(lowest, scale.levels().last(), WORDS.best)
            || means(highest, scale.levels().next(), WORDS.worst);
        let (worst, best) = if is_reversed { (highest, lowest) } else { (lowest, highest) };
        (lowest <= 1 && highest > 1).then_some(Self { worst, best })
    }

    /// Returns the number of steps between its ends.
    pub(in crate::answers) fn steps(self) -> usize {
        self.worst.abs_diff(self.best)
    }

    /// Returns the place of `number` from 0 (worst) to 1 (best); `None` if it is outside.
    pub fn share(self, number: &Exact) -> Option<Exact> {
        let worst = Exact::count(self.worst);
        let best = Exact::count(self.best);
        (number - &worst)
            .checked_div(&(&best - &worst))
            .filter(|it| !it.is_negative() && *it <= Exact::one())
    }
}

/// The way in which the numbers of a table become levels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::answers) enum NumberRule {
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
    pub(in crate::answers) fn level(self, scale: &Scale, number: &Exact) -> Option<usize> {
        let levels = scale.numbered_levels();
        match self {
            Self::Unread => None,
            Self::Values => {
                let mut equal = levels.filter(|(_, level)| level.value.as_ref() == Some(number));
                equal.next().map(|(own, _)| own)
            }
            Self::Levels => {
                // A number outside the levels has none.
                SourceScale::of_levels(scale)?.share(number)?;
                levels.map(|(own, _)| own).filter(|own| Exact::count(*own) <= *number).max()
            }
            Self::Stretched(source) => {
                let all_steps = Exact::count(scale.levels().count().saturating_sub(1));
                let steps = &source.share(number)? * &all_steps;
                let reached = levels.enumerate().filter(|(step, _)| Exact::count(*step) <= steps);
                reached.map(|(_, (own, _))| own).max()
            }
        }
    }
}
