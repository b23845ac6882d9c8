//! Documents that are on disk in Automerge's format, and in memory only while they are needed.
//!
//! Only a *complete* document is stored: every change that arrived for it was applied, and none had
//! expired.
//!
//! **Invariant:** a stored document equals the one that its changes build. If it can't be loaded,
//! they build it again.

use std::{
    borrow::Cow,
    collections::BTreeSet,
    sync::{Arc, OnceLock},
};

use muster_base::ids::{DeviceId, EditId, KeyId, StreamId};
use serde::{Deserialize, Serialize};

use super::{DocumentChange, DocumentStore, DocumentStream, UnknownEntries};
use crate::{
    document::{DocumentKind, SharedDocument},
    snapshot::views::WorkspaceViews,
};

/// The disk of a device.
pub trait DocumentSource: Send + Sync {
    /// Loads a stored document; `None` if it is missing or damaged.
    fn load_document(&self, stream: StreamId, kind: DocumentKind) -> Option<SharedDocument>;

    /// Reads the changes of a stored document from the log.
    fn read_changes(&self, stream: StreamId) -> Vec<DocumentChange>;
}

/// The facts about a complete document that are needed without loading it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DocumentSummary {
    /// The latest edits, sorted.
    pub(super) heads: Vec<EditId>,
    /// Devices that wrote the changes.
    pub(super) devices: BTreeSet<DeviceId>,
    /// Hash of the rights of `devices`.
    rights: [u8; 32],
    /// Keys that sealed the changes.
    pub keys: BTreeSet<KeyId>,
    /// Number of envelopes that carried them.
    pub envelopes: usize,
    pub(super) unknown_entries: UnknownEntries,
}

pub(super) struct StoredDocument {
    pub(super) summary: DocumentSummary,
    source: Arc<dyn DocumentSource>,
    /// The counters of the [`DocumentStream`] that it replaces, so that caches stay valid.
    pub(super) revision: u64,
    pub(super) generation: u64,
    /// It may lack its changes, which readers of the document don't need.
    stream: OnceLock<Box<DocumentStream>>,
    changes: OnceLock<Vec<DocumentChange>>,
}

impl StoredDocument {
    fn new(summary: DocumentSummary, source: &Arc<dyn DocumentSource>) -> Self {
        let source = Arc::clone(source);
        let stream = OnceLock::new();
        let changes = OnceLock::new();
        Self { summary, source, revision: 0, generation: 0, stream, changes }
    }

    pub(super) fn changes(&self, id: StreamId) -> &[DocumentChange] {
        self.changes.get_or_init(|| self.source.read_changes(id))
    }

    fn new_stream(&self, document: Option<SharedDocument>) -> Box<DocumentStream> {
        let Self { revision, generation, .. } = *self;
        let unknown_entries = self.summary.unknown_entries.clone();
        Box::new(DocumentStream {
            unknown_entries,
            document,
            revision,
            generation,
            ..DocumentStream::default()
        })
    }
}

impl DocumentStore {
    /// Returns a lane or dossier. Only [`Self::changes_of`] has all its changes.
    pub(super) fn stream(&self, id: StreamId) -> Option<&DocumentStream> {
        let Some(stored) = self.stored.get(&id) else { return self.streams.get(&id) };
        Some(stored.stream.get_or_init(|| {
            let mut stream = stored.new_stream(self.load_document(id, stored));
            if stream.document.is_none() {
                for change in stored.changes(id) {
                    stream.add_change(change.clone());
                }
                stream.apply_pending(id, &self.authority);
            }
            stream
        }))
    }

    /// Loads the document `id` if it is stored, and moves it to `streams`, so that it can change.
    pub(in super::super) fn load_stream(&mut self, id: StreamId) {
        self.stream(id);
        if let Some(mut stored) = self.stored.remove(&id)
            && let Some(mut stream) = stored.stream.take()
        {
            stream.changes = stored.changes(id).iter().map(|it| (it.id(), it.clone())).collect();
            self.streams.insert(id, *stream);
        }
    }

