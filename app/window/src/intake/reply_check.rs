//! The preview of replies, shown in place of Collect: the user settles their rows and records the ticked ones.
//!
//! A reply is kept until its rows are settled. It is stored with the other unsaved input, and Collect lists it.

mod reply;
pub(crate) mod row;

use std::{path::PathBuf, sync::Arc};

use egui::Ui;
use muster_guests::intake::{
    ReceivedResponse,
    preview::{IntakePreview, PreviewedResponse},
};
use muster_model::{
    ids::{MemberId, ReviewId},
    time::Timestamp,
    workspace::{GuestHistory, ReviewState, Workspace},
};
use muster_sync::node::command::Committed;
use muster_system::local_time;
use muster_view::text::{advice::Advice, i18n::tr, labels, screen::Screen};
use tempfile::TempDir;

use super::Drafts;
use crate::{
    bridge::requests::ReadGuestHistory,
    command::Effect,
    page::PageContext,
    route::Route,
    state::toasts::ToastKind,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, field, layout, text},
};

/// The replies of all workspaces that aren't settled yet, and the preview of those that are shown.
#[derive(Debug, Default)]
pub struct ReplyDraft {
    /// In the order of sending, as in the preview.
    replies: Vec<KeptReply>,
    /// Replies about actions, which `status_check` shows.
    pub(super) status: Vec<Arc<ReceivedResponse>>,
    /// Files that contain no reply, each with the reason.
    problems: Vec<String>,
    history: Task<Arc<GuestHistory>>,
    /// The preview, with the snapshot for which it was computed.
    preview: Option<(Arc<Workspace>, Arc<IntakePreview>)>,
    /// Number of times that replies were opened. It keys the scroll position, so that each preview starts at the top.
    times_opened: usize,
    attaches_originals: bool,
    recording: Option<RunningImport>,
    opening: Task<(TempDir, PathBuf), String>,
    /// Folders with copies of attachments that other programs show.
    open_copies: Vec<TempDir>,
}

#[derive(Debug)]
struct KeptReply {
    response: Arc<ReceivedResponse>,
    is_shown: bool,
    /// Whether all rows are shown, including the blank ones.
    is_expanded: bool,
    shows_text: bool,
}

/// An import that is being written.
#[derive(Debug)]
struct RunningImport {
    task: Task<Committed>,
    preview: Arc<IntakePreview>,
    /// Effects that attach the originals afterwards.
    attachments: Vec<Effect>,
}

impl ReplyDraft {
    /// Returns the replies to the reviews of `workspace`.
    pub(crate) fn unsaved(&self, workspace: &Workspace) -> Vec<Arc<ReceivedResponse>> {
        let responses = self.replies.iter().map(|it| &it.response).chain(&self.status);
        responses.filter(|it| workspace.reviews.contains_key(&it.review)).cloned().collect()
    }

    /// Returns the replies that can still be recorded in `workspace`.
    pub(crate) fn waiting(&self, workspace: &Workspace) -> Vec<Arc<ReceivedResponse>> {
        let mut replies = self.unsaved(workspace);
        replies.retain(|reply| {
            let sender = reply.respondent.and_then(|it| workspace.members.get(&it));
            sender.is_none_or(|it| it.removed.is_none())
                && workspace
                    .reviews
                    .get(&reply.review)
                    .is_some_and(|it| reply.is_status() || it.state != ReviewState::Closed)
        });
        replies
    }

    /// Returns the known senders of the kept replies.
    pub(crate) fn senders(&self) -> Vec<(ReviewId, MemberId)> {
        let replies = self.replies.iter().map(|it| &it.response).filter(|it| it.has_answers());
        replies.filter_map(|it| Some((it.review, it.respondent?))).collect()
    }

    /// Forgets the replies that an erasure covers.
    pub(crate) fn drop_erased(&mut self, workspace: &Workspace) {
        self.status.retain(|it| !it.is_erased(workspace));
        let count = self.replies.len();
        self.replies.retain(|it| !it.response.is_erased(workspace));
        if self.replies.len() < count {
            self.preview = None;
        }
    }

    /// Adds replies that were kept in an earlier session.
    pub(crate) fn restore(&mut self, mut responses: Vec<Arc<ReceivedResponse>>) {
        self.keep_status(responses.extract_if(.., |it| it.is_status()).map(Arc::unwrap_or_clone));
        responses.retain(|it| !self.replies.iter().any(|kept| kept.response.is_same_reply(it)));
        self.add(responses.into_iter().map(KeptReply::new));
    }

