//! `muster sync` and `muster address`: exchange with other devices. `muster network` is in `mode`.

pub(super) mod automatic;
pub(super) mod mode;

use std::{sync::Arc, time::Duration};

use muster_model::{
    ids::{DeviceId, WorkspaceId},
    workspace::{Member, Workspace},
};
use muster_sync::{
    folder::FolderKind,
    node::{
        command::{DeviceAddress, NetworkMode, RelayStatus, SyncSummary},
        state::{NodeState, SyncState, SyncedWorkspace},
    },
};
use muster_view::text::{advice, folder as folder_text, i18n::tr, labels, network_mode};

use super::{
    UserConsent, arguments, failure::Failure, folder, json, out::CliOutput, session::CliSession,
    workspace::sync_status,
};

/// Longest wait until the relay is connected, or the reason why it isn't is known.
const RELAY_TIMEOUT: Duration = Duration::from_secs(10);

/// Exchange with the folders and all reachable devices now
///
/// With a shared folder, the network is used only if it is on, or with --to or --once.
///
/// Otherwise, if no owner has chosen a network yet, the network is on while this command runs: the local network, or this
/// machine only with --bind 127.0.0.1. A network that was switched off with `muster network off` stays off, unless --once
/// is given.
#[derive(Debug, clap::Args)]
pub(super) struct SyncCommand {
    /// Maximum time to wait for others, like 30s or 5m
    #[arg(long = "for", value_name = "TIME", default_value = "30s", value_parser = parse_timeout)]
    timeout_ms: u64,
    /// Address of another device, as `muster address` prints it there; can be repeated
    #[arg(long, value_name = "ADDRESS")]
    to: Vec<String>,
    /// Sync now even if the network is switched off
    #[arg(long)]
    once: bool,
}

/// Parses a timeout, and returns it in milliseconds: from one second to a day.
pub(super) fn parse_timeout(text: &str) -> Result<u64, String> {
    let ms = arguments::duration_ms(text).filter(|it| (1_000..=86_400_000).contains(it));
    ms.ok_or_else(|| "use seconds, minutes or hours, like 30s, 5m or 1h".to_owned())
}

impl SyncCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let to = parse_addresses(&self.to)?;
        let before = session.synced_workspace()?;
        super::invitation::require_admission(&before)?;
        let sync = &before.sync;
        let has_folder_route = folder_text::shared_folder(sync).is_some()
            || sync.peers.is_empty() && !sync.folders.is_empty();
        if !has_folder_route || !to.is_empty() || self.once {
            return self.sync_by_network(session, to, out).await;
        }
        // The folder is enough, so devices that can't be reached are no error.
        let mut summary = SyncSummary { idle: true, ..SyncSummary::default() };
        if sync.mode != NetworkMode::Off && !sync.peers.is_empty() {
            match self.exchange(session, before.workspace.id, to).await {
                Ok(reached) => summary = reached,
                Err(failure) => {
                    failure.advice().iter().try_for_each(|it| out.note(&it.headline))?;
                }
            }
        }
        let synced = finish_sync(session, &summary, out).await?;
        if synced.removal_reporter().is_some()
            && let Some(rejection) = find_rejection(&synced, &[])
        {
            return Err(Failure::Failed(rejection.advice));
        }
        let mut folders = synced
            .sync
            .folders
            .iter()
            .filter(|it| sync.peers.is_empty() || it.kind == FolderKind::Shared);
        let failed =
            folders.find_map(|it| Some(folder_text::on_problem(&it.path, it.problem.as_ref()?)));
        failed.map_or(Ok(()), |it| Err(Failure::Failed(it)))
    }

    /// Syncs where reaching no device is an error.
    async fn sync_by_network(
        &self,
        session: &CliSession,
        to: Vec<DeviceAddress>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let before = session.synced_workspace()?;
        let workspace = before.workspace.id;
        let dialled_endpoints: Vec<[u8; 32]> = to.iter().map(|it| it.endpoint).collect();
        let remedy =
            "To exchange this once, add --once. An owner switches it on with `muster network`";
        go_online(session, workspace, self.once.into(), remedy).await?;
        let devices = before.workspace.members.values().flat_map(Member::own_devices);
        if to.is_empty() && devices.count() < 2 {
            let remedy = "`muster invite` brings in a colleague, or another device of yours";
            return Err(Failure::failed("No other device is in this organisation yet", remedy));
        }
        let summary = self.exchange(session, workspace, to).await?;
        let synced = finish_sync(session, &summary, out).await?;
        if let Some(rejection) = find_rejection(&synced, &dialled_endpoints) {
            // A peer may reject this device only because it hasn't received its admission yet. That is no error if the
            // user didn't dial that peer and another peer has all changes.
            let is_up_to_date = |it: &DeviceId| {
                let peer = synced.sync.peers.get(it);
                peer.is_some_and(|it| it.has_everything && it.last_disconnect.is_none())
            };
            let has_exchanged =
                summary.reached.iter().any(|it| *it != rejection.device && is_up_to_date(it));
            if rejection.was_dialled || !has_exchanged {
                return Err(Failure::Failed(rejection.advice));
            }
            out.note(rejection.advice.headline)?;
        }
        if summary.reached.is_empty() {
            if let Some(problem) = wait_for_relay(session, workspace).await.problem() {
                return Err(Failure::Failed(advice::on_relay_problem(problem)));
            }
            return Err(no_exchange(&synced.workspace, &dialled_endpoints));
        }
        // On a bad line, a connection can end in an orderly way before anything was sent.
        let has_failed_to_send = summary.sent == 0 && synced.sync.only_here > 0;
        if !summary.idle || has_failed_to_send {
            return Err(Failure::Failed(advice::on_unfinished_sync(&synced.workspace, &summary)));
        }
        Ok(())
    }

    async fn exchange(
        &self,
        session: &CliSession,
        workspace: WorkspaceId,
        to: Vec<DeviceAddress>,
    ) -> Result<SyncSummary, Failure> {
        for address in to {
            session.node().dial(workspace, address).await?;
        }
        Ok(session.node().sync_until_idle(workspace, self.timeout_ms).await?)
    }
}

