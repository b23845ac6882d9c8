//! The people who have to update Muster before the team can sync again.

use muster_base::{
    ids::{DeviceId, MemberId},
    version::OtherFormat,
};
use muster_model::control::Member;
use muster_sync::{
    node::state::{SyncState, SyncedWorkspace, delivery::is_facilitator},
    transport::{engine::wire::DisconnectReason, folder::FileFlaw},
};

use crate::text::{
    advice::Advice,
    i18n::tr,
    labels,
    versions::{describe_update, with_download_address},
};

/// Returns the age of the format that `device` last wrote, unless it is this program's.
pub fn format_of_device(sync: &SyncState, device: DeviceId) -> Option<OtherFormat> {
    let peer = sync.peers.get(&device)?;
    let mut skipped = sync.folders.iter().flat_map(|it| &it.skipped);
    if skipped.any(|it| it.flaw == FileFlaw::Newer && it.is_from(device)) {
        return Some(OtherFormat::Newer);
    }
    peer.other_format
}

/// Returns the same for the device that `member` used last, so that an abandoned computer is no
/// reason to name them.
pub fn format_of_member(sync: &SyncState, member: &Member) -> Option<OtherFormat> {
    let devices = sync.peers.iter().filter(|(_, it)| it.member == member.id);
    let (device, _) = devices.max_by_key(|(_, it)| (it.online, it.last_seen))?;
    format_of_device(sync, *device)
}

/// Asks the user to update, or names those who have to. A respondent is told only if no facilitator
/// is left to sync with.
pub fn describe_needed_update(synced: &SyncedWorkspace) -> Option<Advice> {
    let SyncedWorkspace { workspace, sync } = synced;
    if let Some(joining) = &sync.joining {
        return Some(match joining.other_format? {
            OtherFormat::Older => describe_likely_update(&[&joining.inviter]),
            OtherFormat::Newer => describe_update(&[&joining.inviter], OtherFormat::Newer),
        });
    }
    let mut colleagues: Vec<&Member> = workspace.members_by_seniority().collect();
    colleagues.retain(|it| it.removed.is_none() && !it.guest && workspace.me != Some(it.id));
    if !workspace.is_facilitating() {
        colleagues.retain(|it| is_facilitator(it));
    }
    let names_with = |format| -> Vec<&str> {
        let found = colleagues.iter().filter(|it| format_of_member(sync, it) == Some(format));
        found.map(|it| it.name.as_str()).collect()
    };
    let newer = names_with(OtherFormat::Newer);
    if !newer.is_empty() {
        return Some(describe_update(&newer, OtherFormat::Newer));
    }
    let older = names_with(OtherFormat::Older);
    let concerns_user = workspace.is_facilitating() || older.len() == colleagues.len();
    if older.is_empty() || !concerns_user {
        return None;
    }
    let is_certain = colleagues.iter().all(|member| {
        let mut devices = sync.peers.values().filter(|it| it.member == member.id);
        format_of_member(sync, member).is_none()
            || devices.any(|it| it.last_disconnect == Some(DisconnectReason::Outdated))
    });
    Some(if is_certain {
        describe_update(&older, OtherFormat::Older)
    } else {
        describe_likely_update(&older)
    })
}

/// Returns the colleagues who last used an older format.
pub fn members_to_update(synced: &SyncedWorkspace) -> Vec<MemberId> {
    let SyncedWorkspace { workspace, sync } = synced;
    let colleagues =
        workspace.members.values().filter(|it| it.removed.is_none() && workspace.me != Some(it.id));
    colleagues
        .filter(|it| format_of_member(sync, it) == Some(OtherFormat::Older))
        .map(|it| it.id)
        .collect()
}

/// Names the devices that were last seen with an older format, before a step that they would miss:
/// the end of collecting, a signature or a removal.
pub fn describe_older_devices(synced: &SyncedWorkspace) -> Option<Advice> {
    let SyncedWorkspace { workspace, sync } = synced;
    let mut names = Vec::new();
    for member in workspace.members.values().filter(|it| it.removed.is_none()) {
        let older = member
            .own_devices()
            .filter(|it| format_of_device(sync, it.device) == Some(OtherFormat::Older));
        names.extend(
            older.map(|it| tr!("versions-device-of", name = &member.name, device = &it.name)),
        );
    }
    let headline = tr!("versions-older-devices", names = labels::join_names(&names));
    (!names.is_empty()).then(|| Advice::new(headline, tr!("versions-older-devices-means")))
}

/// Names people who had an older Muster at the last contact, and may have updated since.
fn describe_likely_update(names: &[&str]) -> Advice {
    let headline =
        tr!("versions-they-may-update", names = labels::join_names(names), n = names.len());
    Advice::new(headline, with_download_address(tr!("versions-they-may-update-means")))
}
