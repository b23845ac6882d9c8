//! Folder layout of workspaces on disk: one folder each, with its key file and its log.

pub(super) mod stored_name;
pub(super) mod unsaved_text;

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::{Duration, UNIX_EPOCH},
};

use muster_base::{ids::WorkspaceId, time::Timestamp, version::OtherFormat};

use super::state::unfinished::{StepKind, UnfinishedStep};
use crate::store::{self, SalvagedLog, disk, folder};

/// Beginning of the name that a conflict copy gets once it is merged.
const MERGED: &str = "merged-";
/// Time for which outgoing mails are kept. They can't be sealed, because a mail program has to read
/// them.
const OUTGOING_MAIL_LIFETIME: Duration = Duration::from_hours(1);

/// The folder of one workspace, named after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct WorkspaceDir {
    workspace: WorkspaceId,
    folder: PathBuf,
}

/// Returns whether `data_dir` was last opened by a Muster of an older format, which may still run.
pub fn has_older_log(data_dir: &Path) -> bool {
    WorkspaceDir::list_all(data_dir)
        .is_ok_and(|all| all.iter().any(|it| store::needs_raising(&it.log_path())))
}

impl WorkspaceDir {
    /// Returns the folder of `workspace` under `data_dir`.
    pub(super) fn new(data_dir: &Path, workspace: WorkspaceId) -> Self {
        Self { workspace, folder: data_dir.join("workspaces").join(workspace.to_string()) }
    }

    /// Returns the folder in which a new workspace is prepared. [`Self::list_all`] skips it.
    pub(super) fn unfinished(&self) -> Self {
        Self { folder: self.folder.with_extension("new"), ..self.clone() }
    }

    /// Returns every folder that holds a workspace, in the order of their names. A missing data
    /// directory has none.
    pub(super) fn list_all(data_dir: &Path) -> io::Result<Vec<Self>> {
        let mut dirs = Vec::new();
        for entry in folder::list_entries(&data_dir.join("workspaces"))? {
            let id = entry.file_name().to_str().and_then(|it| it.parse().ok());
            dirs.extend(id.map(|id| Self::new(data_dir, id)).filter(Self::exists));
        }
        dirs.sort_by_key(|it| it.workspace);
        Ok(dirs)
    }

    /// Like [`Self::list_all`], without the workspaces in another format.
    pub(super) fn list_readable(data_dir: &Path) -> io::Result<Vec<Self>> {
        let mut dirs = Self::list_all(data_dir)?;
        dirs.retain(|it| it.other_format().is_none());
        Ok(dirs)
    }

    pub(super) fn other_format(&self) -> Option<OtherFormat> {
        store::find_other_format(&self.log_path())
    }

    /// Returns the workspaces in `path`: a data directory, its folder `workspaces`, or the folder
    /// of one workspace.
    pub(super) fn find_all_in(path: &Path) -> io::Result<Vec<Self>> {
        let inner = folder::list_entries(path)?.into_iter().map(|it| it.path());
        let mut dirs = Self::list_all(path)?;
        for folder in inner.chain([path.canonicalize()?]) {
            let id = folder.file_name().and_then(|it| it.to_str()?.parse().ok());
            dirs.extend(id.map(|workspace| Self { workspace, folder }).filter(Self::exists));
        }
        Ok(dirs)
    }

    /// Returns the regular files whose names begin like the log's.
    fn files_of_logs(&self) -> io::Result<Vec<PathBuf>> {
        let mut entries = folder::list_entries(&self.folder)?;
        entries.retain(|it| it.file_name().to_string_lossy().starts_with("log"));
        entries.retain(|entry| entry.file_type().is_ok_and(|it| it.is_file()));
        Ok(entries.iter().map(fs::DirEntry::path).collect())
    }

    /// Returns the records of the log and of all its copies. Only for a folder that this process
    /// doesn't have open.
    pub(super) fn read_all_logs(&self) -> io::Result<SalvagedLog> {
        store::read_log_files(&self.files_of_logs()?)
    }

    /// Returns the *conflict copies*: files such as `log (conflicted copy).sqlite`, which a cloud
    /// service leaves when two computers changed the log. Each service names them differently.
    pub(super) fn conflict_copies(&self) -> io::Result<Vec<PathBuf>> {
        let is_own = |name: &str| {
            name.strip_prefix("log.sqlite").is_some_and(|rest| {
                ["", "-wal", "-shm", "-journal", ".guard"].contains(&rest)
                    || [".damaged-", ".new-"].iter().any(|it| rest.starts_with(it))
            })
        };
        let mut files = self.files_of_logs()?;
        files.retain(|file| !file.file_name().and_then(|it| it.to_str()).is_some_and(is_own));
        Ok(files)
    }

