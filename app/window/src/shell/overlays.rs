//! Overlays above the page. Those drawn here are the help behind `?`, the messages of this session,
//! and the recovery code; the palette is in a module of its own.

use egui::Ui;
use muster_base::ids::WorkspaceId;
use muster_core::{navigation::help, text::i18n::tr};

use super::{guide, page_states::ShellContext, search};
use crate::{
    command::{Effect, WindowCommand},
    files,
    page::recovery_code::{CodeCopies, ShownCode},
    shell::timeline,
    state::{
        Overlay,
        toasts::{ToastKind, ToastMessage, ToastOffer},
    },
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        layout,
        palette::PaletteInput,
        table, text,
    },
};

/// Most events of the workspace listed under Messages.
const MAX_EVENTS: usize = 20;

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
        Overlay::Messages => draw_messages(ui, cx),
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

fn draw_message(ui: &mut Ui, mark: icon::Icon, ink: egui::Color32, message: &ToastMessage) {
    ui.horizontal_top(|ui| {
        text::icon_in(ui, mark, 16.0, ink);
        layout::stack(ui, 2.0, |ui| {
            text::body(ui, &message.headline);
            text::optional(ui, text::small, &message.remedy);
        });
    });
}

/// Draws the messages of this session, newest first, and recent events of the workspace.
fn draw_messages(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let result = dialog::show(ui, tr!("shell-bell"), 480.0, |ui| {
        dialog::head(ui, tr!("shell-bell"), tr!("shell-bell-about"));
        dialog::scrolled(ui, |ui| {
            let colors = theme::colors(ui);
            for message in cx.state.toasts.all() {
                let (mark, ink) = match message.kind {
                    ToastKind::Done => (icon::CIRCLE_CHECK, colors.accent),
                    ToastKind::Warning => (icon::TRIANGLE_ALERT, colors.warn.ink),
                    ToastKind::Error => (icon::CIRCLE_ALERT, colors.bad.ink),
                };
                draw_message(ui, mark, ink, message);
                if let ToastOffer::File(path) = &message.offer {
                    files::draw_saved_file_actions(ui, cx.effects, path);
                }
                layout::rule(ui);
            }
            if cx.state.toasts.all().next().is_none() {
                text::muted(ui, tr!("shell-bell-empty"));
            }
            if let Some(workspace) = cx.workspace() {
                ui.add_space(theme::M);
                text::heading(ui, tr!("shell-bell-workspace"));
                timeline::ui(ui, workspace, MAX_EVENTS);
            }
        });
        dialog::only_button(ui, Button::secondary(tr!("shell-close")))
    });
    if result != DialogResult::Open {
        cx.effects.push(Effect::CloseOverlay);
    }
}
