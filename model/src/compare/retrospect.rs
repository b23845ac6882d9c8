//! All that a review's result says about earlier reviews and the plan, now and as it was signed.
//!
//! Earlier reviews can be changed, removed or imported afterwards, and the plan moves on. So a facilitator's signature
//! stores the [`Retrospect`] on the board, and the plan is read from the state of the board that was signed.
//! The exception is a comparison with a result that was declared wrong, by a correction or by removing a signed review.
//! It would report a change that didn't happen, so it is computed again.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use serde::{Deserialize, Serialize};

use super::causes::{Causes, ComparedAnswers};
use crate::{
    basis::QuestionCounts,
    ids::{ActionId, MeasureId, NodeId, ReviewId},
    plan::{Action, ActionPlan, ActionState},
    scoring::{Exact, QuestionValue, Tier},
    signing::Signature,
    time::Date,
    workspace::{Review, Workspace},
};

/// A review's comparison with those before it. It names no respondent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Retrospect {
    /// The [`Review::inputs_hash`] of the result that is compared, and from revision 2 on a slash and that number.
    pub about: String,
    /// Reviews before the previous one, oldest first.
    pub older: Vec<PastResult>,
    pub previous: PastResult,
    /// The main score of each dimension and group in the previous review.
    pub scores: BTreeMap<NodeId, (MeasureId, Option<Exact>)>,
    /// Its answers to featured questions that take a number.
    pub figures: BTreeMap<NodeId, Exact>,
    pub causes: Causes,
    /// Whether the previous review used another edition of the framework.
    pub has_other_edition: bool,
    /// Number of people who answered in the previous review; 0 if that is unknown.
    pub people: usize,
    /// Whether the previous review is a copy from another workspace, and this one isn't.
    pub follows_copy: bool,
    /// Set if the previous review was imported from a table.
    pub imported: Option<ImportedScores>,
    /// The actions that were open at the previous review or planned since, but not in this one.
    pub actions: ActionTally,
}

/// The parts of a framework that an imported table has scores for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImportedScores {
    Questions,
    Groups,
}

/// The overall result of a review. Tier and score are `None` if too few questions were rated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastResult {
    pub title: String,
    pub day: Date,
    pub tier: Option<Tier>,
    pub score: Option<(MeasureId, Exact)>,
    /// Lowest and highest possible score, which may depend on the questions that were asked.
    pub range: Option<(Exact, Exact)>,
}

/// Actions by their state on one day. Each is in exactly one field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionTally {
    /// Titles, in alphabetical order.
    pub done: Vec<String>,
    /// Titles of those that were dropped or deleted.
    pub dropped: Vec<String>,
    pub overdue: usize,
    /// Open, and not overdue.
    pub open: usize,
}

impl ActionTally {
    /// Counts `actions` as of `day`.
    pub fn new<'a>(actions: impl IntoIterator<Item = &'a Action>, day: Date) -> Self {
        let mut tally = Self::default();
        for it in actions {
            match it.status {
                ActionState::Done(_) => tally.done.push(it.title.clone()),
                ActionState::Dropped(_) => tally.dropped.push(it.title.clone()),
                ActionState::Open | ActionState::InProgress if it.is_overdue(day) => {
                    tally.overdue += 1;
                }
                ActionState::Open | ActionState::InProgress => tally.open += 1,
            }
        }
        tally.done.sort();
        tally.dropped.sort();
        tally
    }

    /// Returns the number of actions.
    pub fn total(&self) -> usize {
        self.done.len() + self.dropped.len() + self.overdue + self.open
    }
}

/// A plan with the day on which it is judged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DatedPlan {
    pub plan: Arc<ActionPlan>,
    pub day: Date,
}

impl Workspace {
    /// Returns the last review before `review` in its series whose result all members can see.
    pub fn previous_result<'a>(&'a self, review: &'a Review) -> Option<&'a Review> {
        self.earlier_results(review).pop()
    }

    /// Returns such reviews, oldest first. One that holds only what was carried over was abandoned, and is left out.
    fn earlier_results<'a>(&'a self, review: &'a Review) -> Vec<&'a Review> {
        let has_ratings = |it: &Review| {
            it.inputs.as_ref().is_some_and(|inputs| {
                !inputs.answers.is_empty()
                    || !inputs.imported.groups.is_empty()
                    || !it.board.decided.is_empty()
                    || inputs.checks.keys().any(|id| it.carried_check(id).is_none())
            })
        };
        let mut all = self.review_series(review);
        all.retain(|it| it.id != review.id && !it.hides_answers() && !it.sealed && has_ratings(it));
        all
    }

    /// Returns the first signature that covers the current result of `review`.
    pub fn covering_signature(&self, review: &Review) -> Option<&Signature> {
        self.sign_offs.get(&review.id)?.signatures.iter().find(|it| it.is_valid() && !it.outdated)
    }

