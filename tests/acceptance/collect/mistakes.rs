//! Mistakes that concern a whole review: a wrong result that was signed, a trial, a forgotten
//! person, a wrong framework.

use std::fs;

use muster_core::{setup::defaults, text::promise};
use muster_model::{control::op::Secrecy, review::RestoreReview};
use serde_json::Value;
use tempfile::TempDir;

use crate::support::devices::Device;

/// Runs commands that are separated by semicolons, and returns the output of the last one.
fn run(device: &Device, commands: &str) -> String {
    let mut output = String::new();
    for command in commands.split(';') {
        output = device.ok(&command.split_whitespace().collect::<Vec<_>>());
    }
    output
}

#[track_caller]
fn assert_has(text: &str, wanted: &[&str], unwanted: &[&str]) {
    for it in wanted {
        assert!(text.contains(it), "“{it}” is missing in: {text}");
    }
    for it in unwanted {
        assert!(!text.contains(it), "“{it}” is in: {text}");
    }
}

/// Returns Ana's device, with a framework of two questions.
fn start() -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    let list = temp_dir.path().join("house.csv");
    fs::write(
        &list,
        "ID,Category,Question\nQ1,Doors,Are they locked?\nQ2,Doors,Are keys counted?\n",
    )
    .unwrap();
    ana.create_org("Harbour", "Ana");
    ana.ok(&["framework", "import", list.to_str().unwrap()]);
    let pack = temp_dir.path().join("house.yaml").display().to_string();
    ana.ok(&["framework", "export", "house", &pack]);
    ana.create_assessment(&pack, "Security");
    (temp_dir, ana)
}

fn join(ana: &Device, folder: &TempDir, name: &str, options: &[&str]) -> Device {
    let device = Device::new(folder.path().join(name));
    let ticket = ana.invite(&[&[name], options].concat());
    let _online = ana.serve();
    device.run_online(&["join", &ticket, "--me", name]);
    device
}

fn send(from: &Device, to: &Device, name: &str) {
    to.ok(&["import", &from.export_bundle(name)]);
}

fn fingerprint(device: &Device) -> String {
    device.json(&["result"])["fingerprint"].as_str().unwrap().to_owned()
}

fn people(device: &Device) -> Value {
    device.json(&["result"])["coverage"]["people"].clone()
}

#[test]
fn a_correction_replaces_the_signed_result_and_is_no_progress() {
    for secrecy in ["blind", "open"] {
        let (_temp_dir, ana) = start();
        run(
            &ana,
            &format!(
                "review open First --{secrecy}; answer Q1 3; answer Q2 1; review finish --yes"
            ),
        );
        let signed = fingerprint(&ana);
        assert_eq!(ana.run(&["review", "correct", "--reason", " "]).code, 1);
        run(&ana, "review correct --reason Slip");
        assert_eq!(fingerprint(&ana), signed);
        assert_has(&ana.report(), &["Draft"], &[]);
        run(&ana, "answer Q2 2; answer Q2 3; review finish --yes");
        assert_has(
            &ana.report(),
            &["Version 2, started on", "Slip", &format!("**Replaces**: {signed}")],
            &["Draft", "accepted after"],
        );
        assert_eq!(ana.report().matches(signed.as_str()).count(), 1);
        assert_has(&run(&ana, "review sign --list"), &["Version 1: Ana", &signed], &[]);
        assert_eq!(ana.json(&["verify"])["report"]["signatures"], 2);
        run(&ana, "review open Second; answer Q1 3; answer Q2 3");
        assert_has(&run(&ana, "result"), &["as in First"], &["risen"]);
    }
}

#[test]
fn a_signed_comparison_outlasts_the_correction_or_removal_of_the_earlier_review() {
    let (_temp_dir, ana) = start();
    run(&ana, "review open Trial; answer Q1 3; answer Q2 1; review finish --yes");
    run(&ana, "review open Second; answer Q1 3; answer Q2 3; review finish --yes");
    let signed = ana.report();
    assert_has(&signed, &["risen"], &[]);
    run(&ana, "review delete Trial");
    assert_has(&ana.report(), &["risen", "“Trial” has since been corrected or removed"], &[]);
    ana.commit(&RestoreReview { review: ana.review_id("Trial") });
    run(&ana, "review correct Trial --reason Wording --yes; review finish --yes");
    assert_eq!(ana.report(), signed);
    run(&ana, "review correct Trial --reason Slip --yes; answer Q2 3; review finish --yes");
    assert_has(&ana.report(), &["risen", "has since been corrected"], &["as it was"]);
    assert_has(&ana.page(), &["“Trial” has since been corrected"], &[]);
    run(&ana, "review delete Trial; review correct --reason Baseline; review finish --yes");
    assert_has(&ana.report(), &[], &["risen", "Trial"]);
}

