//! A report goes out unchanged: it has the assessor's words, sections and photos, and nothing that
//! contradicts them.

use std::fs;

use super::deliverables::{assert_has, assert_lacks, export, sections};
use crate::{
    result::brief::{answer_all, review_with},
    support::devices::start_review,
};

/// A JPEG of 16 × 8 pixels, which its metadata turns by a quarter, and places at a secret spot.
const TURNED: &[u8] = include_bytes!("turned.jpg");

#[test]
fn a_rating_has_one_sentence_that_names_its_source() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    answer_all(&ana, "nist-csf-2.0", "me", 2);
    ana.ok(&["check", "PR.AA-03", "2", "--tested", "Administrators sign in with a password only."]);
    ana.ok(&["answer", "DE.CM-01", "1"]);
    let report = ana.report();
    let row = |id| report.lines().find(|it| it.starts_with(&format!("| {id} "))).unwrap();
    assert_has(row("PR.AA-03"), &["Tested by", "with a password only."]);
    assert_lacks(row("PR.AA-03"), &["need a second factor", "Reported"]);
    assert_has(row("DE.CM-01"), &["| Reported: "]);
}

#[test]
fn a_finding_has_no_formula_and_no_action_that_repeats_it() {
    let (_folder, ana) = start_review("iso-27001-2022");
    answer_all(&ana, "iso-27001-2022", "me", 3);
    ana.ok(&["answer", "A.8.13", "3"]);
    ana.ok(&["finding", "add", "No internal audit has been done", "--severity", "critical"]);
    let report = ana.report();
    assert_has(&report, &["**Observation**: Reported as partly implemented."]);
    assert_lacks(&report, &["Rating: ", "Fix: No internal"]);
}

#[test]
fn every_critical_finding_has_a_row_and_every_output_has_her_sentences_whole() {
    let (folder, ana) = review_with(&[("Paul", 3)]);
    let consequence =
        "A resident could be harmed, or leave unnoticed at night, ".repeat(6) + "alone.";
    for number in 1..=9 {
        let title = format!("Strangers can walk into house {number} through its laundry door");
        ana.ok(&[
            "finding",
            "add",
            &title,
            "--severity",
            "critical",
            "--consequence",
            &consequence,
        ]);
    }
    let summary = "Five of our checks failed, and we walked into two of the homes. ".repeat(12);
    ana.ok(&["review", "edit", "--summary", &summary]);
    for text in [ana.page(), export(&ana, "docx", &[]), export(&ana, "pptx", &[])] {
        assert!(text.matches(&consequence).count() >= 9, "{text}");
        assert_has(&text, &["house 9", summary.trim()]);
        assert_lacks(&text, &["…"]);
    }
    assert_has(
        &ana.ok(&["report", folder.path().join("board.pdf").to_str().unwrap()]),
        &["2 pages"],
    );
    assert_eq!(ana.ok(&["result"]).matches("Critical  Strangers").count(), 9);
}

#[test]
fn a_fall_is_named_whoever_answered_and_a_tick_of_the_lead_alone_says_so() {
    let (_folder, ana) = review_with(&[]);
    ana.ok(&["member", "add", "Colin", "--area", "facilities"]);
    ana.ok(&["member", "edit", "me", "--dimensions", "all"]);
    answer_all(&ana, "five-dimensions", "me", 2);
    ana.ok(&["review", "finish", "--yes"]);
    assert_has(
        &ana.page(),
        &["✓ Emergency communication (the lead's judgement)", "✓ Backup and restore\n"],
    );

    ana.ok(&["review", "open", "H2"]);
    answer_all(&ana, "five-dimensions", "me", 2);
    ana.ok(&["answer", "P4", "1", "--for", "Colin"]);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", "P4", "1"]);
    for text in [ana.page(), export(&ana, "pptx", &[]), ana.ok(&["result"])] {
        let (_, falls) = text.split_once("Rated lower").unwrap();
        assert_has(falls, &["Emergency communication"]);
        assert_lacks(&text, &["same as in", "Colin"]);
    }
}

#[test]
fn an_interviewer_is_not_silent_and_participants_have_their_job_titles() {
    let (_folder, ana) = review_with(&[]);
    ana.ok(&["member", "add", "Bo Lund, IT manager", "--dimensions", "technology"]);
    ana.ok(&["answer", "T5", "3", "--for", "Bo"]);
    let report = ana.report();
    assert_has(&report, &["**Participants**: Bo Lund, IT manager"]);
    assert_lacks(&report, &["1 of 2 people"]);
}

