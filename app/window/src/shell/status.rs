//! The status line at the foot of the sidebar: the most urgent statement about saving, delivery and backup.

use egui::Ui;
use muster_view::text::{labels, screen::Screen};

use super::{drafts::ShellContext, sidebar::SidebarWidth};
use crate::{
    command::{Effect, WindowCommand},
    page::rights::shown_safety,
    setup::exchange,
    state::sync_status::{self, StatusEntry, Urgency},
    widgets::sidebar_item::{self, StatusItem},
};

/// Draws the status line. It leads to Sync and backup, which has all statements.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let Some(synced) = cx.synced_workspace() else { return };
    let mut entries =
        sync_status::statements(&synced.workspace, &synced.sync, cx.state.saving, cx.now);
    entries.extend(exchange::data::findings(synced, shown_safety(cx)));
    entries.extend(
        cx.drafts.setup.folders.progress().map(|it| StatusEntry::new(Urgency::Working, it)),
    );
    let Some(entry) = entries.iter().min_by_key(|it| it.urgency) else { return };
    let command = WindowCommand::Go(Screen::Exchange);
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
