//! The roads by which other people come into a review: from an estimate to a team, and from a guest
//! to a member.

use std::fs;

use serde_json::Value;
use tempfile::TempDir;

use crate::support::devices::Device;

const QUESTION: &str = "staffing.capacity";

fn start(options: &[&str]) -> (TempDir, Device) {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.ok(&[&["init", "Harbour", "--me", "Ana"], options].concat());
    (folder, ana)
}

/// Starts an estimate as the window does, without a due date.
fn start_estimate() -> (TempDir, Device) {
    let (folder, ana) = start(&["--short"]);
    ana.ok(&["review", "edit", "--due", "none"]);
    (folder, ana)
}

fn is_estimate(device: &Device) -> bool {
    device.run(&["review", "finish", "--yes"]).err.contains("shared, not signed")
}

fn due_date(device: &Device) -> Value {
    device.json(&["status"])["review"]["due"].take()
}

/// Answers an invitation on a new device, and hands the file with the answers to `ana`.
fn answer_by_file(folder: &TempDir, ana: &Device, ticket: &str) {
    let tom = Device::new(folder.path().join("tom"));
    let file = folder.path().join("tom.muster-request");
    let file = file.to_str().unwrap();
    tom.ok(&["--offline", "join", ticket, "--me", "Tom Berg"]);
    tom.ok(&["--offline", "answer", QUESTION, "2"]);
    tom.ok(&["--offline", "send"]);
    tom.ok(&["export", file]);
    ana.run(&["--offline", "import", file]);
}

#[test]
fn an_estimate_asks_all_questions_and_is_due_once_another_person_has_questions() {
    let roads: [&[&[&str]]; 4] = [
        &[&["member", "add", "Ida", "Omar", "--area", "hr"]],
        &[&["--offline", "invite", "Ida", "--area", "other", "--out=-"]],
        &[&["--offline", "invite", "Ida", "--role", "facilitator", "--area", "it", "--out=-"]],
        &[
            &["member", "add", "Ida", "--dimensions", "none"],
            &["member", "edit", "Ida", "--area", "hr"],
        ],
    ];
    for road in roads {
        let (_folder, ana) = start_estimate();
        for command in road {
            assert!(is_estimate(&ana) && due_date(&ana).is_null(), "before {command:?}");
            ana.ok(command);
        }
        assert!(!is_estimate(&ana) && due_date(&ana).is_string(), "after {road:?}");
    }
}

#[test]
fn an_estimate_stays_one_with_an_observer_or_a_second_device() {
    let (_folder, ana) = start_estimate();
    ana.invite(&["Olga", "--role", "observer"]);
    ana.invite(&["me"]);
    assert!(is_estimate(&ana) && due_date(&ana).is_null());
}

#[test]
fn a_chosen_due_date_stays_and_one_that_passed_before_the_first_colleague_is_replaced() {
    for (due, stays) in [("2099-01-05", true), ("2020-01-05", false)] {
        let (_folder, ana) = start(&[]);
        ana.ok(&["review", "edit", "--due", due, "--yes"]);
        ana.ok(&["member", "add", "Ida", "--area", "hr"]);
        assert_eq!(due_date(&ana) == due, stays);
    }
}

#[test]
fn a_team_with_the_short_form_is_shown_the_way_on() {
    let (_folder, ana) = start(&[]);
    ana.ok(&["member", "add", "Ida", "--area", "it"]);
    ana.ok(&["review", "edit", "--questions", "short", "--due", "none", "--yes"]);
    assert!(ana.ok(&["status"]).contains("Signing needs all 46 questions"));
    ana.ok(&["review", "edit", "--questions", "all"]);
    assert!(!ana.ok(&["status"]).contains("Signing needs") && due_date(&ana).is_string());
}

#[test]
fn a_guest_without_answers_or_actions_joins_like_any_invitee() {
    let (folder, ana) = start(&[]);
    ana.ok(&["member", "add", "Tom Berg", "--dimensions", "staffing"]);
    ana.invite(&["Tom Berg"]);
    // The guest is removed by now, and must not be found again.
    let ticket = ana.invite(&["Tom Berg"]);
    answer_by_file(&folder, &ana, &ticket);
    let status = ana.json(&["status"]);
    let people = status["people"].as_array().unwrap();
    assert_eq!(people.len(), 2, "{status}");
    assert_eq!(people[1]["name"], "Tom Berg");
    assert!(!ana.ok(&["member", "list"]).contains("removed"));
    assert_eq!(people[1]["answered"], 1);
    assert_eq!(people[1]["part"], "Staffing");
}

#[test]
fn the_answers_of_a_guest_who_keeps_the_six_words_wait_and_are_never_called_missing() {
    let histories: [&[&[&str]]; 2] = [
        &[&["action", "add", "Hire", "--owner", "Tom Berg"]],
        &[
            &["answer", QUESTION, "3", "--for", "Tom"],
            &["review", "finish", "--yes"],
            &["review", "open"],
        ],
    ];
    for history in histories {
        let (folder, ana) = start(&[]);
        ana.ok(&["member", "add", "Tom Berg", "--dimensions", "staffing"]);
        for command in history {
            ana.ok(command);
        }
        answer_by_file(&folder, &ana, &ana.invite(&["Tom Berg"]));
        assert!(ana.ok(&["status"]).contains("answers wait for you"));
        let ending = ana.run(&["review", "end"]).err;
        assert!(ending.contains("possibly with answers: Tom Berg"), "{ending}");
        assert!(!ending.contains("Still waiting"), "{ending}");
        ana.ok(&["review", "end", "--yes"]);
        let agenda = ana.ok(&["discuss"]);
        assert!(agenda.contains("Answers may be waiting"), "{agenda}");
        assert!(ana.run(&["resolve"]).out.contains("their device shows"));
    }
}

#[test]
fn the_questions_of_an_invited_person_are_changed_by_a_new_invitation() {
    let (folder, ana) = start(&[]);
    ana.invite(&["Tom Berg", "--area", "finance"]);
    let mut edit = ana.program(&["--offline", "member", "edit", "Tom", "--dimensions", "staffing"]);
    assert!(edit.current_dir(folder.path()).status().unwrap().success());
    let ticket = folder.path().join("tom-berg.muster-ticket");
    answer_by_file(&folder, &ana, ticket.to_str().unwrap());
    assert_eq!(ana.json(&["status"])["people"][1]["part"], "Staffing");
}

#[test]
fn requests_to_different_people_go_into_one_folder() {
    let (folder, ana) = start(&[]);
    ana.ok(&["member", "add", "Ida", "Omar", "--area", "hr"]);
    let outbox = folder.path().join("drafts");
    let ask = |name| ana.run(&["ask", name, "--out", outbox.to_str().unwrap()]);
    assert_eq!([ask("Ida").code, ask("Omar").code], [0, 0]);
    // Two emails, and the calendar entry.
    assert_eq!(fs::read_dir(&outbox).unwrap().count(), 3);
    assert!(ask("Ida").err.contains("already exists"));
}
