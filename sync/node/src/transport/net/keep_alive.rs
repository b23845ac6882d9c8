//! Keeps a device reachable at relays that aren't its home: those that its team is leaving, and one
//! that answers iroh's probe too slowly.
//!
//! iroh stays connected only to its home relay, and leaves any other a minute after it last sent
//! something there. So the device regularly dials a key that no device has.

use std::time::Duration;

use iroh::{Endpoint, EndpointAddr, RelayUrl, SecretKey, TransportAddr};
use muster_base::version::FORMAT;
use tokio::time::{sleep, timeout};

use super::protocol::Protocol;
use crate::format::randomness;

/// Long enough for the first packet of a dial to leave on a busy machine.
const DIAL_TIME: Duration = Duration::from_secs(2);
const DIAL_INTERVAL: Duration = Duration::from_secs(40);

/// Keeps `endpoint` connected to `relays` until the task is cancelled.
pub(super) async fn stay_connected(endpoint: Endpoint, relays: Vec<RelayUrl>) {
    let unused_key = match randomness::random_bytes() {
        Ok(bytes) => SecretKey::from_bytes(&bytes).public(),
        Err(err) => return tracing::warn!(%err, "a relay can't be kept connected"),
    };
    let target =
        EndpointAddr::new(unused_key).with_addrs(relays.into_iter().map(TransportAddr::Relay));
    let protocol = Protocol::Sync.name(FORMAT);
    loop {
        drop(timeout(DIAL_TIME, endpoint.connect(target.clone(), &protocol)).await);
        sleep(DIAL_INTERVAL).await;
    }
}
