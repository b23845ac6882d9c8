//! The rows for the backup and the recovery code in Sync and backup.

use egui::Ui;
use muster_core::{
    setup::{folder, safety::backup_folders},
    text::{day::format_ago, i18n::tr},
};
use muster_model::rights::Permission;
use muster_sync::{
    node::state::SyncedWorkspace, replica::CodeAccess, transport::folder::FolderKind,
};

use super::{Step, draw_state};
use crate::{
    page::{PageContext, rights::shown_safety},
    route::Route,
    setup::{PageState, restore, safety},
    theme::{
        self,
        icon::{self, Icon},
    },
    widgets::{
        Button,
        dialog::{self, DialogResult},
        layout, text,
    },
};

pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    draw_row(ui, icon::HARD_DRIVE, tr!("people-backup"), |ui| draw_backup(ui, cx, synced));
    layout::rule(ui);
    draw_row(ui, icon::KEY_ROUND, tr!("people-code"), |ui| draw_code(ui, cx, synced));
}

/// Draws a row like that of a switch. It gets a tick if `state` returns `true`.
fn draw_row(ui: &mut Ui, symbol: Icon, title: &str, state: impl FnOnce(&mut Ui) -> bool) {
    let colors = theme::colors(ui);
    ui.horizontal_top(|ui| {
        text::icon_in(ui, symbol, 18.0, colors.muted);
        let is_done = ui.vertical(|ui| {
            ui.set_width((ui.available_width() - theme::XL - theme::S).max(0.0));
            ui.spacing_mut().item_spacing.y = 2.0;
            text::strong(ui, title);
            state(ui)
        });
        if is_done.inner {
            text::named_icon(ui, icon::CHECK, colors.good.ink, tr!("safety-in-order"));
        }
    });
}

/// Returns whether a backup has everything.
fn draw_backup(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) -> bool {
    let latest = backup_folders(synced).max_by_key(|it| it.written);
    let mut state = vec![
        latest.map_or_else(|| tr!("safety-no-backup").to_owned(), |it| folder::name(&it.path)),
    ];
    state.extend(latest.and_then(|it| it.written).map(|it| format_ago(it, cx.now)));
    draw_state(ui, &state.join(", "), |ui| {
        if latest.is_some_and(|it| it.kind == FolderKind::Backup) {
            let change = Button::link(tr!("state-direct-change")).name(tr!("safety-change-backup"));
            if change.ui(ui).clicked() {
                cx.page_state.exchange.step = Some(Step::Folders(FolderKind::Backup));
            }
        } else if shown_safety(cx).is_some() {
            let label =
                if latest.is_some() { tr!("safety-add-backup") } else { tr!("safety-set-up") };
            if Button::link(label).why_not(cx.read_only()).ui(ui).clicked() {
                safety::open(ui.ctx(), cx, safety::Subject::Backup);
            }
        }
    });
    latest.zip(shown_safety(cx)).is_some_and(|(folder, safety)| safety.is_backed_up_in(folder))
}

/// Returns whether the user has the current code.
fn draw_code(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) -> bool {
    let SyncedWorkspace { workspace, sync } = synced;
    let why_not = cx.read_only();
    if sync.safety.keeps_recovery_code {
        draw_state(ui, tr!("safety-code-not-written"), |ui| {
            if Button::link(tr!("safety-code-show")).why_not(why_not).ui(ui).clicked() {
                safety::open(ui.ctx(), cx, safety::Subject::Backup);
            }
        });
        return false;
    }
    let is_owner = workspace.may(Permission::ReplaceRecoveryCode).is_ok();
    let is_known = is_owner && sync.safety.code_access == CodeAccess::Known;
    let state = if is_known { tr!("safety-code-written") } else { tr!("safety-code-elsewhere") };
    draw_state(ui, state, |ui| {
        if (!is_known || workspace.may(Permission::UseRecoveryCode).is_ok())
            && Button::link(tr!("welcome-restore")).why_not(why_not).ui(ui).clicked()
        {
            cx.page_state.exchange.is_open = false;
            restore::open_for_shown(cx);
        }
        if is_owner && Button::link(tr!("safety-code-replace")).why_not(why_not).ui(ui).clicked() {
            cx.page_state.exchange.step = Some(Step::ReplaceCode);
        }
    });
    is_known
}

/// Asks before the recovery code is replaced. Returns whether the dialog stays open.
pub(super) fn confirm_replacement(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
) -> bool {
    let title = tr!("people-replace-code-title");
    let result = dialog::show(ui, title, 440.0, |ui| {
        dialog::head(ui, title, tr!("people-replace-code-means"));
        dialog::confirm(ui, Button::primary(tr!("people-replace-code-button")))
    });
    if result == DialogResult::With(true) {
        cx.page_state.exchange.is_open = false;
        cx.route(Route::ReplaceRecoveryCode(synced.workspace.id));
    }
    result == DialogResult::Open
}
