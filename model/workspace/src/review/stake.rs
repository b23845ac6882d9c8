//! The rule for Discuss: a group decides the questions without a rating, and the disagreements that
//! matter.
//!
//! **Invariant:** the rule reads the answers as they were given, so deciding one question never
//! adds another.

use muster_base::{exact::Exact, ids::NodeId};
use muster_scoring::{
    advice::disagreement::Disagreement,
    answer::{AnswerValue, judgement::JudgementKey},
    score::{QuestionOutcome, QuestionValue, explanation::ValueSource},
};
use serde::Serialize;

use crate::snapshot::{Phase, Review, Workspace, findings::WORST_GAPS};

/// Number of levels between two answers from which they are always worth a talk.
const WIDE_GAP: i64 = 3;

/// The reason to decide a question, the weightiest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stake {
    /// All who answered said “don't know”.
    Unknown,
    /// Collecting has ended without an answer.
    Unanswered,
    Tier,
    Essential,
    /// Whether a finding is critical.
    Severity,
    Finding,
    /// The figure in a headline that names no tier.
    Score,
    /// The justification of an exclusion. Reports print only an agreed one.
    Exclusion,
    /// Changed answers contradict a check from before this review.
    EarlierCheck,
    /// The answers contradict the agreement of an earlier review.
    EarlierAgreement,
    /// The rating is still the lead's judgement of an earlier review.
    EarlierJudgement,
    WideGap,
}

impl Stake {
    /// Returns whether no answer gives the question a rating.
    pub fn is_unrated(self) -> bool {
        matches!(self, Self::Unknown | Self::Unanswered)
    }
}

impl Workspace {
    /// Returns the questions for the group to decide, the weightiest first. Those that it has
    /// decided stay listed.
    pub fn stakes<'a>(&self, review: &'a Review) -> Vec<(&'a NodeId, Stake)> {
        let mut all = review.stakes();
        for question in review.dossier.agreed.keys() {
            if let Some(stake) = self.stake_of_lasting_agreement(review, question)
                && all.iter().all(|&(listed, _)| listed != question)
            {
                all.push((question, stake));
            }
        }
        all.sort_by_key(|(_, stake)| *stake);
        all
    }

    /// Returns the reason to decide `question` again, if collecting has ended and it is still rated
    /// by an earlier agreement that no answer bears out.
    pub fn stake_of_lasting_agreement(&self, review: &Review, question: &NodeId) -> Option<Stake> {
        review.earlier_agreement(question)?;
        if review.phase() == Phase::Collecting {
            return None;
        }
        if self.is_lead_judgement(review, question) {
            return Some(Stake::EarlierJudgement);
        }
        // People who overrated a subject give the same answer once it is fixed, and those who spoke
        // for the agreed level may be silent. Neither ends an agreement, so only the group can.
        let framework = self.framework_of(review)?;
        let scale = framework.scale_of(framework.node(question)?)?;
        let is_contradicted = review.check_of(question).is_none()
            && review.is_answered_beside_earlier_agreement(scale, question);
        is_contradicted.then_some(Stake::EarlierAgreement)
    }
}

impl Workspace {
    /// Returns the reason for excluding `question`, if the founder gave it while assessing alone.
    /// There is no one to agree it with, and no colleague's words to protect.
    pub fn own_exclusion_reason(&self, review: &Review, question: &NodeId) -> Option<String> {
        let answers = review.answers_with_free_text(question);
        let [(author, answer)] = answers.as_slice() else { return None };
        let AnswerValue::NotApplicable { reason } = &answer.value else { return None };
        let is_alone = review.respondents().len() == 1
            && self.members.get(author).is_some_and(|it| it.seniority == 0 && !it.guest);
        is_alone.then(|| reason.clone())
    }
}

impl Review {
    /// Returns the stakes that follow from this review alone, the weightiest first.
    pub(crate) fn stakes(&self) -> Vec<(&NodeId, Stake)> {
        let questions = self.result.iter().flat_map(|it| &it.questions);
        let mut all: Vec<_> = questions
            .filter_map(|(id, outcome)| Some((id, self.missing_rating(id, outcome)?)))
            .collect();
        for answers in self.disagreements.iter() {
            let stake = self.stake_of(answers).or_else(|| self.further_stake(answers));
            all.extend(stake.map(|it| (&answers.question, it)));
        }
        all.sort_by_key(|(_, stake)| *stake);
        all
    }

