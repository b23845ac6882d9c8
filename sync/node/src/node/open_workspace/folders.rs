//! The folders of a workspace: their settings, and the steps of a turn that need the replica.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, FileId},
    time::Timestamp,
};
use muster_model::rights::refusal::Refusal;

use super::OpenWorkspace;
use crate::{
    format::receipt::Holdings,
    node::{
        clock,
        command::{CommandError, FolderSummary},
        local_values,
        state::{FolderStatus, NodeEvent},
    },
    replica::BundleSummary,
    transport::{
        attachments::WorkspaceFiles,
        engine::wire::DisconnectReason,
        folder::{
            self, Attachments, FileStamp, FolderAction, FolderError, FolderKind, FolderListing,
            FolderNotice, FolderProblem, FolderSync, NewFile, PendingErasure, ReadFiles,
            RequestOutcome, TrialRestore, Urgency, pending_erasures,
        },
    },
};

// Names of local values.
/// The path and the [`FolderKind`] of each folder.
const FOLDERS: &str = "folders";

/// A folder of the workspace on this device.
#[derive(Debug)]
pub(super) struct Folder {
    /// The folder that the user chose. The workspace's files are in a subfolder.
    path: PathBuf,
    sync: FolderSync,
    /// Hash of `sync` as it is stored.
    stored: Option<blake3::Hash>,
    problem: Option<FolderProblem>,
    /// Time of the last turn in this run that could list it.
    checked: Option<Timestamp>,
}

impl Folder {
    fn is_missing(&self) -> bool {
        self.problem == Some(FolderProblem::Missing)
    }
}

/// A change of a folder that was made.
#[derive(Debug)]
pub(in crate::node) enum FolderChange {
    Written(Box<NewFile>, FileStamp),
    Deleted(String),
}

/// Returns the name of the local value that holds the [`FolderSync`] of the folder at `path`.
fn value_name(path: &Path) -> String {
    format!("folder {}", blake3::hash(path.as_os_str().as_encoded_bytes()))
}

fn attachments(files: &WorkspaceFiles) -> Attachments<'_> {
    Attachments {
        here: files.local_files().keys().copied().collect(),
        referenced: files.referenced_files().iter().map(|(id, it)| (*id, it.member)).collect(),
        read: Box::new(|id| files.export_file(id).ok()),
    }
}

/// Returns the last part of `path`, by which colleagues know a folder.
fn folder_name(path: &Path) -> String {
    path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned()
}

fn find<'a>(folders: &'a mut [Folder], path: &Path) -> Result<&'a mut Folder, CommandError> {
    let found = folders.iter_mut().find(|it| it.path == path);
    Ok(found.ok_or_else(|| FolderError::NotAdded(path.to_owned()))?)
}

impl OpenWorkspace {
    /// Reads the list of folders, and what is known of each. Another process may have changed both.
    pub(super) fn read_folders(&mut self) -> Result<(), CommandError> {
        let settings: Vec<(PathBuf, FolderKind)> =
            local_values::read_value(&mut self.replica, FOLDERS)?;
        let mut folders = Vec::new();
        for (path, kind) in settings {
            let bytes = local_values::read_bytes(&mut self.replica, &value_name(&path))?;
            let stored = bytes.as_deref().map(blake3::hash);
            let known = self.folders.iter().position(|it| it.path == path);
            let known = known.map(|it| self.folders.remove(it));
            let (problem, checked) =
                known.as_ref().map(|it| (it.problem.clone(), it.checked)).unzip();
            let unchanged = known.filter(|it| it.stored == stored).map(|it| it.sync);
            let sync = unchanged.or_else(|| bytes.map(|it| FolderSync::resume(kind, &it)));
            let sync = sync.filter(|it| it.kind() == kind).unwrap_or_else(|| FolderSync::new(kind));
            let problem = problem.flatten();
            let checked = checked.flatten();
            folders.push(Folder { path, sync, stored, problem, checked });
        }
        self.folders = folders;
        Ok(())
    }

