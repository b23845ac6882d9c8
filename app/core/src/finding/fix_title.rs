//! The title of a suggested fix.
//!
//! It becomes the title of an action, so it has to make sense without its question. A pack's hash
//! covers its text, so the titles of the shipped frameworks lie beside the packs, and serve every
//! edition.

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::ids::{NodeId, OptionId};
use muster_model::content::action::MAX_TITLE;
use muster_scoring::framework::{Framework, LocalizedText, Node};

use super::levels::advice_at;

/// The title of each piece of advice, by question and level.
type Titles = BTreeMap<NodeId, BTreeMap<OptionId, LocalizedText>>;

macro_rules! titles {
    ($id:literal) => {
        (
            $id,
            LazyLock::new(|| {
                parse(include_str!(concat!("../../../../assets/advice/", $id, ".json")))
            }),
        )
    };
}

/// The titles by the id of their framework. Each file is parsed on first use.
// Not translated: ids.
static TITLES: [(&str, LazyLock<Titles>); 13] = [
    titles!("c2m2-2"),
    titles!("cisa-secure-by-design"),
    titles!("cmm-staged"),
    titles!("cmmc-2-l1"),
    titles!("cmmc-2-l2"),
    titles!("cncf-cloud-native"),
    titles!("five-dimensions"),
    titles!("iso-27001-2022"),
    titles!("it-security"),
    titles!("nis2"),
    titles!("nist-csf-2.0"),
    titles!("owasp-samm-2"),
    titles!("security-engineering"),
];

#[expect(clippy::expect_used, reason = "the files are part of the program, and a test reads them")]
fn parse(json: &str) -> Titles {
    // Not translated: only a developer can see it.
    serde_json::from_str(json).expect("the shipped titles are valid")
}

/// Returns the advice for `question` at `level` in a few words: its shipped title, or else its
/// first sentence. Returns `None` if the framework has no advice.
pub fn suggest_fix(framework: &Framework, question: &Node, level: &OptionId) -> Option<String> {
    let advice = advice_at(framework, question, level)?;
    let shipped = TITLES.iter().find(|(id, _)| *id == framework.pack().id.as_str());
    Some(match shipped.and_then(|(_, titles)| titles.get(&question.id)?.get(level)) {
        Some(title) => framework.localized(title).to_owned(),
        None => title_from(&advice),
    })
}

/// Returns `text` on one line, cut to the maximum length of a title.
pub(crate) fn fit_title(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if line.chars().count() <= MAX_TITLE {
        return line;
    }
    let short: String = line.chars().take(MAX_TITLE - 1).collect();
    format!("{}…", short.rsplit_once(' ').map_or(&*short, |(words, _)| words))
}

/// Returns a title made from the first sentence of `text`.
pub(crate) fn title_from(text: &str) -> String {
    fit_title(&first_sentence(text).replace(char::is_control, ""))
}

/// Returns the first sentence of `text`, without its full stop. Abbreviations such as “Dr.” or
/// “e.g.” don't end it.
pub(crate) fn first_sentence(text: &str) -> &str {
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
    use muster_scoring::framework::shipped_frameworks;

    use super::*;

    /// Words that point at the question, or at an earlier sentence.
    const POINTING: [&str; 3] = ["such", "these", "this"];
    /// They do the same, unless the title has named something before them.
    const PRONOUNS: [&str; 4] = ["those", "them", "it", "they"];

    #[test]
    fn every_shipped_fix_is_short_and_stands_alone_in_each_language() {
        for framework in shipped_frameworks() {
            for language in &framework.pack().languages {
                let framework = framework.in_language(language);
                for question in framework.questions() {
                    for level in question.recommendation.keys() {
                        let fix = suggest_fix(&framework, question, level).unwrap();
                        let words: Vec<&str> = fix.split(' ').collect();
                        assert!((3..=10).contains(&words.len()), "{}: {fix}", question.id);
                        assert!(!fix.contains([':', '?']) && !fix.ends_with('.'), "{fix}");
                        assert!(words.iter().all(|it| !POINTING.contains(it)), "{fix}");
                        assert!(words[..3].iter().all(|it| !PRONOUNS.contains(it)), "{fix}");
                    }
                }
            }
        }
    }

    #[test]
    fn every_title_belongs_to_a_piece_of_advice_and_has_the_languages_of_its_pack() {
        for framework in shipped_frameworks() {
            let pack = framework.pack();
            let (_, titles) = TITLES.iter().find(|(id, _)| *id == pack.id.as_str()).unwrap();
            for (question, levels) in titles.iter() {
                let advice = &framework.node(question).unwrap().recommendation;
                for (level, title) in levels {
                    assert!(title.keys().eq(advice[level].keys()), "{question}: {title:?}");
                }
            }
        }
    }
}
