//! Random histories of a workspace: twelve people, more devices, six concurrent branches that
//! sometimes merge.
//!
//! People, devices, operations, keys and so on have small numbers here, so that a printed history
//! can be read. The functions `device`, `person`, `ticket` … return their real ids.

use std::collections::BTreeMap;

use muster_base::{
    ids::{DeviceId, EditId, EnvelopeId, InviteId, KeyId, MemberId, NodeId},
    time::Date,
};
use muster_model::control::op::{DirectRoute, Role, Secrecy, SyncSwitch, WorkDecision};

/// The number of a device. A person has the number of their first device.
pub(crate) type Device = u8;
/// The place of an operation in the history. It also stands for the assessment or review that the
/// operation created.
pub(crate) type OpIndex = usize;
/// The number of an invitation.
pub(crate) type TicketNumber = u8;
/// The number of a key.
pub(crate) type KeyNumber = u8;
/// The number of a recovery code.
pub(crate) type CodeNumber = u8;
/// Devices, each with its last operations that count.
pub(crate) type Cutoffs = Vec<(Device, Vec<OpIndex>)>;
/// A subset of three concurrent edits of a lane, as a bit set: each of the lowest three bits stands
/// for one edit.
pub(crate) type HeadSet = u8;

/// Number of devices. The first twelve belong to different people; the others may be admitted
/// later.
pub(crate) const DEVICES: Device = 18;
/// Number of people who are members at the beginning.
pub(crate) const PEOPLE: Device = 12;
const BRANCHES: usize = 6;
/// People who are owners at the beginning.
const OWNERS: [Device; 5] = [0, 2, 4, 7, 9];
const ROLES: [Role; 4] = [Role::Observer, Role::Respondent, Role::Facilitator, Role::Owner];

/// Content of an operation.
#[derive(Debug, Clone)]
pub(crate) enum Operation {
    Genesis,
    Invite {
        ticket: TicketNumber,
        role: Role,
        /// Set for a further device of this person.
        member: Option<Device>,
        /// Whether a member who joins with it is asked to answer in open reviews.
        asked: bool,
        /// The day on which the ticket expires.
        until: u64,
    },
    RevokeInvite(TicketNumber),
    /// Asks for a device to be admitted with a ticket.
    Request {
        device: Device,
        ticket: TicketNumber,
        /// Whether the device proves that it holds the ticket.
        is_proven: bool,
    },
    /// Admits a device with a ticket.
    Admit {
        device: Device,
        ticket: TicketNumber,
        /// Whether the device proves that it holds the ticket.
        is_proven: bool,
    },
    /// Admits a guest's stand-in device, whose keys `recorder` holds.
    AdmitStandIn {
        device: Device,
        ticket: TicketNumber,
        recorder: Device,
    },
    Refuse(Device),
    /// Gives a person another role. The cutoffs say which of their operations were written under
    /// the previous role.
    SetRole(Device, Role, Cutoffs),
    Remove(Device, Cutoffs),
    /// Revokes a device, of which these last operations count.
    Revoke(Device, Vec<OpIndex>),
    /// Accepts or declines operations of a device that its revocation hadn't seen.
    DecideWork(Device, Vec<OpIndex>, WorkDecision),
    /// Admits a device with a recovery code, `None` if it has none, for a person.
    Recover(Device, Option<CodeNumber>, Device),
    /// Removes the mark of a device.
    ApproveDevice(Device),
    /// Replaces the recovery code by another one.
    ReplaceRecovery(CodeNumber),
    CreateAssessment,
    /// Opens a review in an assessment, and asks these people to answer.
    OpenReview(OpIndex, Secrecy, Vec<Device>),
    /// Asks a person to answer in a review, or no longer.
    Assign {
        review: OpIndex,
        person: Device,
        is_asked: bool,
    },
    /// Hands the key of a person's answers to devices.
    LaneKey {
        review: OpIndex,
        whose: Device,
        key: KeyNumber,
        /// Whether the operation also contains the key unencrypted.
        openly: bool,
    },
    Submit {
        review: OpIndex,
        heads: HeadSet,
        /// Whether earlier submissions from other devices still count.
        keeps_earlier: bool,
    },
    /// Reveals a review, and names the edits that count of each person.
    Reveal(OpIndex, Vec<(Device, HeadSet)>),
    /// Takes a removed person's answers out of a review.
    ExcludeAnswers(OpIndex, Device),
    Finish {
        review: OpIndex,
        /// The people who were asked, with their edits that count.
        listed: BTreeMap<Device, HeadSet>,
        replaces: Vec<OpIndex>,
        is_signed: bool,
    },
    CorrectReview(OpIndex),
    DiscardCorrection(OpIndex),
    /// Submits what a device wrote for a person before its admission.
    DeliverReply {
        review: OpIndex,
        device: Device,
        whose: Device,
        heads: HeadSet,
        length: u8,
        is_proven: bool,
    },
    /// Erases the text with this number in a review.
    EraseNotes(OpIndex, u8),
    /// Withdraws a person's text with this number in a review.
    WithdrawFreeText(OpIndex, Device, u8),
    Erase(Device),
    ChooseSide,
    /// An operation of a later version.
    Unknown,
    /// Asks the people in the first list to sign a review, and withdraws the request from those in
    /// the second.
    AskToSign(OpIndex, Vec<Device>, Vec<Device>),
    /// Signs a finish of a review.
    Sign(OpIndex, OpIndex),
    ChangeKey(KeyNumber),
    /// Renames an item to “name N”, where N is the number.
    Rename(NamedItem, u8),
    /// Sets the due date of a review; 0 removes it.
    SetDue(OpIndex, u8),
    /// Removes a review.
    RemoveReview(OpIndex),
    /// Brings a removed review back.
    RestoreReview(OpIndex),
    /// Sets a switch (0 for direct sync, 1 for the folder) to a position.
    SetSync(u8, u8),
}

