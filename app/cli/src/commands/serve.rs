//! `muster serve`.

mod background;

use std::{pin::pin, sync::Arc};

use muster_base::ids::WorkspaceId;
use muster_core::{setup::network_mode, text::unfinished};
use muster_sync::{
    format::address::NetworkMode,
    node::{
        Pace,
        command::CommandError,
        state::{NodeState, SyncedWorkspace},
    },
};
use muster_system::{
    background::turns::{Turn, is_foreground_active},
    signals,
};
use serde_json::json;

use crate::{
    arguments::global::{GlobalOptions, NetworkNeed},
    output::{CliOutput, failure::Failure, folder},
    session::{CliSession, WorkspaceChoice},
    shared::network::{explain_missing_relay, mode::print_questions, wait_for_relay},
    window::Window,
};

const TAKES_OVER: &str = "Another Muster is syncing here. This one takes over when it ends.";
const SWITCH_ON: &str =
    "An owner can turn it on: `muster config sync public` or `muster config sync lan`";

/// Stay online and sync with every member, until interrupted
///
/// It prints its address, then a line for each event. All other commands work alongside it. Stop it
/// with Ctrl-C or SIGTERM: nothing is lost. It serves all organisations that sync, or the one named
/// with --org. It pauses while the window is open.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Run as the login entry does: silently, and only while `muster config background` is on
    #[arg(long)]
    background: bool,
}

/// Reason why a turn has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TurnEnd {
    /// Another turn follows, which reads the data folder again.
    Paused,
    Stopped,
}

/// The circumstances in which a turn begins.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TurnStart {
    /// A window or a command has just had the data folder.
    AfterForeground,
    Unattended,
}

pub(crate) async fn run(
    args: &Args,
    globals: &GlobalOptions,
    window: &dyn Window,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    // Signals are handled before the first line is printed, because a script may send one as soon
    // as it reads that.
    let end = end_signal()?;
    if args.background {
        return background::run(globals, window, end).await;
    }
    take_turns(globals, end, out, async |session, _, out| serve(session, out).await).await?;
    out.note("Stopped; everything is saved")
}

/// Runs `work` with the data folder whenever no window or command has its turn, until `end`
/// completes.
async fn take_turns(
    globals: &GlobalOptions,
    end: impl Future<Output = ()>,
    out: &mut CliOutput,
    mut work: impl AsyncFnMut(&CliSession, TurnStart, &mut CliOutput) -> Result<TurnEnd, Failure>,
) -> Result<(), Failure> {
    let data_dir = globals.data_dir()?;
    let mut end = pin!(end);
    let mut start = TurnStart::Unattended;
    let mut pace = Pace::new(&data_dir);
    loop {
        let Some(_turn) = Turn::for_serve(&data_dir) else {
            start = TurnStart::AfterForeground;
            out.note(TAKES_OVER)?;
            tokio::select! {
                () = pace.wait_until(|| !is_foreground_active(&data_dir)) => continue,
                () = &mut end => return Ok(()),
            }
        };
        let named = globals.workspace.as_deref();
        let workspaces = named.map_or(WorkspaceChoice::All, WorkspaceChoice::Named);
        let session = CliSession::open(globals, NetworkNeed::Network, workspaces).await?;
        let ending = tokio::select! {
            result = work(&session, start, out) => result,
            () = pace.wait_until(|| is_foreground_active(&data_dir)) => Ok(TurnEnd::Paused),
            () = &mut end => Ok(TurnEnd::Stopped),
        };
        start = TurnStart::Unattended;
        out.notes(session.close().await)?;
        if ending? == TurnEnd::Stopped {
            return Ok(());
        }
    }
}

/// Prints the addresses and then the events, until every network is switched off.
async fn serve(session: &CliSession, out: &mut CliOutput) -> Result<TurnEnd, Failure> {
    let notices = session
        .repair_notices()
        .into_iter()
        .chain(session.received_news())
        .chain(session.removal_warning());
    out.notes(notices.chain(session.node_state().unfinished.iter().map(unfinished::step_notice)))?;
    let served = served_workspaces(session)?;
    print_questions(session, out)?;
    let report = async {
        for workspace in &served {
            announce(session, *workspace, out).await?;
        }
        tokio::select! {
            () = wait_until_none(session, &served) => out.note("The network was switched off"),
            never = session.print_dated_events() => match never {},
        }
    };
    tokio::select! {
        result = report => result.map(|()| TurnEnd::Stopped),
        never = session.print_progress() => match never {},
    }
}

