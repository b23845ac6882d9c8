//! Opening of workspaces from their folders, with repair of damaged logs and merging of conflict
//! copies.

use std::sync::Arc;

use muster_model::rights::refusal::Refusal;

use super::{command::CommandError, workspace_dir::WorkspaceDir};
use crate::{
    format::{
        envelope::{SealedEnvelope, VerifiedEnvelope},
        keys::identity::Identity,
    },
    replica::{DocumentStorage, Replica},
    store::{self, EnvelopeStore as _, SqliteStore, StoreError, disk, folder},
};

pub(super) struct OpenedReplica {
    pub(super) replica: Replica,
    pub(super) repair_notice: Option<String>,
    /// Reason why the workspace is read-only, if so.
    pub(super) read_only: Option<String>,
}

/// Opens the workspace in `dir` with the keys in `identity`.
/// A damaged log is repaired, and one that can't be written is opened read-only.
pub(super) fn open_workspace(
    dir: &WorkspaceDir,
    identity: Identity,
) -> Result<OpenedReplica, CommandError> {
    let mut opened = match open_if_intact(dir, identity.clone())? {
        Some(replica) => OpenedReplica { replica, repair_notice: None, read_only: None },
        None => open_after_check(dir, identity)?,
    };
    if opened.read_only.is_none() {
        let merged = merge_conflict_copies(dir, &mut opened.replica).unwrap_or_else(|err| {
            Some(format!("a second copy of the log lies beside it, and could not be merged: {err}"))
        });
        let notices = opened.repair_notice.into_iter().chain(merged);
        opened.repair_notice = notices.reduce(|a, b| format!("{a}; {b}"));
    }
    Ok(opened)
}

/// Checks and reads the log in one pass; `None` if anything is wrong with it.
fn open_if_intact(dir: &WorkspaceDir, identity: Identity) -> Result<Option<Replica>, StoreError> {
    let log = dir.log_path();
    let Ok(store) = SqliteStore::open_unchecked(&log) else { return Ok(None) };
    let store = Box::new(store.with_local_key(identity.local_key()));
    let check_file = || SqliteStore::check_file(&log);
    Replica::open_if_intact(dir.workspace(), identity, store, document_storage(dir), check_file)
}

/// Finds out what is wrong with the log, and repairs it or opens it read-only.
fn open_after_check(dir: &WorkspaceDir, identity: Identity) -> Result<OpenedReplica, CommandError> {
    let log = dir.log_path();
    let mut repair_notice = None;
    let mut read_only = None;
    let store = match SqliteStore::open_existing(&log) {
        Ok(store) => store,
        Err(StoreError::Damaged { .. }) => {
            repair_notice = Some(repair_log(dir)?);
            SqliteStore::open(&log)?
        }
        Err(StoreError::NotWritable) => {
            read_only = Some("the folder of this organisation can't be written to".to_owned());
            SqliteStore::open_read_only(&log)?
        }
        Err(err @ StoreError::Full) => {
            read_only = Some(err.to_string());
            SqliteStore::open_read_only(&log)?
        }
        Err(err @ StoreError::Io(_)) => {
            read_only = Some(err.to_string());
            SqliteStore::open_read_only(&log).map_err(|_unreadable| err)?
        }
        Err(err) => return Err(err.into()),
    };
    let store = Box::new(store.with_local_key(identity.local_key()));
    let mut replica =
        Replica::open_stored(dir.workspace(), identity, store, document_storage(dir))?;
    if repair_notice.is_some() {
        replica.copy_own_records()?;
    }
    Ok(OpenedReplica { replica, repair_notice, read_only })
}

fn document_storage(dir: &WorkspaceDir) -> DocumentStorage {
    let log = dir.log_path();
    DocumentStorage {
        folder: dir.folder().join("documents"),
        read_rows: Arc::new(move |rows: &[u64]| SqliteStore::read_rows(&log, rows)),
        max_loaded_edits: 5_000,
    }
}

/// Merges the conflict copies of the log and puts them aside. Returns a notice for the user if they
/// held anything new.
fn merge_conflict_copies(
    dir: &WorkspaceDir,
    replica: &mut Replica,
) -> Result<Option<String>, StoreError> {
    let copies = dir.conflict_copies()?;
    if copies.is_empty() {
        return Ok(None);
    }
    let found = store::read_log_files(&copies)?;
    let new = replica.import_records(&found.records)?.new;
    let new = new.saturating_add(replica.adopt_unsent_edits(&found.unsent)?);
    copies.iter().try_for_each(|it| dir.put_aside(it))?;
    let changes = if new == 1 { "1 change".to_owned() } else { format!("{new} changes") };
    Ok((new > 0).then(|| {
        format!(
            "a conflict copy with {changes} from another computer was merged; two computers should not share one data \
             folder: add the second as a further device of yours"
        )
    }))
}

