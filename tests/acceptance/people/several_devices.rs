//! Answers that one person, Ben or Ana, gives on several devices: a second one, or a replacement
//! for a lost one. All answers that were submitted in time count.

use serde_json::{Value, json};

use crate::support::devices::{Device, Team};

const LOOPBACK_ONLY: [&str; 2] = ["--bind", "127.0.0.1"];

fn answer_all(device: &Device, answers: &[(&str, &str)]) {
    for (question, level) in answers {
        device.ok(&["--offline", "answer", question, level]);
    }
}

/// Returns the combined levels of S1 to S3 in the result, as text.
fn counted_values(device: &Device) -> [Value; 3] {
    let result = device.json(&["--offline", "result", "--early"]);
    ["staffing.roles", "staffing.capacity", "staffing.skills"]
        .map(|it| result["ratings"][it]["value"]["value"].clone())
}

/// Synchronises each of `devices` with `other`, twice: after the first time, devices distribute
/// keys by themselves, and the second time delivers them.
fn sync_twice(devices: &[&Device], other: &Device) {
    for device in devices.iter().chain(devices) {
        device.sync_with(other);
    }
}

/// Lets Ben join again with a ticket. Ana accepts his request.
fn rejoin(ana: &Device, ben: &Device, ticket: &str) {
    let join = [&LOOPBACK_ONLY[..], &["join", ticket]].concat();
    let online = ana.serve();
    assert_eq!(ben.json(&join)["joined"], false, "an owner has to decide");
    ana.ok(&["member", "accept", "Ben", "--yes"]);
    ben.ok(&join);
    drop(online);
}

#[test]
fn corrections_on_two_devices_both_count_and_a_conflict_is_reported() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    let phone = ben.add_phone();
    answer_all(ben, &[("S1", "3"), ("S2", "3"), ("S3", "3")]);
    ben.ok(&["--offline", "send"]);
    phone.sync_with(ben);
    ana.sync_with(ben);
    //           S1  S2  S3
    // submitted  3   3   3
    // laptop     1       2
    // phone          5   4
    answer_all(ben, &[("S1", "1"), ("S3", "2")]);
    ben.ok(&["--offline", "send"]);
    answer_all(&phone, &[("S2", "5"), ("S3", "4")]);
    phone.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    phone.sync_with(ana);

    // Ben sees on the phone that he gave two answers to S3; Ana sees that he has a conflict, but
    // not his answers.
    assert_eq!(phone.json_undecided(&["resolve"])["conflicts"].as_array().map(Vec::len), Some(1));
    assert!(ana.ok(&["resolve"]).contains("Ben gave different answers to the same question"));
    let asked = ana.run(&["--offline", "review", "end"]);
    assert!(asked.code == 3 && asked.err.contains("Two answers to the same question: Ben"));
    let before = counted_values(ana);
    // S3 has two answers, and either may count. Below, all devices have to agree on it.
    assert_eq!(before[..2], [json!("1"), json!("5")]);
    let output = ana.run(&["--offline", "review", "end", "--yes"]);
    assert!(output.code == 0 && output.err.contains("Two answers to the same question: Ben"));
    ben.sync_with(ana);
    phone.sync_with(ana);
    for device in [ana, ben, &phone] {
        assert_eq!(counted_values(device), before);
        assert_eq!(device.json(&["resolve"])["conflicts"], json!([]), "nothing can be chosen");
        assert!(device.ok(&["resolve"]).contains("Ben gave different answers to S3"));
        assert!(!device.ok(&["status"]).contains("too late"));
    }
    assert!(ben.ok(&["answer", "S3"]).contains("too late to choose between them"));
    let refused = ben.run(&["resolve", "S3", "2"]);
    assert!(refused.code == 2 && refused.err.contains("no waiting item"), "{refused:?}");
}

#[test]
fn answers_of_a_lost_laptop_count_beside_those_of_its_replacement() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    answer_all(ben, &[("S1", "3"), ("S2", "3"), ("S3", "3")]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    let lost = ana.laptop_id("Ben");
    let ticket = ana.invite(&["Ben"]);
    let laptop = Device::new(ben.dir.with_file_name("laptop"));
    rejoin(ana, &laptop, &ticket);
    ana.ok(&["member", "remove", "--device", &lost, "--yes"]);

    answer_all(&laptop, &[("S1", "5")]);
    laptop.ok(&["--offline", "send"]);
    laptop.sync_with(ana);
    let expected = ["5", "3", "3"].map(Value::from);
    assert_eq!(counted_values(ana), expected);
    ana.ok(&["--offline", "review", "end", "--yes"]);
    laptop.sync_with(ana);
    for device in [ana, &laptop] {
        assert_eq!(counted_values(device), expected);
        assert_eq!(device.json(&["result"])["sealed"], json!(false));
    }
}

