//! Times a start with one review of 50 people and 356 questions, and Automerge alone with the same
//! edits. `run.py` calls it with `make FOLDER`, `start FOLDER` and `automerge`. The last two print
//! milliseconds.
#![expect(
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "a measurement: it reads the clock, prints, and stops at the first surprise"
)]

use std::{
    collections::BTreeMap,
    hint::black_box,
    path::Path,
    process::ExitCode,
    time::{Duration, Instant},
};

use automerge::{Automerge, ROOT, ReadDoc as _, transaction::Transactable as _};
use muster_scoring::answer::AnswerValue;
use muster_sync::{
    format::address::NetworkMode,
    node::{self, command::NodeOptions},
};
use muster_world::series::{self, Series, Team};

const TEAM: Team = Team { people: 50, framework: "c2m2-2", answers_per_edit: 1 };

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let time = match args.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["make", folder] => {
            let mut series = Series::new(TEAM, 1);
            series.play_until(1);
            series.save().install(Path::new(folder));
            // The first start also stores the documents.
            start(Path::new(folder))
        }
        ["start", folder] => start(Path::new(folder)),
        ["automerge"] => load_documents(),
        _ => return ExitCode::FAILURE,
    };
    println!("{}", time.as_secs_f64() * 1e3);
    ExitCode::SUCCESS
}

/// Returns the time until the result of the review is there.
fn start(data_dir: &Path) -> Duration {
    let began = Instant::now();
    let options = NodeOptions {
        mode: Some(NetworkMode::Off),
        data_dir: data_dir.to_owned(),
        network: false,
        describe_refusal: |why| format!("{why:?}"),
    };
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(async {
        let node = node::start_node(options).await.unwrap();
        let state = node.watch_state().borrow().clone();
        let workspace = state.workspaces.values().next().unwrap().workspace.unredacted();
        assert!(workspace.current_review().unwrap().result.is_some());
        let time = began.elapsed();
        node.stop().await;
        time
    })
}

/// Returns the document of one person, with the edits that they make in Muster.
fn write_document(person: usize) -> Vec<u8> {
    let answers = series::answers(&TEAM.framework(), person, 1);
    let at_once = if person < TEAM.devices() { TEAM.answers_per_edit } else { answers.len() };
    let mut document = Automerge::new();
    for edit in answers.chunks(at_once) {
        let mut transaction = document.transaction();
        for (question, answer) in edit {
            let answer = answer.as_ref().unwrap();
            let level = AnswerValue::option(&answer.value).unwrap();
            transaction.put(ROOT, question.as_str(), format!("{level}\n{}", answer.note)).unwrap();
        }
        transaction.commit();
    }
    document.save()
}

/// Returns level and note by question.
fn read_document(file: &[u8]) -> BTreeMap<String, (String, String)> {
    let document = Automerge::load(file).unwrap();
    let mut answers = BTreeMap::new();
    for entry in document.map_range(ROOT, ..) {
        let text = entry.value.into_value().into_string().unwrap();
        let (level, note) = text.split_once('\n').unwrap();
        answers.insert(entry.key.to_string(), (level.to_owned(), note.to_owned()));
    }
    answers
}

fn load_documents() -> Duration {
    let files: Vec<_> = (0..TEAM.people).map(write_document).collect();
    let began = Instant::now();
    let _answers: Vec<_> = black_box(files.iter().map(|it| read_document(it)).collect());
    began.elapsed()
}
