//! The controls of `muster demo`: taking a device offline, and opening a colleague's window.

use std::{io, thread};

use egui::{Ui, ViewportCommand, pos2, vec2};
use muster_core::{
    navigation::screen::Screen,
    people::devices::DeviceAgreement,
    text::{advice::Advice, i18n::tr},
    use_case::node_calls::GoOnline,
};
use muster_demo::Colleagues;
use muster_sync::{format::address::NetworkMode, node::state::SyncedWorkspace};

use super::page_states::ShellContext;
use crate::{
    BARS_HEIGHT, app,
    command::Effect,
    task::Task,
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

/// Closes a colleague's window once the first window has closed, which ends this process's standard
/// input.
pub(crate) fn close_with_first(ctx: &egui::Context) {
    let ctx = ctx.clone();
    let wait = move || {
        drop(io::copy(&mut io::stdin(), &mut io::sink()));
        app::close_without_asking(&ctx);
    };
    if let Err(err) = thread::Builder::new().spawn(wait) {
        tracing::info!(%err, "this window stays open after the first");
    }
}

/// Invites the experiment while the device is offline, and says afterwards whether the devices
/// agree.
pub(super) fn draw_banner(ui: &mut Ui, cx: &mut ShellContext<'_>, synced: &SyncedWorkspace) {
    let workspace = &synced.workspace;
    let Some(me) = workspace.me.and_then(|it| workspace.members.get(&it)) else { return };
    let name = me.name.as_str();
    if synced.sync.mode == NetworkMode::Off {
        let text = tr!("shell-demo-offline", name = name);
        if feedback::notice(ui, &text, Some(tr!("shell-demo-go-online"))) {
            cx.run(GoOnline { workspace: workspace.id, mode: NetworkMode::Loopback });
            cx.push_effect(Effect::Go(Screen::Result));
        }
        return;
    }
    let review = cx.review().map(AsRef::as_ref);
    let Some(agreement) = DeviceAgreement::new(synced, review, cx.now) else { return };
    let text = tr!("shell-demo-status", name = name, status = agreement.headline());
    if feedback::notice(ui, &text, Some(tr!("shell-demo-go-offline"))) {
        cx.run(GoOnline { workspace: workspace.id, mode: NetworkMode::Off });
    }
}

/// Opens the window of `device` beside this one. The task ends when that window has closed.
pub(crate) fn open_beside(ctx: &egui::Context, colleagues: &Colleagues, device: &str) -> Task<()> {
    let (task, responder) = Task::start();
    let window = ctx.clone();
    let headline = tr!("shell-demo-failed");
    let report = move |outcome: io::Result<()>| {
        responder.respond(outcome.map_err(|err| Advice::new(headline, err.to_string())));
        window.request_repaint();
    };
    colleagues.open_window(device, Box::new(report));
    move_to(ctx, Side::Left);
    task
}

/// Draws the link that opens the window of `device` beside this one.
pub(super) fn draw_open_link(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    colleagues: &Colleagues,
    device: &str,
) {
    if Button::link(tr!("shell-demo-open")).ui(ui).clicked() {
        cx.push_effect(Effect::ReportFailure(open_beside(ui.ctx(), colleagues, device)));
        ui.close();
    }
}
