//! Second implementation of the rules: the recovery code, and the marks of devices.
//!
//! `index` is the operation being applied, and a rule returns `None` if it has no effect. A
//! `Device` also identifies the person whose first device it is.

use std::collections::BTreeSet;

use muster_model::control::op::Role;

use super::{Author, ReferenceFold};
use crate::history::{CodeNumber, Device, HistoryEntry, OpIndex, Operation};

/// Returns the recoveries that are concurrent with any replacement of the code.
pub(super) fn disputed_recoveries(
    entries: &[HistoryEntry],
    pasts: &[BTreeSet<OpIndex>],
    part: &BTreeSet<OpIndex>,
) -> BTreeSet<OpIndex> {
    let mut disputed = BTreeSet::new();
    for (index, entry) in entries.iter().enumerate() {
        for (other_index, other) in entries.iter().enumerate() {
            if matches!(entry.operation, Operation::Recover(..))
                && matches!(other.operation, Operation::ReplaceRecovery(_))
                && part.contains(&other_index)
                && !pasts[index].contains(&other_index)
                && !pasts[other_index].contains(&index)
            {
                disputed.insert(index);
            }
        }
    }
    disputed
}

impl ReferenceFold<'_> {
    /// Admits a device that presents a recovery code, and makes its person an owner. A new device
    /// becomes one of `owner`, who must be or have been an owner; a known one stays with its
    /// person. A new device that names itself takes over as a new owner.
    pub(super) fn recover(
        &mut self,
        index: OpIndex,
        device: Device,
        code: CodeNumber,
        owner: Device,
    ) -> Option<()> {
        // The last code that the author knew is valid.
        let (_, valid_code) =
            self.codes.iter().rev().find(|(set_by, _)| self.knew(index, *set_by))?;
        if *valid_code != code || self.former.contains_key(&device) || self.has_recovered(device) {
            return None;
        }
        let is_new = !self.is_present(device);
        let takes_over = is_new && owner == device;
        if is_new && !takes_over {
            let named = &self.people[self.person_index(owner)?];
            let roles = named.later_roles.iter().map(|(_, role, _)| *role);
            roles.chain([named.first_role]).find(|it| *it == Role::Owner)?;
        }
        if self.assumed.suspended.contains(&index) {
            self.suspended_recoveries.insert(index, device);
            return None;
        }
        if takes_over {
            self.add_person(device, Role::Owner);
            self.admit_device(index, device);
        } else if is_new {
            let person = self.person_index(owner)?;
            self.people[person].devices.push(device);
            self.people[person].removed = None;
            self.ask_again(owner);
            self.admit_device(index, device);
            self.waiting.remove(&device);
            self.marks.insert(device, None);
        }
        self.admissions.get_mut(&device)?.recovery = Some(index);
        let person = self.person_of(device)?;
        if self.people[person].role < Role::Owner {
            self.people[person].role = Role::Owner;
            self.people[person].later_roles.push((index, Role::Owner, Vec::new()));
        }
        Some(())
    }

    fn has_recovered(&self, device: Device) -> bool {
        self.admissions.get(&device).is_some_and(|it| it.recovery.is_some())
    }

    /// Removes the mark of a device, if an unmarked device of the same person says so.
    pub(super) fn approve_device(
        &mut self,
        index: OpIndex,
        by: Author,
        device: Device,
    ) -> Option<()> {
        if self.person_of(device)? != by.person || self.marks.contains_key(&self.entries[index].by)
        {
            return None;
        }
        self.signer(index)?;
        self.marks.remove(&device).map(drop)
    }

    /// Returns the recoveries that are still suspended at the end of this reading.
    pub(crate) fn still_suspended(&self) -> BTreeSet<OpIndex> {
        let suspended =
            self.suspended_recoveries.iter().filter(|(_, device)| !self.has_recovered(**device));
        suspended.map(|(index, _)| *index).collect()
    }

    /// Returns the recovery to release next. Of several, it is the one that most people knew before
    /// any other.
    pub(super) fn next_released(&self) -> Option<OpIndex> {
        let suspended = self.still_suspended();
        let witnesses = |recovery: OpIndex| {
            let knows_only_this =
                |index: OpIndex| suspended.intersection(&self.causal_pasts[index]).eq([&recovery]);
            let lines = self
                .log
                .iter()
                .filter(|(index, had_effect)| *had_effect && knows_only_this(*index));
            let people = lines.filter_map(|(index, _)| self.person_of(self.entries[*index].by));
            people.collect::<BTreeSet<_>>().len()
        };
        let released = suspended.iter().copied().filter(|recovery| {
            !self.codes.iter().any(|(it, _)| self.are_concurrent(*it, *recovery))
        });
        released.max_by_key(|it| (witnesses(*it), self.entries[*it].id))
    }
}
