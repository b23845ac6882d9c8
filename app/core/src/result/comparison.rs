//! Comparison of two reviews, and the reason why the tier changed.

use std::{cmp::Ordering, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{NodeId, ReviewId},
};
use muster_model::{
    content::retrospect::{Causes, MovedQuestion, PastResult},
    series::{
        causes::ComparedAnswers,
        compare::{self, ComparedNode, ComparedResult, Comparison, Movement},
    },
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    framework::{Framework, RulePlace},
    score::{QuestionValue, ReviewOutcome, ScoringInputs, Tier},
};

use crate::{
    result::{
        brief,
        details::{ConditionResult, TierBadge},
    },
    setup::framework::questions_below,
    text::{i18n::tr, labels},
};

/// Two reviews with a result each.
#[derive(Debug, Clone)]
pub struct ReviewPair {
    /// The earlier one.
    pub before: ComparedReview,
    /// The later one.
    pub after: ComparedReview,
}

/// One review of a pair.
#[derive(Debug, Clone)]
pub struct ComparedReview {
    pub id: ReviewId,
    framework: Arc<Framework>,
    inputs: Arc<ScoringInputs>,
    outcome: Arc<ReviewOutcome>,
    recalculated: Option<Arc<ReviewOutcome>>,
    is_imported: bool,
    result: PastResult,
}

impl ReviewPair {
    /// Compares the two results. Questions of different versions of a framework are matched first.
    pub fn compare(&self) -> Comparison {
        let (before, after) = (&self.before, &self.after);
        compare::compare_results(
            ComparedResult { framework: &before.framework, outcome: &before.outcome },
            ComparedResult { framework: &after.framework, outcome: &after.outcome },
        )
    }

    /// Splits the difference by cause.
    pub fn causes(&self) -> Causes {
        let [before, after] = [&self.before, &self.after].map(|it| ComparedAnswers {
            framework: &it.framework,
            inputs: &it.inputs,
            outcome: &it.outcome,
            recalculated: it.recalculated.as_deref(),
            is_imported: it.is_imported,
        });
        Causes::new(before, after)
    }
}

impl PartialEq for ReviewPair {
    fn eq(&self, other: &Self) -> bool {
        self.before == other.before && self.after == other.after
    }
}

impl PartialEq for ComparedReview {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id && Arc::ptr_eq(&self.outcome, &other.outcome)
    }
}

impl ComparedReview {
    /// Returns `review` with its result, if it has one.
    pub fn new(workspace: &Workspace, review: &Review) -> Option<Self> {
        let framework = Arc::clone(workspace.framework_of(review)?);
        let (inputs, outcome) = (review.inputs.clone()?, review.result.clone()?);
        Some(Self {
            id: review.id,
            framework,
            inputs,
            outcome,
            recalculated: review.recalculation.as_ref().map(|it| Arc::clone(&it.outcome)),
            is_imported: review.is_imported(),
            result: workspace.past_result(review)?,
        })
    }

    /// Formats the figure of `node`, or names its level if the scale has no numbers. The score of a dimension is rounded
    /// as in the result of this review.
    fn format_rating(&self, node: &NodeId, figure: Option<&Exact>) -> Option<String> {
        let Some(figure) = figure else { return self.level_label(node).map(str::to_owned) };
        let mut measures = self.outcome.measures.iter();
        measures
            .find(|it| it.node.as_ref() == Some(node) && it.value.as_ref() == Some(figure))
            .and_then(|it| brief::format_score(&self.framework, it))
            .or_else(|| {
                let number = self.framework.as_level_number(node, figure);
                Some(labels::format_level(&self.framework, self.framework.node(node)?, &number))
            })
    }

    fn level_label(&self, question: &NodeId) -> Option<&str> {
        let outcome = self.outcome.questions.get(question)?;
        let QuestionValue::Value { .. } = outcome.value else { return None };
        let scale = self.framework.scale_of(self.framework.node(question)?)?;
        Some(self.framework.localized(&scale.options.get(outcome.option?)?.label))
    }
}

/// Returns the reviews that can be compared, the latest first, with title and scope.
pub fn comparable_reviews(workspace: &Workspace) -> Vec<(ReviewId, String)> {
    let is_comparable = |it: &&Arc<Review>| {
        (it.is_unread() || it.result.is_some())
            && workspace.framework_of(it).is_some()
            && workspace.reading(it).is_ok()
    };
    let mut all: Vec<&Arc<Review>> = workspace.reviews.values().filter(is_comparable).collect();
    all.sort_by_key(|it| (std::cmp::Reverse(it.ordinal), it.id));
    let full_title = |it: &Arc<Review>| match workspace.assessments.get(&it.assessment) {
        Some(assessment) => format!("{} · {}", workspace.distinct_title(it), assessment.title),
        None => it.title.clone(),
    };
    all.into_iter().map(|it| (it.id, full_title(it))).collect()
}

