//! Disputes: histories in which owners take rights from each other.
//!
//! The history can't tell a late removal from a backdated one, so no ranking decides it safely. But
//! a device knows what it applied first. It keeps that, and *sets aside* an operation, with its
//! descendants, if the fold would otherwise
//!
//! - void an *ouster*: a revocation of an owner or an owner's device that had effect for its
//!   author, or
//! - let its target take back, by revoking themselves, what the ouster built on.
//!
//! What remains is a *side*. If several sides arrive together and the user is a member of more than
//! one, the device stays where it was until the user chooses. Without a dispute, the order of
//! arrival makes no difference.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::OnceLock,
};

use muster_base::ids::{DeviceId, EnvelopeId};

use super::{
    ControlState, RejectReason, causal_index::CausalIndex, order::WaitingOperations,
    revocations::RevocationKind, rules::single_line,
};
use crate::control::{
    history_event::HistoryEvent,
    op::{ControlEntry, ControlOp},
};

type Entries = BTreeMap<EnvelopeId, ControlEntry>;
type Operations = BTreeSet<EnvelopeId>;

/// Operations that this device doesn't apply, because they contradict others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Dispute {
    pub state: DisputeState,
    pub claims: Vec<Claim>,
}

/// Stage of a dispute on this device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DisputeState {
    /// The sides arrived together. Nothing is written until the user follows one.
    Undecided,
    /// The device keeps to its side, and the user hasn't confirmed that.
    Kept,
    /// The user has chosen against all claims.
    Chosen,
}

/// The first operation of a side that this device doesn't follow.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    pub op: EnvelopeId,
    pub what: HistoryEvent,
    /// Name of the device that wrote it. After a theft, both sides have the same author.
    pub device: String,
    /// Whether this device is a member's on that side.
    pub can_follow: bool,
    /// Whether that side has all that this device has applied.
    pub keeps_applied: bool,
    /// Title of a signed review that its author didn't have.
    pub lost_review: Option<String>,
}

/// A device's own part in the choice of a side.
#[derive(Debug, Clone, Default)]
pub(crate) struct Standpoint {
    /// Heads of the history that it has applied.
    pub(crate) applied: Operations,
    /// The device, and the recovery code if that was entered.
    pub(crate) keys: Vec<DeviceId>,
    /// For each revocation: whether it is an ouster. That takes a fold, and is only needed for void
    /// ones.
    ousters: BTreeMap<EnvelopeId, OnceLock<Option<Ouster>>>,
}

/// An ouster in the state that its author had.
#[derive(Debug, Clone)]
struct Ouster {
    kind: RevocationKind,
    /// Devices that lose an owner's rights.
    targets: BTreeSet<DeviceId>,
    /// Devices that keep them.
    owners: BTreeSet<DeviceId>,
}

impl Standpoint {
    pub(crate) fn new(device: DeviceId) -> Self {
        Self { keys: vec![device], ..Self::default() }
    }

    /// Must be called for each operation before it is folded.
    pub(crate) fn add_operation(&mut self, entry: &ControlEntry) {
        if entry.body.op.is_revocation() {
            self.ousters.insert(entry.id, OnceLock::new());
        }
    }

    /// Applies `fold` to those of `entries` that are on this device's side.
    pub(crate) fn fold_own_side(
        &self,
        entries: &Entries,
        fold: &dyn Fn(&Entries) -> ControlState,
    ) -> ControlState {
        let whole = fold(entries);
        // A dispute needs a void revocation, or an operation that its own member voided. Most
        // histories have neither, and need no further fold.
        if !whole
            .void_operations()
            .any(|(id, _)| entries.get(&id).is_some_and(|it| it.body.op.is_revocation()))
            && whole.voided_by_own_member(entries).is_empty()
        {
            return whole;
        }
        let trial = Trial::new(self, entries, fold);
        if trial.is_consistent(&whole) { whole } else { trial.choose_side() }
    }

    fn belongs_to(&self, state: &ControlState) -> bool {
        let code = state.recovery_card().map(|it| it.device);
        self.keys.iter().any(|it| state.devices.contains_key(it) || code == Some(*it))
    }
}

impl ControlState {
    fn void_operations(&self) -> impl Iterator<Item = (EnvelopeId, RejectReason)> {
        self.log.iter().filter_map(|it| Some((it.op, it.reject_reason?)))
    }

