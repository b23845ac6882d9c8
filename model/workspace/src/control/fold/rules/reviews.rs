//! Rules for assessments, reviews, lane keys and submissions.
//!
//! In the code, `past.includes(a, b)` means that the author of operation `a` had seen `b`, or that
//! both are the same.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{AssessmentId, EditId, FrameworkHash, MemberId, NodeId, ReviewId},
    time::Date,
};

use super::{OperationAuthor, PendingOperation, RejectReason, single_line, single_line_or_empty};
use crate::control::{
    Assessment, ReviewState,
    fold::{
        Claimant, JoinClaim,
        state::{FoldedReview, LaneSubmission},
    },
    op::{ControlOp, Role},
};

impl PendingOperation<'_> {
    pub(super) fn create_assessment(
        &mut self,
        author: OperationAuthor,
        framework: FrameworkHash,
        title: &str,
        scope: &str,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let id = AssessmentId::of_op(self.id);
        if self.control.assessments.contains_key(&id) {
            return Err(RejectReason::DuplicateId);
        }
        let assessment = Assessment {
            id,
            framework,
            title: single_line(title),
            scope: single_line_or_empty(scope),
            created: self.timestamp(),
        };
        self.control.assessments.insert(id, assessment);
        Ok(())
    }

    pub(super) fn open_review(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::OpenReview { assessment, title, secrecy, due, assignments, date } =
            &self.entry.body.op
        else {
            return Ok(());
        };
        author.require_facilitator()?;
        self.control.assessments.get(assessment).ok_or(RejectReason::NoSuchAssessment)?;
        let id = ReviewId::of_op(self.id);
        if self.control.reviews.contains_key(&id) {
            return Err(RejectReason::DuplicateId);
        }
        let mut assigned: BTreeMap<MemberId, BTreeSet<NodeId>> = BTreeMap::new();
        for (member, node) in assignments {
            if self.check_assignable(*member).is_ok() {
                assigned.entry(*member).or_default().insert(node.clone());
            }
        }
        let ordinal = self.insert_ordinal(date.map(|it| it.day));
        let review = FoldedReview {
            id,
            assessment: *assessment,
            title: single_line(title),
            secrecy: *secrecy,
            state: ReviewState::Open,
            due: *due,
            opened: self.timestamp(),
            date: *date,
            ordinal,
            as_of: date.map_or(self.timestamp().date(), |it| it.day),
            assignments: assigned,
            assigned_before_removal: BTreeMap::new(),
            lanes: BTreeMap::new(),
            reveal: None,
            endings: Vec::new(),
            finishes: Vec::new(),
            reopenings: Vec::new(),
            asked_to_sign: BTreeMap::new(),
            amendments: Vec::new(),
            removed: None,
        };
        self.control.reviews.insert(id, Arc::new(review));
        Ok(())
    }

    /// Returns the position for a new review that took place on `day`, and moves the reviews after
    /// it up by one.
    fn insert_ordinal(&mut self, day: Option<Date>) -> usize {
        let is_later = |review: &FoldedReview| {
            day.is_some_and(|day| review.date.map_or(review.opened.date(), |it| it.day) > day)
        };
        let later = self.control.reviews.values().filter(|it| is_later(it)).map(|it| it.ordinal);
        let Some(ordinal) = later.min() else { return self.control.reviews.len() };
        for review in self.control.reviews.values_mut().filter(|it| it.ordinal >= ordinal) {
            Arc::make_mut(review).ordinal = review.ordinal.saturating_add(1);
        }
        ordinal
    }

    pub(super) fn apply_assignment(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Assign { review, member, add, remove } = &self.entry.body.op else {
            return Ok(());
        };
        author.require_facilitator()?;
        if add.is_empty() {
            self.control.members.get(member).ok_or(RejectReason::NoSuchMember)?;
        } else {
            self.check_assignable(*member)?;
        }
        let folded = self.changeable_review(*review)?;
        let nodes = folded.assignments.entry(*member).or_default();
        for it in remove {
            nodes.remove(it);
        }
        nodes.extend(add.iter().cloned());
        if nodes.is_empty() {
            folded.assignments.remove(member);
        }
        Ok(())
    }

    /// Announces a new key for a lane, or publishes a key that was announced before.
    ///
    /// Only the lane's own member may announce a key, but any member may publish it: `open` is the
    /// key itself, for all members.
    pub(super) fn apply_lane_key(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::LaneKey { review, member, key, open } = &self.entry.body.op else {
            return Ok(());
        };
        let id = *review;
        let may_answer = self.check_can_answer(*member);
        // A new key is refused only if its author knew of the closing. A concurrent one is
        // accepted: it changes nothing that counts, and other devices need it to read the member's
        // late answers.
        let follows_closing = self.knows_closing(id);
        let review = self.folded_review(id)?;
        let is_announced = review.lanes.get(member).is_some_and(|it| it.keys.contains(key));
        if !is_announced {
            may_answer?;
            if author.member != *member {
                return Err(RejectReason::ForeignKey);
            }
            if follows_closing {
                return Err(RejectReason::Closed);
            }
        }
        if open.is_some() && review.is_secret() {
            return Err(RejectReason::SealedReview);
        }
        let lane = review.lane_mut(*member);
        if !is_announced {
            lane.keys.push(*key);
        }
        lane.published_keys.extend(*open);
        if !is_announced && self.control.is_removed(*member) {
            // The removal cleared the member's assignments, because no lane key was known then.
            // This key shows that the member had begun to answer.
            self.restore_assignments(*member, vec![id]);
        }
        Ok(())
    }

    /// Records a submission. After an ending it is late, until a further one pins its heads.
    pub(super) fn apply_submission(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Submit { review: id, heads, keeps_earlier } = &self.entry.body.op else {
            return Ok(());
        };
        let id = *id;
        let keeps_earlier = *keeps_earlier;
        self.check_can_answer(author.member)?;
        let op = self.id;
        let at = self.timestamp();
        let past = self.context.past;
        let device = self.entry.author;
        let review = self.changeable_review(id)?;
        if !review.has_lane(author.member) {
            return Err(RejectReason::NoLane);
        }
        let lane = review.lane_mut(author.member);
        let heads = sorted_heads(heads);
        let submission =
            LaneSubmission { op, at, device, heads, reply_length: None, keeps_earlier };
        lane.submissions.push(submission.clone());
        lane.latest.retain(|it| !submission.replaces(it, past));
        lane.latest.push(submission);
        Ok(())
    }

    /// Announces the key and records the submission that an invited device signed before its
    /// admission.
    pub(super) fn deliver_reply(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::DeliverReply { invite, card, claim, proof } = &self.entry.body.op else {
            return Ok(());
        };
        author.require_facilitator()?;
        let op = self.id;
        let past = self.context.past;
        let device = card.device;
        let member = claim.member;
        if self.control.member_id_of(&device) != Some(member) {
            return Err(RejectReason::NoSuchDevice);
        }
        if self.control.former.get(&device).is_some_and(|it| past.includes(op, it.removal_op)) {
            return Err(RejectReason::MemberRemoved);
        }
        self.check_can_answer(member)?;
        self.check_claim(&JoinClaim {
            invite,
            card,
            claimant: Claimant::Respondent(claim),
            proof,
        })?;
        if self.knows_closing(claim.review) {
            return Err(RejectReason::Closed);
        }
        let review = self.review(claim.review)?;
        let lane = review.lane_mut(member);
        if !lane.keys.contains(&claim.key) {
            lane.keys.push(claim.key);
        }
        if lane
            .submissions
            .iter()
            .any(|it| past.includes(op, it.op) && it.covers_reply(device, claim))
        {
            return Ok(());
        }
        let submission = LaneSubmission {
            op,
            at: claim.at,
            device,
            heads: sorted_heads(&claim.heads),
            reply_length: Some(claim.length),
            keeps_earlier: member != MemberId::of_first_device(device),
        };
        lane.latest.retain(|it| !submission.replaces(it, past));
        lane.latest.push(submission.clone());
        lane.submissions.push(submission);
        Ok(())
    }

    /// Returns the review called `id`. An operation whose author knew that it was removed changes
    /// nothing in it.
    pub(super) fn review(&mut self, id: ReviewId) -> Result<&mut FoldedReview, RejectReason> {
        let removal = self.control.reviews.get(&id).and_then(|it| it.removed.as_ref());
        if removal.is_some_and(|it| self.follows_from(self.id, it.op)) {
            return Err(RejectReason::ReviewRemoved);
        }
        self.folded_review(id)
    }

    /// Returns the review called `id`, even if it was removed.
    pub(super) fn folded_review(
        &mut self,
        id: ReviewId,
    ) -> Result<&mut FoldedReview, RejectReason> {
        self.control.reviews.get_mut(&id).map(Arc::make_mut).ok_or(RejectReason::NoSuchReview)
    }

    /// Checks that `member` has a role that may answer.
    fn check_can_answer(&self, member: MemberId) -> Result<(), RejectReason> {
        match self.control.members.get(&member).map(|it| it.role) {
            Some(Role::Respondent | Role::Facilitator | Role::Owner) => Ok(()),
            Some(Role::Observer) => Err(RejectReason::Observer),
            None => Err(RejectReason::NoSuchMember),
        }
    }

    /// Checks that `member` can be assigned questions from now on.
    fn check_assignable(&self, member: MemberId) -> Result<(), RejectReason> {
        self.check_can_answer(member)?;
        if self.control.is_removed(member) { Err(RejectReason::MemberRemoved) } else { Ok(()) }
    }

    /// Returns whether `member` has a lane in `review`, or a role with which they can have one.
    pub(super) fn may_have_lane(&self, review: ReviewId, member: MemberId) -> bool {
        let review = self.control.reviews.get(&review);
        let has_lane = review.is_some_and(|it| it.lanes.contains_key(&member));
        has_lane || self.check_can_answer(member).is_ok()
    }

    /// Returns the review called `id`, if this operation may change its result.
    pub(super) fn changeable_review(
        &mut self,
        id: ReviewId,
    ) -> Result<&mut FoldedReview, RejectReason> {
        let is_over = self.knows_closing(id);
        let review = self.review(id)?;
        if is_over { Err(RejectReason::Closed) } else { Ok(review) }
    }

    /// Returns the reviews that are collecting answers.
    pub(super) fn open_reviews(&self) -> Vec<ReviewId> {
        let open = self.control.reviews.values().filter(|it| it.state == ReviewState::Open);
        open.map(|it| it.id).collect()
    }

    /// Returns whether the review was finished, as far as the author of this operation knew.
    fn knows_closing(&self, id: ReviewId) -> bool {
        let review = self.control.reviews.get(&id);
        review.is_some_and(|it| it.is_finished_among(&|op| self.follows_from(self.id, op)))
    }
}

fn sorted_heads(heads: &[EditId]) -> Vec<EditId> {
    let mut heads = heads.to_vec();
    heads.sort_unstable();
    heads.dedup();
    heads
}
