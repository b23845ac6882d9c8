//! Connections to other devices: dialling, sync sessions and their end.
//!
//! A *link* is an open connection, and an *endpoint* a device's network key. The decisions are made
//! by three state machines in [`engine`](crate::transport::engine): the peer table (which devices
//! to dial), one sync session per link, and the file exchange. This module passes network events to
//! them and performs the actions that they return.

use std::{collections::VecDeque, sync::Arc};

use muster_base::ids::WorkspaceId;
use tokio::sync::{
    mpsc::{self, error::TrySendError},
    oneshot,
};

use super::{OpenWorkspace, REMOVED_BY, receipts::LinkReceipts};
use crate::{
    format::{address::DeviceAddress, join_request::JoinRequest, randomness},
    node::{
        clock,
        context::{NetworkEvent, NodeContext},
        local_values,
        state::NodeEvent,
    },
    transport::{
        engine::{
            files::FileInput,
            peers::{DialledBy, PeerAction, PeerInput},
            session::{PeerProgress, ProtocolViolation, SessionAction, SessionInput, SyncSession},
            wire::{DisconnectReason, SyncMessage},
        },
        net::{ConnectionPath, IncomingConnection, NetError, PeerConnection},
    },
};

/// Frames that may wait to be sent on one connection.
pub(super) const MAX_QUEUED_FRAMES: usize = 2_048;

/// A connection's number in this process.
pub(in crate::node) type LinkId = u64;

#[derive(Debug)]
pub(super) struct PeerLink {
    pub(super) endpoint: [u8; 32],
    pub(super) session: SyncSession,
    /// Queue of encoded messages, which [`forward_frames`] sends.
    pub(super) frames: mpsc::Sender<Vec<u8>>,
    pub(super) path: ConnectionPath,
    /// Whether at least one sync round has finished on this connection.
    pub(super) has_finished_round: bool,
    pub(super) receipts: LinkReceipts,
    /// Tells the task of the connection to close it, with the reason.
    close_reason: oneshot::Sender<DisconnectReason>,
}

impl PeerLink {
    /// Returns whether a round has finished and nothing is left to exchange.
    pub(super) fn is_idle(&self) -> bool {
        self.has_finished_round && self.session.is_idle()
    }
}

/// Side that closed a connection, with the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
enum ConnectionEnd {
    /// The peer closed it with this reason. `None` if it broke, or the peer gave no reason.
    Theirs(Option<DisconnectReason>),
    /// This device closed it.
    Ours(DisconnectReason),
}

impl ConnectionEnd {
    /// Returns whether the connection ended by accident: it broke, or one side was too slow.
    fn is_failure(&self) -> bool {
        let (Self::Theirs(Some(reason)) | Self::Ours(reason)) = self else { return true };
        matches!(reason, DisconnectReason::Silent | DisconnectReason::Slow)
    }

    /// Returns whether the connection failed while the two replicas were known to differ. If they
    /// were equal, the peer probably just quit without giving a reason, and nothing is lost.
    fn interrupts_exchange(&self, peer: Option<PeerProgress>) -> bool {
        self.is_failure() && peer.is_some_and(|it| !it.has_everything)
    }
}

impl OpenWorkspace {
    /// Handles an event of the network, unless the network has ended since.
    pub(in crate::node) fn handle_network_event(&mut self, event: NetworkEvent) {
        if self.network.is_none() {
            return;
        }
        match event {
            NetworkEvent::Incoming(IncomingConnection::Sync(connection)) => {
                self.add_connection(connection, DialledBy::Them);
            }
            NetworkEvent::Incoming(IncomingConnection::Join { remote, request, reply }) => {
                self.answer_join_request(&remote, &request, reply);
            }
            NetworkEvent::Incoming(IncomingConnection::Introduction { remote, request, reply }) => {
                self.answer_introduction(&remote, &request, reply);
            }
            NetworkEvent::Dialled(_, Ok(connection)) => {
                self.add_connection(connection, DialledBy::Us);
            }
            NetworkEvent::Dialled(endpoint, Err(err)) => {
                tracing::debug!(%err, "a device was not reached");
                // Only a refusal is recorded. Any other failure just means that the device is
                // offline.
                let reason = if let NetError::Refused(reason) = err { Some(reason) } else { None };
                if self.queue_introduction(endpoint, reason.as_ref()) {
                    return self.handle_peer_input(PeerInput::DialNow(endpoint));
                }
                if reason.as_ref().is_some_and(|it| it.other_format().is_some()) {
                    // No round will follow, so `muster sync` must not wait for one.
                    self.pending_replies.note_round_end(self.context.now());
                }
                if reason.is_some() {
                    self.note_disconnect_reason(endpoint, reason);
                    self.has_changed = true;
                }
                self.handle_peer_input(PeerInput::DialFailed(endpoint));
            }
            NetworkEvent::JoinAnswered(host, stamp, answer) => {
                self.handle_join_answer(host, stamp, answer);
            }
            NetworkEvent::Frame(link, bytes) => self.handle_frame(link, &bytes),
            NetworkEvent::Disconnected(link, reason) => {
                if reason == Some(DisconnectReason::Replaced) {
                    self.note_displacement(link);
                }
                self.remove_connection(link, &ConnectionEnd::Theirs(reason));
            }
            NetworkEvent::AddressChanged => self.address_changed(),
            NetworkEvent::RelayWorks(tried) => self.note_working_relay(tried),
            NetworkEvent::Discovered(endpoint) => {
                let is_host = self.hosts().is_some_and(|it| it.contains(&endpoint));
                if is_host || self.is_member_endpoint(&endpoint) {
                    self.handle_peer_input(PeerInput::FoundNearby(endpoint));
                }
            }
        }
    }

