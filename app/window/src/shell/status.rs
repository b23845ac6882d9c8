//! The status line at the foot of the sidebar: whether the devices agree, and anything urgent about saving and backup.

use egui::Ui;
use muster_view::{
    review::devices::DeviceAgreement,
    text::{labels, safety::SafetyFinding, screen::Screen},
};

use super::{devices, drafts::ShellContext, sidebar::SidebarWidth};
use crate::{
    command::{Effect, WindowCommand},
    page::rights::shown_safety,
    setup::{exchange, safety},
    state::sync_status::{self, StatusEntry, Urgency},
    theme::icon,
    widgets::sidebar_item::{self, StatusItem},
};

/// Draws the status line. In a team, a statement about saving or backup gets a line only if it is urgent.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let Some(synced) = cx.synced_workspace() else { return };
    let mut entries =
        sync_status::statements(&synced.workspace, &synced.sync, cx.state.saving, cx.now);
    entries.extend(exchange::data::findings(synced, shown_safety(cx)));
    entries.extend(
        cx.drafts.setup.folders.progress().map(|it| StatusEntry::new(Urgency::Working, it)),
    );
    let key_label = SafetyFinding::PlainKey.label();
    entries.retain(|it| it.text != key_label);
    let Some(entry) = entries.iter().min_by_key(|it| it.urgency) else { return };
    let agreement = DeviceAgreement::new(synced, cx.review().map(AsRef::as_ref), cx.now);
    if let Some(agreement) = &agreement {
        devices::ui(ui, cx, agreement, &labels::capitalize(&entry.text), width);
    }
    if agreement.is_none() || entry.urgency <= Urgency::Risk {
        draw_entry(ui, cx, entry, width);
    }
}

/// Draws a statement. It leads to Sync and backup, or to the recovery code that it asks for.
fn draw_entry(ui: &mut Ui, cx: &mut ShellContext<'_>, entry: &StatusEntry, width: SidebarWidth) {
    let command = WindowCommand::Go(Screen::Exchange);
    let item = StatusItem {
        icon: exchange::urgency_icon(entry.urgency),
        label: &labels::capitalize(&entry.text),
        hint: if entry.detail.is_empty() { command.label().title } else { &entry.detail },
        narrow: width == SidebarWidth::Narrow,
    };
    if sidebar_item::status(ui, &item).clicked() {
        if entry.text == SafetyFinding::CodeNotWrittenDown.label() {
            safety::open(ui.ctx(), &mut cx.for_setup());
        } else {
            cx.push_effect(Effect::Run(command));
        }
    }
}

/// Draws a line of its own while there is something to lose and the key is unprotected. It opens the dialog that
/// protects the key.
pub(super) fn draw_key_warning(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let finding = SafetyFinding::PlainKey;
    let Some(shown) = shown_safety(cx).filter(|it| it.status().contains(&finding)) else { return };
    let item = StatusItem {
        icon: icon::TRIANGLE_ALERT,
        label: &finding.label(),
        hint: &finding.describe(&shown.synced.workspace.name),
        narrow: width == SidebarWidth::Narrow,
    };
    if sidebar_item::status(ui, &item).clicked() {
        safety::open(ui.ctx(), &mut cx.for_setup());
    }
}
