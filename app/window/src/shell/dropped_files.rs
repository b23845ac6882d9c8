//! Handles files that are dropped on the window or opened with Muster.
//!
//! Muster's own files are accepted on every page, also inside emails. The meaning of other files
//! depends on the page: evidence on Answer, a framework on New review, actions on Plan, and replies
//! of guests or an earlier review on most other pages.
//!
//! **Invariant:** each file gets its turn, or is named in an error. The next one waits until the
//! user has left the page or dialog of the one before.

use std::{collections::VecDeque, path::PathBuf};

use egui::Ui;
use muster_core::{
    import::open_file::OpenedFile,
    navigation::screen::Screen,
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
};
use muster_intake::{mail::unpack::UnpackedFiles, response};

use super::page_states::ShellContext;
use crate::{
    answer,
    collect::ask,
    command::Effect,
    files::{self, extension_of, is_table},
    intake::answer_table,
    page::rights,
    setup::{bundles, frameworks, join_file, restore, welcome},
    task::Task,
    theme,
    widgets::{dialog, text},
};

/// The way in which files have reached the window.
#[derive(Debug, Clone, Copy)]
pub(super) enum Origin {
    Dropped,
    Opened,
    /// They were chosen as replies.
    Replies,
}

/// Files that wait for their turn.
#[derive(Debug, Default)]
pub struct FileQueue(VecDeque<Batch>);

/// Files that have arrived together.
#[derive(Debug)]
struct Batch {
    origin: Origin,
    /// The page on which they arrived.
    screen: Screen,
    files: Task<SortedFiles, String>,
    turn: Turn,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Turn {
    /// The user has just given these files, so the first may replace the page of an earlier one.
    First,
    Later,
    /// Like `Later`, and the user was told that files wait.
    Announced,
}

/// The files of a batch that aren't opened yet.
#[derive(Debug)]
struct SortedFiles {
    unpacked: UnpackedFiles,
    /// Those of the other files that share the page of replies: emails, and sheets with the code of
    /// a request.
    replies: Vec<PathBuf>,
}

impl SortedFiles {
    fn read(paths: &[PathBuf]) -> Result<Self, String> {
        let unpacked = UnpackedFiles::read(paths).map_err(|err| advice::io_message(&err))?;
        let is_reply = |path: &&PathBuf| {
            let content = OpenedFile::recognise(path);
            // A single table is told from a sheet when it is read.
            content == OpenedFile::Replies
                || content == OpenedFile::Table && paths.len() > 1 && response::is_reply(path)
        };
        let replies = unpacked.others.iter().filter(is_reply).cloned().collect();
        Ok(Self { unpacked, replies })
    }

    fn count(&self) -> usize {
        self.unpacked.own.len() + self.unpacked.others.len()
    }
}

/// The use that a page has for a file that isn't Muster's own. Files are opened in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FileUse {
    Unusable,
    Evidence,
    Invitation,
    Framework,
    Table,
    ByContent,
    /// Last, because its page replaces the one on which the files were dropped.
    Reply,
}

/// Opens `paths` in turn. Emails and folders are searched for Muster's own files first.
pub(super) fn receive(
    ctx: &egui::Context,
    cx: &mut ShellContext<'_>,
    paths: Vec<PathBuf>,
    origin: Origin,
) {
    let needs_no_search = matches!(paths.as_slice(), [path]
        if matches!(OpenedFile::recognise(path), OpenedFile::Table | OpenedFile::Other));
    let files = if needs_no_search {
        Task::Done(SortedFiles::read(&paths))
    } else {
        Task::spawn(ctx.clone(), move || Some(SortedFiles::read(&paths)))
    };
    let batch = Batch { origin, screen: cx.state.screen, files, turn: Turn::First };
    let is_busy = is_reading(cx);
    let queue = &mut cx.page_state.file_queue.0;
    // Several files that are opened at once arrive one by one.
    if is_busy || queue.iter().any(|it| it.turn == Turn::First) {
        queue.push_back(Batch { turn: Turn::Later, ..batch });
    } else {
        queue.push_front(batch);
    }
    advance_queue(ctx, cx);
}

