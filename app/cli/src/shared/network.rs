//! The state of the network and the relay, as commands report it.

pub(crate) mod automatic;
pub(crate) mod mode;

use std::{sync::Arc, time::Duration};

use muster_base::ids::{DeviceId, WorkspaceId};
use muster_core::{
    setup::{network_mode, updates},
    text::{advice, labels},
};
use muster_sync::{
    format::address::NetworkMode,
    node::state::{NodeState, SyncState, SyncedWorkspace},
    transport::net::RelayStatus,
};

use crate::{
    output::{failure::Failure, notes::device_owner},
    session::CliSession,
};

/// Longest wait until the relay is connected, or the reason why it isn't is known.
const RELAY_TIMEOUT: Duration = Duration::from_secs(10);

/// Peer that refused to exchange with this device.
pub(crate) struct PeerRejection {
    pub(crate) device: DeviceId,
    /// Whether the user gave the address of this peer.
    pub(crate) was_dialled: bool,
    pub(crate) advice: advice::Advice,
}

/// Returns a peer that refused this device since the command began, preferably one that the user
/// dialled.
pub(crate) fn find_rejection(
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

/// Returns the error for an activity that needs the network although `--offline` is given, such as
/// “Joining”.
pub(crate) fn refuse_offline(activity: &str) -> Failure {
    Failure::failed(
        format!("{activity} needs the network, and --offline switches it off"),
        "Omit --offline",
    )
}

/// Waits up to a few seconds for the connection to the relay, if the mode has one, and returns its
/// status. Until then, devices in other networks can't reach this one.
pub(crate) async fn wait_for_relay(session: &CliSession, workspace: WorkspaceId) -> RelayStatus {
    // Any reply proves that the network has started, or has failed to.
    drop(session.node().address(workspace).await);
    let status = |node_state: &Arc<NodeState>| {
        node_state.workspaces.get(&workspace).map_or_default(|it| it.sync.relay_status)
    };
    let mut node_state = session.node().watch_state();
    let settled = node_state.wait_for(|it| status(it) != RelayStatus::Connecting);
    drop(tokio::time::timeout(RELAY_TIMEOUT, settled).await);
    status(&session.node_state())
}

/// Returns a sentence with its remedy if the mode has a relay that isn't connected.
pub(crate) fn explain_missing_relay(status: RelayStatus) -> Option<String> {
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
pub(crate) fn describe_problem(sync: &SyncState) -> Option<String> {
    let relay = network_mode::describe_missing_relay(sync);
    relay.map(|it| labels::lower_first(&it)).or_else(|| sync.network_problem.clone())
}

/// Describes the state of synchronisation: `Saved here · 3 of 4 devices up to date · …`.
pub(crate) fn sync_status(synced: &SyncedWorkspace) -> String {
    let sync = &synced.sync;
    let agreement = muster_core::people::devices::DeviceAgreement::new(
        synced,
        None,
        muster_sync::node::clock::now(),
    );
    let others = agreement.map(|it| it.headline());
    let waiting = labels::count(sync.only_here, "change", "changes");
    let waiting = (sync.only_here > 0).then(|| format!("{waiting} only here"));
    let update = updates::describe_needed_update(synced).map(|it| it.headline);
    let problem = update.or_else(|| describe_problem(sync));
    let parts = [Some("Saved here".to_owned()), others, waiting, problem];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// Time limit for the admission and the first sync. Hosts that don't respond are given up sooner.
const ADMISSION_TIME_LIMIT: Duration = Duration::from_mins(1);

/// Asks the invitation's hosts, unless the network is off. The state of the workspace shows the
/// result.
pub(crate) async fn ask_for_admission(session: &CliSession, workspace: WorkspaceId) {
    let can_ask = || {
        session
            .node_state()
            .workspaces
            .get(&workspace)
            .is_some_and(|it| it.sync.mode != NetworkMode::Off)
    };
    if can_ask()
        && session
            .node()
            .sync_briefly(workspace, ADMISSION_TIME_LIMIT)
            .await
            .is_ok_and(|it| it.reached.is_empty())
    {
        wait_for_relay(session, workspace).await;
    }
}
