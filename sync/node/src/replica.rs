//! One workspace on this device: its log, and all state that is derived from it.
//!
//! The log holds the envelopes of all devices in the order of their arrival. To *open* an envelope
//! is to decrypt it. A *bare* envelope has no payload; `erasure` explains why. `keys::rule`
//! explains the kinds of keys.
//!
//! **Invariant:** local and remote changes take the same path: verified, appended to the log,
//! opened if their keys are here, applied and shown. Only `unsent` edits are applied before they
//! are in an envelope. Everything but the log can be rebuilt from it at any time.

mod erasure;
mod join;
mod keys;
mod receive;
mod stored_documents;
mod transfer;
mod unread;
mod verification;
mod write;

#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, atomic::AtomicBool},
};

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EditId, EnvelopeId, KeyId, MemberId, NodeId, ReviewId, StreamId, WorkspaceId},
    progress::CountedWork,
    tasks::TaskRunner,
    work::Meter,
};
use muster_model::{
    content::free_text::Text,
    control::{
        fold::{ControlState, JoinClaim},
        op::{ControlBody, ControlBodyError, ControlEntry, ControlOp, Role},
    },
    snapshot::{
        GuestHistory, QuestionHistory, Workspace,
        views::{DocumentChange, WorkspaceViews},
        warning::{EnvelopeFlaw, Warning},
    },
};
use rayon::prelude::*;
use serde::{Serialize, de::DeserializeOwned};

pub(crate) use self::erasure::ErasedContent;
use self::{
    erasure::ErasureIndex,
    keys::{received::ReceivedKeys, rule::Audience},
    receive::{
        device_logs::DeviceLogs,
        framework_packs::{PackParts, ReceivedPack},
        quota::StorageQuota,
    },
    stored_documents::StreamRecords,
    unread::{NeededReviews, UnreadStreams},
    write::unsent::UnsentEdits,
};
pub use self::{
    join::{
        JoinAnswer,
        recovery::{CodeAccess, RestoreError, RestorePreview},
        replies::{OpenedReply, Reply},
        sitting::Sitting,
    },
    receive::IngestResult,
    stored_documents::{DocumentStorage, ReadRows},
    transfer::{
        TransferError,
        bundles::{BundleRefusal, BundleSender, BundleSummary, PackedFiles},
    },
    verification::{VerifyProblem, VerifyReport},
    write::{
        WriteError,
        founding::{FoundingNames, WorkspaceFounding},
        submission::SubmittedEnvelopes,
        unsent::Sealing,
    },
};
use crate::{
    format::{
        crypto_provider::{CryptoProvider, SystemCrypto},
        encoding::decode_exact,
        envelope::{EnvelopeHeader, EnvelopeKind, VerifiedEnvelope, edit_list},
        index::{DevicePrefix, EnvelopeIndex, IndexEntry, placeholder_id},
        join_request::JoinRequest,
        keys::{KeysPayload, PersonalKeyPayload, identity::Identity},
        ticket,
    },
    store::{EnvelopeStore, LogRecord, StoreError},
};

/// Number of records that are read from the log at once.
const PAGE: usize = 1_000;

/// Fewest records that are worth a second thread.
const MIN_PARALLEL: usize = 256;

/// Runs the tasks of the model on all cores. A single one wakes no other thread.
const IN_PARALLEL: TaskRunner = TaskRunner(|tasks| match tasks {
    [] => {}
    [task] => task(),
    several => several.par_iter_mut().for_each(|it| it()),
});

/// One workspace on this device.
pub struct Replica {
    workspace: WorkspaceId,
    /// Author of what is written: this device, or one of its stand-ins during [`Self::run_as`].
    identity: Identity,
    /// Always this device.
    own_identity: Identity,
    sealing: Sealing,
    crypto: Arc<dyn CryptoProvider>,
    /// The log.
    store: Box<dyn EnvelopeStore>,
    /// Keys of the recovery code, if the user entered it in this run. They are never stored.
    recovery: Option<Identity>,
    /// Recovery code that the last edit made, until it is taken to be shown.
    new_recovery_code: Option<String>,
    /// Counts the edits of the change that is being saved.
    saving: Option<CountedWork>,
    /// Place of the stored documents. Without it, all documents stay in memory.
    storage: Option<DocumentStorage>,
    /// Whether no review stays [`unread`].
    reads_all: bool,
    needed_reviews: NeededReviews,
    /// Set for the rest of the run if a snapshot could not load an unread review.
    has_load_failed: Arc<AtomicBool>,
    state: DerivedState,
    /// Counter that increases whenever the snapshot may have changed.
    revision: u64,
    /// Envelopes that came in since they were last drained.
    new_envelopes: Vec<EnvelopeId>,
}

