//! Random simulation of a team that exchanges through a shared folder, from a seed.
//!
//! Devices take turns with the real [`FolderSync`], one at a time. The folder delays, reorders,
//! cuts, renames, duplicates, deletes and rolls back files. Meanwhile people join through it,
//! answer, attach files, are removed by either of two owners, and lose their knowledge of the
//! folder; devices are killed while they write, are cloned, or meet on a network. In some runs all
//! notes are erased. Both owners keep a backup, which is restored whenever it counts as backed up.
//!
//! A seed determines the events and the records. The encryption of the files is random.

mod backup;
mod check;
mod cloud;

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use muster_base::{
    ids::{DeviceId, FileId, MemberId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::{edit::Edit, free_text::FreeTextEdit},
    control::op::{Role, Secrecy},
};
use muster_sync::{
    format::{
        attachment::{PieceHashes, seal_file},
        bundle::RequestFile,
        join_request::JoinRequest,
        keys::{ContentKey, identity::Identity},
        ticket::Ticket,
    },
    replica::{Sealing, WriteError},
    store::attachments::{parse_stored_file, stored_file_bytes},
    transport::folder::{
        self, Attachments, FolderAction, FolderKind, FolderSync, JoinNews, Urgency,
    },
};

use self::cloud::{Cloud, Mishap};
use crate::{
    Interruption, SampleAnswer, World, rng::SeededRng, run_in_parallel, simulation::small_framework,
};

const DAY_MS: u64 = 86_400_000;
/// Most devices, including those that wait to join.
const MAX_DEVICES: usize = 8;

/// Statistics of successful runs, which show that the rare cases occurred.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FolderRunSummary(pub BTreeMap<&'static str, usize>);

impl FolderRunSummary {
    fn count(&mut self, what: &'static str, number: usize) {
        *self.0.entry(what).or_default() += number;
    }
}

/// Runs `steps` random events for each of `seeds`, in two threads.
///
/// # Panics
/// If a run violates a rule, with its seed and its events.
pub fn run_folder_seeds(seeds: Range<u64>, steps: usize) -> FolderRunSummary {
    let run_half = |parity: u64| {
        let seeds = seeds.clone().filter(move |it| it % 2 == parity);
        move || -> Vec<FolderRunSummary> {
            let run = |seed| {
                let mut team = Team::new(seed);
                // The review is revealed or closed only in the last third.
                (0..steps).for_each(|it| team.step(if it * 3 > steps * 2 { 107 } else { 100 }));
                if let Err(error) = team.finish() {
                    panic!("{}\nMUSTER_SEED={seed} fails: {error}", team.story.join("\n"));
                }
                team.summary
            };
            seeds.map(run).collect()
        }
    };
    let mut sum = FolderRunSummary::default();
    for summary in run_in_parallel([0, 1].map(run_half)).into_iter().flatten() {
        summary.0.into_iter().for_each(|(what, number)| sum.count(what, number));
    }
    sum
}

/// State of a device besides its replica.
#[derive(Clone)]
struct Client {
    sync: FolderSync,
    /// Attached files in their stored format.
    attachments: BTreeMap<FileId, Vec<u8>>,
    /// Devices that it has seen as members at some time.
    seen: BTreeSet<DeviceId>,
}

impl Client {
    fn new() -> Self {
        let sync = FolderSync::new(FolderKind::Shared);
        Self { sync, attachments: BTreeMap::new(), seen: BTreeSet::new() }
    }
}

/// A device whose request is in the folder.
struct Newcomer {
    identity: Identity,
    request: Vec<u8>,
}

/// A file that a device wrote while it knew that some devices are no members any more.
struct FileAfterRemoval {
    writer: String,
    removed: BTreeSet<DeviceId>,
    bytes: Vec<u8>,
}

/// End of a turn.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TurnEnd {
    Regular,
    /// The program is killed in the middle of a file, and forgets the whole turn.
    Killed,
}

