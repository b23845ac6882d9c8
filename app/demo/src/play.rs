//! The steps of the example: create, invite, answer offline, synchronise in pairs, reveal, conclude, synchronise again,
//! and follow up three months later.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
    sync::Arc,
};

use muster_formats::sheet;
use muster_model::{
    answer::{Answer, AnswerBasis, AnswerValue},
    control::op::Secrecy,
    framework::Framework,
    ids::{MemberId, NodeId, WorkspaceId},
    intent::{
        CreateAssessment, CreateTicket, IntentContext, Invitee, OpenReview, RecordAnswers, Reveal,
        ReviewedAssessment, SubmitAnswers,
    },
    time::Timestamp,
    workspace::Workspace,
};
use muster_sync::{
    folder::FolderKind,
    node::{
        NodeHandle, clock,
        command::{CommandError, JoinProgress, NetworkMode},
    },
    ticket::Ticket,
};
use muster_view::{review::defaults, text::labels};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    DemoError, conclusions,
    content::{
        ASSESSMENT, DemoAnswer, DemoBasis, DemoPerson, DemoStatement, EXAMPLE_WORKSPACE, PEOPLE,
        REVIEW, SCOPE, SHARED_FOLDER,
    },
    device::{DemoDevice, DemoNetwork, create_folder},
    earlier_reviews, follow_up,
    story_thread::move_clock,
};

const DAY_MS: u64 = 86_400_000;

/// Result of the example.
#[derive(Debug)]
pub struct DemoResult {
    /// The workspace.
    pub workspace: WorkspaceId,
    /// Result on each device.
    pub devices: Vec<DeviceResult>,
    /// Exchanges after answering, in order.
    pub exchanges: Vec<DeviceExchange>,
    /// Number of questions on which people disagree.
    pub disagreements: usize,
    /// Number of disagreements in which the tier depends on whose answer is taken.
    pub tier_splits: usize,
    /// Duration of each part in milliseconds: `setting_up`, `answering`, `meeting` (the exchanges in pairs).
    pub duration_ms: BTreeMap<&'static str, u64>,
}

impl DemoResult {
    /// Returns whether all devices show the same tier and fingerprint, and can read all answers.
    pub fn is_shared(&self) -> bool {
        let Some((first, rest)) = self.devices.split_first() else { return false };
        let is_complete =
            |it: &DeviceResult| it.tier.is_some() && !it.fingerprint.is_empty() && !it.sealed;
        is_complete(first)
            && rest.iter().all(|it| {
                is_complete(it) && it.tier == first.tier && it.fingerprint == first.fingerprint
            })
    }
}

/// Result on one device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceResult {
    /// Owner of the device.
    pub person: &'static str,
    /// Job of the owner.
    pub post: &'static str,
    /// Its data directory, within the directory of the example.
    pub folder: &'static str,
    /// The tier.
    pub tier: Option<String>,
    /// The fingerprint.
    pub fingerprint: String,
    /// Number of answered questions.
    pub answered: usize,
    /// Number of questions that apply.
    pub applicable: usize,
    /// Whether the device can't decrypt some of the answers that count.
    pub sealed: bool,
    /// Owners of the devices that it exchanged changes with, and the shared folder if it uses that.
    pub partners: Vec<&'static str>,
}

/// An exchange of two devices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct DeviceExchange {
    /// Device that connected.
    pub from: &'static str,
    /// Device that was connected to.
    pub to: &'static str,
    /// Number of envelopes that the connecting device received.
    pub received: usize,
    /// Number of envelopes that the connecting device sent.
    pub sent: usize,
    /// Duration in milliseconds.
    pub duration_ms: u64,
}

