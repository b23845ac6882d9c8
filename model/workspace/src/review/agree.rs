//! Recording and withdrawing agreed answers, and commenting on questions.

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::answer::{Answer, AnswerValue, judgement::Decision};

use super::answer_patch::trimmed;
use crate::{
    content::{action, agreement::Agreement, edit::Edit},
    intent::{Caution, Changeset, Intent, IntentContext, check_answer},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::Review,
};

/// Records the answer that the group agreed on. Each member's own answer stays as it is.
///
/// # Errors
///
/// - the refusals of [`Permission::Agree`]
/// - [`Refusal::LeftOpenWithValue`] or [`Refusal::AgreedWithoutValue`] if the value contradicts the
///   decision
/// - [`Refusal::Answer`] if the value doesn't fit the question
/// - [`Refusal::AgreedWithDissent`] or [`Refusal::MajorityWithoutDissent`] if the dissent
///   contradicts the decision
/// - [`Refusal::TooLong`] for the reason or a dissent
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Agree {
    /// A review that is neither secret nor closed.
    pub review: ReviewId,
    /// A question of its framework.
    pub question: NodeId,
    /// The agreed answer; `None` exactly if the question is left open.
    pub value: Option<AnswerValue>,
    /// Way in which the group decided.
    pub decision: Decision,
    /// The deciding argument; optional. If it is blank, the reason of “not applicable” is used.
    pub reason: String,
    /// Members who disagree, with their statements. Empty if all agreed, and not empty for a
    /// majority.
    pub dissent: Vec<(MemberId, String)>,
}

impl Agree {
    /// Returns the agreed answer as it is recorded in `review`: with trimmed texts, and the answers
    /// that it is based on.
    pub fn agreement(&self, review: &Review) -> Agreement {
        let value = self.value.clone().map(trimmed);
        let reason = match (self.reason.trim(), &value) {
            ("", Some(AnswerValue::NotApplicable { reason })) => reason.clone(),
            (reason, _) => reason.to_owned(),
        };
        let dissent = self.dissent.iter().map(|(member, it)| (*member, it.trim().to_owned()));
        let based_on = review.current_answers(&self.question);
        Agreement { value, decision: self.decision, reason, dissent: dissent.collect(), based_on }
    }
}

impl Intent for Agree {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::Agree(self.review))?;
        let review = context.workspace.review(self.review)?;
        let framework = context.workspace.framework_of(review).ok_or(Refusal::PackNotHere)?;
        let agreement = self.agreement(review);
        match (&agreement.value, self.decision == Decision::LeftOpen) {
            (Some(_), true) => return Err(Refusal::LeftOpenWithValue),
            (None, false) => return Err(Refusal::AgreedWithoutValue),
            (Some(value), false) => {
                let answer = Answer::new(value.clone());
                check_answer(framework, &self.question, &answer, context.today)?;
            }
            (None, true) => {}
        }
        if self.decision == Decision::Agreed && !agreement.dissent.is_empty() {
            return Err(Refusal::AgreedWithDissent);
        }
        if self.decision == Decision::Majority && agreement.dissent.is_empty() {
            return Err(Refusal::MajorityWithoutDissent);
        }
        agreement.check_lengths()?;
        let agreed = vec![(self.question.clone(), Some(agreement))];
        Ok(Changeset::new(context, vec![Edit::Agree { review: self.review, agreed }]))
    }
}

impl Agreement {
    /// Refuses a reason or a statement of dissent with more than
    /// [`crate::content::action::MAX_TEXT`] characters.
    pub fn check_lengths(&self) -> Result<(), Refusal> {
        LimitedText::Reason.check_length(&self.reason, action::MAX_TEXT)?;
        let mut statements = self.dissent.iter().map(|(_, it)| it);
        statements.try_for_each(|it| LimitedText::Dissent.check_length(it, action::MAX_TEXT))
    }
}

