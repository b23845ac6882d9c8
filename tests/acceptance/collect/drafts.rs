//! An ordinary week with the defaults: second thoughts, a forwarded invitation, a leaver and a lost
//! laptop.

use std::fs;

use serde_json::json;

use super::delivery::{ana_and_ben, beside, join_by_file};
use crate::support::devices::{Device, read_files};

const QUESTION: &str = "staffing.capacity";

pub(crate) fn hand_over(from: &Device, to: &Device) {
    to.ok(&["import", &from.export_bundle("changes")]);
}

fn has_large_file(folder: &std::path::Path) -> bool {
    read_files(folder).iter().any(|(_, bytes)| bytes.len() > 2_000_000)
}

/// Writes a file that is larger than any log here, and returns its path.
fn large_file(device: &Device) -> String {
    let mut bytes = vec![0; 2_100_000];
    blake3::Hasher::new().finalize_xof().fill(&mut bytes);
    fs::write(beside(device, "scan.bin"), bytes).unwrap();
    beside(device, "scan.bin")
}

#[test]
fn only_a_count_travels_before_send_and_nobody_sees_replaced_answers() {
    let (folder, ana, ben) = ana_and_ben();
    let boss = join_by_file(&ana, "Boss");
    let share = folder.path().join("share");
    fs::create_dir(&share).unwrap();
    for device in [&ana, &ben, &boss] {
        device.ok(&["folder", "add", share.to_str().unwrap()]);
    }
    ben.ok(&["answer", QUESTION, "1", "--note", "Harsh words", "--evidence", &large_file(&ben)]);
    let row = ana.json(&["status"])["people"][1].take();
    assert_eq!([&row["answered"], &row["has_unsent"]], [&json!(1), &json!(true)]);
    hand_over(&ben, &ana);
    assert!(!has_large_file(&share) && !has_large_file(&ana.dir));
    assert!(ana.run(&["review", "end"]).err.contains("Ben"));
    let read = |device: &Device| device.ok(&["discuss", QUESTION, "--early"]);
    assert!(!read(&ana).contains("Ben"));

    ben.ok(&["send"]);
    assert!(read(&ana).contains("Harsh words") && has_large_file(&ana.dir));
    ben.ok(&["answer", QUESTION, "3", "--note", "Mild words"]);
    assert!(ben.ok(&["status"]).contains("Your changes aren't sent yet"));
    assert!(!read(&ana).contains("Mild words"));
    ben.ok(&["send"]);
    ana.ok(&["review", "end", "--yes"]);
    for text in [read(&ana), read(&boss)] {
        assert!(
            text.contains("Ben: level 3") && !text.contains("level 1") && !text.contains("Harsh"),
            "{text}"
        );
    }
}

#[test]
fn a_forwarded_invitation_waits_and_a_withdrawn_one_stores_nothing() {
    let (folder, ana, _) = ana_and_ben();
    let ticket = ana.ok(&["--offline", "invite", "Dag", "--out=-", "--dimensions", "all"]);
    let other = Device::new(folder.path().join("other"));
    let request = beside(&ana, "other.muster-request");
    other.request_by_file(&ticket, "Eve", &request);
    ana.run(&["import", &request]);
    assert_eq!(
        [ana.snapshot().workspace.requests.len(), ana.snapshot().workspace.members.len()],
        [1, 2]
    );

    ana.ok(&["invite", "Dag", "--withdraw"]);
    other.ok(&["answer", QUESTION, "1", "--evidence", &large_file(&ana)]);
    other.ok(&["send"]);
    other.ok(&["export", &request, "--force"]);
    let refused = ana.run(&["import", &request]);
    assert!(refused.err.contains("withdrawn"), "{refused:?}");
    assert!(!has_large_file(&ana.dir));
}

#[test]
fn the_member_list_names_those_who_lack_a_removal() {
    let (_folder, ana, ben) = ana_and_ben();
    join_by_file(&ana, "Fred");
    ana.ok(&["member", "remove", "Fred", "--yes"]);
    let names_ben = || {
        ana.ok(&["member", "list"])
            .lines()
            .any(|it| it.contains("latest removal") && it.contains("Ben"))
    };
    assert!(names_ben());
    hand_over(&ana, &ben);
    hand_over(&ben, &ana);
    assert!(!names_ben());
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    assert!(!names_ben(), "a new role removes no one");
    join_by_file(&ana, "Gil");
    ana.ok(&["member", "remove", "Gil", "--yes"]);
    assert!(names_ben());
}

