//! Cards, banners and hints for errors, warnings and other information.

use egui::{Response, Role, Ui, WidgetInfo};
use muster_core::text::{advice::Advice, i18n::tr};

use super::{Button, layout, paint, text};
use crate::theme::{self, icon};

/// An error with its remedy, in a box. `next` labels an optional button; returns whether it was
/// pressed.
pub fn error_card(ui: &mut Ui, headline: &str, remedy: &str, next: Option<&str>) -> bool {
    let mut pressed = false;
    layout::callout(ui, theme::colors(ui).bad, icon::CIRCLE_ALERT, |ui| {
        draw_message(ui, headline, remedy, Role::Alert);
        if let Some(next) = next {
            ui.add_space(theme::XS);
            pressed = Button::secondary(next).ui(ui).clicked();
        }
    });
    pressed
}

/// A warning, in a box.
pub fn warning_card(ui: &mut Ui, headline: &str, remedy: &str) {
    layout::callout(ui, theme::colors(ui).warn, icon::TRIANGLE_ALERT, |ui| {
        draw_message(ui, headline, remedy, Role::Status);
    });
}

/// Longest explanation, in characters, that a list of several warnings shows without being asked.
const MAX_UNFOLDED: usize = 100;

/// Any number of warnings in one box. If there are several, long explanations are folded.
pub fn warnings(ui: &mut Ui, all: impl IntoIterator<Item = Advice>) {
    let all: Vec<Advice> = all.into_iter().collect();
    if all.is_empty() {
        return;
    }
    let is_long = |it: &Advice| all.len() > 1 && it.remedy.chars().count() > MAX_UNFOLDED;
    let id = ui.make_persistent_id("warnings");
    let is_open: bool = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    layout::callout(ui, theme::colors(ui).warn, icon::TRIANGLE_ALERT, |ui| {
        for warning in &all {
            let remedy = if is_open || !is_long(warning) { warning.remedy.as_str() } else { "" };
            ui.vertical(|ui| draw_message(ui, &warning.headline, remedy, Role::Status));
        }
        let label = if is_open { tr!("widgets-hide-details") } else { tr!("widgets-show-details") };
        if all.iter().any(is_long) && Button::link(label).ui(ui).clicked() {
            ui.data_mut(|it| it.insert_temp(id, !is_open));
        }
    });
}

/// Information, in a box.
pub fn note_card(ui: &mut Ui, headline: &str, remedy: &str) {
    layout::callout(ui, theme::colors(ui).info, icon::INFO, |ui| {
        draw_message(ui, headline, remedy, Role::Status);
    });
}

/// A completed action, in a box, with `next` below the text.
pub fn done_card(ui: &mut Ui, headline: &str, sentence: &str, next: impl FnOnce(&mut Ui)) {
    layout::callout(ui, theme::colors(ui).info, icon::CIRCLE_CHECK, |ui| {
        draw_message(ui, headline, sentence, Role::Status);
        ui.add_space(theme::XS);
        next(ui);
    });
}

fn draw_message(ui: &mut Ui, headline: &str, remedy: &str, role: Role) {
    ui.spacing_mut().item_spacing.y = theme::XS;
    let response = text::strong(ui, headline);
    response.widget_info(|| WidgetInfo::labeled(role, true, headline));
    text::optional(ui, text::body, remedy);
}

/// A warning across the top of the window. `next` labels an optional button; returns whether it was
/// pressed.
pub fn banner(ui: &mut Ui, message: &str, next: Option<&str>) -> bool {
    draw_banner(ui, theme::colors(ui).warn, icon::LOCK, message, next.map(Button::secondary))
}

/// A problem across the top of the window. `next` labels an optional button; returns whether it was
/// pressed.
pub fn alert(ui: &mut Ui, message: &str, next: Option<&str>) -> bool {
    draw_banner(
        ui,
        theme::colors(ui).warn,
        icon::TRIANGLE_ALERT,
        message,
        next.map(Button::secondary),
    )
}

/// Information across the top of the window. `next` labels an optional button; returns whether it
/// was pressed.
pub fn notice(ui: &mut Ui, message: &str, next: Option<&str>) -> bool {
    draw_banner(ui, theme::colors(ui).info, icon::INFO, message, next.map(Button::secondary))
}

/// A step across the top of the window that comes before those of the page. Returns whether its
/// button was pressed.
pub fn next_step(ui: &mut Ui, message: &str, label: &str) -> bool {
    let button = Button::primary(label).ignores_enter();
    draw_banner(ui, theme::colors(ui).info, icon::INFO, message, Some(button))
}

fn draw_banner(
    ui: &mut Ui,
    pair: theme::ColorPair,
    icon: icon::Icon,
    message: &str,
    next: Option<Button<'_>>,
) -> bool {
    let frame = egui::Frame::new().fill(pair.fill).inner_margin(egui::Margin::symmetric(16, 6));
    let draw_text = |ui: &mut Ui| {
        text::icon_in(ui, icon, 15.0, pair.ink);
        ui.add(egui::Label::new(egui::RichText::new(message).color(pair.ink)).wrap());
    };
    frame
        .show(ui, |ui| {
            ui.set_width(ui.available_width());
            let Some(next) = next else {
                ui.horizontal(draw_text);
                return false;
            };
            let line = paint::line(ui, message, egui::TextStyle::Body, f32::INFINITY);
            if line.size().x + next.width(ui) + 3.0 * theme::XL <= ui.available_width() {
                ui.horizontal(|ui| {
                    draw_text(ui);
                    next.ui(ui).clicked()
                })
                .inner
            } else {
                // A text of several lines leaves no room for the button beside it.
                ui.horizontal(draw_text);
                next.ui(ui).clicked()
            }
        })
        .inner
}

/// Time between two updates of a share that is done.
pub const PROGRESS_PACE: std::time::Duration = std::time::Duration::from_millis(250);

/// A sentence that is shown while the user has to wait. Its icon isn't animated.
pub fn waiting(ui: &mut Ui, message: &str) -> Response {
    ui.horizontal(|ui| {
        text::icon(ui, icon::LOADER);
        let response = text::muted(ui, message);
        response.widget_info(|| WidgetInfo::labeled(Role::Status, true, message));
        response
    })
    .inner
}

/// Like [`waiting`], with the share of the work that is done, if that is known.
pub fn waiting_for(ui: &mut Ui, message: &str, percent: Option<u64>) {
    ui.ctx().request_repaint_after(PROGRESS_PACE);
    ui.horizontal(|ui| {
        waiting(ui, message);
        percent.map(|it| text::muted(ui, &tr!("widgets-percent-done", n = it)))
    });
}

/// The reason why something failed, in a box, if it did.
pub fn failure(ui: &mut Ui, failure: Option<&Advice>) {
    if let Some(Advice { headline, remedy }) = failure {
        error_card(ui, headline, remedy, None);
    }
}
