//! The words for the level that a question has reached, and the advice for it.

use muster_base::ids::OptionId;
use muster_model::snapshot::{Review, Workspace, basis::QuestionCounts};
use muster_scoring::{
    advice::QuestionStanding,
    answer::AnswerValue,
    framework::{Framework, Node, ScaleOption},
    score::{ReviewOutcome, ScoringInputs},
};

use super::source_numbers;
use crate::text::{i18n::tr, labels};

/// A review with its result.
#[derive(Clone, Copy)]
pub(crate) struct ScoredReview<'a> {
    pub review: &'a Review,
    pub framework: &'a Framework,
    pub inputs: &'a ScoringInputs,
    pub outcome: &'a ReviewOutcome,
}

impl<'a> ScoredReview<'a> {
    pub(crate) fn new(workspace: &'a Workspace, review: &'a Review) -> Option<Self> {
        let framework = workspace.framework_of(review)?;
        let inputs = review.inputs.as_deref()?;
        let outcome = review.result.as_deref()?;
        Some(Self { review, framework, inputs, outcome })
    }

    pub(crate) fn counts(self) -> QuestionCounts {
        QuestionCounts::new(self.framework, self.outcome)
    }
}

/// Returns the description of `level` that is particular to the question. One that other questions
/// share, such as “We do part of this”, says no more than the level's label.
pub(crate) fn own_anchor<'a>(
    framework: &'a Framework,
    question: &'a Node,
    level: &OptionId,
) -> Option<&'a str> {
    let anchor = question.anchors.get(level)?;
    let mut others = framework.questions().into_iter().filter(|other| other.id != question.id);
    let is_shared = others.any(|other| other.anchors == question.anchors);
    Some(framework.localized(anchor)).filter(|it| !is_shared && !it.is_empty())
}

/// Returns the framework's advice for the level reached.
pub(crate) fn next_step(framework: &Framework, it: &QuestionStanding<'_>) -> String {
    it.level().and_then(|level| advice_at(framework, it.question, &level.id)).unwrap_or_default()
}

/// Returns the framework's recommendation for `level`, or else the description of the next level.
pub(crate) fn advice_at(
    framework: &Framework,
    question: &Node,
    level: &OptionId,
) -> Option<String> {
    if let Some(text) = question.recommendation.get(level) {
        return Some(framework.localized(text).to_owned());
    }
    let next = framework.scale_of(question)?.levels().skip_while(|it| it.id != *level).nth(1)?;
    Some(tr!("brief-next-level-means", text = own_anchor(framework, question, &next.id)?))
}

/// Returns the label of `level`, or its number if it has none; empty for `None`.
pub(crate) fn level_label(
    framework: &Framework,
    it: &QuestionStanding<'_>,
    level: Option<&ScaleOption>,
) -> String {
    let Some(level) = level else { return String::new() };
    match framework.localized(&level.label) {
        label if label.chars().any(char::is_alphabetic) => labels::capitalize(label),
        _ => {
            let value = AnswerValue::Option(level.id.clone());
            labels::capitalize(&labels::describe_statement(framework, it.question, &value))
        }
    }
}

/// Returns the label of the level reached; for a value between two levels, that of the lower one.
pub(crate) fn reached_label(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
    if let Some(score) = source_numbers::describe_score(now.review, &it.question.id) {
        return score;
    }
    level_label(now.framework, it, it.level())
}

/// Returns the number of `level` and of the highest one, on a scale of maturity. Its labels mean
/// little alone.
pub(crate) fn level_numbers(
    framework: &Framework,
    standing: &QuestionStanding<'_>,
    level: Option<&ScaleOption>,
) -> Option<(usize, usize)> {
    let scale = framework
        .scale_of(standing.question)
        .filter(|scale| scale.levels().all(|it| it.met.is_none()))?;
    Some((scale.level_number(&level?.id)?, scale.numbered_levels().last()?.0))
}

/// Names the level reached: by number on a scale of maturity, and else by label.
pub(crate) fn describe_level(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
    if let Some(score) = source_numbers::describe_score(now.review, &it.question.id) {
        return score;
    }
    match level_numbers(now.framework, it, it.level()) {
        Some((n, of)) => tr!("brief-level-of", n = n, of = of),
        None => reached_label(now, it),
    }
}

/// Names the level reached, for the middle of a sentence.
pub(crate) fn name_level(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
    labels::lower_first(&describe_level(now, it))
}
