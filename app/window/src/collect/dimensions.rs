//! The strip above the table of people: each dimension with the people who answer it. A click changes them.

use egui::{Align, Layout, Rect, Role, Stroke, StrokeKind, Ui, UiBuilder, Vec2, WidgetInfo};
use muster_base::ids::NodeId;
use muster_core::text::i18n::tr;
use muster_model::people::sharing::Share;
use muster_scoring::framework::Node;

use super::{
    Drafts,
    action::{CollectAction, Offer},
    data::{CollectPage, DimensionPeople},
};
use crate::{
    page::PageContext,
    theme::{self, icon},
    widgets::{
        field, layout,
        people::{self, PersonBadge},
        popup, text, to_f32,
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
    cx: &PageContext<'_, Drafts>,
    page: &CollectPage,
    chosen: &mut Option<CollectAction>,
) {
    let count = page.coverage.len();
    let width = ui.available_width();
    let colors = theme::colors(ui);
    let Some(most) = (1..=count).rfind(|it| to_f32(*it) * MIN_WIDTH <= width) else { return };
    let lines = count.div_ceil(most);
    let columns = count.div_ceil(lines);
    let (_, whole) = ui.allocate_space(Vec2::new(width, HEIGHT * to_f32(lines)));
    let size = Vec2::new(width / to_f32(columns), HEIGHT);
    let edge = Stroke::new(1.0, colors.line);
    ui.painter().rect(whole, theme::CORNER_CARD, colors.card, edge, StrokeKind::Inside);
    let can_change = cx.read_only().is_none() && page.rows.iter().any(|it| it.can_assign);
    for (index, dimension) in page.coverage.iter().enumerate() {
        let place = Vec2::new(to_f32(index % columns), to_f32(index / columns));
        let rect = Rect::from_min_size(whole.min + place * size, size);
        if dimension.rows.is_empty() {
            ui.painter().rect_filled(rect.shrink(3.0), theme::CORNER, colors.warn.fill);
        }
        if index % columns > 0 {
            ui.painter().vline(rect.left(), rect.y_range(), edge);
        }
        let inner = UiBuilder::new()
            .id_salt(&dimension.id)
            .max_rect(rect.shrink2(Vec2::new(theme::M, 6.0)));
        let mut cell = ui.new_child(inner.layout(Layout::top_down(Align::Min)));
        cell.spacing_mut().item_spacing = Vec2::new(2.0, 0.0);
        if can_change {
            let name = tr!("collect-people-for", title = &dimension.title);
            let button = layout::area_button(&cell, rect.shrink(3.0), &name);
            popup::show(&button, |ui| draw_menu(ui, cx, page, dimension, chosen));
        }
        text::let_clicks_through(&mut cell);
        let name = format!("{} · {}", dimension.title, describe_count(dimension));
        text::strong_line(&mut cell, &dimension.title)
            .widget_info(|| WidgetInfo::labeled(Role::Label, true, &name));
        cell.horizontal(|ui| {
            draw_people(ui, page, dimension);
            if can_change {
                text::icon_in(ui, icon::CHEVRON_DOWN, 13.0, colors.muted);
            }
        });
    }
    ui.add_space(theme::XS);
}

fn describe_count(dimension: &DimensionPeople) -> String {
    match (dimension.rows.len(), dimension.unassigned) {
        (0, _) => tr!("collect-no-one").to_owned(),
        (n, 0) => tr!("bundles-n-people", n = n),
        (_, n) => tr!("collect-unassigned", n = n),
    }
}

/// Draws a tick box for each person.
fn draw_menu(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    page: &CollectPage,
    dimension: &DimensionPeople,
    chosen: &mut Option<CollectAction>,
) {
    let Some(node) = cx.framework().and_then(|it| it.node(&dimension.id)) else { return };
    for (index, row) in page.rows.iter().enumerate() {
        let pending = row.member.and_then(|it| cx.drafts.page.pending.get(&(it, node.id.clone())));
        let mut is_assigned = pending.copied().unwrap_or_else(|| dimension.rows.contains(&index));
        if !row.can_assign && row.invitation.is_none() {
            continue;
        }
        let tick = field::bare_tick(ui, &mut is_assigned, &row.name);
        let name = format!("{}: {}", row.name, dimension.title);
        tick.widget_info(|| WidgetInfo::selected(Role::CheckBox, true, is_assigned, &name));
        if !tick.changed() {
            continue;
        }
        if let Some(invitation) = row.invitation {
            let others = row.assigned.iter().filter(|it| **it != node.id && !is_below(node, it));
            let dimensions = others.chain(is_assigned.then_some(&node.id)).cloned().collect();
            *chosen = Some(CollectAction::InviteFor(invitation, Share::Chosen(dimensions)));
            ui.close();
        } else if let Some(member) = row.member {
            // Undo gives back all that is named here, so a person with only some of its questions doesn't lose the dimension.
            let is_whole = is_assigned || pending.is_some() || row.assigned.contains(&node.id);
            let mut dimensions = Vec::from_iter(is_whole.then(|| node.id.clone()));
            dimensions.extend(
                row.assigned.iter().filter(|it| !is_assigned && is_below(node, it)).cloned(),
            );
            *chosen = Some(CollectAction::Assign { member, dimensions, is_assigned });
        }
    }
    if cx.review().is_some_and(|it| it.revealed.is_none()) {
        Offer::new(tr!("collect-ask-someone"), CollectAction::AddPeopleFor(node.id.clone()))
            .draw_entry(ui, "", chosen);
    }
}

fn is_below(node: &Node, id: &NodeId) -> bool {
    node.children.iter().any(|it| it.id == *id || is_below(it, id))
}

fn draw_people(ui: &mut Ui, page: &CollectPage, dimension: &DimensionPeople) {
    let rows = dimension.rows.iter().filter_map(|it| page.rows.get(*it));
    if ui.available_width() >= ROOMY_WIDTH && dimension.unassigned == 0 {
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
