//! Any complete copy and the recovery code restore a workspace. Backups and copies of a device mix
//! nobody up.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::{
    intake::replies::code_of,
    support::devices::{Device, FRAMEWORK, Team, copy_folder, read_files},
};

/// Returns Ana, who is alone in a blind review, and her recovery code.
pub(crate) fn lone_consultant() -> (TempDir, Device, String) {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    let code = ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    ana.ok(&["review", "open", "2026 H1", "--blind"]);
    (folder, ana, code)
}

/// Adds the guest `name`, and records an answer to S1 whose note names them.
pub(crate) fn record_guest(device: &Device, name: &str, level: usize) {
    device.ok(&["member", "add", name, "--dimensions", "staffing"]);
    device.ok(&[
        "answer",
        "S1",
        &level.to_string(),
        "--for",
        name,
        "--note",
        &format!("said by {name}"),
    ]);
}

/// Checks that each of `guests` has only their own answers to S1.
pub(crate) fn assert_guests_speak(device: &Device, guests: &[&str]) {
    let history = device.ok(&["discuss", "S1", "--early"]);
    for name in guests {
        let lines: Vec<&str> = history
            .lines()
            .filter(|it| [": ", " ("].iter().any(|end| it.contains(&format!("  {name}{end}"))))
            .collect();
        let is_own = |it: &&str| it.contains(&format!("said by {name}"));
        assert!(!lines.is_empty() && lines.iter().all(is_own), "{name}: {history}");
    }
}

pub(crate) fn fingerprint(device: &Device) -> Value {
    let result = device.json(&["result", "--early"]);
    assert_eq!(result["sealed"], json!(false));
    assert!(result["fingerprint"].as_str().is_some_and(|it| !it.is_empty()), "{result}");
    result["fingerprint"].clone()
}

#[test]
fn a_bundle_and_the_code_replace_the_only_laptop_in_a_blind_review() {
    let (folder, ana, code) = lone_consultant();
    let guests = ["Dora", "Emil", "Fay", "Gus", "Hana", "Ivo", "Jon", "Kim"];
    for (index, name) in guests.iter().enumerate() {
        record_guest(&ana, name, index % 5 + 1);
    }
    for name in &guests[..3] {
        let file = folder.path().join(format!("{name}.txt"));
        fs::write(&file, format!("minutes of {name}")).unwrap();
        ana.ok(&["answer", "S1", "--evidence", file.to_str().unwrap(), "--for", name]);
    }
    ana.ok(&["ask", "Kim", "--address", "kim@example.com"]);
    let before = fingerprint(&ana);
    let request_code = code_of(&ana, "Kim");
    let bundle = ana.export_bundle("backup.bundle");
    fs::remove_dir_all(&ana.dir).unwrap();

    let laptop = ana.restore_beside("new", &code, &[&bundle]);
    assert_eq!(fingerprint(&laptop), before);
    assert_guests_speak(&laptop, &guests);
    let verified = laptop.ok(&["verify"]);
    assert!(
        verified.contains("3 attached files checked, 0 not here")
            && verified.contains("All is well"),
        "{verified}"
    );
    let reply = folder.path().join("reply.eml");
    fs::write(
        &reply,
        format!("From: kim@example.com\r\nSubject: Re: [{request_code}]\r\n\r\nS3 4\r\n"),
    )
    .unwrap();
    assert!(laptop.ok(&["import", reply.to_str().unwrap()]).contains("Kim"));

    laptop.ok(&["member", "remove", "--device", &laptop.laptop_id("Ana"), "--yes"]);
    laptop.ok(&["answer", "S2", "4", "--for", "Dora"]);
    record_guest(&laptop, "Lea", 2);
    laptop.ok(&["review", "end", "--yes"]);
    assert_eq!(laptop.json(&["result"])["coverage"]["people"], json!(9));
    assert_guests_speak(&laptop, &guests);
    let report = laptop.record();
    assert!(report.contains("The recovery code restored the device “new” for Ana"), "{report}");
    assert!(!report.contains("came from a device"), "nobody else held the code: {report}");
}

