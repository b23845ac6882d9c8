//! `muster log`: the log of synchronisations, with the peer, the route and the amount of each.

use muster_model::ids::DeviceId;
use muster_sync::node::{
    exchanges::{ExchangeOutcome, ExchangeRecord, Transport},
    state::SyncedWorkspace,
};
use muster_system::local_time;
use muster_view::text::{
    advice::{self, headlines::disconnect_headline},
    i18n::tr,
};

use super::{
    failure::Failure, folder, json, network::device_owner, out::CliOutput, session::CliSession,
};

/// Show when, how and with whom this device exchanged data
///
/// The log stays on this device, goes back thirty days, and holds no answers.
#[derive(Debug, clap::Args)]
pub(super) struct LogCommand {
    /// Maximum number of entries, the latest first
    #[arg(long, value_name = "N", default_value_t = 50)]
    last: usize,
    /// Only exchanges with this person
    #[arg(long, value_name = "MEMBER")]
    with: Option<String>,
}

impl LogCommand {
    pub(super) fn run(&self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let synced = session.synced_workspace()?;
        let member = self.with.as_deref().map(|it| super::find::member(&synced.workspace, it));
        let member = member.transpose()?;
        let is_selected = |device: Option<DeviceId>| {
            member.is_none_or(|member| member.devices.iter().any(|it| Some(it.device) == device))
        };
        let exchanges = synced.sync.exchanges.iter().filter(|it| is_selected(it.device));
        let exchanges: Vec<&ExchangeRecord> = exchanges.take(self.last).collect();
        if exchanges.is_empty() {
            out.line("Nothing was exchanged in the last thirty days.")?;
        } else {
            let header = ["when", "with", "way", "went", "came", "outcome"];
            let mut rows = vec![header.map(str::to_owned).into()];
            rows.extend(exchanges.iter().map(|it| exchange_row(&synced, it)));
            out.table(&rows)?;
        }
        folder::print_statuses(&synced, out)?;
        let json: Vec<_> = exchanges.iter().map(|it| exchange_json(&synced, it)).collect();
        out.json(json::ExchangeLog { exchanges: json, folders: folder::folders_json(&synced) })
    }
}

/// Returns the name of the other device's owner. An exchange without a device was by file or through a folder.
fn describe_peer(synced: &SyncedWorkspace, exchange: &ExchangeRecord) -> String {
    match exchange.device {
        Some(device) => device_owner(&synced.workspace, device),
        None if exchange.transport == Transport::Folder => "a folder".to_owned(),
        None => "a bundle".to_owned(),
    }
}

fn exchange_row(synced: &SyncedWorkspace, exchange: &ExchangeRecord) -> Vec<String> {
    let who = describe_peer(synced, exchange);
    let outcome = match &exchange.outcome {
        ExchangeOutcome::Equal if exchange.device.is_none() => String::new(),
        ExchangeOutcome::Equal => tr!("people-exchange-equal").to_owned(),
        ExchangeOutcome::Incomplete => tr!("people-exchange-partly").to_owned(),
        ExchangeOutcome::RefusedByPeer(reason) => advice::on_disconnect(&who, reason).headline,
        ExchangeOutcome::RefusedHere(reason) => {
            tr!("people-exchange-hung-up", why = disconnect_headline(reason))
        }
    };
    vec![
        local_time::format_minute(exchange.ended),
        who,
        transport_name(exchange.transport).to_owned(),
        exchange.sent.to_string(),
        exchange.received.to_string(),
        outcome,
    ]
}

fn transport_name(transport: Transport) -> &'static str {
    match transport {
        Transport::ThisMachine => "this machine",
        Transport::SameNetwork => "same network",
        Transport::Direct => "direct",
        Transport::Relay => "relay",
        Transport::Bundle => "bundle",
        Transport::Folder => "folder",
    }
}

fn exchange_json<'a>(
    synced: &SyncedWorkspace,
    exchange: &'a ExchangeRecord,
) -> json::LoggedExchange<'a> {
    let (outcome, why, description) = match &exchange.outcome {
        ExchangeOutcome::Equal => (json::ExchangeEnd::Equal, None, None),
        ExchangeOutcome::Incomplete => (json::ExchangeEnd::Partly, None, None),
        ExchangeOutcome::RefusedByPeer(reason) => {
            (json::ExchangeEnd::TurnedAway, Some(reason), Some(reason.to_string()))
        }
        ExchangeOutcome::RefusedHere(reason) => {
            (json::ExchangeEnd::CutOff, Some(reason), Some(disconnect_headline(reason)))
        }
    };
    json::LoggedExchange {
        begun: exchange.begun,
        ended: exchange.ended,
        device: exchange.device,
        peer: describe_peer(synced, exchange),
        transport: exchange.transport,
        sent: exchange.sent,
        received: exchange.received,
        outcome,
        reason: why,
        reason_text: description,
    }
}