/// State derived from the log. If something in it must be undone, it is rebuilt as a whole.
struct DerivedState {
    /// Row of the last record that was read.
    last_row: u64,
    /// Whether a row up to `last_row` is missing or invalid.
    lacks_record: bool,
    index: EnvelopeIndex,
    device_logs: DeviceLogs,
    quota: StorageQuota,
    erasures: ErasureIndex,
    keys: ReceivedKeys,
    /// Envelopes whose keys aren't here, by key.
    sealed: BTreeMap<KeyId, Vec<VerifiedEnvelope>>,
    /// Envelopes for [`Replica::open_answers`].
    pending_answers: Vec<VerifiedEnvelope>,
    unread: UnreadStreams,
    packs: PackParts,
    /// Rows of each lane, dossier and stream of free text, up to `last_row`.
    stream_rows: BTreeMap<StreamId, Arc<StreamRecords>>,
    /// Set during the first pass over the log, which decrypts no edits or free text; see
    /// [`stored_documents`].
    is_first_pass: bool,
    /// Number of edits that were applied since lanes were last unloaded.
    loaded_edits: usize,
    /// Set if loading a lane on demand failed. The snapshot then lacks answers.
    has_read_failed: Arc<AtomicBool>,
    /// Edits of lanes and dossiers that aren't applied yet.
    pending_edits: Vec<(EnvelopeKind, DocumentChange)>,
    unsent: UnsentEdits,
    drafts: write::drafts::StoredDrafts,
    views: WorkspaceViews,
    /// Records that can't be read.
    warnings: Vec<Warning>,
    /// Stand-in devices with which this device writes for guests.
    stand_ins: BTreeMap<DeviceId, Identity>,
    /// The invitation that this device answers, until the control history has its keys and its
    /// submission.
    sitting: Option<Box<Sitting>>,
    /// The number of reviews and the heads of all dossiers when it last looked for stranded checks.
    checks_copied_at: (usize, Vec<EditId>),
    /// Number of times that the key for the free text of a sitting was replaced.
    reply_generation: u32,
    /// Whether `views` has the made-up history of `sitting`.
    is_provisional: bool,
    /// The requests in all operations that pass one on or admit a device, even in void ones.
    join_requests: BTreeMap<EnvelopeId, JoinRequest>,
    /// The replies that facilitators have received, without their records.
    replies: Vec<Reply>,
}

impl DerivedState {
    fn new(workspace: WorkspaceId, identity: &Identity, crypto: &Arc<dyn CryptoProvider>) -> Self {
        let verifier = Arc::clone(crypto);
        let proofs =
            move |claim: &JoinClaim<'_>| ticket::verify_claim(&*verifier, workspace, claim);
        let mut views = WorkspaceViews::new(workspace, identity.device_id(), Arc::new(proofs));
        views.set_task_runner(IN_PARALLEL);
        Self {
            last_row: 0,
            lacks_record: false,
            index: EnvelopeIndex::default(),
            device_logs: DeviceLogs::default(),
            quota: StorageQuota::default(),
            erasures: ErasureIndex::default(),
            keys: ReceivedKeys::new(workspace, identity),
            sealed: BTreeMap::new(),
            pending_answers: Vec::new(),
            unread: UnreadStreams::default(),
            packs: PackParts::default(),
            stream_rows: BTreeMap::new(),
            is_first_pass: false,
            loaded_edits: 0,
            has_read_failed: Arc::default(),
            pending_edits: Vec::new(),
            unsent: UnsentEdits::default(),
            drafts: write::drafts::StoredDrafts::default(),
            views,
            warnings: Vec::new(),
            stand_ins: BTreeMap::new(),
            sitting: None,
            checks_copied_at: (0, Vec::new()),
            reply_generation: 0,
            is_provisional: false,
            join_requests: BTreeMap::new(),
            replies: Vec::new(),
        }
    }
}

