//! The first estimate: a series that begins with the short form.
//!
//! **Invariant:** it isn't signed, and no later review is compared with it. It grows into the first
//! review by asking all questions, at the latest when another person gets some. Only 0.3.0 signed
//! estimates.

use std::sync::Arc;

use super::{Review, ReviewKind, Workspace};

/// Id of the baseline that is a framework's short form.
pub const SHORT_FORM: &str = "short";

impl Review {
    /// Returns whether it asks only the short form.
    pub fn is_short_form(&self) -> bool {
        self.settings.baselines().iter().any(|it| it.as_str() == SHORT_FORM)
    }
}

impl Workspace {
    /// Returns `review` with the questions that it asks once another person takes part.
    pub fn as_team_review(&self, review: &Arc<Review>) -> Arc<Review> {
        let mut review = Arc::clone(review);
        if self.kind_of(&review) == ReviewKind::Estimate {
            Arc::make_mut(&mut review).settings.baselines = None;
        }
        review
    }

    /// Returns whether `review` is a first estimate in which other people already have questions,
    /// as 0.4.0 allowed.
    pub fn is_team_estimate(&self, review: &Review) -> bool {
        self.kind_of(review) == ReviewKind::Estimate
            && (review.lanes.keys().any(|it| Some(*it) != self.me)
                || !self.invited_people(review).is_empty())
    }
}
