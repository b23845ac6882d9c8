//! Draws one member: a row, and below it their devices and the available actions.

use egui::Ui;
use muster_model::{control::op::RenameTarget, rights::Permission};
use muster_view::text::i18n::tr;

use super::{
    data::{OfferedAction, PersonRow, ReceivedState},
    member_actions::data::MemberAction,
};
use crate::{
    collect::Drafts,
    page::PageContext,
    route::Route,
    theme::{self, icon},
    widgets::{
        Button, layout,
        people::{self, PersonBadge},
        status, text,
    },
};

/// Draws one person.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, person: &PersonRow) {
    let colors = theme::colors(ui);
    let is_open = cx.drafts.devices.open == Some(person.label.id);
    let mut is_toggled = false;
    let badge = PersonBadge { name: &person.title, seniority: person.label.seniority };
    people::row(ui, badge, &person.subtitle, |ui| {
        let (icon, name) = if is_open {
            (icon::CHEVRON_UP, tr!("people-less", name = &person.label.name))
        } else {
            (icon::CHEVRON_DOWN, tr!("people-more", name = &person.label.name))
        };
        is_toggled = Button::icon_only(icon, &name).ui(ui).clicked();
        if person.is_me && Button::icon_only(icon::PENCIL, tr!("correct-member")).ui(ui).clicked() {
            open_rename_dialog(cx, RenameTarget::Member(person.label.id), &person.label.name);
        }
        let (icon, pair) = match person.received {
            ReceivedState::OwnDevice => (icon::LAPTOP, colors.info),
            ReceivedState::Everything => (icon::CHECK_CHECK, colors.good),
            ReceivedState::Sealed => (icon::LOCK, colors.info),
            ReceivedState::Lacks(_) => (icon::CLOCK, colors.info),
            ReceivedState::Unknown => (icon::CIRCLE_HELP, colors.info),
            ReceivedState::Guest => (icon::USERS, colors.info),
            ReceivedState::Removed => (icon::USER_MINUS, colors.warn),
        };
        status::chip(ui, icon, &person.received.describe(), pair);
    });
    if is_toggled {
        cx.drafts.devices.open = if is_open { None } else { Some(person.label.id) };
    }
    if is_open {
        draw_devices(ui, cx, person);
    }
}

/// Opens the dialog that corrects a name in the workspace shown.
fn open_rename_dialog(cx: &mut PageContext<'_, Drafts>, of: RenameTarget, name: &str) {
    if let Some(workspace) = cx.state.workspace {
        cx.route(Route::Rename(workspace, of, name.to_owned()));
    }
}

/// Draws the devices of a member, and buttons for actions on the devices and the member.
fn draw_devices(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, person: &PersonRow) {
    // Not translated: a widget id.
    ui.indent(("about", person.label.id.to_string()), |ui| {
        for device in &person.devices {
            ui.horizontal(|ui| {
                text::icon(ui, icon::LAPTOP);
                let controls = |ui: &mut Ui| {
                    let (device_name, owner) = (&device.name, &person.label.name);
                    let name = tr!("people-revoke-name", device = device_name, name = owner);
                    draw_action_button(ui, cx, &device.revoke, icon::BAN, &name);
                    let name = tr!("correct-device-name", device = device_name);
                    if person.is_me && Button::icon_only(icon::PENCIL, &name).ui(ui).clicked() {
                        open_rename_dialog(cx, RenameTarget::Device(device.id), device_name);
                    }
                };
                let status = format!("{}: {}", device.name, device.status);
                layout::row_with_controls(ui, controls, |ui| text::small_line(ui, &status));
            });
        }
        if person.received == ReceivedState::Guest {
            text::muted(ui, tr!("people-guest-device"));
        } else if person.devices.is_empty() {
            text::muted(ui, tr!("people-no-device"));
        }
        ui.add_space(theme::XS);
        ui.horizontal_wrapped(|ui| {
            for offered in &person.actions {
                let name = format!("{}: {}", offered.label, person.label.name);
                draw_action_button(ui, cx, offered, action_icon(offered.action), &name);
            }
            let target = RenameTarget::Member(person.label.id);
            if !person.is_me
                && cx.workspace().is_some_and(|it| it.may(Permission::Rename(target)).is_ok())
            {
                let name = tr!("correct-whom", name = &person.label.name);
                let button = Button::secondary(tr!("correct-member")).icon(icon::PENCIL);
                if button.name(&name).ui(ui).clicked() {
                    open_rename_dialog(cx, target, &person.label.name);
                }
            }
        });
        for reason in person.reasons() {
            text::small(ui, reason);
        }
        ui.add_space(theme::XS);
    });
}

fn action_icon(action: MemberAction) -> icon::Icon {
    match action {
        MemberAction::ChangeRole(_) => icon::USER_CHECK,
        MemberAction::Remove(_) | MemberAction::RemoveWithAnswers(_) => icon::USER_MINUS,
        MemberAction::RevokeDevice(_) => icon::BAN,
        MemberAction::InviteBack(_) => icon::TICKET,
        MemberAction::RenewInvitation(_) => icon::ROTATE_CCW,
        MemberAction::BecomeOwner | MemberAction::ReplaceCode => icon::KEY_ROUND,
    }
}

/// Draws the button for an action. It opens the dialog that confirms the action.
pub(super) fn draw_action_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    offered: &OfferedAction,
    icon: icon::Icon,
    name: &str,
) {
    let why_not = cx.read_only().or(offered.why_not.as_deref());
    let button = match offered.action {
        MemberAction::Remove(_)
        | MemberAction::RemoveWithAnswers(_)
        | MemberAction::RevokeDevice(_) => Button::danger(offered.label),
        MemberAction::ChangeRole(_)
        | MemberAction::InviteBack(_)
        | MemberAction::RenewInvitation(_)
        | MemberAction::BecomeOwner
        | MemberAction::ReplaceCode => Button::secondary(offered.label),
    };
    if button.icon(icon).name(name).why_not(why_not).ui(ui).clicked() {
        cx.drafts.devices.member_actions.open(offered.action);
    }
}
