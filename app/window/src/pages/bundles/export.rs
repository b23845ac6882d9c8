//! Export of a bundle, or of a need file: choosing the content, packing it in the node, and saving the file.
//!
//! A *need file* lists the changes that a device already has, so that a bundle for that device can leave them out.

use std::path::PathBuf;

use egui::{ScrollArea, Ui};
use muster_sync::{
    bundle::{LockKind, NeedFile},
    node::command::ExportedFile,
};
use muster_view::text::{advice::Advice, i18n::tr};

use super::{
    BundleStage, DIALOG_WIDTH,
    data::{self, BundleContent, BundleForm},
    draw_progress,
};
use crate::{
    bridge::requests::{CreateNeedFile, ExportBundle},
    command::Effect,
    pages::{
        PageContext,
        files::{self, BackgroundTask},
    },
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, ToggleState,
        dialog::{self, DialogResult},
        feedback, field, layout, text,
    },
};

/// The dialog that exports a bundle.
#[derive(Debug, Default)]
pub(super) struct ExportDialog {
    form: BundleForm,
    /// The need file that is being read, with its name.
    opening: Option<BackgroundTask<(String, NeedFile)>>,
    /// Reason why the last need file can't be used.
    problem: Option<String>,
}

/// Kind of a file that the node packs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PackedKind {
    /// A bundle that the devices of all members can open.
    ForMembers,
    /// A bundle that opens with the passphrase.
    WithPassphrase,
    /// A list of the changes that this device already has.
    NeedFile,
}

impl PackedKind {
    /// Returns the suggested file name.
    fn file_name(self) -> &'static str {
        // Not translated: names of files.
        match self {
            Self::ForMembers | Self::WithPassphrase => "muster.bundle",
            Self::NeedFile => "muster.need",
        }
    }

    fn headline(self) -> &'static str {
        match self {
            Self::ForMembers | Self::WithPassphrase => tr!("bundles-packed"),
            Self::NeedFile => tr!("bundles-need-ready"),
        }
    }

    fn sentence(self) -> &'static str {
        match self {
            Self::ForMembers => tr!("bundles-packed-members"),
            Self::WithPassphrase => tr!("bundles-packed-words"),
            Self::NeedFile => tr!("bundles-need-about"),
        }
    }
}

/// A packed file that can be saved.
#[derive(Debug)]
pub(super) struct PackedFile {
    kind: PackedKind,
    /// The file, or the reason why it couldn't be packed.
    result: Result<ExportedFile, Advice>,
    saving: Option<BackgroundTask<PathBuf>>,
    /// Reason why the last attempt to save it failed.
    problem: Option<String>,
}

/// Opens the dialog that exports a bundle.
pub fn begin_export(cx: &mut PageContext<'_>) {
    cx.drafts.bundles.stage = BundleStage::Choosing(ExportDialog::default());
}

/// Writes a need file: a list of the changes that this device already has.
pub fn write_need(cx: &mut PageContext<'_>) {
    let Some(workspace) = cx.state.workspace else { return };
    cx.drafts.bundles.stage =
        BundleStage::Packing(PackedKind::NeedFile, cx.call(CreateNeedFile { workspace }));
}

pub(super) fn draw_export_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    mut export: ExportDialog,
) -> BundleStage {
    if let Some(opened) = export.opening.as_ref().and_then(BackgroundTask::result) {
        export.opening = None;
        match opened {
            None => {}
            Some(Ok((_, need))) if Some(need.workspace) != cx.state.workspace => {
                export.problem = Some(tr!("bundles-other-need").to_owned());
            }
            Some(Ok(need)) => export.form.need = Some(need),
            Some(Err(sentence)) => export.problem = Some(sentence),
        }
    }
    let result = dialog::show(ui, tr!("bundles-write"), DIALOG_WIDTH, |ui| {
        let sentence = tr!("bundles-write-about");
        dialog::head(ui, tr!("bundles-write"), sentence);
        // In a window of little height the choices scroll, so that the buttons stay in sight.
        let available = (ui.ctx().content_rect().height() - 220.0).max(120.0);
        ScrollArea::vertical()
            .max_height(available)
            .min_scrolled_height(available)
            .auto_shrink([false, true])
            .show(ui, |ui| {
                ui.spacing_mut().item_spacing.y = theme::XS;
                draw_content_choice(ui, &mut export);
                ui.add_space(theme::S);
                draw_lock_choice(ui, &mut export.form);
            });
        dialog::buttons(ui, |ui| {
            let button = Button::primary(tr!("bundles-pack"))
                .icon(icon::PACKAGE)
                .why_not(export.form.why_not());
            let is_confirmed = button.ui(ui).clicked();
            let is_cancelled = Button::secondary(tr!("bundles-cancel")).ui(ui).clicked();
            (is_confirmed || is_cancelled).then_some(is_confirmed)
        })
    });
    match (result, cx.state.workspace) {
        (DialogResult::Open, Some(_)) => BundleStage::Choosing(export),
        (DialogResult::With(true), Some(workspace)) => {
            let (need, passphrase) = (export.form.need_file(), export.form.passphrase());
            let kind = if passphrase.is_some() {
                PackedKind::WithPassphrase
            } else {
                PackedKind::ForMembers
            };
            BundleStage::Packing(kind, cx.call(ExportBundle { workspace, need, passphrase }))
        }
        (DialogResult::Dismissed | DialogResult::With(_) | DialogResult::Open, _) => {
            BundleStage::Closed
        }
    }
}

