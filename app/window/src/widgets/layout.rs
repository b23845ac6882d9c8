//! Page layout: a column with its header, sections, cards, rows and table cells.

use std::panic::Location;

use egui::{
    Align, CornerRadius, Frame, Id, InnerResponse, Key, Layout, Margin, Modifiers, Response, Role,
    ScrollArea, Sense, Stroke, StrokeKind, Ui, UiBuilder, Vec2, WidgetInfo,
};

use super::{Button, ToggleState, dialog, paint, text};
use crate::theme::{self, icon::Icon};

/// A scrolling page at most `width` wide, with a title, an explanation and actions at the right.
pub fn page<R>(
    ui: &mut Ui,
    width: f32,
    head: &PageHead<'_>,
    actions: impl FnOnce(&mut Ui),
    content: impl FnOnce(&mut Ui) -> R,
) -> R {
    column(ui, width, |ui| {
        header(ui, head, actions);
        content(ui)
    })
}

/// A [`page`] without actions.
pub fn plain_page(ui: &mut Ui, width: f32, head: &PageHead<'_>, content: impl FnOnce(&mut Ui)) {
    page(ui, width, head, |_| {}, content);
}

/// Header of a page.
#[derive(Debug, Clone, Copy)]
pub struct PageHead<'a> {
    pub title: &'a str,
    /// Subtitle; may be empty.
    pub subtitle: &'a str,
}

/// Returns whether the window has so little height that pages have to save space. Very large text
/// has the same effect.
pub fn has_little_height(ui: &Ui) -> bool {
    ui.ctx().content_rect().height() < 500.0
}

/// A scrolling column at the content edge, at most `width` wide. It doesn't move when the scroll
/// bar appears.
pub fn column<R>(ui: &mut Ui, width: f32, content: impl FnOnce(&mut Ui) -> R) -> R {
    indented_column(ui, width, 0.0, content)
}

/// Returns the indent that puts a column of `width` into the middle of the page.
pub fn centring_indent(ui: &Ui, width: f32) -> f32 {
    ((ui.available_width() - width) / 2.0 - theme::XL).max(0.0).floor()
}

/// A [`column()`] that begins `indent` to the right of the content edge. Keys scroll it.
pub fn indented_column<R>(
    ui: &mut Ui,
    width: f32,
    indent: f32,
    content: impl FnOnce(&mut Ui) -> R,
) -> R {
    let height = ui.available_height();
    let width_without_bar = ui.available_width() - ui.spacing().scroll.allocated_width();
    let top = if has_little_height(ui) { theme::S } else { theme::XL };
    ScrollArea::vertical()
        .auto_shrink([false, false])
        .show(ui, |ui| {
            let available = ui.available_rect_before_wrap();
            let width = (width_without_bar - 2.0 * theme::XL).min(width).max(240.0);
            let from = available.min + egui::vec2(theme::XL + indent, top);
            let rect = egui::Rect::from_min_max(from, egui::pos2(from.x + width, available.max.y));
            let inner = ui.scope_builder(UiBuilder::new().max_rect(rect), |ui| {
                ui.set_width(width);
                content(ui)
            });
            ui.add_space(theme::XL);
            scroll_by_keys(ui, height);
            inner.inner
        })
        .inner
}

/// Scrolls the area around `ui`, of which `height` is visible, with the keys that no widget has
/// used.
pub fn scroll_by_keys(ui: &Ui, height: f32) {
    if ui.ctx().text_edit_focused() || dialog::is_any_open(ui.ctx()) {
        return;
    }
    let line = 2.0 * theme::XL;
    let page = height * 0.9;
    let all = ui.min_rect().height();
    let mut keys =
        vec![(Key::PageDown, page), (Key::PageUp, -page), (Key::End, all), (Key::Home, -all)];
    if ui.memory(|it| it.focused().is_none()) {
        keys.extend([(Key::ArrowDown, line), (Key::ArrowUp, -line), (Key::Space, page)]);
    }
    for (key, down) in keys {
        if ui.input_mut(|it| it.consume_key(Modifiers::NONE, key)) {
            ui.scroll_with_delta(Vec2::new(0.0, -down));
        }
    }
}

/// The title of a page with `actions` at its right, in reading order, and its subtitle.
pub fn header(ui: &mut Ui, head: &PageHead<'_>, actions: impl FnOnce(&mut Ui)) {
    title_with_controls(ui, head.title, actions);
    text::optional(ui, text::muted, head.subtitle);
    ui.add_space(theme::L);
}