impl std::fmt::Debug for Replica {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Replica").field("workspace", &self.workspace).finish_non_exhaustive()
    }
}

impl Replica {
    /// Opens a workspace by reading its whole log. Fails if the store can't be read; an invalid
    /// record only causes a warning.
    pub fn open(
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
    ) -> Result<Self, StoreError> {
        Self::open_with(Arc::new(SystemCrypto), workspace, identity, store, None)
    }

    /// Opens a workspace with the given source of randomness. With `storage`, documents are stored,
    /// and they and old reviews are loaded on demand.
    pub fn open_with(
        crypto: Arc<dyn CryptoProvider>,
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
        storage: Option<DocumentStorage>,
    ) -> Result<Self, StoreError> {
        Self::unopened(crypto, workspace, identity, store, storage).start()
    }

    /// Opens a copy in memory for a preview. Its snapshots can't load their unread reviews, and
    /// must not be passed on.
    pub(crate) fn open_preview(
        crypto: Arc<dyn CryptoProvider>,
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
    ) -> Result<Self, StoreError> {
        Self { reads_all: false, ..Self::unopened(crypto, workspace, identity, store, None) }
            .start()
    }

    fn unopened(
        crypto: Arc<dyn CryptoProvider>,
        workspace: WorkspaceId,
        identity: Identity,
        store: Box<dyn EnvelopeStore>,
        storage: Option<DocumentStorage>,
    ) -> Self {
        let state = DerivedState::new(workspace, &identity, &crypto);
        Self {
            workspace,
            own_identity: identity.clone(),
            identity,
            sealing: Sealing::default(),
            crypto,
            store,
            recovery: None,
            new_recovery_code: None,
            saving: None,
            reads_all: storage.is_none(),
            needed_reviews: NeededReviews::default(),
            has_load_failed: Arc::default(),
            storage,
            state,
            revision: 0,
            new_envelopes: Vec::new(),
        }
    }

    fn start(mut self) -> Result<Self, StoreError> {
        let unsent = self.read_first_pass()?;
        self.finish_start(&unsent)
    }

    fn finish_start(mut self, unsent: &[LogRecord]) -> Result<Self, StoreError> {
        self.read_second_pass(unsent)?;
        self.refresh()?;
        if let Err(err) = self.commit_applied_heads() {
            // A log that can't be written receives nothing either. Every write tries again.
            tracing::info!(%err, "the applied history is noted later");
        }
        self.wipe_erased()?;
        self.new_envelopes = Vec::new();
        Ok(self)
    }

    /// Closes the workspace and returns its log.
    pub fn close(self) -> Box<dyn EnvelopeStore> {
        self.store
    }

    pub fn workspace(&self) -> WorkspaceId {
        self.workspace
    }

    pub fn identity(&self) -> &Identity {
        &self.identity
    }

    /// Returns the index of the envelopes that are here, which sync sessions compare.
    pub fn index(&self) -> &EnvelopeIndex {
        &self.state.index
    }

    /// Reads new records of the log: all of them at the start, later those that other processes
    /// wrote.
    ///
    /// A damaged record is skipped with a warning: peers still have it.
    pub fn refresh(&mut self) -> Result<(), StoreError> {
        self.read_new_records()?;
        match self.erase_ordered() {
            // In a read-only log, free text can't be erased. It stays on disk, but isn't shown.
            Err(StoreError::NotWritable) => Ok(()),
            done => done,
        }
    }

    /// Reads new records of the log and writes nothing.
    fn read_new_records(&mut self) -> Result<(), StoreError> {
        self.read_log()?;
        self.rebuild_if_invalid()
    }

    fn read_log(&mut self) -> Result<(), StoreError> {
        let unsent = self.index_log()?;
        self.open_indexed(&unsent);
        self.read_invitation_pack()
    }

