//! The permissions that an edit needs when it is written.

use muster_scoring::answer::setting::Setting;

use super::{Permission, refusal::Refusal};
use crate::{
    content::{
        action::{ActionEntry, ActionState},
        edit::{Edit, GuestEdit},
        free_text::FreeTextEdit,
    },
    snapshot::{Workspace, conflict::ConflictSubject},
};

impl Workspace {
    /// Checks that the user may write `edit` now. The transaction calls it, because an intent may
    /// have been prepared from an older snapshot.
    ///
    /// # Errors
    ///
    /// Those of [`Workspace::may`].
    pub fn may_write(&self, edit: &Edit) -> Result<(), Refusal> {
        // The choice of a side decides whether this device is a member's.
        if matches!(edit, Edit::ChooseSide(_)) {
            return Ok(());
        }
        if let Some(review) = edit.concluded_review() {
            self.check_readable(review)?;
        }
        let permissions = self.permissions_for(edit);
        if permissions.is_empty() {
            return self.check_admitted().and_then(|()| self.check_decided());
        }
        permissions.into_iter().try_for_each(|it| self.may(it))
    }

    /// Returns the permissions that `edit` needs. An operation of the control history has none: the
    /// writer tries it with the fold, as every receiver does.
    #[expect(clippy::too_many_lines, reason = "one arm for each edit")]
    pub fn permissions_for(&self, edit: &Edit) -> Vec<Permission> {
        match edit {
            Edit::Answer { review, .. } | Edit::Submit(review) => {
                vec![Permission::Answer(*review, None)]
            }
            Edit::Guest(edit) => permissions_for_guest(edit),
            Edit::FreeText(FreeTextEdit::Note { review, member, .. }) => {
                let guest = (self.me != Some(*member)).then_some(*member);
                vec![Permission::Answer(*review, guest)]
            }
            Edit::FreeText(FreeTextEdit::Erase(member)) => vec![Permission::Erase(*member)],
            Edit::FreeText(FreeTextEdit::Unclear(_)) => vec![Permission::ImportReplies],
            Edit::Agree { review, agreed } if agreed.iter().all(|(_, it)| it.is_none()) => {
                vec![Permission::Resolve(*review, ConflictSubject::Agreed)]
            }
            Edit::Agree { review, .. } => vec![Permission::Agree(*review)],
            Edit::Comment { review, .. } => vec![Permission::Comment(*review)],
            Edit::Set { review, settings, .. } => {
                if settings.iter().all(|it| matches!(it, Setting::Target { .. })) {
                    vec![Permission::SetTargets(*review)]
                } else {
                    vec![Permission::SetBaselines(*review)]
                }
            }
            Edit::Plan { assessment, entries } => {
                let needed = entries.iter().map(|(action, entry)| {
                    if let ActionEntry::Status(state) = entry
                        && !matches!(state, ActionState::Dropped(_))
                    {
                        Permission::ReportStatus(*assessment, *action)
                    } else {
                        Permission::ChangePlan
                    }
                });
                needed.collect()
            }
            // For a guest it is the guest's own operation, so the fold doesn't see the user's role.
            Edit::AcceptLate { review, .. } => vec![Permission::AcceptLate(*review)],
            Edit::FollowUp { .. } => vec![Permission::ChangePlan],
            Edit::CommentAction { .. }
            | Edit::FreeText(FreeTextEdit::Withdraw { .. } | FreeTextEdit::EraseNotes(_))
            | Edit::Invite { .. }
            | Edit::RevokeInvite(_)
            | Edit::Accept(_)
            | Edit::Refuse(_)
            | Edit::CreateAssessment { .. }
            | Edit::Migrate { .. }
            | Edit::OpenReview { .. }
            | Edit::OpenFirstReview { .. }
            | Edit::OpenWithQuestions { .. }
            | Edit::OpenPastReview { .. }
            | Edit::ExtendReview { .. }
            | Edit::Assign { .. }
            | Edit::Reveal(_)
            | Edit::CloseReview(_)
            | Edit::Rename { .. }
            | Edit::SetDue { .. }
            | Edit::CorrectReview { .. }
            | Edit::DiscardCorrection(_)
            | Edit::RemoveReview(_)
            | Edit::RestoreReview(_)
            | Edit::SetRole { .. }
            | Edit::Remove(_)
            | Edit::RemoveWithAnswers(_)
            | Edit::RevokeDevice(_)
            | Edit::ApproveDevice(_)
            | Edit::EraseInterviews
            | Edit::ReplaceRecoveryCode
            | Edit::DecideWork { .. }
            | Edit::ChooseSide(_)
            | Edit::AskToSign { .. }
            | Edit::SignOff { .. }
            | Edit::Finish { .. } => Vec::new(),
        }
    }
}

fn permissions_for_guest(edit: &GuestEdit) -> Vec<Permission> {
    match edit {
        GuestEdit::Add { .. } | GuestEdit::Remove { .. } | GuestEdit::SetRoute { .. } => {
            vec![Permission::AddGuest]
        }
        GuestEdit::Answer { guest, review, .. } | GuestEdit::Submit { guest, review } => {
            vec![Permission::Answer(*review, Some(*guest))]
        }
        GuestEdit::AssignByName { review, .. } => vec![Permission::Assign(*review)],
        GuestEdit::SetJobTitle { .. } => vec![Permission::Judge],
        // The guest may be added in the same transaction.
        GuestEdit::AnswerByName { review, .. } => {
            vec![Permission::ImportReplies, Permission::Answer(*review, None)]
        }
    }
}
