//! Collecting answers: who has answered what, and how the answers reach a facilitator.

pub mod answer;
pub mod asked;
pub mod background;
pub mod contact;
pub mod delivery;
pub mod file_status;
pub mod interview;
pub mod last_time;
pub mod late;
pub mod participant;
pub mod participation;
pub mod status;
pub mod waiting_work;
