//! Erasure of content that was destroyed.
//!
//! Once the control history says that an assessment is destroyed, every envelope of its lanes and its board is replaced
//! by a *bare* one without content. It still proves its place in its author's log, so that later envelopes can be read
//! and replicas can compare what they have.
//!
//! The same happens to words that were withdrawn, and to all words of an erased member. The order of another device
//! only hides its content at first; [`delay`] says when it becomes *due*.
//!
//! Removal from disk has two steps: *erasing* replaces the records, and *wiping* rewrites the database file, so that no
//! remains of the old records are left in it.
//!
//! **Invariant:** a bare envelope counts as received only while the history says that its content was destroyed.
//! Otherwise it *awaits its content*: this device keeps requesting the complete envelope. So a peer can't hide an
//! answer by passing it on without its content.

mod delay;

use std::collections::{BTreeMap, BTreeSet};

use muster_model::ids::{EnvelopeId, FileId, StreamId};

use self::delay::Decision;
pub use self::delay::PendingErasure;
use super::{DerivedState, PAGE, Replica};
use crate::{
    encoding::decode_exact,
    engine::index::IndexEntry,
    envelope::{EnvelopeKind, VerifiedEnvelope},
    store::StoreError,
};

/// Name of a local value that is `[1]` while the log's file may still contain destroyed content.
const WIPE_PENDING: &str = "destroyed-untidy";
/// Name of a local value that is `[1]` while files may be left that only destroyed content referred to.
const FILES_PENDING: &str = "destroyed-files";

/// Name of a local value that lists the files which erased words referred to. An old bundle may bring them again.
const ERASED_FILES: &str = "erased-files";

/// Content that one or more orders erase.
#[derive(Debug, Clone, Default)]
pub(crate) struct ErasedContent {
    pub(crate) streams: BTreeSet<StreamId>,
    /// Single envelopes of words, each with a stream. One counts only if it is in that stream.
    withdrawn: BTreeSet<(EnvelopeId, StreamId)>,
}

impl ErasedContent {
    fn add(&mut self, other: &Self) {
        self.streams.extend(&other.streams);
        self.withdrawn.extend(&other.withdrawn);
    }

    fn covers(&self, envelope: EnvelopeId, stream: StreamId) -> bool {
        self.streams.contains(&stream) || self.withdrawn.contains(&(envelope, stream))
    }
}

/// Tracks which envelopes of lanes and boards still have their content, and which streams are destroyed.
#[derive(Debug, Default)]
pub(super) struct ErasureIndex {
    /// Content of all orders. It is hidden, and leaves this device only bare.
    ordered: ErasedContent,
    /// The part of `ordered` that this device erases from its own disk.
    due: ErasedContent,
    /// Orders to which the user hasn't agreed, each with the content that no agreed order covers.
    unconfirmed: BTreeMap<EnvelopeId, ErasedContent>,
    /// The stored decisions, as they were last read.
    decisions: BTreeMap<EnvelopeId, Decision>,

    /// Number of operations from which `ordered`, `due` and `unconfirmed` were computed.
    operations: usize,
    /// Streams with an envelope that is stored with its content.
    pub(super) with_payload: BTreeSet<StreamId>,
    /// Envelopes that are here with their content and could lose it, with their streams.
    complete: BTreeMap<EnvelopeId, StreamId>,
    /// Envelopes that are here without their content.
    bare: BTreeMap<EnvelopeId, (StreamId, IndexEntry)>,
    /// Set if the replica's derived state is wrong and must be rebuilt: a bare envelope got its content, or a
    /// destruction lost its effect.
    needs_rebuild: bool,
}

impl ErasureIndex {
    /// Returns whether the content of `envelope` is destroyed.
    pub(super) fn is_erased(&self, envelope: &VerifiedEnvelope) -> bool {
        let header = envelope.header();
        header.kind.may_be_bare() && self.covers(envelope.id(), header.stream)
    }

    /// Returns whether the history orders the erasure of `envelope`, which is in `stream`.
    fn covers(&self, envelope: EnvelopeId, stream: StreamId) -> bool {
        self.ordered.covers(envelope, stream)
    }

    /// Returns whether this device must not store the content of `envelope`.
    pub(super) fn is_due(&self, envelope: &VerifiedEnvelope) -> bool {
        let header = envelope.header();
        header.kind.may_be_bare() && self.due.covers(envelope.id(), header.stream)
    }

    pub(super) fn is_destroyed(&self, stream: &StreamId) -> bool {
        self.due.streams.contains(stream)
    }

