//! Reading a folder: choosing files, taking them in, and answering requests to join.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::DeviceId,
    time::{DAY_MS, Timestamp},
    version::OtherFormat,
};
use muster_model::{control::op::Role, rights::refusal::Refusal, snapshot::warning::EnvelopeFlaw};

use super::{
    Attachments, BundleIndex, FileContent, FileFlaw, FolderKind, FolderListing, FolderSync,
    KnownFile, MAX_FILE, PendingRequest, ReadFiles, has_passed, joining, notices,
    path_behind_placeholder,
};
use crate::{
    format::{
        bundle::{self, BundleError, OpenedBundle, RequestFile},
        envelope::SealedEnvelope,
        index::placeholder_id,
        receipt::{Receipt, ShortId, short_id},
    },
    replica::{IngestResult, JoinAnswer, OpenedReply, Replica, WriteError},
    store::{StoreError, attachments::parse_stored_file},
};

/// Most bytes that are read at once. The smallest files come first, so that only attached files
/// have to wait.
const MAX_BATCH: u64 = 256 << 20;
/// Time after which a file of a backup is read again. No colleague would notice that it is damaged.
const CHECK_MS: u64 = 7 * DAY_MS;
/// Most records that are stored in one transaction.
const PAGE: usize = 1_000;

/// Everything that came from a folder in one batch. Records are in the replica already.
#[derive(Debug, Default)]
pub struct FolderIntake {
    /// Number of envelopes that were new here.
    pub received: usize,
    /// Attached files in their stored format, for the caller to import.
    pub attachments: Vec<Vec<u8>>,
    /// Receipts with a valid signature.
    pub receipts: Vec<Receipt>,
    /// Replies of invited people, for the caller to pass to [`Replica::keep_reply`].
    pub replies: Vec<OpenedReply>,
    /// Network key of the device that removed this one, if a file proves the removal.
    pub removed_by: Option<[u8; 32]>,
}

/// A request to join that wasn't refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestOutcome {
    pub device: DeviceId,
    /// Name of the person who asks.
    pub name: String,
    /// `true` if the device was admitted, `false` if it waits for a decision.
    pub is_admitted: bool,
}

/// Returns whether a file with these first bytes may be one of Muster's. No other file needs to be
/// read further.
pub fn is_muster_file(first: &[u8]) -> bool {
    first.starts_with(b"MUSTER")
}

impl FolderSync {
    /// Notes what the folder holds now, and returns the files to read: new and changed ones, and
    /// those that may open or are needed now. If [`Self::has_unread_files`] afterwards, they didn't
    /// all fit into one batch.
    pub fn files_to_read(
        &mut self,
        listing: &FolderListing,
        replica: &Replica,
        attachments: &Attachments<'_>,
        now: Timestamp,
    ) -> Vec<String> {
        let in_cloud = self.note_listing(listing, now);
        let ids = replica.index().all_ids().flat_map(|(id, _)| [id, placeholder_id(&id)]);
        let here: BTreeSet<ShortId> = ids.map(|it| short_id(it.as_bytes())).collect();
        // After an erasure turned out void, a backup may be the last place that has the content.
        let awaited: BTreeSet<ShortId> =
            replica.missing_payloads().map(|it| short_id(it.as_bytes())).collect();
        let mut wanted = Vec::new();
        for (path, file) in &mut self.files {
            let is_in_cloud = in_cloud.contains(path);
            if is_in_cloud {
                // It can't be checked for damage, which is no reason to write it again.
                file.checked.get_or_insert(now);
            }
            let is_wanted = match &mut file.content {
                FileContent::Unread => true,
                FileContent::Skipped(FileFlaw::NoKey, at) => *at != replica.control_revision(),
                FileContent::Skipped(FileFlaw::Newer, _) => file.checked.is_none(),
                FileContent::Skipped(flaw, _) => {
                    matches!(
                        flaw,
                        FileFlaw::Unreadable | FileFlaw::TooSlow | FileFlaw::NotDownloaded
                    )
                }
                // The log lacks records that it once had if it was damaged.
                FileContent::Bundle(index) => {
                    let is_old =
                        |it| self.kind == FolderKind::Backup && has_passed(CHECK_MS, it, now);
                    !is_in_cloud && file.checked.is_none_or(is_old)
                        || index.claim_missing_attachment(attachments)
                        || !index.envelopes.is_subset(&here)
                        || !index.envelopes.is_disjoint(&awaited)
                }
                FileContent::Request(pending) => pending.has_reply_to_read(replica),
                FileContent::Refusal(_) | FileContent::Moved(..) => false,
            };
            if is_wanted && is_in_cloud {
                file.content = FileContent::Skipped(FileFlaw::NotDownloaded, 0);
            } else if is_wanted {
                wanted.push((file.stamp.map_or(0, |it| it.length), path.clone()));
            }
        }
        let batch = first_batch(wanted);
        for path in &batch {
            self.files.entry(path.clone()).and_modify(|it| it.checked = Some(now));
        }
        batch
    }

