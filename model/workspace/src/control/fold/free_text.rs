//! The readers of [free text](crate::content::free_text), and the free text that is to be erased.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, MemberId, ReviewId};

use super::state::ControlState;
use crate::control::{
    ERASED_NAME, FreeTextScope, FreeTextStream, Invite, Member,
    op::{RenameTarget, Role},
};

/// The control history's statements about free text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FoldedErasures {
    /// Erased members, in the order of the history.
    pub erased: Vec<MemberId>,
    pub withdrawn: super::WithdrawnTexts,
    /// Reviews whose notes an owner erased.
    pub erased_reviews: BTreeSet<ReviewId>,
}

impl ControlState {
    /// Returns whether `reader` may read `stream`. All members read comments; facilitators and the
    /// author read notes.
    pub fn reads_free_text(&self, stream: FreeTextStream, reader: &Member) -> bool {
        let is_own = reader.id == stream.member;
        let is_facilitator = reader.role >= Role::Facilitator;
        match stream.scope {
            FreeTextScope::Plan(assessment) => self.assessments.contains_key(&assessment),
            FreeTextScope::Confidential(id) => is_facilitator && self.reviews.contains_key(&id),
            FreeTextScope::Answers(id) => {
                (is_own || is_facilitator) && self.reviews.contains_key(&id)
            }
            FreeTextScope::Discussion(id) => self.reviews.contains_key(&id),
        }
    }

    /// Replaces the names of erased members everywhere but in the log.
    pub(super) fn hide_erased_names(&mut self) {
        for (id, number) in self.erasure.erased.iter().zip(1_u32..) {
            let Some(member) = self.members.get_mut(id) else { continue };
            member.is_erased = true;
            member.name = if number == 1 {
                ERASED_NAME.to_owned()
            } else {
                format!("{ERASED_NAME} {number}")
            };
            self.name_histories.remove(&RenameTarget::Member(*id));
            let was_theirs =
                |device: &DeviceId| self.former.get(device).is_some_and(|it| it.member == *id);
            let theirs = self.invites.values().filter(|invite| {
                invite.member == Some(*id) || invite.joined.iter().any(|(it, _)| was_theirs(it))
            });
            let theirs: Vec<Invite> = theirs.cloned().collect();
            for invite in self.invites.values_mut() {
                if theirs
                    .iter()
                    .any(|it| it.id == invite.id || invite.joined.is_empty() && it.repeats(invite))
                {
                    invite.name.clear();
                }
            }
            for mark in self.marks.values_mut().filter(|it| it.member == *id) {
                mark.device_name.clone_from(&member.name);
            }
        }
    }
}
