//! The update for the board: what became of findings and actions since the last rating, on one day.
//!
//! **Invariant:** it repeats the last rating and never changes it. Each of its sentences is a [`PlanStatement`].

mod statement;

use std::collections::BTreeMap;

use muster_model::{
    findings::FindingState,
    ids::ActionId,
    judgement::JudgementKey,
    money::CostTotal,
    plan::{Action, ActionEntry},
    signing::{SignOff, SignOffProgress},
    time::Date,
    workspace::{Review, ReviewState, Workspace},
};

pub use self::statement::{FindingCounts, PlanStatement, RatingState};
use super::{
    brief::{Brief, Statement},
    plan::{PlanAction, PlanFinding, PlanView, Progress, rated_review},
};
use crate::text::i18n::tr;

/// An update, in the order in which it is read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BoardUpdate {
    pub headline: PlanStatement,
    pub rating: PlanStatement,
    /// The kind and extent of the review behind the rating.
    pub basis: Statement,
    /// Sentences about later reviews.
    pub since: Vec<PlanStatement>,
    /// Names the essentials that the headline of the rating counts.
    pub essentials: Option<Statement>,
    /// The findings, the actions, and their cost.
    pub totals: [PlanStatement; 3],
    pub plan: PlanView,
    /// The signed or else first due date of each open action that now has a later one, or none.
    pub postponed: BTreeMap<ActionId, Date>,
    /// Sentences about postponed actions and overdue routines.
    pub delays: Vec<PlanStatement>,
}

/// Returns the newest review in the series of `review`.
fn newest_review<'a>(workspace: &'a Workspace, review: &'a Review) -> &'a Review {
    let follows = |it: &&Review| workspace.review_series(it).iter().any(|it| it.id == review.id);
    workspace
        .reviews
        .values()
        .map(AsRef::as_ref)
        .filter(follows)
        .max_by_key(|it| it.ordinal)
        .unwrap_or(review)
}

/// Returns the review that an update about the series of `review` starts from: the last one that was signed or
/// finished, or else the last one with a result that all members can see.
pub fn last_rating<'a>(workspace: &'a Workspace, review: &'a Review) -> Option<&'a Review> {
    let newest = newest_review(workspace, review);
    let has_ratings = newest.inputs.as_ref().is_some_and(|it| {
        !it.answers.is_empty()
            || !it.imported.groups.is_empty()
            || !newest.board.decided.is_empty()
            || it.checks.keys().any(|id| newest.carried_check(id).is_none())
    });
    let own = newest.shareable().ok().filter(|it| has_ratings && !it.sealed);
    let last = own.or_else(|| workspace.previous_result(newest));
    let mut rated = std::iter::successors(last, |it| workspace.previous_result(it));
    // A review that is being corrected was finished before.
    rated.find(|it| workspace.has_final_findings(it) || it.revision() > 1).or(last)
}

/// Says why the totals of plan and update may differ while the review after the last rating is under way.
pub fn explain_other_totals(workspace: &Workspace, review: &Review) -> Option<String> {
    let (last, running) = (last_rating(workspace, review)?, rated_review(workspace, review)?);
    (last.ordinal < running.ordinal)
        .then(|| tr!("update-other-totals", last = &last.title, running = &running.title))
}

/// Returns the findings of `rated` with their actions, as of `today`.
pub(super) fn follow_plan(workspace: &Workspace, rated: &Review, today: Date) -> PlanView {
    // After a move to another edition, the actions live on in the plan of the newest review.
    let running = newest_review(workspace, rated);
    let newest = PlanView::new(workspace, running, today);
    if newest.review == Some(rated.id) {
        return newest;
    }
    // In a running review, a facilitator can reopen a finding or accept its risk. Its answers change nothing yet.
    let mut plan = PlanView::new(workspace, rated, today);
    for PlanFinding { finding, .. } in &mut plan.findings {
        let later = newest.findings.iter().map(|it| &it.finding).find(|it| it.id == finding.id);
        if let Some(later) = later.filter(|it| it.state != FindingState::Resolved)
            && running.settings.judgement.contains_key(&JudgementKey::Finding(later.id.clone()))
            && !(later.state.is_open() && finding.state.is_open())
        {
            finding.state = later.state;
        }
    }
    plan
}