    /// Takes over the document `id` from `other`, which has the same control history. It is built
    /// or loaded later.
    pub(in super::super) fn copy_from(&mut self, other: &Self, id: StreamId) {
        if let Some(stored) = other.stored.get(&id) {
            self.stored.insert(id, StoredDocument::new(stored.summary.clone(), &stored.source));
        } else {
            for change in other.changes_of(id) {
                self.streams.entry(id).or_default().add_change(change.clone());
            }
        }
    }

    fn load_document(&self, id: StreamId, stored: &StoredDocument) -> Option<SharedDocument> {
        let document = stored.source.load_document(id, self.authority.target(id)?.kind())?;
        // Another process may have stored a later state.
        (document.heads() == stored.summary.heads).then_some(document)
    }

    /// Returns a document for one reading. A stored one doesn't stay in memory, and the log isn't
    /// read.
    pub(in super::super) fn read_document(&self, id: StreamId) -> Option<Cow<'_, SharedDocument>> {
        let unloaded = self.stored.get(&id).filter(|it| it.stream.get().is_none());
        match unloaded.and_then(|it| self.load_document(id, it)) {
            Some(document) => Some(Cow::Owned(document)),
            None => self.document(id).map(Cow::Borrowed),
        }
    }
}

impl WorkspaceViews {
    /// Returns the complete documents that have changed since they were stored.
    pub fn documents_to_store(&self) -> Vec<(StreamId, DocumentSummary, &SharedDocument)> {
        let mut found = Vec::new();
        for (id, stream) in self.documents.streams.iter().filter(|(_, it)| it.is_complete()) {
            let Some(document) = stream.written_document() else { continue };
            // An unsent edit has no key.
            let Some(keys) = stream.changes.values().map(|it| it.sealing_key).collect() else {
                continue;
            };
            let devices = stream.changes.values().map(|it| it.author).collect();
            let rights = self.documents.authority.hash_rights(&devices);
            let envelopes = stream.changes.keys().filter(|(_, position)| *position == 0).count();
            found.push((
                *id,
                DocumentSummary {
                    heads: document.heads(),
                    devices,
                    rights,
                    keys,
                    envelopes,
                    unknown_entries: stream.unknown_entries.clone(),
                },
                document,
            ));
        }
        found
    }

    /// Lets `source` supply the document `id` in place of the sealed changes in memory. Returns
    /// `false`, and changes nothing, if it was built under other rights than the current ones.
    pub fn use_stored(
        &mut self,
        id: StreamId,
        summary: DocumentSummary,
        source: &Arc<dyn DocumentSource>,
    ) -> bool {
        self.process_pending();
        let documents = &mut self.documents;
        if !documents.authority.accepts_keys(id, &summary.keys)
            || documents.authority.hash_rights(&summary.devices) != summary.rights
        {
            return false;
        }
        let revision = documents.revision(id);
        let generation = documents.generation(id);
        let replaced = documents.streams.remove(&id).unwrap_or_default().changes.into_values();
        documents.stored.insert(
            id,
            StoredDocument { revision, generation, ..StoredDocument::new(summary, source) },
        );
        documents.add_changes(replaced.filter(|it| it.sealing_key.is_none()).collect());
        true
    }

    /// Spares loading the stored document `id`, if `document` is that one.
    pub fn offer_loaded(&self, id: StreamId, document: SharedDocument) {
        if let Some(stored) = self.documents.stored.get(&id)
            && stored.summary.heads == document.heads()
        {
            stored.stream.get_or_init(|| stored.new_stream(Some(document)));
        }
    }

    /// Frees the stored documents that were loaded and are unchanged.
    pub fn unload_documents(&mut self) {
        for stored in self.documents.stored.values_mut() {
            (stored.stream, stored.changes) = Default::default();
        }
    }

    /// Lets `past` use the stored document `id` if it has exactly `heads`. Returns whether it does.
    pub(in super::super) fn share_stored(
        &self,
        past: &mut Self,
        id: StreamId,
        heads: &BTreeSet<EditId>,
    ) -> bool {
        self.documents.stored.get(&id).is_some_and(|it| {
            heads.iter().eq(&it.summary.heads)
                && past.use_stored(id, it.summary.clone(), &it.source)
        })
    }
}
