//! Synchronisation of Muster: envelopes, keys, storage, replication over iroh.
//!
//! Each module uses only those before it:
//!
//! - [`mod@format`]: keys, and the signed and encrypted formats
//! - [`store`]: the log, attached files and the key file on disk
//! - [`replica`]: one workspace on this device
//! - [`transport`]: exchange over connections and through folders
//! - [`node`]: the async task that owns all workspaces on this device
//!
//! # The path of a change
//!
//! A front end starts one node for its data directory, and uses it through a
//! [`NodeHandle`](node::NodeHandle).
//!
//! 1. It prepares an intent against the latest snapshot, and [commits](node::NodeHandle::commit)
//!    the changeset.
//! 2. The replica stores the edits in one transaction. They are on disk when the call returns.
//! 3. They travel in signed envelopes: over iroh, through a folder, or in a bundle file. A device
//!    can pass on an envelope that it has no key for.
//! 4. A receiving replica verifies each envelope and applies it. Its node then
//!    [publishes](node::NodeHandle::watch_state) a new snapshot.
//!
//! The replica, the engine and the folder take the time as an argument, so `tests/world` can
//! simulate many devices in one thread.
//!
//! # Example
//!
//! This creates a workspace with an assessment, and finds it again after a restart.
//!
//! ```
//! use muster_model::{
//!     intent::{Intent as _, IntentContext},
//!     series::CreateAssessment,
//! };
//! use muster_scoring::framework::shipped_framework;
//! use muster_sync::node::{NodeHandle, clock, command::NodeOptions, start_node};
//!
//! # #[tokio::main]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let folder = tempfile::tempdir()?;
//! let options = NodeOptions {
//!     data_dir: folder.path().to_owned(),
//!     mode: None,
//!     network: false,
//!     describe_refusal: |it| format!("{it:?}"),
//! };
//! let node = start_node(options.clone()).await?;
//! let id = node.create_workspace("Harbour".into(), "Ana".into(), "Laptop".into()).await?.workspace;
//! let snapshot = |node: &NodeHandle| node.watch_state().borrow().workspaces[&id].workspace.clone();
//!
//! let intent = CreateAssessment {
//!     framework: shipped_framework("five-dimensions").ok_or("no such framework")?,
//!     title: "Security programme".into(),
//!     scope: String::new(),
//! };
//! let now = clock::now();
//! let changeset = intent.prepare(&IntentContext { workspace: &snapshot(&node), now, today: now.date() });
//! node.commit(id, changeset.map_err(|it| format!("{it:?}"))?).await?;
//! node.stop().await;
//!
//! let node = start_node(options).await?;
//! assert_eq!(snapshot(&node).assessments.len(), 1);
//! node.stop().await;
//! # Ok(())
//! # }
//! ```

pub mod format;
pub mod node;
pub mod replica;
pub mod store;
pub mod transport;