/// Says how the workspace can be reached, once it can.
async fn announce(
    session: &CliSession,
    workspace: WorkspaceId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = wait_for_network(session, workspace, out).await?;
    let name = &synced.workspace.name;
    if synced.workspace.is_provisional {
        return out.note(format!("Waiting to join {name}"));
    }
    if synced.sync.mode == NetworkMode::Off {
        folder::print_statuses(&synced, out)?;
        out.json(json!({ "folders": synced.sync.folders }))?;
        return out.note(format!("{name} syncs through its folder; the network is off"));
    }
    if let (None, Some(why)) = (&synced.sync.address, &synced.sync.network_problem) {
        return Err(CommandError::Network(why.clone()).into());
    }
    let relay = wait_for_relay(session, workspace).await;
    let address = session.node().address(workspace).await?.to_string();
    out.line(&address)?;
    out.json(json!({ "address": address }))?;
    out.note(match explain_missing_relay(relay) {
        None => format!("{name} is online: {}", network_mode::mode_within(synced.sync.mode)),
        Some(why) => format!("{name} can be reached on this network only: {why}"),
    })
}

/// Waits while another process runs the workspace's network, such as a command that syncs briefly.
async fn wait_for_network(
    session: &CliSession,
    workspace: WorkspaceId,
    out: &mut CliOutput,
) -> Result<Arc<SyncedWorkspace>, Failure> {
    // Any reply proves that the network has started, or has failed to.
    drop(session.node().address(workspace).await);
    let busy = Some(CommandError::NetworkBusy.to_string());
    let is_free = |state: &Arc<NodeState>| {
        state
            .workspaces
            .get(&workspace)
            .is_none_or(|it| it.sync.mode == NetworkMode::Off || it.sync.network_problem != busy)
    };
    if !is_free(&session.node_state()) {
        out.note(TAKES_OVER)?;
        drop(session.node().watch_state().wait_for(is_free).await);
    }
    Ok(session.node_state().workspaces.get(&workspace).cloned().ok_or(CommandError::NoWorkspace)?)
}

/// Returns a future that completes when the program is asked to end, so that it can close its
/// connections.
fn end_signal() -> Result<impl Future<Output = ()>, Failure> {
    let (sender, receiver) = tokio::sync::oneshot::channel();
    signals::on_end(move || {
        if sender.send(()).is_err() {
            tracing::debug!("the program is ending anyway");
        }
    })?;
    Ok(async move {
        // If signals can't be received, the sender is dropped, and the future never completes.
        if receiver.await.is_err() {
            std::future::pending::<()>().await;
        }
    })
}

/// Returns the workspaces to serve: the chosen one, else all that have their network on or a shared
/// folder.
fn served_workspaces(session: &CliSession) -> Result<Vec<WorkspaceId>, Failure> {
    let node_state = session.node_state();
    if node_state.workspaces.len() <= 1 || session.workspace_name().is_some() {
        let synced = session.synced_workspace()?;
        if !synced.sync.can_be_served() {
            let headline = format!("The network of “{}” is switched off", synced.workspace.name);
            return Err(Failure::decision(headline, SWITCH_ON));
        }
        return Ok(vec![synced.workspace.id]);
    }
    let online = node_state.workspaces.iter().filter(|(_, it)| it.sync.can_be_served());
    let online: Vec<WorkspaceId> = online.map(|(id, _)| *id).collect();
    if online.is_empty() {
        return Err(Failure::decision(
            "The network is switched off for every organisation",
            SWITCH_ON,
        ));
    }
    Ok(online)
}

/// Waits until none of the `served` workspaces can be served any more. Any process can switch them
/// off.
async fn wait_until_none(session: &CliSession, served: &[WorkspaceId]) {
    let is_off = |node_state: &Arc<NodeState>, id: &WorkspaceId| {
        node_state.workspaces.get(id).is_none_or(|it| !it.sync.can_be_served())
    };
    let mut node_state = session.node().watch_state();
    if node_state
        .wait_for(|node_state| served.iter().all(|id| is_off(node_state, id)))
        .await
        .is_err()
    {
        // The node has stopped, which is reported elsewhere.
        std::future::pending::<()>().await;
    }
}
