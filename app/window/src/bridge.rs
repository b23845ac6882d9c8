//! Connects the window to the node, which runs on a thread of its own.
//!
//! **Invariant:** no frame waits for disk or network. Requests and replies pass through bounded
//! queues, and the node wakes the window only when something changed.

mod call;
pub mod requests;

use std::{
    collections::BTreeMap,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread,
};

use muster_base::{ids::WorkspaceId, time::Timestamp};
use muster_core::{
    text::{advice::Advice, i18n::tr},
    use_case::app_node::AppNode,
};
use muster_sync::node::{
    clock,
    command::{CommandError, NodeOptions},
    state::{NodeEvent, NodeState},
};
use tokio::sync::{broadcast, mpsc, watch};

pub use self::call::{AnyCall, Call, Delivery, Request, RunningCall};

/// Interface between the window and a node. The real one is [`NodeThread`]; tests bring their own.
pub trait NodeBridge {
    /// Hands the replies that have arrived to their tasks, and returns the current state of the
    /// node. That state contains the changes of those requests: undo needs that.
    fn poll(&mut self) -> Arc<NodeState>;
    /// Sends a request. Its task ends in a later call of [`NodeBridge::poll`].
    fn send(&mut self, call: Box<dyn AnyCall>);
    /// Stores text that is typed and not saved yet in `workspace`. It replaces the earlier text.
    fn store_unsaved_text(&mut self, _workspace: WorkspaceId, _text: Vec<u8>) {}
    /// Returns the events since the last call.
    fn events(&mut self) -> Vec<NodeEvent>;
    /// Returns whether the node still runs. It doesn't if one of its threads panicked.
    fn is_alive(&self) -> bool {
        true
    }
    /// Returns whether a request has no reply yet.
    fn is_busy(&self) -> bool {
        false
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
    calls: Option<mpsc::Sender<Box<dyn AnyCall>>>,
    replies: mpsc::Receiver<Delivery>,
    /// Number of requests whose reply hasn't been delivered.
    unanswered: usize,
    node_state: watch::Receiver<Arc<NodeState>>,
    events: broadcast::Receiver<NodeEvent>,
    unsaved_texts: Option<watch::Sender<LatestTexts>>,
    thread: Option<thread::JoinHandle<()>>,
    /// Whether the keychain was asked for the keys of locked workspaces, and has replied.
    has_asked_keychain: Arc<AtomicBool>,
}

/// The latest unsaved text of each workspace.
type LatestTexts = BTreeMap<WorkspaceId, Arc<[u8]>>;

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
        let (calls, call_receiver) = mpsc::channel(QUEUE_LENGTH);
        let (reply_sender, replies) = mpsc::channel(QUEUE_LENGTH);
        let (unsaved_texts, latest_texts) = watch::channel(LatestTexts::new());
        let (start_sender, start_receiver) = std::sync::mpsc::sync_channel(1);
        let wake: WakeWindow = Arc::new(wake);
        let has_asked_keychain = Arc::new(AtomicBool::new(false));
        let keychain_flag = Arc::clone(&has_asked_keychain);
        let offset = clock::thread_offset();
        let thread = thread::Builder::new()
            .name("node".to_owned())
            .spawn(move || {
                let _wake_on_exit = WakeOnExit(Arc::clone(&wake));
                clock::set_thread_offset(offset);
                let runtime = match tokio::runtime::Builder::new_multi_thread()
                    .on_thread_start(move || clock::set_thread_offset(offset))
                    .worker_threads(2)
                    .enable_all()
                    .build()
                {
                    Ok(it) => it,
                    Err(err) => return report_start(&start_sender, Err(BridgeError::Thread(err))),
                };
                let handle = match runtime.block_on(AppNode::start_in_background(options)) {
                    Ok(it) => it,
                    Err(err) => return report_start(&start_sender, Err(BridgeError::Node(err))),
                };
                report_start(&start_sender, Ok((handle.watch_state(), handle.subscribe_events())));
                let node = handle.clone();
                let wake_again = Arc::clone(&wake);
                runtime.spawn_blocking(move || {
                    tokio::runtime::Handle::current().block_on(node.unlock_from_keychain());
                    keychain_flag.store(true, Ordering::Release);
                    wake_again();
                });
                let handler = RequestHandler { node: handle, wake, reply_sender };
                runtime.block_on(serve_requests(handler, call_receiver, latest_texts));
            })
            .map_err(BridgeError::Thread)?;
        let (node_state, events) =
            start_receiver.recv().unwrap_or(Err(BridgeError::Node(CommandError::Stopped)))?;
        let calls = Some(calls);
        let unsaved_texts = Some(unsaved_texts);
        let thread = Some(thread);
        Ok(Self {
            calls,
            replies,
            unanswered: 0,
            node_state,
            events,
            unsaved_texts,
            thread,
            has_asked_keychain,
        })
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

/// Handles requests until the window is closed. Changes are made one after the other, in the order
/// of their requests. Each other request has its own task, so that a long exchange delays nothing.
///
/// All requested changes and unsaved texts are on disk once this returns.
async fn serve_requests(
    handler: RequestHandler,
    mut calls: mpsc::Receiver<Box<dyn AnyCall>>,
    unsaved_texts: watch::Receiver<LatestTexts>,
) {
    let RequestHandler { node: handle, wake, .. } = handler.clone();
    let mut tasks = tokio::task::JoinSet::new();
    let (change_sender, mut changes) = mpsc::channel(QUEUE_LENGTH);
    let change_handler = handler.clone();
    let mut write_tasks = tokio::task::JoinSet::new();
    write_tasks.spawn(async move {
        while let Some(call) = changes.recv().await {
            change_handler.clone().run(call).await;
        }
    });
    write_tasks.spawn(store_unsaved_texts(handle.clone(), unsaved_texts));
    let mut node_state = handle.watch_state();
    let mut events = handle.subscribe_events();
    loop {
        tokio::select! {
            call = calls.recv() => match call {
                None => break,
                Some(call) if call.is_change() => {
                    if change_sender.send(call).await.is_err() { break }
                }
                Some(call) => drop(tasks.spawn(handler.clone().run(call))),
            },
            update = node_state.changed() => {
                if update.is_err() { break }
                wake();
            }
            event = events.recv() => match event {
                Ok(_) | Err(broadcast::error::RecvError::Lagged(_)) => wake(),
                Err(broadcast::error::RecvError::Closed) => break,
            },
        }
    }
    drop(change_sender);
    while write_tasks.join_next().await.is_some() {}
    if let Err(err) = handle.remove_outgoing_mails().await {
        tracing::info!(%err, "outgoing mails stay until a later start");
    }
    handle.stop().await;
    while tasks.join_next().await.is_some() {}
}

/// Writes unsaved texts until the window is closed. Only the latest text of each workspace is
/// written.
async fn store_unsaved_texts(handle: AppNode, mut unsaved_texts: watch::Receiver<LatestTexts>) {
    let mut stored = LatestTexts::new();
    while unsaved_texts.changed().await.is_ok() {
        let latest = unsaved_texts.borrow_and_update().clone();
        for (workspace, text) in &latest {
            // An equal text is written again, because the command line may have changed the file.
            if stored.get(workspace).is_some_and(|it| Arc::ptr_eq(it, text)) {
                continue;
            }
            let workspace = *workspace;
            let text = text.to_vec();
            if let Err(err) = handle.store_unsaved_text(workspace, text).await {
                tracing::warn!(%err, "unsaved text can't be stored");
            }
        }
        stored = latest;
    }
}

/// Handles requests of the window and sends the replies.
#[derive(Clone)]
struct RequestHandler {
    node: AppNode,
    wake: WakeWindow,
    reply_sender: mpsc::Sender<Delivery>,
}

impl RequestHandler {
    async fn run(self, call: Box<dyn AnyCall>) {
        let delivery = call.run(self.node).await;
        if self.reply_sender.send(delivery).await.is_ok() {
            (self.wake)();
        }
    }
}

impl NodeBridge for NodeThread {
    fn poll(&mut self) -> Arc<NodeState> {
        // The node publishes a change before it replies, so the state is read after the replies.
        while let Ok(deliver) = self.replies.try_recv() {
            deliver();
            self.unanswered = self.unanswered.saturating_sub(1);
        }
        let is_waiting = !self.has_asked_keychain.load(Ordering::Acquire);
        let mut node_state = self.node_state.borrow().clone();
        // A workspace that the keychain is about to open is shown as loading, not as locked.
        if is_waiting && node_state.unopened.iter().any(|it| it.needs_keychain) {
            let state = Arc::make_mut(&mut node_state);
            let waiting = state.unopened.extract_if(.., |it| it.needs_keychain).count();
            state.loading_count = state.loading_count.saturating_add(waiting);
        }
        node_state
    }

