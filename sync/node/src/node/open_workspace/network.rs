//! The network of a workspace: start and end, discovery, gossip, and reactions to suspension and
//! new addresses.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{ids::WorkspaceId, time::Timestamp};
use muster_model::control::{
    Member,
    fold::{DeviceMark, MarkReason},
};
use tokio::task::{AbortHandle, JoinSet};

use super::{LinkId, OpenWorkspace, RequestStamp, switches::RelayTrial};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        randomness,
    },
    node::{
        clock,
        command::CommandError,
        context::{NetworkEvent, NodeContext},
        gossip,
        state::{
            NodeEvent,
            delivery::{DeliveryStage, is_facilitator},
        },
    },
    store::FileLock,
    transport::{
        engine::{
            peers::{PeerInput, PeerTable},
            session::SessionInput,
            wire::DisconnectReason,
        },
        net::{self, NetworkEndpoint, NetworkHealth, RelayStatus},
    },
};

/// The network of a workspace while it runs.
#[derive(Debug)]
pub(in crate::node) struct NetworkState {
    pub(super) net: Arc<NetworkEndpoint>,
    pub(in crate::node) peers: PeerTable,
    /// The latest dial to each device, whether under way or over.
    pub(super) dials: BTreeMap<[u8; 32], AbortHandle>,
    /// The mDNS service names under which this device is announced on the local network.
    discovery_names: BTreeSet<String>,
    /// Address that was last announced.
    address: DeviceAddress,
    /// Health that was last reported.
    health: NetworkHealth,
    /// Whether a relay was connected, and none has failed since. It stays set while iroh moves to a
    /// nearer one.
    has_relay: bool,
    /// The other members' devices when the network started.
    pub(super) initial_members: BTreeSet<[u8; 32]>,
    /// Devices that turned this one away as a stranger, and get an introduction with the next dial.
    pub(super) introductions: BTreeSet<[u8; 32]>,
    /// The request to join that was sent last.
    pub(super) asked: Option<RequestStamp>,
    pub(super) relay_trial: Option<RelayTrial>,
    pub(super) tasks: JoinSet<()>,
    /// Held while this process runs the network.
    _lock: FileLock,
}

impl NetworkState {
    /// Releases the memory of finished tasks.
    pub(super) fn remove_finished_tasks(&mut self) {
        while let Some(ended) = self.tasks.try_join_next() {
            if let Err(err) = ended
                && !err.is_cancelled()
            {
                tracing::warn!(%err, "a task of the network failed");
            }
        }
    }
}

impl OpenWorkspace {
    /// Starts, restarts or ends the network, as the settings say.
    pub(in crate::node) async fn update_network(&mut self) -> Result<(), CommandError> {
        let mode = self.mode_for_run();
        self.has_changed |= mode != self.mode;
        self.mode = mode;
        self.read_relay_move();
        let policy = self.network_policy(mode, self.relay());
        let is_outdated =
            |it: &NetworkState| *it.net.policy() != policy || it.net.has_outdated_proxy();
        if self.network.as_ref().is_some_and(is_outdated) {
            self.stop_network().await;
        }
        if self.network.is_some() || self.mode == NetworkMode::Off || !self.context.options.network
        {
            return Ok(());
        }
        let started = self.start_network().await;
        self.network_problem = started.as_ref().err().map(ToString::to_string);
        self.has_changed = true;
        started
    }

    /// Lets this process run the network, if the settings allow one.
    pub(in crate::node) async fn allow_network(&mut self) -> Result<(), CommandError> {
        self.context.options.network = true;
        self.update_network().await
    }

    /// Starts the network once the process that ran it has ended.
    pub(in crate::node) async fn take_over_network(&mut self) {
        if self.network_problem == Some(CommandError::NetworkBusy.to_string())
            && let Err(err) = self.update_network().await
        {
            tracing::trace!(%err, "the network is still unavailable");
        }
    }

    /// Tries again to start a network that has failed to, for example because the disk was full,
    /// or whose proxy has changed.
    pub(in crate::node) async fn retry_network(&mut self) {
        let has_outdated_proxy =
            self.network.as_ref().is_some_and(|it| it.net.has_outdated_proxy());
        if (has_outdated_proxy || self.synced.sync.has_failed_to_go_online())
            && let Err(err) = self.update_network().await
        {
            tracing::debug!(%err, "the network still doesn't start");
        }
    }

    async fn start_network(&mut self) -> Result<(), CommandError> {
        let Some(lock) = FileLock::try_take(&self.dir.network_lock())? else {
            return Err(CommandError::NetworkBusy);
        };
        let secret = self.replica.identity().endpoint_secret();
        let bound =
            NetworkEndpoint::bind(secret, self.network_policy(self.mode, self.relay()), None).await;
        let net = bound.map_err(|err| CommandError::Network(err.to_string()))?;
        self.attach_network(net, lock)
    }

