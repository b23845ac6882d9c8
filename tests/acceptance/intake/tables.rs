//! Tables with several people: exports of forms, and workbooks with a column for each person.

use std::fs;

use tempfile::TempDir;

use crate::support::devices::{Device, FRAMEWORK, start_review};

/// A review with the guests Ben and Tom, and the path of a table.
fn start() -> (TempDir, Device, String) {
    let (folder, ana) = start_review(FRAMEWORK);
    for name in ["Ben Adler", "Tom Berg"] {
        ana.ok(&["member", "add", name, "--dimensions", "staffing"]);
    }
    let path = folder.path().join("table.csv").display().to_string();
    (folder, ana, path)
}

fn level(ana: &Device, name: &str) -> String {
    let answer = ana.json(&["answer", "S1", "--for", name]);
    answer["values"][0]["answer"]["value"]["option"].as_str().unwrap_or("none").to_owned()
}

#[test]
fn a_growing_export_adds_only_what_is_new_and_leaves_corrections_alone() {
    let (_folder, ana, path) = start();
    let mut export = "Timestamp,Email,Name,S1\n".to_owned();
    let mut import = |row: &str, options: &[&str]| {
        export.push_str(row);
        fs::write(&path, &export).unwrap();
        let output = ana.run(&[&["import", &path], options].concat());
        (output.code, output.out + &output.err)
    };
    let expect = |output: (_, String), code, text: &str| {
        assert!(output.0 == code && output.1.contains(text), "{output:?}");
    };
    expect(
        import("2020-03-01,ben@example.org,Ben Adler,Managed\n", &[]),
        0,
        "1 answer from Ben Adler",
    );
    expect(
        import("2020-03-02,ida@example.org,Ida Holm,Partial\n", &["--yes"]),
        3,
        "guests: Ida Holm",
    );
    expect(import("", &["--accept"]), 0, "1 answer from Ida Holm");
    expect(
        import("2020-03-03,ida@example.org,Ms H.,Defined\n", &[]),
        3,
        "Ida Holm answered more than once",
    );
    assert_eq!(level(&ana, "Ida Holm"), "level2");
    expect(import("", &["--accept"]), 0, "1 answer from Ida Holm");
    assert_eq!(level(&ana, "Ida Holm"), "level3");

    ana.ok(&["answer", "S1", "1", "--for", "Ben Adler"]);
    let history = ana.timeline();
    expect(import("", &[]), 0, "differs from the table, and stays");
    assert_eq!(ana.timeline(), history);
    expect(import("", &["--map", "replace"]), 0, "1 answer from Ben Adler");
    assert_eq!(level(&ana, "Ben Adler"), "level4");
}

#[test]
fn an_older_row_of_the_same_day_replaces_nothing_and_a_match_is_confirmed_once() {
    let (_folder, ana, path) = start();
    for (time, answer, expected) in [
        ("11:11:40", "Managed", "level4"),
        ("11:11:25", "Partial", "level4"),
        ("12:30:00 AM", "Partial", "level4"),
        ("1:05 PM", "Defined", "level3"),
    ] {
        fs::write(&path, format!("Timestamp,Name,S1\n2020-03-01 {time},Ben,{answer}\n")).unwrap();
        ana.ok(&["import", &path, "--accept"]);
        assert_eq!(level(&ana, "Ben Adler"), expected, "{time}");
    }
    assert!(!ana.ok(&["import", &path]).contains("who is who"));
}

#[test]
fn the_level_of_a_word_holds_in_upper_and_lower_case() {
    let (_folder, ana, path) = start();
    fs::write(&path, "ID,Ben Adler,Tom Berg\nS1,green,Green\nS2,red,red\n").unwrap();
    ana.ok(&["import", &path, "--map", "green=4,red=1", "--accept"]);
    assert_eq!(["Ben Adler", "Tom Berg"].map(|it| level(&ana, it)), ["level4"; 2]);
}

