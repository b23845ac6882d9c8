//! The plan from the second review, and what has become of it half a year later.

use muster_base::{exact::Exact, ids::WorkspaceId};
use muster_core::brief::Brief;
use muster_model::{
    content::action::{self, ActionAssignee, ActionEntry, ActionState},
    plan::{ChangeActions, CompleteRoutine},
};
use muster_sync::format::randomness::new_action_id;

use super::{
    DemoError,
    answers::{day_in, default_framework, find_node},
    content::{DemoPerson, JONAS, MARA, PRIYA, TOMASZ},
    device::{DemoDevice, find_member},
};

struct DemoAction {
    title: &'static str,
    question: &'static str,
    owner: &'static DemoPerson,
    /// Days from the review until it is due.
    due_in_days: i64,
    cost: Option<&'static str>,
    progress: Progress,
}

/// The state of an action today.
enum Progress {
    Open,
    Done { days_ago: i64 },
    Postponed { due_in_days: i64 },
}

const ACTIONS: [DemoAction; 7] = [
    DemoAction {
        title: "Separate the pier cameras",
        question: "technology.network",
        owner: JONAS,
        due_in_days: 50,
        cost: None,
        progress: Progress::Done { days_ago: 140 },
    },
    DemoAction {
        title: "Second factor for all staff",
        question: "technology.sign-in",
        owner: JONAS,
        due_in_days: 140,
        cost: None,
        progress: Progress::Done { days_ago: 45 },
    },
    DemoAction {
        title: "One page for the board each quarter",
        question: "measurement.reporting",
        owner: MARA,
        due_in_days: 90,
        cost: None,
        progress: Progress::Done { days_ago: 100 },
    },
    DemoAction {
        title: "Set up an on-call rota",
        question: "staffing.on-call",
        owner: PRIYA,
        due_in_days: 150,
        cost: Some("18000 EUR"),
        progress: Progress::Postponed { due_in_days: 60 },
    },
    DemoAction {
        title: "Update the crew's phone numbers",
        question: "processes.emergency-communication",
        owner: TOMASZ,
        due_in_days: 215,
        cost: Some("500 EUR"),
        progress: Progress::Open,
    },
    DemoAction {
        title: "Brief the piers on the plan",
        question: "processes.incident-response",
        owner: TOMASZ,
        due_in_days: 240,
        cost: Some("3000 EUR"),
        progress: Progress::Open,
    },
    DemoAction {
        title: "Buy an alerting service",
        question: "technology.notification",
        owner: JONAS,
        due_in_days: 300,
        cost: Some("22000 EUR"),
        progress: Progress::Open,
    },
];

/// A routine that the framework offers.
struct DemoRoutine {
    question: &'static str,
    owner: &'static DemoPerson,
    /// Days from the review until it is first due.
    due_in_days: i64,
    /// Each time that it was done: days before today, and the figure.
    runs: &'static [(i64, i64)],
}

const ROUTINES: [DemoRoutine; 2] = [
    DemoRoutine {
        question: "processes.emergency-communication",
        owner: PRIYA,
        due_in_days: 70,
        runs: &[(114, 20), (20, 28)],
    },
    DemoRoutine {
        question: "processes.exercises",
        owner: MARA,
        due_in_days: 140,
        runs: &[(41, 38)],
    },
];

fn missing(what: &str) -> DemoError {
    DemoError::Missing(what.to_owned())
}

/// Adds the actions and routines. An action about the question of a finding addresses that finding.
pub(super) async fn create(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let review = facilitator.review(workspace)?;
    let findings = Brief::new(&snapshot, &review, review.as_of);
    let findings: Vec<_> = findings.iter().flat_map(Brief::findings).collect();
    let framework = default_framework()?;
    let mut entries = Vec::new();
    let mut add = |owner, fields: Vec<ActionEntry>| {
        let id = new_action_id().map_err(|_no_randomness| missing("a random id"))?;
        let owner =
            ActionEntry::Owner(Some(ActionAssignee::Member(find_member(&snapshot, owner)?)));
        entries.extend(fields.into_iter().chain([owner]).map(|it| (id, it)));
        Ok::<_, DemoError>(())
    };
    for action in &ACTIONS {
        let question = find_node(action.question)?;
        let finding = findings.iter().find(|it| it.questions.contains(&question));
        let mut fields = finding.map_or_default(|it| it.link_entries());
        let own = [
            ActionEntry::Title(action.title.to_owned()),
            ActionEntry::Node(Some(question)),
            ActionEntry::Due(Some(day_in(action.due_in_days))),
            ActionEntry::Cost(action.cost.and_then(|it| it.parse().ok())),
        ];
        fields.retain(|it| own.iter().all(|own| own.field() != it.field()));
        fields.extend(own);
        add(action.owner, fields)?;
    }
    for routine in &ROUTINES {
        let question = find_node(routine.question)?;
        let offer = framework.pack().cadence.iter().find(|it| it.nodes.contains(&question));
        let offer = offer.ok_or_else(|| missing(routine.question))?;
        add(
            routine.owner,
            action::routine_entries(&framework, offer, day_in(routine.due_in_days)),
        )?;
    }
    let change = ChangeActions { assessment: review.assessment, review: Some(review.id), entries };
    facilitator.commit(workspace, change).await
}

/// Records everything that has happened since the review.
pub(super) async fn record_progress(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let review = facilitator.review(workspace)?;
    let assessment = review.assessment;
    let review = Some(review.id);
    let plan = snapshot.plans.get(&assessment).ok_or_else(|| missing("the plan"))?;
    let mut entries = Vec::new();
    for DemoAction { title, progress, .. } in ACTIONS {
        let action = plan.work().find(|it| it.title == title).ok_or_else(|| missing(title))?;
        let entry = match progress {
            Progress::Open => continue,
            Progress::Done { days_ago } => {
                ActionEntry::Status(ActionState::Done(Some(day_in(-days_ago))))
            }
            Progress::Postponed { due_in_days } => ActionEntry::Due(Some(day_in(due_in_days))),
        };
        entries.push((action.id, entry));
    }
    facilitator.commit(workspace, ChangeActions { assessment, review, entries }).await?;
    for DemoRoutine { question, runs, .. } in ROUTINES {
        let node = Some(find_node(question)?);
        let routine =
            plan.routines().find(|it| it.node == node).ok_or_else(|| missing(question))?.id;
        for (days_ago, figure) in runs {
            let day = day_in(-days_ago);
            let figure = Some(Exact::whole(*figure));
            facilitator
                .commit(workspace, CompleteRoutine { assessment, routine, day, figure })
                .await?;
        }
    }
    Ok(())
}
