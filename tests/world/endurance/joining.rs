//! The law of joining: answers that have a route end up counted or in the list that waits, and each
//! side's status is true.
//!
//! The devices are real nodes, and each is off except during its own step. The invited people never
//! come back at the end. `MUSTER_SEEDS=N` sets the number of runs, `MUSTER_SEED=S` the first seed,
//! and `MUSTER_STEPS` the number of steps.

mod device;
mod sleeping;

use std::{collections::BTreeSet, path::PathBuf};

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_model::{
    content::edit::Edit,
    control::{
        Invite,
        op::{Role, Secrecy},
    },
    intent::Changeset,
    people::InvitationTerms,
    snapshot::Workspace,
};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::{
    format::{keys::identity::RecoverySecret, ticket::Ticket},
    node::{
        command::{RestoreRequest, RestoreSource},
        state::delivery::DeliveryStage,
    },
    transport::folder::FolderKind,
};
use muster_world::{rng::SeededRng, simulation::small_framework};
use tempfile::TempDir;

use super::simulation::setting;
use device::Device;

const NAMES: [&str; 3] = ["Ben", "Cleo", "Dan"];
/// The seed in which Ben sends his answers, and then opens an invitation from before the keys
/// changed.
const OLDER_INVITATION: u64 = 1002;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Invite,
    Withdraw,
    Answer,
    SendFile,
    Connect,
    Decide,
    ShareChanges,
    SwitchFolder,
    NewLaptop,
    Restore,
    HandOver,
}

/// The steps, with the usual ones repeated.
const STEPS: [Step; 15] = [
    Step::Invite,
    Step::Invite,
    Step::Withdraw,
    Step::Answer,
    Step::Answer,
    Step::Answer,
    Step::SendFile,
    Step::Connect,
    Step::Decide,
    Step::ShareChanges,
    Step::SwitchFolder,
    Step::SwitchFolder,
    Step::NewLaptop,
    Step::Restore,
    Step::HandOver,
];

/// An invitation, with the device that made it and the team's folder at that time.
#[derive(Clone)]
struct Letter {
    ticket: Ticket,
    host: PathBuf,
    folder: Option<PathBuf>,
}

/// An invited person. Each of their submissions has a higher level than the last.
struct Person {
    name: &'static str,
    home: PathBuf,
    letters: Vec<Letter>,
    opened: Option<Letter>,
    submitted: Option<usize>,
    /// The latest level of which one side was told that it has arrived or will.
    promised: Option<usize>,
}

impl Person {
    /// Returns the invitation that they have opened, unless it was withdrawn.
    fn valid_letter(&self) -> Option<&Letter> {
        self.opened
            .as_ref()
            .filter(|opened| self.letters.iter().any(|it| it.ticket == opened.ticket))
    }
}

struct Team {
    root: TempDir,
    rng: SeededRng,
    code: String,
    review: ReviewId,
    /// Data directories of the owner, who uses the folder, and of a facilitator.
    leads: [PathBuf; 2],
    folder: Option<PathBuf>,
}

/// Returns the question that all answer, and its levels.
fn question() -> (NodeId, Vec<Answer>) {
    let framework = small_framework();
    let node = framework.questions()[0];
    let options = framework.scale_of(node).unwrap().options.iter();
    (node.id.clone(), options.map(|it| Answer::new(AnswerValue::Option(it.id.clone()))).collect())
}

fn invitation(name: &str, role: Role, member: Option<MemberId>) -> InvitationTerms {
    let dimensions = Vec::from_iter((role == Role::Respondent).then(|| question().0));
    InvitationTerms {
        role,
        member,
        dimensions,
        expires: Invite::WHILE_COLLECTING,
        name: name.to_owned(),
        implied: Changeset::default(),
    }
}

impl Team {
    async fn new(seed: u64) -> Self {
        let root = tempfile::tempdir().unwrap();
        let leads = ["Ana", "Fay"].map(|it| root.path().join(it));
        let ana = Device::start(&leads[0]).await;
        let code = ana
            .node
            .create_workspace("Harbour".into(), "Ana".into(), "laptop".into())
            .await
            .unwrap()
            .text;
        ana.commit(Edit::CreateAssessment {
            pack: small_framework().canonical_bytes(),
            title: "Security".into(),
            scope: String::new(),
        })
        .await;
        let assessment = *ana.workspace().assessments.keys().next().unwrap();
        ana.commit(Edit::OpenReview {
            assessment,
            title: "First".into(),
            secrecy: Secrecy::Blind,
            due: None,
            assignments: Vec::new(),
        })
        .await;
        let review = ana.workspace().current_review().unwrap().id;
        ana.admit(invitation("Fay", Role::Facilitator, None), &leads[1]).await.stop().await;
        ana.stop().await;
        Self { root, rng: SeededRng::new(seed), code, review, leads, folder: None }
    }

    fn new_path(&mut self) -> PathBuf {
        self.root.path().join(self.rng.next_number().to_string())
    }

