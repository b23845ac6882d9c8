//! Interview notes reach no file unless they are picked as quotes, and a signed report doesn't
//! depend on people's words.

use std::fs;

use super::{
    archive_files,
    deliverables::{assert_has, assert_lacks, export},
};
use crate::{
    result::export::export_review,
    support::devices::{Device, Team, read_files, start_review},
};

/// Runs a command whose arguments have no spaces.
fn run(device: &Device, line: &str) -> String {
    device.ok(&line.split(' ').collect::<Vec<_>>())
}

/// Returns the texts of the page and the report in every format. PDF is made from the same document
/// as these.
fn deliverables(device: &Device) -> String {
    let reports = ["md", "docx", "pptx"].map(|it| export(device, it, &[]));
    reports.concat() + &device.page()
}

#[test]
fn no_file_has_the_words_of_an_interview_unless_they_are_quoted() {
    let (folder, ana) = start_review("five-dimensions");
    for line in [
        "member add Sue --dimensions all",
        "answer L1 1 --for Sue --note zebra-note --evidence zebra-proof",
        "answer L2 --for Sue --note zebra-alone",
        "answer L3 --for Sue --na zebra-reason",
        "answer L10 --for Sue zebra-text",
        "answer L4 --for Sue --note zebra-before-mail",
        "answer L4 1 --for Sue --via mail",
        "answer L5 1 --for Sue --note zebra-overtaken",
        "answer L5 2 --for Sue --via mail",
        "answer L6 1 --for Sue --note okapi",
        "answer L7 1 --for Sue --via mail --note walnut",
        "review end --yes",
        "action add --finding 1",
    ] {
        run(&ana, line);
    }
    assert_has(&run(&ana, "answer L2 --for Sue"), &["Note: zebra-alone"]);
    assert_lacks(&ana.record(), &["okapi"]);
    ana.quote("okapi");
    assert_has(&ana.report(), &["okapi"]);
    assert_lacks(&deliverables(&ana), &["zebra", "walnut"]);
    let records = ["xlsx", "csv", "json"].map(|it| export(&ana, it, &[]));
    for record in records.into_iter().chain([export_review(&ana).to_string()]) {
        assert_has(&record, &["walnut"]);
        assert_lacks(&record, &["zebra"]);
    }

    let out = folder.path().join("out");
    fs::create_dir(&out).unwrap();
    let write = |line: &str, name: &str| {
        ana.ok(&line.split(' ').chain(out.join(name).to_str()).collect::<Vec<_>>())
    };
    for name in ["sue.csv", "sue.xlsx", "sue.json"] {
        write("export --for Sue", name);
    }
    let sheet = fs::read_to_string(out.join("sue.csv")).unwrap();
    fs::write(out.join("sue.csv"), sheet.replace("ownership,level1", "ownership,level2")).unwrap();
    assert_has(&write("import --for Sue", "sue.csv"), &["1 changed"]);
    assert_has(&run(&ana, "answer L1 --for Sue"), &["zebra-note", "zebra-proof"]);
    assert_lacks(&ana.record(), &["zebra"]);
    fs::write(out.join("plan.csv"), ana.plan_csv()).unwrap();
    run(&ana, "review finish --yes");
    run(&ana, "review open Second --open");
    assert_lacks(&run(&ana, "ask Sue --address sue@example.com --text"), &["zebra"]);
    write("ask Sue --form google --out", "form.gs");
    write("ask Sue --sheets", "");
    for (_, bytes) in read_files(&out) {
        let text = if bytes.starts_with(b"PK") {
            archive_files(&bytes).into_values().collect()
        } else {
            String::from_utf8(bytes).unwrap()
        };
        assert_lacks(&text, &["zebra"]);
    }
    run(&ana, "answer --confirm --for Sue --via mail");
    assert_lacks(&ana.record(), &["zebra"]);
}

