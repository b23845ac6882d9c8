//! One table of cases for merging an imported row, run through every route.

use std::{
    fs,
    io::{Cursor, Read as _, Write as _},
};

use muster_core::import::table_import::TableChoice;
use muster_scoring::answer::AnswerValue;
use muster_system::local_time;
use rust_xlsxwriter::Workbook;

use super::mapped_tables::write;
use crate::support::devices::{Device, FRAMEWORK, start_review};

/// A question, the answer before the import, the imported one, and the answer afterwards. An answer
/// is a level and perhaps a note.
const CASES: [[&str; 4]; 6] = [
    ["S1", "", "3", "3"],
    ["S2", "2 old", "3", "3 old"],
    ["S3", "2 old", "3 new", "3 new"],
    ["S4", "2 old", "2 new", "2 new"],
    ["S5", "2 old", "2", "2 old"],
    ["S6", "2 old", "", "2 old"],
];

#[derive(Debug, Clone, Copy)]
enum Route {
    Email,
    Sheet,
    Table,
    Form,
}

impl Route {
    /// Writes the answers of the person called `name`. A table has a column for notes only if there
    /// are any.
    fn write(self, ana: &Device, name: &str, rows: &[(&str, &str, &str)]) -> String {
        let width = if rows.iter().all(|(_, _, note)| note.is_empty()) { 2 } else { 3 };
        let lines =
            rows.iter().map(|&(question, level, note)| [question, level, note][..width].join(","));
        let lines = lines.collect::<Vec<_>>().join("\n");
        let text = match self {
            Self::Email => {
                format!("From: guest@example.com\nSubject: Re\n\n{}\n", lines.replace(',', ", "))
            }
            Self::Sheet => {
                format!("{}\n{lines}\n", ["question", "level", "note"][..width].join(","))
            }
            Self::Table => {
                format!("{}\n{lines}\n", ["Key", "Rating", "Comment"][..width].join(","))
            }
            Self::Form => {
                let mut headings = "Timestamp,Name".to_owned();
                let mut cells = format!("{},{name}", local_time::today());
                for &(question, level, note) in rows {
                    headings.extend([",", question]);
                    cells.extend([",", level]);
                    if width > 2 {
                        headings.extend([",", question, " comment"]);
                        cells.extend([",", note]);
                    }
                }
                format!("{headings}\n{cells}\n")
            }
        };
        write(ana, if matches!(self, Self::Email) { "in.eml" } else { "in.csv" }, text)
    }
}

/// Returns the answers of the person called `name` to the questions from S1 on, as in [`CASES`].
pub(super) fn answers<const N: usize>(ana: &Device, name: &str) -> [String; N] {
    let workspace = &ana.snapshot().workspace;
    let review = workspace.current_review().unwrap();
    let member = workspace.members.values().find(|it| it.name.starts_with(name)).unwrap();
    let questions = workspace.framework_of(review).unwrap().questions();
    std::array::from_fn(|index| {
        let question =
            questions.iter().find(|it| it.reference == format!("S{}", index + 1)).unwrap();
        let Some(answer) = review.answer_of(member.id, &question.id) else { return String::new() };
        let value = match &answer.value {
            AnswerValue::Option(id) => id.as_str().trim_start_matches("level").to_owned(),
            AnswerValue::NotApplicable { reason } => format!("n/a {reason}"),
            AnswerValue::DontKnow => "?".to_owned(),
            AnswerValue::Text(text) | AnswerValue::Number(text) => text.clone(),
        };
        format!("{value} {}", answer.note).trim().to_owned()
    })
}

/// Imports one column of [`CASES`]: the rows with a note, then those without.
fn import_cases(ana: &Device, route: Route, name: &str, column: usize, options: &[&str]) {
    let rows = CASES.iter().filter(|it| !it[column].is_empty()).map(|case| {
        let (level, note) = case[column].split_at(1);
        (case[0], level, note.trim())
    });
    let (plain, noted): (Vec<_>, Vec<_>) = rows.partition(|(_, _, note)| note.is_empty());
    for rows in [noted, plain].iter().filter(|it| !it.is_empty()) {
        let file = route.write(ana, name, rows);
        let respondent = if name == "Ana" { "me" } else { name };
        ana.ok(&[&["import", &file, "--for", respondent, "--accept"], options].concat());
    }
}

#[test]
fn every_route_merges_the_answers_of_a_guest_alike() {
    let (_folder, ana) = start_review(FRAMEWORK);
    for (route, name) in
        [(Route::Email, "Eva"), (Route::Sheet, "Sam"), (Route::Table, "Tom"), (Route::Form, "Fay")]
    {
        ana.ok(&["member", "add", name, "--dimensions", "staffing"]);
        // The first file comes again after the second.
        for column in [1, 2, 1] {
            import_cases(&ana, route, name, column, &[]);
        }
        assert_eq!(answers(&ana, name), CASES.map(|it| it[3]), "{route:?}");
        import_cases(&ana, route, name, 1, &["--yes"]);
        assert_eq!(answers::<6>(&ana, name)[1..], ["2 old"; 5], "{route:?}");
    }
}

#[test]
fn every_route_replaces_the_users_own_answers_only_on_request() {
    for route in [Route::Sheet, Route::Table] {
        let (_folder, ana) = start_review(FRAMEWORK);
        for column in [1, 2] {
            import_cases(&ana, route, "Ana", column, &[]);
        }
        assert_eq!(
            answers(&ana, "Ana"),
            CASES.map(|it| if it[1].is_empty() { it[3] } else { it[1] }),
            "{route:?}"
        );
        import_cases(&ana, route, "Ana", 2, &["--yes"]);
        assert_eq!(answers(&ana, "Ana"), CASES.map(|it| it[3]), "{route:?}");
    }
}

