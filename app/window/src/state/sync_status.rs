//! Sync status of a workspace. It is based on reports of peers, not on the absence of errors.

use std::collections::BTreeMap;

use muster_base::time::Timestamp;
use muster_core::{
    navigation::screen::Screen,
    setup::{folder, silence::Silence},
    text::{day::format_day_of, i18n::tr},
};
use muster_model::snapshot::Workspace;
use muster_sync::{
    format::address::NetworkMode,
    node::state::{FolderStatus, SyncState},
    transport::{folder::FolderNotice, net::RelayStatus},
};

/// Rank of a statement in the status. The sidebar shows only the one that comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Urgency {
    /// Work that the user began and waits for.
    Working,
    /// Something has stopped working.
    Failure,
    /// Work could be lost or disclosed unless the user acts.
    Risk,
    /// Changes haven't reached their destination yet.
    Pending,
    /// A backup holds everything.
    Protected,
    /// A weakness that the user may have chosen.
    Hint,
    /// Nothing is left to do.
    Settled,
}

/// One statement in the status.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusEntry {
    pub urgency: Urgency,
    /// The statement in a few words.
    pub text: String,
    /// A sentence that explains it; may be empty.
    pub detail: String,
    /// Set unless Sync and backup has the remedy anyway.
    pub remedy: Option<Remedy>,
}

/// The place at which the user settles a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    Page(Screen),
    Passphrase,
}

impl StatusEntry {
    /// Returns whether the statement reports something unusual.
    pub fn needs_attention(&self) -> bool {
        self.urgency <= Urgency::Risk || self.urgency == Urgency::Pending && !self.detail.is_empty()
    }

    /// Creates a statement without an explanation.
    pub fn new(urgency: Urgency, text: impl Into<String>) -> Self {
        Self { urgency, text: text.into(), detail: String::new(), remedy: None }
    }
}

/// Returns all [`statements`] in one line.
pub fn status_line(
    workspace: &Workspace,
    sync: &SyncState,
    saving: usize,
    now: Timestamp,
) -> String {
    let texts = statements(workspace, sync, saving, now).into_iter().map(|it| it.text);
    texts.collect::<Vec<_>>().join(" · ")
}

/// Says whether changes are saved here, and how many are still to be sent. `saving` is the
/// number of changes that are not on disk yet.
pub fn statements(
    workspace: &Workspace,
    sync: &SyncState,
    saving: usize,
    now: Timestamp,
) -> Vec<StatusEntry> {
    let settled = |text: &str| StatusEntry::new(Urgency::Settled, text);
    let mut parts = vec![match &sync.read_only {
        Some(reason) => StatusEntry::new(Urgency::Failure, tr!("state-read-only", why = reason)),
        None if saving > 0 => StatusEntry::new(Urgency::Pending, tr!("state-saving")),
        None => settled(tr!("state-saved")),
    }];
    if sync.is_catching_up() {
        parts.push(StatusEntry::new(Urgency::Working, tr!("state-receiving", n = sync.incoming)));
    }
    // Nothing is known of other devices yet. The end of answering says where the answers are.
    if workspace.is_provisional {
        return parts;
    }
    let shared = folder::shared_folder(sync);
    let silence = Silence { workspace, sync, now };
    let doubts = describe_doubts(silence);
    // “Up to date” would reassure the user about news that may not be arriving.
    let has_doubts = !doubts.is_empty();
    let folder_entry = shared.map(|it| describe_folder(it, silence));
    parts.extend(folder_entry.filter(|it| !has_doubts || it.urgency != Urgency::Settled));
    parts.extend(doubts);
    if sync.folders.iter().any(|it| matches!(it.notice, Some(FolderNotice::Emptied { .. }))) {
        parts.push(StatusEntry::new(Urgency::Risk, tr!("state-backup-emptied")));
    }
    // A folder that works has its own statement about unsent changes.
    if sync.peers.is_empty() || shared.is_some_and(|it| it.problem.is_none()) {
        return parts;
    }
    if sync.only_here > 0 {
        let text = if sync.has_automatic_way() {
            tr!("state-go-out-later", n = sync.only_here)
        } else {
            tr!("state-only-here", n = sync.only_here)
        };
        parts.push(StatusEntry::new(Urgency::Pending, text));
    }
    parts
}

/// Returns the reason why other devices can't connect to this one, if there is one.
pub fn why_unreachable(sync: &SyncState) -> Option<&'static str> {
    match sync.mode {
        NetworkMode::Off => Some(tr!("people-unreachable-off")),
        NetworkMode::Loopback => Some(tr!("people-unreachable-loopback")),
        NetworkMode::Relay | NetworkMode::Public if sync.relay_status == RelayStatus::Connected => {
            None
        }
        NetworkMode::Relay | NetworkMode::Public if sync.relay_status != RelayStatus::Unused => {
            Some(tr!("people-unreachable-relay"))
        }
        NetworkMode::Lan | NetworkMode::Relay | NetworkMode::Public => {
            let sockets = sync.address.as_ref().map(|it| it.sockets.as_slice())?;
            let is_local_only = sockets.iter().all(|it| it.ip().is_loopback());
            is_local_only.then_some(tr!("people-unreachable-none"))
        }
    }
}

/// Returns the signs that changes don't reach colleagues, or don't come from them.
fn describe_doubts(silence: Silence<'_>) -> Vec<StatusEntry> {
    let mut entries = Vec::new();
    if folder::has_moved(silence.sync) {
        entries.push(StatusEntry::new(Urgency::Failure, tr!("state-folder-moved")));
    }
    let reviews = silence.workspace.reviews.values();
    if reviews.clone().any(|it| silence.uncollected_since(it).is_some()) {
        entries.push(StatusEntry::new(Urgency::Risk, tr!("state-uncollected")));
    }
    let silent: BTreeMap<_, _> = reviews.flat_map(|it| silence.silent_members(it)).collect();
    if !silent.is_empty() {
        entries.push(StatusEntry::new(Urgency::Pending, tr!("state-silent", n = silent.len())));
    }
    entries
}

/// Says whether the shared folder works and has the changes of this device.
fn describe_folder(status: &FolderStatus, silence: Silence<'_>) -> StatusEntry {
    if status.problem.is_some() {
        return StatusEntry::new(Urgency::Failure, tr!("state-folder-problem"));
    }
    if let Some(advice) = folder::on_missing_downloads(status) {
        let entry = StatusEntry::new(Urgency::Failure, advice.headline);
        return StatusEntry { detail: advice.remedy, ..entry };
    }
    let (urgency, state) = if !status.is_current {
        (Urgency::Pending, tr!("state-folder-behind").to_owned())
    } else if let Some(since) = silence.folder_silent_since(status) {
        (Urgency::Settled, tr!("folder-silent", day = format_day_of(since)))
    } else {
        (Urgency::Settled, tr!("state-folder-current").to_owned())
    };
    let skipped = folder::skipped_files(silence.workspace, status);
    match skipped.iter().filter(|it| it.is_overdue(silence.now)).count() {
        0 => StatusEntry::new(urgency, state),
        n => StatusEntry::new(Urgency::Risk, tr!("state-folder-skipped", state = state, n = n)),
    }
}
