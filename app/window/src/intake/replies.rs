//! The page of replies: the senders, and one reply's text beside the answers that were read from
//! it.
//!
//! One button records all of them, except those that leave last time's answers open: the user reads
//! each of these, and says what it means. The page takes the place of Collect.

mod answer_row;
mod reply;
mod rest;
mod split_row;

use std::sync::Arc;

use egui::{RichText, Ui};
use muster_core::{
    navigation::screen::Screen,
    text::{advice::Advice, i18n::tr},
};
use muster_intake::response::{ReceivedResponse, describe, record::RecordReplies, waiting};
use muster_model::{
    rights::Permission,
    snapshot::{GuestHistory, Workspace},
};
use muster_system::decrypted_copies::DecryptedCopy;
use muster_system::local_time;

use super::PageState;
use crate::{
    bridge::requests::ReadGuestHistory,
    command::Effect,
    page::PageContext,
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, ToggleState, feedback, layout,
        people::{self, PersonBadge},
        table, text,
    },
};
use reply::ShownReply;
use rest::{RestChoice, RestQuestion};

/// Width of the list of senders.
const SENDERS: f32 = 230.0;
/// Width of the page below which the senders stand above the reply.
const NARROW_PAGE: f32 = 880.0;

/// The replies on the page. Nothing of them is stored until they are recorded.
#[derive(Debug, Default)]
pub struct RepliesState {
    responses: Vec<ReceivedResponse>,
    /// Files that contain no reply, each with the reason.
    problems: Vec<String>,
    history: Task<Arc<GuestHistory>>,
    /// The comparison of `responses` with this snapshot.
    preview: Option<(Arc<Workspace>, Arc<RecordReplies>)>,
    /// Position in `preview`, which orders the replies by their dates.
    selected: usize,
    /// The reply that was opened last, until the preview says where it is.
    opened: Option<ReceivedResponse>,
    /// Number of times that replies were opened or recorded. It keys the scroll position, so that
    /// the page starts at its top.
    times_opened: usize,
    shows_all_questions: bool,
    shows_whole_text: bool,
    attaches_originals: bool,
    recording: Task<()>,
    /// The replies that `recording` writes.
    recorded: Option<RecordReplies>,
    opening: Task<DecryptedCopy, String>,
    /// Folders with copies of attachments that other programs show.
    open_copies: Vec<DecryptedCopy>,
}

impl RepliesState {
    /// Returns whether replies take the place of `screen`.
    pub(crate) fn covers(&self, screen: Screen) -> bool {
        screen == Screen::Collect && !self.responses.is_empty()
    }

    /// Returns the number of replies that aren't recorded, and that closing the window would drop.
    pub(crate) fn count_unrecorded(&self) -> usize {
        if self.recording.is_running() { 0 } else { self.responses.len() }
    }

    /// Folds what the previous reply had unfolded, which could push the buttons out of sight.
    fn start_at_top(&mut self) {
        self.shows_all_questions = false;
        self.shows_whole_text = false;
        self.times_opened += 1;
    }

    /// Closes the page without recording anything.
    pub(crate) fn close(&mut self) {
        self.responses.clear();
    }

    /// Puts `edited` in the place of `response`, or else takes it off the page.
    fn replace(&mut self, response: &ReceivedResponse, edited: Option<ReceivedResponse>) {
        if let Some(index) = self.responses.iter().position(|it| it == response)
            && !self.recording.is_running()
        {
            self.responses.splice(index..=index, edited);
            self.preview = None;
        }
    }
}

/// Adds replies to the page, and shows it.
pub fn show(
    cx: &mut PageContext<'_, PageState>,
    mut responses: Vec<ReceivedResponse>,
    problems: Vec<String>,
) {
    let Some(workspace) = cx.state.workspace else { return };
    cx.page_state.replies.history = cx.call(ReadGuestHistory { workspace });
    let state = &mut cx.page_state.replies;
    responses.retain(|new| !state.responses.iter().any(|it| it.is_same_reply(new)));
    // While the page is open, it also keeps naming the earlier files that had no reply.
    state.problems.retain(|it| !state.responses.is_empty() && !problems.contains(it));
    state.problems.extend(problems);
    state.opened = responses.first().cloned();
    state.responses.append(&mut responses);
    state.preview = None;
    state.start_at_top();
    cx.push_effect(Effect::Go(Screen::Collect));
}

