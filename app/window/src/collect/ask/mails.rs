//! Mails that ask members for their answers: choosing the recipients' addresses, and listing the written drafts.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use egui::{Context, OpenUrl, Ui};
use muster_guests::{
    ask::{Ask, AskTarget, RequestFile, RequestsWritten},
    intake::{mail_draft::MailDraft, request},
};
use muster_model::ids::MemberId;
use muster_sync::request_book::RequestBook;
use muster_system::output_files::Overwrite;
use muster_view::{
    text::i18n::{self, tr},
    use_case::Outcome,
};

use super::{
    AskStage, AskStep, DIALOG_WIDTH,
    data::{self, AskRow, MailWay, RequestMedium, WrittenRequests},
    draw_list, status,
};
use crate::{
    bridge::requests::ReadRequestBook,
    collect::Drafts,
    command::Effect,
    files,
    page::PageContext,
    state::toasts::ToastKind,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, picker, text,
    },
};

/// Begins to write requests to those of `members` who still have to answer.
pub fn begin(cx: &mut PageContext<'_, Drafts>, medium: RequestMedium, members: Vec<MemberId>) {
    let Some(workspace) = cx.workspace().map(|it| it.id) else { return };
    cx.drafts.ask.book = cx.call(ReadRequestBook { workspace });
    cx.drafts.ask.stage = AskStage::Waiting(AskStep::Choose(medium, members));
}

/// Asks for the addresses of `rows` if one is unknown. A single address is always shown, so that it can be corrected.
pub(super) fn confirm_addresses(
    ctx: &Context,
    cx: &mut PageContext<'_, Drafts>,
    medium: RequestMedium,
    rows: Vec<AskRow>,
    book: &RequestBook,
) -> AskStage {
    if medium != RequestMedium::Mails {
        AskStage::Placing(
            medium,
            rows,
            files::open_folder_with(ctx, tr!("ask-folder"), |it| Ok(it.to_owned())),
        )
    } else if rows.len() <= 1 || book.has_unreadable || rows.iter().any(|it| it.address.is_empty())
    {
        AskStage::Choosing(rows)
    } else {
        write_requests(cx, medium, rows, cx.state.workspace_folder().unwrap_or_default(), None)
    }
}

