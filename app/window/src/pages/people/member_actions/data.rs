//! Actions on members and devices: the rights they need, their consequences, and warnings.
//!
//! **Invariant:** an action that the control history would refuse is disabled, with the reason beside it.

use muster_model::{
    control::op::{DeviceCard, Role},
    edit::Edit,
    ids::{DeviceId, InviteId, MemberId, WorkspaceId},
    time::Timestamp,
    workspace::{Member, Workspace, warning::Warning},
};
use muster_sync::node::state::SyncedWorkspace;
use muster_view::{
    review::participation::{sealed_answers_warning, senior_owner_warning},
    text::{advice::RemovedAuthor, i18n::tr, labels, remarks},
};

use crate::{
    bridge::requests::{InviteBack, ReplaceRecoveryCode},
    pages::rights,
};

/// Validity of a ticket for a member who lost their devices: a week.
const WEEK_MS: u64 = 7 * 24 * 3_600_000;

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

/// Request to the node for an action.
#[derive(Debug)]
pub enum MemberRequest {
    /// Edits the workspace.
    Edit(Edit),
    /// Creates a ticket.
    Ticket(InviteBack),
    /// Creates a recovery code.
    Code(ReplaceRecoveryCode),
}

/// Texts of the dialog that confirms an action.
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

fn irreversible() -> &'static str {
    tr!("people-for-good")
}

impl MemberAction {
    /// Returns the label of the button that offers the action.
    pub fn label(self, workspace: &Workspace) -> &'static str {
        match self {
            Self::ChangeRole(_) => tr!("people-deed-role"),
            Self::Remove(member) if Some(member) == workspace.me => tr!("people-deed-leave"),
            Self::Remove(_) => tr!("people-deed-remove"),
            Self::RemoveWithAnswers(member) if removed_reason(workspace, member).is_some() => {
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

    /// Returns the reason why the user can't take the action, if so.
    pub fn why_not(self, workspace: &Workspace) -> Option<&'static str> {
        let Some(me) = workspace.me else { return rights::why_outside(workspace) };
        let is_owner = workspace.my_role() == Some(Role::Owner);
        let not_owner = (!is_owner).then_some(tr!("people-only-owner"));
        // Facilitators may remove and invite guests without being owners.
        let may_manage_guest =
            |member| workspace.my_role() == Some(Role::Facilitator) && workspace.is_guest(member);
        match self {
            Self::ChangeRole(member) => not_owner.or_else(|| removed_reason(workspace, member)),
            Self::Remove(member) => {
                let last_owner = why_owner_needed(workspace, |it, _| it.id == member);
                let no_right =
                    if member == me || may_manage_guest(member) { None } else { not_owner };
                no_right.or_else(|| removed_reason(workspace, member)).or(last_owner)
            }
            Self::RevokeDevice(device) => {
                let member = member_of_device(workspace, device).map(|(it, _)| it.id);
                let no_right = if member == Some(me) { None } else { not_owner };
                no_right.or_else(|| why_owner_needed(workspace, |_, it| it.device == device))
            }
            Self::InviteBack(member) | Self::RemoveWithAnswers(member)
                if may_manage_guest(member) =>
            {
                None
            }
            Self::InviteBack(_)
            | Self::RemoveWithAnswers(_)
            | Self::RenewInvitation(_)
            | Self::ReplaceCode => not_owner,
            Self::BecomeOwner => {
                (is_owner && !needs_code(workspace)).then_some(tr!("people-owner-already"))
            }
        }
    }

    /// Returns the texts of the dialog that confirms the action; `None` if the action has become pointless.
    pub fn dialog_texts(self, workspace: &Workspace, now: Timestamp) -> Option<MemberDialogTexts> {
        match self {
            Self::ChangeRole(member) => role_texts(workspace, workspace.members.get(&member)?),
            Self::Remove(member) => removal_texts(workspace, workspace.members.get(&member)?),
            Self::RevokeDevice(device) => {
                let (member, card) = member_of_device(workspace, device)?;
                Some(revocation_texts(workspace, member, card))
            }
            Self::RemoveWithAnswers(member) => {
                exclusion_texts(workspace, workspace.members.get(&member)?)
            }
            Self::InviteBack(member) => Some(reinvite_texts(workspace.members.get(&member)?)),
            Self::RenewInvitation(invite) => renewal_texts(workspace, invite, now),
            Self::BecomeOwner if needs_code(workspace) => Some(reopening_texts()),
            Self::BecomeOwner => (workspace.my_role() < Some(Role::Owner)).then(recovery_texts),
            Self::ReplaceCode => Some(replace_code_texts()),
        }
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

    /// Returns the request to the node; `None` if a role has to be chosen first, or a recovery code entered.
    pub fn to_request(self, workspace: WorkspaceId, role: Option<Role>) -> Option<MemberRequest> {
        Some(match self {
            Self::ChangeRole(member) => MemberRequest::Edit(Edit::SetRole { member, role: role? }),
            Self::Remove(member) => MemberRequest::Edit(Edit::Remove(member)),
            Self::RemoveWithAnswers(member) => MemberRequest::Edit(Edit::RemoveWithAnswers(member)),
            Self::RevokeDevice(device) => MemberRequest::Edit(Edit::RevokeDevice(device)),
            Self::RenewInvitation(invite) => MemberRequest::Edit(Edit::RenewInvite(invite)),
            Self::InviteBack(member) => {
                MemberRequest::Ticket(InviteBack { workspace, member, valid_ms: WEEK_MS })
            }
            Self::ReplaceCode => MemberRequest::Code(ReplaceRecoveryCode { workspace }),
            Self::BecomeOwner => return None,
        })
    }
}

fn removed_reason(workspace: &Workspace, member: MemberId) -> Option<&'static str> {
    let is_removed = workspace.members.get(&member).is_none_or(|it| it.removed.is_some());
    is_removed.then_some(tr!("people-not-in"))
}

/// Returns a reason against an action if it would leave the workspace without an owner. `loses` selects the devices
/// that lose the owner's rights by that action.
fn why_owner_needed(
    workspace: &Workspace,
    loses: impl Fn(&Member, &DeviceCard) -> bool,
) -> Option<&'static str> {
    (!workspace.keeps_owner_without(loses)).then_some(tr!("people-last-owner"))
}

