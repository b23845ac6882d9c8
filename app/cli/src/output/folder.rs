//! The state of shared folders and backups, as commands show it.

use muster_core::{
    setup::folder,
    text::advice::{self, Advice},
};
use muster_model::snapshot::Workspace;
use muster_sync::{
    node::{
        clock,
        state::{FolderStatus, NodeState, SyncedWorkspace},
    },
    transport::folder::FolderKind,
};
use muster_system::local_time;

use super::{delivery::silence_now, failure::Failure};
use crate::output::{CliOutput, end_sentence, quote_for_shell};

/// Describes a folder in one line: its problem, or its place and state.
pub(crate) fn describe_status(synced: &SyncedWorkspace, status: &FolderStatus) -> String {
    if let Some(problem) = &status.problem {
        return advice::folder::on_problem(&status.path, problem).headline;
    }
    let kind = match status.kind {
        FolderKind::Shared => "Shared folder",
        FolderKind::Backup => "Backup folder",
    };
    let state = folder::describe_state(silence_now(synced), status, local_time::format_minute);
    format!("{kind} {} · {state}", status.path.display())
}

/// Prints a line for each folder, and for each skipped file that waiting won't help.
pub(crate) fn print_statuses(synced: &SyncedWorkspace, out: &mut CliOutput) -> Result<(), Failure> {
    for status in &synced.sync.folders {
        out.line(describe_status(synced, status))?;
        let skipped = folder::skipped_files(&synced.workspace, status).into_iter();
        let overdue = skipped.filter(|it| it.is_overdue(clock::now()));
        out.lines(overdue.map(|it| format!("  {}", folder::describe_skipped(it))))?;
        print_notice(&synced.workspace, status, out)?;
    }
    Ok(())
}

/// Explains the notice of a folder, with the commands that end it.
pub(crate) fn explain_notice(workspace: &Workspace, status: &FolderStatus) -> Option<Advice> {
    let Advice { headline, remedy } = folder::on_notice(workspace, status)?;
    let path = quote_for_shell(&status.path);
    let keep = match status.kind {
        FolderKind::Shared => String::new(),
        FolderKind::Backup => format!(", and `muster folder add {path} --backup` keeps this one"),
    };
    let remedy = format!(
        "{} `muster folder add NEW --replace {path}` does that{keep}.",
        end_sentence(&remedy)
    );
    Some(Advice::new(headline, remedy))
}

fn notice_line(workspace: &Workspace, status: &FolderStatus) -> Option<String> {
    explain_notice(workspace, status).map(|it| format!("{}. {}", it.headline, it.remedy))
}

pub(crate) fn print_notice(
    workspace: &Workspace,
    status: &FolderStatus,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    notice_line(workspace, status).map_or(Ok(()), |it| out.line(format!("  {it}")))
}

/// Returns a line for each folder that failed or has a notice at the end of a command.
/// A backup that lacks nothing may be unplugged.
pub(crate) fn warn_of_failures(node_state: &NodeState) -> Vec<String> {
    let usable = node_state.workspaces.values().filter(|it| it.removal_reporter().is_none());
    let notices = usable.clone().flat_map(|synced| {
        synced.sync.folders.iter().filter_map(|it| notice_line(&synced.workspace, it))
    });
    let folders = usable.flat_map(|synced| {
        // A device that is joining writes only its request.
        synced
            .sync
            .folders
            .iter()
            .filter(|it| synced.sync.joining.is_none() || it.problem.is_some())
    });
    let warnings = folders.filter_map(|status| {
        let problem =
            status.problem.as_ref().map(|it| advice::folder::on_problem(&status.path, it).headline);
        match problem {
            None if status.is_current => None,
            None => Some(format!(
                "The folder {} is missing the latest changes. `muster sync` writes them.",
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