/// Runs the whole example in `dir`.
pub(super) async fn play_all(
    dir: &Path,
    report_step: &mut dyn FnMut(&str),
) -> Result<DemoResult, DemoError> {
    move_clock(-follow_up::DAYS_SINCE_REVIEW);
    let started = clock::now();
    let workspace = set_up_workspace(dir, report_step).await?;
    let set_up = clock::now();
    answer_offline(dir, workspace, report_step).await?;
    let answered = clock::now();
    let mut exchanges = exchange_in_pairs(dir, workspace, report_step).await?;
    let synced = clock::now();
    move_clock(follow_up::DAYS_SINCE_REVIEW);
    exchanges.extend(share_progress(dir, workspace, report_step).await?);
    let (mut devices, mut disagreements, mut tier_splits) = (Vec::new(), 0, 0);
    for person in &PEOPLE {
        let device = DemoDevice::start(dir, person, DemoNetwork::Off).await?;
        let review = device.review(workspace)?;
        if devices.is_empty() {
            let disputed = review.disagreements.iter().filter(|it| it.is_any());
            disagreements = disputed.clone().count();
            tier_splits = disputed.filter(|it| it.splits_tier).count();
        }
        devices.push(read_result(&device, workspace, &exchanges)?);
        device.stop().await;
    }
    let duration_ms = [
        ("setting_up", set_up.0.saturating_sub(started.0)),
        ("answering", answered.0.saturating_sub(set_up.0)),
        ("meeting", synced.0.saturating_sub(answered.0)),
    ];
    let duration_ms = duration_ms.into_iter().collect();
    Ok(DemoResult { workspace, devices, exchanges, disagreements, tier_splits, duration_ms })
}

/// Creates the workspace on the facilitator's device, lets the others join, and opens the reviews.
async fn set_up_workspace(
    dir: &Path,
    report_step: &mut dyn FnMut(&str),
) -> Result<WorkspaceId, DemoError> {
    let [founder, others @ ..] = &PEOPLE;
    let facilitator = DemoDevice::start(dir, founder, DemoNetwork::Loopback).await?;
    let name = EXAMPLE_WORKSPACE;
    let [title, me, device] = [name, founder.name, founder.device].map(str::to_owned);
    let created = facilitator.run(async |node| node.create_workspace(title, me, device).await);
    let workspace = created.await?.workspace;
    let framework = default_framework()?;
    let (title, scope) = (ASSESSMENT.to_owned(), SCOPE.to_owned());
    let create = CreateAssessment { framework: Arc::clone(&framework), title, scope };
    facilitator.commit(workspace, create).await?;
    report_step(&format!("{} ({}) sets up the organisation “{name}”", founder.name, founder.post));
    let mut joined = Vec::new();
    for person in others {
        let (device, route) = if person.is_remote {
            (join_by_folder(dir, workspace, &facilitator, person).await?, "through a shared folder")
        } else {
            let ticket = invite_member(&facilitator, workspace, person).await?;
            let device = DemoDevice::start(dir, person, DemoNetwork::Loopback).await?;
            join_workspace(&device, ticket).await?;
            (device, "over the network")
        };
        report_step(&format!(
            "{} ({}) joins with an invitation, {route}",
            person.name, person.post
        ));
        joined.push(device);
    }
    earlier_reviews::open_all(&facilitator, workspace).await?;
    report_step(&format!(
        "{} devices made, each with its own keys and data directory",
        PEOPLE.len()
    ));
    open_review(&facilitator, workspace, REVIEW, Secrecy::Blind).await?;
    report_step(&format!("{} opens “{REVIEW}”: blind, until she ends collecting", founder.name));
    for device in &joined {
        exchange_all(&facilitator, device, workspace).await?;
        device.review(workspace)?;
    }
    for device in joined {
        device.stop().await;
    }
    facilitator.stop().await;
    report_step("All devices go off the network");
    Ok(workspace)
}

fn default_framework() -> Result<Arc<Framework>, DemoError> {
    defaults::framework()
        .ok_or_else(|| DemoError::Missing(format!("the framework {}", defaults::FRAMEWORK)))
}

