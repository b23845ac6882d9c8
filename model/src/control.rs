//! The control history: signed operations on members, roles, reviews and keys ([`op`]), the state that follows from
//! them ([`fold`]), and their description for people ([`history_event`]).

pub mod fold;
pub mod history_event;
pub mod op;

pub use fold::{Claimant, ControlState, JoinClaim, fold_history};
