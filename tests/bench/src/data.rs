//! Data directories as the program leaves them, and runs on their copies.

use std::{
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use muster_model::{content::edit::Edit, control::op::RenameTarget};
use muster_world::series::{FACILITATOR, Series, Team};
use tempfile::TempDir;

use crate::figures::Figures;

/// The facilitator's data directory at several moments.
pub struct Stages {
    /// After the discussion of the first review.
    pub first: PathBuf,
    /// In the second and the tenth review, before she sends her answers.
    pub collecting: [PathBuf; 2],
    /// After the discussion of these reviews.
    pub discussed: [PathBuf; 2],
}

impl Stages {
    pub fn make(team: Team, folder: &Path) -> Self {
        let mut series = Series::new(team, 1);
        series.play_until(1);
        let first = install(&mut series, folder.join("discussed-1"));
        let [second, tenth] = [2, 10].map(|number| {
            series.play_until(number - 1);
            series.open_review();
            series.collect_answers();
            let collecting = install(&mut series, folder.join(format!("collecting-{number}")));
            series.discuss();
            (collecting, install(&mut series, folder.join(format!("discussed-{number}"))))
        });
        Self { first, collecting: [second.0, tenth.0], discussed: [second.1, tenth.1] }
    }
}

/// Returns a data directory with one client, and one with twenty.
pub fn make_clients(folder: &Path) -> [PathBuf; 2] {
    let [one, twenty] = ["one", "twenty"].map(|it| folder.join(it));
    for number in 1..=20 {
        let mut series = Series::new(Team::ORDINARY, number);
        let rename = Edit::Rename { of: RenameTarget::Workspace, to: format!("Client {number}") };
        series.world.edit(FACILITATOR, rename).unwrap();
        series.play_until(2);
        series.save().install(&twenty);
        if number == 1 {
            install(&mut series, one.clone());
        }
    }
    run_in_process("start", &twenty);
    [one, twenty]
}

/// Returns the data directory of a facilitator who has just opened her first review.
pub fn make_open_review(folder: &Path) -> PathBuf {
    let mut series = Series::new(Team { people: 1, ..Team::ORDINARY }, 1);
    series.open_review();
    install(&mut series, folder.to_owned())
}

/// Writes the log, and starts once, so that the documents are stored too.
fn install(series: &mut Series, data_dir: PathBuf) -> PathBuf {
    series.save().install(&data_dir);
    run_in_process("start", &data_dir);
    data_dir
}

pub fn copy(data_dir: &Path) -> TempDir {
    let copy = tempfile::tempdir().unwrap();
    output_of(Command::new("cp").arg("-aT").args([data_dir, copy.path()]));
    // Otherwise the first write would wait until the whole copy is on disk.
    output_of(Command::new("sync").arg("--file-system").arg(copy.path()));
    copy
}

pub fn run_on_copy(scenario: &str, data_dir: &Path) -> Figures {
    run_in_process(scenario, copy(data_dir).path())
}

/// Runs a scenario of [`crate::node::run`] in a new process.
fn run_in_process(scenario: &str, data_dir: &Path) -> Figures {
    let mut command = Command::new(std::env::current_exe().unwrap());
    let output = output_of(command.args(["once", scenario]).arg(data_dir).stderr(Stdio::inherit()));
    serde_json::from_str(&output).unwrap()
}

pub fn output_of(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|err| panic!("{command:?}: {err}"));
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}
