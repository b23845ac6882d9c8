//! Random scenarios of a simulation. Device 0 belongs to Ana, who owns the workspace.

use std::fmt;

use muster_model::control::op::{Role, Secrecy};

use crate::{faults::Fault, insider::Attack, rng::SeededRng};

/// Number of devices that can join while a scenario runs.
pub(super) const LATER_DEVICES: usize = 4;

/// Steps of a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Scenario {
    /// Seed from which it was generated.
    pub seed: u64,
    /// Number of devices at the beginning.
    pub devices: usize,
    /// Visibility of answers before the reveal.
    pub secrecy: Secrecy,
    /// Steps in their order.
    pub steps: Vec<Step>,
}

/// An event and its delay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// Time since the previous event.
    pub after_ms: u64,
    pub event: SimulationEvent,
}

/// Event of a simulation. Numbers select devices and questions, modulo their count. A `seed`
/// decides the details.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "each field is a device, a question, a level or a seed")]
pub enum SimulationEvent {
    /// Answers a question.
    Answer { who: usize, question: usize, level: usize },
    /// Takes an answer back.
    Withdraw { who: usize, question: usize },
    /// Writes, shares, withdraws or erases free text.
    FreeText { who: usize, question: usize, seed: u64 },
    /// Comments on a question.
    Comment { who: usize, question: usize },
    /// Records an agreed answer, if allowed.
    Agree { who: usize, question: usize, level: usize },
    /// Submits the answers.
    Submit { who: usize },
    /// Reveals the review, if allowed.
    Reveal { who: usize },
    /// Closes the review, if allowed.
    Close { who: usize },
    /// A new member joins.
    Join { host: usize },
    /// A member adds another device.
    OwnDevice { host: usize },
    /// Ana admits another device for a member, without the member's existing devices knowing of it.
    Reinvite { who: usize },
    /// Approves a device that another member admitted or the recovery code restored, if there is
    /// one.
    Approve { who: usize },
    /// A machine is cloned with its keys, and both go on.
    CloneMachine { who: usize },
    /// Ana restores the workspace on a new device, from a device's records and with the recovery
    /// code.
    Recover { from: usize },
    /// Adds a guest, if allowed.
    AddGuest { who: usize },
    /// Records an answer of a guest, if allowed. Sometimes it is submitted too.
    RecordGuest { who: usize, question: usize, seed: u64 },
    /// Ana accepts a late submission, if there is one.
    AcceptLate,
    /// Two devices connect.
    Connect { a: usize, b: usize },
    /// A connection breaks. Messages in transit are lost.
    Disconnect { a: usize, b: usize },
    /// The network is divided into two partitions.
    Split { seed: u64 },
    /// The partitions are connected again.
    Rejoin,
    /// Some envelopes of a device reach another by file: a few twice, in random order.
    DeliverRandomRecords { from: usize, to: usize, seed: u64 },
    /// A bundle with everything that a device lacks reaches it.
    Bundle { from: usize, to: usize },
    /// A device crashes and restarts.
    Crash { who: usize, seed: u64 },
    /// A device is backed up.
    Backup { who: usize },
    /// A device is restored from its backup.
    Restore { who: usize },
    /// A clock is set ahead.
    Clock { who: usize, ahead_ms: u64 },
    /// A message arrives corrupted.
    CorruptMessage { a: usize, b: usize, seed: u64 },
    /// Corrupted envelopes arrive.
    Forge { from: usize, to: usize, seed: u64 },
    /// Envelopes of another workspace arrive.
    DeliverForeignRecords { to: usize },
    /// Revokes a device, if allowed.
    Revoke { who: usize, device: usize },
    /// Removes a member with all their devices, if allowed.
    Remove { who: usize, person: usize },
    /// The owner gives a member another role.
    SetRole { person: usize, role: Role },
    /// One of the next calls of a store fails.
    Fail { who: usize, calls: u64, fault: Fault },
    /// Asks a member for a signature or withdraws the request, if allowed.
    AskToSign { who: usize, person: usize, seed: u64 },
    /// Signs the shown result, if allowed.
    Sign { who: usize },
    /// Plans an action, if allowed.
    Plan { who: usize, seed: u64 },
    /// Edits the summary or a finding, if allowed. Mostly a facilitator's device acts in place of
    /// `who`.
    EditText { who: usize, seed: u64 },
    /// Erases the notes of the closed review, if allowed.
    EraseNotes { who: usize },
    /// Envelopes are passed on without their content, as after an erasure.
    StripContent { from: usize, to: usize, seed: u64 },
    /// A member writes a forged operation.
    Attack { who: usize, to: usize, attack: Attack, seed: u64 },
}

impl Scenario {
    /// Generates a scenario.
    pub fn generate(seed: u64, devices: usize, steps: usize) -> Self {
        let mut rng = SeededRng::new(seed);
        let secrecies = [Secrecy::Blind, Secrecy::Blind, Secrecy::Open, Secrecy::Blind];
        let secrecy = *rng.one_of(&secrecies).unwrap_or(&Secrecy::Blind);
        // Some scenarios have no reveal, so that sealed answers are checked until the end.
        let reveals = !rng.once_in(3);
        let events = (0..steps).map(|n| {
            let after_ms = random_delay(&mut rng);
            let is_second_half = n * 2 > steps;
            Step {
                after_ms,
                event: random_event(
                    &mut rng,
                    devices,
                    if reveals && is_second_half { ReviewEnd::Allowed } else { ReviewEnd::NotYet },
                ),
            }
        });
        Self { seed, devices, secrecy, steps: events.collect() }
    }
}

