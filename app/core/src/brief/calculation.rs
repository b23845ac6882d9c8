//! The exact figures of a result, with the rules that lead from the ratings to the tiers.
//!
//! A *ladder* is a framework's list of tiers for the whole result or for a part. Each tier is a
//! *rung* with conditions.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, NodeId, RungId},
};
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::{
    framework::Framework,
    score::{
        ConditionOutcome, Coverage, DimensionOutcome, DueItem, LadderOutcome, MeasureOutcome,
        ProvisionalTiers, QuestionValue, RungOutcome, Tier, explanation::ConditionText,
    },
};
use serde::Serialize;

use super::{ScoredReview, format_score, with_signed_targets};
use crate::text::{
    explain,
    i18n::tr,
    labels::{self, capitalize},
};

/// All figures of a result. Only their texts are rounded.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Calculation {
    /// Name of the tier; `None` while it can't be determined, or if the framework has none.
    pub tier: Option<String>,
    pub tier_id: Option<RungId>,
    pub coverage: Coverage,
    pub dimensions: Vec<DimensionOutcome>,
    /// The value that counts for each question.
    pub ratings: BTreeMap<NodeId, QuestionValue>,
    pub measures: Vec<Figure>,
    /// Those for the whole result come first.
    pub ladders: Vec<TierRules>,
    /// Tests and evidence that are overdue or undated.
    pub due_items: Vec<DueItem>,
}

/// A figure that is computed from ratings or from other figures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Figure {
    pub measure: MeasureId,
    /// The part of the framework; `None` for the whole.
    pub node: Option<NodeId>,
    /// Its name, after that of the part.
    pub title: String,
    pub value: Option<Exact>,
    /// The value as it is printed, or the reason for its absence.
    pub text: String,
    pub rule: String,
    /// Names of the inputs, with their values.
    pub used: Vec<(String, Exact)>,
    /// Names of the inputs that don't count, with the reason.
    pub excluded: Vec<(String, String)>,
    /// Names of the inputs that have no value.
    pub missing: Vec<String>,
}

/// A ladder with the state of all its conditions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TierRules {
    pub ladder: LadderId,
    /// The part of the framework; `None` for the whole.
    pub node: Option<NodeId>,
    /// Title of that part; empty for the whole.
    pub part: String,
    pub title: String,
    pub reached: Option<Tier>,
    /// The reason why no tier is reached.
    pub undetermined: Option<String>,
    /// The tiers that missing answers can lead to.
    pub provisional: Option<ProvisionalTiers>,
    /// The lowest first.
    pub rungs: Vec<RungRules>,
}

/// A tier with its conditions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RungRules {
    pub id: RungId,
    pub name: String,
    /// Whether all conditions are met; `None` while a value is missing.
    pub holds: Option<bool>,
    pub conditions: Vec<TierCondition>,
}

/// A condition of a tier.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TierCondition {
    pub text: String,
    /// `None` while a value is missing.
    pub holds: Option<bool>,
    /// The value found, and the one that is needed.
    pub value: Option<Exact>,
    pub limit: Option<Exact>,
    /// Further facts, such as the dimensions that fall short; may be empty.
    pub detail: String,
}

impl Calculation {
    /// Returns `None` if `review` has no result on this device.
    pub fn of_review(workspace: &Workspace, review: &Review) -> Option<Self> {
        ScoredReview::new(workspace, &with_signed_targets(workspace, review)).map(Self::new)
    }

    pub(super) fn new(now: ScoredReview<'_>) -> Self {
        let ScoredReview { framework, outcome, .. } = now;
        let ratings = outcome.questions.iter().map(|(id, it)| (id.clone(), it.value.clone()));
        let mut ladders: Vec<_> =
            outcome.ladders.iter().map(|it| TierRules::new(framework, it)).collect();
        ladders.sort_by_key(|it| it.node.is_some());
        Self {
            tier: outcome.tier.as_ref().map(|it| it.name.clone()),
            tier_id: outcome.tier.as_ref().map(|it| it.id.clone()),
            coverage: outcome.coverage,
            dimensions: outcome.dimensions.clone(),
            ratings: ratings.collect(),
            measures: outcome.measures.iter().map(|it| Figure::new(framework, it)).collect(),
            ladders,
            due_items: outcome.due_items.clone(),
        }
    }
}

