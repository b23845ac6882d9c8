//! Handing out the keys of the [key rule](super::rule).
//!
//! Every reader gets a copy of the current control key and group key, and links lead from these to
//! all older ones. A personal key is wrapped for the group key and for its member's devices. Any
//! holder serves the readers that lack a key.
//!
//! **Invariant:** a key is passed on only once its operation has been read. So the sender knows
//! every removal that the key's maker knew.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, KeyId},
    time::Timestamp,
};
use muster_model::{
    control::{
        Member,
        fold::ControlState,
        op::{DeviceCard, Role, WrappedKey},
    },
    rights::refusal::Refusal,
};

use super::{
    received::{Holder, ReceivedLabel},
    rule::{Audience, SealingKey},
};
use crate::{
    format::{
        crypto_provider::CryptoProvider,
        envelope::EnvelopeKind,
        keys::{
            ContentKey, KEYS_STREAM, KeyLabel, KeyRotationLink, KeysPayload, Personal,
            PersonalKeyPayload,
        },
    },
    replica::{Replica, WriteError, write::WriteResult},
};

/// Most copies, and most links, in one envelope.
const KEYS_PER_ENVELOPE: usize = 300;

impl Replica {
    /// Writes the *due* operations: those that a device writes automatically, because other members
    /// need them. Returns whether anything was written.
    pub fn write_due_operations(&mut self, now: Timestamp) -> Result<bool, WriteError> {
        self.commit_applied_heads()?;
        if self.control().is_undecided() || self.is_provisional() {
            return Ok(false);
        }
        self.seal_for_cut_off_stand_ins()?;
        let mut wrote = self.revoke_orphaned_stand_ins(now)?;
        wrote |= self.write_due_admissions(now)?;
        let revision = self.state.keys.revision(&self.state.views);
        wrote |= self.write_due_for_stand_ins(now)?;
        wrote |= self.write_due_keys(now)?;
        wrote |= self.write_due_for_lanes(&self.own_identity.clone(), now)?;
        self.state.keys.announced_at = Some(revision);
        wrote |= self.write_complaint()?;
        wrote |= self.deliver_replies(now)?;
        wrote |= self.count_missed_recordings(now)?;
        wrote |= self.copy_stranded_checks(now)?;
        wrote |= self.finish_sitting(now)?;
        Ok(self.erase_replaced_text(now)? || wrote)
    }

    /// Reports to all members, once for each key, that this device can open no copy of it. A member
    /// who has the key sends it again.
    fn write_complaint(&mut self) -> Result<bool, WriteError> {
        let device = self.identity.device_id();
        let next = if self.is_device_removed() { None } else { self.state.keys.next_complaint() };
        let Some(key) = next else { return Ok(false) };
        let wraps = vec![(key, WrappedKey { device, sealed: Vec::new() })];
        let keys = KeysPayload { wraps, links: Vec::new() };
        self.in_transaction(|it| it.write_keys(&keys))?;
        Ok(true)
    }

    /// Sends keys to the readers that lack them. A facilitator also replaces retired keys at once,
    /// so that others needn't. Returns whether anything was written.
    fn write_due_keys(&mut self, now: Timestamp) -> Result<bool, WriteError> {
        let before = self.state.keys.revision(&self.state.views);
        if self.me().is_none() || self.state.keys.passed_on_at == Some(before) {
            return Ok(false);
        }
        if self.my_role() >= Some(Role::Facilitator)
            && self.usable_key(Audience::Facilitators).is_none()
        {
            self.in_transaction(|it| it.renew_keys(now))?;
        }
        let shared = self.missing_shared_keys()?;
        if shared != KeysPayload::default() {
            self.in_transaction(|it| it.write_keys(&shared))?;
        }
        let personal = self.missing_personal_keys();
        if !personal.is_empty() {
            self.in_transaction(|it| {
                personal.iter().try_for_each(|key| it.write_personal_key(key, now))
            })?;
        }
        self.state.keys.passed_on_at = Some(before);
        Ok(self.state.keys.revision(&self.state.views) != before)
    }

