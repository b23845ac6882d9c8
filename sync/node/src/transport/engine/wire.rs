//! Messages of the sync protocol ⇄ bytes. One message is one frame:
//! `length:u32 little-endian | postcard`.
//!
//! Each version of the protocol has its own name in the connection handshake (ALPN), so devices
//! with different versions never exchange messages.
//!
//! **Invariant:** any bytes lead to a message or an error. [`MAX_FRAME`] limits the memory that a
//! message takes. The order of variants and fields is the format.

mod disconnect_reason;

use muster_base::{
    encoding::to_postcard,
    ids::{EnvelopeId, FileId},
};
use serde::{Deserialize, Serialize};

pub use self::disconnect_reason::DisconnectReason;
use crate::format::{
    encoding::{byte_strings, decode_exact},
    envelope::MAX_RECORD,
    index::{DevicePrefix, Digest, GroupSummary, RootDigest},
};

/// Longest frame, its length not counted.
pub const MAX_FRAME: usize = MAX_RECORD + 1024;
/// Bytes of a frame's length.
pub const LENGTH_SIZE: usize = 4;
/// Most ids that one message lists.
pub const MAX_IDS: usize = 4096;
/// Limit of a gossip message in bytes.
pub const MAX_GOSSIP: usize = 1024;

/// Message between two replicas. [`engine::session`](crate::transport::engine::session) explains
/// their order, groups and buckets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SyncMessage {
    /// Starts a round with the device and the state of the sender.
    Hello {
        /// Group of the sender's own device.
        device: DevicePrefix,
        state: ReplicaState,
    },
    /// Groups of the sender, one summary each.
    Summary(Vec<GroupSummary>),
    /// Buckets of the groups that differ.
    Buckets {
        /// The groups, ascending.
        groups: Vec<BucketGroup>,
        part: MessagePart,
    },
    /// Ids in buckets that differ.
    Have {
        /// Envelopes of the control history.
        control: Vec<EnvelopeId>,
        /// All other envelopes.
        rest: Vec<EnvelopeId>,
        part: MessagePart,
    },
    /// Requests envelopes. Only one request is open at a time.
    Want(Vec<EnvelopeId>),
    /// Requested envelopes.
    Data {
        #[serde(with = "byte_strings")]
        records: Vec<Vec<u8>>,
        part: MessagePart,
    },
    /// Envelopes just written or received.
    Push {
        #[serde(with = "byte_strings")]
        records: Vec<Vec<u8>>,
        state: ReplicaState,
    },
    /// Acknowledges stored record bytes. The peer may send as many more.
    Ack { bytes: u64, state: ReplicaState },
    /// Ends a round: the sender has stored everything that it requested.
    Done(ReplicaState),
    /// A gossip message, never stored.
    Gossip(#[serde(with = "serde_bytes")] Vec<u8>),
    /// About files that are attached to answers.
    File(FileMessage),
    /// An encoded [`Receipt`](crate::format::receipt::Receipt) of the sender or of another device.
    Receipt(#[serde(with = "serde_bytes")] Vec<u8>),
}

/// Position of a message among those that carry one long list or answer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessagePart {
    /// More messages follow.
    #[default]
    More,
    /// The list or answer is complete.
    Last,
}

/// Summary of the sender's replica, from which the receiver learns how far the sync has got.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplicaState {
    /// Digest of everything.
    pub root: RootDigest,
    /// Number of envelopes written by the receiver's device that the sender has; `None` if the
    /// sender doesn't know yet which device that is.
    pub by_receiver: Option<u32>,
}

/// Digests of all buckets of one device's envelopes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BucketGroup {
    /// First bytes of the device's key, which name the group.
    pub prefix: DevicePrefix,
    /// Buckets by number.
    pub digests: Vec<(u32, Digest)>,
}

/// Message about attached files. Lengths are in bytes, and pieces are numbered from 0.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FileMessage {
    /// Files that the sender has.
    Available(Vec<FileId>),
    /// Requests the piece hashes of a file.
    RequestHashes(FileId),
    /// Requested piece hashes. The length is 0 if the sender no longer has the file.
    Hashes { id: FileId, len: u64, hashes: Vec<[u8; 32]> },
    /// Requests a piece.
    RequestPiece { id: FileId, piece: u32 },
    /// Requested piece; empty if the sender no longer has the file.
    Piece {
        id: FileId,
        piece: u32,
        #[serde(with = "serde_bytes")]
        bytes: Vec<u8>,
    },
}

/// Reason why received bytes aren't a valid message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum WireError {
    #[error("the message is too long")]
    Long,
    #[error("the message is malformed")]
    Malformed,
}

impl SyncMessage {
    /// Returns the bytes of the message, without the frame's length.
    pub fn encode(&self) -> Vec<u8> {
        to_postcard(self)
    }

    /// Returns the message with the frame's length before it.
    pub fn frame(&self) -> Vec<u8> {
        let body = self.encode();
        let length = u32::try_from(body.len()).unwrap_or(u32::MAX);
        [length.to_le_bytes().as_slice(), &body].concat()
    }

    /// Returns the number of records that the message carries; 0 for most kinds.
    pub fn count_records(&self) -> usize {
        if let Self::Data { records, .. } | Self::Push { records, .. } = self {
            records.len()
        } else {
            0
        }
    }

    /// Reads the bytes of one message, without the frame's length.
    pub fn decode(bytes: &[u8]) -> Result<Self, WireError> {
        if bytes.len() > MAX_FRAME {
            return Err(WireError::Long);
        }
        decode_exact(bytes).ok_or(WireError::Malformed)
    }
}

/// Reads a frame's length, so that no memory is taken for a frame that is too long.
pub fn frame_length(head: [u8; LENGTH_SIZE]) -> Result<usize, WireError> {
    let length = usize::try_from(u32::from_le_bytes(head)).unwrap_or(usize::MAX);
    if length > MAX_FRAME {
        return Err(WireError::Long);
    }
    Ok(length)
}

#[cfg(test)]
mod tests;
