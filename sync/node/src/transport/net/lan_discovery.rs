//! Discovery of devices on this network by multicast DNS, under names that reveal nothing to
//! outsiders.
//!
//! **Invariant:** only IP addresses with ports are announced and accepted. The relay in use isn't
//! revealed on the network, and an announcement can't name a relay to contact.

use std::{
    future::pending,
    net::{IpAddr, SocketAddr},
    time::Duration,
};

use iroh::{
    Endpoint, EndpointAddr, TransportAddr, Watcher as _,
    address_lookup::{AddressLookup as _, MemoryLookup},
    endpoint_info::AddrFilter,
};
use iroh_mdns_address_lookup::{DiscoveryEvent, MdnsAddressLookup};
use n0_future::StreamExt as _;
use tokio::{
    sync::{mpsc, watch},
    time::sleep,
};

use super::{NetworkEndpoint, NetworkHealth, network_policy};
use crate::format::address::NetworkMode;

/// Time between two queries while a device searches, and the length of a search. Every device
/// replies to a query at once.
const SEARCH_CADENCE: Duration = Duration::from_millis(700);
const SEARCH_TIME: Duration = Duration::from_secs(10);
/// Time between two queries afterwards. Devices that arrive later search for themselves.
const IDLE_CADENCE: Duration = Duration::from_mins(1);

/// Discovery under one name.
struct Discovery {
    service: String,
    endpoint: Endpoint,
    mode: NetworkMode,
    addresses: MemoryLookup,
    discovered: mpsc::Sender<[u8; 32]>,
    health: watch::Sender<NetworkHealth>,
}

impl Discovery {
    /// Searches now, and again at each change of `searches`.
    async fn run(self, mut searches: watch::Receiver<()>) {
        loop {
            tokio::select! {
                never = self.listen(SEARCH_CADENCE) => match never {},
                () = sleep(SEARCH_TIME) => {}
            }
            tokio::select! {
                never = self.listen(IDLE_CADENCE) => match never {},
                asked = searches.changed() => if asked.is_err() { return },
            }
        }
    }

    /// Announces this device and reports others. The library's cadence and sockets are fixed, so
    /// each call starts it again.
    async fn listen(&self, cadence: Duration) -> ! {
        let started = MdnsAddressLookup::builder()
            .service_name(&self.service)
            .addr_filter(AddrFilter::ip_only())
            .discovery_cadence(cadence)
            .build(self.endpoint.id());
        let problem = started.is_err().then(|| "devices on this network can't be found".to_owned());
        self.health
            .send_if_modified(|it| std::mem::replace(&mut it.problem, problem) != it.problem);
        let Ok(mdns) = started.inspect_err(|error| tracing::info!(%error, "discovery can't start"))
        else {
            pending::<!>().await
        };
        let mut events = mdns.subscribe().await;
        let mut own_addresses = self.endpoint.watch_addr().stream();
        loop {
            tokio::select! {
                Some(own) = own_addresses.next() => mdns.publish(&own.into()),
                Some(event) = events.next() => self.report(event).await,
                else => pending::<!>().await,
            }
        }
    }

    async fn report(&self, event: DiscoveryEvent) {
        let DiscoveryEvent::Discovered { endpoint_info, .. } = event else { return };
        let id = endpoint_info.endpoint_id;
        let own: Vec<IpAddr> = self.endpoint.addr().ip_addrs().map(SocketAddr::ip).collect();
        let sockets = endpoint_info.ip_addrs().copied();
        let allowed = sockets.filter(|it| network_policy::may_be_dialled(self.mode, it, &own));
        self.addresses
            .add_endpoint_info(EndpointAddr::new(id).with_addrs(allowed.map(TransportAddr::Ip)));
        if self.discovered.send(*id.as_bytes()).await.is_err() {
            tracing::debug!("a device was discovered after the network had closed");
        }
    }
}

impl NetworkEndpoint {
    /// Announces this device on this network under a name and listens for others, if the mode
    /// allows. A failure is reported as a network problem.
    pub async fn start_discovery(&self, service: String) {
        if !self.uses_discovery() {
            return;
        }
        let discovery = Discovery {
            service,
            endpoint: self.endpoint.clone(),
            mode: self.policy.mode,
            addresses: self.addresses.clone(),
            discovered: self.discovered_sender.clone(),
            health: self.health.clone(),
        };
        self.tasks.lock().await.spawn(discovery.run(self.searches.subscribe()));
    }

    /// Searches this network for some seconds, as at the start.
    pub fn search_again(&self) {
        self.searches.send_replace(());
    }

    /// Waits for the next device that is discovered on this network, member or not. Waits forever
    /// without discovery.
    pub async fn next_discovered(&self) -> [u8; 32] {
        match self.discovered.lock().await.recv().await {
            Some(endpoint) => endpoint,
            None => pending().await,
        }
    }
}

/// Returns the name under which devices with a shared secret find each other on a network.
pub fn service_name(secret: &[u8; 32]) -> String {
    let hash = blake3::derive_key("muster mdns service v1", secret);
    let mut name = data_encoding::BASE32_NOPAD.encode(&hash).to_ascii_lowercase();
    // A service name has at most 15 characters and begins with a letter.
    name.truncate(14);
    name.insert(0, 'm');
    name
}
