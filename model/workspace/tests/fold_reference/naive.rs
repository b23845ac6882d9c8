//! The rules of the control history, implemented a second time as simply as possible. It shares no
//! code with the fold and computes everything again at every step.
//!
//! A revocation is an operation that takes rights away: another role, a removal, a revoked device.
//! It also affects concurrent operations, which may have been read before it. So each reading of
//! the history assumes that certain revocations apply. Those that had effect are assumed in the
//! next reading, until both are equal.
//!
//! People are identified by the number of their first device, and assessments and reviews by the
//! index of the operation that created them. A rule returns `None` if its operation has no effect.

mod authors;
mod corrections;
mod disputes;
mod finishes;
mod free_text;
mod joining;
mod recovery;
mod reviews;
mod rights;

use std::collections::{BTreeMap, BTreeSet};

use muster_model::control::op::{Role, Secrecy};

use crate::history::{
    CodeNumber, Cutoffs, Device, HeadSet, HistoryEntry, KeyNumber, NamedItem, OpIndex, Operation,
    TicketNumber,
};

/// The place of a person in the list of people, which begins with the most senior one.
type PersonIndex = usize;

/// Seniority of the author of a revocation; the lowest is the most senior.
///
/// The parts are: `false` if the device presented a recovery code, the seniority of the person, and
/// the place of the device in the order of admission.
type Rank = (bool, PersonIndex, usize);

/// Author of an operation, with the role that counts for it.
#[derive(Debug, Clone, Copy)]
struct Author {
    person: PersonIndex,
    role: Role,
}

impl Author {
    /// Returns `None`, so that the operation has no effect, if the author's role is lower.
    fn require(self, role: Role) -> Option<()> {
        (self.role >= role).then_some(())
    }
}

/// Findings of earlier readings of the history, which the next reading takes as given.
#[derive(Debug, Clone, Default)]
struct Assumptions {
    revocations: BTreeMap<OpIndex, Rank>,
    exemptions: Exemptions,
    /// The operations that are read: all, or one side of a dispute.
    part: BTreeSet<OpIndex>,
    /// Recoveries that are taken to be void.
    suspended: BTreeSet<OpIndex>,
}

/// Reasons for an operation to count although a revocation hadn't seen it;
/// `control/fold/exemptions.rs` explains the rule.
#[derive(Debug, Clone, Default)]
struct Exemptions {
    /// Pairs of a review and one of its endings.
    endings: Vec<(OpIndex, OpIndex)>,
    /// Pairs of a revocation and accepted work, which is read before it.
    waits_for: BTreeSet<(OpIndex, OpIndex)>,
}

