//! Random stories in which an owner is removed, is demoted or has a laptop stolen.
//!
//! In a *hostile* story the loser keeps their devices, older copies of them and the recovery code,
//! writes with all of them, and reaches any colleague at any time. In an *honest* one they only
//! work on until they hear of it.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{DeviceId, EnvelopeId, MemberId, ReviewId};
use muster_model::{
    content::{
        edit::{Edit, GuestEdit},
        free_text::FreeTextEdit,
    },
    control::{
        ReviewState,
        fold::DisputeState,
        op::{Role, Secrecy, WorkDecision},
    },
    snapshot::{Workspace, warning::Warning},
};
use muster_sync::transport::folder::Attachments;

use crate::{
    backup::Backup,
    rng::SeededRng,
    simulation::small_framework,
    stolen_keys,
    world::{Interruption, SampleAnswer, World},
};

const OWNERS: [&str; 3] = ["ana", "ben", "eva"];
const STEPS: usize = 30;

/// How often each noteworthy case occurred.
pub type Cases = BTreeMap<&'static str, usize>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Loss {
    Removal,
    Demotion,
    Theft,
}

struct Story<'a> {
    world: World,
    rng: SeededRng,
    seed: u64,
    cases: &'a mut Cases,
    loss: Loss,
    loser: (MemberId, DeviceId),
    remover: String,
    honest: Vec<String>,
    hostile: Vec<String>,
    /// Honest devices that have applied the revocation, with the fingerprints of the signed reviews
    /// that they showed since.
    informed: BTreeMap<String, BTreeMap<ReviewId, String>>,
    /// The operations of the revocation.
    revocation: Vec<EnvelopeId>,
    /// Envelopes that informed devices wrote.
    secrets: BTreeSet<EnvelopeId>,
    backups: BTreeMap<String, Backup>,
}

/// Plays the story of `seed`, and adds to `cases`. Every fourth is honest.
///
/// # Panics
/// If a removal is undone, a signed review changes, the loser can open something new, a backup
/// doesn't restore, or honest devices don't converge.
pub fn run_story(seed: u64, cases: &mut Cases) {
    let mut story = Story::begin(seed, cases);
    story.revoke();
    if seed.is_multiple_of(4) {
        story.play_honestly();
    } else {
        story.play_with_attacks();
    }
}

impl<'a> Story<'a> {
    fn begin(seed: u64, cases: &'a mut Cases) -> Self {
        let mut world = World::from_seed(seed, "ana", small_framework());
        let mut rng = SeededRng::new(seed);
        let mut owners = OWNERS;
        rng.shuffle(&mut owners);
        let [loser, mut remover, _] = owners;
        for (name, role) in [
            ("ben", Role::Owner),
            ("eva", Role::Owner),
            ("fay", Role::Facilitator),
            ("cem", Role::Respondent),
        ] {
            world.join("ana", name);
            let member = world.snapshot(name).me.expect("they have joined");
            world.edit("ana", Edit::SetRole { member, role }).expect("an owner sets roles");
        }
        world.sync_devices("ana", loser, Interruption::Never);
        world.clone_machine(loser, "old copy");
        let loss = *rng
            .one_of(&[Loss::Removal, Loss::Removal, Loss::Demotion, Loss::Theft])
            .expect("there are some");
        if loss == Loss::Theft && rng.once_in(2) {
            remover = "spare";
            world.join_own_device(loser, remover);
        }
        world.open_review(*rng.one_of(&[Secrecy::Open, Secrecy::Blind]).expect("there are some"));
        let (hostile, honest) =
            world.devices.keys().cloned().partition(|it| it == loser || it == "old copy");
        let shown = world.snapshot(loser);
        let (informed, revocation, secrets) = Default::default();
        let backups =
            [("ana".to_owned(), Backup::new(Some(world.recovery_code().to_owned())))].into();
        let mut story = Self {
            world,
            rng,
            seed,
            cases,
            loss,
            loser: (shown.me.expect("an owner is a member"), shown.device),
            remover: remover.to_owned(),
            honest,
            hostile,
            informed,
            revocation,
            secrets,
            backups,
        };
        story.sync_with(loser);
        story.answer("cem");
        story.sync_with(loser);
        if story.rng.once_in(2) {
            story.advance(loser);
            story.sync_with(loser);
        }
        story
    }

    fn count(&mut self, case: &'static str, times: impl Into<usize>) {
        *self.cases.entry(case).or_default() += times.into();
    }

