//! Membership: changes of roles, lost devices, removal and return, with the real program over the
//! loopback network.

use std::fs;

use serde_json::Value;

use crate::support::devices::{CommandOutput, Device, Team, read_files};

const QUESTION: &str = "staffing.capacity";
/// Note of an answer that Ana gives after she removed Ben.
const SECRET: &str = "quince-marmalade";

/// Runs a command that may use the loopback network and reads `text` from its standard input.
fn run_online_with_input(device: &Device, text: &str, args: &[&str]) -> CommandOutput {
    device.run_with_input(text, &[&["--bind", "127.0.0.1"], args].concat())
}

/// Name, role, number of devices, and whether the member was removed.
type MemberSummary = (String, String, usize, bool);

fn members(device: &Device) -> Vec<MemberSummary> {
    let output = device.json(&["member", "list"]);
    let text = |it: &Value| it.as_str().unwrap().to_owned();
    let member = |it: &Value| {
        let devices = it["devices"].as_array().unwrap().len();
        (text(&it["name"]), text(&it["role"]), devices, it.get("removed").is_some())
    };
    let mut all: Vec<_> = output["members"].as_array().unwrap().iter().map(member).collect();
    all.sort();
    all
}

/// Returns the expected summary of a member who wasn't removed.
fn member(name: &str, role: &str, devices: usize) -> MemberSummary {
    (name.to_owned(), role.to_owned(), devices, false)
}

/// Returns whether `device` shows an answer to [`QUESTION`] with the note `note`.
fn can_read(device: &Device, note: &str) -> bool {
    device.run(&["discuss", QUESTION, "--early"]).out.contains(note)
}

#[test]
fn a_removed_member_keeps_their_data_and_receives_nothing_new() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.promote(&["Ben", "Cleo"]);
    ben.ok(&["answer", QUESTION, "2", "--note", "by Ben"]);
    ana.sync_with(ben);
    cleo.sync_with(ana);
    let asked = ana.run(&["member", "remove", "Ben"]);
    assert_eq!(asked.code, 3, "{asked:?}");
    assert!(asked.err.contains("keeps what is on their devices"), "{asked:?}");
    let not_an_owner = cleo.run(&["member", "remove", "Ben", "--yes"]);
    assert_eq!(not_an_owner.code, 1, "{not_an_owner:?}");
    ana.ok(&["member", "remove", "Ben", "--yes"]);
    ana.ok(&["answer", QUESTION, "4", "--note", SECRET]);

    // Ben gets it neither over the network nor by file.
    let online = ana.serve();
    let refused = run_online_with_input(ben, "", &["sync", "--to", &online.address]);
    assert!(!can_read(ben, SECRET), "{refused:?}");
    cleo.sync_to(&online);
    drop(online);
    assert!(can_read(cleo, SECRET));
    assert!(can_read(cleo, "by Ben"));
    let bundle = ben.dir.join("stick.bundle");
    ana.ok(&["export", bundle.to_str().unwrap()]);
    assert_eq!(ben.run(&["import", bundle.to_str().unwrap()]).code, 1);
    for (path, bytes) in read_files(&ben.dir) {
        let has_secret = bytes.windows(SECRET.len()).any(|it| it == SECRET.as_bytes());
        assert!(!has_secret, "{} contains the later answer", path.display());
    }
    for device in [ana, cleo] {
        let all_members = members(device);
        assert!(all_members.contains(&("Ben".to_owned(), "facilitator".to_owned(), 0, true)));
        device.ok(&["verify"]);
    }

    // A new invitation brings Ben back as the same person.
    let ticket = ana.invite(&["Ben"]);
    let _online = ana.serve();
    Device::new(ben.dir.with_file_name("tablet")).run_online(&["join", &ticket]);
    ana.ok(&["resolve", "Ben"]);
    assert!(members(ana).len() == 3 && members(ana).contains(&member("Ben", "facilitator", 1)));
}

