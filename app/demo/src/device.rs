//! A device of the example: a data directory with a running node.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::ids::{MemberId, WorkspaceId};
use muster_core::text::advice::english_refusal;
use muster_model::{
    intent::{Intent, IntentContext},
    snapshot::{Review, Workspace},
};
use muster_sync::{
    format::address::NetworkMode,
    node::{
        self, NodeHandle, clock,
        command::{CommandError, NodeOptions, SyncSummary},
        state::SyncedWorkspace,
    },
};

use super::{DemoError, content::DemoPerson};

/// A running device.
pub(super) struct DemoDevice {
    /// The person who uses the device.
    pub(super) person: &'static DemoPerson,
    node: NodeHandle,
}

/// Network of a device while it runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DemoNetwork {
    /// No network: no endpoint is opened.
    Off,
    /// Connections within this machine.
    Loopback,
}

impl DemoDevice {
    /// Starts the device of `person`.
    pub(super) async fn start(
        dir: &Path,
        person: &'static DemoPerson,
        net: DemoNetwork,
    ) -> Result<Self, DemoError> {
        let (mode, network) = match net {
            DemoNetwork::Off => (NetworkMode::Off, false),
            DemoNetwork::Loopback => (NetworkMode::Loopback, true),
        };
        let data_dir = dir.join(person.folder);
        let node = node::start_node(NodeOptions {
            data_dir,
            mode: Some(mode),
            network,
            describe_refusal: english_refusal,
        })
        .await
        .map_err(|err| DemoError::Command(person.name.to_owned(), err))?;
        Ok(Self { person, node })
    }

    /// Stops the node.
    pub(super) async fn stop(self) {
        self.node.stop().await;
    }

    /// Runs a command on the node. An error names the person who uses the device.
    pub(super) async fn run<T>(
        &self,
        command: impl AsyncFnOnce(&NodeHandle) -> Result<T, CommandError>,
    ) -> Result<T, DemoError> {
        command(&self.node)
            .await
            .map_err(|err| DemoError::Command(self.person.name.to_owned(), err))
    }

    /// Carries out an intent, and accepts its cautions.
    pub(super) async fn commit(
        &self,
        id: WorkspaceId,
        intent: impl Intent,
    ) -> Result<(), DemoError> {
        let workspace = self.workspace(id)?;
        let now = clock::now();
        let failed = |err| DemoError::Command(self.person.name.to_owned(), err);
        let changeset =
            intent.prepare(&IntentContext { workspace: &workspace, now, today: now.date() });
        let changeset = changeset.map_err(|it| failed(CommandError::Refused(it)))?;
        self.node.commit(id, changeset).await.map(drop).map_err(failed)
    }

    /// Begins to connect with `other`.
    pub(super) async fn dial(&self, other: &Self, id: WorkspaceId) -> Result<(), DemoError> {
        let address = other.run(async |node| node.address(id).await).await?;
        self.run(async |node| node.dial(id, address).await).await
    }

    /// Returns whether `other` has reported that it has the same changes as this device has now.
    pub(super) fn is_level_with(&self, other: &Self, id: WorkspaceId) -> Result<bool, DemoError> {
        let device = other.workspace(id)?.device;
        let synced = self.synced_workspace(id)?;
        Ok(synced.sync.peers.get(&device).is_some_and(|it| it.has_everything))
    }

    /// Connects with `other`, and exchanges changes and receipts until the connection is quiet.
    pub(super) async fn sync_with(
        &self,
        other: &Self,
        id: WorkspaceId,
    ) -> Result<SyncSummary, DemoError> {
        self.dial(other, id).await?;
        let summary = self.run(async |node| node.sync_until_idle(id, 60_000).await).await?;
        if summary.idle && summary.reached.contains(&other.workspace(id)?.device) {
            return Ok(summary);
        }
        Err(DemoError::ExchangeIncomplete(
            self.person.name.to_owned(),
            other.person.name.to_owned(),
        ))
    }

    /// Returns this device's snapshot of the workspace.
    pub(super) fn workspace(&self, id: WorkspaceId) -> Result<Arc<Workspace>, DemoError> {
        Ok(Arc::clone(&self.synced_workspace(id)?.workspace))
    }

    fn synced_workspace(&self, id: WorkspaceId) -> Result<Arc<SyncedWorkspace>, DemoError> {
        let synced = self.node.watch_state().borrow().workspaces.get(&id).cloned();
        synced.ok_or_else(|| {
            DemoError::Missing(format!("the organisation on {}", self.person.device))
        })
    }

    /// Returns the current review of the workspace `id`, as this device sees it.
    pub(super) fn review(&self, id: WorkspaceId) -> Result<Arc<Review>, DemoError> {
        let workspace = self.workspace(id)?;
        workspace
            .current_review()
            .cloned()
            .ok_or_else(|| DemoError::Missing(format!("the review on {}", self.person.device)))
    }
}

pub(super) fn find_member(
    workspace: &Workspace,
    person: &DemoPerson,
) -> Result<MemberId, DemoError> {
    let found = workspace.members.values().find(|it| it.name == person.name);
    found.map(|it| it.id).ok_or_else(|| DemoError::Missing(format!("{} as a member", person.name)))
}

/// Returns the error for a folder that can't be used.
pub(super) fn folder_error(path: &Path, err: &io::Error) -> DemoError {
    DemoError::Folder { path: path.to_owned(), why: err.to_string() }
}

/// Creates `dir`. Fails if it exists and isn't empty.
pub(super) fn create_empty_folder(dir: &Path) -> Result<(), DemoError> {
    create_folder(dir)?;
    let mut entries = fs::read_dir(dir).map_err(|err| folder_error(dir, &err))?;
    if entries.next().is_none() {
        return Ok(());
    }
    Err(DemoError::Folder {
        path: dir.to_owned(),
        why: "there is something in it already".to_owned(),
    })
}

/// Creates `dir` if it doesn't exist.
pub(super) fn create_folder(dir: &Path) -> Result<(), DemoError> {
    fs::create_dir_all(dir).map_err(|err| folder_error(dir, &err))
}

/// Moves every workspace of one data directory to another.
pub(super) fn move_workspaces(from: &Path, to: &Path) -> Result<(), DemoError> {
    let from: PathBuf = from.join("workspaces");
    let to: PathBuf = to.join("workspaces");
    create_folder(&to)?;
    for entry in fs::read_dir(&from).map_err(|err| folder_error(&from, &err))? {
        let entry = entry.map_err(|err| folder_error(&from, &err))?;
        let target = to.join(entry.file_name());
        muster_sync::store::disk::rename(entry.path(), &target)
            .map_err(|err| folder_error(&target, &err))?;
    }
    Ok(())
}
