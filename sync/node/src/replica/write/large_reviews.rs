//! Keeps the operations of a [large review](muster_model::review::size) within one envelope each.
//!
//! Assignments that don't fit into the opening follow it. Before a finish that wouldn't fit, the
//! longest lists are reduced to the fewest nodes, then widened to whole dimensions, and as a last
//! resort removed.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{EnvelopeId, MemberId, NodeId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    control::op::{ControlOp, Role},
    review::size::{Assignments, MAX_PEOPLE, encoded_size, shorten_assignments},
    rights::refusal::Refusal,
};

use super::{WriteResult, refuse_edit};
use crate::{
    format::envelope::MAX_PAYLOAD,
    replica::{Replica, WriteError},
};

/// Most bytes that the lists of people take in one operation. The rest is for parents, heads, a
/// note and a signature.
const ROOM_FOR_PEOPLE: usize = MAX_PAYLOAD - 32 * 1024;

impl Replica {
    /// Writes the [`ControlOp::OpenReview`] `opening`, and returns its envelope. The assignments
    /// that don't fit follow.
    pub(super) fn write_opening_op(
        &mut self,
        mut opening: ControlOp,
        now: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        let mut later = Assignments::new();
        if let ControlOp::OpenReview { assignments, .. } = &mut opening
            && encoded_size(assignments) > ROOM_FOR_PEOPLE
        {
            // An opening skips the members who can't answer, but an assignment of its own is
            // refused.
            assignments.retain(|(member, _)| self.may_be_assigned(*member));
            later = split_off_surplus(assignments);
        }
        let id = self.write_op(opening, now)?;
        let review = ReviewId::of_op(id);
        self.reassign(review, &Assignments::new(), &later, now)?;
        Ok(id)
    }

    /// Shortens the assignments of `review`, if its finish wouldn't fit otherwise.
    pub(super) fn make_room_for_finish(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        let folded = self.control().review(review).ok_or(Refusal::NoReview)?;
        let room = ROOM_FOR_PEOPLE.saturating_sub(encoded_size(&folded.pinned_lanes()));
        let mut before = folded.assignments.clone();
        before.retain(|member, _| !folded.is_excluded(*member));
        if encoded_size(&before) <= room {
            return Ok(Vec::new());
        }
        let framework = self.framework_of(review)?;
        let after =
            shorten_assignments(&framework, before.clone(), room, |it| self.may_be_assigned(it));
        self.reassign(review, &before, &after, now)
    }

    /// Writes the operations that turn the assignments `before` into those `after`.
    fn reassign(
        &mut self,
        review: ReviewId,
        before: &Assignments,
        after: &Assignments,
        now: Timestamp,
    ) -> WriteResult {
        let none = BTreeSet::new();
        let mut ops = Vec::new();
        for &member in before.keys().chain(after.keys()).collect::<BTreeSet<_>>() {
            let [old, new] = [before, after].map(|it| it.get(&member).unwrap_or(&none));
            if old != new {
                let add = new.difference(old).cloned().collect();
                let remove = old.difference(new).cloned().collect();
                ops.push(ControlOp::Assign { review, member, add, remove });
            }
        }
        if ops.is_empty() {
            return Ok(Vec::new());
        }
        self.write_in_batch(ops, |it, op| it.write_one(op, now))
    }

    fn may_be_assigned(&self, member: MemberId) -> bool {
        let found = self.control().members.get(&member);
        found.is_some_and(|it| it.role >= Role::Respondent && it.removed.is_none())
    }

    /// Returns the number of people in each review that has more than [`MAX_PEOPLE`].
    pub(super) fn overfull_reviews(&self) -> BTreeMap<ReviewId, usize> {
        let control = self.control();
        if control.members.len() <= MAX_PEOPLE {
            return BTreeMap::new();
        }
        let sizes = control.reviews.values().map(|it| (it.id, it.participants().len()));
        sizes.filter(|(_, people)| *people > MAX_PEOPLE).collect()
    }

    /// Refuses a facilitator's edits if they added people to a review beyond the limit. A review
    /// that was larger `before` can still be finished, and a respondent's own answers are never
    /// refused.
    pub(super) fn check_number_of_people(
        &self,
        before: &BTreeMap<ReviewId, usize>,
    ) -> Result<(), WriteError> {
        let has_grown = self.overfull_reviews().iter().any(|(id, now)| before.get(id) < Some(now));
        if has_grown && self.my_role() >= Some(Role::Facilitator) {
            refuse_edit(Refusal::TooManyPeople)
        } else {
            Ok(())
        }
    }
}

/// Takes out and returns the assignments that don't fit into an opening. No member's list is
/// divided.
///
/// The first member stays in any case, because an opening without assignments asks everyone
/// everything.
fn split_off_surplus(assignments: &mut Vec<(MemberId, NodeId)>) -> Assignments {
    assignments.sort();
    let mut size = 0_usize;
    let mut kept = 0_usize;
    for list in assignments.chunk_by(|(one, _), (other, _)| one == other) {
        size = size.saturating_add(encoded_size(&list));
        if size > ROOM_FOR_PEOPLE && kept > 0 {
            break;
        }
        kept = kept.saturating_add(list.len());
    }
    let mut surplus = Assignments::new();
    for (member, node) in assignments.split_off(kept) {
        surplus.entry(member).or_default().insert(node);
    }
    surplus
}
