//! Compact drop-down lists for the choices about a table. A long list has a field that filters it.

use egui::{
    Color32, FocusDirection, Key, Modifiers, Popup, Response, Role, Sense, Stroke, StrokeKind,
    TextWrapMode, Ui, Vec2, WidgetInfo,
};
use muster_core::{
    import::{
        mapping::{Selector, SelectorState},
        table_import::TableChoice,
    },
    text::i18n::tr,
};

use super::{field, paint, popup, text};
use crate::theme::{self, ColorPair, icon};

/// Height of a closed list.
pub const HEIGHT: f32 = 26.0;
/// Width of a closed list without its text.
const PADDING: f32 = 38.0;
const MAX_TEXT_WIDTH: f32 = 220.0;
/// Number of characters above which an option wraps.
const LONG_OPTION: usize = 72;
/// Number of options above which a list can be filtered.
const MANY_OPTIONS: usize = 11;

/// Place of a list, which decides its colours and whether Tab visits it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SelectorPlace {
    Form,
    /// Above the column that has the table's cursor.
    CurrentColumn,
    /// Above a column that the arrow keys lead to.
    OtherColumn,
}

/// State of an open list, in egui's memory.
#[derive(Debug, Clone, Default)]
struct OpenList {
    query: String,
    has_taken_focus: bool,
}

/// Returns the width of the closed list.
pub fn width(ui: &Ui, selector: &Selector) -> f32 {
    paint::line(ui, &selector.shown, theme::caption(), MAX_TEXT_WIDTH).size().x.ceil() + PADDING
}

/// Draws `label` and the list in a wrapping row, which doesn't break between them. Returns the
/// user's choice.
pub fn labelled<'a>(ui: &mut Ui, label: &str, selector: &'a Selector) -> Option<&'a TableChoice> {
    let galley = paint::line(ui, label, egui::TextStyle::Body, ui.max_rect().width() / 2.0);
    let size = Vec2::new(galley.size().x + theme::S + width(ui, selector), HEIGHT);
    let (_, rect) = ui.allocate_space(size);
    let (label_rect, list_rect) =
        rect.split_left_right_at_x(rect.left() + galley.size().x + theme::S);
    if label.contains('…') || galley.elided {
        ui.interact(label_rect, ui.next_auto_id().with(label), Sense::hover())
            .on_hover_text(&selector.label);
    }
    paint::start_at(ui.painter(), rect.left_center(), galley, theme::colors(ui).ink);
    let mut ui = ui.new_child(egui::UiBuilder::new().max_rect(list_rect));
    let button = button(&mut ui, &selector.label, selector, SelectorPlace::Form);
    list(&button, selector)
}

/// Draws the closed list. Screen readers say `name` and its value.
pub fn button(ui: &mut Ui, name: &str, selector: &Selector, place: SelectorPlace) -> Response {
    let colors = theme::colors(ui);
    let galley = paint::line(ui, &selector.shown, theme::caption(), MAX_TEXT_WIDTH);
    let sense = if place == SelectorPlace::OtherColumn { Sense::CLICK } else { Sense::click() };
    let (rect, response) = ui.allocate_exact_size(Vec2::new(width(ui, selector), HEIGHT), sense);
    let is_in_form = place == SelectorPlace::Form;
    let ColorPair { fill, ink } = match selector.state {
        SelectorState::Open => ColorPair { fill: colors.selected.ink, ink: colors.selected.fill },
        SelectorState::Unused => ColorPair { fill: colors.well, ink: colors.info.ink },
        _ if is_in_form => ColorPair { fill: colors.card, ink: colors.ink },
        SelectorState::Set | SelectorState::Proposed => colors.selected,
    };
    let edge = if is_in_form { colors.edge } else { Color32::TRANSPARENT };
    let edge = Stroke::new(1.0, if response.hovered() { ink } else { edge });
    let painter = ui.painter();
    let is_cut = galley.elided;
    painter.rect(rect, paint::corner(), fill, edge, StrokeKind::Inside);
    paint::start_at(painter, rect.left_center() + Vec2::X * 10.0, galley, ink);
    paint::icon(painter, rect.right_center() - Vec2::X * 15.0, icon::CHEVRON_DOWN, 14.0, ink);
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    let is_proposed = selector.state == SelectorState::Proposed;
    response.widget_info(|| WidgetInfo::labeled(Role::ComboBox, enabled, name));
    ui.ctx().accesskit_node_builder(response.id, |it| {
        it.set_value(selector.shown.as_str());
        if is_proposed {
            it.set_description(tr!("mapping-proposed"));
        }
    });
    let mut response = response.on_hover_cursor(egui::CursorIcon::PointingHand);
    if is_proposed {
        painter.circle_filled(rect.right_top() + Vec2::new(-2.0, 2.0), 3.0, colors.accent);
        response = response.on_hover_text(tr!("mapping-proposed"));
    }
    if is_cut { response.on_hover_text(&selector.shown) } else { response }
}

