//! A round of comparison, by which two replicas find the envelopes that only one of them has.
//!
//! A group holds the envelopes of a device, and a bucket up to 64 of them (see
//! [`index`](crate::format::index)). First each side sends a *summary* with a digest of every
//! group, then the digests of the buckets in groups that differ, then its *offers*: the ids of the
//! envelopes in buckets that differ. Finally each side says that it has received what it lacked.
//!
//! Long lists are split over several messages, each marked [`MessagePart::More`] or
//! [`MessagePart::Last`].

use std::collections::BTreeMap;

use muster_base::ids::EnvelopeId;

use super::{ProtocolViolation, SessionAction};
use crate::{
    format::index::{DevicePrefix, Digest, EnvelopeIndex, GroupSummary, RootDigest},
    transport::engine::wire::{BucketGroup, MAX_IDS, MessagePart, SyncMessage},
};

/// Most bucket digests in one message. A group is never split, so a single larger group exceeds
/// this.
const MAX_DIGESTS: usize = 4096;
/// Most bucket digests of one group: a million envelopes, more than the quota of a device allows.
const MAX_GROUP_DIGESTS: usize = 16_384;

#[derive(Debug)]
pub(super) enum SyncRound {
    /// No round is under way; the next one begins at `next`.
    Idle { next: std::time::Duration },
    /// This side sent hello with this root digest. The peer has not answered yet.
    HelloSent { root: RootDigest },
    /// The replicas differ and are being compared.
    Comparing(Comparison),
}

/// Progress of both sides in the current round.
#[derive(Debug, Default)]
pub(super) struct Comparison {
    /// `true` once the peer has sent the digests of its groups.
    has_summary: bool,
    /// Last group whose buckets the peer listed.
    last_group: Option<DevicePrefix>,
    /// `Last` once the peer has listed all its buckets in groups that differ.
    buckets_part: MessagePart,
    /// `Last` once the peer has listed all its ids in buckets that differ.
    offers_part: MessagePart,
    /// Whether the peer has received all that it lacked.
    peer_is_done: bool,
    /// `true` once this side has received all that it lacked, and has said so.
    is_done: bool,
}

impl SyncRound {
    /// Returns the comparison under way. If there is none, the peer's message came out of turn, and
    /// `violation` describes it.
    fn comparison(
        &mut self,
        violation: &'static str,
    ) -> Result<&mut Comparison, ProtocolViolation> {
        match self {
            Self::Comparing(comparison) => Ok(comparison),
            Self::Idle { .. } | Self::HelloSent { .. } => {
                Err(ProtocolViolation::Unexpected(violation))
            }
        }
    }

    /// Handles the summary of the peer: sends the buckets of groups that differ, and all ids of
    /// groups that the peer lacks.
    pub(super) fn handle_summary(
        &mut self,
        index: &EnvelopeIndex,
        groups: &[GroupSummary],
        out: &mut Vec<SessionAction>,
    ) -> Result<(), ProtocolViolation> {
        let comparison = self.comparison("a summary out of turn")?;
        if std::mem::replace(&mut comparison.has_summary, true) {
            return Err(ProtocolViolation::Unexpected("a second summary"));
        }
        let peer_groups: BTreeMap<DevicePrefix, Digest> =
            groups.iter().map(|it| (it.prefix, it.digest)).collect();
        let mut differing = Vec::new();
        let mut ids = Vec::new();
        for group in index.group_summaries() {
            match peer_groups.get(&group.prefix) {
                None => {
                    for (bucket, _) in index.buckets(group.prefix) {
                        ids.extend(index.ids_in(group.prefix, bucket));
                    }
                }
                Some(digest) if *digest != group.digest => differing.push(group.prefix),
                Some(_) => {}
            }
        }
        send_offers(&ids, MessagePart::More, out);
        send_buckets(index, &differing, out);
        Ok(())
    }

