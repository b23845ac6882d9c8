//! Attachments of the current answer: files and links. Attaches chosen files, and opens or saves attached ones.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_model::{
    answer::Answer,
    evidence::{Evidence, EvidenceContent, MAX_FILE},
    ids::{FileId, MemberId, NodeId, ReviewId},
    intent::{AddEvidence, RecordAnswers},
    refusal::Refusal,
};
use muster_sync::node::{
    command::{AttachedFile, AttachedTo, OpenedFile},
    state::SyncedWorkspace,
};
use muster_system::local_time;
use muster_view::text::{advice::Advice, file_status, i18n::tr, refusal};
use tempfile::TempDir;

use super::{
    CurrentQuestion,
    data::{AnswerPlace, is_attached},
};
use crate::{
    bridge::requests::OpenFile,
    command::Effect,
    files::{self, BackgroundTask, FileContent},
    page::PageContext,
    task::Task,
    theme::{self, icon},
    widgets::{Button, text},
};

/// Files that are being attached, opened or saved.
#[derive(Debug, Default)]
pub(super) struct AttachmentDraft {
    /// The current answer, which receives dropped files.
    pub(super) place: Option<AnswerPlace>,
    /// A file that is being chosen or read, and the answer that it belongs to.
    chosen_file: Option<(AnswerPlace, BackgroundTask<FileContent>)>,
    /// A copy of an attached file that is being saved where the user chose.
    saving: Option<BackgroundTask<PathBuf>>,
    /// An attached file that the node reads.
    reading: Task<OpenedFile>,
    /// Whether the file requested from the node is opened after it arrives; otherwise a copy is saved.
    opens_file: bool,
    /// A temporary copy that is being written: its folder and path.
    opening: Option<BackgroundTask<(TempDir, PathBuf)>>,
    /// Folders with copies that other programs have open. They are deleted when the window is closed.
    open_copies: Vec<TempDir>,
}

/// An attached file or link.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AttachmentRow {
    /// Position among the evidence of the answer.
    pub(super) index: usize,
    pub(super) text: String,
    /// Status of the file; empty for a link.
    pub(super) status: String,
    /// Id of the file, if its content is on this device; `None` for a link or a missing file.
    pub(super) file_id: Option<FileId>,
    /// Whether it is a document that another program can open.
    pub(super) is_document: bool,
    /// Address of a link.
    pub(super) link: Option<String>,
}

/// Returns the attachments of `answer`, which `by` gave.
pub(super) fn attachment_rows(
    synced: &SyncedWorkspace,
    by: MemberId,
    answer: &Answer,
) -> Vec<AttachmentRow> {
    let pieces = answer.evidence.iter().enumerate().filter(|(_, it)| is_attached(it));
    pieces.map(|(index, it)| attachment_row(synced, by, index, it)).collect()
}

fn attachment_row(
    synced: &SyncedWorkspace,
    by: MemberId,
    index: usize,
    piece: &Evidence,
) -> AttachmentRow {
    let text = file_status::describe_evidence(piece);
    let without_file = |link| AttachmentRow {
        index,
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
        EvidenceContent::Words(_) | EvidenceContent::Newer => without_file(None),
    }
}

/// Draws the attachments, and the button that adds one.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>, question: &CurrentQuestion<'_>) {
    let rows = match (cx.synced_workspace(), &question.card.answer) {
        (Some(synced), Some(answer)) => {
            let respondent = question.place.guest.or(synced.workspace.me);
            respondent.map(|it| attachment_rows(synced, it, answer)).unwrap_or_default()
        }
        (Some(_) | None, _) => Vec::new(),
    };
    for row in &rows {
        ui.horizontal_wrapped(|ui| draw_attachment(ui, cx, question, row));
    }
    ui.horizontal(|ui| {
        let why_not = why_not(cx, question);
        let button = Button::secondary(tr!("answer-attach")).icon(icon::PAPERCLIP);
        let hint = tr!("answer-attach-hint");
        if button.hint(hint).why_not(why_not.as_deref()).ui(ui).clicked() {
            let chosen = files::open_with(ui.ctx(), tr!("answer-attach"), read_file);
            cx.drafts.answer.attached.chosen_file = Some((question.place.clone(), chosen));
        }
        if cx.state.attaching > 0 {
            text::icon(ui, icon::LOADER);
            text::small(ui, tr!("answer-sealing"));
        }
    });
    ui.add_space(theme::XS);
}

/// Returns the reason why no file can be attached, if there is one.
fn why_not(cx: &PageContext<'_>, question: &CurrentQuestion<'_>) -> Option<String> {
    if let Some(reason) = question.read_only {
        return Some(reason.to_owned());
    }
    // The card has an answer as soon as it is sent, and the node saves that before it attaches a file.
    if question.card.answer.is_none() {
        return Some(refusal::headline(&Refusal::NoAnswerToProve));
    }
    let is_choosing = cx.drafts.answer.attached.chosen_file.is_some();
    (is_choosing || cx.state.attaching > 0).then(|| tr!("answer-attaching").to_owned())
}

fn draw_attachment(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    question: &CurrentQuestion<'_>,
    row: &AttachmentRow,
) {
    draw_name_and_buttons(ui, cx, row);
    let name = tr!("answer-take-out", file = &row.text);
    if Button::icon_only(icon::TRASH_2, &name).why_not(question.read_only).ui(ui).clicked()
        && let Some(mut answer) = question.card.answer.clone()
        && row.index < answer.evidence.len()
    {
        answer.evidence.remove(row.index);
        cx.drafts.answer.replace_input(question.place, Some(answer.clone()), question.now);
        let AnswerPlace { review, question, guest, .. } = question.place.clone();
        let today = local_time::local_day(cx.now);
        cx.commit(&RecordAnswers::correction(review, guest, question, answer, today));
    }
}

