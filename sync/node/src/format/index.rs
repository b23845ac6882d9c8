//! Index of a replica's envelopes, with digests by which two replicas find their differences.
//!
//! A *group* holds the envelopes of one device. It is named by the first eight bytes of the
//! device's key, so two devices may, rarely, share a group. A group is divided into *buckets* of 64
//! consecutive sequence numbers. If a device's log has forked, a sequence number has several ids.
//! Each bucket and each group has a digest, and the *root* digest covers all groups.
//!
//! The envelopes of erased free text lose their payloads. An envelope may arrive without its
//! payload before this device knows of such an erasure. It is then indexed as a *placeholder*,
//! under its id with all bits inverted. So the real id still counts as missing and is requested
//! from peers, while replicas can compare and exchange placeholders like other envelopes.
//!
//! **Invariant:** equal sets have equal digests, in whatever order they were built.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    sync::OnceLock,
};

use muster_base::ids::{DeviceId, EnvelopeId};
use serde::{Deserialize, Serialize};

/// Sequence numbers in a bucket.
pub(crate) const BUCKET_SIZE: u32 = 64;

macro_rules! digest {
    ($(#[$doc:meta])* $name:ident, $len:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub struct $name(pub [u8; $len]);

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.iter().take(4).try_for_each(|byte| write!(f, "{byte:02x}"))
            }
        }
    };
}

digest!(
    /// The first bytes of a device's key: names a group of envelopes on the wire.
    DevicePrefix,
    8
);
digest!(
    /// Digest of a bucket or a group, shortened for the wire.
    Digest,
    12
);
digest!(
    /// Digest of all a replica has.
    RootDigest,
    32
);

fn truncate_bytes<const N: usize>(bytes: &[u8; 32]) -> [u8; N] {
    let mut out = [0; N];
    out.iter_mut().zip(bytes).for_each(|(to, from)| *to = *from);
    out
}

impl DevicePrefix {
    /// Returns the group of the envelopes that `device` wrote.
    pub fn of_device(device: &DeviceId) -> Self {
        Self(truncate_bytes(device.as_bytes()))
    }
}

/// An envelope as replication sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct IndexEntry {
    pub id: EnvelopeId,
    /// The device that signed it, which decides its group.
    pub author: DeviceId,
    /// Its number in the author's log.
    pub seq: u32,
    /// `true` for the control history, which is requested first.
    pub is_control: bool,
}

/// Digest of one device's envelopes. Replicas compare buckets only where these differ.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupSummary {
    /// First bytes of the device's key, which name the group.
    pub prefix: DevicePrefix,
    /// Digest of all its buckets.
    pub digest: Digest,
}

/// The set of envelopes one replica has.
#[derive(Debug, Clone, Default)]
pub struct EnvelopeIndex {
    groups: BTreeMap<DevicePrefix, IndexGroup>,
    /// Envelopes that need no placeholder: they have their payload, or it was erased on purpose.
    complete: BTreeSet<EnvelopeId>,
    placeholders: BTreeSet<EnvelopeId>,
    control_count: usize,
    /// Cached root digest; cleared by every change.
    root: OnceLock<RootDigest>,
}

/// Returns the id of an envelope's placeholder; for a placeholder, the id of its envelope.
pub fn placeholder_id(id: &EnvelopeId) -> EnvelopeId {
    EnvelopeId::from_bytes(id.as_bytes().map(|byte| !byte))
}

#[derive(Debug, Clone, Default)]
struct IndexGroup {
    /// Buckets by their number: the sequence number divided by `BUCKET_SIZE`.
    buckets: BTreeMap<u32, IndexBucket>,
    digest: OnceLock<[u8; 32]>,
}

#[derive(Debug, Clone, Default)]
struct IndexBucket {
    /// Maps sequence number and id to whether the envelope belongs to the control history.
    ids: BTreeMap<(u32, EnvelopeId), bool>,
    digest: OnceLock<[u8; 32]>,
}

impl EnvelopeIndex {
    /// Adds an envelope; `false` if it was there already.
    pub fn insert(&mut self, entry: IndexEntry) -> bool {
        if !self.complete.insert(entry.id) {
            return false;
        }
        self.control_count = self.control_count.saturating_add(entry.is_control.into());
        let placeholder = placeholder_id(&entry.id);
        let had_placeholder = self.placeholders.remove(&placeholder);
        let bucket = self.reset_digests(&entry);
        bucket.ids.insert((entry.seq, entry.id), entry.is_control);
        if had_placeholder {
            bucket.ids.remove(&(entry.seq, placeholder));
        }
        if u32::try_from(bucket.ids.len()) == Ok(BUCKET_SIZE) {
            // A tree that is built from a complete list takes a third less memory than one that
            // grew.
            bucket.ids = std::mem::take(&mut bucket.ids).into_iter().collect();
        }
        true
    }

    /// Adds a placeholder for an envelope without its payload; `false` if the envelope or its
    /// placeholder is here already.
    pub fn insert_placeholder(&mut self, entry: IndexEntry) -> bool {
        let placeholder = placeholder_id(&entry.id);
        if self.contains(&entry.id) || !self.placeholders.insert(placeholder) {
            return false;
        }
        self.reset_digests(&entry).ids.insert((entry.seq, placeholder), false);
        true
    }