/// Draws the members who can be asked, each with a field for their address, and the opening of the mails.
pub(super) fn draw_choice(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    mut rows: Vec<AskRow>,
) -> AskStage {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else {
        return AskStage::Closed;
    };
    let Some(book) = cx.drafts.ask.book.value().map(Arc::clone) else { return AskStage::Closed };
    let default = request::default_opening(workspace, review);
    let kept = book.opening().unwrap_or(&default);
    let mut opening = cx.drafts.ask.opening.take().unwrap_or_else(|| kept.to_owned());
    let no_rows = rows.is_empty().then_some(tr!("ask-nobody"));
    let result = dialog::show(ui, tr!("ask-title"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("ask-title"), no_rows.unwrap_or(tr!("ask-about")));
        draw_list(ui, |ui| {
            if book.has_unreadable {
                feedback::note_card(ui, tr!("ask-older-requests"), "");
            }
            for row in &mut rows {
                text::strong(ui, &row.name);
                ui.horizontal(|ui| {
                    let name = tr!("ask-address-of", name = &row.name);
                    field::short(ui, &name, tr!("ask-address"), 260.0, &mut row.address);
                    text::small(ui, &row.unanswered_label);
                });
            }
            if no_rows.is_none() {
                ui.add_space(theme::S);
                field::area(ui, tr!("ask-opening"), "", 5, &mut opening);
                text::small(ui, tr!("ask-opening-about"));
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
    cx.drafts.ask.opening = (opening != kept).then(|| opening.clone());
    match result {
        DialogResult::Open => AskStage::Choosing(rows),
        DialogResult::With(true) => {
            let folder = cx.state.workspace_folder().unwrap_or_default();
            write_requests(cx, RequestMedium::Mails, rows, folder, cx.drafts.ask.opening.clone())
        }
        DialogResult::Dismissed | DialogResult::With(false) => AskStage::Closed,
    }
}

/// Begins to ask `rows`. `folder` takes the files; for mails it is the folder of the workspace.
pub(super) fn write_requests(
    cx: &mut PageContext<'_, Drafts>,
    medium: RequestMedium,
    rows: Vec<AskRow>,
    folder: PathBuf,
    opening: Option<String>,
) -> AskStage {
    let (Some(synced), Some(shown)) = (cx.synced_workspace(), cx.shown()) else {
        return AskStage::Closed;
    };
    // Not translated: a file name.
    let page = format!("muster-{}.html", shown.review.id.short());
    let (target, overwrite) = match medium {
        RequestMedium::Mails => (AskTarget::Outbox(folder), Overwrite::Allowed),
        RequestMedium::Sheets => (AskTarget::Sheets(folder), Overwrite::Never),
        RequestMedium::Page => (AskTarget::Page(folder.join(page), None), Overwrite::Allowed),
    };
    let task = cx.run_quietly(Ask {
        workspace: Arc::clone(&synced.workspace),
        review: Arc::clone(shown.review),
        framework: Arc::clone(shown.framework),
        members: rows.iter().map(|it| (it.member, Some(it.address.clone()))).collect(),
        opening,
        target,
        overwrite,
        language: i18n::current_locale(),
        now: cx.now,
    });
    AskStage::Writing(medium, rows, task)
}

/// Returns the step that lists the files of `outcome`.
pub(super) fn show_written(
    cx: &mut PageContext<'_, Drafts>,
    medium: RequestMedium,
    rows: Vec<AskRow>,
    outcome: Outcome<RequestsWritten>,
) -> AskStage {
    let RequestsWritten { files, book } = outcome.facts;
    cx.drafts.page.show_requests(Arc::clone(&book));
    // An edited opening stays a draft until it is stored.
    cx.drafts.ask.opening.take_if(|it| it.trim() == book.opening().unwrap_or_default());
    cx.drafts.ask.book = Task::Done(Ok(book));
    let (about, rows) = match medium {
        RequestMedium::Mails => (tr!("ask-written-about"), rows),
        RequestMedium::Sheets => (tr!("ask-sheets-written-about"), Vec::new()),
        RequestMedium::Page => (tr!("ask-page-written-about"), Vec::new()),
    };
    AskStage::Written(WrittenRequests {
        title: outcome.headline,
        about,
        files,
        rows,
        status: Vec::new(),
        opened: BTreeMap::new(),
    })
}

/// Draws a row for each file that was written. The primary button opens the next draft.
pub(super) fn draw_written(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    mut written: WrittenRequests,
) -> AskStage {
    let WrittenRequests { title, about, files, rows, opened, status } = &written;
    let mut pressed = None;
    let result = dialog::show(ui, title, DIALOG_WIDTH, |ui| {
        dialog::head(ui, title, about);
        if !rows.is_empty() || !status.is_empty() {
            let ways = [MailWay::Draft, MailWay::NewMail, MailWay::Copy].map(|it| (it, it.label()));
            picker::one_of(ui, tr!("ask-way"), &mut cx.drafts.ask.way, ways);
        }
        let way = cx.drafts.ask.way;
        draw_list(ui, |ui| {
            // A sheet that is attached to a draft has no row of its own.
            let attached: Vec<&String> = files
                .iter()
                .filter_map(|it| Some(&it.draft.as_ref()?.sheet.as_ref()?.name))
                .collect();
            for (index, file) in
                files.iter().enumerate().filter(|it| !attached.contains(&&it.1.name))
            {
                if draw_file(ui, file, way, opened.get(&index).copied()) {
                    pressed = Some(index);
                }
            }
        });
        let links = ui.horizontal(|ui| {
            ui.spacing_mut().item_spacing.x = theme::L;
            if let Some(first) = files.first()
                && Button::link(tr!("files-show")).ui(ui).clicked()
            {
                cx.push_effect(Effect::ShowInFolder(first.path.clone()));
            }
            !rows.is_empty() && Button::link(tr!("ask-edit-opening")).ui(ui).clicked()
        });
        let ending = draw_buttons(ui, &written, way, &mut pressed);
        if links.inner { Some(Ending::EditOpening) } else { ending }
    });
    if let Some(index) = pressed
        && let Some(file) = files.get(index)
    {
        open_file(ui, cx, file, cx.drafts.ask.way);
        written.opened.insert(index, cx.drafts.ask.way);
    }
    match result {
        DialogResult::Open => AskStage::Written(written),
        DialogResult::With(Ending::EditOpening) => AskStage::Choosing(written.rows),
        DialogResult::With(Ending::Sent) => {
            status::mark_as_sent(cx, &written);
            AskStage::Closed
        }
        DialogResult::Dismissed | DialogResult::With(Ending::Close) => AskStage::Closed,
    }
}

/// The way in which the user leaves the list of drafts.
enum Ending {
    Close,
    EditOpening,
    /// The opened requests for status are sent.
    Sent,
}

/// Draws the buttons below the drafts. `pressed` gets the index of a draft to open.
fn draw_buttons(
    ui: &mut Ui,
    written: &WrittenRequests,
    way: MailWay,
    pressed: &mut Option<usize>,
) -> Option<Ending> {
    let WrittenRequests { files, opened, status, .. } = written;
    let close = Button::secondary(tr!("ask-close"));
    let mut waiting = files.iter().enumerate().filter(|it| !opened.contains_key(&it.0));
    let Some((index, draft)) = waiting.find_map(|(index, it)| Some((index, it.draft.as_ref()?)))
    else {
        if status.is_empty() {
            return dialog::only_button(ui, Button::primary(tr!("ask-close")))
                .map(|()| Ending::Close);
        }
        let is_sent =
            dialog::choice(ui, close, Button::primary(&tr!("status-sent", n = files.len())))?;
        return Some(if is_sent { Ending::Sent } else { Ending::Close });
    };
    let is_sent = !status.is_empty()
        && !opened.is_empty()
        && Button::link(&tr!("status-sent-some", n = opened.len())).ui(ui).clicked();
    match dialog::choice(ui, close, Button::primary(&way.describe(&draft.name))) {
        Some(true) => *pressed = Some(index),
        Some(false) => return Some(Ending::Close),
        None => {}
    }
    is_sent.then_some(Ending::Sent)
}

fn open_file(ui: &Ui, cx: &mut PageContext<'_, Drafts>, file: &RequestFile, way: MailWay) {
    match (&file.draft, way) {
        (None, _) | (_, MailWay::Draft) => cx.push_effect(Effect::OpenFile(file.path.clone())),
        (Some(draft), MailWay::NewMail) => open_new_mail(ui.ctx(), cx, draft),
        (Some(draft), MailWay::Copy) => {
            cx.push_effect(Effect::Copy(draft.text.body.clone(), tr!("ask-copied")));
        }
    }
}

/// Draws a draft by its recipient, or another file by its name. Returns whether it was pressed.
fn draw_file(ui: &mut Ui, file: &RequestFile, way: MailWay, opened: Option<MailWay>) -> bool {
    let row = layout::row_button(ui, &tr!("ask-open", name = &file.name), false, |ui| {
        let Some(draft) = &file.draft else {
            text::icon(ui, icon::FILE_TEXT);
            text::body_line(ui, &file.name);
            return;
        };
        let state = |ui: &mut Ui| {
            if let Some(opened) = opened {
                text::small(
                    ui,
                    if opened == MailWay::Copy {
                        tr!("ask-was-copied")
                    } else {
                        tr!("ask-was-opened")
                    },
                );
                text::icon_in(ui, icon::CHECK, 16.0, theme::colors(ui).good.ink);
            }
        };
        text::icon(ui, icon::MAIL);
        layout::row_with_controls(ui, state, |ui| text::body_line(ui, &draft.name));
    });
    if let Some(sheet) = file.draft.as_ref().and_then(|it| it.sheet.as_ref())
        && way != MailWay::Draft
    {
        text::small(ui, &tr!("ask-attach-sheet", name = &sheet.name));
    }
    layout::rule(ui);
    row.clicked()
}

/// Opens a new mail in the user's mail program. A text that the link can't carry is copied.
fn open_new_mail(ctx: &Context, cx: &mut PageContext<'_, Drafts>, draft: &MailDraft) {
    let link = draft.to_link();
    if !link.has_text {
        ctx.copy_text(draft.text.body.clone());
        let (headline, remedy) = (tr!("ask-paste").to_owned(), tr!("ask-paste-about").to_owned());
        cx.push_effect(Effect::ShowMessage(ToastKind::Done, headline, remedy));
    }
    ctx.open_url(OpenUrl::same_tab(link.url));
}
