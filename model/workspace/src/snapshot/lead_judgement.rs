//! Ratings that rest on the lead's word or on silence, instead of a check or an answer.
//!
//! A rating is *the lead's judgement* if it is an agreement without a check that is above every
//! answer, has no answer, or says “not applicable” where everyone chose a level. Any other
//! agreement is the team's answer. A lead's own answer to a question that only others were asked is
//! a guess by another route: it supports nothing, and a rating that needs it is a judgement too.
//!
//! **Invariant:** this changes no rating and is stored nowhere.

use std::collections::BTreeSet;

use muster_base::ids::{MemberId, NodeId};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Scale},
    score::{QuestionValue, ReviewOutcome, ScoringInputs, score_review},
};

use super::{Review, Workspace, rating::given_answers};
use crate::control::op::Role;

/// Number of colleagues' answers from which the recorder's own answer no longer supports an
/// agreement.
const ENOUGH_COLLEAGUES: usize = 2;

/// Levels above a single colleague's answer from which it doesn't either. That is no longer a
/// compromise.
const WIDE_GAP: usize = 2;

/// The levels that people chose for a question, by their numbers; `None` for “not applicable”.
type Choices = Vec<(MemberId, Option<usize>)>;

/// An agreed answer, with the member who recorded it.
#[derive(Clone, Copy)]
struct Claim<'a> {
    scale: &'a Scale,
    value: &'a AnswerValue,
    recorder: Option<MemberId>,
}

impl Claim<'_> {
    fn is_reached_by(self, choice: Option<usize>) -> bool {
        match self.value.option() {
            Some(level) => choice >= self.scale.level_number(level),
            None => choice.is_none(),
        }
    }

    fn is_supported_by_colleague(self, choices: &Choices) -> bool {
        choices.iter().any(|&(by, choice)| Some(by) != self.recorder && self.is_reached_by(choice))
    }

    fn is_supported(self, choices: &Choices) -> bool {
        let colleagues = choices.iter().filter(|&&(by, _)| Some(by) != self.recorder).count();
        let agreed = self.value.option().and_then(|it| self.scale.level_number(it));
        let overrules_colleague = choices.iter().any(|&(by, choice)| {
            Some(by) != self.recorder
                && choice.zip(agreed).is_some_and(|(level, agreed)| level + WIDE_GAP <= agreed)
        });
        if colleagues >= ENOUGH_COLLEAGUES || overrules_colleague {
            self.is_supported_by_colleague(choices)
        } else {
            choices.iter().any(|&(_, choice)| self.is_reached_by(choice))
        }
    }
}

/// Returns whether `choice` is a level below the sufficient one.
fn is_weak(scale: &Scale, choice: Option<usize>) -> bool {
    let sufficient = scale.numbered_levels().nth(scale.sufficient_position());
    choice.zip(sufficient).is_some_and(|(level, (sufficient, _))| level < sufficient)
}

impl Review {
    /// Returns whether `value` would be the lead's judgement if `recorder` agreed on it now.
    pub fn would_be_judgement(
        &self,
        framework: &Framework,
        question: &NodeId,
        value: &AnswerValue,
        recorder: Option<MemberId>,
    ) -> bool {
        let Some(scale) = framework.node(question).and_then(|it| framework.scale_of(it)) else {
            return false;
        };
        !self.has_new_check(question)
            && !Claim { scale, value, recorder }
                .is_supported(&self.choices(framework, scale, question))
    }

    /// Returns the agreement on `question`, whether or not a check outranks it.
    fn claim<'a>(&'a self, scale: &'a Scale, question: &NodeId) -> Option<Claim<'a>> {
        let (agreement, recorder, _) = self.dossier.agreed.get(question)?.first()?;
        Some(Claim { scale, value: agreement.value.as_ref()?, recorder: *recorder })
    }

