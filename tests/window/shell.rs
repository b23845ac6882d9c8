//! Tests of everything around the pages: keys, palette, help, sidebar, status line, messages, and
//! an idle window.

use egui::{Modifiers, accesskit::Role};
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::ids::ReviewId;
use muster_core::{
    navigation::{guide::Guide, screen::Screen},
    text::i18n::Locale,
};
use muster_model::{
    content::edit::Edit,
    control::{ReviewState, op::Secrecy},
    rights::refusal::Refusal,
};
use muster_sync::{
    format::address::NetworkMode,
    node::{command::CommandError, state::NodeEvent},
};
use muster_window::{
    app::App,
    bridge::requests::Save,
    command::{Effect, WindowCommand},
    state::{Overlay, toasts::ToastKind},
    task::window_advice,
    theme::Appearance,
};

use super::{
    fake_node::{self, NO_REQUESTS},
    go_to, open, open_on, open_sized, open_workspace, open_workspace_on, press, press_key,
    press_shortcut, shows, shows_text,
    test_review::TestReview,
};

#[test]
fn the_status_line_names_peers_and_unsent_changes() {
    let (mut window, _) = open(fake_node::several_workspaces());
    open_workspace(&mut window, 1);
    super::press_anywhere(&mut window, " of 6 devices");
    assert!(shows(&window, "2 changes will be sent later"));
}

#[test]
fn alt_with_a_digit_opens_a_page() {
    let (mut window, _) = open(fake_node::several_workspaces());
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    for (key, screen) in [
        (egui::Key::Num5, Screen::Answer),
        (egui::Key::Num2, Screen::Discuss),
        (egui::Key::Num9, Screen::Home),
    ] {
        press_shortcut(&mut window, Modifiers::ALT, key);
        assert_eq!(window.state().state().screen, screen);
    }
}

#[test]
fn the_palette_finds_a_command_by_a_few_letters() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::COMMAND, egui::Key::K);
    assert_eq!(window.state().state().overlay, Overlay::Palette);
    window.get_by_label("Search").type_text("dark");
    window.run();
    press_key(&mut window, egui::Key::Enter);
    let state = window.state().state();
    assert_eq!(state.settings.appearance, Appearance::Dark);
    assert_eq!(state.overlay, Overlay::None);
}

#[test]
fn the_palette_says_why_a_command_is_not_possible() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::COMMAND, egui::Key::K);
    assert!(shows(&window, "Go to my answers: Open an organisation first"));
    press_key(&mut window, egui::Key::Escape);
    assert_eq!(window.state().state().overlay, Overlay::None);
}

#[test]
fn the_help_links_to_guides_and_back() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::SHIFT, egui::Key::Questionmark);
    press(&mut window, "Run a review");
    assert!(shows(&window, "For anyone who prepares a review and leads the discussion."));
    assert!(!shows(&window, "Home: help and shortcuts"));
    press(&mut window, "Back to shortcuts");
    assert!(shows(&window, "Home: help and shortcuts"));
    press(&mut window, "Answer your questions");
    press(&mut window, "Close");
    assert_eq!(window.state().state().overlay, Overlay::None);
}

#[test]
fn every_guide_shows_its_picture() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::SHIFT, egui::Key::Questionmark);
    for guide in Guide::ALL.into_iter().filter(|it| it.body(Locale::English).picture.is_some()) {
        press(&mut window, guide.title(Locale::English));
        let picture =
            window.get_by_role_and_label(Role::Image, guide.body(Locale::English).caption);
        assert!(picture.rect().width() > 500.0, "{guide:?}");
        press(&mut window, "Back to shortcuts");
    }
}

#[test]
fn the_question_mark_key_lists_all_keys() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::SHIFT, egui::Key::Questionmark);
    assert!(shows(&window, "Home: help and shortcuts"));
    assert!(shows(&window, "Ctrl+K"));
    press(&mut window, "Close");
    assert_eq!(window.state().state().overlay, Overlay::None);
    assert!(!shows(&window, "Ctrl+K"));
}

#[test]
fn text_grows_and_shrinks_with_the_keyboard() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::COMMAND, egui::Key::Plus);
    assert_eq!(window.state().state().settings.text_percent, 110);
    assert!((window.ctx.zoom_factor() - 1.1).abs() < 0.001);
    press_shortcut(&mut window, Modifiers::COMMAND, egui::Key::Num0);
    assert_eq!(window.state().state().settings.text_percent, 100);
}

