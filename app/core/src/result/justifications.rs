//! The reasons in the Statement of Applicability. None of them is a respondent's.

use std::collections::BTreeSet;

use muster_base::ids::NodeId;
use muster_model::{
    findings::WriteJudgement,
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::{AnswerValue, judgement::JudgementKey},
    framework::{Framework, Node},
    score::QuestionValue,
};

/// Returns the controls that the statement lists; none if `framework` has no statement.
pub fn controls(framework: &Framework) -> Vec<&Node> {
    let has_statement = framework.pack().statement_of_applicability;
    let mut all = framework.questions();
    all.retain(|it| has_statement && it.scale.is_some() && !it.is_clause());
    all
}

/// Returns the reason for `control`: the one that was typed for it, or else that of its agreement,
/// of an imported table, or of a lead who excluded it alone. It is empty if there is none.
pub fn justification(workspace: &Workspace, review: &Review, control: &NodeId) -> String {
    let typed = review.settings.judged_text(&key_of(review, control.clone()));
    typed
        .map(str::to_owned)
        .or_else(|| agreed_reason(review, control))
        .or_else(|| imported_reason(review, control))
        .or_else(|| {
            workspace.own_exclusion_reason(review, control).filter(|_| is_excluded(review, control))
        })
        .unwrap_or_default()
}

/// Returns whether `control` doesn't apply.
pub fn is_excluded(review: &Review, control: &NodeId) -> bool {
    let outcome = review.result.as_ref().and_then(|it| it.questions.get(control));
    outcome.is_some_and(|it| it.value == QuestionValue::NotApplicable)
}

/// Returns the intent that gives each control its reason. An empty one removes what was typed.
pub fn justify(
    review: &Review,
    reasons: impl IntoIterator<Item = (NodeId, String)>,
) -> WriteJudgement {
    let texts = reasons.into_iter().map(|(id, text)| (key_of(review, id), text));
    WriteJudgement { review: review.id, texts: texts.collect() }
}

/// The reason why a control applies must not explain its later exclusion, so each has its own key.
fn key_of(review: &Review, control: NodeId) -> JudgementKey {
    if is_excluded(review, &control) {
        JudgementKey::Exclusion(control)
    } else {
        JudgementKey::Justification(control)
    }
}

/// Returns the reason that a facilitator wrote for the agreed answer to `question`.
fn agreed_reason(review: &Review, question: &NodeId) -> Option<String> {
    let (agreement, _, _) = review.dossier.agreed.get(question)?.first()?;
    let value = agreement.value.as_ref()?;
    let exclusion = if let AnswerValue::NotApplicable { reason } = value { reason } else { "" };
    let reasons = [agreement.reason.as_str(), exclusion];
    reasons.into_iter().find(|it| !it.is_empty()).map(str::to_owned)
}

/// Returns the reasons that an imported table gives for `question`. Its other notes stay in the
/// record.
fn imported_reason(review: &Review, question: &NodeId) -> Option<String> {
    if !review.is_imported() {
        return None;
    }
    let answers = review.answers_with_free_text(question);
    // Sorted, so that their order says nothing about who gave them.
    let reasons: BTreeSet<&str> = answers.iter().flat_map(|(_, it)| it.justifications()).collect();
    Some(Vec::from_iter(reasons).join("\n"))
}
