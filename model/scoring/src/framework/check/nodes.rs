//! Checks of a pack's tree: ids, texts, scales and conditions on other answers.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{NodeId, OptionId};

use super::{NODE_KEYS, PackChecker, shorten};
use crate::framework::{Node, problem::ValuePath};

impl PackChecker<'_, '_, '_> {
    pub(super) fn check_nodes(&mut self) {
        let top = ValuePath::default().with_key("nodes");
        if self.pack().nodes.is_empty() {
            self.add_problem(
                &top,
                "there are no nodes",
                "a framework needs at least one dimension with a question",
            );
            return;
        }
        let mut seen = BTreeSet::new();
        for (index, node) in self.pack().nodes.iter().enumerate() {
            self.check_node(&top.with_index(index), node, &mut seen);
        }
        if self.flat.questions.is_empty() {
            let hint = "give a node “assessable: true” and a “scale”";
            self.add_problem(&top, "there is nothing to answer on a scale", hint);
        }
        self.check_cycles();
    }

    fn check_node(&mut self, path: &ValuePath, node: &Node, seen: &mut BTreeSet<NodeId>) {
        if !seen.insert(node.id.clone()) {
            let what = format!("the id “{}” is taken already", shorten(node.id.as_str()));
            self.add_problem(&path.with_key("id"), what, "give each node its own id, for ever");
        }
        if node.kind.trim().is_empty() || ["root", "*"].contains(&node.kind.as_str()) {
            let what = "this word can't be a kind";
            self.add_problem(
                &path.with_key("kind"),
                what,
                "use dimension, topic, question, criterion or the source's word",
            );
        }
        self.check_text(&path.with_key("title"), &node.title);
        self.check_text(&path.with_key("text"), &node.text);
        if node.is_question() && node.text.is_empty() && node.reference.is_empty() {
            let hint = "write the question as {en: …}, or give its “ref”";
            self.add_problem(&path.with_key("text"), "a question without words", hint);
        }
        self.check_text(&path.with_key("guidance"), &node.guidance);
        self.check_count(&path.with_key("tags"), node.tags.len(), 100);
        self.check_extra_keys(path, &node.extra, &NODE_KEYS);
        self.check_figures(path, node);
        self.check_answering(path, node);
        for (index, child) in node.children.iter().enumerate() {
            self.check_node(&path.with_key("children").with_index(index), child, seen);
        }
    }

    /// Checks the numbers of a node and the evidence that it asks for.
    fn check_figures(&mut self, path: &ValuePath, node: &Node) {
        let figures = [
            ("weight", &node.weight),
            ("points", &node.points),
            ("points_partial", &node.points_partial),
        ];
        for (key, figure) in figures {
            if let Some(figure) = figure {
                self.check_not_negative(&path.with_key(key), figure);
            }
        }
        if let Some(evidence) = &node.evidence {
            let path = path.with_key("evidence");
            if evidence.kind.trim().is_empty() {
                self.add_problem(
                    &path.with_key("kind"),
                    "the kind of evidence is empty",
                    "name it, like exercise-record",
                );
            }
            if evidence.max_age_days.is_some_and(|it| it > 36_500) {
                self.add_problem(
                    &path.with_key("max_age_days"),
                    "that is more than a century",
                    "use 36500 at most",
                );
            }
        }
    }

    /// Checks that questions either have a scale or are open, and that their references to options
    /// are valid.
    fn check_answering(&mut self, path: &ValuePath, node: &Node) {
        let scale = node.scale.as_ref();
        if let Some(name) = scale.filter(|it| !self.pack().scales.contains_key(it)) {
            self.report_unknown(&path.with_key("scale"), "scale", name);
            return;
        }
        if node.assessable && scale.is_none() && node.answer.is_none() {
            let hint = "give it a “scale”, or “answer: text” for an open question";
            self.add_problem(path, "nobody can answer this: it has no scale", hint);
        }
        if scale.is_some() && node.answer.is_some() {
            let what = "a question is answered on a scale or openly, not both";
            self.add_problem(&path.with_key("answer"), what, "leave out “scale” or “answer”");
        }
        for (key, texts) in [("anchors", &node.anchors), ("recommendation", &node.recommendation)] {
            for (option, text) in texts {
                let path = path.with_key(key).with_key(option);
                self.check_text(&path, text);
                if !self.has_option(node, option) {
                    self.report_unknown(&path, "option on the scale of this node", option);
                }
            }
        }
        if let Some(depends) = &node.depends_on {
            let path = path.with_key("depends_on");
            let other = self.flat.node_index(&depends.node).and_then(|it| self.flat.node(it));
            let Some(other) = other.filter(|it| it.is_question() && it.scale.is_some()) else {
                self.report_unknown(
                    &path.with_key("node"),
                    "question with a scale called",
                    &depends.node,
                );
                return;
            };
            if depends.options.is_empty() {
                self.add_problem(
                    &path.with_key("options"),
                    "no option is named",
                    "name those that lead here",
                );
            }
            for (index, option) in depends.options.iter().enumerate() {
                if !self.has_option(other, option) {
                    self.report_unknown(
                        &path.with_key("options").with_index(index),
                        "option on that scale",
                        option,
                    );
                }
            }
        }
    }

    fn has_option(&self, node: &Node, option: &OptionId) -> bool {
        let scale = node.scale.as_ref().and_then(|it| self.pack().scales.get(it));
        scale.is_some_and(|it| it.option(option).is_some())
    }

    /// Checks that no question depends on itself through other questions.
    fn check_cycles(&mut self) {
        // Each question depends on one other at most. So it is enough to follow the dependencies
        // from each question.
        let dependencies: BTreeMap<usize, usize> = self
            .flat
            .nodes
            .iter()
            .enumerate()
            .filter_map(|(node_index, flat_node)| {
                let other = self.flat.node_index(&flat_node.node.depends_on.as_ref()?.node)?;
                Some((node_index, other))
            })
            .collect();
        let mut checked = BTreeSet::new();
        for start in dependencies.keys() {
            let mut visited = BTreeSet::new();
            let mut current = *start;
            while !checked.contains(&current) && visited.insert(current) {
                match dependencies.get(&current) {
                    Some(next) => current = *next,
                    None => break,
                }
            }
            // It is a cycle if the walk ended at a question that this same walk had visited before.
            let is_cycle = !checked.contains(&current) && dependencies.contains_key(&current);
            checked.extend(visited);
            if is_cycle {
                let path = self.path_to(current).with_key("depends_on");
                let what = "this question waits for itself, in a circle";
                self.add_problem(&path, what, "break the circle");
            }
        }
    }

    /// Returns the path of a node in the pack.
    fn path_to(&self, node_index: usize) -> ValuePath {
        let parent = self.flat.flat_node(node_index).and_then(|it| it.parent);
        let siblings = self.flat.children(parent.unwrap_or(self.flat.root()));
        let index = siblings.iter().position(|it| *it == node_index).unwrap_or(0);
        match parent {
            Some(parent) => self.path_to(parent).with_key("children").with_index(index),
            None => ValuePath::default().with_key("nodes").with_index(index),
        }
    }
}
