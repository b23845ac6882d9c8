//! Timestamps and calendar days. They are claimed by authors, so events are never ordered by them.

use std::{fmt, str::FromStr, time::Duration};

use jiff::{SignedDuration, civil};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A time that an author claimed: milliseconds since 1970-01-01 UTC.
#[derive(
    Debug,
    Clone,
    Copy,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    JsonSchema,
)]
#[serde(transparent)]
pub struct Timestamp(pub u64);

/// Milliseconds of a day.
pub const DAY_MS: u64 = 86_400_000;

impl Timestamp {
    /// Returns it as in `2026-11-21T07:18:05Z`.
    pub fn to_iso(self) -> String {
        self.format_utc("%Y-%m-%dT%H:%M:%SZ")
    }

    /// Formats it in UTC with a `strftime` pattern.
    pub fn format_utc(self, pattern: &str) -> String {
        let time = civil::Time::midnight().wrapping_add(Duration::from_millis(self.0 % DAY_MS));
        self.date().0.to_datetime(time).strftime(pattern).to_string()
    }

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
        f.write_str(&self.format_utc("%Y-%m-%d %H:%M UTC"))
    }
}

/// Parses a duration such as `30s`, `5m` or `1h 30m`. A bare number counts seconds.
pub fn parse_duration(text: &str) -> Option<Duration> {
    if let Ok(seconds) = text.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let span: jiff::Span = text.parse().ok()?;
    span.to_duration(jiff::SpanRelativeTo::days_are_24_hours()).ok()?.try_into().ok()
}

const EPOCH: civil::Date = civil::date(1970, 1, 1);
const FIRST_DAY: civil::Date = civil::date(1, 1, 1);

/// A day of the Gregorian calendar, 0001-01-01 to 9999-12-31, written `YYYY-MM-DD`.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema,
)]
#[serde(try_from = "String", into = "String")]
pub struct Date(civil::Date);

/// Error for a text that isn't a calendar day.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("“{0}” is not a day: write it as YYYY-MM-DD")]
pub struct DateError(pub String);

impl Date {
    /// Returns the day, or `None` if the calendar doesn't have it.
    pub fn new(year: u16, month: u8, day: u8) -> Option<Self> {
        let date =
            civil::Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?)
                .ok()?;
        (date >= FIRST_DAY).then_some(Self(date))
    }

    /// Returns the day `days` after 1970-01-01, limited to the years 1 to 9999.
    pub fn of_days(days: i64) -> Self {
        let elapsed = SignedDuration::from_secs(days.saturating_mul(24 * 60 * 60));
        Self(EPOCH.saturating_add(elapsed).max(FIRST_DAY))
    }

    /// Returns year, month and day of the month.
    pub fn parts(self) -> (u16, u8, u8) {
        (self.0.year().unsigned_abs(), self.0.month().unsigned_abs(), self.0.day().unsigned_abs())
    }

    /// Returns the days since 1970-01-01; negative before it. It is the inverse of
    /// [`Self::of_days`].
    pub fn days_since_epoch(self) -> i64 {
        self.0.duration_since(EPOCH).as_hours() / 24
    }

    /// Returns the day that is `days` later, limited to the years 1 to 9999.
    #[must_use]
    pub fn plus_days(self, days: i64) -> Self {
        Self::of_days(self.days_since_epoch().saturating_add(days))
    }

    /// Returns the same day `months` later, or the last day of that month if it is shorter. Returns
    /// `None` outside the years 1 to 9999.
    pub fn plus_months(self, months: i64) -> Option<Self> {
        let date = self.0.checked_add(jiff::Span::new().try_months(months).ok()?).ok()?;
        (date >= FIRST_DAY).then_some(Self(date))
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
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

#[cfg(test)]
mod tests;
