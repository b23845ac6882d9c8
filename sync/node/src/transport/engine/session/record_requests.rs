//! Receiving side of a sync session: the records to request from the peer, and received ones that
//! aren't stored yet.
//!
//! The peer *offers* ids in `Have` messages. The missing ones are queued, and requested in batches
//! with one `Want` at a time. The peer replies with `Data` messages, the last of which is marked
//! [`MessagePart::Last`].

use std::collections::{BTreeSet, VecDeque};

use muster_base::ids::EnvelopeId;

use super::{MAX_INVALID, MAX_UNSTORED, ProtocolViolation, total_length};
use crate::{
    format::index::EnvelopeIndex,
    transport::engine::{
        seeded_rng::SeededRng,
        wire::{MAX_IDS, MessagePart},
    },
};

/// Most ids in the queue: enough for a new member after ten reviews of 50 people. The next round
/// finds the others.
const MAX_QUEUED: usize = 1 << 19;
/// Fewest ids in a request, if as many are missing.
const MIN_BATCH: usize = 64;
/// Limit of requested but undelivered ids at the end of a round. Above it they are all forgotten,
/// to bound memory.
const MAX_UNDELIVERED: usize = 4096;

/// Envelopes that the peer has and this replica lacks.
#[derive(Debug, Default)]
pub(super) struct RecordRequests {
    /// Envelopes of the control history to request.
    control: VecDeque<EnvelopeId>,
    /// All other envelopes to request.
    rest: VecDeque<EnvelopeId>,
    /// Ids that the peer offered in this round and that were missing.
    offered: BTreeSet<EnvelopeId>,
    /// Most ids in one request; see [`Self::adapt_batch_size`].
    batch_size: usize,
    /// `true` once the batch size was adapted to the current request.
    is_adapted: bool,
    /// Requested ids that aren't stored yet. Those that the peer never delivers stay, so that it
    /// isn't asked again.
    requested: BTreeSet<EnvelopeId>,
    /// Number of records that the current request may still bring; `None` without a request.
    expected_records: Option<usize>,
    /// Bytes of received records that aren't stored yet.
    unstored_bytes: u64,
    invalid_count: usize,
}

impl RecordRequests {
    /// Queues those offered envelopes that this replica lacks.
    pub(super) fn add_offered(
        &mut self,
        index: &EnvelopeIndex,
        control: Vec<EnvelopeId>,
        rest: Vec<EnvelopeId>,
    ) {
        let is_missing = |it: &EnvelopeId| !index.knows(it);
        let old_control_len = self.control.len();
        let old_rest_len = self.rest.len();
        // The control history gets room first, however full `rest` is. Without it, members' devices
        // are unknown.
        let room = MAX_QUEUED.saturating_sub(self.control.len());
        self.control.extend(control.into_iter().filter(is_missing).take(room));
        let room = MAX_QUEUED.saturating_sub(self.control.len() + self.rest.len());
        self.rest.extend(rest.into_iter().filter(is_missing).take(room));
        let newly_queued =
            self.control.iter().skip(old_control_len).chain(self.rest.iter().skip(old_rest_len));
        let room = MAX_QUEUED.saturating_sub(self.offered.len());
        self.offered.extend(newly_queued.take(room));
    }

    /// Returns the ids for the next request; `None` while a request is unanswered, or if there is
    /// nothing to request.
    ///
    /// The control history comes first. Other envelopes wait until `offer_part` is `Last`, which
    /// means that the peer has sent all its offers: until then, more of the control history may be
    /// offered.
    pub(super) fn next_request(
        &mut self,
        index: &EnvelopeIndex,
        offer_part: MessagePart,
    ) -> Option<Vec<EnvelopeId>> {
        if self.expected_records.is_some() {
            return None;
        }
        self.batch_size = self.batch_size.clamp(MIN_BATCH, MAX_IDS);
        let mut ids = Vec::new();
        while ids.len() < self.batch_size {
            let rest = || match offer_part {
                MessagePart::More => None,
                MessagePart::Last => self.rest.pop_front(),
            };
            let Some(id) = self.control.pop_front().or_else(rest) else { break };
            if !index.knows(&id) && self.requested.insert(id) {
                ids.push(id);
            }
        }
        if ids.is_empty() {
            return None;
        }
        self.expected_records = Some(ids.len());
        self.is_adapted = false;
        Some(ids)
    }