/// Withdraws the agreed answer to a question, if there is one.
///
/// # Errors
///
/// The refusals of [`Permission::Agree`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithdrawAgreement {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// A question of its framework.
    pub question: NodeId,
}

impl Intent for WithdrawAgreement {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, question } = self.clone();
        context.workspace.may(Permission::Agree(review))?;
        let dossier = &context.workspace.review(review)?.dossier;
        if !dossier.agreed.contains_key(&question) && !dossier.conflicts.contains_key(&question) {
            return Ok(Changeset::default());
        }
        Ok(Changeset::new(context, vec![Edit::Agree { review, agreed: vec![(question, None)] }]))
    }
}

/// Adds a comment to a question. Every member can read it, also in a secret review.
///
/// # Errors
///
/// - the refusals of [`Permission::Comment`]
/// - [`Refusal::Plan`] if the text is blank or too long
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CommentOnQuestion {
    /// The review, which may be closed.
    pub review: ReviewId,
    /// A question of its framework.
    pub question: NodeId,
    /// Text of 1 to [`crate::content::action::MAX_TEXT`] characters, after trimming.
    pub text: String,
}

impl Intent for CommentOnQuestion {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let review = self.review;
        let question = self.question.clone();
        context.workspace.may(Permission::Comment(review))?;
        let text = self.text.trim().to_owned();
        action::check_comment(&text)?;
        let expects_secrecy =
            context.workspace.review(review)?.is_secret() && !context.workspace.is_alone();
        Ok(Changeset::new(context, vec![Edit::Comment { review, question, text }])
            .with_cautions(expects_secrecy.then_some(Caution::CommentIsShared)))
    }
}

#[cfg(test)]
mod tests {
    use muster_scoring::answer::check::AnswerError;

    use super::*;
    use crate::{
        control::{
            ReviewState,
            op::{Role, Secrecy},
        },
        intent::tests::{REVIEW, TestWorkspace, member},
    };

    fn agree(decision: Decision, level: Option<&str>) -> Agree {
        Agree {
            review: REVIEW,
            question: "staffing.capacity".parse().unwrap(),
            value: level.map(|it| AnswerValue::Option(it.parse().unwrap())),
            decision,
            reason: " ".to_owned(),
            dissent: Vec::new(),
        }
    }

    fn refusal(intent: &Agree) -> Option<Refusal> {
        let it = TestWorkspace::new(Role::Facilitator);
        it.with_review(Secrecy::Blind, ReviewState::Revealed).prepare(intent).err()
    }

    #[test]
    fn the_value_has_to_fit_the_scale_and_the_kind_of_decision() {
        assert_eq!(refusal(&agree(Decision::Agreed, Some("level3"))), None);
        assert_eq!(refusal(&agree(Decision::LeftOpen, None)), None);
        assert_eq!(refusal(&agree(Decision::Agreed, None)), Some(Refusal::AgreedWithoutValue));
        let left_open = agree(Decision::LeftOpen, Some("level3"));
        assert_eq!(refusal(&left_open), Some(Refusal::LeftOpenWithValue));
        let off_scale = refusal(&agree(Decision::Agreed, Some("level9")));
        assert!(matches!(off_scale, Some(Refusal::Answer(AnswerError::NoOption { .. }))));
    }

    #[test]
    fn dissent_is_refused_if_all_agreed() {
        let with_dissent = |decision| {
            let dissent = vec![(member(0), "Not at night".to_owned())];
            refusal(&Agree { dissent, ..agree(decision, Some("level3")) })
        };
        assert_eq!(with_dissent(Decision::Agreed), Some(Refusal::AgreedWithDissent));
        assert_eq!(with_dissent(Decision::Majority), None);
    }

    #[test]
    fn a_majority_needs_a_dissenter() {
        let majority = agree(Decision::Majority, Some("level3"));
        assert_eq!(refusal(&majority), Some(Refusal::MajorityWithoutDissent));
    }
}
