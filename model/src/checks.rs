//! Checks in a review: those that count, and the questions that deserve one.

use std::{collections::BTreeMap, iter::once};

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    advice::{self, QuestionStanding},
    answer::{Answer, AnswerBasis},
    framework::Framework,
    ids::{MemberId, NodeId},
    judgement::{Carried, CarriedKey, Check, CheckMethod, JudgementKey},
    workspace::Review,
};

/// Maximum number of suggestions: about a day's work.
const MAX_SUGGESTED: usize = 10;

/// Reason to check a question, the weightiest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum CheckReason {
    /// It was checked on two devices at the same time.
    Conflict,
    /// A respondent reports a test that found less than the rating.
    OutvotedTest,
    /// Its check is too old to count.
    Expired,
    /// An answer has changed since its check.
    AnswerChanged,
    /// It is essential, and claimed to be in place.
    EssentialClaimed,
    /// The tier depends on it.
    DecidesTier,
}

impl Review {
    /// Selects the checks for scoring: those that are recent enough, and of concurrent ones the lowest.
    pub(crate) fn counting_checks(&self, framework: &Framework) -> BTreeMap<NodeId, Check> {
        let select = |(id, check): (&NodeId, &Check)| {
            let scale = framework.scale_of(framework.node(id)?)?;
            let recent = once(check)
                .chain(self.settings.rival_checks(id))
                .filter(|it| !it.is_expired(self.as_of));
            let (_, lowest) = recent
                .filter_map(|it| Some((scale.level_number(&it.level)?, it)))
                .min_by_key(|it| it.0)?;
            Some((id.clone(), lowest.clone()))
        };
        self.settings.checks().into_iter().filter_map(select).collect()
    }

    /// Returns the check of `question`, if one counts.
    pub fn check_of(&self, question: &NodeId) -> Option<&Check> {
        self.inputs.as_ref()?.checks.get(question)
    }

    /// Returns the origin of the check of `question`, if that was made in an earlier review.
    pub fn carried_check(&self, question: &NodeId) -> Option<&Carried> {
        if self.settings.judged(&JudgementKey::Check(question.clone())).is_some() {
            return None;
        }
        self.settings.carried(CarriedKey::Check(question.clone()))
    }

    /// Returns the rated questions, the most important gap first.
    pub fn ranked_questions<'a>(&'a self, framework: &'a Framework) -> Vec<QuestionStanding<'a>> {
        let scored = self.inputs.as_ref().zip(self.result.as_ref());
        scored
            .map(|(inputs, outcome)| advice::rank_questions(framework, inputs, outcome))
            .unwrap_or_default()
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
                && all.iter().all(|it| it.0 != *id)
            {
                all.push((id.clone(), reason));
            }
        }
        all
    }

    /// Returns the questions whose rating a test or a changed answer calls into doubt, or whose check has expired.
    pub(crate) fn doubted_checks(&self, framework: &Framework) -> Vec<(NodeId, CheckReason)> {
        if self.hides_answers() {
            return Vec::new();
        }
        let checks = self.settings.checks();
        let doubt = |it: &QuestionStanding<'_>| {
            let id = &it.question.id;
            let reason = if self.settings.rival_checks(id).next().is_some() {
                CheckReason::Conflict
            } else if !self.outvoted_tests(it).is_empty() {
                CheckReason::OutvotedTest
            } else if checks.get(id)?.is_expired(self.as_of) {
                CheckReason::Expired
            } else {
                self.changed_since(id, &self.carried_check(id)?.answers).first()?;
                CheckReason::AnswerChanged
            };
            Some((id.clone(), reason))
        };
        let mut all: Vec<_> = self.ranked_questions(framework).iter().filter_map(doubt).collect();
        all.sort_by_key(|it| it.1);
        all
    }

    /// Returns the answers that report a test with a lower level than the rating, unless a check has dealt with them.
    fn outvoted_tests(&self, it: &QuestionStanding<'_>) -> Vec<(MemberId, &Answer)> {
        let id = &it.question.id;
        let is_outvoted = |answer: &Answer| {
            let AnswerBasis::Tested(day) = answer.basis else { return false };
            let level = answer.value.option().and_then(|level| it.position_of(level));
            level.is_some_and(|level| level < it.position().0)
                && self.check_of(id).is_none_or(|it| it.date < day)
        };
        self.answers_with_words(id).into_iter().filter(|it| is_outvoted(it.1)).collect()
    }

    /// Returns as checks the tests that `facilitator` entered as answers, and that other answers would outvote.
    pub fn own_tests_as_checks(
        &self,
        framework: &Framework,
        facilitator: MemberId,
    ) -> Vec<(NodeId, Check)> {
        let to_check = |it: &QuestionStanding<'_>| {
            let (by, answer) =
                self.outvoted_tests(it).into_iter().find(|it| it.0 == facilitator)?;
            let AnswerBasis::Tested(date) = answer.basis else { return None };
            let (level, evidence) = (answer.value.option()?.clone(), answer.evidence.clone());
            // The note was written under the promise that no report prints it.
            let check = Check {
                level,
                method: CheckMethod::Tested,
                seen: String::new(),
                date,
                by,
                evidence,
            };
            let is_judged =
                self.settings.judged(&JudgementKey::Check(it.question.id.clone())).is_some();
            (!is_judged && !check.is_expired(self.as_of)).then(|| (it.question.id.clone(), check))
        };
        self.ranked_questions(framework).iter().filter_map(to_check).collect()
    }

    /// Returns whether more people don't know the answer to `question` than rated it, and no check settles it.
    pub fn is_mostly_unknown(&self, question: &NodeId) -> bool {
        let outcome = self.result.as_ref().and_then(|it| it.questions.get(question));
        outcome.is_some_and(|it| it.dont_know > it.n) && self.check_of(question).is_none()
    }

    /// Returns whether a rating is in dispute. A check settles all doubts but a later test.
    pub fn is_disputed(&self, it: &QuestionStanding<'_>) -> bool {
        let id = &it.question.id;
        let has_dissent =
            self.board.agreed.get(id).into_iter().flatten().any(|it| !it.0.dissent.is_empty());
        let is_contested =
            has_dissent || it.is_contested_by(self.chosen_levels(id).values().flatten());
        (is_contested && self.check_of(id).is_none()) || !self.outvoted_tests(it).is_empty()
    }
}
