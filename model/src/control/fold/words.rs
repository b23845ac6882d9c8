//! The readers of [words](crate::words), and the words that are to be erased.

use std::collections::{BTreeMap, BTreeSet};

use super::state::{ControlState, ReviewRecord};
use crate::{
    control::op::{DeviceCard, RenameTarget, Role},
    ids::{DeviceId, MemberId, ReviewId},
    words::{ERASED_NAME, WordsScope, WordsStream},
    workspace::Member,
};

/// The control history's statements about words.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WordsRecord {
    /// Erased members, in the order of the history.
    pub erased: Vec<MemberId>,
    pub withdrawn: super::WithdrawnTexts,
    /// Reviews whose notes an owner erased.
    pub erased_reviews: BTreeSet<ReviewId>,
    /// Readers whom a facilitator named.
    pub(super) named_readers: BTreeSet<(ReviewId, MemberId)>,
    /// Number of members who had been admitted when each review was opened.
    pub(super) members_at_opening: BTreeMap<ReviewId, usize>,
}

impl ControlState {
    /// Returns whether `reader` may read `stream`.
    pub fn reads_words(&self, stream: WordsStream, reader: &Member) -> bool {
        let is_own = reader.id == stream.member;
        let is_facilitator = reader.role >= Role::Facilitator;
        match stream.scope {
            WordsScope::Plan(assessment) => self.assessments.contains_key(&assessment),
            WordsScope::Confidential(id) => is_facilitator && self.reviews.contains_key(&id),
            WordsScope::Answers(id) => {
                self.reviews.get(&id).is_some_and(|it| is_own || self.reads_notes(it, reader))
            }
            WordsScope::Discussion(id) => self.reviews.get(&id).is_some_and(|review| {
                let was_member =
                    self.words.members_at_opening.get(&id).is_some_and(|it| reader.seniority < *it);
                is_own || is_facilitator || was_member || self.takes_part(review, reader.id)
            }),
        }
    }

    /// Returns whether `reader` may read the words of other people's answers in `review`.
    pub(crate) fn reads_notes(&self, review: &ReviewRecord, reader: &Member) -> bool {
        reader.role >= Role::Facilitator
            || !review.is_secret() && self.takes_part(review, reader.id)
    }

    /// Returns whether `member` was named as a reader, or has answers that count. Until those are fixed, being asked
    /// is enough. Merely answering is not, or a newcomer could answer their way into any review that was left open.
    fn takes_part(&self, review: &ReviewRecord, member: MemberId) -> bool {
        if self.words.named_readers.contains(&(review.id, member)) {
            true
        } else if review.is_pinned() {
            let pinned = review.lanes.get(&member).and_then(|it| it.pinned.as_ref());
            pinned.is_some_and(|it| !it.is_empty()) && !review.is_excluded(member)
        } else if let Some(signature) = review.signed.first() {
            signature.state.lanes.iter().any(|it| it.member == member)
        } else {
            review.assignments.contains_key(&member)
        }
    }

    /// Returns the devices that may get a key of `stream`, including the recovery code.
    pub fn word_readers(&self, stream: WordsStream) -> Vec<&DeviceCard> {
        let readers = self.members.values().filter(|it| self.reads_words(stream, it));
        readers.flat_map(Member::own_devices).chain(self.recovery_card()).collect()
    }

    /// Returns a number that grows whenever a device is removed, a role changes or the recovery code is replaced.
    pub fn rights_epoch(&self) -> u64 {
        let role_changes = self.role_histories.values().map(|it| it.later.len());
        let changes: usize = role_changes.chain([self.device_removals.len()]).sum();
        u64::try_from(changes).unwrap_or(u64::MAX)
    }

    /// Replaces the names of erased members everywhere but in the log.
    pub(super) fn hide_erased_names(&mut self) {
        for (id, number) in self.words.erased.iter().zip(1_u32..) {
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
            for invite in self.invites.values_mut() {
                if invite.member == Some(*id) || invite.joined.iter().any(|(it, _)| was_theirs(it))
                {
                    invite.note.clear();
                }
            }
            for mark in self.marks.values_mut().filter(|it| it.member == *id) {
                mark.device_name.clone_from(&member.name);
            }
        }
    }
}
