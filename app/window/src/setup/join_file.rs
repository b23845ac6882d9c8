//! The dialog for an invited person's request file. If that has no answers, it offers the bundle
//! that tells their device of the admission.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_core::{
    collect::delivery::{ReceivedAnswers, received_answers},
    import::file_kind::FileKind,
    people::waiting::WaitingItem,
    text::{advice::Advice, i18n::tr},
    use_case::node_calls::AnswerRequestFile,
};
use muster_sync::{
    format::bundle::RequestFile,
    node::command::{JoinDecision, JoinFile},
};

use super::PageState;
use crate::{
    command::Effect,
    files::{self, FileContent, FileSaving},
    page::PageContext,
    state::toasts::ToastKind,
    task::Task,
    theme::icon,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, text,
    },
};

/// Width of the dialogs.
const WIDTH: f32 = 500.0;

/// Step of the dialog.
#[derive(Debug, Default)]
pub enum JoinFileStage {
    #[default]
    Closed,
    /// A request file is being read from the disk.
    Opening(Task<FileContent, String>),
    /// The node answers the request in these bytes.
    Working(Vec<u8>, Task<JoinFile>),
    /// The node is done: a file can be saved, the request has to be accepted first, or there is an
    /// error.
    Finished(FinishedFile),
}

impl JoinFileStage {
    pub(crate) fn is_open(&self) -> bool {
        !matches!(self, Self::Closed)
    }
}

/// Result of the node's work.
#[derive(Debug)]
pub struct FinishedFile {
    request: Vec<u8>,
    /// The file to save. It has no content while the request still has to be accepted.
    result: Result<JoinFile, Advice>,
    saving: FileSaving,
}

/// Answers the request file at `path`.
pub fn answer_dropped(ctx: &Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    let read = move || Some(files::read_within(&path, RequestFile::MAX_WITH_REPLY));
    cx.page_state.join_file = JoinFileStage::Opening(Task::spawn(ctx.clone(), read));
}

/// Answers the request in a file with the content `bytes`.
fn answer_request(
    cx: &mut PageContext<'_, PageState>,
    bytes: Vec<u8>,
    decision: JoinDecision,
) -> JoinFileStage {
    let task = cx.start(AnswerRequestFile { bytes: bytes.clone(), decision });
    JoinFileStage::Working(bytes, task)
}

/// Draws the dialog, whatever page is shown.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    cx.page_state.join_file = match std::mem::take(&mut cx.page_state.join_file) {
        JoinFileStage::Closed => return,
        JoinFileStage::Opening(mut it) => match it.take() {
            None if it.is_running() => JoinFileStage::Opening(it),
            None => JoinFileStage::Closed,
            Some(Ok(file)) => answer_request(cx, file.bytes, JoinDecision::AsTicketAllows),
            Some(Err(sentence)) => finish(Vec::new(), Err(Advice::new(sentence, ""))),
        },
        JoinFileStage::Working(request, task) => draw_progress(ui, cx, request, task),
        JoinFileStage::Finished(finished) => draw_finished(ui, cx, finished),
    };
}

fn finish(request: Vec<u8>, result: Result<JoinFile, Advice>) -> JoinFileStage {
    JoinFileStage::Finished(FinishedFile { request, result, saving: FileSaving::default() })
}

fn draw_progress(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    request: Vec<u8>,
    mut task: Task<JoinFile>,
) -> JoinFileStage {
    if let Some(result) = task.take() {
        if let Ok(file @ JoinFile { bundle: Some(_), has_reply: true, .. }) = &result
            && let Some(synced) = cx.node_state.workspaces.get(&file.workspace)
            && let answers = received_answers(&synced.workspace, file.device)
            && answers != ReceivedAnswers::Unread
        {
            let kind = if answers == ReceivedAnswers::Counted {
                ToastKind::Done
            } else {
                ToastKind::Warning
            };
            cx.push_effect(Effect::Open(file.workspace));
            cx.show(kind, tr!("join-file-answer", name = &file.name), answers.describe());
            return JoinFileStage::Closed;
        }
        return finish(request, result);
    }
    dialog::progress(ui, tr!("join-file"), tr!("join-file-working"));
    JoinFileStage::Working(request, task)
}

fn draw_finished(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    mut finished: FinishedFile,
) -> JoinFileStage {
    let FinishedFile { request, result, saving } = &mut finished;
    if let Some(path) = saving.finish() {
        let headline = tr!("bundles-saved", file = path.display().to_string());
        cx.show_saved_file(path, headline, tr!("join-file-answer-about"));
        return JoinFileStage::Closed;
    }
    let pressed = dialog::show(ui, tr!("join-file"), WIDTH, |ui| {
        let close = Button::secondary(tr!("shell-close"));
        let Ok(file) = &result else {
            dialog::head(ui, tr!("join-file"), "");
            feedback::failure(ui, result.as_ref().err());
            return dialog::only_button(ui, close).map(|()| false);
        };
        let why_not = draw_file(ui, cx, file);
        let accept =
            Button::primary(tr!("people-accept")).icon(icon::CHECK).why_not(why_not.as_deref());
        let next = if file.bundle.is_some() { saving.button(ui) } else { accept };
        dialog::choice(ui, close, next)
    });
    match (pressed, result.as_ref().ok().and_then(|it| it.bundle.clone())) {
        (DialogResult::Open, ..) => {}
        (DialogResult::With(true), Some(bundle)) => {
            *saving = FileSaving::begin(
                ui.ctx(),
                &FileKind::Bundle.file_name(tr!("files-name-bundle")),
                bundle,
            );
        }
        (DialogResult::With(true), None) => {
            return answer_request(cx, request.clone(), JoinDecision::Admit);
        }
        (DialogResult::With(_) | DialogResult::Dismissed, ..) => return JoinFileStage::Closed,
    }
    JoinFileStage::Finished(finished)
}

/// Says what became of the request. Returns the reason why the user can't accept it, if there is
/// one.
fn draw_file(ui: &mut Ui, cx: &PageContext<'_, PageState>, file: &JoinFile) -> Option<String> {
    let workspace = &cx.node_state.workspaces.get(&file.workspace)?.workspace;
    if file.bundle.is_some() {
        let sentence = if file.has_reply {
            ReceivedAnswers::Unread.describe()
        } else {
            tr!("join-file-answer-about")
        };
        dialog::head(ui, &tr!("join-file-answer", name = &file.name), sentence);
        return None;
    }
    dialog::head(ui, &file.name, "");
    let item = WaitingItem::of_request(workspace, file.device)?;
    text::body(ui, &item.reason);
    if let Some(words) = &item.words {
        text::small(ui, tr!("people-waiting-words"));
        text::code(ui, words);
    }
    item.why_not
}
