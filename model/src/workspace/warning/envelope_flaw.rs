//! Reason why an envelope or record is invalid.

use serde::{Deserialize, Serialize};

use crate::{control::op::ControlBodyError, ids::DeviceId};

/// Reason why an envelope or record is invalid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum EnvelopeFlaw {
    #[error("the envelope is damaged")]
    Damaged,
    #[error("the envelope was made by a newer version of Muster (format {0})")]
    NewerFormat(u8),
    #[error("the envelope is not signed by its author for this workspace")]
    Signature,
    #[error("the envelope can't be opened with its key")]
    NotSealed,
    #[error("{0} bytes don't fit into one envelope")]
    TooLarge(usize),
    /// Its author has exceeded the quota of one device in the log.
    #[error("device {} has written more than one device may; nothing more of it is kept", .0.short())]
    OverQuota(DeviceId),
    /// Its operation can't be read.
    #[error("{ControlBodyError}")]
    Operation,
    #[error("the sealed keys are damaged")]
    DamagedKeys,
    #[error("these keys were handed out by a newer version of Muster (format {0})")]
    NewerKeys(u8),
    /// The framework pack in it is invalid.
    #[error("{0}")]
    Pack(#[from] PackFlaw),
}

impl EnvelopeFlaw {
    /// Returns whether the device that passed the envelope on is at fault. It isn't when the author wrote too much.
    pub fn blames_sender(&self) -> bool {
        !matches!(self, Self::OverQuota(_))
    }
}

/// Problem with a received framework pack.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum PackFlaw {
    #[error("it holds no part of a framework pack this version can read")]
    Unreadable,
    #[error("it holds a part of a framework pack that is too large")]
    TooLarge,
    #[error("it holds a framework pack with {problems} problems: {first}")]
    Bad {
        problems: usize,
        /// The first of them.
        first: String,
    },
    #[error("it holds another framework pack than it says")]
    Other,
}
