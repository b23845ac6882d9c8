//! Succession of reviews and assessments. Assessments with the same title and scope form a series
//! if their frameworks are versions of one framework.
//!
//! Moving to another version creates a new assessment and leaves the earlier one as it is, with its
//! reviews and its pack. In the next review, respondents are offered their previous answers, which
//! count once they are confirmed.

use std::collections::BTreeSet;

use muster_base::{
    ids::{AssessmentId, MemberId, NodeId},
    time::Date,
};
use muster_scoring::answer::Answer;

use super::{Phase, Review, Workspace};
use crate::{
    content::action::{FollowUpKey, FollowUpValue, ReviewInterval},
    control::Assessment,
    editions::{self, QuestionChange},
};

/// Answer of a member in the previous review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PreviousAnswer {
    /// The answer in a form that fits the current question.
    pub answer: Answer,
    /// Change of the question since then; [`QuestionChange::Same`] within one version.
    pub change: QuestionChange,
}

/// Due date of the next review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub struct NextReview {
    /// The day.
    pub due: Date,
    /// Days until then; negative once it has passed.
    pub days: i64,
}

impl Workspace {
    /// Returns `review` and all earlier reviews of its series, oldest first.
    pub fn review_series<'a>(&'a self, review: &'a Review) -> Vec<&'a Review> {
        let mut series = vec![review];
        let mut earliest = review;
        while let Some(before) = self.review_before(earliest) {
            series.push(before);
            earliest = before;
        }
        series.reverse();
        series
    }

    /// Returns the interval between the reviews of `assessment`.
    pub fn review_interval(&self, assessment: AssessmentId) -> ReviewInterval {
        match self.plans.get(&assessment).and_then(|it| it.follow_ups.get(&FollowUpKey::Interval)) {
            Some(FollowUpValue::Interval(it)) => *it,
            Some(_) | None => ReviewInterval::default(),
        }
    }

    /// Returns the due date of the review after `review`; `None` if `review` is still open or the
    /// next one exists already.
    pub fn next_review(&self, review: &Review, today: Date) -> Option<NextReview> {
        let assessment = self.assessments.get(&review.assessment)?;
        let follows = |later: &Review| {
            let other = self.assessments.get(&later.assessment);
            later.ordinal > review.ordinal
                && other.is_some_and(|it| self.is_same_series(assessment, it))
        };
        if review.phase() == Phase::Collecting || self.reviews.values().any(|it| follows(it)) {
            return None;
        }
        let due =
            review.as_of.plus_months(self.review_interval(review.assessment).months().into())?;
        Some(NextReview {
            due,
            days: due.days_since_epoch().saturating_sub(today.days_since_epoch()),
        })
    }

    /// Returns whether two assessments are in the same series.
    pub fn is_same_series(&self, one: &Assessment, other: &Assessment) -> bool {
        let has_same_subject = one.title == other.title && one.scope == other.scope;
        let frameworks = || {
            // In a fixed order, so that the result doesn't depend on the order of the arguments.
            let first = one.framework.min(other.framework);
            let last = one.framework.max(other.framework);
            self.frameworks.get(&first).zip(self.frameworks.get(&last))
        };
        one.id == other.id
            || (has_same_subject
                && frameworks().is_some_and(|(first, last)| editions::is_version_of(first, last)))
    }

    /// Returns the previous review of the series.
    pub fn review_before(&self, review: &Review) -> Option<&Review> {
        let assessment = self.assessments.get(&review.assessment)?;
        let is_earlier = |earlier: &&Review| {
            let other = self.assessments.get(&earlier.assessment);
            // A review that two facilitators started separately isn't its own predecessor.
            let is_duplicate = earlier.phase() == Phase::Collecting
                && self.repeats(review, earlier.assessment, &earlier.title);
            earlier.ordinal < review.ordinal
                && !is_duplicate
                && other.is_some_and(|it| self.is_same_series(assessment, it))
        };
        self.reviews.values().map(AsRef::as_ref).filter(is_earlier).max_by_key(|it| it.ordinal)
    }

    /// Returns the latest assessment of the series: the one that was created or reviewed last.
    pub fn latest_in_series<'a>(&'a self, assessment: &'a Assessment) -> &'a Assessment {
        let last_used = |candidate: &Assessment| {
            let reviews = self.reviews.values().filter(|review| review.assessment == candidate.id);
            let last = reviews.max_by_key(|it| it.ordinal);
            let opened =
                last.map_or(candidate.created, |review| review.opened.max(candidate.created));
            // If the times are equal, an assessment without a review counts as the newer one.
            (opened, last.is_none(), last.map(|it| it.ordinal), candidate.id)
        };
        let series = self.assessments.values().filter(|it| self.is_same_series(assessment, it));
        series.max_by_key(|it| last_used(it)).unwrap_or(assessment)
    }

    /// Returns the latest assessment of each series.
    pub fn latest_assessments(&self) -> Vec<&Assessment> {
        let all = self.assessments.values();
        all.filter(|it| self.latest_in_series(it).id == it.id).collect()
    }

    /// Returns the last review of the series of `assessment`.
    pub fn last_review(&self, assessment: &Assessment) -> Option<&Review> {
        let is_in_series = |review: &&Review| {
            let other = self.assessments.get(&review.assessment);
            other.is_some_and(|it| self.is_same_series(assessment, it))
        };
        self.reviews.values().map(AsRef::as_ref).filter(is_in_series).max_by_key(|it| it.ordinal)
    }

    /// Returns the assessment that replaces `assessment`, if it was moved to another version of its
    /// framework.
    pub fn successor<'a>(&'a self, assessment: &'a Assessment) -> Option<&'a Assessment> {
        let latest = self.latest_in_series(assessment);
        (latest.id != assessment.id).then_some(latest)
    }

    /// Returns the answer of `member` to `question` in the previous review, if it fits the current
    /// question. While that review is secret, members get only their own. An imported review gives
    /// none: its levels were converted, not chosen.
    pub fn previous_answer(
        &self,
        review: &Review,
        member: MemberId,
        question: &NodeId,
    ) -> Option<PreviousAnswer> {
        let before = self
            .review_before(review)
            .filter(|it| !it.is_imported() && self.may_pass_on(it, member))?;
        let lane = before.lanes.get(&member)?;
        let answer_to = |it: &NodeId| lane.counted.get(it)?.now.answer.as_deref().cloned();
        let version =
            |review: &Review| self.assessments.get(&review.assessment).map(|it| it.framework);
        if version(before) == version(review) {
            let answer = answer_to(question)?;
            return Some(PreviousAnswer { answer, change: QuestionChange::Same });
        }
        let old = self.framework_of(before)?;
        let new = self.framework_of(review)?;
        let found = editions::find_match(old, new, question);
        let answers: Vec<(&NodeId, Answer)> =
            found.before.iter().filter_map(|it| Some((it, answer_to(it)?))).collect();
        let answer = editions::carry_answer(new, &found, &answers).ok()?.clone();
        Some(PreviousAnswer { answer, change: found.change })
    }
}

/// Assignments, migrated to another version.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MigratedAssignments {
    /// Assignments that remain.
    pub assigned: BTreeSet<(MemberId, NodeId)>,
    /// Assignments whose questions no longer exist.
    pub gone: Vec<(MemberId, NodeId)>,
}
