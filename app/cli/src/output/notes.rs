//! Remarks that only the command line makes. Most of them name a command that helps.

use std::collections::BTreeMap;

use muster_base::{
    ids::{DeviceId, NodeId, WorkspaceId},
    time::Date,
};
use muster_core::{
    people::{assignment, waiting},
    text::{i18n::tr, labels, unfinished},
};
use muster_model::snapshot::{Phase, Review, Workspace, participation::AnswerCount};
use muster_scoring::framework::Framework;
use muster_sync::node::state::SyncedWorkspace;
use muster_sync::node::state::{NodeEvent, NodeState};
use muster_system::local_time;

use super::failure::Failure;
use crate::output::CliOutput;

/// Names the people with answers that count although nothing is assigned to them; `None` if there
/// are none.
pub(crate) fn unassigned(workspace: &Workspace, review: &Review) -> Option<String> {
    let describe = |it: &AnswerCount| {
        let answers = labels::count(it.answers.unwrap_or_default(), "answer", "answers");
        format!("{} ({answers})", labels::member_name(workspace, it.member))
    };
    let names: Vec<String> = review.unassigned_respondents().iter().map(describe).collect();
    (!names.is_empty()).then(|| format!("Not assigned, but counted: {}", names.join(", ")))
}

/// Returns a warning for each title that several open reviews of one site have. That happens if two
/// members open one concurrently.
pub(crate) fn same_titles(workspace: &Workspace) -> Vec<String> {
    let mut ids: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for review in workspace.reviews.values().filter(|it| it.phase() != Phase::Finished) {
        let site = workspace.assessments.get(&review.assessment).map(|it| (&it.title, &it.scope));
        ids.entry((site, review.title.to_lowercase())).or_default().push(review.id.short());
    }
    ids.retain(|_, ids| ids.len() > 1);
    let mergeable: Vec<String> =
        workspace.duplicate_reviews().iter().map(|it| it.kept.short()).collect();
    let warn = |ids: Vec<String>| {
        let remedy = if ids.iter().any(|it| mergeable.contains(it)) {
            "`muster review merge` brings their answers together"
        } else {
            "Agree on one of them, and answer there with --review ID. `muster review delete ID` removes the other"
        };
        format!("{} open reviews have the same title: {}. {remedy}", ids.len(), ids.join(", "))
    };
    ids.into_values().map(warn).collect()
}

/// Points out a due date that has passed already.
pub(crate) fn note_past_due(due: Option<Date>, out: &mut CliOutput) -> Result<(), Failure> {
    out.notes(due.filter(|it| *it < local_time::today()).map(|it| format!("{it} is in the past.")))
}

/// Returns the questions that neither a member nor an invited person has.
pub(crate) fn unassigned_questions(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
) -> Vec<NodeId> {
    assignment::questions_with(workspace, framework, review, 0, muster_sync::node::clock::now())
}

/// Names the questions without respondents, if there are any.
pub(crate) fn describe_unassigned(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
) -> Option<String> {
    let questions = unassigned_questions(workspace, framework, review);
    let names = assignment::name_questions(framework, review, &questions);
    (!questions.is_empty()).then(|| {
        format!("Nobody is assigned to {names}: `muster member edit MEMBER --dimensions DIM`.")
    })
}

pub(crate) fn note_unassigned(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    describe_unassigned(workspace, framework, review).map_or(Ok(()), |it| out.note(it))
}

/// Describes an event in one line.
pub(crate) fn describe_event(event: &NodeEvent, node_state: &NodeState) -> String {
    let find = |id: &WorkspaceId| node_state.workspaces.get(id).map(|it| &it.workspace);
    let owner = |id: &WorkspaceId, device: &DeviceId| {
        find(id).map_or_else(|| device.short(), |it| device_owner(it, *device))
    };
    let (workspace, text) = match event {
        NodeEvent::Received { workspace, from, envelopes } => {
            let what = labels::count(*envelopes, "change", "changes");
            (workspace, format!("{what} from {}", owner(workspace, from)))
        }
        NodeEvent::Peer { workspace, device, online } => {
            let what = if *online { "is here" } else { "went offline" };
            (workspace, format!("{} {what}", owner(workspace, device)))
        }
        NodeEvent::JoinRequested { workspace, name, admitted: true, .. } => {
            (workspace, format!("{name} joined"))
        }
        NodeEvent::JoinRequested { workspace, name, admitted: false, .. } => {
            let is_told = find(workspace).is_none_or(|it| waiting::is_told_of_requests(it));
            // `muster serve` logs every event, but only sends those who decide to the list.
            let remedy = if is_told { ". See `muster resolve`" } else { "" };
            (workspace, format!("{name} asks to join{remedy}"))
        }
        NodeEvent::Relay { workspace, status } => {
            let text = muster_core::setup::network_mode::describe_relay_status(*status);
            (workspace, labels::lower_first(&text.unwrap_or_default()))
        }
        NodeEvent::StepFailed(step) => (&step.workspace, unfinished::step_notice(step)),
        NodeEvent::CopyOnline { workspace } => {
            (workspace, tr!("state-copy-online-means").to_owned())
        }
        NodeEvent::UnsavedTextNotStored { workspace } => {
            (workspace, "unsaved text could not be stored".to_owned())
        }
        NodeEvent::Warning { workspace, sentence } => (workspace, sentence.clone()),
    };
    let name = find(workspace).map_or_else(|| workspace.short(), |it| it.name.clone());
    format!("{name}: {text}")
}

/// Returns the name of the device's owner.
pub(crate) fn device_owner(workspace: &Workspace, device: DeviceId) -> String {
    let owner = workspace.device_of_member(device);
    owner.map_or_else(|| device.short(), |(member, _)| member.name.clone())
}

/// Notes the devices that an older Muster keeps from learning of the next step.
pub(crate) fn note_older_devices(
    synced: &SyncedWorkspace,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let advice = muster_core::setup::updates::describe_older_devices(synced);
    advice.map_or(Ok(()), |it| out.note(format!("{}. {}", it.headline, it.remedy)))
}
