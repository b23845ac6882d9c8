//! Tier and score, and their direction since last time.

use serde::Serialize;

use crate::{
    brief::{Brief, EarlierSource, Statement, Trend},
    text::{i18n::tr, labels},
};

/// The overall result. Texts are empty where the framework has none such, or too few questions are rated.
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
    /// Whether the previous review reached it.
    pub was_reached: bool,
}

impl Standing {
    /// Describes the result of `brief`. `previous` names the review before it.
    pub(super) fn new(brief: &Brief, previous: &str) -> Self {
        let overall = &brief.overall;
        let earlier = brief.trend.iter().rev().nth(1).and_then(|it| it.tier.as_ref());
        let tiers = overall.tiers.iter().enumerate().map(|(rank, (name, _))| TierStep {
            name: name.clone(),
            is_reached: overall.rank == Some(rank),
            was_reached: earlier == Some(name),
        });
        let tiers: Vec<_> = tiers.collect();
        Self {
            tier: tiers
                .iter()
                .find(|it| it.is_reached)
                .map(|it| it.name.clone())
                .unwrap_or_default(),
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
    let Statement::ScoreChange { before, trend, .. } = brief.change.last()? else { return None };
    Some((before, *trend))
}

/// Returns the framework's headline. Only progress or a real decline gives it a verb.
pub(super) fn state_headline(brief: &Brief) -> String {
    let mut headline = brief.headline.clone();
    let Statement::Headline { result, .. } = &mut headline else { return headline.to_string() };
    let overall = &brief.overall;
    let tier = overall
        .rank
        .and_then(|it| overall.tiers.get(it))
        .filter(|_| !overall.is_in_headline)
        .map(|(name, _)| name);
    let (before, trend) = match brief.change.first() {
        Some(Statement::TierChange { before, trend, .. }) => (before.as_str(), *trend),
        Some(_) | None => ("", Trend::Same),
    };
    let has_improved = trend == Trend::Risen
        || (trend == Trend::Same && matches!(score_change(brief), Some((_, Trend::Risen))));
    *result = match (tier, trend) {
        (Some(tier), Trend::Fallen) => tr!("board-fell-to", tier = tier),
        (_, Trend::Fallen) => {
            tr!("board-down-from", headline = result.as_str(), tier = before)
        }
        _ if !has_improved => result.clone(),
        (Some(tier), Trend::Same) if overall.rank == Some(0) => {
            tr!("board-improved-still", tier = tier)
        }
        (Some(tier), Trend::Same) => tr!("board-improved-within", tier = tier),
        (Some(tier), _) => tr!("board-improved-to", tier = tier),
        (None, _) => tr!("board-improved", headline = result.as_str()),
    };
    headline.to_string()
}