    /// Queues a request. If the queue is full, its task fails.
    fn send(&mut self, call: Box<dyn AnyCall>) {
        match self.calls.as_ref().and_then(|it| it.try_reserve().ok()) {
            Some(permit) => {
                permit.send(call);
                self.unanswered += 1;
            }
            None => call.refuse(Advice::new(tr!("state-busy"), tr!("state-busy-remedy"))),
        }
    }

    fn store_unsaved_text(&mut self, workspace: WorkspaceId, text: Vec<u8>) {
        if let Some(unsaved_texts) = &self.unsaved_texts {
            unsaved_texts.send_modify(|it| drop(it.insert(workspace, text.into())));
        }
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
        self.calls.is_none() || !self.replies.is_closed()
    }

    fn is_busy(&self) -> bool {
        self.unanswered > 0
    }

    fn now(&self) -> Timestamp {
        clock::now()
    }

    fn stop(&mut self) {
        self.calls = None;
        self.unsaved_texts = None;
        // Nothing reads replies any more. Closing their queue keeps the node from blocking when it
        // is full.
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
        path::Path,
        sync::mpsc::{Receiver, sync_channel},
        time::Duration,
    };

    use muster_core::setup::create::CreateWorkspace;

    use super::{
        requests::{Run, Verify},
        *,
    };
    use crate::task::Task;

