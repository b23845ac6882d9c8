//! Lanes and dossiers on disk: each is stored as an Automerge document, with the envelopes of the
//! log that it covers.
//!
//! Documents are stored when the program ends, and whenever many edits were applied; they then
//! leave the memory.
//!
//! At the start, a first pass over the log only notes the envelopes of each lane and dossier. A
//! stored document that covers exactly these is used as it is. The second pass applies the control
//! history, builds the other documents, a few at a time, and reads the free text. It leaves out the
//! reviews that stay [`unread`](super::unread).

use std::{
    collections::BTreeMap,
    path::PathBuf,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use muster_base::{
    ids::{StreamId, WorkspaceId},
    work::Meter,
};
use muster_model::{
    content::free_text::Text,
    control::fold::FoldedReview,
    document::{DocumentKind, SharedDocument},
    snapshot::views::{DocumentChange, DocumentSource, WorkspaceViews},
};
use rayon::prelude::*;

use super::{DerivedState, Replica, map_records};
use crate::{
    format::{
        crypto_provider::SystemCrypto,
        envelope::{EnvelopeHeader, EnvelopeKind, VerifiedEnvelope, edit_list},
        keys::{KeyRing, identity::Identity},
    },
    store::{
        EnvelopeStore, LogRecord, StoreError,
        documents::{DocumentFolder, DocumentHeader},
    },
};

/// Number of lanes that are read and built in parallel at the start.
const LANES_AT_ONCE: usize = 10;

/// Function that reads the given rows of the log, through a database connection of its own. The
/// rows are ascending.
pub type ReadRows = Arc<dyn Fn(&[u64]) -> Result<Vec<LogRecord>, StoreError> + Send + Sync>;

/// The places from which documents are read.
#[expect(missing_debug_implementations, reason = "a function has no useful form")]
pub struct DocumentStorage {
    /// Folder of the stored documents. It is created when needed.
    pub folder: PathBuf,
    pub read_rows: ReadRows,
    /// Number of applied edits above which documents are stored and unloaded. An edit takes about 2
    /// KB.
    pub max_loaded_edits: usize,
}

/// The envelopes of a lane, a dossier or a stream of free text in the log.
#[derive(Clone, Default)]
pub(super) struct StreamRecords {
    rows: Vec<u64>,
    /// Hash over the ids of those with edits, in the order of the rows.
    coverage: [u8; 32],
    is_dossier: bool,
}

impl StreamRecords {
    pub(super) fn add(&mut self, row: u64, envelope: &VerifiedEnvelope) {
        self.rows.push(row);
        self.is_dossier |= envelope.header().kind == EnvelopeKind::Dossier;
        if envelope.header().kind != EnvelopeKind::FreeText {
            self.coverage = blake3::keyed_hash(&self.coverage, envelope.id().as_bytes()).into();
        }
    }
}

/// Reads stored documents, and the envelopes that a stream had when the reader was made.
pub(super) struct StreamReader {
    workspace: WorkspaceId,
    folder: DocumentFolder,
    keyring: KeyRing,
    rows: BTreeMap<StreamId, Arc<StreamRecords>>,
    read_rows: ReadRows,
    /// Set if the changes of a stored document could not be read.
    has_failed: Arc<AtomicBool>,
}

/// An envelope with its edits, if it has any that can be decrypted.
type OpenedEnvelope = (VerifiedEnvelope, Option<Vec<DocumentChange>>);

impl StreamReader {
    /// Returns the envelopes of `stream`. Fails if one of them is no longer as it was when its row
    /// was noted.
    fn read_stream(&self, stream: StreamId) -> Result<Vec<OpenedEnvelope>, StoreError> {
        let open = |record: &LogRecord| {
            let envelope = record.verify(self.workspace, &self.folder.key).ok()?;
            let EnvelopeHeader { kind, stream: found, .. } = *envelope.header();
            let payload =
                if kind == EnvelopeKind::FreeText { None } else { self.decrypt(&envelope) };
            let changes = payload.map(|it| edit_list::decode(&envelope, &it));
            (found == stream).then_some((envelope, changes))
        };
        let Some(rows) = self.rows.get(&stream).map(|it| &it.rows) else { return Ok(Vec::new()) };
        let opened: Vec<_> =
            map_records(&(self.read_rows)(rows)?, open).into_iter().flatten().collect();
        if opened.len() < rows.len() {
            return Err(StoreError::Damaged { what: "an envelope is missing".to_owned() });
        }
        Ok(opened)
    }

    /// Reads several streams in parallel. Envelopes that still wait for their predecessor in
    /// `views` are left out.
    fn read_streams(
        &self,
        views: &WorkspaceViews,
        streams: &[StreamId],
    ) -> Result<Vec<OpenedEnvelope>, StoreError> {
        let meter = Meter::current();
        let read: Result<Vec<_>, _> =
            streams.par_iter().map(|it| meter.run(|| self.read_stream(*it))).collect();
        let is_linked = |it: &VerifiedEnvelope| {
            views.has_log_link(it.header().author, it.header().seq, it.id())
        };
        Ok(read?.into_iter().flatten().filter(|(envelope, _)| is_linked(envelope)).collect())
    }

    fn decrypt(&self, envelope: &VerifiedEnvelope) -> Option<Vec<u8>> {
        envelope.open_payload(self.keyring.get(&envelope.header().key)?).ok()
    }

    /// Adds lanes and free text to `views`. If the log can't be read, their review shows them as
    /// not received.
    pub(super) fn load_streams(&self, views: &mut WorkspaceViews, streams: &[StreamId]) {
        let Ok(opened) = self.read_streams(views, streams) else {
            tracing::warn!("a review can't be read from the log");
            return self.has_failed.store(true, Ordering::Relaxed);
        };
        let mut changes = Vec::new();
        for (envelope, edits) in opened {
            let EnvelopeHeader { kind, key, stream, author, .. } = *envelope.header();
            changes.extend(edits.into_iter().flatten());
            if kind == EnvelopeKind::FreeText
                && let Some(text) =
                    self.decrypt(&envelope).and_then(|it| Text::decode(stream, author, &it))
            {
                views.add_text(envelope.id(), Some(key), text);
            }
        }
        views.add_changes(changes);
    }
}

impl DocumentSource for StreamReader {
    fn load_document(&self, stream: StreamId, kind: DocumentKind) -> Option<SharedDocument> {
        SharedDocument::load(kind, &self.folder.read(stream)?.1)
    }

    fn read_changes(&self, stream: StreamId) -> Vec<DocumentChange> {
        let opened = self.read_stream(stream).ok();
        let lists: Option<Vec<_>> =
            opened.and_then(|all| all.into_iter().map(|(_, changes)| changes).collect());
        let lists = lists.unwrap_or_else(|| {
            tracing::warn!("the changes of a document can't be read from the log");
            self.has_failed.store(true, Ordering::Relaxed);
            Vec::new()
        });
        lists.into_iter().flatten().collect()
    }
}

impl DerivedState {
    /// Returns whether a lane could not be loaded. Nothing may be written on this state.
    pub(super) fn lacks_document(&self) -> bool {
        self.has_read_failed.load(Ordering::Relaxed)
    }

    /// Notes a failure to read skipped envelopes, so that the state is rebuilt.
    pub(super) fn note_failed_read(&self, read: Result<(), StoreError>) {
        if let Err(err) = read {
            tracing::warn!(%err, "a review can't be read from the log");
            self.has_read_failed.store(true, Ordering::Relaxed);
        }
    }
}

impl Replica {
    /// Opens a workspace from its log. Lanes are loaded from `source` when they are needed.
    pub fn open_stored(
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
        source: DocumentStorage,
    ) -> Result<Self, StoreError> {
        Self::open_with(Arc::new(SystemCrypto), workspace, identity, store, Some(source))
    }

    /// Opens a workspace like [`Self::open_stored`], while `check_file` runs on another thread.
    /// Returns `None`, and has written nothing, if that fails or a record is missing or invalid.
    pub(crate) fn open_if_intact(
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
        source: DocumentStorage,
        check_file: impl FnOnce() -> Result<(), StoreError> + Send,
    ) -> Result<Option<Self>, StoreError> {
        let mut replica =
            Self::unopened(Arc::new(SystemCrypto), workspace, identity, store, Some(source));
        let mut is_file_intact = false;
        let read = rayon::in_place_scope(|scope| {
            scope.spawn(|_| is_file_intact = check_file().is_ok());
            replica.read_first_pass()
        });
        match read {
            Ok(unsent) if is_file_intact && !replica.state.lacks_record => {
                replica.finish_start(&unsent).map(Some)
            }
            Ok(_) | Err(_) => Ok(None),
        }
    }

    /// Returns the result of `read`. If a lane could not be loaded for it, the state is rebuilt and
    /// `read` is repeated.
    pub fn read_fully<T>(&mut self, read: impl Fn(&mut Self) -> T) -> Result<T, StoreError> {
        let found = read(self);
        if self.state.lacks_document() {
            self.rebuild_state().map(|()| read(self))
        } else {
            Ok(found)
        }
    }

    /// Reads the log in the two passes that the module documentation describes.
    pub(super) fn read_log_in_two_passes(&mut self) -> Result<(), StoreError> {
        let unsent = self.read_first_pass()?;
        self.read_second_pass(&unsent)
    }

    /// Indexes the log, and returns the records of the unsent edits. Writes nothing.
    pub(super) fn read_first_pass(&mut self) -> Result<Vec<LogRecord>, StoreError> {
        self.state.is_first_pass = self.storage.is_some();
        self.index_log()
    }

    /// Opens the history and the content. Every snapshot needs the dossiers, so other threads load
    /// them meanwhile.
    pub(super) fn read_second_pass(&mut self, unsent: &[LogRecord]) -> Result<(), StoreError> {
        let Some(folder) = &self.document_folder() else {
            self.open_indexed(unsent);
            return self.read_needed_reviews();
        };
        let dossiers = self.state.stream_rows.iter().filter(|(_, rows)| rows.is_dossier);
        let mut dossiers: Vec<_> = dossiers.map(|(id, it)| (*id, it.coverage, None)).collect();
        rayon::in_place_scope(|scope| {
            for (id, coverage, loaded) in &mut dossiers {
                scope.spawn(move |_| {
                    let current =
                        folder.read(*id).filter(|(header, _)| header.coverage == *coverage);
                    *loaded = current
                        .and_then(|(_, bytes)| SharedDocument::load(DocumentKind::Dossier, &bytes));
                });
            }
            self.open_indexed(unsent);
            self.state.is_first_pass = false;
            self.state.unread.skip_all(self.state.stream_rows.keys().copied());
            self.choose_unread_reviews();
            self.read_skipped(Self::store_documents_if_many)
        })?;
        for (id, dossier) in
            dossiers.into_iter().filter_map(|(stream, _, document)| Some((stream, document?)))
        {
            self.state.views.offer_loaded(id, dossier);
        }
        Ok(())
    }

    /// Opens the envelopes that were skipped, except those of unread reviews. Calls `after_step`
    /// after every few streams.
    pub(super) fn read_skipped(
        &mut self,
        after_step: fn(&mut Self) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let mut due = self.state.unread.take_due();
        if due.is_empty() {
            return Ok(());
        }
        let Some(reader) = self.stream_reader() else {
            self.reads_all = true;
            return self.rebuild_state();
        };
        // Envelopes whose keys are still missing come back below.
        self.state.sealed.retain(|_, waiting| {
            waiting.retain(|it| !it.has_content() || !due.contains(&it.header().stream));
            !waiting.is_empty()
        });
        let source: Arc<dyn DocumentSource> = Arc::<StreamReader>::clone(&reader);
        due.retain(|it| {
            !reader
                .folder
                .read(*it)
                .is_some_and(|(header, _)| self.use_stored(*it, header, &source))
        });

        // Free text comes first, and then one review after the other, so that little is computed
        // again after each step.
        let of_reviews = self.control().reviews.values().flat_map(|it| streams_of(it));
        let documents: Vec<StreamId> = of_reviews.filter(|it| due.remove(it)).collect();
        let streams: Vec<StreamId> = due.into_iter().chain(documents).collect();
        for some in streams.chunks(LANES_AT_ONCE) {
            self.apply_streams(&reader, some)
                .inspect_err(|_| reader.has_failed.store(true, Ordering::Relaxed))?;
            after_step(self)?;
        }
        Ok(())
    }

    /// Stores the documents if more than [`DocumentStorage::max_loaded_edits`] edits were applied
    /// since the last time. Must not be called during a transaction.
    pub(super) fn store_documents_if_many(&mut self) -> Result<(), StoreError> {
        if self.storage.as_ref().is_none_or(|it| self.state.loaded_edits <= it.max_loaded_edits) {
            return Ok(());
        }
        // The snapshot computes the reviews, which then stay cached.
        drop(self.snapshot());
        self.store_documents()
    }

    /// Writes the complete documents that have changed to disk, and frees their memory. One that
    /// can't be written is built from the log when it is needed. Must not be called during a
    /// transaction.
    pub fn store_documents(&mut self) -> Result<(), StoreError> {
        // This notes the envelopes that were stored in this run.
        self.read_log()?;
        self.state.loaded_edits = 0;
        let Some(reader) = self.stream_reader().filter(|_| !self.state.lacks_document()) else {
            return Ok(());
        };
        self.state.views.process_pending();
        let mut stored = Vec::new();
        for (stream, summary, document) in self.state.views.documents_to_store() {
            // If there are more envelopes than were applied, some still wait or can't be decrypted.
            let records =
                self.state.stream_rows.get(&stream).filter(|it| it.rows.len() == summary.envelopes);
            let (Some(records), Ok(nonce)) = (records, self.crypto.random_bytes()) else {
                continue;
            };
            let header = DocumentHeader { coverage: records.coverage, summary };
            if let Err(err) = reader.folder.write(stream, &header, &document.save(), nonce) {
                tracing::info!(%err, "a document could not be stored");
            }
            stored.push((stream, header));
        }
        let source: Arc<dyn DocumentSource> = reader;
        for (stream, header) in stored {
            self.use_stored(stream, header, &source);
        }
        self.state.views.unload_documents();
        Ok(())
    }

    /// Uses a stored document if the log would build the same one. Returns whether it does.
    fn use_stored(
        &mut self,
        stream: StreamId,
        header: DocumentHeader,
        source: &Arc<dyn DocumentSource>,
    ) -> bool {
        let DerivedState { stream_rows, keys, device_logs, views, .. } = &mut self.state;
        stream_rows.get(&stream).is_some_and(|it| it.coverage == header.coverage)
            && header.summary.keys.iter().all(|it| keys.keyring.contains(it))
            && !device_logs.has_waiting_in(stream)
            && views.use_stored(stream, header.summary, source)
    }

    fn document_folder(&self) -> Option<DocumentFolder> {
        Some(DocumentFolder {
            path: self.storage.as_ref()?.folder.clone(),
            key: self.own_identity.local_key(),
        })
    }

    pub(super) fn stream_reader(&self) -> Option<Arc<StreamReader>> {
        Some(Arc::new(StreamReader {
            read_rows: Arc::clone(&self.storage.as_ref()?.read_rows),
            workspace: self.workspace,
            folder: self.document_folder()?,
            keyring: self.state.keys.keyring.clone(),
            rows: self.state.stream_rows.clone(),
            has_failed: Arc::clone(&self.state.has_read_failed),
        }))
    }

    /// Applies the envelopes of `streams` that were skipped.
    fn apply_streams(
        &mut self,
        reader: &StreamReader,
        streams: &[StreamId],
    ) -> Result<(), StoreError> {
        for (envelope, changes) in reader.read_streams(&self.state.views, streams)? {
            let kind = envelope.header().kind;
            match changes {
                Some(changes) => {
                    self.state.pending_edits.extend(changes.into_iter().map(|it| (kind, it)));
                }
                // This opens free text. It keeps other envelopes until their key comes, or reports
                // them.
                None => self.open_envelope(envelope),
            }
        }
        self.process_pending();
        Ok(())
    }
}

/// Returns the dossier and the lanes that `review` is computed from.
fn streams_of(review: &FoldedReview) -> Vec<StreamId> {
    let lanes = review.lanes.keys().map(|member| StreamId::lane(review.id, *member));
    lanes.chain([StreamId::dossier(review.assessment)]).collect()
}
