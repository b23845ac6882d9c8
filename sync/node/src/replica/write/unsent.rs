//! *Unsent edits*: edits of lanes and dossiers, and free text, that are saved and shown, but in no
//! envelope yet.
//!
//! An envelope costs 490 bytes, and an answer about 60. So while no peer is connected, edits wait
//! in the log's database under the local key. They are *sealed*, as one envelope for each author
//! and document, before they first leave the device, before its next operation, and before it
//! computes a pin or a cutoff. Sealing and deleting them is one transaction. Nothing is chained
//! before that, so nothing is rewritten.
//!
//! They are sealed under the key that is current then, so a member who was removed meanwhile can't
//! read them. If their author can't announce a key any more, for example in a closed review, the
//! key from the time of writing is used.
//!
//! An edit's id doesn't depend on its envelope. If a restored backup seals an edit again, that
//! changes nothing.
//!
//! **Invariant:** every edit that was reported as saved is an unsent edit or in an envelope, unless
//! it was erased.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    ids::{EnvelopeId, ReviewId, StreamId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    content::free_text::TextContent,
    control::{FreeTextStream, op::Role},
    rights::refusal::Refusal,
    snapshot::warning::Warning,
};

use crate::{
    format::{
        crypto_provider::SystemCrypto,
        envelope::{
            EnvelopeKind,
            draft::is_draft,
            edit_list::{self, MAX_EDITS},
            is_control_record,
            unsent::{EditToSend, UnsentEdit, record_id},
        },
        keys::identity::Identity,
    },
    replica::{
        DerivedState, Replica, WriteError,
        keys::rule::{Audience, SealingKey},
    },
    store::{LogRecord, SalvagedLog, SqliteStore, StoreError},
};

/// Longest edit that waits, in bytes. A longer one gains little by it. [`MAX_EDITS`] of these fit
/// into an envelope.
const MAX_UNSENT_BYTES: usize = 4096;

/// Moment at which a new edit of a lane or dossier is put into an envelope.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Sealing {
    /// In the transaction that writes it. This is for a device with a connected peer.
    #[default]
    AtOnce,
    /// Together with others: at [`Replica::seal_unsent_edits`], before an operation, or when they
    /// fill an envelope.
    Later,
}

/// The lane or dossier that a new edit belongs to.
#[derive(Clone, Copy)]
pub(in crate::replica) struct EditTarget<'a> {
    /// The review of a lane; `None` for a dossier.
    pub(in crate::replica) review: Option<ReviewId>,
    pub(in crate::replica) stream: StreamId,
    /// The key that is current for it.
    pub(in crate::replica) key: &'a SealingKey,
}

/// The unsent edits that are applied.
#[derive(Default)]
pub(in crate::replica) struct UnsentEdits {
    /// The oldest comes first.
    edits: Vec<UnsentEdit>,
    /// Records that the local key doesn't open. They stay on disk.
    unreadable: BTreeSet<EnvelopeId>,
}

impl UnsentEdits {
    pub(in crate::replica) fn ids(&self) -> Vec<EnvelopeId> {
        self.edits.iter().map(|it| it.id).collect()
    }

    /// Returns the ids of the edits in the streams for which `is_wanted` holds.
    pub(in crate::replica) fn ids_in(
        &self,
        is_wanted: impl Fn(&StreamId) -> bool,
    ) -> Vec<EnvelopeId> {
        self.edits.iter().filter(|it| is_wanted(&it.stream)).map(|it| it.id).collect()
    }

    pub(in crate::replica) fn has_stream(&self, stream: StreamId) -> bool {
        self.edits.iter().any(|it| it.stream == stream)
    }
}

impl DerivedState {
    fn add_unsent(&mut self, unsent: UnsentEdit) {
        self.unread.opened.insert(unsent.stream);
        match unsent.to_text() {
            Some(text) => self.views.add_text(unsent.id, None, text),
            None => self.pending_edits.push((unsent.edit.kind(), unsent.to_change())),
        }
        self.unsent.edits.push(unsent);
    }
}

impl Replica {
    /// Chooses when the edits that are written from now on are put into envelopes.
    pub fn set_sealing(&mut self, sealing: Sealing) {
        // The keys of a sitting are no longer used once the device is admitted.
        self.sealing = if self.is_provisional() { Sealing::AtOnce } else { sealing };
    }

