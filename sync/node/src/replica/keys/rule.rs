//! The one rule that decides which key may seal.
//!
//! | Key | Seals | Holders |
//! |---|---|---|
//! | control key | operations, dossiers, comments | all members |
//! | group key | requests, replies, interviews, addresses, personal keys | facilitators and owners |
//! | personal key | one member's notes, or their levels in one review | that member, and the holders of the group key |
//!
//! The recovery code holds what an owner does.
//!
//! **Invariant:** a key seals only once its operation has been read, and until that is
//! [retired](muster_model::control::fold::NamedKeys::is_retired). Otherwise the writer makes a new
//! one, in any role. So content opens only for devices that may read in the writer's history, or in
//! one that extends it.

use std::ops::Deref;

use muster_base::{ids::WorkspaceId, time::Timestamp};
use muster_model::{
    control::{
        FreeTextScope, FreeTextStream,
        fold::{ControlState, NamedKeys, RejectReason},
        op::Role,
    },
    rights::refusal::Refusal,
};

use crate::{
    format::{
        envelope::unsent::EditToSend,
        keys::{ContentKey, Personal, SharedKeys, keys_stream_key},
    },
    replica::{
        Replica, WriteError,
        write::{WriteResult, refuse_edit},
    },
};

/// The readers of something that is sealed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::replica) enum Audience {
    Members,
    Facilitators,
    /// The facilitators and one member.
    Personal(Personal),
}

impl Audience {
    pub(in crate::replica) fn of_free_text(stream: FreeTextStream) -> Self {
        match stream.scope {
            FreeTextScope::Discussion(_) | FreeTextScope::Plan(_) => Self::Members,
            FreeTextScope::Confidential(_) => Self::Facilitators,
            FreeTextScope::Answers(_) => Self::Personal(Personal::Notes(stream.member)),
        }
    }
}

/// A key that the rule allows to seal. A replica writes envelopes and links with no other type.
#[derive(Debug, Clone)]
pub(in crate::replica) struct SealingKey(ContentKey);

impl SealingKey {
    /// Returns the key of the keys stream, which hides nothing.
    pub(in crate::replica) fn public(workspace: WorkspaceId) -> Self {
        Self(keys_stream_key(workspace))
    }

    /// Returns the key that the rule allowed when `edit` was written.
    pub(in crate::replica) fn at_writing(edit: &EditToSend) -> Self {
        Self(ContentKey::from_bytes(edit.key))
    }

    #[cfg(test)]
    pub(in crate::replica) fn forged(key: ContentKey) -> Self {
        Self(key)
    }
}

impl Deref for SealingKey {
    type Target = ContentKey;

    fn deref(&self) -> &ContentKey {
        &self.0
    }
}

impl Replica {
    /// Returns the key that may seal for `audience` now, if this device has one.
    pub(in crate::replica) fn usable_key(&self, audience: Audience) -> Option<SealingKey> {
        let control = self.control();
        let keys = &self.state.keys;
        let key = match audience {
            Audience::Members => keys.keyring.get(&control.current_keys()?.control),
            Audience::Facilitators => self.group_key_of(control.current_keys()?),
            Audience::Personal(content) => keys
                .made_here(content)
                .filter(|label| control.keys_named_by(label.after).is_some_and(|it| !it.is_retired))
                .find_map(|it| keys.keyring.get(&it.key)),
        };
        key.cloned().map(SealingKey)
    }

    /// Returns the [usable key](Self::usable_key) for `audience`. If there is none, makes one in
    /// the open transaction.
    pub(in crate::replica) fn sealing_key(
        &mut self,
        audience: Audience,
        now: Timestamp,
    ) -> Result<SealingKey, WriteError> {
        if let Some(key) = self.usable_key(audience) {
            return Ok(key);
        }
        let own = self.own_identity.clone();
        let Some(role) =
            self.control().role_of(&own.device_id()).filter(|_| !self.is_provisional())
        else {
            return Ok(self.key_before_admission(audience).ok_or(Refusal::NotAdmitted)?);
        };
        self.run_as(&own, |it| match audience {
            Audience::Facilitators if role < Role::Facilitator => {
                refuse_edit(RejectReason::NotFacilitator)
            }
            Audience::Members | Audience::Facilitators => it.make_shared_keys(role, now),
            Audience::Personal(content) => it.make_personal_key(content, now),
        })?;
        Ok(self.usable_key(audience).ok_or(Refusal::NoKey)?)
    }

    /// A device that is no member's can't name a key. It seals a reply with keys of its own, and
    /// its recovery with the last control key.
    fn key_before_admission(&self, audience: Audience) -> Option<SealingKey> {
        let key = match audience {
            Audience::Members => {
                self.state.keys.keyring.get(self.control().control_keys.last()?)?.clone()
            }
            Audience::Facilitators => return None,
            Audience::Personal(Personal::Notes(_)) => self
                .identity
                .reply_text_key(self.pending_sitting()?.review()?, self.state.reply_generation),
            Audience::Personal(Personal::Levels(..)) => {
                self.identity.reply_lane_key(self.pending_sitting()?.review()?)
            }
        };
        Some(SealingKey(key))
    }

    /// Returns the group key of `named`, if it is here and the author of that operation had it too.
    pub(super) fn group_key_of(&self, named: &NamedKeys) -> Option<&ContentKey> {
        let key = self.state.keys.keyring.get(&named.group.as_ref()?.id)?;
        (SharedKeys::derive(key.clone(), named.maker).control.id() == named.control).then_some(key)
    }

    /// Makes sure that the keys of this device's role are usable, and that all their readers have
    /// them.
    pub(in crate::replica) fn renew_keys(&mut self, now: Timestamp) -> WriteResult {
        self.run_as(&self.own_identity.clone(), |it| {
            match it.my_role() {
                None => return Ok(Vec::new()),
                Some(Role::Observer | Role::Respondent) => {
                    it.sealing_key(Audience::Members, now)?
                }
                Some(Role::Facilitator | Role::Owner) => {
                    it.sealing_key(Audience::Facilitators, now)?
                }
            };
            it.write_keys(&it.missing_shared_keys()?)
        })
    }

    fn make_shared_keys(&mut self, role: Role, now: Timestamp) -> Result<(), WriteError> {
        let secret = ContentKey::from_bytes(self.crypto.random_bytes()?);
        let keys = SharedKeys::derive(secret, self.identity.device_id());
        let op = keys.to_op(role, self.control().rights());
        self.state.keys.keyring.insert(keys.control.clone());
        self.state.keys.keyring.insert(keys.group);
        // It has to follow every change of rights, and one operation joins only so many heads.
        for _ in 0..self.control().heads.len().div_ceil(ControlState::MAX_PARENTS - 1) {
            self.write_op_under(&SealingKey(keys.control.clone()), op.clone(), now)?;
        }
        self.write_keys(&self.missing_shared_keys()?).map(drop)
    }

    fn make_personal_key(&mut self, content: Personal, now: Timestamp) -> Result<(), WriteError> {
        let key = ContentKey::from_bytes(self.crypto.random_bytes()?);
        let mut payload = self.wrap_personal_key(content, &key, now)?;
        payload.is_new = true;
        self.state.keys.keyring.insert(key);
        self.write_personal_key(&payload, now)
    }
}
