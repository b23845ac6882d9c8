//! The choice between the signed report and today's update, and the list of earlier reports.

use std::sync::Arc;

use egui::Ui;
use muster_base::time::Date;
use muster_core::{
    result::version::{EarlierReport, usual_version},
    text::{day::format_near_day, i18n::tr},
};
use muster_model::snapshot::reports::ReportVersion;

use super::{
    PageState,
    data::{ReportForm, ReportInput},
};
use crate::{
    page::PageContext,
    theme,
    widgets::{Button, layout, picker, text},
};

/// The reports that can be chosen.
#[derive(Debug)]
pub(super) struct Versions {
    usual: ReportVersion,
    earlier: Vec<EarlierReport>,
}

impl Versions {
    pub(super) fn find(cx: &mut PageContext<'_, PageState>, input: &ReportInput) -> Arc<Self> {
        let ReportInput { workspace: synced, review, today, .. } = input;
        cx.page_state.share.versions.get_or_compute(synced, (review.id, *today), || Self {
            usual: usual_version(&synced.workspace, review, *today),
            earlier: EarlierReport::all(&synced.workspace, review),
        })
    }

    /// Draws “Update of today” beside “As signed”, or else names the chosen report.
    pub(super) fn draw_choice(&self, ui: &mut Ui, form: &mut ReportForm, input: &ReportInput) {
        let find = |version| {
            self.earlier.iter().find(|it| it.review == input.review.id && it.version == version)
        };
        let mut chosen = form.version.unwrap_or(self.usual);
        let signed = find(ReportVersion::Signed(input.review.version()));
        if let Some(signed) = signed.filter(|it| {
            self.usual == ReportVersion::Today && [self.usual, it.version].contains(&chosen)
        }) {
            let label = tr!("report-as-signed", day = format_near_day(signed.day, input.today));
            let choices =
                [(self.usual, tr!("report-update-of-today")), (signed.version, label.as_str())];
            if picker::one_of(ui, tr!("correct-choose-version"), &mut chosen, choices) {
                form.version = Some(chosen).filter(|it| *it != self.usual);
            }
        } else if let Some(report) = find(chosen) {
            ui.horizontal_wrapped(|ui| {
                text::strong(ui, &describe(report, input.today));
                if form.version.is_some()
                    && Button::link(tr!("report-back-to-latest")).ui(ui).clicked()
                {
                    (form.review, form.version) = (None, None);
                }
            });
        }
    }

    /// Lists the reports that were signed or saved, unless the choice above has all of them.
    pub(super) fn draw_earlier(&self, ui: &mut Ui, form: &mut ReportForm, input: &ReportInput) {
        let latest = ReportVersion::Signed(input.review.version());
        if self.earlier.iter().all(|it| it.review == input.review.id && it.version == latest) {
            return;
        }
        ui.add_space(theme::S);
        text::caption(ui, tr!("report-earlier"));
        for report in &self.earlier {
            let is_chosen = report.review == input.review.id
                && report.version == form.version.unwrap_or(self.usual);
            layout::rule(ui);
            ui.push_id((report.review, report.number, &report.label), |ui| {
                let title =
                    format!("{} · {}", format_near_day(report.day, input.today), report.label);
                if picker::option(ui, &title, &report.title, is_chosen) {
                    (form.review, form.version) = (Some(report.review), Some(report.version));
                }
            });
        }
    }
}

fn describe(report: &EarlierReport, today: Date) -> String {
    format!("{} · {} · {}", report.title, report.label, format_near_day(report.day, today))
}