    /// Returns the number of edits that are in no envelope yet. The [index](Self::index) doesn't
    /// list them.
    pub fn unsent_edits(&self) -> usize {
        self.state.unsent.edits.len()
    }

    /// Returns whether `id`, which [`Self::commit_edit`] returned, stands for an edit that is in no
    /// envelope yet.
    pub fn is_unsent(&self, id: &EnvelopeId) -> bool {
        self.state.unsent.edits.iter().any(|it| it.id == *id)
    }

    /// Puts the unsent edits into envelopes, so that they can leave the device. Returns whether
    /// there were any. Those of other processes are noticed at a [refresh](Self::refresh).
    pub fn seal_unsent_edits(&mut self) -> Result<bool, WriteError> {
        if self.unsent_edits() == 0 || self.control().is_undecided() {
            return Ok(false);
        }
        self.in_transaction(Self::write_unsent_edits).map(|()| true)
    }

    /// Seals the unsent edits for a bundle. If the log can't be written, they are sealed in memory
    /// and their records are returned, because a bundle is then the way to rescue them.
    pub(in crate::replica) fn seal_for_export(&mut self) -> Result<Vec<Vec<u8>>, WriteError> {
        match self.seal_unsent_edits() {
            Err(WriteError::Store(StoreError::NotWritable | StoreError::Full)) => {
                let stored = self.store.records_after(0, usize::MAX)?;
                let records = stored.into_iter().map(|it| it.record).collect();
                let unsent = self.unsent_records()?;
                let copy = SalvagedLog { records, unsent, ..SalvagedLog::default() };
                Self::seal_in_copy(self.workspace, self.identity.clone(), &copy)
            }
            sealed => sealed.map(|_| Vec::new()),
        }
    }

    /// Returns the stored records of the unsent edits. Only this device can open them.
    pub fn unsent_records(&mut self) -> Result<Vec<Vec<u8>>, StoreError> {
        Ok(self.store.unsent_records()?.into_iter().map(|it| it.record).collect())
    }

    /// Takes over unsent edits from a copy of this device's log, and returns the number of those
    /// that are new here. Records of other devices are skipped.
    pub fn adopt_unsent_edits(&mut self, records: &[Vec<u8>]) -> Result<usize, StoreError> {
        self.read_new_records()?;
        let key = self.identity.local_key();
        let mut count = 0_usize;
        for record in records {
            if is_draft(record) {
                count = count.saturating_add(usize::from(self.adopt_draft(record)?));
                continue;
            }
            let Ok(unsent) = UnsentEdit::open(record, &key) else { continue };
            self.read_review_of(unsent.stream)?;
            let sealed = self.state.views.sealed_edits(unsent.stream);
            if !self.is_unsent(&unsent.id)
                && !self.state.erasures.erases_stream(&unsent.stream)
                && !unsent.to_text().is_some_and(|it| self.state.views.is_sealed_text(&it))
                && !unsent.to_change().edit.is_ok_and(|it| sealed.contains(&it.id))
            {
                self.store.add_unsent(record)?;
                count = count.saturating_add(1);
            }
        }
        self.read_new_records().map(|()| count)
    }

    /// Returns further records for a copy of a log: envelopes with its unsent edits, written as the
    /// device `identity` whose log it is. The copy stays unchanged.
    pub fn seal_in_copy(
        workspace: WorkspaceId,
        identity: Identity,
        copy: &SalvagedLog,
    ) -> Result<Vec<Vec<u8>>, WriteError> {
        let store = Box::new(SqliteStore::in_memory()?.with_local_key(identity.local_key()));
        let mut replica =
            Self::open_with(Arc::new(SystemCrypto), workspace, identity, store, None)?;
        // The control history comes first, so that the authors of the rest are known.
        let (control, content): (Vec<_>, Vec<_>) =
            copy.records.iter().cloned().partition(|it| is_control_record(it));
        replica.accept_records(&control)?;
        replica.accept_records(&content)?;
        replica.adopt_unsent_edits(&copy.unsent)?;
        replica.drain_new_envelopes();
        replica.seal_unsent_edits()?;
        let new = replica.drain_new_envelopes();
        Ok(replica.read_records(&new, usize::MAX)?.0)
    }

