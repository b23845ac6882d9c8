//! The dialog with the recovery code, the backup folder and the protection of the key. It opens by
//! itself only for the code, once there is something to lose.

mod data;

use std::path::{Path, PathBuf};

use egui::{Context, Ui};
use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::{
        add_folder::{AddFolder, FolderAdded},
        protect_key::{KeyChoice, ProtectKey},
        safety::{WorkspaceSafety, usual_backup_folder},
    },
    text::{advice::Advice, i18n::tr},
};
use muster_sync::{node::state::SafetyStep, store::KeyProtection, transport::folder::FolderKind};

use self::data::SafetyForm;
use super::PageState;
use crate::{
    files,
    page::{PageContext, recovery_code::CodeDialog, rights::shown_safety},
    task::Task,
    theme::icon,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, picker, text,
    },
};

/// The dialog, and the steps that were begun for the workspace in this session.
#[derive(Debug, Default)]
pub struct SafetyDialogState {
    dialog: Option<SafetyDialog>,
    /// The automatic move of the key. A failure isn't reported: Sync and backup offers to protect
    /// the key.
    moving_key: Option<Task<()>>,
    /// The backup folder that is being added, and the choices that are carried out only if that
    /// works.
    adding: Option<(Task<FolderAdded>, Option<ProtectKey>)>,
    /// The user's choices while they are carried out. They go on if the dialog is closed.
    securing: Task<()>,
    /// Whether the user has been made to take the recovery code.
    was_code_required: bool,
}

impl SafetyDialogState {
    pub(super) fn is_open(&self) -> bool {
        self.dialog.is_some()
    }
}

/// The thing to set up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    /// The backup.
    Backup,
    /// The protection of the key.
    Key,
    /// A passphrase for the key.
    Passphrase,
    /// The recovery code, which has become due. A backup may follow.
    Code,
}

#[derive(Debug)]
struct SafetyDialog {
    form: SafetyForm,
    subject: Subject,
    /// The first step, while this device keeps the recovery code.
    code: Option<CodeDialog>,
    /// The search for a cloud folder, or the user's choice of a folder.
    choosing: Task<PathBuf, String>,
    /// Reason why the last attempt failed.
    problem: Option<Advice>,
}

/// Opens the dialog for the workspace shown.
pub fn open(ctx: &Context, cx: &mut PageContext<'_, PageState>, subject: Subject) {
    let Some(safety) = shown_safety(cx) else { return };
    let wants_folder = match subject {
        Subject::Backup => safety.needs_backup(),
        Subject::Code => safety.offers_backup_with_code(),
        Subject::Key | Subject::Passphrase => false,
    };
    let search = safety.location.cloud_search.clone();
    let choosing = match usual_backup_folder(cx.node_state) {
        _ if !wants_folder => Task::Idle,
        Some(usual) => Task::Done(Ok(usual.to_owned())),
        None => Task::spawn(ctx.clone(), move || search.find_folder().map(|it| Ok(it.path))),
    };
    let form = SafetyForm::new(safety, subject);
    let code =
        if subject == Subject::Code { CodeDialog::required() } else { CodeDialog::default() };
    let code = safety.synced.sync.safety.keeps_recovery_code.then_some(code);
    cx.page_state.safety.dialog =
        Some(SafetyDialog { form, subject, code, choosing, problem: None });
}

/// Opens the dialog when the recovery code becomes due. Returns whether it is open for that reason:
/// other dialogs then wait.
pub(crate) fn interrupts(ctx: &Context, cx: &mut PageContext<'_, PageState>) -> bool {
    let Some(safety) = shown_safety(cx) else { return false };
    let state = &cx.page_state.safety;
    let may_open = !state.is_open() && !state.was_code_required && cx.read_only().is_none();
    if may_open && cx.state.screen.needs_workspace() && safety.is_due(SafetyStep::Code) {
        cx.page_state.safety.was_code_required = true;
        open(ctx, cx, Subject::Code);
    }
    cx.page_state.safety.dialog.as_ref().is_some_and(|it| it.subject == Subject::Code)
}

