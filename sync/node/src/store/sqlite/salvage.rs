//! Recovery of records from a damaged log, and its replacement by a repaired one. The damaged file
//! is kept unchanged.

use std::{
    collections::BTreeSet,
    fs,
    io::{self, ErrorKind},
    path::{Path, PathBuf},
};

use rusqlite::{Connection, OpenFlags};

use super::{file, raw_records};
use crate::{
    format::envelope::{SealedEnvelope, unsent::is_unsent},
    store::{StoreError, disk, folder},
};

/// Everything that could still be read from a damaged log.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SalvagedLog {
    /// Records, as they were stored; their signatures are still to be checked.
    pub records: Vec<Vec<u8>>,
    /// Records of unsent edits. Some may have been put into envelopes since.
    pub unsent: Vec<Vec<u8>>,
    /// Settings of this device.
    pub local_values: Vec<(String, Vec<u8>)>,
    /// Description of the loss; `None` if everything was read.
    pub lost: Option<String>,
}

/// Reads every record that can still be read in the log at `path`.
///
/// First through `SQLite`, row by row; then in any case from the raw bytes of the file and of its
/// write-ahead log.
pub fn salvage_log(path: &Path) -> Result<SalvagedLog, StoreError> {
    let wal = fs::read(file::companion_path(path, "-wal")).unwrap_or_default();
    let bytes = match fs::read(path) {
        Err(err) if err.kind() == ErrorKind::NotFound => Vec::new(),
        read => read?,
    };

    let mut found = SalvageProgress::default();
    let last_row = match file::connect_file(path, OpenFlags::SQLITE_OPEN_READ_ONLY) {
        Ok(db) => {
            found.local_values = read_local_values(&db);
            found.read_rows(&db)
        }
        Err(err) => {
            tracing::info!(%err, "the damaged log can't be opened; reading its bytes");
            found.is_incomplete = true;
            None
        }
    };
    raw_records::find_records(&bytes, &wal, &mut |record| found.add_record(record));
    Ok(found.finish(last_row))
}

/// Returns the distinct records and unsent edits in `files`, which are copies of logs or of their
/// write-ahead logs. Other files have none.
///
/// Only the bytes are searched, so the files stay unchanged, and may be incomplete or belong to
/// different states.
pub fn read_log_files(files: &[PathBuf]) -> io::Result<SalvagedLog> {
    let mut found = SalvageProgress::default();
    for file in files {
        let bytes =
            fs::read(file).or_else(|err| folder::ignore_missing(err).map(|()| Vec::new()))?;
        let (log, wal): (&[u8], &[u8]) =
            if raw_records::is_write_ahead_log(&bytes) { (&[], &bytes) } else { (&bytes, &[]) };
        raw_records::find_records(log, wal, &mut |record| found.add_record(record));
    }
    Ok(SalvagedLog { records: found.records, unsent: found.unsent, ..SalvagedLog::default() })
}

/// Puts the repaired log `new` in the place of the damaged one at `path`. That one is kept under
/// the name returned.
pub(super) fn replace_damaged_log(path: &Path, new: &Path) -> Result<PathBuf, StoreError> {
    let is_free = |it: &PathBuf| {
        !it.exists()
            && file::COMPANION_FILES
                .iter()
                .all(|extension| !file::companion_path(it, extension).exists())
    };
    let mut names =
        (1_u32..10_000).map(|number| file::companion_path(path, &format!(".damaged-{number}")));
    let aside = names.find(is_free).ok_or_else(|| io::Error::from(ErrorKind::AlreadyExists))?;

    // The damaged file is linked or copied instead of renamed, so that `path` exists at every
    // moment.
    if fs::hard_link(path, &aside).is_err() && path.exists() {
        fs::copy(path, &aside)?;
    }
    for extension in file::COMPANION_FILES {
        disk::rename(
            file::companion_path(path, extension),
            file::companion_path(&aside, extension),
        )
        .or_else(folder::ignore_missing)?;
    }
    disk::rename(new, path)?;
    folder::sync_folder(path)?;
    Ok(aside)
}

/// Records found so far.
#[derive(Debug, Default)]
struct SalvageProgress {
    records: Vec<Vec<u8>>,
    unsent: Vec<Vec<u8>>,
    /// Hashes of `records` and `unsent`, to skip duplicates: most records are found several times.
    hashes: BTreeSet<[u8; 32]>,
    local_values: Vec<(String, Vec<u8>)>,
    /// Whether a part of the log could not be read.
    is_incomplete: bool,
}

impl SalvageProgress {
    /// Adds a valid record, unless it was found before.
    fn add_record(&mut self, record: &[u8]) {
        if SealedEnvelope::parse(record).is_ok()
            && self.hashes.insert(*blake3::hash(record).as_bytes())
        {
            let list = if is_unsent(record) { &mut self.unsent } else { &mut self.records };
            list.push(record.to_vec());
        }
    }

    /// Reads rows in their order until the end or a failure; returns the last one met.
    fn read_rows(&mut self, db: &Connection) -> Option<i64> {
        let mut last = None;
        let sql = "SELECT row, record FROM envelope ORDER BY row";
        let result = db.prepare(sql).and_then(|mut query| {
            let mut rows = query.query([])?;
            while let Some(row) = rows.next()? {
                last = Some(row.get::<_, i64>(0)?);
                match row.get_ref(1)?.as_blob() {
                    Ok(record) => self.add_record(record),
                    Err(err) => tracing::info!(%err, "a row of the damaged log holds no record"),
                }
            }
            Ok(())
        });
        if let Err(err) = result {
            tracing::info!(%err, "the damaged log can't be read further");
            self.is_incomplete = true;
        }
        last
    }

    /// Estimates the loss. Rows are numbered from 1 without gaps, so at least `last_row` records
    /// had been written.
    fn finish(self, last_row: Option<i64>) -> SalvagedLog {
        let read = self.records.len();
        let written = last_row.and_then(|it| usize::try_from(it).ok());
        let lost = match written.map(|it| (it, it.saturating_sub(read))) {
            Some((_, 0)) if !self.is_incomplete => None,
            Some((written, lost)) if lost > 0 => {
                Some(format!("{lost} of at least {written} envelopes can't be read any more"))
            }
            Some(_) | None if read == 0 => Some("nothing can be read any more".to_owned()),
            Some(_) | None => Some("how many are lost is not known".to_owned()),
        };
        SalvagedLog {
            records: self.records,
            unsent: self.unsent,
            local_values: self.local_values,
            lost,
        }
    }
}

fn read_local_values(db: &Connection) -> Vec<(String, Vec<u8>)> {
    let mut local_values = Vec::new();
    let read = db.prepare("SELECT key, value FROM note").and_then(|mut query| {
        let mut rows = query.query([])?;
        while let Some(row) = rows.next()? {
            local_values.push((row.get(0)?, row.get(1)?));
        }
        Ok(())
    });
    if let Err(err) = read {
        tracing::info!(%err, "not all settings in the damaged log can be read");
    }
    local_values
}
