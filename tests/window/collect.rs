//! Tests of the page Collect: the state of each person, the next step, and the end of collecting.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::{ids::EnvelopeId, time::Timestamp};
use muster_core::{
    navigation::screen::Screen,
    next_step::{NextStep, Situation},
};
use muster_model::{
    control::{
        ReviewAlarm, ReviewState,
        fold::RejectReason,
        history_event::{EventKind, HistoryEvent, HistoryLine},
        op::{Role, Secrecy},
    },
    snapshot::{LaneAccess, LaneView, warning::DeviceExit},
};
use muster_scoring::answer::AnswerVersion;
use muster_sync::{
    format::address::NetworkMode,
    node::{
        command::Committed,
        state::{
            NodeState,
            unfinished::{StepKind, UnfinishedStep},
        },
    },
};
use muster_system::background::BackgroundState;
use muster_window::{
    app::App,
    bridge::requests::Save,
    command::{Effect, WindowCommand},
};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS, NOW, set_own_role},
    open_on, open_sized, open_workspace_on, press, reply, shows, shows_text,
    test_review::{JONAS, LI_NA, MARA, PEOPLE, PRIYA, TestReview, level, person},
};

fn open_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_on(Screen::Collect, node_state)
}

fn blind() -> TestReview {
    TestReview::begin(Secrecy::Blind, ReviewState::Open)
}

/// Marks the answers of these members as submitted.
fn with_submissions(mut test_review: TestReview, positions: &[usize]) -> TestReview {
    for position in positions {
        let member = person(&test_review.workspace, *position);
        let lane = test_review.review.lanes.get_mut(&member).unwrap();
        lane.submitted = Some((Timestamp(NOW.0 - 60_000), Vec::new()));
    }
    test_review
}

/// Gives the user `role`.
fn as_role(mut test_review: TestReview, role: Role) -> TestReview {
    set_own_role(&mut test_review.workspace, role);
    test_review
}

/// Adds the user's answers to all questions.
fn answer_everything(test_review: TestReview) -> TestReview {
    let framework = Arc::clone(&test_review.framework);
    framework
        .questions()
        .into_iter()
        .fold(test_review, |test_review, it| test_review.answer(MARA, it.id.as_str(), level(3)))
}

fn shows_unanswered_questions(window: &Harness<'_, App>) -> bool {
    ["Start answering", "Continue answering", "Answer: Mara Okafor"]
        .iter()
        .any(|it| shows(window, it))
}

#[test]
fn a_leader_is_led_to_their_own_questions() {
    let (mut window, _) = open_page(blind().node_state());
    assert!(shows(&window, "Start answering"));
    press(&mut window, "Answer: Mara Okafor");
    assert_eq!(window.state().state().screen, Screen::Answer);
    let (mut window, _) =
        open_page(blind().answer(MARA, "leadership.ownership", level(3)).node_state());
    press(&mut window, "Continue answering");
    assert_eq!(window.state().state().screen, Screen::Answer);
}

#[test]
fn the_last_member_of_a_team_is_led_to_end_collecting_after_answering() {
    let mut test_review = with_submissions(answer_everything(blind()), &[MARA]);
    let mara = person(&test_review.workspace, MARA);
    test_review.review.lanes.retain(|member, _| *member == mara);
    for member in test_review.workspace.members.values_mut().filter(|it| it.id != mara) {
        member.removed = Some(super::collect_rows::removal_by(mara));
    }
    let node_state = test_review.node_state();
    let synced = node_state.workspaces.values().next().unwrap();
    let review = synced.workspace.current_review().unwrap();
    let situation = Situation { synced, background: BackgroundState::On, now: NOW };
    assert_eq!(NextStep::find(situation, Some(review)), NextStep::EndCollecting { missing: 0 });
}

#[test]
fn a_facilitator_sees_who_has_not_submitted() {
    let (window, _) =
        open_page(with_submissions(answer_everything(blind()), &[MARA, JONAS]).node_state());
    assert!(shows(&window, "Done") && shows_text(&window, "Done · "));
    assert!(shows(&window, "Remind: Li Na") && shows(&window, "Remind: Priya Raman"));
    assert!(!shows(&window, "Remind: Jonas Weber"));
}

#[test]
fn only_the_user_is_known_not_to_have_begun() {
    let (window, _) = open_page(TestReview::begin(Secrecy::Open, ReviewState::Open).node_state());
    assert_eq!(window.query_all_by_label("Not started").count(), 1);
    assert_eq!(window.query_all_by_label("No answers yet").count(), 3);
}

