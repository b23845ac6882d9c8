//! The plan on a given day: findings with their actions, totals and routines. Plan, Result, Home,
//! the terminal and all reports show this one view.
//!
//! **Invariant:** each action is listed once, and no finding comes from answers that are still
//! secret.

pub mod action_title;
pub mod add_action;
pub mod dates;
mod finding;
pub mod history;
pub mod owners;
mod revisions;
mod routines;
pub mod sites;
pub mod telling;

use std::collections::BTreeMap;

use itertools::Itertools as _;
use muster_base::{
    ids::{ActionId, AssessmentId, NodeId, ReviewId},
    money::{CostTotal, Money},
    time::{Date, Timestamp},
};
use muster_model::{
    content::{
        action::{
            Action, ActionAssignee, ActionEntry, ActionOrigin, ActionPlan, ActionState,
            DecisionRequest, FollowUpValue,
        },
        finding::{FindingEntry, FindingState},
    },
    plan::ChangeActions,
    snapshot::{Review, Workspace, findings::Shortfall},
};
use muster_scoring::answer::judgement::{Check, Severity};
use muster_system::local_time;
use serde::{Serialize, Serializer};

pub use self::{
    finding::PlanFinding,
    revisions::WithdrawnFinding,
    routines::{FigureText, PlanRoutine, RoutineRun, RoutineTest},
};
use crate::{
    finding::describe_findings,
    text::{
        day::{format_near_day, format_span},
        i18n::tr,
        labels::{self, join_filled},
        money::{describe_total, format_sums},
    },
};

/// Number of days before its date from which a routine counts as due.
const ROUTINE_NOTICE_DAYS: i64 = 14;

/// The plan on one day. It covers all that is open, or was finished since the review before the one
/// shown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanView {
    pub day: Date,
    pub assessment: AssessmentId,
    /// The review whose rating is shown; `None` while there is no result that all members can see.
    pub review: Option<ReviewId>,
    /// By state, and then the worst first.
    pub findings: Vec<PlanFinding>,
    /// The findings of the last signed report that were deleted since.
    pub withdrawn: Vec<WithdrawnFinding>,
    /// The subjects that fall short, with or without a finding, the worst first.
    #[serde(skip)]
    pub shortfalls: Vec<Shortfall>,
    /// The checks that count and failed, with or without a finding, each with the severity of its gap.
    #[serde(skip)]
    pub checked_gaps: BTreeMap<NodeId, (Check, Severity)>,
    /// Actions that belong to no finding.
    pub other_actions: Vec<PlanAction>,
    /// Findings that were fixed before the time that it covers.
    pub earlier_findings: Vec<PlanFinding>,
    /// Other actions that were closed before that time.
    pub earlier_actions: Vec<PlanAction>,
    /// The day on which that time begins.
    pub since: Option<Date>,
    /// The review of that day.
    #[serde(skip)]
    pub since_review: Option<ReviewId>,
    pub routines: Vec<PlanRoutine>,
    /// The decision that management is asked for.
    pub request: Option<DecisionRequest>,
    /// Due date of the next review, unless that has begun.
    pub next_review: Option<Date>,
}

/// The cost of some actions, beside what the same actions were first expected to cost.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanTotal {
    #[serde(flatten)]
    pub now: CostTotal,
    pub first: CostTotal,
}