    /// Adds the folder at `path` or changes its kind. `None` removes it.
    pub(in crate::node) fn set_folder(
        &mut self,
        path: &Path,
        kind: Option<FolderKind>,
    ) -> Result<(), CommandError> {
        if self.replica.is_provisional() && kind == Some(FolderKind::Backup) {
            return Err(Refusal::NotAdmitted.into());
        }
        self.check_writable()?;
        self.read_folders()?;
        let mut settings: Vec<_> =
            self.folders.iter().map(|it| (&*it.path, it.sync.kind())).collect();
        let known = settings.iter().position(|(it, _)| *it == path);
        match (known, kind) {
            (None, None) => return Err(FolderError::NotAdded(path.to_owned()).into()),
            (None, Some(kind)) => settings.push((path, kind)),
            (Some(known), kind) => drop(settings.splice(known..=known, kind.map(|it| (path, it)))),
        }
        local_values::write_value(&mut self.replica, FOLDERS, &settings)?;
        if kind.is_none() {
            self.replica.set_local_value(&value_name(path), &[])?;
        }
        self.has_changed = true;
        self.read_folders()?;
        self.store_inheritance();
        Ok(())
    }

    pub(super) fn folder_settings(&self) -> Vec<(PathBuf, FolderKind)> {
        self.folders.iter().map(|it| (it.path.clone(), it.sync.kind())).collect()
    }

    /// Returns the folders that a turn visits, the shared ones first, so that a backup gets what
    /// they bring.
    pub(in crate::node) fn folder_paths(&mut self) -> Result<Vec<PathBuf>, CommandError> {
        self.check_writable()?;
        self.replica.refresh()?;
        self.read_folders()?;
        self.follow_folder_switch()?;
        self.has_changed = true;
        let mut folders: Vec<&Folder> = self.folders.iter().collect();
        folders.sort_by_key(|it| it.sync.kind() == FolderKind::Backup);
        Ok(folders.into_iter().map(|it| it.path.clone()).collect())
    }

    /// Lets the next turn with the folder at `path` read all of its files again.
    pub(in crate::node) fn check_all_files(&mut self, path: &Path) -> Result<(), CommandError> {
        find(&mut self.folders, path).map(|it| it.sync.check_all_files())
    }

    /// Returns whether other current devices exchange their changes through the folder at `path`.
    pub(in crate::node) fn is_used_by_others(&self, path: &Path) -> bool {
        self.folder_statuses().iter().any(|it| it.path == path && !it.devices.is_empty())
    }

    pub(in crate::node) fn shared_folder_paths(&self) -> Vec<PathBuf> {
        let shared = self.folders.iter().filter(|it| it.sync.kind() == FolderKind::Shared);
        shared.map(|it| it.path.clone()).collect()
    }

    /// Returns the name by which an invitation refers to the first shared folder.
    pub(super) fn shared_folder_name(&self) -> Option<String> {
        let shared = self.folders.iter().find(|it| it.sync.kind() == FolderKind::Shared)?;
        Some(folder_name(&shared.path))
    }

    /// Prepares the folder at `path`, which the user has just added.
    pub(in crate::node) fn begin_folder(&mut self, path: &Path) -> Result<(), CommandError> {
        let mut sync = find(&mut self.folders, path)?.sync.clone();
        // A folder that is missing may only have been renamed, and then still has its users.
        let others = self.folders.iter().filter(|it| it.path != path && !it.is_missing());
        sync.begin_beside(others.map(|it| &it.sync));
        find(&mut self.folders, path)?.sync = sync;
        Ok(())
    }

    pub(in crate::node) fn dismiss_folder_notice(
        &mut self,
        path: &Path,
    ) -> Result<(), CommandError> {
        find(&mut self.folders, path).map(|it| it.sync.dismiss_notice())
    }

    /// Returns the folders whose place the one at `path` takes: missing ones whose files it has,
    /// and those from which a facilitator has moved to it.
    pub(in crate::node) fn superseded_folders(&self, path: &Path) -> Vec<PathBuf> {
        let Some(new) = self.folders.iter().find(|it| it.path == path) else { return Vec::new() };
        let is_superseded = |old: &&Folder| match old.sync.notice(&self.replica) {
            Some(FolderNotice::Moved { by, .. }) if new.sync.writers().contains(&by) => true,
            Some(_) | None => old.is_missing() && new.sync.shares_files_with(&old.sync),
        };
        let others =
            self.folders.iter().filter(|it| it.path != path && it.sync.kind() == new.sync.kind());
        others.filter(is_superseded).map(|it| it.path.clone()).collect()
    }

