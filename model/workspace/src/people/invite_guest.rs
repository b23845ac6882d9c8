//! Inviting a guest to answer in Muster.
//!
//! A device that acts for a known person gets their answers and actions, so its verification words
//! are compared first. A guest who has neither is replaced by an ordinary invitee, who needs no
//! words.

use std::collections::BTreeSet;

use muster_base::{
    ids::{MemberId, NodeId},
    names::is_same_name,
};

use super::{CreateTicket, InvitationTerms, Invitee};
use crate::{
    content::edit::Edit,
    control::{Member, ReviewState},
    intent::{Changeset, Intent as _, IntentContext},
    review::Assign,
    rights::{Permission, refusal::Refusal},
    snapshot::{LaneAccess, LaneView, Phase, Review, Workspace},
};

/// Invites a guest, who keeps their questions.
///
/// # Errors
///
/// The refusals of [`CreateTicket`], and those of [`Permission::RemoveMember`] if the guest is
/// replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InviteGuest(pub MemberId);

impl InviteGuest {
    /// Returns the invitation, and the edits to write with it.
    pub fn prepare(
        self,
        context: &IntentContext<'_>,
    ) -> Result<(InvitationTerms, Changeset), Refusal> {
        let workspace = context.workspace;
        let guest = workspace.known_member(self.0)?;
        if !workspace.can_be_replaced(guest) {
            let terms = CreateTicket::for_device(guest.id).prepare(context)?;
            return Ok((terms, Changeset::default()));
        }
        let open: Vec<&Review> = assigned_reviews(workspace, guest)
            .filter(|it| it.phase() == Phase::Collecting)
            .collect();
        let nodes = open.iter().filter_map(|it| it.assignments.get(&guest.id)).flatten();
        let nodes: BTreeSet<&NodeId> = nodes.collect();
        let dimensions: Vec<NodeId> = nodes.into_iter().cloned().collect();
        let mut changes = Vec::new();
        // An invitee has no assignment until they join, and a review without any would ask everyone
        // everything.
        if open.iter().any(|it| it.assignments.len() == 1) {
            changes = workspace.own_share_beside(guest.id, dimensions.clone());
        }
        changes.extend(open.iter().map(|it| Assign::exactly(it, guest.id, Vec::new())));
        let ticket =
            CreateTicket { invitee: Invitee::DEFAULT, dimensions, name: guest.name.clone() };
        let terms = ticket.prepare(context)?;
        let mut changeset = changes.prepare(context)?;
        if guest.removed.is_none() {
            workspace.may(Permission::RemoveMember(guest.id))?;
            changeset = changeset.then(Changeset::new(context, vec![Edit::Remove(guest.id)]));
        }
        Ok((terms, changeset))
    }
}

fn assigned_reviews<'a>(
    workspace: &'a Workspace,
    member: &Member,
) -> impl Iterator<Item = &'a Review> + use<'a> {
    let id = member.id;
    workspace.reviews.values().map(AsRef::as_ref).filter(move |it| it.assignments.contains_key(&id))
}

impl Workspace {
    /// Returns whether `member` is a removed guest without answers or actions.
    pub(super) fn has_left_no_work(&self, member: &Member) -> bool {
        member.removed.is_some() && self.is_guest_without_work(member)
    }

    /// Returns whether `member` is a guest whose place an invitee has taken. To users they are one
    /// person.
    pub fn was_replaced(&self, member: &Member) -> bool {
        let mut invites = self.invites.values();
        invites.any(|it| it.member.is_none() && !it.revoked && is_same_name(&it.name, &member.name))
            && self.has_left_no_work(member)
    }

    /// Returns whether an invitee can take the place of `member`, and lose nothing.
    fn can_be_replaced(&self, member: &Member) -> bool {
        // An invitation carries questions only for open reviews.
        let states: Vec<ReviewState> = assigned_reviews(self, member).map(|it| it.state).collect();
        let keeps_questions = !states.contains(&ReviewState::Revealed)
            && (states.is_empty() || states.contains(&ReviewState::Open));
        keeps_questions && self.is_guest_without_work(member)
    }

    fn is_guest_without_work(&self, member: &Member) -> bool {
        // A lane that can't be read here may have answers.
        let has_work = |lane: &LaneView| {
            lane.access == LaneAccess::Sealed
                || lane.submitted.is_some()
                || !lane.answers.is_empty()
                || !lane.notes.is_empty()
        };
        let mut actions = self.plans.values().flat_map(|it| it.actions.values());
        member.guest
            && !actions.any(|it| it.is_assigned_to(Some(member.id)))
            && !self.reviews.values().any(|it| it.lanes.get(&member.id).is_some_and(has_work))
    }
}
