//! Draws the differences between teams: a table of questions for each pair.

use egui::{Frame, Margin, ScrollArea, Ui};
use muster_model::ids::NodeId;
use muster_view::text::i18n::tr;

use super::data::groups::{DifferenceRow, GroupPair};
use crate::{
    theme,
    widgets::{
        ToggleState,
        layout::{self, section},
        table, text,
    },
};

/// Draws every pair; returns the question that was pressed.
pub(super) fn ui(ui: &mut Ui, pairs: &[GroupPair], chosen: Option<&NodeId>) -> Option<NodeId> {
    let mut pressed = None;
    ScrollArea::vertical().auto_shrink([false, false]).show(ui, |ui| {
        Frame::new().inner_margin(Margin { left: 0, right: 16, top: 0, bottom: 8 }).show(
            ui,
            |ui| {
                if pairs.is_empty() {
                    text::muted(ui, tr!("compare-no-pairs"));
                }
                for pair in pairs {
                    pressed = pressed.take().or(draw_pair(ui, pair, chosen));
                }
            },
        );
    });
    pressed
}

fn draw_pair(ui: &mut Ui, pair: &GroupPair, chosen: Option<&NodeId>) -> Option<NodeId> {
    let mut pressed = None;
    let (one_name, other_name) = &pair.names;
    let title = tr!("compare-pair", one = one_name, other = other_name);
    section(ui, &title, |ui| {
        text::small(ui, &pair.facts);
        text::body(ui, &pair.sentence);
        if pair.rows.is_empty() {
            return;
        }
        ui.add_space(theme::XS);
        let widths = column_widths(ui.available_width());
        let [question, one, other, difference] = widths;
        table::cells(ui, &[question - theme::S, one, other, difference], |ui, nth| {
            let headings = [tr!("compare-question"), one_name, other_name, tr!("compare-gap")];
            text::caption(ui, headings.get(nth).copied().unwrap_or_default());
        });
        for it in &pair.rows {
            if draw_row(ui, it, &widths, pair, chosen == Some(&it.id)) {
                pressed = Some(it.id.clone());
            }
        }
        if pair.more > 0 {
            text::small(ui, &tr!("compare-more-smaller", n = pair.more));
        }
    });
    pressed
}

/// Returns the widths of the question, of both groups and of the difference.
fn column_widths(available: f32) -> [f32; 4] {
    let (group, difference) = if available < 560.0 { (104.0, 48.0) } else { (136.0, 56.0) };
    [(available - 2.0 * group - difference).max(140.0), group, group, difference]
}

fn draw_row(
    ui: &mut Ui,
    row: &DifferenceRow,
    widths: &[f32; 4],
    pair: &GroupPair,
    is_chosen: impl Into<ToggleState>,
) -> bool {
    let (one, other) = &pair.names;
    let name = format!("{}: {one} {}, {other} {}", row.text, row.first, row.second);
    let content = |ui: &mut Ui| {
        // The row has a margin at both sides.
        let margins = 2.0 * theme::S;
        let [question, one, other, difference] = *widths;
        table::row(ui, &[question - margins, one, other, difference], |cells| {
            cells.text(text::small_line, &row.text);
            cells.text(text::body, &row.first);
            cells.text(text::body, &row.second);
            cells.text(text::strong, &row.difference);
        });
    };
    layout::row_button(ui, &name, is_chosen, content).clicked()
}
