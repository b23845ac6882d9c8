//! Devices and exchange: folders, the network mode and files; members with their devices, sync status and teams;
//! invitations and join requests; and the log of exchanges.
//!
//! The *verification words* of a device are a few words that two people compare, to check that they mean the same
//! device.

pub mod data;
pub mod member_actions;
mod person;
pub mod teams;

use egui::{ScrollArea, Ui};
use muster_model::intent::{ApproveDevice, DecideRequest, RevokeInvitation};
use muster_sync::node::command::NetworkMode;
use muster_view::text::{
    i18n::tr,
    labels,
    marked_devices::{self, DeviceToApprove},
    network_mode::{self, ModeChoice},
    screen::Screen,
};

use super::{
    Drafts, SyncActivity,
    invite::{self, data::InvitationRow},
};
use crate::{
    bridge::requests::Dial,
    command::{Effect, WindowCommand},
    page::{PageContext, join_requests::JoinRequestRow},
    route::Route,
    theme::{
        self,
        icon::{self, Icon},
    },
    widgets::{
        Button, card, dialog, feedback, field, form,
        layout::{self, PageHead, section},
        list, text,
    },
};
use data::{DevicesPage, PersonRow};

pub use data::DevicesDraft;

/// Number of people above which the list has a filter.
const MAX_WITHOUT_FILTER: usize = 6;

/// Draws Devices and exchange.
pub fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    activity: SyncActivity,
    draw_folders: impl FnOnce(&mut Ui, &mut PageContext<'_, Drafts>),
) {
    let Some(synced) = cx.synced_workspace() else { return };
    let page = DevicesPage::new(synced, cx.now);
    let head = PageHead { title: tr!("people-title"), subtitle: tr!("people-subtitle") };
    let (mut syncs, mut adds_device) = (false, false);
    let is_syncing = activity.on_network || activity.in_folders;
    let syncing = is_syncing.then_some(tr!("people-under-way"));
    let why_not_sync = WindowCommand::SyncNow.why_not(cx.state, cx.node_state).or(syncing);
    let read_only = cx.read_only();
    let actions = |ui: &mut Ui| {
        let button = Button::secondary(tr!("people-add-device")).icon(icon::LAPTOP);
        adds_device = button.why_not(read_only).ui(ui).clicked();
        let button = Button::secondary(tr!("people-sync-now")).icon(icon::REFRESH_CW).key("F5");
        syncs = button.why_not(why_not_sync).ui(ui).clicked();
    };
    layout::page(ui, theme::WIDE, &head, actions, |ui| {
        draw_requests(ui, cx, &page.requests);
        draw_approvals(ui, cx, &marked_devices::devices_to_approve(&synced.workspace));
        if let Some(warning) = &page.unconfirmed_key {
            feedback::warning_card(ui, warning, "");
        }
        if cx.state.has_conflicts()
            && feedback::error_card(
                ui,
                tr!("people-conflicts"),
                "",
                Some(Screen::Conflicts.go_title()),
            )
        {
            cx.push_effect(Effect::Go(Screen::Conflicts));
        }
        draw_folders(ui, cx);
        draw_network(ui, cx, &page);
        draw_people(ui, cx, &page);
        draw_file_exchange(ui, cx);
        draw_invitations(ui, cx, &invite::data::invitation_rows(&synced.workspace, cx.now));

        teams::ui(ui, cx);
        draw_addresses(ui, cx, &page);
        draw_log(ui, &page);
        draw_notes(ui, &page);
    });
    member_actions::ui(ui, cx);
    if syncs {
        cx.push_effect(Effect::Run(WindowCommand::SyncNow));
    }
    if adds_device {
        invite::add_own_device(cx);
    }
}

