//! Tests of the peer table: the choice of devices to dial, and duplicate links.

use proptest::prelude::*;

use super::*;

const ANN: EndpointKey = [1; 32];
const BOB: EndpointKey = [2; 32];

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

fn connected(endpoint: EndpointKey, link: PeerLinkId, by: DialledBy) -> PeerInput {
    PeerInput::Connected { endpoint, link, by }
}

/// Returns the link that `peers` keeps to a device.
fn link_to(peers: &PeerTable, endpoint: EndpointKey) -> Option<PeerLinkId> {
    match peers.known.get(&endpoint)?.state {
        PeerState::Linked { link, .. } => Some(link),
        PeerState::Waiting { .. } | PeerState::Dialling { .. } => None,
    }
}

#[test]
fn a_lost_peer_is_dialled_again_after_a_delay() {
    let mut peers = PeerTable::new(ANN, 1);
    let mut handle_at = |time, input| peers.handle(ms(time), input);

    assert_eq!(handle_at(0, PeerInput::MayBeReachable(BOB)), [PeerAction::Dial(BOB)]);
    assert_eq!(handle_at(100, connected(BOB, 1, DialledBy::Us)), []);
    assert_eq!(handle_at(200, PeerInput::Disconnected { endpoint: BOB, link: 1 }), []);
    assert_eq!(handle_at(900, PeerInput::Tick), []);
    assert_eq!(handle_at(1500, PeerInput::Tick), [PeerAction::Dial(BOB)]);
}

/// Lets every dial to Bob fail during `seconds`, and returns the times of those dials.
fn fail_dials(peers: &mut PeerTable, seconds: std::ops::Range<u64>) -> Vec<u64> {
    let is_dialled = |second: &u64| {
        let mut actions = peers.handle(ms(second * 1000), PeerInput::DialFailed(BOB));
        actions.extend(peers.handle(ms(second * 1000), PeerInput::Tick));
        !actions.is_empty()
    };
    seconds.filter(is_dialled).collect()
}

proptest! {
    #[test]
    fn an_absent_device_is_dialled_every_four_hours_unless_it_is_awaited(seed in any::<u64>()) {
        let mut peers = PeerTable::new(ANN, seed).with_relay();
        peers.handle(ms(0), PeerInput::MayBeReachable(BOB));
        prop_assert_eq!(fail_dials(&mut peers, 0..1200).len(), 1);
        prop_assert_eq!(fail_dials(&mut peers, 1200..10_800).len(), 0);
        prop_assert_eq!(fail_dials(&mut peers, 10_800..18_100).len(), 1);

        peers.set_awaited(ms(18_100_000), [BOB].into());
        prop_assert_eq!(fail_dials(&mut peers, 18_100..18_400)[0], 18_100);
        let dials = fail_dials(&mut peers, 18_400..19_300);
        prop_assert!(dials.len() >= 5 && dials.windows(2).all(|it| (90..=152).contains(&(it[1] - it[0]))));

        peers.set_awaited(ms(19_300_000), BTreeSet::new());
        prop_assert!(fail_dials(&mut peers, 19_300..20_500).len() <= 1);
    }
}

#[test]
fn a_broken_link_is_retried_for_some_minutes() {
    let mut peers = PeerTable::new(ANN, 1).with_relay();
    peers.handle(ms(0), connected(BOB, 1, DialledBy::Us));
    peers.handle(ms(0), PeerInput::Disconnected { endpoint: BOB, link: 1 });
    assert_eq!(fail_dials(&mut peers, 0..200).len(), 7);
    assert_eq!(fail_dials(&mut peers, 200..1200).len(), 0);
}

