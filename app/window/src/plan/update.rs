//! The dialog that saves the update for the board, with the decision that it asks for.

use std::{path::PathBuf, sync::Arc};

use egui::Ui;
use muster_model::{ids::ReviewId, intent::RequestDecision, rights::Permission, time::Date};
use muster_report::{ReportFormat, ReportKind, ReportOptions, share::ShareReport};
use muster_sync::node::command::Committed;
use muster_system::{local_time, output_files::Overwrite};
use muster_view::{
    file_kind::client_file_name,
    review::overview::site_name,
    review::update::{BoardUpdate, explain_other_totals, last_rating},
    text::{
        advice::Advice,
        i18n::{self, Locale, tr},
        labels,
    },
};

use super::Drafts;
use crate::{
    files,
    page::{PageContext, memo::PageMemo, names},
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, layout, picker, text,
    },
};

/// State of the dialog, and of the update that is being saved.
#[derive(Debug, Default)]
pub(super) struct UpdateDraft {
    /// `None` while the dialog is closed.
    form: Option<UpdateForm>,
    update: PageMemo<(ReviewId, Date), Option<BoardUpdate>>,
    /// The names and the decision on their way to disk. The update waits for them.
    storing: Option<(UpdateForm, Task<Committed>)>,
    /// The update whose file the user is choosing.
    choosing: Option<(ShareReport, Task<PathBuf, String>)>,
}

#[derive(Debug)]
struct UpdateForm {
    /// The review with the last rating.
    review: ReviewId,
    /// The typed decision; `None` keeps the stored one.
    decision: Option<String>,
    format: ReportFormat,
    language: Locale,
}

/// Draws the button that opens the dialog.
pub(super) fn draw_button(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let rated = cx.shown().and_then(|it| last_rating(it.workspace, it.review));
    let why_not = rated.is_none().then_some(tr!("update-no-rating"));
    if Button::secondary(tr!("update-title")).why_not(why_not).ui(ui).clicked() {
        let (format, language) = (ReportFormat::Pdf, i18n::current_locale());
        cx.drafts.update.form =
            rated.map(|it| UpdateForm { review: it.id, decision: None, format, language });
    }
}

/// Draws the dialog while it is open, and saves the update afterwards, on whichever page the user is by then.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    continue_saving(ui, cx);
    let (Some(mut form), Some(synced)) = (cx.drafts.update.form.take(), cx.synced_workspace())
    else {
        return;
    };
    let (workspace, today) = (&synced.workspace, local_time::local_day(cx.now));
    let compute = || BoardUpdate::new(workspace, workspace.reviews.get(&form.review)?, today);
    let update = cx.drafts.update.update.get_or_compute(synced, (form.review, today), compute);
    let Some(update) = update.as_ref() else { return };
    let mut plan = None;
    let result = dialog::show(ui, tr!("update-title"), 600.0, |ui| {
        dialog::head(ui, tr!("update-title"), tr!("update-about"));
        let missing_name = dialog::scrolled(ui, |ui| {
            draw_form(ui, cx, &mut form, update);
            names::draw_fields(ui, cx)
        });
        plan = form
            .decision
            .clone()
            .map(|text| cx.plan(&RequestDecision { review: form.review, text }));
        let why_not =
            plan.as_ref().and_then(|it| it.as_ref().err()).map(String::as_str).or(missing_name);
        text::optional(ui, text::muted, why_not.unwrap_or_default());
        dialog::confirm(ui, Button::primary(tr!("update-save")).why_not(why_not))
    });
    if result == DialogResult::Open {
        cx.drafts.update.form = Some(form);
    } else if result == DialogResult::With(true) {
        let naming = names::save_with_task(cx);
        let plan = plan.and_then(Result::ok).filter(|it| !it.is_empty());
        cx.drafts.update.storing = Some((form, plan.map_or(naming, |it| cx.commit_task(it))));
        ui.ctx().request_repaint();
    }
}

