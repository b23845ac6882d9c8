//! Attachments of the current answer: files and links. Attaches chosen files, and removes attached
//! ones.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_base::ids::{NodeId, ReviewId};
use muster_core::text::{advice::Advice, i18n::tr, labels, refusal};
use muster_model::{
    content::attachment::AttachFile,
    review::{AddEvidence, RecordAnswers},
    rights::refusal::Refusal,
};
use muster_scoring::answer::evidence::{Evidence, MAX_FILE};
use muster_system::local_time;

use super::{
    AnswerPageState, CurrentQuestion,
    data::{AnswerPlace, is_attached},
};
use crate::{
    files::{self, FileContent},
    page::{PageContext, evidence},
    task::Task,
    theme::{self, icon},
    widgets::{Button, text},
};

/// The file that is being attached.
#[derive(Debug, Default)]
pub(crate) struct AttachmentState {
    /// The current answer, which receives dropped files.
    pub(super) place: Option<AnswerPlace>,
    /// A file that is being chosen or read, and the answer that it belongs to.
    chosen_file: Option<(AnswerPlace, Task<FileContent, String>)>,
}

impl AttachmentState {
    /// Returns whether an answer is shown that a dropped file can be attached to.
    pub(crate) fn has_answer(&self) -> bool {
        self.place.is_some()
    }

    /// Returns whether a file is on its way. It is passed on in any frame, also after the page was
    /// left.
    pub(crate) fn is_reading(&self) -> bool {
        self.chosen_file.is_some()
    }
}

/// Draws the attachments, and the button that adds one.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let respondent = question.place.guest.or_else(|| cx.workspace()?.me);
    if let (Some(by), Some(answer)) = (respondent, &question.card.answer) {
        for (index, piece) in answer.evidence.iter().enumerate().filter(|(_, it)| is_attached(it)) {
            ui.horizontal_wrapped(|ui| {
                evidence::ui(ui, cx, by, piece);
                draw_remove_button(ui, cx, question, index, piece);
            });
        }
    }
    ui.horizontal(|ui| {
        let why_not = why_not(cx, question);
        let button = Button::secondary(tr!("answer-attach")).icon(icon::PAPERCLIP);
        let hint = tr!("answer-attach-hint");
        if button.hint(hint).why_not(why_not.as_deref()).ui(ui).clicked() {
            let chosen = files::open_with(ui.ctx(), tr!("answer-attach"), read_file);
            cx.page_state.attached.chosen_file = Some((question.place.clone(), chosen));
        }
        if cx.state.attaching > 0 {
            text::icon(ui, icon::LOADER);
            text::small(ui, tr!("answer-sealing"));
        }
    });
    ui.add_space(theme::XS);
}

/// Returns the reason why no file can be attached, if there is one.
fn why_not(
    cx: &PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) -> Option<String> {
    if let Some(reason) = question.read_only {
        return Some(reason.to_owned());
    }
    // The card has an answer as soon as it is sent, and the node saves that before it attaches a
    // file.
    if question.card.answer.is_none() {
        return Some(refusal::headline(&Refusal::NoAnswerToProve));
    }
    let is_choosing = cx.page_state.attached.chosen_file.is_some();
    (is_choosing || cx.state.attaching > 0).then(|| tr!("answer-attaching").to_owned())
}

fn draw_remove_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    index: usize,
    piece: &Evidence,
) {
    let name = tr!("answer-take-out", file = labels::describe_evidence(piece));
    if Button::icon_only(icon::TRASH_2, &name).why_not(question.read_only).ui(ui).clicked()
        && let Some(mut answer) = question.card.answer.clone()
        && index < answer.evidence.len()
    {
        answer.evidence.remove(index);
        cx.page_state.replace_input(question.place, Some(answer.clone()), question.now);
        let AnswerPlace { review, question, guest, .. } = question.place.clone();
        let today = local_time::local_day(cx.now);
        cx.apply(&RecordAnswers::correction(review, guest, question, answer, today));
    }
}

fn read_file(path: &std::path::Path) -> Result<FileContent, String> {
    files::read_within(path, MAX_FILE)
}

/// Attaches a dropped file to the current answer.
pub fn attach_dropped(ctx: &Context, cx: &mut PageContext<'_, AnswerPageState>, path: PathBuf) {
    let state = &mut cx.page_state.attached;
    if let (Some(place), None) = (&state.place, &state.chosen_file) {
        let reading = Task::spawn(ctx.clone(), move || Some(read_file(&path)));
        state.chosen_file = Some((place.clone(), reading));
    }
}

/// Returns the kind of evidence that a question asks for. Attached files count as evidence of that
/// kind.
fn expected_kind(
    cx: &PageContext<'_, AnswerPageState>,
    review: ReviewId,
    question: &NodeId,
) -> Option<String> {
    let workspace = cx.workspace()?;
    let framework = workspace.framework_of(workspace.reviews.get(&review)?)?;
    framework.node(question).map(AddEvidence::suggested_kind)
}

/// Passes a chosen file to the node once it is read. Called in every frame.
pub(crate) fn attach_chosen_file(cx: &mut PageContext<'_, AnswerPageState>) {
    let chosen = cx.page_state.attached.chosen_file.take_if(|(_, it)| !it.poll().is_running());
    if let Some((place, mut reading)) = chosen {
        match reading.take() {
            None => {}
            Some(Err(sentence)) => {
                cx.show_failure(Advice::new(sentence, tr!("answer-not-attached")));
            }
            Some(Ok(FileContent { name, bytes })) => {
                let AnswerPlace { workspace, review, question, guest } = place;
                let kind = expected_kind(cx, review, &question).unwrap_or_default();
                let bytes = bytes.into();
                cx.apply_in(
                    workspace,
                    &AttachFile { review, guest, question, name, bytes, kind, date: None },
                );
            }
        }
    }
}
