//! Targets, actions and their follow-up.

mod actions;
mod follow_up;
mod planning;
mod targets;
