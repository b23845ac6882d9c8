//! The page of replies: each one's words beside the answers that were read from it.
//!
//! One button records those whose words have been in view, and those that have only codes and
//! levels. The page takes the place of Collect.

mod answer_row;
mod reply;
mod split_row;

use std::{collections::BTreeSet, sync::Arc};

use egui::Ui;
use muster_base::ids::{ActionId, ReviewId};
use muster_core::{
    navigation::screen::Screen,
    text::{advice::Advice, i18n::tr},
};
use muster_intake::{
    response::{ReceivedResponse, preview::PreviewedResponse, record::RecordReplies, waiting},
    status::{find_action, request::overdue_actions},
};
use muster_model::{
    content::action::ActionState,
    plan::SetActionState,
    rights::Permission,
    snapshot::{GuestHistory, Workspace},
};
use muster_system::decrypted_copies::DecryptedCopy;
use muster_system::local_time;

use super::PageState;
use crate::{
    bridge::requests::ReadGuestHistory,
    command::Effect,
    page::{
        PageContext,
        long_list::{LongList, RowNeed},
    },
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, layout, text},
};
use reply::ShownReply;

/// Number of replies up to which all are drawn, so that screen readers find each.
const MAX_WHOLE_PAGE: usize = 40;

/// The replies on the page. Nothing of them is stored until they are recorded.
#[derive(Debug, Default)]
pub struct RepliesState {
    responses: Vec<ReceivedResponse>,
    /// Files that contain no reply, each with the reason.
    problems: Vec<String>,
    history: Task<Arc<GuestHistory>>,
    /// The comparison of `responses` with this snapshot.
    preview: Option<(Arc<Workspace>, Arc<Comparison>)>,
    /// Number of times that replies were opened or recorded. It keys the scroll position, so that
    /// the page starts at its top.
    times_opened: usize,
    /// The actions that were overdue when replies were opened. Their owners were asked for an update.
    overdue: BTreeSet<ActionId>,
    /// The one that the user has ticked in this frame, or reopened.
    ticked: Option<(ActionId, ReviewId)>,
    attaches_originals: bool,
    recording: Task<()>,
    /// The replies that `recording` writes.
    recorded: Option<RecordReplies>,
    opening: Task<DecryptedCopy, String>,
    /// Folders with copies of attachments that other programs show.
    open_copies: Vec<DecryptedCopy>,
}

/// The replies as they compare with the recorded answers.
#[derive(Debug)]
struct Comparison {
    all: RecordReplies,
    /// Those that the button records.
    ready: RecordReplies,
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
    let today = local_time::local_day(cx.now);
    let shown = cx.shown().filter(|_| cx.why_not(Permission::ChangePlan).is_none());
    let overdue = shown.map_or_default(|it| overdue_actions(it.workspace, it.review, today));
    let state = &mut cx.page_state.replies;
    if state.responses.is_empty() {
        state.overdue.clear();
    }
    state.overdue.extend(overdue.iter().map(|it| it.id));
    responses.retain(|new| !state.responses.iter().any(|it| it.is_same_reply(new)));
    // While the page is open, it also keeps naming the earlier files that had no reply.
    state.problems.retain(|it| !state.responses.is_empty() && !problems.contains(it));
    state.problems.extend(problems);
    state.responses.append(&mut responses);
    state.preview = None;
    state.times_opened += 1;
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
            state.times_opened += 1;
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
fn current_preview(cx: &mut PageContext<'_, PageState>) -> Option<Arc<Comparison>> {
    let workspace: &Arc<Workspace> = &cx.synced_workspace()?.workspace;
    let state = &mut cx.page_state.replies;
    if let Some((compared, preview)) = &state.preview
        && (Arc::ptr_eq(compared, workspace) || state.recording.is_running())
    {
        return Some(Arc::clone(preview));
    }
    let history = state.history.value()?;
    let today = local_time::local_day(cx.now);
    let all = RecordReplies::new(workspace, history, &state.responses, today);
    let preview = Arc::new(Comparison { ready: all.ready(), all });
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
    let content = |ui: &mut Ui, cx: &mut PageContext<'_, PageState>| {
        let page = cx.state.screen.title();
        let state = &mut cx.page_state.replies;
        let replies = &preview.all.answers.responses;
        layout::column(ui, theme::WIDE, |ui| {
            let name = tr!("reply-back", page = page);
            if Button::link(page).icon(icon::ARROW_LEFT).name(&name).ui(ui).clicked() {
                state.close();
            }
            text::title(ui, &tr!("reply-title", n = replies.len()));
            feedback::warnings(ui, state.problems.iter().map(|it| Advice::new(it, "")));
            draw_replies(ui, replies, state, workspace);
        });
    };
    layout::keyed(ui, cx.page_state.replies.times_opened, |ui| {
        layout::with_footer(ui, cx, content, |ui, cx| draw_footer(ui, cx, &preview));
    });
    if let Some((id, review)) = cx.page_state.replies.ticked.take()
        && let Some(action) = find_action(workspace, review, id)
    {
        let today = local_time::local_day(cx.now);
        let state =
            if action.is_closed() { ActionState::Open } else { ActionState::Done(Some(today)) };
        cx.apply(&SetActionState { review, action: id, state });
    }
    if cx.page_state.replies.preview.is_none() {
        ui.ctx().request_repaint();
    }
}

fn draw_replies(
    ui: &mut Ui,
    replies: &[PreviewedResponse],
    state: &mut RepliesState,
    workspace: &Workspace,
) {
    let need = RowNeed::from(replies.len() <= MAX_WHOLE_PAGE);
    LongList::show(ui, "replies", replies.len(), |ui, list| {
        for (nth, previewed) in replies.iter().enumerate() {
            list.row(ui, need, |ui| {
                ui.add_space(theme::S);
                layout::keyed(ui, nth, |ui| ShownReply { previewed }.ui(ui, state, workspace));
            });
        }
    });
}

/// Draws the button that records the replies that are ready, and says what it leaves.
fn draw_footer(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, preview: &Comparison) {
    let (all, ready) = (&preview.all.answers.responses, &preview.ready);
    let n = ready.answers.count_changes();
    let label = if n == 0 { tr!("reply-done").to_owned() } else { tr!("reply-record", n = n) };
    let is_blocked = n == 0 && ready.left_over().len() == ready.answers.responses.len();
    let saving = cx.page_state.replies.recording.is_running().then_some(tr!("mapping-saving"));
    let why_not = cx.read_only().or(is_blocked.then_some(tr!("reply-not-recorded")));
    let unread = all.iter().filter(|it| it.response.is_unread()).count();
    let remark =
        match (unread, all.len() - ready.answers.responses.len(), ready.answers.count_waiting()) {
            (0, 0, 0) => String::new(),
            (0, 0, n) => tr!("reply-can-wait", n = n),
            (0, n, _) => tr!("reply-undecided", n = n),
            (n, ..) => tr!("reply-not-in-view", n = n),
        };
    layout::at_right(ui, |ui| {
        text::optional(ui, text::muted, saving.unwrap_or(&remark));
        let is_pressed = Button::primary(&label).ignores_enter().why_not(why_not).ui(ui).clicked();
        if is_pressed && saving.is_none() {
            let attaches_originals = cx.page_state.replies.attaches_originals;
            cx.page_state.replies.recording =
                cx.start(RecordReplies { attaches_originals, ..ready.clone() });
            cx.page_state.replies.recorded = Some(ready.clone());
        }
    });
}
