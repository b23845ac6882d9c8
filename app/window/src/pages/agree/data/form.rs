//! Form for the agreed answer of a question: what the group agreed on, and how.

use std::collections::BTreeMap;

use muster_model::{
    answer::AnswerValue,
    edit::{Agreement, Decision},
    ids::{MemberId, NodeId, OptionId},
    workspace::Review,
};
use muster_view::text::i18n::tr;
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

    /// Returns the agreement to record, or a sentence about what is still missing.
    pub fn agreement(&self, review: &Review, question: &NodeId) -> Result<Agreement, &'static str> {
        let Some(decision) = self.kind else {
            return Err(match self.choice {
                None => tr!("agree-lacks-both"),
                Some(_) => tr!("agree-lacks-kind"),
            });
        };
        let reason = self.reason.trim().to_owned();
        let value = match &self.choice {
            // A question that is left open has no answer, even if one was chosen in the form.
            _ if decision == Decision::LeftOpen => None,
            Some(AgreementChoice::Level(option)) => Some(AnswerValue::Option(option.clone())),
            Some(AgreementChoice::NotApplicable) if reason.is_empty() => {
                return Err(tr!("agree-lacks-na-reason"));
            }
            Some(AgreementChoice::NotApplicable) => {
                Some(AnswerValue::NotApplicable { reason: reason.clone() })
            }
            None => return Err(tr!("agree-lacks-level")),
        };
        if decision == Decision::Facilitator && reason.is_empty() {
            return Err(tr!("agree-lacks-reason"));
        }
        let dissent = self.dissent.iter().map(|(who, it)| (*who, it.trim().to_owned())).collect();
        let based_on = review.current_answers(question);
        Ok(Agreement { value, decision, reason, dissent, based_on })
    }

    /// Returns whether the agreed answer that is chosen needs a reason and has none.
    pub fn lacks_reason(&self) -> bool {
        let needs_reason = match &self.choice {
            None => false,
            Some(AgreementChoice::NotApplicable) => {
                self.kind.is_some_and(|it| it != Decision::LeftOpen)
            }
            Some(AgreementChoice::Level(_)) => self.kind == Some(Decision::Facilitator),
        };
        needs_reason && self.reason.trim().is_empty()
    }

    /// Returns whether anything was chosen or typed.
    pub fn is_begun(&self) -> bool {
        *self != Self::default()
    }
}