    /// Starts a node in an empty folder. The receiver gets a message whenever the node wakes the
    /// window.
    fn start_node(data_dir: &Path) -> (NodeThread, Receiver<()>) {
        let (wake_sender, woken) = sync_channel(64);
        let options = NodeOptions {
            data_dir: data_dir.to_owned(),
            mode: None,
            network: false,
            describe_refusal: muster_core::text::advice::english_refusal,
        };
        let node = NodeThread::start(options, move || {
            // If the queue is full, the window is about to wake anyway.
            let _is_full = wake_sender.try_send(());
        })
        .unwrap();
        (node, woken)
    }

    fn send<R: Request>(node: &mut NodeThread, request: R) -> Task<R::Reply> {
        let (call, task) = Call::start(request);
        node.send(call);
        task
    }

    /// Waits for the reply, polling only when woken, as the window does. Returns it with the state
    /// of that moment.
    fn wait_for_reply<T>(
        node: &mut NodeThread,
        woken: &Receiver<()>,
        mut task: Task<T>,
    ) -> (Result<T, Advice>, Arc<NodeState>) {
        loop {
            let node_state = node.poll();
            if let Some(result) = task.take() {
                return (result, node_state);
            }
            woken.recv_timeout(Duration::from_secs(20)).expect("the window is woken");
        }
    }

    fn verify_unknown_workspace() -> Verify {
        Verify { workspace: WorkspaceId::from_bytes([7; 32]) }
    }

    #[test]
    fn a_created_workspace_is_in_the_state_when_the_reply_comes() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, woken) = start_node(dir.path());
        let [name, me, device] = ["Northwind", "Mara", "Laptop"].map(str::to_owned);
        let task = send(
            &mut node,
            Run(Arc::new(CreateWorkspace { name, me, device, first_review: None })),
        );
        let (created, node_state) = wait_for_reply(&mut node, &woken, task);
        assert_eq!(node_state.workspaces[&created.unwrap()].workspace.name, "Northwind");
    }

    #[test]
    fn a_refusal_comes_back_with_its_remedy() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, woken) = start_node(dir.path());
        let task = send(&mut node, verify_unknown_workspace());
        let advice = wait_for_reply(&mut node, &woken, task).0.unwrap_err();
        assert_eq!(advice.headline, "There is no such organisation on this device");
        assert!(!advice.remedy.is_empty());
    }

    /// A call that makes the thread of the node panic when it arrives there.
    #[derive(Debug)]
    struct Crash;

    impl AnyCall for Crash {
        fn is_change(&self) -> bool {
            panic!("a test stops the node")
        }

        fn run(self: Box<Self>, _: AppNode) -> RunningCall {
            Box::pin(std::future::pending())
        }

        fn refuse(self: Box<Self>, _: Advice) {}
    }

    #[test]
    fn a_node_that_panics_wakes_the_window_which_keeps_running() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, woken) = start_node(dir.path());
        assert!(node.is_alive());
        node.send(Box::new(Crash));
        while node.is_alive() {
            woken.recv_timeout(Duration::from_secs(20)).expect("the window is woken");
        }
        let mut task = send(&mut node, verify_unknown_workspace());
        node.stop();
        assert!(task.poll().error().is_some());
    }

    #[test]
    fn closing_the_window_ends_the_node() {
        let dir = tempfile::tempdir().unwrap();
        let (mut node, _woken) = start_node(dir.path());
        node.stop();
        assert!(send(&mut node, verify_unknown_workspace()).poll().error().is_some());
    }
}
