//! Test with many devices that answer at the same time.
//!
//! `MUSTER_CROWD=N` sets the number of devices.

use std::{
    num::NonZero,
    thread,
    time::{Duration, Instant},
};

use muster_base::ids::ReviewId;
use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
};
use muster_sync::format::envelope::{EnvelopeKind, SealedEnvelope};
use muster_world::{SampleAnswer, World, run_in_parallel, simulation::small_framework};

/// Devices of one workspace, each of another member.
struct ManyDevices {
    world: World,
    /// Names of the devices. `p0` is the founder's.
    names: Vec<String>,
    review: ReviewId,
}

impl ManyDevices {
    fn new(device_count: usize, secrecy: Secrecy) -> Self {
        let mut world = World::from_seed(1, "p0", small_framework());
        let names: Vec<String> = (0..device_count).map(|n| format!("p{n}")).collect();
        for name in names.iter().skip(1) {
            world.join("p0", name);
        }
        let review = world.open_review(secrecy);
        let mut devices = Self { world, names, review };
        devices.sync_all();
        devices
    }

    /// Answers one question on every device, a different one on each.
    fn answer(&mut self, round: usize) {
        let questions = self.world.framework.questions().len();
        for (number, name) in self.names.iter().enumerate() {
            let question =
                self.world.framework.questions()[(number + round) % questions].id.clone();
            let sample =
                SampleAnswer { question, level: number % 3, note: format!("note of {name}") };
            self.world.answer(name, self.review, &sample).unwrap();
        }
    }

    /// Syncs all devices. They are divided into groups that sync in parallel. Then one device of
    /// each group syncs with the others, and the groups sync again.
    fn sync_all(&mut self) {
        let group_count = thread::available_parallelism().map_or(1, NonZero::get);
        let groups: Vec<Vec<String>> =
            self.names.chunks(self.names.len().div_ceil(group_count)).map(<[_]>::to_vec).collect();
        let representatives: Vec<String> = groups.iter().map(|it| it[0].clone()).collect();
        self.sync_groups(&groups);
        assert!(
            self.world.sync_as_tree(&representatives),
            "the devices never finish their exchange"
        );
        self.sync_groups(&groups);
    }

    fn sync_groups(&mut self, groups: &[Vec<String>]) {
        let worlds: Vec<World> = groups.iter().map(|it| self.world.split_off(it)).collect();
        let sync_group = |(mut world, group): (World, &Vec<String>)| {
            assert!(world.sync_as_tree(group), "the devices never finish their exchange");
            world
        };
        for world in
            run_in_parallel(worlds.into_iter().zip(groups).map(|it| move || sync_group(it)))
        {
            self.world.merge(world);
        }
    }

    /// Checks that all devices show the same result, with `answer_count` answers of every member,
    /// and the right notes.
    fn check(&mut self, answer_count: usize) {
        let first = self.world.snapshot("p0");
        for name in &self.names {
            let shown = self.world.snapshot(name);
            let review = &shown.reviews[&self.review];
            let expected = &first.reviews[&self.review];
            let is_same = (&shown.events, &shown.warnings, &review.fingerprint, &review.result)
                == (&first.events, &first.warnings, &expected.fingerprint, &expected.result);
            assert!(is_same, "{name} shows something else than p0");
            for (id, member) in &shown.members {
                let is_reader = name == "p0" || *name == member.name;
                let note =
                    if is_reader { format!("note of {}", member.name) } else { String::new() };
                let answers =
                    review.lanes[id].answers.values().filter_map(|it| it.now.answer.as_ref());
                assert_eq!(
                    answers.map(|it| &it.note).collect::<Vec<_>>(),
                    vec![&note; answer_count]
                );
            }
        }
    }

    /// Plays a review with a new facilitator and a removal. Returns the bytes of all keys, and of
    /// the operations, which publish some.
    fn bytes_for_keys(mut self) -> usize {
        let [promoted, removed] = ["p1", "p2"].map(|it| self.world.snapshot(it).me.unwrap());
        let edits = [
            Edit::SetRole { member: promoted, role: Role::Facilitator },
            Edit::Remove(removed),
            Edit::Reveal(self.review),
        ];
        self.names.retain(|it| it != "p2");
        for (round, edit) in edits.into_iter().enumerate() {
            self.answer(round);
            assert!(self.world.sync_as_tree(&self.names));
            self.world.edit("p0", edit).unwrap();
            assert!(self.world.sync_as_tree(&self.names));
        }
        let kinds = [EnvelopeKind::Control, EnvelopeKind::Keys, EnvelopeKind::PersonalKey];
        let records = self.world.records("p0");
        records
            .iter()
            .filter(|it| kinds.contains(&SealedEnvelope::parse(it).unwrap().header().kind))
            .map(Vec::len)
            .sum()
    }
}

/// Prints the time from the answers until all devices show them, for the first round and the next
/// one.
#[test]
#[expect(clippy::print_stdout, reason = "the duration is worth knowing")]
#[expect(clippy::disallowed_methods, reason = "the test measures a duration")]
fn simultaneous_answers_soon_reach_every_device() {
    let device_count =
        std::env::var("MUSTER_CROWD").ok().and_then(|it| it.parse().ok()).unwrap_or(12);
    let mut devices = ManyDevices::new(device_count, Secrecy::Open);
    let durations: Vec<Duration> = (0..2)
        .map(|round| {
            let begun = Instant::now();
            devices.answer(round);
            devices.sync_all();
            devices.check(round + 1);
            begun.elapsed()
        })
        .collect();
    println!("{device_count} devices show the answers of both rounds after {durations:.1?}");
}

#[test]
#[expect(clippy::print_stdout, reason = "the sizes are worth knowing")]
fn twice_the_devices_take_at_most_2_4_times_the_bytes_for_keys() {
    let count =
        usize::try_from(super::simulation::setting("MUSTER_CROWD", 12).min(100) / 2).unwrap();
    for secrecy in [Secrecy::Open, Secrecy::Blind] {
        let [few, many] =
            [count, 2 * count].map(|it| ManyDevices::new(it, secrecy).bytes_for_keys());
        println!(
            "{secrecy:?}: {count} devices take {few} bytes for keys, and twice as many {many}"
        );
        assert!(many * 10 <= few * 24);
    }
}
