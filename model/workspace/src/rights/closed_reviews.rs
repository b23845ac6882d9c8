//! Changes that a closed review refuses, so that the window and the command line don't offer them.

use muster_base::ids::ReviewId;
use muster_scoring::answer::setting::Setting;

use crate::{
    content::edit::Edit,
    snapshot::{Phase, Review, Workspace},
};

impl Workspace {
    /// Returns the closed review whose result `edit` would change.
    ///
    /// Targets are an exception: they can still be set in a closed review, unless the framework
    /// scores against them.
    pub fn closed_review_affected(&self, edit: &Edit) -> Option<&Review> {
        let closed = |id: &ReviewId| {
            let review = self.reviews.get(id)?;
            (review.phase() == Phase::Finished).then_some(review.as_ref())
        };
        if let Edit::Answer { review, .. }
        | Edit::Agree { review, .. }
        | Edit::Assign { review, .. }
        | Edit::SetDue { review, .. }
        | Edit::Submit(review) = edit
        {
            closed(review)
        } else if let Edit::Set { review: Some(review), settings, .. } = edit {
            let affects_result = |it: &Setting| !matches!(it, Setting::Target { .. });
            let review = closed(review)?;
            let is_refused = settings.iter().any(affects_result) || self.has_frozen_targets(review);
            is_refused.then_some(review)
        } else {
            None
        }
    }

    /// Returns whether the targets of `review` can't be changed any more: it is closed, and its
    /// scores depend on them.
    pub fn has_frozen_targets(&self, review: &Review) -> bool {
        let uses_targets = self.framework_of(review).is_some_and(|it| it.counts_targets());
        review.phase() == Phase::Finished && uses_targets
    }
}