/// Returns whether a file is being read, or has a dialog that the next one would take.
fn is_reading(cx: &mut ShellContext<'_>) -> bool {
    let page_state = &mut *cx.page_state;
    page_state.setup.bundles.is_open()
        || page_state.setup.join_file.is_open()
        || page_state.setup.join.opening.poll().is_running()
        || page_state.setup.welcome.is_beginning()
        || page_state.setup.frameworks.import.is_reading()
        || page_state.intake.answer_table.is_reading()
        || page_state.collect.ask.is_reading()
        || page_state.answer.attached.is_reading()
}

/// Returns whether a file has a page or dialog that the user hasn't left. The page of replies takes
/// any number of files.
fn is_file_shown(ctx: &egui::Context, cx: &ShellContext<'_>) -> bool {
    let screen = cx.state.screen;
    let setup = &cx.page_state.setup;
    dialog::is_any_open(ctx)
        || setup.restore.is_some()
        || screen == Screen::Join && setup.join.has_content()
        || setup.frameworks.import.covers(screen)
        || cx.page_state.intake.answer_table.covers(screen)
}

/// Opens the next file of the queue, once the previous one is dealt with.
fn advance_queue(ctx: &egui::Context, cx: &mut ShellContext<'_>) {
    if cx.page_state.file_queue.0.is_empty() || is_reading(cx) {
        return;
    }
    let is_shown = is_file_shown(ctx, cx);
    let queue = &mut cx.page_state.file_queue.0;
    let Some(mut batch) = queue.pop_front_if(|it| !it.files.poll().is_running()) else { return };
    if is_shown && batch.turn != Turn::First {
        let n = batch.files.value().map_or(0, SortedFiles::count);
        let is_new = std::mem::replace(&mut batch.turn, Turn::Announced) == Turn::Later;
        queue.push_front(batch);
        if is_new && n > 0 {
            let headline = tr!("dropped-waiting", n = n);
            cx.show_done(headline);
        }
        return;
    }
    match batch.files.take() {
        // The attachments of emails are deleted here, after the last one was read.
        Some(Ok(files)) if files.count() == 0 => {}
        Some(Ok(mut files)) => {
            open_next(ctx, cx, &batch, &mut files);
            let rest = Batch { files: Task::Done(Ok(files)), turn: Turn::Later, ..batch };
            cx.page_state.file_queue.0.push_front(rest);
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(tr!("bundles-cant"), sentence)),
        None => {}
    }
    ctx.request_repaint();
}

/// Takes the next file out of `files` and opens it. Replies are taken together, and so are unusable
/// files.
fn open_next(
    ctx: &egui::Context,
    cx: &mut ShellContext<'_>,
    batch: &Batch,
    files: &mut SortedFiles,
) {
    if !files.unpacked.own.is_empty() {
        return open_by_content(ctx, cx, files.unpacked.own.remove(0));
    }
    let others = std::mem::take(&mut files.unpacked.others).into_iter();
    let mut others: Vec<(FileUse, PathBuf)> =
        others.map(|it| (find_use(cx, batch, &it, &files.replies), it)).collect();
    others.sort_by_key(|(purpose, _)| *purpose);
    let Some((purpose, path)) = others.first().cloned() else { return };
    let is_shared = matches!(purpose, FileUse::Reply | FileUse::Unusable);
    let count = if is_shared { others.iter().filter(|(it, _)| *it == purpose).count() } else { 1 };
    let mut paths: Vec<PathBuf> = others.into_iter().map(|(_, path)| path).collect();
    files.unpacked.others = paths.split_off(count);
    match purpose {
        FileUse::Unusable => warn_unusable(cx, &paths),
        FileUse::Evidence => answer::attach_dropped(ctx, &mut cx.for_answer(), path),
        FileUse::Invitation => open_ticket(ctx, cx, path),
        FileUse::Framework => import_framework(ctx, cx, path),
        FileUse::Table => read_answers(ctx, cx, path),
        FileUse::ByContent => open_by_content(ctx, cx, path),
        FileUse::Reply => ask::receive_replies(ctx, &mut cx.for_collect(), paths),
    }
}

