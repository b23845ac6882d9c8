//! Tests of network endpoints, on the loopback interface of this machine.

mod exchange;
mod namespace;

use super::*;
use crate::transport::engine::wire::{MAX_FRAME, MAX_GOSSIP, ReplicaState, SyncMessage};

async fn loopback(secret: u8) -> NetworkEndpoint {
    loopback_with([secret; 32]).await
}

async fn loopback_with(secret: [u8; 32]) -> NetworkEndpoint {
    NetworkEndpoint::bind(secret, NetworkMode::Loopback, None).await.unwrap()
}

#[test]
fn a_public_address_that_returns_is_no_new_network() {
    let address = |sockets: &[&str]| {
        let sockets = sockets.iter().map(|it| it.parse().unwrap()).collect();
        DeviceAddress { endpoint: [1; 32], sockets, relay: None }
    };
    let resting = address(&["192.168.1.20:50000"]);
    assert!(!is_in_new_network(&resting, &address(&["192.168.1.20:50000", "198.18.1.2:50000"])));
    for other in ["192.168.7.20:50000", "[2001:db8::1]:50000"] {
        assert!(is_in_new_network(&resting, &address(&[other])));
    }
}

/// Returns a random secret whose port is free, and above those that Linux hands to other sockets.
fn secret_with_free_port() -> [u8; 32] {
    loop {
        let secret = crate::format::randomness::random_bytes().unwrap();
        let port = network_policy::port_of(&secret);
        if port > 61_000 && std::net::UdpSocket::bind(("127.0.0.1", port)).is_ok() {
            return secret;
        }
    }
}

/// Returns the output of `future` if it is ready within `ticks` of 10 ms. A stall of the machine
/// costs only one tick.
async fn within_ticks<T>(ticks: u32, future: impl Future<Output = T>) -> Option<T> {
    let mut future = Box::pin(future);
    for _ in 0..ticks {
        if let Ok(output) = timeout(Duration::from_millis(10), &mut future).await {
            return Some(output);
        }
    }
    None
}

fn gossip_frame(text: &str) -> Vec<u8> {
    SyncMessage::Gossip(text.as_bytes().to_vec()).frame()
}

fn decode(frame: Option<Vec<u8>>) -> SyncMessage {
    SyncMessage::decode(&frame.unwrap()).unwrap()
}

/// Returns two members' endpoints. Ann knows the address of Bob.
async fn ann_and_bob() -> (NetworkEndpoint, NetworkEndpoint) {
    let ann = loopback(101).await;
    let bob = loopback(102).await;
    ann.add_address(&bob.address());
    bob.allow_members([ann.address().endpoint].into());
    (ann, bob)
}

async fn connect_devices(
    ann: &NetworkEndpoint,
    bob: &NetworkEndpoint,
) -> (PeerConnection, PeerConnection) {
    let mut dialler = ann.connect(&bob.address()).await.unwrap();
    dialler.send(&gossip_frame("hello")).await.unwrap();
    let Some(IncomingConnection::Sync(mut listener)) = bob.accept().await else {
        panic!("no device connected")
    };
    assert_eq!(decode(listener.recv().await.unwrap()), SyncMessage::Gossip(b"hello".to_vec()));
    (dialler, listener)
}

#[tokio::test]
async fn two_endpoints_exchange_messages_and_identify_each_other() {
    let (ann, bob) = ann_and_bob().await;
    for socket in ann.address().sockets {
        assert!(socket.ip().is_loopback(), "{socket}");
    }
    let (dialler, mut listener) = connect_devices(&ann, &bob).await;
    assert_eq!(listener.remote_key(), ann.address().endpoint);
    assert_eq!(dialler.remote_key(), bob.address().endpoint);
    assert_eq!(
        (dialler.connection_path().transport(), listener.connection_path().transport()),
        (Transport::ThisMachine, Transport::ThisMachine)
    );

    let (mut sender, mut receiver) = dialler.split();
    let big = SyncMessage::Push { records: vec![vec![7; 250_000]], state: ReplicaState::default() };
    let frame = big.frame();
    let (sent, got) = tokio::join!(sender.send(&frame), listener.recv());
    sent.unwrap();
    assert_eq!(decode(got.unwrap()), big);
    listener.send(&gossip_frame("back")).await.unwrap();
    assert_eq!(decode(receiver.recv().await.unwrap()), SyncMessage::Gossip(b"back".to_vec()));
    ann.close(MAX_ROUND_TRIP).await;
    bob.close(MAX_ROUND_TRIP).await;
}

