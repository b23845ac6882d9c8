//! Reading of the log at the start, so that lanes are in memory only when they are needed.
//!
//! The first pass over the log applies the control history, and only notes the rows of each lane and board. The second
//! reads the documents, one review at a time. A lane is *complete* if all its envelopes are applied. When a review is
//! computed, its complete lanes are unloaded. They are read again when they change or their history is needed.
//!
//! If the snapshot of the last run is still valid, the reviews are taken from it, and complete lanes aren't read at all.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use muster_model::{
    control::fold::ReviewRecord,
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
    keys::{KeyRing, LocalKey},
    store::{EnvelopeStore, StoreError, StoredRecord},
};

/// Number of edits that are collected before they are applied: some lanes, which are built in parallel.
const MAX_PENDING: usize = 6_000;

/// Function that reads the given rows of the log, through a database connection of its own. The rows are ascending.
pub type ReadRows = Box<dyn Fn(&[u64]) -> Result<Vec<StoredRecord>, StoreError> + Send + Sync>;

/// The places from which lanes and their reviews are read.
#[expect(missing_debug_implementations, reason = "a function has no useful form")]
pub struct LazyLaneSource {
    pub read_rows: ReadRows,
    pub saved: Option<SavedReviews>,
}

/// Saved snapshot of an earlier run.
#[derive(Debug)]
pub struct SavedReviews {
    pub workspace: Arc<Workspace>,
    /// Result of [`Replica::complete_lanes`] at that time.
    pub lanes: CompleteLanes,
    /// Row of the last record in the log at that time.
    pub last_row: u64,
}

/// Reads the envelopes that a lane or board had at the start.
struct StreamReader {
    workspace: WorkspaceId,
    local_key: LocalKey,
    rows: BTreeMap<StreamId, Vec<u64>>,
    read_rows: ReadRows,
}

impl StreamReader {
    fn rows_of(&self, stream: StreamId) -> &[u64] {
        self.rows.get(&stream).map(Vec::as_slice).unwrap_or_default()
    }

    /// Returns the envelopes of `stream`. Fails if one of them is no longer as it was in the first pass.
    fn read_stream(&self, stream: StreamId) -> Result<Vec<VerifiedEnvelope>, StoreError> {
        let rows = self.rows_of(stream);
        let records = (self.read_rows)(rows)?;
        let verified = map_records(&records, |it| it.verify(self.workspace, &self.local_key));
        let envelopes: Vec<VerifiedEnvelope> =
            verified.into_iter().flatten().filter(|it| it.header().stream == stream).collect();
        if envelopes.len() < rows.len() {
            return Err(StoreError::Damaged { what: "an envelope is missing".to_owned() });
        }
        Ok(envelopes)
    }

    /// Returns the changes of a complete lane. If any can't be read, `has_failed` is set.
    fn read_lane(
        &self,
        lane: StreamId,
        keyring: &KeyRing,
        has_failed: &AtomicBool,
    ) -> Vec<DocumentChange> {
        let decode = |envelope: &VerifiedEnvelope| {
            let EnvelopeHeader { author, key, .. } = *envelope.header();
            let payload = decrypt(envelope, keyring)?;
            Some(DocumentChange::decode(envelope.id(), author, lane, Some(key), &payload))
        };
        let envelopes = self.read_stream(lane).unwrap_or_default();
        let changes: Vec<_> = map_records(&envelopes, decode).into_iter().flatten().collect();
        if changes.len() < self.rows_of(lane).len() {
            tracing::warn!("the answers of a lane can't be read from the log");
            has_failed.store(true, Ordering::Relaxed);
        }
        changes
    }
}

impl DerivedState {
    /// Returns whether a lane could not be loaded. Nothing may be written on this state.
    pub(super) fn lacks_lane(&self) -> bool {
        self.has_lazy_read_failed.load(Ordering::Relaxed)
    }

    /// Returns the rows of the envelope's lane or board, during the first pass and if the envelope has a payload. The
    /// caller adds the envelope's row to them, instead of decrypting the envelope.
    pub(super) fn deferred_rows_of(
        &mut self,
        envelope: &VerifiedEnvelope,
    ) -> Option<&mut Vec<u64>> {
        let is_edit = envelope.header().kind.may_be_bare() && !envelope.is_bare();
        let rows = self.deferred_rows.as_mut().filter(|_| is_edit)?;
        Some(rows.entry(envelope.header().stream).or_default())
    }
}

