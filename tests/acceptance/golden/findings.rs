//! The findings, checks and actions that 0.3.0 copied from review to review are in the one list,
//! once each.

use muster_model::snapshot::Phase;
use muster_system::local_time::today;
use serde_json::{Value, json};

use super::{Golden, column, items, offline};
use crate::{result::brief::assert_says, support::devices::Device};

/// Returns a line for each finding with its actions, for each other action, and for each check.
pub(super) fn describe_list(device: &Device) -> Vec<String> {
    let describe_action = |it: &Value| format!("{} ({})", it["title"], it["status"]);
    let mut lines = Vec::new();
    for finding in device.findings() {
        let mut parts =
            vec![format!("{} {} {}", finding["number"], finding["state"], finding["title"])];
        parts.extend(items(&finding["actions"]).map(describe_action));
        lines.push(parts.join(" · "));
    }
    let list = offline(device, &["finding", "list"]);
    lines.extend(
        items(&list["other_actions"]).chain(items(&list["earlier_actions"])).map(describe_action),
    );
    let checks = offline(device, &["check"]);
    lines.extend(items(&checks["checks"]).map(|it| format!("{}: {}", it["question"], it["level"])));
    for line in &mut lines {
        line.retain(|it| it != '"');
    }
    lines.sort();
    lines
}

/// Finishes the running review, and so many further ones in its edition that those of 0.3.0 are
/// unread.
fn move_on(device: &Device) {
    if device.review().phase() != Phase::Finished {
        offline(device, &["review", "finish", "--yes"]);
    }
    let last = device.review().id;
    let pack = device.dir.with_extension("pack.json");
    let framework = device.snapshot().workspace.framework_of(&device.review()).cloned().unwrap();
    std::fs::write(&pack, framework.canonical_bytes()).unwrap();
    let options = ["--framework", pack.to_str().unwrap(), "--open", "--assign", "me=all", "--yes"];
    for title in ["Later", "Still later", "Latest"] {
        offline(device, &[&["review", "open", title], &options[..]].concat());
        offline(device, &["answer", "M1", "3"]);
        offline(device, &["review", "finish", "--yes"]);
    }
    assert!(device.snapshot().workspace.reviews[&last].is_unread());
}

/// Returns the list without the findings that today's reviews add for their worst gaps. None may
/// repeat a subject, or take an action from another finding.
fn describe_old_list(device: &Device, expected: &[&str]) -> Vec<String> {
    let findings = device.findings();
    let mut lines = describe_list(device);
    for finding in &findings {
        let number = format!("{} ", finding["number"]);
        if expected.iter().all(|it| !it.starts_with(&number)) {
            let same = findings.iter().filter(|it| it["questions"] == finding["questions"]);
            assert_eq!(same.count(), 1, "{finding}");
            let line = lines.remove(lines.iter().position(|it| it.starts_with(&number)).unwrap());
            lines.extend(line.split(" · ").skip(1).map(str::to_owned));
        }
    }
    lines.sort();
    lines
}

fn assert_list_lasts(device: &Device, expected: &[&str]) {
    assert_eq!(describe_old_list(device, expected), expected);
    let is_old =
        |it: &&Value| expected.iter().any(|line| line.starts_with(&format!("{} ", it["number"])));
    assert!(device.findings().iter().filter(|it| !is_old(it)).all(|it| it["is_proposed"] == true));
    move_on(device);
    assert_eq!(describe_old_list(device, expected), expected, "after further reviews");
    offline(device, &["review", "open", "With the defaults"]);
    assert_eq!(describe_old_list(device, expected), expected, "in the newest edition");
}

pub(super) fn series_device(name: &str) -> (Golden, Device) {
    let golden = Golden::copy("0.3.0-series");
    let device = Device::new(golden.path(name));
    (golden, device)
}

#[test]
fn the_list_of_the_data_folder_lasts() {
    let golden = Golden::copy("0.3.0");
    assert_list_lasts(
        &golden.ana(),
        &[
            "1 open Reaching people in danger",
            "2 open Incident response plan",
            "3 open The gate is open at night",
            "4 open Staffing levels",
            "5 open On-call cover",
            "6 open Contracted security services",
            "Name a deputy (open)",
            "Repair the gate (open)",
            "technology.backup: level 4, Managed",
        ],
    );
}

