//! Devices whose user is in doubt: marked ones, and those that presented a replaced recovery code.

use super::{Review, Workspace};
use crate::{
    answer::AnswerVersion,
    control::{
        fold::{DeviceMark, WaitingRecovery},
        op::Role,
    },
    ids::{DeviceId, NodeId},
};

/// Use of a marked device in a review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkedDeviceUse<'a> {
    pub mark: &'a DeviceMark,
    /// Questions whose counted answer it wrote or took back.
    pub questions: Vec<&'a NodeId>,
    pub has_signed: bool,
    /// Whether its member commented or recorded an agreed answer since its admission. These don't name their device.
    pub may_have_decided: bool,
}

impl Workspace {
    /// Returns the mark of the device that wrote `answer`, if it has one.
    pub fn mark_of(&self, answer: &AnswerVersion) -> Option<&DeviceMark> {
        self.marks.get(&answer.device?)
    }

    /// Returns the uses in `review` of marked devices that another member could hold. Answers that can't be read here
    /// aren't found.
    pub fn marked_devices_in<'a>(&'a self, review: &'a Review) -> Vec<MarkedDeviceUse<'a>> {
        let mut uses = Vec::new();
        for (device, mark) in self.marks.iter().filter(|(_, it)| it.other_holder().is_some()) {
            let answers =
                review.lanes.get(&mark.member).into_iter().flat_map(|it| it.counted.iter());
            let own = answers.filter(|(_, it)| it.now.device == Some(*device));
            let questions: Vec<&NodeId> = own.map(|(question, _)| question).collect();
            let mut signatures =
                self.sign_offs.get(&review.id).into_iter().flat_map(|it| &it.signatures);
            let has_signed = signatures.any(|it| it.device == *device);
            let agreed = review.board.agreed.values().flatten().map(|(_, by, at)| (by, at));
            let comments = review.board.comments.iter().map(|(_, by, at, _)| (by, at));
            let may_have_decided =
                agreed.chain(comments).any(|(by, at)| *by == Some(mark.member) && *at >= mark.at);
            if has_signed || may_have_decided || !questions.is_empty() {
                uses.push(MarkedDeviceUse { mark, questions, has_signed, may_have_decided });
            }
        }
        uses
    }

    /// Returns whether the user can approve `device` here: it is a marked one of theirs, and this device has no mark.
    pub fn may_approve(&self, device: &DeviceId) -> bool {
        let is_own = self.marks.get(device).is_some_and(|it| Some(it.member) == self.me);
        is_own && !self.marks.contains_key(&self.device)
    }

    /// Returns whether the user can confirm `recovery` on this device.
    pub fn may_confirm(&self, recovery: &WaitingRecovery) -> bool {
        let has_role = |it: Role| it == Role::Owner || !recovery.needs_owner;
        recovery.card.device != self.device && self.my_role().is_some_and(has_role)
    }
}
