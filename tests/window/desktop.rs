//! Tests of the desktop's habits: the menu of a text field, the size of the window, and dropping
//! several files.

use std::{collections::BTreeSet, fs, path::PathBuf};

use egui::{Event, Key, ViewportCommand, ViewportId, accesskit::Role};
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_window::app::App;
use muster_window_tests::{drop_files, node_options};

use super::{
    fake_node, go_to, open, open_with_node, press, press_key, shows, shows_text, wait_for,
    wait_until,
};

/// Opens Join, whose one field has `text` and the focus.
fn open_field(text: &str) -> Harness<'static, App> {
    let (mut window, _) = open(fake_node::node_state(Vec::new()));
    go_to(&mut window, Screen::Join);
    field(&window).focus();
    window.run();
    field(&window).type_text(text);
    window.run();
    window
}

fn field<'w>(window: &'w Harness<'_, App>) -> egui_kittest::Node<'w> {
    window.get_by_role(Role::MultilineTextInput)
}

fn open_menu(window: &mut Harness<'_, App>) {
    field(window).click_secondary();
    window.run();
}

/// Clicks `entry`, and answers the window's request with `event`, as the desktop does.
fn choose(window: &mut Harness<'_, App>, entry: &str, request: &ViewportCommand, event: Event) {
    let pos = window.get_by_label(entry).rect().center();
    let button = egui::PointerButton::Primary;
    let modifiers = egui::Modifiers::NONE;
    let click =
        [true, false].map(|pressed| Event::PointerButton { pos, button, pressed, modifiers });
    for step in std::iter::once(Event::PointerMoved(pos)).chain(click) {
        window.event(step);
        window.step();
    }
    assert!(window.output().viewport_output[&ViewportId::ROOT].commands.contains(request));
    window.event(event);
    window.run();
}

#[test]
fn the_menu_of_a_field_selects_cuts_and_pastes_without_taking_the_focus() {
    let mut window = open_field("Hello");
    open_menu(&mut window);
    assert!(window.get_by_label("Cut").accesskit_node().is_disabled(), "nothing is selected");
    press(&mut window, "Select all");
    // The right click keeps the selection.
    open_menu(&mut window);
    choose(&mut window, "Cut", &ViewportCommand::RequestCut, Event::Cut);
    assert_eq!(field(&window).value().as_deref(), Some(""));
    open_menu(&mut window);
    choose(&mut window, "Paste", &ViewportCommand::RequestPaste, Event::Paste("Bye".to_owned()));
    assert_eq!(field(&window).value().as_deref(), Some("Bye"));
    open_menu(&mut window);
    press_key(&mut window, Key::Escape);
    assert!(!shows(&window, "Select all") && window.ctx.text_edit_focused());
}

#[test]
fn a_maximised_window_keeps_the_size_to_which_it_returns() {
    let (mut window, _) = open(fake_node::node_state(Vec::new()));
    let mut resize = |width: f32, maximized| {
        window.set_size(egui::vec2(width, 700.0));
        window.input_mut().viewports.entry(ViewportId::ROOT).or_default().maximized = maximized;
        window.run();
        let ctx = window.ctx.clone();
        window.state_mut().remember_size(&ctx);
        let settings = &window.state().state().settings;
        (settings.size, settings.is_maximised)
    };
    assert_eq!(resize(900.0, Some(false)), (Some((900.0, 700.0)), false));
    assert_eq!(resize(1900.0, Some(true)), (Some((900.0, 700.0)), true));
    assert_eq!(resize(1000.0, Some(false)), (Some((1000.0, 700.0)), false));
}

/// Names and contents of files. Wherever one is shown or refused, the window names it.
const MIX: [(&str, &str); 7] = [
    ("first.csv", "Ref,Score,Owner\nS1,2,IT\nS2,3,HR\nS3,1,IT\n"),
    ("photo.png", "\u{1}\u{2}"),
    ("reply.eml", "From: ida@example.com\nSubject: Re: Review\n\nS1: 3\n"),
    ("second.csv", "Ref,Score,Owner\nL1,2,IT\nL2,3,HR\nL3,1,IT\n"),
    ("notes.docx", "none"),
    ("damaged.muster-bundle", "MUSTERBUNDLE1"),
    ("damaged-too.muster-bundle", "MUSTERBUNDLE1"),
];

#[test]
fn each_file_of_a_mix_gets_its_turn_on_every_page() {
    for screen in [Screen::Collect, Screen::Result, Screen::Plan, Screen::Settings, Screen::Answer]
    {
        let folder = tempfile::tempdir().unwrap();
        let write = |(name, content): (&str, &str)| {
            let path = folder.path().join(name);
            fs::write(&path, content).unwrap();
            path
        };
        let paths: Vec<PathBuf> = MIX.map(write).into();
        let data_dir = folder.path().join("data");
        let mut window = open_with_node(node_options(&data_dir));
        press(&mut window, muster_core::text::i18n::tr!("welcome-start"));
        wait_until(&mut window, |it| shows_text(it, "Ad hoc"));
        window.get_all_by_label_contains("Ad hoc").next().unwrap().click_accesskit();
        wait_until(&mut window, |it| it.state().state().saving == 0);
        go_to(&mut window, screen);
        drop_files(&mut window, &paths);
        for _ in 0..2 {
            wait_for(&mut window, "Close");
            press(&mut window, "Close");
        }
        let mut unseen: BTreeSet<&str> = MIX[..5].iter().map(|(name, _)| *name).collect();
        for _ in 0..3000 {
            window.step();
            let toasts = format!("{:?}", window.state().state().toasts);
            let review = format!(
                "{:?}",
                window
                    .state()
                    .node_state()
                    .workspaces
                    .values()
                    .next()
                    .unwrap()
                    .workspace
                    .current_review()
                    .unwrap()
                    .lanes
            );
            unseen.retain(|it| {
                !shows_text(&window, it) && !toasts.contains(it) && !review.contains(it)
            });
            if unseen.is_empty() {
                break;
            }
            if shows(&window, "What is in this table?")
                && !shows_text(&window, "Reading the table…")
            {
                window.get_by_label("Cancel").click_accesskit();
                window.run_steps(2);
            }
            std::thread::park_timeout(super::POLL_INTERVAL);
        }
        assert!(unseen.is_empty(), "{screen:?}: {unseen:?} {:?}", window.state().state().toasts);
    }
}
