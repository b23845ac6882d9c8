//! The months after the example's review: actions that are done, late and dropped, and routines with their figures.

use muster_model::{
    framework::Framework,
    ids::WorkspaceId,
    intent::{ChangeActions, CompleteRoutine, RequestDecision, SetFindingStatus},
    judgement::FindingStatus,
    plan::{self, ActionAssignee, ActionEntry, ActionState},
    scoring::Exact,
    time::Date,
};
use muster_sync::node::{clock, randomness::new_action_id};

use super::{
    DemoError,
    content::{DemoPerson, PEOPLE},
    device::DemoDevice,
    play::{find_member, find_node},
};

/// Days from the signature until today.
pub(super) const DAYS_SINCE_REVIEW: i64 = 91;

const REQUEST: &str =
    "Release the pier crews for two hours each.\nThe briefing on the incident plan is overdue.";

/// A routine that the framework offers.
struct DemoRoutine {
    question: &'static str,
    owner: &'static DemoPerson,
    /// Days from the review until it is first due.
    due_in_days: i64,
    /// Each time that it was done: days before today, and the figure.
    runs: &'static [(i64, i64)],
}

const ROUTINES: [DemoRoutine; 3] = [
    DemoRoutine {
        question: "processes.emergency-communication",
        owner: &PEOPLE[2],
        due_in_days: 70,
        runs: &[(DAYS_SINCE_REVIEW, 28), (20, 72)],
    },
    DemoRoutine {
        question: "processes.exercises",
        owner: &PEOPLE[0],
        due_in_days: 50,
        runs: &[(41, 38)],
    },
    DemoRoutine {
        question: "technology.backup",
        owner: &PEOPLE[1],
        due_in_days: DAYS_SINCE_REVIEW + 2,
        runs: &[],
    },
];

fn day_in(days: i64) -> Date {
    Date::of_days(clock::now().date().days_since_epoch() + days)
}

/// Adds the routines, on the day of the review.
pub(super) async fn plan_routines(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
    framework: &Framework,
) -> Result<(), DemoError> {
    let (snapshot, review) = (facilitator.workspace(workspace)?, facilitator.review(workspace)?);
    let mut entries = Vec::new();
    for routine in &ROUTINES {
        let question = find_node(routine.question)?;
        let offer = framework.pack().cadence.iter().find(|it| it.nodes.contains(&question));
        let offer = offer.ok_or_else(|| DemoError::Missing(format!("a routine for {question}")))?;
        let id = new_action_id()
            .map_err(|_no_randomness| DemoError::Missing("a random id".to_owned()))?;
        let owner = ActionAssignee::Member(find_member(&snapshot, routine.owner)?);
        let mut fields = plan::routine_entries(framework, offer, day_in(routine.due_in_days));
        fields.push(ActionEntry::Owner(Some(owner)));
        entries.extend(fields.into_iter().map(|it| (id, it)));
    }
    facilitator
        .commit(
            workspace,
            ChangeActions { assessment: review.assessment, review: Some(review.id), entries },
        )
        .await
}

/// Records everything that has happened since the review.
pub(super) async fn record_progress(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let (snapshot, review) = (facilitator.workspace(workspace)?, facilitator.review(workspace)?);
    let (assessment, review) = (review.assessment, review.id);
    let missing = |what: &str| DemoError::Missing(what.to_owned());
    let plan = snapshot.plans.get(&assessment).ok_or_else(|| missing("the plan"))?;
    let mut entries = Vec::new();
    for (title, entry) in [
        ("On-call rota", ActionEntry::Status(ActionState::Done(day_in(-35)))),
        ("Update the crew's phone numbers", ActionEntry::Status(ActionState::Done(day_in(-28)))),
        ("Pagers for the night shift", ActionEntry::Status(ActionState::Dropped(day_in(-35)))),
        ("Alerting service", ActionEntry::Heard(Some(day_in(-6)))),
    ] {
        let action = plan.work().find(|it| it.title == title).ok_or_else(|| missing(title))?;
        entries.push((action.id, entry));
    }
    facilitator
        .commit(workspace, ChangeActions { assessment, review: Some(review), entries })
        .await?;
    for DemoRoutine { question, runs, .. } in ROUTINES {
        let node = Some(find_node(question)?);
        let routine =
            plan.routines().find(|it| it.node == node).ok_or_else(|| missing(question))?.id;
        for (days_ago, figure) in runs {
            let (day, figure) = (day_in(-days_ago), Some(Exact::whole(*figure)));
            facilitator
                .commit(workspace, CompleteRoutine { assessment, routine, day, figure })
                .await?;
        }
    }
    let resolve = SetFindingStatus {
        review,
        id: find_node("staffing.on-call")?,
        status: FindingStatus::Resolved,
        response: "Four people share the nights.".to_owned(),
    };
    facilitator.commit(workspace, resolve).await?;
    facilitator.commit(workspace, RequestDecision { review, text: REQUEST.to_owned() }).await
}
