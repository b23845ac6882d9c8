//! Tests of the sync session: two replicas in memory, a connection that can be interrupted, and a
//! simulated clock.

mod hostile;
mod mesh;
pub(crate) mod replica;

use std::collections::VecDeque;

use expect_test::{Expect, expect};
use proptest::prelude::*;

use self::replica::{Replica, entry};
use super::*;
use crate::{format::index::IndexEntry, transport::engine::wire::MAX_IDS};

struct Side {
    replica: Replica,
    session: SyncSession,
    progress: Option<PeerProgress>,
    closed: Option<ProtocolViolation>,
    max_queued_inputs: usize,
    /// `true` if received records stay in `unstored`, so that they are not acknowledged.
    stores_nothing: bool,
    unstored: Vec<Vec<u8>>,
}

impl Side {
    fn new(device: u8) -> Self {
        let device = DeviceId::from_bytes([device; 32]);
        Self {
            replica: Replica::default(),
            session: SyncSession::new(&device, 7, Duration::ZERO),
            progress: None,
            closed: None,
            max_queued_inputs: 0,
            stores_nothing: false,
            unstored: Vec::new(),
        }
    }
}

/// Two sides, and the messages in transit between them.
struct Pair {
    now: Duration,
    sides: [Side; 2],
    wires: [VecDeque<Vec<u8>>; 2],
    log: Vec<String>,
    bytes: [usize; 2],
    records: usize,
}

impl Pair {
    fn new() -> Self {
        Self {
            now: Duration::ZERO,
            sides: [Side::new(200), Side::new(201)],
            wires: [VecDeque::new(), VecDeque::new()],
            log: Vec::new(),
            bytes: [0; 2],
            records: 0,
        }
    }

    /// Passes an input to side `i` and performs its actions, except for the delivery of messages.
    fn handle_input(&mut self, i: usize, input: SessionInput) {
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            let side = &mut self.sides[i];
            for action in side.session.handle(&side.replica.index, self.now, input) {
                inputs.extend(self.perform_action(i, action));
            }
            self.sides[i].max_queued_inputs = self.sides[i].max_queued_inputs.max(inputs.len());
        }
    }

    fn perform_action(&mut self, i: usize, action: SessionAction) -> Option<SessionInput> {
        let side = &mut self.sides[i];
        match action {
            SessionAction::Send(message) => self.send(i, &message),
            SessionAction::ReadRecords { ids, budget } => {
                return Some(side.replica.read_records(&ids, budget));
            }
            SessionAction::StoreRecords(records) if side.stores_nothing => {
                side.unstored.extend(records);
            }
            SessionAction::StoreRecords(records) => {
                return Some(side.replica.store_records(&records).0);
            }
            SessionAction::PeerProgressed(progress) => side.progress = Some(progress),
            SessionAction::Synced { equal } => {
                self.log.push(format!("{} round over, equal: {equal}", arrow(i)));
            }
            SessionAction::GossipReceived(text) => {
                self.log.push(format!("{} receives {}", arrow(i), String::from_utf8_lossy(&text)));
            }
            SessionAction::Close(reason) => side.closed = Some(reason),
        }
        None
    }

    fn send(&mut self, i: usize, message: &SyncMessage) {
        let bytes = message.encode();
        self.bytes[i] += bytes.len();
        if let SyncMessage::Data { records, .. } | SyncMessage::Push { records, .. } = message {
            self.records += records.len();
        }
        self.log.push(format!("{} {}, {} B", arrow(i), describe(message), bytes.len()));
        self.wires[i].push_back(bytes);
    }

    /// Delivers up to `steps` messages. Returns how many there were.
    fn deliver(&mut self, steps: usize) -> usize {
        for step in 0..steps {
            let from = if self.wires[step % 2].is_empty() { 1 - step % 2 } else { step % 2 };
            let Some(bytes) = self.wires[from].pop_front() else { return step };
            let message = SyncMessage::decode(&bytes).expect("a sent message can be decoded");
            self.handle_input(1 - from, SessionInput::Message(message));
        }
        steps
    }

    fn connect(&mut self) {
        for (i, device) in [(0, 200), (1, 201)] {
            self.sides[i].session = Side::new(device).session;
            self.wires[i].clear();
        }
        self.log.clear();
        self.bytes = [0; 2];
        self.records = 0;
        self.handle_input(1, SessionInput::Connected);
        self.handle_input(0, SessionInput::Connected);
    }

    fn connect_and_sync(&mut self) {
        self.connect();
        assert!(self.deliver(1_000_000) < 1_000_000, "messages never end");
        assert_eq!((self.sides[0].closed, self.sides[1].closed), (None, None));
    }

    fn write(&mut self, i: usize, entry: IndexEntry) {
        self.sides[i].replica.insert_envelope(entry, 20);
        self.handle_input(i, SessionInput::NewEnvelopes(vec![entry.id]));
    }

    fn wait(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now += Duration::from_secs(1);
            self.handle_input(0, SessionInput::Tick);
            self.handle_input(1, SessionInput::Tick);
            self.deliver(1_000_000);
        }
    }

    fn is_converged(&self) -> bool {
        let both = self.sides.each_ref();
        both.iter()
            .all(|side| side.session.is_idle() && side.progress.is_some_and(|it| it.has_everything))
            && both[0].replica.index.root_digest() == both[1].replica.index.root_digest()
            && both[0].replica.store == both[1].replica.store
    }
}

