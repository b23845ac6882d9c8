//! The roadmap: open actions by quarter, and the findings that they address.

use std::collections::BTreeMap;

use muster_model::{
    compare::retrospect::{ActionTally, DatedPlan},
    findings::ReviewFinding,
    ids::NodeId,
    money::CostTotal,
    plan::{Action, ActionAssignee, ActionState, sort_actions},
    time::Date,
    workspace::{Review, Workspace},
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{BriefSource, Statement, keep_followed};
use crate::text::{i18n::tr, labels};

/// The plan in brief.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Roadmap {
    /// Overdue actions, then each quarter, then those without a date.
    pub periods: Vec<RoadmapPeriod>,
    /// The actions of all periods, in the order of the plan.
    #[serde(skip)]
    pub actions: Vec<String>,
    /// The state of the plan with its date, and the findings that it addresses.
    pub status: Vec<Statement>,
    /// Titles of the earlier actions that were done since the previous review.
    pub done: Vec<String>,
    /// The same for those that were dropped.
    pub dropped: Vec<String>,
}

impl Roadmap {
    /// Returns a line for the earlier actions that were done, and one for those that were dropped.
    pub fn describe_closed(&self) -> Vec<String> {
        let done = (!self.done.is_empty()).then(|| tr!("brief-done", names = self.done.join("; ")));
        let dropped = (!self.dropped.is_empty())
            .then(|| tr!("brief-dropped", names = self.dropped.join("; ")));
        done.into_iter().chain(dropped).collect()
    }
}

/// Open actions that are due in the same period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct RoadmapPeriod {
    pub title: String,
    /// Title and owner of each action, in the order of the plan.
    pub actions: Vec<String>,
}

/// The period in which an action is due, in the order in which periods are listed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DuePeriod {
    /// Before today.
    Overdue,
    /// A quarter of a year, from 1 to 4.
    Quarter { year: u16, quarter: u8 },
    /// Without a due date.
    Undated,
}

pub(super) fn build_roadmap(source: &BriefSource<'_>, findings: &[ReviewFinding]) -> Roadmap {
    let DatedPlan { plan, day } = &source.plan;
    let mut open: Vec<&Action> = plan.work().filter(|it| !it.is_closed()).collect();
    let followed = keep_followed(source.workspace, source.now.review, findings.to_vec());
    sort_actions(&mut open, &followed);
    let findings: Vec<&ReviewFinding> = findings.iter().filter(|it| it.state.is_open()).collect();
    let mut periods: BTreeMap<DuePeriod, Vec<String>> = BTreeMap::new();
    let mut actions = Vec::new();
    for action in &open {
        let text = match &action.owner {
            // The plain name: a mark for former members would change a signed page, and tell the board who left.
            Some(ActionAssignee::Member(id)) => {
                format!("{} ({})", action.title, labels::member_name(source.workspace, *id))
            }
            Some(ActionAssignee::Named(name)) => format!("{} ({name})", action.title),
            None => action.title.clone(),
        };
        actions.push(text.clone());
        periods.entry(DuePeriod::new(action.due, *day)).or_default().push(text);
    }
    let mut status =
        Vec::from_iter(describe_plan(source.workspace, source.now.review, &source.plan));
    if !open.is_empty() && !findings.is_empty() {
        let [with, without] = [true, false].map(|is_planned| {
            let chosen = findings
                .iter()
                .filter(|it| open.iter().any(|action| it.is_addressed_by(action)) == is_planned);
            chosen.map(|it| it.number).collect()
        });
        status.push(Statement::PlanCovers { with, without });
    }
    let cost = CostTotal::new(open.iter().map(|it| it.cost.as_ref()));
    if !cost.sums.is_empty() {
        status.push(Statement::PlanCost(cost));
    }
    let ActionTally { done, dropped, .. } =
        source.before.as_ref().map(|it| it.actions.clone()).unwrap_or_default();
    let periods =
        periods.into_iter().map(|(it, actions)| RoadmapPeriod { title: it.title(), actions });
    Roadmap { periods: periods.collect(), actions, status, done, dropped }
}

/// Counts the actions that were open at `review` or planned since; `None` if there are none.
fn describe_plan(workspace: &Workspace, review: &Review, plan: &DatedPlan) -> Option<Statement> {
    let tally = workspace.tally_since(review, plan, None);
    (tally.total() > 0).then_some(Statement::Plan { day: plan.day, tally })
}

/// Says that the deliverables of `review` have the plan as it was signed, if it has moved on by `today`.
pub fn plan_since_signing(workspace: &Workspace, review: &Review, today: Date) -> Option<String> {
    workspace.covering_signature(review)?;
    let signed = workspace.reported_plan(review);
    let plan = workspace.plans.get(&review.assessment).cloned().unwrap_or_default();
    let has_moved = !plan.work().eq(signed.plan.work())
        || plan.work().any(|it| it.is_overdue(today) != it.is_overdue(signed.day));
    has_moved.then(|| tr!("brief-plan-as-signed", day = labels::format_day(signed.day)))
}

impl DuePeriod {
    /// Returns the period of the date `due`, seen from `today`.
    fn new(due: Option<Date>, today: Date) -> Self {
        match due.map(|it| (it < today, it.parts())) {
            Some((true, _)) => Self::Overdue,
            Some((false, (year, month, _))) => Self::Quarter { year, quarter: month.div_ceil(3) },
            None => Self::Undated,
        }
    }

    /// Returns its heading.
    fn title(self) -> String {
        match self {
            Self::Overdue => tr!("brief-overdue").to_owned(),
            Self::Quarter { year, quarter } => {
                tr!("brief-quarter", quarter = quarter, year = year.to_string())
            }
            Self::Undated => tr!("brief-undated").to_owned(),
        }
    }
}

/// Names the actions for `question` that were done since the review before `review`; `None` if there are none.
pub fn describe_done_actions(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
) -> Option<String> {
    let since = workspace.previous_result(review)?.as_of;
    let actions = workspace
        .plans
        .get(&review.assessment)?
        .work()
        .filter(|it| it.node.as_ref() == Some(question));
    let titles: Vec<&str> =
        actions.filter(|it| is_done_since(it, Some(since))).map(|it| it.title.as_str()).collect();
    (!titles.is_empty()).then(|| tr!("brief-done-since", names = titles.join("; ")))
}

/// Returns whether `action` was done on `day` or later; for `None`, at any time.
pub(super) fn is_done_since(action: &Action, day: Option<Date>) -> bool {
    matches!(action.status, ActionState::Done(done) if Some(done) >= day)
}