impl PlanTotal {
    /// Adds up the `actions` that weren't dropped.
    pub fn new<'a>(actions: impl IntoIterator<Item = &'a PlanAction>) -> Self {
        let actions: Vec<_> = actions.into_iter().filter(|it| !it.is_dropped()).collect();
        let first = actions
            .iter()
            .map(|it| it.cost.as_ref().map(|now| it.first_cost.as_ref().unwrap_or(now)));
        Self {
            now: CostTotal::new(actions.iter().map(|it| it.cost.as_ref())),
            first: CostTotal::new(first),
        }
    }

    /// Returns the sum, as a lower limit if costs are missing; empty without any cost.
    pub fn describe_now(&self) -> String {
        describe_total(&self.now).unwrap_or_default()
    }

    /// Returns “was …”; empty if the sum hasn't changed.
    pub fn describe_first(&self) -> String {
        if self.first.sums == self.now.sums {
            return String::new();
        }
        tr!("board-was", value = format_sums(&self.first))
    }

    /// Returns both on one line.
    pub fn describe(&self) -> String {
        join_filled(&[&self.describe_now(), &self.describe_first()], ", ")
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
    /// Empty if it has no owner, or is open and its owner has left.
    pub owner_name: String,
    /// The name of that owner.
    pub former_owner: Option<String>,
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
    /// Set if it is overdue, and its owner may have done it without this device knowing.
    pub no_news_since: Option<Date>,
    /// Only members read it.
    pub comment: Option<LatestComment>,
}

/// The last comment on an action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LatestComment {
    /// Name of its author.
    pub by: String,
    pub at: Timestamp,
    pub text: String,
}

impl LatestComment {
    /// Returns its author, day and text on one line.
    pub fn describe(&self, today: Date) -> String {
        let day = format_near_day(local_time::local_day(self.at), today);
        let text = self.text.split_whitespace().collect::<Vec<_>>().join(" ");
        tr!("plan-latest-comment", name = &self.by, day = day, text = text)
    }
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
    Done,
    Dropped,
    /// Open for this number of days after its due date.
    Overdue(i64),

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
    /// Builds the plan of `today`, beside the rating of `review`. While that is secret or
    /// unanswered, the previous one is shown.
    pub fn new(workspace: &Workspace, review: &Review, today: Date) -> Self {
        let list = workspace.findings(review);
        let rated = workspace.rated_review(review);
        let described =
            list.findings.iter().zip(describe_findings(workspace, &list, &list.findings, rated));
        let rows = described
            .map(|(listed, words)| PlanFinding::new(workspace, &list, listed, words, today));
        let (earlier_findings, mut findings): (_, Vec<_>) = rows.partition(|it| it.finding.is_past);
        let withdrawn = revisions::compare_with_signed(workspace, &list, rated, &mut findings);
        let mut others = list.plan.actions_as_added();
        others.retain(|action| list.finding_of(action).is_none_or(|it| !it.has_in_row(action)));
        let others =
            others.into_iter().map(|it| PlanAction::new(workspace, list.newest, it, today));
        let before = rated.and_then(|it| workspace.result_before(it));
        // Work without a closing day counts as earlier, because nobody said that it is recent.
        let (earlier_actions, other_actions) = others.partition(|action| {
            action.status.is_closed() && action.status.closed_on() < before.map(|it| it.day)
        });
        let since = match before.map(|it| (it, workspace.reviews.get(&it.id))) {
            Some((removed, None)) => Some((removed.id, removed.day)),
            Some((_, Some(it))) if !it.is_imported() => Some((it.id, local_time::judged_on(it))),
            Some(_) | None => rated.map(|it| (it.id, local_time::judged_on(it))),
        };
        Self {
            day: today,
            assessment: list.assessment,
            review: rated.map(|it| it.id),
            findings,
            withdrawn,
            shortfalls: list.shortfalls.clone(),
            checked_gaps: list.checked_gaps(),
            other_actions,
            earlier_findings,
            earlier_actions,
            since: since.map(|(_, day)| day),
            since_review: since.map(|(id, _)| id),
            routines: PlanRoutine::all(workspace, &list.plan),
            request: rated
                .and_then(|it| workspace.plans.get(&it.assessment)?.request(it.id).cloned()),
            next_review: workspace.next_review(review, today).map(|it| it.due),
        }
    }

    /// Returns the actions that it covers, those of the most important finding first. Suggestions
    /// aren't among them.
    pub fn actions(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.findings.iter().flat_map(|it| &it.actions).chain(&self.other_actions)
    }

