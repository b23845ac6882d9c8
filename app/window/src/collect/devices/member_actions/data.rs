//! Actions on members and devices: the rights they need, and the texts of their dialogs.

use muster_model::{
    control::op::DeviceCard,
    ids::{DeviceId, InviteId, MemberId},
    rights::Permission,
    time::Timestamp,
    workspace::{Member, Workspace},
};
use muster_sync::node::state::SyncedWorkspace;
use muster_view::text::{advice::RemovedAuthor, folder, i18n::tr, labels};

/// An action on a member, a device, an invitation or the recovery code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemberAction {
    /// Changes the role of a member.
    ChangeRole(MemberId),
    /// Removes a member. The user leaves the workspace this way.
    Remove(MemberId),
    /// Removes a member, unless that has happened, and takes their answers out of the reviews that can still change.
    RemoveWithAnswers(MemberId),
    /// Revokes a device.
    RevokeDevice(DeviceId),
    /// Invites a member who lost their devices, under the same identity.
    InviteBack(MemberId),
    /// Makes a revoked invitation valid again.
    RenewInvitation(InviteId),
    /// Makes the user an owner with the recovery code, and opens what is sealed for the code.
    BecomeOwner,
    /// Replaces the recovery code by a new one.
    ReplaceCode,
}

/// Texts of the dialog that confirms an action, besides the cautions of its plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberDialogTexts {
    /// Title of the dialog.
    pub title: String,
    /// Consequences, a sentence each.
    pub consequences: Vec<String>,
    /// Warning; may be empty.
    pub warning: String,
    /// Sentence that says whether and how the action can be undone.
    pub undo: &'static str,
    /// Label of the button that confirms.
    pub button: &'static str,
}

impl MemberAction {
    /// Returns the label of the button that offers the action.
    pub fn label(self, workspace: &Workspace) -> &'static str {
        match self {
            Self::ChangeRole(_) => tr!("people-deed-role"),
            Self::Remove(member) if Some(member) == workspace.me => tr!("people-deed-leave"),
            Self::Remove(_) => tr!("people-deed-remove"),
            Self::RemoveWithAnswers(member)
                if workspace.members.get(&member).is_some_and(|it| it.removed.is_some()) =>
            {
                tr!("people-deed-exclude-only")
            }
            Self::RemoveWithAnswers(_) => tr!("people-deed-exclude"),
            Self::RevokeDevice(_) => tr!("people-deed-revoke"),
            Self::InviteBack(_) => tr!("people-deed-back"),
            Self::RenewInvitation(_) => tr!("people-deed-renew"),
            Self::BecomeOwner => tr!("people-deed-recover"),
            Self::ReplaceCode => tr!("people-deed-replace-code"),
        }
    }

    /// Returns the permission that the action needs.
    pub fn permission(self) -> Permission {
        match self {
            Self::ChangeRole(member) => Permission::SetRole(member),
            Self::Remove(member) => Permission::RemoveMember(member),
            Self::RemoveWithAnswers(member) => Permission::ExcludeAnswers(member),
            Self::RevokeDevice(device) => Permission::RevokeDevice(device),
            Self::InviteBack(member) => Permission::InviteDevice(member),
            Self::RenewInvitation(_) => Permission::RenewInvitation,
            Self::BecomeOwner => Permission::UseRecoveryCode,
            Self::ReplaceCode => Permission::ReplaceRecoveryCode,
        }
    }

    /// Returns the texts of the dialog that confirms the action; `None` if the action has become pointless.
    pub fn dialog_texts(self, workspace: &Workspace, now: Timestamp) -> Option<MemberDialogTexts> {
        match self {
            Self::ChangeRole(member) => role_texts(workspace, workspace.members.get(&member)?),
            Self::Remove(member) => removal_texts(workspace, workspace.members.get(&member)?),
            Self::RevokeDevice(device) => {
                let (member, card) = workspace.device_of_member(device)?;
                Some(revocation_texts(workspace, member, card))
            }
            Self::RemoveWithAnswers(member) => {
                exclusion_texts(workspace, workspace.members.get(&member)?)
            }
            Self::InviteBack(member) => Some(reinvite_texts(workspace.members.get(&member)?)),
            Self::RenewInvitation(invite) => renewal_texts(workspace, invite, now),
            Self::BecomeOwner if workspace.needs_recovery_code() => Some(reopening_texts()),
            Self::BecomeOwner => workspace.may(self.permission()).is_ok().then(recovery_texts),
            Self::ReplaceCode => Some(replace_code_texts()),
        }
    }

    /// Returns the reminder to withdraw access to the shared folder, if the action removes a colleague or a device.
    pub fn folder_warning(self, synced: &SyncedWorkspace) -> Option<String> {
        let workspace = &synced.workspace;
        let removed = match (self, self.removed_author(synced)?) {
            (Self::RevokeDevice(device), _) => labels::device_name(workspace, Some(device)),
            (
                Self::Remove(member) | Self::RemoveWithAnswers(member),
                RemovedAuthor::Member(name),
            ) if !workspace.is_guest(member) => name.to_owned(),
            (_, _) => return None,
        };
        folder::advise_withdrawing_access(&synced.sync, &removed)
    }

    /// Returns the author whose changes the action cuts off, if it removes a member or a device.
    pub fn removed_author(self, synced: &SyncedWorkspace) -> Option<RemovedAuthor<'_>> {
        match self {
            Self::Remove(member) | Self::RemoveWithAnswers(member) => {
                let member =
                    synced.workspace.members.get(&member).filter(|it| it.removed.is_none())?;
                let is_me = synced.workspace.me == Some(member.id);
                Some(if is_me { RemovedAuthor::Me } else { RemovedAuthor::Member(&member.name) })
            }
            Self::RevokeDevice(_) => Some(RemovedAuthor::Device),
            Self::ChangeRole(_)
            | Self::InviteBack(_)
            | Self::RenewInvitation(_)
            | Self::BecomeOwner
            | Self::ReplaceCode => None,
        }
    }
}

