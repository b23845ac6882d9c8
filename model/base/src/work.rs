//! Counts of expensive steps, for tests and benchmarks. Unlike times, they are the same on every
//! machine.
//!
//! Steps are counted only during [`measure`], on its thread and on threads that were given its
//! [`Meter`].

use std::{
    cell::RefCell,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

thread_local! {
    static METER: RefCell<Meter> = const { RefCell::new(Meter(None)) };
}

/// The number of steps of each kind.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Work<N = usize> {
    pub records_decrypted: N,
    /// Those of the decrypted records that hold levels or free text.
    pub answers_decrypted: N,
    pub keys_unwrapped: N,
    /// Folds of the control history.
    pub folds: N,
    pub reviews_computed: N,
    pub dossier_keys_parsed: N,
    /// Searches for a key or a range of keys in a lane or dossier.
    pub document_searches: N,
    /// Times that Automerge read a whole lane or dossier, to apply edits.
    pub document_walks: N,
    /// Lists of the questions to discuss. Each walks through the answers of all people.
    pub agendas: N,
    /// Lists of all findings of a series.
    pub finding_lists: N,
    /// Lists of all dates of a site.
    pub date_lists: N,
    /// Documents that the typesetter laid out.
    pub layouts: N,
    /// Rows of long lists that the window drew.
    pub rows_drawn: N,
    /// Times that the node woke up without an event.
    pub ticks: N,
}

/// The counters of a thread, if it is being measured.
#[derive(Debug, Clone)]
pub struct Meter(Option<Arc<Work<AtomicUsize>>>);

impl Meter {
    /// Returns the meter of this thread, for threads that work on its behalf.
    pub fn current() -> Self {
        METER.with_borrow(Self::clone)
    }

    /// Runs `task`, and counts its steps on this meter.
    pub fn run<T>(&self, task: impl FnOnce() -> T) -> T {
        let outer = METER.replace(self.clone());
        let result = task();
        METER.set(outer);
        result
    }
}

/// Counts one step, as in `count(|it| &it.folds)`.
pub fn count(counter: fn(&Work<AtomicUsize>) -> &AtomicUsize) {
    METER.with_borrow(|meter| {
        if let Some(counters) = &meter.0 {
            counter(counters).fetch_add(1, Ordering::Relaxed);
        }
    });
}

/// Runs `task`, and returns its result with the steps that it took.
pub fn measure<T>(task: impl FnOnce() -> T) -> (T, Work) {
    let counters = Arc::<Work<AtomicUsize>>::default();
    let result = Meter(Some(Arc::clone(&counters))).run(task);
    let read = |it: &AtomicUsize| it.load(Ordering::Relaxed);
    let work = Work {
        records_decrypted: read(&counters.records_decrypted),
        answers_decrypted: read(&counters.answers_decrypted),
        keys_unwrapped: read(&counters.keys_unwrapped),
        folds: read(&counters.folds),
        reviews_computed: read(&counters.reviews_computed),
        dossier_keys_parsed: read(&counters.dossier_keys_parsed),
        document_searches: read(&counters.document_searches),
        document_walks: read(&counters.document_walks),
        agendas: read(&counters.agendas),
        finding_lists: read(&counters.finding_lists),
        date_lists: read(&counters.date_lists),
        layouts: read(&counters.layouts),
        rows_drawn: read(&counters.rows_drawn),
        ticks: read(&counters.ticks),
    };
    (result, work)
}
