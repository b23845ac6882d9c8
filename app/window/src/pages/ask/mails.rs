//! Mails that ask members for their answers: choosing the recipients' addresses, and listing the written drafts.

use std::{path::Path, sync::Arc};

use egui::{Context, Ui};
use muster_model::rights::Permission;
use muster_sync::request_book::{AskedMember, RequestBook};
use muster_view::text::i18n::tr;

use super::{
    AskStage, AskStep, DIALOG_WIDTH,
    data::{self, AskRow, RequestMedium, WrittenRequests},
    draw_list,
};
use crate::{
    bridge::requests::{ReadRequestBook, RecordRequests},
    command::Effect,
    pages::{PageContext, files},
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, text,
    },
};

/// Opens the dialog with the members who still have to answer.
pub fn begin(cx: &mut PageContext<'_>) {
    let Some(workspace) = cx.workspace().map(|it| it.id) else { return };
    cx.drafts.ask.book = cx.call(ReadRequestBook { workspace });
    cx.drafts.ask.stage = AskStage::Waiting(AskStep::Choose);
}

/// Draws the members who can be asked, each with a field for their address.
pub(super) fn draw_choice(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    mut rows: Vec<AskRow>,
) -> AskStage {
    let no_rows = rows.is_empty().then_some(tr!("ask-nobody"));
    let (mut other_stage, mut medium) = (None, None);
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
        medium = draw_other_media(ui, cx, &rows, wrong_address.as_deref());
        other_stage = draw_import_buttons(ui);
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
    match (result, medium) {
        (DialogResult::Open, None) => other_stage.unwrap_or(AskStage::Choosing(rows)),
        (DialogResult::Open, Some(medium)) => record_requests(cx, medium, rows),
        (DialogResult::With(true), _) => record_requests(cx, RequestMedium::Mails, rows),
        (DialogResult::Dismissed | DialogResult::With(false), _) => AskStage::Closed,
    }
}

/// Lets the node record the requests to `rows` with their addresses. The files are written afterwards.
fn record_requests(cx: &mut PageContext<'_>, medium: RequestMedium, rows: Vec<AskRow>) -> AskStage {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else {
        return AskStage::Closed;
    };
    let asked =
        rows.iter().map(|it| AskedMember { member: it.member, address: Some(it.address.clone()) });
    let (workspace, review) = (workspace.id, review.id);
    cx.drafts.ask.book = cx.call(RecordRequests { workspace, review, asked: asked.collect() });
    AskStage::Waiting(AskStep::Write(medium, rows))
}

/// Begins to write the files for the requests to `rows`, which `book` contains.
pub(super) fn write_requests(
    ctx: &Context,
    cx: &PageContext<'_>,
    medium: RequestMedium,
    rows: Vec<AskRow>,
    book: Arc<RequestBook>,
) -> AskStage {
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else {
        return AskStage::Closed;
    };
    let (workspace, review) = (Arc::clone(&synced.workspace), review.id);
    let (recorded, now) = (data::RecordedRequests { workspace, review, rows, book }, cx.now);
    AskStage::Writing(match medium {
        RequestMedium::Mails => {
            let folder = cx.state.workspace_folder().unwrap_or_default();
            files::run_in_background(ctx.clone(), move || Some(recorded.write_mails(&folder, now)))
        }
        RequestMedium::Sheets => {
            files::open_folder_with(ctx, tr!("ask-folder"), move |it| recorded.write_sheets(it))
        }
        RequestMedium::Page => {
            files::open_folder_with(ctx, tr!("ask-folder"), move |it| recorded.write_page(it))
        }
    })
}

/// Draws the buttons that write sheets or the web page. Returns the one that was pressed.
fn draw_other_media(
    ui: &mut Ui,
    cx: &PageContext<'_>,
    rows: &[AskRow],
    wrong_address: Option<&str>,
) -> Option<RequestMedium> {
    let refused = cx.why_not(Permission::AskGuests(cx.review()?.id));
    let why_not = refused.as_deref().or(wrong_address);
    let no_guests = rows.iter().all(|it| !it.is_guest).then_some(tr!("ask-no-guests"));
    let mut pressed = None;
    ui.add_space(theme::S);
    ui.horizontal_wrapped(|ui| {
        let sheets = Button::ghost(tr!("ask-write-sheets")).icon(icon::TABLE_2);
        if sheets.why_not(why_not.or(no_guests)).ui(ui).clicked() {
            pressed = Some(RequestMedium::Sheets);
        }
        if Button::ghost(tr!("ask-write-page")).icon(icon::GLOBE).why_not(why_not).ui(ui).clicked()
        {
            pressed = Some(RequestMedium::Page);
        }
    });
    pressed
}

/// Draws the buttons that import replies. Returns the next stage once one is pressed.
fn draw_import_buttons(ui: &mut Ui) -> Option<AskStage> {
    let (ctx, mut next) = (ui.ctx().clone(), None);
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
                        cx.push_effect(Effect::OpenFile(file.path.clone()));
                    }
                    text::body(ui, &file.name);
                });
            }
        });
        dialog::buttons(ui, |ui| {
            let shows_folder =
                Button::primary(tr!("files-show")).icon(icon::FOLDER_OPEN).ui(ui).clicked();
            if let Some(first) = written.files.first().filter(|_| shows_folder) {
                cx.push_effect(Effect::ShowInFolder(first.path.clone()));
            }
            Button::secondary(tr!("ask-close")).ui(ui).clicked().then_some(())
        })
    });
    if result == DialogResult::Open { AskStage::Written(written) } else { AskStage::Closed }
}
