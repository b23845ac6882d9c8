//! Erasure of free text.
//!
//! Once the control history orders it, an envelope of free text is replaced by a *bare* one without
//! content. It still proves its place in its author's log, so that later envelopes can be read and
//! replicas can compare what they have. Only [`backups`] wait for the user.
//!
//! Removal from disk has two steps: *erasing* replaces the records, and *wiping* rewrites the
//! database file, so that no remains of the old records are left in it.
//!
//! **Invariant:** a bare envelope counts as received only while the history says that its content
//! was erased. Otherwise it *awaits its content*: this device keeps requesting the complete
//! envelope. So a peer can't hide a note by passing it on without its content, and the free text of
//! an order that turns out void comes back.

mod backups;
mod replaced;

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, FileId, MemberId, StreamId},
};
use muster_model::control::{
    fold::{ControlState, ErasureOrder, WithdrawnTexts},
    op::Role,
};
use serde::de::DeserializeOwned;

use super::{DerivedState, PAGE, Replica};
use crate::{
    format::{
        encoding::decode_exact,
        envelope::{EnvelopeHeader, SealedEnvelope, VerifiedEnvelope},
        index::IndexEntry,
    },
    store::StoreError,
};

/// Name of a local value that is `[1]` while the log's file may still contain erased content.
pub(super) const WIPE_PENDING: &str = "wipe-pending";

/// Name of a local value that lists the files which erased free text referred to. An old bundle may
/// bring them again.
const ERASED_FILES: &str = "erased-files";
/// Name of a local value that lists those of them which were erased while their author's log had a
/// gap, with that author.
const OVERTAKEN_FILES: &str = "overtaken-files";

/// Content that one or more orders erase.
#[derive(Debug, Clone, Default)]
pub(crate) struct ErasedContent {
    pub(crate) streams: BTreeSet<StreamId>,
    withdrawn: WithdrawnTexts,
}

impl ErasedContent {
    fn of_order(control: &ControlState, order: &ErasureOrder) -> Self {
        match order {
            ErasureOrder::Member(id) => {
                Self { streams: control.free_text_streams(*id).collect(), ..Self::default() }
            }
            ErasureOrder::Texts(texts) => Self { withdrawn: texts.clone(), ..Self::default() },
        }
    }

    fn add(&mut self, other: &Self) {
        self.streams.extend(&other.streams);
        self.withdrawn.add(&other.withdrawn);
    }

    fn includes(&self, other: &Self) -> bool {
        other.streams.is_subset(&self.streams) && other.withdrawn.is_subset(&self.withdrawn)
    }

    fn covers(&self, text: &IndexedText) -> bool {
        self.streams.contains(&text.stream)
            || self.withdrawn.contains(text.entry.id, text.entry.author)
    }
}

/// An envelope of free text.
#[derive(Debug, Clone, Copy)]
struct IndexedText {
    stream: StreamId,
    entry: IndexEntry,
}

impl IndexedText {
    fn of(envelope: &VerifiedEnvelope) -> Self {
        let EnvelopeHeader { author, seq, stream, .. } = *envelope.header();
        Self { stream, entry: IndexEntry { id: envelope.id(), author, seq, is_control: false } }
    }
}

/// Tracks which envelopes of free text still have their content, and which have to lose it.
#[derive(Debug, Default)]
pub(super) struct ErasureIndex {
    /// Content of all orders.
    ordered: ErasedContent,
    /// Orders to which the user has agreed for their backups, and texts that need no consent, as
    /// they were last read.
    confirmed: BTreeSet<EnvelopeId>,
    /// Number of operations from which `ordered` was computed.
    operations: usize,
    /// Numbers and ids of the envelopes that are here with their content. They are most of a log,
    /// so they take little room.
    complete: BTreeMap<(StreamId, DeviceId), Vec<(u32, EnvelopeId)>>,
    /// Those of them that an order covers.
    hidden: BTreeMap<EnvelopeId, IndexedText>,
    /// Envelopes that are here without their content.
    bare: BTreeMap<EnvelopeId, IndexedText>,
    /// Set if the replica's derived state is wrong and must be rebuilt: a bare envelope got its
    /// content, or an order lost its effect.
    needs_rebuild: bool,
}

