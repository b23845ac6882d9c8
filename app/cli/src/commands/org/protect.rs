//! `muster org protect`.

use muster_core::setup::protect_key::{KeyChoice, ProtectKey};
use muster_sync::node::state::unfinished::StepKind;
use serde_json::json;

use crate::{
    arguments::files,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Protect this device's key in case the disk is stolen
///
/// In your default data folder, Muster tries the keychain by itself once there is something to
/// lose.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Kind of protection
    with: Protection,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = synced.workspace.id;
    let (key, state) = match args.with {
        Protection::Passphrase => (
            KeyChoice::Passphrase(files::read_new_passphrase()?),
            "opens with this passphrase only. If you forget it, you need the recovery code or a new invitation",
        ),
        Protection::Keychain => (KeyChoice::Keychain, "is protected by this computer's keychain"),
        Protection::None => (KeyChoice::Plain, "is no longer protected"),
    };
    session.carry_out(&ProtectKey { workspace, key }).await?;
    session.require_finished(workspace, &[StepKind::DeleteKeyCopy])?;
    out.line(format!("The key file of “{}” {state}", synced.workspace.name))?;
    out.note("Earlier copies of the key file open as before.")?;
    out.json(json!({ "workspace": workspace, "protected": args.with != Protection::None }))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Protection {
    /// Unlocks when you log in
    Keychain,
    /// Muster asks for one now. Every command then needs `--unlock -` or `--passphrase-file`
    Passphrase,
    /// A plain file
    None,
}