/// Something with a name that can be corrected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NamedItem {
    Workspace,
    Person(Device),
    Device(Device),
    Assessment(OpIndex),
    Review(OpIndex),
}

/// An operation of a history.
#[derive(Debug, Clone)]
pub(crate) struct HistoryEntry {
    pub(crate) id: EnvelopeId,
    pub(crate) by: Device,
    /// The last operations that its author knew.
    pub(crate) parents: Vec<OpIndex>,
    /// The day on which it was written.
    pub(crate) at: u64,
    pub(crate) operation: Operation,
}

/// Random numbers that are always the same for a seed (the algorithm `SplitMix64`).
pub(crate) struct RandomNumbers(u64);

impl RandomNumbers {
    pub(crate) fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ 0x5851_f42d_4c95_7f2d)
    }

    fn next_number(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Returns a number from 0 to `n - 1`; 0 if `n` is 0.
    pub(crate) fn below(&mut self, n: usize) -> usize {
        usize::try_from(self.next_number() % u64::try_from(n.max(1)).unwrap()).unwrap()
    }

    fn byte(&mut self, n: u8) -> u8 {
        u8::try_from(self.below(usize::from(n))).unwrap()
    }

    /// Returns true with a probability of 1 in `n`.
    fn once_in(&mut self, n: usize) -> bool {
        self.below(n) == 0
    }
}

/// Returns the id of the thing of this `kind` and `number`.
fn id_bytes(kind: &str, number: usize) -> [u8; 32] {
    *blake3::hash(format!("{kind} {number}").as_bytes()).as_bytes()
}

pub(crate) fn device(number: Device) -> DeviceId {
    DeviceId::from_bytes(id_bytes("device", usize::from(number)))
}

pub(crate) fn person(first: Device) -> MemberId {
    MemberId::of_first_device(device(first))
}

pub(crate) fn ticket(number: TicketNumber) -> InviteId {
    InviteId::from_bytes(id_bytes("ticket", usize::from(number)))
}

pub(crate) fn key(number: KeyNumber) -> KeyId {
    KeyId::from_bytes(id_bytes("key", usize::from(number)))
}

/// Returns the envelope of a text.
pub(crate) fn text(number: u8) -> EnvelopeId {
    EnvelopeId::from_bytes(id_bytes("text", usize::from(number)))
}

