//! A store that fails at a chosen call.
//!
//! All calls are counted, and the chosen one fails. Everything that was reported as stored before
//! must still be there afterwards.

#![expect(clippy::disallowed_types, reason = "the mutex stands for a file with two connections")]

use std::{
    fmt,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicBool, AtomicU8, AtomicU64, Ordering::SeqCst},
    },
};

use muster_base::ids::EnvelopeId;
use muster_sync::{
    format::envelope::VerifiedEnvelope,
    replica::ReadRows,
    store::{EnvelopeStore, LogRecord, StoreError},
};

/// Kind of failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// The call does nothing. The next one works again.
    NotDone,
    /// The call takes effect, but reports an error. Within a transaction, only half of its
    /// envelopes are written.
    HalfDone,
    /// This call and all later ones do nothing, as after a power cut.
    PowerLost,
}

impl Fault {
    /// All kinds.
    pub const ALL: [Self; 3] = [Self::NotDone, Self::HalfDone, Self::PowerLost];
}

/// Number of a call that never happens.
const NEVER: u64 = u64::MAX;

/// Decides which call fails. Clones share their state.
#[derive(Debug, Clone)]
pub struct FaultTrigger(Arc<TriggerState>);

#[derive(Debug)]
struct TriggerState {
    calls: AtomicU64,
    failing_call: AtomicU64,
    fault: AtomicU8,
    has_fired: AtomicBool,
    is_paused: AtomicBool,
}

impl Default for FaultTrigger {
    fn default() -> Self {
        let calls = AtomicU64::new(0);
        let failing_call = AtomicU64::new(NEVER);
        let fault = AtomicU8::new(0);
        let has_fired = AtomicBool::new(false);
        let is_paused = AtomicBool::new(false);
        Self(Arc::new(TriggerState { calls, failing_call, fault, has_fired, is_paused }))
    }
}

impl FaultTrigger {
    /// Lets one call fail, after `successes` successful ones.
    pub fn fail_after(&self, successes: u64, fault: Fault) {
        let index = Fault::ALL.iter().position(|it| *it == fault);
        self.0.fault.store(index.and_then(|it| u8::try_from(it).ok()).unwrap_or(0), SeqCst);
        self.0.failing_call.store(self.calls().saturating_add(successes), SeqCst);
        self.0.has_fired.store(false, SeqCst);
    }

    /// Lets no further call fail.
    pub fn cancel(&self) {
        self.0.failing_call.store(NEVER, SeqCst);
        self.0.has_fired.store(false, SeqCst);
    }

    /// Returns whether a call has failed since [`Self::fail_after`].
    pub fn has_fired(&self) -> bool {
        self.0.has_fired.load(SeqCst)
    }

    /// Returns how many calls there were.
    pub fn calls(&self) -> u64 {
        self.0.calls.load(SeqCst)
    }

    /// Runs `work`, in which calls neither count nor fail.
    pub fn without_faults<T>(&self, work: impl FnOnce() -> T) -> T {
        self.0.is_paused.store(true, SeqCst);
        let result = work();
        self.0.is_paused.store(false, SeqCst);
        result
    }

    /// Counts a call. Returns its failure, if it is to fail.
    fn next_call(&self) -> Option<Fault> {
        if self.0.is_paused.load(SeqCst) {
            return None;
        }
        let call = self.0.calls.fetch_add(1, SeqCst);
        let failing_call = self.0.failing_call.load(SeqCst);
        let fault = Fault::ALL.get(usize::from(self.0.fault.load(SeqCst))).copied()?;
        let is_due = call == failing_call || (fault == Fault::PowerLost && call > failing_call);
        if is_due {
            self.0.has_fired.store(true, SeqCst);
        }
        is_due.then_some(fault)
    }
}

/// A store whose calls fail when its trigger says so.
pub struct FaultyStore {
    inner: Arc<Mutex<Box<dyn EnvelopeStore>>>,
    trigger: FaultTrigger,
    is_in_transaction: bool,
}

impl fmt::Debug for FaultyStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FaultyStore").field("trigger", &self.trigger).finish_non_exhaustive()
    }
}

impl FaultyStore {
    /// Wraps `inner`, so that `trigger` decides which of its calls fail.
    pub fn new(inner: Box<dyn EnvelopeStore>, trigger: FaultTrigger) -> Self {
        Self { inner: Arc::new(Mutex::new(inner)), trigger, is_in_transaction: false }
    }

