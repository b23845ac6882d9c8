//! `muster restore`.

use std::{
    io::IsTerminal as _,
    path::{Path, PathBuf},
};

use itertools::Itertools as _;
use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::{
        protect_key::{KeyChoice, ProtectKey},
        restore::{Restore, RestoreSummary},
    },
    text::{advice, i18n::tr},
};
use muster_model::{control::Member, snapshot::Workspace};
use muster_sync::{
    format::{
        bundle::{LockKind, Passphrase},
        keys::identity::RecoverySecret,
    },
    node::command::{CommandError, RestoreRequest, RestoreSource},
    replica::RestoreError,
};

use crate::{
    arguments::{UserConsent, files},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{bundle::open_bundle, profile::device_name, safety},
};

/// Maximum size of a file with a recovery code, in bytes.
const MAX_CODE_FILE: u64 = 4 << 10;

/// Use the recovery code: restore a backup, or become an owner
///
/// Any complete copy will do: your backup folder, the team's shared folder, a sync file with all
/// changes, a copy of a data folder, or a colleague's device while Muster runs there. This device
/// becomes an owner's, and keeps using a backup or shared folder.
///
/// Without a path, it makes you an owner of the organisation on this device, even if the keychain
/// has lost its key. If you have forgotten its passphrase, it tells you which folder to name.
///
/// Muster asks for the code, and for the passphrase of a sync file that has one. It reads them from
/// standard input, a line each, so that they don't stay in your shell history.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Backup or shared folder, sync file, copy of a data folder, or the address that
    /// `muster serve` prints on a colleague's device
    #[arg(value_name = "PATH|ADDRESS")]
    source: Option<String>,
    /// File with the recovery code [default: ask for it]
    #[arg(long, value_name = "FILE")]
    code: Option<PathBuf>,
    /// Your name. Muster asks for it; a script has to give it
    #[arg(long, value_name = "NAME")]
    me: Option<String>,
    /// Become a new owner if no owner has your name
    #[arg(long)]
    yes: bool,
    /// Restore the earlier state that a replaced code still opens in a folder
    #[arg(long)]
    old_code: bool,
    /// Name of this device [default: the name of this computer]
    #[arg(long, value_name = "NAME")]
    device: Option<String>,
    /// Also read the token of the relay in the address from standard input
    #[arg(long, value_name = "-", value_parser = files::parse_stdin_mark)]
    token: Option<String>,
}

fn ask_for_secret(prompt: &str, out: &mut CliOutput) -> Result<String, Failure> {
    if let Some(typed) = files::prompt_secret(prompt)? {
        return Ok(typed);
    }
    out.note(prompt)?;
    files::read_stdin_line()
}

impl Args {
    /// Returns whether the command connects to another device.
    pub(super) fn needs_network(&self) -> bool {
        self.source.as_ref().is_some_and(|it| !Path::new(it).exists())
    }