#[test]
fn the_progress_in_sealed_answers_is_hidden() {
    let test_review = answer_everything(blind()).answer(JONAS, "leadership.ownership", level(5));
    let (window, _) = open_page(test_review.node_state());
    assert_eq!(window.query_all_by_label("No answers yet").count(), 3);
    assert!(!shows_text(&window, " · 1 of "));
    assert!(shows_text(&window, "Answered, not sent"));
}

#[test]
fn a_leader_who_has_answered_everything_is_offered_to_send() {
    for button in ["Send my answers", "Send: Mara Okafor"] {
        let (mut window, fake_node) = open_page(answer_everything(blind()).node_state());
        assert!(!shows_unanswered_questions(&window));
        press(&mut window, button);
        assert!(fake_node.requested()[0].contains("Submit"), "{:?}", fake_node.requested());
    }
}

#[test]
fn before_a_blind_reveal_only_facilitators_see_the_progress_of_others() {
    for (role, is_shown) in [(Role::Facilitator, true), (Role::Respondent, false)] {
        let mut test_review = as_role(blind(), role);
        let jonas = person(&test_review.workspace, JONAS);
        test_review.review.lanes.get_mut(&jonas).unwrap().access = LaneAccess::Readable;
        let test_review = test_review.answer(JONAS, "leadership.ownership", level(5));
        let (window, _) = open_page(test_review.node_state());
        assert_eq!(shows_text(&window, " · 1 of "), is_shown, "{role:?}");
    }
}

#[test]
fn in_an_open_review_the_progress_of_all_members_is_shown() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Open);
    let test_review = test_review.answer(JONAS, "leadership.ownership", level(5));
    let (window, _) = open_page(test_review.node_state());
    assert!(shows_text(&window, " · 1 of "));
}

#[test]
fn the_reveal_asks_first_and_names_who_is_missing() {
    let (mut window, fake_node) =
        open_page(with_submissions(answer_everything(blind()), &[MARA, JONAS, LI_NA]).node_state());
    press(&mut window, "End collecting");
    assert!(shows(&window, "End collecting?"));
    assert!(!shows(&window, "Done: 3 of 4."));
    assert!(shows(&window, "Not sent or not delivered: Priya Raman"));
    press(&mut window, "Cancel");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press(&mut window, "End collecting");
    press(&mut window, "End now");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1);
    assert!(requested[0].contains("Reveal("), "{requested:?}");
    assert!(!shows(&window, "End collecting?"));
}

#[test]
fn the_reveal_names_who_gave_two_answers_without_showing_them() {
    let mut test_review = with_submissions(
        answer_everything(blind()),
        &[MARA, JONAS, LI_NA, PRIYA],
    )
    .answer(JONAS, "leadership.ownership", level(5));
    let jonas = person(&test_review.workspace, JONAS);
    let lane = test_review.review.lanes.get_mut(&jonas).unwrap();
    let answer_state = Arc::make_mut(&mut lane.answers).values_mut().next().unwrap();
    answer_state
        .conflicting_values
        .push(AnswerVersion { answer: None, ..answer_state.now.clone() });
    let (mut window, _) = open_page(test_review.node_state());
    press(&mut window, "End collecting");
    assert!(shows(&window, "Two answers to the same question: Jonas Weber"));
}

#[test]
fn a_respondent_can_neither_add_people_nor_end_collecting() {
    let (window, _) = open_page(as_role(blind(), Role::Respondent).node_state());
    for control in ["End collecting", "Add people", "Remind: Li Na", "Questions for Li Na"] {
        assert!(!shows(&window, control), "{control}");
    }
}

#[test]
fn a_member_without_questions_is_marked_and_gets_all_with_one_press() {
    let mut test_review = blind();
    let li_na = person(&test_review.workspace, LI_NA);
    test_review.review.assignments.remove(&li_na);
    test_review.review.lanes.remove(&li_na);
    let (mut window, fake_node) = open_page(test_review.node_state());
    assert!(shows(&window, "Has no questions"));
    press(&mut window, "Assign all: Li Na");
    assert!(fake_node.requested()[0].contains("measurement"));
}

#[test]
fn an_observer_is_not_asked_to_answer() {
    let (window, _) = open_page(as_role(blind(), Role::Observer).node_state());
    assert!(shows(&window, "Not taking part") && !shows_unanswered_questions(&window));
}

