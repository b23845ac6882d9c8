//! Two devices with real nodes, for tests that change one of them in the window.

use std::path::{Path, PathBuf};

use egui_kittest::Harness;
use muster_base::ids::{NodeId, WorkspaceId};
use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
    intent::Changeset,
    people::InvitationTerms,
    snapshot::Workspace,
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework,
};
use muster_sync::{
    format::ticket::Ticket,
    node::{self, NodeHandle, clock, command::NewRecoveryCode},
};
use muster_window::app::App;
use muster_window_tests::{loopback_options, offline_options};
use tempfile::TempDir;
use tokio::join;

use super::open_with_node;

/// Longest wait for an exchange.
const SYNC_TIMEOUT_MS: u64 = 20_000;

/// Data folder of Mara's laptop.
pub(super) const LAPTOP: &str = "laptop";
/// Data folder of the second device, a tablet. It belongs to Jonas, or in
/// [`TwoDevices::of_one_member`] to Mara.
pub(super) const PAD: &str = "pad";

/// Laptop and pad in one workspace, which Mara owns. Both are offline until a test starts them.
pub(super) struct TwoDevices {
    pub(super) folder: TempDir,
    pub(super) workspace: WorkspaceId,
}

/// Person who joins with a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum JoiningPerson {
    NewRespondent,
    /// The member who made the ticket, with another device.
    Inviter,
}

pub(super) fn block_on<T>(work: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .unwrap()
        .block_on(work)
}

pub(super) async fn start_online(dir: &Path) -> NodeHandle {
    node::start_node(loopback_options(dir)).await.unwrap()
}

/// Starts laptop and pad.
async fn start_both(folder: &Path) -> (NodeHandle, NodeHandle) {
    let [laptop, pad] = [LAPTOP, PAD].map(|it| folder.join(it));
    join!(start_online(&laptop), start_online(&pad))
}

pub(super) async fn edit(node: &NodeHandle, workspace: WorkspaceId, edit: Edit) {
    node.commit(workspace, Changeset::unchecked(vec![edit])).await.unwrap();
}

pub(super) fn synced_workspace(node: &NodeHandle) -> Workspace {
    let node_state = node.watch_state().borrow().clone();
    Workspace::clone(node_state.workspaces.values().next().unwrap().workspace.unredacted())
}

impl TwoDevices {
    /// Returns the devices of Mara and Jonas, in a workspace with an open review.
    pub(super) fn of_two_members() -> Self {
        Self::new(JoiningPerson::NewRespondent)
    }

    /// Returns two devices of Mara, in a workspace with an open review.
    pub(super) fn of_one_member() -> Self {
        Self::new(JoiningPerson::Inviter)
    }

    fn new(joining: JoiningPerson) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let workspace = block_on(open_shared_review(folder.path(), joining));
        Self { folder, workspace }
    }

    /// Returns the data folder of `device`, [`LAPTOP`] or [`PAD`].
    pub(super) fn data_dir(&self, device: &str) -> PathBuf {
        self.folder.path().join(device)
    }

    /// Opens the window on Mara's laptop, without a network.
    pub(super) fn open_window(&self) -> Harness<'static, App> {
        self.open_window_on(LAPTOP)
    }

    /// Opens the window on `device`, without a network.
    pub(super) fn open_window_on(&self, device: &str) -> Harness<'static, App> {
        let mut window = open_with_node(offline_options(&self.data_dir(device)));
        window.state_mut().state_mut().open(self.workspace);
        window.run();
        window
    }

    /// Syncs the devices, and returns the workspace on the laptop and the one on the pad.
    pub(super) fn sync(&self) -> [Workspace; 2] {
        block_on(async {
            let (laptop, pad) = start_both(self.folder.path()).await;
            sync(&pad, &laptop, self.workspace).await;
            let workspaces = [synced_workspace(&laptop), synced_workspace(&pad)];
            join!(laptop.stop(), pad.stop());
            workspaces
        })
    }
}

