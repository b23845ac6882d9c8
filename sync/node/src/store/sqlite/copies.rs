//! A second copy of the records that this device wrote, in pages of their own. If a record is
//! damaged, [`salvage_log`](super::salvage_log) finds its copy.
//!
//! Such a record may not have reached another device yet, and its author's later envelopes can't be
//! read without it. The records of other authors come back from them.

use muster_base::ids::EnvelopeId;
use rusqlite::Connection;

use crate::store::StoreError;

/// Copies the current record `id`.
pub(super) fn write_copy(db: &Connection, id: EnvelopeId) -> Result<(), StoreError> {
    let sql = "INSERT OR IGNORE INTO copy (row, id, record) SELECT row, id, record FROM envelope WHERE id = ?1";
    db.prepare_cached(sql)?.execute([id.as_bytes()])?;
    Ok(())
}

/// Replaces the copy of the record `id` by `record`, if there is one.
pub(super) fn update_copy(
    db: &Connection,
    id: EnvelopeId,
    record: &[u8],
) -> Result<(), StoreError> {
    let sql = "UPDATE copy SET record = ?2 WHERE row = (SELECT row FROM envelope WHERE id = ?1)";
    db.prepare_cached(sql)?.execute((id.as_bytes(), record))?;
    Ok(())
}

/// Returns whether there is a copy of a record that is missing from the end of the log.
pub(super) fn has_copy_beyond_log(db: &Connection) -> Result<bool, StoreError> {
    let sql = "SELECT EXISTS (SELECT 1 FROM copy WHERE row > (SELECT coalesce(max(row), 0) FROM envelope))";
    Ok(db.query_row(sql, [], |row| row.get(0))?)
}
