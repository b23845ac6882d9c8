//! Distribution of keys: which keys this device has, which devices were sent them, and which it still has to send.
//!
//! A *control key* seals the control history and the boards. It is replaced whenever a member or device is removed
//! ([`removal`](super::removal)). Envelopes of the keys stream carry a copy for each device, and *links*: older keys that are
//! encrypted with newer ones.
//!
//! A *lane key* seals one member's answers in one review. Operations of the control history *announce* it: before the
//! reveal with a copy for each reader, and afterwards *published* for all members.
//!
//! A *copy* (or *wrap*) is a key encrypted for one device. The history *grants* a lane key to this device if a valid
//! operation publishes it or has a copy for it. A device whose copy of a control key can't be decrypted writes a
//! *complaint*, so that another member sends the key again.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    control::{
        fold::{ControlState, LaneRecord, ReviewRecord},
        op::{ControlOp, DeviceCard, Role, Secrecy, WrappedKey},
    },
    ids::{DeviceId, KeyId, MemberId, ReviewId, WorkspaceId},
    time::Timestamp,
    workspace::{ReviewState, views::WorkspaceViews},
};

use super::{Replica, WriteError};
use crate::{
    crypto_provider::CryptoProvider,
    identity::Identity,
    keys::{ContentKey, KeyRing, KeyRotationLink, KeysPayload, keys_stream_key},
};

/// Maximum number of complaints that this device writes about the broken copies of one sender.
const MAX_COMPLAINTS: usize = 8;

/// The keys that are here, and the devices known to have them.
#[derive(Debug, Default)]
pub(super) struct KeyDistribution {
    pub(super) keyring: KeyRing,
    /// Senders of a control key, by key and receiver. Only the receiver knows whether the copy opens.
    pub(super) senders: BTreeMap<(KeyId, DeviceId), BTreeSet<DeviceId>>,
    /// Devices that complained that no copy of a key opens.
    complaints: BTreeSet<(KeyId, DeviceId)>,
    /// Senders of copies that don't open on this device, by key.
    broken: BTreeMap<KeyId, BTreeSet<DeviceId>>,
    /// Links, by the newer key.
    pub(super) links: BTreeMap<KeyId, Vec<KeyRotationLink>>,
    /// Control keys under which each lane key was published. A device that had one of them knows the lane key.
    published: BTreeMap<KeyId, BTreeSet<KeyId>>,
    /// Lane keys by the device that announced them, valid or not.
    announced: BTreeMap<(DeviceId, ReviewId, MemberId), BTreeSet<KeyId>>,
    /// Lane keys that this device sealed to others, with the receivers.
    sealed_to: BTreeSet<(KeyId, DeviceId)>,
    /// Lane keys that are here because the control history grants them.
    granted: BTreeSet<KeyId>,
    /// Numbers of operations, links and keys when `collect_keys` last found nothing new. While they are the same, it
    /// needn't search again.
    counts_at_last_search: Option<[usize; 3]>,
    /// Numbers of operations and granted keys when `has_lost_grant` last found all grants valid.
    counts_at_last_check: Option<[usize; 2]>,
}

impl KeyDistribution {
    /// Begins with the key that every device derives from the workspace's id.
    pub(super) fn new(workspace: WorkspaceId) -> Self {
        let mut keys = Self::default();
        keys.keyring.insert(keys_stream_key(workspace));
        keys
    }

    /// Notes the lane keys that an operation publishes under the control key `control_key`.
    pub(super) fn add_published(&mut self, op: &ControlOp, control_key: KeyId) {
        for key in published_keys(op) {
            self.published.entry(ContentKey::from_bytes(key).id()).or_default().insert(control_key);
        }
    }

    /// Returns whether the lane key `key` was published under a control key other than `current`, so that a removed
    /// member may know it.
    pub(super) fn is_known_to_others(&self, key: &KeyId, current: KeyId) -> bool {
        self.published.get(key).is_some_and(|all| all.iter().any(|it| *it != current))
    }

