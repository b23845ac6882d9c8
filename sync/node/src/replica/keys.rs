//! The keys of a workspace: which one may seal, who gets it, and which ones this device has.

pub(super) mod distribution;
mod lanes;
pub(super) mod received;
pub(super) mod rule;
