//! Timestamps, calendar days and spans. They are claimed by authors, so events are never ordered by them.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

/// A time that an author claimed: milliseconds since 1970-01-01 UTC.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Timestamp(pub u64);

/// Milliseconds of a day.
const DAY_MS: u64 = 86_400_000;

impl Timestamp {
    /// Returns the day this moment falls on, in UTC.
    pub fn date(self) -> Date {
        Date::of_days(i64::try_from(self.0 / DAY_MS).unwrap_or(i64::MAX))
    }

    /// Returns the moment `ms` milliseconds later.
    #[must_use]
    pub fn plus_millis(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms))
    }
}

impl fmt::Display for Timestamp {
    /// Writes `2026-11-21 07:18 UTC`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let minutes = self.0 % DAY_MS / 60_000;
        write!(f, "{} {:02}:{:02} UTC", self.date(), minutes / 60, minutes % 60)
    }
}

/// A length of time in the unit that people use for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CalendarSpan {
    Days(u32),
    Months(u32),
    Years(u32),
}

impl CalendarSpan {
    /// Returns `days` as whole months or years if that is exact to one day: 183 days are 6 months. Multiples of ten,
    /// such as 90, stay days unless they make whole years.
    pub fn from_days(days: u32) -> Self {
        // An average month has 487 / 16 days. Adding 243, half of 487, rounds to the nearest month.
        let months = days.saturating_mul(16).saturating_add(243) / 487;
        let is_whole = (months.saturating_mul(487) / 16).abs_diff(days) <= 1;
        let is_years = months.is_multiple_of(12);
        if months < 2 || !is_whole || (days.is_multiple_of(10) && !is_years) {
            Self::Days(days)
        } else if is_years {
            Self::Years(months / 12)
        } else {
            Self::Months(months)
        }
    }
}

impl fmt::Display for CalendarSpan {
    /// Writes `6 months`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (n, unit) = match self {
            Self::Days(n) => (n, "day"),
            Self::Months(n) => (n, "month"),
            Self::Years(n) => (n, "year"),
        };
        write!(f, "{n} {unit}{}", if *n == 1 { "" } else { "s" })
    }
}

/// Days in an era of 400 Gregorian years. The calendar repeats after it.
const DAYS_PER_ERA: i64 = 146_097;
/// Days from 0000-03-01 to 1970-01-01.
const MARCH_0_TO_1970: i64 = 719_468;
/// 0001-01-01 as days since 1970-01-01.
const FIRST_DAY: i64 = -719_162;
/// 9999-12-31 as days since 1970-01-01.
const LAST_DAY: i64 = 2_932_896;

/// A day of the Gregorian calendar, 0001-01-01 to 9999-12-31, written `YYYY-MM-DD`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Date {
    year: u16,
    month: u8,
    day: u8,
}

/// Error for a text that isn't a calendar day.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("“{0}” is not a day: write it as YYYY-MM-DD")]
pub struct DateError(pub String);

impl Date {
    /// Returns the day, or `None` if the calendar doesn't have it.
    pub fn new(year: u16, month: u8, day: u8) -> Option<Self> {
        let exists = (1..=9999).contains(&year)
            && (1..=12).contains(&month)
            && day >= 1
            && day <= days_in(year, month);
        exists.then_some(Self { year, month, day })
    }

    /// Returns the day `days` after 1970-01-01, limited to the years 1 to 9999.
    ///
    /// It uses `civil_from_days` from Howard Hinnant's “chrono-Compatible Low-Level Date Algorithms”.
    pub fn of_days(days: i64) -> Self {
        // Years begin in March here, so that a leap day is the last day of its year. Any five months from March or August
        // on have 153 days.
        let from_march_0 = days.clamp(FIRST_DAY, LAST_DAY) + MARCH_0_TO_1970;
        let era = from_march_0.div_euclid(DAYS_PER_ERA);
        let day_of_era = from_march_0.rem_euclid(DAYS_PER_ERA);
        let leap_days = day_of_era / 1460 - day_of_era / 36_524 + day_of_era / 146_096;
        let year_of_era = (day_of_era - leap_days) / 365;
        let day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
        let march_month = (5 * day_of_year + 2) / 153;
        let day = day_of_year - (153 * march_month + 2) / 5 + 1;
        let month = if march_month < 10 { march_month + 3 } else { march_month - 9 };
        let year = year_of_era + era * 400 + i64::from(month <= 2);
        Self {
            year: u16::try_from(year).unwrap_or(1),
            month: u8::try_from(month).unwrap_or(1),
            day: u8::try_from(day).unwrap_or(1),
        }
    }

    /// Returns year, month and day of the month.
    pub fn parts(self) -> (u16, u8, u8) {
        (self.year, self.month, self.day)
    }

    /// Returns the days since 1970-01-01; negative before it. It is the inverse of [`Self::of_days`].
    pub fn days_since_epoch(self) -> i64 {
        let year = i64::from(self.year) - i64::from(self.month <= 2);
        let month = i64::from(self.month);
        let march_month = if month > 2 { month - 3 } else { month + 9 };
        let day_of_year = (153 * march_month + 2) / 5 + i64::from(self.day) - 1;
        let era = year.div_euclid(400);
        let year_of_era = year.rem_euclid(400);
        let day_of_era = year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year;
        era * DAYS_PER_ERA + day_of_era - MARCH_0_TO_1970
    }
}

fn days_in(year: u16, month: u8) -> u8 {
    let leap = year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    match month {
        2 if leap => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }
}

impl FromStr for Date {
    type Err = DateError;

    fn from_str(text: &str) -> Result<Self, DateError> {
        let invalid = || DateError(text.chars().take(40).collect());
        // `parse` alone would accept other lengths and signs, such as `+026`.
        let digits = |part: &str, length: usize| {
            let is_number = part.len() == length && part.bytes().all(|it| it.is_ascii_digit());
            if is_number { part.parse::<u16>().ok() } else { None }
        };
        let mut parts = text.split('-');
        let (Some(year), Some(month), Some(day), None) =
            (parts.next(), parts.next(), parts.next(), parts.next())
        else {
            return Err(invalid());
        };
        let year = digits(year, 4).ok_or_else(invalid)?;
        let month = digits(month, 2).and_then(|it| u8::try_from(it).ok()).ok_or_else(invalid)?;
        let day = digits(day, 2).and_then(|it| u8::try_from(it).ok()).ok_or_else(invalid)?;
        Self::new(year, month, day).ok_or_else(invalid)
    }
}

impl TryFrom<String> for Date {
    type Error = DateError;

    fn try_from(text: String) -> Result<Self, DateError> {
        text.parse()
    }
}

impl From<Date> for String {
    fn from(date: Date) -> Self {
        date.to_string()
    }
}
