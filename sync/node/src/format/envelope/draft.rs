//! The stored form of a [`Draft`]. It is kept among the [unsent edits](super::unsent), and never
//! put into an envelope.

use muster_base::{
    ids::{EditId, NodeId, ReviewId, StreamId},
    time::Timestamp,
};
use muster_model::snapshot::{drafts::Draft, warning::EnvelopeFlaw};
use serde::{Deserialize, Serialize};

use super::{EnvelopeKind, SealedEnvelope, unsent};
use crate::format::keys::identity::Identity;

/// The stream in the header of such a record. Those of documents are hashes.
const DRAFTS: StreamId = StreamId::from_bytes([0xdd; 16]);

/// A draft, or the statement that earlier ones are gone. The search through a damaged log finds
/// deleted records too.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct DraftRecord {
    pub(crate) review: ReviewId,
    /// `None` stands for all questions.
    pub(crate) question: Option<NodeId>,
    pub(crate) draft: Option<Draft>,
    /// The edit of the sent answer that the user had before them.
    pub(crate) base: Option<EditId>,
    /// Later than that of every earlier record, even if the clock was set back.
    pub(crate) at: Timestamp,
}

impl DraftRecord {
    pub(crate) fn replaces(&self, other: &Self) -> bool {
        self.review == other.review
            && self.at > other.at
            && (self.question.is_none() || self.question == other.question)
    }

    /// Encrypts it for the device of `identity`. `nonce` is random and never used twice.
    pub(crate) fn seal(
        &self,
        identity: &Identity,
        nonce: [u8; 24],
    ) -> Result<Vec<u8>, EnvelopeFlaw> {
        let header = unsent::local_header(DRAFTS, EnvelopeKind::FreeText, nonce);
        unsent::seal_locally(self, &header, identity.signer(), &identity.local_key())
    }

    pub(crate) fn open(record: &[u8], identity: &Identity) -> Result<Self, EnvelopeFlaw> {
        unsent::open_locally(record, &identity.local_key()).map(|(_, it)| it)
    }
}

/// Returns whether `record` holds a draft of any device.
pub(crate) fn is_draft(record: &[u8]) -> bool {
    SealedEnvelope::parse(record).is_ok_and(|it| it.header().stream == DRAFTS)
}
