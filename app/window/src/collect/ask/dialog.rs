//! Draws the dialog for asking: a row for each person, and a primary button that opens the next
//! mail.

use egui::Ui;
use muster_core::text::{advice::Advice, i18n::tr};
use muster_intake::ask::answers::EmailedWork;

use super::{
    AskDialog,
    data::{self, MailPart, RequestMedium},
};
use crate::{
    collect::PageState,
    command::Effect,
    page::PageContext,
    route::Route,
    state::settings::{MailWay, SettingChange},
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, picker, popup, table, text,
    },
};

/// Widths of the dialog, and of its columns for the address and the button.
const WIDTH: f32 = 580.0;
const ADDRESS: f32 = 250.0;
const BUTTON: f32 = 48.0;

impl AskDialog {
    /// Draws the dialog. Returns it while it stays open.
    pub(super) fn ui(mut self, ui: &mut Ui, cx: &mut PageContext<'_, PageState>) -> Option<Self> {
        self.advance(ui.ctx(), cx);
        self.follow_saving(cx);
        self.update_form(cx);
        let problem = self.find_problem(cx);
        let (title, about) = self.head();
        let result = dialog::show(ui, tr!("ask-title"), WIDTH, |ui| {
            dialog::head(ui, title, &about);
            dialog::scrolled(ui, |ui| {
                self.draw_form(ui, problem.as_deref());
                if let Some(opening) = &mut self.opening
                    && field::area(ui, tr!("ask-opening"), "", 5, opening).changed()
                {
                    self.start_over();
                }
                self.draw_rows(ui, problem.as_deref());
                text::optional(ui, text::small, &self.left_out);
            });
            ui.add_space(theme::S);
            self.draw_way(ui, cx, problem.as_deref());
            feedback::failure(ui, self.written.error());
            if let Some(outcome) = self.written.value() {
                feedback::warnings(ui, outcome.warnings.iter().map(|it| Advice::new(it, "")));
                dialog::mark_saved_text(ui);
            }
            self.draw_buttons(ui, cx, problem.as_deref())
        });
        if result != DialogResult::Open {
            for (index, ..) in std::mem::take(&mut self.launches) {
                self.tick(cx, index);
            }
            if result == DialogResult::With(true) {
                self.mark_as_sent(cx);
            }
            return None;
        }
        if self.wanted.is_some() && !self.written.is_running() {
            if self.written.value().is_none() {
                self.write(cx);
            }
            ui.ctx().request_repaint();
        }
        Some(self)
    }

    fn head(&self) -> (&'static str, String) {
        let (title, about) = match self.medium {
            _ if self.form.is_some() => {
                (tr!("ask-form-title"), self.form_steps().unwrap_or(tr!("ask-form-vouches")))
            }
            RequestMedium::Mails => (tr!("ask-title"), tr!("ask-about")),
            RequestMedium::Sheets => (tr!("ask-sheets-title"), tr!("ask-sheets-written-about")),
            RequestMedium::Thanks => {
                (tr!("ask-result-offer").trim_end_matches('…'), tr!("ask-result-about"))
            }
            RequestMedium::Work(EmailedWork::Answers) => {
                (tr!("delivery-email-title"), tr!("delivery-email-about"))
            }
            RequestMedium::Work(EmailedWork::Changes) => {
                (tr!("delivery-work-email"), tr!("delivery-work-email-about"))
            }
            RequestMedium::Update => (tr!("versions-email"), tr!("ask-update-about")),
            RequestMedium::NewRelay => (tr!("state-move-email"), tr!("ask-relay-about")),
            RequestMedium::Status => (tr!("status-ask"), tr!("status-about")),
        };
        (title, if self.rows.is_empty() { tr!("ask-nobody") } else { about }.to_owned())
    }

