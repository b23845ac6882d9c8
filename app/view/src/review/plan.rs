//! The plan on a given day: findings with their actions, totals and routines. Plan, Home, requests for status and the
//! update for the board all show this one view.
//!
//! **Invariant:** each action is listed once, and no finding comes from answers that are still secret.

mod routines;

use std::collections::BTreeMap;

use muster_model::{
    compare::retrospect::DatedPlan,
    ids::{ActionId, AssessmentId, ReviewId},
    judgement::FindingStatus,
    money::{CostTotal, Money},
    plan::{
        Action, ActionAssignee, ActionPlan, ActionState, DecisionRequest, FollowUpKey, sort_actions,
    },
    time::{Date, Timestamp},
    workspace::{Review, ReviewState, Workspace},
};
use schemars::JsonSchema;
use serde::Serialize;

pub use self::routines::{FigureText, PlanRoutine, RoutineRun, RoutineTest};
use super::brief::{BriefFinding, followed_findings};
use crate::text::{day::format_near_day, i18n::tr, labels};

/// Number of days before its date from which a routine counts as due.
const ROUTINE_NOTICE_DAYS: i64 = 14;

/// The plan on one day. It has the actions that were open at the review or were planned since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PlanView {
    pub day: Date,
    pub assessment: AssessmentId,
    /// The review of the findings; `None` while there is no result that all members can see.
    pub review: Option<ReviewId>,
    /// In the order of the review. Those that a finished review lists as resolved are left out.
    pub findings: Vec<PlanFinding>,
    /// Actions that belong to none of the findings.
    pub other_actions: Vec<PlanAction>,
    pub routines: Vec<PlanRoutine>,
    /// The decision that an update asks for.
    pub request: Option<DecisionRequest>,
    /// Due date of the next review, unless that has begun.
    pub next_review: Option<Date>,
}

/// A finding with its actions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PlanFinding {
    /// The finding with its latest state and response.
    pub finding: BriefFinding,
    /// Day on which its state was set, if that was after the review.
    pub decided_on: Option<Date>,
    /// Sentences about other states that were set concurrently.
    #[serde(skip)]
    pub conflict: Option<String>,
    /// In the order in which they were added, so that no edit moves a row.
    pub actions: Vec<PlanAction>,
}

/// An action on one day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PlanAction {
    pub id: ActionId,
    pub title: String,
    pub owner: Option<ActionAssignee>,
    /// Empty if it has no owner.
    pub owner_name: String,
    pub due: Option<Date>,
    pub cost: Option<Money>,
    pub progress: Progress,
    /// Day on which the owner was last asked for the status.
    pub asked: Option<Date>,
    /// Day on which the owner last gave the status.
    pub heard: Option<Date>,
    /// Day on which it was added, if that was after the day of the review and it wasn't signed.
    pub added: Option<Date>,
    /// Whether it was signed and then deleted. Unless it was done, it counts as dropped, on an unknown day.
    pub is_deleted: bool,
}

/// Progress of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "ActionProgress")]
#[expect(clippy::enum_variant_names, reason = "“in progress” is the name of the status")]
pub enum Progress {
    Done(Date),
    Dropped(Date),
    /// Open for this number of days after its due date.
    Overdue(i64),
    /// The owner confirmed it on that day.
    OnTrack(Date),
    InProgress,
    Open,
}

/// Actions by their state. Each is in exactly one field.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct ActionCounts {
    pub done: usize,
    pub dropped: usize,
    pub overdue: usize,
    pub not_yet_due: usize,
    /// Open, without a due date.
    pub undated: usize,
}

/// A plan, and the signed one against which additions and deletions are found.
#[derive(Clone, Copy)]
struct Plans<'a> {
    signed: Option<&'a DatedPlan>,
    current: &'a DatedPlan,
}

