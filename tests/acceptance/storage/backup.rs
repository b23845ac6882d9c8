//! The laptop dies: a backup folder and the recovery code bring back everything that was shown as
//! backed up. Muster explains backups once, and says how safe the data is.

use std::{
    fs,
    path::{Path, PathBuf},
    thread,
    time::Duration,
};

use crate::{
    storage::restore::{assert_guests_speak, fingerprint, lone_consultant, record_guest},
    support::devices::{CommandOutput, Device, read_files},
};

const ADVICE: &str = "Next, keep a backup: `muster folder add PATH --backup`";

/// Makes a folder beside the data folder, adds it as the backup, and returns its path.
pub(crate) fn add_backup(device: &Device) -> String {
    let folder = device.dir.with_file_name("stick");
    fs::create_dir(&folder).unwrap();
    let path = folder.to_str().unwrap().to_owned();
    device.ok(&["folder", "add", &path, "--backup"]);
    path
}

fn attach_minutes(device: &Device, guest: &str) {
    let file = device.dir.with_file_name(format!("{guest}.txt"));
    fs::write(&file, format!("minutes of {guest}")).unwrap();
    device.ok(&["answer", "S1", "--evidence", file.to_str().unwrap(), "--for", guest]);
}

fn is_backed_up(device: &Device) -> bool {
    device.ok(&["status"]).contains("“Harbour” is backed up in ")
}

/// Checks that each of `guests` has their answer and an intact attached file.
fn assert_complete(device: &Device, guests: &[&str]) {
    assert_guests_speak(device, guests);
    let verified = device.ok(&["verify"]);
    let files = format!("{} attached files checked, 0 not here", guests.len());
    assert!(verified.contains(&files) && verified.contains("All is well"), "{verified}");
}

fn contains_text(folder: &Path, text: &str) -> bool {
    read_files(folder).iter().any(|(_, bytes)| String::from_utf8_lossy(bytes).contains(text))
}

#[test]
fn the_folder_and_the_code_replace_a_laptop_that_dies_twice() {
    let (_folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    attach_minutes(&ana, "Dora");
    assert!(!is_backed_up(&ana));
    let backup = add_backup(&ana);
    record_guest(&ana, "Emil", 4);
    attach_minutes(&ana, "Emil");
    ana.ok(&["answer", "S2", "3"]);
    assert!(is_backed_up(&ana));
    let before = fingerprint(&ana);
    fs::remove_dir_all(&ana.dir).unwrap();
    for secret in [code.as_str(), "said by", "minutes of"] {
        assert!(!contains_text(Path::new(&backup), secret), "{secret}");
    }

    let laptop = ana.restore_beside("new", &code, &[&backup]);
    assert_eq!(fingerprint(&laptop), before);
    assert_complete(&laptop, &["Dora", "Emil"]);

    // The restored device backs up without being told, also beside a running program that is then
    // killed.
    let online = laptop.serve();
    laptop.ok(&["answer", "S2", "4", "--for", "Dora"]);
    record_guest(&laptop, "Fay", 1);
    attach_minutes(&laptop, "Fay");
    // The running program may be the one that writes, a moment later.
    let is_shown = (0..600).any(|_| {
        thread::sleep(Duration::from_millis(100));
        is_backed_up(&laptop)
    });
    assert!(is_shown, "{}", laptop.ok(&["status"]));
    let later = fingerprint(&laptop);
    assert_ne!(later, before);
    drop(online);
    fs::remove_dir_all(&laptop.dir).unwrap();

    let third = ana.restore_beside("third", &code, &[&backup]);
    assert_eq!(fingerprint(&third), later);
    assert_complete(&third, &["Dora", "Emil", "Fay"]);
}

#[test]
fn a_missing_backup_folder_is_named_and_catches_up_when_it_returns() {
    let (_folder, ana, code) = lone_consultant();
    let backup = add_backup(&ana);
    let away = ana.dir.with_file_name("away");
    fs::rename(&backup, &away).unwrap();
    record_guest(&ana, "Dora", 2);
    let status = ana.ok(&["status"]);
    assert!(status.contains("stick is missing") && !status.contains("is backed up"), "{status}");
    let doctor = ana.run(&["doctor"]);
    assert!(doctor.code == 1 && doctor.out.contains("WRONG  backup: "), "{doctor:?}");

    fs::rename(&away, &backup).unwrap();
    assert!(is_backed_up(&ana));
    let beside_data = format!("{backup}/code.txt");
    let refused = ana.run(&["org", "recovery-code", &beside_data]);
    assert!(refused.code == 1 && refused.err.contains("must not be kept in"), "{refused:?}");
    assert_guests_speak(&ana.restore_beside("new", &code, &[&backup]), &["Dora"]);
}

#[test]
fn a_recovery_code_in_a_folder_is_noticed_whichever_came_first() {
    let (folder, ana, code) = lone_consultant();
    for (name, file, options) in
        [("cloud", "code.txt", &["--backup"][..]), ("share", "Private/2026/key", &[])]
    {
        let path = folder.path().join(name);
        let file = path.join(file);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, &code).unwrap();
        let add = [&["folder", "add", path.to_str().unwrap()], options].concat();
        let refused = ana.run(&add);
        assert!(refused.code == 1 && refused.err.contains("must not be kept in"), "{refused:?}");
        assert_eq!(read_files(&path).len(), 1, "no data is written beside the code");

        fs::remove_file(&file).unwrap();
        ana.ok(&add);
        fs::write(&file, &code).unwrap();
        let doctor = ana.run(&["doctor"]);
        assert!(doctor.code == 1 && doctor.out.contains("must not be kept in"), "{doctor:?}");
        fs::remove_file(&file).unwrap();
    }
}