fn arrow(i: usize) -> &'static str {
    if i == 0 { "→" } else { "←" }
}

fn describe(message: &SyncMessage) -> String {
    match message {
        SyncMessage::Hello { .. } => "hello".to_owned(),
        SyncMessage::Summary(groups) => format!("summary of {}", groups.len()),
        SyncMessage::Buckets { groups, .. } => {
            let digests = groups.iter().map(|it| it.digests.len()).sum::<usize>();
            format!("{digests} buckets of {}", groups.len())
        }
        SyncMessage::Have { control, rest, .. } => {
            format!("have {} + {}", control.len(), rest.len())
        }
        SyncMessage::Want(ids) => format!("want {}", ids.len()),
        SyncMessage::Data { records, .. } => format!("data {}", records.len()),
        SyncMessage::Push { records, .. } => format!("push {}", records.len()),
        SyncMessage::Ack { .. } => "ack".to_owned(),
        SyncMessage::Done(_) => "done".to_owned(),
        SyncMessage::Gossip(_) => "gossip".to_owned(),
        SyncMessage::Receipt(_) => "receipt".to_owned(),
        SyncMessage::File(_) => "file".to_owned(),
    }
}

fn check_log(pair: &Pair, expected: &Expect) {
    expected.assert_eq(&format!("{}\n", pair.log.join("\n")));
}

/// Fifty devices with forty envelopes each, the same on both sides.
fn fifty_devices() -> Pair {
    let mut pair = Pair::new();
    for device in 0..50 {
        for seq in 0..40 {
            pair.sides[0].replica.insert_envelope(entry(device, seq, 0), 20);
            pair.sides[1].replica.insert_envelope(entry(device, seq, 0), 20);
        }
    }
    pair
}

