//! Tests of the rate limit for join requests.

use super::*;

#[test]
fn a_stranger_has_three_attempts_in_ten_minutes() {
    let mut attempts = JoinRateLimiter::default();
    let mut ask =
        |device: u8, minute: u64| attempts.try_acquire(&[device; 32], Duration::from_mins(minute));
    assert_eq!([ask(1, 0), ask(1, 1), ask(1, 2), ask(1, 3)], [true, true, true, false]);
    assert!(ask(2, 3));
    assert!(!ask(1, 9));
    assert_eq!([ask(1, 10), ask(1, 10), ask(1, 11)], [true, false, true]);
}

#[test]
fn many_unknown_devices_are_rejected_without_using_memory() {
    let mut attempts = JoinRateLimiter::default();
    let allowed = (0..10_000_u32).filter(|n| {
        let mut device = [0; 32];
        device[..4].copy_from_slice(&n.to_le_bytes());
        attempts.try_acquire(&device, Duration::ZERO)
    });
    assert_eq!(allowed.count(), MAX_TOTAL);
    assert_eq!(attempts.0.len(), MAX_TOTAL);
    assert!(attempts.try_acquire(&[9; 32], PERIOD));
    assert_eq!(attempts.0.len(), 1);
}