    /// Adapts the batch size when the reply to a request begins.
    ///
    /// Sessions with several peers may request the same envelopes at the same time. If other
    /// sessions have meanwhile delivered over a quarter of the requested ones, this session halves
    /// its batch size and continues at a random position of its queues, so that the sessions
    /// overlap less. Otherwise it doubles the batch size.
    pub(super) fn adapt_batch_size(&mut self, index: &EnvelopeIndex, rng: &mut SeededRng) {
        if self.is_adapted || self.expected_records.is_none() {
            return;
        }
        self.is_adapted = true;
        let already_here = self.requested.iter().filter(|it| index.knows(it)).count();
        if already_here * 4 <= self.requested.len() {
            self.batch_size *= 2;
            return;
        }
        self.batch_size /= 2;
        for list in [&mut self.control, &mut self.rest] {
            let len = u64::try_from(list.len()).unwrap_or(u64::MAX);
            list.rotate_left(usize::try_from(rng.number_below(len)).unwrap_or(0));
        }
    }

    /// Counts records that arrived for the current request.
    pub(super) fn accept_reply(
        &mut self,
        records: &[Vec<u8>],
        part: MessagePart,
    ) -> Result<(), ProtocolViolation> {
        let expected_records =
            self.expected_records.ok_or(ProtocolViolation::Unexpected("an unrequested answer"))?;
        let left = expected_records.checked_sub(records.len());
        let left = left.ok_or(ProtocolViolation::Unexpected("more than was requested"))?;
        self.expected_records = match part {
            MessagePart::More => Some(left),
            MessagePart::Last => None,
        };
        self.count_unstored(records)
    }

    /// Counts the bytes of received records until they are stored. Fails if the peer sends too much
    /// at once.
    pub(super) fn count_unstored(&mut self, records: &[Vec<u8>]) -> Result<(), ProtocolViolation> {
        self.unstored_bytes = self.unstored_bytes.saturating_add(total_length(records));
        if self.unstored_bytes > MAX_UNSTORED { Err(ProtocolViolation::Flood) } else { Ok(()) }
    }

    /// Notes that records were stored, or found invalid.
    pub(super) fn records_stored(
        &mut self,
        ids: &[EnvelopeId],
        bytes: u64,
        invalid: usize,
    ) -> Result<(), ProtocolViolation> {
        self.unstored_bytes = self.unstored_bytes.saturating_sub(bytes);
        for id in ids {
            self.requested.remove(id);
        }
        self.invalid_count = self.invalid_count.saturating_add(invalid);
        if self.invalid_count > MAX_INVALID { Err(ProtocolViolation::Forged) } else { Ok(()) }
    }

    /// Returns whether the peer offered the envelope in this round while it was missing here.
    pub(super) fn was_offered(&self, id: &EnvelopeId) -> bool {
        self.offered.contains(id)
    }

    /// Forgets the records that the peer offered in this round.
    pub(super) fn end_round(&mut self) {
        self.offered.clear();
        if self.requested.len() > MAX_UNDELIVERED {
            self.requested.clear();
        }
    }

    pub(super) fn queued_count(&self) -> usize {
        self.control.len() + self.rest.len()
    }

    /// Returns whether received records aren't stored yet.
    pub(super) fn is_storing(&self) -> bool {
        self.unstored_bytes > 0
    }

    /// Returns whether no records are missing, requested or waiting to be stored.
    pub(super) fn is_idle(&self) -> bool {
        let is_queue_empty = self.control.is_empty() && self.rest.is_empty();
        is_queue_empty && self.expected_records.is_none() && self.unstored_bytes == 0
    }
}
