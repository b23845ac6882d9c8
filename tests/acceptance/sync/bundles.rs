//! Synchronisation by bundle, without a network.

use std::{fmt::Write as _, fs};

use expect_test::expect;
use muster_sync::{format::keys::identity::Identity, replica::Replica, store::SqliteStore};
use serde_json::Value;

use crate::support::devices::{Device, Team};

fn path(temp_dir: &tempfile::TempDir, name: &str) -> String {
    temp_dir.path().join(name).with_extension("bundle").to_str().unwrap().to_owned()
}

/// Opens the log of the device's only workspace without starting its node.
fn open_replica(device: &Device) -> Replica {
    let listed = device.json(&["org", "list"]);
    let workspace = listed["workspaces"][0]["id"].as_str().unwrap().parse().unwrap();
    let identity = Identity::load(&device.log().with_file_name("key")).unwrap();
    let store = SqliteStore::open_existing(&device.log()).unwrap();
    let store = store.with_local_key(identity.local_key());
    Replica::open(workspace, identity, Box::new(store)).unwrap()
}

/// Returns the fingerprint, the tier and the dimensions of the result.
fn result(device: &Device) -> (Value, Value, Value) {
    let mut output = device.json(&["result"]);
    let mut take = |key: &str| output.get_mut(key).map(Value::take).unwrap();
    (take("fingerprint"), take("tier"), take("dimensions"))
}

#[test]
fn bundles_in_both_directions_give_both_devices_the_same_result() {
    let team = Team::new(&[]);
    team.ben.ok(&["answer", "staffing.capacity", "2", "--note", "two vacancies"]);
    team.ana.ok(&["answer", "staffing.capacity", "4"]);
    let temp_dir = tempfile::tempdir().unwrap();
    let [for_ben, for_ana] = ["for-ben", "for-ana"].map(|it| path(&temp_dir, it));

    team.ana.ok(&["export", &for_ben, "--for", "Ben"]);
    let before = team.ben.json(&["verify"]);
    let preview = team.ben.ok(&["import", &for_ben, "--dry-run"]);
    assert!(preview.contains("would bring 1 answer"), "{preview}");
    assert_eq!(team.ben.json(&["verify"]), before, "a dry run changes nothing");
    let imported = team.ben.ok(&["import", &for_ben]);
    assert!(imported.contains("brought 1 answer"), "{imported}");
    let again = team.ben.ok(&["import", &for_ben]);
    assert!(again.contains("brought nothing new"), "{again}");

    team.ben.ok(&["export", &for_ana]);
    team.ana.ok(&["import", &for_ana]);
    assert_eq!(result(&team.ana), result(&team.ben));
    assert!(team.ana.ok(&["discuss"]).contains("two vacancies"));
}

#[test]
fn a_device_stopped_during_the_reveal_publishes_its_key_with_the_next_bundle() {
    let team = Team::new(&["--blind"]);
    team.ben.add_and_revoke_phone();
    // Ben doesn't know that Cleo has become a facilitator, so she gets no key.
    team.ana.ok(&["member", "edit", "Cleo", "--role", "facilitator"]);
    team.cleo.sync_with(&team.ana);
    team.ben.ok(&["answer", "staffing.capacity", "2", "--note", "two vacancies"]);
    team.ben.ok(&["--offline", "send"]);
    team.cleo.ok(&["import", &team.ben.export_bundle("answers.bundle")]);
    team.cleo.ok(&["review", "end", "--yes"]);
    let temp_dir = tempfile::tempdir().unwrap();
    let [for_ben, for_cleo] = ["for-ben", "for-cleo"].map(|it| path(&temp_dir, it));
    team.cleo.ok(&["export", &for_ben]);

    // Ben's device stores the reveal, but stops before it publishes the key of his answers.
    let mut replica = open_replica(&team.ben);
    let opened = replica.open_bundle(&fs::read(&for_ben).unwrap(), None).unwrap();
    assert!(replica.import_records(&opened.records).unwrap().refused.is_empty());
    drop(replica);

    team.ben.ok(&["export", &for_cleo]);
    let read = || team.cleo.ok(&["discuss", "staffing.capacity"]);
    assert!(!read().contains("two vacancies"), "Ben's device has not published its key yet");
    team.cleo.ok(&["import", &for_cleo]);
    assert!(read().contains("two vacancies"), "{}", read());
    assert_eq!(result(&team.cleo), result(&team.ben));
}

#[test]
fn an_unsuitable_file_is_refused_and_changes_nothing() {
    let team = Team::new(&[]);
    let temp_dir = tempfile::tempdir().unwrap();
    let good = path(&temp_dir, "good");
    team.ana.ok(&["export", &good]);
    let bytes = fs::read(&good).unwrap();
    let [damaged, other, foreign] = ["damaged", "other", "foreign"].map(|it| path(&temp_dir, it));
    fs::write(&damaged, &bytes[..bytes.len() / 2]).unwrap();
    fs::write(&other, "a letter").unwrap();
    let zoe = Device::new(temp_dir.path().join("zoe"));
    zoe.create_org("Quay", "Zoe");
    zoe.ok(&["export", &foreign]);

    let mut output = String::new();
    for (device, args) in [
        (&team.ben, ["import", &damaged]),
        (&team.ben, ["import", &other]),
        (&team.ben, ["import", &foreign]),
        (&zoe, ["import", &good]),
        (&team.ana, ["export", &good]),
    ] {
        let result = device.run(&args);
        let headline = result.err.lines().next().unwrap_or_default();
        let headline = headline.replace(temp_dir.path().to_str().unwrap(), "PLACE");
        writeln!(output, "{} {headline}", result.code).unwrap();
    }
    expect![[r"
        1 muster: The file was truncated or altered.
        1 muster: This is not a Muster sync file.
        1 muster: There is no such organisation on this device.
        1 muster: There is no such organisation on this device.
        1 muster: PLACE/good.bundle already exists.
    "]]
    .assert_eq(&output);
}