    /// Returns the copies of the current control key and group key that their readers lack, and the
    /// missing links.
    pub(super) fn missing_shared_keys(&self) -> Result<KeysPayload, WriteError> {
        let control = self.control();
        let keys = &self.state.keys;
        // The latest first: a link to it usually leads on to all older keys. Keys of void
        // operations are included, because content may be encrypted with them.
        let named = || control.named_keys.iter().rev();
        let control_keys: Vec<_> = named().filter_map(|it| keys.keyring.get(&it.control)).collect();
        let group_keys = named().filter_map(|it| self.group_key_of(it)).collect();
        let mut payload = KeysPayload::default();
        for (audience, role, older) in [
            (Audience::Members, Role::Observer, control_keys),
            (Audience::Facilitators, Role::Facilitator, group_keys),
        ] {
            // Only a key that may encrypt is handed out. Readers reach retired ones by its links.
            let Some(key) = self.usable_key(audience) else { continue };
            let id = key.id();
            // Others can't check a copy, so it only counts if its sender may hold the key.
            // Otherwise any device could keep a reader from getting it, by sending a broken copy
            // first.
            let is_reader = |it: &DeviceId| control.role_of(it) >= Some(role);
            let lacking =
                control.key_holders(role).filter(|it| keys.should_send(id, it.device, is_reader));
            payload.wraps.extend(wrap_key_with_id(&*self.crypto, &key, lacking));
            payload.links.extend(self.missing_links(&key, &older)?);
        }
        Ok(payload)
    }

    /// Links `key` to those of the `older` keys that it doesn't lead to yet. They are given with
    /// the latest first.
    fn missing_links(
        &self,
        key: &SealingKey,
        older: &[&ContentKey],
    ) -> Result<Vec<KeyRotationLink>, WriteError> {
        let mut reached = self.state.keys.linked_from(key.id());
        let mut links = Vec::new();
        for it in older {
            if !reached.contains(&it.id()) {
                reached.extend(self.state.keys.linked_from(it.id()));
                links.push(KeyRotationLink::seal(it, key, self.crypto.random_bytes()?));
            }
        }
        Ok(links)
    }

    pub(in crate::replica) fn write_keys(&mut self, keys: &KeysPayload) -> WriteResult {
        let key = SealingKey::public(self.workspace);
        let mut ids = Vec::new();
        let mut wraps = keys.wraps.chunks(KEYS_PER_ENVELOPE);
        let mut links = keys.links.chunks(KEYS_PER_ENVELOPE);
        for _ in 0..wraps.len().max(links.len()) {
            let payload = KeysPayload {
                wraps: wraps.next().unwrap_or_default().to_vec(),
                links: links.next().unwrap_or_default().to_vec(),
            };
            ids.push(self.write_envelope(
                EnvelopeKind::Keys,
                KEYS_STREAM,
                &key,
                &payload.encode(),
            )?);
        }
        Ok(ids)
    }

    /// Returns the key of `label`, if it is here, the label is true and its operation has been
    /// read.
    pub(super) fn key_with_label(&self, label: &KeyLabel) -> Option<&ContentKey> {
        self.control().keys_named_by(label.after)?;
        self.state.keys.keyring.get(&label.key).filter(|it| label.is_made_with(it))
    }

    /// Returns copies of the personal keys that the current group key, or a device of their member,
    /// doesn't lead to.
    fn missing_personal_keys(&self) -> Vec<PersonalKeyPayload> {
        let control = self.control();
        let keys = &self.state.keys;
        let Some(current) = control.current_keys() else { return Vec::new() };
        let copies_of = |received: &ReceivedLabel| {
            let label = received.label;
            let member = received.label.content.member();
            // Only copies from senders who could have had the key count: its member, and present or
            // former facilitators.
            let holders = keys.holders(label.key, |it| {
                control.member_id_of(it) == Some(member) || was_facilitator(control, it)
            });
            let devices =
                control.members.get(&member)?.own_devices().map(|it| Holder::Device(it.device));
            let mut readers = devices.chain(current.group.as_ref().map(|it| Holder::Key(it.id)));
            // Facilitators read through the group key, so their devices need no copies of their
            // own.
            if readers.all(|it| holders.contains(&it)) {
                return None;
            }
            let copies = self.personal_copies(label, self.key_with_label(&label)?, &holders);
            // Wrapping fails for an invalid public key. An empty payload would be written again and
            // again.
            (copies.for_group.is_some() || !copies.wraps.is_empty()).then_some(copies)
        };
        // A key may have several labels, because any member can claim it. `key_with_label` accepts
        // only one that proves possession, and the first that yields copies is used.
        keys.labels
            .values()
            .filter_map(|all| all.iter().filter(|it| self.looks_after(it)).find_map(copies_of))
            .collect()
    }

