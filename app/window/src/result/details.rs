//! The menu of Result, the details that fold out at its bottom, and the footer with the fingerprint.

use egui::{Align, Ui, style::ScrollAnimation};
use muster_core::{result::brief::Brief, text::i18n::tr};
use muster_model::{control::ReviewState, rights::Permission};

use super::{Drafts, ResultPage, ShownReview, crosswalk_reading, reasons, sign_off};
use crate::{
    command::Effect,
    page::{PageContext, remedies, rights},
    result::changes,
    route::{Remedy, Route},
    theme::{self, icon},
    widgets::{Button, layout, picker, popup, table, text},
};

/// A part of Result that folds out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// Reasons, rules and calculations.
    Reasons,
    /// Trend and comparison.
    History,
    /// Published figures beside the own answers.
    Peers,
    /// The answers by the categories of another framework.
    ReadAs,
    /// Signatures.
    Signing,
}

impl Detail {
    fn title(self) -> &'static str {
        match self {
            Self::Reasons => tr!("reports-reason"),
            Self::History => tr!("results-changes"),
            Self::Peers => tr!("report-section-benchmarks"),
            Self::ReadAs => tr!("results-as"),
            Self::Signing => tr!("results-signatures"),
        }
    }
}

/// Draws the links to further steps, the detail that is folded out, and the footer.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::L;
        for (label, route) in offered_routes(cx, shown) {
            if Button::link(&label).ui(ui).clicked() {
                cx.route(route);
            }
        }
    });
    if let Some(detail) = cx.drafts.page.detail {
        ui.add_space(theme::S);
        let link = ui.horizontal(|ui| draw_link(ui, cx, detail));
        match detail {
            Detail::Reasons => reasons::ui(ui, cx, page),
            Detail::History => changes::ui(ui, cx),
            Detail::Peers => draw_peers(ui, &page.brief),
            Detail::ReadAs => crosswalk_reading::ui(ui, cx, shown),
            Detail::Signing => sign_off::ui(ui, cx, shown),
        }
        scroll_to_links(ui, cx, link.response.rect);
    }
    draw_footer(ui, cx, page);
}

/// Draws the menu with all that is rarely needed.
pub(super) fn draw_menu(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    popup::show(&Button::icon_only(icon::ELLIPSIS, tr!("results-more")).ui(ui), |ui| {
        let peers = (!page.brief.peers.is_empty()).then_some(Detail::Peers);
        for detail in [Detail::History, Detail::Signing, Detail::ReadAs].into_iter().chain(peers) {
            if picker::list_entry(ui, cx.drafts.page.detail == Some(detail), detail.title())
                .clicked()
            {
                cx.drafts.page.toggle_detail(detail);
                ui.close();
            }
        }
        // For a user who works alone, Discuss isn't in the sidebar.
        if shown.workspace.is_alone()
            && picker::list_entry(ui, false, tr!("agree-checks")).clicked()
        {
            cx.route(Route::Checks);
            ui.close();
        }
    });
}

/// Returns the steps that may follow a result.
fn offered_routes(cx: &PageContext<'_, Drafts>, shown: ShownReview<'_>) -> Vec<(String, Route)> {
    let ShownReview { workspace, review, .. } = shown;
    let may = |permission| cx.why_not(permission).is_none();
    let has_guests =
        muster_intake::ask::people_to_thank(workspace, review).is_ok_and(|it| !it.is_empty());
    let routes = [
        (has_guests && may(Permission::ImportReplies), tr!("ask-result-offer"), Route::Thank),
        (may_import_earlier(cx), tr!("tables-title"), Route::ChooseEarlierReview(None)),
        (
            may_start_next(cx, shown) && !review.is_imported(),
            tr!("new-review-next"),
            Route::NextReview,
        ),
    ];
    let correct = remedies::offers(cx)
        .into_iter()
        .filter(|it| it.remedy == Remedy::Correct && it.why_not.is_none());
    let offered =
        routes.into_iter().filter(|it| it.0).map(|(_, label, route)| (label.to_owned(), route));
    offered.chain(correct.map(|it| (it.label, Route::Remedy(it.remedy, it.review)))).collect()
}

