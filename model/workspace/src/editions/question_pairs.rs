//! Pairs of corresponding questions in two versions of a framework, found by id, reference number
//! and words.
//!
//! Next year's list may be renumbered, so the same id can belong to another question. Therefore
//! equal words come first, and an equal id counts only if the words are similar too. The exception
//! is a later version of the same pack, whose author keeps ids on purpose.

use std::{
    cell::RefCell,
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use muster_base::ids::{FrameworkHash, NodeId};
use muster_scoring::framework::{Framework, Node, in_language};
use serde::Serialize;

use super::question_words::{QuestionWords, WordRarity};

/// Maximum number of cached results.
const MAX_CACHED: usize = 32;
/// Minimum similarity of two questions with the same id or reference number, in thousandths.
const MIN_SIMILARITY_WITH_SAME_ID: u32 = 300;
/// Minimum similarity of two questions that have only similar words, in thousandths.
const MIN_SIMILARITY: u32 = 750;
/// Minimum difference in similarity between the best match and the second best, in thousandths.
const MIN_LEAD: u32 = 50;
/// Similarity added for an equal id or reference number, in thousandths.
const SAME_ID_BONUS: u32 = 250;

/// Cached pairs, with the frameworks that they belong to.
type PairsCache = Vec<((FrameworkHash, FrameworkHash), Rc<QuestionPairs>)>;

thread_local! {
    static CACHE: RefCell<PairsCache> = const { RefCell::new(Vec::new()) };
}

/// Reason why two questions correspond.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MatchedBy {
    /// They have the same id.
    Id,
    /// They have the same reference number.
    Reference,
    /// They have the same words.
    Words,
    /// They have similar words. Users should check the match.
    SimilarWords,
    /// The crosswalk of the later version connects them.
    Crosswalk,
}

impl MatchedBy {
    /// Every reason, the most reliable first.
    pub const ALL: [Self; 5] =
        [Self::Id, Self::Reference, Self::Words, Self::SimilarWords, Self::Crosswalk];
}

/// Pairs of corresponding questions. Each question is in at most one pair.
#[derive(Debug, Default)]
pub(super) struct QuestionPairs {
    /// Earlier question and reason, by later question.
    earlier: BTreeMap<NodeId, (NodeId, MatchedBy)>,
    /// Later question, by earlier question.
    later: BTreeMap<NodeId, NodeId>,
}

impl QuestionPairs {
    /// Pairs the questions of two versions. The last results are cached, because pages need them
    /// for each question.
    pub(super) fn new(before: &Framework, after: &Framework) -> Rc<Self> {
        let key = (before.hash(), after.hash());
        let cached = CACHE.with_borrow(|cache| {
            let entry = cache.iter().find(|(frameworks, _)| *frameworks == key);
            entry.map(|(_, pairs)| Rc::clone(pairs))
        });
        cached.unwrap_or_else(|| {
            let pairs = Rc::new(QuestionMatcher::new(before, after).find_pairs());
            CACHE.with_borrow_mut(|cache| {
                if cache.len() >= MAX_CACHED {
                    cache.remove(0);
                }
                cache.push((key, Rc::clone(&pairs)));
            });
            pairs
        })
    }

    /// Returns the earlier question that became `id`, and the reason for the match.
    pub(super) fn earlier_question(&self, id: &NodeId) -> Option<(&NodeId, MatchedBy)> {
        self.earlier.get(id).map(|(earlier, by)| (earlier, *by))
    }

    /// Returns the later question that `id` became.
    pub(super) fn later_question(&self, id: &NodeId) -> Option<&NodeId> {
        self.later.get(id)
    }

    /// Counts the pairs with a more reliable reason than similar words.
    pub(super) fn count_certain(&self) -> usize {
        self.earlier.values().filter(|(_, by)| *by != MatchedBy::SimilarWords).count()
    }

    fn add_pair(&mut self, old: &NodeId, new: &NodeId, by: MatchedBy) {
        self.earlier.insert(new.clone(), (old.clone(), by));
        self.later.insert(old.clone(), new.clone());
    }
}

/// A question that has no partner yet.
struct PairingCandidate<'a> {
    node: &'a Node,
    words: QuestionWords,
    /// Text of the parent node.
    parent_text: String,
}

/// Two questions that may correspond: their positions in [`QuestionMatcher::old`] and
/// [`QuestionMatcher::new`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CandidatePair {
    old: usize,
    new: usize,
    by: MatchedBy,
}

/// Search for pairs. Questions are removed from `old` and `new` once they have a partner.
struct QuestionMatcher<'a> {
    old: Vec<PairingCandidate<'a>>,
    new: Vec<PairingCandidate<'a>>,
    before: &'a Framework,
    after: &'a Framework,
    /// Whether both are versions of one pack, whose author keeps ids on purpose.
    keeps_ids: bool,
    /// Whether both have texts in the same language.
    share_language: bool,
    pairs: QuestionPairs,
}