    /// Returns the answers to `question` that can support a rating.
    fn choices(&self, framework: &Framework, scale: &Scale, question: &NodeId) -> Choices {
        // Whether hidden answers support an agreement would disclose them.
        let inputs = self.inputs.as_deref().filter(|_| !self.hides_answers());
        let mut answers: Vec<_> =
            inputs.into_iter().flat_map(|it| given_answers(it, question)).collect();
        answers.retain(|&(member, _)| !self.is_guess(framework, member, question));
        let number = |value: &AnswerValue| scale.level_number(value.option()?);
        answers.into_iter().map(|(member, value)| (member, number(value))).collect()
    }

    /// Returns whether `member` leads the review, and `question` was asked only of others, or also
    /// of colleagues who left her alone with it.
    fn is_guess(&self, framework: &Framework, member: MemberId, question: &NodeId) -> bool {
        let inputs = self.inputs.as_ref().filter(|it| it.assigned.contains(question));
        let Some(inputs) = inputs.filter(|_| self.is_lead(member)) else { return false };
        let is_asked = |it: &MemberId| self.is_asked_of(framework, *it, question);
        let may_answer = |it: &&MemberId| {
            !self.is_lead(**it)
                && self.lanes.contains_key(it)
                && !self.has_role(**it, &[Role::Observer])
        };
        !is_asked(&member)
            || given_answers(inputs, question).all(|(by, _)| by == member)
                && self.assignments.keys().filter(may_answer).any(is_asked)
    }

    fn is_lead(&self, member: MemberId) -> bool {
        self.has_role(member, &[Role::Facilitator, Role::Owner])
    }

    /// Returns whether one person has answered `question`, who leads the review.
    pub fn is_answered_by_lead_alone(&self, question: &NodeId) -> bool {
        let inputs = self.inputs.as_deref().filter(|_| !self.hides_answers());
        let mut answers = inputs.into_iter().flat_map(|it| given_answers(it, question));
        answers.next().is_some_and(|(member, _)| self.is_lead(member)) && answers.next().is_none()
    }

    /// Returns the leads whose answers to `question` are guesses.
    fn guessers(&self, framework: &Framework, question: &NodeId) -> Vec<MemberId> {
        let inputs = self.inputs.as_deref().filter(|_| !self.hides_answers());
        let members = inputs.into_iter().flat_map(|it| given_answers(it, question));
        members
            .map(|(member, _)| member)
            .filter(|it| self.is_guess(framework, *it, question))
            .collect()
    }

    /// Returns whether the answers give `question` a rating that only a lead's guess reaches.
    fn is_rated_by_guess(&self, framework: &Framework, scale: &Scale, question: &NodeId) -> bool {
        let Some(outcome) = self.result.as_ref().and_then(|it| it.questions.get(question)) else {
            return false;
        };
        let is_kept = self.inputs.as_ref().is_some_and(|it| it.kept_ratings.contains_key(question));
        if is_kept
            || self.check_of(question).is_some()
            || self.guessers(framework, question).is_empty()
        {
            return false;
        }
        let choices = self.choices(framework, scale, question);
        match outcome.option.and_then(|it| scale.options.get(it)) {
            Some(level) => {
                choices.iter().all(|&(_, choice)| choice < scale.level_number(&level.id))
            }
            // A question that the review doesn't ask is “not applicable” too, whatever was
            // answered.
            None => {
                outcome.value == QuestionValue::NotApplicable
                    && outcome.not_applicable > 0
                    && choices.is_empty()
            }
        }
    }

    /// Returns the people who called `question` weak when they last answered it, and give no level
    /// in this review.
    pub fn silent_critics(&self, framework: &Framework, question: &NodeId) -> Vec<MemberId> {
        let scale = framework.node(question).and_then(|it| framework.scale_of(it));
        let Some(scale) = scale.filter(|_| self.check_of(question).is_none()) else {
            return Vec::new();
        };
        let mut critics = self.earlier_choices(scale, question);
        critics.retain(|&(_, last)| is_weak(scale, last));
        if !critics.is_empty() {
            let choices = self.choices(framework, scale, question);
            let present: BTreeSet<MemberId> = choices.into_iter().map(|(by, _)| by).collect();
            critics.retain(|(member, _)| !present.contains(member));
        }
        critics.into_iter().map(|(member, _)| member).collect()
    }

