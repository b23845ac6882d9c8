//! The usual words for a status, such as “partly implemented”.

use muster_base::language::is_listed;
use muster_scoring::framework::Scale;

use super::LevelChoice;
use crate::{
    answers::{is_one_of, survey, words},
    table::vocabulary::WORDS,
};

/// Most words of a status, such as “not yet fully implemented”.
const MAX_WORDS: usize = 4;

/// The state of a requirement, whatever the scale.
#[derive(Debug, Clone, Copy)]
enum Status {
    NotMet,
    Planned,
    Partly,
    Mostly,
    Met,
}

impl Status {
    /// Reads a short phrase.
    fn of_phrase(text: &str) -> Option<Self> {
        let words: Vec<String> = words(text).collect();
        let has = |list: &str| list.split(' ').any(|it| words.iter().any(|word| word == it));
        let says_yes_and_no = has(WORDS.yes_in_phrase) && has(WORDS.no_in_phrase);
        if is_sentence(text) || has(WORDS.no_status) || says_yes_and_no {
            return None;
        }
        if is_one_of(text, WORDS.wholly_met) {
            return Some(Self::Met);
        }
        if denies_a_noun(text) {
            return None;
        }
        if has(WORDS.not_before_fully) && has(WORDS.fully) {
            return Some(Self::Partly);
        }
        let (status, list) = status_words().into_iter().find(|(_, list)| has(list))?;
        Some(match status {
            Self::Met | Self::Mostly => Self::qualified(&words, list).unwrap_or(status),
            Self::NotMet | Self::Planned | Self::Partly => status,
        })
    }

    /// Returns the lower status that the other `words` make of a word from `list`, if they do.
    /// Every word before it that isn't known to be harmless lowers it, because there are endless
    /// ways to say “not quite”.
    fn qualified(words: &[String], list: &str) -> Option<Self> {
        let is_in = |list: &str, word: &String| list.split(' ').any(|it| it == word);
        let (before, rest) = words.split_at(words.iter().position(|it| is_in(list, it))?);
        if words.iter().any(|it| is_in(WORDS.denial, it)) {
            Some(Self::NotMet)
        } else if before.iter().any(|it| is_in(WORDS.intention, it))
            || rest.iter().any(|it| is_in(WORDS.deadline, it))
                && rest.iter().any(|it| it.contains(char::is_numeric) || is_in(WORDS.later, it))
        {
            Some(Self::Planned)
        } else {
            before.iter().any(|it| !is_in(WORDS.harmless, it)).then_some(Self::Partly)
        }
    }

    /// Returns the position of its level on `scale`, from 0.
    fn position(self, scale: &Scale) -> usize {
        let top = scale.levels().count().saturating_sub(1);
        let with_label = |start: &str| {
            let is_match = |label: &String| label.to_lowercase().starts_with(start);
            scale.levels().position(|level| level.label.values().any(is_match))
        };
        match self {
            Self::NotMet => 0,
            Self::Planned => with_label("plan").unwrap_or(0),
            Self::Partly => with_label("part").filter(|it| *it > 0).unwrap_or(top / 2),
            Self::Mostly => top.saturating_sub(1),
            Self::Met => top,
        }
    }
}