    /// Notes a lane key that `author` announced.
    ///
    /// A key that this device announced itself goes into the key ring even if the operation is void, so that a member
    /// who was removed without knowing it can still read their own answers.
    pub(super) fn add_announced(
        &mut self,
        crypto: &dyn CryptoProvider,
        identity: &Identity,
        author: DeviceId,
        op: &ControlOp,
    ) {
        let ControlOp::LaneKey { review, member, key, open, wraps } = op else { return };
        self.announced.entry((author, *review, *member)).or_default().insert(*key);
        if author != identity.device_id() {
            return;
        }
        self.sealed_to.extend(wraps.iter().map(|it| (*key, it.device)));
        if self.keyring.contains(key) {
            return;
        }
        let open = open.map(ContentKey::from_bytes).filter(|it| it.id() == *key);
        let mut own = wraps.iter().filter(|it| it.device == identity.device_id());
        let unwrapped = || own.find_map(|it| unwrap_checked(crypto, identity, *key, &it.sealed));
        if let Some(key) = open.or_else(unwrapped) {
            self.keyring.insert(key);
        }
    }

    /// Adds the keys that `author` sent to this device, and notes those that it sent to others.
    pub(super) fn add_payload(
        &mut self,
        crypto: &dyn CryptoProvider,
        identity: &Identity,
        author: DeviceId,
        payload: KeysPayload,
    ) {
        for link in payload.links {
            self.links.entry(link.newer).or_default().push(link);
        }
        for (id, wrap) in payload.wraps {
            if wrap.sealed.is_empty() {
                // An empty copy is a complaint. Only the receiver itself can have one.
                if wrap.device == author {
                    self.complaints.insert((id, author));
                }
                continue;
            }
            self.senders.entry((id, wrap.device)).or_default().insert(author);
            if wrap.device == identity.device_id() && !self.keyring.contains(&id) {
                match unwrap_checked(crypto, identity, id, &wrap.sealed) {
                    Some(key) => drop(self.keyring.insert(key)),
                    None => drop(self.broken.entry(id).or_default().insert(author)),
                }
            }
        }
    }

    /// Adds the lane keys that the control history grants to this device, and older keys that follow from those here.
    pub(super) fn collect_keys(
        &mut self,
        crypto: &dyn CryptoProvider,
        identity: &Identity,
        views: &WorkspaceViews,
    ) {
        loop {
            let links = self.links.values().map(Vec::len).sum();
            let counts = [views.operation_count(), links, self.keyring.len()];
            if self.counts_at_last_search == Some(counts) {
                return;
            }
            let granted = self.new_grants(crypto, identity, views.control());
            self.granted.extend(granted.iter().map(ContentKey::id));
            let linked = self.new_linked_keys();
            if granted.is_empty() && linked.is_empty() {
                self.counts_at_last_search = Some(counts);
            }
            for key in granted.into_iter().chain(linked) {
                self.keyring.insert(key);
            }
        }
    }

    fn new_grants(
        &self,
        crypto: &dyn CryptoProvider,
        identity: &Identity,
        control: &ControlState,
    ) -> Vec<ContentKey> {
        let mut found = Vec::new();
        for lane in control.reviews.values().flat_map(|it| it.lanes.values()) {
            found.extend(lane.open.iter().map(|it| ContentKey::from_bytes(*it)));
            for key in lane.keys.iter().filter(|it| !self.keyring.contains(it)) {
                let mut copies = lane.wraps_for(*key, identity.device_id());
                found.extend(copies.find_map(|it| unwrap_checked(crypto, identity, *key, it)));
            }
        }
        found.retain(|it| !self.keyring.contains(&it.id()));
        found
    }

    fn new_linked_keys(&self) -> Vec<ContentKey> {
        let mut found = Vec::new();
        for (newer, links) in &self.links {
            let Some(newer) = self.keyring.get(newer) else { continue };
            let new = links.iter().filter(|it| !self.keyring.contains(&it.older));
            found.extend(new.filter_map(|it| it.open(newer)));
        }
        found
    }

    /// Returns whether a lane key in `granted` is no longer granted, because the operation that granted it became void.
    pub(super) fn has_lost_grant(&mut self, views: &WorkspaceViews, device: DeviceId) -> bool {
        let counts = [views.operation_count(), self.granted.len()];
        if self.granted.is_empty() || self.counts_at_last_check == Some(counts) {
            return false;
        }
        let mut lost = self.granted.clone();
        for lane in views.control().reviews.values().flat_map(|it| it.lanes.values()) {
            for open in &lane.open {
                lost.remove(&ContentKey::from_bytes(*open).id());
            }
            lost.retain(|key| !lane.wraps.contains_key(&(*key, device)));
        }
        if lost.is_empty() {
            self.counts_at_last_check = Some(counts);
        }
        !lost.is_empty()
    }