/// Draws the options below `button` while they are open, and returns the user's choice. If a key
/// closes them, the button gets the focus back.
pub fn list<'a>(button: &Response, selector: &'a Selector) -> Option<&'a TableChoice> {
    let ctx = &button.ctx;
    let mut chosen = None;
    let earlier: Option<OpenList> = ctx.data(|it| it.get_temp(button.id));
    let was_open = earlier.is_some();
    let mut state = earlier.unwrap_or_default();
    popup::show(button, |ui| {
        chosen = draw_options(ui, selector, &mut state);
        if chosen.is_some() {
            ui.close();
        }
    });
    if Popup::is_id_open(ctx, Popup::default_response_id(button)) {
        ctx.data_mut(|it| it.insert_temp(button.id, state));
    } else if was_open {
        ctx.data_mut(|it| it.remove::<OpenList>(button.id));
        if !ctx.input(|it| it.pointer.any_click()) {
            button.request_focus();
        }
    }
    chosen
}

fn draw_options<'a>(
    ui: &mut Ui,
    selector: &'a Selector,
    state: &mut OpenList,
) -> Option<&'a TableChoice> {
    let mut stops = Vec::new();
    let mut chosen = None;
    if selector.options.len() > MANY_OPTIONS {
        // A popup that has shrunk with the filter wouldn't grow again.
        ui.set_min_height(ui.ctx().content_rect().height().min(640.0) / 2.0);
        let name = tr!("mapping-filter");
        stops.push(field::bare(ui, name, name, MAX_TEXT_WIDTH, &mut state.query));
    }
    let first_stop = if stops.is_empty() { selector.current.unwrap_or(0) } else { 0 };
    let query = state.query.trim().to_lowercase();
    let takes_first = !query.is_empty()
        && stops.iter().any(Response::lost_focus)
        && ui.input(|it| it.key_pressed(Key::Enter));
    let options = selector.options.iter().enumerate();
    for (index, option) in options.filter(|(_, offer)| offer.label.to_lowercase().contains(&query))
    {
        let is_long = option.label.chars().count() > LONG_OPTION;
        ui.style_mut().wrap_mode =
            Some(if is_long { TextWrapMode::Wrap } else { TextWrapMode::Extend });
        let entry = ui.selectable_label(selector.current == Some(index), &option.label);
        if entry.clicked() || (takes_first && chosen.is_none()) {
            chosen = Some(&option.choice);
        }
        stops.push(entry);
    }
    if stops.len() == 1 && !query.is_empty() {
        text::small(ui, tr!("mapping-no-match"));
    }
    let focused = stops.iter().position(Response::has_focus);
    let next = if !state.has_taken_focus {
        state.has_taken_focus = !ui.is_sizing_pass();
        Some(first_stop)
    } else if take_key(ui, Key::ArrowDown) > 0 {
        Some(focused.map_or(0, |it| it + 1))
    } else if take_key(ui, Key::ArrowUp) > 0 {
        focused.and_then(|it| it.checked_sub(1))
    } else {
        None
    };
    if let Some(stop) = next.and_then(|it| stops.get(it)) {
        stop.request_focus();
    }
    chosen
}

/// Counts and consumes the presses of `key`, and keeps egui from moving the focus for them.
pub(super) fn take_key(ui: &Ui, key: Key) -> usize {
    let presses = ui.input_mut(|it| it.count_and_consume_key(Modifiers::NONE, key));
    if presses > 0 {
        ui.memory_mut(|it| it.move_focus(FocusDirection::None));
    }
    presses
}
