//! Agreed answers, and the other decisions that a group shares.

use muster_base::ids::{EditId, MemberId, NodeId};
use muster_scoring::answer::{AnswerValue, judgement::Decision, setting::Setting};

/// A decision of the group, stored in the assessment's dossier.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SharedDecision {
    /// The agreed answer to a question.
    Agreed {
        question: NodeId,
        /// The agreed answer; `None` takes it back.
        agreed: Option<Agreement>,
    },
    /// A setting of the review.
    Set(Setting),
}

/// The agreed answer of a group to a question.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
pub struct Agreement {
    /// The answer; `None` when it was left open.
    pub value: Option<AnswerValue>,
    /// Way in which the group decided.
    pub decision: Decision,
    pub reason: String,
    /// Members who disagree, with their statements.
    pub dissent: Vec<(MemberId, String)>,
    /// The members' answers it was based on: member, and edit that wrote the answer. Empty if
    /// nobody had answered.
    pub based_on: Vec<(MemberId, EditId)>,
}

impl Agreement {
    /// Returns whether both are equal, ignoring the answers that they were based on.
    pub fn is_same_outcome(&self, other: &Self) -> bool {
        let Self { value, decision, reason, dissent, .. } = self;
        (value, decision, reason, dissent)
            == (&other.value, &other.decision, &other.reason, &other.dissent)
    }
}