impl PlanView {
    /// Builds the plan of `today`. While `review` is secret or unanswered, the findings are the previous review's.
    pub fn new(workspace: &Workspace, review: &Review, today: Date) -> Self {
        let plan_of =
            |it: &Review| workspace.plans.get(&it.assessment).cloned().unwrap_or_default();
        let rated = rated_review(workspace, review);
        let plan = DatedPlan { plan: plan_of(review), day: today };
        let signed = rated.and_then(|it| workspace.first_signed_plan(it));
        Self {
            next_review: workspace.next_review(review, today).map(|it| it.due),
            ..Self::build(
                workspace,
                review,
                rated,
                Plans { signed: signed.as_ref(), current: &plan },
                &plan_of(rated.unwrap_or(review)),
            )
        }
    }

    /// Builds the plan that the deliverables of `review` show: once that is signed, as it was then.
    pub fn reported(workspace: &Workspace, review: &Review) -> Self {
        let renamed = workspace.with_names_of(review);
        let workspace = renamed.as_ref().unwrap_or(workspace);
        let rated = is_shared(review).then_some(review);
        let plan = workspace.reported_plan(review);
        let signed = workspace.covering_signature(review).map(|_| &plan);
        Self::build(
            workspace,
            review,
            rated,
            Plans { signed, current: &plan },
            &ActionPlan::default(),
        )
    }

    /// Builds the plan as it was signed before any correction of `review`.
    pub(super) fn first_signed(workspace: &Workspace, review: &Review) -> Option<Self> {
        let plan = workspace.first_signed_plan(review)?;
        Some(Self::build(
            workspace,
            review,
            Some(review),
            Plans { signed: Some(&plan), current: &plan },
            &ActionPlan::default(),
        ))
    }

    /// Joins the findings of `rated`, and the verdicts on them in `follow_ups`, with the actions of `plan`.
    fn build(
        workspace: &Workspace,
        review: &Review,
        rated: Option<&Review>,
        Plans { signed, current: plan }: Plans<'_>,
        follow_ups: &ActionPlan,
    ) -> Self {
        let mut actions = match rated {
            Some(it) if it.assessment == review.assessment => {
                workspace.actions_since(it, signed, plan, None)
            }
            Some(_) | None => plan.plan.work().cloned().collect(),
        };
        let followed = rated.map(|it| followed_findings(workspace, it, plan, follow_ups));
        let (listed, described): (Vec<_>, Vec<_>) = followed.into_iter().flatten().unzip();
        sort_actions(&mut actions, &listed);
        let reviewed_on = rated.map(|it| signed.map_or(it.as_of, |it| it.day));
        let describe = |it: Action| PlanAction::new(workspace, it, plan, reviewed_on);
        let mut findings = Vec::new();
        if let Some(rated) = rated {
            for (listed, finding) in listed.iter().zip(described) {
                let key = FollowUpKey::Verdict(rated.id, listed.id.clone());
                findings.push(PlanFinding {
                    conflict: describe_conflict(follow_ups, &key),
                    finding,
                    decided_on: follow_ups.verdict(rated.id, &listed.id).map(|it| it.day),
                    actions: actions
                        .extract_if(.., |it| listed.is_addressed_by(it))
                        .map(describe)
                        .collect(),
                });
            }
        }
        Self {
            day: plan.day,
            assessment: review.assessment,
            review: rated.map(|it| it.id),
            findings,
            other_actions: actions.into_iter().map(describe).collect(),
            routines: PlanRoutine::all(workspace, &plan.plan),
            request: rated.and_then(|it| follow_ups.request(it.id)).cloned(),
            next_review: None,
        }
    }

    /// Returns all actions, those of the most important finding first.
    pub fn actions(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.findings.iter().flat_map(|it| &it.actions).chain(&self.other_actions)
    }

