//! Rules for sharing, withdrawing and erasing words. All apply to closed and signed reviews too.

use std::{collections::BTreeSet, sync::Arc};

use super::{OperationAuthor, PendingOperation, RejectReason};
use crate::{
    control::{
        fold::{ErasureOrder, ErasureTarget},
        op::Role,
    },
    ids::{EnvelopeId, MemberId, ReviewId, StreamId},
    words::WordsScope,
};

impl PendingOperation<'_> {
    pub(super) fn share_words(
        &mut self,
        author: OperationAuthor,
        review: ReviewId,
        reader: MemberId,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        self.review(review)?;
        self.control.members.get(&reader).ok_or(RejectReason::NoSuchMember)?;
        self.control.words.named_readers.insert((review, reader));
        Ok(())
    }

    /// Members withdraw their own words. Facilitators withdraw notes of interviews, and all words of guests.
    pub(super) fn withdraw_words(
        &mut self,
        author: Result<OperationAuthor, RejectReason>,
        review: ReviewId,
        member: MemberId,
        envelopes: &[EnvelopeId],
    ) -> Result<(), RejectReason> {
        let is_own = self.control.member_id_of(&self.entry.author) == Some(member);
        // Respondents take back their words also if they were removed meanwhile. A former facilitator's may be part of a result.
        if !is_own
            || self.control.members.get(&member).is_some_and(|it| it.role >= Role::Facilitator)
        {
            let author = author?;
            if !is_own {
                author.require_facilitator()?;
            }
        }
        self.review_record(review)?;
        let is_guest = self.control.members.get(&member).ok_or(RejectReason::NoSuchMember)?.guest;
        let mut withdrawn = BTreeSet::new();
        for scope in WordsScope::of_review(review) {
            if is_own || is_guest || scope == WordsScope::Confidential(review) {
                let stream = scope.of(member).id();
                withdrawn.extend(envelopes.iter().map(|it| (*it, stream)));
            }
        }
        self.control.words.withdrawn.extend(&withdrawn);
        let target = if is_own && !is_guest {
            ErasureTarget::OwnWords(member)
        } else {
            ErasureTarget::RecordedWords(member)
        };
        self.add_erasure_order(target, withdrawn);
        Ok(())
    }

    pub(super) fn erase_member(
        &mut self,
        author: OperationAuthor,
        member: MemberId,
    ) -> Result<(), RejectReason> {
        author.require_owner()?;
        let found = self.control.members.get(&member).ok_or(RejectReason::NoSuchMember)?;
        if found.removed.is_none() {
            return Err(RejectReason::StillMember);
        }
        if !self.control.words.erased.contains(&member) {
            self.control.words.erased.push(member);
        }
        self.add_erasure_order(ErasureTarget::Member(member), BTreeSet::new());
        Ok(())
    }

    pub(super) fn add_erasure_order(
        &mut self,
        target: ErasureTarget,
        withdrawn: BTreeSet<(EnvelopeId, StreamId)>,
    ) {
        let facilitators = self
            .control
            .members
            .values()
            .filter(|it| it.role >= Role::Facilitator)
            .map(|it| it.id)
            .collect();
        let order = ErasureOrder { device: self.entry.author, target, withdrawn, facilitators };
        self.control.erasure_orders.insert(self.id, order);
    }

    /// Takes back an order to destroy or erase. Content that another order covers too stays hidden.
    pub(super) fn cancel_erasure(
        &mut self,
        author: OperationAuthor,
        order: EnvelopeId,
    ) -> Result<(), RejectReason> {
        let target = self.control.erasure_orders.get(&order).map(|it| it.target);
        self.control.may_cancel(self.entry.author, author.role, order)?;
        self.control.erasure_orders.remove(&order);
        let mut others = self.control.erasure_orders.values();
        match target {
            // Another owner has cancelled it already, or it became void.
            None => {}
            Some(ErasureTarget::Assessment(id)) => {
                if let Some(destroyed) =
                    self.control.destroyed.remove(&id).map(Arc::unwrap_or_clone)
                {
                    self.control.assessments.insert(id, destroyed.assessment);
                    self.control.reviews.extend(destroyed.reviews);
                }
            }
            Some(ErasureTarget::Member(member)) => {
                let stays_erased = others.any(|it| Some(it.target) == target);
                self.control.words.erased.retain(|it| stays_erased || *it != member);
            }
            Some(ErasureTarget::OwnWords(_) | ErasureTarget::RecordedWords(_)) => {
                self.control.words.withdrawn =
                    others.flat_map(|it| &it.withdrawn).copied().collect();
            }
        }
        Ok(())
    }
}
