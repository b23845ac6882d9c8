//! Decisions that a removal can leave to people: on late work, and on the side to follow in a
//! dispute.

use muster_base::ids::{EnvelopeId, MemberId};

use crate::{
    content::edit::Edit,
    control::{
        fold::{DisputeState, RejectReason},
        op::WorkDecision,
    },
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
};

/// Accepts or declines what a member wrote without knowing of a removal or demotion.
///
/// # Errors
///
/// The refusals of [`Permission::DecideWork`], and [`RejectReason::NothingLate`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DecideWork {
    pub member: MemberId,
    pub decision: WorkDecision,
}

impl Intent for DecideWork {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { member, decision } = *self;
        context.workspace.may(Permission::DecideWork)?;
        let work = context
            .workspace
            .late_work()
            .find(|it| it.member == member)
            .ok_or(RejectReason::NothingLate)?;
        let caution = if decision == WorkDecision::Accept {
            work.is_removed.then_some(Caution::WorkOfRemovedDevice(member))
        } else {
            Some(Caution::DeclinesWork(member))
        };
        Ok(Changeset::new(context, vec![Edit::DecideWork { member, decision }])
            .with_cautions(caution))
    }
}

/// Follows the side of a dispute that begins with this operation. `None` confirms the current side.
///
/// # Errors
///
/// - [`Refusal::NoSuchSide`] without a dispute, or if the user is no member on that side
/// - [`Refusal::Undecided`] if there is no current side to confirm
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChooseSide(pub Option<EnvelopeId>);

impl Intent for ChooseSide {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let dispute = context.workspace.dispute().ok_or(Refusal::NoSuchSide)?;
        match self.0 {
            None if dispute.state == DisputeState::Undecided => Err(Refusal::Undecided),
            Some(op) if !dispute.claims.iter().any(|it| it.op == op && it.can_follow) => {
                Err(Refusal::NoSuchSide)
            }
            side => Ok(Changeset::new(context, vec![Edit::ChooseSide(side)])
                .with_cautions(side.map(Caution::FollowsSide))),
        }
    }
}
