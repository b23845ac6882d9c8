//! The numbers of an imported review, as its file has them.

use muster_base::{exact::Exact, ids::NodeId};
use muster_model::snapshot::Review;
use muster_scoring::{answer::imported::SourceNumbers, framework::Framework};

use crate::text::{
    i18n::tr,
    labels::{format_figure, format_rounded_down},
};

/// Returns the file's score for a question or group, such as `5 of 10`; `None` if none counts.
pub fn describe_score(review: &Review, node: &NodeId) -> Option<String> {
    let numbers = review.settings.source_numbers()?;
    let number = numbers.scores.get(node)?;
    review.inputs.as_ref()?.imported.contains(node).then(|| describe(numbers, number))
}

/// Returns the file's target for a question or group; `None` if none counts.
pub fn describe_target(review: &Review, node: &NodeId) -> Option<String> {
    let numbers = review.settings.source_numbers()?;
    let number = numbers.targets.get(node)?;
    review.inputs.as_ref()?.imported_targets.contains(node).then(|| describe(numbers, number))
}

/// Returns the mean of the file's scores; `None` if they needed no conversion, or only some of them
/// count.
pub fn describe_mean(framework: &Framework, review: &Review) -> Option<String> {
    let numbers = review.settings.source_numbers()?;
    let counted = &review.inputs.as_ref()?.imported;
    let scale = framework.questions().into_iter().find_map(|it| framework.scale_of(it))?;
    let values: Vec<&Exact> = scale.levels().filter_map(|it| it.value.as_ref()).collect();
    let is_same = (*values.first()?, *values.last()?) == (&numbers.low, &numbers.high);
    if is_same || !numbers.scores.keys().all(|it| counted.contains(it)) {
        return None;
    }
    let sum: Exact = numbers.scores.values().sum();
    Some(format_rounded_down(&sum.checked_div(&Exact::count(numbers.scores.len()))?))
}

fn describe(numbers: &SourceNumbers, number: &Exact) -> String {
    tr!("brief-score-of", score = format_figure(number), max = format_figure(&numbers.high))
}
