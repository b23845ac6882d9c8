//! Shared behaviour of forms: the first field has the focus, and Enter presses the primary button
//! that follows the fields. In a field of several lines Ctrl+Enter does so.
//!
//! Fields and buttons are drawn one after the other, and leave notes for those that follow in
//! egui's memory: one note of each type, under `Id::NULL`.

use std::{fmt::Debug, hash::Hash};

use egui::{Event, Id, Key, LayerId, Modifiers, Response, Ui};

use crate::theme;

/// Number of a drawing pass. Notes about the form are valid only in the pass in which they were
/// made.
type PassNumber = u64;

/// The last Enter that submits a form.
#[derive(Debug, Clone, Copy)]
struct SubmittingEnter {
    /// Field in which it was pressed; `None` if nothing had the focus.
    field: Option<Id>,
    layer: LayerId,
    pass: PassNumber,
}

/// Text was changed last in this layer and pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct ChangedText {
    layer: LayerId,
    pass: PassNumber,
}

/// The next field drawn in this pass gets the focus.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FocusNext(PassNumber);

/// A form has appeared in this pass. Its first field gets the focus only if it is visible without
/// scrolling.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct NewForm(PassNumber);

fn pass(ui: &Ui) -> PassNumber {
    ui.ctx().cumulative_pass_nr()
}

/// Begins the form called `name`, and returns whether it has just appeared.
///
/// If so, its first field gets the focus. Enter presses its primary button even if nothing has the
/// focus.
pub fn begin(ui: &Ui, name: impl Hash + Debug) -> bool {
    // The first pass of a dialog only measures its content.
    if ui.is_sizing_pass() {
        return false;
    }
    let id = Id::unique("form").with(name);
    let now = pass(ui);
    let before = ui.data_mut(|it| {
        let before = it.get_temp::<PassNumber>(id);
        it.insert_temp(id, now);
        before
    });
    let appeared = before.is_none_or(|it| it + 1 < now);
    let layer = ui.layer_id();
    let is_in_front = ui.memory(|it| it.top_modal_layer().is_none_or(|modal| modal == layer));
    let no_widget_takes_enter = is_in_front
        && ui.memory(|it| it.focused().is_none())
        && !egui::Popup::is_any_open(ui.ctx());
    if appeared {
        ui.data_mut(|it| it.insert_temp(Id::NULL, NewForm(now)));
        focus_next_field(ui);
    } else if no_widget_takes_enter && is_enter_pressed(ui) {
        note_enter(ui, None);
    }
    appeared
}

/// Begins a form as [`begin`] does, for a page that scrolls to it. Its first field gets the focus
/// even out of sight.
pub fn begin_anywhere(ui: &Ui, name: impl Hash + Debug) -> bool {
    let appeared = begin(ui, name);
    ui.data_mut(|it| it.remove::<NewForm>(Id::NULL));
    appeared
}

/// Focuses the next field that is drawn.
pub fn focus_next_field(ui: &Ui) {
    let now = FocusNext(pass(ui));
    ui.data_mut(|it| it.insert_temp(Id::NULL, now));
}

/// Returns whether the field that is about to be drawn gets the focus.
pub(super) fn is_next_focused(ui: &Ui) -> bool {
    ui.is_enabled() && ui.data(|it| it.get_temp(Id::NULL)) == Some(FocusNext(pass(ui)))
}

/// Consumes the focus request, and returns whether the next field gets the focus. In a form that
/// has just appeared, a field that is scrolled out of view doesn't get it.
pub(super) fn takes_focus(ui: &Ui) -> bool {
    let wanted = is_next_focused(ui);
    if wanted {
        ui.data_mut(|it| it.remove::<FocusNext>(Id::NULL));
    }
    wanted && !(is_new_form(ui) && is_out_of_sight(ui))
}

fn is_new_form(ui: &Ui) -> bool {
    ui.data(|it| it.get_temp(Id::NULL)) == Some(NewForm(pass(ui)))
}

