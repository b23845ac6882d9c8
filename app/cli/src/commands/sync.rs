//! `muster sync`.

use std::{sync::Arc, time::Duration};

use muster_base::{
    ids::DeviceId,
    time::{DAY_MS, parse_duration},
};
use muster_core::{
    setup::folder as folder_text,
    text::{advice, i18n::tr},
    use_case::node_calls::{Dial, GoOnline},
};
use muster_model::{control::Member, snapshot::Workspace};
use muster_sync::{
    format::address::{DeviceAddress, NetworkMode},
    node::{
        command::{CommandError, SyncSummary},
        state::SyncedWorkspace,
    },
    transport::folder::FolderKind,
};
use serde_json::json;

use crate::{
    output::{
        CliOutput,
        failure::Failure,
        folder,
        joining::{describe_joined, require_admission},
        notes::device_owner,
    },
    session::CliSession,
    shared::{
        erasure,
        network::{
            ask_for_admission, find_rejection, mode::print_questions, refuse_offline, sync_status,
            wait_for_relay,
        },
    },
};

/// Sync with the folders and all reachable devices now
///
/// Other commands sync briefly on their own. This one waits longer, and fails if it reaches no
/// device or folder.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Maximum time to wait for others, like 30s or 5m
    #[arg(long = "for", value_name = "TIME", default_value = "30s", value_parser = parse_timeout)]
    timeout_ms: u64,
    /// Address of a device that isn't found automatically, as `muster serve` prints it there
    #[arg(long, value_name = "ADDRESS")]
    to: Vec<String>,
    /// Only erase from your backup the notes that this member has erased. This can't be undone
    #[arg(long, value_name = "NAME", conflicts_with = "to")]
    erase_backup: Option<String>,
}