    /// Starts to use a bound network endpoint.
    pub(in crate::node) fn attach_network(
        &mut self,
        net: NetworkEndpoint,
        lock: FileLock,
    ) -> Result<(), CommandError> {
        let net = Arc::new(net);
        self.addresses.values().for_each(|it| net.add_address(it));
        let address = net.address();
        self.store_own_address(&address)?;
        let mut tasks = JoinSet::new();
        tasks.spawn(forward_events(self.id(), Arc::clone(&net), self.context.clone()));
        let peers = PeerTable::new(address.endpoint, randomness::random_seed());
        self.network = Some(NetworkState {
            net,
            peers: if self.mode.uses_relay() { peers.with_relay() } else { peers },
            has_relay: false,
            dials: BTreeMap::new(),
            discovery_names: BTreeSet::new(),
            address,
            health: NetworkHealth::default(),
            initial_members: self.member_endpoints().into_keys().collect(),
            introductions: BTreeSet::new(),
            asked: None,
            relay_trial: None,
            tasks,
            _lock: lock,
        });
        self.update_access();
        Ok(())
    }

    pub(in crate::node) async fn stop_network(&mut self) {
        let Some(network) = self.network.take() else { return };
        self.has_changed = true;
        let round_trip = self.round_trip();
        for link in self.links.keys().copied().collect::<Vec<_>>() {
            self.disconnect(link, DisconnectReason::Leaving);
        }
        network.net.close(round_trip).await;
    }

    /// Brings the network in line with the current members and invitations: which devices may
    /// connect, under which mDNS names this device is announced, and which devices are dialled.
    pub(super) fn update_access(&mut self) {
        let members = self.member_endpoints();
        let hosts = self.hosts();
        let Some(network) = &mut self.network else { return };
        network.net.refuse_former_members(self.replica.former_endpoints());
        network.net.allow_members(members.keys().copied().collect());
        // Members find each other under a name derived from a secret that they share. Joining
        // devices don't have that secret, so while one is expected, a second name is derived from
        // the workspace's id, which every ticket contains.
        let has_newcomer = hosts.is_some() || self.replica.expects_newcomer(clock::now());
        let for_tickets = has_newcomer.then(|| *self.workspace.id.as_bytes());
        for secret in self.replica.shared_secret().into_iter().chain(for_tickets) {
            let name = net::service_name(&secret);
            if network.discovery_names.insert(name.clone()) {
                let net = Arc::clone(&network.net);
                network.tasks.spawn(async move { net.start_discovery(name).await });
            }
        }
        // A new device doesn't know the members yet, and keeps in touch with the devices that its
        // ticket names.
        let is_newcomer = self.workspace.me.is_none();
        let is_expected = |it: &[u8; 32]| match &hosts {
            Some(hosts) => hosts.contains(it),
            None => is_newcomer || members.contains_key(it),
        };
        let known: BTreeSet<[u8; 32]> = network.peers.endpoints().copied().collect();
        // At a relay, a device's key is all the address that it needs.
        let at_relay = members.keys().filter(|_| self.mode.uses_relay());
        let reachable = self.addresses.keys().chain(at_relay).chain(hosts.iter().flatten());
        let new = reachable.filter(|it| is_expected(it) && !known.contains(*it));
        let new: BTreeSet<[u8; 32]> = new.copied().collect();
        for endpoint in known.into_iter().filter(|it| !is_expected(it)) {
            self.handle_peer_input(PeerInput::MemberRemoved(endpoint));
        }
        for endpoint in new {
            self.handle_peer_input(PeerInput::MayBeReachable(endpoint));
        }
    }

    /// Tells the peer table which devices the user's admission or answers wait for, and which can't
    /// call this one.
    pub(super) fn update_awaited_peers(&mut self) {
        let mut awaited = self.hosts().unwrap_or_default();
        let sync = &self.synced.sync;
        let work = sync.waiting_work.iter().map(|it| &it.delivery);
        let mut stages = sync.deliveries.values().chain(work).map(|it| it.stage);
        if stages.any(|it| !matches!(it, DeliveryStage::Delivered | DeliveryStage::InFolder)) {
            let facilitators = self.workspace.members.values().filter(|it| is_facilitator(it));
            awaited.extend(facilitators.flat_map(Member::own_devices).map(|it| it.endpoint));
        }
        // A restored device has admitted itself. Colleagues call it only once they have heard of
        // it.
        let mark = self.workspace.marks.get(&self.workspace.device);
        if mark.is_some_and(|it| is_newly_restored(it, clock::now())) {
            let peers = &self.synced.sync.peers;
            let cards = self.workspace.members.values().flat_map(Member::own_devices);
            let strangers =
                cards.filter(|card| peers.get(&card.device).is_some_and(|it| !it.was_connected));
            awaited.extend(strangers.map(|it| it.endpoint));
        }
        if let Some(network) = &mut self.network {
            network.peers.set_awaited(self.context.now(), awaited);
        }
    }

