//! The log of a workspace: envelopes are appended and never removed. A record is only replaced to
//! drop its payload when its free text is erased, or to add a payload that was missing.
//!
//! Beside the envelopes it holds the *unsent edits* of this device, until they are put into
//! envelopes.
//!
//! **Invariant:** what a successful [`EnvelopeStore::commit`] covers is on disk; a failed one
//! leaves nothing behind.

use std::io;

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_model::snapshot::warning::EnvelopeFlaw;

use crate::format::{
    envelope::{SealedEnvelope, VerifiedEnvelope},
    keys::LocalKey,
};

pub mod attachments;
pub mod disk;
pub(crate) mod documents;
pub(crate) mod folder;
mod key_file;
pub mod lock;
mod sqlite;

pub use key_file::KeyProtection;
pub use lock::FileLock;
#[cfg(test)]
pub(crate) use sqlite::run_sql;
pub use sqlite::{SalvagedLog, SqliteStore, read_log_files, salvage_log};
pub(crate) use sqlite::{find_other_format, needs_raising};

/// Failure to read or write the log. Nothing was changed.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    #[error("the disk is full")]
    Full,
    #[error("the log can only be read, not written")]
    NotWritable,
    #[error("the log is damaged: {what}")]
    Damaged { what: String },
    #[error("the log was made by another version of Muster (format {found})")]
    OtherFormat { found: i64 },
    #[error("the file is not a Muster log")]
    NotALog,
    #[error("the log is in use by another process")]
    Busy,
    #[error("an older version of Muster is still running; quit it, and start this one again")]
    OpenInOlder,
    /// A call came in the wrong order, which is a bug in the caller.
    #[error("the log was asked to {0}")]
    OutOfTurn(&'static str),
    #[error("the log can't be used: {0}")]
    Io(#[source] io::Error),
}

impl From<io::Error> for StoreError {
    fn from(err: io::Error) -> Self {
        let kind = err.kind();
        if matches!(kind, io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded) {
            Self::Full
        } else if kind == io::ErrorKind::ReadOnlyFilesystem {
            Self::NotWritable
        } else {
            Self::Io(err)
        }
    }
}

/// A record as it was read from the log, not verified yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogRecord {
    /// Number of the record in this store, from 1. Other stores number their records differently.
    pub row: u64,
    /// All bytes of the envelope.
    pub record: Vec<u8>,
    /// The id under which it is stored.
    pub id: Option<EnvelopeId>,
    /// MAC of id and record under this device's local key, stored after the signature was checked.
    /// It spares checking the signature again at each start.
    pub mark: Option<[u8; 32]>,
}

impl LogRecord {
    /// Verifies the record: by its `mark` if it has a valid one, otherwise by its signature.
    ///
    /// A mark can't be made without `key`, so an altered file is detected either way. Checking a
    /// mark takes a few microseconds, and a signature about forty.
    pub fn verify(
        &self,
        workspace: WorkspaceId,
        key: &LocalKey,
    ) -> Result<VerifiedEnvelope, EnvelopeFlaw> {
        let marked = self.id.zip(self.mark).and_then(|(id, mark)| {
            VerifiedEnvelope::from_marked(&self.record, id, mark, workspace, key)
        });
        marked.map_or_else(|| self.verify_fully(workspace), Ok)
    }

    /// Checks the signature without regard to the mark.
    pub fn verify_fully(&self, workspace: WorkspaceId) -> Result<VerifiedEnvelope, EnvelopeFlaw> {
        SealedEnvelope::parse(&self.record)?.verify(workspace)
    }
}

/// Storage of one workspace's envelopes, and of a few local values of this device.
pub trait EnvelopeStore: Send {
    /// Begins a write transaction, which excludes other writers. Waits some seconds if another
    /// process is writing.
    fn begin(&mut self) -> Result<(), StoreError>;

    /// Commits the transaction. On return all of it is on disk; on error nothing is.
    fn commit(&mut self) -> Result<(), StoreError>;

    /// Rolls the transaction back, if there is one.
    fn rollback(&mut self) -> Result<(), StoreError>;

    /// Appends envelopes in order, and returns whether each was new.
    ///
    /// Between [`Self::begin`] and [`Self::commit`] it is part of that transaction. Otherwise the
    /// envelopes are on disk on return. After an error only [`Self::rollback`] is allowed.
    fn append_envelopes(&mut self, envelopes: &[VerifiedEnvelope])
    -> Result<Vec<bool>, StoreError>;

    /// Stores the records `ids` a second time, so that they survive damage to the file. Part of the
    /// open transaction, else on disk on return.
    fn copy_records(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError>;

    /// Replaces the record of each envelope with the same id. Part of the open transaction, else on
    /// disk on return.
    fn replace_envelopes(&mut self, envelopes: &[VerifiedEnvelope]) -> Result<(), StoreError>;

    /// Removes the remains of replaced records from the file. Refused during a transaction, and
    /// while another process reads.
    fn wipe_replaced(&mut self) -> Result<(), StoreError>;

    /// Returns up to `limit` records after `row`, in order; including those that other processes
    /// appended.
    ///
    /// Only [`LogRecord::verify`] tells whether a record is unchanged.
    fn records_after(&mut self, row: u64, limit: usize) -> Result<Vec<LogRecord>, StoreError>;

    /// Returns the record of the envelope `id`, if it is here and its checksum is valid.
    fn read_record(&mut self, id: EnvelopeId) -> Result<Option<Vec<u8>>, StoreError>;

    /// Stores the record of an unsent edit twice, unless it is here. Part of the open transaction,
    /// else on disk on return.
    fn add_unsent(&mut self, record: &[u8]) -> Result<(), StoreError>;

    /// Removes unsent edits with their copies. Part of the open transaction, else on disk on
    /// return.
    fn remove_unsent(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError>;

    /// Returns the records of the unsent edits, the oldest first; including those that other
    /// processes added.
    fn unsent_records(&mut self) -> Result<Vec<LogRecord>, StoreError>;

    /// Returns whether another process wrote since the last call.
    fn has_changed(&mut self) -> Result<bool, StoreError>;

    /// Returns a value that is kept for this device alone; `None` if it was never set.
    fn read_local_value(&mut self, key: &str) -> Result<Option<Vec<u8>>, StoreError>;

    /// Stores a value for this device alone, replacing the previous one.
    fn set_local_value(&mut self, key: &str, value: &[u8]) -> Result<(), StoreError>;
}

#[cfg(test)]
mod tests;