    /// Returns a function that reads rows of this store, as a second database connection does. Its
    /// calls never fail.
    pub(crate) fn row_reader(&self) -> ReadRows {
        let inner = Arc::clone(&self.inner);
        Arc::new(move |rows| {
            let mut inner = inner.lock().unwrap_or_else(PoisonError::into_inner);
            let pages = rows.iter().map(|row| inner.records_after(row.saturating_sub(1), 1));
            Ok(pages.collect::<Result<Vec<_>, _>>()?.concat())
        })
    }

    /// Runs `work`, unless the call is to fail. `half_work` is what a half-done call does.
    fn call<T>(
        &mut self,
        work: impl FnOnce(&mut dyn EnvelopeStore) -> Result<T, StoreError>,
        half_work: impl FnOnce(&mut dyn EnvelopeStore) -> Result<(), StoreError>,
    ) -> Result<T, StoreError> {
        let mut inner = self.inner.lock().unwrap_or_else(PoisonError::into_inner);
        match self.trigger.next_call() {
            None => work(&mut **inner),
            Some(Fault::NotDone | Fault::PowerLost) => Err(StoreError::Full),
            Some(Fault::HalfDone) => {
                half_work(&mut **inner)?;
                Err(StoreError::Io(std::io::Error::other("the call was cut off")))
            }
        }
    }
}

#[expect(clippy::unnecessary_wraps, reason = "the signature is that of steps that can fail")]
fn no_half_work(_: &mut dyn EnvelopeStore) -> Result<(), StoreError> {
    Ok(())
}

impl EnvelopeStore for FaultyStore {
    fn begin(&mut self) -> Result<(), StoreError> {
        self.call(|it| it.begin(), no_half_work)?;
        self.is_in_transaction = true;
        Ok(())
    }

    fn commit(&mut self) -> Result<(), StoreError> {
        let result = self.call(|it| it.commit(), |it| it.commit());
        self.is_in_transaction &= result.is_err();
        result
    }

    fn rollback(&mut self) -> Result<(), StoreError> {
        self.is_in_transaction = false;
        self.call(|it| it.rollback(), |it| it.rollback())
    }

    fn append_envelopes(
        &mut self,
        envelopes: &[VerifiedEnvelope],
    ) -> Result<Vec<bool>, StoreError> {
        // Outside a transaction, an append stores all envelopes or none.
        let stored_count =
            if self.is_in_transaction { envelopes.len() / 2 } else { envelopes.len() };
        let half = envelopes.get(..stored_count).unwrap_or_default();
        self.call(|it| it.append_envelopes(envelopes), |it| it.append_envelopes(half).map(drop))
    }

    fn copy_records(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError> {
        self.call(|it| it.copy_records(ids), |it| it.copy_records(ids))
    }

    fn replace_envelopes(&mut self, envelopes: &[VerifiedEnvelope]) -> Result<(), StoreError> {
        let stored_count =
            if self.is_in_transaction { envelopes.len() / 2 } else { envelopes.len() };
        let half = envelopes.get(..stored_count).unwrap_or_default();
        self.call(|it| it.replace_envelopes(envelopes), |it| it.replace_envelopes(half))
    }

    fn wipe_replaced(&mut self) -> Result<(), StoreError> {
        self.call(|it| it.wipe_replaced(), |it| it.wipe_replaced())
    }

    fn records_after(&mut self, row: u64, limit: usize) -> Result<Vec<LogRecord>, StoreError> {
        self.call(|it| it.records_after(row, limit), no_half_work)
    }

    fn read_record(&mut self, id: EnvelopeId) -> Result<Option<Vec<u8>>, StoreError> {
        self.call(|it| it.read_record(id), no_half_work)
    }

    fn add_unsent(&mut self, record: &[u8]) -> Result<(), StoreError> {
        self.call(|it| it.add_unsent(record), |it| it.add_unsent(record))
    }

    fn remove_unsent(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError> {
        self.call(|it| it.remove_unsent(ids), |it| it.remove_unsent(ids))
    }

    fn unsent_records(&mut self) -> Result<Vec<LogRecord>, StoreError> {
        self.call(|it| it.unsent_records(), no_half_work)
    }

    fn has_changed(&mut self) -> Result<bool, StoreError> {
        self.call(|it| it.has_changed(), no_half_work)
    }

    fn read_local_value(&mut self, key: &str) -> Result<Option<Vec<u8>>, StoreError> {
        self.call(|it| it.read_local_value(key), no_half_work)
    }

    fn set_local_value(&mut self, key: &str, value: &[u8]) -> Result<(), StoreError> {
        self.call(|it| it.set_local_value(key, value), |it| it.set_local_value(key, value))
    }
}
