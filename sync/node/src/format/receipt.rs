//! Receipts: a device's signed statement of the envelopes and attached files that it has, and of
//! its results.
//!
//! A receipt travels over connections, and in bundles and folders. It tells the author of an answer
//! that it has arrived, shows whether devices agree, and lets a reply leave out what its reader has
//! already.
//!
//! **Invariant:** a receipt never seems to list more than its device has. It may seem to list less.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, FileId, KeyId, ReviewId, WorkspaceId},
    time::Timestamp,
    version::FORMAT,
};
use muster_model::snapshot::Workspace;
use serde::{Deserialize, Serialize};

use super::legacy::implied_format;
use crate::format::{
    index::{BUCKET_SIZE, DevicePrefix, Digest, EnvelopeIndex, placeholder_id},
    keys::identity::{Signer, is_valid_signature},
};

/// First bytes of the id of an envelope or an attached file.
pub(crate) type ShortId = [u8; 8];

pub(crate) fn short_id(id: &[u8; 32]) -> ShortId {
    id.first_chunk().copied().unwrap_or_default()
}

/// The envelopes and attached files of a replica, in about half a kilobyte for each author. It
/// contains no names.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holdings {
    /// Digests of the full buckets of the [index](crate::format::index), with the group and the
    /// number of each.
    buckets: BTreeSet<(DevicePrefix, u32, Digest)>,
    /// Envelopes of all other buckets.
    envelopes: BTreeSet<ShortId>,
    files: BTreeSet<ShortId>,
}

impl Holdings {
    /// Lists the envelopes in `index`, and the attached `files`.
    pub fn of<'a>(index: &EnvelopeIndex, files: impl IntoIterator<Item = &'a FileId>) -> Self {
        let files = files.into_iter().map(|it| short_id(it.as_bytes())).collect();
        // Sets are built much faster from complete lists.
        let mut buckets = Vec::new();
        let mut envelopes = Vec::new();
        for (prefix, number, digest) in all_buckets(index) {
            let ids = index.ids_in(prefix, number).map(|(id, _)| short_id(id.as_bytes()));
            if u32::try_from(ids.len()).is_ok_and(|it| it >= BUCKET_SIZE) {
                buckets.push((prefix, number, digest));
            } else {
                envelopes.extend(ids);
            }
        }
        Self {
            buckets: BTreeSet::from_iter(buckets),
            envelopes: BTreeSet::from_iter(envelopes),
            files,
        }
    }

    /// Returns the envelopes of `index` that aren't listed, control history first.
    ///
    /// If `index` has only a part of a bucket that is listed as full, that part counts as missing.
    pub fn missing_envelopes(&self, index: &EnvelopeIndex) -> Vec<EnvelopeId> {
        let differing = all_buckets(index).filter(|it| !self.buckets.contains(it));
        let missing =
            differing.flat_map(|(prefix, number, _)| self.unlisted(index, prefix, number));
        missing.sorted_by_key(|(_, is_control)| !is_control).map(|(id, _)| id).collect()
    }

    /// Returns those of [`Self::missing_envelopes`] that are in the group `prefix`.
    pub(crate) fn missing_in_group(
        &self,
        index: &EnvelopeIndex,
        prefix: DevicePrefix,
    ) -> impl Iterator<Item = EnvelopeId> {
        let buckets = index.buckets(prefix);
        let differing = buckets
            .filter(move |(number, digest)| !self.buckets.contains(&(prefix, *number, *digest)));
        differing
            .flat_map(move |(number, _)| self.unlisted(index, prefix, number))
            .map(|(id, _)| id)
    }

    /// Returns whether no envelope of `index` is missing.
    pub(crate) fn includes(&self, index: &EnvelopeIndex) -> bool {
        index.group_summaries().all(|it| self.missing_in_group(index, it.prefix).next().is_none())
    }

    /// Returns the missing envelopes of `index`, except those of buckets that are listed as full.
    /// The listed replica may simply be further along in such a log than `index`.
    pub(crate) fn certainly_missing(
        &self,
        index: &EnvelopeIndex,
    ) -> impl Iterator<Item = EnvelopeId> {
        let is_full = |prefix, number| {
            let mut later = self.buckets.range((prefix, number, Digest::default())..);
            later.next().is_some_and(|&(device, bucket, _)| (device, bucket) == (prefix, number))
        };
        let unfilled =
            all_buckets(index).filter(move |&(prefix, number, _)| !is_full(prefix, number));
        unfilled
            .flat_map(|(prefix, number, _)| self.unlisted(index, prefix, number))
            .map(|(id, _)| id)
    }

    /// Returns whether it lists envelopes that `index` lacks.
    pub(crate) fn exceeds(&self, index: &EnvelopeIndex) -> bool {
        let ids = index.all_ids().flat_map(|(id, _)| [id, placeholder_id(&id)]);
        let here: BTreeSet<ShortId> = ids.map(|it| short_id(it.as_bytes())).collect();
        let is_unfilled = |prefix, number| {
            u32::try_from(index.ids_in(prefix, number).len()).is_ok_and(|it| it < BUCKET_SIZE)
        };
        !self.envelopes.is_subset(&here)
            || self.buckets.iter().any(|&(prefix, number, _)| is_unfilled(prefix, number))
    }

    /// Returns the envelopes in one bucket of `index` that aren't listed one by one, each with
    /// whether it belongs to the control history.
    fn unlisted(
        &self,
        index: &EnvelopeIndex,
        prefix: DevicePrefix,
        bucket: u32,
    ) -> impl Iterator<Item = (EnvelopeId, bool)> {
        let lists = |id: &EnvelopeId| self.envelopes.contains(&short_id(id.as_bytes()));
        // A placeholder adds nothing to the complete envelope.
        let has =
            move |id: &EnvelopeId| lists(id) || !index.contains(id) && lists(&placeholder_id(id));
        index.ids_in(prefix, bucket).filter(move |(id, _)| !has(id))
    }

    /// Returns whether the attached file `id` isn't listed.
    pub fn lacks_file(&self, id: &FileId) -> bool {
        !self.files.contains(&short_id(id.as_bytes()))
    }

    /// Returns a lower bound of the number of envelopes.
    pub(crate) fn envelope_count(&self) -> usize {
        let per_bucket = usize::try_from(BUCKET_SIZE).unwrap_or_default();
        self.buckets.len().saturating_mul(per_bucket).saturating_add(self.envelopes.len())
    }
}