    /// Returns the actions of the whole series.
    pub fn all_actions(&self) -> impl Iterator<Item = &PlanAction> {
        self.actions()
            .chain(self.earlier_findings.iter().flat_map(|it| &it.actions))
            .chain(&self.earlier_actions)
    }

    /// Returns the findings of the whole series.
    pub fn all_findings(&self) -> impl Iterator<Item = &PlanFinding> {
        self.findings.iter().chain(&self.earlier_findings)
    }

    pub fn findings_in(&self, state: FindingState) -> impl Iterator<Item = &PlanFinding> + Clone {
        self.findings.iter().filter(move |it| it.finding.state == state)
    }

    /// Returns the open finding that a new one with `entries` would repeat. A subject is listed
    /// only once in the framework's words, and a person's words take the place of those.
    pub fn finding_replaced_by(&self, entries: &[FindingEntry]) -> Option<&PlanFinding> {
        let is_titled = entries.iter().any(|it| matches!(it, FindingEntry::Title(_)));
        self.findings_in(FindingState::Open).find(|row| {
            entries.contains(&FindingEntry::Questions(row.finding.questions.clone()))
                && (!is_titled || row.is_untouched())
        })
    }

    /// Counts the findings that still call for action.
    pub fn open_findings(&self) -> usize {
        self.findings_in(FindingState::Open).count()
    }

    /// Counts the findings by their state: `4 open · 1 fixed`.
    pub fn count_findings(&self) -> String {
        if self.findings.is_empty() {
            return if self.review.is_some() {
                tr!("plan-findings-none")
            } else {
                tr!("plan-findings-hidden")
            }
            .to_owned();
        }
        let [accepted, fixed] =
            [FindingState::Accepted, FindingState::Fixed].map(|it| self.findings_in(it).count());
        let mut parts = vec![tr!("plan-n-open", n = self.open_findings())];
        parts.extend((accepted > 0).then(|| tr!("plan-n-accepted", n = accepted)));
        parts.extend((fixed > 0).then(|| tr!("plan-n-fixed", n = fixed)));
        parts.join(" · ")
    }

    /// Returns the open findings that Finish offers to tick, because their rating has recovered.
    pub fn recovered(&self) -> impl Iterator<Item = &PlanFinding> {
        self.findings_in(FindingState::Open)
            .filter(|it| it.finding.has_recovered && !it.finding.is_silenced && !it.needs_retest)
    }

