//! Similarity of two questions, measured by their common words. Words that few questions have count
//! more.

use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of compared words of a text.
const MAX_WORDS: usize = 60;
/// Maximum number of possible pairs (old times new questions). Beyond it, the search for similar
/// ones is skipped.
const MAX_PAIRS: usize = 4_000_000;
/// Number of characters of a word that are compared, because word endings vary.
const STEM_CHARS: usize = 6;
/// Minimum similarity of the pairs that [`WordRarity::similar_pairs`] returns, in thousandths.
const MIN_PAIR_SIMILARITY: u32 = 500;
/// Minimum similarity of two questions if one contains all words of the other, in thousandths.
const CONTAINED_SIMILARITY: u32 = 800;

/// Common words in English, German and French that are ignored. “Not” isn't included, because it
/// changes the meaning.
///
/// They aren't in `assets/locales`: a new translation must not change which questions are matched.
const STOP_WORDS: &str = " a an the is are be been was were do does did has have had can could will would should shall may \
    might must of in on at to for from by with and or if it its this that these those there their they you your we our \
    us who what which when where how any all every as into than then so such per via also der die das den dem des ein eine einen \
    einem einer eines ist sind war wird werden wurde hat haben kann können soll sollen muss müssen darf von im am auf \
    zu zum zur für mit und oder wenn es sie wir ihr ihre ihren ihrer sein seine wer was welche welcher welches wann wo \
    wie gibt alle als auch bei aus nach über unter dass le la les un une du de d l et ou est sont ont être avoir en dans \
    sur pour par avec que qui quoi il elle ils elles vous nous votre vos notre nos ce cette ces se y au aux ";

/// The words of a question.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct QuestionWords {
    /// Lower-case text without punctuation.
    plain: String,
    /// Lower-case guidance without punctuation.
    guidance: String,
    /// Beginnings of the words of the text.
    stems: BTreeSet<String>,
    /// Beginnings of the words of text and guidance.
    stems_with_guidance: BTreeSet<String>,
}

impl QuestionWords {
    /// Reads a question. If the text begins with one of its `names`, an id or reference, that is
    /// ignored.
    pub(super) fn new(text: &str, guidance: &str, names: [&str; 2]) -> Self {
        let text = text.trim();
        let rest = names.iter().filter(|it| !it.is_empty()).find_map(|it| text.strip_prefix(*it));
        // “A1 Is there a list?”, but not “Access is reviewed” for a question called A.
        let rest = rest.filter(|rest| rest.starts_with(|it: char| !it.is_alphanumeric()));
        let words = split_words(rest.unwrap_or(text));
        let guidance_words = split_words(guidance);
        let stems = word_stems(&words);
        let mut stems_with_guidance = stems.clone();
        stems_with_guidance.extend(word_stems(&guidance_words));
        Self {
            plain: words.join(" "),
            guidance: guidance_words.join(" "),
            stems,
            stems_with_guidance,
        }
    }

    /// Returns the question in lower case without punctuation.
    pub(super) fn plain_text(&self) -> Option<String> {
        (!self.plain.is_empty()).then(|| self.plain.clone())
    }

    /// Returns the guidance in lower case without punctuation.
    pub(super) fn guidance(&self) -> &str {
        &self.guidance
    }
}

fn split_words(text: &str) -> Vec<String> {
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    words.map(str::to_lowercase).collect()
}

/// Returns the beginnings of `words`, without common words.
fn word_stems(words: &[String]) -> BTreeSet<String> {
    let mut stems = BTreeSet::new();
    for word in words.iter().take(MAX_WORDS) {
        let letters: Vec<char> = word.chars().collect();
        if letters.iter().any(|it| ('\u{3040}'..='\u{9fff}').contains(it)) {
            // Chinese and Japanese have no spaces between words, so pairs of characters are
            // compared.
            stems.extend(letters.windows(2).map(|it| it.iter().collect::<String>()));
        } else if !STOP_WORDS.contains(&[" ", word, " "].concat()) {
            stems.insert(letters.into_iter().take(STEM_CHARS).collect());
        }
    }
    stems
}

/// Weight of each word: the fewer questions have it, the higher.
pub(super) struct WordRarity(BTreeMap<String, u32>);

impl WordRarity {
    pub(super) fn new(old: &[&QuestionWords], new: &[&QuestionWords]) -> Self {
        // Number of questions with each word, in the version that has more of them.
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for questions in [old, new] {
            let mut own_counts: BTreeMap<&str, usize> = BTreeMap::new();
            for stem in questions.iter().flat_map(|it| &it.stems_with_guidance) {
                *own_counts.entry(stem).or_default() += 1;
            }
            for (stem, own_count) in own_counts {
                let count = counts.entry(stem).or_default();
                *count = own_count.max(*count);
            }
        }
        let question_count = old.len().max(new.len());
        let weight = |count: usize| 1 + ((question_count + count) / count).ilog2();
        Self(counts.into_iter().map(|(stem, count)| (stem.to_owned(), weight(count))).collect())
    }

