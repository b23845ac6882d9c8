//! A file or link that is attached as evidence, with the buttons that open the file or save a copy.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_base::ids::{FileId, MemberId};
use muster_core::{
    collect::file_status,
    text::{advice::Advice, i18n::tr, labels},
};
use muster_scoring::answer::evidence::{Evidence, EvidenceContent};
use muster_sync::node::{command::OpenedFile, state::SyncedWorkspace};
use muster_system::decrypted_copies::DecryptedCopy;

use super::PageContext;
use crate::{
    bridge::requests::OpenFile,
    command::Effect,
    files,
    task::Task,
    theme::icon,
    widgets::{Button, text},
};

/// Attached files that are being opened or saved.
#[derive(Debug, Default)]
pub struct EvidenceState {
    /// A copy of an attached file that is being saved where the user chose.
    saving: Task<PathBuf, String>,
    /// An attached file that the node reads.
    reading: Task<OpenedFile>,
    /// Whether the file requested from the node is opened after it arrives; otherwise a copy is
    /// saved.
    opens_file: bool,
    /// A temporary copy that is being written: its folder and path.
    opening: Task<DecryptedCopy, String>,
    /// Folders with copies that other programs have open. They are deleted when the window is
    /// closed.
    open_copies: Vec<DecryptedCopy>,
}

/// An attached file or link.
#[derive(Debug, Clone, PartialEq, Eq)]
struct AttachmentRow {
    text: String,
    /// Status of the file; empty for a link.
    status: String,
    /// Id of the file, if its content is on this device; `None` for a link or a missing file.
    file_id: Option<FileId>,
    /// Whether it is a document that another program can open.
    is_document: bool,
    /// Address of a link.
    link: Option<String>,
}

fn attachment_row(synced: &SyncedWorkspace, by: MemberId, piece: &Evidence) -> AttachmentRow {
    let text = labels::describe_evidence(piece);
    let without_file = |link| AttachmentRow {
        text: text.clone(),
        status: String::new(),
        file_id: None,
        is_document: false,
        link,
    };
    match piece.content() {
        EvidenceContent::File(file) => {
            let status = file_status::describe_file_status(synced, file.id, by);
            let file_id = status.is_here.then_some(file.id);
            let is_document = files::is_document(&file.name);
            AttachmentRow { status: status.sentence, file_id, is_document, ..without_file(None) }
        }
        EvidenceContent::Link(link) => without_file(Some(link)),
        EvidenceContent::Text(_) | EvidenceContent::Newer | EvidenceContent::Withheld => {
            without_file(None)
        }
    }
}

/// Draws a `piece` of evidence that `by` attached. The page has to call [`poll_file_tasks`].
pub fn ui<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, by: MemberId, piece: &Evidence) {
    if let Some(synced) = cx.synced_workspace() {
        draw_name_and_buttons(ui, cx, &attachment_row(synced, by, piece));
    }
}

fn draw_name_and_buttons<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, row: &AttachmentRow) {
    text::icon(ui, if row.link.is_some() { icon::LINK } else { icon::PAPERCLIP });
    match &row.link {
        Some(link) => drop(ui.hyperlink_to(&row.text, link)),
        None => drop(text::body(ui, &row.text)),
    }
    let is_missing_file = !row.status.is_empty() && row.file_id.is_none();
    if is_missing_file {
        text::small(ui, &row.status);
    }
    let state = &cx.shared.evidence;
    let is_busy = state.saving.is_running() || state.reading.is_running();
    let why_not = is_busy.then_some(tr!("answer-saving-another"));
    if let (Some(file), Some(workspace)) = (row.file_id, cx.workspace().map(|it| it.id)) {
        let name = tr!("answer-open-file", file = &row.text);
        let open = Button::ghost(tr!("files-open")).name(&name).why_not(why_not);
        let opens_file = row.is_document && open.ui(ui).clicked();
        let name = tr!("answer-save-copy", file = &row.text);
        let saves_file = Button::icon_only(icon::SAVE, &name).why_not(why_not).ui(ui).clicked();
        if opens_file || saves_file {
            cx.shared.evidence.opens_file = opens_file;
            cx.shared.evidence.reading = cx.call(OpenFile { workspace, file });
        }
    }
}

/// Opens or saves the files that the node returned. Called in every frame.
pub fn poll_file_tasks<D>(ctx: &Context, cx: &mut PageContext<'_, D>) {
    start_opening_or_saving(ctx, cx);
    open_copied_file(cx);
    announce_saved_file(cx);
}

fn start_opening_or_saving<D>(ctx: &Context, cx: &mut PageContext<'_, D>) {
    let state = &mut cx.shared.evidence;
    match state.reading.take() {
        None => {}
        Some(Ok(OpenedFile { name, bytes })) if state.opens_file => {
            state.opening = files::copy_read_only(ctx, &name, bytes);
        }
        Some(Ok(OpenedFile { name, bytes })) => {
            state.saving = files::save_foreign(ctx, &name, bytes);
        }
        Some(Err(failure)) => cx.show_failure(failure),
    }
}

fn open_copied_file<D>(cx: &mut PageContext<'_, D>) {
    match cx.shared.evidence.opening.take() {
        None => {}
        Some(Ok(copy)) => {
            cx.push_effect(Effect::OpenFile(copy.path().to_owned()));
            cx.shared.evidence.open_copies.push(copy);
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, "")),
    }
}

fn announce_saved_file<D>(cx: &mut PageContext<'_, D>) {
    match cx.shared.evidence.saving.take() {
        None => {}
        Some(Ok(path)) => {
            let headline = tr!("answer-saved", file = path.display().to_string());
            cx.show_saved_file(path, headline, tr!("answer-not-sealed"));
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, tr!("bundles-another-place"))),
    }
}
