//! A respondent is told that only those who run reviews read their notes. That holds for every file
//! and email that Muster writes for others.

use std::fs;

use super::{
    delivery::{ana_and_ben, beside, join_by_file},
    drafts::hand_over,
};
use crate::support::devices::{Device, read_files};

/// A word in everything that is meant only for facilitators.
const PRIVATE: &str = "quokka";

fn text_of(bytes: &[u8]) -> String {
    if bytes.starts_with(b"PK") {
        let mut archive = zip::ZipArchive::new(std::io::Cursor::new(bytes)).unwrap();
        let count = archive.len();
        let read = |index| {
            let mut file = archive.by_index(index).unwrap();
            let mut content = Vec::new();
            std::io::copy(&mut file, &mut content).unwrap();
            format!("{:?} {}", file.name(), text_of(&content))
        };
        return (0..count).map(read).collect();
    }
    String::from_utf8_lossy(bytes).to_lowercase()
}

fn write_outputs(device: &Device, folder: &str) {
    fs::create_dir(folder).unwrap();
    let outputs: [(&[&str], &str); 9] = [
        (&["report"], "page.md"),
        (&["report", "--full"], "report.md"),
        (&["report", "--full"], "report.docx"),
        (&["report"], "slides.pptx"),
        (&["report"], "audit.zip"),
        (&["export", "--plan"], "plan.csv"),
        (&["export", "--plan"], "plan.xlsx"),
        (&["export", "--plan"], "plan.ics"),
        (&["export"], "dates.ics"),
    ];
    for (command, name) in outputs {
        device.ok(&[command, &[&format!("{folder}/{name}")]].concat());
    }
}

#[test]
fn no_output_for_others_has_a_respondents_note_evidence_or_file() {
    let (_folder, ana, ben) = ana_and_ben();
    let cleo = join_by_file(&ana, "Cleo");
    ana.ok(&["member", "add", "Dora <dora@example.com>", "--dimensions", "staffing"]);
    let file = beside(&ana, &format!("{PRIVATE}.txt"));
    fs::write(&file, format!("{PRIVATE} told me to skip the tests")).unwrap();
    let note = format!("{PRIVATE} is the problem");
    let link = format!("https://example.com/{PRIVATE}");
    for (question, evidence) in [("T5", &file), ("S1", &link), ("S2", &note)] {
        ben.ok(&["answer", question, "1", "--note", &note, "--evidence", evidence]);
    }
    ben.ok(&["send"]);
    for route in ["interview", "mail"] {
        let question = if route == "mail" { "S3" } else { "S4" };
        ana.ok(&["answer", question, "1", "--note", &note, "--for", "Dora", "--via", route]);
    }
    let screenshot = beside(&ana, "screenshot.png");
    fs::write(&screenshot, PRIVATE).unwrap();
    ana.ok(&["answer", "S3", "--evidence", &screenshot, "--for", "Dora", "--via", "mail"]);
    hand_over(&ben, &ana);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&[
        "action",
        "add",
        "Restore",
        "--finding",
        "1",
        "--owner",
        "Cleo",
        "--due",
        "2099-01-01",
    ]);
    ana.ok(&["review", "finish", "--yes"]);
    assert!(ana.ok(&["discuss", "T5"]).contains(PRIVATE));
    hand_over(&ana, &cleo);

    let out = beside(&ana, "out");
    write_outputs(&ana, &out);
    write_outputs(&cleo, &format!("{out}/cleo"));
    ana.ok(&["ask", "--thanks", "--out", &format!("{out}/thanks")]);
    for name in ["record.xlsx", "record.json"] {
        cleo.ok(&["export", "--record", &format!("{out}/cleo/{name}")]);
    }
    cleo.ok(&["export", &format!("{out}/cleo/review.automerge")]);
    let files = read_files(out.as_ref());
    let leaks = files.iter().filter(|(_, it)| text_of(it).contains(PRIVATE)).map(|(path, _)| path);
    let leaks: Vec<_> = leaks.collect();
    assert!(leaks.is_empty(), "{leaks:?}");

    let listed = ana.run(&["report", "audit.zip", "--dry-run"]);
    assert_eq!(listed.err.matches("someone else attached it").count(), 2, "{listed:?}");
}
