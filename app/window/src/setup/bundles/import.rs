//! Import of a bundle: reading the file, asking for its passphrase, and applying its changes.
//!
//! There is no preview: these are the changes that a connection or a folder would bring unasked.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_base::{ids::WorkspaceId, progress::WorkProgress};
use muster_core::{
    collect::delivery,
    navigation::{self, screen::Screen},
    next_step::{self, Situation},
    text::{advice::Advice, explain::describe_bundle_refusals, i18n::tr, labels},
    use_case::node_calls::ImportBundle,
};
use muster_sync::{
    format::bundle::{LockKind, Passphrase},
    node::command::{BundleImportMode, ImportedBundle},
    replica::BundleSummary,
};

use super::{
    BundleStage, DIALOG_WIDTH,
    data::{self, LockedBundle},
    export,
};
use crate::{
    command::Effect,
    page::{PageContext, long_work},
    setup::PageState,
    state::toasts::ToastKind,
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, text,
    },
};

/// A bundle to import, with the typed passphrase.
#[derive(Debug)]
pub(super) struct IncomingBundle {
    bundle: LockedBundle,
    passphrase: String,
    progress: WorkProgress,
}

impl IncomingBundle {
    fn passphrase(&self) -> Option<Passphrase> {
        (self.bundle.cover.lock_kind == LockKind::Passphrase)
            .then(|| Passphrase::new(&self.passphrase))
    }
}

/// Imports the bundle at `path`.
pub fn open_bundle(ctx: &Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    cx.page_state.bundles.backup = Some(path.clone());
    let work = move || Some(data::read_bundle_file(&path));
    cx.page_state.bundles.stage = BundleStage::Opening(Task::spawn(ctx.clone(), work));
}

/// Continues once the file is read: with the passphrase, if it needs one, or with the import.
pub(super) fn poll_opening(
    cx: &mut PageContext<'_, PageState>,
    mut opening: Task<LockedBundle, String>,
) -> BundleStage {
    let bundle = match opening.take() {
        None if opening.is_running() => return BundleStage::Opening(opening),
        None => return BundleStage::Closed,
        Some(Err(sentence)) => {
            cx.page_state.bundles.backup = None;
            return BundleStage::Failed(Advice::new(sentence, ""));
        }
        Some(Ok(bundle)) => bundle,
    };
    let is_workspace_here = cx
        .node_state
        .workspaces
        .get(&bundle.cover.workspace)
        .is_some_and(|it| !it.workspace.is_provisional);
    if is_workspace_here {
        cx.page_state.bundles.backup = None;
    }
    if !cx.node_state.workspaces.contains_key(&bundle.cover.workspace)
        && cx.node_state.unopened.is_empty()
        && cx.node_state.loading_count == 0
    {
        return BundleStage::NotJoined;
    }
    let lock_kind = bundle.cover.lock_kind;
    let incoming =
        IncomingBundle { bundle, passphrase: String::new(), progress: WorkProgress::default() };
    match (is_workspace_here, lock_kind) {
        (true, LockKind::Passphrase) => BundleStage::Locked(incoming, None),
        // Without the workspace, the bundle may be the reply to this device's request to join.
        (_, LockKind::Members) => begin_import(cx, incoming),
        (false, LockKind::Passphrase) => BundleStage::NotJoined,
    }
}

fn begin_import(cx: &mut PageContext<'_, PageState>, incoming: IncomingBundle) -> BundleStage {
    let passphrase = incoming.passphrase();
    let file = incoming.bundle.file.clone().with_progress(&incoming.progress);
    BundleStage::Importing(
        incoming,
        cx.start(ImportBundle { file, passphrase, mode: BundleImportMode::Apply }),
    )
}

/// Returns the name of the file, the workspace that it belongs to, and the time at which it was
/// made.
fn describe_cover(cx: &PageContext<'_, PageState>, incoming: &IncomingBundle) -> String {
    let cover = &incoming.bundle.cover;
    let synced = cx.node_state.workspaces.get(&cover.workspace);
    let name = synced.map_or("", |it| it.workspace.name.as_str());
    let when = labels::format_moment(cover.created);
    tr!("bundles-cover", file = &incoming.bundle.name, name = name, when = when)
}

pub(super) fn draw_passphrase_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    mut incoming: IncomingBundle,
    problem: Option<Advice>,
) -> BundleStage {
    let cover = describe_cover(cx, &incoming);
    let result = dialog::show(ui, tr!("bundles-locked"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("bundles-locked"), &cover);
        field::secret(ui, tr!("home-passphrase"), "", &mut incoming.passphrase);
        feedback::failure(ui, problem.as_ref());
        let why_not = incoming.passphrase.is_empty().then_some(tr!("home-passphrase-missing"));
        let button = Button::primary(tr!("bundles-take")).why_not(why_not);
        dialog::confirm(ui, button)
    });
    match result {
        DialogResult::Open => BundleStage::Locked(incoming, problem),
        DialogResult::With(true) => begin_import(cx, incoming),
        DialogResult::Dismissed | DialogResult::With(false) => BundleStage::Closed,
    }
}

