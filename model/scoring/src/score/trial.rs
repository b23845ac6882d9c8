//! Tries other answers on a review, and tells which rung of a ladder they reach.
//!
//! Only the values above changed questions are computed again. If one answer decides whether other
//! questions are asked, its change affects more than that, and the review is scored from scratch.

use std::collections::BTreeMap;

use muster_base::{exact::Exact, ids::NodeId};

use super::{
    AnswerChange, ScoringInputs, Tier, ladder,
    live::LiveScoring,
    measure_inputs::ScoringScheme,
    respondents::{self, QuestionItem, QuestionState},
    what_if::with_changes,
};
use crate::framework::{Framework, Ladder, ScaleOption, flat::FlatFramework};

/// Changes by the position of their question among the scored questions.
pub(crate) type TrialChanges = BTreeMap<usize, AnswerChange>;

/// A review with changed answers.
pub(crate) struct Trial<'a> {
    framework: &'a Framework,
    inputs: &'a ScoringInputs,
    live: LiveScoring<'a>,
    ladder: &'a Ladder,
    ladder_position: usize,
    /// Node index of the place at which the ladder is read.
    place: usize,
    /// Changes that `live` has.
    applied: TrialChanges,
}

/// A question that can be changed, as it is without changes.
pub(crate) struct TrialQuestion<'a> {
    /// Its position among the scored questions.
    pub(crate) position: usize,
    pub(crate) id: &'a NodeId,
    /// Node index of its dimension.
    pub(crate) dimension: usize,
    /// The levels of its scale, lowest first.
    pub(crate) levels: Vec<&'a ScaleOption>,
    /// Position in `levels` of the level reached; `None` if it is unanswered.
    pub(crate) reached: Option<usize>,
    /// Its value, if that lies above the level reached, as a median can.
    pub(crate) between: Option<Exact>,
}

impl TrialQuestion<'_> {
    /// Returns the change to the level at `position`, without proof; `None` if there is no such
    /// level.
    pub(crate) fn change_to(&self, position: usize) -> Option<AnswerChange> {
        let to = self.levels.get(position)?.id.clone();
        Some(AnswerChange { question: self.id.clone(), to, proven: false })
    }
}

impl<'a> Trial<'a> {
    /// Starts without changes, on the main ladder. Returns `None` if the framework has none.
    pub(crate) fn new(framework: &'a Framework, inputs: &'a ScoringInputs) -> Option<Self> {
        Self::at(framework, inputs, None)
    }

    /// Starts without changes, on the first ladder at `node`, or at the root for `None`.
    pub(crate) fn at(
        framework: &'a Framework,
        inputs: &'a ScoringInputs,
        node: Option<&NodeId>,
    ) -> Option<Self> {
        let scheme = ScoringScheme::new(framework.pack(), inputs);
        let place = match node {
            Some(id) => scheme.flat.node_index(id)?,
            None => scheme.flat.root(),
        };
        let mut ladders = framework.pack().ladders.iter().enumerate();
        let (ladder_position, ladder) = ladders.find(|(_, it)| scheme.flat.is_at(&it.at, place))?;
        let live = LiveScoring::new(scheme, inputs);
        let applied = BTreeMap::new();
        Some(Self { framework, inputs, live, ladder, ladder_position, place, applied })
    }

