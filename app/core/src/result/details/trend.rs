//! Points of the trend chart: the overall result of each review of an assessment.

use muster_model::snapshot::{Review, Workspace};
use muster_scoring::framework::{Framework, RulePlace};

use crate::{
    charts::trend::TrendReview,
    result::brief,
    text::{i18n::tr, labels},
};

/// Maximum number of reviews drawn. Older ones are left out.
const MAX_POINTS: usize = 8;

/// Returns a point for each review of the assessment up to `review`, the earliest first, including reviews with earlier
/// versions of the framework. Empty if there is only one result.
pub fn trend_points(workspace: &Workspace, review: &Review) -> Vec<TrendReview> {
    let mut all = workspace.review_series(review);
    all.retain(|it| it.has_complete_result() && workspace.reading(it).is_ok());
    let points: Vec<TrendReview> = all
        .iter()
        .skip(all.len().saturating_sub(MAX_POINTS))
        .filter_map(|it| trend_point(workspace, it))
        .collect();
    if points.len() < 2 { Vec::new() } else { points }
}

fn trend_point(workspace: &Workspace, review: &Review) -> Option<TrendReview> {
    let (framework, result) = (workspace.framework_of(review)?, workspace.past_result(review)?);
    let share =
        result.score.as_ref().and_then(|it| labels::share_of_range(&it.1, result.range.as_ref()));
    let tier_position = result.tier.as_ref().and_then(|it| tier_share(framework, it.rank));
    let tier = result.tier.as_ref().and_then(|it| labels::tier_name(framework, &it.id));
    let figure = brief::format_past_score(framework, &result);
    let words = figure.as_deref().into_iter().chain(tier).collect::<Vec<_>>().join(" · ");
    let words = if words.is_empty() { tr!("results-no-result").to_owned() } else { words };
    Some(TrendReview { title: result.title, share: share.or(tier_position), value_label: words })
}

/// Returns the position of the tier among all, 0 to 1, for frameworks without an overall figure.
fn tier_share(framework: &Framework, rank: usize) -> Option<f32> {
    let ladder = framework.pack().ladders.iter().find(|it| it.at == RulePlace::Root)?;
    let last = u16::try_from(ladder.rungs.len().checked_sub(1)?).ok().filter(|it| *it > 0)?;
    Some(f32::from(u16::try_from(rank).ok()?) / f32::from(last))
}