    fn missing_rating(&self, question: &NodeId, outcome: &QuestionOutcome) -> Option<Stake> {
        let is_scored = !matches!(
            outcome.how.source,
            ValueSource::OpenQuestion | ValueSource::MedianOfNumbers(_)
        );
        if !is_scored || self.phase() == Phase::Collecting || self.is_imported() || self.sealed {
            return None;
        }
        let answers: Vec<_> = self
            .inputs
            .as_ref()?
            .answers_to(question)
            .into_iter()
            .flat_map(|it| it.values())
            .collect();
        let is_unrated =
            outcome.value == QuestionValue::Blank || self.dossier.decided.contains(question);
        if !is_unrated || answers.iter().any(|it| it.value != AnswerValue::DontKnow) {
            return None;
        }
        Some(if answers.is_empty() { Stake::Unanswered } else { Stake::Unknown })
    }

    /// Returns a reason to talk about `answers` that doesn't depend on their effect on the result.
    fn further_stake(&self, answers: &Disagreement) -> Option<Stake> {
        let is_wide =
            answers.range.as_ref().is_some_and(|(low, high)| high - low >= Exact::whole(WIDE_GAP));
        // Two people at 2 and 4 would meet an expected 3 that neither of them sees.
        let is_rated_between = answers.splits_goal.is_some() && answers.is_median_unchosen();
        if self.contradicts_earlier_check(&answers.question) {
            Some(Stake::EarlierCheck)
        } else if self.contradicts_earlier_agreement(&answers.question) {
            Some(Stake::EarlierAgreement)
        } else if (is_wide || is_rated_between) && !answers.has_consensus() {
            Some(Stake::WideGap)
        } else {
            None
        }
    }