/// Returns the number of the fake key that a reveal publishes together with `heads`. The offset
/// keeps it apart from other keys.
pub(crate) fn revealed_key(heads: HeadSet) -> KeyNumber {
    100 + heads
}

pub(crate) fn heads(set: HeadSet) -> Vec<EditId> {
    let bits = (0..3).filter(|it| set & (1 << it) != 0);
    bits.map(|it| EditId::from_bytes(id_bytes("heads", it))).collect()
}

/// Returns the switch that [`Operation::SetSync`] stands for.
pub(crate) fn sync_switch(switch: u8, position: u8) -> SyncSwitch {
    match (switch, position) {
        (0, 0) => SyncSwitch::Direct(DirectRoute::Off),
        (0, 1) => SyncSwitch::Direct(DirectRoute::PublicRelays),
        (0, n) => {
            SyncSwitch::Direct(DirectRoute::OwnRelay { url: format!("relay {n}"), token: None })
        }
        (_, n) => SyncSwitch::Folder((n > 0).then(|| format!("folder {n}"))),
    }
}

/// Returns the id of a recovery code, which is that of a device. The workspace begins with code 0.
pub(crate) fn code(number: CodeNumber) -> DeviceId {
    // No device has such a number.
    device(99 - number)
}

/// Returns a due date; 0 is none.
pub(crate) fn due(number: u8) -> Option<Date> {
    (number > 0).then(|| Date::new(2030, 1, number)).flatten()
}

/// Returns the question that all assignments are about.
pub(crate) fn node() -> NodeId {
    "it".parse().unwrap()
}

/// Begins a history: all people join, and a review is opened last.
fn begin_history(seed: u64, random: &mut RandomNumbers) -> Vec<HistoryEntry> {
    let mut entries: Vec<HistoryEntry> = Vec::new();
    let mut add_by_founder = |operation: Operation| {
        let index = entries.len();
        let id = EnvelopeId::from_bytes(id_bytes(&format!("op {seed}"), index));
        let parents = index.checked_sub(1).into_iter().collect();
        entries.push(HistoryEntry { id, by: 0, parents, at: 0, operation });
        index
    };
    add_by_founder(Operation::Genesis);
    add_by_founder(Operation::ChangeKey(0));
    for (ticket, role) in [(0, Role::Respondent), (1, Role::Facilitator), (2, Role::Owner)] {
        let member = None;
        let asked = ticket == 0;
        let until = 9;
        let invite = Operation::Invite { ticket, role, member, asked, until };
        add_by_founder(invite);
    }
    for device in 1..PEOPLE {
        // Ticket 2 makes owners. This pattern gives it to the people in `OWNERS`.
        let ticket = [0, 1, 2, 0, 2][usize::from(device % 5)];
        add_by_founder(Operation::Admit { device, ticket, is_proven: true });
    }
    let assessment = add_by_founder(Operation::CreateAssessment);
    let secrecy = [Secrecy::Open, Secrecy::Blind, Secrecy::Blind][random.below(3)];
    add_by_founder(Operation::OpenReview(assessment, secrecy, vec![1, 2, 3, 5]));
    entries
}

