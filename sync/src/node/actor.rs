//! The task that owns every workspace. It receives commands, network events and ticks.

mod bundles;
mod commands;
mod join;
mod request_files;

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use muster_model::{ids::WorkspaceId, time::Timestamp};
use tokio::{
    sync::{broadcast, mpsc, watch},
    task::JoinSet,
    time::{Instant, MissedTickBehavior},
};

pub(super) use self::join::JoinOutcome;
use super::{
    CommandRequest, clock,
    command::{CommandError, CommandReply, NodeCommand, NodeOptions},
    context::{NodeContext, NodeMessage},
    open_workspace::OpenWorkspace,
    opening,
    pending_replies::send_reply,
    snapshot_cache::{self, CachedWorkspace},
    state::{NodeEvent, NodeState, UnopenedWorkspace},
    workspace_dir::WorkspaceDir,
};
use crate::identity::{Identity, IdentityError};

/// Interval between ticks.
const TICK: Duration = Duration::from_millis(200);
/// Most messages handled before their records are stored.
const MAX_BATCH: usize = 512;

/// State of the actor.
#[derive(Debug)]
pub(super) struct NodeActor {
    context: NodeContext,
    open_workspaces: BTreeMap<WorkspaceId, OpenWorkspace>,
    /// Cached snapshots of the workspaces whose logs aren't read yet.
    cached: BTreeMap<WorkspaceId, CachedWorkspace>,
    unopened: Vec<UnopenedWorkspace>,
    /// Number of workspaces that can't be shown before their logs are read.
    unread: usize,
    state_sender: watch::Sender<Arc<NodeState>>,
    received: mpsc::Receiver<NodeMessage>,
    /// Background tasks that send join requests and close their endpoints.
    tasks: JoinSet<()>,
    last_tick: Timestamp,
}

impl NodeActor {
    /// Reads the cached snapshots of the data directory. [`Self::run`] reads the logs.
    pub(super) fn open(
        options: NodeOptions,
        state_sender: watch::Sender<Arc<NodeState>>,
        events: broadcast::Sender<NodeEvent>,
    ) -> Result<Self, CommandError> {
        let (messages, received) = mpsc::channel(1024);
        let mut actor = Self {
            context: NodeContext { options, started: Instant::now(), messages, events },
            open_workspaces: BTreeMap::new(),
            cached: BTreeMap::new(),
            unopened: Vec::new(),
            unread: 0,
            state_sender,
            received,
            tasks: JoinSet::new(),
            last_tick: clock::now(),
        };
        for dir in actor.workspace_dirs()? {
            match CachedWorkspace::read_file(&dir, actor.context.options.mode) {
                Some(cached) => drop(actor.cached.insert(cached.synced.workspace.id, cached)),
                None => actor.unread = actor.unread.saturating_add(1),
            }
        }
        actor.publish_state();
        Ok(actor)
    }

    fn workspace_dirs(&self) -> Result<Vec<WorkspaceDir>, CommandError> {
        let path = &self.context.options.data_dir;
        WorkspaceDir::list_all(path)
            .map_err(|source| CommandError::DataDir { path: path.clone(), source })
    }

    /// Reads the logs of the workspaces that are shown from cached snapshots. If the data directory can't be listed,
    /// the snapshots stay, and a later call tries again.
    fn read_cached_workspaces(&mut self) {
        if self.cached.is_empty() {
            return;
        }
        let cached = std::mem::take(&mut self.cached);
        if let Err(err) = self.open_workspaces(&cached) {
            tracing::warn!(%err, "workspaces can't be opened");
            self.cached = cached;
            return;
        }
        for (id, CachedWorkspace { dir, synced, .. }) in cached {
            snapshot_cache::remove_file(&dir);
            if let Some(open) = self.open_workspaces.get_mut(&id) {
                open.reuse_snapshot(&synced.workspace);
            }
        }
        self.publish_state();
    }

