//! Collecting answers: who is asked what, evidence, and the way of answers to the facilitator.

mod amendments;
mod blind;
mod corrections;
pub(crate) mod delivery;
pub(crate) mod drafts;
mod emails;
pub(crate) mod evidence;
mod mistakes;
mod other_computer;
mod promises;
mod question_sets;
