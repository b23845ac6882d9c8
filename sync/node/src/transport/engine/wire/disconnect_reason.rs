//! Reasons for disconnecting. One is sent as a number when a connection is closed.

use std::fmt;

use muster_base::{encoding::to_postcard, version::OtherFormat};
use serde::{Deserialize, Serialize};

use crate::format::encoding::decode_exact;

/// Reason for which a device closed the connection to a peer. The order of the variants is part of
/// the protocol.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DisconnectReason {
    /// The device goes offline.
    Leaving,
    /// The peer isn't known.
    Stranger,
    /// The peer belonged to a former member.
    Removed,
    /// The peer writes an older format, and has to be updated.
    OtherVersion,
    /// The peer exceeded a limit.
    Flood,
    /// The peer sent changes that no member signed.
    Forged,
    /// The peer didn't respond in time.
    Silent,
    /// The peer exceeded its storage quota.
    Quota,
    /// The device has too many connections.
    Full,
    /// The peer sent an invalid or unexpected message.
    Garbled,
    /// The disk of the device failed or is full.
    Disk,
    /// Another connection to the same peer is used.
    Replaced,
    /// The peer read too slowly.
    Slow,
    /// A join request wasn't answered.
    NotNow,
    /// Too many join requests at the same time.
    Crowd,
    /// The device writes an older format than the peer. It can't say so, but the peer sees it in
    /// the handshake.
    Outdated,
}

impl DisconnectReason {
    /// Returns its number on the wire: the byte by which postcard names the variant.
    pub fn to_code(&self) -> u32 {
        let encoded = to_postcard(self);
        encoded.first().map_or(0, |code| u32::from(*code))
    }

    /// Reads the number that a peer sent. An unknown one counts as [`Self::Leaving`].
    pub fn from_code(code: u64) -> Self {
        let known = u8::try_from(code).ok().and_then(|it| decode_exact(&[it]));
        known.unwrap_or(Self::Leaving)
    }

    /// Returns the age of the device's format, if that is the reason.
    pub fn other_format(&self) -> Option<OtherFormat> {
        if *self == Self::Outdated {
            return Some(OtherFormat::Older);
        }
        (*self == Self::OtherVersion).then_some(OtherFormat::Newer)
    }

    /// Returns whether it is a normal disconnection that users need not know about.
    pub fn is_ordinary(&self) -> bool {
        matches!(self, Self::Leaving | Self::Replaced)
    }
}

impl fmt::Display for DisconnectReason {
    /// Writes the reason as the device gives it to the peer, which is “you”.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Leaving => "it is leaving",
            Self::Stranger => "you are not a member here",
            Self::Removed => "you were removed here",
            Self::OtherVersion => "you need to update Muster",
            Self::Outdated => "its Muster needs an update",
            Self::Flood => "you send more than was agreed",
            Self::Forged => "you send changes that are not signed by a member",
            Self::Silent => "you fell silent",
            Self::Quota => "you wrote more than one device may",
            Self::Full => "too many devices are connected there",
            Self::Garbled => "you do not keep to the protocol",
            Self::Disk => "it can't store anything now",
            Self::Replaced => "another connection serves",
            Self::Slow => "you do not keep up",
            Self::NotNow => "not now",
            Self::Crowd => "too many are asking, try again",
        })
    }
}
