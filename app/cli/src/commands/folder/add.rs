//! `muster folder add`.

use std::path::PathBuf;

use muster_core::{
    setup::add_folder::{AddFolder, is_same_place},
    text::advice,
};
use muster_model::rights::Permission;
use muster_sync::transport::folder::{FolderError, FolderKind};

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure, quote_for_shell},
    session::CliSession,
};

/// Sync through a folder that your team shares, or keep a backup in one
///
/// Any folder will do: Microsoft 365, Google Drive, Dropbox or Nextcloud, a file share or a USB
/// drive. Muster keeps its encrypted files in a subfolder. It also works with --offline.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster folder add ~/OneDrive/Security\n  muster folder add /media/drive --backup"
)]
pub(crate) struct Args {
    /// The folder, which has to exist
    path: PathBuf,
    /// Use it as a backup of this device
    #[arg(long)]
    backup: bool,
    /// The folder it replaces. A facilitator leaves a notice there for the others
    #[arg(long, value_name = "OLD", conflicts_with = "backup")]
    replace: Option<PathBuf>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let kind = if args.backup { FolderKind::Backup } else { FolderKind::Shared };
    let mut case =
        AddFolder { workspace: synced.workspace.id, path: args.path, kind, replaces: None };
    if let Some(old) = args.replace {
        let Some(status) = synced.sync.folders.iter().find(|it| is_same_place(&it.path, &old))
        else {
            return Err(Failure::Failed(advice::folder::on_error(&FolderError::NotAdded(old))));
        };
        case.kind = status.kind;
        case.replaces = Some(status.path.clone());
    }
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.outcome(&outcome)?;
    let restore = format!("`muster restore {}`", quote_for_shell(&case.path));
    match outcome.facts.kind {
        FolderKind::Shared => Ok(()),
        FolderKind::Backup if synced.sync.safety.keeps_recovery_code => {
            out.note("Next, write down the code that opens it: `muster org recovery-code`.")
        }
        FolderKind::Backup if synced.workspace.may(Permission::ReplaceRecoveryCode).is_ok() => out
            .note(format!(
                "{restore} and the recovery code bring it back. Keep the code elsewhere."
            )),
        FolderKind::Backup => {
            out.note(format!("An owner can bring it back with {restore} and the recovery code."))
        }
    }
}