/// Replaces a damaged log by one with its readable records, and returns a notice for the user. The
/// damaged file is moved aside, never deleted.
fn repair_log(dir: &WorkspaceDir) -> Result<String, CommandError> {
    if !dir.log_path().exists() {
        drop(SqliteStore::open(&dir.log_path())?);
        return Ok(
            "the log is gone; a new one was begun, and all of it comes back from the others"
                .to_owned(),
        );
    }
    let log = store::salvage_log(&dir.log_path())?;
    let verify = |record: &Vec<u8>| SealedEnvelope::parse(record)?.verify(dir.workspace());
    let valid: Vec<VerifiedEnvelope> =
        log.records.iter().filter_map(|it| verify(it).ok()).collect();
    let aside = SqliteStore::replace_with(&dir.log_path(), &valid, &log)?;
    let lost = log.lost.unwrap_or_else(|| "nothing is known to be lost".to_owned());
    Ok(format!(
        "the log was damaged: {} envelopes were kept; {lost}; what is missing comes back from the others; \
         the damaged file is kept as {}",
        valid.len(),
        aside.display()
    ))
}

/// Opens the workspace in `dir`, whose key file can't be unlocked, with the new keys in `identity`.
///
/// All envelopes and attached files stay. The old log and key file are put aside, and local
/// settings begin again. The key file changes last, so that an interrupted call can be repeated.
pub(super) fn replace_locked_key(
    dir: &WorkspaceDir,
    identity: Identity,
) -> Result<OpenedReplica, CommandError> {
    let unusable = |source| CommandError::DataDir { path: dir.folder().to_owned(), source };
    let verify = |record: &Vec<u8>| SealedEnvelope::parse(record)?.verify(dir.workspace());
    let records = dir.read_all_logs().map_err(unusable)?.records;
    let valid: Vec<VerifiedEnvelope> = records.iter().filter_map(|it| verify(it).ok()).collect();
    let old_key = std::fs::read(dir.key_path()).map_err(unusable)?;
    folder::write_durably(&dir.locked_key_path(), &old_key).map_err(unusable)?;
    SqliteStore::replace_with(&dir.log_path(), &valid, &store::SalvagedLog::default())?;
    folder::remove_if_exists(&dir.unsaved_text_path()).map_err(unusable)?;
    identity.set_passphrase(&dir.key_path(), None)?;
    open_workspace(dir, identity)
}

/// Creates the folder of a new or joined workspace, with its first records and whatever `fill`
/// adds. The folder is prepared under another name and then renamed, so it is never incomplete.
pub(super) fn create_workspace(
    dir: &WorkspaceDir,
    identity: Identity,
    first: &[VerifiedEnvelope],
    fill: impl FnOnce(&WorkspaceDir, &Identity) -> Result<(), CommandError>,
) -> Result<OpenedReplica, CommandError> {
    if dir.exists() {
        return Err(CommandError::Refused(Refusal::HereAlready));
    }
    let unusable = |source| CommandError::DataDir { path: dir.folder().to_owned(), source };
    let new = dir.unfinished();
    new.delete_folder().map_err(unusable)?;
    folder::make_private(new.folder()).map_err(unusable)?;
    identity.save(&new.key_path())?;
    let log = SqliteStore::open(&new.log_path())?;
    log.with_local_key(identity.local_key()).append_envelopes(first)?;
    fill(&new, &identity)?;
    // Checked again, because another process may have created the workspace meanwhile. A folder
    // without a log and a key is a leftover of a removed workspace, and would block the rename.
    if !dir.exists() {
        dir.delete_folder().map_err(unusable)?;
    }
    disk::rename(new.folder(), dir.folder()).map_err(unusable)?;
    let open = || -> Result<_, CommandError> {
        folder::sync_folder(dir.folder()).map_err(unusable)?;
        dir.take_over_imported_frameworks().map_err(unusable)?;
        let mut opened = open_workspace(dir, identity)?;
        opened.replica.copy_own_records()?;
        Ok(opened)
    };
    open().map_err(|err| CommandError::StoredUnopened(err.to_string()))
}