    /// Sends the addresses of all known devices to one peer.
    pub(super) fn gossip_to(&mut self, link: LinkId) {
        let Some(network) = &self.network else { return };
        for gossip in gossip::write_gossip(network.net.address(), self.addresses.values().cloned())
        {
            self.handle_session_input(link, SessionInput::SendGossip(gossip));
        }
    }

    /// Sends the addresses of all known devices to all connected peers.
    pub(super) fn gossip_to_all(&mut self) {
        for link in self.links.keys().copied().collect::<Vec<_>>() {
            self.gossip_to(link);
        }
    }

    /// Remembers the addresses of members' devices in a gossip message from `sender`.
    pub(super) fn handle_gossip(&mut self, sender: [u8; 32], gossip: &[u8]) {
        for mut address in gossip::read_gossip(gossip) {
            let endpoint = address.endpoint;
            if !self.is_member_endpoint(&endpoint) {
                continue;
            }
            // The sender may have last met that device before it moved to the team's relay.
            if endpoint != sender && self.is_at_team_relay(&endpoint) == Some(true) {
                address.relay = None;
            }
            // Gossip repeats the addresses of absent devices too, so it doesn't shorten the wait
            // for a known one.
            let is_known = self.addresses.contains_key(&endpoint);
            match self.add_address(address) {
                Ok(()) if is_known => {}
                Ok(()) => self.handle_peer_input(PeerInput::MayBeReachable(endpoint)),
                Err(err) => tracing::warn!(%err, "an address could not be remembered"),
            }
        }
    }

    /// Reports a new network problem or status of the relay. If this device's address changed,
    /// stores it and tells connected peers. The others are dialled again in a new network, and once
    /// a relay can be reached.
    pub(super) fn address_changed(&mut self) {
        self.has_changed = true;
        let Some(network) = &mut self.network else { return };
        let health = network.net.health();
        let before = std::mem::replace(&mut network.health, health.clone());
        let address = network.net.address();
        let is_new_address = network.address != address;
        let is_in_new_network = net::is_in_new_network(&network.address, &address);
        let has_gained_relay = health.relay == RelayStatus::Connected && !network.has_relay;
        if health.relay != RelayStatus::Connecting {
            network.has_relay = health.relay == RelayStatus::Connected;
        }
        if is_in_new_network {
            network.net.search_again();
        }
        network.address.clone_from(&address);
        if let Some(problem) = health.problem.filter(|it| Some(it) != before.problem.as_ref()) {
            self.warn(problem);
        }
        let status = health.relay;
        if status != before.relay && status != RelayStatus::Connecting {
            self.context.send_event(NodeEvent::Relay { workspace: self.id(), status });
        }
        if is_new_address {
            if let Err(err) = self.store_own_address(&address) {
                tracing::warn!(%err, "the own address could not be remembered");
            }
            self.gossip_to_all();
        }
        if is_in_new_network || has_gained_relay {
            self.handle_peer_input(PeerInput::NetworkChanged);
        }
    }

    /// Reacts to a suspension of this machine: refreshes the network, dials all lost peers again
    /// and checks the connections that seem to be open.
    pub(in crate::node) fn resume_network(&mut self) {
        let Some(network) = &mut self.network else { return };
        let net = Arc::clone(&network.net);
        network.tasks.spawn(async move { net.refresh_network().await });
        self.handle_peer_input(PeerInput::NetworkChanged);
        self.handle_session_inputs(&SessionInput::Refresh);
    }
}

/// Forwards connections, new addresses and discovered devices to the node.
async fn forward_events(id: WorkspaceId, net: Arc<NetworkEndpoint>, context: NodeContext) {
    let mut changes = net.watch_changes();
    loop {
        let event = tokio::select! {
            Ok(()) = changes.changed() => NetworkEvent::AddressChanged,
            incoming = net.accept() => match incoming {
                Some(incoming) => NetworkEvent::Incoming(incoming),
                None => return,
            },
            endpoint = net.next_discovered() => NetworkEvent::Discovered(endpoint),
        };
        if !context.send_network_event(id, event).await {
            return;
        }
    }
}

/// Returns whether the device with `mark` was restored within the last month. Colleagues who can't
/// be reached for longer probably sync by folder or email, and calling them often is wasted.
fn is_newly_restored(mark: &DeviceMark, now: Timestamp) -> bool {
    const DAYS: i64 = 30;
    matches!(mark.reason, MarkReason::Restored(_)) && now.date() <= mark.at.date().plus_days(DAYS)
}
