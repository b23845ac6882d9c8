//! A single exchange with all reachable devices, as `muster sync` requests it, and the replies that
//! wait for its end.
//!
//! All known devices are dialled. [`PendingReplies`](crate::node::pending_replies::PendingReplies)
//! decides when the exchange is over, from the [`SyncProgress`] that this module reports to it.

use std::time::Duration;

use muster_base::{ids::DeviceId, time::Timestamp};

use super::{OpenWorkspace, connections::PeerLink};
use crate::{
    format::address::{DeviceAddress, NetworkMode},
    node::{
        command::{CommandError, SyncSummary},
        pending_replies::{PeerSearch, ReplySender, SyncProgress, send_reply},
    },
    transport::engine::{peers::PeerInput, session::SessionInput},
};

/// Shortest time to search on the local network before reporting that no device was reached.
const SEARCH_LAN: Duration = Duration::from_secs(4);
/// Like [`SEARCH_LAN`], with a relay.
const SEARCH_RELAY: Duration = Duration::from_secs(12);
/// Like [`SEARCH_LAN`], for devices on this machine.
const SEARCH_LOCAL: Duration = Duration::from_millis(1_500);
/// Search time of a brief exchange without a relay. It allows for discovery on the local network.
const SEARCH_BRIEF: Duration = Duration::from_secs(2);

/// Like [`SEARCH_BRIEF`], for a device that is joining. It allows for the host's work on the
/// admission.
const SEARCH_HOSTS: Duration = Duration::from_secs(5);

impl OpenWorkspace {
    /// Remembers an address that the user gave and dials it.
    pub(in crate::node) fn dial_address(
        &mut self,
        address: DeviceAddress,
    ) -> Result<(), CommandError> {
        let endpoint = address.endpoint;
        self.add_address(address)?;
        if self.network.is_none() {
            return Err(CommandError::NetworkOff);
        }
        self.requested_devices.insert(endpoint);
        self.handle_peer_input(PeerInput::DialNow(endpoint));
        Ok(())
    }

    /// Exchanges with all reachable devices. Replies when nothing is left to exchange, or after
    /// `time_limit`.
    pub(in crate::node) fn sync_until_idle(
        &mut self,
        time_limit: Duration,
        reply_sender: ReplySender<SyncSummary>,
    ) {
        let min_search_time = match self.mode {
            NetworkMode::Relay | NetworkMode::Public => SEARCH_RELAY,
            NetworkMode::Lan => SEARCH_LAN,
            // A named device gets time for a second attempt: the first can fail if both sides dial
            // at once.
            NetworkMode::Loopback if !self.requested_devices.is_empty() => SEARCH_LAN,
            NetworkMode::Off | NetworkMode::Loopback => SEARCH_LOCAL,
        };
        self.begin_exchange(PeerSearch::AtLeast(min_search_time), time_limit, reply_sender);
    }

    /// Exchanges with the devices that respond promptly.
    pub(in crate::node) fn sync_briefly(
        &mut self,
        time_limit: Duration,
        reply_sender: ReplySender<SyncSummary>,
    ) {
        let shortest = if self.replica.is_joining() { SEARCH_HOSTS } else { SEARCH_BRIEF };
        let search = PeerSearch::AtMost(self.mode.response_time().max(shortest));
        self.begin_exchange(search, time_limit, reply_sender);
    }

    fn begin_exchange(
        &mut self,
        search: PeerSearch,
        time_limit: Duration,
        reply_sender: ReplySender<SyncSummary>,
    ) {
        self.ask_again_if_changed();
        let order = self.endpoints_by_last_seen();
        let now = self.context.now();
        let Some(network) = &mut self.network else {
            return send_reply(reply_sender, Err(self.reason_offline()));
        };
        network.net.search_again();
        let actions = network.peers.begin_dialling_all(now, &order);
        self.pending_replies.wait_for_idle(reply_sender, now, time_limit, search);
        self.note_connected_members();
        // The reply waits for a round (a full comparison with one peer). One that finished earlier
        // counts too.
        if self.links.values().any(|it| it.has_finished_round) {
            self.pending_replies.note_round_end(now);
        }
        self.handle_session_inputs(&SessionInput::Refresh);
        self.perform_peer_actions(actions);
        self.has_changed = true;
    }

