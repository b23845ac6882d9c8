//! Inputs of each measure at each of its nodes. They depend only on the framework and its
//! baselines, not on answers, so they are determined once.
//!
//! For example, a pack computes `score` at each dimension from the questions below it, and
//! `overall` at the root from `score` at the dimensions. Nodes are given by their index in the
//! `FlatFramework`, measures by their position in the pack.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::exact::Exact;

use super::ScoringInputs;
use crate::framework::{
    Measure, MeasureSource, Pack, RulePlace, WeightSource,
    flat::{FlatFramework, InputSource},
};

/// One input of a measure at a node.
#[derive(Debug, Clone)]
pub(crate) struct MeasureInput {
    pub(crate) origin: InputOrigin,
    pub(crate) weight: Exact,
}

/// Origin of an input.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum InputOrigin {
    /// A question, by its position among all questions.
    Question(usize),
    /// Another measure at a node: the position of the measure in the pack, and the node index.
    Measure(usize, usize),
}

/// Inputs of the measures: by measure, then by node.
pub(crate) type InputTable = Arc<Vec<BTreeMap<usize, Vec<MeasureInput>>>>;

/// A framework with the inputs of its measures.
#[derive(Debug)]
pub(crate) struct ScoringScheme<'a> {
    pub(crate) flat: FlatFramework<'a>,
    pub(crate) measure_inputs: InputTable,
    /// Heights from 0 to 1 that an imported file gives whole groups, by node index.
    pub(crate) group_heights: BTreeMap<usize, Exact>,
}

impl<'a> ScoringScheme<'a> {
    pub(crate) fn new(pack: &'a Pack, review: &ScoringInputs) -> Self {
        let flat = FlatFramework::narrowed(pack, review);
        let measures = pack.measures.iter().enumerate();
        let inputs = measures
            .map(|(index, measure)| {
                let source = InputSource::new(pack, index);
                let nodes = flat.nodes_of(&measure.at).into_iter();
                nodes
                    .map(|node_index| {
                        (node_index, inputs_at(&flat, index, measure, &source, node_index))
                    })
                    .collect()
            })
            .collect();
        Self::from_parts(flat, review, Arc::new(inputs))
    }

    /// Creates a scheme from `inputs` that were determined for the same framework and questions.
    pub(crate) fn with_inputs(pack: &'a Pack, review: &ScoringInputs, inputs: InputTable) -> Self {
        Self::from_parts(FlatFramework::narrowed(pack, review), review, inputs)
    }

    fn from_parts(
        flat: FlatFramework<'a>,
        review: &ScoringInputs,
        measure_inputs: InputTable,
    ) -> Self {
        let groups = review.imported.groups.iter();
        let group_heights =
            groups.filter_map(|(id, it)| Some((flat.node_index(id)?, it.clone()))).collect();
        Self { flat, measure_inputs, group_heights }
    }

    /// Returns whether the review rates whole groups instead of questions.
    pub(crate) fn rates_groups(&self) -> bool {
        !self.group_heights.is_empty()
    }

    /// Returns the position of the first measure that is computed at `node_index`.
    pub(crate) fn main_measure(&self, node_index: usize) -> Option<usize> {
        self.measure_inputs.iter().position(|it| it.contains_key(&node_index))
    }

    pub(crate) fn measure_at(&self, index: usize) -> Option<&'a Measure> {
        self.flat.pack.measures.get(index)
    }

    pub(crate) fn inputs_of(&self, index: usize, node_index: usize) -> &[MeasureInput] {
        self.measure_inputs.get(index).and_then(|it| it.get(&node_index)).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn index_of(&self, id: &str) -> Option<usize> {
        self.flat.pack.measures.iter().position(|it| it.id.as_str() == id)
    }
}

