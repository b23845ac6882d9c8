//! Recovery codes, and recoveries that are in dispute with a replacement of their code.
//!
//! With the code and any copy of the workspace, a device can admit itself as an owner's. A former owner may have kept
//! both, and a copy from before the removal doesn't show that the code was replaced. So a recovery that is concurrent
//! with a replacement is *suspended*: it has no effect, and neither has anything that its device does.
//!
//! The replacement may be the work of a thief with an owner's laptop. Only people can tell the two cases apart, so a
//! member can *confirm* the recovery after comparing the verification words. If an owner was removed or demoted
//! meanwhile, only an owner can.
//!
//! A recovered device outranks all others, and could void the replacement. So the history is first folded with all
//! disputed recoveries suspended. Then they are released one at a time, each followed by another fold.

use std::collections::{BTreeMap, BTreeSet};

use super::{causal_index::CausalIndex, state::ControlState};
use crate::{
    control::op::{ControlEntry, ControlOp, DeviceCard, Role},
    ids::{EnvelopeId, MemberId},
};

/// A recovery code, as the history knows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecoveryCode {
    /// The operation that named it.
    pub op: EnvelopeId,
    /// Its public keys.
    pub card: DeviceCard,
    /// The owner who made it.
    pub by: MemberId,
    /// The member to whom it may have been shown: `by`, unless another member could be using that owner's device.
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

/// A suspended recovery, which waits for a confirmation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WaitingRecovery {
    /// The device that presented the replaced code.
    pub card: DeviceCard,
    /// The member whom the device claims to belong to.
    pub member: MemberId,
    /// Whether only an owner can confirm it.
    pub needs_owner: bool,
}

/// A confirmation of a recovery, with the role of its author.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct RecoveryConfirmation {
    pub(super) op: EnvelopeId,
    pub(super) recovery: EnvelopeId,
    pub(super) role: Role,
}

impl ControlState {
    /// Returns the public keys of the current recovery code.
    pub fn recovery_card(&self) -> Option<&DeviceCard> {
        self.recovery_codes.last().map(|it| &it.card)
    }

    /// Returns whether `key` is that of the current recovery code or of a replaced one; `None` if it is neither.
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

    /// Returns the replacements of the code that are concurrent with `recovery`.
    fn replacements_beside(
        &self,
        past: &CausalIndex,
        recovery: EnvelopeId,
    ) -> impl Iterator<Item = EnvelopeId> {
        let codes = self.recovery_codes.iter().map(|it| it.op);
        codes.filter(move |it| are_concurrent(past, *it, recovery))
    }

    /// Returns whether `confirmation` counts. Its author must have known of a replacement, and must be an owner if an
    /// owner had lost that role without the recovering device knowing it.
    pub(super) fn is_confirmation_valid(
        &self,
        past: &CausalIndex,
        confirmation: &RecoveryConfirmation,
    ) -> bool {
        let RecoveryConfirmation { op, recovery, role } = *confirmation;
        let is_unknown_loss =
            |it: &EnvelopeId| !past.includes(recovery, *it) && !past.includes(*it, op);
        self.replacements_beside(past, recovery).any(|it| past.includes(op, it))
            && (role == Role::Owner || !self.ownership_losses.iter().any(is_unknown_loss))
    }

    /// Completes the waiting recoveries after a reading. One whose device was admitted in another way waits no longer.
    pub(super) fn update_waiting_recoveries(&mut self, past: &CausalIndex) {
        let (admissions, losses) = (&self.admissions, &self.ownership_losses);
        self.waiting_recoveries.retain(|op, waiting| {
            waiting.needs_owner = losses.iter().any(|it| !past.includes(*op, *it));
            admissions.get(&waiting.card.device).is_none_or(|it| it.recovery_op.is_none())
        });
    }

    /// Returns the number of members who continued the history after `recovery` while they knew no other waiting one.
    fn count_witnesses(&self, past: &CausalIndex, recovery: EnvelopeId) -> usize {
        let knows_only_this = |op: EnvelopeId| {
            self.waiting_recoveries.keys().all(|it| past.includes(op, *it) == (*it == recovery))
        };
        let lines =
            self.log.iter().filter(|it| it.reject_reason.is_none() && knows_only_this(it.op));
        lines.filter_map(|it| it.by).collect::<BTreeSet<MemberId>>().len()
    }
}

fn are_concurrent(past: &CausalIndex, one: EnvelopeId, other: EnvelopeId) -> bool {
    !past.includes(one, other) && !past.includes(other, one)
}

/// Returns the recoveries that are concurrent with a replacement of the code, whether that takes effect or not.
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

/// Returns a waiting recovery that needn't wait: it is confirmed, or no concurrent replacement took effect.
///
/// Two holders of one code may each recover and then replace it. The recovery that more members received first is
/// released first; its replacement then keeps the other one waiting.
pub(super) fn next_to_release(control: &ControlState, past: &CausalIndex) -> Option<EnvelopeId> {
    let is_released = |recovery: &EnvelopeId| {
        let mut confirmations = control.recovery_confirmations.iter();
        control.replacements_beside(past, *recovery).next().is_none()
            || confirmations
                .any(|it| it.recovery == *recovery && control.is_confirmation_valid(past, it))
    };
    let released = control.waiting_recoveries.keys().copied().filter(is_released);
    released.max_by_key(|it| (control.count_witnesses(past, *it), *it))
}