struct Team {
    world: World,
    cloud: Cloud,
    rng: SeededRng,
    clients: BTreeMap<String, Client>,
    newcomers: BTreeMap<String, Newcomer>,
    backups: backup::Backups,
    review: ReviewId,
    /// Time by which all clocks were advanced.
    elapsed_ms: u64,
    /// All attached files, with the member who attached each and on which device.
    attachments: BTreeMap<FileId, (MemberId, String)>,
    files_after_removal: Vec<FileAfterRemoval>,
    /// The events so far, for the report of a failure.
    story: Vec<String>,
    summary: FolderRunSummary,
}

impl Team {
    /// Begins with two owners, Ana and Bob, and an open review.
    fn new(seed: u64) -> Self {
        let mut rng = SeededRng::new(seed);
        let mut world = World::from_seed(seed ^ 0xf01d, "ana", small_framework());
        world.join("ana", "bob");
        let member = world.snapshot("bob").me.expect("he has joined");
        world.edit("ana", Edit::SetRole { member, role: Role::Owner }).expect("she is an owner");
        world.sync_devices("ana", "bob", Interruption::Never);
        let secrecy = rng.one_of(&[Secrecy::Blind, Secrecy::Blind, Secrecy::Open]).copied();
        let review = world.open_review(secrecy.unwrap_or(Secrecy::Blind));
        let mut team = Self {
            backups: backup::of_owners(seed, world.recovery_code()),
            world,
            cloud: Cloud::default(),
            rng,
            clients: ["ana", "bob"].map(|it| (it.to_owned(), Client::new())).into(),
            newcomers: BTreeMap::new(),
            review,
            elapsed_ms: 0,
            attachments: BTreeMap::new(),
            files_after_removal: Vec::new(),
            story: Vec::new(),
            summary: FolderRunSummary::default(),
        };
        team.invite("ana");
        team
    }

    fn any_device(&mut self) -> String {
        let names: Vec<&String> = self.clients.keys().collect();
        self.rng.one_of(&names).map_or_default(|it| (*it).clone())
    }

    /// Plays one event out of the first `choices`.
    fn step(&mut self, choices: usize) {
        let who = self.any_device();
        let owner = if self.rng.once_in(2) { "ana" } else { "bob" };
        match self.rng.below(choices) {
            0 => self.withdraw_notes(&who),
            1..=14 => self.answer(&who),
            15..=17 => self.edit(&who, Edit::Submit(self.review)),
            18 | 19 => self.attach(&who),
            20..=39 => self.visit(&who),
            40..=54 => self.visit_in_a_hurry(&who),
            55 | 56 => drop(self.take_turn(&who, Urgency::Now, TurnEnd::Killed)),
            57..=68 => self.check_requests(),
            69..=74 => self.invite(owner),
            75..=79 => self.remove(owner, &who),
            80..=89 => {
                let mishap = self.rng.one_of(&Mishap::ALL).copied().unwrap_or(Mishap::Cut);
                self.story.push(format!("the folder: {mishap:?}"));
                self.cloud.suffer(mishap, &mut self.rng);
            }
            90..=93 => {
                let waits = [240_000, DAY_MS, 8 * DAY_MS];
                let wait = self.rng.one_of(&waits).copied().unwrap_or_default();
                self.wait(wait);
            }
            94 | 95 => self.restart(&who),
            96 | 97 => self.meet(&who),
            98 => self.clone_machine(&who),
            99 => self.work_for_long(&who),
            100..=103 => self.edit("ana", Edit::Reveal(self.review)),
            _ => self.erase_notes(),
        }
        self.use_backup(owner);
    }

    fn wait(&mut self, duration_ms: u64) {
        self.story.push(format!("{duration_ms} ms pass"));
        self.elapsed_ms += duration_ms;
    }

    fn now(&mut self, name: &str) -> Timestamp {
        self.world.set_clock_ahead(name, self.elapsed_ms);
        self.world.clock_time(name)
    }

    /// Writes `edit`, unless it is refused.
    fn edit(&mut self, name: &str, edit: Edit) {
        let now = self.now(name);
        let what = format!("{edit:?}");
        let written = self.world.device(name).replica.commit_edit(edit, now).map(drop);
        assert!(matches!(written, Ok(()) | Err(WriteError::Refused(_))), "{written:?}");
        let what: String = what.chars().take(40).collect();
        self.story.push(format!("{name}: {what} {written:?}"));
    }

