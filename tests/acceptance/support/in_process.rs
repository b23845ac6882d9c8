//! Intents and use cases on a device's data directory, without a front end and without the network.
//!
//! Tests use this for what only the window offers. Like a command, each call reads the folders
//! first and writes them last.

use std::sync::Arc;

use muster_base::ids::MemberId;
use muster_core::{
    text::advice::english_refusal,
    use_case::{CaseContext, CaseError, Outcome, UseCase},
};
use muster_model::{
    intent::{Changeset, Intent, IntentContext},
    rights::refusal::Refusal,
    snapshot::{Review, Workspace},
};
use muster_sync::node::{
    self, NodeHandle, clock,
    state::{NodeState, SyncedWorkspace},
};
use muster_system::local_time;
use muster_window_tests::node_options;

use crate::support::devices::Device;

impl Device {
    /// Opens the data directory for the time of `work`.
    pub(crate) fn with_node<T>(&self, work: impl AsyncFnOnce(&NodeHandle) -> T) -> T {
        let options = node_options(&self.dir);
        tokio::runtime::Runtime::new().unwrap().block_on(async {
            let node = node::start_on_demand(options).unwrap();
            node.load_all().await.unwrap();
            node.read_folders().await;
            let result = work(&node).await;
            node.stop().await;
            result
        })
    }

    /// Returns what the user sees of the only workspace.
    pub(crate) fn snapshot(&self) -> Arc<SyncedWorkspace> {
        self.with_node(async |node| only_workspace(node))
    }

    /// Returns the latest review.
    pub(crate) fn review(&self) -> Arc<Review> {
        self.snapshot().workspace.reviews.values().max_by_key(|it| it.ordinal).cloned().unwrap()
    }

    /// Returns the member whose name begins with `name`.
    pub(crate) fn member(&self, name: &str) -> MemberId {
        self.snapshot().workspace.members.values().find(|it| it.name.starts_with(name)).unwrap().id
    }

    /// Returns the changeset of `intent` with its cautions, or the refusal. It changes nothing.
    pub(crate) fn prepare(&self, intent: &impl Intent) -> Result<Changeset, Refusal> {
        prepare(&self.snapshot().workspace, intent)
    }

    /// Returns the sentence with which `intent` is refused.
    pub(crate) fn refusal(&self, intent: &impl Intent) -> String {
        english_refusal(&self.prepare(intent).unwrap_err())
    }

    /// Carries out an intent that must succeed, and accepts its cautions.
    pub(crate) fn commit(&self, intent: &impl Intent) {
        self.with_node(async |node| {
            let workspace = &only_workspace(node).workspace;
            node.commit(workspace.id, prepare(workspace, intent).unwrap()).await.unwrap();
        });
    }

    /// Carries out a use case, and accepts its doubts and cautions.
    pub(crate) fn run_case<C: UseCase>(&self, case: &C) -> Result<Outcome<C::Facts>, CaseError> {
        self.with_node(async |node| {
            let workspace = C::NEEDS_WORKSPACE.then(|| only_workspace(node).workspace.id);
            let context = CaseContext { node_state: &state(node), workspace, now: clock::now() };
            let changeset = case.preview(context)?.changeset;
            let done = case.run(node).await?;
            let saved = match workspace {
                Some(id) if !changeset.is_empty() => node.commit(id, changeset).await?.envelopes,
                Some(_) | None => Vec::new(),
            };
            case.outcome(CaseContext { node_state: &state(node), ..context }, done, &saved)
        })
    }
}

fn state(node: &NodeHandle) -> Arc<NodeState> {
    Arc::clone(&node.watch_state().borrow())
}

/// Returns the current snapshot of the node's only workspace.
pub(crate) fn only_workspace(node: &NodeHandle) -> Arc<SyncedWorkspace> {
    let state = state(node);
    assert_eq!(state.workspaces.len(), 1, "{:?}", state.unopened);
    state.workspaces.values().next().cloned().unwrap()
}

fn prepare(workspace: &Workspace, intent: &impl Intent) -> Result<Changeset, Refusal> {
    let now = clock::now();
    intent.prepare(&IntentContext { workspace, now, today: local_time::local_day(now) })
}
