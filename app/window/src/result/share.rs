//! The dialog Share on Result and Plan: the choice of page, slides, report or package, with a
//! preview.
//!
//! Language, further formats, the plan by itself and the record, which names people, are behind
//! “Options”.

pub mod data;
mod options;
mod package;
mod plan_file;
pub(super) mod preview;
mod versions;

use std::{path::PathBuf, sync::Arc};

use egui::{Align, Layout, ScrollArea, Ui, UiBuilder, Vec2};
use muster_base::{
    ids::{ActionId, ReviewId},
    time::Date,
};
use muster_core::{
    plan::PlanView,
    result::site_comparison,
    text::{advice::Advice, i18n::tr},
    use_case::{FollowUp, Outcome, Prepared, Saved},
};
use muster_formats::slide_template::SlideTemplate;
use muster_model::{plan::RequestDecision, rights::Permission};
use muster_report::{
    ReportFormat, ReportKind,
    share::{ReportSaved, ShareReport},
};
use muster_system::local_time;

use super::PageState;
use crate::{
    command::Effects,
    files,
    page::{PageContext, memo::PageMemo, names},
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field,
        layout::{self, PageHead},
        picker, text,
    },
};
use data::{ReportForm, ReportInput};
use versions::Versions;

/// Width of the column with the buttons.
const BUTTONS_WIDTH: f32 = 250.0;
/// Height of the format and the button below it.
const SAVING_HEIGHT: f32 = 82.0;
/// Width of the dialog from which the preview is beside the buttons.
const MIN_TWO_COLUMN_WIDTH: f32 = 560.0;

/// The part of the dialog beside its buttons.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ShareView {
    Preview,
    Options,
}

/// Chosen options, and the work on background threads.
#[derive(Debug, Default)]
pub struct ShareState {
    /// `None` while the dialog is closed.
    view: Option<ShareView>,
    /// The decision that is being typed, with its review.
    decision: Option<(ReviewId, String)>,
    /// The decision on its way to disk.
    storing: Task<Saved>,
    /// The reason why nothing can be saved until a name is typed.
    missing_name: Option<&'static str>,
    options: ReportForm,
    versions: PageMemo<(ReviewId, Date), Versions>,
    old_news: PageMemo<(ReviewId, Date), Option<(String, ActionId)>>,
    preview: preview::PagePreview,
    package: package::PackageList,
    plan_file: plan_file::PlanExportState,
    /// The dialog that chooses a template for slides: name of the file, and the template.
    template_dialog: Task<(String, Arc<SlideTemplate>), String>,
    /// The report that the user asked for. It waits until the names that they typed are saved.
    requested: Option<(ReportForm, Task<Saved>)>,
    /// The report whose file the user is choosing.
    choosing: Option<(ShareReport, Task<PathBuf, String>)>,
    /// The report that is being written.
    running_export: Task<Outcome<ReportSaved>>,
    /// The options of the last export.
    exported: Option<ReportForm>,
    /// Result of the last export, or the reason why a chosen file can't be used.
    result: Option<Result<Outcome<ReportSaved>, String>>,
    /// Height of the message about the export when it was last drawn.
    message_height: f32,
}

/// Draws the dialog while it is open.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    cx.page_state.share.store_results();
    plan_file::save_chosen_file(cx);
    if let Some((case, mut chosen)) =
        cx.page_state.share.choosing.take_if(|(_, task)| !task.poll().is_running())
        && let Some(path) = chosen.take_value()
    {
        let progress = case.progress.clone();
        let case = ShareReport { file: Some(path), ..case };
        cx.page_state.share.running_export =
            cx.start_long(case, tr!("report-being-written"), progress);
    }
    let is_needed = cx.page_state.share.view.is_some() || cx.page_state.share.requested.is_some();
    let input = if is_needed { report_input(cx) } else { None };
    if let Some(input) = input.as_ref().filter(|_| cx.page_state.share.view.is_some()) {
        let result =
            dialog::show(ui, tr!("results-share-dialog"), 644.0, |ui| draw_dialog(ui, cx, input));
        if result != DialogResult::Open {
            store_decision(cx);
            cx.page_state.share.view = None;
        }
    } else if let Some(Err(reason)) = cx.page_state.share.result.take() {
        cx.show_failure(Advice::new(tr!("report-not-saved"), reason));
    }
    if cx.page_state.share.view.is_none() {
        // The outcome becomes a message.
        cx.page_state.share.running_export = Task::Idle;
        // This ends the typesetter that holds its pages.
        cx.page_state.share.preview = preview::PagePreview::default();
    }
    if let Some(input) = input.filter(|_| !cx.page_state.share.storing.is_running())
        && let Some((form, mut naming)) = cx.page_state.share.requested.take()
    {
        match naming.take() {
            None if naming.is_running() => cx.page_state.share.requested = Some((form, naming)),
            Some(Err(failure)) => {
                cx.page_state.share.result = Some(Err(files::describe_failure(&failure)));
            }
            None | Some(Ok(_)) => start_export(ui, cx, &form, input),
        }
    }
}

