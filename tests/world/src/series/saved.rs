//! The facilitator's device at one moment of a series.

use std::{fs, path::Path};

use muster_base::ids::{ReviewId, WorkspaceId};
use muster_sync::{
    format::{envelope::SealedEnvelope, keys::identity::Identity},
    node,
    replica::{DocumentStorage, Replica},
    store::{EnvelopeStore as _, SqliteStore},
};

use crate::faults::{FaultTrigger, FaultyStore};

/// The keys and the log of the facilitator's device.
#[derive(Debug)]
pub struct SavedSeries {
    pub workspace: WorkspaceId,
    pub identity: Identity,
    /// In the order of their arrival.
    pub records: Vec<Vec<u8>>,
    /// The current review.
    pub review: ReviewId,
}

impl SavedSeries {
    /// Writes the key and the log into a data directory.
    ///
    /// # Panics
    /// If the disk fails.
    pub fn install(&self, data_dir: &Path) {
        let folder = node::workspace_folder(data_dir, self.workspace);
        fs::create_dir_all(&folder).expect("a folder can be made");
        self.identity.save(&folder.join("key")).expect("the key can be saved");
        let store = SqliteStore::open(&folder.join("log.sqlite")).expect("a log can be made");
        self.open_in(store, &folder.join("documents"))
            .copy_own_records()
            .expect("the log can be written");
    }

    /// Opens a copy of the log in memory. It stores its documents in `folder`.
    ///
    /// # Panics
    /// If the log can't be read.
    pub fn open(&self, folder: &Path) -> Replica {
        self.open_in(SqliteStore::in_memory().expect("a log can be made"), folder)
    }

    fn open_in(&self, store: SqliteStore, folder: &Path) -> Replica {
        let store = FaultyStore::new(Box::new(self.fill(store)), FaultTrigger::default());
        let folder = folder.to_owned();
        let read_rows = store.row_reader();
        let storage = DocumentStorage { folder, read_rows, max_loaded_edits: usize::MAX };
        Replica::open_stored(self.workspace, self.identity.clone(), Box::new(store), storage)
            .expect("the log can be read")
    }

    fn fill(&self, store: SqliteStore) -> SqliteStore {
        let verify = |it: &Vec<u8>| SealedEnvelope::parse(it)?.verify(self.workspace);
        let envelopes: Result<Vec<_>, _> = self.records.iter().map(verify).collect();
        let mut store = store.with_local_key(self.identity.local_key());
        store
            .append_envelopes(&envelopes.expect("the records are valid"))
            .expect("the log can be written");
        store
    }
}
