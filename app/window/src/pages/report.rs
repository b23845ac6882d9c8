//! Report: the options of a report file, an outline of its content, and the export.

pub mod data;

use std::{path::PathBuf, sync::Arc};

use egui::Ui;
use muster_report::{
    FinishedReport, PeopleNaming, ReportExtent, ReportFormat, ReportOptions, ReportSection,
    logo::Logo, template::ReportTemplate, template_folder,
};
use muster_view::text::i18n::{self, Locale, tr};

use super::{
    PageContext,
    files::{self, BackgroundTask},
};
use crate::{
    bridge::requests::MakeSignedReport,
    command::Effects,
    theme::{self, icon},
    widgets::{
        Button, card, feedback, field,
        layout::{self, PageHead, section},
        picker, table, text,
    },
};
use data::{ReportForm, ReportInput};

/// Sections of a report, each with a description of its content.
type ReportOutline = Vec<(ReportSection, String)>;

/// Inputs of an outline. It is computed again only if they change.
#[derive(Debug, Clone, PartialEq)]
struct OutlineKey {
    input: ReportInput,
    naming: PeopleNaming,
    locale: Locale,
}

/// Chosen options, and the work on background threads.
#[derive(Debug, Default)]
pub struct ReportDraft {
    options: ReportForm,
    /// Outline of a report with all sections.
    outline: Option<(OutlineKey, ReportOutline)>,
    running_outline: Option<(OutlineKey, BackgroundTask<ReportOutline>)>,
    /// The dialog that chooses a logo: name of the file, and the logo.
    logo_dialog: Option<BackgroundTask<(String, Logo)>>,
    /// The dialog that chooses a template for slides: name of the file, and the template.
    template_dialog: Option<BackgroundTask<(String, Arc<ReportTemplate>)>>,
    /// The report that is being written, with its path.
    running_export: Option<BackgroundTask<(PathBuf, FinishedReport)>>,
    /// Result of the last export, or the reason why a chosen file can't be used.
    result: Option<Result<(PathBuf, FinishedReport), String>>,
}

/// Draws Report.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else { return };
    let Some(framework) = cx.framework() else {
        let sentence = tr!("report-no-framework");
        layout::empty(ui, icon::FILE_TEXT, sentence, None);
        return;
    };
    let input = ReportInput {
        workspace: synced.clone(),
        review: review.clone(),
        framework: framework.clone(),
        data_dir: cx.state.data_dir.clone(),
    };
    let draft = &mut cx.drafts.report;
    draft.store_results();
    draft.update_outline(ui, &input);
    let head = PageHead { title: tr!("report-title"), subtitle: tr!("report-subtitle") };
    let writing = draft.running_export.is_some().then_some(tr!("report-being-written"));
    let why_not = writing.or_else(|| draft.options.why_not());
    let mut saves = false;
    let actions = |ui: &mut Ui| {
        let button = Button::primary(tr!("report-save")).icon(icon::DOWNLOAD).why_not(why_not);
        saves = button.ui(ui).clicked();
    };
    layout::page(ui, theme::PAGE, &head, actions, |ui| {
        draw_export_state(ui, draft, cx.effects);
        let note = data::review_note(&input.workspace.workspace, review);
        if let Some((headline, sentence)) = note {
            feedback::note_card(ui, headline, sentence);
            ui.add_space(theme::XS);
        }
        draw_format_choice(ui, &mut draft.options);
        draw_language_choice(ui, &mut draft.options);
        draw_naming_choice(ui, &mut draft.options);
        draw_section_choice(ui, draft);
        draw_logo_choice(ui, draft);
        draw_template_choice(ui, draft);
    });
    if saves {
        start_export(ui, cx, input);
    }
}

impl ReportDraft {
    /// Stores the results of background threads.
    fn store_results(&mut self) {
        if let Some(result) = self.running_export.as_ref().and_then(BackgroundTask::result) {
            self.running_export = None;
            self.result = result;
        }
        if let Some(result) = self.logo_dialog.as_ref().and_then(BackgroundTask::result) {
            self.logo_dialog = None;
            match result {
                Some(Ok(logo)) => self.options.logo = Some(logo),
                Some(Err(reason)) => self.result = Some(Err(reason)),
                None => {}
            }
        }
        if let Some(result) = self.template_dialog.as_ref().and_then(BackgroundTask::result) {
            self.template_dialog = None;
            match result {
                Some(Ok(template)) => self.options.slide_template = Some(template),
                Some(Err(reason)) => self.result = Some(Err(reason)),
                None => {}
            }
        }
        let result = self.running_outline.as_ref().and_then(|it| it.1.result());
        if let Some(result) = result
            && let Some((key, _)) = self.running_outline.take()
            && let Some(Ok(outline)) = result
        {
            self.outline = Some((key, outline));
        }
    }

