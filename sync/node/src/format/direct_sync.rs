//! The validated position of a workspace's switch for direct sync.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, EnvelopeId, InviteId},
    time::{DAY_MS, Timestamp},
};
use muster_model::control::op::DirectRoute;
use serde::{Deserialize, Serialize};

use super::relay::{Relay, RelayUrl};
use crate::format::address::NetworkMode;

/// The way in which members' devices connect to each other. A relay comes in addition to the local
/// network.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectSync {
    Off,
    LocalNetwork,
    PublicRelays,
    OwnRelay(Relay),
}

/// The party that sees a device's addresses, and so needs its user's consent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RelayOperator {
    Public,
    Own(RelayUrl),
}

/// A user's answer to the question whether their device may use a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Consent {
    Given,
    Declined,
}

/// The team's latest change from one relay to another.
///
/// Offline devices and open invitations know only the old relay, so it stays in use for
/// [`Self::DAYS`], or until an owner ends the move.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelayMove {
    /// Time of the change, as claimed by the owner.
    pub at: Timestamp,
    /// The relays that were left: several if an earlier move was still under way, and none once an
    /// owner has ended it.
    pub from: Vec<DirectSync>,
    /// The invitations that were made before the change.
    pub earlier_invites: BTreeSet<InviteId>,
    /// The operation and its author, if only the relay's token is new.
    pub new_token: Option<(DeviceId, EnvelopeId)>,
}

impl RelayMove {
    pub const DAYS: u64 = 30;

    /// Returns the time at which the move ends by itself.
    pub fn end(&self) -> Timestamp {
        self.at.plus_millis(Self::DAYS * DAY_MS)
    }

    /// Returns the old relays that are still in use at `now`.
    pub fn old_relays(&self, now: Timestamp) -> &[DirectSync] {
        if now < self.end() { &self.from } else { &[] }
    }
}

impl DirectSync {
    pub fn mode(&self) -> NetworkMode {
        match self {
            Self::Off => NetworkMode::Off,
            Self::LocalNetwork => NetworkMode::Lan,
            Self::PublicRelays => NetworkMode::Public,
            Self::OwnRelay(_) => NetworkMode::Relay,
        }
    }

    pub fn own_relay(&self) -> Option<&Relay> {
        if let Self::OwnRelay(relay) = self { Some(relay) } else { None }
    }

    /// Returns the operator of the relay, if there is one.
    pub fn operator(&self) -> Option<RelayOperator> {
        match self {
            Self::Off | Self::LocalNetwork => None,
            Self::PublicRelays => Some(RelayOperator::Public),
            Self::OwnRelay(relay) => Some(RelayOperator::Own(relay.url.clone())),
        }
    }
}

/// An invalid relay leaves the local network.
impl From<&DirectRoute> for DirectSync {
    fn from(route: &DirectRoute) -> Self {
        match route {
            DirectRoute::Off => Self::Off,
            DirectRoute::LocalNetwork => Self::LocalNetwork,
            DirectRoute::PublicRelays => Self::PublicRelays,
            DirectRoute::OwnRelay { url, token } => {
                match (url.parse(), token.as_deref().map(str::parse).transpose()) {
                    (Ok(url), Ok(token)) => Self::OwnRelay(Relay { url, token }),
                    (Err(_), _) | (_, Err(_)) => Self::LocalNetwork,
                }
            }
        }
    }
}

impl From<&DirectSync> for DirectRoute {
    fn from(direct: &DirectSync) -> Self {
        match direct {
            DirectSync::Off => Self::Off,
            DirectSync::LocalNetwork => Self::LocalNetwork,
            DirectSync::PublicRelays => Self::PublicRelays,
            DirectSync::OwnRelay(Relay { url, token }) => Self::OwnRelay {
                url: url.to_string(),
                token: token.as_ref().map(|it| it.secret().to_owned()),
            },
        }
    }
}
