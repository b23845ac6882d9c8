//! Closed reviews, restored from the saved snapshot of an earlier run. Their lanes are read from the log only when
//! their content is needed.
//!
//! A lane is *complete* if all its envelopes had been applied when the snapshot was saved. At the next start such a
//! lane is *deferred*: its envelopes aren't decrypted, and only their rows in the log are noted for reading them on
//! demand.

use std::{
    mem,
    sync::{Arc, atomic::Ordering},
};

use muster_model::{
    ids::{StreamId, WorkspaceId},
    workspace::{
        Workspace,
        views::{CompleteLanes, DocumentChange, ReadLane},
    },
};

use super::{DerivedState, Replica, map_records};
use crate::{
    crypto_provider::SystemCrypto,
    envelope::{EnvelopeHeader, VerifiedEnvelope},
    identity::Identity,
    store::{EnvelopeStore, StoreError, StoredRecord},
};

/// Function that reads the given rows of the log, through a database connection of its own.
pub type ReadRows = Box<dyn Fn(&[u64]) -> Result<Vec<StoredRecord>, StoreError> + Send + Sync>;

/// Saved snapshot of an earlier run, with access to the log that it was built from.
#[expect(missing_debug_implementations, reason = "a function has no useful form")]
pub struct SavedReviews {
    pub workspace: Arc<Workspace>,
    /// Result of [`Replica::complete_lanes`] at that time.
    pub lanes: CompleteLanes,
    /// Row of the last record in the log at that time.
    pub last_row: u64,
    pub read_rows: ReadRows,
}

impl DerivedState {
    /// Returns the list of rows of the envelope's lane, if that lane is deferred and the envelope has a payload. The
    /// caller adds the envelope's row to it, instead of decrypting the envelope.
    pub(super) fn deferred_lane_rows(
        &mut self,
        envelope: &VerifiedEnvelope,
    ) -> Option<&mut Vec<u64>> {
        let rows = self.deferred_lanes.get_mut(&envelope.header().stream);
        rows.filter(|_| envelope.header().kind.may_be_bare() && !envelope.is_bare())
    }
}

impl Replica {
    /// Opens a workspace from its log. Closed reviews are taken from `saved`.
    pub fn open_saved(
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
        saved: Option<SavedReviews>,
    ) -> Result<Self, StoreError> {
        Self::open_with(Arc::new(SystemCrypto), workspace, identity, store, saved)
    }

    /// Returns the complete lanes of closed reviews, which the next start can defer. `None` if a deferred lane could
    /// not be read in this run, so that the current snapshot may lack answers.
    pub fn complete_lanes(&self) -> Option<CompleteLanes> {
        if self.state.has_deferred_read_failed.load(Ordering::Relaxed) {
            return None;
        }
        let mut lanes = self.state.views.complete_lanes();
        // The erasure index lists each lane's envelopes. If there are more of them than applied changes, some are still
        // waiting or can't be decrypted, and the lane isn't complete.
        let envelopes = &self.state.erasures.with_payload;
        lanes.retain(|id, it| envelopes.get(id).is_some_and(|all| all.len() == it.changes));
        Some(lanes)
    }

    /// Takes the closed reviews from `saved`, and sets up reading their lanes on demand. If the log has changed since
    /// `saved` was written, reads the whole log again instead, without deferring.
    pub(super) fn restore_reviews(&mut self, saved: SavedReviews) -> Result<(), StoreError> {
        let rows = mem::take(&mut self.state.deferred_lanes);
        if rows.is_empty() {
            return Ok(());
        }
        if self.state.last_row != saved.last_row {
            self.rebuild_state()?;
            return self.refresh();
        }
        let (workspace, local_key) = (self.workspace, self.identity.local_key());
        let has_deferred_read_failed = Arc::clone(&self.state.has_deferred_read_failed);
        // The deferred lanes were readable when they were saved, so the current keys suffice.
        let keyring = self.state.keys.keyring.clone();
        let open = move |it: &StoredRecord| {
            let envelope = it.verify(workspace, &local_key).ok()?;
            let EnvelopeHeader { author, stream, key, .. } = *envelope.header();
            let payload = envelope.open_payload(keyring.get(&key)?).ok()?;
            Some(DocumentChange::decode(envelope.id(), author, stream, Some(key), &payload))
        };
        let read_lane: ReadLane = Arc::new(move |lane: StreamId| {
            let rows = rows.get(&lane).map(Vec::as_slice).unwrap_or_default();
            let records = (saved.read_rows)(rows).unwrap_or_default();
            let mut changes: Vec<DocumentChange> =
                map_records(&records, &open).into_iter().flatten().collect();
            changes.retain(|it| it.stream == lane);
            if changes.len() < rows.len() {
                tracing::warn!("answers of a closed review can't be read");
                has_deferred_read_failed.store(true, Ordering::Relaxed);
            }
            changes
        });
        let is_readable = self.lanes_with_keys();
        let views = &mut self.state.views;
        views.restore_reviews(&saved.workspace, saved.lanes, &read_lane, &is_readable);
        Ok(())
    }
}