    /// Returns whether the envelope lacks content that wasn't destroyed.
    pub(super) fn awaits_content(&self, id: &EnvelopeId) -> bool {
        self.bare.get(id).is_some_and(|(stream, _)| !self.covers(*id, *stream))
    }

    /// Returns whether the envelope still has content that an order covers.
    pub(super) fn is_hidden(&self, id: &EnvelopeId) -> bool {
        self.complete.get(id).is_some_and(|stream| self.covers(*id, *stream))
    }

    /// Returns whether the envelope is here without its content.
    pub(super) fn is_bare(&self, id: &EnvelopeId) -> bool {
        self.bare.contains_key(id)
    }

    /// Returns the envelopes that lack content which wasn't destroyed.
    pub(super) fn missing_payloads(&self) -> impl Iterator<Item = EnvelopeId> {
        self.bare.keys().copied().filter(move |it| self.awaits_content(it))
    }

    /// Adds an envelope with its content.
    pub(super) fn add_complete(&mut self, envelope: &VerifiedEnvelope) {
        let header = envelope.header();
        if !header.kind.may_be_bare() {
            return;
        }
        self.complete.insert(envelope.id(), header.stream);
        self.with_payload.insert(header.stream);
        // If it was here as a bare envelope, the state is rebuilt, so that its payload is applied too.
        self.needs_rebuild |= self.bare.remove(&envelope.id()).is_some();
    }

    /// Adds an envelope without its content. Returns whether it was new.
    pub(super) fn add_bare(&mut self, stream: StreamId, entry: IndexEntry) -> bool {
        self.bare.insert(entry.id, (stream, entry)).is_none()
    }
}

impl Replica {
    /// Updates the list of destroyed content from the control history. Bare envelopes of such content count as
    /// complete.
    pub(super) fn update_erasures(&mut self) {
        let DerivedState { index, erasures, views, .. } = &mut self.state;
        if std::mem::replace(&mut erasures.operations, views.operation_count())
            == views.operation_count()
        {
            return;
        }
        let before = std::mem::take(&mut erasures.ordered);
        erasures.sort_orders(views.control());
        // After an order became void or was cancelled, its bare envelopes await their content again.
        erasures.needs_rebuild |= !before.streams.is_subset(&erasures.ordered.streams)
            || !before.withdrawn.is_subset(&erasures.ordered.withdrawn);
        for (stream, entry) in erasures.bare.values() {
            if erasures.covers(entry.id, *stream) && index.insert(*entry) {
                self.new_envelopes.push(entry.id);
            }
        }
    }

    /// Replaces the envelopes of destroyed streams by bare ones, and wipes the log's file. If wiping isn't possible
    /// now, the next start does it. Also performs a pending rebuild of the state.
    pub(super) fn erase_destroyed(&mut self) -> Result<(), StoreError> {
        if std::mem::take(&mut self.state.erasures.needs_rebuild) {
            self.rebuild_state()?;
        }
        self.read_erasure_decisions()?;
        if !self.stores_any_of(&self.state.erasures.due) {
            return Ok(());
        }
        // If this fails, the streams stay in `with_payload`, and the next call tries again.
        self.erase_payloads()?;
        self.rebuild_with(Self::read_log_in_two_passes).or_else(|_err| self.rebuild_state())?;
        self.wipe_erased()
    }

    /// Returns whether the log has any of `content`.
    fn stores_any_of(&self, content: &ErasedContent) -> bool {
        let DerivedState { erasures, unsent, .. } = &self.state;
        content
            .streams
            .iter()
            .any(|it| erasures.with_payload.contains(it) || unsent.has_stream(*it))
            || content
                .withdrawn
                .iter()
                .any(|(id, stream)| erasures.complete.get(id) == Some(stream))
    }