/// Draws the details of a bundle, and its refused parts.
fn draw_summary(ui: &mut Ui, summary: &BundleSummary) {
    for line in data::describe_details(summary) {
        text::small(ui, &line);
    }
    let refusals = describe_bundle_refusals(&summary.refused).into_iter();
    feedback::warnings(
        ui,
        refusals.map(|it| Advice::new(tr!("bundles-turned-away", sentence = it), "")),
    );
}

pub(super) fn draw_import_progress(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    incoming: IncomingBundle,
    mut task: Task<ImportedBundle>,
) -> BundleStage {
    match task.take() {
        None => {
            dialog::show(ui, tr!("bundles-bundle"), DIALOG_WIDTH, |ui| {
                long_work::cancellable(ui, tr!("bundles-taking"), &incoming.progress);
                None::<()>
            });
            BundleStage::Importing(incoming, task)
        }
        Some(Ok(imported)) => finish_import(cx, imported),
        Some(Err(_)) if incoming.progress.is_cancelled() => {
            cx.page_state.bundles.backup = None;
            cx.show_warning(tr!("bundles-stopped"), tr!("bundles-stopped-remedy"));
            BundleStage::Closed
        }
        // The passphrase can be typed again; other errors are final.
        Some(Err(advice)) if incoming.bundle.cover.lock_kind == LockKind::Passphrase => {
            BundleStage::Locked(incoming, Some(advice))
        }
        Some(Err(advice)) => BundleStage::Failed(advice),
    }
}

/// Goes to the workspace of an imported bundle, and a respondent to their next step. Only a problem
/// needs a dialog.
fn finish_import(cx: &mut PageContext<'_, PageState>, imported: ImportedBundle) -> BundleStage {
    let ImportedBundle { workspace, summary } = imported;
    let Some(synced) = cx.node_state.workspaces.get(&workspace) else { return BundleStage::Closed };
    let mut is_asked = false;
    if let Some(review) = navigation::content::review_after_sync_file(&synced.workspace) {
        let situation = Situation { synced, background: cx.state.background, now: cx.now };
        is_asked = next_step::first_page(situation, Some(review)) == Screen::Answer;
        cx.push_effect(Effect::OpenSite(workspace, review.id));
    } else if cx.state.workspace != Some(workspace) || !cx.state.screen.needs_workspace() {
        cx.push_effect(Effect::Open(workspace));
    }
    if !summary.refused.is_empty() || summary.sender.is_some_and(|it| it.has_more) {
        return BundleStage::Imported(workspace, summary);
    }
    let changes = data::describe_changes(&summary);
    // A request often arrives by sync before its email is opened. It is no less a request.
    if summary.new == 0 && summary.new_files == 0 && !is_asked {
        cx.show_done(changes);
    } else {
        let shows_count = navigation::content::shows_count_of_changes(&synced.workspace);
        let changes = if shows_count { changes } else { String::new() };
        cx.show(ToastKind::Done, tr!("bundles-taken"), changes);
    }
    BundleStage::Closed
}

pub(super) fn draw_import_result(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: WorkspaceId,
    summary: BundleSummary,
) -> BundleStage {
    let synced = cx.node_state.workspaces.get(&workspace);
    let name = synced.map_or_default(|it| it.workspace.name.clone());
    let reply = synced.and_then(|it| delivery::describe_reply(&it.workspace, &summary));
    let file = reply.as_ref().and_then(|it| it.file.as_ref());
    let result = dialog::show(ui, tr!("bundles-taken"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("bundles-taken"), &tr!("bundles-taken-into", name = &name));
        text::heading(ui, &data::describe_changes(&summary));
        draw_summary(ui, &summary);
        if let Some(note) = &reply {
            ui.add_space(theme::XS);
            feedback::note_card(ui, &note.headline, &note.sentence);
        }
        let close = Button::secondary(tr!("shell-close"));
        match file {
            Some(file) => dialog::choice(ui, close, Button::primary(&file.label)),
            None => dialog::only_button(ui, close).map(|()| false),
        }
    });
    match result {
        DialogResult::Open => BundleStage::Imported(workspace, summary),
        DialogResult::With(true) => {
            export::begin_reply(cx, workspace, file.and_then(|it| it.recipient))
        }
        DialogResult::Dismissed | DialogResult::With(false) => BundleStage::Closed,
    }
}
