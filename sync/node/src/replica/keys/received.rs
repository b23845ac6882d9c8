//! The keys that this device has, and the devices known to have them.
//!
//! A *copy* (or *wrap*) is a key encrypted for one device or for a group key. A *link* is an older
//! key encrypted with a newer one. Only the receiver can tell whether either is valid.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::{DeviceId, EnvelopeId, KeyId, MemberId, ReviewId, WorkspaceId};
use muster_model::{
    control::{
        fold::ControlState,
        op::{ControlOp, WrappedKey},
    },
    snapshot::views::WorkspaceViews,
};

use crate::format::{
    crypto_provider::CryptoProvider,
    envelope::VerifiedEnvelope,
    keys::{
        ContentKey, KeyLabel, KeyRing, KeyRotationLink, KeysPayload, Personal, PersonalKeyPayload,
        identity::{Identity, identity_of_key},
        keys_stream_key,
    },
};

/// Maximum number of complaints that this device writes about the broken copies of one sender.
const MAX_COMPLAINTS: usize = 8;

/// The receiver of a copy or link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::replica) enum Holder {
    Device(DeviceId),
    Key(KeyId),
}

/// A label, with the envelope that carried it. It isn't checked against its key.
pub(in crate::replica) struct ReceivedLabel {
    pub(in crate::replica) label: KeyLabel,
    pub(in crate::replica) author: DeviceId,
    pub(in crate::replica) envelope: EnvelopeId,
}

pub(in crate::replica) struct ReceivedKeys {
    device: DeviceId,
    /// This device, and the recovery code if the user entered it.
    identities: BTreeMap<DeviceId, Arc<Identity>>,
    pub(in crate::replica) keyring: KeyRing,
    /// Senders of copies and links, by key and receiver.
    pub(in crate::replica) senders: BTreeMap<KeyId, BTreeMap<Holder, BTreeSet<DeviceId>>>,
    /// Links, by the newer key.
    pub(in crate::replica) links: BTreeMap<KeyId, Vec<KeyRotationLink>>,
    /// Copies of control and group keys that haven't been tried, each after its sender.
    shared_copies: Vec<(DeviceId, KeyId, WrappedKey)>,
    /// Copies of personal keys that wait for their group key or their announcement.
    personal_copies: Vec<(KeyLabel, Holder, Vec<u8>)>,
    pub(in crate::replica) labels: BTreeMap<KeyId, Vec<ReceivedLabel>>,
    made_here: BTreeMap<Personal, Vec<KeyLabel>>,
    /// Devices that complained that no copy of a key opens.
    complaints: BTreeSet<(KeyId, DeviceId)>,
    /// Senders of copies that don't open on this device, by key.
    broken_copies: BTreeMap<KeyId, BTreeSet<DeviceId>>,
    /// Lane keys by the announcing device, the review and the lane's member. Includes void
    /// announcements.
    pub(in crate::replica) announcements: BTreeMap<(DeviceId, ReviewId, MemberId), BTreeSet<KeyId>>,
    /// Lane keys that are here because the history announces or publishes them.
    grants: BTreeSet<Grant>,
    /// Number of envelopes with keys.
    payloads: usize,
    /// The [revision](Self::revision) at which each search last ran.
    collected_at: Option<usize>,
    checked_at: Option<usize>,
    pub(in crate::replica) passed_on_at: Option<usize>,
    /// The revision at which no announcement of a lane key was due.
    pub(in crate::replica) announced_at: Option<usize>,
    /// Number of operations when the published keys were last collected.
    operations_searched: usize,
    has_new_links: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Grant {
    Announced(KeyId),
    Published([u8; 32]),
}

impl ReceivedKeys {
    /// Begins with the key of the keys stream. Every device derives it from the workspace's id, so
    /// that a new device can reach the copies meant for it.
    pub(in crate::replica) fn new(workspace: WorkspaceId, identity: &Identity) -> Self {
        let mut keys = Self {
            device: identity.device_id(),
            identities: BTreeMap::new(),
            keyring: KeyRing::default(),
            senders: BTreeMap::new(),
            links: BTreeMap::new(),
            shared_copies: Vec::new(),
            personal_copies: Vec::new(),
            labels: BTreeMap::new(),
            made_here: BTreeMap::new(),
            complaints: BTreeSet::new(),
            broken_copies: BTreeMap::new(),
            announcements: BTreeMap::new(),
            grants: BTreeSet::new(),
            payloads: 0,
            collected_at: None,
            checked_at: None,
            passed_on_at: None,
            announced_at: None,
            operations_searched: 0,
            has_new_links: false,
        };
        keys.add_identity(identity);
        keys.keyring.insert(keys_stream_key(workspace));
        keys
    }

    /// Opens the copies for `identity` that are added from now on.
    pub(in crate::replica) fn add_identity(&mut self, identity: &Identity) {
        self.identities.insert(identity.device_id(), Arc::new(identity.clone()));
    }

    /// Returns a number that grows with every operation and every envelope with keys.
    pub(in crate::replica) fn revision(&self, views: &WorkspaceViews) -> usize {
        views.operation_count().saturating_add(self.payloads)
    }

