//! The end of a session, at which the node writes to its folders: after success, after an error and
//! after Ctrl-C.

use std::sync::{Arc, atomic::Ordering};

use muster_core::use_case::app_node::AppNode;
use muster_system::signals;

use super::CliSession;
use crate::output::{CliOutput, OutputFormat, failure::Failure, folder};

impl CliSession {
    /// Closes the session. Returns when everything is on disk and in the folders, and connections
    /// are closed. The result has a warning for each folder that failed.
    pub(crate) async fn close(self) -> Vec<String> {
        let warnings = stop_node(&self.node).await;
        if self.is_interrupted.load(Ordering::SeqCst) {
            // The command may have failed only because the signal stopped its node. The signal ends
            // the program.
            std::future::pending::<()>().await;
        }
        if self.has_reported_folders.into_inner() { Vec::new() } else { warnings }
    }

    /// Leaves the warnings out at the end, because the command has shown the state of the folders.
    pub(crate) fn mark_folders_reported(&self) {
        self.has_reported_folders.store(true, Ordering::SeqCst);
    }

    pub(crate) fn has_folders(&self) -> bool {
        self.node_state().workspaces.values().any(|it| !it.sync.folders.is_empty())
    }

    /// Lets a signal remove a half-written file and write to the folders before it ends the program,
    /// even while the command waits for input.
    pub(crate) fn close_on_signal(&self) -> Result<(), Failure> {
        let has_folders = self.has_folders();
        let progress = self.progress.clone();
        let node = self.node.clone();
        let runtime = tokio::runtime::Handle::current();
        let is_interrupted = Arc::clone(&self.is_interrupted);
        Ok(signals::before_end(move || {
            is_interrupted.store(true, Ordering::SeqCst);
            progress.cancel();
            while progress.percent().is_some() {
                std::thread::sleep(std::time::Duration::from_millis(10));
            }
            if !has_folders {
                return;
            }
            let warnings = runtime.block_on(stop_node(&node));
            let mut out = CliOutput::standard(OutputFormat::Text);
            // The terminal may be gone.
            drop(out.notes(&warnings));
        })?)
    }
}

async fn stop_node(node: &AppNode) -> Vec<String> {
    node.stop().await;
    folder::warn_of_failures(&node.watch_state().borrow())
}