    /// Opens workspaces that are on the disk and not shown yet, and forgets those that are gone. Closed reviews are taken from
    /// the `cached` snapshots.
    fn open_workspaces(
        &mut self,
        cached: &BTreeMap<WorkspaceId, CachedWorkspace>,
    ) -> Result<(), CommandError> {
        let dirs = self.workspace_dirs()?;
        self.unopened.clear();
        for dir in dirs {
            let is_cached = self.cached.values().any(|it| it.dir == dir);
            if is_cached || self.open_workspaces.values().any(|it| it.dir == dir) {
                continue;
            }
            let saved = cached.get(&dir.workspace()).and_then(CachedWorkspace::saved_reviews);
            let opened = Identity::load(&dir.key_path()).map_err(CommandError::from);
            let opened = opened.and_then(|it| opening::open_workspace(&dir, it, saved));
            match opened.and_then(|it| OpenWorkspace::new(dir.clone(), it, self.context.clone())) {
                Ok(open) => drop(self.open_workspaces.insert(open.id(), open)),
                Err(err) => {
                    let is_locked = matches!(err, CommandError::Identity(IdentityError::Locked));
                    if is_locked {
                        dir.remove_plain_key();
                    }
                    let locked = is_locked.then(|| dir.workspace());
                    let (path, sentence) =
                        (dir.folder().to_owned(), self.context.describe_error(&err));
                    self.unopened.push(UnopenedWorkspace { path, sentence, locked });
                }
            }
        }
        self.open_workspaces.retain(|_, open| open.dir.log_path().exists());
        self.remove_joining_keys();
        Ok(())
    }

    /// Runs until it is told to stop.
    pub(super) async fn run(mut self, mut requests: mpsc::Receiver<CommandRequest>) {
        if self.unread > 0 {
            if let Err(err) = self.open_workspaces(&BTreeMap::new()) {
                // `NodeCommand::Refresh` tries again.
                tracing::warn!(%err, "workspaces can't be opened");
            }
            self.unread = 0;
            self.publish_state();
        }
        if self.context.options.network {
            self.read_cached_workspaces();
            self.start_networks().await;
        }
        let mut ticker = tokio::time::interval(TICK);
        ticker.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut ticks = 0_u64;
        loop {
            self.publish_state();
            let next_reply =
                self.open_workspaces.values_mut().filter_map(OpenWorkspace::answer_pending).min();
            tokio::select! {
                request = requests.recv() => match request {
                    None => return self.stop().await,
                    Some((NodeCommand::Stop, reply_sender)) => {
                        self.stop().await;
                        return send_reply(reply_sender, Ok(CommandReply::Done));
                    }
                    Some((command, reply_sender)) => {
                        self.execute_command(command, reply_sender).await;
                    }
                },
                Some(message) = self.received.recv() => {
                    self.handle_message(message);
                    for _ in 1..MAX_BATCH {
                        let Ok(next) = self.received.try_recv() else { break };
                        self.handle_message(next);
                    }
                }
                Some(done) = self.tasks.join_next(), if !self.tasks.is_empty() => {
                    if let Err(err) = done && !err.is_cancelled() {
                        tracing::warn!(%err, "a task failed");
                    }
                }
                _ = ticker.tick() => {
                    ticks = ticks.wrapping_add(1);
                    self.on_tick(ticks).await;
                }
                () = tokio::time::sleep(next_reply.unwrap_or(TICK)), if next_reply.is_some() => {}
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

    /// Does the periodic work.
    async fn on_tick(&mut self, ticks: u64) {
        if !self.cached.values().all(CachedWorkspace::is_current) {
            self.read_cached_workspaces();
        }
        let now = clock::now();
        let was_suspended = clock::was_suspended(self.last_tick, now);
        self.last_tick = now;
        for open in self.open_workspaces.values_mut() {
            open.read_external_changes().await;
            if was_suspended {
                open.resume_network();
            }
            open.on_tick(ticks);
        }
    }

    /// Processes changes of the workspaces, and publishes the state if it differs from the former one.
    fn publish_state(&mut self) {
        self.open_workspaces.values_mut().for_each(OpenWorkspace::process_changes);
        let cached = self.cached.iter().map(|(id, it)| (*id, Arc::clone(&it.synced)));
        let current = self.open_workspaces.iter().map(|(id, it)| (*id, it.synced_workspace()));
        let workspaces = cached.chain(current).collect();
        let state = NodeState { workspaces, unopened: self.unopened.clone(), reading: self.unread };
        if !state.is_same(&self.state_sender.borrow()) {
            self.state_sender.send_replace(Arc::new(state));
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

    /// Closes all workspaces, and stores their snapshots for the next start.
    async fn stop(&mut self) {
        self.tasks.shutdown().await;
        for (_, mut open) in std::mem::take(&mut self.open_workspaces) {
            open.stop_network().await;
            let (dir, snapshot) = (open.dir.clone(), open.prepare_snapshot());
            // Closing the log changes its file.
            drop(open);
            if let Some(Err(err)) = snapshot.map(|it| it.write_file(&dir)) {
                tracing::debug!(%err, "no snapshot is stored for the next start");
            }
        }
    }
}
