//! Tests of signing off a review on the page Results.

use egui_kittest::Harness;
use muster_model::{
    answer::{Answer, AnswerValue},
    control::op::Secrecy,
    edit::Edit,
    framework::shipped_frameworks,
    ids::MemberId,
    signing::{SignOff, SignOffProgress, SignatureStatus},
    workspace::{Review, ReviewState, Workspace},
};
use muster_view::text::screen::Screen;
use muster_window::app::App;

use super::{
    SMALL_SIZES, assert_fits, commit_unchecked, open_new_workspace, open_sized, open_workspace_on,
    press, press_anywhere, shows, shows_text,
    test_review::{MARA, TestReview, level},
    type_into, wait_until,
};

fn workspace<'a>(window: &'a Harness<'_, App>) -> Option<&'a Workspace> {
    window.state().node_state().workspaces.values().next().map(|it| it.workspace.as_ref())
}

fn review<'a>(window: &'a Harness<'_, App>) -> Option<&'a Review> {
    workspace(window)?.reviews.values().next().map(AsRef::as_ref)
}

fn sign_off<'a>(window: &'a Harness<'_, App>) -> Option<&'a SignOff> {
    workspace(window)?.sign_offs.values().next()
}

/// Opens a new workspace of Mara's, with an open review and one answer.
fn open_answered_review(folder: &tempfile::TempDir) -> Harness<'static, App> {
    let mut window = open_new_workspace(&folder.path().join("data"));
    let pack = shipped_frameworks().remove(0).canonical_bytes();
    let (title, scope) = ("Programme".to_owned(), String::new());
    window.state_mut().push_effect(commit_unchecked(Edit::CreateAssessment { pack, title, scope }));
    wait_until(&mut window, |it| workspace(it).is_some_and(|it| !it.assessments.is_empty()));
    let assessment = *workspace(&window).unwrap().assessments.keys().next().unwrap();
    window.state_mut().push_effect(commit_unchecked(Edit::OpenReview {
        assessment,
        title: "2026 H2".to_owned(),
        secrecy: Secrecy::Open,
        due: None,
        assignments: Vec::new(),
    }));
    wait_until(&mut window, |it| review(it).is_some());
    answer(&mut window, "level4");
    super::show_detail(&mut window, "Before you sign");
    window
}

/// Answers the first question, and waits until the answer is stored.
fn answer(window: &mut Harness<'_, App>, level: &str) {
    let review = review(window).unwrap().id;
    let new_answer = Answer::new(AnswerValue::Option(level.parse().unwrap()));
    let question = "leadership.ownership".parse().unwrap();
    let answers = vec![(question, Some(new_answer.clone()))];
    window.state_mut().push_effect(commit_unchecked(Edit::Answer { review, answers }));
    wait_until(window, |it| {
        let lanes = self::review(it).unwrap().lanes.values();
        lanes
            .flat_map(|it| it.answers.values())
            .any(|it| it.now.answer.as_deref() == Some(&new_answer))
    });
}

#[test]
fn a_signature_stays_valid_for_the_signed_result_after_an_edit() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_answered_review(&folder);
    press_anywhere(&mut window, "Ask somebody to sign");
    press_anywhere(&mut window, "Ask Mara to sign");
    wait_until(&mut window, |it| sign_off(it).is_some());
    let me: MemberId = workspace(&window).unwrap().me.unwrap();
    assert_eq!(sign_off(&window).unwrap().asked.keys().copied().collect::<Vec<_>>(), [me]);
    assert!(shows(&window, "Waiting for 1 signature"));

    press_anywhere(&mut window, "Sign this review");
    let signed_fingerprint = review(&window).unwrap().fingerprint.clone();
    assert!(shows(&window, "Sign this review?"));
    assert!(
        shows_text(&window, "to look at before you sign"),
        "the dialog shows the X-ray's findings"
    );
    type_into(&mut window, "A note with your signature", "all read");
    press(&mut window, "Sign now");
    wait_until(&mut window, |it| sign_off(it).is_some_and(|it| !it.signatures.is_empty()));
    let signature = &sign_off(&window).unwrap().signatures[0];
    assert_eq!(
        (signature.fingerprint.as_str(), signature.note.as_str()),
        (&*signed_fingerprint, "all read")
    );
    assert_eq!(signature.status, SignatureStatus::Holds);
    assert_eq!(sign_off(&window).unwrap().progress(), SignOffProgress::Signed);
    assert!(shows(&window, "Signed by 1 person") && shows(&window, "Signed by Mara"));

    answer(&mut window, "level1");
    wait_until(&mut window, |it| {
        sign_off(it).is_some_and(|it| it.progress() == SignOffProgress::Changed)
    });
    let signature = &sign_off(&window).unwrap().signatures[0];
    assert_eq!(
        (signature.status, &signature.fingerprint),
        (SignatureStatus::Holds, &signed_fingerprint)
    );
    assert_ne!(review(&window).unwrap().fingerprint, signed_fingerprint);
    window.run();
    assert!(shows(&window, "Signed by 1 person · changed since signing: 1 answer"));
}

#[test]
fn a_finding_links_to_the_page_where_it_can_be_resolved() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_answered_review(&folder);
    // Findings are computed in the background and can move the button. It is pressed until the page changes.
    for _ in 0..100 {
        if window.state().state().screen != Screen::Answer {
            press_anywhere(&mut window, "A high level, never tested: L1");
        }
    }
    let state = window.state().state();
    assert_eq!(state.screen, Screen::Answer);
    assert_eq!(state.question.as_ref().unwrap().as_str(), "leadership.ownership");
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