    fn flat(&self) -> &FlatFramework<'a> {
        &self.live.scheme.flat
    }

    /// Returns the questions that apply or may come to apply, in the order of the framework. Call
    /// it before a change.
    pub(crate) fn questions(&self) -> Vec<TrialQuestion<'a>> {
        let items = self.live.evaluation.items.iter().enumerate();
        let below_place = self.flat().question_range(self.place);
        let changeable = items.filter(|(position, it)| {
            below_place.contains(position) && (it.applies() || it.awaits_dependency)
        });
        changeable.filter_map(|(position, it)| self.question(position, it)).collect()
    }

    fn question(&self, position: usize, item: &QuestionItem) -> Option<TrialQuestion<'a>> {
        let flat_node = self.flat().flat_node(*self.flat().questions.get(position)?)?;
        let scale = self.framework.scale_of(flat_node.node)?;
        let levels: Vec<&ScaleOption> = scale.levels().collect();
        let mut reached = None;
        let mut between = None;
        if let QuestionState::Value(combined) = &item.state {
            let option = scale.options.get(combined.option)?;
            reached = levels.iter().position(|it| it.id == option.id);
            between = combined.value.clone().filter(|_| combined.value != option.value);
        }
        let id = &flat_node.node.id;
        let dimension = flat_node.dimension;
        Some(TrialQuestion { position, id, dimension, levels, reached, between })
    }

    /// Replaces all earlier changes by `changes`.
    pub(crate) fn apply(&mut self, changes: TrialChanges) {
        if self.flat().has_dependents {
            let all: Vec<AnswerChange> = changes.values().cloned().collect();
            let inputs = with_changes(self.framework, self.inputs, &all);
            let scheme = ScoringScheme::new(self.framework.pack(), &inputs);
            self.live = LiveScoring::new(scheme, &inputs);
        } else {
            let differ = |one: Option<&AnswerChange>, other: Option<&AnswerChange>| one != other;
            let positions: Vec<usize> =
                muster_base::map_diff::differing_keys(&self.applied, &changes, differ)
                    .copied()
                    .collect();
            let nodes: Vec<usize> =
                positions.iter().filter_map(|it| self.replace_item(*it, changes.get(it))).collect();
            drop(self.live.update_nodes(self.inputs, &nodes));
        }
        self.applied = changes;
    }

    /// Gives the question at `position` its value with `change`, or its original one. Returns its
    /// node index.
    fn replace_item(&mut self, position: usize, change: Option<&AnswerChange>) -> Option<usize> {
        let flat = &self.live.scheme.flat;
        let node_index = *flat.questions.get(position)?;
        let changed = change.map(|it| {
            // Only the data of this question is copied.
            let inputs = ScoringInputs {
                answers: copy_entry(&self.inputs.answers, &it.question),
                agreed: copy_entry(&self.inputs.agreed, &it.question),
                checks: copy_entry(&self.inputs.checks, &it.question),
                targets: copy_entry(&self.inputs.targets, &it.question),
                roles: self.inputs.roles.clone(),
                ..ScoringInputs::new(self.inputs.as_of)
            };
            with_changes(self.framework, &inputs, std::slice::from_ref(it))
        });
        let inputs = changed.as_ref().unwrap_or(self.inputs);
        let evaluation = &mut self.live.evaluation;
        drop(
            evaluation.replace_item(position, respondents::question_item(flat, inputs, position)?),
        );
        ladder::collect_node_dates(flat, inputs, node_index, &mut evaluation.evidence_dates);
        Some(node_index)
    }

    /// Returns the tier reached; `None` if it isn't determined.
    pub(crate) fn tier(&self) -> Option<Tier> {
        self.tier_at(self.live.evaluation.ladder_at(self.ladder_position, self.place)?.reached?)
    }

    /// Returns whether an imported file rates groups only as a whole.
    pub(crate) fn rates_groups(&self) -> bool {
        self.live.scheme.rates_groups()
    }

    /// Returns the rung at position `rank` of the ladder.
    fn tier_at(&self, rank: usize) -> Option<Tier> {
        ladder::tier_at(self.flat(), self.ladder, rank)
    }

    /// Returns the main figure of the node at `node_index`, or of the whole framework for `None`.
    pub(crate) fn score(&self, node_index: Option<usize>) -> Option<Exact> {
        let node_index = node_index.unwrap_or_else(|| self.flat().root());
        let mut measures = self.live.evaluation.measure_values.iter();
        measures.find_map(|it| it.get(&node_index))?.value().cloned()
    }
}

/// Returns a map with only the entry of `key`.
fn copy_entry<V: Clone>(map: &BTreeMap<NodeId, V>, key: &NodeId) -> BTreeMap<NodeId, V> {
    map.get(key).map(|it| (key.clone(), it.clone())).into_iter().collect()
}