/// Returns the use that the page shown has for the file at `path`.
fn find_use(cx: &ShellContext<'_>, batch: &Batch, path: &PathBuf, replies: &[PathBuf]) -> FileUse {
    let is_reply = replies.contains(path);
    let extension = extension_of(path);
    // Not translated: file extensions.
    let is_mail = matches!(extension.as_deref(), Some("eml" | "msg" | "mbox"));
    let is_text = extension.as_deref() == Some("txt");
    let is_table = is_table(path);
    match (batch.origin, cx.state.screen) {
        (Origin::Replies, _) => FileUse::Reply,
        (Origin::Dropped, Screen::Home) if is_mail && cx.workspace().is_some() => FileUse::Reply,
        (Origin::Opened, _) | (Origin::Dropped, Screen::Home) => FileUse::ByContent,
        (Origin::Dropped, Screen::Welcome) if is_table => FileUse::ByContent,
        (Origin::Dropped, Screen::Welcome) if is_text => FileUse::Invitation,
        (Origin::Dropped, Screen::Join) if !is_table => FileUse::Invitation,
        (Origin::Dropped, Screen::NewReview) if is_table => FileUse::Table,
        (Origin::Dropped, Screen::NewReview) => FileUse::Framework,
        // A file that was dropped on another page must never become evidence.
        (Origin::Dropped, Screen::Answer) if batch.screen != Screen::Answer => {
            if is_reply || is_table { FileUse::ByContent } else { FileUse::Unusable }
        }
        (Origin::Dropped, Screen::Answer) if cx.page_state.answer.attached.has_answer() => {
            FileUse::Evidence
        }
        (
            Origin::Dropped,
            Screen::Collect | Screen::Discuss | Screen::Conflicts | Screen::Result | Screen::Plan,
        ) if is_reply || is_table => {
            if is_reply {
                FileUse::Reply
            } else {
                FileUse::Table
            }
        }
        (Origin::Dropped, _) => FileUse::Unusable,
    }
}

/// Handles files that were dropped on the window, or chosen with “Open a file”.
pub fn handle_dropped(ui: &Ui, cx: &mut ShellContext<'_>) {
    advance_queue(ui.ctx(), cx);
    if let Some(Ok(path)) = cx.page_state.chosen_file.take() {
        open_file(ui.ctx(), cx, path);
    }
    if ui.input(|it| it.raw.dropped_files.is_empty()) {
        return;
    }
    let dropped = ui.ctx().input_mut(|it| std::mem::take(&mut it.raw.dropped_files));
    let paths: Vec<PathBuf> = dropped.iter().map(|it| it.path().to_owned()).collect();
    receive(ui.ctx(), cx, paths, Origin::Dropped);
}

/// Reads a table of answers: an earlier review or a reply.
pub(crate) fn read_answers(ctx: &egui::Context, cx: &mut ShellContext<'_>, path: PathBuf) {
    if rights::may_import_review(cx) {
        answer_table::read_dropped(ctx, &mut cx.for_intake(), path);
    } else {
        ask::receive_replies(ctx, &mut cx.for_collect(), vec![path]);
    }
}

/// Asks for any file. [`handle_dropped`] opens it once it is chosen.
pub(super) fn choose_file(ctx: &egui::Context, cx: &mut ShellContext<'_>) {
    cx.page_state.chosen_file =
        files::open_with(ctx, tr!("command-do-open-file"), |it| Ok(it.to_owned()));
}

/// Opens a file according to its content, regardless of the page shown.
pub fn open_file(ctx: &egui::Context, cx: &mut ShellContext<'_>, path: PathBuf) {
    receive(ctx, cx, vec![path], Origin::Opened);
}

