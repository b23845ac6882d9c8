//! Causes of the difference between two results.
//!
//! The inputs of the earlier review are turned into those of the later one, one [`Cause`] at a
//! time, and scored after each step. So the parts add up exactly.
//!
//! **Invariant:** a changed answer counts as progress only if it shows in the later result. A claim
//! that a decision or a check overrules is no progress that they then take back.

use std::{
    cmp::Ordering,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId},
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{Framework, Scale},
    score::{QuestionAnswers, QuestionValue, ReviewOutcome, ScoringInputs, score_review},
};

use crate::{
    content::{
        check::{CheckLog, CheckState},
        retrospect::{Cause, Causes, MovedQuestion},
    },
    editions,
    snapshot::{Review, Workspace},
};

/// Minimum number of people who came or went for their effect to be published. Below it, it shows
/// how one person answers.
const MIN_PEOPLE: usize = 3;

/// A review with its result.
#[derive(Debug, Clone, Copy)]
pub struct ComparedAnswers<'a> {
    pub framework: &'a Framework,
    pub inputs: &'a ScoringInputs,
    /// The result of `inputs`, as it is shown.
    pub outcome: &'a ReviewOutcome,
    /// The result by today's rules, if `outcome` was signed with other figures.
    pub recalculated: Option<&'a ReviewOutcome>,
    pub is_imported: bool,
    /// The questions whose ratings are the lead's judgement.
    pub judgements: &'a BTreeSet<NodeId>,
    /// All checks up to the end of the review.
    pub checks: &'a CheckLog,
}

impl<'a> ComparedAnswers<'a> {
    /// Returns `None` if `review` has no result here.
    pub fn of(
        workspace: &'a Workspace,
        review: &'a Review,
        judgements: &'a BTreeSet<NodeId>,
    ) -> Option<Self> {
        let inputs = review.inputs.as_ref()?;
        let outcome = review.result.as_ref()?;
        Some(Self {
            framework: workspace.framework_of(review)?,
            inputs,
            outcome,
            recalculated: review.differing_result(),
            is_imported: review.is_imported(),
            judgements,
            checks: &review.earlier.log,
        })
    }

    /// Returns the signed overall score minus the recalculated one; zero unless there are both.
    fn signed_excess(self) -> Exact {
        let score = |it: &'a ReviewOutcome| it.overall()?.value.as_ref();
        match score(self.outcome).zip(self.recalculated.and_then(score)) {
            Some((signed, recalculated)) => signed - recalculated,
            None => Exact::zero(),
        }
    }

    fn scale(self, question: &NodeId) -> Option<&'a Scale> {
        self.framework.scale_of(self.framework.node(question)?)
    }
}

impl Causes {
    /// Splits the difference between an earlier and a later review.
    ///
    /// Both are compared by today's rules. The rest of the difference between their signed figures
    /// is due to [`Cause::Rules`].
    pub fn new(before: ComparedAnswers<'_>, after: ComparedAnswers<'_>) -> Self {
        let old = before.recalculated.unwrap_or(before.outcome);
        let new = after.recalculated.unwrap_or(after.outcome);
        let mut causes = Self::by_one_set_of_rules(
            ComparedAnswers { outcome: old, ..before },
            ComparedAnswers { outcome: new, ..after },
        );
        let amount = &after.signed_excess() - &before.signed_excess();
        let moves_tier = old.tier != before.outcome.tier || new.tier != after.outcome.tier;
        if moves_tier {
            causes.of_tier.insert(Cause::Rules);
        }
        if moves_tier || !amount.is_zero() {
            let part = causes.parts.entry(Cause::Rules).or_insert_with(Exact::zero);
            *part = &*part + &amount;
        }
        causes
    }

    fn by_one_set_of_rules(before: ComparedAnswers<'_>, after: ComparedAnswers<'_>) -> Self {
        let mut path = Transition::begin(before, after);
        if [before, after].iter().any(|it| !it.outcome.rated_groups.is_empty()) {
            // Scores for groups don't say which questions are behind them.
            path.causes.parts.clear();
            path.record(Cause::Source);
            return path.causes;
        }
        // With the same questions, only the rules of another edition can move the result.
        let has_other_rules = !path.causes.parts.contains_key(&Cause::Questions)
            && before.framework.pack().ladders != after.framework.pack().ladders;
        path.record(if has_other_rules { Cause::Rules } else { Cause::Questions });
        let is_imported = before.is_imported || after.is_imported;
        if !is_imported {
            path.renew_evidence();
            path.record(Cause::Evidence);
            path.exchange_people();
            path.record(Cause::People);
            path.change_answers();
            path.record(Cause::Answers);
            path.repeat_checks();
            path.record(Cause::Recheck);
        }
        path.inputs = after.inputs.clone();
        path.record(if is_imported { Cause::Source } else { Cause::Judgement });
        path.causes
    }