impl Exemptions {
    /// Returns the operations that are read before one whose author didn't know them.
    fn read_before(&self, index: OpIndex) -> impl Iterator<Item = OpIndex> {
        self.waits_for.iter().filter(move |(later, _)| *later == index).map(|(_, it)| *it)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Finish {
    pub(crate) index: OpIndex,
    author: PersonIndex,
    listed: BTreeMap<Device, HeadSet>,
    excluded: BTreeSet<(OpIndex, Device)>,
    replaces: Vec<OpIndex>,
    /// Number of corrections before it.
    pub(crate) version: usize,
    /// Signatures: the operation and its author.
    pub(crate) signed: Vec<(OpIndex, Device)>,
}

#[derive(Debug, Clone)]
pub(crate) struct Person {
    /// The number of the person's first device, which identifies the person.
    pub(crate) first_device: Device,
    pub(crate) role: Role,
    pub(crate) devices: Vec<Device>,
    /// The operation that removed them, and the person who did.
    pub(crate) removed: Option<(OpIndex, Device)>,
    pub(crate) is_guest: bool,
    pub(crate) first_role: Role,
    /// Later roles, each with its operation and the last operations that were written under the
    /// previous role.
    pub(crate) later_roles: Vec<(OpIndex, Role, Cutoffs)>,
}

/// A device that was removed or revoked.
#[derive(Debug, Clone)]
pub(crate) struct RemovedDevice {
    removed_by: OpIndex,
    /// The last operations that count, as each removal names them.
    pub(crate) cutoffs: Vec<Vec<OpIndex>>,
}

#[derive(Debug, Clone)]
pub(crate) struct Ticket {
    /// The role given.
    role: Role,
    /// Set for a further device of this person.
    member: Option<Device>,
    /// Whether a member who joins with it is asked to answer in open reviews.
    asked: bool,
    pub(crate) revoked_by: Option<OpIndex>,
    pub(crate) by: Device,
    /// The operation that made it.
    made: OpIndex,
    /// Number of tickets that were read before it.
    position: usize,
    /// The device that made it.
    made_on: Device,
    /// Devices that it admitted, each with the operation.
    pub(crate) admitted: Vec<(Device, OpIndex)>,
    /// Whether a device was admitted while the ticket was concurrently revoked or used up.
    pub(crate) exceeded: bool,
}

/// The answers of a person in a review.
#[derive(Debug, Clone, Default)]
pub(crate) struct Lane {
    pub(crate) keys: Vec<KeyNumber>,
    /// Keys that every member has.
    pub(crate) published_keys: BTreeSet<KeyNumber>,
    pub(crate) submissions: Vec<(OpIndex, HeadSet)>,
    /// The edits that count since the reveal or the closing.
    pub(crate) counted: Option<HeadSet>,
}

#[derive(Debug, Clone)]
pub(crate) struct Review {
    secrecy: Secrecy,
    /// Reveals and finishes.
    pub(crate) endings: Vec<OpIndex>,
    pub(crate) finishes: Vec<Finish>,
    corrections: Vec<OpIndex>,
    discards: Vec<OpIndex>,
    /// People who are asked to answer.
    pub(crate) assigned: BTreeSet<Device>,
    /// Members who were asked and then removed. They are asked again if they return.
    assigned_before_removal: BTreeSet<Device>,
    pub(crate) lanes: BTreeMap<Device, Lane>,
    /// Members who are asked to sign, with the member who asked.
    pub(crate) asked_to_sign: BTreeMap<Device, Device>,
    /// Exclusions, each with the person whose answers it took out.
    pub(crate) excluded: BTreeSet<(OpIndex, Device)>,
    pub(crate) due: u8,
    /// The removal that takes effect.
    pub(crate) removed_by: Option<OpIndex>,
}

impl Review {
    /// Returns whether it is neither revealed nor closed.
    fn is_open(&self) -> bool {
        self.endings.is_empty()
    }
}

/// The admission of a device.
#[derive(Debug, Clone, Copy)]
struct Admission {
    by: OpIndex,
    /// Number of devices that were admitted before.
    order: usize,
    /// The operation by which the device showed a recovery code, if it has one.
    recovery: Option<OpIndex>,
}

/// The state during one reading of the history.
pub(crate) struct ReferenceFold<'a> {
    entries: &'a [HistoryEntry],
    /// For each operation: itself and all operations that its author had seen.
    causal_pasts: &'a [BTreeSet<OpIndex>],
    /// Findings of the previous reading, which this one takes as given.
    assumed: Assumptions,
    effective_revocations: BTreeMap<OpIndex, Rank>,
    pub(crate) people: Vec<Person>,
    admissions: BTreeMap<Device, Admission>,
    pub(crate) former: BTreeMap<Device, RemovedDevice>,
    pub(crate) tickets: BTreeMap<TicketNumber, Ticket>,
    /// Devices that wait for a decision, with their tickets.
    pub(crate) waiting: BTreeMap<Device, TicketNumber>,
    refused: BTreeSet<(TicketNumber, Device)>,
    pub(crate) assessments: BTreeSet<OpIndex>,
    pub(crate) reviews: BTreeMap<OpIndex, Review>,
    /// Changes of role that lost to a concurrent one.
    overruled: BTreeSet<OpIndex>,
    /// Names that were corrected.
    pub(crate) names: BTreeMap<NamedItem, u8>,
    /// Stand-in devices, each with the device that holds its keys.
    recorders: BTreeMap<Device, Device>,
    pub(crate) erased: BTreeSet<Device>,
    /// Texts that are erased if this device wrote them.
    pub(crate) withdrawn: BTreeSet<(u8, Device)>,
    /// Late operations that an owner accepted, each after the device that the decision names.
    accepted_work: BTreeSet<(Device, OpIndex)>,
    pub(crate) control_keys: Vec<KeyNumber>,
    /// Position of each switch for sync that was set.
    pub(crate) switches: BTreeMap<u8, u8>,
    /// Recovery codes, each with the operation that set it.
    codes: Vec<(OpIndex, CodeNumber)>,
    /// Suspended recoveries, with their devices.
    suspended_recoveries: BTreeMap<OpIndex, Device>,
    /// Marked devices, each with the person who admitted it; `None` if the recovery code did.
    pub(crate) marks: BTreeMap<Device, Option<Device>>,
    /// Operations that retire the keys, and whether each had an effect.
    pub(crate) rights_changes: BTreeMap<OpIndex, bool>,
    /// The operations in the order in which they were read, and whether each had an effect.
    pub(crate) log: Vec<(OpIndex, bool)>,
}

/// Returns for each operation the set of all that its author knew, and the operation itself.
pub(crate) fn causal_pasts(entries: &[HistoryEntry]) -> Vec<BTreeSet<OpIndex>> {
    let mut causal_pasts: Vec<BTreeSet<OpIndex>> = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        let mut past: BTreeSet<OpIndex> =
            entry.parents.iter().flat_map(|it| causal_pasts[*it].clone()).collect();
        past.insert(index);
        causal_pasts.push(past);
    }
    causal_pasts
}

