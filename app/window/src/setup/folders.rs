//! Folders of a workspace: their dialog in Sync and backup, choosing one on any page, and the
//! warning about a folder that doesn't work, has moved or was emptied.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_core::{
    setup::{
        add_folder::{AddFolder, FolderAdded},
        folder,
        silence::Silence,
    },
    text::{
        advice::{self, Advice},
        day::format_ago,
        i18n::tr,
    },
    use_case::node_calls::RemoveFolder,
};
use muster_model::snapshot::Workspace;
use muster_sync::{
    node::{
        command::FolderSummary,
        state::{FolderStatus, SyncedWorkspace},
    },
    transport::folder::{FolderKind, FolderProblem},
};

use super::PageState;
use crate::{
    bridge::requests::ExchangeFolders,
    command::Effect,
    files,
    page::PageContext,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card,
        dialog::{self, DialogResult},
        feedback, layout, text,
    },
};

/// Most skipped files that are listed for one folder.
const MAX_SKIPPED: usize = 20;

/// Work on the folders of the workspace shown.
#[derive(Debug, Default)]
pub struct FoldersState {
    new_folder: Option<NewFolder>,
    /// Headline of the error about the last folder that was refused. The next attempt closes it.
    refusal: Option<String>,
    /// The exchange with all folders that the user began.
    exchange: Task<FolderSummary>,
}

/// A folder that is being chosen or added.
#[derive(Debug)]
struct NewFolder {
    kind: FolderKind,
    /// A folder that this one takes the place of.
    replaces: Option<PathBuf>,
    step: AddStep,
}

#[derive(Debug)]
enum AddStep {
    Choosing(Task<PathBuf, String>),
    Adding(PathBuf, Task<FolderAdded>),
}

impl FoldersState {
    /// Returns a sentence about the work in progress, if there is any.
    pub fn progress(&self) -> Option<String> {
        match self.new_folder.as_ref().map(|it| &it.step) {
            Some(AddStep::Choosing(_)) => Some(tr!("people-folder-choosing").to_owned()),
            Some(AddStep::Adding(path, _)) => {
                Some(tr!("people-folder-adding", name = folder::name(path)))
            }
            None if self.exchange.is_running() => Some(tr!("people-folder-syncing").to_owned()),
            None => None,
        }
    }
}

/// Asks for a shared folder, and adds it to the workspace shown.
pub fn choose_shared(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    choose(ctx, cx, FolderKind::Shared, None);
}

fn choose(
    ctx: &Context,
    cx: &mut PageContext<'_, PageState>,
    kind: FolderKind,
    replaces: Option<PathBuf>,
) {
    let title = match kind {
        FolderKind::Shared => tr!("people-folder-choose-shared"),
        FolderKind::Backup => tr!("people-folder-choose-backup"),
    };
    let step = AddStep::Choosing(files::open_folder_with(ctx, title, |it| Ok(it.to_owned())));
    cx.page_state.folders.new_folder = Some(NewFolder { kind, replaces, step });
}

/// Reads and writes all folders of the workspace shown, if it has any. The result is shown as a
/// message.
pub fn exchange_now(cx: &mut PageContext<'_, PageState>) {
    let Some(synced) = cx.synced_workspace() else { return };
    if !synced.sync.folders.is_empty() {
        cx.page_state.folders.exchange =
            cx.call(ExchangeFolders { workspace: synced.workspace.id });
    }
}

/// Adds a folder once it is chosen, and reports work that has ended.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    let Some(synced) = cx.synced_workspace() else { return };
    if let Some(new_folder) = cx.page_state.folders.new_folder.take() {
        cx.page_state.folders.new_folder = continue_adding(cx, &synced.workspace, new_folder);
    }
    match cx.page_state.folders.exchange.take() {
        None => {}
        Some(Err(failure)) => cx.show_failure(failure),
        Some(Ok(summary)) => report_exchange(cx, &synced.sync.folders, &summary),
    }
}

