//! The options of a report file, behind “Options” in the dialog Share.

use std::{path::Path, sync::Arc};

use egui::Ui;
use muster_core::text::i18n::{Locale, tr};
use muster_report::{ReportFormat, ReportKind, profile::ProfileFile, template};

use super::{ShareState, data::ReportForm};
use crate::{
    files,
    theme::icon,
    widgets::{Button, field, layout::section, picker, text},
};

/// Draws all options.
pub(super) fn ui(ui: &mut Ui, state: &mut ShareState, data_dir: Option<&Path>) {
    draw_format_choice(ui, &mut state.options);
    if state.options.format.is_for_people() {
        draw_language_choice(ui, &mut state.options);
    }
    if state.options.kind == ReportKind::Record {
        return;
    }
    draw_template_choice(ui, state);
    if data_dir.is_some_and(|dir| ProfileFile::ALL.iter().any(|it| it.find(dir).is_some())) {
        let uses_profile = &mut state.options.uses_profile;
        *uses_profile ^= field::tick(ui, tr!("settings-profile-use"), *uses_profile).is_some();
    }
}

fn draw_format_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(ui, tr!("report-form"), |ui| {
        let is_record = options.kind == ReportKind::Record;
        if field::tick(ui, tr!("report-record"), is_record).is_some() {
            options.set_kind(if is_record { ReportKind::Page } else { ReportKind::Record });
        }
        if is_record {
            text::muted(ui, tr!("report-record-means"));
        }
        let formats = options.kind.formats().iter().map(|it| (*it, it.short_name()));
        picker::one_of(ui, tr!("report-form-name"), &mut options.format, formats);
    });
}

fn draw_language_choice(ui: &mut Ui, options: &mut ReportForm) {
    section(ui, tr!("settings-language"), |ui| {
        let languages = Locale::ALL;
        let names = languages.map(|it| it.conventions().name);
        let current = options.report_language();
        let chosen = languages.iter().position(|it| it.code() == current.code());
        let pressed = picker::segmented(ui, tr!("report-language"), &names, chosen);
        if let Some(language) = pressed.and_then(|it| languages.get(it)) {
            options.language = Some(*language);
        }
    });
}

/// Draws the choice of a presentation whose design the slides use.
fn draw_template_choice(ui: &mut Ui, state: &mut ShareState) {
    if state.options.format != ReportFormat::Pptx {
        return;
    }
    let choose = tr!("report-template-choose");
    let chosen = &mut state.options.slide_template;
    let draw = |ui: &mut Ui| {
        let is_pressed = Button::secondary(choose).icon(icon::FOLDER_OPEN).ui(ui).clicked();
        text::muted(ui, chosen.as_ref().map_or(tr!("report-template-about"), |(name, _)| name));
        chosen.take_if(|_| Button::ghost(tr!("report-logo-out")).ui(ui).clicked());
        is_pressed
    };
    if section(ui, tr!("report-template"), |ui| ui.horizontal_wrapped(draw).inner) {
        state.template_dialog = files::open_with(ui.ctx(), choose, |path| {
            let template = template::read_template(path).map_err(|err| err.to_string())?;
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            Ok((name.into_owned(), Arc::new(template)))
        });
    }
}
