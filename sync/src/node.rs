//! The node: one async task that owns all replicas and receives commands, network events and ticks.
//!
//! It performs the I/O. The rules are in the replica and the engine. The window and the command line use it through a
//! [`NodeHandle`].
//!
//! **Invariant:** only this module and its submodules read the clock and use random numbers.

pub mod clock;
pub mod command;
pub mod exchanges;
pub mod randomness;
pub mod state;

mod actor;
mod context;
mod draft;
mod gossip;
mod local_values;
mod open_workspace;
mod opening;
mod pending_replies;
mod snapshot_cache;
mod workspace_dir;

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_model::{ids::WorkspaceId, intent::EditPlan};
use tokio::sync::{broadcast, mpsc, oneshot, watch};

use self::{
    actor::NodeActor,
    command::{
        CommandError, CommandReply, CommandResult, Committed, NodeCommand, NodeOptions, SyncSummary,
    },
    pending_replies::ReplySender,
    state::{NodeEvent, NodeState},
};

/// Maximum duration of the exchange before a removal, in milliseconds.
const SYNC_BEFORE_REMOVAL_MS: u64 = 10_000;

type CommandRequest = (NodeCommand, ReplySender);

/// Handle to the node. Clones refer to the same node.
#[derive(Debug, Clone)]
pub struct NodeHandle {
    commands: mpsc::Sender<CommandRequest>,
    node_state: watch::Receiver<Arc<NodeState>>,
    events: broadcast::Sender<NodeEvent>,
}

impl NodeHandle {
    /// Sends a command and waits for its reply.
    pub async fn call(&self, command: NodeCommand) -> CommandResult {
        let (reply_sender, reply) = oneshot::channel();
        let sent = self.commands.send((command, reply_sender)).await;
        sent.map_err(|_gone| CommandError::Stopped)?;
        reply.await.map_err(|_gone| CommandError::Stopped)?
    }

    /// Writes all edits of `plan` in one transaction. After an error nothing has changed.
    pub async fn commit(
        &self,
        workspace: WorkspaceId,
        plan: EditPlan,
    ) -> Result<Committed, CommandError> {
        let reply = self.call(NodeCommand::Commit { workspace, plan }).await?;
        Ok(if let CommandReply::Created { recovery, .. } = reply {
            Committed { envelopes: Vec::new(), recovery_code: Some(recovery) }
        } else if let CommandReply::Saved { envelopes } = reply {
            Committed { envelopes, recovery_code: None }
        } else {
            Committed::default()
        })
    }

    /// Syncs with all reachable devices. Returns `None` if the workspace has no other device.
    ///
    /// Call it before removing a member or revoking a device: the removal cuts off that device's log where this
    /// device's copy ends, so changes that haven't arrived by then may stop counting.
    pub async fn sync_before_removal(
        &self,
        workspace: WorkspaceId,
    ) -> Result<Option<SyncSummary>, CommandError> {
        let node_state = Arc::clone(&self.node_state.borrow());
        if node_state.workspaces.get(&workspace).is_some_and(|it| it.sync.peers.is_empty()) {
            return Ok(None);
        }
        let command = NodeCommand::SyncUntilIdle { workspace, timeout_ms: SYNC_BEFORE_REMOVAL_MS };
        let CommandReply::Synced(summary) = self.call(command).await? else { return Ok(None) };
        Ok(Some(summary))
    }

    pub fn watch_state(&self) -> watch::Receiver<Arc<NodeState>> {
        self.node_state.clone()
    }

    /// Returns a receiver of future events.
    pub fn subscribe_events(&self) -> broadcast::Receiver<NodeEvent> {
        self.events.subscribe()
    }

    /// Closes connections and files, and waits until that is done.
    pub async fn stop(&self) {
        if let Err(gone) = self.call(NodeCommand::Stop).await {
            tracing::debug!(%gone, "the node has stopped already");
        }
    }

    /// Returns once every workspace can be shown or has failed to open, or once the node has stopped.
    pub async fn wait_until_loaded(&self) {
        if self.watch_state().wait_for(|it| it.loading_count == 0).await.is_err() {
            tracing::debug!("the node stopped before all logs were read");
        }
    }
}

/// Name of the folder for mail drafts and reminders, in the folder of a workspace. It is deleted whenever an assessment
/// is destroyed.
pub const REQUESTS_FOLDER: &str = "requests";

/// Returns the folder of `workspace` in `data_dir`. Everything that belongs to the workspace is kept there, and is
/// deleted with it.
pub fn workspace_folder(data_dir: &Path, workspace: WorkspaceId) -> PathBuf {
    workspace_dir::WorkspaceDir::new(data_dir, workspace).folder().to_owned()
}

/// Starts the node on the current tokio runtime with every workspace in the data directory. Returns once all are
/// available.
///
/// A workspace with a cached snapshot is shown from that cache; its log is read when a command needs it.
pub async fn start_node(options: NodeOptions) -> Result<NodeHandle, CommandError> {
    let handle = open_node(options).await?;
    handle.wait_until_loaded().await;
    Ok(handle)
}

/// Starts like [`start_node`], and returns while logs are still being read: [`NodeState::loading_count`] says how many.
#[expect(
    clippy::disallowed_methods,
    clippy::unused_async,
    reason = "the node's own task: it ends when its last handle goes, or by `stop`; async because it needs a runtime"
)]
pub async fn open_node(options: NodeOptions) -> Result<NodeHandle, CommandError> {
    let (commands, requests) = mpsc::channel(64);
    let (state_sender, node_state) = watch::channel(Arc::new(NodeState::default()));
    let (events, _) = broadcast::channel(256);
    let actor = NodeActor::open(options, state_sender, events.clone())?;
    drop(tokio::spawn(actor.run(requests)));
    Ok(NodeHandle { commands, node_state, events })
}
