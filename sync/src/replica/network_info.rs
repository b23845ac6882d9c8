//! Endpoints, invitations and the relay that the network needs from the control history.

use std::collections::BTreeSet;

use muster_model::{
    control::op::{ControlOp, Role},
    ids::{DeviceId, EnvelopeId},
    time::Timestamp,
};

use super::{Replica, WriteError, join::check_available};
use crate::relay::Relay;

impl Replica {
    /// Returns a secret that only current and former members know: the first control key. `None` before this device is
    /// admitted.
    pub fn shared_secret(&self) -> Option<[u8; 32]> {
        let first = self.control().control_keys.first()?;
        self.state.keys.keyring.get(first).map(|it| *it.as_bytes())
    }

    /// Returns the endpoint keys of devices that were revoked, or removed with their member.
    pub fn former_endpoints(&self) -> BTreeSet<[u8; 32]> {
        self.control().former.values().map(|it| it.card.endpoint).collect()
    }

    /// Returns whether any invitation can still be used.
    pub fn has_open_invite(&self, now: Timestamp) -> bool {
        self.control().invites.values().any(|it| now < it.expires && check_available(it).is_ok())
    }

    /// Returns the relay that the control history names, with the operation that did; `None` also if it is invalid.
    pub fn workspace_relay(&self) -> Option<(EnvelopeId, Relay)> {
        let named = self.control().relay.as_ref()?;
        let token = named.token.as_deref().map(str::parse).transpose().ok()?;
        Some((named.op, Relay { url: named.url.parse().ok()?, token }))
    }

    /// Makes `relay` the workspace's, if the user is a facilitator or owner. Writes nothing for other members, or if it
    /// is the workspace's already.
    pub fn share_relay(&mut self, relay: &Relay, now: Timestamp) -> Result<(), WriteError> {
        self.refresh()?;
        let is_shared = self.workspace_relay().is_some_and(|(_, it)| it == *relay);
        if !is_shared && self.my_role() >= Some(Role::Facilitator) {
            let token = relay.token.as_ref().map(|it| it.secret().to_owned());
            self.commit_op(ControlOp::SetRelay { url: relay.url.to_string(), token }, now)?;
        }
        Ok(())
    }

    /// Returns whether the author of an envelope is or was a member's device.
    pub(super) fn is_known(&self, author: &DeviceId) -> bool {
        let control = self.control();
        control.devices.contains_key(author) || control.former.contains_key(author)
    }
}