    /// Returns the actions of `plan` in the order of this view.
    pub fn arrange<'a>(&self, plan: &'a ActionPlan) -> Vec<&'a Action> {
        let places: BTreeMap<ActionId, usize> = self.actions().map(|it| it.id).zip(0..).collect();
        let place = |it: &&Action| places.get(&it.id).copied().unwrap_or(usize::MAX);
        plan.actions_as_added().into_iter().sorted_by_key(place).collect()
    }

    /// Returns the actions that are overdue.
    pub fn overdue(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.actions().filter(|it| it.is_overdue())
    }

    /// Names the owners of overdue actions whose news are too old, and returns one of these actions.
    pub fn describe_old_news(&self) -> Option<(String, ActionId)> {
        let unconfirmed: Vec<_> = self.actions().filter(|it| it.no_news_since.is_some()).collect();
        let names = unconfirmed.iter().map(|it| &it.owner_name).sorted().dedup().collect_vec();
        let sentence = tr!("plan-old-news", names = labels::join_names(&names));
        Some((sentence, unconfirmed.first()?.id))
    }

    /// Returns the routines that are overdue, or due within two weeks.
    pub fn due_routines(&self) -> impl Iterator<Item = &PlanRoutine> + Clone {
        let limit = Date::of_days(self.day.days_since_epoch() + ROUTINE_NOTICE_DAYS);
        self.routines.iter().filter(move |it| it.next.is_some_and(|next| next <= limit))
    }

    /// Counts the actions by their state.
    pub fn counts(&self) -> ActionCounts {
        ActionCounts::new(self.actions())
    }

    /// Returns the one total of the plan. A suggestion counts as a missing cost.
    pub fn total(&self) -> PlanTotal {
        PlanTotal::new(self.findings.iter().flat_map(PlanFinding::work).chain(&self.other_actions))
    }

    /// Returns the intent that sets `entries` of the action `id`. A suggestion becomes an action
    /// with that.
    pub fn change_action(&self, id: ActionId, mut entries: Vec<ActionEntry>) -> ChangeActions {
        if let Some(row) = self
            .findings
            .iter()
            .find(|finding| finding.suggestion.as_ref().is_some_and(|it| it.id == id))
        {
            entries = row.complete_entries(entries);
        }
        ChangeActions {
            assessment: self.assessment,
            review: self.review,
            entries: entries.into_iter().map(|it| (id, it)).collect(),
        }
    }

    /// Returns the intents that complete the work on `finding`, and leave it open until its retest.
    pub fn report_done(&self, finding: &PlanFinding) -> Vec<ChangeActions> {
        let open = finding.work().filter(|it| it.is_open());
        open.map(|it| {
            self.change_action(it.id, vec![ActionEntry::Status(ActionState::Done(Some(self.day)))])
        })
        .collect()
    }
}

/// Returns a line for each accepted risk whose time is over. It needs a new decision.
pub fn describe_ended_acceptances(
    workspace: &Workspace,
    review: &Review,
    today: Date,
) -> Vec<String> {
    let mut stored = workspace
        .plans
        .get(&workspace.planned_in(review))
        .into_iter()
        .flat_map(|it| it.follow_ups.values());
    // Discuss asks after each decision, and few plans have one.
    let has_end = |value: &FollowUpValue| {
        matches!(value, FollowUpValue::Finding(FindingEntry::AcceptedUntil(_)))
            || matches!(value, FollowUpValue::Finding(FindingEntry::Record(it)) if it.accepted_until.is_some())
    };
    if !stored.any(has_end) {
        return Vec::new();
    }
    let findings =
        PlanView::new(workspace, review, today).findings.into_iter().map(|it| it.finding);
    let ended = findings.filter(|it| it.has_acceptance_ended(today));
    ended
        .map(|it| format!("{}. {}. {}", it.number, it.title, it.describe_acceptance(today)))
        .collect()
}

/// Returns the name of the owner of an open `action`, if that is a former member.
fn former_owner(workspace: &Workspace, action: &Action) -> Option<String> {
    let owner @ ActionAssignee::Member(id) = action.owner.as_ref()? else { return None };
    (!action.is_closed() && owners::has_left(workspace, owner))
        .then(|| labels::member_name(workspace, *id))
}

