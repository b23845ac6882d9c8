//! Rules for finishing, signing and correcting a review (see `fold::finishes`).

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    ids::{EnvelopeId, MemberId, ReviewId},
    map_diff,
    names::printable_lines,
};

use super::{OperationAuthor, PendingOperation, RejectReason, single_line_or_empty};
use crate::control::{
    Correction, MAX_NOTE, ReviewState,
    fold::{FoldedFinish, FoldedReview, FoldedSignature, finishes::Reopening},
    op::{ControlOp, Endorsement, Role, SignedState},
};

impl PendingOperation<'_> {
    /// Records a finish. It needs no other operation on the review, so it stays if a removal voids
    /// those.
    pub(super) fn finish_review(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Finish { review: id, state, replaces, signature } = &self.entry.body.op
        else {
            return Ok(());
        };
        author.require_facilitator()?;
        let signature = signature.as_ref().map(|it| self.signature_by(author, it));
        if self.review(*id)?.date.is_none() && signature.is_none() {
            return Err(RejectReason::Unsigned);
        }
        let listed = state.lanes.iter().map(|(member, it)| (*member, it.iter().copied().collect()));
        self.end_collecting(author, *id, listed.collect())?;
        let mut finish =
            self.build_finish(author, *id, state, replaces).ok_or(RejectReason::NoSuchReview)?;
        finish.signatures.extend(signature);
        let review = self.review(*id)?;
        // Only an owner who knows of a finish can remove its review, so a concurrent removal is
        // undone.
        review.removed = None;
        review.add_listed(&finish);
        review.finishes.push(finish);
        self.end_corrections(author, *id)
    }

    /// Returns this finish, without signatures.
    fn build_finish(
        &self,
        author: OperationAuthor,
        id: ReviewId,
        state: &SignedState,
        named: &[EnvelopeId],
    ) -> Option<FoldedFinish> {
        let review = self.control.reviews.get(&id)?;
        let at = self.timestamp();
        let is_seen = |op| self.follows_from(self.id, op);
        let replaces: Vec<EnvelopeId> =
            named.iter().copied().filter(|it| *it != self.id && is_seen(*it)).collect();
        let mut people = self.known_roles();
        let mut corrections = Vec::new();
        if let Some(previous) =
            review.standing_among(&is_seen).into_iter().find(|it| replaces.contains(&it.op))
        {
            let unexplained = Correction { by: author.member, at, reason: String::new() };
            corrections.clone_from(&previous.corrections);
            corrections.push(review.correction_among(&is_seen).cloned().unwrap_or(unexplained));
            people.extend(&previous.people);
        }
        let mut amendments = review.amendments.clone();
        amendments
            .retain(|it| is_seen(it.op) && !state.lanes.keys().any(|listed| it.excludes(*listed)));
        let pinned = review.pinned_lanes();
        let altered_lane =
            map_diff::differing_keys(&pinned, &state.lanes, |one, other| one != other)
                .next()
                .copied();
        Some(FoldedFinish {
            op: self.id,
            at,
            seniority: self.control.seniority(&self.entry.author)?,
            state: state.clone(),
            replaces,
            corrections,
            people,
            names: Arc::new(self.known_names(review)?),
            amendments,
            altered_lane,
            signatures: Vec::new(),
        })
    }

    /// Returns the role of each member, as the author of this operation knew it.
    fn known_roles(&self) -> BTreeMap<MemberId, Role> {
        let histories = self.control.role_histories.iter();
        histories.map(|(member, roles)| (*member, self.seen_role(roles))).collect()
    }

    /// Reopens a finished review, with everything that its standing finishes list.
    pub(super) fn correct_review(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
        reason: &str,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let op = self.id;
        let at = self.timestamp();
        let past = self.context.past;
        let review = self.review(id)?;
        let is_seen = |it| past.includes(op, it);
        if !review.is_finished_among(&is_seen) {
            return Err(RejectReason::NotClosed);
        }
        if review.state == ReviewState::Closed {
            let standing: Vec<_> = review.standing_finishes().into_iter().cloned().collect();
            let (shown, others) = standing.split_first().ok_or(RejectReason::NotClosed)?;
            review.reset_to(shown);
            for finish in others {
                review.add_listed(finish);
            }
        }
        let correction = Correction { by: author.member, at, reason: single_line_or_empty(reason) };
        let finishes = review.finishes.iter().map(|it| it.op).filter(|it| is_seen(*it)).collect();
        review.reopenings.push(Reopening { op, correction, finishes, ended_by: Vec::new() });
        review.update_state();
        Ok(())
    }

    /// Ends the corrections that the author had seen. That is all that discarding one does.
    pub(super) fn end_corrections(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let op = self.id;
        let past = self.context.past;
        let review = self.review(id)?;
        for reopening in review.reopenings.iter_mut().filter(|it| past.includes(op, it.op)) {
            reopening.ended_by.push(op);
        }
        review.update_state();
        Ok(())
    }

    /// Adds and withdraws requests to sign. Only members can be asked. Asking a member again
    /// changes nothing.
    pub(super) fn apply_sign_requests(
        &mut self,
        author: OperationAuthor,
        review: ReviewId,
        add: &[MemberId],
        remove: &[MemberId],
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        for member in add {
            let member = self.control.members.get(member).ok_or(RejectReason::NoSuchMember)?;
            if member.removed.is_some() {
                return Err(RejectReason::MemberRemoved);
            }
        }
        let request = self.authored_by(author.member);
        let review = self.review(review)?;
        for member in remove {
            review.asked_to_sign.remove(member);
        }
        for member in add {
            review.asked_to_sign.entry(*member).or_insert(request);
        }
        Ok(())
    }

    /// Adds the signature of a facilitator, an owner, or a member who was asked to sign, to a
    /// finish.
    pub(super) fn apply_signature(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Sign { review, finish, signature } = &self.entry.body.op else {
            return Ok(());
        };
        let signature = self.signature_by(author, signature);
        let is_seen = self.follows_from(self.id, *finish);
        let review = self.review(*review)?;
        if !review.asked_to_sign.contains_key(&author.member) && author.role < Role::Facilitator {
            return Err(RejectReason::NotAsked);
        }
        let signed = review.finishes.iter_mut().find(|it| is_seen && it.op == *finish);
        signed.ok_or(RejectReason::NotClosed)?.signatures.push(signature);
        review.removed = None;
        Ok(())
    }

    fn signature_by(&self, author: OperationAuthor, signature: &Endorsement) -> FoldedSignature {
        FoldedSignature {
            op: self.id,
            at: self.timestamp(),
            by: author.member,
            device: self.entry.author,
            note: printable_lines(&signature.note, MAX_NOTE),
            proof: signature.proof.clone(),
        }
    }
}

impl FoldedReview {
    fn update_state(&mut self) {
        if self.is_finished_among(&|_| true) {
            self.state = ReviewState::Closed;
        } else if self.is_pinned() {
            self.state = ReviewState::Revealed;
        }
    }
}
