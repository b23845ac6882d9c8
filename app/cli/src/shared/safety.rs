//! Backup and key of a workspace: findings with their commands, and the steps that are taken once.

use std::{path::Path, sync::Arc};

use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::{
        protect_key::{KeyChoice, ProtectKey},
        safety::{
            SafetyFinding, WorkspaceSafety, check_code_file, describe_keychain_failure,
            usual_backup_folder,
        },
    },
    tr,
    use_case::node_calls::{EraseRecoveryCode, NoteSafetyStep},
};
use muster_sync::{
    format::keys::identity::RecoverySecret,
    node::{
        clock,
        state::{SafetyStep, SyncedWorkspace},
    },
};
use muster_system::data_location::DataLocation;

use crate::{
    arguments::files::{self, Overwrite},
    output::{CliOutput, end_sentence, failure::Failure, quote_for_shell},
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
        SafetyFinding::OnlyHere | SafetyFinding::NoCopy => ADD_BACKUP,
        SafetyFinding::PlainKey if safety.needs_passphrase() => SET_PASSPHRASE,
        SafetyFinding::PlainKey => PROTECT_KEY,
        SafetyFinding::BackupFailed(..)
        | SafetyFinding::BackupBehind(_)
        | SafetyFinding::BackupForOwner(_)
        | SafetyFinding::BackupOnThisComputer(_)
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

/// Brings a folder that is behind up to date, so that the status needn't promise it for later.
/// Returns the new state.
pub(crate) async fn finish_backup(
    session: &CliSession,
    synced: Arc<SyncedWorkspace>,
) -> Arc<SyncedWorkspace> {
    let id = synced.workspace.id;
    let mut folders = synced.sync.folders.iter();
    let is_behind = folders.any(|it| !it.is_current && it.problem.is_none());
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
    let safety = WorkspaceSafety {
        synced,
        location: &DataLocation::of(session.data_dir()),
        now: clock::now(),
    };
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
    let Some(safety) = WorkspaceSafety::of(synced, &location, clock::now()) else { return Ok(()) };
    let mut findings = safety.status();
    // The steps at the end of this command say so if they fail.
    if safety.is_due(SafetyStep::KeyProtection) {
        findings.retain(|it| *it != SafetyFinding::PlainKey);
    }
    if safety.is_due(SafetyStep::Code) {
        findings.retain(|it| *it != SafetyFinding::CodeNotWrittenDown);
    }
    findings.iter().try_for_each(|it| out.line(describe(it, safety)))
}

/// Takes the steps that are due after a command: hands over the recovery code, explains backups, and
/// moves the key into the keychain.
pub(crate) async fn take_due_steps(
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let location = DataLocation::of(session.data_dir());
    // Other organisations wait for a command of their own, unless this one has just made them.
    let named = session.synced_workspace().ok().map(|it| it.workspace.id);
    let initial = session.initial_state();
    let mut ids: Vec<WorkspaceId> = session.node_state().workspaces.keys().copied().collect();
    ids.retain(|id| named == Some(*id) || !initial.workspaces.contains_key(id));
    for id in ids {
        let current = || session.node_state().workspaces.get(&id).cloned();
        let Some(before) = current() else { continue };
        let Some(safety) = WorkspaceSafety::of(&before, &location, clock::now()) else { continue };
        let is_taken =
            safety.is_due(SafetyStep::Code) && hand_over_code(session, &before, out).await?;
        let Some(synced) = current() else { continue };
        let safety = WorkspaceSafety { synced: &synced, ..safety };
        if (safety.is_due(SafetyStep::Advice) || is_taken && safety.offers_backup_with_code())
            && session
                .carry_out(&NoteSafetyStep { workspace: id, step: SafetyStep::Advice })
                .await
                .is_ok()
        {
            advise_backup(session, out).await?;
        }
        if safety.is_due(SafetyStep::KeyProtection)
            && let Err(Failure::Keychain(err)) =
                session.carry_out(&ProtectKey { workspace: id, key: KeyChoice::Keychain }).await
        {
            tracing::info!(%err, "the key stays a plain file");
            if safety.is_at_stake() {
                out.note(format!("{}. {CHOOSE_PROTECTION}.", describe_keychain_failure(&err)))?;
            }
        }
    }
    Ok(())
}

/// Names the command for a backup, with the folder of the user's other organisations.
async fn advise_backup(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    session.load_all().await?;
    let folder = usual_backup_folder(&session.node_state()).map(quote_for_shell);
    let folder = folder.as_deref().unwrap_or("PATH");
    let option =
        session.workspace_name().map(|it| format!(" --org {}", quote_for_shell(Path::new(it))));
    let option = option.unwrap_or_default();
    out.note(format!("Next, keep a backup: `muster folder add {folder} --backup{option}`."))
}

/// Shows the recovery code while only this device has it, and returns whether the user has taken it.
/// A script gets a warning instead, because its output may be logged.
pub(crate) async fn hand_over_code(
    session: &CliSession,
    synced: &SyncedWorkspace,
    out: &mut CliOutput,
) -> Result<bool, Failure> {
    let workspace = &synced.workspace;
    let Some(code) = session.node().kept_recovery_code(workspace.id).await?.map(|it| it.to_text())
    else {
        return Ok(false);
    };
    let warning = format!("{} {GET_CODE}.", tr!("safety-code-overdue"));
    if !out.can_ask() {
        return out.note(warning).map(|()| false);
    }
    out.note(format!("Your recovery code:\n  {code}\n{}", tr!("safety-code-about")))?;
    loop {
        // The command has done its work, so the end of the input is no failure.
        let Ok(typed) = out.ask("Type “done” once you have copied it, or the path of a file on a USB drive or in a cloud folder:") else {
            return out.note(warning).map(|()| false);
        };
        let file = Path::new(&typed);
        if typed.eq_ignore_ascii_case("done") {
            break;
        }
        if file.components().count() > 1 {
            let checked = check_code_path(session, synced, file);
            match checked.and_then(|()| write_code_file(file, &code, &workspace.name, out)) {
                Ok(()) => break,
                Err(failure) => drop(out.print_failure(&failure)),
            }
        }
    }
    session.carry_out(&EraseRecoveryCode { workspace: workspace.id }).await?;
    Ok(true)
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