    async fn take(&mut self, step: Step, person: &mut Person) {
        let lead = self.leads[self.rng.below(2)].clone();
        if matches!(step, Step::SendFile | Step::Connect) && person.submitted == person.promised {
            self.answer(person).await;
        }
        match step {
            Step::Invite => self.invite(person).await,
            Step::Answer => self.answer(person).await,
            Step::SendFile => self.send_file(person, &lead).await,
            Step::Connect => self.connect(person).await,
            Step::ShareChanges => self.share_changes().await,
            Step::SwitchFolder => self.switch_folder().await,
            Step::NewLaptop | Step::Restore | Step::HandOver => self.replace_owner(step).await,
            Step::Withdraw | Step::Decide => {
                let lead =
                    Device::start(if step == Step::Decide { &lead } else { &self.leads[0] }).await;
                if step == Step::Decide {
                    lead.accept_all().await;
                } else if let Some(it) = lead
                    .workspace()
                    .invites
                    .values()
                    .find(|it| it.is_open() && it.name == person.name)
                {
                    lead.commit(Edit::RevokeInvite(it.id)).await;
                    // What was on its way with it is refused, so the person needs another
                    // invitation.
                    person.letters.retain(|letter| letter.ticket.invite_id() != it.id);
                    person.promised = None;
                }
                self.check_lead(&lead.workspace(), person);
                lead.stop().await;
            }
        }
    }

    /// Invites or reminds `person`, unless they are in.
    async fn invite(&self, person: &mut Person) {
        let owner = Device::start_online(&self.leads[0]).await;
        if owner.workspace().members.values().all(|it| it.name != person.name) {
            let ticket = owner
                .node
                .make_ticket(owner.id(), invitation(person.name, Role::Respondent, None))
                .await
                .unwrap();
            person.letters.push(Letter {
                ticket,
                host: self.leads[0].clone(),
                folder: self.folder.clone(),
            });
        }
        self.check_lead(&owner.workspace(), person);
        owner.stop().await;
    }

    /// Lets `person` open any of their invitations, and submit the next level.
    async fn answer(&mut self, person: &mut Person) {
        if person.letters.is_empty() {
            return;
        }
        let device = Device::start(&person.home).await;
        let (question, levels) = question();
        if person.opened.is_none() || device.synced().sync.joining.is_some() {
            let letter = self.rng.one_of(&person.letters).unwrap().clone();
            device
                .node
                .join(letter.ticket.clone(), person.name.into(), "laptop".into())
                .await
                .unwrap();
            device.add_folder(letter.folder.as_deref()).await;
            person.opened = Some(letter);
        }
        let level = person.submitted.map_or(0, |it| it + 1);
        // A member whose admission became void can't write until they are accepted again.
        if let Some(answer) = levels.get(level).filter(|_| device.workspace().me.is_some()) {
            device
                .commit(Edit::Answer {
                    review: self.review,
                    answers: vec![(question, Some(answer.clone()))],
                })
                .await;
            device.commit(Edit::Submit(self.review)).await;
            person.submitted = Some(level);
        }
        self.believe_status(device, person).await;
    }

    /// Takes the status on the person's device as a promise, and turns the device off.
    async fn believe_status(&self, device: Device, person: &mut Person) {
        device.node.exchange_folders(device.id()).await.unwrap();
        let stage = device.synced().sync.deliveries.get(&self.review).map(|it| it.stage);
        if matches!(stage, Some(DeliveryStage::InFolder | DeliveryStage::Delivered)) {
            person.promised = person.submitted;
        }
        device.stop().await;
    }

    async fn send_file(&self, person: &mut Person, to: &std::path::Path) {
        let Some(letter) = person.valid_letter() else { return };
        let device = Device::start(&person.home).await;
        let lead = Device::start(to).await;
        device.submit_if_unsent(self.review).await;
        if lead.workspace().invites.contains_key(&letter.ticket.invite_id())
            && device.send_file(&lead).await
        {
            person.promised = person.submitted;
        }
        self.check_lead(&lead.workspace(), person);
        lead.stop().await;
        self.believe_status(device, person).await;
    }

    /// Has `person` and their inviter online together, if that laptop is still in use.
    async fn connect(&self, person: &mut Person) {
        if person.valid_letter().is_none_or(|it| it.host != self.leads[0]) {
            return;
        }
        let device = Device::start(&person.home).await;
        device.submit_if_unsent(self.review).await;
        device.stop().await;
        let owner = Device::start_online(&self.leads[0]).await;
        let device = Device::start_online(&person.home).await;
        device.deliver_to(&owner, self.review).await;
        self.believe_status(device, person).await;
        self.check_lead(&owner.workspace(), person);
        owner.stop().await;
    }

    async fn share_changes(&self) {
        let owner = Device::start(&self.leads[0]).await;
        let other = Device::start(&self.leads[1]).await;
        for (from, to) in [(&owner, &other), (&other, &owner), (&owner, &other)] {
            assert!(from.send_file(to).await);
        }
        owner.stop().await;
        other.stop().await;
    }