/// Moves the key into the keychain when that is due, and reports the outcome of the dialog.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    let Some(safety) = shown_safety(cx) else { return };
    if let Some((mut adding, request)) =
        cx.page_state.safety.adding.take_if(|(task, _)| !task.poll().is_running())
    {
        cx.page_state.safety.securing = match adding.take() {
            Some(Ok(_)) => protect_key(cx, request),
            Some(Err(failure)) => Task::Done(Err(failure)),
            None => Task::Idle,
        };
    }
    let state = &mut cx.page_state.safety;
    match (state.securing.take(), &mut state.dialog) {
        (None, _) => {}
        (Some(Err(failure)), Some(dialog)) => dialog.problem = Some(failure),
        (Some(Err(failure)), None) => cx.show_failure(failure),
        (Some(Ok(())), _) => state.dialog = None,
    }
    let state = &cx.page_state.safety;
    // The user may be about to choose another protection.
    let is_choosing = state.dialog.as_ref().is_some_and(|it| it.form.key.is_some());
    let is_idle = state.moving_key.is_none() && !is_choosing && !state.securing.is_running();
    if is_idle && cx.read_only().is_none() && safety.is_due(SafetyStep::KeyProtection) {
        let workspace = safety.synced.workspace.id;
        cx.page_state.safety.moving_key =
            Some(cx.start(ProtectKey { workspace, key: KeyChoice::Keychain }));
    }
}

fn protect_key(cx: &mut PageContext<'_, PageState>, request: Option<ProtectKey>) -> Task<()> {
    let Some(request) = request else { return Task::Done(Ok(())) };
    // Whatever becomes of the user's choice, the keychain isn't asked again before the next start.
    cx.page_state.safety.moving_key = Some(Task::Idle);
    cx.start(request)
}

fn apply_choices(cx: &mut PageContext<'_, PageState>, workspace: WorkspaceId, form: &SafetyForm) {
    let request = form.to_request(workspace);
    match form.folder.clone() {
        Some(path) => {
            let adding =
                cx.start(AddFolder { workspace, path, kind: FolderKind::Backup, replaces: None });
            cx.page_state.safety.adding = Some((adding, request));
        }
        None => cx.page_state.safety.securing = protect_key(cx, request),
    }
}

/// Draws the dialog if it is open.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(safety) = shown_safety(cx) else { return };
    let Some(mut open) = cx.page_state.safety.dialog.take() else { return };
    open.poll();
    if let Some(code) = &mut open.code {
        match code.ui(ui, cx, safety.synced, open.form.folder.as_deref()) {
            DialogResult::Open => return cx.page_state.safety.dialog = Some(open),
            DialogResult::With(true)
                if open.subject != Subject::Code || safety.offers_backup_with_code() =>
            {
                open.code = None;
            }
            DialogResult::With(_) | DialogResult::Dismissed => return,
        }
    }
    let is_working =
        cx.page_state.safety.securing.is_running() || cx.page_state.safety.adding.is_some();
    let waiting = is_working.then(|| tr!("safety-working").to_owned());
    let (title, about) = if open.has_folder_section() {
        (tr!("safety-title"), tr!("safety-folder-about"))
    } else {
        (tr!("safety-open"), "")
    };
    let lacks_folder = open.lacks_folder(safety);
    let result = dialog::show(ui, title, 560.0, |ui| {
        dialog::head(ui, title, about);
        dialog::scrolled(ui, |ui| open.draw_sections(ui, safety));
        feedback::failure(ui, open.problem.as_ref());
        let why_not = waiting.or_else(|| open.form.why_not());
        let label =
            if open.form.folder.is_some() { tr!("safety-start") } else { tr!("safety-done") };
        let style = if lacks_folder { Button::secondary } else { Button::primary };
        let confirm = style(label).ignores_enter().why_not(why_not.as_deref());
        dialog::choice(ui, Button::secondary(tr!("safety-later")), confirm)
    });
    match result {
        DialogResult::Open => {}
        DialogResult::With(true) => {
            open.problem = None;
            apply_choices(cx, safety.synced.workspace.id, &open.form);
            ui.ctx().request_repaint();
        }
        DialogResult::With(false) | DialogResult::Dismissed => return,
    }
    cx.page_state.safety.dialog = Some(open);
}

