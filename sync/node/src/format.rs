//! Keys, and the signed and encrypted formats that devices store and exchange. Nothing here uses a
//! disk or a network.
//!
//! `docs/protocol.md` explains how they fit together.

pub mod address;
pub mod attachment;
pub mod bundle;
pub mod crypto_provider;
pub mod direct_sync;
pub(crate) mod encoding;
pub mod envelope;
pub mod index;
pub mod join_request;
pub mod keys;
pub(crate) mod legacy;
pub mod randomness;
pub mod receipt;
pub mod relay;
pub mod request_book;
pub mod ticket;