/// Opens a copied attachment, and takes the replies off the page once they are recorded.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    match cx.page_state.replies.opening.take() {
        None => {}
        Some(Ok(copy)) => {
            cx.push_effect(Effect::OpenFile(copy.path().to_owned()));
            cx.page_state.replies.open_copies.push(copy);
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, "")),
    }
    let state = &mut cx.page_state.replies;
    match state.recording.take() {
        None => {}
        Some(Err(failure)) => cx.show_failure(failure),
        Some(Ok(())) => {
            let Some(recorded) = state.recorded.take() else { return };
            state.responses.retain(|it| !recorded.contains(it));
            state.responses.extend(recorded.left_over());
            state.preview = None;
            state.start_at_top();
            for response in recorded.answers.responses.iter().map(|it| &it.response) {
                cx.route(Route::NoteStates(response.review, response.state_changes()));
            }
        }
    }
}

/// Draws a link to the unclear lines that wait.
pub(crate) fn draw_waiting(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let (Some(shown), None) = (cx.shown(), cx.why_not(Permission::ImportReplies)) else { return };
    let replies = waiting::about_questions(shown.workspace, shown.review);
    let n: usize = replies.iter().map(|it| it.answers.len()).sum();
    if n > 0 && Button::link(&tr!("reply-check", n = n)).icon(icon::MAIL).ui(ui).clicked() {
        cx.route(Route::PreviewReplies(replies, Vec::new()));
    }
}

/// Compares the replies with the current snapshot. While they are being recorded, the comparison
/// stays as it was.
fn current_preview(cx: &mut PageContext<'_, PageState>) -> Option<Arc<RecordReplies>> {
    let workspace: &Arc<Workspace> = &cx.synced_workspace()?.workspace;
    let state = &mut cx.page_state.replies;
    if let Some((compared, preview)) = &state.preview
        && (Arc::ptr_eq(compared, workspace) || state.recording.is_running())
    {
        return Some(Arc::clone(preview));
    }
    let history = state.history.value()?;
    let today = local_time::local_day(cx.now);
    let preview = Arc::new(RecordReplies::new(workspace, history, &state.responses, today));
    if let Some(opened) = state.opened.take() {
        let mut shown = preview.answers.responses.iter();
        state.selected = shown.position(|it| it.response.is_same_reply(&opened)).unwrap_or(0);
    }
    state.preview = Some((Arc::clone(workspace), Arc::clone(&preview)));
    Some(preview)
}

/// Draws the page.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    if let Some(failure) = cx.page_state.replies.history.poll().error().cloned() {
        cx.page_state.replies.close();
        return cx.show_failure(failure);
    }
    let (Some(workspace), Some(preview)) = (cx.workspace(), current_preview(cx)) else { return };
    let replies: Vec<_> =
        preview.answers.responses.iter().map(|previewed| ShownReply { previewed }).collect();
    let content = |ui: &mut Ui, cx: &mut PageContext<'_, PageState>| {
        let page = cx.state.screen.title();
        let why_not = cx.read_only();
        let state = &mut cx.page_state.replies;
        let mut choice = None;
        layout::column(ui, theme::WIDE, |ui| {
            let name = tr!("reply-back", page = page);
            if Button::link(page).icon(icon::ARROW_LEFT).name(&name).ui(ui).clicked() {
                state.close();
            }
            text::title(ui, &tr!("reply-title", n = replies.len()));
            feedback::warnings(ui, state.problems.iter().map(|it| Advice::new(it, "")));
            ui.add_space(theme::XS);
            draw_replies(ui, state, workspace, &replies, |ui, response| {
                let question = RestQuestion { workspace, preview: &preview, response, why_not };
                choice = question.ui(ui).map(|it| (it, preview.of_sender(response)));
            });
        });
        if let Some((choice, replies)) = choice {
            record_sender(cx, workspace, replies, choice);
        }
    };
    layout::keyed(ui, cx.page_state.replies.times_opened, |ui| {
        layout::with_footer(ui, cx, content, |ui, cx| draw_footer(ui, cx, &preview));
    });
    if cx.page_state.replies.preview.is_none() {
        ui.ctx().request_repaint();
    }
}