impl SafetyDialog {
    fn poll(&mut self) {
        self.form.folder = self.choosing.take().and_then(Result::ok).or(self.form.folder.take());
    }

    fn has_folder_section(&self) -> bool {
        matches!(self.subject, Subject::Backup | Subject::Code)
    }

    /// Returns whether choosing a folder is the next step.
    fn lacks_folder(&self, safety: WorkspaceSafety<'_>) -> bool {
        self.has_folder_section() && self.form.folder.is_none() && !safety.has_backup_folder()
    }

    fn draw_sections(&mut self, ui: &mut Ui, safety: WorkspaceSafety<'_>) {
        if self.has_folder_section() {
            self.draw_folder(ui, safety);
        }
        if let Some(chosen) = self.form.key {
            layout::card(ui, |ui| self.draw_key(ui, chosen, safety));
        }
    }

    fn draw_folder(&mut self, ui: &mut Ui, safety: WorkspaceSafety<'_>) {
        let style = if self.lacks_folder(safety) { Button::primary } else { Button::secondary };
        let mut warnings = Vec::new();
        for finding in safety.findings() {
            let sentence = finding.describe(&safety.synced.workspace.name);
            match finding.outside_remedy() {
                Some(remedy) => warnings.push(Advice::new(sentence, remedy)),
                None if !finding.is_warning() => drop(text::body(ui, &sentence)),
                // The other sections and the choice below remove these warnings.
                None => {}
            }
        }
        feedback::warnings(ui, warnings);
        if let Some(folder) = &self.form.folder {
            text::code(ui, &folder.display().to_string());
        }
        ui.horizontal_wrapped(|ui| {
            let has_one = self.form.folder.is_some() || safety.has_backup_folder();
            let label =
                if has_one { tr!("safety-folder-other") } else { tr!("safety-folder-choose") };
            if style(label).ignores_enter().icon(icon::FOLDER_OPEN).ui(ui).clicked() {
                let title = tr!("safety-folder-title");
                let keep = |it: &Path| Ok(it.to_owned());
                self.choosing = files::open_folder_with(ui.ctx(), title, keep);
            }
            if self.form.folder.is_some()
                && Button::ghost(tr!("safety-folder-none")).ui(ui).clicked()
            {
                self.form.folder = None;
            }
        });
    }

    fn draw_key(&mut self, ui: &mut Ui, chosen: KeyProtection, safety: WorkspaceSafety<'_>) {
        text::strong(ui, tr!("safety-key-title"));
        let options = data::key_options(safety.location.kind);
        let names: Vec<&str> = options.iter().map(|&(_, name, _)| name).collect();
        let index = options.iter().position(|&(protection, ..)| protection == chosen);
        let pressed =
            ui.horizontal(|ui| picker::segmented(ui, tr!("safety-key-title"), &names, index));
        if let Some((protection, _, about)) = pressed.inner.or(index).and_then(|it| options.get(it))
        {
            self.form.key = Some(*protection);
            text::small(ui, about);
        }
        if self.form.key == Some(KeyProtection::Passphrase) {
            let hint = tr!(
                "safety-passphrase-short",
                n = muster_sync::format::bundle::Passphrase::SHORTEST
            );
            field::secret(ui, tr!("safety-passphrase-new"), &hint, &mut self.form.passphrase);
            field::secret(ui, tr!("safety-passphrase-again"), "", &mut self.form.repeated);
        }
    }
}
