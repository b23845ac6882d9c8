//! Scrolls so that the focused widget is visible, on every page, in every dialog and in every
//! drop-down list. Also tracks whether the user is typing into the focused field.

use egui::{
    Context, Event, Id, Memory, Response, Ui,
    accesskit::{Action, ActionRequest, TreeId},
};

/// The focused widget that the window scrolled to last, and the egui pass in which it did. It is
/// stored in egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FollowedFocus {
    widget: Id,
    pass: u64,
}

/// Distance that egui scrolls on one request, in points.
const SCROLL_STEP: f32 = 100.0;

/// Part of a widget that may be hidden at the edge, in points.
const TOLERANCE: f32 = 1.0;

/// Width of a widget that has to be visible, in points. If less is visible, a table scrolls
/// sideways.
const MIN_VISIBLE_WIDTH: f32 = 24.0;

/// Scrolls to the widget that has just got the focus by a key. Called at the beginning of each
/// pass.
///
/// It sends the same scroll requests as a screen reader. egui handles them when it draws the
/// widget, so pages need no scrolling code of their own.
pub fn scroll_to_focus(ctx: &Context) {
    let Some(widget) = newly_focused(ctx) else { return };
    // The position is known once the widget was drawn.
    let Some(response) = ctx.read_response(widget) else { return };
    let followed = FollowedFocus { widget, pass: ctx.cumulative_pass_nr() };
    ctx.data_mut(|it| it.insert_temp(Id::NULL, followed));
    if ctx.input(|it| it.pointer.any_down() || it.pointer.any_released()) {
        return;
    }
    let whole = response.rect;
    let visible = response.interact_rect;
    let hidden_above = visible.top() - whole.top();
    let hidden_below = whole.bottom() - visible.bottom();
    if hidden_above > TOLERANCE {
        request_steps(ctx, widget, Action::ScrollUp, hidden_above);
    } else if hidden_below > TOLERANCE {
        request_steps(ctx, widget, Action::ScrollDown, hidden_below);
    }
}

/// Requests enough steps to reveal `hidden` points of `widget`.
fn request_steps(ctx: &Context, widget: Id, action: Action, hidden: f32) {
    let request = ActionRequest {
        action,
        target_tree: TreeId::ROOT,
        target_node: widget.accesskit_id(),
        data: None,
    };
    let mut revealed = 0.0;
    while revealed < hidden {
        revealed += SCROLL_STEP;
        ctx.input_mut(|it| it.events.push(Event::AccessKitActionRequest(request.clone())));
    }
}

/// Requests a repaint if the focus has moved, so that [`scroll_to_focus`] runs again. Called at the
/// end of each pass.
pub fn follow_next_pass(ctx: &Context) {
    if newly_focused(ctx).is_some() {
        ctx.request_repaint();
    }
}

fn followed_focus(ctx: &Context) -> Option<FollowedFocus> {
    ctx.data(|it| it.get_temp(Id::NULL))
}

/// Returns the focused widget if it isn't the one that the window scrolled to last.
fn newly_focused(ctx: &Context) -> Option<Id> {
    let focused = ctx.memory(Memory::focused);
    let followed = followed_focus(ctx).map(|it| it.widget);
    if focused.is_none() && followed.is_some() {
        ctx.data_mut(|it| it.remove::<FollowedFocus>(Id::NULL));
    }
    focused.filter(|_| focused != followed)
}

/// Scrolls a table sideways to the widget that has just got the focus. Called at the end of the
/// table's content.
pub fn scroll_sideways(ui: &Ui) {
    let now = ui.ctx().cumulative_pass_nr();
    let followed = followed_focus(ui.ctx()).filter(|it| it.pass == now);
    let response = followed.and_then(|it| ui.ctx().read_response(it.widget));
    let is_hidden =
        |it: &Response| it.interact_rect.width() < it.rect.width().min(MIN_VISIBLE_WIDTH);
    let is_inside = |it: &Response| ui.min_rect().contains(it.rect.center());
    if let Some(response) = response.filter(|it| is_hidden(it) && is_inside(it)) {
        response.scroll_to_me(None);
    }
}

/// Takes the focus from the widget that has it, so that the page gets the keys.
pub fn release(ctx: &Context) {
    ctx.memory_mut(|it| {
        if let Some(focused) = it.focused() {
            it.surrender_focus(focused);
        }
    });
}

/// The field that the user is typing into. It is stored in egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct TypingField(Id);

/// Notes whether the user is typing into `field`, which now holds `text`. Returns `field`.
pub(super) fn track_typing(field: Response, text: &str) -> Response {
    let has_ended = text.is_empty() || !field.has_focus();
    let typing = TypingField(field.id);
    let is_changed = field.changed();
    field.ctx.data_mut(|it| {
        if has_ended && it.get_temp(Id::NULL) == Some(typing) {
            it.remove::<TypingField>(Id::NULL);
        } else if !has_ended && is_changed {
            it.insert_temp(Id::NULL, typing);
        }
    });
    field
}

/// Returns whether the focused field holds text that was changed since the field got the focus.
pub fn is_typing(ctx: &Context) -> bool {
    let focused = ctx.memory(Memory::focused).map(TypingField);
    focused.is_some() && focused == ctx.data(|it| it.get_temp(Id::NULL))
}

/// The egui pass in which the pointer was over a widget that is clicked repeatedly. It is stored in
/// egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct RepeatedClicks(u64);

/// Lets both halves of a double click reach `widget`, such as an arrow that turns pages.
pub fn allow_double_click(widget: &Response) {
    if widget.hovered() {
        let now = RepeatedClicks(widget.ctx.cumulative_pass_nr());
        widget.ctx.data_mut(|it| it.insert_temp(Id::NULL, now));
    }
}

/// Returns whether the widget under the pointer [allows](allow_double_click) a double click, or is
/// text, in which it selects a word. Called at the end of each pass.
pub fn wants_double_click(ctx: &Context) -> bool {
    let now = RepeatedClicks(ctx.cumulative_pass_nr());
    ctx.output(|it| it.cursor_icon == egui::CursorIcon::Text)
        || ctx.data(|it| it.get_temp(Id::NULL)) == Some(now)
}
