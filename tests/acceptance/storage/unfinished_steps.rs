//! Muster doesn't call data erased or protected while a copy is left on the disk.
//!
//! Permissions don't stop an administrator, so these tests put a file in the place of a folder, or
//! the reverse.

use std::{fs, time::UNIX_EPOCH};

use crate::support::devices::{FRAMEWORK, Team, start_review};

const STILL_HERE: &str = "Erased content is still on this device";

#[test]
fn a_file_that_survives_an_erasure_is_reported_until_it_is_deleted() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", "S1", "2", "--note", "walnut"]);
    ana.ok(&["review", "finish", "--yes"]);
    let [stuck, other] = ["requests", "merged-log"].map(|it| ana.log().with_file_name(it));
    fs::write(&stuck, "").unwrap();
    fs::write(&other, "").unwrap();
    let output = ana.run(&["answer", "S1", "--erase-note", "--yes"]);
    assert_eq!((output.code, output.out.as_str()), (4, ""), "{output:?}");
    assert!(output.err.contains(STILL_HERE) && output.err.contains("requests"), "{output:?}");
    assert!(!other.exists(), "one failure doesn't keep other files");

    let later = ana.run(&["review", "list"]);
    assert!(later.code == 0 && later.err.contains(STILL_HERE), "{later:?}");
    let doctor = ana.run(&["doctor"]);
    assert!(doctor.code == 1 && doctor.out.contains(STILL_HERE), "{doctor:?}");

    fs::remove_file(&stuck).unwrap();
    fs::create_dir(&stuck).unwrap();
    assert!(!ana.run(&["review", "list"]).err.contains(STILL_HERE));
    assert!(!stuck.exists());
}

#[test]
fn a_device_that_receives_an_erasure_reports_its_own_failure() {
    let team = Team::new(&[]);
    team.ana.answer_and_finish();
    team.ana.erase_notes("2026 H2");
    fs::create_dir(team.ben.log().with_file_name("merged-log")).unwrap();
    let output = team.ben.run(&["import", &team.ana.export_bundle("all.bundle")]);
    assert!(output.code == 4 && output.err.contains(STILL_HERE), "{output:?}");
}

#[test]
fn key_copies_and_old_outgoing_mails_are_reported_while_the_workspace_is_locked() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    let protect = ["org", "protect", "passphrase"];
    assert_eq!(ana.run_with_input("seven ferries leave at dawn", &protect).code, 0);
    fs::create_dir(ana.log().with_file_name("key.new")).unwrap();
    fs::File::create(ana.log().with_file_name("requests"))
        .unwrap()
        .set_modified(UNIX_EPOCH)
        .unwrap();
    let doctor = ana.run(&["doctor"]);
    for text in ["An unprotected copy of the key", "Old email drafts"] {
        assert!(doctor.code == 1 && doctor.out.contains(text), "{doctor:?}");
    }
}
