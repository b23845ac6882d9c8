//! The plan on a given day: findings with their actions, totals and routines. Plan, Home, requests for status and the
//! board summary all show this one view.
//!
//! **Invariant:** each action is listed once, and no finding comes from answers that are still secret.

pub mod action_title;
pub mod add_action;
pub mod confirm_fix;
pub mod dates;
pub mod owners;
mod routines;

use std::{cmp::Reverse, collections::BTreeMap};

use muster_base::{
    ids::{ActionId, AssessmentId, NodeId, ReviewId},
    money::{CostTotal, Money},
    time::{Date, Timestamp},
};
use muster_model::{
    content::{
        action::{
            Action, ActionAssignee, ActionOrigin, ActionPlan, ActionState, DecisionRequest,
            FollowUpKey,
        },
        summary::ResolvedFinding,
    },
    control::ReviewState,
    series::retrospect::DatedPlan,
    snapshot::{Review, Workspace, findings::FindingState},
};
use muster_scoring::answer::judgement::{FindingStatus, JudgementKey};
use muster_system::local_time;
use serde::{Serialize, Serializer};

pub use self::routines::{FigureText, PlanRoutine, RoutineRun, RoutineTest};
use crate::{
    result::brief::{BriefFinding, followed_findings},
    text::{day::format_near_day, i18n::tr, labels},
};

/// Number of days before its date from which a routine counts as due.
const ROUTINE_NOTICE_DAYS: i64 = 14;

/// The plan on one day. Its totals run across all reviews of the series.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanView {
    pub day: Date,
    pub assessment: AssessmentId,
    /// The review of the findings; `None` while there is no result that all members can see.
    pub review: Option<ReviewId>,
    /// In the order of the review. Those that a finished review lists as resolved are left out.
    pub findings: Vec<PlanFinding>,
    /// Actions that belong to none of the findings.
    pub other_actions: Vec<PlanAction>,
    /// Those of them that were closed before the review.
    pub earlier_actions: Vec<PlanAction>,
    /// All resolved findings of the series, the latest first.
    pub fixed: Vec<FixedFinding>,
    /// Number of findings in the series.
    pub raised: usize,
    /// Day of the first review that wasn't imported.
    pub since: Option<Date>,
    pub routines: Vec<PlanRoutine>,
    /// The decision that management is asked for.
    pub request: Option<DecisionRequest>,
    /// Due date of the next review, unless that has begun.
    pub next_review: Option<Date>,
}

/// A finding with its actions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanFinding {
    /// The finding with its latest state and response.
    #[serde(flatten)]
    pub finding: BriefFinding,
    /// Day on which its state was set, if that was after the review.
    pub decided_on: Option<Date>,
    /// Sentences about other states that were set concurrently.
    #[serde(skip)]
    pub conflict: Option<String>,
    /// In the order in which they were added, so that no edit moves a row.
    pub actions: Vec<PlanAction>,
    /// Routines for its questions. They count as its actions.
    pub routines: Vec<PlanRoutine>,
}

/// A resolved finding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FixedFinding {
    /// Its title is never left to the question.
    #[serde(flatten)]
    pub finding: ResolvedFinding,
    /// Day on which it was resolved, if that was after the latest review.
    pub decided_on: Option<Date>,
    /// Titles of its finished actions.
    pub done: Vec<String>,
}

impl FixedFinding {
    fn new(
        workspace: &Workspace,
        review: &Review,
        mut finding: ResolvedFinding,
        plan: &ActionPlan,
    ) -> Self {
        if finding.title.is_empty()
            && let Some(framework) = workspace.framework_of(review)
            && let Some(question) = finding.question.as_ref().and_then(|it| framework.node(it))
        {
            framework.short_title(question).clone_into(&mut finding.title);
        }
        let done = plan.actions.values().filter(|action| {
            matches!(action.status, ActionState::Done(_))
                && action.finding.as_ref().is_some_and(|it| it.id == finding.id)
        });
        Self { done: done.map(|it| it.title.clone()).collect(), finding, decided_on: None }
    }
}