    /// Adds an open connection, if the peer table keeps it.
    fn add_connection(&mut self, connection: PeerConnection, by: DialledBy) {
        let endpoint = connection.remote_key();
        // Only members' devices may connect. The exception is a device that is still joining: it
        // doesn't know the members yet, so it trusts the devices that it dials, which its ticket
        // names.
        let is_ticket_host = by == DialledBy::Us && self.workspace.me.is_none();
        if !self.is_member_endpoint(&endpoint) && !is_ticket_host {
            // The listener refuses strangers, so this device lost its access while it was
            // connecting.
            tracing::debug!("a device without access was turned away");
            // Finishing the stream makes sure that the peer learns the reason, so that it can
            // introduce itself.
            if let Some(network) = &mut self.network {
                network.tasks.spawn(async move {
                    let (sender, _receiver) = connection.split();
                    sender.finish(&DisconnectReason::Stranger).await;
                });
            }
            return self.handle_peer_input(PeerInput::DialFailed(endpoint));
        }
        let now = self.context.now();
        let Some(network) = &mut self.network else { return };
        self.last_link = self.last_link.wrapping_add(1);
        let link = self.last_link;
        let actions = network.peers.handle(now, PeerInput::Connected { endpoint, link, by });
        let refusal = actions.iter().find_map(|it| match it {
            PeerAction::Disconnect(refused, reason) if *refused == link => Some(reason),
            PeerAction::Dial(_) | PeerAction::Disconnect(..) => None,
        });
        match refusal {
            Some(reason) => connection.close(reason),
            None => self.begin_session(link, connection),
        }
        self.perform_peer_actions(actions);
    }

    fn begin_session(&mut self, link_id: LinkId, connection: PeerConnection) {
        self.seal_for_new_session();
        let now = self.context.now();
        let device = self.replica.identity().device_id();
        let (frames, frame_receiver) = mpsc::channel(MAX_QUEUED_FRAMES);
        let (close_reason, reason_receiver) = oneshot::channel();
        let endpoint = connection.remote_key();
        let link = PeerLink {
            endpoint,
            session: SyncSession::new(&device, randomness::random_seed(), now),
            frames,
            path: connection.connection_path(),
            has_finished_round: false,
            receipts: LinkReceipts::default(),
            close_reason,
        };
        self.links.insert(link_id, link);
        if let Some(device) = self.member_device(&endpoint) {
            self.pending_replies.note_device(now, device);
            let workspace = self.id();
            self.context.send_event(NodeEvent::Peer { workspace, device, online: true });
        }
        let outgoing = OutgoingFrames { frames: frame_receiver, close_reason: reason_receiver };
        let id = self.id();
        let context = self.context.clone();
        if let Some(network) = &mut self.network {
            network.net.set_peer_count(self.links.len());
            network.tasks.spawn(forward_frames(id, link_id, connection, outgoing, context));
        }
        self.handle_session_input(link_id, SessionInput::Connected);
        self.handle_file_input(FileInput::Connected(link_id));
        self.has_changed = true;
    }