/// Takes the next step with `new_folder`. Returns it unless the work has ended.
fn continue_adding(
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    mut new_folder: NewFolder,
) -> Option<NewFolder> {
    let workspace = workspace.id;
    let kind = new_folder.kind;
    match &mut new_folder.step {
        AddStep::Choosing(choosing) => {
            if choosing.poll().is_running() {
                return Some(new_folder);
            }
            let path = choosing.take()?.ok()?;
            close_refusal(cx);
            let replaces = new_folder.replaces.take();
            let task = cx.start(AddFolder { workspace, path: path.clone(), kind, replaces });
            Some(NewFolder { step: AddStep::Adding(path, task), ..new_folder })
        }
        AddStep::Adding(_, task) => {
            if task.poll().is_running() {
                return Some(new_folder);
            }
            let failure = task.take()?.err()?;
            cx.page_state.folders.refusal = Some(failure.headline.clone());
            cx.show_failure(failure);
            None
        }
    }
}

fn close_refusal(cx: &mut PageContext<'_, PageState>) {
    let Some(headline) = cx.page_state.folders.refusal.take() else { return };
    let id = cx.state.toasts.all().find(|it| it.headline == headline).map(|it| it.id);
    cx.effects.extend(id.map(Effect::CloseToast));
}

/// Shows the problem of each folder, and the numbers of changes if any folder works.
fn report_exchange(
    cx: &mut PageContext<'_, PageState>,
    folders: &[FolderStatus],
    summary: &FolderSummary,
) {
    for problem in folders.iter().filter_map(describe_problem) {
        cx.show_failure(problem);
    }
    if folders.iter().any(|it| it.problem.is_none()) {
        cx.show_done(match (summary.received, summary.sent) {
            (0, 0) => tr!("people-folder-nothing-new").to_owned(),
            (received, sent) => tr!("people-folder-moved", n = received, sent = sent),
        });
    }
}

fn describe_problem(status: &FolderStatus) -> Option<Advice> {
    Some(advice::folder::on_problem(&status.path, status.problem.as_ref()?))
}

/// Returns a shared folder that has stopped working, or else a folder with a notice. A slow one
/// usually recovers by itself, and isn't returned.
pub fn folder_to_warn_of(synced: &SyncedWorkspace) -> Option<&FolderStatus> {
    let is_broken = |folder: &&FolderStatus| {
        folder.kind == FolderKind::Shared
            && folder.problem.as_ref().is_some_and(|it| *it != FolderProblem::TooSlow)
    };
    let mut folders = synced.sync.folders.iter();
    folders
        .clone()
        .find(is_broken)
        .or_else(|| folders.find(|it| it.problem.is_none() && it.notice.is_some()))
}

/// Explains the problem of a folder, or else its notice.
fn describe_warning(cx: &PageContext<'_, PageState>, status: &FolderStatus) -> Option<Advice> {
    describe_problem(status)
        .or_else(|| folder::on_notice(&cx.synced_workspace()?.workspace, status))
}

/// Draws the problem of a folder across the top of the window, with the button that fixes it.
pub fn draw_banner(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, status: &FolderStatus) {
    let Some(Advice { headline, remedy }) = describe_warning(cx, status) else { return };
    let fix = fix_label(cx, status);
    if feedback::alert(ui, &format!("{headline}. {remedy}"), fix) {
        fix_problem(ui.ctx(), cx, status);
    }
}

/// Draws the problem of a folder, if it has one, with the button that fixes it.
fn draw_problem(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, status: &FolderStatus) {
    let Some(Advice { headline, remedy }) = describe_warning(cx, status) else { return };
    if feedback::error_card(ui, &headline, &remedy, fix_label(cx, status)) {
        fix_problem(ui.ctx(), cx, status);
    }
}

