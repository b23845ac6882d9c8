//! The one dialog for asking: requests, reminders, thanks, requests for the status of actions, and
//! the user's own answers. `replies` reads what comes back.
//!
//! The user opens each mail in a mail program, and says when they are sent. After an edit, the
//! mails are written again before the next one is opened.

pub mod data;
mod dialog;
mod form;
mod replies;
mod sending;

use std::{path::PathBuf, sync::Arc};

use egui::Ui;
use muster_base::ids::{ActionId, MemberId};
use muster_core::setup::{relay_move::LeftBehind, updates::members_to_update};
use muster_core::{
    text::{advice::Advice, i18n::tr},
    use_case::Outcome,
};
use muster_intake::ask::{RequestsWritten, describe_owners_outside, request::default_opening};
use muster_model::rights::Permission;
use muster_sync::format::request_book::RequestBook;
use muster_system::local_time;

use super::PageState;
use crate::{bridge::requests::ReadRequestBook, files, page::PageContext, task::Task};
use data::{AskRow, MailPart, RequestMedium};

pub use replies::{choose_reply, open_reply, receive_pasted, receive_replies};

/// State of asking, and of reading replies.
#[derive(Debug, Default)]
pub struct AskState {
    /// The request for which the dialog opens once `book` and `folder` are there.
    wanted: Option<(RequestMedium, Vec<MemberId>)>,
    /// The action whose owner is asked first.
    first: Option<ActionId>,
    book: Task<Arc<RequestBook>>,
    /// The user's choice of a folder for sheets.
    folder: Task<PathBuf, String>,
    dialog: Option<AskDialog>,
    replies: replies::ReadingStage,
}

#[derive(Debug)]
struct AskDialog {
    medium: RequestMedium,
    book: Arc<RequestBook>,
    rows: Vec<AskRow>,
    /// A sentence about the owners who get no mail; may be empty.
    left_out: String,
    /// The row whose mail was opened last.
    current: usize,
    /// The words with which requests begin, once the user edits them.
    opening: Option<String>,
    /// Present if some of the people answer in a form.
    form: Option<form::FormFields>,
    /// The files. An edit makes it idle.
    written: Task<Outcome<RequestsWritten>>,
    /// The row and the part of its mail that the user gets as soon as the files are written.
    wanted: Option<(usize, MailPart)>,
    /// Mail programs that were started, each with its row and the time of the window, in seconds.
    launches: Vec<(usize, f64, Task<(), String>)>,
    /// Reason why the last mail didn't open.
    failure: Option<&'static str>,
}

/// Opens the dialog. A request for answers goes to those of `members` who still have to answer.
pub fn begin(
    ctx: &egui::Context,
    cx: &mut PageContext<'_, PageState>,
    medium: RequestMedium,
    members: Vec<MemberId>,
) {
    let Some(workspace) = cx.state.workspace else { return };
    if !matches!(medium, RequestMedium::Work(_))
        && let Some(reason) = cx.why_not(Permission::ImportReplies)
    {
        return cx.show_warning(&reason, "");
    }
    if medium == RequestMedium::Sheets {
        cx.page_state.ask.folder =
            files::open_folder_with(ctx, tr!("ask-folder"), |it| Ok(it.to_owned()));
    }
    cx.page_state.ask.book = cx.call(ReadRequestBook { workspace });
    cx.page_state.ask.wanted = Some((medium, members));
}

/// Opens the dialog for the owners of actions, with the owner of `first` at the top.
pub fn begin_status(
    ctx: &egui::Context,
    cx: &mut PageContext<'_, PageState>,
    first: Option<ActionId>,
) {
    cx.page_state.ask.first = first;
    begin(ctx, cx, RequestMedium::Status, Vec::new());
}

/// Draws the dialog, whatever page is shown.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    super::finish_saving_requests(cx);
    replies::advance(ui.ctx(), cx);
    let state = &mut cx.page_state.ask;
    if !state.book.poll().is_running()
        && !state.folder.poll().is_running()
        && let Some((medium, members)) = state.wanted.take()
    {
        match (state.book.take(), state.folder.poll().error().cloned()) {
            (Some(Err(failure)), _) => cx.show_failure(failure),
            (_, Some(sentence)) if medium == RequestMedium::Sheets => {
                cx.show_failure(Advice::new(sentence, ""));
            }
            (Some(Ok(book)), _) => {
                cx.page_state.ask.dialog = AskDialog::open(cx, medium, &members, book);
            }
            (None, _) => {}
        }
    }
    if let Some(dialog) = cx.page_state.ask.dialog.take() {
        cx.page_state.ask.dialog = dialog.ui(ui, cx);
    }
}

impl AskDialog {
    /// Creates the dialog, and begins to write the files unless the user has to enter something
    /// first.
    fn open(
        cx: &mut PageContext<'_, PageState>,
        medium: RequestMedium,
        members: &[MemberId],
        book: Arc<RequestBook>,
    ) -> Option<Self> {
        let workspace = cx.workspace()?;
        let review = cx.review()?;
        let is_sheets = medium == RequestMedium::Sheets;
        if is_sheets && cx.page_state.ask.folder.value().is_none() {
            return None;
        }
        let mut rows = match medium {
            RequestMedium::Thanks => data::rows_to_tell(workspace, review, &book, cx.now),
            RequestMedium::Work(_) => {
                vec![data::row_of_facilitator(cx.synced_workspace()?, review)?]
            }
            RequestMedium::NewRelay => {
                let synced = cx.synced_workspace()?;
                data::rows_for_news(synced, review, &book, LeftBehind::new(synced, cx.now).members)
            }
            RequestMedium::Update => {
                let synced = cx.synced_workspace()?;
                data::rows_for_news(synced, review, &book, members_to_update(synced))
            }
            RequestMedium::Status => {
                data::rows_of_owners(workspace, review, &book, local_time::local_day(cx.now))
            }
            RequestMedium::Mails | RequestMedium::Sheets => {
                data::rows_to_ask(workspace, review, &book, members)
            }
        };
        for row in &mut rows {
            row.has_field |= row.address.is_empty();
        }
        // In a long list, the empty fields would be out of sight.
        rows.sort_by_key(|it| !it.address.is_empty());
        let first = cx.page_state.ask.first;
        rows.sort_by_key(|row| {
            row.owner.iter().flat_map(|it| &it.actions).all(|it| Some(it.id) != first)
        });
        let has_form = medium == RequestMedium::Mails && rows.iter().any(|it| it.shares_mail);
        let form = has_form.then(|| form::FormFields::new(&book, review.id));
        let left_out = if medium == RequestMedium::Thanks {
            describe_owners_outside(workspace, review, cx.now)
        } else {
            None
        };
        let mut dialog = Self {
            left_out: left_out.unwrap_or_default(),
            medium,
            book,
            rows,
            form,
            current: 0,
            opening: None,
            written: Task::Idle,
            wanted: None,
            launches: Vec::new(),
            failure: None,
        };
        dialog.update_form(cx);
        if (is_sheets || dialog.rows.iter().any(|it| !it.address.is_empty()))
            && dialog.find_problem(cx).is_none()
        {
            dialog.write(cx);
        }
        Some(dialog)
    }

    fn edit_opening(&mut self, cx: &PageContext<'_, PageState>) {
        let default = || cx.shown().map(|it| default_opening(it.workspace, it.review));
        self.opening = self.book.opening().map(str::to_owned).or_else(default);
    }

    /// Notes an edit that changes all mails.
    fn start_over(&mut self) {
        self.written = Task::Idle;
        for row in &mut self.rows {
            row.is_opened = false;
        }
    }
}
