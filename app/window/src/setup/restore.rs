//! The one dialog that takes the recovery code. It asks for a copy of the workspace, unless this
//! device has one.

use std::path::{Path, PathBuf};

use egui::Ui;
use muster_base::{ids::WorkspaceId, progress::WorkProgress};
use muster_core::{
    setup::restore::{Restore, asks_for_owner, is_about_old_code},
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
};
use muster_sync::{
    format::{
        address::DeviceAddress,
        bundle::{LockKind, Passphrase},
        keys::identity::RecoverySecret,
    },
    node::command::{RestoreRequest, RestoreSource},
};

use crate::{
    command::Effect,
    files,
    page::PageContext,
    route::Route,
    setup::{
        PageState,
        bundles::data::{LockedBundle, read_bundle_file},
    },
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, text,
    },
};

/// Input of the dialog.
#[derive(Debug, Default)]
pub struct RestoreState {
    opening: Task<Backup, String>,
    /// The chosen backup, or the reason why it can't be read.
    backup: Option<Result<Backup, String>>,
    /// Address of a colleague's device. It is used if no backup is chosen.
    address: String,
    /// Passphrase of the bundle, or token of the relay in the address.
    secret: String,
    code: String,
    /// Name of the user.
    owner: String,
    takes_over: bool,
    allows_old_code: bool,
    /// Whether the backup is a workspace of this device whose key can't be unlocked.
    is_locked: bool,
    /// Whether that is because its passphrase is forgotten.
    had_passphrase: bool,
    /// The reading of a sync file.
    progress: WorkProgress,
}

#[derive(Debug)]
enum Backup {
    Bundle(LockedBundle),
    Folder(PathBuf),
    ThisDevice(WorkspaceId),
}

impl RestoreState {
    fn parse_address(&self) -> Result<DeviceAddress, String> {
        match self.address.trim() {
            "" => Err(tr!("welcome-restore-choose-first").to_owned()),
            text => text.parse().map_err(|err| advice::headlines::address_headline(&err)),
        }
    }

    /// Returns the recovery code, or a sentence about missing or invalid input.
    fn check(&self) -> Result<RecoverySecret, String> {
        if !matches!(self.backup, Some(Ok(_))) {
            self.parse_address()?;
        }
        if self.code.trim().is_empty() {
            return Err(tr!("people-code-first").to_owned());
        }
        RecoverySecret::parse(&self.code)
            .map_err(|err| advice::headlines::recovery_headline(err).to_owned())
    }

    fn to_request(&self, device: String) -> Option<RestoreRequest> {
        let source = match &self.backup {
            Some(Ok(Backup::Bundle(bundle))) => {
                let passphrase = has_passphrase(bundle).then(|| Passphrase::new(&self.secret));
                let file = bundle.file.clone().with_progress(&self.progress);
                RestoreSource::Bundle { file, passphrase }
            }
            Some(Ok(Backup::Folder(path))) => RestoreSource::DataFolder(path.clone()),
            Some(Ok(Backup::ThisDevice(workspace))) => RestoreSource::ThisDevice(*workspace),
            Some(Err(_)) | None => RestoreSource::Device {
                address: self.parse_address().ok()?,
                relay_token: self.secret.trim().parse().ok(),
            },
        };
        let owner =
            Some(self.owner.trim().to_owned()).filter(|it| !(self.is_locked && it.is_empty()));
        Some(RestoreRequest {
            source,
            code: self.check().ok()?,
            owner,
            allows_new_owner: self.takes_over,
            allows_old_code: self.allows_old_code,
            device,
        })
    }
}

fn has_passphrase(bundle: &LockedBundle) -> bool {
    bundle.cover.lock_kind == LockKind::Passphrase
}

/// Draws the button that opens the dialog.
pub(crate) fn draw_button(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let button = Button::ghost(tr!("welcome-restore")).icon(icon::LIFE_BUOY);
    if button.why_not(cx.state.read_only.as_deref()).ui(ui).clicked() {
        cx.page_state.restore = Some(RestoreState::default());
    }
}

/// Opens the dialog for the workspace at `path`, whose key can't be unlocked.
pub(crate) fn open_for_locked(cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    let mut unopened = cx.node_state.unopened.iter();
    let had_passphrase = unopened.any(|it| it.path == path && !it.needs_keychain);
    let backup = Some(Ok(Backup::Folder(path)));
    cx.page_state.restore =
        Some(RestoreState { backup, is_locked: true, had_passphrase, ..RestoreState::default() });
}

/// Opens the dialog for the workspace shown.
pub(super) fn open_for_shown(cx: &mut PageContext<'_, PageState>) {
    let backup = cx.state.workspace.map(|it| Ok(Backup::ThisDevice(it)));
    cx.page_state.restore = Some(RestoreState { backup, ..RestoreState::default() });
}

/// Opens the dialog with the backup at `path`, which is a folder or a bundle.
pub(crate) fn open_backup(ctx: &egui::Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    let opening = Task::spawn(ctx.clone(), move || {
        Some(if path.is_dir() {
            Ok(Backup::Folder(path))
        } else {
            read_bundle_file(&path).map(Backup::Bundle)
        })
    });
    cx.page_state.restore = Some(RestoreState { opening, ..RestoreState::default() });
}

