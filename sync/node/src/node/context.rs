//! Options, clock and channels that the node shares with its open workspaces.

use std::time::Duration;

use muster_base::ids::WorkspaceId;
use tokio::{
    sync::{broadcast, mpsc},
    time::Instant,
};

use super::{
    actor::JoinOutcome,
    command::{CommandError, NodeOptions},
    open_workspace::{LinkId, RequestStamp},
    state::NodeEvent,
};
use crate::{
    format::direct_sync::DirectSync,
    replica::JoinAnswer,
    transport::{
        engine::wire::DisconnectReason,
        net::{IncomingConnection, NetError, PeerConnection},
    },
};

#[derive(Debug)]
pub(super) enum NodeMessage {
    /// Something happened in the network of a workspace.
    Network(WorkspaceId, Box<NetworkEvent>),
    JoinAnswered(Box<JoinOutcome>),
}

#[derive(Debug)]
pub(super) enum NetworkEvent {
    /// A device connected or sent a join request.
    Incoming(IncomingConnection),
    /// A dial ended.
    Dialled([u8; 32], Result<PeerConnection, NetError>),
    /// This device's request to join has ended, with the host's answer if it gave one.
    JoinAnswered([u8; 32], RequestStamp, Option<JoinAnswer>),
    Frame(LinkId, Vec<u8>),
    /// A connection ended, with the reason if the peer gave one.
    Disconnected(LinkId, Option<DisconnectReason>),
    /// This device's addresses, or the health of its network, may have changed.
    AddressChanged,
    /// This relay accepted a trial connection.
    RelayWorks(DirectSync),
    /// A device was discovered on this network.
    Discovered([u8; 32]),
}

#[derive(Debug, Clone)]
pub(super) struct NodeContext {
    pub(super) options: NodeOptions,
    pub(super) started: Instant,
    pub(super) messages: mpsc::Sender<NodeMessage>,
    pub(super) events: broadcast::Sender<NodeEvent>,
}

impl NodeContext {
    /// Returns the time since the node was started.
    pub(super) fn now(&self) -> Duration {
        self.started.elapsed()
    }

    /// Returns the English sentence of `err`.
    pub(super) fn describe_error(&self, err: &CommandError) -> String {
        if let CommandError::Refused(why) = err {
            (self.options.describe_refusal)(why)
        } else {
            err.to_string()
        }
    }

    pub(super) fn send_event(&self, event: NodeEvent) {
        if self.events.send(event).is_err() {
            tracing::trace!("no receiver of events");
        }
    }

    /// Sends an event of a workspace's network to the node. Returns whether the node still runs.
    pub(super) async fn send_network_event(&self, id: WorkspaceId, event: NetworkEvent) -> bool {
        self.messages.send(NodeMessage::Network(id, Box::new(event))).await.is_ok()
    }
}
