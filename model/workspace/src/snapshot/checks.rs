//! The checks of a review, and the questions that deserve one. [`rating`](super::rating) decides
//! which checks count.

use std::sync::Arc;

use muster_base::ids::{AssessmentId, MemberId, NodeId, ReviewId};
use muster_scoring::{
    advice::{self, QuestionStanding},
    answer::{Answer, AnswerBasis, judgement::Check},
    framework::Framework,
};
use serde::Serialize;

use super::{Phase, Review, Workspace};
use crate::content::check::{CheckLog, CheckPlace};

/// Maximum number of suggestions: about a day's work.
const MAX_SUGGESTED: usize = 10;

/// Reason to check a question, the weightiest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckReason {
    /// A respondent reports a test that found less than the rating.
    OutvotedTest,
    /// An answer has changed since its check.
    AnswerChanged,
    /// It is essential, and claimed to be in place.
    EssentialClaimed,
    /// The tier depends on it.
    DecidesTier,
}

impl Workspace {
    /// Returns the checks in the plan of `assessment`, whether or not a review has counted them
    /// yet.
    pub fn check_log(&self, assessment: AssessmentId) -> Arc<CheckLog> {
        if let Some(log) = self.reports.shown.as_ref().and_then(|it| it.checks.as_ref()) {
            return Arc::clone(log);
        }
        let framework =
            self.assessments.get(&assessment).and_then(|it| self.frameworks.get(&it.framework));
        let Some((plan, framework)) = self.plans.get(&assessment).zip(framework) else {
            return Arc::default();
        };
        Arc::new(plan.checks.log(framework, |it| self.ordinal_of(it.review)))
    }

    /// Returns the place of a check that is made while `review` is shown, and the assessment that
    /// stores it. It counts in `review`; if that is finished, in the next one that isn't.
    pub fn place_for_check(&self, review: &Review) -> (AssessmentId, CheckPlace) {
        let review =
            if review.phase() == Phase::Finished { self.newest_review(review) } else { review };
        if review.phase() == Phase::Finished {
            (self.planned_in(review), CheckPlace::after(review.id))
        } else {
            (review.assessment, CheckPlace::during(review.id))
        }
    }

    /// Returns the position of a review, also of one that was removed.
    pub fn ordinal_of(&self, review: ReviewId) -> Option<usize> {
        let removed = self.removed_reviews.get(&review).map(|it| it.ordinal);
        let dropped = self.reports.dropped_reviews.get(&review).copied();
        self.reviews.get(&review).map(|it| it.ordinal).or(removed).or(dropped)
    }
}

impl Review {
    /// Returns whether anything was answered, imported, decided or checked in this review.
    pub(crate) fn has_own_ratings(&self) -> bool {
        if self.is_unread() {
            return self.summary.as_ref().is_some_and(|it| it.has_own_ratings);
        }
        self.inputs.as_ref().is_some_and(|inputs| {
            !inputs.answers.is_empty()
                || !inputs.imported.groups.is_empty()
                || !self.dossier.decided.is_empty()
                || inputs.checks.keys().any(|id| self.has_new_check(id))
        })
    }

    /// Returns whether `question` was checked in this review.
    pub fn has_new_check(&self, question: &NodeId) -> bool {
        self.check_of(question).is_some() && self.earlier_check(question).is_none()
    }

    /// Returns the check of `question`, if one counts.
    pub fn check_of(&self, question: &NodeId) -> Option<&Check> {
        self.inputs.as_ref()?.checks.get(question)
    }

    /// Returns the rated questions, the worst gap first.
    pub fn ranked_questions<'a>(&'a self, framework: &'a Framework) -> Vec<QuestionStanding<'a>> {
        let scored = self.inputs.as_ref().zip(self.result.as_ref());
        scored
            .map_or_default(|(inputs, outcome)| advice::rank_questions(framework, inputs, outcome))
    }

    /// Returns the questions that most deserve a check; none while the answers are hidden.
    pub fn suggested_checks(&self, framework: &Framework) -> Vec<(NodeId, CheckReason)> {
        let mut all = self.doubted_checks(framework);
        if self.hides_answers() {
            return all;
        }
        let margin = self.firmness.margin.iter().flat_map(|it| &it.changes).map(|it| &it.question);
        let split = self.disagreements.iter().filter(|it| it.splits_tier).map(|it| &it.question);
        let ranked = self.ranked_questions(framework);
        let claimed = ranked.iter().rev().filter(|it| it.question.essential && !it.is_low());
        let claimed = claimed.map(|it| (&it.question.id, CheckReason::EssentialClaimed));
        for (id, reason) in
            claimed.chain(margin.chain(split).map(|it| (it, CheckReason::DecidesTier)))
        {
            if all.len() < MAX_SUGGESTED
                && self.check_of(id).is_none()
                && all.iter().all(|(listed, _)| *listed != *id)
            {
                all.push((id.clone(), reason));
            }
        }
        all
    }

    /// Returns the questions whose rating a test or a changed answer calls into doubt.
    pub(crate) fn doubted_checks(&self, framework: &Framework) -> Vec<(NodeId, CheckReason)> {
        if self.hides_answers() {
            return Vec::new();
        }
        let doubt = |it: &QuestionStanding<'_>| {
            let id = &it.question.id;
            let reason = if !self.outvoted_tests(it).is_empty() {
                CheckReason::OutvotedTest
            } else if self.contradicts_earlier_check(id) {
                CheckReason::AnswerChanged
            } else {
                return None;
            };
            Some((id.clone(), reason))
        };
        let mut all: Vec<_> = self.ranked_questions(framework).iter().filter_map(doubt).collect();
        all.sort_by_key(|&(_, reason)| reason);
        all
    }

    /// Returns the answers that report a test with a lower level than the rating, unless a check
    /// has dealt with them.
    fn outvoted_tests(&self, standing: &QuestionStanding<'_>) -> Vec<(MemberId, &Answer)> {
        let id = &standing.question.id;
        let is_outvoted = |answer: &Answer| {
            let AnswerBasis::Tested(day) = answer.basis else { return false };
            let level = answer.value.option().and_then(|level| standing.position_of(level));
            level.is_some_and(|level| level < standing.position().0)
                && self.check_of(id).is_none_or(|it| it.date < day)
        };
        self.answers_with_free_text(id)
            .into_iter()
            .filter(|&(_, answer)| is_outvoted(answer))
            .collect()
    }

    /// Returns whether more people don't know the answer to `question` than rated it, and no check
    /// settles it.
    pub fn is_mostly_unknown(&self, question: &NodeId) -> bool {
        let outcome = self.result.as_ref().and_then(|it| it.questions.get(question));
        outcome.is_some_and(|it| it.dont_know > it.n) && self.check_of(question).is_none()
    }

    /// Returns whether a rating is in dispute. A check settles all doubts but a later test.
    pub fn is_disputed(&self, it: &QuestionStanding<'_>) -> bool {
        let id = &it.question.id;
        let has_dissent = self
            .dossier
            .agreed
            .get(id)
            .into_iter()
            .flatten()
            .any(|(agreement, ..)| !agreement.dissent.is_empty());
        let is_contested =
            has_dissent || it.is_contested_by(self.chosen_levels(id).values().flatten());
        (is_contested && self.check_of(id).is_none()) || !self.outvoted_tests(it).is_empty()
    }
}
