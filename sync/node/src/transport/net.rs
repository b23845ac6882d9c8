//! Network access through an iroh endpoint that sends nothing unless there is a device to connect
//! to.
//!
//! **Invariant:** only this module and its submodules name iroh. They use no public name servers or
//! port mapping, and no relays except those in the [`NetworkPolicy`] that a user chose. Packets go
//! only to given addresses and, where discovery is allowed, to addresses found on this network. In
//! [`NetworkMode::Lan`] they stay on this network, in [`NetworkMode::Loopback`] on this machine.

mod connection;
mod keep_alive;
mod lan_discovery;
mod listener;
mod network_policy;
mod protocol;
mod proxy;
mod relay_check;
mod relay_status;
mod restriction;
mod system_resolver;

use std::{
    collections::BTreeSet,
    error::Error,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    time::Duration,
};

use iroh::{
    Endpoint, EndpointAddr, EndpointId, TransportAddr, Watcher as _,
    address_lookup::memory::MemoryLookup,
    endpoint::{ConnectOptions, Connection},
};
use muster_base::version::FORMAT;
use n0_future::StreamExt as _;
use tokio::{
    sync::{Mutex, broadcast, mpsc, watch},
    task::JoinSet,
    time::timeout,
};

use self::{connection::connection_error, listener::AccessList, protocol::Protocol};
pub use self::{
    connection::{ConnectionPath, ConnectionReceiver, ConnectionSender, PeerConnection},
    lan_discovery::service_name,
    listener::IncomingConnection,
    network_policy::{NetworkPolicy, OldRelays, public_relays},
    proxy::{Proxy, ProxySource, ProxyUrl},
    relay_check::{RelayCheck, check_relay},
    relay_status::{RelayProblem, RelayStatus, RelayStep},
    restriction::{AllowedRelays, is_forbidden},
};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        relay::RelayUrl,
    },
    transport::engine::wire::{DisconnectReason, WireError},
};

/// Longest introduction, in bytes.
pub const MAX_INTRODUCTION: usize = 2 * 1024 * 1024;
/// Longest request to join, with the answers that come with it.
pub const MAX_JOIN: usize = 2 * 1024 * 1024;
/// Longest response to it, with the control history.
const MAX_JOIN_ANSWER: usize = 64 * 1024 * 1024;

const DIAL_TIMEOUT: Duration = Duration::from_secs(5);
const RELAY_DIAL_TIMEOUT: Duration = Duration::from_secs(12);
const JOIN_TIMEOUT: Duration = Duration::from_mins(2);
const INTRODUCTION_TIMEOUT: Duration = Duration::from_secs(20);
/// Assumed duration of a round trip: through a distant relay.
pub const MAX_ROUND_TRIP: Duration = Duration::from_millis(200);
/// Time limit for closing connections, apart from some round trips.
const CLOSE_TIMEOUT: Duration = Duration::from_millis(50);
const CLOSE_ROUND_TRIPS: u32 = 4;
/// Bytes that iroh buffers for one connection. The session limits record bytes by itself.
const RECEIVE_WINDOW: u32 = 2 * 1024 * 1024;

/// The path of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transport {
    /// Between two processes on this machine.
    ThisMachine,
    /// Over the local network.
    SameNetwork,
    /// Straight from device to device, over the internet.
    Direct,
    /// Through a relay, which sees addresses, times and amounts, but no content.
    Relay,
}

