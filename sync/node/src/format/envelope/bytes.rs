//! Byte layout of a record: framing, header fields and padding. The format is described in
//! `envelope.rs`.

use muster_base::ids::{DeviceId, EnvelopeId, KeyId, StreamId};
use muster_model::snapshot::warning::EnvelopeFlaw;

use super::{EnvelopeHeader, EnvelopeKind, NO_PREV};

const VERSION: u8 = 1;
/// Length of `len` and `check`.
const FRAME_LENGTH: usize = 4 + CHECKSUM_LENGTH;
/// Length of `check`.
const CHECKSUM_LENGTH: usize = 8;
/// Length of the head: version, author, number, previous envelope, stream, kind, key and nonce.
const HEADER_LENGTH: usize = 1 + 32 + 4 + 32 + 16 + 1 + 32 + 24;
/// Length of the tag that ends the ciphertext.
const TAG_LENGTH: usize = muster_cipher::TAG_LENGTH;
const SIGNATURE_LENGTH: usize = 64;
/// Length of the digest that stands for a ciphertext.
const DIGEST_LENGTH: usize = 32;
/// Block size of padded payloads. Padding hides their exact length.
const PADDING_BLOCK: usize = 256;
/// Longest padded payload, in bytes.
const MAX_PADDED: usize = 256 * 1024;
/// Length of everything in a record except the padded payload.
const OVERHEAD: usize = FRAME_LENGTH + HEADER_LENGTH + TAG_LENGTH + SIGNATURE_LENGTH;

/// Longest payload, in bytes.
pub const MAX_PAYLOAD: usize = MAX_PADDED - 1;
/// Length of a record without its content, in bytes.
pub const BARE_RECORD: usize = FRAME_LENGTH + HEADER_LENGTH + DIGEST_LENGTH + SIGNATURE_LENGTH;
/// Shortest record with its content, in bytes.
pub const MIN_RECORD: usize = OVERHEAD + PADDING_BLOCK;
/// Longest record, in bytes.
pub const MAX_RECORD: usize = OVERHEAD + MAX_PADDED;

/// Parts of a record, apart from the frame.
pub(super) struct RecordParts<'a> {
    pub(super) head: &'a [u8],
    /// The ciphertext, or the digest that stands for it.
    pub(super) content: &'a [u8],
    pub(super) signature: &'a [u8; SIGNATURE_LENGTH],
}

impl<'a> RecordParts<'a> {
    /// Splits a record; `None` if it is too short.
    pub(super) fn of_record(record: &'a [u8]) -> Option<Self> {
        let (rest, signature) = record.split_last_chunk()?;
        let (head, content) = rest.get(FRAME_LENGTH..)?.split_at_checked(HEADER_LENGTH)?;
        Some(Self { head, content, signature })
    }

    /// Returns the digest of the ciphertext.
    pub(super) fn content_digest(&self) -> [u8; DIGEST_LENGTH] {
        let digest = <[u8; DIGEST_LENGTH]>::try_from(self.content);
        digest.unwrap_or_else(|_| blake3::derive_key("muster envelope content v1", self.content))
    }

    pub(super) fn to_record(&self) -> Vec<u8> {
        let signed = [self.head, self.content, self.signature].concat();
        let len = u32::try_from(signed.len()).unwrap_or(u32::MAX);
        [len.to_be_bytes().as_slice(), &frame_checksum(&signed), &signed].concat()
    }
}

/// Returns the length of the record at the beginning of `bytes`; `None` if no record is that long.
pub(crate) fn record_len(bytes: &[u8]) -> Option<usize> {
    let len = usize::try_from(u32::from_be_bytes(*bytes.first_chunk()?)).ok()?;
    let total = len.checked_add(FRAME_LENGTH)?;
    let has_content = (MIN_RECORD..=MAX_RECORD).contains(&total)
        && (total - OVERHEAD).is_multiple_of(PADDING_BLOCK);
    (total == BARE_RECORD || has_content).then_some(total)
}

