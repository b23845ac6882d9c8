//! Files that arrive as replies take limited time and memory, and an older reply never replaces a
//! newer one.

use std::{fs, path::PathBuf};

use serde_json::{Value, json};

use crate::support::devices::Device;

const HEADERS: &str = "From: Ben Adler <ben@example.org>\nSubject: Answers\n";

/// A review with the guest Ben Adler.
struct GuestReview {
    folder: tempfile::TempDir,
    ana: Device,
}

impl GuestReview {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let ana = Device::new(folder.path().join("ana"));
        ana.create_org("Harbour", "Ana Sommer");
        ana.create_assessment("five-dimensions", "Security");
        ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
        ana.ok(&["member", "add", "Ben Adler", "--dimensions", "all"]);
        Self { folder, ana }
    }

    fn write(&self, name: &str, content: &str) -> PathBuf {
        let path = self.folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, content).unwrap();
        path
    }

    /// Imports a file or folder, and returns the output.
    fn import(&self, name: &str) -> String {
        let path = self.folder.path().join(name);
        let output = self.ana.run(&["import", path.to_str().unwrap(), "--for", "Ben"]);
        assert_eq!(output.code, 0, "{output:?}");
        output.out
    }

    fn import_mail(&self, rest: &str) -> String {
        self.write("reply.eml", &format!("{HEADERS}{rest}"));
        self.import("reply.eml")
    }

    /// Returns the id of the level that is recorded for Ben.
    fn level(&self, question: &str) -> Value {
        self.ana.json(&["answer", question, "--for", "Ben"])["values"][0]["answer"]["value"]["option"].clone()
    }
}

#[test]
fn an_own_sheet_names_unread_text_and_its_unclear_rows_can_be_settled() {
    let review = GuestReview::new();
    let import = |rows: &str, options: &[&str]| {
        let path =
            review.write("own.csv", &format!("S3 is unfair,,\nquestion,level,respondent\n{rows}"));
        review.ana.run(&[&["import", path.to_str().unwrap()], options].concat())
    };
    assert!(import("S1,2,Ana Sommer\n", &[]).err.contains("not read: “S3 is unfair”"));
    let refused = import("S2,mostly 3,Ana Sommer\n", &[]);
    assert_eq!(refused.code, 1, "{refused:?}");
    let settled = import("S2,mostly 3,Ana Sommer\nS3,2,Ana Sommer\n", &["--skip-open"]);
    assert!(settled.code == 0 && settled.out.contains("1 answer imported"), "{settled:?}");
}

#[test]
fn an_older_mail_of_the_same_day_that_is_imported_later_replaces_nothing() {
    let review = GuestReview::new();
    review.import_mail("Date: 2 Mar 2026 12:01:00 +0000\n\nS1 2\n");
    let output = review.import_mail("Date: 2 Mar 2026 12:00:00 +0000\n\nS1 5\n");
    assert!(output.contains("1 kept as recorded"), "{output}");
    assert_eq!(review.level("S1"), "level2");
}

#[test]
fn files_that_are_too_large_are_named_and_the_others_are_imported() {
    let review = GuestReview::new();
    let quotes = ["<blockquote>".repeat(45_000), "<br>".repeat(120_000)].concat();
    review.write("in/quotes.eml", &format!("{HEADERS}Content-Type: text/html\n\n{quotes}"));
    review.write("in/lines.txt", &"S1 1\n".repeat(50_000));
    review.write("in/many.mbox", &format!("From ben\n{HEADERS}\nS1 1\n\n").repeat(3000));
    review.write("in/true.eml", &format!("{HEADERS}\nS1 3\n"));
    let output = review.import("in");
    for part in ["quotes.eml is too large", "lines.txt is too large", "many.mbox wasn’t read"] {
        assert!(output.contains(part), "{part}: {output}");
    }
    assert_eq!(review.level("S1"), "level3");
}

#[test]
fn a_comment_that_is_too_long_does_not_stop_the_import() {
    let review = GuestReview::new();
    let output = review.import_mail(&format!("\nS1 3, {}\nS2 2\n", "word ".repeat(7000)));
    assert!(output.contains("[?] S1"), "{output}");
    assert_eq!((review.level("S1"), review.level("S2")), (Value::Null, json!("level2")));
}

