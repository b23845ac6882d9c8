//! Recording and withdrawing agreed answers, and commenting on questions.

use super::{Caution, EditPlan, Intent, IntentContext, check_answer};
use crate::{
    answer::{Answer, AnswerValue},
    answer_patch::trimmed,
    disagreement::Disagreement,
    edit::{Agreement, Decision, Edit},
    ids::{MemberId, NodeId, OptionId, ReviewId},
    plan,
    refusal::{LimitedText, Refusal},
    rights::Permission,
    workspace::Review,
};

/// Records the answer that the group agreed on. Each member's own answer stays as it is.
///
/// # Errors
///
/// - the refusals of [`Permission::Agree`]
/// - [`Refusal::LeftOpenWithValue`] or [`Refusal::AgreedWithoutValue`] if the value contradicts the decision
/// - [`Refusal::Answer`] if the value doesn't fit the question
/// - [`Refusal::DecisionWithoutReason`] if a facilitator decides without a reason
/// - [`Refusal::AgreedWithDissent`] or [`Refusal::MajorityWithoutDissent`] if the dissent contradicts the decision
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
    /// Required for a facilitator's decision. If it is blank, the reason of “not applicable” is used.
    pub reason: String,
    /// Members who disagree, with their statements. Empty if all agreed, and not empty for a majority.
    pub dissent: Vec<(MemberId, String)>,
}

impl Agree {
    /// Returns the agreed answer as it is recorded in `review`: with trimmed texts, and the answers that it is based on.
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
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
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
        if self.decision == Decision::Facilitator && agreement.reason.is_empty() {
            return Err(Refusal::DecisionWithoutReason);
        }
        if self.decision == Decision::Agreed && !agreement.dissent.is_empty() {
            return Err(Refusal::AgreedWithDissent);
        }
        if self.decision == Decision::Majority && agreement.dissent.is_empty() {
            return Err(Refusal::MajorityWithoutDissent);
        }
        agreement.check_lengths()?;
        let agreed = vec![(self.question.clone(), Some(agreement))];
        Ok(EditPlan::new(context, vec![Edit::Agree { review: self.review, agreed }]))
    }
}

impl Agreement {
    /// Refuses a reason or a statement of dissent with more than [`plan::MAX_TEXT`] characters.
    pub fn check_lengths(&self) -> Result<(), Refusal> {
        LimitedText::Reason.check_length(&self.reason, plan::MAX_TEXT)?;
        let mut statements = self.dissent.iter().map(|(_, it)| it);
        statements.try_for_each(|it| LimitedText::Dissent.check_length(it, plan::MAX_TEXT))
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
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let Self { review, question } = self.clone();
        context.workspace.may(Permission::Agree(review))?;
        let board = &context.workspace.review(review)?.board;
        if !board.agreed.contains_key(&question) && !board.conflicts.contains_key(&question) {
            return Ok(EditPlan::default());
        }
        Ok(EditPlan::new(context, vec![Edit::Agree { review, agreed: vec![(question, None)] }]))
    }
}

/// Records all [unanimous answers](Review::unanimous_answers) of a review as agreed, in one change.
///
/// # Errors
///
/// The refusals of [`Permission::Agree`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AgreeOnUnanimous(pub ReviewId);

impl Intent for AgreeOnUnanimous {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        context.workspace.may(Permission::Agree(self.0))?;
        let review = context.workspace.review(self.0)?;
        let agreement = |(question, level): (&NodeId, &OptionId)| {
            let agreement = Agreement {
                value: Some(AnswerValue::Option(level.clone())),
                decision: Decision::Agreed,
                reason: String::new(),
                dissent: Vec::new(),
                based_on: review.current_answers(question),
            };
            (question.clone(), Some(agreement))
        };
        let agreed: Vec<_> = review.unanimous_answers().into_iter().map(agreement).collect();
        if agreed.is_empty() {
            return Ok(EditPlan::default());
        }
        Ok(EditPlan::new(context, vec![Edit::Agree { review: self.0, agreed }]))
    }
}

impl Review {
    /// Returns the questions without an agreed answer for which at least two members chose the same level and no answer
    /// differs, each with that level.
    pub fn unanimous_answers(&self) -> Vec<(&NodeId, &OptionId)> {
        let answered = self.disagreements.iter();
        let undecided = answered.filter(|it| !self.board.agreed.contains_key(&it.question));
        undecided.filter_map(|it| Some((&it.question, self.common_level(it)?))).collect()
    }

    fn common_level<'a>(&self, answers: &'a Disagreement) -> Option<&'a OptionId> {
        let (first, rest) = answers.choices.split_first()?;
        // Late answers aren't among the choices, but may differ from them.
        let members = self.lanes.keys();
        let current = members.filter(|it| self.answer_of(**it, &answers.question).is_some());
        let is_unanimous = !rest.is_empty()
            && answers.without_level() == 0
            && rest.iter().all(|it| it.option == first.option)
            && current.count() == answers.choices.len();
        is_unanimous.then_some(&first.option)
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
    /// Text of 1 to [`plan::MAX_TEXT`] characters, after trimming.
    pub text: String,
}

impl Intent for CommentOnQuestion {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let (review, question) = (self.review, self.question.clone());
        context.workspace.may(Permission::Comment(review))?;
        let text = self.text.trim().to_owned();
        plan::check_comment(&text)?;
        let expects_secrecy =
            context.workspace.review(review)?.is_secret() && !context.workspace.is_alone();
        Ok(EditPlan::new(context, vec![Edit::Comment { review, question, text }])
            .with_cautions(expects_secrecy.then_some(Caution::CommentIsShared)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::op::{Role, Secrecy},
        framework::answer_check::AnswerError,
        intent::tests::{REVIEW, TestWorkspace, member},
        workspace::ReviewState,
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
        it.with_review(Secrecy::Blind, ReviewState::Revealed).plan(intent).err()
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
    fn a_decision_for_others_needs_a_reason() {
        let decided = agree(Decision::Facilitator, Some("level3"));
        assert_eq!(refusal(&decided), Some(Refusal::DecisionWithoutReason));
        assert_eq!(refusal(&Agree { reason: "Untested".to_owned(), ..decided.clone() }), None);
        let value = Some(AnswerValue::NotApplicable { reason: "No ships".to_owned() });
        assert_eq!(refusal(&Agree { value, ..decided }), None);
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
