//! The checks of a series.
//!
//! A check is stored once: with the review in which it was made, or after which. Reviews have an
//! order, so a retest replaces its predecessor without a clock.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{MemberId, NodeId, OptionId, ReviewId},
    time::Date,
};
use muster_scoring::{
    answer::{
        evidence::{Evidence, FileRef},
        judgement::Check,
    },
    framework::Framework,
};
use serde::{Deserialize, Serialize};

/// Stands for the review of checks that precede all reviews, because theirs wasn't copied into this
/// workspace.
pub const BEFORE_ALL_REVIEWS: ReviewId = ReviewId::from_bytes([0; 16]);

/// The place of a check relative to its review, the earliest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CheckStage {
    /// Format 3 copied it from the previous review.
    Before,
    During,
    After,
}

/// The result of a check, which also tells it from other checks of its question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckOutcome {
    pub level: OptionId,
    pub date: Date,
    pub seen: String,
}

impl From<&Check> for CheckOutcome {
    fn from(check: &Check) -> Self {
        Self { level: check.level.clone(), date: check.date, seen: check.seen.clone() }
    }
}

/// A check with its place in the series.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeriesCheck {
    pub check: Check,
    pub review: ReviewId,
    pub stage: CheckStage,
}

/// The latest check of each question that has one.
pub type LatestChecks = BTreeMap<NodeId, SeriesCheck>;

/// All checks in a dossier.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoredChecks {
    /// The checks that were recorded concurrently in each place. An empty list withdraws the check
    /// before it.
    pub(crate) places: BTreeMap<(ReviewId, CheckStage), BTreeMap<NodeId, Vec<Check>>>,
    /// Reviews into which format 3 copied all earlier checks that still counted.
    pub(crate) complete_copies: BTreeSet<ReviewId>,
}

impl StoredChecks {
    /// Returns the latest checks; of concurrent ones, the lowest. `ordinal` gives the position of a
    /// review, or `None` to leave out a place.
    pub(crate) fn latest(
        &self,
        framework: &Framework,
        ordinal: impl Fn(ReviewId, CheckStage) -> Option<usize>,
    ) -> LatestChecks {
        let ordinal = |review, stage| {
            if review == BEFORE_ALL_REVIEWS {
                Some(0)
            } else {
                ordinal(review, stage).map(|it| it + 1)
            }
        };
        let first =
            self.complete_copies.iter().filter_map(|it| ordinal(*it, CheckStage::Before)).max();
        let mut places = Vec::from_iter(&self.places);
        places.retain(|((review, stage), _)| ordinal(*review, *stage) >= first.or(Some(0)));
        places.sort_by_key(|((review, stage), _)| (ordinal(*review, *stage), *stage));
        let mut latest = LatestChecks::new();
        for (&(review, stage), questions) in places {
            for (question, rivals) in questions {
                match lowest_check(framework, question, rivals).cloned() {
                    Some(check) => {
                        latest.insert(question.clone(), SeriesCheck { check, review, stage })
                    }
                    None => latest.remove(question),
                };
            }
        }
        latest
    }

    /// Returns the files that are attached to any of the checks, each with the author of its check.
    pub fn files(&self) -> impl Iterator<Item = (MemberId, FileRef)> {
        self.places.values().flat_map(BTreeMap::values).flatten().flat_map(|check| {
            check.evidence.iter().filter_map(Evidence::file_ref).map(|file| (check.by, file))
        })
    }
}

/// Returns the one of `checks` with the lowest level. Levels that `question` doesn't have are
/// ignored.
pub(crate) fn lowest_check<'a>(
    framework: &Framework,
    question: &NodeId,
    checks: impl IntoIterator<Item = &'a Check>,
) -> Option<&'a Check> {
    let scale = framework.scale_of(framework.node(question)?)?;
    let valid = checks.into_iter().filter(|it| scale.level_number(&it.level).is_some());
    valid.min_by_key(|it| scale.level_number(&it.level))
}
