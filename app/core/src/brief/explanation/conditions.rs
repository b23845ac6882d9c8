//! The conditions of a tier as a checklist.

use std::{cmp::Reverse, fmt};

use muster_base::{exact::Exact, ids::MeasureId};
use muster_scoring::{
    advice::QuestionStanding,
    framework::{Condition, ConditionLimit, EachCondition, Operator, Priority},
    score::{
        ConditionOutcome, LadderOutcome, MeasureOutcome, RungOutcome,
        explanation::{Clause, ConditionText},
    },
};
use serde::Serialize;

use crate::{
    brief::{ScoredReview, format_score, ladder, scores::ScoreFormat},
    finding::levels,
    text::{
        explain,
        i18n::tr,
        labels::{self, capitalize, format_figure},
    },
};

/// A line of a checklist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChecklistItem {
    pub text: String,
    /// A tick or a cross; `None` for neither.
    pub is_met: Option<bool>,
    /// The figure that decides it; may be empty.
    pub figure: String,
}

impl fmt::Display for ChecklistItem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = match self.is_met {
            Some(true) => '✓',
            Some(false) => '✗',
            None => '–',
        };
        write!(f, "{mark} {}", labels::join_filled(&[&self.text, &self.figure], ": "))
    }
}

impl ChecklistItem {
    /// Says whether the dimension called `title` meets the conditions of `rung`.
    pub(super) fn of_dimension(title: &str, rung: &RungOutcome) -> Self {
        let counts = rung.conditions.iter().find_map(count_met);
        Self {
            text: title.to_owned(),
            is_met: rung.holds,
            figure: counts.map_or_default(|(n, of)| tr!("results-of", n = n, of = of)),
        }
    }
}

/// Lists the conditions of the rung at `rank`, those that aren't met first.
pub(super) fn list_conditions(
    now: ScoredReview<'_>,
    ladder: &LadderOutcome,
    rank: usize,
) -> Vec<ChecklistItem> {
    let rules = now.framework.pack().ladders.iter().find(|it| it.id == ladder.ladder);
    let rules = rules.and_then(|it| it.rungs.get(rank)).into_iter().flat_map(|it| &it.require);
    let outcomes = ladder.rungs.get(rank).into_iter().flat_map(|it| &it.conditions);
    let describe = |(rule, outcome): (&Condition, &ConditionOutcome)| {
        let (text, figure) = describe_condition(now, rule, outcome).unwrap_or_else(|| {
            let figure = outcome.value.as_ref().map(labels::format_rounded_down);
            (explain::describe_condition(&outcome.text), figure.unwrap_or_default())
        });
        ChecklistItem { text: capitalize(&text), is_met: outcome.holds, figure }
    };
    let mut items: Vec<_> = rules.zip(outcomes).map(describe).collect();
    items.sort_by_key(|it| it.is_met == Some(true));
    items
}

/// Returns the text of a common kind of condition, and its figure.
fn describe_condition(
    now: ScoredReview<'_>,
    rule: &Condition,
    outcome: &ConditionOutcome,
) -> Option<(String, String)> {
    match (rule, &outcome.text) {
        (_, ConditionText::Essentials(min)) => {
            Some((tr!("why-every-essential", min = format_figure(min)), describe_lowest(outcome)))
        }
        (Condition::Measure(rule), _) if rule.below.is_none() => {
            let ConditionLimit::Number(min) = rule.min.as_ref()? else { return None };
            describe_lowest_subject(now, &rule.measure, min, outcome)
                .or_else(|| describe_minimum(now, &rule.measure, min))
        }
        (Condition::Each(rule), _) => describe_each(now, rule),
        (_, ConditionText::RungEverywhere { rung, .. }) => {
            let below = ladder::titles_below(now.framework, outcome).len();
            let figure = if below > 0 { tr!("why-n-below", n = below) } else { String::new() };
            Some((tr!("why-every-dimension-reaches", tier = rung), figure))
        }
        (_, ConditionText::Share { min, .. }) => {
            let (met, of) = count_met(outcome)?;
            let text = if *min == Exact::one() {
                tr!("why-all-met").to_owned()
            } else {
                tr!("why-share-met", percent = format_figure(&(min * &Exact::whole(100))))
            };
            Some((text, tr!("results-of", n = met, of = of)))
        }
        (_, ConditionText::UnmetLimit { .. }) => {
            Some((tr!("why-only-deferrable").to_owned(), String::new()))
        }
        (_, ConditionText::Evidence { .. }) => {
            let day = outcome.detail.0.iter().find_map(|it| {
                let (Clause::RecordsFound(_, day) | Clause::RecordAge(day, _)) = it else {
                    return None;
                };
                Some(labels::format_day(*day))
            });
            let figure = day.unwrap_or_else(|| tr!("why-no-evidence").to_owned());
            Some((explain::describe_condition(&outcome.text), figure))
        }
        _ => None,
    }
}