/// Failure to open an endpoint, reach a device or use a connection.
#[derive(Debug, thiserror::Error)]
pub enum NetError {
    #[error("no socket can be opened")]
    Bind(#[source] Box<dyn Error + Send + Sync>),
    #[error("the address does not name a device")]
    Address,
    #[error("nobody answers")]
    Unreachable(#[source] Box<dyn Error + Send + Sync>),
    #[error("the answer did not come in time")]
    TimedOut,
    #[error("the other device hung up: {0}")]
    Refused(DisconnectReason),
    #[error("the connection broke")]
    Broken(#[source] Box<dyn Error + Send + Sync>),
    /// The received data isn't a frame.
    #[error(transparent)]
    Frame(#[from] WireError),
    #[error("the request is too long")]
    TooLong,
}

/// State of an endpoint's network.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NetworkHealth {
    /// Description of a problem that has nothing to do with the relay, in English.
    pub problem: Option<String>,
    pub relay: RelayStatus,
}

/// One device of one workspace on the network.
#[derive(Debug)]
pub struct NetworkEndpoint {
    endpoint: Endpoint,
    policy: NetworkPolicy,
    /// The proxy that the endpoint was opened with.
    proxy: Option<Proxy>,
    /// Relays that may be contacted, apart from old ones.
    relays: BTreeSet<RelayUrl>,
    addresses: MemoryLookup,
    access: watch::Sender<AccessList>,
    incoming: Mutex<mpsc::Receiver<IncomingConnection>>,
    discovered: Mutex<broadcast::Receiver<EndpointAddr>>,
    discovered_sender: broadcast::Sender<EndpointAddr>,
    /// Tells the tasks for discovery to search this network again.
    searches: watch::Sender<()>,
    /// Receivers are notified of new addresses too.
    health: watch::Sender<NetworkHealth>,
    peer_count: watch::Sender<usize>,
    tasks: Mutex<JoinSet<()>>,
}

impl NetworkEndpoint {
    /// Opens sockets. `service` is the name ([`service_name`]) under which the workspace's devices
    /// discover each other on this network. Without a name, discovery is off.
    pub async fn bind(
        secret: [u8; 32],
        policy: impl Into<NetworkPolicy>,
        service: Option<String>,
    ) -> Result<Self, NetError> {
        let policy = policy.into();
        let addresses = MemoryLookup::new();
        let endpoint = network_policy::open_endpoint(&secret, &policy, &addresses).await?;
        let (access, access_watch) = watch::channel(AccessList::default());
        let (health, _) = watch::channel(NetworkHealth::default());
        let (incoming_sender, incoming) = mpsc::channel(64);
        let (discovered_sender, discovered) = broadcast::channel(512);
        let (peer_count, peers_watch) = watch::channel(0);
        let mut tasks = JoinSet::new();
        tasks.spawn(listener::accept_connections(endpoint.clone(), access_watch, incoming_sender));
        tasks.spawn(watch_addresses(endpoint.clone(), health.clone()));
        let relays = policy.allowed_relays();
        if !relays.is_empty() {
            health.send_modify(|it| it.relay = RelayStatus::Connecting);
            tasks.spawn(relay_check::watch_relay(
                endpoint.clone(),
                policy.clone(),
                health.clone(),
                peers_watch,
            ));
        } else if policy.is_forbidden() {
            health.send_modify(|it| it.relay = RelayStatus::Failed(RelayProblem::Forbidden));
        }
        let old_relays = policy.old_relay_urls();
        if policy.old.stays_reachable && !old_relays.is_empty() {
            tasks.spawn(keep_alive::stay_connected(endpoint.clone(), old_relays));
        }
        let net = Self {
            relays,
            discovered: Mutex::new(discovered),
            discovered_sender,
            searches: watch::Sender::new(()),
            endpoint,
            proxy: policy.proxy_in_use(),
            policy,
            addresses,
            access,
            incoming: Mutex::new(incoming),
            health,
            peer_count,
            tasks: Mutex::new(tasks),
        };
        if let Some(service) = service {
            net.start_discovery(service).await;
        }
        Ok(net)
    }

    /// Returns the addresses at which others can reach this device now, the most promising first.
    pub fn address(&self) -> DeviceAddress {
        let bound = self.endpoint.bound_sockets();
        let current = self.endpoint.addr();
        let mut sockets: Vec<SocketAddr> = match self.policy.mode {
            NetworkMode::Lan | NetworkMode::Relay | NetworkMode::Public => {
                network_policy::rank_sockets(
                    current.ip_addrs().copied().filter(network_policy::is_for_others),
                )
            }
            NetworkMode::Loopback | NetworkMode::Off => bound.clone(),
        };
        if sockets.is_empty() {
            // Without any network, other devices on this machine can still connect.
            let port = bound.iter().find(|it| it.is_ipv4()).map(SocketAddr::port);
            sockets.extend(port.map(|it| SocketAddr::from((Ipv4Addr::LOCALHOST, it))));
        }
        let relay = if self.policy.mode == NetworkMode::Public {
            current.relay_urls().find_map(network_policy::relay_url)
        } else {
            // The user's own relay, if the mode uses one.
            self.relays.first().cloned()
        };
        DeviceAddress { endpoint: *self.endpoint.id().as_bytes(), sockets, relay }
    }

    pub fn policy(&self) -> &NetworkPolicy {
        &self.policy
    }

    /// Returns whether the system names another proxy by now, as it may in another network.
    pub fn has_outdated_proxy(&self) -> bool {
        self.proxy != self.policy.proxy_in_use()
    }

    /// Returns whether devices on this network may discover each other.
    pub fn uses_discovery(&self) -> bool {
        self.policy.mode.uses_discovery()
    }

    /// Returns the current state of the network and of the connection to the relay.
    pub fn health(&self) -> NetworkHealth {
        self.health.borrow().clone()
    }

    /// Returns a receiver that is notified of new addresses of this device and of changes of
    /// [`Self::health`].
    pub fn watch_changes(&self) -> watch::Receiver<NetworkHealth> {
        self.health.subscribe()
    }

    /// Reads the state of the network again, after a suspension or a change of network.
    pub async fn refresh_network(&self) {
        self.endpoint.network_change().await;
        self.search_again();
    }

    /// Notes the number of connected devices. Without any, the endpoint soon stops looking for its
    /// public address.
    pub fn set_peer_count(&self, count: usize) {
        self.peer_count.send_replace(count);
    }

    /// Sets the endpoints that may open a sync connection. Others are rejected before any of their
    /// data is read. The caller closes existing connections.
    pub fn allow_members(&self, endpoints: BTreeSet<[u8; 32]>) {
        self.access.send_modify(|it| it.members = endpoints);
    }

    /// Sets the endpoints of former members, who are told so when they are rejected.
    pub fn refuse_former_members(&self, endpoints: BTreeSet<[u8; 32]>) {
        self.access.send_modify(|it| it.removed = endpoints);
    }

    /// Remembers addresses of a device for dialling it later. An invalid address is ignored.
    pub fn add_address(&self, address: &DeviceAddress) {
        if let Ok(target) = self.endpoint_addr(address) {
            self.addresses.add_endpoint_info(target);
        }
    }

    /// Opens a sync connection to a device, at `address` and its other known addresses. The caller
    /// has to send first: the peer notices the connection only then.
    pub async fn connect(&self, address: &DeviceAddress) -> Result<PeerConnection, NetError> {
        let target = self.endpoint_addr(address)?;
        let dial = async {
            let connection = self.handshake(target, Protocol::Sync).await?;
            let (send, receive) =
                connection.open_bi().await.map_err(|it| connection_error(&connection, it))?;
            Ok(PeerConnection::new(connection, send, receive))
        };
        timeout(self.dial_timeout(), dial).await.ok().ok_or(NetError::TimedOut)?
    }

    /// Connects to `target`. iroh reads addresses only when a dial begins, so the dial begins again
    /// if the device is found at a new one.
    async fn handshake(
        &self,
        mut target: EndpointAddr,
        protocol: Protocol,
    ) -> Result<Connection, NetError> {
        let mut found = self.discovered_sender.subscribe();
        loop {
            let is_news =
                |it: &EndpointAddr| it.id == target.id && !it.addrs.is_subset(&target.addrs);
            let news = tokio::select! {
                biased;
                dialled = self.dial(target.clone(), protocol) => return dialled,
                news = lan_discovery::next_found(&mut found, is_news) => news,
            };
            target.addrs.extend(news.addrs);
        }
    }

    /// Connects to `target`, unless it writes an older format.
    async fn dial(&self, target: EndpointAddr, protocol: Protocol) -> Result<Connection, NetError> {
        let name = protocol.name(FORMAT);
        let options =
            ConnectOptions::new().with_additional_alpns(protocol.names().skip(1).collect());
        let started = self.endpoint.connect_with_opts(target, &name, options).await;
        let connecting = started.map_err(|err| NetError::Unreachable(err.into()))?;
        let connection = connecting.await.map_err(|err| NetError::Unreachable(err.into()))?;
        if connection.alpn() != name {
            connection::close_with_reason(&connection, &DisconnectReason::OtherVersion);
            return Err(NetError::Refused(DisconnectReason::Outdated));
        }
        Ok(connection)
    }

    fn dial_timeout(&self) -> Duration {
        if self.relays.is_empty() { DIAL_TIMEOUT } else { RELAY_DIAL_TIMEOUT }
    }

    /// Sends one request to a device that need not know us, and returns its reply.
    pub async fn ask_to_join(
        &self,
        address: &DeviceAddress,
        request: Vec<u8>,
    ) -> Result<Vec<u8>, NetError> {
        if request.len() > MAX_JOIN {
            return Err(NetError::TooLong);
        }
        let target = self.endpoint_addr(address)?;
        let reply = timeout(JOIN_TIMEOUT, self.send_request(target, Protocol::Join, request)).await;
        reply.ok().ok_or(NetError::TimedOut)?
    }

    /// Sends an introduction of at most [`MAX_INTRODUCTION`] bytes, and returns once the device has
    /// accepted it.
    pub async fn introduce(
        &self,
        address: &DeviceAddress,
        introduction: Vec<u8>,
    ) -> Result<(), NetError> {
        let sent =
            self.send_request(self.endpoint_addr(address)?, Protocol::Introduction, introduction);
        timeout(INTRODUCTION_TIMEOUT, sent).await.ok().ok_or(NetError::TimedOut)?.map(drop)
    }

    async fn send_request(
        &self,
        target: EndpointAddr,
        protocol: Protocol,
        request: Vec<u8>,
    ) -> Result<Vec<u8>, NetError> {
        let dialled = timeout(self.dial_timeout(), self.handshake(target, protocol)).await;
        let connection = dialled.ok().ok_or(NetError::TimedOut)??;
        let (mut send, mut receive) =
            connection.open_bi().await.map_err(|it| connection_error(&connection, it))?;
        let reply: Result<Vec<u8>, Box<dyn Error + Send + Sync>> = async {
            send.write_all(&request).await?;
            send.finish()?;
            Ok(receive.read_to_end(MAX_JOIN_ANSWER).await?)
        }
        .await;
        let reply = reply.map_err(|it| connection_error(&connection, it));
        connection::close_with_reason(&connection, &DisconnectReason::Leaving);
        reply
    }

    /// Waits for the next connection; `None` once the net is closed.
    pub async fn accept(&self) -> Option<IncomingConnection> {
        self.incoming.lock().await.recv().await
    }

    fn endpoint_addr(&self, address: &DeviceAddress) -> Result<EndpointAddr, NetError> {
        let id = EndpointId::from_bytes(&address.endpoint).ok().ok_or(NetError::Address)?;
        let own: Vec<IpAddr> = self.endpoint.addr().ip_addrs().map(SocketAddr::ip).collect();
        let may_be_dialled =
            |it: &&SocketAddr| network_policy::may_be_dialled(self.policy.mode, it, &own);
        let sockets = address.sockets.iter().filter(may_be_dialled).copied().map(TransportAddr::Ip);
        let target = EndpointAddr::new(id).with_addrs(sockets);
        // The device may have moved since it gave its address, so it is looked for at every allowed
        // relay, and no other.
        let relays = self.relays.iter().filter_map(|it| it.as_str().parse().ok());
        Ok(target.with_addrs(relays.chain(self.policy.old_relay_urls()).map(TransportAddr::Relay)))
    }

    /// Closes all connections and sockets, and notifies the peers. `round_trip` is the longest
    /// round-trip time to any of them.
    ///
    /// Unresponsive peers aren't waited for: iroh would do so for seconds, even after a cancelled
    /// attempt to connect.
    pub async fn close(&self, round_trip: Duration) {
        let time_limit = CLOSE_TIMEOUT + round_trip.min(MAX_ROUND_TRIP) * CLOSE_ROUND_TRIPS;
        let endpoint = self.endpoint.clone();
        #[expect(
            clippy::disallowed_methods,
            reason = "iroh keeps the sockets of an endpoint whose closing is given up halfway, so it outlives the node by \
                      the seconds it takes"
        )]
        let closing = tokio::spawn(async move { endpoint.close().await });
        if timeout(time_limit, closing).await.is_err() {
            tracing::debug!("some devices were not notified of the end");
        }
        self.tasks.lock().await.shutdown().await;
    }
}

/// Returns whether `new` has an address that shows this device to be in another network than `old`
/// does.
///
/// A public IPv4 address doesn't show that. It is the router's, and is known only while the relay
/// is probed.
pub fn is_in_new_network(old: &DeviceAddress, new: &DeviceAddress) -> bool {
    let mut own = new.sockets.iter().map(SocketAddr::ip);
    own.any(|ip| {
        (ip.is_ipv6() || network_policy::is_private(ip))
            && old.sockets.iter().all(|it| it.ip() != ip)
    })
}

/// Notifies the receivers of `health` of new addresses.
async fn watch_addresses(endpoint: Endpoint, health: watch::Sender<NetworkHealth>) {
    let mut addresses = endpoint.watch_addr().stream();
    while addresses.next().await.is_some() {
        health.send_modify(|_| {});
    }
}

#[cfg(test)]
mod tests;
