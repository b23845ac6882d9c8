//! `muster org recovery-code`.

use std::path::PathBuf;

use muster_core::setup::safety::check_code_file;
use muster_model::rights::Permission;
use muster_sync::format::keys::identity::RecoverySecret;
use serde_json::json;

use crate::{
    arguments::files::{self, Overwrite},
    output::{CliOutput, failure::Failure, recovery_code},
    session::CliSession,
};

/// Show the recovery code, or replace one that was shown before
///
/// With the code and a backup, `muster restore` brings everything back. A replaced code stops working on each device
/// once it syncs. If an owner's device was stolen, remove that first.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// File to write the code to, instead of the screen
    file: Option<PathBuf>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let (node, workspace, name) = (session.node(), synced.workspace.id, &synced.workspace.name);
    synced.workspace.may(Permission::ReplaceRecoveryCode)?;
    if let Some(file) = &args.file {
        let folders = synced.sync.folders.iter().map(|it| it.path.as_path());
        check_code_file(file, folders).map_err(Failure::Failed)?;
        files::check_can_write(file, Overwrite::Never)?;
    }
    let code = if let Some(kept) = node.kept_recovery_code(workspace).await? {
        kept.to_text()
    } else {
        let new = node.replace_recovery_code(workspace).await?;
        out.line(format!("“{name}” has a new recovery code; the old one stops working"))?;
        new.text
    };
    if let Some(file) = &args.file {
        files::write_file(
            file,
            RecoverySecret::file_text(&code, name).as_bytes(),
            Overwrite::Never,
        )?;
        out.line(format!(
            "The recovery code is in {}. Move it off this computer.",
            file.display()
        ))?;
    } else {
        recovery_code::print(&code, out)?;
    }
    out.json(json!({ "workspace": workspace, "recovery": args.file.is_none().then_some(code) }))?;
    Ok(node.erase_recovery_code(workspace).await?)
}
