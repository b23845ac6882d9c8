//! Deterministic order in which all devices read the operations.
//!
//! An operation is read after its parents. A revocation also waits for accepted late work (see
//! [`exemptions`](crate::control::fold::exemptions)).
//!
//! If several operations are ready, the one by the most senior member comes first. For the same
//! member, the smallest id comes first. Seniority is the order of admission, and admissions are
//! operations too. So the order can't be sorted in advance: it is found one operation at a time.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{DeviceId, EnvelopeId, WorkspaceId};

use super::exemptions::Exemptions;
use crate::control::op::ControlEntry;

#[derive(Debug, Default)]
pub(super) struct WaitingOperations {
    /// Number of parents that each one still waits for.
    unread_parents: BTreeMap<EnvelopeId, usize>,
    children: BTreeMap<EnvelopeId, Vec<EnvelopeId>>,
}

impl WaitingOperations {
    /// Makes each of `entries` wait for its parents. Also returns the operations without parents,
    /// which are ready.
    pub(super) fn new(entries: &BTreeMap<EnvelopeId, ControlEntry>) -> (Self, Vec<EnvelopeId>) {
        let mut waiting = Self::default();
        let mut ready = Vec::new();
        for (id, entry) in entries {
            let parents: BTreeSet<&EnvelopeId> = entry.body.parents.iter().collect();
            if parents.is_empty() {
                ready.push(*id);
            } else {
                waiting.unread_parents.insert(*id, parents.len());
            }
            for parent in parents {
                waiting.children.entry(*parent).or_default().push(*id);
            }
        }
        (waiting, ready)
    }

    /// Returns the operations whose ancestors are all in `entries`, each after its ancestors.
    pub(super) fn causal_order(entries: &BTreeMap<EnvelopeId, ControlEntry>) -> Vec<EnvelopeId> {
        let (mut waiting, mut ready) = Self::new(entries);
        let mut order = Vec::new();
        while let Some(id) = ready.pop() {
            order.push(id);
            ready.extend(waiting.mark_as_read(id));
        }
        order
    }

    /// Makes the operation `id` wait for `other` as if that were one more parent. Does nothing if
    /// `id` has no parents.
    fn wait_for(&mut self, id: EnvelopeId, other: EnvelopeId) {
        if let Some(unread) = self.unread_parents.get_mut(&id) {
            *unread = unread.saturating_add(1);
            self.children.entry(other).or_default().push(id);
        }
    }

    /// Notes that `id` was read, and returns the operations that waited for nothing else.
    pub(super) fn mark_as_read(&mut self, id: EnvelopeId) -> Vec<EnvelopeId> {
        let mut children = self.children.remove(&id).unwrap_or_default();
        children.retain(|child| {
            let Some(unread) = self.unread_parents.get_mut(child) else { return false };
            *unread = unread.saturating_sub(1);
            let is_ready = *unread == 0;
            if is_ready {
                self.unread_parents.remove(child);
            }
            is_ready
        });
        children
    }
}

/// Operations not read yet.
#[derive(Debug)]
pub(super) struct OperationQueue<'a> {
    entries: &'a BTreeMap<EnvelopeId, ControlEntry>,
    waiting: WaitingOperations,
    /// Operations that wait for nothing, in the order in which they are read.
    ready: BTreeSet<(AuthorPlace, EnvelopeId)>,
}

/// Place of an author in the order, as far as the operations read so far decide it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum AuthorPlace {
    /// The seniority of a member; the least value is the most senior.
    Member(usize),
    /// The author's device wasn't admitted yet.
    NotAdmitted,
}

impl<'a> OperationQueue<'a> {
    /// Queues `entries`. The genesis operation of `workspace` comes first, and a revocation after
    /// the accepted work in `exemptions`.
    pub(super) fn new(
        workspace: WorkspaceId,
        entries: &'a BTreeMap<EnvelopeId, ControlEntry>,
        exemptions: &Exemptions,
    ) -> Self {
        let (mut waiting, without_parents) = WaitingOperations::new(entries);
        for (revocation, work) in exemptions.accepted() {
            waiting.wait_for(revocation, work);
        }
        let place = |it: EnvelopeId| {
            let is_genesis = it.as_bytes() == workspace.as_bytes();
            if is_genesis { AuthorPlace::Member(0) } else { AuthorPlace::NotAdmitted }
        };
        let ready = without_parents.into_iter().map(|it| (place(it), it)).collect();
        Self { entries, waiting, ready }
    }

    pub(super) fn next(&mut self) -> Option<&'a ControlEntry> {
        let (_, id) = self.ready.pop_first()?;
        self.entries.get(&id)
    }

    /// Makes the operations ready that only waited for `id`. `seniority` returns the seniority of a
    /// device's member, or `None` if the device wasn't admitted so far.
    pub(super) fn release_followers(
        &mut self,
        id: EnvelopeId,
        seniority: &dyn Fn(&DeviceId) -> Option<usize>,
    ) {
        for follower in self.waiting.mark_as_read(id) {
            let author = self.entries.get(&follower).map(|it| it.author);
            let seniority = author.as_ref().and_then(seniority);
            let place = seniority.map_or(AuthorPlace::NotAdmitted, AuthorPlace::Member);
            self.ready.insert((place, follower));
        }
    }

    /// Moves the ready operations of `device`, which was admitted just now, to its member's place.
    pub(super) fn admit_device(&mut self, device: DeviceId, seniority: usize) {
        let entries = self.entries;
        let is_author = |op: &EnvelopeId| entries.get(op).is_some_and(|it| it.author == device);
        let moved = self
            .ready
            .extract_if(.., |(place, id)| *place == AuthorPlace::NotAdmitted && is_author(id));
        let moved: Vec<EnvelopeId> = moved.map(|(_, id)| id).collect();
        self.ready.extend(moved.into_iter().map(|it| (AuthorPlace::Member(seniority), it)));
    }

    /// Returns the number of operations that can't be read yet.
    pub(super) fn waiting_count(&self) -> usize {
        self.waiting.unread_parents.len()
    }
}
