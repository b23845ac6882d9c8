//! Files of logs: creation, opening, locking and rewriting.
//!
//! **Invariant:** a new log is built in a temporary file and renamed only when it is complete.
//! Nothing here deletes a log.
//!
//! While this process has a log open, only `SQLite` may open that file. On Unix, closing any other
//! handle of it drops the locks of the process. Another process would then take itself for the last
//! user, and delete the write-ahead log. Source: <https://www.sqlite.org/howtocorrupt.html>,
//! section 2.2.

use std::{
    fs::{self, File, OpenOptions},
    io,
    path::{Path, PathBuf},
    time::Duration,
};

use muster_base::version::{FORMAT, OLDEST_FORMAT, OtherFormat};
use rusqlite::{Connection, ErrorCode, MAIN_DB, OpenFlags, config::DbConfig};

use super::SqliteStore;
use crate::store::{EnvelopeStore as _, StoreError, folder, lock::FileLock};

/// `user_version` of the files. It is four ahead of the format.
const VERSION: u8 = FORMAT + 4;
/// The lowest `user_version` that this program opens.
const OLDEST_VERSION: u8 = OLDEST_FORMAT + 4;
/// Number of attempts to have an older log alone, and the pause between them.
const RAISE_ATTEMPTS: u32 = 20;
const RAISE_PAUSE: Duration = Duration::from_millis(50);
/// `application_id`: “MSTR”.
const APPLICATION: i64 = 0x4d53_5452;
/// Time to wait for another writing process.
const BUSY_TIMEOUT: Duration = Duration::from_secs(5);
/// Error code for a full disk while extending the shared-memory file (`SQLITE_IOERR_SHMSIZE`).
const SHARED_MEMORY_FULL: i32 = rusqlite::ffi::SQLITE_IOERR_SHMSIZE;
/// Extensions of the files that `SQLite` keeps beside the log.
pub(super) const COMPANION_FILES: [&str; 2] = ["-wal", "-shm"];

/// Tables of a log. All that hold records have the same columns, so that one search through the raw
/// bytes of a damaged file finds the records of each.
pub(super) const SCHEMA: &str = "
    -- The log, with the bytes of one envelope in each row, in the order of arrival. `mark` is a keyed hash by which this device
    -- recognises records that it has verified.
    CREATE TABLE envelope (
        row    INTEGER PRIMARY KEY,
        id     BLOB NOT NULL UNIQUE,
        mark   BLOB,
        record BLOB NOT NULL
    ) STRICT;
    -- A second copy of each record that this device wrote, for repairs; without marks.
    CREATE TABLE copy (
        row    INTEGER PRIMARY KEY,
        id     BLOB NOT NULL,
        mark   BLOB,
        record BLOB NOT NULL
    ) STRICT;
    -- Edits of this device that are in no envelope yet, and a second copy of each; without marks.
    CREATE TABLE unsent (
        row    INTEGER PRIMARY KEY,
        id     BLOB NOT NULL,
        mark   BLOB,
        record BLOB NOT NULL
    ) STRICT;
    CREATE TABLE unsent_copy (
        row    INTEGER PRIMARY KEY,
        id     BLOB NOT NULL,
        mark   BLOB,
        record BLOB NOT NULL
    ) STRICT;
    -- Local values of this device, such as its network mode. They are never exchanged.
    CREATE TABLE note (
        key    TEXT PRIMARY KEY,
        value  BLOB NOT NULL
    ) STRICT, WITHOUT ROWID;
";

/// Creates an empty log at `path`. If another process is faster, its log is kept.
pub(super) fn create_log(path: &Path) -> Result<(), StoreError> {
    if has_write_ahead_log(path) {
        let what = "its file is gone, only the write-ahead log is left".to_owned();
        return Err(StoreError::Damaged { what });
    }
    let new = fill_log(path, |_| Ok(()))?;
    match folder::rename_finished(&new, path) {
        Err(err) if err.kind() == io::ErrorKind::AlreadyExists => Ok(()),
        renamed => Ok(renamed?),
    }
}

