//! Writing a folder: what this device has to put there and when, and which files it deletes.
//!
//! All cleaning up works in one way. A file is *retired*, so that it no longer counts as present.
//! Records that no other file holds are then missing, and get written again. The file is deleted
//! once nothing is missing.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, EnvelopeId, FileId, KeyId, MemberId},
    time::{DAY_MS, Timestamp},
};
use muster_model::control::op::Role;

use super::{
    Attachments, BundleIndex, Erased, FileContent, FileFlaw, FileStamp, FolderKind, FolderSync,
    KnownFile, backup, has_passed, hex_prefix, joining, subfolder_name,
};
use crate::{
    format::{
        bundle::BundleContent,
        envelope::{EnvelopeKind, SealedEnvelope},
        index::{DevicePrefix, placeholder_id},
        receipt::{Receipt, ShortId, short_id},
    },
    replica::{Replica, TransferError},
};

/// Longest time for which answers wait. With a turn every half minute, they are written within five
/// minutes.
const ANSWER_DELAY_MS: u64 = 3 * 60_000;
/// Time for which merged files are kept, so that their replacement reaches every copy of the folder
/// first.
const RETENTION_MS: u64 = 7 * DAY_MS;
/// Most small files that a device keeps before it merges them.
const MAX_SMALL_FILES: usize = 64;
/// Most bytes of records in one file, except the one with the control history.
const MAX_RECORD_BYTES: usize = 4_000_000;
/// Bytes of attached files after which a batch ends. The next one continues.
const MAX_BATCH_BYTES: usize = 32 << 20;

/// Reason for a turn, which decides whether answers may wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Urgency {
    /// Answers are collected for some minutes. The control history and attached files are written
    /// at once.
    Routine,
    /// Everything is written.
    Now,
}

/// A change of the folder that the caller has to make.
#[derive(Debug)]
pub enum FolderAction {
    /// Create this file, and report it with [`FolderSync::note_written`].
    Write(NewFile),
    /// Delete the file at this path, and report it with [`FolderSync::note_deleted`].
    Delete(String),
}

/// A file to create.
pub struct NewFile {
    /// Path below the workspace's folder: the device's subfolder, `/` and a name.
    pub path: String,
    /// The content. The caller may take it.
    pub bytes: Vec<u8>,
    content: FileContent,
}

impl std::fmt::Debug for NewFile {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "NewFile({}, {} bytes)", self.path, self.bytes.len())
    }
}

impl NewFile {
    /// Names a file of `device` by its `kind` and by the hash of `bytes`.
    pub(super) fn new(
        device: DeviceId,
        kind: impl std::fmt::Display,
        bytes: Vec<u8>,
        content: FileContent,
    ) -> Self {
        let hash = hex_prefix(blake3::hash(&bytes).as_bytes(), 8);
        Self { path: format!("{}/{kind}-{hash}.muster", subfolder_name(device)), bytes, content }
    }

    /// Returns the number of envelopes that it brings to the folder. A dated copy brings none.
    pub fn envelope_count(&self) -> usize {
        if backup::is_copy(&self.path) {
            return 0;
        }
        if let FileContent::Bundle(index) = &self.content { index.envelopes.len() } else { 0 }
    }
}

/// Envelopes and attached files that the folder lacks.
#[derive(Default)]
struct Lacking {
    /// Each with whether it belongs to the control history.
    envelopes: Vec<(EnvelopeId, bool)>,
    attachments: Vec<FileId>,
}

impl Lacking {
    fn is_empty(&self) -> bool {
        self.envelopes.is_empty() && self.attachments.is_empty()
    }

    fn append(&mut self, other: &mut Self) {
        self.envelopes.append(&mut other.envelopes);
        self.attachments.append(&mut other.attachments);
    }
}

/// The difference between this device and the folder.
#[derive(Default)]
struct Difference {
    /// This device has to write it.
    due: Lacking,
    /// Its authors use the folder, so they are expected to write it.
    expected: Lacking,
    /// Number of this device's own envelopes among `due` that no file holds.
    own_missing: u64,
    /// Whether the folder has a bare envelope whose content this device has, because its erasure
    /// turned out void.
    restores_erased: bool,
}

/// The envelopes in some files of the folder.
pub(super) struct Coverage(pub(super) BTreeSet<ShortId>);