#[test]
fn the_levels_of_words_are_remembered_as_proposals_but_never_whose_column_it_was() {
    let (_folder, ana, path) = start();
    fs::write(&path, "ID,Ben Adler,Tom Berg\nS1,green,red\nS2,red,green\n").unwrap();
    ana.ok(&["import", &path, "--for", "Ben Adler", "--map", "green=4,red=1"]);
    assert_eq!(["Ben Adler", "Tom Berg"].map(|it| level(&ana, it)), ["level4", "none"]);
    assert_eq!(ana.run(&["import", &path, "--for", "Tom Berg", "--yes"]).code, 3);
    assert_eq!(ana.run(&["import", &path, "--for", "me", "--accept"]).code, 3);
    ana.ok(&["import", &path, "--for", "Tom Berg", "--accept"]);
    assert_eq!(level(&ana, "Tom Berg"), "level1");
    let among_others = ana.run(&["import", &path, &path]);
    assert!(among_others.err.contains("Import it on its own"), "{among_others:?}");
}

#[test]
fn a_table_that_is_not_understood_is_shown_and_can_be_mapped_by_hand() {
    let (_folder, ana, path) = start();
    fs::write(&path, "Qui,Rôles\nBen Adler,8\nTom Berg,3\n").unwrap();
    let mut command = vec!["import", &path, "--accept"];
    for options in [["--map", "people are in=rows"], ["--map", "B=S1"], ["--scale", "0-10"]] {
        let asked = ana.run(&command);
        assert!(asked.code == 3 && asked.out.contains("Ben Adler | Tom Berg"), "{asked:?}");
        command.extend(options);
    }
    assert!(ana.ok(&command).contains("Recorded 2 answers from 2 people"));
    assert_eq!(["Ben Adler", "Tom Berg"].map(|it| level(&ana, it)), ["level4", "level2"]);
}

#[test]
fn scores_for_the_groups_of_another_framework_make_an_earlier_review() {
    let (_folder, ana, path) = start();
    let import = || ana.run(&["review", "import", &path, "--date", "2020-03-31", "--accept"]);
    fs::write(&path, format!("Key,Score\nGV.RM-01,2\n{}", "Cellar,3\n".repeat(12))).unwrap();
    assert_eq!(import().code, 3, "one id among many rows is chance");
    fs::write(&path, "Category,Current,Target\nGV.OC,2.5,3\nID.AM,2,3\nPR.AA,1,3\n").unwrap();
    let done = import();
    assert!(done.code == 0 && done.out.contains("3 group scores and 3 targets"), "{done:?}");
    assert!(format!("{done:?}").contains("no overall result"), "{done:?}");

    let report = format!("{path}.md");
    ana.ok(&["report", &report, "--review", "2020 H1", "--full"]);
    let status = ana.ok(&["status", "--review", "2020 H1"]);
    for text in [fs::read_to_string(report).unwrap(), status] {
        assert!(!text.contains("0 of 31") && !text.contains("0 of 106"), "{text}");
    }
}

#[test]
fn the_result_of_an_import_counts_no_people() {
    let (_folder, ana, path) = start();
    fs::write(&path, "ID,Level\nS1,Defined\nS2,Managed\nS3,Defined\n").unwrap();
    ana.ok(&["review", "import", &path, "--date", "2020-03-31", "--title", "Old", "--accept"]);
    let result = ana.ok(&["result", "--review", "Old"]);
    assert!(result.contains("The ratings were imported from"), "{result}");
    assert!(!result.contains("people") && !result.contains("person"), "{result}");
}

#[test]
fn targets_and_notes_follow_the_chosen_period_unless_they_are_named() {
    let (_folder, ana, path) = start();
    let headings = "ID,Score (Q1),Target (Q1),Notes (Q1),Score (Q2),Target (Q2),Notes (Q2)";
    fs::write(&path, format!("{headings}\nS1,1,3,Old,2,4,New\nS2,1,3,Old,2,4,New\n")).unwrap();
    for (map, used) in [("B=level", "ABCD"), ("E=level", "AEFG"), ("E=level,C=target", "ACEG")] {
        let read = ana.json(&[
            "review",
            "import",
            &path,
            "--date",
            "2020-03-31",
            "--map",
            map,
            "--dry-run",
        ]);
        let columns = ('A'..)
            .zip(read["columns"].as_array().unwrap())
            .filter(|(_, meaning)| !meaning.is_null());
        assert_eq!(columns.map(|(letter, _)| letter).collect::<String>(), used);
    }
}

