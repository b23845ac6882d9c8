//! Model of an unfolded row on Collect: a member's role and devices, and the changes that they have
//! received.
//!
//! **Invariant:** a member is shown with “has everything” only if one of their devices has reported
//! it. An exchange without errors isn't enough.

use muster_base::{ids::DeviceId, time::Timestamp};
use muster_core::{
    people::{
        marked_devices,
        members::{describe_online, describe_presence},
    },
    setup::silence::peers,
    text::{
        day::format_ago,
        i18n::tr,
        labels::{self, why_unusable},
    },
};
use muster_model::{
    control::{Invite, Member, op::DeviceCard},
    snapshot::Workspace,
};
use muster_report::IssuerCode;
use muster_sync::{
    format::ticket,
    node::state::{PeerDevice, SyncState, SyncedWorkspace},
};
use muster_system::local_time;

use crate::collect::{action::Offer, member_actions::data::MemberAction};

/// Content of an unfolded row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PersonDetails {
    /// Role and presence; for a former member, the day and author of the removal.
    pub summary: String,
    /// Statement about the changes of this device that they have; `None` for the user, guests and
    /// former members.
    pub received: Option<String>,
    pub devices: Vec<DeviceRow>,
    /// Unused invitations for a further device: their state, and the offer to withdraw them.
    pub invitations: Vec<(String, Offer)>,
}

/// A device of a member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceRow {
    pub id: DeviceId,
    /// Name given by its owner.
    pub name: String,
    /// Sync status with this device.
    pub status: String,
    /// Verification words, with which two members can check that they mean the same device.
    pub words: String,
    /// The code for readers of its reports, if it is this device.
    pub issuer: Option<IssuerCode>,
    /// The button that revokes the device.
    pub revoke: Offer,
}

impl PersonDetails {
    /// Collects the details of `member`.
    pub fn new(synced: &SyncedWorkspace, member: &Member, now: Timestamp) -> Self {
        let SyncedWorkspace { workspace, sync } = synced;
        let presence = describe_presence(workspace, sync, member, |at| format_ago(at, now));
        let is_peer = member.removed.is_none() && !member.guest && workspace.me != Some(member.id);
        let is_usable =
            |it: &&Invite| it.member == Some(member.id) && why_unusable(it, now).is_none();
        let describe = |it: &Invite| match it.expires {
            Invite::WHILE_COLLECTING => tr!("collect-invited-plain").to_owned(),
            at => tr!("people-device-invited", day = labels::format_day(local_time::local_day(at))),
        };
        let invitations = workspace
            .invites
            .values()
            .filter(is_usable)
            .map(|it| (describe(it), Offer::for_invitation(workspace, it)))
            .collect();
        Self {
            summary: format!("{} · {presence}", labels::role_of(member)),
            received: (is_peer && member.own_devices().next().is_some())
                .then(|| describe_received(sync, member)),
            devices: member.own_devices().map(|it| device_row(workspace, sync, it, now)).collect(),
            invitations,
        }
    }
}

fn describe_received(sync: &SyncState, member: &Member) -> String {
    if peers(sync, member).any(|it| it.has_everything) {
        return tr!("people-has-everything").to_owned();
    }
    let known = peers(sync, member).filter(|it| it.online || it.last_seen.is_some());
    // They also lack changes that exist only on this device.
    match known.map(|it| it.lacks).min().unwrap_or(0).max(sync.only_here) {
        0 => tr!("people-has-unknown").to_owned(),
        lacks => tr!("people-has-lacks", n = lacks),
    }
}

fn device_row(
    workspace: &Workspace,
    sync: &SyncState,
    card: &DeviceCard,
    now: Timestamp,
) -> DeviceRow {
    let peer = sync.peers.get(&card.device);
    let presence = match peer {
        _ if card.device == workspace.device => tr!("people-device-here").to_owned(),
        Some(PeerDevice { online: true, transport, .. }) => describe_online(*transport),
        Some(PeerDevice { last_seen: Some(at), .. }) => {
            tr!("people-seen", ago = format_ago(*at, now))
        }
        Some(_) | None => tr!("people-never").to_owned(),
    };
    let presence = if peer.is_some_and(|it| it.has_everything) {
        tr!("people-device-has-everything", there = presence)
    } else {
        presence
    };
    let presence = match workspace.marks.get(&card.device).filter(|it| it.other_holder().is_some())
    {
        Some(mark) => format!(
            "{presence} · {}",
            marked_devices::describe_admission(workspace, mark, &|it| labels::plain_name(
                workspace, it
            ))
        ),
        None => presence,
    };
    DeviceRow {
        id: card.device,
        name: card.name.clone(),
        status: presence,
        words: ticket::verification_words(workspace.id, &card.device),
        issuer: (card.device == workspace.device).then(|| IssuerCode::of(card.device)),
        revoke: Offer::for_member(workspace, MemberAction::RevokeDevice(card.device)),
    }
}
