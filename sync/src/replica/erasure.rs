//! Erasure of content that was destroyed.
//!
//! Once the control history says that an assessment is destroyed, every envelope of its lanes and its board is replaced
//! by a *bare* one without content. It still proves its place in its author's log, so that later envelopes can be read
//! and replicas can compare what they have.
//!
//! **Invariant:** a bare envelope counts as here only while the history says that its content was destroyed. Otherwise
//! it *awaits its content*: this device keeps requesting the complete envelope. A peer can't hide an answer by passing
//! it on without its content.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::ids::{EnvelopeId, StreamId};

use super::{DerivedState, Replica};
use crate::{
    engine::index::IndexEntry,
    envelope::{self, SealedEnvelope},
    store::StoreError,
};

/// Name of a local value that is `[1]` while the log's file may still contain destroyed content.
const WIPE_PENDING: &str = "destroyed-untidy";
/// Name of a local value that is `[1]` while files may be left that only destroyed content referred to.
const FILES_PENDING: &str = "destroyed-files";

/// Envelopes that must lose their content, or have lost it.
#[derive(Debug, Default)]
pub(super) struct ErasureIndex {
    /// Streams whose content is destroyed.
    streams: BTreeSet<StreamId>,
    /// Envelopes that have content which can be destroyed.
    pub(super) complete: BTreeMap<StreamId, BTreeSet<EnvelopeId>>,
    /// Envelopes that are here without their content.
    bare: BTreeMap<EnvelopeId, (StreamId, IndexEntry)>,
    /// Set if the state has to be rebuilt.
    is_stale: bool,
}

impl ErasureIndex {
    /// Returns whether the content of `envelope` is destroyed.
    pub(super) fn is_erased(&self, envelope: &envelope::VerifiedEnvelope) -> bool {
        let header = envelope.header();
        header.kind.may_be_bare() && self.streams.contains(&header.stream)
    }

    /// Returns whether the envelope lacks content that wasn't destroyed.
    pub(super) fn awaits_content(&self, id: &EnvelopeId) -> bool {
        self.bare.get(id).is_some_and(|(stream, _)| !self.streams.contains(stream))
    }

    /// Returns the envelopes that lack content which wasn't destroyed.
    pub(super) fn missing_payloads(&self) -> impl Iterator<Item = EnvelopeId> {
        self.bare.keys().copied().filter(move |it| self.awaits_content(it))
    }

    /// Adds an envelope with its content.
    pub(super) fn add_complete(&mut self, envelope: &envelope::VerifiedEnvelope) {
        let header = envelope.header();
        if !header.kind.may_be_bare() {
            return;
        }
        self.complete.entry(header.stream).or_default().insert(envelope.id());
        // If it was here as a bare envelope, the state is rebuilt, so that its payload is applied too.
        self.is_stale |= self.bare.remove(&envelope.id()).is_some();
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
        let streams = views.control().destroyed_streams();
        if streams == erasures.streams {
            return;
        }
        erasures.is_stale |= !erasures.streams.is_subset(&streams);
        erasures.streams = streams;
        for (stream, entry) in erasures.bare.values() {
            if erasures.streams.contains(stream) && index.insert(*entry) {
                self.new_envelopes.push(entry.id);
            }
        }
    }

    /// Erases content that is to be destroyed. On return it is gone from the log's records. If it can't be wiped from
    /// the log's file now, the next start does.
    pub(super) fn erase_destroyed(&mut self) -> Result<(), StoreError> {
        if std::mem::take(&mut self.state.erasures.is_stale) {
            self.rebuild_state()?;
        }
        let ErasureIndex { streams, complete, .. } = &self.state.erasures;
        let destroyed = streams.iter().filter_map(|it| complete.get(it));
        let ids: Vec<EnvelopeId> = destroyed.flatten().copied().collect();
        if ids.is_empty() {
            return Ok(());
        }
        // If this fails, the ids stay in `complete`, and the next call tries again.
        self.erase_payloads(&ids)?;
        self.rebuild_state()?;
        self.wipe_erased()
    }

    /// Replaces envelopes by bare ones.
    fn erase_payloads(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError> {
        let mut bare = Vec::with_capacity(ids.len());
        for id in ids {
            let Some(record) = self.store.read_record(*id)? else { continue };
            match SealedEnvelope::parse(&record).and_then(|it| it.verify(self.workspace)) {
                Ok(envelope) => bare.push(envelope.without_payload()),
                Err(err) => tracing::warn!(?err, id = %id.short(), "not destroyed"),
            }
        }
        self.store.begin()?;
        let mut done = self.store.replace_envelopes(&bare);
        for key in [WIPE_PENDING, FILES_PENDING] {
            done = done.and_then(|()| self.store.set_local_value(key, &[1]));
        }
        match done {
            Ok(()) => self.store.commit(),
            Err(err) => {
                self.store.rollback()?;
                Err(err)
            }
        }
    }

    /// Wipes destroyed content from the log's file, which is written again as a whole. While another process reads the
    /// log, that has to wait until the next start.
    pub(super) fn wipe_erased(&mut self) -> Result<(), StoreError> {
        if self.store.read_local_value(WIPE_PENDING)?.is_none_or(|it| it != [1]) {
            return Ok(());
        }
        match self.store.wipe_replaced() {
            Ok(()) => self.store.set_local_value(WIPE_PENDING, &[0]),
            Err(err) => {
                tracing::info!(%err, "destroyed content is wiped from the file later");
                Ok(())
            }
        }
    }

    /// Returns the envelopes that lack content which wasn't destroyed.
    pub fn missing_payloads(&self) -> impl Iterator<Item = EnvelopeId> {
        self.state.erasures.missing_payloads()
    }

    /// Returns whether files may be left that only destroyed content referred to.
    pub fn has_unreferenced_files(&mut self) -> Result<bool, StoreError> {
        Ok(self.store.read_local_value(FILES_PENDING)?.is_some_and(|it| it == [1]))
    }

    /// Notes that no such files are left.
    pub fn note_files_deleted(&mut self) -> Result<(), StoreError> {
        self.store.set_local_value(FILES_PENDING, &[0])
    }
}
