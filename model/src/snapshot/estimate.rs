//! The first estimate: a series that begins with the short form.
//!
//! **Invariant:** it isn't signed, and no later review is compared with it. It grows into the first review by asking
//! all questions. Only 0.3.0 signed estimates.

use super::{Review, Workspace};

/// Id of the baseline that is a framework's short form.
pub const SHORT_FORM: &str = "short";

impl Review {
    /// Returns whether it asks only the short form.
    pub fn is_short_form(&self) -> bool {
        self.settings.baselines().iter().any(|it| it.as_str() == SHORT_FORM)
    }
}

impl Workspace {
    /// Returns whether `review` is a first estimate that was never finished.
    pub fn is_first_estimate(&self, review: &Review) -> bool {
        review.can_be_amended()
            && !review.is_being_corrected()
            && review.is_short_form()
            && self.review_before(review).is_none()
    }
}
