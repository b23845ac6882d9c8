//! Sheets: an import changes only the answers they contain, and the file name decides the format.

use std::fs;

use serde_json::{Value, json};

use crate::{
    collect::evidence::attach,
    support::devices::{Device, FRAMEWORK, start_review},
};

const QUESTION: &str = "staffing.capacity";

/// Returns the current answer to [`QUESTION`] as JSON. Its key `value` holds the value, such as the
/// chosen level.
fn answer(device: &Device) -> Value {
    device.json(&["answer", QUESTION])["values"][0]["answer"].clone()
}

#[test]
fn a_sheet_changes_only_the_answers_it_contains_and_keeps_attached_files() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    let id = attach(&ana, "plan.txt", b"the plan");
    let details = ["--basis", "tested", "--date", "2026-03-01", "--note", "seen on site"];
    ana.ok(&[&["answer", QUESTION, "2", "--evidence", "folder 7"][..], &details].concat());
    let before = answer(&ana);
    assert_eq!(before["evidence"].as_array().map(Vec::len), Some(2), "it is added: {before}");

    fs::write(file("two.csv"), format!("question,level\n{QUESTION},4\n")).unwrap();
    let imported = ana.run(&["import", &file("two.csv"), "--yes"]);
    let sentence = "“tested 2026-03-01” was the basis of your previous answer.";
    assert!(imported.err.contains(sentence), "{imported:?}");
    let after = answer(&ana);
    assert_eq!(after["value"], json!({ "option": "level4" }));
    for part in ["note", "evidence"] {
        assert_eq!(after[part], before[part], "{part}");
    }
    assert_eq!(after["basis"], "claimed", "the test was of another level");
    // The same rule applies to the command `answer`, with the same message.
    ana.ok(&["answer", QUESTION, "4", "--basis", "tested", "--date", "2026-03-01"]);
    assert!(ana.run(&["answer", QUESTION, "5"]).err.contains(sentence));
    ana.ok(&["answer", QUESTION, "4", "--basis", "documented"]);
    let after = answer(&ana);

    // With either format, answers can be imported into the next review.
    ana.ok(&["export", &file("h1.csv")]);
    ana.ok(&["export", &file("h1.xlsx")]);
    ana.ok(&["review", "finish", "--yes"]);
    for (review, sheet) in [("2026 H2", "h1.csv"), ("2027 H1", "h1.xlsx")] {
        ana.ok(&["review", "open", review, "--open", "--assign", "me=all"]);
        let asked = ana.run(&["import", &file(sheet)]);
        assert!(asked.code == 3 && asked.err.contains("“2026 H1”, not in"), "{asked:?}");
        let output = ana.run(&["import", &file(sheet), "--yes"]);
        let accepted = format!("These answers were given in “2026 H1”, not in “{review}”.\n");
        assert!(output.code == 0 && output.err.starts_with(&accepted), "{output:?}");
        assert_eq!(answer(&ana), after, "{sheet}");
        assert_eq!(crate::collect::evidence::fetch_file(&ana, &id), b"the plan");
        ana.ok(&["review", "finish", "--yes"]);
    }
}

#[test]
fn an_older_sheet_replaces_newer_answers_only_if_confirmed() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["member", "add", "Emil", "--dimensions", "none"]);
    for respondent in [&[][..], &["--for", "Emil"]] {
        let route: &[&str] = if respondent.is_empty() { &[] } else { &["--via", "mail"] };
        let answer = |args: &[&str]| ana.ok(&[&["answer"], args, respondent, route].concat());
        let levels = || ["S1", "S2", "S3", "S4"].map(|it| answer(&[it]));
        for question in ["S1", "S2", "S4"] {
            answer(&[question, "2"]);
        }
        let file = |name: &str| temp_dir.path().join(name).display().to_string();
        for name in ["monday.csv", "monday.xlsx"] {
            ana.ok(&[&["export", &file(name), "--force"], respondent].concat());
        }
        answer(&["S1", "5", "--note", "audit", "--basis", "documented", "--evidence", "report"]);
        answer(&["S2", "2", "--note", "important"]);
        answer(&["S4", "--clear"]);
        let newer = levels();

        // Rows that weren't edited change nothing.
        for name in ["monday.csv", "monday.xlsx"] {
            let output = ana.ok(&[&["import", &file(name)], respondent].concat());
            assert!(output.contains("0 new, 0 changed") && output.contains("3 older"), "{output}");
            assert!(output.contains("the recorded answer is kept: level 5"), "{output}");
            assert_eq!(levels(), newer, "{name}");
        }

        // An edited row is imported without `--yes` if its answer hasn't changed since the export.
        let sheet = fs::read_to_string(file("monday.csv")).unwrap();
        let roles = "staffing.roles,level2";
        let skills = "staffing.skills,,";
        assert!([roles, skills].iter().all(|it| sheet.contains(it)), "{sheet}");
        let sheet = sheet.replace(skills, "staffing.skills,3,");
        fs::write(file("edited.csv"), &sheet).unwrap();
        let output = ana.ok(&[&["import", &file("edited.csv")], respondent].concat());
        assert!(output.contains("1 new, 0 changed"), "{output}");
        assert_eq!(levels()[0], newer[0]);

        // A newer answer is named, and only replaced if the user says so.
        fs::write(file("edited.csv"), sheet.replace(roles, "staffing.roles,level3")).unwrap();
        let edited = file("edited.csv");
        let import = [&["import", &edited], respondent].concat();
        let preview = ana.ok(&[&import[..], &["--dry-run"]].concat());
        let asked = ana.run(&import);
        assert!(asked.code == 0 && asked.err.contains("use --yes"), "{asked:?}");
        for output in [&preview, &asked.out] {
            let line = output.lines().find(|it| it.contains("is kept")).unwrap_or_default();
            assert!(line.contains("S1 ") && line.contains("“audit”"), "{output}");
            assert!(line.contains(": level 3"), "{output}");
        }
        assert_eq!(levels()[0], newer[0]);
        ana.ok(&[&import[..], &["--yes"]].concat());
        assert!(levels()[0].contains("level 3, Defined"), "{}", levels()[0]);
        assert_eq!(levels()[1], newer[1], "its row wasn't edited");
    }
}

