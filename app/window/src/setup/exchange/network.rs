//! The network on Sync and backup: the state of the relay, and the addresses of devices.

use egui::Ui;
use muster_core::{setup::network_mode, text::i18n::tr, use_case::node_calls::Dial};
use muster_sync::{format::address::NetworkMode, node::state::SyncState};

use super::data::parse_address;
use crate::{
    command::Effect,
    page::PageContext,
    setup::PageState,
    state::sync_status::why_unreachable,
    theme::{self, icon},
    widgets::{Button, feedback, field, form, layout, text},
};

pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, sync: &SyncState) {
    if sync.mode == NetworkMode::Off {
        return;
    }
    if let Some(sentence) = network_mode::describe_relay_status(sync.relay_status) {
        text::muted(ui, &sentence);
    }
    match (&sync.address.as_ref().map(ToString::to_string), why_unreachable(sync)) {
        (None, None) => {
            feedback::waiting(ui, tr!("people-address-none"));
        }
        (None, Some(reason)) => {
            text::muted(ui, reason);
        }
        (Some(address), unreachable) => {
            text::caption(ui, tr!("people-address-here"));
            let controls = |ui: &mut Ui| {
                let button = Button::secondary(tr!("shell-copy")).icon(icon::COPY);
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
    draw_address_field(ui, cx);
}

/// Draws the field for connecting to a device by its address.
fn draw_address_field(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let state = &mut cx.page_state.exchange;
    let hint = tr!("people-address-hint");
    let response = field::field(ui, tr!("people-address-other"), hint, &mut state.address);
    let is_entered = form::is_entered(ui, &response);
    let address = parse_address(&state.address);
    if let Some(Err(advice)) = &address {
        feedback::error_card(ui, &advice.headline, &advice.remedy, None);
    }
    let why_not = match &address {
        None => Some(tr!("shell-relay-address-missing")),
        Some(Err(_)) => Some(tr!("people-address-wrong")),
        Some(Ok(_)) => None,
    };
    ui.add_space(theme::XS);
    let button = Button::secondary(tr!("people-connect")).icon(icon::PLUG).why_not(why_not);
    let pressed = button.ui(ui).clicked() || (is_entered && why_not.is_none());
    if pressed && let (Some(Ok(address)), Some(workspace)) = (address, cx.state.workspace) {
        cx.page_state.exchange.address.clear();
        cx.run(Dial { workspace, address });
    }
}
