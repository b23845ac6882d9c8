//! Handles files that are dropped on the window or opened with Muster.
//!
//! Muster's own files are accepted on every page, also inside emails. The meaning of other files depends on the page:
//! evidence on Answer, a framework on New review, actions on Plan, and
//! replies of guests or an earlier review on most other pages.

use std::{
    collections::VecDeque,
    path::{Path, PathBuf},
};

use egui::Ui;
use muster_core::{
    import::open_file::OpenedFile,
    navigation::screen::Screen,
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
};
use muster_intake::mail::unpack::UnpackedFiles;

use super::drafts::ShellContext;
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
    widgets::text,
};

/// The way in which files have reached the window.
#[derive(Debug, Clone, Copy)]
pub(super) enum Origin {
    Dropped,
    Opened,
    /// They were chosen as replies.
    Replies,
}

/// Files that wait to be opened, because Muster's own are opened one after the other.
#[derive(Debug, Default)]
pub struct FileQueue(VecDeque<(Origin, Task<UnpackedFiles, String>)>);

/// Opens `paths`. Emails and folders are searched for Muster's own files first.
pub(super) fn receive(
    ctx: &egui::Context,
    cx: &mut ShellContext<'_>,
    paths: Vec<PathBuf>,
    origin: Origin,
) {
    if paths
        .iter()
        .all(|it| matches!(OpenedFile::recognise(it), OpenedFile::Table | OpenedFile::Other))
    {
        return open_others(ctx, cx, paths, origin);
    }
    let unpack = move || Some(UnpackedFiles::read(&paths).map_err(|err| advice::io_message(&err)));
    cx.drafts.file_queue.0.push_back((origin, Task::spawn(ctx.clone(), unpack)));
}

/// Opens the next file of the queue, once the previous one is dealt with.
fn advance_queue(ctx: &egui::Context, cx: &mut ShellContext<'_>) {
    let setup = &mut cx.drafts.setup;
    if setup.bundles.is_open()
        || setup.join_file.is_open()
        || setup.join.opening.poll().is_running()
    {
        return;
    }
    let queue = &mut cx.drafts.file_queue.0;
    let Some((origin, mut task)) = queue.pop_front_if(|(_, task)| !task.poll().is_running()) else {
        return;
    };
    match task.take() {
        Some(Ok(files)) if files.own.is_empty() => open_others(ctx, cx, files.others, origin),
        Some(Ok(mut files)) => {
            let path = files.own.remove(0);
            queue.push_front((origin, Task::Done(Ok(files))));
            open_by_content(ctx, cx, path);
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(tr!("bundles-cant"), sentence)),
        None => {}
    }
    ctx.request_repaint();
}

fn open_others(
    ctx: &egui::Context,
    cx: &mut ShellContext<'_>,
    paths: Vec<PathBuf>,
    origin: Origin,
) {
    match origin {
        _ if paths.is_empty() => {}
        Origin::Dropped => open_on_page(ctx, cx, paths),
        Origin::Opened => {
            for path in paths {
                open_by_content(ctx, cx, path);
            }
        }
        Origin::Replies => ask::receive_replies(ctx, &mut cx.for_collect(), paths),
    }
}

/// Handles files that were dropped on the window, or chosen with “Open a file”.
pub fn handle_dropped(ui: &Ui, cx: &mut ShellContext<'_>) {
    advance_queue(ui.ctx(), cx);
    if let Some(Ok(path)) = cx.drafts.chosen_file.take() {
        open_file(ui.ctx(), cx, path);
    }
    if ui.input(|it| it.raw.dropped_files.is_empty()) {
        return;
    }
    let dropped = ui.ctx().input_mut(|it| std::mem::take(&mut it.raw.dropped_files));
    let paths: Vec<PathBuf> = dropped.iter().map(|it| it.path().to_owned()).collect();
    receive(ui.ctx(), cx, paths, Origin::Dropped);
}

/// Opens files that aren't Muster's own, according to the page shown.
fn open_on_page(ctx: &egui::Context, cx: &mut ShellContext<'_>, paths: Vec<PathBuf>) {
    let screen = cx.state.screen;
    let Some(path) = paths.first().cloned() else { return };
    if ask::accepts_dropped(screen, &paths) {
        return if !is_table(&path) || paths.len() > 1 {
            ask::receive_replies(ctx, &mut cx.for_collect(), paths);
        } else {
            read_answers(ctx, cx, path);
        };
    }
    // Not translated: file extensions.
    let is_mail =
        |it: &PathBuf| matches!(extension_of(it).as_deref(), Some("eml" | "msg" | "mbox"));
    if screen == Screen::Home && cx.workspace().is_some() && paths.iter().all(is_mail) {
        return ask::receive_replies(ctx, &mut cx.for_collect(), paths);
    }
    // Not translated: file extensions.
    match (screen, extension_of(&path).as_deref()) {
        (Screen::Home, _) => open_by_content(ctx, cx, path),
        (Screen::Welcome, _) if is_table(&path) => {
            welcome::begin_with_table(&mut cx.for_setup(), path);
        }
        (Screen::NewReview, _) if is_table(&path) => read_answers(ctx, cx, path),
        (Screen::NewReview, _) => import_framework(ctx, cx, path),
        (Screen::Join, _) | (Screen::Welcome, Some("txt")) => open_ticket(ctx, cx, path),
        (Screen::Answer, _) => answer::attach_dropped(ctx, &mut cx.for_answer(), path),
        (
            Screen::Welcome
            | Screen::Collect
            | Screen::Discuss
            | Screen::Conflicts
            | Screen::Result
            | Screen::Plan
            | Screen::Settings,
            _,
        ) => {
            warn_unusable_file(cx, &path, screen);
        }
    }
    if paths.len() > 1 {
        let n = paths.len() - 1;
        let headline = tr!("dropped-only-first", n = n);
        cx.show_warning(&headline, tr!("dropped-one-by-one"));
    }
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
    cx.drafts.chosen_file =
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
    cx.drafts.setup.join.opening = files::read_dropped(ctx, path);
    cx.push_effect(Effect::Go(Screen::Join));
}

/// Warns that the file at `path` can't be used here, and names the kinds of files that `screen` accepts.
fn warn_unusable_file(cx: &mut ShellContext<'_>, path: &Path, screen: Screen) {
    let name = path.file_name().map(|it| it.to_string_lossy().into_owned());
    let headline = tr!("dropped-no-use", name = name.unwrap_or_default());
    cx.show_warning(&headline, accepted_files(screen));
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
