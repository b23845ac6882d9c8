//! Tests with a failure at every call of a store: what was reported as saved must still be there,
//! and a failed step can be repeated.
//!
//! The steps run once to count the calls, then once for each call and each kind of failure. By
//! default only some calls are tested; `MUSTER_FAULTS=all` tests all of them.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::{EnvelopeId, InviteId, MemberId, NodeId, ReviewId};
use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
};
use muster_sync::{
    replica::{Sealing, WriteError},
    store::{EnvelopeStore, SqliteStore, StoreError},
};
use muster_world::{
    Interruption, SampleAnswer, World, crypto_provider::SeededCrypto, faults::Fault,
    run_in_parallel, simulation::small_framework,
};
use tempfile::TempDir;

/// Error of a step.
#[derive(Debug)]
enum StepError {
    Disk(String),
    Refused(#[expect(dead_code, reason = "a failing test prints it")] String),
}

impl From<StoreError> for StepError {
    fn from(err: StoreError) -> Self {
        Self::Disk(err.to_string())
    }
}

impl From<WriteError> for StepError {
    fn from(err: WriteError) -> Self {
        match err {
            WriteError::Store(err) => err.into(),
            WriteError::Refused(_) | WriteError::NoRandomness(_) => {
                Self::Refused(format!("{err:?}"))
            }
        }
    }
}

/// Failure of one call of the store.
#[derive(Debug, Clone, Copy)]
struct PlannedFailure {
    call: u64,
    fault: Fault,
    /// Restarts the device after the failure.
    restarts: bool,
}

/// Envelopes that the step reported as saved.
type StepResult = Result<Vec<EnvelopeId>, StepError>;

/// Kind of store for the log of Ana's device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Disk {
    Memory,
    File,
}

/// Ana's device, whose store fails, and Ben's device.
struct FaultTest {
    world: World,
    review: ReviewId,
    ben: MemberId,
    /// Envelopes that were reported as saved.
    saved: BTreeSet<EnvelopeId>,
    /// Notes of the answers that were reported as saved. They may be in no envelope yet.
    saved_notes: Vec<String>,
    _folder: Option<TempDir>,
}

/// Steps of Ana's device, in their order.
const STEPS: [fn(&mut FaultTest) -> StepResult; 16] = [
    |it| it.answer(0, "first"),
    FaultTest::receive_from_ben,
    |it| {
        let review = it.review;
        let question = it.question(1);
        it.edit(Edit::Comment { review, question, text: "a word".to_owned() })
    },
    |it| it.answer(1, "second"),
    |it| it.edit(Edit::Submit(it.review)),
    FaultTest::invite,
    |it| it.edit(Edit::SetRole { member: it.ben, role: Role::Facilitator }),
    FaultTest::write_due_operations,
    FaultTest::import_bundle,
    |it| it.edit(Edit::Reveal(it.review)),
    FaultTest::write_due_operations,
    |it| it.edit(Edit::Remove(it.ben)),
    FaultTest::store_local_value,
    |it| it.answer(1, "again"),
    |it| it.answer(2, "last"),
    FaultTest::seal_unsent_edits,
];

impl FaultTest {
    /// Prepares the devices. Their bytes are the same each time.
    fn new(disk: Disk, crypto: &SeededCrypto) -> Self {
        let mut world =
            World::with_crypto(Arc::new(crypto.with_same_cache(1)), "ana", small_framework());
        world.join("ana", "ben");
        let review = world.open_review(Secrecy::Blind);
        world.sync_devices("ana", "ben", Interruption::Never);
        let snapshot = world.snapshot("ana");
        let ben = snapshot.members.values().find(|it| it.name == "ben").unwrap().id;
        for (question, level) in [(0, 1), (1, 2), (2, 3)] {
            let question = world.framework.questions()[question].id.clone();
            let sample = SampleAnswer { question, level, note: "Ben".to_owned() };
            world.answer("ben", review, &sample).unwrap();
        }
        let folder = (disk == Disk::File).then(|| tempfile::tempdir().unwrap());
        let store: Box<dyn EnvelopeStore> = match &folder {
            None => Box::new(SqliteStore::in_memory().unwrap()),
            Some(it) => Box::new(SqliteStore::open(&it.path().join("log.sqlite")).unwrap()),
        };
        world.move_to_store("ana", store);
        Self {
            world,
            review,
            ben,
            saved: BTreeSet::new(),
            saved_notes: Vec::new(),
            _folder: folder,
        }
    }

