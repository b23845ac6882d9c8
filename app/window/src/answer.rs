//! Answer: the user answers their questions, by mouse or keyboard. A level is saved immediately,
//! text after a pause.

mod attached;
mod changes;
mod choose;
pub mod data;
mod editor;
mod ending;
mod head;
mod interview;
mod keys;
mod list;
mod page_state;

use std::{collections::BTreeSet, sync::Arc};

use egui::{Frame, Margin, Panel, Ui};
use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_core::{collect::delivery::describe_joining, text::i18n::tr};
use muster_model::review::{GuestSource, RecordAnswers, WriteNote};
use muster_scoring::answer::Answer;
use muster_sync::format::ticket::verification_words;
use muster_system::local_time;

use crate::{
    command::Effect,
    page::{PageContext, evidence, question_list, rights},
    theme::icon,
    widgets::layout,
};
use data::{
    AnswerCard, AnswerContext, AnswerFields, AnswerFilter, AnswerPage, AnswerPlace, PendingAnswers,
    SaveTrigger,
};

pub(crate) use attached::attach_chosen_file;
pub use attached::attach_dropped;
pub use ending::{has_unsent_input, is_ready_to_send, send};
pub use page_state::AnswerPageState;

/// Width of a question with its levels.
const WIDTH: f32 = 760.0;

/// Pause in typing after which the text is saved, in seconds.
const SAVE_DELAY: f64 = 2.0;

/// Cache key of the page model: everything that it depends on besides the workspace.
#[derive(Debug, PartialEq)]
struct AnswerPageKey {
    review: ReviewId,
    guest: Option<MemberId>,
    filter: Option<AnswerFilter>,
    flagged: BTreeSet<AnswerPlace>,
    pending: PendingAnswers,
    /// The current question, if the filter hides it.
    hidden_question: Option<NodeId>,
}

/// A text field of the editor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum EditorField {
    /// The comment.
    Note,
    Evidence,
    /// The reason why the question doesn't apply.
    Reason,
    /// The answer to an open question.
    Text,
    /// The day of the test.
    Day,
}

/// Draws Answer.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>) {
    let node_state = cx.node_state;
    let now = ui.input(|it| it.time);
    cx.page_state.confirm_saved(node_state, cx.state.saving, now);
    let pending = cx.page_state.pending.clone();
    let (Some(workspace), Some(review)) =
        (cx.state.workspace(node_state), cx.state.review(node_state))
    else {
        return draw_without_review(ui, cx);
    };
    let Some(framework) = workspace.framework_of(review) else {
        let sentence = tr!("agree-on-their-way");
        return draw_empty_page(ui, cx, sentence);
    };
    let guests = workspace.recordable_guests();
    let guest = cx.page_state.guest.filter(|it| guests.iter().any(|guest| guest.id == *it));
    cx.page_state.guest = guest;
    let context = AnswerContext { workspace, review, framework, guest, pending: &pending };
    if cx.page_state.shown_review.replace(review.id) != Some(review.id) {
        cx.page_state.is_at_end = ending::comes_first(&context);
    }
    let is_at_end = cx.page_state.is_at_end && cx.state.question.is_none();
    if guest.is_some() && !is_at_end && cx.state.question.is_none() && cx.state.saving > 0 {
        // The questions that the guest was just given decide where the interview begins.
        return head::ui(ui, cx, None);
    }
    let starts_folded = cached_page(cx, &context, None)
        .is_some_and(|it| changes::shown(cx.page_state, &it).is_some());
    let current = if starts_folded && cx.state.question.is_none() {
        None
    } else {
        current_question(&context, cx.state.question.as_ref(), cx.page_state)
    };
    let current = current.filter(|_| !is_at_end);
    let Some(page) = cached_page(cx, &context, current.as_ref()) else { return };
    let page = page.as_ref();
    let card = current.as_ref().and_then(|it| AnswerCard::new(&context, it));
    if cx.state.question != current {
        cx.push_effect(Effect::ShowQuestion(current.clone()));
    }
    let read_only = cx.read_only().or(page.why_not.as_deref());
    let place = card.as_ref().map(|it| context.place(&it.id));
    let question = card.as_ref().zip(place.as_ref());
    let question =
        question.map(|(card, place)| CurrentQuestion { page, card, place, read_only, now });
    update_state(ui.ctx(), cx, &context, question.as_ref());
    handle_keys(ui.ctx(), cx, question.as_ref());
    draw_page(ui, cx, page, question.as_ref());
    save_due_input(ui.ctx(), cx, now);
    if cx.page_state.is_send_requested {
        ending::finish(cx, now);
    }
}