/// Returns a history that is mostly about submissions.
///
/// Person 1 submits on two devices and person 3 on one, while others reveal and close the review.
/// At the end, one device of person 1 may be revoked.
pub(crate) fn submission_history(seed: u64) -> Vec<HistoryEntry> {
    /// The second device of person 1.
    const SECOND: Device = PEOPLE;
    // Inverted, so that it differs from the random history of the same seed.
    let mut random = RandomNumbers::new(!seed);
    let mut entries = begin_history(seed, &mut random);
    let review = entries.len() - 1;
    let mut add = |by: Device, parents: Vec<OpIndex>, operation: Operation| {
        let id = EnvelopeId::from_bytes(id_bytes(&format!("submission {seed}"), entries.len()));
        entries.push(HistoryEntry { id, by, parents, at: 0, operation });
        entries.len() - 1
    };
    let lane_key = |key| Operation::LaneKey { review, whose: 1, key, openly: false };
    let invite = Operation::Invite {
        ticket: 3,
        role: Role::Respondent,
        member: Some(1),
        asked: false,
        until: 9,
    };
    let mut last = add(0, vec![review], invite);
    let admission = Operation::Admit { device: SECOND, ticket: 3, is_proven: true };
    last = add(0, vec![last], admission);
    last = add(1, vec![last], lane_key(0));
    last = add(SECOND, vec![last], lane_key(1));
    // The last operation of each branch.
    let mut branches = [last; 4];
    let mut finishes = Vec::new();
    for _ in 0..8 + random.below(32) {
        let branch = random.below(branches.len());
        let mut parents = vec![branches[branch]];
        if random.once_in(2) {
            parents.push(branches[random.below(branches.len())]);
        }
        let lanes = vec![(1, random.byte(8)), (3, random.byte(8))];
        let device = [1, SECOND][random.below(2)];
        let (by, operation) = match random.below(24) {
            0 | 11 | 12 => ([0, 4][random.below(2)], Operation::Reveal(review, lanes)),
            1 | 13 => ([0, 4][random.below(2)], random_finish(&mut random, review, &finishes)),
            2 | 14 => {
                ([0, 2, 4][random.below(3)], random_signature(&mut random, review, &finishes))
            }
            3 => ([1, SECOND][random.below(2)], lane_key(random.byte(2))),
            4 if random.once_in(4) => (0, Operation::Revoke(device, Vec::new())),
            5 | 15 | 16 => ([0, 3, 4][random.below(3)], Operation::CorrectReview(review)),
            17 => (4, Operation::DiscardCorrection(review)),
            18 | 19 => (4, random_reply(&mut random, review, device, 1)),
            6..=8 => (
                [0, 1, 4][random.below(3)],
                Operation::Reveal(review, vec![lanes[random.below(2)]]),
            ),
            9 if random.once_in(2) => (0, Operation::Remove(3, Vec::new())),
            10 => ([0, 1][random.below(2)], Operation::ExcludeAnswers(review, 3)),
            _ => {
                let heads = 1 << random.byte(3);
                let keeps_earlier = random.once_in(2);
                let by = if random.once_in(3) { 3 } else { device };
                (by, Operation::Submit { review, heads, keeps_earlier })
            }
        };
        let is_finish = matches!(operation, Operation::Finish { .. });
        branches[branch] = add(by, parents, operation);
        if is_finish {
            finishes.push(branches[branch]);
        }
    }
    if random.once_in(2) {
        let device = [1, SECOND][random.below(2)];
        add(0, branches.to_vec(), Operation::Revoke(device, Vec::new()));
    }
    entries
}

/// Returns a history that is mostly about recovery codes and further devices. Owners replace the
/// code and remove each other, while new devices present a code or come with a ticket, and others
/// approve them.
pub(crate) fn recovery_history(seed: u64) -> Vec<HistoryEntry> {
    let mut random = RandomNumbers::new(seed.rotate_left(32) ^ 1);
    let mut entries = begin_history(seed, &mut random);
    let mut branches = [entries.len() - 1; 3];
    for _ in 0..8 + random.below(20) {
        let branch = random.below(branches.len());
        let mut parents = vec![branches[branch]];
        if random.once_in(3) {
            parents.push(branches[random.below(branches.len())]);
        }
        let new = PEOPLE + random.byte(3);
        let ticket = 3 + random.byte(2);
        let person = random.byte(3);
        let by = [0, 2, new][random.below(3)];
        let operation = match random.below(14) {
            // The device takes over as a new owner.
            0 if random.once_in(2) => Operation::Recover(new, Some(0), new),
            0..=2 => Operation::Recover(new, Some(u8::from(random.once_in(4))), person),
            3 | 4 => Operation::ReplaceRecovery(1),
            // Ordinary work shows which recovery its author knew first.
            5..=7 => Operation::CreateAssessment,
            8 if random.once_in(2) => Operation::Remove(person, Vec::new()),
            8 => Operation::SetRole(person, Role::Respondent, Vec::new()),
            9 | 10 => Operation::Invite {
                ticket,
                role: Role::Respondent,
                member: Some(person),
                asked: false,
                until: 9,
            },
            11 | 12 => Operation::Admit { device: new, ticket, is_proven: true },
            _ => Operation::ApproveDevice(new),
        };
        let id = EnvelopeId::from_bytes(id_bytes(&format!("recovery {seed}"), entries.len()));
        branches[branch] = entries.len();
        entries.push(HistoryEntry { id, by, parents, at: 0, operation });
    }
    entries
}

