//! Replication without sockets, clock or randomness: `handle(now, Input) -> Vec<Action>`.
//!
//! Here an envelope is opaque: an id, its author and sequence number, and bytes that only the
//! replica interprets.
//!
//! - [`wire`]: the messages as bytes
//! - [`peers`]: which devices this one is or should be connected to
//! - [`session`]: the exchange of envelopes over one connection
//! - [`files`]: the exchange of attached files

pub mod files;
pub mod peers;
pub(crate) mod seeded_rng;
pub mod session;
pub mod wire;
