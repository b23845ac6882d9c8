//! Reason why an envelope or record is invalid.

use serde::{Deserialize, Serialize};

use crate::ids::DeviceId;

/// Reason why an envelope or record is invalid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum EnvelopeFlaw {
    Damaged,
    NewerFormat(u8),
    BadSignature,
    DecryptionFailed,
    /// The payload has this many bytes, which exceeds the limit.
    TooLarge(usize),
    /// Its author has exceeded the quota of one device in the log.
    OverQuota(DeviceId),
    UnreadableOperation,
    DamagedKeyPayload,
    NewerKeyPayloadFormat(u8),
    Pack(PackFlaw),
}

impl From<PackFlaw> for EnvelopeFlaw {
    fn from(flaw: PackFlaw) -> Self {
        Self::Pack(flaw)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PackFlaw {
    Unreadable,
    TooLarge,
    Bad {
        problems: usize,
        /// The first of them.
        first: String,
    },
    WrongHash,
}