    /// Returns the actions of `plan` in the order of this view, followed by those that were closed before the review.
    pub fn arrange<'a>(&self, plan: &'a ActionPlan) -> Vec<&'a Action> {
        let places: BTreeMap<ActionId, usize> = self.actions().map(|it| it.id).zip(0..).collect();
        let mut actions = plan.actions_as_added();
        actions.sort_by_key(|it| places.get(&it.id).copied().unwrap_or(usize::MAX));
        actions
    }

    /// Returns the actions that are overdue.
    pub fn overdue(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.actions().filter(|it| it.is_overdue())
    }

    /// Returns the routines that are overdue, or due within two weeks.
    pub fn due_routines(&self) -> impl Iterator<Item = &PlanRoutine> + Clone {
        let limit = Date::of_days(self.day.days_since_epoch() + ROUTINE_NOTICE_DAYS);
        self.routines.iter().filter(move |it| it.next.is_some_and(|next| next <= limit))
    }

    /// Counts the findings that still call for action.
    pub fn open_findings(&self) -> usize {
        self.findings.iter().filter(|it| it.finding.state.is_open()).count()
    }

    /// Returns a dated line for each finding whose state was set after the review.
    pub fn describe_verdicts(&self) -> Vec<String> {
        let describe = |it: &PlanFinding| {
            let line = format!("{}: {}", labels::format_day(it.decided_on?), it.finding.heading());
            Some(match it.finding.response.as_str() {
                "" => line,
                text => format!("{line}. {}", tr!("brief-response-is", text = text)),
            })
        };
        self.findings.iter().filter_map(describe).collect()
    }

    /// Counts the actions by their state.
    pub fn counts(&self) -> ActionCounts {
        ActionCounts::new(self.actions())
    }

    /// Adds up the costs of the actions that weren't dropped.
    pub fn cost(&self) -> CostTotal {
        CostTotal::new(self.actions().filter(|it| !it.is_dropped()).map(|it| it.cost.as_ref()))
    }

    /// Returns the actions that are missing from [`Self::cost`] because no cost was entered.
    pub fn without_cost(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.actions().filter(|it| !it.is_dropped() && it.cost.is_none())
    }
}

/// Describes the verdicts at `key` that don't count; `None` if there are none.
fn describe_conflict(plan: &ActionPlan, key: &FollowUpKey) -> Option<String> {
    let mut others = Vec::new();
    for (status, response) in plan.conflicting_verdicts.get(key)? {
        let state = match status {
            FindingStatus::Open => tr!("plan-stand-open"),
            FindingStatus::Resolved => tr!("brief-state-resolved"),
            FindingStatus::RiskAccepted => tr!("brief-state-accepted"),
        };
        others.push(if response.is_empty() {
            state.to_owned()
        } else {
            format!("{state} ({response})")
        });
    }
    Some(tr!("plan-finding-conflict", others = others.join("; ")))
}

/// Returns whether all members can see the result of `review`.
fn is_shared(review: &Review) -> bool {
    review.shareable().is_ok_and(|it| !it.sealed && it.result.is_some())
}

/// Returns the review whose findings the plan of `review` follows.
pub(super) fn rated_review<'a>(workspace: &'a Workspace, review: &'a Review) -> Option<&'a Review> {
    let own = is_shared(review).then_some(review);
    let is_unanswered = review.state == ReviewState::Open
        && review.inputs.as_ref().is_none_or(|it| it.answers.is_empty());
    if own.is_none() || is_unanswered { workspace.previous_result(review).or(own) } else { own }
}

/// Returns the plain name of an owner. A mark for former members would tell the board who left.
fn owner_name(workspace: &Workspace, action: &Action) -> String {
    match &action.owner {
        Some(ActionAssignee::Member(id)) => labels::member_name(workspace, *id),
        Some(ActionAssignee::Named(name)) => name.clone(),
        None => String::new(),
    }
}

fn days_overdue(due: Option<Date>, today: Date) -> Option<i64> {
    let days = today.days_since_epoch() - due?.days_since_epoch();
    (days > 0).then_some(days)
}