#[test]
fn an_invitation_asks_for_the_recovery_code_until_it_is_saved_elsewhere() {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.ok(&["init", "Harbour", "--me", "Ana"]);
    let asks = |args: &[&str]| ana.run(args).err.contains("recovery code");
    assert!(asks(&["--offline", "invite", "Ben", "--area", "management", "--out=-"]));
    let refused = ana.run(&["org", "recovery-code", ana.dir.join("code.txt").to_str().unwrap()]);
    assert!(refused.err.contains("must not be kept"), "{refused:?}");
    assert!(asks(&["status"]));
    ana.ok(&["org", "recovery-code", &beside(&ana, "code.txt")]);
    assert!(!asks(&["--offline", "invite", "Cleo", "--area", "management", "--out=-"]));

    // Asking again must not end the saved code without a word.
    let again = ana.run(&["org", "recovery-code"]);
    assert!(again.code == 3 && again.err.contains("--yes"), "{again:?}");
    ana.ok(&["restore", "--code", &beside(&ana, "code.txt")]);
}

#[test]
fn an_invitation_from_a_lost_and_removed_laptop_still_delivers() {
    let (folder, ana, ben) = ana_and_ben();
    let code = ana.new_recovery_code();
    let ticket = ana.ok(&["--offline", "invite", "Cleo", "--out=-", "--dimensions", "all"]);
    hand_over(&ana, &ben);
    let other = Device::new(folder.path().join("other"));
    other.create_org("Quay", "Zoe");
    fs::write(beside(&ana, "wrong.txt"), other.new_recovery_code()).unwrap();
    let restore = [
        "restore",
        &ben.export_bundle("copy"),
        "--me",
        "Ana",
        "--code",
        &beside(&ana, "wrong.txt"),
    ];
    let refused = Device::new(folder.path().join("new")).run(&restore);
    assert!(
        refused.code == 1
            && refused.err.contains("recovery code")
            && refused.err.lines().count() == 2,
        "{refused:?}"
    );
    let new = ana.restore_beside("new", &code, &[&ben.export_bundle("copy"), "--me", "Ana"]);
    new.ok(&["member", "remove", "--device", &ana.snapshot().workspace.device.short(), "--yes"]);
    let cleo = Device::new(folder.path().join("cleo"));
    let request = beside(&ana, "cleo.muster-request");
    cleo.request_by_file(&ticket, "Cleo", &request);
    cleo.ok(&["answer", QUESTION, "2", "--note", "Two people short"]);
    cleo.ok(&["send"]);
    cleo.ok(&["export", &request, "--force"]);
    new.ok(&["member", "accept", &request, "--yes"]);
    assert!(new.ok(&["discuss", QUESTION, "--early"]).contains("Two people short"));
}

#[test]
fn the_files_of_a_declined_person_and_of_an_erased_draft_are_deleted() {
    let (folder, ana, ben) = ana_and_ben();
    let ticket = ana.ok(&["--offline", "invite", "Dag", "--out=-", "--dimensions", "all"]);
    let other = Device::new(folder.path().join("other"));
    let request = beside(&ana, "other.muster-request");
    other.request_by_file(&ticket, "Eve", &request);
    for device in [&other, &ben] {
        device.ok(&["answer", QUESTION, "1", "--evidence", &large_file(&ana)]);
    }
    other.ok(&["send"]);
    other.ok(&["export", &request, "--force"]);
    ana.run(&["import", &request]);
    assert!(has_large_file(&ana.dir) && has_large_file(&ben.dir));
    ana.ok(&["resolve", "Eve", "--decline"]);
    ben.ok(&["answer", QUESTION, "--erase-note", "--yes"]);
    assert!(!has_large_file(&ana.dir) && !has_large_file(&ben.dir));
    assert!(ben.run(&["org", "delete", "Harbour"]).err.contains("1 answer that you haven't sent"));
}

#[test]
fn the_next_review_offers_what_was_never_sent_and_forgets_what_is_erased() {
    let (_folder, ana, ben) = ana_and_ben();
    ben.ok(&["answer", "S1", "1", "--note", "Harsh words"]);
    ben.ok(&["send"]);
    ben.ok(&["answer", "S2", "4"]);
    hand_over(&ben, &ana);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "Next"]);
    hand_over(&ana, &ben);
    assert!(ben.ok(&["status"]).contains("didn't arrive in time"));
    assert!(ben.ok(&["answer", "S2", "--confirm"]).contains("level 4"));
    assert!(ben.ok(&["answer", "S1", "--confirm"]).contains("Harsh words"));
    ben.ok(&["--review", "2026 H1", "answer", "S1", "--erase-note", "--yes"]);
    assert!(!ben.ok(&["answer", "S1"]).contains("Harsh words"));
}

#[test]
fn sending_only_the_changes_leads_to_the_other_answers_of_last_time() {
    let (_folder, ana, ben) = ana_and_ben();
    for question in ["S1", "S2", "S3"] {
        ben.ok(&["answer", question, "2"]);
    }
    assert!(!ben.run(&["send"]).err.contains("last time"));
    hand_over(&ben, &ana);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "Next"]);
    hand_over(&ana, &ben);
    ben.ok(&["answer", "S1", "3"]);
    let said = ben.run(&["send"]).err;
    assert!(said.contains("2 answers from last time") && said.contains("--confirm"), "{said}");
    ben.ok(&["answer", "--confirm"]);
    assert!(!ben.run(&["send"]).err.contains("last time"));
}