#[test]
fn a_signed_report_is_the_same_with_and_without_peoples_words() {
    let (folder, ana) = start_review("iso-27001-2022");
    for line in [
        "member add Sue --dimensions all",
        "member add Tom --dimensions none",
        "answer A.7.1 2 --note walnut --evidence almond",
        "answer A.7.1 1 --for Sue --note zebra --evidence zebra",
        "answer A.7.1 --for Tom --note zebra",
        "answer A.7.2 --na quince",
        "answer A.7.3 --na hazel",
        "review end --yes",
        "agree A.7.2 --na quince --kind agreed",
        "review finish --yes",
    ] {
        run(&ana, line);
    }
    let signed = ana.report();
    let eve = Device::new(folder.path().join("eve"));
    let [request, reply] =
        ["eve.request", "eve.muster-bundle"].map(|it| folder.path().join(it).display().to_string());
    eve.request_by_file(&ana.invite(&["Eve", "--role", "observer"]), "Eve", &request);
    ana.ok(&["member", "accept", &request]);
    eve.ok(&["import", &reply]);
    assert_eq!(eve.report(), signed);
    let record = eve.record();
    assert_eq!(record.matches("only for facilitators").count(), 1, "{record}");
    assert_lacks(&record, &["walnut", "almond", "hazel", "zebra", "“”"]);

    ana.promote(&["Eve"]);
    eve.ok(&["import", &ana.export_bundle("shared")]);
    assert_has(&eve.record(), &["walnut", "almond", "hazel"]);
    assert_lacks(&eve.record(), &["zebra", "only for facilitators"]);

    for question in ["A.7.1", "A.7.2", "A.7.3"] {
        run(&ana, &format!("answer {question} --erase-note --yes"));
    }
    assert_lacks(&ana.record(), &["walnut", "almond", "hazel"]);
    assert_eq!(ana.report(), signed);
    run(&ana, "member erase Sue --yes");
    let german = export(&ana, "xlsx", &["--language", "de"]);
    assert_has(&german, &["Ehemaliges Mitglied"]);
    assert_lacks(&german, &["Sue", "Former participant"]);
}

#[test]
fn an_erased_note_and_its_file_return_neither_from_the_next_review_nor_from_an_old_bundle() {
    let (folder, ana) = start_review("five-dimensions");
    let file = folder.path().join("almond.txt");
    fs::write(&file, "almond").unwrap();
    run(&ana, "answer L1 2 --note walnut");
    ana.ok(&["answer", "L1", "--evidence", file.to_str().unwrap()]);
    for line in [
        "answer L2 2 --note hazel",
        "review finish --yes",
        "review open Second --open",
        "answer --confirm",
    ] {
        run(&ana, line);
    }
    let bundle = ana.export_bundle("before");
    let count_files = || read_files(&ana.log().with_file_name("files")).len();
    assert_eq!(count_files(), 1);
    run(&ana, "answer L1 --erase-note --yes");
    ana.ok(&["import", &bundle]);
    assert_eq!(count_files(), 0);
    run(&ana, "review delete Second");
    assert_has(&ana.record(), &["hazel"]);
    assert_lacks(&ana.record(), &["walnut", "almond"]);
}

#[test]
fn an_erasure_reaches_a_misfiled_note_and_names_the_quotes_that_stay() {
    let (_folder, ana) = start_review("five-dimensions");
    for line in [
        "member add Sue --dimensions all",
        "member add Tom --dimensions all",
        "answer L1 1 --for Tom --note the-zebra-hides-incidents",
        "answer L1 3 --for Tom --note walnut",
        "answer L1 1 --for Sue --note the-zebra-hides-incidents-often",
        "answer L2 1 --for Sue --note okapi",
        "review end --yes",
    ] {
        run(&ana, line);
    }
    ana.quote("okapi");
    run(&ana, "review finish --yes");
    let asked = ana.run(&["member", "erase", "Sue"]).err;
    assert_has(&asked, &["okapi"]);
    assert_lacks(&asked, &["zebra"]);
    run(&ana, "member erase Sue --yes");
    let history = run(&ana, "discuss L1");
    assert_has(&history, &["walnut"]);
    assert_lacks(&history, &["zebra"]);
}

#[test]
fn an_owner_is_warned_before_somebody_else_can_read_interview_notes() {
    let team = Team::new(&[]);
    run(&team.ana, "member add Sue --dimensions all");
    run(&team.ana, "answer L1 --for Sue --note zebra");
    let asked = team.ana.run(&["member", "edit", "Ben", "--role", "facilitator"]);
    assert!(asked.code == 3 && asked.err.contains("notes of all interviews"), "{asked:?}");
}