    /// Applies the changes of the command line, which found the replies `before` and left those in `after`.
    pub(crate) fn follow(
        &mut self,
        before: &[Arc<ReceivedResponse>],
        after: &[Arc<ReceivedResponse>],
    ) {
        self.replies.retain(|it| !before.contains(&it.response) || after.contains(&it.response));
        self.status.retain(|it| !before.contains(it) || after.contains(it));
        self.restore(after.iter().filter(|it| !before.contains(it)).cloned().collect());
    }

    /// Adds replies about actions. One that is kept already stays as the user has edited it.
    pub(super) fn keep_status(&mut self, responses: impl IntoIterator<Item = ReceivedResponse>) {
        for response in responses {
            if !self.status.iter().any(|it| it.is_same_reply(&response)) {
                self.status.push(Arc::new(response));
            }
        }
    }

    fn add(&mut self, replies: impl Iterator<Item = KeptReply>) {
        self.replies.extend(replies);
        self.replies.sort_by(|a, b| {
            (a.response.at, &a.response.source).cmp(&(b.response.at, &b.response.source))
        });
        self.preview = None;
    }

    /// Closes the preview. Its replies are kept, unless they have nothing to record or to read.
    pub(crate) fn leave(&mut self) {
        if let Some((_, preview)) = self.preview.take() {
            let is_settled = |it: &&PreviewedResponse| {
                !it.rows.is_empty() && it.changes.is_empty() && it.count_open() == 0
            };
            for settled in preview.responses.iter().filter(is_settled) {
                self.replies.retain(|it| *it.response != settled.response);
            }
        }
        self.problems.clear();
        for reply in &mut self.replies {
            reply.is_shown = false;
        }
    }

    /// Keeps only the open rows of the replies in `preview`, which is recorded.
    fn settle(&mut self, preview: &IntakePreview) {
        self.replies
            .retain(|it| !preview.responses.iter().any(|done| done.response == *it.response));
        let open = preview.responses.iter().filter_map(PreviewedResponse::remainder);
        self.add(open.map(|it| KeptReply::new(Arc::new(it))));
        self.leave();
    }

    fn preview(
        &mut self,
        workspace: &Arc<Workspace>,
        now: Timestamp,
    ) -> Option<Arc<IntakePreview>> {
        if let Some((_, preview)) = self.preview.as_ref().filter(|it| Arc::ptr_eq(&it.0, workspace))
        {
            return Some(Arc::clone(preview));
        }
        let history = self.history.value()?;
        let shown = self.replies.iter().filter(|it| it.is_shown).map(|it| (*it.response).clone());
        let preview = IntakePreview::with_history(
            workspace,
            history,
            shown.collect(),
            local_time::local_day(now),
        );
        Some(Arc::clone(&self.preview.insert((Arc::clone(workspace), Arc::new(preview))).1))
    }
}

impl KeptReply {
    fn new(response: Arc<ReceivedResponse>) -> Self {
        Self { response, is_shown: false, is_expanded: false, shows_text: false }
    }
}

/// Shows the preview of replies that were read. A reply that is kept already keeps the user's decisions.
pub fn show(
    cx: &mut PageContext<'_, Drafts>,
    mut responses: Vec<ReceivedResponse>,
    problems: Vec<String>,
) {
    if !is_shown(cx) {
        cx.drafts.replies.leave();
    }
    let draft = &mut cx.drafts.replies;
    for response in &mut responses {
        let Some(index) = draft.replies.iter().position(|it| it.response.is_same_reply(response))
        else {
            continue;
        };
        response.resume(&draft.replies.remove(index).response);
    }
    draft.add(
        responses
            .into_iter()
            .map(|it| KeptReply { is_shown: true, ..KeptReply::new(Arc::new(it)) }),
    );
    draft.problems = problems;
    request_history(cx);
    cx.push_effect(Effect::Go(Screen::Collect));
}

fn request_history(cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.state.workspace else { return };
    cx.drafts.replies.history = cx.call(ReadGuestHistory { workspace });
    cx.drafts.replies.times_opened += 1;
    cx.drafts.replies.preview = None;
}

