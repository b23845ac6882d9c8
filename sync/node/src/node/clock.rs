//! The wall clock. No other module reads it.

use std::{
    cell::Cell,
    time::{SystemTime, UNIX_EPOCH},
};

use muster_base::time::{DAY_MS, Timestamp};

thread_local! {
    static OFFSET: Cell<i64> = const { Cell::new(0) };
}

/// Returns the days by which this thread's clock is ahead of the system's. It is zero except in
/// tests and the example.
pub fn thread_offset() -> i64 {
    OFFSET.get()
}

/// Sets this thread's clock ahead or back, so that a story can span months without affecting the
/// threads beside it.
pub fn set_thread_offset(days: i64) {
    OFFSET.set(days);
}

/// Reads the wall clock, which can jump in both directions. A time before 1970 is returned as zero.
pub fn now() -> Timestamp {
    let offset = thread_offset().saturating_mul(DAY_MS.cast_signed());
    Timestamp(system_now().0.saturating_add_signed(offset))
}

/// Like [`now`] without the thread's offset, for comparing with the times of files.
#[expect(clippy::disallowed_methods, reason = "this is the node's clock")]
pub(super) fn system_now() -> Timestamp {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

/// Returns whether this machine was suspended between two ticks: they are 15 seconds apart instead
/// of five at most.
pub(super) fn was_suspended(last_tick: Timestamp, now: Timestamp) -> bool {
    now.0.saturating_sub(last_tick.0) >= 15_000
}

#[cfg(test)]
mod tests;
