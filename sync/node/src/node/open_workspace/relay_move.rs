//! This device's part in the team's move to another relay, and the devices that haven't followed.
//!
//! During a move, a device dials through the old relay too, if its user has agreed to that one.
//! Facilitators also stay reachable there, because offline devices and open invitations will look
//! for them there.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, EnvelopeId};
use muster_model::control::op::SyncSwitch;

use super::OpenWorkspace;
use crate::{
    format::{
        direct_sync::{DirectSync, RelayMove},
        index::DevicePrefix,
    },
    node::{clock, command::CommandError},
    transport::net::{self, OldRelays},
};

/// The team's move. It is needed at every tick, and reading it takes the whole control history.
#[derive(Debug, Default)]
pub(super) struct KnownMove {
    /// The heads of the control history that it was read from.
    heads: BTreeSet<EnvelopeId>,
    pub(super) latest: Option<RelayMove>,
}

impl OpenWorkspace {
    pub(super) fn read_relay_move(&mut self) {
        let heads = self.replica.control_heads();
        if *heads != self.relay_move.heads {
            self.relay_move = KnownMove { heads: heads.clone(), latest: self.replica.relay_move() };
        }
    }

    /// Returns the old relays that this device uses beside its own.
    pub(super) fn old_relays(&self) -> OldRelays {
        let Some(relay_move) = &self.relay_move.latest else { return OldRelays::default() };
        let relays = self.settings.agreed_among(relay_move.old_relays(clock::now()));
        let stays_reachable = !relays.is_empty() && self.workspace.is_facilitating();
        OldRelays { relays, stays_reachable }
    }

    /// Makes all devices stop using the old relays, which only an owner can do.
    pub(in crate::node) async fn end_relay_move(&mut self) -> Result<(), CommandError> {
        let is_under_way = |it: RelayMove| !it.old_relays(clock::now()).is_empty();
        if let Some(direct) = self.replica.direct_sync()
            && self.replica.relay_move().is_some_and(is_under_way)
        {
            self.set_switch(SyncSwitch::Direct((&direct).into()))?;
            self.process_changes();
        }
        self.follow_direct_switch().await
    }

    /// Returns whether the last known address of `endpoint` names the team's relay; `None` if it
    /// names no relay.
    pub(super) fn is_at_team_relay(&self, endpoint: &[u8; 32]) -> Option<bool> {
        let url = self.addresses.get(endpoint)?.relay.as_ref()?;
        Some(match self.replica.direct_sync() {
            Some(DirectSync::PublicRelays) => net::public_relays().contains(url),
            Some(DirectSync::OwnRelay(relay)) => relay.url == *url,
            Some(DirectSync::LocalNetwork | DirectSync::Off) | None => false,
        })
    }

    fn has_envelope(&self, device: DeviceId, author: DeviceId, id: EnvelopeId) -> bool {
        let group = DevicePrefix::of_device(&author);
        self.holdings_of(device).any(|holdings| {
            holdings.missing_in_group(self.replica.index(), group).all(|it| it != id)
        })
    }

    /// Returns the other devices that aren't known to have followed the move.
    pub(super) fn devices_left_behind(&self) -> BTreeSet<DeviceId> {
        let mut devices = BTreeSet::new();
        let Some(relay_move) = &self.relay_move.latest else { return devices };
        for (endpoint, device) in self.member_endpoints() {
            // A member who joined by email has never named a relay, but has that of their
            // invitation. A shared folder brings them the change by itself.
            let member = self.workspace.device_of_member(device);
            let joined_before = member.is_some_and(|(it, _)| it.joined <= relay_move.at);
            let is_affected = self.last_seen.contains_key(&device)
                || joined_before && self.replica.team_folder().is_none();
            let is_behind = match relay_move.new_token {
                // An address doesn't tell which token its device has.
                Some((author, op)) => is_affected && !self.has_envelope(device, author, op),
                None => {
                    self.is_at_team_relay(&endpoint).map_or(is_affected, |has_moved| !has_moved)
                }
            };
            if is_behind {
                devices.insert(device);
            }
        }
        devices
    }
}
