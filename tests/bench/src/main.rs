//! Measures what people notice in a workspace of the usual size: the time until a result is shown or an answer saved. Also
//! loads the same answers with other storage libraries (`stacks.rs`).
//!
//! `cargo run --release --manifest-path tests/bench/Cargo.toml` prints the tables of the README. Two numbers after `--`
//! set another size: people and reviews. Everything runs as shipped: signed, encrypted and on disk.

mod answers;
mod muster;
mod sample;
mod stacks;
mod workspace;

use std::{path::Path, process::Command};

use crate::{
    answers::Size,
    muster::{AloneMeasurement, PairMeasurement, StartMeasurement},
    sample::Sample,
    workspace::TestWorkspace,
};

/// Number of runs of each measurement. Every run has a process of its own.
const RUNS: usize = 3;

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match args[..] {
        [] => {
            let one_review = Size { people: 50, reviews: 1 };
            let read_all = print_muster(one_review);
            let ratio = read_all / print_stacks(one_review);
            println!(
                "\nA start from the stored documents takes {ratio:.1} times as long as Automerge alone."
            );
            print_muster(Size { reviews: 10, ..one_review });
            print_muster(Size { people: 500, ..one_review });
        }
        // Each of these runs in a process of its own.
        ["start", data_dir] => println!("{}", muster::measure_start(data_dir.as_ref())),
        ["alone", data_dir] => println!("{}", muster::measure_alone(data_dir.as_ref())),
        ["pair", data_dir] => println!("{}", muster::measure_pair(data_dir.as_ref())),
        // Creates a data directory, for use with the window.
        ["make", people, reviews, data_dir] => {
            TestWorkspace::of_size(Size::parse(people, reviews)).install(data_dir.as_ref());
            println!("{}", muster::measure_start(data_dir.as_ref()));
        }
        ["stacks"] => _ = print_stacks(Size { people: 50, reviews: 1 }),
        [people, reviews] => _ = print_muster(Size::parse(people, reviews)),
        _ => {
            eprintln!("usage: muster-bench [PEOPLE REVIEWS | stacks | make PEOPLE REVIEWS FOLDER]")
        }
    }
}

/// Runs this program with `args` in a new process and returns what it measured.
fn run_in_child_process<T: std::str::FromStr>(args: &[&str]) -> T {
    let output = Command::new(std::env::current_exe().unwrap()).args(args).output().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    text.trim().parse().unwrap_or_else(|_err| {
        panic!("{args:?}: {text}{}", String::from_utf8_lossy(&output.stderr))
    })
}

/// Prints what a user notices in a workspace of this size. Returns the milliseconds of a start from its stored documents.
fn print_muster(size: Size) -> f64 {
    let workspace = TestWorkspace::of_size(size);
    let folder = tempfile::tempdir().unwrap();
    let path = |run: usize| folder.path().join(run.to_string()).to_str().unwrap().to_owned();
    let start = |run| run_in_child_process::<StartMeasurement>(&["start", &path(run)]);
    // The first start has only the log. The second also has the stored documents.
    let cold_starts: Vec<StartMeasurement> = (0..RUNS)
        .map(|run| {
            workspace.install(Path::new(&path(run)));
            start(run)
        })
        .collect();
    let stored_starts: Vec<StartMeasurement> = (0..RUNS).map(start).collect();

    println!("\n## {size}\n\n| | median (least–most) |\n|---|---|");
    let print_row = |what: &str, sample: Sample| println!("| {what} | {sample} |");
    let of_starts = |all: &[StartMeasurement], value: fn(&StartMeasurement) -> f64| {
        all.iter().map(value).collect()
    };
    print_row("start to the result, ms", of_starts(&stored_starts, |it| it.shown));
    print_row("start from the log alone, ms", of_starts(&cold_starts, |it| it.shown));
    print_row("memory with the result shown, MB", of_starts(&stored_starts, |it| it.memory));
    print_row(
        "memory after a start from the log alone, MB",
        of_starts(&cold_starts, |it| it.memory),
    );
    let alone: Vec<AloneMeasurement> =
        (0..RUNS).map(|run| run_in_child_process(&["alone", &path(run)])).collect();
    let of_alone = |value: fn(&AloneMeasurement) -> f64| alone.iter().map(value).collect();
    print_row("start until the first answer is on disk, ms", of_alone(|it| it.first));
    print_row("an answer until it is on disk, offline, median, ms", of_alone(|it| it.saved.median));
    print_row("an answer until it is on disk, offline, p99, ms", of_alone(|it| it.saved.p99));
    let pairs: Vec<PairMeasurement> =
        (0..RUNS).map(|run| run_in_child_process(&["pair", &path(run)])).collect();
    let of_pairs = |value: fn(&PairMeasurement) -> f64| pairs.iter().map(value).collect();
    print_row("an answer until it is on disk, median, ms", of_pairs(|it| it.saved.median));
    print_row("an answer until it is on disk, p99, ms", of_pairs(|it| it.saved.p99));
    print_row("an answer until a peer shows it, median, ms", of_pairs(|it| it.seen.median));
    print_row("an answer until a peer shows it, p95, ms", of_pairs(|it| it.seen.p95));
    print_row("a new member joins and sees the result, ms", of_pairs(|it| it.joined));
    print_row("an invitation until its first question, offline, ms", of_pairs(|it| it.asked));
    print_row("reconnecting with nothing new, ms", of_pairs(|it| it.reconnected));
    println!("| log | {:.1} MB |", workspace.log_bytes() as f64 / 1e6);
    of_starts(&stored_starts, |it| it.shown).percentile(50)
}

/// Prints how long other storage libraries take to load and read the same answers. Returns the milliseconds of
/// Automerge.
fn print_stacks(size: Size) -> f64 {
    println!("\n| Stack | load and read every answer, ms | size, MB |\n|---|---|---|");
    let all = stacks::measure_all(size);
    for stack in &all {
        println!("| {} | {} | {:.1} |", stack.name, stack.duration, stack.bytes as f64 / 1e6);
    }
    all.iter().find(|it| it.name == stacks::AUTOMERGE).unwrap().duration.percentile(50)
}
