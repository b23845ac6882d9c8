//! Endpoints, invitations and the switches that the network needs from the control history.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, EnvelopeId},
    time::Timestamp,
};
use muster_model::control::op::{ControlOp, SyncSwitch};

use crate::{
    format::direct_sync::DirectSync,
    replica::{Replica, WriteError},
};

/// Most characters of a folder's name that are shown.
const MAX_FOLDER_NAME: usize = 100;

impl Replica {
    /// Returns a secret that only current and former members know: the first control key. `None`
    /// before this device is admitted.
    pub fn shared_secret(&self) -> Option<[u8; 32]> {
        let first = self.control().control_keys.first().filter(|_| !self.is_provisional())?;
        self.state.keys.keyring.get(first).map(|it| *it.as_bytes())
    }

    /// Returns the endpoint keys of devices that were revoked, or removed with their member.
    pub fn former_endpoints(&self) -> BTreeSet<[u8; 32]> {
        self.control().former.values().map(|it| it.card.endpoint).collect()
    }

    /// Returns whether the holder of an invitation may be looking for this device.
    pub fn expects_newcomer(&self, now: Timestamp) -> bool {
        let control = self.control();
        let is_running = self.has_running_review();
        let mut invites =
            control.invites.values().filter(|it| !control.guest_invites.contains(&it.id));
        !control.requests.is_empty()
            || invites.any(|it| is_running || now < it.expires && !it.revoked)
    }

    /// Returns the switch for direct sync; `None` until an owner sets it.
    pub fn direct_sync(&self) -> Option<DirectSync> {
        self.control().direct_route.as_ref().map(DirectSync::from)
    }

    /// Returns the name of the team's shared folder, if that switch is on.
    pub fn team_folder(&self) -> Option<String> {
        let name = match self.pending_sitting() {
            Some(sitting) => sitting.ticket.folder.as_ref()?,
            None => self.control().folder_switch.as_ref()?.name.as_ref()?,
        };
        Some(name.chars().filter(|it| !it.is_control()).take(MAX_FOLDER_NAME).collect())
    }

    /// Returns the operation that turned the shared folder off, while it is off.
    pub fn folder_turned_off(&self) -> Option<EnvelopeId> {
        self.control().folder_switch.as_ref().filter(|it| it.name.is_none()).map(|it| it.op)
    }

    /// Sets a switch for all devices, which only an owner can do.
    pub fn set_switch(&mut self, switch: SyncSwitch, now: Timestamp) -> Result<(), WriteError> {
        self.refresh()?;
        self.commit_op(ControlOp::SetSync(switch), now).map(drop)
    }

    /// Returns whether the author of an envelope is or was a member's device.
    pub(in crate::replica) fn is_known(&self, author: &DeviceId) -> bool {
        let control = self.control();
        control.devices.contains_key(author) || control.former.contains_key(author)
    }
}