/// Returns whether `record` has the length and checksum of one record. Its header isn't checked.
pub(crate) fn is_intact(record: &[u8]) -> bool {
    let Some((frame, signed)) = record.split_at_checked(FRAME_LENGTH) else { return false };
    record_len(record) == Some(record.len()) && frame.last_chunk() == Some(&frame_checksum(signed))
}

fn frame_checksum(signed: &[u8]) -> [u8; CHECKSUM_LENGTH] {
    let digest = blake3::hash(signed);
    digest.as_bytes().first_chunk().copied().unwrap_or_default()
}

/// Reads the header of an intact record.
pub(super) fn read_header(record: &[u8]) -> Result<EnvelopeHeader, EnvelopeFlaw> {
    match record.get(FRAME_LENGTH) {
        Some(&VERSION) => {}
        Some(&found) if found > VERSION => return Err(EnvelopeFlaw::NewerFormat(found)),
        Some(_) | None => return Err(EnvelopeFlaw::Damaged),
    }
    let mut rest = record.get(FRAME_LENGTH + 1..).unwrap_or_default();
    let header = read_fields(&mut rest).ok_or(EnvelopeFlaw::Damaged)?;
    let is_valid = header.seq > 0
        && (header.seq == 1) == (header.prev == NO_PREV)
        && (header.kind.may_be_bare() || record.len() != BARE_RECORD);
    if is_valid { Ok(header) } else { Err(EnvelopeFlaw::Damaged) }
}

fn read_fields(rest: &mut &[u8]) -> Option<EnvelopeHeader> {
    Some(EnvelopeHeader {
        author: DeviceId::from_bytes(take_array(rest)?),
        seq: u32::from_be_bytes(take_array(rest)?),
        prev: EnvelopeId::from_bytes(take_array(rest)?),
        stream: StreamId::from_bytes(take_array(rest)?),
        kind: EnvelopeKind::from_byte(u8::from_be_bytes(take_array(rest)?)),
        key: KeyId::from_bytes(take_array(rest)?),
        nonce: take_array(rest)?,
    })
}

fn take_array<const N: usize>(rest: &mut &[u8]) -> Option<[u8; N]> {
    let (piece, after) = rest.split_first_chunk()?;
    *rest = after;
    Some(*piece)
}

pub(super) fn write_header(header: &EnvelopeHeader) -> Vec<u8> {
    let EnvelopeHeader { author, seq, prev, stream, kind, key, nonce } = header;
    let parts: [&[u8]; 8] = [
        &[VERSION],
        author.as_bytes(),
        &seq.to_be_bytes(),
        prev.as_bytes(),
        stream.as_bytes(),
        &[kind.to_byte()],
        key.as_bytes(),
        nonce,
    ];
    parts.concat()
}

/// Appends `0x80` and zeros up to a multiple of [`PADDING_BLOCK`]; `None` if the payload is too
/// long.
pub(super) fn add_padding(payload: &[u8]) -> Option<Vec<u8>> {
    if payload.len() > MAX_PAYLOAD {
        return None;
    }
    let padded_length = (payload.len() + 1).next_multiple_of(PADDING_BLOCK);
    let mut padded = Vec::with_capacity(padded_length + TAG_LENGTH);
    padded.extend_from_slice(payload);
    padded.push(0x80);
    padded.resize(padded_length, 0);
    Some(padded)
}

/// Removes the padding of [`add_padding`]; `None` if it is invalid.
pub(super) fn remove_padding(mut padded: Vec<u8>) -> Option<Vec<u8>> {
    let end = padded.iter().rposition(|byte| *byte != 0)?;
    let is_one_block =
        padded.len().is_multiple_of(PADDING_BLOCK) && padded.len() - end <= PADDING_BLOCK;
    let is_padding = is_one_block && padded.get(end) == Some(&0x80);
    padded.truncate(end);
    is_padding.then_some(padded)
}
