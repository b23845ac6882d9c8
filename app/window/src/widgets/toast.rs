//! Draws short messages in a bar at the bottom of the page.
//!
//! The page makes room for the bar, so a message covers no control. A footer stays where it is,
//! below the bar.

use egui::{Align2, Area, Frame, Id, Margin, Order, Rect, Role, Ui, WidgetInfo};
use muster_core::text::i18n::tr;

use super::{Button, text};
use crate::theme::{self, icon};

/// Kind of a message, which decides its icon and colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ToastKind {
    /// A success that isn't visible otherwise.
    Done,
    /// A warning.
    Warning,
    /// An error. It stays until it is closed.
    Error,
    /// Work that goes on. It can't be closed.
    Waiting,
}

/// One message.
#[derive(Debug, Clone, Copy)]
pub struct Toast<'a> {
    /// Number of the message, returned in [`ToastAction`].
    pub id: u64,
    pub tone: ToastKind,
    pub headline: &'a str,
    /// Next step for the user; may be empty.
    pub remedy: &'a str,
    /// Texts of the buttons beside the message.
    pub offers: &'a [&'a str],
}

/// Button pressed on a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ToastAction {
    /// The button that closes the message with this number.
    Close(u64),
    /// A button beside the message with this number, by its index in `offers`.
    Offer(u64, usize),
}

/// Layout of the bar, in egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy, Default)]
struct Bar {
    /// Its height in the previous pass.
    height: f32,
    /// Whether it stood above a footer in the previous pass.
    was_above_footer: bool,
    /// The page, and its content above a footer, in this pass.
    page: Option<Rect>,
    above_footer: Option<Rect>,
}

fn with_bar<R>(ui: &Ui, change: impl FnOnce(&mut Bar) -> R) -> R {
    ui.data_mut(|it| change(it.get_temp_mut_or_default(Id::NULL)))
}

/// Returns the height of the bar; 0 without messages.
pub(super) fn height(ui: &Ui) -> f32 {
    with_bar(ui, |it| it.height)
}

/// Returns the part of `page` that the bar leaves free.
pub fn make_room(ui: &Ui, page: Rect) -> Rect {
    with_bar(ui, |bar| {
        bar.page = Some(page);
        if bar.was_above_footer { page } else { page.with_max_y(page.bottom() - bar.height) }
    })
}

/// Returns the part of `content` that the bar leaves free on a page with a footer.
pub(super) fn make_room_above_footer(ui: &Ui, content: Rect) -> Rect {
    with_bar(ui, |bar| {
        bar.above_footer = Some(content);
        content.with_max_y(content.bottom() - bar.height)
    })
}

/// Draws `toasts` after the page, the newest at the bottom. Returns the button that was pressed.
pub fn stack(ui: &mut Ui, toasts: &[Toast<'_>]) -> Option<ToastAction> {
    let last = with_bar(ui, std::mem::take);
    let mut bar = Bar { was_above_footer: last.above_footer.is_some(), ..Bar::default() };
    let mut pressed = None;
    if !toasts.is_empty() {
        // A dialog blocks the footer, and needs the room above it.
        let has_dialog = ui.memory(|it| it.top_modal_layer().is_some());
        let place = if has_dialog { last.page } else { last.above_footer.or(last.page) };
        let place = place.unwrap_or_else(|| ui.max_rect());
        let area =
            Area::new(Id::unique("toasts")).order(Order::Foreground).pivot(Align2::LEFT_BOTTOM);
        let shown = area.fixed_pos(place.left_bottom()).constrain(false).show(ui.ctx(), |ui| {
            ui.set_width(place.width());
            ui.spacing_mut().item_spacing.y = 0.0;
            for toast in toasts {
                pressed = draw_toast(ui, toast).or(pressed);
            }
        });
        if toasts.iter().any(|it| it.tone == ToastKind::Waiting) {
            // A dialog mustn't block its button.
            ui.ctx().move_to_top(shown.response.layer_id);
        }
        bar.height = shown.response.rect.height();
    }
    let has_moved = bar.height > 0.0 && bar.was_above_footer != last.was_above_footer;
    if has_moved || (bar.height - last.height).abs() > 0.5 {
        ui.ctx().request_repaint();
    }
    with_bar(ui, |it| *it = bar);
    pressed
}

fn draw_toast(ui: &mut Ui, toast: &Toast<'_>) -> Option<ToastAction> {
    let colors = theme::colors(ui);
    let (icon, pair) = match toast.tone {
        ToastKind::Done => (icon::CIRCLE_CHECK, colors.selected),
        ToastKind::Warning => (icon::TRIANGLE_ALERT, colors.warn),
        ToastKind::Error => (icon::CIRCLE_ALERT, colors.bad),
        ToastKind::Waiting => (icon::LOADER, colors.selected),
    };
    let close = tr!("widgets-close-message", what = toast.headline);
    let is_waiting = toast.tone == ToastKind::Waiting;
    let offers = toast.offers.iter().enumerate();
    let mut buttons: Vec<_> = offers
        .map(|(index, it)| {
            let button = Button::secondary(it);
            (
                if is_waiting { button.ignores_enter() } else { button },
                ToastAction::Offer(toast.id, index),
            )
        })
        .collect();
    if !is_waiting {
        buttons.push((Button::icon_only(icon::X, &close).hint(""), ToastAction::Close(toast.id)));
    }
    let buttons_width: f32 =
        buttons.iter().map(|(button, _)| button.width(ui) + ui.spacing().item_spacing.x).sum();
    let mut pressed = None;
    let shown =
        Frame::new().fill(pair.fill).inner_margin(Margin::symmetric(24, 6)).show(ui, |ui| {
            ui.horizontal_top(|ui| {
                ui.vertical(|ui| {
                    ui.set_width((ui.available_width() - buttons_width).max(120.0));
                    ui.add_space(5.0);
                    ui.horizontal_top(|ui| {
                        text::icon_in(ui, icon, 18.0, pair.ink);
                        ui.vertical(|ui| {
                            text::strong(ui, toast.headline);
                            text::optional(ui, text::body, toast.remedy);
                        });
                    });
                    ui.add_space(theme::XS);
                });
                for (button, action) in buttons {
                    if button.ui(ui).clicked() {
                        pressed = Some(action);
                    }
                }
            });
        });
    let announcement = format!("{} {}", toast.headline, toast.remedy);
    let role = if is_waiting { Role::Status } else { Role::Alert };
    shown.response.widget_info(|| WidgetInfo::labeled(role, true, announcement.trim()));
    text::announce(&shown.response, announcement.trim());
    pressed
}