    /// Returns `key` and all older keys that its links lead to. Links that can't be decrypted are ignored.
    pub(super) fn linked_from(&self, key: KeyId) -> BTreeSet<KeyId> {
        let mut out = BTreeSet::new();
        let mut to_visit = vec![key];
        while let Some(id) = to_visit.pop() {
            if out.insert(id)
                && let Some(key) = self.keyring.get(&id)
            {
                let links = self.links.get(&id).into_iter().flatten();
                let unknown = links.filter(|it| !out.contains(&it.older));
                to_visit.extend(unknown.filter(|it| it.open(key).is_some()).map(|it| it.older));
            }
        }
        out
    }

    /// Returns whether the device `me` should send `key` to `device`: no device did, or the copies that others sent don't
    /// open.
    pub(super) fn should_send(&self, key: KeyId, device: DeviceId, me: DeviceId) -> bool {
        self.senders
            .get(&(key, device))
            .is_none_or(|by| self.complaints.contains(&(key, device)) && !by.contains(&me))
    }

    /// Returns the keys of which this device was sent only copies that don't open, with their senders.
    pub(super) fn unopened_keys(&self) -> impl Iterator<Item = (KeyId, &BTreeSet<DeviceId>)> {
        let broken = self.broken.iter().map(|(key, by)| (*key, by));
        broken.filter(move |(key, _)| !self.keyring.contains(key))
    }

    /// Returns the next key that this device, `me`, should complain about. A sender of many broken copies must not make it
    /// write without end.
    fn next_complaint(&self, me: DeviceId) -> Option<KeyId> {
        let has_complained = |key: &KeyId| self.complaints.contains(&(*key, me));
        let is_below_limit = |by: &DeviceId| {
            let done =
                self.broken.iter().filter(|(key, all)| all.contains(by) && has_complained(key));
            done.count() < MAX_COMPLAINTS
        };
        let next = self
            .unopened_keys()
            .find(|(key, by)| !has_complained(key) && by.iter().any(is_below_limit));
        next.map(|(key, _)| key)
    }

    /// Returns whether `device` itself announced a key of `member`'s lane.
    fn has_announced(
        &self,
        device: DeviceId,
        review: ReviewId,
        member: MemberId,
        key: &KeyId,
    ) -> bool {
        self.announced.get(&(device, review, member)).is_some_and(|it| it.contains(key))
    }
}

impl Replica {
    /// Writes the *due* operations: those that a device writes by itself, because other members need them.
    ///
    /// These are keys of this device's lanes for members who may read them by now, control keys, and confirmations for
    /// the logs of removed devices. Returns whether anything was written.
    pub fn write_due_operations(&mut self, now: Timestamp) -> Result<bool, WriteError> {
        // First, because keys are sent only to members whose admission counts.
        let mut wrote = self.confirm_received_history(now)?;
        wrote |= self.revoke_orphaned_guests(now)?;
        wrote |= self.write_due_for_guests(now)?;
        for op in self.due_announcements() {
            self.commit_op(op, now)?;
            wrote = true;
        }
        wrote |= self.write_complaint()?;
        Ok(self.write_due_keys(now)? || wrote)
    }

    /// Reports to all members, once for each key, that this device can open no copy of it. A member who has the key
    /// sends it again.
    fn write_complaint(&mut self) -> Result<bool, WriteError> {
        let device = self.identity.device_id();
        let next =
            if self.is_device_removed() { None } else { self.state.keys.next_complaint(device) };
        let Some(key) = next else { return Ok(false) };
        let wraps = vec![(key, WrappedKey { device, sealed: Vec::new() })];
        let keys = KeysPayload { wraps, links: Vec::new() };
        self.in_transaction(|it| it.write_keys(&keys))?;
        Ok(true)
    }

