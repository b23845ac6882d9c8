//! The recovery code on Sync and backup: an owner replaces it, and another member enters it to become an owner.

use egui::Ui;
use muster_model::{refusal::Refusal, rights::Permission, workspace::Workspace};
use muster_sync::identity::RecoverySecret;
use muster_view::text::{advice, i18n::tr, safety::may_enter_code};

use crate::{
    bridge::requests::Recover,
    page::PageContext,
    route::Route,
    setup::Drafts,
    theme::icon,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, text,
    },
};

/// The open dialog.
#[derive(Debug)]
pub(super) enum RecoveryDialog {
    Replace,
    /// Holds the code as typed.
    Enter(String),
}

/// Draws the button that opens the dialog which applies to the user.
pub(super) fn draw_button(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    let (label, permission, dialog) = if workspace.may(Permission::UseRecoveryCode)
        == Err(Refusal::OwnerAlready)
    {
        (tr!("people-deed-replace-code"), Permission::ReplaceRecoveryCode, RecoveryDialog::Replace)
    } else {
        (
            tr!("people-deed-recover"),
            Permission::UseRecoveryCode,
            RecoveryDialog::Enter(String::new()),
        )
    };
    let why_not = cx.why_not(permission);
    if Button::secondary(label).icon(icon::KEY_ROUND).why_not(why_not.as_deref()).ui(ui).clicked() {
        cx.drafts.exchange.recovery = Some(dialog);
    }
    let check = Button::secondary(tr!("safety-code-check")).icon(icon::KEY_ROUND);
    if only_checks_code(cx) && check.why_not(cx.read_only()).ui(ui).clicked() {
        cx.drafts.exchange.recovery = Some(RecoveryDialog::Enter(String::new()));
    }
}

/// Returns whether entering the code would only show that the user has it.
fn only_checks_code(cx: &PageContext<'_, Drafts>) -> bool {
    cx.synced_workspace().is_some_and(|it| {
        it.workspace.may(Permission::UseRecoveryCode).is_err() && may_enter_code(it).is_ok()
    })
}

/// Draws the dialog while it is open.
pub(super) fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let (Some(workspace), Some(mut open)) = (cx.workspace(), cx.drafts.exchange.recovery.take())
    else {
        return;
    };
    let result = match &mut open {
        RecoveryDialog::Replace => confirm_replacement(ui, cx, workspace),
        RecoveryDialog::Enter(typed) => ask_for_code(ui, cx, workspace, typed),
    };
    if result == DialogResult::Open {
        cx.drafts.exchange.recovery = Some(open);
    }
}

fn confirm_replacement(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    workspace: &Workspace,
) -> DialogResult<bool> {
    let title = tr!("people-replace-code-title");
    let why_not = cx.why_not(Permission::ReplaceRecoveryCode);
    let result = dialog::show(ui, title, 440.0, |ui| {
        dialog::head(ui, title, tr!("people-replace-code-means"));
        dialog::confirm(
            ui,
            Button::primary(tr!("people-replace-code-button")).why_not(why_not.as_deref()),
        )
    });
    if result == DialogResult::With(true) {
        cx.route(Route::ReplaceRecoveryCode(workspace.id));
    }
    result
}

fn ask_for_code(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    workspace: &Workspace,
    typed: &mut String,
) -> DialogResult<bool> {
    let (title, meaning, label) = if only_checks_code(cx) {
        (
            tr!("safety-code-check"),
            tr!("safety-code-check-about").to_owned(),
            tr!("safety-code-check-button"),
        )
    } else if workspace.needs_recovery_code() {
        let meaning = format!("{}.", tr!("explain-warning-needs-recovery-code"));
        (tr!("people-reopen-title"), meaning, tr!("people-reopen-button"))
    } else {
        (
            tr!("people-recover-title"),
            tr!("people-recover-means").to_owned(),
            tr!("people-recover-button"),
        )
    };
    let refusal = if only_checks_code(cx) { None } else { cx.why_not(Permission::UseRecoveryCode) };
    let result = dialog::show(ui, title, 480.0, |ui| {
        dialog::head(ui, title, &meaning);
        field::secret(ui, tr!("people-code"), tr!("people-code-hint"), typed);
        let mut why_not = refusal.as_deref();
        if let Err(err) = RecoverySecret::parse(typed) {
            why_not = why_not.or(Some(tr!("people-code-first")));
            if !typed.trim().is_empty() {
                text::small(ui, advice::headlines::recovery_headline(err));
            }
        }
        if Button::link(tr!("continue-no-code")).ui(ui).clicked() {
            cx.route(Route::ContinueWorkspace);
            return Some(false);
        }
        dialog::confirm(ui, Button::primary(label).why_not(why_not))
    });
    if result == DialogResult::With(true)
        && let Ok(code) = RecoverySecret::parse(typed)
    {
        cx.send(Recover { workspace: workspace.id, code });
    }
    result
}