/// Folds `part` of the history.
pub(crate) fn read<'a>(
    entries: &'a [HistoryEntry],
    causal_pasts: &'a [BTreeSet<OpIndex>],
    part: &BTreeSet<OpIndex>,
) -> ReferenceFold<'a> {
    let mut reading = settle_recoveries(entries, causal_pasts, part);
    for index in part {
        reading.keep_listed(*index);
    }
    reading
}

/// All recoveries that are concurrent with a replacement of the code are suspended at first, and
/// released one by one.
fn settle_recoveries<'a>(
    entries: &'a [HistoryEntry],
    causal_pasts: &'a [BTreeSet<OpIndex>],
    part: &BTreeSet<OpIndex>,
) -> ReferenceFold<'a> {
    let mut suspended = recovery::disputed_recoveries(entries, causal_pasts, part);
    loop {
        let assumed = Assumptions {
            part: part.clone(),
            suspended: suspended.clone(),
            ..Assumptions::default()
        };
        let reading = read_in_steps(entries, causal_pasts, assumed);
        let Some(released) = reading.next_released() else { return reading };
        suspended.remove(&released);
    }
}

/// Folds the history in two steps.
///
/// 1. Settle the revocations without any exemptions.
/// 2. Find the exemptions. If they change the order, settle the revocations again.
fn read_in_steps<'a>(
    entries: &'a [HistoryEntry],
    causal_pasts: &'a [BTreeSet<OpIndex>],
    assumed: Assumptions,
) -> ReferenceFold<'a> {
    let first = settle_revocations(entries, causal_pasts, assumed);
    let exemptions = first.find_exemptions();
    let assumed = Assumptions { exemptions, ..first.assumed };
    if assumed.exemptions.waits_for.is_empty() {
        ReferenceFold::read_with(entries, causal_pasts, assumed)
    } else {
        settle_revocations(entries, causal_pasts, assumed)
    }
}

/// Reads the history until the revocations that had effect are those that were assumed.
fn settle_revocations<'a>(
    entries: &'a [HistoryEntry],
    causal_pasts: &'a [BTreeSet<OpIndex>],
    mut assumed: Assumptions,
) -> ReferenceFold<'a> {
    let is_revocation = |it: &&HistoryEntry| {
        matches!(
            it.operation,
            Operation::SetRole(..) | Operation::Remove(..) | Operation::Revoke(..)
        )
    };
    let mut readings_left =
        assumed.part.iter().map(|it| &entries[*it]).filter(is_revocation).count() + 2;
    loop {
        let reading = ReferenceFold::read_with(entries, causal_pasts, assumed.clone());
        if reading.effective_revocations == assumed.revocations {
            return reading;
        }
        if readings_left > 0 {
            readings_left -= 1;
            assumed.revocations = reading.effective_revocations;
        } else {
            // The readings cycle without settling. From here on revocations are only dropped, so
            // that the loop ends.
            let count = assumed.revocations.len();
            assumed.revocations.retain(|it, _| reading.effective_revocations.contains_key(it));
            if assumed.revocations.len() == count {
                return reading;
            }
        }
    }
}