#[test]
fn an_action_merges_alike_by_its_id_and_by_its_title() {
    for key in ["id", "Action"] {
        let (_folder, ana) = start_review(FRAMEWORK);
        ana.import_actions(&ana.read_actions("Action,Owner,Cost\nFit a lock,Ida,200 EUR\n"));
        let first = ana.action("lock");
        let name = if key == "id" { first.id.to_string() } else { first.title.clone() };
        let read = |cells: &str| ana.read_actions(format!("{key},owner,cost\n{name},{cells}\n"));
        ana.import_actions(&read(",500 EUR"));
        let second = ana.action("lock");
        assert!(second.cost != first.cost && second.owner == first.owner, "{key}: {second:?}");

        let mut older = read("Ida,200 EUR");
        let changes = older.plan_changes.clone().unwrap();
        assert!(changes.entries.is_empty() && changes.older.len() == 1, "{key}: {changes:?}");
        older.choose(TableChoice::RestoreOlder);
        ana.import_actions(&older);
        assert_eq!(ana.action("lock").cost, first.cost, "{key}");
    }
}

#[test]
fn all_tables_understand_the_same_words() {
    let rows = [
        ("S1", "Teilweise", ""),
        ("S2", "3 = Defined", ""),
        ("S3", "Not sure", ""),
        ("S4", "Managed – since May", ""),
        ("S5", "nicht anwendbar", "no staff"),
        ("S6", "Level 5", ""),
    ];
    let (_folder, ana) = start_review(FRAMEWORK);
    for (route, name) in [(Route::Sheet, "Sam"), (Route::Table, "Tom"), (Route::Form, "Fay")] {
        ana.ok(&["member", "add", name, "--dimensions", "staffing"]);
        ana.ok(&["import", &route.write(&ana, name, &rows), "--for", name, "--accept"]);
        assert_eq!(
            answers(&ana, name),
            ["2", "3", "?", "4 since May", "n/a no staff", "5"],
            "{route:?}"
        );
    }
}

/// Returns `workbook` as a spreadsheet program saves it at `time`.
pub(super) fn saved_at(workbook: &[u8], time: &str) -> Vec<u8> {
    let mut archive = zip::ZipArchive::new(Cursor::new(workbook)).unwrap();
    let mut copy = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let stated = muster_formats::answers::sheet::read_saving_time(workbook).unwrap();
    for index in 0..archive.len() {
        let mut part = archive.by_index(index).unwrap();
        let mut xml = String::new();
        part.read_to_string(&mut xml).unwrap();
        copy.start_file(part.name().unwrap(), zip::write::SimpleFileOptions::default()).unwrap();
        copy.write_all(xml.replace(&stated, time).as_bytes()).unwrap();
    }
    copy.finish().unwrap().into_inner()
}

#[test]
fn two_sheets_give_the_newer_answers_in_any_order_of_saving_and_importing() {
    let (folder, ana) = start_review(FRAMEWORK);
    let sheets = [("09", "2", "harsh"), ("10", "4", "")].map(|(hour, level, note)| {
        let mut book = Workbook::new();
        let rows = [["ID", "Your answer", "Note"], ["S1", level, note], ["S2", "3", note]];
        book.add_worksheet().write_row_matrix(0, 0, rows).unwrap();
        saved_at(&book.save_to_buffer().unwrap(), &format!("2026-03-02T{hour}:00:00Z"))
    });
    let mut names = ["Eva", "Sam", "Tom", "Fay", "Ida", "Uma"].into_iter();
    for saving in [[0, 1], [1, 0]] {
        let paths = ["old.xlsx", "new.xlsx"].map(|it| folder.path().join(it).display().to_string());
        for index in saving {
            fs::write(&paths[index], &sheets[index]).unwrap();
        }
        let [old, new] = paths.each_ref().map(String::as_str);
        for imports in
            [[&[old][..], &[new]], [&[new], &[old]], [&[new, old, "--yes"]; 2].map(|it| &it[..])]
        {
            let name = names.next().unwrap();
            ana.ok(&["member", "add", name, "--dimensions", "staffing"]);
            for files in imports {
                ana.ok(&[&["import", "--for", name], files].concat());
            }
            assert_eq!(answers(&ana, name), ["4", "3"], "{saving:?} {imports:?}");
        }
    }
}

#[test]
fn the_last_of_three_sheets_counts_even_if_it_returns_to_the_first() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let sheets = [("09", "2"), ("10", "4"), ("11", "2")].map(|(hour, level)| {
        let mut book = Workbook::new();
        book.add_worksheet()
            .write_row_matrix(0, 0, [["ID", "Your answer"], ["S1", level]])
            .unwrap();
        let bytes = saved_at(&book.save_to_buffer().unwrap(), &format!("2026-03-02T{hour}:00:00Z"));
        write(&ana, &format!("{hour}.xlsx"), bytes)
    });
    for (name, order) in [("Eva", [0, 1, 2]), ("Sam", [0, 2, 1]), ("Tom", [2, 0, 1])] {
        ana.ok(&["member", "add", name, "--dimensions", "staffing"]);
        for index in order {
            ana.ok(&["import", "--for", name, &sheets[index]]);
        }
        assert_eq!(answers(&ana, name), ["2"], "{order:?}");
    }
}