/// Returns the inputs of the measure at position `index` when it is computed at the node
/// `computed_at`.
fn inputs_at(
    flat: &FlatFramework<'_>,
    index: usize,
    measure: &Measure,
    source: &InputSource,
    computed_at: usize,
) -> Vec<MeasureInput> {
    let selects = |node: usize| measure.filter.as_ref().is_none_or(|it| flat.is_selected(it, node));
    let depth = |node: usize| {
        let own_depth = flat.flat_node(computed_at).map_or(0, |it| it.depth);
        flat.flat_node(node).map_or(0, |it| it.depth.saturating_sub(own_depth))
    };
    let question_input = |position: usize, node: usize| MeasureInput {
        origin: InputOrigin::Question(position),
        weight: input_weight(flat, measure, node, flat.flat_node(node).and_then(|it| it.parent)),
    };
    let measure_input = |measure_index: usize, node: usize| MeasureInput {
        origin: InputOrigin::Measure(measure_index, node),
        weight: input_weight(flat, measure, node, Some(node)),
    };
    match source {
        InputSource::Items => {
            let range = flat.question_range(computed_at);
            let nodes = flat.questions_at(computed_at).iter().copied();
            let all = range.zip(nodes).filter(|(_, node)| {
                selects(*node) && measure.select.as_ref().is_none_or(|it| it.depth == depth(*node))
            });
            all.map(|(position, node)| question_input(position, node)).collect()
        }
        InputSource::Children => {
            let mut inputs = Vec::new();
            // At a question, the measure uses the question itself.
            if let Ok(position) = flat.questions.binary_search(&computed_at) {
                inputs.push(question_input(position, computed_at));
            }
            let mut to_visit: Vec<usize> = flat.children(computed_at).into_iter().rev().collect();
            while let Some(node) = to_visit.pop() {
                if flat.is_at(&measure.at, node) {
                    inputs.extend(selects(node).then(|| measure_input(index, node)));
                } else if let Ok(position) = flat.questions.binary_search(&node) {
                    inputs.extend(selects(node).then(|| question_input(position, node)));
                } else {
                    to_visit.extend(flat.children(node).into_iter().rev());
                }
            }
            inputs
        }
        InputSource::Measures(other_measures) => {
            let mut inputs = Vec::new();
            for other in other_measures {
                let Some(other_measure) = flat.pack.measures.get(*other) else { continue };
                let nodes = source_nodes(flat, measure, &other_measure.at, computed_at);
                inputs.extend(nodes.into_iter().map(|it| measure_input(*other, it)));
            }
            inputs
        }
        InputSource::Unknown(_) => Vec::new(),
    }
}

/// Returns the nodes at which `measure`, computed at the node `computed_at`, reads the values of
/// another measure. That other measure is computed at `other_place`.
fn source_nodes(
    flat: &FlatFramework<'_>,
    measure: &Measure,
    other_place: &RulePlace,
    computed_at: usize,
) -> Vec<usize> {
    let mut nodes = if let Some(select) = &measure.select {
        flat.at_depth(other_place, computed_at, select.depth)
    } else if flat.is_at(other_place, computed_at) {
        // The filter chooses among nodes below, so it doesn't apply here.
        return vec![computed_at];
    } else if matches!(measure.of, MeasureSource::Many(_)) {
        // Several measures are only read at the same node.
        return Vec::new();
    } else {
        flat.nearest_below(other_place, computed_at)
    };
    nodes.retain(|it| measure.filter.as_ref().is_none_or(|by| flat.is_selected(by, *it)));
    nodes
}

/// Returns the weight of the input at `input_node`. With [`WeightSource::Node`], it is the weight
/// of `group_node`: the parent of a question, or the node at which an input measure is computed.
fn input_weight(
    flat: &FlatFramework<'_>,
    measure: &Measure,
    input_node: usize,
    group_node: Option<usize>,
) -> Exact {
    let node_index = match measure.weight {
        None | Some(WeightSource::None) => None,
        Some(WeightSource::Item) => Some(input_node),
        Some(WeightSource::Node) => group_node,
    };
    let weight = node_index.and_then(|it| flat.node(it)).and_then(|it| it.weight.clone());
    weight.unwrap_or_else(Exact::one)
}

impl<'a> FlatFramework<'a> {
    /// Lists the nodes of `pack`. Only questions that `inputs` asks count. Unknown baselines are
    /// ignored.
    pub(crate) fn narrowed(pack: &'a Pack, inputs: &ScoringInputs) -> Self {
        let mut flat = Self::new(pack);
        let nodes = &flat.nodes;
        let is_within = |node_index: &usize| {
            nodes.get(*node_index).is_none_or(|it| {
                pack.is_in_baselines(&inputs.baselines, &it.node.tags)
                    && !inputs.left_out.contains(&it.node.id)
            })
        };
        flat.questions.retain(is_within);
        flat
    }
}
