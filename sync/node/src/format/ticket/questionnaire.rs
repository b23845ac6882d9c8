//! The part of a ticket with which its holder answers before they are admitted.

use std::sync::Arc;

use muster_base::{
    ids::{DeviceId, FrameworkHash, KeyId, NodeId, ReviewId},
    time::Date,
};
use muster_model::control::op::Secrecy;
use muster_scoring::framework::{self, Framework, Node};
use serde::{Deserialize, Serialize};

/// A review, as an invited person needs it. It contains no secret key and no answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Questionnaire {
    pub review: ReviewId,
    /// Title of the review.
    pub title: String,
    /// Title of the assessment.
    pub assessment: String,
    pub scope: String,
    pub secrecy: Secrecy,
    pub due: Option<Date>,
    pub framework: FrameworkHash,
    pub pack: PackSource,
    /// One bit for each question of the framework, the lowest first. It is set if the question is
    /// asked.
    pub asked: Vec<u8>,
    /// The first device of a known person, from which their member id derives.
    pub first_device: Option<DeviceId>,
    /// The facilitators' group key, for which the reply is sealed.
    pub group_key: KeyId,
    /// The public half of that key, as an age recipient.
    pub group_recipient: String,
}

/// The place where an invited device finds the framework.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PackSource {
    /// It arrives with the admission, because it is too large for a ticket.
    Withheld,
    /// It is the shipped pack with this id.
    Shipped(String),
    /// The payloads of its envelopes.
    Parts(Vec<Vec<u8>>),
}

impl Questionnaire {
    pub(super) fn is_answerable(&self) -> bool {
        matches!(self.pack, PackSource::Parts(_)) || self.shipped_framework().is_some()
    }

    /// Returns the shipped pack that it names, unless this program lacks that edition.
    pub(crate) fn shipped_framework(&self) -> Option<Arc<Framework>> {
        let PackSource::Shipped(id) = &self.pack else { return None };
        framework::shipped_framework(id).filter(|it| it.hash() == self.framework)
    }

    /// Returns the value of [`Self::asked`] for `questions`.
    pub(crate) fn encode_asked(framework: &Framework, questions: &[&Node]) -> Vec<u8> {
        let bit = |node: &Node| u8::from(questions.iter().any(|it| it.id == node.id));
        let byte = |nodes: &[&Node]| nodes.iter().rfold(0, |byte, node| (byte << 1) | bit(node));
        framework.questions().chunks(8).map(byte).collect()
    }

    /// Returns the questions of `framework` that are asked.
    pub fn asked_questions(&self, framework: &Framework) -> Vec<NodeId> {
        let bits = self.asked.iter().flat_map(|byte| (0..8).map(move |it| (byte >> it) & 1 == 1));
        let questions = framework.questions().into_iter().zip(bits);
        questions.filter(|(_, is_asked)| *is_asked).map(|(it, _)| it.id.clone()).collect()
    }
}
