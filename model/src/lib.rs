//! Domain model of Muster: everything that users enter, the frameworks that they answer, and everything that is computed
//! from both. The code map in `.github/ARCHITECTURE.md` says what each module holds.
//!
//! **Invariant:** no input or output, no clock and no randomness. No result depends on floating-point numbers or on the
//! order of a hash map.

pub mod answer_patch;
pub mod basis;
pub mod carried;
pub mod checks;
pub mod clock_check;
pub mod compare;
pub mod control;
pub mod crosswalk;
pub mod derived;
pub mod document;
pub mod edit;
pub mod exercise;
pub mod findings;
pub mod intent;
pub mod names;
pub mod plan;
pub mod progress;
pub mod refusal;
pub mod rights;
pub mod signing;
pub mod site_card;
pub mod workspace;
pub mod xray;

pub use muster_scoring::{
    advice, answer, disagreement, evidence, framework, gaps, ids, judgement, leaning, map_diff,
    scoring, setting, time,
};