fn open_by_content(ctx: &egui::Context, cx: &mut ShellContext<'_>, path: PathBuf) {
    // Not translated: a file extension.
    let is_text = extension_of(&path).as_deref() == Some("txt");
    let is_in_review = cx.state.screen.needs_workspace() && cx.review().is_some();
    match OpenedFile::recognise(&path) {
        OpenedFile::Invitation => open_ticket(ctx, cx, path),
        OpenedFile::Request => join_file::answer_dropped(ctx, &mut cx.for_setup(), path),
        OpenedFile::Bundle => bundles::open_bundle(ctx, &mut cx.for_setup(), path),
        OpenedFile::Backup(place) => restore::open_backup(ctx, &mut cx.for_setup(), place),
        // It may be a letter around an invitation.
        OpenedFile::Replies if is_text && !is_in_review => open_ticket(ctx, cx, path),
        OpenedFile::Replies if is_in_review || !path.is_dir() => {
            ask::open_reply(ctx, &mut cx.for_collect(), path);
        }
        OpenedFile::Table if cx.state.screen == Screen::Welcome => {
            welcome::begin_with_table(&mut cx.for_setup(), path);
        }
        OpenedFile::Table if is_in_review => read_answers(ctx, cx, path),
        OpenedFile::Table if rights::may_import_review(cx) => {
            // The sidebar of that page names the organisation that gets the table.
            cx.push_effect(Effect::Go(if cx.review().is_some() {
                Screen::Collect
            } else {
                Screen::NewReview
            }));
            read_answers(ctx, cx, path);
        }
        OpenedFile::Replies | OpenedFile::Table | OpenedFile::Other => {
            import_framework(ctx, cx, path);
        }
    }
}

/// Opens the import of a framework for the file at `path`.
fn import_framework(ctx: &egui::Context, cx: &mut ShellContext<'_>, path: PathBuf) {
    let cx = &mut cx.for_setup();
    if let Some(reason) = frameworks::import::why_not(cx) {
        return cx.show_warning(reason, "");
    }
    frameworks::import::read_dropped(ctx, cx, path);
}

fn open_ticket(ctx: &egui::Context, cx: &mut ShellContext<'_>, path: PathBuf) {
    cx.page_state.setup.join.opening = files::read_dropped(ctx, path);
    cx.push_effect(Effect::Go(Screen::Join));
}

/// Warns that the files at `paths` can't be used here, and names the kinds of files that the page
/// accepts.
fn warn_unusable(cx: &mut ShellContext<'_>, paths: &[PathBuf]) {
    /// Most files that the warning names.
    const MAX_NAMED: usize = 5;

    let names = paths.iter().map(|it| it.file_name().unwrap_or_default().to_string_lossy());
    let name = names.take(MAX_NAMED).collect::<Vec<_>>().join(", ");
    let headline = match paths.len().saturating_sub(MAX_NAMED) {
        0 => tr!("dropped-no-use", name = name, n = paths.len()),
        more => tr!("dropped-no-use-many", names = name, n = more),
    };
    cx.show_warning(&headline, accepted_files(cx.state.screen));
}

/// Returns a sentence about the files that can be dropped on `screen`.
pub fn accepted_files(screen: Screen) -> &'static str {
    match screen {
        Screen::Answer => tr!("dropped-takes-answer"),
        Screen::Join => tr!("dropped-takes-join"),
        Screen::Welcome => tr!("dropped-takes-welcome"),
        Screen::Home => tr!("dropped-takes-home"),
        Screen::NewReview => tr!("dropped-takes-frameworks"),
        Screen::Plan => tr!("dropped-takes-plan"),
        Screen::Collect
        | Screen::Discuss
        | Screen::Conflicts
        | Screen::Result
        | Screen::Settings => tr!("dropped-takes-bundle"),
    }
}

/// Draws a hint about the accepted files while a file is held over the window.
pub fn draw_drop_hint(ui: &Ui, cx: &ShellContext<'_>) {
    if ui.input(|it| it.raw.hovered_files.is_empty()) {
        return;
    }
    let colors = theme::colors(ui);
    let place = egui::Area::new(egui::Id::unique("file over the window"))
        .order(egui::Order::Foreground)
        .anchor(egui::Align2::CENTER_CENTER, egui::Vec2::ZERO)
        .interactable(false);
    place.show(ui.ctx(), |ui| {
        let frame = egui::Frame::popup(ui.style()).inner_margin(theme::XL);
        frame.stroke(egui::Stroke::new(2.0, colors.accent)).show(ui, |ui| {
            ui.set_max_width(360.0);
            text::heading(ui, tr!("dropped-let-go"));
            text::muted(ui, accepted_files(cx.state.screen));
        });
    });
}
