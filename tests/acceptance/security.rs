//! Attackers, eavesdroppers and malformed input.

pub(crate) mod attackers;
mod confidentiality;
mod malformed_input;
