//! `muster folder`: the shared folders and backups of a workspace, and their state as other commands show it.

use std::path::{Path, PathBuf};

use clap::Subcommand;
use muster_model::{rights::Permission, workspace::Workspace};
use muster_sync::{
    folder::{FolderError, FolderKind, FolderProblem},
    node::{
        clock,
        state::{FolderStatus, NodeState, PendingJoin, SyncedWorkspace},
    },
};
use muster_system::local_time;
use muster_view::{
    text::{advice::Advice, folder, i18n::tr},
    use_case::add_folder::{AddFolder, is_same_place},
};

use super::{
    UserConsent,
    delivery::silence_now,
    failure::Failure,
    files::quote_for_shell,
    json,
    out::{CliOutput, end_sentence},
    session::CliSession,
};

#[derive(Debug, Subcommand)]
pub(super) enum FolderCommand {
    /// Exchange changes through a folder that your team shares, or keep a backup in one
    ///
    /// Any folder will do: one of Microsoft 365, Google Drive, Dropbox or Nextcloud, a file share or a stick.
    /// Muster keeps its encrypted files in a subfolder. A folder is no network, so it also works with --offline.
    Add {
        /// The folder, which has to exist
        path: PathBuf,
        /// Use it as a backup of this device, and not to exchange changes
        #[arg(long)]
        backup: bool,
    },
    /// Use another folder in the place of one, and write everything to it
    ///
    /// The files in the old folder stay. A facilitator or owner leaves a signed notice in it, which tells the others.
    Move {
        /// The folder that is used now, as `muster folder list` shows it
        old: PathBuf,
        /// The new folder, which has to exist. It may be empty, or a copy of the old one
        new: PathBuf,
    },
    /// List the folders with their state, and the files in them that were skipped
    List,
    /// Stop using a folder, or stop waiting to join through it. Its files stay
    Remove {
        /// The folder, as `muster folder list` shows it
        path: PathBuf,
        /// Turn sync through a shared folder off on all devices, as an owner
        #[arg(long)]
        for_all: bool,
    },
}

impl FolderCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::Add { path, backup } => {
                let kind = if backup { FolderKind::Backup } else { FolderKind::Shared };
                add_folder(session, &path, kind, out).await
            }
            Self::Move { old, new } => move_folder(session, old, new, out).await,
            Self::List => list_folders(session, out).await,
            Self::Remove { path, for_all: true } => turn_off(session, &path, out).await,
            Self::Remove { path, for_all: false } => remove_folder(session, &path, out).await,
        }
    }
}

async fn add_folder(
    session: &CliSession,
    path: &Path,
    kind: FolderKind,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = session.synced_workspace()?.workspace.id;
    let case = AddFolder { workspace, path: path.to_owned(), kind, replaces: None };
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.describe(&outcome)?;
    let synced = session.synced_workspace()?;
    match kind {
        _ if kind != outcome.facts.kind || !outcome.facts.replaced.is_empty() => {}
        FolderKind::Shared => {
            out.note(
                "Share this folder with your team. Members add it with `muster folder add PATH`; newcomers need an \
                 invitation from `muster invite`.",
            )?;
        }
        FolderKind::Backup => {
            let restore = format!("`muster restore {}`", quote_for_shell(path));
            out.note(if synced.workspace.may(Permission::ReplaceRecoveryCode).is_ok() {
                format!("{restore} and the recovery code bring it back. Keep the code elsewhere.")
            } else {
                format!("An owner can bring it back with {restore} and the recovery code.")
            })?;
        }
    }
    out.json(json::FolderAddedToList { outcome, folders: folders_json(&synced) })
}

async fn move_folder(
    session: &CliSession,
    old: PathBuf,
    new: PathBuf,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    let Some(status) = before.sync.folders.iter().find(|it| is_same_place(&it.path, &old)) else {
        return Err(Failure::Failed(folder::on_error(&FolderError::NotAdded(old))));
    };
    let replaces = Some(status.path.clone());
    let case = AddFolder { workspace: before.workspace.id, path: new, kind: status.kind, replaces };
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.describe(&outcome)?;
    let synced = session.synced_workspace()?;
    out.json(json::FolderAddedToList { outcome, folders: folders_json(&synced) })
}

