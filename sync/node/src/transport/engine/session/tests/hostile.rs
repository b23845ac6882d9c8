//! Tests of the sync session with a peer that violates the protocol. The header of `session.rs` has
//! the valid order of messages.

use super::*;
use crate::{
    format::index::{Digest, GroupSummary, RootDigest},
    transport::engine::wire::BucketGroup,
};

fn hello(root: u8) -> SyncMessage {
    let state = ReplicaState { root: RootDigest([root; 32]), by_receiver: None };
    SyncMessage::Hello { device: DevicePrefix([9; 8]), state }
}

fn summary() -> SyncMessage {
    SyncMessage::Summary(vec![group_summary(1), group_summary(2)])
}

fn group_summary(n: u8) -> GroupSummary {
    GroupSummary { prefix: DevicePrefix([n; 8]), digest: Digest([1; 12]) }
}

/// Lists no buckets in the group `n`.
fn buckets(n: u8) -> SyncMessage {
    let group = BucketGroup { prefix: DevicePrefix([n; 8]), digests: Vec::new() };
    SyncMessage::Buckets { groups: vec![group], part: MessagePart::More }
}

fn have(part: MessagePart) -> SyncMessage {
    SyncMessage::Have { control: Vec::new(), rest: vec![entry(5, 5, 5).id], part }
}

fn want() -> SyncMessage {
    SyncMessage::Want(vec![entry(1, 0, 0).id])
}

fn data(records: usize) -> SyncMessage {
    SyncMessage::Data { records: vec![vec![0; 80]; records], part: MessagePart::More }
}

fn push(records: Vec<Vec<u8>>) -> SyncMessage {
    SyncMessage::Push { records, state: ReplicaState::default() }
}

/// Sends a hello and `messages` to a listener, and checks why it disconnects.
fn check_refused(messages: Vec<SyncMessage>, reason: &Expect) {
    let mut pair = Pair::new();
    pair.sides[1].replica.insert_envelope(entry(1, 0, 0), 20);
    pair.sides[1].stores_nothing = true;
    pair.handle_input(1, SessionInput::Message(hello(1)));
    for message in messages {
        assert_eq!(pair.sides[1].closed, None);
        pair.handle_input(1, SessionInput::Message(message));
    }
    let closed = pair.sides[1].closed.map(|it| it.to_string());
    reason.assert_eq(&closed.unwrap_or_default());
}

#[test]
fn messages_in_the_wrong_order_end_the_connection() {
    let done = SyncMessage::Done(ReplicaState::default());
    check_refused(
        vec![hello(1)],
        &expect![
            "the other device does not keep to the protocol: it said hello in the middle of a round"
        ],
    );
    check_refused(
        vec![summary(), summary()],
        &expect!["the other device does not keep to the protocol: a second summary"],
    );
    check_refused(
        vec![buckets(1)],
        &expect!["the other device does not keep to the protocol: buckets out of turn"],
    );
    check_refused(
        vec![have(MessagePart::Last)],
        &expect!["the other device does not keep to the protocol: ids out of turn"],
    );
    check_refused(
        vec![summary(), have(MessagePart::Last), have(MessagePart::Last)],
        &expect!["the other device does not keep to the protocol: ids out of turn"],
    );
    check_refused(
        vec![done.clone(), done.clone()],
        &expect!["the other device does not keep to the protocol: done twice"],
    );
    check_refused(
        vec![done, want()],
        &expect!["the other device does not keep to the protocol: a request out of turn"],
    );
}

#[test]
fn the_buckets_of_a_group_are_sent_once_per_round() {
    for second in [1, 2] {
        check_refused(
            vec![summary(), buckets(2), buckets(second)],
            &expect!["the other device does not keep to the protocol: disordered buckets"],
        );
    }
}

#[test]
fn only_requested_records_are_accepted() {
    check_refused(
        vec![data(1)],
        &expect!["the other device does not keep to the protocol: an unrequested answer"],
    );
    check_refused(
        vec![summary(), have(MessagePart::Last), data(2)],
        &expect!["the other device does not keep to the protocol: more than was requested"],
    );
    check_refused(
        vec![SyncMessage::Want(Vec::new())],
        &expect![
            "the other device does not keep to the protocol: an empty request, or one before the last was answered"
        ],
    );
    let ack = SyncMessage::Ack { bytes: 1, state: ReplicaState::default() };
    check_refused(
        vec![ack],
        &expect![
            "the other device does not keep to the protocol: it acknowledged more than was sent"
        ],
    );
}

#[test]
fn a_peer_that_sends_over_8_mib_unacknowledged_is_disconnected() {
    let bulk = vec![vec![0; 200_000]];
    check_refused(vec![push(bulk); 42], &expect!["the other device sends more than was agreed"]);
}