/// Returns the plain name of an owner; empty if nobody is left to do the work. A mark for former
/// members would tell the board who left.
fn owner_name(workspace: &Workspace, action: &Action) -> String {
    match &action.owner {
        Some(_) if former_owner(workspace, action).is_some() => String::new(),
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
    /// Describes `action`, from the plan of `review`, as of `today`.
    pub fn new(workspace: &Workspace, review: &Review, action: &Action, today: Date) -> Self {
        let progress = match (action.status, days_overdue(action.due, today)) {
            (ActionState::Done(_), _) => Progress::Done,
            (ActionState::Dropped(_), _) => Progress::Dropped,
            (_, Some(days)) => Progress::Overdue(days),
            (ActionState::InProgress, None) => Progress::InProgress,
            (ActionState::Open, None) => Progress::Open,
        };
        let first =
            workspace.plans.get(&review.assessment).map_or_default(|it| it.estimate(action));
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
            review_title: planned_in.map_or_default(|it| it.title.clone()),
            node: action.node.clone(),
            about: about.unwrap_or_default(),
            owner: action.owner.clone(),
            owner_name: owner_name(workspace, action),
            former_owner: former_owner(workspace, action),
            due: action.due,
            cost: action.cost.clone(),
            first_due: first.due.filter(|it| Some(*it) != action.due),
            first_cost: first.cost.filter(|it| Some(it) != action.cost.as_ref()),
            status: action.status,
            change_times: action.history.iter().map(|it| it.written.at).collect(),
            progress,
            asked: action.asked,
            no_news_since: workspace
                .no_news_since(action)
                .filter(|_| matches!(progress, Progress::Overdue(_))),
            comment: action.comments.last().map(|it| LatestComment {
                by: labels::capitalize(&labels::author_name(workspace, it.by)),
                at: it.at,
                text: it.text.clone(),
            }),
        }
    }

    /// Returns whether it is neither done nor dropped.
    pub fn is_open(&self) -> bool {
        !matches!(self.progress, Progress::Done | Progress::Dropped)
    }

    pub fn is_dropped(&self) -> bool {
        matches!(self.progress, Progress::Dropped)
    }

    pub fn is_overdue(&self) -> bool {
        matches!(self.progress, Progress::Overdue(_))
    }

    /// Describes the progress in a few words. The day of a tick isn't that of the work, so it is
    /// left out.
    pub fn describe_state(&self) -> String {
        match self.progress {
            Progress::Done => tr!("plan-stand-done").to_owned(),
            Progress::Dropped => tr!("plan-stand-dropped").to_owned(),
            Progress::Overdue(n) => tr!("plan-days-overdue", n = n),
            Progress::InProgress => tr!("plan-stand-in-progress").to_owned(),
            Progress::Open => tr!("plan-stand-open").to_owned(),
        }
    }

    /// Returns the title of the fix for a finding. It is only a suggestion until it has an owner.
    pub fn describe_fix(&self) -> String {
        if self.owner.is_none() && self.is_open() {
            tr!("plan-suggested", text = &self.title)
        } else {
            self.title.clone()
        }
    }

    /// Says by how long it has missed its first date, and whether it is overdue; empty if it is on
    /// time or closed. It adds the age of the news on which that rests, if they are too old.
    pub fn describe_delay(&self, today: Date) -> String {
        let delay = self.describe_missed_date(today);
        match self.no_news_since {
            Some(day) => tr!("board-no-news", delay = delay, day = format_near_day(day, today)),
            None => delay,
        }
    }

    fn describe_missed_date(&self, today: Date) -> String {
        let first =
            self.first_due.filter(|first| self.is_open() && self.due.is_none_or(|it| it > *first));
        match (first, self.due) {
            (Some(first), Some(_)) if self.is_overdue() => {
                tr!("board-overdue-and-late", span = format_span(first, today))
            }
            (Some(first), Some(due)) => tr!("board-late", span = format_span(first, due)),
            // Its date was taken away, so there is no span.
            (Some(first), None) => tr!("board-was", value = format_near_day(first, today)),
            (None, Some(due)) if self.is_overdue() => {
                tr!("board-overdue", span = format_span(due, today))
            }
            (None, _) => String::new(),
        }
    }
}

impl ActionCounts {
    /// Counts `actions` by their state.
    pub fn new<'a>(actions: impl IntoIterator<Item = &'a PlanAction>) -> Self {
        let mut counts = Self::default();
        for it in actions {
            match (it.progress, it.due) {
                (Progress::Done, _) => counts.done += 1,
                (Progress::Dropped, _) => counts.dropped += 1,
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
        let parts: Vec<String> = parts
            .iter()
            .filter(|&&(count, _)| count > 0)
            .map(|(n, state)| format!("{n} {state}"))
            .collect();
        tr!("plan-counts", n = self.total(), parts = parts.join(", "))
    }
}
