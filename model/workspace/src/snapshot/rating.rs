//! The rule for a rating. It needs only this review, the lowest standing check, and the previous review's
//! last ratings.
//!
//! 1. The framework combines the answers, unless the team agrees on a level. That lasts until an
//!    answer changes. A first answer is a change; silence and “don't know” aren't.
//! 2. A check outranks both, until it is retested or they fall below it. The rating then follows
//!    them, up to the check.
//!
//! **Invariant:** hidden answers end no agreement and no check, because that would disclose them.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId, OptionId, ReviewId},
    names::is_same_name,
};
use muster_scoring::{
    answer::{
        Answer, AnswerValue,
        judgement::{Check, ChosenLevels},
    },
    framework::{Framework, Scale},
    score::{Rating, ScoringInputs, rate_questions},
};

use super::{Review, Workspace};
use crate::{
    content::{
        check::{CheckLog, CheckPlace},
        last_ratings::{BelowCheck, LastRating, LastRatings, LastingAgreement},
    },
    document::DossierView,
};

/// All that the ratings of a review take from checks, and from the time before it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EarlierJudgement {
    /// The check that counted for each question when the review began.
    pub checks: BTreeMap<NodeId, Check>,
    /// The checks that took their place in the review: new ones, and those that a retest or a
    /// withdrawal uncovered. `None` if none is left.
    pub new_checks: BTreeMap<NodeId, Option<Check>>,
    /// All checks up to the end of the review.
    pub log: Arc<CheckLog>,
    /// The review that `ratings` come from.
    pub builds_on: Option<ReviewId>,
    pub ratings: LastRatings,
    /// Whether the review was finished without a signed copy, so that the rules of format 3 apply.
    pub is_format_3: bool,
}

impl EarlierJudgement {
    /// Sets the checks of `review`, given those `before` it and the `log` that adds its own.
    pub fn set_checks(&mut self, review: ReviewId, before: &CheckLog, log: CheckLog) {
        let counted = before.all_lowest().map(|it| (it.question.clone(), it.check.clone()));
        self.checks = counted.collect();
        self.new_checks = self.checks.keys().map(|it| (it.clone(), None)).collect();
        for lowest in log.all_lowest() {
            let is_same = before.lowest(&lowest.question).is_some_and(|it| it.id == lowest.id);
            if is_same && lowest.place != CheckPlace::during(review) {
                self.new_checks.remove(&lowest.question);
            } else {
                self.new_checks.insert(lowest.question.clone(), Some(lowest.check.clone()));
            }
        }
        self.log = Arc::new(log);
    }
}

impl Review {
    /// Adds the agreements that last and the checks that count to `inputs`, which has this review's
    /// answers and agreements.
    pub fn apply_judgement(&mut self, framework: &Framework, inputs: &mut ScoringInputs) {
        let earlier = Arc::clone(&self.earlier);
        for (question, last) in &earlier.ratings {
            if let Some(LastingAgreement { agreement, by, at, .. }) = last.agreed.clone()
                && let Some(value) = agreement.value.clone()
                && (!self.dossier.decided.contains(question) || self.dossier.is_left_open(question))
                && (earlier.is_format_3 || !self.has_changed_answers(inputs, question))
            {
                inputs.agreed.insert(question.clone(), value);
                if self.dossier.decided.remove(question) {
                    self.dossier.left_standing.insert(question.clone());
                }
                self.dossier.agreed.insert(question.clone(), vec![(agreement, by, at)]);
            }
        }
        if earlier.is_format_3 {
            inputs.checks = self.checks_of_format_3(framework, inputs);
            return;
        }
        for (question, check) in &earlier.new_checks {
            inputs.checks.extend(check.clone().map(|it| (question.clone(), it)));
        }
        if !earlier.checks.is_empty() {
            self.apply_earlier_checks(framework, inputs);
        }
    }

