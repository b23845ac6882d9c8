//! Tests of the page Settings and of the settings file.

use std::{fs, path::Path};

use egui_kittest::{Harness, kittest::Queryable as _};
use muster_core::navigation::screen::Screen;
use muster_sync::node::state::{
    NodeState,
    unfinished::{StepKind, UnfinishedStep},
};
use muster_window::{
    app::App,
    command::{Effect, WindowCommand},
    state::settings::WindowSettings,
    theme::{Appearance, Contrast, Motion},
};

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits, draw_app,
    fake_node::{self, FakeNode},
    go_to, open_sized, press, press_anywhere, press_key, press_shortcut, shows, type_into,
    wait_until,
};

/// Opens a window over `node_state` that keeps its settings in `file`.
fn open_with_settings(node_state: NodeState, file: &Path) -> Harness<'static, App> {
    let app = App::new(Box::new(FakeNode::new(node_state)), Some(file.to_owned()))
        .with_data_dir(file.parent().unwrap().to_owned());
    let mut window = draw_app(app, DEFAULT_SIZE);
    window.run_steps(3);
    window
}

fn read_settings(file: &Path) -> WindowSettings {
    let (settings, problem) = WindowSettings::read(file);
    assert!(problem.is_none());
    settings
}

#[test]
fn settings_are_saved_immediately_and_apply_after_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("window.json");
    let mut window = open_with_settings(fake_node::several_workspaces(), &file);
    press_shortcut(&mut window, egui::Modifiers::COMMAND, egui::Key::Comma);
    assert_eq!(window.state().state().screen, Screen::Settings);
    for name in ["Dark", "High", "Reduced"] {
        press(&mut window, name);
    }
    press(&mut window, "Larger text");
    let settings = read_settings(&file);
    assert_eq!(settings.appearance, Appearance::Dark);
    assert_eq!(settings.contrast, Contrast::High);
    assert_eq!(settings.motion, Motion::Reduced);
    assert_eq!(settings.text_percent, 110);
    drop(window);
    let window = open_with_settings(fake_node::several_workspaces(), &file);
    assert_eq!(window.state().state().settings, settings);
    assert!((window.ctx.zoom_factor() - 1.1).abs() < 0.001);
}

#[test]
fn a_name_is_saved_when_its_field_loses_the_focus() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("window.json");
    let mut window = open_with_settings(fake_node::several_workspaces(), &file);
    go_to(&mut window, Screen::Settings);
    type_into(&mut window, "Your name", "Mara");
    press_key(&mut window, egui::Key::Tab);
    let settings = read_settings(&file);
    assert_eq!(settings.me, "Mara");
}

#[test]
fn all_settings_are_in_view_and_the_data_folder_is_one_click_away() {
    let folder = tempfile::tempdir().unwrap();
    let mut window =
        open_with_settings(fake_node::several_workspaces(), &folder.path().join("window.json"));
    go_to(&mut window, Screen::Settings);
    assert!(window.get_by_label("Proxy").rect().bottom() < DEFAULT_SIZE.y);
    press(&mut window, "About Muster");
    assert!(shows(&window, folder.path().to_str().unwrap()));
}

#[test]
fn with_a_damaged_settings_file_the_window_uses_defaults_and_says_so() {
    for garbage in [&b"\xff\xfe\x00"[..], b"{", b"{\"motion\": 7}"] {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("window.json");
        fs::write(&file, garbage).unwrap();
        let window = open_with_settings(fake_node::several_workspaces(), &file);
        assert_eq!(window.state().state().settings.appearance, Appearance::System);
        let notices = window.query_all_by_label_contains("Muster is using its default settings");
        assert!(notices.count() > 0, "{garbage:?}");
        assert!(shows(&window, "Organisations and sites"), "the organisations are still listed");
    }
}

#[test]
fn the_settings_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(fake_node::several_workspaces(), size);
        go_to(&mut window, Screen::Settings);
        assert_fits(&window);
    }
}

#[test]
fn after_a_crash_the_window_says_that_the_work_is_safe() {
    let app = App::new(Box::new(FakeNode::new(fake_node::several_workspaces())), None)
        .with_crash_notice();
    let window = draw_app(app, DEFAULT_SIZE);
    let notices = window.query_all_by_label_contains("Your work is safe");
    assert!(notices.count() > 0);
}

#[test]
fn a_report_for_support_has_the_log_and_no_name_of_a_workspace() {
    let dir = tempfile::tempdir().unwrap();
    fs::write(dir.path().join("diagnostics.log"), "an earlier failure").unwrap();
    let state = fake_node::several_workspaces();
    let mut window = open_with_settings(state.clone(), &dir.path().join("window.json"));
    muster_window::files::save_into(&window.ctx, dir.path());
    go_to(&mut window, Screen::Settings);
    press_anywhere(&mut window, "Save a support report");
    wait_until(&mut window, |it| {
        it.query_all_by_label_contains("Support report saved").count() > 0
    });
    let report = fs::read_to_string(dir.path().join("muster-support.txt")).unwrap();
    assert!(report.contains("an earlier failure") && report.contains("members="), "{report}");
    assert!(state.workspaces.values().all(|it| !report.contains(&it.workspace.name)), "{report}");
}

#[test]
fn a_setting_that_can_not_be_saved_is_reported() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("window.json");
    let mut window = open_with_settings(fake_node::several_workspaces(), &file);
    fs::create_dir(&file).unwrap();
    window.state_mut().push_effect(Effect::Run(WindowCommand::Dark));
    window.run_steps(3);
    assert!(window.query_all_by_label_contains("Your settings can't be saved").count() > 0);
}

#[test]
fn an_unfinished_step_is_shown_even_outside_its_workspace() {
    let mut state = fake_node::several_workspaces();
    state.unfinished.push(UnfinishedStep {
        workspace: *state.workspaces.keys().next().unwrap(),
        kind: StepKind::DeleteErasedFiles,
        path: "requests".into(),
        cause: "Permission denied".to_owned(),
    });
    let (mut window, _) = open_sized(state, DEFAULT_SIZE);
    go_to(&mut window, Screen::Settings);
    assert!(window.query_all_by_label_contains("Erased content is still on").count() > 0);
}

#[test]
fn a_build_from_the_source_shows_its_own_licence_and_says_what_is_missing() {
    let (mut window, _) = open_sized(NodeState::default(), DEFAULT_SIZE);
    go_to(&mut window, Screen::Settings);
    press_anywhere(&mut window, "About Muster");
    assert!(super::shows_text(&window, "Permission is hereby granted"));
    assert!(shows(&window, "This copy of Muster has no licence list"));
}
