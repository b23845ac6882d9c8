//! The log of a workspace as one `SQLite` file.
//!
//! After a commit the bytes are on the disk, not in a queue (`synchronous=FULL`). The tables are
//! defined in `sqlite/file.rs`. Records are stored in the order of arrival; those written here have
//! a second copy for repairs. Records of erased free text are replaced by ones without payload.

use std::{
    fs::File,
    path::{Path, PathBuf},
};

use muster_base::ids::EnvelopeId;
use rusqlite::{Connection, OptionalExtension as _, params};

use super::{EnvelopeStore, LogRecord, StoreError};
use crate::{
    format::{
        envelope::{MAX_RECORD, VerifiedEnvelope, is_intact},
        keys::LocalKey,
    },
    store::lock::FileLock,
};

mod copies;
mod file;
mod raw_records;
mod salvage;
mod unsent;

use file::data_version;

pub(crate) use file::{find_other_format, needs_raising};
pub use salvage::{SalvagedLog, read_log_files, salvage_log};

/// An [`EnvelopeStore`] in an `SQLite` file.
#[derive(Debug)]
pub struct SqliteStore {
    db: Connection,
    /// Key for the marks of new records (see [`LogRecord::mark`]); without it they get none.
    key: Option<LocalKey>,
    /// `SQLite`'s `data_version` at the last check. It changes when another connection commits.
    last_data_version: i64,
    /// Set by a failed append: the transaction can only be rolled back.
    has_failed: bool,
    /// Held while the log is open, so that the file isn't replaced meanwhile.
    #[expect(dead_code, reason = "it is there to be dropped")]
    lock_file: Option<FileLock>,
}

impl SqliteStore {
    /// Opens the log at `path`, or creates one if there is no file.
    ///
    /// Any damage, even to one byte of one record, fails with [`StoreError::Damaged`]. The damaged
    /// row has to go, because its id would keep an intact copy from being appended. [`salvage_log`]
    /// reads the other records for a new log.
    ///
    /// # Errors
    ///
    /// - [`StoreError::Damaged`] as described above, and if only the write-ahead log is left
    /// - [`StoreError::NotALog`] or [`StoreError::OtherFormat`] for a database of another program
    ///   or version
    /// - [`StoreError::NotWritable`] or [`StoreError::Full`], after which [`Self::open_read_only`]
    ///   may still work
    /// - [`StoreError::Busy`] while another process repairs the log or keeps it locked
    /// - [`StoreError::OpenInOlder`] while an older version of Muster has it open
    /// - [`StoreError::Io`] for other failures of the system
    pub fn open(path: &Path) -> Result<Self, StoreError> {
        if !path.exists() {
            file::create_log(path)?;
        }
        Self::open_existing(path)
    }

    /// Creates an empty log in memory, for previews.
    pub fn in_memory() -> Result<Self, StoreError> {
        let db = Connection::open_in_memory()?;
        db.execute_batch(file::SCHEMA)?;
        Self::new(db)
    }

    /// Opens the log at `path` as [`Self::open`] does, but reports a missing file as damage.
    pub fn open_existing(path: &Path) -> Result<Self, StoreError> {
        let store = Self::open_unchecked(path)?;
        check_tables(&store.db)?;
        store.check_records()?;
        Ok(store)
    }

    /// Opens the log at `path` for a caller who reads all records anyway. Nothing may be written
    /// until these have proved complete and valid, and [`Self::check_file`] has passed.
    pub(crate) fn open_unchecked(path: &Path) -> Result<Self, StoreError> {
        if !path.exists() {
            return Err(StoreError::Damaged { what: "its file is gone".to_owned() });
        }
        file::raise_format(path)?;
        let lock_file = file::lock_shared(path)?;
        Ok(Self { lock_file, ..Self::new(file::open_log(path)?)? })
    }

    /// Looks for damage outside the records of the log at `path`, which may be open for writing.
    pub(crate) fn check_file(path: &Path) -> Result<(), StoreError> {
        check_tables(&file::open_read_only(path)?)
    }

    /// Opens the log at `path` for reading only. It must be there. Damaged records are left in it;
    /// they don't verify.
    pub fn open_read_only(path: &Path) -> Result<Self, StoreError> {
        // A missing or unreadable file is an I/O error. SQLite's own error would be taken for
        // `NotWritable`.
        File::open(path)?;
        let db = file::open_read_only(path)?;
        check_pages(&db)?;
        Self::new(db)
    }

    /// Sets the key for marks: records appended from now on get a keyed hash, which spares later
    /// signature checks.
    #[must_use]
    pub fn with_local_key(mut self, key: LocalKey) -> Self {
        self.key = Some(key);
        self
    }