/// Returns the files in `backup` whose names begin with `prefix`.
fn files_named(backup: &str, prefix: &str) -> Vec<PathBuf> {
    let paths = read_files(Path::new(backup)).into_iter().map(|(path, _)| path);
    paths.filter(|it| it.file_name().unwrap().to_str().unwrap().starts_with(prefix)).collect()
}

fn restore(beside: &Device, name: &str, code: &str, backup: &str) -> (Device, CommandOutput) {
    let device = Device::new(beside.dir.with_file_name(name));
    let output = device.run_with_input(code, &["--offline", "restore", backup, "--me", "Ana"]);
    (device, output)
}

#[test]
fn a_restore_says_what_it_lacks_and_a_revocation_warns_of_it() {
    let (_folder, ana, code) = lone_consultant();
    let backup = add_backup(&ana);
    ana.ok(&["answer", "S1", "2"]);
    let before = files_named(&backup, "r-");
    ana.ok(&["answer", "S2", "2"]);
    let late = files_named(&backup, "r-").into_iter().find(|it| !before.contains(it)).unwrap();
    ana.ok(&["answer", "S3", "2"]);
    // Any later command on Ana's device would write the missing file again.
    let lost = ana.laptop_id("Ana");
    let away = ana.dir.with_file_name("away");
    fs::rename(&late, &away).unwrap();

    let (laptop, restored) = restore(&ana, "new", &code, &backup);
    assert!(restored.err.contains("Some changes are missing"), "{restored:?}");
    assert!(!restored.err.contains("--device"), "{restored:?}");
    let refused = laptop.run(&["--offline", "member", "remove", "--device", &lost]);
    assert!(refused.code == 3 && refused.err.contains("haven't arrived"), "{refused:?}");
    fs::rename(&away, &late).unwrap();
    assert_eq!(fingerprint(&laptop), fingerprint(&ana));

    let new_code = ana.new_recovery_code();
    let (third, refused) = restore(&ana, "third", &code, &backup);
    assert!(refused.code == 1 && refused.err.contains("has been replaced"), "{refused:?}");
    assert_eq!(third.json(&["org", "list"])["workspaces"], serde_json::json!([]));
    // The files for the old code are still there, and don't make the new one look outdated.
    assert_eq!(restore(&ana, "fourth", &new_code, &backup).1.code, 0);
    let insisting = ["--offline", "restore", &backup, "--me", "Ana", "--old-code"];
    let outdated = third.run_with_input(&code, &insisting);
    assert!(outdated.err.contains("has probably been replaced"), "{outdated:?}");
    assert!(!outdated.out.contains("keeps working"), "{outdated:?}");
}

