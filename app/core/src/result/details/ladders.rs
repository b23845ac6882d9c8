//! Texts about ladders other than the main one, about the tiers that are possible while answers are missing, and about
//! figures that rounding would move across a limit.
//!
//! A ladder is a framework's list of tiers. Each tier is a rung, and has the conditions to reach it. The main ladder is
//! the one for the overall result.

use muster_scoring::{
    framework::Framework,
    score::{ConditionOutcome, LadderOutcome, ProvisionalTiers, ReviewOutcome, Tier},
};

use super::{RungResult, TierBadge, rung_results};
use crate::text::{
    explain,
    i18n::tr,
    labels::{self, capitalize},
};

/// Result of a ladder other than the main one, for the whole framework or one of its parts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SideLadder {
    /// Title, with the part of the framework.
    pub title: String,
    /// The tier reached.
    pub reached: Option<TierBadge>,
    /// Its rungs with their conditions, lowest first.
    pub rungs: Vec<RungResult>,
    /// Rungs that are still possible; empty if no answer is missing.
    pub possible_tiers: String,
    /// Unmet conditions of the next rung, or the reason why there is no result; empty at the top.
    pub next: String,
}

/// Returns the names of the lowest and the highest rung of `range`.
pub(super) fn range_ends(range: &ProvisionalTiers) -> (&str, &str) {
    fn tier_name(tier: Option<&Tier>) -> &str {
        tier.map_or(tr!("results-not-determined"), |it| it.name.as_str())
    }
    (tier_name(range.worst.as_ref()), tier_name(range.best.as_ref()))
}

/// Describes the tiers that are possible depending on the missing answers.
pub(super) fn describe_range(range: Option<&ProvisionalTiers>) -> String {
    let Some(range) = range else { return String::new() };
    let (worst, best) = range_ends(range);
    if worst == best {
        tr!("results-reach-fixed").to_owned()
    } else if range.exact {
        tr!("results-range", worst = worst, best = best)
    } else {
        tr!("results-range-most", worst = worst, best = best)
    }
}

/// Returns every ladder but the main one.
pub(super) fn other_ladders(outcome: &ReviewOutcome, framework: &Framework) -> Vec<SideLadder> {
    let main = outcome.ladders.iter().position(|it| it.node.is_none());
    let others = outcome.ladders.iter().enumerate().filter(|(index, _)| Some(*index) != main);
    others.map(|(_, ladder)| side_ladder(ladder, framework)).collect()
}

fn side_ladder(it: &LadderOutcome, framework: &Framework) -> SideLadder {
    let part = it.node.as_ref().and_then(|id| framework.node(id));
    let title = match part.map(|node| labels::question_title(framework, node)) {
        Some(part) => format!("{part}: {}", it.title),
        None => capitalize(&it.title),
    };
    let blocking_rung =
        it.stopped_by.as_ref().and_then(|id| it.rungs.iter().find(|rung| rung.id == *id));
    let next = match (&it.undetermined, blocking_rung) {
        (Some(why), _) => capitalize(&explain::describe_clause(why)),
        (None, Some(rung)) => {
            let failing = rung.conditions.iter().filter(|it| it.holds != Some(true));
            let unmet: Vec<String> = failing.map(describe_unmet).collect();
            tr!("results-next", rung = &rung.name, why = unmet.join("; "))
        }
        (None, None) => String::new(),
    };
    SideLadder {
        title,
        reached: it.reached.as_ref().map(|tier| TierBadge::new(tier, it.rungs.len().max(1))),
        rungs: rung_results(it),
        possible_tiers: describe_range(it.provisional.as_ref()),
        next,
    }
}

fn describe_unmet(it: &ConditionOutcome) -> String {
    let condition = match &it.value {
        Some(value) => {
            tr!(
                "results-is",
                condition = explain::describe_condition(&it.text),
                value =
                    labels::format_figure(&labels::round_beside_limit(value, it.limit.as_ref()))
            )
        }
        None => explain::describe_condition(&it.text),
    };
    let detail = explain::condition_details(it);
    if detail.is_empty() { condition } else { format!("{condition}: {detail}") }
}
