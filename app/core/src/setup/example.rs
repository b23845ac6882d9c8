//! The example company. Its people and dates are invented, so it needs no backup, and nothing is
//! sent to anyone. `SyncState::is_example` records which workspace it is.

use muster_model::rights::refusal::Refusal;
use muster_sync::node::state::SyncedWorkspace;

/// Checks that a workspace may be deleted from this device. The example always may.
pub fn may_delete(synced: &SyncedWorkspace) -> Result<(), Refusal> {
    if synced.sync.is_example { Ok(()) } else { synced.workspace.may_delete_copy() }
}
