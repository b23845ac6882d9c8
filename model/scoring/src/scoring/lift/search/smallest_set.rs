//! Search for the smallest set of changes by trying all sets, smallest first.
//!
//! Questions that the rules treat identically are interchangeable and form a *class*. It only matters how many
//! questions of a class are changed, so the search always changes its first ones. For example, two changes in a class
//! of ten questions need one try instead of 45.
//!
//! A *candidate* is a possible change of one answer, and the *goal* is the next rung of the main ladder.

use std::collections::{BTreeMap, BTreeSet};

use super::{CandidateId, CandidateSet, LiftSearch, QuestionPosition};
use crate::{
    framework::{Condition, InputFilter, Pack, UnmetException},
    ids::NodeId,
};

/// Interchangeable questions, each with its candidates.
type QuestionClass = Vec<Vec<CandidateId>>;

impl LiftSearch<'_> {
    /// Tries all sets by size, smallest first.
    ///
    /// # Errors
    ///
    /// Returns the size up to which all sets were tried without success.
    pub(in crate::scoring::lift) fn find_smallest(&mut self) -> Result<CandidateSet, usize> {
        let classes = self.equivalent_questions();
        let mut tries_left = self.max_tries();
        for size in 1..=self.original_states.len() {
            let set_count = count_sets(&classes, size);
            if set_count > tries_left {
                return Err(size - 1);
            }
            tries_left -= set_count;
            let mut set = CandidateSet::new();
            if self.extend_from_classes(&classes, size, &mut set) {
                return Ok(set);
            }
        }
        Err(self.original_states.len())
    }

    /// Adds `size` changes from `classes` to `set` in every possible way, until the goal is reached. Questions of a
    /// class are interchangeable, so only its first ones are changed.
    fn extend_from_classes(
        &mut self,
        classes: &[QuestionClass],
        size: usize,
        set: &mut CandidateSet,
    ) -> bool {
        if size == 0 {
            return self.reaches_goal(set);
        }
        let Some((class, rest)) = classes.split_first() else { return false };
        let previous_len = set.len();
        for n in (0..=class.len().min(size)).rev() {
            if self.extend_with_questions(class.get(..n).unwrap_or_default(), rest, size - n, set) {
                return true;
            }
            set.truncate(previous_len);
        }
        false
    }

    /// Adds a change of each of `questions` to `set`, then `size` changes from the classes in `rest`.
    fn extend_with_questions(
        &mut self,
        questions: &[Vec<CandidateId>],
        rest: &[QuestionClass],
        size: usize,
        set: &mut CandidateSet,
    ) -> bool {
        let Some((first, others)) = questions.split_first() else {
            return self.extend_from_classes(rest, size, set);
        };
        for candidate in first {
            let previous_len = set.len();
            set.push(*candidate);
            if self.extend_with_questions(others, rest, size, set) {
                return true;
            }
            set.truncate(previous_len);
        }
        false
    }

    /// Groups interchangeable questions. They have the same parent, rules and answer, and no rule refers to them by id.
    fn equivalent_questions(&self) -> Vec<QuestionClass> {
        let flat = &self.live.scoring_plan.flat;
        let named = named_nodes(flat.pack);
        let mut classes: BTreeMap<String, QuestionClass> = BTreeMap::new();
        let mut by_question: BTreeMap<QuestionPosition, Vec<CandidateId>> = BTreeMap::new();
        for (id, it) in self.candidates.iter().enumerate() {
            by_question.entry(it.question).or_default().push(id);
        }
        for (question, candidates) in by_question {
            let node_index =
                candidates.first().and_then(|it| self.candidates.get(*it)).map(|it| it.node_index);
            let flat_node = node_index.and_then(|it| flat.flat_node(it));
            let Some((flat_node, original)) = flat_node.zip(self.original_states.get(&question))
            else {
                continue;
            };
            let node = flat_node.node;
            let is_interchangeable =
                candidates.len() == 1 && !flat.has_dependents && !named.contains(&node.id);
            // The key is a text, because some of these properties have no order. Classes are tried in its order.
            let key = if is_interchangeable {
                let rules =
                    (&node.scale, &node.weight, node.level, &node.points, &node.points_partial);
                let needs = (&node.tags, &node.evidence, &node.met_needs, &node.children.len());
                let item = &original.item;
                let state = (&item.state, &original.days, &item.target, item.awaits_dependency);
                let kind = (flat_node.parent, &node.kind);
                format!("like {kind:?} {rules:?} {needs:?} {state:?}")
            } else {
                // A class of its own.
                format!("{question:09}")
            };
            classes.entry(key).or_default().push(candidates);
        }
        classes.into_values().collect()
    }
}

/// Counts the sets of `size` changes, saturating at `usize::MAX`.
fn count_sets(classes: &[QuestionClass], size: usize) -> usize {
    // Number of sets with 0, 1, 2 … changes, in the classes so far. At first, there is only the empty set.
    let mut counts: Vec<usize> = (0..=size).map(|it| usize::from(it == 0)).collect();
    for class in classes {
        let options = class.iter().map(Vec::len).max().unwrap_or(0);
        let mut next = counts.clone();
        for (old_size, count) in counts.iter().enumerate() {
            // Each additional question of the class multiplies the sets by its options.
            let mut larger_sets = *count;
            for new_count in next.iter_mut().skip(old_size + 1).take(class.len()) {
                larger_sets = larger_sets.saturating_mul(options);
                *new_count = new_count.saturating_add(larger_sets);
            }
        }
        counts = next;
    }
    counts.last().copied().unwrap_or(0)
}

/// Returns the nodes that rules refer to by id.
fn named_nodes(pack: &Pack) -> BTreeSet<&NodeId> {
    fn collect_nodes<'a>(condition: &'a Condition, into: &mut BTreeSet<&'a NodeId>) {
        let filter: Option<&InputFilter> = match condition {
            Condition::AllMet(it) => Some(&it.filter),
            Condition::ShareMet(it) => Some(&it.filter),
            Condition::UnmetLimit(it) => {
                into.extend(it.but.iter().map(UnmetException::node).chain(&it.never));
                None
            }
            Condition::AnyOf(inner) => {
                for it in inner {
                    collect_nodes(it, into);
                }
                None
            }
            Condition::Measure(_)
            | Condition::Each(_)
            | Condition::Evidence(_)
            | Condition::Answered(_)
            | Condition::Facts(_)
            | Condition::Ladder(_)
            | Condition::EachLadder(_) => None,
        };
        into.extend(filter.into_iter().flat_map(|it| &it.ids));
    }
    let mut named = BTreeSet::new();
    named.extend(pack.measures.iter().filter_map(|it| it.filter.as_ref()).flat_map(|it| &it.ids));
    let rungs = pack.ladders.iter().flat_map(|it| &it.rungs);
    rungs.flat_map(|it| &it.require).for_each(|it| collect_nodes(it, &mut named));
    named
}
