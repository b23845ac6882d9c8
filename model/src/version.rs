//! Versions of the data, and the rule for everything that this program can't read.
//!
//! Only an owner's *upgrade* raises the version of a workspace. A review has the version of the upgrades that its
//! opening had seen. So unreadable data is one of two things:
//!
//! - **Newer**: an upgrade names a version that this program lacks. The device then writes nothing, and has results only
//!   for the reviews that were closed before. A pack that can't be read has the same effect on its own reviews.
//! - **Invalid**: no upgrade allows it. Every version leaves it out, so it blocks nothing.
//!
//! Both are counted, with the name of their author.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{
    control::op::Role,
    edit::Edit,
    ids::{AssessmentId, FrameworkHash, ReviewId},
    intent::Caution,
    refusal::Refusal,
    rights::Permission,
    workspace::{Review, Workspace, warning::Warning},
};

/// The formats and the scoring that a program knows, or that data needs. The default is [`Self::FIRST`], which named
/// no version.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    /// Rises with every new operation, kind of envelope, or content of a lane or board.
    pub format: u32,
    /// Rises whenever the same inputs get another figure. Earlier reviews keep the earlier scoring.
    pub scoring: u32,
}

impl Version {
    /// Muster 0.1.0.
    pub const FIRST: Self = Self { format: 1, scoring: 1 };
    /// This program.
    pub const CURRENT: Self = Self { format: 2, scoring: 1 };

    /// Returns whether a program of this version reads data of the version `needed`.
    pub fn supports(self, needed: Self) -> bool {
        self.join(needed) == self
    }

    /// Returns the lowest version that supports both.
    #[must_use]
    pub fn join(self, other: Self) -> Self {
        Self { format: self.format.max(other.format), scoring: self.scoring.max(other.scoring) }
    }

    /// Checks that this program may write to a workspace of this version. It only writes its own formats.
    ///
    /// # Errors
    ///
    /// [`Refusal::NeedsUpgrade`] for an older version, and [`Refusal::NeedsNewerMuster`] for a newer one.
    pub fn check_writable(self) -> Result<(), Refusal> {
        if self == Self::CURRENT {
            Ok(())
        } else if Self::CURRENT.supports(self) {
            Err(Refusal::NeedsUpgrade)
        } else {
            Err(Refusal::NeedsNewerMuster)
        }
    }
}

impl Default for Version {
    fn default() -> Self {
        Self::FIRST
    }
}

/// The version of a workspace and its consequences. The default is that of a new workspace.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compatibility {
    pub version: Version,
    /// Reviews that need a newer program. They have no result and no fingerprint.
    pub newer_reviews: BTreeSet<ReviewId>,
    /// Packs that are here, but need a newer program.
    pub newer_packs: BTreeSet<FrameworkHash>,
    /// Whether a review of 0.1.0 exists. Every newcomer can read its notes once it is revealed.
    pub has_legacy_notes: bool,
}

impl Default for Compatibility {
    fn default() -> Self {
        Self {
            version: Version::CURRENT,
            newer_reviews: BTreeSet::new(),
            newer_packs: BTreeSet::new(),
            has_legacy_notes: false,
        }
    }
}

/// The part of a workspace to which unreadable data belongs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum UnreadableScope {
    /// Operations and envelopes, whose subject is unknown.
    Workspace,
    /// Entries of a board.
    Assessment(AssessmentId),
    /// Entries of a lane.
    Review(ReviewId),
}

/// Entries of one author that this program can't read, or only in part.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unreadable {
    /// Name of the author; `None` for records in a newer format, whose signature can't be verified.
    pub by: Option<String>,
    pub scope: UnreadableScope,
    pub count: usize,
    /// Whether a newer program may read them. Otherwise they are invalid.
    pub is_newer: bool,
}

impl Workspace {
    /// Checks that the version allows changes. The only device of a workspace upgrades it with its first change.
    ///
    /// # Errors
    ///
    /// Those of [`Version::check_writable`].
    pub fn check_version(&self) -> Result<(), Refusal> {
        match self.compatibility.version.check_writable() {
            Err(Refusal::NeedsUpgrade)
                if self.is_only_on_this_device() && self.my_role() == Some(Role::Owner) =>
            {
                Ok(())
            }
            checked => checked,
        }
    }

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

    pub(crate) fn check_version_for(&self, permission: Permission) -> Result<(), Refusal> {
        // The recovery code makes an owner, without whom there is no upgrade.
        if matches!(permission, Permission::Upgrade | Permission::UseRecoveryCode) {
            return Ok(());
        }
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
        self.check_version()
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