impl Coverage {
    pub(super) fn of<'a>(files: impl Iterator<Item = &'a KnownFile>) -> Self {
        let bundles = files.filter_map(KnownFile::bundle);
        Self(bundles.flat_map(|it| &it.envelopes).copied().collect())
    }

    pub(super) fn lists(&self, id: &EnvelopeId) -> bool {
        self.0.contains(&short_id(id.as_bytes()))
    }

    /// Returns whether the files hold as much of the envelope as `replica` does.
    pub(super) fn covers(&self, replica: &Replica, id: &EnvelopeId) -> bool {
        self.lists(id) || !replica.has_payload(id) && self.lists(&placeholder_id(id))
    }
}

/// This device's position in the workspace, as far as it matters for writing.
struct Writer {
    device: DeviceId,
    subfolder: String,
    /// `None` if the device was removed, or isn't admitted yet.
    role: Option<Role>,
    /// Whether it can seal files so that later members open them.
    has_key: bool,
    /// The keys of files that its history names. Any other may belong to another side of a dispute.
    shared_keys: BTreeSet<KeyId>,
    /// Subfolders from which it deletes erased content; `None` for all.
    cleaned: Option<BTreeSet<String>>,
    erased: Erased,
    /// Erased content that stays in this backup until the user agrees. Empty if there is none in
    /// it.
    kept: Erased,
}

impl Writer {
    fn of(replica: &Replica, folder: &FolderSync) -> Self {
        let device = replica.identity().device_id();
        let control = replica.control();
        let cleaned = match folder.kind {
            // An owner cleans up for all devices, because some may never return.
            FolderKind::Shared if control.role_of(&device) == Some(Role::Owner) => None,
            FolderKind::Shared => Some(BTreeSet::new()),
            // A colleague may have chosen the same place for a backup of their own.
            FolderKind::Backup => {
                let own = control
                    .devices
                    .iter()
                    .filter(|(_, it)| control.devices.get(&device) == Some(it));
                Some(
                    own.map(|(it, _)| it)
                        .chain(control.former.keys())
                        .copied()
                        .map(subfolder_name)
                        .collect(),
                )
            }
        };
        let unconfirmed = replica.unconfirmed_content();
        let is_waiting = folder.backs_up_any_of(replica, &unconfirmed);
        Self {
            device,
            subfolder: subfolder_name(device),
            role: control.role_of(&device),
            has_key: control.current_key().is_some(),
            shared_keys: folder
                .bundles()
                .filter_map(|it| it.key)
                .filter(|it| control.names_key(it))
                .collect(),
            cleaned,
            erased: Erased::new(replica, replica.erased_content()),
            kept: if is_waiting { Erased::new(replica, &unconfirmed) } else { Erased::default() },
        }
    }

    /// Returns whether `path` is in this device's subfolder. Some file systems change the case of
    /// names.
    fn owns(&self, path: &str) -> bool {
        path.split_once('/').is_some_and(|(it, _)| it.eq_ignore_ascii_case(&self.subfolder))
    }

    /// Returns whether this device deletes the file at `path` if it holds erased content.
    fn erases(&self, path: &str) -> bool {
        let subfolder = || path.split('/').next().unwrap_or_default().to_lowercase();
        !self.erased.is_empty()
            && (self.owns(path) || self.cleaned.as_ref().is_none_or(|it| it.contains(&subfolder())))
    }

    /// Returns whether a file stays until the user agrees to an erasure. Any attached file may
    /// belong to that content.
    fn keeps(&self, index: &BundleIndex) -> bool {
        !self.kept.is_empty() && (index.holds_any_of(&self.kept) || !index.attachments.is_empty())
    }

    /// Returns whether the file must go at once, because it holds free text or attached files that
    /// were erased.
    fn must_erase(&self, path: &str, index: &BundleIndex, attachments: &Attachments<'_>) -> bool {
        let is_gone = |id: &FileId| {
            !attachments.here.contains(id) && !attachments.referenced.contains_key(id)
        };
        self.erases(path)
            && (index.holds_any_of(&self.erased)
                || index.was_referenced && index.attachments.iter().all(is_gone))
    }

    /// Returns whether a file counts as present. One that some members can't open counts only until
    /// a better one can be written.
    fn counts(&self, file: &KnownFile) -> bool {
        file.retired.is_none() && file.bundle().is_some_and(|it| !self.can_improve(it))
    }

    fn can_improve(&self, index: &BundleIndex) -> bool {
        self.has_key && index.key.is_none_or(|it| !self.shared_keys.contains(&it))
    }
}