/// Returns the input of a report: the chosen review, or the one whose findings the plan follows.
fn report_input(cx: &PageContext<'_, PageState>) -> Option<ReportInput> {
    let (workspace, shown) = cx.workspace().zip(cx.review())?;
    let id = cx.page_state.share.options.review.or_else(|| Some(workspace.rated_review(shown)?.id));
    ReportInput::new(cx, id.and_then(|it| workspace.reviews.get(&it)).unwrap_or(shown))
}

/// Returns `Some` if the user closes the dialog.
fn draw_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    input: &ReportInput,
) -> Option<()> {
    let mut is_closed = false;
    layout::title_with_controls(ui, tr!("results-share-dialog"), |ui| {
        is_closed = Button::icon_only(icon::X, tr!("results-share-close")).ui(ui).clicked();
    });
    let is_narrow = ui.available_width() < MIN_TWO_COLUMN_WIDTH;
    dialog::flexible(ui, |ui, height| {
        let height = height.min(520.0);
        let area = || ScrollArea::vertical().max_height(height).min_scrolled_height(height);
        if is_narrow {
            area().id_salt("all").show(ui, |ui| {
                draw_choices(ui, cx, input);
                // A package's files are to be checked before it is saved.
                if cx.page_state.share.options.kind == ReportKind::Package {
                    draw_view(ui, cx, input);
                    draw_saving(ui, cx, input);
                } else {
                    draw_saving(ui, cx, input);
                    draw_view(ui, cx, input);
                }
            });
            return;
        }
        ui.horizontal_top(|ui| {
            let width = ui.available_width() - BUTTONS_WIDTH - theme::L;
            draw_view_column(ui, cx, input, Vec2::new(width, height));
            ui.add_space(theme::S);
            ui.vertical(|ui| {
                let height = height - SAVING_HEIGHT;
                let area = area().max_height(height).min_scrolled_height(height).auto_shrink(false);
                area.id_salt("choices").show(ui, |ui| draw_choices(ui, cx, input));
                draw_saving(ui, cx, input);
            });
        });
    });
    if is_narrow {
        ui.scope(|ui| draw_export_state(ui, &cx.page_state.share, cx.effects));
    }
    is_closed.then_some(())
}

/// Draws the view above the message about the export. They share `size`, so that saving moves no
/// button.
fn draw_view_column(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    input: &ReportInput,
    size: Vec2,
) {
    let (_, rect) = ui.allocate_space(size);
    let ui =
        &mut ui.new_child(UiBuilder::new().max_rect(rect).layout(Layout::top_down(Align::Min)));
    ScrollArea::vertical()
        .id_salt("view")
        .max_height((size.y - cx.page_state.share.message_height).max(0.0))
        .auto_shrink(false)
        .show(ui, |ui| draw_view(ui, cx, input));
    let message = ui.scope(|ui| draw_export_state(ui, &cx.page_state.share, cx.effects));
    let height = message.response.rect.height();
    if (height - cx.page_state.share.message_height).abs() > 1.0 {
        cx.page_state.share.message_height = height;
        ui.ctx().request_repaint();
    }
}

fn draw_view(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, input: &ReportInput) {
    let versions = Versions::find(cx, input);
    ui.scope(|ui| offer_to_ask_first(ui, cx, input));
    let state = &mut cx.page_state.share;
    ui.scope(|ui| versions.draw_choice(ui, &mut state.options, input));
    if state.view == Some(ShareView::Options) {
        options::ui(ui, state, input.data_dir.as_deref());
        layout::section(ui, tr!("plan-hand-out"), |ui| plan_file::ui(ui, cx));
    } else if state.options.kind == ReportKind::Package {
        package::ui(ui, cx, input);
    } else {
        state.preview.ui(ui, input, &state.options);
    }
}

