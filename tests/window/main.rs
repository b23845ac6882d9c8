//! Tests of the window without a display. They find widgets by their accessible names, as a screen reader does.
//!
//! In the tests, `window` is an `egui_kittest` harness: `window.state()` is the [`App`], and `window.state().state()`
//! its `WindowState`. Most tests run over a [`FakeNode`] and check the requests that it received.

// Clippy allows `unwrap` in helper functions only in a module for tests.
#![cfg(test)]

mod agree;
mod amendments;
mod answer;
mod assign;
mod attached_files;
mod bundles;
mod closing;
mod compare;
mod conflicts;
mod corrections;
mod exercise;
mod fake_node;
mod finding;
mod frameworks;
mod gallery;
mod guests;
mod history;
mod home;
mod interrupted;
mod invite;
mod join;
mod join_file;
mod journeys;
mod keyboard;
mod languages;
mod member_changes;
mod network;
mod new_review;
mod overview;
mod people;
mod plan;
mod report;
mod results;
mod review_cycle;
mod rights;
mod room;
mod settings;
mod shell;
mod sign_off;
mod sites;
mod slow_display;
mod sorting;
mod targets;
mod test_review;
mod two_devices;
mod typed_answers;
mod typing;
mod welcome;
mod workspace_switch;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, LazyLock},
    thread,
    time::Duration,
};

use egui::{
    Color32, FontData, FontDefinitions, FontId, Key, Modifiers, Vec2,
    accesskit::Role,
    epaint::text::{Fonts, TextOptions},
    vec2,
};
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_model::{edit::Edit, intent::EditPlan};
use muster_sync::node::{self, command::NodeOptions, state::NodeState};
use muster_view::text::{
    advice::{Advice, english_refusal},
    screen::Screen,
};
use muster_window::{
    app::App,
    bridge::{NodeBridge, NodeThread, Request},
    command::Effect,
    theme,
};

use fake_node::FakeNode;

/// Size of the window in most tests.
const DEFAULT_SIZE: Vec2 = vec2(1280.0, 800.0);
/// Smallest supported window sizes: a small laptop, and the same with text at 150 %.
const SMALL_SIZES: [Vec2; 2] = [vec2(900.0, 700.0), vec2(600.0, 466.0)];

/// The window's fonts without the shapes of their glyphs. A text has the same size in them, and egui saves the time to
/// rasterise pixels that no test looks at.
static FONTS_WITHOUT_OUTLINES: LazyLock<FontDefinitions> = LazyLock::new(|| {
    let mut fonts = theme::fonts();
    for font in fonts.font_data.values_mut() {
        let mut bytes = font.bytes().to_vec();
        // A TrueType file begins with the list of its tables. The table `glyf` holds the outlines and is renamed.
        let name = bytes.windows(4).position(|it| it == b"glyf").unwrap();
        bytes[name + 3] = b'_';
        *font = Arc::new(FontData::from_owned(bytes).tweak(font.tweak.clone()));
    }
    fonts
});

#[test]
fn a_text_has_the_same_layout_without_outlines() {
    let lay_out = |fonts: FontDefinitions| {
        let mut fonts = Fonts::new(TextOptions::default(), fonts);
        let text = "Prüfung “AVAIL” fi — 2,6 % ✔ → office. ".repeat(3);
        let font_ids = [FontId::proportional(14.0), theme::strong_font(22.0)];
        font_ids.map(|font| {
            let galley =
                fonts.with_pixels_per_point(1.0).layout(text.clone(), font, Color32::BLACK, 200.0);
            galley.rows.iter().map(|it| (it.text(), it.rect())).collect::<Vec<_>>()
        })
    };
    assert_eq!(lay_out(FONTS_WITHOUT_OUTLINES.clone()), lay_out(theme::fonts()));
}

/// Opens the window over a fake node with `node_state`.
fn open(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_sized(node_state, DEFAULT_SIZE)
}

