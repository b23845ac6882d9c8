//! Invitations: creating and withdrawing them, and the decision on a request to join.

use muster_base::{
    ids::{DeviceId, InviteId, MemberId, NodeId},
    names::is_same_name,
    time::{DAY_MS, Timestamp},
};

use crate::{
    content::edit::Edit,
    control::{Invite, op::Role},
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission, checked_name,
        refusal::{NamedItem, Refusal},
    },
    snapshot::{Phase, Workspace},
};

/// Holder of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Invitee {
    /// A new member with this role.
    NewMember(Role),
    /// A further device of this member: of the user, of a member who lost theirs, or of a guest who
    /// begins to use Muster.
    DeviceOf(MemberId),
}

impl Invitee {
    /// The usual holder of a ticket.
    pub const DEFAULT: Self = Self::NewMember(Role::Respondent);

    /// Returns the person called `name`: the member, guest or former member of that name, or else a
    /// new one with `role`. A removed guest without answers or actions counts as new.
    pub fn named(workspace: &Workspace, name: &str, role: Role) -> Self {
        let known = workspace.members.values().filter(|it| {
            !it.is_erased && is_same_name(&it.name, name) && !workspace.has_left_no_work(it)
        });
        let latest = known.max_by_key(|it| (it.removed.is_none(), it.seniority));
        latest.map_or(Self::NewMember(role), |it| Self::DeviceOf(it.id))
    }

    /// Returns the holder of `invite`.
    pub fn of(invite: &Invite) -> Self {
        invite.member.map_or(Self::NewMember(invite.role), Self::DeviceOf)
    }

    /// Returns the permission that the inviter needs.
    pub fn permission(self) -> Permission {
        match self {
            Self::NewMember(role) => Permission::Invite(role),
            Self::DeviceOf(member) => Permission::InviteDevice(member),
        }
    }

    /// Returns whether they join as a respondent while a review collects answers.
    pub fn is_asked_now(self, workspace: &Workspace) -> bool {
        let is_respondent = match self {
            Self::NewMember(role) => role == Role::Respondent,
            Self::DeviceOf(id) => {
                workspace.members.get(&id).is_some_and(|it| it.guest && it.role == Role::Respondent)
            }
        };
        is_respondent && workspace.reviews.values().any(|it| it.phase() == Phase::Collecting)
    }

    /// Returns whether a ticket can assign dimensions to them. A further device keeps those of its
    /// member.
    pub fn takes_dimensions(self) -> bool {
        matches!(self, Self::NewMember(role) if role >= Role::Respondent)
    }
}

/// Creates an invitation and its ticket.
///
/// This isn't an [`Intent`], because the id of an invitation comes from the ticket's secret. The
/// node draws the secret and writes the [`InvitationTerms`].
///
/// # Errors
///
/// - the refusals of [`Invitee::permission`]
/// - [`Refusal::NoOpenReview`] or [`Refusal::AssignedUnknown`] for the dimensions
/// - those of a name that is empty or too long
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CreateTicket {
    /// Holder of the ticket.
    pub invitee: Invitee,
    /// Dimensions that they answer in the reviews that are open when they join. Ignored unless
    /// [`Invitee::takes_dimensions`].
    pub dimensions: Vec<NodeId>,
    /// Name of a new member. A known person keeps theirs.
    pub name: String,
}

/// An invitation that lacks only its id. Most fields are those of [`Edit::Invite`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvitationTerms {
    /// Role of the holder.
    pub role: Role,
    /// Set for a further device of this member.
    pub member: Option<MemberId>,
    /// Dimensions assigned to a new member.
    pub dimensions: Vec<NodeId>,
    /// Time from which the ticket is no longer valid.
    pub expires: Timestamp,
    /// Name of the invited person.
    pub name: String,
    /// Edits that are written with the invitation, because it asks another person.
    pub implied: Changeset,
}

impl CreateTicket {
    /// Validity of a ticket that is for no review, in days.
    pub const DEFAULT_DAYS: u64 = 7;

    /// Creates a ticket for a further device of `member`.
    pub fn for_device(member: MemberId) -> Self {
        Self { invitee: Invitee::DeviceOf(member), dimensions: Vec::new(), name: String::new() }
    }

