//! Parses days in the notations that users type, and writes them briefly.

use std::ops::RangeInclusive;

use muster_base::{
    language::{COMMON_WORDS, is_listed},
    time::{Date, Timestamp},
};
pub use muster_formats::parse_day;
use muster_system::local_time;

use super::{
    i18n::{Locale, tr, with_locale},
    labels,
};

/// Formats a day with the name of its month, and with its year unless that is the year of `today`.
pub fn format_near_day(day: Date, today: Date) -> String {
    let text = labels::format_day(day);
    text.trim_end_matches(&format!(" {}", today.parts().0)).to_owned()
}

/// Returns the time since `then` in words. `then` is the clock of the author's device, which may be
/// wrong.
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

/// Parses a day as [`parse_day`] does, or one relative to `today`: `tomorrow`, `in 2 weeks`,
/// `3 days ago`. A month means its last day.
pub fn parse_relative_day(text: &str, today: Date) -> Option<Date> {
    let lower = text.trim().to_lowercase();
    let parts: Vec<&str> = lower.split_whitespace().collect();
    match parts.as_slice() {
        [word] if is_listed(word, COMMON_WORDS.today) => Some(today),
        [word] if is_listed(word, COMMON_WORDS.tomorrow) => {
            Some(Date::of_days(today.days_since_epoch() + 1))
        }
        [word] if is_listed(word, COMMON_WORDS.yesterday) => {
            Some(Date::of_days(today.days_since_epoch() - 1))
        }
        [word, n, unit] if is_listed(word, COMMON_WORDS.before_future_span) => {
            add_units(today, parse_count(n)?, unit)
        }
        [n, unit, word] if is_listed(word, COMMON_WORDS.after_past_span) => {
            add_units(today, -parse_count(n)?, unit)
        }
        [word, n, unit] if is_listed(word, COMMON_WORDS.before_past_span) => {
            add_units(today, -parse_count(n)?, unit)
        }
        [month, year] if year.len() == 4 && month.chars().all(char::is_alphabetic) => {
            (28..=31).rev().find_map(|day| parse_day(&format!("{day} {text}")))
        }
        _ => parse_day(text),
    }
}

/// Parses a due date as [`parse_relative_day`] does, or as the end of a month, quarter or year:
/// `March`, `end of Q2`. Without a year, it is the next one.
pub fn parse_due_day(text: &str, today: Date) -> Option<Date> {
    // A day of the last two months is more likely meant as overdue than for next year, so it needs
    // its year.
    let ahead = today..=today.plus_months(10)?;
    parse_period_end(text, today)
        .or_else(|| parse_relative_day(text, today))
        .or_else(|| parse_without_year(text, &ahead))
}

/// Parses the day of a check as [`parse_relative_day`] does. Within the last five months, it needs
/// no year.
pub fn parse_past_day(text: &str, today: Date) -> Option<Date> {
    let recent = today.plus_months(-5)?..=today;
    parse_relative_day(text, today).or_else(|| parse_without_year(text, &recent))
}

fn parse_without_year(text: &str, range: &RangeInclusive<Date>) -> Option<Date> {
    let years = range.start().parts().0..=range.end().parts().0;
    years.filter_map(|it| parse_day(&format!("{text} {it}"))).find(|it| range.contains(it))
}

/// Parses a month, a quarter, a half-year or a year, and returns its last day. `mid March` is the
/// 15th.
fn parse_period_end(text: &str, today: Date) -> Option<Date> {
    let lower = text.to_lowercase();
    let mut words: Vec<&str> = lower.split(|it: char| !it.is_alphanumeric()).collect();
    words.retain(|it| !it.is_empty());
    let has_end = words.iter().any(|it| is_listed(it, COMMON_WORDS.end));
    words.retain(|it| !is_listed(it, COMMON_WORDS.period_fillers));
    let is_year = |it: &mut &str| it.len() == 4 && it.bytes().all(|byte| byte.is_ascii_digit());
    let years: Vec<&str> = words.extract_if(.., is_year).collect();
    let (this_year, this_month, _) = today.parts();
    let (month, day) = match words[..] {
        [] if has_end && !years.is_empty() => (12, 31),
        [word] if has_end && is_listed(word, COMMON_WORDS.year) => (12, 31),
        [word] if has_end && is_listed(word, COMMON_WORDS.month) => (this_month, 31),
        [word] if is_listed(word, COMMON_WORDS.end_of_month) => (this_month, 31),
        [word, name] if is_listed(word, COMMON_WORDS.middle) => (find_month(name)?, 15),
        [number, word] if is_listed(word, COMMON_WORDS.quarter_after_number) => {
            (end_of_quarter(number)?, 31)
        }
        [word, number] if is_listed(word, COMMON_WORDS.quarter_before_number) => {
            (end_of_quarter(number)?, 31)
        }
        [name] => (find_period(name).or_else(|| find_month(name))?, 31),
        _ => return None,
    };
    let last_day_in = |year| (1..=day).rev().find_map(|it| Date::new(year, month, it));
    match years[..] {
        [] => {
            last_day_in(this_year).filter(|it| *it >= today).or_else(|| last_day_in(this_year + 1))
        }
        [year] => last_day_in(year.parse().ok()?),
        _ => None,
    }
}

