//! The values that documents and envelopes store besides answers: decisions, actions, summaries and
//! free text.

pub mod action;
pub mod agreement;
pub mod attachment;
pub mod check;
pub mod edit;
pub mod finding;
pub mod free_text;
pub mod last_ratings;
pub mod retrospect;
pub mod signed_copy;
pub mod summary;