    /// Returns the causes as a deliverable may show them: if only a few people came or went, as
    /// progress and the rest.
    #[must_use]
    pub fn for_readers(mut self) -> Self {
        let has_same_people = self.other_people == 0 && !self.parts.contains_key(&Cause::People);
        if has_same_people || self.other_people >= MIN_PEOPLE {
            return self;
        }
        let public =
            |it: Cause| if it.is_progress() || it == Cause::Rules { it } else { Cause::Other };
        let merge = |parts: &mut BTreeMap<Cause, Exact>| {
            for (cause, amount) in std::mem::take(parts) {
                let sum = parts.entry(public(cause)).or_insert_with(Exact::zero);
                *sum = &*sum + &amount;
            }
        };
        merge(&mut self.parts);
        self.questions.retain(|_, it| {
            merge(&mut it.parts);
            it.parts.retain(|_, amount| !amount.is_zero());
            !it.parts.is_empty()
        });
        self.of_tier = self.of_tier.into_iter().map(public).collect();
        self
    }

    /// Counts the questions that `cause` raised, and those that it lowered.
    pub fn count_moved(&self, cause: Cause) -> (usize, usize) {
        let amounts = self.questions.values().filter_map(|it| it.parts.get(&cause));
        let lower = amounts.clone().filter(|it| it.is_negative()).count();
        (amounts.count() - lower, lower)
    }
}

impl MovedQuestion {
    /// Returns the levels that the same people's answers and repeated checks added.
    pub fn progress(&self) -> Exact {
        self.parts.iter().filter(|(cause, _)| cause.is_progress()).map(|(_, it)| it).sum()
    }

    /// Returns whether the question is better or worse. That needs a whole level, and progress in
    /// the same direction.
    pub fn direction(&self) -> Ordering {
        let direction = self.after.cmp(&self.before);
        let distance = (&self.after - &self.before).max(&self.before - &self.after);
        if distance >= Exact::one() && self.progress().cmp(&Exact::zero()) == direction {
            direction
        } else {
            Ordering::Equal
        }
    }
}

/// Returns the number of the level that `question` has in `outcome`; a fraction if it is between
/// two.
fn level_number(scale: &Scale, outcome: &ReviewOutcome, question: &NodeId) -> Option<Exact> {
    let rated = outcome.questions.get(question)?;
    let QuestionValue::Value { value, .. } = &rated.value else { return None };
    let option = scale.options.get(rated.option?)?;
    let between =
        value.as_ref().filter(|_| *value != option.value).and_then(|it| scale.number_of_value(it));
    between.or_else(|| scale.level_number(&option.id).map(Exact::count))
}

/// Returns the number of the level that `value` names.
fn chosen_number(scale: &Scale, value: &AnswerValue) -> Option<Exact> {
    scale.level_number(value.option()?).map(Exact::count)
}

/// Gives `key` the `value`, or removes it.
fn set_entry<V: Clone>(map: &mut BTreeMap<NodeId, V>, key: &NodeId, value: Option<&V>) {
    match value {
        Some(it) => map.insert(key.clone(), it.clone()),
        None => map.remove(key),
    };
}

/// A question that has the same levels in both reviews, and a rating in each.
struct SharedQuestion<'a> {
    id: NodeId,
    scale: &'a Scale,
    /// Number of its level after the steps so far.
    level: Exact,
    later_answers: Arc<QuestionAnswers>,
    /// Whether a retest led from the earlier review's check to the later one's.
    is_retested: bool,
}

