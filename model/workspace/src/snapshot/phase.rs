//! The kind and the phase of a review. Neither needs the answers of a finished review.
//!
//! Each change of phase is an intent, which writes an operation to the control history:
//!
//! | From | Intent | To |
//! |---|---|---|
//! | | `OpenReview` | Collecting |
//! | Collecting | `Reveal` | Deciding |
//! | Deciding; Collecting, if the user may see the result | `FinishReview` | Finished |
//! | Finished | `CorrectReview` | Correcting |
//! | Correcting | `FinishReview` or `DiscardCorrection` | Finished |
//!
//! Collecting never starts again: late answers are accepted instead. Further people can sign a
//! finished review with `SignOff`, and a correction becomes a new version beside the signed one.
//! `RemoveReview` hides a review in any phase.

use super::{Review, Workspace};
use crate::control::ReviewState;

/// The source of a review's levels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReviewKind {
    /// People are asked.
    Asked,
    /// One person's first pass through the short form. It isn't signed, and grows into the first
    /// review.
    Estimate,
    /// A table of another tool.
    Imported,
}

/// A stage in a review's life.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// People answer.
    Collecting,
    /// Collecting has ended, and the group settles the result.
    Deciding,
    /// It was finished, and the group is settling a new version.
    Correcting,
    /// Its answers and decisions are fixed.
    Finished,
}

impl Review {
    /// Returns its phase.
    pub fn phase(&self) -> Phase {
        match self.state {
            ReviewState::Open => Phase::Collecting,
            ReviewState::Revealed if self.corrections.is_empty() => Phase::Deciding,
            ReviewState::Revealed => Phase::Correcting,
            ReviewState::Closed => Phase::Finished,
        }
    }

    /// Returns whether its kind is [`ReviewKind::Imported`], which needs no workspace.
    pub fn is_imported(&self) -> bool {
        self.date.is_some_and(|it| it.imported)
    }
}

impl Workspace {
    /// Returns the kind of `review`.
    pub fn kind_of(&self, review: &Review) -> ReviewKind {
        match review.phase() {
            _ if review.is_imported() => ReviewKind::Imported,
            Phase::Collecting | Phase::Deciding
                if review.is_short_form() && self.review_before(review).is_none() =>
            {
                ReviewKind::Estimate
            }
            Phase::Collecting | Phase::Deciding | Phase::Correcting | Phase::Finished => {
                ReviewKind::Asked
            }
        }
    }
}