    /// Puts a new log with `envelopes`, and with the unsent edits and local values of `salvaged`,
    /// in the place of the damaged one at `path`.
    ///
    /// The damaged file, if there is one, is kept beside it under the name that is returned.
    /// Refused ([`StoreError::Busy`]) while any process has the log open for writing: it would go
    /// on with the old file.
    pub fn replace_with(
        path: &Path,
        envelopes: &[VerifiedEnvelope],
        salvaged: &SalvagedLog,
    ) -> Result<PathBuf, StoreError> {
        let _exclusive_lock = file::lock_exclusive(path)?;
        let new = file::fill_log(path, |store| {
            store.append_envelopes(envelopes)?;
            salvaged.unsent.iter().try_for_each(|it| store.add_unsent(it))?;
            let mut local_values = salvaged.local_values.iter();
            local_values.try_for_each(|(key, value)| store.set_local_value(key, value))
        })?;
        salvage::replace_damaged_log(path, &new)
    }

    /// Reads some rows of the log at `path`, which may be open for writing. Nothing is checked.
    pub(crate) fn read_rows(path: &Path, rows: &[u64]) -> Result<Vec<LogRecord>, StoreError> {
        let mut log = Self::new(file::open_read_only(path)?)?;
        // Outside a transaction, each query would take and release a lock.
        log.execute_cached("BEGIN")?;
        let mut records = Vec::with_capacity(rows.len());
        for row in rows {
            records.extend(log.records_after(row.saturating_sub(1), 1)?);
        }
        Ok(records)
    }

    /// Verifies the checksum of every record: about a second for a gigabyte.
    fn check_records(&self) -> Result<(), StoreError> {
        let mut last_row = 0;
        let mut query = self.db.prepare("SELECT row, record FROM envelope ORDER BY row")?;
        let mut rows = query.query([])?;
        let mut count = 0_i64;
        while let Some(row) = rows.next()? {
            count = count.saturating_add(1);
            let record = row.get_ref(1)?.as_blob().unwrap_or_default();
            let number: i64 = row.get(0)?;
            last_row = last_row.max(number);
            if !is_intact(record) {
                let what = format!("envelope {number} is not as it was written");
                return Err(StoreError::Damaged { what });
            }
        }
        // Rows are numbered from 1 without gaps.
        if last_row > count {
            return Err(StoreError::Damaged { what: "an envelope is missing".to_owned() });
        }
        Ok(())
    }

    fn new(db: Connection) -> Result<Self, StoreError> {
        let last_data_version = data_version(&db)?;
        Ok(Self { db, key: None, last_data_version, has_failed: false, lock_file: None })
    }

    /// Executes a short statement that is used often.
    fn execute_cached(&self, sql: &str) -> Result<(), StoreError> {
        self.db.prepare_cached(sql)?.execute([])?;
        Ok(())
    }

    fn is_writing(&self) -> bool {
        !self.db.is_autocommit()
    }

    /// Runs `work` in the current transaction, or in one of its own. `misuse_text` is the error
    /// text if the transaction has already failed.
    fn in_transaction<T>(
        &mut self,
        misuse_text: &'static str,
        work: impl FnOnce(&Self) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        if self.has_failed {
            return Err(StoreError::OutOfTurn(misuse_text));
        }
        if self.is_writing() {
            let done = work(self);
            self.has_failed = done.is_err();
            return done;
        }
        self.begin()?;
        match work(self) {
            Ok(done) => self.commit().map(|()| done),
            Err(err) => {
                self.rollback()?;
                Err(err)
            }
        }
    }
}

impl EnvelopeStore for SqliteStore {
    fn begin(&mut self) -> Result<(), StoreError> {
        if self.is_writing() {
            return Err(StoreError::OutOfTurn("begin twice"));
        }
        self.has_failed = false;
        self.execute_cached("BEGIN IMMEDIATE")
    }

    fn commit(&mut self) -> Result<(), StoreError> {
        if self.has_failed {
            self.rollback()?;
            return Err(StoreError::OutOfTurn("commit after an append had failed"));
        }
        if !self.is_writing() {
            return Err(StoreError::OutOfTurn("commit what was not begun"));
        }
        let committed = self.execute_cached("COMMIT");
        if committed.is_err() {
            self.rollback()?;
        }
        committed
    }

    fn rollback(&mut self) -> Result<(), StoreError> {
        self.has_failed = false;
        if self.is_writing() {
            self.db.execute_batch("ROLLBACK")?;
        }
        Ok(())
    }

    fn append_envelopes(
        &mut self,
        envelopes: &[VerifiedEnvelope],
    ) -> Result<Vec<bool>, StoreError> {
        let sql = "INSERT INTO envelope (id, mark, record) VALUES (?1, ?2, ?3) ON CONFLICT (id) DO NOTHING";
        self.in_transaction("append after an append had failed", |store| {
            let mut insert = store.db.prepare_cached(sql)?;
            let insert_one = |envelope: &VerifiedEnvelope| {
                let record = envelope.record();
                let mark = store
                    .key
                    .as_ref()
                    .map(|key| key.record_mark(envelope.workspace(), envelope.id(), record));
                Ok(insert.execute(params![envelope.id().as_bytes(), mark, record])? == 1)
            };
            envelopes.iter().map(insert_one).collect()
        })
    }