async fn list_folders(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    session.node().exchange_folders(session.synced_workspace()?.workspace.id).await?;
    let synced = session.synced_workspace()?;
    if synced.sync.folders.is_empty() {
        out.line("This organisation uses no folder. `muster folder add PATH` adds one.")?;
    }
    for status in &synced.sync.folders {
        out.line(describe_status(&synced, status))?;
        print_notice(&synced.workspace, status, out)?;
        if let Some(problem) = &status.problem {
            out.line(format!("  {}", folder::on_problem(&status.path, problem).remedy))?;
        }
        for file in &status.skipped {
            out.line(format!("  {}", folder::describe_skipped(file)))?;
        }
    }
    session.mark_folders_reported();
    out.json(json::FolderList { folders: folders_json(&synced) })
}

async fn turn_off(session: &CliSession, path: &Path, out: &mut CliOutput) -> Result<(), Failure> {
    let (synced, place) = (session.synced_workspace()?, path.display());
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
    session.node().turn_folder_off(synced.workspace.id).await?;
    out.line(tr!("state-folder-off-means"))?;
    out.json(json::FolderRemoved { removed: place.to_string() })
}

async fn remove_folder(
    session: &CliSession,
    path: &Path,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (node_state, place) = (session.node_state(), path.display());
    let pending = node_state.pending_joins.iter().find(|it| is_same_place(&it.folder, path));
    if let Some(pending) = pending.filter(|_| session.workspace_name().is_none()) {
        session.node().cancel_join(pending.workspace).await?;
        out.line(format!("Your request to join through {place} is withdrawn"))?;
    } else {
        let synced = session.synced_workspace()?;
        let is_announced =
            session.node().leave_folder(synced.workspace.id, path.to_owned(), None).await?;
        out.line(format!(
            "“{}” no longer uses {place}. The files in it stay",
            synced.workspace.name
        ))?;
        if is_announced {
            out.line(
                "A notice there names your other shared folder, so that colleagues can follow.",
            )?;
        }
    }
    out.json(json::FolderRemoved { removed: place.to_string() })
}

/// Describes a folder in one line: its problem, or its place and state.
pub(super) fn describe_status(synced: &SyncedWorkspace, status: &FolderStatus) -> String {
    if let Some(problem) = &status.problem {
        return folder::on_problem(&status.path, problem).headline;
    }
    let kind = match status.kind {
        FolderKind::Shared => "Shared folder",
        FolderKind::Backup => "Backup folder",
    };
    let state = folder::describe_state(silence_now(synced), status, local_time::format_minute);
    format!("{kind} {} · {state}", status.path.display())
}

/// Prints a line for each folder, and for each skipped file that waiting won't help.
pub(super) fn print_statuses(synced: &SyncedWorkspace, out: &mut CliOutput) -> Result<(), Failure> {
    for status in &synced.sync.folders {
        print_status(synced, status, out)?;
        print_notice(&synced.workspace, status, out)?;
    }
    Ok(())
}

/// Like [`print_statuses`], for a command that reports on backups by itself.
pub(super) fn print_shared(synced: &SyncedWorkspace, out: &mut CliOutput) -> Result<(), Failure> {
    let mut shared = synced.sync.folders.iter().filter(|it| it.kind == FolderKind::Shared);
    shared.try_for_each(|it| print_status(synced, it, out))
}

fn print_status(
    synced: &SyncedWorkspace,
    status: &FolderStatus,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    out.line(describe_status(synced, status))?;
    for file in status.skipped.iter().filter(|it| it.is_overdue(clock::now())) {
        out.line(format!("  {}", folder::describe_skipped(file)))?;
    }
    Ok(())
}