/// Returns whether replies of the current workspace are previewed.
pub fn is_shown(cx: &PageContext<'_, Drafts>) -> bool {
    let is_here = |it: &KeptReply| {
        cx.workspace().is_some_and(|all| all.reviews.contains_key(&it.response.review))
    };
    cx.drafts.replies.replies.iter().any(|it| it.is_shown && is_here(it))
}

/// Finishes an import once its answers are written, and opens a copied attachment.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, Drafts>) {
    let draft = &mut cx.drafts.replies;
    match draft.opening.take() {
        None => {}
        Some(Ok((folder, path))) => {
            draft.open_copies.push(folder);
            cx.effects.push(Effect::OpenFile(path));
        }
        Some(Err(sentence)) => {
            cx.effects.push(Effect::ShowMessage(ToastKind::Error, sentence, String::new()));
        }
    }
    let Some(mut import) = draft.recording.take() else { return };
    match import.task.take() {
        None => draft.recording = Some(import),
        Some(Ok(_)) => {
            draft.settle(&import.preview);
            cx.effects.extend(import.attachments);
        }
        Some(Err(failure)) => cx.show_failure(failure),
    }
}

/// Lists the kept replies on Collect, each with a button that opens its preview.
pub(crate) fn draw_waiting(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    // The reply of a removed person stays, in case they are added again. One to a finished review is listed only there.
    let shown = cx.review().map(|it| it.id);
    let is_listed = |kept: &&mut KeptReply| {
        let sender = kept.response.respondent.and_then(|it| workspace.members.get(&it));
        let review = workspace.reviews.get(&kept.response.review);
        sender.is_none_or(|it| it.removed.is_none())
            && review.is_some_and(|it| it.state != ReviewState::Closed || Some(it.id) == shown)
    };
    let listed: Vec<_> = cx.drafts.replies.replies.iter_mut().filter(is_listed).collect();
    if listed.is_empty() {
        return;
    }
    let mut is_opened = false;
    layout::callout(ui, theme::colors(ui).warn, icon::MAIL, |ui| {
        ui.spacing_mut().interact_size.y = 20.0;
        let n = listed.len();
        let opens_all = n > 1 && Button::link(&tr!("reply-open-all", n = n)).ui(ui).clicked();
        for kept in listed {
            let answers = &kept.response.answers;
            let open =
                answers.iter().filter(|it| it.doubt.is_some() && it.choice.is_none()).count();
            let state = if open > 0 && open == answers.len() {
                tr!("reply-open-lines", n = open)
            } else {
                tr!("reply-waiting").to_owned()
            };
            let title = title(workspace, &kept.response);
            ui.horizontal_wrapped(|ui| {
                text::body(ui, &format!("{title}: {state}"));
                let name = tr!("reply-check-of", title = &title);
                kept.is_shown = Button::link(tr!("reply-check")).name(&name).ui(ui).clicked();
                kept.is_shown |= opens_all;
                is_opened |= kept.is_shown;
            });
        }
    });
    ui.add_space(theme::S);
    if is_opened {
        request_history(cx);
        ui.ctx().request_repaint();
    }
}

fn title(workspace: &Workspace, response: &ReceivedResponse) -> String {
    if let [notice] = response.context.notices.as_slice()
        && response.respondent.is_none()
    {
        return tr!("ask-state-title", name = labels::member_name(workspace, notice.member));
    }
    match response.respondent {
        Some(member) => tr!("reply-title", name = labels::member_name(workspace, member)),
        None => tr!("reply-title-unknown").to_owned(),
    }
}

/// Draws the preview.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(synced) = cx.synced_workspace() else { return };
    if let Some(failure) = cx.drafts.replies.history.poll().error().cloned() {
        cx.drafts.replies.leave();
        return cx.show_failure(failure);
    }
    let Some(preview) = cx.drafts.replies.preview(&synced.workspace, cx.now) else { return };
    let content = |ui: &mut Ui, cx: &mut PageContext<'_, Drafts>| {
        layout::column(ui, theme::WIDE, |ui| {
            let goes_back = Button::link(Screen::Collect.title())
                .icon(icon::ARROW_LEFT)
                .name(tr!("reply-back"))
                .ui(ui)
                .clicked();
            feedback::warnings(ui, cx.drafts.replies.problems.iter().map(|it| Advice::new(it, "")));
            draw_replies(ui, &mut cx.drafts.replies, &synced.workspace, &preview);
            if preview
                .responses
                .iter()
                .any(|it| it.response.original.is_some() && !it.changes.is_empty())
            {
                field::bare_tick(ui, &mut cx.drafts.replies.attaches_originals, tr!("ask-attach"));
            }
            if goes_back {
                cx.drafts.replies.leave();
            }
        });
    };
    layout::keyed(ui, cx.drafts.replies.times_opened, |ui| {
        layout::with_footer(ui, cx, content, |ui, cx| draw_footer(ui, cx, &preview));
    });
    if cx.drafts.replies.preview.is_none() {
        ui.ctx().request_repaint();
    }
}

