//! Sentences about shared folders and backups.

use std::path::Path;

use muster_base::time::Timestamp;
use muster_model::{control::Member, snapshot::Workspace};
use muster_sync::{
    node::state::{FolderStatus, SyncState},
    transport::folder::{FileFlaw, FolderKind, FolderNotice, PendingErasure, SkippedFile},
};

use super::silence::Silence;
use crate::text::{advice::Advice, day::format_day_of, i18n::tr, labels};

/// Returns the last part of `path`, by which colleagues know a folder.
pub fn name(path: &Path) -> String {
    path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned()
}

/// Returns the shared folder that invitations name.
pub fn shared_folder(sync: &SyncState) -> Option<&FolderStatus> {
    sync.folders.iter().find(|it| it.kind == FolderKind::Shared)
}

/// Says whether a folder without a problem is up to date, and who else uses it. `format_time`
/// formats the time of the last write.
pub fn describe_state(
    silence: Silence<'_>,
    status: &FolderStatus,
    format_time: impl Fn(Timestamp) -> String,
) -> String {
    let workspace = silence.workspace;
    let silent_since = silence.folder_silent_since(status);
    let state = if let Some(Advice { headline, remedy }) = on_missing_downloads(status) {
        &format!("{headline}. {remedy}")
    } else if !status.is_current {
        tr!("folder-behind")
    } else if silent_since.is_some() || status.notice.is_some() {
        tr!("folder-has-changes")
    } else {
        tr!("folder-current")
    };
    let mut parts = vec![state.to_owned()];
    parts.extend(status.written.map(|it| tr!("folder-written", when = format_time(it))));
    if status.kind == FolderKind::Shared {
        let users = workspace.members.values().filter(|it| uses_folder(it, status));
        let names: Vec<&str> = users.map(|it| it.name.as_str()).collect();
        parts.push(if names.is_empty() {
            tr!("folder-unused").to_owned()
        } else {
            tr!("folder-used-by", names = labels::join_names(&names))
        });
        parts.extend(silent_since.map(|it| tr!("folder-silent", day = format_day_of(it))));
    }
    parts.join(" · ")
}

/// Says that files which this device needs are only in the cloud, if so. Muster can't make the
/// cloud service fetch them.
pub fn on_missing_downloads(status: &FolderStatus) -> Option<Advice> {
    let n = status.skipped.iter().filter(|it| it.flaw == FileFlaw::NotDownloaded).count();
    (n > 0).then(|| {
        Advice::new(tr!("folder-not-downloaded", n = n), tr!("folder-not-downloaded-remedy"))
    })
}

/// Returns whether news may not arrive through a shared folder that can be read: it has moved, or
/// isn't downloaded.
pub fn may_miss_news(sync: &SyncState) -> bool {
    has_moved(sync) || shared_folder(sync).and_then(on_missing_downloads).is_some()
}

/// Returns whether a facilitator has left one of the user's shared folders for another one.
pub fn has_moved(sync: &SyncState) -> bool {
    sync.folders.iter().any(|it| matches!(it.notice, Some(FolderNotice::Moved { .. })))
}

/// Explains the notice of a folder, if it has one.
pub fn on_notice(workspace: &Workspace, status: &FolderStatus) -> Option<Advice> {
    Some(match status.notice.as_ref()? {
        FolderNotice::Moved { by, to } => {
            let mut members = workspace.members.values();
            let mover = members.find(|member| member.own_devices().any(|it| it.device == *by))?;
            let old = name(&status.path);
            let headline = if old == *to {
                tr!("folder-moved-same-name", name = &mover.name, old = old)
            } else {
                tr!("folder-moved", name = &mover.name, old = old, new = to)
            };
            Advice::new(headline, tr!("folder-moved-remedy"))
        }
        FolderNotice::Emptied { found } => Advice::new(
            tr!(
                "folder-emptied",
                path = status.path.display().to_string(),
                day = format_day_of(*found)
            ),
            if status.is_current {
                tr!("folder-emptied-rewritten")
            } else {
                tr!("folder-emptied-remedy")
            },
        ),
    })
}