#[test]
fn a_person_who_asks_to_join_is_admitted_here() {
    let mut test_review = blind();
    super::collect_rows::add_join_request(&mut test_review.workspace, Role::Respondent);
    let (mut window, fake_node) = open_page(test_review.node_state());
    press(&mut window, "Accept: Tom Brandt");
    assert!(fake_node.requested()[0].contains("Accept("));
}

#[test]
fn an_empty_workspace_leads_to_the_first_review() {
    let workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    let (mut window, _) = open_page(fake_node::node_state(vec![(workspace, NetworkMode::Off)]));
    press(&mut window, "Start a new review");
    assert_eq!(window.state().state().screen, Screen::NewReview);
}

#[test]
fn a_device_that_is_not_admitted_yet_shows_its_verification_words() {
    let mut workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    workspace.me = None;
    let words = muster_sync::format::ticket::verification_words(workspace.id, &workspace.device);
    let (window, _) = open_page(fake_node::node_state(vec![(workspace, NetworkMode::Off)]));
    assert!(shows(
        &window,
        &format!("An owner still has to accept you. Compare these words with them: {words}")
    ));
}

#[test]
fn a_closed_review_leads_to_its_result() {
    let (mut window, _) =
        open_page(TestReview::begin(Secrecy::Open, ReviewState::Closed).node_state());
    press(&mut window, "View result");
    assert_eq!(window.state().state().screen, Screen::Result);
}

#[test]
fn in_a_read_only_workspace_the_page_stays_and_decisions_are_disabled() {
    let mut node_state = blind().node_state();
    for synced_workspace in node_state.workspaces.values_mut() {
        Arc::make_mut(synced_workspace).sync.read_only = Some("the disk is full".to_owned());
    }
    let (window, _) = open_page(node_state);
    assert!(window.get_by_label("End collecting").accesskit_node().is_disabled());
    assert!(shows_unanswered_questions(&window));
}

#[test]
fn the_details_of_the_status_list_the_history_and_changes_without_effect() {
    let mut test_review = blind();
    Arc::make_mut(&mut test_review.workspace.events).push(HistoryLine {
        op: EnvelopeId::from_bytes([9; 32]),
        device: test_review.workspace.device,
        at: Timestamp(NOW.0 - 120_000),
        by: test_review.workspace.me,
        what: HistoryEvent {
            who: Some("Mara Okafor".to_owned()),
            kind: EventKind::Revealed(Some("2026 H2".to_owned())),
        },
        reject_reason: Some(RejectReason::AlreadyRevealed),
    });
    let (mut window, _) = open_page(test_review.node_state());
    window.state_mut().push_effect(Effect::Run(WindowCommand::SyncAndBackup));
    window.run();
    press(&mut window, "Details");
    assert!(shows(&window, "Mara Okafor ended collecting in “2026 H2”"));
    assert!(shows_text(&window, " · no effect: collecting has already ended"));
}

#[test]
fn the_reveal_dialog_closes_if_another_member_reveals() {
    let (mut window, fake_node) = open_page(blind().node_state());
    press(&mut window, "End collecting");
    assert!(shows(&window, "End now"));
    let after = TestReview::begin(Secrecy::Blind, ReviewState::Revealed).node_state();
    fake_node.set_node_state(after);
    window.run_steps(3);
    assert!(!shows(&window, "End now"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

/// Returns a revealed review in which `change` was applied to the user's lane.
fn revealed_with_lane(change: impl FnOnce(&mut LaneView)) -> TestReview {
    let mut test_review = TestReview::begin(Secrecy::Blind, ReviewState::Revealed);
    test_review = with_submissions(
        test_review.answer(MARA, "leadership.ownership", level(3)),
        &[MARA, JONAS],
    );
    let me = test_review.workspace.me.unwrap();
    change(test_review.review.lanes.get_mut(&me).unwrap());
    test_review
}

#[test]
fn answers_that_differ_from_the_submitted_ones_raise_an_alarm() {
    let altered =
        "collecting was ended with answers that differ from those sent; the sent ones count";
    let left_out = "collecting was ended without answers that had been sent; they count";
    for (alarm, text) in [(ReviewAlarm::Altered, altered), (ReviewAlarm::LeftOut, left_out)] {
        let (window, _) = open_page(revealed_with_lane(|it| it.alarm = Some(alarm)).node_state());
        let headline = format!("Problem with your entry: {text}");
        let shown = window.get_by_label(&headline);
        assert_eq!(shown.accesskit_node().role(), egui::accesskit::Role::Alert);
        assert!(shows_text(&window, "Signatures can't be forged"));
    }
}

#[test]
fn late_submissions_get_a_note_instead_of_an_alarm() {
    let late = |it: &mut LaneView| {
        it.late.insert("leadership.ownership".parse().unwrap());
    };
    let (window, _) = open_page(revealed_with_lane(late).node_state());
    assert!(shows_text(&window, "Send your answers: a facilitator can accept them"));
    assert!(!shows_text(&window, "Too late to count"));
    let mut finished = revealed_with_lane(late);
    finished.review.state = ReviewState::Closed;
    let (window, _) = open_page(finished.node_state());
    assert!(shows(&window, "Too late to count: 1 answer by you"));
}

#[test]
fn a_revoked_device_says_so_and_does_not_wait_for_admission() {
    let mut workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    workspace.me = None;
    workspace.device_exit = Some(DeviceExit::Revoked);
    let (window, _) = open_page(fake_node::node_state(vec![(workspace, NetworkMode::Off)]));
    assert!(shows(&window, "This device is no longer in the organisation"));
    assert!(!shows_text(&window, "An owner still has to accept you"));
}

#[test]
fn the_page_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(blind().node_state(), size);
        open_workspace_on(&mut window, Screen::Collect);
        assert_fits(&window);
    }
}

#[test]
fn the_end_of_collecting_leads_to_the_discussion_or_else_to_the_result() {
    let cases = [
        (TestReview::with_disagreements(), Screen::Discuss),
        (TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3), Screen::Result),
    ];
    for (after, screen) in cases {
        let (mut window, fake_node) =
            open_page(TestReview::begin(Secrecy::Open, ReviewState::Open).node_state());
        press(&mut window, "End collecting");
        assert!(shows_text(&window, "Later answers are kept"));
        press(&mut window, "End now");
        fake_node.set_node_state(after.node_state());
        reply::<Save>(&mut window, &fake_node, Ok(Committed::default()));
        assert_eq!(window.state().state().screen, screen);
    }
}

