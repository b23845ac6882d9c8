//! A recovery code in a dialog, with the buttons that print, save and copy it.

use std::path::{Path, PathBuf};

use egui::{Context, Ui};
use muster_core::{
    import::file_kind::client_file_name,
    setup::safety,
    text::{escape_xml, i18n::tr},
    use_case::node_calls::EraseRecoveryCode,
};
use muster_sync::{format::keys::identity::RecoverySecret, node::state::SyncedWorkspace};
use muster_system::decrypted_copies::DecryptedCopy;

use crate::{
    bridge::requests::ReadKeptCode,
    command::{Effect, Effects},
    files,
    page::PageContext,
    state::toasts::ToastKind,
    task::Task,
    theme::icon,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, layout, text,
    },
};

// Not translated: names of files.
const CODE_FILE: &str = "muster-recovery-code";
const PAGE_FILE: &str = "muster-recovery-code.html";

/// A recovery code with the places in which it must not be saved.
#[derive(Clone, Copy)]
#[expect(missing_debug_implementations, reason = "the code must not reach a log")]
pub struct ShownCode<'a> {
    pub code: &'a str,
    /// The workspace that it restores.
    pub synced: Option<&'a SyncedWorkspace>,
    /// A backup folder that is chosen, and not added yet.
    pub new_folder: Option<&'a Path>,
    pub data_dir: Option<&'a Path>,
}

impl ShownCode<'_> {
    fn workspace_name(&self) -> &str {
        self.synced.map_or("", |it| &it.workspace.name)
    }

    fn save(&self, ctx: &Context) -> Task<PathBuf, String> {
        let added = self.synced.iter().flat_map(|it| &it.sync.folders).map(|it| it.path.as_path());
        let folders: Vec<PathBuf> =
            added.chain(self.new_folder).chain(self.data_dir).map(Path::to_owned).collect();
        let text = RecoverySecret::file_text(self.code, self.workspace_name());
        // Not translated: a file extension.
        let name = client_file_name(&[CODE_FILE, self.workspace_name()], "txt");
        files::save_checked(
            ctx,
            tr!("safety-code-save-title"),
            &name,
            text.into_bytes(),
            move |path| {
                safety::check_code_file(path, folders.iter().map(PathBuf::as_path))
                    .map_err(|it| it.headline)
            },
        )
    }

    /// Returns a web page that opens the browser's print dialog.
    fn to_page(self) -> String {
        let title = tr!("safety-code-page-title", name = self.workspace_name());
        let about = tr!("safety-code-page-about");
        let code = self.code;
        let title = escape_xml(&title);
        // Not translated: markup.
        format!(
            "<!doctype html><meta charset=utf-8><title>{title}</title>\
             <body onload=print() style='font-family:sans-serif'><h2>{title}</h2>\
             <p style='font:1.6em monospace'>{code}</p><p>{about}</p>"
        )
    }
}

/// Copies of a recovery code that the user asked for.
#[derive(Debug, Default)]
pub struct CodeCopies {
    saving: Task<PathBuf, String>,
    /// The file that holds the code, or the reason why it wasn't written.
    saved: Option<Result<PathBuf, String>>,
    printing: Task<DecryptedCopy, String>,
    /// The page that is printed. It is deleted with this value, when the dialog closes.
    page: Option<DecryptedCopy>,
    is_copied: bool,
}

impl CodeCopies {
    /// Returns whether the code was printed, saved or copied.
    pub fn has_any(&self) -> bool {
        self.is_copied || self.page.is_some() || matches!(self.saved, Some(Ok(_)))
    }

