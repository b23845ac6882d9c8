//! The table on Home with a row for each organisation or site, if there are several.

use egui::{Role, Ui};
use muster_core::{
    collect::delivery::{self, EmailOffer},
    plan::dates::join_parts,
    result::overview::SiteSummary,
    text::i18n::tr,
};
use muster_sync::node::state::SyncedWorkspace;
use muster_system::local_time;

use super::HomeState;
use crate::{
    command::Effect,
    page::{
        PageContext,
        long_list::{LongList, RowNeed},
    },
    theme::{self, icon},
    widgets::{layout, status, table, text},
};

/// Width from which the table also has the change and the findings.
const MIN_WIDTH_FOR_ALL: f32 = 760.0;

#[derive(Clone, Copy)]
enum Column {
    Name,
    Rating,
    Change,
    Findings,
    Review,
}

impl Column {
    /// Returns the columns that fit into `width`, and their widths.
    fn fit(width: f32) -> (Vec<Self>, Vec<f32>) {
        let shares: &[(Self, f32)] = if width < MIN_WIDTH_FOR_ALL {
            &[(Self::Name, 0.38), (Self::Rating, 0.32), (Self::Review, 0.3)]
        } else {
            &[
                (Self::Name, 0.24),
                (Self::Rating, 0.2),
                (Self::Change, 0.19),
                (Self::Findings, 0.16),
                (Self::Review, 0.21),
            ]
        };
        let widths = shares.iter().map(|&(_, share)| (share * width).floor());
        (shares.iter().map(|&(column, _)| column).collect(), widths.collect())
    }

    fn title(self) -> &'static str {
        match self {
            Self::Name => tr!("home-column-name"),
            Self::Rating => tr!("home-column-rating"),
            Self::Change => tr!("home-column-change"),
            Self::Findings => tr!("home-column-findings"),
            Self::Review => tr!("reports-review"),
        }
    }
}

/// Draws the section.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>) {
    let today = local_time::local_day(cx.now);
    let mut workspaces: Vec<_> = cx.node_state.workspaces.values().collect();
    workspaces.sort_by_cached_key(|it| it.workspace.name.to_lowercase());
    cx.page_state.rows.retain(|id, _| cx.node_state.workspaces.contains_key(id));
    let mut rows = Vec::new();
    for synced in workspaces {
        let memo = cx.page_state.rows.entry(synced.workspace.id).or_default();
        let summarise = || SiteSummary::all(&synced.workspace, today);
        rows.push((synced, memo.get_or_compute(synced, today, summarise)));
    }
    // The sidebar leads to the pages of an only site.
    if cx.state.has_sidebar(cx.node_state) && matches!(&rows[..], [(_, sites)] if sites.len() == 1)
    {
        return;
    }
    layout::section(ui, tr!("home-sites"), |ui| {
        let card = layout::card(ui, |ui| {
            ui.spacing_mut().item_spacing.y = theme::XS;
            let (columns, widths) = Column::fit(ui.available_width() - 2.0 * theme::S);
            egui::Frame::new().inner_margin(egui::Margin::symmetric(8, 0)).show(ui, |ui| {
                table::row(ui, &widths, |row| {
                    for it in &columns {
                        row.text(text::caption, it.title());
                    }
                });
            });
            let all =
                rows.iter().flat_map(|(synced, sites)| sites.iter().map(move |it| (synced, it)));
            LongList::show(ui, "sites", all.clone().count(), |ui, list| {
                for (synced, site) in all {
                    list.row(ui, RowNeed::InView, |ui| draw_row(ui, cx, synced, site));
                }
            });
        });
        table::set_role(&card.response, Role::Table);
    });
}

fn draw_row(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeState>,
    synced: &SyncedWorkspace,
    site: &SiteSummary,
) {
    let review = site.review.and_then(|it| synced.workspace.reviews.get(&it));
    let sending =
        review.and_then(|it| delivery::describe_delivery(synced, it, cx.state.background, cx.now));
    let notice = match (&synced.sync.read_only, &sending) {
        (Some(_), _) => tr!("home-read-only"),
        (None, Some(it)) if matches!(it.email, Some(EmailOffer::Needed | EmailOffer::Instead)) => {
            tr!("delivery-undelivered")
        }
        (None, Some(it)) => &it.headline,
        (None, None) => "",
    };
    let (columns, widths) = Column::fit(ui.available_width() - 2.0 * theme::S);
    let cells = |ui: &mut Ui| {
        table::row(ui, &widths, |row| {
            for column in columns {
                row.cell(|ui| draw_cell(ui, column, site, notice));
            }
        });
    };
    layout::rule(ui);
    let name = tr!("home-open", name = &site.name);
    let key = (site.workspace, site.review);
    if layout::keyed(ui, key, |ui| layout::row_button(ui, &name, false, cells)).inner.clicked() {
        cx.push_effect(match site.review {
            Some(review) => Effect::OpenSite(site.workspace, review),
            None => Effect::Open(site.workspace),
        });
    }
}

fn draw_cell(ui: &mut Ui, column: Column, site: &SiteSummary, notice: &str) {
    match (column, &site.rating) {
        (Column::Name, _) => {
            text::strong(ui, &site.name);
            text::optional(ui, text::small, &site.rated);
        }
        (Column::Rating, rating) => {
            match rating {
                Some(it) => text::body(ui, &join_parts(&[&it.result, &it.score])),
                None => text::muted(ui, tr!("home-not-rated")),
            };
            text::optional(ui, text::small_line, &site.framework);
        }
        (Column::Change, Some(it)) => {
            text::optional(ui, text::body, &join_parts(&[&it.change, &it.difference]));
        }
        (Column::Findings, _) => {
            text::optional(ui, text::body, &site.findings);
            if !site.critical.is_empty() {
                status::chip(ui, icon::CIRCLE_ALERT, &site.critical, theme::colors(ui).bad);
            }
        }
        (Column::Change, None) => {}
        (Column::Review, _) => {
            text::body(ui, &site.stage);
            text::optional(ui, text::small, &site.deadline);
            text::optional(ui, text::small, notice);
        }
    }
}
