//! The cards of Result with the dimensions and the essentials.

use egui::{Frame, Margin, Stroke, Ui};
use muster_core::{
    charts::scores,
    result::page::{BoardSummary, PageEntry},
    text::i18n::tr,
};

use crate::{
    theme::{self, ColorPair, icon},
    widgets::{chart, layout, status, text},
};

/// Width from which the cards share a row, and the share of the essentials.
const MIN_TWO_COLUMN_WIDTH: f32 = 760.0;
const SIDE_SHARE: f32 = 0.31;

pub(super) fn ui(ui: &mut Ui, view: &BoardSummary) {
    let (has_chart, has_side) = (!view.scores.rows.is_empty(), !view.essentials.is_empty());
    if has_chart && has_side && ui.available_width() > MIN_TWO_COLUMN_WIDTH {
        ui.add_space(theme::XS);
        return draw_side_by_side(ui, view);
    }
    if has_chart {
        compact_card(ui, |ui| draw_chart(ui, view));
    }
    if has_side {
        compact_card(ui, |ui| draw_essentials(ui, view));
    }
}

/// Draws a card with little space between its lines, so that all of Result is in view.
pub(super) fn compact_card(ui: &mut Ui, content: impl FnOnce(&mut Ui)) {
    let colors = theme::colors(ui);
    let frame = Frame::new()
        .fill(colors.card)
        .stroke(Stroke::new(1.0, colors.line))
        .corner_radius(theme::CORNER_CARD);
    frame.inner_margin(Margin::symmetric(18, 10)).show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.spacing_mut().interact_size.y = 24.0;
        layout::stack(ui, theme::XS, content);
    });
}

/// Draws both cards with the same height.
fn draw_side_by_side(ui: &mut Ui, view: &BoardSummary) {
    let id = ui.make_persistent_id("cards");
    let last_height: f32 = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    let side = ui.available_width() * SIDE_SHARE;
    let widths = [ui.available_width() - side - theme::M, side];
    let mut height = 0.0_f32;
    ui.horizontal_top(|ui| {
        ui.spacing_mut().item_spacing.x = theme::M;
        for (width, draw) in widths.into_iter().zip([draw_chart, draw_essentials]) {
            ui.vertical(|ui| {
                ui.set_width(width);
                compact_card(ui, |ui| {
                    ui.set_min_height(last_height);
                    height = height.max(ui.vertical(|ui| draw(ui, view)).response.rect.height());
                });
            });
        }
    });
    if (height - last_height).abs() > 0.5 {
        ui.data_mut(|it| it.insert_temp(id, height));
        ui.ctx().request_discard("the cards were measured");
    }
}

fn draw_chart(ui: &mut Ui, view: &BoardSummary) {
    let content = view.chart();
    ui.horizontal(|ui| {
        text::heading(ui, &content.title);
        let legend = scores::draw_legend(&content);
        if (1.0..ui.available_width()).contains(&legend.width) {
            layout::at_right(ui, |ui| drop(chart::show(ui, &legend)));
        }
    });
    chart::show(ui, &scores::draw_rows(&content, ui.available_width(), 0.0).0);
}

fn draw_essentials(ui: &mut Ui, view: &BoardSummary) {
    let met = view.essentials.iter().filter(|it| it.is_met == Some(true)).count();
    ui.horizontal(|ui| {
        text::heading(ui, tr!("board-essentials"));
        layout::at_right(ui, |ui| {
            drop(text::small(ui, &tr!("results-of", n = met, of = view.essentials.len())));
        });
    });
    draw_entries(ui, &view.essentials);
}

/// Draws each entry after its tick or cross.
pub(super) fn draw_entries(ui: &mut Ui, entries: &[PageEntry]) {
    let colors = theme::colors(ui);
    for entry in entries {
        let (icon, name, pair) = match entry.is_met {
            Some(true) => (icon::CHECK, tr!("board-met"), colors.good),
            Some(false) => (icon::X, tr!("board-not-met"), colors.bad),
            None => {
                (icon::MINUS, tr!("board-open"), ColorPair { fill: colors.well, ink: colors.muted })
            }
        };
        ui.horizontal(|ui| {
            status::disc(ui, icon, name, pair);
            text::body(ui, &entry.text);
        });
    }
}
