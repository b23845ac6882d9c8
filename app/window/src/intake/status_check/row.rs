//! One row of a reply about actions: a tick, the title, the owner's words, and the state as buttons and a field.

use egui::{RichText, Ui};
use muster_guests::intake::status::{
    ReportedStatus, StatusChoice, StatusLine,
    preview::{StatusRow, StatusRowState},
};
use muster_view::text::i18n::tr;

use crate::{
    theme::{self, icon},
    widgets::{
        Button, field,
        level::{self, LevelMark},
        table, text,
    },
};

/// Widths of the columns for the tick, the state and the button that leaves a row out.
const TICK: f32 = 32.0;
const STATE: f32 = 310.0;
const LEAVE_OUT: f32 = 40.0;
/// Width of the table below which a row has two lines.
const NARROW_TABLE: f32 = 800.0;

/// Draws `row`, and notes the user's decision in `line`.
pub(super) fn draw(ui: &mut Ui, row: &StatusRow, line: &mut StatusLine) {
    let width = ui.available_width();
    if width >= NARROW_TABLE {
        let half = (width - TICK - STATE - LEAVE_OUT) / 2.0;
        table::cells(ui, &[TICK, half, half, STATE, LEAVE_OUT], |ui, column| {
            draw_cell(ui, column, row, line);
        });
    } else {
        let half = (width - TICK) / 2.0;
        table::cells(ui, &[TICK, half, half], |ui, column| draw_cell(ui, column, row, line));
        table::cells(ui, &[TICK, STATE, LEAVE_OUT], |ui, column| {
            if column > 0 {
                draw_cell(ui, column + 2, row, line);
            }
        });
    }
}

fn draw_cell(ui: &mut Ui, column: usize, row: &StatusRow, line: &mut StatusLine) {
    let is_open = row.state == StatusRowState::Open;
    if column < 3 {
        ui.add_space(theme::XS);
    }
    match column {
        0 => {
            let mut is_ticked = row.state == StatusRowState::Taken;
            let tick = ui.add_enabled_ui(row.exists && row.status.is_some(), |ui| {
                field::bare_tick(ui, &mut is_ticked, "")
            });
            if tick.inner.accessible_name(tr!("reply-take-row", question = &row.title)).changed() {
                line.typed.clear();
                line.choice = if is_ticked {
                    row.status.clone().map(StatusChoice::Take)
                } else {
                    Some(StatusChoice::LeaveOut)
                };
            }
        }
        1 => {
            text::body(ui, &row.title);
        }
        2 => {
            if !row.words.is_empty() {
                text::body(ui, &tr!("words-quoted", text = &row.words));
            }
            let colors = theme::colors(ui);
            ui.label(RichText::new(&row.note).small().color(if is_open {
                colors.warn.ink
            } else {
                colors.muted
            }));
        }
        3 if row.exists => {
            ui.horizontal(|ui| draw_state(ui, row, line));
        }
        4 if is_open => {
            let name = tr!("reply-leave-row", question = &row.title);
            if Button::icon_only(icon::X, &name).ui(ui).clicked() {
                line.choice = Some(StatusChoice::LeaveOut);
            }
        }
        _ => {}
    }
}

fn draw_state(ui: &mut Ui, row: &StatusRow, line: &mut StatusLine) {
    ui.spacing_mut().item_spacing.x = theme::XS;
    let done = match &row.status {
        Some(reported @ ReportedStatus::Done(..)) => reported.clone(),
        Some(_) | None => ReportedStatus::Done(row.sent, None),
    };
    for (label, status) in
        [(tr!("status-done"), done), (tr!("status-on-track"), ReportedStatus::OnTrack)]
    {
        let mark = match row.state {
            _ if row.status.as_ref() != Some(&status) => LevelMark::None,
            StatusRowState::Taken => LevelMark::Chosen,
            StatusRowState::Open | StatusRowState::Skipped => LevelMark::Proposed,
        };
        if level::button(ui, label, &format!("{label}: {}", row.title), mark).clicked() {
            line.typed.clear();
            line.choice = Some(StatusChoice::Take(status));
        }
    }
    let hint =
        if row.unit.is_some() { tr!("status-date-or-figure") } else { tr!("status-new-date") };
    let name = format!("{hint}: {}", row.title);
    let is_done = row.unit.is_none() && matches!(row.status, Some(ReportedStatus::Done(..)));
    let hint = if is_done { tr!("status-other-day") } else { hint };
    if field::bare(ui, &name, hint, ui.available_width(), &mut line.typed).changed() {
        line.choice = row.parse(&line.typed).map(StatusChoice::Take);
    }
}
