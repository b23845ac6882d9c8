//! Mails that ask members for their answers: choosing the recipients' addresses, and listing the written drafts.

use std::path::Path;

use egui::Ui;
use muster_model::control::op::Secrecy;

use super::{
    AskStage, DIALOG_WIDTH,
    data::{self, AskRow, WrittenRequests},
    draw_list,
};
use crate::{
    intake::addresses::AddressBook,
    text::i18n::tr,
    theme::{self, icon},
    window::{
        command::Intent,
        pages::{PageContext, files},
        widgets::{
            Button,
            dialog::{self, DialogResult},
            field, text,
        },
    },
};

/// Opens the dialog with the members who still have to answer.
pub fn begin(cx: &mut PageContext<'_>) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    let folder = cx.state.workspace_folder().unwrap_or_default();
    let addresses = AddressBook::read(&folder).unwrap_or_default();
    cx.drafts.ask.stage = AskStage::Choosing(data::rows_to_ask(workspace, review, &addresses));
}

/// Draws the members who can be asked, each with a field for their address.
pub(super) fn draw_choice(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    mut rows: Vec<AskRow>,
) -> AskStage {
    let no_rows = rows.is_empty().then_some(tr!("ask-nobody"));
    let mut other_stage = None;
    let result = dialog::show(ui, tr!("ask-title"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("ask-title"), no_rows.unwrap_or(tr!("ask-about")));
        draw_list(ui, |ui| {
            for row in &mut rows {
                text::strong(ui, &row.name);
                ui.horizontal(|ui| {
                    let name = tr!("ask-address-of", name = &row.name);
                    field::short(ui, &name, tr!("ask-address"), 260.0, &mut row.address);
                    text::small(ui, &row.unanswered_label);
                });
            }
        });
        other_stage = draw_other_routes(ui, cx, &rows);
        let wrong_address = data::wrong_address(&rows);
        let why_not = no_rows.or(wrong_address.as_deref());
        dialog::buttons(ui, |ui| {
            let is_confirmed = Button::primary(tr!("ask-write"))
                .icon(icon::MAIL)
                .why_not(why_not)
                .ui(ui)
                .clicked();
            let is_closed = Button::secondary(tr!("ask-close")).ui(ui).clicked();
            (is_confirmed || is_closed).then_some(is_confirmed)
        })
    });
    match result {
        DialogResult::Open => other_stage.unwrap_or(AskStage::Choosing(rows)),
        DialogResult::Dismissed | DialogResult::With(false) => AskStage::Closed,
        DialogResult::With(true) => {
            let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else {
                return AskStage::Closed;
            };
            let (synced, review, now) = (synced.clone(), review.id, cx.now);
            let folder = cx.state.workspace_folder().unwrap_or_default();
            let write = move || Some(data::write_mails(&synced, review, &rows, &folder, now));
            AskStage::Writing(files::run_in_background(ui.ctx().clone(), write))
        }
    }
}

/// Draws the buttons that write sheets or the web page, and those that import replies. Returns the next stage once one
/// is pressed.
fn draw_other_routes(ui: &mut Ui, cx: &PageContext<'_>, rows: &[AskRow]) -> Option<AskStage> {
    let (synced, review) = (cx.synced_workspace()?, cx.review()?);
    let strict = (review.secrecy == Secrecy::Strict).then_some(tr!("ask-strict"));
    let no_guests = rows.iter().all(|it| !it.is_guest).then_some(tr!("ask-no-guests"));
    let (ctx, id, mut next) = (ui.ctx().clone(), review.id, None);
    ui.add_space(theme::S);
    ui.horizontal_wrapped(|ui| {
        let sheets = Button::ghost(tr!("ask-write-sheets")).icon(icon::TABLE_2);
        if sheets.why_not(strict.or(no_guests)).ui(ui).clicked() {
            let synced = synced.clone();
            let write = move |folder: &Path| data::write_sheets(&synced.workspace, id, folder);
            next = Some(AskStage::Writing(files::open_folder_with(&ctx, tr!("ask-folder"), write)));
        }
        if Button::ghost(tr!("ask-write-page")).icon(icon::GLOBE).why_not(strict).ui(ui).clicked() {
            let synced = synced.clone();
            let write = move |folder: &Path| data::write_page(&synced.workspace, id, folder);
            next = Some(AskStage::Writing(files::open_folder_with(&ctx, tr!("ask-folder"), write)));
        }
    });
    ui.horizontal_wrapped(|ui| {
        let (title, keep_path) = (tr!("ask-replies"), |path: &Path| Ok(path.to_owned()));
        let file = Button::ghost(tr!("ask-import")).icon(icon::IMPORT).hint(tr!("ask-import-hint"));
        if file.ui(ui).clicked() {
            next = Some(AskStage::Picking(files::open_with(&ctx, title, keep_path)));
        }
        if Button::ghost(tr!("ask-import-folder")).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
            next = Some(AskStage::Picking(files::open_folder_with(&ctx, title, keep_path)));
        }
    });
    next
}

/// Draws the files that were written, with buttons that open them.
pub(super) fn draw_written(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    written: WrittenRequests,
) -> AskStage {
    let result = dialog::show(ui, written.title, DIALOG_WIDTH, |ui| {
        dialog::head(ui, written.title, written.about);
        draw_list(ui, |ui| {
            for file in &written.files {
                ui.horizontal(|ui| {
                    let name = tr!("ask-open", name = &file.name);
                    if Button::ghost(tr!("files-open")).name(&name).ui(ui).clicked() {
                        cx.push_intent(Intent::OpenFile(file.path.clone()));
                    }
                    text::body(ui, &file.name);
                });
            }
        });
        dialog::buttons(ui, |ui| {
            let shows_folder =
                Button::primary(tr!("files-show")).icon(icon::FOLDER_OPEN).ui(ui).clicked();
            if let Some(first) = written.files.first().filter(|_| shows_folder) {
                cx.push_intent(Intent::ShowInFolder(first.path.clone()));
            }
            Button::secondary(tr!("ask-close")).ui(ui).clicked().then_some(())
        })
    });
    if result == DialogResult::Open { AskStage::Written(written) } else { AskStage::Closed }
}
