//! The group's conclusions: agreed answers, checks, targets, the main finding and the summary.
//!
//! Some disagreements stay without an agreed answer, so that the user can decide them.

use std::path::Path;

use muster_base::ids::WorkspaceId;
use muster_core::plan::PlanView;
use muster_model::{
    content::finding::{FindingEntry, FindingState},
    findings::{ChangeFinding, RecordCheck, WriteJudgement},
    plan::{RequestDecision, SetFindingState, WriteParagraph, WriteSummary},
    review::Agree,
    series::ChangeSettings,
};
use muster_scoring::answer::{
    judgement::{CheckMethod, Decision, JudgementKey, Severity},
    setting::{Setting, TargetLevel},
};
use muster_sync::node::clock;

use super::{
    DemoError,
    answers::{build_answer, find_node},
    content::{DemoAnswer, DemoPerson, DemoStatement, JONAS, MARA, PEOPLE},
    device::{DemoDevice, DemoNetwork, find_member},
};

const SUMMARY: &str = "Our plans exist on paper. We could not warn the piers at night. An alerting service would close that gap.";

/// The dimension that the facilitator comments on, with her words.
const PARAGRAPH: (&str, &str) = (
    "staffing",
    "A small team covers ships and terminals by day, and does it well. At night no one is on call, although the first ferries load at five.",
);

/// The question of the most urgent finding.
const MAIN_FINDING: &str = "staffing.on-call";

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

/// Records the discussion of the current review, in which collecting has ended.
pub(super) async fn record_all(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    record_agreed_answers(facilitator, workspace).await?;
    record_checks(facilitator, workspace).await?;
    tick_recovered(facilitator, workspace).await?;
    set_targets(facilitator, workspace).await?;
    write_judgement(facilitator, workspace).await
}

/// Lets two people each change a field of the main finding, without seeing the other's change.
pub(super) async fn edit_finding_offline(
    dir: &Path,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    for (person, entry) in [
        (MARA, FindingEntry::Consequence("The first ferries of the day may not sail.".to_owned())),
        (JONAS, FindingEntry::Advice("Share the nights between four people.".to_owned())),
    ] {
        let device = DemoDevice::start(dir, person, DemoNetwork::Off).await?;
        let review = device.review(workspace)?.id;
        device
            .commit(
                workspace,
                ChangeFinding { review, id: find_node(MAIN_FINDING)?, entries: vec![entry] },
            )
            .await?;
        device.stop().await;
    }
    Ok(())
}

/// Records a failed test on the facilitator's device alone, which lowers its tier.
///
/// # Errors
///
/// [`DemoError::Command`] if the device doesn't start, or refuses the check.
pub async fn fail_test_offline(dir: &Path, workspace: WorkspaceId) -> Result<(), DemoError> {
    let device = DemoDevice::start(dir, MARA, DemoNetwork::Off).await?;
    let (question, level) = (find_node("processes.incident-response")?, find_node("level1")?);
    let seen = "In this morning's drill, no one on the piers could find the plan.".to_owned();
    let review = device.review(workspace)?.id;
    let check = RecordCheck::new(review, question, level, seen, clock::now().date());
    device.commit(workspace, check).await?;
    device.stop().await;
    Ok(())
}

async fn record_agreed_answers(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let review = facilitator.review(workspace)?.id;
    for agreed in &AGREED_ANSWERS {
        let answer = DemoAnswer::plain(agreed.question, DemoStatement::Level(agreed.level));
        let mut dissent = Vec::new();
        if let Some((person, statement)) = agreed.dissent {
            dissent.push((find_member(&snapshot, person)?, statement.to_owned()));
        }
        let agree = Agree {
            review,
            question: find_node(agreed.question)?,
            value: Some(build_answer(&answer)?.value),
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
        let question = find_node(question)?;
        let level = find_node(level)?;
        let date = clock::now().date();
        let check = RecordCheck {
            method,
            ..RecordCheck::new(review, question, level, seen.to_owned(), date)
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

/// Writes the summary, the request to the board and the job titles.
async fn write_judgement(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let review = facilitator.review(workspace)?.id;
    let text = "Approve €18,000 for on-call cover and €22,000 for an alerting service.".to_owned();
    facilitator.commit(workspace, RequestDecision { review, text }).await?;
    facilitator.commit(workspace, WriteSummary { review, text: SUMMARY.to_owned() }).await?;
    let (dimension, text) = PARAGRAPH;
    let paragraph = WriteParagraph {
        review,
        dimension: muster_base::ids::Name::nearest(dimension),
        text: text.to_owned(),
    };
    facilitator.commit(workspace, paragraph).await?;
    let mut texts = vec![
        (JudgementKey::PreparedBy, format!("{}, {}", MARA.name, MARA.post)),
        (JudgementKey::Marking, "Confidential".to_owned()),
    ];
    for person in &PEOPLE {
        texts.push((
            JudgementKey::JobTitle(find_member(&snapshot, person)?),
            person.post.to_owned(),
        ));
    }
    facilitator.commit(workspace, WriteJudgement { review, texts }).await
}

/// Ticks the recovered findings, and words the most urgent finding.
pub(super) async fn write_main_finding(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let review = facilitator.review(workspace)?.id;
    tick_recovered(facilitator, workspace).await?;
    let id = find_node(MAIN_FINDING)?;
    let entries = vec![
        FindingEntry::Questions(vec![id.clone()]),
        FindingEntry::Title("No one is on call at night".to_owned()),
        FindingEntry::Severity(Severity::Critical),
    ];
    facilitator.commit(workspace, ChangeFinding { review, id, entries }).await
}

/// Ticks the findings whose rating has recovered.
async fn tick_recovered(facilitator: &DemoDevice, workspace: WorkspaceId) -> Result<(), DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let review = facilitator.review(workspace)?;
    for row in PlanView::new(&snapshot, &review, clock::now().date()).recovered() {
        facilitator
            .commit(
                workspace,
                SetFindingState::new(review.id, row.finding.id.clone(), FindingState::Fixed),
            )
            .await?;
    }
    Ok(())
}