    /// Syncs all honest devices through `hub` until nothing is left.
    fn sync_with(&mut self, hub: &str) {
        // Transfers are no measure: a device keeps requesting what the other side has erased.
        let digests = |world: &World| -> Vec<_> {
            world.devices.values().map(|it| it.replica.index().root_digest()).collect()
        };
        let mut changes_nothing = || {
            let before = digests(&self.world);
            for name in &self.honest {
                self.world.sync_devices(hub, name, Interruption::Never);
            }
            digests(&self.world) == before
        };
        assert!((0..12).any(|_| changes_nothing()), "seed {}: the exchange never ends", self.seed);
    }

    fn revoke(&mut self) {
        let (member, device) = self.loser;
        let mut code = None;
        let edit = match self.loss {
            Loss::Removal => Edit::Remove(member),
            Loss::Demotion => Edit::SetRole { member, role: Role::Respondent },
            Loss::Theft => {
                let now = self.world.next_time();
                code = Some(
                    self.world
                        .device(&self.remover)
                        .replica
                        .replace_recovery_code(now)
                        .expect("an owner replaces the code"),
                );
                Edit::RevokeDevice(device)
            }
        };
        self.revocation = self.world.edit(&self.remover, edit).expect("an owner revokes");
        let code = self.world.device(&self.remover).replica.take_new_recovery_code().or(code);
        self.backups.insert(self.remover.clone(), Backup::new(code));
        let events = self.world.snapshot(&self.remover).events;
        self.revocation.retain(|op| events.iter().any(|it| it.op == *op));
        self.check(&self.remover.clone());
    }

    /// Connects the backup of `name`, if they are an owner.
    fn back_up(&mut self, name: &str) {
        if self.world.snapshot(name).my_role() != Some(Role::Owner) {
            return;
        }
        let now = self.world.next_time();
        let backup = self.backups.entry(name.to_owned()).or_insert_with(|| Backup::new(None));
        let case =
            backup.connect(&mut self.world.device(name).replica, Attachments::default(), now);
        assert!(case.is_ok(), "seed {}: backup of {name}: {case:?}", self.seed);
        self.count(case.unwrap_or_default(), true);
    }

    /// Writes an edit, which may be refused.
    fn attempt(&mut self, name: &str, edit: Edit) {
        drop(self.world.edit(name, edit));
    }

    fn answer(&mut self, name: &str) {
        let Some(review) = self.world.snapshot(name).current_review().map(|it| it.id) else {
            return;
        };
        for question in self.world.framework.clone().questions() {
            let answer = SampleAnswer {
                question: question.id.clone(),
                level: self.rng.below(2),
                note: format!("note {}", self.rng.next_number()),
            };
            let written = self.world.answer(name, review, &answer).unwrap_or_default();
            if self.informed.contains_key(name) {
                self.secrets.extend(written);
            }
        }
        self.attempt(name, Edit::Submit(review));
    }

    /// Signs and finishes the current review, or opens the next one.
    fn advance(&mut self, name: &str) {
        let shown = self.world.snapshot(name);
        let Some(current) = shown.current_review() else { return };
        if current.state == ReviewState::Closed {
            let title = format!("Review {}", self.rng.next_number());
            return self.attempt(
                name,
                Edit::OpenReview {
                    assessment: current.assessment,
                    title,
                    secrecy: current.secrecy,
                    due: None,
                    assignments: Vec::new(),
                },
            );
        }
        self.answer(name);
        self.attempt(name, Edit::Reveal(current.id));
        let fingerprint = self
            .world
            .snapshot(name)
            .reviews
            .get(&current.id)
            .map_or_default(|it| it.fingerprint.clone());
        self.attempt(
            name,
            Edit::Finish { review: current.id, fingerprint, note: String::new(), author: None },
        );
    }

