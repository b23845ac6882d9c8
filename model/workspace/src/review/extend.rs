//! Going on after a review that was finished early, with more people.

use muster_base::time::Date;

use super::OpenReview;
use crate::{
    content::edit::Edit,
    intent::{Changeset, Intent, IntentContext},
    rights::refusal::Refusal,
    snapshot::{Phase, Review, Workspace},
};

/// Number of days for which the answers of a finished review are recent enough to count in the next
/// one.
const RECENT_DAYS: i64 = 30;

/// Opens the next review with the summary and the answers of the user and of guests. The finished
/// one stays signed.
///
/// # Errors
///
/// The refusals of [`OpenReview`].
#[derive(Debug, Clone)]
pub struct ExtendReview {
    /// The successor of a review that [can be extended](Workspace::can_extend).
    pub open: OpenReview,
}

impl Intent for ExtendReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let open = Box::new(self.open.checked_edit(context)?);
        Ok(Changeset::new(context, vec![Edit::ExtendReview { open }]))
    }
}

impl Workspace {
    /// Returns whether `review` is the last of its series, and was finished recently.
    pub fn can_extend(&self, review: &Review, today: Date) -> bool {
        review.phase() == Phase::Finished
            && !review.is_imported()
            && self.review_after(review).is_none()
            && today.days_since_epoch() - review.as_of.days_since_epoch() <= RECENT_DAYS
    }
}
