//! Evidence that must be renewed.

use super::{DueItem, ScoringInputs};
use crate::{
    answer::{Answer, AnswerValue},
    framework::flat::FlatFramework,
};

/// Returns the items that are due, in the order of the framework.
///
/// Questions that are unanswered or not applicable aren't due: there is nothing to renew yet.
pub(super) fn due_items(flat: &FlatFramework<'_>, inputs: &ScoringInputs) -> Vec<DueItem> {
    (0..flat.nodes.len()).filter_map(|node_index| due_item(flat, inputs, node_index)).collect()
}

/// Returns the item of one question if it is due.
fn due_item(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    node_index: usize,
) -> Option<DueItem> {
    let node = flat.node(node_index).filter(|_| flat.is_asked(node_index))?;
    let evidence = node.evidence.as_ref()?;
    let every_days = evidence.max_age_days?;
    let mut answers =
        inputs.answers_to(&node.id)?.values().filter(|it| is_substantive(it)).peekable();
    answers.peek()?;
    // Tests and evidence with a future date don't count.
    let last = answers
        .flat_map(|it| it.test_days(Some(evidence.kind.as_str())))
        .filter(|it| inputs.age_of(*it) >= 0)
        .max();
    let overdue = last.map(|it| inputs.age_of(it) - i64::from(every_days));
    if overdue.is_some_and(|it| it <= 0) {
        return None;
    }
    let question = node.id.clone();
    Some(DueItem { question, every_days, last, overdue })
}

/// Returns whether an answer states something, unlike “not applicable” and “don't know”.
fn is_substantive(answer: &Answer) -> bool {
    match answer.value {
        AnswerValue::Option(_) | AnswerValue::Text(_) | AnswerValue::Number(_) => true,
        AnswerValue::NotApplicable { .. } | AnswerValue::DontKnow => false,
    }
}