fn role_texts(workspace: &Workspace, member: &Member) -> Option<MemberDialogTexts> {
    if member.removed.is_some() {
        return None;
    }
    let is_me = Some(member.id) == workspace.me;
    Some(MemberDialogTexts {
        title: if is_me {
            tr!("people-role-title-me").to_owned()
        } else {
            tr!("people-role-title", name = &member.name)
        },
        consequences: vec![tr!("people-role-follows").to_owned()],
        warning: String::new(),
        undo: if is_me { tr!("people-role-undo-me") } else { tr!("people-role-undo") },
        button: tr!("people-role-button"),
    })
}

/// Returns the texts for a step that can't be undone, and whose consequences are all in the cautions of its plan.
fn final_texts(title: String, button: &'static str) -> MemberDialogTexts {
    MemberDialogTexts {
        title,
        consequences: Vec::new(),
        warning: String::new(),
        undo: tr!("people-for-good"),
        button,
    }
}

fn removal_texts(workspace: &Workspace, member: &Member) -> Option<MemberDialogTexts> {
    if member.removed.is_some() {
        return None;
    }
    Some(if Some(member.id) == workspace.me {
        final_texts(tr!("people-leave-title", name = &workspace.name), tr!("people-leave-button"))
    } else {
        final_texts(tr!("people-remove-title", name = &member.name), tr!("people-remove-button"))
    })
}

fn exclusion_texts(workspace: &Workspace, member: &Member) -> Option<MemberDialogTexts> {
    let action = MemberAction::RemoveWithAnswers(member.id);
    workspace.may(action.permission()).ok()?;
    let title = match member.removed {
        None => tr!("people-remove-title", name = &member.name),
        Some(_) => tr!("people-exclude-title", name = &member.name),
    };
    Some(final_texts(title, action.label(workspace)))
}

fn revocation_texts(
    workspace: &Workspace,
    member: &Member,
    card: &DeviceCard,
) -> MemberDialogTexts {
    let title = if Some(member.id) == workspace.me {
        tr!("people-revoke-title-me", device = &card.name)
    } else {
        tr!("people-revoke-title", device = &card.name, name = &member.name)
    };
    final_texts(title, tr!("people-revoke-button"))
}

fn reinvite_texts(member: &Member) -> MemberDialogTexts {
    let name = &member.name;
    let (title, mut consequences) = if member.guest {
        (
            tr!("people-take-over-title", name = name),
            vec![tr!("people-take-over-means", name = name)],
        )
    } else {
        let means =
            vec![tr!("people-back-means", name = name), tr!("people-back-marked", name = name)];
        (tr!("people-back-title", name = name), means)
    };
    consequences
        .extend([tr!("people-back-words", name = name), tr!("people-back-once").to_owned()]);
    let warning = match member.devices.len() {
        n if n == 0 || member.guest => String::new(),
        n => tr!("people-back-warning", name = name, n = n),
    };
    let (undo, button) = (tr!("people-back-undo"), tr!("people-back-button"));
    MemberDialogTexts { title, consequences, warning, undo, button }
}

fn renewal_texts(
    workspace: &Workspace,
    invite: InviteId,
    now: Timestamp,
) -> Option<MemberDialogTexts> {
    let invite = workspace.invites.get(&invite).filter(|it| it.is_renewable(now))?;
    let (role, n) = (labels::role_within(invite.role), invite.uses_left);
    Some(MemberDialogTexts {
        title: tr!("people-renew-title").to_owned(),
        consequences: vec![
            tr!(
                "people-renew-means",
                role = role,
                n = n,
                until = labels::format_moment(invite.expires)
            ),
            tr!("people-renew-in-your-name").to_owned(),
        ],
        warning: tr!("people-renew-warning").to_owned(),
        undo: tr!("people-renew-undo"),
        button: tr!("people-renew-button"),
    })
}

fn recovery_texts() -> MemberDialogTexts {
    MemberDialogTexts {
        title: tr!("people-recover-title").to_owned(),
        consequences: vec![
            tr!("people-recover-code").to_owned(),
            tr!("people-recover-means").to_owned(),
        ],
        warning: String::new(),
        undo: tr!("people-recover-undo"),
        button: tr!("people-recover-button"),
    }
}

fn reopening_texts() -> MemberDialogTexts {
    MemberDialogTexts {
        title: tr!("people-reopen-title").to_owned(),
        consequences: vec![format!("{}.", tr!("explain-warning-needs-recovery-code"))],
        warning: String::new(),
        undo: tr!("people-reopen-undo"),
        button: tr!("people-reopen-button"),
    }
}

fn replace_code_texts() -> MemberDialogTexts {
    let consequences = [tr!("people-replace-code-means"), tr!("people-replace-code-once")];
    let texts =
        final_texts(tr!("people-replace-code-title").to_owned(), tr!("people-replace-code-button"));
    MemberDialogTexts { consequences: consequences.map(str::to_owned).into(), ..texts }
}
