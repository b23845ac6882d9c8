//! Successors of questions, dimensions and other groups in a later version of a framework. The
//! successor of a group is the group that has most of its questions.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_scoring::framework::{Framework, Node};

use crate::editions;

/// Two versions of a framework with the data that is needed to find successors.
pub(crate) struct SuccessorNodes<'a> {
    before: &'a Framework,
    after: &'a Framework,
    /// Successors of each earlier question.
    pub(crate) later_questions: BTreeMap<NodeId, Vec<NodeId>>,
    /// Ancestors of each later question, from the top.
    ancestors: BTreeMap<&'a NodeId, Vec<&'a NodeId>>,
}

impl<'a> SuccessorNodes<'a> {
    pub(crate) fn new(before: &'a Framework, after: &'a Framework) -> Self {
        let mut later_questions: BTreeMap<NodeId, Vec<NodeId>> = BTreeMap::new();
        for it in editions::match_questions(before, after) {
            later_questions.extend(it.before.into_iter().map(|old| (old, it.after.clone())));
        }
        let mut ancestors = BTreeMap::new();
        let mut to_visit: Vec<(&Node, Vec<&NodeId>)> =
            after.pack().nodes.iter().map(|it| (it, Vec::new())).collect();
        while let Some((node, path)) = to_visit.pop() {
            let mut child_path = path.clone();
            child_path.push(&node.id);
            to_visit.extend(node.children.iter().map(|it| (it, child_path.clone())));
            if node.is_question() {
                ancestors.insert(&node.id, path);
            }
        }
        Self { before, after, later_questions, ancestors }
    }

    pub(crate) fn is_question(&self, id: &NodeId) -> bool {
        self.before.node(id).is_some_and(Node::is_question)
    }

    /// Returns the questions at or below a node of the earlier version.
    pub(crate) fn questions_below(&self, id: &NodeId) -> Vec<&'a NodeId> {
        self.before.node(id).into_iter().flat_map(Node::questions).map(|it| &it.id).collect()
    }

    /// Returns the successor of a node. A question has one only if it became exactly one question.
    pub(crate) fn successor_of_node(&self, id: &NodeId) -> Option<NodeId> {
        if !self.is_question(id) {
            return self.successor_of_group(id).cloned();
        }
        match self.later_questions.get(id).map(Vec::as_slice) {
            Some([successor]) => Some(successor.clone()),
            Some([] | [_, _, ..]) | None => None,
        }
    }

    /// Returns the successor of a group.
    ///
    /// That is the later group with the same id, if it kept any of the questions. Another group at
    /// the same depth takes precedence if it got more of them, at least half, and they make up at
    /// least half of its own questions. So a renamed “Staffing” is found again, but not one that
    /// was merged into a much larger group.
    pub(crate) fn successor_of_group(&self, id: &NodeId) -> Option<&'a NodeId> {
        let depth = self.before.depth(id)?;
        let questions = self.questions_below(id);
        let same_id = self.after.node(id).filter(|it| !it.is_question()).map(|it| &it.id);
        if questions.is_empty() {
            return same_id;
        }
        // Number of successor questions in each later group at the same depth.
        let mut counts: BTreeMap<&NodeId, usize> = BTreeMap::new();
        for new in questions.iter().filter_map(|it| self.later_questions.get(*it)).flatten() {
            let group = self.ancestors.get(new).and_then(|it| it.get(depth).copied());
            if let Some(group) = group {
                *counts.entry(group).or_default() += 1;
            }
        }
        let highest = counts.values().copied().max()?;
        let same_id = same_id.filter(|it| counts.contains_key(it));
        if same_id.is_some_and(|it| counts.get(it) == Some(&highest)) {
            return same_id;
        }
        let (&largest, _) = counts.iter().find(|(_, count)| **count == highest)?;
        let size = self.ancestors.values().filter(|path| path.contains(&largest)).count();
        let has_most_questions = 2 * highest >= questions.len();
        let consists_of_them = 2 * highest >= size;
        if has_most_questions && consists_of_them { Some(largest) } else { same_id }
    }
}
