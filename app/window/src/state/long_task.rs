//! Work on another thread that may take long: reading a file, making one, or saving a change. After a second the
//! window says so, and offers to cancel.

use std::sync::{Arc, OnceLock, Weak};

use egui::{Context, Id};
use muster_base::{progress::WorkProgress, time::Timestamp};

/// Work that hasn't ended.
#[derive(Debug)]
pub struct LongTask {
    /// Says what is being done.
    pub sentence: String,
    pub progress: WorkProgress,
    /// The first frame that knew of it.
    began: OnceLock<Timestamp>,
}

impl LongTask {
    pub(crate) fn new(sentence: String, progress: WorkProgress) -> Arc<Self> {
        Arc::new(Self { sentence, progress, began: OnceLock::new() })
    }

    /// Runs `read`, which must change nothing. Returns `None` if the user has cancelled meanwhile.
    pub fn read<T>(ctx: &Context, sentence: String, read: impl FnOnce() -> T) -> Option<T> {
        let reading = Self::new(sentence, WorkProgress::default());
        ctx.data_mut(|it| it.insert_temp(Id::NULL, Arc::downgrade(&reading)));
        ctx.request_repaint();
        let result = read();
        (!reading.progress.is_cancelled()).then_some(result)
    }

    /// Returns the latest [reading](Self::read), unless it has ended.
    pub(crate) fn latest_reading(ctx: &Context) -> Option<Arc<Self>> {
        ctx.data(|it| it.get_temp::<Weak<Self>>(Id::NULL))?.upgrade()
    }

    /// Returns the whole seconds that the user has waited for it.
    pub(crate) fn seconds(&self, now: Timestamp) -> u64 {
        now.0.saturating_sub(self.began.get_or_init(|| now).0) / 1000
    }
}
