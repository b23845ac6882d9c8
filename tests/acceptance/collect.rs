//! Collecting answers: who is asked what, evidence, and the way of answers to the facilitator.

mod amendments;
mod blind;
mod corrections;
mod delivery;
mod drafts;
mod emails;
pub(crate) mod evidence;
mod mistakes;
mod question_sets;
