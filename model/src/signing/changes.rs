//! Changes of a review since it was signed.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use crate::{
    answer::{Answer, AnswerState},
    edit::Agreement,
    ids::{MemberId, NodeId},
    judgement::JudgementKey,
    map_diff,
    setting::{EffectiveSetting, ReviewSettings},
    time::Date,
    workspace::{LaneView, Review},
};

/// A change of a review since it was signed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReviewChange {
    /// The counted answer of a member.
    Answer { question: NodeId, member: MemberId },
    /// The agreed answer to a question.
    Agreed(NodeId),
    /// The target of a node.
    Target(NodeId),
    /// A fact.
    Fact(NodeId),
    /// The baselines that narrow the framework.
    Baselines,
    /// The role of a member, which may decide whether their answers count.
    Person(MemberId),
    /// The assignment of a question, which affects coverage.
    Assigned(NodeId),
    /// The day of the result.
    Day(Date),
    /// A part of the facilitator's judgement.
    Judgement(JudgementKey),
}

impl ReviewChange {
    /// Returns whether the result surely depends on it. Targets, roles, assignments and the day may also matter; then
    /// the figures of the result differ.
    pub fn affects_result(&self) -> bool {
        match self {
            Self::Answer { .. }
            | Self::Agreed(_)
            | Self::Fact(_)
            | Self::Baselines
            | Self::Judgement(_) => true,
            Self::Target(_) | Self::Person(_) | Self::Assigned(_) | Self::Day(_) => false,
        }
    }

    /// Returns whether it is an answer of a member or an agreed answer.
    pub fn is_answer(&self) -> bool {
        match self {
            Self::Answer { .. } | Self::Agreed(_) => true,
            Self::Target(_)
            | Self::Fact(_)
            | Self::Baselines
            | Self::Person(_)
            | Self::Assigned(_)
            | Self::Day(_)
            | Self::Judgement(_) => false,
        }
    }

    /// Returns the question it is about.
    pub fn question(&self) -> Option<&NodeId> {
        match self {
            Self::Answer { question, .. } | Self::Agreed(question) => Some(question),
            Self::Target(_)
            | Self::Fact(_)
            | Self::Baselines
            | Self::Person(_)
            | Self::Assigned(_)
            | Self::Day(_)
            | Self::Judgement(_) => None,
        }
    }
}

/// Returns the changes from `signed` to `current`, answers first. Late answers don't count, and are ignored.
pub fn find_changes(signed: &Review, current: &Review) -> Vec<ReviewChange> {
    let mut changes = BTreeSet::new();
    let members: BTreeSet<MemberId> =
        signed.lanes.keys().chain(current.lanes.keys()).copied().collect();
    for member in members {
        let (old, new) = (signed.lanes.get(&member), current.lanes.get(&member));
        changes.extend(changed_answers(member, old, new));
    }
    changes.extend(changed_agreements(signed, current));
    changes.extend(changed_settings(&signed.settings, &current.settings));
    if let (Some(old), Some(new)) = (&signed.inputs, &current.inputs) {
        let is_in_both = |it: &&MemberId| old.roles.contains_key(it) && new.roles.contains_key(it);
        let differs = |it: &&MemberId| old.roles.get(*it) != new.roles.get(*it);
        changes.extend(
            old.roles.keys().filter(is_in_both).filter(differs).map(|it| ReviewChange::Person(*it)),
        );
        let reassigned = old.assigned.symmetric_difference(&new.assigned);
        changes.extend(reassigned.map(|it| ReviewChange::Assigned(it.clone())));
    }
    if signed.as_of != current.as_of {
        changes.insert(ReviewChange::Day(current.as_of));
    }
    changes.into_iter().collect()
}

fn changed_answers(
    member: MemberId,
    signed: Option<&LaneView>,
    current: Option<&LaneView>,
) -> Vec<ReviewChange> {
    fn counted<'a>(lane: Option<&'a LaneView>, question: &NodeId) -> Vec<&'a Answer> {
        current_answers(lane.and_then(|it| it.counted.get(question)))
    }
    if signed.zip(current).is_some_and(|(old, new)| Arc::ptr_eq(&old.counted, &new.counted)) {
        return Vec::new();
    }
    let lanes = signed.into_iter().chain(current);
    let questions: BTreeSet<&NodeId> = lanes.flat_map(|it| it.counted.keys()).collect();
    let differs = |it: &&NodeId| counted(signed, it) != counted(current, it);
    let changed = questions.into_iter().filter(differs);
    changed.map(|it| ReviewChange::Answer { question: it.clone(), member }).collect()
}

/// Returns the current levels regardless of author and time; empty if they were cleared.
fn current_answers(state: Option<&AnswerState>) -> Vec<&Answer> {
    let values =
        state.into_iter().flat_map(|it| std::iter::once(&it.now).chain(&it.conflicting_values));
    // Concurrent notes repeat their level.
    let mut edits = BTreeSet::new();
    values
        .filter(|it| edits.insert(it.change))
        .filter_map(|it| it.scored().map(AsRef::as_ref))
        .collect()
}

fn changed_agreements(signed: &Review, current: &Review) -> Vec<ReviewChange> {
    let values = |review: &Review, question: &NodeId| -> Vec<Agreement> {
        let all = review.board.agreed.get(question).into_iter().flatten();
        let without_words = |it: &Agreement| Agreement {
            dissent: it.dissent.iter().map(|(member, _)| (*member, String::new())).collect(),
            ..it.clone()
        };
        all.map(|(it, _, _)| without_words(it)).collect()
    };
    let questions: BTreeSet<&NodeId> =
        signed.board.agreed.keys().chain(current.board.agreed.keys()).collect();
    let differs = |it: &&NodeId| values(signed, it) != values(current, it);
    questions.into_iter().filter(differs).map(|it| ReviewChange::Agreed(it.clone())).collect()
}

/// Returns the nodes whose targets differ.
pub(super) fn changed_targets(
    signed: &ReviewSettings,
    current: &ReviewSettings,
) -> Vec<ReviewChange> {
    let names = changed_names(&signed.targets, &current.targets);
    names.map(|it| ReviewChange::Target(it.clone())).collect()
}

fn changed_settings(signed: &ReviewSettings, current: &ReviewSettings) -> Vec<ReviewChange> {
    let mut changes = changed_targets(signed, current);
    let facts = changed_names(&signed.facts, &current.facts);
    changes.extend(facts.map(|it| ReviewChange::Fact(it.clone())));
    let judgement = changed_names(&signed.judgement, &current.judgement);
    changes.extend(judgement.map(|it| ReviewChange::Judgement(it.clone())));
    if has_other_values(signed.baselines.as_ref(), current.baselines.as_ref()) {
        changes.push(ReviewChange::Baselines);
    }
    changes
}

/// Returns the names whose settings have different values.
fn changed_names<'a, K: Ord, T: PartialEq>(
    signed: &'a BTreeMap<K, EffectiveSetting<T>>,
    current: &'a BTreeMap<K, EffectiveSetting<T>>,
) -> impl Iterator<Item = &'a K> {
    map_diff::differing_keys(signed, current, has_other_values)
}

/// Returns whether the values differ, regardless of author and time.
fn has_other_values<T: PartialEq>(
    signed: Option<&EffectiveSetting<T>>,
    current: Option<&EffectiveSetting<T>>,
) -> bool {
    signed.map(EffectiveSetting::values) != current.map(EffectiveSetting::values)
}