/// Returns the last month of the quarter with this `number`.
fn end_of_quarter(number: &str) -> Option<u8> {
    match number {
        "1" => Some(3),
        "2" => Some(6),
        "3" => Some(9),
        "4" => Some(12),
        _ => None,
    }
}

/// Returns the last month of a period such as `q2`.
fn find_period(word: &str) -> Option<u8> {
    COMMON_WORDS.periods.iter().find(|(_, names)| is_listed(word, names)).map(|(month, _)| *month)
}

/// Returns the number of the month whose name in any language begins with the lower-case `word`.
fn find_month(word: &str) -> Option<u8> {
    if word.chars().count() < 3 {
        return None;
    }
    let mut word = word.to_owned();
    for (letter, plain) in &COMMON_WORDS.plain_spellings {
        word = word.replace(plain, letter);
    }
    Locale::ALL.into_iter().find_map(|locale| {
        let names = with_locale(locale, || tr!("labels-months").to_lowercase());
        names.split(' ').zip(1..).find(|(name, _)| name.starts_with(&word)).map(|(_, it)| it)
    })
}

/// Returns the last day of the month that is `months` after that of `day`.
pub fn end_of_month(day: Date, months: i64) -> Option<Date> {
    let (year, month, _) = day.parts();
    let next = Date::new(year, month, 1)?.plus_months(months + 1)?;
    Some(Date::of_days(next.days_since_epoch() - 1))
}

/// Returns both days that a text like `01/03/2027` can mean, the one with the day first before the
/// other.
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
    let is_unit = |starts: &str| starts.split(' ').any(|it| unit.starts_with(it));
    if is_unit(COMMON_WORDS.days_start) {
        Some(Date::of_days(from.days_since_epoch() + n))
    } else if is_unit(COMMON_WORDS.weeks_start) {
        Some(Date::of_days(from.days_since_epoch() + 7 * n))
    } else if is_unit(COMMON_WORDS.months_start) {
        from.plus_months(n)
    } else {
        None
    }
}

/// Formats the user's day at `time`.
pub fn format_day_of(time: Timestamp) -> String {
    labels::format_day(local_time::local_day(time))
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
        assert_eq!(["20 Dec", "3/4"].map(parse), [None; 2]);
        assert_eq!(parse("15 September"), Some(day("2027-09-15")));
        let parse = |text| parse_past_day(text, day("2027-01-03"));
        assert_eq!(["20 Dec", "4 Jan"].map(parse), [Some(day("2026-12-20")), None]);
    }

    #[test]
    fn a_month_or_quarter_means_its_next_last_day() {
        let first = day("2027-01-01").days_since_epoch();
        for today in (first..first + 2 * 365).step_by(5).map(Date::of_days) {
            for months in 0..12 {
                let last = end_of_month(today, months).unwrap();
                let (year, month, _) = last.parts();
                let [english, german] = [Locale::English, Locale::German]
                    .map(|it| with_locale(it, || format_month(last, last)));
                let mut texts = vec![
                    format!("by the end of {english}"),
                    format!("bis Ende {german} {year}"),
                    english.chars().take(3).collect(),
                    german,
                ];
                if month % 3 == 0 {
                    let n = month / 3;
                    texts.extend([
                        format!("Q{n}"),
                        format!("q{n}/{year}"),
                        format!("{n}. Quartal"),
                    ]);
                }
                for text in texts {
                    assert_eq!(parse_due_day(&text, today), Some(last), "{text} on {today}");
                }
            }
        }
    }

    #[test]
    fn other_periods_are_read_and_other_words_are_not() {
        let parse = |text| parse_due_day(text, day("2027-03-20"));
        for (text, expected) in [
            ("Q1 2026", "2026-03-31"),
            ("mid-March", "2028-03-15"),
            ("Mitte Mai", "2027-05-15"),
            ("end of the month", "2027-03-31"),
            ("Jahresende", "2027-12-31"),
            ("end of 2028", "2028-12-31"),
            ("Maerz", "2027-03-31"),
        ] {
            assert_eq!(parse(text), Some(day(expected)), "{text}");
        }
        for text in ["Marketing", "decide", "Q5", "ma", "end", "2027", "May 2027 2028", "May June"]
        {
            assert_eq!(parse(text), None, "{text}");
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
