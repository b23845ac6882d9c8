//! The status line at the foot of the sidebar: whether the devices agree, and anything urgent about
//! saving and backup.

use egui::Ui;
use muster_core::{
    people::devices::DeviceAgreement,
    setup::safety::WorkspaceSafety,
    text::{i18n::tr, labels},
};

use super::{devices, page_states::ShellContext, sidebar::SidebarWidth};
use crate::{
    command::{Effect, WindowCommand},
    page::rights::shown_safety,
    setup::{exchange, safety},
    state::sync_status::{StatusEntry, Urgency},
    theme::icon,
    widgets::sidebar_item::{self, StatusItem},
};

/// Draws the status line. In a team, a statement about saving or backup gets a line only if it is
/// urgent.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let Some(synced) = cx.synced_workspace() else { return };
    let entries = exchange::data::status(&cx.for_setup(), synced);
    let Some(entry) = entries.first() else { return };
    let agreement = DeviceAgreement::new(synced, cx.review().map(AsRef::as_ref), cx.now);
    if let Some(agreement) = &agreement {
        devices::ui(ui, cx, agreement, &labels::capitalize(&entry.text), width);
    }
    if agreement.is_none() || entry.urgency <= Urgency::Risk {
        draw_entry(ui, cx, entry, width);
    }
}

/// Draws a statement. It leads to Sync and backup.
fn draw_entry(ui: &mut Ui, cx: &mut ShellContext<'_>, entry: &StatusEntry, width: SidebarWidth) {
    let command = WindowCommand::SyncAndBackup;
    let item = StatusItem {
        icon: exchange::urgency_icon(entry.urgency),
        label: &labels::capitalize(&entry.text),
        hint: if entry.detail.is_empty() { command.label().title } else { &entry.detail },
        narrow: width == SidebarWidth::Narrow,
    };
    if sidebar_item::status(ui, &item).clicked() {
        cx.push_effect(Effect::Run(command));
    }
}

/// Offers the backup as a next step, in a line of its own.
pub(super) fn draw_backup_step(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let Some(shown) = shown_safety(cx).filter(WorkspaceSafety::suggests_backup) else { return };
    let item = StatusItem {
        icon: icon::HARD_DRIVE,
        label: tr!("safety-title"),
        hint: &tr!("safety-about", name = &shown.synced.workspace.name),
        narrow: width == SidebarWidth::Narrow,
    };
    if sidebar_item::status(ui, &item).clicked() {
        safety::open(ui.ctx(), &mut cx.for_setup(), safety::Subject::Backup);
    }
}
