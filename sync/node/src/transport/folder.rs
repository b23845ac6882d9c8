//! Exchange through a folder that a cloud service, a file share or a stick carries between devices.
//! A backup is such a folder that only one device writes.
//!
//! ```text
//! muster-<workspace:8>/readme.txt
//!   <device:16>/r-<hash:16>.muster   records
//!   <device:16>/k-<hash:16>.muster   the whole control history with its keys, which a new device can open
//!   <device:16>/c-<day>-<count>-<hash:16>.muster   a dated copy of all records, only in a backup
//!   <device:16>/f-<hash:16>.muster   one attached file
//!   <device:16>/h-<hash:16>.muster   a receipt
//!   <device:16>/n-<hash:16>.muster   the reason why a request to join was refused
//!   <device:16>/m-<hash:16>.muster   the notice that the device has moved to another folder
//!   requests/<hash:16>.muster        a request to join, perhaps with a reply
//! ```
//!
//! The first five kinds are [bundles](crate::format::bundle). Their names only help people: a
//! reader judges by content.
//!
//! [`FolderSync`] holds the rules and does no I/O. Its caller takes *turns*, each with these steps:
//!
//! 1. list the folder, and pass that to [`FolderSync::files_to_read`];
//! 2. read these files, and pass all of them to [`FolderSync::take_in`];
//! 3. write the replica's due operations, and call [`FolderSync::answer_requests`];
//! 4. perform the actions of [`FolderSync::next_batch`] and report each one, until there are none.
//!
//! The folder may delay, reorder, cut, rename, duplicate and lose files. So a device doesn't
//! remember what it has written, but compares what it has with what the folder holds now, and
//! writes the difference.
//!
//! **Invariant:** a file is written once, in the writer's own subfolder. It is deleted only when
//! other files hold all of its records. A missing or damaged file never changes the replica.

mod backup;
mod joining;
mod notices;
mod reading;
mod writing;

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use muster_base::{
    ids::{DeviceId, EnvelopeId, FileId, KeyId, MemberId, StreamId, WorkspaceId},
    time::{DAY_MS, Timestamp},
};
use muster_model::control::op::ReplyClaim;
use serde::{Deserialize, Serialize};

pub(crate) use self::{
    backup::pending_erasures, joining::is_refusal_for, notices::pack_move_notice,
};
pub use self::{
    backup::{PendingErasure, TrialRestore},
    joining::{
        FolderCopy, JoinNews, find_admission, is_for_newcomers, read_with_code, request_path,
    },
    notices::FolderNotice,
    reading::{FolderIntake, RequestOutcome, first_batch, is_muster_file},
    writing::{FolderAction, NewFile, Urgency},
};
use crate::{
    format::{
        encoding::decode_exact,
        envelope::SealedEnvelope,
        index::{RootDigest, placeholder_id},
        join_request::JoinRequest,
        receipt::{ShortId, short_id},
    },
    replica::{ErasedContent, Replica},
};

/// Largest file that is read, in bytes. An attached file takes up to 25 MiB.
pub const MAX_FILE: u64 = 64 << 20;
/// Beginning of the name of a workspace's folder.
pub const ROOT_PREFIX: &str = "muster-";
/// Name of the file that explains the folder to people.
pub const README: &str = "readme.txt";
/// Content of [`README`].
pub const README_TEXT: &str = "\
This folder belongs to Muster, a program for assessing a security programme.\r\n\
Muster keeps encrypted changes here, for colleagues or as a backup. Only the\r\n\
members of the organisation, and the holder of its recovery code, can read them.\r\n\
\r\n\
Please don't edit, move or delete these files. Muster tidies up by itself.\r\n\
\r\n\
To restore the data on a new computer, choose this folder and enter the\r\n\
recovery code, or run: muster restore FOLDER\r\n\
Never keep the recovery code in this folder.\r\n";

/// Purpose of a folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FolderKind {
    /// Members exchange their changes through it.
    Shared,
    /// This device keeps a complete copy in it, and no colleague is expected to read it.
    Backup,
}

/// Reason why a folder can't be used at the moment.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FolderProblem {
    /// It isn't there: for example, its drive isn't connected.
    Missing,
    /// It didn't respond in time.
    TooSlow,
    /// It can't be listed, for this reason of the operating system.
    Unreadable(String),
    /// A file can't be written or deleted, for this reason of the operating system.
    Unwritable(String),
}