    fn question(&self, index: usize) -> NodeId {
        self.world.framework.questions()[index].id.clone()
    }

    fn edit(&mut self, edit: Edit) -> StepResult {
        let ids = self.world.edit("ana", edit)?;
        Ok(self.only_envelopes(ids))
    }

    /// Leaves out the ids of unsent edits. Those are found by their texts.
    fn only_envelopes(&self, mut ids: Vec<EnvelopeId>) -> Vec<EnvelopeId> {
        ids.retain(|it| !self.world.devices["ana"].replica.is_unsent(it));
        ids
    }

    fn answer(&mut self, question: usize, note: &str) -> StepResult {
        let sample = SampleAnswer {
            question: self.question(question),
            level: note.len() % 4,
            note: note.to_owned(),
        };
        self.world.device("ana").replica.set_sealing(Sealing::Later);
        let ids = self.world.answer("ana", self.review, &sample)?;
        self.saved_notes.push(sample.note);
        Ok(self.only_envelopes(ids))
    }

    fn seal_unsent_edits(&mut self) -> StepResult {
        self.world.device("ana").replica.seal_unsent_edits()?;
        Ok(Vec::new())
    }

    fn write_due_operations(&mut self) -> StepResult {
        self.world.try_write_due_operations("ana")?;
        Ok(Vec::new())
    }

    fn invite(&mut self) -> StepResult {
        let expires = self.world.next_time().plus_millis(1_000_000);
        self.edit(Edit::Invite {
            invite: InviteId::from_bytes([8; 32]),
            role: Role::Respondent,
            member: None,
            dimensions: Vec::new(),
            expires,
            name: "Ben".to_owned(),
        })
    }

    fn receive_from_ben(&mut self) -> StepResult {
        let records = self.world.records("ben");
        let results = self.world.device("ana").replica.accept_records(&records)?;
        Ok(results.into_iter().map(Result::unwrap).collect())
    }

    #[expect(clippy::panic_in_result_fn, reason = "a test")]
    fn import_bundle(&mut self) -> StepResult {
        let sample =
            SampleAnswer { question: self.question(3), level: 0, note: "by stick".to_owned() };
        self.world.answer("ben", self.review, &sample)?;
        let records = self.world.records("ben");
        let ana = &mut self.world.device("ana").replica;
        let preview = ana.preview_import(&records)?;
        let imported = ana.import_records(&records)?;
        assert_eq!((preview.new, imported.refused.len()), (imported.new, 0));
        Ok(Vec::new())
    }

    #[expect(clippy::panic_in_result_fn, reason = "a test")]
    fn store_local_value(&mut self) -> StepResult {
        let ana = &mut self.world.device("ana").replica;
        ana.set_local_value("colour", b"green")?;
        assert_eq!(ana.read_local_value("colour")?.as_deref(), Some(&b"green"[..]));
        Ok(Vec::new())
    }

    /// Checks that Ana's device shows what its log contains, and that nothing reported as saved is
    /// lost.
    fn check(&mut self, context: &str) {
        let ana = self.world.device("ana");
        let disk_fault = ana.disk_fault.clone();
        let verified = disk_fault.without_faults(|| ana.replica.verify()).unwrap();
        assert_eq!(verified.problems, [], "{context}");
        let lost = self.saved.iter().find(|it| !ana.replica.index().contains(it));
        assert_eq!(lost, None, "reported as saved and lost: {context}");
        let questions = [0, 1, 2].map(|it| self.question(it));
        let replica = &mut self.world.device("ana").replica;
        let history = format!("{:?}", questions.map(|it| replica.history(self.review, &it, None)));
        let lost = self.saved_notes.iter().find(|it| !history.contains(&format!("{it:?}")));
        assert_eq!(lost, None, "reported as saved and lost: {context}");
    }

