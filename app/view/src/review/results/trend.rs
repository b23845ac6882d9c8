//! Points of the trend chart: the overall result of each review of an assessment.

use muster_model::{
    framework::Framework,
    scoring::{Exact, MeasureOutcome, ReviewOutcome},
    workspace::{Review, Workspace},
};

use crate::{
    charts::trend::TrendReview,
    review::brief,
    text::{i18n::tr, labels},
};

/// Maximum number of reviews drawn. Older ones are left out.
const MAX_POINTS: usize = 8;

/// Returns a point for each review of the assessment up to `review`, the earliest first, including reviews with earlier
/// versions of the framework. Empty if there is only one result.
pub fn trend_points(workspace: &Workspace, review: &Review) -> Vec<TrendReview> {
    let mut all = workspace.review_series(review);
    all.retain(|it| !it.sealed && workspace.reading(it).is_ok());
    let points: Vec<TrendReview> = all
        .iter()
        .skip(all.len().saturating_sub(MAX_POINTS))
        .filter_map(|it| {
            Some(trend_point(&it.title, workspace.framework_of(it)?, it.result.as_ref()?))
        })
        .collect();
    if points.len() < 2 { Vec::new() } else { points }
}

fn trend_point(title: &str, framework: &Framework, outcome: &ReviewOutcome) -> TrendReview {
    let tier = outcome.tier.as_ref().map(|it| it.name.clone());
    let figure = overall_figure(outcome);
    let share =
        figure.and_then(|(it, range)| labels::share_of_range(it.value.as_ref()?, Some(range)));
    let tier_position = outcome.tier.as_ref().and_then(|it| tier_share(outcome, it.rank));
    let parts =
        figure.and_then(|(it, _)| brief::format_score(framework, it)).into_iter().chain(tier);
    let words = parts.collect::<Vec<_>>().join(" · ");
    let words = if words.is_empty() { tr!("results-no-result").to_owned() } else { words };
    TrendReview { title: title.to_owned(), share: share.or(tier_position), value_label: words }
}

/// Returns the overall figure with the ends of its scale, if all dimensions have the same scale.
fn overall_figure(outcome: &ReviewOutcome) -> Option<(&MeasureOutcome, &(Exact, Exact))> {
    let mut ranges = outcome.dimensions.iter().map(|it| it.range.as_ref());
    let range = ranges.next()??;
    if ranges.any(|it| it != Some(range)) {
        return None;
    }
    let overall = outcome.measures.iter().find(|it| it.node.is_none() && it.value.is_some())?;
    let value = overall.value.as_ref()?;
    (range.0 <= *value && *value <= range.1).then_some((overall.as_ref(), range))
}

/// Returns the position of the tier among all, 0 to 1, for frameworks without an overall figure.
fn tier_share(outcome: &ReviewOutcome, rank: usize) -> Option<f32> {
    let ladder = outcome.ladders.iter().find(|it| it.node.is_none())?;
    let last = u16::try_from(ladder.rungs.len().checked_sub(1)?).ok().filter(|it| *it > 0)?;
    Some(f32::from(u16::try_from(rank).ok()?) / f32::from(last))
}
