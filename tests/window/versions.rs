//! Data and devices of other versions.

use std::sync::Arc;

use muster_model::{
    control::op::{Role, Secrecy},
    version::{Unreadable, UnreadableScope, Version},
    workspace::{ReviewState, warning::Warning},
};
use muster_view::text::screen::Screen;

use super::{
    fake_node::set_own_role, go_to, open, open_workspace_on, press, shows, shows_text,
    test_review::TestReview,
};

fn review() -> TestReview {
    TestReview::begin(Secrecy::Open, ReviewState::Open).answer_all(4)
}

#[test]
fn an_owner_sees_who_has_to_update_and_upgrades_after_a_warning() {
    let mut it = review();
    it.workspace.compatibility.version = Version::FIRST;
    let mut state = it.node_state();
    let synced = Arc::make_mut(state.workspaces.values_mut().next().unwrap());
    let peer = synced.sync.peers.values_mut().next().unwrap();
    peer.version = Some(Version::FIRST);
    let outdated = format!("older Muster: {}.", synced.workspace.members[&peer.member].name);
    let (mut window, node) = open(state);
    open_workspace_on(&mut window, Screen::Collect);
    assert!(shows_text(&window, &outdated));
    press(&mut window, "Upgrade…");
    let is_written = || node.requested().iter().any(|it| it.contains("edit: Upgrade"));
    assert!(shows_text(&window, "all members need this version") && !is_written());
    press(&mut window, "Go on anyway");
    assert!(is_written(), "{:?}", node.requested());
}

#[test]
fn a_respondent_waits_for_the_upgrade() {
    let mut it = review();
    it.workspace.compatibility.version = Version::FIRST;
    set_own_role(&mut it.workspace, Role::Respondent);
    let (mut window, _node) = open(it.node_state());
    open_workspace_on(&mut window, Screen::Answer);
    assert!(shows_text(&window, "until an owner updates") && !shows(&window, "Upgrade…"));
}

#[test]
fn no_page_takes_a_newer_review_for_one_that_has_not_arrived() {
    for has_pack in [true, false] {
        let mut it = review();
        it.workspace.compatibility.newer_reviews.insert(it.review.id);
        it.workspace.frameworks.retain(|_, _| has_pack);
        let (mut window, _node) = open(it.node_state());
        open_workspace_on(&mut window, Screen::Collect);
        for screen in
            [Screen::Collect, Screen::Discuss, Screen::Result, Screen::Plan, Screen::Answer]
        {
            go_to(&mut window, screen);
            assert!(shows_text(&window, "needs a newer Muster"), "{screen:?}");
            assert!(!shows_text(&window, "arrived"), "{screen:?}");
        }
    }
}

#[test]
fn the_result_names_invalid_entries() {
    let mut it = review();
    let (by, scope) = (Some("Ben".to_owned()), UnreadableScope::Review(it.review.id));
    it.workspace.warnings.push(Warning::Unreadable(Unreadable {
        by,
        scope,
        count: 46,
        is_newer: false,
    }));
    let (mut window, _node) = open(it.node_state());
    open_workspace_on(&mut window, Screen::Result);
    assert!(shows_text(&window, "46 entries by Ben have invalid content"));
}