    /// Applies rule 2 to the checks from before this review. Each of them counts, or gives way to
    /// lower answers, or leaves the rating where it fell to in an earlier review.
    fn apply_earlier_checks(&self, framework: &Framework, inputs: &mut ScoringInputs) {
        let claims = Claims::new(framework, &self.earlier, inputs);
        for question in self.earlier.checks.keys() {
            // A new check is in `inputs` already.
            let Some(check) = self.earlier_check(question) else { continue };
            let Some(scale) = framework.node(question).and_then(|it| framework.scale_of(it)) else {
                continue;
            };
            let claimed = height_in(&claims.said, question, scale);
            let has_changed = self.has_changed_answers(inputs, question);
            let is_agreed_now =
                self.dossier.decided.contains(question) && inputs.agreed.contains_key(question);

            let may_give_way = if let Some(last_rating) = self.rating_below(check, question) {
                // The rating fell below the check earlier. Only a new answer or agreement moves it,
                // so that silence doesn't bring the check back.
                let has_new_claim = claimed.is_some() && (has_changed || is_agreed_now);
                if !has_new_claim {
                    // Answers that give the same rating needn't be overridden, unless they are
                    // hidden: the outcome must not depend on those.
                    if claimed != height(scale, last_rating) || self.hides_answers() {
                        inputs.kept_ratings.insert(question.clone(), last_rating.clone());
                    }
                    continue;
                }
                true
            } else {
                // The check has outranked the earlier answers, so it also outranks the same or
                // better ones. It takes a fall in the answers, or a new agreement.
                let before = height_in(&claims.before, question, scale);
                let now = height_in(&claims.answered, question, scale);
                let has_fallen = has_changed && (before.is_none() || now < before);
                has_fallen || is_agreed_now
            };
            // The rating follows the claim only up to the check.
            let checked_level = scale.level_number(&check.level);
            let is_below_check = claimed.is_some_and(|(level, _)| Some(level) < checked_level);
            if !(may_give_way && is_below_check) {
                inputs.checks.insert(question.clone(), check.clone());
            }
        }
    }

    /// Returns the last rating of `question`, if that had fallen below this very `check`.
    fn rating_below(&self, check: &Check, question: &NodeId) -> Option<&Rating> {
        let below = self.earlier.ratings.get(question)?.below_check.as_ref()?;
        (below.check == check.into()).then_some(&below.rating)
    }

    /// Returns whether a person answers `question` for the first time, or otherwise than they last
    /// did.
    pub fn has_changed_answers(&self, inputs: &ScoringInputs, question: &NodeId) -> bool {
        let last = self.earlier.ratings.get(question);
        let differs = |(member, value): (MemberId, &AnswerValue)| {
            if matches!(value, AnswerValue::Text(_) | AnswerValue::Number(_)) {
                return true;
            }
            last.and_then(|it| it.levels.get(&member)).map(Option::as_ref) != Some(value.option())
        };
        !self.hides_answers() && given_answers(inputs, question).any(differs)
    }

    /// Returns the last ratings at the end of this review. Levels that were never revealed are left
    /// out.
    pub fn last_ratings(&self, framework: &Framework) -> LastRatings {
        let mut ratings = self.earlier.ratings.clone();
        let Some(inputs) = self.inputs.as_deref().filter(|_| !self.hides_answers()) else {
            return ratings;
        };
        let mut overtaken = BTreeMap::new();
        if !self.earlier.checks.is_empty() {
            overtaken = Claims::new(framework, &self.earlier, inputs).said;
            overtaken.extend(inputs.kept_ratings.clone());
            overtaken.retain(|question, _| !inputs.checks.contains_key(question));
        }
        for question in framework.questions().into_iter().map(|it| &it.id) {
            let last = ratings.entry(question.clone()).or_default();
            if !self.is_secret() {
                last.levels.extend(
                    given_answers(inputs, question)
                        .map(|(member, value)| (member, value.option().cloned())),
                );
            }
            last.agreed =
                self.earlier_agreement(question).cloned().or_else(|| self.own_agreement(question));
            last.below_check = self
                .earlier_check(question)
                .zip(overtaken.remove(question))
                .map(|(check, rating)| BelowCheck { check: check.into(), rating });
        }
        ratings.retain(|_, it| *it != LastRating::default());
        ratings
    }

    fn own_agreement(&self, question: &NodeId) -> Option<LastingAgreement> {
        let (mut agreement, by, at) = self.dossier.agreed.get(question)?.first()?.clone();
        agreement.value.as_ref()?;
        agreement.based_on.clear();
        for (_, words) in &mut agreement.dissent {
            words.clear();
        }
        Some(LastingAgreement { agreement, by, at, since: self.title.clone() })
    }

