//! Inviting a person by name, for the first time or again, and the question about the relay that
//! comes first.

use muster_base::{ids::NodeId, names::is_same_name, time::Timestamp};
use muster_model::{
    control::{Invite, op::Role},
    intent::{Changeset, Intent as _, IntentContext},
    people::{
        CreateTicket, InvitationTerms, InviteGuest, Invitee, RevokeInvitation, sharing::Share,
    },
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};
use muster_sync::{
    format::direct_sync::{Consent, DirectSync},
    node::state::SyncedWorkspace,
};

use crate::{
    setup::{folder::shared_folder, network_mode},
    text::advice::Advice,
};

/// Invites the person of this name.
///
/// A member or a former member gets a new device, and keeps their answers. For a guest, see
/// [`InviteGuest`]. A person who was invited before gets the same terms, and their earlier
/// invitation stays valid.
#[derive(Debug, Clone)]
pub struct InvitePerson {
    pub name: String,
    /// Role of a new person; `None` for the default.
    pub role: Option<Role>,
    /// Questions of a new person. With `None` they keep those of their earlier invitation, or get
    /// none.
    pub share: Option<Share>,
}

impl InvitePerson {
    /// Returns whether the person is new and answers questions, but has no invitation whose
    /// questions they could keep.
    pub fn needs_share(&self, workspace: &Workspace, now: Timestamp) -> bool {
        self.invitee(workspace).takes_dimensions() && self.kept_questions(workspace, now).is_none()
    }

    /// Returns whether the name is that of a member, a guest or an invited person.
    pub fn is_known(workspace: &Workspace, name: &str) -> bool {
        Invitee::named(workspace, name, Role::Respondent) != Invitee::DEFAULT
            || open_invitation(workspace, name).is_some()
    }

    fn earlier<'a>(&self, workspace: &'a Workspace) -> Option<&'a Invite> {
        open_invitation(workspace, &self.name).filter(|it| it.member.is_none())
    }

    fn invitee(&self, workspace: &Workspace) -> Invitee {
        let role = self.role.or(self.earlier(workspace).map(|it| it.role));
        Invitee::named(workspace, &self.name, role.unwrap_or(Role::Respondent))
    }

    fn kept_questions(&self, workspace: &Workspace, now: Timestamp) -> Option<Vec<NodeId>> {
        let earlier = self.earlier(workspace)?;
        (now < earlier.expires).then(|| earlier.dimensions.clone())
    }

    /// Returns the invitation, and the edits that leave the inviter the other dimensions.
    pub fn prepare(
        &self,
        context: &IntentContext<'_>,
    ) -> Result<(InvitationTerms, Changeset), Refusal> {
        let workspace = context.workspace;
        let invitee = self.invitee(workspace);
        let mut ticket = CreateTicket { invitee, name: self.name.clone(), dimensions: Vec::new() };
        if let Invitee::DeviceOf(member) = invitee
            && workspace.is_guest(member)
        {
            return InviteGuest(member).prepare(context);
        }
        if !invitee.takes_dimensions() {
            return Ok((ticket.prepare(context)?, Changeset::default()));
        }
        let Some(share) = self.share.clone() else {
            ticket.dimensions = self.kept_questions(workspace, context.now).unwrap_or_default();
            return Ok((ticket.prepare(context)?, Changeset::default()));
        };
        let shares = workspace.share_for_invitation(&self.name, share);
        ticket.dimensions = shares.newcomers.concat();
        let terms = ticket.prepare(context)?;
        // An invitation carries its questions, so one with other dimensions has to replace it.
        let outdated = self.earlier(workspace).filter(|it| it.dimensions != terms.dimensions);
        let revoke = Vec::from_iter(outdated.map(|it| RevokeInvitation(it.id)));
        Ok((terms, shares.own.prepare(context)?.then(revoke.prepare(context)?)))
    }
}

/// Returns the unused invitation for `name` that lasts longest.
pub fn open_invitation<'a>(workspace: &'a Workspace, name: &str) -> Option<&'a Invite> {
    let open = workspace.invites.values().filter(|it| it.is_open() && is_same_name(&it.name, name));
    open.max_by_key(|it| it.expires)
}

/// Returns the switch to set before an invitation, given the user's `answer` about the suggested
/// relay, if they gave one.
///
/// # Errors
///
/// The question, if the invitation would have neither a relay nor a folder and the user hasn't
/// chosen that.
pub fn switch_before_inviting(
    synced: &SyncedWorkspace,
    answer: Option<Consent>,
) -> Result<Option<DirectSync>, Advice> {
    let may_choose =
        synced.sync.switches.direct.is_none() && synced.workspace.may(Permission::SetSync).is_ok();
    match answer {
        Some(Consent::Given) => Ok(may_choose.then(network_mode::suggested_sync)),
        _ if !synced.needs_sync_choice() => Ok(None),
        _ if shared_folder(&synced.sync).is_none() => {
            Err(Advice::new(network_mode::describe_suggested_sync(), ""))
        }
        Some(Consent::Declined) => Ok(Some(DirectSync::Off)),
        None => Ok(None),
    }
}