/// The title of a page with `controls` at its right, or below it if there is no room.
///
/// The width of the controls is measured when they are drawn for the first time.
pub fn title_with_controls(ui: &mut Ui, title: &str, controls: impl FnOnce(&mut Ui)) {
    let id = Id::unique(("controls", ui.scope_id(), title));
    let controls = |ui: &mut Ui| {
        ui.spacing_mut().interact_size.y = theme::FIELD;
        controls(ui);
    };
    let available = ui.available_width();
    let max_title_width = (available * 0.66).max(200.0);
    let title_width = paint::line(ui, title, theme::title(), f32::INFINITY).size().x;
    let title_width = title_width.min(max_title_width) + ui.spacing().item_spacing.x;
    let is_too_wide = |controls_width: f32| title_width + controls_width > available + 1.0;
    if ui.data(|it| it.get_temp(id)).is_some_and(is_too_wide) {
        text::title(ui, title);
        ui.horizontal_wrapped(controls);
        return;
    }
    let row = ui.horizontal(|ui| {
        // Buttons of both heights share a centre line.
        ui.set_min_height(theme::FIELD);
        ui.vertical(|ui| {
            ui.set_max_width(max_title_width);
            text::title(ui, title);
        });
        at_right(ui, controls)
    });
    ui.data_mut(|it| it.insert_temp(id, row.inner));
    if is_too_wide(row.inner) {
        ui.ctx().request_repaint();
    }
}

/// Puts `controls` at the right end of a row, and returns their width. Tab visits them from left to
/// right.
#[track_caller]
pub fn at_right(ui: &mut Ui, controls: impl FnOnce(&mut Ui)) -> f32 {
    // The width is remembered for each place in the code and on the page.
    let id = Id::unique((Location::caller(), ui.scope_id()));
    let last_width: f32 = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    let mut rect = ui.available_rect_before_wrap();
    rect.min.x = (rect.right() - last_width).floor().max(rect.left());
    // Buttons shorten their text to the room that they find, which would falsify the measurement.
    rect.max.x = rect.left() + ui.ctx().content_rect().width();
    let builder = UiBuilder::new().max_rect(rect).layout(Layout::left_to_right(Align::Center));
    let mut row = ui.new_child(builder);
    controls(&mut row);
    let width = row.min_rect().width();
    ui.advance_cursor_after_rect(
        row.min_rect().intersect(ui.max_rect().expand2(Vec2::Y * rect.height())),
    );
    if (width - last_width).abs() > 0.5 {
        ui.data_mut(|it| it.insert_temp(id, width));
        ui.ctx().request_discard("controls at the right were measured");
    }
    width
}

/// Height of a [`with_footer`] footer of one row.
pub const FOOTER: f32 = theme::FIELD + 2.0 * theme::M;

/// Draws `content` above a footer that doesn't scroll. The footer is a row, and follows the content
/// in the order of Tab.
pub fn with_footer<S>(
    ui: &mut Ui,
    shared: &mut S,
    content: impl FnOnce(&mut Ui, &mut S),
    footer: impl FnOnce(&mut Ui, &mut S),
) {
    let all = ui.available_rect_before_wrap();
    let (above, below) = all.split_top_bottom_at_y(all.bottom() - FOOTER);
    let above = super::toast::make_room_above_footer(ui, above);
    ui.scope_builder(UiBuilder::new().id_salt("content").max_rect(above), |ui| {
        ui.set_clip_rect(above.intersect(ui.clip_rect()));
        content(ui, shared);
    });
    ui.painter().hline(below.x_range(), below.top(), Stroke::new(1.0, theme::colors(ui).line));
    let row = UiBuilder::new()
        .id_salt("footer")
        .max_rect(below.shrink2(Vec2::new(theme::XL, theme::M)))
        .layout(Layout::left_to_right(Align::Center));
    ui.scope_builder(row, |ui| {
        ui.spacing_mut().interact_size.y = theme::FIELD;
        footer(ui, shared);
    });
}

/// A section of a page: a heading, then the content.
pub fn section<R>(ui: &mut Ui, title: &str, content: impl FnOnce(&mut Ui) -> R) -> R {
    section_with_actions(ui, title, |_| {}, content)
}

/// A [`section`] with actions at the right of its heading.
pub fn section_with_actions<R>(
    ui: &mut Ui,
    title: &str,
    actions: impl FnOnce(&mut Ui),
    content: impl FnOnce(&mut Ui) -> R,
) -> R {
    ui.add_space(theme::S);
    ui.horizontal(|ui| {
        text::heading(ui, title);
        ui.with_layout(Layout::right_to_left(Align::Center), actions);
    });
    let inner = content(ui);
    ui.add_space(theme::L);
    inner
}

