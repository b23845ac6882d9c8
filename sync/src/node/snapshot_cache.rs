//! The snapshot that was shown when the program ended, in a sealed file beside the log. The next start shows it while
//! the log is still being read.
//!
//! ```text
//! file    = "muster shown " | format:1 | sealed content
//! content = LogState | LogEnd | snapshot | SyncState as JSON     in postcard, sealed with the local key
//! ```
//!
//! The cache also speeds up reading the log. Its reviews are taken over, so no stored document is loaded for them.
//!
//! **Invariant:** a cached snapshot is used only while the executable and the log are unchanged since it was written.
//! It is for display: nothing is written or sent on its basis. Deleting the file only slows the next start.

use std::{
    fs::{self, File},
    io::{self, Read as _},
    path::Path,
    sync::Arc,
    time::UNIX_EPOCH,
};

use muster_model::workspace::{Workspace, visible::Visible};
use serde::{Deserialize, Serialize};

use super::{
    command::NetworkMode,
    local_values,
    state::{SyncState, SyncedWorkspace},
    workspace_dir::WorkspaceDir,
};
use crate::{
    files::{FileStore, StoredFiles},
    identity::Identity,
    keys::LocalKey,
    replica::{IN_PARALLEL, SavedReviews},
    store::{SqliteStore, StoreError, folder},
};

/// First bytes of the file, ending in the format version.
const MAGIC: &[u8] = b"muster shown \x02";
/// Name under which the content is sealed.
const SEAL_NAME: &str = "shown";
/// Length of the `SQLite` file header, which contains a change counter.
const LOG_HEADER: u64 = 100;

/// Length of a file and its modification time in nanoseconds; `None` if it can't be read.
type FileStamp = Option<(u64, u128)>;

/// Cheap fingerprint of the executable, the log and the attached files. If it changes, the cached snapshot is stale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct LogState {
    /// Another version of the program may compute other results.
    program: FileStamp,
    log: FileStamp,
    write_ahead_log: FileStamp,
    /// The first [`LOG_HEADER`] bytes of the log.
    header: Vec<u8>,
    files: StoredFiles,
}

/// Extent of a log. Every new edit or envelope changes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LogEnd {
    /// Row of the last envelope.
    last_row: u64,
    /// Number of unsent edits.
    unsent: usize,
}

impl LogEnd {
    pub(super) fn read_end(dir: &WorkspaceDir) -> Result<Self, StoreError> {
        let log = dir.log_path();
        let unsent = SqliteStore::count_unsent(&log)?;
        Ok(Self { unsent, last_row: SqliteStore::last_row(&log)? })
    }
}

#[derive(Serialize, Deserialize)]
struct CacheContent {
    state: LogState,
    end: LogEnd,
    #[serde(with = "serde_bytes")]
    workspace: Vec<u8>,
    #[serde(with = "serde_bytes")]
    sync: Vec<u8>,
}

/// A snapshot that will be written once the log is closed.
#[derive(Debug)]
pub(super) struct PendingSnapshot {
    pub(super) synced: SyncedWorkspace,
    /// The key that seals files beside the log.
    pub(super) key: LocalKey,
    /// Extent of the log that the snapshot shows.
    pub(super) end: LogEnd,
}

impl PendingSnapshot {
    /// Writes the file, unless another process wrote to the log.
    pub(super) fn write_file(&self, dir: &WorkspaceDir) -> io::Result<()> {
        let state = LogState::read_state(dir)?;
        let end = LogEnd::read_end(dir).map_err(io::Error::other)?;
        // The state is read twice, to detect a write while the end was read.
        if end != self.end || LogState::read_state(dir)? != state {
            return Err(io::Error::other("another process wrote to the log"));
        }
        let workspace = self.synced.workspace.unredacted().to_bytes();
        let workspace = workspace.ok_or_else(|| io::Error::other("it has no written form"))?;
        let sync = serde_json::to_vec(&self.synced.sync)?;
        let content = postcard::to_stdvec(&CacheContent { state, end, workspace, sync });
        let content = content.map_err(io::Error::other)?;
        let sealed = local_values::seal_value(&self.key, SEAL_NAME, &content)?;
        folder::write_quickly(&dir.snapshot_path(), &[MAGIC, &sealed].concat())
    }
}

/// A cached snapshot, which is shown until the workspace's log is read.
#[derive(Debug)]
pub(super) struct CachedWorkspace {
    pub(super) dir: WorkspaceDir,
    pub(super) synced: Arc<SyncedWorkspace>,
    /// The key that seals files beside the log.
    pub(super) key: LocalKey,
    state: LogState,
    end: LogEnd,
}

impl CachedWorkspace {
    /// Reads the snapshot in `dir`; `mode` overrides the stored mode, unless the user switched the network off.
    /// A file that can't be used is removed.
    pub(super) fn read_file(dir: &WorkspaceDir, mode: Option<NetworkMode>) -> Option<Self> {
        let bytes = fs::read(dir.snapshot_path()).ok()?;
        let key = Identity::load(&dir.key_path()).ok()?.local_key();
        let found = Self::open_content(&bytes, key, dir, mode);
        if found.is_none() {
            remove_file(dir);
        }
        found
    }

