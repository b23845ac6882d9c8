//! Folds a set of signed operations into members, invitations, reviews and keys.
//!
//! **Invariant:** folding is total and never fails, and the same operations give the same state in
//! whatever order they arrived. An operation that is not allowed has no effect and stays in the
//! log, with the reason.
//!
//! Two operations are *concurrent* if neither author had seen the other's. Such operations can
//! affect each other: if Ana removes Ben while Ben, offline, invites Cleo, the invitation has no
//! effect, even if it is read before the removal. So the history is read several times. Each
//! *reading* starts from an empty state and applies all operations in the same order on every
//! device, given what the previous readings found. Each step has a module that explains its rule:
//!
//! 1. `revocations`: read until the set of removals, revoked devices and role changes no longer
//!    changes.
//! 2. `exemptions`: read again to keep late operations that an owner accepted or a reveal counted
//!    on.
//!
//! These steps are repeated only if a device presented a recovery code while another replaced it
//! (see `recoveries`). Reviews need no step of their own, because a finish lists what counts (see
//! `finishes` and `listed`). If owners remove each other, `disputes` chooses the operations that a
//! device folds.

mod causal_index;
mod descriptions;
mod disputes;
mod erasures;
mod exemptions;
mod finishes;
mod free_text;
mod invitations;
mod keys;
mod listed;
mod marks;
mod order;
mod recoveries;
mod revocations;
mod rules;
mod state;

#[cfg(test)]
pub(crate) mod tests;

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{EnvelopeId, InviteId, MemberId, WorkspaceId},
    work,
};

pub(crate) use self::disputes::Standpoint;
use self::{
    causal_index::CausalIndex,
    exemptions::Exemptions,
    order::OperationQueue,
    revocations::{Revocation, Revocations},
    rules::PendingOperation,
};
pub use self::{
    disputes::{Claim, Dispute, DisputeState},
    erasures::{ErasureOrder, WithdrawnTexts},
    finishes::{FoldedFinish, FoldedSignature},
    free_text::FoldedErasures,
    keys::NamedKeys,
    marks::{DeviceMark, MarkReason},
    recoveries::{RecoveryCode, RecoveryCodeStatus, SuspendedRecovery},
    rules::RejectReason,
    state::{
        ControlState, FoldedLane, FoldedReview, FolderSwitch, FormerDevice, LaneSubmission,
        RoleChange, RoleHistory,
    },
};
use super::history_event::HistoryLine;
use crate::control::op::{ControlEntry, DeviceCard};

/// Statement that a joining device signed: it holds this invitation or recovery code, and this
/// person uses it.
#[derive(Debug, Clone, Copy)]
pub struct JoinClaim<'a> {
    /// Public key of the secret that the device holds: that of the invitation, or of the recovery
    /// code.
    pub invite: &'a InviteId,
    /// Public keys and name of the joining device.
    pub card: &'a DeviceCard,
    pub claimant: Claimant<'a>,
    /// Signatures by that key and by the device.
    pub proof: &'a [u8],
}

