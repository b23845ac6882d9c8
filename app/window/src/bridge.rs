//! Connects the window to the node, which runs on a thread of its own.
//!
//! **Invariant:** no frame waits for disk or network. Requests and replies pass through bounded queues, and the node
//! wakes the window only when something changed.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Arc,
    thread,
};

use muster_model::{
    edit::Edit,
    ids::{AssessmentId, WorkspaceId},
    time::Timestamp,
};
use muster_report::final_export::{FinalExport, FinalExportError};
use muster_sync::node::{
    self, NodeHandle, clock,
    command::{CommandError, CommandReply, NodeCommand, NodeOptions},
    state::{NodeEvent, NodeState},
};
use muster_system::keychain;
use muster_view::text::{advice::Advice, i18n::tr};
use tokio::sync::{broadcast, mpsc, watch};

use crate::state::requests::{RequestPurpose, window_advice};

/// A reply of the node, with the purpose of the request.
pub type NodeReply = (RequestPurpose, Result<CommandReply, Advice>);

/// A request to export an assessment into a folder before it is destroyed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FinalExportRequest {
    /// The workspace concerned.
    pub workspace: WorkspaceId,
    /// The assessment to export.
    pub assessment: AssessmentId,
    /// Target folder.
    pub folder: PathBuf,
}

/// Interface between the window and a node. The real one is [`NodeThread`]; tests bring their own.
pub trait NodeBridge {
    /// Returns the current state of the node.
    fn node_state(&self) -> Arc<NodeState>;
    /// Sends a request. [`NodeBridge::poll`] returns the reply.
    fn send(&mut self, command: NodeCommand, purpose: RequestPurpose);
    /// Creates the example workspace. [`NodeBridge::poll`] returns the reply, [`CommandReply::Joined`].
    fn create_example(&mut self);
    /// Exports an assessment before it is destroyed. [`NodeBridge::poll`] returns the reply, [`CommandReply::Done`].
    fn export_assessment(&mut self, request: FinalExportRequest);
    /// Returns the progress of the export or the example as a sentence; empty before it starts.
    fn progress(&self) -> String;
    /// Requests the stored draft of `workspace`. [`NodeBridge::poll`] returns the reply, [`CommandReply::Draft`].
    fn read_draft(&mut self, _workspace: WorkspaceId) {}
    /// Stores text that is typed and not saved yet as the draft of `workspace`. It replaces the earlier one.
    fn store_draft(&mut self, _workspace: WorkspaceId, _draft: Vec<u8>) {}
    /// Returns the replies since the last call.
    fn poll(&mut self) -> Vec<NodeReply>;
    /// Returns the events since the last call.
    fn events(&mut self) -> Vec<NodeEvent>;
    /// Returns whether the node still runs. It doesn't if one of its threads panicked.
    fn is_alive(&self) -> bool {
        true
    }
    /// Returns the current time.
    fn now(&self) -> Timestamp;
    /// Stops the node. Called once, when the window is closed.
    fn stop(&mut self);
}