#[test]
fn members_who_submitted_are_not_reminded_of_unanswered_questions() {
    let test_review = blind().answer(MARA, "leadership.ownership", level(3));
    let (window, _) = open_page(with_submissions(test_review, &[MARA]).node_state());
    assert!(!shows_unanswered_questions(&window));
}

#[test]
fn a_reveal_by_another_member_shows_a_message_and_is_listed_under_messages() {
    let before = TestReview::begin(Secrecy::Blind, ReviewState::Open).node_state();
    let mut after = TestReview::begin(Secrecy::Blind, ReviewState::Revealed);
    let who = Some("Jonas Weber".to_owned());
    let kind = EventKind::Revealed(Some("2026 H2".to_owned()));
    let by = Some(person(&after.workspace, JONAS));
    let what = HistoryEvent { who, kind };
    Arc::make_mut(&mut after.workspace.events).push(HistoryLine {
        op: EnvelopeId::from_bytes([9; 32]),
        device: after.workspace.device,
        at: NOW,
        by,
        what,
        reject_reason: None,
    });
    let (mut window, fake_node) = open_page(before);
    fake_node.set_node_state(after.node_state());
    window.run();
    let revealed = "Jonas Weber ended collecting in “2026 H2”";
    assert!(shows(&window, revealed), "a message appears immediately");
    window.state_mut().push_effect(Effect::Run(WindowCommand::SyncAndBackup));
    window.run();
    press(&mut window, "Details");
    assert!(window.query_all_by_label(revealed).count() > 1, "and the history has it");
}

#[test]
fn a_menu_stays_open_when_a_banner_appears() {
    let mut node_state = blind().node_state();
    let (mut window, fake_node) = open_page(node_state.clone());
    press(&mut window, &format!("More for {}", PEOPLE[JONAS]));
    assert!(shows_text(&window, "Change role"));
    node_state.unfinished.push(UnfinishedStep {
        workspace: *node_state.workspaces.keys().next().unwrap(),
        kind: StepKind::DeleteErasedFiles,
        path: "requests".into(),
        cause: "Permission denied".to_owned(),
    });
    fake_node.set_node_state(node_state);
    window.run();
    assert!(shows_text(&window, "Erased content is still on"));
    assert!(shows_text(&window, "Change role"));
}

#[test]
fn answers_that_were_complete_before_the_first_colleague_joined_need_no_sending() {
    for (admitted, is_unsent) in [(0, true), (NOW.0, false)] {
        let mut test_review = answer_everything(blind());
        super::silence::admit_jonas(&mut test_review, Timestamp(admitted));
        let (window, _) = open_page(test_review.node_state());
        assert_eq!(shows_text(&window, "Answered, not sent"), is_unsent);
    }
}