/// A card.
pub fn card<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) -> InnerResponse<R> {
    let colors = theme::colors(ui);
    card_frame(colors).show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.vertical(content).inner
    })
}

/// Draws a preview of a text, set apart by a thin border.
pub fn quoted<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) -> InnerResponse<R> {
    let colors = theme::colors(ui);
    let frame = Frame::new()
        .stroke(Stroke::new(1.0, colors.line))
        .corner_radius(paint::corner())
        .inner_margin(Margin::symmetric(12, 8));
    frame.show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.vertical(content).inner
    })
}

/// Returns the frame of a card.
pub fn card_frame(colors: &theme::ThemeColors) -> Frame {
    Frame::new()
        .fill(colors.card)
        .stroke(Stroke::new(1.0, colors.line))
        .corner_radius(CornerRadius::same(theme::CORNER_CARD))
        .inner_margin(Margin::same(16))
}

/// A card that acts as a button. `name` describes the action.
pub fn card_button(ui: &mut Ui, name: &str, content: impl FnOnce(&mut Ui)) -> Response {
    let colors = theme::colors(ui);
    let builder = UiBuilder::new().id_salt(name).sense(Sense::click());
    let response = ui
        .scope_builder(builder, |ui| {
            text::let_clicks_through(ui);
            let is_hovered = ui.response().hovered();
            let edge = if is_hovered { colors.accent } else { colors.line };
            let frame = card_frame(colors).stroke(Stroke::new(1.0, edge));
            frame.show(ui, |ui| {
                ui.set_width(ui.available_width());
                ui.vertical(content);
            });
        })
        .response;
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, name));
    paint::focus(ui, &response, colors);
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// Makes `rect` a button called `name`. The caller draws its content afterwards.
pub fn area_button(ui: &Ui, rect: egui::Rect, name: &str) -> Response {
    let colors = theme::colors(ui);
    let response = ui.interact(rect, ui.make_persistent_id("area"), Sense::click());
    if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    paint::focus(ui, &response, colors);
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, name));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// A row of a list that acts as a button. `name` describes the action; a right click offers to copy
/// it.
pub fn row_button(
    ui: &mut Ui,
    name: &str,
    selected: impl Into<ToggleState>,
    content: impl FnOnce(&mut Ui),
) -> Response {
    let colors = theme::colors(ui);
    let selected = selected.into().is_on();
    let builder = UiBuilder::new().id_salt(name).sense(Sense::click());
    let response = ui
        .scope_builder(builder, |ui| {
            text::let_clicks_through(ui);
            let fill = match (selected, ui.response().hovered()) {
                (true, _) => colors.selected.fill,
                (false, true) => colors.hover,
                (false, false) => egui::Color32::TRANSPARENT,
            };
            let frame = Frame::new()
                .fill(fill)
                .corner_radius(paint::corner())
                .inner_margin(Margin::symmetric(8, 4));
            frame.show(ui, |ui| {
                ui.set_width(ui.available_width());
                ui.spacing_mut().interact_size.y = 20.0;
                ui.horizontal(|ui| {
                    ui.set_min_height(20.0);
                    content(ui);
                });
            });
        })
        .response;
    response.widget_info(|| WidgetInfo::selected(Role::Button, true, selected, name));
    text::offer_copy(&response, name);
    paint::focus(ui, &response, colors);
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// A link with an arrow that switches `is_open`. The caller draws the content below it.
pub fn fold_link(ui: &mut Ui, label: &str, is_open: &mut bool) {
    let arrow = if *is_open { theme::icon::CHEVRON_DOWN } else { theme::icon::CHEVRON_RIGHT };
    let link = Button::link(label).icon(arrow).ui(ui);
    *is_open ^= link.clicked();
    ui.ctx().accesskit_node_builder(link.id, |it| it.set_expanded(*is_open));
}

/// A [`fold_link`] that keeps its own state, with `content` in a frame below it.
pub fn folded(ui: &mut Ui, label: &str, content: impl FnOnce(&mut Ui)) {
    let id = ui.make_persistent_id(label);
    let mut is_open = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    fold_link(ui, label, &mut is_open);
    ui.data_mut(|it| it.insert_temp(id, is_open));
    if is_open {
        quoted(ui, content);
    }
}

/// A thin horizontal line.
pub fn rule(ui: &mut Ui) {
    let colors = theme::colors(ui);
    let size = egui::vec2(ui.available_width(), 1.0);
    let (rect, _) = ui.allocate_exact_size(size, Sense::hover());
    ui.painter().rect_filled(rect, 0.0, colors.line);
}

/// A page without content: an icon, a sentence, and a button for the next step. Returns whether it
/// was pressed.
pub fn empty(ui: &mut Ui, icon: Icon, sentence: &str, next: Option<&str>) -> bool {
    let colors = theme::colors(ui);
    ui.vertical_centered(|ui| {
        ui.add_space(theme::XL * 2.0);
        let (rect, _) = ui.allocate_exact_size(Vec2::splat(56.0), Sense::hover());
        ui.painter().circle_filled(rect.center(), 28.0, colors.well);
        paint::icon(ui.painter(), rect.center(), icon, 24.0, colors.muted);
        ui.add_space(theme::S);
        ui.scope(|ui| {
            ui.set_max_width(420.0);
            text::muted(ui, sentence);
        });
        ui.add_space(theme::M);
        next.is_some_and(|it| Button::primary(it).ui(ui).clicked())
    })
    .inner
}

/// A coloured box with an icon, for content that should be read first.
pub fn callout(ui: &mut Ui, pair: theme::ColorPair, icon: Icon, content: impl FnOnce(&mut Ui)) {
    let frame = Frame::new()
        .fill(pair.fill)
        .corner_radius(CornerRadius::same(theme::CORNER_CARD))
        .inner_margin(Margin::symmetric(16, 12));
    let shown = frame.show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.horizontal_top(|ui| {
            text::icon_in(ui, icon, 18.0, pair.ink);
            ui.vertical(content);
        });
    });
    let stroke = Stroke::new(1.0, theme::faded(pair.ink, 0.25));
    let corner = CornerRadius::same(theme::CORNER_CARD);
    ui.painter().rect_stroke(shown.response.rect, corner, stroke, StrokeKind::Inside);
}

