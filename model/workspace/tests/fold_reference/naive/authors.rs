//! Second implementation of the rules: the author of an operation, with seniority, role and the
//! operations they knew.
//!
//! A revocation voids the concurrent operations of its target. This file also finds the
//! *exemptions*: work that an owner accepted, and submissions that an ending had seen.
//! `control/fold/exemptions.rs` gives the reasons. An *ending* is a reveal or a finish.
//!
//! The history is read repeatedly, and `self.assumed` holds what the previous reading found.
//! `index` is the operation being applied, and a rule returns `None` if it has no effect. A
//! `Device` also identifies the person whose first device it is.

use std::collections::BTreeSet;

use muster_model::control::op::Role;

use super::{Author, Exemptions, Person, PersonIndex, Rank, ReferenceFold};
use crate::history::{Device, OpIndex, Operation};

/// Reason why an operation has no author with rights.
pub(super) enum Denial {
    Stranger,
    Removed,
    Revoked,
    StandIn,
}

impl ReferenceFold<'_> {
    /// Returns the person who holds the keys of a device: for a stand-in, its recorder.
    pub(super) fn user_of(&self, device: Device) -> Option<PersonIndex> {
        self.person_of(*self.recorders.get(&device).unwrap_or(&device))
    }

    /// Returns the person to whom a present or removed device belongs.
    pub(super) fn person_of(&self, device: Device) -> Option<PersonIndex> {
        let has_device = |it: &Person| it.devices.contains(&device);
        let present = self.people.iter().position(has_device);
        let former_person =
            || self.former.contains_key(&device).then(|| self.former_person_of(device)).flatten();
        present.or_else(former_person)
    }

    /// Returns the person to whom a removed device belonged. They are found by the operation that
    /// admitted it.
    fn former_person_of(&self, device: Device) -> Option<PersonIndex> {
        let admission = self.admissions.get(&device)?;
        match &self.entries[admission.by].operation {
            Operation::Genesis => Some(0),
            Operation::Recover(_, _, person) => self.person_index(*person),
            Operation::Admit { ticket, .. } | Operation::AdmitStandIn { ticket, .. } => {
                let first_device = self.tickets[ticket].member.unwrap_or(device);
                self.person_index(first_device)
            }
            _ => None,
        }
    }

    /// Returns the place of the person whose first device is `first`.
    pub(super) fn person_index(&self, first_device: Device) -> Option<PersonIndex> {
        self.people.iter().position(|it| it.first_device == first_device)
    }

    /// Returns whether the author of `later` had seen `earlier`, or both are the same operation.
    pub(super) fn knew(&self, later: OpIndex, earlier: OpIndex) -> bool {
        self.causal_pasts[later].contains(&earlier)
    }

    pub(super) fn are_concurrent(&self, one: OpIndex, other: OpIndex) -> bool {
        !self.knew(one, other) && !self.knew(other, one)
    }

    /// Returns the seniority with which an operation was written.
    pub(super) fn rank(&self, index: OpIndex) -> Option<Rank> {
        let by = self.entries[index].by;
        let admission = self.admissions.get(&by)?;
        Some((admission.recovery.is_none(), self.person_of(by)?, admission.order))
    }

    /// Returns whether `one` prevails over `other`. Both are operations with their rank; with the
    /// same rank, the smaller id decides.
    pub(super) fn is_more_senior(&self, one: (Rank, OpIndex), other: (Rank, OpIndex)) -> bool {
        (one.0, self.entries[one.1].id) < (other.0, self.entries[other.1].id)
    }

    /// Returns whether `removal`, which removes the person of `device`, also removes the device.
    ///
    /// The device stays if it was admitted after the removal, or presented a recovery code without
    /// the author of the removal knowing it.
    pub(super) fn is_removed_with(&self, device: Device, removal: OpIndex) -> bool {
        let admission = self.admissions[&device];
        if admission.recovery.is_some_and(|it| !self.knew(removal, it)) {
            return false;
        }
        !self.knew(admission.by, removal)
    }

    /// Returns whether the operation removes the device with `rank` or its person, or lowers their
    /// role.
    fn takes_rights_from(&self, index: OpIndex, rank: Rank) -> bool {
        let (_, person, order) = rank;
        match &self.entries[index].operation {
            Operation::Revoke(device, _) => {
                self.admissions.get(device).is_some_and(|it| it.order == order)
            }
            Operation::Remove(target, _) => self.person_index(*target) == Some(person),
            Operation::SetRole(target, role, _) => {
                self.person_index(*target) == Some(person) && *role < self.people[person].role
            }
            _ => false,
        }
    }

    /// Returns the exemptions that this reading found.
    ///
    /// Accepted work is read before the revocations of its author. A pair is left out if it has
    /// that order anyway, or if the two would wait for each other.
    pub(super) fn find_exemptions(&self) -> Exemptions {
        let mut waits_for: BTreeSet<(OpIndex, OpIndex)> = BTreeSet::new();
        let mut revocations: Vec<OpIndex> = self.assumed.revocations.keys().copied().collect();
        revocations.sort_by_key(|it| self.entries[*it].id);
        for revocation in revocations {
            let late = self
                .accepted_work
                .iter()
                .filter(|(member, operation)| {
                    self.affects(revocation, *member) && self.assumed.part.contains(operation)
                })
                .map(|&(_, operation)| operation);
            let usable = late.filter(|it| {
                !self.knew(revocation, *it) && !self.must_follow(&waits_for, *it, revocation)
            });
            let usable: Vec<_> = usable.map(|it| (revocation, it)).collect();
            waits_for.extend(usable);
        }
        let endings = self
            .reviews
            .iter()
            .flat_map(|(index, review)| review.endings.iter().map(|it| (*index, *it)));
        Exemptions { endings: endings.collect(), waits_for }
    }

    /// Returns whether the revocation is about the device or its person.
    pub(super) fn affects(&self, revocation: OpIndex, device: Device) -> bool {
        let Some(person) = self.person_of(device) else { return false };
        match &self.entries[revocation].operation {
            Operation::Revoke(target, _) => *target == device,
            Operation::Remove(target, _) | Operation::SetRole(target, ..) => {
                self.person_index(*target) == Some(person)
            }
            _ => false,
        }
    }

    /// Returns whether `later` can only be read after `earlier`.
    ///
    /// An operation is read after its ancestors and after its exemptions; this follows both kinds
    /// of link. `waits_for` holds the pairs of an operation and another that it waits for.
    fn must_follow(
        &self,
        waits_for: &BTreeSet<(OpIndex, OpIndex)>,
        later: OpIndex,
        earlier: OpIndex,
    ) -> bool {
        let mut following = BTreeSet::from([earlier]);
        loop {
            let more: BTreeSet<OpIndex> = waits_for
                .iter()
                .filter(|(_, work)| following.iter().any(|it| self.knew(*work, *it)))
                .map(|(waiting, _)| *waiting)
                .collect();
            if more.is_subset(&following) {
                return following.iter().any(|it| self.knew(later, *it));
            }
            following.extend(more);
        }
    }

    /// Returns whether the author of `revocation` knew the operation, or it is work that an owner
    /// accepted.
    pub(super) fn counts_as_before(&self, revocation: OpIndex, index: OpIndex) -> bool {
        self.knew(revocation, index)
            || self.supports_owner(revocation, index)
            || (self.is_work(index)
                && self.assumed.exemptions.waits_for.contains(&(revocation, index)))
    }

    /// Returns whether a non-owner's `revocation` of their own rights would void an invitation or
    /// admission that a promotion to owner relied on.
    fn supports_owner(&self, revocation: OpIndex, index: OpIndex) -> bool {
        let entry = &self.entries[index];
        let (_, revoker, _) = self.assumed.revocations[&revocation];
        matches!(
            entry.operation,
            Operation::Invite { .. } | Operation::Admit { .. } | Operation::AdmitStandIn { .. }
        ) && self.person_of(entry.by) == Some(revoker)
            && self.people[revoker].role < Role::Owner
            && self.assumed.revocations.keys().any(|it| {
                matches!(self.entries[*it].operation, Operation::SetRole(_, Role::Owner, _))
                    && self.knew(*it, index)
                    && !self.knew(*it, revocation)
            })
    }

    /// Returns whether the operation runs a review, or is an invitation such as a guest gets.
    fn is_work(&self, index: OpIndex) -> bool {
        let entry = &self.entries[index];
        let suits_guest = |role, member: Option<Device>| {
            role == Role::Respondent
                && member
                    .and_then(|it| self.person_index(it))
                    .is_none_or(|it| self.people[it].is_guest)
        };
        match entry.operation {
            Operation::Invite { role, member, .. } => suits_guest(role, member),
            Operation::AdmitStandIn { ticket, .. } => {
                self.tickets.get(&ticket).is_none_or(|it| suits_guest(it.role, it.member))
            }
            Operation::LaneKey { whose, .. } => {
                self.person_index(whose) == self.person_of(entry.by)
            }
            Operation::CreateAssessment
            | Operation::OpenReview(..)
            | Operation::Assign { .. }
            | Operation::Submit { .. }
            | Operation::Reveal(..)
            | Operation::DeliverReply { .. }
            | Operation::CorrectReview(_)
            | Operation::DiscardCorrection(_)
            | Operation::SetDue(..)
            | Operation::AskToSign(..)
            | Operation::Sign(..)
            | Operation::Finish { .. } => true,
            _ => false,
        }
    }

    /// Returns whether the operation is a lane key or submission that survives the concurrent
    /// `removal`: the author of an ending had seen the operation, but not the removal.
    fn is_exempt(&self, index: OpIndex, removal: OpIndex) -> bool {
        let (Operation::LaneKey { review, .. }
        | Operation::Submit { review, .. }
        | Operation::DeliverReply { review, .. }) = self.entries[index].operation
        else {
            return false;
        };
        let had_seen = |(of, ending): &(OpIndex, OpIndex)| {
            *of == review && self.knew(*ending, index) && !self.knew(*ending, removal)
        };
        self.are_concurrent(index, removal) && self.assumed.exemptions.endings.iter().any(had_seen)
    }

    /// Returns the author with the role that counts; `None` if a revocation took their rights, even
    /// a concurrent one.
    pub(super) fn author(&self, index: OpIndex) -> Option<Author> {
        self.check_author(index).ok()
    }

    pub(super) fn check_author(&self, index: OpIndex) -> Result<Author, Denial> {
        if !self.knew(index, 0) {
            return Err(Denial::Stranger);
        }
        let by = self.entries[index].by;
        let person = self.person_of(by).ok_or(Denial::Stranger)?;
        let mut role = self.people[person].role;
        for (revocation, rank) in &self.assumed.revocations {
            if self.counts_as_before(*revocation, index) {
                continue;
            }
            let is_concurrent = self.are_concurrent(*revocation, index);
            // If two authors revoke each other concurrently, the more senior one prevails.
            if is_concurrent
                && self.takes_rights_from(index, *rank)
                && self.is_more_senior(
                    (self.rank(index).ok_or(Denial::Stranger)?, index),
                    (*rank, *revocation),
                )
            {
                continue;
            }
            match &self.entries[*revocation].operation {
                Operation::SetRole(target, lower, _)
                    if is_concurrent && self.person_index(*target) == Some(person) =>
                {
                    role = role.min(*lower);
                }
                Operation::Remove(..) | Operation::Revoke(..)
                    if self.is_exempt(index, *revocation) => {}
                Operation::Remove(target, _)
                    if self.person_index(*target) == Some(person)
                        && self.is_removed_with(by, *revocation) =>
                {
                    return Err(Denial::Removed);
                }
                Operation::Revoke(device, _) if *device == by => return Err(Denial::Revoked),
                _ => {}
            }
        }
        if self.user_of(by) != Some(person) && !self.answers_or_leaves(index, person) {
            return Err(Denial::StandIn);
        }
        Ok(Author { person, role })
    }

    /// Returns whether the operation is one that a stand-in of `person` may write.
    fn answers_or_leaves(&self, index: OpIndex, person: PersonIndex) -> bool {
        let guest = self.people[person].first_device;
        let is_promoted = self.assumed.revocations.keys().any(|it| {
            let Operation::SetRole(of, role, _) = self.entries[*it].operation else { return false };
            of == guest && role >= Role::Facilitator && !self.knew(*it, index)
        });
        match self.entries[index].operation {
            Operation::LaneKey { .. } | Operation::Submit { .. } => true,
            Operation::Revoke(device, _) => device == self.entries[index].by,
            Operation::Remove(target, _) => target == guest && !is_promoted,
            _ => false,
        }
    }

    pub(super) fn is_present(&self, device: Device) -> bool {
        self.people.iter().any(|it| it.devices.contains(&device))
    }

    pub(super) fn may_answer(&self, first_device: Device) -> bool {
        self.person_index(first_device).is_some_and(|it| self.people[it].role >= Role::Respondent)
    }

    /// Returns whether the person can be assigned questions: their role may answer, and they aren't
    /// removed.
    pub(super) fn may_be_asked(&self, first_device: Device) -> bool {
        self.may_answer(first_device)
            && self.person_index(first_device).is_some_and(|it| self.people[it].removed.is_none())
    }
}
