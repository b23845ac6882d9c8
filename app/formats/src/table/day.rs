//! Days in the notations that people write, in any language of Muster.

use muster_base::{language::COMMON_WORDS, time::Date};

/// Parses a day: `2027-01-15`, `15.1.2027`, `15 Jan 2027`. `3/4/2027` could mean two days and is
/// rejected.
pub fn parse_day(text: &str) -> Option<Date> {
    let text = text.trim().to_lowercase();
    let parts: Vec<&str> = text.split(|it: char| !it.is_alphanumeric()).collect();
    let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    let [first, second, third] = parts.as_slice() else { return None };
    if first.len() == 4 && first.bytes().all(|it| it.is_ascii_digit()) {
        return Date::new(first.parse().ok()?, second.parse().ok()?, third.parse().ok()?);
    }
    let year = match (third.len(), third.parse::<u16>().ok()?) {
        // In `27-03-04`, the year may be at either end.
        (2, _) if text.chars().all(|it| it.is_ascii_digit() || it == '-') => return None,
        (2, year) => 2000 + year,
        (4, year) => year,
        _ => return None,
    };
    // If day and month are both numbers, a notation with full stops has the day first. In other
    // notations the order is only clear if the two are equal or one is above 12.
    let (day, month) = match (parse_number(first), parse_number(second)) {
        (Some(day), None) => (day, parse_month(second)?),
        (None, Some(day)) => (day, parse_month(first)?),
        (Some(day), Some(month)) if text.contains('.') || month == day || day > 12 => (day, month),
        (Some(month), Some(day)) if day > 12 => (day, month),
        (Some(_), Some(_)) | (None, None) => return None,
    };
    Date::new(year, month, day)
}

/// Returns the days that `text` names with the day first, and with the month first. They differ as
/// in `3/4/2027`.
pub(crate) fn possible_days(text: &str) -> [Option<Date>; 2] {
    match text.split('/').collect::<Vec<_>>().as_slice() {
        [one, other, year] if one.len() <= 2 => {
            [format!("{one}.{other}.{year}"), format!("{other}.{one}.{year}")]
                .map(|it| parse_day(&it))
        }
        _ => [parse_day(text); 2],
    }
}

/// Parses a number, also as in `15th`.
fn parse_number(part: &str) -> Option<u8> {
    let plain = COMMON_WORDS.ordinal_endings.iter().find_map(|it| part.strip_suffix(it));
    plain.unwrap_or(part).parse().ok()
}

/// Parses the name of a month by its first letters.
fn parse_month(name: &str) -> Option<u8> {
    let begins_name = |starts: &str| starts.split(' ').any(|it| name.starts_with(it));
    COMMON_WORDS
        .month_starts
        .iter()
        .find(|(_, starts)| begins_name(starts))
        .map(|(month, _)| *month)
}
