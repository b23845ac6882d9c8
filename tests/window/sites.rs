//! Tests of the page Sites: saving the site card of this workspace, and importing cards of others.

use std::fs;

use egui_kittest::Harness;
use muster_model::{control::op::Secrecy, workspace::ReviewState};
use muster_view::text::screen::Screen;
use muster_window::{app::App, files};

use super::{
    SMALL_SIZES, assert_fits, drop_file, fake_node, open, open_sized, open_workspace_on,
    press_anywhere, shows, shows_text, test_review::TestReview, type_into, wait_for, wait_until,
};

/// Returns a review with a result, and the code with which sites seal cards for the user's device.
fn review_with_code() -> (TestReview, String) {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
    let code = fake_node::identity().device_card("Laptop").recipient;
    let me = test_review.workspace.me.unwrap();
    let member = test_review.workspace.members.get_mut(&me).unwrap();
    member.devices[0].recipient.clone_from(&code);
    (test_review, code)
}

#[test]
fn a_saved_card_is_imported_and_an_altered_one_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let (test_review, code) = review_with_code();
    let (mut window, _) = open(test_review.node_state());
    window.state_mut().state_mut().data_dir = Some(folder.path().join("data"));
    files::save_into(&window.ctx, folder.path());
    open_workspace_on(&mut window, Screen::Sites);
    assert!(shows(&window, &code), "other sites need the code");
    type_into(&mut window, "Headquarters code", &code);
    type_into(&mut window, "Name of the site", "Rotterdam");
    press_anywhere(&mut window, "Save card");
    let is_saved = |it: &Harness<'_, App>| shows_text(it, "Send it to headquarters");
    wait_until(&mut window, is_saved);

    let path = folder.path().join("Rotterdam.muster-card");
    let card = fs::read(&path).unwrap();
    let altered = folder.path().join("altered.card");
    let mut bytes = card.clone();
    *bytes.last_mut().unwrap() ^= 1;
    fs::write(&altered, bytes).unwrap();
    drop_file(&mut window, &altered);
    wait_for(&mut window, "Not every card was added");
    let empty_list = "There are no cards yet. Send the code below to the sites.";
    assert!(shows(&window, empty_list));

    drop_file(&mut window, &path);
    wait_for(&mut window, "Five dimensions, three tiers, version 1.1");
    assert!(shows(&window, "Cards added") && !shows(&window, "Not every card was added"));
    press_anywhere(&mut window, "Delete the card of Rotterdam");
    wait_for(&mut window, empty_list);
}

#[test]
fn the_page_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (test_review, _) = review_with_code();
        let (mut window, _) = open_sized(test_review.node_state(), size);
        open_workspace_on(&mut window, Screen::Sites);
        assert_fits(&window);
    }
}
