//! A running node with one workspace. Its network is off, or reaches this machine only.

use std::{path::Path, sync::Arc, time::Duration};

use muster_base::ids::{ReviewId, WorkspaceId};
use muster_model::{
    content::edit::Edit, intent::Changeset, people::InvitationTerms, snapshot::Workspace,
};
use muster_sync::{
    format::{address::NetworkMode, bundle::RequestFile},
    node::{
        NodeHandle,
        command::{BundleImportMode, JoinDecision, NodeOptions},
        start_node,
        state::{SyncedWorkspace, delivery::DeliveryStage},
    },
    transport::folder::FolderKind,
};

/// Time after which a delivery counts as stuck.
const PATIENCE: Duration = Duration::from_mins(1);

pub(super) struct Device {
    pub(super) node: NodeHandle,
}

impl Device {
    pub(super) async fn start(home: &Path) -> Self {
        Self::start_in(home, NetworkMode::Off).await
    }

    pub(super) async fn start_online(home: &Path) -> Self {
        Self::start_in(home, NetworkMode::Loopback).await
    }

    async fn start_in(home: &Path, mode: NetworkMode) -> Self {
        let options = NodeOptions {
            data_dir: home.to_owned(),
            mode: Some(mode),
            network: true,
            describe_refusal: |it| format!("{it:?}"),
        };
        Self { node: Box::pin(start_node(options)).await.unwrap() }
    }

    pub(super) async fn stop(self) {
        self.node.exchange_folders(self.id()).await.unwrap();
        self.node.stop().await;
    }

    pub(super) fn synced(&self) -> Arc<SyncedWorkspace> {
        Arc::clone(self.node.watch_state().borrow().workspaces.values().next().unwrap())
    }

    pub(super) fn workspace(&self) -> Arc<Workspace> {
        Arc::clone(&self.synced().workspace)
    }

    pub(super) fn id(&self) -> WorkspaceId {
        self.workspace().id
    }

    pub(super) async fn commit(&self, edit: Edit) {
        self.node.commit(self.id(), Changeset::unchecked(vec![edit])).await.unwrap();
    }

    pub(super) async fn add_folder(&self, path: Option<&Path>) {
        if let Some(path) = path {
            self.node.add_folder(self.id(), path.to_owned(), FolderKind::Shared).await.unwrap();
        }
    }

    pub(super) async fn accept_all(&self) {
        for device in self.workspace().requests.keys() {
            self.commit(Edit::Accept(*device)).await;
        }
    }

    pub(super) async fn export(&self) -> Vec<u8> {
        self.node.export_bundle(self.id(), None, None).await.unwrap().content.to_bytes().unwrap()
    }

    /// Saves a file, and returns whether `to` could open it.
    pub(super) async fn send_file(&self, to: &Self) -> bool {
        let bytes = self.export().await;
        if RequestFile::is_request(&bytes) {
            to.node.answer_request_file(bytes, JoinDecision::AsTicketAllows).await.unwrap();
            return true;
        }
        to.node.import_bundle(bytes, None, BundleImportMode::Apply).await.is_ok()
    }

    /// Submits again if the answers are shown as unsent, as they are after an invitation with
    /// another group key.
    pub(super) async fn submit_if_unsent(&self, review: ReviewId) {
        let workspace = self.workspace();
        let lane = workspace.me.and_then(|me| workspace.reviews.get(&review)?.lanes.get(&me));
        if lane.is_some_and(|it| it.submitted.is_none()) {
            self.commit(Edit::Submit(review)).await;
        }
    }

    /// Connects to `host`, and waits until it has this device's submission.
    pub(super) async fn deliver_to(&self, host: &Self, review: ReviewId) {
        let id = self.id();
        let mut state = self.node.watch_state();
        self.node.dial(id, host.node.address(id).await.unwrap()).await.unwrap();
        let delivered = state.wait_for(|state| {
            state.workspaces[&id]
                .sync
                .deliveries
                .get(&review)
                .is_some_and(|it| it.stage == DeliveryStage::Delivered)
        });
        assert!(
            tokio::time::timeout(PATIENCE, delivered).await.is_ok(),
            "the answers aren't delivered: {:?}",
            self.synced().sync
        );
    }

    /// Invites a device with the data directory `home`, and admits it by files.
    pub(super) async fn admit(&self, invitation: InvitationTerms, home: &Path) -> Self {
        let name = invitation.name.clone();
        let new = Self::start(home).await;
        let ticket = self.node.make_ticket(self.id(), invitation).await.unwrap();
        new.node.join(ticket, name, "laptop".to_owned()).await.unwrap();
        let answer =
            self.node.answer_request_file(new.export().await, JoinDecision::Admit).await.unwrap();
        new.node
            .import_bundle(
                answer.bundle.unwrap().to_bytes().unwrap(),
                None,
                BundleImportMode::Apply,
            )
            .await
            .unwrap();
        new
    }
}
