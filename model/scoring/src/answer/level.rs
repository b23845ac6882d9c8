//! The *level* of an answer: all of it that scores, without anything that its author typed.
//!
//! Some rules ask whether there is a reason or evidence. So a level keeps a placeholder for each
//! such text.
//!
//! **Invariant:** an answer and its level score the same.

use muster_base::ids::NodeId;

use super::{Answer, AnswerValue, evidence::Evidence};
use crate::framework::{Framework, NaRequirement, ProofKind};

/// Stands for a text that is stored elsewhere.
pub(crate) const PLACEHOLDER: &str = "…";

/// Minimum number of characters of a note that counts as proof.
pub(crate) const MIN_REASON_CHARS: usize = 5;

impl AnswerValue {
    /// Returns the open answer, or the reason why the question doesn't apply.
    pub fn text_mut(&mut self) -> Option<&mut String> {
        match self {
            Self::NotApplicable { reason: text } | Self::Text(text) => Some(text),
            Self::Option(_) | Self::DontKnow | Self::Number(_) => None,
        }
    }
}

impl Answer {
    /// Returns the level of this answer to `question`. It depends on the note only if a rule asks
    /// for one.
    #[must_use]
    pub fn to_level(&self, framework: &Framework, question: &NodeId) -> Self {
        let mut level = self.with_placeholders();
        if !framework.scores_note(question) {
            level.note.clear();
        }
        level
    }

    /// Returns the answer with a placeholder for each of its texts.
    #[must_use]
    pub fn with_placeholders(&self) -> Self {
        let mut value = self.value.clone();
        if let Some(text) = value.text_mut() {
            *text = PLACEHOLDER.repeat(usize::from(!text.trim().is_empty()));
        }
        let length = self.note.trim().chars().count();
        let note = PLACEHOLDER.repeat(if length < MIN_REASON_CHARS {
            length.min(1)
        } else {
            MIN_REASON_CHARS
        });
        Self {
            value,
            note,
            evidence: self.evidence.iter().map(Evidence::withheld).collect(),
            ..*self
        }
    }

    /// Empties the note and the value's text where they are placeholders.
    pub fn clear_placeholders(&mut self) {
        for text in self.value.text_mut().into_iter().chain([&mut self.note]) {
            if text.trim_start_matches(PLACEHOLDER).is_empty() {
                text.clear();
            }
        }
    }
}

impl Framework {
    /// Returns whether the score of `question` can depend on the presence of a note.
    fn scores_note(&self, question: &NodeId) -> bool {
        let Some(node) = self.node(question) else { return false };
        let options = self.scale_of(node).into_iter().flat_map(|it| &it.options);
        let mut conditions = options.flat_map(|it| &it.met_if);
        node.met_needs == Some(ProofKind::Reason)
            || node.na_needs == Some(NaRequirement::Reason)
            || conditions.any(|it| it.needs == ProofKind::Reason && node.tags.contains(&it.tag))
    }
}
