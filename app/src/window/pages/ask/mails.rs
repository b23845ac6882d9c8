//! Mails that ask members for their answers: choosing the recipients' addresses, and listing the written drafts.

use egui::Ui;

use super::{
    AskStage, DIALOG_WIDTH,
    data::{self, AskRow, WrittenMail},
    draw_list,
};
use crate::{
    intake::addresses::AddressBook,
    text::i18n::tr,
    theme::icon,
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
        DialogResult::Open => AskStage::Choosing(rows),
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

/// Draws the mails that were written, with buttons that open them.
pub(super) fn draw_written(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    mails: Vec<WrittenMail>,
) -> AskStage {
    let result = dialog::show(ui, tr!("ask-written"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("ask-written"), tr!("ask-written-about"));
        draw_list(ui, |ui| {
            for mail in &mails {
                ui.horizontal(|ui| {
                    let name = tr!("ask-open", name = &mail.name);
                    if Button::ghost(tr!("files-open")).name(&name).ui(ui).clicked() {
                        cx.push_intent(Intent::OpenFile(mail.path.clone()));
                    }
                    text::body(ui, &mail.name);
                });
            }
        });
        dialog::buttons(ui, |ui| {
            let shows_folder =
                Button::primary(tr!("files-show")).icon(icon::FOLDER_OPEN).ui(ui).clicked();
            if let Some(first) = mails.first().filter(|_| shows_folder) {
                cx.push_intent(Intent::ShowInFolder(first.path.clone()));
            }
            Button::secondary(tr!("ask-close")).ui(ui).clicked().then_some(())
        })
    });
    if result == DialogResult::Open { AskStage::Written(mails) } else { AskStage::Closed }
}
