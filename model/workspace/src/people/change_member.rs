//! Changing the role of a member, and removing a member.

use muster_base::ids::MemberId;

use super::change_device::ended_invitations;
use crate::{
    content::edit::Edit,
    control::{Invite, Member, op::Role},
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};

/// Gives a member another role.
///
/// # Errors
///
/// - the refusals of [`Permission::SetRole`], such as [`Refusal::FormerMember`]
/// - [`Refusal::GuestRole`] if a guest would become a facilitator or owner
/// - [`Refusal::LastOwner`] if no owner with a device would remain
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SetRole {
    /// A member who wasn't removed.
    pub member: MemberId,
    /// The role from now on. A guest can be a respondent at most.
    pub role: Role,
}

impl Intent for SetRole {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let role = self.role;
        workspace.may(Permission::SetRole(self.member))?;
        let member = workspace.present_member(self.member)?;
        if role == member.role {
            return Ok(Changeset::default());
        }
        if member.guest && role > Role::Respondent {
            return Err(Refusal::GuestRole);
        }
        let mut cautions = if role == Role::Owner {
            vec![Caution::NewOwner(member.id)]
        } else {
            workspace.keep_owner_without(|it, _| it.id == member.id)?;
            let steps_down = (workspace.me == Some(member.id)).then_some(Caution::StepDown);
            steps_down.into_iter().chain(owner_caution(workspace, member)).collect()
        };
        if member.role < Role::Facilitator && workspace.has_interview_notes_for(role) {
            cautions.push(Caution::ReadsInterviews(member.id));
        }
        let edit = Edit::SetRole { member: member.id, role };
        Ok(Changeset::new(context, vec![edit]).with_cautions(cautions))
    }
}

/// Removes a member with all their devices. The user leaves the workspace this way.
///
/// # Errors
///
/// The refusals of [`Self::permission`], such as [`Refusal::LastOwner`] or
/// [`Refusal::NothingToExclude`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RemoveMember {
    /// Their answers go on counting.
    KeepAnswers(MemberId),
    /// Their answers are taken out of the reviews that are neither signed nor closed. The member
    /// may be removed already.
    WithAnswers(MemberId),
}

impl RemoveMember {
    /// Returns the permission that the user needs.
    pub fn permission(self) -> Permission {
        match self {
            Self::KeepAnswers(member) => Permission::RemoveMember(member),
            Self::WithAnswers(member) => Permission::ExcludeAnswers(member),
        }
    }
}

impl Intent for RemoveMember {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(self.permission())?;
        let (Self::KeepAnswers(id) | Self::WithAnswers(id)) = *self;
        let member = workspace.known_member(id)?;
        let is_present = member.removed.is_none();
        let mut cautions = Vec::from_iter(is_present.then_some(Caution::Removal(id)));
        let edit = if *self == Self::WithAnswers(id) {
            cautions.push(Caution::AnswersExcluded(id));
            Edit::RemoveWithAnswers(id)
        } else {
            let can_exclude = workspace.may(Permission::ExcludeAnswers(id)).is_ok();
            cautions.push(Caution::AnswersStay { member: id, can_exclude });
            Edit::Remove(id)
        };
        if is_present {
            cautions.extend(owner_caution(workspace, member));
            let is_for_others = |it: &Invite| it.by == id && it.member != Some(id);
            cautions.extend(ended_invitations(context, is_for_others));
            cautions.extend(workspace.lacks_changes().then_some(Caution::ChangesMissing));
        }
        Ok(Changeset::new(context, vec![edit]).with_cautions(cautions))
    }
}

/// Returns the consequence of taking the role from `member`, if they are another owner.
fn owner_caution(workspace: &Workspace, member: &Member) -> Option<Caution> {
    let is_other_owner = member.role == Role::Owner && workspace.me != Some(member.id);
    is_other_owner.then_some(Caution::NewRecoveryCode)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::intent::tests::{TestWorkspace, member};

    #[test]
    fn making_or_unmaking_an_owner_needs_consent() {
        let two = TestWorkspace::new(Role::Owner).with_member("Jonas", Role::Owner);
        let mut test = two.with_member("Li", Role::Observer);
        let cautions = |it: &TestWorkspace, position, role| {
            it.prepare(&SetRole { member: member(position), role }).unwrap().cautions().to_vec()
        };
        assert_eq!(cautions(&test, 2, Role::Facilitator), []);
        assert_eq!(cautions(&test, 2, Role::Owner), [Caution::NewOwner(member(2))]);
        assert_eq!(cautions(&test, 1, Role::Observer), [Caution::NewRecoveryCode]);
        assert_eq!(cautions(&test, 0, Role::Observer), [Caution::StepDown]);
        test.0.me = Some(member(1));
        assert_eq!(cautions(&test, 0, Role::Observer), [Caution::NewRecoveryCode]);
    }

    #[test]
    fn the_last_owner_can_neither_step_down_nor_leave() {
        let it = TestWorkspace::new(Role::Owner).with_member("Jonas", Role::Facilitator);
        let step_down = SetRole { member: member(0), role: Role::Facilitator };
        assert_eq!(it.prepare(&step_down), Err(Refusal::LastOwner));
        assert_eq!(it.prepare(&RemoveMember::KeepAnswers(member(0))), Err(Refusal::LastOwner));
        assert_eq!(it.0.may_delete_copy(), Err(Refusal::LastOwner));
    }

    #[test]
    fn a_facilitator_removes_only_guests() {
        let two = TestWorkspace::new(Role::Facilitator).with_member("Jonas", Role::Owner);
        let mut it = two.with_member("Li", Role::Respondent);
        let remove = RemoveMember::KeepAnswers(member(2));
        assert_eq!(it.prepare(&remove), Err(Refusal::RoleTooLow(remove.permission())));
        it.0.members.get_mut(&member(2)).unwrap().guest = true;
        assert_eq!(it.prepare(&remove).unwrap().edits(), [Edit::Remove(member(2))]);
    }
}
