//! The files of the package for an auditor, which take the place of the preview in Share.

use std::sync::Arc;

use egui::Ui;
use muster_base::ids::ReviewId;
use muster_core::text::i18n::tr;
use muster_report::{
    ReportFormat, ReportKind, ReportOptions, ReportSource,
    package::{self, PackageContents, PackageEntry},
};

use super::data::{ReportForm, ReportInput};
use crate::{
    files,
    page::{PageContext, evidence, memo::PageMemo},
    result::PageState,
    theme,
    widgets::{field, text},
};

/// The files that the package can have, or the reason why there is none.
type Entries = Result<Vec<PackageEntry>, String>;

#[derive(Debug, Default)]
pub(super) struct PackageList(PageMemo<(ReviewId, ReportOptions, ReportFormat), Entries>);

impl PackageList {
    fn entries(&mut self, input: &ReportInput, form: &ReportForm) -> Arc<Entries> {
        let options = form.to_report_options(input.today);
        let key = (input.review.id, options.clone(), form.format);
        self.0.get_or_compute(&input.workspace, key, || {
            let ReportInput { workspace, review, framework, .. } = input;
            let source = ReportSource { workspace: &workspace.workspace, review, framework };
            package::list_entries(source, &options, form.format)
                .map_err(|err| files::describe_failure(&err.advice()))
        })
    }

    /// Returns the files that are ticked, or the reason why no package can be saved. Other kinds of
    /// files have none.
    pub(super) fn contents(
        &mut self,
        input: &ReportInput,
        form: &ReportForm,
    ) -> Result<Option<PackageContents>, String> {
        if form.kind != ReportKind::Package {
            return Ok(None);
        }
        let entries = self.entries(input, form);
        let contents =
            PackageContents::new(entries.as_deref()?, &form.package_choices, &input.workspace);
        if contents.included.is_empty() {
            Err(tr!("package-empty").to_owned())
        } else {
            Ok(Some(contents))
        }
    }
}

/// Draws a checkbox for each file, and below them the files that haven't arrived.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, input: &ReportInput) {
    let state = &mut cx.page_state.share;
    let entries = state.package.entries(input, &state.options);
    let entries = match entries.as_ref() {
        Ok(entries) => entries,
        Err(reason) => return drop(text::muted(ui, reason)),
    };
    evidence::poll_file_tasks(ui.ctx(), cx);
    text::strong(ui, tr!("package-contents"));
    text::small(ui, tr!("package-privacy"));
    ui.add_space(theme::XS);
    let (here, missing): (Vec<_>, Vec<_>) =
        entries.iter().partition(|it| it.describe_absence(&input.workspace).is_none());
    for entry in here {
        draw_entry(ui, cx, entry);
    }
    if !input.workspace.workspace.reads_notes() {
        text::muted(ui, tr!("package-only-checks"));
    } else if entries.iter().all(|it| it.attachment().is_none()) {
        text::muted(ui, tr!("package-no-attachments"));
    }
    if !missing.is_empty() {
        ui.add_space(theme::S);
        text::strong(ui, tr!("package-not-arrived"));
    }
    for entry in missing {
        text::body(ui, entry.path());
        draw_origin(ui, cx, entry);
    }
}

fn draw_entry(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, entry: &PackageEntry) {
    let choices = &mut cx.page_state.share.options.package_choices;
    if let Some(is_wanted) = field::tick(ui, entry.path(), entry.is_chosen(choices)) {
        choices.insert(entry.key().clone(), is_wanted);
    }
    draw_origin(ui, cx, entry);
}

/// Draws the name under which a file was attached, with the buttons to look at it.
fn draw_origin(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, entry: &PackageEntry) {
    let Some(attachment) = entry.attachment() else { return };
    ui.indent(entry.path(), |ui| {
        ui.horizontal_wrapped(|ui| evidence::ui(ui, cx, attachment.by, &attachment.piece));
        if let Some(privacy) = attachment.privacy {
            text::small(ui, privacy.describe());
        }
    });
}
