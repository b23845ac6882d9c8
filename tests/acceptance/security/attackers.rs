//! Attacks over real connections on this computer, by strangers, dishonest members and forged
//! peers. The other devices keep working, show no false data, and warn where a user has to know.

mod closed_reviews;
mod insiders;
mod mallory;

use std::time::Duration;

use muster_base::ids::{EnvelopeId, ReviewId, WorkspaceId};
use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
    intent::Changeset,
    people::InvitationTerms,
    snapshot::{Workspace, warning::Warning},
};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        bundle,
        envelope::SealedEnvelope,
        index::DevicePrefix,
        join_request::JoinRequest,
        keys::identity::Identity,
        ticket::Ticket,
    },
    node::{
        self, NodeHandle, clock,
        command::{BundleImportMode, ImportedBundle},
        state::{NodeEvent, NodeState},
    },
    replica::JoinAnswer,
    transport::{
        engine::wire::{ReplicaState, SyncMessage},
        net::{IncomingConnection, NetworkEndpoint},
    },
};
use muster_window_tests::loopback_options;
use muster_world::{
    World,
    insider::{Attack, AttackTarget, FORGED, Insider},
    rng::SeededRng,
};
use tempfile::TempDir;
use tokio::{sync::broadcast, time::timeout};

use self::mallory::Mallory;

const TIMEOUT: Duration = Duration::from_secs(20);
const DAY: u64 = 86_400_000;

/// A node with the warnings that it has reported.
pub(crate) struct TestNode {
    pub(crate) node: NodeHandle,
    events: broadcast::Receiver<NodeEvent>,
}

impl TestNode {
    pub(crate) async fn start(temp_dir: &TempDir, name: &str) -> Self {
        let node = node::start_node(loopback_options(&temp_dir.path().join(name))).await.unwrap();
        let events = node.subscribe_events();
        Self { node, events }
    }

    pub(crate) fn snapshot(&self) -> Workspace {
        let all = self.node.watch_state().borrow().clone();
        Workspace::clone(all.workspaces.values().next().unwrap().workspace.unredacted())
    }

    /// Returns the envelopes of the edit.
    async fn edit(&self, edit: Edit) -> Vec<EnvelopeId> {
        let workspace = self.snapshot().id;
        self.node.commit(workspace, Changeset::unchecked(vec![edit])).await.unwrap().envelopes
    }

    pub(crate) async fn address(&self) -> DeviceAddress {
        let workspace = self.snapshot().id;
        self.node.address(workspace).await.unwrap()
    }

    pub(crate) async fn ticket(&self, name: &str, valid_ms: u64) -> Ticket {
        let ticket = InvitationTerms {
            role: Role::Respondent,
            member: None,
            dimensions: Vec::new(),

            expires: clock::now().plus_millis(valid_ms),
            name: name.to_owned(),
            implied: Changeset::default(),
        };
        let workspace = self.snapshot().id;
        self.node.make_ticket(workspace, ticket).await.unwrap()
    }

    /// Joins the workspace of `host` as `name`, and syncs.
    pub(crate) async fn join(&self, host: &Self, name: &str) {
        let ticket = host.ticket(name, DAY).await;
        let id = ticket.workspace;
        self.node.join(ticket, name.to_owned(), "pad".to_owned()).await.unwrap();
        drop(
            self.node
                .watch_state()
                .wait_for(|it| it.workspaces[&id].sync.joining.is_none())
                .await
                .unwrap(),
        );
        self.sync_with(host).await;
    }

    pub(crate) async fn sync_with(&self, other: &Self) {
        let workspace = self.snapshot().id;
        let address = other.address().await;
        self.node.dial(workspace, address).await.unwrap();
        let timeout_ms = 20_000;
        self.node.sync_until_idle(workspace, timeout_ms).await.unwrap();
    }

    /// Answers the first question with levels. The answer must be saved.
    async fn answer(&self, review: ReviewId, note: &str) {
        let snapshot = self.snapshot();
        let framework = snapshot.framework_of(&snapshot.reviews[&review]).unwrap();
        let questions = framework.questions();
        let question = questions.iter().find(|it| framework.scale_of(it).is_some()).unwrap();
        let option = framework.scale_of(question).unwrap().options[0].id.clone();
        let answer = Answer { note: note.to_owned(), ..Answer::new(AnswerValue::Option(option)) };
        let answers = vec![(question.id.clone(), Some(answer))];
        let mut written = self.edit(Edit::Answer { review, answers }).await;
        if snapshot.keeps_drafts(&snapshot.reviews[&review]) {
            written = self.edit(Edit::Submit(review)).await;
        }
        assert!(!written.is_empty());
    }

