//! Participants and invitations.

use muster_base::{
    ids::{DeviceId, NodeId},
    time::{Date, Timestamp},
};
use muster_core::{
    people::marked_devices,
    text::{explain::describe_alarm, labels},
};
use muster_model::{
    control::{
        Invite, Member,
        op::{DeviceCard, Role},
    },
    snapshot::LaneAccess,
};
use muster_scoring::answer::judgement::JudgementKey;
use muster_system::local_time;
use serde::Serialize;

use crate::ReportSource;

/// A member of the workspace.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct PersonFacts {
    pub name: String,
    /// Job title; empty if there is none.
    pub job_title: String,
    pub role: Role,
    /// Whether the member is a guest, whose answers other members record.
    pub guest: bool,
    pub devices: Vec<DeviceFacts>,
    /// Sentences about their current and former devices that another member admitted or the
    /// recovery code restored.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub marked_devices: Vec<String>,
    pub joined: Date,
    /// Date of the removal or departure, and the name of the member who did it.
    pub removed: Option<(Date, String)>,
    /// Assigned dimensions and questions.
    pub assigned: Vec<NodeId>,
    /// Titles of assigned dimensions, and references of assigned questions.
    pub(crate) assigned_titles: Vec<String>,
    pub submitted: Option<Timestamp>,
    /// Number of answered questions; `None` if it is unknown or hidden.
    pub answered: Option<usize>,
    /// Description of a problem with the member's lane, if there is one.
    pub alarm: Option<&'static str>,
    /// Whether the device that made the report can't decrypt their answers.
    pub sealed: bool,
}

/// A device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct DeviceFacts {
    /// Name given by its owner.
    pub name: String,
    /// Its signing key.
    pub id: DeviceId,
}

/// An invitation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct InvitationFacts {
    /// Name of the invited person.
    pub name: String,
    pub role: Role,
    pub dimensions: Vec<NodeId>,
    pub expires: Timestamp,
    pub used: bool,
    pub revoked: bool,
    pub by: String,
}

/// Returns all members in the order they joined.
pub(super) fn gather_people(source: ReportSource<'_>) -> Vec<PersonFacts> {
    let mut members: Vec<&Member> = source.workspace.members.values().collect();
    members.sort_by_key(|it| (it.seniority, it.id));
    members.iter().map(|it| person_facts(source, it)).collect()
}

fn person_facts(source: ReportSource<'_>, member: &Member) -> PersonFacts {
    let ReportSource { review, framework, .. } = source;
    // The member who imported a table didn't give its answers.
    let lane = review.lanes.get(&member.id).filter(|_| !review.is_imported());
    let assigned =
        review.assignments.get(&member.id).filter(|_| !review.is_imported()).into_iter().flatten();
    let assigned: Vec<NodeId> = assigned.cloned().collect();
    // Questions are named by their reference, because their texts are long.
    let title = |id: &NodeId| match framework.node(id) {
        Some(it) if it.is_question() && !it.reference.is_empty() => it.reference.clone(),
        Some(_) | None => labels::node_title(framework, id),
    };
    let sealed = lane.is_some_and(|it| it.access == LaneAccess::Sealed);
    let readable = lane.filter(|_| !sealed);
    let removed = member.removed.as_ref();
    let marks = source.workspace.marks.values().filter(|it| it.member == member.id);
    let job_title = review.settings.judged_text(&JudgementKey::JobTitle(member.id));
    PersonFacts {
        name: source.name_of(member.id),
        job_title: job_title.unwrap_or_default().to_owned(),
        role: member.role,
        guest: member.guest,
        devices: member.own_devices().map(device_facts).collect(),
        marked_devices: marks
            .map(|mark| {
                marked_devices::describe_admission(source.workspace, mark, &|it| source.name_of(it))
            })
            .collect(),
        joined: local_time::local_day(member.joined),
        removed: removed.map(|it| (local_time::local_day(it.at), source.name_of(it.by))),
        assigned_titles: assigned.iter().map(title).collect(),
        assigned,
        submitted: lane.and_then(|it| it.submitted.as_ref()).map(|&(at, _)| at),
        answered: readable
            .map(|lane| lane.counted.values().filter(|it| it.now.answer.is_some()).count()),
        alarm: lane.and_then(|it| it.alarm).map(describe_alarm),
        sealed,
    }
}

fn device_facts(card: &DeviceCard) -> DeviceFacts {
    DeviceFacts { name: card.name.clone(), id: card.device }
}

/// Returns all invitations.
pub(super) fn gather_invitations(source: ReportSource<'_>) -> Vec<InvitationFacts> {
    let mut all: Vec<_> = source.workspace.invites.values().collect();
    all.sort_by_key(|it| (it.expires, it.id));
    let invitation_facts = |it: &&Invite| InvitationFacts {
        name: it.name.clone(),
        role: it.role,
        dimensions: it.dimensions.clone(),
        expires: it.expires,
        used: !it.joined.is_empty(),
        revoked: it.revoked,
        by: source.name_of(it.by),
    };
    all.iter().map(invitation_facts).collect()
}
