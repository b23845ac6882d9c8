//! The same answers in other stacks, that is, storage libraries and file formats: JSON, SQLite,
//! loro, yrs and Automerge. Measures how long each takes to load and read all answers.

use std::{collections::BTreeMap, path::Path, time::Instant};

use automerge::{Automerge, ROOT, ReadDoc as _, transaction::Transactable as _};
use loro::{ExportMode, LoroDoc, LoroValue};
use muster_scoring::answer::AnswerValue;
use muster_world::series::{self, Team};
use yrs::{Any, Doc, Map as _, ReadTxn as _, Transact as _, Update, updates::decoder::Decode as _};

use crate::figures::{millis_since, percentile};

/// Number of times that each stack loads everything.
const RUNS: usize = 9;

/// Name of the stack that the budget refers to.
pub const AUTOMERGE: &str = "Automerge, one document per person";

/// Option and note by question.
type PersonAnswers = BTreeMap<String, (String, String)>;
/// The answers by person.
type PlainAnswers = BTreeMap<String, PersonAnswers>;
/// The answers that were saved at once, by question.
type PlainEdit = Vec<(String, String)>;

/// A stack that holds one review.
pub struct Stack {
    pub name: &'static str,
    /// Milliseconds to load and read every answer.
    pub duration: f64,
    pub bytes: usize,
}

/// Measures every stack with the answers of one review.
pub fn measure_all(team: Team) -> Vec<Stack> {
    let edits: Vec<_> = (0..team.people).map(|person| edits_of(team, person)).collect();
    let of_person = |person: usize| {
        edits[person].iter().flatten().map(|(question, it)| (question.clone(), split(it))).collect()
    };
    let answers: PlainAnswers =
        (0..team.people).map(|it| (format!("P{it}"), of_person(it))).collect();
    let measure_files = |name, files: Vec<Vec<u8>>, read: fn(&[u8]) -> PersonAnswers| {
        let read_all = || -> PlainAnswers {
            let people = files.iter().enumerate();
            people.map(|(person, file)| (format!("P{person}"), read(file))).collect()
        };
        assert!(read_all() == answers, "{name}");
        Stack { name, duration: median_time(read_all), bytes: files.iter().map(Vec::len).sum() }
    };
    let write_files = |write: fn(&[PlainEdit]) -> Vec<u8>| -> Vec<Vec<u8>> {
        edits.iter().map(|it| write(it)).collect()
    };
    vec![
        json(&answers),
        sqlite(&answers),
        measure_files("loro, one document per person", write_files(write_loro), read_loro),
        measure_files("yrs, one document per person", write_files(write_yrs), read_yrs),
        measure_files(AUTOMERGE, write_files(write_automerge), read_automerge),
    ]
}

fn median_time(read: impl Fn() -> PlainAnswers) -> f64 {
    let run = |_| {
        let start = Instant::now();
        let _answers = std::hint::black_box(read());
        millis_since(start)
    };
    percentile(50, (0..RUNS).map(run).collect())
}

fn json(answers: &PlainAnswers) -> Stack {
    let bytes = serde_json::to_vec(answers).unwrap();
    let read = || serde_json::from_slice::<PlainAnswers>(&bytes).unwrap();
    Stack { name: "JSON without history", duration: median_time(read), bytes: bytes.len() }
}

fn sqlite(answers: &PlainAnswers) -> Stack {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("rows.sqlite");
    let mut database = rusqlite::Connection::open(&path).unwrap();
    let table = "CREATE TABLE answers(person TEXT, question TEXT, option TEXT, note TEXT, PRIMARY KEY(person, question)) \
                 WITHOUT ROWID";
    database.execute(table, ()).unwrap();
    let transaction = database.transaction().unwrap();
    for (person, answers) in answers {
        for (question, (option, note)) in answers {
            let row = (person, question, option, note);
            transaction.execute("INSERT INTO answers VALUES(?1, ?2, ?3, ?4)", row).unwrap();
        }
    }
    transaction.commit().unwrap();
    drop(database);
    assert!(read_rows(&path) == *answers);
    let bytes = std::fs::read(&path).unwrap().len();
    let name = "SQLite, one row per answer, without history";
    Stack { name, duration: median_time(|| read_rows(&path)), bytes }
}