#[test]
fn a_restore_describes_the_copy_and_sends_nobody_to_colleagues_who_do_not_exist() {
    let (_folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    assert!(ana.ok(&["doctor"]).contains("note   backup: “Harbour” is on this device only"));
    let bundle = ana.export_bundle("backup.bundle");
    let restore = |name: &str, options: &[&str]| {
        let device = Device::new(ana.dir.with_file_name(name));
        let output =
            device.run_with_input(&code, &[options, &["restore", &bundle, "--me", "Ana"]].concat());
        assert_eq!(output.code, 0, "{output:?}");
        (device, output)
    };
    let latest_change = |name: &str| {
        let json: Value = serde_json::from_str(&restore(name, &["--json"]).1.out).unwrap();
        json["latest_change"].clone()
    };
    let first = latest_change("first");
    assert!(!first.is_null());
    assert_eq!(latest_change("second"), first, "the copy is as old as before");

    let (laptop, output) = restore("new", &[]);
    let holds = "It holds 2 people, 1 review, 1 answer and 0 attached files";
    assert!(output.out.contains(holds) && output.out.contains("code keeps working"), "{output:?}");
    assert!(output.out.contains("If you had a passphrase"), "{output:?}");
    assert!(output.err.contains("is lost, remove it"), "{output:?}");
    assert!(!laptop.ok(&["doctor"]).contains("on this device only"));
}

#[test]
fn revoking_the_only_other_device_looks_like_no_loss() {
    let (_folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    ana.ok(&["member", "add", "Emil", "--dimensions", "none"]);
    let laptop = ana.restore_beside("new", &code, &[&ana.export_bundle("backup.bundle")]);
    let lost = laptop.laptop_id("Ana");
    let asked = laptop.run(&["--offline", "member", "remove", "--device", &lost]);
    assert!(asked.code == 3 && asked.err.contains("still count"), "{asked:?}");
    assert!(asked.err.contains("To join again") && !asked.err.contains("sync"), "{asked:?}");
    let done = laptop.run(&["--offline", "member", "remove", "--device", &lost, "--yes"]);
    assert!(done.code == 0 && !done.err.contains("not count"), "{done:?}");

    let listed = laptop.ok(&["member", "list"]);
    let row = |name: &str| listed.lines().find(|it| it.starts_with(name)).unwrap();
    assert!(row("Dora").contains("recorded by Ana"), "{listed}");
    assert!(row("Emil").contains("answers through a facilitator"), "{listed}");
    assert!(listed.contains("It is this one") && !listed.contains("words"), "{listed}");
    let history = laptop.timeline();
    let revocations: Vec<&str> = history.lines().filter(|it| it.contains("removed")).collect();
    assert!(matches!(revocations[..], [it] if it.contains("their own device")), "{history}");
}

#[test]
fn a_copied_folder_and_a_bundle_with_a_passphrase_restore_too() {
    let (folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    let locked = folder.path().join("locked.bundle");
    let export = ["export", locked.to_str().unwrap(), "--passphrase", "-"];
    assert_eq!(ana.run_with_input("seven quiet harbours", &export).code, 0);
    let secrets = format!("{code}\nseven quiet harbours\n");
    assert_guests_speak(
        &ana.restore_beside("one", &secrets, &[locked.to_str().unwrap()]),
        &["Dora"],
    );

    // The key of the copy isn't needed, and the copy isn't changed.
    fs::remove_file(ana.log().with_file_name("key")).unwrap();
    let copy = read_files(&ana.dir);
    assert_guests_speak(&ana.restore_beside("two", &code, &[ana.dir.to_str().unwrap()]), &["Dora"]);
    assert_eq!(read_files(&ana.dir), copy);
}

#[test]
fn a_copied_folder_brings_back_answers_that_never_left_it_or_says_that_they_are_missing() {
    let (_folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    let source = [ana.dir.to_str().unwrap()];
    let copy = read_files(&ana.dir);
    assert_guests_speak(&ana.restore_beside("one", &code, &source), &["Dora"]);
    assert_eq!(read_files(&ana.dir), copy);

    let key = ana.log().with_file_name("key");
    let aside = ana.dir.with_file_name("key");
    fs::rename(&key, &aside).unwrap();
    let keyless = Device::new(ana.dir.with_file_name("two"));
    let restore = ["--offline", "restore", source[0], "--me", "Ana"];
    let output = keyless.run_with_input(&code, &restore);
    assert!(output.code == 0 && output.err.contains("up to 2 of the last changes"), "{output:?}");
    fs::rename(&aside, &key).unwrap();
    assert_eq!(keyless.run_with_input(&code, &restore).code, 0);
    assert_guests_speak(&keyless, &["Dora"]);

    // With a passphrase on the key, nothing waits in a closed data folder.
    let protect = ["org", "protect", "passphrase"];
    assert_eq!(ana.run_with_input("four kettles on a hill\n", &protect).code, 0);
    assert_guests_speak(&ana.restore_beside("three", &code, &source), &["Dora"]);
}

#[test]
fn the_code_replaces_a_forgotten_passphrase_only_on_request() {
    let (folder, ana, code) = lone_consultant();
    let (_other_folder, _, other_code) = lone_consultant();
    let shared = folder.path().join("shared");
    fs::create_dir(&shared).unwrap();
    ana.ok(&["folder", "add", shared.to_str().unwrap()]);
    let bundle = ana.export_bundle("backup.bundle");
    let protect = ["org", "protect", "passphrase"];
    assert_eq!(ana.run_with_input("four kettles on a hill\n", &protect).code, 0);
    let output = ana.run_with_input(
        "four kettles on a hill\n",
        &["--unlock", "-", "answer", "S1", "2", "--note", "after the backup"],
    );
    assert_eq!(output.code, 0, "{output:?}");
    let key = ana.log().with_file_name("key");
    let locked_key = fs::read(&key).unwrap();
    let locked_folder = key.parent().unwrap().to_str().unwrap();

    assert!(ana.run(&["status"]).err.contains("`muster restore`"));
    assert!(ana.run_with_input(&code, &["restore"]).err.contains(locked_folder));
    assert_eq!(ana.run_with_input(&code, &["restore", &bundle, "--me", "Ana"]).code, 1);
    let restore = ["restore", locked_folder, "--me", "Ana"];
    assert_eq!(ana.run_with_input(&other_code, &restore).code, 1);
    assert_eq!(fs::read(&key).unwrap(), locked_key);

    let output = ana.run_with_input(&code, &restore);
    assert_eq!(output.code, 0, "{output:?}");
    assert!(ana.ok(&["answer", "S1"]).contains("after the backup"));
    assert_eq!(ana.snapshot().sync.folders[0].path, shared);
}

#[test]
fn a_restore_that_can_not_work_says_why_and_leaves_nothing() {
    let (folder, ana, code) = lone_consultant();
    let (_other_folder, _, other_code) = lone_consultant();
    let bundle = ana.export_bundle("backup.bundle");
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    ana.ok(&["import", &ana.add_phone().export_bundle("phone.bundle")]);
    record_guest(&ana, "Dora", 2);
    ana.ok(&["export", &path("part.bundle"), "--for", "me"]);
    let bytes = fs::read(&bundle).unwrap();
    fs::write(path("cut.bundle"), &bytes[..bytes.len() - 100]).unwrap();
    fs::create_dir(path("empty")).unwrap();
    let laptop = Device::new(folder.path().join("new"));
    for (source, code, reason) in [
        (bundle.clone(), other_code.as_str(), "doesn’t open this backup"),
        (bundle.clone(), "", "not a recovery code"),
        (path("part.bundle"), &code, "only the changes one device was missing"),
        (path("cut.bundle"), &code, "truncated or altered"),
        (path("empty"), &code, "contains no organisation data"),
    ] {
        let output = laptop.run_with_input(code, &["restore", &source, "--me", "Ana"]);
        assert!(output.code == 1 && output.err.contains(reason), "{reason}: {output:?}");
        assert_eq!(laptop.json(&["org", "list"])["workspaces"], json!([]));
    }
    assert!(laptop.run(&["import", &bundle]).err.contains("muster restore"));
}

#[test]
fn guests_of_a_blind_review_come_back_from_a_respondent() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    let code = ana.new_recovery_code();
    record_guest(ana, "Dora", 2);
    ana.ok(&["answer", "S1", "3", "--note", "said by Ana"]);
    ana.sync_with(ben);
    let by_file = ana.restore_beside("by-file", &code, &[&ben.export_bundle("ben.bundle")]);
    let online = ben.serve();
    let by_network = ana.restore_beside("by-network", &code, &[&online.address]);
    drop(online);
    for laptop in [&by_file, &by_network] {
        assert_guests_speak(laptop, &["Dora", "Ana"]);
        assert_eq!(fingerprint(laptop), fingerprint(ana));
    }

    // Cleo has heard neither of the new code nor of this device. Ben, who knows the code, lets it
    // in.
    by_file.ok(&["answer", "S2", "4", "--for", "Dora"]);
    by_file.sync_with(ben);
    cleo.sync_with(ben);
    by_file.sync_with(cleo);
    assert!(cleo.ok(&["member", "list"]).contains("restored the device “by-file” for Ana"));
}

#[test]
fn one_of_several_owners_says_who_they_are_and_the_report_names_the_holder_of_the_code() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "owner", "--yes"]);
    ben.sync_with(ana);
    let code = ben.new_recovery_code();
    let bundle = ben.export_bundle("ben.bundle");
    let asked =
        Device::new(ana.dir.with_file_name("asked")).run_with_input(&code, &["restore", &bundle]);
    assert!(asked.code == 3 && asked.err.contains("Ana, Ben"), "{asked:?}");
    let as_ana = ana.restore_beside("spare", &code, &[&bundle, "--me", "Ana"]);
    as_ana.ok(&["answer", "S1", "5"]);
    let sentence = "Answers of Ana came from a device restored with the recovery code of Ben";
    assert!(as_ana.record().contains(sentence), "{}", as_ana.record());
}

