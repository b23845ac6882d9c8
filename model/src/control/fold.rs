//! Folds a set of signed operations into members, invitations, reviews and keys.
//!
//! **Invariant:** folding is total and never fails, and the same operations give the same state in whatever
//! order they arrived. An operation that is not allowed has no effect and stays in the log, with the reason.
//!
//! An operation can affect concurrent ones, so the history is read several times. Each step has a module that explains
//! its rule:
//!
//! 1. `revocations`: read until the set of removals, revoked devices and role changes no longer changes.
//! 2. `receipts`: read again to keep operations that other members had received before they knew of a revocation.
//! 3. `closing`: read again to drop operations that are concurrent with the closing of their review.

mod causal_index;
mod closing;
mod descriptions;
mod order;
mod receipts;
mod revocations;
mod rules;
mod state;

#[cfg(test)]
pub(crate) mod tests;

use std::collections::{BTreeMap, BTreeSet};

use self::{
    causal_index::CausalIndex,
    closing::EffectiveClosings,
    order::OperationQueue,
    receipts::Receipts,
    revocations::{Revocation, Revocations},
    rules::PendingOperation,
};
use crate::{
    control::op::{ControlEntry, DeviceCard},
    ids::{EnvelopeId, InviteId, KeyId, WorkspaceId},
    workspace::HistoryLine,
};

pub use self::closing::ReviewClosing;
pub use self::rules::RejectReason;
pub use self::state::{
    ControlState, DestroyedAssessment, FormerDevice, LaneRecord, LaneSubmission, RecoveryCode,
    ReviewRecord, RoleChange, RoleHistory, SignatureRecord,
};

/// Statement that a joining device signed: it holds this invitation, and its user has this name.
#[derive(Debug, Clone, Copy)]
pub struct JoinClaim<'a> {
    /// Public key of the secret that the device holds: that of the invitation, or of the recovery code.
    pub invite: &'a InviteId,
    pub card: &'a DeviceCard,
    /// Name given by the joining person; `None` with the recovery code, which adds no new member.
    pub name: Option<&'a str>,
    /// Signatures by that key and by the device.
    pub proof: &'a [u8],
}

/// Returns whether the holder of the key and the device signed the claim that an operation carries.
pub type VerifyClaimOf<'a> = &'a dyn Fn(EnvelopeId, &JoinClaim<'_>) -> bool;

/// Folds the operations of `workspace`.
pub fn fold_history(
    workspace: WorkspaceId,
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    verify_claim: VerifyClaimOf<'_>,
) -> ControlState {
    let past = &CausalIndex::new(entries);
    let read = |revocations: &Revocations, receipts: &Receipts, closings: &EffectiveClosings| {
        let context =
            FoldContext { workspace, past, revocations, receipts, closings, verify_claim };
        read_operations(entries, &context)
    };
    let (no_receipts, no_closings) = (Receipts::default(), EffectiveClosings::new());
    let (mut control, mut revocations) = settle_revocations(Revocations::initial(entries), |it| {
        read(it, &no_receipts, &no_closings)
    });
    let receipts = Receipts::find(&control, past, &revocations);
    if receipts.has_confirmations() {
        (control, revocations) = settle_revocations(revocations.restart(entries), |it| {
            read(it, &receipts, &no_closings)
        });
    } else if control.has_removed_authors() {
        control = read(&revocations, &receipts, &no_closings).0;
    }
    let closings = closing::find_concurrent_closings(&control, past, &receipts);
    if !closings.is_empty() {
        control = read(&revocations, &receipts, &closings).0;
    }
    control
}

/// Inputs of one reading of the history.
struct FoldContext<'a> {
    workspace: WorkspaceId,
    past: &'a CausalIndex,
    revocations: &'a Revocations,
    receipts: &'a Receipts,
    /// The closings that take effect in reviews with concurrent operations.
    closings: &'a EffectiveClosings,
    verify_claim: VerifyClaimOf<'a>,
}

/// Reads the history with `read` until the revocations that have effect are those that were applied.
fn settle_revocations(
    mut revocations: Revocations,
    read: impl Fn(&Revocations) -> (ControlState, BTreeMap<EnvelopeId, Revocation>),
) -> (ControlState, Revocations) {
    loop {
        let (control, effective_revocations) = read(&revocations);
        match revocations.next_reading(effective_revocations) {
            Some(next) => revocations = next,
            None => return (control, revocations),
        }
    }
}

/// Reads all operations once. Returns the state, and the revocations that had effect.
fn read_operations(
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    context: &FoldContext<'_>,
) -> (ControlState, BTreeMap<EnvelopeId, Revocation>) {
    let mut control = ControlState::default();
    let mut effective_revocations = BTreeMap::new();
    let mut queue = OperationQueue::new(context.workspace, entries, context.receipts);
    while let Some(entry) = queue.next() {
        // An operation that some members can't decrypt never counts. Its descendants stay in the queue.
        if !control.is_readable_by_all(context.past, entry) {
            continue;
        }
        read_operation(&mut control, &mut effective_revocations, context, entry);
        if let Some(card) = entry.body.op.admitted_card()
            && let Some(seniority) = control.seniority(&card.device)
        {
            queue.admit_device(card.device, seniority);
        }
        queue.release_followers(entry.id, &|device| control.seniority(device));
    }
    control.waiting_count = queue.waiting_count();
    let control_keys: BTreeSet<KeyId> = control.control_keys.iter().copied().collect();
    control.unauthorised_keys.retain(|it| !control_keys.contains(it));
    control.check_key_age(context.past);
    control.find_unreadable_answers();
    (control, effective_revocations)
}

/// Adds an operation to the log, and applies it to the state.
fn read_operation(
    control: &mut ControlState,
    effective_revocations: &mut BTreeMap<EnvelopeId, Revocation>,
    context: &FoldContext<'_>,
    entry: &ControlEntry,
) {
    let (id, what) = (entry.id, descriptions::describe_operation(control, entry));
    let verdict = PendingOperation { control, effective_revocations, context, id, entry }.apply();
    let by = control.owner_of_device(&entry.author);
    if let Some(key) = entry.named_key() {
        control.named_by.entry(key).or_default().insert(id);
        if verdict.is_err() {
            control.unauthorised_keys.insert(key);
        }
    }
    control.log.push(HistoryLine {
        op: id,
        at: entry.body.at,
        by,
        what,
        reject_reason: verdict.err(),
    });
    for parent in &entry.body.parents {
        control.heads.remove(parent);
    }
    control.heads.insert(id);
}
