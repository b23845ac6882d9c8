//! The numbers of an imported review as inputs of its result.

use std::collections::BTreeMap;

use muster_base::{exact::Exact, ids::NodeId};

use super::ScoringInputs;
use crate::{
    answer::imported::{ImportedFigures, SourceNumbers},
    framework::{Framework, Node, Scale},
};

impl SourceNumbers {
    /// Adds the numbers to `inputs`, except those that a correction or a new target has replaced.
    pub fn add_to(&self, framework: &Framework, inputs: &mut ScoringInputs) {
        let mut scores = self.convert(framework, &self.scores, |node, scale, number| {
            let level = self.level_reached(scale, number).map(|it| &it.id);
            let answers = inputs.answers_to(&node.id).into_iter().flatten();
            answers.map(|(_, answer)| answer.value.option()).eq([level])
                && !inputs.agreed.contains_key(&node.id)
                && !inputs.checks.contains_key(&node.id)
        });
        let mut targets = self.convert(framework, &self.targets, |node, scale, number| {
            inputs.targets.get(&node.id) == self.level_needed(scale, number).map(|it| &it.id)
        });
        let mut answers = inputs.answers.values().flat_map(|it| it.values());
        if answers.any(|it| it.value.option().is_some()) {
            scores.groups.clear();
            targets.groups.clear();
        }
        inputs.imported = scores;
        inputs.imported_targets = targets;
    }

    fn convert(
        &self,
        framework: &Framework,
        numbers: &BTreeMap<NodeId, Exact>,
        still_counts: impl Fn(&Node, &Scale, &Exact) -> bool,
    ) -> ImportedFigures {
        let mut figures = ImportedFigures::default();
        for (id, number) in numbers {
            let Some(node) = framework.node(id) else { continue };
            if let Some(scale) = framework.scale_of(node)
                && still_counts(node, scale, number)
            {
                figures.questions.extend(self.value_on(scale, number).map(|it| (id.clone(), it)));
            } else if !node.children.is_empty() {
                figures.groups.extend(self.height(number).map(|it| (id.clone(), it)));
            }
        }
        figures
    }
}
