//! Texts about gaps: dimensions below their target, and the unmet conditions of the next rung.

use muster_model::{
    framework::Framework,
    gaps::{DimensionGap, Gaps, NextRung},
    ids::NodeId,
    workspace::Review,
};

use crate::text::{explain, i18n::tr, labels};

/// The next rung of a ladder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NextRungCard {
    /// Part of the framework, and name of the rung.
    pub title: String,
    /// Meaning; may be empty.
    pub meaning: String,
    /// Unmet conditions, a sentence each.
    pub unmet_conditions: Vec<String>,
    /// Questions that keep the conditions from being met, each with its reference or id.
    pub questions: Vec<(NodeId, String)>,
}

/// Describes the score and the tier of a dimension; `None` if it has neither.
pub fn describe_current(review: &Review, dimension: &NodeId) -> Option<String> {
    let outcome = review.result.as_ref()?.dimensions.iter().find(|it| it.id == *dimension)?;
    let tier = outcome.tier.as_ref().map(|it| it.name.clone());
    match (outcome.score.as_ref().map(labels::format_figure), tier) {
        (Some(score), Some(tier)) => Some(format!("{score}, {tier}")),
        (score, tier) => score.or(tier),
    }
}

/// Describes the distance of a dimension from its target, and the number of its answered questions below theirs.
pub fn describe_gap(gaps: &Gaps, gap: &DimensionGap) -> String {
    let answered = gaps.questions.iter().filter(|it| it.now.is_some());
    let below_target = answered.filter(|it| it.dimension == gap.id).count();
    let questions = (below_target > 0).then(|| tr!("targets-n-short", n = below_target));
    let distance = match (&gap.gap, gap.rungs) {
        (Some(gap), _) if !gap.is_negative() && !gap.is_zero() => {
            Some(tr!("targets-gap-figure", gap = labels::format_figure(gap)))
        }
        (None, n) if n > 0 => Some(tr!("targets-n-tiers", n = n)),
        (Some(_), _) if questions.is_none() => Some(tr!("targets-is-reached").to_owned()),
        (Some(_) | None, _) => None,
    };
    distance.into_iter().chain(questions).collect::<Vec<_>>().join(", ")
}

/// Describes the next rung of a ladder.
pub fn next_rung_card(framework: &Framework, rung: &NextRung) -> NextRungCard {
    let part = rung.node.as_ref().and_then(|it| framework.node(it));
    let part = part.map(|it| format!("{}: ", labels::node_name(framework, it))).unwrap_or_default();
    let name = |id: &NodeId| framework.node(id).map_or_else(|| id.to_string(), labels::short_name);
    let questions: Vec<(NodeId, String)> =
        rung.questions.iter().map(|it| (it.clone(), name(it))).collect();
    let unmet_conditions = rung.conditions.iter().map(|condition| {
        let detail = explain::condition_details(condition);
        // The card lists these questions already.
        let is_listed = questions.iter().any(|(_, name)| detail.contains(name));
        let detail = if is_listed { String::new() } else { detail };
        let separator = if detail.is_empty() { "" } else { ": " };
        let text = labels::capitalize(&explain::describe_condition(&condition.text));
        let unmet = match &condition.value {
            Some(value) => {
                tr!("targets-lack-is", lack = text, value = labels::format_figure(value))
            }
            None => text,
        };
        format!("{unmet}{separator}{detail}")
    });
    NextRungCard {
        title: format!("{part}{}", rung.name),
        meaning: rung.meaning.clone(),
        unmet_conditions: unmet_conditions.collect(),
        questions,
    }
}
