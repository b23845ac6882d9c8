//! The row of one action: the owner's words, and the status that was read from them.

use egui::Ui;
use muster_core::text::i18n::tr;
use muster_intake::status::{
    ReportedStatus, StatusChoice, StatusLine,
    preview::{StatusRow, StatusRowState},
};

use super::split_row::{self, RowKind};
use crate::{
    theme::{self, icon},
    widgets::{
        Button, field, layout,
        level::{self, LevelMark},
        text,
    },
};

/// Width of the field for a date or figure.
const FIELD: f32 = 130.0;

/// Draws `row`, and notes the user's decision in `line`.
pub(super) fn draw(ui: &mut Ui, row: &StatusRow, line: &mut StatusLine) {
    let kind = if row.state == StatusRowState::Open { RowKind::Unclear } else { RowKind::Plain };
    split_row::draw(
        ui,
        kind,
        |ui| text::optional(ui, text::body, &row.words),
        |ui| {
            ui.add_space(split_row::TEXT_OFFSET);
            text::body(ui, &row.title);
            text::small(ui, &row.note);
            ui.add_space(theme::XS);
            if row.exists {
                ui.horizontal_wrapped(|ui| draw_controls(ui, row, line));
            }
            ui.add_space(theme::XS);
        },
    );
}

fn draw_controls(ui: &mut Ui, row: &StatusRow, line: &mut StatusLine) {
    ui.spacing_mut().item_spacing.x = theme::XS;
    let done = match &row.status {
        Some(reported @ ReportedStatus::Done(..)) => reported.clone(),
        Some(_) | None => ReportedStatus::Done(row.sent, None),
    };
    let mut choices =
        vec![(tr!("status-done"), done), (tr!("status-on-track"), ReportedStatus::OnTrack)];
    if let Some(moved @ ReportedStatus::NewDate(_)) = &row.status
        && line.typed.is_empty()
    {
        choices.push((tr!("status-postponed"), moved.clone()));
    }
    for (label, status) in choices {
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
    if layout::keyed(ui, &name, |ui| field::bare(ui, &name, hint, FIELD, &mut line.typed))
        .inner
        .changed()
    {
        line.choice = row.parse(&line.typed).map(StatusChoice::Take);
    }
    let name = format!("{}: {}", tr!("reply-leave-out"), row.title);
    if row.state != StatusRowState::Skipped && Button::icon_only(icon::X, &name).ui(ui).clicked() {
        line.choice = Some(StatusChoice::LeaveOut);
    }
}
