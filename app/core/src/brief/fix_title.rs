//! The title of a suggested fix.
//!
//! Short titles are kept beside the default framework, so that all its editions have them.

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::ids::{NodeId, OptionId};
use muster_model::content::action::MAX_TITLE;
use muster_scoring::framework::{Framework, LocalizedText};

use crate::text::i18n::tr;

/// The title of each piece of advice, by question and level.
static TITLES: LazyLock<BTreeMap<NodeId, BTreeMap<OptionId, LocalizedText>>> =
    LazyLock::new(|| {
        serde_json::from_str(include_str!("../../../../assets/advice/five-dimensions.json"))
            .unwrap_or_default()
    });

/// Returns the short title of the advice for `question` at `level`, if the framework has one.
pub(super) fn short_title(
    framework: &Framework,
    question: &NodeId,
    level: &OptionId,
) -> Option<String> {
    // Not translated: an id.
    if framework.pack().id.as_str() != "five-dimensions" {
        return None;
    }
    Some(framework.localized(TITLES.get(question)?.get(level)?).to_owned())
}

/// Returns a title made from the first sentence of `advice`.
pub(super) fn title_from(advice: &str) -> String {
    match first_sentence(advice) {
        "" => tr!("plan-agree-on-fix").to_owned(),
        sentence => sentence.chars().filter(|it| !it.is_control()).take(MAX_TITLE).collect(),
    }
}

/// Returns the first sentence of `text`, without its full stop. Abbreviations such as “Dr.” or “e.g.” don't end it.
pub(super) fn first_sentence(text: &str) -> &str {
    let line = text.lines().next().unwrap_or_default();
    let is_end = |(before, after): &(&str, &str)| {
        let word = before.rsplit([' ', '.']).next().unwrap_or_default();
        let is_title = word.len() <= 4
            && word.starts_with(char::is_uppercase)
            && word.ends_with(char::is_lowercase);
        let starts_sentence = after.trim_start_matches(['.', ' ']).starts_with(char::is_uppercase);
        word.len() > 1 && word.contains(char::is_alphabetic) && !is_title && starts_sentence
    };
    let mut splits = line.match_indices(". ").filter_map(|(end, _)| line.split_at_checked(end));
    splits.find(is_end).map_or(line.trim_end_matches('.'), |(sentence, _)| sentence)
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_framework;

    use super::*;

    #[test]
    fn every_piece_of_the_default_advice_has_a_short_title_in_both_languages() {
        for question in shipped_framework("five-dimensions").unwrap().questions() {
            for level in question.recommendation.keys() {
                for language in ["en", "de"] {
                    let title = &TITLES[&question.id][level][language];
                    assert!((4..=8).contains(&title.split(' ').count()), "{title}");
                }
            }
        }
    }
}