    /// Returns the part of the result that depends on the differences in `answers`, if any does.
    pub(super) fn stake_of(&self, answers: &Disagreement) -> Option<Stake> {
        let reason = self.settings.judged_text(&JudgementKey::Exclusion(answers.question.clone()));
        if answers.is_exclusion && reason.is_none() && !self.is_imported() {
            return Some(Stake::Exclusion);
        }
        if answers.has_consensus() {
            return None;
        }
        if answers.splits_tier {
            return Some(Stake::Tier);
        }
        let Some(split) = answers.splits_goal else {
            return answers.disputes_critical.then_some(Stake::Severity);
        };
        let is_among_weakest = !self.is_imported() && split.greater_gaps < WORST_GAPS;
        if split.is_essential {
            Some(Stake::Essential)
        } else if is_among_weakest {
            Some(Stake::Finding)
        } else {
            split.moves_headline.then_some(Stake::Score)
        }
    }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeMap, sync::Arc};

    use muster_scoring::{
        advice::disagreement::find_disagreements,
        answer::Answer,
        framework::{Framework, Node, shipped_framework},
        score::{ScoringInputs, score_review},
    };
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::control::ReviewState;
    use crate::{
        control::op::{Role, Secrecy},
        intent::tests::{REVIEW, TODAY, TestWorkspace, member},
    };

    /// Returns the answers that `choose` gives to each question, as positions on its scale.
    fn answer(framework: &Framework, mut choose: impl FnMut(&Node) -> Vec<usize>) -> ScoringInputs {
        let mut inputs = ScoringInputs::new(*TODAY);
        for question in framework.questions() {
            let Some(scale) = framework.scale_of(question) else { continue };
            for (position, person) in choose(question).into_iter().zip(0..) {
                let level = scale.levels().take(position + 1).last().unwrap();
                let answer = Answer::new(AnswerValue::Option(level.id.clone()));
                inputs.answers_mut(question.id.clone()).insert(member(person), Arc::new(answer));
            }
        }
        inputs
    }

    fn first_review(framework: &Framework, inputs: &ScoringInputs) -> Review {
        let test =
            TestWorkspace::new(Role::Owner).with_review(Secrecy::Blind, ReviewState::Revealed);
        let mut review = Review::clone(&test.0.reviews[&REVIEW]);
        review.result = Some(Arc::new(score_review(framework, inputs)));
        review.inputs = Some(Arc::new(inputs.clone()));
        review
    }

    fn stakes(framework: &Framework, inputs: &ScoringInputs) -> BTreeMap<NodeId, Stake> {
        let review = first_review(framework, inputs);
        let all = find_disagreements(framework, inputs);
        all.iter().filter_map(|it| Some((it.question.clone(), review.stake_of(it)?))).collect()
    }

    /// Returns the stake of the last wanted question, if only that has several answers and the rest
    /// are at the lowest level.
    fn stake(pack: &str, is_wanted: fn(&Node) -> bool, positions: &[usize]) -> Option<Stake> {
        let framework = shipped_framework(pack).unwrap();
        let mut questions = framework.questions().into_iter();
        let split = questions.rfind(|it| it.scale.is_some() && is_wanted(it)).unwrap();
        let choose = |it: &Node| if it.id == split.id { positions.to_vec() } else { vec![0] };
        stakes(&framework, &answer(&framework, choose)).remove(&split.id)
    }

    #[test]
    fn the_effect_counts_and_not_the_distance() {
        assert_eq!(stake("five-dimensions", |it| it.essential, &[1, 2]), Some(Stake::Essential));
        assert_eq!(stake("five-dimensions", |it| it.essential, &[0, 1]), Some(Stake::Severity));
        assert_eq!(stake("five-dimensions", |it| it.essential, &[2, 4]), None);
        assert_eq!(stake("five-dimensions", |it| !it.essential, &[0, 4]), None);
        assert_eq!(stake("nis2", |it| !it.essential, &[0, 4, 4]), Some(Stake::Score));
    }

    #[test]
    fn two_people_on_both_sides_of_the_expected_level_are_not_averaged_in_silence() {
        let framework = shipped_framework("five-dimensions").unwrap();
        let mut questions = framework.questions().into_iter();
        let split = questions.rfind(|it| it.scale.is_some() && !it.essential).unwrap();
        let stake_with = |positions: [usize; 2]| {
            let choose = |it: &Node| if it.id == split.id { positions.to_vec() } else { vec![0] };
            let inputs = answer(&framework, choose);
            let all = find_disagreements(&framework, &inputs);
            let answers = all.iter().find(|it| it.question == split.id).unwrap();
            first_review(&framework, &inputs).further_stake(answers)
        };
        assert_eq!([[0, 2], [1, 3]].map(stake_with), [Some(Stake::WideGap); 2]);
        assert_eq!([[1, 2], [2, 4]].map(stake_with), [None; 2]);
    }

    #[test]
    fn twenty_of_twenty_four_people_settle_a_question() {
        let stake_with = |n| {
            stake("five-dimensions", |it| it.essential, &[vec![1; 24 - n], vec![2; n]].concat())
        };
        assert_eq!([19, 20].map(stake_with), [Some(Stake::Essential), None]);
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(24))]

        #[test]
        fn every_split_weak_subject_is_listed_and_decisions_add_nothing(
            mut choices in vec(vec(1..5_usize, 2..4), 46),
        ) {
            let framework = shipped_framework("five-dimensions").unwrap();
            let mut reached_by_some = Vec::new();
            let mut inputs = answer(&framework, |question| {
                let positions = choices.pop().unwrap();
                if positions.iter().any(|it| *it >= 2) {
                    reached_by_some.push(question.id.clone());
                }
                positions
            });
            let listed = stakes(&framework, &inputs);
            let review = first_review(&framework, &inputs);
            let mut weakest = review.ranked_questions(&framework);
            weakest.retain(muster_scoring::advice::QuestionStanding::falls_short);
            for id in weakest.iter().take(WORST_GAPS).map(|it| &it.question.id) {
                prop_assert_eq!(listed.contains_key(id), reached_by_some.contains(id));
            }
            for id in listed.keys() {
                inputs.agreed.insert(id.clone(), inputs.answers[id][&member(0)].value.clone());
            }
            prop_assert_eq!(stakes(&framework, &inputs), listed);
        }
    }
}