    /// Searches the log for envelopes with destroyed content, and replaces them by bare ones. Deletes unsent edits
    /// with such content.
    fn erase_payloads(&mut self) -> Result<(), StoreError> {
        let mut files = self.files_of_erased_words()?;
        let (key, erasures) = (self.identity.local_key(), &self.state.erasures);
        let texts = self.state.views.received_texts();
        let erased = texts.filter(|(envelope, it)| erasures.due.covers(*envelope, it.stream.id()));
        files.extend(erased.flat_map(|(_, it)| it.files()));
        let files = postcard::to_stdvec(&files).unwrap_or_default();
        let unsent = self.state.unsent.ids_in(|it| erasures.is_destroyed(it));
        let mut bare = Vec::new();
        let mut page = self.store.records_after(0, PAGE)?;
        while let Some(last) = page.last() {
            let envelopes = page.iter().filter_map(|it| it.verify(self.workspace, &key).ok());
            let destroyed = envelopes.filter(|it| erasures.is_due(it) && !it.is_bare());
            bare.extend(destroyed.map(|it| it.without_payload()));
            page = self.store.records_after(last.row, PAGE)?;
        }
        self.store.begin()?;
        let mut done = self.store.replace_envelopes(&bare);
        done = done.and_then(|()| self.store.remove_unsent(&unsent));
        done = done.and_then(|()| self.store.set_local_value(WIPE_PENDING, &[1]));
        done = done.and_then(|()| self.store.set_local_value(ERASED_FILES, &files));
        let has_documents =
            !unsent.is_empty() || bare.iter().any(|it| it.header().kind != EnvelopeKind::Words);
        if has_documents && !self.control().destroyed.is_empty() {
            done = done.and_then(|()| self.store.set_local_value(FILES_PENDING, &[1]));
        }
        match done {
            Ok(()) => self.store.commit(),
            Err(err) => {
                self.store.rollback()?;
                Err(err)
            }
        }
    }

    /// Rewrites the log's file if it may still hold remains of erased content. That fails while another process reads
    /// the log, and is then left to [`Self::finish_erasure`].
    pub(super) fn wipe_erased(&mut self) -> Result<(), StoreError> {
        if !self.is_wipe_pending()? {
            return Ok(());
        }
        match self.remove_destroyed_documents().and_then(|()| self.store.wipe_replaced()) {
            Ok(()) => self.store.set_local_value(WIPE_PENDING, &[0]),
            Err(err) => {
                tracing::info!(%err, "destroyed content is wiped from the file later");
                Ok(())
            }
        }
    }

    fn is_wipe_pending(&mut self) -> Result<bool, StoreError> {
        Ok(self.store.read_local_value(WIPE_PENDING)?.is_some_and(|it| it == [1]))
    }

    /// Erases and wipes the content that earlier attempts have left. Fails if the log's file may still hold any.
    pub fn finish_erasure(&mut self) -> Result<(), StoreError> {
        self.erase_destroyed()?;
        if self.is_wipe_pending()? {
            self.remove_destroyed_documents()?;
            self.store.wipe_replaced()?;
            self.store.set_local_value(WIPE_PENDING, &[0])?;
        }
        Ok(())
    }

    /// Returns the envelopes that lack content which wasn't destroyed.
    pub fn missing_payloads(&self) -> impl Iterator<Item = EnvelopeId> {
        self.state.erasures.missing_payloads()
    }

    /// Returns the envelopes that lack their content because the history orders that.
    pub fn erased_envelopes(&self) -> impl Iterator<Item = EnvelopeId> {
        self.state
            .erasures
            .bare
            .keys()
            .copied()
            .filter(|it| !self.state.erasures.awaits_content(it))
    }

    /// Returns whether content was erased whose attached files haven't been deleted yet.
    pub fn has_unreferenced_files(&mut self) -> Result<bool, StoreError> {
        // No answer refers to the files of hidden content either, and those have to stay.
        let hides_content =
            self.state.erasures.unconfirmed.values().any(|it| self.stores_any_of(it));
        Ok(!hides_content
            && self.store.read_local_value(FILES_PENDING)?.is_some_and(|it| it == [1]))
    }

    /// Returns the attached files of erased words.
    pub fn files_of_erased_words(&mut self) -> Result<BTreeSet<FileId>, StoreError> {
        Ok(self
            .store
            .read_local_value(ERASED_FILES)?
            .and_then(|it| decode_exact(&it))
            .unwrap_or_default())
    }

    /// Returns the content of all orders to destroy or erase.
    pub(crate) fn erased_content(&self) -> &ErasedContent {
        &self.state.erasures.ordered
    }

    /// Returns the single envelopes that `content` withdraws, as far as they are here.
    pub(crate) fn withdrawn_envelopes(
        &self,
        content: &ErasedContent,
    ) -> impl Iterator<Item = EnvelopeId> {
        let ErasureIndex { complete, bare, .. } = &self.state.erasures;
        let known = content.withdrawn.iter().filter(|(id, stream)| {
            complete.get(id) == Some(stream) || bare.get(id).is_some_and(|(it, _)| it == stream)
        });
        known.map(|(id, _)| *id)
    }

    /// Notes that the attached files of erased content have been deleted.
    pub fn note_files_deleted(&mut self) -> Result<(), StoreError> {
        self.store.set_local_value(FILES_PENDING, &[0])
    }
}
