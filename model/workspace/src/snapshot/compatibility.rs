//! The rule for everything that this program can't read.
//!
//! - Unknown entries are kept and passed on in silence.
//! - Those of a current facilitator may change a result, so they block signing it. The plan is no
//!   part of a result.
//! - A pack may need a newer program. Its reviews have no result, and aren't revealed, signed or
//!   closed.

use std::collections::BTreeSet;

use muster_base::ids::{AssessmentId, FrameworkHash, ReviewId};

/// The parts of a workspace that need a newer program.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Compatibility {
    /// Reviews that need a newer program. They have no result and no fingerprint.
    pub newer_reviews: BTreeSet<ReviewId>,
    /// Packs that are here, but need a newer program.
    pub newer_packs: BTreeSet<FrameworkHash>,
    /// Unknown entries from current devices.
    pub unreadable: Vec<Unreadable>,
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
    /// Whether the author is a facilitator or owner now.
    pub is_facilitator: bool,
    pub scope: UnreadableScope,
    pub count: usize,
}

impl Compatibility {
    /// Returns the name of a facilitator whose unknown entries may have been meant for `review` of
    /// `assessment`.
    pub fn newer_facilitator(&self, assessment: AssessmentId, review: ReviewId) -> Option<&str> {
        let scopes = [
            UnreadableScope::Workspace,
            UnreadableScope::Assessment(assessment),
            UnreadableScope::Review(review),
        ];
        let found =
            self.unreadable.iter().find(|it| it.is_facilitator && scopes.contains(&it.scope))?;
        Some(&found.by)
    }
}