#[test]
fn messages_before_hello_are_rejected() {
    let mut pair = Pair::new();
    pair.handle_input(1, SessionInput::Message(push(vec![vec![1]])));
    assert_eq!(pair.sides[1].closed, Some(ProtocolViolation::Unexpected("it did not say hello")));
    pair.handle_input(1, SessionInput::Message(hello(1)));
    assert!(pair.log.is_empty());
}

#[test]
fn repeated_hello_messages_end_the_connection() {
    let mut pair = Pair::new();
    let root = pair.sides[1].replica.index.root_digest();
    let hello = SyncMessage::Hello {
        device: DevicePrefix([9; 8]),
        state: ReplicaState { root, by_receiver: None },
    };
    for _ in 0..100 {
        pair.handle_input(1, SessionInput::Message(hello.clone()));
    }
    // A peer may send 16 hello messages at once, and then one every two seconds.
    assert_eq!(pair.log.iter().filter(|it| it.contains("hello")).count(), 16);
    assert_eq!(pair.sides[1].closed, Some(ProtocolViolation::Flood));
}

#[test]
fn invalid_records_end_the_connection() {
    let mut pair = Pair::new();
    pair.connect_and_sync();
    for _ in 0..=MAX_INVALID {
        pair.handle_input(0, SessionInput::Message(push(vec![vec![1, 2, 3]])));
    }
    assert_eq!(pair.sides[0].closed, Some(ProtocolViolation::Forged));
}

fn part() -> impl Strategy<Value = MessagePart> {
    prop_oneof![Just(MessagePart::More), Just(MessagePart::Last)]
}

fn message() -> impl Strategy<Value = SyncMessage> {
    let id = (0..3_u8, 0..100_u32).prop_map(|(device, seq)| entry(device, seq, 0).id);
    let ids = move || prop::collection::vec(id.clone(), 0..20);
    let state = || {
        (0..4_u8, any::<Option<u32>>()).prop_map(|(root, by_receiver)| ReplicaState {
            root: RootDigest([root; 32]),
            by_receiver,
        })
    };
    let prefix = || (0..4_u8).prop_map(|it| DevicePrefix([it; 8]));
    let group_summary =
        prefix().prop_map(|prefix| GroupSummary { prefix, digest: Digest([1; 12]) });
    let digests = prop::collection::vec((0..4_u32, Just(Digest([1; 12]))), 0..3);
    let group = (prefix(), digests).prop_map(|(prefix, digests)| BucketGroup { prefix, digests });
    let size = prop_oneof![0..200_usize, Just(200_000)];
    let records = || prop::collection::vec(size.clone().prop_map(|it| vec![7; it]), 0..4);
    prop_oneof![
        4 => (prefix(), state()).prop_map(|(device, state)| SyncMessage::Hello { device, state }),
        3 => prop::collection::vec(group_summary, 0..3).prop_map(SyncMessage::Summary),
        2 => (prop::collection::vec(group, 0..3), part())
            .prop_map(|(groups, part)| SyncMessage::Buckets { groups, part }),
        2 => (ids(), ids(), part())
            .prop_map(|(control, rest, part)| SyncMessage::Have { control, rest, part }),
        2 => ids().prop_map(SyncMessage::Want),
        2 => (records(), part()).prop_map(|(records, part)| SyncMessage::Data { records, part }),
        2 => records().prop_map(push),
        1 => (0..1000_u64, state()).prop_map(|(bytes, state)| SyncMessage::Ack { bytes, state }),
        1 => state().prop_map(SyncMessage::Done),
        1 => Just(SyncMessage::Gossip(b"hm".to_vec())),
    ]
}

proptest! {
    #[test]
    fn random_messages_cause_no_panic_and_few_replies(
        messages in prop::collection::vec(message(), 1..40), after_hello in any::<bool>(),
    ) {
        let mut side = Side::new(200);
        for seq in 0..100 {
            side.replica.insert_envelope(entry(1, seq, 0), 20);
        }
        let mut pair = Pair::new();
        pair.sides[0] = side;
        if after_hello {
            // A valid hello, so that the messages arrive in an open round.
            pair.handle_input(0, SessionInput::Connected);
            pair.handle_input(0, SessionInput::Message(hello(9)));
        }
        for message in messages {
            let closed = pair.sides[0].closed.is_some();
            let sent_before = pair.wires[0].len();
            pair.handle_input(0, SessionInput::Message(message));
            prop_assert!(!closed || pair.wires[0].len() == sent_before, "it sent a message after closing the connection");
        }
        prop_assert!(pair.bytes[0] < 400_000, "{}", pair.bytes[0]);
    }
}
