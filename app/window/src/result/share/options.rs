//! The options of a report file, behind “More” in the dialog Share.

use std::{path::Path, sync::Arc};

use egui::Ui;
use muster_report::{
    ReportExtent, ReportFormat, ReportSection, logo::Logo, profile::ProfileFile, template,
};
use muster_view::text::i18n::{Locale, tr};

use super::{
    ShareDraft,
    data::{self, ReportForm},
};
use crate::{
    files,
    theme::{self, icon},
    widgets::{Button, card, feedback, field, layout::section, picker, table, text},
};

/// Draws all options.
pub(super) fn ui(ui: &mut Ui, draft: &mut ShareDraft, data_dir: Option<&Path>) {
    draw_format_choice(ui, &mut draft.options);
    draw_language_choice(ui, &mut draft.options);
    draw_section_choice(ui, draft);
    draw_logo_choice(ui, draft);
    draw_template_choice(ui, draft);
    if data_dir.is_some_and(|dir| ProfileFile::ALL.iter().any(|it| it.find(dir).is_some())) {
        let uses_profile = &mut draft.options.uses_profile;
        *uses_profile ^= field::tick(ui, tr!("settings-profile-use"), *uses_profile).is_some();
    } else {
        text::small(ui, tr!("settings-profile-offer"));
    }
}

fn draw_format_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(ui, tr!("report-form"), |ui| {
        let mut formats = ReportFormat::available();
        formats.retain(|it| it.has_extent(options.extent));
        let named = formats.iter().map(|it| (*it, data::format_name(*it)));
        picker::one_of(ui, tr!("report-form-name"), &mut options.format, named);
        text::muted(ui, data::format_purpose(options.format));
        if !formats.contains(&ReportFormat::Pdf) {
            text::muted(ui, tr!("report-no-pdf-program"));
        }
        if options.format.has_sections() && options.extent != ReportExtent::Record {
            ui.add_space(theme::XS);
            let extents = [ReportExtent::Full, ReportExtent::Summary]
                .into_iter()
                .zip([tr!("report-extent-full"), tr!("report-extent-summary")]);
            picker::one_of(ui, tr!("report-extent"), &mut options.extent, extents);
        }
    });
}

fn draw_language_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(ui, tr!("settings-language"), |ui| {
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
    });
}

fn draw_section_choice(ui: &mut Ui, draft: &mut ShareDraft) {
    let ShareDraft { options, contents, .. } = draft;
    section(ui, tr!("report-parts"), |ui| {
        if !options.format.has_sections() {
            text::muted(ui, data::fixed_content(options.format));
            return;
        }
        if options.extent == ReportExtent::Summary {
            let sentence = tr!("report-parts-summary");
            text::muted(ui, sentence);
            return;
        }
        let is_record = options.extent == ReportExtent::Record;
        let latest = contents.latest().filter(|it| it.0.is_record == is_record);
        let Some(outline) = latest.map(|it| &it.1.outline) else {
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
            .filter(|it| it.is_default() && (is_record || !it.is_record_only()))
            .filter(|it| !outline.iter().any(|at| at.0 == *it))
            .map(ReportSection::title)
            .collect();
        if !empty_sections.is_empty() {
            let names = muster_view::text::labels::join_names(&empty_sections);
            text::small(ui, &tr!("report-parts-empty", names = names));
        }
    });
}

/// Draws the checkbox of a section, and a description of its content.
fn draw_section_line(ui: &mut Ui, options: &mut ReportForm, section: ReportSection, content: &str) {
    let width = ui.available_width();
    let title_width = (width * 0.45).max(180.0);
    table::row(ui, &[title_width, width - title_width], |row| {
        row.cell(|ui| field::tick_in(ui, section.title(), &mut options.sections, section));
        row.text(text::muted, content);
    });
}

fn draw_logo_choice(ui: &mut Ui, draft: &mut ShareDraft) {
    let texts = [tr!("report-logo"), tr!("report-logo-choose"), tr!("report-logo-about")];
    if draft.options.format.has_pages() && draw_file_choice(ui, texts, &mut draft.options.logo) {
        draft.logo_dialog = files::open_with(ui.ctx(), texts[1], |path| {
            let file = files::read_small_file(path)?;
            let logo = Logo::new(file.bytes).map_err(|err| format!("{}: {err}", file.name))?;
            Ok((file.name, logo))
        });
    }
}

/// Draws a section with the name of the `chosen` file. Returns whether the user wants to choose one.
fn draw_file_choice<T>(
    ui: &mut Ui,
    [title, choose, about]: [&str; 3],
    chosen: &mut Option<(String, T)>,
) -> bool {
    let draw = |ui: &mut Ui| {
        let is_pressed = Button::secondary(choose).icon(icon::FOLDER_OPEN).ui(ui).clicked();
        text::muted(ui, chosen.as_ref().map_or(about, |it| &it.0));
        chosen.take_if(|_| Button::ghost(tr!("report-logo-out")).ui(ui).clicked());
        is_pressed
    };
    section(ui, title, |ui| ui.horizontal_wrapped(draw).inner)
}

/// Draws the choice of a presentation whose design the slides use.
fn draw_template_choice(ui: &mut Ui, draft: &mut ShareDraft) {
    let texts =
        [tr!("report-template"), tr!("report-template-choose"), tr!("report-template-about")];
    let options = &mut draft.options;
    if options.format == ReportFormat::Pptx
        && draw_file_choice(ui, texts, &mut options.slide_template)
    {
        draft.template_dialog = files::open_with(ui.ctx(), texts[1], |path| {
            let template = template::read_template(path).map_err(|err| err.to_string())?;
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            Ok((name.into_owned(), Arc::new(template)))
        });
    }
}
