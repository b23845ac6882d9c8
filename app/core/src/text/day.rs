//! Parses days in the notations that users type, and writes them briefly.

use muster_base::time::{Date, Timestamp};
pub use muster_formats::parse_day;
use muster_system::local_time;

use super::{i18n::tr, labels};

/// Formats a day with the name of its month, and with its year unless that is the year of `today`.
pub fn format_near_day(day: Date, today: Date) -> String {
    let text = labels::format_day(day);
    text.trim_end_matches(&format!(" {}", today.parts().0)).to_owned()
}

/// Returns the time since `then` in words. `then` is the clock of the author's device, which may be wrong.
pub fn format_ago(then: Timestamp, now: Timestamp) -> String {
    let minutes = now.0.saturating_sub(then.0) / 60_000;
    match minutes {
        0 => tr!("state-just-now").to_owned(),
        1..60 => tr!("state-minutes-ago", n = minutes),
        60..1440 => tr!("state-hours-ago", n = minutes / 60),
        1440..43_200 => tr!("state-days-ago", n = minutes / 1440),
        _ => tr!("state-on-day", day = format_day_of(then)),
    }
}

/// Names the month of `day`, with its year unless that is the year of `today`.
pub fn format_month(day: Date, today: Date) -> String {
    let (year, month, _) = day.parts();
    let name = tr!("labels-months").split(' ').nth(usize::from(month) - 1).unwrap_or_default();
    if year == today.parts().0 { name.to_owned() } else { format!("{name} {year}") }
}

/// Names the time from one day to a later one, rounded to days, weeks or months.
pub fn format_span(from: Date, to: Date) -> String {
    match to.days_since_epoch() - from.days_since_epoch() {
        days @ ..14 => tr!("labels-span-days", n = days),
        days @ ..56 => tr!("labels-span-weeks", n = (days + 3) / 7),
        days => tr!("labels-span-months", n = (days * 12 + 182) / 365),
    }
}

/// Parses a day as [`parse_day`] does, or one relative to `today`: `tomorrow`, `in 2 weeks`, `3 days ago`. A month
/// means its last day.
pub fn parse_relative_day(text: &str, today: Date) -> Option<Date> {
    let lower = text.trim().to_lowercase();
    let parts: Vec<&str> = lower.split_whitespace().collect();
    // Not translated: days are accepted in every language.
    match parts.as_slice() {
        ["today" | "heute"] => Some(today),
        ["tomorrow" | "morgen"] => Some(Date::of_days(today.days_since_epoch() + 1)),
        ["yesterday" | "gestern"] => Some(Date::of_days(today.days_since_epoch() - 1)),
        ["in", n, unit] => add_units(today, parse_count(n)?, unit),
        [n, unit, "ago"] | ["vor", n, unit] => add_units(today, -parse_count(n)?, unit),
        [month, year] if year.len() == 4 && month.chars().all(char::is_alphabetic) => {
            (28..=31).rev().find_map(|day| parse_day(&format!("{day} {text}")))
        }
        _ => parse_day(text),
    }
}

/// Parses a due date as [`parse_relative_day`] does. Within the next half-year, it needs no year.
pub fn parse_due_day(text: &str, today: Date) -> Option<Date> {
    let year = today.parts().0;
    let near = today..=today.plus_months(6)?;
    let mut with_year = (year..=year + 1).filter_map(|it| parse_day(&format!("{text} {it}")));
    parse_relative_day(text, today).or_else(|| with_year.find(|it| near.contains(it)))
}

/// Parses the day of a check as [`parse_relative_day`] does. Within the last five months, it needs no year.
pub fn parse_past_day(text: &str, today: Date) -> Option<Date> {
    parse_relative_day(text, today)
        .or_else(|| parse_due_day(text, today.plus_months(-5)?).filter(|it| *it <= today))
}

/// Returns both days that a text like `01/03/2027` can mean, the one with the day first before the other.
pub fn parse_ambiguous_day(text: &str) -> Option<[Date; 2]> {
    let day_first = parse_day(&text.replace('/', "."))?;
    let (year, month, day) = day_first.parts();
    let month_first = Date::new(year, day, month)?;
    parse_day(text).is_none().then_some([day_first, month_first])
}

