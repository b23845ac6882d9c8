//! Correcting a review after it was finished.

use muster_base::ids::ReviewId;

use crate::{
    content::edit::Edit,
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LONGEST_NAME, LimitedText, Refusal},
    },
    snapshot::Phase,
};

/// Begins the next version of a review. It keeps the answers, the day and the place in the series,
/// and has to be signed again.
///
/// # Errors
///
/// - the refusals of [`Permission::CorrectReview`], such as [`Refusal::NothingToCorrect`]
/// - [`Refusal::CorrectionWithoutReason`] or [`Refusal::TooLong`] for the reason
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CorrectReview {
    /// A finished review.
    pub review: ReviewId,
    /// One line that reports show. It can't be erased.
    pub reason: String,
}

impl Intent for CorrectReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::CorrectReview(self.review))?;
        let review = workspace.review(self.review)?;
        let reason = self.reason.split_whitespace().collect::<Vec<_>>().join(" ");
        if !reason.contains(char::is_alphanumeric) {
            return Err(Refusal::CorrectionWithoutReason);
        }
        LimitedText::CorrectionReason.check_length(&reason, LONGEST_NAME)?;
        let edits = vec![Edit::CorrectReview { review: review.id, reason }];
        let later = workspace.review_after(review).map(|it| Caution::LaterReview(it.title.clone()));
        let late = review.dossier.late.len();
        let late = (late > 0).then_some(Caution::CountsLateDecisions(late));
        Ok(Changeset::new(context, edits).with_cautions(later).with_cautions(late))
    }
}

/// Gives up a correction, so that the version before it counts again.
///
/// # Errors
///
/// [`Refusal::NothingToDiscard`], and the refusals of [`Permission::OpenReview`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DiscardCorrection(pub ReviewId);

impl Intent for DiscardCorrection {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::OpenReview)?;
        if context.workspace.review(self.0)?.phase() != Phase::Correcting {
            return Err(Refusal::NothingToDiscard);
        }
        Ok(Changeset::new(context, vec![Edit::DiscardCorrection(self.0)])
            .with_cautions([Caution::DiscardsCorrection]))
    }
}