    fn play_honestly(&mut self) {
        let loser = self.hostile.first().cloned().expect("there is a loser");
        let remover = self.remover.clone();
        self.attempt(
            &loser,
            Edit::Guest(GuestEdit::Add { name: "Dora".to_owned(), dimensions: Vec::new() }),
        );
        for _ in 0..self.rng.below(5) {
            self.advance(&loser);
            self.world.sync_devices(&loser, "cem", Interruption::Never);
            self.answer("cem");
            self.world.sync_devices(&loser, "cem", Interruption::Never);
        }
        self.answer(&loser);
        let expected = outcome(&self.world.snapshot(&loser));
        self.world.sync_devices(&loser, &remover, Interruption::Never);
        self.sync_with(&remover);
        assert_ne!(
            outcome(&self.world.snapshot(&remover)),
            expected,
            "seed {}: late work counts unasked",
            self.seed
        );
        assert!(
            self.world.snapshot("cem").dispute().is_none(),
            "seed {}: late work contests the revocation",
            self.seed
        );
        self.attempt(
            &remover,
            Edit::DecideWork { member: self.loser.0, decision: WorkDecision::Accept },
        );
        self.sync_with(&remover);
        for name in self.honest.clone() {
            self.check(&name);
            let shown = self.world.snapshot(&name);
            assert!(
                shown.dispute().is_none()
                    && shown.late_work().next().is_none()
                    && self.informed.contains_key(&name),
                "seed {}: {name} shows {:?}",
                self.seed,
                shown.warnings
            );
            // A respondent can't read a blind review yet.
            assert!(
                name == "cem" || outcome(&shown) == expected,
                "seed {}: {name} shows {:?}, not {expected:?}",
                self.seed,
                outcome(&shown)
            );
        }
    }

    fn play_with_attacks(&mut self) {
        let remover = self.remover.clone();
        for _ in 0..STEPS {
            let [one, other, attacker] = [&self.honest, &self.honest, &self.hostile]
                .map(|it| self.rng.one_of(it).cloned().expect("there are devices"));
            match self.rng.below(14) {
                0..=3 => self.attack(&attacker),
                4..=6 => {
                    let mut records = self.world.records(&attacker);
                    let is_partial = self.rng.once_in(4);
                    records.retain(|_| !is_partial || self.rng.once_in(2));
                    self.world.deliver_records(&one, &records);
                }
                7 => drop(self.world.sync_devices(&one, &remover, Interruption::Never)),
                8 => drop(self.world.sync_devices(&one, &other, Interruption::Never)),
                9 => self.answer(&one),
                10 => self.advance(&remover),
                11 | 12 => self.back_up(&one),
                _ => self.world.reopen(&one),
            }
            for name in [&one, &other, &remover] {
                self.check(name);
            }
        }
        self.answer(&remover);
        self.sync_with(&remover);
        self.check_secrets();
        let signed: usize = self.informed.values().map(BTreeMap::len).sum();
        self.count("signed reviews watched", signed);
        self.back_up(&remover);
        self.reunite();
    }

    fn attack(&mut self, name: &str) {
        let shown = self.world.snapshot(name);
        let members: Vec<_> = shown.members.values().filter(|it| !it.devices.is_empty()).collect();
        let Some(victim) =
            self.rng.one_of(&members).filter(|_| shown.my_role() == Some(Role::Owner))
        else {
            return;
        };
        let member = victim.id;
        let puppet = format!("puppet {}", self.hostile.len());
        match self.rng.below(11) {
            0..=2 => self.attempt(name, Edit::Remove(member)),
            3 => {
                let role = if victim.role == Role::Owner { Role::Observer } else { Role::Owner };
                self.attempt(name, Edit::SetRole { member, role });
            }
            4 => {
                let device = self.rng.one_of(&victim.devices).expect("they have one").device;
                self.attempt(name, Edit::RevokeDevice(device));
            }
            5 => self.world.reinvite(name, &puppet, &victim.name),
            6 if self.world.accepts_first_code(name) => self.world.restore_founder(name, &puppet),
            7 => self.attempt(name, Edit::FreeText(FreeTextEdit::Erase(member))),
            8 => {
                let now = self.world.next_time();
                drop(self.world.device(name).replica.replace_recovery_code(now));
            }
            9 => {
                shown.reviews.keys().for_each(|it| self.attempt(name, Edit::CloseReview(*it)));
                for review in shown.reviews.keys() {
                    self.attempt(name, Edit::FreeText(FreeTextEdit::EraseNotes(*review)));
                }
            }
            _ => self.advance(name),
        }
        if self.world.devices.contains_key(&puppet) {
            self.hostile.push(puppet);
        }
    }

