//! Import of a bundle: reading the file, asking for its passphrase, and applying its changes.
//!
//! There is no preview: these are the changes that a connection or a folder would bring unasked.

use std::path::PathBuf;

use egui::{Context, Ui};
use muster_base::ids::{MemberId, WorkspaceId};
use muster_core::{
    collect::delivery,
    navigation::screen::Screen,
    text::{advice::Advice, explain::describe_bundle_refusals, i18n::tr, labels},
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
    bridge::requests::ImportBundle,
    command::Effect,
    page::PageContext,
    setup::Drafts,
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
}

impl IncomingBundle {
    fn passphrase(&self) -> Option<Passphrase> {
        (self.bundle.cover.lock_kind == LockKind::Passphrase)
            .then(|| Passphrase::new(&self.passphrase))
    }
}

/// Imports the bundle at `path`, unless the node is busy with another one.
pub fn open_bundle(ctx: &Context, cx: &mut PageContext<'_, Drafts>, path: PathBuf) {
    if matches!(cx.drafts.bundles.stage, BundleStage::Importing(..) | BundleStage::Packing(..)) {
        return;
    }
    cx.drafts.bundles.backup = Some(path.clone());
    let work = move || Some(data::read_bundle_file(&path));
    cx.drafts.bundles.stage = BundleStage::Opening(Task::spawn(ctx.clone(), work));
}

/// Continues once the file is read: with the passphrase, if it needs one, or with the import.
pub(super) fn poll_opening(
    cx: &mut PageContext<'_, Drafts>,
    mut opening: Task<LockedBundle, String>,
) -> BundleStage {
    let bundle = match opening.take() {
        None if opening.is_running() => return BundleStage::Opening(opening),
        None => return BundleStage::Closed,
        Some(Err(sentence)) => {
            cx.drafts.bundles.backup = None;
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
        cx.drafts.bundles.backup = None;
    }
    let lock_kind = bundle.cover.lock_kind;
    let incoming = IncomingBundle { bundle, passphrase: String::new() };
    match (is_workspace_here, lock_kind) {
        (true, LockKind::Passphrase) => BundleStage::Locked(incoming, None),
        // Without the workspace, the bundle may be the reply to this device's request to join.
        (_, LockKind::Members) => begin_import(cx, incoming),
        (false, LockKind::Passphrase) => {
            let remedy = tr!("bundles-not-here-remedy");
            BundleStage::Failed(Advice::new(tr!("bundles-not-here"), remedy))
        }
    }
}

fn begin_import(cx: &mut PageContext<'_, Drafts>, incoming: IncomingBundle) -> BundleStage {
    let (passphrase, bytes) = (incoming.passphrase(), incoming.bundle.bytes.clone());
    BundleStage::Importing(
        incoming,
        cx.call(ImportBundle { bytes, passphrase, mode: BundleImportMode::Apply }),
    )
}

/// Returns the name of the file, the workspace that it belongs to, and the time at which it was made.
fn describe_cover(cx: &PageContext<'_, Drafts>, incoming: &IncomingBundle) -> String {
    let cover = &incoming.bundle.cover;
    let synced = cx.node_state.workspaces.get(&cover.workspace);
    let name = synced.map_or("", |it| it.workspace.name.as_str());
    let when = labels::format_moment(cover.created);
    tr!("bundles-cover", file = &incoming.bundle.name, name = name, when = when)
}

pub(super) fn draw_passphrase_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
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
    incoming: IncomingBundle,
    mut task: Task<ImportedBundle>,
) -> BundleStage {
    match task.take() {
        None => {
            dialog::progress(ui, tr!("bundles-bundle"), tr!("bundles-taking"));
            BundleStage::Importing(incoming, task)
        }
        Some(Ok(imported)) => BundleStage::Imported(imported.workspace, imported.summary),
        // The passphrase can be typed again; other errors are final.
        Some(Err(advice)) if incoming.bundle.cover.lock_kind == LockKind::Passphrase => {
            BundleStage::Locked(incoming, Some(advice))
        }
        Some(Err(advice)) => BundleStage::Failed(advice),
    }
}

/// Step that the user takes after an import.
#[derive(Clone, Copy)]
enum AfterImport {
    OpenWorkspace,
    ReplyTo(Option<MemberId>),
    Close,
}

pub(super) fn draw_import_result(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    workspace: WorkspaceId,
    summary: BundleSummary,
) -> BundleStage {
    let synced = cx.node_state.workspaces.get(&workspace);
    let name = synced.map(|it| it.workspace.name.clone()).unwrap_or_default();
    let reply = synced.and_then(|it| delivery::describe_reply(&it.workspace, &summary));
    let is_elsewhere = cx.state.workspace != Some(workspace) || cx.state.screen == Screen::Home;
    let result = dialog::show(ui, tr!("bundles-taken"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("bundles-taken"), &tr!("bundles-taken-into", name = &name));
        text::heading(ui, &data::describe_changes(&summary));
        draw_summary(ui, &summary);
        if let Some(note) = &reply {
            ui.add_space(theme::XS);
            feedback::note_card(ui, &note.headline, &note.sentence);
        }
        dialog::buttons(ui, |ui| {
            let open = tr!("home-open", name = &name);
            let step = match reply.as_ref().and_then(|it| it.file.as_ref()) {
                Some(file) => Some((&file.label, AfterImport::ReplyTo(file.recipient))),
                None => is_elsewhere.then_some((&open, AfterImport::OpenWorkspace)),
            };
            if let Some((label, step)) = step
                && Button::primary(label).ui(ui).clicked()
            {
                return Some(step);
            }
            Button::secondary(tr!("shell-close")).ui(ui).clicked().then_some(AfterImport::Close)
        })
    });
    match result {
        DialogResult::Open => BundleStage::Imported(workspace, summary),
        DialogResult::With(AfterImport::OpenWorkspace) => {
            cx.push_effect(Effect::Open(workspace));
            BundleStage::Closed
        }
        DialogResult::With(AfterImport::ReplyTo(member)) => {
            export::begin_reply(cx, workspace, member)
        }
        DialogResult::Dismissed | DialogResult::With(AfterImport::Close) => BundleStage::Closed,
    }
}
