//! The end of the example's main review: agreed answers, checks, targets, summary, findings, actions and the signature.
//!
//! Some disagreements stay without an agreed answer and the review isn't closed, so that a user can try both.

use muster_model::{
    edit::Decision,
    framework::Framework,
    ids::{ActionId, WorkspaceId},
    intent::{
        Agree, ChangeActions, ChangeFindings, ChangeSettings, FindingChange, RecordCheck, SignOff,
        WriteJudgement,
    },
    judgement::{CheckMethod, JudgementKey, Severity},
    plan::{ActionAssignee, ActionEntry, ActionState},
    revision::ShownTexts,
    setting::{Setting, TargetLevel},
    time::Date,
};
use muster_sync::node::{clock, randomness::new_action_id};
use muster_view::review::brief::{Brief, BriefFinding};

use super::{
    DemoError,
    content::{DemoAnswer, DemoPerson, DemoStatement, PEOPLE},
    device::DemoDevice,
    earlier_reviews, follow_up,
    play::{build_answer, find_member, find_node},
};

const MARA: &DemoPerson = &PEOPLE[0];
const JONAS: &DemoPerson = &PEOPLE[1];
const PRIYA: &DemoPerson = &PEOPLE[2];
const TOMASZ: &DemoPerson = &PEOPLE[3];

const SUMMARY: &str = "Our plans exist on paper, but we could not warn the piers at night. Staffing lags behind. We ask \
                       the board to fund on-call cover and an alerting service.";

/// An answer that the group agreed on.
struct AgreedAnswer {
    question: &'static str,
    level: &'static str,
    reason: &'static str,
    /// A person who disagrees, with their statement.
    dissent: Option<(&'static DemoPerson, &'static str)>,
}

const AGREED_ANSWERS: [AgreedAnswer; 5] = [
    AgreedAnswer {
        question: "processes.emergency-communication",
        level: "2",
        reason: "Templates don't help while one number in five is wrong.",
        dissent: Some((JONAS, "The templates are ready, and the office list is current.")),
    },
    AgreedAnswer {
        question: "processes.continuity",
        level: "3",
        reason: "Loading by paper worked in July.",
        dissent: None,
    },
    AgreedAnswer {
        question: "measurement.control-tests",
        level: "3",
        reason: "The tests follow a yearly plan, which now includes the pier gate.",
        dissent: None,
    },
    AgreedAnswer {
        question: "measurement.speed",
        level: "2",
        reason: "The terminals log the times, but they aren't evaluated.",
        dissent: None,
    },
    AgreedAnswer {
        question: "measurement.review",
        level: "4",
        reason: "Each review begins with the actions of the last one.",
        dissent: None,
    },
];

/// The facilitator's checks: question, level, method, and what she saw.
const CHECKS: [(&str, &str, CheckMethod, &str); 2] = [
    (
        "technology.notification",
        "level2",
        CheckMethod::Tested,
        "A test message reached 11 of 40 people on the piers.",
    ),
    (
        "technology.sign-in",
        "level4",
        CheckMethod::Document,
        "The sign-in report lists a second factor for every account.",
    ),
];

/// Dimensions with the ids of their target levels.
const TARGETS: [(&str, &str); 5] = [
    ("leadership", "level4"),
    ("staffing", "level3"),
    ("processes", "level3"),
    ("technology", "level4"),
    ("measurement", "level3"),
];

/// An action of the plan.
struct PlannedAction {
    title: &'static str,
    question: &'static str,
    owner: &'static DemoPerson,
    /// Days until it is due. A negative number marks an action of the previous review that was done on that day.
    due_in_days: i64,
    cost: Option<&'static str>,
}

const ACTIONS: [PlannedAction; 8] = [
    PlannedAction {
        title: "Separate the pier cameras",
        question: "technology.network",
        owner: JONAS,
        due_in_days: -140,
        cost: None,
    },
    PlannedAction {
        title: "Second factor for all staff",
        question: "technology.sign-in",
        owner: JONAS,
        due_in_days: -45,
        cost: None,
    },
    PlannedAction {
        title: "One page for the board each quarter",
        question: "measurement.reporting",
        owner: MARA,
        due_in_days: -100,
        cost: None,
    },
    PlannedAction {
        title: "On-call rota",
        question: "staffing.on-call",
        owner: PRIYA,
        due_in_days: 60,
        cost: Some("18000 EUR"),
    },
    PlannedAction {
        title: "Update the crew's phone numbers",
        question: "processes.emergency-communication",
        owner: TOMASZ,
        due_in_days: 60,
        cost: Some("500 EUR"),
    },
    PlannedAction {
        title: "Plan briefing on the piers",
        question: "processes.incident-response",
        owner: TOMASZ,
        due_in_days: 79,
        cost: Some("3000 EUR"),
    },
    PlannedAction {
        title: "Pagers for the night shift",
        question: "staffing.on-call",
        owner: PRIYA,
        due_in_days: 120,
        cost: Some("4000 EUR"),
    },
    PlannedAction {
        title: "Alerting service",
        question: "technology.notification",
        owner: JONAS,
        due_in_days: 150,
        cost: Some("22000 EUR"),
    },
];

/// Records everything in the current review, which is revealed, and signs it.
pub(super) async fn record_all(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
    framework: &Framework,
) -> Result<(), DemoError> {
    record_agreed_answers(facilitator, workspace, framework).await?;
    record_checks(facilitator, workspace).await?;
    set_targets(facilitator, workspace).await?;
    write_judgement(facilitator, workspace).await?;
    plan_actions(facilitator, workspace).await?;
    follow_up::plan_routines(facilitator, workspace, framework).await?;
    let review = facilitator.review(workspace)?.id;
    facilitator
        .commit(
            workspace,
            SignOff { review, note: "Discussed with all heads of department.".to_owned() },
        )
        .await
}