    /// Returns the agreement on `question` that was made in an earlier review, if it still lasts.
    pub fn earlier_agreement(&self, question: &NodeId) -> Option<&LastingAgreement> {
        if self.dossier.decided.contains(question) || !self.dossier.agreed.contains_key(question) {
            return None;
        }
        self.earlier.ratings.get(question)?.agreed.as_ref()
    }

    /// Returns the lowest standing check of `question`, unless this review has changed that. The
    /// answers may have fallen below it.
    pub fn earlier_check(&self, question: &NodeId) -> Option<&Check> {
        if self.earlier.new_checks.contains_key(question) {
            return None;
        }
        self.earlier.checks.get(question)
    }

    /// Returns the level that an earlier check or agreement gave `question`, if that still counts.
    pub fn standing_level(&self, question: &NodeId) -> Option<&OptionId> {
        if self.check_of(question).is_some() {
            return self.earlier_check(question).map(|it| &it.level);
        }
        self.earlier_agreement(question)?.agreement.value.as_ref()?.option()
    }

    /// Returns the default reason for agreeing on `value`: last time's, if the level stays.
    pub fn suggested_reason(&self, question: &NodeId, value: Option<&AnswerValue>) -> &str {
        let level = value.and_then(AnswerValue::option);
        if level.is_some() && level == self.standing_level(question) {
            self.standing_reason(question)
        } else {
            ""
        }
    }

    /// Returns the reason that an earlier review agreed on for the [standing
    /// level](Self::standing_level) of `question`; empty if there is none.
    pub fn standing_reason(&self, question: &NodeId) -> &str {
        match self.earlier_agreement(question) {
            Some(earlier) if self.check_of(question).is_none() => &earlier.agreement.reason,
            _ => "",
        }
    }

    /// Returns whether an answer has changed since the earlier check of `question`, and not all of
    /// them confirm it.
    pub fn contradicts_earlier_check(&self, question: &NodeId) -> bool {
        let Some((check, inputs)) = self.earlier_check(question).zip(self.inputs.as_ref()) else {
            return false;
        };
        self.has_changed_answers(inputs, question)
            && given_answers(inputs, question).any(|(_, it)| it.option() != Some(&check.level))
    }

    /// Returns whether a changed answer has ended the earlier agreement on `question`, and not all
    /// answers confirm its level.
    pub(crate) fn contradicts_earlier_agreement(&self, question: &NodeId) -> bool {
        let agreed = self
            .earlier
            .ratings
            .get(question)
            .and_then(|it| it.agreed.as_ref()?.agreement.value.as_ref());
        agreed.zip(self.inputs.as_ref()).is_some_and(|(agreed, inputs)| {
            self.has_changed_answers(inputs, question)
                && given_answers(inputs, question).any(|(_, it)| it.option() != agreed.option())
        })
    }

    /// Returns whether `question` has answers, and all of them are on one side of the level that an
    /// earlier review agreed on.
    pub(crate) fn is_answered_beside_earlier_agreement(
        &self,
        scale: &Scale,
        question: &NodeId,
    ) -> bool {
        let number = |value: &AnswerValue| scale.level_number(value.option()?);
        let last = self.earlier.ratings.get(question);
        let agreed = last.and_then(|it| number(it.agreed.as_ref()?.agreement.value.as_ref()?));
        let answers = self.inputs.iter().flat_map(|it| given_answers(it, question));
        let levels: Vec<_> = answers.filter_map(|(_, value)| number(value)).collect();
        let (Some(agreed), Some(lowest), Some(highest)) =
            (agreed, levels.iter().min(), levels.iter().max())
        else {
            return false;
        };
        !self.hides_answers() && !(*lowest..=*highest).contains(&agreed)
    }

    /// Returns the levels that people had chosen when they reached the earlier agreement that still
    /// rates `question`; empty if there is none.
    pub fn levels_behind_earlier_agreement(&self, question: &NodeId) -> Vec<&OptionId> {
        let last = self.earlier_agreement(question).and(self.earlier.ratings.get(question));
        last.into_iter().flat_map(|it| it.levels.values()).flatten().collect()
    }