/// Exchanges with the folders, which also get what the network brought. Prints all that was exchanged, and returns the
/// new state.
async fn finish_sync(
    session: &CliSession,
    summary: &SyncSummary,
    out: &mut CliOutput,
) -> Result<Arc<SyncedWorkspace>, Failure> {
    session.node().exchange_folders(session.synced_workspace()?.workspace.id).await?;
    let synced = session.synced_workspace()?;
    let names: Vec<String> =
        summary.reached.iter().map(|it| device_owner(&synced.workspace, *it)).collect();
    if !names.is_empty() {
        let (received, sent) = (summary.received, summary.sent);
        out.line(format!("Reached {}: {received} came, {sent} went", names.join(", ")))?;
    }
    let by_folder = synced.sync.folder_totals;
    if synced.sync.folders.iter().any(|it| it.problem.is_none()) {
        out.line(format!("By folder: {} came, {} went", by_folder.received, by_folder.sent))?;
    }
    folder::print_statuses(&synced, out)?;
    session.mark_folders_reported();
    out.line(sync_status(&synced))?;
    out.json(json::Synced {
        received: summary.received + by_folder.received,
        sent: summary.sent + by_folder.sent,
        reached: &summary.reached,
        names,
        idle: summary.idle,
        only_here: synced.sync.only_here,
        folders: folder::folders_json(&synced),
    })?;
    Ok(synced)
}

/// Returns the error for a `sync` that exchanged with no device.
fn no_exchange(workspace: &Workspace, dialled_endpoints: &[[u8; 32]]) -> Failure {
    let is_known = |endpoint: &[u8; 32]| {
        workspace.members.values().flat_map(|it| &it.devices).any(|it| it.endpoint == *endpoint)
    };
    if workspace.me.is_some() && !dialled_endpoints.iter().all(is_known) {
        let remedy = "If its owner joined after your last exchange, they can run `muster sync --to ADDRESS` while you run \
                      `muster serve`. Or import a bundle that any member wrote with `muster bundle export`";
        return Failure::failed(
            "The device at that address doesn't belong to a known member",
            remedy,
        );
    }
    let remedy =
        "Ask a colleague to run `muster serve`, or give the address of their device with --to";
    Failure::failed(tr!("shell-nobody-reached"), remedy)
}

pub(super) fn parse_addresses(texts: &[String]) -> Result<Vec<DeviceAddress>, Failure> {
    let parse =
        |text: &String| text.parse().map_err(|err| Failure::Usage(advice::on_address(&err)));
    texts.iter().map(parse).collect()
}

/// Peer that refused to exchange with this device.
struct PeerRejection {
    device: DeviceId,
    /// Whether the user gave the address of this peer.
    was_dialled: bool,
    advice: advice::Advice,
}

/// Returns a peer that refused this device since the command began, preferably one that the user dialled.
fn find_rejection(
    synced: &SyncedWorkspace,
    dialled_endpoints: &[[u8; 32]],
) -> Option<PeerRejection> {
    let was_dialled = |device: DeviceId| {
        let mut cards = synced.workspace.members.values().flat_map(|it| &it.devices);
        cards.any(|it| it.device == device && dialled_endpoints.contains(&it.endpoint))
    };
    let rejections = synced.sync.peers.iter().filter_map(|(device, peer)| {
        Some((*device, was_dialled(*device), peer.last_disconnect.as_ref()?))
    });
    let (device, was_dialled, reason) =
        rejections.max_by_key(|(_, was_dialled, _)| *was_dialled)?;
    let whose = format!("{}'s device", device_owner(&synced.workspace, device));
    Some(PeerRejection { device, was_dialled, advice: advice::on_disconnect(&whose, reason) })
}