impl FolderSync {
    /// Returns the next changes of the folder; none if the turn is over.
    pub fn next_batch(
        &mut self,
        replica: &mut Replica,
        attachments: &Attachments<'_>,
        urgency: Urgency,
        now: Timestamp,
    ) -> Result<Vec<FolderAction>, TransferError> {
        let writer = Writer::of(replica, self);
        self.note_restorable_copy(replica)?;
        self.retire_files(replica, &writer, attachments, now);
        let difference = self.compare(replica, &writer, attachments, now);
        self.own_envelopes = replica.own_envelopes().saturating_sub(difference.own_missing);
        let is_complete = difference.due.is_empty() && !replica.has_unsent_changes();
        let copy = if is_complete && writer.role.is_some() {
            self.due_copy(replica, now)?
        } else {
            Vec::new()
        };
        if !copy.is_empty() {
            self.current_at = None;
            return Ok(copy.into_iter().map(FolderAction::Write).collect());
        }

        self.current_at =
            is_complete.then(|| (replica.index().root_digest(), attachments.here.len()));
        let mut files = self.due_refusals(&writer);
        if is_complete && self.due_receipt(replica, &writer, attachments, now)?.is_none() {
            self.pending_since = None;
            self.current_revision = Some(replica.control_revision());
        } else if urgency == Urgency::Now || self.is_time_to_write(replica, &difference.due, now) {
            // If the files don't fit into one batch or can't be written, the next batch doesn't
            // wait either.
            self.pending_since = Some(Timestamp(0));
            replica.prepare_to_send()?;
            let Difference { due, expected, .. } = self.compare(replica, &writer, attachments, now);
            files.extend(pack_envelopes(replica, &due, &expected, now)?);
            files.extend(pack_attachments(replica, &due.attachments, attachments, now)?);
            if let Some(receipt) = self.due_receipt(replica, &writer, attachments, now)? {
                files.push(pack_receipt(replica, &receipt, now)?);
            }
        }
        let mut actions: Vec<_> = files.into_iter().map(FolderAction::Write).collect();
        if actions.is_empty() && difference.due.envelopes.is_empty() {
            actions
                .extend(self.files_to_delete(&writer, attachments, now).map(FolderAction::Delete));
            actions.extend(self.settled_replies(replica).map(FolderAction::Delete));
        }
        Ok(actions)
    }

    /// Notes that `file` was created, and has `stamp` now.
    pub fn note_written(&mut self, file: NewFile, stamp: FileStamp, now: Timestamp) {
        let known = KnownFile {
            stamp: Some(stamp),
            since: now,
            retired: None,
            checked: Some(now),
            content: file.content,
        };
        self.owes_receipt &= known.bundle().is_none_or(|it| it.receipt.is_none());
        self.files.insert(file.path, known);
        self.written = Some(now);
    }

    /// Notes that the file at `path` is gone.
    pub fn note_deleted(&mut self, path: &str) {
        self.files.remove(path);
    }

    /// Returns whether a routine turn writes. Otherwise it notes since when something has been
    /// waiting.
    fn is_time_to_write(&mut self, replica: &Replica, due: &Lacking, now: Timestamp) -> bool {
        let since = *self.pending_since.get_or_insert(now);
        // A colleague who has submitted waits for the receipt.
        self.current_revision != Some(replica.control_revision())
            || !due.attachments.is_empty()
            || due.envelopes.iter().any(|(_, is_control)| *is_control)
            || has_passed(ANSWER_DELAY_MS, since, now)
    }

    /// Retires files with erased content, own files that later members can't open, and all small
    /// own files if there are too many.
    fn retire_files(
        &mut self,
        replica: &Replica,
        writer: &Writer,
        attachments: &Attachments<'_>,
        now: Timestamp,
    ) {
        let is_small = |path: &str, file: &KnownFile| {
            let length = file.stamp.and_then(|it| usize::try_from(it.length).ok());
            writer.owns(path)
                && !backup::is_copy(path)
                && file.retired.is_none()
                && file.bundle().is_some_and(|it| it.attachments.is_empty() && !writer.keeps(it))
                && length.is_some_and(|it| it < MAX_RECORD_BYTES / 2)
        };
        let small_count = self.files.iter().filter(|(path, file)| is_small(path, file)).count();
        let surplus = self.surplus_copies(replica);
        for (path, file) in &mut self.files {
            let is_merged = small_count > MAX_SMALL_FILES && is_small(path, file);
            let FileContent::Bundle(index) = &mut file.content else { continue };
            index.was_referenced |=
                index.attachments.iter().any(|it| attachments.referenced.contains_key(it));
            let is_outdated = writer.owns(path) && writer.can_improve(index);
            if writer.keeps(index) {
                file.retired = None;
            } else if is_merged
                || surplus.contains(path)
                || is_outdated
                || writer.must_erase(path, index, attachments)
            {
                file.retired.get_or_insert(now);
            }
        }
    }