    /// Verifies and indexes the new records of the log. Returns the records of the unsent edits.
    fn index_log(&mut self) -> Result<Vec<LogRecord>, StoreError> {
        let workspace = self.workspace;
        let key = self.identity.local_key();
        let verify =
            |page: &[LogRecord]| map_records(page, |it| (it.row, it.verify(workspace, &key)));
        self.read_applied_heads()?;
        self.read_sitting()?;
        // These are read first, so that an edit which another process seals meanwhile is found
        // twice and not missed.
        let unsent = self.store.unsent_records()?;
        let mut page = self.read_page(self.state.last_row)?;
        let mut verified = Vec::new();
        // While other threads verify a full page, this one indexes the previous page and reads the
        // next.
        while let Some(last) = page.get(PAGE - 1) {
            let previous = std::mem::take(&mut verified);
            page = rayon::in_place_scope(|scope| {
                scope.spawn(|_| verified = verify(&page));
                self.index_rows(previous);
                self.read_page(last.row)
            })?;
        }
        self.index_rows(verified);
        self.index_rows(verify(&page));
        Ok(unsent)
    }

    fn read_page(&mut self, after: u64) -> Result<Vec<LogRecord>, StoreError> {
        let page = self.store.records_after(after, PAGE)?;
        // Otherwise a damaged file could be read in a circle.
        if page.last().is_some_and(|it| it.row <= after) {
            return Err(StoreError::Damaged { what: "its rows are out of order".to_owned() });
        }
        Ok(page)
    }

    fn index_rows(&mut self, rows: Vec<(u64, Result<VerifiedEnvelope, EnvelopeFlaw>)>) {
        for (row, verified) in rows {
            let previous = std::mem::replace(&mut self.state.last_row, row);
            self.state.lacks_record |= verified.is_err() || row != previous.saturating_add(1);
            match verified {
                Ok(envelope) => {
                    if envelope.has_content() {
                        let rows = self.state.stream_rows.entry(envelope.header().stream);
                        Arc::make_mut(rows.or_default()).add(row, &envelope);
                    }
                    self.apply_envelope(envelope);
                }
                Err(why) => self.state.warnings.push(Warning::InvalidRecord { row, why }),
            }
        }
    }

    /// Opens the envelopes that [`Self::index_log`] has found, and applies the `unsent` edits.
    fn open_indexed(&mut self, unsent: &[LogRecord]) {
        self.update_unsent(unsent);
        self.process_pending();
        self.find_stand_ins();
    }

    /// Returns the envelopes from all sources that arrived since the last call.
    pub fn drain_new_envelopes(&mut self) -> Vec<EnvelopeId> {
        std::mem::take(&mut self.new_envelopes)
    }

    /// Returns the number of envelopes that this device wrote, for its own member and for guests.
    pub fn own_envelopes(&self) -> u64 {
        let written =
            |it: &Identity| self.state.index.count_in(DevicePrefix::of_device(&it.device_id()));
        let authors = std::iter::once(&self.identity).chain(self.state.stand_ins.values());
        authors.map(|it| u64::from(written(it))).sum()
    }

    /// Returns whether `author` is this device or one of its stand-ins.
    fn writes_as(&self, author: DeviceId) -> bool {
        author == self.identity.device_id() || self.state.stand_ins.contains_key(&author)
    }

    /// Stores a second copy of the records that this device wrote. A log that was just made or
    /// repaired has none.
    pub fn copy_own_records(&mut self) -> Result<(), StoreError> {
        let index = &self.state.index;
        let mut ids = Vec::new();
        for author in &self.own_authors() {
            let prefix = DevicePrefix::of_device(author);
            let buckets = index.buckets(prefix).flat_map(|(it, _)| index.ids_in(prefix, it));
            ids.extend(buckets.map(|(id, _)| id));
        }
        self.store.copy_records(&ids)
    }

    /// Returns whether another process wrote to the log since this was last called.
    pub fn has_external_changes(&mut self) -> Result<bool, StoreError> {
        self.store.has_changed()
    }

    /// Rebuilds the state if a lane key here came from an operation that has since lost its effect,
    /// for example because its author had been removed. Content that was read with that key is
    /// sealed again.
    ///
    /// Also rebuilds it if a lane could not be loaded, because that lane looks empty, and if the
    /// real history has reached a provisional replica.
    fn rebuild_if_invalid(&mut self) -> Result<(), StoreError> {
        let read = self.read_needed_reviews();
        self.state.note_failed_read(read);
        let DerivedState { keys, views, .. } = &mut self.state;
        if keys.has_lost_grant(views)
            || self.state.lacks_document()
            || self.is_provisional() && self.has_genesis()
        {
            self.rebuild_state()
        } else {
            Ok(())
        }
    }

