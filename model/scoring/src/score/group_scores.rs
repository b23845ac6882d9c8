//! Measures of an imported review that rates whole groups and no questions.
//!
//! The imported file has its own scale, so each of its ratings is converted to a *height*: its
//! place on that scale, from 0 at the lowest number to 1 at the highest. On a scale from 1 to 5, a
//! rating of 4 has the height 0.75. A group that the file doesn't rate combines the heights of its
//! children. The value of a measure lies at the same place in the measure's own range: if that is 0
//! to 100, the height 0.75 gives 75.
//!
//! **Invariant:** nothing is assumed about a single question. Measures that count questions or
//! their points have no value.

use muster_base::exact::Exact;

use super::{
    explanation::Clause,
    measure::{MeasureRanges, MeasureValue, round_value},
    measure_inputs::ScoringScheme,
};
use crate::framework::{Measure, Operator};

/// Returns the value of the measure at position `index`. Only the first measure of a node has one.
pub(super) fn measure_value(
    scheme: &ScoringScheme<'_>,
    ranges: &MeasureRanges,
    index: usize,
    node_index: usize,
) -> MeasureValue {
    if scheme.flat.questions_at(node_index).is_empty() {
        return MeasureValue::NotApplicable(Clause::NothingApplies);
    }
    match value_from_height(scheme, ranges, index, node_index) {
        Some(value) => MeasureValue::Value(value),
        None => MeasureValue::Missing(Clause::NoValueHere),
    }
}

/// Converts the height of a node to the range of the measure at position `index`.
fn value_from_height(
    scheme: &ScoringScheme<'_>,
    ranges: &MeasureRanges,
    index: usize,
    node_index: usize,
) -> Option<Exact> {
    let measure = scheme.measure_at(index)?;
    // The file has one rating for a group, which stands for the group's main measure.
    if scheme.main_measure(node_index) != Some(index) {
        return None;
    }
    // A group's rating doesn't tell how many of its questions are met, or cost points.
    if matches!(measure.op, Operator::Count | Operator::Deduct) {
        return None;
    }
    let (low, high) = ranges.get(index)?.get(&node_index)?;
    let height = node_height(scheme, measure, node_index)?;
    let above_low = &height * &(high - low);
    Some(round_value(measure, low + &above_low))
}

/// The height of a child, and its weight in its parent's average.
struct WeightedHeight {
    height: Exact,
    weight: Exact,
}

/// Returns the height that the file gives a node, or else combines those of its children. A node
/// without a measure of its own combines them as `inherited`, the measure above it, does.
fn node_height(
    scheme: &ScoringScheme<'_>,
    inherited: &Measure,
    node_index: usize,
) -> Option<Exact> {
    if let Some(height) = scheme.group_heights.get(&node_index) {
        return Some(height.clone());
    }
    let measure = main_measure_of(scheme, node_index).unwrap_or(inherited);
    let children = child_heights(scheme, measure, node_index);
    match measure.op {
        Operator::Min => children.into_iter().map(|it| it.height).min(),
        Operator::Max => children.into_iter().map(|it| it.height).max(),
        // A height is relative to the range, and the range of a sum grows with its inputs. So a sum
        // is averaged too.
        Operator::Mean | Operator::Share | Operator::Sum => {
            let weighted_sum: Exact = children.iter().map(|it| &it.height * &it.weight).sum();
            let total_weight: Exact = children.iter().map(|it| &it.weight).sum();
            weighted_sum.checked_div(&total_weight)
        }
        // These don't combine heights, so the group has one only if the file rates it.
        Operator::Median | Operator::Stack | Operator::Count | Operator::Deduct => None,
    }
}

/// Returns the heights of the children that `measure` combines at a node.
fn child_heights(
    scheme: &ScoringScheme<'_>,
    measure: &Measure,
    node_index: usize,
) -> Vec<WeightedHeight> {
    let mut heights = Vec::new();
    for child in scheme.flat.children(node_index) {
        let questions = scheme.flat.questions_at(child).len();
        if questions == 0 {
            continue;
        }
        let weight = if measure.of.is_items() {
            // The measure combines all questions below, so a child stands for each of its own.
            Exact::count(questions)
        } else if main_measure_of(scheme, child).is_some_and(|it| it.op == Operator::Count) {
            // The measure combines the values of groups, and a count has no value here.
            continue;
        } else {
            Exact::count(1)
        };
        // An unrated child doesn't count. The headline judges whether enough is rated.
        if let Some(height) = node_height(scheme, measure, child) {
            heights.push(WeightedHeight { height, weight });
        }
    }
    heights
}

/// Returns the first measure that is computed at a node.
fn main_measure_of<'a>(scheme: &ScoringScheme<'a>, node_index: usize) -> Option<&'a Measure> {
    scheme.measure_at(scheme.main_measure(node_index)?)
}