#[test]
fn a_member_who_lost_all_devices_can_return_and_read_earlier_answers() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    let phone = Device::new(ben.dir.with_file_name("phone"));
    let ticket = ben.invite(&["me"]);
    let online = ben.serve();
    phone.run_online(&["join", &ticket, "--me", "Ben", "--device", "phone"]);
    phone.ok(&["answer", QUESTION, "2", "--note", "on the phone"]);
    phone.ok(&["--offline", "send", "--yes"]);
    phone.sync_to(&online);
    drop(online);
    ana.sync_with(ben);
    assert!(members(ana).contains(&member("Ben", "respondent", 2)));

    // The phone is lost, and its finder continues to write.
    assert_eq!(ben.run(&["member", "remove", "--device", "phone"]).code, 3);
    ben.ok(&["member", "remove", "--device", "phone", "--yes"]);
    ana.sync_with(ben);
    phone.ok(&["answer", QUESTION, "5", "--note", "by the thief"]);
    phone.ok(&["--offline", "send", "--yes"]);
    let online = ana.serve();
    run_online_with_input(&phone, "", &["sync", "--to", &online.address]);
    drop(online);
    assert!(members(ana).contains(&member("Ben", "respondent", 1)));
    assert!(can_read(ana, "on the phone"));
    assert!(!can_read(ana, "by the thief"));

    // Then Ben loses the laptop too. Ana invites him back, and compares the verification words.
    ana.ok(&["member", "remove", "--device", &ana.laptop_id("Ben"), "--yes"]);
    let ticket = ana.invite(&["Ben"]);
    let new_laptop = Device::new(ben.dir.with_file_name("anew"));
    let online = ana.serve();
    let join = ["--bind", "127.0.0.1", "join", &ticket, "--me", "Ben", "--device", "anew"];
    assert_eq!(new_laptop.json(&join)["joined"], false);
    drop(online);
    ana.ok(&["member", "accept", "Ben"]);
    let online = ana.serve();
    new_laptop.ok(&join);
    drop(online);
    assert!(members(&new_laptop).contains(&member("Ben", "respondent", 1)));
    assert_eq!(members(&new_laptop).len(), 3);

    // Ana's device gives the new laptop the keys of Ben's earlier answers.
    new_laptop.sync_with(ana);
    let answer = new_laptop.ok(&["answer", QUESTION]);
    assert!(answer.contains("on the phone") && !answer.contains("another device"), "{answer}");
    new_laptop.ok(&["answer", QUESTION, "3", "--note", "on the new one"]);
    new_laptop.ok(&["--offline", "send", "--yes"]);
    ana.sync_with(&new_laptop);
    assert!(can_read(ana, "on the new one"));
}

#[test]
fn the_recovery_code_restores_an_owner() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben, new_laptop] =
        ["ana", "ben", "new-laptop"].map(|it| Device::new(temp_dir.path().join(it)));
    let code = ana.create_org("Harbour", "Ana");
    let ticket = ana.invite(&["Ben"]);
    let online = ana.serve();
    ben.run_online(&["join", &ticket, "--me", "Ben"]);
    drop(online);

    // Ana lost her laptop. Ben, a respondent, admits her new device.
    let online = ben.serve();
    let without_address = run_online_with_input(&new_laptop, &code, &["restore"]);
    assert!(
        without_address.code == 2 && without_address.err.contains("muster restore"),
        "{without_address:?}"
    );
    let restore = ["restore", &online.address, "--me", "Ana", "--device", "new laptop"];
    let mistyped =
        run_online_with_input(&new_laptop, "0000-0000-0000-0000-0000-0000-0000", &restore);
    assert_eq!(mistyped.code, 1, "{mistyped:?}");
    let done = run_online_with_input(&new_laptop, &code, &restore);
    assert_eq!(done.code, 0, "{done:?}");
    drop(online);
    assert_eq!(members(&new_laptop), [member("Ana", "owner", 2), member("Ben", "respondent", 1)]);
    let lost = new_laptop.laptop_id("Ana");
    new_laptop.ok(&["member", "remove", "--device", &lost, "--yes"]);
    new_laptop.sync_with(&ben);
    for device in [&new_laptop, &ben] {
        assert_eq!(members(device), [member("Ana", "owner", 1), member("Ben", "respondent", 1)]);
    }

    // A lost code is replaced, and no longer works.
    let next = temp_dir.path().join("next");
    new_laptop.ok(&["org", "recovery-code", next.to_str().unwrap(), "--yes"]);
    new_laptop.sync_with(&ben);
    let refused = run_online_with_input(&ben, &code, &["restore"]);
    assert!(refused.code == 1 && refused.err.contains("was replaced by a new one"), "{refused:?}");
    let code = fs::read_to_string(&next).unwrap();

    // Making Ben an owner by command would need a confirmation. With the new code, he makes himself
    // one.
    assert_eq!(new_laptop.run(&["member", "edit", "Ben", "--role", "owner"]).code, 3);
    let done = run_online_with_input(&ben, &code.to_lowercase(), &["restore"]);
    assert_eq!(done.code, 0, "{done:?}");
    new_laptop.sync_with(&ben);
    assert_eq!(members(&new_laptop), [member("Ana", "owner", 1), member("Ben", "owner", 1)]);
    // Taking the role from an owner replaces the recovery code.
    assert_eq!(new_laptop.run(&["member", "edit", "Ben", "--role", "observer"]).code, 3);
    new_laptop.ok(&["member", "edit", "Ben", "--role", "observer", "--yes"]);
    assert_eq!(members(&new_laptop), [member("Ana", "owner", 1), member("Ben", "observer", 1)]);
    let refused = new_laptop.run(&["member", "remove", "me", "--yes"]);
    assert_eq!(refused.code, 1, "{refused:?}");
    assert!(refused.err.to_lowercase().contains("no owner would be left"), "{refused:?}");
}
