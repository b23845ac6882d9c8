//! Tests of signing off a review on the page Results.

use egui_kittest::Harness;
use muster_base::ids::MemberId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    content::edit::Edit,
    control::{ReviewState, op::Secrecy},
    snapshot::{
        Review, Workspace,
        signing::{SignOff, SignOffProgress, SignatureStatus},
    },
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::shipped_frameworks,
};
use muster_window::app::App;

use super::{
    SMALL_SIZES, Unchecked, assert_fits, open_new_workspace, open_sized, open_workspace_on, press,
    press_anywhere, shows, shows_text,
    test_review::{MARA, TestReview, level},
    wait_until,
};

fn workspace<'a>(window: &'a Harness<'_, App>) -> Option<&'a Workspace> {
    window.state().node_state().workspaces.values().next().map(|it| it.workspace.as_ref())
}

fn review<'a>(window: &'a Harness<'_, App>) -> Option<&'a Review> {
    workspace(window)?.reviews.values().next().map(AsRef::as_ref)
}

fn sign_off<'a>(window: &'a Harness<'_, App>) -> Option<&'a SignOff> {
    workspace(window)?.sign_off(review(window)?.id)
}

/// Opens a new workspace of Mara's, with an open review and one answer.
fn open_answered_review(folder: &tempfile::TempDir) -> Harness<'static, App> {
    let mut window = open_new_workspace(&folder.path().join("data"));
    let pack = shipped_frameworks().remove(0).canonical_bytes();
    let title = "Programme".to_owned();
    let scope = String::new();
    window.state_mut().run_case(Unchecked(Edit::CreateAssessment { pack, title, scope }));
    wait_until(&mut window, |window| {
        workspace(window).is_some_and(|it| !it.assessments.is_empty())
    });
    let assessment = *workspace(&window).unwrap().assessments.keys().next().unwrap();
    window.state_mut().run_case(super::plain_review(assessment));
    wait_until(&mut window, |it| review(it).is_some());
    answer(&mut window, "level4");
    super::show_detail(&mut window, "Signatures");
    window
}

/// Answers the first question, and waits until the answer is stored.
fn answer(window: &mut Harness<'_, App>, level: &str) {
    let review = review(window).unwrap().id;
    let new_answer = Answer::new(AnswerValue::Option(level.parse().unwrap()));
    let question = "leadership.ownership".parse().unwrap();
    let answers = vec![(question, Some(new_answer.clone()))];
    window.state_mut().run_case(Unchecked(Edit::Answer { review, answers }));
    wait_until(window, |window| {
        let lanes = self::review(window).unwrap().lanes.values();
        lanes
            .flat_map(|it| it.answers.values())
            .any(|it| it.now.answer.as_deref() == Some(&new_answer))
    });
}

#[test]
fn finishing_signs_without_a_warning() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_answered_review(&folder);
    press_anywhere(&mut window, "Ask someone to sign");
    press_anywhere(&mut window, "Ask Mara to sign");
    wait_until(&mut window, |it| sign_off(it).is_some());
    let me: MemberId = workspace(&window).unwrap().me.unwrap();
    assert_eq!(sign_off(&window).unwrap().asked.keys().copied().collect::<Vec<_>>(), [me]);
    assert!(!shows(&window, "Sign this review"));
    press(&mut window, "Close");
    assert!(shows(&window, "Waiting for 1 signature"));

    press_anywhere(&mut window, "Finish review");
    assert!(!shows(&window, "Take a look"));
    press(&mut window, "Sign and finish");
    wait_until(&mut window, |it| review(it).unwrap().state == ReviewState::Closed);
    let finished = review(&window).unwrap();
    let signature = &sign_off(&window).unwrap().signatures[0];
    assert_eq!(signature.fingerprint, finished.fingerprint);
    assert_eq!(signature.status, SignatureStatus::Holds);
    assert_eq!(sign_off(&window).unwrap().progress(), SignOffProgress::Signed);
}

#[test]
fn the_one_warning_leads_to_the_question() {
    let (mut window, _node) =
        open_sized(TestReview::with_disagreements().node_state(), SMALL_SIZES[0]);
    open_workspace_on(&mut window, Screen::Result);
    press(&mut window, "Finish review");
    assert!(shows_text(&window, "People still disagree about"));
    press(&mut window, "Take a look");
    let state = window.state().state();
    assert!(state.screen == Screen::Discuss && state.question.is_some());
}

#[test]
fn the_interval_between_reviews_is_chosen_on_plan() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_answered_review(&folder);
    super::go_to(&mut window, Screen::Plan);
    press(&mut window, "More");
    press(&mut window, "Review every year");
    let assessment = review(&window).unwrap().assessment;
    wait_until(&mut window, |it| workspace(it).unwrap().review_interval(assessment).months() == 12);
}

#[test]
fn before_the_reveal_signing_is_not_offered() {
    for size in SMALL_SIZES {
        let (mut window, fake_node) = open_sized(before_the_reveal(), size);
        open_workspace_on(&mut window, Screen::Result);
        assert_fits(&window);
        assert!(shows_text(&window, "once collecting has ended"));
        assert!(!shows(&window, "Sign this review"));
        assert!(fake_node.requested().iter().all(|it| !it.contains("SignOff")));
    }
}

fn before_the_reveal() -> muster_sync::node::state::NodeState {
    TestReview::begin(Secrecy::Blind, ReviewState::Open)
        .answer(MARA, "leadership.ownership", level(4))
        .node_state()
}