    fn total_weight<'s>(&self, stems: impl Iterator<Item = &'s String>) -> u32 {
        stems.filter_map(|it| self.0.get(it)).sum()
    }

    /// Returns the similarity of two sets of words, in thousandths: the weight of the shared words,
    /// divided by the mean weight of the two sets.
    fn similarity(&self, stems: &BTreeSet<String>, other_stems: &BTreeSet<String>) -> u32 {
        let weight = self.total_weight(stems.iter());
        let other_weight = self.total_weight(other_stems.iter());
        let shared = self.total_weight(stems.intersection(other_stems));
        if weight + other_weight == 0 {
            return 0;
        }
        let share = 2000 * shared / (weight + other_weight);
        // Two questions are nearly the same if one contains all words of the other. For that, the
        // shorter one needs two words or more, and at least two fifths of the weight of the longer
        // one.
        let smaller = weight.min(other_weight);
        let larger = weight.max(other_weight);
        let contains_other = shared == smaller
            && stems.len().min(other_stems.len()) > 1
            && 5 * smaller >= 2 * larger;
        if contains_other { share.max(CONTAINED_SIMILARITY) } else { share }
    }

    /// Returns the similarity of two questions, with or without their guidance, whichever is
    /// higher.
    pub(super) fn pair_similarity(&self, one: &QuestionWords, other: &QuestionWords) -> u32 {
        self.similarity(&one.stems, &other.stems)
            .max(self.similarity(&one.stems_with_guidance, &other.stems_with_guidance))
    }

    /// Returns pairs of questions that share at least half of their words: their positions in `old`
    /// and `new`, with their similarity in thousandths.
    pub(super) fn similar_pairs(
        &self,
        old: &[&QuestionWords],
        new: &[&QuestionWords],
    ) -> BTreeMap<(usize, usize), u32> {
        let mut pairs = BTreeMap::new();
        if old.len().saturating_mul(new.len()) > MAX_PAIRS {
            return pairs;
        }
        let mut questions_by_stem: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, words) in new.iter().enumerate() {
            words.stems.iter().for_each(|it| questions_by_stem.entry(it).or_default().push(index));
        }
        for (old_index, words) in old.iter().enumerate() {
            // A question that shares half of these words has at least one from their rarer half. So
            // only the questions with one of those words are compared.
            let mut stems: Vec<&String> = words.stems.iter().collect();
            stems.sort_by_key(|it| std::cmp::Reverse(self.0.get(*it)));
            let rare_count = stems.len().div_ceil(2) + 1;
            let candidates = stems
                .into_iter()
                .take(rare_count)
                .filter_map(|it| questions_by_stem.get(it.as_str()));
            let candidates: BTreeSet<usize> = candidates.flatten().copied().collect();
            for new_index in candidates {
                let candidate = new.get(new_index);
                let score = candidate.map_or(0, |it| self.similarity(&words.stems, &it.stems));
                if score >= MIN_PAIR_SIMILARITY {
                    pairs.insert((old_index, new_index), score);
                }
            }
        }
        pairs
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the similarity of two questions in a list that also has `others`.
    fn similarity(one: &str, other: &str, others: &[&str]) -> u32 {
        let words = |it: &str| QuestionWords::new(it, "", ["A1", ""]);
        let list: Vec<QuestionWords> =
            others.iter().copied().chain([one, other]).map(words).collect();
        let list: Vec<&QuestionWords> = list.iter().collect();
        WordRarity::new(&list, &list).pair_similarity(&words(one), &words(other))
    }

    #[test]
    fn questions_are_compared_by_their_meaningful_words() {
        for (one, other, range) in [
            ("A1 Is there an inventory?", "Is there an inventory", 1000..=1000),
            ("Is there an inventory?", "Is there a backup?", 0..=0),
            ("Are backups tested every month?", "Are the backups tested monthly?", 400..=750),
            ("Are admin accounts reviewed?", "Are user accounts reviewed?", 300..=750),
            (
                "Is there an inventory of devices?",
                "Is there a current inventory of all devices?",
                751..=999,
            ),
            ("資産の一覧はありますか", "資産の一覧はあるか", 500..=999),
            ("", "", 0..=0),
        ] {
            let score = similarity(one, other, &["Is there training?", "Are accounts locked?"]);
            assert!(range.contains(&score), "{one} {other}: {score}");
        }
    }
}
