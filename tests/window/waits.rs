//! Tests of the work in a frame, and of long work that the user can cancel.

use std::{fs, sync::mpsc};

use egui_kittest::{Harness, kittest::Queryable as _};
use muster_base::{
    ids::ReviewId,
    work::{self, Work},
};
use muster_core::navigation::screen::Screen;
use muster_model::{
    content::edit::Edit,
    control::{ReviewState, op::Secrecy},
};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};
use muster_window::{app::App, bridge::requests::Save, files};

use super::{
    drop_file, fake_node,
    guests::with_guest,
    open, open_new_workspace, open_on, press, shows, shows_text,
    test_review::{JONAS, TestReview, framework, level},
    wait_for, wait_until,
};

/// Returns the work of a frame in which nothing has changed.
fn work_of_frame(window: &mut Harness<'_, App>) -> Work {
    wait_until(window, |it| it.state().is_idle(&it.ctx));
    work::measure(|| window.step()).1
}

/// Returns a review with a finding for each question, and a colleague's note.
fn review_with_findings() -> TestReview {
    let mut noted = level(2);
    "It has no owner.".clone_into(&mut noted.note);
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2);
    review.answer(JONAS, "leadership.ownership", noted).check_all()
}

#[test]
fn a_frame_without_a_change_computes_nothing_on_any_page() {
    let decided = review_with_findings().priya_disagrees(5).agree("leadership.ownership", 2);
    let states: [NodeState; 2] = [decided.node_state(), super::plan::test_review().node_state()];
    for node_state in states {
        let (mut window, _) = open_on(Screen::Home, node_state);
        for screen in Screen::ALL {
            super::go_to(&mut window, screen);
            let work = Work { rows_drawn: 0, ..work_of_frame(&mut window) };
            assert_eq!(work, Work::default(), "{screen:?}");
        }
    }
}

#[test]
fn result_draws_only_the_findings_in_view() {
    let (mut window, _) = open_on(Screen::Result, review_with_findings().node_state());
    let rows = work_of_frame(&mut window).rows_drawn;
    assert!((3..15).contains(&rows), "{rows} rows");
}

#[test]
fn home_draws_only_the_organisations_in_view() {
    let client = |n| fake_node::workspace(n, &format!("Client {n:02}"), &["Mara Okafor"]);
    let clients = (1..=60).map(|n| (client(n), NetworkMode::Off));
    let (mut window, _) = open(fake_node::node_state(clients.collect()));
    let rows = work_of_frame(&mut window).rows_drawn;
    assert!((2..20).contains(&rows), "{rows} rows");
    assert!(shows(&window, "Open Client 01") && !shows(&window, "Open Client 40"));
}

#[test]
fn a_file_that_takes_long_to_read_is_named_and_can_be_cancelled() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_new_workspace(folder.path());
    for cancels in [true, false] {
        let (finish, finished) = mpsc::sync_channel(1);
        let path = || Some("answers.xlsx".into());
        let mut task = files::read_with(&window.ctx, path, move |_| Ok(finished.recv().unwrap()));
        wait_until(&mut window, |it| shows_text(it, "Reading answers.xlsx…"));
        if cancels {
            press(&mut window, "Cancel");
            assert!(!shows_text(&window, "Reading"));
        }
        finish.send(7).unwrap();
        wait_until(&mut window, |it| it.state().is_idle(&it.ctx) && !shows_text(it, "Reading"));
        assert_eq!(task.take(), (!cancels).then_some(Ok(7)));
    }
}

#[test]
fn a_change_that_takes_long_to_save_shows_its_share_and_can_be_cancelled() {
    let (mut window, fake_node) = open_on(Screen::Plan, fake_node::several_workspaces());
    window.state_mut().run_case(super::Unchecked(Edit::Submit(ReviewId::from_bytes([3; 16]))));
    window.run();
    let call = fake_node.state_mut().take_call::<Save>().unwrap();
    let writing = call.request.1.count_to(5);
    writing.advance(2).unwrap();
    window.run_steps(2);
    assert!(!shows_text(&window, "Saving…"));
    fake_node.state_mut().elapsed = 1000;
    window.run_steps(3);
    assert!(shows(&window, "Saving… 40%"));
    press(&mut window, "Cancel");
    assert!(writing.advance(1).is_err() && shows(&window, "Cancelling…"));
}

#[test]
fn signing_is_cancelled_in_the_bar_or_in_its_dialog() {
    for is_in_bar in [true, false] {
        let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
        let (mut window, fake_node) = open_on(Screen::Result, review.node_state());
        press(&mut window, "Finish review");
        press(&mut window, "Sign and finish");
        let call = fake_node.state_mut().take_call::<Save>().unwrap();
        fake_node.state_mut().elapsed = 1000;
        window.run_steps(3);
        let mut buttons: Vec<_> = window.get_all_by_label("Cancel").collect();
        buttons.sort_by(|a, b| a.rect().top().total_cmp(&b.rect().top()));
        assert_eq!(buttons.len(), 2);
        buttons[usize::from(is_in_bar)].click();
        window.run_steps(3);
        assert!(call.request.1.is_cancelled() && shows(&window, "Cancelling…"));
    }
}

#[test]
fn only_the_replies_and_answers_in_view_are_drawn() {
    let framework = framework();
    let rows = framework.questions().into_iter().filter(|it| framework.scale_of(it).is_some());
    let rows: Vec<_> = rows.map(|it| format!("{},3\n", it.id)).collect();
    let folder = tempfile::tempdir().unwrap();
    for n in 0..50 {
        let sheet = format!("ID,Level\n{}", rows.concat());
        fs::write(folder.path().join(format!("{n}.csv")), sheet).unwrap();
    }
    let (mut window, _) = open_on(Screen::Collect, with_guest(Secrecy::Blind).node_state());
    drop_file(&mut window, folder.path());
    wait_for(&mut window, "50 replies");
    window.run_steps(3);
    let rows = work_of_frame(&mut window).rows_drawn;
    assert!((5..30).contains(&rows), "{rows} rows");
}
