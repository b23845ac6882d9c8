//! Pseudorandom numbers for the engine: the same seed gives the same numbers, so that simulations
//! can be repeated.

use std::time::Duration;

/// Generator of reproducible pseudorandom numbers. They aren't fit for keys.
#[derive(Debug, Clone)]
pub(crate) struct SeededRng(u64);

impl SeededRng {
    pub(crate) fn new(seed: u64) -> Self {
        Self(seed)
    }

    /// Returns the next number (`SplitMix64`).
    pub(crate) fn next_number(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut it = self.0;
        it = (it ^ (it >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        it = (it ^ (it >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        it ^ (it >> 31)
    }

    /// Returns a number below `n`; zero where `n` is zero.
    pub(crate) fn number_below(&mut self, n: u64) -> u64 {
        self.next_number().checked_rem(n).unwrap_or(0)
    }

    /// Returns a time from `low` up to `high`, in whole milliseconds.
    pub(crate) fn duration_between(&mut self, low: Duration, high: Duration) -> Duration {
        let span = high.saturating_sub(low).as_millis();
        let span = u64::try_from(span).unwrap_or(u64::MAX);
        low + Duration::from_millis(self.number_below(span))
    }
}