/// Returns the two reviews to compare by default, the earlier one first.
///
/// The later one is `shown`, or the latest review if `shown` can't be compared. The earlier one is the previous review
/// of the same assessment; if there is none, the latest earlier review of any assessment.
pub fn default_pair(
    workspace: &Workspace,
    shown: Option<ReviewId>,
) -> Option<(ReviewId, ReviewId)> {
    let all = comparable_reviews(workspace);
    let is_comparable = |it: &ReviewId| all.iter().any(|(id, _)| id == it);
    let after = shown.filter(is_comparable).or_else(|| Some(all.first()?.0))?;
    let later = workspace.reviews.get(&after)?;
    let reviews = all.iter().filter_map(|(id, _)| workspace.reviews.get(id));
    let mut earlier = reviews.filter(|it| it.ordinal < later.ordinal);
    let series = workspace.review_series(later);
    let in_series = earlier.clone().find(|it| series.iter().any(|other| other.id == it.id));
    in_series.or_else(|| earlier.next()).map(|it| (it.id, after))
}

/// Content of the comparison page.
#[derive(Debug, Clone, PartialEq)]
pub struct ComparisonPage {
    /// Tier before; `None` if it was undetermined.
    pub before: Option<TierBadge>,
    /// Tier after.
    pub after: Option<TierBadge>,
    /// Change of the tier, as a sentence; empty if neither review has one.
    pub sentence: String,
    /// The causes of the difference, a sentence each.
    pub causes: Vec<String>,
    /// Conditions that made the tier change.
    pub changed_conditions: Vec<ChangedCondition>,
    /// Dimensions with their figures before and after.
    pub dimensions: Vec<ComparisonRow>,
    /// Questions, grouped by their labels.
    pub groups: Vec<(Movement, Vec<ComparisonRow>)>,
    /// Number of unchanged questions, as text.
    pub unchanged: String,
}

/// A condition that was met in only one of two reviews.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedCondition {
    /// Name of the tier that requires it.
    pub tier: String,
    /// Outcome before; `None` if the earlier framework didn't have the condition.
    pub before: Option<ConditionResult>,
    /// Outcome after; `None` if the later framework doesn't have the condition.
    pub after: Option<ConditionResult>,
}

/// A row of a comparison.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ComparisonRow {
    /// Dimension or question.
    pub title: String,
    /// Figure before, if there was one.
    pub before: Option<Exact>,
    /// Figure after, if there is one.
    pub after: Option<Exact>,
    /// Both ratings as text; a dash for one that is missing.
    pub texts: [String; 2],
    /// Kind of change.
    pub movement: Movement,
    /// The same as a word. It is “improved” or “worse” only if that holds for like with like.
    pub label: &'static str,
    /// The causes that moved a question; empty for a dimension.
    pub causes: String,
}

impl ComparisonPage {
    /// Compares the two reviews of `pair`.
    pub fn new(pair: &ReviewPair) -> Self {
        let (before, after) = (&pair.before, &pair.after);
        let (comparison, causes) = (pair.compare(), pair.causes());
        let row = |it: &ComparedNode| comparison_row(pair, it, &causes);
        let badge = |tier: &Option<Tier>, framework: &Framework| {
            let ladder = framework.pack().ladders.iter().find(|it| it.at == RulePlace::Root);
            let tiers = ladder.map_or(1, |it| it.rungs.len().max(1));
            tier.as_ref().map(|it| TierBadge { name: it.name.clone(), rank: it.rank, tiers })
        };

        let (old_tier, new_tier) = &comparison.tier;
        Self {
            before: badge(old_tier, &before.framework),
            after: badge(new_tier, &after.framework),
            sentence: describe_tier_change(&comparison),
            causes: brief::to_lines(&brief::describe_causes(
                &after.framework,
                &after.outcome,
                &before.result,
                &causes,
            )),
            changed_conditions: changed_conditions(&comparison),
            dimensions: comparison.dimensions.iter().map(row).collect(),
            groups: group_changes(&comparison, &row),
            unchanged: tr!("history-same", n = count_unchanged(&comparison, after)),
        }
    }
}

/// Counts the questions with the same value in both reviews. Those that weren't asked or don't apply have none.
fn count_unchanged(comparison: &Comparison, after: &ComparedReview) -> usize {
    let unchanged = comparison.questions.iter().filter(|it| it.movement == Movement::Unchanged);
    unchanged.filter(|it| after.format_rating(&it.id, it.after.as_ref()).is_some()).count()
}