    /// Returns the levels of the answers to `question` that count.
    pub fn chosen_levels(&self, question: &NodeId) -> ChosenLevels {
        let answers = self.inputs.iter().filter_map(|it| it.answers_to(question)).flatten();
        answers.map(|(member, it)| (*member, it.value.option().cloned())).collect()
    }
}

impl Workspace {
    /// Returns the reason for the agreed level that rates `question`, if a deliverable may print
    /// it. One that names a member could say who answered what.
    pub fn printable_reason<'a>(&self, review: &'a Review, question: &NodeId) -> Option<&'a str> {
        let outcome = review.result.as_ref()?.questions.get(question)?;
        let is_agreed_level = outcome.how.is_agreed() && outcome.option.is_some();
        if !is_agreed_level || review.check_of(question).is_some() {
            return None;
        }
        let (agreement, ..) = review.dossier.agreed.get(question)?.first()?;
        let reason = agreement.reason.trim();
        // A person who joined after the signature has answered nothing.
        let fixed = review.fixed_names.as_ref();
        let members = self
            .members
            .values()
            .filter(|member| fixed.is_none_or(|it| it.people.contains_key(&member.id)));
        // The name of an erased person is no longer known here, so no reason can be cleared.
        if members.clone().any(|it| it.is_erased) {
            return None;
        }
        let mut names = members.flat_map(|it| words_of(&it.name));
        let has_name = names.any(|name| words_of(reason).any(|it| is_same_name(it, name)));
        (!reason.is_empty() && !has_name).then_some(reason)
    }
}

/// Returns the words of `text`, without initials and the “s” of “Ben's”.
fn words_of(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| it.chars().nth(1).is_some())
}

impl DossierView {
    pub(crate) fn is_left_open(&self, question: &NodeId) -> bool {
        self.agreed
            .get(question)
            .is_some_and(|all| all.iter().all(|(agreement, ..)| agreement.value.is_none()))
    }
}

/// The ratings that the questions with an earlier check would have without it.
struct Claims {
    /// By the levels that people chose last.
    before: BTreeMap<NodeId, Rating>,
    /// By this review's answers.
    answered: BTreeMap<NodeId, Rating>,
    /// By the agreement, or else by this review's answers.
    said: BTreeMap<NodeId, Rating>,
}

impl Claims {
    fn new(framework: &Framework, earlier: &EarlierJudgement, inputs: &ScoringInputs) -> Self {
        let rate = |it: &ScoringInputs| rate_questions(framework, it, earlier.checks.keys());
        let mut trial =
            ScoringInputs { roles: inputs.roles.clone(), ..ScoringInputs::new(inputs.as_of) };
        for question in earlier.checks.keys() {
            let levels = earlier.ratings.get(question).into_iter().flat_map(|it| &it.levels);
            trial.answers_mut(question.clone()).extend(levels.filter_map(|(member, level)| {
                Some((*member, Arc::new(Answer::new(AnswerValue::Option(level.clone()?)))))
            }));
        }
        let before = rate(&trial);
        trial.answers.clone_from(&inputs.answers);
        let answered = rate(&trial);
        trial.agreed.clone_from(&inputs.agreed);
        Self { before, answered, said: rate(&trial) }
    }
}

/// Returns the key that orders ratings: the number of the level, and the exact value, which may be
/// above it.
fn height<'a>(scale: &Scale, rating: &'a Rating) -> Option<(usize, Option<&'a Exact>)> {
    let Rating::Level { id, value, .. } = rating else { return None };
    Some((scale.level_number(id)?, value.as_ref()))
}

/// Returns the [`height`] of the rating of `question`; `None` if `ratings` gives it no level.
fn height_in<'a>(
    ratings: &'a BTreeMap<NodeId, Rating>,
    question: &NodeId,
    scale: &Scale,
) -> Option<(usize, Option<&'a Exact>)> {
    height(scale, ratings.get(question)?)
}

/// Returns the answers to `question` other than “don't know”.
pub(super) fn given_answers<'a>(
    inputs: &'a ScoringInputs,
    question: &NodeId,
) -> impl Iterator<Item = (MemberId, &'a AnswerValue)> {
    let answers = inputs.answers_to(question).into_iter().flatten();
    answers
        .map(|(member, it)| (*member, &it.value))
        .filter(|(_, value)| **value != AnswerValue::DontKnow)
}