fn handle_keys(
    ctx: &egui::Context,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: Option<&CurrentQuestion<'_>>,
) {
    let has_focus_on_row = std::mem::take(&mut cx.page_state.has_focus_on_row);
    let Some(question) = question.filter(|_| !has_focus_on_row) else { return };
    if cx.page_state.guest.is_some() {
        return interview::handle_input(ctx, cx, question);
    }
    keys::focus_answer_field(ctx, question, cx);
    if let Some(action) = keys::pressed_action(ctx, cx.state, &question.card.kind) {
        keys::perform_action(action, question, cx);
    }
}

/// Prepares the page state for this frame, in which `question` may have replaced another one.
fn update_state(
    ctx: &egui::Context,
    cx: &mut PageContext<'_, AnswerPageState>,
    context: &AnswerContext<'_>,
    question: Option<&CurrentQuestion<'_>>,
) {
    let place = question.map(|it| it.place);
    cx.page_state.attached.place = place.cloned();
    evidence::poll_file_tasks(ctx, cx);
    // Input for a question that is no longer shown is saved immediately.
    save_typed(cx, ctx.input(|it| it.time), |it, _| Some(it) != place);
    let today = local_time::local_day(cx.now);
    let state = &mut *cx.page_state;
    let can_edit = question.is_some_and(|it| it.read_only.is_none()) || ctx.text_edit_focused();
    state.forget_saved_input(place.filter(|_| can_edit));
    state.unsaveable = state.find_unsaveable(context, today);
    if let Some(card) = question.map(|it| it.card) {
        if card.answer.is_none() {
            state.opened_unanswered = Some(card.id.clone());
        }
        state.opened_unanswered.take_if(|it| *it != card.id);
    }
    state.forget_day_request(question.map(|it| it.card));
}

/// Saves input whose [`SaveTrigger`] has occurred. If other input waits for a pause in typing,
/// schedules a repaint.
fn save_due_input(ctx: &egui::Context, cx: &mut PageContext<'_, AnswerPageState>, now: f64) {
    save_typed(cx, now, |_, it| match it.save_trigger {
        SaveTrigger::NextFrame => true,
        SaveTrigger::PauseSince(typed_at) => now - typed_at >= SAVE_DELAY,
        SaveTrigger::FurtherInput => false,
    });
    let waits_for_pause = |it: &AnswerFields| match it.save_trigger {
        SaveTrigger::PauseSince(typed_at) => it.dirty && now - typed_at < SAVE_DELAY,
        SaveTrigger::NextFrame | SaveTrigger::FurtherInput => false,
    };
    if cx.page_state.typed.values().any(waits_for_pause) {
        ctx.request_repaint_after(std::time::Duration::from_secs_f64(SAVE_DELAY));
    }
}

/// Returns the page model. It is computed again only if one of its inputs changed.
fn cached_page(
    cx: &mut PageContext<'_, AnswerPageState>,
    context: &AnswerContext<'_>,
    current: Option<&NodeId>,
) -> Option<Arc<AnswerPage>> {
    let synced = cx.state.synced_workspace(cx.node_state)?;
    let state = &mut *cx.page_state;
    let filter = state.filter;
    let flagged = &state.flagged;
    let key = |hidden_question: Option<&NodeId>| AnswerPageKey {
        review: context.review.id,
        guest: context.guest,
        filter,
        flagged: flagged.clone(),
        pending: context.pending.clone(),
        hidden_question: hidden_question.cloned(),
    };
    // The plain model is computed first. If its filter hides the current question, a second model
    // includes it.
    let page = state
        .page
        .get_or_compute(synced, key(None), || AnswerPage::new(context, filter, flagged, None));
    let is_listed = current.is_none_or(|it| page.questions().contains(&it));
    if is_listed {
        return Some(page);
    }
    Some(state.page_with_current.get_or_compute(synced, key(current), || {
        AnswerPage::new(context, filter, flagged, current)
    }))
}

