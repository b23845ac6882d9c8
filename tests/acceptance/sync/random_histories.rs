//! Random histories: five devices work offline, reveal, close, sign, remove each other and change
//! roles, in any order.
//!
//! After they have synchronised, all show the same members, reviews, results and fingerprints.
//!
//! `MUSTER_HISTORIES` sets the number of histories, and `MUSTER_SEED` the first seed.

use std::{fmt::Write as _, path::Path};

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_model::{
    content::{agreement::Agreement, edit::Edit},
    control::{
        ReviewState,
        op::{RenameTarget, Role, Secrecy},
    },
    intent::Changeset,
    snapshot::Workspace,
};
use muster_scoring::answer::{Answer, AnswerValue, judgement::Decision};
use muster_sync::node::{
    self, NodeHandle,
    command::{BundleImportMode, ExportedFile},
};
use muster_window_tests::offline_options;
use muster_world::{rng::SeededRng, run_in_parallel};
use tempfile::TempDir;

use crate::support::devices::{Device, FRAMEWORK, copy_folder, seeds};

const NAMES: [&str; 5] = ["Ana", "Fay", "Ben", "Cleo", "Dan"];
/// Number of histories if `MUSTER_HISTORIES` isn't set.
const HISTORIES: u64 = 2;
/// Number of random steps in a history.
const STEPS: usize = 40;

/// Creates a data directory for each member: Ana is the owner, Fay a facilitator, the others are
/// respondents.
fn create_team() -> TempDir {
    let temp_dir = tempfile::tempdir().unwrap();
    let device = |name: &str| Device::new(temp_dir.path().join(name));
    let ana = device("Ana");
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    let tickets: Vec<String> = NAMES.iter().skip(1).map(|it| ana.invite(&[it])).collect();
    let online = ana.serve();
    run_in_parallel(NAMES.iter().skip(1).zip(&tickets).map(|(name, ticket)| {
        move || drop(device(name).run_online(&["join", ticket, "--me", name]))
    }));
    drop(online);
    ana.ok(&["member", "edit", "Fay", "--role", "facilitator"]);
    temp_dir
}

/// The program's node on one device, without a network.
struct NodeDevice {
    name: &'static str,
    node: NodeHandle,
}

impl NodeDevice {
    async fn open(folder: &Path, name: &'static str) -> Self {
        Self { name, node: node::start_node(offline_options(&folder.join(name))).await.unwrap() }
    }

    fn snapshot(&self) -> Workspace {
        let node_state = self.node.watch_state().borrow().clone();
        Workspace::clone(node_state.workspaces.values().next().unwrap().workspace.unredacted())
    }

    /// Tries an edit, and returns whether it was accepted.
    async fn edit(&self, edit: Edit) -> bool {
        let workspace = self.snapshot().id;
        self.node.commit(workspace, Changeset::unchecked(vec![edit])).await.is_ok()
    }

    /// Sends all records to `other` as a bundle.
    async fn sync_with(&self, other: &Self) {
        let workspace = self.snapshot().id;
        let Ok(ExportedFile { content, .. }) = self.node.export_bundle(workspace, None, None).await
        else {
            return;
        };
        // The import fails if the other device was removed.
        drop(
            other
                .node
                .import_bundle(content.to_bytes().unwrap(), None, BundleImportMode::Apply)
                .await,
        );
    }
}

/// Describes everything that all devices must agree on.
fn describe_shared_state(snapshot: &Workspace) -> String {
    let mut out = String::new();
    for it in snapshot.members.values() {
        writeln!(out, "{} {:?} {}", it.name, it.role, it.removed.is_some()).unwrap();
    }
    for review in snapshot.reviews.values() {
        let tier = review.result.as_ref().and_then(|it| it.tier.as_ref()).map(|it| &it.name);
        let state = review.state;
        let revealed = review.revealed.is_some();
        let fingerprint = &review.fingerprint;
        let sealed = review.sealed;
        let day = review.as_of;
        writeln!(
            out,
            "{} {state:?} {revealed} {tier:?} {fingerprint} {sealed} {day}",
            review.title
        )
        .unwrap();
        let result =
            review.result.as_ref().map(|it| muster_model::snapshot::signing::outcome_digest(it));
        writeln!(out, "  {result:?}").unwrap();
    }
    for it in snapshot.sign_offs.values().flat_map(|it| &it.signatures) {
        writeln!(out, "signed {} {:?} {}", it.fingerprint, it.status, it.outdated).unwrap();
    }
    out
}

fn member(snapshot: &Workspace, name: &str) -> MemberId {
    snapshot.members.values().find(|it| it.name == name).unwrap().id
}

/// Returns a question with levels, and one of its levels.
fn random_answer(snapshot: &Workspace, rng: &mut SeededRng) -> (NodeId, AnswerValue) {
    let framework = snapshot.frameworks.values().next().unwrap();
    let mut questions = framework.questions();
    questions.retain(|it| framework.scale_of(it).is_some());
    let question = questions[rng.below(4)];
    let options = &framework.scale_of(question).unwrap().options;
    (question.id.clone(), AnswerValue::Option(rng.one_of(options).unwrap().id.clone()))
}

