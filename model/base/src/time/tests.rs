//! Tests of dates and timestamps.

use super::*;

#[test]
fn every_day_of_four_centuries_converts_to_a_day_count_and_back() {
    let mut last = Date::new(1800, 1, 1).unwrap().days_since_epoch() - 1;
    for year in 1800..2200 {
        for month in 1..=12 {
            for date in (1..=31).filter_map(|day| Date::new(year, month, day)) {
                assert_eq!(date.days_since_epoch(), last + 1);
                assert_eq!(Date::of_days(date.days_since_epoch()), date);
                last = date.days_since_epoch();
            }
        }
    }
    assert_eq!(Date::new(1970, 1, 1).unwrap().days_since_epoch(), 0);
    assert_eq!(Timestamp(1_795_245_480_000).to_string(), "2026-11-21 07:18 UTC");
}

#[test]
fn an_invalid_day_is_refused() {
    for text in ["", "2026-02-29", "2026-13-01", "26-01-01", "2026-1-1", "0000-01-01", "+026-01-01"]
    {
        assert!(text.parse::<Date>().is_err(), "{text}");
    }
    assert_eq!("2024-02-29".parse::<Date>().unwrap().to_string(), "2024-02-29");
}