/// Returns the member with this device, and the card of the device.
pub fn member_of_device(workspace: &Workspace, device: DeviceId) -> Option<(&Member, &DeviceCard)> {
    workspace.members.values().find_map(|member| {
        let card = member.devices.iter().find(|it| it.device == device)?;
        Some((member, card))
    })
}

/// Returns the reason why the member can't get `role`, if so.
pub fn why_not_role(workspace: &Workspace, member: MemberId, role: Role) -> Option<&'static str> {
    let current = workspace.members.get(&member)?.role;
    if role == current {
        return Some(tr!("people-role-already"));
    }
    if role > Role::Respondent && workspace.is_guest(member) {
        return Some(tr!("people-guest-role"));
    }
    if current == Role::Owner { why_owner_needed(workspace, |it, _| it.id == member) } else { None }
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
        consequences: [tr!("people-role-follows").to_owned()]
            .into_iter()
            .chain(owner_notices(workspace, member))
            .collect(),
        warning: if is_me {
            tr!("people-role-warning-me").to_owned()
        } else {
            tr!("people-role-warning").to_owned()
        },
        undo: if is_me { tr!("people-role-undo-me") } else { tr!("people-role-undo") },
        button: tr!("people-role-button"),
    })
}

fn removal_texts(workspace: &Workspace, member: &Member) -> Option<MemberDialogTexts> {
    if member.removed.is_some() {
        return None;
    }
    let name = &member.name;
    let n = member.devices.len();
    let is_me = Some(member.id) == workspace.me;
    let mut texts = if is_me {
        MemberDialogTexts {
            title: tr!("people-leave-title", name = &workspace.name),
            consequences: vec![
                tr!("people-leave-devices", n = n),
                tr!("people-leave-answers").to_owned(),
                tr!("people-leave-back").to_owned(),
            ],
            warning: String::new(),
            undo: irreversible(),
            button: tr!("people-leave-button"),
        }
    } else if member.guest {
        MemberDialogTexts {
            title: tr!("people-remove-title", name = name),
            consequences: vec![tr!("people-remove-answers", name = name)],
            warning: String::new(),
            undo: irreversible(),
            button: tr!("people-remove-button"),
        }
    } else {
        MemberDialogTexts {
            title: tr!("people-remove-title", name = name),
            consequences: vec![
                tr!("people-remove-devices", name = name, n = n),
                tr!("people-remove-key").to_owned(),
                tr!("people-remove-answers", name = name),
            ],
            warning: tr!("people-remove-warning", name = name),
            undo: irreversible(),
            button: tr!("people-remove-button"),
        }
    };
    texts.consequences.extend(sealed_answers_warning(workspace, member));
    texts.consequences.extend(owner_notices(workspace, member));
    Some(texts)
}

