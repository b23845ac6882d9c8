//! Results of a review: lists, reports and the X-ray agree, and their advice has the promised
//! effect. Texts of invalid length are refused.

use std::{collections::BTreeSet, fmt::Write as _, fs};

use muster_formats::answers::sheet;
use serde_json::Value;
use tempfile::TempDir;

use crate::{result::reports::deliverables::assert_has, support::devices::Device};

/// Returns a review in which Ana answered all questions with level 4, except S2 with 3. Jana, a
/// guest, answered S2 with 2.
fn answered_review() -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    ana.ok(&["member", "add", "Jana Novak", "--dimensions", "staffing"]);
    let questions = ana.json(&["questions"]);
    let mut sheet = "question,level\n".to_owned();
    for it in questions["questions"].as_array().unwrap() {
        if let Some(level) = it["levels"].as_array().unwrap().get(3) {
            let row = [it["id"].as_str().unwrap(), ",", level["id"].as_str().unwrap(), "\n"];
            sheet.extend(row);
        }
    }
    let path = temp_dir.path().join("answers.csv");
    fs::write(&path, sheet).unwrap();
    ana.ok(&["import", path.to_str().unwrap(), "--for", "me"]);
    ana.ok(&["answer", "S2", "3"]);
    ana.ok(&["answer", "S2", "2", "--for", "Jana"]);
    (temp_dir, ana)
}

#[test]
fn reports_and_the_command_line_list_gaps_in_the_same_order() {
    let (_temp_dir, ana) = answered_review();
    ana.ok(&["review", "edit", "--target", "all=4"]);
    ana.ok(&["review", "edit", "--target", "T3=5"]);
    let gaps = ana.json(&["result"]);
    let gaps = gaps["brief"]["gaps"].as_array().unwrap();
    assert_eq!(gaps.len(), 2, "S2 and T3: {gaps:?}");
    let listed = ana.report();
    let texts = gaps.iter().map(|it| &it["advice"]);
    let positions: Vec<usize> =
        texts.map(|it| listed.find(it.as_str().unwrap()).unwrap()).collect();
    assert!(positions.is_sorted(), "{gaps:?}: {listed}");
}

#[test]
fn a_question_left_open_is_not_shown_as_settled() {
    let (_temp_dir, ana) = answered_review();
    ana.ok(&["agree", "S2", "--kind", "left-open"]);
    let output = ana.ok(&["discuss", "--all"]);
    assert!(output.contains("    left open\n") && !output.contains("agreed"), "{output}");
    let record = ana.record();
    assert!(record.contains("eft open"), "{record}");
}

#[test]
fn empty_and_overlong_texts_are_refused() {
    let (_temp_dir, ana) = answered_review();
    ana.ok(&["action", "add", "Budget", "--due", "2099-02-01"]);
    let long_name = "ä".repeat(201);
    let long_text = "x".repeat(10_001);
    let refused = [
        &["action", "edit", "Budget", "--title", "  "][..],
        &["action", "edit", "Budget", "--title", &long_name],
        &["review", "open", &long_name, "--open"],
        &["review", "open", " ", "--open"],
        &["review", "open", "--site", &long_name],
        &["agree", "S2", "3", "--kind", "agreed", "--reason", &long_text],
    ];
    let mut output = String::new();
    for args in refused {
        let result = ana.run(args);
        assert_ne!(result.code, 0, "{args:?}: {result:?}");
        output.push_str(result.err.lines().next().unwrap());
        output.push('\n');
    }
    expect_test::expect![[r"
        muster: An action needs a title.
        muster: An action title must be one line of at most 200 characters.
        muster: A review needs a name of 1 to 200 printable characters.
        muster: A review needs a name of 1 to 200 printable characters.
        muster: A site needs a name of 1 to 200 printable characters.
        muster: The reason for an agreed answer can have at most 10000 characters.
    "]]
    .assert_eq(&output);
    assert!(ana.ok(&["action", "list"]).contains("Budget"));
    for text in ["", &long_text] {
        assert!(
            ana.refusal(&ana.comment_intent("staffing.capacity", text)).contains("A comment can")
        );
    }
    // The limit counts characters, not bytes.
    ana.ok(&["review", "open", &"ä".repeat(200), "--open"]);
    ana.ok(&["action", "delete", "Budget"]);
    assert!(!ana.ok(&["action", "list", "--all"]).contains("Budget"));
}

#[test]
fn the_latest_two_reviews_are_compared_by_default() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H1", "--open", "--assign", "Ana=all"]);
    let sheet = temp_dir.path().join("answers.csv").display().to_string();
    let questions = ana.json(&["questions"]);
    let mut rows = "question,level\n".to_owned();
    for question in questions["questions"].as_array().unwrap() {
        if question["levels"].as_array().is_some_and(|it| !it.is_empty()) {
            writeln!(rows, "{},level2", question["id"].as_str().unwrap()).unwrap();
        }
    }
    fs::write(&sheet, &rows).unwrap();
    ana.ok(&["import", &sheet]);
    let before = ana.json(&["result"]);
    assert_eq!(before["tier"], "Early-Stage", "{before}");

    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "Ana=all"]);
    ana.ok(&["import", &sheet]);
    ana.ok(&["answer", "staffing.capacity", "4"]);
    let output = ana.json(&["result"]);
    let moved = output["brief"]["moved"].as_array().unwrap();
    let ratings: Vec<_> =
        moved.iter().map(|it| [&it["question"], &it["before"], &it["after"]]).collect();
    assert_eq!(ratings, [["staffing.capacity", "2", "4"]]);
}

