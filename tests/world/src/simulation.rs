//! Random simulation of a few devices, from a seed.
//!
//! Members answer and edit, connections break and delay messages, clocks jump, devices crash, are
//! cloned, and are restored from old backups or with the recovery code, facilitators record for
//! guests, and some members attack. A [`Scenario`] is a list of steps that can be repeated, and
//! shortened after a failure. Devices use the real sync sessions, and every message has a random
//! delay. Keys, nonces and ids come from the seed too, so a seed always gives the same bytes,
//! except for the encryption of bundles.
//!
//! Ana founds the workspace and owns it; her first device is number 0, called `ana`. Other devices
//! are `p1`, `p2` and so on.

mod check;
mod dossier;
mod erasure;
mod events;
mod free_text;
mod identities;
mod network;
mod pack;
mod scenario;
mod shrink;
mod texts;
mod unsent;

use std::{
    collections::{BTreeMap, BTreeSet},
    num::NonZero,
    ops::Range,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{
        OnceLock,
        atomic::{AtomicU64, Ordering::SeqCst},
    },
    thread,
    time::Duration,
};

use muster_base::ids::{EnvelopeId, ReviewId};
use muster_model::control::op::{Role, Secrecy};

use self::{
    free_text::FreeTextOrders, identities::WrittenAnswer, network::SimulatedNetwork,
    unsent::WaitingEdit,
};
pub use self::{
    pack::small_framework,
    scenario::{Scenario, SimulationEvent, Step},
    shrink::shrink,
};
use crate::{rng::SeededRng, run_in_parallel, world::World};

/// Statistics of a successful run.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RunSummary {
    /// Envelopes that all devices have in the end.
    pub envelopes: usize,
    /// Delivered messages.
    pub messages: usize,
    /// Forged envelopes.
    pub attacks: usize,
    /// Number of devices in the end.
    pub devices: usize,
    /// Bytes that were sent.
    pub bytes: usize,
    /// Failed calls of a store.
    pub failures: usize,
    /// Removed devices.
    pub removed: usize,
    /// Texts that were withdrawn or erased.
    pub erased_texts: usize,
    /// Answers that were found under their author's name in the end.
    pub answers: usize,
    /// Those of guests among them.
    pub guest_answers: usize,
    /// Edits that waited before they were put into an envelope.
    pub sealed_later: usize,
    /// Texts that were seen to result from concurrent edits.
    pub merged_texts: usize,
    /// Hash of all delivered messages and of the final views.
    pub trace: [u8; 32],
}

impl RunSummary {
    fn add(&mut self, other: &Self) {
        self.envelopes += other.envelopes;
        self.messages += other.messages;
        self.attacks += other.attacks;
        self.devices += other.devices;
        self.bytes += other.bytes;
        self.failures += other.failures;
        self.removed += other.removed;
        self.erased_texts += other.erased_texts;
        self.answers += other.answers;
        self.guest_answers += other.guest_answers;
        self.sealed_later += other.sealed_later;
        self.merged_texts += other.merged_texts;
        self.trace.iter_mut().zip(other.trace).for_each(|(it, other)| *it ^= other);
    }
}

/// Runs a scenario. An error describes the first violated rule, such as “p2 could reveal or close
/// the review”.
pub fn run_scenario(scenario: &Scenario) -> Result<RunSummary, String> {
    let outcome = catch_unwind(AssertUnwindSafe(|| {
        let mut simulation = Simulation::new(scenario);
        for step in &scenario.steps {
            simulation.step(step)?;
        }
        simulation.finish()
    }));
    outcome.unwrap_or_else(|cause| {
        let message = cause.downcast_ref::<String>().cloned();
        let message = message.or_else(|| cause.downcast_ref::<&str>().map(|it| (*it).to_owned()));
        Err(format!("panic: {}", message.unwrap_or_default()))
    })
}

/// Runs the scenarios of `seeds` in parallel, and returns the sum of their statistics.
///
/// # Panics
/// If a scenario fails, with the shortest list of steps found that fails in the same way.
pub fn run_seeds(seeds: Range<u64>, devices: usize, steps: usize) -> RunSummary {
    let next = AtomicU64::new(seeds.start);
    let run_next_seeds = || {
        let mut sum = RunSummary::default();
        loop {
            let seed = next.fetch_add(1, SeqCst);
            if seed >= seeds.end {
                return sum;
            }
            let scenario = Scenario::generate(seed, devices, steps);
            match run_scenario(&scenario) {
                Ok(summary) => sum.add(&summary),
                Err(error) => {
                    next.store(seeds.end, SeqCst);
                    report_failure(&scenario, &error);
                }
            }
        }
    };
    let workers = thread::available_parallelism().map_or(1, NonZero::get);
    let mut sum = RunSummary::default();
    for summary in run_in_parallel((0..workers).map(|_| run_next_seeds)) {
        sum.add(&summary);
    }
    sum
}

fn report_failure(scenario: &Scenario, error: &str) {
    let (shortest, shortest_error) = shrink(scenario, error);
    panic!(
        "{error}\nMUSTER_SEED={} fails. Of its {} steps, these are enough: {shortest_error}\n{shortest}",
        scenario.seed,
        scenario.steps.len()
    );
}

