//! Attacks by members and former members, over real connections.

use muster_base::{
    ids::{MemberId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::edit::Edit,
    control::{
        fold::RejectReason,
        op::{ControlOp, Role, Secrecy},
    },
    intent::Changeset,
    people::InvitationTerms,
    snapshot::{LaneView, Workspace, warning::Warning},
};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::{
    format::{
        bundle::{self, BundleLock},
        index::DevicePrefix,
    },
    node::{
        clock,
        command::{BundleImportMode, ImportedBundle},
    },
    transport::engine::wire::{ReplicaState, SyncMessage},
};
use muster_world::{insider::Insider, rng::SeededRng};

use super::{AttackScene, DAY, TestNode, mallory::Mallory};
use crate::support::network_proxy::{NetworkProxy, ProxyMode};

/// Returns whether one of `warnings` says that an operation has no effect for the reason
/// `expected`.
fn has_no_effect(warnings: &[Warning], expected: RejectReason) -> bool {
    let is_expected =
        |replica: &Warning| matches!(replica, Warning::NoEffect { why, .. } if *why == expected);
    warnings.iter().any(is_expected)
}

/// End of the message with which devices refuse a removed device.
const REMOVED: &str = "you were removed here";

fn member(snapshot: &Workspace, name: &str) -> MemberId {
    snapshot.members.values().find(|it| it.name == name).unwrap().id
}

fn lane(node: &TestNode, review: ReviewId, name: &str) -> LaneView {
    let snapshot = node.snapshot();
    snapshot.reviews[&review].lanes[&member(&snapshot, name)].clone()
}

/// Returns the notes of a member's answers that count on `node`.
fn counted_notes(node: &TestNode, review: ReviewId, name: &str) -> Vec<String> {
    let lane = lane(node, review, name);
    let answers = lane.counted.values().filter_map(|it| it.now.answer.as_ref());
    answers.map(|it| it.note.clone()).collect()
}

/// Returns an edit in which Mallory answers the first question that has levels.
fn answer_edit(mallory: &mut Mallory, review: ReviewId, note: &str) -> Edit {
    let snapshot = mallory.replica.snapshot();
    let framework = snapshot.framework_of(&snapshot.reviews[&review]).unwrap();
    let questions = framework.questions();
    let question = questions.iter().find(|it| framework.scale_of(it).is_some()).unwrap();
    let option = framework.scale_of(question).unwrap().options[0].id.clone();
    let answer = Answer { note: note.to_owned(), ..Answer::new(AnswerValue::Option(option)) };
    Edit::Answer { review, answers: vec![(question.id.clone(), Some(answer))] }
}

/// Packs all of Mallory's records into a bundle for the devices of the other members.
fn export_bundle(mallory: &mut Mallory, snapshot: &Workspace) -> Vec<u8> {
    let cards = snapshot.members.values().flat_map(|it| &it.devices);
    let lock = BundleLock::Devices(cards.map(|it| it.recipient.as_str()).collect());
    let content = bundle::BundleContent { records: &mallory.records(), files: &[], receipt: None };
    bundle::pack_bundle(snapshot.id, Timestamp(1), &lock, content, &[]).unwrap()
}

/// Imports a bundle, and returns the number of new envelopes.
async fn import_bundle(node: &TestNode, bytes: Vec<u8>) -> usize {
    let ImportedBundle { summary, .. } =
        node.node.import_bundle(bytes, None, BundleImportMode::Apply).await.unwrap();
    assert_eq!(summary.refused, []);
    summary.new
}

/// Imports all records of `node` on Mallory's device, as if another member had passed them on.
async fn import_everything(mallory: &mut Mallory, node: &TestNode) {
    let snapshot = node.snapshot();
    let bytes =
        node.node.export_bundle(snapshot.id, None, None).await.unwrap().content.to_bytes().unwrap();
    if let Ok(opened) = mallory.replica.open_bundle(&bytes, None) {
        mallory.import_records(&opened.records);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removed_member_is_refused_and_cannot_read_later_records() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let ana_address = scene.ana.address().await;
    let mallory_id = member(&scene.ana.snapshot(), "Mallory");
    scene.ana.edit(Edit::SetRole { member: mallory_id, role: Role::Facilitator }).await;
    scene.ana.answer(scene.review, "before Mallory went").await;
    mallory.sync(&ana_address).await;
    scene.ana.edit(Edit::Remove(mallory_id)).await;
    scene.ana.answer(scene.review, "after Mallory went").await;
    scene.ben.sync_with(&scene.ana).await;

    let hello = SyncMessage::Hello {
        device: DevicePrefix::of_device(&mallory.identity.device_id()),
        state: ReplicaState::default(),
    };
    for node in [&scene.ana, &scene.ben] {
        let ended = mallory.send_frames(&node.address().await, &[hello.frame()]).await;
        assert!(ended.as_deref().is_some_and(|it| it.ends_with(REMOVED)), "{ended:?}");
    }
    // The envelopes stay encrypted on any route.
    import_everything(&mut mallory, &scene.ana).await;
    let text = format!("{:?}", mallory.replica.snapshot());
    assert!(text.contains("before Mallory went"), "earlier records stay readable");
    assert!(!text.contains("after Mallory went"), "later records are not readable");

    // Mallory's new records are refused or don't count.
    let edit = answer_edit(&mut mallory, scene.review, "forged by who is gone");
    drop(mallory.replica.commit_edit(edit, Timestamp(1)));
    let bytes = export_bundle(&mut mallory, &scene.ana.snapshot());
    import_bundle(&scene.ana, bytes).await;
    let text = format!("{:?}", scene.ana.snapshot().reviews);
    assert!(!text.contains("forged by who is gone"));
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_thief_of_a_device_cannot_backdate_records_to_before_its_revocation() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let AttackScene { ana, ben, review, .. } = &scene;
    let ticket = InvitationTerms {
        role: Role::Respondent,
        member: ben.snapshot().me,
        dimensions: Vec::new(),
        expires: clock::now().plus_millis(DAY),
        name: "Ben".to_owned(),
        implied: Changeset::default(),
    };
    let workspace = ben.snapshot().id;
    let ticket = ben.node.make_ticket(workspace, ticket).await.unwrap();
    // Ben adds a second device, which is then stolen.
    let mut phone = Mallory::join(&ticket, &ben.address().await).await;
    ben.sync_with(ana).await;
    ben.edit(Edit::RevokeDevice(phone.identity.device_id())).await;
    ben.sync_with(ana).await;
    let edit = answer_edit(&mut phone, *review, "forged by the thief");
    phone.replica.commit_edit(edit, Timestamp(1)).unwrap();
    let forged = phone.own_records();
    let ended = phone.push(&ana.address().await, &forged).await;
    assert!(ended.as_deref().is_some_and(|it| it.ends_with(REMOVED)), "{ended:?}");
    let bytes = export_bundle(&mut phone, &ana.snapshot());
    assert!(import_bundle(ana, bytes).await > 0, "the records are kept and passed on");
    ben.sync_with(ana).await;
    for node in [ana, ben] {
        assert_eq!(
            counted_notes(node, *review, "Ben"),
            Vec::<String>::new(),
            "the stolen device's answer doesn't count"
        );
        let warnings = &node.snapshot().warnings;
        assert!(matches!(&warnings[..], [Warning::LateWork(it)] if it.is_removed), "{warnings:?}");
    }
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn answers_changed_after_the_reveal_are_late_and_do_not_count() {
    let scene = AttackScene::new(Secrecy::Blind).await;
    let AttackScene { ana, ben, review, .. } = &scene;
    let ana_address = ana.address().await;
    let now = Timestamp(1_795_000_000_000);
    let mut mallory = scene.mallory().await;
    let edit = answer_edit(&mut mallory, *review, "what I said");
    mallory.replica.commit_edit(edit, now).unwrap();
    mallory.replica.commit_edit(Edit::Submit(*review), now).unwrap();
    mallory.sync(&ana_address).await;
    ana.edit(Edit::Reveal(*review)).await;
    mallory.sync(&ana_address).await;
    let reader = member(&ana.snapshot(), "Ben");
    ana.edit(Edit::SetRole { member: reader, role: Role::Facilitator }).await;
    let before = ana.snapshot().reviews[review].fingerprint.clone();
    // The later answer claims an earlier time.
    let edit = answer_edit(&mut mallory, *review, "what I wish I had said");
    mallory.replica.commit_edit(edit, Timestamp(1)).unwrap();
    mallory.sync(&ana_address).await;
    ben.sync_with(ana).await;
    for node in [ana, ben] {
        assert_eq!(counted_notes(node, *review, "Mallory"), ["what I said"]);
        assert_eq!(lane(node, *review, "Mallory").late.len(), 1, "it is shown as late");
        assert_eq!(node.snapshot().reviews[review].fingerprint, before);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_facilitator_can_neither_omit_nor_replace_answers() {
    let scene = AttackScene::new(Secrecy::Blind).await;
    let AttackScene { ana, ben, review, workspace, .. } = &scene;
    let ana_address = ana.address().await;
    let mut mallory = scene.mallory().await;
    let mallory_id = member(&ana.snapshot(), "Mallory");
    ana.edit(Edit::SetRole { member: mallory_id, role: Role::Facilitator }).await;
    ana.edit(Edit::SetRole { member: member(&ana.snapshot(), "Ben"), role: Role::Facilitator })
        .await;
    ben.sync_with(ana).await;
    ben.answer(*review, "sealed by Ben").await;
    ben.edit(Edit::Submit(*review)).await;
    ana.answer(*review, "sealed by Ana").await;
    ana.edit(Edit::Submit(*review)).await;
    ben.sync_with(ana).await;
    mallory.sync(&ana_address).await;
    let snapshot = mallory.replica.snapshot();

    // A reveal that leaves Ben out and names other answers of Ana's.
    let me = mallory.identity.clone();
    let records = mallory.records();
    let mut insider = Insider::new(&me, *workspace, &records, SeededRng::new(5));
    let swapped = muster_model::control::op::RevealedLane {
        member: member(&snapshot, "Ana"),
        key: Some([7; 32]),
        heads: vec![muster_base::ids::EditId::from_bytes([7; 32])],
    };
    let written = insider.forge_op(ControlOp::Reveal { review: *review, lanes: vec![swapped] });
    assert_eq!(mallory.push(&ana_address, &written).await, None);
    for _ in 0..2 {
        ben.sync_with(ana).await;
        ana.sync_with(ben).await;
    }
    for node in [ana, ben] {
        for (name, note) in [("Ben", "sealed by Ben"), ("Ana", "sealed by Ana")] {
            assert_eq!(counted_notes(node, *review, name), [note]);
            let alarm = lane(node, *review, name).alarm;
            assert!(alarm.is_some(), "{name} is told what the reveal tried");
        }
    }
    let fingerprint = |it: &TestNode| it.snapshot().reviews[review].fingerprint.clone();
    assert_eq!(fingerprint(ana), fingerprint(ben));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn of_two_owners_who_remove_each_other_a_colleague_keeps_to_the_first() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let ana_address = scene.ana.address().await;
    let snapshot = scene.ana.snapshot();
    let ana_id = member(&snapshot, "Ana");
    let mallory_id = member(&snapshot, "Mallory");
    scene.ana.edit(Edit::SetRole { member: mallory_id, role: Role::Owner }).await;
    mallory.sync(&ana_address).await;
    scene.ben.sync_with(&scene.ana).await;
    // Each removes the other before the devices sync.
    mallory.replica.commit_edit(Edit::Remove(ana_id), Timestamp(1_795_000_000_000)).unwrap();
    scene.ana.edit(Edit::Remove(mallory_id)).await;
    let bytes = scene
        .ana
        .node
        .export_bundle(snapshot.id, None, None)
        .await
        .unwrap()
        .content
        .to_bytes()
        .unwrap();
    import_bundle(&scene.ben, bytes).await;
    let bytes = export_bundle(&mut mallory, &snapshot);
    assert!(import_bundle(&scene.ben, bytes).await > 0, "what Mallory wrote is kept");
    scene.ben.sync_with(&scene.ana).await;
    for node in [&scene.ana, &scene.ben] {
        let snapshot = node.snapshot();
        assert!(snapshot.members[&ana_id].removed.is_none(), "Ana stays");
        assert!(snapshot.members[&mallory_id].removed.is_some(), "Mallory goes");
        assert_eq!(snapshot.dispute().unwrap().claims.len(), 1, "the other removal is shown");
    }
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_who_floods_the_log_does_not_affect_others() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let mut mallory = scene.mallory().await;
    let ana_address = scene.ana.address().await;
    let me = mallory.identity.clone();
    let records = mallory.records();
    let mut insider = Insider::new(&me, scene.workspace, &records, SeededRng::new(6));
    let many: Vec<Vec<u8>> = (0..600)
        .flat_map(|_| insider.forge_op(muster_world::insider::empty_finish(scene.review)))
        .collect();
    for batch in many.chunks(100) {
        drop(mallory.push(&ana_address, batch).await);
    }
    let snapshot = scene.ana.snapshot();
    // Repeated warnings are limited to 100.
    assert!(snapshot.warnings.len() <= 110, "{} warnings", snapshot.warnings.len());
    assert!(has_no_effect(&snapshot.warnings, RejectReason::NotFacilitator), "and says why");
    scene.check_unharmed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn altered_repeated_reordered_and_dropped_packets_only_cause_delays() {
    let scene = AttackScene::new(Secrecy::Open).await;
    let AttackScene { ana, review, .. } = &scene;
    let mut address = ana.address().await;
    let proxies: Vec<NetworkProxy> =
        address.sockets.iter().map(|it| NetworkProxy::new(*it, ProxyMode::Tamper)).collect();
    address.sockets = proxies.iter().map(|it| it.address).collect();
    // Mallory knows only the address of the proxy.
    let mut mallory = Mallory::join(&ana.ticket("Mallory", DAY).await, &address).await;
    ana.answer(*review, "through the proxy").await;
    for _ in 0..3 {
        mallory.sync(&address).await;
    }
    // A second attacker's device connects without the proxy. Both must end with the same records.
    let mut direct =
        Mallory::join_as("Trudy", &ana.ticket("Trudy", DAY).await, &ana.address().await).await;
    direct.sync(&ana.address().await).await;
    mallory.sync(&address).await;
    assert_eq!(mallory.replica.index().root_digest(), direct.replica.index().root_digest());
    let recorded: usize = proxies.into_iter().map(|it| it.traffic().len()).sum();
    assert!(recorded > 5_000, "the proxy forwarded the traffic: {recorded} bytes");
    scene.check_unharmed().await;
}
