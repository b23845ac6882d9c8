//! Envelopes, the only unit that is stored, exchanged and carried. Each is encrypted with a content
//! key and signed by a device.
//!
//! Stages of trust are types: a [`SealedEnvelope`] only has the format of an envelope; a
//! [`VerifiedEnvelope`] was signed by its author for this workspace; the result of
//! [`VerifiedEnvelope::open_payload`] was encrypted by a holder of the key.
//!
//! ```text
//! head   = ver:1 | author:32 | seq:4 | prev:32 | stream:16 | kind:1 | key:32 | nonce:24
//! ct     = XChaCha20-Poly1305(key, nonce, payload | 0x80 | zeros to a multiple of 256, aad = head)
//! digest = BLAKE3 derive_key("muster envelope content v1", ct)
//! id     = BLAKE3 derive_key("muster envelope v1", workspace | head | digest)    workspace = zeros for the genesis
//! sig    = Ed25519(author, id)
//! record = len:4 | check:8 | head | ct | sig:64         len of what follows check; check = BLAKE3(of that)[..8]
//! bare   = len:4 | check:8 | head | digest:32 | sig:64  an envelope whose content was erased
//! ```
//!
//! Numbers are big-endian. The *genesis* is the first envelope of a workspace; its id is the
//! workspace's id. A bare record has the same id and signature as the complete one, so the chain of
//! its author's envelopes stays verifiable.
//!
//! The payloads of lanes, dossiers and packs are compressed before they are padded.
//!
//! **Invariant:** envelopes are never encoded again: the signed bytes are stored and sent.

use std::{fmt, sync::Arc};

use muster_base::{
    ids::{DeviceId, EnvelopeId, KeyId, StreamId, WorkspaceId},
    work,
};
use muster_model::snapshot::warning::EnvelopeFlaw;

use crate::format::{
    crypto_provider::{CryptoProvider, SystemCrypto},
    keys::{ContentKey, LocalKey, identity::Signer},
};

mod bytes;
pub(crate) mod compression;
pub(crate) mod draft;
pub mod edit_list;
pub(crate) mod unsent;

use bytes::RecordParts;
pub use bytes::{BARE_RECORD, MAX_PAYLOAD, MAX_RECORD, MIN_RECORD};
pub(crate) use bytes::{is_intact, record_len};

/// Kind of an envelope's payload. It is readable without a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EnvelopeKind {
    /// An operation of the control history.
    Control,
    /// Edits of one respondent's answers.
    Lane,
    /// Edits of an assessment's shared decisions.
    Dossier,
    /// Copies and links of control keys and group keys.
    Keys,
    /// A part of a framework pack.
    Pack,
    /// One piece of a person's free text.
    FreeText,
    /// Copies of the key of one member's notes or levels.
    PersonalKey,
    /// The submission and the keys of an invited person, sealed with the facilitators' group key.
    Reply,
    /// Kind of a newer version. It is stored and passed on, not interpreted.
    Other(u8),
}

impl EnvelopeKind {
    /// Reads the kind in a header. Unknown numbers are kept as [`Self::Other`].
    pub const fn from_byte(byte: u8) -> Self {
        match byte {
            0 => Self::Control,
            1 => Self::Lane,
            2 => Self::Dossier,
            3 => Self::Keys,
            4 => Self::Pack,
            5 => Self::FreeText,
            6 => Self::PersonalKey,
            7 => Self::Reply,
            other => Self::Other(other),
        }
    }

    /// Returns the number in the header. These numbers are part of the format.
    pub const fn to_byte(self) -> u8 {
        match self {
            Self::Control => 0,
            Self::Lane => 1,
            Self::Dossier => 2,
            Self::Keys => 3,
            Self::Pack => 4,
            Self::FreeText => 5,
            Self::PersonalKey => 6,
            Self::Reply => 7,
            Self::Other(byte) => byte,
        }
    }

    /// Returns whether envelopes of this kind carry the control history or its keys.
    pub const fn is_control(self) -> bool {
        matches!(self, Self::Control | Self::Keys)
    }

    /// Returns whether an envelope of this kind can lose its content. So no order can delete a
    /// level.
    pub const fn may_be_bare(self) -> bool {
        matches!(self, Self::FreeText)
    }
}

/// Unencrypted header of an envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EnvelopeHeader {
    /// The device that signed it. Its id is the public key that checks the signature.
    pub author: DeviceId,
    /// Its place among the author's envelopes, from 1.
    pub seq: u32,
    /// The author's envelope before it; zeros for the first.
    pub prev: EnvelopeId,
    /// Document or log that it belongs to.
    pub stream: StreamId,
    pub kind: EnvelopeKind,
    /// The key it is sealed with.
    pub key: KeyId,
    /// Random nonce of the cipher; never used twice with one key.
    pub nonce: [u8; 24],
}