    /// Returns the notice to leave in the shared folder at `path`. It names `successor`, or else
    /// the shared folder that was added last. `None` if there is no such folder, or the user is no
    /// facilitator.
    pub(in crate::node) fn pack_move_notice(
        &mut self,
        path: &Path,
        successor: Option<&Path>,
    ) -> Result<Option<NewFile>, CommandError> {
        let shared = self.folders.iter().filter(|it| it.sync.kind() == FolderKind::Shared);
        let (old, others): (Vec<_>, Vec<_>) =
            shared.map(|it| &*it.path).partition(|it| *it == path);
        match successor.or(others.last().copied()) {
            Some(new) if !old.is_empty() => {
                Ok(folder::pack_move_notice(&mut self.replica, &folder_name(new), clock::now())?)
            }
            Some(_) | None => Ok(None),
        }
    }

    pub(in crate::node) fn note_folder_losses(
        &mut self,
        path: &Path,
        listing: &FolderListing,
        listed_at: Timestamp,
    ) -> Result<(), CommandError> {
        let sync = &mut find(&mut self.folders, path)?.sync;
        sync.note_losses(listing, &attachments(&self.files), listed_at);
        Ok(())
    }

    pub(in crate::node) fn files_to_read(
        &mut self,
        path: &Path,
        listing: &FolderListing,
    ) -> Result<Vec<String>, CommandError> {
        let folder = find(&mut self.folders, path)?;
        let now = clock::now();
        folder.checked = Some(now);
        Ok(folder.sync.files_to_read(listing, &self.replica, &attachments(&self.files), now))
    }

    /// Takes in `files` of the folder at `path`. Returns the number of new envelopes, and whether
    /// unread files are left.
    pub(in crate::node) fn take_in_files(
        &mut self,
        path: &Path,
        files: ReadFiles,
    ) -> Result<(usize, bool), CommandError> {
        let mut sync = find(&mut self.folders, path)?.sync.clone();
        let intake = self.write(|it| Ok(sync.take_in(it, files)?))?;
        if let Some(endpoint) = intake.removed_by {
            self.note_disconnect_reason(endpoint, Some(DisconnectReason::Removed));
        }
        // The answers are processed first: whether one refers to a file decides which quota applies
        // to it.
        self.process_changes();
        self.files.import_files(&intake.attachments, &mut BundleSummary::default())?;
        self.note_receipts(intake.receipts)?;
        let describe = self.context.options.describe_refusal;
        let outcomes = if self.is_removed() {
            Vec::new()
        } else {
            self.write(|it| sync.answer_requests(it, describe, clock::now()))?
        };
        for RequestOutcome { device, name, is_admitted: admitted } in outcomes {
            let event = NodeEvent::JoinRequested { workspace: self.id(), device, name, admitted };
            self.context.send_event(event);
        }
        intake.replies.iter().try_for_each(|it| self.receive_reply(it).map(drop))?;
        let has_unread_files = sync.has_unread_files();
        find(&mut self.folders, path)?.sync = sync;
        Ok((intake.received, has_unread_files))
    }

    /// Notes the `changes` that were made to the folder at `path`.
    pub(in crate::node) fn note_folder_changes(
        &mut self,
        path: &Path,
        changes: Vec<FolderChange>,
    ) -> Result<(), CommandError> {
        let sync = &mut find(&mut self.folders, path)?.sync;
        for change in changes {
            match change {
                FolderChange::Written(file, stamp) => sync.note_written(*file, stamp, clock::now()),
                FolderChange::Deleted(path) => sync.note_deleted(&path),
            }
        }
        Ok(())
    }

    /// Returns the next changes to make to the folder at `path`.
    pub(in crate::node) fn next_folder_batch(
        &mut self,
        path: &Path,
        urgency: Urgency,
    ) -> Result<Vec<FolderAction>, CommandError> {
        self.process_changes();
        // A member who left still has to tell the others. One who only heard of their removal has
        // nothing to add.
        if self.is_removed() && !self.replica.is_device_removed() {
            return Ok(Vec::new());
        }
        self.has_changed = true;
        let sync = &mut find(&mut self.folders, path)?.sync;
        Ok(sync.next_batch(&mut self.replica, &attachments(&self.files), urgency, clock::now())?)
    }

