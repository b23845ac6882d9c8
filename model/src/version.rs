//! The rule for everything that this program can't read.
//!
//! Unreadable content never changes a tier silently:
//!
//! - A pack may need a newer program. Its reviews have no result, and aren't revealed, signed or closed.
//! - Anything else is invalid. Every device leaves it out and names its author, so it blocks nothing.

use std::collections::BTreeSet;

use muster_base::ids::{AssessmentId, FrameworkHash, ReviewId};

use crate::{
    edit::Edit,
    intent::Caution,
    refusal::Refusal,
    rights::Permission,
    workspace::{Review, Workspace, warning::Warning},
};

/// The parts of a workspace that need a newer program.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Compatibility {
    /// Reviews that need a newer program. They have no result and no fingerprint.
    pub newer_reviews: BTreeSet<ReviewId>,
    /// Packs that are here, but need a newer program.
    pub newer_packs: BTreeSet<FrameworkHash>,
}

/// The part of a workspace to which unreadable data belongs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnreadableScope {
    /// Operations and envelopes, whose subject is unknown.
    Workspace,
    /// Entries of a board.
    Assessment(AssessmentId),
    /// Entries of a lane.
    Review(ReviewId),
}

/// Entries of one author that this program can't read, or only in part.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unreadable {
    /// Name of the author.
    pub by: String,
    pub scope: UnreadableScope,
    pub count: usize,
}

impl Workspace {
    /// Checks that this program can compute the result of `review`.
    ///
    /// # Errors
    ///
    /// [`Refusal::NeedsNewerMuster`].
    pub fn check_readable(&self, review: ReviewId) -> Result<(), Refusal> {
        let is_newer = self.compatibility.newer_reviews.contains(&review);
        if is_newer { Err(Refusal::NeedsNewerMuster) } else { Ok(()) }
    }

    /// Returns the reason why `pack` isn't among the frameworks.
    pub fn why_no_pack(&self, pack: FrameworkHash) -> Refusal {
        let is_newer = self.compatibility.newer_packs.contains(&pack);
        if is_newer { Refusal::NeedsNewerMuster } else { Refusal::PackNotHere }
    }

    /// Returns the unreadable entries that may have been meant for `review`.
    pub fn unreadable_in(&self, review: &Review) -> Vec<&Unreadable> {
        let scopes = [
            UnreadableScope::Workspace,
            UnreadableScope::Assessment(review.assessment),
            UnreadableScope::Review(review.id),
        ];
        let mut found = Vec::new();
        for warning in &self.warnings {
            if let Warning::Unreadable(it) = warning
                && scopes.contains(&it.scope)
            {
                found.push(it);
            }
        }
        found
    }

    /// Returns cautions if `edits` reveal, sign or close a review with unreadable entries.
    pub(crate) fn unreadable_cautions(&self, edits: &[Edit]) -> Vec<Caution> {
        let review = edits.iter().find_map(|it| self.reviews.get(&it.concluded_review()?));
        let unreadable = review.map(|it| self.unreadable_in(it)).unwrap_or_default();
        unreadable.into_iter().cloned().map(Caution::Unreadable).collect()
    }

    pub(crate) fn check_readable_for(&self, permission: Permission) -> Result<(), Refusal> {
        if let Permission::Reveal(review)
        | Permission::SignOff(review)
        | Permission::CloseReview(review)
        | Permission::CorrectReview(review)
        | Permission::Assign(review)
        | Permission::Agree(review)
        | Permission::Answer(review, _) = permission
        {
            self.check_readable(review)?;
        }
        Ok(())
    }
}

impl Edit {
    /// Returns the review that the edit reveals, signs or closes.
    pub fn concluded_review(&self) -> Option<ReviewId> {
        let (Self::Reveal(review)
        | Self::CloseReview(review)
        | Self::SignOff { review, .. }
        | Self::Finish { review, .. }) = self
        else {
            return None;
        };
        Some(*review)
    }
}