async fn open_shared_review(folder: &Path, joining: JoiningPerson) -> WorkspaceId {
    let (laptop, pad, workspace) = create_and_join(folder, joining).await;
    let snapshot = synced_workspace(&laptop);
    let open = Edit::OpenReview {
        assessment: *snapshot.assessments.keys().next().unwrap(),
        title: "2026 H2".to_owned(),
        secrecy: Secrecy::Open,
        due: None,
        assignments: snapshot.members.keys().map(|it| (*it, "staffing".parse().unwrap())).collect(),
    };
    edit(&laptop, workspace, open).await;
    sync(&pad, &laptop, workspace).await;
    join!(laptop.stop(), pad.stop());
    workspace
}

/// Starts laptop and pad. Mara creates a workspace and an assessment on the laptop, and the pad
/// joins.
pub(super) async fn create_and_join(
    folder: &Path,
    joining: JoiningPerson,
) -> (NodeHandle, NodeHandle, WorkspaceId) {
    let (laptop, pad) = start_both(folder).await;
    let [name, me, device] = ["Northwind", "Mara", "Laptop"].map(str::to_owned);
    let NewRecoveryCode { workspace, .. } =
        laptop.create_workspace(name, me, device).await.unwrap();
    let pack = framework::shipped_framework("five-dimensions").unwrap().canonical_bytes();
    let title = "Security".to_owned();
    let scope = "all".to_owned();
    edit(&laptop, workspace, Edit::CreateAssessment { pack, title, scope }).await;
    let ticket = make_ticket(&laptop, workspace, joining, "Jonas").await;
    join_with(&pad, ticket).await;
    (laptop, pad, workspace)
}

/// Returns a ticket that admits its holder without approval.
pub(super) async fn make_ticket(
    host: &NodeHandle,
    workspace: WorkspaceId,
    joining: JoiningPerson,
    name: &str,
) -> Ticket {
    let me = host.watch_state().borrow().workspaces[&workspace].workspace.me;
    let ticket = InvitationTerms {
        role: Role::Respondent,
        member: me.filter(|_| joining == JoiningPerson::Inviter),
        dimensions: Vec::new(),
        expires: clock::now().plus_millis(3_600_000),
        name: name.to_owned(),
        implied: Changeset::default(),
    };
    host.make_ticket(workspace, ticket).await.unwrap()
}

/// Joins with a ticket. A ticket for the inviter's own device ignores `name`.
pub(super) async fn join_with(device: &NodeHandle, ticket: Ticket) {
    let id = ticket.workspace;
    let name = ticket.heading.invitee.clone();
    device.join(ticket, name, "Pad".to_owned()).await.unwrap();
    drop(
        device
            .watch_state()
            .wait_for(|it| it.workspaces[&id].sync.joining.is_none())
            .await
            .unwrap(),
    );
    device.sync_until_idle(id, 60_000).await.unwrap();
}

/// Connects `one` to `other` and waits until both have the same envelopes.
pub(super) async fn sync(one: &NodeHandle, other: &NodeHandle, workspace: WorkspaceId) {
    let address = other.address(workspace).await.unwrap();
    one.dial(workspace, address).await.unwrap();
    one.sync_until_idle(workspace, SYNC_TIMEOUT_MS).await.unwrap();
}

/// Returns the question that the tests answer.
pub(super) fn question() -> NodeId {
    "staffing.capacity".parse().unwrap()
}

/// Answers [`question`] on `device`, without a network.
pub(super) fn answer_offline(devices: &TwoDevices, device: &str, level: &str) {
    block_on(async {
        let node = node::start_node(offline_options(&devices.data_dir(device))).await.unwrap();
        let review = *synced_workspace(&node).reviews.keys().next().unwrap();
        let answer = Answer::new(AnswerValue::Option(level.parse().unwrap()));
        let answers = vec![(question(), Some(answer))];
        edit(&node, devices.workspace, Edit::Answer { review, answers }).await;
        node.stop().await;
    });
}

pub(super) fn member_named<'a>(
    workspace: &'a Workspace,
    name: &str,
) -> &'a muster_model::control::Member {
    workspace.members.values().find(|it| it.name == name).unwrap()
}