    fn copy_records(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError> {
        self.in_transaction("copy after an append had failed", |store| {
            ids.iter().try_for_each(|id| copies::write_copy(&store.db, *id))
        })
    }

    fn replace_envelopes(&mut self, envelopes: &[VerifiedEnvelope]) -> Result<(), StoreError> {
        let sql = "UPDATE envelope SET mark = ?2, record = ?3 WHERE id = ?1";
        self.in_transaction("replace after an append had failed", |store| {
            let mut update = store.db.prepare_cached(sql)?;
            envelopes.iter().try_for_each(|envelope| {
                let record = envelope.record();
                let mark = store
                    .key
                    .as_ref()
                    .map(|key| key.record_mark(envelope.workspace(), envelope.id(), record));
                update.execute(params![envelope.id().as_bytes(), mark, record])?;
                copies::update_copy(&store.db, envelope.id(), record)
            })
        })
    }

    fn wipe_replaced(&mut self) -> Result<(), StoreError> {
        file::rewrite_log(&self.db)
    }

    fn records_after(&mut self, row: u64, limit: usize) -> Result<Vec<LogRecord>, StoreError> {
        let Ok(row) = i64::try_from(row) else { return Ok(Vec::new()) };
        let limit = i64::try_from(limit).unwrap_or(i64::MAX);
        let sql = "SELECT row, record, mark, id FROM envelope WHERE row > ?1 ORDER BY row LIMIT ?2";
        let mut query = self.db.prepare_cached(sql)?;
        query.query_and_then(params![row, limit], read_row)?.collect()
    }

    fn read_record(&mut self, id: EnvelopeId) -> Result<Option<Vec<u8>>, StoreError> {
        let mut query =
            self.db.prepare_cached("SELECT row, record, mark, id FROM envelope WHERE id = ?1")?;
        let mut rows = query.query([id.as_bytes()])?;
        let found = rows.next()?.map(read_row).transpose()?;
        let intact = found.filter(|it| is_intact(&it.record));
        Ok(intact.map(|it| it.record))
    }

    fn add_unsent(&mut self, record: &[u8]) -> Result<(), StoreError> {
        self.in_transaction("add after an append had failed", |it| {
            unsent::add_record(&it.db, record)
        })
    }

    fn remove_unsent(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError> {
        self.in_transaction("remove after an append had failed", |store| {
            ids.iter().try_for_each(|id| unsent::remove_record(&store.db, *id))
        })
    }

    fn unsent_records(&mut self) -> Result<Vec<LogRecord>, StoreError> {
        unsent::read_records(&self.db)
    }

    fn has_changed(&mut self) -> Result<bool, StoreError> {
        let version = data_version(&self.db)?;
        Ok(std::mem::replace(&mut self.last_data_version, version) != version)
    }

    fn read_local_value(&mut self, key: &str) -> Result<Option<Vec<u8>>, StoreError> {
        let mut query = self.db.prepare_cached("SELECT value FROM note WHERE key = ?1")?;
        Ok(query.query_row([key], |row| row.get(0)).optional()?)
    }

    fn set_local_value(&mut self, key: &str, value: &[u8]) -> Result<(), StoreError> {
        let sql = "INSERT INTO note (key, value) VALUES (?1, ?2) ON CONFLICT (key) DO UPDATE SET value = ?2";
        let set = self.db.prepare_cached(sql).and_then(|mut it| it.execute(params![key, value]));
        self.has_failed |= set.is_err() && self.is_writing();
        set?;
        Ok(())
    }
}

/// Fails unless `SQLite` finds its pages consistent.
fn check_pages(db: &Connection) -> Result<(), StoreError> {
    let found: String = db.query_row("PRAGMA quick_check(1)", [], |row| row.get(0))?;
    if found != "ok" {
        tracing::info!(found, "the log is damaged");
        return Err(StoreError::Damaged { what: "its pages contradict each other".to_owned() });
    }
    Ok(())
}

/// Checks all but the records of the log itself.
fn check_tables(db: &Connection) -> Result<(), StoreError> {
    check_pages(db)?;
    if copies::has_copy_beyond_log(db)? {
        return Err(StoreError::Damaged { what: "an envelope is missing".to_owned() });
    }
    unsent::check_records(db)
}

/// Reads a row. A damaged record is returned as it is, and fails to verify later.
fn read_row(row: &rusqlite::Row<'_>) -> Result<LogRecord, StoreError> {
    let number: i64 = row.get(0)?;
    let record = row.get_ref(1)?.as_blob().unwrap_or_default();
    let mark = row.get_ref(2)?.as_blob_or_null().unwrap_or_default();
    let id = row.get_ref(3)?.as_blob().unwrap_or_default();
    Ok(LogRecord {
        row: u64::try_from(number).unwrap_or_default(),
        record: record.get(..MAX_RECORD).unwrap_or(record).to_vec(),
        id: id.try_into().ok().map(EnvelopeId::from_bytes),
        mark: mark.and_then(|it| it.try_into().ok()),
    })
}

/// Changes the database at `path` behind the store's back, so that a test can damage it.
#[cfg(test)]
pub(crate) fn run_sql(path: &Path, statements: &str) {
    Connection::open(path).unwrap().execute_batch(statements).unwrap();
}

#[cfg(test)]
mod tests;