impl<'a> QuestionMatcher<'a> {
    fn new(before: &'a Framework, after: &'a Framework) -> Self {
        let old_pack = before.pack();
        let new_pack = after.pack();
        let language = new_pack.languages.iter().find(|it| old_pack.languages.contains(it));
        let share_language = language.is_some();
        let language = language.map_or("en", String::as_str);
        // The later pack may have a crosswalk: rows that say which earlier question a later one
        // replaces. `versions` links those, so they aren't paired here, unless the other version
        // has a question with the same id.
        let rows = new_pack.mappings.iter().filter(|it| it.framework == old_pack.id);
        let connected: BTreeSet<(&str, &str)> =
            rows.map(|it| (it.node.as_str(), it.other.as_str())).collect();
        let connected_new: BTreeSet<&str> = connected.iter().map(|(new, _)| *new).collect();
        let connected_old: BTreeSet<&str> = connected.iter().map(|(_, old)| *old).collect();
        let candidates = |framework: &'a Framework,
                          other: &Framework,
                          connected: &BTreeSet<&str>| {
            let mut questions = list_questions(framework, language);
            questions.retain(|it| {
                let id = &it.node.id;
                !connected.contains(id.as_str()) || other.node(id).is_some_and(Node::is_question)
            });
            questions
        };
        Self {
            old: candidates(before, after, &connected_old),
            new: candidates(after, before, &connected_new),
            before,
            after,
            keeps_ids: old_pack.id == new_pack.id && old_pack.version != new_pack.version,
            share_language,
            pairs: QuestionPairs::default(),
        }
    }

    /// Pairs the questions in rounds, from the strictest criterion to the weakest. Each round only
    /// considers the questions that have no partner yet.
    fn find_pairs(mut self) -> QuestionPairs {
        let same_id = |it: &PairingCandidate<'_>| Some(it.node.id.to_string());
        let reference = |it: &PairingCandidate<'_>| reference_of(it.node);
        let words = |it: &PairingCandidate<'_>| it.words.plain_text();
        // Joins two keys into one, which is equal only if both are.
        let both = |one: Option<String>, other: Option<String>| Some([one?, other?].join("\n"));
        self.pair_equal(MatchedBy::Id, |it| both(same_id(it), words(it)));
        self.pair_equal(MatchedBy::Reference, |it| both(reference(it), words(it)));
        self.pair_equal(MatchedBy::Words, |it| {
            both(words(it), Some(it.words.guidance().to_owned()))
        });
        self.pair_equal(MatchedBy::Words, |it| both(words(it), Some(it.parent_text.clone())));
        self.pair_equal(MatchedBy::Words, words);
        self.pair_similar();
        self.pair_kept_ids();
        self.pairs
    }

