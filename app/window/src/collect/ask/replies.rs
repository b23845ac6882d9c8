//! Replies to the mails: reading files and pasted texts for the preview.

use std::{path::PathBuf, sync::Arc};

use egui::{Context, Event};
use muster_core::{
    navigation::screen::Screen,
    text::{advice::Advice, i18n::tr},
};
use muster_intake::response::{
    FileProblemReason, IntakeContext, ReceivedFiles, describe, read_files, read_pasted,
};
use muster_model::rights::Permission;
use muster_sync::format::request_book::RequestBook;
use muster_system::local_time;

use crate::{
    bridge::requests::ReadRequestBook,
    collect::PageState,
    command::Effect,
    files,
    page::{PageContext, rights},
    route::Route,
    state::long_task::LongTask,
    state::toasts::ToastKind,
    task::Task,
    widgets::dialog,
};

/// A step on the way from files to the page of replies.
#[derive(Debug, Default)]
pub(super) enum ReadingStage {
    #[default]
    Idle,
    /// The user chooses files.
    Picking(Task<Vec<PathBuf>, String>),
    /// The replies are read as soon as a workspace is shown.
    Received(ReplySource),
    /// The node looks up the codes and addresses.
    Waiting(ReplySource, Task<Arc<RequestBook>>),
    Reading(Task<ReceivedFiles, String>),
}

#[derive(Debug)]
pub(super) enum ReplySource {
    Files(Vec<PathBuf>),
    Pasted(String),
}

impl super::AskState {
    /// Returns whether replies are being read. Further files have to wait.
    pub(crate) fn is_reading(&self) -> bool {
        matches!(self.replies, ReadingStage::Waiting(..) | ReadingStage::Reading(_))
    }
}

/// Reads replies from files and folders, and shows what they would change.
pub fn receive_replies(ctx: &Context, cx: &mut PageContext<'_, PageState>, paths: Vec<PathBuf>) {
    // Files that arrive before the reading begins share a preview.
    if let ReadingStage::Received(ReplySource::Files(earlier)) = &mut cx.page_state.ask.replies {
        earlier.extend(paths);
    } else {
        cx.page_state.ask.replies = ReadingStage::Received(ReplySource::Files(paths));
    }
    ctx.request_repaint();
}

/// Previews a text that is pasted while no field has the focus.
pub fn receive_pasted(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    let pasted = |event: &Event| {
        let Event::Paste(text) = event else { return None };
        (!text.trim().is_empty()).then(|| text.clone())
    };
    if !ctx.text_edit_focused()
        && !dialog::is_any_open(ctx)
        && let Some(text) = ctx.input(|it| it.events.iter().find_map(pasted))
    {
        if cx.state.screen == Screen::Plan && text.lines().take(2).all(|it| it.contains('\t')) {
            return cx.show_warning(tr!("plan-pasted-cells"), "");
        }
        cx.page_state.ask.replies = ReadingStage::Received(ReplySource::Pasted(text));
    }
}

/// Asks for files with replies, and previews them.
pub fn choose_reply(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    let choosing = files::choose_files(ctx, tr!("ask-replies"));
    cx.page_state.ask.replies = ReadingStage::Picking(choosing);
}

/// Previews a reply that was opened with Muster. If no workspace is shown, asks the user to open
/// one.
pub fn open_reply(ctx: &Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    if cx.workspace().is_none() && cx.node_state.loading_count == 0 {
        let headline = tr!("ask-open-workspace").to_owned();
        cx.show(ToastKind::Warning, headline, "");
    }
    receive_replies(ctx, cx, vec![path]);
}

/// Takes the next step, if it is due.
pub(super) fn advance(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    let stage = std::mem::take(&mut cx.page_state.ask.replies);
    let before = std::mem::discriminant(&stage);
    match next_stage(ctx, cx, stage) {
        Ok(next) => cx.page_state.ask.replies = next,
        Err(sentence) => cx.show_failure(Advice::new(sentence, "")),
    }
    if before != std::mem::discriminant(&cx.page_state.ask.replies) {
        ctx.request_repaint();
    }
}

