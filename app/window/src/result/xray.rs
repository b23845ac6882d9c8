//! The checks before signing: problems to fix before the result is used, each with a button to the right page.

use egui::Ui;
use muster_model::xray::{XrayCheck, XrayFinding};
use muster_view::text::{i18n::tr, screen::Screen, xray};

use super::Drafts;
use crate::{
    command::Effect,
    page::{PageContext, ShownReview},
    route::Route,
    theme::{self, icon},
    widgets::{list, text},
};

/// Draws the section.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    findings: &[XrayFinding],
) {
    if findings.is_empty() {
        text::muted(ui, tr!("results-dialog-xray-none"));
    }
    for finding in findings {
        draw_finding(ui, cx, shown, finding);
    }
    ui.add_space(theme::S);
}

/// Draws a finding as a button that leads to the page where it can be fixed.
fn draw_finding(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    finding: &XrayFinding,
) {
    let state = shown.review.state;
    let screen = xray::remedy_page(finding.check, state);
    let later_remedy = xray::remedy_after_answering(finding.check, state);
    let places = xray::finding_places(shown.workspace, shown.framework, finding);
    let name = tr!(
        "results-xray-go",
        what = xray::check_title(finding.check),
        places = &places,
        page = screen.title()
    );
    let pressed = list::entry(ui, &name, icon::TRIANGLE_ALERT, |ui| {
        ui.horizontal(|ui| {
            text::strong(ui, xray::check_title(finding.check));
            text::caption(ui, &format!("{} · {}", finding.place_count(), screen.title()));
        });
        text::body(ui, &places);
        text::small(ui, xray::check_reason(finding.check));
        if let Some(sentence) = later_remedy {
            text::small(ui, sentence);
        }
    });
    if pressed.clicked() {
        if let Some(first) = finding.questions.first() {
            cx.effects.push(Effect::ShowQuestion(Some(first.clone())));
        }
        if screen == Screen::Discuss
            && matches!(finding.check, XrayCheck::CheckNeeded | XrayCheck::NeverTested)
        {
            cx.route(Route::Checks);
        } else {
            cx.effects.push(Effect::Go(screen));
        }
    }
    ui.add_space(theme::XS);
}
