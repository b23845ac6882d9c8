//! The values that documents and envelopes store besides answers: decisions, actions, summaries and free text.

pub mod action;
pub mod agreement;
pub mod edit;
pub mod free_text;
pub mod patch;
pub mod retrospect;
pub mod signed_copy;
pub mod splice;
pub mod summary;