#[test]
fn json_terminal_and_record_give_the_same_calculation() {
    let (_temp_dir, ana) = answered_review();
    ana.ok(&["answer", "L2", "3"]);
    let result = ana.json(&["result"]);
    assert_eq!(result, ana.json(&["result", "--explain"]));
    assert_eq!(result["ratings"]["staffing.capacity"]["value"]["value"], "2.5");
    let measures = result["measures"].as_array().unwrap();
    assert_eq!([&measures[0]["value"], &measures[0]["text"]], ["35/9", "3.8"]);
    let record = ana.record_json();
    for key in ["measures", "ladders"] {
        assert_eq!(record["result"][key], result[key]);
    }

    let terminal = ana.ok(&["result", "--explain"]);
    let report = ana.report();
    let text = |it: &Value, key: &str| it[key].as_str().unwrap().to_owned();
    for it in measures {
        let [title, rule, value] = ["title", "rule", "text"].map(|key| text(it, key));
        assert_has(&terminal, &[&format!("{title}: {value}\n  {rule}")]);
        assert!(!report.contains(&rule), "formulas are left to the record: {rule}");
    }
    let mut states = BTreeSet::new();
    for rung in result["ladders"][0]["rungs"].as_array().unwrap() {
        for it in rung["conditions"].as_array().unwrap() {
            let state = if it["holds"] == true { "met" } else { "not met" };
            let condition = text(it, "text");
            assert_has(&terminal, &[&format!("  {state}: {condition}")]);
            states.insert(state);
        }
    }
    assert_eq!(states.len(), 2, "the highest tier lacks its exercise");
}

#[test]
fn the_record_has_each_kind_of_data_once_and_no_report() {
    let (temp_dir, ana) = answered_review();
    ana.ok(&["review", "edit", "--summary", "We need a guard.", "--target", "all=4"]);
    ana.ok(&["check", "T5", "1", "--tested", "No restore worked"]);
    ana.ok(&["action", "add", "Hire", "--due", "2020-01-01"]);
    let path = temp_dir.path().join("record.xlsx");
    ana.ok(&["export", "--record", path.to_str().unwrap()]);
    let sheets = sheet::count_rows(&fs::read(path).unwrap()).unwrap();
    assert_eq!(
        sheets.into_keys().collect::<Vec<_>>().join(", "),
        "Actions, Answers, Findings, Meta, People, Questions, Record, Scores, Targets, What was examined"
    );
    let record = ana.record_json();
    assert!(record.get("brief").is_none() && record.get("page").is_none());
    assert_eq!(record["findings"][0]["questions"][0], record["checks"][0]["question"]);
    assert!(record["actions"][0]["progress"]["overdue"].is_number(), "{record}");
    for text in [ana.record(), record.to_string()] {
        assert_has(&text, &["We need a guard.", "No restore worked"]);
    }
}