/// Reason why a folder wasn't added, removed or joined through.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FolderError {
    Unusable {
        path: PathBuf,
        problem: FolderProblem,
    },
    /// It holds nothing of the ticket's workspace: it is another folder, or its content hasn't
    /// arrived yet.
    NotThisWorkspace(PathBuf),
    /// Nothing can be restored from it, because the files with its keys are damaged or haven't
    /// arrived.
    Incomplete(PathBuf),
    /// It lies in the data folder, and would be lost with it.
    InsideDataFolder(PathBuf),
    /// This file in it has the recovery code, so that the folder alone would open the workspace.
    HoldsRecoveryCode(PathBuf),
    /// It isn't among the folders of the workspace.
    NotAdded(PathBuf),
}

/// Reason why a file is skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FileFlaw {
    Empty,
    /// It is cut off or altered. The rest may still be on its way.
    Damaged,
    /// It is no file of this workspace.
    Foreign,
    /// It has more than [`MAX_FILE`] bytes.
    TooLarge,
    /// It is a link, a pipe, a device, or a folder where none belongs.
    NotAFile,
    /// Only a newer Muster reads it.
    Newer,
    /// Its key, its invitation or its author's admission isn't here yet.
    NoKey,
    /// The operating system refused to read it.
    Unreadable,
    /// Reading took too long, as it may while a cloud service fetches the file.
    TooSlow,
    /// Only its [placeholder](placeholder_path) is on this computer.
    NotDownloaded,
}

/// A file of a folder that couldn't be taken in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkippedFile {
    /// Path below the workspace's folder, with `/` between its parts.
    pub path: String,
    pub flaw: FileFlaw,
    /// Time at which this device first saw it in this state.
    pub since: Timestamp,
}

impl SkippedFile {
    /// Returns whether it may hold changes of `device`: it is that device's subfolder, or a file of
    /// Muster in it.
    pub fn is_from(&self, device: DeviceId) -> bool {
        let subfolder = match self.path.split_once('/') {
            Some(_) if !self.path.contains(".muster") => return false,
            Some((subfolder, _)) => subfolder,
            None => &self.path,
        };
        subfolder.eq_ignore_ascii_case(&subfolder_name(device))
    }

    /// Returns whether waiting won't help: the file can never be read, or hasn't changed for a day.
    /// Files that aren't downloaded never are: they come in hundreds, so the folder's status counts
    /// them instead.
    pub fn is_overdue(&self, now: Timestamp) -> bool {
        use FileFlaw::{Foreign, Newer, NotAFile, TooLarge};
        [Foreign, TooLarge, NotAFile, Newer].contains(&self.flaw)
            || self.flaw != FileFlaw::NotDownloaded && has_passed(DAY_MS, self.since, now)
    }
}

/// Properties by which a change of a file is noticed. They never decide anything about its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileStamp {
    /// Length in bytes.
    pub length: u64,
    /// Time of the last change in any unit; 0 if it is unknown.
    pub modified: u64,
}

/// Files of a workspace's folder, by their path below it. The value is `None` for anything but a
/// regular file.
pub type FolderListing = BTreeMap<String, Option<FileStamp>>;

/// Files that were read, by their path: the content of each, or the reason why there is none.
pub type ReadFiles = Vec<(String, Result<Vec<u8>, FileFlaw>)>;

/// The files that are attached to answers, as this device has them.
pub struct Attachments<'a> {
    /// Files that are on this device.
    pub here: BTreeSet<FileId>,
    /// Files that readable answers refer to, each with the member who attached it.
    pub referenced: BTreeMap<FileId, MemberId>,
    /// Returns a file in its stored format; `None` if it is damaged.
    pub read: Box<dyn Fn(FileId) -> Option<Vec<u8>> + 'a>,
}

impl Default for Attachments<'_> {
    fn default() -> Self {
        Self { here: BTreeSet::new(), referenced: BTreeMap::new(), read: Box::new(|_| None) }
    }
}

impl std::fmt::Debug for Attachments<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Attachments").field("here", &self.here).finish_non_exhaustive()
    }
}