    /// Returns each effective revocation of its author's own rights, with each void operation to
    /// which it applies. Such a revocation needs no role, so an ouster doesn't void it.
    fn voided_by_own_member<'a>(
        &self,
        entries: &'a Entries,
    ) -> Vec<(&'a ControlEntry, &'a ControlEntry)> {
        let mut pairs = Vec::new();
        for entry in self
            .log
            .iter()
            .filter(|it| it.reject_reason.is_none())
            .filter_map(|it| entries.get(&it.op))
        {
            let op = &entry.body.op;
            // The target of the revocation: all devices of a member, or one of them.
            let (member, device) =
                if let ControlOp::SetRole { member, .. } | ControlOp::Remove { member, .. } = op {
                    (Some(*member), None)
                } else if let ControlOp::Revoke { cutoff } = op {
                    (self.member_id_of(&cutoff.device), Some(cutoff.device))
                } else {
                    continue;
                };
            // A revocation of another member needs an owner's role, which an ouster takes away.
            if member == self.member_id_of(&entry.author) {
                // The pairs are only candidates: an operation may be void for another reason.
                // `undermines_ouster` narrows them down.
                let void = self.void_operations().filter_map(|(id, _)| entries.get(&id));
                pairs.extend(
                    void.filter(|it| {
                        self.member_id_of(&it.author) == member
                            && device.is_none_or(|device| device == it.author)
                    })
                    .map(|it| (entry, it)),
                );
            }
        }
        pairs
    }

    /// Returns whether the user has to choose a side before anything is written.
    pub fn is_undecided(&self) -> bool {
        self.dispute.as_ref().is_some_and(|it| it.state == DisputeState::Undecided)
    }
}

/// A consistent part of the history that no further operation fits into.
struct Side {
    kept: Operations,
    /// The operations that were set aside, without their descendants.
    claims: Vec<EnvelopeId>,
    state: ControlState,
}

/// Folds parts of the history, and compares them with the part that was applied.
struct Trial<'a> {
    standpoint: &'a Standpoint,
    entries: &'a Entries,
    fold: &'a dyn Fn(&Entries) -> ControlState,
    past: CausalIndex,
    /// All operations whose ancestors are here, each after these.
    order: Vec<EnvelopeId>,
    applied: Operations,
    applied_state: ControlState,
}

impl<'a> Trial<'a> {
    fn new(
        standpoint: &'a Standpoint,
        entries: &'a Entries,
        fold: &'a dyn Fn(&Entries) -> ControlState,
    ) -> Self {
        let past = CausalIndex::new(entries);
        let order = WaitingOperations::causal_order(entries);
        let (applied, applied_state) = Default::default();
        let mut trial = Self { standpoint, entries, fold, past, order, applied, applied_state };
        trial.applied = standpoint.applied.iter().flat_map(|it| trial.seen_by(*it)).collect();
        trial.applied_state = trial.fold_only(&trial.applied);
        trial
    }

    fn seen_by(&self, op: EnvelopeId) -> Operations {
        self.order.iter().copied().filter(|it| self.past.includes(op, *it)).collect()
    }