    /// Computes the outline of the report on a background thread if its inputs have changed.
    fn update_outline(&mut self, ui: &Ui, input: &ReportInput) {
        let (naming, locale) = (self.options.naming, i18n::current_locale());
        let key = OutlineKey { input: input.clone(), naming, locale };
        let is_known = self.outline.as_ref().is_some_and(|it| it.0 == key);
        if is_known || self.running_outline.is_some() {
            return;
        }
        let sections = ReportSection::ALL.into_iter().collect();
        let options =
            ReportOptions { naming, sections, language: locale, ..ReportOptions::default() };
        let input = input.clone();
        let compute = move || Some(Ok(i18n::with_locale(locale, || input.outline(&options))));
        self.running_outline = Some((key, files::run_in_background(ui.ctx().clone(), compute)));
    }
}

/// Asks for a path, then creates and writes the report on a background thread.
fn start_export(ui: &Ui, cx: &mut PageContext<'_>, input: ReportInput) {
    let form = &cx.drafts.report.options;
    let (options, format) = (form.to_report_options(), form.format);
    let name = form.file_name(&input.review);
    // Only the node has the key to sign with.
    let signed = options.is_signed(format).then(|| {
        let ReportInput { workspace, review, framework, .. } = input.clone();
        let (workspace, options) = (Arc::clone(&workspace.workspace), options.clone());
        cx.call(MakeSignedReport { workspace, review, framework, options, format })
    });
    let create = move || {
        let mut report = match signed {
            Some(task) => task.wait().map_err(|it| data::describe_failure(&it))?,
            None => input.create_report(&options, format)?,
        };
        Ok((std::mem::take(&mut report.bytes), report))
    };
    cx.drafts.report.result = None;
    cx.drafts.report.running_export = Some(files::save_with(ui.ctx(), &name, create));
}

fn draw_export_state(ui: &mut Ui, draft: &ReportDraft, effects: &mut Effects) {
    if draft.running_export.is_some() {
        feedback::waiting(ui, tr!("report-writing"));
        ui.add_space(theme::XS);
    }
    match &draft.result {
        Some(Ok((path, report))) => {
            let mut sentence = tr!("report-whole", counts = data::describe_counts(&report.counts));
            // An anonymous report lists the words that it kept although they may identify a person.
            if !report.doubtful.is_empty() {
                sentence.push(' ');
                sentence.push_str(&tr!("report-doubtful", words = report.doubtful.join(", ")));
            }
            if let Some(why) = &report.chart_error {
                sentence.push(' ');
                sentence.push_str(&tr!("report-charts-in-words", why = why));
            }
            let headline = tr!("report-saved", path = path.display().to_string());
            feedback::done_card(ui, &headline, &sentence, |ui| {
                files::draw_saved_file_actions(ui, effects, path);
            });
            ui.add_space(theme::XS);
        }
        Some(Err(reason)) => {
            feedback::error_card(ui, tr!("report-not-saved"), reason, None);
            ui.add_space(theme::XS);
        }
        None => {}
    }
}

fn draw_format_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(
        ui,
        tr!("report-form"),
        |_| {},
        |ui| {
            let formats = ReportFormat::available();
            let names: Vec<&str> = formats.iter().map(|it| data::format_name(*it)).collect();
            let chosen = formats.iter().position(|it| *it == options.format);
            let pressed = picker::segmented(ui, tr!("report-form-name"), &names, chosen);
            if let Some(format) = pressed.and_then(|it| formats.get(it)) {
                options.format = *format;
            }
            text::muted(ui, data::format_purpose(options.format));
            if !formats.contains(&ReportFormat::Pdf) {
                text::muted(ui, tr!("report-no-pdf-program"));
            }
            if options.format.has_sections() {
                ui.add_space(theme::XS);
                let chosen = usize::from(options.extent == ReportExtent::Summary);
                let names = [tr!("report-extent-full"), tr!("report-extent-summary")];
                match picker::segmented(ui, tr!("report-extent"), &names, Some(chosen)) {
                    Some(0) => options.extent = ReportExtent::Full,
                    Some(_) => options.extent = ReportExtent::Summary,
                    None => {}
                }
            }
        },
    );
}

fn draw_language_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(
        ui,
        tr!("settings-language"),
        |_| {},
        |ui| {
            if !options.format.is_for_people() {
                text::muted(ui, tr!("report-language-same"));
                return;
            }
            let languages = [Locale::English, Locale::German];
            let names = [tr!("settings-language-english"), tr!("settings-language-german")];
            let current = options.report_language();
            let chosen = languages.iter().position(|it| it.code() == current.code());
            let pressed = picker::segmented(ui, tr!("report-language"), &names, chosen);
            if let Some(language) = pressed.and_then(|it| languages.get(it)) {
                options.language = Some(*language);
            }
            text::muted(ui, tr!("report-language-about"));
        },
    );
}