    /// Returns the plan that deliverables of `review` show: as it was signed, or else as of its last change.
    pub fn reported_plan(&self, review: &Review) -> DatedPlan {
        let latest = self.latest_plan(review);
        let Some(signature) = self.covering_signature(review) else { return latest };
        DatedPlan { plan: signature.plan.clone().unwrap_or(latest.plan), day: signature.at.date() }
    }

    /// Returns the current plan as of its last change, or as of `review` if that is later.
    pub fn latest_plan(&self, review: &Review) -> DatedPlan {
        let plan = self.plans.get(&review.assessment).cloned().unwrap_or_default();
        let changes = plan.actions.values().flat_map(|it| &it.history);
        let day = changes.map(|it| it.written.at.date()).fold(review.as_of, Date::max);
        DatedPlan { plan, day }
    }

    /// Returns the retrospect that deliverables of `review` show; `None` for the first review of a series.
    pub fn retrospect(&self, review: &Review) -> Option<Arc<Retrospect>> {
        let mut earlier = self.earlier_results(review);
        if let Some(signature) = self.covering_signature(review) {
            if let Some(stored) = self.signed_retrospect(review)
                && !self.has_outdated_retrospect(review)
            {
                return Some(Arc::clone(stored));
            }
            // It is outdated, there was nothing to store, or the signer was no facilitator.
            let before = self.events.iter().take_while(|it| it.op != signature.op);
            let known: BTreeSet<ReviewId> = before.map(|it| ReviewId::of_op(it.op)).collect();
            earlier.retain(|it| known.contains(&it.id));
        }
        self.look_back(review, &earlier, &self.reported_plan(review)).map(Arc::new)
    }

    fn signed_retrospect<'a>(&'a self, review: &'a Review) -> Option<&'a Arc<Retrospect>> {
        let signed = self.covering_signature(review)?.review.as_deref().unwrap_or(review);
        signed.board.retrospect.as_ref().filter(|it| it.about == retrospect_subject(signed))
    }

    /// Returns whether `review` was signed with a comparison to a result that has since been corrected or removed.
    pub fn has_outdated_retrospect(&self, review: &Review) -> bool {
        let Some(stored) = self.signed_retrospect(review) else { return false };
        if !self.follows_correction(review) {
            return false;
        }
        let has_result = |earlier: &Review, past: &PastResult| {
            let figures =
                |it: &PastResult| (it.day, it.score.clone(), it.tier.clone().map(|it| it.id));
            self.past_result(earlier).is_some_and(|it| figures(&it) == figures(past))
        };
        let has_causes = |earlier: &Review| {
            let both = ComparedAnswers::of(self, earlier).zip(ComparedAnswers::of(self, review));
            both.is_some_and(|(before, now)| Causes::new(before, now) == stored.causes)
        };
        let mut earlier = self.earlier_results(review).into_iter();
        !(stored.older.iter().all(|past| earlier.any(|it| has_result(it, past)))
            && earlier.any(|it| has_result(it, &stored.previous) && has_causes(it)))
    }

    /// Returns the retrospect of `review` with today's reviews and plan.
    pub fn current_retrospect(&self, review: &Review, today: Date) -> Option<Retrospect> {
        let plan = self.plans.get(&review.assessment).cloned().unwrap_or_default();
        self.look_back(review, &self.earlier_results(review), &DatedPlan { plan, day: today })
    }

    fn look_back(
        &self,
        review: &Review,
        earlier: &[&Review],
        plan: &DatedPlan,
    ) -> Option<Retrospect> {
        let (previous, older) = earlier.split_last()?;
        let before = ComparedAnswers::of(self, previous)?;
        // In reverse, so that the first measure of each node remains.
        let measures = before.outcome.measures.iter().rev();
        let scores = measures
            .filter_map(|it| Some((it.node.clone()?, (it.measure.clone(), it.value.clone()))));
        let figure = |id: &NodeId| {
            let QuestionValue::Value { value, .. } = &before.outcome.questions.get(id)?.value
            else {
                return None;
            };
            Some((id.clone(), value.clone()?))
        };
        Some(Retrospect {
            about: retrospect_subject(review),
            older: older.iter().filter_map(|it| self.past_result(it)).collect(),
            previous: self.past_result(previous)?,
            scores: scores.collect(),
            figures: before.framework.pack().featured.iter().filter_map(figure).collect(),
            causes: Causes::new(before, ComparedAnswers::of(self, review)?),
            has_other_edition: before.framework.hash() != self.framework_of(review)?.hash(),
            people: if previous.is_imported() { 0 } else { before.outcome.coverage.people },
            follows_copy: previous.origin().is_some() && review.origin().is_none(),
            imported: previous.is_imported().then(|| {
                if previous.rates_groups() {
                    ImportedScores::Groups
                } else {
                    ImportedScores::Questions
                }
            }),
            actions: self.tally_since(previous, plan, Some(review)),
        })
    }

