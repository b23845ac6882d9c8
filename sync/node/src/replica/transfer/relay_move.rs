//! The team's move to another relay, as every device reads it from the control history.
//!
//! A move needs no operation of its own. It begins when an owner changes the switch from one relay
//! to another. An owner ends it early by setting the switch to the position that it has.
//!
//! For 30 days, devices also dial through the old relay if their user agreed to it, and facilitators
//! stay reachable there. A position without a relay ends the move too. A new token for the same
//! relay is a move without an old relay: a device has followed once it reports that operation.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, EnvelopeId, InviteId},
    time::Timestamp,
};
use muster_model::control::op::{ControlOp, SyncSwitch};

use crate::{
    format::direct_sync::{DirectSync, RelayMove},
    replica::Replica,
};

impl Replica {
    /// Returns the move to the team's relay, even if it has ended; `None` if the team has no relay,
    /// or had no other directly before.
    pub fn relay_move(&self) -> Option<RelayMove> {
        let control = self.control();
        let founder = control.log.first()?.device;
        let mut has_second_device = false;
        let mut invites = BTreeSet::new();
        let mut position: Option<(EnvelopeId, DirectSync)> = None;
        let mut latest: Option<RelayMove> = None;
        for line in control.log.iter().filter(|it| it.reject_reason.is_none()) {
            has_second_device |= line.device != founder;
            let op = self.state.views.operation(line.op).map(|it| &it.body.op);
            if let Some(ControlOp::Invite { invite, .. }) = op
                && !control.guest_invites.contains(invite)
            {
                invites.insert(*invite);
            }
            let Some(ControlOp::SetSync(SyncSwitch::Direct(route))) = op else { continue };
            let new = DirectSync::from(route);
            let Some((old_op, old)) = position.replace((line.op, new.clone())) else { continue };
            if old.operator().is_none() || new.operator().is_none() {
                // An owner who turns relays off wants none to be contacted.
                latest = None;
            } else if old != new {
                // A founder who is alone leaves no one behind.
                if has_second_device || !invites.is_empty() {
                    let change = RelayChange { old, new, at: line.at, op: (line.device, line.op) };
                    latest = Some(begin_move(latest, change, invites.clone()));
                }
            } else if let Some(current) = &mut latest
                // Two owners may enter the same relay independently, which ends nothing.
                && self.state.views.required_operations(&[line.op]).any(|it| it == old_op)
            {
                current.from.clear();
            }
        }
        latest
    }

    /// Returns the latest operations of the control history. It is the same as long as they are.
    pub fn control_heads(&self) -> &BTreeSet<EnvelopeId> {
        &self.control().heads
    }
}

/// Begins a move. It takes over the relays of an `earlier` one, so that correcting a mistyped
/// address cuts no one off.
fn begin_move(
    earlier: Option<RelayMove>,
    change: RelayChange,
    earlier_invites: BTreeSet<InviteId>,
) -> RelayMove {
    let RelayChange { old, new, at, op } = change;
    let new_token = (old.operator() == new.operator()).then_some(op);
    let mut from = earlier.map_or_default(|it| it.old_relays(at).to_vec());
    from.push(old);
    from.retain(|it| it.operator() != new.operator());
    RelayMove { at, from, earlier_invites, new_token }
}

/// A change of the switch from one relay to another.
struct RelayChange {
    old: DirectSync,
    new: DirectSync,
    at: Timestamp,
    op: (DeviceId, EnvelopeId),
}