#[test]
fn identical_refusals_show_one_message_which_stays_until_closed() {
    let (mut window, fake_node) = open_on(Screen::Plan, fake_node::several_workspaces());
    for _ in 0..2 {
        let refused = Err(window_advice(&CommandError::Refused(Refusal::ReviewClosed)));
        window.state_mut().run_case(super::Unchecked(Edit::Submit(ReviewId::from_bytes([3; 16]))));
        window.run();
        fake_node.reply::<Save>(refused);
    }
    window.run_steps(2);
    window.run();
    assert!(shows(&window, "The review is finished"));
    assert_eq!(window.state().state().toasts.all().count(), 1);
    press(&mut window, "Close: The review is finished");
    assert!(!shows(&window, "The review is finished"));
}

#[test]
fn a_join_request_shows_a_message_and_routine_sync_does_not() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    let workspace = fake_node::workspace_id(1);
    let from = muster_base::ids::DeviceId::from_bytes([1; 32]);
    fake_node.state_mut().events.extend([
        NodeEvent::Received { workspace, from, envelopes: 3 },
        NodeEvent::Peer { workspace, device: from, online: true },
    ]);
    window.step();
    assert_eq!(window.state().state().toasts.all().count(), 0);
    let device = from;
    let name = "Tom".to_owned();
    let join_request = NodeEvent::JoinRequested { workspace, device, name, admitted: false };
    fake_node.state_mut().events.push(join_request);
    window.step();
    window.step();
    assert!(shows(&window, "Tom asks to join"));
}

#[test]
fn if_the_node_fails_the_window_stays_open_read_only() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    open_workspace(&mut window, 1);
    fake_node.state_mut().broken = true;
    window.run_steps(2);
    let safe = window.query_all_by_label_contains("Your work is safe up to the last “Saved here”");
    assert!(safe.count() > 0);
    let banner = "Open read-only: the part of Muster that saves has stopped";
    assert!(shows(&window, banner));
    press(&mut window, "My answers");
    assert_eq!(window.state().state().screen, Screen::Answer, "what is here can be read");
}

#[test]
fn a_message_is_an_alert_for_screen_readers() {
    let (mut window, _) = open(fake_node::several_workspaces());
    window.state_mut().state_mut().toasts.show(
        ToastKind::Warning,
        "The clock is wrong",
        "Set it",
        0.0,
    );
    window.step();
    window.step();
    let alert = Role::Alert;
    window.get_by_role_and_label(alert, "The clock is wrong Set it");
}

#[test]
fn an_idle_window_requests_no_frames() {
    let (mut window, _) = open(fake_node::several_workspaces());
    for screen in [Screen::Home, Screen::Collect] {
        open_workspace_on(&mut window, screen);
        window.step();
        let repaint_delay = window.output().viewport_output[&egui::ViewportId::ROOT].repaint_delay;
        let causes = window.ctx.repaint_causes();
        assert!(
            repaint_delay >= std::time::Duration::from_secs(30),
            "{repaint_delay:?}: {causes:?}"
        );
    }
}

#[test]
fn icons_of_a_narrow_sidebar_keep_their_accessible_names() {
    let (mut window, _) = open_sized(fake_node::several_workspaces(), egui::vec2(700.0, 600.0));
    open_workspace(&mut window, 1);
    press(&mut window, "My answers");
    assert_eq!(window.state().state().screen, Screen::Answer);
}

#[test]
fn without_a_workspace_no_command_sends_a_request() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    for command in WindowCommand::all().into_iter().filter(|it| *it != WindowCommand::Quit) {
        window.state_mut().push_effect(Effect::Run(command));
        window.run_steps(2);
    }
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn every_page_can_be_drawn_in_a_small_window_with_large_text() {
    let test_review =
        TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3).priya_disagrees(4);
    let (mut window, _) = open_sized(test_review.node_state(), egui::vec2(640.0, 480.0));
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    for percent in [100, 200] {
        window.state_mut().state_mut().settings.text_percent = percent;
        for screen in Screen::ALL {
            window.state_mut().state_mut().go(screen);
            window.run_steps(3);
            assert_eq!(window.state().state().screen, screen);
        }
    }
}

