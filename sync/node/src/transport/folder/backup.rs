//! Rules that only backups have: dated copies, and the trial restore.
//!
//! One damaged file of records hides all later ones of its authors. So a backup also has *dated
//! copies*, each with all records and for the recovery code of its day. They never count as
//! present: every record is in an ordinary file too.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, EnvelopeId, FileId, MemberId},
    time::Timestamp,
};

use super::{
    Attachments, Erased, FolderKind, FolderSync, KnownFile, NewFile, ReadFiles, subfolder_name,
    writing::{Coverage, pack_records, read_records, split_records},
};
use crate::{
    format::crypto_provider::SystemCrypto,
    replica::{CodeAccess, ErasedContent, Replica, TransferError},
    store::{SqliteStore, StoreError, attachments::parse_stored_file},
};

/// Number of days of which the last copy is kept.
const KEPT_DAYS: usize = 3;
/// Number of new files after which the copy of the day is replaced.
const MAX_NEWER_FILES: usize = 8;
/// Most bytes of records in one file of a copy.
const MAX_PART_BYTES: usize = 48 << 20;

/// The name of a dated copy. Later copies are greater, even if the clock was wrong.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CopyName<'a> {
    record_count: usize,
    day: &'a str,
}

impl<'a> CopyName<'a> {
    fn parse(path: &'a str) -> Option<Self> {
        // Some file systems change the case of names.
        let (name, _hash) =
            path.split_once("/c-").or(path.split_once("/C-"))?.1.rsplit_once('-')?;
        let (day, count) = name.rsplit_once('-')?;
        Some(Self { record_count: count.parse().ok()?, day })
    }
}

/// The files of a dated copy, by path.
type CopyFiles<'a> = BTreeMap<&'a String, &'a KnownFile>;

pub(super) fn is_copy(path: &str) -> bool {
    CopyName::parse(path).is_some()
}

/// Orders of one member whose free text a backup of this device still has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PendingErasure {
    pub orders: Vec<EnvelopeId>,
    pub by: MemberId,
}

/// Returns the orders for which one of `folders` needs the user's consent.
pub(crate) fn pending_erasures(replica: &Replica, folders: &[&FolderSync]) -> Vec<PendingErasure> {
    let mut unconfirmed = replica.unconfirmed_orders();
    unconfirmed.retain(|_, content| folders.iter().any(|it| it.backs_up_any_of(replica, content)));
    let mut pending: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for line in replica.control().log.iter().filter(|it| unconfirmed.contains_key(&it.op)) {
        pending.entry(line.by).or_default().push(line.op);
    }
    pending
        .into_iter()
        .filter_map(|(by, orders)| Some(PendingErasure { orders, by: by? }))
        .collect()
}

impl FolderSync {
    /// Returns whether this is a backup that had any of `content` at its last turn.
    pub(super) fn backs_up_any_of(&self, replica: &Replica, content: &ErasedContent) -> bool {
        let erased = Erased::new(replica, content);
        self.kind == FolderKind::Backup && self.bundles().any(|it| it.holds_any_of(&erased))
    }

    fn copies_of(&self, device: DeviceId) -> BTreeMap<CopyName<'_>, CopyFiles<'_>> {
        let subfolder = subfolder_name(device);
        let mut copies = BTreeMap::<_, CopyFiles<'_>>::new();
        for (path, file) in self.files.iter().filter(|(_, it)| it.retired.is_none()) {
            if let Some(name) = CopyName::parse(path)
                && path.to_lowercase().starts_with(&subfolder)
            {
                copies.entry(name).or_default().insert(path, file);
            }
        }
        copies
    }

    /// Returns the files of a new dated copy; none if a recent one exists that the current recovery
    /// code opens.
    pub(super) fn due_copy(
        &self,
        replica: &mut Replica,
        now: Timestamp,
    ) -> Result<Vec<NewFile>, TransferError> {
        let (FolderKind::Backup, Some(code)) = (self.kind, replica.control().recovery_codes.last())
        else {
            return Ok(Vec::new());
        };
        let today = now.date().to_string();
        let ids: Vec<EnvelopeId> = replica.index().all_ids().map(|(id, _)| id).collect();
        for (name, files) in self.copies_of(replica.identity().device_id()).iter().rev() {
            let coverage = Coverage::of(files.values().copied());
            let written = files.values().map(|it| it.since).max();
            let newer =
                self.files.values().filter(|it| written < Some(it.since) && it.since <= now);
            let is_recent =
                name.day == today && newer.count() < MAX_NEWER_FILES && coverage.lists(&code.op);
            if is_recent && coverage.0.len() >= name.record_count
                || ids.iter().all(|it| coverage.covers(replica, it))
            {
                return Ok(Vec::new());
            }
        }
        let records = read_records(replica, ids)?;
        let kind = format!("c-{today}-{}", records.len());
        let parts = split_records(&records, MAX_PART_BYTES);
        parts.into_iter().map(|it| pack_records(replica, &kind, it, now)).collect()
    }

