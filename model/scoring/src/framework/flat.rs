//! Nodes of a framework as a list, for fast access during scoring.
//!
//! A *node index* is the position of a node in this list, or [`FlatFramework::root`] for the whole
//! framework. Measures and ladders are computed at single nodes, or at the root. The *position of a
//! question* is another number: its position in [`FlatFramework::questions`], which lists only the
//! questions that are scored.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    sync::OnceLock,
};

use muster_base::{exact::Exact, ids::NodeId};

use super::MeasureSource;
use crate::framework::{InputFilter, Ladder, Node, Pack, RulePlace, Scale};

/// A node with its position in the tree. Nodes are listed in the order of the pack, parents first.
#[derive(Debug)]
pub(crate) struct FlatNode<'a> {
    pub(crate) node: &'a Node,
    pub(crate) parent: Option<usize>,
    /// Node index after its last descendant. The descendants directly follow the node in the list.
    pub(crate) end: usize,
    /// Depth in the tree; 1 for a dimension.
    pub(crate) depth: u32,
    /// Node index of its dimension, which may be the node itself.
    pub(crate) dimension: usize,
}

/// A scale with its lowest and highest values.
#[derive(Debug)]
pub(crate) struct FlatScale<'a> {
    pub(crate) scale: &'a Scale,
    /// Lowest value of its declared range, or else of its options.
    pub(crate) low: Option<Exact>,
    /// Highest value of its declared range, or else of its options.
    pub(crate) high: Option<Exact>,
    /// Lowest value of an option.
    pub(crate) lowest_option_value: Option<Exact>,
    /// Highest value of an option.
    pub(crate) highest_option_value: Option<Exact>,
}

impl<'a> FlatScale<'a> {
    fn new(scale: &'a Scale) -> Self {
        let values = || scale.levels().filter_map(|it| it.value.clone());
        let (low, high) = match &scale.range {
            Some((low, high)) => (Some(low.clone()), Some(high.clone())),
            None => (values().min(), values().max()),
        };
        Self {
            scale,
            low,
            high,
            lowest_option_value: values().min(),
            highest_option_value: values().max(),
        }
    }
}

/// The nodes of a pack as a list.
#[derive(Debug)]
pub(crate) struct FlatFramework<'a> {
    pub(crate) pack: &'a Pack,
    pub(crate) nodes: Vec<FlatNode<'a>>,
    /// Positions of the nodes, sorted by their ids. Computed on first use because most results
    /// don't need it.
    by_id: OnceLock<Vec<usize>>,
    /// Node indexes of the questions that count: active, with a scale, and within the baselines.
    pub(crate) questions: Vec<usize>,
    /// Whether any question is asked only after a certain answer to another.
    pub(crate) has_dependents: bool,
    /// Scales by name.
    pub(crate) scales: BTreeMap<&'a str, FlatScale<'a>>,
}

impl<'a> FlatFramework<'a> {
    /// Lists the nodes of `pack`. All its questions count.
    pub(crate) fn new(pack: &'a Pack) -> Self {
        let mut flat = Self {
            pack,
            nodes: Vec::new(),
            by_id: OnceLock::new(),
            questions: Vec::new(),
            has_dependents: false,
            scales: pack.scales.iter().map(|(id, it)| (id.as_str(), FlatScale::new(it))).collect(),
        };
        for node in &pack.nodes {
            flat.add_node(node, None, 1);
        }
        flat
    }

    fn add_node(&mut self, node: &'a Node, parent: Option<usize>, depth: u32) {
        let node_index = self.nodes.len();
        let dimension =
            parent.and_then(|it| self.nodes.get(it)).map_or(node_index, |it| it.dimension);
        self.nodes.push(FlatNode { node, parent, end: node_index + 1, depth, dimension });
        self.has_dependents |= node.depends_on.is_some();
        let has_scale = node.scale.as_ref().is_some_and(|it| self.scales.contains_key(it.as_str()));
        if node.is_question() && has_scale {
            self.questions.push(node_index);
        }
        for child in &node.children {
            self.add_node(child, Some(node_index), depth + 1);
        }
        let end = self.nodes.len();
        if let Some(flat_node) = self.nodes.get_mut(node_index) {
            flat_node.end = end;
        }
    }

    /// Returns the node index of the node with this id.
    pub(crate) fn node_index(&self, id: &NodeId) -> Option<usize> {
        let id_at = |node_index: &usize| self.nodes.get(*node_index).map(|it| &it.node.id);
        let by_id = self.by_id.get_or_init(|| {
            let mut positions: Vec<usize> = (0..self.nodes.len()).collect();
            positions.sort_by_key(id_at);
            positions
        });
        let found = by_id.binary_search_by_key(&Some(id), id_at).ok()?;
        by_id.get(found).copied()
    }

