//! Orders to destroy or erase content. An order hides its content at once; each device decides when it erases it.

use std::collections::BTreeSet;

use super::{MarkReason, RejectReason, state::ControlState, words::scopes};
use crate::{
    control::op::Role,
    ids::{AssessmentId, DeviceId, EnvelopeId, MemberId, StreamId},
};

/// The subject of an [`ErasureOrder`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErasureTarget {
    /// The lanes, the board and the words of an assessment.
    Assessment(AssessmentId),
    /// All words of a member.
    Member(MemberId),
    /// Single texts that a member withdrew themselves.
    OwnWords(MemberId),
    /// Single texts of a guest or an interview, which a facilitator withdrew.
    RecordedWords(MemberId),
}

/// An effective operation that destroys or erases content, and wasn't cancelled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ErasureOrder {
    /// The device that gave the order.
    pub device: DeviceId,
    pub target: ErasureTarget,
    /// The single texts that it withdraws, each with every stream in which that has effect.
    pub withdrawn: BTreeSet<(EnvelopeId, StreamId)>,
    /// The facilitators and owners at the time of the order.
    pub(super) facilitators: BTreeSet<MemberId>,
}

impl ControlState {
    /// Returns the streams that an order about `target` erases as a whole.
    pub fn erased_streams(&self, target: ErasureTarget) -> BTreeSet<StreamId> {
        let mut streams = BTreeSet::new();
        match target {
            ErasureTarget::Assessment(id) => {
                let reviews =
                    || self.destroyed.get(&id).into_iter().flat_map(|it| it.reviews.keys());
                streams.insert(StreamId::board(id));
                for member in self.members.keys() {
                    streams.extend(reviews().map(|it| StreamId::lane(*it, *member)));
                    streams.extend(
                        scopes(std::iter::once(&id), reviews()).map(|it| it.of(*member).id()),
                    );
                }
            }
            ErasureTarget::Member(member) => {
                let assessments = self.assessments.keys().chain(self.destroyed.keys());
                let destroyed = self.destroyed.values().flat_map(|it| it.reviews.keys());
                let scopes = scopes(assessments, self.reviews.keys().chain(destroyed));
                streams.extend(scopes.map(|it| it.of(member).id()));
            }
            ErasureTarget::OwnWords(_) | ErasureTarget::RecordedWords(_) => {}
        }
        streams
    }

    /// Checks that `device` may cancel `order`. No owner can publish words again that their author took back, or get at
    /// notes that were erased before they could read them.
    pub fn may_cancel(
        &self,
        device: DeviceId,
        role: Role,
        order: EnvelopeId,
    ) -> Result<(), RejectReason> {
        match self.erasure_orders.get(&order).map(|it| (it.target, &it.facilitators)) {
            Some((ErasureTarget::OwnWords(author), _)) => {
                self.speaks_for(device, author).then_some(()).ok_or(RejectReason::NotAuthor)
            }
            _ if role < Role::Owner => Err(RejectReason::NotOwner),
            Some((ErasureTarget::RecordedWords(_), readers))
                if !readers.iter().any(|it| self.speaks_for(device, *it)) =>
            {
                Err(RejectReason::NotAuthor)
            }
            _ => Ok(()),
        }
    }

    /// Returns whether `device` may bring back words that `author` withdrew. A device that an owner admitted in their name
    /// may not; one that replaces a stolen device by the recovery code may.
    fn speaks_for(&self, device: DeviceId, author: MemberId) -> bool {
        self.member_id_of(&device) == Some(author)
            && self.marks.get(&device).is_none_or(|it| matches!(it.reason, MarkReason::Restored(_)))
    }

    /// Returns whether all devices obey `order` without delay: members take back their own words. A marked device, or a
    /// revoked one of a current member, may be in other hands.
    pub fn is_obeyed_at_once(&self, order: &ErasureOrder) -> bool {
        let ErasureTarget::OwnWords(member) = order.target else { return false };
        let has_left = self.members.get(&member).is_some_and(|it| it.removed.is_some());
        !self.marks.contains_key(&order.device)
            && (has_left || self.devices.contains_key(&order.device))
    }
}
