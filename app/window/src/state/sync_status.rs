//! Sync status of a workspace. It is based on reports of peers, not on the absence of errors.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{ids::MemberId, time::Timestamp, workspace::Workspace};
use muster_sync::folder::FolderNotice;
use muster_sync::node::{
    command::{NetworkMode, RelayStatus},
    state::{FolderStatus, PeerDevice, SyncState},
};
use muster_system::local_time;
use muster_view::text::{
    folder,
    i18n::{self, tr},
    screen::Screen,
    silence::{Silence, format_day_of},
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
    /// The page with the remedy, if that isn't Sync and backup.
    pub settled_on: Option<Screen>,
}

impl StatusEntry {
    /// Creates a statement without an explanation.
    pub fn new(urgency: Urgency, text: impl Into<String>) -> Self {
        Self { urgency, text: text.into(), detail: String::new(), settled_on: None }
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

/// Says whether changes are saved here, which people have them, and how many are still to be sent. `saving` is the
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
    // Nothing is known of other devices yet. The end of answering says where the answers are.
    if workspace.is_provisional {
        return parts;
    }
    let shared = folder::shared_folder(sync);
    let silence = Silence { workspace, sync, now };
    let doubts = describe_doubts(silence);
    // “Up to date” and “has everything” would reassure the user about news that may not be arriving.
    let has_doubts = !doubts.is_empty();
    let folder_entry = shared.map(|it| describe_folder(it, silence));
    parts.extend(folder_entry.filter(|it| !has_doubts || it.urgency != Urgency::Settled));
    parts.extend(doubts);
    if sync.folders.iter().any(|it| matches!(it.notice, Some(FolderNotice::Emptied { .. }))) {
        parts.push(StatusEntry::new(Urgency::Risk, tr!("state-backup-emptied")));
    }
    let others = other_people(workspace, sync);
    let up_to_date = if has_doubts { None } else { describe_up_to_date(&others) };
    if others.is_empty() {
        let devices =
            if sync.peers.is_empty() { tr!("state-nobody-else") } else { tr!("state-own-devices") };
        parts.push(settled(devices));
        return parts;
    }
    if shared.is_some_and(|it| it.problem.is_none()) {
        // The folder carries the changes, whether other devices are connected or not.
        parts.extend(up_to_date.as_deref().map(settled));
        return parts;
    }
    if sync.mode == NetworkMode::Off {
        parts.push(settled(tr!("state-network-off")));
    } else if others.values().all(|it| !it.online) {
        parts.push(settled(tr!("state-nobody-connected")));
    }
    parts.extend(up_to_date.as_deref().map(settled));
    if sync.only_here > 0 {
        let text = if sync.has_automatic_way() {
            tr!("state-go-out-later", n = sync.only_here)
        } else {
            tr!("state-only-here", n = sync.only_here)
        };
        parts.push(StatusEntry::new(Urgency::Pending, text));
    }
    if others.values().any(|it| it.online) || sync.only_here == 0 {
        let seen = others.values().filter(|it| it.online || seen_today(it.last_seen, now)).count();
        parts.push(settled(&tr!("state-seen-today", seen = seen, of = others.len())));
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
    let (urgency, state) = if !status.is_current {
        (Urgency::Pending, tr!("state-folder-behind").to_owned())
    } else if let Some(since) = silence.folder_silent_since(status) {
        (Urgency::Settled, tr!("folder-silent", day = format_day_of(since)))
    } else {
        (Urgency::Settled, tr!("state-folder-current").to_owned())
    };
    match status.skipped.iter().filter(|it| it.is_overdue(silence.now)).count() {
        0 => StatusEntry::new(urgency, state),
        n => StatusEntry::new(Urgency::Risk, tr!("state-folder-skipped", state = state, n = n)),
    }
}

/// Sync status of another member, combined over all their devices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OtherPerson {
    pub name: String,
    /// Whether any device is connected.
    pub online: bool,
    /// Last connection of any of their devices.
    pub last_seen: Option<Timestamp>,
    /// Whether any of their devices has reported having all of this device's changes.
    pub has_everything: bool,
}

/// Returns the status of every other member, over all their devices. Guests and removed members have none to sync with.
pub fn other_people(workspace: &Workspace, sync: &SyncState) -> BTreeMap<MemberId, OtherPerson> {
    let members = workspace.members.values().filter(|it| Some(it.id) != workspace.me);
    members
        .filter(|it| !it.guest && it.removed.is_none())
        .map(|member| {
            let devices: BTreeSet<_> = member.devices.iter().map(|it| it.device).collect();
            let all = sync.peers.iter();
            let own = all.filter(|(id, it)| it.member == member.id || devices.contains(id));
            let peers: Vec<&PeerDevice> = own.map(|(_, it)| it).collect();
            let other = OtherPerson {
                name: member.name.clone(),
                online: peers.iter().any(|it| it.online),
                last_seen: peers.iter().filter_map(|it| it.last_seen).max(),
                has_everything: peers.iter().any(|it| it.has_everything),
            };
            (member.id, other)
        })
        .collect()
}

/// Names the people who have every change, if there are any.
fn describe_up_to_date(others: &BTreeMap<MemberId, OtherPerson>) -> Option<String> {
    let names: Vec<&str> =
        others.values().filter(|it| it.has_everything).map(|it| it.name.as_str()).collect();
    match names.as_slice() {
        [] => None,
        all if all.len() == others.len() && all.len() > 1 => {
            Some(tr!("state-everybody-has").to_owned())
        }
        [one] => Some(tr!("state-one-has", name = *one)),
        [one, two] => Some(tr!("state-two-have", one = *one, two = *two)),
        [one, rest @ ..] => Some(tr!("state-some-have", name = *one, n = rest.len())),
    }
}

fn seen_today(last_seen: Option<Timestamp>, now: Timestamp) -> bool {
    last_seen.is_some_and(|it| local_time::local_day(it) == local_time::local_day(now))
}

/// Returns the time since `then` in words. `then` is the clock of the author's device, which may be wrong.
pub fn format_ago(then: Timestamp, now: Timestamp) -> String {
    let minutes = now.0.saturating_sub(then.0) / 60_000;
    match minutes {
        0 => tr!("state-just-now").to_owned(),
        1..60 => tr!("state-minutes-ago", n = minutes),
        60..1440 => tr!("state-hours-ago", n = minutes / 60),
        1440..43_200 => tr!("state-days-ago", n = minutes / 1440),
        _ => tr!("state-on-day", day = i18n::format_day(&local_time::local_day(then).to_string())),
    }
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use muster_model::{
        control::op::{AuthoredOperation, Role},
        ids::{DeviceId, EnvelopeId, WorkspaceId},
        workspace::Member,
    };

    use super::*;

    const NOW: Timestamp = Timestamp(1_795_251_600_000);

    fn workspace(names: &[&str]) -> Workspace {
        let members = (0_u8..).zip(names).map(|(at, name)| {
            let id = MemberId::of_first_device(DeviceId::from_bytes([at; 32]));
            let member = Member {
                id,
                name: (*name).to_owned(),
                role: Role::Respondent,
                devices: Vec::new(),
                guest: false,
                joined: NOW,
                demoted: None,
                seniority: usize::from(at),
                removed: None,
                is_erased: false,
            };
            (id, member)
        });
        Workspace {
            id: WorkspaceId::from_bytes([1; 32]),
            name: "Northwind".to_owned(),
            me: Some(MemberId::of_first_device(DeviceId::from_bytes([0; 32]))),
            device: DeviceId::from_bytes([0; 32]),
            members: members.collect(),
            invites: BTreeMap::new(),
            requests: BTreeMap::new(),
            frameworks: BTreeMap::new(),
            assessments: BTreeMap::new(),
            erased_reviews: [].into(),
            settings: BTreeMap::new(),
            plans: BTreeMap::new(),
            reviews: BTreeMap::new(),
            removed_reviews: BTreeMap::new(),
            own_sealed_answers: BTreeMap::new(),
            marks: BTreeMap::new(),
            waiting_recoveries: Vec::new(),
            names_over_time: BTreeMap::new(),
            compatibility: muster_model::version::Compatibility::default(),
            answers_only_on_old_device: BTreeMap::new(),
            sign_offs: BTreeMap::new(),
            events: Vec::new(),
            warnings: Vec::new(),
            expired: Vec::new(),
            device_exit: None,
            is_provisional: false,
        }
    }

    /// Compares the status line. `peers` has one letter for each of `names` after the first, which is the user: `e` has
    /// everything, `o` is online, `y` was seen yesterday, `-` was never seen.
    fn check(names: &[&str], peers: &str, mode: NetworkMode, only_here: usize, expected: &Expect) {
        let workspace = workspace(names);
        let mut sync = SyncState { mode, only_here, ..SyncState::default() };
        for (at, letter) in (1_u8..).zip(peers.chars()) {
            let device = DeviceId::from_bytes([at; 32]);
            let peer = PeerDevice {
                has_current_key: true,
                member: MemberId::of_first_device(device),
                online: letter == 'o' || letter == 'e',
                last_seen: (letter == 'y').then_some(Timestamp(NOW.0 - 30 * 3_600_000)),
                has_everything: letter == 'e',
                lacks: 0,
                transport: None,
                last_disconnect: None,
            };
            sync.peers.insert(device, peer);
        }
        expected.assert_eq(&status_line(&workspace, &sync, 0, NOW));
    }

    #[test]
    fn a_sole_member_is_not_told_that_the_network_is_off() {
        check(&["Me"], "", NetworkMode::Off, 9, &expect!["Saved here · no other devices yet"]);
    }

    #[test]
    fn guests_and_removed_members_are_not_counted() {
        let mut workspace = workspace(&["Me", "Mara", "Guest", "Removed"]);
        for member in workspace.members.values_mut() {
            let removal =
                AuthoredOperation { op: EnvelopeId::from_bytes([9; 32]), by: member.id, at: NOW };
            member.guest = member.name == "Guest";
            member.removed = (member.name == "Removed").then_some(removal);
        }
        let others = other_people(&workspace, &SyncState::default());
        let names: Vec<&str> = others.values().map(|it| it.name.as_str()).collect();
        assert_eq!(names, ["Mara"]);
    }

    #[test]
    fn the_line_names_who_has_everything() {
        let names = ["Me", "Mara", "Jonas", "Li"];
        check(
            &names,
            "ey-",
            NetworkMode::Lan,
            0,
            &expect!["Saved here · Mara has everything · 1 of 3 others seen today"],
        );
        check(
            &names,
            "eee",
            NetworkMode::Lan,
            0,
            &expect!["Saved here · everybody has everything · 3 of 3 others seen today"],
        );
    }

    #[test]
    fn the_line_promises_to_send_changes_only_if_there_is_a_way() {
        let names = ["Me", "Mara", "Jonas"];
        check(
            &names,
            "y-",
            NetworkMode::Off,
            12,
            &expect!["Saved here · network off · 12 changes only here"],
        );
        check(
            &names,
            "y-",
            NetworkMode::Lan,
            1,
            &expect!["Saved here · nobody connected · 1 change will be sent later"],
        );
    }

    #[test]
    fn a_connected_peer_is_not_up_to_date_until_it_reports_so() {
        check(
            &["Me", "Mara"],
            "o",
            NetworkMode::Lan,
            0,
            &expect!["Saved here · 1 of 1 other seen today"],
        );
    }
}