    /// Forgets the files that are gone or have changed, and adds the new ones. Returns those that
    /// are only in the cloud.
    fn note_listing(&mut self, listing: &FolderListing, now: Timestamp) -> BTreeSet<String> {
        let mut in_cloud: BTreeSet<String> =
            listing.keys().filter_map(|it| path_behind_placeholder(it)).collect();
        in_cloud.retain(|it| !listing.contains_key(it));
        // Files never change, so what is known of one still holds after the cloud service has freed
        // its space.
        self.files.retain(|path, known| {
            listing.get(path) == Some(&known.stamp) || in_cloud.contains(path)
        });
        let mut add = |path: &str, stamp, content| {
            let new = KnownFile { stamp, since: now, retired: None, checked: Some(now), content };
            self.files.entry(path.to_owned()).or_insert(new);
        };
        for path in &in_cloud {
            add(path, None, FileContent::Unread);
        }
        for (path, stamp) in listing.iter().filter(|(it, _)| path_behind_placeholder(it).is_none())
        {
            let content = match stamp.map(|it| it.length) {
                None => FileContent::Skipped(FileFlaw::NotAFile, 0),
                Some(0) => FileContent::Skipped(FileFlaw::Empty, 0),
                Some(1..=MAX_FILE) => FileContent::Unread,
                Some(_) => FileContent::Skipped(FileFlaw::TooLarge, 0),
            };
            add(path, *stamp, content);
        }
        in_cloud
    }

    /// Returns whether the folder has files that are still to be read.
    pub fn has_unread_files(&self) -> bool {
        let is_unread = |it: &KnownFile| {
            let is_read_again = matches!(
                it.content,
                FileContent::Bundle(_) | FileContent::Skipped(FileFlaw::Newer, _)
            );
            it.content == FileContent::Unread || it.checked.is_none() && is_read_again
        };
        self.files.values().any(is_unread)
    }

    /// Stores the records of `files` in `replica`, and returns the rest of their content. Fails if
    /// the log can't be written.
    pub fn take_in(
        &mut self,
        replica: &mut Replica,
        files: ReadFiles,
    ) -> Result<FolderIntake, StoreError> {
        let mut intake = FolderIntake::default();
        let count_before = replica.index().count();
        let mut locked = Vec::new();
        for (path, read) in files {
            match read {
                Ok(bytes) => locked.push((path, bytes)),
                Err(flaw) => self.set_content(&path, FileContent::Skipped(flaw, 0)),
            }
        }
        // One file may bring the key of another.
        loop {
            let revision = replica.control_revision();
            let mut bundles = Vec::new();
            locked.retain(|(path, bytes)| {
                match open_file(replica, bytes) {
                    Ok(OpenedFile::Bundle(bundle)) => bundles.push((path.clone(), *bundle)),
                    Ok(OpenedFile::Request(pending, reply)) => {
                        self.set_content(path, FileContent::Request(pending));
                        intake.replies.extend(reply.map(|it| *it));
                    }
                    Ok(OpenedFile::Other(content)) => self.set_content(path, content),
                    Err(FileFlaw::NoKey) => return true,
                    Err(flaw) => self.set_content(path, FileContent::Skipped(flaw, 0)),
                }
                false
            });
            self.take_in_bundles(replica, bundles, &mut intake)?;
            if locked.is_empty() || replica.control_revision() == revision {
                break;
            }
        }
        for (path, bytes) in locked {
            intake.removed_by = intake.removed_by.or_else(|| replica.removal_proof(&bytes));
            self.set_content(
                &path,
                FileContent::Skipped(FileFlaw::NoKey, replica.control_revision()),
            );
        }
        let received = replica.index().count().saturating_sub(count_before);
        Ok(FolderIntake { received: usize::try_from(received).unwrap_or(usize::MAX), ..intake })
    }

