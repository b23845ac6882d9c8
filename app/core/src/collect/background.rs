//! The rules by which the background process goes on, and by which it has a fault.

use muster_model::snapshot::Phase;
use muster_sync::{
    format::address::NetworkMode,
    node::state::{NodeState, Route, SyncState, SyncedWorkspace},
    transport::{folder::FolderKind, net::RelayProblem},
};
use muster_system::background::BackgroundState;

use super::waiting_work::has_not_left;

/// Returns whether the process has anything to do, or may have once the keychain answers.
pub fn has_work(node_state: &NodeState, consent: BackgroundState) -> bool {
    let mut syncing = node_state.workspaces.values().filter(|it| it.needs_sync());
    node_state.unopened.iter().any(|it| it.needs_keychain)
        || syncing.any(|it| consent != BackgroundState::Limited || is_awaited(it))
}

/// Returns whether a review is open, or work of the user waits.
fn is_awaited(synced: &SyncedWorkspace) -> bool {
    let SyncedWorkspace { workspace, sync } = synced;
    let mut deliveries =
        sync.deliveries.values().chain(sync.waiting_work.iter().map(|it| &it.delivery));
    workspace.reviews.values().any(|it| it.phase() != Phase::Finished)
        || sync.joining.is_some()
        || deliveries.any(|it| has_not_left(it.stage))
}

/// Returns whether a workspace can't be opened or written, for a reason that may pass. A passphrase
/// is no such reason.
pub fn has_storage_fault(node_state: &NodeState) -> bool {
    node_state.unopened.iter().any(|it| it.locked.is_none())
        || node_state.workspaces.values().any(|it| it.sync.read_only.is_some())
}

/// Returns whether there is a [storage fault](has_storage_fault), or the keychain doesn't answer.
pub fn has_fault_at_opening(node_state: &NodeState) -> bool {
    has_storage_fault(node_state) || node_state.unopened.iter().any(|it| it.needs_keychain)
}

/// The ability of this computer to sync. The later state is the worse.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    Working,
    /// It is connecting, or offline. That passes by itself, and work that waits has its own
    /// notification.
    Unknown,
    Faulty,
}

impl Health {
    /// Returns that of the workspace that is worst off.
    pub fn of(node_state: &NodeState) -> Self {
        if has_fault_at_opening(node_state) {
            return Self::Faulty;
        }
        let syncing = node_state.workspaces.values().filter(|it| it.needs_sync());
        syncing.map(|it| Self::of_routes(&it.sync)).max().unwrap_or(Self::Working)
    }

    /// One route that works is enough.
    fn of_routes(sync: &SyncState) -> Self {
        let mut shared = sync.folders.iter().filter(|it| it.kind == FolderKind::Shared);
        let is_refused = matches!(
            sync.relay_status.problem(),
            Some(RelayProblem::Token | RelayProblem::Version)
        );
        if shared.any(|it| it.problem.is_none()) || sync.route() == Route::Working {
            Self::Working
        } else if sync.mode == NetworkMode::Off || sync.has_failed_to_go_online() || is_refused {
            Self::Faulty
        } else {
            Self::Unknown
        }
    }
}