/// Writes a complete log into a temporary file beside `path`, and returns its path.
pub(super) fn fill_log(
    path: &Path,
    content: impl FnOnce(&mut SqliteStore) -> Result<(), StoreError>,
) -> Result<PathBuf, StoreError> {
    let new = prepare_file(path)?;
    fill_new(&new, content).inspect_err(|_| remove_temporary(&new))?;
    Ok(new)
}

fn fill_new(
    new: &Path,
    content: impl FnOnce(&mut SqliteStore) -> Result<(), StoreError>,
) -> Result<(), StoreError> {
    let db = connect_file(new, OpenFlags::SQLITE_OPEN_READ_WRITE)?;
    db.pragma_update(None, "application_id", APPLICATION)?;
    db.pragma_update(None, "user_version", VERSION)?;
    set_pragmas(&db)?;
    let mut store = SqliteStore::new(db)?;
    store.begin()?;
    store.db.execute_batch(SCHEMA)?;
    content(&mut store)?;
    store.commit()?;
    store.db.close().map_err(|(_, err)| err)?;
    Ok(OpenOptions::new().write(true).open(new)?.sync_all()?)
}

pub(super) fn open_log(path: &Path) -> Result<Connection, StoreError> {
    let companions = COMPANION_FILES.map(|it| companion_path(path, it));
    for file in std::iter::once(path.to_owned()).chain(companions) {
        let tightened =
            File::open(&file).and_then(|open| folder::restrict_permissions(&file, &open));
        if let Err(err) = tightened.or_else(folder::ignore_missing) {
            tracing::warn!(path = %file.display(), %err, "other users may be able to read the log");
        }
    }
    // Reports a missing or unreadable file as an I/O error. SQLite's own error would be taken for
    // `NotWritable`.
    File::open(path)?;
    let db = connect_file(path, OpenFlags::SQLITE_OPEN_READ_WRITE)?;
    check_format(path, &db)?;
    if db.is_readonly(MAIN_DB)? {
        return Err(StoreError::NotWritable);
    }
    set_pragmas(&db)?;
    Ok(db)
}