    /// Ends a turn with the folder at `path`: stores what is known of it, and counts the envelopes.
    pub(in crate::node) fn end_folder_turn(
        &mut self,
        path: &Path,
        summary: FolderSummary,
        problem: Option<FolderProblem>,
    ) -> Result<(), CommandError> {
        self.has_changed = true;
        let folder = find(&mut self.folders, path)?;
        folder.problem = problem;
        let bytes = to_postcard(&folder.sync);
        if folder.stored != Some(blake3::hash(&bytes)) {
            local_values::write_bytes(&mut self.replica, &value_name(path), &bytes)?;
            folder.stored = Some(blake3::hash(&bytes));
        }
        let totals = &mut self.folder_totals;
        totals.received = totals.received.saturating_add(summary.received);
        totals.sent = totals.sent.saturating_add(summary.sent);
        Ok(())
    }

    /// Returns whether the folder at `path` held all of `envelopes` and attached `files` at its
    /// last turn.
    pub(super) fn folder_holds(
        &self,
        path: &Path,
        envelopes: &BTreeSet<EnvelopeId>,
        files: &[FileId],
    ) -> bool {
        self.folders.iter().filter(|it| it.path == path).any(|Folder { sync, .. }| {
            envelopes.iter().all(|it| sync.holds(it)) && files.iter().all(|it| sync.holds_file(it))
        })
    }

    /// Returns the largest number of this device's own envelopes that one folder holds.
    pub(super) fn own_envelopes_in_folders(&self) -> u64 {
        self.folders.iter().map(|it| it.sync.own_envelopes()).max().unwrap_or_default()
    }

    /// Returns whether `device` is known to write under a key that no removed device or replaced
    /// recovery code has.
    pub(super) fn has_current_key(&self, device: DeviceId) -> bool {
        let control = self.replica.control();
        let removed = control.former.values().filter(|it| it.card.recorder.is_none());
        let replaced_codes = control.recovery_codes.iter().skip(1).map(|it| it.op);
        let removals: BTreeSet<_> = removed.map(|it| it.removal_op).chain(replaced_codes).collect();
        let by_receipt = self.receipts.get(&device).and_then(|it| it.key);
        let by_connection = self.last_seen.get(&device).and_then(|it| it.key);
        let has_key = |key| [by_receipt, by_connection].contains(&Some(key));
        if removals.is_empty() || control.current_key().is_some_and(has_key) {
            return true;
        }
        // A new role replaces the key too, but shuts no one out. The key before it is as good, if
        // the device had the removals when it used that.
        let later = control.log.iter().rev().take_while(|it| !removals.contains(&it.op));
        let has_removals = |holdings: &Holdings| {
            holdings.missing_envelopes(self.replica.index()).iter().all(|it| !removals.contains(it))
        };
        later.filter_map(|it| control.keys_named_by(it.op)).any(|it| has_key(it.control))
            && self.holdings_of(device).any(has_removals)
    }

    pub(super) fn pending_erasures(&self) -> Vec<PendingErasure> {
        let folders: Vec<&FolderSync> = self.folders.iter().map(|it| &it.sync).collect();
        pending_erasures(&self.replica, &folders)
    }

    pub(in crate::node) fn begin_trial_restore(&self) -> Result<TrialRestore, CommandError> {
        Ok(TrialRestore::begin(&self.replica, &attachments(&self.files))?)
    }

    pub(super) fn folder_statuses(&self) -> Vec<FolderStatus> {
        let me = self.replica.identity().device_id();
        let statuses =
            self.folders.iter().map(|Folder { path, sync, problem, checked, .. }| {
                let is_colleague =
                    |it: &DeviceId| *it != me && self.replica.control().devices.contains_key(it);
                FolderStatus {
                    path: path.clone(),
                    kind: sync.kind(),
                    problem: problem.clone(),
                    notice: sync.notice(&self.replica),
                    is_current: sync.is_current(&self.replica, self.files.local_files().len()),
                    awaits_colleagues: sync.awaits_colleagues(),
                    checked: *checked,
                    written: sync.written(),
                    // A removed device gets no more keys, so it isn't waiting for any.
                    skipped: if self.is_removed() { Vec::new() } else { sync.skipped_files() },
                    devices: sync.writers().into_iter().filter(is_colleague).collect(),
                }
            });
        statuses.collect()
    }
}