/// Returns the label of the button that fixes the problem of a folder; `None` while it can't be
/// pressed.
fn fix_label(cx: &PageContext<'_, PageState>, status: &FolderStatus) -> Option<&'static str> {
    if why_not(cx).is_some() {
        None
    } else if status.problem.is_none() {
        Some(tr!("folder-choose-new"))
    } else if status.problem == Some(FolderProblem::Missing) {
        Some(tr!("people-folder-locate"))
    } else {
        Some(tr!("people-folder-retry"))
    }
}

fn fix_problem(ctx: &Context, cx: &mut PageContext<'_, PageState>, status: &FolderStatus) {
    if matches!(status.problem, None | Some(FolderProblem::Missing)) {
        choose(ctx, cx, status.kind, Some(status.path.clone()));
    } else {
        exchange_now(cx);
    }
}

/// Returns the reason why the folders can't be changed now, if there is one.
pub fn why_not(cx: &PageContext<'_, PageState>) -> Option<String> {
    cx.read_only().map(str::to_owned).or_else(|| cx.page_state.folders.progress())
}

/// Draws the dialog with the folders of one kind. Returns whether it stays open.
pub(super) fn draw_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    kind: FolderKind,
) -> bool {
    let title = match kind {
        FolderKind::Shared => tr!("people-folder-shared"),
        FolderKind::Backup => tr!("people-backup"),
    };
    let folders: Vec<_> = synced.sync.folders.iter().filter(|it| it.kind == kind).collect();
    let result = dialog::show(ui, title, 530.0, |ui| {
        dialog::head(ui, title, "");
        dialog::scrolled(ui, |ui| {
            for status in &folders {
                card(ui, |ui| draw_folder(ui, cx, synced, status));
            }
        });
        if let Some(sentence) = cx.page_state.folders.progress() {
            feedback::waiting(ui, &sentence);
        } else if kind == FolderKind::Backup
            && Button::link(tr!("safety-add-backup")).why_not(cx.read_only()).ui(ui).clicked()
        {
            choose(ui.ctx(), cx, kind, None);
        }
        dialog::only_button(ui, Button::secondary(tr!("shell-back")))
    });
    result == DialogResult::Open && !folders.is_empty()
}

fn draw_folder(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    status: &FolderStatus,
) {
    let SyncedWorkspace { workspace, sync } = synced;
    let name = folder::name(&status.path);
    let controls = |ui: &mut Ui| {
        let label = tr!("people-folder-remove-name", name = &name);
        let why_not = why_not(cx);
        let stop = Button::secondary(tr!("people-folder-remove")).name(&label);
        if stop.why_not(why_not.as_deref()).ui(ui).clicked() {
            let path = status.path.clone();
            cx.run(RemoveFolder { workspace: workspace.id, path, successor: None });
        }
        let label = tr!("people-folder-show-name", name = &name);
        if Button::icon_only(icon::FOLDER_OPEN, &label).ui(ui).clicked() {
            cx.push_effect(Effect::ShowInFolder(status.path.clone()));
        }
    };
    layout::row_with_controls(ui, controls, |ui| {
        text::icon(ui, icon::FOLDER);
        text::strong(ui, &name);
    });
    text::small(ui, &status.path.display().to_string());
    draw_problem(ui, cx, status);
    if status.problem.is_none() {
        let silence = Silence { workspace, sync, now: cx.now };
        let format_time = |at| format_ago(at, cx.now);
        text::body(ui, &folder::describe_state(silence, status, format_time));
        if let Some([sentence, message]) = folder::describe_missing_users(workspace, status) {
            ui.horizontal_wrapped(|ui| {
                text::muted(ui, &sentence);
                if Button::link(tr!("people-folder-copy-steps")).ui(ui).clicked() {
                    cx.push_effect(Effect::Copy(message, tr!("people-folder-steps")));
                }
            });
        }
        draw_move_link(ui, cx, workspace, status);
    }
    draw_skipped_files(ui, workspace, status);
}

/// Draws the link that moves a folder. A notice has its own button for that, so the link then keeps
/// the folder.
fn draw_move_link(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    status: &FolderStatus,
) {
    let label = if status.notice.is_some() { tr!("folder-keep") } else { tr!("folder-move") };
    let name = format!("{label}: {}", folder::name(&status.path));
    if !Button::link(label).name(&name).why_not(why_not(cx).as_deref()).ui(ui).clicked() {
        return;
    }
    let workspace = workspace.id;
    let path = status.path.clone();
    let kind = status.kind;
    if status.notice.is_some() {
        let task = cx.start(AddFolder { workspace, path: path.clone(), kind, replaces: None });
        let step = AddStep::Adding(path, task);
        cx.page_state.folders.new_folder = Some(NewFolder { kind, replaces: None, step });
    } else {
        choose(ui.ctx(), cx, kind, Some(path));
    }
}

fn draw_skipped_files(ui: &mut Ui, workspace: &Workspace, status: &FolderStatus) {
    let skipped = folder::skipped_files(workspace, status);
    if skipped.is_empty() {
        return;
    }
    ui.add_space(theme::XS);
    text::caption(ui, &tr!("people-folder-skipped", n = skipped.len()));
    for file in skipped.iter().take(MAX_SKIPPED) {
        text::small(ui, &folder::describe_skipped(file));
    }
    let more = skipped.len().saturating_sub(MAX_SKIPPED);
    if more > 0 {
        text::small(ui, &tr!("people-folder-skipped-more", n = more));
    }
}