/// Switches the network on while this command runs, if it is off. The mode of the workspace isn't changed. If the user
/// had switched the network off explicitly, this needs their `consent`; without it the command fails with `remedy` as
/// advice.
pub(super) async fn go_online(
    session: &CliSession,
    workspace: WorkspaceId,
    consent: UserConsent,
    remedy: &str,
) -> Result<(), Failure> {
    if session.mode() == Some(NetworkMode::Off) {
        return Err(refuse_offline("Exchanging changes"));
    }
    let synced = session.synced_workspace()?;
    if synced.sync.mode == NetworkMode::Off {
        if synced.sync.switches.direct.is_some() && consent == UserConsent::Missing {
            let headline = format!("The network of “{}” is switched off", synced.workspace.name);
            return Err(Failure::decision(headline, remedy));
        }
        let mode = session.mode().unwrap_or(NetworkMode::Lan);
        session.node().go_online(workspace, mode).await?;
    }
    Ok(())
}

/// Returns the error for an activity that needs the network although `--offline` is given, such as “Joining”.
pub(super) fn refuse_offline(activity: &str) -> Failure {
    Failure::failed(
        format!("{activity} needs the network, and --offline switches it off"),
        "Leave --offline out",
    )
}

/// Waits up to a few seconds for the connection to the relay, if the mode has one, and returns its status. Until then,
/// devices in other networks can't reach this one.
pub(super) async fn wait_for_relay(session: &CliSession, workspace: WorkspaceId) -> RelayStatus {
    // Any reply proves that the network has started, or has failed to.
    drop(session.node().address(workspace).await);
    let status = |node_state: &Arc<NodeState>| {
        node_state.workspaces.get(&workspace).map(|it| it.sync.relay_status).unwrap_or_default()
    };
    let mut node_state = session.node().watch_state();
    let settled = node_state.wait_for(|it| status(it) != RelayStatus::Connecting);
    drop(tokio::time::timeout(RELAY_TIMEOUT, settled).await);
    status(&session.node_state())
}

/// Returns a sentence with its remedy if the mode has a relay that isn't connected.
pub(super) fn explain_missing_relay(status: RelayStatus) -> Option<String> {
    match status {
        RelayStatus::Unused | RelayStatus::Connected => None,
        RelayStatus::Connecting => {
            Some("the relay isn't connected yet. `muster doctor` tries each step".to_owned())
        }
        RelayStatus::Failed(problem) => {
            let advice = advice::on_relay_problem(problem);
            Some(format!("{}. {}", labels::lower_first(&advice.headline), advice.remedy))
        }
    }
}

/// Describes the current problem with the network or the relay, as part of a status line.
pub(super) fn describe_problem(sync: &SyncState) -> Option<String> {
    let relay = network_mode::describe_missing_relay(sync);
    relay.map(|it| labels::lower_first(&it)).or_else(|| sync.network_problem.clone())
}

/// Returns the name of the device's owner.
pub(super) fn device_owner(workspace: &Workspace, device: DeviceId) -> String {
    let member =
        workspace.members.values().find(|it| it.devices.iter().any(|it| it.device == device));
    member.map_or_else(|| device.short(), |it| it.name.clone())
}

/// Show where other devices can reach this one
///
/// Others connect with `muster sync --to ADDRESS` while this device is online.
#[derive(Debug, clap::Args)]
pub(super) struct AddressCommand;

impl AddressCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let workspace = session.synced_workspace()?.workspace.id;
        wait_for_relay(session, workspace).await;
        let address = show_address(session, workspace, out).await?;
        out.note(format!(
            "An owner who lost every device comes back with the recovery code, while `muster serve` runs here:\n\
             muster restore {address}"
        ))
    }
}

/// Prints and returns the address of this device.
pub(super) async fn show_address(
    session: &CliSession,
    workspace: WorkspaceId,
    out: &mut CliOutput,
) -> Result<DeviceAddress, Failure> {
    let address = session.node().address(workspace).await?;
    out.line(&address)?;
    let (sockets, relay) = (&address.sockets, &address.relay);
    out.json(json::OwnAddress { address: address.to_string(), sockets, relay: relay.as_ref() })?;
    Ok(address)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timeout_is_given_in_seconds_minutes_or_hours() {
        assert_eq!(parse_timeout("30s"), Ok(30_000));
        assert_eq!(parse_timeout("30"), Ok(30_000));
        assert_eq!(parse_timeout("5m"), Ok(300_000));
        assert_eq!(parse_timeout("1h"), Ok(3_600_000));
        for invalid in ["", "s", "0s", "-1s", "2d", "99999999s"] {
            assert!(parse_timeout(invalid).is_err(), "{invalid}");
        }
    }
}
