//! `muster org edit`.

use muster_model::{control::op::RenameTarget, review::Rename};
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Rename the organisation for all members
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// New name
    #[arg(long)]
    name: String,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = &session.synced_workspace()?.workspace;
    let rename = Rename { of: RenameTarget::Workspace, to: args.name };
    session.apply(&rename, UserConsent::Missing).await?;
    let name = &session
        .node_state()
        .workspaces
        .get(&before.id)
        .map_or(rename.to, |it| it.workspace.name.clone());
    out.line(format!("Renamed the organisation “{}” to “{name}”", before.name))?;
    out.json(json!({ "workspace": before.id, "name": name }))
}