impl ErasureIndex {
    /// Returns whether the content of `envelope` is erased.
    pub(super) fn is_erased(&self, envelope: &VerifiedEnvelope) -> bool {
        envelope.header().kind.may_be_bare() && self.ordered.covers(&IndexedText::of(envelope))
    }

    pub(super) fn erases_stream(&self, stream: &StreamId) -> bool {
        self.ordered.streams.contains(stream)
    }

    fn complete_texts(&self) -> impl Iterator<Item = IndexedText> {
        self.complete.iter().flat_map(|(&(stream, author), envelopes)| {
            let entries = envelopes.iter().map(move |&(seq, id)| IndexEntry {
                id,
                author,
                seq,
                is_control: false,
            });
            entries.map(move |entry| IndexedText { stream, entry })
        })
    }

    /// Returns an envelope that has lost its content, or has to.
    fn find(&self, id: &EnvelopeId) -> Option<&IndexedText> {
        self.hidden.get(id).or_else(|| self.bare.get(id))
    }

    /// Returns the envelopes in `streams` that aren't erased, even if this device can't read them.
    pub(super) fn remaining_in(&self, streams: &BTreeSet<StreamId>) -> Vec<EnvelopeId> {
        let all = self.complete_texts().chain(self.bare.values().copied());
        all.filter(|it| streams.contains(&it.stream) && !self.ordered.covers(it))
            .map(|it| it.entry.id)
            .collect()
    }

    /// Returns whether the envelope lacks content that wasn't erased.
    pub(super) fn awaits_content(&self, id: &EnvelopeId) -> bool {
        self.bare.get(id).is_some_and(|it| !self.ordered.covers(it))
    }

    /// Returns whether the envelope still has content that an order covers.
    pub(super) fn is_hidden(&self, id: &EnvelopeId) -> bool {
        self.hidden.contains_key(id)
    }

    /// Returns whether the envelope is here without its content.
    pub(super) fn is_bare(&self, id: &EnvelopeId) -> bool {
        self.bare.contains_key(id)
    }

    /// Returns the envelopes that lack content which wasn't erased.
    pub(super) fn missing_payloads(&self) -> impl Iterator<Item = EnvelopeId> {
        self.bare.keys().copied().filter(move |it| self.awaits_content(it))
    }

    /// Adds an envelope with its content.
    pub(super) fn add_complete(&mut self, envelope: &VerifiedEnvelope) {
        let header = envelope.header();
        if !header.kind.may_be_bare() {
            return;
        }
        self.complete
            .entry((header.stream, header.author))
            .or_default()
            .push((header.seq, envelope.id()));
        if self.is_erased(envelope) {
            self.hidden.insert(envelope.id(), IndexedText::of(envelope));
        }
        // If it was here as a bare envelope, the state is rebuilt, so that its payload is applied
        // too.
        self.needs_rebuild |= self.bare.remove(&envelope.id()).is_some();
    }

    /// Adds an envelope without its content. Returns whether it was new.
    pub(super) fn add_bare(&mut self, stream: StreamId, entry: IndexEntry) -> bool {
        self.bare.insert(entry.id, IndexedText { stream, entry }).is_none()
    }
}

impl Replica {
    /// Updates the list of erased content from the control history. Bare envelopes of such content
    /// count as complete.
    pub(super) fn update_erasures(&mut self) {
        let DerivedState { index, erasures, views, .. } = &mut self.state;
        if std::mem::replace(&mut erasures.operations, views.operation_count())
            == views.operation_count()
        {
            return;
        }
        let before = std::mem::take(&mut erasures.ordered);
        for order in views.control().erasure_orders.values() {
            erasures.ordered.add(&ErasedContent::of_order(views.control(), order));
        }
        // The notes in a refused reply stay on their author's device only.
        for device in
            views.control().refused_devices().filter(|it| *it != self.own_identity.device_id())
        {
            erasures
                .ordered
                .streams
                .extend(views.control().free_text_streams(MemberId::of_first_device(device)));
        }
        // After an order became void, its bare envelopes await their content again.
        erasures.needs_rebuild |= !erasures.ordered.includes(&before);
        if erasures.needs_rebuild || !before.includes(&erasures.ordered) {
            let covered = erasures.complete_texts().filter(|it| erasures.ordered.covers(it));
            erasures.hidden = covered.map(|it| (it.entry.id, it)).collect();
        }
        for text in erasures.bare.values() {
            if erasures.ordered.covers(text) && index.insert(text.entry) {
                self.new_envelopes.push(text.entry.id);
            }
        }
    }

