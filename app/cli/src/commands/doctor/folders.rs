//! Checks of shared folders and backups, and of requests to join that wait in one.

use std::path::Path;

use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::folder,
    text::advice::{self, Advice},
    use_case::app_node::AppNode,
};
use muster_sync::{
    node::{clock, command::CommandError, state::NodeState},
    transport::folder::{FileFlaw, FolderKind},
};

use super::{HealthFinding, bad_finding, good_finding};
use crate::{
    output::{
        delivery::silence_now,
        folder::{describe_status, explain_notice},
        joining::explain_joining,
    },
    session::CliSession,
};

pub(super) fn check_folders(node_state: &NodeState) -> Vec<HealthFinding> {
    let mut findings = Vec::new();
    for synced in node_state.workspaces.values() {
        let workspace = &synced.workspace;
        for status in &synced.sync.folders {
            // Backups have findings of their own.
            if status.kind == FolderKind::Shared {
                let text = format!("“{}”: {}", workspace.name, describe_status(synced, status));
                findings.push(match &status.problem {
                    Some(problem) => bad_finding("folder", text)
                        .with_remedy(advice::folder::on_problem(&status.path, problem).remedy),
                    None if silence_now(synced).folder_silent_since(status).is_some() => {
                        good_finding("folder", text)
                            .with_remedy("If they have used Muster since, check your sync program")
                    }
                    None => match folder::on_missing_downloads(status) {
                        Some(advice) => bad_finding("folder", text).with_remedy(advice.remedy),
                        None => good_finding("folder", text),
                    },
                });
            }
            if let Some(Advice { headline, remedy }) = explain_notice(workspace, status) {
                findings.push(bad_finding("folder", headline).with_remedy(remedy));
            }
            findings.extend(folder::skipped_files(workspace, status).into_iter().map(|file| {
                let remedy = if status.kind == FolderKind::Backup && file.flaw == FileFlaw::Damaged { "Its disk may be failing: add a backup on another one" } else if file.is_overdue(clock::now()) {
                    "Muster works without it. If changes are missing, ask their author to run `muster sync`"
                } else {
                    "It may still be on its way, so Muster tries again"
                };
                good_finding("folder", folder::describe_skipped(file)).with_remedy(remedy)
            }));
        }
        for pending in &synced.sync.pending_erasures {
            let text = format!(
                "“{}”: {}",
                workspace.name,
                folder::describe_pending_erasure(workspace, pending)
            );
            findings.push(
                good_finding("erasure", text)
                    .with_remedy("`muster sync --erase-backup NAME` erases it"),
            );
        }
        if let Some(text) = folder::unconfirmed_key(workspace, &synced.sync) {
            findings.push(good_finding("folder", text).with_remedy("Ask them to open Muster"));
        }
    }
    for synced in node_state.workspaces.values() {
        let Some((status, advice)) = synced.sync.joining.as_ref().zip(explain_joining(synced))
        else {
            continue;
        };
        let finding = if status.refusal.is_none() { good_finding } else { bad_finding };
        findings.push(finding("joining", advice.headline).with_remedy(advice.remedy));
    }
    findings
}

/// Tries a restore from each backup that can be used. The others have findings of their own.
pub(super) async fn try_restores(session: &CliSession) -> Vec<HealthFinding> {
    let mut findings = Vec::new();
    for (id, synced) in &session.node_state().workspaces {
        let finished =
            crate::shared::safety::finish_backup(session, std::sync::Arc::clone(synced)).await;
        let backups = finished.sync.folders.iter().filter(|it| it.kind == FolderKind::Backup);
        for backup in backups.filter(|it| it.problem.is_none() && finished.workspace.me.is_some()) {
            let tried = try_restore(session.node(), *id, &backup.path).await;
            findings.push(tried.unwrap_or_else(|err| {
                let Advice { headline, remedy } = advice::on_command(&err);
                bad_finding("backup", headline).with_remedy(remedy)
            }));
        }
    }
    findings
}

/// Tries a restore from the backup at `path`, and writes its damaged files again.
async fn try_restore(
    node: &AppNode,
    workspace: WorkspaceId,
    path: &Path,
) -> Result<HealthFinding, CommandError> {
    let trial = format!("a trial restore from {} with this device's key", path.display());
    let was_complete = node.try_restore(workspace, path.to_owned()).await?;
    node.check_folder(workspace, path.to_owned()).await?;
    Ok(if was_complete {
        good_finding("backup", format!("{trial} found all changes and attached files"))
    } else if node.try_restore(workspace, path.to_owned()).await? {
        bad_finding("backup", format!("{trial} was incomplete; Muster has repaired the backup"))
            .with_remedy("Its disk may be failing: add a backup on another one")
    } else {
        bad_finding("backup", format!("{trial} is incomplete"))
            .with_remedy("Add a backup on another disk: `muster folder add PATH --backup`")
    })
}