    /// Draws the code and its buttons.
    pub fn ui(&mut self, ui: &mut Ui, effects: &mut Effects, shown: ShownCode<'_>) {
        self.poll(effects);
        layout::card(ui, |ui| {
            text::big_code(ui, shown.code);
        });
        ui.horizontal_wrapped(|ui| {
            let style = if self.has_any() { Button::secondary } else { Button::primary };
            if style(tr!("safety-code-print"))
                .ignores_enter()
                .icon(icon::FILE_TEXT)
                .ui(ui)
                .clicked()
            {
                let page = shown.to_page().into_bytes();
                self.printing = files::copy_read_only(ui.ctx(), PAGE_FILE, page);
            }
            if Button::secondary(tr!("shell-recovery-save")).icon(icon::SAVE).ui(ui).clicked() {
                self.saving = shown.save(ui.ctx());
            }
            if Button::secondary(tr!("shell-copy")).icon(icon::COPY).ui(ui).clicked() {
                self.is_copied = true;
                effects.push(Effect::Copy(shown.code.to_owned(), tr!("shell-recovery-dialog")));
            }
        });
        match &self.saved {
            Some(Ok(path)) => {
                let headline = tr!("shell-recovery-saved", path = path.display().to_string());
                feedback::note_card(ui, &headline, tr!("shell-recovery-saved-means"));
            }
            Some(Err(sentence)) => {
                feedback::error_card(ui, sentence, tr!("safety-code-in-folder-remedy"), None);
            }
            None => {}
        }
    }

    fn poll(&mut self, effects: &mut Effects) {
        self.saved = self.saving.take().or(self.saved.take());
        match self.printing.take() {
            Some(Ok(page)) => {
                effects.push(Effect::OpenFile(page.path().to_owned()));
                self.page = Some(page);
            }
            Some(Err(sentence)) => {
                effects.push(Effect::ShowMessage(ToastKind::Error, sentence, String::new()));
            }
            None => {}
        }
    }
}

/// The dialog that hands over the recovery code which this device still keeps, and then erases it.
#[derive(Debug, Default)]
pub struct CodeDialog {
    /// Whether the user can't go on without the code.
    is_required: bool,
    code: Option<Task<Option<RecoverySecret>>>,
    copies: CodeCopies,
    erasing: Task<()>,
}

impl CodeDialog {
    /// Returns one that only taking the code closes.
    pub fn required() -> Self {
        Self { is_required: true, ..Self::default() }
    }

    /// Draws the dialog. The result says whether the user has the code. `new_folder` is about to
    /// become a backup.
    pub fn ui<D>(
        &mut self,
        ui: &mut Ui,
        cx: &mut PageContext<'_, D>,
        synced: &SyncedWorkspace,
        new_folder: Option<&Path>,
    ) -> DialogResult<bool> {
        let workspace = synced.workspace.id;
        if self.erasing.poll().value().is_some() {
            return DialogResult::With(true);
        }
        let reading = self.code.get_or_insert_with(|| cx.call(ReadKeptCode { workspace }));
        reading.poll();
        let code = reading.value().and_then(Option::as_ref).map(RecoverySecret::to_text);
        let failure = reading.error().or(self.erasing.error());
        // A fault must not lock the user out of their data.
        let can_wait = !self.is_required || failure.is_some();
        self.copies.poll(cx.effects);
        // A click on Copy counts from the next frame, so that only one button is blue.
        let has_code = self.copies.has_any();
        let title = tr!("shell-recovery-title");
        let result = dialog::show(ui, title, 560.0, |ui| {
            dialog::head(ui, title, tr!("safety-code-about"));
            if let Some(code) = &code {
                let shown = ShownCode {
                    code,
                    synced: Some(synced),
                    new_folder,
                    data_dir: cx.state.data_dir.as_deref(),
                };
                dialog::scrolled(ui, |ui| self.copies.ui(ui, cx.effects, shown));
            }
            feedback::failure(ui, failure);
            let label = tr!("state-direct-continue");
            let confirm = if has_code {
                Button::primary(label)
                    .why_not(self.erasing.is_running().then_some(tr!("safety-working")))
            } else {
                Button::secondary(label).why_not(Some(tr!("safety-code-take-first")))
            };
            if can_wait {
                dialog::choice(ui, Button::secondary(tr!("safety-later")), confirm.ignores_enter())
            } else {
                dialog::only_button(ui, confirm.ignores_enter()).map(|()| true)
            }
        });
        match result {
            DialogResult::With(true) => self.erasing = cx.start(EraseRecoveryCode { workspace }),
            DialogResult::With(false) | DialogResult::Dismissed if can_wait => return result,
            DialogResult::Open | DialogResult::With(false) | DialogResult::Dismissed => {}
        }
        DialogResult::Open
    }
}
