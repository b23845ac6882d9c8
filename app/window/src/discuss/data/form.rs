//! Form for the agreed answer of a question: what the group agreed on, and how.

use std::collections::BTreeMap;

use muster_base::ids::{MemberId, OptionId};
use muster_core::{
    discuss::discussion::decision_with_dissent,
    text::i18n::tr,
    use_case::{CaseContext, CaseError, Prepared},
};
use muster_model::{review::Agree, rights::refusal::Refusal, snapshot::Review};
use muster_scoring::answer::{AnswerValue, check::AnswerError, judgement::Decision};
use muster_sync::node::command::CommandError;
use serde::{Deserialize, Serialize};

use super::AgreeCard;
use crate::task::case_advice;

/// The answer that the group agrees on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AgreementChoice {
    /// A level.
    Level(OptionId),
    /// The question doesn't apply; the reason explains why.
    NotApplicable,
}

/// Input for an agreed answer. No level is preselected.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgreementForm {
    /// The agreed answer.
    pub choice: Option<AgreementChoice>,
    pub reason: String,
    /// Dissent: members with their reasons.
    pub dissent: BTreeMap<MemberId, String>,
}

impl AgreementForm {
    /// Returns the form before any input: empty, with the level and reason that stand from an
    /// earlier review, or with the reason that was given for an exclusion.
    pub fn proposed(card: &AgreeCard) -> Self {
        let Some(reason) = card.exclusion_reason.clone() else {
            let Some(level) = card.standing_level.clone() else { return Self::default() };
            let reason = card.standing_reason.clone();
            return Self { choice: Some(AgreementChoice::Level(level)), reason, ..Self::default() };
        };
        Self { choice: Some(AgreementChoice::NotApplicable), reason, ..Self::default() }
    }

    /// Changes the choice. A proposed reason isn't kept for any other outcome.
    pub fn choose(&mut self, card: &AgreeCard, choice: Option<AgreementChoice>) {
        let proposed = Self::proposed(card);
        if self.reason == proposed.reason && choice != proposed.choice {
            self.reason.clear();
        }
        self.choice = choice;
    }

    /// Returns the chosen answer.
    pub fn value(&self) -> Option<AnswerValue> {
        self.choice.clone().map(|it| match it {
            AgreementChoice::Level(option) => AnswerValue::Option(option),
            AgreementChoice::NotApplicable => {
                AnswerValue::NotApplicable { reason: self.reason.clone() }
            }
        })
    }

    /// Returns the intent that records the form. The kind of decision follows from the dissent.
    /// Without a choice, it leaves the question undecided.
    pub fn intent(&self, review: &Review, card: &AgreeCard) -> Agree {
        let value = self.value();
        // Dissent that was ticked for another level is no longer shown, so it isn't recorded
        // either.
        let shown = self.choice.as_ref().map_or_default(|it| card.dissenters(it));
        let dissent: Vec<_> = shown
            .iter()
            .filter_map(|it| Some((it.id, self.dissent.get(&it.id)?.clone())))
            .collect();
        let decision = match &value {
            None => Decision::LeftOpen,
            Some(_) => decision_with_dissent(review, &card.id, dissent.len()),
        };
        let question = card.id.clone();
        let reason = self.reason.clone();
        Agree { review: review.id, question, value, decision, reason, dissent }
    }

    /// Returns the use case that records the form, or a sentence about what is still missing.
    pub fn prepare(
        &self,
        context: CaseContext<'_>,
        review: &Review,
        card: &AgreeCard,
    ) -> Result<Prepared, String> {
        Prepared::of_intent(&self.intent(review, card), context).map_err(|err| {
            // The usual sentence names the question by its id.
            if matches!(
                err,
                CaseError::Node(CommandError::Refused(Refusal::Answer(AnswerError::NoReason(_))))
            ) {
                return tr!("agree-lacks-na-reason").to_owned();
            }
            case_advice(err).headline
        })
    }

    /// Returns whether anything was chosen or typed.
    pub fn is_begun(&self) -> bool {
        *self != Self::default()
    }
}