fn describe_lowest(outcome: &ConditionOutcome) -> String {
    match &outcome.value {
        Some(lowest) => tr!("why-lowest", value = labels::format_rounded_down(lowest)),
        None => tr!("why-not-rated").to_owned(),
    }
}

/// Describes a limit for the lowest essential or important subject; `None` if the measure `id` is
/// anything else.
fn describe_lowest_subject(
    now: ScoredReview<'_>,
    id: &MeasureId,
    min: &Exact,
    outcome: &ConditionOutcome,
) -> Option<(String, String)> {
    let framework = now.framework;
    let measure =
        framework.pack().measures.iter().find(|it| it.id == *id && it.op == Operator::Min)?;
    let measured = &measure.filter.as_ref()?.ids;
    let is_of = |priority: Priority| {
        let mut questions = framework.questions().into_iter();
        !measured.is_empty()
            && questions.all(|it| measured.contains(&it.id) == (framework.priority(it) == priority))
    };
    let text = if is_of(Priority::Essential) {
        tr!("why-every-essential", min = format_figure(min))
    } else if is_of(Priority::Important) {
        tr!("why-every-important", min = format_figure(min))
    } else {
        return None;
    };
    Some((text, describe_lowest(outcome)))
}

fn describe_minimum(
    now: ScoredReview<'_>,
    id: &MeasureId,
    min: &Exact,
) -> Option<(String, String)> {
    let measure = now.outcome.measures.iter().find(|it| it.node.is_none() && it.measure == *id)?;
    // A figure that can only be missing or complete says no more than the tick.
    if measure.range == Some((Exact::zero(), Exact::one())) && *min == Exact::one() {
        return Some((measure.title.clone(), String::new()));
    }
    let figure = format_score(now.framework, measure).unwrap_or_default();
    Some((
        tr!("why-at-least", title = &measure.title, min = format_limit(now, measure, min)),
        figure,
    ))
}

/// Formats `limit` like the scores of `measure`, unless that would round it.
fn format_limit(now: ScoredReview<'_>, measure: &MeasureOutcome, limit: &Exact) -> String {
    let format = ScoreFormat::new(now.framework, &measure.measure, measure.range.as_ref());
    if format.rounded(limit) == *limit { format.with_unit(limit) } else { format_figure(limit) }
}

/// Describes a limit for the score of each dimension; `None` if it is for other places.
fn describe_each(now: ScoredReview<'_>, rule: &EachCondition) -> Option<(String, String)> {
    let measures = now.outcome.measures.iter().filter(|it| it.measure == rule.measure);
    let scored: Vec<&MeasureOutcome> =
        measures.map(AsRef::as_ref).filter(|it| it.value.is_some()).collect();
    let dimensions = now.framework.dimensions();
    if !scored.iter().all(|it| dimensions.iter().any(|node| it.node.as_ref() == Some(&node.id))) {
        return None;
    }
    let min = format_limit(now, scored.first()?, &rule.min);
    if rule.except == 0 {
        let lowest = format_score(now.framework, scored.iter().min_by_key(|it| &it.value)?)?;
        return Some((tr!("why-every-dimension", min = min), tr!("why-lowest", value = lowest)));
    }
    let needed = scored.len().saturating_sub(usize::try_from(rule.except).ok()?);
    let count = scored.iter().filter(|it| it.value.as_ref() >= Some(&rule.min)).count();
    let figure = if count < needed { tr!("why-only", n = count) } else { count.to_string() };
    Some((tr!("why-some-dimensions", n = needed, min = min), figure))
}

/// Returns the number of met questions among those that `condition` asks for, and the number of
/// those.
fn count_met(condition: &ConditionOutcome) -> Option<(usize, usize)> {
    condition.detail.0.iter().find_map(|it| {
        let Clause::Met { n, of } = it else { return None };
        Some((*n, *of))
    })
}

/// Counts the questions at each level, the highest first, and then those without one.
pub(super) fn count_ratings(
    now: ScoredReview<'_>,
    ranked: &[QuestionStanding<'_>],
) -> Vec<ChecklistItem> {
    let mut sorted: Vec<_> = ranked.iter().collect();
    sorted.sort_by_cached_key(|it| Reverse(it.height()));
    let mut counts: Vec<(String, Option<bool>, usize)> = Vec::new();
    for standing in sorted {
        let label = levels::level_label(now.framework, standing, standing.level());
        match counts.iter_mut().find(|(known, ..)| *known == label) {
            Some((.., count)) => *count += 1,
            None => counts.push((label, Some(!standing.is_low()), 1)),
        }
    }
    let others = now.counts();
    counts.push((tr!("why-not-rated").to_owned(), None, others.unanswered));
    counts.push((tr!("agree-not-applicable").to_owned(), None, others.not_applicable));
    let describe = |(text, is_met, count): (String, Option<bool>, usize)| {
        (count > 0).then(|| ChecklistItem { text, is_met, figure: count.to_string() })
    };
    counts.into_iter().filter_map(describe).collect()
}
