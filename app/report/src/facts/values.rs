//! The value that counts for each question, without the answers behind it.

use muster_base::{exact::Exact, ids::NodeId};
use muster_core::{
    finding::source_numbers,
    people::assignment::LeftOut,
    result::justifications::justification,
    text::{i18n::tr, labels},
};
use muster_model::snapshot::Review;
use muster_scoring::{
    framework::Node,
    score::{QuestionOutcome, QuestionValue},
};
use serde::Serialize;

use crate::{ReportSource, document::ScalePosition};

/// A question with its value in the result, or a group that an imported file rates.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CountedValue {
    pub id: NodeId,
    /// Reference and text.
    pub title: String,
    /// Reference and short title.
    pub subject: String,
    pub dimension: String,
    pub state: ValueState,
    /// The value as the number of a level. It may lie between two levels.
    pub number: Option<Exact>,
    /// Label of the level reached; for a value between two levels, of the lower one. An imported
    /// file's score, or the reason for leaving the question out, takes its place.
    pub label: String,
    pub position: Option<ScalePosition>,
    /// A facilitator's words, or an imported table's, for a Statement of Applicability; empty in
    /// other frameworks.
    pub justification: String,
    /// Note on a rating that is the lead's judgement, or whose answers are far apart; else empty.
    pub remark: &'static str,
    /// The reason for an agreed level; empty if there is none that may be printed.
    pub reason: String,
}

/// Kind of a question's value in the result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ValueState {
    /// The question is answered. It may still have no numeric value, if the chosen level has none.
    Value,
    /// The question doesn't apply.
    NotApplicable,
    /// No answer counts yet.
    Blank,
    /// The question isn't part of the result, or there is no result to show.
    NotScored,
}

pub(crate) fn state_and_value(outcome: Option<&QuestionOutcome>) -> (ValueState, Option<Exact>) {
    match outcome.map(|it| &it.value) {
        Some(QuestionValue::Value { value, .. }) => (ValueState::Value, value.clone()),
        Some(QuestionValue::NotApplicable) => (ValueState::NotApplicable, None),
        Some(QuestionValue::Blank) => (ValueState::Blank, None),
        None => (ValueState::NotScored, None),
    }
}

/// Collects the values in the order of the framework; none without a result.
pub(crate) fn gather_values(source: ReportSource<'_>) -> Vec<CountedValue> {
    let ReportSource { review, framework, .. } = source;
    let Some(result) = review.result.as_deref() else { return Vec::new() };
    let has_statement = framework.pack().statement_of_applicability;
    let left_out = LeftOut::of(framework, review);
    let counted_value = |dimension: &Node, node: &Node| {
        if let Some(it) = left_out.iter().find(|it| it.questions.contains(&node.id)) {
            let label = tr!("questions-left-out-reason", reason = &it.reason);
            let value = without_level(source, dimension, node, label);
            return Some(CountedValue {
                state: ValueState::NotApplicable,
                justification: it.reason.clone(),
                ..value
            });
        }
        if !result.rated_groups.is_empty() {
            return Some(without_level(source, dimension, node, source_rating(review, &node.id)?));
        }
        let scale = framework.scale_of(node)?;
        let outcome = result.questions.get(&node.id).filter(|it| !it.how.is_outside())?;
        let (state, value) = state_and_value(Some(outcome));
        let level = outcome.option.and_then(|it| scale.options.get(it));
        let position = level.and_then(|it| labels::level_at(framework, node, &it.id));
        let label = source_rating(review, &node.id).unwrap_or_else(|| {
            labels::capitalize(level.map_or("", |it| framework.localized(&it.label)))
        });
        Some(CountedValue {
            state,
            number: value.map(|it| framework.as_level_number(&node.id, &it)),
            remark: rating_remark(source, &node.id, outcome),
            reason: source
                .workspace
                .printable_reason(review, &node.id)
                .unwrap_or_default()
                .to_owned(),
            position: position.map(|(index, count)| ScalePosition { index, count }),
            justification: if has_statement {
                justification(source.workspace, review, &node.id)
            } else {
                String::new()
            },
            ..without_level(source, dimension, node, label)
        })
    };
    let mut out = Vec::new();
    for dimension in framework.dimensions() {
        let mut to_visit = vec![dimension];
        while let Some(node) = to_visit.pop() {
            out.extend(counted_value(dimension, node));
            to_visit.extend(node.children.iter().rev());
        }
    }
    out
}

fn without_level(
    source: ReportSource<'_>,
    dimension: &Node,
    node: &Node,
    label: String,
) -> CountedValue {
    let framework = source.framework;
    CountedValue {
        id: node.id.clone(),
        title: labels::question_title(framework, node),
        subject: labels::question_subject(framework, node),
        dimension: framework.localized(&dimension.text).to_owned(),
        state: ValueState::Value,
        number: None,
        label,
        position: None,
        justification: String::new(),
        remark: "",
        reason: String::new(),
    }
}

/// Says that a rating is the lead's judgement or hides a split. It names no levels, which in a
/// small group are single answers.
fn rating_remark(
    source: ReportSource<'_>,
    question: &NodeId,
    outcome: &QuestionOutcome,
) -> &'static str {
    let ReportSource { workspace, review, .. } = source;
    if workspace.is_lead_judgement(review, question) {
        return tr!("reports-rating-judged");
    }
    if outcome.option.is_none() || review.is_imported() || review.check_of(question).is_some() {
        return "";
    }
    let spread = review.disagreements.iter().find(|it| it.question == *question);
    // From six answers on, the quartiles ignore the lowest and the highest. So the mark never
    // points at a lone critic.
    let iqr = spread.filter(|it| it.n >= 6).and_then(|it| it.iqr.as_ref());
    let is_split = iqr.is_some_and(|it| *it >= Exact::whole(2));
    // An agreement is the team's answer, and needs no remark.
    if is_split && !outcome.how.is_agreed() { tr!("reports-rating-split") } else { "" }
}

/// Returns the score and target that an imported file has for `node`.
fn source_rating(review: &Review, node: &NodeId) -> Option<String> {
    let score = source_numbers::describe_score(review, node)?;
    Some(match source_numbers::describe_target(review, node) {
        Some(target) => tr!("brief-in-file-target", score = score, target = target),
        None => tr!("brief-in-file", score = score),
    })
}