/// State of a running simulation.
struct Simulation {
    texts: texts::WrittenTexts,
    world: World,
    /// Names of the devices. Events refer to them by their position.
    names: Vec<String>,
    /// Name of the member who uses each device, by the device's name.
    person_of_device: BTreeMap<String, String>,
    /// No further devices join once there are this many.
    max_devices: usize,
    /// Names of the guests that were added, or tried to.
    guests: Vec<String>,
    answers: Vec<WrittenAnswer>,
    /// Members who were removed, or lost a device or a right.
    restricted: BTreeSet<String>,
    review: ReviewId,
    secrecy: Secrecy,
    network: SimulatedNetwork,
    now: Duration,
    /// Copies of the records and of the unsent edits of devices, by name.
    backups: BTreeMap<String, [Vec<Vec<u8>>; 2]>,
    waiting: Vec<WaitingEdit>,
    sealed_later: usize,
    /// Envelopes that were reported as saved and can't have been lost, with the device that wrote
    /// them: `None` if that device was restored from a backup without them.
    saved_by: BTreeMap<EnvelopeId, Option<String>>,
    /// Records of another workspace.
    foreign_records: Vec<Vec<u8>>,
    /// Members who ever had a role above respondent.
    ever_facilitators: BTreeSet<String>,
    /// Members who attacked.
    attackers: BTreeSet<String>,
    /// Members who were ever asked to sign.
    asked_to_sign: BTreeSet<String>,
    /// Roles that members were ever given.
    roles: BTreeMap<String, BTreeSet<Role>>,
    /// Whether a member or device was removed.
    has_removals: bool,
    revealed: bool,
    closed: bool,
    text_orders: FreeTextOrders,
    steps: usize,
    answer_count: usize,
    attacks: usize,
    failures: usize,
    /// Hash of all delivered messages.
    trace: blake3::Hasher,
}

/// Returns the records of another workspace, which every device must reject.
fn foreign_records() -> Vec<Vec<u8>> {
    static RECORDS: OnceLock<Vec<Vec<u8>>> = OnceLock::new();
    RECORDS.get_or_init(|| World::from_seed(0, "zoe", small_framework()).records("zoe")).clone()
}

/// Lets devices join until there are `count`. Returns their names, and the member who uses each.
fn join_devices(world: &mut World, count: usize) -> (Vec<String>, BTreeMap<String, String>) {
    let mut person_of_device = BTreeMap::from([("ana".to_owned(), "ana".to_owned())]);
    let mut names = vec!["ana".to_owned()];
    for number in 1..count {
        let name = format!("p{number}");
        // Every fifth device belongs to a member who has another one.
        if number % 5 == 4 {
            let host = format!("p{}", number - 1);
            world.join_own_device(&host, &name);
            world.sync_devices("ana", &host, crate::world::Interruption::Never);
            person_of_device.insert(name.clone(), host);
        } else {
            world.join("ana", &name);
            person_of_device.insert(name.clone(), name.clone());
        }
        names.push(name);
    }
    (names, person_of_device)
}

impl Simulation {
    fn new(scenario: &Scenario) -> Self {
        // The world and the network use different random numbers.
        let mut world = World::from_seed(scenario.seed ^ 0xb17e5, "ana", small_framework());
        let (names, person_of_device) = join_devices(&mut world, scenario.devices);
        let review = world.open_review(scenario.secrecy);
        let mut network = SimulatedNetwork::new(SeededRng::new(scenario.seed ^ 0x5eed));
        network.add_device(0);
        // All devices exchange once with Ana's before the scenario begins.
        for (position, name) in names.iter().enumerate().skip(1) {
            world.sync_devices("ana", name, crate::world::Interruption::Never);
            network.add_device(position);
        }
        for name in &names {
            world.device(name).replica.drain_new_envelopes();
        }
        Self {
            world,
            names,
            person_of_device,
            max_devices: scenario.devices + scenario::LATER_DEVICES,
            guests: Vec::new(),
            answers: Vec::new(),
            restricted: BTreeSet::new(),
            review,
            secrecy: scenario.secrecy,
            network,
            now: Duration::ZERO,
            backups: BTreeMap::new(),
            waiting: Vec::new(),
            sealed_later: 0,
            saved_by: BTreeMap::new(),
            foreign_records: foreign_records(),
            ever_facilitators: BTreeSet::new(),
            attackers: BTreeSet::new(),
            asked_to_sign: BTreeSet::new(),
            texts: texts::WrittenTexts::default(),
            roles: BTreeMap::new(),
            has_removals: false,
            revealed: false,
            closed: false,
            text_orders: FreeTextOrders::default(),
            steps: 0,
            answer_count: 0,
            attacks: 0,
            failures: 0,
            trace: blake3::Hasher::new(),
        }
    }

    /// Returns the name of the device that an event refers to by `number`.
    fn name(&self, number: usize) -> String {
        let position = number.checked_rem(self.names.len()).unwrap_or(0);
        self.names.get(position).cloned().unwrap_or_default()
    }

    fn step(&mut self, step: &Step) -> Result<(), String> {
        self.steps += 1;
        self.advance_time(Duration::from_millis(step.after_ms))?;
        self.find_sealed_edits()?;
        self.choose_sealing();
        self.apply_event(&step.event)?;
        self.find_sealed_edits()?;
        if self.steps.is_multiple_of(50) {
            self.check_views()?;
            self.check_traffic()?;
        }
        Ok(())
    }
}