    /// Returns the overall result of `review`; `None` if its framework isn't here.
    pub fn past_result(&self, review: &Review) -> Option<PastResult> {
        let (framework, outcome) = (self.framework_of(review)?, review.result.as_ref()?);
        let stated = QuestionCounts::new(framework, outcome).suffices(framework).then_some(outcome);
        let overall = stated.and_then(|it| it.overall());
        Some(PastResult {
            title: review.title.clone(),
            day: review.as_of,
            tier: stated.and_then(|it| it.tier.clone()).filter(|_| framework.has_tier_headline()),
            range: overall.and_then(|it| it.range.clone()),
            score: overall.and_then(|it| Some((it.measure.clone(), it.value.clone()?))),
        })
    }

    /// Counts what became of the actions that were open at the review `since` or were planned afterwards. Those that
    /// result from the review `until` or a later one are left out.
    pub fn tally_since(
        &self,
        since: &Review,
        now: &DatedPlan,
        until: Option<&Review>,
    ) -> ActionTally {
        // Actions that were done before a late correction still belong to the time between the two reviews.
        let signed = match until {
            Some(_) => self.first_signed_plan(since),
            None => self.covering_signature(since).map(|_| self.reported_plan(since)),
        };
        ActionTally::new(&self.actions_since(since, signed.as_ref(), now, until), now.day)
    }

    /// Returns the plan as it was signed before any correction of `review`; `None` if it isn't signed.
    pub fn first_signed_plan(&self, review: &Review) -> Option<DatedPlan> {
        let original = self.sign_offs.get(&review.id)?.earlier.iter().flatten().next();
        let signature = original.or_else(|| self.covering_signature(review))?;
        let plan = signature.plan.clone().unwrap_or_else(|| self.latest_plan(review).plan);
        Some(DatedPlan { plan, day: signature.at.date() })
    }

    /// Returns the actions that [`Self::tally_since`] counts. One that is in the `signed` plan and was deleted is
    /// returned as dropped, unless it was done.
    pub fn actions_since(
        &self,
        since: &Review,
        signed: Option<&DatedPlan>,
        now: &DatedPlan,
        until: Option<&Review>,
    ) -> Vec<Action> {
        let signed = signed.map(|it| &it.plan);
        let mut actions: BTreeMap<ActionId, Action> = BTreeMap::new();
        // Closed actions stay behind when an assessment moves to another edition.
        let has_moved = until.is_some_and(|it| it.assessment != since.assessment);
        let left_behind = self.plans.get(&since.assessment).filter(|_| has_moved);
        // An action that is missing from the plans below was deleted.
        let deleted = |it: &Action| {
            let mut plans = left_behind.into_iter().chain([&now.plan]);
            let done = plans.find_map(|plan| plan.done_and_deleted.get(&it.id).copied());
            let status = done.map_or(ActionState::Dropped(now.day), ActionState::Done);
            (it.id, Action { status, ..it.clone() })
        };
        actions.extend(signed.iter().flat_map(|it| it.work()).map(deleted));
        let left_behind =
            left_behind.into_iter().flat_map(|it| it.work()).filter(|it| it.is_closed());
        actions.extend(left_behind.chain(now.plan.work()).map(|it| (it.id, it.clone())));

        let was_closed = |it: &Action| match signed {
            // A table from another tool may bring work that was finished long ago. One day allows for time zones.
            Some(plan) if !plan.actions.contains_key(&it.id) => it
                .status
                .closed_on()
                .is_some_and(|day| day.days_since_epoch() + 1 < since.as_of.days_since_epoch()),
            // A review counts its own actions, however early they were closed.
            _ if until.is_none() && it.review == Some(since.id) => false,
            Some(plan) => it.is_closed() && plan.actions.get(&it.id).is_some_and(Action::is_closed),
            None => it.status.closed_on().is_some_and(|day| {
                day < since.as_of || (until.is_none() && it.review.is_some() && day == since.as_of)
            }),
        };
        let is_later = |it: &Action| {
            let origin = it.review.and_then(|it| self.reviews.get(&it));
            origin.zip(until).is_some_and(|(origin, until)| origin.ordinal >= until.ordinal)
        };
        actions.into_values().filter(|it| !was_closed(it) && !is_later(it)).collect()
    }
}

/// Returns the value of [`Retrospect::about`]. A revision may have the same inputs as the one before it.
fn retrospect_subject(review: &Review) -> String {
    match review.revision() {
        1 => review.inputs_hash.clone(),
        revision => format!("{}/{revision}", review.inputs_hash),
    }
}