    fn take_in_bundles(
        &mut self,
        replica: &mut Replica,
        bundles: Vec<(String, OpenedBundle)>,
        intake: &mut FolderIntake,
    ) -> Result<(), StoreError> {
        let revision = replica.control_revision();
        let results = accept_all(replica, bundles.iter().flat_map(|(_, it)| &it.records))?;
        for (path, bundle) in bundles {
            let content = match index_bundle(&bundle, &results) {
                Ok(index) => FileContent::Bundle(index),
                Err(flaw) => FileContent::Skipped(flaw, revision),
            };
            self.set_content(&path, content);
            intake.attachments.extend(bundle.files);
            intake.receipts.extend(bundle.receipt);
        }
        Ok(())
    }

    fn set_content(&mut self, path: &str, mut content: FileContent) {
        let Some(file) = self.files.get_mut(path) else { return };
        if let (Some(old), FileContent::Bundle(new)) = (file.bundle(), &mut content) {
            new.was_referenced = old.was_referenced;
            new.was_fetched = old.was_fetched;
        }
        file.content = content;
    }

    /// Admits the devices that ask to join if their tickets allow it, and records the other
    /// requests for a facilitator. `describe` words a refusal, which [`Self::next_batch`] leaves in
    /// the folder for the newcomer.
    pub fn answer_requests(
        &mut self,
        replica: &mut Replica,
        describe: fn(&Refusal) -> String,
        now: Timestamp,
    ) -> Result<Vec<RequestOutcome>, WriteError> {
        let mut outcomes = Vec::new();
        if replica.control().role_of(&replica.identity().device_id()).is_none() {
            return Ok(outcomes);
        }
        for file in self.files.values_mut() {
            let FileContent::Request(pending) = &mut file.content else { continue };
            let control = replica.control();
            let device = pending.request.card.device;
            let was_waiting = control.requests.contains_key(&device);
            if control.member_id_of(&device).is_some() {
                pending.refusal = None;
                continue;
            }
            if pending.answered_at == Some(replica.control_revision()) {
                continue;
            }
            match replica.answer_join_request(&pending.request, now) {
                Ok(answer) => {
                    let name = replica.requester_name(&pending.request);
                    let is_admitted = matches!(answer, JoinAnswer::Admitted { .. });
                    if is_admitted || !was_waiting {
                        outcomes.push(RequestOutcome { device, name, is_admitted });
                    }
                    pending.refusal = None;
                }
                Err(WriteError::Refused(why)) => pending.refusal = Some(describe(&why)),
                Err(err) => return Err(err),
            }
            pending.answered_at = Some(replica.control_revision());
        }
        Ok(outcomes)
    }
}

impl PendingRequest {
    /// Returns whether its reply isn't in the log, and a key, a role or an admission may have
    /// arrived since it was read.
    fn has_reply_to_read(&self, replica: &Replica) -> bool {
        let invite = self.request.invite;
        let device = self.request.card.device;
        self.reply_read_at.is_some_and(|it| it != replica.control_revision())
            && replica.control().role_of(&replica.identity().device_id()) >= Some(Role::Facilitator)
            && self.reply.as_ref().is_none_or(|it| !replica.has_reply(invite, device, it))
    }
}

impl BundleIndex {
    /// Returns whether it holds an attached file that is missing here. That is `true` once for each
    /// loss, because reading it again doesn't help a file that exceeds a quota.
    fn claim_missing_attachment(&mut self, attachments: &Attachments<'_>) -> bool {
        let mut referenced =
            self.attachments.iter().filter(|it| attachments.referenced.contains_key(it));
        let is_missing = referenced.any(|it| !attachments.here.contains(it));
        !std::mem::replace(&mut self.was_fetched, is_missing) && is_missing
    }
}

/// Returns the paths of the shortest of `files` that fit into one batch. Each file is given with
/// its length.
pub fn first_batch(mut files: Vec<(u64, String)>) -> Vec<String> {
    files.sort_unstable();
    let mut total = 0_u64;
    let fitting = files.into_iter().take_while(|(length, _)| {
        total = total.saturating_add(*length);
        total <= MAX_BATCH
    });
    fitting.map(|(_, path)| path).collect()
}

enum OpenedFile {
    Bundle(Box<OpenedBundle>),
    Request(PendingRequest, Option<Box<OpenedReply>>),
    Other(FileContent),
}

