//! The answers that a finish lists count, whatever has become of their authors.
//!
//! A revocation that the finish hadn't seen can void a respondent's admission or lane key. Their
//! published keys, name and role are then taken from the history as the finish saw it. That follows
//! the last reading, so it gives nobody a right.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::{EnvelopeId, ReviewId};

use super::{ControlState, FoldedFinish, causal_index::CausalIndex};
use crate::control::op::{ControlEntry, ControlOp};

type Entries = BTreeMap<EnvelopeId, ControlEntry>;

impl ControlState {
    /// Completes each finish that lists a non-member, or has seen a void announcement of a lane
    /// key.
    pub(super) fn keep_listed_answers(
        &mut self,
        entries: &Entries,
        past: &CausalIndex,
        fold: impl Fn(&Entries) -> Self,
    ) {
        // Both kinds of operation bring a lane key into the history. If one is void, answers that a
        // finish lists may be unreadable.
        let void = self.log.iter().filter(|it| it.reject_reason.is_some());
        let void: Vec<&ControlEntry> = void
            .filter_map(|it| entries.get(&it.op))
            .filter(|entry| {
                matches!(entry.body.op, ControlOp::LaneKey { .. } | ControlOp::DeliverReply { .. })
            })
            .collect();
        let is_affected = |review: ReviewId, finish: &FoldedFinish| {
            let mut listed = finish.state.lanes.keys().chain(finish.state.assignments.keys());
            // A listed person is missing from `people` if their admission has become void.
            listed.any(|it| !finish.people.contains_key(it))
                || void.iter().any(|it| {
                    it.body.op.worked_review() == Some(review) && past.includes(finish.op, it.id)
                })
        };
        let mut affected = Vec::new();
        for review in self.reviews.values() {
            let finishes = review.finishes.iter().filter(|it| is_affected(review.id, it));
            affected.extend(finishes.map(|it| (review.id, it.op)));
        }
        // Each takes a fold of its own, so only the affected finishes get one. The ancestors of a
        // finish never change, so all devices arrive at the same state.
        for (review, finish) in affected {
            let mut seen = entries.clone();
            seen.retain(|id, _| past.includes(finish, *id));
            self.complete_finish(review, finish, &fold(&seen));
        }
    }

    /// Copies what the finish `op` needs from the state that its author had `seen`.
    fn complete_finish(&mut self, id: ReviewId, op: EnvelopeId, seen: &Self) -> Option<()> {
        let review = Arc::make_mut(self.reviews.get_mut(&id)?);
        let seen_review = seen.reviews.get(&id)?;
        let written = seen_review.finishes.iter().find(|it| it.op == op)?;
        let finish = review.finishes.iter_mut().find(|it| it.op == op)?;
        finish.people.extend(&written.people);
        finish.names = Arc::clone(&written.names);
        for (member, lane) in &seen_review.lanes {
            if written.state.lanes.contains_key(member) {
                review.lane_mut(*member).published_keys.extend(&lane.published_keys);
            }
        }
        // A marked device would lose its mark, and pass for its member's own.
        let devices = seen.admissions.keys().filter(|it| !seen.marks.contains_key(it));
        self.listed_devices.extend(devices.filter_map(|it| Some((*it, seen.member_id_of(it)?))));
        self.apply_finishes();
        Some(())
    }
}
