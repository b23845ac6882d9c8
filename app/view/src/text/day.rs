//! Parses days and times in the notations that users type.

use muster_model::time::{Date, Timestamp};
use muster_system::local_time;

/// Parses a day: `2027-01-15`, `15.1.2027`, `15 Jan 2027`. `3/4/2027` could mean two days and is rejected.
pub fn parse_day(text: &str) -> Option<Date> {
    let text = text.trim().to_lowercase();
    let parts: Vec<&str> = text.split(|it: char| !it.is_alphanumeric()).collect();
    let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    let [first, second, third] = parts.as_slice() else { return None };
    if first.len() == 4 {
        return Date::new(first.parse().ok()?, second.parse().ok()?, third.parse().ok()?);
    }
    let year = match (third.len(), third.parse::<u16>().ok()?) {
        (2, year) => 2000 + year,
        (4, year) => year,
        _ => return None,
    };
    // If day and month are both numbers, a notation with full stops has the day first. In other notations the order
    // is only clear if the two are equal or one is above 12.
    let (day, month) = match (parse_number(first), parse_number(second)) {
        (Some(day), None) => (day, parse_month(second)?),
        (None, Some(day)) => (day, parse_month(first)?),
        (Some(day), Some(month)) if text.contains('.') || month == day || day > 12 => (day, month),
        (Some(month), Some(day)) if day > 12 => (day, month),
        (Some(_), Some(_)) | (None, None) => return None,
    };
    Date::new(year, month, day)
}

/// Parses a day, or a day and time, also as the window shows it: `22.12.2026 20:31`. A day means its last moment.
pub fn parse_moment(text: &str) -> Option<Timestamp> {
    local_time::parse(text).or_else(|| {
        let (day, time) = match text.trim().rsplit_once([' ', ',']) {
            Some((day, time)) if time.contains(':') => (day, time),
            _ => (text, ""),
        };
        local_time::parse(format!("{} {time}", parse_day(day)?).trim())
    })
}

/// Parses a day as [`parse_day`] does, or one relative to `today`: `tomorrow`, `in 2 weeks`, `3 days ago`.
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
        _ => parse_day(text),
    }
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
        "mon" => add_months(from, n),
        _ => None,
    }
}

/// Parses a number, also as in `15th`.
fn parse_number(part: &str) -> Option<u8> {
    // Not translated: days are accepted in every language.
    let plain = ["st", "nd", "rd", "th"].iter().find_map(|it| part.strip_suffix(it));
    plain.unwrap_or(part).parse().ok()
}

/// Parses the name of a month by its first three letters.
fn parse_month(name: &str) -> Option<u8> {
    let letters: String = name.chars().take(3).collect();
    // Not translated: days are accepted in every language.
    Some(match letters.as_str() {
        "jan" => 1,
        "feb" => 2,
        "mar" | "mär" => 3,
        "apr" => 4,
        "may" | "mai" => 5,
        "jun" => 6,
        "jul" => 7,
        "aug" => 8,
        "sep" => 9,
        "oct" | "okt" => 10,
        "nov" => 11,
        "dec" | "dez" => 12,
        _ => return None,
    })
}

/// Returns the same day of the month `n` months later, or the last day of that month if it is shorter.
fn add_months(from: Date, n: i64) -> Option<Date> {
    let (year, month, day) = from.parts();
    let months = i64::from(year) * 12 + i64::from(month) - 1 + n;
    let year = u16::try_from(months / 12).ok()?;
    let month = u8::try_from(months % 12 + 1).ok()?;
    (0..4).find_map(|less| Date::new(year, month, day.checked_sub(less)?))
}

#[cfg(test)]
mod tests {
    use super::*;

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
            "15. Januar 2027",
        ] {
            assert_eq!(parse_day(text), wanted, "{text}");
        }
        assert_eq!(parse_day("5/5/2027"), Some(day("2027-05-05")));
    }

    #[test]
    fn a_moment_is_parsed_as_the_window_shows_it() {
        let wanted = local_time::parse("2026-12-22 20:31");
        assert!(wanted.is_some());
        for text in ["22.12.2026 20:31", " 22 Dec 2026, 20:31 ", "2026-12-22 20:31"] {
            assert_eq!(parse_moment(text), wanted, "{text}");
        }
        assert_eq!(parse_moment("22.12.2026"), local_time::parse("2026-12-22"));
        for text in ["20:31", "22.12.2026 25:00", "soon"] {
            assert_eq!(parse_moment(text), None, "{text}");
        }
    }

    #[test]
    fn ambiguous_and_impossible_days_are_rejected() {
        for text in ["3/4/2027", "31.2.2027", "15.1.", "soon", "", "2027", "15 Foo 2027", "1/2/3/4"]
        {
            assert_eq!(parse_day(text), None, "{text}");
        }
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