    /// Replaces the envelopes that orders cover by bare ones, and wipes the log's file. If wiping
    /// isn't possible now, the next start does it. Also performs a pending rebuild of the state.
    pub(super) fn erase_ordered(&mut self) -> Result<(), StoreError> {
        if std::mem::take(&mut self.state.erasures.needs_rebuild) {
            self.rebuild_state()?;
        }
        self.read_confirmed_erasures()?;
        if !self.has_content_to_erase() {
            return Ok(());
        }
        // If this fails, the envelopes stay in `hidden`, and the next call tries again.
        self.erase_payloads()?;
        self.rebuild_with(Self::read_log_in_two_passes).or_else(|_err| self.rebuild_state())?;
        self.wipe_erased()
    }

    fn has_content_to_erase(&self) -> bool {
        let DerivedState { erasures, unsent, .. } = &self.state;
        !erasures.hidden.is_empty()
            || !self.erased_drafts().is_empty()
            || erasures.ordered.streams.iter().any(|it| unsent.has_stream(*it))
    }

    /// Searches the log for envelopes with erased content, and replaces them by bare ones. Deletes
    /// unsent edits and drafts with such content.
    fn erase_payloads(&mut self) -> Result<(), StoreError> {
        self.read_all_reviews()?;
        let mut files: BTreeSet<FileId> = self.read_set(ERASED_FILES)?;
        let mut overtaken = self.read_set(OVERTAKEN_FILES)?;
        // Erased text can't be read, so this is the last moment to tell whether it counts.
        let without_consent = self.texts_without_need_of_consent();
        let key = self.identity.local_key();
        let erasures = &self.state.erasures;
        let (erased, kept): (Vec<_>, Vec<_>) =
            self.state.views.received_texts().partition(|(id, it)| {
                erasures.is_hidden(id) || erasures.erases_stream(&it.stream.id())
            });
        // Another version of the same evidence may count in an earlier finish, or be a late answer
        // that can still count.
        let still_named: BTreeSet<_> = kept
            .iter()
            .flat_map(|(_, text)| {
                text.files().into_iter().map(|it| (text.stream, &text.subject, it))
            })
            .collect();
        for (id, text) in erased {
            let mut named = text.files();
            named.retain(|it| !still_named.contains(&(text.stream, &text.subject, *it)));
            files.extend(&named);
            if let Some(author) = erasures.find(&id).map(|it| it.entry.author)
                && self.awaits_answers_of(author)
            {
                overtaken.extend(named.into_iter().map(|it| (author, it)));
            }
        }
        let overtaken = to_postcard(&overtaken);
        let files = to_postcard(&files);
        let mut unsent = self.state.unsent.ids_in(|it| erasures.erases_stream(it));
        unsent.extend(self.erased_drafts());
        let mut bare = Vec::new();
        let mut page = self.store.records_after(0, PAGE)?;
        while let Some(last) = page.last() {
            let envelopes = page.iter().filter_map(|it| it.verify(self.workspace, &key).ok());
            let erased = envelopes.filter(|it| erasures.is_erased(it) && !it.is_bare());
            bare.extend(erased.map(|it| it.without_payload()));
            page = self.store.records_after(last.row, PAGE)?;
        }
        self.store.begin()?;
        let mut done = self.store.replace_envelopes(&bare);
        done = done.and_then(|()| self.store.remove_unsent(&unsent));
        done = done.and_then(|()| self.note_confirmed(&without_consent));
        done = done.and_then(|()| self.store.set_local_value(WIPE_PENDING, &[1]));
        done = done.and_then(|()| self.store.set_local_value(ERASED_FILES, &files));
        done = done.and_then(|()| self.store.set_local_value(OVERTAKEN_FILES, &overtaken));
        match done {
            Ok(()) => self.store.commit(),
            Err(err) => {
                self.store.rollback()?;
                Err(err)
            }
        }
    }

