//! Synchronisation of Muster: envelopes, keys, storage, replication over iroh.
//!
//! - [`node`]: the async task that owns all workspaces on this device
//! - [`replica`]: one workspace on this device; [`store`]: its log in a database; [`files`]: its attached files
//! - [`engine`]: the sync protocol as a state machine without I/O; [`wire`]: its messages as bytes
//! - [`folder`]: exchange and backup through a folder, as a state machine without I/O
//! - [`net`], [`relay`]: connections to other devices; the only modules that name iroh
//! - [`envelope`], [`bundle`], [`receipt`], [`ticket`], [`request_book`]: signed and encrypted formats
//! - [`identity`], [`keys`], [`crypto_provider`]: keys, and what is done with them
//!
//! # The path of a change
//!
//! A front end starts one node for its data directory, and uses it through a [`NodeHandle`](node::NodeHandle).
//!
//! 1. It plans an intent against the latest snapshot, and [commits](node::NodeHandle::commit) the plan.
//! 2. The replica stores the edits in one transaction. They are on disk when the call returns.
//! 3. They travel in signed envelopes: over iroh, through a folder, or in a bundle file. A device can pass on an
//!    envelope that it has no key for.
//! 4. A receiving replica verifies each envelope and applies it. Its node then
//!    [publishes](node::NodeHandle::watch_state) a new snapshot.
//!
//! The replica, the engine and the folder take the time as an argument, so `tests/world` can simulate many devices in
//! one thread.
//!
//! # Example
//!
//! This creates a workspace with an assessment, and finds it again after a restart.
//!
//! ```
//! use muster_model::{
//!     framework::shipped_framework,
//!     intent::{CreateAssessment, Intent as _, IntentContext},
//! };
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
//! let plan = intent.plan(&IntentContext { workspace: &snapshot(&node), now, today: now.date() });
//! node.commit(id, plan.map_err(|it| format!("{it:?}"))?).await?;
//! node.stop().await;
//!
//! let node = start_node(options).await?;
//! assert_eq!(snapshot(&node).assessments.len(), 1);
//! node.stop().await;
//! # Ok(())
//! # }
//! ```

pub mod bundle;
pub mod crypto_provider;
mod encoding;
pub mod engine;
pub mod envelope;
pub mod files;
pub mod folder;
pub mod identity;
pub mod keys;
pub mod net;
pub mod node;
pub mod receipt;
pub mod relay;
pub mod replica;
pub mod request_book;
pub mod store;
pub mod ticket;
pub mod wire;