    fn fold_only<'b>(&self, ops: impl IntoIterator<Item = &'b EnvelopeId>) -> ControlState {
        (self.fold)(
            &ops.into_iter().filter_map(|it| Some((*it, self.entries.get(it)?.clone()))).collect(),
        )
    }

    /// Returns whether `state` undoes no ouster, and lets no target of one take back what it built
    /// on. Invariant: the state of every side is consistent.
    fn is_consistent(&self, state: &ControlState) -> bool {
        !state.void_operations().any(|(op, why)| self.is_undone(state, op, why))
            && !state
                .voided_by_own_member(self.entries)
                .into_iter()
                .any(|(revocation, void)| self.undermines_ouster(state, revocation, void))
    }

    /// Returns whether `revocation` comes from the target of a concurrent ouster, and `void` is
    /// either by the ouster's author, or was known to it and is a signature or in a fork of the
    /// target's log.
    fn undermines_ouster(
        &self,
        state: &ControlState,
        revocation: &ControlEntry,
        void: &ControlEntry,
    ) -> bool {
        let is_concurrent =
            |it| !self.past.includes(it, revocation.id) && !self.past.includes(revocation.id, it);
        // Work that the ouster had seen must survive in two cases: it is a signature, or the
        // revoking device wrote it itself. A device can only be concurrent with its own operation
        // if it forked its log, as backdating does.
        let is_protected = void.author == revocation.author || void.body.op.is_signature();
        // The possible ousters. A backdated revocation is concurrent with the one that it evades.
        let mut others = state.log.iter().filter(|it| {
            it.reject_reason.is_none() && it.device != revocation.author && is_concurrent(it.op)
        });
        // A revocation spares what it has seen, and rightly voids what follows it.
        is_concurrent(void.id)
            && others.any(|line| {
                // If the ousting device wrote `void`, the target has taken that device's rights.
                // That can happen between two devices of one owner.
                (line.device == void.author || is_protected && self.past.includes(line.op, void.id))
                    && self
                        .ouster(line.op)
                        .is_some_and(|it| it.targets.contains(&revocation.author))
            })
    }

    /// Returns the title of a review that is signed in the applied history, and that `state` has
    /// never had.
    fn lost_review(&self, state: &ControlState) -> Option<&String> {
        let mut reviews = self.applied_state.reviews.values();
        reviews
            .find(|it| it.all_signatures().next().is_some() && !state.reviews.contains_key(&it.id))
            .map(|it| &it.title)
    }

    /// Returns whether the void `op` is an ouster whose work no other one does in `state`.
    fn is_undone(&self, state: &ControlState, op: EnvelopeId, why: RejectReason) -> bool {
        let Some(ouster) = self.ouster(op) else { return false };
        // It was void already in the history that this device applied, so nothing is undone now.
        let is_settled =
            self.applied.contains(&op) && !self.applied_state.ousters.contains_key(&op);
        let replaces = |(other, kind): (&EnvelopeId, &RevocationKind)| {
            // Any ouster replaces a demotion. Only the loss of the device replaces a removal.
            let covers = |device: &DeviceId| {
                state.member_id_of(device).is_some_and(|it| kind.applies_to(*device, it))
                    && (matches!(ouster.kind, RevocationKind::Role(..))
                        || state.former.contains_key(device))
            };
            let mut of_targets =
                self.entries.values().filter(|it| ouster.targets.contains(&it.author));
            // A revocation spares the operations that it has seen. One that has seen more of the
            // targets' operations would let those through.
            let lets_more_count = of_targets
                .any(|it| self.past.includes(*other, it.id) && !self.past.includes(op, it.id));
            // The author of `op` must have taken the other author for a remaining owner. So a
            // target can't replace the ouster with a revocation of their own.
            let is_by_owner =
                self.entries.get(other).is_some_and(|it| ouster.owners.contains(&it.author));
            // A revocation that `op` had seen can't do its work, since `op` still took rights after
            // it. `Overruled` means that two owners changed the same role concurrently. Rank
            // settles that, whatever each had seen.
            !self.past.includes(op, *other)
                && ouster.targets.iter().all(covers)
                && is_by_owner
                && (!lets_more_count || why == RejectReason::Overruled)
        };
        !is_settled && !state.ousters.iter().any(replaces)
    }

    /// Returns `op` as an ouster; `None` if it is none. This depends only on the ancestors of `op`,
    /// which never change, so the result is cached.
    fn ouster(&self, op: EnvelopeId) -> Option<Ouster> {
        let find = || {
            let state = self.fold_only(&self.seen_by(op));
            let kind = *state.ousters.get(&op)?;
            // After `op`, removed devices are among the former ones, and demoted ones are still
            // current.
            let removed =
                state.former.iter().filter(|(_, it)| it.removal_op == op).map(|(device, _)| device);
            let demoted =
                state.devices.iter().filter(|(device, member)| kind.applies_to(**device, **member));
            let owners = state.devices.iter().filter(|(_, member)| state.is_owner(**member));
            Some(Ouster {
                kind,
                targets: demoted.map(|(device, _)| device).chain(removed).copied().collect(),
                owners: owners.map(|(device, _)| *device).collect(),
            })
        };
        self.standpoint.ousters.get(&op)?.get_or_init(find).clone()
    }

    /// Adds all operations to the consistent `kept` that leave it consistent.
    fn extend(&self, mut kept: Operations) -> Side {
        let mut rest: Vec<EnvelopeId> =
            self.order.iter().copied().filter(|it| !kept.contains(it)).collect();
        let mut claims = Vec::new();
        loop {
            let fold_with =
                |count: usize| self.fold_only(kept.iter().chain(rest.iter().take(count)));
            let state = fold_with(rest.len());
            if rest.is_empty() || self.is_consistent(&state) {
                kept.extend(rest);
                return Side { kept, claims, state };
            }
            // Any kind of operation can void an ouster indirectly, so the culprit is found by
            // bisection. Invariant: the first `fitting` operations are consistent with `kept`, and
            // the first `too_many` aren't.
            let mut fitting = 0;
            let mut too_many = rest.len();
            while too_many - fitting > 1 {
                let middle = usize::midpoint(fitting, too_many);
                if self.is_consistent(&fold_with(middle)) {
                    fitting = middle;
                } else {
                    too_many = middle;
                }
            }
            kept.extend(rest.drain(..fitting));
            let claim = rest.remove(0);
            // The descendants of a claim are set aside with it.
            rest.retain(|it| !self.past.includes(*it, claim));
            claims.push(claim);
        }
    }

    /// Returns a side for each claim that fits the applied history: it lost only to something that
    /// arrived with it.
    fn find_other_sides(&self, first: &Side) -> Vec<Side> {
        let mut sides = Vec::<Side>::new();
        let mut untried = first.claims.clone();
        let mut tried = Operations::new();
        while let Some(claim) = untried.pop() {
            let start = &self.applied | &self.seen_by(claim);
            if first.kept.contains(&claim)
                || !tried.insert(claim)
                || !self.is_consistent(&self.fold_only(&start))
            {
                continue;
            }
            let side = self.extend(start);
            if sides.iter().all(|it| it.kept != side.kept) {
                untried.extend(&side.claims);
                sides.push(side);
            }
        }
        sides
    }

    fn choose_side(&self) -> ControlState {
        let first = self.extend(self.applied.clone());
        let others = self.find_other_sides(&first);
        let mut sides: Vec<&Side> = others
            .iter()
            .chain([&first])
            .filter(|it| self.standpoint.belongs_to(&it.state))
            .collect();
        let has_device = |side: &&Side| {
            self.standpoint.keys.iter().any(|it| side.state.devices.contains_key(it))
        };
        // A side that has this device beats one that only knows the entered recovery code.
        if sides.iter().any(has_device) {
            sides.retain(has_device);
        } else if let Some(side) = self.side_of_code(&sides) {
            sides = vec![side];
        }
        let (mut state, dispute) = if sides.len() > 1 {
            self.await_choice(&sides)
        } else {
            self.follow(sides.pop().unwrap_or(&first))
        };
        state.waiting_count += self.entries.len() - self.order.len();
        state.dispute = Some(dispute);
        state
    }

    /// In a restore, returns the only side whose contested operations knew the recovery code. A
    /// removal comes with a new code, so that is the remover's side.
    fn side_of_code<'s>(&self, sides: &[&'s Side]) -> Option<&'s Side> {
        let code = sides.first()?.state.recovery_codes.last()?.op;
        let claims =
            || sides.iter().flat_map(|it| &it.claims).filter(|it| self.past.includes(**it, code));
        let mut found = sides.iter().filter(|side| claims().any(|it| side.kept.contains(it)));
        found.next().copied().filter(|_| found.next().is_none())
    }

    fn follow(&self, side: &Side) -> (ControlState, Dispute) {
        let is_refused = |op: &EnvelopeId| {
            self.standpoint.keys.iter().any(|it| side.state.refused_claims.contains(&(*it, *op)))
        };
        let state = if side.claims.iter().all(is_refused) {
            DisputeState::Chosen
        } else {
            DisputeState::Kept
        };
        (
            side.state.clone(),
            Dispute { state, claims: self.describe(side.claims.iter().copied().collect()) },
        )
    }

    fn await_choice(&self, sides: &[&Side]) -> (ControlState, Dispute) {
        // Until the user chooses, the device stays where it was. If it wasn't a member there, it
        // shows what all sides have in common.
        let state = if self.standpoint.belongs_to(&self.applied_state) {
            self.applied_state.clone()
        } else {
            self.fold_only(
                self.order.iter().filter(|op| sides.iter().all(|it| it.kept.contains(op))),
            )
        };
        let claims = sides.iter().flat_map(|it| &it.claims);
        let mut claims = self.describe(claims.copied().collect());
        for claim in &mut claims {
            claim.keeps_applied = sides.iter().any(|it| it.kept.contains(&claim.op));
            claim.can_follow |= claim.keeps_applied;
        }
        claims.retain(|it| it.can_follow);
        (state, Dispute { state: DisputeState::Undecided, claims })
    }

    fn describe(&self, claims: Operations) -> Vec<Claim> {
        let describe = |op: EnvelopeId| {
            let state = self.fold_only(&self.seen_by(op));
            let line = state.log.iter().rfind(|it| it.op == op)?;
            let card = state
                .device_card(&line.device)
                .or_else(|| Some(&state.former.get(&line.device)?.card));
            Some(Claim {
                op,
                what: line.what.clone(),
                device: single_line(card.map_or("", |it| &it.name)),
                can_follow: self.standpoint.belongs_to(&state),
                keeps_applied: false,
                lost_review: self.lost_review(&state).cloned(),
            })
        };
        claims.into_iter().filter_map(describe).collect()
    }
}
