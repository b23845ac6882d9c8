//! The package for an auditor: what it holds, and what it must not give away.

use std::{
    collections::BTreeMap,
    fs,
    io::{Cursor, Read as _},
    path::PathBuf,
};

use muster_report::{ReportFormat, ReportKind, ReportOptions};
use serde_json::json;

use super::{archive_files, make_report, readable_text};
use crate::{
    collect::evidence::{attach, stored_files},
    support::devices::{CommandOutput, Device, Team, start_review},
};

fn path_of(device: &Device) -> PathBuf {
    device.dir.with_extension("zip")
}

fn try_to_save(device: &Device, options: &[&str]) -> CommandOutput {
    let path = path_of(device);
    device.run(&[&["--offline", "report", path.to_str().unwrap()], options].concat())
}

/// Saves a package. Returns its files by path, and the notes of the command.
fn save(device: &Device, options: &[&str]) -> (BTreeMap<String, Vec<u8>>, String) {
    let output = try_to_save(device, options);
    assert_eq!(output.code, 0, "{output:?}");
    let mut archive =
        zip::ZipArchive::new(Cursor::new(fs::read(path_of(device)).unwrap())).unwrap();
    fs::remove_file(path_of(device)).unwrap();
    let mut files = BTreeMap::new();
    for index in 0..archive.len() {
        let mut file = archive.by_index(index).unwrap();
        assert_eq!(file.last_modified(), Some(zip::DateTime::default()));
        let name = file.name().unwrap().into_owned();
        file.read_to_end(files.entry(name).or_default()).unwrap();
    }
    (files, output.err)
}

/// Returns the contents of the attachments, in the order of their paths.
fn attachments(files: &BTreeMap<String, Vec<u8>>) -> Vec<&str> {
    let found = files.iter().filter(|(path, _)| path.starts_with("evidence/"));
    found.map(|(_, bytes)| str::from_utf8(bytes).unwrap()).collect()
}

fn table(files: &BTreeMap<String, Vec<u8>>) -> String {
    archive_files(&files["ratings.xlsx"]).remove("xl/sharedStrings.xml").unwrap()
}

/// Runs `command` with the path of a new file as its last argument. The file contains its own name.
fn run_with_file(device: &Device, command: &[&str], name: &str) {
    let path = device.dir.with_file_name(name);
    fs::write(&path, name).unwrap();
    device.ok(&[command, &[path.to_str().unwrap()]].concat());
}

#[test]
fn a_package_has_the_evidence_by_question_and_nothing_of_a_respondent() {
    let (_folder, ana) = start_review("five-dimensions");
    ana.ok(&["member", "add", "Quilla Marsh, Harbour Master", "--dimensions", "all"]);
    let answer =
        |question| ["answer", question, "2", "--for", "Quilla", "--note", "okapi", "--evidence"];
    run_with_file(&ana, &answer("S2"), "qmarsh okapi.PDF");
    run_with_file(&ana, &answer("S2"), "Reply from Quilla.txt");
    ana.ok(&["answer", "L10", "The okapi flood", "--for", "Quilla"]);
    ana.quote("okapi flood");
    run_with_file(
        &ana,
        &["check", "T5", "1", "--tested", "The restore failed.", "--file"],
        "Quilla restore.log",
    );

    let (files, notes) = save(&ana, &[]);
    let paths: Vec<_> = files.keys().map(String::as_str).collect();
    let [answered, checked, "ratings.xlsx", "report.pdf"] = paths[..] else { panic!("{paths:?}") };
    assert!(answered.starts_with("evidence/S2-") && answered.rsplit('.').next() == Some("pdf"));
    assert!(checked.starts_with("evidence/T5-") && checked.ends_with("-check-restore-1.log"));
    assert_eq!(attachments(&files), ["qmarsh okapi.PDF", "Quilla restore.log"]);
    let table = table(&files);
    for text in [answered, checked, "The restore failed.", "Partial"] {
        assert!(table.contains(text), "{text} in {table}");
    }
    let report = |kind| {
        let options = ReportOptions { kind, ..ReportOptions::default() };
        let file =
            make_report(&ana.snapshot().workspace, ana.review().id, &options, ReportFormat::Docx);
        readable_text(&file, ReportFormat::Docx)
    };
    let [usual, packed] = [ReportKind::Report, ReportKind::Package].map(report);
    for secret in ["Marsh", "Harbour Master", "okapi"] {
        assert!(usual.contains(secret) && !packed.contains(secret), "{secret}");
    }
    for secret in ["quilla", "marsh", "okapi"] {
        assert!(!(paths.concat() + &table).to_lowercase().contains(secret), "{secret}");
    }
    let pdf = ana.dir.with_extension("pdf");
    fs::write(&pdf, &files["report.pdf"]).unwrap();
    ana.ok(&["verify", pdf.to_str().unwrap(), "--from", &ana.issuer_code()]);

    let reply = notes.split_whitespace().find(|it| it.starts_with("evidence/")).unwrap();
    let (files, _) =
        save(&ana, &["--with", reply, "--without", answered, "--without", "report.pdf"]);
    assert_eq!(attachments(&files), ["Reply from Quilla.txt", "Quilla restore.log"]);
    assert!(!files.contains_key("report.pdf") && !self::table(&files).contains(answered));
    assert_eq!(try_to_save(&ana, &["--without", "evidence/typo.pdf"]).code, 2);
    let listed = ana.json(&["report", path_of(&ana).to_str().unwrap(), "--dry-run"]);
    assert_eq!(listed["files"], json!(["report.pdf", "ratings.xlsx", answered, checked]));
    assert!(!path_of(&ana).exists());
}

