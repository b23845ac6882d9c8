//! The size of a review. Its finish lists every person's answers and questions, and has to fit into
//! one envelope.
//!
//! **Invariant:** assignments never keep a review from being finished. If they are too long,
//! [`shorten_assignments`] makes them fit. That changes no answer, rating or fingerprint.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use muster_base::{
    encoding::to_postcard,
    ids::{MemberId, NodeId},
};
use muster_scoring::framework::Framework;

/// Most people in one review.
pub const MAX_PEOPLE: usize = 1_000;

/// The assigned dimensions, topics or questions, by member.
pub type Assignments = BTreeMap<MemberId, BTreeSet<NodeId>>;

/// The ways to shorten a list. Each loses more than the one before it.
#[derive(Clone, Copy)]
enum Shortening {
    /// The same questions.
    FewestNodes,
    /// The dimensions from which any question is assigned.
    WholeDimensions,
    /// No list. Answers count without one.
    Removal,
}

impl Shortening {
    fn apply(self, framework: &Framework, nodes: &BTreeSet<NodeId>) -> BTreeSet<NodeId> {
        let questions_below = |nodes: &BTreeSet<NodeId>| -> BTreeSet<&NodeId> {
            framework.assigned_questions(nodes).into_iter().map(|it| &it.id).collect()
        };
        let questions = questions_below(nodes);
        match self {
            Self::FewestNodes => {
                framework.fewest_nodes(|it| questions.contains(it)).into_iter().collect()
            }
            Self::WholeDimensions => {
                let dimensions = framework.dimensions().iter().map(|it| it.id.clone());
                dimensions
                    .filter(|it| !questions_below(&[it.clone()].into()).is_disjoint(&questions))
                    .collect()
            }
            Self::Removal => BTreeSet::new(),
        }
    }
}

/// Returns `assignments` in a form that takes at most `room` bytes in an operation. The longest
/// lists are shortened first.
///
/// Members for whom `may_be_assigned` fails can't be given other nodes, so their list can only be
/// removed.
pub fn shorten_assignments(
    framework: &Framework,
    mut assignments: Assignments,
    room: usize,
    may_be_assigned: impl Fn(MemberId) -> bool,
) -> Assignments {
    let mut total = encoded_size(&assignments);
    for shortening in [Shortening::FewestNodes, Shortening::WholeDimensions, Shortening::Removal] {
        let mut lists: Vec<_> = assignments.iter_mut().collect();
        lists.sort_by_cached_key(|(_, nodes)| Reverse(encoded_size(nodes)));
        for (member, nodes) in lists {
            if total <= room {
                break;
            }
            let shorter = shortening.apply(framework, nodes);
            let mut saved = encoded_size(nodes).saturating_sub(encoded_size(&shorter));
            if shorter.is_empty() && !nodes.is_empty() {
                saved = encoded_size(&(member, &*nodes));
            }
            if saved > 0 && (shorter.is_empty() || may_be_assigned(*member)) {
                total = total.saturating_sub(saved);
                *nodes = shorter;
            }
        }
    }
    assignments.retain(|_, nodes| !nodes.is_empty());
    assignments
}

/// Returns the number of bytes that `value` takes in an operation.
pub fn encoded_size(value: &impl serde::Serialize) -> usize {
    to_postcard(value).len()
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_framework;
    use proptest::prelude::*;

    use super::*;

    fn questions(framework: &Framework, nodes: &BTreeSet<NodeId>) -> BTreeSet<NodeId> {
        framework.assigned_questions(nodes).into_iter().map(|it| it.id.clone()).collect()
    }

    /// Gives each of `count` people the questions of C2M2, without every one whose place `is_blank`
    /// for them.
    fn table(count: u128, is_blank: impl Fn(u128, u128) -> bool) -> Assignments {
        let framework = shipped_framework("c2m2-2").unwrap();
        let list = |person| {
            let answered =
                (0..).zip(framework.questions()).filter(|(at, _)| !is_blank(person, *at));
            answered.map(|(_, it)| it.id.clone()).collect()
        };
        (0..count).map(|it| (MemberId::from_bytes(it.to_be_bytes()), list(it))).collect()
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(32))]

        #[test]
        fn lists_fit_any_room_and_lose_a_question_only_if_dimensions_are_too_long(
            count in 1..12_u128,
            period in 1..400_u128,
            room in prop_oneof![1..3_000_usize, 1..60_000_usize],
        ) {
            let framework = shipped_framework("c2m2-2").unwrap();
            let mut before = table(count, |person, at| (at + person) % (period + person) == 1);
            before.retain(|_, it| !it.is_empty());
            let after = shorten_assignments(&framework, before.clone(), room, |_| true);
            prop_assert!(encoded_size(&after) <= room);
            prop_assert_eq!(after == before, encoded_size(&before) <= room);
            let all: BTreeSet<NodeId> = framework.dimensions().iter().map(|it| it.id.clone()).collect();
            let widest: Assignments = before.keys().map(|it| (*it, all.clone())).collect();
            if encoded_size(&widest) <= room {
                for (member, nodes) in &before {
                    prop_assert!(questions(&framework, &after[member]).is_superset(nodes));
                }
            }
        }

        #[test]
        fn the_fewest_nodes_assign_the_same_questions(period in 2..400_u128) {
            let framework = shipped_framework("c2m2-2").unwrap();
            let wanted = table(1, |_, at| at % period == 1).pop_first().unwrap().1;
            let nodes: BTreeSet<NodeId> = framework.fewest_nodes(|it| wanted.contains(it)).into_iter().collect();
            prop_assert_eq!(&questions(&framework, &nodes), &wanted);
            for group in framework.nodes().into_iter().filter(|it| !it.children.is_empty()) {
                prop_assert!(!group.children.iter().all(|it| nodes.contains(&it.id)));
            }
        }
    }

    #[test]
    fn full_answers_keep_their_questions_and_a_removed_member_gets_no_new_node() {
        let framework = shipped_framework("c2m2-2").unwrap();
        let before = table(3, |person, at| person == 0 && at > 5);
        let [few, full, removed] = [0, 1, 2_u128].map(|it| MemberId::from_bytes(it.to_be_bytes()));
        let after = shorten_assignments(&framework, before.clone(), 1_000, |it| it != removed);
        assert_eq!(after[&full].len(), framework.dimensions().len());
        assert!(questions(&framework, &after[&few]).is_superset(&before[&few]));
        assert!(!after.contains_key(&removed));
    }
}
