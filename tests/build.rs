//! Links the program that the acceptance tests start at a fixed address, where the platform allows it.
//!
//! The tests start it thousands of times. Otherwise the loader corrects 400,000 addresses at each start, which takes an
//! eighth of the time of a usual command.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("TARGET").is_ok_and(|it| it.ends_with("-linux-gnu")) {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}