fn all_buckets(index: &EnvelopeIndex) -> impl Iterator<Item = (DevicePrefix, u32, Digest)> {
    index.group_summaries().flat_map(|group| {
        index.buckets(group.prefix).map(move |(number, digest)| (group.prefix, number, digest))
    })
}

/// The [shared fingerprint](muster_model::snapshot::Review::shared_fingerprint) of each review that
/// has one.
pub type Fingerprints = BTreeMap<ReviewId, String>;

/// Signed statement of what a device had at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    pub device: DeviceId,
    /// Time of writing, as claimed.
    pub written: Timestamp,
    /// The newest control key that the device had.
    pub key: Option<KeyId>,
    pub holdings: Holdings,
    /// The results that the device computed.
    pub fingerprints: Fingerprints,
    #[serde(with = "serde_bytes")]
    signature: Vec<u8>,
    /// The format that the device writes.
    #[serde(default = "implied_format")]
    pub format: u8,
    /// The [number of unsent answers](Workspace::unsent_counts) in each review with drafts.
    #[serde(default)]
    pub unsent: BTreeMap<ReviewId, usize>,
}

impl Receipt {
    /// Signs for the device of `signer` that it has `holdings` and `key`, and computed the results
    /// in `snapshot`.
    pub fn sign(
        signer: &Signer,
        snapshot: &Workspace,
        written: Timestamp,
        key: Option<KeyId>,
        holdings: Holdings,
    ) -> Self {
        let reviews = snapshot.reviews.values().filter(|it| !it.is_unread());
        let fingerprints =
            reviews.filter_map(|it| Some((it.id, it.shared_fingerprint()?.to_owned()))).collect();
        let device = signer.device_id();
        Self {
            device,
            written,
            key,
            holdings,
            fingerprints,
            signature: Vec::new(),
            format: FORMAT,
            unsent: snapshot.unsent_counts(),
        }
        .with_signature(signer, snapshot.id)
    }

    fn with_signature(self, signer: &Signer, workspace: WorkspaceId) -> Self {
        Self { signature: signer.sign_digest(&self.digest(workspace)).to_vec(), ..self }
    }

    /// Returns whether its device signed it for `workspace`. That doesn't say whether the device is
    /// a member's.
    pub fn is_valid(&self, workspace: WorkspaceId) -> bool {
        let signature = <[u8; 64]>::try_from(self.signature.as_slice());
        signature.is_ok_and(|it| is_valid_signature(&self.device, &self.digest(workspace), &it))
    }

    /// Returns whether it replaces `other`, a receipt of the same device. A device whose clock was
    /// set back has more than before; one that was restored from a backup has a later time.
    pub fn is_newer_than(&self, other: &Self) -> bool {
        self.format > other.format
            || self.written > other.written
            || self.holdings.envelope_count() > other.holdings.envelope_count()
    }

    /// Returns whether it is later than `other` and lists no less. Two receipts can each be
    /// [newer](Self::is_newer_than) than the other, and peers would pass those around forever.
    pub(crate) fn follows(&self, other: &Self) -> bool {
        self.written > other.written
            && self.holdings.envelope_count() >= other.holdings.envelope_count()
    }

