//! Comparison of a name that the user gave with the names of candidates.

use itertools::Itertools as _;

use crate::output::failure::Failure;

/// Quality of a match; the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MatchQuality {
    /// The texts are equal.
    Exact,
    /// The texts are equal in lower case.
    Equivalent,
    /// The text is a whole word of the name, such as “Ana” of “Ana Silva”.
    Word,
    /// The name, or a word of it, begins with the text.
    Beginning,
    /// The id ends with the text.
    Ending,
}

/// Compares `wanted` with a name: equal, equal but for case, or a prefix of it. Spaces around
/// `wanted` are ignored, because it may come from a comma-separated list.
pub(super) fn match_name(name: &str, wanted: &str) -> Option<MatchQuality> {
    let wanted = wanted.trim();
    if name == wanted {
        return Some(MatchQuality::Exact);
    }
    let name = name.to_lowercase();
    let wanted = wanted.to_lowercase();
    if name == wanted {
        Some(MatchQuality::Equivalent)
    } else if wanted.chars().count() >= 2 && name.starts_with(&wanted) {
        Some(MatchQuality::Beginning)
    } else {
        None
    }
}

/// Compares `wanted` with a name that a person chose, as [`match_name`] does, or with any word of
/// it.
pub(super) fn match_any_word(name: &str, wanted: &str) -> Option<MatchQuality> {
    let full_match = match_name(name, wanted).filter(|it| *it < MatchQuality::Word);
    full_match.or_else(|| {
        let name = name.to_lowercase();
        let wanted = wanted.trim().to_lowercase();
        if wanted.chars().count() < 2 {
            return None;
        }
        let is_word_char = |it: char| it.is_alphanumeric();
        // Finds each word of the name that begins with `wanted`. It is a whole word if no letter or
        // digit follows.
        let places = name.match_indices(&wanted).filter_map(|(at, _)| name.split_at_checked(at));
        let at_word_start = places.filter(|(before, _)| !before.ends_with(is_word_char));
        let after = at_word_start.filter_map(|(_, from)| from.strip_prefix(&wanted));
        let quality = |after: &str| {
            if after.starts_with(is_word_char) {
                MatchQuality::Beginning
            } else {
                MatchQuality::Word
            }
        };
        after.map(quality).min()
    })
}

/// Matches any word of `name`, or else `id`.
pub(super) fn match_name_or_id(
    name: &str,
    id: &impl ToString,
    wanted: &str,
) -> Option<MatchQuality> {
    match_any_word(name, wanted).or_else(|| match_name(&id.to_string(), wanted))
}

/// Compares `wanted` with the last parts of an id, which begin after a separator.
pub(super) fn match_ending(id: &str, wanted: &str) -> Option<MatchQuality> {
    let id = id.to_lowercase();
    let wanted = wanted.trim().to_lowercase();
    let before = id.strip_suffix(&wanted)?;
    (!wanted.is_empty() && before.ends_with(['.', ':', '-', '/', '_', ' ']))
        .then_some(MatchQuality::Ending)
}

/// Compares `wanted` with a name as messages print it, such as `2026 H2 (1f0c9a3e)`: as a whole, or
/// either part of it.
pub(super) fn match_printed(printed: &str, wanted: &str) -> Option<MatchQuality> {
    let wanted = wanted.trim();
    if printed == wanted {
        return Some(MatchQuality::Exact);
    }
    let (title, id) = printed.strip_suffix(')')?.rsplit_once(" (")?;
    if id == wanted {
        Some(MatchQuality::Exact)
    } else {
        (title == wanted).then_some(MatchQuality::Equivalent)
    }
}

/// Returns the candidate that matches best, or an error if there is none or several. `fits`
/// compares a candidate with `wanted`, and `name` returns the name to print. Printed names are
/// accepted as `wanted`, too.
pub(super) fn pick_match<T>(
    kind: &str,
    wanted: &str,
    candidates: Vec<T>,
    fits: impl Fn(&T) -> Option<MatchQuality>,
    name: impl Fn(&T) -> String,
) -> Result<T, Failure> {
    let named: Vec<String> = candidates.iter().map(&name).collect();
    let quality_of =
        |it: &T, printed: &str| fits(it).into_iter().chain(match_printed(printed, wanted)).min();
    let all = candidates.into_iter().zip(&named);
    let rated = all.filter_map(|(it, printed)| Some((quality_of(&it, printed)?, it)));
    let mut fitting = rated.min_set_by_key(|(quality, _)| *quality);
    if fitting.len() > 1 {
        let options: Vec<String> = fitting.iter().map(|(_, it)| name(it)).collect();
        let headline = format!("“{wanted}” matches several {kind}s");
        return Err(Failure::usage(headline, format!("Choose one: {}", list_names(&options))));
    }
    fitting.pop().map(|(_, it)| it).ok_or_else(|| {
        let remedy = if named.is_empty() {
            String::new()
        } else {
            format!("Available: {}", list_names(&named))
        };
        Failure::usage(format!("There is no {kind} “{wanted}”"), remedy)
    })
}

/// Joins names with commas, and shortens a long list.
pub(super) fn list_names(names: &[String]) -> String {
    const MAX_LISTED: usize = 12;
    let more = names.len().saturating_sub(MAX_LISTED);
    let more = if more > 0 { format!(" and {more} more") } else { String::new() };
    format!("{}{more}", names.iter().take(MAX_LISTED).join(", "))
}
