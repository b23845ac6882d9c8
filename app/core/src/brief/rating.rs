//! The headline of a brief and its change, shortened for the cells of a table.

use muster_model::snapshot::{Phase, Review, Workspace};
use serde::Serialize;

use super::{Brief, ScoredReview, Statement, Topic, Trend, headline, recalculation};
use crate::text::i18n::tr;

/// A result in a few words. Texts are empty where there is nothing to say.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ShortRating {
    /// The tier, or the framework's own sentence if that doesn't state one.
    pub result: String,
    pub is_tier: bool,
    /// The overall score beside a tier.
    pub score: String,
    pub is_estimate: bool,
    /// The tier and score that this version calculates, if the signed ones differ.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub recalculated: String,
    /// The change of tier since the previous review.
    pub change: String,
    /// The change of the score, with its sign; empty unless it compares like with like.
    pub difference: String,
}

impl ShortRating {
    /// Shortens `brief`, which is that of `review`. Returns `None` if its headline states no
    /// result.
    pub fn new(workspace: &Workspace, review: &Review, brief: &Brief) -> Option<Self> {
        let ScoredReview { framework, outcome, .. } = ScoredReview::new(workspace, review)?;
        let Statement::Headline { result, is_estimate, .. } = &brief.headline else { return None };
        let (now, earlier) = brief.trend.split_last()?;
        let tier = now.tier.as_ref().filter(|_| framework.has_tier_headline());
        let mut rating = Self {
            result: tier.unwrap_or(result).clone(),
            is_tier: tier.is_some(),
            is_estimate: *is_estimate,
            recalculated: recalculation::describe_briefly(framework, review).unwrap_or_default(),
            ..Self::default()
        };
        if rating.is_tier && now.value.is_some() {
            rating.score.clone_from(&now.figure);
        }
        let Some(before) = earlier.last() else {
            return Some(Self { change: tr!("home-first-review").to_owned(), ..rating });
        };
        if rating.is_tier && before.tier == now.tier {
            tr!("home-same-tier").clone_into(&mut rating.change);
        }
        let has_no_direction =
            |it: &Statement| matches!(it, Statement::ScoreChange { trend: Trend::Neutral(_), .. });
        if !brief.on(Topic::Change).any(has_no_direction)
            && let (Some(old), Some(new), Some(format)) =
                (&before.value, &now.value, headline::overall_format(framework, outcome))
        {
            rating.difference = format.change(old, new);
        }
        for statement in brief.on(Topic::Change) {
            if let Statement::TierChange { before, trend, .. } = statement {
                rating.change = match trend {
                    Trend::Risen => tr!("home-tier-up", tier = before),
                    Trend::Fallen => tr!("home-tier-down", tier = before),
                    Trend::Same | Trend::Neutral(_) => {
                        tr!("home-tier-before", tier = before)
                    }
                };
            }
        }
        Some(rating)
    }
}

/// Returns the tier that the headline of `review` states, once collecting has ended.
pub fn settled_tier<'a>(workspace: &'a Workspace, review: &'a Review) -> Option<&'a str> {
    let now = ScoredReview::new(workspace, review.shareable().ok()?)?;
    let tier = now.outcome.tier.as_ref()?;
    let is_settled = review.phase() != Phase::Collecting && !review.sealed;
    (is_settled && now.framework.has_tier_headline() && headline::has_result(now))
        .then_some(&tier.name)
}
