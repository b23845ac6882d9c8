//! Second implementation of the rules: changed roles, removals and revoked devices.
//!
//! The history is read repeatedly, and `self.assumed` holds what the previous reading found.
//! `index` is the operation being applied, and a rule returns `None` if it has no effect. A
//! `Device` also identifies the person whose first device it is.

use std::collections::BTreeSet;

use muster_model::control::op::{Role, WorkDecision};

use super::{Author, ReferenceFold, RemovedDevice, Ticket};
use crate::history::{Cutoffs, Device, OpIndex, Operation};

impl ReferenceFold<'_> {
    pub(super) fn apply_to_rights(
        &mut self,
        index: OpIndex,
        author: Author,
        operation: Operation,
    ) -> Option<()> {
        match operation {
            Operation::SetRole(target, role, cutoffs) => {
                author.require(Role::Owner)?;
                let person = self.person_index(target)?;
                if self.people[person].removed.is_some() {
                    return None;
                }
                if self.is_overruled(index, target)? {
                    self.overruled.insert(index);
                    return None;
                }
                self.record_revocation(index)?;

                self.people[person].role = role;
                self.people[person].later_roles.push((index, role, cutoffs));
                Some(())
            }
            Operation::Remove(target, cutoffs) => self.remove(index, author, target, &cutoffs),
            Operation::Revoke(device, heads) => {
                let person = self.person_of(device)?;
                if person != author.person {
                    author.require(Role::Owner)?;
                }
                if self.former.get(&device).is_some_and(|it| self.knew(index, it.removed_by)) {
                    return None;
                }
                self.record_revocation(index)?;
                self.remove_device(index, device, heads);
                Some(())
            }
            Operation::DecideWork(device, late, decision) => {
                author.require(Role::Owner)?;
                if decision == WorkDecision::Accept {
                    self.accepted_work.extend(late.into_iter().map(|it| (device, it)));
                }
                Some(())
            }
            _ => None,
        }
    }

    /// Returns whether a more senior author concurrently gave the person another role.
    fn is_overruled(&self, index: OpIndex, target: Device) -> Option<bool> {
        let own = (self.rank(index)?, index);
        let mut revocations = self.assumed.revocations.iter();
        Some(revocations.any(|(other, rank)| {
            matches!(&self.entries[*other].operation, Operation::SetRole(it, ..) if *it == target)
                && self.are_concurrent(*other, index)
                && self.is_more_senior((*rank, *other), own)
        }))
    }

    /// Records the revocation, so that the next reading assumes it.
    ///
    /// Returns `None` unless this reading assumes it already: a revocation only takes effect in a
    /// reading that has also voided the concurrent operations of its target.
    fn record_revocation(&mut self, index: OpIndex) -> Option<()> {
        let rank = self.rank(index)?;
        self.effective_revocations.insert(index, rank);
        self.assumed.revocations.contains_key(&index).then_some(())
    }

    /// Removes a person with all devices that this removal includes.
    fn remove(
        &mut self,
        index: OpIndex,
        author: Author,
        target: Device,
        cutoffs: &Cutoffs,
    ) -> Option<()> {
        let person = self.person_index(target)?;
        if person != author.person {
            author.require(Role::Owner)?;
        }
        if self.people[person].removed.is_some_and(|(removal, _)| self.knew(index, removal)) {
            return None;
        }
        self.record_revocation(index)?;
        // The recorder removes a guest with the stand-in device.
        let device = self.entries[index].by;
        let remover = if self.is_present(device) { self.user_of(device)? } else { author.person };
        let removed_before: BTreeSet<Device> = self.former.keys().copied().collect();
        for device in self.people[person].devices.clone() {
            if self.is_removed_with(device, index) {
                let named = cutoffs.iter().filter(|(it, _)| *it == device);
                let heads = named.flat_map(|(_, heads)| heads.clone()).collect();
                self.remove_device(index, device, heads);
            }
        }
        // For a device that an earlier operation had removed, this cutoff applies in addition.
        for (device, heads) in cutoffs {
            if removed_before.contains(device) && self.person_of(*device) == Some(person) {
                self.former.get_mut(device)?.cutoffs.push(heads.clone());
            }
        }
        if self.people[person].devices.is_empty() {
            let by = self.people[remover].first_device;
            self.people[person].removed.get_or_insert((index, by));
            self.revoke_tickets(index, |it| it.member == Some(target));
            self.ask_no_more(target);
            self.drop_requests();
        }
        Some(())
    }

    /// Ends the assignments of a removed member in the open reviews in which they have no lane yet.
    fn ask_no_more(&mut self, target: Device) {
        for review in self.reviews.values_mut() {
            if review.is_open()
                && !review.lanes.contains_key(&target)
                && review.assigned.remove(&target)
            {
                review.assigned_before_removal.insert(target);
            }
        }
    }

    /// Removes a device, of which the operations up to `heads` count.
    fn remove_device(&mut self, index: OpIndex, device: Device, heads: Vec<OpIndex>) {
        if let Some(former) = self.former.get_mut(&device) {
            former.cutoffs.push(heads);
            return;
        }
        for person in &mut self.people {
            person.devices.retain(|it| *it != device);
        }
        self.former.insert(device, RemovedDevice { removed_by: index, cutoffs: vec![heads] });
        self.revoke_tickets(index, |it| it.made_on == device);
        self.drop_requests();
    }

    fn revoke_tickets(&mut self, index: OpIndex, is_affected: impl Fn(&Ticket) -> bool) {
        let affected =
            self.tickets.iter().filter(|(_, it)| is_affected(it)).map(|(number, _)| *number);
        for ticket in affected.collect::<Vec<_>>() {
            self.revoke_ticket(index, ticket);
        }
    }

    /// Drops the requests of devices whose ticket is revoked.
    pub(super) fn drop_requests(&mut self) {
        let waiting = self.waiting.clone().into_iter();
        self.waiting =
            waiting.filter(|(_, ticket)| self.takes_requests(&self.tickets[ticket])).collect();
    }
}
