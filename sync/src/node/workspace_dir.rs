//! Folder layout of workspaces on disk: one folder each, with its key file and its log.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use muster_model::ids::WorkspaceId;

use crate::store::folder;

/// The folder of one workspace, named after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct WorkspaceDir {
    workspace: WorkspaceId,
    folder: PathBuf,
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

    /// Returns every folder that holds a workspace, in the order of their names. A missing data directory has none.
    pub(super) fn list_all(data_dir: &Path) -> io::Result<Vec<Self>> {
        let mut dirs = Vec::new();
        for entry in folder::list_entries(&data_dir.join("workspaces"))? {
            let id = entry.file_name().to_str().and_then(|it| it.parse().ok());
            dirs.extend(id.map(|id| Self::new(data_dir, id)).filter(Self::exists));
        }
        dirs.sort_by_key(|it| it.workspace);
        Ok(dirs)
    }

    /// Returns whether the folder holds a workspace, even a damaged one.
    pub(super) fn exists(&self) -> bool {
        self.log_path().exists() || self.key_path().exists()
    }

    pub(super) fn workspace(&self) -> WorkspaceId {
        self.workspace
    }

    /// Moves the data directory's `frameworks` folder into this workspace, if this is the only workspace.
    ///
    /// That folder holds frameworks that the user imported before any workspace existed. After the move they are
    /// deleted with the workspace, and don't appear in later ones.
    pub(super) fn take_over_imported_frameworks(&self) -> io::Result<()> {
        // This folder is `workspaces/ID` in the data directory.
        let Some(data_dir) = self.folder.ancestors().nth(2) else { return Ok(()) };
        let (imported, own) = (data_dir.join("frameworks"), self.folder.join("frameworks"));
        let is_first = fs::read_dir(data_dir.join("workspaces"))?.count() == 1;
        if is_first && imported.is_dir() && !own.exists() {
            fs::rename(imported, own)?;
        }
        Ok(())
    }

    pub(super) fn delete_folder(&self) -> io::Result<()> {
        fs::remove_dir_all(&self.folder).or_else(folder::ignore_missing)
    }

    /// Removes files beside the log that may still contain destroyed content: damaged logs that were put aside, files
    /// that an interrupted process was writing, and requests to guests, which quote their earlier answers.
    pub(super) fn remove_copies(&self) -> io::Result<()> {
        const PREFIXES: [&str; 4] =
            ["log.sqlite.damaged-", "log.sqlite.new-", "shown.new-", "draft.new-"];
        for entry in fs::read_dir(&self.folder)? {
            let entry = entry?;
            let name = entry.file_name();
            if PREFIXES.iter().any(|it| name.to_string_lossy().starts_with(it)) {
                fs::remove_file(entry.path())?;
            }
        }
        fs::remove_dir_all(self.folder.join(super::REQUESTS_FOLDER)).or_else(folder::ignore_missing)
    }

    pub(super) fn folder(&self) -> &Path {
        &self.folder
    }

    pub(super) fn key_path(&self) -> PathBuf {
        self.folder.join("key")
    }

    /// Deletes `key.new`. If removing the passphrase was interrupted, that file holds the unprotected key beside the
    /// protected one.
    pub(super) fn remove_plain_key(&self) {
        let path = self.key_path().with_extension("new");
        if let Err(err) = folder::remove_if_exists(&path) {
            tracing::warn!(path = %path.display(), %err, "a key without a passphrase could not be removed");
        }
    }

    pub(super) fn log_path(&self) -> PathBuf {
        self.folder.join("log.sqlite")
    }

    /// File of the cached snapshot, which is shown until the log is read.
    pub(super) fn snapshot_path(&self) -> PathBuf {
        self.folder.join("shown")
    }

    /// File of the draft: text that is typed and not saved yet.
    pub(super) fn draft_path(&self) -> PathBuf {
        self.folder.join("draft")
    }

    pub(super) fn files_path(&self) -> PathBuf {
        self.folder.join("files")
    }

    /// Lock file, held by the process that runs the network for this workspace.
    pub(super) fn network_lock(&self) -> PathBuf {
        self.folder.join("network.lock")
    }
}
