//! Backup and key of a workspace: findings with their commands, and the steps that are taken once.

use std::{path::Path, sync::Arc};

use muster_core::{
    setup::safety::{
        SafetyFinding, WorkspaceSafety, check_code_file, describe_keychain_failure,
        is_code_overdue, shows_code_before_inviting,
    },
    tr,
};
use muster_sync::{
    format::keys::identity::RecoverySecret,
    node::state::{SafetyStep, SyncedWorkspace},
    transport::folder::FolderKind,
};
use muster_system::{data_location::DataLocation, keychain};

use crate::{
    arguments::files::{self, Overwrite},
    output::{CliOutput, end_sentence, failure::Failure},
    session::CliSession,
};

const ADD_BACKUP: &str = "`muster folder add PATH --backup` keeps an encrypted copy in a cloud folder or on another \
                          disk; keep the recovery code apart from it";
const GET_CODE: &str = "`muster org recovery-code` shows it";
const ENTER_CODE: &str = "Ask the owner who made it, and check it with `muster restore`";
const SET_PASSPHRASE: &str = "Set a passphrase with `muster org protect passphrase`";
/// Most servers have no keychain, so their users need a way to end the attempts.
const CHOOSE_PROTECTION: &str = "Muster tries again next time, unless you choose `muster org protect passphrase` or \
                                 `muster org protect none`";
const PROTECT_KEY: &str =
    "Protect it with `muster org protect keychain`, or `muster org protect passphrase`";