/// Draws the dialog, if it is open.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(state) = &mut cx.page_state.restore else { return };
    state.backup = state.opening.take().or(state.backup.take());
    let request = &cx.page_state.welcome.restoring;
    let result = dialog::show(ui, tr!("welcome-restore"), 540.0, |ui| {
        let is_here = matches!(state.backup, Some(Ok(Backup::ThisDevice(_))));
        if is_here {
            dialog::head(ui, tr!("welcome-restore"), tr!("people-recover-means"));
        } else if state.is_locked {
            dialog::head(ui, tr!("welcome-restore"), tr!("safety-keychain-enter-about"));
        } else {
            dialog::head(ui, tr!("welcome-restore"), tr!("welcome-restore-about"));
        }
        field::field(ui, tr!("people-code"), tr!("people-code-hint"), &mut state.code);
        if !is_here {
            if !state.is_locked {
                ui.add_space(theme::XS);
                draw_source(ui, state);
            }
            let hint = tr!("welcome-restore-owner-hint");
            field::field(ui, tr!("welcome-restore-owner"), hint, &mut state.owner);
        } else if Button::link(tr!("continue-no-code")).ui(ui).clicked() {
            cx.effects.push(Effect::Route(Route::ContinueWorkspace));
            return Some(false);
        }
        draw_confirmations(ui, state, request.error());
        let problem = state.check().err();
        if let Some(problem) = problem.as_ref().filter(|_| !state.code.trim().is_empty()) {
            text::small(ui, problem);
        }
        feedback::failure(ui, request.error());
        let waiting = request.is_running().then_some(tr!("welcome-restoring"));
        if let Some(sentence) = waiting {
            feedback::waiting_for(ui, sentence, state.progress.percent());
        }
        let restore = Button::primary(tr!("welcome-restore-button"));
        let unnamed = (!is_here && !state.is_locked && state.owner.trim().is_empty())
            .then_some(tr!("join-name-first"));
        dialog::confirm(ui, restore.why_not(waiting.or(problem.as_deref()).or(unnamed)))
    });
    match result {
        DialogResult::Open => {}
        DialogResult::With(true) => {
            if let Some(request) = state.to_request(cx.state.settings.device_name()) {
                cx.page_state.welcome.restoring = cx.start_quietly(Restore(request));
            }
        }
        DialogResult::Dismissed | DialogResult::With(false) => {
            let progress = state.progress.clone();
            cx.page_state.restore = None;
            if progress.percent().is_some() {
                progress.cancel();
                let welcome = &mut cx.page_state.welcome;
                welcome.cancelled_restoring = std::mem::take(&mut welcome.restoring);
                cx.show_warning(tr!("bundles-stopped"), tr!("welcome-restore-stopped"));
            }
            // The dialog has shown a failure already.
            drop(cx.page_state.welcome.restoring.take());
        }
    }
}

/// Draws the ticks that `failure` calls for, and those that the user has set.
fn draw_confirmations(ui: &mut Ui, state: &mut RestoreState, failure: Option<&Advice>) {
    if state.allows_old_code || failure.is_some_and(is_about_old_code) {
        field::bare_tick(ui, &mut state.allows_old_code, tr!("welcome-restore-old-code"));
    }
    if state.takes_over || failure.is_some_and(asks_for_owner) {
        field::bare_tick(ui, &mut state.takes_over, tr!("succession-takes-over"));
    }
}

/// Closes the dialog and opens the workspace once it is restored. A failure becomes a message if
/// the dialog is closed.
pub(super) fn finish_restoring(cx: &mut PageContext<'_, PageState>) {
    if let Some(mut outcome) = cx.page_state.welcome.restoring.take_value() {
        let had_passphrase = cx.page_state.restore.take().is_some_and(|it| it.had_passphrase);
        cx.push_effect(Effect::Open(outcome.facts.workspace));
        if had_passphrase {
            cx.route(Route::SetPassphrase);
        }
        // The earlier device is listed at once where it can be revoked.
        if let Some(me) = outcome.facts.member.filter(|_| outcome.facts.has_earlier_device) {
            cx.route(Route::DevicesOf(me));
        }
        if !outcome.facts.is_incomplete && outcome.facts.has_earlier_device {
            let next = if outcome.facts.has_colleagues {
                tr!("welcome-restored-next")
            } else {
                tr!("welcome-restored-next-alone")
            };
            outcome.details.push(next.to_owned());
        }
        cx.show_outcome(&outcome);
    } else if cx.page_state.restore.is_none()
        && let Some(Err(failure)) = cx.page_state.welcome.restoring.take()
    {
        cx.show_failure(failure);
    }
}

/// Draws the buttons that choose a backup, and the fields that the chosen source needs.
fn draw_source(ui: &mut Ui, state: &mut RestoreState) {
    ui.horizontal(|ui| {
        let file = tr!("welcome-restore-file");
        let folder = tr!("welcome-restore-folder");
        if Button::secondary(folder).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
            let choose = |it: &Path| Ok(Backup::Folder(it.to_owned()));
            state.opening = files::open_folder_with(ui.ctx(), folder, choose);
        }
        if Button::secondary(file).icon(icon::PACKAGE).ui(ui).clicked() {
            state.opening =
                files::open_with(ui.ctx(), file, |it| read_bundle_file(it).map(Backup::Bundle));
        }
    });
    ui.add_space(theme::XS);
    match &state.backup {
        Some(Ok(Backup::Bundle(bundle))) => {
            text::strong(ui, &bundle.name);
            if has_passphrase(bundle) {
                field::secret(ui, tr!("welcome-restore-passphrase"), "", &mut state.secret);
            }
            return;
        }
        Some(Ok(Backup::Folder(path))) => {
            text::strong(ui, &path.display().to_string());
            return;
        }
        Some(Err(sentence)) => drop(feedback::error_card(ui, sentence, "", None)),
        Some(Ok(Backup::ThisDevice(_))) | None => {}
    }
    field::field(
        ui,
        tr!("welcome-restore-address"),
        tr!("welcome-restore-address-hint"),
        &mut state.address,
    );
    if state.parse_address().is_ok_and(|it| it.relay.is_some()) {
        field::secret(ui, tr!("welcome-restore-token"), "", &mut state.secret);
    }
}
