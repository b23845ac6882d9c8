//! Answers that name two levels, such as “4 (target), 2 (today)”. Only a person can tell which one
//! is meant.

use muster_base::language::is_listed;

use crate::table::vocabulary::WORDS;

/// Returns whether `text` states a level for which `is_other` holds. It is given a number or a
/// label in lower case.
///
/// A number that counts something, as in “2 vacancies”, states no level. Neither does a label
/// inside a sentence.
pub fn states_other_level(text: &str, is_other: impl Fn(&str) -> bool) -> bool {
    let text = text.to_lowercase().replace(['–', '—', '→'], ";").replace(" - ", ";");
    // A comma or full stop inside a number has no space after it.
    let text = text.replace(", ", ";").replace(". ", ";").replace(" / ", ";");
    text.split([';', '(', ')', '[', ']', '\n']).any(|clause| {
        let words = clause.split([' ', ':', '=']).map(|it| it.trim_matches([',', '.', '!', '?']));
        let words: Vec<&str> = words.filter(|it| !it.is_empty()).collect();
        let label: Vec<&str> =
            words.iter().copied().filter(|it| !is_listed(it, WORDS.level_qualifier)).collect();
        is_other(&words.join(" "))
            || label.len() < words.len() && is_label(&label.join(" "), &is_other)
            || (0..words.len()).any(|it| is_level_number(&words, it, &is_other))
    })
}

fn is_label(text: &str, is_other: impl Fn(&str) -> bool) -> bool {
    text.starts_with(char::is_alphabetic) && is_other(text)
}

/// Returns whether the word at `position` is the number of another level, and counts nothing.
fn is_level_number(words: &[&str], position: usize, is_other: impl Fn(&str) -> bool) -> bool {
    let Some((before, [number, after @ ..])) = words.split_at_checked(position) else {
        return false;
    };
    let follows = |phrase: &str| after.starts_with(&phrase.split(' ').collect::<Vec<_>>());
    let counts_nothing = match after {
        [] => true,
        _ if WORDS.after_level.iter().any(|it| follows(it)) => true,
        [next, ..] => {
            is_listed(next, WORDS.level_qualifier) && !is_listed(next, WORDS.before_counted)
        }
    };
    number.starts_with(char::is_numeric)
        && is_other(number)
        && counts_nothing
        && before.last().is_none_or(|it| !is_listed(it, WORDS.before_other_number))
}
