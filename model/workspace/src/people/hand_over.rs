//! Handing a workspace over, and colleagues who come back with a new laptop.

use muster_base::{
    ids::{DeviceId, MemberId},
    names::is_same_name,
};

use super::SetRole;
use crate::{
    content::edit::Edit,
    control::{Member, op::Role},
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};

/// Makes another person an owner: a deputy, or the user's successor.
///
/// The user stays an owner, so that nothing is lost if the change never arrives. A member gets no
/// recovery code: their own device makes one when they remove the user.
///
/// # Errors
///
/// The refusals of [`Permission::ReplaceRecoveryCode`] and of [`SetRole`], and
/// [`Refusal::LateWorkWaits`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MakeOwner {
    /// `None` for a person who isn't a member. They get a bundle and a new code, which opens no
    /// earlier copy.
    pub to: Option<MemberId>,
    /// Whether the interview notes are erased first.
    pub erases_notes: bool,
}

impl MakeOwner {
    /// Returns the default: interview notes stay within the team, but don't go to an outsider.
    pub fn new(to: Option<MemberId>) -> Self {
        Self { to, erases_notes: to.is_none() }
    }
}

impl Intent for MakeOwner {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::ReplaceRecoveryCode)?;
        if self.erases_notes && context.workspace.late_work().next().is_some() {
            return Err(Refusal::LateWorkWaits);
        }
        let mut edits = Vec::from_iter(self.erases_notes.then_some(Edit::EraseInterviews));
        let of_notes =
            if self.erases_notes { Caution::ErasesInterviews } else { Caution::PassesOnInterviews };
        let mut cautions = Vec::from_iter(
            context.workspace.has_interview_notes_for(Role::Owner).then_some(of_notes),
        );
        match self.to {
            Some(member)
                if (SetRole { member, role: Role::Owner }).prepare(context)?.is_empty() => {}
            Some(member) => {
                edits.push(Edit::SetRole { member, role: Role::Owner });
                cautions.push(Caution::NewOwner(member));
            }
            None => {
                edits.push(Edit::ReplaceRecoveryCode);
                cautions.push(Caution::CodeForSuccessor);
            }
        }
        Ok(Changeset::new(context, edits).with_cautions(cautions))
    }
}

impl Workspace {
    /// Returns the current member under whose name `device` asks to join as a new person, if there
    /// is exactly one.
    pub fn namesake_of_requester(&self, device: DeviceId) -> Option<MemberId> {
        let request = self.requests.get(&device)?;
        self.invites.get(&request.invite).filter(|it| it.member.is_none())?;
        let mut same = self
            .members
            .values()
            .filter(|it| it.removed.is_none() && is_same_name(&it.name, &request.name));
        same.next().filter(|_| same.next().is_none()).map(|it| it.id)
    }

    /// Returns the current owners.
    pub fn owners(&self) -> impl Iterator<Item = &Member> {
        self.members.values().filter(|it| it.role == Role::Owner && it.removed.is_none())
    }
}