    /// Applies the unsent edits among `stored` that are new, and takes out those that another
    /// process has sealed.
    pub(in crate::replica) fn update_unsent(&mut self, stored: &[LogRecord]) {
        let ids: Vec<EnvelopeId> = stored.iter().map(|it| record_id(&it.record)).collect();
        self.state.drafts.keep_only(&ids);
        let gone = self.state.unsent.edits.extract_if(.., |it| !ids.contains(&it.id));
        let gone: Vec<UnsentEdit> = gone.collect();
        if !gone.is_empty() {
            // Their envelopes are applied first, so that no document has to be built again.
            self.process_pending();
            self.remove_from_views(&gone);
        }
        for (LogRecord { row, record, .. }, id) in stored.iter().zip(ids) {
            if self.is_unsent(&id) || self.state.unsent.unreadable.contains(&id) {
                continue;
            }
            let read = if is_draft(record) {
                self.read_draft(id, record)
            } else {
                UnsentEdit::open(record, &self.own_identity.local_key())
                    .map(|it| self.state.add_unsent(it))
            };
            if let Err(why) = read {
                self.state.unsent.unreadable.insert(id);
                self.state.warnings.push(Warning::InvalidRecord { row: *row, why });
            }
        }
    }

    fn remove_from_views(&mut self, edits: &[UnsentEdit]) {
        for (id, text) in edits.iter().filter_map(|it| Some((it.id, it.to_text()?))) {
            self.state.views.remove_unsent_text(text.content.stream, id);
        }
        for stream in edits.iter().map(|it| it.stream).collect::<BTreeSet<_>>() {
            let ids: Vec<_> =
                edits.iter().filter(|it| it.stream == stream).map(|it| it.id).collect();
            self.state.views.remove_unsent_changes(stream, &ids);
        }
    }

    /// Stores and applies an edit of a lane or dossier. Returns its envelope, or the id that it has
    /// while it is unsent.
    pub(super) fn write_document_edit(
        &mut self,
        target: EditTarget<'_>,
        bytes: Vec<u8>,
        at: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        let EditTarget { review, stream, key } = target;
        let author = self.identity.device_id();
        let guest_invite = self.identity.guest_invite();
        let edit =
            EditToSend { review, guest_invite, key: *key.as_bytes(), at, bytes, is_text: false };
        let precedes_operation =
            review.zip(self.me()).is_some_and(|(it, me)| self.needs_renewal(it, me));
        if self.sealing == Sealing::AtOnce
            || precedes_operation
            || edit.bytes.len() > MAX_UNSENT_BYTES
            || self.unsent_edits() >= MAX_EDITS
        {
            self.write_unsent_edits()?;
            let payload = edit_list::encode(stream, author, &[&edit.bytes]);
            return self.write_envelope(edit.kind(), stream, key, &payload);
        }
        self.store_unsent(stream, edit)
    }

    /// Stores and applies a piece of free text. Returns its envelope, or the id that it has while
    /// it is unsent.
    pub(in crate::replica) fn write_text(
        &mut self,
        text: &TextContent,
    ) -> Result<EnvelopeId, WriteError> {
        if self.control().erasure.erased.contains(&text.stream.member) {
            return Err(Refusal::MemberErased.into());
        }
        let key = *self.sealing_key(Audience::of_free_text(text.stream), text.at)?.as_bytes();
        let guest_invite = self.identity.guest_invite();
        let edit = EditToSend {
            review: None,
            guest_invite,
            key,
            at: text.at,
            bytes: text.encode(),
            is_text: true,
        };
        if self.sealing == Sealing::AtOnce || self.unsent_edits() >= MAX_EDITS {
            self.write_unsent_edits()?;
            return self.seal_text(text.stream, &edit);
        }
        self.store_unsent(text.stream.id(), edit)
    }

    fn store_unsent(
        &mut self,
        stream: StreamId,
        edit: EditToSend,
    ) -> Result<EnvelopeId, WriteError> {
        let author = self.identity.device_id();
        self.count_saved(0)?;
        let local_key = self.own_identity.local_key();
        let nonce = self.crypto.random_bytes()?;
        let record = edit.to_record(self.identity.signer(), stream, &local_key, nonce);
        let record = record.map_err(Refusal::Envelope)?;
        self.store.add_unsent(&record)?;
        let id = record_id(&record);
        self.state.add_unsent(UnsentEdit { id, author, stream, edit });
        self.process_pending();
        Ok(id)
    }

