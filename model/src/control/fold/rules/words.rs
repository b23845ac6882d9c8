//! Rules for sharing, withdrawing and erasing words. All apply to closed and signed reviews too.

use super::{OperationAuthor, PendingOperation, RejectReason};
use crate::{
    control::op::Role,
    ids::{EnvelopeId, MemberId, ReviewId},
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
        for scope in WordsScope::of_review(review) {
            if is_own || is_guest || scope == WordsScope::Confidential(review) {
                let stream = scope.of(member).id();
                self.control.words.withdrawn.extend(envelopes.iter().map(|it| (*it, stream)));
            }
        }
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
        Ok(())
    }
}
