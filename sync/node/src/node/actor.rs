//! The task that owns every workspace. It receives commands, network events and ticks.
//!
//! Reading a log takes time, so a workspace is in one of three states:
//!
//! - *unread*: its key is at hand, but it can't be shown until its log is read.
//! - *open*: its log is read.
//! - *failed to open*: it is damaged, or locked with a passphrase.

mod bundles;
mod commands;
mod invitations;
mod join;
mod loading;
mod restore;
mod safety;

use std::{collections::BTreeMap, path::PathBuf, sync::Arc, time::Duration};

use muster_base::{ids::WorkspaceId, time::Timestamp, version::OtherFormat, work};
use tokio::{
    sync::{broadcast, mpsc, watch},
    task::JoinSet,
    time::Instant,
};

pub(super) use self::{join::JoinOutcome, loading::Loading};
use super::{
    clock,
    command::{CommandError, NodeOptions},
    context::{NodeContext, NodeMessage},
    handle::NodeRequest,
    open_workspace::OpenWorkspace,
    pace::{Pace, Routine},
    pending_replies::send_reply,
    state::{NodeEvent, NodeState, UnopenedWorkspace, unfinished::UnfinishedStep},
};
use crate::{format::keys::identity::Identity, transport::net::ProxyUrl};

/// Time between two searches for old outgoing mails, and between attempts at unfinished steps or
/// a network that didn't start.
const CLEAN_UP_INTERVAL: Duration = Duration::from_mins(1);
/// Time between two looks for a new proxy setting, and for a network that another process has given
/// up.
const NETWORK_CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// Most messages handled in one pass of the loop. The records that they bring are then stored
/// together.
const MAX_BATCH: usize = 512;

#[derive(Debug)]
pub(super) struct NodeActor {
    context: NodeContext,
    open_workspaces: BTreeMap<WorkspaceId, OpenWorkspace>,
    failed_to_open: Vec<UnopenedWorkspace>,
    other_formats: Vec<(PathBuf, OtherFormat)>,
    /// Failed deletions of key copies and outgoing mails. Open workspaces keep their other
    /// unfinished steps.
    unfinished: Vec<UnfinishedStep>,
    /// The proxy setting, as it was last read.
    proxy: Option<ProxyUrl>,
    /// The keys of the unread workspaces.
    unread: BTreeMap<WorkspaceId, Identity>,
    /// The keys of those that failed to open because another process has their log.
    in_use: BTreeMap<WorkspaceId, Identity>,
    loading: Loading,
    /// Whether a log was read since the networks were last started.
    has_new_workspaces: bool,
    state_sender: watch::Sender<Arc<NodeState>>,
    /// Messages from the network tasks and the join tasks.
    message_receiver: mpsc::Receiver<NodeMessage>,
    /// Background tasks that send join requests and close their endpoints.
    tasks: JoinSet<()>,
    last_tick: Timestamp,
    clean_up: Routine,
    network_check: Routine,
}

impl NodeActor {
    /// Finds the workspaces in the data directory, without reading their logs.
    pub(super) fn open(
        options: NodeOptions,
        loading: Loading,
        state_sender: watch::Sender<Arc<NodeState>>,
        events: broadcast::Sender<NodeEvent>,
    ) -> Result<Self, CommandError> {
        let (messages, message_receiver) = mpsc::channel(1024);
        let mut actor = Self {
            other_formats: Vec::new(),
            proxy: ProxyUrl::read_setting(&options.data_dir),
            context: NodeContext { options, started: Instant::now(), messages, events },
            open_workspaces: BTreeMap::new(),
            failed_to_open: Vec::new(),
            unfinished: Vec::new(),
            unread: BTreeMap::new(),
            in_use: BTreeMap::new(),
            loading,
            has_new_workspaces: false,
            state_sender,
            message_receiver,
            tasks: JoinSet::new(),
            last_tick: clock::now(),
            clean_up: Routine::every(CLEAN_UP_INTERVAL),
            network_check: Routine::every(NETWORK_CHECK_INTERVAL),
        };
        actor.find_workspaces()?;
        actor.remove_old_outgoing_mails();
        actor.publish_state();
        Ok(actor)
    }

    pub(super) fn data_dir(&self) -> &std::path::Path {
        &self.context.options.data_dir
    }