/// The node could not be started.
#[derive(Debug, thiserror::Error)]
pub enum BridgeError {
    /// The operating system could not start a thread.
    #[error("no thread could be started: {0}")]
    Thread(#[source] std::io::Error),
    /// The node did not start.
    #[error(transparent)]
    Node(#[from] CommandError),
}

/// A node on a thread of its own.
#[derive(Debug)]
pub struct NodeThread {
    requests: Option<mpsc::Sender<NodeRequest>>,
    replies: mpsc::Receiver<NodeReply>,
    node_state: watch::Receiver<Arc<NodeState>>,
    events: broadcast::Receiver<NodeEvent>,
    progress: watch::Receiver<String>,
    drafts: Option<watch::Sender<StoredDrafts>>,
    /// Error replies to requests that were rejected because the queue was full.
    busy_replies: Vec<NodeReply>,
    thread: Option<thread::JoinHandle<()>>,
    data_dir: PathBuf,
}

/// The latest draft of each workspace.
type StoredDrafts = BTreeMap<WorkspaceId, Vec<u8>>;

/// A request from the window to the thread of the node.
#[derive(Debug)]
enum NodeRequest {
    Command(Box<NodeCommand>, RequestPurpose),
    CreateExample(PathBuf),
    ExportAssessment(FinalExportRequest),
    #[cfg(test)]
    Panic,
}

/// Wakes the window when the node ends, however it ends.
struct WakeOnExit(WakeWindow);

impl Drop for WakeOnExit {
    fn drop(&mut self) {
        (self.0)();
    }
}

/// Most requests that can wait.
const QUEUE_LENGTH: usize = 256;

impl NodeThread {
    /// Starts a node; `wake` is called whenever there is something new to show.
    pub fn start(
        options: NodeOptions,
        wake: impl Fn() + Send + Sync + 'static,
    ) -> Result<Self, BridgeError> {
        let (requests, request_receiver) = mpsc::channel(QUEUE_LENGTH);
        let (reply_sender, replies) = mpsc::channel(QUEUE_LENGTH);
        let (progress_sender, progress) = watch::channel(String::new());
        let (drafts, latest_drafts) = watch::channel(StoredDrafts::new());
        let (start_sender, start_receiver) = std::sync::mpsc::sync_channel(1);
        let wake: WakeWindow = Arc::new(wake);
        let data_dir = options.data_dir.clone();
        let thread = thread::Builder::new()
            .name("node".to_owned())
            .spawn(move || {
                let _wake_on_exit = WakeOnExit(Arc::clone(&wake));
                let runtime = match tokio::runtime::Builder::new_multi_thread()
                    .worker_threads(2)
                    .enable_all()
                    .build()
                {
                    Ok(it) => it,
                    Err(err) => return report_start(&start_sender, Err(BridgeError::Thread(err))),
                };
                let handle = match runtime.block_on(node::open_node(options)) {
                    Ok(it) => it,
                    Err(err) => return report_start(&start_sender, Err(BridgeError::Node(err))),
                };
                report_start(&start_sender, Ok((handle.watch_state(), handle.subscribe_events())));
                runtime.block_on(handle.wait_until_loaded());
                wake();
                runtime.block_on(keychain::open_locked(&handle));
                let handler = RequestHandler { handle, reply_sender, progress_sender, wake };
                runtime.block_on(serve_requests(handler, request_receiver, latest_drafts));
            })
            .map_err(BridgeError::Thread)?;
        let (node_state, events) =
            start_receiver.recv().unwrap_or(Err(BridgeError::Node(CommandError::Stopped)))?;
        let requests = Some(requests);
        Ok(Self {
            requests,
            replies,
            node_state,
            events,
            progress,
            drafts: Some(drafts),
            busy_replies: Vec::new(),
            thread: Some(thread),
            data_dir,
        })
    }

    /// Queues a request. If the queue is full, the reply says so.
    fn queue(&mut self, request: NodeRequest, purpose: RequestPurpose) {
        let permit = self.requests.as_ref().and_then(|it| it.try_reserve().ok());
        if let Some(permit) = permit {
            permit.send(request);
        } else {
            let busy = Advice::new(tr!("state-busy"), tr!("state-busy-remedy"));
            self.busy_replies.push((purpose, Err(busy)));
        }
    }
}

/// Lets the window draw a frame.
type WakeWindow = Arc<dyn Fn() + Send + Sync>;
/// The state and the events of the node that was started.
type StartResult =
    Result<(watch::Receiver<Arc<NodeState>>, broadcast::Receiver<NodeEvent>), BridgeError>;

/// Reports to the window whether the node has started.
fn report_start(sender: &std::sync::mpsc::SyncSender<StartResult>, result: StartResult) {
    if sender.send(result).is_err() {
        tracing::debug!("the window was closed while the node started");
    }
}

/// Handles requests until the window is closed. Changes are made one after the other, in the order of their requests.
/// Each other request has its own task, so that a long exchange delays nothing.
///
/// All requested changes and drafts are on disk once this returns.
async fn serve_requests(
    handler: RequestHandler,
    mut requested: mpsc::Receiver<NodeRequest>,
    drafts: watch::Receiver<StoredDrafts>,
) {
    let (handle, wake) = (handler.handle.clone(), Arc::clone(&handler.wake));
    let mut tasks = tokio::task::JoinSet::new();
    let (edit_sender, mut edit_receiver) =
        mpsc::channel::<(Box<NodeCommand>, RequestPurpose)>(QUEUE_LENGTH);
    let edit_handler = handler.clone();
    let mut write_tasks = tokio::task::JoinSet::new();
    write_tasks.spawn(async move {
        while let Some((command, purpose)) = edit_receiver.recv().await {
            edit_handler.run_command(*command, purpose).await;
        }
    });
    write_tasks.spawn(store_drafts(handle.clone(), drafts));
    let mut node_state = handle.watch_state();
    let mut events = handle.subscribe_events();
    loop {
        tokio::select! {
            request = requested.recv() => match request {
                None => break,
                Some(NodeRequest::Command(command, purpose)) if matches!(*command, NodeCommand::Commit { .. } | NodeCommand::Attach { .. }) => {
                    if edit_sender.send((command, purpose)).await.is_err() { break }
                }
                #[cfg(test)]
                Some(NodeRequest::Panic) => panic!("a test stops the node"),
                Some(NodeRequest::CreateExample(data_dir)) => {
                    let handler = handler.clone();
                    tasks.spawn(async move { handler.create_example(data_dir).await });
                }
                Some(NodeRequest::ExportAssessment(request)) => {
                    let handler = handler.clone();
                    tasks.spawn(async move { handler.export_assessment(request).await });
                }
                Some(NodeRequest::Command(command, purpose)) => {
                    let handler = handler.clone();
                    tasks.spawn(async move { handler.run_command(*command, purpose).await });
                }
            },
            changed = node_state.changed() => {
                if changed.is_err() { break }
                wake();
            }
            event = events.recv() => match event {
                Ok(_) | Err(broadcast::error::RecvError::Lagged(_)) => wake(),
                Err(broadcast::error::RecvError::Closed) => break,
            },
        }
    }
    drop(edit_sender);
    while write_tasks.join_next().await.is_some() {}
    handle.stop().await;
    while tasks.join_next().await.is_some() {}
}

/// Writes drafts until the window is closed. Only the latest draft of each workspace is written.
async fn store_drafts(handle: NodeHandle, mut drafts: watch::Receiver<StoredDrafts>) {
    let mut stored = StoredDrafts::new();
    while drafts.changed().await.is_ok() {
        let latest = drafts.borrow_and_update().clone();
        for (workspace, draft) in &latest {
            if stored.get(workspace) == Some(draft) {
                continue;
            }
            let (workspace, draft) = (*workspace, draft.clone());
            if let Err(err) = handle.call(NodeCommand::SaveDraft { workspace, draft }).await {
                tracing::warn!(%err, "a draft can't be stored");
            }
        }
        stored = latest;
    }
}

/// Handles requests of the window and sends the replies.
#[derive(Clone)]
struct RequestHandler {
    handle: NodeHandle,
    reply_sender: mpsc::Sender<NodeReply>,
    progress_sender: watch::Sender<String>,
    wake: WakeWindow,
}

impl RequestHandler {
    async fn run_command(&self, command: NodeCommand, purpose: RequestPurpose) {
        if let NodeCommand::Commit { workspace, plan } = &command
            && plan.edits().iter().any(|it| {
                matches!(it, Edit::Remove(_) | Edit::RemoveWithAnswers(_) | Edit::RevokeDevice(_))
            })
            && let Err(err) = self.handle.sync_before_removal(*workspace).await
        {
            // The sync before a removal failed. The removal still goes ahead: its dialog has warned the user.
            tracing::info!(%err, "no exchange before a removal");
        }
        let result = self.handle.call(command).await;
        self.reply(purpose, result.map_err(|err| window_advice(&err))).await;
    }

    async fn create_example(&self, data_dir: PathBuf) {
        // The example runs several nodes. A separate thread keeps them apart from the node of the window.
        let runtime = tokio::runtime::Handle::current();
        let (progress_sender, wake) = (self.progress_sender.clone(), Arc::clone(&self.wake));
        let created = tokio::task::spawn_blocking(move || {
            let mut report_progress = |line: &str| {
                progress_sender.send_replace(line.to_owned());
                wake();
            };
            let created = runtime
                .block_on(muster_demo::create_example_workspace(&data_dir, &mut report_progress));
            created.map_err(|err| err.advice())
        });
        let failure = Advice::new(tr!("state-example-not-made"), tr!("state-start-again"));
        let result = match created.await.unwrap_or(Err(failure)) {
            Ok(workspace) => {
                let refreshed = self.handle.call(NodeCommand::Refresh).await;
                refreshed
                    .map(|_| CommandReply::Joined { workspace })
                    .map_err(|err| window_advice(&err))
            }
            Err(advice) => Err(advice),
        };
        self.reply(RequestPurpose::Example, result).await;
    }

    async fn export_assessment(&self, request: FinalExportRequest) {
        let node_state = self.handle.watch_state().borrow().clone();
        let Some(synced) = node_state.workspaces.get(&request.workspace) else {
            return self
                .reply(RequestPurpose::FinalExport, Err(window_advice(&CommandError::NoWorkspace)))
                .await;
        };
        let mut report_progress = |path: &Path| {
            self.progress_sender.send_replace(path.display().to_string());
            (self.wake)();
        };
        let (assessment, folder) = (request.assessment, request.folder.as_path());
        let (node, workspace) = (&self.handle, synced.workspace.as_ref());
        let exported =
            FinalExport { node, workspace, assessment, folder }.write(&mut report_progress).await;
        self.progress_sender.send_replace(String::new());
        let exported = exported.map(|_| CommandReply::Done).map_err(|err| match &err {
            FinalExportError::Command(err) => window_advice(err),
            FinalExportError::Folder { .. }
            | FinalExportError::Write { .. }
            | FinalExportError::NoFramework
            | FinalExportError::Report(_)
            | FinalExportError::NotSigned
            | FinalExportError::Missing { .. } => err.advice(),
        });
        self.reply(RequestPurpose::FinalExport, exported).await;
    }

    async fn reply(&self, purpose: RequestPurpose, result: Result<CommandReply, Advice>) {
        if self.reply_sender.send((purpose, result)).await.is_ok() {
            (self.wake)();
        }
    }
}

impl NodeBridge for NodeThread {
    fn node_state(&self) -> Arc<NodeState> {
        self.node_state.borrow().clone()
    }

    fn send(&mut self, command: NodeCommand, purpose: RequestPurpose) {
        self.queue(NodeRequest::Command(Box::new(command), purpose.clone()), purpose);
    }

    fn create_example(&mut self) {
        self.queue(NodeRequest::CreateExample(self.data_dir.clone()), RequestPurpose::Example);
    }

    fn export_assessment(&mut self, request: FinalExportRequest) {
        self.queue(NodeRequest::ExportAssessment(request), RequestPurpose::FinalExport);
    }

    fn progress(&self) -> String {
        self.progress.borrow().clone()
    }

    fn read_draft(&mut self, workspace: WorkspaceId) {
        self.send(NodeCommand::ReadDraft { workspace }, RequestPurpose::Draft);
    }

    fn store_draft(&mut self, workspace: WorkspaceId, draft: Vec<u8>) {
        if let Some(drafts) = &self.drafts {
            drafts.send_modify(|it| drop(it.insert(workspace, draft)));
        }
    }

    fn poll(&mut self) -> Vec<NodeReply> {
        let mut replies = std::mem::take(&mut self.busy_replies);
        while let Ok(reply) = self.replies.try_recv() {
            replies.push(reply);
        }
        replies
    }

    fn events(&mut self) -> Vec<NodeEvent> {
        let mut events = Vec::new();
        loop {
            match self.events.try_recv() {
                Ok(event) => events.push(event),
                Err(broadcast::error::TryRecvError::Lagged(_)) => {}
                Err(
                    broadcast::error::TryRecvError::Empty | broadcast::error::TryRecvError::Closed,
                ) => return events,
            }
        }
    }

    fn is_alive(&self) -> bool {
        self.requests.is_none() || !self.replies.is_closed()
    }

    fn now(&self) -> Timestamp {
        clock::now()
    }

    fn stop(&mut self) {
        self.requests = None;
        self.drafts = None;
        // Nothing reads replies any more. Closing their queue keeps the node from blocking when it is full.
        self.replies.close();
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the thread of the node panicked");
        }
    }
}

impl Drop for NodeThread {
    fn drop(&mut self) {
        self.stop();
    }
}

#[cfg(test)]
mod tests {
    use std::{
        sync::mpsc::{Receiver, sync_channel},
        time::Duration,
    };