/// Explains the notice of a folder, with the commands that end it.
pub(super) fn explain_notice(workspace: &Workspace, status: &FolderStatus) -> Option<Advice> {
    let Advice { headline, remedy } = folder::on_notice(workspace, status)?;
    let path = quote_for_shell(&status.path);
    let keep = match status.kind {
        FolderKind::Shared => String::new(),
        FolderKind::Backup => format!(", and `muster folder add {path} --backup` keeps this one"),
    };
    let remedy =
        format!("{} `muster folder move {path} NEW` does that{keep}.", end_sentence(&remedy));
    Some(Advice::new(headline, remedy))
}

fn notice_line(workspace: &Workspace, status: &FolderStatus) -> Option<String> {
    explain_notice(workspace, status).map(|it| format!("{}. {}", it.headline, it.remedy))
}

fn print_notice(
    workspace: &Workspace,
    status: &FolderStatus,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    notice_line(workspace, status).map_or(Ok(()), |it| out.line(format!("  {it}")))
}

pub(super) fn folders_json(synced: &SyncedWorkspace) -> Vec<json::ListedFolder<'_>> {
    synced.sync.folders.iter().map(status_json).collect()
}

fn status_json(status: &FolderStatus) -> json::ListedFolder<'_> {
    let problem = status.problem.as_ref().map(|it| match it {
        FolderProblem::Missing => json::FolderFault::Missing,
        FolderProblem::TooSlow => json::FolderFault::TooSlow,
        FolderProblem::Unreadable(_) => json::FolderFault::Unreadable,
        FolderProblem::Unwritable(_) => json::FolderFault::Unwritable,
    });
    json::ListedFolder {
        path: status.path.display().to_string(),
        kind: status.kind,
        problem,
        notice: status.notice.as_ref(),
        is_current: status.is_current,
        checked: status.checked,
        written: status.written,
        skipped: &status.skipped,
        devices: &status.devices,
    }
}

/// Returns a line for each folder that failed or has a notice at the end of a command.
/// A backup that lacks nothing may be unplugged.
pub(super) fn warn_of_failures(node_state: &NodeState) -> Vec<String> {
    let usable = node_state.workspaces.values().filter(|it| it.removal_reporter().is_none());
    let notices = usable.clone().flat_map(|synced| {
        synced.sync.folders.iter().filter_map(|it| notice_line(&synced.workspace, it))
    });
    let warnings = usable.flat_map(|it| &it.sync.folders).filter_map(|status| {
        let problem =
            status.problem.as_ref().map(|it| folder::on_problem(&status.path, it).headline);
        match problem {
            None if status.is_current => None,
            None => Some(format!(
                "The folder {} lacks the latest changes. `muster sync` writes them.",
                status.path.display()
            )),
            Some(_) if status.is_current && status.kind == FolderKind::Backup => None,
            Some(problem) if status.is_current => Some(end_sentence(&problem)),
            Some(problem) => {
                Some(format!("{problem}. Your changes are saved here, and go there later."))
            }
        }
    });
    warnings.chain(notices).collect()
}

/// Explains what a request to join waits for, with the command that helps.
pub(super) fn explain_pending(pending: &PendingJoin) -> Advice {
    let Advice { headline, remedy } = folder::on_pending_join(pending);
    let withdraw = format!(
        "`muster folder remove {}` withdraws the request",
        quote_for_shell(&pending.folder)
    );
    let needs_name = pending.refusal.is_some() && pending.name.is_empty();
    let next = if needs_name { "As a new member, join again with --me NAME" } else { &withdraw };
    Advice::new(headline, format!("{} {next}", end_sentence(&remedy)))
}

pub(super) fn pending_json(pending: &PendingJoin) -> json::FolderRequest<'_> {
    json::FolderRequest {
        workspace: pending.workspace,
        joined: false,
        folder: pending.folder.display().to_string(),
        verification_words: &pending.words,
        asked: pending.asked,
        refusal: pending.refusal.as_deref(),
    }
}
