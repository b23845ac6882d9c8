//! Section of Result with the score, tier and answers of each dimension.

use egui::{Align, Layout, Ui};
use muster_core::{
    charts,
    result::details::{DimensionResult, ReviewResult},
    text::i18n::tr,
};

use super::ladders::draw_possible_tiers;
use crate::widgets::{
    chart,
    layout::{self, section},
    table::{self, RowOrder},
    text, tier,
};

/// A column that the dimensions can be sorted by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DimensionColumn {
    Title,
    Score,
    Tier,
    Answered,
    People,
}

/// Draws the section.
pub(super) fn ui(ui: &mut Ui, result: &ReviewResult, order: &mut RowOrder<DimensionColumn>) {
    section(ui, tr!("results-dimensions"), |ui| {
        draw_table(ui, &result.dimensions, ui.available_width(), order);
    });
}

/// Returns the widths of the columns: title, bar, score, tier, answers, people.
fn column_widths(available: f32) -> [f32; 6] {
    let (score, tier, answered, people) = match available {
        ..520.0 => (60.0, 116.0, 72.0, 52.0),
        ..600.0 => (80.0, 124.0, 78.0, 52.0),
        _ => (84.0, 132.0, 84.0, 56.0),
    };
    let rest = (available - score - tier - answered - people).max(160.0);
    let title = (rest * 0.45).max(if rest < 200.0 { 84.0 } else { 116.0 });
    [title, rest - title, score, tier, answered, people]
}

/// Sorts the dimensions by the chosen column.
fn sort_dimensions(dimensions: &mut [&DimensionResult], order: RowOrder<DimensionColumn>) {
    match order.column() {
        None => {}
        Some(DimensionColumn::Title) => {
            order.sort_by_key(dimensions, |it| Some(it.title.to_lowercase()));
        }
        Some(DimensionColumn::Score) => order.sort_by_key(dimensions, |it| it.exact_score.clone()),
        Some(DimensionColumn::Tier) => {
            order.sort_by_key(dimensions, |it| it.tier.as_ref().map(|tier| tier.rank));
        }
        Some(DimensionColumn::Answered) => order.sort_by_key(dimensions, |it| it.answered),
        Some(DimensionColumn::People) => order.sort_by_key(dimensions, |it| Some(it.people)),
    }
}

/// Draws the table of dimensions.
fn draw_table(
    ui: &mut Ui,
    dimensions: &[DimensionResult],
    available: f32,
    order: &mut RowOrder<DimensionColumn>,
) {
    let mut rows: Vec<&DimensionResult> = dimensions.iter().collect();
    sort_dimensions(&mut rows, *order);
    let widths = column_widths(available);
    table::row(ui, &widths, |row| {
        row.heading(order, Some((DimensionColumn::Title, tr!("results-dimension"))));
        row.cell(|ui| draw_scale_ends(ui, dimensions.first()));
        row.heading(order, Some((DimensionColumn::Score, tr!("results-score"))));
        row.heading(order, Some((DimensionColumn::Tier, tr!("results-tier"))));
        row.heading(order, Some((DimensionColumn::Answered, tr!("results-answered"))));
        row.heading(order, Some((DimensionColumn::People, tr!("results-people"))));
    });
    for dimension in rows {
        layout::rule(ui);
        table::row(ui, &widths, |row| draw_dimension(row, dimension));
    }
}

fn draw_dimension(row: &mut table::TableRow<'_>, dimension: &DimensionResult) {
    row.text(text::strong, &dimension.title);
    row.cell(|ui| {
        let bar = charts::bars::draw_track(&dimension.bar(), ui.available_width());
        let description = if dimension.range.is_empty() {
            dimension.score.clone()
        } else {
            tr!("results-score-range", score = &dimension.score, range = &dimension.range)
        };
        chart::show(ui, &bar).on_hover_text(description);
    });
    row.text(text::body, &dimension.score);
    row.cell(|ui| {
        if let Some(badge) = &dimension.tier {
            tier::badge(ui, &badge.name, badge.rank, badge.tiers);
        } else if dimension.possible_tiers.is_empty() {
            text::muted(ui, "–");
        }
        draw_possible_tiers(ui, &dimension.possible_tiers);
    });
    for cell in dimension.count_cells() {
        row.text(text::muted, &cell);
    }
}

/// Draws the ends of the scale above the bars. They are the same for all dimensions.
fn draw_scale_ends(ui: &mut Ui, dimension: Option<&DimensionResult>) {
    let Some((low, high)) = dimension.and_then(|it| it.score_limits.as_ref()) else { return };
    ui.horizontal(|ui| {
        text::caption(ui, low);
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| text::caption(ui, high));
    });
}