    /// Pairs questions with equal keys, if the key occurs only once in each version.
    fn pair_equal(&mut self, by: MatchedBy, key: impl Fn(&PairingCandidate<'_>) -> Option<String>) {
        // `None` marks a key that occurs several times.
        let index_by_key = |questions: &[PairingCandidate<'_>]| {
            let mut indices: BTreeMap<String, Option<usize>> = BTreeMap::new();
            for (index, question) in questions.iter().enumerate() {
                if let Some(key) = key(question) {
                    indices.entry(key).and_modify(|it| *it = None).or_insert(Some(index));
                }
            }
            indices
        };
        let old = index_by_key(&self.old);
        let new = index_by_key(&self.new);
        let pairs = old.into_iter().filter_map(|(key, index)| {
            Some(CandidatePair { old: index?, new: (*new.get(&key)?)?, by })
        });
        self.accept_pairs(pairs);
    }

    /// Adds pairs to the result, and removes their questions from the search. Of several pairs with
    /// the same question, the first is accepted.
    fn accept_pairs(&mut self, pairs: impl IntoIterator<Item = CandidatePair>) {
        let mut paired_old = BTreeSet::new();
        let mut paired_new = BTreeSet::new();
        for CandidatePair { old, new, by } in pairs {
            if paired_old.contains(&old) || paired_new.contains(&new) {
                continue;
            }
            if let (Some(earlier), Some(later)) = (self.old.get(old), self.new.get(new)) {
                self.pairs.add_pair(&earlier.node.id, &later.node.id, by);
                paired_old.insert(old);
                paired_new.insert(new);
            }
        }
        let remove_paired = |questions: &mut Vec<PairingCandidate<'a>>,
                             paired: &BTreeSet<usize>| {
            let mut index = 0..;
            questions.retain(|_| index.next().is_none_or(|index| !paired.contains(&index)));
        };
        remove_paired(&mut self.old, &paired_old);
        remove_paired(&mut self.new, &paired_new);
    }

    /// Pairs questions with similar words, the most similar first. Questions with equal ids or
    /// reference numbers may differ more.
    fn pair_similar(&mut self) {
        let old: Vec<&QuestionWords> = self.old.iter().map(|it| &it.words).collect();
        let new: Vec<&QuestionWords> = self.new.iter().map(|it| &it.words).collect();
        let rarity = WordRarity::new(&old, &new);
        let mut scored = clearly_similar_pairs(&rarity.similar_pairs(&old, &new));
        for pair in self.pairs_with_same_id() {
            let words = old.get(pair.old).zip(new.get(pair.new));
            let score = words.map_or(0, |(earlier, later)| rarity.pair_similarity(earlier, later));
            // Texts in different languages can't be compared, so the id alone decides.
            if score >= MIN_SIMILARITY_WITH_SAME_ID || !self.share_language {
                scored.push((Reverse(score + SAME_ID_BONUS), pair));
            }
        }
        scored.sort();
        self.accept_pairs(scored.into_iter().map(|(_, pair)| pair));
    }

    /// Returns pairs of questions with the same id or reference number.
    fn pairs_with_same_id(&self) -> Vec<CandidatePair> {
        let mut ids: BTreeMap<&str, usize> = BTreeMap::new();
        let mut references: BTreeMap<String, usize> = BTreeMap::new();
        for (index, question) in self.new.iter().enumerate() {
            ids.insert(question.node.id.as_str(), index);
            references.extend(reference_of(question.node).map(|it| (it, index)));
        }
        let mut pairs = Vec::new();
        for (old, question) in self.old.iter().enumerate() {
            if let Some(new) = ids.get(question.node.id.as_str()).copied() {
                pairs.push(CandidatePair { old, new, by: MatchedBy::Id });
            }
            if let Some(new) =
                reference_of(question.node).and_then(|it| references.get(&it).copied())
            {
                pairs.push(CandidatePair { old, new, by: MatchedBy::Reference });
            }
        }
        pairs
    }

    /// Pairs questions with equal ids and different words, if the author of the pack keeps ids from
    /// version to version.
    fn pair_kept_ids(&mut self) {
        // If an id now belongs to another question, the list was renumbered.
        let is_renumbered = self.pairs.earlier.iter().any(|(new, (old, _))| {
            new != old && (self.before.node(new).is_some() || self.after.node(old).is_some())
        });
        if !self.keeps_ids || is_renumbered {
            return;
        }
        let pairs = self.pairs_with_same_id().into_iter().filter(|it| it.by == MatchedBy::Id);
        self.accept_pairs(pairs);
    }
}

/// Returns the pairs of questions that are similar enough, and clearly more similar to each other
/// than to the rest.
///
/// `similar` holds the similarity of questions, given by their positions in the old and the new
/// list.
fn clearly_similar_pairs(
    similar: &BTreeMap<(usize, usize), u32>,
) -> Vec<(Reverse<u32>, CandidatePair)> {
    let mut best_of_old: BTreeMap<usize, BestScores> = BTreeMap::new();
    let mut best_of_new: BTreeMap<usize, BestScores> = BTreeMap::new();
    for (&(old, new), &score) in similar {
        best_of_old.entry(old).or_default().add_score(score);
        best_of_new.entry(new).or_default().add_score(score);
    }
    let mut pairs = Vec::new();
    for (&(old, new), &score) in similar {
        let is_clearly_best = |best: Option<&BestScores>| {
            best.is_some_and(|it| score == it.highest && score - it.second >= MIN_LEAD)
        };
        if score > MIN_SIMILARITY
            && is_clearly_best(best_of_old.get(&old))
            && is_clearly_best(best_of_new.get(&new))
        {
            pairs.push((Reverse(score), CandidatePair { old, new, by: MatchedBy::SimilarWords }));
        }
    }
    pairs
}

/// The two highest similarities of a question to others.
#[derive(Default)]
struct BestScores {
    highest: u32,
    second: u32,
}

impl BestScores {
    fn add_score(&mut self, score: u32) {
        if score > self.highest {
            self.second = self.highest;
            self.highest = score;
        } else {
            self.second = self.second.max(score);
        }
    }
}

/// Returns the reference number of a question; `None` if it has none, or only a running number from
/// the import.
fn reference_of(question: &Node) -> Option<String> {
    let reference = &question.reference;
    (!reference.is_empty() && !has_generated_reference(question)).then(|| reference.to_lowercase())
}

fn list_questions<'a>(framework: &'a Framework, language: &str) -> Vec<PairingCandidate<'a>> {
    fn collect_below<'a>(
        node: &'a Node,
        parent_text: &str,
        language: &str,
        questions: &mut Vec<PairingCandidate<'a>>,
    ) {
        if node.is_question() {
            let names = [node.reference.as_str(), node.id.as_str()];
            let words = QuestionWords::new(
                in_language(&node.text, language),
                in_language(&node.guidance, language),
                names,
            );
            questions.push(PairingCandidate { node, words, parent_text: parent_text.to_owned() });
        }
        let text = in_language(&node.text, language);
        node.children.iter().for_each(|it| collect_below(it, text, language, questions));
    }
    let mut questions = Vec::new();
    framework.pack().nodes.iter().for_each(|it| collect_below(it, "", language, &mut questions));
    questions
}

/// Returns whether the reference of a question, such as `Q7`, is a sequence number from the import
/// of a list without ids. Such a reference doesn't identify the same question in another list.
fn has_generated_reference(question: &Node) -> bool {
    let digits = question.reference.strip_prefix('Q').unwrap_or_default();
    question.id.as_str().starts_with(super::GENERATED_ID_PREFIX) && digits.parse::<usize>().is_ok()
}