/// Draws `lines` below each other, `gap` apart.
pub fn stack(ui: &mut Ui, gap: f32, lines: impl FnOnce(&mut Ui)) {
    ui.vertical(|ui| {
        ui.spacing_mut().item_spacing.y = gap;
        lines(ui);
    });
}

/// A row with `controls` from its right end, and `content` in the room that they leave.
pub fn row_with_controls<R>(
    ui: &mut Ui,
    controls: impl FnOnce(&mut Ui),
    content: impl FnOnce(&mut Ui) -> R,
) {
    ui.horizontal(|ui| {
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            controls(ui);
            ui.with_layout(Layout::left_to_right(Align::Center), content);
        });
    });
}

/// Draws `content` so that its widgets keep their focus and open menus when something appears above
/// them.
///
/// `key` has to be unique on the page. With [`Ui::push_id`], ids also depend on the number of
/// earlier widgets.
pub fn keyed<R>(
    ui: &mut Ui,
    key: impl egui::AsIdSalt,
    content: impl FnOnce(&mut Ui) -> R,
) -> InnerResponse<R> {
    ui.scope_builder(UiBuilder::new().scope_id(ui.scope_id().with(key)), content)
}

/// A card that is one of several choices, with an icon before its title.
pub fn choice_card(
    ui: &mut Ui,
    icon: Icon,
    head: &PageHead<'_>,
    selected: impl Into<ToggleState>,
) -> Response {
    let colors = theme::colors(ui);
    let is_on = selected.into().is_on();
    let (rect, response) =
        ui.allocate_exact_size(egui::vec2(ui.available_width(), 60.0), Sense::click());
    let edge = if is_on || response.hovered() { colors.accent } else { colors.line };
    let (fill, ink, width) = if is_on {
        (colors.selected.fill, colors.accent, 2.0)
    } else {
        (colors.card, colors.muted, 1.0)
    };
    let painter = ui.painter();
    let at = |x, y| rect.left_center() + egui::vec2(x, y);
    painter.rect(rect, theme::CORNER_CARD, fill, Stroke::new(width, edge), StrokeKind::Inside);
    paint::icon(painter, at(24.0, 0.0), icon, 18.0, ink);
    let line = |text, style| paint::line(ui, text, style, rect.width() - 52.0);
    paint::start_at(painter, at(46.0, -9.0), line(head.title, theme::strong()), colors.ink);
    paint::start_at(
        painter,
        at(46.0, 10.0),
        line(head.subtitle, egui::TextStyle::Small),
        colors.muted,
    );
    response.widget_info(|| WidgetInfo::selected(Role::RadioButton, true, is_on, head.title));
    paint::focus(ui, &response, colors);
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}
