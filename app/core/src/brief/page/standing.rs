//! Tier and score, and their direction since last time.

use muster_model::snapshot::Review;
use serde::Serialize;

use super::PageSource;
use crate::{
    brief::{Brief, EarlierSource, Statement, Topic, Trend},
    setup::defaults,
    text::{i18n::tr, labels},
};

/// The overall result. Texts are empty where the framework has none such, or too few questions are
/// rated.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Standing {
    pub tier: String,
    /// The score with the highest possible one: `2.8 of 5`.
    pub score: String,
    /// The previous score: `up from 2.5`.
    pub change: String,
    /// All tiers, the lowest first.
    pub tiers: Vec<TierStep>,
}

/// A tier among the others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TierStep {
    pub name: String,
    pub is_reached: bool,
    /// Whether the previous review reached it, unless the climb from there isn't the organisation's
    /// own.
    pub was_reached: bool,
}

impl Standing {
    /// Describes the result of `brief`. `previous` names the review before it.
    pub(super) fn new(brief: &Brief, previous: &str) -> Self {
        let overall = &brief.overall;
        let earlier = brief.trend.iter().rev().nth(1).and_then(|it| it.tier.as_ref());
        let rank_before = overall.tiers.iter().position(|(name, _)| Some(name) == earlier);
        // A mark on a lower step would show a climb.
        let is_borrowed = rank_before < overall.rank
            && matches!(
                brief.on(Topic::Change).next(),
                Some(Statement::TierChange {
                    trend: Trend::Neutral(
                        EarlierSource::OtherPeople
                            | EarlierSource::BeforeJudgements
                            | EarlierSource::Review
                    ),
                    ..
                })
            );
        let tiers = overall.tiers.iter().enumerate().map(|(rank, (name, _))| TierStep {
            name: name.clone(),
            is_reached: overall.rank == Some(rank),
            was_reached: rank_before == Some(rank) && !is_borrowed,
        });
        let tiers: Vec<_> = tiers.collect();
        Self {
            tier: tiers.iter().find(|it| it.is_reached).map_or_default(|it| it.name.clone()),
            score: overall.text.clone(),
            change: match score_change(brief) {
                None => String::new(),
                Some((_, Trend::Same)) => tr!("board-score-same", last = previous),
                Some((before, Trend::Risen)) => {
                    tr!("board-score-up", before = before)
                }
                Some((before, Trend::Fallen)) => {
                    tr!("board-score-down", before = before)
                }
                Some((before, Trend::Neutral(source))) => match source {
                    EarlierSource::Import => tr!("board-was-imported", value = before),
                    EarlierSource::OtherQuestions => {
                        tr!("board-was-other-questions", value = before)
                    }
                    EarlierSource::OtherPeople => tr!("board-was-other-people", value = before),
                    EarlierSource::BeforeJudgements => {
                        tr!("board-was-before-judgements", value = before, last = previous)
                    }
                    EarlierSource::Review => tr!("board-was-in", value = before, last = previous),
                },
            },
            tiers,
        }
    }

    /// Returns the score with its change: `2.8 of 5, up from 2.5`.
    pub fn describe_score(&self) -> String {
        labels::join_filled(&[&self.score, &self.change], ", ")
    }
}

fn score_change(brief: &Brief) -> Option<(&str, Trend)> {
    let Statement::ScoreChange { before, trend, .. } = brief.on(Topic::Change).next_back()? else {
        return None;
    };
    Some((before, *trend))
}

/// Returns the framework's headline. It has a direction only if the tier has moved, comparing like
/// with like. `month` is that of an earlier rating, which would otherwise read as today's news.
pub(super) fn state_headline(source: &PageSource<'_>, month: Option<&str>) -> String {
    let brief = source.brief;
    let as_of = |headline: String| match month {
        Some(month) => tr!("board-as-of", headline = headline, month = month),
        None => headline,
    };
    let mut headline = brief.headline.clone();
    let Statement::Headline { result, .. } = &mut headline else {
        return as_of(headline.to_string());
    };
    let change = match brief.on(Topic::Change).next() {
        Some(Statement::TierChange { before, trend, .. }) => Some((before, *trend)),
        Some(_) | None => None,
    };
    // Muster knows the subject of the default framework's sentence, so it can change the verb.
    let is_default = source.framework.pack().id.as_str() == defaults::FRAMEWORK;
    let tiers = &brief.overall.tiers;
    let tier = brief.overall.rank.and_then(|it| tiers.get(it)).filter(|_| is_default);
    let tier = tier.map(|(name, _)| name);
    let rated = match tier.zip(month) {
        Some((tier, month)) => tr!("board-was-rated", tier = tier, month = month),
        None => as_of(result.clone()),
    };
    *result = match (tier.filter(|_| month.is_none()), change) {
        (Some(tier), Some((_, Trend::Risen))) => tr!("board-improved-to", tier = tier),
        (Some(tier), Some((_, Trend::Fallen))) => tr!("board-fell-to", tier = tier),
        (Some(tier), None) if had_tier(source, tier) => tr!("board-still", tier = tier),
        (None, Some((before, Trend::Risen))) => {
            tr!("board-up-from", headline = rated, tier = before)
        }
        (None, Some((before, Trend::Fallen))) => {
            tr!("board-down-from", headline = rated, tier = before)
        }
        (_, Some((_, Trend::Same | Trend::Neutral(_))) | None) => rated,
    };
    headline.to_string()
}

/// Returns whether the previous review stated `tier`. No reader has seen the tier of an imported
/// file.
fn had_tier(source: &PageSource<'_>, tier: &str) -> bool {
    let [.., before, _] = source.brief.trend.as_slice() else { return false };
    let is_imported =
        source.workspace.compared_review(source.review).is_some_and(Review::is_imported);
    before.tier.as_deref() == Some(tier) && !is_imported
}
