//! Targets, actions and their follow-up.

mod actions;
mod checks;
mod findings;
mod follow_up;
mod news;
mod owners;
mod planning;
mod rival_edits;
mod targets;