/// Draws the verification words of every device in the details panel, to compare them later.
pub fn draw_details(ui: &mut Ui, cx: &PageContext<'_, Drafts>) {
    let Some(synced) = cx.synced_workspace() else { return };
    let page = DevicesPage::new(synced, cx.now);
    text::heading(ui, tr!("people-words-title"));
    text::small(ui, tr!("people-words-about"));
    ui.add_space(theme::S);
    ScrollArea::vertical().show(ui, |ui| {
        for person in &page.people {
            for device in &person.devices {
                text::strong(ui, &format!("{}, {}", person.label.name, device.name));
                text::body(ui, &device.words);
                text::small(ui, &device.status);
                ui.add_space(theme::S);
            }
        }
    });
}

/// Draws the join requests, each with words to compare and buttons to accept or refuse it.
pub fn draw_requests(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, requests: &[JoinRequestRow]) {
    if requests.is_empty() {
        return;
    }
    let read_only = cx.read_only();
    section(ui, tr!("people-requests"), |ui| {
        text::small(ui, tr!("people-requests-about"));
        for request in requests {
            card(ui, |ui| {
                draw_request(ui, cx, request, read_only.or(request.why_not.as_deref()));
            });
            ui.add_space(theme::XS);
        }
    });
}

fn draw_request(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    request: &JoinRequestRow,
    why_not: Option<&str>,
) {
    ui.horizontal(|ui| {
        text::icon(ui, icon::USER_PLUS);
        text::strong(ui, &request.name);
        text::muted(ui, &request.description);
    });
    text::code(ui, &request.words);
    ui.horizontal(|ui| {
        let accept = tr!("people-accept-whom", name = &request.name);
        let button = Button::secondary(tr!("people-accept")).icon(icon::CHECK).name(&accept);
        if button.why_not(why_not).ui(ui).clicked() {
            cx.commit(&DecideRequest::Accept(request.device));
        }
        let refuse = tr!("people-refuse-whom", name = &request.name);
        let button = Button::danger(tr!("people-refuse")).icon(icon::X).name(&refuse);
        if button.why_not(why_not).ui(ui).clicked() {
            cx.commit(&DecideRequest::Refuse(request.device));
        }
        if let Some(reason) = why_not {
            text::small(ui, reason);
        }
    });
}

/// Draws the devices that the user can approve, each with words to compare.
fn draw_approvals(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, devices: &[DeviceToApprove]) {
    if devices.is_empty() {
        return;
    }
    let mut draw_device = |ui: &mut Ui, device: &DeviceToApprove| {
        text::strong(ui, &device.description);
        text::code(ui, &device.words);
        text::small(ui, &device.advice);
        let name = tr!("people-approve-name", device = &device.name);
        let button = Button::secondary(tr!("people-approve")).icon(icon::CHECK).name(&name);
        // The card shows what the caution of this plan says.
        let plan = cx.plan(&ApproveDevice(device.id));
        if button.why_not(plan.as_ref().err().map(String::as_str)).ui(ui).clicked()
            && let Ok(plan) = plan
        {
            cx.commit_confirmed(plan);
        }
    };
    section(ui, tr!("people-approvals"), |ui| {
        for device in devices {
            card(ui, |ui| draw_device(ui, device));
            ui.add_space(theme::XS);
        }
    });
}

fn draw_people(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, page: &DevicesPage) {
    section(ui, tr!("people-people"), |ui| {
        if page.people.len() > MAX_WITHOUT_FILTER {
            cx.shared.filter.ui(ui, 240.0);
        }
        let words = cx.shared.filter.words();
        let matches = |it: &&PersonRow| words.are_in([&it.title, &it.subtitle]);
        let shown: Vec<&PersonRow> = page.people.iter().filter(matches).collect();
        if shown.is_empty() {
            text::muted(ui, tr!("shell-no-match"));
            return;
        }
        card(ui, |ui| {
            for (index, person) in shown.into_iter().enumerate() {
                if index > 0 {
                    layout::rule(ui);
                }
                person::ui(ui, cx, person);
            }
        });
        if let Some(offered) = &page.recovery_code {
            person::draw_action_button(ui, cx, offered, icon::KEY_ROUND, offered.label);
        }
    });
}

