//! Closed reviews, restored from the saved snapshot of an earlier run. Their lanes are read from the log only when
//! their content is needed.
//!
//! A lane is *complete* here if all its envelopes were applied when the snapshot was saved. Only such lanes are skipped
//! at the next start.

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

/// Reads some rows of a log that is open for writing elsewhere.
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
    /// Returns the rows noted for the envelope's lane, if that lane is skipped at the start and the envelope has a
    /// payload. The caller then notes its row instead of decrypting it.
    pub(super) fn unread_rows(&mut self, envelope: &VerifiedEnvelope) -> Option<&mut Vec<u64>> {
        let rows = self.unread_lanes.get_mut(&envelope.header().stream);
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

    /// Returns the lanes of closed reviews that needn't be read at the next start, as of the last snapshot; `None` if that
    /// snapshot may be wrong, because the log could not be read.
    pub fn complete_lanes(&self) -> Option<CompleteLanes> {
        if self.state.has_lost_answers.load(Ordering::Relaxed) {
            return None;
        }
        let mut lanes = self.state.views.complete_lanes();
        // Keeps only lanes in which every envelope became an applied change: none is waiting or undecryptable.
        let envelopes = &self.state.erasures.complete;
        lanes.retain(|id, it| envelopes.get(id).is_some_and(|all| all.len() == it.changes));
        Some(lanes)
    }

    /// Takes the closed reviews of `saved`, unless the log has changed since.
    pub(super) fn restore_reviews(&mut self, saved: SavedReviews) -> Result<(), StoreError> {
        let rows = mem::take(&mut self.state.unread_lanes);
        if rows.is_empty() {
            return Ok(());
        }
        if self.state.last_row != saved.last_row {
            self.rebuild_state()?;
            return self.refresh();
        }
        let (workspace, local_key) = (self.workspace, self.identity.local_key());
        let has_lost_answers = Arc::clone(&self.state.has_lost_answers);
        // The skipped lanes were readable when they were saved, so the current keys suffice.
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
                has_lost_answers.store(true, Ordering::Relaxed);
            }
            changes
        });
        let is_readable = self.lanes_with_keys();
        let views = &mut self.state.views;
        views.restore_reviews(&saved.workspace, saved.lanes, &read_lane, &is_readable);
        Ok(())
    }
}
