//! A smoke test of both front ends: a use case has the same doubts and cautions in both, stores the
//! same changes and has the same outcome, or is refused for the same reason. A new one needs no row.
//!
//! The cases are the rows of `front_ends/table.txt`, which explains its format. Each front end
//! plays a row on its own copy of a data folder. `MUSTER_ROWS=WORDS` selects the rows whose first
//! line contains these words.

mod attribution;
mod changes;
mod exercise_record;
mod table;
mod window;

use std::{env, fs, path::Path, thread};

use muster_world::run_in_parallel;
use tempfile::TempDir;

use self::{
    changes::{Changes, Snapshot},
    table::{Fixture, Preparation, Row, Step, Table},
    window::Window,
};
use crate::support::devices::{CommandOutput, Device, copy_folder};

/// Number of rows that are played at the same time.
const WORKERS: usize = 4;
/// Name of the folder that rows call `$folder`.
const SCRATCH: &str = "scratch";

#[test]
fn both_front_ends_have_the_same_outcome_in_every_row() {
    let table = Table::read();
    let filter = env::var("MUSTER_ROWS").unwrap_or_default();
    let rows: Vec<&Row> = table.rows.iter().filter(|it| it.title.contains(&filter)).collect();
    assert!(!rows.is_empty(), "no row has “{filter}”");
    let table = &table;
    // A failed row ends only its own thread, whose name is in the message.
    let fails = |row: &&&Row| {
        thread::scope(|scope| {
            let thread = thread::Builder::new().name(row.title.clone());
            thread.spawn_scoped(scope, || play(table, row)).unwrap().join().is_err()
        })
    };
    let shares = rows.chunks(rows.len().div_ceil(WORKERS));
    let failed = run_in_parallel(shares.map(|share| {
        move || share.iter().filter(fails).map(|it| it.title.clone()).collect::<Vec<_>>()
    }));
    assert!(failed.concat().is_empty(), "failed rows: {:#?}", failed.concat());
}

/// Otherwise a control that was only renamed would count as absent.
#[test]
fn a_control_that_is_absent_in_one_row_is_pressed_in_another() {
    let table = Table::read();
    let steps = || table.rows.iter().flat_map(|it| &it.steps);
    for step in steps() {
        if let Step::Absent(name) = step {
            assert!(steps().any(|it| matches!(it, Step::Press(it) if it == name)), "{name}");
        }
    }
}

/// Plays a row through the command line and then through the window.
fn play(table: &Table, row: &Row) {
    let fixture = prepare(table, table.fixture(&row.fixture));
    let copies = tempfile::tempdir().unwrap();
    let [for_commands, for_window] = ["commands", "window"].map(|it| copies.path().join(it));
    for copy in [&for_commands, &for_window] {
        copy_folder(&fixture.join(&row.device), copy);
    }
    let mut window = Window::open(&for_window);
    let before = Snapshot::new(window.workspace(), &table.ignored);
    let device = Device::new(for_commands);
    // Both front ends get an empty folder with the same path, because their sentences name it.
    let scratch = device.dir.with_file_name(SCRATCH);
    fs::create_dir(&scratch).unwrap();
    let outcome = run_commands(row, fixture, &device, &before);
    let file_count = fs::read_dir(&scratch).unwrap().count();
    fs::remove_dir_all(&scratch).unwrap();
    fs::create_dir(&scratch).unwrap();

    for step in &row.steps {
        match step {
            Step::Go(page) => window.go(page),
            Step::Press(name) => window.press(name),
            Step::Type { field, text } => {
                window.replace_text(field, &text.replace("$folder", scratch.to_str().unwrap()));
            }
            Step::Key(keys) => window.press_keys(keys),
            Step::Drop(file) => window.drop_file(&fixture.join(file)),
            Step::Noted(text) => window.expect_texts(&outcome.note_with(text)),
            Step::Outcome(text) => window.expect_texts(&outcome.lines_from(text)),
            Step::Confirm(name) | Step::Accept(name) => {
                window.expect_texts(&outcome.headlines);
                let early = before.changes_to(window.workspace());
                assert!(early.is_empty(), "the window didn't wait for the confirmation:\n{early}");
                window.press(name);
            }
            Step::Stored(words) => assert!(
                outcome.changes.has_line_with(words),
                "no change has {words:?}:\n{}",
                outcome.changes
            ),
            Step::Disabled(name) => window.expect_disabled(name, &outcome.headlines[0]),
            Step::Shown => window.expect_texts(&outcome.headlines),
            Step::Absent(name) => window.expect_absent(name),
        }
    }

    window.happens(|it| before.changes_to(it.workspace()) == outcome.changes);
    let texts = window.close();
    assert_eq!(fs::read_dir(&scratch).unwrap().count(), file_count, "files in $folder");
    let stored = before.changes_in(&for_window);
    assert!(
        stored == outcome.changes,
        "only the command line stored:\n{}\nonly the window stored:\n{}\nit showed: {texts}",
        outcome.changes.without(&stored),
        stored.without(&outcome.changes),
    );
}