/// Returns a history that is mostly about revocations. Three owners take rights from each other and
/// from a facilitator, change the key, and decide on the work that was done meanwhile.
pub(crate) fn revocation_history(seed: u64) -> Vec<HistoryEntry> {
    /// Three owners, a facilitator, and a device that may be admitted.
    const ACTORS: [Device; 5] = [0, 2, 4, 1, PEOPLE];
    let mut random = RandomNumbers::new(seed.rotate_left(16) ^ 2);
    let mut entries = begin_history(seed, &mut random);
    let review = entries.len() - 1;
    let mut branches = [review; 3];
    for _ in 0..10 + random.below(24) {
        let branch = random.below(branches.len());
        let mut parents = vec![branches[branch]];
        if random.once_in(4) {
            parents.push(branches[random.below(branches.len())]);
        }
        let [mut by, target] = [(); 2].map(|()| ACTORS[random.below(ACTORS.len())]);
        let operation = match random.below(24) {
            0 => Operation::Remove(target, Vec::new()),
            1 => Operation::Revoke(target, Vec::new()),
            2 | 3 => Operation::SetRole(target, ROLES[random.below(4)], Vec::new()),
            4..=7 => {
                if random.once_in(2) {
                    // The rights of this owner are rarely taken.
                    by = 7;
                }
                let late = (review..entries.len())
                    .filter(|it| entries[*it].by == target && !random.once_in(4))
                    .collect();
                let decision =
                    if random.once_in(4) { WorkDecision::Decline } else { WorkDecision::Accept };
                Operation::DecideWork(target, late, decision)
            }
            8..=10 => Operation::ChangeKey(random.byte(9)),
            11 => Operation::Request { device: PEOPLE, ticket: 0, is_proven: true },
            12 => Operation::Admit { device: PEOPLE, ticket: 0, is_proven: true },
            13 if entries.len().is_multiple_of(2) => Operation::Unknown,
            13 => Operation::ChooseSide,
            14 => Operation::Submit { review, heads: random.byte(8), keeps_earlier: false },
            15 => Operation::Reveal(review, Vec::new()),
            _ => random_operation(&mut random, &entries, review),
        };
        let id = EnvelopeId::from_bytes(id_bytes(&format!("revocation {seed}"), entries.len()));
        branches[branch] = entries.len();
        entries.push(HistoryEntry { id, by, parents, at: 0, operation });
    }
    entries
}