    /// Returns the lane key announcements and the submissions that this device has to write now.
    pub(super) fn due_announcements(&self) -> Vec<ControlOp> {
        let control = self.control();
        let Some(me) = self.me() else { return Vec::new() };
        let mut out = Vec::new();
        for (id, review) in &control.reviews {
            let Some(lane) = review.lanes.get(&me) else { continue };
            if review.secrecy != Secrecy::Open && review.reveal.is_none() {
                let keys = lane.keys.iter().filter_map(|it| self.state.keys.keyring.get(it));
                out.extend(keys.filter_map(|it| self.announce_to_new_readers(review, me, it)));
            } else if review.secrecy != Secrecy::Open {
                // The reveal could not publish them: the review is strict, or its author didn't have them.
                let publish =
                    |key: &ContentKey| ControlOp::PublishKey { review: *id, key: *key.as_bytes() };
                out.extend(self.unpublished_keys(lane).map(publish));
            }
        }
        out.extend(self.announcements_to_repeat(me));
        out.extend(self.announcements_for_others(me));
        out.extend(self.due_submissions(me));
        out
    }

    /// Returns the keys of a lane that are here and that not every member has.
    fn unpublished_keys(&self, lane: &LaneRecord) -> impl Iterator<Item = &ContentKey> {
        let published: BTreeSet<KeyId> =
            lane.open.iter().map(|it| ContentKey::from_bytes(*it).id()).collect();
        let keys = lane.keys.iter().filter(move |it| !published.contains(it));
        keys.filter_map(move |it| self.state.keys.keyring.get(it))
    }

    /// Announces keys again that this device announced while its member was not allowed to answer. Those announcements
    /// were void. Once the member may answer, the answers count, and others need the keys.
    fn announcements_to_repeat(&self, me: MemberId) -> Vec<ControlOp> {
        let control = self.control();
        let device = self.identity.device_id();
        let mut out = Vec::new();
        if control.role_of(&device) < Some(Role::Respondent) {
            return out;
        }
        let announced = self.state.keys.announced.iter();
        let own = announced.filter(|((by, _, member), _)| *by == device && *member == me);
        for ((_, id, _), keys) in own {
            let Some(review) = control.reviews.get(id) else { continue };
            if review.state == ReviewState::Closed {
                continue;
            }
            let valid = control.lane_keys(*id, me);
            let lost = keys.iter().filter(|it| !valid.contains(it));
            let lost = lost.filter_map(|it| self.state.keys.keyring.get(it));
            out.extend(lost.map(|it| self.announce_key(review, me, it)));
        }
        out
    }

    /// Returns the announcements by which a facilitator passes on keys of other members' lanes, so that their authors
    /// needn't be online.
    ///
    /// After the reveal the keys go to all members. Before it, they go to the author's new devices and to new
    /// facilitators.
    fn announcements_for_others(&self, me: MemberId) -> Vec<ControlOp> {
        let control = self.control();
        let mut out = Vec::new();
        if self.my_role() < Some(Role::Facilitator) {
            return out;
        }
        for review in control.reviews.values().filter(|it| it.secrecy != Secrecy::Open) {
            for (member, lane) in review.lanes.iter().filter(|(member, _)| **member != me) {
                let keys = self.unpublished_keys(lane);
                if review.reveal.is_some() {
                    out.extend(keys.map(|it| self.announce_key(review, *member, it)));
                } else {
                    out.extend(
                        keys.filter_map(|it| self.announce_to_late_readers(review, *member, it)),
                    );
                }
            }
        }
        out
    }

    /// Announces a key of another `member`'s lane to those who may read it and don't have it. The member's own devices get a
    /// copy even if a third device sent one, because that copy may not open.
    fn announce_to_late_readers(
        &self,
        record: &ReviewRecord,
        member: MemberId,
        key: &ContentKey,
    ) -> Option<ControlOp> {
        let (control, id) = (self.control(), key.id());
        let lane = record.lanes.get(&member)?;
        let mut lacking = lane_readers(control, member, record.secrecy);
        lacking.retain(|it| {
            let copy = (id, it.device);
            let is_own = control.owner_of_device(&it.device) == Some(member);
            let has_copy = if is_own {
                lane.sealed_by_owner.contains(&copy)
            } else {
                lane.wraps.contains_key(&copy)
            };
            !has_copy && !self.state.keys.sealed_to.contains(&copy)
        });
        self.seal_lane_key(record, member, key, lacking)
    }

