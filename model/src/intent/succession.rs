//! Handing a workspace over, and colleagues who come back with a new laptop.

use super::{Caution, EditPlan, Intent, IntentContext, SetRole};
use crate::{
    control::{fold::RejectReason, op::Role},
    edit::Edit,
    ids::{DeviceId, MemberId},
    names::is_same_name,
    refusal::Refusal,
    rights::Permission,
    workspace::{Member, ReviewState, Workspace},
};

/// Erases the interview notes, makes the successor an owner, and makes a recovery code for them.
///
/// The user stays an owner, so that nothing is lost if the handover never arrives.
///
/// # Errors
///
/// The refusals of [`Permission::ReplaceRecoveryCode`] and of [`SetRole`], and [`Refusal::LateWorkWaits`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HandOver {
    /// `None` for a person without a device in the workspace, who takes over with a bundle and the code.
    pub to: Option<MemberId>,
    pub keeps_notes: bool,
}

impl Intent for HandOver {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        context.workspace.may(Permission::ReplaceRecoveryCode)?;
        if !self.keeps_notes && context.workspace.late_work().next().is_some() {
            return Err(Refusal::LateWorkWaits);
        }
        let mut edits = Vec::from_iter((!self.keeps_notes).then_some(Edit::EraseInterviews));
        let of_notes =
            if self.keeps_notes { Caution::PassesOnInterviews } else { Caution::ErasesInterviews };
        let mut cautions = Vec::from_iter(
            context.workspace.has_interview_notes_for(Role::Owner).then_some(of_notes),
        );
        if let Some(member) = self.to
            && !(SetRole { member, role: Role::Owner }).plan(context)?.is_empty()
        {
            edits.push(Edit::SetRole { member, role: Role::Owner });
            cautions.push(Caution::NewOwner(member));
        }
        edits.push(Edit::ReplaceRecoveryCode);
        cautions.push(Caution::CodeForSuccessor);
        Ok(EditPlan::new(context, edits).with_cautions(cautions))
    }
}

/// Admits a device that asks to join under a member's name as a further device of that member.
///
/// # Errors
///
/// The refusals of [`Permission::DecideRequest`], [`RejectReason::NotOwner`], and [`RejectReason::NoSuchMember`] without a namesake.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AcceptNewDevice(pub DeviceId);

impl Intent for AcceptNewDevice {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::DecideRequest(self.0))?;
        if workspace.my_role() != Some(Role::Owner) {
            return Err(RejectReason::NotOwner.into());
        }
        let member = workspace.namesake_of_requester(self.0).ok_or(RejectReason::NoSuchMember)?;
        let gains_rights =
            workspace.members.get(&member).is_some_and(|it| it.role > Role::Respondent);
        Ok(EditPlan::new(context, vec![Edit::AcceptAs(self.0, member)])
            .with_cautions(gains_rights.then_some(Caution::Namesake(member))))
    }
}

impl Workspace {
    /// Returns the current member under whose name `device` asks to join as a new person, if there is exactly one.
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

    /// Returns whether the user is the only owner of a team whose only review is finished. That is the time to ask.
    pub fn needs_deputy(&self) -> bool {
        let colleagues = self
            .members
            .values()
            .filter(|it| Some(it.id) != self.me && it.own_devices().next().is_some());
        let held = self.reviews.values().filter(|it| it.date.is_none()).map(|it| it.state);
        self.my_role() == Some(Role::Owner)
            && colleagues.map(|it| it.role).max().is_some_and(|it| it < Role::Owner)
            && held.eq([ReviewState::Closed])
    }
}
