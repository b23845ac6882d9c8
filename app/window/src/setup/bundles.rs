//! Dialogs that export a bundle (a file with changes for other members' devices), or import one.

pub mod data;
mod export;
mod import;

use std::path::PathBuf;

use egui::Ui;
use muster_base::ids::WorkspaceId;
use muster_core::text::{advice::Advice, i18n::tr};
use muster_sync::{
    node::command::{ExportedFile, ImportedBundle},
    replica::BundleSummary,
};

use super::{PageState, restore};
use crate::{
    page::PageContext,
    task::Task,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback,
    },
};
use data::LockedBundle;
use export::{PackedFile, PackedPurpose};
use import::IncomingBundle;

pub use export::save_for;
pub use import::open_bundle;

/// Width of the dialogs.
const DIALOG_WIDTH: f32 = 500.0;

/// The dialog, while it is open.
#[derive(Debug, Default)]
pub struct BundleState {
    stage: BundleStage,
    /// The file that is being opened, as long as it may be a backup of a workspace that isn't here.
    backup: Option<PathBuf>,
}

impl BundleState {
    pub(crate) fn is_open(&self) -> bool {
        !matches!(self.stage, BundleStage::Closed)
    }
}

/// Step of the dialog: first those of an export, then those of an import.
#[derive(Debug, Default)]
enum BundleStage {
    #[default]
    Closed,
    /// The node packs a file.
    Packing(PackedPurpose, Task<ExportedFile>),
    /// The file is packed, but not saved yet.
    Saving(PackedFile),
    /// A bundle is being read from the disk.
    Opening(Task<LockedBundle, String>),
    /// The user types the passphrase. Holds the reason if the last one was wrong.
    Locked(IncomingBundle, Option<Advice>),
    /// The bundle is being imported.
    Importing(IncomingBundle, Task<ImportedBundle>),
    /// The bundle was imported, but parts were refused or are missing.
    Imported(WorkspaceId, BundleSummary),
    /// The bundle could not be packed, read or imported. Nothing has changed.
    Failed(Advice),
    /// The file belongs to a workspace that this device doesn't have.
    NotJoined,
}

/// Draws the dialog, whatever page is shown.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let stage = std::mem::take(&mut cx.page_state.bundles.stage);
    cx.page_state.bundles.stage = match stage {
        BundleStage::Closed => {
            cx.page_state.bundles.backup = None;
            BundleStage::Closed
        }
        BundleStage::Packing(purpose, task) => export::draw_packing(ui, purpose, task),
        BundleStage::Saving(packed) => export::draw_saving(ui, cx, packed),
        BundleStage::Opening(opening) => import::poll_opening(cx, opening),
        BundleStage::Locked(incoming, problem) => {
            import::draw_passphrase_dialog(ui, cx, incoming, problem)
        }
        BundleStage::Importing(incoming, task) => {
            import::draw_import_progress(ui, cx, incoming, task)
        }
        BundleStage::Imported(workspace, summary) => {
            import::draw_import_result(ui, cx, workspace, summary)
        }
        BundleStage::Failed(problem) => draw_failure(ui, cx, problem),
        BundleStage::NotJoined => draw_not_joined(ui, cx),
    };
}

fn draw_not_joined(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) -> BundleStage {
    let result = dialog::show(ui, tr!("bundles-bundle"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("bundles-not-here"), tr!("bundles-not-here-remedy"));
        dialog::choice(
            ui,
            Button::secondary(tr!("welcome-restore")),
            Button::primary(tr!("shell-close")),
        )
    });
    if result == DialogResult::With(false)
        && let Some(path) = cx.page_state.bundles.backup.take()
    {
        restore::open_backup(ui.ctx(), cx, path);
    }
    if result == DialogResult::Open { BundleStage::NotJoined } else { BundleStage::Closed }
}

fn draw_failure(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, problem: Advice) -> BundleStage {
    let result = dialog::show(ui, tr!("bundles-bundle"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("bundles-cant"), "");
        let offer = cx.page_state.bundles.backup.as_ref().map(|_| tr!("welcome-restore"));
        if feedback::error_card(ui, &problem.headline, &problem.remedy, offer)
            && let Some(path) = cx.page_state.bundles.backup.take()
        {
            restore::open_backup(ui.ctx(), cx, path);
            return Some(());
        }
        dialog::only_button(ui, Button::secondary(tr!("shell-close")))
    });
    if result == DialogResult::Open { BundleStage::Failed(problem) } else { BundleStage::Closed }
}