/// Draws all invitations, with a button that revokes a valid one or renews a revoked one.
fn draw_invitations(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, invitations: &[InvitationRow]) {
    if invitations.is_empty() {
        return;
    }
    let mut draw_invitation = |ui: &mut Ui, invitation: &InvitationRow| {
        ui.set_min_height(theme::ROW);
        text::icon(ui, if invitation.is_valid { icon::MAIL } else { icon::CIRCLE_SLASH });
        let controls = |ui: &mut Ui| {
            let name = tr!("invite-revoke-of", whom = &invitation.audience);
            let button = Button::ghost(tr!("invite-revoke")).name(&name);
            let button = button.why_not(cx.read_only().or(invitation.why_not.as_deref()));
            if invitation.is_valid && button.ui(ui).clicked() {
                cx.commit(&RevokeInvitation(invitation.id));
            }
            if let Some(renew) = &invitation.renew {
                let name = format!("{}: {}", renew.label, invitation.audience);
                person::draw_action_button(ui, cx, renew, icon::ROTATE_CCW, &name);
            }
            text::small(ui, &invitation.state);
        };
        layout::row_with_controls(ui, controls, |ui| text::small_line(ui, &invitation.audience));
    };
    section(ui, tr!("invite-invitations"), |ui| {
        for invitation in invitations {
            ui.horizontal(|ui| draw_invitation(ui, invitation));
        }
    });
}

fn mode_icon(mode: NetworkMode) -> Icon {
    match mode {
        NetworkMode::Off => icon::WIFI_OFF,
        NetworkMode::Lan => icon::WIFI,
        NetworkMode::Relay => icon::NETWORK,
        NetworkMode::Public => icon::GLOBE,
        NetworkMode::Loopback => icon::LAPTOP,
    }
}

/// Says whether the relay is connected, or which step fails, and whether all members use it.
fn draw_relay_status(ui: &mut Ui, page: &DevicesPage) {
    if let Some(sentence) = &page.relay_sharing {
        text::small(ui, sentence);
    }
    if let Some(problem) = page.relay_status.problem() {
        let advice = muster_view::text::advice::on_relay_problem(problem);
        feedback::warning_card(ui, &advice.headline, &advice.remedy);
    } else if let Some(sentence) = network_mode::describe_relay_status(page.relay_status) {
        text::body(ui, &sentence);
    }
}

fn draw_network(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, page: &DevicesPage) {
    section(ui, tr!("people-network"), |ui| {
        for ModeChoice { mode, word, means } in network_mode::mode_choices(page.mode) {
            let name = format!("{word}: {means}");
            let pressed = layout::row_button(ui, &name, page.mode == mode, |ui| {
                text::icon(ui, mode_icon(mode));
                text::strong(ui, word);
                text::small_line(ui, means);
            });
            if pressed.clicked() && page.mode != mode {
                cx.push_effect(Effect::SetMode(mode));
            }
        }
        if let Some(relay) = &page.relay {
            ui.horizontal(|ui| {
                text::small_line(ui, relay);
                if Button::ghost(tr!("people-change-relay")).ui(ui).clicked() {
                    cx.push_effect(Effect::Run(WindowCommand::NetworkRelay));
                }
            });
        }
        draw_relay_status(ui, page);
        ui.add_space(theme::XS);
        if let Some(problem) = &page.problem {
            let sentence = labels::capitalize(problem);
            feedback::warning_card(ui, &sentence, tr!("people-saved-here"));
        }
        ui.horizontal(|ui| {
            text::icon(ui, if page.has_unsent { icon::CLOCK } else { icon::CIRCLE_CHECK });
            text::body(ui, &page.own_changes);
        });
    });
}

