//! The example company. Its people and dates are invented, so it needs no backup, and nothing is
//! sent to anyone.

use muster_model::{
    control::op::RenameTarget,
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};

// Not translated: it identifies the example.
/// Name of the example's workspace.
pub const NAME: &str = "Example: Saltmere Ferries";

/// Returns whether `workspace` is the example.
pub fn is_example(workspace: &Workspace) -> bool {
    workspace.name == NAME
}

/// Checks that `workspace` may be deleted from this device. The example always may.
pub fn may_delete(workspace: &Workspace) -> Result<(), Refusal> {
    if is_example(workspace) { Ok(()) } else { workspace.may_delete_copy() }
}

/// Returns whether a new name is offered for `workspace`. With another name, the example would
/// count as real.
pub fn may_rename(workspace: &Workspace) -> bool {
    !is_example(workspace) && workspace.may(Permission::Rename(RenameTarget::Workspace)).is_ok()
}
