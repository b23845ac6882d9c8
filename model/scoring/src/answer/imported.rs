//! The numbers of an imported review, on the scale of its source.
//!
//! A number keeps its exact place between the lowest and the highest level, so that no gap is lost
//! in the conversion. Lanes and targets hold whole levels: the one that a score has reached, and
//! the first one that meets a target.

use std::collections::BTreeMap;

use muster_base::{exact::Exact, ids::NodeId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::framework::{Scale, ScaleOption};

/// Scores and targets of questions or groups, as a file has them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SourceNumbers {
    /// Lowest number of the file's scale.
    pub low: Exact,
    /// Highest number of the file's scale.
    pub high: Exact,
    pub scores: BTreeMap<NodeId, Exact>,
    pub targets: BTreeMap<NodeId, Exact>,
}

/// Numbers of a source, converted for scoring.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedFigures {
    /// Values on each question's scale. They replace the value of its level.
    pub questions: BTreeMap<NodeId, Exact>,
    /// Heights from 0 to 1. With any of these, scores are computed from groups alone.
    pub groups: BTreeMap<NodeId, Exact>,
}

impl ImportedFigures {
    /// Returns whether the question or group has a figure.
    pub fn contains(&self, node: &NodeId) -> bool {
        self.questions.contains_key(node) || self.groups.contains_key(node)
    }
}

impl SourceNumbers {
    /// Returns the place of `number` on the file's scale, from 0 to 1; `None` if it lies outside.
    pub fn height(&self, number: &Exact) -> Option<Exact> {
        if *number < self.low || *number > self.high {
            return None;
        }
        (number - &self.low).checked_div(&(&self.high - &self.low))
    }

    /// Converts `number` to a value of `scale`; `None` if its levels have no values.
    pub(crate) fn value_on(&self, scale: &Scale, number: &Exact) -> Option<Exact> {
        let values: Vec<&Exact> =
            scale.levels().map(|it| it.value.as_ref()).collect::<Option<_>>()?;
        let first = *values.first()?;
        let last = *values.last()?;
        let height = self.height(number)?;
        if &self.high - &self.low != Exact::count(values.len() - 1) {
            return Some(first + &(&height * &(last - first)));
        }
        // A source with as many steps numbers the levels, whose values needn't be evenly spaced.
        let position = number - &self.low;
        let below = (0..values.len()).rfind(|it| Exact::count(*it) <= position)?;
        let lower = *values.get(below)?;
        let upper = values.get(below + 1).copied().unwrap_or(last);
        Some(lower + &(&(&position - &Exact::count(below)) * &(upper - lower)))
    }

    /// Returns the highest level that the score `number` reaches.
    pub fn level_reached<'a>(&self, scale: &'a Scale, number: &Exact) -> Option<&'a ScaleOption> {
        let value = Some(self.value_on(scale, number)?);
        scale.levels().filter(|it| it.value <= value).last()
    }

    /// Returns the place of `number` among the numbers of the levels, such as 2.5; `None` if it is
    /// exactly a level.
    pub fn between_levels(&self, scale: &Scale, number: &Exact) -> Option<Exact> {
        let value = self.value_on(scale, number)?;
        let is_level = scale.levels().any(|it| it.value.as_ref() == Some(&value));
        if is_level { None } else { scale.number_of_value(&value) }
    }

    /// Returns the lowest level that meets the target `number`.
    pub fn level_needed<'a>(&self, scale: &'a Scale, number: &Exact) -> Option<&'a ScaleOption> {
        let value = Some(self.value_on(scale, number)?);
        scale.levels().find(|it| it.value >= value)
    }
}