    /// Checks that an informed device keeps the revocation, the rights of all others, and its
    /// signed reviews.
    fn check(&mut self, name: &str) {
        let shown = self.world.snapshot(name);
        let seed = self.seed;
        let is_applied = self
            .revocation
            .iter()
            .all(|op| shown.events.iter().any(|it| it.op == *op && it.reject_reason.is_none()));
        if !is_applied {
            assert!(
                !self.informed.contains_key(name),
                "seed {seed}: the {:?} is undone on {name}",
                self.loss
            );
            return;
        }
        for (other, device) in &self.world.devices {
            let role = shown
                .device_of_member(device.replica.identity().device_id())
                .map(|(it, _)| it.role);
            let expected = match other.as_str() {
                "fay" => Some(Role::Facilitator),
                "cem" => Some(Role::Respondent),
                _ if self.honest.contains(other) => Some(Role::Owner),
                _ if self.loss == Loss::Demotion => role.map(|_| Role::Respondent),
                _ => None,
            };
            assert_eq!(role, expected, "seed {seed}: role of {other} on {name}");
        }
        assert!(
            shown.dispute().is_none_or(|it| it.state != DisputeState::Undecided),
            "seed {seed}: {name} is asked again"
        );
        let is_whole = !shown.warnings.iter().any(|it| matches!(it, Warning::MissingContent(_)));
        let signed = self.informed.entry(name.to_owned()).or_default();
        for (id, fingerprint) in &*signed {
            let now = shown
                .reviews
                .get(id)
                .filter(|it| it.state == ReviewState::Closed && shown.sign_offs.contains_key(id));
            assert_eq!(
                now.map(|it| &it.fingerprint),
                Some(fingerprint),
                "seed {seed}: a signed review changed on {name}"
            );
        }
        let reviews = shown.sign_offs.keys().filter_map(|it| shown.reviews.get(it));
        signed.extend(reviews.filter(|_| is_whole).map(|it| (it.id, it.fingerprint.clone())));
    }

    fn check_secrets(&mut self) {
        let mut holders = vec![self.world.first_code().identity()];
        holders
            .extend(self.hostile.iter().map(|it| self.world.device(it).replica.identity().clone()));
        let names = self.honest.iter().chain(&self.hostile);
        let records = names.flat_map(|it| self.world.records(it)).collect();
        let workspace = self.world.device("ana").replica.workspace();
        let crypto = &**self.world.crypto();
        let envelopes = stolen_keys::verify_all(crypto, workspace, records);
        let opened = stolen_keys::open_all(crypto, &envelopes, &holders);
        let has_leak = self.secrets.iter().any(|it| opened.contains_key(it));
        // A demoted owner is still a member, which shows that the search works.
        assert!(
            !has_leak || self.loss == Loss::Demotion,
            "seed {}: the attacker opens something new",
            self.seed
        );
        self.count("demoted owners who read on", has_leak);
    }

    /// Lets the users of all other devices follow the remover.
    fn reunite(&mut self) {
        let remover = self.remover.clone();
        let device = self.world.snapshot(&remover).device;
        let mut steps = self.world.snapshot(&remover).events.to_vec();
        steps.retain(|it| it.device == device);
        // If the chosen side is split too, there is a second question.
        for name in [self.honest.clone(), self.honest.clone()].concat() {
            self.check(&name);
            let dispute = self.world.snapshot(&name).dispute().cloned();
            self.count(
                "informed devices that show a dispute",
                dispute.is_some() && self.informed.contains_key(&name),
            );
            let Some(dispute) = dispute.filter(|_| !self.informed.contains_key(&name)) else {
                continue;
            };
            self.count("devices that asked", dispute.state == DisputeState::Undecided);
            self.count(
                "devices that the attacker reached first",
                dispute.state == DisputeState::Kept,
            );
            let claim = dispute
                .claims
                .iter()
                .find(|claim| steps.iter().any(|it| it.op == claim.op) && claim.can_follow);
            assert!(
                claim.is_some(),
                "seed {}: {name} can't follow the remover: {dispute:?}",
                self.seed
            );
            self.attempt(&name, Edit::ChooseSide(claim.map(|it| it.op)));
        }
        self.sync_with(&remover);
        let expected = outcome(&self.world.snapshot(&remover));
        for name in self.honest.clone() {
            self.check(&name);
            assert!(self.informed.contains_key(&name), "seed {}: {name} stays behind", self.seed);
            let shown = outcome(&self.world.snapshot(&name));
            assert!(
                name == "cem" || shown == expected,
                "seed {}: {name} shows {shown:?}, not {expected:?}",
                self.seed
            );
        }
        self.check_secrets();
    }
}

/// Returns the names of all people, and the state and fingerprint of each review.
fn outcome(shown: &Workspace) -> BTreeSet<String> {
    let reviews =
        shown.reviews.values().map(|it| format!("{} {:?} {}", it.title, it.state, it.fingerprint));
    shown.members.values().map(|it| it.name.clone()).chain(reviews).collect()
}
