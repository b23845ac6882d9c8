//! Refusals for reviews and frameworks that need a newer program.

use muster_base::ids::{FrameworkHash, ReviewId};

use super::{Permission, refusal::Refusal};
use crate::snapshot::{Review, Workspace};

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

    /// Checks that this program knows every entry that may change the result of `review`.
    ///
    /// # Errors
    ///
    /// [`Refusal::UpdateToSign`].
    pub fn check_fully_known(&self, review: &Review) -> Result<(), Refusal> {
        match self.compatibility.newer_facilitator(review.assessment, review.id) {
            Some(name) => Err(Refusal::UpdateToSign { by: name.to_owned() }),
            None => Ok(()),
        }
    }

    /// Returns the reason why `pack` isn't among the frameworks.
    pub fn why_no_pack(&self, pack: FrameworkHash) -> Refusal {
        let is_newer = self.compatibility.newer_packs.contains(&pack);
        if is_newer { Refusal::NeedsNewerMuster } else { Refusal::PackNotHere }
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