    /// Returns the bucket of an entry that is about to change. Clears the cached digests of the
    /// bucket, its group and the root.
    fn reset_digests(&mut self, entry: &IndexEntry) -> &mut IndexBucket {
        self.root = OnceLock::new();
        let group = self.groups.entry(DevicePrefix::of_device(&entry.author)).or_default();
        group.digest = OnceLock::new();
        let bucket = group.buckets.entry(entry.seq / BUCKET_SIZE).or_default();
        bucket.digest = OnceLock::new();
        bucket
    }

    /// Returns whether the envelope is here and isn't a placeholder: it has its payload, or that
    /// was erased on purpose.
    pub fn contains(&self, id: &EnvelopeId) -> bool {
        self.complete.contains(id)
    }

    /// Returns whether an `id` that a peer offers needn't be requested: this index has the same id,
    /// or `id` is the placeholder of an envelope that is complete here.
    pub fn knows(&self, id: &EnvelopeId) -> bool {
        self.contains(id) || self.placeholders.contains(id) || self.contains(&placeholder_id(id))
    }

    /// Returns the number of placeholders.
    pub fn missing_payloads(&self) -> u64 {
        u64::try_from(self.placeholders.len()).unwrap_or(u64::MAX)
    }

    /// Returns the number of envelopes, including placeholders.
    pub fn count(&self) -> u64 {
        let complete = u64::try_from(self.complete.len()).unwrap_or(u64::MAX);
        complete.saturating_add(self.missing_payloads())
    }

    /// Returns the number of envelopes that carry the control history or its keys.
    pub(crate) fn control_count(&self) -> usize {
        self.control_count
    }

    /// Returns how many envelopes there are in a group.
    pub fn count_in(&self, prefix: DevicePrefix) -> u32 {
        let buckets = self.groups.get(&prefix).into_iter().flat_map(|it| it.buckets.values());
        let count: usize = buckets.map(|it| it.ids.len()).sum();
        u32::try_from(count).unwrap_or(u32::MAX)
    }

    /// Returns the digest of all envelopes. Replicas with the same digest have nothing to exchange.
    pub fn root_digest(&self) -> RootDigest {
        *self.root.get_or_init(|| {
            let mut hasher = blake3::Hasher::new_derive_key("muster index root v1");
            for (prefix, group) in &self.groups {
                hasher.update(&prefix.0);
                hasher.update(group.digest());
            }
            RootDigest(*hasher.finalize().as_bytes())
        })
    }

    /// Returns a summary of each group, ordered by prefix.
    pub fn group_summaries(&self) -> impl Iterator<Item = GroupSummary> {
        self.groups.iter().map(|(prefix, group)| GroupSummary {
            prefix: *prefix,
            digest: Digest(truncate_bytes(group.digest())),
        })
    }

    /// Returns the buckets of a group with their digests, in order.
    pub fn buckets(&self, prefix: DevicePrefix) -> impl Iterator<Item = (u32, Digest)> {
        let buckets = self.groups.get(&prefix).into_iter().flat_map(|it| &it.buckets);
        buckets.map(|(n, it)| (*n, Digest(truncate_bytes(it.digest()))))
    }

    /// Returns the ids in a bucket, ordered by sequence number, each with whether it belongs to the
    /// control history.
    pub fn ids_in(
        &self,
        prefix: DevicePrefix,
        bucket: u32,
    ) -> impl ExactSizeIterator<Item = (EnvelopeId, bool)> {
        let bucket = self.groups.get(&prefix).and_then(|group| group.buckets.get(&bucket));
        bucket.map_or_default(|it| it.ids.iter()).map(|((_, id), control)| (*id, *control))
    }

    /// Returns the ids in a group, ordered by sequence number.
    pub fn ids_of(&self, prefix: DevicePrefix) -> impl Iterator<Item = EnvelopeId> {
        let buckets = self.groups.get(&prefix).into_iter().flat_map(|it| it.buckets.values());
        buckets.flat_map(IndexBucket::ids).map(|(id, _)| id)
    }

    /// Returns all ids as [`Self::ids_in`] does, one group after the other.
    pub fn all_ids(&self) -> impl Iterator<Item = (EnvelopeId, bool)> {
        self.groups.values().flat_map(|it| it.buckets.values()).flat_map(IndexBucket::ids)
    }

    /// Returns all ids as [`Self::all_ids`] does, each after the group of its author.
    pub(crate) fn all_entries(&self) -> impl Iterator<Item = (DevicePrefix, EnvelopeId, bool)> {
        self.groups.iter().flat_map(|(prefix, group)| {
            let ids = group.buckets.values().flat_map(IndexBucket::ids);
            ids.map(|(id, is_control)| (*prefix, id, is_control))
        })
    }
}

impl IndexGroup {
    fn digest(&self) -> &[u8; 32] {
        self.digest.get_or_init(|| {
            let mut hasher = blake3::Hasher::new_derive_key("muster index group v1");
            for (n, bucket) in &self.buckets {
                hasher.update(&n.to_le_bytes());
                hasher.update(bucket.digest());
            }
            *hasher.finalize().as_bytes()
        })
    }
}

impl IndexBucket {
    fn ids(&self) -> impl Iterator<Item = (EnvelopeId, bool)> {
        self.ids.iter().map(|((_, id), control)| (*id, *control))
    }

    fn digest(&self) -> &[u8; 32] {
        self.digest.get_or_init(|| {
            let mut hasher = blake3::Hasher::new_derive_key("muster index bucket v1");
            for (_, id) in self.ids.keys() {
                hasher.update(id.as_bytes());
            }
            *hasher.finalize().as_bytes()
        })
    }
}

#[cfg(test)]
mod tests;