async fn invite_member(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
    person: &DemoPerson,
) -> Result<Ticket, DemoError> {
    let (snapshot, now) = (facilitator.workspace(workspace)?, clock::now());
    let suggested = CreateTicket::suggested(&snapshot, Invitee::DEFAULT);
    let ticket = CreateTicket { note: person.name.to_owned(), ..suggested };
    let planned = ticket.plan(&IntentContext { workspace: &snapshot, now, today: now.date() });
    let make = async |node: &NodeHandle| {
        node.make_ticket(workspace, planned.map_err(CommandError::Refused)?).await
    };
    facilitator.run(make).await
}

async fn join_workspace(device: &DemoDevice, ticket: Ticket) -> Result<(), DemoError> {
    let (person, mode) = (device.person, NetworkMode::Loopback);
    let (name, device_name) = (person.name.to_owned(), person.device.to_owned());
    match device.run(async |node| node.join(ticket, name, device_name, mode).await).await? {
        JoinProgress::Joined(_) => Ok(()),
        JoinProgress::AwaitingApproval { .. } => {
            Err(DemoError::Missing(format!("the admission of {}", person.name)))
        }
    }
}

/// Shares a folder, through which `person` asks to join and is let in. Returns their device.
async fn join_by_folder(
    dir: &Path,
    workspace: WorkspaceId,
    facilitator: &DemoDevice,
    person: &'static DemoPerson,
) -> Result<DemoDevice, DemoError> {
    let shared = dir.join(SHARED_FOLDER);
    create_folder(&shared)?;
    facilitator
        .run(async |node| node.add_folder(workspace, shared.clone(), FolderKind::Shared).await)
        .await?;
    let ticket = invite_member(facilitator, workspace, person).await?;
    let device = DemoDevice::start(dir, person, DemoNetwork::Off).await?;
    let (name, device_name) = (person.name.to_owned(), person.device.to_owned());
    device.run(async |node| node.join_by_folder(ticket, name, device_name, shared).await).await?;
    device.stop().await;
    facilitator.use_folder(workspace).await?;
    // The device finds its admission when it starts.
    DemoDevice::start(dir, person, DemoNetwork::Off).await
}

/// Brings two running devices to the same state, by the route that `other` has.
async fn exchange_all(
    facilitator: &DemoDevice,
    other: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<(), DemoError> {
    if other.person.is_remote {
        for device in [facilitator, other, facilitator] {
            device.use_folder(workspace).await?;
        }
        return Ok(());
    }
    let address = facilitator.address(workspace).await?;
    other.run(async |node| node.dial(workspace, address).await).await?;
    if other.sync(workspace).await?.idle {
        return Ok(());
    }
    let (other, facilitator) = (other.person.name.to_owned(), facilitator.person.name.to_owned());
    Err(DemoError::ExchangeIncomplete(other, facilitator))
}

/// Opens a review of the example's assessment. All reviews have the same assignments.
pub(super) async fn open_review(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
    title: &str,
    secrecy: Secrecy,
) -> Result<(), DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let assessment = snapshot.assessments.keys().next().copied().map(ReviewedAssessment::Existing);
    let assessment = assessment.ok_or_else(|| DemoError::Missing("the assessment".to_owned()))?;
    let mut assignments = BTreeSet::new();
    for person in &PEOPLE {
        let member = find_member(&snapshot, person)?;
        assignments.extend(find_nodes(person)?.into_iter().map(|it| (member, it)));
    }
    let open = OpenReview {
        assessment,
        title: title.to_owned(),
        secrecy,
        due: None,
        date: None,
        assignments,
    };
    facilitator.commit(workspace, open).await
}

pub(super) fn find_member(
    workspace: &Workspace,
    person: &DemoPerson,
) -> Result<MemberId, DemoError> {
    let found = workspace.members.values().find(|it| it.name == person.name);
    found.map(|it| it.id).ok_or_else(|| DemoError::Missing(format!("{} as a member", person.name)))
}

fn find_nodes(person: &DemoPerson) -> Result<Vec<NodeId>, DemoError> {
    person.dimensions.iter().map(|it| find_node(it)).collect()
}

pub(super) fn find_node(id: &str) -> Result<NodeId, DemoError> {
    id.parse().map_err(|_not_a_name| DemoError::Missing(format!("“{id}” as a name")))
}