    /// Returns the reason why the network doesn't run: it is off, it failed to start, or another
    /// process runs it.
    fn reason_offline(&self) -> CommandError {
        match &self.network_problem {
            _ if self.mode == NetworkMode::Off => CommandError::NetworkOff,
            Some(problem) if *problem != CommandError::NetworkBusy.to_string() => {
                CommandError::Network(problem.clone())
            }
            Some(_) | None => CommandError::NetworkBusy,
        }
    }

    /// Reports connected members to the pending replies. A peer may be recognised as a member only
    /// after its envelopes have arrived.
    pub(super) fn note_connected_members(&mut self) {
        let endpoints = self.member_endpoints();
        for link in self.links.values() {
            if let Some(device) = endpoints.get(&link.endpoint) {
                self.pending_replies.note_device(self.context.now(), *device);
            }
        }
    }

    /// Sends pending replies that are due. Returns the time after which the next one may be due.
    pub(in crate::node) fn send_due_replies(&mut self) -> Option<Duration> {
        if !self.pending_replies.is_waiting() {
            return None;
        }
        let now = self.context.now();
        let peers = self.network.as_ref().map(|it| &it.peers);
        self.pending_replies.send_due(SyncProgress {
            now,
            idle: self.files.is_idle() && self.links.values().all(PeerLink::is_idle),
            peer_lacks_file: self.peer_lacks_file(),
            is_connected: !self.links.is_empty(),
            expects_connection: self.expects_connection(now),
            has_pending_dials: peers.is_some_and(|it| it.has_pending_dial(now, Duration::MAX)),
            is_admitted: self.workspace.me.is_some(),
            workspace: self.id(),
            round_trip: self.round_trip(),
        });
        if !self.pending_replies.is_waiting() {
            self.requested_devices.clear();
            if let Some(network) = &mut self.network {
                network.peers.stop_dialling_all();
            }
        }
        self.pending_replies.time_until_idle(now, self.round_trip())
    }

    /// Returns whether a connected device lacks an attached file that is here.
    fn peer_lacks_file(&self) -> bool {
        self.files.local_files().keys().any(|it| self.files.holders(*it).count() < self.links.len())
    }

    /// Returns whether a further device is likely to connect soon.
    ///
    /// If the user named devices, only these count, for as long as their dials take. Otherwise any
    /// device counts, but only within the time in which an online device normally responds.
    fn expects_connection(&self, now: Duration) -> bool {
        let Some(network) = &self.network else { return false };
        if self.requested_devices.is_empty() {
            network.peers.has_pending_dial(now, self.mode.response_time())
        } else {
            self.requested_devices
                .iter()
                .any(|it| network.peers.is_dial_pending(now, it, Duration::MAX))
        }
    }

    /// Returns the endpoints of all members' devices that were ever reached, the last reached
    /// first.
    pub(super) fn endpoints_by_last_seen(&self) -> Vec<[u8; 32]> {
        let at = |device: &DeviceId| self.last_seen.get(device).map(|it| it.at);
        let endpoints = self.member_endpoints().into_iter();
        let mut reached: Vec<(Timestamp, [u8; 32])> =
            endpoints.filter_map(|(endpoint, device)| Some((at(&device)?, endpoint))).collect();
        reached.sort_unstable_by_key(|&(at, _)| std::cmp::Reverse(at));
        reached.into_iter().map(|(_, endpoint)| endpoint).collect()
    }

    /// Returns the longest round trip to a connected device.
    pub(super) fn round_trip(&self) -> Duration {
        self.links.values().map(|it| it.path.round_trip()).max().unwrap_or_default()
    }
}