/// Draws a `piece` of evidence that `by` attached elsewhere. The page has to call [`poll_file_tasks`].
pub fn draw_evidence(ui: &mut Ui, cx: &mut PageContext<'_>, by: MemberId, piece: &Evidence) {
    if let Some(synced) = cx.synced_workspace() {
        draw_name_and_buttons(ui, cx, &attachment_row(synced, by, 0, piece));
    }
}

fn draw_name_and_buttons(ui: &mut Ui, cx: &mut PageContext<'_>, row: &AttachmentRow) {
    text::icon(ui, if row.link.is_some() { icon::LINK } else { icon::PAPERCLIP });
    match &row.link {
        Some(link) => drop(ui.hyperlink_to(&row.text, link)),
        None => drop(text::body(ui, &row.text)),
    }
    let is_missing_file = !row.status.is_empty() && row.file_id.is_none();
    if is_missing_file {
        text::small(ui, &row.status);
    }
    let draft = &cx.drafts.answer.attached;
    let is_busy = draft.saving.is_some() || draft.reading.is_running();
    let why_not = is_busy.then_some(tr!("answer-saving-another"));
    if let (Some(file), Some(workspace)) = (row.file_id, cx.workspace().map(|it| it.id)) {
        let name = tr!("answer-open-file", file = &row.text);
        let open = Button::ghost(tr!("files-open")).name(&name).why_not(why_not);
        let opens_file = row.is_document && open.ui(ui).clicked();
        let name = tr!("answer-save-copy", file = &row.text);
        let saves_file = Button::icon_only(icon::SAVE, &name).why_not(why_not).ui(ui).clicked();
        if opens_file || saves_file {
            cx.drafts.answer.attached.opens_file = opens_file;
            cx.drafts.answer.attached.reading = cx.call(OpenFile { workspace, file });
        }
    }
}

fn read_file(path: &std::path::Path) -> Result<FileContent, String> {
    files::read_within(path, MAX_FILE)
}

/// Attaches a dropped file to the current answer.
pub fn attach_dropped(ctx: &Context, cx: &mut PageContext<'_>, path: PathBuf) {
    let draft = &mut cx.drafts.answer.attached;
    if let (Some(place), None) = (&draft.place, &draft.chosen_file) {
        let reading = files::run_in_background(ctx.clone(), move || Some(read_file(&path)));
        draft.chosen_file = Some((place.clone(), reading));
    }
}

/// Returns the kind of evidence that a question asks for. Attached files count as evidence of that kind.
fn expected_kind(cx: &PageContext<'_>, review: ReviewId, question: &NodeId) -> Option<String> {
    let workspace = cx.workspace()?;
    let framework = workspace.framework_of(workspace.reviews.get(&review)?)?;
    framework.node(question).map(AddEvidence::suggested_kind)
}

/// Passes chosen files to the node, and opens or saves the files that the node returned. Called in every frame.
pub fn poll_file_tasks(ctx: &Context, cx: &mut PageContext<'_>) {
    attach_chosen_file(cx);
    start_opening_or_saving(ctx, cx);
    open_copied_file(cx);
    announce_saved_file(cx);
}

fn attach_chosen_file(cx: &mut PageContext<'_>) {
    let chosen = cx.drafts.answer.attached.chosen_file.as_ref().and_then(|(_, it)| it.result());
    if let Some(chosen) = chosen
        && let Some((place, _)) = cx.drafts.answer.attached.chosen_file.take()
    {
        match chosen {
            None => {}
            Some(Err(sentence)) => {
                cx.show_failure(Advice::new(sentence, tr!("answer-not-attached")));
            }
            Some(Ok(FileContent { name, bytes })) => {
                let AnswerPlace { workspace, review, question, guest } = place;
                let kind = expected_kind(cx, review, &question).unwrap_or_default();
                let attached = AttachedFile {
                    review,
                    to: AttachedTo::Answer(guest),
                    question,
                    name,
                    bytes,
                    kind,
                    date: None,
                };
                cx.push_effect(Effect::Attach(workspace, attached));
            }
        }
    }
}

fn start_opening_or_saving(ctx: &Context, cx: &mut PageContext<'_>) {
    let draft = &mut cx.drafts.answer.attached;
    match draft.reading.take() {
        None => {}
        Some(Ok(OpenedFile { name, bytes })) if draft.opens_file => {
            draft.opening = Some(files::copy_read_only(ctx, &name, bytes));
        }
        Some(Ok(OpenedFile { name, bytes })) => {
            draft.saving = Some(files::save_foreign(ctx, &name, bytes));
        }
        Some(Err(failure)) => cx.show_failure(failure),
    }
}

fn open_copied_file(cx: &mut PageContext<'_>) {
    match files::finish(&mut cx.drafts.answer.attached.opening) {
        None => {}
        Some(Ok((folder, path))) => {
            cx.drafts.answer.attached.open_copies.push(folder);
            cx.push_effect(Effect::OpenFile(path));
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, "")),
    }
}

fn announce_saved_file(cx: &mut PageContext<'_>) {
    match files::finish(&mut cx.drafts.answer.attached.saving) {
        None => {}
        Some(Ok(path)) => {
            let headline = tr!("answer-saved", file = path.display().to_string());
            let sentence = tr!("answer-not-sealed").to_owned();
            cx.push_effect(Effect::ShowSavedFile(path, headline, sentence));
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, tr!("answer-another-place"))),
    }
}