#[test]
fn a_sheet_with_a_further_column_gets_the_preview_of_a_table() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    fs::write(file("own.csv"), "ID,Level,My remarks\nS3,3,ask Tom\n").unwrap();
    let import = ["import", &file("own.csv"), "--for", "me", "--accept", "--map", "C=note"];
    assert!(ana.ok(&import).contains("My remarks"));
    assert!(ana.ok(&["answer", "S3"]).contains("ask Tom"));
}

#[test]
fn a_questionnaire_needs_its_framework_and_no_proposal_is_accepted_by_yes() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    let list = file("supplier.csv");
    let filled = file("filled.csv");
    fs::write(
        &list,
        "ID,Question\nSUP-1,Are there backups?\nSUP-2,Are logins shared?\nSUP-3,Is there a plan?\n",
    )
    .unwrap();
    let rows = "SUP-1,Yes,Yes\nSUP-2,No,No\nSUP-3,We talked about some of it last year,Yes\n";
    fs::write(&filled, format!("ID,Answer,Expected answer\n{rows}")).unwrap();
    let import = |more: &[&str]| {
        ana.run(&[&["review", "import", &filled, "--date", "2020-03-31"], more].concat())
    };
    let unknown = import(&["--yes"]);
    assert!(unknown.code == 3 && unknown.err.contains("names the questions"), "{unknown:?}");
    ana.ok(&["framework", "import", &list]);
    let asked = import(&["--yes"]);
    assert!(asked.code == 3 && asked.out.contains("No (Expected answer: No)"), "{asked:?}");
    let open = import(&["--accept"]);
    assert!(open.code == 3 && open.err.contains("1 cell is still open"), "{open:?}");
    let done = import(&["--accept", "--skip-open"]);
    assert!(done.code == 0 && done.out.contains("2 answers"), "{done:?}");
}

#[test]
fn a_table_and_the_sheet_of_a_guest_have_the_rows_of_a_reply() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let file = temp_dir.path().join("table.csv").display().to_string();
    fs::write(&file, "Key,Rating\nS2,Defined\nS3,ask Tom when he is back\n").unwrap();
    let open = ana.run(&["import", &file, "--yes"]);
    assert!(open.code == 3 && open.out.contains("--map B3="), "{open:?}");
    assert_eq!(ana.json(&["import", &file, "--skip-open"])["changed"], 1);
    assert_eq!(answer(&ana)["value"], json!({ "option": "level3" }));

    ana.ok(&["member", "add", "Emil", "--dimensions", "staffing"]);
    fs::write(&file, "ID,Level\nS1,2\nS2,mostly 3\n").unwrap();
    let open = ana.run(&["import", &file, "--for", "Emil"]);
    assert!(
        open.code == 0 && open.out.contains("[x] S1") && open.out.contains("[?] S2"),
        "{open:?}"
    );
}

#[test]
fn a_german_sheet_can_be_imported_by_the_english_command_line() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", QUESTION, "Teilweise"]);
    ana.ok(&["review", "edit", "--target", &format!("{QUESTION}=Gesteuert")]);
    let answer_before = answer(&ana);
    assert_eq!(answer_before["value"], json!({ "option": "level2" }));
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    ana.ok(&["export", &file("de.csv"), "--language", "de", "--force"]);
    let sheet = fs::read_to_string(file("de.csv")).unwrap();
    assert!(sheet.starts_with("\"ID\",Reifegrad,") && sheet.contains("Personal"), "{sheet}");
    ana.ok(&["export", &file("de.xlsx"), "--language", "de", "--force"]);
    let output = ana.json(&["import", &file("de.xlsx")]);
    assert!(output["same"] == 1, "{output}");
    assert_eq!(answer(&ana), answer_before);
    assert_eq!(ana.targets()[QUESTION], json!({ "option": "level4" }));
}