    fn handle_frame(&mut self, link: LinkId, bytes: &[u8]) {
        match SyncMessage::decode(bytes) {
            Ok(SyncMessage::File(message)) => {
                self.handle_file_input(FileInput::Message(link, message));
                self.serve_files(link);
            }
            Ok(SyncMessage::Receipt(bytes)) => self.receive_receipt(link, &bytes),
            Ok(message) => self.handle_session_input(link, SessionInput::Message(message)),
            Err(err) => self.handle_session_input(link, SessionInput::Garbled(err)),
        }
    }

    /// Removes a connection that ended, and tells the peer why if this side closes it.
    fn remove_connection(&mut self, link_id: LinkId, end: &ConnectionEnd) {
        let Some(endpoint) = self.links.get(&link_id).map(|it| it.endpoint) else { return };
        self.note_final_holdings(&endpoint);
        let Some(link) = self.links.remove(&link_id) else { return };
        if let Some(network) = &self.network {
            network.net.set_peer_count(self.links.len());
        }
        let reason = if let ConnectionEnd::Theirs(reason) = end { reason.as_ref() } else { None };
        let introduces = self.queue_introduction(endpoint, reason);
        let progress = link.session.peer_progress(self.replica.index());
        if !link.is_idle() && !progress.is_some_and(|it| it.has_everything) {
            self.pending_replies.note_unfinished_exchange();
        }
        if let Some(device) = self.member_device(&endpoint) {
            if let Some(seen) = self.last_seen.get_mut(&device) {
                seen.at = clock::now();
            }
            self.save_last_seen();
            let is_awaited =
                self.requested_devices.is_empty() || self.requested_devices.contains(&endpoint);
            if is_awaited && !link.is_idle() && end.interrupts_exchange(progress) {
                self.pending_replies.note_interruption(device);
            }
            if !self.links.values().any(|it| it.endpoint == endpoint) {
                let workspace = self.id();
                self.context.send_event(NodeEvent::Peer { workspace, device, online: false });
            }
        }
        match end {
            ConnectionEnd::Theirs(Some(reason)) if !introduces => {
                self.note_hang_up(endpoint, reason);
            }
            ConnectionEnd::Theirs(_) => {}
            ConnectionEnd::Ours(reason) => {
                if link.close_reason.send(reason.clone()).is_err() {
                    tracing::trace!("the connection had ended before");
                }
            }
        }
        self.handle_file_input(FileInput::Disconnected(link_id));
        self.handle_peer_input(PeerInput::Disconnected { endpoint, link: link_id });
        if introduces {
            self.handle_peer_input(PeerInput::DialNow(endpoint));
        }
        self.has_changed = true;
    }

    /// Records that the peer has replaced a link. If this side knew of a newer one, it would have
    /// removed this one.
    fn note_displacement(&mut self, link_id: LinkId) {
        // A new link is also refused while the peer still has one from before this device was
        // restarted.
        if let Some(link) = self.links.get(&link_id).filter(|it| it.has_finished_round) {
            self.handle_peer_input(PeerInput::Displaced(link.endpoint));
        }
    }

    /// Records that the peer at `endpoint` closed a connection, and warns of a new refusal.
    fn note_hang_up(&mut self, endpoint: [u8; 32], reason: &DisconnectReason) {
        if !reason.is_ordinary() {
            // The peer refused this device, so `muster sync` must not wait for a round with it.
            self.pending_replies.note_round_end(self.context.now());
            // A removal and a needed update are published as states, which the front ends explain.
            if *reason != DisconnectReason::Removed
                && reason.other_format().is_none()
                && !self.is_refusal_by_newcomer(&endpoint, reason)
                && self.disconnects.get(&endpoint) != Some(reason)
            {
                self.warn(format!("another device hung up: {reason}"));
            }
        }
        self.note_disconnect_reason(endpoint, Some(reason.clone()));
    }

    /// Records why the peer at `endpoint` refused or closed a connection. `None`, or a routine
    /// reason such as leaving, clears the entry.
    ///
    /// The reason `Removed` is also stored on disk. Peers don't sync with a removed device, so its
    /// own log never shows the removal, and it would forget it at the next start.
    pub(super) fn note_disconnect_reason(
        &mut self,
        endpoint: [u8; 32],
        reason: Option<DisconnectReason>,
    ) {
        let unusual =
            reason.filter(|it| !it.is_ordinary() && !self.is_refusal_by_newcomer(&endpoint, it));
        let says_removed = unusual == Some(DisconnectReason::Removed);
        let previous = match unusual {
            Some(reason) => self.disconnects.insert(endpoint, reason),
            None => self.disconnects.remove(&endpoint),
        };
        // The list on disk only changes if this peer begins or ceases to report the removal.
        if says_removed == (previous == Some(DisconnectReason::Removed)) {
            return;
        }
        let reporters = self.disconnects.iter().filter(|(_, it)| **it == DisconnectReason::Removed);
        let reporters: Vec<[u8; 32]> = reporters.map(|(endpoint, _)| *endpoint).collect();
        if let Err(err) = local_values::write_value(&mut self.replica, REMOVED_BY, &reporters) {
            tracing::warn!(%err, "the removal of this device could not be stored");
        }
    }

