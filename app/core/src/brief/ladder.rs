//! The tiers of a result: their limits, and the conditions that the next one lacks.

use muster_base::exact::Exact;
use muster_scoring::{
    framework::Framework,
    score::{
        ConditionOutcome, LadderOutcome, RungOutcome,
        explanation::{Clause, ConditionText, FigureBound},
    },
};

use super::ScoredReview;

/// Returns the name of the tier with `rank`, and the overall score that it needs.
pub(super) fn score_limit(now: ScoredReview<'_>, rank: usize) -> Option<(String, Exact)> {
    let rung = main_ladder(now)?.rungs.get(rank)?;
    let overall = now.outcome.overall()?;
    rung.conditions.iter().find_map(|it| {
        let ConditionText::Figure { title, min: Some(FigureBound::Number(min)), .. } = &it.text
        else {
            return None;
        };
        (*title == overall.title).then(|| (rung.name.clone(), min.clone()))
    })
}

/// Returns whether the next tier is held back by a single condition.
pub(super) fn lacks_one_condition(now: ScoredReview<'_>) -> bool {
    main_ladder(now).and_then(next_rung).is_some_and(|it| unmet(it).count() == 1)
}

/// Returns the name of the next tier if the score would make a reader expect it: it lacks only
/// evidence or essentials, or has its overall score and is held back by single dimensions.
pub(super) fn expected_tier(now: ScoredReview<'_>) -> Option<&str> {
    let next = next_rung(main_ladder(now)?)?;
    // A condition that can't be judged yet holds nothing back.
    let judged = || next.conditions.iter().filter(|it| it.holds.is_some());
    let has_score = judged().any(|it| matches!(it.text, ConditionText::Figure { .. }));
    let is_score_enough = judged().filter(|it| it.holds == Some(false)).all(|it| {
        matches!(it.text, ConditionText::Evidence { .. } | ConditionText::Essentials(_))
            || (has_score && !places_below(it).is_empty())
    });
    (next.holds == Some(false) && is_score_enough).then_some(&next.name)
}

pub(super) fn main_ladder(now: ScoredReview<'_>) -> Option<&LadderOutcome> {
    now.outcome.ladders.iter().find(|it| it.node.is_none())
}

fn next_rung(ladder: &LadderOutcome) -> Option<&RungOutcome> {
    ladder.rungs.iter().find(|it| Some(&it.id) == ladder.stopped_by.as_ref())
}

fn unmet(rung: &RungOutcome) -> impl Iterator<Item = &ConditionOutcome> {
    rung.conditions.iter().filter(|it| it.holds != Some(true))
}

/// Returns the short titles of the dimensions or groups that are below the limit of a condition.
pub(super) fn titles_below<'a>(
    framework: &'a Framework,
    condition: &'a ConditionOutcome,
) -> Vec<&'a str> {
    let nodes = framework.nodes();
    let title = |place: &'a str| {
        let node = nodes.iter().find(|it| it.reference == place || it.id.as_str() == place);
        node.map_or(place, |it| framework.short_title(it))
    };
    places_below(condition).into_iter().map(title).collect()
}

/// Returns the same as scoring names them, which may be by reference.
fn places_below(condition: &ConditionOutcome) -> Vec<&str> {
    let lists =
        condition.detail.0.iter().filter_map(|it| {
            if let Clause::Below { places, .. } = it { Some(places) } else { None }
        });
    lists.flatten().map(|(place, _)| place.as_str()).collect()
}
