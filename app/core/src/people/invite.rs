//! Inviting a person by name, for the first time or again, and the question about the relay that comes first.

use muster_base::names::is_same_name;
use muster_model::{
    control::{Invite, op::Role},
    intent::{Changeset, Intent as _, IntentContext},
    people::{
        CreateTicket, InvitationTerms, Invitee, RevokeInvitation,
        sharing::{OwnShare, Share},
    },
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};
use muster_sync::{
    format::direct_sync::{Consent, DirectSync},
    node::state::SyncedWorkspace,
};

use crate::{
    setup::folder::shared_folder,
    text::{advice::Advice, i18n::tr},
};

/// Invites the person of this name.
///
/// A member, a guest or a former member gets a new device, and keeps their answers. A person
/// who was invited before gets the same terms, and their earlier invitation stays valid.
#[derive(Debug, Clone)]
pub struct InvitePerson {
    pub name: String,
    /// Role of a new person; `None` for the default.
    pub role: Option<Role>,
    /// Questions of a new person.
    pub share: Share,
}

impl InvitePerson {
    /// Returns the invitation, and the edits that leave the inviter the other dimensions.
    pub fn prepare(
        &self,
        context: &IntentContext<'_>,
    ) -> Result<(InvitationTerms, Changeset), Refusal> {
        let workspace = context.workspace;
        let earlier = open_invitation(workspace, &self.name).filter(|it| it.member.is_none());
        let role = self.role.or(earlier.map(|it| it.role)).unwrap_or(Role::Respondent);
        let invitee = Invitee::named(workspace, &self.name, role);
        let mut ticket = CreateTicket { invitee, name: self.name.clone(), dimensions: Vec::new() };
        if !invitee.takes_dimensions() {
            return Ok((ticket.prepare(context)?, Changeset::default()));
        }
        let same_as_before =
            earlier.filter(|it| context.now < it.expires).map(|it| it.dimensions.clone());
        let share = match same_as_before {
            Some(nodes) if self.share == Share::InTurn => Share::Chosen(nodes),
            Some(_) | None => self.share.clone(),
        };
        let shares = workspace.share_out(&[share], OwnShare::Usual);
        ticket.dimensions = shares.newcomers.concat();
        let terms = ticket.prepare(context)?;
        // An invitation carries its questions, so one with other dimensions has to replace it.
        let outdated =
            earlier.filter(|it| self.share != Share::InTurn && it.dimensions != terms.dimensions);
        let revoke = Vec::from_iter(outdated.map(|it| RevokeInvitation(it.id)));
        Ok((terms, shares.own.prepare(context)?.then(revoke.prepare(context)?)))
    }
}

/// Returns the unused invitation for `name` that lasts longest.
pub fn open_invitation<'a>(workspace: &'a Workspace, name: &str) -> Option<&'a Invite> {
    let open = workspace.invites.values().filter(|it| it.is_open() && is_same_name(&it.name, name));
    open.max_by_key(|it| it.expires)
}

/// Returns the switch to set before an invitation, given the user's `answer` about the public relay, if they gave one.
///
/// # Errors
///
/// The question, if the invitation would have neither a relay nor a folder and the user hasn't chosen that.
pub fn switch_before_inviting(
    synced: &SyncedWorkspace,
    answer: Option<Consent>,
) -> Result<Option<DirectSync>, Advice> {
    let may_choose =
        synced.sync.switches.direct.is_none() && synced.workspace.may(Permission::SetSync).is_ok();
    match answer {
        Some(Consent::Given) => Ok(may_choose.then_some(DirectSync::PublicRelays)),
        _ if !synced.needs_sync_choice() => Ok(None),
        _ if shared_folder(&synced.sync).is_none() => {
            Err(Advice::new(tr!("state-direct-means"), ""))
        }
        Some(Consent::Declined) => Ok(Some(DirectSync::Off)),
        None => Ok(None),
    }
}
