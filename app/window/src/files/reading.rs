//! The file that a background thread is reading. After a second the window says so, and offers to
//! cancel.

use std::sync::{
    Arc, OnceLock, Weak,
    atomic::{AtomicBool, Ordering::SeqCst},
};

use egui::{Context, Id};
use muster_base::time::Timestamp;

use crate::widgets::feedback;

const PATIENCE_MS: u64 = 1000;

/// A reading that hasn't ended.
#[derive(Debug)]
pub struct FileReading {
    /// Says what is being read.
    pub sentence: String,
    /// The first frame that knew of it.
    began: OnceLock<Timestamp>,
    is_cancelled: AtomicBool,
}

impl FileReading {
    /// Runs `read`, which must change nothing. Returns `None` if the user has cancelled meanwhile.
    pub fn run<T>(ctx: &Context, sentence: String, read: impl FnOnce() -> T) -> Option<T> {
        let reading =
            Arc::new(Self { sentence, began: OnceLock::new(), is_cancelled: false.into() });
        ctx.data_mut(|it| it.insert_temp(Id::NULL, Arc::downgrade(&reading)));
        ctx.request_repaint();
        let result = read();
        (!reading.is_cancelled.load(SeqCst)).then_some(result)
    }

    /// Returns the latest reading, once the user has waited for it.
    pub(crate) fn overdue(ctx: &Context, now: Timestamp) -> Option<Arc<Self>> {
        let latest = ctx.data(|it| it.get_temp::<Weak<Self>>(Id::NULL))?.upgrade();
        let reading = latest.filter(|it| !it.is_cancelled.load(SeqCst))?;
        ctx.request_repaint_after(feedback::PROGRESS_PACE);
        (now >= reading.began.get_or_init(|| now).plus_millis(PATIENCE_MS)).then_some(reading)
    }

    /// Discards the result.
    pub(crate) fn cancel(&self) {
        self.is_cancelled.store(true, SeqCst);
    }
}
