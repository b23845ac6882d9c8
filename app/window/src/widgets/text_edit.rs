//! The one text field, from which all others are made. It has the desktop's menu on a right click.
//!
//! `.clippy.toml` forbids egui's own text fields everywhere else.

use egui::{
    Id, Key, PointerButton, Popup, Response, RichText, TextEdit, Ui, Vec2, ViewportCommand,
    text::CCursorRange, text_edit::TextEditState,
};
use muster_core::text::i18n::tr;

use super::focus;
use crate::theme;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FieldKind {
    Line,
    Lines,
    /// One line whose characters are hidden, and can't be copied.
    Secret,
}

/// The field that had the focus last, with its selection. It is stored in egui's memory under
/// `Id::NULL`.
#[derive(Debug, Clone, Copy)]
struct LastSelection(Id, Option<CCursorRange>);

/// Adds a field for `value`. `configure` sets its size and style.
#[expect(clippy::disallowed_methods, reason = "the only place that makes a text field")]
pub(super) fn add(
    ui: &mut Ui,
    kind: FieldKind,
    hint: RichText,
    value: &mut String,
    configure: impl FnOnce(TextEdit<'_>) -> TextEdit<'_>,
) -> Response {
    let edit = match kind {
        FieldKind::Line => TextEdit::singleline(value),
        FieldKind::Lines => TextEdit::multiline(value),
        FieldKind::Secret => TextEdit::singleline(value).password(true),
    };
    let field = ui.add(configure(edit.hint_text(hint)));
    offer_menu(&field, kind, value);
    focus::track_typing(field, value)
}

/// Draws the menu while it is open. The field keeps its focus and selection meanwhile, so that a
/// cell isn't left.
fn offer_menu(field: &Response, kind: FieldKind, value: &str) {
    let ctx = &field.ctx;
    let is_open = field.context_menu_opened();
    let is_pressed =
        field.hovered() && ctx.input(|it| it.pointer.button_pressed(PointerButton::Secondary));
    if !is_open && !is_pressed && !field.secondary_clicked() && !field.has_focus() {
        ctx.data_mut(|it| {
            if it.get_temp(Id::NULL).is_some_and(|LastSelection(id, _)| id == field.id) {
                it.remove::<LastSelection>(Id::NULL);
            }
        });
        return;
    }
    let mut state = TextEditState::load(ctx, field.id).unwrap_or_default();
    let last = ctx.data(|it| it.get_temp::<LastSelection>(Id::NULL));
    let last = last.filter(|it| it.0 == field.id).and_then(|it| it.1).filter(|it| !it.is_empty());
    // egui drops the selection when any button is pressed, and when the field loses the focus.
    let keeps_last = (is_pressed || is_open) && !field.changed();
    let mut selection = last.filter(|_| keeps_last).or(state.cursor.char_range());
    let menu = Popup::context_menu(field).show(|ui| draw_entries(ui, kind, value, &mut selection));
    let is_in_menu = menu.is_some_and(|menu| {
        let pointer = ctx.input(|it| it.pointer.interact_pos());
        menu.inner || pointer.is_some_and(|it| menu.response.rect.contains(it))
    });
    let is_dismissed = is_open && ctx.input(|it| it.key_pressed(Key::Escape));
    if (is_in_menu || is_dismissed || field.secondary_clicked()) && !field.has_focus() {
        field.request_focus();
    }
    if field.changed() {
        Popup::close_id(ctx, Popup::default_response_id(field));
    }
    if selection != state.cursor.char_range() {
        state.cursor.set_char_range(selection);
        state.store(ctx, field.id);
    }
    ctx.data_mut(|it| it.insert_temp(Id::NULL, LastSelection(field.id, selection)));
}

/// Draws the entries of the menu. Returns whether one was chosen.
fn draw_entries(
    ui: &mut Ui,
    kind: FieldKind,
    value: &str,
    selection: &mut Option<CCursorRange>,
) -> bool {
    ui.style_mut().wrap_mode = Some(egui::TextWrapMode::Extend);
    ui.spacing_mut().item_spacing.y = 2.0;
    ui.spacing_mut().button_padding = Vec2::new(theme::S, theme::XS);
    let can_copy = kind != FieldKind::Secret && selection.is_some_and(|it| !it.is_empty());
    // The window answers these commands with the same events as the keys, for the focused field.
    let entries = [
        (tr!("widgets-cut"), can_copy, Some(ViewportCommand::RequestCut)),
        (tr!("shell-copy"), can_copy, Some(ViewportCommand::RequestCopy)),
        (tr!("widgets-paste"), true, Some(ViewportCommand::RequestPaste)),
        (tr!("widgets-select-all"), !value.is_empty(), None),
    ];
    let mut is_chosen = false;
    for (label, is_enabled, command) in entries {
        if ui.add_enabled(is_enabled, egui::Button::new(label)).clicked() {
            match command {
                Some(command) => ui.ctx().send_viewport_cmd(command),
                None => *selection = Some(CCursorRange::select_all_str(value)),
            }
            is_chosen = true;
            ui.close();
        }
    }
    is_chosen
}
