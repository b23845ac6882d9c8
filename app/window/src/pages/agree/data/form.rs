//! Form for the agreed answer of a question: what the group agreed on, and how.

use super::{AgreeCard, AgreePlace};

use std::collections::BTreeMap;

use muster_model::{
    answer::AnswerValue,
    edit::Decision,
    framework::answer_check::AnswerError,
    ids::{MemberId, OptionId},
    intent::{Agree, EditPlan, Intent as _, IntentContext},
    refusal::Refusal,
};
use muster_view::text::{i18n::tr, refusal};
use serde::{Deserialize, Serialize};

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
    /// Kind of decision.
    pub kind: Option<Decision>,
    pub reason: String,
    /// Dissent: members with their reasons.
    pub dissent: BTreeMap<MemberId, String>,
}

impl AgreementForm {
    /// Chooses an answer. Clears the kind of decision if it was “left open”, which doesn't allow an answer.
    pub fn choose(&mut self, choice: AgreementChoice) {
        self.choice = Some(choice);
        if self.kind == Some(Decision::LeftOpen) {
            self.kind = None;
        }
    }

    /// Returns the intent to record the form; `None` until the kind of decision is chosen.
    fn intent(&self, place: &AgreePlace, card: &AgreeCard) -> Option<Agree> {
        let (decision, reason) = (self.kind?, self.reason.clone());
        // A question that is left open has no answer, even if one was chosen in the form.
        let value = match self.choice.clone().filter(|_| decision != Decision::LeftOpen) {
            Some(AgreementChoice::Level(option)) => Some(AnswerValue::Option(option)),
            Some(AgreementChoice::NotApplicable) => {
                Some(AnswerValue::NotApplicable { reason: reason.clone() })
            }
            None => None,
        };
        // Dissent that was ticked for another level is no longer shown, so it isn't recorded either.
        let shown = self.choice.as_ref().map(|it| card.dissenters(it)).unwrap_or_default();
        let dissent = shown
            .iter()
            .filter_map(|it| Some((it.id, self.dissent.get(&it.id)?.clone())))
            .collect();
        Some(Agree {
            review: place.review,
            question: place.question.clone(),
            value,
            decision,
            reason,
            dissent,
        })
    }

    /// Returns the plan that records the form, or a sentence about what is still missing.
    pub fn plan(
        &self,
        context: &IntentContext<'_>,
        place: &AgreePlace,
        card: &AgreeCard,
    ) -> Result<EditPlan, String> {
        let no_kind =
            if self.choice.is_some() { tr!("agree-lacks-kind") } else { tr!("agree-lacks-both") };
        self.intent(place, card).ok_or(no_kind)?.plan(context).map_err(|it| {
            // The usual sentence names the question by its id.
            if matches!(it, Refusal::Answer(AnswerError::NoReason(_))) {
                return tr!("agree-lacks-na-reason").to_owned();
            }
            refusal::headline(&it)
        })
    }

    /// Returns whether the agreed answer that is chosen needs a reason and has none.
    pub fn lacks_reason(
        &self,
        context: &IntentContext<'_>,
        place: &AgreePlace,
        card: &AgreeCard,
    ) -> bool {
        let refusal = self.intent(place, card).and_then(|it| it.plan(context).err());
        matches!(
            refusal,
            Some(Refusal::DecisionWithoutReason | Refusal::Answer(AnswerError::NoReason(_)))
        )
    }

    /// Returns whether anything was chosen or typed.
    pub fn is_begun(&self) -> bool {
        *self != Self::default()
    }
}