    /// Checks that the log is intact and that nothing forged is shown.
    async fn check_unharmed(&self) {
        let workspace = self.snapshot().id;
        let report = self.node.verify(workspace).await.unwrap();
        assert_eq!(report.problems, []);
        // A record whose predecessor doesn't exist is reported as incomplete.
        let is_incomplete = |it: &Warning| matches!(it, Warning::EnvelopesWait(_));
        assert!(report.losses.iter().all(is_incomplete), "{:?}", report.losses);
        let mut snapshot = self.snapshot();
        // Events and warnings are ignored, because they report the attempts.
        snapshot.events = Vec::new().into();
        snapshot.warnings = Vec::new();
        let text = format!("{snapshot:?}");
        assert!(!text.contains(FORGED), "something forged is shown");
        let names: Vec<_> = snapshot.members.values().map(|it| it.name.as_str()).collect();
        assert!(
            names.iter().all(|it| ["Ana", "Ben", "Mallory", "Trudy"].contains(it)),
            "{names:?}"
        );
    }

    /// Waits for a warning that contains `text`.
    async fn check_warned(&mut self, text: &str) {
        let warning = async {
            loop {
                let event = self.events.recv().await;
                if let Ok(NodeEvent::Warning { sentence, .. }) = event
                    && sentence.contains(text)
                {
                    return;
                }
            }
        };
        assert!(timeout(TIMEOUT, warning).await.is_ok(), "there is no warning with “{text}”");
    }
}

/// Workspace under attack: Ana, its owner, and Ben are online.
struct AttackScene {
    temp_dir: TempDir,
    ana: TestNode,
    ben: TestNode,
    review: ReviewId,
    workspace: WorkspaceId,
}

impl AttackScene {
    async fn new(secrecy: Secrecy) -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let ana = TestNode::start(&temp_dir, "ana").await;
        let ben = TestNode::start(&temp_dir, "ben").await;
        let name = "Harbour".to_owned();
        let me = "Ana".to_owned();
        let device = "desk".to_owned();
        ana.node.create_workspace(name, me, device).await.unwrap();
        ben.join(&ana, "Ben").await;
        let framework = muster_scoring::framework::shipped_framework("five-dimensions").unwrap();
        let title = "Security".to_owned();
        let scope = String::new();
        let pack = framework.canonical_bytes();
        ana.edit(Edit::CreateAssessment { pack, title, scope }).await;
        let snapshot = ana.snapshot();
        let assessment = *snapshot.assessments.keys().next().unwrap();
        let dimensions: Vec<_> = framework.dimensions().iter().map(|it| it.id.clone()).collect();
        let all =
            snapshot.members.keys().flat_map(|who| dimensions.iter().map(|it| (*who, it.clone())));
        let assignments = all.collect();
        let title = "2026 H2".to_owned();
        let due = None;
        ana.edit(Edit::OpenReview { assessment, title, secrecy, due, assignments }).await;
        let review = ana.snapshot().current_review().unwrap().id;
        ben.sync_with(&ana).await;
        let workspace = ana.snapshot().id;
        Self { temp_dir, ana, ben, review, workspace }
    }

    /// Lets Mallory join as a member with all records.
    async fn mallory(&self) -> Mallory {
        let ticket = self.ana.ticket("Mallory", DAY).await;
        let mallory = Box::pin(Mallory::join(&ticket, &self.ana.address().await)).await;
        // Otherwise her admission would reach Ben in the middle of a test.
        Box::pin(self.ben.sync_with(&self.ana)).await;
        mallory
    }

    /// Checks that Ana and Ben can still answer and sync, and that both show the same.
    async fn check_unharmed(self) {
        let Self { temp_dir, ana, ben, review, .. } = self;
        ana.answer(review, "Ana goes on").await;
        ben.answer(review, "Ben goes on").await;
        ben.sync_with(&ana).await;
        ana.check_unharmed().await;
        ben.check_unharmed().await;
        let counted = |node: &TestNode| {
            let snapshot = node.snapshot();
            let lanes = &snapshot.reviews[&review].lanes;
            lanes.values().filter(|it| !it.answers.is_empty()).count()
        };
        assert_eq!((counted(&ana), counted(&ben)), (2, 2), "both devices show both answers");
        let fingerprint = |node: &TestNode| node.snapshot().reviews[&review].fingerprint.clone();
        assert_eq!(fingerprint(&ana), fingerprint(&ben));
        ana.node.stop().await;
        ben.node.stop().await;
        drop(temp_dir);
    }
}