/// Offers to ask the owners whose actions the page would call overdue on old news.
fn offer_to_ask_first(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, input: &ReportInput) {
    let workspace = &input.workspace.workspace;
    if workspace.news.last_heard.is_empty()
        || cx.page_state.share.options.version.is_some()
        || workspace.is_overtaken(&input.review)
        || cx.why_not(Permission::ImportReplies).is_some()
    {
        return;
    }
    let today = local_time::local_day(cx.now);
    let find = || PlanView::new(workspace, &input.review, today).describe_old_news();
    let old_news = cx.page_state.share.old_news.get_or_compute(
        &input.workspace,
        (input.review.id, today),
        find,
    );
    if let Some((sentence, action)) = old_news.as_ref()
        && feedback::notice(ui, &format!("{sentence}."), Some(tr!("status-ask")))
    {
        store_decision(cx);
        cx.page_state.share.view = None;
        cx.route(Route::AskStatus(Some(*action)));
    }
}

/// Draws the missing names, the kinds of files, the decision, and the earlier reports.
fn draw_choices(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, input: &ReportInput) {
    // Closing the dialog saves the decision.
    if cx.workspace().is_some_and(names::are_saved) {
        dialog::mark_saved_text(ui);
    }
    cx.page_state.share.missing_name = ui.scope(|ui| names::draw_fields(ui, cx)).inner;
    let options = &mut cx.page_state.share.options;
    for (kind, icon, title, subtitle) in [
        (ReportKind::Page, icon::FILE_TEXT, tr!("board-share-page"), tr!("board-share-page-about")),
        (
            ReportKind::Slides,
            icon::MONITOR,
            tr!("report-kind-slides"),
            tr!("board-share-slides-about"),
        ),
        (
            ReportKind::Report,
            icon::BOOK_OPEN,
            tr!("board-share-report"),
            tr!("board-share-report-about"),
        ),
        (ReportKind::Package, icon::PACKAGE, tr!("package-title"), tr!("package-about")),
    ] {
        if layout::choice_card(ui, icon, &PageHead { title, subtitle }, options.kind == kind)
            .clicked()
        {
            options.set_kind(kind);
            if kind == ReportKind::Package {
                // The user has to see its files before saving them.
                cx.page_state.share.view = Some(ShareView::Preview);
            }
        }
    }
    if options.kind == ReportKind::Report
        && site_comparison::has_other_sites(&input.workspace.workspace, &input.review)
    {
        options.compares_sites ^=
            field::tick(ui, tr!("sites-in-report"), options.compares_sites).is_some();
    }
    let is_fixed =
        options.version.is_some() || input.workspace.workspace.is_overtaken(&input.review);
    ui.scope(|ui| {
        if !is_fixed && cx.why_not(Permission::ChangePlan).is_none() {
            ui.add_space(theme::S);
            draw_decision(ui, cx, input);
        }
    });
    Versions::find(cx, input).draw_earlier(ui, &mut cx.page_state.share.options, input);
}

/// Draws the field for the decision, which is saved when the user leaves it.
fn draw_decision(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, input: &ReportInput) {
    let review = &input.review;
    let stored = input
        .workspace
        .workspace
        .plans
        .get(&review.assessment)
        .and_then(|it| it.request(review.id))
        .filter(|it| it.is_current(local_time::local_day(cx.now)));
    let typed = cx
        .page_state
        .share
        .decision
        .as_ref()
        .filter(|&&(id, _)| id == review.id)
        .map(|(_, text)| text);
    let mut text = typed.or(stored.map(|it| &it.text)).cloned().unwrap_or_default();
    let response = field::area(ui, tr!("brief-request"), "", 3, &mut text);
    if response.changed() {
        cx.page_state.share.decision = Some((review.id, text));
    }
    if response.lost_focus() {
        store_decision(cx);
    }
}

fn prepare_decision(cx: &PageContext<'_, PageState>) -> Option<Result<Prepared, String>> {
    let (review, text) = cx.page_state.share.decision.clone()?;
    Some(cx.prepare(&RequestDecision { review, text }))
}

fn store_decision(cx: &mut PageContext<'_, PageState>) {
    match prepare_decision(cx) {
        Some(Ok(prepared)) if prepared.is_empty() => cx.page_state.share.decision = None,
        Some(Ok(prepared)) if !cx.page_state.share.storing.is_running() => {
            cx.page_state.share.storing = cx.start(prepared);
        }
        Some(_) | None => {}
    }
}