    use super::*;

    /// Starts a node in an empty folder. The receiver gets a message whenever the node wakes the window.
    fn start_node(data_dir: &Path) -> (NodeThread, Receiver<()>) {
        let (wake_sender, woken) = sync_channel(64);
        let options = NodeOptions {
            data_dir: data_dir.to_owned(),
            mode: None,
            network: false,
            describe_refusal: muster_view::text::advice::english_refusal,
        };
        let node = NodeThread::start(options, move || {
            // If the queue is full, the window is about to wake anyway.
            let _is_full = wake_sender.try_send(());
        })
        .unwrap();
        (node, woken)
    }

    /// Waits for the next reply, polling only when woken, as the window does.
    fn next_reply(node: &mut NodeThread, woken: &Receiver<()>) -> NodeReply {
        loop {
            if let Some(it) = node.poll().into_iter().next() {
                return it;
            }
            woken.recv_timeout(Duration::from_secs(20)).expect("the window is woken");
        }
    }

    #[test]
    fn a_created_workspace_is_in_the_state_when_the_reply_comes() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, woken) = start_node(dir.path());
        let [name, me, device] = ["Northwind", "Mara", "Laptop"].map(str::to_owned);
        node.send(NodeCommand::CreateWorkspace { name, me, device }, RequestPurpose::Create);
        let (purpose, result) = next_reply(&mut node, &woken);
        assert_eq!(purpose, RequestPurpose::Create);
        let Ok(CommandReply::Created { workspace, .. }) = result else { panic!("{result:?}") };
        assert_eq!(node.node_state().workspaces[&workspace].workspace.name, "Northwind");
    }

    #[test]
    fn a_refusal_comes_back_with_its_remedy() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, woken) = start_node(dir.path());
        let workspace = WorkspaceId::from_bytes([7; 32]);
        node.send(NodeCommand::Verify { workspace }, RequestPurpose::Verify);
        let (_, result) = next_reply(&mut node, &woken);
        let advice = result.unwrap_err();
        assert_eq!(advice.headline, "There is no such workspace on this device");
        assert!(!advice.remedy.is_empty());
    }

    #[test]
    fn a_node_that_panics_wakes_the_window_which_keeps_running() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, woken) = start_node(dir.path());
        assert!(node.is_alive());
        node.queue(NodeRequest::Panic, RequestPurpose::Quiet);
        while node.is_alive() {
            woken.recv_timeout(Duration::from_secs(20)).expect("the window is woken");
        }
        node.send(NodeCommand::Refresh, RequestPurpose::Quiet);
        assert!(node.poll().iter().all(|it| it.1.is_err()));
        node.stop();
    }

    #[test]
    fn closing_the_window_ends_the_node() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, _woken) = start_node(dir.path());
        node.stop();
        node.send(NodeCommand::Refresh, RequestPurpose::Quiet);
        assert!(matches!(node.poll().as_slice(), [(RequestPurpose::Quiet, Err(_))]));
    }
}
