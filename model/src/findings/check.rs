//! Recording and withdrawing checks.

use muster_base::{
    ids::{AssessmentId, NodeId, OptionId, ReviewId},
    time::Date,
};
use muster_scoring::answer::{
    Answer, AnswerBasis, AnswerValue,
    evidence::Evidence,
    judgement::{Check, CheckMethod, JudgementKey, JudgementValue},
};

use super::{MAX_JUDGEMENT_TEXT, judge::prepare_changed};
use crate::{
    content::{
        action::{FollowUpKey, FollowUpValue},
        check::CheckStage,
        edit::Edit,
    },
    findings::prepare_follow_up,
    intent::{Changeset, Intent, IntentContext, check_answer},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::{Review, Workspace},
};

/// Records the user's own rating of a question. It replaces an earlier check.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`]
/// - [`Refusal::Answer`] if the level, date or evidence would be invalid in an answer
/// - [`Refusal::IncompleteCheck`] if `seen` is blank or the option isn't a level, and
///   [`Refusal::TooLong`] for `seen`
/// - [`Refusal::CheckSuperseded`] if the date is too early
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordCheck {
    /// The review in which it counts. If that is finished, it counts in the next one that isn't.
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
    /// Returns the user's check of `question` that a new one would overwrite, in order to change
    /// it.
    pub fn own(
        workspace: &Workspace,
        review: ReviewId,
        question: &NodeId,
    ) -> Result<Self, Refusal> {
        let stored = CheckPlace::new(workspace, review, question)?.own;
        let Check { level, method, seen, date, evidence, .. } =
            stored.filter(|it| Some(it.by) == workspace.me).ok_or(Refusal::IncompleteCheck)?;
        Ok(Self { review, question: question.clone(), level, method, seen, date, evidence })
    }
}

impl Intent for RecordCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, question, level, method, seen, date, evidence } = self.clone();
        context.workspace.may(Permission::Judge)?;
        let place = CheckPlace::new(context.workspace, review, &question)?;
        let framework = context.workspace.planning_framework(place.assessment)?;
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
        // With other words and another day it is a further check, and no correction of the stored
        // one.
        let replaced = place.own.as_ref().filter(|it| it.date != date && it.seen != check.seen);
        if replaced.or(place.earlier.as_ref()).is_some_and(|it| it.date > date) {
            return Err(Refusal::CheckSuperseded);
        }
        let kept = if replaced.is_some() {
            place.take_proposal(context).then(place.keep_replaced(context, replaced.cloned()))
        } else {
            Changeset::default()
        };
        Ok(place.prepare(context, Some(check))?.then(kept))
    }
}

/// Withdraws the latest check of a question. If it was made in or after the latest review, the one
/// that it replaced returns.
///
/// # Errors
///
/// The refusals of [`Permission::Judge`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithdrawCheck {
    /// See [`RecordCheck::review`].
    pub review: ReviewId,
    pub question: NodeId,
}

impl Intent for WithdrawCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::Judge)?;
        let place = CheckPlace::new(context.workspace, self.review, &self.question)?;
        if place.own.is_none() && place.earlier.is_none() {
            return Ok(Changeset::default());
        }
        let stored = context
            .workspace
            .plans
            .get(&place.assessment)
            .and_then(|it| it.follow_ups.get(&place.replaced_key()));
        let replaced = if let Some(FollowUpValue::Check(it)) = stored
            && place.own.is_some()
        {
            it.clone()
        } else {
            None
        };
        Ok(place.prepare(context, replaced)?.then(place.keep_replaced(context, None)))
    }
}

/// The place in which a check of one question is stored today.
struct CheckPlace<'a> {
    /// The review in which it is made; or after which, if that is finished.
    review: &'a Review,
    assessment: AssessmentId,
    question: &'a NodeId,
    /// The check that is stored there.
    own: Option<Check>,
    /// The check from before, unless it was replaced or withdrawn.
    earlier: Option<Check>,
}

impl<'a> CheckPlace<'a> {
    fn new(
        workspace: &'a Workspace,
        shown: ReviewId,
        question: &'a NodeId,
    ) -> Result<Self, Refusal> {
        let shown = workspace.review(shown)?;
        let review = if shown.can_be_amended() { shown } else { workspace.newest_review(shown) };
        let mut place =
            Self { review, assessment: review.assessment, question, own: None, earlier: None };
        if review.can_be_amended() {
            place.own =
                review.check_of(question).filter(|_| review.has_new_check(question)).cloned();
            place.earlier = review.earlier_check(question).cloned();
        } else {
            place.assessment = workspace.planned_in(review);
            match workspace.latest_checks(place.assessment).remove(question) {
                Some(it) if it.review == review.id && it.stage == CheckStage::After => {
                    place.own = Some(it.check);
                }
                latest => place.earlier = latest.map(|it| it.check),
            }
        }
        Ok(place)
    }

    fn replaced_key(&self) -> FollowUpKey {
        FollowUpKey::ReplacedCheck {
            review: self.review.id,
            question: self.question.clone(),
            is_after_review: !self.review.can_be_amended(),
        }
    }

    fn keep_replaced(&self, context: &IntentContext<'_>, check: Option<Check>) -> Changeset {
        prepare_follow_up(
            context,
            self.assessment,
            self.replaced_key(),
            check.map(|it| FollowUpValue::Check(Some(it))),
        )
    }

    /// Takes the finding that is proposed for the stored check, so that a retest doesn't make it
    /// vanish.
    fn take_proposal(&self, context: &IntentContext<'_>) -> Changeset {
        let list = context.workspace.findings(self.review);
        let proposal = list.findings.iter().find(|it| {
            it.is_proposed && it.change.is_none() && it.questions.contains(self.question)
        });
        let Some(finding) = proposal else { return Changeset::default() };
        let entries = Vec::from_iter(
            finding.entries_to_keep(&list.occasion(context.workspace.me, context.today)),
        );
        Changeset::new(context, vec![Edit::FollowUp { assessment: list.assessment, entries }])
    }

    /// Prepares storing `check`, or a withdrawal for `None`.
    fn prepare(
        &self,
        context: &IntentContext<'_>,
        check: Option<Check>,
    ) -> Result<Changeset, Refusal> {
        let has_value = check.is_some() || self.own.is_none();
        if self.review.can_be_amended() {
            let value = check.map_or(JudgementValue::Removed, JudgementValue::Check);
            let key = JudgementKey::Check(self.question.clone());
            return prepare_changed(context, self.review, vec![(key, has_value.then_some(value))]);
        }
        let key = FollowUpKey::Check(self.review.id, self.question.clone());
        Ok(prepare_follow_up(
            context,
            self.assessment,
            key,
            has_value.then_some(FollowUpValue::Check(check)),
        ))
    }
}
