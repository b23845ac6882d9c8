//! Lists, figures and dates as they stand in a sentence.

use muster_base::{
    exact::Exact,
    time::{Date, Timestamp},
};
use muster_system::local_time;

use crate::text::i18n::{self, tr};

/// Returns `text` with a capital at its beginning.
pub fn capitalize(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().map_or_else(String::new, |it| it.to_uppercase().chain(characters).collect())
}

/// Returns `text` for the middle of a sentence, with a lower-case first letter if the language
/// requires it.
pub fn lower_first(text: &str) -> String {
    // The first word may be a noun.
    if i18n::current_locale().conventions().capitalizes_nouns {
        return text.to_owned();
    }
    let mut characters = text.chars();
    characters.next().map_or_else(String::new, |it| it.to_lowercase().chain(characters).collect())
}

/// Formats a figure with up to two decimal places, without trailing zeros.
pub fn format_figure(value: &Exact) -> String {
    let text = value.display(2);
    let short = text.trim_end_matches('0').trim_end_matches('.');
    if short.is_empty() || short == "-" { "0".to_owned() } else { i18n::format_decimal(short) }
}

/// Formats a score with up to one decimal place. It is rounded down, so it never seems to reach a
/// limit that it misses.
pub fn format_rounded_down(value: &Exact) -> String {
    format_figure(&value.rounded_down(1))
}

/// Rounds `value` down to one decimal place, or to two beside a `limit` such as 0.75.
pub(crate) fn round_beside_limit(value: &Exact, limit: Option<&Exact>) -> Exact {
    let is_finer = limit.is_some_and(|it| it.rounded_down(1) != *it);
    value.rounded_down(if is_finer { 2 } else { 1 })
}

/// Returns the position of `value` in its range, from 0 to 1.
pub fn share_of_range(value: &Exact, range: Option<&(Exact, Exact)>) -> Option<f32> {
    let (low, high) = range?;
    let span = high - low;
    (value - low).checked_div(&span).map(|it| it.for_drawing())
}

/// Returns a number with its noun in English: `1 person`, `3 people`. The window uses messages with
/// plural forms instead.
pub fn count(n: usize, one: &str, many: &str) -> String {
    if n == 1 { format!("1 {one}") } else { format!("{n} {many}") }
}

/// Joins names to a list: `Mara, Jonas and Li`. A list of names like `Berg, Ida` gets semicolons.
pub fn join_names(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    let separator = if names.iter().all(|it| it.contains(", ")) { "; " } else { ", " };
    match names.as_slice() {
        [] => tr!("labels-nobody").to_owned(),
        [one] => (*one).to_owned(),
        [rest @ .., last] => tr!("labels-and", names = rest.join(separator), last = *last),
    }
}

/// Formats a time to the minute: `15 January 2027 08:30`.
pub fn format_moment(at: Timestamp) -> String {
    let text = local_time::format_minute(at);
    match text.split_once(' ') {
        Some((_, time)) => format!("{} {time}", format_day(local_time::local_day(at))),
        None => text,
    }
}

/// Formats a day in the current language: `15 January 2027`.
pub fn format_day(date: Date) -> String {
    let (year, month, day) = date.parts();
    let month = tr!("labels-months")
        .split(' ')
        .nth(usize::from(month).saturating_sub(1))
        .unwrap_or_default();
    tr!("labels-day-in-words", day = day.to_string(), month = month, year = year.to_string())
}

/// Ends a text that a person wrote with a full stop, so that a sentence can follow.
pub fn with_full_stop(text: &str) -> String {
    let is_ended = text.is_empty() || text.ends_with(['.', '?', '!', '”', '“']);
    if is_ended { text.to_owned() } else { format!("{text}.") }
}

/// Joins the `parts` that aren't empty.
pub fn join_filled(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(separator)
}

/// Lists the first `items`, and counts the others. A single other one is named too.
pub(crate) fn list_some<T: ToString>(items: &[T], separator: &str, most: usize) -> String {
    let most = if items.len() == most + 1 { items.len() } else { most };
    let names = items.iter().take(most).map(T::to_string).collect::<Vec<_>>().join(separator);
    match items.len().saturating_sub(most) {
        0 => names,
        n => tr!("brief-and-more", names = names, n = n),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_with_the_surname_first_stay_apart() {
        assert_eq!(join_names(&["Ida", "Jo", "Li"]), "Ida, Jo and Li");
        assert_eq!(join_names(&["Berg, Ida", "Ek, Jo", "Wu, Li"]), "Berg, Ida; Ek, Jo and Wu, Li");
    }
}