    /// Draws the people. Those who get the form's link at a known address are folded, and all wait
    /// until it is saved.
    fn draw_rows(&mut self, ui: &mut Ui, problem: Option<&str>) {
        if self.needs_form_file() {
            return;
        }
        let (folded, listed): (Vec<usize>, Vec<usize>) = (0..self.rows.len()).partition(|index| {
            self.form.is_some()
                && self.rows.get(*index).is_some_and(|it| it.shares_mail && !it.has_field)
        });
        let has_form = self.form.is_some();
        let (with_link, others): (Vec<usize>, Vec<usize>) = listed
            .into_iter()
            .partition(|index| has_form && self.rows.get(*index).is_some_and(|it| it.shares_mail));
        let mut draw = |ui: &mut Ui, indices: &[usize]| {
            for index in indices {
                layout::keyed(ui, index, |ui| self.draw_row(ui, *index, problem));
            }
        };
        if !folded.is_empty() {
            layout::folded(ui, &tr!("ask-form-people", n = folded.len()), |ui| draw(ui, &folded));
        }
        draw(ui, &with_link);
        // Beside a form, these people would seem to get its link.
        if has_form && !others.is_empty() {
            ui.add_space(theme::S);
            text::caption(ui, tr!("ask-own-emails"));
        }
        draw(ui, &others);
    }

    fn draw_row(&mut self, ui: &mut Ui, index: usize, problem: Option<&str>) {
        let Some(row) = self.rows.get_mut(index) else { return };
        table::cells(
            ui,
            &[ui.available_width() - ADDRESS - BUTTON, ADDRESS, BUTTON],
            |ui, column| match column {
                0 => layout::stack(ui, 0.0, |ui| {
                    text::body_line(ui, &row.name);
                    text::optional(ui, text::small_line, &row.workload);
                }),
                1 if self.medium == RequestMedium::Sheets => {}
                1 if !row.has_field => {
                    let name = tr!("ask-address-change", name = &row.name, address = &row.address);
                    row.has_field = Button::link(&row.address).name(&name).ui(ui).clicked();
                }
                1 => {
                    let name = tr!("ask-address-of", name = &row.name);
                    if field::bare(
                        ui,
                        &name,
                        tr!("ask-address"),
                        ui.available_width(),
                        &mut row.address,
                    )
                    .changed()
                    {
                        row.is_opened = false;
                        self.written = Task::Idle;
                    }
                }
                _ => {
                    let (icon, name) = if row.is_opened {
                        (icon::CHECK, tr!("ask-open-again", name = &row.name))
                    } else {
                        (icon::MAIL, tr!("ask-mail-to", name = &row.name))
                    };
                    if Button::icon_only(icon, &name).why_not(problem).ui(ui).clicked() {
                        self.wanted = Some((index, MailPart::Whole));
                    }
                }
            },
        );
    }

    /// Offers the parts of the current mail that the mail program doesn't get by itself.
    fn draw_way(
        &mut self,
        ui: &mut Ui,
        cx: &mut PageContext<'_, PageState>,
        problem: Option<&str>,
    ) {
        if self.medium == RequestMedium::Sheets || self.rows.is_empty() || self.needs_form_file() {
            return;
        }
        let way = cx.state.settings.mail_way;
        if way == MailWay::Copy {
            let is_shared = data::recipients(&self.rows, self.current).len() > 1;
            let address =
                if is_shared { tr!("ask-copy-addresses") } else { tr!("ask-copy-address") };
            ui.horizontal_wrapped(|ui| {
                ui.spacing_mut().item_spacing.x = theme::L;
                text::muted(ui, &data::name_recipients(&self.rows, self.current));
                for (label, part) in
                    [(address, MailPart::Address), (tr!("ask-copy-subject"), MailPart::Subject)]
                {
                    if Button::link(label).why_not(problem).ui(ui).clicked() {
                        self.wanted = Some((self.current, part));
                    }
                }
            });
        }
        if way != MailWay::File
            && let Some(file) = self.file_of(self.current)
            && let Some(attached) = file.mail.as_ref().and_then(|it| it.attachment.as_ref())
            && Button::link(&tr!("ask-attach-sheet", name = &attached.name))
                .icon(icon::PAPERCLIP)
                .ui(ui)
                .clicked()
        {
            cx.push_effect(Effect::ShowInFolder(file.path.with_file_name(&attached.name)));
        }
        if let Some(failure) = self.failure {
            feedback::warning_card(ui, failure, tr!("ask-not-opened-remedy"));
        }
    }

