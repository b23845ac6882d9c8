//! The comparison with earlier reviews that is stored with a signature.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{MeasureId, NodeId},
    time::Date,
};
use muster_scoring::score::Tier;
use serde::{Deserialize, Serialize};

/// A review's comparison with those before it. It names no respondent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Retrospect {
    /// The [`inputs_hash`](crate::snapshot::ReviewContent::inputs_hash) of the result that is
    /// compared, and from version 2 on a slash and that number.
    pub about: String,
    /// Reviews before the previous one, oldest first.
    pub older: Vec<PastResult>,
    pub previous: PastResult,
    /// The main score of each dimension and group in the previous review.
    pub scores: BTreeMap<NodeId, (MeasureId, Option<Exact>)>,
    /// Its answers to featured questions that take a number.
    pub figures: BTreeMap<NodeId, Exact>,
    pub causes: Causes,
    /// For each dimension and group in which questions have lost their ratings: the levels that the
    /// others seem to have gained by that, in all. Empty if 0.4.0 stored the comparison.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub lifts_by_silence: BTreeMap<NodeId, Exact>,
    /// Whether the previous review used another edition of the framework.
    pub has_other_edition: bool,
    /// Number of people who answered in the previous review; 0 if that is unknown.
    pub people: usize,
    /// Whether the previous review is a copy from another workspace, and this one isn't.
    pub follows_copy: bool,
    /// Set if the previous review was imported from a table.
    pub imported: Option<ImportedScores>,
}

/// The parts of a framework that an imported table has scores for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImportedScores {
    Questions,
    Groups,
}

/// The overall result of a review. Tier and score are `None` if too few questions were rated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastResult {
    pub title: String,
    pub day: Date,
    pub tier: Option<Tier>,
    pub score: Option<(MeasureId, Exact)>,
    /// Lowest and highest possible score, which may depend on the questions that were asked.
    pub range: Option<(Exact, Exact)>,
}

/// Cause of a difference, in the order in which they are applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// Other questions were asked, answered or applicable, or the framework has another edition.
    Questions,
    /// Evidence was added or has aged.
    Evidence,
    /// Other people answered.
    People,
    /// The same people answered differently, and any new decision follows them.
    Answers,
    /// A check found another level than the previous check.
    Recheck,
    /// Other decisions, first checks, checks that no longer count, and numbers that a facilitator
    /// entered.
    Judgement,
    /// One of the reviews was imported, so that nothing is known of its people.
    Source,
    /// One of the reviews was signed with figures that today's rules don't give, or another edition
    /// has other tiers.
    Rules,
    /// Causes that aren't progress, taken together.
    Other,
}

impl Cause {
    /// Returns whether it shows that the organisation itself changed, for better or worse.
    pub fn is_progress(self) -> bool {
        matches!(self, Self::Answers | Self::Recheck)
    }
}

/// A question whose rating one or more causes moved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MovedQuestion {
    /// Number of its level before; a fraction if it was between two.
    pub before: Exact,
    pub after: Exact,
    /// Levels that each cause added. None is zero.
    pub parts: BTreeMap<Cause, Exact>,
}

/// The difference between two results, split by cause.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Causes {
    /// Each cause that moved the tier, the score or a rating, with what it added to the overall
    /// score. That is zero unless both results have such a score.
    pub parts: BTreeMap<Cause, Exact>,
    /// The causes that moved the tier.
    pub of_tier: BTreeSet<Cause>,
    /// By their ids in the later framework.
    pub questions: BTreeMap<NodeId, MovedQuestion>,
    /// Number of questions that are rated both times.
    pub compared: usize,
    /// Number of people who answered one of those in only one of the reviews.
    pub other_people: usize,
}
