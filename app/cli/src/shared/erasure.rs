//! Erasing the notes of a review, and other devices' erasures that wait in this device's backups.

use muster_core::{
    setup::folder::describe_pending_erasure, text::unfinished,
    use_case::node_calls::ConfirmErasures,
};
use muster_sync::node::state::SyncedWorkspace;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Lets the backups follow the erasures by `who` that were announced before this command.
pub(crate) async fn erase_in_backups(
    session: &CliSession,
    who: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = &session.synced_workspace()?.workspace;
    let before = session.initial_state();
    let member = find::member_to_remove(workspace, who)?;
    let pending =
        before.workspaces.get(&workspace.id).into_iter().flat_map(|it| &it.sync.pending_erasures);
    let orders: Vec<_> =
        pending.filter(|it| it.by == member.id).flat_map(|it| it.orders.clone()).collect();
    if orders.is_empty() {
        return Err(Failure::failed(
            format!("No erasure by {} was waiting", member.name),
            "Nothing was changed",
        ));
    }
    session.carry_out(&ConfirmErasures { workspace: workspace.id, orders }).await?;
    out.json(serde_json::json!({ "by": member.id }))?;
    check_folders(&*session.synced_workspace()?, out)?;
    out.line("The notes are erased from your backup")
}

/// Names the folders that still have erased words, and fails if there are any.
fn check_folders(synced: &SyncedWorkspace, out: &mut CliOutput) -> Result<(), Failure> {
    let left = unfinished::left_in_folders(&synced.sync);
    out.notes(&left)?;
    if left.is_empty() { Ok(()) } else { Err(Failure::Unfinished) }
}

/// Tells the user of the pending erasures of all workspaces.
pub(crate) fn print_notices(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    if out.is_json() {
        return Ok(());
    }
    for synced in session.node_state().workspaces.values() {
        for pending in &synced.sync.pending_erasures {
            let name = &synced.workspace.name;
            let sentence = describe_pending_erasure(&synced.workspace, pending);
            out.note(format!("“{name}”: {sentence} `muster sync --erase-backup NAME` erases it."))?;
        }
    }
    Ok(())
}
