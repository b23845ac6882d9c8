//! Checks that the words after a number are a comment on the answer, and don't give the number another meaning.
//!
//! In `4 people were trained` the number counts people. Anything can be counted, so there is no list of such words.
//! Instead, a comment is either set off by punctuation, or begins with one of the few words that a number can't count.

use super::{
    AskedLevel,
    line_text::{LineText, words_of},
    statement::{SEPARATORS, is_end, parse_label},
};

/// Words that begin a new statement after a number: numerals, pronouns, definite articles and conjunctions. Words that
/// continue a quantity (`2 of 5`, `3 a year`, `1 last year`, `2 are trained`) don't belong here.
const STATEMENT_OPENERS: &str = "\
    one two three four five six seven eight nine ten no none nobody nothing not only some most \
    i we they he she it there this the our my everybody everyone but because although though since see \
    zwei drei vier fünf sechs sieben acht neun zehn kein keine niemand nichts nicht nur \
    ich wir es das unser unsere aber weil da denn obwohl seit siehe";

/// Returns whether `rest`, the text after a number, is empty or begins with punctuation.
pub(super) fn is_set_off(rest: LineText<'_>) -> bool {
    !rest.normalized().trim_start().starts_with(char::is_alphanumeric)
}

/// Returns whether `rest`, the text after a number, may say what the number counts.
pub(super) fn may_be_counted(rest: LineText<'_>) -> bool {
    let words = words_of(rest.normalized());
    let first = words.split_whitespace().next().unwrap_or_default();
    !is_set_off(rest) && !STATEMENT_OPENERS.split(' ').any(|it| it == first)
}

/// Returns whether `rest`, the text after the level with the index `chosen`, may state another level.
///
/// After punctuation, only a number or label that ends a clause does: `4, no wait, 2` and `3 = Partial`, but not
/// `3, only 2 posts are filled`. Without punctuation, any does.
pub(super) fn states_other_level(rest: LineText<'_>, levels: &[AskedLevel], chosen: usize) -> bool {
    let is_set_off = is_set_off(rest);
    let others = || levels.iter().enumerate().filter(|it| it.0 != chosen).map(|it| it.1);
    let mut tokens = rest.normalized().split_whitespace().peekable();
    while let Some(token) = tokens.next() {
        let ends_clause = tokens.peek().is_none() || !token.ends_with(char::is_alphanumeric);
        let number = token.trim_matches(|it: char| !it.is_alphanumeric() && it != '%');
        if (ends_clause || !is_set_off) && others().any(|it| it.number == number) {
            return true;
        }
    }
    if is_set_off {
        let comment = rest.without_leading(SEPARATORS).without_leading(&['(']);
        return parse_label(comment, levels).is_some_and(|(level, after)| {
            level != chosen && is_end(after.without_leading(&[')']))
        });
    }
    let words = words_of(rest.normalized());
    let mut labels = others().flat_map(|it| &it.labels).map(|it| words_of(it));
    labels.any(|it| !it.trim().is_empty() && words.contains(&it))
}
