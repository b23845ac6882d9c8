//! Recovery codes, and recoveries that are in dispute with a replacement of their code.
//!
//! With the code and any copy of the workspace, a device can admit itself as an owner's. A former
//! owner may have kept both, and a copy from before the removal doesn't show that the code was
//! replaced. So a recovery that is concurrent with a replacement is *suspended*: it has no effect,
//! and neither has anything that its device does.
//!
//! Nobody can approve it. If the replacement is a thief's, the owner revokes the stolen device, and
//! members choose a side (see `disputes`).
//!
//! A recovered device outranks all others, and could void the replacement. So the history is first
//! folded with all disputed recoveries suspended. Those whose code still holds are released one at
//! a time, each followed by another fold.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{EnvelopeId, MemberId};

use super::{causal_index::CausalIndex, state::ControlState};
use crate::control::op::{ControlEntry, ControlOp, DeviceCard, Role};

/// A recovery code, as the history knows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecoveryCode {
    /// The operation that named it.
    pub op: EnvelopeId,
    /// Its public keys.
    pub card: DeviceCard,
    /// The owner who made it.
    pub by: MemberId,
    /// The member to whom it may have been shown: `by`, unless another member could be using that
    /// owner's device.
    pub holder: MemberId,
}

/// Whether a recovery code still works.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecoveryCodeStatus {
    /// It is the latest code, and restores the workspace.
    Current,
    /// An owner made a new one since.
    Replaced,
}

/// A recovery that has no effect, because its code was replaced concurrently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SuspendedRecovery {
    /// The device that presented the replaced code.
    pub card: DeviceCard,
    /// The member whom the device claims to belong to.
    pub member: MemberId,
}

impl ControlState {
    /// Returns the public keys of the current recovery code.
    pub fn recovery_card(&self) -> Option<&DeviceCard> {
        self.recovery_codes.last().map(|it| &it.card)
    }

    /// Returns whether `key` is that of the current recovery code or of a replaced one; `None` if
    /// it is neither.
    pub fn recovery_code(&self, key: &[u8; 32]) -> Option<RecoveryCodeStatus> {
        let has_key = |it: &DeviceCard| it.device.as_bytes() == key;
        if self.recovery_card().is_some_and(has_key) {
            return Some(RecoveryCodeStatus::Current);
        }
        self.recovery_codes
            .iter()
            .find(|it| has_key(&it.card))
            .map(|_| RecoveryCodeStatus::Replaced)
    }

    /// Returns whether the current recovery code was made by a member who is no longer an owner.
    pub fn needs_new_recovery_code(&self) -> bool {
        self.recovery_codes.last().is_some_and(|it| !self.is_owner(it.by))
    }

    /// Returns whether `member` is an owner and wasn't removed.
    pub fn is_owner(&self, member: MemberId) -> bool {
        self.members.get(&member).is_some_and(|it| it.role == Role::Owner && it.removed.is_none())
    }

    /// Returns whether `member` is an owner or was one.
    pub fn was_ever_owner(&self, member: MemberId) -> bool {
        self.role_histories.get(&member).is_some_and(|roles| {
            roles.first == Role::Owner || roles.later.iter().any(|it| it.role == Role::Owner)
        })
    }

    /// Forgets the suspended recoveries of devices that another recovery admitted.
    pub(super) fn update_suspended_recoveries(&mut self) {
        self.suspended_recoveries.retain(|_, recovery| {
            self.admissions.get(&recovery.card.device).is_none_or(|it| it.recovery_op.is_none())
        });
    }

    /// Returns the number of members who continued the history after `recovery` while they knew no
    /// other suspended one.
    fn count_witnesses(&self, past: &CausalIndex, recovery: EnvelopeId) -> usize {
        let knows_only_this = |op: EnvelopeId| {
            self.suspended_recoveries.keys().all(|it| past.includes(op, *it) == (*it == recovery))
        };
        let lines =
            self.log.iter().filter(|it| it.reject_reason.is_none() && knows_only_this(it.op));
        lines.filter_map(|it| it.by).collect::<BTreeSet<MemberId>>().len()
    }
}

fn are_concurrent(past: &CausalIndex, one: EnvelopeId, other: EnvelopeId) -> bool {
    !past.includes(one, other) && !past.includes(other, one)
}

/// Returns the recoveries that are concurrent with a replacement of the code, whether that takes
/// effect or not.
pub(super) fn find_disputed(
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    past: &CausalIndex,
) -> BTreeSet<EnvelopeId> {
    let ids_of = |is_wanted: fn(&ControlOp) -> bool| {
        entries.values().filter(move |it| is_wanted(&it.body.op)).map(|it| it.id)
    };
    let replacements: Vec<EnvelopeId> =
        ids_of(|it| matches!(it, ControlOp::ReplaceRecovery { .. })).collect();
    let recoveries = ids_of(|it| matches!(it, ControlOp::Recover { .. }));
    recoveries
        .filter(|it| replacements.iter().any(|other| are_concurrent(past, *it, *other)))
        .collect()
}

/// Returns a suspended recovery beside which no replacement took effect.
///
/// Two holders of one code may each recover and then replace it. The recovery that more members
/// received first is released first; its replacement then keeps the other one suspended.
pub(super) fn next_to_release(control: &ControlState, past: &CausalIndex) -> Option<EnvelopeId> {
    let is_released = |recovery: &EnvelopeId| {
        !control.recovery_codes.iter().any(|it| are_concurrent(past, it.op, *recovery))
    };
    let released = control.suspended_recoveries.keys().copied().filter(is_released);
    released.max_by_key(|it| (control.count_witnesses(past, *it), *it))
}