    /// Finds out what the folder lacks, and who has to write it.
    ///
    /// A device relies on no other for its own envelopes. It carries those of others at once if
    /// their authors don't use the folder, and otherwise after a day.
    fn compare(
        &mut self,
        replica: &Replica,
        writer: &Writer,
        attachments: &Attachments<'_>,
        now: Timestamp,
    ) -> Difference {
        let colleagues = self.colleagues(replica, writer);
        let mut difference = self.compare_envelopes(replica, writer, &colleagues);

        let bundles = self.present_files(writer).filter_map(|(_, file)| file.bundle());
        let stored: BTreeSet<&FileId> = bundles.flat_map(|it| &it.attachments).collect();
        let is_member = writer.role.is_some();
        for (id, author) in &attachments.referenced {
            let can_write = is_member && attachments.here.contains(id);
            if !can_write || stored.contains(id) {
                continue;
            }
            let is_own = replica.control().member_id_of(&writer.device) == Some(*author);
            // After a void erasure, the author may no longer have the file.
            let is_left_to_author = !is_own
                && !difference.restores_erased
                && colleagues.iter().any(|(_, member)| member == author);
            if is_left_to_author {
                difference.expected.attachments.push(*id);
            } else {
                difference.due.attachments.push(*id);
            }
        }

        // The day of waiting starts when the folder first lacks something of a colleague.
        if difference.expected.is_empty() {
            self.lacking_since = None;
        } else {
            let since = *self.lacking_since.get_or_insert(now);
            if has_passed(DAY_MS, since, now) {
                difference.due.append(&mut difference.expected);
            }
        }
        difference
    }

    /// Divides the envelopes that the folder lacks between this device and its `colleagues`.
    fn compare_envelopes(
        &self,
        replica: &Replica,
        writer: &Writer,
        colleagues: &[(DeviceId, MemberId)],
    ) -> Difference {
        let in_any_file = Coverage::of(self.present_files(writer).map(|(_, file)| file));
        let own_files = self.present_files(writer).filter(|(path, _)| writer.owns(path));
        let in_own_files = Coverage::of(own_files.map(|(_, file)| file));
        let in_retired_files = Coverage::of(self.files.values().filter(|it| it.retired.is_some()));
        let own_authors: BTreeSet<_> =
            replica.own_authors().iter().map(DevicePrefix::of_device).collect();

        let mut difference = Difference::default();
        for (author, id, is_control) in replica.index().all_entries() {
            let is_own = own_authors.contains(&author);
            let coverage = if is_own { &in_own_files } else { &in_any_file };
            if coverage.covers(replica, &id) {
                continue;
            }
            let bare_id = placeholder_id(&id);
            let is_retired = in_retired_files.lists(&id) || in_retired_files.lists(&bare_id);
            if is_own && !is_retired {
                difference.own_missing += 1;
            }
            // If the folder has it bare, its erasure turned out void, and its author may no longer
            // have it.
            let was_erased = in_any_file.lists(&bare_id);
            difference.restores_erased |= was_erased;
            let is_left_to_author = !was_erased
                && colleagues.iter().any(|(device, _)| DevicePrefix::of_device(device) == author);

            // A retired file can only be deleted once its content is written again.
            if is_own || is_retired {
                difference.due.envelopes.push((id, is_control));
                continue;
            }
            // A device that is removed or not yet admitted carries nothing else for others.
            if writer.role.is_none() {
                continue;
            }
            if is_left_to_author {
                difference.expected.envelopes.push((id, is_control));
            } else {
                difference.due.envelopes.push((id, is_control));
            }
        }
        difference
    }

    /// Returns the files whose content counts as present, with their paths. The dated copies of a
    /// backup don't.
    fn present_files(&self, writer: &Writer) -> impl Iterator<Item = (&String, &KnownFile)> {
        self.files.iter().filter(|(path, file)| writer.counts(file) && !backup::is_copy(path))
    }

