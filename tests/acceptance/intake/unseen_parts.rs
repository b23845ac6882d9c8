//! Nothing that a guest wrote is dropped unseen.

use std::fs;

use rust_xlsxwriter::{Note, Workbook};

use crate::intake::replies::review_with_guests;

#[test]
fn other_text_is_shown_and_holds_nothing_up() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let file = folder.path().join("reply.eml");
    let import = ["import", file.to_str().unwrap(), "--for", "Jana"];
    let head = "From: Jana Novak <jana@example.com>\nSubject: Re\n";
    let typed = |text| format!("{head}\nHi Ana,\n\nS1 3\n\nBest regards\nJana\n\n{text}\n");
    let attached = |text| {
        format!(
            "{head}Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: text/plain\n\n{text}\n--b\n\
             Content-Type: text/csv; name=a.csv\n\nquestion,level\nS1,3\n--b--\n"
        )
    };
    for text in ["Thanks, Jana", "Wrong Site"] {
        for mail in [attached(text), typed(text)] {
            fs::write(&file, mail).unwrap();
            let preview = ana.ok(&[&import[..], &["--dry-run"]].concat());
            assert!(preview.contains("[x] S1") && preview.contains(text), "{preview}");
            assert!(preview.contains("1 answer from Jana"), "{preview}");
        }
    }
    assert_eq!(ana.json(&import)["changed"], 1);
    assert_eq!(ana.json(&import)["changed"], 0);
}

#[test]
fn a_numbered_list_follows_the_questions_of_its_sender() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let request = ana.ok(&["ask", "Jana", "--text"]);
    let subject = request.lines().find(|it| it.starts_with("Subject:")).unwrap();
    let file = folder.path().join("reply.eml");
    for (kind, list) in [
        ("plain", "1. 3, two vacancies\n2. Ad hoc"),
        ("plain", "1) 3\n2) 1"),
        ("plain", "1 3\n2 1"),
        ("html", "<ol><li><p>3, two vacancies</p></li><li>1</li></ol>"),
    ] {
        let mail =
            format!("From: jana@example.com\n{subject}\nContent-Type: text/{kind}\n\n{list}");
        fs::write(&file, mail).unwrap();
        let preview = ana.ok(&["import", file.to_str().unwrap(), "--dry-run"]);
        let rows: Vec<&str> = preview.lines().filter(|it| it.contains("[?] S")).collect();
        assert!(
            matches!(rows[..], [a, b] if a.contains("level 3") && b.contains("level 1")),
            "{preview}"
        );
    }
}

#[test]
fn copied_tabs_comments_and_added_tabs_are_all_shown() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let mut book = Workbook::new();
    for (name, levels) in [("Questions", ["", "", "2"]), ("Questions (2)", ["3", "4", "5"])] {
        let sheet = book.add_worksheet().set_name(name).unwrap();
        sheet.write_row(0, 0, ["ID", "Your answer"]).unwrap();
        sheet.write_column(1, 0, ["S1", "S2", "S3"]).unwrap();
        sheet.write_column(1, 1, levels).unwrap();
    }
    let comment = Note::new("on paper only").add_author_prefix(false);
    book.worksheet_from_index(1).unwrap().insert_note(2, 1, &comment).unwrap();
    book.add_worksheet().set_name("My remarks").unwrap().write(0, 0, "Call me").unwrap();
    let mail = format!(
        "From: jana@example.com\nSubject: Re\nContent-Type: application/zip; name=a.xlsx\n\
         Content-Transfer-Encoding: base64\n\n{}",
        data_encoding::BASE64_MIME.encode(&book.save_to_buffer().unwrap())
    );
    let file = folder.path().join("reply.eml");
    fs::write(&file, mail).unwrap();
    let preview = ana.ok(&["import", file.to_str().unwrap(), "--for", "Jana", "--dry-run"]);
    for part in ["[x] S1", "[x] S2", "note “on paper only", "[?] S3", "2 … 5", "My remarks"] {
        assert!(preview.contains(part), "{part}: {preview}");
    }
}
