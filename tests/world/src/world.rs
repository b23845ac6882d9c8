//! Members' devices, each a replica in memory, which exchange records with the real sync sessions.
//!
//! The clock is simulated. Keys and nonces are random, unless a world is created from a seed: then
//! its bytes are always the same. *Due operations* are those that a replica writes by itself, such
//! as keys for new members.

mod copies;
mod exchange;
mod story;

use std::{collections::BTreeMap, fmt, ops::Range, sync::Arc};

use muster_base::{
    ids::{EnvelopeId, MemberId, NodeId, ReviewId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    content::edit::Edit,
    control::{
        fold::DisputeState,
        op::{Role, Secrecy},
    },
    snapshot::{LaneAccess, Review, Workspace},
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{self, Framework},
};
use muster_sync::{
    format::{
        crypto_provider::{CryptoProvider, SystemCrypto},
        envelope::{SealedEnvelope, VerifiedEnvelope},
        join_request::JoinRequest,
        keys::identity::Identity,
        ticket::Ticket,
    },
    replica::{
        DocumentStorage, FoundingNames, JoinAnswer, ReadRows, Replica, WorkspaceFounding,
        WriteError,
    },
    store::{EnvelopeStore, SqliteStore},
};

use crate::{
    crypto_provider::SeededCrypto,
    faults::{FaultTrigger, FaultyStore},
};

pub(crate) use self::exchange::store_records;
pub use self::exchange::{Interruption, Traffic, capture_traffic, exchange};

/// Position of the author's device id in a record.
const AUTHOR_BYTES: Range<usize> = 13..45;
/// Position of the sequence number in a record.
const SEQ_BYTES: Range<usize> = 45..49;

/// Time at which a world begins.
pub const NOW: Timestamp = Timestamp(1_795_000_000_000);

/// Device of a member.
pub struct Device {
    /// Name in scripts and test failures.
    pub name: String,
    pub replica: Replica,
    /// Makes a chosen call of its store fail.
    pub disk_fault: FaultTrigger,
    /// Reads lanes from its store.
    read_rows: ReadRows,
    /// Milliseconds by which its clock is ahead.
    ahead: u64,
}

impl fmt::Debug for Device {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Device").field("name", &self.name).finish_non_exhaustive()
    }
}

/// Devices of one workspace, with a simulated clock.
#[derive(Debug)]
pub struct World {
    /// Devices by name.
    pub devices: BTreeMap<String, Device>,
    /// Framework of the assessment.
    pub framework: Arc<Framework>,
    founder: String,
    recovery_code: String,
    now: Timestamp,
    device_count: u32,
    /// Cache of verified envelopes, because devices restart often.
    verified: BTreeMap<[u8; 32], VerifiedEnvelope>,
    crypto: Arc<dyn CryptoProvider>,
    /// Stored documents of the devices that were restarted. They stay when a log goes back to a
    /// backup.
    documents: Option<tempfile::TempDir>,
}

/// Returns the identity of the device with this number.
fn identity(number: u32) -> Identity {
    let bytes = number.to_be_bytes();
    Identity::from_seed(blake3::derive_key("muster tests: a device of the world", &bytes))
}

/// Returns a store in memory, and the trigger that makes it fail.
fn store_in_memory(
    identity: &Identity,
    envelopes: &[VerifiedEnvelope],
) -> (FaultyStore, FaultTrigger) {
    let store = SqliteStore::in_memory().expect("a store in memory can be created");
    let mut store = store.with_local_key(identity.local_key());
    store.append_envelopes(envelopes).expect("an empty store accepts envelopes");
    let disk_fault = FaultTrigger::default();
    (FaultyStore::new(Box::new(store), disk_fault.clone()), disk_fault)
}

impl World {
    /// Creates a workspace of `founder` with the default framework.
    ///
    /// # Panics
    /// If the workspace can't be created.
    pub fn new(founder: &str) -> Self {
        let framework =
            framework::shipped_framework("five-dimensions").expect("a framework is shipped");
        Self::with_framework(founder, framework)
    }

    /// Creates a workspace of `founder` with `framework`.
    ///
    /// # Panics
    /// If the workspace can't be created.
    pub fn with_framework(founder: &str, framework: Arc<Framework>) -> Self {
        Self::with_crypto(Arc::new(SystemCrypto), founder, framework)
    }

    /// Creates a workspace like [`Self::with_framework`], with all random values taken from `seed`.
    ///
    /// # Panics
    /// If the workspace can't be created.
    pub fn from_seed(seed: u64, founder: &str, framework: Arc<Framework>) -> Self {
        Self::with_crypto(Arc::new(SeededCrypto::new(seed)), founder, framework)
    }