/// Returns the next step for a finding; empty if none is needed.
pub(crate) fn remedy(finding: &SafetyFinding, safety: WorkspaceSafety<'_>) -> &'static str {
    match finding {
        SafetyFinding::CodeNotWrittenDown => GET_CODE,
        SafetyFinding::BackupNeedsCode(_) => ENTER_CODE,
        SafetyFinding::BackupPartial(..) => {
            "If this device is lost before then, they have to be given again"
        }
        SafetyFinding::OnlyHere => ADD_BACKUP,
        SafetyFinding::PlainKey if safety.needs_passphrase() => SET_PASSPHRASE,
        SafetyFinding::PlainKey => PROTECT_KEY,
        SafetyFinding::BackupFailed(..)
        | SafetyFinding::BackupBehind(_)
        | SafetyFinding::BackupForOwner(_)
        | SafetyFinding::BackedUp(_)
        | SafetyFinding::InCloud(_) => finding.outside_remedy().unwrap_or_default(),
    }
}

/// Returns a finding and its remedy as one line.
fn describe(finding: &SafetyFinding, safety: WorkspaceSafety<'_>) -> String {
    let sentence = end_sentence(&finding.describe(&safety.synced.workspace.name));
    match remedy(finding, safety) {
        "" => sentence,
        remedy => format!("{sentence} {}", end_sentence(remedy)),
    }
}

/// Brings a backup that is behind up to date, so that the status needn't promise it for later.
/// Returns the new state.
pub(crate) async fn finish_backup(
    session: &CliSession,
    synced: Arc<SyncedWorkspace>,
) -> Arc<SyncedWorkspace> {
    let id = synced.workspace.id;
    let mut folders = synced.sync.folders.iter();
    let is_behind =
        folders.any(|it| it.kind == FolderKind::Backup && !it.is_current && it.problem.is_none());
    if is_behind && session.node().exchange_folders(id).await.is_ok() {
        return session.node_state().workspaces.get(&id).cloned().unwrap_or(synced);
    }
    synced
}

/// Advises a passphrase if the key lies unprotected beside a portable program.
pub(crate) fn note_portable_key(
    session: &CliSession,
    synced: &SyncedWorkspace,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let safety = WorkspaceSafety { synced, location: &DataLocation::of(session.data_dir()) };
    if safety.needs_passphrase() {
        out.note(describe(&SafetyFinding::PlainKey, safety))?;
    }
    Ok(())
}

/// Prints a line for each finding of the status.
pub(crate) fn print_status(
    session: &CliSession,
    synced: &SyncedWorkspace,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let location = DataLocation::of(session.data_dir());
    let Some(safety) = WorkspaceSafety::of(synced, &location) else { return Ok(()) };
    if is_code_overdue(synced) {
        remind_of_code(out)?;
    }
    let mut findings = safety.status();
    // The keychain is tried at the end of this command, which says so if that fails.
    findings
        .retain(|it| *it != SafetyFinding::PlainKey || !safety.is_due(SafetyStep::KeyProtection));
    findings.iter().try_for_each(|it| out.line(describe(it, safety)))
}

/// Takes the steps that are due after a command: explains backups, and moves the key into the
/// keychain. The command has succeeded, so only a failure to print is an error.
pub(crate) async fn take_due_steps(
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let location = DataLocation::of(session.data_dir());
    let node_state = session.node_state();
    let workspaces = node_state.workspaces.values();
    for safety in workspaces.filter_map(|it| WorkspaceSafety::of(it, &location)) {
        let workspace = &safety.synced.workspace;
        if safety.is_due(SafetyStep::Advice)
            && session.node().note_safety_step(workspace.id, SafetyStep::Advice).await.is_ok()
        {
            out.note("Next, keep a backup: `muster folder add PATH --backup`.")?;
        }
        if safety.is_due(SafetyStep::KeyProtection)
            && let Err(err) =
                keychain::protect(session.node(), session.data_dir(), workspace.id).await
        {
            tracing::info!(%err, "the key stays a plain file");
            out.note(format!("{}. {CHOOSE_PROTECTION}.", describe_keychain_failure(&err)))?;
        }
    }
    Ok(())
}

fn remind_of_code(out: &mut CliOutput) -> Result<(), Failure> {
    out.note(format!("{} {GET_CODE}.", tr!("safety-code-overdue")))
}

/// Shows the recovery code while only this device has it. A script gets a reminder instead, because
/// its output may be logged.
pub(crate) async fn hand_over_code(
    session: &CliSession,
    synced: &SyncedWorkspace,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if !shows_code_before_inviting(synced) {
        return Ok(());
    }
    let workspace = &synced.workspace;
    let Some(code) = session.node().kept_recovery_code(workspace.id).await?.map(|it| it.to_text())
    else {
        return Ok(());
    };
    if !out.can_ask() {
        return remind_of_code(out);
    }
    out.note(format!("Your recovery code:\n  {code}\n{}", tr!("safety-code-about")))?;
    loop {
        let typed = out.ask("Type “done” once you have it, or the path of a file on a USB stick or in a cloud drive. Enter skips:")?;
        let file = Path::new(&typed);
        if typed.is_empty() {
            return remind_of_code(out);
        } else if file.components().count() > 1 {
            check_code_path(session, synced, file)?;
            write_code_file(file, &code, &workspace.name, out)?;
            break;
        } else if typed.eq_ignore_ascii_case("done") {
            break;
        }
    }
    Ok(session.node().erase_recovery_code(workspace.id).await?)
}

/// Refuses an existing file, and one beside the data that the recovery code opens.
pub(crate) fn check_code_path(
    session: &CliSession,
    synced: &SyncedWorkspace,
    file: &Path,
) -> Result<(), Failure> {
    let folders = synced.sync.folders.iter().map(|it| it.path.as_path());
    check_code_file(file, folders.chain([session.data_dir()])).map_err(Failure::Failed)?;
    files::check_can_write(file, Overwrite::Never)
}

pub(crate) fn write_code_file(
    file: &Path,
    code: &str,
    organisation: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    files::write_file(
        file,
        RecoverySecret::file_text(code, organisation).as_bytes(),
        Overwrite::Never,
    )?;
    out.line(format!("The recovery code is in {}. Keep it off this computer.", file.display()))
}