/// Returns whether retests explain the difference between the checks that count for a question. A
/// test of something else compares unlike with unlike.
fn is_retested(reviews: [ComparedAnswers<'_>; 2], ids: [&NodeId; 2], scale: &Scale) -> bool {
    let [before, after] = reviews;
    let [was, id] = ids;
    let Some(old) = before.inputs.checks.get(was) else { return false };
    let Some(new) = after.inputs.checks.get(id).and_then(|it| after.checks.find(id, it)) else {
        return false;
    };
    if new.is_legacy {
        // Older formats knew only retests, and a new edition kept only the last one.
        true
    } else if scale.level_number(&new.check.level) < scale.level_number(&old.level) {
        after.checks.retested_by(new).any(|it| before.checks.find(was, &it.check).is_some())
    } else {
        after.checks.find(id, old).is_some_and(|it| it.state == CheckState::Retested)
    }
}

/// Inputs on their way from the earlier review to the later one.
struct Transition<'a> {
    after: ComparedAnswers<'a>,
    shared: Vec<SharedQuestion<'a>>,
    inputs: ScoringInputs,
    /// The inputs that were scored last.
    scored: Option<ScoringInputs>,
    /// Overall score and rank of the tier after the steps so far. A step that leaves none keeps the
    /// previous one.
    score: Option<Exact>,
    tier: Option<usize>,
    causes: Causes,
}

impl<'a> Transition<'a> {
    /// Starts with the later review's questions. The shared ones have their earlier inputs.
    fn begin(before: ComparedAnswers<'_>, after: ComparedAnswers<'a>) -> Self {
        let old = before.inputs;
        let mut inputs = after.inputs.clone();
        inputs.as_of = old.as_of;
        inputs.facts.clone_from(&old.facts);
        inputs.roles.extend(old.roles.clone());
        let mut shared = Vec::new();
        for (was, id) in editions::unique_successors(before.framework, after.framework) {
            let (Some(old_scale), Some(scale)) = (before.scale(&was), after.scale(&id)) else {
                continue;
            };
            if old_scale.levels().map(|it| &it.id).eq(scale.levels().map(|it| &it.id))
                && level_number(scale, after.outcome, &id).is_some()
                && let Some(level) = level_number(old_scale, before.outcome, &was)
            {
                set_entry(&mut inputs.answers, &id, old.answers.get(&was));
                set_entry(&mut inputs.agreed, &id, old.agreed.get(&was));
                set_entry(&mut inputs.checks, &id, old.checks.get(&was));
                set_entry(&mut inputs.kept_ratings, &id, old.kept_ratings.get(&was));
                set_entry(&mut inputs.imported.questions, &id, old.imported.questions.get(&was));
                let later_answers = after.inputs.answers.get(&id).cloned().unwrap_or_default();
                let is_retested = is_retested([before, after], [&was, &id], scale);
                shared.push(SharedQuestion { id, scale, level, later_answers, is_retested });
            }
        }
        let mut causes = Causes { compared: shared.len(), ..Causes::default() };
        let count_rated = |outcome: &ReviewOutcome| {
            outcome.questions.values().filter(|it| it.option.is_some()).count()
        };
        if count_rated(before.outcome).max(count_rated(after.outcome)) > shared.len() {
            causes.parts.insert(Cause::Questions, Exact::zero());
        }
        let scores = before.outcome.overall().zip(after.outcome.overall());
        let scores = scores.filter(|(old, new)| old.measure == new.measure && new.value.is_some());
        let score = scores.and_then(|(old, _)| old.value.clone());
        let tier = before.outcome.tier.as_ref().map(|it| it.rank);
        Self { after, shared, inputs, scored: None, score, tier, causes }
    }

    /// Scores the inputs, and attributes all that moved since the last step to `cause`.
    fn record(&mut self, cause: Cause) {
        self.inputs.signed_ratings.clear();
        if self.scored.as_ref() == Some(&self.inputs) {
            return;
        }
        self.scored = Some(self.inputs.clone());
        let outcome = score_review(self.after.framework, &self.inputs);
        let mut amount = Exact::zero();
        if let Some((score, new)) =
            self.score.as_mut().zip(outcome.overall().and_then(|it| it.value.as_ref()))
        {
            amount = new - score;
            score.clone_from(new);
        }
        let mut has_effect = !amount.is_zero();
        if let Some(rank) = outcome.tier.as_ref().map(|it| it.rank)
            && self.tier.replace(rank).is_some_and(|it| it != rank)
        {
            self.causes.of_tier.insert(cause);
            has_effect = true;
        }
        for it in &mut self.shared {
            let Some(level) =
                level_number(it.scale, &outcome, &it.id).filter(|new| *new != it.level)
            else {
                continue;
            };
            let unmoved = || MovedQuestion {
                before: it.level.clone(),
                after: it.level.clone(),
                parts: BTreeMap::new(),
            };
            let moved = self.causes.questions.entry(it.id.clone()).or_insert_with(unmoved);
            moved.parts.insert(cause, &level - &it.level);
            moved.after.clone_from(&level);
            it.level = level;
            has_effect = true;
        }
        if has_effect {
            self.causes.parts.insert(cause, amount);
        }
    }

