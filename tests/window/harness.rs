//! Helpers that drive the window without a display. They find widgets by their accessible names, as
//! a screen reader does. The tests of the window and the acceptance tests share them.

#![expect(clippy::missing_panics_doc, reason = "a helper fails its test by panicking")]

mod contact_sheet;
mod dialog_rules;
mod picture;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, LazyLock},
    thread,
    time::Duration,
};

use egui::{FontData, FontDefinitions, Key, Modifiers, Vec2, accesskit::Role, vec2};
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_core::{navigation::screen::Screen, text::advice::english_refusal};
use muster_sync::{format::address::NetworkMode, node::command::NodeOptions};
use muster_window::{
    app::App,
    bridge::{NodeBridge, NodeThread},
    theme,
};

pub use picture::Picture;

/// Size of the window in most tests.
pub const DEFAULT_SIZE: Vec2 = vec2(1280.0, 720.0);
/// Smallest supported window sizes: a small laptop, and the same with text at 150 %.
pub const SMALL_SIZES: [Vec2; 2] = [vec2(900.0, 700.0), vec2(600.0, 466.0)];

/// The window's fonts without the shapes of their glyphs. A text has the same size in them, and
/// egui saves the time to rasterise pixels that no test looks at.
static FONTS_WITHOUT_OUTLINES: LazyLock<FontDefinitions> = LazyLock::new(|| {
    let mut fonts = theme::fonts();
    for font in fonts.font_data.values_mut() {
        let mut bytes = font.bytes().to_vec();
        // A TrueType file begins with the list of its tables. The table `glyf` holds the outlines
        // and is renamed.
        let name = bytes.windows(4).position(|it| it == b"glyf").unwrap();
        bytes[name + 3] = b'_';
        *font = Arc::new(FontData::from_owned(bytes).tweak(font.tweak.clone()));
    }
    fonts
});

/// Opens the window over any bridge.
pub fn open_with_bridge(bridge: Box<dyn NodeBridge>) -> Harness<'static, App> {
    open_with_bridge_sized(bridge, DEFAULT_SIZE)
}

/// Returns the options of a node that leaves the mode to its workspaces, and starts no network.
pub fn node_options(data_dir: &Path) -> NodeOptions {
    let data_dir = data_dir.to_owned();
    NodeOptions { data_dir, mode: None, network: false, describe_refusal: english_refusal }
}

/// Returns the options of a node whose network is switched off.
pub fn offline_options(data_dir: &Path) -> NodeOptions {
    NodeOptions { mode: Some(NetworkMode::Off), ..node_options(data_dir) }
}

/// Returns the options of a node that is online on this machine only.
pub fn loopback_options(data_dir: &Path) -> NodeOptions {
    NodeOptions { mode: Some(NetworkMode::Loopback), network: true, ..node_options(data_dir) }
}

/// Opens the window over a real node, which wakes it.
pub fn open_with_node(mut options: NodeOptions) -> Harness<'static, App> {
    // Whatever a test switches on, no packet leaves this machine.
    if options.mode != Some(NetworkMode::Loopback) {
        options.mode = Some(NetworkMode::Off);
    }
    let this_thread = thread::current();
    let mut window = open_with_bridge(Box::new(
        NodeThread::start(options, move || this_thread.unpark()).unwrap(),
    ));
    wait_until(&mut window, |it| it.state().node_state().loading_count == 0);
    window
}

/// Opens a window of `size` over any bridge.
pub fn open_with_bridge_sized(bridge: Box<dyn NodeBridge>, size: Vec2) -> Harness<'static, App> {
    let mut window = draw_app(App::new(bridge, None), size);
    window.run();
    window
}

/// Returns a window that has drawn `app` once.
pub fn draw_app(app: App, size: Vec2) -> Harness<'static, App> {
    Harness::builder()
        .with_size(size)
        // A node on its own threads may wake the window several times. A window that never settles
        // still fails.
        .with_max_steps(16)
        .with_context_setup(|ctx| {
            theme::install(ctx);
            match contact_sheet::Camera::from_environment() {
                Some(camera) => ctx.add_plugin(camera),
                None => ctx.set_fonts(FONTS_WITHOUT_OUTLINES.clone()),
            }
        })
        .build_ui_state(
            |ui, app: &mut App| {
                app.logic(ui.ctx());
                app.ui(ui);
                let dialog = muster_window::widgets::dialog::take_front(ui.ctx());
                dialog_rules::check(ui, dialog);
                contact_sheet::name_frame(ui.ctx(), app.state().screen, dialog);
            },
            app,
        )
}

/// Shows `screen`.
pub fn go_to(window: &mut Harness<'_, App>, screen: Screen) {
    window.state_mut().state_mut().go(screen);
    window.run();
}

/// Returns whether the page has a widget called `name`.
pub fn shows(harness: &Harness<'_, App>, name: &str) -> bool {
    harness.query_all_by_label(name).next().is_some()
}

/// Returns whether the page has a widget whose name contains `text`.
pub fn shows_text(harness: &Harness<'_, App>, text: &str) -> bool {
    harness.query_all_by_label_contains(text).next().is_some()
}

