//! The view of an organisation on this device.

use muster_base::ids::{MemberId, WorkspaceId};
use muster_model::control::op::Role;
use muster_sync::{
    format::address::NetworkMode,
    node::state::{FolderStatus, SyncedWorkspace},
};
use serde::Serialize;

use crate::text::explain;

#[derive(Debug, Serialize)]
pub struct OrganisationView<'a> {
    pub id: WorkspaceId,
    pub name: &'a str,
    pub me: Option<MemberId>,
    /// The user's role; `None` until they are admitted.
    pub role: Option<Role>,
    /// Title of the current review.
    pub review: Option<&'a str>,
    pub mode: NetworkMode,
    pub folders: &'a [FolderStatus],
    pub members: usize,
    /// Number of changes that no other device or folder has.
    pub only_here: usize,
    /// Reason why nothing can be changed.
    pub read_only: Option<&'a str>,
    pub warnings: Vec<String>,
}

impl<'a> OrganisationView<'a> {
    pub fn new(synced: &'a SyncedWorkspace) -> Self {
        let SyncedWorkspace { workspace, sync } = synced;
        Self {
            id: workspace.id,
            name: &workspace.name,
            me: workspace.me,
            role: workspace.own_member().map(|it| it.role),
            review: workspace.current_review().map(|it| it.title.as_str()),
            mode: sync.mode,
            folders: &sync.folders,
            members: workspace.members.len(),
            only_here: sync.only_here,
            read_only: sync.read_only.as_deref(),
            warnings: explain::describe_notes(workspace),
        }
    }
}