async fn record_agreed_answers(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
    framework: &Framework,
) -> Result<(), DemoError> {
    let (snapshot, review) = (facilitator.workspace(workspace)?, facilitator.review(workspace)?.id);
    for agreed in &AGREED_ANSWERS {
        let answer = DemoAnswer::plain(agreed.question, DemoStatement::Level(agreed.level));
        let mut dissent = Vec::new();
        if let Some((person, statement)) = agreed.dissent {
            dissent.push((find_member(&snapshot, person)?, statement.to_owned()));
        }
        let agree = Agree {
            review,
            question: find_node(agreed.question)?,
            value: Some(build_answer(framework, &answer, clock::now())?.value),
            decision: if dissent.is_empty() { Decision::Agreed } else { Decision::Majority },
            reason: agreed.reason.to_owned(),
            dissent,
        };
        facilitator.commit(workspace, agree).await?;
    }
    Ok(())
}

async fn record_checks(facilitator: &DemoDevice, workspace: WorkspaceId) -> Result<(), DemoError> {
    let review = facilitator.review(workspace)?.id;
    for (question, level, method, seen) in CHECKS {
        let (question, level, date) =
            (find_node(question)?, find_node(level)?, clock::now().date());
        let check = RecordCheck {
            review,
            question,
            level,
            method,
            seen: seen.to_owned(),
            date,
            evidence: Vec::new(),
        };
        facilitator.commit(workspace, check).await?;
    }
    Ok(())
}

async fn set_targets(facilitator: &DemoDevice, workspace: WorkspaceId) -> Result<(), DemoError> {
    let review = facilitator.review(workspace)?;
    let mut settings = Vec::new();
    for (dimension, level) in TARGETS {
        let target_level = Some(TargetLevel::Option(find_node(level)?));
        settings.push(Setting::Target { node: find_node(dimension)?, target_level });
    }
    let change =
        ChangeSettings { assessment: review.assessment, review: Some(review.id), settings };
    facilitator.commit(workspace, change).await
}

/// Writes the summary and the job titles, and puts the most urgent finding first.
async fn write_judgement(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let (snapshot, review) = (facilitator.workspace(workspace)?, facilitator.review(workspace)?.id);
    let mut texts = vec![
        (JudgementKey::Summary, SUMMARY.to_owned()),
        (JudgementKey::PreparedBy, format!("{}, {}", MARA.name, MARA.post)),
        (
            JudgementKey::Request,
            "Approve €18,000 for on-call cover and €22,000 for an alerting service.".to_owned(),
        ),
        (JudgementKey::Marking, "Confidential".to_owned()),
    ];
    for person in &PEOPLE {
        texts.push((
            JudgementKey::JobTitle(find_member(&snapshot, person)?),
            person.post.to_owned(),
        ));
    }
    facilitator
        .commit(workspace, WriteJudgement { review, texts, shown: ShownTexts::new() })
        .await?;
    let id = find_node("staffing.on-call")?;
    let change = FindingChange {
        questions: Some(vec![id.clone()]),
        title: Some("No one is on call at night".to_owned()),
        severity: Some(Severity::Critical),
        consequence: Some("The first ferries of the day may not sail.".to_owned()),
        position: Some(0),
        ..FindingChange::default()
    };
    facilitator.commit(workspace, ChangeFindings { review, id, change: Some(change) }).await
}

/// Adds the actions. One about the question of a finding addresses that finding.
async fn plan_actions(facilitator: &DemoDevice, workspace: WorkspaceId) -> Result<(), DemoError> {
    let (snapshot, review) = (facilitator.workspace(workspace)?, facilitator.review(workspace)?);
    let findings = Brief::new(&snapshot, &review).map(|it| it.findings).unwrap_or_default();
    let (today, previous) = (clock::now().date(), earlier_reviews::latest(facilitator, workspace)?);
    for action in &ACTIONS {
        let question = find_node(action.question)?;
        let due = Date::of_days(today.days_since_epoch() + action.due_in_days);
        let mut fields = vec![
            ActionEntry::Title(action.title.to_owned()),
            ActionEntry::Node(Some(question.clone())),
            ActionEntry::Owner(Some(ActionAssignee::Member(find_member(&snapshot, action.owner)?))),
            ActionEntry::Due(Some(due)),
            ActionEntry::Cost(action.cost.and_then(|it| it.parse().ok())),
        ];
        let planned_in = if due < today { previous } else { review.id };
        if due < today {
            fields.push(ActionEntry::Status(ActionState::Done(due)));
        } else {
            let finding = findings.iter().find(|it| it.questions.contains(&question));
            let mut suggested = finding.map(BriefFinding::action_entries).unwrap_or_default();
            suggested.retain(|it| fields.iter().all(|own| own.field() != it.field()));
            fields.extend(suggested);
        }
        let id = new_action_id()
            .map_err(|_no_randomness| DemoError::Missing("a random id".to_owned()))?;
        let entries: Vec<(ActionId, ActionEntry)> = fields.into_iter().map(|it| (id, it)).collect();
        let change =
            ChangeActions { assessment: review.assessment, review: Some(planned_in), entries };
        facilitator.commit(workspace, change).await?;
    }
    Ok(())
}
