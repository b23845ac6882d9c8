//! Recording and withdrawing checks.

use muster_base::{
    ids::{NodeId, OptionId, ReviewId},
    time::Date,
};
use muster_scoring::answer::{
    Answer, AnswerBasis, AnswerValue,
    evidence::Evidence,
    judgement::{CarriedContent, CarriedKey, Check, CheckMethod, JudgementKey, JudgementValue},
};

use super::{
    MAX_JUDGEMENT_TEXT,
    judge::{judged_review, prepare_part},
};
use crate::{
    intent::{Changeset, Intent, IntentContext, check_answer},
    rights::refusal::{LimitedText, Refusal},
    snapshot::{Workspace, checks::Cap},
};

/// Records the user's own rating of a question. It replaces an earlier check.
///
/// # Errors
///
/// - the refusals of `Permission::Judge` and `Permission::WriteFindings`
/// - [`Refusal::ClosedToJudgement`] in a closed review
/// - [`Refusal::Answer`] if the level, date or evidence would be invalid in an answer
/// - [`Refusal::IncompleteCheck`] if `seen` is blank or the option isn't a level, and [`Refusal::TooLong`] for `seen`
/// - [`Refusal::CheckSuperseded`] if the date is too early
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordCheck {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    /// A question with levels.
    pub question: NodeId,
    pub level: OptionId,
    pub method: CheckMethod,
    /// Description of the test or document and its outcome; not blank.
    pub seen: String,
    /// Day of the examination; not in the future.
    pub date: Date,
    /// Attached files and references.
    pub evidence: Vec<Evidence>,
}

impl RecordCheck {
    /// Returns the check that the user made of `question` in `review`, in order to change it.
    pub fn own(
        workspace: &Workspace,
        review: ReviewId,
        question: &NodeId,
    ) -> Result<Self, Refusal> {
        match workspace.review(review)?.settings.judged(&JudgementKey::Check(question.clone())) {
            Some(JudgementValue::Check(it)) if Some(it.by) == workspace.me => {
                let Check { level, method, seen, date, evidence, .. } = it.clone();
                Ok(Self { review, question: question.clone(), level, method, seen, date, evidence })
            }
            Some(_) | None => Err(Refusal::IncompleteCheck),
        }
    }
}

impl Intent for RecordCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, question, level, method, seen, date, evidence } = self.clone();
        let review = judged_review(context.workspace, review)?;
        let framework = context.workspace.planning_framework(review.assessment)?;
        // Level, date and evidence follow the rules for an answer.
        let answer = Answer {
            basis: AnswerBasis::Tested(date),
            evidence,
            ..Answer::new(AnswerValue::Option(level.clone()))
        };
        check_answer(framework, &question, &answer, context.today)?;
        let scale = framework.node(&question).and_then(|it| framework.scale_of(it));
        let seen = seen.trim().to_owned();
        if seen.is_empty() || scale.and_then(|it| it.level_number(&level)).is_none() {
            return Err(Refusal::IncompleteCheck);
        }
        LimitedText::Finding.check_length(&seen, MAX_JUDGEMENT_TEXT)?;
        let by = context.workspace.me.ok_or(Refusal::NotAdmitted)?;
        let check = Check { level, method, seen, date, by, evidence: answer.evidence };
        let carried =
            review.settings.carried(CarriedKey::Check(question.clone())).map(|it| &it.content);
        if matches!(carried, Some(CarriedContent::Check(it)) if it.date > date) {
            return Err(Refusal::CheckSuperseded);
        }
        prepare_part(
            context,
            review.id,
            JudgementKey::Check(question),
            Some(JudgementValue::Check(check)),
        )
    }
}

/// Withdraws the check of a question that counts. If that had replaced one of an earlier review, the earlier one returns.
///
/// # Errors
///
/// - the refusals of `Permission::Judge` and `Permission::WriteFindings`
/// - [`Refusal::ClosedToJudgement`] in a closed review
/// - [`Refusal::FailedCheckStands`] for an earlier check whose finding isn't resolved
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithdrawCheck {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    pub question: NodeId,
}

impl Intent for WithdrawCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let review = judged_review(context.workspace, self.review)?;
        match review.cap(&self.question) {
            Some(Cap::InForce) => return Err(Refusal::FailedCheckStands),
            // It doesn't count now, and must return if its finding is reopened.
            Some(Cap::Lifted) => return Ok(Changeset::default()),
            None => {}
        }
        let settings = &review.settings;
        let key = JudgementKey::Check(self.question.clone());
        let is_own = matches!(settings.judged(&key), Some(JudgementValue::Check(_)));
        let is_carried = settings.carried(CarriedKey::Check(self.question.clone())).is_some();
        prepare_part(
            context,
            self.review,
            key,
            (is_carried && !is_own).then_some(JudgementValue::Removed),
        )
    }
}
