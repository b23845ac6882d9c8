//! `muster org recovery-code`.

use std::path::PathBuf;

use muster_core::use_case::node_calls::{EraseRecoveryCode, ReplaceRecoveryCode};
use muster_model::rights::Permission;
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure, recovery_code},
    session::CliSession,
    shared::safety,
};

/// Show the recovery code, or replace one that was shown before
///
/// With the code and a backup or a colleague's copy, `muster restore` brings everything back. A
/// replaced code stops working on each device once it syncs. If an owner's device was stolen,
/// remove that first.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// File to write the code to, instead of the screen
    file: Option<PathBuf>,
    /// Replace a code that was shown before
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = synced.workspace.id;
    let name = &synced.workspace.name;
    synced.workspace.may(Permission::ReplaceRecoveryCode)?;
    if let Some(file) = &args.file {
        safety::check_code_path(session, &synced, file)?;
    }
    let code = if let Some(kept) = session.node().kept_recovery_code(workspace).await? {
        kept.to_text()
    } else if !args.yes && !synced.workspace.lacks_recovery_code() {
        return Err(Failure::decision(
            "The recovery code was shown before, and Muster doesn't keep it",
            "Nothing was changed. If it is lost, create a new one with --yes. The old code then stops working",
        ));
    } else {
        let new = session.carry_out(&ReplaceRecoveryCode { workspace }).await?;
        out.line(format!("“{name}” has a new recovery code; the old one stops working"))?;
        new.text
    };
    if let Some(file) = &args.file {
        safety::write_code_file(file, &code, name, out)?;
    } else {
        recovery_code::print(&code, out)?;
    }
    out.json(json!({ "workspace": workspace, "recovery": args.file.is_none().then_some(code) }))?;
    session.carry_out(&EraseRecoveryCode { workspace }).await
}
