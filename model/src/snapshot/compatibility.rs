//! The rule for everything that this program can't read.
//!
//! Unreadable content never changes a tier silently:
//!
//! - A pack may need a newer program. Its reviews have no result, and aren't revealed, signed or closed.
//! - Anything else is invalid. Every device leaves it out and names its author, so it blocks nothing.

use std::collections::BTreeSet;

use muster_base::ids::{AssessmentId, FrameworkHash, ReviewId};

use super::{Review, Workspace, warning::Warning};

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
    /// Entries of a dossier.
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
}