    /// Creates a workspace like [`Self::with_framework`], with `crypto`.
    ///
    /// # Panics
    /// If the workspace can't be created.
    pub fn with_crypto(
        crypto: Arc<dyn CryptoProvider>,
        founder: &str,
        framework: Arc<Framework>,
    ) -> Self {
        let identity = identity(1);
        let names = FoundingNames { workspace: "Harbour", member: founder, device: founder };
        let founding = WorkspaceFounding::prepare_with(&*crypto, &identity, &names, NOW);
        let founding = founding.expect("a workspace can be founded");
        let (store, disk_fault) = store_in_memory(&identity, &founding.envelopes);
        let read_rows = store.row_reader();
        let store = Box::new(store);
        let replica =
            Replica::open_with(Arc::clone(&crypto), founding.workspace, identity, store, None);
        let replica = replica.expect("a new workspace can be opened");
        let name = founder.to_owned();
        let device = Device { name, replica, disk_fault, read_rows, ahead: 0 };
        Self {
            devices: BTreeMap::from([(founder.to_owned(), device)]),
            framework,
            founder: founder.to_owned(),
            recovery_code: founding.recovery,
            now: NOW,
            device_count: 1,
            verified: BTreeMap::new(),
            crypto,
            documents: None,
        }
    }

    /// Returns the crypto provider of all devices.
    pub fn crypto(&self) -> &Arc<dyn CryptoProvider> {
        &self.crypto
    }

    /// Returns the device called `name`.
    ///
    /// # Panics
    /// If there is none.
    pub fn device(&mut self, name: &str) -> &mut Device {
        self.devices.get_mut(name).expect("the device exists")
    }

    /// Returns the snapshot of the device called `name`.
    pub fn snapshot(&mut self, name: &str) -> Workspace {
        let Device { replica, disk_fault, .. } = self.device(name);
        disk_fault.without_faults(|| replica.snapshot())
    }

    /// Advances the time by a second and returns it.
    pub fn next_time(&mut self) -> Timestamp {
        self.now = self.now.plus_millis(1_000);
        self.now
    }

    /// Sets the clock of `name` ahead, in milliseconds.
    pub fn set_clock_ahead(&mut self, name: &str, ahead: u64) {
        self.device(name).ahead = ahead;
    }

    /// Returns the next time on the clock of `name`.
    pub fn clock_time(&mut self, name: &str) -> Timestamp {
        let now = self.next_time();
        now.plus_millis(self.device(name).ahead)
    }

    /// Writes `edit` on the device `name`.
    pub fn edit(&mut self, name: &str, edit: Edit) -> Result<Vec<EnvelopeId>, WriteError> {
        let now = self.clock_time(name);
        self.device(name).replica.commit_edit(edit, now)
    }

    /// Admits a new member with a new device, both called `name`, through the device `host`.
    ///
    /// # Panics
    /// If the host can't invite.
    pub fn join(&mut self, host: &str, name: &str) {
        self.admit(host, name, name);
    }

    /// Adds another device, called `name`, for the member who uses `host`.
    pub fn join_own_device(&mut self, host: &str, name: &str) {
        let person = self.person(host);
        self.admit(host, name, &person);
    }

    /// Adds another device, called `name`, for the member `person`. The owner who uses `host`
    /// invites them again, while their other devices know nothing of it.
    pub fn reinvite(&mut self, host: &str, name: &str, person: &str) {
        self.admit(host, name, person);
    }

    /// Returns the person who uses the device `name`.
    pub fn person(&mut self, name: &str) -> String {
        self.snapshot(name).own_member().map_or_default(|it| it.name.clone())
    }