    /// Returns the other current devices that use this folder, with their members. A backup relies
    /// on none.
    fn colleagues(&self, replica: &Replica, writer: &Writer) -> Vec<(DeviceId, MemberId)> {
        let writers = self.writers().into_iter().filter(|it| *it != writer.device);
        let members = writers.filter_map(|it| Some((it, *replica.control().devices.get(&it)?)));
        members.filter(|_| self.kind == FolderKind::Shared).collect()
    }

    /// Returns a new receipt, unless the folder has one of this device that says the same. Nobody
    /// reads receipts in a backup.
    fn due_receipt(
        &self,
        replica: &mut Replica,
        writer: &Writer,
        attachments: &Attachments<'_>,
        now: Timestamp,
    ) -> Result<Option<Receipt>, TransferError> {
        if self.kind == FolderKind::Backup || writer.role.is_none() {
            return Ok(None);
        }
        let receipt = replica.receipt(&attachments.here, now)?;
        let same = Some((receipt.device, receipt.content_hash()));
        let mut present = self.files.values().filter(|it| writer.counts(it));
        let is_present = present.any(|file| file.bundle().is_some_and(|it| it.receipt == same));
        Ok((self.owes_receipt || !is_present).then_some(receipt))
    }

    /// Returns a file for each refused request that no member has replied to.
    fn due_refusals(&self, writer: &Writer) -> Vec<NewFile> {
        let mut replied = BTreeSet::new();
        for file in self.files.values() {
            if let FileContent::Refusal(device) = file.content {
                replied.insert(device);
            }
        }
        let refusals = self.files.values().filter_map(|file| {
            let FileContent::Request(pending) = &file.content else { return None };
            let card = &pending.request.card;
            let reason = pending.refusal.as_ref()?;
            let bytes =
                replied.insert(card.device).then(|| joining::seal_refusal(card, reason))??;
            Some(NewFile::new(writer.device, 'n', bytes, FileContent::Refusal(card.device)))
        });
        refusals.collect()
    }

    /// Returns the files with replies that are no longer needed. No erasure would reach the free
    /// text in them.
    fn settled_replies(&self, replica: &Replica) -> impl Iterator<Item = String> {
        self.files.iter().filter_map(|(path, file)| {
            let FileContent::Request(pending) = &file.content else { return None };
            let request = &pending.request;
            let claim = pending.reply.as_ref()?;
            replica
                .control()
                .is_reply_settled(request.invite, request.card.device, claim)
                .then(|| path.clone())
        })
    }

    /// Returns the retired files whose time has come, refusals whose request is gone, and remains
    /// of interrupted writes.
    fn files_to_delete(
        &self,
        writer: &Writer,
        attachments: &Attachments<'_>,
        now: Timestamp,
    ) -> impl Iterator<Item = String> {
        let is_asking = |device: DeviceId| {
            self.files.values().any(|file| {
                matches!(&file.content, FileContent::Request(it) if it.request.card.device == device)
            })
        };
        let obsolete = self.files.iter().filter(move |(path, file)| match &file.content {
            FileContent::Bundle(index) => file.retired.is_some_and(|since| {
                backup::is_copy(path)
                    || writer.must_erase(path, index, attachments)
                    || has_passed(RETENTION_MS, since, now)
            }),
            // A part of a cut file can still be decrypted, so it must not outlast an erasure.
            FileContent::Skipped(FileFlaw::Damaged | FileFlaw::Empty, _) => {
                (writer.owns(path) || writer.erases(path)) && has_passed(DAY_MS, file.since, now)
            }
            FileContent::Refusal(device) => {
                writer.owns(path) && !is_asking(*device) && has_passed(DAY_MS, file.since, now)
            }
            // This device uses the folder, so its notice is outdated or was copied here.
            FileContent::Moved(device, _) => *device == writer.device,
            FileContent::Unread | FileContent::Skipped(..) | FileContent::Request(_) => false,
        });
        obsolete.map(|(path, _)| path.clone())
    }
}

/// A record with the id of its envelope.
pub(super) type Record = (EnvelopeId, SealedEnvelope);

/// Reads the records of the entries `ids` of the index.
pub(super) fn read_records(
    replica: &mut Replica,
    ids: impl IntoIterator<Item = EnvelopeId>,
) -> Result<Vec<Record>, TransferError> {
    let mut records = Vec::new();
    for id in ids {
        let (found, _looked_up) = replica.read_records_to_send(&[id], usize::MAX)?;
        let id = if replica.index().contains(&id) { id } else { placeholder_id(&id) };
        records.extend(found.iter().filter_map(|it| Some((id, SealedEnvelope::parse(it).ok()?))));
    }
    Ok(records)
}

