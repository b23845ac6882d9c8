//! Erasure of the free text that its author has replaced or deleted.
//!
//! An author can't know whether collecting has ended, so a change erases nothing by itself. A
//! respondent in a blind review orders the erasure once their device sees that the later answers
//! count. Others edit their notes until the review is finished, and each order rewrites the log, so
//! they give one order then. An order names only texts that its device wrote.

use std::collections::BTreeSet;

use muster_base::{encoding::to_postcard, ids::ReviewId, time::Timestamp};
use muster_model::{
    control::{ReviewState, fold::FoldedReview, op::ControlOp},
    snapshot::drafts::answers_in_drafts,
};

use crate::{
    replica::{Replica, WriteError, write::free_text::MAX_ERASED_AT_ONCE},
    store::StoreError,
};

/// Name of a local value that lists the reviews in which this device may still have to erase
/// replaced text. It spares reading the old reviews at each start.
const SENT_REVIEWS: &str = "sent-reviews";

impl Replica {
    /// Notes that this device has written answers in `review`, whose text may be replaced.
    pub(in crate::replica) fn expect_replaced_text(
        &mut self,
        review: ReviewId,
    ) -> Result<(), StoreError> {
        let mut reviews = self.read_set(SENT_REVIEWS)?;
        if reviews.insert(review) { self.store_sent_reviews(&reviews) } else { Ok(()) }
    }

    /// Orders the erasure of this device's texts that counted answers have replaced. Returns
    /// whether there were any.
    pub(in crate::replica) fn erase_replaced_text(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let Some(member) = self.me() else { return Ok(false) };
        let mut has_ordered = false;
        for review in self.read_set::<ReviewId>(SENT_REVIEWS)? {
            let is_due = |it: &FoldedReview| {
                it.state == ReviewState::Closed
                    || it.is_pinned() && answers_in_drafts(it.secrecy, self.my_role())
            };
            if !self.control().review(review).is_some_and(is_due) {
                continue;
            }
            self.read_review(review)?;
            self.state.views.process_pending();
            let replaced = self.read_fully(|it| it.state.views.replaced_texts(review))?;
            if replaced.due.is_empty() && !replaced.is_final {
                continue;
            }
            has_ordered |= self.in_transaction(|it| {
                // An order names envelopes, and another process may have written meanwhile.
                it.write_unsent_edits()?;
                it.state.views.process_pending();
                let replaced = it.state.views.replaced_texts(review);
                for some in replaced.due.chunks(MAX_ERASED_AT_ONCE) {
                    let envelopes = some.to_vec();
                    let order = ControlOp::WithdrawFreeText { review, member, envelopes };
                    it.write_erasure_order(order, now)?;
                }
                if replaced.is_final {
                    let mut reviews = it.read_set(SENT_REVIEWS)?;
                    reviews.remove(&review);
                    it.store_sent_reviews(&reviews)?;
                }
                Ok(!replaced.due.is_empty())
            })?;
        }
        Ok(has_ordered)
    }

    fn store_sent_reviews(&mut self, reviews: &BTreeSet<ReviewId>) -> Result<(), StoreError> {
        self.store.set_local_value(SENT_REVIEWS, &to_postcard(reviews))
    }
}