impl BoardUpdate {
    /// Builds the update of `today` for the series of `review`; `None` if that has no rating yet.
    pub fn new(workspace: &Workspace, review: &Review, today: Date) -> Option<Self> {
        let (rated, newest) = (last_rating(workspace, review)?, newest_review(workspace, review));
        let plan = follow_plan(workspace, rated, today);
        let (brief, state) = (Brief::new(workspace, rated)?, rating_state(workspace, rated));
        let signed = PlanView::first_signed(workspace, rated)
            .filter(|_| matches!(state, RatingState::Signed(_)) || rated.revision() > 1);
        let postponed =
            signed.as_ref().map(|it| find_postponed(workspace, it, &plan)).unwrap_or_default();
        let mut since = Vec::new();
        if newest.id != rated.id && newest.state != ReviewState::Closed {
            since.push(PlanStatement::UnderWay(newest.title.clone()));
        } else if newest.id == rated.id && state != RatingState::Unfinished {
            since.push(PlanStatement::NotAssessedSince);
            since.extend(
                plan.next_review
                    .map(|due| PlanStatement::NextReview { due, is_overdue: due < today }),
            );
        }
        let (findings, actions) = (FindingCounts::new(&plan), plan.counts());
        let done = plan.actions().filter(|it| matches!(it.progress, Progress::Done(_)));
        let cost = PlanStatement::Cost {
            total: plan.cost(),
            done: total_cost(done),
            signed: signed.map(|it| it.cost()),
        };
        Some(Self {
            headline: PlanStatement::Progress { findings, actions },
            rating: PlanStatement::LastRating {
                review: rated.title.clone(),
                headline: brief.headline.to_string(),
                score: if brief.overall.rank.is_some() {
                    brief.overall.text
                } else {
                    String::new()
                },
                state,
            },
            basis: brief.basis,
            essentials: brief
                .coverage
                .into_iter()
                .find(|it| matches!(it, Statement::NamedEssentials { .. })),
            since,
            totals: [PlanStatement::Findings(findings), PlanStatement::Actions(actions), cost],
            delays: describe_delays(&plan, postponed.len()),
            postponed,
            plan,
        })
    }
}

fn find_postponed(
    workspace: &Workspace,
    signed: &PlanView,
    plan: &PlanView,
) -> BTreeMap<ActionId, Date> {
    let earlier_due = |now: &PlanAction| {
        let due = match signed.actions().find(|it| it.id == now.id) {
            Some(then) => then.due,
            None => first_due(workspace.plans.get(&plan.assessment)?.actions.get(&now.id)?),
        }?;
        now.due.is_none_or(|it| it > due).then_some((now.id, due))
    };
    plan.actions().filter(|it| it.is_open()).filter_map(earlier_due).collect()
}

/// Returns the first due date of `action`. A change on the day on which it was entered counts as a correction.
fn first_due(action: &Action) -> Option<Date> {
    let dates = action.history.iter().filter_map(|it| {
        if let ActionEntry::Due(due) = it.written.entry { Some((it.written.at, due)) } else { None }
    });
    let (entered, _) = dates.clone().filter(|it| it.1.is_some()).min()?;
    dates.filter(|it| it.0.date() == entered.date()).max()?.1
}

/// Adds up the costs of `actions`.
pub fn total_cost<'a>(actions: impl IntoIterator<Item = &'a PlanAction>) -> CostTotal {
    CostTotal::new(actions.into_iter().map(|it| it.cost.as_ref()))
}

fn rating_state(workspace: &Workspace, review: &Review) -> RatingState {
    let sign_off = workspace.sign_offs.get(&review.id);
    let is_complete = sign_off.map(SignOff::progress) == Some(SignOffProgress::Signed);
    match workspace.covering_signature(review) {
        Some(it) if is_complete && review.revision() > 1 => {
            RatingState::Corrected { rated: review.as_of, signed: it.at.date() }
        }
        Some(it) if is_complete => RatingState::Signed(it.at.date()),
        Some(_) => RatingState::PartlySigned(review.as_of),
        None if review.state == ReviewState::Closed => RatingState::Unsigned(review.as_of),
        None if review.revision() > 1 => RatingState::BeingCorrected,
        None => RatingState::Unfinished,
    }
}

fn describe_delays(plan: &PlanView, postponed: usize) -> Vec<PlanStatement> {
    let mut delays = Vec::new();
    if postponed > 0 {
        delays.push(PlanStatement::Postponed {
            n: postponed,
            of: plan.actions().filter(|it| it.is_open()).count(),
        });
    }
    let late = plan.routines.iter().filter(|it| it.days_overdue(plan.day).is_some());
    let titles: Vec<String> = late.map(|it| it.title.clone()).collect();
    if !titles.is_empty() {
        delays.push(PlanStatement::RoutinesOverdue { titles, of: plan.routines.len() });
    }
    delays
}

impl FindingCounts {
    fn new(plan: &PlanView) -> Self {
        let count = |state| plan.findings.iter().filter(|it| it.finding.state == state).count();
        Self {
            resolved: count(FindingState::Resolved),
            accepted: count(FindingState::RiskAccepted),
            open: plan.open_findings(),
            critical: statement::count_critical(plan.findings.iter().map(|it| &it.finding)),
        }
    }
}

impl PlanFinding {
    /// Says in a few words what became of it. Finished actions alone don't resolve it.
    pub fn describe_fate(&self) -> &'static str {
        match self.finding.state {
            FindingState::Resolved => tr!("update-resolved"),
            FindingState::RiskAccepted => tr!("update-accepted"),
            FindingState::New | FindingState::StillOpen
                if self.finding.planned.is_empty()
                    && self.finding.done.is_empty()
                    && self.actions.iter().all(PlanAction::is_dropped) =>
            {
                tr!("update-unplanned")
            }
            FindingState::New | FindingState::StillOpen
                if (self.finding.planned.is_empty()
                    || self.actions.iter().any(|it| !it.is_dropped()))
                    && !self.actions.iter().any(PlanAction::is_open) =>
            {
                tr!("update-actions-finished")
            }
            FindingState::New | FindingState::StillOpen => tr!("plan-stand-open"),
        }
    }
}
