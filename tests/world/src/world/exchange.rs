//! Exchange between two replicas with the real sync sessions, over a connection in memory.

use std::{collections::VecDeque, time::Duration};

use muster_base::ids::EnvelopeId;
use muster_model::snapshot::warning::EnvelopeFlaw;
use muster_sync::{
    replica::{IngestResult, Replica},
    store::StoreError,
    transport::engine::{
        session::{SessionAction, SessionInput, SyncSession},
        wire::SyncMessage,
    },
};

/// Moment at which the connection breaks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Interruption {
    /// Never.
    Never,
    /// After this number of messages.
    After(usize),
}

/// Amount of data exchanged in both directions.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Number of envelopes.
    pub records: usize,
    /// Number of messages.
    pub messages: usize,
    /// Number of bytes.
    pub bytes: usize,
}

/// Most messages of one exchange.
const MAX_MESSAGES: usize = 100_000;

/// Returns the ids of all envelopes.
pub(super) fn ids(replica: &Replica) -> Vec<EnvelopeId> {
    replica.index().all_ids().map(|(id, _)| id).collect()
}

/// Two replicas, their sync sessions, and the messages between them.
struct InMemoryConnection<'a> {
    replicas: [&'a mut Replica; 2],
    sessions: [SyncSession; 2],
    /// Messages with the side that receives them: 0 or 1.
    in_transit: VecDeque<(usize, Vec<u8>)>,
    traffic: Traffic,
    /// All bytes sent.
    captured: Vec<u8>,
}

/// Runs the sessions of two replicas until nothing is left to exchange, or the connection breaks.
///
/// # Panics
/// If the exchange doesn't end, or a session fails.
pub fn exchange(a: &mut Replica, b: &mut Replica, interruption: Interruption) -> Traffic {
    run(a, b, interruption).0
}

/// Runs the sessions of two replicas and returns all bytes sent.
///
/// # Panics
/// If the exchange doesn't end, or a session fails.
pub fn capture_traffic(a: &mut Replica, b: &mut Replica) -> Vec<u8> {
    run(a, b, Interruption::Never).1
}

/// Returns the amount of data exchanged, and all bytes sent.
fn run(a: &mut Replica, b: &mut Replica, interruption: Interruption) -> (Traffic, Vec<u8>) {
    for replica in [&mut *a, &mut *b] {
        replica.seal_unsent_edits().expect("unsent edits can be sealed");
    }
    let sessions =
        [&*a, &*b].map(|it| SyncSession::new(&it.identity().device_id(), 7, Duration::ZERO));
    let in_transit = VecDeque::new();
    let traffic = Traffic::default();
    let captured = Vec::new();
    let mut connection =
        InMemoryConnection { replicas: [a, b], sessions, in_transit, traffic, captured };
    connection.handle_input(0, SessionInput::Connected);
    connection.handle_input(1, SessionInput::Connected);
    let message_limit = match interruption {
        Interruption::Never => MAX_MESSAGES,
        Interruption::After(count) => count,
    };
    while connection.traffic.messages < message_limit {
        let Some((to, bytes)) = connection.in_transit.pop_front() else { break };
        connection.traffic.messages += 1;
        connection.traffic.bytes += bytes.len();
        connection.captured.extend_from_slice(&bytes);
        let message = SyncMessage::decode(&bytes).expect("sessions understand each other");
        connection.handle_input(to, SessionInput::Message(message));
    }
    assert!(connection.traffic.messages < MAX_MESSAGES, "the exchange doesn't end");
    (connection.traffic, connection.captured)
}

impl InMemoryConnection<'_> {
    fn handle_input(&mut self, to: usize, input: SessionInput) {
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            let Some(session) = self.sessions.get_mut(to) else { return };
            let Some(replica) = self.replicas.get(to) else { return };
            for action in session.handle(replica.index(), Duration::ZERO, input) {
                inputs.extend(self.perform_action(to, action));
            }
        }
    }

    fn perform_action(&mut self, side: usize, action: SessionAction) -> Option<SessionInput> {
        let replica = self.replicas.get_mut(side)?;
        match action {
            SessionAction::Send(message) => {
                self.in_transit.push_back((1 - side, message.encode()));
                None
            }
            SessionAction::ReadRecords { ids, budget } => {
                let (records, looked_up) = replica
                    .read_records_to_send(&ids, budget)
                    .expect("a store in memory returns its records");
                Some(SessionInput::RecordsRead { records, looked_up })
            }
            SessionAction::StoreRecords(records) => {
                self.traffic.records += records.len();
                Some(store_records(replica, &records).expect("a store in memory accepts records"))
            }
            SessionAction::Close(reason) => {
                panic!("a session failed: {reason}")
            }
            SessionAction::PeerProgressed(_)
            | SessionAction::Synced { .. }
            | SessionAction::GossipReceived(_) => None,
        }
    }
}

/// Stores records in a replica, and returns the input for its session.
pub(crate) fn store_records(
    replica: &mut Replica,
    records: &[Vec<u8>],
) -> Result<SessionInput, StoreError> {
    let results = replica.accept_records(records)?;
    let is_forged = |it: &&IngestResult| !matches!(it, Ok(_) | Err(EnvelopeFlaw::OverQuota(_)));
    let invalid = results.iter().filter(is_forged).count();
    let ids = results.into_iter().flatten().collect();
    let bytes = records.iter().map(|it| u64::try_from(it.len()).unwrap_or(u64::MAX)).sum();
    Ok(SessionInput::RecordsStored { ids, bytes, invalid })
}
