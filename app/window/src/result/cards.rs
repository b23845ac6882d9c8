//! The cards of Result with the dimensions, the essentials and the changes. A click on one of them
//! unfolds its questions.

use egui::{Frame, Margin, Rect, Stroke, Ui};
use muster_core::{
    brief::{
        Brief, Topic,
        page::{Mark, PageList},
    },
    charts::scores,
    text::{i18n::tr, labels},
};
use muster_scoring::{answer::judgement::Severity, framework::Framework};

use super::questions::QuestionsState;
use crate::{
    theme::{self, ColorPair, icon},
    widgets::{Button, chart, layout, status, text},
};

/// Width from which two parts of Result share a row.
pub(super) const MIN_TWO_COLUMN_WIDTH: f32 = 760.0;
/// Share of the essentials in that row.
const SIDE_SHARE: f32 = 0.31;
/// Maximum number of subjects that are named as worse, and as better. The dimensions show all.
const MAX_MOVED: usize = 6;

/// The content of the cards, and the choice of what is unfolded.
pub(super) struct Cards<'a> {
    pub(super) brief: &'a Brief,
    pub(super) framework: &'a Framework,
    pub(super) unfolded: &'a mut QuestionsState,
}

pub(super) fn ui(ui: &mut Ui, cards: &mut Cards<'_>) {
    let has_chart = !cards.brief.scores.rows.is_empty();
    let has_side = !cards.brief.page.essentials.is_empty();
    if has_chart && has_side && ui.available_width() > MIN_TWO_COLUMN_WIDTH {
        ui.add_space(theme::XS);
        return draw_side_by_side(ui, cards);
    }
    // The chart comes last, so that its questions unfold right below it.
    if has_side {
        compact_card(ui, |ui| draw_essentials(ui, cards));
    }
    if has_chart {
        compact_card(ui, |ui| draw_chart(ui, cards));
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
fn draw_side_by_side(ui: &mut Ui, cards: &mut Cards<'_>) {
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
                    height = height.max(ui.vertical(|ui| draw(ui, cards)).response.rect.height());
                });
            });
        }
    });
    if (height - last_height).abs() > 0.5 {
        ui.data_mut(|it| it.insert_temp(id, height));
        ui.ctx().request_discard("the cards were measured");
    }
}

fn draw_chart(ui: &mut Ui, cards: &mut Cards<'_>) {
    let content = cards.brief.chart();
    ui.horizontal(|ui| {
        text::heading(ui, &content.title);
        let legend = scores::draw_legend(&content);
        if (1.0..ui.available_width()).contains(&legend.width) {
            layout::at_right(ui, |ui| drop(chart::show(ui, &legend)));
        }
    });
    let (scene, middles) =
        scores::draw_rows(&content, ui.available_width() - chart::ARROW_WIDTH, 0.0);
    let drawn = ui.horizontal(|ui| {
        ui.add_space(chart::ARROW_WIDTH);
        chart::show(ui, &scene).rect
    });
    let area = drawn.inner;
    // Rows differ in height, and only the end of the last one is known.
    let mut rects = Vec::new();
    let mut bottom = area.bottom();
    for middle in middles.iter().rev() {
        let top = 2.0 * (area.top() + middle) - bottom;
        let left = area.left() - chart::ARROW_WIDTH;
        rects.push(Rect::from_x_y_ranges(left..=area.right(), top..=bottom));
        bottom = top;
    }
    for (row, rect) in cards.brief.ranked_scores().rows.iter().zip(rects.into_iter().rev()) {
        let name = tr!("why-show", title = &row.title);
        if chart::fold_button(ui, rect, &name, cards.unfolded.is_unfolded(&row.id).into()).clicked()
        {
            cards.unfolded.toggle(&row.id);
        }
    }
    text::optional(ui, text::small, &cards.brief.say(&[Topic::Uncompared]));
}

fn draw_essentials(ui: &mut Ui, cards: &mut Cards<'_>) {
    ui.horizontal(|ui| {
        text::heading(ui, tr!("board-essentials"));
        layout::at_right(ui, |ui| {
            drop(text::small(ui, &cards.brief.page.count_essentials(cards.framework)));
        });
    });
    // The ticks line up with the heading, so the buttons around them reach into the card's margin.
    let overhang = Margin::symmetric(-8, 0);
    Frame::new().outer_margin(overhang).show(ui, |ui| draw_essential_rows(ui, cards));
}

fn draw_essential_rows(ui: &mut Ui, cards: &mut Cards<'_>) {
    ui.spacing_mut().item_spacing.y = 0.0;
    for entry in &cards.brief.page.essentials {
        let name = tr!("why-show-essential", title = &entry.text);
        let button = layout::row_button(ui, &name, false, |ui| {
            draw_mark(ui, entry.mark());
            text::body(ui, &entry.text);
        });
        if button.clicked()
            && let Some(question) = &entry.question
        {
            cards.unfolded.show_question(cards.framework, question);
        }
    }
}

/// Draws the subjects that are a level lower or higher than last time. A click on one unfolds it.
pub(super) fn draw_changes(ui: &mut Ui, cards: &mut Cards<'_>) {
    let view = &cards.brief.page;
    if view.worse.entries.is_empty() && view.better.entries.is_empty() {
        return;
    }
    let colors = theme::colors(ui);
    compact_card(ui, |ui| {
        text::heading(ui, &tr!("board-since", last = &view.previous));
        for (list, pair) in [(&view.worse, colors.bad), (&view.better, colors.good)] {
            if !list.entries.is_empty() {
                ui.horizontal_wrapped(|ui| {
                    ui.spacing_mut().item_spacing.x = theme::L;
                    text::strong_in(ui, &list.heading, pair.ink);
                    draw_moved(ui, cards, list);
                });
            }
        }
    });
}

fn draw_moved(ui: &mut Ui, cards: &mut Cards<'_>, list: &PageList) {
    for entry in list.entries.iter().take(MAX_MOVED) {
        let name = format!("{}: {}", list.heading, entry.text);
        if Button::link(&entry.text).name(&name).ui(ui).clicked()
            && let Some(question) = &entry.question
        {
            cards.unfolded.show_question(cards.framework, question);
        }
    }
    if list.entries.len() > MAX_MOVED {
        text::muted(ui, &tr!("brief-more", n = list.entries.len() - MAX_MOVED));
    }
}

pub(super) fn draw_mark(ui: &mut Ui, mark: Mark) {
    let colors = theme::colors(ui);
    let (icon, name, pair) = match mark {
        Mark::Tick => (icon::CHECK, tr!("board-met"), colors.good),
        Mark::Cross => (icon::X, tr!("board-not-met"), colors.bad),
        Mark::Warning => (icon::TRIANGLE_ALERT, labels::severity(Severity::High), colors.warn),
        Mark::Dash => {
            (icon::MINUS, tr!("board-open"), ColorPair { fill: colors.well, ink: colors.muted })
        }
    };
    status::disc(ui, icon, name, pair);
}