    pub(in crate::replica) fn add_operation(&mut self, author: DeviceId, op: &ControlOp) {
        if let ControlOp::LaneKey { review, member, key, .. } = op {
            self.announcements.entry((author, *review, *member)).or_default().insert(*key);
        }
    }

    fn add_sender(&mut self, key: KeyId, receiver: Holder, sender: DeviceId) {
        self.senders.entry(key).or_default().entry(receiver).or_default().insert(sender);
    }

    pub(in crate::replica) fn add_shared(&mut self, author: DeviceId, payload: KeysPayload) {
        self.payloads = self.payloads.saturating_add(1);
        for link in payload.links {
            self.add_sender(link.older, Holder::Key(link.newer), author);
            self.links.entry(link.newer).or_default().push(link);
            self.has_new_links = true;
        }
        for (key, wrap) in payload.wraps {
            if !wrap.sealed.is_empty() {
                self.add_sender(key, Holder::Device(wrap.device), author);
                if self.identities.contains_key(&wrap.device) {
                    self.shared_copies.push((author, key, wrap));
                }
            } else if wrap.device == author {
                self.complaints.insert((key, author));
            }
        }
    }

    pub(in crate::replica) fn add_personal(
        &mut self,
        envelope: &VerifiedEnvelope,
        payload: PersonalKeyPayload,
    ) {
        let PersonalKeyPayload { label, is_new, for_group, wraps } = payload;
        let author = envelope.header().author;
        let envelope = envelope.id();
        self.payloads = self.payloads.saturating_add(1);
        self.labels.entry(label.key).or_default().push(ReceivedLabel { label, author, envelope });
        if is_new && author == self.device {
            self.made_here.entry(label.content).or_default().push(label);
        }
        let for_devices = wraps.into_iter().map(|it| (Holder::Device(it.device), it.sealed));
        for (holder, sealed) in for_devices.chain(for_group.map(|(id, it)| (Holder::Key(id), it))) {
            self.add_sender(label.key, holder, author);
            if !matches!(holder, Holder::Device(it) if !self.identities.contains_key(&it)) {
                self.personal_copies.push((label, holder, sealed));
            }
        }
    }

    /// Returns the labels of the keys that this device made for `content`.
    pub(super) fn made_here(&self, content: Personal) -> impl Iterator<Item = &KeyLabel> {
        self.made_here.get(&content).into_iter().flatten().rev()
    }

    /// Opens the new copies and links of control and group keys. The latest copy comes first,
    /// because links are quicker to open.
    pub(in crate::replica) fn open_shared_keys(&mut self, crypto: &dyn CryptoProvider) {
        if std::mem::take(&mut self.has_new_links) {
            self.follow_links(self.links.keys().copied().collect());
        }
        while let Some((sender, id, wrap)) = self.shared_copies.pop() {
            if self.keyring.contains(&id) {
                continue;
            }
            let identity = self.identities.get(&wrap.device);
            if let Some(key) = identity.and_then(|it| unwrap_checked(crypto, it, id, &wrap.sealed))
            {
                self.keyring.insert(key);
                self.follow_links(vec![id]);
            } else if wrap.device == self.device {
                self.broken_copies.entry(id).or_default().insert(sender);
            }
        }
    }

    fn follow_links(&mut self, mut to_visit: Vec<KeyId>) {
        while let Some(newer) = to_visit.pop() {
            for link in self.links.get(&newer).into_iter().flatten() {
                if !self.keyring.contains(&link.older)
                    && let Some(older) = self.keyring.get(&newer).and_then(|it| link.open(it))
                {
                    to_visit.push(self.keyring.insert(older));
                }
            }
        }
    }

    /// Adds the published lane keys to the key ring, and the copies of personal keys that this
    /// device can open.
    pub(in crate::replica) fn collect_personal_keys(
        &mut self,
        crypto: &Arc<dyn CryptoProvider>,
        views: &WorkspaceViews,
    ) {
        let revision = self.revision(views);
        // Neither the keys nor the history have changed since the last call.
        if self.collected_at.replace(revision) == Some(revision) {
            return;
        }
        if self.operations_searched != views.operation_count() {
            self.operations_searched = views.operation_count();
            for grant in grants_in(views.control()) {
                if let Grant::Published(key) = grant
                    && self.grants.insert(grant)
                {
                    self.keyring.insert(ContentKey::from_bytes(key));
                }
            }
        }
        for (label, holder, sealed) in std::mem::take(&mut self.personal_copies) {
            let (identity, group) = match holder {
                Holder::Device(id) => (self.identities.get(&id).cloned(), None),
                Holder::Key(id) => (None, self.keyring.get(&id).cloned()),
            };
            if (identity.is_some() || group.is_some()) && self.take_grant(&label, views.control()) {
                let crypto = Arc::clone(crypto);
                // The copy is only unwrapped when the key is first needed.
                self.keyring.insert_wrapped(label.key, move || {
                    let identity = identity.or(group.map(|it| Arc::new(identity_of_key(&it))))?;
                    unwrap_checked(&*crypto, &identity, label.key, &sealed)
                });
            } else {
                // The group key or the announcement may still arrive, so the copy is tried again.
                self.personal_copies.push((label, holder, sealed));
            }
        }
    }