#[test]
fn equal_replicas_need_one_round_trip() {
    let mut pair = fifty_devices();
    pair.connect_and_sync();
    check_log(
        &pair,
        &expect![[r"
        ← hello, 42 B
        → hello, 42 B
        ← round over, equal: true
        → round over, equal: true
    "]],
    );
    assert!(pair.bytes.iter().sum::<usize>() <= 3 * 1024);
    assert!(pair.is_converged());
}

#[test]
fn syncing_one_offline_answer_takes_few_bytes() {
    let mut pair = fifty_devices();
    pair.sides[1].replica.insert_envelope(entry(17, 40, 0), 500);
    pair.connect_and_sync();
    check_log(
        &pair,
        &expect![[r"
        ← hello, 42 B
        → hello, 42 B
        ← summary of 50, 1002 B
        → summary of 50, 1002 B
        ← 1 buckets of 1, 25 B
        → 1 buckets of 1, 25 B
        ← have 5 + 36, 1357 B
        → have 4 + 36, 1324 B
        ← done, 35 B
        → want 1, 35 B
        ← data 1, 574 B
        → ack, 37 B
        → done, 35 B
        → round over, equal: true
        ← round over, equal: true
    "]],
    );
    assert!(pair.is_converged());
}

#[test]
fn a_new_device_receives_the_control_history_first() {
    let mut pair = Pair::new();
    for device in 0..50 {
        for seq in 0..120 {
            pair.sides[1].replica.insert_envelope(entry(device, seq, 0), 450);
        }
    }
    pair.connect_and_sync();
    assert!(pair.is_converged());
    assert_eq!(pair.records, 6000);
    let controls = pair.sides[0].replica.arrived.iter().position(|it| !it.is_control);
    assert_eq!(controls, Some(50 * 12));
    let overhead = pair.bytes.iter().sum::<usize>() - 6000 * (69 + 450);
    assert!(overhead < 600_000, "{overhead}");
    assert!(pair.sides[0].max_queued_inputs <= 20);
}

#[test]
fn an_answer_is_pushed_to_connected_peers_and_acknowledged() {
    let mut pair = Pair::new();
    pair.connect_and_sync();
    pair.log.clear();
    pair.write(0, entry(200, 0, 0));
    assert_eq!(pair.sides[0].progress, Some(PeerProgress { has_everything: false, lacks: 1 }));
    pair.deliver(100);
    check_log(
        &pair,
        &expect![[r"
        → push 1, 126 B
        ← ack, 36 B
    "]],
    );
    assert_eq!(pair.sides[0].progress, Some(PeerProgress { has_everything: true, lacks: 0 }));
    assert!(pair.is_converged());
}

#[test]
fn simultaneous_changes_reach_both_sides() {
    let mut pair = Pair::new();
    pair.connect_and_sync();
    for seq in 0..30 {
        pair.write(0, entry(200, seq, 0));
        pair.write(1, entry(201, seq, 0));
        pair.deliver(usize::try_from(seq % 4).unwrap());
    }
    pair.deliver(1000);
    assert!(pair.is_converged());
    assert_eq!(pair.records, 60);
}

#[test]
fn an_unannounced_change_is_found_within_a_minute() {
    let mut pair = Pair::new();
    pair.connect_and_sync();
    // Stored by another process on the same data directory, say.
    pair.sides[1].replica.insert_envelope(entry(201, 0, 0), 20);
    pair.wait(29);
    assert!(!pair.sides[0].replica.index.contains(&entry(201, 0, 0).id));
    pair.wait(31);
    assert!(pair.is_converged());
}

#[test]
fn a_requested_sync_starts_without_waiting() {
    let mut pair = Pair::new();
    pair.connect_and_sync();
    pair.sides[1].replica.insert_envelope(entry(201, 0, 0), 20);
    pair.handle_input(0, SessionInput::Refresh);
    pair.handle_input(1, SessionInput::Refresh);
    pair.deliver(1000);
    assert!(pair.is_converged());
    assert_eq!(pair.sides[0].closed, None);
}

#[test]
fn an_offered_record_that_the_peer_does_not_deliver_is_not_requested_again() {
    let mut pair = Pair::new();
    for seq in 0..5 {
        pair.sides[1].replica.insert_envelope(entry(1, seq, 0), 20);
    }
    pair.sides[1].replica.store.remove(&entry(1, 3, 0).id);
    pair.connect_and_sync();
    assert_eq!(pair.sides[0].replica.index.count(), 4);
    assert_eq!(pair.sides[0].progress.map(|it| it.has_everything), Some(false));
    pair.log.clear();
    pair.wait(120);
    assert!(!pair.log.iter().any(|it| it.contains("want")), "{:?}", pair.log);
}

#[test]
fn gossip_reaches_a_peer_but_is_rate_limited() {
    let mut pair = Pair::new();
    pair.connect_and_sync();
    pair.log.clear();
    for _ in 0..1000 {
        pair.handle_input(0, SessionInput::SendGossip(b"here".to_vec()));
    }
    pair.deliver(2000);
    assert_eq!(pair.log.iter().filter(|it| *it == "← receives here").count(), 32);
}

#[test]
fn a_slow_reader_is_never_sent_more_than_the_window() {
    let mut pair = Pair::new();
    for seq in 0..100 {
        pair.sides[0].replica.insert_envelope(entry(200, seq, 0), 100_000);
    }
    pair.connect();
    pair.sides[1].stores_nothing = true;
    pair.deliver(10_000);
    let waiting = total_length(&pair.sides[1].unstored);
    assert!((WINDOW..=WINDOW + 512 * 1024).contains(&waiting), "{waiting}");

    pair.sides[1].stores_nothing = false;
    let records = std::mem::take(&mut pair.sides[1].unstored);
    let (input, _) = pair.sides[1].replica.store_records(&records);
    pair.handle_input(1, input);
    pair.deliver(10_000);
    assert!(pair.is_converged());
}

#[test]
fn a_peer_silent_during_a_round_is_disconnected() {
    let mut pair = fifty_devices();
    pair.sides[1].replica.insert_envelope(entry(17, 40, 0), 500);
    pair.connect();
    pair.deliver(2);
    for second in 0..70 {
        pair.now = Duration::from_secs(second);
        pair.handle_input(0, SessionInput::Tick);
    }
    assert_eq!(pair.sides[0].closed, Some(ProtocolViolation::Silent));
}

#[test]
fn a_bucket_with_more_forks_than_fit_in_a_message_is_synced() {
    let mut pair = Pair::new();
    for fork in 0..5000_u32 {
        let mut it = entry(1, 3, 0);
        let hash = blake3::hash(&fork.to_le_bytes());
        it.id = EnvelopeId::from_bytes(*hash.as_bytes());
        pair.sides[usize::try_from(fork % 2).unwrap()].replica.insert_envelope(it, 0);
    }
    const { assert!(5000 > MAX_IDS) };
    pair.connect_and_sync();
    assert!(pair.is_converged());
    assert_eq!(pair.sides[0].replica.index.count(), 5000);
}

/// Generates envelopes, and which sides have them.
fn distribution() -> impl Strategy<Value = Vec<(u8, u32, u8, u8)>> {
    // Device, sequence number, fork, and the sides that have it: 1 for the first, 2 for the second,
    // 3 for both.
    prop::collection::vec((0..6_u8, 0..200_u32, 0..2_u8, 1..4_u8), 0..300)
}

fn pair_of(distribution: &[(u8, u32, u8, u8)]) -> Pair {
    let mut pair = Pair::new();
    for (device, seq, fork, holders) in distribution {
        for (i, side) in pair.sides.iter_mut().enumerate() {
            if holders & (1 << i) != 0 {
                side.replica.insert_envelope(entry(*device, *seq, *fork), 20);
            }
        }
    }
    pair
}

proptest! {
    #[test]
    fn after_a_sync_both_sides_have_all_envelopes(distribution in distribution()) {
        let mut pair = pair_of(&distribution);
        pair.connect_and_sync();
        prop_assert!(pair.is_converged());
        let mut all = EnvelopeIndex::default();
        for (device, seq, fork, _) in &distribution {
            all.insert(entry(*device, *seq, *fork));
        }
        prop_assert_eq!(pair.sides[0].replica.index.root_digest(), all.root_digest());
        // No record was sent that the other side had.
        let missing_on_one_side = pair.sides.iter().map(|it| it.replica.arrived.len()).sum::<usize>();
        prop_assert_eq!(pair.records, missing_on_one_side);

        pair.connect_and_sync();
        prop_assert_eq!(pair.records, 0);
        prop_assert!(pair.is_converged());
    }

    #[test]
    fn an_interrupted_sync_is_completed_by_the_next_connection(
        distribution in distribution(), messages_until_cut in prop::collection::vec(0..30_usize, 1..5),
    ) {
        let mut pair = pair_of(&distribution);
        for message_count in messages_until_cut {
            pair.connect();
            pair.deliver(message_count);
        }
        pair.connect_and_sync();
        prop_assert!(pair.is_converged());
    }

    #[test]
    fn answers_written_during_a_round_reach_the_other_side(
        distribution in distribution(),
        late in prop::collection::vec((0..2_usize, 0..12_usize, 300..400_u32), 0..20),
    ) {
        let mut pair = pair_of(&distribution);
        pair.connect();
        for (i, steps, seq) in late {
            pair.deliver(steps);
            let device = if i == 0 { 200 } else { 201 };
            pair.write(i, entry(device, seq, 0));
        }
        pair.deliver(100_000);
        prop_assert!(pair.is_converged(), "{:?}", pair.log);
    }
}

#[test]
fn the_control_history_is_requested_despite_many_other_missing_records() {
    let id = |n: u32| {
        let mut bytes = [0; 32];
        bytes[..4].copy_from_slice(&n.to_le_bytes());
        EnvelopeId::from_bytes(bytes)
    };
    let index = EnvelopeIndex::default();
    let mut requests = RecordRequests::default();
    for part in 0..40 {
        requests.add_offered(&index, Vec::new(), (0..4096).map(|n| id(part * 4096 + n)).collect());
    }
    let control: Vec<EnvelopeId> = (1_000_000..1_000_003).map(id).collect();
    requests.add_offered(&index, control.clone(), Vec::new());
    assert_eq!(requests.next_request(&index, MessagePart::More), Some(control));
}