    fn answer(&mut self, name: &str) {
        let questions = self.world.framework.questions();
        let question = self.rng.one_of(&questions).map(|it| it.id.clone());
        let level = self.rng.below(4);
        let note = format!("note {}", self.story.len());
        let answer = SampleAnswer { question: question.expect("there are questions"), level, note };
        self.now(name);
        self.world.device(name).replica.set_sealing(Sealing::Later);
        let is_saved = self.world.answer(name, self.review, &answer).is_ok();
        self.story.push(format!("{name} answers: {is_saved}"));
    }

    /// Answers and writes so often that the device has to merge its files.
    fn work_for_long(&mut self, name: &str) {
        for _ in 0..36 {
            self.answer(name);
            self.take_turn(name, Urgency::Now, TurnEnd::Regular);
        }
    }

    /// Gives the device a file, to which all devices are taken to refer at once.
    fn attach(&mut self, name: &str) {
        let Some(member) = self.world.snapshot(name).me else { return };
        let sealed = seal_file(&self.rng.bytes(100), &ContentKey::from_bytes([1; 32]));
        let sealed = sealed.expect("a small file can be sealed");
        let (id, hashes) = PieceHashes::from_sealed(&sealed).expect("it is small");
        self.client(name).attachments.insert(id, stored_file_bytes(&hashes, &sealed));
        self.attachments.insert(id, (member, name.to_owned()));
        self.story.push(format!("{name} attaches a file"));
    }

    fn client(&mut self, name: &str) -> &mut Client {
        self.clients.get_mut(name).expect("the device exists")
    }

    /// Makes a ticket for one person. Sometimes it is forwarded, and two people use it.
    fn invite(&mut self, owner: &str) {
        if self.clients.len() + self.newcomers.len() + 2 > MAX_DEVICES {
            return;
        }
        let workspace = self.world.device(owner).replica.workspace();
        let secret = self.rng.bytes(16).try_into().unwrap_or_default();
        let ticket = Ticket::new(workspace, secret);
        let invitation = Edit::Invite {
            invite: ticket.invite_id(),
            role: Role::Respondent,
            member: None,
            dimensions: self.world.framework.dimensions().iter().map(|it| it.id.clone()).collect(),
            expires: self.now(owner).plus_millis(3_650 * DAY_MS),
            name: format!("p{}", self.clients.len() + self.newcomers.len()),
        };
        self.edit(owner, invitation);
        for _ in 0..=usize::from(self.rng.once_in(3)) {
            let name = format!("p{}", self.clients.len() + self.newcomers.len());
            let identity = self.world.new_identity();
            let card = identity.device_card(&name);
            let request = JoinRequest::to_join(&ticket, card, &name, identity.signer());
            let nonce = self.rng.bytes(24).try_into().unwrap_or_default();
            let request = RequestFile::seal(&request, nonce).encode();
            self.story.push(format!("{name} asks to join"));
            self.cloud.write(&name, &folder::request_path(&request), &request);
            self.newcomers.insert(name, Newcomer { identity, request });
        }
    }

    /// Lets some newcomers look into the folder.
    fn check_requests(&mut self) {
        let names: Vec<String> = self.newcomers.keys().cloned().collect();
        for name in names {
            if !self.rng.once_in(3) {
                self.check_request(&name);
            }
        }
    }