fn next_stage(
    ctx: &Context,
    cx: &mut PageContext<'_, PageState>,
    stage: ReadingStage,
) -> Result<ReadingStage, String> {
    match stage {
        ReadingStage::Idle => {}
        ReadingStage::Picking(mut task) => match task.take().transpose()?.as_deref() {
            None => return Ok(ReadingStage::Picking(task)),
            Some([path]) if files::is_table(path) && rights::may_import_review(cx) => {
                cx.route(Route::ReadTable(path.clone()));
            }
            Some(paths) => cx.route(Route::ReadChosenReplies(paths.to_vec())),
        },
        ReadingStage::Received(source) => {
            let Some(workspace) = cx.workspace().map(|it| it.id) else {
                return Ok(ReadingStage::Received(source));
            };
            if let Some(reason) = cx.why_not(Permission::ImportReplies) {
                return Err(reason);
            }
            return Ok(ReadingStage::Waiting(source, cx.call(ReadRequestBook { workspace })));
        }
        ReadingStage::Waiting(source, mut task) => {
            let Some(book) = task.take() else { return Ok(ReadingStage::Waiting(source, task)) };
            return begin_reading(ctx, cx, source, book.map_err(|it| it.headline)?);
        }
        ReadingStage::Reading(mut task) => {
            if task.poll().is_running() {
                return Ok(ReadingStage::Reading(task));
            } else if let Some(received) = task.take() {
                show_replies(cx, received?)?;
            }
        }
    }
    Ok(ReadingStage::Idle)
}

fn begin_reading(
    ctx: &Context,
    cx: &PageContext<'_, PageState>,
    source: ReplySource,
    book: Arc<RequestBook>,
) -> Result<ReadingStage, String> {
    let (synced, review) =
        cx.synced_workspace().zip(cx.review()).ok_or(tr!("ask-no-open-review"))?;
    let workspace = Arc::clone(&synced.workspace);
    let review = review.id;
    let now = cx.now;
    let today = local_time::local_day(now);
    let pasted = tr!("reply-pasted");
    let sentence = tr!("files-reading-replies");
    let own_ctx = ctx.clone();
    let read = move || {
        let context = IntakeContext {
            workspace: &workspace,
            requests: &book,
            review,
            is_review_chosen: false,
            today,
            now,
        };
        LongTask::read(&own_ctx, sentence.to_owned(), || {
            Ok(match source {
                ReplySource::Files(paths) => read_files(context, &paths),
                ReplySource::Pasted(text) => read_pasted(context, pasted, &text),
            })
        })
    };
    Ok(ReadingStage::Reading(Task::spawn(ctx.clone(), read)))
}

/// Opens the page of replies. Those that name no review are for the one shown.
fn show_replies(
    cx: &mut PageContext<'_, PageState>,
    mut received: ReceivedFiles,
) -> Result<(), String> {
    let mut problems: Vec<String> = received.problems.iter().map(describe::file_problem).collect();
    let has_other_problem =
        received.problems.iter().any(|it| !matches!(it.reason, FileProblemReason::StatusReply));
    if cx.state.screen == Screen::Plan {
        let unknown =
            received.responses.extract_if(.., |it| !it.is_review_named && !it.has_answers());
        problems.extend(unknown.map(|it| tr!("status-reply-unread", name = &it.source)));
    }
    // Nothing went wrong: the user only has to take the next step themselves.
    if received.responses.is_empty() && !problems.is_empty() && !has_other_problem {
        let headline = tr!("status-reply-enter").to_owned();
        let remedy = tr!("status-reply-enter-how").to_owned();
        cx.show(ToastKind::Done, headline, remedy);
        cx.push_effect(Effect::Go(Screen::Plan));
        return Ok(());
    }
    if received.responses.is_empty() {
        return Err(if problems.is_empty() {
            tr!("reply-none").to_owned()
        } else {
            problems.join("\n")
        });
    }
    for response in &mut received.responses {
        response.is_review_named = true;
    }
    cx.route(Route::PreviewReplies(received.responses, problems));
    Ok(())
}