    /// Closes a connection and tells the peer why.
    pub(super) fn disconnect(&mut self, link_id: LinkId, reason: DisconnectReason) {
        self.remove_connection(link_id, &ConnectionEnd::Ours(reason));
    }

    /// Closes the connection to a peer that violated the protocol.
    pub(super) fn disconnect_violator(&mut self, link_id: LinkId, violation: ProtocolViolation) {
        self.warn(format!("a connection was cut: {violation}"));
        let reason = match violation {
            ProtocolViolation::Garbled(_)
            | ProtocolViolation::Unexpected(_)
            | ProtocolViolation::InvalidFile => DisconnectReason::Garbled,
            ProtocolViolation::Flood => DisconnectReason::Flood,
            ProtocolViolation::Forged => DisconnectReason::Forged,
            ProtocolViolation::Silent => DisconnectReason::Silent,
        };
        self.disconnect(link_id, reason);
    }

    /// Passes an input to the peer table and performs its actions.
    pub(in crate::node) fn handle_peer_input(&mut self, input: PeerInput) {
        let Some(network) = &mut self.network else { return };
        let was_copy_online = network.peers.is_copy_online();
        let actions = network.peers.handle(self.context.now(), input);
        if network.peers.is_copy_online() != was_copy_online {
            self.has_changed = true;
            if !was_copy_online {
                self.context.send_event(NodeEvent::CopyOnline { workspace: self.id() });
            }
        }
        self.perform_peer_actions(actions);
    }

    pub(super) fn perform_peer_actions(&mut self, actions: Vec<PeerAction>) {
        for action in actions {
            match action {
                PeerAction::Dial(endpoint) => self.dial(endpoint),
                PeerAction::Disconnect(link, reason) => self.disconnect(link, reason),
            }
        }
    }

    /// Dials a device, and aborts any running attempt to reach it.
    fn dial(&mut self, endpoint: [u8; 32]) {
        let empty_address = || DeviceAddress { endpoint, sockets: Vec::new(), relay: None };
        let address = self.addresses.get(&endpoint).cloned().unwrap_or_else(empty_address);
        if self.replica.is_joining() {
            return self.ask_host(address);
        }
        let id = self.id();
        let context = self.context.clone();
        let has_met =
            self.member_device(&endpoint).is_some_and(|it| self.last_seen.contains_key(&it));
        let recovery = self.introduction.as_ref().filter(|_| !has_met).map(JoinRequest::to_bytes);
        let introduction = self.introduction_for(&endpoint);
        let Some(network) = &mut self.network else { return };
        let net = Arc::clone(&network.net);
        let dial = network.tasks.spawn(async move {
            let introduced = match (introduction, recovery) {
                (Some(introduction), _) => net.introduce(&address, introduction).await,
                (None, Some(request)) => net.ask_to_join(&address, request).await.map(drop),
                (None, None) => Ok(()),
            };
            // After any refusal, the connection tells whether the other device knows this one all
            // the same.
            let dialled = match introduced {
                Ok(()) | Err(NetError::Refused(_)) => net.connect(&address).await,
                Err(err) => Err(err),
            };
            context.send_network_event(id, NetworkEvent::Dialled(endpoint, dialled)).await;
        });
        if let Some(previous) = network.dials.insert(endpoint, dial) {
            previous.abort();
        }
    }

    pub(super) fn handle_session_inputs(&mut self, input: &SessionInput) {
        for link in self.links.keys().copied().collect::<Vec<_>>() {
            self.handle_session_input(link, input.clone());
        }
    }