/// One device's knowledge of one folder. Losing it loses no data: every file is then read again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FolderSync {
    kind: FolderKind,
    files: BTreeMap<String, KnownFile>,
    /// Time since which this device has had something to write.
    pending_since: Option<Timestamp>,
    /// Time since which the folder has lacked records or attached files that their authors should
    /// have written.
    lacking_since: Option<Timestamp>,
    /// Digest of the replica and number of its attached files when there was last nothing to write.
    current_at: Option<(RootDigest, usize)>,
    /// The [`Replica::control_revision`] at that time.
    current_revision: Option<usize>,
    /// Number of this device's own envelopes that the folder held at the last turn.
    own_envelopes: u64,
    /// Time at which this device last wrote a file.
    written: Option<Timestamp>,
    /// Paths of receipts and move notices that don't count: they were copied from another folder,
    /// or dismissed.
    disregarded: BTreeSet<String>,
    /// Whether this device hasn't written a receipt since the user added the folder.
    owes_receipt: bool,
    /// Whether another version of Muster has used the folder, and this one hasn't listed it yet.
    had_unknown_files: bool,
    /// Time at which content of a backup was found deleted.
    emptied: Option<Timestamp>,
    /// Files of the last dated copy that the user's own recovery code opens.
    restorable_copy: BTreeSet<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct KnownFile {
    stamp: Option<FileStamp>,
    /// Time at which it was first seen with this stamp.
    since: Timestamp,
    /// Time at which this device decided to write its content anew and delete it. It no longer
    /// counts as present.
    retired: Option<Timestamp>,
    /// Time at which it was last read or written; `None` if it is to be read again.
    checked: Option<Timestamp>,
    content: FileContent,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
enum FileContent {
    Unread,
    /// It couldn't be taken in at this [`Replica::control_revision`].
    Skipped(FileFlaw, usize),
    Bundle(BundleIndex),
    Request(PendingRequest),
    /// The reason why this device may not join.
    Refusal(DeviceId),
    /// This device has moved to the folder with this name.
    Moved(DeviceId, String),
}

/// Table of contents of a bundle.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct BundleIndex {
    /// The control key that opens it. Without one, members who join later can't.
    key: Option<KeyId>,
    /// A record without its payload is listed under the id of its placeholder.
    envelopes: BTreeSet<ShortId>,
    /// Lanes and dossiers of which it holds content.
    streams: BTreeSet<StreamId>,
    attachments: BTreeSet<FileId>,
    /// Whether a readable answer ever referred to one of `attachments`.
    was_referenced: bool,
    /// Whether it was read again for an attached file, which still isn't here.
    was_fetched: bool,
    /// Author and content hash of its receipt.
    receipt: Option<(DeviceId, [u8; 32])>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct PendingRequest {
    request: Box<JoinRequest>,
    /// The [`Replica::control_revision`] at which it was last answered.
    answered_at: Option<usize>,
    /// Reason why it was refused then, in English.
    refusal: Option<String>,
    /// The submission in its reply, if it has one that this device can open.
    reply: Option<ReplyClaim>,
    /// The [`Replica::control_revision`] at which it was read, if it has a reply.
    reply_read_at: Option<usize>,
}

/// Erased content, in the terms of a [`BundleIndex`].
#[derive(Default)]
struct Erased {
    streams: BTreeSet<StreamId>,
    withdrawn: BTreeSet<ShortId>,
}

impl Erased {
    fn new(replica: &Replica, content: &ErasedContent) -> Self {
        let withdrawn = replica.withdrawn_envelopes(content).map(|it| short_id(it.as_bytes()));
        Self { streams: content.streams.clone(), withdrawn: withdrawn.collect() }
    }

    fn is_empty(&self) -> bool {
        self.streams.is_empty() && self.withdrawn.is_empty()
    }
}

impl BundleIndex {
    fn holds_any_of(&self, content: &Erased) -> bool {
        !self.streams.is_disjoint(&content.streams)
            || !self.envelopes.is_disjoint(&content.withdrawn)
    }

    /// Lists the envelope `id`, whose record is `envelope`.
    fn add_record(&mut self, id: EnvelopeId, envelope: &SealedEnvelope) {
        let header = envelope.header();
        let id = if envelope.is_bare() { placeholder_id(&id) } else { id };
        self.envelopes.insert(short_id(id.as_bytes()));
        if header.kind.may_be_bare() && !envelope.is_bare() {
            self.streams.insert(header.stream);
        }
    }
}

impl KnownFile {
    fn bundle(&self) -> Option<&BundleIndex> {
        if let FileContent::Bundle(index) = &self.content { Some(index) } else { None }
    }
}

impl FolderSync {
    /// Begins with a folder of which nothing is known.
    pub fn new(kind: FolderKind) -> Self {
        Self {
            kind,
            files: BTreeMap::new(),
            pending_since: None,
            lacking_since: None,
            current_at: None,
            current_revision: None,
            own_envelopes: 0,
            written: None,
            disregarded: BTreeSet::new(),
            owes_receipt: false,
            had_unknown_files: false,
            emptied: None,
            restorable_copy: BTreeSet::new(),
        }
    }

    /// Continues with the `stored` knowledge of a folder, which an older version of Muster may have
    /// written.
    pub fn resume(kind: FolderKind, stored: &[u8]) -> Self {
        let Some(mut sync) = decode_exact::<Self>(stored) else {
            return Self { had_unknown_files: true, ..Self::new(kind) };
        };
        for file in sync.files.values_mut() {
            if matches!(file.content, FileContent::Skipped(FileFlaw::Newer, _)) {
                file.checked = None;
            }
        }
        sync
    }

    pub fn kind(&self) -> FolderKind {
        self.kind
    }

    /// Lets the next turn read all files again, because a failing drive can damage one without
    /// changing its stamp.
    pub fn check_all_files(&mut self) {
        self.files.values_mut().for_each(|it| it.checked = None);
    }

    /// Returns the time at which this device last wrote a file.
    pub fn written(&self) -> Option<Timestamp> {
        self.written
    }

    /// Returns whether the folder held everything at the last turn that this device has to put
    /// there now. `attachment_count` is the number of attached files on this device.
    pub fn is_current(&self, replica: &Replica, attachment_count: usize) -> bool {
        self.current_at == Some((replica.index().root_digest(), attachment_count))
            && !replica.has_unsent_changes()
    }

    /// Returns whether the folder lacked changes at the last turn that their authors are expected
    /// to write.
    pub fn awaits_colleagues(&self) -> bool {
        self.lacking_since.is_some()
    }

    /// Returns the number of this device's own envelopes that the folder held at the last turn.
    pub fn own_envelopes(&self) -> u64 {
        self.own_envelopes
    }

    /// Returns whether the folder held the envelope at the last turn.
    pub fn holds(&self, id: &EnvelopeId) -> bool {
        self.bundles().any(|it| it.envelopes.contains(&short_id(id.as_bytes())))
    }

    /// Returns whether the folder held the attached file at the last turn.
    pub fn holds_file(&self, id: &FileId) -> bool {
        self.bundles().any(|it| it.attachments.contains(id))
    }

    /// Returns the devices that use the folder as a shared one: they have written a receipt to it,
    /// and haven't moved.
    pub fn writers(&self) -> BTreeSet<DeviceId> {
        let moved: BTreeSet<DeviceId> = self.moves().map(|(device, _)| device).collect();
        let authors = self.regarded_files().filter_map(|it| Some(it.bundle()?.receipt?.0));
        authors.filter(|it| !moved.contains(it)).collect()
    }

    fn regarded_files(&self) -> impl Iterator<Item = &KnownFile> {
        self.files
            .iter()
            .filter(|(path, _)| !self.disregarded.contains(*path))
            .map(|(_, file)| file)
    }

    /// Returns the files that are skipped now, ordered by path.
    pub fn skipped_files(&self) -> Vec<SkippedFile> {
        let skipped = self.files.iter().filter_map(|(path, file)| {
            let FileContent::Skipped(flaw, _) = file.content else { return None };
            Some(SkippedFile { path: path.clone(), flaw, since: file.since })
        });
        skipped.collect()
    }

    fn bundles(&self) -> impl Iterator<Item = &BundleIndex> {
        self.files.values().filter_map(KnownFile::bundle)
    }
}

/// Returns the name of the folder that holds the files of `workspace`, inside the one that the user
/// chose.
pub fn root_name(workspace: WorkspaceId) -> String {
    format!("{ROOT_PREFIX}{}", hex_prefix(workspace.as_bytes(), 4))
}

/// Returns the name of the subfolder that `device` writes.
pub fn subfolder_name(device: DeviceId) -> String {
    hex_prefix(device.as_bytes(), 8)
}

/// Returns the path of the placeholder that iCloud keeps for the file at `path` while that isn't
/// downloaded.
pub fn placeholder_path(path: &str) -> String {
    match path.rsplit_once('/') {
        Some((subfolder, name)) => format!("{subfolder}/.{name}.icloud"),
        None => format!(".{path}.icloud"),
    }
}

/// Returns the path of the file of Muster that the placeholder at `path` stands for; `None` if it
/// is no such placeholder.
pub(crate) fn path_behind_placeholder(path: &str) -> Option<String> {
    let (subfolder, name) = path.split_at_checked(path.rfind('/').map_or(0, |it| it + 1))?;
    let name = name.strip_prefix('.')?.strip_suffix(".icloud")?;
    name.contains(".muster").then(|| format!("{subfolder}{name}"))
}

/// Returns the first `count` bytes in lower-case hexadecimal digits.
fn hex_prefix(bytes: &[u8; 32], count: usize) -> String {
    data_encoding::HEXLOWER.encode(bytes.get(..count).unwrap_or(bytes))
}

/// Returns whether `duration_ms` lie between `since` and `now`. A clock that was set back makes no
/// wait longer.
fn has_passed(duration_ms: u64, since: Timestamp, now: Timestamp) -> bool {
    now.0.abs_diff(since.0) >= duration_ms
}
