//! The state of the signatures, and the rare lines above the result.

use egui::Ui;
use muster_core::{
    brief::Topic,
    result::{remarks, sign_off},
    text::{i18n::tr, labels},
};
use muster_model::snapshot::{
    Phase, ReviewKind,
    signing::{SignOff, SignOffProgress},
};
use muster_system::local_time;

use super::{PageState, ResultPage, ShownReview};
use crate::{
    page::{PageContext, remedies, unsent},
    route::Remedy,
    theme::{self, icon},
    widgets::{status, text},
};

/// Says when the review was signed, or why it isn't; empty while it is under way.
pub(super) fn describe_state(shown: ShownReview<'_>) -> String {
    let signatures = shown.workspace.sign_off(shown.review.id);
    let progress = signatures.map_or(SignOffProgress::None, SignOff::progress);
    match shown.workspace.covering_signature(shown.review) {
        Some(it) if progress == SignOffProgress::Signed => {
            tr!("board-signed-on", day = labels::format_day(local_time::local_day(it.at)))
        }
        _ if progress != SignOffProgress::None => sign_off::describe_progress(signatures),
        _ if shown.review.phase() == Phase::Finished => tr!("results-finish-done").to_owned(),
        _ if shown.workspace.kind_of(shown.review) == ReviewKind::Estimate => {
            let n = shown.framework.questions().iter().filter(|it| it.scale.is_some()).count();
            tr!("results-estimate-unsigned", n = n)
        }
        _ => String::new(),
    }
}

/// Says that the result is a copy, a correction, incomplete or not yet sent.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    if let Some(origin) = remarks::describe_origin(shown.workspace, shown.review) {
        text::small(ui, &format!("{origin}."));
    }
    for notice in page.brief.lines(&[Topic::Recalculation]) {
        ui.horizontal_wrapped(|ui| {
            text::icon_in(ui, icon::INFO, 16.0, theme::colors(ui).info.ink);
            text::strong(ui, &notice);
        });
        text::muted(ui, tr!("versions-signed-stands"));
    }
    for sentence in &page.corrections {
        text::muted(ui, sentence);
    }
    let mut wanted = vec![Remedy::DiscardCorrection, Remedy::AllQuestions];
    wanted.extend(remedies::is_own_review(cx).then_some(Remedy::AskOthers));
    remedies::draw_links(ui, cx, &wanted);
    if let Some(notice) = &page.sealed_notice {
        ui.horizontal_wrapped(|ui| {
            status::chip(ui, icon::EYE_OFF, &notice.headline, theme::colors(ui).warn);
            text::muted(ui, &notice.sentence);
        });
    }
    unsent::ui(ui, cx);
}