pub(super) fn may_start_next(cx: &PageContext<'_, Drafts>, shown: ShownReview<'_>) -> bool {
    let ShownReview { workspace, review, .. } = shown;
    review.state == ReviewState::Closed
        && workspace.current_reviews().iter().any(|it| it.id == review.id)
        && cx.why_not(Permission::OpenReview).is_none()
}

fn may_import_earlier(cx: &PageContext<'_, Drafts>) -> bool {
    let is_first = cx.shown().is_none_or(|it| {
        it.workspace.review_before(it.review).is_none() && !it.review.is_imported()
    });
    is_first && rights::may_import_review(cx)
}

/// Draws the details about other reviews, on a page without a result.
pub(super) fn draw_without_result(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    if cx.workspace().is_none() {
        return;
    }
    ui.add_space(theme::XL);
    let links = ui.horizontal_wrapped(|ui| {
        draw_link(ui, cx, Detail::History);
        if may_import_earlier(cx) && Button::ghost(tr!("tables-title")).ui(ui).clicked() {
            cx.route(Route::ChooseEarlierReview(None));
        }
    });
    if cx.drafts.page.detail == Some(Detail::History) {
        changes::ui(ui, cx);
        scroll_to_links(ui, cx, links.response.rect);
    }
}

fn draw_link(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, detail: Detail) {
    let draft = &mut cx.drafts.page;
    let is_open = draft.detail == Some(detail);
    let chevron = if is_open { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
    let link = Button::ghost(detail.title()).icon(chevron).selected(is_open).ui(ui);
    ui.ctx().accesskit_node_builder(link.id, |it| it.set_expanded(is_open));
    if link.clicked() {
        draft.toggle_detail(detail);
    }
}

/// Scrolls the links to the top of the window, once after a detail was folded out.
fn scroll_to_links(ui: &Ui, cx: &mut PageContext<'_, Drafts>, links: egui::Rect) {
    if !ui.ctx().will_discard() && std::mem::take(&mut cx.drafts.page.scrolls_to_detail) {
        let rect = links.expand2(egui::vec2(0.0, theme::L));
        ui.scroll_to_rect_animation(rect, Some(Align::TOP), ScrollAnimation::none());
    }
}

fn draw_peers(ui: &mut Ui, brief: &Brief) {
    text::muted(ui, tr!("results-peers-about"));
    let width = ui.available_width();
    for peer in &brief.peers {
        layout::rule(ui);
        table::row(ui, &[width * 0.34, width * 0.66], |row| {
            row.cell(|ui| {
                text::strong(ui, &peer.subject);
                text::muted(ui, &format!("{}: {}", tr!("brief-our-rating"), peer.own));
            });
            row.text(text::body, &peer.figures.join("\n"));
        });
    }
    for (number, source) in (1..).zip(&brief.peer_sources) {
        text::small(ui, &format!("[{number}] {source}"));
    }
}

/// Draws what the result rests on, and its fingerprint while a detail is folded out.
fn draw_footer(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, page: &ResultPage) {
    ui.add_space(theme::S);
    layout::rule(ui);
    text::small(ui, &format!("{} · {}", page.brief.basis, page.subject));
    let code = &page.result.fingerprint;
    if code.is_empty() || cx.drafts.page.detail.is_none() {
        return;
    }
    ui.horizontal_wrapped(|ui| {
        text::small(ui, tr!("results-fingerprint")).on_hover_text(tr!("results-fingerprint-means"));
        text::small(ui, code).on_hover_text(tr!("results-fingerprint-means"));
        if Button::icon_only(icon::COPY, tr!("results-copy-fingerprint")).ui(ui).clicked() {
            cx.push_effect(Effect::Copy(code.clone(), tr!("results-the-fingerprint")));
        }
    });
}