/// Opens a log for reading, even in a folder that can't be written. This process may have it open
/// already.
pub(super) fn open_read_only(path: &Path) -> Result<Connection, StoreError> {
    let db = connect_file(path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    match check_format(path, &db) {
        // Even for reading, SQLite creates companion files, which fails on a read-only or full
        // disk. `immutable=1` avoids them. That is safe only if no write-ahead log holds further
        // changes.
        Err(StoreError::NotWritable | StoreError::Full) if !has_write_ahead_log(path) => {
            let db = connect_immutable(path)?;
            check_format(path, &db)?;
            Ok(db)
        }
        checked => checked.map(|()| db),
    }
}

/// Returns the age of the log at `path` if this program can't read its format. No file is changed
/// or created.
pub(crate) fn find_other_format(path: &Path) -> Option<OtherFormat> {
    let checked = connect_immutable(path).and_then(|db| check_format(path, &db));
    let Err(StoreError::OtherFormat { found }) = checked else { return None };
    Some(if found < i64::from(VERSION) { OtherFormat::Older } else { OtherFormat::Newer })
}

/// Gives a log in an older format this program's number, so that the older program no longer opens
/// it. No record changes.
///
/// # Errors
///
/// [`StoreError::OpenInOlder`] while the older program has the log open: it would read what this
/// one writes, and pass it on.
pub(super) fn raise_format(path: &Path) -> Result<(), StoreError> {
    for _ in 0..RAISE_ATTEMPTS {
        if !needs_raising(path) {
            return Ok(());
        }
        // A process of this version holds the lock only until it has raised the number.
        if matches!(lock_exclusive(path), Err(StoreError::Busy)) {
            std::thread::sleep(RAISE_PAUSE);
            continue;
        }
        let _shared_lock = lock_shared(path)?;
        let db = open_log(path)?;
        super::check_tables(&db)?;
        db.pragma_update(None, "user_version", VERSION)?;
        // The first look at a log reads only its main file.
        return Ok(db.execute_batch("PRAGMA wal_checkpoint(FULL)")?);
    }
    Err(StoreError::OpenInOlder)
}

/// Returns whether the log at `path` has an older format that this program reads.
pub(crate) fn needs_raising(path: &Path) -> bool {
    let Ok(db) = connect_immutable(path).or_else(|_| open_read_only(path)) else { return false };
    let found = db.pragma_query_value(None, "user_version", |row| row.get::<_, u8>(0));
    found.is_ok_and(|it| (OLDEST_VERSION..VERSION).contains(&it))
}

/// Connects without locks and companion files. The write-ahead log isn't read.
fn connect_immutable(path: &Path) -> Result<Connection, StoreError> {
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_URI;
    connect_file(Path::new(&format!("file:{}?immutable=1", escape_uri(path)?)), flags)
}

/// Takes a shared lock on the log at `path`. It keeps a repair, which needs [`lock_exclusive`], from
/// replacing a log in use. `None` if locking isn't possible here.
pub(super) fn lock_shared(path: &Path) -> Result<Option<FileLock>, StoreError> {
    let Ok(file) = open_lock_file(path) else { return Ok(None) };
    match FileLock::try_shared(file) {
        Ok(lock) => lock.map(Some).ok_or(StoreError::Busy),
        Err(err) => {
            tracing::warn!(%err, "the log can't be locked");
            Ok(None)
        }
    }
}

/// Takes an exclusive lock on the log at `path`. `None` if the file system has no locks.
pub(super) fn lock_exclusive(path: &Path) -> Result<Option<FileLock>, StoreError> {
    match FileLock::try_exclusive(open_lock_file(path)?) {
        Ok(lock) => lock.map(Some).ok_or(StoreError::Busy),
        Err(err) if err.kind() == io::ErrorKind::Unsupported => Ok(None),
        Err(err) => Err(err.into()),
    }
}

fn open_lock_file(path: &Path) -> io::Result<File> {
    folder::open_lock_file(&companion_path(path, ".guard"))
}

/// Rewrites the file, so that no former content remains in it, and empties the write-ahead log.
pub(super) fn rewrite_log(db: &Connection) -> Result<(), StoreError> {
    db.execute_batch("VACUUM")?;
    let busy: i64 = db.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
    if busy == 0 { Ok(()) } else { Err(StoreError::Busy) }
}

/// Returns a number that changes when another connection writes.
pub(super) fn data_version(db: &Connection) -> Result<i64, StoreError> {
    Ok(db.pragma_query_value(None, "data_version", |row| row.get(0))?)
}

/// Connects to the file `path`, which must be there.
pub(super) fn connect_file(path: &Path, flags: OpenFlags) -> Result<Connection, StoreError> {
    let db = Connection::open_with_flags(path, flags | OpenFlags::SQLITE_OPEN_NO_MUTEX)?;
    db.busy_timeout(BUSY_TIMEOUT)?;
    // Queries are planned once, not again for each parameter.
    db.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)?;
    // Code that an attacker may have put into the schema isn't run.
    db.pragma_update(None, "trusted_schema", false)?;
    db.pragma_update(None, "cell_size_check", true)?;
    Ok(db)
}

/// Sets how a log is written. `fullfsync` matters on macOS only, where `fsync` alone does not reach
/// the disk.
fn set_pragmas(db: &Connection) -> Result<(), StoreError> {
    let mode: String = db.pragma_update_and_check(None, "journal_mode", "WAL", |row| row.get(0))?;
    if mode != "wal" {
        return Err(io::Error::other(format!("no write-ahead log here, but {mode}")).into());
    }
    for (name, value) in [
        ("synchronous", "FULL"),
        ("fullfsync", "1"),
        ("checkpoint_fullfsync", "1"),
        ("secure_delete", "ON"),
    ] {
        db.pragma_update(None, name, value)?;
    }
    Ok(())
}

fn check_format(path: &Path, db: &Connection) -> Result<(), StoreError> {
    if fs::metadata(path)?.len() == 0 {
        return Err(StoreError::Damaged { what: "the file is empty".to_owned() });
    }
    let number = |name| db.pragma_query_value(None, name, |row| row.get::<_, i64>(0));
    let application = number("application_id")?;
    match number("user_version")? {
        _ if application != APPLICATION => Err(StoreError::NotALog),
        found if (i64::from(OLDEST_VERSION)..=i64::from(VERSION)).contains(&found) => Ok(()),
        found if found > 0 => Err(StoreError::OtherFormat { found }),
        found => Err(StoreError::Damaged { what: format!("there is no format {found}") }),
    }
}

