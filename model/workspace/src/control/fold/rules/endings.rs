//! Rules that decide whose answers count in a review: endings of the collection, and exclusions.
//!
//! A submission names the *heads* (latest edits) of a member's lane. An *ending* is a reveal or a
//! finish. It *pins* heads: from then on only pinned edits and their ancestors count. Endings add
//! up, so a further reveal lets late answers count.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::{EditId, MemberId, ReviewId};

use super::{OperationAuthor, PendingOperation, RejectReason};
use crate::control::{
    Amendment, AmendmentKind, ReviewAlarm, ReviewState, fold::state::FoldedLane, op::RevealedLane,
};

impl PendingOperation<'_> {
    /// Makes the lanes readable for all members, and pins the answers that count.
    pub(super) fn apply_reveal(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
        lanes: &[RevealedLane],
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let op = self.id;
        let past = self.context.past;
        let lanes: Vec<_> = lanes.iter().filter(|it| self.may_have_lane(id, it.member)).collect();
        let review = self.changeable_review(id)?;
        let mut named = BTreeMap::new();
        for lane in lanes {
            named.entry(lane.member).or_insert_with(|| lane.heads.clone());
            review.lane_mut(lane.member).published_keys.extend(lane.key);
        }
        if review.had_ended_for(past, op) {
            for (member, heads) in &named {
                self.count_late(author, id, *member, heads)?;
            }
        }
        self.end_collecting(author, id, named)
    }

    /// Records an ending. If its author knew of none, it pins every lane, whether `named` has it or
    /// not.
    pub(super) fn end_collecting(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
        mut named: BTreeMap<MemberId, Vec<EditId>>,
    ) -> Result<(), RejectReason> {
        let ending = self.authored_by(author.member);
        let past = self.context.past;
        let review = self.review(id)?;
        if !review.had_ended_for(past, ending.op) {
            for (member, lane) in &mut review.lanes {
                let submitted = lane.submitted_before(past, ending.op);
                Arc::make_mut(lane).pin_heads(submitted, named.remove(member));
            }
        }
        if review.reveal.is_none() {
            review.state = ReviewState::Revealed;
            review.as_of = review.date.map_or(ending.at.date(), |it| it.day);
            review.reveal = Some(ending);
        }
        review.endings.push(ending.op);
        Ok(())
    }

    /// Pins late `heads` of `member`, and notes whether the other answers could be read when they
    /// were written.
    fn count_late(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
        member: MemberId,
        heads: &[EditId],
    ) -> Result<(), RejectReason> {
        let op = self.id;
        let at = self.timestamp();
        let past = self.context.past;
        let review = self.review(id)?;
        let submissions = review.lanes.get(&member).into_iter().flat_map(|it| &it.submissions);
        let blind = submissions.filter(|it| {
            past.includes(op, it.op)
                && (it.reply_length.is_some() || !review.had_ended_for(past, it.op))
        });
        let blind: Vec<EditId> = blind.flat_map(|it| it.heads.iter().copied()).collect();
        let kind = if includes_all(&blind, heads) {
            AmendmentKind::AcceptedUnaware
        } else {
            AmendmentKind::AcceptedAware
        };
        let lane = review.lane_mut(member);
        lane.pin_heads(lane.submitted_before(past, op), Some(heads.to_vec()));
        let by = author.member;
        let is_repeated = |it: &Amendment| {
            (it.kind, it.member, it.by) == (kind, member, by) && past.includes(op, it.op)
        };
        if !review.amendments.iter().any(is_repeated) {
            review.amendments.push(Amendment { op, kind, member, by, at });
        }
        Ok(())
    }

    /// Excludes the answers of a removed member. As with the removal, facilitators may do so for
    /// guests only.
    pub(super) fn exclude_answers(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
        member: MemberId,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let target = self.control.members.get(&member).ok_or(RejectReason::NoSuchMember)?;
        if !target.guest {
            author.require_owner()?;
        }
        if !target.removed.is_some_and(|it| self.follows_from(self.id, it.op)) {
            return Err(RejectReason::StillMember);
        }
        let op = self.id;
        let at = self.timestamp();
        let past = self.context.past;
        let review = self.changeable_review(id)?;
        if review.amendments.iter().any(|it| it.excludes(member) && past.includes(op, it.op)) {
            return Err(RejectReason::AlreadyExcluded);
        }
        let kind = AmendmentKind::Excluded;
        review.amendments.push(Amendment { op, kind, member, by: author.member, at });
        Ok(())
    }

    /// Lets the answers of a member who came back count again in the review `id`.
    pub(super) fn end_exclusion(&mut self, id: ReviewId, member: MemberId) {
        if !self.control.is_removed(member)
            && let Ok(review) = self.folded_review(id)
        {
            review.amendments.retain(|it| !it.excludes(member));
        }
    }
}

impl FoldedLane {
    /// Pins the heads that an ending names, if they include all `submitted` ones. Otherwise pins
    /// those and raises an alarm, so that a facilitator can't leave out submitted answers.
    fn pin_heads(&mut self, submitted: Option<Vec<EditId>>, named: Option<Vec<EditId>>) {
        let alarm = match (&submitted, &named) {
            (Some(_), None) => Some(ReviewAlarm::LeftOut),
            (Some(submitted), Some(named)) if !includes_all(named, submitted) => {
                Some(ReviewAlarm::Altered)
            }
            (None | Some(_), _) => None,
        };
        self.alarm = self.alarm.or(alarm);
        if let Some(heads) = if alarm.is_some() { submitted } else { named } {
            self.add_pinned(heads);
        }
    }
}

fn includes_all(heads: &[EditId], others: &[EditId]) -> bool {
    others.iter().all(|it| heads.contains(it))
}
