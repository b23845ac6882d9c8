//! The user's local date and time. Times are stored in UTC, and only this module converts them.

use jiff::{civil::DateTime, tz::TimeZone};
use muster_base::time::{Date, Timestamp};
use muster_model::snapshot::Review;
use muster_sync::node::clock;

/// Returns the day that `at` falls on for the user.
pub fn local_day(at: Timestamp) -> Date {
    day_in(&TimeZone::system(), at)
}

/// Returns the user's current day.
pub fn today() -> Date {
    local_day(clock::now())
}

/// Returns the day on which the evidence of `review` is judged, in the user's time zone. The model
/// uses the day in UTC, so that every device gets the same result.
pub fn judged_on(review: &Review) -> Date {
    if let Some(date) = review.date {
        return date.day;
    }
    if let Some(revealed) = review.revealed {
        return judged_in(&TimeZone::system(), review.as_of, [revealed].into_iter());
    }
    let answered = review.lanes.values().flat_map(|it| it.counted.values()).map(|it| it.now.at);
    let moments = [review.opened].into_iter().chain(answered);
    judged_in(&TimeZone::system(), review.as_of, moments)
}

/// Returns the moment at which the user's clock shows `time` (hour, minute, second) on `day`;
/// `None` if it is no time.
pub fn moment_on(day: Date, time: [i8; 3]) -> Option<Timestamp> {
    let (year, month, day) = day.parts();
    let year = year.try_into().ok()?;
    let month = month.try_into().ok()?;
    let day = day.try_into().ok()?;
    let [hour, minute, second] = time;
    let local = DateTime::new(year, month, day, hour, minute, second, 0).ok()?;
    let moment = TimeZone::system().to_timestamp(local).ok()?;
    u64::try_from(moment.as_millisecond()).ok().map(Timestamp)
}

/// Parses a time in ISO 8601. One without an offset is local.
pub fn parse_moment(text: &str) -> Option<Timestamp> {
    let local = || TimeZone::system().to_timestamp(text.parse().ok()?).ok();
    let moment = text.parse::<jiff::Timestamp>().ok().or_else(local)?;
    u64::try_from(moment.as_millisecond()).ok().map(Timestamp)
}

/// Returns the day of the last answer that counts, if that is after [`judged_on`]. A review that
/// was given its date, such as an imported one, has none.
pub fn late_answer_day(review: &Review) -> Option<Date> {
    if review.date.is_some() {
        return None;
    }
    let answered = review.lanes.values().flat_map(|it| it.counted.values()).map(|it| it.now.at);
    last_day_after(&TimeZone::system(), judged_on(review), answered)
}

fn last_day_after(
    zone: &TimeZone,
    day: Date,
    moments: impl Iterator<Item = Timestamp>,
) -> Option<Date> {
    let last = day_in(zone, moments.max()?);
    (last > day).then_some(last)
}

/// Formats `at` to the minute: `2026-11-21 08:18`.
pub fn format_minute(at: Timestamp) -> String {
    minute_in(&TimeZone::system(), at)
}

fn to_civil(zone: &TimeZone, at: Timestamp) -> Option<DateTime> {
    let ms = i64::try_from(at.0).ok()?;
    Some(zone.to_datetime(jiff::Timestamp::from_millisecond(ms).ok()?))
}

fn day_in(zone: &TimeZone, at: Timestamp) -> Date {
    let local = to_civil(zone, at).and_then(|it| {
        let year = it.year();
        let month = it.month();
        let day = it.day();
        Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?)
    });
    local.unwrap_or_else(|| at.date())
}

/// Converts the UTC day `as_of` to a day in `zone`. A UTC day overlaps two local days, so the last
/// of `moments` that falls on `as_of` decides.
fn judged_in(zone: &TimeZone, as_of: Date, moments: impl Iterator<Item = Timestamp>) -> Date {
    let last = moments.filter(|it| it.date() == as_of).max();
    last.map_or(as_of, |it| day_in(zone, it))
}

fn minute_in(zone: &TimeZone, at: Timestamp) -> String {
    match to_civil(zone, at) {
        Some(it) => format!("{} {:02}:{:02}", day_in(zone, at), it.hour(), it.minute()),
        None => at.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use jiff::tz;

    use super::*;

    #[test]
    fn a_day_ends_at_the_users_own_midnight() {
        // 2026-12-22 04:42 UTC.
        let evening = Timestamp(1_797_914_520_000);
        let zone = |hours| TimeZone::fixed(tz::offset(hours));
        let shown = |hours| minute_in(&zone(hours), evening);
        assert_eq!(shown(0), "2026-12-22 04:42");
        assert_eq!(shown(-8), "2026-12-21 20:42");
        assert_eq!(day_in(&zone(-8), evening).to_string(), "2026-12-21");
        assert_eq!(day_in(&zone(13), evening).to_string(), "2026-12-22");
    }

    #[test]
    fn only_an_answer_of_a_later_day_is_late() {
        let first = Timestamp(1_797_828_120_000);
        let next = Timestamp(1_797_914_520_000);
        let late = |day| last_day_after(&TimeZone::UTC, day, [next, first].into_iter());
        assert_eq!([first.date(), next.date()].map(late), [Some(next.date()), None]);
    }

    #[test]
    fn evidence_is_judged_on_the_users_own_day() {
        // Opened the day before, revealed on 2026-12-22 at 04:42 UTC.
        let opened = Timestamp(1_797_828_120_000);
        let revealed = Timestamp(1_797_914_520_000);
        let judged = |hours| {
            let zone = TimeZone::fixed(tz::offset(hours));
            judged_in(&zone, revealed.date(), [opened, revealed].into_iter()).to_string()
        };
        assert_eq!([-8, 0, 13].map(judged), ["2026-12-21", "2026-12-22", "2026-12-22"]);
    }
}