/// Answers and submits on each device, without any network.
async fn answer_offline(
    dir: &Path,
    workspace: WorkspaceId,
    report_step: &mut dyn FnMut(&str),
) -> Result<(), DemoError> {
    let framework = default_framework()?;
    for person in &PEOPLE {
        let device = DemoDevice::start(dir, person, DemoNetwork::Off).await?;
        let review = device.review(workspace)?.id;
        earlier_reviews::answer_all(&device, workspace, &framework).await?;
        let mut answers = Vec::new();
        for demo_answer in person.answers {
            let answer = build_answer(&framework, demo_answer, clock::now())?;
            answers.push((find_node(demo_answer.question)?, Some(answer)));
        }
        device.commit(workspace, RecordAnswers { review, source: None, answers }).await?;
        device.commit(workspace, SubmitAnswers { review, guest: None }).await?;
        let n = person.answers.len();
        report_step(&format!(
            "{} answers {n} questions offline and chooses “Send my answers”",
            person.name
        ));
        device.stop().await;
    }
    Ok(())
}

pub(super) fn build_answer(
    framework: &Framework,
    demo_answer: &DemoAnswer,
    now: Timestamp,
) -> Result<Answer, DemoError> {
    let value = match demo_answer.statement {
        DemoStatement::Level(level) => {
            let question = framework.node(&find_node(demo_answer.question)?);
            let scale = question.and_then(|it| framework.scale_of(it));
            let option = scale.and_then(|it| sheet::find_option(it, level));
            let missing =
                || DemoError::Missing(format!("level {level} of {}", demo_answer.question));
            AnswerValue::Option(option.ok_or_else(missing)?.id.clone())
        }
        DemoStatement::NotApplicable(reason) => {
            AnswerValue::NotApplicable { reason: reason.to_owned() }
        }
        DemoStatement::DontKnow => AnswerValue::DontKnow,
        DemoStatement::Text(words) => AnswerValue::Text(words.to_owned()),
        DemoStatement::Number(number) => AnswerValue::Number(number.to_owned()),
    };
    let basis = match demo_answer.basis {
        DemoBasis::Claimed => AnswerBasis::Claimed,
        DemoBasis::Documented => AnswerBasis::Documented,
        DemoBasis::Tested(days) => {
            AnswerBasis::Tested(Timestamp(now.0.saturating_sub(days * DAY_MS)).date())
        }
    };
    let evidence = demo_answer.evidence.iter().map(|it| (*it).into()).collect();
    Ok(Answer { note: demo_answer.note.to_owned(), basis, evidence, ..Answer::new(value) })
}

/// Lets the devices exchange changes in pairs while the others are off. Jonas' answers reach Mara through Priya.
/// Tomasz's device connects with none: it reads and writes the shared folder whenever it starts and stops.
async fn exchange_in_pairs(
    dir: &Path,
    workspace: WorkspaceId,
    report_step: &mut dyn FnMut(&str),
) -> Result<Vec<DeviceExchange>, DemoError> {
    let [mara, jonas, priya, tomasz] = &PEOPLE;
    let start = async |person| DemoDevice::start(dir, person, DemoNetwork::Loopback).await;
    let carrier = start(priya).await?;
    let mut exchanges =
        vec![exchange_pair(start(jonas).await?, &carrier, workspace, report_step).await?];
    let device = start(mara).await?;
    exchanges.push(exchange_pair(carrier, &device, workspace, report_step).await?);
    report_step("Mara has not met Jonas: Priya carried his sealed answers to her");
    report_step(&format!(
        "{} was never online: his sealed answers came through the shared folder",
        tomasz.name
    ));
    let review = device.review(workspace)?;
    let missing = review.lanes.values().filter(|it| it.submitted.is_none()).count();
    if missing > 0 {
        return Err(DemoError::Missing(format!("what {missing} people sent")));
    }
    let framework = default_framework()?;
    earlier_reviews::close_all(&device, workspace, &framework).await?;
    report_step("Two earlier reviews are signed and finished, for the trend");
    device.commit(workspace, Reveal { review: review.id }).await?;
    report_step(&format!("{} has everybody's answers, and ends collecting", mara.name));
    conclusions::record_all(&device, workspace, &framework).await?;
    report_step(
        "She records what the group agreed on, writes the findings, plans actions and signs",
    );
    for person in [priya, jonas] {
        exchanges.push(exchange_pair(start(person).await?, &device, workspace, report_step).await?);
    }
    device.stop().await;
    DemoDevice::start(dir, tomasz, DemoNetwork::Off).await?.stop().await;
    report_step(&format!(
        "{} finds the result in the folder, with the answers that Mara put there",
        tomasz.name
    ));
    Ok(exchanges)
}

