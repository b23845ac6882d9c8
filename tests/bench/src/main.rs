//! Measures Muster against its budget, with the reviews of [`muster_world::series`].
//! `tests/bench/run.sh` starts it.
//!
//! Everything runs as shipped: signed, encrypted and on disk. Each run has its own process and its
//! own copy of the data.

mod data;
mod figures;
mod imported;
mod node;
mod program;
mod releases;
mod stacks;

use std::{collections::BTreeMap, path::Path, thread};

use muster_world::series::Team;

use crate::{
    data::Stages,
    figures::{Figures, format_figure, format_ratio, medians},
};

/// Most that ten reviews may cost, relative to two.
const GROWTH: Budget = Budget::Ratio(1.5);

/// The rows that compare two reviews with ten.
const REVIEW_ROWS: &[Row] = &[
    ("start", "start to the result, ms", GROWTH),
    ("first answer", "start until the first answer is on disk, ms", GROWTH),
    ("decision", "a decision, ms", GROWTH),
    ("memory", "memory without a window, MB", GROWTH),
    ("received", "a newcomer, from the stored records to the result, ms", GROWTH),
    (
        "joined",
        "the same from the invitation, with transfer and signature checks, ms",
        Budget::None,
    ),
    ("respondent joined", "a respondent who joins while collecting, ms", Budget::None),
    ("answer", "an answer until it is on disk, ms", Budget::Limit(20.0)),
    ("answer p95", "the same, 95th percentile", Budget::Limit(20.0)),
    ("sent", "the same with a connected peer, ms", Budget::Limit(20.0)),
    ("seen", "until the peer has the new result, ms", Budget::Limit(100.0)),
    ("seen p95", "the same, 95th percentile", Budget::Limit(100.0)),
    ("frame", "the window's first usable frame, ms", GROWTH),
    ("window memory", "its peak memory above an empty window's, MB", Budget::Limit(80.0)),
    ("log", "the log, MB", Budget::None),
    ("records_decrypted", "records decrypted at a start", Budget::None),
    ("keys_unwrapped", "keys unwrapped", Budget::None),
    ("folds", "folds of the control history", Budget::None),
    ("reviews_computed", "reviews computed", Budget::None),
    ("dossier_keys_parsed", "dossier keys parsed", Budget::None),
];

/// The rows that compare the previous release with this one.
const RELEASE_ROWS: &[Row] = &[
    ("result", "`muster result`, ms", Budget::Ratio(0.7)),
    ("observer", "an observer joins, ms", Budget::Ratio(0.4)),
    ("respondent", "a respondent joins while collecting, ms", Budget::Ratio(0.75)),
    ("second command", "the second command that finds nobody online, ms", Budget::None),
];
/// The size at which they are measured.
const COMPARED_SIZE: &str = "50x356";

/// The name of a figure, its description and its budget.
type Row = (&'static str, &'static str, Budget);

#[derive(Clone, Copy)]
enum Budget {
    None,
    /// Highest ratio of the second column to the first.
    Ratio(f64),
    /// Highest value in both columns.
    Limit(f64),
}

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["make", size, folder] => drop(make_stages(size, folder.as_ref())),
        ["once", scenario, data_dir] => {
            println!("{}", serde_json::json!(node::run(scenario, data_dir.as_ref())));
        }
        [] => print_parts(&["12x46", "50x356", "500x46", "200-imported", "clients", "imports"]),
        ref parts => print_parts(parts),
    }
}

/// Returns the number of guests of a size such as `200-imported`.
fn imported_people(size: &str) -> Option<usize> {
    size.strip_suffix("-imported")?.parse().ok()
}

fn make_stages(size: &str, folder: &Path) -> Stages {
    match imported_people(size) {
        Some(people) => imported::make_stages(people, folder),
        None => Stages::make(parse_team(size), folder),
    }
}

fn parse_team(size: &str) -> Team {
    let (people, framework) = match size.split_once('x').map(|(people, it)| (people.parse(), it)) {
        Some((Ok(people), "46")) => (people, "five-dimensions"),
        Some((Ok(people), "356")) => (people, "c2m2-2"),
        _ => {
            eprintln!(
                "usage: tests/bench/run.sh [PEOPLEx46 | PEOPLEx356 | PEOPLE-imported | clients | imports]…"
            );
            std::process::exit(2)
        }
    };
    Team { people, framework, answers_per_edit: 1 }
}