/// Result of a row on the command line.
struct Outcome {
    /// Headlines of the refusal or of the cautions.
    headlines: Vec<String>,
    changes: Changes,
    /// Output of the last command.
    output: CommandOutput,
}

impl Outcome {
    /// Returns the sentences of the note that contains `text`.
    fn note_with(&self, text: &str) -> Vec<String> {
        let note = self.output.err.lines().find(|it| it.contains(text)).expect(&self.output.err);
        note.trim_end_matches('.').split(". ").map(str::to_owned).collect()
    }

    /// Returns the line of the result that contains `text`, and the lines after it up to a table.
    fn lines_from(&self, text: &str) -> Vec<String> {
        assert!(self.output.out.contains(text), "{:?}", self.output);
        let lines = self.output.out.lines().skip_while(|it| !it.contains(text));
        lines.take_while(|it| !it.trim().contains("  ")).map(str::to_owned).collect()
    }
}

/// Runs the commands of a row, and checks that they end as the row says.
fn run_commands(row: &Row, fixture: &Path, device: &Device, before: &Snapshot<'_>) -> Outcome {
    let mut headlines = Vec::new();
    let mut last = None;
    for command in &row.commands {
        let mut words = command.clone();
        let mut question = String::new();
        if row.consent().is_some() || !row.stores() {
            let output = run(device, fixture, &words);
            assert_eq!(output.code, if row.stores() { 3 } else { 1 }, "{words:?}: {output:?}");
            let changes = before.changes_in(&device.dir);
            assert!(changes.is_empty(), "{words:?} failed, but stored:\n{changes}");
            let (_, message) = output.err.split_once("muster: ").unwrap();
            let (first, rest) = message.split_once('\n').unwrap();
            headlines.push(first.trim_end_matches('.').to_owned());
            if !row.stores() {
                return Outcome { headlines, changes, output };
            }
            rest.clone_into(&mut question);
            words.extend(row.consent().map(str::to_owned));
        }
        let output = run(device, fixture, &words);
        assert_eq!(output.code, 0, "{words:?}: {output:?}");
        // A further line of the question begins with a headline or is advice. Only headlines are
        // repeated after --yes.
        let beginnings = question.lines().filter_map(|it| it.split(". ").next());
        let repeated = beginnings
            .map(|it| it.trim_end_matches('.'))
            .filter(|it| output.err.lines().any(|note| note.starts_with(it)));
        headlines.extend(repeated.map(str::to_owned));
        last = Some(output);
    }
    Outcome { headlines, changes: before.changes_in(&device.dir), output: last.unwrap() }
}

/// Runs a command without a network. `folder` has the files that its arguments name.
fn run(device: &Device, folder: &Path, words: &[String]) -> CommandOutput {
    let expand = |word: &String| match word.strip_prefix('@') {
        Some(file) => folder.join(file).to_str().unwrap().to_owned(),
        None => word.replace("$folder", device.dir.with_file_name(SCRATCH).to_str().unwrap()),
    };
    let words: Vec<String> = words.iter().map(expand).collect();
    let arguments: Vec<&str> = words.iter().map(String::as_str).chain(["--offline"]).collect();
    device.run(&arguments)
}

/// Returns the folder with the devices and files of a fixture. It is made on first use.
fn prepare<'a>(table: &Table, fixture: &'a Fixture) -> &'a Path {
    let make = || {
        let folder = TempDir::new().unwrap();
        if let Some(base) = &fixture.base {
            copy_folder(prepare(table, table.fixture(base)), folder.path());
        }
        for preparation in &fixture.preparations {
            apply(preparation, folder.path());
        }
        folder
    };
    fixture.folder.get_or_init(make).path()
}

fn apply(preparation: &Preparation, folder: &Path) {
    match preparation {
        Preparation::Run { device, words, code } => {
            let output = run(&Device::new(folder.join(device)), folder, words);
            assert_eq!(output.code, *code, "{words:?}: {output:?}");
        }
        Preparation::Found { device } => {
            drop(Device::new(folder.join(device)).create_org("Harbour", "Ana"));
        }
        Preparation::Send { from, to } => {
            let bundle = Device::new(folder.join(from)).export_bundle("sent.bundle");
            let output = Device::new(folder.join(to)).run(&["import", &bundle]);
            // The bundle may bring a conflict, which needs a decision.
            assert!(matches!(output.code, 0 | 3), "{output:?}");
        }
        Preparation::Write { file, lines } => {
            fs::write(folder.join(file), lines.join("\n") + "\n").unwrap();
        }
        Preparation::Replace { file, from, to } => {
            let text = fs::read_to_string(folder.join(file)).unwrap();
            assert!(text.contains(from), "{file} has no “{from}”");
            fs::write(folder.join(file), text.replace(from, to)).unwrap();
        }
    }
}
