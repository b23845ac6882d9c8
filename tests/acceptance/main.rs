//! Tests of the whole program, by subject, with one module per promise to the user. All are
//! compiled into one binary.

// Clippy allows `unwrap` in helper functions only in a module for tests.
#![cfg(test)]

mod architecture;
mod cli;
mod collect;
mod front_ends;
mod golden;
mod intake;
mod languages;
mod manual;
mod people;
mod plan;
mod result;
mod security;
mod setup;
mod storage;
mod support;
mod sync;
