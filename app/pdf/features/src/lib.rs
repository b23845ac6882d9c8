//! The features that Typst enables in libraries that `muster` uses too. This package has no code.
//!
//! Cargo unifies features among the packages that one command builds. Without this list, `cargo test --workspace` would
//! compile most libraries of `cargo run` again. `cargo hakari` generates packages of this kind. It can go once Cargo's
//! `resolver.feature-unification` is stable. `tests/system/features` checks that the list is complete.
