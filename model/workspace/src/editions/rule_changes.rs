//! Scoring rules that differ between two versions of a framework. Because of them, equal answers
//! may lead to another result.

use std::collections::BTreeMap;

use muster_scoring::framework::Framework;

/// A part of a framework's scoring rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RulePart {
    Scales,
    /// Weights or levels of questions.
    Weights,
    /// Rules that combine several respondents into one value.
    Respondents,
    Measures,
    Ladders,
    /// Recurring tasks.
    Cadence,
    Baselines,
}

/// Returns the parts that differ between two versions.
pub fn changed_rules(before: &Framework, after: &Framework) -> Vec<RulePart> {
    let old = before.pack();
    let new = after.pack();
    let weights = |framework: &Framework| {
        let each =
            framework.nodes().into_iter().map(|it| (it.id.clone(), (it.weight.clone(), it.level)));
        each.collect::<BTreeMap<_, _>>()
    };
    let old_weights = weights(before);
    let new_weights = weights(after);
    let weights_differ =
        old_weights.iter().any(|(id, old)| new_weights.get(id).is_some_and(|new| new != old));
    [
        (RulePart::Scales, old.scales != new.scales),
        (RulePart::Weights, weights_differ),
        (RulePart::Respondents, old.respondents != new.respondents),
        (RulePart::Measures, old.measures != new.measures),
        (RulePart::Ladders, old.ladders != new.ladders),
        (RulePart::Cadence, old.cadence != new.cadence),
        (RulePart::Baselines, old.baselines != new.baselines),
    ]
    .into_iter()
    .filter_map(|(part, differs)| differs.then_some(part))
    .collect()
}
