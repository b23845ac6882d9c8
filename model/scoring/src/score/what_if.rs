//! Scoring inputs with hypothetical changes of answers.

use std::sync::Arc;

use muster_base::ids::{MemberId, NodeId, OptionId};

use super::{ReviewOutcome, ScoringInputs, score_review};
use crate::{
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence},
    framework::{AgreedAnswerRule, Framework},
};

/// Maximum number of placeholder respondents for one question. Their ids differ in one byte.
const MAX_PLACEHOLDERS: usize = 200;

/// A hypothetical answer of all respondents to a question.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct AnswerChange {
    pub question: NodeId,
    /// The option that is assumed instead of the current answers.
    pub to: OptionId,
    /// Whether the answer is also assumed to have evidence and a test, dated on the day of the
    /// result. Some rules need such proof besides the level.
    pub proven: bool,
}

/// Returns the result of `inputs` with `changes`.
pub fn what_if(
    framework: &Framework,
    inputs: &ScoringInputs,
    changes: &[AnswerChange],
) -> ReviewOutcome {
    score_review(framework, &with_changes(framework, inputs, changes))
}

/// Returns `inputs` with `changes`: as agreed answers, or as the answers of all respondents if
/// agreed answers don't count. If there are too few answers, placeholder respondents are added.
pub(crate) fn with_changes(
    framework: &Framework,
    inputs: &ScoringInputs,
    changes: &[AnswerChange],
) -> ScoringInputs {
    let mut inputs = inputs.clone();
    for change in changes {
        apply_change(framework, &mut inputs, change);
    }
    inputs
}

fn apply_change(framework: &Framework, inputs: &mut ScoringInputs, change: &AnswerChange) {
    let value = AnswerValue::Option(change.to.clone());
    let respondents = &framework.pack().respondents;
    let agreed_overrides = respondents.agreed == AgreedAnswerRule::Overrides;
    if agreed_overrides {
        inputs.agreed.insert(change.question.clone(), value.clone());
    }
    if let Some(check) = inputs.checks.get_mut(&change.question) {
        check.level = change.to.clone();
    }
    inputs.conflicts.remove(&change.question);
    inputs.signed_ratings.remove(&change.question);
    inputs.kept_ratings.remove(&change.question);
    inputs.imported.questions.remove(&change.question);
    // Number of personal answers that must exist. An agreed answer needs none, but it can't hold
    // evidence, so a proven change needs one. Without agreed answers, a question only has a value
    // with a quorum of answers.
    let needed = match (agreed_overrides, change.proven) {
        (true, false) => return,
        (true, true) => 1,
        (false, _) => usize::try_from(respondents.quorum).unwrap_or(usize::MAX),
    };
    let as_of = inputs.as_of;
    let evidence_rule = framework.node(&change.question).and_then(|it| it.evidence.as_ref());
    let kind = evidence_rule.map_or("", |it| it.kind.as_str());
    let answers = inputs.answers_mut(change.question.clone());
    let mut placeholder_byte = u8::MAX;
    while answers.len() < needed.min(MAX_PLACEHOLDERS) {
        answers
            .entry(MemberId::from_bytes([placeholder_byte; 16]))
            .or_insert_with(|| Answer::new(value.clone()).into());
        placeholder_byte = placeholder_byte.wrapping_sub(1);
    }
    for (position, answer) in answers.values_mut().enumerate() {
        // The agreed answer decides the value, so one proven answer is enough.
        if agreed_overrides && position > 0 {
            break;
        }
        let answer = Arc::make_mut(answer);
        answer.value = value.clone();
        if change.proven {
            answer.basis = AnswerBasis::Tested(as_of);
            // Rules may require evidence or a note. Their text is never shown, so a placeholder is
            // enough.
            answer.evidence = vec![Evidence::of_text("assumed", kind, Some(as_of))];
            if answer.note.trim().is_empty() {
                "assumed".clone_into(&mut answer.note);
            }
        }
    }
}
