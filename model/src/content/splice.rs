//! Splices: the differences between two versions of a text, counted in Unicode scalars.
//!
//! Only the author of a change compares texts; other devices get the splices. These aren't the shortest possible, which
//! would interleave the letters of two people who rewrite one sentence. A saved change replaces whole sentences, so a merge
//! has only sentences that somebody wrote. In an open editor, where the user sees the result, a sentence that is mostly kept
//! changes by whole words. Each word includes the space after it, so “3” and “4” never merge to “34”.

use std::iter::zip;

use serde::{Deserialize, Serialize};

/// Most pairs of sentences that are compared. A longer text is treated as one sentence.
const MAX_PAIRS: usize = 100_000;

/// The replacement of a range. All splices of a list refer to the text before the first of them.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Splice {
    pub(crate) at: usize,
    pub(crate) delete: usize,
    pub(crate) insert: String,
}

impl Splice {
    pub(crate) fn end(&self) -> usize {
        self.at.saturating_add(self.delete)
    }
}

/// The smallest part of a text that is replaced.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    Word,
    Sentence,
}

/// Returns `text` with a space after its last word, like after all others.
pub(crate) fn padded(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("{text} ") }
}

/// Returns the splices that turn `old` into `new`, in ascending order and apart from each other.
pub(crate) fn find_splices(old: &str, new: &str) -> Vec<Splice> {
    join_splices(compare_sentences(old, new, Unit::Sentence))
}

/// Joins those of the ascending `splices` that touch each other.
fn join_splices(splices: Vec<Splice>) -> Vec<Splice> {
    let mut joined: Vec<Splice> = Vec::new();
    for splice in splices {
        match joined.last_mut() {
            Some(last) if last.end() == splice.at => {
                last.delete += splice.delete;
                last.insert.push_str(&splice.insert);
            }
            Some(_) | None => joined.push(splice),
        }
    }
    joined
}

/// Returns a splice for each sentence that is changed, added or deleted.
fn compare_sentences(old: &str, new: &str, unit: Unit) -> Vec<Splice> {
    let [old_text, new_text] = [old, new].map(|it| it.chars().collect::<Vec<_>>());
    let (mut old, mut new) = (split_sentences(&old_text), split_sentences(&new_text));
    if old.len().saturating_mul(new.len()) > MAX_PAIRS {
        (old, new) = (vec![old_text.as_slice()], vec![new_text.as_slice()]);
    }
    let mut splices = Vec::new();
    let mut at = 0;
    for (old, new) in pair_sentences(&old, &new) {
        let (head, tail) = common_ends(old, new);
        let is_only_continued = old.iter().skip(head).all(|it| it.is_whitespace());
        let (head, tail) =
            if unit == Unit::Word || is_only_continued { (head, tail) } else { (0, 0) };
        if old != new {
            let insert = new.iter().take(new.len() - tail).skip(head).collect();
            splices.push(Splice { at: at + head, delete: old.len() - head - tail, insert });
        }
        at += old.len();
    }
    splices
}

/// Splits `text` into sentences, each with the white space after it.
fn split_sentences(text: &[char]) -> Vec<&[char]> {
    let mut is_ended = false;
    let continues = move |last: &char, next: &char| {
        is_ended = matches!(last, '.' | '?' | '!' | '\n') || (is_ended && !last.is_alphanumeric());
        !(is_ended && last.is_whitespace() && !next.is_whitespace())
    };
    text.chunk_by(continues).collect()
}

/// Pairs the sentences so that as much as possible is kept. An added or deleted one is paired with an empty one.
#[expect(clippy::indexing_slicing, reason = "the table has a spare row and column")]
fn pair_sentences<'a>(old: &[&'a [char]], new: &[&'a [char]]) -> Vec<(&'a [char], &'a [char])> {
    let score = |i: usize, j: usize| {
        let (head, tail) = common_ends(old[i], new[j]);
        // An untouched sentence outranks two similar ones.
        if old[i] == new[j] { 3 * head } else { head + tail }
    };
    // The best score for the sentences from `i` and `j` on.
    let mut best = vec![vec![0; new.len() + 1]; old.len() + 1];
    for i in (0..old.len()).rev() {
        for j in (0..new.len()).rev() {
            best[i][j] = (score(i, j) + best[i + 1][j + 1]).max(best[i + 1][j]).max(best[i][j + 1]);
        }
    }
    let mut pairs: Vec<(&[char], &[char])> = Vec::new();
    let (mut i, mut j) = (0, 0);
    while i < old.len() || j < new.len() {
        let paired = if i < old.len() && j < new.len() { score(i, j) } else { 0 };
        if paired > 0 && best[i][j] == paired + best[i + 1][j + 1] {
            pairs.push((old[i], new[j]));
            (i, j) = (i + 1, j + 1);
        } else if j < new.len() && best[i][j] == best[i][j + 1] {
            pairs.push((&[], new[j]));
            j += 1;
        } else {
            pairs.push((old[i], &[]));
            i += 1;
        }
    }
    pairs
}

/// Returns the lengths of the words with which both sentences begin and end; zeros if that is less than half of `old`.
fn common_ends(old: &[char], new: &[char]) -> (usize, usize) {
    if old == new {
        return (old.len(), 0);
    }
    let is_space = |text: &[char], at: usize| text.get(at).is_some_and(|it| it.is_whitespace());
    let begins_word = |text: &[char], at: usize| at == 0 || is_space(text, at - 1);
    let ends_word = |at| is_space(old, at) && new.get(at).is_none_or(|it| !it.is_alphanumeric());
    let (head, tail) = equal_ends(old, new);
    let head = (0..=head).rfind(|it| begins_word(old, *it) || ends_word(*it)).unwrap_or(0);
    let tail = (0..=tail.min(old.len().min(new.len()) - head))
        .rfind(|it| begins_word(old, old.len() - it) && begins_word(new, new.len() - it))
        .unwrap_or(0);
    if 2 * (head + tail) < old.len() { (0, 0) } else { (head, tail) }
}

