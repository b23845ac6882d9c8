//! The answers that a role may see while a review is secret.

use muster_base::ids::MemberId;

use super::{Review, Workspace};
use crate::control::{
    Visibility,
    op::{Role, Secrecy},
};

impl Review {
    /// Returns the answers that a member with `role` may see.
    pub(crate) fn visibility(&self, role: Option<Role>) -> Visibility {
        Visibility::new(self.secrecy, self.revealed.as_ref(), role)
    }

    /// Returns whether this is a blind review that isn't revealed. It may be closed.
    pub fn is_secret(&self) -> bool {
        self.visibility(None) != Visibility::Shared
    }

    /// Returns the secrecy of an answer that is given now. After the reveal there is none.
    pub fn current_secrecy(&self) -> Secrecy {
        if self.is_secret() { self.secrecy } else { Secrecy::Open }
    }

    /// Returns whether the answers, and all that is computed from them, must not be passed on: the
    /// review is secret, and not [private](Self::is_private).
    pub(crate) fn hides_answers(&self) -> bool {
        self.is_secret() && !self.is_private
    }
}

impl Workspace {
    /// Returns the answers of `review` that this device's member may see.
    pub(crate) fn visibility(&self, review: &Review) -> Visibility {
        review.visibility(self.my_role())
    }

    /// Returns whether this device's member may see the result of `review`, at least on screen.
    pub(crate) fn shows_result(&self, review: &Review) -> bool {
        review.withheld.is_none()
            && (!review.hides_answers() || self.visibility(review) != Visibility::OwnOnly)
    }

    /// Returns whether this device's member may put the answers of `author` in `review` into a file
    /// or another review.
    pub(crate) fn may_pass_on(&self, review: &Review, author: MemberId) -> bool {
        !review.hides_answers() || self.me == Some(author)
    }
}