fn open_sized(node_state: NodeState, size: Vec2) -> (Harness<'static, App>, FakeNode) {
    let fake_node = FakeNode::new(node_state);
    let window = open_with_bridge_sized(Box::new(fake_node.clone()), size);
    (window, fake_node)
}

/// Opens the window over any bridge.
fn open_with_bridge(bridge: Box<dyn NodeBridge>) -> Harness<'static, App> {
    open_with_bridge_sized(bridge, DEFAULT_SIZE)
}

/// Opens the window over a real node, which wakes it.
fn open_with_node(options: NodeOptions) -> Harness<'static, App> {
    let this_thread = thread::current();
    let mut window = open_with_bridge(Box::new(
        NodeThread::start(options, move || this_thread.unpark()).unwrap(),
    ));
    wait_until(&mut window, |it| it.state().node_state().loading_count == 0);
    window
}

/// Opens the window over a real node in `data_dir`, in a new workspace of Mara's.
fn open_new_workspace(data_dir: &Path) -> Harness<'static, App> {
    let options = NodeOptions {
        data_dir: data_dir.to_owned(),
        mode: None,
        network: false,
        describe_refusal: english_refusal,
    };
    two_devices::block_on(async {
        let node = node::start_node(options.clone()).await.unwrap();
        let [name, me, device] = ["Northwind", "Mara", "Laptop"].map(str::to_owned);
        node.create_workspace(name, me, device).await.unwrap();
        node.stop().await;
    });
    open_with_node(options)
}

fn open_with_bridge_sized(bridge: Box<dyn NodeBridge>, size: Vec2) -> Harness<'static, App> {
    let mut window = draw_app(App::new(bridge, None), size);
    window.run();
    window
}

/// Returns a window that has drawn `app` once.
fn draw_app(app: App, size: Vec2) -> Harness<'static, App> {
    Harness::builder()
        .with_size(size)
        // A node on its own threads may wake the window several times. A window that never settles still fails.
        .with_max_steps(16)
        .with_context_setup(|ctx| {
            theme::install(ctx);
            ctx.set_fonts(FONTS_WITHOUT_OUTLINES.clone());
        })
        .build_ui_state(
            |ui, app: &mut App| {
                app.logic(ui.ctx());
                app.ui(ui);
            },
            app,
        )
}

/// Shows `screen`.
fn go_to(window: &mut Harness<'_, App>, screen: Screen) {
    window.state_mut().state_mut().go(screen);
    window.run();
}

/// Opens workspace number `number` of the fake node.
fn open_workspace(window: &mut Harness<'_, App>, number: u8) {
    window.state_mut().state_mut().open(fake_node::workspace_id(number));
    window.run();
}

/// Opens the first workspace of the fake node on `screen`.
fn open_workspace_on(window: &mut Harness<'_, App>, screen: Screen) {
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    go_to(window, screen);
}

/// Returns whether the page has a widget called `name`.
fn shows(harness: &Harness<'_, App>, name: &str) -> bool {
    harness.query_all_by_label(name).next().is_some()
}

/// Returns whether the page has a widget whose name contains `text`.
fn shows_text(harness: &Harness<'_, App>, text: &str) -> bool {
    harness.query_all_by_label_contains(text).next().is_some()
}

/// Returns the effect that writes `edit` without an intent, to set the scene of a test.
fn commit_unchecked(edit: Edit) -> Effect {
    Effect::Commit(EditPlan::unchecked(vec![edit]))
}

/// Clicks the widget called `name` and runs the window until it settles.
fn press(harness: &mut Harness<'_, App>, name: &str) {
    harness.get_by_label(name).click();
    harness.run();
}

/// Presses the widget whose name contains `name`, also if it is scrolled out of sight.
fn press_anywhere(harness: &mut Harness<'_, App>, name: &str) {
    harness.get_by_label_contains(name).click_accesskit();
    harness.run();
}

/// Presses `key` and runs the window until it settles.
fn press_key(harness: &mut Harness<'_, App>, key: Key) {
    harness.key_press(key);
    harness.run();
}