    /// Lets a newcomer look into the folder, as the node does. Returns the reason if they were
    /// refused.
    fn check_request(&mut self, name: &str) -> Option<String> {
        self.cloud.download(name, None);
        let Newcomer { identity, request } = self.newcomers.get(name)?;
        let path = folder::request_path(request);
        if self.cloud.read(name, &path) != *request {
            self.cloud.write(name, &path, request);
        }
        self.cloud.upload(name, None);
        let paths = self.cloud.list(name).into_keys();
        let files = paths.map(|it| (self.cloud.read(name, &it), it));
        let files = files.filter(|(bytes, _)| folder::is_for_newcomers(bytes));
        let files = files.map(|(bytes, path)| (path, Ok(bytes))).collect();
        let workspace = self.world.device("ana").replica.workspace();
        match folder::find_admission(workspace, identity, &files).expect("memory works") {
            JoinNews::Waiting | JoinNews::Abandoned => None,
            JoinNews::Refused(reason) => Some(reason),
            JoinNews::Admitted(genesis) => {
                self.story.push(format!("{name} is admitted"));
                self.world.add_newcomer(name, identity.clone(), genesis);
                self.newcomers.remove(name);
                self.clients.insert(name.to_owned(), Client::new());
                self.cloud.delete(name, &path);
                self.summary.count("people who joined", 1);
                self.visit(name);
                None
            }
        }
    }

    /// Removes the member who uses `target`, unless that is an owner.
    fn remove(&mut self, owner: &str, target: &str) {
        let member = self.world.snapshot(target).own_member().cloned();
        if let Some(member) = member.filter(|it| it.role < Role::Owner) {
            let remover = if self.rng.once_in(5) { target } else { owner };
            self.story.push(format!("{remover} removes {target}"));
            let erases = remover == owner && self.rng.once_in(3);
            self.edit(
                remover,
                if erases {
                    Edit::FreeText(FreeTextEdit::Erase(member.id))
                } else {
                    Edit::Remove(member.id)
                },
            );
        }
    }

    fn withdraw_notes(&mut self, name: &str) {
        let Some(member) = self.world.snapshot(name).me else { return };
        let questions: Vec<_> =
            self.world.framework.questions().iter().take(3).map(|it| it.id.clone()).collect();
        for question in questions {
            self.edit(
                name,
                Edit::FreeText(FreeTextEdit::Withdraw { review: self.review, member, question }),
            );
        }
    }

    fn erase_notes(&mut self) {
        self.edit("ana", Edit::CloseReview(self.review));
        self.edit("ana", Edit::FreeText(FreeTextEdit::EraseNotes(self.review)));
    }

    /// Restarts a device. Its knowledge of the folder is read from its stored form, or is lost.
    fn restart(&mut self, name: &str) {
        self.world.reopen(name);
        let stored = postcard::to_vec(&self.client(name).sync).expect("it can be stored");
        let is_lost = self.rng.once_in(2);
        self.story.push(format!("{name} restarts, and has forgotten the folder: {is_lost}"));
        self.client(name).sync = if is_lost {
            FolderSync::new(FolderKind::Shared)
        } else {
            postcard::from_bytes(&stored).expect("it can be read")
        };
    }

    /// Syncs a device with another one over the network.
    fn meet(&mut self, name: &str) {
        let other = self.any_device();
        self.story.push(format!("{name} meets {other}"));
        self.world.sync_devices(name, &other, Interruption::Never);
    }

    /// Copies a machine with its keys, so that two devices write the same subfolder.
    fn clone_machine(&mut self, original: &str) {
        let count = self.clients.len() + self.newcomers.len();
        if count < MAX_DEVICES {
            let name = format!("p{count}");
            let client = self.client(original).clone();
            self.story.push(format!("{name} is a clone of {original}"));
            self.world.clone_machine(original, &name);
            self.clients.insert(name, client);
        }
    }

    /// Takes a turn while the cloud service works well. Returns the number of files written and
    /// deleted.
    fn visit_fully(&mut self, name: &str) -> (usize, usize) {
        self.cloud.download(name, None);
        let changes = self.take_turn(name, Urgency::Now, TurnEnd::Regular);
        self.cloud.upload(name, None);
        changes
    }

    fn visit(&mut self, name: &str) {
        self.story.push(format!("{name} visits the folder"));
        self.visit_fully(name);
    }

    /// Takes a turn while the cloud service carries only some of the files.
    fn visit_in_a_hurry(&mut self, name: &str) {
        self.story.push(format!("{name} visits the folder in a hurry"));
        self.cloud.download(name, Some(&mut self.rng));
        let urgency = if self.rng.once_in(2) { Urgency::Now } else { Urgency::Routine };
        self.take_turn(name, urgency, TurnEnd::Regular);
        self.cloud.upload(name, Some(&mut self.rng));
    }

