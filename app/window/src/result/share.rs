//! The dialog Share on Result: a preview of the page for the board, the usual files in one click each, and all other
//! formats and options behind “More”.
//!
//! The record, which names people, has an entry of its own.

pub mod data;
mod options;
mod preview;

use std::{path::PathBuf, sync::Arc};

use egui::{ScrollArea, Ui};
use muster_formats::slide_template::SlideTemplate;
use muster_model::{ids::ReviewId, rights::Permission, workspace::ReviewState};
use muster_report::{
    Document, ReportFormat, ReportKind, ReportOptions,
    logo::Logo,
    share::{ReportSaved, ShareReport, review_note},
};
use muster_sync::node::command::Committed;
use muster_system::local_time;
use muster_view::{
    review::{brief::plan_since_signing, site_comparison},
    text::{
        advice::Advice,
        i18n::{Locale, tr},
    },
    use_case::{FollowUp, Outcome},
};

use super::Drafts;
use crate::{
    command::Effects,
    files,
    page::{PageContext, memo::BackgroundMemo, names},
    result,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, text,
    },
};
use data::{ReportForm, ReportInput};

/// Width of the column with the buttons.
const BUTTONS_WIDTH: f32 = 264.0;
/// Width of the dialog from which the preview is beside the buttons.
const MIN_TWO_COLUMN_WIDTH: f32 = 600.0;

/// Inputs of the preview. It is computed again only if these change.
#[derive(Debug, Clone, PartialEq)]
struct PreviewKey {
    input: ReportInput,
    language: Locale,
}

/// The part of the dialog beside its buttons.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ShareView {
    Preview,
    Options,
}

/// A button that closes the dialog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Exit {
    Close,
    Finish,
}

/// Chosen options, and the work on background threads.
#[derive(Debug, Default)]
pub struct ShareDraft {
    /// `None` while the dialog is closed.
    view: Option<ShareView>,
    /// The review for whose finishing the user left the dialog. It opens again once that is done.
    finishing: Option<ReviewId>,
    options: ReportForm,
    preview: BackgroundMemo<PreviewKey, Document>,
    /// The dialog that chooses a logo: name of the file, and the logo.
    logo_dialog: Task<(String, Logo), String>,
    /// The dialog that chooses a template for slides: name of the file, and the template.
    template_dialog: Task<(String, Arc<SlideTemplate>), String>,
    /// The report that the user asked for. It waits until the names that they typed are saved.
    requested: Option<(ReportForm, Task<Committed>)>,
    /// The report whose file the user is choosing.
    choosing: Option<(ShareReport, Task<PathBuf, String>)>,
    /// The report that is being written.
    running_export: Task<Outcome<ReportSaved>>,
    /// Result of the last export, or the reason why a chosen file can't be used.
    result: Option<Result<Outcome<ReportSaved>, String>>,
}

/// Draws the dialog while it is open.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(((synced, review), framework)) =
        cx.synced_workspace().zip(cx.review()).zip(cx.framework())
    else {
        return;
    };
    let input = ReportInput {
        workspace: synced.clone(),
        review: review.clone(),
        framework: framework.clone(),
        data_dir: cx.state.data_dir.clone(),
    };
    cx.drafts.share.store_results();
    if let Some((case, mut chosen)) =
        cx.drafts.share.choosing.take_if(|it| !it.1.poll().is_running())
        && let Some(path) = chosen.take_value()
    {
        cx.drafts.share.running_export = cx.run_quietly(ShareReport { file: Some(path), ..case });
    }
    if cx.drafts.share.finishing.take() == Some(review.id) {
        if review.state == ReviewState::Closed {
            cx.drafts.share.open();
        } else if cx.drafts.page.is_finishing() {
            cx.drafts.share.finishing = Some(review.id);
        }
    }
    if cx.drafts.share.view.is_some() {
        cx.drafts.share.update_preview(ui, &input);
        let result =
            dialog::show(ui, tr!("results-share-dialog"), 880.0, |ui| draw_dialog(ui, cx, &input));
        if result != DialogResult::Open {
            cx.drafts.share.view = None;
        }
        if result == DialogResult::With(Exit::Finish) {
            cx.drafts.share.finishing = Some(review.id);
            result::begin_finishing(cx);
        }
    } else if let Some(Err(reason)) = cx.drafts.share.result.take() {
        cx.show_failure(Advice::new(tr!("report-not-saved"), reason));
    }
    if let Some((form, mut naming)) = cx.drafts.share.requested.take() {
        match naming.take() {
            None if naming.is_running() => cx.drafts.share.requested = Some((form, naming)),
            Some(Err(failure)) => {
                cx.drafts.share.result = Some(Err(files::describe_failure(&failure)));
            }
            None | Some(Ok(_)) => start_export(ui, cx, &form, input),
        }
    }
}

fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, input: &ReportInput) -> Option<Exit> {
    dialog::head(ui, tr!("results-share-dialog"), "");
    let exit = dialog::flexible(ui, |ui, height| draw_columns(ui, cx, input, height.min(500.0)));
    exit.or(dialog::only_button(ui, Button::secondary(tr!("results-share-close")))
        .map(|()| Exit::Close))
}

fn draw_columns(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    input: &ReportInput,
    height: f32,
) -> Option<Exit> {
    let mut exit = None;
    let area = || ScrollArea::vertical().max_height(height).min_scrolled_height(height);
    if ui.available_width() < MIN_TWO_COLUMN_WIDTH {
        area().id_salt("all").show(ui, |ui| {
            exit = draw_buttons(ui, cx, input);
            draw_view(ui, &mut cx.drafts.share, input);
        });
    } else {
        ui.horizontal_top(|ui| {
            ui.vertical(|ui| {
                ui.set_width(BUTTONS_WIDTH);
                exit = area().id_salt("buttons").show(ui, |ui| draw_buttons(ui, cx, input)).inner;
            });
            ui.add_space(theme::S);
            ui.vertical(|ui| {
                area()
                    .id_salt("view")
                    .auto_shrink(false)
                    .show(ui, |ui| draw_view(ui, &mut cx.drafts.share, input));
            });
        });
    }
    exit
}

fn draw_view(ui: &mut Ui, draft: &mut ShareDraft, input: &ReportInput) {
    if draft.view == Some(ShareView::Options) {
        return options::ui(ui, draft, input.data_dir.as_deref());
    }
    match draft.preview.latest().filter(|it| it.0.input.review.id == input.review.id) {
        Some((_, page)) => preview::ui(ui, page),
        None => drop(feedback::waiting(ui, tr!("report-preview-waiting"))),
    }
}

/// Draws the missing names, the buttons that save a file, and the state of the last one.
fn draw_buttons(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    input: &ReportInput,
) -> Option<Exit> {
    // The names are the only text fields of the dialog.
    if cx.workspace().is_some_and(names::are_saved) {
        dialog::mark_saved_text(ui);
    }
    let missing_name = ui.scope(|ui| names::draw_fields(ui, cx)).inner;
    text::optional(ui, text::small, missing_name.unwrap_or_default());
    let draft = &mut cx.drafts.share;
    let is_writing =
        draft.running_export.is_running() || draft.requested.is_some() || draft.choosing.is_some();
    let why_not = missing_name.or(is_writing.then_some(tr!("report-being-written")));
    if !site_comparison::has_other_sites(&input.workspace.workspace, &input.review) {
        draft.options.compares_sites = false;
    } else if draft.view == Some(ShareView::Preview) {
        let compares = &mut draft.options.compares_sites;
        *compares ^= field::tick(ui, tr!("sites-in-report"), *compares).is_some();
    }
    if let Some(form) = draw_file_choice(ui, draft, why_not) {
        let naming = names::save_with_task(cx);
        cx.drafts.share.requested = Some((form, naming));
    }
    ui.add_space(theme::S);
    draw_export_state(ui, &cx.drafts.share, cx.effects);
    let moved = plan_since_signing(
        &input.workspace.workspace,
        &input.review,
        local_time::local_day(cx.now),
    );
    text::optional(ui, text::muted, &moved.unwrap_or_default());
    let (headline, sentence) = review_note(&input.workspace.workspace, &input.review)?;
    layout::rule(ui);
    text::strong(ui, headline);
    text::muted(ui, sentence);
    let may_finish = cx.why_not(Permission::CloseReview(input.review.id)).is_none();
    (may_finish && Button::secondary(tr!("results-share-finish")).ui(ui).clicked())
        .then_some(Exit::Finish)
}