    /// Returns the invitation to write, or the reason why there is none.
    pub fn prepare(&self, context: &IntentContext<'_>) -> Result<InvitationTerms, Refusal> {
        let workspace = context.workspace;
        workspace.may(self.invitee.permission())?;
        let (role, member, name) = match self.invitee {
            Invitee::NewMember(role) => (role, None, checked_name(&self.name, NamedItem::Member)?),
            Invitee::DeviceOf(id) => {
                let known = workspace.known_member(id)?;
                (known.role, Some(id), known.name.clone())
            }
        };
        let wanted = if self.invitee.takes_dimensions() { self.dimensions.as_slice() } else { &[] };
        let dimensions = workspace.checked_dimensions(wanted)?;
        let expires = if self.invitee.is_asked_now(workspace) {
            Invite::WHILE_COLLECTING
        } else {
            context.now.plus_millis(Self::DEFAULT_DAYS * DAY_MS)
        };
        let implied = if self.invitee.takes_dimensions() {
            Changeset::for_newcomer(context, &dimensions)
        } else {
            Changeset::default()
        };
        Ok(InvitationTerms { role, member, dimensions, expires, name, implied })
    }
}

impl InvitationTerms {
    /// Returns the edit that writes the invitation with the id of its ticket.
    pub fn into_edit(self, invite: InviteId) -> Edit {
        let Self { role, member, dimensions, expires, name, .. } = self;
        Edit::Invite { invite, role, member, dimensions, expires, name }
    }
}

/// Revokes an invitation and its unused [repeats](Invite::repeats), so that a request with them
/// needs a decision.
///
/// # Errors
///
/// The refusals of [`Permission::RevokeInvitation`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RevokeInvitation(pub InviteId);

impl Intent for RevokeInvitation {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::RevokeInvitation(self.0))?;
        let workspace = context.workspace;
        let repeats = workspace.invites.values().filter(|other| {
            other.is_open()
                && workspace.invites.get(&self.0).is_some_and(|it| other.repeats(it))
                && workspace.may(Permission::RevokeInvitation(other.id)).is_ok()
        });
        let ids = std::iter::once(self.0).chain(repeats.map(|it| it.id));
        Ok(Changeset::new(context, ids.map(Edit::RevokeInvite).collect()))
    }
}

/// Decides on the request of a device to join.
///
/// # Errors
///
/// The refusals of [`Permission::DecideRequest`], such as [`Refusal::NotWaiting`] or
/// [`Refusal::InvitationNotHere`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DecideRequest {
    /// Admits the device, after the user compared its verification words. If its owner used a
    /// colleague's invitation, their own is revoked.
    Accept(DeviceId),
    /// Refuses the device for good; it can ask again only with another ticket.
    Refuse(DeviceId),
}

impl Intent for DecideRequest {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let (device, edit) = match *self {
            Self::Accept(device) => (device, Edit::Accept(device)),
            Self::Refuse(device) => (device, Edit::Refuse(device)),
        };
        context.workspace.may(Permission::DecideRequest(device))?;
        let namesake = context
            .workspace
            .namesake_of_requester(device)
            .filter(|_| *self == Self::Accept(device));
        let mut edits = vec![edit];
        if *self == Self::Accept(device) {
            edits.extend(context.workspace.bypassed_invitations(device).map(Edit::RevokeInvite));
        }
        Ok(Changeset::new(context, edits)
            .with_cautions(namesake.map(crate::intent::Caution::Namesake)))
    }
}

