//! Saves the report for support.

use egui::Ui;
use muster_core::text::{advice::Advice, i18n::tr};
use muster_sync::node::state::NodeState;
use muster_system::diagnostics;

use crate::{files, page::PageContext, setup::PageState, widgets::Button};

// Not translated: the report is in English.
const FILE_NAME: &str = "muster-support.txt";

pub(super) fn draw_link(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(data_dir) = &cx.state.data_dir else { return };
    let busy =
        cx.page_state.settings.support_report.is_running().then_some(tr!("bundles-being-saved"));
    let button = Button::link(tr!("settings-support-save")).why_not(busy);
    if button.ui(ui).clicked() {
        let data_dir = data_dir.clone();
        let state = NodeState::clone(cx.node_state);
        let make =
            move || Ok((diagnostics::support_report(&data_dir, &state, &[]).into_bytes(), ()));
        cx.page_state.settings.support_report = files::save_with(ui.ctx(), FILE_NAME, make);
    }
}

/// Shows the outcome, even if the user has left the page.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    match cx.page_state.settings.support_report.take() {
        Some(Ok((path, ()))) => {
            cx.show_saved_file(path, tr!("settings-support-saved"), tr!("settings-support-about"));
        }
        Some(Err(why)) => cx.show_failure(Advice::new(why, tr!("bundles-another-place"))),
        None => {}
    }
}
