//! Sending side of a sync session: records that the peer requested, and new ones that are pushed to
//! it.

use std::collections::{BTreeSet, VecDeque};

use muster_base::ids::EnvelopeId;

use super::{ProtocolViolation, RecordRequests, ReplicaState, WINDOW, total_length};
use crate::transport::engine::wire::{MessagePart, SyncMessage};

/// Most new envelopes in the queue. The next round finds those beyond the limit.
const MAX_QUEUED: usize = 1 << 16;
/// Most records read at once.
const MAX_READ: usize = 512;
/// Approximate record bytes read at once.
pub(super) const READ_BYTES: usize = 256 * 1024;
/// Approximate record bytes in a message. The peer stores them in one transaction.
const MESSAGE_BYTES: usize = 64 * 1024;

/// Envelopes to send, and the records being read for that.
#[derive(Debug, Default)]
pub(super) struct RecordSender {
    /// Envelopes that the peer requested.
    requested: VecDeque<EnvelopeId>,
    /// `true` while a request of the peer is being answered.
    is_answering: bool,
    /// Envelopes that are new on this device. The peer gets them without a request.
    to_push: VecDeque<EnvelopeId>,
    /// Records that the caller is reading from disk. There is one read at a time.
    pending_read: Option<PendingRead>,
    /// Bytes of sent records that the peer hasn't stored yet.
    unacknowledged_bytes: u64,
}

#[derive(Debug)]
struct PendingRead {
    ids: Vec<EnvelopeId>,
    /// `true` if the peer requested the records, `false` if they are new.
    is_requested: bool,
}

impl RecordSender {
    pub(super) fn add_requested(&mut self, ids: Vec<EnvelopeId>) -> Result<(), ProtocolViolation> {
        if self.is_answering || ids.is_empty() {
            return Err(ProtocolViolation::Unexpected(
                "an empty request, or one before the last was answered",
            ));
        }
        self.is_answering = true;
        self.requested = ids.into();
        Ok(())
    }

    /// Queues envelopes that are new on this device.
    pub(super) fn add_new(&mut self, ids: &[EnvelopeId]) {
        let room = MAX_QUEUED.saturating_sub(self.to_push.len());
        self.to_push.extend(ids.iter().take(room));
    }

    /// Removes `ids` from the envelopes to push, because the peer has them.
    pub(super) fn skip_pushing(&mut self, ids: &[EnvelopeId]) {
        if !self.to_push.is_empty() {
            let ids: BTreeSet<&EnvelopeId> = ids.iter().collect();
            self.to_push.retain(|it| !ids.contains(it));
        }
    }

    /// Notes that the peer stored `bytes` of the records sent.
    pub(super) fn accept_acknowledgement(&mut self, bytes: u64) -> Result<(), ProtocolViolation> {
        let left = self.unacknowledged_bytes.checked_sub(bytes);
        self.unacknowledged_bytes =
            left.ok_or(ProtocolViolation::Unexpected("it acknowledged more than was sent"))?;
        Ok(())
    }

    /// Returns the ids of the records to read and send next; `None` if there are none, a read is
    /// pending, or the window is full.
    ///
    /// Envelopes to push come before requested ones. Those that the peer offered are dropped, since
    /// it has them. `peer_offers` is `None` while the peer is still listing its offers; nothing is
    /// pushed until then.
    pub(super) fn next_read(
        &mut self,
        peer_offers: Option<&RecordRequests>,
    ) -> Option<Vec<EnvelopeId>> {
        if self.pending_read.is_some() || self.unacknowledged_bytes >= WINDOW {
            return None;
        }
        let mut ids: Vec<EnvelopeId> = Vec::new();
        while let Some(peer_offers) = peer_offers
            && ids.is_empty()
            && !self.to_push.is_empty()
        {
            let next = self.to_push.drain(..self.to_push.len().min(MAX_READ));
            ids.extend(next.filter(|it| !peer_offers.was_offered(it)));
        }
        let is_requested = ids.is_empty();
        if is_requested && !self.is_answering {
            return None;
        }
        if is_requested {
            ids.extend(self.requested.drain(..self.requested.len().min(MAX_READ)));
        }
        self.pending_read = Some(PendingRead { ids: ids.clone(), is_requested });
        Some(ids)
    }

    /// Returns the messages that carry the `records` of the pending read. `state` is the state of
    /// this replica.
    ///
    /// Only the first `looked_up` ids of that read fitted into its byte budget. The others go back
    /// to the front of their queue.
    pub(super) fn send_records(
        &mut self,
        records: Vec<Vec<u8>>,
        looked_up: usize,
        state: ReplicaState,
    ) -> Vec<SyncMessage> {
        let Some(PendingRead { ids, is_requested }) = self.pending_read.take() else {
            return Vec::new();
        };
        // A read that looked up nothing counts as complete. Otherwise its ids would be queued again
        // forever.
        let looked_up = if looked_up == 0 { ids.len() } else { looked_up };
        let queue = if is_requested { &mut self.requested } else { &mut self.to_push };
        ids.into_iter().skip(looked_up).rev().for_each(|id| queue.push_front(id));
        self.unacknowledged_bytes =
            self.unacknowledged_bytes.saturating_add(total_length(&records));
        let batches = split_records(records);
        if is_requested {
            self.answer_messages(batches)
        } else {
            batches.into_iter().map(|records| SyncMessage::Push { records, state }).collect()
        }
    }

    /// Returns the messages that answer the peer's request. The last one is marked, even if there
    /// are no records.
    fn answer_messages(&mut self, mut batches: Vec<Vec<Vec<u8>>>) -> Vec<SyncMessage> {
        let done = self.requested.is_empty();
        if done {
            self.is_answering = false;
            if batches.is_empty() {
                batches.push(Vec::new());
            }
        }
        let count = batches.len();
        let message = |(number, records)| {
            let part = if done && number == count { MessagePart::Last } else { MessagePart::More };
            SyncMessage::Data { records, part }
        };
        (1..).zip(batches).map(message).collect()
    }

    pub(super) fn is_reading(&self) -> bool {
        self.pending_read.is_some()
    }

    /// Returns whether nothing waits to be sent or acknowledged.
    pub(super) fn is_idle(&self) -> bool {
        let queued = self.is_answering || !self.to_push.is_empty();
        !queued && self.pending_read.is_none() && self.unacknowledged_bytes == 0
    }
}

/// Splits records into batches for one message each.
fn split_records(records: Vec<Vec<u8>>) -> Vec<Vec<Vec<u8>>> {
    let mut batches: Vec<Vec<Vec<u8>>> = Vec::new();
    let mut size = 0;
    for record in records {
        size += record.len();
        match batches.last_mut() {
            Some(batch) if size <= MESSAGE_BYTES => batch.push(record),
            Some(_) | None => {
                size = record.len();
                batches.push(vec![record]);
            }
        }
    }
    batches
}
