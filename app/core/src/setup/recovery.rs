//! The one answer to “could I get this back?”. The status, Remove, restore and `doctor` all ask it.
//!
//! **Invariant:** a copy counts only if it had every change and attached file of this device when it
//! was last seen, and either a recovery code that the user has taken or a facilitator's device
//! opens it. No copy has the drafts.

use std::path::PathBuf;

use muster_base::{
    ids::DeviceId,
    time::{DAY_MS, Timestamp},
};
use muster_sync::{
    node::state::{FolderStatus, PeerDevice, SyncedWorkspace, delivery::is_facilitator},
    replica::CodeAccess,
};
use serde::Serialize;

use crate::text::{day::format_day_of, i18n::tr};

/// Time without a report after which a device may be dead.
const MAX_SILENCE_MS: u64 = 30 * DAY_MS;

/// The state of a workspace if this device were lost now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Recovery {
    /// The place from which everything but the drafts comes back.
    pub copy: Option<CompleteCopy>,
    /// Number of answers that aren't sent.
    pub drafts: usize,
    /// Whether the recovery code would be lost too, because the user hasn't taken it.
    pub is_code_only_here: bool,
    /// Whether a place that opens is in use, so that a missing copy is merely behind.
    #[serde(skip)]
    pub has_place: bool,
}

/// A copy with everything.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum CompleteCopy {
    Folder {
        path: PathBuf,
        /// The facilitator's device that opens it; `None` if the user's recovery code does.
        opened_by: Option<DeviceId>,
    },
    Device {
        device: DeviceId,
        /// Time of its report.
        last_seen: Timestamp,
    },
}

/// Returns whether the user has the recovery code, and it opens every answer.
pub(super) fn has_working_code(synced: &SyncedWorkspace) -> bool {
    let safety = &synced.sync.safety;
    safety.code_access == CodeAccess::Known
        && !safety.keeps_recovery_code
        && safety.closed_to_code.is_empty()
}

/// Returns whether `folder` can be read, and has everything.
pub(super) fn is_complete(folder: &FolderStatus) -> bool {
    folder.problem.is_none() && folder.is_current && !folder.awaits_colleagues
}

/// Returns the time of the last report of `peer`, unless it may be dead.
fn last_report(peer: &PeerDevice, now: Timestamp) -> Option<Timestamp> {
    if peer.online {
        return Some(now);
    }
    peer.last_seen.filter(|it| it.0.abs_diff(now.0) < MAX_SILENCE_MS)
}

impl Recovery {
    /// Finds the best copy: a folder, which is always at hand, and else a device.
    pub fn of(synced: &SyncedWorkspace, now: Timestamp) -> Self {
        let SyncedWorkspace { workspace, sync } = synced;
        let has_code = has_working_code(synced);
        let opens_all = |device: &DeviceId| {
            sync.peers.get(device).is_some_and(|peer| {
                last_report(peer, now).is_some()
                    && workspace.members.get(&peer.member).is_some_and(is_facilitator)
            })
        };
        // Each place that opens, and whether it is complete.
        let mut places = Vec::new();
        for folder in &sync.folders {
            let opened_by = folder.devices.iter().copied().find(|it| !has_code && opens_all(it));
            if has_code || opened_by.is_some() {
                let path = folder.path.clone();
                places.push((CompleteCopy::Folder { path, opened_by }, is_complete(folder)));
            }
        }
        for (&device, peer) in &sync.peers {
            if let Some(last_seen) = last_report(peer, now)
                && (has_code || opens_all(&device))
            {
                let is_complete = sync.safety.complete_devices.contains(&device);
                places.push((CompleteCopy::Device { device, last_seen }, is_complete));
            }
        }
        Self {
            has_place: !places.is_empty(),
            copy: places.into_iter().find(|(_, is_complete)| *is_complete).map(|(copy, _)| copy),
            drafts: workspace.draft_count(),
            is_code_only_here: sync.safety.keeps_recovery_code,
        }
    }

    /// Returns whether the user is offered the recovery code before a removal: a folder or a device
    /// has a copy that may never open without it.
    pub fn offers_code(&self, synced: &SyncedWorkspace) -> bool {
        let has_copies = !synced.sync.folders.is_empty() || !synced.sync.peers.is_empty();
        self.is_code_only_here && has_copies && !synced.sync.is_example
    }

    /// Names what a removal from this device destroys whatever copies there are: the recovery code
    /// and the drafts. Empty if there are neither.
    pub fn describe_losses(&self, synced: &SyncedWorkspace) -> String {
        let code = self.offers_code(synced).then(|| tr!("safety-remove-code").to_owned());
        let drafts = (self.drafts > 0).then(|| tr!("safety-remove-drafts", n = self.drafts));
        code.into_iter().chain(drafts).collect::<Vec<_>>().join(" ")
    }

    /// Says what remains if the workspace is removed from this device.
    pub fn describe_copy(&self, synced: &SyncedWorkspace) -> String {
        if synced.sync.is_example {
            return tr!("home-lost-example").to_owned();
        }
        let SyncedWorkspace { workspace, sync } = synced;
        let user_of = |device: &DeviceId| {
            workspace.device_of_member(*device).map_or("", |(member, _)| member.name.as_str())
        };
        match &self.copy {
            Some(CompleteCopy::Folder { path, opened_by: None }) => {
                tr!("safety-copy-folder", path = path.display().to_string())
            }
            Some(CompleteCopy::Folder { path, opened_by: Some(device) }) => {
                tr!("safety-copy-shared", path = path.display().to_string(), name = user_of(device))
            }
            Some(CompleteCopy::Device { device, last_seen }) => tr!(
                "safety-copy-device",
                device = workspace.device_of_member(*device).map_or("", |(_, card)| &card.name),
                name = user_of(device),
                day = format_day_of(*last_seen)
            ),
            None if !self.has_place => tr!("safety-copy-none").to_owned(),
            None if let Some(folder) = sync.folders.iter().find(|it| it.problem.is_some()) => {
                tr!("safety-copy-unreachable", path = folder.path.display().to_string())
            }
            None if sync.only_here > 0 => tr!("home-lost-changes", n = sync.only_here),
            None => tr!("safety-copy-behind").to_owned(),
        }
    }
}
