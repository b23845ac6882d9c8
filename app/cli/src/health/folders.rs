//! Checks of shared folders and backups, and of requests to join that wait in one.

use muster_sync::{
    folder::FolderKind,
    node::{clock, state::NodeState},
};
use muster_view::text::{advice::Advice, folder};

use super::{HealthFinding, bad_finding, good_finding};
use crate::{
    delivery::silence_now,
    folder::{describe_status, explain_notice, explain_pending},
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
                        .with_remedy(folder::on_problem(&status.path, problem).remedy),
                    None if silence_now(synced).folder_silent_since(status).is_some() => {
                        good_finding("folder", text)
                            .with_remedy("If they have used Muster since, check your sync program")
                    }
                    None => good_finding("folder", text),
                });
            }
            if let Some(Advice { headline, remedy }) = explain_notice(workspace, status) {
                findings.push(bad_finding("folder", headline).with_remedy(remedy));
            }
            findings.extend(status.skipped.iter().map(|file| {
                let remedy = if file.is_overdue(clock::now()) {
                    "Muster works without it. If changes are missing, ask their author to run `muster sync`"
                } else {
                    "It may still be on its way, so Muster tries again"
                };
                good_finding("folder", folder::describe_skipped(file)).with_remedy(remedy)
            }));
        }
        if let Some(text) = folder::unconfirmed_key(workspace, &synced.sync) {
            findings.push(good_finding("folder", text).with_remedy("Ask them to open Muster"));
        }
    }
    for pending in &node_state.pending_joins {
        let Advice { headline, remedy } = explain_pending(pending);
        let is_ok = pending.refusal.is_none() && pending.problem.is_none();
        let finding = if is_ok {
            good_finding("joining", headline)
        } else {
            bad_finding("joining", headline)
        };
        findings.push(finding.with_remedy(remedy));
    }
    findings
}