/// Runs a random step: an answer, a decision, a change of members or a synchronisation.
async fn take_random_step(devices: &[NodeDevice], review: ReviewId, rng: &mut SeededRng) -> String {
    let device = rng.one_of(devices).unwrap();
    let other = rng.one_of(devices).unwrap();
    let snapshot = device.snapshot();
    let member_id = member(&snapshot, other.name);
    let (question, value) = random_answer(&snapshot, rng);
    // Steps that need a facilitator's rights are taken by Ana or Fay, the first two devices.
    let facilitator = &devices[rng.below(2)];
    let (author, edit) = match rng.below(24) {
        0..=5 => {
            (device, Edit::Answer { review, answers: vec![(question, Some(Answer::new(value)))] })
        }
        6..=8 => (device, Edit::Submit(review)),
        9 | 10 => {
            let decision = Decision::Agreed;
            let based_on = Vec::new();
            let reason = String::new();
            let dissent = Vec::new();
            let agreed = Agreement { value: Some(value), decision, reason, dissent, based_on };
            (facilitator, Edit::Agree { review, agreed: vec![(question, Some(agreed))] })
        }
        11 | 12 => (facilitator, Edit::Reveal(review)),
        13 => (facilitator, Edit::CloseReview(review)),
        14 => (
            facilitator,
            Edit::Rename {
                of: RenameTarget::Review(review),
                to: format!("Review {}", rng.below(3)),
            },
        ),
        15 => {
            let role = [Role::Observer, Role::Respondent, Role::Facilitator][rng.below(3)];
            (&devices[0], Edit::SetRole { member: member_id, role })
        }
        16 if member_id != member(&snapshot, "Ana") && rng.once_in(2) => {
            (&devices[0], Edit::Remove(member_id))
        }
        17 => {
            let snapshot = facilitator.snapshot();
            let fingerprint = snapshot.reviews.get(&review).map(|it| it.fingerprint.clone());
            let fingerprint = fingerprint.unwrap_or_default();
            let note = String::new();
            (facilitator, Edit::SignOff { review, fingerprint, note })
        }
        _ => {
            device.sync_with(other).await;
            return format!("{} sends everything to {}", device.name, other.name);
        }
    };
    let line = format!("{} {edit:?}", author.name);
    let accepted = author.edit(edit).await;
    format!("{line}: {accepted}")
}

/// Synchronises all devices through Ana's. Three rounds also deliver what devices write in
/// response, such as keys.
async fn sync_all(devices: &[NodeDevice]) {
    for _ in 0..3 {
        for it in &devices[1..] {
            it.sync_with(&devices[0]).await;
        }
        for it in &devices[1..] {
            devices[0].sync_with(it).await;
        }
    }
}

/// Runs the random history with this seed on a copy of `team`. Returns a description of the
/// differences, if there are any.
async fn play_history(team: &Path, seed: u64) -> Result<(), String> {
    let temp_dir = tempfile::tempdir().unwrap();
    copy_folder(team, temp_dir.path());
    let mut rng = SeededRng::new(seed);
    let mut devices = Vec::new();
    for name in NAMES {
        devices.push(NodeDevice::open(temp_dir.path(), name).await);
    }
    let snapshot = devices[0].snapshot();
    let assessment = *snapshot.assessments.keys().next().unwrap();
    let framework = snapshot.frameworks.values().next().unwrap();
    let dimensions = framework.dimensions().iter().map(|it| it.id.clone());
    let assignments =
        dimensions.flat_map(|it| snapshot.members.keys().map(move |member| (*member, it.clone())));
    let secrecy = [Secrecy::Open, Secrecy::Blind][rng.below(2)];
    let title = "2026 H2".to_owned();
    let due = None;
    let assignments = assignments.collect();
    devices[0].edit(Edit::OpenReview { assessment, title, secrecy, due, assignments }).await;
    let review = devices[0].snapshot().current_review().unwrap().id;
    sync_all(&devices).await;
    let mut log = format!("{secrecy:?}\n");
    for _ in 0..STEPS {
        writeln!(log, "{}", take_random_step(&devices, review, &mut rng).await).unwrap();
    }
    sync_all(&devices).await;
    // Sealed answers can be revealed, even after the review was closed.
    if secrecy != Secrecy::Open && devices[0].snapshot().reviews[&review].revealed.is_none() {
        let revealed = devices[0].edit(Edit::Reveal(review)).await;
        writeln!(log, "Ana reveals: {revealed}").unwrap();
        sync_all(&devices).await;
    }
    let expected = devices[0].snapshot();
    let mut problems = String::new();
    let has_removals = expected.members.values().any(|it| it.removed.is_some());
    let final_review = &expected.reviews[&review];
    if final_review.sealed && !has_removals {
        problems.push_str("some answers stay sealed\n");
    }
    let is_member =
        |it: &&NodeDevice| expected.members[&member(&expected, it.name)].removed.is_none();
    for device in devices.iter().filter(is_member) {
        let snapshot = device.snapshot();
        let [of_ana, of_other] = [&expected, &snapshot].map(describe_shared_state);
        if of_ana != of_other {
            write!(problems, "Ana shows\n{of_ana}{} shows\n{of_other}", device.name).unwrap();
        }
    }
    let state = final_review.state;
    for device in devices {
        device.node.stop().await;
    }
    if problems.is_empty() {
        return Ok(());
    }
    let closed = if state == ReviewState::Closed { "closed" } else { "not closed" };
    Err(format!("MUSTER_SEED={seed} ({closed})\n{problems}after\n{log}"))
}

#[test]
fn five_devices_show_the_same_after_random_offline_changes() {
    let seeds = seeds(HISTORIES);
    let team = create_team();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    let failures: Vec<String> = runtime.block_on(async {
        let mut failures = Vec::new();
        for seed in seeds {
            failures.extend(play_history(team.path(), seed).await.err());
        }
        failures
    });
    assert!(
        failures.is_empty(),
        "{} histories differ; the first:\n{}",
        failures.len(),
        failures[0]
    );
}
