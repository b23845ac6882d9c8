//! The tables of unsent edits. They have few rows, and therefore no index.

use muster_base::ids::EnvelopeId;
use rusqlite::Connection;

use crate::{
    format::envelope::{is_intact, unsent::record_id},
    store::{LogRecord, StoreError},
};

const TABLES: [&str; 2] = ["unsent", "unsent_copy"];

pub(super) fn add_record(db: &Connection, record: &[u8]) -> Result<(), StoreError> {
    let id = record_id(record);
    for table in TABLES {
        let sql = format!(
            "INSERT INTO {table} (id, record) SELECT ?1, ?2 WHERE NOT EXISTS (SELECT 1 FROM {table} WHERE id = ?1)"
        );
        db.prepare_cached(&sql)?.execute((id.as_bytes(), record))?;
    }
    Ok(())
}

pub(super) fn remove_record(db: &Connection, id: EnvelopeId) -> Result<(), StoreError> {
    for table in TABLES {
        db.prepare_cached(&format!("DELETE FROM {table} WHERE id = ?1"))?
            .execute([id.as_bytes()])?;
    }
    Ok(())
}

pub(super) fn read_records(db: &Connection) -> Result<Vec<LogRecord>, StoreError> {
    let mut query = db.prepare_cached("SELECT row, record, mark, id FROM unsent ORDER BY row")?;
    query.query_and_then([], super::read_row)?.collect()
}

/// Fails unless both tables hold the same intact records, each under its id.
pub(super) fn check_records(db: &Connection) -> Result<(), StoreError> {
    // One statement reads both tables in the same state, whatever another process writes.
    let mut query = db.prepare(
        "SELECT id, record, count(*) FROM \
         (SELECT id, record FROM unsent UNION ALL SELECT id, record FROM unsent_copy) GROUP BY id, record",
    )?;
    let mut rows = query.query([])?;
    while let Some(row) = rows.next()? {
        let (id, record, count): (Vec<u8>, Vec<u8>, i64) = row.try_into()?;
        if count != 2 || !is_intact(&record) || id != record_id(&record).as_bytes() {
            let what = "an unsent change is not as it was written".to_owned();
            return Err(StoreError::Damaged { what });
        }
    }
    Ok(())
}
