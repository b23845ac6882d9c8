//! Visibility of answers: the one definition of who may see what in a review.
//!
//! A blind or strict review is *secret* until it is revealed. Closing it doesn't end that. While a review is secret,
//! two rules hold:
//!
//! - On screen, a member sees the answers that [`Visibility`] allows.
//! - Anything that can reach other people has no answers but its author's, and nothing computed from them. This covers
//!   reports, exports, site cards, agreed answers, and answers that are carried into the next review.

use crate::{
    control::{
        fold::ReviewRecord,
        op::{Role, Secrecy},
    },
    ids::MemberId,
    workspace::{Review, Workspace},
};

/// The answers of a review that a member may see.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Visibility {
    /// All answers, and they may be passed on: the review has no secrecy, or is revealed.
    Shared,
    /// All answers, but on screen only: the member is a facilitator or owner in a blind review that is still secret.
    Early,
    /// Only the member's own answers.
    OwnOnly,
}

impl Visibility {
    /// Returns the visibility for a member with `role` until the reveal. `None` stands for a device without a member.
    pub fn before_reveal(secrecy: Secrecy, role: Option<Role>) -> Self {
        match secrecy {
            Secrecy::Open => Self::Shared,
            Secrecy::Blind if role >= Some(Role::Facilitator) => Self::Early,
            Secrecy::Blind | Secrecy::Strict => Self::OwnOnly,
        }
    }

    /// Returns the visibility of a review. `reveal` is any record of its reveal, if there was one.
    fn new<T>(secrecy: Secrecy, reveal: Option<&T>, role: Option<Role>) -> Self {
        if reveal.is_some() { Self::Shared } else { Self::before_reveal(secrecy, role) }
    }
}

impl ReviewRecord {
    /// Returns the answers that a member with `role` may see.
    pub fn visibility(&self, role: Option<Role>) -> Visibility {
        Visibility::new(self.secrecy, self.reveal.as_ref(), role)
    }

    /// Returns whether this is a blind or strict review that isn't revealed. It may be closed.
    pub fn is_secret(&self) -> bool {
        self.visibility(None) != Visibility::Shared
    }
}

impl Review {
    /// Returns the answers that a member with `role` may see.
    pub fn visibility(&self, role: Option<Role>) -> Visibility {
        Visibility::new(self.secrecy, self.revealed.as_ref(), role)
    }

    /// Returns whether this is a blind or strict review that isn't revealed. It may be closed.
    pub fn is_secret(&self) -> bool {
        self.visibility(None) != Visibility::Shared
    }
}

impl Workspace {
    /// Returns the answers of `review` that this device's member may see.
    pub fn visibility(&self, review: &Review) -> Visibility {
        review.visibility(self.my_role())
    }

    /// Returns whether this device's member may put the answers of `author` in `review` into a file or another review.
    pub fn may_pass_on(&self, review: &Review, author: MemberId) -> bool {
        !review.is_secret() || self.me == Some(author)
    }
}
