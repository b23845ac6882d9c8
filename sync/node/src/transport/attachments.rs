//! Files attached to answers. They are encrypted, identified by the BLAKE3 hash of their
//! ciphertext, stored beside the log, and fetched in pieces from peers that have them.
//!
//! The key of a file is part of the answer that refers to it, so exactly the readers of the answer
//! can open the file: a blind review stays blind. The list of files isn't replicated: it follows
//! from the answers that can be read here.
//!
//! **Invariant:** every byte is verified against the piece hashes of its file, and the piece hashes
//! against the file's id. Missing and damaged files are reported as such and can be fetched again.
//!
//! [`WorkspaceFiles`] connects the disk ([`FileStore`]) with the protocol ([`FileExchange`]), and
//! enforces the storage quotas.

mod bundle_files;
mod references;

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    time::Duration,
};

use muster_base::ids::{FileId, MemberId};
use muster_model::{control::op::Role, snapshot::Workspace};
use muster_scoring::answer::evidence::FileRef;

pub use self::references::FileReference;
use self::references::FileReferences;
use crate::{
    format::{
        attachment::{FileError, PieceHashes, open_file, seal_file},
        keys::ContentKey,
    },
    store::attachments::{FileStore, StoredFiles, parse_stored_file},
    transport::engine::{
        files::{FileAction, FileExchange, FileInput, FileLinkId, FileRequest},
        session::ProtocolViolation,
        wire::FileMessage,
    },
};

/// Most bytes that the files of one member may use on this device.
pub const QUOTA: u64 = 512 << 20;
/// Most bytes of files that no readable answer refers to. A bundle can bring such files to a
/// facilitator, for example those of answers that are still sealed here.
pub const UNREFERENCED_QUOTA: u64 = 256 << 20;

/// Status on this device of a file that an answer refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileStatus {
    /// The file is complete on this device.
    Here,
    /// It is being downloaded. Holds the number of received pieces and the total number.
    Downloading(u32, u32),
    /// It is not here yet.
    Missing,
    /// It was here and is damaged; it is fetched again.
    Damaged,
    /// The author's files exceed their storage limit on this device.
    OverQuota,
}

/// Action for the caller to perform, or an event for it to report.
#[derive(Debug)]
pub enum FileTask {
    Send(FileLinkId, FileMessage),
    /// Close the connection, because the peer broke the protocol.
    Disconnect(FileLinkId, ProtocolViolation),
    /// A file is complete on this device now.
    FileAdded(FileId),
    /// A file couldn't be stored. Nothing is fetched until the next start.
    DiskFailed(FileError),
}

/// The attached files of one workspace on this device: their storage, their quotas and their
/// exchange.
#[derive(Debug)]
pub struct WorkspaceFiles {
    file_store: FileStore,
    /// Complete files on this device, with their sizes.
    local_files: BTreeMap<FileId, u64>,
    damaged: BTreeSet<FileId>,
    /// Files whose download was refused because it would exceed a quota. They aren't requested
    /// again in this run.
    over_quota: BTreeSet<FileId>,
    /// Files of erased free text. They are kept only while something else refers to them.
    erased: BTreeSet<FileId>,
    references: FileReferences,
    /// Set if the user can't read the notes of others. Their device then takes only files that it
    /// can open: it couldn't tell when any other has to be erased.
    takes_only_readable: bool,
    exchange: FileExchange,
    /// Local events that haven't been passed to `exchange` yet.
    inputs: VecDeque<FileInput>,
    /// Tasks that the caller hasn't taken yet.
    tasks: Vec<FileTask>,
    /// Set once the disk failed: nothing is fetched until the next start.
    disk_failed: bool,
}

impl WorkspaceFiles {
    /// Lists the files in `file_store`.
    pub fn open(file_store: FileStore) -> Result<Self, FileError> {
        let StoredFiles { complete: local_files, mut damaged } = file_store.list_files()?;
        damaged.retain(|id| !local_files.contains_key(id));
        Ok(Self {
            local_files,
            file_store,
            damaged,
            over_quota: BTreeSet::new(),
            erased: BTreeSet::new(),
            references: FileReferences::default(),
            takes_only_readable: false,
            exchange: FileExchange::default(),
            inputs: VecDeque::new(),
            tasks: Vec::new(),
            disk_failed: false,
        })
    }

