//! Arguments that several commands take, and the files and objects that they name.

pub(crate) mod files;
pub(crate) mod find;
pub(crate) mod global;
pub(crate) mod guest;
pub(crate) mod language;

use muster_base::time::Date;
use muster_core::text::day;
use muster_system::local_time;

/// Parses a day as people write it: `2027-01-15`, `15.1.2027`, `in 2 weeks`.
pub(super) fn parse_day(text: &str) -> Result<Date, String> {
    let day = day::parse_relative_day(text, local_time::today());
    day.ok_or_else(|| "enter a date like 2027-01-15, 15.1.2027 or “in 2 weeks”".to_owned())
}

/// Parses a due date, which may also be a month or a quarter.
pub(super) fn parse_due_day(text: &str) -> Result<Date, String> {
    let day = day::parse_due_day(text, local_time::today());
    day.ok_or_else(|| "enter a date like 2027-01-15, March, Q2 or “in 2 weeks”".to_owned())
}

/// Consent of the user to a step that a command takes only if it is confirmed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UserConsent {
    /// The user added the option that confirms the step, such as `--yes`.
    Given,
    /// The option is missing.
    Missing,
}

impl From<bool> for UserConsent {
    fn from(yes: bool) -> Self {
        if yes { Self::Given } else { Self::Missing }
    }
}
