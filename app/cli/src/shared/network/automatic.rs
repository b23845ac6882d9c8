//! The brief sync before and after a command that reads or sends shared state. It never fails the
//! command.

use std::{fs, path::PathBuf, sync::Arc, time::Duration};

use muster_base::{
    ids::{ReviewId, WorkspaceId},
    time::Timestamp,
};
use muster_core::{setup::folder::shared_folder, text::advice};
use muster_sync::{
    format::address::NetworkMode,
    node::{
        clock,
        command::CommandError,
        state::{
            NodeState, Route, SyncedWorkspace,
            delivery::{Delivery, DeliveryStage},
        },
    },
};
use muster_system::{local_time, output_files};

use super::find_rejection;
use crate::{
    output::{CliOutput, end_sentence, failure::Failure},
    session::CliSession,
    shared::network::ask_for_admission,
};

/// Time limit for an exchange with devices that respond. Absent ones are given up sooner.
pub(crate) const TIME_LIMIT: Duration = Duration::from_secs(6);
/// Like [`TIME_LIMIT`], for submitted answers and their files.
const DELIVERY_TIME_LIMIT: Duration = Duration::from_secs(30);
/// Longest wait for a facilitator's confirmation.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_secs(3);

/// File in the folder of a workspace with the time in milliseconds at which a command last found
/// nobody online.
const FAILED_SEARCH_FILE: &str = "unreached";
/// Time for which later commands rely on that. Absent colleagues are the normal case, and each
/// search takes seconds.
const FAILED_SEARCH_MEMORY: Duration = Duration::from_mins(2);

/// Whether a command searches for devices although another has just found none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Search {
    Always,
    UnlessJustFailed,
}

/// Returns the chosen workspace, if commands sync it by themselves.
fn workspace_to_sync(session: &CliSession) -> Option<Arc<SyncedWorkspace>> {
    let synced = session.synced_workspace().ok()?;
    let is_manual = std::env::var_os("MUSTER_SYNC").is_some_and(|it| it == "manual");
    let has_peers = synced.sync.joining.is_some() || !synced.sync.peers.is_empty();
    (!is_manual
        && has_peers
        && !folder_reaches_all(&synced)
        && synced.sync.mode != NetworkMode::Off)
        .then_some(synced)
}

/// Returns whether every other device uses a shared folder that works, so that none is worth
/// waiting for.
fn folder_reaches_all(synced: &SyncedWorkspace) -> bool {
    if let Some(status) = &synced.sync.joining {
        return status.is_in_folder;
    }
    shared_folder(&synced.sync).is_some_and(|folder| {
        folder.problem.is_none()
            && folder.notice.is_none()
            && synced.sync.peers.keys().all(|it| folder.devices.contains(it))
    })
}

/// Syncs with the devices that are online, and says so if the data here may be stale.
pub(crate) async fn fetch_changes(
    session: &CliSession,
    search: Search,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Some(before) = workspace_to_sync(session) else { return Ok(()) };
    if search == Search::UnlessJustFailed && has_search_just_failed(session, &before) {
        let reason = "No other device was online a moment ago. `muster sync` tries again";
        return note_stale_data(&before, reason, out);
    }
    let result = session.node().sync_briefly(before.workspace.id, TIME_LIMIT).await;
    let synced = session.synced_workspace()?;
    let reason = match result {
        // The window or `serve` keeps the data current.
        Err(CommandError::NetworkBusy) => return check_route(session).await,
        Err(err) => format!("Can't sync: {err}"),
        Ok(summary) if !summary.idle => {
            return out.note("The sync isn't complete yet. `muster sync` finishes it.");
        }
        Ok(_) if is_connected(&synced) => return Ok(()),
        Ok(_) => explain_no_connection(&synced).unwrap_or_else(|| {
            remember_failed_search(session, &synced);
            "Can't reach any other device".to_owned()
        }),
    };
    check_route(session).await?;
    note_stale_data(&synced, &reason, out)
}

fn failed_search_file(session: &CliSession, synced: &SyncedWorkspace) -> PathBuf {
    session.folder_of(synced.workspace.id).join(FAILED_SEARCH_FILE)
}

fn remember_failed_search(session: &CliSession, synced: &SyncedWorkspace) {
    let now = clock::now().0.to_string();
    if let Err(err) = output_files::write_file(&failed_search_file(session, synced), now.as_bytes())
    {
        tracing::debug!(%err, "the next command searches again");
    }
}

/// Returns whether a search has just failed, and another isn't worth its wait.
fn has_search_just_failed(session: &CliSession, synced: &SyncedWorkspace) -> bool {
    // In the terminal, the next command is what delivers waiting answers or a request to join.
    if synced.sync.joining.is_some() || synced.sync.deliveries.values().any(is_waiting) {
        return false;
    }
    let stored = fs::read_to_string(failed_search_file(session, synced)).ok();
    let Some(failed) = stored.and_then(|it| it.parse().ok()).map(Timestamp) else { return false };
    let age = Duration::from_millis(clock::now().0.abs_diff(failed.0));
    age < FAILED_SEARCH_MEMORY && last_sync(synced).is_none_or(|it| it < failed)
}

