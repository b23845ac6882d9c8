//! The rarely needed parts of Result: its menu with its dialogs, the links to further steps, and
//! the footer.

use egui::Ui;
use muster_core::{next_step::NextStep, text::i18n::tr};
use muster_model::{rights::Permission, snapshot::Phase};

use super::{
    PageState, ResultPage, ShownReview, crosswalk_reading, editor, justifications, sign_off,
};
use crate::{
    page::{PageContext, next_step, remedies, rights, tell},
    route::{Remedy, Route},
    theme::{self, icon},
    widgets::{Button, dialog, layout, picker, popup, text},
};

/// A dialog from the menu of Result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResultDialog {
    Signatures,
    /// The answers by the categories of another framework.
    ReadAs,
    /// The reasons of the Statement of Applicability.
    Justifications,
}

impl ResultDialog {
    fn title(self) -> &'static str {
        match self {
            Self::Signatures => tr!("results-signatures"),
            Self::ReadAs => tr!("results-as"),
            Self::Justifications => tr!("report-section-applicability"),
        }
    }
}

/// Draws the links to further steps, and what the result rests on.
pub(super) fn draw_footer(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    editor::draw_sections(ui, cx, &page.brief);
    let step = next_step::find(cx);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::L;
        for (label, route) in offered_routes(cx, shown, &step) {
            if Button::link(&label).ui(ui).clicked() {
                cx.route(route);
            }
        }
    });
    ui.add_space(theme::S);
    layout::rule(ui);
    text::small(ui, &format!("{} · {}", page.brief.basis, page.brief.subtitle));
}

/// Draws the button that opens the menu.
pub(super) fn draw_menu(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    popup::show(&Button::icon_only(icon::ELLIPSIS, tr!("results-more")).ui(ui), |ui| {
        tell::draw_menu_entry(ui, cx);
        if shown.review.respondents().len() > 1
            && picker::list_entry(ui, false, tr!("agree-all")).clicked()
        {
            cx.route(Route::AllQuestions);
            ui.close();
        }
        let may_justify = shown.framework.pack().statement_of_applicability
            && shown.review.phase() != Phase::Finished
            && cx.why_not(Permission::Judge).is_none();
        let justifications = may_justify.then_some(ResultDialog::Justifications);
        for dialog in
            [ResultDialog::Signatures, ResultDialog::ReadAs].into_iter().chain(justifications)
        {
            if picker::list_entry(ui, false, dialog.title()).clicked() {
                cx.page_state.page.open(dialog);
                ui.close();
            }
        }
        // For a user who works alone, Discuss isn't in the sidebar. Between reviews, it has no tab
        // for a first check.
        let is_closed = shown.review.phase() == Phase::Finished;
        if (shown.workspace.is_alone() || (is_closed && cx.why_not(Permission::Judge).is_none()))
            && picker::list_entry(ui, false, tr!("agree-checks")).clicked()
        {
            cx.route(Route::Checks);
            ui.close();
        }
    });
}

/// Draws the dialog from the menu, while it is open.
pub(super) fn draw_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
) {
    let Some(open) = cx.page_state.page.dialog else { return };
    let width = if open == ResultDialog::Justifications { 860.0 } else { 620.0 };
    let result = dialog::show(ui, open.title(), width, |ui| {
        match open {
            ResultDialog::Signatures => sign_off::ui(ui, cx, shown),
            ResultDialog::ReadAs => crosswalk_reading::ui(ui, cx, shown),
            ResultDialog::Justifications => return justifications::ui(ui, cx, shown),
        }
        dialog::only_button(ui, Button::secondary(tr!("shell-close")))
    });
    if result != dialog::DialogResult::Open {
        cx.page_state.page.dialog = None;
    }
}

/// Returns the steps that may follow a result.
fn offered_routes(
    cx: &PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    step: &NextStep,
) -> Vec<(String, Route)> {
    let routes = [
        (may_import_earlier(cx), tr!("tables-title"), Route::ChooseEarlierReview(None)),
        (
            may_start_next(cx, shown) && *step != NextStep::StartNextReview,
            tr!("new-review-next"),
            Route::NextReview,
        ),
    ];
    let correct = remedies::offers(cx)
        .into_iter()
        .filter(|it| it.remedy == Remedy::Correct && it.why_not.is_none());
    let offered = routes
        .into_iter()
        .filter(|&(is_offered, ..)| is_offered)
        .map(|(_, label, route)| (label.to_owned(), route));
    offered.chain(correct.map(|it| (it.label, Route::Remedy(it.remedy, it.review)))).collect()
}

fn may_start_next(cx: &PageContext<'_, PageState>, shown: ShownReview<'_>) -> bool {
    let ShownReview { workspace, review, .. } = shown;
    review.phase() == Phase::Finished
        && workspace.current_reviews().iter().any(|it| it.id == review.id)
        && cx.why_not(Permission::OpenReview).is_none()
}

fn may_import_earlier(cx: &PageContext<'_, PageState>) -> bool {
    let is_first = cx.shown().is_none_or(|it| {
        it.workspace.review_before(it.review).is_none() && !it.review.is_imported()
    });
    is_first && rights::may_import_review(cx)
}

/// Offers to import an earlier review, on a page without a result.
pub(super) fn draw_without_result(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    if cx.workspace().is_none() || !may_import_earlier(cx) {
        return;
    }
    ui.add_space(theme::L);
    ui.vertical_centered(|ui| {
        if Button::ghost(tr!("tables-title")).ui(ui).clicked() {
            cx.route(Route::ChooseEarlierReview(None));
        }
    });
}