    /// Removes the snapshot of a workspace that was just unlocked with `key`, and returns its reviews if they are current.
    pub(super) fn take_reviews(dir: &WorkspaceDir, key: LocalKey) -> Option<SavedReviews> {
        let bytes = fs::read(dir.snapshot_path()).ok()?;
        remove_file(dir);
        Self::open_content(&bytes, key, dir, None)?.saved_reviews()
    }

    fn open_content(
        bytes: &[u8],
        key: LocalKey,
        dir: &WorkspaceDir,
        mode: Option<NetworkMode>,
    ) -> Option<Self> {
        let content = key.open_local_value(SEAL_NAME, bytes.strip_prefix(MAGIC)?)?;
        let content: CacheContent = postcard::from_bytes(&content).ok()?;
        let CacheContent { state, end, workspace, sync } = content;
        // The end is compared too: after a power cut, a log with new records may have its old length and time.
        if state != LogState::read_state(dir).ok()?
            || end != LogEnd::read_end(dir).ok()?
            || !dir.conflict_copies().ok()?.is_empty()
        {
            return None;
        }
        let workspace =
            Visible::for_user(Arc::new(Workspace::from_bytes_with(&workspace, IN_PARALLEL)?));
        let mut sync: SyncState = serde_json::from_slice(&sync).ok()?;
        // Erasing needs the log.
        if sync.pending_erasures.iter().any(|it| it.is_due(super::clock::now())) {
            return None;
        }
        // The same rule as in `NetworkSettings::mode_for_run`: an explicit "off" can't be overridden.
        if !sync.is_mode_chosen || sync.mode != NetworkMode::Off {
            sync.mode = mode.unwrap_or(sync.mode);
        }
        let synced = Arc::new(SyncedWorkspace { workspace, sync });
        Some(Self { dir: dir.clone(), synced, key, state, end })
    }

    /// Returns the reviews for opening the workspace, if the log is unchanged.
    pub(super) fn saved_reviews(&self) -> Option<SavedReviews> {
        self.is_current().then(|| SavedReviews {
            workspace: Arc::clone(self.synced.workspace.unredacted()),
            last_row: self.end.last_row,
            unsent: self.end.unsent,
        })
    }

    pub(super) fn is_current(&self) -> bool {
        LogState::read_state(&self.dir).is_ok_and(|it| it == self.state)
    }
}

/// Deletes the cached snapshot. It holds decrypted answers under the local key, and must not outlive their destruction.
pub(super) fn remove_file(dir: &WorkspaceDir) {
    if let Err(err) = folder::remove_if_exists(&dir.snapshot_path()) {
        tracing::info!(%err, "the snapshot of the last run can't be removed");
    }
}

impl LogState {
    fn read_state(dir: &WorkspaceDir) -> io::Result<Self> {
        let log = dir.log_path();
        let mut header = Vec::new();
        File::open(&log)?.take(LOG_HEADER).read_to_end(&mut header)?;
        let mut write_ahead_log = log.clone().into_os_string();
        write_ahead_log.push("-wal");
        Ok(Self {
            program: std::env::current_exe().ok().and_then(|it| file_stamp(&it)),
            log: file_stamp(&log),
            // An empty one means the same as none.
            write_ahead_log: file_stamp(Path::new(&write_ahead_log))
                .filter(|(length, _)| *length > 0),
            header,
            files: FileStore::new(dir.files_path()).list_files().map_err(io::Error::other)?,
        })
    }
}

fn file_stamp(path: &Path) -> FileStamp {
    let data = fs::metadata(path).ok()?;
    let changed = data.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    Some((data.len(), changed.as_nanos()))
}

#[cfg(test)]
mod tests {
    use muster_model::time::Timestamp;

    use super::*;
    use crate::{node::opening, replica::WorkspaceFounding};

    #[test]
    fn no_snapshot_is_written_if_another_process_wrote_to_the_log() {
        let folder = tempfile::tempdir().unwrap();
        let identity = Identity::from_seed([7; 32]);
        let founding =
            WorkspaceFounding::prepare(&identity, "Harbour", "Ana", "laptop", Timestamp(1))
                .unwrap();
        let dir = WorkspaceDir::new(folder.path(), founding.workspace);
        let key = identity.local_key();
        let mut opened = opening::create_workspace(&dir, identity, &founding.envelopes).unwrap();
        let workspace = Visible::for_user(Arc::new(opened.replica.snapshot()));
        drop(opened);
        let last_row = u64::try_from(founding.envelopes.len()).unwrap();
        let synced = SyncedWorkspace { workspace, sync: SyncState::default() };
        let end = LogEnd { last_row: last_row - 1, unsent: 0 };
        let mut snapshot = PendingSnapshot { synced, key, end };
        assert!(snapshot.write_file(&dir).is_err(), "the log has another envelope");
        snapshot.end = LogEnd { last_row, unsent: 1 };
        assert!(snapshot.write_file(&dir).is_err(), "the log has other unsent edits");
        snapshot.end.unsent = 0;
        snapshot.write_file(&dir).unwrap();
        assert!(CachedWorkspace::read_file(&dir, None).is_some());
    }
}
