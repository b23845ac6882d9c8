//! Export of a bundle: packing it in the node, and saving the file.

use std::path::PathBuf;

use egui::Ui;
use muster_base::{
    ids::{MemberId, WorkspaceId},
    progress::WorkProgress,
};
use muster_core::{
    import::file_kind::FileKind,
    text::{advice::Advice, i18n::tr, labels},
    use_case::node_calls::NoteBundleSaved,
};
use muster_sync::node::command::ExportedFile;
use muster_system::output_files;

use super::{BundleStage, DIALOG_WIDTH};
use crate::{
    bridge::requests::ExportBundle,
    command::Effect,
    files,
    page::{PageContext, long_work},
    setup::PageState,
    task::Task,
    widgets::dialog,
};

/// The workspace and the readers of a bundle that the node packs.
#[derive(Debug)]
pub(super) struct PackedPurpose {
    workspace: WorkspaceId,
    /// Sentence that says who can use the file.
    sentence: String,
    /// Suggested name of the file. It names the sender, so that it differs from the files that they
    /// received.
    file_name: String,
}

/// A packed file that is being saved.
#[derive(Debug)]
pub(super) struct PackedFile {
    purpose: PackedPurpose,
    file: ExportedFile,
    saving: Task<PathBuf, String>,
    progress: WorkProgress,
}

/// Packs the changes of the shown workspace that `recipient` lacks, or else all, and asks where to
/// save them.
pub fn save_for(cx: &mut PageContext<'_, PageState>, recipient: Option<MemberId>) {
    let Some(workspace) = cx.state.workspace else { return };
    cx.page_state.bundles.stage = begin_reply(cx, workspace, recipient);
}

/// Like [`save_for`], in any workspace.
pub(super) fn begin_reply(
    cx: &mut PageContext<'_, PageState>,
    workspace: WorkspaceId,
    recipient: Option<MemberId>,
) -> BundleStage {
    let request = ExportBundle { workspace, recipient, passphrase: None };
    let purpose = PackedPurpose::new(cx, &request);
    BundleStage::Packing(purpose, cx.call(request))
}

impl PackedPurpose {
    fn new(cx: &PageContext<'_, PageState>, request: &ExportBundle) -> Self {
        let synced = cx.node_state.workspaces.get(&request.workspace);
        let kind = synced.map_or(FileKind::Bundle, |it| FileKind::for_changes_of(&it.workspace));
        let sentence = match synced.zip(request.recipient) {
            Some((synced, recipient)) if kind == FileKind::Request => {
                tr!("delivery-reply-file", name = labels::member_name(&synced.workspace, recipient))
            }
            Some((synced, recipient)) => {
                tr!("bundles-packed-for", name = labels::member_name(&synced.workspace, recipient))
            }
            None => tr!("bundles-packed-members").to_owned(),
        };
        let stem = match synced.and_then(|it| it.workspace.own_member()) {
            Some(me) if kind == FileKind::Request => {
                tr!("files-name-answers-from", name = &me.name)
            }
            Some(me) => tr!("files-name-bundle-from", name = &me.name),
            None => tr!("files-name-bundle").to_owned(),
        };
        let file_name = output_files::portable_name(&kind.file_name(&stem));
        Self { workspace: request.workspace, sentence, file_name }
    }
}

pub(super) fn draw_packing(
    ui: &mut Ui,
    purpose: PackedPurpose,
    mut task: Task<ExportedFile>,
) -> BundleStage {
    let file = match task.take() {
        Some(Ok(file)) => file,
        Some(Err(advice)) => return BundleStage::Failed(advice),
        None => {
            dialog::progress(ui, tr!("bundles-bundle"), tr!("bundles-packing"));
            return BundleStage::Packing(purpose, task);
        }
    };
    let progress = WorkProgress::default();
    let saving =
        files::save_sync_file(ui.ctx(), &purpose.file_name, file.content.clone(), progress.clone());
    BundleStage::Saving(PackedFile { purpose, file, saving, progress })
}

/// Tells the user, and the node, that the file is saved at `path`.
fn finish_saving(cx: &mut PageContext<'_, PageState>, packed: PackedFile, path: PathBuf) {
    let PackedPurpose { workspace, sentence, .. } = packed.purpose;
    let submissions = packed.file.submissions;
    if !submissions.is_empty() {
        cx.run(NoteBundleSaved { workspace, submissions });
    }
    let file = path.display().to_string();
    if packed.file.left_out > 0 {
        let headline = tr!("bundles-saved-without", file = file, n = packed.file.left_out);
        return cx.show_failure(Advice::new(headline, tr!("bundles-saved-without-remedy")));
    }
    let headline = tr!("bundles-saved", file = file);
    cx.push_effect(Effect::ShowSavedFile(path, headline, sentence));
}

pub(super) fn draw_saving(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    mut packed: PackedFile,
) -> BundleStage {
    match packed.saving.take() {
        None if packed.saving.is_running() => {
            // Until the user has chosen a path, nothing is counted.
            if packed.progress.percent().is_some() {
                dialog::show(ui, tr!("bundles-bundle"), DIALOG_WIDTH, |ui| {
                    long_work::cancellable(ui, tr!("bundles-being-saved"), &packed.progress);
                    None::<()>
                });
            }
            return BundleStage::Saving(packed);
        }
        None => {}
        Some(Ok(path)) => finish_saving(cx, packed, path),
        Some(Err(why)) => cx.show_failure(Advice::new(why, tr!("bundles-another-place"))),
    }
    BundleStage::Closed
}
