//! Replication without sockets, clock or randomness: `handle(now, Input) -> Vec<Action>`.
//!
//! Here an envelope is opaque: an id, its author and sequence number, and bytes that only the replica interprets.
//!
//! - [`index`]: which envelopes this device has
//! - [`peers`]: which devices it is or should be connected to
//! - [`session`]: the exchange of envelopes over one connection
//! - [`files`]: the exchange of attached files

pub mod files;
pub mod index;
pub mod peers;
pub(crate) mod seeded_rng;
pub mod session;