fn open_file(replica: &Replica, bytes: &[u8]) -> Result<OpenedFile, FileFlaw> {
    if joining::is_refusal(bytes) {
        let (device, _reason) = joining::parse_refusal(bytes).ok_or(FileFlaw::Damaged)?;
        return Ok(OpenedFile::Other(FileContent::Refusal(device)));
    }
    if let Some(bundle) = bytes.strip_prefix(notices::MOVE_MAGIC) {
        return notices::open_move_notice(replica, bundle).map(OpenedFile::Other);
    }
    if RequestFile::is_request(bytes) {
        let file = RequestFile::parse(bytes).map_err(|err| flaw_of(&err))?;
        if file.workspace != replica.workspace() {
            return Err(FileFlaw::Foreign);
        }
        let request = replica.open_request_file(&file).ok_or(FileFlaw::NoKey)?;
        let opened = replica.open_reply(&file, &request).map_err(|err| flaw_of(&err))?;
        let reply = opened.as_ref().map(|it| it.reply.claim.clone());
        let pending = PendingRequest {
            request: request.into(),
            answered_at: None,
            refusal: None,
            reply,
            reply_read_at: file.reply.map(|_| replica.control_revision()),
        };
        return Ok(OpenedFile::Request(pending, opened.map(Box::new)));
    }
    match replica.open_bundle(bytes, None) {
        Ok(bundle) => Ok(OpenedFile::Bundle(bundle.into())),
        Err(_) if bundle::MAGIC.starts_with(bytes) => Err(FileFlaw::Damaged),
        Err(err) => Err(flaw_of(&err)),
    }
}

pub(super) fn flaw_of(err: &BundleError) -> FileFlaw {
    if *err == BundleError::OtherFormat(OtherFormat::Newer) {
        FileFlaw::Newer
    } else if *err == BundleError::NotForUs {
        FileFlaw::NoKey
    } else if *err == BundleError::Damaged {
        FileFlaw::Damaged
    } else if *err == BundleError::TooLarge {
        FileFlaw::TooLarge
    } else {
        FileFlaw::Foreign
    }
}

/// Results of storing records, by the hash of each record.
type RecordResults = BTreeMap<[u8; 32], IngestResult>;

/// Stores each of `records` once. The control history comes first, because it says whose records
/// are welcome.
fn accept_all<'a>(
    replica: &mut Replica,
    records: impl Iterator<Item = &'a Vec<u8>>,
) -> Result<RecordResults, StoreError> {
    let distinct: BTreeMap<[u8; 32], &Vec<u8>> = records.map(|it| (hash_record(it), it)).collect();
    let mut ordered: Vec<_> = distinct.into_iter().collect();
    let is_control =
        |record: &[u8]| SealedEnvelope::parse(record).is_ok_and(|it| it.header().kind.is_control());
    // In the order of its author's log, an envelope needn't wait in memory for its predecessor.
    // A complete record comes before its bare form, which then adds nothing.
    ordered.sort_by_cached_key(|(_, record)| {
        SealedEnvelope::parse(record)
            .ok()
            .map(|it| (it.header().author, it.header().seq, it.is_bare()))
    });
    let (control, content): (Vec<_>, Vec<_>) =
        ordered.into_iter().partition(|(_, record)| is_control(record));
    let mut results = RecordResults::new();
    for page in control.chunks(PAGE).chain(content.chunks(PAGE)) {
        let records: Vec<Vec<u8>> = page.iter().map(|(_, record)| (*record).clone()).collect();
        let accepted = replica.accept_records(&records)?;
        results.extend(page.iter().map(|(hash, _)| *hash).zip(accepted));
    }
    Ok(results)
}

fn hash_record(record: &[u8]) -> [u8; 32] {
    *blake3::hash(record).as_bytes()
}

/// Lists the content of `bundle`, whose records were stored with `results`. Fails if a part of it
/// was refused.
fn index_bundle(bundle: &OpenedBundle, results: &RecordResults) -> Result<BundleIndex, FileFlaw> {
    let receipt = bundle.receipt.as_ref().map(|it| (it.device, it.content_hash()));
    let mut index = BundleIndex { key: bundle.cover.key, receipt, ..BundleIndex::default() };
    for record in &bundle.records {
        match (results.get(&hash_record(record)), SealedEnvelope::parse(record)) {
            (Some(Ok(id)), Ok(envelope)) => index.add_record(*id, &envelope),
            // Unknown authors share a small quota, and this one's admission may still arrive.
            (Some(Err(EnvelopeFlaw::OverQuota(_))), _) => return Err(FileFlaw::NoKey),
            (Some(Err(EnvelopeFlaw::NewerFormat(_))), _) => return Err(FileFlaw::Newer),
            _ => return Err(FileFlaw::Damaged),
        }
    }
    for file in &bundle.files {
        let (id, ..) = parse_stored_file(file).ok().ok_or(FileFlaw::Damaged)?;
        index.attachments.insert(id);
    }
    Ok(index)
}