    /// Runs all steps, with a failure at one call, and returns the number of calls.
    fn run(mut self, failure: Option<PlannedFailure>) -> u64 {
        let disk_fault = self.world.device("ana").disk_fault.clone();
        let before = disk_fault.calls();
        if let Some(PlannedFailure { call, fault, .. }) = failure {
            disk_fault.fail_after(call, fault);
        }
        let mut failed = false;
        for (number, step) in STEPS.iter().enumerate() {
            let context = format!("step {number}, {failure:?}");
            match step(&mut self) {
                Ok(ids) => self.saved.extend(ids),
                Err(why) => {
                    assert!(disk_fault.has_fired() && !failed, "{why:?}: {context}");
                    failed = true;
                    if failure.is_some_and(|it| it.restarts || it.fault == Fault::PowerLost) {
                        self.world.reopen("ana");
                    } else {
                        disk_fault.cancel();
                        self.world.device("ana").replica.refresh().unwrap();
                    }
                    self.check(&context);
                    // The user tries again. If the step took effect despite the error, the retry
                    // may be refused.
                    match step(&mut self) {
                        Ok(ids) => self.saved.extend(ids),
                        Err(StepError::Refused(_)) => {}
                        Err(StepError::Disk(why)) => panic!("{why}: {context}"),
                    }
                }
            }
        }
        let calls = disk_fault.calls() - before;
        self.check("at the end");
        self.world.reopen("ana");
        self.check("after a restart");
        self.world.sync_devices("ana", "ben", Interruption::Never);
        let snapshot = format!("{:?}", self.world.snapshot("ana").reviews);
        for note in ["first", "again", "last", "Ben", "a word"] {
            assert!(snapshot.contains(note), "{note} is missing: {failure:?}");
        }
        assert!(self.world.snapshot("ana").members[&self.ben].removed.is_some());
        let [ana, ben] =
            ["ana", "ben"].map(|it| self.world.devices[it].replica.index().root_digest());
        assert_eq!(ana, ben, "both devices have the same envelopes");
        calls
    }
}

/// Runs the steps once for each `stride`th call and each kind of failure.
#[expect(clippy::print_stdout, reason = "the summary shows how much was tested")]
fn check_every_call(disk: Disk, stride: u64) {
    // All runs share the cache of verified signatures and decrypted keys.
    let crypto = SeededCrypto::new(1);
    let calls = FaultTest::new(disk, &crypto).run(None);
    assert!(calls > 40, "the steps call the store: {calls}");
    let all = std::env::var("MUSTER_FAULTS").is_ok_and(|it| it == "all");
    let stride = if all { 1 } else { stride };
    let mut failures: Vec<PlannedFailure> = Vec::new();
    for (kind, fault) in (0..).zip(Fault::ALL) {
        // The offset makes each kind of failure hit different calls.
        let calls = (0..calls).filter(|call| (call + kind * 2) % stride == 0);
        // Runs alternate between continuing and restarting.
        for call in calls {
            let restarts: &[bool] = if all { &[true, false] } else { &[call % 2 == 0] };
            failures.extend(restarts.iter().map(|it| PlannedFailure {
                call,
                fault,
                restarts: *it,
            }));
        }
    }
    let failure_count = failures.len();
    let run_all = |half: &[PlannedFailure]| {
        for failure in half {
            FaultTest::new(disk, &crypto).run(Some(*failure));
        }
    };
    run_in_parallel(failures.chunks(failure_count.div_ceil(2)).map(|half| || run_all(half)));
    println!("{failure_count} failures at {calls} calls of a store, {disk:?}: nothing lost");
}

#[test]
fn a_failing_store_operation_loses_no_saved_data() {
    check_every_call(Disk::Memory, 7);
}

#[test]
fn a_failing_file_operation_loses_no_saved_data() {
    check_every_call(Disk::File, 21);
}
