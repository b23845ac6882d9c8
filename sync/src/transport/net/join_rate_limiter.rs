//! Rate limit for join requests: three per device in ten minutes, and a total.

use std::{collections::VecDeque, time::Duration};

const MAX_PER_DEVICE: usize = 3;
/// Keys cost an attacker nothing, so the total is limited too.
const MAX_TOTAL: usize = 120;
const PERIOD: Duration = Duration::from_mins(10);

/// Recent join requests, each with its time and device.
#[derive(Debug, Default)]
pub struct JoinRateLimiter(VecDeque<(Duration, [u8; 32])>);

impl JoinRateLimiter {
    /// Returns whether the device `remote` may ask now, and counts it if so.
    pub fn try_acquire(&mut self, remote: &[u8; 32], now: Duration) -> bool {
        self.0.retain(|(time, _)| now.saturating_sub(*time) < PERIOD);
        let by_device = self.0.iter().filter(|(_, device)| device == remote).count();
        let is_allowed = by_device < MAX_PER_DEVICE && self.0.len() < MAX_TOTAL;
        if is_allowed {
            self.0.push_back((now, *remote));
        }
        is_allowed
    }
}

#[cfg(test)]
mod tests;