/// Records the `replies` of one person, as the user has read them.
fn record_sender(
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    replies: RecordReplies,
    choice: RestChoice,
) {
    let Some(history) = cx.page_state.replies.history.value() else { return };
    let replies = match choice {
        RestChoice::WaitForMore => replies,
        RestChoice::NothingElseChanged => {
            replies.with_rest(workspace, history, local_time::local_day(cx.now))
        }
    };
    record(cx, replies);
}

fn record(cx: &mut PageContext<'_, PageState>, replies: RecordReplies) {
    if !cx.page_state.replies.recording.is_running() {
        let attaches_originals = cx.page_state.replies.attaches_originals;
        cx.page_state.replies.recording =
            cx.start(RecordReplies { attaches_originals, ..replies.clone() });
        cx.page_state.replies.recorded = Some(replies);
    }
}

/// Draws the list of senders, and the selected reply with `draw_below` under it.
fn draw_replies(
    ui: &mut Ui,
    state: &mut RepliesState,
    workspace: &Workspace,
    replies: &[ShownReply<'_>],
    mut draw_below: impl FnMut(&mut Ui, &ReceivedResponse),
) {
    state.selected = state.selected.min(replies.len().saturating_sub(1));
    let width = ui.available_width();
    let is_wide = width >= NARROW_PAGE;
    let height = ui.clip_rect().height() * if is_wide { 0.8 } else { 0.25 };
    let mut draw_column = |ui: &mut Ui, column: usize| {
        if column == 0 {
            egui::ScrollArea::vertical().max_height(height).min_scrolled_height(height).show(
                ui,
                |ui| {
                    for (index, reply) in replies.iter().enumerate() {
                        let is_selected = index == state.selected;
                        if ui
                            .push_id(index, |ui| {
                                draw_sender(ui, workspace, *reply, is_selected.into())
                            })
                            .inner
                        {
                            state.selected = index;
                        }
                    }
                },
            );
        } else if let Some(reply) = replies.get(state.selected) {
            layout::keyed(ui, state.selected, |ui| {
                reply.ui(ui, state, workspace);
                draw_below(ui, reply.response());
            });
        }
    };
    if is_wide {
        table::cells(ui, &[SENDERS, width - SENDERS], draw_column);
    } else {
        (0..2).for_each(|it| draw_column(ui, it));
    }
}

/// Draws the entry of a reply in the list. Returns whether it was pressed.
fn draw_sender(
    ui: &mut Ui,
    workspace: &Workspace,
    reply: ShownReply<'_>,
    selected: ToggleState,
) -> bool {
    let name = &describe::sender_name(workspace, reply.response());
    let member = reply.response().respondent.and_then(|it| workspace.members.get(&it));
    let entry = layout::row_button(ui, &tr!("reply-from", name = name), selected, |ui| {
        ui.set_min_height(44.0);
        people::avatar(
            ui,
            PersonBadge { name, seniority: member.map_or(0, |it| it.seniority) },
            28.0,
        );
        layout::stack(ui, 0.0, |ui| {
            ui.add_space(theme::XS);
            text::strong_line(ui, name);
            ui.horizontal_wrapped(|ui| {
                text::small(ui, &reply.summary());
                if let Some(open) = reply.open_matter() {
                    ui.label(RichText::new(open).small().color(theme::colors(ui).warn.ink));
                }
            });
        });
    });
    entry.clicked()
}

/// Draws the button that records the replies that need no decision.
fn draw_footer(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, preview: &RecordReplies) {
    let shown = preview.answers.responses.get(cx.page_state.replies.selected);
    let mut decided = preview.without_undecided();
    if let Some(shown) = shown {
        decided = decided.without_unread_words(&shown.response);
    }
    let n = decided.answers.count_changes();
    let waiting = preview.answers.count_waiting();
    let label = if n == 0 { tr!("reply-done").to_owned() } else { tr!("reply-record", n = n) };
    let is_blocked = n == 0 && decided.left_over().len() == decided.answers.responses.len();
    let why_not = cx.read_only().or(is_blocked.then_some(tr!("reply-not-recorded")));
    // Beside a reply that it doesn't record, the button would look like a third choice.
    let records_shown = shown.is_some_and(|it| preview.count_rest(&it.response) == 0);
    layout::at_right(ui, |ui| {
        if waiting > 0 && records_shown {
            text::muted(ui, &tr!("reply-can-wait", n = waiting));
        }
        if records_shown
            && Button::primary(&label).ignores_enter().why_not(why_not).ui(ui).clicked()
        {
            record(cx, decided);
        }
    });
}
