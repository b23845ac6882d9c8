//! The log of each device: the chain of envelopes that it wrote, each naming the previous one.
//!
//! **Invariant:** an envelope is accepted once, and only after its author's previous one. If a log
//! forks (an old backup was restored, a machine was cloned), both branches are accepted and the
//! fork is reported. Lanes, dossiers and packs are read from accepted envelopes only; the control
//! history is read as soon as it arrives.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{DeviceId, EnvelopeId, StreamId, WorkspaceId};
use muster_model::{
    rights::refusal::Refusal,
    snapshot::views::{LogLink, WorkspaceViews},
};

use crate::{
    format::{
        crypto_provider::CryptoProvider,
        envelope::{
            EnvelopeHeader, EnvelopeKind, HeaderFields, NO_PREV, VerifiedEnvelope, seal_envelope,
        },
        keys::{ContentKey, identity::Identity},
    },
    replica::WriteError,
};

/// The end of a log: the number and id of its last envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::replica) struct LogHead {
    /// Number of the last envelope; 0 for an empty log.
    pub(in crate::replica) seq: u32,
    /// Id of the last envelope; [`NO_PREV`] for an empty log.
    pub(in crate::replica) id: EnvelopeId,
}

impl LogHead {
    pub(in crate::replica) const EMPTY: Self = Self { seq: 0, id: NO_PREV };
}

/// Writer at the end of a device's log.
pub(in crate::replica) struct LogWriter<'a> {
    pub(in crate::replica) crypto: &'a dyn CryptoProvider,
    pub(in crate::replica) identity: &'a Identity,
    /// `None` only for the first envelope of a workspace, from which the workspace's id is derived.
    pub(in crate::replica) workspace: Option<WorkspaceId>,
    pub(in crate::replica) head: LogHead,
}

impl LogWriter<'_> {
    /// Seals and signs the next envelope.
    pub(in crate::replica) fn next_envelope(
        &mut self,
        kind: EnvelopeKind,
        stream: StreamId,
        key: &ContentKey,
        payload: &[u8],
    ) -> Result<VerifiedEnvelope, WriteError> {
        let seq = self.head.seq.saturating_add(1);
        let prev = self.head.id;
        let nonce = self.crypto.random_bytes()?;
        let fields = HeaderFields { seq, prev, stream, kind, nonce };
        let sealed = seal_envelope(self.identity.signer(), self.workspace, &fields, key, payload);
        let envelope = sealed.map_err(|flaw| WriteError::Refused(Refusal::Envelope(flaw)))?;
        self.head = LogHead { seq, id: envelope.id() };
        Ok(envelope)
    }
}

/// The ends of every device's log, and the envelopes that wait behind gaps. The views keep the
/// accepted envelopes.
#[derive(Debug, Default)]
pub(in crate::replica) struct DeviceLogs {
    /// Envelopes that nothing follows in their author's log: one, or one for each branch of a fork.
    branch_ends: BTreeMap<DeviceId, BTreeSet<LogHead>>,
    /// Latest envelope of the control history in each log, accepted or not.
    last_control: BTreeMap<DeviceId, LogHead>,
    /// Latest envelope that each device wrote to each lane, accepted or not.
    last_in_lane: BTreeMap<(StreamId, DeviceId), LogHead>,
    /// Envelopes whose predecessor is missing, by that predecessor.
    waiting: BTreeMap<EnvelopeId, BTreeMap<EnvelopeId, VerifiedEnvelope>>,
}

impl DeviceLogs {
    /// Adds an envelope. Returns the envelopes that are accepted now, each after its predecessor,
    /// and links them in `views`.
    pub(in crate::replica) fn add_envelope(
        &mut self,
        envelope: VerifiedEnvelope,
        views: &mut WorkspaceViews,
    ) -> Vec<VerifiedEnvelope> {
        let EnvelopeHeader { author, seq, kind, stream, .. } = *envelope.header();
        if kind.is_control() {
            let last = self.last_control.entry(author).or_insert(LogHead::EMPTY);
            *last = LogHead { seq, id: envelope.id() }.max(*last);
        } else if kind == EnvelopeKind::Lane {
            let last = self.last_in_lane.entry((stream, author)).or_insert(LogHead::EMPTY);
            *last = LogHead { seq, id: envelope.id() }.max(*last);
        }
        let mut accepted = Vec::new();
        let mut to_visit = vec![envelope];
        while let Some(envelope) = to_visit.pop() {
            let id = envelope.id();
            let EnvelopeHeader { author, seq, prev, .. } = *envelope.header();
            if views.has_log_link(author, seq, id) {
                continue;
            }
            let previous = LogHead { seq: seq.saturating_sub(1), id: prev };
            let is_first = seq == 1 && prev == NO_PREV;
            if !is_first && !views.has_log_link(author, previous.seq, prev) {
                self.waiting.entry(prev).or_default().insert(id, envelope);
                continue;
            }
            views.add_log_link(LogLink { author, seq, envelope: id, previous: prev });
            let branch_ends = self.branch_ends.entry(author).or_default();
            branch_ends.remove(&previous);
            branch_ends.insert(LogHead { seq, id });
            to_visit.extend(self.waiting.remove(&id).unwrap_or_default().into_values());
            accepted.push(envelope);
        }
        accepted
    }

    /// Returns the end of the longest branch of `device`'s log.
    pub(in crate::replica) fn log_head(&self, device: DeviceId) -> LogHead {
        let ends = self.branch_ends.get(&device);
        ends.and_then(BTreeSet::last).copied().unwrap_or(LogHead::EMPTY)
    }

    /// Returns the ends of `device`'s log. An operation behind a gap is one too: its hash vouches
    /// for the missing envelopes, so they count with it.
    pub(in crate::replica) fn branch_ends(&self, device: DeviceId) -> Vec<EnvelopeId> {
        let accepted = self.branch_ends.get(&device).into_iter().flatten();
        let behind_gap = self.last_control.get(&device).filter(|_| self.has_gap(device));
        accepted.chain(behind_gap).map(|it| it.id).collect()
    }

    /// Returns whether envelopes are missing that `device` wrote before its latest operation or
    /// key.
    pub(in crate::replica) fn has_gap(&self, device: DeviceId) -> bool {
        self.last_control.get(&device).is_some_and(|it| it.seq > self.log_head(device).seq)
    }

    /// Returns the latest envelope that `device` wrote to `lane`.
    pub(in crate::replica) fn last_in_lane(
        &self,
        lane: StreamId,
        device: DeviceId,
    ) -> Option<EnvelopeId> {
        self.last_in_lane.get(&(lane, device)).map(|it| it.id)
    }

    /// Returns whether an envelope of `stream` waits for its predecessor.
    pub(in crate::replica) fn has_waiting_in(&self, stream: StreamId) -> bool {
        self.waiting.values().flat_map(BTreeMap::values).any(|it| it.header().stream == stream)
    }

    /// Returns how many envelopes wait for their predecessor.
    pub(in crate::replica) fn waiting_count(&self) -> usize {
        self.waiting.values().map(BTreeMap::len).sum()
    }

    pub(in crate::replica) fn forked_devices(&self) -> impl Iterator<Item = DeviceId> {
        self.branch_ends.iter().filter(|(_, ends)| ends.len() > 1).map(|(device, _)| *device)
    }
}