    /// Returns records by id until their length reaches `budget`, and the number of ids that were
    /// looked up.
    pub fn read_records(
        &mut self,
        ids: &[EnvelopeId],
        budget: usize,
    ) -> Result<(Vec<Vec<u8>>, usize), StoreError> {
        let mut records = Vec::new();
        let mut size = 0_usize;
        let mut looked_up = 0_usize;
        for id in ids {
            if size >= budget {
                break;
            }
            looked_up = looked_up.saturating_add(1);
            if let Some(record) = self.read_record(id)? {
                size = size.saturating_add(record.len());
                records.push(record);
            }
        }
        Ok((records, looked_up))
    }

    /// Returns the record of an envelope. Peers may also request a placeholder id, which gives the
    /// bare record.
    fn read_record(&mut self, id: &EnvelopeId) -> Result<Option<Vec<u8>>, StoreError> {
        match self.store.read_record(*id)? {
            None if self.state.index.missing_payloads() > 0 => {
                self.store.read_record(placeholder_id(id))
            }
            found => Ok(found),
        }
    }

    /// Adds an envelope of the log to the state. [`process_pending`](Self::process_pending) does
    /// the rest.
    fn apply_envelope(&mut self, envelope: VerifiedEnvelope) {
        let header = envelope.header();
        let id = envelope.id();
        let author = header.author;
        let seq = header.seq;
        let is_control = header.kind.is_control();
        let entry = IndexEntry { id, author, seq, is_control };
        let DerivedState { index, device_logs, quota, erasures, views, .. } = &mut self.state;
        // A bare envelope adds nothing if the same envelope is already here, complete or bare.
        if envelope.is_bare() && (index.contains(&id) || !erasures.add_bare(header.stream, entry)) {
            return;
        }
        // A bare envelope (one without payload) counts as complete only if its content was erased.
        // Otherwise it is indexed as a placeholder, so that the payload is still requested from
        // peers.
        if !envelope.is_bare() || erasures.is_erased(&envelope) {
            if !index.insert(entry) {
                return;
            }
            self.new_envelopes.push(id);
        } else if index.insert_placeholder(entry) {
            self.new_envelopes.push(placeholder_id(&id));
        }
        if !envelope.is_bare() {
            erasures.add_complete(&envelope);
        }
        quota.count_record(Some(author), envelope.record().len());
        // Content is opened only after its predecessor in its author's log, so one arrival can
        // release several. The control history has an order of its own, and doesn't wait: a missing
        // answer must not hold up an admission.
        let control = is_control.then(|| envelope.clone());
        let mut released = device_logs.add_envelope(envelope, views);
        released.retain(|it| !it.header().kind.is_control());
        for envelope in control.into_iter().chain(released) {
            self.open_envelope(envelope);
        }
    }

    /// Opens an envelope now, or once the control history tells whether it is needed.
    fn open_envelope(&mut self, envelope: VerifiedEnvelope) {
        if envelope.is_bare() || self.state.is_first_pass && envelope.has_content() {
            return;
        }
        let EnvelopeHeader { kind, author, .. } = *envelope.header();
        if let EnvelopeKind::Other(_) = kind {
            self.state.views.add_unknown_envelope(envelope.id(), author);
        } else if matches!(kind, EnvelopeKind::Lane | EnvelopeKind::FreeText) {
            self.state.pending_answers.push(envelope);
        } else {
            self.decrypt_envelope(envelope);
        }
    }

    /// Decrypts and applies an envelope, or keeps it until its key comes.
    fn decrypt_envelope(&mut self, envelope: VerifiedEnvelope) {
        let key = envelope.header().key;
        match self.state.keys.keyring.get(&key).map(|it| envelope.open_payload(it)) {
            None => self.state.sealed.entry(key).or_default().push(envelope),
            Some(Ok(payload)) => self.apply_payload(&envelope, &payload),
            Some(Err(flaw)) => self.add_warning(&envelope, flaw),
        }
    }

