//! The values that documents and envelopes store besides answers: decisions, actions, summaries and free text.

pub mod action;
pub mod agreement;
pub mod edit;
pub mod retrospect;
pub mod patch;
pub mod splice;
pub mod summary;
pub mod free_text;