/// Presses `key` while `modifiers` are held, and runs the window until it settles.
fn press_shortcut(harness: &mut Harness<'_, App>, modifiers: Modifiers, key: Key) {
    harness.key_press_modifiers(modifiers, key);
    harness.run();
}

/// Types `text` into the field called `name`.
fn type_into(harness: &mut Harness<'_, App>, name: &str, text: &str) {
    let is_field = |role: Role| {
        matches!(role, Role::TextInput | Role::MultilineTextInput | Role::PasswordInput)
    };
    let field = || By::new().label(name).predicate(move |it| is_field(it.role()));
    harness.get(field()).focus();
    harness.run();
    harness.get(field()).type_text(text);
    harness.run();
}

/// Answers a request of the window, and runs the window until it settles.
fn reply<R: Request>(
    window: &mut Harness<'_, App>,
    fake_node: &FakeNode,
    reply: Result<R::Reply, Advice>,
) {
    fake_node.reply::<R>(reply);
    // A real node wakes the window.
    window.ctx.request_repaint();
    window.run();
}

/// Pause between two polls. A node ends the pause early when it has news; other background threads don't.
const POLL_INTERVAL: Duration = Duration::from_millis(5);
/// Number of polls before a wait fails: two minutes.
const MAX_POLLS: usize = 24_000;

/// Runs the window until `condition` is true. Returns `false` after two minutes.
fn happens(window: &mut Harness<'_, App>, condition: impl Fn(&Harness<'_, App>) -> bool) -> bool {
    for _ in 0..MAX_POLLS {
        window.run_steps(1);
        if condition(window) {
            window.run_steps(2);
            return true;
        }
        thread::park_timeout(POLL_INTERVAL);
    }
    false
}

/// Runs the window until `condition` is true.
fn wait_until(window: &mut Harness<'_, App>, condition: impl Fn(&Harness<'_, App>) -> bool) {
    let happened = happens(window, condition);
    assert!(happened, "the condition never came true: {:?}", window.state().state().toasts);
}

/// Runs the window until it shows `name`.
fn wait_for(harness: &mut Harness<'_, App>, name: &str) {
    assert!(happens(harness, |it| shows(it, name)), "{name} is never shown");
    harness.run();
}

/// A file that was dropped on the window.
#[derive(Debug)]
struct Dropped(PathBuf);

impl egui::DroppedFile for Dropped {
    fn path(&self) -> &Path {
        &self.0
    }

    fn bytes(&self) -> Result<Vec<u8>, String> {
        std::fs::read(&self.0).map_err(|err| err.to_string())
    }
}

/// Drops the file or folder at `path` on the window.
fn drop_file(harness: &mut Harness<'_, App>, path: &Path) {
    let dropped = Arc::new(Dropped(path.to_owned()));
    harness.input_mut().dropped_files.push(dropped);
    harness.run_steps(1);
    harness.input_mut().dropped_files.clear();
    harness.run_steps(1);
}

/// Presses Tab until the widget called `name` has the focus.
fn tab_to(harness: &mut Harness<'_, App>, name: &str) {
    // No page has more than 120 widgets.
    for _ in 0..120 {
        let has_focus = harness.query_all_by_label(name).any(|it| it.accesskit_node().is_focused());
        if has_focus {
            return;
        }
        press_key(harness, Key::Tab);
    }
    panic!("Tab does not lead to {name}");
}

/// Panics if a button or field extends beyond the left or right edge of the window.
fn assert_fits(harness: &Harness<'_, App>) {
    let width = harness.ctx.content_rect().width();
    let is_operable = |role: Role| {
        matches!(
            role,
            Role::Button
                | Role::CheckBox
                | Role::RadioButton
                | Role::TextInput
                | Role::MultilineTextInput
        )
    };
    for node in harness.query_all(By::new().predicate(move |it| is_operable(it.role()))) {
        let rect = node.rect();
        let name = node.accesskit_node().label();
        assert!(rect.left() >= 0.0 && rect.right() <= width, "{name:?} is cut off: {rect:?}");
    }
}
