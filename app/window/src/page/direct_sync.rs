//! The options of direct sync: a public relay, an own relay, or this network only.

use egui::Ui;
use muster_core::{setup::network_mode, text::i18n::tr};
use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::{DirectSync, RelayOperator},
        relay::Relay,
    },
    node::state::SyncSwitches,
    transport::net,
};

use crate::{
    state::relay::RelayInput,
    widgets::{feedback, field, picker},
};

/// The option that is selected, with the input for an own relay.
#[derive(Debug)]
pub struct DirectOptions {
    pub mode: NetworkMode,
    /// Relays whose tokens needn't be typed again.
    known: Vec<Relay>,
    relay: RelayInput,
}

/// Returns the title of the switch.
pub fn title(mode: NetworkMode) -> &'static str {
    if mode == NetworkMode::Lan { tr!("state-direct-lan") } else { tr!("state-direct") }
}

impl DirectOptions {
    /// Selects the team's way, or the suggested one if direct sync is off.
    pub fn new(switches: &SyncSwitches) -> Self {
        let current = switches.direct.clone().filter(|it| *it != DirectSync::Off);
        let selected = current.unwrap_or_else(network_mode::suggested_sync);
        let relay = RelayInput::new(selected.own_relay());
        Self { mode: selected.mode(), known: switches.known_relays(), relay }
    }

    /// Returns the choice, or the reason why it is incomplete.
    pub fn parse(&self) -> Result<DirectSync, &'static str> {
        match (self.mode, self.relay.parse(&self.known)) {
            (NetworkMode::Public, _) => Ok(DirectSync::PublicRelays),
            (NetworkMode::Relay, Some(Ok(relay))) => Ok(DirectSync::OwnRelay(relay)),
            (NetworkMode::Relay, Some(Err(_))) => Err(tr!("shell-relay-wrong")),
            (NetworkMode::Relay, None) => Err(tr!("shell-relay-address-missing")),
            (NetworkMode::Lan | NetworkMode::Loopback | NetworkMode::Off, _) => {
                Ok(DirectSync::LocalNetwork)
            }
        }
    }

    pub fn ui(&mut self, ui: &mut Ui) {
        for (mode, about) in [
            (NetworkMode::Public, tr!("state-mode-public-means")),
            (NetworkMode::Lan, tr!("state-mode-lan-means")),
            (NetworkMode::Relay, tr!("state-mode-relay-means")),
        ] {
            if mode == NetworkMode::Public && net::is_forbidden(&RelayOperator::Public) {
                continue;
            }
            if picker::option(ui, network_mode::mode_name(mode), about, self.mode == mode) {
                self.mode = mode;
            }
        }
        if self.mode == NetworkMode::Relay {
            self.draw_relay_fields(ui);
        }
    }

    fn draw_relay_fields(&mut self, ui: &mut Ui) {
        let input = &mut self.relay;
        field::field(
            ui,
            tr!("shell-relay-address"),
            tr!("shell-relay-address-hint"),
            &mut input.url,
        );
        let keeps_token = matches!(input.parse(&self.known), Some(Ok(it)) if it.token.is_some());
        let hint =
            if keeps_token { tr!("shell-relay-token-keep") } else { tr!("shell-relay-token-hint") };
        field::secret(ui, tr!("shell-relay-token"), hint, &mut input.token);
        match input.parse(&self.known) {
            Some(Err(it)) => {
                feedback::error_card(ui, &it.headline, &it.remedy, None);
            }
            Some(Ok(relay)) if relay.url.is_unencrypted() && relay.token.is_some() => {
                feedback::warning_card(
                    ui,
                    tr!("shell-relay-open"),
                    network_mode::unencrypted_relay(),
                );
            }
            Some(Ok(_)) | None => {}
        }
    }
}