    /// Seals the unsent edits within the open transaction.
    pub(in crate::replica) fn write_unsent_edits(&mut self) -> Result<(), WriteError> {
        // They are taken out first, because announcing a key for them is an operation, which calls
        // this again.
        let mut rest = std::mem::take(&mut self.state.unsent.edits);
        while let Some(first) = rest.first() {
            let author = first.author;
            let stream = first.stream;
            let writer = match first.edit.guest_invite {
                Some(invite) => self.own_identity.for_guest(invite),
                None => self.own_identity.clone(),
            };
            let same = rest.extract_if(.., |it| (it.author, it.stream) == (author, stream));
            let same: Vec<UnsentEdit> = same.collect();
            self.run_as(&writer, |it| it.write_edit_lists(&same))?;
            self.store.remove_unsent(&same.iter().map(|it| it.id).collect::<Vec<_>>())?;
            self.remove_from_views(&same);
            self.revision = self.revision.wrapping_add(1);
        }
        Ok(())
    }

    /// Writes envelopes with those of `edits` that are in none yet. All are edits of one document
    /// by the current author.
    fn write_edit_lists(&mut self, edits: &[UnsentEdit]) -> Result<(), WriteError> {
        let Some(UnsentEdit { author, stream, edit: latest, .. }) = edits.last() else {
            return Ok(());
        };
        if latest.is_text {
            for (unsent, text) in edits.iter().filter_map(|it| Some((it, it.to_text()?))) {
                if !self.state.views.is_sealed_text(&text) {
                    self.seal_text(text.content.stream, &unsent.edit)?;
                }
            }
            return Ok(());
        }
        let sealed = self.state.views.sealed_edits(*stream);
        let new = edits
            .iter()
            .filter(|edit| !edit.to_change().edit.is_ok_and(|it| sealed.contains(&it.id)));
        let new: Vec<&[u8]> = new.map(|it| it.edit.bytes.as_slice()).collect();
        for some in new.chunks(MAX_EDITS) {
            let key = self.key_for(latest)?;
            let payload = edit_list::encode(*stream, *author, some);
            self.write_envelope(latest.kind(), *stream, &key, &payload)?;
        }
        Ok(())
    }

    fn seal_text(
        &mut self,
        stream: FreeTextStream,
        text: &EditToSend,
    ) -> Result<EnvelopeId, WriteError> {
        let key =
            or_key_at_writing(self.sealing_key(Audience::of_free_text(stream), text.at), text)?;
        self.write_envelope(EnvelopeKind::FreeText, stream.id(), &key, &text.bytes)
    }

    /// Returns the key for an edit of a lane or dossier.
    fn key_for(&mut self, edit: &EditToSend) -> Result<SealingKey, WriteError> {
        let current = match (edit.review, self.me()) {
            (Some(review), Some(me)) => self.lane_key(review, me, edit.at, &mut Vec::new()),
            (Some(_), None) => Err(Refusal::NotAdmitted.into()),
            (None, _) => self.sealing_key(Audience::Members, edit.at),
        };
        or_key_at_writing(current, edit)
    }

    /// Seals the unsent edits if some are by stand-in devices that may no longer answer.
    pub(in crate::replica) fn seal_for_cut_off_stand_ins(&mut self) -> Result<(), WriteError> {
        let mut of_guests =
            self.state.unsent.edits.iter().filter(|it| it.edit.guest_invite.is_some());
        if of_guests.any(|it| self.control().role_of(&it.author) < Some(Role::Respondent)) {
            self.seal_unsent_edits()?;
        }
        Ok(())
    }
}

/// Falls back on the key from the time of writing, if the author of `edit` is refused a `current`
/// one.
fn or_key_at_writing(
    current: Result<SealingKey, WriteError>,
    edit: &EditToSend,
) -> Result<SealingKey, WriteError> {
    if let Err(WriteError::Refused(_)) = current {
        Ok(SealingKey::at_writing(edit))
    } else {
        current
    }
}