#[test]
fn discovery_shortens_the_retry_delay_but_repeated_discovery_does_not() {
    let mut peers = PeerTable::new(ANN, 1);
    peers.handle(ms(0), PeerInput::MayBeReachable(BOB));
    for _ in 0..8 {
        peers.handle(ms(0), PeerInput::DialFailed(BOB));
        peers.handle(ms(100_000), PeerInput::Tick);
    }
    peers.handle(ms(200_000), PeerInput::DialFailed(BOB));
    assert_eq!(peers.handle(ms(200_000), PeerInput::MayBeReachable(BOB)), []);
    assert_eq!(peers.handle(ms(200_900), PeerInput::MayBeReachable(BOB)), []);
    assert_eq!(peers.handle(ms(201_000), PeerInput::MayBeReachable(BOB)), [PeerAction::Dial(BOB)]);
    assert_eq!(peers.handle(ms(201_001), PeerInput::MayBeReachable(BOB)), []);
}

#[test]
fn a_requested_peer_is_dialled_immediately_despite_a_pending_dial() {
    let mut peers = PeerTable::new(ANN, 1);
    assert_eq!(peers.handle(ms(0), PeerInput::MayBeReachable(BOB)), [PeerAction::Dial(BOB)]);
    assert_eq!(peers.handle(ms(10), PeerInput::DialNow(BOB)), [PeerAction::Dial(BOB)]);
    for _ in 0..8 {
        peers.handle(ms(20), PeerInput::DialFailed(BOB));
        peers.handle(ms(100_000), PeerInput::Tick);
    }
    peers.handle(ms(200_000), PeerInput::DialFailed(BOB));
    assert_eq!(peers.handle(ms(200_000), PeerInput::DialNow(BOB)), [PeerAction::Dial(BOB)]);
    peers.handle(ms(200_100), connected(BOB, 1, DialledBy::Us));
    assert_eq!(peers.handle(ms(200_200), PeerInput::DialNow(BOB)), []);
    assert_eq!(peers.handle(ms(200_200), PeerInput::DialNow(ANN)), []);
}

#[test]
fn simultaneous_dials_keep_the_same_connection() {
    // Ann dialled link 1, and Bob link 2. Each side learns of them in either order.
    for ann_first in [1, 2] {
        for bob_first in [1, 2] {
            let mut ann = PeerTable::new(ANN, 1);
            let mut bob = PeerTable::new(BOB, 1);
            let by = |ann, link| if (link == 1) == ann { DialledBy::Us } else { DialledBy::Them };
            for link in [ann_first, 3 - ann_first] {
                ann.handle(ms(5), connected(BOB, link, by(true, link)));
            }
            for link in [bob_first, 3 - bob_first] {
                bob.handle(ms(5), connected(ANN, link, by(false, link)));
            }
            assert_eq!((link_to(&ann, BOB), link_to(&bob, ANN)), (Some(1), Some(1)));
        }
    }
}

#[test]
fn a_peer_that_reconnects_after_a_crash_replaces_its_old_connection() {
    let mut ann = PeerTable::new(ANN, 1);
    ann.handle(ms(0), connected(BOB, 1, DialledBy::Us));
    assert_eq!(
        ann.handle(ms(60_000), connected(BOB, 2, DialledBy::Them)),
        [PeerAction::Disconnect(1, DisconnectReason::Replaced)]
    );
    assert_eq!(ann.handle(ms(60_001), PeerInput::Disconnected { endpoint: BOB, link: 1 }), []);
    assert_eq!(link_to(&ann, BOB), Some(2));
}

#[test]
fn at_most_6_peers_are_dialled_and_32_accepted() {
    let mut peers = PeerTable::new(ANN, 1);
    let mut dialled = Vec::new();
    for n in 2..50 {
        dialled.extend(peers.handle(ms(0), PeerInput::MayBeReachable([n; 32])));
    }
    assert_eq!(dialled.len(), MAX_OUTGOING);

    let strangers = (100..).take(40).map(|n| connected([n; 32], u64::from(n), DialledBy::Them));
    let accepted = strangers.filter(|it| peers.handle(ms(1), *it).is_empty());
    assert_eq!(accepted.count(), MAX_INCOMING);
}

