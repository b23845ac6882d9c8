//! Reason why an envelope or record is invalid.

use muster_base::ids::DeviceId;

/// Reason why an envelope or record is invalid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EnvelopeFlaw {
    /// The bytes can't be parsed.
    Damaged,
    /// It has this format version, which only a newer Muster reads.
    NewerFormat(u8),
    /// The signature isn't its author's, or is for another workspace.
    BadSignature,
    /// The key that it names doesn't open it.
    DecryptionFailed,
    /// The payload has this many bytes, which exceeds the limit.
    TooLarge(usize),
    /// Its author has exceeded the quota of one device in the log.
    OverQuota(DeviceId),
    /// The payload of a control envelope isn't an operation.
    UnreadableOperation,
    /// The payload of a key envelope can't be parsed.
    DamagedKeyPayload,
    /// The payload of a key envelope has this format version, which only a newer Muster reads.
    NewerKeyPayloadFormat(u8),
    /// The framework pack in it is invalid.
    Pack(PackFlaw),
}

impl From<PackFlaw> for EnvelopeFlaw {
    fn from(flaw: PackFlaw) -> Self {
        Self::Pack(flaw)
    }
}

/// Problem with a received framework pack, which travels in parts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PackFlaw {
    /// A part can't be decoded.
    Unreadable,
    /// It claims more parts than a pack may have.
    TooLarge,
    /// The pack fails the checks of a framework.
    Bad {
        problems: usize,
        /// The first of them.
        first: String,
    },
    /// Its content doesn't have the hash under which it was sent.
    WrongHash,
}
