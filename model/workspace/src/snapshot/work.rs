//! The one test of whether anyone has worked on a review.

use super::{Review, Workspace};
use crate::content::action::FollowUpKey;

impl Workspace {
    /// Returns whether `review` has any answer, note, comment, decision, check, finding, action or
    /// text of its own. Such a review is never replaced without being asked.
    pub fn has_work(&self, review: &Review) -> bool {
        let has_answers =
            review.lanes.values().any(|it| !it.answers.is_empty() || !it.notes.is_empty());
        let dossier = &review.dossier;
        let has_discussion = !dossier.comments.is_empty() || !dossier.unclear_lines.is_empty();
        has_answers || has_discussion || review.has_own_ratings() || self.has_work_in_series(review)
    }

    /// The plan and the settings belong to the series, so only its first review owns all of them.
    fn has_work_in_series(&self, review: &Review) -> bool {
        let is_first = self.review_before(review).is_none();
        let settings = &review.settings;
        if is_first && !(settings.judgement.is_empty() && settings.targets.is_empty()) {
            return true;
        }
        let Some(plan) = self.plans.get(&review.assessment) else { return false };
        let is_its_text = |key: &FollowUpKey| matches!(key, FollowUpKey::Summary(it) | FollowUpKey::Request(it) | FollowUpKey::Paragraph(it, _) if *it == review.id);
        if is_first {
            !plan.actions.is_empty() || !plan.follow_ups.is_empty()
        } else {
            plan.follow_ups.keys().any(is_its_text)
        }
    }
}