#[test]
fn removing_a_device_or_its_user_names_the_invitations_that_end() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ana.promote(&["Ben"]);
    ben.sync_with(ana);
    ben.invite(&["Dora", "--dimensions", "staffing"]);
    ben.sync_with(ana);
    ana.invite(&["Emil", "--dimensions", "staffing"]);
    for target in [&["--device", &ana.laptop_id("Ben")][..], &["Ben"]] {
        let asked = ana.run(&[&["--offline", "member", "remove"], target].concat()).err;
        assert!(asked.contains("withdraws the invitation for Dora"), "{asked}");
    }
}

#[test]
fn answers_that_the_revoking_device_lacked_count_once_accepted() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    let phone = ben.add_phone();
    let online = ana.serve();
    // Ana's device learns of the phone before the phone calls it.
    ben.sync_to(&online);
    phone.sync_to(&online);
    answer_all(ben, &[("S1", "3"), ("S2", "3"), ("S3", "3")]);
    ben.ok(&["--offline", "send"]);
    ben.sync_to(&online);
    let lost = phone.laptop_id("Ben");

    // Without the network, the confirmation warns of the answers that the phone doesn't know.
    let asked = phone.run(&["--offline", "member", "remove", "--device", &lost]);
    assert!(
        asked.code == 3 && asked.err.contains("unless an owner accepts them: sync first"),
        "{asked:?}"
    );
    phone.run_online(&["member", "remove", "--device", &lost, "--yes"]);
    phone.sync_to(&online);
    drop(online);
    assert_eq!(counted_values(ana), ["3", "3", "3"].map(Value::from));
}

#[test]
fn concurrent_answers_on_an_old_and_a_new_laptop_are_shown_as_a_conflict() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    answer_all(ben, &[("S2", "3")]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    let ticket = ana.invite(&["Ben"]);
    let laptop = Device::new(ben.dir.with_file_name("laptop"));
    rejoin(ana, &laptop, &ticket);
    answer_all(ben, &[("S1", "2")]);
    answer_all(&laptop, &[("S1", "4")]);
    ben.ok(&["--offline", "send"]);
    laptop.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    sync_twice(&[ben, &laptop], ana);
    ben.sync_with(ana);
    for device in [ben, &laptop] {
        let conflicts = device.json_undecided(&["resolve"])["conflicts"].clone();
        assert_eq!(conflicts.as_array().map(Vec::len), Some(1), "{conflicts}");
        assert_eq!(conflicts[0]["values"].as_array().map(Vec::len), Some(2), "{conflicts}");
    }
}

/// Lets Ben submit answers while Ana replaces her laptop and the recovery code.
/// Returns Ana's new device, which has received them through Cleo.
fn submit_while_ana_moves(team: &Team) -> Device {
    let Team { ana, ben, cleo, .. } = team;
    answer_all(ben, &[("S1", "3"), ("S2", "3"), ("S3", "3")]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(cleo);
    let laptop = ana.laptop_id("Ana");
    let phone = ana.add_phone();
    phone.ok(&["--offline", "member", "remove", "--device", &laptop, "--yes"]);
    let code_file = ana.dir.with_file_name("recovery-code");
    phone.ok(&["org", "recovery-code", code_file.to_str().unwrap(), "--yes"]);
    cleo.ok(&["import", &ana.export_bundle("phone.bundle")]);
    sync_twice(&[cleo], &phone);
    phone
}

#[test]
fn answers_outlast_all_devices_and_the_code_that_their_author_knew() {
    let team = Team::new(&["--blind"]);
    let ana = submit_while_ana_moves(&team);
    ana.ok(&["member", "remove", "--device", &ana.laptop_id("Ben"), "--yes"]);
    ana.ok(&["--offline", "review", "end", "--yes"]);
    assert_eq!(counted_values(&ana), ["3", "3", "3"].map(Value::from));
    ana.ok(&["--offline", "review", "finish", "--yes"]);
}

#[test]
fn a_member_removed_by_mistake_can_return_on_the_same_device() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    answer_all(ben, &[("S1", "3")]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    ana.ok(&["member", "remove", "Ben", "--yes"]);
    let online = ana.serve();
    ben.run(&[&LOOPBACK_ONLY[..], &["sync", "--to", &online.address]].concat());
    drop(online);

    let ticket = ana.invite(&["Ben"]);
    let output = ben.run(&[&LOOPBACK_ONLY[..], &["join", &ticket]].concat());
    assert!(output.code == 1 && output.err.contains("This device was removed from “Harbour”"));
    // The message names these commands.
    let sheet = ben.dir.with_file_name("answers.csv");
    let sheet = sheet.to_str().unwrap();
    for command in [&["export", sheet][..], &["org", "delete", "Harbour", "--yes"]] {
        assert!(output.err.contains(&format!("muster {}", command[0])), "{output:?}");
        ben.ok(&[&["--offline"], command].concat());
    }
    rejoin(ana, ben, &ticket);
    assert!(output.err.contains("import"), "{output:?}");
    ben.ok(&["--offline", "import", sheet]);
    ben.sync_with(ana);
    assert_eq!(counted_values(ana)[0], json!("3"));
}
