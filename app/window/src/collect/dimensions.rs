//! The strip above the table of people: each dimension with the people who answer it.

use egui::{Align, Layout, Rect, Role, Stroke, StrokeKind, Ui, UiBuilder, Vec2, WidgetInfo};
use muster_view::text::i18n::tr;

use super::{
    action::CollectAction,
    data::{CollectPage, DimensionPeople},
    questions,
};
use crate::{
    theme,
    widgets::{
        Button,
        people::{self, PersonBadge},
        text, to_f32,
    },
};

const MIN_WIDTH: f32 = 120.0;
const HEIGHT: f32 = 58.0;
const AVATAR_SIZE: f32 = 22.0;
/// Width of a cell from which it has room for avatars beside the number.
const ROOMY_WIDTH: f32 = 160.0;
const MAX_AVATARS: usize = 3;

/// Draws the strip, in several lines if necessary.
pub(super) fn ui(
    ui: &mut Ui,
    page: &CollectPage,
    read_only: Option<&str>,
    chosen: &mut Option<CollectAction>,
) {
    let (count, width, colors) = (page.coverage.len(), ui.available_width(), theme::colors(ui));
    let Some(most) = (1..=count).rfind(|it| to_f32(*it) * MIN_WIDTH <= width) else { return };
    let lines = count.div_ceil(most);
    let columns = count.div_ceil(lines);
    let (_, whole) = ui.allocate_space(Vec2::new(width, HEIGHT * to_f32(lines)));
    let (size, edge) = (Vec2::new(width / to_f32(columns), HEIGHT), Stroke::new(1.0, colors.line));
    ui.painter().rect(whole, theme::CORNER_CARD, colors.card, edge, StrokeKind::Inside);
    for (index, dimension) in page.coverage.iter().enumerate() {
        let place = Vec2::new(to_f32(index % columns), to_f32(index / columns));
        let rect = Rect::from_min_size(whole.min + place * size, size);
        if dimension.rows.is_empty() {
            ui.painter().rect_filled(rect.shrink(3.0), theme::CORNER, colors.warn.fill);
        }
        if index % columns > 0 {
            ui.painter().vline(rect.left(), rect.y_range(), edge);
        }
        let inner = UiBuilder::new().max_rect(rect.shrink2(Vec2::new(theme::M, 6.0)));
        let mut cell = ui.new_child(inner.layout(Layout::top_down(Align::Min)));
        cell.spacing_mut().item_spacing = Vec2::new(2.0, 0.0);
        let name = format!("{} · {}", dimension.title, describe_count(dimension));
        text::body_line(&mut cell, &dimension.title)
            .widget_info(|| WidgetInfo::labeled(Role::Label, true, &name));
        cell.horizontal(|ui| draw_people(ui, page, dimension, read_only, chosen));
    }
    ui.add_space(theme::XS);
}

fn describe_count(dimension: &DimensionPeople) -> String {
    tr!("collect-people-count", n = dimension.rows.len())
}

fn draw_people(
    ui: &mut Ui,
    page: &CollectPage,
    dimension: &DimensionPeople,
    read_only: Option<&str>,
    chosen: &mut Option<CollectAction>,
) {
    if dimension.rows.is_empty() && page.rows.iter().any(|it| it.can_assign) {
        let label = tr!("collect-ask-someone");
        let name = format!("{label}: {}", dimension.title);
        let button = Button::link(label).name(&name).why_not(read_only).ui(ui);
        let nodes = std::slice::from_ref(&dimension.id);
        return questions::draw_people_menu(&button, page, nodes, chosen);
    }
    let rows = dimension.rows.iter().filter_map(|it| page.rows.get(*it));
    if ui.available_width() >= ROOMY_WIDTH {
        for row in rows.clone().take(MAX_AVATARS) {
            if row.member.is_some() {
                let person = PersonBadge { name: &row.name, seniority: row.seniority };
                people::unnamed_avatar(ui, person, AVATAR_SIZE);
            } else {
                people::invited_avatar(ui, &row.name, AVATAR_SIZE);
            }
        }
        ui.add_space(theme::XS);
    }
    let names = rows.map(|it| it.name.as_str()).collect::<Vec<_>>().join(", ");
    let count = text::small_line(ui, &describe_count(dimension));
    if !names.is_empty() {
        ui.ctx().accesskit_node_builder(count.id, |it| it.set_description(names.as_str()));
        count.on_hover_text(names);
    }
}