impl PlanAction {
    fn new(
        workspace: &Workspace,
        action: Action,
        plan: &DatedPlan,
        reviewed_on: Option<Date>,
    ) -> Self {
        let progress = match (action.status, days_overdue(action.due, plan.day), action.heard) {
            (ActionState::Done(day), ..) => Progress::Done(day),
            (ActionState::Dropped(day), ..) => Progress::Dropped(day),
            (_, Some(days), _) => Progress::Overdue(days),
            (_, None, Some(day)) if action.is_confirmed() => Progress::OnTrack(day),
            (ActionState::InProgress, ..) => Progress::InProgress,
            (ActionState::Open, ..) => Progress::Open,
        };
        Self {
            added: action
                .added_at()
                .map(Timestamp::date)
                .filter(|day| reviewed_on.is_some_and(|it| it < *day)),
            is_deleted: !plan.plan.actions.contains_key(&action.id),
            owner_name: owner_name(workspace, &action),
            id: action.id,
            title: action.title,
            owner: action.owner,
            due: action.due,
            cost: action.cost,
            progress,
            asked: action.asked,
            heard: action.heard,
        }
    }

    /// Returns whether it is neither done nor dropped.
    pub fn is_open(&self) -> bool {
        !matches!(self.progress, Progress::Done(_) | Progress::Dropped(_))
    }

    pub fn is_dropped(&self) -> bool {
        matches!(self.progress, Progress::Dropped(_))
    }

    pub fn is_overdue(&self) -> bool {
        matches!(self.progress, Progress::Overdue(_))
    }

    /// Returns whether it is open, and its owner hasn't replied to the last request.
    pub fn awaits_reply(&self) -> bool {
        self.is_open() && self.asked > self.heard
    }

    /// Describes the progress in a few words.
    pub fn describe_state(&self, today: Date) -> String {
        let dated =
            |word: &str, day| tr!("plan-stands-on", word = word, day = format_near_day(day, today));
        match self.progress {
            Progress::Done(day) => dated(tr!("plan-stand-done"), day),
            Progress::Dropped(_) if self.is_deleted => tr!("plan-stand-dropped").to_owned(),
            Progress::Dropped(day) => dated(tr!("plan-stand-dropped"), day),
            Progress::Overdue(n) => tr!("plan-days-overdue", n = n),
            Progress::OnTrack(day) => tr!("plan-on-track", day = format_near_day(day, today)),
            Progress::InProgress => tr!("plan-stand-in-progress").to_owned(),
            Progress::Open => tr!("plan-stand-open").to_owned(),
        }
    }
}

impl ActionCounts {
    /// Counts `actions` by their state.
    pub fn new<'a>(actions: impl IntoIterator<Item = &'a PlanAction>) -> Self {
        let mut counts = Self::default();
        for it in actions {
            match (it.progress, it.due) {
                (Progress::Done(_), _) => counts.done += 1,
                (Progress::Dropped(_), _) => counts.dropped += 1,
                (Progress::Overdue(_), _) => counts.overdue += 1,
                (_, Some(_)) => counts.not_yet_due += 1,
                (_, None) => counts.undated += 1,
            }
        }
        counts
    }

    /// Returns the number of actions.
    pub fn total(&self) -> usize {
        self.done + self.dropped + self.overdue + self.not_yet_due + self.undated
    }

    /// Names the total and each part of it that isn't zero.
    pub fn describe(&self) -> String {
        if self.total() == 0 {
            return tr!("plan-nothing").to_owned();
        }
        let parts = [
            (self.done, tr!("plan-count-done")),
            (self.overdue, tr!("plan-count-overdue")),
            (self.not_yet_due, tr!("plan-count-not-yet-due")),
            (self.undated, tr!("plan-count-undated")),
            (self.dropped, tr!("plan-count-dropped")),
        ];
        let parts: Vec<String> =
            parts.iter().filter(|it| it.0 > 0).map(|(n, state)| format!("{n} {state}")).collect();
        tr!("plan-counts", n = self.total(), parts = parts.join(", "))
    }
}
