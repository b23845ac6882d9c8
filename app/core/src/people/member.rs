//! The view of a member: their role, devices and questions.

use muster_base::{
    ids::{DeviceId, MemberId, NodeId},
    time::Timestamp,
};
use muster_model::{
    control::{Member, op::Role},
    snapshot::Review,
};
use muster_scoring::answer::judgement::JudgementKey;
use muster_sync::node::state::SyncedWorkspace;
use serde::Serialize;

use super::assignment;
use crate::{people::members::describe_presence, setup::silence::peers, text::labels};

/// A member or guest.
#[derive(Debug, Clone, Serialize)]
pub struct MemberView {
    pub id: MemberId,
    pub name: String,
    /// Job title in the reports of the review.
    pub title: Option<String>,
    pub role: Role,
    pub me: bool,
    pub guest: bool,
    /// The dimensions, topics and questions that they answer in the review.
    pub dimensions: Vec<NodeId>,
    /// The same in words, with the time that they take; empty if there are none.
    pub questions: String,
    pub devices: Vec<MemberDevice>,
    /// Their connection or their removal, in words.
    pub presence: String,
    pub last_seen: Option<Timestamp>,
    /// Whether all their devices can read new changes.
    pub has_current_key: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub removed: Option<Timestamp>,
}

/// A device on which a member uses Muster.
#[derive(Debug, Clone, Serialize)]
pub struct MemberDevice {
    pub id: DeviceId,
    pub name: String,
}

impl MemberView {
    /// Returns all members in the order in which they joined, with their questions in `review`.
    pub fn all(synced: &SyncedWorkspace, review: Option<&Review>) -> Vec<Self> {
        let mut members: Vec<&Member> = synced.workspace.members.values().collect();
        members.retain(|it| !synced.workspace.was_replaced(it));
        members.sort_by_key(|it| it.seniority);
        members.into_iter().map(|it| Self::new(synced, review, it)).collect()
    }

    fn new(synced: &SyncedWorkspace, review: Option<&Review>, member: &Member) -> Self {
        let SyncedWorkspace { workspace, sync } = synced;
        let questions_in = |review: &Review| {
            let framework = workspace.framework_of(review)?;
            let nodes = assignment::nodes_of(framework, review, member.id);
            let work = assignment::workload(framework, review, &nodes);
            let words = format!(
                "{} · {}",
                assignment::describe_share(framework, review, &nodes),
                work.short_time()
            );
            (member.may_answer() && work.questions > 0).then(|| (Vec::from_iter(nodes), words))
        };
        let (dimensions, questions) = review.and_then(questions_in).unwrap_or_default();
        let title =
            review.and_then(|it| it.settings.judged_text(&JudgementKey::JobTitle(member.id)));
        let devices =
            member.own_devices().map(|it| MemberDevice { id: it.device, name: it.name.clone() });
        Self {
            id: member.id,
            name: member.name.clone(),
            title: title.map(str::to_owned),
            role: member.role,
            me: workspace.me == Some(member.id),
            guest: member.guest,
            dimensions,
            questions,
            devices: devices.collect(),
            presence: describe_presence(workspace, sync, member, labels::format_moment),
            last_seen: peers(sync, member).filter_map(|it| it.last_seen).max(),
            has_current_key: member.removed.is_none()
                && peers(sync, member).all(|it| it.has_current_key),
            removed: member.removed.map(|it| it.at),
        }
    }
}
