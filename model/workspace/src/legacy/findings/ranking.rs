//! The order and severity that format 3 gave to gaps.
//!
//! It didn't store the findings that it suggested, so these rules decide which findings its reviews
//! have. They never change.

use std::{cmp::Reverse, collections::BTreeMap};

use muster_base::exact::Exact;
use muster_scoring::{advice::QuestionStanding, answer::judgement::Severity, framework::Framework};

use crate::snapshot::Review;

/// Puts failed essentials first, and then the questions of earlier maturity levels. The others go
/// by distance to their goal, by weight, by the lowest answer, by the weakest dimension, and as in
/// the framework.
pub(super) fn sort(framework: &Framework, standings: &mut [QuestionStanding<'_>]) {
    let positions: BTreeMap<_, usize> =
        framework.questions().into_iter().map(|it| &it.id).zip(0..).collect();
    standings.sort_by_cached_key(|standing| {
        let question = standing.question;
        let (reached, _) = standing.position();
        let weight = question.points.as_ref().or(question.weight.as_ref());
        let score = standing.dimension.score.as_ref().zip(standing.dimension.range.as_ref());
        (
            Reverse(standing.is_urgent()),
            standing.distance() == 0,
            question.level,
            standing.is_urgent().then_some(reached),
            Reverse(standing.distance()),
            Reverse(weight.cloned().unwrap_or_else(Exact::one)),
            standing.height(),
            score.and_then(|(it, (low, high))| (it - low).checked_div(&(high - low))),
            positions.get(&question.id).copied(),
        )
    });
}

impl Review {
    /// Returns the severity that format 3 suggested. Only a failed essential or check was more than
    /// medium.
    pub(super) fn suggested_severity(&self, standing: &QuestionStanding<'_>) -> Severity {
        let (reached, _) = standing.position();
        let severity = match (standing.is_urgent(), reached, standing.distance()) {
            (true, 0, _) => Severity::Critical,
            (true, _, _) | (false, 0, 1..) | (false, _, 2..) => Severity::High,
            (false, _, 1) => Severity::Medium,
            (false, _, 0) => Severity::Low,
        };
        if self.needs_finding(standing) { severity } else { severity.min(Severity::Medium) }
    }

    /// Returns whether the question is a failed essential, or failed a check.
    pub(super) fn needs_finding(&self, standing: &QuestionStanding<'_>) -> bool {
        standing.is_urgent() || self.fails_check(standing)
    }

    /// Returns whether the rating is that of a check, and falls short.
    pub(super) fn fails_check(&self, standing: &QuestionStanding<'_>) -> bool {
        standing.falls_short() && self.check_of(&standing.question.id).is_some()
    }
}