fn draw_form(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    form: &mut UpdateForm,
    update: &BoardUpdate,
) {
    layout::quoted(ui, |ui| {
        text::strong(ui, &update.headline.to_string());
        text::muted(ui, &update.rating.to_string());
    });
    if let Some(note) = cx.shown().and_then(|it| explain_other_totals(it.workspace, it.review)) {
        text::muted(ui, &note);
    }
    let waiting = update.plan.actions().filter(|it| it.awaits_reply()).count();
    if waiting > 0 {
        text::muted(ui, &tr!("update-awaiting", n = waiting));
    }
    ui.add_space(theme::S);
    let stored = update.plan.request.as_ref();
    let mut decision =
        form.decision.as_ref().or(stored.map(|it| &it.text)).cloned().unwrap_or_default();
    if cx.why_not(Permission::ChangePlan).is_some() {
        text::optional(ui, text::body, &decision);
    } else if field::area(ui, tr!("brief-request"), tr!("brief-request-hint"), 3, &mut decision)
        .changed()
    {
        form.decision = Some(decision);
    } else if let Some(old) =
        stored.filter(|it| form.decision.is_none() && it.day < update.plan.day)
    {
        text::muted(ui, &tr!("update-request-old", day = labels::format_day_in_words(old.day)));
    }
    ui.add_space(theme::S);
    let formats = ReportKind::Page.formats().iter().map(|it| (*it, it.short_name()));
    let languages = [
        (Locale::English, tr!("settings-language-english")),
        (Locale::German, tr!("settings-language-german")),
    ];
    ui.horizontal_wrapped(|ui| {
        picker::one_of(ui, tr!("report-form-name"), &mut form.format, formats);
        picker::one_of(ui, tr!("report-language"), &mut form.language, languages);
    });
}

fn continue_saving(ui: &Ui, cx: &mut PageContext<'_, Drafts>) {
    if let Some((form, mut task)) = cx.drafts.update.storing.take_if(|it| !it.1.poll().is_running())
    {
        if let Some(Err(failure)) = task.take() {
            cx.show_failure(failure);
            cx.drafts.update.form = Some(form);
        } else {
            choose_file(ui, cx, &form);
        }
    }
    if let Some((case, mut task)) =
        cx.drafts.update.choosing.take_if(|it| !it.1.poll().is_running())
    {
        // The snapshot may be newer by now.
        let current = cx.node_state.workspaces.get(&case.workspace.id);
        let workspace = Arc::clone(current.map_or(&case.workspace, |it| &it.workspace));
        match task.take() {
            Some(Ok(path)) => drop(cx.run(ShareReport { workspace, file: Some(path), ..case })),
            Some(Err(reason)) => cx.show_failure(Advice::new(tr!("report-not-saved"), reason)),
            None => {}
        }
    }
}

fn choose_file(ui: &Ui, cx: &mut PageContext<'_, Drafts>, form: &UpdateForm) {
    let Some(workspace) = cx.synced_workspace().map(|it| &it.workspace) else { return };
    let Some(review) = workspace.reviews.get(&form.review) else { return };
    let Some(framework) = workspace.framework_of(review) else { return };
    let (today, language) = (local_time::local_day(cx.now), form.language);
    let case = ShareReport {
        workspace: Arc::clone(workspace),
        review: Arc::clone(review),
        framework: Arc::clone(framework),
        options: ReportOptions {
            kind: ReportKind::Update(today),
            language,
            ..ReportOptions::default()
        },
        format: form.format,
        profile_dir: cx.state.data_dir.clone(),
        file: None,
        overwrite: Overwrite::Allowed,
    };
    let name = client_file_name(
        &[
            &workspace.name,
            &site_name(workspace, review.assessment),
            tr!("update-file"),
            &today.to_string(),
        ],
        form.format.extension(),
    );
    cx.drafts.update.choosing = Some((case, files::choose_new_file(ui.ctx(), &name)));
}
