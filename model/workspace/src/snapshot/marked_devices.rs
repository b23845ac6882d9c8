//! Marked devices, whose user is in doubt.

use muster_base::ids::DeviceId;
use muster_scoring::answer::AnswerVersion;

use super::{Review, Workspace};
use crate::control::{
    Member,
    fold::{DeviceMark, MarkReason},
    op::DeviceCard,
};

/// Use of a marked device in a review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkedDeviceUse<'a> {
    pub mark: &'a DeviceMark,
    pub kind: MarkedUseKind,
}

/// Contribution of a marked device to a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MarkedUseKind {
    /// It wrote an answer that counts.
    Answered,
    /// It took an answer back.
    Withdrew,
    /// It signed the review off.
    Signed,
    /// Its member commented or recorded an agreed answer since its admission. These don't name
    /// their device.
    MayHaveDecided,
}

impl Workspace {
    /// Returns the mark of the device that wrote `answer`, if it has one.
    pub fn mark_of(&self, answer: &AnswerVersion) -> Option<&DeviceMark> {
        self.marks.get(&answer.device?)
    }

    /// Returns whether `mark` is on a former guest's first device, and no other was admitted in
    /// their name. If one was, either may be the false one: an admission can be backdated.
    pub fn is_uncontested(&self, mark: &DeviceMark) -> bool {
        let mut marks = self.marks.values().filter(|it| it.member == mark.member);
        mark.is_first && marks.all(|it| it.is_first || it.other_holder().is_none())
    }

    /// Returns whether `mark` is on a member's new computer: a colleague admitted it, and no device
    /// remains that could approve it. That is an ordinary event, which nothing warns of.
    pub fn is_new_computer(&self, mark: &DeviceMark) -> bool {
        let mut devices = self.members.get(&mark.member).into_iter().flat_map(Member::own_devices);
        matches!(mark.reason, MarkReason::AdmittedBy(_))
            && !mark.is_first
            && devices.all(|it| self.marks.contains_key(&it.device))
    }

    /// Returns the other devices of the member to whom `device` belongs, if a colleague admitted it.
    /// They may be gone.
    pub fn devices_replaced_by(&self, device: DeviceId) -> Vec<&DeviceCard> {
        let mark = self.marks.get(&device).filter(|it| it.other_holder().is_some());
        let member = mark.and_then(|it| self.members.get(&it.member));
        member.into_iter().flat_map(Member::own_devices).filter(|it| it.device != device).collect()
    }

    /// Returns the uses in `review` of marked devices that another member could hold, other than
    /// [new computers](Self::is_new_computer). Answers that can't be read here aren't found.
    ///
    /// Of an [uncontested](Self::is_uncontested) device only signatures are listed: its inviter
    /// could record any answer for the guest anyway, but couldn't sign for them.
    pub fn marked_devices_in<'a>(&'a self, review: &'a Review) -> Vec<MarkedDeviceUse<'a>> {
        let mut uses = Vec::new();
        for (device, mark) in &self.marks {
            if mark.other_holder().is_none() || self.is_new_computer(mark) {
                continue;
            }
            let mut answers =
                review.lanes.get(&mark.member).into_iter().flat_map(|it| it.counted.values());
            let mut signatures = self.sign_off(review.id).into_iter().flat_map(|it| &it.signatures);
            let agreed = review.dossier.agreed.values().flatten().map(|(_, by, at)| (by, at));
            let mut decisions =
                agreed.chain(review.dossier.comments.iter().map(|(_, by, at, _)| (by, at)));
            let kinds = [
                (
                    MarkedUseKind::Answered,
                    answers.any(|it| it.now.answer.is_some() && it.now.device == Some(*device)),
                ),
                (MarkedUseKind::Withdrew, review.withdrawn_on.contains(device)),
                (MarkedUseKind::Signed, signatures.any(|it| it.device == *device)),
                (
                    MarkedUseKind::MayHaveDecided,
                    decisions.any(|(by, at)| *by == Some(mark.member) && *at >= mark.at),
                ),
            ];
            let is_doubted = !self.is_uncontested(mark);
            uses.extend(
                kinds
                    .into_iter()
                    .filter(|&(kind, is_used)| {
                        is_used && (is_doubted || kind == MarkedUseKind::Signed)
                    })
                    .map(|(kind, _)| MarkedDeviceUse { mark, kind }),
            );
        }
        uses
    }

    /// Returns whether the user can approve `device` here: it is a marked one of theirs, and this
    /// device has no mark.
    pub fn may_approve(&self, device: &DeviceId) -> bool {
        let is_own = self.marks.get(device).is_some_and(|it| Some(it.member) == self.me);
        is_own && !self.marks.contains_key(&self.device)
    }
}
