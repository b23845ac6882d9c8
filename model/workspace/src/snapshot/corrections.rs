//! Corrections of finished reviews, and their effect on the rest of the series.

use muster_base::ids::AssessmentId;

use super::{Review, Workspace};

impl Review {
    /// Returns the number of the current version, from 1.
    pub fn version(&self) -> usize {
        self.corrections.len().saturating_add(1)
    }
}

impl Workspace {
    /// Returns whether any version of `review` has a signature.
    pub fn was_signed(&self, review: &Review) -> bool {
        self.sign_off(review.id).is_some_and(|it| it.all_signatures().next().is_some())
    }

    /// Returns the numbers of the earlier versions of `review` that have a valid signature, in
    /// ascending order.
    pub fn earlier_versions(&self, review: &Review) -> Vec<usize> {
        (1..review.version()).filter(|it| self.signed_version(review, *it).is_some()).collect()
    }

    /// Returns one of the [earlier versions](Self::earlier_versions) of `review`, as it was signed.
    pub fn signed_version(&self, review: &Review, version: usize) -> Option<&Review> {
        let signatures = self.sign_off(review.id)?.earlier.get(version.checked_sub(1)?)?;
        signatures.iter().find_map(|it| it.review.as_deref())
    }

    /// Returns the review that follows `review` in its series.
    pub fn review_after(&self, review: &Review) -> Option<&Review> {
        let later =
            self.reviews.values().map(AsRef::as_ref).filter(|it| it.ordinal > review.ordinal);
        later.filter(|it| self.is_in_series(review, it.assessment)).min_by_key(|it| it.ordinal)
    }

    /// Returns whether a review before `review` in its series was corrected, or removed although it
    /// was signed.
    pub fn follows_correction(&self, review: &Review) -> bool {
        let corrected = self.reviews.values().filter(|it| !it.corrections.is_empty());
        let removed = self.removed_reviews.values().filter(|it| it.is_signed);
        corrected
            .map(|it| (it.ordinal, it.assessment))
            .chain(removed.map(|it| (it.ordinal, it.assessment)))
            .any(|(ordinal, of)| ordinal < review.ordinal && self.is_in_series(review, of))
    }

    /// Returns whether `assessment` has had reviews, and all of them were removed.
    pub fn is_abandoned(&self, assessment: AssessmentId) -> bool {
        self.removed_reviews.values().any(|it| it.assessment == assessment)
            && self.reviews.values().all(|it| !self.is_in_series(it, assessment))
    }

    pub(super) fn is_in_series(&self, review: &Review, assessment: AssessmentId) -> bool {
        let both = self.assessments.get(&review.assessment).zip(self.assessments.get(&assessment));
        both.is_some_and(|(one, other)| self.is_same_series(one, other))
    }
}