/// Draws the format, and the button that saves the file.
fn draw_saving(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, input: &ReportInput) {
    let refusal = prepare_decision(cx).and_then(Result::err).or_else(|| {
        let state = &mut cx.page_state.share;
        state.package.contents(input, &state.options).err()
    });
    let state = &mut cx.page_state.share;
    let has_options = state.view == Some(ShareView::Options);
    ui.horizontal(|ui| {
        let formats =
            state.options.kind.formats().iter().filter(|it| **it != ReportFormat::Markdown);
        if !has_options {
            picker::one_of(
                ui,
                tr!("report-form-name"),
                &mut state.options.format,
                formats.map(|it| (*it, it.short_name())),
            );
        }
        let (label, other) = if has_options {
            (tr!("results-share-back"), ShareView::Preview)
        } else {
            (tr!("board-share-options"), ShareView::Options)
        };
        layout::at_right(ui, |ui| {
            if Button::ghost(label).ui(ui).clicked() {
                state.view = Some(other);
                if state.options.kind == ReportKind::Record {
                    state.options.set_kind(ReportKind::Page);
                }
            }
        });
    });
    let is_writing =
        state.running_export.is_running() || state.requested.is_some() || state.choosing.is_some();
    let why_not = state
        .missing_name
        .or(refusal.as_deref())
        .or(is_writing.then_some(tr!("report-being-written")));
    let label = match state.options.kind {
        ReportKind::Page => tr!("board-share-page-save"),
        ReportKind::Slides => tr!("board-share-slides-save"),
        ReportKind::Report | ReportKind::ReportWithSites => tr!("board-share-report-save"),
        ReportKind::Package => tr!("package-save"),
        ReportKind::Record => tr!("report-record-save"),
    };
    let is_saved = matches!(state.result, Some(Ok(_)))
        && state.exported.as_ref() == Some(&state.options)
        && state.decision.is_none();
    let button = if is_saved { Button::secondary(label) } else { Button::primary(label) };
    ui.spacing_mut().interact_size.y = theme::FIELD;
    if button.wide().why_not(why_not).ui(ui).clicked() {
        let form = state.options.clone();
        store_decision(cx);
        cx.page_state.share.requested = Some((form, names::save_with_task(cx)));
    }
}

impl ShareState {
    /// Opens the dialog, with the preview.
    pub fn open(&mut self) {
        self.view = Some(ShareView::Preview);
        (self.options.review, self.options.version) = (None, None);
        self.plan_file = plan_file::PlanExportState::default();
        self.options.set_kind(ReportKind::Page);
    }

    /// Stores the results of background threads.
    fn store_results(&mut self) {
        if let Some(result) = self.running_export.take() {
            self.result = Some(result.map_err(|it| files::describe_failure(&it)));
        }
        match self.storing.take() {
            Some(Ok(_)) => self.decision = None,
            Some(Err(failure)) => {
                self.requested = None;
                self.result = Some(Err(files::describe_failure(&failure)));
            }
            None => {}
        }
        match self.template_dialog.take() {
            Some(Ok(template)) => self.options.slide_template = Some(template),
            Some(Err(reason)) => self.result = Some(Err(reason)),
            None => {}
        }
    }
}

/// Asks for the path of the report.
fn start_export(
    ui: &Ui,
    cx: &mut PageContext<'_, PageState>,
    form: &ReportForm,
    input: ReportInput,
) {
    let package = match cx.page_state.share.package.contents(&input, form) {
        Ok(package) => package,
        Err(reason) => {
            cx.page_state.share.result = Some(Err(reason));
            return;
        }
    };
    let path = files::choose_new_file(
        ui.ctx(),
        &form.file_name(&input.workspace.workspace, &input.review, input.today),
    );
    cx.page_state.share.result = None;
    cx.page_state.share.exported = Some(form.clone());
    cx.page_state.share.choosing = Some((ShareReport { package, ..input.into_case(form) }, path));
}

fn draw_export_state(ui: &mut Ui, state: &ShareState, effects: &mut Effects) {
    match &state.result {
        Some(Ok(outcome)) => {
            text::strong(ui, &outcome.headline);
            text::small(ui, &outcome.paragraph());
            if let Some(FollowUp::Open(path)) = &outcome.follow_up {
                ui.horizontal_wrapped(|ui| files::draw_saved_file_actions(ui, effects, path));
            }
            ui.add_space(theme::XS);
        }
        Some(Err(reason)) => {
            feedback::error_card(ui, tr!("report-not-saved"), reason, None);
            ui.add_space(theme::XS);
        }
        None => {}
    }
}
