//! Dialogs, which block the page until they are closed.
//!
//! A dialog has a title, at most two sentences, and no more than one primary button and one warning
//! box. It must fit 1280×720, so long content goes into [`scrolled`]. `tests/window/dialog_rules.rs`
//! checks this in every test.
//!
//! A *pass* is one run of the drawing code. egui may run several passes for one frame.

use std::panic::Location;

use egui::{
    Align, Align2, Context, Frame, Id, LayerId, Layout, Margin, Modal, Popup, Rect, Role,
    ScrollArea, Ui, WidgetInfo,
};
use muster_core::text::i18n::tr;

use super::{Button, form, text, toast};
use crate::{theme, widgets::feedback};

/// Result of a dialog in this frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DialogResult<R> {
    /// The dialog stays open.
    Open,
    /// The user pressed Escape or clicked beside the dialog.
    Dismissed,
    /// A button was pressed; the content of the dialog returned this value for it.
    With(R),
}

/// State of a dialog that is kept between frames.
#[derive(Debug, Clone, Copy, Default)]
struct DialogState {
    /// The widget that had the focus before the dialog opened.
    previous_focus: Option<Id>,
    /// The widget of the dialog that had the focus last.
    focused: Option<Id>,
    /// Whether text was changed in the dialog.
    has_text: bool,
    /// Whether a second dialog asks to discard that text.
    asks_to_discard: bool,
}

/// Draws a dialog of `width`. `content` returns a value once one of its buttons is pressed.
///
/// If its text was changed, Escape and a click beside it ask before the text is discarded. So does
/// closing the window.
#[track_caller]
pub fn show<R>(
    ui: &mut Ui,
    name: &str,
    width: f32,
    content: impl FnOnce(&mut Ui) -> Option<R>,
) -> DialogResult<R> {
    let id = Id::unique(("dialog", name));
    let mut state: DialogState = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    let modal = modal(ui, name, width, |ui| {
        if form::begin(ui, id) {
            state = DialogState {
                previous_focus: ui.memory(egui::Memory::focused),
                ..DialogState::default()
            };
        }
        let inner = content(ui);
        let is_stored = take_mark::<StoredText>(ui.ctx());
        state.has_text |= is_stored || form::is_changed(ui);
        if take_mark::<SavedText>(ui.ctx()) {
            state.has_text = false;
        }
        if state.has_text && !is_stored {
            mark_unsaved_text(ui);
        }
        inner
    });
    if !state.asks_to_discard {
        state.focused = ui.memory(egui::Memory::focused).or(state.focused);
    }
    let dismissed = modal.should_close();
    state.asks_to_discard |= dismissed && state.has_text;
    let result = match modal.inner {
        Some(button) => DialogResult::With(button),
        None if state.asks_to_discard => match ask_to_discard(ui, name) {
            DialogResult::Open => DialogResult::Open,
            DialogResult::With(true) => DialogResult::Dismissed,
            DialogResult::With(false) | DialogResult::Dismissed => {
                state.asks_to_discard = false;
                schedule_focus(ui, state.focused);
                DialogResult::Open
            }
        },
        None if dismissed => DialogResult::Dismissed,
        None => DialogResult::Open,
    };
    if matches!(result, DialogResult::Open) {
        ui.data_mut(|it| it.insert_temp(id, state));
    } else {
        ui.data_mut(|it| it.remove::<DialogState>(id));
        schedule_focus(ui, state.previous_focus);
    }
    result
}

/// Returns whether a dialog, a drop-down list or a menu is open. Keys then go to it and not to the
/// page.
pub fn is_any_open(ctx: &Context) -> bool {
    Popup::is_any_open(ctx) || ctx.memory(|it| it.top_modal_layer().is_some())
}

/// The widget that gets the focus back after a dialog, and the pass in which the dialog was closed.
/// It is stored in egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy)]
struct ReturningFocus {
    widget: Id,
    since: u64,
}

/// Lets [`return_focus`] give the focus back to `widget`, if there is one.
fn schedule_focus(ui: &Ui, widget: Option<Id>) {
    let since = ui.ctx().cumulative_pass_nr();
    if let Some(widget) = widget {
        ui.data_mut(|it| it.insert_temp(Id::NULL, ReturningFocus { widget, since }));
    }
}

/// Gives the focus back after a dialog. Called at the end of each pass.
///
/// egui takes the focus from every widget behind a dialog until the pass after the dialog's last
/// one.
pub fn return_focus(ctx: &Context) {
    let Some(ReturningFocus { widget, since }) = ctx.data(|it| it.get_temp(Id::NULL)) else {
        return;
    };
    if ctx.cumulative_pass_nr() > since {
        ctx.memory_mut(|it| it.request_focus(widget));
        ctx.data_mut(|it| it.remove::<ReturningFocus>(Id::NULL));
    }
    ctx.request_repaint();
}

