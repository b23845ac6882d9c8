//! Actions on members and devices: the rights they need, and the texts of their dialogs.

use muster_base::ids::{DeviceId, MemberId};
use muster_core::{
    caution::describe_caution,
    people::make_owner,
    setup::folder,
    text::{
        advice::{Advice, RemovedAuthor},
        i18n::tr,
        labels,
    },
};
use muster_model::{control::Member, intent::Caution, rights::Permission, snapshot::Workspace};
use muster_sync::node::state::SyncedWorkspace;

/// An action on a member, a device or an invitation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemberAction {
    /// Changes the role of a member.
    ChangeRole(MemberId),
    /// Removes a member, with or without their answers. The user leaves the workspace this way.
    Remove(MemberId),
    /// Takes the answers of a removed member out of the reviews that can still change.
    TakeAnswersOut(MemberId),
    /// Erases a member's words, and removes the member unless that has happened.
    Erase(MemberId),
    /// Makes a member an owner, or by file a person who is none.
    MakeOwner(Option<MemberId>),
    /// Revokes a device.
    RevokeDevice(DeviceId),
    /// Invites a member who lost their devices, under the same identity.
    InviteBack(MemberId),
}

/// Texts of the dialog that confirms an action.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MemberDialogTexts {
    pub title: String,
    /// The main consequences. The dialog begins with the first two.
    sentences: Vec<String>,
    /// The only warning. It names all unusual consequences.
    pub warning: Option<Advice>,
    /// Further explanations, which are folded.
    pub details: Vec<String>,
    /// Consequences of keeping a member's answers and of taking them out, if the user has that
    /// choice.
    pub answer_choice: Option<[String; 2]>,
    /// Label of the button that confirms.
    pub button: String,
}

impl MemberAction {
    /// Returns the label of the button that offers the action.
    pub fn label(self, workspace: &Workspace) -> &'static str {
        match self {
            Self::ChangeRole(_) => tr!("people-deed-role"),
            Self::Remove(member) if Some(member) == workspace.me => tr!("people-deed-leave"),
            Self::Remove(_) => tr!("people-deed-remove"),
            Self::TakeAnswersOut(_) => tr!("people-deed-exclude-only"),
            Self::MakeOwner(Some(_)) => tr!("succession-hand-over"),
            Self::MakeOwner(None) => tr!("succession-hand-over-file"),
            Self::Erase(_) => tr!("notes-erase"),
            Self::RevokeDevice(_) => tr!("people-deed-revoke"),
            Self::InviteBack(member) if workspace.is_guest(member) => tr!("people-deed-take-over"),
            Self::InviteBack(member)
                if workspace.members.get(&member).is_some_and(|it| it.removed.is_none()) =>
            {
                tr!("people-deed-new-computer")
            }
            Self::InviteBack(_) => tr!("people-deed-back"),
        }
    }

    /// Returns the permission that the action needs.
    pub fn permission(self) -> Permission {
        match self {
            Self::ChangeRole(member) => Permission::SetRole(member),
            Self::Remove(member) => Permission::RemoveMember(member),
            Self::TakeAnswersOut(member) => Permission::ExcludeAnswers(member),
            Self::MakeOwner(_) => Permission::ReplaceRecoveryCode,
            Self::Erase(member) => Permission::Erase(member),
            Self::RevokeDevice(device) => Permission::RevokeDevice(device),
            Self::InviteBack(member) => Permission::InviteDevice(member),
        }
    }

    /// Returns the action that goes further than this one, if the user may take it. The dialog
    /// links to it.
    pub fn further_action(self, workspace: &Workspace) -> Option<Self> {
        let further = if let Self::Remove(member) = self {
            Self::Erase(member)
        } else if let Self::ChangeRole(member) = self
            && workspace.owners().all(|it| it.id != member)
        {
            Self::MakeOwner(Some(member))
        } else {
            return None;
        };
        workspace.may(further.permission()).is_ok().then_some(further)
    }

    /// Returns the reminder to withdraw access to the shared folder, if the action removes a
    /// colleague or a device.
    pub fn folder_warning(self, synced: &SyncedWorkspace) -> Option<String> {
        let workspace = &synced.workspace;
        let removed = match (self, self.removed_author(synced)?) {
            (Self::RevokeDevice(device), _) => labels::device_name(workspace, Some(device)),
            (Self::Remove(member) | Self::Erase(member), RemovedAuthor::Member(name))
                if !workspace.is_guest(member) =>
            {
                name.to_owned()
            }
            (_, _) => return None,
        };
        folder::advise_withdrawing_access(&synced.sync, &removed)
    }

    /// Returns the warning for an owner who leaves before a successor has their changes.
    pub fn leaving_warning(self, synced: &SyncedWorkspace) -> Option<Advice> {
        if self != Self::Remove(synced.workspace.me?) {
            return None;
        }
        make_owner::warn_before_leaving(synced)
    }

    /// Returns the author whose changes the action cuts off, if it removes a member or a device.
    pub fn removed_author(self, synced: &SyncedWorkspace) -> Option<RemovedAuthor<'_>> {
        match self {
            Self::Remove(member) | Self::Erase(member) => {
                let member =
                    synced.workspace.members.get(&member).filter(|it| it.removed.is_none())?;
                let is_me = synced.workspace.me == Some(member.id);
                Some(if is_me { RemovedAuthor::Me } else { RemovedAuthor::Member(&member.name) })
            }
            Self::RevokeDevice(_) => Some(RemovedAuthor::Device),
            Self::ChangeRole(_)
            | Self::TakeAnswersOut(_)
            | Self::MakeOwner(_)
            | Self::InviteBack(_) => None,
        }
    }
}