/// Returns a history that is mostly about a guest, whom the facilitator 1 adds, and about erasing
/// free text.
pub(crate) fn guest_history(seed: u64) -> Vec<HistoryEntry> {
    const GUEST: Device = PEOPLE;
    let mut random = RandomNumbers::new(seed.rotate_left(8) ^ 3);
    let mut entries = begin_history(seed, &mut random);
    let review = entries.len() - 1;
    let id = |index| EnvelopeId::from_bytes(id_bytes(&format!("guest {seed}"), index));
    let invite = |ticket, member| Operation::Invite {
        ticket,
        role: Role::Respondent,
        member: Some(member),
        asked: false,
        until: 9,
    };
    for operation in [
        Operation::AdmitStandIn { device: GUEST, ticket: 0, recorder: 1 },
        invite(3, GUEST),
        Operation::AskToSign(review, vec![GUEST], Vec::new()),
    ] {
        let index = entries.len();
        entries.push(HistoryEntry {
            id: id(index),
            by: 1,
            parents: vec![index - 1],
            at: 0,
            operation,
        });
    }
    let mut branches = [entries.len() - 1; 2];
    for _ in 0..10 + random.below(20) {
        let branch = random.below(branches.len());
        let parents = vec![branches[branch], branches[random.below(branches.len())]];
        let device = GUEST + random.byte(3);
        let ticket = [0, 3, 3, 4][random.below(4)];
        let by = [0, 0, 1, 1, 3, 6, GUEST, device][random.below(8)];
        let who = [1, 3, GUEST, GUEST][random.below(4)];
        let operation = match random.below(24) {
            0 => invite(4, who),
            1 | 2 => Operation::AdmitStandIn {
                device,
                ticket,
                recorder: if random.once_in(4) { 1 } else { by },
            },
            3 => Operation::Admit { device, ticket, is_proven: true },
            4 => Operation::Request { device, ticket, is_proven: true },
            5 => Operation::RevokeInvite(ticket),
            6..=8 => Operation::Remove(who, Vec::new()),
            9 => Operation::SetRole(who, ROLES[random.below(4)], Vec::new()),
            10 => Operation::DecideWork(
                who,
                (review..entries.len()).filter(|it| entries[*it].by == who).collect(),
                WorkDecision::Accept,
            ),
            11 => Operation::ExcludeAnswers(review, who),
            12..=14 => Operation::WithdrawFreeText(review, who, random.byte(3)),
            15 => Operation::EraseNotes(review, random.byte(3)),
            16 => Operation::Erase(who),
            17 => random_finish(&mut random, review, &finishes_in(&entries)),
            18 | 19 => random_signature(&mut random, review, &finishes_in(&entries)),
            20 => Operation::ApproveDevice(device),
            21 => Operation::Refuse(device),
            _ => random_reply(&mut random, review, device, who),
        };
        branches[branch] = entries.len();
        entries.push(HistoryEntry { id: id(entries.len()), by, parents, at: 0, operation });
    }
    entries
}

/// Returns a history of random operations.
pub(crate) fn random_history(seed: u64) -> Vec<HistoryEntry> {
    let mut random = RandomNumbers::new(seed);
    let mut entries = begin_history(seed, &mut random);
    let review = entries.len() - 1;
    // The last operation of each branch.
    let mut branches = [review; BRANCHES];
    for _ in 0..16 + random.below(40) {
        let branch = random.below(BRANCHES);
        let mut parents = vec![branches[branch]];
        if random.once_in(5) {
            parents.push(branches[random.below(BRANCHES)]);
        }
        if random.once_in(20) {
            // A device that was offline for long.
            parents = vec![random.below(entries.len())];
        }
        let mut by = if random.once_in(4) { random.byte(DEVICES) } else { random.byte(PEOPLE) };
        let id = EnvelopeId::from_bytes(id_bytes(&format!("op {seed}"), entries.len()));
        let operation = random_operation(&mut random, &entries, review);
        let is_for_owners = matches!(
            operation,
            Operation::SetRole(..)
                | Operation::Remove(..)
                | Operation::Revoke(..)
                | Operation::ReplaceRecovery(_)
        );
        if is_for_owners && random.once_in(2) {
            by = OWNERS[random.below(OWNERS.len())];
        }
        let at = u64::from(random.byte(3));
        branches[branch] = entries.len();
        entries.push(HistoryEntry { id, by, parents, at, operation });
    }
    entries
}

