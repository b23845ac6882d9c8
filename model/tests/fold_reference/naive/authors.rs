//! Second implementation of the rules: the author of an operation, with seniority, role and the operations they knew.
//!
//! It also finds the receipts: confirmations that keep an operation valid although a revocation is concurrent with it.
//! A *conclusion* is a reveal or a closing.

use std::collections::BTreeSet;

use muster_model::control::op::Role;

use super::{
    Author, Conclusion, Confirmation, Person, PersonIndex, Rank, Receipts, ReferenceFold, Review,
};
use crate::history::{Device, OpIndex, Operation};

impl ReferenceFold<'_> {
    /// Returns the person to whom a present or removed device belongs.
    pub(super) fn owner_of(&self, device: Device) -> Option<PersonIndex> {
        let has_device = |it: &Person| it.devices.contains(&device);
        let present = self.people.iter().position(has_device);
        let former_owner =
            || self.former.contains_key(&device).then(|| self.former_owner_of(device)).flatten();
        present.or_else(former_owner)
    }

    /// Returns the person to whom a removed device belonged. They are found by the operation that admitted it.
    fn former_owner_of(&self, device: Device) -> Option<PersonIndex> {
        let admission = self.admissions.get(&device)?;
        match &self.entries[admission.by].operation {
            Operation::Genesis | Operation::Recover(..) => Some(0),
            Operation::Admit { ticket, .. } => {
                let first = self.tickets[ticket].member.unwrap_or(device);
                self.person_index(first)
            }
            _ => None,
        }
    }

    /// Returns the place of the person whose first device is `first`.
    pub(super) fn person_index(&self, first: Device) -> Option<PersonIndex> {
        self.people.iter().position(|it| it.first == first)
    }

    /// Returns whether the author of `later` had seen `earlier`, or both are the same operation.
    pub(super) fn knew(&self, later: OpIndex, earlier: OpIndex) -> bool {
        self.known_before[later].contains(&earlier)
    }

    pub(super) fn are_concurrent(&self, one: OpIndex, other: OpIndex) -> bool {
        !self.knew(one, other) && !self.knew(other, one)
    }

    /// Returns the seniority with which an operation was written.
    pub(super) fn rank(&self, index: OpIndex) -> Option<Rank> {
        let by = self.entries[index].by;
        let admission = self.admissions.get(&by)?;
        Some((admission.recovery.is_none(), self.owner_of(by)?, admission.order))
    }

    /// Returns whether `one` prevails over `other`. Both are operations with their rank; with the same rank, the smaller id
    /// decides.
    pub(super) fn is_more_senior(&self, one: (Rank, OpIndex), other: (Rank, OpIndex)) -> bool {
        (one.0, self.entries[one.1].id) < (other.0, self.entries[other.1].id)
    }

    /// Returns whether `removal` also removes `device`. It does so with devices that were admitted
    /// concurrently, except one that was admitted by a recovery code concurrently with the removal.
    pub(super) fn is_removed_with(&self, device: Device, removal: OpIndex) -> bool {
        let admission = self.admissions[&device];
        if admission.recovery.is_some_and(|it| !self.knew(removal, it)) {
            return false;
        }
        !self.knew(admission.by, removal)
    }

    /// Returns whether the operation is a revocation. A role change is one only if the new role is lower.
    fn is_revocation(&self, index: OpIndex) -> bool {
        match &self.entries[index].operation {
            Operation::Remove(..) | Operation::Revoke(..) => true,
            Operation::SetRole(target, role, _) => {
                self.person_index(*target).is_some_and(|it| *role < self.people[it].role)
            }
            _ => false,
        }
    }

    /// Returns the receipts that this reading found.
    ///
    /// A confirmation is read before a revocation if it names a device that the revocation affects. It is read before a
    /// reveal or closing if it knew submissions that the author didn't. In both cases, that must be possible: the
    /// confirmation may not follow from the other operation.
    pub(super) fn find_receipts(&self) -> Receipts {
        let mut confirmed: BTreeSet<(OpIndex, OpIndex)> = BTreeSet::new();
        let mut revocations: Vec<OpIndex> = self.assumed.revocations.keys().copied().collect();
        revocations.sort_by_key(|it| self.entries[*it].id);
        for revocation in revocations {
            let usable = self.confirmations.iter().filter(|confirmation| {
                self.is_about(confirmation, revocation)
                    && !self.knew(revocation, confirmation.index)
                    && !self.must_follow(&confirmed, confirmation.index, revocation)
            });
            let usable: Vec<_> = usable.map(|it| (revocation, it.index)).collect();
            confirmed.extend(usable);
        }
        let conclusions: Vec<Conclusion> =
            self.reveals.iter().chain(&self.closings).copied().collect();
        let mut sorted = conclusions.clone();
        sorted.sort_by_key(|it| self.entries[it.index].id);
        for conclusion in sorted {
            let usable = self.confirmations.iter().filter(|confirmation| {
                confirmation.by.role >= Role::Facilitator
                    && self.has_missed_submission(conclusion, confirmation.index)
                    && !self.knew(conclusion.index, confirmation.index)
                    && !self.must_follow(&confirmed, confirmation.index, conclusion.index)
            });
            let usable: Vec<_> = usable.map(|it| (conclusion.index, it.index)).collect();
            confirmed.extend(usable);
        }
        Receipts { conclusions, confirmed }
    }

    /// Returns whether the confirmation knew a submission that the reveal or closing didn't. It is `false` if the
    /// result was already signed without knowing the confirmation.
    fn has_missed_submission(&self, conclusion: Conclusion, confirmation: OpIndex) -> bool {
        let Some(review) = self.reviews.get(&conclusion.review) else { return false };
        let mut submissions = review.lanes.values().flat_map(|it| &it.submissions);
        !self.is_signed_without(review, conclusion, confirmation)
            && submissions.any(|(index, _)| {
                self.knew(confirmation, *index) && !self.knew(conclusion.index, *index)
            })
    }

    /// Returns whether the result of a reveal or closing was signed by another person, or signed and closed, without
    /// knowing the confirmation.
    fn is_signed_without(
        &self,
        review: &Review,
        conclusion: Conclusion,
        confirmation: OpIndex,
    ) -> bool {
        let closings = self.closings.iter().filter(|it| it.review == conclusion.review);
        let mut closings = closings
            .map(|it| it.index)
            .filter(|it| *it == conclusion.index || self.knew(*it, conclusion.index));
        let unaware: Vec<(OpIndex, Device)> =
            review.signed.iter().copied().filter(|it| !self.knew(it.0, confirmation)).collect();
        let is_signed_by_other = unaware.iter().any(|(signature, signer)| {
            *signer != conclusion.by && self.knew(*signature, conclusion.index)
        });
        is_signed_by_other
            || closings.any(|closing| {
                !self.knew(closing, confirmation)
                    && unaware
                        .iter()
                        .any(|(signature, _)| !self.are_concurrent(*signature, closing))
            })
    }

    /// Returns the ancestors of the operation and of its confirmations; `None` if it has no confirmations.
    pub(super) fn confirmed_past(&self, index: OpIndex) -> Option<BTreeSet<OpIndex>> {
        let confirmations = self.assumed.receipts.confirmations_before(index);
        let confirmed: Vec<&BTreeSet<OpIndex>> =
            confirmations.map(|it| &self.known_before[it]).collect();
        let own = &self.known_before[index];
        (!confirmed.is_empty())
            .then(|| confirmed.into_iter().chain([own]).flatten().copied().collect())
    }

    /// Returns whether the confirmation names a device that the revocation affects. A person who gets a lower role can't
    /// confirm their own operations.
    fn is_about(&self, confirmation: &Confirmation, revocation: OpIndex) -> bool {
        let Operation::ConfirmLogs(logs) = &self.entries[confirmation.index].operation else {
            return false;
        };
        let mut devices = logs.iter().map(|(device, _)| *device);
        match &self.entries[revocation].operation {
            Operation::Revoke(target, _) => devices.any(|it| it == *target),
            Operation::Remove(target, _) | Operation::SetRole(target, ..) => {
                let person = self.person_index(*target);
                let is_own = matches!(self.entries[revocation].operation, Operation::SetRole(..))
                    && person == Some(confirmation.by.person);
                !is_own && devices.any(|it| person.is_some() && self.owner_of(it) == person)
            }
            _ => false,
        }
    }

    /// Returns whether `later` can only be read after `earlier`: it follows from it, or from an operation that waits for a
    /// confirmation which does. `confirmed` are the operations that wait, each with its confirmation.
    fn must_follow(
        &self,
        confirmed: &BTreeSet<(OpIndex, OpIndex)>,
        later: OpIndex,
        earlier: OpIndex,
    ) -> bool {
        let mut following = BTreeSet::from([earlier]);
        loop {
            let more: BTreeSet<OpIndex> = confirmed
                .iter()
                .filter(|(_, confirmation)| {
                    following.iter().any(|it| self.knew(*confirmation, *it))
                })
                .map(|(waiting, _)| *waiting)
                .collect();
            if more.is_subset(&following) {
                return following.iter().any(|it| self.knew(later, *it));
            }
            following.extend(more);
        }
    }

    /// Returns whether the author of `revocation` knew the operation, or others confirmed it.
    ///
    /// Confirmations don't help an operation that takes rights from the author of `revocation`, nor a new recovery code.
    pub(super) fn is_known_to(&self, revocation: OpIndex, index: OpIndex) -> bool {
        let target = match &self.entries[index].operation {
            Operation::SetRole(target, ..) | Operation::Remove(target, _) => {
                self.person_index(*target)
            }
            Operation::Revoke(device, _) => self.owner_of(*device),
            _ => None,
        };
        let revoker = self.assumed.revocations.get(&revocation).map(|(_, person, _)| *person);
        let is_unconfirmable = (self.is_revocation(index) && target.is_some() && target == revoker)
            || matches!(self.entries[index].operation, Operation::ReplaceRecovery(_));
        let mut confirmations = self.assumed.receipts.confirmations_before(revocation);
        self.knew(revocation, index)
            || (!is_unconfirmable && confirmations.any(|it| self.knew(it, index)))
    }

    /// Returns whether the operation is about answers, and a reveal or closing had seen it and not `removal`.
    fn has_receipt(&self, index: OpIndex, removal: OpIndex) -> bool {
        let (Operation::LaneKey { review, .. }
        | Operation::Submit { review, .. }
        | Operation::PublishKey(review, _)) = self.entries[index].operation
        else {
            return false;
        };
        let had_seen = |it: &Conclusion| {
            it.review == review && self.knew(it.index, index) && !self.knew(it.index, removal)
        };
        self.are_concurrent(index, removal)
            && self.assumed.receipts.conclusions.iter().any(had_seen)
    }

    /// Returns the author with the role that counts; `None` if a revocation took their rights, even a concurrent one.
    pub(super) fn author(&self, index: OpIndex) -> Option<Author> {
        if !self.knew(index, 0) {
            return None;
        }
        let by = self.entries[index].by;
        let person = self.owner_of(by)?;
        let mut role = self.people[person].role;
        for (revocation, rank) in &self.assumed.revocations {
            if self.is_known_to(*revocation, index) {
                continue;
            }
            let is_concurrent = self.are_concurrent(*revocation, index);
            // Of two concurrent revocations, that of the more senior author prevails.
            if is_concurrent
                && self.is_revocation(index)
                && self.is_more_senior((self.rank(index)?, index), (*rank, *revocation))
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
                    if self.has_receipt(index, *revocation) => {}
                Operation::Remove(target, _)
                    if self.person_index(*target) == Some(person)
                        && self.is_removed_with(by, *revocation) =>
                {
                    return None;
                }
                Operation::Revoke(device, _) if *device == by => return None,
                _ => {}
            }
        }
        Some(Author { person, role })
    }

    pub(super) fn is_present(&self, device: Device) -> bool {
        self.people.iter().any(|it| it.devices.contains(&device))
    }

    pub(super) fn may_answer(&self, first: Device) -> bool {
        self.person_index(first).is_some_and(|it| self.people[it].role >= Role::Respondent)
    }

    pub(super) fn may_be_asked(&self, first: Device) -> bool {
        self.may_answer(first)
            && self.person_index(first).is_some_and(|it| self.people[it].removed.is_none())
    }
}
