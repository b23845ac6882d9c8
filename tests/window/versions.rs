//! Data of other versions.

use std::{fs, path::Path};

use egui::{Event, Key, Modifiers};
use egui_kittest::kittest::Queryable as _;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::compatibility::{Unreadable, UnreadableScope},
};
use muster_scoring::framework::Framework;
use muster_window_tests::node_options;

use super::{
    drop_file, go_to, open_on, open_with_node, press, press_key, shows_text,
    test_review::TestReview, type_into, wait_for, wait_until,
};

fn review() -> TestReview {
    TestReview::begin(Secrecy::Open, ReviewState::Open).answer_all(4)
}

#[test]
fn older_data_is_refused_in_one_sentence_and_the_user_starts_afresh() {
    let old = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden/0.2.0");
    let original = fs::read_dir(old.join("data/workspaces")).unwrap().next().unwrap().unwrap();
    let data_dir = tempfile::tempdir().unwrap();
    let copy = data_dir.path().join("workspaces").join(original.file_name());
    let files = ["key", "log.sqlite"]
        .map(|it| (copy.join(it), fs::read(original.path().join(it)).unwrap()));
    fs::create_dir_all(&copy).unwrap();
    for (path, bytes) in &files {
        fs::write(path, bytes).unwrap();
    }
    let refusal = |what: &str| format!("{what} is from an older version of Muster");
    let start = || {
        let mut window = open_with_node(node_options(data_dir.path()));
        wait_until(&mut window, |it| shows_text(it, &refusal("An organisation on this device")));
        window
    };

    for (file, what) in [
        ("ben.muster-bundle", "This file"),
        ("dora.muster-request", "This file"),
        ("dora.muster-ticket", "This invitation"),
    ] {
        let mut window = start();
        drop_file(&mut window, &old.join(file));
        wait_until(&mut window, |it| shows_text(it, &refusal(what)));
    }

    let mut window = start();
    muster_window::files::ask_in_window(&window.ctx);
    press(&mut window, "Use the recovery code");
    window.get_by_label("Choose a backup or shared folder").click();
    wait_for(&mut window, "Folder path");
    window.key_press_modifiers(Modifiers::COMMAND, Key::A);
    window.event(Event::Text(old.join("backup").display().to_string()));
    window.run_steps(2);
    press_key(&mut window, Key::Enter);
    wait_until(&mut window, |it| !shows_text(it, "Folder path") && shows_text(it, "0.2.0"));
    let code = fs::read_to_string(old.join("recovery-code.txt")).unwrap();
    type_into(&mut window, "Recovery code", code.lines().find(|it| !it.starts_with('#')).unwrap());
    type_into(&mut window, "Your own name", "Ana");
    window.get_by_label("Use the code").click();
    wait_until(&mut window, |it| shows_text(it, &refusal("This folder")));
    drop(window);

    let mut window = start();
    window.get_by_label("Find out: 16 questions, about 20 minutes").click();
    wait_until(&mut window, |it| it.state().state().screen == Screen::Answer);
    go_to(&mut window, Screen::Home);
    assert!(!shows_text(&window, "can't be opened"));
    drop(window);
    assert_eq!(fs::read_dir(&copy).unwrap().count(), files.len());
    assert!(files.iter().all(|(path, bytes)| fs::read(path).unwrap() == *bytes));
}

#[test]
fn no_page_takes_a_newer_review_for_one_that_has_not_arrived() {
    for has_pack in [true, false] {
        let mut it = review();
        it.workspace.compatibility.newer_reviews.insert(it.review.id);
        it.workspace.frameworks.retain(|_, _| has_pack);
        let (mut window, _node) = open_on(Screen::Collect, it.node_state());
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
fn only_the_unknown_entries_of_a_facilitator_are_mentioned() {
    for is_facilitator in [false, true] {
        let mut it = review();
        let scope = UnreadableScope::Review(it.review.id);
        it.workspace.compatibility.unreadable.push(Unreadable {
            by: "Ben".to_owned(),
            is_facilitator,
            scope,
            count: 46,
        });
        let (window, _node) = open_on(Screen::Result, it.node_state());
        assert_eq!(
            shows_text(&window, "Update Muster to sign this review, because Ben"),
            is_facilitator
        );
    }
}

#[test]
fn the_next_review_takes_the_new_edition_unless_the_framework_is_the_teams_own() {
    let earlier = include_str!("../golden/five-dimensions-1.1.yaml");
    let own = earlier.replace("Is it clear to everyone", "Is it known to everyone");
    for (pack, moves_on) in [(earlier, true), (own.as_str(), false)] {
        let framework = Framework::parse(pack.as_bytes(), "pack.yaml").unwrap();
        let last = TestReview::begin_with(framework.into(), Secrecy::Blind, ReviewState::Closed);
        let (mut window, node) = open_on(Screen::NewReview, last.answer_all(3).node_state());
        assert_eq!(shows_text(&window, "one serious weakness can hold the tier back"), moves_on);
        press(&mut window, "Start review");
        assert_eq!(node.requested()[0].contains("Migrate"), moves_on);
    }
}