#[test]
fn a_damaged_backup_is_not_blamed_on_the_code_and_verify_or_doctor_repairs_it() {
    damage_and_repair("verify", "All is well");
    damage_and_repair("doctor", "was incomplete; Muster has repaired the backup");
}

fn damage_and_repair(command: &str, expected: &str) {
    let (_folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    let backup = add_backup(&ana);
    // A failing stick changes neither the length nor the date of a file.
    for path in ["k-", "c-"].into_iter().flat_map(|it| files_named(&backup, it)) {
        let before = fs::metadata(&path).unwrap();
        fs::write(&path, vec![0; before.len().try_into().unwrap()]).unwrap();
        let file = fs::File::options().write(true).open(&path).unwrap();
        file.set_modified(before.modified().unwrap()).unwrap();
    }
    let (_, failed) = restore(&ana, "new", &code, &backup);
    assert!(failed.code == 1 && failed.err.contains("incomplete or damaged"), "{failed:?}");
    let repaired = ana.run(&[command]);
    assert!(repaired.out.contains(expected), "{repaired:?}");
    assert!(ana.ok(&["doctor"]).contains("found all changes and attached files"));
    assert_guests_speak(&ana.restore_beside("new", &code, &[&backup]), &["Dora"]);
}

#[test]
fn a_backup_is_suggested_by_the_status_and_once_when_the_first_review_is_finished() {
    let (_folder, ana, _code) = lone_consultant();
    let is_quiet = |command: &[&str]| {
        let CommandOutput { out, err, .. } = ana.run(command);
        ["backup", "recovery code", "key", "device only"]
            .iter()
            .all(|it| !out.contains(it) && !err.contains(it))
    };
    assert!(is_quiet(&["member", "add", "Dora", "--area", "management"]));
    assert!(ana.ok(&["status"]).contains("is on this device only"));
    ana.ok(&["answer", "S1", "2"]);
    let finished = ana.run(&["review", "finish", "--yes"]);
    assert!(finished.err.contains(ADVICE), "{finished:?}");
    assert!(is_quiet(&["result"]));
    assert!(ana.ok(&["doctor"]).contains("note   key: The key of “Harbour” is a plain file"));
}

#[test]
fn a_data_folder_in_a_cloud_folder_is_pointed_out() {
    let home = tempfile::tempdir().unwrap();
    let ana = Device::new(home.path().join("OneDrive - Harbour/muster"));
    ana.create_org("Harbour", "Ana");
    for command in [&["doctor"][..], &["status"]] {
        assert!(ana.ok(command).contains("The data folder is in OneDrive"), "{command:?}");
    }
}

#[cfg(unix)]
#[test]
fn no_address_or_answer_stays_readable_after_the_outgoing_mails_have_expired() {
    let (_folder, ana, _code) = lone_consultant();
    record_guest(&ana, "Dora", 3);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H1"]);
    ana.ok(&["ask", "Dora", "--address", "dora@example.com"]);
    let age_emails = |minutes: u64| {
        let outbox = fs::File::open(ana.log().with_file_name("requests")).unwrap();
        let written = outbox.metadata().unwrap().modified().unwrap();
        outbox.set_modified(written - Duration::from_mins(minutes)).unwrap();
        ana.ok(&["org", "list"]);
    };
    age_emails(50);
    assert!(["dora@example.com", "(last time 3)"].iter().all(|it| contains_text(&ana.dir, it)));
    age_emails(11);
    for text in ["dora@example.com", "(last time 3)", "said by", "Dora"] {
        assert!(!contains_text(&ana.dir, text), "{text}");
    }
    assert!(
        !ana.ok(&["ask", "Dora"]).contains("without an address"),
        "the address is kept, sealed"
    );
}