/// Draws the buttons that save a file, and returns the options of the one that was pressed.
fn draw_file_choice(
    ui: &mut Ui,
    draft: &mut ShareDraft,
    why_not: Option<&str>,
) -> Option<ReportForm> {
    let options = &draft.options;
    if draft.view == Some(ShareView::Options) {
        let label = if options.kind == ReportKind::Record {
            text::strong(ui, tr!("report-record"));
            text::muted(ui, tr!("report-record-means"));
            tr!("report-record-save")
        } else {
            tr!("report-save")
        };
        let save = Button::primary(label).wide().why_not(why_not);
        let chosen = save.ui(ui).clicked().then(|| options.clone());
        if Button::ghost(tr!("results-share-back")).icon(icon::ARROW_LEFT).ui(ui).clicked() {
            draft.open();
        }
        return chosen;
    }
    let mut chosen = None;
    for (button, format, kind) in [
        (Button::primary(tr!("results-share-page")), ReportFormat::Pdf, ReportKind::Page),
        (Button::secondary(tr!("results-share-report")), ReportFormat::Pdf, ReportKind::Report),
        (Button::secondary(tr!("results-share-slides")), ReportFormat::Pptx, ReportKind::Slides),
    ] {
        if button.wide().hint(format.short_name()).why_not(why_not).ui(ui).clicked() {
            chosen = Some(ReportForm { format, kind, ..options.clone() });
        }
    }
    text::small(ui, tr!("results-share-names"));
    for (label, kind) in [
        (tr!("results-share-more"), ReportKind::Report),
        (tr!("report-record"), ReportKind::Record),
    ] {
        if Button::ghost(label).icon(icon::CHEVRON_RIGHT).ui(ui).clicked() {
            draft.options.set_kind(kind);
            draft.view = Some(ShareView::Options);
        }
    }
    chosen
}

impl ShareDraft {
    /// Opens the dialog, with the preview.
    pub fn open(&mut self) {
        self.view = Some(ShareView::Preview);
    }

    /// Stores the results of background threads.
    fn store_results(&mut self) {
        if let Some(result) = self.running_export.take() {
            self.result = Some(result.map_err(|it| files::describe_failure(&it)));
        }
        match self.logo_dialog.take() {
            Some(Ok(logo)) => self.options.logo = Some(logo),
            Some(Err(reason)) => self.result = Some(Err(reason)),
            None => {}
        }
        match self.template_dialog.take() {
            Some(Ok(template)) => self.options.slide_template = Some(template),
            Some(Err(reason)) => self.result = Some(Err(reason)),
            None => {}
        }
    }

    /// Composes the page on a background thread if its inputs have changed.
    fn update_preview(&mut self, ui: &Ui, input: &ReportInput) {
        let language = self.options.report_language();
        let key = PreviewKey { input: input.clone(), language };
        let page = ReportOptions { kind: ReportKind::Page, language, ..ReportOptions::default() };
        let input = input.clone();
        self.preview.update(ui.ctx(), key, move || input.document(&page));
    }
}

/// Asks for the path of the report.
fn start_export(ui: &Ui, cx: &mut PageContext<'_, Drafts>, form: &ReportForm, input: ReportInput) {
    let path = files::choose_new_file(
        ui.ctx(),
        &form.file_name(&input.workspace.workspace, &input.review),
    );
    cx.drafts.share.result = None;
    cx.drafts.share.choosing = Some((input.into_case(form), path));
}

fn draw_export_state(ui: &mut Ui, draft: &ShareDraft, effects: &mut Effects) {
    if draft.running_export.is_running() {
        ui.horizontal_wrapped(|ui| feedback::waiting(ui, tr!("report-being-written")));
        ui.add_space(theme::XS);
    }
    match &draft.result {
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
