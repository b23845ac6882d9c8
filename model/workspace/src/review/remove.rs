//! Removing a review that was opened by mistake, and bringing it back.

use muster_base::ids::ReviewId;

use crate::{
    content::edit::Edit,
    control::ReviewState,
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{NamedItem, Refusal},
    },
    snapshot::{Phase, Workspace},
};

/// Hides a review on every device, with its answers, agreed answers and comments. Actions stay, and
/// so do targets unless the review was imported.
///
/// # Errors
///
/// The refusals of [`Permission::RemoveReview`], such as [`Refusal::EndedReviewNeedsOwner`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RemoveReview {
    /// A review in any state. Its signatures are kept, and hold again when it is restored.
    pub review: ReviewId,
}

impl Intent for RemoveReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::RemoveReview(self.review))?;
        Ok(Changeset::new(context, vec![Edit::RemoveReview(self.review)]))
    }
}

/// Brings a removed review back.
///
/// # Errors
///
/// - the refusals of [`Permission::RestoreReview`], such as [`Refusal::EndedReviewNeedsOwner`]
/// - [`Refusal::NameTaken`] if another review has taken its title, unless both are collecting
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RestoreReview {
    /// A removed review.
    pub review: ReviewId,
}

impl Workspace {
    /// Refuses to restore the removed review `id` if another one has taken its title.
    pub fn check_restored_title(&self, id: ReviewId) -> Result<(), Refusal> {
        let removed = self.removed_reviews.get(&id).ok_or(Refusal::NoReview)?;
        // Answers to a duplicate may arrive after its removal. It comes back, so that they can be
        // merged too.
        let twin = self.reviews.get(&self.replacement_of(id));
        let can_merge = removed.state == ReviewState::Open
            && twin.is_some_and(|it| it.phase() == Phase::Collecting);
        if self.has_review(removed.assessment, &removed.title) && !can_merge {
            return Err(Refusal::name_taken(NamedItem::Review, &removed.title));
        }
        Ok(())
    }
}

impl Intent for RestoreReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::RestoreReview(self.review))?;
        workspace.check_restored_title(self.review)?;
        Ok(Changeset::new(context, vec![Edit::RestoreReview(self.review)]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::op::{Role, Secrecy},
        intent::tests::{REVIEW, TestWorkspace},
    };

    #[test]
    fn removing_a_review_that_has_ended_takes_an_owner_but_no_confirmation() {
        let cautions = |role, state| {
            let test = TestWorkspace::new(role).with_review(Secrecy::Blind, state);
            test.prepare(&RemoveReview { review: REVIEW }).map(|it| it.cautions().to_vec())
        };
        assert_eq!(cautions(Role::Facilitator, ReviewState::Open), Ok(Vec::new()));
        let refused = Err(Refusal::EndedReviewNeedsOwner);
        assert_eq!(cautions(Role::Facilitator, ReviewState::Revealed), refused);
        assert_eq!(cautions(Role::Owner, ReviewState::Closed), Ok(Vec::new()));
    }
}