    /// Returns whether the user reads what the key seals, and others may need a copy. Keys that a
    /// former member makes up cause no work.
    fn looks_after(&self, received: &ReceivedLabel) -> bool {
        let KeyLabel { key, content, .. } = received.label;
        let is_reader =
            self.my_role() >= Some(Role::Facilitator) || self.me() == Some(content.member());
        is_reader
            && match content {
                Personal::Notes(_) => {
                    self.state.views.may_count(received.author, received.envelope)
                }
                Personal::Levels(review, member) => {
                    self.unpublished_keys(review, member).any(|it| it == key)
                }
            }
    }

    /// Wraps a personal key for its readers, except `holders`. While there is no group key, the
    /// facilitators' devices take its place.
    fn personal_copies(
        &self,
        label: KeyLabel,
        key: &ContentKey,
        holders: &BTreeSet<Holder>,
    ) -> PersonalKeyPayload {
        let control = self.control();
        let group = control.current_keys().and_then(|it| it.group.as_ref());
        let mut devices: Vec<_> = control
            .members
            .get(&label.content.member())
            .into_iter()
            .flat_map(Member::own_devices)
            .collect();
        // This device keeps a copy of its own, in case the group's recipient is false.
        devices.extend(control.device_card(&self.own_identity.device_id()));
        if group.is_none() {
            devices.extend(control.key_holders(Role::Facilitator));
        }
        let mut served = holders.clone();
        devices.retain(|it| served.insert(Holder::Device(it.device)));
        let for_group = group
            .filter(|it| !holders.contains(&Holder::Key(it.id)))
            .and_then(|it| Some((it.id, self.crypto.wrap_key(key, &it.recipient).ok()?)));
        let wraps = wrap_key_for_devices(&*self.crypto, key, devices);
        PersonalKeyPayload { label, is_new: false, for_group, wraps }
    }

    /// Labels a personal key, and wraps it for all its readers.
    pub(in crate::replica) fn wrap_personal_key(
        &mut self,
        content: Personal,
        key: &ContentKey,
        now: Timestamp,
    ) -> Result<PersonalKeyPayload, WriteError> {
        self.sealing_key(Audience::Members, now)?;
        let after = self.control().current_keys().ok_or(Refusal::NoKey)?.op;
        Ok(self.personal_copies(KeyLabel::new(key, content, after), key, &BTreeSet::new()))
    }

    /// Sends its readers a personal key that seals nothing more, such as that of a reply.
    pub(in crate::replica) fn share_personal_key(
        &mut self,
        content: Personal,
        key: &ContentKey,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let payload = self.wrap_personal_key(content, key, now)?;
        self.write_personal_key(&payload, now)
    }

    pub(in crate::replica) fn write_personal_key(
        &mut self,
        payload: &PersonalKeyPayload,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let key = self.sealing_key(Audience::Members, now)?;
        self.write_envelope(EnvelopeKind::PersonalKey, KEYS_STREAM, &key, &payload.encode())
            .map(drop)
    }
}

/// Returns whether `device` belongs or belonged to a member who was a facilitator or an owner at
/// some time.
pub(in crate::replica) fn was_facilitator(control: &ControlState, device: &DeviceId) -> bool {
    let roles = control.member_id_of(device).and_then(|it| control.role_histories.get(&it));
    roles.is_some_and(|roles| {
        roles.first >= Role::Facilitator
            || roles.later.iter().any(|it| it.role >= Role::Facilitator)
    })
}

/// Encrypts `key` for each device. A device whose public encryption key (`recipient`) is invalid
/// gets no copy.
fn wrap_key_for_devices<'a>(
    crypto: &dyn CryptoProvider,
    key: &ContentKey,
    cards: impl IntoIterator<Item = &'a DeviceCard>,
) -> Vec<WrappedKey> {
    let wraps = cards.into_iter().filter_map(|card| match crypto.wrap_key(key, &card.recipient) {
        Ok(sealed) => Some(WrappedKey { device: card.device, sealed }),
        Err(err) => {
            tracing::warn!(%err, device = %card.device.short(), "no key for a device");
            None
        }
    });
    wraps.collect()
}

/// Seals `key` to each device like [`wrap_key_for_devices`], with the key's id.
pub(in crate::replica) fn wrap_key_with_id<'a>(
    crypto: &dyn CryptoProvider,
    key: &ContentKey,
    cards: impl IntoIterator<Item = &'a DeviceCard>,
) -> Vec<(KeyId, WrappedKey)> {
    let id = key.id();
    wrap_key_for_devices(crypto, key, cards).into_iter().map(|it| (id, it)).collect()
}
