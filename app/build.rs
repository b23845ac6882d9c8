//! Links development builds on Linux at a fixed address.
//!
//! Unoptimised, the program has half a million pointers that the loader would adjust at each start, and the tests start
//! it thousands of times. Release builds stay position-independent, so that their addresses are random.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|it| it == value);
    if is("PROFILE", "debug")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is("CARGO_CFG_TARGET_ENV", "gnu")
    {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}