/// Packs the `due` envelopes.
///
/// If they contain keys, a new device may be waiting. It gets the whole control history in one file
/// that it can open, and shouldn't have to wait for the `expected` envelopes either.
fn pack_envelopes(
    replica: &mut Replica,
    due: &Lacking,
    expected: &Lacking,
    now: Timestamp,
) -> Result<Vec<NewFile>, TransferError> {
    let mut records = read_records(replica, due.envelopes.iter().map(|(id, _)| *id))?;
    let mut history = Vec::new();
    if records.iter().any(|(_, it)| it.header().kind == EnvelopeKind::Keys) {
        records.extend(read_records(replica, expected.envelopes.iter().map(|(id, _)| *id))?);
        records.retain(|(_, it)| !it.header().kind.is_control());
        let control = replica.index().all_ids().filter(|(_, is_control)| *is_control);
        let control: Vec<EnvelopeId> = control.map(|(id, _)| id).collect();
        history = read_records(replica, control)?;
    }
    let mut files = Vec::new();
    for part in split_records(&records, MAX_RECORD_BYTES) {
        files.push(pack_records(replica, "r", part, now)?);
    }
    if !history.is_empty() {
        files.push(pack_records(replica, "k", &history, now)?);
    }
    Ok(files)
}

/// Splits `records` into parts of at most `max_bytes`, with at least one record each.
pub(super) fn split_records(mut records: &[Record], max_bytes: usize) -> Vec<&[Record]> {
    let mut parts = Vec::new();
    while !records.is_empty() {
        let mut length = 0_usize;
        let fitting = records.iter().take_while(|(_, it)| {
            length = length.saturating_add(it.record().len());
            length <= max_bytes
        });
        let (first, later) = records.split_at(fitting.count().max(1));
        parts.push(first);
        records = later;
    }
    parts
}

/// Packs `records` into one file of `kind`. Devices that have no control key yet can open all kinds
/// but `r`.
pub(super) fn pack_records(
    replica: &mut Replica,
    kind: &str,
    records: &[Record],
    now: Timestamp,
) -> Result<NewFile, TransferError> {
    let mut index = empty_index(replica);
    for (id, envelope) in records {
        index.add_record(*id, envelope);
    }
    let records: Vec<Vec<u8>> = records.iter().map(|(_, it)| it.record().to_vec()).collect();
    let content = BundleContent { records: &records, ..BundleContent::default() };
    let pack = if kind == "r" { Replica::pack_for_key } else { Replica::pack_for_devices };
    let bytes = pack(replica, content, now)?;
    Ok(NewFile::new(replica.identity().device_id(), kind, bytes, FileContent::Bundle(index)))
}

/// Packs each of the `due` attached files into a file of its own, as far as they fit into one
/// batch.
fn pack_attachments(
    replica: &mut Replica,
    due: &[FileId],
    attachments: &Attachments<'_>,
    now: Timestamp,
) -> Result<Vec<NewFile>, TransferError> {
    let mut files = Vec::new();
    let mut length = 0_usize;
    for (id, stored) in due.iter().filter_map(|it| Some((*it, (attachments.read)(*it)?))) {
        length = length.saturating_add(stored.len());
        let content = BundleContent { files: &[stored], ..BundleContent::default() };
        let bytes = replica.pack_for_key(content, now)?;
        let index = BundleIndex { attachments: [id].into(), ..empty_index(replica) };
        let device = replica.identity().device_id();
        files.push(NewFile::new(device, 'f', bytes, FileContent::Bundle(index)));
        if length >= MAX_BATCH_BYTES {
            break;
        }
    }
    Ok(files)
}

fn pack_receipt(
    replica: &mut Replica,
    receipt: &Receipt,
    now: Timestamp,
) -> Result<NewFile, TransferError> {
    let content = BundleContent { receipt: Some(receipt), ..BundleContent::default() };
    let bytes = replica.pack_for_key(content, now)?;
    let receipt = Some((receipt.device, receipt.content_hash()));
    let index = BundleIndex { receipt, ..empty_index(replica) };
    Ok(NewFile::new(replica.identity().device_id(), 'h', bytes, FileContent::Bundle(index)))
}

fn empty_index(replica: &Replica) -> BundleIndex {
    let key = replica.control().current_key();
    BundleIndex { key, ..BundleIndex::default() }
}
