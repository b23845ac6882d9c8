//! Rights over assessments, reviews, names and signatures.
//!
//! They mirror the rules of the fold, so that a front end can explain a refusal before anything is
//! written.

use muster_base::ids::{MemberId, ReviewId};

use super::{Permission, refusal::Refusal};
use crate::{
    control::{
        Member, ReviewState,
        fold::RejectReason,
        op::{RenameTarget, Role, Secrecy},
    },
    snapshot::{Phase, Review, Workspace},
};

impl Workspace {
    /// Checks that questions can be assigned to `member`.
    ///
    /// # Errors
    ///
    /// - [`Refusal::AssignedStranger`] or [`RejectReason::MemberRemoved`] if they aren't a member
    /// - [`Refusal::Observer`] for an observer
    pub fn may_be_assigned(&self, member: MemberId) -> Result<(), Refusal> {
        let member = self.members.get(&member).ok_or(Refusal::AssignedStranger)?;
        if member.removed.is_some() {
            Err(RejectReason::MemberRemoved.into())
        } else if member.role == Role::Observer {
            Err(Refusal::Observer)
        } else {
            Ok(())
        }
    }

    /// Returns the members who can read, or could read, other people's answers before the reveal of
    /// a blind `review`: its facilitators and owners, also those who lost that role after it was
    /// opened. Empty for an open review.
    pub fn early_readers(&self, review: &Review) -> Vec<&Member> {
        if review.secrecy != Secrecy::Blind {
            return Vec::new();
        }
        let had_access = |it: &&Member| {
            let came_later = review.revealed.is_some_and(|revealed| it.joined > revealed);
            let had_left = it.removed.as_ref().is_some_and(|removed| removed.at < review.opened);
            let was_demoted_since = it.demoted.is_some_and(|at| at >= review.opened);
            (it.role >= Role::Facilitator || was_demoted_since) && !came_later && !had_left
        };
        self.members_by_seniority().filter(had_access).collect()
    }

    pub(super) fn check_revealable(&self, id: ReviewId) -> Result<(), Refusal> {
        let review = self.review(id)?;
        match review.state {
            ReviewState::Open => Ok(()),
            ReviewState::Revealed => Err(RejectReason::AlreadyRevealed.into()),
            ReviewState::Closed => Err(Refusal::ReviewClosed),
        }
    }

    /// Late answers can be accepted from the reveal until the closing.
    pub(super) fn check_amendable(&self, id: ReviewId) -> Result<(), Refusal> {
        let review = self.unclosed_review(id)?;
        if review.phase() == Phase::Collecting {
            return Err(RejectReason::NotRevealed.into());
        }
        Ok(())
    }

    pub(super) fn check_closed_or_removed(&self, id: ReviewId) -> Result<(), Refusal> {
        if self.removed_reviews.contains_key(&id) {
            return Ok(());
        }
        let review = self.review(id)?;
        if review.phase() == Phase::Finished {
            Ok(())
        } else {
            Err(Refusal::NotClosed { title: review.title.clone() })
        }
    }

    pub(super) fn check_correctable(&self, id: ReviewId) -> Result<(), Refusal> {
        let review = self.review(id)?;
        if review.phase() != Phase::Finished {
            Err(Refusal::NothingToCorrect)
        } else if review.sealed {
            Err(Refusal::SealedToSign)
        } else {
            Ok(())
        }
    }

    /// A review that is revealed, closed or signed takes an owner.
    pub(super) fn check_removable(&self, id: ReviewId) -> Result<(), Refusal> {
        let review = self.review(id)?;
        self.check_owner_if_ended(if self.was_signed(review) {
            ReviewState::Closed
        } else {
            review.state
        })
    }

    pub(super) fn check_restorable(&self, id: ReviewId) -> Result<(), Refusal> {
        let review = self.removed_reviews.get(&id).ok_or(Refusal::NoReview)?;
        self.check_owner_if_ended(if review.is_signed { ReviewState::Closed } else { review.state })
    }

    fn check_owner_if_ended(&self, state: ReviewState) -> Result<(), Refusal> {
        let is_allowed = state == ReviewState::Open || self.my_role() == Some(Role::Owner);
        if is_allowed { Ok(()) } else { Err(Refusal::EndedReviewNeedsOwner) }
    }

    /// Members rename themselves and their own devices. Facilitators also rename other members,
    /// assessments and reviews, and owners the workspace.
    pub(super) fn may_rename(&self, target: RenameTarget, role: Role) -> Result<(), Refusal> {
        let is_allowed = match target {
            RenameTarget::Workspace => role == Role::Owner,
            RenameTarget::Member(id) => self.me == Some(id) || role >= Role::Facilitator,
            RenameTarget::Device(id) => {
                self.own_member().is_some_and(|me| me.devices.iter().any(|it| it.device == id))
            }
            RenameTarget::Assessment(_) | RenameTarget::Scope(_) | RenameTarget::Review(_) => {
                role >= Role::Facilitator
            }
        };
        if is_allowed { Ok(()) } else { Err(Refusal::RoleTooLow(Permission::Rename(target))) }
    }

    /// Facilitators, owners and members who were asked can sign a finished review.
    pub(super) fn may_sign(&self, id: ReviewId, role: Role) -> Result<(), Refusal> {
        let review = self.review(id)?;
        let sign_off = self.sign_off(id).zip(self.me);
        let is_asked = sign_off.is_some_and(|(it, me)| it.asked.contains_key(&me));
        if !is_asked && role < Role::Facilitator {
            Err(Refusal::RoleTooLow(Permission::SignOff(id)))
        } else if review.phase() != Phase::Finished {
            Err(Refusal::NotFinished)
        } else if review.sealed {
            Err(Refusal::SealedToSign)
        } else if review.result.is_none() {
            Err(Refusal::PackNotHere)
        } else {
            self.check_fully_known(review)
        }
    }
}