fn movement_label(movement: Movement, like_with_like: Ordering) -> &'static str {
    match movement {
        Movement::Improved if like_with_like.is_gt() => tr!("history-way-improved"),
        Movement::Improved => tr!("brief-way-higher"),
        Movement::Regressed if like_with_like.is_lt() => tr!("history-way-worse"),
        Movement::Regressed => tr!("brief-way-lower"),
        Movement::Unchanged => tr!("history-way-same"),
        Movement::New => tr!("history-way-new"),
        Movement::NotReconfirmed => tr!("history-way-not-reconfirmed"),
        Movement::NoLongerApplies => tr!("history-way-no-longer"),
        Movement::Removed => tr!("history-way-removed"),
    }
}

fn describe_tier_change(comparison: &Comparison) -> String {
    let (_, new_tier) = &comparison.tier;
    let text = match comparison.movement {
        Movement::Improved => tr!("history-tier-higher"),
        Movement::Regressed => tr!("history-tier-lower"),
        Movement::Unchanged if new_tier.is_none() => "",
        Movement::Unchanged => tr!("history-tier-same"),
        Movement::New => tr!("history-tier-now"),
        Movement::NotReconfirmed | Movement::NoLongerApplies | Movement::Removed => {
            tr!("history-tier-gone")
        }
    };
    text.to_owned()
}

/// Returns the conditions that made the tier change.
fn changed_conditions(comparison: &Comparison) -> Vec<ChangedCondition> {
    let deciding = comparison.flipped.iter().filter(|it| it.decided);
    let conditions = deciding.map(|it| ChangedCondition {
        tier: it.name.clone(),
        before: it.before.as_ref().map(ConditionResult::new),
        after: it.after.as_ref().map(ConditionResult::new),
    });
    conditions.collect()
}

fn comparison_row(pair: &ReviewPair, it: &ComparedNode, causes: &Causes) -> ComparisonRow {
    let moved = causes.questions.get(&it.id);
    let texts = [
        pair.before.format_rating(it.was.as_ref().unwrap_or(&it.id), it.before.as_ref()),
        pair.after.format_rating(&it.id, it.after.as_ref()),
    ];
    let mut movement = it.movement;
    let mut like_with_like = moved.map_or(Ordering::Equal, MovedQuestion::direction);
    if let Some(dimension) = pair.after.framework.node(&it.id).filter(|it| !it.is_question()) {
        let questions = questions_below(dimension).into_iter();
        let progress: Exact = questions
            .filter_map(|it| causes.questions.get(&it.id))
            .map(MovedQuestion::progress)
            .sum();
        like_with_like = progress.cmp(&Exact::zero());
        if matches!(&texts, [Some(before), Some(after)] if before == after) {
            movement = Movement::Unchanged;
        }
    }
    let title_in = |framework: &Framework| {
        framework.node(&it.id).map(|node| labels::question_subject(framework, node))
    };
    let title = title_in(&pair.after.framework).or_else(|| title_in(&pair.before.framework));
    ComparisonRow {
        title: title.unwrap_or_else(|| it.id.to_string()),
        before: it.before.clone(),
        after: it.after.clone(),
        texts: texts.map(|it| it.unwrap_or_else(|| "–".to_owned())),
        movement,
        label: match (movement, &it.after) {
            (Movement::Unchanged, None) => "",
            (movement, _) => movement_label(movement, like_with_like),
        },
        causes: moved.map(brief::name_causes).unwrap_or_default(),
    }
}

/// Returns the questions that changed, grouped by the direction of their change.
fn group_changes(
    comparison: &Comparison,
    row: &dyn Fn(&ComparedNode) -> ComparisonRow,
) -> Vec<(Movement, Vec<ComparisonRow>)> {
    let movements = [
        Movement::Regressed,
        Movement::Improved,
        Movement::NotReconfirmed,
        Movement::New,
        Movement::NoLongerApplies,
        Movement::Removed,
    ];
    let group = |movement: Movement| {
        let questions = comparison.questions.iter().filter(|it| it.movement == movement);
        let (real, others): (Vec<_>, Vec<_>) = questions
            .map(row)
            .partition(|it| it.label != movement_label(movement, Ordering::Equal));
        [(movement, real), (movement, others)]
    };
    movements.into_iter().flat_map(group).filter(|(_, rows)| !rows.is_empty()).collect()
}

/// Returns the label that the rows of a group share.
pub fn group_label(rows: &[ComparisonRow]) -> &'static str {
    rows.first().map_or("", |it| it.label)
}