fn read_rows(path: &Path) -> PlainAnswers {
    let database = rusqlite::Connection::open(path).unwrap();
    let mut all = database.prepare("SELECT person, question, option, note FROM answers").unwrap();
    let mut rows = all.query(()).unwrap();
    let mut answers = PlainAnswers::new();
    while let Some(row) = rows.next().unwrap() {
        let text = |column: usize| row.get::<_, String>(column).unwrap();
        answers.entry(text(0)).or_default().insert(text(1), (text(2), text(3)));
    }
    answers
}

/// Returns the same edits that a person makes in Muster. An answer is one text, which every stack
/// handles best.
fn edits_of(team: Team, person: usize) -> Vec<PlainEdit> {
    let mut entries = Vec::new();
    for (question, answer) in series::answers(&team.framework(), person, 1) {
        let answer = answer.unwrap();
        let AnswerValue::Option(option) = answer.value else { panic!("no level") };
        entries.push((question.to_string(), format!("{option}\n{}", answer.note)));
    }
    let at_once = if person < team.devices() { team.answers_per_edit } else { entries.len() };
    entries.chunks(at_once).map(<[_]>::to_vec).collect()
}

fn split(text: &str) -> (String, String) {
    let (option, note) = text.split_once('\n').unwrap();
    (option.to_owned(), note.to_owned())
}

fn write_automerge(edits: &[PlainEdit]) -> Vec<u8> {
    let mut document = Automerge::new();
    for edit in edits {
        let mut transaction = document.transaction();
        for (question, answer) in edit {
            transaction.put(ROOT, question, answer.as_str()).unwrap();
        }
        transaction.commit();
    }
    document.save()
}

fn read_automerge(file: &[u8]) -> PersonAnswers {
    let document = Automerge::load(file).unwrap();
    let text = |value: automerge::ValueRef<'_>| value.into_value().into_string().unwrap();
    document.map_range(ROOT, ..).map(|it| (it.key.to_string(), split(&text(it.value)))).collect()
}

fn write_loro(edits: &[PlainEdit]) -> Vec<u8> {
    let document = LoroDoc::new();
    let answers = document.get_map("answers");
    for edit in edits {
        for (question, answer) in edit {
            answers.insert(question, answer.as_str()).unwrap();
        }
        document.commit();
    }
    document.export(ExportMode::Snapshot).unwrap()
}

fn read_loro(file: &[u8]) -> PersonAnswers {
    let document = LoroDoc::new();
    document.import(file).unwrap();
    let LoroValue::Map(answers) = document.get_map("answers").get_deep_value() else {
        panic!("no map")
    };
    let text = |value: &LoroValue| value.as_string().unwrap().to_string();
    answers.iter().map(|(question, value)| (question.clone(), split(&text(value)))).collect()
}

fn write_yrs(edits: &[PlainEdit]) -> Vec<u8> {
    // Without garbage collection, it keeps earlier answers as the other stacks do.
    let document = Doc::with_options(yrs::Options { skip_gc: true, ..yrs::Options::default() });
    let answers = document.get_or_insert_map("answers");
    for edit in edits {
        let mut transaction = document.transact_mut();
        for (question, answer) in edit {
            answers.insert(&mut transaction, question.as_str(), answer.as_str());
        }
    }
    document.transact().encode_state_as_update_v1(&yrs::StateVector::default())
}

fn read_yrs(file: &[u8]) -> PersonAnswers {
    let document = Doc::new();
    let answers = document.get_or_insert_map("answers");
    document.transact_mut().apply_update(Update::decode_v1(file).unwrap()).unwrap();
    let transaction = document.transact();
    let text = |value: yrs::Out| match value {
        yrs::Out::Any(Any::String(text)) => text.to_string(),
        _ => panic!("no text"),
    };
    let answers = answers.iter(&transaction);
    answers.map(|(question, value)| (question.to_owned(), split(&text(value)))).collect()
}
