//! Counts what this program can't read, and finds the reviews that need a newer one.
//! [`crate::snapshot::compatibility`] has the rule.

use std::collections::BTreeMap;

use muster_base::ids::{DeviceId, EnvelopeId, FrameworkHash, MemberId, ReviewId};

use super::{WorkspaceViews, authority::StreamTarget};
use crate::{
    control::{fold::RejectReason, op::Role},
    snapshot::compatibility::{Compatibility, Unreadable, UnreadableScope},
};

impl WorkspaceViews {
    /// Notes an envelope of an unknown kind, or with a payload of an unknown version.
    pub fn add_unknown_envelope(&mut self, envelope: EnvelopeId, author: DeviceId) {
        self.unknown_envelopes.insert(envelope, author);
    }

    /// Notes that the bytes with the hash `pack` have arrived, and that this program can't read
    /// them.
    pub fn add_newer_pack(&mut self, pack: FrameworkHash) {
        self.newer_packs.insert(pack);
    }

    /// Returns whether only a newer program can compute the result of `review`.
    pub fn needs_newer_program(&self, review: ReviewId) -> bool {
        let control = self.control();
        let Some(folded) = control.reviews.get(&review) else { return false };
        let assessment = control.assessments.get(&folded.assessment);
        assessment.is_some_and(|it| self.newer_packs.contains(&it.framework))
    }

    pub(super) fn compatibility(&self) -> Compatibility {
        let control = self.control();
        let reviews = control.reviews.keys().copied();
        let packs = control.assessments.values().map(|it| it.framework);
        Compatibility {
            unreadable: self.count_unreadable(),
            newer_reviews: reviews.filter(|it| self.needs_newer_program(*it)).collect(),
            newer_packs: packs.filter(|it| self.newer_packs.contains(it)).collect(),
        }
    }

    /// Counts the unknown entries of each author and scope. Those of strangers and removed devices
    /// don't count.
    fn count_unreadable(&self) -> Vec<Unreadable> {
        let control = self.control();
        let mut counts: BTreeMap<(UnreadableScope, MemberId), usize> = BTreeMap::new();
        let mut add = |scope, author: &DeviceId, count: usize| {
            if let Some(&member) = control.devices.get(author) {
                let total = counts.entry((scope, member)).or_default();
                *total = total.saturating_add(count);
            }
        };
        for line in control.log.iter().filter(|it| it.reject_reason == Some(RejectReason::Newer)) {
            if let Some(entry) = self.entries.get(&line.op) {
                add(UnreadableScope::Workspace, &entry.author, 1);
            }
        }
        for device in self.unknown_envelopes.values() {
            add(UnreadableScope::Workspace, device, 1);
        }
        for (stream, device, count) in self.documents.unknown_entries() {
            let scope = match self.documents.authority.target(stream) {
                Some(StreamTarget::Lane(review, _)) => UnreadableScope::Review(review),
                Some(StreamTarget::Dossier(assessment)) => UnreadableScope::Assessment(assessment),
                None => continue,
            };
            add(scope, &device, count);
        }
        let found = counts.into_iter().map(|((scope, member), count)| {
            let by = control.name_of(member).to_owned();
            let is_facilitator =
                control.members.get(&member).is_some_and(|it| it.role >= Role::Facilitator);
            Unreadable { by, is_facilitator, scope, count }
        });
        found.collect()
    }
}
