//! Discovery of devices on this network by multicast DNS, under names that reveal nothing to
//! outsiders.
//!
//! **Invariant:** only IP addresses with ports are announced and accepted. The relay in use isn't
//! revealed on the network, and an announcement can't name a relay to contact.

use std::{
    collections::{BTreeMap, BTreeSet},
    future::pending,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    time::Duration,
};

use data_encoding::BASE32_NOPAD;
use iroh::{
    Endpoint, EndpointAddr, EndpointId, TransportAddr, Watcher as _, address_lookup::MemoryLookup,
};
use n0_future::StreamExt as _;
use swarm_discovery::{Discoverer, DropGuard, IpClass, Peer};
use tokio::{
    runtime::Handle,
    sync::{broadcast, mpsc, watch},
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
    discovered: broadcast::Sender<EndpointAddr>,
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
        let (sender, mut heard) = mpsc::channel(64);
        let name = BASE32_NOPAD.encode(self.endpoint.id().as_bytes()).to_ascii_lowercase();
        let started = Discoverer::new_interactive(self.service.clone(), name)
            .with_cadence(cadence)
            .with_ip_class(IpClass::Auto)
            // A device that finds the queue full replies to the next query too.
            .with_callback(move |name, peer| drop(sender.try_send((name.to_owned(), peer.clone()))))
            .spawn(&Handle::current());
        let problem = started.is_err().then(|| "devices on this network can't be found".to_owned());
        self.health
            .send_if_modified(|it| std::mem::replace(&mut it.problem, problem) != it.problem);
        let Ok(mdns) = started.inspect_err(|error| tracing::info!(%error, "discovery can't start"))
        else {
            pending::<!>().await
        };
        let mut own_addresses = self.endpoint.watch_addr().stream();
        let mut interfaces = BTreeSet::new();
        let mut known = BTreeMap::new();
        loop {
            tokio::select! {
                Some(own) = own_addresses.next() => interfaces = announce(&mdns, &own, &interfaces),
                Some((name, peer)) = heard.recv() => {
                    if peer.is_expiry() {
                        known.remove(&name);
                    } else if let Some(found) = self.address_of(&name, &peer)
                        && known.insert(name, found.clone()).as_ref() != Some(&found)
                    {
                        self.addresses.add_endpoint_info(found.clone());
                        drop(self.discovered.send(found));
                    }
                }
                else => pending::<!>().await,
            }
        }
    }

    /// Returns the sockets of another device that may be dialled.
    fn address_of(&self, name: &str, peer: &Peer) -> Option<EndpointAddr> {
        let key = BASE32_NOPAD.decode(name.to_ascii_uppercase().as_bytes()).ok()?;
        let id =
            EndpointId::try_from(key.as_slice()).ok().filter(|it| *it != self.endpoint.id())?;
        let own: Vec<IpAddr> = self.endpoint.addr().ip_addrs().map(SocketAddr::ip).collect();
        let sockets = peer.addrs().iter().copied().map(SocketAddr::from);
        let allowed = sockets.filter(|it| network_policy::may_be_dialled(self.mode, it, &own));
        Some(EndpointAddr::new(id).with_addrs(allowed.map(TransportAddr::Ip)))
    }
}

/// Announces `own` on each interface that has one of its IPv4 addresses, and returns those. The
/// default route isn't enough: a VPN takes it, and a switch without a router offers none.
fn announce(
    mdns: &DropGuard,
    own: &EndpointAddr,
    before: &BTreeSet<Ipv4Addr>,
) -> BTreeSet<Ipv4Addr> {
    mdns.remove_all();
    let mut interfaces = BTreeSet::new();
    for socket in own.ip_addrs() {
        mdns.add(socket.port(), vec![socket.ip()]);
        if let IpAddr::V4(ip) = socket.ip() {
            interfaces.insert(ip);
        }
    }
    before.difference(&interfaces).for_each(|it| mdns.remove_interface_v4(*it));
    interfaces.difference(before).for_each(|it| mdns.add_interface_v4(*it));
    interfaces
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
        *next_found(&mut *self.discovered.lock().await, |_| true).await.id.as_bytes()
    }
}

/// Waits for the next device in `found` that `is_wanted`. Those that didn't fit into the queue are
/// skipped.
pub(super) async fn next_found(
    found: &mut broadcast::Receiver<EndpointAddr>,
    is_wanted: impl Fn(&EndpointAddr) -> bool,
) -> EndpointAddr {
    loop {
        match found.recv().await {
            Ok(device) if is_wanted(&device) => return device,
            Ok(_) | Err(broadcast::error::RecvError::Lagged(_)) => {}
            Err(broadcast::error::RecvError::Closed) => pending().await,
        }
    }
}

/// Returns the name under which devices with a shared secret find each other on a network.
pub fn service_name(secret: &[u8; 32]) -> String {
    let hash = blake3::derive_key("muster mdns service v1", secret);
    let mut name = BASE32_NOPAD.encode(&hash).to_ascii_lowercase();
    // A service name has at most 15 characters and begins with a letter.
    name.truncate(14);
    name.insert(0, 'm');
    name
}
