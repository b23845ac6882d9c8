//! The way of the user's submitted answers to a facilitator.
//!
//! A submission is *saved* on this device, *sent* to a place from which it can reach a facilitator,
//! or *delivered*. A backup is no such place. Answers that change after a submission are submitted
//! again, and start over.
//!
//! **Invariant:** a submission is delivered only while a current device of a current facilitator is
//! known to have it, with every answer that it pins. That knowledge comes from the device itself,
//! by a connection or a signed receipt.

use muster_base::{ids::MemberId, time::Timestamp};
use muster_model::{
    control::{Member, ReviewState, op::Role},
    snapshot::{Review, Workspace},
};

use super::PeerDevice;

/// Whereabouts of the user's submission in one review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Delivery {
    /// The facilitator or owner who has it or should get it; the user, if they have that role.
    pub facilitator: MemberId,
    pub stage: DeliveryStage,
}

/// Stage of a submission. If several hold, the last one in this list is named.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeliveryStage {
    /// It is on the user's own devices only.
    Saved,
    /// It is in a shared folder to which no facilitator has ever written.
    InUnusedFolder,
    /// A device of this member, who is no facilitator, has it.
    WithColleague(MemberId),
    /// It is in a bundle that the user saved.
    InBundle,
    /// It is about to leave by itself: a facilitator is connected, or uses a shared folder that
    /// works.
    Leaving,
    /// It is in a shared folder that a facilitator uses.
    InFolder,
    /// A facilitator's device has it.
    Delivered,
}

/// Returns whether `member` receives submissions.
pub fn is_facilitator(member: &Member) -> bool {
    member.removed.is_none() && member.role >= Role::Facilitator
}

/// Returns whether a submission of `member` has to reach a facilitator: the review is open, or the
/// submission is late and can still be accepted.
pub(in crate::node) fn awaits_submission(review: &Review, member: MemberId) -> bool {
    let has_submitted = || review.lanes.get(&member).is_some_and(|it| it.submitted.is_some());
    review.state == ReviewState::Open && has_submitted()
        || review.late_submissions.contains(&member)
}

/// Returns the facilitator to whom answers are best sent: the one last heard of with this program's
/// format, or else the most senior.
pub(in crate::node) fn nearest_facilitator<'a>(
    workspace: &Workspace,
    peers: &(impl Iterator<Item = &'a PeerDevice> + Clone),
) -> Option<MemberId> {
    let rank = |member: &&Member| {
        let devices = peers.clone().filter(|it| it.member == member.id);
        let heard = devices.map(|it| (it.other_format.is_none(), it.online, it.last_seen)).max();
        (heard, std::cmp::Reverse(member.seniority))
    };
    workspace.members.values().filter(|it| is_facilitator(it)).max_by_key(rank).map(|it| it.id)
}

/// Work other than answers that a facilitator needs from this device, and doesn't have yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WaitingWork {
    /// Time of its oldest part that hasn't left.
    pub since: Timestamp,
    /// Number of its envelopes.
    pub changes: usize,
    pub delivery: Delivery,
}