#[test]
fn local_peers_are_dialled_in_addition_to_the_limit() {
    let mut peers = PeerTable::new(ANN, 1);
    let remote_dials: Vec<PeerAction> =
        (2..50).flat_map(|n| peers.handle(ms(0), PeerInput::MayBeReachable([n; 32]))).collect();
    assert_eq!(remote_dials.len(), MAX_OUTGOING);
    let nearby_dials: Vec<PeerAction> =
        (100..150).flat_map(|n| peers.handle(ms(0), PeerInput::FoundNearby([n; 32]))).collect();
    assert_eq!(nearby_dials.len(), MAX_NEARBY);
    assert!(nearby_dials.iter().all(|it| matches!(it, PeerAction::Dial(it) if it[0] >= 100)));
}

#[test]
fn after_suspend_peers_are_dialled_soon() {
    let mut peers = PeerTable::new(ANN, 1);
    peers.handle(ms(0), PeerInput::MayBeReachable(BOB));
    for _ in 0..8 {
        peers.handle(ms(0), PeerInput::DialFailed(BOB));
        peers.handle(ms(100_000), PeerInput::Tick);
    }
    peers.handle(ms(200_000), PeerInput::DialFailed(BOB));
    assert_eq!(peers.handle(ms(210_000), PeerInput::Tick), []);
    let immediately = peers.handle(ms(210_000), PeerInput::NetworkChanged);
    let soon = peers.handle(ms(212_000), PeerInput::Tick);
    assert_eq!([immediately, soon].concat(), [PeerAction::Dial(BOB)]);
}

#[test]
fn an_unreachable_peer_is_replaced_by_another() {
    let mut peers = PeerTable::new(ANN, 1);
    let all = (2..9).flat_map(|n| peers.handle(ms(0), PeerInput::MayBeReachable([n; 32])));
    let dialled: Vec<PeerAction> = all.collect();
    let Some(PeerAction::Dial(first)) = dialled.first().cloned() else { panic!("{dialled:?}") };
    let next = peers.handle(ms(0), PeerInput::DialFailed(first));
    assert!(matches!(next.as_slice(), [PeerAction::Dial(it)] if *it != first));
}

#[test]
fn a_removed_member_is_disconnected_and_not_dialled_again() {
    let mut peers = PeerTable::new(ANN, 1);
    peers.handle(ms(0), PeerInput::MayBeReachable(BOB));
    peers.handle(ms(0), connected(BOB, 1, DialledBy::Us));
    assert_eq!(
        peers.handle(ms(1), PeerInput::MemberRemoved(BOB)),
        [PeerAction::Disconnect(1, DisconnectReason::Removed)]
    );
    assert_eq!(peers.handle(ms(90_000), PeerInput::Tick), []);
    assert_eq!(peers.handle(ms(90_000), PeerInput::MayBeReachable(ANN)), []);
}

#[test]
fn a_dial_round_tries_every_device_most_recent_first() {
    let mut peers = PeerTable::new(ANN, 1);
    for n in 2..100 {
        peers.handle(ms(0), PeerInput::MayBeReachable([n; 32]));
    }
    let last_reached = [[70; 32], [60; 32]];
    let dialled = peers.begin_dialling_all(ms(10), &last_reached);
    assert_eq!(dialled.len(), MAX_DIALLING_ALL - MAX_OUTGOING);
    assert_eq!(dialled[..2], last_reached.map(PeerAction::Dial));
    assert!(peers.has_pending_dial(ms(5_000), ms(1_000)), "some are not dialled yet");

    // All dials fail except the last one.
    let mut now = 5_000;
    for n in 2..99 {
        peers.handle(ms(now), PeerInput::DialFailed([n; 32]));
        now += 1;
    }
    assert!(peers.has_pending_dial(ms(now), ms(1_000)));
    assert!(!peers.has_pending_dial(ms(now + 2_000), ms(1_000)), "it had time to answer");
    assert!(peers.has_pending_dial(ms(now + 2_000), Duration::MAX));
    peers.handle(ms(now), connected([99; 32], 1, DialledBy::Us));
    assert!(!peers.has_pending_dial(ms(now), Duration::MAX));

    peers.stop_dialling_all();
    let again = peers.handle(ms(now + 60_000), PeerInput::Tick);
    assert_eq!(again.len(), MAX_OUTGOING - 1, "after the round, the usual limit applies");
}

