//! A second copy of every record, in pages of its own. If a record is damaged, [`salvage_log`](super::salvage_log)
//! finds its copy.
//!
//! That matters because a record may not have reached another device yet, and its author's later envelopes can't be
//! read without it.

use muster_model::ids::EnvelopeId;
use rusqlite::Connection;

use crate::store::StoreError;

/// Copies the current record `id`.
pub(super) fn write_copy(db: &Connection, id: EnvelopeId) -> Result<(), StoreError> {
    let sql = "INSERT OR REPLACE INTO copy (row, id, record) SELECT row, id, record FROM envelope WHERE id = ?1";
    db.prepare_cached(sql)?.execute([id.as_bytes()])?;
    Ok(())
}

pub(super) fn count_copies(db: &Connection) -> Result<usize, StoreError> {
    let count: i64 = db.query_row("SELECT count(*) FROM copy", [], |row| row.get(0))?;
    Ok(usize::try_from(count).unwrap_or(0))
}