#[test]
fn a_removed_owner_gets_nothing_with_the_old_code_and_an_old_bundle() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "owner", "--yes"]);
    ben.sync_with(ana);
    let old_code = ben.new_recovery_code();
    let old_bundle = ben.export_bundle("old.bundle");
    ben.sync_with(ana);
    let removal = ana.json(&["--offline", "member", "remove", "Ben", "--yes"]);
    ana.ok(&["answer", "S1", "2", "--note", "after the removal"]);
    cleo.sync_with(ana);

    let intruder = ana.restore_beside("intruder", &old_code, &[&old_bundle, "--me", "Ben"]);
    intruder.ok(&["--offline", "member", "remove", "Ana", "--yes"]);
    let takeover = intruder.export_bundle("takeover.bundle");
    assert!(cleo.run(&["import", &takeover]).err.contains("recovery code that was replaced"));
    assert_eq!(cleo.run(&["resolve", "intruder", "--yes"]).code, 2);
    cleo.sync_with(ana);
    for device in [ana, cleo] {
        let members = device.json(&["member", "list"])["members"].clone();
        assert!(members[0]["role"] == "owner" && members[0]["removed"].is_null(), "{members}");
        let ben = members.as_array().unwrap().iter().find(|it| it["name"] == "Ben").unwrap();
        assert!(ben["removed"].is_number() && ben["devices"] == json!([]), "{ben}");
        let online = device.serve();
        intruder.run(&["--bind", "127.0.0.1", "sync", "--for", "2s", "--to", &online.address]);
        let stranger = Device::new(ana.dir.with_file_name("stranger"));
        let refused = stranger.run_with_input(
            &old_code,
            &["--bind", "127.0.0.1", "restore", &online.address, "--me", "Ana"],
        );
        assert!(refused.code == 1 && refused.err.contains("replaced"), "{refused:?}");
    }
    let new_bundle = ana.export_bundle("new.bundle");
    assert_eq!(intruder.run(&["import", &new_bundle]).code, 1);
    for source in [new_bundle.as_str(), cleo.dir.to_str().unwrap()] {
        assert_eq!(intruder.run_with_input(&old_code, &["restore", source, "--me", "Ana"]).code, 1);
    }
    assert!(!intruder.record().contains("after the removal"));
    let heir = ana.restore_beside("heir", removal["recovery"].as_str().unwrap(), &[&new_bundle]);
    assert!(heir.record().contains("after the removal"));
}