    /// Announces keys of `me`'s lane that only other devices of this member announced. An answer builds on their edits.
    /// If one of them is revoked, its announcements are void, and no other member could read the answer.
    pub(super) fn announcements_of_other_devices(
        &self,
        review: ReviewId,
        me: MemberId,
    ) -> Vec<ControlOp> {
        let Some(record) = self.control().reviews.get(&review) else {
            return Vec::new();
        };
        let Some(lane) = record.lanes.get(&me) else { return Vec::new() };
        let (keys, device) = (&self.state.keys, self.identity.device_id());
        let foreign = lane.keys.iter().filter(|it| !keys.has_announced(device, review, me, it));
        let known = foreign.filter_map(|it| keys.keyring.get(it));
        known.map(|key| self.announce_key(record, me, key)).collect()
    }

    /// Returns the operation that announces a key of `member`'s lane to all devices that may read it now.
    fn announce_key(&self, record: &ReviewRecord, member: MemberId, key: &ContentKey) -> ControlOp {
        let sealed = record.secrecy != Secrecy::Open && record.reveal.is_none();
        let (open, wraps) = if sealed {
            let to = lane_readers(self.control(), member, record.secrecy);
            (None, wrap_key_for_devices(&*self.crypto, key, to))
        } else {
            (Some(*key.as_bytes()), Vec::new())
        };
        ControlOp::LaneKey { review: record.id, member, key: key.id(), open, wraps }
    }

    /// Announces a key of `me`'s lane, before the reveal, to those who may read it and don't have it.
    fn announce_to_new_readers(
        &self,
        record: &ReviewRecord,
        me: MemberId,
        key: &ContentKey,
    ) -> Option<ControlOp> {
        let (lane, id) = (record.lanes.get(&me)?, key.id());
        let mut lacking = lane_readers(self.control(), me, record.secrecy);
        lacking.retain(|it| !lane.sealed_by_owner.contains(&(id, it.device)));
        if lacking.is_empty() {
            return None;
        }
        if !self.state.keys.has_announced(self.identity.device_id(), record.id, me, &id) {
            return Some(self.announce_key(record, me, key));
        }
        self.seal_lane_key(record, me, key, lacking)
    }

    /// Seals a key of `member`'s lane to `devices`; `None` if there are none.
    fn seal_lane_key(
        &self,
        record: &ReviewRecord,
        member: MemberId,
        key: &ContentKey,
        devices: Vec<&DeviceCard>,
    ) -> Option<ControlOp> {
        let wraps = wrap_key_for_devices(&*self.crypto, key, devices);
        let (review, key, open) = (record.id, key.id(), None);
        (!wraps.is_empty()).then_some(ControlOp::LaneKey { review, member, key, open, wraps })
    }
}

/// Returns the devices that may read `author`'s lane before the reveal.
pub(super) fn lane_readers(
    control: &ControlState,
    author: MemberId,
    secrecy: Secrecy,
) -> Vec<&DeviceCard> {
    let may_read_early = |role: Role| secrecy != Secrecy::Strict && role >= Role::Facilitator;
    let all = control
        .device_cards()
        .filter(|(member, _)| member.id == author || may_read_early(member.role));
    all.map(|(_, card)| card).collect()
}

/// Encrypts `key` for each device. A device with an invalid recipient gets no copy.
pub(super) fn wrap_key_for_devices<'a>(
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
pub(super) fn wrap_key_with_id<'a>(
    crypto: &dyn CryptoProvider,
    key: &ContentKey,
    cards: impl IntoIterator<Item = &'a DeviceCard>,
) -> Vec<(KeyId, WrappedKey)> {
    let id = key.id();
    wrap_key_for_devices(crypto, key, cards).into_iter().map(|it| (id, it)).collect()
}

/// Opens a copy of the key `id` that was sealed to this device.
fn unwrap_checked(
    crypto: &dyn CryptoProvider,
    identity: &Identity,
    id: KeyId,
    sealed: &[u8],
) -> Option<ContentKey> {
    crypto.unwrap_key(sealed, identity).ok().filter(|it| it.id() == id)
}

/// Returns the lane keys that an operation hands out to all devices that can read the operation.
fn published_keys(op: &ControlOp) -> Vec<[u8; 32]> {
    if let ControlOp::LaneKey { open, .. } = op {
        open.iter().copied().collect()
    } else if let ControlOp::Reveal { lanes, .. } = op {
        lanes.iter().filter_map(|it| it.key).collect()
    } else if let ControlOp::PublishKey { key, .. } = op {
        vec![*key]
    } else {
        Vec::new()
    }
}
