//! Model of the dialog “Ask by mail”: the members to ask, the mails written to them, and the preview of their replies.

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_model::{
    control::op::Role,
    framework::Framework,
    ids::{MemberId, ReviewId},
    time::Timestamp,
    workspace::{GuestHistory, Review, ReviewState, Workspace},
};
use muster_sync::{answer_opener::AnswerOpener, node::state::SyncedWorkspace};

use crate::{
    intake::{
        IntakeContext,
        addresses::{AddressBook, is_address},
        describe, outbox,
        page::PageRequest,
        preview::{IntakeObstacle, IntakePreview, PreviewedResponse},
        read_files,
        request::{self, RequestContext},
    },
    system::local_time,
    text::i18n::{self, tr},
    window::pages::{files, rights},
};

/// A member who can be asked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AskRow {
    pub member: MemberId,
    pub name: String,
    pub is_guest: bool,
    /// Number of unanswered questions, as text.
    pub unanswered_label: String,
    pub address: String,
}

/// A file that was written, for the user to send.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenFile {
    /// Name of the file, which contains the name of the recipient.
    pub name: String,
    pub path: PathBuf,
}

/// Mails, sheets or the web page that were written, with the texts of their dialog.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenRequests {
    pub title: &'static str,
    pub about: &'static str,
    pub files: Vec<WrittenFile>,
}

/// A reply in the preview.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResponseRow {
    pub title: String,
    /// Reason why it can’t be accepted, if there is one.
    pub obstacle: Option<String>,
    /// New answers with their comments.
    pub added: Vec<String>,
    /// Recorded answers that it would replace, each with the new one.
    pub replaced: Vec<String>,
    /// Lines that weren’t understood, each with the reason.
    pub unread: Vec<String>,
    /// Heading with the number of `remarks`; `None` if there are none.
    pub remarks_title: Option<String>,
    /// Lines of the reply that contain no answer.
    pub remarks: Vec<String>,
    /// Whether the lines without answers are shown.
    pub is_expanded: bool,
}

/// A review that replies could answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReviewChoice {
    pub review: ReviewId,
    pub title: String,
}

/// Replies that were read, with the changes that they would make.
#[derive(Debug, Clone, Default)]
pub struct ReceivedReplies {
    pub rows: Vec<ResponseRow>,
    /// The open reviews, if the user has to choose the one that the replies answer.
    pub choices: Vec<ReviewChoice>,
    pub files: DroppedReplies,
    pub problems: Vec<String>,
    pub preview: IntakePreview,
    /// Whether recorded answers are replaced even if they may be newer than the reply.
    pub replaces_newer: bool,
    /// Whether each reply is attached as evidence.
    pub attaches_originals: bool,
}

/// Returns the reason why the user can’t ask by mail, if there is one.
pub fn why_not(workspace: &Workspace, review: Option<&Review>) -> Option<&'static str> {
    match workspace.my_role() {
        None => rights::why_outside(workspace),
        Some(Role::Observer | Role::Respondent) => Some(tr!("ask-why-not")),
        Some(Role::Facilitator | Role::Owner) => {
            let is_open = review.is_some_and(|it| it.state == ReviewState::Open);
            (!is_open).then_some(tr!("ask-no-open-review"))
        }
    }
}

/// Returns the members who have unanswered questions and haven’t submitted.
pub fn rows_to_ask(workspace: &Workspace, review: &Review, addresses: &AddressBook) -> Vec<AskRow> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let missing = request::missing(workspace, review, framework);
    let asked = missing.into_iter().filter(|it| !it.has_submitted);
    let row = |it: request::MissingRespondent<'_>| AskRow {
        member: it.member.id,
        name: it.member.name.clone(),
        is_guest: it.member.guest,
        unanswered_label: if it.member.guest {
            tr!("ask-row-guest", n = it.questions.len())
        } else {
            tr!("ask-row-member", n = it.questions.len())
        },
        address: addresses.get(it.member.id).to_owned(),
    };
    asked.map(row).collect()
}

/// Returns a sentence about the first invalid address, if any.
pub fn wrong_address(rows: &[AskRow]) -> Option<String> {
    let wrong = rows.iter().find(|it| !it.address.trim().is_empty() && !is_address(&it.address));
    wrong.map(|it| tr!("ask-address-wrong", name = &it.name))
}