#[test]
fn levels_of_an_imported_list_keep_their_numbers_also_in_sheets_of_guests() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    let import = |name: &str, text: &str| {
        fs::write(file(name), text).unwrap();
        let output = ana.run(&["framework", "import", &file(name)]);
        assert_eq!(output.code, 0, "{output:?}");
        output.err
    };
    let list = "Frage;Stufe 0;Stufe 1;Stufe 2\nGibt es eine Leitlinie?;keine;Entwurf;beschlossen\n\
                Gibt es Backups?;nein;manchmal;täglich\n";
    import("eigene.csv", list);
    ana.create_org("Harbour", "Ana");

    ana.ok(&["review", "open", "--framework", "eigene", "2026", "--open"]);
    for typed in ["2", "Stufe 2"] {
        let output = ana.ok(&["answer", "Q1", typed]);
        assert!(
            output.contains("Stufe 2. Saved here") && output.contains("beschlossen"),
            "{output}"
        );
    }
    let other = import("other.csv", "Question\nIs there a policy?\nAre there backups?\n");
    assert!(!other.contains("migrate"), "it has nothing in common: {other}");

    ana.ok(&["member", "add", "Horst Maier", "--dimensions", "none"]);
    ana.ok(&["answer", "Q1", "0", "--for", "Horst"]);
    for sheet in ["horst.csv", "horst.xlsx"] {
        let sheet = file(sheet);
        ana.ok(&["export", &sheet, "--for", "Horst", "--language", "de"]);
        let asked = ana.run(&["import", &sheet]);
        assert!(asked.code == 3 && asked.err.contains("names “Horst Maier”"), "{asked:?}");
        assert_eq!(ana.json(&["import", &sheet, "--for", "Horst"])["same"], 1);
    }
    ana.ok(&["export", &file("ana.csv")]);
    let foreign = ana.run(&["import", &file("ana.csv"), "--for", "Horst"]);
    assert!(foreign.code == 3 && foreign.err.contains("from “Ana”"), "{foreign:?}");
    let level = |respondent: &[&str]| {
        let output = ana.json(&[&["answer", "Q1"][..], respondent].concat());
        output["values"][0]["answer"]["value"]["option"].clone()
    };
    assert_eq!([level(&[]), level(&["--for", "Horst"])], ["level2", "level0"]);
}

#[test]
fn the_file_extension_decides_the_format() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", QUESTION, "3"]);
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    for (name, begin) in [("a.csv", &b"question,"[..]), ("a.xlsx", b"PK"), ("a.json", b"{")] {
        ana.ok(&["export", &file(name), "--force"]);
        assert!(fs::read(file(name)).unwrap().starts_with(begin), "{name}");
    }
    assert!(ana.ok(&["export", "-"]).starts_with("question,"));
    assert!(ana.json(&["export", "-"])["answers"].is_array());
    let same = ana.json(&["import", &file("a.xlsx")]);
    assert!(same["same"] == 1, "{same}");
    assert_eq!(ana.run(&["export", &file("backup")]).code, 2, "the format is never guessed");
    let unknown = ana.run(&["export", &file("a.ods")]);
    assert_eq!(unknown.code, 2);
    assert!(unknown.err.contains(".csv, .xlsx, .json"), "{}", unknown.err);
    let wrong = ana.run(&["import", &file("a.json")]);
    assert_eq!((wrong.code, wrong.err.lines().count()), (1, 2), "{}", wrong.err);
}

#[cfg(unix)]
#[test]
fn exports_follow_symbolic_links_and_write_into_pipes() {
    use std::os::unix::fs::{FileTypeExt as _, symlink};

    let (temp_dir, ana) = start_review(FRAMEWORK);
    let path = |name: &str| temp_dir.path().join(name);
    fs::create_dir(path("real")).unwrap();
    fs::write(path("real/a.csv"), "old").unwrap();
    symlink("real/a.csv", path("a.csv")).unwrap();
    let link = path("a.csv").display().to_string();
    assert_eq!(ana.run(&["export", &link]).code, 1, "it already exists");
    ana.ok(&["export", &link, "--force"]);
    assert!(path("a.csv").symlink_metadata().unwrap().is_symlink());
    assert!(fs::read_to_string(path("real/a.csv")).unwrap().starts_with("question,"));

    let pipe = path("pipe");
    assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let check = ana.run(&["framework", "check", pipe.to_str().unwrap()]);
    assert!(check.err.contains("is a pipe"), "{check:?}");
    let read = {
        let pipe = pipe.clone();
        move || fs::read_to_string(pipe).unwrap()
    };
    let reader = std::thread::Builder::new().name("reader".to_owned()).spawn(read).unwrap();
    ana.ok(&["export", pipe.to_str().unwrap()]);
    assert!(reader.join().unwrap().starts_with("question,"));
    assert!(fs::metadata(&pipe).unwrap().file_type().is_fifo());
}