/// Returns a random delay: mostly short, sometimes an hour.
fn random_delay(rng: &mut SeededRng) -> u64 {
    let limits = [40, 400, 4_000, 4_000, 90_000, 3_600_000];
    let limit = *rng.one_of(&limits).unwrap_or(&40);
    u64::try_from(rng.below(limit)).unwrap_or(0)
}

/// Permission for the founder to reveal or close the review at this point of the scenario.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReviewEnd {
    Allowed,
    NotYet,
}

/// Returns a random event. Device 0 is Ana's, who owns the workspace; for operations that few
/// members may do, she is chosen more often.
fn random_event(rng: &mut SeededRng, devices: usize, review_end: ReviewEnd) -> SimulationEvent {
    let who = rng.below(devices + LATER_DEVICES);
    let to = rng.below(devices + LATER_DEVICES);
    let other = (who % devices).max(1);
    let question = rng.below(12);
    let level = rng.below(5);
    let seed = rng.next_number();
    let often_ana = if rng.once_in(2) { 0 } else { who };
    // The ranges decide how often each event occurs.
    match rng.below(160) {
        0..=5 => SimulationEvent::FreeText { who: often_ana, question, seed },
        6..=29 => SimulationEvent::Answer { who, question, level },
        30..=32 => SimulationEvent::Withdraw { who, question },
        33 | 34 => SimulationEvent::Comment { who, question },
        35 => SimulationEvent::Agree { who: often_ana, question, level },
        36..=39 => SimulationEvent::Submit { who },
        40 if review_end == ReviewEnd::Allowed => SimulationEvent::Reveal { who: 0 },
        40 | 41 => SimulationEvent::Reveal { who: other },
        42 if review_end == ReviewEnd::Allowed && rng.once_in(3) => {
            SimulationEvent::Close { who: 0 }
        }
        42 => SimulationEvent::Close { who: other },
        43 => SimulationEvent::Join { host: 0 },
        44 if seed.is_multiple_of(2) => SimulationEvent::Reinvite { who },
        44 => SimulationEvent::OwnDevice { host: who },
        45..=64 => SimulationEvent::Connect { a: who, b: to },
        65..=69 => SimulationEvent::Disconnect { a: who, b: to },
        70 | 71 => SimulationEvent::Split { seed },
        72 | 73 => SimulationEvent::Rejoin,
        74..=77 => SimulationEvent::DeliverRandomRecords { from: who, to, seed },
        78 => SimulationEvent::Bundle { from: who, to },
        79..=81 => SimulationEvent::Crash { who, seed },
        82 | 83 => SimulationEvent::Backup { who },
        84 => SimulationEvent::Restore { who },
        85 | 86 => SimulationEvent::Clock { who, ahead_ms: seed % 100_000_000_000 },
        87..=89 => SimulationEvent::CorruptMessage { a: who, b: to, seed },
        90..=92 => SimulationEvent::Forge { from: who, to, seed },
        93 => SimulationEvent::DeliverForeignRecords { to },
        94 => SimulationEvent::Revoke { who: to, device: who },
        95 => SimulationEvent::Remove { who: if rng.once_in(2) { 0 } else { to }, person: who },
        96 | 97 => {
            let roles = [Role::Facilitator, Role::Observer, Role::Respondent];
            SimulationEvent::SetRole {
                person: who,
                role: *rng.one_of(&roles).unwrap_or(&Role::Respondent),
            }
        }
        98..=102 | 122 | 123 => {
            let fault = *rng.one_of(&Fault::ALL).unwrap_or(&Fault::NotDone);
            SimulationEvent::Fail { who, calls: seed % 12, fault }
        }
        109 | 110 => SimulationEvent::AskToSign { who: often_ana, person: to, seed },
        111 | 112 => SimulationEvent::Sign { who: often_ana },
        118 | 119 => SimulationEvent::EraseNotes { who: often_ana },
        120 | 121 => SimulationEvent::StripContent { from: who, to, seed },
        113..=117 => SimulationEvent::Plan { who: often_ana, seed },
        144.. => SimulationEvent::EditText { who, seed },
        n @ 124..=143 => random_identity_event(n - 124, who, question, seed),
        _ => {
            let attack = *rng.one_of(&Attack::ALL).unwrap_or(&Attack::Close);
            SimulationEvent::Attack { who, to, attack, seed }
        }
    }
}

/// Returns the event that `choice`, from 0 to 19, selects among those about guests and copies of
/// devices.
fn random_identity_event(choice: usize, who: usize, question: usize, seed: u64) -> SimulationEvent {
    // Only facilitators record for guests. Devices that join later may be Ana's too.
    let recorder = if seed.is_multiple_of(2) { 0 } else { who };
    match choice {
        0 => SimulationEvent::Approve { who },
        1 => SimulationEvent::CloneMachine { who: recorder },
        2 => SimulationEvent::Recover { from: who },
        3 => SimulationEvent::AcceptLate,
        4 => SimulationEvent::Backup { who: 0 },
        5 => SimulationEvent::Restore { who: 0 },
        6..=9 => SimulationEvent::AddGuest { who: recorder },
        _ => SimulationEvent::RecordGuest { who: recorder, question, seed: seed / 2 },
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} devices, {:?}, {} steps:", self.devices, self.secrecy, self.steps.len())?;
        for step in &self.steps {
            writeln!(f, "  after {} ms: {:?}", step.after_ms, step.event)?;
        }
        Ok(())
    }
}