    /// Updates the list of files that answers refer to, and requests missing ones.
    pub fn update_references(&mut self, workspace: &Workspace) {
        self.takes_only_readable = workspace.my_role().is_some_and(|it| it < Role::Facilitator);
        if self.references.update_references(workspace) {
            self.release_sent_files(workspace.me);
            self.request_missing();
        }
    }

    /// Moves the files of drafts that `me` has sent to the others.
    fn release_sent_files(&mut self, me: Option<MemberId>) {
        let own = self.referenced_files().iter().filter(|(_, it)| Some(it.member) == me);
        let missing: Vec<FileId> =
            own.map(|(id, _)| *id).filter(|id| !self.local_files.contains_key(id)).collect();
        for id in missing {
            if let Err(err) = self.file_store.take_from_drafts(id) {
                self.handle_write_error(err);
            } else if let Ok(piece_hashes) = self.file_store.piece_hashes(id) {
                self.file_arrived(id, piece_hashes.file_size());
            }
        }
    }

    /// Deletes the files that were attached to a draft and removed from it.
    pub fn delete_unused_draft_files(&self) -> Result<(), FileError> {
        let is_used = |id: &FileId| {
            self.files_of_drafts().contains_key(id) || self.referenced_files().contains_key(id)
        };
        self.file_store.for_drafts().delete_others(&is_used)
    }

    /// Returns the files that only the user's drafts refer to.
    pub fn files_of_drafts(&self) -> &BTreeMap<FileId, FileRef> {
        &self.references.of_drafts
    }

    /// Reads the list of local files again, because another process may have added some.
    pub fn refresh(&mut self) {
        let Ok(StoredFiles { complete, .. }) = self.file_store.list_files() else { return };
        for (id, len) in &complete {
            if !self.local_files.contains_key(id) {
                self.file_arrived(*id, *len);
            }
        }
        self.local_files = complete;
    }

    /// Returns the files that readable answers refer to, whether they are here or not.
    pub fn referenced_files(&self) -> &BTreeMap<FileId, FileReference> {
        self.references.references()
    }

    /// Returns the files that are here, with their size on disk.
    pub fn local_files(&self) -> &BTreeMap<FileId, u64> {
        &self.local_files
    }

    /// Returns the status without reading the disk. An unknown file is [`FileStatus::Missing`].
    pub fn file_status(&self, id: FileId) -> FileStatus {
        if self.local_files.contains_key(&id) || self.files_of_drafts().contains_key(&id) {
            return FileStatus::Here;
        }
        let download = self.exchange.downloads().find(|(it, ..)| *it == id);
        match download {
            Some((_, stored_pieces, total)) => FileStatus::Downloading(stored_pieces, total),
            None if self.over_quota.contains(&id) => FileStatus::OverQuota,
            None if self.damaged.contains(&id) => FileStatus::Damaged,
            None => FileStatus::Missing,
        }
    }

    /// Returns the connections to peers that have a file.
    pub fn holders(&self, id: FileId) -> impl Iterator<Item = FileLinkId> {
        self.exchange.holders(id)
    }

    /// Returns whether no file is being transferred.
    pub fn is_idle(&self) -> bool {
        self.disk_failed || self.exchange.is_idle()
    }

    /// Encrypts and stores a file of `member`. Durable on return.
    pub fn attach_file(
        &mut self,
        member: MemberId,
        plain: &[u8],
        key: &ContentKey,
    ) -> Result<FileId, FileError> {
        let (id, size) = self.seal_into(&self.file_store, member, plain, key)?;
        self.file_arrived(id, size);
        Ok(id)
    }

    /// Stores a file like [`Self::attach_file`], but offers it to others only once a sent answer
    /// refers to it.
    pub fn attach_to_draft(
        &self,
        member: MemberId,
        plain: &[u8],
        key: &ContentKey,
    ) -> Result<FileId, FileError> {
        self.seal_into(&self.file_store.for_drafts(), member, plain, key).map(|(id, _)| id)
    }

