//! Sentences about direct sync: its reach, and the information that others get.

use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::{DirectSync, RelayOperator},
        relay::Relay,
    },
    node::state::{SyncQuestion, SyncState},
    transport::net::{self, RelayStatus},
};
use muster_system::machine_settings::MachineSettings;

use crate::text::{advice, i18n::tr, labels};

/// Returns the way to sync that a new organisation is offered. The computer's settings file can
/// change it.
pub fn suggested_sync() -> DirectSync {
    if let Some(url) = &MachineSettings::current().suggested_relay {
        DirectSync::OwnRelay(Relay { url: url.clone(), token: None })
    } else if net::is_forbidden(&RelayOperator::Public) {
        DirectSync::LocalNetwork
    } else {
        DirectSync::PublicRelays
    }
}

/// Says what the user agrees to with the [`suggested_sync`].
pub fn describe_suggested_sync() -> String {
    match suggested_sync() {
        DirectSync::PublicRelays => tr!("state-direct-means").to_owned(),
        DirectSync::OwnRelay(relay) => tr!("state-direct-suggested", url = relay.url.as_str()),
        DirectSync::LocalNetwork | DirectSync::Off => tr!("state-direct-lan-only").to_owned(),
    }
}

/// Returns the name of `mode`.
pub fn mode_name(mode: NetworkMode) -> &'static str {
    match mode {
        NetworkMode::Off => tr!("state-mode-off"),
        NetworkMode::Lan => tr!("state-mode-lan"),
        NetworkMode::Relay => tr!("state-mode-relay"),
        NetworkMode::Public => tr!("state-mode-public"),
        NetworkMode::Loopback => tr!("state-mode-loopback"),
    }
}

/// Returns the name of `mode` inside a sentence.
pub fn mode_within(mode: NetworkMode) -> String {
    labels::lower_first(mode_name(mode))
}

/// Says what the team uses that this device doesn't use yet.
pub fn describe_question(question: &SyncQuestion) -> String {
    match question {
        SyncQuestion::Folder(name) => tr!("state-ask-folder", name = name),
        SyncQuestion::Relay(RelayOperator::Public) => tr!("state-ask-public").to_owned(),
        SyncQuestion::Relay(RelayOperator::Own(url)) => tr!("state-ask-relay", url = url.as_str()),
    }
}

/// Describes the data that the operator of a relay can see.
pub fn relay_learns() -> &'static str {
    tr!("state-relay-learns")
}

/// Says who operates the public relays, and which data they can see.
pub fn public_relays() -> &'static str {
    tr!("state-public-relays")
}

/// Describes the data that relays reveal if their connection is not encrypted.
pub fn unencrypted_relay() -> &'static str {
    tr!("state-open-relay")
}

/// Describes the connection to the relay; `None` if none is attempted.
pub fn describe_relay_status(status: RelayStatus) -> Option<String> {
    match status {
        RelayStatus::Unused => None,
        RelayStatus::Connecting => Some(tr!("state-relay-connecting").to_owned()),
        RelayStatus::Connected => Some(tr!("state-relay-connected").to_owned()),
        RelayStatus::Failed(problem) => Some(advice::on_relay_problem(problem).headline),
    }
}

/// Describes the connection to the relay if one is attempted and doesn't exist.
pub fn describe_missing_relay(sync: &SyncState) -> Option<String> {
    describe_relay_status(sync.relay_status).filter(|_| sync.relay_status != RelayStatus::Connected)
}