/// Returns the short title of `node`; empty for the whole framework.
fn name_part<'a>(framework: &'a Framework, node: Option<&NodeId>) -> &'a str {
    node.and_then(|id| framework.node(id)).map_or("", |it| framework.short_title(it))
}

/// Says whether a condition, or all conditions of a tier, are met.
pub fn holds_label(holds: Option<bool>) -> &'static str {
    match holds {
        Some(true) => tr!("results-holds"),
        Some(false) => tr!("results-holds-not"),
        None => tr!("results-holds-open"),
    }
}

impl Figure {
    fn new(framework: &Framework, it: &MeasureOutcome) -> Self {
        let explain_absence = || match &it.blocked {
            Some(why) => capitalize(&explain::describe_clause(why)),
            None => tr!("results-no-value").to_owned(),
        };
        let excluded =
            it.excluded.iter().map(|(name, why)| (name.clone(), explain::describe_clause(why)));
        Self {
            measure: it.measure.clone(),
            node: it.node.clone(),
            title: labels::join_filled(&[name_part(framework, it.node.as_ref()), &it.title], ": "),
            value: it.value.clone(),
            text: format_score(framework, it).unwrap_or_else(explain_absence),
            rule: capitalize(&explain::describe_rule(&it.rule)),
            used: it.used.clone(),
            excluded: excluded.collect(),
            missing: it.missing.clone(),
        }
    }
}

impl TierRules {
    fn new(framework: &Framework, it: &LadderOutcome) -> Self {
        let rung = |rung: &RungOutcome| RungRules {
            id: rung.id.clone(),
            name: rung.name.clone(),
            holds: rung.holds,
            conditions: rung.conditions.iter().map(TierCondition::new).collect(),
        };
        let undetermined = it.undetermined.as_ref().map(explain::describe_clause);
        Self {
            ladder: it.ladder.clone(),
            node: it.node.clone(),
            part: name_part(framework, it.node.as_ref()).to_owned(),
            title: capitalize(&it.title),
            reached: it.reached.clone(),
            undetermined: undetermined.as_deref().map(capitalize),
            provisional: it.provisional.clone(),
            rungs: it.rungs.iter().map(rung).collect(),
        }
    }

    /// Names the ladder and the tier that is reached.
    pub fn heading(&self) -> String {
        labels::join_filled(&[&self.part, &self.title, tier_name(self.reached.as_ref())], ": ")
    }

    /// Describes the tiers that missing answers can lead to; `None` if no answer is missing.
    pub fn describe_range(&self) -> Option<String> {
        let range = self.provisional.as_ref()?;
        let worst = tier_name(range.worst.as_ref());
        let best = tier_name(range.best.as_ref());
        Some(if worst == best {
            tr!("results-reach-fixed").to_owned()
        } else if range.exact {
            tr!("results-range", worst = worst, best = best)
        } else {
            tr!("results-range-most", worst = worst, best = best)
        })
    }
}

fn tier_name(tier: Option<&Tier>) -> &str {
    tier.map_or(tr!("results-not-determined"), |it| it.name.as_str())
}

impl TierCondition {
    fn new(it: &ConditionOutcome) -> Self {
        // For a single piece of evidence, figures would only repeat whether the condition holds.
        let has_figures = !matches!(it.text, ConditionText::Evidence { at_least: 1, .. });
        Self {
            text: capitalize(&explain::describe_condition(&it.text)),
            holds: it.holds,
            value: it.value.clone().filter(|_| has_figures),
            limit: it.limit.clone().filter(|_| has_figures),
            detail: capitalize(&explain::condition_details(it)),
        }
    }

    /// Describes the condition in one line, with the value found and the details.
    pub fn describe(&self) -> String {
        let line = match &self.value {
            Some(value) => {
                let value = labels::round_beside_limit(value, self.limit.as_ref());
                tr!("results-is", condition = &self.text, value = labels::format_figure(&value))
            }
            None => self.text.clone(),
        };
        labels::join_filled(&[&line, &self.detail], ". ")
    }
}