/// Creates an empty temporary file beside `path`, for the owner only.
fn prepare_file(path: &Path) -> Result<PathBuf, StoreError> {
    if let Some(parent) = path.parent().filter(|it| !it.as_os_str().is_empty()) {
        folder::make_private(parent)?;
    }
    let new = companion_path(path, &format!(".new-{}", std::process::id()));
    folder::remove_if_exists(&new)?;
    remove_companions(&new)?;
    folder::create_private(&new)?;
    Ok(new)
}

/// Returns whether there is a non-empty write-ahead log, which may hold changes that aren't in the
/// main file yet.
fn has_write_ahead_log(path: &Path) -> bool {
    fs::metadata(companion_path(path, "-wal")).is_ok_and(|it| it.len() > 0)
}

fn remove_temporary(new: &Path) {
    if let Err(err) = folder::remove_if_exists(new).and_then(|()| remove_companions(new)) {
        tracing::warn!(path = %new.display(), %err, "a temporary file could not be removed");
    }
}

fn remove_companions(path: &Path) -> io::Result<()> {
    COMPANION_FILES
        .iter()
        .try_for_each(|extension| folder::remove_if_exists(&companion_path(path, extension)))
}

/// Returns the name of a file that belongs to `path`.
pub(super) fn companion_path(path: &Path, extension: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(extension);
    PathBuf::from(name)
}

fn escape_uri(path: &Path) -> Result<String, StoreError> {
    let text = path.to_str().ok_or(io::Error::from(io::ErrorKind::InvalidFilename))?;
    Ok(text.replace('%', "%25").replace('?', "%3f").replace('#', "%23"))
}

impl From<rusqlite::Error> for StoreError {
    fn from(err: rusqlite::Error) -> Self {
        use rusqlite::Error;

        // “Disk I/O error” stands for dozens of causes, which only the extended code tells apart.
        tracing::info!(%err, code = err.sqlite_extended_error_code(), "SQLite failed");
        let damaged = |what: &str| Self::Damaged { what: what.to_owned() };
        match err.sqlite_error_code() {
            Some(_)
                if err
                    .sqlite_error()
                    .is_some_and(|it| it.extended_code.get() == SHARED_MEMORY_FULL) =>
            {
                Self::Full
            }
            Some(ErrorCode::DiskFull) => Self::Full,
            // The file can be read, as was checked before, but its write-ahead log can't be
            // created.
            Some(ErrorCode::ReadOnly | ErrorCode::CannotOpen) => Self::NotWritable,
            Some(ErrorCode::DatabaseBusy | ErrorCode::DatabaseLocked) => Self::Busy,
            Some(ErrorCode::DatabaseCorrupt) => damaged("its pages are not as they were written"),
            Some(ErrorCode::NotADatabase) => damaged("the file is no log any more"),
            // Our statements never change. If one doesn't fit the tables, the schema is damaged.
            Some(ErrorCode::Unknown | ErrorCode::ConstraintViolation | ErrorCode::TypeMismatch) => {
                damaged("its tables are not as they were made")
            }
            Some(_) => Self::Io(io::Error::other(err)),
            None if matches!(err, Error::InvalidPath(_) | Error::NulError(_)) => {
                Self::Io(io::Error::other(err))
            }
            None => damaged("a row is not as it was written"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_of_its_descriptor_keeps_no_dropped_lock() {
        let folder = tempfile::tempdir().unwrap();
        let log = folder.path().join("log.sqlite");
        let shared = lock_shared(&log).unwrap().unwrap();
        let _copy_of_shared = shared.0.try_clone().unwrap();
        assert!(matches!(lock_exclusive(&log), Err(StoreError::Busy)));
        drop(shared);

        let exclusive = lock_exclusive(&log).unwrap();
        let _copy_of_exclusive = exclusive.as_ref().unwrap().0.try_clone().unwrap();
        drop(exclusive);
        assert!(lock_shared(&log).unwrap().is_some());
    }
}