/// Records the progress of the plan, and passes it on.
async fn share_progress(
    dir: &Path,
    workspace: WorkspaceId,
    report_step: &mut dyn FnMut(&str),
) -> Result<Vec<DeviceExchange>, DemoError> {
    let [mara, jonas, priya, tomasz] = &PEOPLE;
    let device = DemoDevice::start(dir, mara, DemoNetwork::Loopback).await?;
    follow_up::record_progress(&device, workspace).await?;
    report_step("Three months later, Mara records what was done and dropped; one action is late");
    let mut exchanges = Vec::new();
    for person in [priya, jonas] {
        let other = DemoDevice::start(dir, person, DemoNetwork::Loopback).await?;
        exchanges.push(exchange_pair(other, &device, workspace, report_step).await?);
    }
    device.stop().await;
    DemoDevice::start(dir, tomasz, DemoNetwork::Off).await?.stop().await;
    Ok(exchanges)
}

/// Connects `dialling` with `listening`, exchanges all changes, and stops `dialling`.
async fn exchange_pair(
    dialling: DemoDevice,
    listening: &DemoDevice,
    workspace: WorkspaceId,
    report_step: &mut dyn FnMut(&str),
) -> Result<DeviceExchange, DemoError> {
    let (from, to) = (dialling.person, listening.person);
    let started = clock::now();
    let address = listening.address(workspace).await?;
    dialling.run(async |node| node.dial(workspace, address).await).await?;
    let summary = dialling.sync(workspace).await?;
    let duration_ms = clock::now().0.saturating_sub(started.0);
    dialling.stop().await;
    if summary.reached.is_empty() || !summary.idle {
        return Err(DemoError::ExchangeIncomplete(from.name.to_owned(), to.name.to_owned()));
    }
    let (received, sent) = (summary.received, summary.sent);
    let came = labels::count(received, "change", "changes");
    report_step(&format!(
        "{} meets {}: {came} came, {sent} went, in {duration_ms} ms",
        from.name, to.name
    ));
    Ok(DeviceExchange { from: from.name, to: to.name, received, sent, duration_ms })
}

/// Reads the result from a single device.
fn read_result(
    device: &DemoDevice,
    workspace: WorkspaceId,
    exchanges: &[DeviceExchange],
) -> Result<DeviceResult, DemoError> {
    let (person, review, has_folder) =
        (device.person, device.review(workspace)?, device.has_folder(workspace));
    let result = review.result.as_ref();
    let coverage = result.map(|it| it.coverage).unwrap_or_default();
    let mut partners: Vec<&'static str> = exchanges
        .iter()
        .filter_map(|it| match person.name {
            name if name == it.from => Some(it.to),
            name if name == it.to => Some(it.from),
            _ => None,
        })
        .collect();
    partners.sort_unstable();
    partners.dedup();
    partners.extend(has_folder.then_some("the shared folder"));
    Ok(DeviceResult {
        person: person.name,
        post: person.post,
        folder: person.folder,
        tier: result.and_then(|it| it.tier.as_ref()).map(|it| it.name.clone()),
        fingerprint: review.fingerprint.clone(),
        answered: coverage.answered,
        applicable: coverage.applicable,
        sealed: review.sealed,
        partners,
    })
}