    /// Renames a conflict copy, so that it isn't merged again.
    pub(super) fn put_aside(&self, copy: &Path) -> io::Result<()> {
        let name = copy.file_name().unwrap_or_default().to_string_lossy();
        disk::rename(copy, self.folder.join(format!("{MERGED}{name}")))
            .or_else(folder::ignore_missing)
    }

    /// Returns whether the folder holds a workspace, even a damaged one.
    pub(super) fn exists(&self) -> bool {
        self.log_path().exists() || self.key_path().exists()
    }

    pub(super) fn workspace(&self) -> WorkspaceId {
        self.workspace
    }

    /// Moves the data directory's `frameworks` folder into this workspace, if this is the only
    /// workspace.
    ///
    /// That folder holds frameworks that the user imported before any workspace existed. After the
    /// move they are deleted with the workspace, and don't appear in later ones.
    pub(super) fn take_over_imported_frameworks(&self) -> io::Result<()> {
        // This folder is `workspaces/ID` in the data directory.
        let Some(data_dir) = self.folder.ancestors().nth(2) else { return Ok(()) };
        let imported = data_dir.join("frameworks");
        let own = self.folder.join("frameworks");
        let is_first = Self::list_readable(data_dir)?.len() == 1;
        if is_first && imported.is_dir() && !own.exists() {
            disk::rename(imported, own)?;
        }
        Ok(())
    }

    /// Deletes the folder. The log goes first: if Windows refuses that, because another process has
    /// it open, the workspace is still whole.
    pub(super) fn delete_folder(&self) -> io::Result<()> {
        folder::remove_if_exists(&self.log_path())?;
        fs::remove_dir_all(&self.folder).or_else(folder::ignore_missing)
    }

    /// Removes files beside the log that may still contain erased content: logs that were put
    /// aside, files that an interrupted process was writing, and requests to guests, which quote
    /// their earlier answers. Tries all of them, and returns the failures.
    pub(super) fn remove_copies(&self) -> Vec<UnfinishedStep> {
        const PREFIXES: [&str; 4] =
            [MERGED, "log.sqlite.damaged-", "log.sqlite.new-", "draft.new-"];
        let failed = |path, err: io::Error| {
            UnfinishedStep::new(self.workspace, StepKind::DeleteErasedFiles, path, &err)
        };
        let entries = match folder::list_entries(&self.folder) {
            Ok(entries) => entries,
            Err(err) => return vec![failed(self.folder.clone(), err)],
        };
        let mut failures = Vec::new();
        for entry in entries {
            let name = entry.file_name();
            let removed = if name == super::REQUESTS_FOLDER {
                self.remove_outgoing_mails()
            } else if PREFIXES.iter().any(|it| name.to_string_lossy().starts_with(it)) {
                folder::remove_if_exists(&entry.path())
            } else {
                continue;
            };
            failures.extend(removed.err().map(|err| failed(entry.path(), err)));
        }
        failures
    }

    pub(super) fn remove_outgoing_mails(&self) -> io::Result<()> {
        fs::remove_dir_all(self.folder.join(super::REQUESTS_FOLDER)).or_else(folder::ignore_missing)
    }

    /// Removes the outgoing mails once their time is over. A clock that was set back doesn't
    /// prolong it.
    pub(super) fn remove_old_outgoing_mails(&self, now: Timestamp) -> io::Result<()> {
        let Ok(data) = fs::metadata(self.folder.join(super::REQUESTS_FOLDER)) else {
            return Ok(());
        };
        let written = data.modified()?.duration_since(UNIX_EPOCH).unwrap_or_default();
        let age = written.abs_diff(Duration::from_millis(now.0));
        if age < OUTGOING_MAIL_LIFETIME { Ok(()) } else { self.remove_outgoing_mails() }
    }

    pub(super) fn folder(&self) -> &Path {
        &self.folder
    }

    pub(super) fn key_path(&self) -> PathBuf {
        self.folder.join("key")
    }

    /// File that holds the unprotected key beside the protected one, if removing the passphrase was
    /// interrupted.
    pub(super) fn new_key_path(&self) -> PathBuf {
        self.key_path().with_extension("new")
    }

    /// Copy of a key file that could no longer be unlocked, and that a new key has replaced.
    pub(super) fn locked_key_path(&self) -> PathBuf {
        self.key_path().with_extension("locked")
    }

    pub(super) fn log_path(&self) -> PathBuf {
        self.folder.join("log.sqlite")
    }

    /// File of the text that is typed and not saved yet.
    pub(super) fn unsaved_text_path(&self) -> PathBuf {
        self.folder.join("draft")
    }

    /// File of the sealed recovery code, until the user has written it down.
    pub(super) fn recovery_code_path(&self) -> PathBuf {
        self.folder.join("recovery")
    }

    pub(super) fn files_path(&self) -> PathBuf {
        self.folder.join("files")
    }

    /// Lock file, held by the process that runs the network for this workspace.
    pub(super) fn network_lock(&self) -> PathBuf {
        self.folder.join("network.lock")
    }
}
