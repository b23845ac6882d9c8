//! Tests of frameworks and scoring through the public interface. They form one program, so that it
//! is linked once. Published results of other tools are checked in `tests/conformance`.
// `.clippy.toml` allows `unwrap` and `panic` in tests. For helper functions, that needs
// `cfg(test)`.
#![cfg(test)]

mod advice;
mod boundaries;
mod disagreement;
mod evidence;
mod firmness;
mod five_dimensions;
mod gaps;
mod level;
mod pack_reference;
mod packs;
mod reviews;
mod shipped;
mod shipped_scores;
mod steps;
mod stored;