#[test]
fn a_package_has_only_files_that_its_author_may_pass_on() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    let mut ids = Vec::new();
    for (device, name) in [(ana, "budget"), (ben, "rota"), (cleo, "minutes")] {
        ids.push((attach(device, name, name.as_bytes()), name));
    }
    ben.sync_with(ana);
    cleo.sync_with(ana);
    let refused = try_to_save(ana, &[]);
    assert!(refused.code == 1 && refused.err.contains("no result"), "{refused:?}");
    assert!(!path_of(ana).exists());

    ana.ok(&["--offline", "review", "end", "--yes"]);
    ben.sync_with(ana);
    let (files, notes) = save(ben, &[]);
    assert!(attachments(&files).is_empty() && notes.contains("Only facilitators"), "{notes}");
    // The order is that of the files' random ids, and so says nothing about their authors.
    ids.sort();
    let expected: Vec<_> = ids.into_iter().map(|(_, name)| name).collect();
    assert_eq!(attachments(&save(ana, &[]).0), ["budget"]);
    let notes = save(ana, &[]).1;
    let left_out =
        notes.lines().filter_map(|it| it.split_once(" is left out, because someone else"));
    let all: Vec<&str> = left_out.flat_map(|(path, _)| ["--with", path]).collect();
    assert_eq!(attachments(&save(ana, &all).0), expected);

    // The next review is blind again, so the package is still that of the first.
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    ana.ok(&["--offline", "review", "open", "2027 H1", "--blind"]);
    ben.sync_with(ana);
    attach(ben, "secret", b"secret");
    ben.sync_with(ana);
    assert_eq!(attachments(&save(ana, &all).0), expected);
}

#[test]
fn an_earlier_review_keeps_its_attachments_in_its_package() {
    let (_folder, ana) = start_review("five-dimensions");
    attach(&ana, "rota.pdf", b"rota");
    for title in ["2026 H2", "2027 H1", "2027 H2"] {
        ana.answer_and_finish();
        ana.ok(&["review", "open", title, "--open"]);
    }
    assert_eq!(attachments(&save(&ana, &["--review", "2026 H1"]).0), ["rota"]);
}

#[test]
fn a_missing_file_is_listed_and_a_damaged_one_leaves_no_package() {
    let (_folder, ana) = start_review("five-dimensions");
    attach(&ana, "rota.pdf", &[b'x'; 2000]);
    let stored = stored_files(&ana).remove(0);
    let mut damaged = fs::read(&stored).unwrap();
    let at = damaged.len() - 9;
    damaged[at] ^= 1;
    fs::write(&stored, damaged).unwrap();
    let output = try_to_save(&ana, &[]);
    assert!(output.code == 1 && output.err.contains("evidence/S2-"), "{output:?}");
    assert!(output.err.contains("damaged") && !path_of(&ana).exists(), "{output:?}");

    for path in stored_files(&ana) {
        fs::remove_file(path).unwrap();
    }
    let (files, notes) = save(&ana, &[]);
    assert_eq!(notes.matches("evidence/S2-").count(), 1, "{notes}");
    assert!(attachments(&files).is_empty() && table(&files).contains("evidence/S2-"));
}