/// Returns a random operation, whether its author may do it or not. Most are about `first_review`.
fn random_operation(
    random: &mut RandomNumbers,
    entries: &[HistoryEntry],
    first_review: OpIndex,
) -> Operation {
    // Its assessment was created right before it.
    let first_assessment = first_review - 1;
    let who = random.byte(PEOPLE);
    let device = random.byte(DEVICES);
    let ticket = random.byte(8);
    let review = if random.once_in(8) { random.below(entries.len()) } else { first_review };
    let is_proven = !random.once_in(8);
    let role = ROLES[random.below(4)];
    match random.below(48) {
        0 | 1 => Operation::Invite {
            ticket: 3 + random.byte(5),
            role,
            member: random.once_in(2).then_some(who),
            asked: random.once_in(2),
            until: 1 + u64::from(random.byte(3)),
        },
        2 => Operation::RevokeInvite(ticket),
        3..=5 => Operation::Request { device, ticket, is_proven },
        6..=9 => Operation::Admit { device, ticket, is_proven },
        10 if random.once_in(2) => Operation::ApproveDevice(device),
        10 => Operation::Refuse(device),
        11..=13 => {
            let who = if random.once_in(2) { 1 } else { who };
            Operation::SetRole(who, role, random_cutoffs(random, entries))
        }
        14..=17 => Operation::Remove(who, random_cutoffs(random, entries)),
        18..=20 => Operation::Revoke(device, random_indexes(random, entries)),
        21 if random.once_in(2) => Operation::ReplaceRecovery(random.byte(3)),
        21 => {
            let owner = if random.once_in(4) { who } else { 0 };
            Operation::Recover(device, is_proven.then(|| random.byte(3)), owner)
        }
        22 if random.once_in(2) => Operation::CorrectReview(review),
        22 => Operation::CreateAssessment,
        23 => Operation::OpenReview(
            random.below(entries.len()),
            Secrecy::Blind,
            vec![who, random.byte(PEOPLE)],
        ),
        24 => Operation::Assign { review, person: who, is_asked: random.once_in(2) },
        25 | 26 | 29 => Operation::LaneKey {
            review,
            whose: who,
            key: random.byte(4),
            openly: random.once_in(2),
        },
        27 => Operation::Submit { review, heads: random.byte(8), keeps_earlier: random.once_in(2) },
        28 => Operation::Reveal(review, vec![(who, random.byte(8)), (random.byte(PEOPLE), 0)]),
        30 | 39 => random_finish(random, review, &finishes_in(entries)),
        31..=35 => {
            let unwanted = if random.once_in(3) { vec![random.byte(PEOPLE)] } else { vec![] };
            Operation::AskToSign(review, vec![who], unwanted)
        }
        36..=38 => random_signature(random, review, &finishes_in(entries)),
        40 | 41 => {
            let of = match random.below(5) {
                0 => NamedItem::Workspace,
                1 => NamedItem::Person(who),
                2 => NamedItem::Device(device),
                3 => NamedItem::Assessment(first_assessment),
                _ => NamedItem::Review(review),
            };
            Operation::Rename(of, random.byte(3))
        }
        42 => Operation::SetSync(random.byte(2), random.byte(4)),
        43 => match random.byte(4) {
            3 => Operation::Unknown,
            due => Operation::SetDue(review, due),
        },
        44 | 45 => Operation::RemoveReview(review),
        46 => Operation::RestoreReview(review),
        47 if random.once_in(2) => Operation::ExcludeAnswers(review, who),
        _ => Operation::ChangeKey(random.byte(4)),
    }
}

fn finishes_in(entries: &[HistoryEntry]) -> Vec<OpIndex> {
    (0..entries.len())
        .filter(|it| matches!(entries[*it].operation, Operation::Finish { .. }))
        .collect()
}

fn random_finish(random: &mut RandomNumbers, review: OpIndex, earlier: &[OpIndex]) -> Operation {
    Operation::Finish {
        review,
        listed: (0..2).map(|_| ([1, 3, PEOPLE][random.below(3)], random.byte(8))).collect(),
        replaces: earlier.iter().copied().filter(|_| !random.once_in(4)).collect(),
        is_signed: !random.once_in(10),
    }
}

fn random_signature(
    random: &mut RandomNumbers,
    review: OpIndex,
    finishes: &[OpIndex],
) -> Operation {
    Operation::Sign(review, finishes.get(random.below(finishes.len())).copied().unwrap_or(0))
}

fn random_reply(
    random: &mut RandomNumbers,
    review: OpIndex,
    device: Device,
    whose: Device,
) -> Operation {
    let heads = random.byte(8);
    let length = random.byte(3);
    let is_proven = !random.once_in(8);
    Operation::DeliverReply { review, device, whose, heads, length, is_proven }
}

fn random_indexes(random: &mut RandomNumbers, entries: &[HistoryEntry]) -> Vec<OpIndex> {
    (0..random.below(3)).map(|_| random.below(entries.len())).collect()
}

fn random_cutoffs(random: &mut RandomNumbers, entries: &[HistoryEntry]) -> Cutoffs {
    (0..random.below(3)).map(|_| (random.byte(DEVICES), random_indexes(random, entries))).collect()
}
