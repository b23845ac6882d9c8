//! The wall clock. No other module reads it.

use std::time::{SystemTime, UNIX_EPOCH};

use muster_model::time::Timestamp;

/// Reads the wall clock, which can jump in both directions. A time before 1970 is returned as zero.
#[expect(clippy::disallowed_methods, reason = "this is the node's clock")]
pub fn now() -> Timestamp {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

/// Returns whether this machine was suspended between two ticks: they are 15 seconds apart instead of a fraction of one.
pub(super) fn was_suspended(last_tick: Timestamp, now: Timestamp) -> bool {
    now.0.saturating_sub(last_tick.0) >= 15_000
}

#[cfg(test)]
mod tests;