fn draw_content_choice(ui: &mut Ui, export: &mut ExportDialog) {
    text::caption(ui, tr!("bundles-what"));
    let form = &mut export.form;
    let choices = [
        (BundleContent::All, tr!("bundles-all"), tr!("bundles-all-about")),
        (BundleContent::Missing, tr!("bundles-lacking"), tr!("bundles-lacking-about")),
    ];
    for (content, label, explanation) in choices {
        if draw_choice(ui, label, explanation, form.content == content) {
            form.content = content;
        }
    }
    if form.content != BundleContent::Missing {
        return;
    }
    ui.horizontal(|ui| {
        if Button::secondary(tr!("bundles-open-need")).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
            export.problem = None;
            export.opening =
                Some(files::open_with(ui.ctx(), tr!("bundles-open-need-title"), |path| {
                    data::read_need_file(files::read_small_file(path)?)
                }));
        }
        if let Some((name, _)) = &form.need {
            text::body(ui, name);
        }
    });
    if let Some(sentence) = &export.problem {
        feedback::error_card(ui, sentence, "", None);
    }
}

fn draw_lock_choice(ui: &mut Ui, form: &mut BundleForm) {
    text::caption(ui, tr!("bundles-who-opens"));
    let choices = [
        (LockKind::Members, tr!("bundles-members"), tr!("bundles-members-about")),
        (LockKind::Passphrase, tr!("bundles-words"), tr!("bundles-words-about")),
    ];
    for (lock, label, explanation) in choices {
        if draw_choice(ui, label, explanation, form.lock == lock) {
            form.lock = lock;
        }
    }
    if form.lock == LockKind::Passphrase {
        field::secret(
            ui,
            tr!("bundles-passphrase"),
            tr!("bundles-passphrase-hint"),
            &mut form.passphrase,
        );
        field::secret(ui, tr!("bundles-passphrase-again"), "", &mut form.passphrase_again);
    }
}

pub(super) fn draw_packing(
    ui: &mut Ui,
    kind: PackedKind,
    mut task: Task<ExportedFile>,
) -> BundleStage {
    let Some(result) = task.take() else {
        draw_progress(ui, tr!("bundles-packing"));
        return BundleStage::Packing(kind, task);
    };
    BundleStage::Packed(PackedFile { kind, result, saving: None, problem: None })
}

pub(super) fn draw_packed_file(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    mut packed: PackedFile,
) -> BundleStage {
    if let Some(saved) = packed.saving.as_ref().and_then(BackgroundTask::result) {
        packed.saving = None;
        match saved {
            None => {}
            Some(Err(sentence)) => packed.problem = Some(sentence),
            Some(Ok(path)) => {
                let headline = tr!("bundles-saved", file = path.display().to_string());
                cx.push_effect(Effect::ShowSavedFile(
                    path,
                    headline,
                    packed.kind.sentence().to_owned(),
                ));
                return BundleStage::Closed;
            }
        }
    }
    let result = dialog::show(ui, tr!("bundles-save-title"), DIALOG_WIDTH, |ui| {
        match &packed.result {
            Ok(ExportedFile { bytes, envelopes, .. }) => {
                dialog::head(ui, packed.kind.headline(), packed.kind.sentence());
                let (n, size) = (*envelopes, bytes.len().div_ceil(1024));
                let sentence = match packed.kind {
                    PackedKind::ForMembers | PackedKind::WithPassphrase => {
                        tr!("bundles-holds", n = n, size = size)
                    }
                    PackedKind::NeedFile => tr!("bundles-names", n = n, size = size),
                };
                text::body(ui, &sentence);
            }
            Err(advice) => {
                dialog::head(ui, tr!("bundles-not-packed"), "");
                feedback::error_card(ui, &advice.headline, &advice.remedy, None);
            }
        }
        if let Some(sentence) = &packed.problem {
            feedback::error_card(ui, sentence, tr!("bundles-another-place"), None);
        }
        dialog::buttons(ui, |ui| {
            let busy = packed.saving.is_some().then_some(tr!("bundles-being-saved"));
            let is_confirmed = packed.result.is_ok()
                && Button::primary(tr!("bundles-save"))
                    .icon(icon::SAVE)
                    .why_not(busy)
                    .ui(ui)
                    .clicked();
            let is_closed = Button::secondary(tr!("bundles-close")).ui(ui).clicked();
            (is_confirmed || is_closed).then_some(is_confirmed)
        })
    });
    match (result, &packed.result) {
        (DialogResult::With(true), Ok(ExportedFile { bytes, .. })) => {
            packed.problem = None;
            packed.saving =
                Some(files::save_bytes(ui.ctx(), packed.kind.file_name(), bytes.clone()));
            BundleStage::Packed(packed)
        }
        (DialogResult::Open, _) => BundleStage::Packed(packed),
        (DialogResult::Dismissed | DialogResult::With(_), _) => BundleStage::Closed,
    }
}

/// Draws one of several choices, with an explanation below its label. Returns whether it was pressed.
fn draw_choice(
    ui: &mut Ui,
    label: &str,
    explanation: &str,
    is_chosen: impl Into<ToggleState>,
) -> bool {
    let is_chosen = is_chosen.into();
    let name = format!("{label}: {explanation}");
    let row = layout::row_button(ui, &name, is_chosen, |ui| {
        text::icon(ui, if is_chosen.is_on() { icon::CIRCLE_DOT } else { icon::CIRCLE });
        ui.vertical(|ui| {
            ui.spacing_mut().item_spacing.y = 0.0;
            text::strong(ui, label);
            text::small(ui, explanation);
        });
    });
    row.clicked()
}