    /// Returns whether the key of `label` may be used for reading. A lane key has to be announced,
    /// so that all devices get the same result. A member who was removed without knowing it still
    /// reads their own answers.
    fn take_grant(&mut self, label: &KeyLabel, control: &ControlState) -> bool {
        let Personal::Levels(review, member) = label.content else { return true };
        if self.has_announced(self.device, review, member, &label.key) {
            return true;
        }
        let is_announced = control.lane_keys(review, member).contains(&label.key);
        if is_announced {
            self.grants.insert(Grant::Announced(label.key));
        }
        is_announced
    }

    /// Returns whether a lane key is here because of an operation that has become void.
    pub(in crate::replica) fn has_lost_grant(&mut self, views: &WorkspaceViews) -> bool {
        let revision = Some(self.revision(views));
        if self.checked_at != revision
            && self.grants.is_subset(&grants_in(views.control()).collect())
        {
            self.checked_at = revision;
        }
        self.checked_at != revision
    }

    /// Returns `key` and all older keys that its links lead to. Links that can't be decrypted are
    /// ignored.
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

    /// Returns the devices and keys that lead to `key`, as the senders claim for which `is_trusted`
    /// holds.
    pub(in crate::replica) fn holders(
        &self,
        key: KeyId,
        is_trusted: impl Fn(&DeviceId) -> bool,
    ) -> BTreeSet<Holder> {
        let mut holders = BTreeSet::new();
        let mut to_visit = vec![key];
        while let Some(id) = to_visit.pop() {
            for (holder, senders) in self.senders.get(&id).into_iter().flatten() {
                if senders.iter().any(&is_trusted)
                    && holders.insert(*holder)
                    && let Holder::Key(next) = holder
                {
                    to_visit.push(*next);
                }
            }
        }
        holders
    }

    /// Returns whether any sender claims that `key` has reached `device`.
    pub(in crate::replica) fn reaches(&self, key: KeyId, device: DeviceId) -> bool {
        self.holders(key, |_| true).contains(&Holder::Device(device))
    }

    /// Returns whether this device should send `key` to `device`: no trusted sender has done so, or
    /// `device` complained about the copies of others.
    pub(super) fn should_send(
        &self,
        key: KeyId,
        device: DeviceId,
        is_trusted: impl Fn(&DeviceId) -> bool,
    ) -> bool {
        self.senders.get(&key).and_then(|it| it.get(&Holder::Device(device))).is_none_or(|by| {
            !by.contains(&self.device)
                && (self.complaints.contains(&(key, device)) || !by.iter().any(is_trusted))
        })
    }

    /// Returns the keys of which this device was sent only copies that don't open, with their
    /// senders.
    pub(in crate::replica) fn keys_with_broken_copies(
        &self,
    ) -> impl Iterator<Item = (KeyId, &BTreeSet<DeviceId>)> {
        let broken = self.broken_copies.iter().map(|(key, by)| (*key, by));
        broken.filter(move |(key, _)| !self.keyring.contains(key))
    }

    /// Returns the next key that this device should complain about. Complaints are limited per
    /// sender, so that an attacker can't make this device write endlessly by sending broken copies.
    pub(super) fn next_complaint(&self) -> Option<KeyId> {
        let has_complained = |key: &KeyId| self.complaints.contains(&(*key, self.device));
        let is_below_limit = |sender: &DeviceId| {
            let complained = self
                .broken_copies
                .iter()
                .filter(|(key, senders)| senders.contains(sender) && has_complained(key));
            complained.count() < MAX_COMPLAINTS
        };
        let next = self
            .keys_with_broken_copies()
            .find(|(key, by)| !has_complained(key) && by.iter().any(is_below_limit));
        next.map(|(key, _)| key)
    }

    /// Returns whether `device` itself announced a key of `member`'s lane.
    pub(super) fn has_announced(
        &self,
        device: DeviceId,
        review: ReviewId,
        member: MemberId,
        key: &KeyId,
    ) -> bool {
        self.announcements.get(&(device, review, member)).is_some_and(|it| it.contains(key))
    }
}

fn grants_in(control: &ControlState) -> impl Iterator<Item = Grant> {
    control.reviews.values().flat_map(|it| it.lanes.values()).flat_map(|lane| {
        let published = lane.published_keys.iter().copied().map(Grant::Published);
        published.chain(lane.keys.iter().copied().map(Grant::Announced))
    })
}

/// Decrypts a copy; `None` if that fails or doesn't yield the key `id`.
fn unwrap_checked(
    crypto: &dyn CryptoProvider,
    identity: &Identity,
    id: KeyId,
    sealed: &[u8],
) -> Option<ContentKey> {
    crypto.unwrap_key(sealed, identity).ok().filter(|it| it.id() == id)
}