#[test]
fn her_own_sections_follow_the_summary_and_the_next_review_starts_with_them() {
    let (folder, ana) = review_with(&[("Paul", 3)]);
    let file = folder.path().join("sections.md");
    let write = |text: &str| {
        fs::write(&file, text).unwrap();
        ana.ok(&["review", "edit", "--sections", file.to_str().unwrap()]);
    };
    write("\u{feff}# Scope\r\nSix homes.\r\n\r\n# Limitations\r\n- A sample of doors\r\n");
    ana.ok(&["review", "finish", "--yes"]);
    assert_has(&ana.report(), &["1. Summary\n2. Scope\n3. Limitations\n", "- A sample of doors"]);
    assert_has(&export(&ana, "docx", &[]), &["Six homes.", "PAGEREF _Toc000000001"]);
    assert_lacks(&ana.page(), &["Six homes"]);

    ana.ok(&["review", "open", "H2"]);
    answer_all(&ana, "five-dimensions", "Paul", 2);
    ana.ok(&["review", "end", "--yes"]);
    assert_has(&ana.report(), &["**Review**: H2", "Six homes."]);
    write("");
    assert_lacks(&ana.report(), &["Six homes."]);
    assert_has(&ana.ok(&["report", "-", "--full", "--review", "H1"]), &["Six homes."]);
}

#[test]
fn a_fixed_finding_keeps_its_sheet_with_an_upright_photo_and_the_package_has_each_file_once() {
    let (folder, ana) = review_with(&[("Paul", 3)]);
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    fs::write(path("door.jpg"), TURNED).unwrap();
    fs::write(path("torn.jpg"), &TURNED[..40]).unwrap();
    let [door, torn] = ["door.jpg", "torn.jpg"].map(path);
    ana.ok(&[
        "check",
        "T9",
        "1",
        "--tested",
        "The door was open.",
        "--file",
        &door,
        "--file",
        &torn,
    ]);
    ana.ok(&["check", "T5", "3", "--tested", "The tapes are behind it.", "--file", &door]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&[
        "finding",
        "edit",
        "T9",
        "--state",
        "fixed",
        "--retest",
        "4",
        "--seen",
        "All were shut.",
    ]);
    ana.ok(&["review", "open", "H2"]);
    answer_all(&ana, "five-dimensions", "Paul", 2);
    ana.ok(&["review", "finish", "--yes"]);

    let saved = ana.run(&["report", &path("report.md"), "--full"]);
    assert_has(&saved.err, &["only names these photos", "torn.jpg"]);
    let sheet = sections(&fs::read_to_string(path("report.md")).unwrap(), &["Findings"]);
    assert_has(&sheet, &["· Fixed", "The door was open.", "All were shut.", "torn.jpg"]);
    assert_lacks(&sheet, &["Advice"]);
    let photo = sheet.split("base64,").nth(1).unwrap().split(')').next().unwrap();
    let photo = data_encoding::BASE64.decode(photo.as_bytes()).unwrap();
    let has = |bytes: &[u8], part: &[u8]| bytes.windows(part.len()).any(|it| it == part);
    // The start of the frame has 8 bits for a sample, and then the height and the width.
    assert!(has(&photo, &[8, 0, 16, 0, 8, 3]) && has(TURNED, &[8, 0, 8, 0, 16, 3]));
    assert!(has(TURNED, b"secret spot") && !has(&photo, b"secret spot") && !has(&photo, b"Exif"));
    assert_has(&export(&ana, "docx", &[]), &["image/jpeg", " · door.jpg"]);

    let files = ana.json(&["report", &path("audit.zip")])["files"].to_string();
    assert_eq!((files.matches("door").count(), files.matches("torn").count()), (1, 1), "{files}");
}

#[test]
fn the_plan_has_a_row_for_every_open_finding_and_keeps_a_list_as_it_was_typed() {
    let (folder, ana) = review_with(&[("Paul", 3)]);
    ana.ok(&["check", "T5", "1", "--tested", "Two faults:\n- no tape\n- no key (lost)"]);
    let path = folder.path().join("plan.csv");
    let name = path.to_str().unwrap();
    ana.ok(&["export", name, "--plan"]);
    let plan = fs::read_to_string(&path).unwrap();
    assert_has(&plan, &[",suggested,,,", "Critical", "\n- no tape\n- no key (lost)"]);
    let actions = || ana.json(&["action", "list"]).to_string();
    let before = actions();
    ana.run(&["import", name, "--yes"]);
    assert_eq!(actions(), before);
    fs::write(&path, plan.replace(",suggested,,,", ",suggested,,Owen Pryce,")).unwrap();
    ana.ok(&["import", name, "--yes"]);
    assert_has(&ana.page(), &["Owen Pryce"]);
    assert_lacks(&ana.page(), &["Suggested", "| Action |"]);
}

#[test]
fn a_character_without_a_font_is_named_to_the_author_and_adds_no_sheet() {
    let (folder, ana) = review_with(&[("Paul", 3)]);
    ana.ok(&["review", "edit", "--summary", "First: \u{10fffd} backups"]);
    let saved = ana.run(&["report", folder.path().join("board.pdf").to_str().unwrap()]);
    assert_has(&saved.err, &["U+10FFFD"]);
    assert_lacks(&saved.out, &["2 pages"]);
}