    fn seal_into(
        &self,
        store: &FileStore,
        member: MemberId,
        plain: &[u8],
        key: &ContentKey,
    ) -> Result<(FileId, u64), FileError> {
        let sealed = seal_file(plain, key)?;
        let (id, piece_hashes) = PieceHashes::from_sealed(&sealed).ok_or(FileError::TooLarge)?;
        let used = self
            .files_of_drafts()
            .values()
            .map(|it| it.size)
            .fold(self.used_storage(member), u64::saturating_add);
        if used.saturating_add(piece_hashes.file_size()) > QUOTA {
            return Err(FileError::OverQuota);
        }
        store.store_file(id, &piece_hashes, &sealed)?;
        Ok((id, piece_hashes.file_size()))
    }

    /// Deletes a file whose answer could not be saved, unless another answer refers to it.
    pub fn discard_unreferenced(&mut self, id: FileId) -> Result<(), FileError> {
        if self.references.references().contains_key(&id) {
            return Ok(());
        }
        self.local_files.remove(&id);
        self.file_store.for_drafts().delete_file(id)?;
        self.file_store.delete_file(id)
    }

    /// Deletes the files that `is_erased` selects, unless an answer refers to them. Deletes nothing
    /// while a review is unread.
    pub fn delete_unreferenced(
        &mut self,
        is_erased: impl Fn(&FileId) -> bool,
    ) -> Result<(), FileError> {
        if self.references.has_unread_reviews {
            return Ok(());
        }
        let is_kept = |id: &FileId| !is_erased(id) || self.references.references().contains_key(id);
        self.file_store.delete_others(&is_kept)?;
        self.local_files.retain(|id, _| is_kept(id));
        self.damaged.retain(is_kept);
        Ok(())
    }

    /// Sets the files of erased free text. Returns whether one of them is here and has to be
    /// deleted.
    pub fn set_erased(&mut self, erased: BTreeSet<FileId>) -> bool {
        self.erased = erased;
        self.local_files.keys().any(|it| self.is_erased(it))
    }

    fn is_erased(&self, id: &FileId) -> bool {
        self.erased.contains(id) && !self.references.references().contains_key(id)
    }

    /// Returns whether this device doesn't take the file `id`, because nothing that the user can
    /// read refers to it.
    fn is_for_others(&self, id: &FileId) -> bool {
        self.takes_only_readable && !self.referenced_files().contains_key(id)
    }

    /// Returns the local files that this device wouldn't take from a bundle, because they may be
    /// those of others.
    pub fn files_for_others(&self) -> impl Iterator<Item = FileId> {
        self.local_files.keys().copied().filter(|it| self.is_for_others(it))
    }

    /// Returns whether an import stores the file `id`.
    fn would_import(&self, id: &FileId) -> bool {
        !self.local_files.contains_key(id) && !self.is_erased(id) && !self.is_for_others(id)
    }

    /// Decrypts a local file. A damaged one is requested again.
    pub fn read_file(&mut self, id: FileId, key: &ContentKey) -> Result<Vec<u8>, FileError> {
        let drafts = self.file_store.for_drafts();
        let store = if self.local_files.contains_key(&id) { &self.file_store } else { &drafts };
        let content = store.piece_hashes(id).and_then(|piece_hashes| {
            open_file(&piece_hashes, key, |n| store.read_piece(id, &piece_hashes, n))
        });
        self.refetch_if_damaged(id, content)
    }

    /// Returns a file in its stored format, for a bundle.
    pub fn export_file(&self, id: FileId) -> Result<Vec<u8>, FileError> {
        self.file_store.read_stored_file(id)
    }

    /// Imports a file from a bundle. Returns whether it was new.
    pub fn import_file(&mut self, bytes: &[u8]) -> Result<bool, FileError> {
        let (id, piece_hashes, sealed) = parse_stored_file(bytes)?;
        if !self.would_import(&id) {
            return Ok(false);
        }
        if !self.has_room(id, piece_hashes.file_size()) {
            return Err(FileError::OverQuota);
        }
        self.file_store.store_file(id, &piece_hashes, sealed)?;
        self.file_arrived(id, piece_hashes.file_size());
        Ok(true)
    }