/// Draws the choice how people are named in the report.
fn draw_naming_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(
        ui,
        tr!("report-people"),
        |_| {},
        |ui| {
            let all = [PeopleNaming::Names, PeopleNaming::Roles, PeopleNaming::Anonymous];
            let labels = all.map(data::naming_label);
            let chosen = all.iter().position(|it| *it == options.naming);
            let pressed = picker::segmented(ui, tr!("report-people-name"), &labels, chosen);
            if let Some(naming) = pressed.and_then(|it| all.get(it)) {
                options.naming = *naming;
            }
            text::muted(ui, data::naming_explanation(options.naming));
        },
    );
}

fn draw_section_choice(ui: &mut Ui, draft: &mut ReportDraft) {
    let ReportDraft { options, outline, .. } = draft;
    section(
        ui,
        tr!("report-parts"),
        |_| {},
        |ui| {
            if !options.format.has_sections() {
                text::muted(ui, data::fixed_content(options.format));
                return;
            }
            if options.extent == ReportExtent::Summary {
                let sentence = tr!("report-parts-summary");
                text::muted(ui, sentence);
                return;
            }
            let Some((_, outline)) = outline else {
                feedback::waiting(ui, tr!("report-parts-looking"));
                return;
            };
            let format = options.format;
            card(ui, |ui| {
                for (section, content) in outline.iter().filter(|it| format.has_section(it.0)) {
                    draw_section_line(ui, options, *section, content);
                }
            });
            let empty_sections: Vec<&str> = ReportSection::ALL
                .into_iter()
                .filter(|it| !outline.iter().any(|at| at.0 == *it))
                .map(ReportSection::title)
                .collect();
            if !empty_sections.is_empty() {
                let names = muster_view::text::labels::join_names(&empty_sections);
                text::small(ui, &tr!("report-parts-empty", names = names));
            }
        },
    );
}

/// Draws the checkbox of a section, and a description of its content.
fn draw_section_line(ui: &mut Ui, options: &mut ReportForm, section: ReportSection, content: &str) {
    let width = ui.available_width();
    let title_width = (width * 0.45).max(180.0);
    table::cells(ui, &[title_width, width - title_width], |ui, column| {
        if column > 0 {
            text::muted(ui, content);
            return;
        }
        match field::tick(ui, section.title(), options.sections.contains(&section)) {
            Some(true) => {
                options.sections.insert(section);
            }
            Some(false) => {
                options.sections.remove(&section);
            }
            None => {}
        }
    });
}

fn draw_logo_choice(ui: &mut Ui, draft: &mut ReportDraft) {
    if !draft.options.format.has_pages() {
        return;
    }
    section(
        ui,
        tr!("report-logo"),
        |_| {},
        |ui| {
            let name = draft.options.logo.as_ref().map(|it| it.0.clone());
            ui.horizontal(|ui| {
                if Button::secondary(tr!("report-logo-choose"))
                    .icon(icon::FOLDER_OPEN)
                    .ui(ui)
                    .clicked()
                {
                    draft.logo_dialog =
                        Some(files::open_with(ui.ctx(), tr!("report-logo-choose"), |path| {
                            let file = files::read_small_file(path)?;
                            let logo = Logo::new(file.bytes)
                                .map_err(|err| format!("{}: {err}", file.name))?;
                            Ok((file.name, logo))
                        }));
                }
                match &name {
                    Some(name) => {
                        text::body(ui, name);
                        if Button::ghost(tr!("report-logo-out")).ui(ui).clicked() {
                            draft.options.logo = None;
                        }
                    }
                    None => {
                        text::muted(ui, tr!("report-logo-about"));
                    }
                }
            });
        },
    );
}

/// Draws the choice of a presentation whose design the slides use.
fn draw_template_choice(ui: &mut Ui, draft: &mut ReportDraft) {
    if draft.options.format != ReportFormat::Pptx {
        return;
    }
    section(
        ui,
        tr!("report-template"),
        |_| {},
        |ui| {
            let name = draft.options.slide_template.as_ref().map(|it| it.0.clone());
            ui.horizontal(|ui| {
                let choose = tr!("report-template-choose");
                if Button::secondary(choose).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
                    draft.template_dialog = Some(files::open_with(ui.ctx(), choose, |path| {
                        let template = template_folder::read_presentation(path);
                        let template = template.map_err(|err| err.to_string())?;
                        let name = path.file_name().unwrap_or_default().to_string_lossy();
                        Ok((name.into_owned(), Arc::new(template)))
                    }));
                }
                match &name {
                    Some(name) => {
                        text::body(ui, name);
                        if Button::ghost(tr!("report-logo-out")).ui(ui).clicked() {
                            draft.options.slide_template = None;
                        }
                    }
                    None => {
                        text::muted(ui, tr!("report-template-about"));
                    }
                }
            });
        },
    );
}