#[test]
fn a_correction_gives_words_no_new_reader() {
    let (temp_dir, ana) = start();
    run(&ana, "review open First; answer Q1 3; send");
    let ben = join(&ana, &temp_dir, "Ben", &["--dimensions", "all"]);
    run(&ben, "answer Q1 1 --note walnut; send");
    send(&ben, &ana, "answers");
    run(&ana, "review end --yes; review finish --yes");
    send(&ana, &ben, "signed");
    run(&ana, "review correct --reason Slip");
    let cleo = join(&ana, &temp_dir, "Cleo", &[]);
    let signed = fingerprint(&ana);
    run(&ana, "member edit Cleo --dimensions all");
    run(&cleo, "answer Q1 2; send");
    cleo.sync_with(&ana);
    assert_eq!(fingerprint(&cleo), signed, "her answers wait for a facilitator");
    assert_has(&cleo.record(), &["Version 2"], &["walnut"]);
    run(&ana, "resolve Cleo; review finish --yes");
    send(&ana, &ben, "corrected");
    assert_eq!((fingerprint(&ben), people(&ben)), (fingerprint(&ana), 3.into()));
    assert_has(&ana.record(), &["walnut"], &[]);
    run(&ana, "member erase Ben --yes");
    assert_has(&ana.record(), &[], &["walnut"]);
    assert_eq!(ana.json(&["verify"])["report"]["signatures"], 2);
}

/// Asks Pia by mail. Returns the mail, and the file with her reply.
fn ask_pia(ana: &Device, folder: &TempDir) -> (String, String) {
    let mail = run(ana, "ask Pia --address pia@example.com --text");
    let code = mail.split(['[', ']']).nth(1).unwrap();
    let file = folder.path().join("reply.eml");
    fs::write(&file, format!("From: pia@example.com\nSubject: Re: {code}\n\nQ1 2\nQ2 2\n"))
        .unwrap();
    (mail, file.display().to_string())
}

#[test]
fn a_forgotten_person_is_asked_without_a_promise_of_secrecy_and_counts_at_once() {
    let (temp_dir, ana) = start();
    run(&ana, "review open First --due 2099-01-01; answer Q1 3; review end --yes");
    assert_has(
        &ana.run(&["member", "add", "Pia"]).err,
        &["member edit NAME --dimensions DIM"],
        &[],
    );
    run(&ana, "member edit Pia --dimensions all");
    let (mail, reply) = ask_pia(&ana, &temp_dir);
    assert_has(&mail, &[&promise::describe(Secrecy::Open)], &["2099"]);
    ana.ok(&["import", &reply]);
    run(&ana, "review finish --yes");
    assert_eq!(people(&ana), 2);
    assert_has(&ana.run(&["ask"]).err, &["review correct"], &[]);
}

#[test]
fn another_framework_keeps_people_and_secrecy_but_no_answers() {
    let (temp_dir, ana) = start();
    run(&ana, "review open First --due 2099-01-01; answer Q1 3; member add Pia --dimensions all");
    let (_, reply) = ask_pia(&ana, &temp_dir);
    let change = |to: &str| {
        defaults::change_framework(
            &ana.snapshot().workspace,
            ana.review().id,
            crate::support::reviewing::load_framework(to),
        )
    };
    ana.commit(&change("nis2"));
    assert_has(&run(&ana, "status"), &["First", "answers hidden", "2099-01-01", "Pia"], &[]);
    assert_has(&run(&ana, "framework show"), &["NIS2"], &[]);
    ana.commit(&change(temp_dir.path().join("house.yaml").to_str().unwrap()));
    assert_eq!(ana.snapshot().workspace.assessments.len(), 2);
    let refused = ana.run(&["import", &reply]);
    assert_has(&(refused.out + &refused.err), &["a removed review"], &[]);
    assert_eq!(ana.json(&["status"])["coverage"]["answered"], 0);
}