/// An action on one day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanAction {
    pub id: ActionId,
    pub title: String,
    pub description: String,
    pub origin: Option<ActionOrigin>,
    /// Title of the review in which it was planned; may be empty.
    pub review_title: String,
    /// The question or dimension that it is about.
    pub node: Option<NodeId>,
    /// Title of `node`; may be empty.
    pub about: String,
    pub owner: Option<ActionAssignee>,
    /// Empty if it has no owner.
    pub owner_name: String,
    pub due: Option<Date>,
    pub cost: Option<Money>,
    /// The date that was first planned, if it has changed.
    pub first_due: Option<Date>,
    /// The cost that was first planned, if it has changed.
    pub first_cost: Option<Money>,
    #[serde(serialize_with = "serialize_status")]
    pub status: ActionState,
    pub progress: Progress,
    /// Times of all its changes, in the order of its history.
    #[serde(skip)]
    pub change_times: Vec<Timestamp>,
    /// Day on which the owner was last asked for the status.
    pub asked: Option<Date>,
    /// Day on which the owner last gave the status.
    pub heard: Option<Date>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands out references")]
fn serialize_status<S: Serializer>(status: &ActionState, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(&labels::status_key(*status))
}

/// Progress of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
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
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct ActionCounts {
    pub done: usize,
    pub dropped: usize,
    pub overdue: usize,
    pub not_yet_due: usize,
    /// Open, without a due date.
    pub undated: usize,
}

impl PlanView {
    /// Builds the plan of `today`. While `review` is secret or unanswered, the findings are the previous review's.
    pub fn new(workspace: &Workspace, review: &Review, today: Date) -> Self {
        let plan_of =
            |it: &Review| workspace.plans.get(&it.assessment).cloned().unwrap_or_default();
        let rated = rated_review(workspace, review);
        let plan = DatedPlan { plan: plan_of(review), day: today };
        Self {
            next_review: workspace.next_review(review, today).map(|it| it.due),
            ..Self::build(workspace, review, rated, &plan, &plan_of(rated.unwrap_or(review)))
        }
    }

    /// Joins the findings of `rated`, and the verdicts on them in `follow_ups`, with the actions of `plan`.
    fn build(
        workspace: &Workspace,
        review: &Review,
        rated: Option<&Review>,
        plan: &DatedPlan,
        follow_ups: &ActionPlan,
    ) -> Self {
        let mut actions = plan.plan.actions_as_added();
        let describe = |it| PlanAction::new(workspace, review, it, plan.day);
        let mut view = Self {
            day: plan.day,
            assessment: review.assessment,
            review: rated.map(|it| it.id),
            findings: Vec::new(),
            other_actions: Vec::new(),
            earlier_actions: Vec::new(),
            fixed: Vec::new(),
            raised: 0,
            since: None,
            routines: PlanRoutine::all(workspace, &plan.plan),
            request: rated.and_then(|it| follow_ups.request(it.id)).cloned(),
            next_review: None,
        };
        if let Some(rated) = rated {
            for (listed, finding) in followed_findings(workspace, rated, plan, follow_ups) {
                let mut it = PlanFinding::new(finding, rated, follow_ups);
                view.raised += 1;
                if listed.state == FindingState::Resolved {
                    let resolved = ResolvedFinding::new(&listed, it.finding.seen.clone());
                    let fixed = FixedFinding::new(workspace, rated, resolved, &plan.plan);
                    view.fixed.push(FixedFinding { decided_on: it.decided_on, ..fixed });
                    if it.decided_on.is_none() && !rated.can_be_amended() {
                        continue;
                    }
                }
                it.actions
                    .extend(actions.extract_if(.., |it| listed.is_addressed_by(it)).map(describe));
                let is_its =
                    |id| plan.plan.actions.get(&id).is_some_and(|it| listed.is_addressed_by(it));
                it.routines.extend(view.routines.iter().filter(|it| is_its(it.id)).cloned());
                view.findings.push(it);
            }
            view.fixed.sort_by_key(|it| Reverse(it.decided_on));
            view.add_earlier_findings(workspace, rated, plan);
            let is_earlier =
                |it: &mut &Action| it.status.closed_on().is_some_and(|day| day < rated.as_of);
            view.earlier_actions.extend(actions.extract_if(.., is_earlier).map(describe));
        }
        view.other_actions.extend(actions.into_iter().map(describe));
        view
    }

