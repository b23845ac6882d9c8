//! Names (ALPN) of the protocols, such as `muster/sync/5`. Each ends with the format.
//!
//! Devices exchange data only if they write the same format. Both sides of a handshake still offer
//! the older names, so that it completes, and the newer device then closes the connection. So each
//! learns from an authenticated peer which of them has to update.

use muster_base::version::{FORMAT, OLDEST_FORMAT};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Protocol {
    /// Between members.
    Sync,
    /// For join requests.
    Join,
    /// A new member shows its admission to a device that doesn't know it yet.
    Introduction,
}

impl Protocol {
    pub(super) const ALL: [Self; 3] = [Self::Sync, Self::Join, Self::Introduction];

    /// Returns the protocol that has `name` in this program's format.
    pub(super) fn from_name(name: &[u8]) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.name(FORMAT) == name)
    }

    pub(super) fn name(self, format: u8) -> Vec<u8> {
        let purpose = match self {
            Self::Sync => "sync",
            Self::Join => "join",
            Self::Introduction => "introduction",
        };
        format!("muster/{purpose}/{format}").into_bytes()
    }

    /// Returns the names that a device offers, the newest first.
    pub(super) fn names(self) -> impl Iterator<Item = Vec<u8>> {
        (OLDEST_FORMAT..=FORMAT).rev().map(move |it| self.name(it))
    }
}
