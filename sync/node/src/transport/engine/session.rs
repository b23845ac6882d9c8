//! Sync session between two replicas: each finds out what the other lacks, then both report new
//! envelopes.
//!
//! Envelopes are compared by digests. A *group* holds the envelopes of one device, a *bucket* a
//! part of a group, and the *root* is the digest of all groups (see
//! [`index`](crate::format::index)). A *record* is an envelope as bytes.
//!
//! ```text
//! Hello ⇄ Hello                       equal roots: the round is over
//! Summary ⇄ Summary                   one digest per group
//! Buckets ⇄ Buckets                   one digest per bucket, for the groups that differ
//! Have ⇄ Have                         the *offers*: all ids in the buckets that differ
//! Want → Data* , Ack                  control history first, at most 1 MiB unacknowledged
//! Done ⇄ Done                         the round is over
//! Push → Ack, at any time             what has been written or received since Hello
//! ```
//!
//! One pass from `Hello` to `Done` is a *round*. Both sides run the same protocol. Either may begin
//! a round, and one begins automatically 30 to 60 seconds after the last. A lost connection loses
//! no progress, because the only lasting state is the set of stored envelopes. The session neither
//! decrypts nor verifies envelopes: it passes records to the caller
//! ([`SessionAction::StoreRecords`]) and receives the result ([`SessionInput::RecordsStored`]).
//!
//! The caller must read and write the connection concurrently. Otherwise two sides with much to
//! send would block each other. The session sends at most about [`WINDOW`] unacknowledged record
//! bytes, plus lists of ids and short messages. If the caller's send queue fills up anyway, the
//! peer isn't reading and should be disconnected.

mod record_requests;
mod record_sender;
mod round;

use std::time::Duration;

use muster_base::ids::{DeviceId, EnvelopeId};

use self::{
    record_requests::RecordRequests,
    record_sender::{READ_BYTES, RecordSender},
    round::{Comparison, SyncRound},
};
use super::seeded_rng::SeededRng;
use crate::{
    format::index::{DevicePrefix, EnvelopeIndex},
    transport::engine::wire::{MAX_GOSSIP, MessagePart, ReplicaState, SyncMessage, WireError},
};

/// Record bytes one side may send before the other has acknowledged them.
pub const WINDOW: u64 = 1024 * 1024;
/// Most record bytes that may wait for [`SessionInput::RecordsStored`]. A peer that sends more is
/// disconnected.
pub const MAX_UNSTORED: u64 = 8 * WINDOW;
/// Most invalid records. A peer that sends more is disconnected.
pub const MAX_INVALID: usize = 16;

/// Time limit for the peer's next message.
const TIMEOUT: Duration = Duration::from_mins(1);
const MIN_ROUND_INTERVAL: Duration = Duration::from_secs(30);
const MAX_ROUND_INTERVAL: Duration = Duration::from_mins(1);
/// Most groups in a summary. Exceeding it only costs traffic: the peer treats unlisted groups as
/// missing here, and offers all their ids.
const MAX_GROUPS: usize = 8192;

/// An event for a [`SyncSession`]: from the peer, the store, the user or the clock.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionInput {
    Connected,
    Message(SyncMessage),
    /// The received bytes aren't a message.
    Garbled(WireError),
    /// Answers [`SessionAction::ReadRecords`].
    RecordsRead {
        /// The records found, in the order asked for.
        records: Vec<Vec<u8>>,
        /// Number of ids, from the start of the list, that were looked up before the budget ran
        /// out.
        looked_up: usize,
    },
    /// Answers [`SessionAction::StoreRecords`], once the records are on disk and in the index.
    RecordsStored {
        /// The envelopes this replica now has, whether they were new or not.
        ids: Vec<EnvelopeId>,
        /// Length of all these records, including invalid ones.
        bytes: u64,
        /// Number of invalid records.
        invalid: usize,
    },
    /// Envelopes were stored that did not come through this session.
    NewEnvelopes(Vec<EnvelopeId>),
    /// The user requested an exchange now.
    Refresh,
    /// Sends a gossip message: transient information such as addresses, which never enters the log.
    SendGossip(Vec<u8>),
    /// Time passed. Every few seconds is enough.
    Tick,
}

/// Action for the caller, to be performed in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionAction {
    /// Send this message to the peer.
    Send(SyncMessage),
    /// Read these records and answer [`SessionInput::RecordsRead`]. Stop once they have `budget`
    /// bytes.
    ReadRecords { ids: Vec<EnvelopeId>, budget: usize },
    /// Verify, store and apply these records, then answer [`SessionInput::RecordsStored`].
    StoreRecords(Vec<Vec<u8>>),
    /// The progress of the peer changed.
    PeerProgressed(PeerProgress),
    /// A round is over. `equal` says whether both sides then had the same envelopes.
    Synced { equal: bool },
    /// The peer sent a gossip message.
    GossipReceived(Vec<u8>),
    /// Close the connection. The session has ended.
    Close(ProtocolViolation),
}

