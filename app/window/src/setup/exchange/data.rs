//! The statements that Sync and backup shares with the status line.

use muster_core::{
    navigation::screen::Screen,
    people::marked_devices,
    setup::{
        folder,
        relay_move::LeftBehind,
        safety::{SafetyFinding, WorkspaceSafety},
    },
    text::{
        advice::{self, Advice},
        i18n::tr,
        labels,
    },
};
use muster_sync::{format::address::DeviceAddress, node::state::SyncedWorkspace};

use crate::{
    files,
    page::{PageContext, rights::shown_safety},
    setup::PageState,
    state::sync_status::{self, Remedy, StatusEntry, Urgency},
};

/// Returns all statements about the workspace, the most urgent first.
pub fn status(cx: &PageContext<'_, PageState>, synced: &SyncedWorkspace) -> Vec<StatusEntry> {
    let mut entries =
        sync_status::statements(&synced.workspace, &synced.sync, cx.state.saving, cx.now);
    entries.extend(findings(synced, shown_safety(cx)));
    let left_behind = LeftBehind::new(synced, cx.now);
    let sentences = [left_behind.describe_members(synced), left_behind.describe_invited()];
    let detail = sentences.into_iter().flatten().collect::<Vec<_>>().join(" ");
    if !detail.is_empty() {
        let entry = StatusEntry::new(Urgency::Pending, tr!("state-move-pending"));
        entries.push(StatusEntry { detail, ..entry });
    }
    entries
        .extend(cx.page_state.folders.progress().map(|it| StatusEntry::new(Urgency::Working, it)));
    if synced.workspace.needs_recovery_code() {
        entries.push(StatusEntry {
            detail: tr!("explain-warning-needs-recovery-code").to_owned(),
            ..StatusEntry::new(Urgency::Risk, tr!("safety-code-once-more"))
        });
    }
    entries.sort_by_key(|it| it.urgency);
    entries
}

/// Returns the findings about storage, network, devices and backup.
fn findings(synced: &SyncedWorkspace, safety: Option<WorkspaceSafety<'_>>) -> Vec<StatusEntry> {
    let SyncedWorkspace { workspace, sync } = synced;
    let mut entries = Vec::new();
    for (urgency, text, detail) in [
        (Urgency::Failure, tr!("people-status-damage"), sync.repair_notice.clone()),
        (Urgency::Failure, tr!("people-status-network-problem"), sync.network_problem.clone()),
        (
            Urgency::Failure,
            tr!("state-copy-online"),
            sync.is_copy_online.then(|| tr!("state-copy-online-means").to_owned()),
        ),
        (
            Urgency::Failure,
            tr!("shell-no-relay"),
            sync.relay_status
                .problem()
                .map(|it| files::describe_failure(&advice::on_relay_problem(it))),
        ),
        (
            Urgency::Pending,
            tr!("people-status-key-pending"),
            folder::unconfirmed_key(workspace, sync),
        ),
    ] {
        if let Some(detail) = detail {
            entries.push(StatusEntry {
                detail: labels::capitalize(&detail),
                ..StatusEntry::new(urgency, text)
            });
        }
    }
    for device in marked_devices::devices_to_approve(workspace) {
        entries.push(StatusEntry {
            detail: device.description,
            remedy: Some(Remedy::Page(Screen::Collect)),
            ..StatusEntry::new(Urgency::Risk, tr!("people-status-check-device"))
        });
    }
    for finding in safety.iter().flat_map(WorkspaceSafety::status) {
        let urgency = match finding {
            SafetyFinding::BackupFailed(..) => Urgency::Failure,
            // The backup is offered as a step, in a line of its own.
            SafetyFinding::CodeNotWrittenDown | SafetyFinding::OnlyHere | SafetyFinding::NoCopy => {
                continue;
            }
            SafetyFinding::PlainKey
            | SafetyFinding::BackupNeedsCode(_)
            | SafetyFinding::InCloud(_) => Urgency::Risk,
            SafetyFinding::BackupBehind(_)
            | SafetyFinding::BackupOnThisComputer(_)
            | SafetyFinding::BackupPartial(..) => Urgency::Pending,
            SafetyFinding::BackedUp(_) => Urgency::Protected,
            SafetyFinding::BackupForOwner(_) => Urgency::Hint,
        };
        let detail = finding.describe(&workspace.name);
        let remedy = (finding == SafetyFinding::PlainKey).then_some(Remedy::Passphrase);
        entries.push(StatusEntry { detail, remedy, ..StatusEntry::new(urgency, finding.label()) });
    }
    entries
}

/// Parses the address of a device; `None` if nothing was typed.
pub fn parse_address(typed: &str) -> Option<Result<DeviceAddress, Advice>> {
    let text = typed.trim();
    (!text.is_empty()).then(|| text.parse().map_err(|err| advice::on_address(&err)))
}