impl Args {
    pub(super) fn names_devices(&self) -> bool {
        !self.to.is_empty()
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if let Some(who) = &args.erase_backup {
        return erasure::erase_in_backups(session, who, out).await;
    }
    let to = parse_addresses(&args.to)?;
    let mut before = session.synced_workspace()?;
    if before.sync.joining.is_some() {
        for address in &to {
            session
                .carry_out(&Dial { workspace: before.workspace.id, address: address.clone() })
                .await?;
        }
        ask_for_admission(session, before.workspace.id).await;
        before = session.synced_workspace()?;
        require_admission(&before)?;
        out.line(describe_joined(&before.workspace))?;
    }
    let sync = &before.sync;
    let has_folder_route = folder_text::shared_folder(sync).is_some()
        || sync.peers.is_empty() && !sync.folders.is_empty();
    let mut summary = SyncSummary { idle: true, ..SyncSummary::default() };
    if !has_folder_route || !to.is_empty() {
        match sync_by_network(args.timeout_ms, session, to, out).await {
            Err(Failure::Command(CommandError::NetworkBusy)) => {
                out.line("Another Muster is running here, and syncs automatically")?;
            }
            result => return result,
        }
    } else if sync.mode != NetworkMode::Off && !sync.peers.is_empty() {
        // The folder is enough, so absent devices are neither waited for nor an error.
        let time_limit = Duration::from_millis(args.timeout_ms);
        match session.node().sync_briefly(before.workspace.id, time_limit).await {
            Ok(reached) => summary = reached,
            Err(CommandError::NetworkBusy) => {}
            Err(err) => out.note(advice::on_command(&err).headline)?,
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
        folders.find_map(|it| Some(advice::folder::on_problem(&it.path, it.problem.as_ref()?)));
    failed.map_or(Ok(()), |it| Err(Failure::Failed(it)))
}

/// Syncs where reaching no device is an error.
async fn sync_by_network(
    timeout_ms: u64,
    session: &CliSession,
    to: Vec<DeviceAddress>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    let workspace = before.workspace.id;
    let dialled_endpoints: Vec<[u8; 32]> = to.iter().map(|it| it.endpoint).collect();
    go_online(session, &before).await?;
    let devices = before.workspace.members.values().flat_map(Member::own_devices);
    if to.is_empty() && devices.count() < 2 {
        let remedy = "`muster invite` brings in a colleague, or another device of yours";
        return Err(Failure::failed("No other device is in this organisation yet", remedy));
    }
    for address in to {
        session.carry_out(&Dial { workspace, address }).await?;
    }
    let summary = session.node().sync_until_idle(workspace, timeout_ms).await?;
    let synced = finish_sync(session, &summary, out).await?;
    if let Some(rejection) = find_rejection(&synced, &dialled_endpoints) {
        // A peer may reject this device only because it hasn't received its admission yet. That is
        // no error if the user didn't dial that peer and another peer has all changes.
        let is_up_to_date = |device: &DeviceId| {
            let peer = synced.sync.peers.get(device);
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
        print_questions(session, out)?;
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

/// Uses the local network for this run, if no owner has chosen a way to sync yet.
async fn go_online(session: &CliSession, synced: &SyncedWorkspace) -> Result<(), Failure> {
    if session.mode() == Some(NetworkMode::Off) {
        return Err(refuse_offline("Syncing"));
    }
    if synced.sync.mode != NetworkMode::Off {
        return Ok(());
    }
    if synced.sync.switches.direct.is_some() {
        let headline = format!("The network of “{}” is switched off", synced.workspace.name);
        return Err(Failure::decision(
            headline,
            "An owner can turn it on with `muster config sync lan`",
        ));
    }
    session
        .carry_out(&GoOnline {
            workspace: synced.workspace.id,
            mode: session.mode().unwrap_or(NetworkMode::Lan),
        })
        .await
}

/// Exchanges with the folders, which also get what the network brought. Prints all that was
/// exchanged, and returns the new state.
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
        let received = summary.received;
        let sent = summary.sent;
        out.line(format!("Reached {}: received {received}, sent {sent}", names.join(", ")))?;
    }
    let by_folder = synced.sync.folder_totals;
    if synced.sync.folders.iter().any(|it| it.problem.is_none()) {
        out.line(format!("By folder: received {}, sent {}", by_folder.received, by_folder.sent))?;
    }
    folder::print_statuses(&synced, out)?;
    session.mark_folders_reported();
    out.line(sync_status(&synced))?;
    out.json(json!({
        "received": summary.received + by_folder.received,
        "sent": summary.sent + by_folder.sent,
        "reached": summary.reached,
        "names": names,
        "idle": summary.idle,
        "only_here": synced.sync.only_here,
        "folders": synced.sync.folders,
    }))?;
    Ok(synced)
}

/// Returns the error for a `sync` that exchanged with no device.
fn no_exchange(workspace: &Workspace, dialled_endpoints: &[[u8; 32]]) -> Failure {
    let is_known = |endpoint: &[u8; 32]| {
        workspace.members.values().flat_map(|it| &it.devices).any(|it| it.endpoint == *endpoint)
    };
    if workspace.me.is_some() && !dialled_endpoints.iter().all(is_known) {
        let remedy = "If its owner joined after your last sync, they can run `muster sync --to ADDRESS` while you run \
                      `muster serve`. Or import a sync file that any member wrote with `muster export`";
        return Failure::failed(
            "The device at that address doesn't belong to a known member",
            remedy,
        );
    }
    let remedy =
        "Ask a colleague to run `muster serve`, or give the address of their device with --to";
    Failure::failed(tr!("shell-nobody-reached"), remedy)
}

fn parse_addresses(texts: &[String]) -> Result<Vec<DeviceAddress>, Failure> {
    let parse =
        |text: &String| text.parse().map_err(|err| Failure::Usage(advice::on_address(&err)));
    texts.iter().map(parse).collect()
}

/// Parses a timeout, and returns it in milliseconds: from one second to a day.
fn parse_timeout(text: &str) -> Result<u64, String> {
    let ms = parse_duration(text).and_then(|it| u64::try_from(it.as_millis()).ok());
    let ms = ms.filter(|it| (1_000..=DAY_MS).contains(it));
    ms.ok_or_else(|| "use seconds, minutes or hours, like 30s, 5m or 1h".to_owned())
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