/// Returns whether the field that is about to be drawn is visible only after scrolling.
fn is_out_of_sight(ui: &Ui) -> bool {
    let bottom = ui.next_widget_position() + egui::vec2(0.0, theme::FIELD / 2.0);
    !ui.clip_rect().y_range().contains(bottom.y)
}

/// Notes whether the text of a field was changed, and whether Enter ended the input.
pub(super) fn track_field(ui: &Ui, field: &Response) {
    if field.changed() {
        note_change(ui);
    }
    // Enter takes the focus from a field of one line. A field of several lines keeps it, and needs
    // Ctrl+Enter.
    let lost_focus = field.lost_focus();
    let has_focus = field.has_focus();
    let is_ending = |event: &Event| {
        enter_modifiers(event).is_some_and(|it| lost_focus || (it.command && has_focus))
    };
    if ui.input(|it| it.events.iter().any(is_ending)) {
        note_enter(ui, Some(field.id));
    }
}

/// Notes that text in the layer of `ui` changed.
fn note_change(ui: &Ui) {
    let changed = ChangedText { layer: ui.layer_id(), pass: pass(ui) };
    ui.data_mut(|it| it.insert_temp(Id::NULL, changed));
}

/// Returns whether text in this layer was changed in this pass.
pub(super) fn is_changed(ui: &Ui) -> bool {
    let now = ChangedText { layer: ui.layer_id(), pass: pass(ui) };
    ui.data(|it| it.get_temp(Id::NULL)) == Some(now)
}

/// Lets Enter without Ctrl submit the form from `field`, although the field has several lines.
pub(super) fn track_plain_enter(ui: &Ui, field: &Response) {
    if field.has_focus() && is_enter_pressed(ui) {
        note_enter(ui, Some(field.id));
    }
}

fn is_enter_pressed(ui: &Ui) -> bool {
    ui.input(|input| input.events.iter().any(|it| enter_modifiers(it).is_some()))
}

fn note_enter(ui: &Ui, field: Option<Id>) {
    let entered = SubmittingEnter { field, layer: ui.layer_id(), pass: pass(ui) };
    ui.data_mut(|it| it.insert_temp(Id::NULL, entered));
}

/// Returns the modifiers of a pressed Enter; `None` for other events and while the key repeats.
fn enter_modifiers(event: &Event) -> Option<Modifiers> {
    if let Event::Key { key: Key::Enter, pressed: true, repeat: false, modifiers, .. } = event {
        Some(*modifiers)
    } else {
        None
    }
}

/// Returns the Enter that was pressed in this layer and pass. Further calls return none.
fn take_enter(ui: &Ui) -> Option<SubmittingEnter> {
    let entered = ui.data(|it| it.get_temp::<SubmittingEnter>(Id::NULL))?;
    if entered.pass != pass(ui) || entered.layer != ui.layer_id() {
        return None;
    }
    ui.data_mut(|it| it.remove::<SubmittingEnter>(Id::NULL));
    Some(entered)
}

/// Returns whether Enter ended the input in `field` in this pass. If so, the Enter is consumed and
/// presses no button.
pub fn is_entered(ui: &Ui, field: &Response) -> bool {
    let entered = ui.data(|it| it.get_temp::<SubmittingEnter>(Id::NULL));
    let is_this_field = entered.is_some_and(|it| it.field == Some(field.id) && it.pass == pass(ui));
    is_this_field && take_enter(ui).is_some()
}

/// Returns whether Enter presses the primary button that is about to be drawn.
pub(super) fn is_pressed_by_enter(ui: &Ui) -> bool {
    take_enter(ui).is_some()
}

/// Gives the focus back to the field that Enter ended, because the primary button is disabled.
pub(super) fn refuse_enter(ui: &Ui) {
    if let Some(field) = take_enter(ui).and_then(|it| it.field) {
        ui.memory_mut(|it| it.request_focus(field));
    }
}