impl Workspace {
    /// Returns the unused invitations of a newcomer whose `device` asks to join with a colleague's.
    fn bypassed_invitations(&self, device: DeviceId) -> impl Iterator<Item = InviteId> {
        let request = self.requests.get(&device);
        let used = request.and_then(|it| self.invites.get(&it.invite));
        let is_own = move |invite: &&Invite| {
            request.is_some_and(|it| is_same_name(&it.name, &invite.name))
                && used
                    .is_some_and(|it| it.member.is_none() && !is_same_name(&it.name, &invite.name))
        };
        let unused = self.invites.values().filter(|it| it.member.is_none() && it.is_open());
        unused
            .filter(is_own)
            .map(|it| it.id)
            .filter(|it| self.may(Permission::RevokeInvitation(*it)).is_ok())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::control::ReviewState;
    use crate::{
        control::{
            fold::{DeviceMark, MarkReason},
            op::Secrecy,
        },
        intent::tests::{NOW, REVIEW, TODAY, TestWorkspace, member},
    };

    fn prepare(role: Role, invitee: Invitee, name: &str) -> Result<InvitationTerms, Refusal> {
        let it = TestWorkspace::new(role).with_member("Jonas", Role::Respondent);
        let mut workspace = it.with_review(Secrecy::Blind, ReviewState::Open).0;
        let review = Arc::make_mut(workspace.reviews.get_mut(&REVIEW).unwrap());
        review.assignments.insert(member(1), ["staffing".parse().unwrap()].into());
        let dimensions = vec!["processes".parse().unwrap()];
        let ticket = CreateTicket { invitee, dimensions, name: name.to_owned() };
        ticket.prepare(&IntentContext { workspace: &workspace, now: NOW, today: *TODAY })
    }

    #[test]
    fn an_invitation_names_one_person_who_is_new_or_known() {
        assert!(matches!(
            prepare(Role::Owner, Invitee::DEFAULT, " "),
            Err(Refusal::BadName { what: NamedItem::Member, .. })
        ));
        assert_eq!(prepare(Role::Owner, Invitee::DeviceOf(member(1)), "").unwrap().name, "Jonas");
        let workspace = TestWorkspace::new(Role::Owner).with_member("Jonas", Role::Respondent).0;
        let named = |name| Invitee::named(&workspace, name, Role::Respondent);
        assert_eq!(["jonas", "Jo"].map(named), [Invitee::DeviceOf(member(1)), Invitee::DEFAULT]);
    }

    #[test]
    fn observers_and_devices_get_no_dimensions() {
        let is_asked =
            |invitee| !prepare(Role::Owner, invitee, "Ida").unwrap().dimensions.is_empty();
        assert!(is_asked(Invitee::DEFAULT));
        assert!(!is_asked(Invitee::NewMember(Role::Observer)));
        assert!(!is_asked(Invitee::DeviceOf(member(0))));
    }

    #[test]
    fn a_first_device_is_doubted_once_another_is_admitted_in_the_same_name() {
        let it = TestWorkspace::new(Role::Owner).with_member("Gus", Role::Respondent);
        let mut workspace = it.with_review(Secrecy::Blind, ReviewState::Open).0;
        let card = workspace.members[&member(1)].devices[0].clone();
        Arc::make_mut(workspace.reviews.get_mut(&REVIEW).unwrap()).withdrawn_on.insert(card.device);
        for (device, is_first, uses) in
            [(card.device, true, 0), (DeviceId::from_bytes([9; 32]), false, 1)]
        {
            let mut mark =
                DeviceMark::new(member(1), &card, MarkReason::AdmittedBy(member(0)), NOW);
            mark.is_first = is_first;
            workspace.marks.insert(device, mark);
            assert_eq!(workspace.marked_devices_in(&workspace.reviews[&REVIEW]).len(), uses);
        }
    }

    #[test]
    fn a_guests_invitation_lasts_while_collecting() {
        for is_guest in [false, true] {
            let it = TestWorkspace::new(Role::Owner).with_member("Gus", Role::Respondent);
            let mut workspace = it.with_review(Secrecy::Blind, ReviewState::Open).0;
            workspace.members.get_mut(&member(1)).unwrap().guest = is_guest;
            let context = IntentContext { workspace: &workspace, now: NOW, today: *TODAY };
            let ticket = CreateTicket::for_device(member(1));
            let terms = ticket.prepare(&context).unwrap();
            assert_eq!(terms.expires == Invite::WHILE_COLLECTING, is_guest);
        }
    }

    #[test]
    fn each_role_invites_only_those_it_is_in_charge_of() {
        for (role, invitee, is_allowed) in [
            (Role::Facilitator, Invitee::DEFAULT, true),
            (Role::Facilitator, Invitee::NewMember(Role::Facilitator), false),
            (Role::Facilitator, Invitee::DeviceOf(member(1)), false),
            (Role::Respondent, Invitee::NewMember(Role::Observer), false),
            (Role::Observer, Invitee::DeviceOf(member(0)), true),
        ] {
            assert_eq!(
                prepare(role, invitee, "Ida").is_ok(),
                is_allowed,
                "{role:?} invites {invitee:?}"
            );
        }
    }
}