    /// Adds a device called `name` for `person`: a new member if there is none of that name.
    fn admit(&mut self, host: &str, name: &str, person: &str) {
        let now = self.clock_time(host);
        self.device_count += 1;
        let number = self.device_count;
        let dimensions = self.framework.dimensions().iter().map(|it| it.id.clone()).collect();
        let crypto = Arc::clone(&self.crypto);
        let host = &mut self.device(host).replica;
        let mut secret = [0; 16];
        secret.iter_mut().zip(number.to_be_bytes()).for_each(|(to, from)| *to = from);
        let workspace = host.workspace();
        let ticket = Ticket::new(workspace, secret);
        let members = host.snapshot().members;
        let member = members.values().find(|it| it.name == person).map(|it| it.id);
        let edit = Edit::Invite {
            invite: ticket.invite_id(),
            role: Role::Respondent,
            member,
            dimensions: if member.is_some() { Vec::new() } else { dimensions },
            expires: now.plus_millis(86_400_000),
            name: person.to_owned(),
        };
        host.commit_edit(edit, now).expect("an owner can invite");
        let identity = identity(number);
        let card = identity.device_card(name);
        let request = JoinRequest::to_join(&ticket, card, person, identity.signer());
        let mut answer = host.answer_join_request(&request, now);
        if matches!(answer, Ok(JoinAnswer::Waiting { .. })) {
            host.commit_edit(Edit::Accept(identity.device_id()), now).expect("an owner can accept");
            answer = host.answer_join_request(&request, now);
        }
        let Ok(JoinAnswer::Admitted { genesis }) = answer else { return };
        let genesis = SealedEnvelope::parse(&genesis)
            .and_then(|it| it.verify_with(&*crypto, ticket.workspace));
        let (store, disk_fault) =
            store_in_memory(&identity, &[genesis.expect("the genesis is valid")]);
        let read_rows = store.row_reader();
        let store = Box::new(store);
        let replica = Replica::open_with(crypto, ticket.workspace, identity, store, None);
        let mut replica = replica.expect("a new member can open the workspace");
        exchange(&mut replica, host, Interruption::Never);
        let device = Device { name: name.to_owned(), replica, disk_fault, read_rows, ahead: 0 };
        self.devices.insert(name.to_owned(), device);
    }

    /// Opens a review as the founder. All members are assigned all questions.
    ///
    /// # Panics
    /// If the review can't be opened.
    pub fn open_review(&mut self, secrecy: Secrecy) -> ReviewId {
        let founder = self.founder.clone();
        let snapshot = self.snapshot(&founder);
        let dimensions = self.framework.dimensions();
        let assign_all = |member: &MemberId| {
            let member = *member;
            dimensions.iter().map(move |it| (member, it.id.clone()))
        };
        let assignments = snapshot.members.keys().flat_map(assign_all).collect();
        let pack = self.framework.canonical_bytes();
        if snapshot.assessments.is_empty() {
            let title = "Security".to_owned();
            let scope = "all".to_owned();
            let created = self.edit(&founder, Edit::CreateAssessment { pack, title, scope });
            drop(created.expect("an owner can create an assessment"));
        }
        let snapshot = self.snapshot(&founder);
        let assessment = *snapshot.assessments.keys().next().expect("it was just made");
        let half_years = snapshot.reviews.len() + 1;
        let title = format!("{} H{}", 2026 + half_years / 2, 1 + half_years % 2);
        let edit = Edit::OpenReview { assessment, title, secrecy, due: None, assignments };
        drop(self.edit(&founder, edit).expect("an owner can open a review"));
        let snapshot = self.snapshot(&founder);
        snapshot.current_review().map(|it| it.id).expect("it was just opened")
    }

    /// Writes an answer on the device `name`.
    pub fn answer(
        &mut self,
        name: &str,
        review: ReviewId,
        sample: &SampleAnswer,
    ) -> Result<Vec<EnvelopeId>, WriteError> {
        let node = self.question(&sample.question);
        let options = node.and_then(|it| self.framework.scale_of(&it)).map(|it| it.options.clone());
        let option = options.and_then(|options| options.get(sample.level).map(|it| it.id.clone()));
        let (Some(node), Some(option)) = (self.question(&sample.question), option) else {
            return Ok(Vec::new());
        };
        let answer =
            Answer { note: sample.note.clone(), ..Answer::new(AnswerValue::Option(option)) };
        let answers = vec![(node.id, Some(answer))];
        self.edit(name, Edit::Answer { review, answers })
    }

    fn question(&self, id: &NodeId) -> Option<framework::Node> {
        self.framework.node(id).cloned()
    }

    /// Syncs two devices. The connection may break.
    pub fn sync_devices(&mut self, a: &str, b: &str, interruption: Interruption) -> Traffic {
        let Some(mut first) = self.devices.remove(a) else { return Traffic::default() };
        let traffic = match self.devices.get_mut(b) {
            Some(second) => exchange(&mut first.replica, &mut second.replica, interruption),
            None => Traffic::default(),
        };
        self.devices.insert(a.to_owned(), first);
        self.write_due_operations(a);
        self.write_due_operations(b);
        traffic
    }

    /// Writes the due operations of the device `name`.
    ///
    /// # Panics
    /// If that fails, unless the attempt showed that its user has to choose a side first.
    pub fn write_due_operations(&mut self, name: &str) {
        if let Err(err) = self.try_write_due_operations(name) {
            let state = self.snapshot(name).dispute().map(|it| it.state);
            assert!(
                matches!(err, WriteError::Refused(_)) && state == Some(DisputeState::Undecided),
                "{name} can't write its due operations: {err:?}"
            );
        }
    }