#[test]
fn nobody_can_approve_a_restore_with_a_replaced_code() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    let leaked = ana.new_recovery_code();
    let old_bundle = ana.export_bundle("old.bundle");
    ana.new_recovery_code();
    ben.sync_with(ana);
    let intruder = ana.restore_beside("intruder", &leaked, &[&old_bundle]);
    let takeover = intruder.export_bundle("takeover.bundle");
    for device in [ben, ana] {
        assert!(device.run(&["import", &takeover]).err.contains("has no access"));
        assert_eq!(device.run(&["resolve", "intruder", "--yes"]).code, 2);
        let members = device.json(&["member", "list"])["members"].to_string();
        assert!(!members.contains("intruder"), "{members}");
    }
}

#[test]
fn an_owner_prevails_over_a_thief_who_replaced_the_code_if_members_follow_her() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    let code = ana.new_recovery_code();
    let backup = ana.export_bundle("backup.bundle");
    let stolen = ana.laptop_id("Ana");
    ana.new_recovery_code();
    ben.sync_with(ana);
    let rescue = ana.restore_beside("rescue", &code, &[&backup]);
    rescue.ok(&["--offline", "member", "remove", "--device", &stolen, "--yes"]);
    ben.run(&["import", &rescue.export_bundle("rescue.bundle")]);
    ben.ok(&["--offline", "resolve", "owners", "1", "--yes"]);
    let devices = ben.json(&["member", "list"])["members"][0]["devices"].clone();
    assert!(devices[0]["name"] == "rescue" && devices[1].is_null(), "{devices}");
}

