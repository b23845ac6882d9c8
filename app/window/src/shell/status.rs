//! The status at the foot of the sidebar: whether changes are saved, delivered and backed up.

use egui::Ui;
use muster_view::text::{i18n::tr, network_mode, screen::Screen};

use super::{drafts::ShellContext, sidebar::SidebarWidth};
use crate::{
    command::{Effect, WindowCommand},
    setup::safety,
    state::sync_status,
    theme::icon,
    widgets::sidebar_item::{self, StatusItem},
};

/// Draws the status. It leads to the page with devices and ways of exchange.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let Some(synced) = cx.synced_workspace() else { return };
    let (sync, saving) = (&synced.sync, cx.state.saving);
    let progress = cx.drafts.setup.folders.progress();
    let problem = sync.repair_notice.clone().or_else(|| sync.network_problem.clone());
    let icon = match (&problem, progress.is_some() || saving > 0) {
        (Some(_), _) => icon::TRIANGLE_ALERT,
        (None, true) => icon::LOADER,
        (None, false) => icon::CIRCLE_CHECK,
    };
    let label = progress
        .unwrap_or_else(|| sync_status::status_line(&synced.workspace, sync, saving, cx.now));
    let command = WindowCommand::Go(Screen::People);
    let hint = problem.as_deref().unwrap_or(command.label().title);
    let item = StatusItem { icon, label: &label, hint, narrow: width == SidebarWidth::Narrow };
    let mut is_pressed = sidebar_item::status(ui, &item).clicked();
    if let Some(hint) = &network_mode::describe_missing_relay(sync) {
        let item = StatusItem { icon: icon::WIFI_OFF, label: tr!("shell-no-relay"), hint, ..item };
        is_pressed |= sidebar_item::status(ui, &item).clicked();
    }
    if is_pressed {
        cx.push_effect(Effect::Run(command));
    }
    safety::draw_status(ui, &mut cx.for_setup());
}
