//! The members' devices, and whether they agree with this one.
//!
//! **Invariant:** another device counts only by its own report. It has the same result only if its
//! latest receipt names the fingerprint that this device shows now.

use muster_base::{
    ids::{DeviceId, MemberId},
    time::Timestamp,
    version::OtherFormat,
};
use muster_model::{
    control::Member,
    snapshot::{Phase, Review},
};
use muster_sync::{node::state::SyncedWorkspace, transport::net::Transport};
use serde::Serialize;

use crate::{
    setup::{
        folder,
        silence::{Silence, peers},
        updates,
    },
    text::{day::format_day_of, i18n::tr},
};

/// The devices of all current members, compared with this one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DeviceAgreement {
    /// The fingerprint that is compared. There is none while answers are secret; the changes are
    /// compared instead.
    pub fingerprint: Option<String>,
    /// This device, then the others in the order in which their members joined.
    pub devices: Vec<ComparedDevice>,
    /// Time of the last contact, if it is too long ago for any other device to count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_synced: Option<Timestamp>,
}

/// A member's device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ComparedDevice {
    pub id: DeviceId,
    pub member: MemberId,
    pub name: String,
    pub route: DeviceRoute,
    /// Time of its last report; null for this device and for connected ones.
    pub last_seen: Option<Timestamp>,
    /// Whether it has the same result or, without a fingerprint, all known changes and the
    /// attachments that it can open.
    pub agrees: bool,
    #[serde(skip)]
    lacks_files: bool,
    /// Set if one of the two devices has to be updated before they can sync.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_format: Option<OtherFormat>,
}

impl ComparedDevice {
    /// Names the route, or the reason why there is none.
    pub fn describe_route(&self) -> &'static str {
        match self.other_format {
            Some(OtherFormat::Older) => tr!("versions-device-older"),
            Some(OtherFormat::Newer) => tr!("versions-device-newer"),
            None => self.route.label(),
        }
    }
}

/// The way in which this device reaches another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DeviceRoute {
    ThisDevice,
    Direct,
    Relay,
    Folder,
    NotConnected,
}

impl DeviceRoute {
    /// Returns its name.
    pub fn label(self) -> &'static str {
        match self {
            Self::ThisDevice => tr!("state-route-here"),
            Self::Direct => tr!("state-route-direct"),
            Self::Relay => tr!("state-route-relay"),
            Self::Folder => tr!("state-route-folder"),
            Self::NotConnected => tr!("state-route-none"),
        }
    }

    fn to(synced: &SyncedWorkspace, device: DeviceId) -> Self {
        let is_in_folder = synced.sync.folders.iter().any(|it| it.devices.contains(&device));
        match synced.sync.peers.get(&device) {
            _ if device == synced.workspace.device => Self::ThisDevice,
            Some(peer) if peer.transport == Some(Transport::Relay) => Self::Relay,
            Some(peer) if peer.online => Self::Direct,
            Some(_) if is_in_folder => Self::Folder,
            Some(_) | None => Self::NotConnected,
        }
    }
}

impl DeviceAgreement {
    /// Compares the devices on `review`. `None` if there is no other device, or this one isn't a
    /// member's.
    pub fn new(synced: &SyncedWorkspace, review: Option<&Review>, now: Timestamp) -> Option<Self> {
        let SyncedWorkspace { workspace, sync } = synced;
        let is_removed = workspace.device_exit.is_some() || synced.removal_reporter().is_some();
        if is_removed || workspace.is_provisional || workspace.me.is_none() {
            return None;
        }
        // Other devices haven't computed a review that is unread there, so only their envelopes can
        // be compared.
        let recent = review.filter(|it| !workspace.may_be_unread(it));
        let result = recent.and_then(|it| Some((it.id, it.shared_fingerprint()?)));
        // Every version shows a finished result as it was signed.
        let is_finished =
            result.is_some() && recent.is_some_and(|it| it.phase() == Phase::Finished);
        let is_behind = sync.peers.values().any(|it| it.has_more);
        let silence = Silence { workspace, sync, now };
        let last_synced = silence.out_of_touch_since();
        let mut devices = Vec::new();
        for member in
            workspace.members_by_seniority().filter(|it| it.removed.is_none() && !it.guest)
        {
            // Their last report proves little if newer ones may not be arriving.
            let is_in_doubt = last_synced.is_some()
                || folder::may_miss_news(sync)
                || workspace
                    .reviews
                    .values()
                    .any(|it| silence.member_silent_since(it, member).is_some());
            for card in member.own_devices() {
                let peer = sync.peers.get(&card.device);
                let other_format = updates::format_of_device(sync, card.device);
                let lacks_files = result.is_none() && sync.lacking_files.contains(&card.device);
                let agrees = match (peer, result) {
                    _ if lacks_files => false,
                    _ if other_format.is_some() && !is_finished => false,
                    (None, _) => {
                        card.device == workspace.device && (result.is_some() || !is_behind)
                    }
                    (Some(peer), _) if is_in_doubt && !peer.online => false,
                    (Some(peer), Some((review, own))) => {
                        peer.fingerprints.get(&review).is_some_and(|it| it == own)
                    }
                    (Some(peer), None) => peer.has_everything && (peer.has_more || !is_behind),
                };
                devices.push(ComparedDevice {
                    id: card.device,
                    member: member.id,
                    name: card.name.clone(),
                    route: DeviceRoute::to(synced, card.device),
                    last_seen: peer.filter(|it| !it.online).and_then(|it| it.last_seen),
                    agrees,
                    lacks_files,
                    other_format,
                });
            }
        }
        devices.sort_by_key(|it| it.route != DeviceRoute::ThisDevice);
        let fingerprint = result.map(|(_, it)| it.to_owned());
        (devices.len() > 1).then_some(Self { fingerprint, devices, last_synced })
    }

    /// Returns whether all devices agree.
    pub fn is_complete(&self) -> bool {
        self.devices.iter().all(|it| it.agrees)
    }

    /// Returns the status line: `Same result on 4 of 4 devices`, or the day of the last contact.
    pub fn headline(&self) -> String {
        let n = self.devices.iter().filter(|it| it.agrees).count();
        let of = self.devices.len();
        if let Some(time) = self.last_synced {
            tr!("state-last-synced", day = format_day_of(time))
        } else if self.fingerprint.is_some() {
            tr!("state-same-result", n = n, of = of)
        } else {
            tr!("state-up-to-date", n = n, of = of)
        }
    }

    /// Says in a few words whether `device` agrees.
    pub fn describe(&self, device: &ComparedDevice) -> &'static str {
        match (device.agrees, &self.fingerprint) {
            (true, Some(_)) => tr!("state-device-same"),
            (true, None) => tr!("state-device-current"),
            // Another device may have fetched them since its last report.
            (false, _) if device.lacks_files && device.route == DeviceRoute::ThisDevice => {
                tr!("state-device-lacks-files")
            }
            (false, _) => tr!("state-device-unconfirmed"),
        }
    }
}

/// Returns whether a device of `member` is connected to this one. The user is online while their
/// network runs.
pub fn is_online(synced: &SyncedWorkspace, member: &Member) -> bool {
    if synced.workspace.me == Some(member.id) {
        synced.sync.address.is_some()
    } else {
        peers(&synced.sync, member).any(|it| it.online)
    }
}
