//! The status line of a team, and the list of devices that it opens.

use egui::{Popup, PopupCloseBehavior, RectAlign, ScrollArea, Ui};
use muster_core::{
    people::devices::{self, ComparedDevice, DeviceAgreement, DeviceRoute},
    text::day::format_ago,
};
use muster_model::control::Member;
use muster_sync::node::state::SyncedWorkspace;

use super::{demo, page_states::ShellContext, sidebar::SidebarWidth};
use crate::{
    command::{Effect, WindowCommand},
    theme::{self, icon},
    widgets::{
        Button, layout,
        people::{self, PersonBadge, Presence},
        sidebar_item::{self, TeamItem},
        table, text,
    },
};

/// Width of the list, if the window has room for it.
const WIDTH: f32 = 520.0;

/// Draws the line, and the list while it is open. `footnote` is the state of saving and backup.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    agreement: &DeviceAgreement,
    footnote: &str,
    width: SidebarWidth,
) {
    let Some(synced) = cx.synced_workspace() else { return };
    let mut members: Vec<&Member> = synced.workspace.members.values().collect();
    members.retain(|member| agreement.devices.iter().any(|it| it.member == member.id));
    members.sort_by_key(|it| (!devices::is_online(synced, it), it.seniority));
    let people = members.iter().map(|it| (badge(it), devices::is_online(synced, it).into()));
    let item = TeamItem {
        people: &people.collect::<Vec<_>>(),
        label: &agreement.headline(),
        is_complete: agreement.is_complete(),
        narrow: width == SidebarWidth::Narrow,
    };
    let line = sidebar_item::team(ui, &item);
    let room = ui.ctx().content_rect();
    let width = WIDTH.min(room.right() - line.rect.right() - theme::XL - theme::XL);
    let popup = Popup::from_toggle_button_response(&line).align(RectAlign::RIGHT_END).gap(theme::M);
    let frame = egui::Frame::popup(ui.style()).inner_margin(12).corner_radius(theme::CORNER_CARD);
    popup.frame(frame).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_width(width);
        ui.spacing_mut().item_spacing.y = theme::XS;
        ScrollArea::vertical().max_height(room.height() / 2.0).show(ui, |ui| {
            for device in &agreement.devices {
                draw_device(ui, cx, synced, agreement, device);
            }
        });
        layout::rule(ui);
        ui.horizontal(|ui| {
            table::line_cell(ui, width * 0.55, |ui| drop(text::small_line(ui, footnote)));
            layout::at_right(ui, |ui| {
                if Button::link(WindowCommand::SyncAndBackup.label().title).ui(ui).clicked() {
                    cx.push_effect(Effect::Run(WindowCommand::SyncAndBackup));
                    ui.close();
                }
            });
        });
    });
}

fn badge(member: &Member) -> PersonBadge<'_> {
    PersonBadge { name: &member.name, seniority: member.seniority }
}

fn draw_device(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    synced: &SyncedWorkspace,
    agreement: &DeviceAgreement,
    device: &ComparedDevice,
) {
    let Some(member) = synced.workspace.members.get(&device.member) else { return };
    let (symbol, presence) = match device.route {
        DeviceRoute::ThisDevice => (icon::LAPTOP, devices::is_online(synced, member).into()),
        DeviceRoute::Direct => (icon::ZAP, Presence::Online),
        DeviceRoute::Relay => (icon::GLOBE, Presence::Online),
        DeviceRoute::Folder => (icon::FOLDER, Presence::Offline),
        DeviceRoute::NotConnected => (icon::CIRCLE_DASHED, Presence::Offline),
    };
    let colors = theme::colors(ui);
    let width = ui.available_width() - theme::XL;
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        table::line_cell(ui, width * 0.48, |ui| {
            people::avatar_with_presence(ui, badge(member), presence, 24.0);
            text::body_line(ui, &format!("{} · {}", member.name, device.name));
        });
        table::line_cell(ui, width * 0.3, |ui| {
            text::icon(ui, symbol);
            text::small_line(ui, device.describe_route());
        });
        table::line_cell(ui, width * 0.22, |ui| {
            if let Some(colleagues) =
                cx.state.demo_colleagues().filter(|it| it.contains(&device.name))
            {
                demo::draw_open_link(ui, cx, colleagues, &device.name);
            } else if let Some(at) = device.last_seen {
                text::small_line(ui, &format_ago(at, cx.now));
            }
        });
        let (mark, ink) = if device.agrees {
            (icon::CHECK, colors.good.ink)
        } else {
            (icon::CLOCK, colors.muted)
        };
        text::named_icon(ui, mark, ink, agreement.describe(device));
    });
}