    /// Returns whether `question` can only seem to have recovered, because its critics are silent
    /// and nobody has new or better knowledge of it.
    pub(super) fn has_risen_by_silence(&self, framework: &Framework, question: &NodeId) -> bool {
        let Some(scale) = framework.node(question).and_then(|it| framework.scale_of(it)) else {
            return false;
        };
        let earlier = self.earlier_choices(scale, question);
        let is_news = |&(member, choice): &(MemberId, Option<usize>)| {
            let was_content =
                earlier.iter().any(|&(by, last)| by == member && !is_weak(scale, last));
            choice.is_some() && !is_weak(scale, choice) && !was_content
        };
        !self.silent_critics(framework, question).is_empty()
            && !self.choices(framework, scale, question).iter().any(is_news)
    }

    /// Returns the levels that people had chosen last before this review.
    fn earlier_choices(&self, scale: &Scale, question: &NodeId) -> Choices {
        let levels = self.earlier.ratings.get(question).into_iter().flat_map(|it| &it.levels);
        levels
            .map(|(member, level)| (*member, level.as_ref().and_then(|it| scale.level_number(it))))
            .collect()
    }
}

impl Workspace {
    /// Returns the questions whose ratings in `review` are the lead's judgement.
    pub fn lead_judgements(&self, review: &Review) -> BTreeSet<NodeId> {
        let questions = review.result.iter().flat_map(|it| it.questions.keys());
        questions.filter(|it| self.is_lead_judgement(review, it)).cloned().collect()
    }

    /// Returns whether the rating of `question` in `review` is the lead's judgement.
    pub fn is_lead_judgement(&self, review: &Review, question: &NodeId) -> bool {
        let outcome = review.result.as_ref().and_then(|it| it.questions.get(question));
        let Some(framework) = self.framework_of(review) else { return false };
        let Some(scale) = framework.node(question).and_then(|it| framework.scale_of(it)) else {
            return false;
        };
        if !outcome.is_some_and(|it| it.how.is_agreed()) {
            return review.is_rated_by_guess(framework, scale, question);
        }
        let Some(claim) = review.claim(scale, question) else { return false };
        // A lasting agreement stays what it was in the review that made it, until a colleague's
        // answer reaches it.
        let mut review = review;
        while review.earlier_agreement(question).is_some() {
            if claim.is_supported_by_colleague(&review.choices(framework, scale, question)) {
                return false;
            }
            let before = review.earlier.builds_on.and_then(|it| self.reviews.get(&it));
            let has_agreement = |earlier: &Review| {
                let same = earlier.claim(scale, question).is_some_and(|it| it.value == claim.value);
                same && !earlier.sealed && earlier.ordinal < review.ordinal
            };
            match before.filter(|it| has_agreement(it)) {
                Some(before) => review = before,
                // That review was removed, or can't be read here. Its last levels are the best that
                // is known.
                None => return !claim.is_supported(&review.earlier_choices(scale, question)),
            }
        }
        !claim.is_supported(&review.choices(framework, scale, question))
    }

    /// Returns the result that `review` would have without the lead's judgements; `None` if it has
    /// none.
    pub fn result_without_judgements(&self, review: &Review) -> Option<ReviewOutcome> {
        let judgements = self.lead_judgements(review);
        judgements.first()?;
        let mut inputs = ScoringInputs::clone(review.inputs.as_ref()?);
        inputs.agreed.retain(|question, _| !judgements.contains(question));
        inputs.signed_ratings.retain(|question, _| !judgements.contains(question));
        let framework = self.framework_of(review)?;
        for question in judgements {
            let guessers = review.guessers(framework, &question);
            inputs.answers_mut(question).retain(|member, _| !guessers.contains(member));
        }
        Some(score_review(framework, &inputs))
    }
}
