//! Tests of the clock.

use super::*;

#[test]
fn a_suspension_is_detected_and_differs_from_a_clock_set_back() {
    let seconds = [0, 1, 3_601, 10, 40].map(|it| Timestamp(1_000_000 + it * 1_000));
    let suspended: Vec<bool> = seconds.windows(2).map(|it| was_suspended(it[0], it[1])).collect();
    assert_eq!(suspended, [false, true, false, true]);
}