/// Mark in egui's memory: closing the window would lose typed text.
#[derive(Debug, Clone, Copy, Default)]
struct UnsavedMark;

/// Mark in egui's memory: the dialog that is being drawn holds text that survives a restart.
#[derive(Debug, Clone, Copy, Default)]
struct StoredText;

/// Mark in egui's memory: all text of the dialog that is being drawn has been saved.
#[derive(Debug, Clone, Copy, Default)]
struct SavedText;

/// Marks typed text that closing the window would lose, so that the window asks first. Forms on a
/// page call it in each pass; [`show`] does so for dialogs.
pub fn mark_unsaved_text(ui: &Ui) {
    ui.data_mut(|it| it.insert_temp(Id::NULL, UnsavedMark));
}

/// Returns whether unsaved text was marked in this pass. Called at the end of each pass.
pub fn take_unsaved_mark(ctx: &Context) -> bool {
    take_mark::<UnsavedMark>(ctx)
}

/// Marks the dialog drawn into `ui` as holding text that survives a restart, even if the text was
/// typed before the dialog opened. Escape asks before it discards the text. Closing the window
/// keeps it.
pub fn mark_stored_text(ui: &Ui) {
    ui.data_mut(|it| it.insert_temp(Id::NULL, StoredText));
}

/// Marks all text of the dialog drawn into `ui` as saved, so that it closes without a question.
pub fn mark_saved_text(ui: &Ui) {
    ui.data_mut(|it| it.insert_temp(Id::NULL, SavedText));
}

fn take_mark<T: Clone + Default + Send + Sync + 'static>(ctx: &Context) -> bool {
    ctx.data_mut(|it| it.remove_temp::<T>(Id::NULL)).is_some()
}

/// Asks whether to discard the text typed in the dialog called `name`. The result is `true` for
/// yes.
fn ask_to_discard(ui: &mut Ui, name: &str) -> DialogResult<bool> {
    let title = tr!("widgets-discard");
    let modal = modal(ui, &format!("{title} {name}"), 420.0, |ui| {
        form::begin(ui, title);
        head(ui, title, "");
        choice(
            ui,
            Button::primary(tr!("widgets-discard-not")),
            Button::danger(tr!("widgets-discard-do")),
        )
    });
    let dismissed = modal.should_close();
    match modal.inner {
        Some(choice) => DialogResult::With(choice),
        None if dismissed => DialogResult::Dismissed,
        None => DialogResult::Open,
    }
}

/// Draws a window in front of the page, without the behaviour of [`show`].
#[track_caller]
fn modal<R>(
    ui: &Ui,
    name: &str,
    width: f32,
    content: impl FnOnce(&mut Ui) -> R,
) -> egui::ModalResponse<R> {
    let colors = theme::colors(ui);
    let frame = Frame::popup(ui.style()).inner_margin(Margin::same(24));
    let available = ui.ctx().content_rect().width() - 2.0 * (theme::XL + theme::XS);
    let id = Id::unique(("dialog", name));
    // The first pass only measures the content and draws nothing. So the dialog gets the right
    // size, and the click that opened it is over before its first field gets the focus.
    let is_opening = is_opening(ui, id);
    let area = Modal::default_area(id).sizing_pass(is_opening);
    // A dialog moves up only as far as a message would cover it.
    let mut last: Heights = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    last.messages = toast::height(ui).max(if is_opening { 0.0 } else { last.messages });
    ui.data_mut(|it| it.insert_temp(id, last));
    let margin = ((ui.ctx().content_rect().height() - last.whole) / 2.0).max(0.0);
    let lift = (last.messages + theme::S - margin).clamp(0.0, margin);
    let area = area.anchor(Align2::CENTER_CENTER, [0.0, -lift]);
    let shown =
        Modal::new(id).area(area).backdrop_color(colors.veil).frame(frame).show(ui.ctx(), |ui| {
            ui.set_width(width.min(available));
            content(ui)
        });
    shown.response.widget_info(|| WidgetInfo::labeled(Role::Dialog, true, name));
    ui.data_mut(|it| {
        it.get_temp_mut_or_default::<Heights>(id).whole = shown.response.rect.height();
    });
    if shown.is_top_modal {
        let front = FrontDialog {
            source: Location::caller(),
            rect: shown.response.rect,
            layer: shown.response.layer_id,
        };
        ui.data_mut(|it| it.insert_temp(Id::NULL, Some(front)));
    }
    center_again(ui, Id::unique(("dialog size", name)), shown.response.rect.size());
    shown
}

/// The dialog in front of all others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FrontDialog {
    /// The call that draws it.
    pub source: &'static Location<'static>,
    pub rect: Rect,
    pub layer: LayerId,
}

/// Returns the dialog that was drawn in front since the last call. The tests check the layout of
/// each one.
pub fn take_front(ctx: &Context) -> Option<FrontDialog> {
    ctx.data_mut(|it| it.remove_temp::<Option<FrontDialog>>(Id::NULL)).flatten()
}