/// Returns the lengths of the common prefix and suffix, which may overlap.
fn equal_ends(old: &[char], new: &[char]) -> (usize, usize) {
    let is_equal = |(old, new): &(&char, &char)| old == new;
    let head = zip(old, new).take_while(is_equal).count();
    (head, zip(old.iter().rev(), new.iter().rev()).take_while(is_equal).count())
}

/// Returns `base` with the changes that led to `mine` and to `theirs`. A change that both made is applied once.
///
/// It serves input that isn't in a document yet. Saved edits are merged by Automerge.
pub fn merge_texts(base: &str, mine: &str, theirs: &str) -> String {
    if theirs == base {
        return mine.to_owned();
    }
    let base = padded(base);
    let [mut mine, mut splices] =
        [mine, theirs].map(|it| compare_sentences(&base, &padded(it), Unit::Word));
    mine.retain(|it| !splices.contains(it));
    // In one place, `mine` comes last: it may be a sentence that is still being typed.
    splices.extend(mine);
    splices.sort_by_key(|it| (it.at, it.delete > 0));
    let merged = apply_splices(&base, &splices);
    merged.strip_suffix(' ').unwrap_or(&merged).to_owned()
}

/// Applies ascending `splices`, which may overlap.
fn apply_splices(text: &str, splices: &[Splice]) -> String {
    let (mut result, mut done) = (String::new(), 0);
    for splice in splices {
        result.extend(text.chars().take(splice.at).skip(done));
        result.push_str(&splice.insert);
        done = done.max(splice.end());
    }
    result.extend(text.chars().skip(done));
    result
}

/// Returns the place in `new` of a cursor that follows `cursor` Unicode scalars of `old`. It stays behind the same
/// character, or goes to the beginning of the text that replaced it.
pub fn move_cursor(old: &str, new: &str, cursor: usize) -> usize {
    let mut moved = cursor;
    let splices = join_splices(compare_sentences(&padded(old), &padded(new), Unit::Word));
    for splice in splices.iter().filter(|it| it.at < cursor) {
        if splice.end() <= cursor {
            moved = moved + splice.insert.chars().count() - splice.delete;
        } else {
            let deleted: Vec<char> =
                padded(old).chars().take(splice.end()).skip(splice.at).collect();
            let inserted: Vec<char> = splice.insert.chars().collect();
            let (head, tail) = equal_ends(&deleted, &inserted);
            let (before, after) = (cursor - splice.at, splice.end() - cursor);
            let is_in_tail = before > head && after <= tail;
            moved =
                moved - before + if is_in_tail { inserted.len() - after } else { before.min(head) };
        }
    }
    moved.min(new.chars().count())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn splices_lead_to_the_new_text(old in "[aä🦀 .\n]{0,24}", new in "[aä🦀 .\n]{0,24}") {
            let splices = find_splices(&old, &new);
            prop_assert!(splices.is_sorted_by(|one, next| one.end() < next.at));
            prop_assert_eq!(&apply_splices(&old, &splices), &new);
            prop_assert_eq!(&merge_texts(&old, &old, &new), &new);
            prop_assert_eq!(&merge_texts(&old, &new, &new), &new);
        }

        #[test]
        fn saved_changes_merge_to_sentences_that_somebody_wrote(
            texts in prop::array::uniform3("((Doors|Gates) are (not )?(locked|open)\\. ){0,3}"),
        ) {
            let [base, mine, theirs] = &texts;
            let mut splices = [find_splices(base, mine), find_splices(base, theirs)].concat();
            splices.sort();
            for sentence in apply_splices(base, &splices).split_inclusive(". ") {
                prop_assert!(texts.concat().split_inclusive(". ").any(|it| it == sentence), "{}", sentence);
            }
        }

        #[test]
        fn the_cursor_stays_behind_the_typed_character(mine in 0..7_usize, theirs in 0..7_usize, end in "\\.?") {
            let base = ["Die", "Tür", "klemmt.", "Backups", "are", "untested."];
            let with = |at, word: &str| [&base[..at], &[word], &base[at..]].concat().join(" ");
            let typed = with(mine, "hal§");
            let merged = merge_texts(&base.join(" "), &typed, &with(theirs, &format!("Größer 🦀{end}")));
            let place = |text: &str| text.chars().position(|it| it == '§').unwrap() + 1;
            prop_assert_eq!(move_cursor(&typed, &merged, place(&typed)), place(&merged), "{}", merged);
        }
    }

    #[test]
    fn changes_of_one_sentence_stay_readable() {
        let base = "We found 2 open gates at night.";
        for (mine, theirs, merged) in [
            (
                "We found 3 open gates at night.",
                "We found 2 open gates at noon.",
                "We found 3 open gates at noon.",
            ),
            (
                "We found 3 open gates at night.",
                "We found 4 open gates at night.",
                "We found 4 3 open gates at night.",
            ),
            ("We need a guard.", "We lack a fence.", "We lack a fence. We need a guard."),
        ] {
            assert_eq!(merge_texts(base, mine, theirs), merged);
        }
    }
}
