//! Exemptions: operations that let others count although a revocation hadn't seen them.
//!
//! A revocation voids all operations of its target that its author hadn't seen, because they could
//! be backdated. Honest *late work* looks the same, so it counts only when an owner accepts it with
//! [`ControlOp::DecideWork`]. The revocation is then read after the accepted operations. These
//! never change rights or erase anything.
//!
//! An *ending*, which is a reveal or a finish, grants an exemption too: the lane keys and
//! submissions of a removed member count if its author had seen them, but not the revocation.
//!
//! In the code, `past.includes(a, b)` means that the author of operation `a` had seen `b`, or that
//! both are the same.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{EnvelopeId, ReviewId};

use super::{causal_index::CausalIndex, revocations::Revocations, state::ControlState};
use crate::control::op::{ControlEntry, ControlOp, ReplyClaim};

/// Operations that prove what had arrived before a revocation was known.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Exemptions {
    /// The endings of each review.
    endings: BTreeMap<ReviewId, Vec<EnvelopeId>>,
    /// For each revocation: the accepted operations that are read before it.
    accepted: BTreeMap<EnvelopeId, BTreeSet<EnvelopeId>>,
}

impl Exemptions {
    /// Finds the exemptions. `control` is the result of reading the history without any exemptions.
    pub(super) fn find(
        control: &ControlState,
        past: &CausalIndex,
        revocations: &Revocations,
    ) -> Self {
        let endings = control.reviews.iter().map(|(id, it)| (*id, it.endings.clone())).collect();
        let mut exemptions = Self { endings, accepted: BTreeMap::new() };
        let read: BTreeSet<EnvelopeId> = control.log.iter().map(|it| it.op).collect();
        for (id, revocation) in revocations.iter() {
            let targets = control.decided_work.keys().filter(|device| {
                control
                    .member_id_of(device)
                    .is_some_and(|it| revocation.kind.applies_to(**device, it))
            });
            // Work that can only be read after the revocation is left out, because both would wait
            // for each other forever.
            let later = exemptions.operations_read_after(past, id);
            let accepted = targets.flat_map(|it| control.accepted_work(*it)).filter(|op| {
                read.contains(op)
                    && !past.includes(id, *op)
                    && !later.iter().any(|it| past.includes(*op, *it))
            });
            let accepted: BTreeSet<EnvelopeId> = accepted.collect();
            if !accepted.is_empty() {
                exemptions.accepted.insert(id, accepted);
            }
        }
        exemptions
    }

    /// Returns `first` and the operations that can only be read after it, because of the work
    /// accepted so far.
    fn operations_read_after(&self, past: &CausalIndex, first: EnvelopeId) -> BTreeSet<EnvelopeId> {
        let mut later = BTreeSet::from([first]);
        let mut to_visit = vec![first];
        while let Some(earlier) = to_visit.pop() {
            for (other, accepted) in &self.accepted {
                if accepted.iter().any(|it| past.includes(*it, earlier)) && later.insert(*other) {
                    to_visit.push(*other);
                }
            }
        }
        later
    }

    /// Returns each revocation with each accepted operation that it waits for.
    pub(super) fn accepted(&self) -> impl Iterator<Item = (EnvelopeId, EnvelopeId)> {
        self.accepted.iter().flat_map(|(id, work)| work.iter().map(|it| (*id, *it)))
    }

    /// Returns whether an owner accepted `op`, so that it is read before `revocation`.
    pub(super) fn is_accepted(&self, op: EnvelopeId, revocation: EnvelopeId) -> bool {
        self.accepted.get(&revocation).is_some_and(|it| it.contains(&op))
    }

    /// Returns whether `entry` counts although `revocation` removed its author.
    ///
    /// This applies only to lane keys and submissions that were written without knowing of the
    /// revocation. The author of an ending of their review must have seen `entry`, but not the
    /// revocation.
    pub(super) fn is_kept_by_ending(
        &self,
        past: &CausalIndex,
        entry: &ControlEntry,
        revocation: EnvelopeId,
    ) -> bool {
        let (ControlOp::LaneKey { review, .. }
        | ControlOp::Submit { review, .. }
        | ControlOp::DeliverReply { claim: ReplyClaim { review, .. }, .. }) = &entry.body.op
        else {
            return false;
        };
        let mut endings = self.endings.get(review).into_iter().flatten();
        !past.includes(entry.id, revocation)
            && endings.any(|it| past.includes(*it, entry.id) && !past.includes(*it, revocation))
    }
}