#[tokio::test]
async fn an_unknown_device_can_not_sync() {
    let (ann, bob) = ann_and_bob().await;
    bob.allow_members([[9; 32]].into());
    let error = async {
        let mut link = ann.connect(&bob.address()).await?;
        link.send(&gossip_frame("let me in")).await?;
        link.recv().await
    };
    let error = error.await.unwrap_err();
    assert_eq!(error.to_string(), "the other device hung up: you are not a member here");

    // Bob received nothing. A member who connects later is accepted.
    bob.allow_members([ann.address().endpoint].into());
    connect_devices(&ann, &bob).await;
}

#[tokio::test]
async fn a_device_with_an_older_format_is_told_so() {
    let (ann, bob) = ann_and_bob().await;
    for protocol in Protocol::ALL {
        let target = ann.endpoint_addr(&bob.address()).unwrap();
        let connection = ann.endpoint.connect(target, &protocol.name(3)).await.unwrap();
        let error = connection_error(&connection, connection.closed().await);
        assert!(matches!(error, NetError::Refused(DisconnectReason::OtherVersion)), "{error:?}");
    }
}

#[tokio::test]
async fn a_device_with_an_older_format_is_recognised() {
    let (ann, bob) = ann_and_bob().await;
    bob.endpoint.set_alpns(vec![b"muster/sync/3".to_vec()]);
    let error = ann.connect(&bob.address()).await.unwrap_err();
    assert!(matches!(error, NetError::Refused(DisconnectReason::Outdated)), "{error:?}");
}

#[tokio::test]
async fn a_stranger_may_ask_to_join_and_is_answered() {
    let ann = loopback(103).await;
    let bob = loopback(104).await;
    let address = bob.address();
    let answers = async {
        let Some(IncomingConnection::Join { remote, request, reply }) = bob.accept().await else {
            panic!("no device asked to join")
        };
        assert_eq!(remote, ann.address().endpoint);
        assert_eq!(request, b"may I?");
        reply.send(b"you may".to_vec()).unwrap();
        let Some(IncomingConnection::Join { reply, .. }) = bob.accept().await else {
            panic!("no device asked to join again")
        };
        drop(reply);
    };
    let requests = async {
        let reply = ann.ask_to_join(&address, b"may I?".to_vec()).await;
        assert_eq!(reply.unwrap(), b"you may");
        let reply = ann.ask_to_join(&address, b"and again?".to_vec()).await;
        assert_eq!(reply.unwrap_err().to_string(), "the other device hung up: not now");
    };
    tokio::join!(answers, requests);
    let long = ann.ask_to_join(&address, vec![0; MAX_JOIN + 1]).await;
    assert!(matches!(long, Err(NetError::TooLong)));
}

#[tokio::test]
async fn closing_an_endpoint_is_quick_and_tells_peers() {
    let (ann, bob) = ann_and_bob().await;
    let (mut dialler, _listener) = connect_devices(&ann, &bob).await;
    assert!(within_ticks(100, bob.close(MAX_ROUND_TRIP)).await.is_some());
    assert!(dialler.recv().await.is_err());
    assert!(bob.accept().await.is_none());
    assert!(within_ticks(100, ann.close(MAX_ROUND_TRIP)).await.is_some());
}

#[tokio::test]
async fn leaving_does_not_wait_for_unreachable_devices() {
    let (ann, bob) = ann_and_bob().await;
    let (mut dialler, _listener) = connect_devices(&ann, &bob).await;
    // No device answers at this address.
    let silent = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
    let unreachable = DeviceAddress {
        endpoint: loopback(109).await.address().endpoint,
        sockets: vec![silent.local_addr().unwrap()],
        relay: None,
    };
    let dial = timeout(Duration::from_millis(100), bob.connect(&unreachable)).await;
    assert!(dial.is_err(), "no device answered, and the dial was given up");
    let closed = within_ticks(70, bob.close(Duration::from_millis(10))).await;
    assert!(closed.is_some(), "closing does not wait for unreachable devices");
    let received = within_ticks(500, dialler.recv()).await;
    assert!(
        received.is_some_and(|it| it.is_err()),
        "connected devices learn that the connection ended"
    );
}

