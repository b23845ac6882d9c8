//! Network addresses of this device and of other members' devices.

use std::collections::BTreeMap;

use muster_base::ids::DeviceId;
use muster_model::control::Member;

use super::{ADDRESSES, OWN_ADDRESS, OpenWorkspace};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        direct_sync::DirectSync,
        randomness,
        ticket::Ticket,
    },
    node::{command::CommandError, local_values},
    transport::net,
};

/// Most socket addresses in a ticket for each host but the inviter, which keeps its text short.
const MAX_OTHER_SOCKETS: usize = 2;

impl OpenWorkspace {
    /// Remembers the address of a device. An address without a relay keeps the known relay.
    pub(in crate::node) fn add_address(
        &mut self,
        mut address: DeviceAddress,
    ) -> Result<(), CommandError> {
        let known = self.addresses.get(&address.endpoint);
        let is_empty = address.sockets.is_empty() && address.relay.is_none();
        if address.relay.is_none() {
            address.relay = known.and_then(|it| it.relay.clone());
        }
        if is_empty || known == Some(&address) {
            return Ok(());
        }
        if let Some(network) = &self.network {
            network.net.add_address(&address);
        }
        // The published state says which devices have followed a move.
        self.has_changed |= known.and_then(|it| it.relay.as_ref()) != address.relay.as_ref();
        self.addresses.insert(address.endpoint, address);
        let all: Vec<&DeviceAddress> = self.addresses.values().collect();
        local_values::write_value(&mut self.replica, ADDRESSES, &all)
    }

    pub(super) fn store_own_address(
        &mut self,
        address: &DeviceAddress,
    ) -> Result<(), CommandError> {
        local_values::write_value(&mut self.replica, OWN_ADDRESS, address)
    }

    /// Returns where this device listens, or listened last.
    pub(in crate::node) fn own_address(&mut self) -> Result<Option<DeviceAddress>, CommandError> {
        match &self.network {
            Some(network) => Ok(Some(network.net.address())),
            None => local_values::read_value(&mut self.replica, OWN_ADDRESS),
        }
    }

    /// Returns a ticket that leads to this device, to the devices that were reached last, and to
    /// the first shared folder.
    pub(in crate::node) fn new_ticket(&mut self) -> Result<Ticket, CommandError> {
        let secret = randomness::random_bytes()?;
        // With `--offline`, the ticket is for the mode in which this device will be online.
        let for_run = self.mode_for_run();
        let mode = if for_run == NetworkMode::Off { self.usual_mode() } else { for_run };
        let hosts = self.ticket_hosts(mode)?;
        let relay = self.relay().filter(|_| mode == NetworkMode::Relay);
        let folder = self.shared_folder_name();
        Ok(Ticket { hosts, relay, folder, ..Ticket::new(self.id(), secret) })
    }

    /// Returns the hosts for a ticket in `mode`, this device first; none if it can't be reached. A
    /// device that is always on is among those that were reached last.
    fn ticket_hosts(&mut self, mode: NetworkMode) -> Result<Vec<DeviceAddress>, CommandError> {
        let endpoint = self.replica.identity().device_card("").endpoint;
        let own = match self.own_address()? {
            _ if self.replica.direct_sync() == Some(DirectSync::Off) => return Ok(Vec::new()),
            Some(own) => own,
            // At a relay and with discovery, a device's key is all the address that it needs.
            None if mode.uses_discovery() => {
                DeviceAddress { endpoint, sockets: Vec::new(), relay: None }
            }
            None => return Ok(Vec::new()),
        };
        let mut endpoints = self.endpoints_by_last_seen();
        endpoints.sort_by_key(|endpoint| !self.links.values().any(|it| it.endpoint == *endpoint));
        let others = endpoints.iter().filter_map(|it| self.addresses.get(it)).map(|address| {
            let sockets = address.sockets.iter().copied();
            let usable =
                sockets.filter(|it| it.ip().is_loopback() == (mode == NetworkMode::Loopback));
            DeviceAddress { sockets: usable.take(MAX_OTHER_SOCKETS).collect(), ..address.clone() }
        });
        let mut hosts: Vec<DeviceAddress> =
            std::iter::once(own).chain(others).take(Ticket::MAX_HOSTS).collect();
        // A host's relay would make the holder use public relays. The ticket names an own relay
        // once, for all hosts.
        for host in &mut hosts {
            host.relay
                .take_if(|it| mode != NetworkMode::Public || !net::public_relays().contains(it));
        }
        // The ticket names the public relays even if none is connected yet.
        if mode == NetworkMode::Public
            && let Some(own) = hosts.first_mut()
            && own.relay.is_none()
        {
            own.relay = net::public_relays().pop_first();
        }
        Ok(hosts)
    }

    /// Returns the endpoints of all members' devices but this one.
    pub(super) fn member_endpoints(&self) -> BTreeMap<[u8; 32], DeviceId> {
        self.other_devices().collect()
    }

    fn other_devices(&self) -> impl Iterator<Item = ([u8; 32], DeviceId)> {
        let me = self.replica.identity().device_id();
        let cards = self.workspace.members.values().flat_map(Member::own_devices);
        cards.filter(move |it| it.device != me).map(|it| (it.endpoint, it.device))
    }

    pub(super) fn member_device(&self, endpoint: &[u8; 32]) -> Option<DeviceId> {
        self.other_devices()
            .filter(|(known, _)| *known == *endpoint)
            .last()
            .map(|(_, device)| device)
    }

    pub(super) fn is_member_endpoint(&self, endpoint: &[u8; 32]) -> bool {
        self.member_device(endpoint).is_some()
    }
}
