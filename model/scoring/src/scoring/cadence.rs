//! Items that are due again: activities that must be repeated, which a pack lists under `cadence`, and evidence that must be
//! renewed.

use super::{DueItem, ScoringInputs, flat_framework::FlatFramework};
use crate::answer::{Answer, AnswerValue};

/// Returns the items that are due, in the order of the framework.
///
/// Questions that are unanswered or not applicable aren't due: there is nothing to repeat yet.
pub(super) fn due_items(flat: &FlatFramework<'_>, inputs: &ScoringInputs) -> Vec<DueItem> {
    let mut due: Vec<(usize, DueItem)> = Vec::new();
    for activity in &flat.pack.cadence {
        let (what, every_days) = (flat.pack.localized(&activity.text), activity.every_days);
        for node_index in activity.nodes.iter().filter_map(|it| flat.node_index(it)) {
            let nodes = flat.nodes_at(node_index);
            due.extend(nodes.filter_map(|it| due_item(flat, inputs, it, every_days, what)));
        }
    }
    for (node_index, flat_node) in flat.nodes.iter().enumerate() {
        let max_age = flat_node.node.evidence.as_ref().and_then(|it| it.max_age_days);
        due.extend(max_age.and_then(|it| due_item(flat, inputs, node_index, it, "")));
    }
    due.sort_by_key(|(node_index, it)| (*node_index, it.every_days));
    due.dedup();
    due.into_iter().map(|(_, it)| it).collect()
}

/// Returns the item of one question if it is due, with the node index of the question. `what` describes the activity,
/// and is empty for evidence.
fn due_item(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    node_index: usize,
    every_days: u32,
    what: &str,
) -> Option<(usize, DueItem)> {
    let node = flat.node(node_index).filter(|_| flat.is_asked(node_index))?;
    let mut answers =
        inputs.answers_to(&node.id)?.values().filter(|it| is_substantive(it)).peekable();
    answers.peek()?;
    let evidence_kind = node.evidence.as_ref().map(|it| it.kind.as_str());
    // Tests and evidence with a future date don't count.
    let last = answers
        .flat_map(|it| it.test_days(evidence_kind))
        .filter(|it| inputs.age_of(*it) >= 0)
        .max();
    let overdue = last.map(|it| inputs.age_of(it) - i64::from(every_days));
    if overdue.is_some_and(|it| it <= 0) {
        return None;
    }
    let question = node.id.clone();
    Some((node_index, DueItem { question, what: what.to_owned(), every_days, last, overdue }))
}

/// Returns whether an answer states something, unlike “not applicable” and “don't know”.
fn is_substantive(answer: &Answer) -> bool {
    match answer.value {
        AnswerValue::Option(_) | AnswerValue::Text(_) | AnswerValue::Number(_) => true,
        AnswerValue::NotApplicable { .. } | AnswerValue::DontKnow => false,
    }
}
