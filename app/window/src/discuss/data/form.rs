//! Form for the agreed answer of a question: what the group agreed on, and how.

use std::collections::BTreeMap;

use muster_model::{
    answer::AnswerValue,
    edit::Decision,
    framework::answer_check::AnswerError,
    ids::{MemberId, OptionId},
    intent::{Agree, EditPlan, Intent as _, IntentContext},
    refusal::Refusal,
    workspace::Review,
};
use muster_view::{
    review::discussion::decision_with_dissent,
    text::{i18n::tr, refusal},
};
use serde::{Deserialize, Serialize};

use super::AgreeCard;

/// The answer that the group agrees on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AgreementChoice {
    /// A level.
    Level(OptionId),
    /// The question doesn't apply; the reason explains why.
    NotApplicable,
}

/// Input for an agreed answer. Nothing is preselected.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgreementForm {
    /// The agreed answer.
    pub choice: Option<AgreementChoice>,
    /// Whether the facilitator decides, whoever disagrees; `None` until the user says so. See [`Self::decides_alone`].
    pub is_decided_alone: Option<bool>,
    pub reason: String,
    /// Dissent: members with their reasons.
    pub dissent: BTreeMap<MemberId, String>,
}

impl AgreementForm {
    /// Returns whether the facilitator decides. After interviews that is the default.
    pub fn decides_alone(&self, card: &AgreeCard) -> bool {
        self.is_decided_alone.unwrap_or(card.is_from_interviews)
    }

    /// Switches between a decision of the facilitator and one of the group.
    pub fn switch_decider(&mut self, card: &AgreeCard) {
        let is_alone = !self.decides_alone(card);
        self.is_decided_alone = (is_alone != card.is_from_interviews).then_some(is_alone);
    }

    /// Returns the intent that records the form. The kind of decision follows from the dissent. Without a choice, it
    /// leaves the question undecided.
    pub fn intent(&self, review: &Review, card: &AgreeCard) -> Agree {
        let value = self.choice.clone().map(|it| match it {
            AgreementChoice::Level(option) => AnswerValue::Option(option),
            AgreementChoice::NotApplicable => {
                AnswerValue::NotApplicable { reason: self.reason.clone() }
            }
        });
        // Dissent that was ticked for another level is no longer shown, so it isn't recorded either.
        let shown = self.choice.as_ref().map(|it| card.dissenters(it)).unwrap_or_default();
        let dissent: Vec<_> = shown
            .iter()
            .filter_map(|it| Some((it.id, self.dissent.get(&it.id)?.clone())))
            .collect();
        let decision = match &value {
            None => Decision::LeftOpen,
            Some(_) if self.decides_alone(card) => Decision::Facilitator,
            Some(_) => decision_with_dissent(review, dissent.len()),
        };
        let (question, reason) = (card.id.clone(), self.reason.clone());
        Agree { review: review.id, question, value, decision, reason, dissent }
    }

    /// Returns the plan that records the form, or a sentence about what is still missing.
    pub fn plan(
        &self,
        context: &IntentContext<'_>,
        review: &Review,
        card: &AgreeCard,
    ) -> Result<EditPlan, String> {
        self.intent(review, card).plan(context).map_err(|it| {
            // The usual sentence names the question by its id.
            if matches!(it, Refusal::Answer(AnswerError::NoReason(_))) {
                return tr!("agree-lacks-na-reason").to_owned();
            }
            refusal::headline(&it)
        })
    }

    /// Returns whether anything was chosen or typed.
    pub fn is_begun(&self) -> bool {
        *self != Self::default()
    }
}
