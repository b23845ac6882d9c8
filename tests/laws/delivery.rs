//! The laws of a delivery, held against a laptop whose routes fail and return: nothing is promised
//! without its grounds, and a promise that isn't kept is taken back by one notification.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::time::Timestamp;
use muster_core::{
    collect::{
        delivery::{EmailOffer, describe_delivery},
        waiting_work::WorkStatus,
    },
    next_step::{
        Situation,
        notification::{Notification, NotificationReason},
    },
    setup::defaults::{self, QuestionSet},
};
use muster_model::{
    intent::{Intent, IntentContext},
    review::{RecordAnswers, SubmitAnswers},
    snapshot::visible::Visible,
};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::{Consent, DirectSync, RelayMove},
    },
    node::state::{
        JoinStatus, SyncState, SyncedWorkspace,
        delivery::{Delivery, DeliveryStage, WaitingWork},
    },
    store::KeyProtection,
    transport::net::{RelayProblem, RelayStatus},
};
use muster_system::background::BackgroundState;
use muster_world::{World, rng::SeededRng};

const HOUR_MILLIS: u64 = 3_600_000;

fn snapshot(world: &mut World, name: &str) -> SyncedWorkspace {
    let workspace = Visible::for_user(Arc::new(world.device(name).replica.snapshot_with_drafts()));
    SyncedWorkspace { workspace, sync: SyncState::default() }
}

fn commit(world: &mut World, name: &str, intent: &dyn Intent) {
    let workspace = snapshot(world, name).workspace;
    let now = world.next_time();
    let changeset =
        intent.prepare(&IntentContext { workspace: &workspace, now, today: now.date() });
    world.device(name).replica.save_edits(changeset.unwrap().into_edits(), now).unwrap();
}

/// Ana has opened a review that is due in two weeks, and Ben is asked every question.
fn open_review() -> World {
    let mut world = World::new("Ana");
    let workspace = snapshot(&mut world, "Ana").workspace;
    let framework = muster_scoring::framework::shipped_framework("five-dimensions").unwrap();
    let assessment = defaults::new_assessment(&workspace, framework, QuestionSet::All);
    let today = world.next_time().date();
    let mut review = defaults::review(&workspace, assessment, today);
    review.due = Some(today.plus_days(14));
    commit(&mut world, "Ana", &review);
    world.join("Ana", "Ben");
    world.sync_all();
    world
}

fn send_bens_answers(world: &mut World) {
    let workspace = snapshot(world, "Ben").workspace;
    let review = workspace.current_review().unwrap();
    let questions = workspace.framework_of(review).unwrap().questions();
    let unknown = Some(Answer::new(AnswerValue::DontKnow));
    let answers = questions.iter().map(|it| (it.id.clone(), unknown.clone())).collect();
    commit(world, "Ben", &RecordAnswers { review: review.id, source: None, answers });
    commit(world, "Ben", &SubmitAnswers { review: review.id, guest: None });
}

fn reasons(synced: &SyncedWorkspace, now: Timestamp) -> Vec<NotificationReason> {
    let all = Notification::all(Situation { synced, background: BackgroundState::On, now });
    all.into_iter().map(|it| it.reason).collect()
}

/// Changes one circumstance of the laptop.
fn disturb(rng: &mut SeededRng, sync: &mut SyncState, background: &mut BackgroundState) {
    use {BackgroundState as State, NetworkMode as Mode, RelayProblem as Problem};
    let problems = [Problem::Name, Problem::Connection, Problem::Token, Problem::Forbidden];
    match rng.below(10) {
        0 => sync.mode = *rng.one_of(&[Mode::Off, Mode::Lan, Mode::Relay, Mode::Public]).unwrap(),
        1 => sync.relay_status = RelayStatus::Failed(*rng.one_of(&problems).unwrap()),
        2 => sync.relay_status = [RelayStatus::Unused, RelayStatus::Connecting][rng.below(2)],
        3 => *background = [State::Off, State::Forbidden, State::Unavailable][rng.below(3)],
        4 => sync.safety.key = KeyProtection::Passphrase,
        5 => sync.network_problem = Some("no socket can be opened".to_owned()),
        _ => {
            sync.relay_status = RelayStatus::Connected;
            sync.safety.key = KeyProtection::default();
            sync.network_problem = None;
            *background = State::On;
        }
    }
}