impl Replica {
    /// Opens a workspace from its log. Lanes are loaded from `source` when they are needed.
    pub fn open_lazily(
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
        source: LazyLaneSource,
    ) -> Result<Self, StoreError> {
        Self::open_with(Arc::new(SystemCrypto), workspace, identity, store, Some(source))
    }

    /// Returns the complete lanes, as of the last snapshot. `None` if a lane could not be read on
    /// demand in this run, so that the snapshot may lack answers.
    pub fn complete_lanes(&self) -> Option<CompleteLanes> {
        if self.state.lacks_lane() {
            return None;
        }
        let mut lanes = self.state.views.complete_lanes();
        // If a lane has more envelopes than applied changes, some are still waiting or can't be decrypted.
        lanes.retain(|id, it| self.state.erasures.with_payload.get(id) == Some(&it.changes));
        Some(lanes)
    }

    /// Reads the log in the two passes that the module documentation describes.
    pub(super) fn read_log_by_review(&mut self, source: LazyLaneSource) -> Result<(), StoreError> {
        let LazyLaneSource { read_rows, saved } = source;
        if let Some(saved) = &saved {
            self.state.packs.checked.clone_from(&saved.workspace.frameworks);
        }
        self.state.deferred_rows = Some(BTreeMap::new());
        self.read_log()?;
        let rows = self.state.deferred_rows.take().unwrap_or_default();
        let mut unread: BTreeSet<StreamId> = rows.keys().copied().collect();
        let (workspace, local_key) = (self.workspace, self.identity.local_key());
        let reader = Arc::new(StreamReader { workspace, local_key, rows, read_rows });
        let read_lane = self.lane_loader(Arc::clone(&reader));

        if let Some(saved) = saved.filter(|it| it.last_row == self.state.last_row) {
            unread.retain(|it| !saved.lanes.contains_key(it));
            self.apply_streams(&reader, unread)?;
            let is_readable = self.lanes_with_keys();
            let views = &mut self.state.views;
            views.restore_reviews(&saved.workspace, &saved.lanes, &read_lane, &is_readable);
            return Ok(());
        }
        let reviews: Vec<_> = self.control().reviews.values().map(|it| streams_of(it)).collect();
        for streams in reviews {
            self.apply_streams(&reader, streams.into_iter().filter(|it| unread.remove(it)))?;
            // The snapshot computes the review, which then stays cached.
            drop(self.snapshot());
            let lanes = self.complete_lanes().unwrap_or_default();
            self.state.views.unload_lanes(lanes, &read_lane);
        }
        self.apply_streams(&reader, unread)
    }

    /// Returns the function that reads complete lanes on demand. They were decrypted before, so today's keys suffice.
    fn lane_loader(&self, reader: Arc<StreamReader>) -> ReadLane {
        let keyring = self.state.keys.keyring.clone();
        let has_failed = Arc::clone(&self.state.has_lazy_read_failed);
        Arc::new(move |lane| reader.read_lane(lane, &keyring, &has_failed))
    }

    /// Decrypts and applies the envelopes of `streams` that the first pass left out.
    fn apply_streams(
        &mut self,
        reader: &StreamReader,
        streams: impl IntoIterator<Item = StreamId>,
    ) -> Result<(), StoreError> {
        for stream in streams {
            let mut envelopes = reader.read_stream(stream)?;
            // An envelope that waits for its predecessor is opened when that one arrives.
            envelopes.retain(|it| {
                self.state.views.has_log_link(it.header().author, it.header().seq, it.id())
            });
            let keyring = &self.state.keys.keyring;
            let payloads = map_records(&envelopes, |it| decrypt(it, keyring));
            for (envelope, payload) in envelopes.into_iter().zip(payloads) {
                match payload {
                    Some(payload) => self.apply_payload(&envelope, &payload),
                    // This keeps it until its key comes, or reports it.
                    None => self.open_envelope(envelope),
                }
            }
            if self.state.pending_edits.len() > MAX_PENDING {
                self.apply_edits();
            }
        }
        self.process_pending();
        Ok(())
    }
}

fn decrypt(envelope: &VerifiedEnvelope, keyring: &KeyRing) -> Option<Vec<u8>> {
    envelope.open_payload(keyring.get(&envelope.header().key)?).ok()
}

/// Returns the board and the lanes that `review` is computed from.
fn streams_of(review: &ReviewRecord) -> Vec<StreamId> {
    let lanes = review.lanes.keys().map(|member| StreamId::lane(review.id, *member));
    lanes.chain([StreamId::board(review.assessment)]).collect()
}
