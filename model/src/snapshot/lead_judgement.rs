//! Ratings that rest on the lead's word instead of a check or an answer.
//!
//! A rating is *the lead's judgement* if it is an agreement without a check that is above every answer, has no answer, or
//! says “not applicable” where everyone chose a level. Any other agreement is the team's answer.
//!
//! **Invariant:** this changes no rating and is stored nowhere, so older programs arrive at the same fingerprint.

use std::collections::BTreeSet;

use muster_base::ids::{MemberId, NodeId};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Scale},
    score::{ReviewOutcome, ScoringInputs, score_review},
};

use super::{Review, Workspace, rating::given_answers};

/// Number of colleagues' answers from which the recorder's own answer no longer supports an agreement.
const ENOUGH_COLLEAGUES: usize = 2;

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
        if colleagues >= ENOUGH_COLLEAGUES {
            self.is_supported_by_colleague(choices)
        } else {
            choices.iter().any(|&(_, choice)| self.is_reached_by(choice))
        }
    }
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
            && !Claim { scale, value, recorder }.is_supported(&self.choices(scale, question))
    }

    /// Returns the agreement on `question`, whether or not a check outranks it.
    fn claim<'a>(&'a self, scale: &'a Scale, question: &NodeId) -> Option<Claim<'a>> {
        let (agreement, recorder, _) = self.dossier.agreed.get(question)?.first()?;
        Some(Claim { scale, value: agreement.value.as_ref()?, recorder: *recorder })
    }

    fn choices(&self, scale: &Scale, question: &NodeId) -> Choices {
        // Whether hidden answers support an agreement would disclose them.
        let inputs = self.inputs.as_deref().filter(|_| !self.hides_answers());
        let answers = inputs.into_iter().flat_map(|it| given_answers(it, question));
        let number = |value: &AnswerValue| scale.level_number(value.option()?);
        answers.map(|(member, value)| (member, number(value))).collect()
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
        let agreed = review.dossier.agreed.keys();
        agreed.filter(|it| self.is_lead_judgement(review, it)).cloned().collect()
    }

    /// Returns whether the rating of `question` in `review` is the lead's judgement.
    pub fn is_lead_judgement(&self, review: &Review, question: &NodeId) -> bool {
        let outcome = review.result.as_ref().and_then(|it| it.questions.get(question));
        let scale = self.framework_of(review).and_then(|it| it.scale_of(it.node(question)?));
        let Some(scale) = scale.filter(|_| outcome.is_some_and(|it| it.how.is_agreed())) else {
            return false;
        };
        let Some(claim) = review.claim(scale, question) else { return false };
        // A lasting agreement stays what it was in the review that made it, until a colleague's answer reaches it.
        let mut review = review;
        while review.earlier_agreement(question).is_some() {
            if claim.is_supported_by_colleague(&review.choices(scale, question)) {
                return false;
            }
            let before = review.earlier.builds_on.and_then(|it| self.reviews.get(&it));
            let has_agreement = |it: &Review| {
                let same = it.claim(scale, question).is_some_and(|it| it.value == claim.value);
                same && !it.sealed && it.ordinal < review.ordinal
            };
            match before.filter(|it| has_agreement(it)) {
                Some(before) => review = before,
                // That review was removed, or can't be read here. Its last levels are the best that is known.
                None => return !claim.is_supported(&review.earlier_choices(scale, question)),
            }
        }
        !claim.is_supported(&review.choices(scale, question))
    }

    /// Returns the result that `review` would have without the lead's judgements; `None` if it has none.
    pub fn result_without_judgements(&self, review: &Review) -> Option<ReviewOutcome> {
        let judgements = self.lead_judgements(review);
        judgements.first()?;
        let mut inputs = ScoringInputs::clone(review.inputs.as_ref()?);
        inputs.agreed.retain(|question, _| !judgements.contains(question));
        inputs.signed_ratings.retain(|question, _| !judgements.contains(question));
        Some(score_review(self.framework_of(review)?, &inputs))
    }
}