#[test]
fn the_preview_shows_the_score_that_is_kept() {
    for (number, cell, word) in
        [(5, "5 [Defined]", "5 → 3 · Defined"), (6, "6 [3.4 · Defined]", "6 → 3.4 · Defined")]
    {
        let (_folder, ana, path) = start();
        fs::write(&path, format!("ID,Score\nS1,{number}\nS2,10\n")).unwrap();
        let shown = ana.ok(&[
            "review",
            "import",
            &path,
            "--date",
            "2020-03-31",
            "--scale",
            "0-10",
            "--accept",
        ]);
        assert!(shown.contains(cell) && shown.contains(word), "{shown}");
    }
}

#[test]
fn an_export_that_still_has_a_removed_guest_is_asked_about() {
    let (_folder, ana, path) = start();
    let rows = "2020-03-01,Ben Adler,Defined\n2020-03-01,Tom Berg,Managed\n";
    fs::write(&path, format!("Timestamp,Name,S1\n{rows}")).unwrap();
    ana.ok(&["member", "remove", "Tom Berg", "--yes"]);
    let asked = ana.run(&["import", &path, "--yes"]);
    assert!(asked.code == 3 && asked.err.contains("Removed earlier: Tom Berg."), "{asked:?}");
    let done = ana.ok(&["import", &path, "--map", "Tom Berg=skip", "--yes"]);
    assert!(done.contains("1 answer from Ben Adler"), "{done}");
}

#[test]
fn two_columns_with_different_results_need_a_choice() {
    let (folder, ana) = start_review("nist-csf-2.0");
    let path = folder.path().join("audit.csv").display().to_string();
    let mut table = "ref_id;compliance_result;score\n".to_owned();
    for question in ana.json(&["questions", "nist-csf-2.0"])["questions"].as_array().unwrap() {
        table.extend([question["reference"].as_str().unwrap(), ";compliant;3\n"]);
    }
    fs::write(&path, table).unwrap();
    let import = ["review", "import", &path, "--date", "2020-07-01", "--scale", "1-4", "--accept"];
    let refused = ana.run(&import);
    assert!(
        refused.code == 3 && refused.out.contains("“C · score” | “B · compliance_result”"),
        "{refused:?}"
    );
    assert!(ana.ok(&[&import[..], &["--map", "score"]].concat()).contains("Repeatable"));
}

#[test]
fn an_unknown_answer_to_a_tables_own_question_is_not_scored() {
    let (_folder, ana, path) = start();
    let table = "ID,Question,Status\nQ1,Are doors locked?,Met\nQ2,Are keys counted?,Met\nQ3,Are visitors met?,Met\n\
        Q4,Is the gate oiled?,Not met\nQ5,Is the fence whole?,Don't know\nQ6,Is the moat full?,N/A\n";
    fs::write(&path, table).unwrap();
    ana.ok(&["review", "import", &path, "--date", "2020-06-01", "--title", "Old", "--accept"]);
    let result = ana.ok(&["result", "--review", "Old"]);
    assert!(result.contains("75 %"), "{result}");
}

#[test]
fn the_user_can_say_that_a_table_holds_actions_or_answers() {
    let (_folder, ana, path) = start();
    fs::write(&path, "Question,Title,Status\nS1,Write down who does what,Done\n").unwrap();
    ana.ok(&["import", &path, "--map", "Import as=Actions", "--accept"]);
    assert!(ana.ok(&["action", "list", "--all"]).contains("Write down who does what"));
    fs::write(&path, "Task,Question,Status\nWrite down who does what,S1,Done\n").unwrap();
    ana.ok(&[
        "import",
        &path,
        "--map",
        "Import as=Answers,Status=level,Done=3",
        "--for",
        "Ben",
        "--accept",
    ]);
    assert_eq!(level(&ana, "Ben"), "level3");
}