/// Returns the words for each status. The first list with a word of the text decides, so “not
/// implemented” isn't met.
fn status_words() -> [(Status, &'static str); 6] {
    [
        (Status::Partly, WORDS.partly),
        (Status::NotMet, WORDS.not_met),
        (Status::Planned, WORDS.only_planned),
        (Status::Partly, WORDS.vaguely_partly),
        (Status::Mostly, WORDS.mostly),
        (Status::Met, WORDS.met),
    ]
}

/// Returns whether “no” belongs to the word after it. The meaning then depends on that word: “no
/// backups” is bad, and “no incidents” is good.
fn denies_a_noun(text: &str) -> bool {
    let parts = text.split_whitespace();
    parts.clone().zip(parts.skip(1)).any(|(part, next)| {
        let last_word = part.rsplit(|it: char| !it.is_alphabetic()).next();
        last_word.is_some_and(|it| it.eq_ignore_ascii_case("no"))
            && next.starts_with(char::is_alphabetic)
    })
}

/// Returns the number of the level that `text` stands for. It tries the steps of a survey, a plain
/// yes or no, the initials of a label, and then the words for a status.
pub(in crate::answers) fn by_word(scale: &Scale, text: &str) -> Option<usize> {
    let step = survey::find_step(text).filter(|_| scale.levels().count() == survey::STEP_COUNT);
    let plain = yes_or_no(text).map(|is_yes| if is_yes { Status::Met } else { Status::NotMet });
    let position = step
        .or_else(|| Some(plain?.position(scale)))
        .or_else(|| position_by_initials(scale, text))
        .or_else(|| Some(Status::of_phrase(text)?.position(scale)))?;
    scale.numbered_levels().nth(position).map(|(number, _)| number)
}

/// Finds “Largely implemented” for “LI”.
fn position_by_initials(scale: &Scale, text: &str) -> Option<usize> {
    let has_initials = |label: &String| {
        let initials: String = words(label).filter_map(|it| it.chars().next()).collect();
        initials.len() > 1 && words(text).eq([initials])
    };
    scale.levels().position(|level| level.label.values().any(has_initials))
}

/// Returns whether `text` has too many words for a status.
pub(in crate::answers) fn is_sentence(text: &str) -> bool {
    words(text).nth(MAX_WORDS).is_some()
}

/// Returns whether `text` is a plain yes or a plain no; `None` if it is neither.
pub(in crate::answers) fn yes_or_no(text: &str) -> Option<bool> {
    let word = text.trim().trim_end_matches('.').to_lowercase();
    if is_listed(&word, WORDS.yes) {
        Some(true)
    } else if is_listed(&word, WORDS.no) {
        Some(false)
    } else {
        None
    }
}

/// Reads the usual words for “not applicable” and “don't know”.
pub(in crate::answers) fn without_level(text: &str) -> Option<LevelChoice> {
    let plain: String = words(text).collect();
    if is_listed(&plain, WORDS.not_applicable) {
        Some(LevelChoice::NotApplicable)
    } else if is_listed(&plain, WORDS.dont_know) {
        Some(LevelChoice::DontKnow)
    } else {
        None
    }
}

/// Returns whether the whole of `text` is one of the usual ways to say “don't know”.
pub fn means_dont_know(text: &str) -> bool {
    without_level(text) == Some(LevelChoice::DontKnow)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn work_that_is_not_done_is_never_read_as_met() {
        let planned = "To be implemented|Will be met|Should be done|Yet to be completed|Implemented by Q3 2027|Wird umgesetzt";
        let unmet = "Never implemented|Isn't implemented|Cannot be met";
        let partly = "Being implemented|Poorly implemented|50% implemented";
        let met = "Implemented|Fully implemented|Already implemented|Implemented via policy|Implemented by IT|Ist umgesetzt";
        let read = |list: &'static str| list.split('|').map(|it| (it, Status::of_phrase(it)));
        read(planned).for_each(|it| assert!(matches!(it.1, Some(Status::Planned)), "{it:?}"));
        read(unmet).for_each(|it| assert!(matches!(it.1, Some(Status::NotMet)), "{it:?}"));
        read(partly).for_each(|it| assert!(matches!(it.1, Some(Status::Partly)), "{it:?}"));
        read(met).for_each(|it| assert!(matches!(it.1, Some(Status::Met)), "{it:?}"));
    }

    proptest! {
        #[test]
        fn an_unknown_word_before_a_status_never_leaves_it_met(word in "[a-z]{2,8}ishly", status in "(implemented|met|done|umgesetzt)") {
            let read = Status::of_phrase(&format!("{word} {status}"));
            prop_assert!(!matches!(read, Some(Status::Met | Status::Mostly)));
        }
    }
}
