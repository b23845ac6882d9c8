//! Reviews whose data come in as users' do: guests with areas, and one table of their answers.

use std::{fs, path::Path, process::Command};

use serde_json::Value;

use crate::{
    data::{Stages, output_of},
    program::Release,
};

const JOB_TITLES: [&str; 5] = ["CEO", "CFO", "Head of IT", "HR manager", "Facilities manager"];

/// Lets the program play ten reviews of the default framework with `people` guests.
pub fn make_stages(people: usize, folder: &Path) -> Stages {
    let data_dir = folder.join("current");
    fs::create_dir_all(&data_dir).unwrap();
    let run = |args: &[&str]| output_of(Release::Current.offline(&data_dir).args(args));
    let read = |args: &[&str]| serde_json::from_str::<Value>(&run(args)).unwrap();
    let keep = |name: String| {
        let copy = folder.join(name);
        output_of(Command::new("cp").arg("-aT").args([&data_dir, &copy]));
        copy
    };
    run(&["init", "Harbour", "--me", "Ana"]);
    let titles = JOB_TITLES.iter().cycle().take(people).enumerate();
    let guests = titles.map(|(number, title)| format!("Guest {number}, {title}"));
    output_of(Release::Current.offline(&data_dir).args(["member", "add"]).args(guests));
    let members = read(&["member", "list", "--json"]);
    let questions = read(&["questions", "five-dimensions", "--json"]);
    let table = folder.join("answers.csv");
    let mut stages = Vec::new();
    for number in 1..=10 {
        if number > 1 {
            run(&["review", "finish", "--yes"]);
            run(&["review", "open", &format!("Review {number}")]);
        }
        fs::write(&table, write_table(&members, &questions, number)).unwrap();
        run(&["import", table.to_str().unwrap(), "--accept", "--yes"]);
        let collecting = keep(format!("collecting-{number}"));
        run(&["review", "end", "--yes"]);
        stages.push((collecting, keep(format!("discussed-{number}"))));
    }
    let [first, second, tenth] = [0, 1, 9].map(|it| stages[it].clone());
    Stages { first: first.1, collecting: [second.0, tenth.0], discussed: [second.1, tenth.1] }
}

/// Returns a table in which each guest answers the questions of their area.
fn write_table(members: &Value, questions: &Value, review: usize) -> String {
    let text = |it: &Value| it.as_str().unwrap().to_owned();
    let list = |it: &Value| it.as_array().unwrap().clone();
    let mut questions = list(&questions["questions"]);
    questions.retain(|it| !list(&it["levels"]).is_empty());
    let mut header = vec!["respondent".to_owned()];
    header.extend(questions.iter().map(|it| text(&it["id"])));
    let mut rows = vec![header.join(",")];
    for (person, guest) in list(&members["members"]).iter().enumerate() {
        if guest["guest"] != true {
            continue;
        }
        let assigned = list(&guest["dimensions"]);
        let mut cells = vec![text(&guest["name"])];
        for (column, question) in questions.iter().enumerate() {
            let levels = list(&question["levels"]);
            let level = &levels[(person + column + review) % levels.len()];
            let is_asked =
                assigned.contains(&question["id"]) || assigned.contains(&question["dimension"]);
            cells.push(if is_asked { text(&level["label"]) } else { String::new() });
        }
        rows.push(cells.join(","));
    }
    rows.join("\n")
}
