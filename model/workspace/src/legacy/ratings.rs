//! The checks and decisions that counted in a review of format 3.

use std::{cmp::Ordering, collections::BTreeMap, iter::once, sync::Arc};

use muster_base::ids::{MemberId, NodeId, OptionId};
use muster_scoring::{
    answer::{
        Answer, AnswerValue,
        judgement::{
            Carried, CarriedContent, CarriedKey, Check, FindingStatus, JudgementKey, JudgementValue,
        },
        setting::ReviewSettings,
    },
    framework::Framework,
    score::{QuestionValue, ScoringInputs, score_review},
};

use crate::{
    content::{agreement::Agreement, last_ratings::LastingAgreement},
    snapshot::{Phase, Review, rating::EarlierJudgement},
};

/// Effect of the findings on the check of an earlier review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cap {
    /// The check failed, and its findings are resolved.
    Lifted,
    /// The check failed, and one of its findings isn't resolved.
    InForce,
}

impl Review {
    /// Returns whether it is finished, and its ratings were stored then. Format 3 stored none.
    pub fn has_signed_copy(&self) -> bool {
        self.phase() == Phase::Finished && !self.earlier.is_format_3
    }

    /// Returns the questions that format 3 rated above their latest check. Those checks have ended
    /// for good.
    pub fn outgrown_checks(&self, framework: &Framework) -> Vec<NodeId> {
        if !self.earlier.is_format_3 {
            return Vec::new();
        }
        let mut ranked = self.ranked_questions(framework);
        ranked.retain(|standing| {
            let checked = self
                .earlier_check(&standing.question.id)
                .and_then(|it| standing.position_of(&it.level));
            let (reached, _) = standing.position();
            checked.is_some_and(|it| it < reached)
        });
        ranked.into_iter().map(|it| it.question.id.clone()).collect()
    }

    /// Selects the checks that count, given all other `inputs`. Of concurrent ones it is the
    /// lowest.
    pub(crate) fn checks_of_format_3(
        &self,
        framework: &Framework,
        inputs: &ScoringInputs,
    ) -> BTreeMap<NodeId, Check> {
        let select = |(id, check): (&NodeId, &Check)| {
            let scale = framework.scale_of(framework.node(id)?)?;
            let (_, lowest) = once(check)
                .chain(self.settings.rival_checks(id))
                .filter_map(|it| Some((scale.level_number(&it.level)?, it)))
                .min_by_key(|&(number, _)| number)?;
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
            let scale = framework.scale_of(framework.node(id)?)?;
            let it = claimed.questions.get(id)?;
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

    /// Returns the directions in which changed answers may move the rating away from an earlier
    /// check of `question`. A newcomer can only lower it. “Not applicable” counts as above every
    /// level.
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
        let checked = number(Some(&check.level))?;
        let may_rise = self.cap(question).is_none();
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

    /// Returns the cap on `question`; `None` unless its last check is from an earlier review,
    /// failed, and has a finding.
    fn cap(&self, question: &NodeId) -> Option<Cap> {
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

    /// Returns the origin of the check of `question`, if that was made in an earlier review.
    fn carried_check(&self, question: &NodeId) -> Option<&Carried> {
        if self.settings.judged(&JudgementKey::Check(question.clone())).is_some() {
            return None;
        }
        self.settings.carried(CarriedKey::Check(question.clone()))
    }
}

impl EarlierJudgement {
    /// Takes the copies in `settings` in place of the previous review's last ratings.
    pub(crate) fn add_copies(&mut self, settings: &ReviewSettings) {
        for (key, copy) in settings.carried_parts() {
            let (CarriedKey::Decision(question) | CarriedKey::Check(question)) = key else {
                continue;
            };
            let rating = self.ratings.entry(question.clone()).or_default();
            rating.levels.extend(copy.answers.clone());
            if let CarriedContent::Decision { value, decision, reason, dissenters, by, at } =
                copy.content.clone()
            {
                let dissent = dissenters.into_iter().map(|it| (it, String::new())).collect();
                let agreement = Agreement {
                    value: Some(value),
                    decision,
                    reason,
                    dissent,
                    based_on: Vec::new(),
                };
                rating.agreed =
                    Some(LastingAgreement { agreement, by, at, since: copy.since.clone() });
            }
        }
    }
}
