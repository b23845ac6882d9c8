//! Measures of an imported review that rates whole groups and no questions.
//!
//! **Invariant:** nothing is assumed about a single question. Measures that count questions or their points have no value.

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
    let value = || {
        let measure = scheme.measure_at(index)?;
        if scheme.main_measure(node_index) != Some(index)
            || matches!(measure.op, Operator::Count | Operator::Deduct)
        {
            return None;
        }
        let (low, high) = ranges.get(index)?.get(&node_index)?;
        Some(round_value(measure, low + &(&height(scheme, measure, node_index)? * &(high - low))))
    };
    value().map_or(MeasureValue::Missing(Clause::NoValueHere), MeasureValue::Value)
}

/// Returns the height that the source gives a node, or else combines those of its children. A node without a measure of
/// its own uses `inherited`. Children without a height don't count; the headline judges whether enough is rated.
fn height(scheme: &ScoringScheme<'_>, inherited: &Measure, node_index: usize) -> Option<Exact> {
    if let Some(height) = scheme.group_heights.get(&node_index) {
        return Some(height.clone());
    }
    let measure =
        scheme.main_measure(node_index).and_then(|it| scheme.measure_at(it)).unwrap_or(inherited);

    let mut parts = Vec::new();
    for child in scheme.flat.children(node_index) {
        let questions = scheme.flat.questions_at(child).len();
        let is_input = measure.of.is_items()
            || scheme
                .main_measure(child)
                .is_none_or(|it| scheme.measure_at(it).is_some_and(|it| it.op != Operator::Count));
        if questions == 0 || !is_input {
            continue;
        }
        let weight = Exact::count(if measure.of.is_items() { questions } else { 1 });
        parts.extend(height(scheme, measure, child).map(|it| (it, weight)));
    }
    match measure.op {
        Operator::Min => parts.into_iter().map(|(value, _)| value).min(),
        Operator::Max => parts.into_iter().map(|(value, _)| value).max(),
        Operator::Mean | Operator::Share | Operator::Sum => {
            let sum: Exact = parts.iter().map(|(height, weight)| height * weight).sum();
            sum.checked_div(&parts.iter().map(|(_, weight)| weight).sum())
        }
        Operator::Median | Operator::Stack | Operator::Count | Operator::Deduct => None,
    }
}