#[tokio::test]
async fn a_frame_with_an_excessive_length_is_rejected_unread() {
    let (ann, bob) = ann_and_bob().await;
    let (mut dialler, mut listener) = connect_devices(&ann, &bob).await;
    dialler.send(&[0xff; 4]).await.unwrap();
    assert!(matches!(listener.recv().await, Err(NetError::Frame(WireError::Long))));
    const { assert!(MAX_FRAME > MAX_GOSSIP) };
}

#[tokio::test]
async fn disconnecting_sends_the_reason() {
    let (ann, bob) = ann_and_bob().await;
    let (mut dialler, listener) = connect_devices(&ann, &bob).await;
    let (sender, _receiver) = listener.split();
    sender.close(&DisconnectReason::Flood);
    let error = dialler.recv().await.unwrap_err();
    assert_eq!(error.to_string(), "the other device hung up: you send more than was agreed");
}

#[tokio::test]
async fn messages_sent_just_before_disconnecting_arrive() {
    let (ann, bob) = ann_and_bob().await;
    let (dialler, mut listener) = connect_devices(&ann, &bob).await;
    let (mut sender, _receiver) = dialler.split();
    // More than QUIC sends before the first acknowledgement, and little enough for the second that
    // `finish` waits.
    let big = SyncMessage::Push { records: vec![vec![7; 25_000]], state: ReplicaState::default() };
    let send_all = async {
        for _ in 0..4 {
            sender.send(&big.frame()).await.unwrap();
        }
        sender.finish(&DisconnectReason::Leaving).await;
    };
    let receive_all = async {
        for _ in 0..4 {
            assert_eq!(decode(listener.recv().await.unwrap()), big);
        }
        // The end of the stream and the reason for closing may arrive in either order.
        assert!(!matches!(listener.recv().await, Ok(Some(_))));
    };
    tokio::join!(send_all, receive_all);
}

#[tokio::test]
async fn a_device_keeps_its_port_unless_it_is_in_use() {
    let secret = secret_with_free_port();
    let first = loopback_with(secret).await;
    let port = first.address().sockets[0].port();
    assert_eq!(port, network_policy::port_of(&secret));
    let second = loopback_with(secret).await;
    assert_ne!(second.address().sockets[0].port(), port);
}

#[tokio::test]
async fn the_port_is_the_same_after_a_restart_despite_an_unanswered_dial() {
    let silent = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
    let unreachable = DeviceAddress {
        endpoint: loopback(108).await.address().endpoint,
        sockets: vec![silent.local_addr().unwrap()],
        relay: None,
    };
    let secret = secret_with_free_port();
    for _ in 0..3 {
        let endpoint = loopback_with(secret).await;
        assert_eq!(endpoint.address().sockets[0].port(), network_policy::port_of(&secret));
        let dial = timeout(Duration::from_millis(20), endpoint.connect(&unreachable)).await;
        assert!(dial.is_err(), "no device answered, and the dial was given up");
        endpoint.close(Duration::ZERO).await;
    }
}

#[test]
fn a_service_name_is_short_and_reveals_nothing() {
    let name = service_name(&[7; 32]);
    assert_eq!(name.len(), 15);
    assert!(name.starts_with('m') && name.chars().all(|it| it.is_ascii_alphanumeric()));
    assert_ne!(name, service_name(&[8; 32]));
}

#[test]
fn addresses_that_are_dialled_on_this_network_are_logged_as_such() {
    for near in ["192.168.1.20", "169.254.3.4", "100.100.1.2", "fd00::1", "fe80::1"] {
        assert!(network_policy::is_private(near.parse().unwrap()), "{near}");
    }
    for far in ["8.8.8.8", "100.128.1.2", "2001:db8::1"] {
        assert!(!network_policy::is_private(far.parse().unwrap()), "{far}");
    }
}