/// Puts the dialog `name` in front of all others, also of one that opened later.
pub fn raise(ui: &Ui, name: &str) {
    ui.ctx().move_to_top(Modal::default_area(Id::unique(("dialog", name))).layer());
}

/// Returns whether the dialog `id` wasn't drawn in the previous pass, and remembers the current
/// one.
fn is_opening(ui: &Ui, id: Id) -> bool {
    let id = Id::unique(("dialog pass", id));
    let now = ui.ctx().cumulative_pass_nr();
    let before = ui.data_mut(|it| {
        let before = it.get_temp::<u64>(id);
        it.insert_temp(id, now);
        before
    });
    before.is_none_or(|it| it + 1 < now)
}

/// Requests another frame if the size has changed: egui centres a dialog by the size of the
/// previous frame.
fn center_again(ui: &Ui, id: Id, size: egui::Vec2) {
    let before = ui.data(|it| it.get_temp::<egui::Vec2>(id));
    ui.data_mut(|it| it.insert_temp(id, size));
    if before != Some(size) {
        ui.ctx().request_repaint();
    }
}

/// The title of a dialog and a sentence below it.
pub fn head(ui: &mut Ui, title: &str, sentence: &str) {
    text::title(ui, title);
    text::optional(ui, text::muted, sentence);
    ui.add_space(theme::S);
}

/// The buttons of a dialog, from right to left.
pub fn buttons<R>(ui: &mut Ui, add: impl FnOnce(&mut Ui) -> R) -> R {
    ui.add_space(theme::M);
    ui.spacing_mut().interact_size.y = theme::FIELD;
    // Without the row around it, the layout would fill the height that the dialog had before.
    ui.horizontal(|ui| ui.with_layout(Layout::right_to_left(Align::Center), add).inner).inner
}

/// Two buttons of a dialog. The one that cancels comes first, also with Tab. Once one is pressed,
/// returns whether it was `confirm`.
pub fn choice(ui: &mut Ui, cancel: Button<'_>, confirm: Button<'_>) -> Option<bool> {
    ui.add_space(theme::M);
    let row = ui.horizontal(|ui| {
        ui.set_min_height(theme::FIELD);
        ui.spacing_mut().interact_size.y = theme::FIELD;
        let width = cancel.width(ui) + ui.spacing().item_spacing.x + confirm.width(ui);
        ui.add_space((ui.available_width() - width).max(0.0));
        let is_cancelled = cancel.ui(ui).clicked();
        let is_confirmed = confirm.ui(ui).clicked();
        (is_cancelled || is_confirmed).then_some(is_confirmed)
    });
    row.inner
}

/// “Cancel” and `confirm`, as a [`choice`].
pub fn confirm(ui: &mut Ui, confirm: Button<'_>) -> Option<bool> {
    choice(ui, Button::secondary(tr!("widgets-cancel")), confirm)
}

/// The only button of a dialog. Returns a value once it is pressed.
pub fn only_button(ui: &mut Ui, button: Button<'_>) -> Option<()> {
    buttons(ui, |ui| button.ui(ui).clicked().then_some(()))
}

/// Heights of a dialog in its previous pass, in egui's memory under the id of its layer.
#[derive(Debug, Clone, Copy, Default)]
struct Heights {
    whole: f32,
    /// The [`flexible`] part.
    flexible: f32,
    /// The tallest bar of messages since it opened. So its buttons don't move when a message
    /// expires.
    messages: f32,
}

/// The one part of a dialog that gives way in a window of little height. `content` gets the height
/// that the other parts leave, so the buttons always stay in sight.
pub fn flexible<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui, f32) -> R) -> R {
    let id = ui.layer_id().id;
    let last: Heights = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    let room = ui.ctx().content_rect().height()
        - last.messages
        - 2.0 * theme::L
        - (last.whole - last.flexible);
    let shown = ui.scope(|ui| content(ui, room.round().clamp(60.0, 640.0)));
    ui.data_mut(|it| {
        it.get_temp_mut_or_default::<Heights>(id).flexible = shown.response.rect.height();
    });
    shown.inner
}

/// A [`flexible`] part that scrolls.
pub fn scrolled<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) -> R {
    scrolled_within(ui, |ui, _| content(ui))
}

/// A [`scrolled`] part whose `content` gets the height up to which it needs no scrolling.
pub fn scrolled_within<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui, f32) -> R) -> R {
    flexible(ui, |ui, height| {
        let area = ScrollArea::vertical().max_height(height).min_scrolled_height(height);
        area.auto_shrink([false, true]).show(ui, |ui| content(ui, height)).inner
    })
}

/// Draws a dialog that only says what the user is waiting for.
pub fn progress(ui: &mut Ui, name: &str, sentence: &str) {
    show(ui, name, 500.0, |ui| {
        feedback::waiting(ui, sentence);
        None::<()>
    });
}