    /// Rewrites the log's file if it may still hold remains of erased content. That fails while
    /// another process reads the log, and is then left to [`Self::finish_erasure`].
    pub(super) fn wipe_erased(&mut self) -> Result<(), StoreError> {
        if !self.is_wipe_pending()? {
            return Ok(());
        }
        match self.store.wipe_replaced() {
            Ok(()) => self.store.set_local_value(WIPE_PENDING, &[0]),
            Err(err) => {
                tracing::info!(%err, "erased content is wiped from the file later");
                Ok(())
            }
        }
    }

    fn is_wipe_pending(&mut self) -> Result<bool, StoreError> {
        Ok(self.store.read_local_value(WIPE_PENDING)?.is_some_and(|it| it == [1]))
    }

    /// Erases and wipes the content that earlier attempts have left. Fails if the log's file may
    /// still hold any.
    pub fn finish_erasure(&mut self) -> Result<(), StoreError> {
        self.erase_ordered()?;
        if self.is_wipe_pending()? {
            self.store.wipe_replaced()?;
            self.store.set_local_value(WIPE_PENDING, &[0])?;
        }
        Ok(())
    }

    /// Returns the envelopes that lack content which wasn't erased.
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

    /// Returns the attached files of erased free text.
    ///
    /// A respondent's order can overtake the text that replaces the erased one and names the same
    /// files. Those wait for it.
    pub fn files_of_erased_text(&mut self) -> Result<BTreeSet<FileId>, StoreError> {
        let mut files = self.read_set(ERASED_FILES)?;
        for (author, file) in self.read_set(OVERTAKEN_FILES)? {
            if self.awaits_answers_of(author) {
                files.remove(&file);
            }
        }
        Ok(files)
    }

    /// Returns the attached files that any version of a readable text names. Unread reviews are
    /// left out.
    pub(crate) fn files_of_readable_text(&self) -> BTreeSet<FileId> {
        self.state.views.received_texts().flat_map(|(_, text)| text.files()).collect()
    }

    fn awaits_answers_of(&self, device: DeviceId) -> bool {
        self.control().role_of(&device) == Some(Role::Respondent)
            && self.state.device_logs.has_gap(device)
    }

    fn read_set<T: Ord + DeserializeOwned>(
        &mut self,
        name: &str,
    ) -> Result<BTreeSet<T>, StoreError> {
        Ok(self.store.read_local_value(name)?.and_then(|it| decode_exact(&it)).unwrap_or_default())
    }

    /// Returns the content of all orders to erase.
    pub(crate) fn erased_content(&self) -> &ErasedContent {
        &self.state.erasures.ordered
    }

    /// Returns the single envelopes that `content` withdraws, as far as they are here.
    pub(crate) fn withdrawn_envelopes(
        &self,
        content: &ErasedContent,
    ) -> impl Iterator<Item = EnvelopeId> {
        let known = content.withdrawn.named().filter_map(|id| self.state.erasures.find(&id));
        known.filter(|it| content.covers(it)).map(|it| it.entry.id)
    }

    /// Returns records like [`Self::read_records`], but without erased content that a failing disk
    /// still has.
    pub fn read_records_to_send(
        &mut self,
        ids: &[EnvelopeId],
        budget: usize,
    ) -> Result<(Vec<Vec<u8>>, usize), StoreError> {
        let (mut records, looked_up) = self.read_records(ids, budget)?;
        if ids.iter().take(looked_up).any(|it| self.state.erasures.is_hidden(it)) {
            for record in &mut records {
                let verified = SealedEnvelope::parse(record)
                    .and_then(|it| it.verify_with(&*self.crypto, self.workspace));
                if let Ok(envelope) = verified
                    && self.state.erasures.is_erased(&envelope)
                {
                    *record = envelope.without_payload().record().to_vec();
                }
            }
        }
        Ok((records, looked_up))
    }
}
