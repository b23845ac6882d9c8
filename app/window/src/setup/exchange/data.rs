//! Model of Sync and backup, and the findings that it shares with the status line.

use muster_model::workspace::Workspace;
use muster_sync::node::{
    command::{DeviceAddress, NetworkMode, RelayStatus},
    state::{SyncState, SyncedWorkspace},
};
use muster_view::text::{
    advice::{self, Advice},
    explain, folder,
    i18n::tr,
    labels, marked_devices, network_mode,
    safety::{SafetyFinding, WorkspaceSafety},
    screen::Screen,
};

use crate::state::sync_status::{self, StatusEntry, Urgency};

/// Largest number of warnings that are shown.
const MAX_NOTES: usize = 20;

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct ExchangePage {
    /// Warnings, the latest first.
    pub notes: Vec<String>,
    /// Statement about changes that exist only on this device.
    pub own_changes: StatusEntry,
    /// Network mode.
    pub mode: NetworkMode,
    /// State of the connection to the relay.
    pub relay_status: RelayStatus,
    /// Address of this device.
    pub address: Option<String>,
    /// Reason why other devices can't connect to this one, if so.
    pub unreachable: Option<&'static str>,
}

impl ExchangePage {
    /// Collects the content of the page.
    pub fn new(synced: &SyncedWorkspace) -> Self {
        let (workspace, sync) = (synced.workspace.as_ref(), &synced.sync);
        let urgency = if workspace.is_only_on_this_device() {
            Urgency::Hint
        } else if sync.only_here > 0 {
            Urgency::Pending
        } else {
            Urgency::Settled
        };
        Self {
            notes: explain::describe_notes(workspace).into_iter().rev().take(MAX_NOTES).collect(),
            own_changes: StatusEntry::new(urgency, describe_own_changes(workspace, sync)),
            mode: sync.mode,
            relay_status: sync.relay_status,
            address: sync.address.as_ref().map(DeviceAddress::to_string),
            unreachable: sync_status::why_unreachable(sync),
        }
    }
}

/// Returns the findings about storage, network, devices and backup, the most urgent first.
pub fn findings(synced: &SyncedWorkspace, safety: Option<WorkspaceSafety<'_>>) -> Vec<StatusEntry> {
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
        (Urgency::Failure, tr!("shell-no-relay"), network_mode::describe_missing_relay(sync)),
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
    for warning in workspace.refused_replies() {
        entries.push(StatusEntry {
            detail: labels::capitalize(&explain::describe_warning(warning)),
            ..StatusEntry::new(Urgency::Failure, tr!("people-status-reply-refused"))
        });
    }
    for device in marked_devices::devices_to_approve(workspace) {
        entries.push(StatusEntry {
            detail: device.description,
            settled_on: Some(Screen::Collect),
            ..StatusEntry::new(Urgency::Risk, tr!("people-status-check-device"))
        });
    }
    for finding in safety.iter().flat_map(WorkspaceSafety::status) {
        let urgency = match finding {
            SafetyFinding::BackupFailed(..) => Urgency::Failure,
            SafetyFinding::CodeNotWrittenDown
            | SafetyFinding::OnlyHere
            | SafetyFinding::BackupNeedsCode(_)
            | SafetyFinding::InCloud(_) => Urgency::Risk,
            SafetyFinding::BackupBehind(_) | SafetyFinding::BackupPartial(..) => Urgency::Pending,
            SafetyFinding::BackedUp(_) => Urgency::Protected,
            SafetyFinding::BackupForOwner(_) | SafetyFinding::PlainKey => Urgency::Hint,
        };
        let detail = finding.describe(&workspace.name);
        entries.push(StatusEntry { detail, ..StatusEntry::new(urgency, finding.label()) });
    }
    entries.sort_by_key(|it| it.urgency);
    entries
}

fn describe_own_changes(workspace: &Workspace, sync: &SyncState) -> String {
    if workspace.is_only_on_this_device() {
        return tr!("people-mine-alone").to_owned();
    }
    match sync.only_here {
        0 if !sync.folders.is_empty() => tr!("people-mine-in-folder").to_owned(),
        0 => tr!("people-mine-everywhere").to_owned(),
        n => {
            let changes = tr!("people-mine-only-here", n = n);
            let when = if folder::shared_folder(sync).is_some() {
                tr!("people-mine-by-folder")
            } else if !sync.has_automatic_way() {
                tr!("people-mine-later")
            } else {
                tr!("people-mine-by-itself")
            };
            format!("{changes} {when}")
        }
    }
}

/// Parses the address of a device; `None` if nothing was typed.
pub fn parse_address(typed: &str) -> Option<Result<DeviceAddress, Advice>> {
    let text = typed.trim();
    (!text.is_empty()).then(|| text.parse().map_err(|err| advice::on_address(&err)))
}