fn uses_folder(member: &Member, status: &FolderStatus) -> bool {
    member.devices.iter().any(|it| status.devices.contains(&it.device))
}

/// Returns a sentence that names the members not yet seen in a shared folder, and a message that
/// tells them how. `None` if there are no such members.
pub fn describe_missing_users(workspace: &Workspace, status: &FolderStatus) -> Option<[String; 2]> {
    // A device that is still joining can't read who uses the folder.
    if workspace.is_provisional {
        return None;
    }
    let others = workspace.members.values().filter(|it| Some(it.id) != workspace.me);
    let names: Vec<&str> = others
        .filter(|it| it.removed.is_none() && it.own_devices().next().is_some())
        .filter(|it| !uses_folder(it, status))
        .map(|it| it.name.as_str())
        .collect();
    (status.kind == FolderKind::Shared && status.notice.is_none() && !names.is_empty()).then(|| {
        let message = tr!(
            "folder-how-to-add",
            workspace = &workspace.name,
            name = name(&status.path),
            page = tr!("command-page-exchange"),
            button = tr!("people-folder-choose-shared")
        );
        [tr!("folder-not-used-by", names = labels::join_names(&names)), message]
    })
}

/// Asks the user to lock `removed`, a member or a device, out of the shared folder; `None` without
/// one.
pub fn advise_withdrawing_access(sync: &SyncState, removed: &str) -> Option<String> {
    Some(tr!("folder-withdraw-access", removed = removed, name = name(&shared_folder(sync)?.path)))
}

/// Names the devices that may still write under a key that a removed member has.
pub fn unconfirmed_key(workspace: &Workspace, sync: &SyncState) -> Option<String> {
    let unconfirmed = sync.peers.iter().filter(|(_, it)| !it.has_current_key);
    let devices: Vec<String> =
        unconfirmed.map(|(device, _)| labels::device_name(workspace, Some(*device))).collect();
    (!devices.is_empty()).then(|| tr!("folder-key-unconfirmed", devices = devices.join(", ")))
}

/// Says whose erasure waits in the user's backup, as a sentence.
pub fn describe_pending_erasure(workspace: &Workspace, pending: &PendingErasure) -> String {
    tr!("notes-backup-pending", who = labels::member_name(workspace, pending.by))
}

/// Says which copies of a folder an erasure doesn't reach; `None` without a folder.
pub fn describe_erasure_limits(sync: &SyncState) -> Option<&'static str> {
    (!sync.folders.is_empty()).then(|| tr!("folder-erasure-limits"))
}

/// Returns the skipped files to tell the user about.
///
/// These exclude the locked files of former devices, whose key never comes. An owner who leaves
/// writes the last file only for the devices of that time, which then write its content again.
pub fn skipped_files<'a>(workspace: &Workspace, status: &'a FolderStatus) -> Vec<&'a SkippedFile> {
    let is_from_former = |file: &SkippedFile| {
        let mut devices = workspace.events.iter().map(|it| it.device);
        devices.any(|it| file.is_from(it) && workspace.device_of_member(it).is_none())
    };
    status.skipped.iter().filter(|it| it.flaw != FileFlaw::NoKey || !is_from_former(it)).collect()
}

/// Names a skipped file and says why it is skipped, without a full stop.
pub fn describe_skipped(file: &SkippedFile) -> String {
    let why = match file.flaw {
        FileFlaw::Empty => tr!("folder-file-empty"),
        FileFlaw::Damaged => tr!("folder-file-damaged"),
        FileFlaw::Foreign => tr!("folder-file-foreign"),
        FileFlaw::TooLarge => tr!("folder-file-too-large"),
        FileFlaw::NotAFile => tr!("folder-file-not-a-file"),
        FileFlaw::Newer => tr!("folder-file-newer"),
        FileFlaw::NoKey => tr!("folder-file-no-key"),
        FileFlaw::Unreadable => tr!("folder-file-unreadable"),
        FileFlaw::TooSlow => tr!("folder-file-too-slow"),
        FileFlaw::NotDownloaded => tr!("folder-file-not-downloaded"),
    };
    // Anybody with access to the folder can choose the name.
    tr!("folder-file-skipped", file = file.path.replace(char::is_control, "?"), why = why)
}
