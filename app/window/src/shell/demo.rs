//! The controls of `muster demo`: taking a device offline, and opening a colleague's window.

use egui::{Ui, ViewportCommand, pos2, vec2};
use muster_core::{
    people::devices::DeviceAgreement,
    text::{advice::Advice, i18n::tr},
};
use muster_demo::Colleagues;
use muster_sync::{format::address::NetworkMode, node::state::SyncedWorkspace};

use super::drafts::ShellContext;
use crate::{
    BARS_HEIGHT,
    bridge::requests::GoOnline,
    command::Effect,
    task::Task,
    theme,
    widgets::{Button, feedback},
};

/// A half of the monitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Side {
    Left,
    Right,
}

/// Moves the window to one half of the monitor. Under Wayland only its size changes.
pub(crate) fn move_to(ctx: &egui::Context, side: Side) {
    let Some(monitor) = ctx.input(|it| it.viewport().monitor_size) else { return };
    let half = vec2(monitor.x / 2.0, ctx.content_rect().height().min(monitor.y - BARS_HEIGHT));
    let left = if side == Side::Left { 0.0 } else { half.x };
    ctx.send_viewport_cmd(ViewportCommand::Maximized(false));
    ctx.send_viewport_cmd(ViewportCommand::InnerSize(half));
    ctx.send_viewport_cmd(ViewportCommand::OuterPosition(pos2(left, 0.0)));
}

/// Says whose window this is and what to try next, with the switch for its network. Half a laptop's screen has no room
/// for the sidebar's labels, so there it says whether the devices agree.
pub(super) fn draw_banner(ui: &mut Ui, cx: &mut ShellContext<'_>, synced: &SyncedWorkspace) {
    let workspace = &synced.workspace;
    let Some(me) = workspace.me.and_then(|it| workspace.members.get(&it)) else { return };
    let name = me.name.as_str();
    let agreement = DeviceAgreement::new(synced, cx.review().map(AsRef::as_ref), cx.now)
        .filter(|_| ui.ctx().content_rect().width() < theme::NARROW);
    let (text, button, mode) = if synced.sync.mode == NetworkMode::Off {
        (tr!("shell-demo-offline", name = name), tr!("shell-demo-go-online"), NetworkMode::Loopback)
    } else if let Some(agreement) = agreement {
        let text = tr!("shell-demo-status", name = name, status = agreement.headline());
        (text, tr!("shell-demo-go-offline"), NetworkMode::Off)
    } else if cx.state.demo_colleagues().is_some() {
        (tr!("shell-demo-first", name = name), tr!("shell-demo-go-offline"), NetworkMode::Off)
    } else {
        (tr!("shell-demo-colleague", name = name), tr!("shell-demo-go-offline"), NetworkMode::Off)
    };
    if feedback::notice(ui, &text, Some(button)) {
        cx.send(GoOnline { workspace: workspace.id, mode });
    }
}

/// Draws the link that opens the window of `device` beside this one.
pub(super) fn draw_open_link(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    colleagues: &Colleagues,
    device: &str,
) {
    if Button::link(tr!("shell-demo-open")).ui(ui).clicked() {
        let (task, responder) = Task::start();
        let ctx = ui.ctx().clone();
        let headline = tr!("shell-demo-failed");
        let report = move |outcome: std::io::Result<()>| {
            responder.respond(outcome.map_err(|err| Advice::new(headline, err.to_string())));
            ctx.request_repaint();
        };
        colleagues.open_window(device, Box::new(report));
        cx.push_effect(Effect::ReportFailure(task));
        move_to(ui.ctx(), Side::Left);
        ui.close();
    }
}
