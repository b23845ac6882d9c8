//! The open findings on Result, and the gaps that have none. Only Plan edits them.

use egui::Ui;
use muster_base::ids::Name;
use muster_core::{
    brief::page::{OpenItem, PageParagraph},
    text::{i18n::tr, labels},
};

use super::{PageState, ResultPage};
use crate::{
    page::{
        PageContext,
        levels::severity_colors,
        long_list::{LongList, RowNeed},
    },
    route::Route,
    theme,
    widgets::{layout, status, table, text},
};

/// Width of the column with the severity.
const SEVERITY_WIDTH: f32 = 76.0;

/// Draws the list. A click on a finding opens it on Plan, unless Plan has a later review's list.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &ResultPage) {
    let brief = &page.brief;
    let heading = if page.is_overtaken {
        tr!("results-findings-as-signed", day = labels::format_day(brief.plan.day))
    } else {
        brief.plan.count_findings()
    };
    text::heading(ui, &heading);
    let open = &brief.page.open;
    let findings = open.iter().filter_map(|it| Some((it.finding.as_ref()?, it)));
    let mut draw = |ui: &mut Ui, id: &Name, item: &OpenItem| {
        layout::rule(ui);
        let name = format!("{}: {}", tr!("brief-finding"), item.title);
        layout::keyed(ui, id, |ui| {
            if page.is_overtaken {
                ui.add_space(theme::XS);
                ui.horizontal(|ui| draw_row(ui, item));
                ui.add_space(theme::XS);
            } else if layout::row_button(ui, &name, false, |ui| draw_row(ui, item)).clicked() {
                cx.route(Route::Finding(id.clone()));
            }
        });
    };
    layout::stack(ui, 0.0, |ui| {
        LongList::show(ui, "findings", findings.clone().count(), |ui, list| {
            for (id, item) in findings {
                list.row(ui, RowNeed::InView, |ui| draw(ui, id, item));
            }
        });
    });
    let revisions = brief.revisions();
    let revisions = revisions.iter().filter(|_| page.is_overtaken).map(PageParagraph::to_line);
    for line in revisions.chain([brief.page.gaps.describe()]) {
        text::optional(ui, text::body, &line);
    }
}

fn draw_row(ui: &mut Ui, item: &OpenItem) {
    table::line_cell(ui, SEVERITY_WIDTH, |ui| {
        if let Some(severity) = item.severity {
            let pair = severity_colors(ui, severity);
            status::pill(ui, labels::severity(severity), pair);
        }
    });
    layout::stack(ui, 0.0, |ui| {
        text::strong(ui, &item.title);
        text::optional(ui, text::body, &item.text);
        let work = item.describe_work().join("; ");
        let parts: [&str; 4] = [&work, &item.due, item.warning(), &item.cost];
        text::optional(ui, text::small, &labels::join_filled(&parts, " · "));
    });
}