    /// Passes an input to a session and performs its actions until there are no more.
    pub(super) fn handle_session_input(&mut self, link: LinkId, input: SessionInput) {
        let now = self.context.now();
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            let Some(peer_link) = self.links.get_mut(&link) else { return };
            for action in peer_link.session.handle(self.replica.index(), now, input) {
                inputs.extend(self.perform_session_action(link, action));
            }
        }
    }

    fn perform_session_action(
        &mut self,
        link_id: LinkId,
        action: SessionAction,
    ) -> Option<SessionInput> {
        let now = self.context.now();
        let link = self.links.get_mut(&link_id)?;
        match action {
            SessionAction::Send(message) => {
                let records = message.count_records();
                if records > 0 {
                    self.pending_replies.note_transfer(now, 0, records);
                }
                self.send_message(link_id, &message);
            }
            SessionAction::ReadRecords { ids, budget } => {
                match self.replica.read_records_to_send(&ids, budget) {
                    Ok((records, looked_up)) => {
                        return Some(SessionInput::RecordsRead { records, looked_up });
                    }
                    Err(err) => {
                        self.stop_writing(&err);
                        self.disconnect(link_id, DisconnectReason::Disk);
                    }
                }
            }
            SessionAction::StoreRecords(records) => {
                self.unstored_records.extend(records.into_iter().map(|it| (link_id, it)));
            }
            SessionAction::PeerProgressed(progress) => {
                let endpoint = link.endpoint;
                self.note_progress(&endpoint, progress);
                self.has_changed = true;
            }
            SessionAction::Synced { equal } => {
                tracing::debug!(equal, "a round is over");
                let is_first = !std::mem::replace(&mut link.has_finished_round, true);
                let endpoint = link.endpoint;
                self.note_disconnect_reason(endpoint, None);
                self.pending_replies.note_round_end(now);
                if is_first {
                    self.gossip_to(link_id);
                }
                self.has_changed = true;
            }
            SessionAction::GossipReceived(gossip) => {
                let sender = link.endpoint;
                self.handle_gossip(sender, &gossip);
            }
            SessionAction::Close(violation) => self.disconnect_violator(link_id, violation),
        }
        None
    }

    /// Queues a message. A connection that doesn't keep up is closed.
    pub(super) fn send_message(&mut self, link_id: LinkId, message: &SyncMessage) {
        let Some(link) = self.links.get(&link_id) else { return };
        // A closed queue means that the connection has ended. The event that says why is already on
        // its way.
        if let Err(TrySendError::Full(_)) = link.frames.try_send(message.frame()) {
            tracing::debug!("a connection is too slow and is closed");
            self.disconnect(link_id, DisconnectReason::Slow);
        }
    }
}

/// Frames waiting to be sent on a connection, and the reason for closing it.
struct OutgoingFrames {
    frames: mpsc::Receiver<Vec<u8>>,
    close_reason: oneshot::Receiver<DisconnectReason>,
}

/// Forwards frames between a connection and the node.
async fn forward_frames(
    id: WorkspaceId,
    link_id: LinkId,
    connection: PeerConnection,
    mut outgoing: OutgoingFrames,
    context: NodeContext,
) {
    let (mut sender, mut receiver) = connection.split();
    let sending = async {
        while let Some(frame) = outgoing.frames.recv().await {
            if let Err(err) = sender.send(&frame).await {
                tracing::debug!(%err, "a frame could not be sent");
                // Waits forever, so that the receiving half ends the connection and reports the
                // peer's reason.
                std::future::pending::<()>().await;
            }
        }
        sender.finish(&outgoing.close_reason.try_recv().unwrap_or(DisconnectReason::Leaving)).await;
    };
    let receiving = async {
        loop {
            match receiver.recv().await {
                Ok(Some(frame)) => {
                    if !context.send_network_event(id, NetworkEvent::Frame(link_id, frame)).await {
                        return None;
                    }
                }
                Ok(None) => return Some(receiver.wait_for_close().await),
                Err(NetError::Refused(reason)) => return Some(reason),
                Err(err) => {
                    tracing::debug!(%err, "a connection broke");
                    return None;
                }
            }
        }
    };
    // The half that ends first ends the connection.
    let reason = tokio::select! { () = sending => None, reason = receiving => reason };
    context.send_network_event(id, NetworkEvent::Disconnected(link_id, reason)).await;
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn a_peer_that_leaves_when_it_has_everything_interrupts_nothing() {
        let broken = ConnectionEnd::Theirs(None);
        let peer = |has_everything| Some(PeerProgress { has_everything, lacks: 0 });
        assert!(broken.interrupts_exchange(peer(false)));
        // Its last acknowledgement was still on the way.
        assert!(!broken.interrupts_exchange(peer(true)));
        assert!(!broken.interrupts_exchange(None), "nothing was exchanged yet");
        let refused = ConnectionEnd::Theirs(Some(DisconnectReason::Removed));
        assert!(!refused.interrupts_exchange(peer(false)));
    }
}
