//! One sync connection: frames both ways, on one stream.

use std::{error::Error, time::Duration};

use iroh::{
    TransportAddr,
    endpoint::{
        ApplicationClose, Connection, ConnectionError, Path, PathList, ReadExactError, RecvStream,
        SendStream, VarInt,
    },
};
use tokio::time::timeout;

use super::{NetError, Transport, network_policy::is_private};
use crate::transport::engine::wire::{DisconnectReason, LENGTH_SIZE, frame_length};

/// Time to wait for the last frames to arrive.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(1);

/// A sync connection to a device whose key iroh has verified.
#[derive(Debug)]
pub struct PeerConnection {
    sender: ConnectionSender,
    receiver: ConnectionReceiver,
}

/// The sending half of a [`PeerConnection`].
#[derive(Debug)]
pub struct ConnectionSender {
    connection: Connection,
    stream: SendStream,
}

/// The receiving half of a [`PeerConnection`].
#[derive(Debug)]
pub struct ConnectionReceiver {
    connection: Connection,
    stream: RecvStream,
}

impl PeerConnection {
    pub(super) fn new(connection: Connection, send: SendStream, receive: RecvStream) -> Self {
        Self {
            sender: ConnectionSender { connection: connection.clone(), stream: send },
            receiver: ConnectionReceiver { connection, stream: receive },
        }
    }

    /// Returns the key of the device at the other end.
    pub fn remote_key(&self) -> [u8; 32] {
        *self.sender.connection.remote_id().as_bytes()
    }

    /// Returns both halves, so that one task can read while another writes.
    pub fn split(self) -> (ConnectionSender, ConnectionReceiver) {
        (self.sender, self.receiver)
    }

    /// Sends a frame, its length included.
    pub async fn send(&mut self, frame: &[u8]) -> Result<(), NetError> {
        self.sender.send(frame).await
    }

    /// Waits for the next frame and returns it without its length; `None` if the peer has finished
    /// sending.
    pub async fn recv(&mut self) -> Result<Option<Vec<u8>>, NetError> {
        self.receiver.recv().await
    }

    /// Closes the connection at once, and tells the peer the reason. Frames that are under way may
    /// be lost.
    pub fn close(&self, reason: &DisconnectReason) {
        self.sender.close(reason);
    }

    /// Returns a handle to the network path, which may change during a connection.
    pub fn connection_path(&self) -> ConnectionPath {
        ConnectionPath(self.sender.connection.clone())
    }
}

impl ConnectionSender {
    /// Sends a frame, its length included; waits while the other side does not read.
    pub async fn send(&mut self, frame: &[u8]) -> Result<(), NetError> {
        let sent = self.stream.write_all(frame).await;
        sent.map_err(|it| connection_error(&self.connection, it))
    }

    /// Closes the connection with a reason, once the peer has received everything or after a
    /// second.
    pub async fn finish(mut self, reason: &DisconnectReason) {
        let ended = self.stream.finish().is_ok();
        if !ended || timeout(CLOSE_TIMEOUT, self.stream.stopped()).await.is_err() {
            tracing::debug!("the last frames may not have arrived");
        }
        self.close(reason);
    }

    /// Closes the connection at once with a reason. Frames in transit may be lost.
    pub fn close(&self, reason: &DisconnectReason) {
        close_with_reason(&self.connection, reason);
    }
}

impl ConnectionReceiver {
    /// Waits for the next frame and returns it without its length; `None` if the peer has finished
    /// sending.
    pub async fn recv(&mut self) -> Result<Option<Vec<u8>>, NetError> {
        let mut head = [0; LENGTH_SIZE];
        match self.stream.read_exact(&mut head).await {
            Ok(()) => {}
            Err(ReadExactError::FinishedEarly(0)) => return Ok(None),
            Err(error) => return Err(connection_error(&self.connection, error)),
        }
        let mut frame = vec![0; frame_length(head)?];
        let read = self.stream.read_exact(&mut frame).await;
        read.map_err(|it| connection_error(&self.connection, it))?;
        Ok(Some(frame))
    }

    /// Waits until the peer, which has finished sending, closes the connection, at most a second.
    /// Returns its reason.
    pub async fn wait_for_close(&self) -> DisconnectReason {
        match timeout(CLOSE_TIMEOUT, self.connection.closed()).await {
            Ok(ConnectionError::ApplicationClosed(close)) => received_reason(&close),
            Ok(_) | Err(_) => DisconnectReason::Leaving,
        }
    }
}

/// Network path of a connection. It may change while the connection lasts, for example from a relay
/// to a direct path.
#[derive(Debug, Clone)]
pub struct ConnectionPath(Connection);

impl ConnectionPath {
    /// Returns the current transport; [`Transport::Direct`] while no path is selected.
    pub fn transport(&self) -> Transport {
        let paths = self.0.paths();
        selected_path(&paths).map_or(Transport::Direct, |it| transport_of(it.remote_addr()))
    }

    /// Returns the current round-trip time; zero while no path is selected.
    pub fn round_trip(&self) -> Duration {
        let paths = self.0.paths();
        selected_path(&paths).map_or(Duration::ZERO, |it| it.rtt())
    }
}

pub(super) fn close_with_reason(connection: &Connection, reason: &DisconnectReason) {
    connection.close(VarInt::from_u32(reason.to_code()), b"");
}

fn selected_path<'a>(paths: &'a PathList<'_>) -> Option<Path<'a>> {
    paths.iter().find(Path::is_selected).or_else(|| paths.iter().next())
}

fn transport_of(address: &TransportAddr) -> Transport {
    if address.is_relay() {
        return Transport::Relay;
    }
    let TransportAddr::Ip(socket) = address else { return Transport::Direct };
    match socket.ip().to_canonical() {
        ip if ip.is_loopback() => Transport::ThisMachine,
        ip if is_private(ip) => Transport::SameNetwork,
        _ => Transport::Direct,
    }
}

/// Returns the peer's reason for closing the connection, if it did, or else `error`.
pub(super) fn connection_error(
    connection: &Connection,
    error: impl Into<Box<dyn Error + Send + Sync>>,
) -> NetError {
    if let Some(ConnectionError::ApplicationClosed(close)) = connection.close_reason() {
        NetError::Refused(received_reason(&close))
    } else {
        NetError::Broken(error.into())
    }
}

fn received_reason(close: &ApplicationClose) -> DisconnectReason {
    DisconnectReason::from_code(close.error_code.into_inner())
}