    /// Draws the buttons. Once one closes the dialog, returns whether the opened mails are sent.
    fn draw_buttons(
        &mut self,
        ui: &mut Ui,
        cx: &mut PageContext<'_, PageState>,
        problem: Option<&str>,
    ) -> Option<bool> {
        let next = self.rows.iter().position(|it| !it.is_opened);
        let n = data::count_opened(&self.rows);
        let close = Button::secondary(tr!("shell-close"));
        if self.rows.is_empty() || (self.medium == RequestMedium::Sheets && next.is_some()) {
            return dialog::only_button(ui, close).map(|()| false);
        }
        let mut is_sent = false;
        let mut saves_file = false;
        ui.horizontal(|ui| {
            let options = Button::link(tr!("ask-options")).icon(icon::CHEVRON_DOWN).ui(ui);
            popup::show(&options, |ui| {
                self.draw_menu(ui, cx);
                saves_file = matches!(self.medium, RequestMedium::Work(_))
                    && picker::list_entry(ui, false, tr!("people-write-bundle")).clicked();
            });
            ui.add_space(theme::S);
            if next.is_some() && n > 0 {
                is_sent = Button::link(&tr!("status-sent-some", n = n)).ui(ui).clicked();
            } else if let Some(outcome) = self.written.value()
                && self.medium == RequestMedium::Sheets
            {
                text::small(ui, &outcome.headline);
            }
        });
        if saves_file {
            let delivery = cx.synced_workspace()?.sync.deliveries.get(&cx.review()?.id);
            cx.route(Route::SaveBundleFor(delivery.map(|it| it.facilitator)));
            return Some(false);
        }
        let saves = self.needs_form_file();
        let label = match next {
            _ if saves => tr!("ask-form-save").to_owned(),
            Some(index) => {
                cx.state.settings.mail_way.describe(&data::name_recipients(&self.rows, index))
            }
            None => tr!("status-sent", n = n),
        };
        let primary = Button::primary(&label).why_not(if saves { None } else { problem });
        match (dialog::choice(ui, close, primary), next) {
            (Some(true), _) if saves => self.choose_form_file(ui.ctx()),
            (Some(true), Some(index)) => self.wanted = Some((index, MailPart::Whole)),
            (pressed, _) => return pressed.or(is_sent.then_some(true)),
        }
        None
    }

    fn draw_menu(&mut self, ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
        let is_chosen = |ui: &mut Ui, label| picker::list_entry(ui, false, label).clicked();
        if self.medium == RequestMedium::Mails {
            if self.opening.is_none()
                && self.rows.iter().any(|it| it.is_request)
                && is_chosen(ui, tr!("ask-edit-opening"))
            {
                self.edit_opening(cx);
            }
            if self.form.is_some() && is_chosen(ui, tr!("ask-form-save-again")) {
                self.choose_form_file(ui.ctx());
            }
            let switch =
                if self.form.is_some() { tr!("ask-form-by-mail") } else { tr!("ask-form-instead") };
            if self.rows.iter().any(|it| !it.has_muster) && is_chosen(ui, switch) {
                self.toggle_form(cx);
            }
        }
        let files = self.written.value().map_or_default(|it| it.facts.files.as_slice());
        // Not translated: a file extension.
        if let Some(entry) =
            files.iter().find(|file| file.path.extension().is_some_and(|it| it == "ics"))
            && is_chosen(ui, tr!("ask-calendar"))
        {
            cx.push_effect(Effect::OpenFile(entry.path.clone()));
        }
        if ui.add_enabled_ui(!files.is_empty(), |ui| is_chosen(ui, tr!("files-show"))).inner {
            cx.effects.extend(files.first().map(|it| Effect::ShowInFolder(it.path.clone())));
        }
        // Settings has this too, but leaving the dialog would discard what was typed.
        if self.medium != RequestMedium::Sheets {
            ui.add_space(theme::S);
            text::caption(ui, tr!("ask-way"));
            for way in MailWay::ALL {
                if picker::list_entry(ui, way == cx.state.settings.mail_way, way.label()).clicked()
                {
                    cx.push_effect(Effect::ChangeSetting(SettingChange::MailWay(way)));
                    self.failure = None;
                    ui.close();
                }
            }
        }
    }
}
