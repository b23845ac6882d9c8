//! Rules for withdrawing and erasing free text. All apply to closed and signed reviews too.

use muster_base::ids::{DeviceId, EnvelopeId, MemberId, ReviewId};

use super::{OperationAuthor, PendingOperation, RejectReason};
use crate::control::{
    fold::{ErasureOrder, WithdrawnTexts},
    op::Role,
};

impl PendingOperation<'_> {
    /// Owners withdraw anyone's free text, and other members what they wrote or recorded.
    pub(super) fn withdraw_free_text(
        &mut self,
        author: Result<OperationAuthor, RejectReason>,
        review: ReviewId,
        member: MemberId,
        envelopes: &[EnvelopeId],
    ) -> Result<(), RejectReason> {
        let is_own = self.control.member_id_of(&self.entry.author) == Some(member);
        // Respondents take back their free text also if they were removed meanwhile. A former
        // facilitator's may be part of a result.
        let is_respondent = self
            .control
            .members
            .get(&member)
            .is_some_and(|it| it.role < Role::Facilitator && !it.guest);
        let role = match author {
            Ok(author) => author.role,
            Err(RejectReason::AuthorRemoved) if is_own && is_respondent => Role::Respondent,
            Err(reason) => return Err(reason),
        };
        if !is_own && role < Role::Facilitator {
            return Err(RejectReason::NotFacilitator);
        }
        self.folded_review(review)?;
        self.control.members.get(&member).ok_or(RejectReason::NoSuchMember)?;
        let authors = if role == Role::Owner {
            vec![None]
        } else {
            self.control
                .devices_written_with(self.entry.author, member)
                .into_iter()
                .map(Some)
                .collect()
        };
        self.withdraw_texts(envelopes, &authors);
        Ok(())
    }

    pub(super) fn erase_notes(
        &mut self,
        author: OperationAuthor,
        review: ReviewId,
        envelopes: &[EnvelopeId],
    ) -> Result<(), RejectReason> {
        author.require_owner()?;
        self.folded_review(review)?;
        self.control.erasure.erased_reviews.insert(review);
        self.withdraw_texts(envelopes, &[None]);
        Ok(())
    }

    /// Withdraws those of `envelopes` that one of `authors` wrote. `None` stands for any device.
    fn withdraw_texts(&mut self, envelopes: &[EnvelopeId], authors: &[Option<DeviceId>]) {
        let entries = envelopes.iter().flat_map(|id| authors.iter().map(|it| (*id, *it)));
        let texts = WithdrawnTexts(entries.collect());
        self.control.erasure.withdrawn.add(&texts);
        self.control.erasure_orders.insert(self.id, ErasureOrder::Texts(texts));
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
        if !self.control.erasure.erased.contains(&member) {
            self.control.erasure.erased.push(member);
        }
        self.control.erasure_orders.insert(self.id, ErasureOrder::Member(member));
        Ok(())
    }
}