#[test]
fn the_sidebar_follows_role_and_stage() {
    use muster_model::control::op::Role::{Facilitator, Observer, Respondent};
    let tabs = |role, state| {
        let mut test_review = TestReview::begin(Secrecy::Blind, state);
        let me = test_review.workspace.me.unwrap();
        test_review.workspace.members.get_mut(&me).unwrap().role = role;
        let (mut window, _) = open(test_review.node_state());
        open_workspace(&mut window, 1);
        assert!(shows(&window, "Organisation menu"));
        let labels =
            window.query_all_by_role(Role::Tab).filter_map(|it| it.accesskit_node().label());
        (window.state().state().screen, labels.collect::<Vec<_>>().join(", "))
    };
    let all = "Home, Collect, Discuss, Result, Plan, My answers".to_owned();
    assert_eq!(tabs(Facilitator, ReviewState::Open), (Screen::Collect, all.clone()));
    assert_eq!(tabs(Facilitator, ReviewState::Closed), (Screen::Result, all));
    assert_eq!(tabs(Respondent, ReviewState::Open), (Screen::Answer, String::new()));
    assert_eq!(
        tabs(Respondent, ReviewState::Revealed),
        (Screen::Answer, "Home, My answers, Discuss, Result, Plan".to_owned()),
        "their answers can still count"
    );
    assert_eq!(tabs(Observer, ReviewState::Revealed).0, Screen::Result);
    assert_eq!(
        tabs(Respondent, ReviewState::Closed),
        (Screen::Result, "Home, My answers, Result, Plan".to_owned())
    );
}

#[test]
fn the_menu_of_the_workspace_leads_to_other_workspaces_and_pages() {
    let node_state = fake_node::several_workspaces();
    let other = node_state.workspaces[&fake_node::workspace_id(2)].workspace.name.clone();
    let (mut window, _) = open(node_state);
    open_workspace(&mut window, 1);
    press(&mut window, "Organisation menu");
    press(&mut window, "Sync and backup");
    assert!(shows(&window, "Also through a shared folder"));
    press_key(&mut window, egui::Key::Escape);
    press(&mut window, "Organisation menu");
    press(&mut window, &other);
    assert_eq!(window.state().state().workspace, Some(fake_node::workspace_id(2)));
}

#[test]
fn keys_scroll_a_page() {
    let (mut window, _) = open_sized(fake_node::several_workspaces(), egui::vec2(900.0, 500.0));
    window.state_mut().state_mut().settings.motion = muster_window::theme::Motion::Reduced;
    open_workspace_on(&mut window, Screen::Settings);
    let top =
        |it: &Harness<'_, App>| it.get_by_role_and_label(Role::Heading, "Settings").rect().top();
    let start = top(&window);
    for key in [egui::Key::PageDown, egui::Key::ArrowDown, egui::Key::Space, egui::Key::End] {
        press_key(&mut window, key);
        assert!(top(&window) < start - 20.0, "{key:?}");
        press_key(&mut window, egui::Key::Home);
        assert!((top(&window) - start).abs() < 1.0, "{key:?}");
    }
}

#[test]
fn the_palette_does_not_move_during_typing() {
    let (mut window, _) = open(fake_node::several_workspaces());
    press_shortcut(&mut window, Modifiers::COMMAND, egui::Key::K);
    let before = window.get_by_label("Search").rect();
    for letters in ["da", "rk", " xyz"] {
        window.get_by_label("Search").type_text(letters);
        window.run();
        assert_eq!(window.get_by_label("Search").rect(), before, "{letters}");
    }
}

#[test]
fn a_page_opens_at_its_top_in_each_workspace() {
    let (mut window, _) = open_sized(fake_node::several_workspaces(), egui::vec2(900.0, 500.0));
    let top =
        |it: &Harness<'_, App>| it.get_by_role_and_label(Role::Heading, "Settings").rect().top();
    let open_long_page = |window: &mut Harness<'static, App>, n: u8| {
        window.state_mut().state_mut().open(fake_node::workspace_id(n));
        go_to(window, Screen::Settings);
    };
    open_long_page(&mut window, 1);
    let before = top(&window);
    window.hover_at(egui::pos2(500.0, 300.0));
    window.event(egui::Event::MouseWheel {
        unit: egui::MouseWheelUnit::Point,
        delta: egui::vec2(0.0, -300.0),
        phase: egui::TouchPhase::Move,
        source: egui::MouseWheelSource::Wheel,
        modifiers: Modifiers::NONE,
    });
    window.run();
    assert!(top(&window) < before, "it is scrolled");
    open_long_page(&mut window, 2);
    assert!((top(&window) - before).abs() < 40.0);
}

#[test]
fn only_the_most_urgent_banner_is_shown() {
    let removed = super::collect_rows::node_state(
        super::collect_rows::workspace(),
        NetworkMode::Lan,
        |sync| {
            sync.peers.values_mut().next().unwrap().last_disconnect =
                Some(muster_sync::transport::engine::wire::DisconnectReason::Removed);
        },
    );
    let (mut window, _) = open_on(Screen::Collect, removed);
    assert!(shows_text(&window, "this device was removed"));
    window.state_mut().state_mut().read_only = Some("the disk is full".to_owned());
    window.run();
    assert!(
        shows_text(&window, "Open read-only") && !shows_text(&window, "this device was removed")
    );
}