/// The current question with its page model, for the functions that change its answer.
#[derive(Debug, Clone, Copy)]
struct CurrentQuestion<'a> {
    page: &'a AnswerPage,
    card: &'a AnswerCard,
    place: &'a AnswerPlace,
    /// Reason why nothing can be changed, if so.
    read_only: Option<&'a str>,
    /// Time of the frame, in seconds since the window was opened.
    now: f64,
}

impl CurrentQuestion<'_> {
    /// Returns `key` if single keys are shortcuts on this question; else an empty text.
    fn shortcut(&self, key: &'static str) -> &'static str {
        if self.card.kind.takes_typed_answer() || self.place.guest.is_some() { "" } else { key }
    }
}

/// Saves typed input, because another page is shown or the window closes.
pub fn save_and_leave(cx: &mut PageContext<'_, AnswerPageState>) {
    let state = &mut *cx.page_state;
    state.is_at_end = false;
    state.last_shown = None;
    state.is_send_requested &= state.shown_review.is_none();
    // An interview ends with the page, so that nobody gives their own answers under another name.
    if state.shown_review.take().is_some() && state.guest.take().is_some() {
        cx.effects.push(Effect::ShowQuestion(None));
    }
    if !state.typed.is_empty() {
        // The time only delays `confirm_saved` until a later frame, and that runs only while Answer
        // is shown.
        let now = 0.0;
        save_typed(cx, now, |_, it| it.save_trigger != SaveTrigger::FurtherInput);
        cx.page_state.forget_saved_input(None);
    }
}

fn draw_without_review(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>) {
    if let Some(note) = cx.synced_workspace().and_then(|it| describe_joining(it)) {
        return ending::draw_joining(ui, cx, &note);
    }
    if let Some(waiting) = cx.workspace().filter(|it| it.me.is_none() && it.device_exit.is_none()) {
        let words = verification_words(waiting.id, &waiting.device);
        draw_empty_page(ui, cx, &tr!("collect-not-admitted", words = words));
    } else if cx.state.saving == 0 {
        head::ui(ui, cx, None);
        rights::draw_no_review(ui, cx, icon::LIST_CHECKS, tr!("answer-no-review"));
    }
}

fn draw_empty_page(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, sentence: &str) {
    head::ui(ui, cx, None);
    layout::empty(ui, icon::LIST_CHECKS, sentence, None);
}

/// Returns the requested question; else one with unsaved input, the first unanswered one, or the
/// first one.
fn current_question(
    context: &AnswerContext<'_>,
    requested: Option<&NodeId>,
    state: &AnswerPageState,
) -> Option<NodeId> {
    let is_question = |it: &&NodeId| {
        context.framework.node(it).is_some_and(muster_scoring::framework::Node::is_question)
    };
    if let Some(requested) = requested.filter(is_question) {
        return Some(requested.clone());
    }
    let mut typed = state.typed.iter().filter(|(it, fields)| context.contains(it) && fields.dirty);
    if let Some((place, _)) = typed.next() {
        return Some(place.question.clone());
    }
    let page = AnswerPage::new(context, state.filter, &state.flagged, None);
    let unanswered = page.questions().into_iter().find(|it| context.answer(it).is_none());
    let unanswered = unanswered.filter(|_| page.progress.unanswered() > 0);
    let first = unanswered.or_else(|| page.questions().first().copied());
    first.cloned().or_else(|| context.framework.questions().first().map(|it| it.id.clone()))
}

