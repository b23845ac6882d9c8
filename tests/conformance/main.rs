//! Checks scoring against test vectors: expected results from public calculators, test suites and
//! regulations.
//!
//! Each file in `vectors` names its `sources`, and has lists of cases like this one:
//!
//! ```text
//! {"id": "t-0.5", "input": 0.5, "expected": 1}
//! ```
//!
//! The files hold only ids, names of results and numbers. Never add a source's questions or other
//! sentences: most of their licences differ from ours. Never change an expected number to make a
//! test pass.
//!
//! For each file, a module builds a small framework with the rules of the source, answers it as
//! each case says, and compares the results. The keys of measures and ladders are explained in
//! `model/scoring/src/framework/rules`. `shipped_packs` plays the same cases in the frameworks that
//! ship with Muster.
// `.clippy.toml` allows `unwrap` and `panic` in tests. For helper functions, that needs
// `cfg(test)`.
#![cfg(test)]

mod c2m2;
mod ciso_assistant;
mod csf_profile;
mod openssf_badge;
mod own_rules;
mod samm;
mod score_bands;
mod shipped_packs;
mod sprs;
mod test_review;
mod vectors;
