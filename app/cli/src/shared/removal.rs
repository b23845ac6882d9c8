//! The steps around the removal of a member or a device.

use muster_core::{
    setup::folder,
    text::advice::{self, RemovedAuthor},
};
use muster_model::snapshot::Workspace;
use muster_sync::node::state::SyncedWorkspace;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Syncs with all reachable devices before a removal. Returns a warning if the sync failed or
/// didn't finish.
pub(crate) async fn sync_before_removal(
    session: &CliSession,
    workspace: &Workspace,
    author: RemovedAuthor<'_>,
) -> Option<String> {
    let exchange = session.node().sync_before_removal(workspace.id).await;
    let exchange = exchange.map_err(|err| advice::on_command(&err));
    advice::on_sync_before_removal(workspace, &exchange, author)
}

/// Prints a warning from [`sync_before_removal`], with its remedy for a user who hasn't decided
/// yet.
pub(crate) fn note_unsynced(
    warning: Option<String>,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    match (warning, consent) {
        (None, _) => Ok(()),
        (Some(warning), UserConsent::Given) => out.note(format!("{warning}.")),
        (Some(warning), UserConsent::Missing) => out.note(format!("{warning}: sync first.")),
    }
}

/// Asks the user to lock `removed`, a member or a device, out of the shared folders too.
pub(crate) fn note_folder_access(
    synced: &SyncedWorkspace,
    removed: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Some(advice) = folder::advise_withdrawing_access(&synced.sync, removed) else {
        return Ok(());
    };
    out.note(format!("{advice} `muster member` shows which those are."))
}
