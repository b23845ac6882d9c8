//! Model of the dialog “Ask by mail”: the members to ask, the mails written to them, and their replies.

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_guests::intake::{
    IntakeContext, ReceivedFiles,
    mail_draft::MailDraft,
    outbox,
    page::{PageDestination, PageRequest},
    read_files, read_pasted,
    request::{self, MissingRespondent, RequestContext},
    sender::is_address,
};
use muster_model::{
    framework::Framework,
    ids::{MemberId, ReviewId},
    time::Timestamp,
    workspace::{Review, Workspace},
};
use muster_sync::request_book::RequestBook;
use muster_system::local_time;
use muster_view::text::i18n::{self, tr};

use crate::files;

/// A member who can be asked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AskRow {
    pub member: MemberId,
    pub name: String,
    /// Number of unanswered questions, as text.
    pub unanswered_label: String,
    pub address: String,
}

/// The kind of files with which members are asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestMedium {
    Mails,
    Sheets,
    /// One web page for all guests.
    Page,
}

/// A file that was written, for the user to send.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenFile {
    /// Name of the file, which contains the name of the recipient.
    pub name: String,
    pub path: PathBuf,
    /// The mail, if the file is a draft.
    pub draft: Option<MailDraft>,
}

/// Mails, sheets or the web page that were written, with the texts of their dialog.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenRequests {
    pub title: &'static str,
    pub about: &'static str,
    pub files: Vec<WrittenFile>,
    /// The recipients of mails, to write these again with another opening.
    pub rows: Vec<AskRow>,
}

/// Returns the members who have unanswered questions and haven’t submitted.
pub fn rows_to_ask(workspace: &Workspace, review: &Review, book: &RequestBook) -> Vec<AskRow> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let missing = request::missing(workspace, review, framework);
    let asked = missing.into_iter().filter(|it| !it.has_submitted);
    let row = |it: MissingRespondent<'_>| AskRow {
        member: it.member.id,
        name: it.member.name.clone(),
        unanswered_label: if it.member.guest {
            tr!("ask-row-guest", n = it.questions.len())
        } else {
            tr!("ask-row-member", n = it.questions.len())
        },
        address: book.address(review.id, it.member.id).to_owned(),
    };
    asked.map(row).collect()
}

/// Returns a sentence about the first invalid address, if any.
pub fn wrong_address(rows: &[AskRow]) -> Option<String> {
    let wrong = rows.iter().find(|it| !it.address.trim().is_empty() && !is_address(&it.address));
    wrong.map(|it| tr!("ask-address-wrong", name = &it.name))
}

/// Requests that the node has recorded, and whose files are still to be written.
#[derive(Debug)]
pub struct RecordedRequests {
    pub workspace: Arc<Workspace>,
    pub review: ReviewId,
    pub rows: Vec<AskRow>,
    pub book: Arc<RequestBook>,
}

impl RecordedRequests {
    /// Writes a mail draft for each member into the workspace's `folder`.
    pub fn write_mails(&self, folder: &Path, now: Timestamp) -> Result<WrittenRequests, String> {
        let files = self.compose(|context, missing| outbox::compose(context, missing, now))?;
        let paths =
            outbox::replace(&outbox::folder(folder), &files).map_err(|it| not_written(&it))?;
        let written = files.into_iter().zip(paths).map(|(file, path)| WrittenFile {
            name: file.name,
            path,
            draft: file.draft,
        });
        let (title, about) = (tr!("ask-written"), tr!("ask-written-about"));
        Ok(WrittenRequests { title, about, files: written.collect(), rows: self.rows.clone() })
    }

    /// Writes a sheet for each guest into `folder`. Replaces no file: it could be a returned sheet.
    pub fn write_sheets(&self, folder: &Path) -> Result<WrittenRequests, String> {
        let sheets = self.compose(outbox::compose_sheets)?;
        if let Some(existing) = sheets.iter().find(|it| folder.join(&it.name).exists()) {
            return Err(tr!("ask-sheet-exists", name = &existing.name));
        }
        let mut written = Vec::new();
        for sheet in sheets {
            let path = files::write_file(&folder.join(&sheet.name), &sheet.bytes)?;
            written.push(WrittenFile { name: sheet.name, path, draft: None });
        }
        let (title, about) = (tr!("ask-sheets-written"), tr!("ask-sheets-written-about"));
        Ok(WrittenRequests { title, about, files: written, rows: Vec::new() })
    }

    /// Writes the web page on which any guest can answer into `folder`.
    pub fn write_page(&self, folder: &Path) -> Result<WrittenRequests, String> {
        // Not translated: a file name.
        let name = format!("muster-{}.html", self.review.short());
        let workspace = self.workspace.as_ref();
        let (review, framework) = find_review(workspace, self.review)?;
        let (framework, questions) = (framework.as_ref(), review.questions(&framework));
        let destination = PageDestination::Reply(&self.book);
        let page =
            PageRequest { workspace, review, framework, guest: None, questions, destination };
        let path = files::write_file(&folder.join(&name), page.write().as_bytes())?;
        let (title, about) = (tr!("ask-page-written"), tr!("ask-page-written-about"));
        Ok(WrittenRequests {
            title,
            about,
            files: vec![WrittenFile { name, path, draft: None }],
            rows: Vec::new(),
        })
    }

    /// Calls `compose` with the members of `rows` who still have questions to answer.
    fn compose(
        &self,
        compose: impl FnOnce(
            RequestContext<'_>,
            &[MissingRespondent<'_>],
        ) -> io::Result<Vec<outbox::OutgoingFile>>,
    ) -> Result<Vec<outbox::OutgoingFile>, String> {
        let (workspace, requests) = (self.workspace.as_ref(), self.book.as_ref());
        let (review, framework) = find_review(workspace, self.review)?;
        let mut missing = request::missing(workspace, review, &framework);
        missing.retain(|it| self.rows.iter().any(|row| row.member == it.member.id));
        let context = RequestContext { workspace, review, framework: &framework, requests };
        compose(context, &missing).map_err(|it| not_written(&it))
    }
}

fn not_written(err: &io::Error) -> String {
    tr!("ask-not-written", why = err.to_string())
}

/// Returns a review, and its framework in the user's language.
fn find_review(workspace: &Workspace, id: ReviewId) -> Result<(&Review, Arc<Framework>), String> {
    let review = workspace.reviews.get(&id).ok_or(tr!("ask-no-open-review"))?;
    let framework = workspace
        .framework_of(review)
        .ok_or_else(|| tr!("ask-file-framework", name = &review.title))?;
    Ok((review, framework.in_language(i18n::current_locale().code())))
}

/// Files with replies, and the time at which they were dropped on the window.
#[derive(Debug, Clone, Default)]
pub struct DroppedReplies {
    pub paths: Vec<PathBuf>,
    /// A reply that was pasted instead.
    pub text: Option<String>,
    pub now: Timestamp,
    /// The review that the user chose for replies that name none.
    pub review: Option<ReviewId>,
}

/// Reads replies. Those that name no review are read for `review`.
pub fn read_replies(
    workspace: &Workspace,
    requests: &RequestBook,
    review: ReviewId,
    files: &DroppedReplies,
) -> ReceivedFiles {
    let now = files.now;
    let context = IntakeContext {
        workspace,
        requests,
        review: files.review.unwrap_or(review),
        is_review_chosen: files.review.is_some(),
        today: local_time::local_day(now),
        now,
    };
    match &files.text {
        Some(text) => read_pasted(context, tr!("reply-pasted"), text),
        None => read_files(context, &files.paths),
    }
}