/// Returns the identity of a device that isn't in the workspace. Each `number` is another device.
fn stranger(number: u8) -> Identity {
    Identity::from_seed([number; 32])
}

async fn bind_endpoint(identity: &Identity) -> NetworkEndpoint {
    NetworkEndpoint::bind(identity.endpoint_secret(), NetworkMode::Loopback, None).await.unwrap()
}

fn join_request(ticket: &Ticket, identity: &Identity) -> JoinRequest {
    JoinRequest::to_join(ticket, identity.device_card("x"), "Mallory", identity.signer())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stranger_can_neither_connect_nor_learn_anything_nor_send_unlimited_requests() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let ana_address = scene.ana.address().await;
    let before = scene.ana.snapshot();
    let me = stranger(201);
    let net = bind_endpoint(&me).await;
    net.add_address(&ana_address);
    let connect_as_stranger = async {
        let mut link = net.connect(&ana_address).await?;
        let hello =
            SyncMessage::Hello { device: DevicePrefix([1; 8]), state: ReplicaState::default() };
        link.send(&hello.frame()).await?;
        link.recv().await
    };
    let err = connect_as_stranger.await.unwrap_err();
    assert_eq!(err.to_string(), "the other device hung up: you are not a member here");
    // Forged tickets for this workspace and another: the reply reveals no name.
    for (n, workspace) in
        [scene.workspace, WorkspaceId::from_bytes([9; 32])].into_iter().enumerate()
    {
        let ticket = Ticket::new(workspace, [8; 16]);
        let reply = net
            .ask_to_join(
                &ana_address,
                JoinRequest { is_preview: n == 0, ..join_request(&ticket, &me) }.to_bytes(),
            )
            .await
            .unwrap();
        let Some(JoinAnswer::Refused(why)) = JoinAnswer::parse(&reply) else { panic!("{reply:?}") };
        assert!(!why.contains("Harbour") && !why.contains("Ana"), "{why}");
    }

    let mut answered = 0;
    for _ in 0..130 {
        answered += usize::from(net.ask_to_join(&ana_address, vec![7; 100]).await.is_ok());
    }
    assert_eq!(answered, 0, "nonsense is not answered");
    let ticket = Ticket::new(scene.workspace, [8; 16]);
    let late = net.ask_to_join(&ana_address, join_request(&ticket, &me).to_bytes()).await;
    assert!(JoinAnswer::parse(&late.unwrap()).is_some(), "nonsense locks nobody out");
    assert_eq!(scene.ana.snapshot(), before, "nothing changed");
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn many_strangers_do_not_block_members() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let ana_address = scene.ana.address().await;
    let mut strangers = tokio::task::JoinSet::new();
    for n in 0..24 {
        let ana_address = ana_address.clone();
        strangers.spawn(async move {
            let net = bind_endpoint(&stranger(210 + n)).await;
            net.add_address(&ana_address);
            for _ in 0..3 {
                drop(net.ask_to_join(&ana_address, vec![7; 60_000]).await);
                drop(net.connect(&ana_address).await);
            }
            // Then the stranger keeps a connection open.
            let _connection = net.connect(&ana_address).await;
            tokio::time::sleep(Duration::from_secs(30)).await;
        });
    }
    tokio::task::yield_now().await;
    scene.check_unharmed().await;
    strangers.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn forbidden_operations_of_a_member_have_no_effect_and_are_reported() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let ana_address = scene.ana.address().await;
    for (n, attack) in Attack::ALL.into_iter().enumerate() {
        let mut rng = SeededRng::new(u64::try_from(n).unwrap());
        let known = mallory.replica.snapshot();
        let target = AttackTarget::choose(&known, &mut rng).unwrap();
        let records = mallory.records();
        let me = mallory.identity.clone();
        let mut insider = Insider::new(&me, scene.workspace, &records, rng);
        let written = insider.perform(attack, &target);
        assert!(!written.is_empty(), "{attack:?}");
        let ended = mallory.push(&ana_address, &written).await;
        assert_eq!(ended, None, "correctly signed records are accepted and passed on: {attack:?}");
        // Mallory's device continues with the forged history.
        mallory.import_records(&written);
    }
    scene.ben.sync_with(&scene.ana).await;
    let snapshot = scene.ben.snapshot();
    let reject_reasons: Vec<_> = snapshot.events.iter().filter_map(|it| it.reject_reason).collect();
    assert!(
        reject_reasons.len() >= 4,
        "what has no effect is reported with its reason: {reject_reasons:?}"
    );
    let warnings = &snapshot.warnings;
    let device = mallory.identity.device_id();
    assert!(warnings.contains(&Warning::ForkedLog(device)), "the fork is shown: {warnings:?}");
    let waits = warnings.iter().any(|it| matches!(it, Warning::EnvelopesWait(_)));
    assert!(waits, "{warnings:?}");
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_who_sends_forged_records_is_disconnected_and_named() {
    let mut scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let ana_address = scene.ana.address().await;
    let before = scene.ana.snapshot();
    let mut rng = SeededRng::new(3);
    // Small records only: many large ones are refused before signatures are verified.
    let small = |it: &Vec<u8>| it.len() < 4096;
    let records: Vec<Vec<u8>> = mallory.records().into_iter().filter(small).collect();
    let forged: Vec<Vec<u8>> = (0..40)
        .map(|_| {
            // Flips a bit of the signature, the last 64 bytes, and corrects the checksum in the
            // header.
            let mut record = rng.one_of(&records).unwrap().clone();
            let last = record.len() - 1;
            record[last - rng.clone().below(60)] ^= 1;
            let check = *blake3::hash(&record[12..]).as_bytes();
            record[4..12].copy_from_slice(&check[..8]);
            record
        })
        .collect();
    let ended = mallory.push(&ana_address, &forged).await;
    assert!(ended.is_some(), "the connection is closed");
    scene.ana.check_warned("not signed by a member").await;
    assert_eq!(scene.ana.snapshot().events, before.events);

    // Envelopes of another workspace are rejected, too, although they are validly signed there.
    let foreign_records = World::new("zoe").records("zoe");
    let many: Vec<Vec<u8>> =
        foreign_records.iter().filter(|it| small(it)).cycle().take(40).cloned().collect();
    let ended = mallory.push(&ana_address, &many).await;
    assert!(ended.is_some(), "the connection is closed");
    scene.ana.check_warned("not signed by a member").await;
    assert_eq!(scene.ana.snapshot().events, before.events);
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn protocol_violations_end_the_connection_early() {
    let mut scene = AttackScene::new(Secrecy::Open).await;
    let mallory = scene.mallory().await;
    let ana_address = scene.ana.address().await;
    let device = DevicePrefix::of_device(&mallory.identity.device_id());
    let hello = |state| SyncMessage::Hello { device, state }.frame();
    let mut rng = SeededRng::new(4);
    let junk = SyncMessage::Gossip(rng.bytes(40)).frame();
    let data = SyncMessage::Data {
        records: vec![vec![1; 200]],
        part: muster_sync::transport::engine::wire::MessagePart::More,
    }
    .frame();
    let empty_state = ReplicaState::default();
    let violations: [(&str, Vec<Vec<u8>>); 5] = [
        // A frame of nine bytes.
        ("bytes that are no message", vec![[0, 0, 0, 9].into_iter().chain([250; 9]).collect()]),
        ("a frame longer than allowed", vec![vec![0xff; 4]]),
        ("a message before hello", vec![junk]),
        ("hello again and again", vec![hello(empty_state); 400]),
        ("data that wasn't requested", vec![hello(empty_state), data]),
    ];
    for (violation, frames) in violations {
        let ended = mallory.send_frames(&ana_address, &frames).await;
        assert!(ended.is_some(), "{violation}");
    }
    scene.ana.check_warned("a connection was cut").await;
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leaked_ticket_works_neither_twice_nor_late() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let ana_address = scene.ana.address().await;
    let used = scene.ana.ticket("Mallory", DAY).await;
    let late = scene.ana.ticket("Mallory", 0).await;
    let _mallory = Mallory::join(&used, &ana_address).await;
    let leaker = stranger(202);
    let other = stranger(203);
    let net = bind_endpoint(&leaker).await;
    let ask = async |ticket: &Ticket| {
        let request = join_request(ticket, &leaker).to_bytes();
        JoinAnswer::parse(&net.ask_to_join(&ana_address, request).await.unwrap()).unwrap()
    };
    assert!(matches!(ask(&used).await, JoinAnswer::Waiting { .. }), "the inviter is told");
    assert!(matches!(ask(&late).await, JoinAnswer::Waiting { .. }), "an owner has to decide");
    // The proof of another device isn't valid for this one.
    let fresh = scene.ana.ticket("Mallory", DAY).await;
    let stolen = JoinRequest { card: leaker.device_card("x"), ..join_request(&fresh, &other) };
    let reply = net.ask_to_join(&ana_address, stolen.to_bytes()).await.unwrap();
    assert!(matches!(JoinAnswer::parse(&reply), Some(JoinAnswer::Refused(_))));
    assert_eq!(scene.ana.snapshot().members.len(), 3, "Ana, Ben and Mallory");
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_fake_host_cannot_make_a_device_join_another_workspace() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ben = TestNode::start(&temp_dir, "ben").await;
    let host = bind_endpoint(&stranger(204)).await;
    let workspace = WorkspaceId::from_bytes([5; 32]);
    let ticket = Ticket { hosts: vec![host.address()], ..Ticket::new(workspace, [3; 16]) };
    let genesis = World::new("zoe").records("zoe").remove(0);
    assert!(SealedEnvelope::parse(&genesis).is_ok());
    let send_foreign_genesis = async {
        let Some(IncomingConnection::Join { reply, .. }) = host.accept().await else {
            panic!("no connection arrived")
        };
        reply.send(JoinAnswer::History(vec![genesis]).to_bytes()).unwrap();
    };
    ben.node.join(ticket, "Ben".to_owned(), "pad".to_owned()).await.unwrap();
    send_foreign_genesis.await;
    let refusal = |it: &NodeState| it.workspaces[&workspace].sync.joining.as_ref()?.refusal.clone();
    let state = ben.node.watch_state().wait_for(|it| refusal(it).is_some()).await.unwrap().clone();
    assert!(refusal(&state).unwrap().contains("no admission to this organisation"));
    assert!(state.workspaces.len() == 1 && ben.snapshot().is_provisional);
    ben.node.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_forged_bundle_imports_only_records_that_members_signed() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let workspace = scene.workspace;
    let before = scene.ben.snapshot();
    // A bundle needs only the recipients of the devices, so an outsider can encrypt any content for
    // them.
    let cards = before.members.values().flat_map(|it| &it.devices);
    let devices = cards.map(|it| it.recipient.as_str()).collect();
    let lock = bundle::BundleLock::Devices(devices);
    let mut records = World::new("zoe").records("zoe");
    records.push(vec![5; 400]);
    let mut altered = mallory.records().remove(0);
    *altered.last_mut().unwrap() ^= 1;
    records.push(altered);
    let now = muster_base::time::Timestamp(1);
    let content = bundle::BundleContent { records: &records, files: &[], receipt: None };
    let packed = bundle::pack_bundle(workspace, now, &lock, content, &[]);
    if let Ok(bytes) = packed {
        for mode in [BundleImportMode::DryRun, BundleImportMode::Apply] {
            match scene.ben.node.import_bundle(bytes.clone(), None, mode).await {
                Ok(ImportedBundle { summary, .. }) => {
                    assert_eq!(summary.new, 0, "{summary:?}");
                    assert!(!summary.refused.is_empty(), "rejected records are listed");
                }
                Err(err) => assert!(!err.to_string().is_empty()),
            }
        }
    }
    assert_eq!(scene.ben.snapshot(), before);

    // One byte of a bundle is altered, or its end is cut off: everything is imported or nothing.
    scene.ana.answer(scene.review, "on a stick").await;
    let bytes = scene
        .ana
        .node
        .export_bundle(workspace, None, None)
        .await
        .unwrap()
        .content
        .to_bytes()
        .unwrap();
    let mut rng = SeededRng::new(9);
    for _ in 0..60 {
        let mut damaged = bytes.clone();
        if rng.once_in(4) {
            damaged.truncate(rng.below(bytes.len()));
        } else {
            let at = rng.below(bytes.len());
            damaged[at] ^= 1 << rng.below(8);
        }
        if let Ok(ImportedBundle { summary, .. }) =
            scene.ben.node.import_bundle(damaged, None, BundleImportMode::DryRun).await
        {
            assert!(summary.refused.is_empty(), "{summary:?}");
        }
    }
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_carrier_who_withholds_or_alters_records_only_delays_them() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let ana = scene.ana.address().await;
    let ben = scene.ben.address().await;
    scene.ana.answer(scene.review, "Ana's first").await;
    mallory.sync(&ana).await;
    // Of each eight records, Mallory withholds one and alters one. Then Ben gets only the last 40,
    // in reverse order.
    let records = mallory.records();
    let delivered: Vec<Vec<u8>> = records
        .iter()
        .enumerate()
        .filter(|(n, _)| n % 8 != 7)
        .map(|(n, record)| {
            let mut it = record.clone();
            if n % 8 == 1 {
                let middle = it.len() / 2;
                it[middle] ^= 1;
            }
            it
        })
        .collect();
    let some_records: Vec<Vec<u8>> = delivered.into_iter().rev().take(40).collect();
    drop(mallory.push(&ben, &some_records).await);
    // Ana's device delivers the rest.
    scene.check_unharmed().await;
}
