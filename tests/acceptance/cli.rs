//! Conventions that all commands follow.

mod errors;
mod input;
mod next_steps;
mod output;
mod walk;