    /// Returns the index that stands for the whole framework: one more than that of the last node.
    pub(crate) fn root(&self) -> usize {
        self.nodes.len()
    }

    /// Returns the node at `node_index`; `None` for the root.
    pub(crate) fn flat_node(&self, node_index: usize) -> Option<&FlatNode<'a>> {
        self.nodes.get(node_index)
    }

    pub(crate) fn node(&self, node_index: usize) -> Option<&'a Node> {
        self.nodes.get(node_index).map(|it| it.node)
    }

    pub(crate) fn id(&self, node_index: usize) -> Option<NodeId> {
        self.node(node_index).map(|it| it.id.clone())
    }

    /// Returns the name of a node as shown to users.
    pub(crate) fn title_at(&self, node_index: usize) -> String {
        self.node(node_index).map_or_else(|| "the whole".to_owned(), |node| self.node_title(node))
    }

    /// Returns the name of a node as shown to users: its reference, or else its text, or else its
    /// id.
    pub(crate) fn node_title(&self, node: &Node) -> String {
        if !node.reference.is_empty() {
            return node.reference.clone();
        }
        let text = self.pack.localized(&node.text);
        if text.is_empty() { node.id.to_string() } else { text.to_owned() }
    }

    pub(crate) fn scale_at(&self, node_index: usize) -> Option<&FlatScale<'a>> {
        self.scales.get(self.node(node_index)?.scale.as_ref()?.as_str())
    }

    /// Returns all descendants of a node, or all nodes for the root.
    pub(crate) fn nodes_below(&self, node_index: usize) -> Range<usize> {
        match self.nodes.get(node_index) {
            Some(flat_node) => node_index + 1..flat_node.end,
            None => 0..self.nodes.len(),
        }
    }

    /// Returns a node and all its descendants, or all nodes for the root.
    pub(crate) fn nodes_at(&self, node_index: usize) -> Range<usize> {
        match self.nodes.get(node_index) {
            Some(flat_node) => node_index..flat_node.end,
            None => 0..self.nodes.len(),
        }
    }

    /// Returns the questions at or below `node_index`, as a range of
    /// [`questions`](Self::questions).
    pub(crate) fn question_range(&self, node_index: usize) -> Range<usize> {
        let range = self.nodes_at(node_index);
        let from = self.questions.partition_point(|it| *it < range.start);
        let to = self.questions.partition_point(|it| *it < range.end);
        from..to
    }

    /// Returns the questions at or below `node_index`.
    pub(crate) fn questions_at(&self, node_index: usize) -> &[usize] {
        self.questions.get(self.question_range(node_index)).unwrap_or_default()
    }

    /// Returns all nodes, children before their parents and the root last.
    pub(crate) fn nodes_upwards(&self) -> Vec<usize> {
        // In the order of the framework, parents come before their children.
        (0..self.root()).rev().chain([self.root()]).collect()
    }

    /// Returns `node_indexes` and all nodes above them, in the order of [`Self::nodes_upwards`].
    pub(crate) fn with_ancestors(&self, node_indexes: &[usize]) -> Vec<usize> {
        let mut path = BTreeSet::new();
        for start in node_indexes {
            let mut current = Some(*start);
            while let Some(node_index) = current {
                if !path.insert(node_index) {
                    break;
                }
                current = self.flat_node(node_index).and_then(|it| it.parent);
            }
        }
        path.remove(&self.root());
        path.into_iter().rev().chain([self.root()]).collect()
    }

    /// Returns the main ladder: the first one at the root.
    pub(crate) fn main_ladder(&self) -> Option<(usize, &'a Ladder)> {
        let mut ladders = self.pack.ladders.iter().enumerate();
        ladders.find(|(_, it)| self.is_at(&it.at, self.root()))
    }

    /// Returns the direct children of `node_index`.
    pub(crate) fn children(&self, node_index: usize) -> Vec<usize> {
        let below = self.nodes_below(node_index);
        let mut children = Vec::new();
        let mut next = below.start;
        while next < below.end {
            children.push(next);
            next = self.nodes.get(next).map_or(below.end, |it| it.end);
        }
        children
    }

    /// Returns whether a rule declared for `rule_place` is computed at `node_index`.
    pub(crate) fn is_at(&self, rule_place: &RulePlace, node_index: usize) -> bool {
        match (rule_place, self.node(node_index)) {
            (RulePlace::Root, None) => true,
            (RulePlace::Every, Some(node)) => node.status.is_live(),
            (RulePlace::Kind(kind), Some(node)) => node.status.is_live() && node.kind == *kind,
            (RulePlace::Root, Some(_)) | (RulePlace::Every | RulePlace::Kind(_), None) => false,
        }
    }

    /// Returns all nodes at which a rule declared for `rule_place` is computed, in order.
    pub(crate) fn nodes_of(&self, rule_place: &RulePlace) -> Vec<usize> {
        (0..=self.root()).filter(|it| self.is_at(rule_place, *it)).collect()
    }

    /// Returns the nearest nodes below `node_index` at which a rule declared for `rule_place` is
    /// computed.
    pub(crate) fn nearest_below(&self, rule_place: &RulePlace, node_index: usize) -> Vec<usize> {
        let below = self.nodes_below(node_index);
        let mut nearest = Vec::new();
        let mut next = below.start;
        while next < below.end {
            if self.is_at(rule_place, next) {
                nearest.push(next);
                next = self.nodes.get(next).map_or(below.end, |it| it.end);
            } else {
                next += 1;
            }
        }
        nearest
    }

    /// Returns the nodes `depth` levels below `node_index` at which a rule declared for
    /// `rule_place` is computed.
    pub(crate) fn at_depth(
        &self,
        rule_place: &RulePlace,
        node_index: usize,
        depth: u32,
    ) -> Vec<usize> {
        let own_depth = self.flat_node(node_index).map_or(0, |it| it.depth);
        let has_depth = |it: &usize| {
            self.flat_node(*it).is_some_and(|flat_node| flat_node.depth == own_depth + depth)
        };
        self.nodes_below(node_index)
            .filter(has_depth)
            .filter(|it| self.is_at(rule_place, *it))
            .collect()
    }

    /// Returns the roles that a node is about, from its own `about:ROLE` tags and those of its
    /// ancestors. A framework may ignore their answers there, so that respondents don't rate
    /// themselves.
    pub(crate) fn roles_concerned(&self, node_index: usize) -> BTreeSet<&'a str> {
        let mut about = BTreeSet::new();
        let mut current = self.flat_node(node_index);
        while let Some(flat_node) = current {
            about.extend(flat_node.node.tags.iter().filter_map(|it| it.strip_prefix("about:")));
            current = flat_node.parent.and_then(|it| self.flat_node(it));
        }
        about
    }

    /// Returns whether a node is an active question and within the baselines. Open questions belong
    /// to every baseline.
    pub(crate) fn is_asked(&self, node_index: usize) -> bool {
        let Some(node) = self.node(node_index) else { return false };
        node.is_question()
            && (node.scale.is_none() || self.questions.binary_search(&node_index).is_ok())
    }

    /// Returns whether `filter` selects the node at `node_index`.
    pub(crate) fn is_selected(&self, filter: &InputFilter, node_index: usize) -> bool {
        let Some(node) = self.node(node_index) else { return false };
        filter.level.is_none_or(|it| node.level == Some(it))
            && filter.level_max.is_none_or(|it| node.level.is_some_and(|level| level <= it))
            && filter.tag.as_ref().is_none_or(|it| node.tags.contains(it))
            && filter.not_tag.as_ref().is_none_or(|it| !node.tags.contains(it))
            && (filter.ids.is_empty() || filter.ids.contains(&node.id))
    }

    /// Returns the questions at or below `node_index` that `filter` selects.
    pub(crate) fn selected_questions(&self, filter: &InputFilter, node_index: usize) -> Vec<usize> {
        let all = self.questions_at(node_index).iter().copied();
        all.filter(|question| self.is_selected(filter, *question)).collect()
    }

    /// Returns the kinds of evidence that active questions ask for.
    pub(crate) fn evidence_kinds(&self) -> BTreeSet<&'a str> {
        let questions = self.nodes.iter().filter(|it| it.node.is_question());
        questions.filter_map(|it| Some(it.node.evidence.as_ref()?.kind.as_str())).collect()
    }
}

/// Source of a measure's inputs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum InputSource {
    /// All questions below; `of: items` in a pack.
    Items,
    /// The same measure at the nearest nodes below.
    Children,
    /// Measures listed before this one, by position.
    Measures(Vec<usize>),
    /// A name that no measure before this one has.
    Unknown(String),
}

impl InputSource {
    /// Returns the input source of the measure at position `index` of `pack`.
    pub(crate) fn new(pack: &Pack, index: usize) -> Self {
        let earlier = pack.measures.get(..index).unwrap_or_default();
        let find = |name: &str| {
            let found = earlier.iter().position(|it| it.id.as_str() == name);
            found.ok_or_else(|| name.to_owned())
        };
        let found = match pack.measures.get(index).map(|it| &it.of) {
            Some(source) if source.is_items() => return Self::Items,
            Some(source) if source.is_children() => return Self::Children,
            Some(MeasureSource::One(name)) => find(name.as_str()).map(|it| vec![it]),
            Some(MeasureSource::Many(names)) => names.iter().map(|it| find(it.as_str())).collect(),
            None => Ok(Vec::new()),
        };
        found.map_or_else(Self::Unknown, Self::Measures)
    }
}