/// Writes a mail draft for each of `rows` into the workspace's `folder`, and saves the addresses.
pub fn write_mails(
    synced: &Arc<SyncedWorkspace>,
    review: ReviewId,
    rows: &[AskRow],
    folder: &Path,
    now: Timestamp,
) -> Result<WrittenRequests, String> {
    let to_sentence = |err: io::Error| tr!("ask-not-written", why = err.to_string());
    let workspace = &synced.workspace;
    let (review, framework) = find_review(workspace, review)?;
    let mut addresses = AddressBook::read(folder).map_err(to_sentence)?;
    for row in rows {
        addresses.set(row.member, &row.address);
    }
    addresses.write(folder).map_err(to_sentence)?;
    let context = RequestContext { workspace, review, framework: &framework };
    let mut missing = request::missing(workspace, review, &framework);
    missing.retain(|it| rows.iter().any(|row| row.member == it.member.id));
    let files = outbox::compose(context, &missing, &addresses, now).map_err(to_sentence)?;
    let paths = outbox::replace(&outbox::folder(folder), &files).map_err(to_sentence)?;
    let written =
        files.into_iter().zip(paths).map(|(file, path)| WrittenFile { name: file.name, path });
    let (title, about) = (tr!("ask-written"), tr!("ask-written-about"));
    Ok(WrittenRequests { title, about, files: written.collect() })
}

/// Writes a sheet for each guest with unanswered questions into `folder`. Replaces no file: it could be a returned sheet.
pub fn write_sheets(
    workspace: &Workspace,
    review: ReviewId,
    folder: &Path,
) -> Result<WrittenRequests, String> {
    let (review, framework) = find_review(workspace, review)?;
    let mut missing = request::missing(workspace, review, &framework);
    missing.retain(|it| !it.has_submitted);
    let context = RequestContext { workspace, review, framework: &framework };
    let sheets = outbox::compose_sheets(context, &missing)
        .map_err(|err| tr!("ask-not-written", why = err.to_string()))?;
    if let Some(existing) = sheets.iter().find(|it| folder.join(&it.name).exists()) {
        return Err(tr!("ask-sheet-exists", name = &existing.name));
    }
    let mut written = Vec::new();
    for sheet in sheets {
        let path = files::write_file(&folder.join(&sheet.name), &sheet.bytes)?;
        written.push(WrittenFile { name: sheet.name, path });
    }
    let (title, about) = (tr!("ask-sheets-written"), tr!("ask-sheets-written-about"));
    Ok(WrittenRequests { title, about, files: written })
}

/// Writes the web page on which any guest can answer into `folder`.
pub fn write_page(
    workspace: &Workspace,
    review: ReviewId,
    folder: &Path,
) -> Result<WrittenRequests, String> {
    // Not translated: a file name.
    let name = format!("muster-{}.html", review.short());
    let (review, framework) = find_review(workspace, review)?;
    let (framework, questions) = (framework.as_ref(), review.questions(&framework));
    let page =
        PageRequest { workspace, review, framework, guest: None, questions, deliver_to: None };
    let path = files::write_file(&folder.join(&name), page.write().as_bytes())?;
    let (title, about) = (tr!("ask-page-written"), tr!("ask-page-written-about"));
    Ok(WrittenRequests { title, about, files: vec![WrittenFile { name, path }] })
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
    pub now: Timestamp,
    /// The review that the user chose for replies that name none.
    pub review: Option<ReviewId>,
}

/// Data that the node provides for reading replies.
#[derive(Debug, Clone)]
pub struct IntakeInputs {
    /// Keys that open encrypted answers.
    pub opener: AnswerOpener,
    /// Answers that were recorded for guests.
    pub history: Arc<GuestHistory>,
}

/// Reads replies and compares them with what is recorded.
pub fn read_replies(
    synced: &Arc<SyncedWorkspace>,
    inputs: &IntakeInputs,
    review: ReviewId,
    folder: &Path,
    files: &DroppedReplies,
) -> ReceivedReplies {
    let workspace = &synced.workspace;
    let now = files.now;
    let addresses = AddressBook::read(folder).unwrap_or_default();
    let context = IntakeContext {
        workspace,
        opener: &inputs.opener,
        addresses: &addresses,
        review: files.review.unwrap_or(review),
        is_review_chosen: files.review.is_some(),
        today: local_time::local_day(now),
        now,
    };
    let received = read_files(context, &files.paths);
    let preview = IntakePreview::with_history(workspace, &inputs.history, received.responses);
    let rows = preview.responses.iter().map(|it| ResponseRow {
        title: describe::summarize(workspace, it),
        obstacle: describe::obstacle(workspace, it),
        added: describe::new_answers(workspace, it),
        replaced: describe::replaced_answers(workspace, it),
        unread: describe::lines_to_read(workspace, it),
        remarks_title: describe::remarks_title(it),
        remarks: it.response.remarks.clone(),
        is_expanded: false,
    });
    let is_unclear = |it: &PreviewedResponse| it.obstacle == Some(IntakeObstacle::UnclearReview);
    let mut choices = Vec::new();
    if preview.responses.iter().any(is_unclear) {
        let open = workspace.reviews.values().filter(|it| it.state == ReviewState::Open);
        choices.extend(open.map(|it| ReviewChoice { review: it.id, title: it.title.clone() }));
    }
    ReceivedReplies {
        rows: rows.collect(),
        choices,
        files: files.clone(),
        problems: received.problems.iter().map(describe::file_problem).collect(),
        preview,
        replaces_newer: false,
        attaches_originals: false,
    }
}