impl MemberDialogTexts {
    /// Returns the texts for `action`; `None` if the action has become pointless.
    pub fn new(workspace: &Workspace, action: MemberAction) -> Option<Self> {
        let present = |id| workspace.members.get(&id).filter(|it| it.removed.is_none());
        Some(match action {
            MemberAction::ChangeRole(member) => {
                let title = if Some(member) == workspace.me {
                    tr!("people-role-title-me").to_owned()
                } else {
                    tr!("people-role-title", name = &present(member)?.name)
                };
                Self::plain(title, tr!("people-role-follows"), tr!("people-role-button"))
            }
            MemberAction::Remove(member) => Self::for_removal(workspace, present(member)?),
            MemberAction::TakeAnswersOut(member) => {
                workspace.may(action.permission()).ok()?;
                let title =
                    tr!("people-exclude-title", name = labels::member_name(workspace, member));
                Self::plain(title, tr!("caution-excluded-means"), action.label(workspace))
            }
            MemberAction::MakeOwner(to) => Self::for_handover(workspace, to),
            MemberAction::Erase(member) => {
                let name = &workspace.members.get(&member).filter(|it| !it.is_erased)?.name;
                Self::plain(
                    tr!("notes-erase-title", name = name),
                    tr!("notes-erase-means"),
                    tr!("notes-erase-button"),
                )
            }
            MemberAction::RevokeDevice(device) => {
                let (member, card) = workspace.device_of_member(device)?;
                let title = if Some(member.id) == workspace.me {
                    tr!("people-revoke-title-me", device = &card.name)
                } else {
                    tr!("people-revoke-title", device = &card.name, name = &member.name)
                };
                Self::plain(title, tr!("people-revoke-means"), tr!("people-revoke-button"))
            }
            MemberAction::InviteBack(member) => {
                Self::for_new_device(workspace.members.get(&member)?)
            }
        })
    }

    fn plain(title: String, sentence: &str, button: &str) -> Self {
        Self {
            title,
            sentences: vec![sentence.to_owned()],
            button: button.to_owned(),
            ..Self::default()
        }
    }