/// Draws the header, and below it the question or the ending.
fn draw_page(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    page: &AnswerPage,
    question: Option<&CurrentQuestion<'_>>,
) {
    if let Some(changes) = changes::shown(cx.page_state, page)
        && question.map_or(!cx.page_state.is_at_end, |it| {
            changes.rows.iter().any(|row| row.id == it.card.id)
        })
    {
        if !cx.state.has_sidebar(cx.node_state) {
            head::ui(ui, cx, None);
        }
        return changes::ui(ui, cx, changes, question);
    }
    head::ui(ui, cx, Some(page));
    let Some(question) = question else {
        return ending::ui(ui, cx, page);
    };
    let shows_list = cx.page_state.shows_list;
    if shows_list {
        let has_room = list::has_room(ui);
        let width = if has_room { question_list::width(ui) } else { ui.available_width() };
        Panel::left("answer list")
            .exact_size(width)
            .resizable(false)
            .frame(Frame::new().inner_margin(Margin { left: 16, right: 8, top: 12, bottom: 8 }))
            .show(ui, |ui| {
                let is_chosen = list::ui(ui, cx, page, &question.card.id);
                cx.page_state.shows_list = has_room || !is_chosen;
            });
        if !has_room {
            return;
        }
    }
    if question.place.guest.is_some() {
        return interview::ui(ui, cx, question);
    }
    let indent = if shows_list { 0.0 } else { layout::centring_indent(ui, WIDTH) };
    let draw_question = |ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>| {
        layout::keyed(ui, &question.card.id, |ui| {
            layout::indented_column(ui, WIDTH, indent, |ui| {
                editor::ui(ui, cx, question);
            });
        });
    };
    layout::with_footer(ui, cx, draw_question, |ui, cx| {
        ui.set_max_width(ui.available_width().min(indent + WIDTH));
        ui.add_space(indent);
        editor::draw_footer(ui, cx, question);
    });
}

/// Saves `answer` in place of the respondent's current one.
fn save_answer(
    cx: &mut PageContext<'_, AnswerPageState>,
    place: &AnswerPlace,
    answer: Option<Answer>,
    now: f64,
) {
    cx.page_state.replace_input(place, answer.clone(), now);
    record_answer(cx, place.clone(), answer);
}

/// Sends the answer to the node. The user may have gone to another workspace since typing it.
fn record_answer(
    cx: &mut PageContext<'_, AnswerPageState>,
    place: AnswerPlace,
    answer: Option<Answer>,
) {
    let AnswerPlace { workspace, review, question, guest } = place;
    let source = guest.map(|it| GuestSource::suggested(it, local_time::local_day(cx.now)));
    cx.apply_in(workspace, &RecordAnswers { review, source, answers: vec![(question, answer)] });
}

/// Saves the typed note of a question that has no answer.
fn save_note(cx: &mut PageContext<'_, AnswerPageState>, place: &AnswerPlace, now: f64) {
    let Some(text) = cx.page_state.take_changed_note(cx.node_state, place) else { return };
    let AnswerPlace { workspace, review, question, guest } = place.clone();
    cx.page_state.sent_at = now;
    cx.apply_in(workspace, &WriteNote { review, guest, question, text });
}

/// Saves typed input for which `is_due` returns true, if it is valid. Waits while a file is being
/// attached, because that changes the same answer.
fn save_typed(
    cx: &mut PageContext<'_, AnswerPageState>,
    now: f64,
    is_due: impl Fn(&AnswerPlace, &AnswerFields) -> bool,
) {
    if cx.state.attaching > 0 || cx.read_only().is_some() {
        return;
    }
    let places: Vec<AnswerPlace> = cx
        .page_state
        .typed
        .iter()
        .filter(|(place, it)| it.dirty && is_due(place, it))
        .map(|(place, _)| place.clone())
        .collect();
    let today = local_time::local_day(cx.now);
    for place in places {
        save_note(cx, &place, now);
        let state = &mut *cx.page_state;
        let Some((place, answer)) = state.take_changed_answer(cx.node_state, &place, today) else {
            continue;
        };
        state.note_saved(&place, answer.as_ref());
        state.pending.insert(place.clone(), answer.clone());
        state.sent_at = now;
        record_answer(cx, place, answer);
    }
}