    /// Returns a hash of everything but the time. A receipt with the same hash as an earlier one
    /// tells nothing new.
    pub(crate) fn content_hash(&self) -> [u8; 32] {
        let mut content = to_postcard(&(self.device, self.key, &self.holdings, &self.fingerprints));
        if self.format != implied_format() {
            content.push(self.format);
        }
        if !self.unsent.is_empty() {
            content.extend(to_postcard(&self.unsent));
        }
        *blake3::hash(&content).as_bytes()
    }

    fn digest(&self, workspace: WorkspaceId) -> [u8; 32] {
        let mut hasher = blake3::Hasher::new_derive_key("muster receipt v1");
        hasher.update(workspace.as_bytes()).update(&self.written.0.to_be_bytes());
        *hasher.update(&self.content_hash()).finalize().as_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::index::IndexEntry;

    fn envelope(seq: u32, branch: u8) -> IndexEntry {
        let id = *blake3::hash(&[seq.to_be_bytes().as_slice(), &[branch]].concat()).as_bytes();
        let author = DeviceId::from_bytes([1; 32]);
        IndexEntry { id: EnvelopeId::from_bytes(id), author, seq, is_control: false }
    }

    fn index_of(entries: impl IntoIterator<Item = IndexEntry>) -> EnvelopeIndex {
        let mut index = EnvelopeIndex::default();
        for entry in entries {
            index.insert(entry);
        }
        index
    }

    fn log(length: u32) -> impl Iterator<Item = IndexEntry> {
        (1..=length).map(|it| envelope(it, 0))
    }

    #[test]
    fn the_author_of_a_log_learns_exactly_what_is_missing() {
        let author = index_of(log(200));
        for length in [0, 1, 62, 63, 64, 126, 127, 128, 199, 200] {
            let missing = Holdings::of(&index_of(log(length)), []).missing_envelopes(&author);
            let expected: Vec<_> = (length + 1..=200).map(|it| envelope(it, 0).id).collect();
            assert_eq!(missing, expected, "after {length} envelopes");
        }
    }

    #[test]
    fn another_branch_of_a_forked_log_is_missing() {
        let holdings = Holdings::of(&index_of(log(200)), []);
        let clone = index_of(log(69).chain([envelope(70, 1)]));
        assert!(holdings.missing_envelopes(&clone).contains(&envelope(70, 1).id));
    }

    #[test]
    fn a_reader_who_is_behind_sees_the_gap_and_nothing_that_is_certainly_missing() {
        let holdings = Holdings::of(&index_of(log(127)), []);
        for length in [10, 100, 126, 127, 130] {
            let reader = index_of(log(length));
            assert_eq!(holdings.exceeds(&reader), length < 127, "after {length} envelopes");
            let expected: Vec<_> = (128..=length).map(|it| envelope(it, 0).id).collect();
            assert_eq!(holdings.certainly_missing(&reader).collect::<Vec<_>>(), expected);
        }
    }

    #[test]
    fn a_long_log_takes_little_room() {
        let holdings = Holdings::of(&index_of(log(10_000)), []);
        assert!(to_postcard(&holdings).len() < 5_000);
    }

    fn unsigned(written: u64, envelopes: u32) -> Receipt {
        Receipt {
            device: DeviceId::from_bytes([1; 32]),
            written: Timestamp(written),
            key: None,
            holdings: Holdings::of(&index_of(log(envelopes)), []),
            fingerprints: Fingerprints::new(),
            signature: Vec::new(),
            format: FORMAT,
            unsent: BTreeMap::new(),
        }
    }

    #[test]
    fn receipts_from_before_and_after_a_restore_do_not_follow_each_other() {
        let before = unsigned(1, 9);
        let restored = unsigned(2, 4);
        let recovered = unsigned(3, 9);
        assert!(!before.follows(&restored) && !restored.follows(&before));
        assert!(recovered.follows(&before) && recovered.follows(&restored));
    }

    #[test]
    fn a_changed_receipt_is_invalid() {
        let signer = Signer::from_secret(&[3; 32]);
        let workspace = WorkspaceId::from_bytes([4; 32]);
        let receipt = Receipt { device: signer.device_id(), ..unsigned(5, 0) }
            .with_signature(&signer, workspace);
        assert!(receipt.is_valid(workspace));
        assert!(!receipt.is_valid(WorkspaceId::from_bytes([5; 32])));
        assert!(!Receipt { format: 3, ..receipt.clone() }.is_valid(workspace));
        let holdings = Holdings::of(&index_of(log(1)), []);
        assert!(!Receipt { holdings, ..receipt.clone() }.is_valid(workspace));
        let fingerprints = [(ReviewId::from_bytes([6; 16]), "ACFH".to_owned())].into();
        assert!(!Receipt { fingerprints, ..receipt.clone() }.is_valid(workspace));
        assert!(!Receipt { written: Timestamp(6), ..receipt }.is_valid(workspace));
    }
}
