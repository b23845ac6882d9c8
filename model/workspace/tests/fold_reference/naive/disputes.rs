//! Second implementation of the rules: histories that undo an *ouster*, which is a revocation of an
//! owner or their device.

use std::collections::BTreeSet;

use muster_model::control::op::Role;

use super::{ReferenceFold, read};
use crate::history::{DEVICES, Device, OpIndex, Operation};

/// An ouster in the state that its author had.
struct Ouster {
    index: OpIndex,
    /// Devices that lose an owner's rights.
    targets: BTreeSet<Device>,
    /// Devices that keep them.
    owners: BTreeSet<Device>,
}

impl ReferenceFold<'_> {
    /// Returns whether this reading undoes no ouster.
    pub(crate) fn is_consistent(&self) -> bool {
        self.log.iter().all(|(index, had_effect)| match self.ouster(*index) {
            Some(ouster) if *had_effect => !self.is_undermined(&ouster),
            Some(ouster) => self
                .log
                .iter()
                .any(|&(earlier, _)| self.is_ouster(earlier) && self.replaces(earlier, &ouster)),
            None => true,
        })
    }

    /// Returns the person or device that a revocation names.
    fn revoked(&self, index: OpIndex) -> Option<Device> {
        match self.entries[index].operation {
            Operation::SetRole(target, ..)
            | Operation::Remove(target, _)
            | Operation::Revoke(target, _) => Some(target),
            _ => None,
        }
    }

    /// Returns whether the operation took rights from a person whom its author took for an owner.
    fn is_ouster(&self, index: OpIndex) -> bool {
        let Some(person) = self.revoked(index).and_then(|it| self.person_of(it)) else {
            return false;
        };
        let person = &self.people[person];
        let known = person
            .later_roles
            .iter()
            .rfind(|&&(change, ..)| change != index && self.knew(index, change));
        self.log.contains(&(index, true))
            && known.map_or(person.first_role, |&(_, role, _)| role) == Role::Owner
            && !matches!(self.entries[index].operation, Operation::SetRole(_, Role::Owner, _))
    }

    fn ouster(&self, index: OpIndex) -> Option<Ouster> {
        self.revoked(index)?;
        let known = read(self.entries, self.causal_pasts, &self.causal_pasts[index]);
        let is_target = |device: &Device| {
            known
                .former
                .get(device)
                .map_or(known.affects(index, *device), |it| it.removed_by == index)
        };
        let owners = known
            .people
            .iter()
            .filter(|it| it.role == Role::Owner)
            .flat_map(|it| it.devices.clone())
            .collect();
        known.is_ouster(index).then(|| Ouster {
            index,
            targets: (0..DEVICES).filter(is_target).collect(),
            owners,
        })
    }

    /// Returns whether `other` does the work of the void `ouster`.
    fn replaces(&self, other: OpIndex, ouster: &Ouster) -> bool {
        let is_demotion = matches!(self.entries[ouster.index].operation, Operation::SetRole(..));
        let mut further = self.causal_pasts[other].difference(&self.causal_pasts[ouster.index]);
        !self.knew(ouster.index, other)
            && ouster.owners.contains(&self.entries[other].by)
            && ouster
                .targets
                .iter()
                .all(|it| self.affects(other, *it) && (is_demotion || self.former.contains_key(it)))
            && (self.overruled.contains(&ouster.index)
                || !further.any(|it| ouster.targets.contains(&self.entries[*it].by)))
    }

    /// Returns whether a target of `ouster` concurrently revoked their own rights, and so voided
    /// what it built on.
    fn is_undermined(&self, ouster: &Ouster) -> bool {
        let by = |index: OpIndex| self.entries[index].by;
        let with_effect = |wanted: bool| {
            self.log
                .iter()
                .filter(move |&&(_, has_effect)| has_effect == wanted)
                .map(|&(index, _)| index)
        };
        let mut own_revocations = with_effect(true).filter(|it| {
            self.revoked(*it)
                .is_some_and(|target| self.person_of(target) == self.person_of(by(*it)))
                && ouster.targets.contains(&by(*it))
                && by(*it) != by(ouster.index)
                && self.are_concurrent(*it, ouster.index)
        });
        own_revocations.any(|revocation| {
            with_effect(false).any(|void| {
                let is_signature = matches!(
                    self.entries[void].operation,
                    Operation::Sign(..) | Operation::Finish { is_signed: true, .. }
                );
                let is_built_on =
                    self.knew(ouster.index, void) && (is_signature || by(void) == by(revocation));
                self.affects(revocation, by(void))
                    && self.are_concurrent(revocation, void)
                    && (by(void) == by(ouster.index) || is_built_on)
            })
        })
    }
}
