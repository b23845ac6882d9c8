//! The node: one async task that owns all replicas and receives commands, network events and ticks.
//!
//! It performs the I/O. The rules are in the replica and the engine. The window and the command
//! line use it through a [`NodeHandle`].
//!
//! **Invariant:** only this module and its submodules read the clock.

pub mod clock;
pub mod command;
pub mod state;

mod actor;
mod context;
mod folder_io;
mod folder_turns;
mod gossip;
mod handle;
mod local_values;
mod open_workspace;
mod opening;
mod pace;
mod pending_replies;
mod workspace_dir;

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::ids::WorkspaceId;
use tokio::sync::{broadcast, mpsc, watch};

pub use self::workspace_dir::has_older_log;
use self::{
    actor::{Loading, NodeActor},
    command::{CommandError, NodeOptions},
    folder_turns::FolderTurns,
    state::NodeState,
};
pub use self::{handle::NodeHandle, pace::Pace};
use crate::transport::folder::Urgency;

/// Name of the folder for outgoing mails and reminders, in the folder of a workspace. It is deleted
/// an hour after they were written, and whenever free text is erased.
pub const REQUESTS_FOLDER: &str = "requests";

/// Returns the folder of `workspace` in `data_dir`. Everything that belongs to the workspace is
/// kept there, and is deleted with it.
pub fn workspace_folder(data_dir: &Path, workspace: WorkspaceId) -> PathBuf {
    workspace_dir::WorkspaceDir::new(data_dir, workspace).folder().to_owned()
}

/// Starts the node on the current tokio runtime with every workspace in the data directory. Returns
/// once all are available, and their folders are read.
///
/// # Errors
///
/// [`CommandError::DataDir`] if the data directory can't be listed. A damaged or locked workspace
/// isn't an error: it is listed in [`NodeState::unopened`].
pub async fn start_node(options: NodeOptions) -> Result<NodeHandle, CommandError> {
    let handle = start_on_demand(options)?;
    handle.load_all().await?;
    handle.read_folders().await;
    Ok(handle)
}

/// Starts like [`start_node`], but leaves [`NodeHandle::load`] and [`NodeHandle::read_folders`] to
/// the caller. The state lists only the workspaces that were asked for.
pub fn start_on_demand(options: NodeOptions) -> Result<NodeHandle, CommandError> {
    spawn_node(options, Loading::OnDemand)
}

/// Starts like [`start_node`], and returns while logs are still being read:
/// [`NodeState::loading_count`] says how many.
#[expect(clippy::unused_async, reason = "it needs a runtime")]
pub async fn open_node(options: NodeOptions) -> Result<NodeHandle, CommandError> {
    let handle = spawn_node(options, Loading::InBackground)?;
    handle.folder_turns.ask_for_turn(Urgency::Routine);
    Ok(handle)
}

#[expect(
    clippy::disallowed_methods,
    reason = "the node's own tasks: they end when its last handle goes, or by `stop`"
)]
fn spawn_node(options: NodeOptions, loading: Loading) -> Result<NodeHandle, CommandError> {
    let (requests, request_receiver) = mpsc::channel(64);
    let (state_sender, node_state) = watch::channel(Arc::new(NodeState::default()));
    let (events, _) = broadcast::channel(256);
    let data_dir = options.data_dir.as_path().into();
    let actor = NodeActor::open(options, loading, state_sender, events.clone())?;
    drop(tokio::spawn(actor.run(request_receiver)));
    let handle =
        NodeHandle { requests, node_state, events, folder_turns: FolderTurns::new(), data_dir };
    drop(tokio::spawn(folder_turns::take_turns(&handle)));
    Ok(handle)
}