    /// Writes the due operations of the device `name`. Its disk may fail.
    pub fn try_write_due_operations(&mut self, name: &str) -> Result<bool, WriteError> {
        let now = self.clock_time(name);
        self.device(name).replica.write_due_operations(now)
    }

    /// Returns all records of the device `name` by author and sequence number, also those without
    /// their payload.
    ///
    /// # Panics
    /// If the store doesn't return its records.
    pub fn records(&mut self, name: &str) -> Vec<Vec<u8>> {
        let device = self.device(name);
        let replica = &mut device.replica;
        let disk_fault = device.disk_fault.clone();
        let mut ids = exchange::ids(replica);
        ids.extend(replica.missing_payloads());
        let found = disk_fault.without_faults(|| replica.read_records(&ids, usize::MAX));
        let mut records = found.expect("a store in memory returns its records").0;
        // Sorted by author and number, so that a seed selects the same records although their ids
        // are random.
        records.sort_by_cached_key(|it| {
            let author = it.get(AUTHOR_BYTES);
            let seq = it.get(SEQ_BYTES);
            author.zip(seq).map(|(author, seq)| (author.to_vec(), seq.to_vec()))
        });
        records
    }

    /// Returns the records of the unsent edits of the device `name`.
    ///
    /// # Panics
    /// If the store doesn't return them.
    pub fn unsent_records(&mut self, name: &str) -> Vec<Vec<u8>> {
        let Device { replica, disk_fault, .. } = self.device(name);
        let found = disk_fault.without_faults(|| replica.unsent_records());
        found.expect("a store in memory returns its records")
    }

    /// Gives a restarted or cloned device the `records` of the unsent edits that its disk held.
    ///
    /// # Panics
    /// If the store doesn't accept them.
    pub fn adopt_unsent(&mut self, name: &str, records: &[Vec<u8>]) {
        let adopted = self.device(name).replica.adopt_unsent_edits(records);
        adopted.expect("a store in memory accepts records");
    }

    /// Delivers `records` to the device `to`, in this order.
    ///
    /// # Panics
    /// If the device rejects one.
    pub fn deliver_records(&mut self, to: &str, records: &[Vec<u8>]) {
        for result in self
            .device(to)
            .replica
            .accept_records(records)
            .expect("a store in memory accepts records")
        {
            let _id: EnvelopeId = result.expect("replicas accept each other's records");
        }
        self.write_due_operations(to);
    }

    /// Restarts the device `name` with `records`: its own in any order, or an old backup.
    ///
    /// # Panics
    /// If that fails.
    pub fn restart(&mut self, name: &str, records: &[Vec<u8>]) {
        let workspace = self.device(name).replica.workspace();
        let verified: Vec<VerifiedEnvelope> =
            records.iter().map(|it| self.verify(workspace, it)).collect();
        let identity = self.device(name).replica.identity().clone();
        let (store, disk_fault) = store_in_memory(&identity, &verified);
        self.start(name, store, disk_fault);
    }

    fn verify(&mut self, workspace: WorkspaceId, record: &[u8]) -> VerifiedEnvelope {
        let crypto = Arc::clone(&self.crypto);
        let cache = &mut self.verified;
        let verified = cache.entry(*blake3::hash(record).as_bytes()).or_insert_with(|| {
            let parsed = SealedEnvelope::parse(record);
            let verified = parsed.and_then(|it| it.verify_with(&*crypto, workspace));
            verified.expect("stored records are valid")
        });
        verified.clone()
    }

    /// Restarts the device `name` with its store, which works again.
    ///
    /// # Panics
    /// If that fails.
    pub fn reopen(&mut self, name: &str) {
        let Some(device) = self.devices.remove(name) else { return };
        let Device { name: device_name, replica, disk_fault, read_rows, ahead } = device;
        let workspace = replica.workspace();
        let identity = replica.identity().clone();
        disk_fault.cancel();
        let mut store = replica.close();
        store.rollback().expect("a transaction can be rolled back");
        let records = store.records_after(0, usize::MAX).expect("the log can be read");
        // Lanes are unloaded after a few edits, not after thousands.
        let max_loaded_edits = records.len() % 4;
        let documents = self
            .documents
            .get_or_insert_with(|| tempfile::tempdir().expect("a folder can be made"));
        let storage = DocumentStorage {
            folder: documents.path().join(name),
            read_rows: Arc::clone(&read_rows),
            max_loaded_edits,
        };
        let crypto = Arc::clone(&self.crypto);
        let opened = Replica::open_with(crypto, workspace, identity, store, Some(storage));
        let replica = opened.expect("a stored workspace can be opened");
        let device = Device { name: device_name, replica, disk_fault, read_rows, ahead };
        self.devices.insert(name.to_owned(), device);
    }

