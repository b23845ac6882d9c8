//! The part of the dialog for the company's form: it saves the questions, says how to make the
//! form, and takes its link.

use std::{path::PathBuf, sync::Arc};

use egui::{Context, Ui};
use muster_base::ids::ReviewId;
use muster_core::{collect::asked::find_section, text::i18n::tr, use_case::Outcome};
use muster_intake::{
    ask::RequestsWritten,
    form::{self, WriteForm},
};
use muster_sync::format::request_book::{FormOutline, FormTool, RequestBook};

use super::AskDialog;
use crate::{
    collect::PageState,
    files,
    page::PageContext,
    task::Task,
    theme,
    widgets::{feedback, field, picker, text},
};

#[derive(Debug, Default)]
pub(super) struct FormFields {
    tool: FormTool,
    pub(super) link: String,
    /// The steps that make the form from its file, once that is saved for this tool and these
    /// people.
    steps: Option<String>,
    choosing: Task<PathBuf, String>,
    saving: Task<Outcome<RequestsWritten>>,
}

impl FormFields {
    pub(super) fn new(book: &RequestBook, review: ReviewId) -> Self {
        let form = book.form(review);
        let tool = form.or(book.forms.last()).map_or_default(|it| it.tool);
        Self { tool, link: form.map_or_default(|it| it.link.clone()), ..Self::default() }
    }
}

impl AskDialog {
    /// Returns the form, if it was saved for the chosen tool and has the questions of all who are
    /// to use it.
    fn saved_form(&self, cx: &PageContext<'_, PageState>) -> Option<&FormOutline> {
        let tool = self.form.as_ref()?.tool;
        let shown = cx.shown()?;
        let saved = self.book.form(shown.review.id)?;
        let mut guests = self
            .rows
            .iter()
            .filter(|it| it.shares_mail)
            .filter_map(|it| shown.workspace.members.get(&it.member?));
        let has_all = guests.all(|it| {
            form::uses_form(&self.book, it)
                && find_section(saved, shown.review, shown.framework, it.id).is_some()
        });
        (saved.tool == tool && has_all).then_some(saved)
    }

    /// Looks up whether the form is saved.
    pub(super) fn update_form(&mut self, cx: &PageContext<'_, PageState>) {
        let steps = self.saved_form(cx).map(form::describe_steps);
        if let Some(fields) = &mut self.form {
            fields.steps = steps;
        }
    }

    pub(super) fn form_steps(&self) -> Option<&str> {
        self.form.as_ref()?.steps.as_deref()
    }

    pub(super) fn needs_form_file(&self) -> bool {
        self.form.is_some() && self.form_steps().is_none()
    }

    /// Changes all guests from mail to the form, or back.
    pub(super) fn toggle_form(&mut self, cx: &PageContext<'_, PageState>) {
        if self.form.take().is_none() {
            self.form = cx.review().map(|it| FormFields::new(&self.book, it.id));
        }
        for row in &mut self.rows {
            row.shares_mail = self.form.is_some() && !row.has_muster;
        }
        self.start_over();
    }

    pub(super) fn draw_form(&mut self, ui: &mut Ui, problem: Option<&str>) {
        let is_saved = !self.needs_form_file();
        let Some(fields) = &mut self.form else { return };
        let tools = [FormTool::Microsoft, FormTool::Google, FormTool::LimeSurvey]
            .map(|it| (it, form::tool_name(it)));
        picker::one_of(ui, tr!("ask-form-tool"), &mut fields.tool, tools);
        feedback::failure(ui, fields.saving.error());
        let has_link = is_saved && !fields.link.is_empty();
        if is_saved && field::field(ui, tr!("ask-form-link"), "", &mut fields.link).changed() {
            self.start_over();
        }
        if has_link {
            text::optional(ui, text::small, problem.unwrap_or_default());
        }
        ui.add_space(theme::S);
    }

    pub(super) fn choose_form_file(&mut self, ctx: &Context) {
        if let Some(fields) = &mut self.form {
            fields.choosing = files::choose_new_file(ctx, &form::file_name(fields.tool));
        }
    }

    /// Writes the file once its place is chosen, and takes over the form once it is written.
    pub(super) fn follow_saving(&mut self, cx: &mut PageContext<'_, PageState>) {
        let (Some(mut ask), Some(fields)) = (self.to_case(cx), &mut self.form) else { return };
        if let Some(path) = fields.choosing.take_value() {
            ask.members.retain(|(member, _)| {
                self.rows.iter().any(|it| it.shares_mail && it.member == Some(*member))
            });
            fields.saving = cx.start_quietly(WriteForm::new(ask, fields.tool, path));
        }
        if let Some(outcome) = fields.saving.take_value() {
            cx.show_done(outcome.headline);
            self.book = outcome.facts.book;
            fields.link = self.book.forms.last().map_or_default(|it| it.link.clone());
            cx.page_state.page.show_requests(Arc::clone(&self.book));
            self.start_over();
        }
    }
}
