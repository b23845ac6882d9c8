//! Network modes, and the addresses at which devices are reached.

use std::{fmt, net::SocketAddr, str::FromStr, time::Duration};

use itertools::Itertools as _;
use muster_base::ids::DeviceId;

use super::relay::{RelayError, RelayUrl};

/// Network mode. Nothing leaves the machine before the user chooses one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NetworkMode {
    /// No network; changes travel by file only.
    #[default]
    Off,
    /// This network: mDNS, typed addresses and those in tickets.
    Lan,
    /// This network, and a relay that the user's own organisation runs for devices elsewhere.
    Relay,
    /// This network, and the public relays of iroh's makers for devices elsewhere.
    Public,
    /// This machine only (`--bind 127.0.0.1`): typed addresses and those in tickets, no mDNS.
    Loopback,
}

impl NetworkMode {
    /// Returns whether devices on this network discover each other.
    pub fn uses_discovery(self) -> bool {
        match self {
            Self::Lan | Self::Relay | Self::Public => true,
            Self::Off | Self::Loopback => false,
        }
    }

    /// Returns whether devices elsewhere are reached through a relay.
    pub fn uses_relay(self) -> bool {
        matches!(self, Self::Relay | Self::Public)
    }

    /// Returns the time within which an online device accepts a connection, even over a poor link.
    pub fn response_time(self) -> Duration {
        match self {
            Self::Off | Self::Loopback => Duration::from_millis(600),
            Self::Lan => Duration::from_millis(1_500),
            Self::Relay | Self::Public => Duration::from_secs(4),
        }
    }
}

/// Address of a device: `ENDPOINT@IP:PORT[,IP:PORT…][,https://RELAY]`, as `muster serve` prints it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
pub struct DeviceAddress {
    /// Its iroh endpoint key.
    pub endpoint: [u8; 32],
    pub sockets: Vec<SocketAddr>,
    /// The relay at which it can be reached, if it uses one.
    pub relay: Option<RelayUrl>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AddressError {
    Shape,
    Endpoint,
    Socket(String),
    Relay(RelayError),
}

impl DeviceAddress {
    /// Most sockets read from a text.
    pub const MAX_SOCKETS: usize = 32;
}

impl fmt::Display for DeviceAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@", DeviceId::from_bytes(self.endpoint))?;
        let sockets = self.sockets.iter().map(SocketAddr::to_string);
        f.write_str(&sockets.chain(self.relay.iter().map(RelayUrl::to_string)).join(","))
    }
}

impl FromStr for DeviceAddress {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<Self, AddressError> {
        let (endpoint, sockets) = text.trim().split_once('@').ok_or(AddressError::Shape)?;
        let endpoint: DeviceId = endpoint.parse().ok().ok_or(AddressError::Endpoint)?;
        if sockets.split(',').count() > Self::MAX_SOCKETS {
            return Err(AddressError::Shape);
        }
        let mut address = Self { endpoint: *endpoint.as_bytes(), sockets: Vec::new(), relay: None };
        for location in sockets.split(',').map(str::trim) {
            if location.contains("://") {
                address.relay = Some(location.parse().map_err(AddressError::Relay)?);
            } else {
                let invalid_socket = || AddressError::Socket(location.chars().take(60).collect());
                address.sockets.push(location.parse().ok().ok_or_else(invalid_socket)?);
            }
        }
        Ok(address)
    }
}