fn last_sync(synced: &SyncedWorkspace) -> Option<Timestamp> {
    synced.sync.peers.values().filter_map(|it| it.last_seen).max()
}

fn is_waiting(delivery: &Delivery) -> bool {
    matches!(delivery.stage, DeliveryStage::Saved | DeliveryStage::WithColleague(_))
}

fn note_stale_data(
    synced: &SyncedWorkspace,
    reason: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let has_folder = shared_folder(&synced.sync).is_some_and(|it| it.problem.is_none());
    // A removal and a request to join have their own sentences.
    if has_folder || synced.sync.joining.is_some() || synced.removal_reporter().is_some() {
        return Ok(());
    }
    let since =
        last_sync(synced).map(|it| format!(" Last sync: {}.", local_time::format_minute(it)));
    let reason = end_sentence(reason);
    let since = since.unwrap_or_default();
    out.note(format!("{reason}{since}"))
}

/// Finds out whether the relay works, if the status of the user's answers depends on that.
async fn check_route(session: &CliSession) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    if synced.sync.route() != Route::Unknown || !synced.sync.deliveries.values().any(is_waiting) {
        return Ok(());
    }
    // Without an address here, the window or `serve` runs the network.
    if synced.sync.address.is_some() {
        super::wait_for_relay(session, synced.workspace.id).await;
    } else {
        session.node().check_relay(synced.workspace.id).await?;
    }
    Ok(())
}

fn is_connected(synced: &SyncedWorkspace) -> bool {
    synced.sync.peers.values().any(|it| it.online)
}

/// Returns the reason why no device is connected; `None` if they are just offline.
fn explain_no_connection(synced: &SyncedWorkspace) -> Option<String> {
    if let Some(rejection) = find_rejection(synced, &[]) {
        return Some(rejection.advice.headline);
    }
    synced.sync.relay_status.problem().map(|it| advice::on_relay_problem(it).headline)
}

/// Passes the command's changes on to the devices that [`fetch_changes`] reached.
pub(crate) async fn send_changes(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let Some(synced) = workspace_to_sync(session) else { return Ok(()) };
    if synced.sync.peers.values().any(|it| it.online && it.lacks > 0) {
        send_within(session, &synced, TIME_LIMIT, out).await?;
    }
    Ok(())
}

/// Waits until the node has told its peers of a new network, and has left the old one.
pub(crate) async fn wait_for_switch(
    session: &CliSession,
    workspace: WorkspaceId,
    wanted: NetworkMode,
) {
    let mode = if wanted == NetworkMode::Off { wanted } else { session.mode().unwrap_or(wanted) };
    let mut state = session.node().watch_state();
    let has_left = state.wait_for(|state| {
        state.workspaces.get(&workspace).is_none_or(|it| it.sync.mode == mode && !is_connected(it))
    });
    drop(tokio::time::timeout(TIME_LIMIT, has_left).await);
}

async fn send_within(
    session: &CliSession,
    synced: &SyncedWorkspace,
    time_limit: Duration,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let summary = session.node().sync_briefly(synced.workspace.id, time_limit).await;
    if summary.is_ok_and(|it| it.idle) {
        return Ok(());
    }
    out.note("Some changes or files may not have arrived yet. `muster sync` sends them.")
}

/// Sends the user's submission in `review`, and waits briefly until a facilitator has it.
pub(crate) async fn deliver_answers(
    session: &CliSession,
    review: ReviewId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Some(synced) = workspace_to_sync(session) else { return Ok(()) };
    if synced.sync.joining.is_some() {
        ask_for_admission(session, synced.workspace.id).await;
    }
    let synced = session.synced_workspace()?;
    // Without an address here, the window or `serve` runs the network, and stores the confirmation.
    if is_connected(&synced) || synced.sync.address.is_none() {
        let has_arrived = |state: &Arc<NodeState>| {
            let current = state.workspaces.get(&synced.workspace.id);
            let delivery = current.and_then(|it| it.sync.deliveries.get(&review));
            delivery.is_none_or(|it| {
                matches!(it.stage, DeliveryStage::Delivered | DeliveryStage::InFolder)
            })
        };
        let mut state = session.node().watch_state();
        drop(tokio::time::timeout(CONFIRMATION_TIMEOUT, state.wait_for(has_arrived)).await);
    }
    if is_connected(&synced) {
        send_within(session, &synced, DELIVERY_TIME_LIMIT, out).await?;
    }
    check_route(session).await
}