    /// Moves the device `name` with all its records to another, empty store.
    ///
    /// # Panics
    /// If that fails.
    pub fn move_to_store(&mut self, name: &str, store: Box<dyn EnvelopeStore>) {
        let workspace = self.device(name).replica.workspace();
        let records = self.records(name);
        let verified: Vec<VerifiedEnvelope> =
            records.iter().map(|it| self.verify(workspace, it)).collect();
        let disk_fault = FaultTrigger::default();
        let mut store = FaultyStore::new(store, disk_fault.clone());
        store.append_envelopes(&verified).expect("an empty store accepts envelopes");
        self.start(name, store, disk_fault);
    }

    /// Opens the workspace of the device `name` again from `store`.
    fn start(&mut self, name: &str, store: FaultyStore, disk_fault: FaultTrigger) {
        let crypto = Arc::clone(&self.crypto);
        let device = self.device(name);
        let workspace = device.replica.workspace();
        let identity = device.replica.identity().clone();
        device.read_rows = store.row_reader();
        device.replica = Replica::open_with(crypto, workspace, identity, Box::new(store), None)
            .expect("a stored workspace can be opened");
        device.disk_fault = disk_fault;
    }

    /// Moves the devices in `names` to a world of their own, which can run in another thread.
    #[must_use]
    pub fn split_off(&mut self, names: &[String]) -> Self {
        let devices = names.iter().filter_map(|it| self.devices.remove_entry(it)).collect();
        Self {
            documents: None,
            devices,
            framework: Arc::clone(&self.framework),
            founder: self.founder.clone(),
            recovery_code: self.recovery_code.clone(),
            now: self.now,
            device_count: self.device_count,
            verified: BTreeMap::new(),
            crypto: Arc::clone(&self.crypto),
        }
    }

    /// Moves the devices of another world back into this one.
    pub fn merge(&mut self, part: Self) {
        self.now = self.now.max(part.now);
        self.devices.extend(part.devices);
    }

    /// Syncs many devices along a tree until nothing is left to exchange. Returns whether they
    /// finish.
    pub fn sync_as_tree(&mut self, names: &[String]) -> bool {
        for _round in 0..12 {
            let mut transferred = 0;
            // From the leaves to the root, and back.
            for index in (1..names.len()).rev().chain(1..names.len()) {
                // Every device has up to eight others below it.
                let (Some(parent), Some(child)) = (names.get((index - 1) / 8), names.get(index))
                else {
                    continue;
                };
                transferred += self.sync_devices(parent, child, Interruption::Never).records;
            }
            if transferred == 0 {
                return true;
            }
        }
        false
    }

    /// Syncs all devices with each other until nothing is left to exchange.
    ///
    /// # Panics
    /// If they never finish.
    pub fn sync_all(&mut self) {
        let is_finished = (0..20).any(|_round| self.sync_each_pair() == 0);
        assert!(is_finished, "the devices never finish their exchange");
    }

    /// Syncs each device once with each other. Returns the number of transferred records.
    fn sync_each_pair(&mut self) -> usize {
        let names: Vec<String> = self.devices.keys().cloned().collect();
        let mut transferred = 0;
        for a in &names {
            for b in names.iter().filter(|it| *it > a) {
                transferred += self.sync_devices(a, b, Interruption::Never).records;
            }
        }
        transferred
    }
}

/// Answer to a question with levels.
#[derive(Debug, Clone)]
pub struct SampleAnswer {
    /// Question to answer.
    pub question: NodeId,
    /// Number of the option, from 0.
    pub level: usize,
    /// Note of the answer.
    pub note: String,
}

/// Returns `workspace` without what depends on the device that shows it, for comparisons.
pub fn without_viewer(mut workspace: Workspace) -> Workspace {
    workspace.me = None;
    workspace.device = muster_base::ids::DeviceId::from_bytes([0; 32]);
    workspace.warnings.sort_by_cached_key(|it| format!("{it:?}"));
    workspace.warnings.dedup();
    let signatures = workspace.sign_offs.values_mut().flat_map(|it| &mut it.signatures);
    let signed = signatures.filter_map(|it| it.review.as_mut());
    for review in workspace.reviews.values_mut().chain(signed) {
        let mut neutral = Review::clone(review);
        for lane in neutral.lanes.values_mut() {
            if lane.access == LaneAccess::Mine {
                lane.access = LaneAccess::Readable;
            }
        }
        *review = neutral.into();
    }
    workspace
}