    /// Moves on to the later day. People get their later evidence in the same step, or renewing it
    /// would be progress.
    fn renew_evidence(&mut self) {
        let later = self.after.inputs;
        self.inputs.as_of = later.as_of;
        for it in &self.shared {
            if let Some((check, new)) =
                self.inputs.checks.get_mut(&it.id).zip(later.checks.get(&it.id))
            {
                check.date = new.date;
                check.method = new.method;
            }
            for (member, answer) in self.inputs.answers_mut(it.id.clone()) {
                if let Some(new) = it.later_answers.get(member) {
                    *answer =
                        Arc::new(Answer { value: answer.value.clone(), ..Answer::clone(new) });
                }
            }
        }
    }

    /// Takes the later answers, except of people who chose a level both times.
    fn exchange_people(&mut self) {
        self.inputs.roles.clone_from(&self.after.inputs.roles);
        let mut others: BTreeSet<MemberId> = BTreeSet::new();
        for question in &self.shared {
            // Other people don't move a rating that stays as it was.
            if let Some(kept) = self.after.inputs.kept_ratings.get(&question.id) {
                self.inputs.kept_ratings.insert(question.id.clone(), kept.clone());
            }
            let answers = self.inputs.answers_mut(question.id.clone());
            let mut earlier =
                std::mem::replace(answers, QuestionAnswers::clone(&question.later_answers));
            others.extend(earlier.keys().filter(|it| !answers.contains_key(it)));
            let has_level =
                |answer: &Answer| chosen_number(question.scale, &answer.value).is_some();
            for (member, answer) in answers {
                match earlier.remove(member) {
                    Some(old) if has_level(&old) && has_level(answer) => *answer = old,
                    Some(_) => {}
                    None => drop(others.insert(*member)),
                }
            }
        }
        self.causes.other_people = others.len();
    }

    /// Takes the later answers and decisions of questions whose later rating follows the answers.
    fn change_answers(&mut self) {
        let later = self.after.inputs;
        for it in &self.shared {
            // The lead's own answer can rise with her judgement, and doesn't make it progress.
            let has_risen = || {
                level_number(it.scale, self.after.outcome, &it.id).is_some_and(|new| new > it.level)
            };
            if self.after.judgements.contains(&it.id) && has_risen() {
                continue;
            }
            let is_judged = self.inputs.agreed.contains_key(&it.id)
                || later.agreed.contains_key(&it.id)
                || self.inputs.kept_ratings.contains_key(&it.id)
                || self.inputs.checks.contains_key(&it.id);
            if !later.checks.contains_key(&it.id) && (!is_judged || self.follows_answers(it)) {
                self.inputs.checks.remove(&it.id);
                set_entry(&mut self.inputs.kept_ratings, &it.id, later.kept_ratings.get(&it.id));
                self.inputs.answers.insert(it.id.clone(), Arc::clone(&it.later_answers));
                set_entry(&mut self.inputs.agreed, &it.id, later.agreed.get(&it.id));
            }
        }
    }

    /// Returns whether people's answers moved in the direction of the rating, and one of them at
    /// least as much and as far.
    fn follows_answers(&self, it: &SharedQuestion<'_>) -> bool {
        let Some(rating) = level_number(it.scale, self.after.outcome, &it.id) else { return false };
        // For a fall all differences are reversed, so that the same comparisons apply.
        let ahead =
            |one: &Exact, other: &Exact| if rating < it.level { other - one } else { one - other };
        let earlier = self.inputs.answers_to(&it.id).into_iter().flatten();
        let moves: Vec<(Exact, Exact)> = earlier
            .filter_map(|(member, old)| {
                let new = chosen_number(it.scale, &it.later_answers.get(member)?.value)?;
                Some((ahead(&new, &chosen_number(it.scale, &old.value)?), ahead(&new, &rating)))
            })
            .collect();
        let step = ahead(&rating, &it.level);
        moves.iter().map(|(amount, _)| amount).sum::<Exact>() > Exact::zero()
            && moves.iter().any(|(moved, beyond)| *moved >= step && !beyond.is_negative())
    }

    fn repeat_checks(&mut self) {
        for SharedQuestion { id, .. } in self.shared.iter().filter(|it| it.is_retested) {
            if let Some((check, later)) =
                self.inputs.checks.get_mut(id).zip(self.after.inputs.checks.get(id))
            {
                check.clone_from(later);
            }
        }
    }
}