fn inputs() -> impl Strategy<Value = Vec<(u64, PeerInput)>> {
    let endpoint = || (1..12_u8).prop_map(|n| [n; 32]);
    let by = prop_oneof![Just(DialledBy::Us), Just(DialledBy::Them)];
    let input = prop_oneof![
        endpoint().prop_map(PeerInput::MayBeReachable),
        endpoint().prop_map(PeerInput::FoundNearby),
        endpoint().prop_map(PeerInput::DialNow),
        Just(PeerInput::NetworkChanged),
        (endpoint(), 0..50_u64, by).prop_map(|(endpoint, link, by)| PeerInput::Connected {
            endpoint,
            link,
            by
        }),
        endpoint().prop_map(PeerInput::DialFailed),
        (endpoint(), 0..50_u64)
            .prop_map(|(endpoint, link)| PeerInput::Disconnected { endpoint, link }),
        endpoint().prop_map(PeerInput::MemberRemoved),
        Just(PeerInput::Tick),
    ];
    prop::collection::vec((0..40_000_u64, input), 0..200)
}

proptest! {
    #[test]
    fn no_peer_has_two_concurrent_dials_and_dials_are_limited(inputs in inputs(), seed in any::<u64>()) {
        let mut peers = PeerTable::new(ANN, seed);
        let mut now = 0;
        let mut requested = 0;
        for (wait, input) in inputs {
            now += wait;
            let waiting: Vec<EndpointKey> = peers
                .known
                .iter()
                .filter(|(_, it)| matches!(it.state, PeerState::Waiting { .. }))
                .map(|it| *it.0)
                .collect();
            for action in peers.handle(ms(now), input) {
                if let PeerAction::Dial(endpoint) = action {
                    let is_about_endpoint = match input {
                        PeerInput::MayBeReachable(it)
                        | PeerInput::FoundNearby(it)
                        | PeerInput::DialNow(it)
                        | PeerInput::DialFailed(it)
                        | PeerInput::Disconnected { endpoint: it, .. } => it == endpoint,
                        PeerInput::Connected { .. } | PeerInput::MemberRemoved(_) | PeerInput::Displaced(_) | PeerInput::Changed | PeerInput::Tick | PeerInput::NetworkChanged => false,
                    };
                    prop_assert!(endpoint != ANN);
                    prop_assert!(is_about_endpoint || waiting.contains(&endpoint));
                }
            }
            let dialling = peers.known.values().filter(|it| it.is_dialling()).count();
            requested += usize::from(matches!(input, PeerInput::DialNow(_)));
            prop_assert!(dialling <= MAX_OUTGOING + MAX_NEARBY + requested);
            prop_assert!(peers.count_links(DialledBy::Them) <= MAX_INCOMING);
        }
    }
}

/// Returns a table whose link to Bob was displaced once a second, five times. `by` is the side that
/// dialled.
fn displaced_table(by: DialledBy) -> PeerTable {
    let mut peers = PeerTable::new(ANN, 1);
    for link in 0..5 {
        let lost = PeerInput::Disconnected { endpoint: BOB, link };
        for input in [connected(BOB, link, by), PeerInput::Displaced(BOB), lost] {
            peers.handle(ms(link * 1_000), input);
        }
    }
    peers
}

#[test]
fn a_copy_is_reported_while_it_is_online_and_does_not_delay_changes() {
    let mut peers = displaced_table(DialledBy::Us);
    assert_eq!(peers.handle(ms(6_000), PeerInput::Tick), []);
    assert!(peers.is_copy_online());
    peers.handle(ms(6_000), PeerInput::Changed);
    assert_eq!(peers.handle(ms(7_000), PeerInput::Tick), [PeerAction::Dial(BOB)]);
    peers.handle(ms(4_000) + DISPLACEMENT_MEMORY, PeerInput::Tick);
    assert!(!peers.is_copy_online());
}

#[test]
fn a_peer_that_dials_again_is_not_taken_for_a_copy() {
    assert!(!displaced_table(DialledBy::Them).is_copy_online());
}