    /// Remembers the newest dated copy while the user has the current code. It stays if another
    /// owner replaces the code.
    pub(super) fn note_restorable_copy(&mut self, replica: &mut Replica) -> Result<(), StoreError> {
        if self.kind == FolderKind::Backup && replica.code_access()? == CodeAccess::Known {
            let newest = self.copies_of(replica.identity().device_id()).into_values().next_back();
            self.restorable_copy = newest.unwrap_or_default().into_keys().cloned().collect();
        }
        Ok(())
    }

    /// Returns the files of those dated copies of this device that newer, complete ones replace.
    ///
    /// The last copy from before an order to erase stays until the user agrees to the order. Only a
    /// device that is restored without the order can make it void.
    pub(super) fn surplus_copies(&self, replica: &Replica) -> BTreeSet<String> {
        let pending = pending_erasures(replica, &[self]);
        let mut orders: Vec<EnvelopeId> = pending.into_iter().flat_map(|it| it.orders).collect();
        let mut days = BTreeSet::new();
        let mut surplus = BTreeSet::new();
        for (name, files) in self.copies_of(replica.identity().device_id()).into_iter().rev() {
            let coverage = Coverage::of(files.values().copied());
            let is_replaced = days.len() >= KEPT_DAYS || days.contains(name.day);
            if is_replaced && orders.iter().all(|it| coverage.lists(it)) {
                surplus.extend(files.into_keys().cloned());
            } else if coverage.0.len() >= name.record_count {
                days.insert(name.day);
                orders.retain(|it| coverage.lists(it));
            }
        }
        &surplus - &self.restorable_copy
    }
}

/// A restore into memory, which relies on nothing but the files of a backup and this device's key.
#[derive(Debug)]
pub struct TrialRestore {
    copy: Replica,
    attachments: BTreeSet<FileId>,
    /// The envelopes that the device had at the beginning, each with whether it had its payload.
    expected: Vec<(EnvelopeId, bool)>,
    expected_attachments: BTreeSet<FileId>,
}

impl TrialRestore {
    /// Begins a trial that has to bring back what `replica` and `attachments` have now.
    pub fn begin(replica: &Replica, attachments: &Attachments<'_>) -> Result<Self, StoreError> {
        let identity = replica.identity().clone();
        let store = SqliteStore::in_memory()?.with_local_key(identity.local_key());
        let referenced = attachments.referenced.keys();
        Ok(Self {
            copy: Replica::open_preview(
                Arc::new(SystemCrypto),
                replica.workspace(),
                identity,
                Box::new(store),
            )?,
            attachments: BTreeSet::new(),
            expected: replica
                .index()
                .all_ids()
                .map(|(id, _)| (id, replica.has_payload(&id)))
                .collect(),
            expected_attachments: referenced
                .filter(|it| attachments.here.contains(it))
                .copied()
                .collect(),
        })
    }

    /// Restores the next batch of files.
    pub fn take_in(&mut self, files: ReadFiles) -> Result<(), StoreError> {
        let intake = FolderSync::new(FolderKind::Backup).take_in(&mut self.copy, files)?;
        self.attachments
            .extend(intake.attachments.iter().filter_map(|it| Some(parse_stored_file(it).ok()?.0)));
        Ok(())
    }

    /// Returns whether every envelope and attached file has come back.
    pub fn is_complete(&self) -> bool {
        let is_back = |(id, had_payload): &(EnvelopeId, bool)| {
            if *had_payload { self.copy.has_payload(id) } else { self.copy.index().knows(id) }
        };
        self.expected.iter().all(is_back) && self.expected_attachments.is_subset(&self.attachments)
    }
}