    /// Opens envelopes of free text, or keeps them until their keys come. They are most of a log,
    /// and nothing depends on their order, so they are decrypted in parallel.
    fn open_free_text(&mut self, envelopes: Vec<VerifiedEnvelope>) {
        let keyring = &self.state.keys.keyring;
        let texts = map_records(&envelopes, |envelope| {
            let EnvelopeHeader { key, stream, author, .. } = *envelope.header();
            let payload = envelope.open_payload(keyring.get(&key)?);
            Some(payload.map(|it| Text::decode(stream, author, &it)))
        });
        for (envelope, text) in envelopes.into_iter().zip(texts) {
            let id = envelope.id();
            let EnvelopeHeader { key, author, .. } = *envelope.header();
            match text {
                None => self.state.sealed.entry(key).or_default().push(envelope),
                Some(Ok(Some(text))) => {
                    self.state.unread.opened.insert(envelope.header().stream);
                    self.state.views.add_text(id, Some(key), text);
                }
                Some(Ok(None)) => self.state.views.add_unknown_envelope(id, author),
                Some(Err(flaw)) => self.add_warning(&envelope, flaw),
            }
        }
    }

    fn apply_payload(&mut self, envelope: &VerifiedEnvelope, payload: &[u8]) {
        let EnvelopeHeader { kind, author, key, .. } = *envelope.header();
        let crypto = &*self.crypto;
        let DerivedState { keys, packs, pending_edits, views, join_requests, replies, .. } =
            &mut self.state;
        match kind {
            EnvelopeKind::Control => match ControlBody::decode(payload) {
                Ok(body) if !may_name_key(envelope, &body.op, self.workspace) => {
                    self.add_warning(envelope, EnvelopeFlaw::UnreadableOperation);
                }
                Ok(body) => {
                    keys.add_operation(author, &body.op);
                    let id = envelope.id();
                    let sealing_key = Some(key);
                    join_requests
                        .extend(JoinRequest::in_op(self.workspace, &body.op).map(|it| (id, it)));
                    views.add_operation(ControlEntry { id, author, sealing_key, body });
                }
                Err(ControlBodyError) => {
                    self.add_warning(envelope, EnvelopeFlaw::UnreadableOperation);
                }
            },
            EnvelopeKind::Keys => match KeysPayload::parse(payload) {
                Ok(payload) => keys.add_shared(author, payload),
                Err(EnvelopeFlaw::NewerKeyPayloadFormat(_)) => {
                    views.add_unknown_envelope(envelope.id(), author);
                }
                Err(flaw) => self.add_warning(envelope, flaw),
            },
            EnvelopeKind::PersonalKey => match PersonalKeyPayload::parse(payload) {
                Some(payload) => keys.add_personal(envelope, payload),
                None => views.add_unknown_envelope(envelope.id(), author),
            },
            EnvelopeKind::Lane | EnvelopeKind::Dossier => {
                let changes = edit_list::decode(envelope, payload);
                pending_edits.extend(changes.into_iter().map(|it| (kind, it)));
            }
            EnvelopeKind::Reply => {
                replies.extend(Reply::parse_kept(crypto, self.workspace, payload));
            }
            EnvelopeKind::Pack => match packs.add_part(crypto, payload) {
                Ok(ReceivedPack::Readable(framework)) => views.add_framework(framework),
                Ok(ReceivedPack::Newer(hash)) => views.add_newer_pack(hash),
                Ok(ReceivedPack::Incomplete) => {}
                Err(flaw) => self.add_warning(envelope, flaw.into()),
            },
            // `open_envelope` has dealt with these.
            EnvelopeKind::FreeText | EnvelopeKind::Other(_) => {}
        }
    }

    /// Completes the work of [`apply_envelope`](Self::apply_envelope):
    ///
    /// 1. collects keys that the control history and newer keys give to this device,
    /// 2. opens the envelopes that were waiting for them, and begins again while there are any,
    /// 3. applies edits to lanes and dossiers,
    /// 4. updates which content is erased.
    fn process_pending(&mut self) {
        self.revision = self.revision.wrapping_add(1);
        loop {
            self.state.keys.open_shared_keys(&*self.crypto);
            if self.open_sealed() {
                continue;
            }
            self.state.keys.collect_personal_keys(&self.crypto, &self.state.views);
            if !self.open_sealed() {
                break;
            }
        }
        self.open_answers();
        self.apply_edits();
        if self.state.views.has_pending_texts() {
            self.state.views.process_pending();
        }
        self.update_erasures();
    }