    /// Verifies every local file. Returns the damaged ones, including those found earlier that an
    /// answer still refers to. They are requested again.
    pub fn verify_files(&mut self) -> Result<BTreeSet<FileId>, FileError> {
        // Files that no answer refers to can't be fetched again, so they are reported only once.
        let is_referenced = |it: &&FileId| self.references.references().contains_key(it);
        let mut damaged: BTreeSet<FileId> =
            self.damaged.iter().filter(is_referenced).copied().collect();
        self.local_files = self.file_store.list_files()?.complete;
        for id in self.local_files.keys() {
            match self.check_file(*id) {
                Ok(()) => drop(damaged.remove(id)),
                Err(FileError::Damaged | FileError::NotHere | FileError::Newer { .. }) => {
                    damaged.insert(*id);
                }
                Err(err) => return Err(err),
            }
        }
        // Earlier damage is forgotten for files that are on disk again. The loop below records
        // those that failed this time.
        self.damaged.retain(|it| !self.local_files.contains_key(it));
        for id in &damaged {
            self.refetch_damaged(*id);
        }
        Ok(damaged)
    }

    fn check_file(&self, id: FileId) -> Result<(), FileError> {
        let piece_hashes = self.file_store.piece_hashes(id)?;
        (0..piece_hashes.piece_count())
            .try_for_each(|n| self.file_store.read_piece(id, &piece_hashes, n).map(drop))
    }

    /// Passes an input to the file exchange. Returns the tasks for the caller.
    pub fn handle_input(&mut self, now: Duration, input: FileInput) -> Vec<FileTask> {
        self.inputs.push_back(input);
        self.take_tasks(now)
    }

    /// Passes all queued inputs to the file exchange and performs its disk actions. Returns the
    /// tasks that are left for the caller.
    pub fn take_tasks(&mut self, now: Duration) -> Vec<FileTask> {
        while let Some(input) = self.inputs.pop_front() {
            for action in self.exchange.handle(&self.local_files, now, input) {
                self.perform_action(action);
            }
        }
        std::mem::take(&mut self.tasks)
    }

    fn perform_action(&mut self, action: FileAction) {
        match action {
            FileAction::Send(link, message) => self.tasks.push(FileTask::Send(link, message)),
            FileAction::Disconnect(link, reason) => {
                self.tasks.push(FileTask::Disconnect(link, reason));
            }
            FileAction::StartDownload(id, piece_hashes) => {
                let has_room = self.has_room(id, piece_hashes.file_size());
                if !has_room {
                    self.over_quota.insert(id);
                }
                let stored_pieces = if has_room && !self.disk_failed {
                    let begun = self.file_store.begin_file(id, &piece_hashes);
                    begun.map_err(|err| self.handle_write_error(err)).ok()
                } else {
                    None
                };
                self.inputs.push_back(FileInput::DownloadStarted(id, stored_pieces));
            }
            FileAction::AppendPiece(id, bytes) => {
                if let Err(err) = self.file_store.append_piece(id, &bytes) {
                    self.handle_write_error(err);
                    // `None` cancels the download.
                    self.inputs.push_back(FileInput::DownloadStarted(id, None));
                }
            }
            // After a disk failure the last piece may be missing, so the file stays partial.
            FileAction::FinishFile(_) if self.disk_failed => {}
            FileAction::FinishFile(id) => {
                let finished = self.file_store.finish_file(id);
                match finished.and_then(|()| self.file_store.piece_hashes(id)) {
                    Ok(piece_hashes) => self.file_arrived(id, piece_hashes.file_size()),
                    Err(err) => self.handle_write_error(err),
                }
            }
        }
    }

    fn handle_write_error(&mut self, err: FileError) {
        tracing::warn!(%err, "a file could not be stored");
        self.disk_failed = true;
        self.tasks.push(FileTask::DiskFailed(err));
    }

