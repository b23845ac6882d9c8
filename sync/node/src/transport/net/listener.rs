//! Incoming connections: members synchronise, other devices may send one join request or
//! introduction.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use iroh::{Endpoint, endpoint::Connection};
use tokio::{
    sync::{Semaphore, mpsc, oneshot, watch},
    task::JoinSet,
    time::timeout,
};

use super::{
    JOIN_TIMEOUT, MAX_INTRODUCTION, MAX_JOIN, PeerConnection, connection::close_with_reason,
    protocol::Protocol,
};
use crate::transport::engine::wire::DisconnectReason;

/// Most handshakes at the same time.
const MAX_HANDSHAKES: usize = 64;
/// With this many handshakes in progress, a new peer must first prove its address (QUIC retry).
const VALIDATE_ADDRESS_FROM: usize = 16;
/// Limit of concurrent join requests and introductions. Members never wait for them.
const MAX_JOIN_REQUESTS: usize = 8;
/// Longest response without the control history, in bytes.
const MAX_SHORT_ANSWER: usize = 64 * 1024;
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
const READ_TIMEOUT: Duration = Duration::from_secs(10);
/// Time limit for answering a request.
const REPLY_TIMEOUT: Duration = Duration::from_secs(10);

/// A connection that another device opened, and that was accepted.
#[derive(Debug)]
pub enum IncomingConnection {
    /// A member's device.
    Sync(PeerConnection),
    /// A device that asks to join. Its request isn't checked yet.
    Join {
        /// Verified key of the device.
        remote: [u8; 32],
        /// The request, at most [`MAX_JOIN`] bytes.
        request: Vec<u8>,
        /// Takes the response. Dropping it rejects the request.
        reply: oneshot::Sender<Vec<u8>>,
    },
    /// A device that claims to have been admitted. Its introduction isn't checked yet.
    Introduction {
        /// Verified key of the device.
        remote: [u8; 32],
        /// The introduction, at most [`MAX_INTRODUCTION`] bytes.
        request: Vec<u8>,
        /// Takes an empty response once the device may connect. Dropping it rejects the
        /// introduction.
        reply: oneshot::Sender<Vec<u8>>,
    },
}

#[derive(Debug, Default)]
pub(super) struct AccessList {
    /// Devices of current members.
    pub(super) members: BTreeSet<[u8; 32]>,
    /// Devices that were removed. When rejected, they are told that they were removed.
    pub(super) removed: BTreeSet<[u8; 32]>,
}

impl AccessList {
    /// Returns the reason why a device may not connect, if there is one.
    fn refusal_reason(&self, remote: &[u8; 32]) -> Option<DisconnectReason> {
        if self.members.contains(remote) {
            None
        } else if self.removed.contains(remote) {
            Some(DisconnectReason::Removed)
        } else {
            Some(DisconnectReason::Stranger)
        }
    }
}

type AccessWatch = watch::Receiver<AccessList>;

/// Accepts connections until the endpoint closes.
pub(super) async fn accept_connections(
    endpoint: Endpoint,
    access: AccessWatch,
    incoming_sender: mpsc::Sender<IncomingConnection>,
) {
    let mut handshakes = JoinSet::new();
    let join_slots = Arc::new(Semaphore::new(MAX_JOIN_REQUESTS));
    while let Some(incoming) = endpoint.accept().await {
        while handshakes.try_join_next().is_some() {}
        if handshakes.len() >= MAX_HANDSHAKES {
            incoming.refuse();
            continue;
        }
        if handshakes.len() >= VALIDATE_ADDRESS_FROM && !incoming.remote_addr_validated() {
            if incoming.retry().is_err() {
                tracing::debug!("a peer could not be asked to prove its address");
            }
            continue;
        }
        let access = access.clone();
        let incoming_sender = incoming_sender.clone();
        let join_slots = Arc::clone(&join_slots);
        handshakes.spawn(async move {
            if let Ok(Ok(connection)) = timeout(HANDSHAKE_TIMEOUT, incoming).await {
                handle_connection(connection, &access, &join_slots, &incoming_sender).await;
            }
        });
    }
}

async fn handle_connection(
    connection: Connection,
    access: &AccessWatch,
    join_slots: &Semaphore,
    incoming_sender: &mpsc::Sender<IncomingConnection>,
) {
    let remote = *connection.remote_id().as_bytes();
    let Some(protocol) = Protocol::from_name(connection.alpn()) else {
        return close_with_reason(&connection, &DisconnectReason::OtherVersion);
    };
    if protocol != Protocol::Sync {
        match join_slots.try_acquire() {
            Ok(_slot) => handle_request(&connection, protocol, remote, incoming_sender).await,
            Err(_full) => close_with_reason(&connection, &DisconnectReason::Crowd),
        }
        return;
    }
    let refusal = access.borrow().refusal_reason(&remote);
    if let Some(reason) = refusal {
        return close_with_reason(&connection, &reason);
    }
    if let Ok(Ok((send, receive))) = timeout(READ_TIMEOUT, connection.accept_bi()).await {
        let link = PeerConnection::new(connection, send, receive);
        if incoming_sender.send(IncomingConnection::Sync(link)).await.is_err() {
            tracing::debug!("a device connected while the network was closing");
        }
    }
}

/// Passes a join request or an introduction to the node, and sends its response.
async fn handle_request(
    connection: &Connection,
    protocol: Protocol,
    remote: [u8; 32],
    incoming_sender: &mpsc::Sender<IncomingConnection>,
) {
    let Ok(Ok((mut send, mut receive))) = timeout(READ_TIMEOUT, connection.accept_bi()).await
    else {
        return close_with_reason(connection, &DisconnectReason::NotNow);
    };
    // The streams must live until the connection is closed. A dropped stream ends regularly, and
    // the requester would read an empty response.
    let answered = async {
        let is_join = protocol == Protocol::Join;
        let limit = if is_join { MAX_JOIN } else { MAX_INTRODUCTION };
        let request = timeout(READ_TIMEOUT, receive.read_to_end(limit)).await.ok()?.ok()?;
        let (reply, answer) = oneshot::channel();
        let incoming = if is_join {
            IncomingConnection::Join { remote, request, reply }
        } else {
            IncomingConnection::Introduction { remote, request, reply }
        };
        incoming_sender.send(incoming).await.ok()?;
        let answer = timeout(REPLY_TIMEOUT, answer).await.ok()?.ok()?;
        // Only an admitted device gets an answer that takes long to send.
        let time_limit = if answer.len() > MAX_SHORT_ANSWER { JOIN_TIMEOUT } else { READ_TIMEOUT };
        timeout(time_limit, send.write_all(&answer)).await.ok()?.ok()?;
        send.finish().ok().map(|()| time_limit)
    };
    let Some(time_limit) = answered.await else {
        return close_with_reason(connection, &DisconnectReason::NotNow);
    };
    // The requester closes the connection after reading the response.
    if timeout(time_limit, connection.closed()).await.is_err() {
        close_with_reason(connection, &DisconnectReason::Slow);
    }
}
