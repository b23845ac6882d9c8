//! Targets, actions and their follow-up.

mod actions;
mod findings;
mod follow_up;
mod planning;
mod rival_edits;
mod targets;
