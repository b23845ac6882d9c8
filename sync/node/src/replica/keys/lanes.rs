//! Lane keys in the control history. A member *announces* the keys under which their levels count.
//! Once a review is no longer secret, the keys are *published*: an operation holds the key itself,
//! for all members.

use muster_base::{
    ids::{EnvelopeId, KeyId, MemberId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    control::{
        ReviewState,
        op::{ControlOp, Role},
    },
    rights::{Permission, refusal::Refusal},
};

use super::rule::{Audience, SealingKey};
use crate::{
    format::keys::{ContentKey, Personal, identity::Identity},
    replica::{Replica, WriteError, write::refuse_edit},
};

impl Replica {
    /// Returns the key with which to seal new answers of `me`, and announces it if needed. Adds the
    /// written operations to `ids`. Fails if `me` can't answer in `review`.
    pub(in crate::replica) fn lane_key(
        &mut self,
        review: ReviewId,
        me: MemberId,
        now: Timestamp,
        ids: &mut Vec<EnvelopeId>,
    ) -> Result<SealingKey, WriteError> {
        let control = self.control();
        if control.review(review).ok_or(Refusal::NoReview)?.state == ReviewState::Closed {
            return refuse_edit(Refusal::ReviewClosed);
        }
        if control.members.get(&me).is_some_and(|it| it.role == Role::Observer) {
            return refuse_edit(Refusal::RoleTooLow(Permission::Answer(review, None)));
        }
        let key = self.sealing_key(Audience::Personal(Personal::Levels(review, me)), now)?;
        if self.is_provisional() {
            return Ok(key);
        }
        // A new answer builds on those from the member's other devices. If one is revoked, its
        // announcements may become void, so this device repeats them.
        let needed: Vec<_> = self.keys_of_lane(review, me).chain([&*key]).cloned().collect();
        for it in &needed {
            if !self.state.keys.has_announced(self.identity.device_id(), review, me, &it.id()) {
                ids.push(self.announce_key(review, me, it, now)?);
            }
        }
        Ok(key)
    }

    /// Returns the announced keys of a lane that this device may pass on.
    pub(in crate::replica) fn keys_of_lane(
        &self,
        review: ReviewId,
        member: MemberId,
    ) -> impl Iterator<Item = &ContentKey> {
        let announced = self.control().lane_keys(review, member).iter();
        announced.filter_map(move |it| self.labelled_lane_key(review, member, *it))
    }

    fn labelled_lane_key(
        &self,
        review: ReviewId,
        member: MemberId,
        key: KeyId,
    ) -> Option<&ContentKey> {
        let labels = self.state.keys.labels.get(&key)?.iter().map(|it| &it.label);
        labels
            .filter(|it| it.content == Personal::Levels(review, member))
            .find_map(|it| self.key_with_label(it))
    }

    pub(in crate::replica) fn unpublished_keys(
        &self,
        review: ReviewId,
        member: MemberId,
    ) -> impl Iterator<Item = KeyId> {
        let lane = self.control().reviews.get(&review).and_then(|it| it.lanes.get(&member));
        lane.into_iter().flat_map(|lane| {
            lane.keys
                .iter()
                .copied()
                .filter(|id| lane.published_keys.iter().all(|it| KeyId::of_key(it) != *id))
        })
    }

    /// Announces a key of `member`'s lane, and publishes it unless the review is secret.
    pub(in crate::replica) fn announce_key(
        &mut self,
        review: ReviewId,
        member: MemberId,
        key: &ContentKey,
        now: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        if self.labelled_lane_key(review, member, key.id()).is_none() {
            self.share_personal_key(Personal::Levels(review, member), key, now)?;
        }
        let is_secret = self.control().reviews.get(&review).ok_or(Refusal::NoReview)?.is_secret();
        let open = (!is_secret).then_some(*key.as_bytes());
        self.write_op(ControlOp::LaneKey { review, member, key: key.id(), open }, now)
    }

    /// Writes the announcements and submissions that are due for this device or one of its
    /// stand-ins. Returns whether there were any.
    pub(in crate::replica) fn write_due_for_lanes(
        &mut self,
        author: &Identity,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let Some(me) = self.control().current_member_of(&author.device_id()).map(|it| it.id) else {
            return Ok(false);
        };
        let keys =
            if self.state.keys.announced_at == Some(self.state.keys.revision(&self.state.views)) {
                Vec::new()
            } else {
                self.run_as(author, |it| [it.keys_to_publish(me), it.keys_to_repeat(me)].concat())
            };
        for (review, member, key) in &keys {
            self.in_transaction(|replica| {
                replica.run_as(author, |it| it.announce_key(*review, *member, key, now))
            })?;
        }
        let submissions = self.read_fully(|it| it.due_submissions(me))?;
        for op in &submissions {
            self.in_transaction(|replica| {
                replica.run_as(author, |it| it.write_op(op.clone(), now))
            })?;
        }
        Ok(!keys.is_empty() || !submissions.is_empty())
    }

    /// Returns the keys that the author of a reveal lacked: those of `me`, and for a facilitator
    /// all.
    fn keys_to_publish(&self, me: MemberId) -> Vec<(ReviewId, MemberId, ContentKey)> {
        let mut due = Vec::new();
        let is_facilitator = self.my_role() >= Some(Role::Facilitator);
        for review in self.control().reviews.values().filter(|it| !it.is_secret()) {
            let lanes =
                if is_facilitator { review.lanes.range(..) } else { review.lanes.range(me..=me) };
            for (&member, _) in lanes {
                let keys = self
                    .unpublished_keys(review.id, member)
                    .filter_map(|it| self.labelled_lane_key(review.id, member, it));
                due.extend(keys.map(|it| (review.id, member, it.clone())));
            }
        }
        due
    }

    /// Returns the keys whose announcement by this device is void.
    ///
    /// For example, Ben answers offline while he is demoted to observer. When he becomes a
    /// respondent again, his answers count, and the others need the key.
    fn keys_to_repeat(&self, me: MemberId) -> Vec<(ReviewId, MemberId, ContentKey)> {
        let control = self.control();
        let keys = &self.state.keys;
        let mut due = Vec::new();
        if self.my_role() < Some(Role::Respondent) {
            return due;
        }
        for review in control.reviews.values().filter(|it| it.state != ReviewState::Closed) {
            let own = keys.announcements.get(&(self.identity.device_id(), review.id, me));
            let void = own
                .into_iter()
                .flatten()
                .filter(|it| !control.lane_keys(review.id, me).contains(it));
            due.extend(void.filter_map(|it| Some((review.id, me, keys.keyring.get(it)?.clone()))));
        }
        due
    }
}
