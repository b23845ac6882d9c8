//! Rights: the only place that turns role, state and secrecy into yes or no. [`Workspace::may`]
//! says what the user may do now, and [`Visibility`](crate::control::Visibility) what they may see.
//!
//! A blind review is *secret* until it is revealed. Closing it doesn't end that. While a review is
//! secret, two rules hold:
//!
//! - On screen, a member sees the answers that [`Visibility`](crate::control::Visibility) allows.
//! - Anything that can reach other people has no answers but its author's, and nothing computed
//!   from them. This covers reports, exports, agreed answers, and answers that are carried into the
//!   next review.
//!
//! [`Visible`](crate::snapshot::visible::Visible) applies both rules to the snapshot that views are
//! made from.
//!
//! Secrecy hides other people's answers. Where there are none to hide, the user has the result, the
//! findings and every report without a reveal: see
//! [`is_private`](crate::snapshot::ReviewContent::is_private). Agreed answers and signatures always
//! need the reveal.

mod answers;
mod closed_reviews;
mod edits;
mod members;
mod names;
mod planning;
mod readable;
pub mod refusal;
mod reviews;

use muster_base::ids::{ActionId, AssessmentId, DeviceId, InviteId, MemberId, ReviewId};

pub use self::names::checked_name;
use self::refusal::Refusal;
use crate::{
    control::{
        fold::{DisputeState, RejectReason},
        op::{RenameTarget, Role},
    },
    snapshot::{
        Phase, Review, ReviewKind, Workspace, conflict::ConflictSubject, warning::DeviceExit,
    },
};

/// Something that a member may want to do. Front ends ask for it before they offer a control or
/// read any input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Permission {
    // Assessments and reviews.
    /// Creating an assessment, also as the successor of one with another version of its framework.
    CreateAssessment,
    /// Erasing all free text of a review that is closed or removed.
    EraseNotes(ReviewId),
    /// Opening a review of any assessment.
    OpenReview,
    /// Moving or removing the due date of a review.
    SetDue(ReviewId),
    /// Changing who answers what in a review.
    Assign(ReviewId),
    /// Revealing a review, or ending answering in one without secrecy.
    Reveal(ReviewId),
    /// Letting late answers count in a review.
    AcceptLate(ReviewId),
    /// Closing a review, revealed or not.
    CloseReview(ReviewId),
    /// Beginning the next version of a signed or closed review.
    CorrectReview(ReviewId),
    /// Replacing a review that is neither signed nor closed by one with another framework.
    ChangeFramework(ReviewId),
    /// Removing a review.
    RemoveReview(ReviewId),
    /// Bringing a removed review back.
    RestoreReview(ReviewId),
    /// Correcting a name, a title or a scope.
    Rename(RenameTarget),
    /// Asking members to sign a review off, or withdrawing the request.
    AskToSign(ReviewId),
    /// Signing the current result of a review.
    SignOff(ReviewId),
    // Answers and agreed answers.
    /// Answering in a review, or recording the answers of this guest. It includes their evidence.
    Answer(ReviewId, Option<MemberId>),
    /// Submitting the user's own answers, or those of this guest.
    Submit(ReviewId, Option<MemberId>),
    /// Withdrawing all of the user's own answers, or all of this guest.
    ClearAnswers(ReviewId, Option<MemberId>),
    /// Erasing the free text of an answer of the user, or of this guest, also in a closed review.
    WithdrawFreeText(ReviewId, Option<MemberId>),
    /// Recording or withdrawing agreed answers.
    Agree(ReviewId),
    /// Commenting on a question.
    Comment(ReviewId),
    /// Choosing between the values of a conflict in a review.
    Resolve(ReviewId, ConflictSubject),
    /// Choosing between conflicting values that aren't one member's own, such as those of an
    /// action.
    ChooseForGroup,
    /// Asking guests for their answers, and reminding members.
    Ask(ReviewId),
    /// Reading and importing the replies of guests.
    ImportReplies,
    // Members, devices and invitations.
    /// Adding a guest, or bringing a removed one back.
    AddGuest,
    /// Inviting a new member with this role.
    Invite(Role),
    /// Inviting a further device of this member, who may be the user.
    InviteDevice(MemberId),
    /// Revoking an invitation.
    RevokeInvitation(InviteId),
    /// Accepting or declining work that arrived after a removal or demotion.
    DecideWork,
    /// Accepting or refusing the request of a device to join.
    DecideRequest(DeviceId),
    /// Approving a marked device.
    ApproveDevice(DeviceId),
    /// Revoking a device. The last device of the last owner can't be revoked.
    RevokeDevice(DeviceId),
    /// Giving a member another role.
    SetRole(MemberId),
    /// Removing a member, or leaving. The last owner can't leave.
    RemoveMember(MemberId),
    /// Removing another member, unless that has happened, and taking their answers out.
    ExcludeAnswers(MemberId),
    /// Erasing another member, who may have been removed.
    Erase(MemberId),
    /// Entering the recovery code, to become an owner or to open changes that are sealed for it.
    UseRecoveryCode,
    /// Replacing the recovery code by a new one.
    ReplaceRecoveryCode,
    /// Changing how members' devices sync.
    SetSync,

    // Targets and actions.
    /// Setting targets from this review on; `None` before the first review.
    SetTargets(Option<ReviewId>),
    /// Setting baselines and facts from this review on; `None` before the first review.
    SetBaselines(Option<ReviewId>),
    /// Naming the author of reports, marking them, and giving job titles.
    Judge,
    /// Writing the summary and the findings of this review, or acting on a finding. Every member
    /// can read them, so they would disclose the answers of a secret review.
    WriteFindings(ReviewId),
    /// Adding, changing, dropping and removing actions.
    ChangePlan,
    /// Setting the status of an action to anything but dropped.
    ReportStatus(AssessmentId, ActionId),
}

