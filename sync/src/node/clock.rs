//! The wall clock. No other module reads it.

use std::{
    cell::Cell,
    time::{Duration, SystemTime, UNIX_EPOCH},
};

use muster_model::time::Timestamp;

thread_local! {
    static OFFSET: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// Returns the time by which this thread's clock is ahead of the system's. It is zero except in tests.
pub fn thread_offset() -> Duration {
    OFFSET.get()
}

/// Sets this thread's clock ahead, so that a test can span months without affecting the tests beside it.
pub fn set_thread_offset(offset: Duration) {
    OFFSET.set(offset);
}

/// Reads the wall clock, which can jump in both directions. A time before 1970 is returned as zero.
#[expect(clippy::disallowed_methods, reason = "this is the node's clock")]
pub fn now() -> Timestamp {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp(u64::try_from(since.saturating_add(thread_offset()).as_millis()).unwrap_or(u64::MAX))
}

/// Returns whether this machine was suspended between two ticks: they are 15 seconds apart instead of a fraction of one.
pub(super) fn was_suspended(last_tick: Timestamp, now: Timestamp) -> bool {
    now.0.saturating_sub(last_tick.0) >= 15_000
}

#[cfg(test)]
mod tests;