    fn for_handover(workspace: &Workspace, to: Option<MemberId>) -> Self {
        let title = match to {
            Some(member) => tr!("succession-title", name = labels::member_name(workspace, member)),
            None => tr!("succession-title-file").to_owned(),
        };
        let next = if to.is_some() { tr!("succession-stays") } else { tr!("succession-by-file") };
        Self::plain(title, next, tr!("succession-button"))
    }

    fn for_removal(workspace: &Workspace, member: &Member) -> Self {
        let id = member.id;
        let name = &member.name;
        if Some(id) == workspace.me {
            let title = tr!("people-leave-title", name = &workspace.name);
            return Self {
                title,
                button: tr!("people-leave-button").to_owned(),
                ..Self::default()
            };
        }
        let sentence = if member.guest {
            tr!("people-remove-guest-means")
        } else {
            tr!("people-remove-means")
        };
        let mut texts = Self::plain(
            tr!("people-remove-title", name = name),
            sentence,
            &tr!("people-remove-button", name = name),
        );
        if workspace.may(Permission::ExcludeAnswers(id)).is_ok() {
            let [kept, excluded] = [
                Caution::AnswersStay { member: id, can_exclude: true },
                Caution::AnswersExcluded(id),
            ]
            .map(|it| describe_caution(workspace, &it).headline);
            texts.answer_choice = Some([
                format!("{kept}."),
                format!("{excluded}. {}", tr!("caution-excluded-means")),
            ]);
        }
        texts
    }

    fn for_new_device(member: &Member) -> Self {
        let name = &member.name;
        let button = tr!("people-back-button");
        let mut details = vec![tr!("people-back-words", name = name)];
        details.push(tr!("people-back-once").to_owned());
        details.push(tr!("people-back-marked", name = name));
        let (title, means) = if member.removed.is_none() {
            (
                tr!("people-new-computer-title", name = name),
                tr!("people-new-computer-means", name = name),
            )
        } else {
            (tr!("people-back-title", name = name), tr!("people-back-means", name = name))
        };
        Self { details, ..Self::plain(title, &means, button) }
    }

    /// Adds the cautions of the action's edits. Expected consequences open the dialog, and the
    /// others share its warning.
    pub fn add_cautions(&mut self, workspace: &Workspace, cautions: &[Caution]) {
        let mut opening = Vec::new();
        for caution in cautions {
            let Advice { headline, mut remedy } = describe_caution(workspace, caution);
            if matches!(caution, Caution::AnswersStay { .. } | Caution::AnswersExcluded(_)) {
                if self.answer_choice.is_none() {
                    opening.push(format!("{headline}."));
                }
            } else if matches!(
                caution,
                Caution::Removal(_) | Caution::Revocation(_) | Caution::LastDevice(_)
            ) {
                opening.push(format!("{headline}."));
            } else if *caution == Caution::NewRecoveryCode {
                opening.insert(opening.len().min(1), format!("{headline}."));
            } else if matches!(caution, Caution::NewOwner(_)) {
                opening.push(remedy);
                continue;
            } else if *caution == Caution::ChangesMissing {
                // It comes and goes during the sync, so the line about the sync announces it.
                remedy = format!("{headline}. {remedy}");
            } else if let Some(warning) = &mut self.warning {
                let gap = if warning.remedy.is_empty() { "" } else { " " };
                warning.remedy = format!("{}{gap}{headline}.", warning.remedy);
            } else {
                self.warning = Some(Advice { headline, remedy });
                continue;
            }
            if !remedy.is_empty() && !matches!(caution, Caution::AnswersExcluded(_)) {
                self.details.push(remedy);
            }
        }
        self.sentences.splice(..0, opening);
    }

    /// Returns the text below the title.
    pub fn opening(&self) -> String {
        self.sentences.get(..2).unwrap_or(&self.sentences).join(" ")
    }
}