#[test]
fn guests_added_before_and_after_going_back_to_a_backup_stay_apart() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    let [backup, clone] = ["backup", "clone"].map(|it| Device::new(ana.dir.with_file_name(it)));
    for copy in [&backup, &clone] {
        copy_folder(&ana.dir, &copy.dir);
    }
    for (device, name) in [(ana, "Emil"), (&backup, "Fay"), (&clone, "Gus")] {
        record_guest(device, name, 1);
    }
    for device in [ana, &clone, &backup] {
        device.sync_with(ben);
    }
    assert_guests_speak(&backup, &["Emil", "Fay", "Gus"]);
    backup.ok(&["answer", "S2", "3", "--for", "Emil"]);
}

#[test]
fn a_conflict_copy_of_the_log_is_merged() {
    let (_folder, ana, _) = lone_consultant();
    let other = Device::new(ana.dir.with_file_name("other"));
    copy_folder(&ana.dir, &other.dir);
    record_guest(&ana, "Dora", 2);
    record_guest(&other, "Emil", 4);
    fs::copy(other.log(), ana.log().with_file_name("log (conflicted copy 2026-05-04).sqlite"))
        .unwrap();
    let first = ana.run(&["member", "list"]);
    assert!(first.err.contains("conflict copy") && first.out.contains("Emil"), "{first:?}");
    assert_guests_speak(&ana, &["Dora", "Emil"]);
    assert_eq!(ana.run(&["member", "list"]).err, "");
}

#[test]
fn a_script_without_a_name_does_not_become_the_only_owner() {
    let (folder, ana, code) = lone_consultant();
    let laptop = Device::new(folder.path().join("new"));
    let asked = laptop.run_with_input(&code, &["restore", &ana.export_bundle("backup.bundle")]);
    assert!(asked.code == 3 && asked.err.contains("--yes"), "{asked:?}");
    assert_eq!(laptop.json(&["org", "list"])["workspaces"], json!([]));
}