/// Person who uses a joining device, as that device claims.
#[derive(Debug, Clone, Copy)]
pub enum Claimant<'a> {
    /// The holder of a ticket, with the name that they gave.
    Invited(&'a str),
    /// An owner with the recovery code.
    Owner(MemberId),
    /// The holder of a ticket, with the answers that they submit.
    Respondent(&'a super::op::ReplyClaim),
}

/// Checks the signatures of a [`JoinClaim`]. The first argument is the id of the operation that
/// carries the claim, so that the result can be cached.
pub type VerifyClaimOf<'a> = &'a dyn Fn(EnvelopeId, &JoinClaim<'_>) -> bool;

/// Folds the operations of `workspace` into its state. Never fails: a forbidden operation is logged
/// with its [`RejectReason`], and one with a missing ancestor waits.
///
/// `verify_claim` checks the signatures of joining devices. It may be called several times for one
/// operation.
pub fn fold_history(
    workspace: WorkspaceId,
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    verify_claim: VerifyClaimOf<'_>,
) -> ControlState {
    let past = &CausalIndex::new(entries);
    let mut control = fold_operations(workspace, entries, past, verify_claim);
    control.keep_listed_answers(entries, past, |seen| {
        fold_operations(workspace, seen, &CausalIndex::new(seen), verify_claim)
    });
    control
}

fn fold_operations(
    workspace: WorkspaceId,
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    past: &CausalIndex,
    verify_claim: VerifyClaimOf<'_>,
) -> ControlState {
    work::count(|it| &it.folds);
    let mut suspended = recoveries::find_disputed(entries, past);
    loop {
        let read = |revocations: &Revocations, exemptions: &Exemptions| {
            let suspended = &suspended;
            let context =
                FoldContext { workspace, past, revocations, exemptions, suspended, verify_claim };
            read_operations(entries, &context)
        };
        let mut control = settle_history(entries, past, read);
        let Some(recovery) = recoveries::next_to_release(&control, past) else {
            control.judge_keys(entries, past);
            control.hide_erased_names();
            control.expire_lasting_invites();
            control.explain_requests();
            return control;
        };
        suspended.remove(&recovery);
    }
}

/// Result of one reading: the state, and the revocations that had effect.
type Reading = (ControlState, BTreeMap<EnvelopeId, Revocation>);

/// Reads the history with `read` in the steps that the module documentation describes.
fn settle_history(
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    past: &CausalIndex,
    read: impl Fn(&Revocations, &Exemptions) -> Reading,
) -> ControlState {
    let (control, revocations) =
        settle_revocations(Revocations::initial(entries), |it| read(it, &Exemptions::default()));
    let exemptions = Exemptions::find(&control, past, &revocations);
    if exemptions.accepted().next().is_some() {
        // Accepted work changes the order of operations, so the revocations have to be settled
        // again.
        settle_revocations(revocations.restart(entries), |it| read(it, &exemptions)).0
    } else if control.has_removed_authors() {
        read(&revocations, &exemptions).0
    } else {
        control
    }
}

/// Inputs of one reading of the history.
struct FoldContext<'a> {
    workspace: WorkspaceId,
    /// Tells which operations the author of an operation had seen.
    past: &'a CausalIndex,
    /// Revocations that this reading assumes to be in force.
    revocations: &'a Revocations,
    exemptions: &'a Exemptions,
    /// Recoveries that this reading treats as void.
    suspended: &'a BTreeSet<EnvelopeId>,
    verify_claim: VerifyClaimOf<'a>,
}

/// Reads the history with `read` until the revocations that have effect are those that were
/// applied.
fn settle_revocations(
    mut revocations: Revocations,
    read: impl Fn(&Revocations) -> Reading,
) -> (ControlState, Revocations) {
    loop {
        let (control, effective_revocations) = read(&revocations);
        match revocations.next_reading(effective_revocations) {
            Some(next) => revocations = next,
            None => return (control, revocations),
        }
    }
}

/// Reads all operations once.
fn read_operations(
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    context: &FoldContext<'_>,
) -> Reading {
    let mut control = ControlState::default();
    let mut effective_revocations = BTreeMap::new();
    let mut queue = OperationQueue::new(context.workspace, entries, context.exemptions);
    while let Some(entry) = queue.next() {
        // An operation that some members can't decrypt is skipped, so that all devices get the same
        // state. Its descendants are never released from the queue.
        if !control.is_readable_by_all(context.past, entry) {
            continue;
        }
        read_operation(&mut control, &mut effective_revocations, context, entry);
        if let Some(device) = entry.body.op.admitted_card().map(|it| it.device)
            && let Some(seniority) = control.seniority(&device)
        {
            queue.admit_device(device, seniority);
        }
        queue.release_followers(entry.id, &|device| control.seniority(device));
    }
    control.waiting_count = queue.waiting_count();
    control.apply_finishes();
    control.update_suspended_recoveries();
    (control, effective_revocations)
}

/// Adds an operation to the log, and applies it to the state.
fn read_operation(
    control: &mut ControlState,
    effective_revocations: &mut BTreeMap<EnvelopeId, Revocation>,
    context: &FoldContext<'_>,
    entry: &ControlEntry,
) {
    let id = entry.id;
    let what = descriptions::describe_operation(control, context.past, entry);
    let mut pending = PendingOperation { control, effective_revocations, context, id, entry };
    let verdict = pending.apply();
    if verdict.is_err_and(|it| !it.is_harmless()) && pending.is_late_work() {
        control.late_operations.insert(id);
    }
    let by = control.member_id_of(&entry.author);
    if let Some(key) = entry.named_key() {
        control.key_naming_ops.entry(key).or_default().insert(id);
    }
    control.log.push(HistoryLine {
        op: id,
        at: entry.body.at,
        by,
        device: entry.author,
        what,
        reject_reason: verdict.err(),
    });
    for parent in &entry.body.parents {
        control.heads.remove(parent);
    }
    control.heads.insert(id);
}
