//! The stored form of an *unsent edit*: one that is on this device's disk, and in no envelope yet.
//!
//! It has the layout of a record, so that the search through a damaged log finds it too. It is
//! encrypted under the local key, and signed for [`NO_WORKSPACE`], so no replica takes it for an
//! envelope.

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, InviteId, ReviewId, StreamId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    content::free_text::Text,
    snapshot::{views::DocumentChange, warning::EnvelopeFlaw},
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use zeroize::Zeroizing;

use super::{
    EnvelopeHeader, EnvelopeKind, HeaderFields, NO_PREV, SealedEnvelope, VerifiedEnvelope,
    seal_envelope,
};
use crate::format::{
    encoding::decode_exact,
    keys::{LocalKey, identity::Signer},
};

/// An id that no workspace has, because theirs are hashes.
const NO_WORKSPACE: WorkspaceId = WorkspaceId::from_bytes([0xff; 32]);

/// An edit with all that is needed to put it into an envelope, whatever happens to the control
/// history meanwhile.
#[derive(Serialize, Deserialize)]
pub(crate) struct EditToSend {
    /// The review whose lane it changes; `None` for a dossier.
    pub(crate) review: Option<ReviewId>,
    /// The invitation from which the author's keys derive, if the author is a stand-in device.
    pub(crate) guest_invite: Option<InviteId>,
    /// The key that was current when it was written. It is used if the author can't get a newer
    /// one.
    pub(crate) key: [u8; 32],
    pub(crate) at: Timestamp,
    #[serde(with = "serde_bytes")]
    pub(crate) bytes: Vec<u8>,
    /// Whether `bytes` are a piece of free text. The header of the record stores that.
    #[serde(skip)]
    pub(crate) is_text: bool,
}

/// An unsent edit that was read from its record.
pub(crate) struct UnsentEdit {
    /// The [`record_id`], which stands for the id of an envelope.
    pub(crate) id: EnvelopeId,
    pub(crate) author: DeviceId,
    pub(crate) stream: StreamId,
    pub(crate) edit: EditToSend,
}

impl Drop for EditToSend {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.key);
    }
}

impl EditToSend {
    pub(crate) fn kind(&self) -> EnvelopeKind {
        if self.is_text {
            EnvelopeKind::FreeText
        } else if self.review.is_some() {
            EnvelopeKind::Lane
        } else {
            EnvelopeKind::Dossier
        }
    }

    /// Returns its record. `nonce` is random and never used twice.
    pub(crate) fn to_record(
        &self,
        author: &Signer,
        stream: StreamId,
        key: &LocalKey,
        nonce: [u8; 24],
    ) -> Result<Vec<u8>, EnvelopeFlaw> {
        seal_locally(self, &local_header(stream, self.kind(), nonce), author, key)
    }
}

pub(super) fn local_header(stream: StreamId, kind: EnvelopeKind, nonce: [u8; 24]) -> HeaderFields {
    HeaderFields { seq: 1, prev: NO_PREV, stream, kind, nonce }
}

pub(super) fn seal_locally(
    content: &impl Serialize,
    header: &HeaderFields,
    author: &Signer,
    key: &LocalKey,
) -> Result<Vec<u8>, EnvelopeFlaw> {
    let payload = Zeroizing::new(to_postcard(content));
    Ok(seal_envelope(author, Some(NO_WORKSPACE), header, &key.unsent_edit_key(), &payload)?
        .record()
        .to_vec())
}

pub(super) fn open_locally<T: DeserializeOwned>(
    record: &[u8],
    key: &LocalKey,
) -> Result<(EnvelopeHeader, T), EnvelopeFlaw> {
    let verified = verify(record)?;
    let payload = Zeroizing::new(verified.open_payload(&key.unsent_edit_key())?);
    Ok((*verified.header(), decode_exact(&payload).ok_or(EnvelopeFlaw::Damaged)?))
}

impl UnsentEdit {
    /// Reads `record`. Fails unless the device with the local `key` wrote it.
    pub(crate) fn open(record: &[u8], key: &LocalKey) -> Result<Self, EnvelopeFlaw> {
        let (EnvelopeHeader { author, stream, kind, .. }, mut edit) =
            open_locally::<EditToSend>(record, key)?;
        edit.is_text = kind == EnvelopeKind::FreeText;
        Ok(Self { id: record_id(record), author, stream, edit })
    }

    /// Returns the text, unless it is an edit of a lane or dossier.
    pub(crate) fn to_text(&self) -> Option<Text> {
        if self.edit.is_text {
            Text::decode(self.stream, self.author, &self.edit.bytes)
        } else {
            None
        }
    }

    pub(crate) fn to_change(&self) -> DocumentChange {
        DocumentChange::decode(self.id, self.author, self.stream, None, &self.edit.bytes)
    }
}

/// Returns the id under which the record of an unsent edit is stored.
pub(crate) fn record_id(record: &[u8]) -> EnvelopeId {
    EnvelopeId::from_bytes(blake3::derive_key("muster unsent edit v1", record))
}

/// Returns whether `record` holds an unsent edit of any device.
pub(crate) fn is_unsent(record: &[u8]) -> bool {
    verify(record).is_ok()
}

fn verify(record: &[u8]) -> Result<VerifiedEnvelope, EnvelopeFlaw> {
    let sealed = SealedEnvelope::parse(record)?;
    // This spares checking the signatures of nearly all envelopes.
    if sealed.header().seq == 1 { sealed.verify(NO_WORKSPACE) } else { Err(EnvelopeFlaw::Damaged) }
}