fn print_parts(parts: &[&str]) {
    let folder = tempfile::tempdir().unwrap();
    let folder_of = |part: &str| folder.path().join(part);
    // Playing the reviews takes longest, so all sizes are played at once, before anything is
    // measured.
    let stages: BTreeMap<&str, Stages> = thread::scope(|scope| {
        let sizes = parts.iter().filter(|it| !["clients", "imports"].contains(it));
        let make = |size| scope.spawn(move || (size, make_stages(size, &folder_of(size))));
        let threads: Vec<_> = sizes.copied().map(make).collect();
        threads.into_iter().map(|it| it.join().unwrap()).collect()
    });
    for part in parts {
        match *part {
            "clients" => print_clients(&folder_of(part)),
            "imports" => print_imports(&folder_of(part)),
            size => print_reviews(size, &stages[size]),
        }
    }
}

fn print_reviews(size: &str, stages: &Stages) {
    let people = imported_people(size).unwrap_or_else(|| parse_team(size).people);
    let Stages { first, collecting, discussed } = stages;
    let empty_window = program::empty_window_memory();
    // Short runs vary more, and cost less.
    let runs = match people {
        ..=20 => 11,
        21..=100 => 5,
        _ => 3,
    };
    let parts = [
        medians(runs, discussed, |it| data::run_on_copy("decide", it)),
        medians(runs, collecting, |it| data::run_on_copy("answer", it)),
        medians(1, discussed, |it| data::run_on_copy("join", it)),
        medians(1, collecting, |it| data::run_on_copy("send", it)),
        medians(3, discussed, |it| program::first_frame(it)),
        medians(1, discussed, |it| program::window_memory(it, empty_window)),
    ];
    println!("\n### {}", size.replace('x', " × ").replace('-', " "));
    print_table(["two reviews", "ten"], REVIEW_ROWS, &parts);
    if size == COMPARED_SIZE {
        print_table(["previous release", "this one"], RELEASE_ROWS, &releases::measure(stages));
    }
    // The other libraries get the edits of a generated team.
    if imported_people(size).is_none() {
        print_libraries(parse_team(size), first, runs);
    }
}

fn print_libraries(team: Team, first: &Path, runs: usize) {
    let [own] = medians(runs, &[first], |it| data::run_on_copy("start", it));
    let others = stacks::measure_all(team);
    println!("\n| Load one review and read every answer | ms | MB |\n|---|---|---|");
    for it in &others {
        println!(
            "| {} | {} | {:.2} |",
            it.name,
            format_figure(it.duration, None),
            it.bytes as f64 / 1e6
        );
    }
    let automerge = others.iter().find(|it| it.name == stacks::AUTOMERGE).unwrap().duration;
    // The budget is for large reviews.
    let ratio = format_ratio(own["start"] / automerge, (team.people >= 50).then_some(3.0));
    let start = format_figure(own["start"], None);
    let log = own["log"];
    println!("| Muster, from the start to the result | {start} ({ratio} Automerge) | {log:.2} |");
}

fn print_clients(folder: &Path) {
    let data_dirs = data::make_clients(folder);
    let parts = [
        medians(21, &data_dirs, |it| program::command(it, &["--org", "Client 1", "result"])),
        medians(7, &data_dirs, |it| program::first_frame(it)),
    ];
    let rows = [
        ("command", "`muster result`, ms", Budget::Ratio(1.2)),
        ("frame", "the window's first usable frame, ms", Budget::Ratio(1.2)),
    ];
    println!("\n### Clients, each with two reviews of 12 people");
    print_table(["one", "twenty"], &rows, &parts);
}

fn print_imports(folder: &Path) {
    let data_dir = data::make_open_review(folder);
    let figures = medians(3, &["import-100", "import-400"], |it| data::run_on_copy(it, &data_dir));
    let rows = [
        ("import", "with their answers and notes, ms", Budget::None),
        ("folds", "folds of the control history", Budget::Limit(8.0)),
    ];
    println!("\n### Importing new guests");
    print_table(["100 guests", "400"], &rows, &[figures]);
}

fn print_table([first, second]: [&str; 2], rows: &[Row], parts: &[[Figures; 2]]) {
    println!("\n| | Budget | {first} | {second} | Ratio |\n|---|---|---|---|---|");
    for (name, description, budget) in rows {
        let part = parts.iter().find(|it| it[0].contains_key(*name)).unwrap();
        let values = part.each_ref().map(|it| it[*name]);
        let (budget, limit, highest_ratio) = match *budget {
            Budget::None => (String::new(), None, None),
            Budget::Ratio(it) => (format!("{it} ×"), None, Some(it)),
            Budget::Limit(it) => (it.to_string(), Some(it), None),
        };
        let ratio = format_ratio(values[1] / values[0], highest_ratio);
        let [first, second] = values.map(|it| format_figure(it, limit));
        println!("| {description} | {budget} | {first} | {second} | {ratio} |");
    }
}