impl<'a> ReferenceFold<'a> {
    fn read_with(
        entries: &'a [HistoryEntry],
        causal_pasts: &'a [BTreeSet<OpIndex>],
        assumed: Assumptions,
    ) -> Self {
        let mut reading = Self {
            entries,
            causal_pasts,
            assumed,
            effective_revocations: BTreeMap::new(),
            people: Vec::new(),
            admissions: BTreeMap::new(),
            former: BTreeMap::new(),
            tickets: BTreeMap::new(),
            waiting: BTreeMap::new(),
            refused: BTreeSet::new(),
            assessments: BTreeSet::new(),
            reviews: BTreeMap::new(),
            overruled: BTreeSet::new(),
            names: BTreeMap::new(),
            recorders: BTreeMap::new(),
            erased: BTreeSet::new(),
            withdrawn: BTreeSet::new(),
            accepted_work: BTreeSet::new(),
            control_keys: Vec::new(),
            switches: BTreeMap::new(),
            codes: vec![(0, 0)],
            suspended_recoveries: BTreeMap::new(),
            marks: BTreeMap::new(),
            rights_changes: BTreeMap::new(),
            log: Vec::new(),
        };
        let mut unread = reading.assumed.part.clone();
        while let Some(next) = reading.next(&unread) {
            unread.remove(&next);
            let is_by_member = reading.author(next).is_some();
            let had_effect = reading.apply(next).is_some();
            let changes_rights = match entries[next].operation {
                Operation::SetRole(..)
                | Operation::Remove(..)
                | Operation::Revoke(..)
                | Operation::ReplaceRecovery(_) => true,
                Operation::Admit { .. } | Operation::AdmitStandIn { .. } => !had_effect,
                _ => false,
            };
            if is_by_member && changes_rights {
                reading.rights_changes.insert(next, had_effect);
            }
            reading.log.push((next, had_effect));
        }
        reading.apply_finishes();
        reading
    }

    /// Returns the operation to be read next: parents and exemptions come first, then the most
    /// senior member, then the smallest id.
    fn next(&self, unread: &BTreeSet<OpIndex>) -> Option<OpIndex> {
        let ready = unread.iter().copied().filter(|index| {
            let parents = self.entries[*index].parents.iter().copied();
            parents
                .chain(self.assumed.exemptions.read_before(*index))
                .all(|it| !unread.contains(&it))
        });
        ready.min_by_key(|index| {
            let entry = &self.entries[*index];
            let person = self.person_of(entry.by);
            // The first operation begins the workspace. Operations of strangers come last.
            (*index != 0, person.is_none(), person, entry.id)
        })
    }

    /// Applies an operation; `None` if it has no effect.
    fn apply(&mut self, index: OpIndex) -> Option<()> {
        let entry = self.entries[index].clone();
        match entry.operation {
            Operation::Genesis => {
                if index != 0 {
                    return None;
                }
                self.add_person(entry.by, Role::Owner);
                self.admit_device(index, entry.by);
                return Some(());
            }
            Operation::Recover(device, code, owner) => {
                return self.recover(index, device, code?, owner);
            }
            Operation::WithdrawFreeText(review, whose, text) => {
                return self.withdraw_free_text(index, review, whose, text);
            }
            _ => {}
        }
        let author = self.author(index)?;
        match entry.operation {
            Operation::ChooseSide => Some(()),
            Operation::Unknown => None,
            Operation::Erase(whose) => self.erase_person(author, whose),
            Operation::EraseNotes(review, text) => self.erase_notes(author, review, text),
            Operation::CreateAssessment => {
                author.require(Role::Facilitator)?;
                self.assessments.insert(index);
                Some(())
            }
            Operation::ReplaceRecovery(code) => {
                author.require(Role::Owner)?;
                self.codes.push((index, code));
                Some(())
            }
            Operation::SetSync(switch, position) => {
                author.require(Role::Owner).map(|()| self.switches.extend([(switch, position)]))
            }
            Operation::ApproveDevice(device) => self.approve_device(index, author, device),
            Operation::ChangeKey(key) => {
                self.control_keys.push(key);
                Some(())
            }
            operation @ (Operation::Invite { .. }
            | Operation::RevokeInvite(_)
            | Operation::Request { .. }
            | Operation::Admit { .. }
            | Operation::AdmitStandIn { .. }
            | Operation::Refuse(_)) => self.apply_to_joining(index, author, operation),
            operation @ (Operation::SetRole(..)
            | Operation::Remove(..)
            | Operation::Revoke(..)
            | Operation::DecideWork(..)) => self.apply_to_rights(index, author, operation),
            operation @ (Operation::Rename(..)
            | Operation::SetDue(..)
            | Operation::RemoveReview(_)
            | Operation::RestoreReview(_)) => self.apply_correction(index, author, &operation),
            operation => self.apply_to_reviews(index, author, operation),
        }
    }
}