    async fn switch_folder(&mut self) {
        let owner = Device::start(&self.leads[0]).await;
        if self.folder.take().is_some() {
            owner.node.turn_folder_off(owner.id()).await.unwrap();
        } else {
            let path = self.new_path();
            std::fs::create_dir(&path).unwrap();
            owner.node.add_folder(owner.id(), path.clone(), FolderKind::Shared).await.unwrap();
            self.folder = Some(path);
        }
        owner.stop().await;
    }

    /// Replaces the owner's laptop, which is never used again.
    async fn replace_owner(&mut self, step: Step) {
        let old = Device::start(&self.leads[0]).await;
        let home = self.new_path();
        let me = old.workspace().own_member().unwrap().clone();
        let new = if step == Step::Restore {
            let new = Device::start(&home).await;
            let source =
                RestoreSource::Bundle { file: old.export().await.into(), passphrase: None };
            let request = RestoreRequest {
                source,
                code: RecoverySecret::parse(&self.code).unwrap(),
                owner: Some(me.name),
                allows_new_owner: false,
                allows_old_code: false,
                device: "restored".into(),
            };
            new.node.restore(request).await.unwrap();
            new
        } else if step == Step::NewLaptop {
            old.admit(invitation(&me.name, Role::Owner, Some(me.id)), &home).await
        } else {
            let new = old
                .admit(
                    invitation(&format!("Successor of {}", me.seniority), Role::Owner, None),
                    &home,
                )
                .await;
            new.commit(Edit::Remove(me.id)).await;
            self.code = new.node.replace_recovery_code(new.id()).await.unwrap().text;
            new
        };
        old.stop().await;
        new.add_folder(self.folder.as_deref()).await;
        new.stop().await;
        self.leads[0] = home;
    }

    /// Checks that a facilitator sees `person` once at most, and as done only if they are.
    fn check_lead(&self, workspace: &Workspace, person: &Person) {
        let review = &workspace.reviews[&self.review];
        let name = person.name;
        let members: Vec<_> = workspace.members.values().filter(|it| it.name == name).collect();
        let invited = workspace.invited_people(review).iter().filter(|it| *it == name).count();
        assert!(members.len() + invited <= 1, "{name} is listed twice");
        let is_done = members
            .iter()
            .filter_map(|it| review.lanes.get(&it.id))
            .any(|it| it.submitted.is_some());
        assert!(!is_done || person.submitted.is_some(), "{name} is shown as done");
    }

    /// Lets one of the leads accept all that waits, and checks that every promise is kept.
    async fn finish(&mut self, people: &[Person]) {
        self.share_changes().await;
        let lead = Device::start(&self.leads[self.rng.below(2)]).await;
        lead.accept_all().await;
        lead.commit(Edit::Reveal(self.review)).await;
        let workspace = lead.workspace();
        let (question, levels) = question();
        for person @ Person { name, promised, submitted, .. } in people {
            self.check_lead(&workspace, person);
            let member = workspace.members.values().find(|it| it.name == *name);
            let state = member.and_then(|it| {
                workspace.reviews[&self.review].lanes.get(&it.id)?.counted.get(&question)
            });
            let counted = state.and_then(|state| {
                levels.iter().position(|it| state.now.answer.as_deref() == Some(it))
            });
            assert!(
                (*promised..=*submitted).contains(&counted),
                "{name}: {promised:?} was promised, and {counted:?} counts"
            );
        }
        lead.stop().await;
    }
}

#[tokio::test]
#[expect(clippy::print_stdout, reason = "the steps explain a failure")]
async fn answers_that_have_a_route_count_and_each_status_is_true() {
    let first = setting("MUSTER_SEED", 1);
    let seed_count = setting("MUSTER_SEEDS", 4);
    let mut taken = BTreeSet::new();
    let mut promises = 0;
    for seed in (first..first + seed_count).chain([OLDER_INVITATION]) {
        let mut team = Team::new(seed).await;
        let mut people = NAMES.map(|name| Person {
            name,
            home: team.new_path(),
            letters: Vec::new(),
            opened: None,
            submitted: None,
            promised: None,
        });
        if seed % 2 == 0 {
            team.switch_folder().await;
        }
        for person in &mut people {
            team.invite(person).await;
        }
        print!("\nseed {seed}:");
        for _ in 0..setting("MUSTER_STEPS", 20) {
            let step = *team.rng.one_of(&STEPS).unwrap();
            let person = &mut people[team.rng.below(NAMES.len())];
            print!(" {step:?}/{}", person.name);
            team.take(step, person).await;
            taken.insert(step);
        }
        team.finish(&people).await;
        promises += people.iter().filter(|it| it.promised.is_some()).count();
    }
    println!("\n{promises} promises were kept");
    assert!(seed_count < 4 || promises > 0 && taken == STEPS.into(), "a case never occurred");
}