fn parse_count(text: &str) -> Option<i64> {
    text.parse::<i64>().ok().filter(|it| (0..1000).contains(it))
}

/// Returns the day that is `n` days, weeks or months after `from`.
fn add_units(from: Date, n: i64, unit: &str) -> Option<Date> {
    // Not translated: days are accepted in every language.
    match unit.get(..3)? {
        "day" | "tag" => Some(Date::of_days(from.days_since_epoch() + n)),
        "wee" | "woc" => Some(Date::of_days(from.days_since_epoch() + 7 * n)),
        "mon" => from.plus_months(n),
        _ => None,
    }
}

/// Formats the user's day at `time`.
pub fn format_day_of(time: Timestamp) -> String {
    labels::format_day(local_time::local_day(time))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::i18n::{Locale, with_locale};

    fn day(text: &str) -> Date {
        text.parse().unwrap()
    }

    #[test]
    fn a_day_is_parsed_in_each_notation() {
        let wanted = Some(day("2027-01-15"));
        for text in [
            "2027-01-15",
            " 15.1.2027 ",
            "15.01.27",
            "15/1/2027",
            "1/15/2027",
            "15 January 2027",
            "Jan 15th, 2027",
            "15th January 2027",
            "15. Januar 2027",
        ] {
            assert_eq!(parse_day(text), wanted, "{text}");
        }
        assert_eq!(parse_relative_day("November 2025", day("2027-01-01")), Some(day("2025-11-30")));
        assert_eq!(parse_day("5/5/2027"), Some(day("2027-05-05")));
    }

    #[test]
    fn ambiguous_and_impossible_days_are_rejected() {
        for text in [
            "3/4/2027",
            "27-03-04",
            "31.2.2027",
            "15.1.",
            "soon",
            "",
            "2027",
            "15 Foo 2027",
            "1/2/3/4",
        ] {
            assert_eq!(parse_day(text), None, "{text}");
        }
    }

    #[test]
    fn every_day_is_read_back_as_it_is_written_or_is_among_the_two_offered() {
        let first = day("2028-01-01").days_since_epoch();
        for it in (first..first + 366).map(Date::of_days) {
            for locale in [Locale::English, Locale::German] {
                assert_eq!(parse_day(&with_locale(locale, || labels::format_day(it))), Some(it));
            }
            let (year, month, day) = it.parts();
            for text in [format!("{day:02}/{month:02}/{year}"), format!("{month}/{day}/{year}")] {
                match parse_ambiguous_day(&text) {
                    Some(both) => assert!(both.contains(&it) && both[0] != both[1], "{text}"),
                    None => assert_eq!(parse_day(&text), Some(it)),
                }
            }
        }
    }

    #[test]
    fn only_a_near_day_needs_no_year() {
        let parse = |text| parse_due_day(text, day("2026-12-30"));
        assert_eq!(["31 Jan", "31.1."].map(parse), [Some(day("2027-01-31")); 2]);
        assert_eq!(["20 Dec", "3/4", "May"].map(parse), [None; 3]);
        let parse = |text| parse_past_day(text, day("2027-01-03"));
        assert_eq!(["20 Dec", "4 Jan"].map(parse), [Some(day("2026-12-20")), None]);
    }

    #[test]
    fn a_day_can_be_relative_to_today() {
        let today = "2026-12-31".parse().unwrap();
        assert_eq!(parse_relative_day("tomorrow", today), Some(day("2027-01-01")));
        assert_eq!(parse_relative_day("in 2 weeks", today), Some(day("2027-01-14")));
        assert_eq!(parse_relative_day("in 3 Tagen", today), Some(day("2027-01-03")));
        assert_eq!(parse_relative_day("in 2 months", today), Some(day("2027-02-28")));
        assert_eq!(parse_relative_day("15.1.2027", today), Some(day("2027-01-15")));
        assert_eq!(parse_relative_day("gestern", today), Some(day("2026-12-30")));
        assert_eq!(parse_relative_day("3 days ago", today), Some(day("2026-12-28")));
        assert_eq!(parse_relative_day("vor 13 Monaten", today), Some(day("2025-11-30")));
    }
}