    /// Asks for the passphrase of a bundle that has one, or for the token of a relay.
    fn ask_for_secrets(
        &self,
        source: &mut RestoreSource,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match source {
            RestoreSource::Bundle { file, passphrase } => {
                let cover = file.cover().map_err(CommandError::from)?;
                if cover.lock_kind == LockKind::Passphrase {
                    *passphrase = Some(Passphrase::new(&ask_for_secret("File passphrase:", out)?));
                }
            }
            RestoreSource::Device { relay_token, .. } if self.token.is_some() => {
                let token = ask_for_secret("Relay token:", out)?.trim().parse();
                *relay_token = Some(token.map_err(|err| Failure::Usage(advice::on_relay(err)))?);
            }
            RestoreSource::ThisDevice(_)
            | RestoreSource::Device { .. }
            | RestoreSource::DataFolder(_) => {}
        }
        Ok(())
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut source = match &args.source {
        Some(named) => find_source(named, session)?,
        None => find_on_this_device(session, out)?,
    };
    let code = read_code(args.code.as_deref(), out)?;
    args.ask_for_secrets(&mut source, out)?;
    let device = args.device.unwrap_or_else(device_name);
    let owner = match args.me {
        None if matches!(source, RestoreSource::ThisDevice(_)) => None,
        None if std::io::stdin().is_terminal() => {
            out.note("Your name:")?;
            Some(files::read_stdin_line()?)
        }
        // An empty name matches no owner, so a successor doesn't become their predecessor by
        // default.
        None if args.source.is_some() => Some(String::new()),
        given => given,
    };
    let request = RestoreRequest {
        source,
        code,
        owner,
        allows_new_owner: args.yes,
        allows_old_code: args.old_code,
        device,
    };
    let locked = session.node_state().unopened.clone();
    let outcome = match session.run(&Restore(request), UserConsent::Missing).await {
        Err(Failure::Command(err @ CommandError::Restore(RestoreError::WhichOwner(_)))) => {
            return Err(Failure::decision(
                advice::on_command(&err).headline,
                "Run `muster restore PATH --me NAME`, with --yes if you are none of them",
            ));
        }
        Err(Failure::Command(err @ CommandError::Restore(RestoreError::OldCode))) => {
            let advice = advice::on_command(&err);
            let remedy = format!("{}. If you have no other, add --old-code", advice.remedy);
            return Err(Failure::failed(advice.headline, remedy));
        }
        restored => restored?,
    };
    out.describe(&outcome)?;
    let id = outcome.facts.workspace;
    if locked.iter().any(|it| it.locked == Some(id) && !it.needs_keychain) {
        renew_passphrase(session, id, out).await?;
    }
    let restored = session.node_state().workspaces.get(&outcome.facts.workspace).cloned();
    let synced = safety::finish_backup(session, restored.ok_or(CommandError::NoWorkspace)?).await;
    safety::print_status(session, &synced, out)?;
    if outcome.facts.has_earlier_device && !outcome.facts.is_incomplete {
        advise_revocation(&synced.workspace, &outcome.facts, out)?;
    }
    out.json(outcome)
}

/// Asks for a passphrase for the key that has replaced one with a forgotten passphrase.
async fn renew_passphrase(
    session: &CliSession,
    workspace: WorkspaceId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if out.can_ask() {
        let protected = match files::read_new_passphrase() {
            Ok(new) => {
                session.carry_out(&ProtectKey { workspace, key: KeyChoice::Passphrase(new) }).await
            }
            Err(failure) => Err(failure),
        };
        // The restore has succeeded in any case.
        let Err(failure) = protected else { return Ok(()) };
        drop(out.print_failure(&failure));
    }
    out.note("The new key has no passphrase yet. Set one with `muster org protect passphrase`.")
}

/// Reads the bundle or parses the address. This comes first, so that no code is typed in vain.
fn find_source(named: &str, session: &CliSession) -> Result<RestoreSource, Failure> {
    let path = Path::new(named);
    if path.is_dir() {
        return Ok(RestoreSource::DataFolder(path.to_owned()));
    }
    if path.exists() {
        let file = open_bundle(path)?.with_progress(session.progress());
        return Ok(RestoreSource::Bundle { file, passphrase: None });
    }
    match named.parse() {
        Ok(address) => Ok(RestoreSource::Device { address, relay_token: None }),
        Err(err) if named.contains('@') => Err(Failure::Usage(advice::on_address(&err))),
        Err(_no_address) => {
            let remedy = "Name a backup or shared folder, a sync file, or the address of a colleague's device";
            Err(Failure::failed(tr!("files-no-file", path = named), remedy))
        }
    }
}

/// Reads the recovery code from its file, or asks for it.
fn read_code(file: Option<&Path>, out: &mut CliOutput) -> Result<RecoverySecret, Failure> {
    let text = match file {
        Some(path) => files::to_text(
            &files::read_file(path, MAX_CODE_FILE)?,
            "The file of the recovery code",
        )?,
        None => ask_for_secret("Recovery code:", out)?,
    };
    RecoverySecret::parse(&text).map_err(|err| {
        Failure::failed(
            advice::headlines::recovery_headline(err),
            "Compare it with what you wrote down",
        )
    })
}

/// Returns the folder of the only workspace that the keychain doesn't open, or else the chosen
/// workspace.
fn find_on_this_device(
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<RestoreSource, Failure> {
    if session.workspace_name().is_some()
        && let Ok(synced) = session.synced_workspace()
    {
        return Ok(RestoreSource::ThisDevice(synced.workspace.id));
    }
    let node_state = session.node_state();
    let locked: Vec<_> = node_state.unopened.iter().filter(|it| it.locked.is_some()).collect();
    let in_keychain: Vec<_> = locked.iter().filter(|it| it.needs_keychain).collect();
    if let [only] = in_keychain.as_slice() {
        out.note(tr!("safety-keychain-enter-about"))?;
        return Ok(RestoreSource::DataFolder(only.path.clone()));
    }
    let remedy = match locked.as_slice() {
        // The user may merely have left out the passphrase, and shouldn't lose their key for that.
        [only] => format!(
            "If you know the locked organisation's passphrase, add `--unlock -`. If you have forgotten \
             it, this device needs a new key: `muster restore \"{}\"`",
            only.path.display()
        ),
        [] if !node_state.workspaces.is_empty() => {
            return Ok(RestoreSource::ThisDevice(session.synced_workspace()?.workspace.id));
        }
        [] => "Name a backup, a shared folder or a sync file: `muster restore PATH`".to_owned(),
        several => {
            let paths = several.iter().map(|it| it.path.display()).join(", ");
            format!("Name the folder of the organisation whose key or passphrase is lost: {paths}")
        }
    };
    Err(Failure::usage("The place to restore from is missing", remedy))
}

/// Advises the user to revoke their earlier devices if they are lost.
fn advise_revocation(
    workspace: &Workspace,
    summary: &RestoreSummary,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let first = if summary.has_colleagues {
        "sync with a colleague, who may have its last changes, then remove it"
    } else {
        "remove it"
    };
    let own = workspace.own_member().into_iter().flat_map(Member::own_devices);
    for card in own.filter(|it| it.device != workspace.device) {
        let name = &card.name;
        let id = card.device.short();
        out.note(format!(
            "If your earlier device “{name}” is lost, {first}: `muster member remove --device {id}`"
        ))?;
    }
    Ok(())
}