/// Clicks the widget called `name` and runs the window until it settles.
pub fn press(harness: &mut Harness<'_, App>, name: &str) {
    harness.get_by_label(name).click();
    harness.run();
}

/// Presses the widget whose name contains `name`, also if it is scrolled out of sight.
pub fn press_anywhere(harness: &mut Harness<'_, App>, name: &str) {
    harness.get_by_label_contains(name).click_accesskit();
    harness.run();
}

/// Presses `key` and runs the window until it settles.
pub fn press_key(harness: &mut Harness<'_, App>, key: Key) {
    harness.key_press(key);
    harness.run();
}

/// Presses `key` while `modifiers` are held, and runs the window until it settles.
pub fn press_shortcut(harness: &mut Harness<'_, App>, modifiers: Modifiers, key: Key) {
    harness.key_press_modifiers(modifiers, key);
    harness.run();
}

/// Types `text` into the field called `name`.
pub fn type_into(harness: &mut Harness<'_, App>, name: &str, text: &str) {
    let is_field = |role: Role| {
        matches!(role, Role::TextInput | Role::MultilineTextInput | Role::PasswordInput)
    };
    let field = || By::new().label(name).predicate(move |it| is_field(it.role()));
    harness.get(field()).focus();
    harness.run();
    harness.get(field()).type_text(text);
    harness.run();
}

/// Pause between two polls. A node ends the pause early when it has news; other background threads
/// don't.
pub const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Returns the pauses of one wait, which fails after five minutes. They grow, so that the frames of
/// a long wait don't compete with the work that it waits for.
pub fn pauses() -> impl Iterator<Item = Duration> {
    (1..4_000).map(|it| POLL_INTERVAL * it.min(16))
}

/// Runs the window until `condition` is true. Returns `false` after all [`pauses`].
pub fn happens(
    window: &mut Harness<'_, App>,
    condition: impl Fn(&Harness<'_, App>) -> bool,
) -> bool {
    for pause in pauses() {
        window.run_steps(1);
        if condition(window) {
            window.run_steps(2);
            return true;
        }
        thread::park_timeout(pause);
    }
    false
}

/// Runs the window until `condition` is true.
#[track_caller]
pub fn wait_until(window: &mut Harness<'_, App>, condition: impl Fn(&Harness<'_, App>) -> bool) {
    let happened = happens(window, condition);
    assert!(happened, "the condition never came true: {:?}", window.state().state().toasts);
}

/// Runs the window until it shows `name`.
pub fn wait_for(harness: &mut Harness<'_, App>, name: &str) {
    assert!(happens(harness, |it| shows(it, name)), "{name} is never shown");
    harness.run();
}

/// Chooses `entry` in the list called `list` on the page that maps a table, and waits until the
/// table is read again.
pub fn choose_in_table(window: &mut Harness<'_, App>, list: &str, entry: &str) {
    window.get_by_role_and_label(Role::ComboBox, list).click_accesskit();
    window.run();
    window.get_by_role_and_label(Role::Button, entry).click_accesskit();
    wait_for_table(window);
}

/// Runs the window until the page that maps a table shows the effect of all choices.
pub fn wait_for_table(window: &mut Harness<'_, App>) {
    window.run_steps(2);
    wait_until(window, |it| {
        shows(it, "What is in this table?") && !shows_text(it, "Reading the table…")
    });
    window.run();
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
pub fn drop_file(harness: &mut Harness<'_, App>, path: &Path) {
    drop_files(harness, &[path.to_owned()]);
}

/// Drops several files at once.
pub fn drop_files(harness: &mut Harness<'_, App>, paths: &[PathBuf]) {
    for path in paths {
        harness.input_mut().dropped_files.push(Arc::new(Dropped(path.clone())));
    }
    harness.run_steps(1);
    harness.input_mut().dropped_files.clear();
    harness.run_steps(1);
}

/// Presses Tab until the widget called `name` has the focus.
pub fn tab_to(harness: &mut Harness<'_, App>, name: &str) {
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
pub fn assert_fits(harness: &Harness<'_, App>) {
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

#[cfg(test)]
mod tests {
    use egui::{
        Color32, FontId,
        epaint::text::{Fonts, TextOptions},
    };

    use super::*;

    #[test]
    fn a_text_has_the_same_layout_without_outlines() {
        let lay_out = |fonts: FontDefinitions| {
            let mut fonts = Fonts::new(TextOptions::default(), fonts);
            let text = "Prüfung “AVAIL” fi — 2,6 % ✔ → office. ".repeat(3);
            let font_ids = [FontId::proportional(14.0), theme::strong_font(22.0)];
            font_ids.map(|font| {
                let galley = fonts.with_pixels_per_point(1.0).layout(
                    text.clone(),
                    font,
                    Color32::BLACK,
                    200.0,
                );
                galley.rows.iter().map(|it| (it.text(), it.rect())).collect::<Vec<_>>()
            })
        };
        assert_eq!(lay_out(FONTS_WITHOUT_OUTLINES.clone()), lay_out(theme::fonts()));
    }
}
