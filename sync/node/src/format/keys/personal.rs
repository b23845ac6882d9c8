//! The form in which a *personal key* travels: the key of one member's notes, or of their levels in
//! one review.

use muster_base::{
    encoding::to_postcard,
    ids::{EnvelopeId, KeyId, MemberId, ReviewId},
};
use muster_model::control::op::WrappedKey;
use serde::{Deserialize, Serialize};

use super::ContentKey;
use crate::format::encoding::decode_exact;

/// The content that a personal key seals.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Personal {
    Notes(MemberId),
    Levels(ReviewId, MemberId),
}

impl Personal {
    pub(crate) fn member(self) -> MemberId {
        let (Self::Notes(member) | Self::Levels(_, member)) = self;
        member
    }
}

/// The purpose of a personal key. Only a holder of the key can make its label; otherwise a member
/// could call any key their own, and would be sent a copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyLabel {
    pub key: KeyId,
    pub content: Personal,
    /// The operation that named its maker's current control key. Both keys are retired together.
    pub after: EnvelopeId,
    proof: [u8; 32],
}

impl KeyLabel {
    pub(crate) fn new(key: &ContentKey, content: Personal, after: EnvelopeId) -> Self {
        let mut hasher = blake3::Hasher::new_derive_key("muster key label v1");
        hasher.update(key.as_bytes()).update(&to_postcard(&(content, after)));
        Self { key: key.id(), content, after, proof: hasher.finalize().into() }
    }

    pub(crate) fn is_made_with(&self, key: &ContentKey) -> bool {
        *self == Self::new(key, self.content, self.after)
    }
}

/// Content of an [`EnvelopeKind::PersonalKey`](crate::format::envelope::EnvelopeKind::PersonalKey)
/// envelope.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PersonalKeyPayload {
    pub label: KeyLabel,
    /// Whether the author has just made the key, and will seal with it.
    pub is_new: bool,
    /// A group key, and the copy that is wrapped for it.
    pub for_group: Option<(KeyId, Vec<u8>)>,
    pub wraps: Vec<WrappedKey>,
}

impl PersonalKeyPayload {
    pub fn encode(&self) -> Vec<u8> {
        to_postcard(self)
    }

    /// Reads the bytes. Nothing may follow.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        decode_exact(bytes)
    }
}
