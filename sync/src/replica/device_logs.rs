//! The log of each device: the chain of envelopes that it wrote, each naming the previous one.
//!
//! **Invariant:** an envelope is accepted once, and only after its author's previous one. If a log forks (an old backup
//! was restored, a machine was cloned), both branches are accepted and the fork is reported.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::ids::{DeviceId, EnvelopeId, StreamId, WorkspaceId};

use super::WriteError;
use crate::{
    crypto_provider::CryptoProvider,
    envelope::{EnvelopeDraft, EnvelopeKind, NO_PREV, VerifiedEnvelope, seal_envelope},
    identity::Identity,
    keys::ContentKey,
    refusal::EditRefusal,
};

/// The end of a log: the number and id of its last envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LogHead {
    /// Number of the last envelope; 0 for an empty log.
    pub(super) seq: u32,
    /// Id of the last envelope; [`NO_PREV`] for an empty log.
    pub(super) id: EnvelopeId,
}

impl LogHead {
    pub(super) const EMPTY: Self = Self { seq: 0, id: NO_PREV };
}

/// Writer at the end of a device's log.
pub(super) struct LogWriter<'a> {
    pub(super) crypto: &'a dyn CryptoProvider,
    pub(super) identity: &'a Identity,
    /// `None` only for the first envelope of a workspace, from which the workspace's id is derived.
    pub(super) workspace: Option<WorkspaceId>,
    pub(super) head: LogHead,
}

impl LogWriter<'_> {
    /// Seals and signs the next envelope.
    pub(super) fn next_envelope(
        &mut self,
        kind: EnvelopeKind,
        stream: StreamId,
        key: &ContentKey,
        payload: &[u8],
    ) -> Result<VerifiedEnvelope, WriteError> {
        let (seq, prev) = (self.head.seq.saturating_add(1), self.head.id);
        let nonce = self.crypto.random_bytes()?;
        let draft = EnvelopeDraft { seq, prev, stream, kind, nonce };
        let sealed = seal_envelope(self.identity.signer(), self.workspace, &draft, key, payload);
        let envelope = sealed.map_err(|flaw| WriteError::Refused(EditRefusal::Envelope(flaw)))?;
        self.head = LogHead { seq, id: envelope.id() };
        Ok(envelope)
    }
}

/// Every device's log up to its first gap, and the envelopes that wait behind gaps.
#[derive(Debug, Default)]
pub(super) struct DeviceLogs {
    /// Accepted envelopes with their author and number.
    accepted: BTreeMap<EnvelopeId, (DeviceId, u32)>,
    /// Envelopes that nothing follows in their author's log: one, or one for each branch of a fork.
    branch_ends: BTreeMap<DeviceId, BTreeSet<LogHead>>,
    /// Envelopes whose predecessor is missing, by that predecessor.
    waiting: BTreeMap<EnvelopeId, BTreeMap<EnvelopeId, VerifiedEnvelope>>,
}

impl DeviceLogs {
    /// Adds an envelope. Returns the envelopes that are accepted now, each after its predecessor.
    pub(super) fn add_envelope(&mut self, envelope: VerifiedEnvelope) -> Vec<VerifiedEnvelope> {
        let mut out = Vec::new();
        let mut to_visit = vec![envelope];
        while let Some(envelope) = to_visit.pop() {
            let (id, prev) = (envelope.id(), envelope.header().prev);
            if self.accepted.contains_key(&id) {
                continue;
            }
            if self.has_accepted_predecessor(&envelope) {
                self.accept_envelope(&envelope);
                to_visit.extend(self.waiting.remove(&id).unwrap_or_default().into_values());
                out.push(envelope);
            } else {
                self.waiting.entry(prev).or_default().insert(id, envelope);
            }
        }
        out
    }

    /// Returns whether `envelope` is the first of its author's log, or directly follows an accepted one of that author.
    fn has_accepted_predecessor(&self, envelope: &VerifiedEnvelope) -> bool {
        let header = envelope.header();
        if header.prev == NO_PREV {
            return header.seq == 1;
        }
        self.accepted.get(&header.prev).is_some_and(|(author, seq)| {
            *author == header.author && seq.checked_add(1) == Some(header.seq)
        })
    }

    fn accept_envelope(&mut self, envelope: &VerifiedEnvelope) {
        let (id, header) = (envelope.id(), envelope.header());
        self.accepted.insert(id, (header.author, header.seq));
        let branch_ends = self.branch_ends.entry(header.author).or_default();
        branch_ends.remove(&LogHead { seq: header.seq.saturating_sub(1), id: header.prev });
        branch_ends.insert(LogHead { seq: header.seq, id });
    }

    /// Returns the end of the longest branch of `device`'s log.
    pub(super) fn log_head(&self, device: DeviceId) -> LogHead {
        let ends = self.branch_ends.get(&device);
        ends.and_then(BTreeSet::last).copied().unwrap_or(LogHead::EMPTY)
    }

    pub(super) fn branch_ends(&self, device: DeviceId) -> Vec<EnvelopeId> {
        self.branch_ends.get(&device).into_iter().flatten().map(|it| it.id).collect()
    }

    /// Returns how many envelopes wait for their predecessor.
    pub(super) fn waiting_count(&self) -> usize {
        self.waiting.values().map(BTreeMap::len).sum()
    }

    pub(super) fn forked_devices(&self) -> impl Iterator<Item = DeviceId> {
        self.branch_ends.iter().filter(|(_, ends)| ends.len() > 1).map(|(device, _)| *device)
    }
}