/// Draws the buttons for exchanging changes by file, for devices without a network.
fn draw_file_exchange(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    section(ui, tr!("people-by-file"), |ui| {
        text::muted(ui, tr!("people-by-file-about"));
        ui.add_space(theme::XS);
        ui.horizontal_wrapped(|ui| {
            let button = Button::secondary(tr!("people-write-bundle")).icon(icon::UPLOAD);
            if button.hint(tr!("people-write-bundle-hint")).ui(ui).clicked() {
                cx.route(Route::ExportBundle);
            }
            let read_only = cx.read_only();
            let button = Button::secondary(tr!("people-take-in")).icon(icon::DOWNLOAD);
            let button = button.hint(tr!("people-take-in-hint")).why_not(read_only);
            if button.ui(ui).clicked() {
                cx.route(Route::ChooseBundle);
            }
            let button = Button::secondary(tr!("join-file-open")).icon(icon::USER_PLUS);
            if button.hint(tr!("people-take-in-hint")).why_not(read_only).ui(ui).clicked() {
                cx.route(Route::ChooseJoinRequest);
            }
        });
    });
}

fn draw_addresses(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, page: &DevicesPage) {
    section(ui, tr!("people-addresses"), |ui| {
        match (&page.address, page.unreachable) {
            (None, None) => {
                feedback::waiting(ui, tr!("people-address-none"));
            }
            (None, Some(reason)) => {
                text::muted(ui, reason);
            }
            (Some(address), unreachable) => {
                text::caption(ui, tr!("people-address-here"));
                let controls = |ui: &mut Ui| {
                    let button = Button::secondary(tr!("people-copy")).icon(icon::COPY);
                    if button.name(tr!("people-copy-address")).ui(ui).clicked() {
                        cx.push_effect(Effect::Copy(address.clone(), tr!("people-address")));
                    }
                };
                layout::row_with_controls(ui, controls, |ui| {
                    text::code(ui, address);
                });
                if let Some(reason) = unreachable {
                    text::small(ui, reason);
                }
            }
        }
        ui.add_space(theme::S);
        draw_address_field(ui, cx, page.mode);
    });
}

/// Draws the field for connecting to a device by its address.
fn draw_address_field(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, mode: NetworkMode) {
    let draft = &mut cx.drafts.devices;
    let hint = tr!("people-address-hint");
    let response = field::field(ui, tr!("people-address-other"), hint, &mut draft.address);
    if !draft.address.trim().is_empty() {
        dialog::mark_unsaved_text(ui);
    }
    let is_entered = form::is_entered(ui, &response);
    let address = draft.parse_address();
    if let Some(Err(advice)) = &address {
        feedback::error_card(ui, &advice.headline, &advice.remedy, None);
    }
    let network_off = (mode == NetworkMode::Off).then_some(tr!("people-network-off"));
    let why_not = network_off.or(match &address {
        None => Some(tr!("people-address-first")),
        Some(Err(_)) => Some(tr!("people-address-wrong")),
        Some(Ok(_)) => None,
    });
    ui.add_space(theme::XS);
    let button = Button::secondary(tr!("people-connect")).icon(icon::PLUG).why_not(why_not);
    let pressed = button.ui(ui).clicked() || (is_entered && why_not.is_none());
    if pressed && let (Some(Ok(address)), Some(workspace)) = (address, cx.state.workspace) {
        cx.drafts.devices.address.clear();
        cx.send(Dial { workspace, address });
    }
}

/// Draws warnings about the workspace.
fn draw_notes(ui: &mut Ui, page: &DevicesPage) {
    if page.notes.is_empty() {
        return;
    }
    section(ui, tr!("people-notes"), |ui| {
        for note in &page.notes {
            ui.horizontal_wrapped(|ui| {
                text::icon(ui, icon::INFO);
                text::body(ui, &labels::capitalize(note));
            });
        }
    });
}

/// Number of exchanges that the log lists at first.
const MAX_LOG_LINES: usize = 8;

/// Draws the log of exchanges with other devices.
fn draw_log(ui: &mut Ui, page: &DevicesPage) {
    section(ui, tr!("people-log"), |ui| {
        if page.exchanges.is_empty() {
            text::muted(ui, tr!("people-log-none"));
        }
        list::shortened(ui, tr!("people-log"), &page.exchanges, MAX_LOG_LINES, |ui, exchange| {
            ui.horizontal_wrapped(|ui| {
                text::body(ui, &exchange.description);
                text::small(ui, &exchange.time);
            });
        });
    });
}