    /// Opens envelopes whose keys have come, and returns whether there were any.
    fn open_sealed(&mut self) -> bool {
        let DerivedState { keys, sealed, .. } = &mut self.state;
        let opened: Vec<_> = sealed.extract_if(.., |key, _| keys.keyring.contains(key)).collect();
        let is_any = !opened.is_empty();
        for envelope in opened.into_iter().flat_map(|(_, envelopes)| envelopes) {
            self.open_envelope(envelope);
        }
        is_any
    }

    /// Applies pending edits to lanes and dossiers. A dossier edit waits until the control history
    /// names the key that sealed it. Only then will all members get that key, and so see the same
    /// dossier.
    fn apply_edits(&mut self) {
        let DerivedState { pending_edits, views, loaded_edits, unread, .. } = &mut self.state;
        if pending_edits.is_empty() {
            return;
        }
        let control = views.control();
        let is_ready = |(kind, change): &mut (EnvelopeKind, DocumentChange)| {
            *kind == EnvelopeKind::Lane
                || change.sealing_key.is_none_or(|it| control.names_key(&it))
        };
        let ready: Vec<DocumentChange> =
            pending_edits.extract_if(.., is_ready).map(|(_, change)| change).collect();
        // After a rebuild this list held every edit of the log; release that memory.
        pending_edits.shrink_to_fit();
        *loaded_edits = loaded_edits.saturating_add(ready.len());
        unread.opened.extend(ready.iter().map(|it| it.stream));
        views.add_changes(ready);
    }

    fn add_warning(&mut self, envelope: &VerifiedEnvelope, why: EnvelopeFlaw) {
        let device = envelope.header().author;
        let envelope = envelope.id();
        self.state.warnings.push(Warning::InvalidEnvelope { envelope, device, why });
    }

    /// Returns a counter that increases whenever the snapshot may have changed.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns everything that this device can show.
    pub fn snapshot(&mut self) -> Workspace {
        let mut workspace = self.snapshot_of_views();
        workspace.warnings.extend(self.warnings());
        workspace.own_sealed_answers = self.sealed_own_answers();
        if self.is_provisional() {
            workspace.is_provisional = true;
            workspace.events = Arc::default();
            workspace.invites.clear();
            // The user's answers aren't the whole review.
            for review in workspace.reviews.values_mut().map(Arc::make_mut) {
                review.is_private = false;
            }
        }
        workspace
    }

    fn warnings(&self) -> Vec<Warning> {
        let DerivedState { device_logs, erasures, keys, warnings, .. } = &self.state;
        let mut out = warnings.clone();
        for (key, by) in keys.keys_with_broken_copies() {
            out.push(Warning::UnusableKey { key, from: by.iter().copied().collect() });
        }
        out.extend(self.needs_recovery_code().then_some(Warning::NeedsRecoveryCode));
        out.extend(device_logs.forked_devices().map(Warning::ForkedLog));
        let waiting = device_logs.waiting_count();
        let missing = erasures.missing_payloads().count();
        out.extend((waiting > 0).then_some(Warning::EnvelopesWait(waiting)));
        out.extend((missing > 0).then_some(Warning::MissingContent(missing)));
        out
    }

    /// Returns every answer that was ever given to a question, `of` one member or of all.
    pub fn history(
        &mut self,
        review: ReviewId,
        question: &NodeId,
        of: Option<MemberId>,
    ) -> QuestionHistory {
        let read = self.read_review(review);
        self.state.note_failed_read(read);
        self.state.views.history(review, question, of)
    }

    /// Returns all answers that were recorded for guests in reviews that are neither revealed nor
    /// closed.
    pub fn guest_history(&self) -> GuestHistory {
        self.state.views.guest_history()
    }

    /// Returns the number of envelopes that this device can't decrypt. Free text and replies aren't
    /// counted: most are for others.
    pub fn sealed_count(&self) -> usize {
        self.state
            .sealed
            .values()
            .flatten()
            .filter(|it| !matches!(it.header().kind, EnvelopeKind::FreeText | EnvelopeKind::Reply))
            .count()
    }

    /// Returns a local value: data of this device that is never exchanged, such as its network
    /// mode.
    pub fn read_local_value(&mut self, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
        self.store.read_local_value(name)
    }

    /// Stores a value beside the log, for this device alone. It is never sent to peers.
    pub fn set_local_value(&mut self, name: &str, value: &[u8]) -> Result<(), StoreError> {
        self.store.set_local_value(name, value)
    }