impl Workspace {
    /// Checks that the user may do something now.
    ///
    /// # Errors
    ///
    /// Returns the first obstacle: this device isn't a member's, the version differs, the role is
    /// too low, or the state doesn't allow it.
    #[expect(
        clippy::too_many_lines,
        clippy::match_same_arms,
        reason = "one arm for each permission, grouped by subject"
    )]
    pub fn may(&self, permission: Permission) -> Result<(), Refusal> {
        let role = self.current_role()?;
        self.check_readable_for(permission)?;
        if !matches!(
            permission,
            Permission::Answer(..) | Permission::Submit(..) | Permission::ClearAnswers(..)
        ) {
            self.check_admitted()?;
        }
        self.check_decided()?;
        let at_least = |needed: Role| {
            if role >= needed { Ok(()) } else { Err(Refusal::RoleTooLow(permission)) }
        };
        match permission {
            // Assessments and reviews.
            Permission::CreateAssessment | Permission::OpenReview => at_least(Role::Facilitator),
            Permission::AskToSign(id) => at_least(Role::Facilitator).and(self.check_signable(id)),
            Permission::EraseNotes(id) => {
                at_least(Role::Owner).and(self.check_closed_or_removed(id))
            }
            Permission::CloseReview(id) => {
                at_least(Role::Facilitator)?;
                let review = self.unclosed_review(id)?;
                self.check_signable(id)?;
                self.check_fully_known(review)
            }
            Permission::Assign(id) | Permission::SetDue(id) => {
                at_least(Role::Facilitator).and(self.unclosed_review(id).map(drop))
            }
            Permission::Reveal(id) => at_least(Role::Facilitator).and(self.check_revealable(id)),
            Permission::AcceptLate(id) => at_least(Role::Facilitator).and(self.check_amendable(id)),
            Permission::CorrectReview(id) => {
                at_least(Role::Facilitator).and(self.check_correctable(id))
            }
            Permission::ChangeFramework(id) => {
                at_least(Role::Facilitator).and(self.check_removable(id))?;
                if self.was_signed(self.unclosed_review(id)?) {
                    Err(RejectReason::AlreadySigned.into())
                } else {
                    Ok(())
                }
            }
            Permission::RemoveReview(id) => {
                at_least(Role::Facilitator).and(self.check_removable(id))
            }
            Permission::RestoreReview(id) => {
                at_least(Role::Facilitator).and(self.check_restorable(id))
            }
            Permission::Rename(target) => self.may_rename(target, role),
            Permission::SignOff(id) => self.may_sign(id, role),
            // Answers and agreed answers.
            Permission::Answer(review, guest) => {
                at_least(if guest.is_some() { Role::Facilitator } else { Role::Respondent })?;
                self.takes_answers(review, guest)
            }
            Permission::Submit(review, guest) => self.may_submit(review, guest),
            Permission::ClearAnswers(review, guest) => self.may_change_counted(review, guest),
            Permission::WithdrawFreeText(review, guest) => {
                if let Some(guest) = guest {
                    at_least(Role::Facilitator).and(self.guest(guest))?;
                }
                self.review(review).map(drop)
            }
            Permission::Agree(review) => {
                at_least(Role::Facilitator)?;
                self.takes_agreements(review)
            }
            Permission::Comment(review) => self.review(review).map(drop),
            Permission::Resolve(review, subject) => self.may_choose(review, subject),
            Permission::ChooseForGroup | Permission::ImportReplies => at_least(Role::Facilitator),
            Permission::Ask(review) => {
                at_least(Role::Facilitator)?;
                // After the reveal, replies count once they are accepted as late.
                if self.review(review)?.phase() == Phase::Collecting {
                    Ok(())
                } else {
                    self.check_amendable(review)
                }
            }

            // Members, devices and invitations.
            Permission::AddGuest => at_least(Role::Facilitator),
            Permission::Invite(role) => self.may_invite(role),
            Permission::InviteDevice(member) => self.may_invite_device(member),
            Permission::RevokeInvitation(invite) => self.may_revoke_invitation(invite),
            Permission::DecideWork | Permission::SetSync | Permission::ReplaceRecoveryCode => {
                at_least(Role::Owner)
            }
            Permission::DecideRequest(device) => self.may_decide_request(device),
            Permission::ApproveDevice(device) => self.may_approve_device(device),
            Permission::RevokeDevice(device) => self.may_revoke_device(device),
            Permission::SetRole(member) => {
                at_least(Role::Owner).and(self.present_member(member).map(drop))
            }
            Permission::RemoveMember(member) => self.may_remove_member(member),
            Permission::ExcludeAnswers(member) => self.may_exclude_answers(member),
            Permission::Erase(member) if self.me == Some(member) => {
                Err(Refusal::RoleTooLow(permission))
            }
            Permission::Erase(member) => {
                at_least(Role::Owner).and(self.known_member(member).map(drop))
            }
            Permission::UseRecoveryCode => self.may_use_recovery_code(),

            // Targets and actions.
            Permission::SetTargets(review) => {
                at_least(Role::Facilitator).and(self.check_targets_open(review))
            }
            Permission::SetBaselines(review) => {
                at_least(Role::Facilitator).and(self.check_baselines_open(review))
            }
            Permission::Judge | Permission::ChangePlan => at_least(Role::Facilitator),
            Permission::WriteFindings(review) => {
                at_least(Role::Facilitator)?;
                if self.review(review)?.hides_answers() {
                    Err(Refusal::JudgedBeforeReveal)
                } else {
                    Ok(())
                }
            }
            Permission::ReportStatus(assessment, action) => {
                self.may_report_status(assessment, action)
            }
        }
    }

    fn check_signable(&self, id: ReviewId) -> Result<(), Refusal> {
        if self.kind_of(self.review(id)?) == ReviewKind::Estimate {
            Err(Refusal::EstimateToSign)
        } else {
            Ok(())
        }
    }

    /// Checks that the user is a member who has been accepted.
    fn check_admitted(&self) -> Result<(), Refusal> {
        self.current_role()?;
        if self.is_provisional { Err(Refusal::NotAdmitted) } else { Ok(()) }
    }

    /// Checks that no dispute between owners waits for the user's choice.
    fn check_decided(&self) -> Result<(), Refusal> {
        let is_undecided = self.dispute().is_some_and(|it| it.state == DisputeState::Undecided);
        if is_undecided { Err(Refusal::Undecided) } else { Ok(()) }
    }

    /// Returns whether the user is a facilitator or owner, also while the version of the workspace
    /// allows no change.
    pub fn is_facilitating(&self) -> bool {
        self.current_role().is_ok_and(|it| it >= Role::Facilitator)
    }

    /// Returns the user's role, or the reason why this device isn't a member's: not yet, or no
    /// longer.
    pub(crate) fn current_role(&self) -> Result<Role, Refusal> {
        match &self.device_exit {
            Some(DeviceExit::Revoked) => Err(Refusal::DeviceRevoked),
            Some(DeviceExit::Left | DeviceExit::Removed(_)) => Err(Refusal::MemberRemoved),
            None => self.my_role().ok_or(Refusal::NotAdmitted),
        }
    }

    /// Looks up a review. It may have been removed since the user chose it.
    pub(crate) fn review(&self, id: ReviewId) -> Result<&Review, Refusal> {
        self.reviews.get(&id).map(AsRef::as_ref).ok_or(Refusal::NoReview)
    }

    /// Looks up a review that isn't closed.
    pub(crate) fn unclosed_review(&self, id: ReviewId) -> Result<&Review, Refusal> {
        let review = self.review(id)?;
        if review.phase() == Phase::Finished { Err(Refusal::ReviewClosed) } else { Ok(review) }
    }
}