fn exclusion_texts(workspace: &Workspace, member: &Member) -> Option<MemberDialogTexts> {
    let mut consequences = vec![remarks::describe_exclusion(workspace, member)?];
    let name = &member.name;
    let mut title = tr!("people-exclude-title", name = name);
    let mut warning = String::new();
    if let Some(removal) = removal_texts(workspace, member) {
        let answers_stay = tr!("people-remove-answers", name = name);
        consequences.extend(removal.consequences.into_iter().filter(|it| *it != answers_stay));
        (title, warning) = (removal.title, removal.warning);
    }
    let button = MemberAction::RemoveWithAnswers(member.id).label(workspace);
    Some(MemberDialogTexts { title, consequences, warning, undo: irreversible(), button })
}

fn revocation_texts(
    workspace: &Workspace,
    member: &Member,
    card: &DeviceCard,
) -> MemberDialogTexts {
    let is_me = Some(member.id) == workspace.me;
    let mut consequences =
        vec![tr!("people-revoke-reads").to_owned(), tr!("people-revoke-wrote").to_owned()];
    if member.devices.len() == 1 {
        consequences.push(if is_me {
            tr!("people-revoke-only-me").to_owned()
        } else {
            tr!("people-revoke-only", name = &member.name)
        });
    }
    let is_this_device = card.device == workspace.device;
    MemberDialogTexts {
        title: if is_me {
            tr!("people-revoke-title-me", device = &card.name)
        } else {
            tr!("people-revoke-title", device = &card.name, name = &member.name)
        },
        consequences,
        warning: if is_this_device { tr!("people-revoke-here").to_owned() } else { String::new() },
        undo: tr!("people-revoke-undo"),
        button: tr!("people-revoke-button"),
    }
}

fn reinvite_texts(member: &Member) -> MemberDialogTexts {
    let name = &member.name;
    if member.guest {
        return MemberDialogTexts {
            title: tr!("people-take-over-title", name = name),
            consequences: vec![
                tr!("people-take-over-means", name = name),
                tr!("people-back-words", name = name),
                tr!("people-back-once").to_owned(),
            ],
            warning: String::new(),
            undo: tr!("people-back-undo"),
            button: tr!("people-back-button"),
        };
    }
    MemberDialogTexts {
        title: tr!("people-back-title", name = name),
        consequences: vec![
            tr!("people-back-means", name = name),
            tr!("people-back-marked", name = name),
            tr!("people-back-words", name = name),
            tr!("people-back-once").to_owned(),
        ],
        warning: match member.devices.len() {
            0 => String::new(),
            n => tr!("people-back-warning", name = name, n = n),
        },
        undo: tr!("people-back-undo"),
        button: tr!("people-back-button"),
    }
}

fn renewal_texts(
    workspace: &Workspace,
    invite: InviteId,
    now: Timestamp,
) -> Option<MemberDialogTexts> {
    let invite = workspace.invites.get(&invite).filter(|it| it.revoked && now < it.expires)?;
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

/// Returns whether this device holds changes that only the recovery code opens.
pub fn needs_code(workspace: &Workspace) -> bool {
    workspace.warnings.contains(&Warning::NeedsRecoveryCode)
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

/// Names the consequences if `member`, who is to lose their role, is another owner.
fn owner_notices(workspace: &Workspace, member: &Member) -> impl Iterator<Item = String> {
    let is_other_owner = member.role == Role::Owner && Some(member.id) != workspace.me;
    let new_code = is_other_owner.then(|| tr!("people-new-code-follows").to_owned());
    new_code.into_iter().chain(senior_owner_warning(workspace, member))
}

fn replace_code_texts() -> MemberDialogTexts {
    MemberDialogTexts {
        title: tr!("people-replace-code-title").to_owned(),
        consequences: vec![
            tr!("people-replace-code-means").to_owned(),
            tr!("people-replace-code-once").to_owned(),
        ],
        warning: String::new(),
        undo: irreversible(),
        button: tr!("people-replace-code-button"),
    }
}