#[test]
fn the_list_of_the_demo_lasts() {
    let golden = Golden::copy("0.3.0");
    let mara = golden.new_device();
    let [file, code] = ["demo.muster-bundle", "demo-code.txt"].map(|it| golden.path(it));
    offline(&mara, &["restore", &file, "--code", &code, "--me", "Mara Okonjo"]);
    assert_list_lasts(
        &mara,
        &[
            "1 open Second factor and access rights · Second factor for all staff (done)",
            "2 open Emergency communication · Update the crew's phone numbers (open)",
            "3 open Reaching people in danger · Buy an alerting service (open)",
            "4 fixed Backup and restore",
            "5 open Incident response plan · Brief the piers on the plan (open)",
            "6 open No one is on call at night · Set up an on-call rota (open)",
            "One page for the board each quarter (done)",
            "Separate the pier cameras (done)",
            "technology.notification: level 2, Partial",
            "technology.sign-in: level 4, Managed",
        ],
    );
}

#[test]
fn the_list_of_the_engagement_lasts() {
    let (_golden, device) = series_device("engagement");
    assert_list_lasts(
        &device,
        &[
            "1 fixed The night shift cannot be warned of an ammonia leak · Install sirens and pagers (done)",
            "2 fixed The order system cannot be restored · Rebuild the backup (done)",
            "3 accepted Pasteurisers can be controlled from the guest Wi-Fi · Separate the plant network (dropped)",
            "4 fixed Incident response plan · Rewrite the incident plan (done)",
            "5 open The vendor signs in with a shared password · Personal vendor accounts (done)",
            "6 fixed No one is on call at night · On-call rota (done)",
            "7 accepted One person holds all security knowledge · Hire a deputy (dropped)",
            "processes.emergency-communication: level 3, Defined",
            "processes.incident-response: level 3, Defined",
            "technology.network: level 1, Ad hoc",
            "technology.notification: level 3, Defined",
            "technology.premises: level 4, Managed",
            "technology.sign-in: level 2, Partial",
        ],
    );
}

#[test]
fn the_list_of_the_team_is_the_same_for_all_and_lasts() {
    let (golden, ana) = series_device("ana");
    for name in ["ben", "cleo"] {
        assert_eq!(describe_list(&Device::new(golden.path(name))), describe_list(&ana), "{name}");
    }
    assert_list_lasts(
        &ana,
        &[
            "1 open Backup and restore · Rebuild the backup (open)",
            "2 open Reaching people in danger",
            "3 open Incident response plan",
            "4 open Specialist skills",
            "5 open On-call cover",
            "technology.backup: level 2, Partial",
        ],
    );
}

#[test]
fn the_list_of_two_editions_lasts() {
    let (_golden, device) = series_device("editions");
    assert_list_lasts(
        &device,
        &[
            "1 open Incident response plan",
            "2 open Reaching people in danger",
            "3 open Security funding",
            "4 open Executive backing",
            "5 open Joined-up security",
            "6 open Backup and restore · Test a restore (open)",
            "7 open Second factor and access rights",
            "8 accepted Emergency communication",
            "technology.sign-in: level 4, Managed",
        ],
    );
}

#[test]
fn the_list_of_an_unfinished_correction_lasts() {
    let (_golden, device) = series_device("correction");
    assert_list_lasts(
        &device,
        &[
            "1 open Incident response plan",
            "2 open Reaching people in danger",
            "3 open Security funding",
            "4 open Executive backing",
            "5 open Joined-up security",
            "7 open Second factor and access rights",
            "8 accepted Emergency communication",
            "Test a restore (open)",
            "technology.backup: level 3, Defined",
            "technology.sign-in: level 4, Managed",
        ],
    );
}

#[test]
fn an_overrun_stays_in_the_total_when_its_finding_is_fixed() {
    // Its cost is old enough that a change is no correction.
    let (_golden, ana) = series_device("ana");
    offline(&ana, &["action", "add", "--finding", "2", "--cost", "1000 EUR"]);
    offline(&ana, &["action", "edit", "Rebuild", "--cost", "15000 EUR"]);
    offline(
        &ana,
        &["finding", "edit", "1", "--state", "fixed", "--retest", "3", "--seen", "It works."],
    );
    // The board summary has the overrun in the line of the fix.
    for (command, overrun) in [
        (["finding", "list"], "was €10,000"),
        (["action", "list"], "was €10,000"),
        (["report", "-"], "€15,000, was €9,000"),
    ] {
        let text = ana.ok(&[&["--offline", "--review", "First"], &command[..]].concat());
        assert_says(&text, &["€16,000", overrun]);
    }
}

#[test]
fn the_record_of_an_old_review_has_the_plan_of_today() {
    let (_golden, dana) = series_device("editions");
    let record = dana.record_json();
    assert_eq!(record["plan_day"], json!(today()));
    let list = offline(&dana, &["action", "list"]);
    assert_eq!(column(&record["actions"], "progress"), column(&list["actions"], "progress"));
}
