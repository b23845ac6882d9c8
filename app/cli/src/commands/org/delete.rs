//! `muster org delete`.

use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::{example, recovery::Recovery},
    text::{i18n::tr, labels},
    use_case::node_calls::RemoveWorkspace,
};
use muster_sync::node::{clock, state::UnopenedWorkspace};
use serde_json::json;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::safety,
};

/// Permanently delete an organisation's data from this device
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Name or id, as `muster org list` shows it
    name: String,
    /// Skip confirmation
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let name = args.name.as_str();
    let is_meant = |id: &WorkspaceId| name == id.short() || name == id.to_string();
    let unopened =
        session.node_state().unopened.iter().filter_map(UnopenedWorkspace::id).find(is_meant);
    if let Some(workspace) = unopened {
        if !args.yes {
            let headline = "This organisation's data would be permanently deleted from this device";
            let remedy = format!("{} To continue, use --yes", tr!("home-remove-unopened-about"));
            return Err(Failure::decision(headline, remedy));
        }
        session.carry_out(&RemoveWorkspace { workspace }).await?;
        out.line("The organisation's data was deleted from this device")?;
        return out.json(json!({ "removed": workspace }));
    }
    let synced = session.find_workspace(Some(name))?;
    let workspace = synced.workspace.id;
    find::check_full_name("organisation", name, &synced.workspace.name, &workspace.short())?;
    example::may_delete(&synced)?;
    // The folders aren't written at the end of this command.
    let synced = safety::finish_backup(session, synced).await;
    let recovery = Recovery::of(&synced, clock::now());
    if !args.yes {
        let headline =
            format!("“{}” would be permanently deleted from this device", synced.workspace.name);
        let code = if recovery.offers_code(&synced) {
            " `muster org recovery-code` shows the code."
        } else {
            ""
        };
        let copy = recovery.describe_copy(&synced);
        let loss = labels::join_filled(&[&copy, &recovery.describe_losses(&synced)], " ");
        return Err(Failure::decision(headline, format!("{loss}{code} To continue, use --yes")));
    }
    // Confirming the removal doesn't give up a backup that the user believes to work.
    if recovery.offers_code(&synced) && !synced.sync.folders.is_empty() && out.can_ask() {
        safety::hand_over_code(session, &synced, out).await?;
    }
    session.carry_out(&RemoveWorkspace { workspace }).await?;
    out.line(format!("“{}” was deleted from this device", synced.workspace.name))?;
    out.json(json!({ "removed": workspace }))
}