    /// Runs until it is told to stop.
    pub(super) async fn run(mut self, mut requests: mpsc::Receiver<NodeRequest>) {
        let mut pace = Pace::new(self.data_dir());
        loop {
            self.open_workspaces.values_mut().for_each(OpenWorkspace::process_events);
            self.send_state();
            if std::mem::take(&mut self.has_new_workspaces) && self.context.options.network {
                self.start_networks().await;
                self.publish_state();
            }
            let next_reply_in =
                self.open_workspaces.values_mut().filter_map(OpenWorkspace::send_due_replies).min();
            tokio::select! {
                request = requests.recv() => match request {
                    None => return self.stop().await,
                    Some(NodeRequest::Stop(reply_sender)) => {
                        self.stop().await;
                        return send_reply(reply_sender, Ok(()));
                    }
                    Some(NodeRequest::Run(job)) => {
                        // A command must not work with a postponed snapshot.
                        self.open_workspaces.values_mut().for_each(OpenWorkspace::process_changes);
                        job(&mut self).await;
                        pace.hurry();
                    }
                },
                Some(message) = self.message_receiver.recv() => {
                    self.handle_message(message);
                    for _ in 1..MAX_BATCH {
                        let Ok(next) = self.message_receiver.try_recv() else { break };
                        self.handle_message(next);
                    }
                    pace.hurry();
                }
                Some(done) = self.tasks.join_next(), if !self.tasks.is_empty() => {
                    if let Err(err) = done && !err.is_cancelled() {
                        tracing::warn!(%err, "a task failed");
                    }
                }
                () = pace.next_round() => {
                    self.on_tick().await;
                    if self.open_workspaces.values().any(OpenWorkspace::is_busy) {
                        pace.hurry();
                    }
                }
                // Yielding lets waiting commands go first.
                () = tokio::task::yield_now(), if self.loading_count() > 0 => self.load_next(),
                // Only wakes the loop, so that it sends the next reply on time.
                () = tokio::time::sleep(next_reply_in.unwrap_or_default()), if next_reply_in.is_some() => {}
            }
        }
    }

    fn handle_message(&mut self, message: NodeMessage) {
        match message {
            NodeMessage::Network(id, event) => {
                if let Some(open) = self.open_workspaces.get_mut(&id) {
                    open.handle_network_event(*event);
                }
            }
            NodeMessage::JoinAnswered(outcome) => self.finish_join(*outcome),
        }
    }

    async fn on_tick(&mut self) {
        work::count(|it| &it.ticks);
        let checks_network = self.network_check.take_due(self.context.now());
        if self.clean_up.take_due(self.context.now()) {
            self.remove_old_outgoing_mails();
            self.retry_unfinished_steps();
            for open in self.open_workspaces.values_mut() {
                open.retry_network().await;
            }
        }
        let now = clock::now();
        let was_suspended = clock::was_suspended(self.last_tick, now);
        self.last_tick = now;
        for open in self.open_workspaces.values_mut() {
            open.read_external_changes().await;
            if was_suspended {
                open.resume_network();
            }
            if checks_network {
                open.take_over_network().await;
            }
            open.on_tick();
            if let Err(err) = open.follow_direct_switch().await {
                open.warn_of(&err);
            }
        }
        if checks_network {
            self.follow_proxy_setting().await;
        }
    }

    /// Processes changes of the workspaces, and publishes the state if it differs from the former
    /// one.
    pub(super) fn publish_state(&mut self) {
        self.open_workspaces.values_mut().for_each(OpenWorkspace::process_changes);
        self.send_state();
    }

    fn send_state(&mut self) {
        let current = self.open_workspaces.iter().map(|(id, it)| (*id, Arc::clone(&it.synced)));
        let of_open = self.open_workspaces.values().flat_map(|it| &it.unfinished);
        let state = NodeState {
            workspaces: current.collect(),
            unopened: self.failed_to_open.clone(),
            other_formats: self.other_formats.clone(),
            proxy: self.proxy.clone(),
            loading_count: self.loading_count(),
            unfinished: of_open.chain(&self.unfinished).cloned().collect(),
        };
        if !state.is_same(&self.state_sender.borrow()) {
            let state = Arc::new(state);
            let previous = self.state_sender.send_replace(Arc::clone(&state));
            for step in state.unfinished.iter().filter(|it| !previous.unfinished.contains(it)) {
                step.log();
                self.context.send_event(NodeEvent::StepFailed(step.clone()));
            }
        }
    }

    /// Runs the networks of all workspaces whose modes allow it.
    async fn start_networks(&mut self) {
        for open in self.open_workspaces.values_mut() {
            if let Err(err) = open.update_network().await {
                open.warn(self.context.describe_error(&err));
            }
        }
    }

    /// Reads the proxy setting, and restarts the networks that it affects.
    async fn follow_proxy_setting(&mut self) {
        let stored = ProxyUrl::read_setting(&self.context.options.data_dir);
        if stored != self.proxy {
            self.proxy = stored;
            self.start_networks().await;
        }
    }

    /// Closes all workspaces, and stores their documents for the next start.
    async fn stop(&mut self) {
        self.tasks.shutdown().await;
        for (_, mut open) in std::mem::take(&mut self.open_workspaces) {
            Box::pin(open.stop_network()).await;
            open.seal_if_key_is_protected();
            open.store_documents();
        }
    }
}