/// `prev` of an author's first envelope.
pub const NO_PREV: EnvelopeId = EnvelopeId::from_bytes([0; 32]);

/// Envelope whose format is valid and whose signature isn't verified yet.
#[derive(Clone, PartialEq, Eq)]
pub struct SealedEnvelope {
    /// Returns the header, whose claims aren't verified yet.
    header: EnvelopeHeader,
    /// Returns the bytes from which it was parsed.
    record: Arc<[u8]>,
}

impl SealedEnvelope {
    /// Reads one record; nothing may follow.
    pub fn parse(record: &[u8]) -> Result<Self, EnvelopeFlaw> {
        if !is_intact(record) {
            return Err(EnvelopeFlaw::Damaged);
        }
        Ok(Self { header: bytes::read_header(record)?, record: record.into() })
    }

    pub fn header(&self) -> &EnvelopeHeader {
        &self.header
    }

    /// Returns whether its content was removed.
    pub fn is_bare(&self) -> bool {
        self.record.len() == BARE_RECORD
    }

    pub fn record(&self) -> &[u8] {
        &self.record
    }

    /// Checks that its author signed it for `workspace`.
    pub fn verify(self, workspace: WorkspaceId) -> Result<VerifiedEnvelope, EnvelopeFlaw> {
        self.verify_with(&SystemCrypto, workspace)
    }

    /// Checks like [`Self::verify`], with `crypto`.
    pub fn verify_with(
        self,
        crypto: &dyn CryptoProvider,
        workspace: WorkspaceId,
    ) -> Result<VerifiedEnvelope, EnvelopeFlaw> {
        let author = self.header.author;
        let envelope = self.identify(workspace).ok_or(EnvelopeFlaw::Damaged)?;
        let parts = RecordParts::of_record(envelope.record()).ok_or(EnvelopeFlaw::Damaged)?;
        if crypto.verify_signature(&author, envelope.id.as_bytes(), parts.signature) {
            Ok(envelope)
        } else {
            Err(EnvelopeFlaw::BadSignature)
        }
    }

    /// Returns whether it could be the genesis of a workspace.
    fn may_be_first(&self) -> bool {
        self.header.seq == 1 && self.header.kind == EnvelopeKind::Control
    }

    /// Computes its id in `workspace`, without checking the signature.
    fn identify(self, workspace: WorkspaceId) -> Option<VerifiedEnvelope> {
        let parts = RecordParts::of_record(&self.record)?;
        // The first envelope gives the workspace its id, so its own id is computed without one.
        let genesis_id = EnvelopeId::from_bytes(*workspace.as_bytes());
        let is_genesis = self.may_be_first() && envelope_id(None, &parts) == genesis_id;
        let id = if is_genesis { genesis_id } else { envelope_id(Some(workspace), &parts) };
        Some(VerifiedEnvelope { sealed: self, id, workspace })
    }
}

impl fmt::Debug for SealedEnvelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Sealed({:?} {} of {:?})", self.header.kind, self.header.seq, self.header.author)
    }
}

/// An envelope that its author signed for the workspace.
///
/// Only [`SealedEnvelope::verify`], [`seal_envelope`] and
/// [`LogRecord::verify`](crate::store::LogRecord::verify) make one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerifiedEnvelope {
    sealed: SealedEnvelope,
    id: EnvelopeId,
    /// Returns the workspace for which the signature was checked.
    workspace: WorkspaceId,
}

impl VerifiedEnvelope {
    /// Returns the envelope `id` if `mark` proves that this device verified it before.
    pub(crate) fn from_marked(
        record: &[u8],
        id: EnvelopeId,
        mark: [u8; 32],
        workspace: WorkspaceId,
        key: &LocalKey,
    ) -> Option<Self> {
        if !key.verify_mark(workspace, id, record, mark) {
            return None;
        }
        let sealed =
            SealedEnvelope { header: bytes::read_header(record).ok()?, record: record.into() };
        Some(Self { sealed, id, workspace })
    }

    pub fn id(&self) -> EnvelopeId {
        self.id
    }

    pub fn workspace(&self) -> WorkspaceId {
        self.workspace
    }

    /// Returns the header, which the signature covers.
    pub fn header(&self) -> &EnvelopeHeader {
        &self.sealed.header
    }

    /// Returns the bytes that are stored and exchanged. The payload in them is encrypted.
    pub fn record(&self) -> &[u8] {
        &self.sealed.record
    }

