//! The progress of long work, for the thread that shows it and may cancel it.

use std::{
    io,
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicU64, Ordering::SeqCst},
    },
};

/// Clones refer to the same work.
#[derive(Debug, Clone, Default)]
pub struct WorkProgress(Arc<Counters>);

#[derive(Debug, Default)]
struct Counters {
    done: AtomicU64,
    /// 0 while nothing is counted.
    total: AtomicU64,
    is_cancelled: AtomicBool,
}

impl WorkProgress {
    /// Counts towards `total` until the result is dropped.
    pub fn count_to(&self, total: u64) -> CountedWork {
        self.0.done.store(0, SeqCst);
        self.0.total.store(total.max(1), SeqCst);
        CountedWork(self.clone())
    }

    /// Returns the share that is done, below 100; `None` while nothing is counted.
    pub fn percent(&self) -> Option<u64> {
        let done = self.0.done.load(SeqCst).saturating_mul(100);
        Some(done.checked_div(self.0.total.load(SeqCst))?.min(99))
    }

    /// Lets the work fail at its next step.
    pub fn cancel(&self) {
        self.0.is_cancelled.store(true, SeqCst);
    }

    pub fn is_cancelled(&self) -> bool {
        self.0.is_cancelled.load(SeqCst)
    }
}

/// The worker's end of a [`WorkProgress`].
#[derive(Debug)]
pub struct CountedWork(WorkProgress);

impl CountedWork {
    /// Adds `amount` to what is done. Fails if the work was cancelled.
    pub fn advance(&self, amount: usize) -> io::Result<()> {
        self.0.0.done.fetch_add(amount as u64, SeqCst);
        // Writers would retry after `ErrorKind::Interrupted`.
        if self.0.is_cancelled() { Err(io::Error::other("it was cancelled")) } else { Ok(()) }
    }
}

impl Drop for CountedWork {
    fn drop(&mut self) {
        self.0.0.total.store(0, SeqCst);
    }
}
