//! The ways in which envelopes and attached files reach other devices.
//!
//! [`engine`] and [`folder`] are state machines without I/O, which the node drives. Only [`net`]
//! names iroh. A bundle that is carried by hand needs no transport: the replica packs and imports
//! it.

pub mod attachments;
pub mod engine;
pub mod folder;
pub mod net;
