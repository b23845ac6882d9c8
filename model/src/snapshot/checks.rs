//! Checks in a review: those that count, and the questions that deserve one.
//!
//! A check sets the rating of its question, and never expires. In later reviews it yields to changed answers. A failed
//! one yields only to worse answers, and stops counting when its finding is resolved.

use std::{cmp::Ordering, collections::BTreeMap, iter::once, sync::Arc};

use muster_base::ids::{MemberId, NodeId, OptionId};
use muster_scoring::{
    advice::{self, QuestionStanding},
    answer::{
        Answer, AnswerBasis, AnswerValue,
        judgement::{
            Carried, CarriedContent, CarriedKey, Check, CheckMethod, FindingStatus, JudgementKey,
            JudgementValue,
        },
    },
    framework::Framework,
    score::{QuestionValue, ScoringInputs, score_review},
};
use serde::Serialize;

use super::Review;

/// Maximum number of suggestions: about a day's work.
const MAX_SUGGESTED: usize = 10;

/// Reason to check a question, the weightiest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckReason {
    /// It was checked on two devices at the same time.
    Conflict,
    /// A respondent reports a test that found less than the rating.
    OutvotedTest,
    /// An answer has changed since its check.
    AnswerChanged,
    /// It is essential, and claimed to be in place.
    EssentialClaimed,
    /// The tier depends on it.
    DecidesTier,
}

/// Effect of the findings on the check of an earlier review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cap {
    /// The check failed, and its findings are resolved.
    Lifted,
    /// The check failed, and one of its findings isn't resolved.
    InForce,
}

impl Review {
    /// Selects the checks that count, given all other `inputs`. Of concurrent ones it is the lowest.
    pub(crate) fn counting_checks(
        &self,
        framework: &Framework,
        inputs: &ScoringInputs,
    ) -> BTreeMap<NodeId, Check> {
        let select = |(id, check): (&NodeId, &Check)| {
            let scale = framework.scale_of(framework.node(id)?)?;
            let (_, lowest) = once(check)
                .chain(self.settings.rival_checks(id))
                .filter_map(|it| Some((scale.level_number(&it.level)?, it)))
                .min_by_key(|it| it.0)?;
            Some((id.clone(), lowest.clone()))
        };
        let mut checks: BTreeMap<_, _> =
            self.settings.checks().into_iter().filter_map(select).collect();
        checks.retain(|id, _| self.cap(id) != Some(Cap::Lifted));
        // A check that gave way would disclose hidden answers.
        if self.hides_answers() {
            return checks;
        }
        let challenges = |id: &NodeId| self.challenges(framework, inputs, id).unwrap_or_default();
        let doubted: Vec<_> = checks.extract_if(.., |id, _| !challenges(id).is_empty()).collect();
        if doubted.is_empty() {
            return checks;
        }
        let claimed =
            score_review(framework, &ScoringInputs { checks: checks.clone(), ..inputs.clone() });
        let direction = |id: &NodeId, check: &Check| {
            let (scale, it) =
                (framework.scale_of(framework.node(id)?)?, claimed.questions.get(id)?);
            if it.value == QuestionValue::NotApplicable {
                return Some(Ordering::Greater);
            }
            let level = scale.level_number(&scale.options.get(it.option?)?.id)?;
            Some(level.cmp(&scale.level_number(&check.level)?))
        };
        for (id, check) in doubted {
            if direction(&id, &check).is_none_or(|it| !challenges(&id).contains(&it)) {
                checks.insert(id, check);
            }
        }
        checks
    }

    /// Returns the directions in which changed answers may move the rating away from an earlier check of `question`.
    /// A newcomer can only lower it. “Not applicable” counts as above every level.
    fn challenges(
        &self,
        framework: &Framework,
        inputs: &ScoringInputs,
        question: &NodeId,
    ) -> Option<Vec<Ordering>> {
        let carried = self.carried_check(question)?;
        let CarriedContent::Check(check) = &carried.content else { return None };
        let scale = framework.scale_of(framework.node(question)?)?;
        let number = |level: Option<&OptionId>| scale.level_number(level?);
        let (checked, may_rise) = (number(Some(&check.level))?, self.cap(question).is_none());
        let challenge = |(member, answer): (&MemberId, &Arc<Answer>)| {
            let before = carried.answers.get(member).and_then(|it| number(it.as_ref()));
            let now = if matches!(answer.value, AnswerValue::NotApplicable { .. }) {
                usize::MAX
            } else {
                number(answer.value.option())?
            };
            if now < checked && before.is_none_or(|it| now < it) {
                return Some(Ordering::Less);
            }
            (may_rise && now > checked && now > before?).then_some(Ordering::Greater)
        };
        Some(inputs.answers_to(question)?.iter().filter_map(challenge).collect())
    }

    /// Returns the cap on `question`; `None` unless its last check is from an earlier review, failed, and has a finding.
    pub(crate) fn cap(&self, question: &NodeId) -> Option<Cap> {
        self.carried_check(question)?;
        let cap = |(key, it): (&CarriedKey, &Carried)| {
            let (CarriedKey::Finding(id), CarriedContent::Finding { finding, failed_checks, .. }) =
                (key, &it.content)
            else {
                return None;
            };
            failed_checks.get(question)?;
            let status = match self.settings.judged(&JudgementKey::Finding(id.clone())) {
                Some(JudgementValue::Finding(changed)) => changed.status,
                Some(_) | None => finding.status,
            };
            Some(if status == Some(FindingStatus::Resolved) { Cap::Lifted } else { Cap::InForce })
        };
        self.settings.carried_parts().filter_map(cap).max()
    }

    /// Returns the review with the ratings that it has once the caps on `questions` are lifted.
    pub(crate) fn without_caps(&self, framework: &Framework, questions: &[NodeId]) -> Self {
        let mut review = self.clone();
        if let Some(inputs) = review.inputs.as_mut().map(Arc::make_mut) {
            inputs.checks.retain(|id, _| !questions.contains(id) || self.cap(id).is_none());
            review.result = Some(Arc::new(score_review(framework, inputs)));
        }
        review
    }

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
    pub(crate) fn has_new_check(&self, question: &NodeId) -> bool {
        self.check_of(question).is_some() && self.carried_check(question).is_none()
    }

    /// Returns whether the rating is that of a check, and falls short.
    pub(crate) fn fails_check(&self, it: &QuestionStanding<'_>) -> bool {
        it.falls_short() && self.check_of(&it.question.id).is_some()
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

    /// Returns the questions whose rating a test or a changed answer calls into doubt.
    pub(crate) fn doubted_checks(&self, framework: &Framework) -> Vec<(NodeId, CheckReason)> {
        if self.hides_answers() {
            return Vec::new();
        }
        let doubt = |it: &QuestionStanding<'_>| {
            let id = &it.question.id;
            let reason = if self.settings.rival_checks(id).next().is_some() {
                CheckReason::Conflict
            } else if !self.outvoted_tests(it).is_empty() {
                CheckReason::OutvotedTest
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
        self.answers_with_free_text(id).into_iter().filter(|it| is_outvoted(it.1)).collect()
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
            (!is_judged).then(|| (it.question.id.clone(), check))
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
            self.dossier.agreed.get(id).into_iter().flatten().any(|it| !it.0.dissent.is_empty());
        let is_contested =
            has_dissent || it.is_contested_by(self.chosen_levels(id).values().flatten());
        (is_contested && self.check_of(id).is_none()) || !self.outvoted_tests(it).is_empty()
    }
}