    /// Returns whether it is the first envelope of the workspace.
    pub fn is_genesis(&self) -> bool {
        self.id.as_bytes() == self.workspace.as_bytes()
    }

    /// Returns whether its content was removed.
    pub fn is_bare(&self) -> bool {
        self.sealed.is_bare()
    }

    /// Returns whether it holds edits or free text.
    pub(crate) fn has_content(&self) -> bool {
        matches!(
            self.header().kind,
            EnvelopeKind::Lane | EnvelopeKind::Dossier | EnvelopeKind::FreeText
        ) && !self.is_bare()
    }

    /// Returns the envelope without its content, or unchanged if its kind can't lose it.
    #[must_use]
    pub fn without_payload(&self) -> Self {
        let mut bare = self.clone();
        if self.header().kind.may_be_bare()
            && let Some(parts) = RecordParts::of_record(self.record())
        {
            let digest = parts.content_digest();
            bare.sealed.record = RecordParts { content: &digest, ..parts }.to_record().into();
        }
        bare
    }

    /// Returns the payload, if the envelope has one and `key` is the one it was sealed with.
    pub fn open_payload(&self, key: &ContentKey) -> Result<Vec<u8>, EnvelopeFlaw> {
        work::count(|it| &it.records_decrypted);
        if matches!(self.header().kind, EnvelopeKind::Lane | EnvelopeKind::FreeText) {
            work::count(|it| &it.answers_decrypted);
        }
        let parts = RecordParts::of_record(self.record()).ok_or(EnvelopeFlaw::Damaged)?;
        let mut padded = parts.content.to_vec();
        // The cipher alone doesn't tie a ciphertext to one key.
        let is_open = key.id() == self.header().key
            && key.decrypt(&self.header().nonce, parts.head, &mut padded);
        let payload = if is_open { bytes::remove_padding(padded) } else { None };
        payload.ok_or(EnvelopeFlaw::DecryptionFailed)
    }
}

/// Header fields that the author chooses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HeaderFields {
    /// Its place among the author's envelopes, from 1.
    pub seq: u32,
    /// The author's envelope before it; [`NO_PREV`] for the first.
    pub prev: EnvelopeId,
    /// Document or log that it belongs to.
    pub stream: StreamId,
    pub kind: EnvelopeKind,
    /// Random bytes, never used twice.
    pub nonce: [u8; 24],
}

/// Seals and signs `payload` for `workspace`; with `None`, the envelope is the genesis of a new
/// workspace.
pub fn seal_envelope(
    signer: &Signer,
    workspace: Option<WorkspaceId>,
    fields: &HeaderFields,
    key: &ContentKey,
    payload: &[u8],
) -> Result<VerifiedEnvelope, EnvelopeFlaw> {
    let HeaderFields { seq, prev, stream, kind, nonce } = *fields;
    let author = signer.device_id();
    let key_id = key.id();
    let head = bytes::write_header(&EnvelopeHeader {
        author,
        seq,
        prev,
        stream,
        kind,
        key: key_id,
        nonce,
    });
    let too_large = || EnvelopeFlaw::TooLarge(payload.len());
    let mut content = bytes::add_padding(payload).ok_or_else(too_large)?;
    if !key.encrypt(&nonce, &head, &mut content) {
        return Err(too_large());
    }
    let unsigned = RecordParts { head: &head, content: &content, signature: &[0; 64] };
    let id = envelope_id(workspace, &unsigned);
    let signature = signer.sign_digest(id.as_bytes());
    let record = RecordParts { signature: &signature, ..unsigned }.to_record();
    let workspace = workspace.unwrap_or(WorkspaceId::from_bytes(*id.as_bytes()));
    Ok(VerifiedEnvelope { sealed: SealedEnvelope::parse(&record)?, id, workspace })
}

/// Returns whether `record` claims to carry the control history or its keys.
pub(crate) fn is_control_record(record: &[u8]) -> bool {
    SealedEnvelope::parse(record).is_ok_and(|it| it.header().kind.is_control())
}

/// Returns the id of an envelope in `workspace`; without one, that of the first envelope of a
/// workspace.
fn envelope_id(workspace: Option<WorkspaceId>, parts: &RecordParts<'_>) -> EnvelopeId {
    let workspace = workspace.unwrap_or(WorkspaceId::from_bytes([0; 32]));
    let mut hasher = blake3::Hasher::new_derive_key("muster envelope v1");
    hasher.update(workspace.as_bytes()).update(parts.head).update(&parts.content_digest());
    EnvelopeId::from_bytes(*hasher.finalize().as_bytes())
}

#[cfg(test)]
mod tests;