/// Progress of the peer compared with this replica, from what the peer reported.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeerProgress {
    /// `true` if both replicas have exactly the same envelopes.
    pub has_everything: bool,
    /// Number of envelopes written by this device that the peer lacks.
    pub lacks: u32,
}

/// Reason for a disconnection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ProtocolViolation {
    /// The received bytes aren't a message.
    #[error(transparent)]
    Garbled(#[from] WireError),
    #[error("the other device does not keep to the protocol: {0}")]
    Unexpected(&'static str),
    #[error("the other device sends more than was agreed")]
    Flood,
    /// The peer sent too many invalid records.
    #[error("the other device sends changes that are not signed by a member")]
    Forged,
    #[error("the other device sends files that are not what they should be")]
    InvalidFile,
    #[error("the other device fell silent")]
    Silent,
}

/// State machine of the sync protocol on one connection. It has no I/O: the caller performs its
/// actions, and reports their results as inputs.
#[derive(Debug)]
pub struct SyncSession {
    /// Group of this device's own envelopes.
    own_group: DevicePrefix,
    /// Group of the peer's own envelopes, once it said hello.
    peer_group: Option<DevicePrefix>,
    /// Last reported state of the peer.
    peer_state: Option<ReplicaState>,
    /// Number of envelopes written by this device that the peer has; `None` until the peer has
    /// reported it.
    own_count_at_peer: Option<u32>,
    /// Progress that was last reported to the caller.
    reported_progress: Option<PeerProgress>,
    round: SyncRound,
    sender: RecordSender,
    requests: RecordRequests,
    rng: SeededRng,
    hello_limit: RateLimiter,
    gossip_limit: RateLimiter,
    /// Start of the current timeout: the time of the peer's last message, or of the start of a
    /// round.
    last_message: Duration,
    is_closed: bool,
}

impl SyncSession {
    /// Begins a session of `device`; [`SessionInput::Connected`] starts the first round. `seed`
    /// determines the random intervals between rounds.
    pub fn new(device: &DeviceId, seed: u64, now: Duration) -> Self {
        let mut rng = SeededRng::new(seed);
        Self {
            own_group: DevicePrefix::of_device(device),
            peer_group: None,
            peer_state: None,
            own_count_at_peer: None,
            reported_progress: None,
            round: SyncRound::Idle {
                next: now + rng.duration_between(MIN_ROUND_INTERVAL, MAX_ROUND_INTERVAL),
            },
            sender: RecordSender::default(),
            requests: RecordRequests::default(),
            rng,
            hello_limit: RateLimiter::new(16, Duration::from_secs(2), now),
            gossip_limit: RateLimiter::new(32, Duration::from_millis(250), now),
            last_message: now,
            is_closed: false,
        }
    }

    /// Processes an input and returns the resulting actions. `index` lists the envelopes of this
    /// replica.
    pub fn handle(
        &mut self,
        index: &EnvelopeIndex,
        now: Duration,
        input: SessionInput,
    ) -> Vec<SessionAction> {
        let mut out = Vec::new();
        if self.is_closed {
            return out;
        }
        match self.process_input(index, now, input, &mut out) {
            Ok(()) => self.advance(index, now, &mut out),
            Err(reason) => {
                self.is_closed = true;
                out.push(SessionAction::Close(reason));
            }
        }
        out
    }

    /// Returns whether there is nothing left to exchange, as far as both sides know.
    pub fn is_idle(&self) -> bool {
        let is_quiet = self.is_between_rounds() && self.peer_state.is_some();
        is_quiet && self.sender.is_idle() && self.requests.is_idle()
    }

    /// Returns the number of envelopes that are still to be requested from the peer.
    pub fn queued_requests(&self) -> usize {
        self.requests.queued_count()
    }

    fn is_between_rounds(&self) -> bool {
        matches!(self.round, SyncRound::Idle { .. })
    }

    /// Returns the progress of the peer; `None` until it has reported enough.
    pub fn peer_progress(&self, index: &EnvelopeIndex) -> Option<PeerProgress> {
        let has_everything = self.peer_state?.root == index.root_digest();
        let own_count = index.count_in(self.own_group);
        let own_count_at_peer = if has_everything { own_count } else { self.own_count_at_peer? };
        Some(PeerProgress { has_everything, lacks: own_count.saturating_sub(own_count_at_peer) })
    }

    fn process_input(
        &mut self,
        index: &EnvelopeIndex,
        now: Duration,
        input: SessionInput,
        out: &mut Vec<SessionAction>,
    ) -> Result<(), ProtocolViolation> {
        match input {
            SessionInput::Connected => self.begin_round(index, out),
            SessionInput::Message(message) => {
                self.last_message = now;
                self.handle_message(index, now, message, out)?;
            }
            SessionInput::Garbled(error) => return Err(error.into()),
            SessionInput::RecordsRead { records, looked_up } => {
                let state = self.replica_state(index);
                let messages = self.sender.send_records(records, looked_up, state);
                out.extend(messages.into_iter().map(SessionAction::Send));
            }
            SessionInput::RecordsStored { ids, bytes, invalid } => {
                // The peer sent these envelopes, so they needn't be pushed to it.
                self.sender.skip_pushing(&ids);
                self.requests.records_stored(&ids, bytes, invalid)?;
                let state = self.replica_state(index);
                out.push(SessionAction::Send(SyncMessage::Ack { bytes, state }));
            }
            SessionInput::NewEnvelopes(ids) => {
                // Nothing is queued before the first round has begun, because that round finds
                // these envelopes.
                if self.peer_state.is_some() || !self.is_between_rounds() {
                    self.sender.add_new(&ids);
                }
            }
            SessionInput::Refresh => {
                self.last_message = now;
                self.begin_round(index, out);
            }
            SessionInput::SendGossip(gossip) => {
                if self.peer_state.is_some() && gossip.len() <= MAX_GOSSIP {
                    out.push(SessionAction::Send(SyncMessage::Gossip(gossip)));
                }
            }
            SessionInput::Tick => self.tick(index, now, out)?,
        }
        Ok(())
    }

    fn handle_message(
        &mut self,
        index: &EnvelopeIndex,
        now: Duration,
        message: SyncMessage,
        out: &mut Vec<SessionAction>,
    ) -> Result<(), ProtocolViolation> {
        match message {
            SyncMessage::Hello { device, state } => {
                if *self.peer_group.get_or_insert(device) != device {
                    return Err(ProtocolViolation::Unexpected("it changed its device"));
                }
                return self.handle_hello(index, now, state, out);
            }
            // The caller handles these itself.
            SyncMessage::File(_) | SyncMessage::Receipt(_) => {}
            _ if self.peer_state.is_none() => {
                return Err(ProtocolViolation::Unexpected("it did not say hello"));
            }
            SyncMessage::Summary(groups) => {
                self.round.handle_summary(index, &groups, out)?;
            }
            SyncMessage::Buckets { groups, part } => {
                self.round.handle_buckets(index, &groups, part, out)?;
            }
            SyncMessage::Have { control, rest, part } => {
                self.round.handle_offer(part)?;
                self.requests.add_offered(index, control, rest);
            }
            SyncMessage::Want(ids) => {
                self.round.check_may_request()?;
                self.sender.add_requested(ids)?;
            }
            SyncMessage::Data { records, part } => {
                self.requests.adapt_batch_size(index, &mut self.rng);
                self.requests.accept_reply(&records, part)?;
                request_storing(records, out);
            }
            SyncMessage::Push { records, state } => {
                self.requests.count_unstored(&records)?;
                self.set_peer_state(state);
                request_storing(records, out);
            }
            SyncMessage::Ack { bytes, state } => {
                self.sender.accept_acknowledgement(bytes)?;
                self.set_peer_state(state);
            }
            SyncMessage::Done(state) => {
                self.round.handle_done()?;
                self.set_peer_state(state);
            }
            SyncMessage::Gossip(gossip) => {
                if gossip.len() <= MAX_GOSSIP && self.gossip_limit.try_acquire(now) {
                    out.push(SessionAction::GossipReceived(gossip));
                }
            }
        }
        Ok(())
    }

    /// Starts a round with a hello, unless one is running.
    fn begin_round(&mut self, index: &EnvelopeIndex, out: &mut Vec<SessionAction>) {
        if self.is_between_rounds() {
            let state = self.replica_state(index);
            out.push(SessionAction::Send(SyncMessage::Hello { device: self.own_group, state }));
            self.round = SyncRound::HelloSent { root: state.root };
        }
    }

    fn handle_hello(
        &mut self,
        index: &EnvelopeIndex,
        now: Duration,
        state: ReplicaState,
        out: &mut Vec<SessionAction>,
    ) -> Result<(), ProtocolViolation> {
        if self.is_between_rounds() {
            if !self.hello_limit.try_acquire(now) {
                return Err(ProtocolViolation::Flood);
            }
            self.begin_round(index, out);
        }
        let SyncRound::HelloSent { root } = self.round else {
            return Err(ProtocolViolation::Unexpected("it said hello in the middle of a round"));
        };
        self.set_peer_state(state);
        if root == state.root {
            self.finish_round(index, now, out);
        } else {
            self.round = SyncRound::Comparing(Comparison::default());
            let groups = index.group_summaries().take(MAX_GROUPS).collect();
            out.push(SessionAction::Send(SyncMessage::Summary(groups)));
        }
        Ok(())
    }

    /// Begins a round when one is due. During a round, fails if the peer has been silent for too
    /// long, unless the delay may be due to this side reading or storing records.
    fn tick(
        &mut self,
        index: &EnvelopeIndex,
        now: Duration,
        out: &mut Vec<SessionAction>,
    ) -> Result<(), ProtocolViolation> {
        let is_waiting_for_disk = self.requests.is_storing() || self.sender.is_reading();
        let waited = now.saturating_sub(self.last_message);
        if let SyncRound::Idle { next } = self.round
            && self.peer_state.is_some()
        {
            if now >= next {
                self.last_message = now;
                self.begin_round(index, out);
            }
        } else if waited > TIMEOUT && !is_waiting_for_disk {
            return Err(ProtocolViolation::Silent);
        }
        Ok(())
    }

    /// Sends the requests and records that are possible now.
    fn advance(&mut self, index: &EnvelopeIndex, now: Duration, out: &mut Vec<SessionAction>) {
        let offer_part = self.round.last_offer_part();
        if let Some(ids) = self.requests.next_request(index, offer_part) {
            out.push(SessionAction::Send(SyncMessage::Want(ids)));
        }
        if self.requests.is_idle() && self.round.mark_done() {
            out.push(SessionAction::Send(SyncMessage::Done(self.replica_state(index))));
        }
        if self.round.is_over() {
            self.finish_round(index, now, out);
        }
        // New envelopes aren't pushed while the peer is still listing its offers: the list may show
        // that it has them.
        let has_all_offers = self.is_between_rounds() || offer_part == MessagePart::Last;
        if let Some(ids) = self.sender.next_read(has_all_offers.then_some(&self.requests)) {
            out.push(SessionAction::ReadRecords { ids, budget: READ_BYTES });
        }
        self.report_progress(index, out);
    }

    fn finish_round(&mut self, index: &EnvelopeIndex, now: Duration, out: &mut Vec<SessionAction>) {
        self.round = SyncRound::Idle {
            next: now + self.rng.duration_between(MIN_ROUND_INTERVAL, MAX_ROUND_INTERVAL),
        };
        self.requests.end_round();
        let equal = self.peer_state.is_some_and(|it| it.root == index.root_digest());
        out.push(SessionAction::Synced { equal });
    }

    /// Remembers the state that the peer reported. `by_receiver` counts the envelopes that this
    /// device wrote.
    fn set_peer_state(&mut self, state: ReplicaState) {
        self.peer_state = Some(state);
        self.own_count_at_peer = state.by_receiver.or(self.own_count_at_peer);
    }

    fn report_progress(&mut self, index: &EnvelopeIndex, out: &mut Vec<SessionAction>) {
        let Some(progress) = self.peer_progress(index) else { return };
        self.own_count_at_peer =
            Some(index.count_in(self.own_group).saturating_sub(progress.lacks));
        if self.reported_progress != Some(progress) {
            self.reported_progress = Some(progress);
            out.push(SessionAction::PeerProgressed(progress));
        }
    }

    /// Returns the state to report to the peer: the root digest, and how many envelopes written by
    /// the peer are here.
    fn replica_state(&self, index: &EnvelopeIndex) -> ReplicaState {
        let by_receiver = self.peer_group.map(|it| index.count_in(it));
        ReplicaState { root: index.root_digest(), by_receiver }
    }
}

/// Asks the caller to store `records`, if there are any.
fn request_storing(records: Vec<Vec<u8>>, out: &mut Vec<SessionAction>) {
    if !records.is_empty() {
        out.push(SessionAction::StoreRecords(records));
    }
}

fn total_length(records: &[Vec<u8>]) -> u64 {
    records
        .iter()
        .map(|it| u64::try_from(it.len()).unwrap_or(u64::MAX))
        .fold(0, u64::saturating_add)
}

/// Token bucket that holds up to `capacity` tokens and gains one per `refill` interval.
#[derive(Debug)]
pub(super) struct RateLimiter {
    capacity: u32,
    available: u32,
    refill: Duration,
    since: Duration,
}

impl RateLimiter {
    pub(super) fn new(capacity: u32, refill: Duration, now: Duration) -> Self {
        Self { capacity, available: capacity, refill, since: now }
    }

    /// Takes a token; `false` if none is left.
    pub(super) fn try_acquire(&mut self, now: Duration) -> bool {
        while self.available < self.capacity && now.saturating_sub(self.since) >= self.refill {
            self.available += 1;
            self.since += self.refill;
        }
        if self.available == self.capacity {
            self.since = now;
        }
        let is_available = self.available > 0;
        self.available = self.available.saturating_sub(1);
        is_available
    }
}

#[cfg(test)]
pub(crate) mod tests;