    /// Handles the buckets of the peer: sends the ids in those that differ.
    pub(super) fn handle_buckets(
        &mut self,
        index: &EnvelopeIndex,
        groups: &[BucketGroup],
        part: MessagePart,
        out: &mut Vec<SessionAction>,
    ) -> Result<(), ProtocolViolation> {
        let comparison = self.comparison("buckets out of turn")?;
        if !comparison.has_summary || comparison.buckets_part == MessagePart::Last {
            return Err(ProtocolViolation::Unexpected("buckets out of turn"));
        }
        comparison.buckets_part = part;
        let mut ids = Vec::new();
        for group in groups {
            // Groups must come in ascending order, so each is listed only once. Otherwise a peer
            // could repeat a group in a short message and make this side send its long list of ids
            // many times.
            if comparison.last_group >= Some(group.prefix) {
                return Err(ProtocolViolation::Unexpected("disordered buckets"));
            }
            comparison.last_group = Some(group.prefix);
            let peer_digests: BTreeMap<u32, Digest> = group.digests.iter().copied().collect();
            for (bucket, digest) in index.buckets(group.prefix) {
                if peer_digests.get(&bucket) != Some(&digest) {
                    ids.extend(index.ids_in(group.prefix, bucket));
                }
            }
        }
        send_offers(&ids, part, out);
        Ok(())
    }

    /// Checks that the peer may offer ids now, and notes whether this was its last offer. The
    /// caller queues the ids.
    pub(super) fn handle_offer(&mut self, part: MessagePart) -> Result<(), ProtocolViolation> {
        let comparison = self.comparison("ids out of turn")?;
        if !comparison.has_summary || comparison.offers_part == MessagePart::Last {
            return Err(ProtocolViolation::Unexpected("ids out of turn"));
        }
        comparison.offers_part = part;
        Ok(())
    }

    /// Fails if the peer may not request envelopes now.
    pub(super) fn check_may_request(&mut self) -> Result<(), ProtocolViolation> {
        if self.comparison("a request out of turn")?.peer_is_done {
            return Err(ProtocolViolation::Unexpected("a request out of turn"));
        }
        Ok(())
    }

    /// Handles the end of the round on the peer's side.
    pub(super) fn handle_done(&mut self) -> Result<(), ProtocolViolation> {
        if std::mem::replace(&mut self.comparison("done out of turn")?.peer_is_done, true) {
            return Err(ProtocolViolation::Unexpected("done twice"));
        }
        Ok(())
    }

    /// Returns `Last` if the peer has listed all ids that it offers in this round, or else `More`.
    pub(super) fn last_offer_part(&self) -> MessagePart {
        if let Self::Comparing(comparison) = self {
            comparison.offers_part
        } else {
            MessagePart::More
        }
    }

    /// Marks this side as done, provided that the peer has sent all its offers. Returns whether it
    /// became done by this call.
    pub(super) fn mark_done(&mut self) -> bool {
        if let Self::Comparing(comparison) = self
            && comparison.offers_part == MessagePart::Last
            && !comparison.is_done
        {
            comparison.is_done = true;
            return true;
        }
        false
    }

    /// Returns whether both sides are done.
    pub(super) fn is_over(&self) -> bool {
        matches!(self, Self::Comparing(Comparison { peer_is_done: true, is_done: true, .. }))
    }
}

/// Offers the envelopes `ids`. The flag of each says whether it belongs to the control history.
/// `part` is `Last` if no more follow.
fn send_offers(ids: &[(EnvelopeId, bool)], part: MessagePart, out: &mut Vec<SessionAction>) {
    let mut messages: Vec<&[_]> = ids.chunks(MAX_IDS).collect();
    if messages.is_empty() && part == MessagePart::Last {
        messages.push(&[]);
    }
    let count = messages.len();
    for (n, ids) in (1..).zip(messages) {
        let (control, rest): (Vec<_>, Vec<_>) = ids.iter().partition(|(_, control)| *control);
        let [control, rest] = [control, rest].map(|it| it.into_iter().map(|(id, _)| id).collect());
        let part = if n == count { part } else { MessagePart::More };
        out.push(SessionAction::Send(SyncMessage::Have { control, rest, part }));
    }
}

/// Sends the bucket digests of `groups`, those of several groups in one message if they fit.
fn send_buckets(index: &EnvelopeIndex, groups: &[DevicePrefix], out: &mut Vec<SessionAction>) {
    let mut message: Vec<BucketGroup> = Vec::new();
    let mut size = 0;
    for prefix in groups.iter().copied() {
        let digests: Vec<_> = index.buckets(prefix).take(MAX_GROUP_DIGESTS).collect();
        size += digests.len();
        if size > MAX_DIGESTS && !message.is_empty() {
            size = digests.len();
            let groups = std::mem::take(&mut message);
            let part = MessagePart::More;
            out.push(SessionAction::Send(SyncMessage::Buckets { groups, part }));
        }
        message.push(BucketGroup { prefix, digests });
    }
    out.push(SessionAction::Send(SyncMessage::Buckets {
        groups: message,
        part: MessagePart::Last,
    }));
}