    /// Reads a value that [`Self::write_sealed_value`] stored; the default if there is none.
    fn read_sealed_value<T: DeserializeOwned + Default>(
        &mut self,
        name: &str,
    ) -> Result<T, StoreError> {
        let sealed = self.store.read_local_value(name)?;
        let bytes = sealed.and_then(|it| self.own_identity.local_key().open_local_value(name, &it));
        Ok(bytes.and_then(|it| decode_exact(&it)).unwrap_or_default())
    }

    /// Stores a local value under the local key.
    fn write_sealed_value(&mut self, name: &str, value: &impl Serialize) -> Result<(), WriteError> {
        let bytes = to_postcard(value);
        let sealed = self.own_identity.local_key().seal_local_value(
            name,
            self.crypto.random_bytes()?,
            &bytes,
        );
        Ok(self.store.set_local_value(name, &sealed)?)
    }

    /// Discards the derived state and reads the whole log again, for example after a rollback.
    pub fn rebuild_state(&mut self) -> Result<(), StoreError> {
        self.rebuild_with(Self::read_log)
    }

    fn rebuild_with(
        &mut self,
        read_log: fn(&mut Self) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        // Nothing is loaded on demand after that has failed, and the recovery code has to open all
        // that it can.
        self.reads_all |= self.state.lacks_document() || self.recovery.is_some();
        self.state = DerivedState::new(self.workspace, &self.own_identity, &self.crypto);
        if let Some(code) = &self.recovery {
            self.state.keys.add_identity(code);
            self.state.views.side_with_code(code.device_id());
        }
        let new_envelopes = std::mem::take(&mut self.new_envelopes);
        let read = read_log(self).and_then(|()| self.read_confirmed_erasures());
        // Envelopes of a transaction that was rolled back are gone.
        let is_here = |it: &EnvelopeId| self.state.index.knows(it);
        self.new_envelopes = new_envelopes.into_iter().filter(is_here).collect();
        read
    }

    pub(crate) fn control(&self) -> &ControlState {
        self.state.views.control()
    }

    /// Returns the member that this device writes as: its own, or a guest while [`Self::run_as`]
    /// uses a stand-in device.
    fn me(&self) -> Option<MemberId> {
        self.control().current_member_of(&self.identity.device_id()).map(|it| it.id)
    }

    fn my_role(&self) -> Option<Role> {
        self.control().role_of(&self.identity.device_id())
    }

    /// Returns a function that tells whether this device has a key of a member's lane in a review,
    /// and may use it. A former facilitator still has keys of a blind review.
    fn lanes_with_keys(&self) -> impl Fn(ReviewId, MemberId) -> bool + use<> {
        let mut readable = BTreeSet::new();
        for (review, folded) in &self.control().reviews {
            for (member, lane) in &folded.lanes {
                let has_key = lane.keys.iter().any(|it| self.state.keys.keyring.contains(it))
                    || lane.keys.is_empty() && !lane.published_keys.is_empty();
                if has_key && self.state.views.may_read_lane(folded, *member) {
                    readable.insert((*review, *member));
                }
            }
        }
        move |review, member| readable.contains(&(review, member))
    }
}

/// Returns `false` if `op` names a key that members can't pass on: one that its author may not
/// hold, or that of a second genesis. Those who got such a key would build on an operation that the
/// others never read.
fn may_name_key(envelope: &VerifiedEnvelope, op: &ControlOp, workspace: WorkspaceId) -> bool {
    if let ControlOp::ChangeKey { key, .. } = op {
        return *key == envelope.header().key;
    }
    !matches!(op, ControlOp::Genesis { .. }) || envelope.id().as_bytes() == workspace.as_bytes()
}

/// Maps `records` with `work`, keeping their order. Only long lists are mapped in parallel, because
/// waking other threads can take long on a busy machine.
fn map_records<T: Sync, R: Send>(records: &[T], work: impl Fn(&T) -> R + Sync + Send) -> Vec<R> {
    if records.len() < MIN_PARALLEL {
        records.iter().map(work).collect()
    } else {
        let meter = Meter::current();
        records.par_iter().with_min_len(MIN_PARALLEL).map(|it| meter.run(|| work(it))).collect()
    }
}
