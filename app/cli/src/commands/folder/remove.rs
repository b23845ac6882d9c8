//! `muster folder remove`.

use std::path::{Path, PathBuf};

use muster_core::{
    setup::add_folder::is_same_place,
    text::i18n::tr,
    use_case::node_calls::{RemoveFolder, TurnFolderOff},
};
use muster_sync::transport::folder::FolderKind;
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Stop using a folder. Its files stay
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// The folder, as `muster folder list` shows it
    path: PathBuf,
    /// Turn the shared folder off on all devices, as an owner
    #[arg(long)]
    for_all: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let path = args.path.as_path();
    if args.for_all {
        return turn_off(session, path, out).await;
    }
    let place = path.display();
    let synced = session.synced_workspace()?;
    let workspace = synced.workspace.id;
    let removal = RemoveFolder { workspace, path: path.to_owned(), successor: None };
    let is_announced = session.carry_out(&removal).await?;
    out.line(format!("“{}” no longer uses {place}. The files in it stay", synced.workspace.name))?;
    if is_announced {
        out.line("A notice there names your other shared folder, so that colleagues can follow.")?;
    }
    out.json(json!({ "removed": place.to_string() }))
}

async fn turn_off(session: &CliSession, path: &Path, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let place = path.display();
    if !synced
        .sync
        .folders
        .iter()
        .any(|it| it.kind == FolderKind::Shared && is_same_place(&it.path, path))
    {
        return Err(Failure::usage(
            format!("{place} is not the shared folder"),
            "`muster folder list` shows it",
        ));
    }
    session.carry_out(&TurnFolderOff { workspace: synced.workspace.id }).await?;
    out.line(tr!("state-folder-off-means"))?;
    out.json(json!({ "removed": place.to_string() }))
}