    /// Reads and writes the device's copy of the folder, as the node does. Returns the number of
    /// files written and deleted.
    fn take_turn(&mut self, name: &str, urgency: Urgency, end: TurnEnd) -> (usize, usize) {
        let mut client = self.client(name).clone();
        self.read_folder(name, &mut client);
        let removed = self.note_members(name, &mut client);
        let mut written = 0;
        let mut deleted = 0;
        for _ in 0..10 {
            let now = self.now(name);
            let attachments = self.attachments_of(&client.attachments);
            let replica = &mut self.world.device(name).replica;
            let actions = client
                .sync
                .next_batch(replica, &attachments, urgency, now)
                .expect("it has a batch");
            drop(attachments);
            if actions.is_empty() {
                *self.client(name) = client;
                return (written, deleted);
            }
            for action in actions {
                match action {
                    FolderAction::Write(file) if end == TurnEnd::Killed && self.rng.once_in(2) => {
                        self.story.push(format!("{name} is killed while writing"));
                        self.cloud.write(
                            name,
                            &file.path,
                            file.bytes.split_at(file.bytes.len() / 2).0,
                        );
                        return (written, deleted);
                    }
                    FolderAction::Write(file) => {
                        let stamp = self.cloud.write(name, &file.path, &file.bytes);
                        let writer = name.to_owned();
                        let removed = removed.clone();
                        let bytes = file.bytes.clone();
                        self.files_after_removal.push(FileAfterRemoval { writer, removed, bytes });
                        client.sync.note_written(file, stamp, now);
                        written += 1;
                    }
                    FolderAction::Delete(path) => {
                        self.cloud.delete(name, &path);
                        client.sync.note_deleted(&path);
                        self.summary.count("files deleted", 1);
                        deleted += 1;
                    }
                }
            }
        }
        panic!("{}\n{name} never stops writing", self.story.join("\n"))
    }

    fn read_folder(&mut self, name: &str, client: &mut Client) {
        let listing = self.cloud.list(name);
        loop {
            let now = self.now(name);
            let attachments = self.attachments_of(&client.attachments);
            let replica = &mut self.world.device(name).replica;
            let paths = client.sync.files_to_read(&listing, replica, &attachments, now);
            drop(attachments);
            let files = paths.into_iter().map(|it| (self.cloud.read(name, &it), it));
            let files = files.map(|(bytes, path)| (path, Ok(bytes))).collect();
            let intake = client.sync.take_in(replica, files).expect("memory works");
            for stored in intake.attachments {
                client
                    .attachments
                    .insert(parse_stored_file(&stored).expect("it is intact").0, stored);
            }
            replica.write_due_operations(now).expect("memory works");
            let describe = |it: &_| format!("{it:?}");
            client.sync.answer_requests(replica, describe, now).expect("memory works");
            while replica.write_due_operations(now).expect("memory works") {}
            if intake.received == 0 {
                return;
            }
        }
    }

    /// Notes the current devices that `name` knows, and returns those that it knows to be gone.
    fn note_members(&mut self, name: &str, client: &mut Client) -> BTreeSet<DeviceId> {
        let current = self.member_devices(name);
        client.seen.extend(&current);
        client.seen.difference(&current).copied().collect()
    }

    fn member_devices(&mut self, viewer: &str) -> BTreeSet<DeviceId> {
        let members = self.world.snapshot(viewer).members;
        members.values().flat_map(|it| &it.devices).map(|it| it.device).collect()
    }

    /// Returns the attached files as a device has them in `stored`.
    fn attachments_of<'a>(&self, stored: &'a BTreeMap<FileId, Vec<u8>>) -> Attachments<'a> {
        Attachments {
            here: stored.keys().copied().collect(),
            referenced: self.attachments.iter().map(|(id, (member, _))| (*id, *member)).collect(),
            read: Box::new(|id| stored.get(&id).cloned()),
        }
    }
}