#[test]
fn delivery_is_promised_only_with_a_route_and_taken_back_once() {
    let mut world = open_review();
    send_bens_answers(&mut world);
    let sent = world.next_time();
    let mut promises = 0;
    for seed in 0..200 {
        let mut rng = SeededRng::new(seed);
        let mut ben = snapshot(&mut world, "Ben");
        let review = Arc::clone(ben.workspace.current_review().unwrap());
        let facilitator = ben.workspace.members.values().find(|it| it.name == "Ana").unwrap().id;
        ben.sync
            .deliveries
            .insert(review.id, Delivery { facilitator, stage: DeliveryStage::Saved });
        // Like an invited person, he has a way to Ana without having met her.
        ben.sync.joining = Some(JoinStatus { since: sent, ..JoinStatus::default() });
        ben.sync.mode = NetworkMode::Public;
        let mut background = BackgroundState::On;
        let mut keys = BTreeSet::new();
        for hours in (0..100).step_by(5) {
            disturb(&mut rng, &mut ben.sync, &mut background);
            let now = sent.plus_millis(hours * HOUR_MILLIS);
            let sync = &ben.sync;
            let has_relay = sync.mode.uses_relay() && sync.relay_status == RelayStatus::Connected;
            let has_grounds = (has_relay || sync.mode == NetworkMode::Lan)
                && sync.network_problem.is_none()
                && background == BackgroundState::On
                && sync.safety.key != KeyProtection::Passphrase
                && hours < 48;
            let text =
                describe_delivery(&ben, &review, background, now).unwrap().sentence_in_window();
            let is_promise = text.contains("will be delivered") || text.contains("can close");
            assert!(has_grounds || !is_promise, "seed {seed}: {text} {sync:?}");
            promises += usize::from(is_promise);
            let due = Notification::all(Situation { synced: &ben, background, now });
            assert_eq!(due.len(), usize::from(hours >= 48), "seed {seed}, after {hours} hours");
            keys.extend(due.iter().map(Notification::key));
        }
        assert_eq!(keys.len(), 1, "seed {seed}");
    }
    assert!(promises > 200, "an ordinary delivery is promised: {promises}");
}

#[test]
fn nothing_is_promised_to_a_member_who_has_not_agreed_to_the_teams_new_relay() {
    let mut world = open_review();
    send_bens_answers(&mut world);
    let mut ben = snapshot(&mut world, "Ben");
    let review = Arc::clone(ben.workspace.current_review().unwrap());
    let facilitator = ben.workspace.members.values().find(|it| it.name == "Ana").unwrap().id;
    ben.sync.deliveries.insert(review.id, Delivery { facilitator, stage: DeliveryStage::Saved });
    ben.sync.joining = Some(JoinStatus::default());
    ben.sync.mode = NetworkMode::Relay;
    ben.sync.relay_status = RelayStatus::Connected;
    ben.sync.switches.direct = Some(DirectSync::PublicRelays);
    ben.sync.switches.relay_move = Some(RelayMove {
        at: world.next_time(),
        from: Vec::new(),
        earlier_invites: [].into(),
        new_token: None,
    });
    for consent in [None, Some(Consent::Given)] {
        ben.sync.switches.relay_consent = consent;
        let status = describe_delivery(&ben, &review, BackgroundState::On, world.next_time());
        assert_eq!(status.unwrap().is_promised, consent.is_some());
    }
}

#[test]
fn an_ordinary_review_has_one_notification_for_each_person() {
    let mut world = open_review();
    let opened = world.next_time();
    let due = opened.plus_millis(15 * 24 * HOUR_MILLIS);
    assert_eq!(reasons(&snapshot(&mut world, "Ben"), opened), [NotificationReason::Questions]);
    let waiting = snapshot(&mut world, "Ana");
    assert_eq!(reasons(&waiting, opened), []);
    assert_eq!(reasons(&waiting, due), [NotificationReason::DueDate]);

    send_bens_answers(&mut world);
    world.sync_all();
    assert_eq!(reasons(&snapshot(&mut world, "Ben"), due), []);
    let complete = snapshot(&mut world, "Ana");
    assert_eq!(reasons(&complete, opened), [NotificationReason::EveryoneAnswered]);
    let key = |synced| {
        Notification::all(Situation { synced, background: BackgroundState::On, now: due })[0].key()
    };
    assert_ne!(key(&waiting), key(&complete), "a latecomer's answers are news after the due date");
}

#[test]
fn other_work_is_promised_only_with_a_route_and_taken_back_once() {
    let mut world = open_review();
    send_bens_answers(&mut world);
    world.sync_all();
    let since = world.next_time();
    for seed in 0..100 {
        let mut rng = SeededRng::new(seed);
        let mut ben = snapshot(&mut world, "Ben");
        let facilitator = ben.workspace.members.values().find(|it| it.name == "Ana").unwrap().id;
        let delivery = Delivery { facilitator, stage: DeliveryStage::Saved };
        ben.sync.waiting_work = Some(WaitingWork { since, changes: 1, delivery });
        ben.sync.mode = NetworkMode::Public;
        let mut background = BackgroundState::On;
        let mut keys = BTreeSet::new();
        for hours in (0..100).step_by(5) {
            disturb(&mut rng, &mut ben.sync, &mut background);
            let now = since.plus_millis(hours * HOUR_MILLIS);
            let sync = &ben.sync;
            let is_hopeless = sync.mode == NetworkMode::Off
                || sync.relay_status.problem().is_some()
                || sync.network_problem.is_some()
                || background != BackgroundState::On
                || sync.safety.key == KeyProtection::Passphrase
                || hours >= 48;
            let status = WorkStatus::of(&ben, background, now).unwrap();
            assert_eq!(status.email == EmailOffer::Needed, is_hopeless, "seed {seed}: {sync:?}");
            let due = Notification::all(Situation { synced: &ben, background, now });
            assert_eq!(due.len(), usize::from(hours >= 48), "seed {seed}, after {hours} hours");
            keys.extend(due.iter().map(Notification::key));
        }
        assert_eq!(keys.len(), 1, "seed {seed}");
    }
}
