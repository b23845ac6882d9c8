//! Overlays above the page. Those drawn here are the help behind `?` and the recovery code; the
//! palette is in a module of its own.

use egui::Ui;
use muster_base::ids::WorkspaceId;
use muster_core::{navigation::help, text::i18n::tr};

use super::{guide, page_states::ShellContext, search};
use crate::{
    command::{Effect, WindowCommand},
    page::recovery_code::{CodeCopies, ShownCode},
    state::Overlay,
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        palette::PaletteInput,
        table, text,
    },
};

/// Draws the overlay, if there is one.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, palette_input: &mut PaletteInput) {
    if let Some(code) = cx.page_state.recovery_code.value().cloned() {
        draw_recovery_code(ui, cx, code.workspace, &code.text);
        return;
    }
    match cx.state.overlay {
        Overlay::None => cx.page_state.guide = None,
        Overlay::Palette => search::ui(ui, cx, palette_input),
        Overlay::Help => draw_help(ui, cx),
    }
}

/// Shows a recovery code that has replaced another. It isn't stored, so it can't be shown again.
///
/// Only its confirmation button closes it. Enter is ignored, because it may be meant for the
/// previous form.
fn draw_recovery_code(ui: &mut Ui, cx: &mut ShellContext<'_>, workspace: WorkspaceId, code: &str) {
    let synced = cx.node_state.workspaces.get(&workspace).map(AsRef::as_ref);
    let shown =
        ShownCode { code, synced, new_folder: None, data_dir: cx.state.data_dir.as_deref() };
    let result = dialog::show(ui, tr!("shell-recovery-dialog"), 520.0, |ui| {
        dialog::head(ui, tr!("shell-recovery-title"), tr!("shell-recovery-about"));
        cx.page_state.recovery_file.ui(ui, cx.effects, shown);
        let style =
            if cx.page_state.recovery_file.has_any() { Button::primary } else { Button::secondary };
        dialog::only_button(ui, style(tr!("shell-recovery-done")).ignores_enter())
    });
    // Escape and a click beside the dialog don't close it.
    if result == DialogResult::With(()) {
        cx.page_state.recovery_code = Task::Idle;
        cx.page_state.recovery_file = CodeCopies::default();
    }
}

/// Draws help about the current page: the guides, its purpose, its keys, and the keys that work on
/// every page.
fn draw_help(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    if let Some(open) = cx.page_state.guide {
        return guide::draw_guide(ui, cx, open);
    }
    let shortcuts: Vec<(String, &str)> = WindowCommand::all()
        .into_iter()
        .filter_map(|it| Some((it.label().keys?.text(), it.label().title)))
        .collect();
    let global_keys: Vec<(&str, &str)> =
        shortcuts.iter().map(|(key, title)| (key.as_str(), *title)).collect();
    let screen = cx.state.screen;
    let help = help::page_help(screen);
    let result = dialog::show(ui, tr!("shell-keys-dialog"), 720.0, |ui| {
        dialog::head(ui, &tr!("shell-keys-title", page = screen.title()), "");
        let page_keys_title = tr!("shell-keys-on", page = screen.title());
        dialog::scrolled(ui, |ui| {
            text::body(ui, help.about);
            guide::draw_list(ui, &mut cx.page_state.guide);
            let half = ui.available_width() / 2.0;
            table::cells(ui, &[half, half], |ui, column| match column {
                0 if help.keys.is_empty() => {
                    text::caption(ui, &page_keys_title);
                    text::body(ui, tr!("shell-keys-none"));
                    text::small(ui, tr!("shell-keys-tab"));
                }
                0 => draw_key_list(ui, &page_keys_title, &help.keys),
                _ => draw_key_list(ui, tr!("shell-keys-anywhere"), &global_keys),
            });
        });
        text::small(ui, tr!("shell-keys-more"));
        dialog::only_button(ui, Button::secondary(tr!("shell-close")))
    });
    if result != DialogResult::Open {
        cx.effects.push(Effect::CloseOverlay);
    }
}

/// Width of the column with keys; their titles follow.
const KEY_COLUMN_WIDTH: f32 = 104.0;

fn draw_key_list(ui: &mut Ui, title: &str, keys: &[(&str, &str)]) {
    ui.spacing_mut().interact_size.y = 22.0;
    ui.spacing_mut().item_spacing.y = theme::S;
    text::caption(ui, title);
    for (key, title) in keys {
        ui.horizontal(|ui| {
            let titles_left = ui.cursor().left() + KEY_COLUMN_WIDTH;
            text::key_hint(ui, key);
            ui.add_space((titles_left - ui.cursor().left()).max(0.0));
            text::body(ui, title);
        });
    }
}