#[test]
fn a_hidden_sheet_of_a_workbook_has_no_answers() {
    let review = GuestReview::new();
    let mut workbook = rust_xlsxwriter::Workbook::new();
    for (level, is_hidden) in [("5", true), ("1", false)] {
        let sheet = workbook.add_worksheet().set_active(!is_hidden).set_hidden(is_hidden);
        sheet.write_row_matrix(0, 0, [["question", "level"], ["S1", level]]).unwrap();
    }
    workbook.save(review.write("in/reply.xlsx", "")).unwrap();
    review.import("in");
    assert_eq!(review.level("S1"), "level1");
}

#[cfg(unix)]
#[test]
fn pipes_and_links_in_a_folder_are_not_read() {
    let review = GuestReview::new();
    let path = review.write("in/true.eml", &format!("{HEADERS}\nS1 3\n"));
    let outside = review.write("private.txt", "S2 5\n");
    for (name, target) in [("a", ".".into()), ("b", ".".into()), ("c.txt", outside)] {
        std::os::unix::fs::symlink::<PathBuf, _>(target, path.with_file_name(name)).unwrap();
    }
    let pipe = path.with_file_name("pipe.xlsx");
    assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let output = review.import("in");
    assert_eq!(output.matches("is a link, pipe or device").count(), 4, "{output}");
    assert_eq!((review.level("S1"), review.level("S2")), (json!("level3"), Value::Null));
    let pipe = pipe.to_str().unwrap();
    for command in
        [&["import", pipe][..], &["framework", "import", pipe], &["config", "template", pipe]]
    {
        let output = review.ana.run(command);
        assert!(output.code == 1 && output.err.contains("is a pipe"), "{command:?}: {output:?}");
    }
}

#[test]
fn an_import_that_fails_at_its_last_reply_changes_nothing() {
    let review = GuestReview::new();
    review.write("replies/1.csv", "question,level\nS1,2\n");
    // The kind of evidence is stored with the level. Each is valid, but together they exceed the
    // size of one change.
    let piece = |it| {
        format!("muster-evidence/1 {}", json!({ "link": format!("{it}"), "kind": "x".repeat(100) }))
    };
    let evidence = (0..64).map(piece).collect::<Vec<_>>().join("|").replace('"', "\"\"");
    let questions =
        (1..=9).flat_map(|it| ["L", "S", "P", "T"].map(|letter| format!("{letter}{it}")));
    let rows: Vec<String> = questions.map(|it| format!("{it},3,\"{evidence}\"")).collect();
    let last =
        review.write("replies/2.csv", &format!("question,level,evidence\n{}\n", rows.join("\n")));
    let folder = last.parent().unwrap().to_str().unwrap();
    let import = ["import", folder, "--for", "Ben", "--yes"];
    let before = review.ana.json(&["verify"]);
    let failed = review.ana.run(&import);
    assert!(failed.code == 1 && failed.err.contains("Nothing was changed"), "{}", failed.err);
    assert_eq!(review.ana.json(&["verify"]), before, "nothing was written");

    fs::remove_file(&last).unwrap();
    review.ana.ok(&import);
    assert_eq!(review.level("S1"), "level2");
}

#[test]
fn a_test_in_the_future_is_listed_and_the_other_answers_are_imported() {
    let review = GuestReview::new();
    review.write("replies/1.csv", "question,level,basis,date\nS1,2,,\nS2,4,tested,2999-01-01\n");
    let output = review.import("replies");
    assert!(output.contains("1 January 2999 is in the future"), "{output}");
    assert_eq!([review.level("S1"), review.level("S2")], [json!("level2"), Value::Null]);
}

#[test]
fn a_damaged_or_huge_email_gets_one_error_and_changes_nothing() {
    let review = GuestReview::new();
    let before = review.ana.json(&["verify"]);
    let parts = format!("{HEADERS}Content-Type: multipart/mixed; boundary=b\n\n--b\n\nS1 3\nS2 2");
    for (content, error) in [
        (parts, "is damaged"),
        (format!("{HEADERS}Content-Transfer-Encoding: base64\n\n!S1 3"), "is damaged"),
        ("\0\u{1}S1 3".to_owned(), "is damaged"),
        (String::new(), "is damaged"),
        (format!("{HEADERS}\n{}", "S1 3\n".repeat(30_000)), "is too large"),
    ] {
        let path = review.write("reply.eml", &content);
        let output = review.ana.run(&["import", path.to_str().unwrap(), "--for", "Ben"]);
        assert!(output.code == 1 && output.out.is_empty(), "{output:?}");
        assert_eq!(output.err.matches(&format!("reply.eml {error}")).count(), 1, "{output:?}");
    }
    assert_eq!(review.ana.json(&["verify"]), before);
}
