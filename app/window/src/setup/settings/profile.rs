//! The settings for the reports of all organisations: author line, logo and template.

use egui::Ui;
use muster_core::text::{advice::Advice, i18n::tr};
use muster_report::profile::{ProfileFile, ProfileText};

use crate::{
    files,
    page::PageContext,
    setup::PageState,
    task::Task,
    theme::{self, icon},
    widgets::{Button, field, status},
};

/// Input for the profile.
#[derive(Debug, Default)]
pub(super) struct ProfileState {
    /// The author line as typed; `None` until its field is drawn.
    author: Option<String>,
    storing: Task<Result<(), Advice>, String>,
}

pub(super) fn draw_author(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, title: &str) {
    let typed = cx.page_state.settings.profile.author.get_or_insert_with(|| cx.state.read_author());
    let width = ui.available_width();
    if field::bare(ui, title, tr!("results-findings-author-hint"), width, typed).lost_focus() {
        save_author(cx);
    }
}

pub(super) fn save_author(cx: &mut PageContext<'_, PageState>) {
    if let (Some(typed), Some(dir)) =
        (cx.page_state.settings.profile.author.take(), &cx.state.data_dir)
        && typed != cx.state.read_author()
        && let Err(failure) = ProfileText::Author.write(dir, &typed)
    {
        cx.show_failure(failure);
    }
}

pub(super) fn draw_file(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    file: ProfileFile,
    title: &str,
) {
    let Some(dir) = cx.state.data_dir.clone() else { return };
    if let Some(Err(failure)) = cx.page_state.settings.profile.storing.take_value() {
        cx.show_failure(failure);
    }
    let choose = match file {
        ProfileFile::Logo => tr!("report-logo-choose"),
        ProfileFile::Template => tr!("report-template-choose"),
    };
    ui.horizontal_wrapped(|ui| {
        if file.find(&dir).is_some() {
            status::chip(ui, icon::CHECK, tr!("settings-profile-in-use"), theme::colors(ui).good);
            let label = tr!("report-logo-out");
            if Button::ghost(label).name(&format!("{label}: {title}")).ui(ui).clicked()
                && let Err(failure) = file.remove(&dir)
            {
                cx.show_failure(failure);
            }
        } else if Button::secondary(choose).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
            cx.page_state.settings.profile.storing =
                files::open_with(ui.ctx(), choose, move |path| Ok(file.store(&dir, path)));
        }
    });
}
