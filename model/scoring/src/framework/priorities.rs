//! The order of a framework's questions by the harm that a gap in them can do.
//!
//! A pack's hash covers its text, so the lists of the shipped frameworks lie beside the packs, and
//! serve every edition. No score depends on them.

use std::{cmp::Reverse, collections::BTreeMap, sync::LazyLock};

use muster_base::{exact::Exact, ids::NodeId};
use serde::Deserialize;

use super::{Framework, Node, Pack};

/// The weight of a subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Priority {
    /// The edition marks the question as essential.
    Essential,
    /// Any other question in the list of priorities.
    Important,
    Ordinary,
}

/// An entry of `priorities.json`, which also names its source.
#[derive(Deserialize)]
struct ShippedList {
    questions: Vec<NodeId>,
}

/// The lists of the shipped frameworks, by their ids.
#[expect(clippy::expect_used, reason = "the file is part of the program, and a test reads it")]
static SHIPPED: LazyLock<BTreeMap<&str, ShippedList>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../assets/advice/priorities.json"))
        .expect("the shipped priorities are valid")
});

impl Pack {
    /// Returns the pack's own list of priorities, or else the one that is shipped for its id.
    fn listed_priorities(&self) -> &[NodeId] {
        match SHIPPED.get(self.id.as_str()) {
            Some(shipped) if self.priorities.is_empty() => &shipped.questions,
            Some(_) | None => &self.priorities,
        }
    }
}

impl Framework {
    pub fn priority(&self, question: &Node) -> Priority {
        if question.essential {
            Priority::Essential
        } else if self.pack.listed_priorities().contains(&question.id) {
            Priority::Important
        } else {
            Priority::Ordinary
        }
    }

    /// Returns the place of `question` among gaps of equal severity, from 0. An unknown one comes
    /// last.
    pub fn place_by_priority(&self, question: &NodeId) -> usize {
        self.places.get(question).copied().unwrap_or(usize::MAX)
    }

    /// Orders the questions: the essentials and then the other listed ones as listed; the rest by
    /// maturity level, by points or weight, and as in the pack.
    pub(super) fn find_places(&self) -> BTreeMap<NodeId, usize> {
        let listed: BTreeMap<&NodeId, usize> =
            self.pack.listed_priorities().iter().zip(0..).collect();
        let mut questions = self.questions();
        questions.sort_by_cached_key(|question| {
            let points = question.points.as_ref().or(question.weight.as_ref());
            (
                !question.essential,
                listed.get(&question.id).copied().unwrap_or(usize::MAX),
                question.level,
                Reverse(points.cloned().unwrap_or_else(Exact::one)),
            )
        });
        questions.into_iter().map(|it| it.id.clone()).zip(0..).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::framework::{shipped_framework, shipped_frameworks};

    #[test]
    fn every_shipped_list_begins_with_the_essentials_and_names_its_source() {
        let file = include_str!("../../../../assets/advice/priorities.json");
        let file: serde_json::Value = serde_json::from_str(file).unwrap();
        assert_eq!(SHIPPED.len(), shipped_frameworks().len());
        for framework in shipped_frameworks() {
            let id = framework.pack().id.as_str();
            let listed = framework.pack().listed_priorities();
            let questions: Vec<_> = listed.iter().map(|it| framework.node(it).unwrap()).collect();
            assert!(questions.iter().all(|it| it.is_question() && it.scale.is_some()), "{id}");
            assert_eq!(BTreeSet::from_iter(listed).len(), listed.len(), "{id}");
            let essentials = framework.questions().iter().filter(|it| it.essential).count();
            assert!(questions[..essentials].iter().all(|it| it.essential), "{id}");
            assert!(essentials < listed.len(), "{id}");
            assert!(file[id]["source"].as_str().is_some_and(|it| !it.is_empty()), "{id}");
        }
    }

    /// A tier's conditions are part of its pack, so they repeat the list.
    #[test]
    fn the_tiers_depend_on_the_listed_subjects() {
        for id in ["five-dimensions", "it-security", "nist-csf-2.0"] {
            let framework = shipped_framework(id).unwrap();
            for (measure, priority) in
                [("essentials", Priority::Essential), ("important", Priority::Important)]
            {
                let mut measures = framework.pack().measures.iter();
                let measure = measures.find(|it| it.id.as_str() == measure).unwrap();
                let included = measure.filter.iter().flat_map(|it| &it.ids);
                let mut listed = framework.questions();
                listed.retain(|it| framework.priority(it) == priority);
                let listed: BTreeSet<_> = listed.into_iter().map(|it| &it.id).collect();
                assert_eq!(included.collect::<BTreeSet<_>>(), listed, "{id}");
            }
        }
    }
}