    /// Adds the findings that the reviews before `rated` resolved.
    fn add_earlier_findings(&mut self, workspace: &Workspace, rated: &Review, plan: &DatedPlan) {
        let series = workspace.review_series(rated);
        for review in series.into_iter().rev().filter(|it| !it.is_imported() && is_shared(it)) {
            self.since = Some(review.as_of);
            if review.id == rated.id {
                continue;
            }
            for finding in workspace.resolved_findings(review) {
                self.fixed.push(FixedFinding::new(workspace, review, finding, &plan.plan));
                self.raised += 1;
            }
        }
    }

    /// Returns all actions, those of the most important finding first.
    pub fn actions(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.findings
            .iter()
            .flat_map(|it| &it.actions)
            .chain(&self.other_actions)
            .chain(&self.earlier_actions)
    }

    /// Returns the actions of `plan` in the order of this view.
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
    review.shareable().is_ok_and(Review::has_complete_result)
}

/// Returns the review whose findings the plan of `review` follows.
pub fn rated_review<'a>(workspace: &'a Workspace, review: &'a Review) -> Option<&'a Review> {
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

impl PlanFinding {
    /// Says in a few words what became of it. Finished actions alone don't resolve it.
    pub fn describe_fate(&self) -> &'static str {
        match self.finding.state {
            FindingState::Resolved => tr!("results-findings-resolved"),
            FindingState::RiskAccepted => tr!("board-accepted"),
            FindingState::New | FindingState::StillOpen => tr!("plan-stand-open"),
        }
    }

    fn new(finding: BriefFinding, review: &Review, follow_ups: &ActionPlan) -> Self {
        Self {
            conflict: describe_conflict(
                follow_ups,
                &FollowUpKey::Verdict(review.id, finding.id.clone()),
            ),
            decided_on: follow_ups.verdict(review.id, &finding.id).map(|it| it.day),
            finding,
            actions: Vec::new(),
            routines: Vec::new(),
        }
    }
}

impl PlanAction {
    /// Describes `action`, from the plan of `review`, as of `today`.
    pub fn new(workspace: &Workspace, review: &Review, action: &Action, today: Date) -> Self {
        let progress = match (action.status, days_overdue(action.due, today), action.heard) {
            (ActionState::Done(day), ..) => Progress::Done(day),
            (ActionState::Dropped(day), ..) => Progress::Dropped(day),
            (_, Some(days), _) => Progress::Overdue(days),
            (_, None, Some(day)) if action.is_confirmed() => Progress::OnTrack(day),
            (ActionState::InProgress, ..) => Progress::InProgress,
            (ActionState::Open, ..) => Progress::Open,
        };
        let first = workspace
            .plans
            .get(&review.assessment)
            .map(|it| it.estimate(action))
            .unwrap_or_default();
        let subject = workspace.framework_of(review).zip(action.node.as_ref());
        let about = subject.and_then(|(framework, id)| {
            Some(labels::question_title(framework, framework.node(id)?))
        });
        let planned_in = action.review.and_then(|it| workspace.reviews.get(&it));
        Self {
            id: action.id,
            title: action.title.clone(),
            description: action.description.clone(),
            origin: action.origin.clone(),
            review_title: planned_in.map(|it| it.title.clone()).unwrap_or_default(),
            node: action.node.clone(),
            about: about.unwrap_or_default(),
            owner: action.owner.clone(),
            owner_name: owner_name(workspace, action),
            due: action.due,
            cost: action.cost.clone(),
            first_due: first.due.filter(|it| Some(*it) != action.due),
            first_cost: first.cost.filter(|it| Some(it) != action.cost.as_ref()),
            status: action.status,
            change_times: action.history.iter().map(|it| it.written.at).collect(),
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
        let entered = self.change_times.first().map(|it| local_time::local_day(*it));
        match self.progress {
            // It may have been done long before it was entered.
            Progress::Done(day) if Some(day) == entered => tr!("plan-stand-done").to_owned(),
            Progress::Done(day) => dated(tr!("plan-stand-done"), day),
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

/// Returns the findings of `rated` with their actions, as of `today`.
pub fn follow_plan(workspace: &Workspace, rated: &Review, today: Date) -> PlanView {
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
