//! Orders to erase [free text](crate::content::free_text). No order erases a level.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, EnvelopeId, MemberId, ReviewId, StreamId};

use super::state::ControlState;
use crate::control::{FreeTextScope, ReviewState, op::DeviceCard};

/// The subject of an effective operation that erases free text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ErasureOrder {
    /// All free text of a member, including any that arrives later.
    Member(MemberId),
    Texts(WithdrawnTexts),
}

/// Envelopes to erase. The fold doesn't know who wrote them, so an entry with a device holds only
/// if that device did.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WithdrawnTexts(pub(super) BTreeSet<(EnvelopeId, Option<DeviceId>)>);

impl WithdrawnTexts {
    /// Returns whether `envelope`, which `author` wrote, is among them.
    pub fn contains(&self, envelope: EnvelopeId, author: DeviceId) -> bool {
        self.0.contains(&(envelope, None)) || self.0.contains(&(envelope, Some(author)))
    }

    /// Returns the envelopes that were named, with or without the right to erase them.
    pub fn named(&self) -> impl Iterator<Item = EnvelopeId> {
        self.0.iter().map(|(envelope, _)| *envelope)
    }

    pub fn add(&mut self, other: &Self) {
        self.0.extend(&other.0);
    }

    pub fn retain(&mut self, keeps: impl Fn(EnvelopeId) -> bool) {
        self.0.retain(|(envelope, _)| keeps(*envelope));
    }

    pub fn is_subset(&self, other: &Self) -> bool {
        self.0.is_subset(&other.0)
    }
}

impl ControlState {
    /// Returns whether an owner erased the notes of `review`, and it takes no new ones. No reply to
    /// it is kept then.
    pub fn has_erased_notes(&self, review: ReviewId) -> bool {
        self.erasure.erased_reviews.contains(&review)
            && self
                .reviews
                .get(&review)
                .is_some_and(|it| it.state == ReviewState::Closed || it.removed.is_some())
    }

    /// Returns all streams that may have free text of `member`.
    pub fn free_text_streams(&self, member: MemberId) -> impl Iterator<Item = StreamId> {
        let plans = self.assessments.keys().copied().map(FreeTextScope::Plan);
        let reviews = self.reviews.keys().copied().flat_map(FreeTextScope::of_review);
        plans.chain(reviews).map(move |it| it.of(member).id())
    }

    /// Returns the current and former devices whose texts the user of `device` may withdraw for
    /// `member`: the user's own, and the stand-ins with which they recorded for `member`.
    pub(super) fn devices_written_with(&self, device: DeviceId, member: MemberId) -> Vec<DeviceId> {
        let current = self.device_cards().map(|(member, card)| (member.id, card));
        let former = self.former.values().map(|it| (it.member, &it.card));
        let mut cards: Vec<_> = current.chain(former).collect();
        let user_of = |card: &DeviceCard| self.member_id_of(&card.recorder.unwrap_or(card.device));
        let user = cards.iter().find(|(_, it)| it.device == device).and_then(|(_, it)| user_of(it));
        cards.retain(|(of, card)| Some(*of) == user || *of == member && user_of(card) == user);
        cards.into_iter().map(|(_, it)| it.device).collect()
    }
}
