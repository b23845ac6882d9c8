//! The group's conclusions: agreed answers, checks, targets, the main finding and the summary.
//!
//! Some disagreements stay without an agreed answer, so that the user can decide them.

use std::path::Path;

use muster_base::ids::WorkspaceId;
use muster_model::{
    content::patch::ShownTexts,
    findings::{ChangeFindings, FindingChange, RecordCheck, WriteJudgement},
    plan::RequestDecision,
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

const SUMMARY: &str = "We could not warn the piers at night.";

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
    set_targets(facilitator, workspace).await?;
    write_judgement(facilitator, workspace).await
}

/// Lets two people each add a sentence to the summary, without seeing the other's.
pub(super) async fn edit_summary_offline(
    dir: &Path,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    for (person, text) in [
        (MARA, format!("Our plans exist on paper. {SUMMARY}")),
        (JONAS, format!("{SUMMARY} An alerting service would close that gap.")),
    ] {
        let device = DemoDevice::start(dir, person, DemoNetwork::Off).await?;
        let (review, texts) = (device.review(workspace)?.id, vec![(JudgementKey::Summary, text)]);
        device
            .commit(workspace, WriteJudgement { review, texts, shown: ShownTexts::new() })
            .await?;
        device.stop().await;
    }
    Ok(())
}

async fn record_agreed_answers(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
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

/// Writes the summary, the request to the board and the job titles.
async fn write_judgement(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let (snapshot, review) = (facilitator.workspace(workspace)?, facilitator.review(workspace)?.id);
    let text = "Approve €18,000 for on-call cover and €22,000 for an alerting service.".to_owned();
    facilitator.commit(workspace, RequestDecision { review, text }).await?;
    let mut texts = vec![
        (JudgementKey::Summary, SUMMARY.to_owned()),
        (JudgementKey::PreparedBy, format!("{}, {}", MARA.name, MARA.post)),
        (JudgementKey::Marking, "Confidential".to_owned()),
    ];
    for person in &PEOPLE {
        texts.push((
            JudgementKey::JobTitle(find_member(&snapshot, person)?),
            person.post.to_owned(),
        ));
    }
    facilitator.commit(workspace, WriteJudgement { review, texts, shown: ShownTexts::new() }).await
}

/// Words the most urgent finding, and puts it first.
pub(super) async fn write_main_finding(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    let review = facilitator.review(workspace)?.id;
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
