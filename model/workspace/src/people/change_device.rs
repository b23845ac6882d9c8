//! Approving and revoking a device.

use std::collections::BTreeSet;

use muster_base::ids::DeviceId;

use crate::{
    content::edit::Edit,
    control::Invite,
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
};

/// Approves a marked device as the user's own.
///
/// # Errors
///
/// The refusals of [`Permission::ApproveDevice`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApproveDevice(pub DeviceId);

impl Intent for ApproveDevice {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::ApproveDevice(self.0))?;
        let changeset = Changeset::new(context, vec![Edit::ApproveDevice(self.0)]);
        Ok(changeset.with_cautions([Caution::UnverifiedDevice(self.0)]))
    }
}

/// Names the people who could still join with one of the invitations that `is_ended` selects.
pub(super) fn ended_invitations(
    context: &IntentContext<'_>,
    is_ended: impl Fn(&Invite) -> bool,
) -> Option<Caution> {
    let workspace = context.workspace;
    let is_usable = |invite: &Invite| {
        invite.is_open()
            && (invite.expires > context.now
                || workspace.requests.values().any(|it| it.invite == invite.id))
    };
    let invited = workspace.invites.values().filter(|it| is_ended(it) && is_usable(it));
    let names: BTreeSet<_> =
        invited.map(|it| it.name.clone()).filter(|it| !it.is_empty()).collect();
    (!names.is_empty()).then(|| Caution::EndsInvitations(names.into_iter().collect()))
}

/// Revokes a device that is lost, stolen or no longer used.
///
/// # Errors
///
/// The refusals of [`Permission::RevokeDevice`], such as [`Refusal::LastOwner`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RevokeDevice(pub DeviceId);

impl Intent for RevokeDevice {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let device = self.0;
        workspace.may(Permission::RevokeDevice(device))?;
        let mut cautions = vec![Caution::Revocation(device)];
        cautions.extend(ended_invitations(context, |it| it.made_on == device));
        cautions.extend(workspace.lacks_changes().then_some(Caution::ChangesMissing));
        if workspace.news.unsent.contains_key(&device) {
            cautions.push(Caution::DraftsOnDevice(device));
        }
        if device == workspace.device {
            cautions.push(Caution::ThisDevice);
        }
        if let Some((member, _)) = workspace.device_of_member(device)
            && member.devices.len() == 1
        {
            cautions.push(Caution::LastDevice(member.id));
        }
        Ok(Changeset::new(context, vec![Edit::RevokeDevice(device)]).with_cautions(cautions))
    }
}