    /// Answers requests of `link`, at most `limit`. Returns their number.
    pub fn serve_requests(&mut self, link: FileLinkId, limit: usize) -> usize {
        let requests = self.exchange.take_requests(link, limit);
        for request in &requests {
            let (FileRequest::Hashes(id) | FileRequest::Piece(id, _)) = *request;
            let reply = self.build_reply(*request);
            let reply = self.refetch_if_damaged(id, reply).unwrap_or_else(|err| {
                tracing::debug!(%err, "a requested file can't be sent");
                // An empty reply tells the peer that the file isn't available.
                match *request {
                    FileRequest::Hashes(_) => {
                        FileMessage::Hashes { id, len: 0, hashes: Vec::new() }
                    }
                    FileRequest::Piece(_, piece) => {
                        FileMessage::Piece { id, piece, bytes: Vec::new() }
                    }
                }
            });
            self.tasks.push(FileTask::Send(link, reply));
        }
        requests.len()
    }

    fn build_reply(&self, request: FileRequest) -> Result<FileMessage, FileError> {
        let (FileRequest::Hashes(id) | FileRequest::Piece(id, _)) = request;
        let piece_hashes = self.file_store.piece_hashes(id)?;
        let FileRequest::Piece(_, piece) = request else {
            let hashes = piece_hashes.hashes().to_vec();
            return Ok(FileMessage::Hashes { id, len: piece_hashes.file_size(), hashes });
        };
        let bytes = if piece < piece_hashes.piece_count() {
            self.file_store.read_piece(id, &piece_hashes, piece)?
        } else {
            Vec::new()
        };
        Ok(FileMessage::Piece { id, piece, bytes })
    }

    fn file_arrived(&mut self, id: FileId, len: u64) {
        self.local_files.insert(id, len);
        self.damaged.remove(&id);
        self.tasks.push(FileTask::FileAdded(id));
        self.inputs.push_back(FileInput::FileAdded(id));
    }

    /// Passes on the result of reading a local file. A damaged one is requested again.
    fn refetch_if_damaged<T>(
        &mut self,
        id: FileId,
        read: Result<T, FileError>,
    ) -> Result<T, FileError> {
        let is_lost = matches!(read, Err(FileError::Damaged | FileError::NotHere));
        if is_lost && self.local_files.contains_key(&id) {
            self.refetch_damaged(id);
        }
        read
    }

    /// Puts a damaged file aside and requests it again.
    fn refetch_damaged(&mut self, id: FileId) {
        // The damage is recorded on disk, so that the next start knows it too.
        if let Err(err) = self.file_store.mark_damaged(id) {
            tracing::warn!(%err, "a damaged file could not be put aside");
        }
        self.local_files.remove(&id);
        self.damaged.insert(id);
        self.request_missing();
    }

    fn request_missing(&mut self) {
        if self.disk_failed {
            return;
        }
        let references = self.references.references().iter();
        let missing = references
            .filter(|(id, _)| !self.local_files.contains_key(id) && !self.over_quota.contains(id));
        let missing = missing.map(|(id, it)| (*id, it.size)).collect();
        self.inputs.push_back(FileInput::MissingFiles(missing));
    }

    /// Returns the storage that the files of `member` use here.
    fn used_storage(&self, member: MemberId) -> u64 {
        let references = self.references.references().iter();
        references
            .filter(|(_, it)| it.member == member)
            .filter_map(|(id, _)| self.local_files.get(id))
            .fold(0, |sum, it| sum.saturating_add(*it))
    }

    /// Returns whether `len` more bytes fit into the quota of file `id`: that of the member who
    /// attached it, or the shared one if no readable answer refers to it.
    fn has_room(&self, id: FileId, len: u64) -> bool {
        let (taken, quota) = if let Some(it) = self.references.references().get(&id) {
            (self.used_storage(it.member), QUOTA)
        } else {
            let unreferenced = self
                .local_files
                .iter()
                .filter(|(id, _)| !self.references.references().contains_key(id));
            (unreferenced.fold(0, |sum: u64, (_, it)| sum.saturating_add(*it)), UNREFERENCED_QUOTA)
        };
        taken.saturating_add(len) <= quota
    }
}

#[cfg(test)]
mod tests;