fn draw_replies(
    ui: &mut Ui,
    draft: &mut ReplyDraft,
    workspace: &Workspace,
    preview: &IntakePreview,
) {
    let mut discarded = None;
    let shown = draft.replies.iter_mut().enumerate().filter(|it| it.1.is_shown);
    for ((index, kept), previewed) in shown.zip(&preview.responses) {
        let view = reply::ReplyView { workspace, previewed, is_only: preview.responses.len() == 1 };
        match ui.push_id(index, |ui| view.draw(ui, kept)).inner {
            None => continue,
            Some(reply::ReplyAction::Edit(response)) => kept.response = response,
            Some(reply::ReplyAction::Discard) => discarded = Some(index),
            Some(reply::ReplyAction::Open(file)) => {
                draft.opening =
                    crate::files::copy_read_only(ui.ctx(), &file.name, file.bytes.clone());
            }
        }
        draft.preview = None;
    }
    // The button stands below the texts, so that the user has passed them all.
    let n = preview.responses.iter().filter(|it| it.waits_for_text()).count();
    if n > 1 && Button::secondary(&tr!("reply-text-accept-all", n = n)).ui(ui).clicked() {
        let shown = draft.replies.iter_mut().filter(|it| it.is_shown);
        for (kept, _) in shown.zip(&preview.responses).filter(|it| it.1.waits_for_text()) {
            Arc::make_mut(&mut kept.response).accept_text();
        }
        draft.preview = None;
    }
    if let Some(index) = discarded {
        draft.replies.remove(index);
    }
}

fn draw_footer(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, preview: &Arc<IntakePreview>) {
    let n = preview.count_changes();
    let has_rest = preview.responses.iter().any(|it| it.remainder().is_some());
    if has_rest && ui.available_width() > theme::PAGE {
        text::muted(ui, tr!("reply-stay"));
    }
    let has_states =
        preview.responses.iter().flat_map(|it| &it.response.context.notices).any(|it| it.is_ticked);
    let is_done = n == 0 && (!has_rest || has_states);
    let label = if is_done { tr!("reply-done").to_owned() } else { tr!("reply-record", n = n) };
    let why_not = cx.read_only().or((n == 0 && !is_done).then_some(tr!("reply-nothing-ticked")));
    let (mut is_postponed, mut is_confirmed) = (false, false);
    layout::at_right(ui, |ui| {
        is_postponed = Button::secondary(tr!("reply-later")).ui(ui).clicked();
        is_confirmed = Button::primary(&label).ignores_enter().why_not(why_not).ui(ui).clicked();
    });
    if is_postponed {
        cx.drafts.replies.leave();
    } else if is_confirmed && cx.drafts.replies.recording.is_none() {
        record(cx, preview);
    }
}

fn record(cx: &mut PageContext<'_, Drafts>, preview: &Arc<IntakePreview>) {
    let Some(workspace) = cx.state.workspace else { return };
    for response in preview.responses.iter().map(|it| &it.response) {
        cx.route(Route::NoteStates(response.review, response.state_changes()));
    }
    match cx.plan(&preview.intent()) {
        Ok(plan) if plan.is_empty() => cx.drafts.replies.settle(preview),
        Ok(plan) => {
            let originals =
                if cx.drafts.replies.attaches_originals { preview.originals() } else { Vec::new() };
            let attachments =
                originals.into_iter().map(|it| Effect::Attach(workspace, it)).collect();
            let task = cx.commit_task(plan);
            cx.drafts.replies.recording =
                Some(RunningImport { task, preview: Arc::clone(preview), attachments });
        }
        Err(reason) => cx.push_effect(Effect::ShowMessage(
            ToastKind::Warning,
            tr!("shell-no-change").to_owned(),
            reason,
        )),
    }
}
