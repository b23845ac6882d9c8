//! Recovery after a power cut or a killed process: the next start completes interrupted work and
//! removes temporary files.

use std::fs;

use muster_sync::{
    format::envelope::VerifiedEnvelope,
    store::{EnvelopeStore as _, SalvagedLog, SqliteStore},
};
use serde_json::json;

use crate::support::devices::{Device, Team, copy_folder};

fn device_with_workspace(temp_dir: &tempfile::TempDir) -> Device {
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana
}

/// Removes all records from the log for whose number `keep` returns `false`. The first one has the
/// number 1.
fn keep_records(device: &Device, keep: impl Fn(usize) -> bool) {
    let listed = device.json(&["org", "list"]);
    let workspace = listed["workspaces"][0]["id"].as_str().unwrap().parse().unwrap();
    // Reading takes no lock. A program that another test is just starting would inherit one for a
    // moment.
    let records =
        SqliteStore::open_read_only(&device.log()).unwrap().records_after(0, usize::MAX).unwrap();
    let kept: Vec<VerifiedEnvelope> = (1..)
        .zip(&records)
        .filter(|(number, _)| keep(*number))
        .map(|(_, record)| record.verify_fully(workspace).unwrap())
        .collect();
    let replaced_log =
        SqliteStore::replace_with(&device.log(), &kept, &SalvagedLog::default()).unwrap();
    fs::remove_file(replaced_log).unwrap();
}

#[test]
fn a_workspace_whose_creation_was_interrupted_is_not_listed() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = device_with_workspace(&temp_dir);
    let folder = ana.log().parent().unwrap().to_owned();
    // A new workspace is written to a folder with the extension `new`, which is renamed at the end.
    let unfinished = folder.with_file_name("7".repeat(64)).with_extension("new");
    copy_folder(&folder, &unfinished);
    let listed = ana.json(&["org", "list"]);
    assert_eq!(listed["workspaces"].as_array().map(Vec::len), Some(1), "{listed}");
    assert_eq!(listed["unopened"], json!([]), "{listed}");
}

#[test]
fn a_workspace_without_its_key_is_removed_by_the_command_that_the_list_names() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = device_with_workspace(&temp_dir);
    let log = ana.log();
    fs::remove_file(log.with_file_name("key")).unwrap();
    let listed = ana.ok(&["org", "list"]);
    let mut command: Vec<&str> =
        listed.split('`').nth_back(1).unwrap().split(' ').skip(1).collect();
    assert_eq!(ana.run(&command).code, 3, "{listed}");
    assert!(log.exists());
    command.push("--yes");
    ana.ok(&command);
    assert!(!log.parent().unwrap().exists());
}

#[test]
fn interrupted_joining_continues_with_the_same_ticket_and_leaves_no_copy_of_the_key() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = device_with_workspace(&temp_dir);
    let ben = Device::new(temp_dir.path().join("ben"));
    let ticket = ana.invite(&["Ben"]);
    let online = ana.serve();
    ben.run_online(&["join", &ticket, "--me", "Ben"]);
    // Restores the state of a device that was switched off right after it was admitted.
    let key = fs::read(ben.log().with_file_name("key")).unwrap();
    let joining = ben.dir.join("joining");
    fs::create_dir_all(&joining).unwrap();
    fs::write(joining.join("0123456789abcdef"), &key).unwrap();
    keep_records(&ben, |number| number == 1);

    ben.run_online(&["join", &ticket, "--me", "Ben"]);
    drop(online);
    assert_eq!(ben.json(&["verify"])["ok"], json!(true));
    assert_eq!(fs::read_dir(&joining).unwrap().count(), 0, "no copy of the key is left");
    fs::write(joining.join("0123456789abcdef"), &key).unwrap();
    let output =
        ben.run_with_input("correct horse battery staple\n", &["org", "protect", "passphrase"]);
    assert_eq!(output.code, 0, "{output:?}");
    assert_eq!(fs::read_dir(&joining).unwrap().count(), 0, "no unprotected key is left");
    // Restores the state after an interrupted removal of the passphrase.
    let plain = ben.log().with_file_name("key.new");
    fs::write(&plain, &key).unwrap();
    ben.ok(&["org", "list"]);
    assert!(!plain.exists());
}

#[test]
fn missing_records_are_reported_until_they_arrive() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["--offline", "answer", "staffing.capacity", "2", "--note", "first"]);
    ben.ok(&["--offline", "answer", "staffing.skills", "3", "--note", "second"]);
    ana.sync_with(ben);
    let count = ben.json(&["verify"])["report"]["envelopes"].as_u64().unwrap();
    assert_eq!(ben.json(&["doctor"])["ok"], json!(true));

    // Removes the second to last record, so that the last one lacks its predecessor.
    let gap = usize::try_from(count).unwrap() - 1;
    keep_records(ben, |number| number != gap);
    let output = ben.run(&["verify"]);
    assert_eq!(output.code, 1, "{output:?}");
    assert!(output.out.contains("waiting for earlier ones"), "{output:?}");
    assert_eq!(ben.run(&["doctor"]).code, 1);
    ben.sync_with(ana);
    assert_eq!(ben.json(&["verify"])["ok"], json!(true));
    assert_eq!(ben.json(&["doctor"])["ok"], json!(true));
}
