//! The node as the front ends get it. It reads, exchanges with other devices, and runs use cases.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use muster_base::{
    ids::{FileId, MemberId, NodeId, ReviewId, WorkspaceId},
    progress::WorkProgress,
};
use muster_model::snapshot::{GuestHistory, QuestionHistory, Workspace};
use muster_sync::{
    format::{
        address::DeviceAddress,
        bundle::Passphrase,
        keys::identity::{RecoverySecret, SignedStatement},
        request_book::RequestBook,
    },
    node::{
        self, NodeHandle,
        command::{
            CommandError, Committed, ExportedFile, FolderSummary, NodeOptions, OpenedFile,
            SyncSummary,
        },
        state::{NodeEvent, NodeState},
    },
    replica::VerifyReport,
    transport::net::RelayCheck,
};
use muster_system::keychain;
use tokio::sync::{broadcast, watch};

use super::{CaseError, Prepared, UseCase};

/// Handle to the node of a data directory. Clones refer to the same node.
#[derive(Debug, Clone)]
pub struct AppNode(NodeHandle);

/// Passes each method on to the [`NodeHandle`].
macro_rules! delegate {
    ($($method:ident($($argument:ident: $type:ty),*) -> $reply:ty;)*) => {$(
        #[doc = concat!("Calls [`NodeHandle::", stringify!($method), "`].")]
        pub async fn $method(&self, $($argument: $type),*) -> Result<$reply, CommandError> {
            self.0.$method($($argument),*).await
        }
    )*};
}

impl AppNode {
    /// Starts a node that reads a workspace's log only when it is asked to.
    pub fn start_on_demand(options: NodeOptions) -> Result<Self, CommandError> {
        node::start_on_demand(options).map(Self)
    }

    /// Starts a node that reads all logs in the background.
    pub async fn start_in_background(options: NodeOptions) -> Result<Self, CommandError> {
        node::open_node(options).await.map(Self)
    }

    /// Does the work of a use case. It may block its thread.
    pub async fn work<C: UseCase>(&self, case: &C) -> Result<C::Done, CaseError> {
        case.run(&self.0).await
    }

    /// Writes the edits of a use case in one transaction. They are on disk when it returns.
    /// Cancelling `progress` before that leaves all of them unwritten.
    pub async fn save(
        &self,
        prepared: Prepared,
        progress: &WorkProgress,
    ) -> Result<Committed, CommandError> {
        match prepared.workspace_id() {
            Some(id) if !prepared.is_empty() => {
                self.0.commit_counted(id, prepared.into_changeset(), progress.clone()).await
            }
            Some(_) | None => Ok(Committed::default()),
        }
    }

    /// Returns a receiver that always holds the latest state.
    pub fn watch_state(&self) -> watch::Receiver<Arc<NodeState>> {
        self.0.watch_state()
    }

    /// Returns a receiver of future events.
    pub fn subscribe_events(&self) -> broadcast::Receiver<NodeEvent> {
        self.0.subscribe_events()
    }

    /// Unlocks the workspaces whose passphrase is in the keychain. The others stay locked.
    pub async fn unlock_from_keychain(&self) {
        keychain::open_locked(&self.0).await;
    }

    /// Calls [`NodeHandle::read_folders`].
    pub async fn read_folders(&self) {
        self.0.read_folders().await;
    }

    /// Calls [`NodeHandle::has_load_failed`].
    pub async fn has_load_failed(&self) -> bool {
        self.0.has_load_failed().await
    }

    /// Calls [`NodeHandle::stop`].
    pub async fn stop(&self) {
        self.0.stop().await;
    }

    // Opening and closing.
    delegate! {
        workspace_names() -> BTreeMap<WorkspaceId, String>;
        load(workspace: WorkspaceId) -> ();
        load_all() -> ();
        unlock_key(workspace: WorkspaceId, passphrase: Passphrase) -> ();
        retry_workspaces_in_use() -> ();
        read_unsaved_text(workspace: WorkspaceId) -> Vec<u8>;
        store_unsaved_text(workspace: WorkspaceId, text: Vec<u8>) -> ();
        remove_outgoing_mails() -> ();
    }

    // Reading.
    delegate! {
        history(seen: &Workspace, review: ReviewId, question: NodeId) -> QuestionHistory;
        own_history(workspace: WorkspaceId, review: ReviewId, question: NodeId) -> QuestionHistory;
        guest_history(workspace: WorkspaceId) -> Arc<GuestHistory>;
        request_book(workspace: WorkspaceId) -> Arc<RequestBook>;
        open_file(workspace: WorkspaceId, file: FileId) -> OpenedFile;
        kept_recovery_code(workspace: WorkspaceId) -> Option<RecoverySecret>;
        sign(workspace: WorkspaceId, bytes: Vec<u8>) -> SignedStatement;
        export_bundle(workspace: WorkspaceId, recipient: Option<MemberId>, passphrase: Option<Passphrase>) -> ExportedFile;
        address(workspace: WorkspaceId) -> DeviceAddress;
    }

    // Exchanging and checking copies.
    delegate! {
        exchange_folders(workspace: WorkspaceId) -> FolderSummary;
        sync_until_idle(workspace: WorkspaceId, timeout_ms: u64) -> SyncSummary;
        sync_briefly(workspace: WorkspaceId, time_limit: Duration) -> SyncSummary;
        sync_before_removal(workspace: WorkspaceId) -> Option<SyncSummary>;
        check_relay(workspace: WorkspaceId) -> Option<RelayCheck>;
        verify(workspace: WorkspaceId) -> VerifyReport;
        try_restore(workspace: WorkspaceId, path: PathBuf) -> bool;
        check_folder(workspace: WorkspaceId, path: PathBuf) -> ();
        check_no_recovery_code(workspace: WorkspaceId, folder: &Path) -> ();
    }
}
