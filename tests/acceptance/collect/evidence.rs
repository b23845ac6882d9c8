//! Evidence: links and attached files. Files are encrypted, fetched from any device that has them,
//! and reported if they are missing or damaged. A passphrase can protect the key file of a device.

use std::{collections::BTreeSet, fs, path::PathBuf};

use muster_core::text::advice;
use muster_sync::{node::state::delivery::DeliveryStage, transport::attachments::FileStatus};
use muster_world::rng::SeededRng;
use serde_json::json;

use crate::support::devices::{Device, Team};

const QUESTION: &str = "staffing.capacity";

/// Returns random bytes, which can't be compressed.
fn incompressible_bytes(len: usize) -> Vec<u8> {
    SeededRng::new(7).bytes(len)
}

/// Answers [`QUESTION`] on `device`, and attaches a file to the answer. Returns the file's id.
pub(crate) fn attach(device: &Device, name: &str, bytes: &[u8]) -> String {
    device.ok(&["--offline", "answer", QUESTION, "2"]);
    let path = device.dir.join(name);
    fs::write(&path, bytes).unwrap();
    device.ok(&["--offline", "answer", QUESTION, "--evidence", path.to_str().unwrap()]);
    fs::remove_file(path).unwrap();
    let review = device.review();
    let me = device.snapshot().workspace.me.unwrap();
    if review.lanes[&me].drafts.is_some() {
        device.ok(&["--offline", "send"]);
    }
    review.lanes[&me].files().filter(|it| it.name == name).last().unwrap().id.to_string()
}

/// Returns the status of each file that `device` knows.
fn file_statuses(device: &Device) -> Vec<FileStatus> {
    let synced = device.snapshot();
    let review = device.review();
    let files = review.lanes.values().flat_map(|lane| lane.files().map(|it| it.id));
    let files: BTreeSet<_> = files.collect();
    files
        .into_iter()
        .map(|id| synced.sync.files.get(&id).map_or(FileStatus::Missing, |it| it.status))
        .collect()
}

/// Returns the content of an attached file, or the sentence that says why it can't be opened.
fn open_file(device: &Device, id: &str) -> Result<Vec<u8>, String> {
    let opened = device.with_node(async |node| {
        node.open_file(
            crate::support::in_process::only_workspace(node).workspace.id,
            id.parse().unwrap(),
        )
        .await
    });
    opened.map(|it| it.bytes).map_err(|err| advice::on_command(&err).headline)
}

/// Returns the content of an attached file.
pub(crate) fn fetch_file(device: &Device, id: &str) -> Vec<u8> {
    open_file(device, id).unwrap()
}

/// Returns the paths of the attached files that `device` stores.
pub(crate) fn stored_files(device: &Device) -> Vec<PathBuf> {
    let folder = device.log().with_file_name("files");
    let Ok(entries) = fs::read_dir(folder) else { return Vec::new() };
    entries.map(|it| it.unwrap().path()).collect()
}

#[test]
fn a_file_reaches_only_members_who_can_read_the_answer() {
    let team = Team::new(&["--blind"]);
    let bytes = incompressible_bytes(700_000);
    let id = attach(&team.ben, "minutes.pdf", &bytes);
    assert_eq!(file_statuses(&team.ben), [FileStatus::Here]);
    team.ben.sync_with(&team.ana);
    team.cleo.sync_with(&team.ana);
    // Ana is a facilitator who hasn't answered yet; Cleo is a respondent of the blind review.
    assert_eq!(file_statuses(&team.ana), []);
    assert_eq!(fetch_file(&team.ana, &id), bytes);
    assert_eq!(file_statuses(&team.cleo), []);
    assert_eq!(stored_files(&team.cleo), Vec::<PathBuf>::new());
    assert!(open_file(&team.cleo, &id).is_err());

    team.ana.ok(&["--offline", "review", "end", "--yes"]);
    team.cleo.sync_with(&team.ana);
    assert_eq!(stored_files(&team.cleo), Vec::<PathBuf>::new(), "Cleo is a respondent");
    team.ana.promote(&["Cleo"]);
    team.cleo.sync_with(&team.ana);
    assert_eq!(fetch_file(&team.cleo, &id), bytes);
    assert_eq!(file_statuses(&team.cleo), [FileStatus::Here]);
}

#[test]
fn a_sync_file_for_a_member_brings_the_same_files_as_a_connection() {
    let team = Team::new(&[]);
    for (device, name) in [(&team.ana, "budget"), (&team.ben, "rota"), (&team.cleo, "minutes")] {
        attach(device, name, name.as_bytes());
    }
    team.ben.sync_with(&team.ana);
    for (is_facilitator, expected) in [(false, 1), (true, 3)] {
        if is_facilitator {
            team.ana.promote(&["Cleo"]);
        }
        let by_file = team.copy();
        let by_connection = team.copy();
        let path = by_file.ana.dir.join("cleo.bundle");
        by_file.ana.ok(&["--offline", "export", path.to_str().unwrap(), "--for", "Cleo"]);
        by_file.cleo.ok(&["--offline", "import", path.to_str().unwrap()]);
        by_connection.cleo.sync_with(&by_connection.ana);
        assert_eq!(stored_files(&by_file.cleo).len(), expected);
        assert_eq!(stored_files(&by_connection.cleo).len(), expected);
    }
}

#[test]
fn answers_are_not_delivered_until_their_file_is() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    attach(ben, "rota.pdf", &incompressible_bytes(300_000));
    ben.ok(&["--offline", "send"]);
    let status = || {
        let sync = &ben.snapshot().sync;
        let delivery = sync.deliveries[&ben.review().id];
        let peer = sync.peers.values().find(|it| it.member == delivery.facilitator).unwrap();
        (delivery.stage == DeliveryStage::Delivered, peer.has_everything)
    };

    // The first connection carries the answers alone, like one that ends early.
    let stored = stored_files(ben).remove(0);
    let aside = ben.dir.join("aside");
    fs::rename(&stored, &aside).unwrap();
    ben.sync_with(ana);
    fs::rename(&aside, &stored).unwrap();
    assert_eq!(status(), (false, false));

    ben.sync_with(ana);
    assert_eq!(stored_files(ana).len(), 1);
    assert_eq!(status(), (true, true));
}

#[test]
fn damaged_and_missing_files_are_reported_and_fetched_again() {
    let team = Team::new(&[]);
    let bytes = incompressible_bytes(300_000);
    let id = attach(&team.ben, "log.txt", &bytes);
    team.ben.sync_with(&team.ana);
    for path in stored_files(&team.ana) {
        let mut damaged = fs::read(&path).unwrap();
        let at = damaged.len() - 9;
        damaged[at] ^= 1;
        fs::write(path, damaged).unwrap();
    }
    assert!(open_file(&team.ana, &id).unwrap_err().contains("The file is damaged on this device"));
    let output = team.ana.run(&["--offline", "verify"]);
    assert_eq!(output.code, 1);
    assert!(output.out.contains("“log.txt” is damaged"), "{}", output.out);

    for path in stored_files(&team.ana) {
        fs::remove_file(path).unwrap();
    }
    assert_eq!(file_statuses(&team.ana), [FileStatus::Missing]);
    let output = team.ana.run(&["--offline", "verify"]);
    assert!(output.code == 1 && output.out.contains("“log.txt” is not on"), "{output:?}");

    team.ana.sync_with(&team.ben);
    assert_eq!(fetch_file(&team.ana, &id), bytes);
    team.ana.ok(&["--offline", "verify"]);
}

#[test]
fn bundles_with_files_can_be_imported_in_any_order() {
    let team = Team::new(&["--blind"]);
    let first = incompressible_bytes(150_000);
    let second = b"a short note".to_vec();
    let one = attach(&team.ben, "one", &first);
    let two = attach(&team.ben, "two", &second);
    team.ben.sync_with(&team.ana);
    let early = team.ana.dir.join("early.bundle");
    team.ana.ok(&["export", early.to_str().unwrap()]);
    team.ana.ok(&["--offline", "review", "end", "--yes"]);
    team.ana.promote(&["Cleo"]);
    let late = team.ana.dir.join("late.bundle");
    let request = ["export", late.to_str().unwrap(), "--for", "Cleo"];
    let output = team.ana.json(&request);
    assert_eq!((&output["files"], &output["files_left_out"]), (&json!(2), &json!(0)));

    let orders = [[&early, &late], [&late, &early]];
    for order in orders {
        let copy = team.copy();
        for file in order {
            copy.cleo.ok(&["import", file.to_str().unwrap()]);
        }
        assert_eq!(fetch_file(&copy.cleo, &one), first);
        assert_eq!(fetch_file(&copy.cleo, &two), second);
        let again = copy.cleo.json(&["import", late.to_str().unwrap()]);
        assert_eq!(again["summary"]["new_files"], json!(0));
    }
    // A device that has the files lists them in its bundles, so they aren't packed for it.
    team.ana.ok(&["import", &team.ben.export_bundle("ben.bundle")]);
    let spare = team.ana.dir.join("spare.bundle");
    let request = ["export", spare.to_str().unwrap(), "--for", "Ben"];
    assert_eq!(team.ana.json(&request)["files"], json!(0));
}

#[test]
fn evidence_can_be_added_listed_and_removed_and_invalid_commands_change_nothing() {
    let team = Team::new(&[]);
    let ben = &team.ben;
    let early = ben.run(&["--offline", "answer", QUESTION, "--evidence", "https://example.org"]);
    assert_eq!(early.code, 2, "{early:?}");
    attach(ben, "plan.txt", b"the plan");
    let link = ["answer", QUESTION, "--evidence", "https://example.org/runs"];
    ben.ok(&[&["--offline"], &link[..], &["--date", "2026-05-01"]].concat());
    let listed = ben.json(&["answer", QUESTION]);
    assert_eq!(ben.run(&["answer", QUESTION, "5", "--evidence", "missing.pdf"]).code, 1);
    assert_eq!(ben.json(&["answer", QUESTION]), listed);
    assert!(!listed.to_string().contains("key"), "{listed}");

    // Evidence is kept when the level changes.
    assert!(ben.ok(&["answer", QUESTION, "3"]).contains("plan.txt"));
    ben.remove_evidence(QUESTION, None);
    let rest = ben.json(&["answer", QUESTION])["values"][0]["answer"]["evidence"].take();
    assert_eq!(rest, json!(["https://example.org/runs (2026-05-01)"]));
    // A test proves only the level that was tested.
    let tested = ["--basis", "tested", "--date", "2026-03-01"];
    ben.ok(&[&["--offline", "answer", QUESTION, "2"][..], &tested].concat());
    let output = ben.run(&["--offline", "answer", QUESTION, "4"]);
    assert!(
        output.err.contains("“tested 2026-03-01” was the basis of your previous answer"),
        "{output:?}"
    );
    let answer = ben.json(&["answer", QUESTION])["values"][0]["answer"].clone();
    assert_eq!(answer["basis"], json!("claimed"), "{answer}");
}

#[test]
fn after_the_reveal_added_evidence_is_marked_as_late_and_removed_evidence_still_counts() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["--offline", "answer", QUESTION, "4", "--evidence", "list of December"]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    ana.ok(&["--offline", "review", "end", "--yes"]);
    ben.sync_with(ana);
    ben.remove_evidence(QUESTION, None);
    ben.ok(&["--offline", "answer", QUESTION, "--evidence", "https://example.org/new"]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    for device in [ana, ben] {
        let listing = device.ok(&["discuss", QUESTION]);
        assert!(listing.contains("stands\n    Evidence: list of December"), "{listing}");
        assert!(listing.contains("not counted yet\n    Evidence: https:"), "{listing}");
    }
}

#[test]
fn an_exported_and_imported_sheet_keeps_attached_files() {
    let team = Team::new(&[]);
    let id = attach(&team.ben, "plan.txt", b"the plan");
    let sheet = team.ben.dir.join("sheet.csv");
    let sheet = sheet.to_str().unwrap();
    team.ben.ok(&["--offline", "export", sheet]);
    assert!(!fs::read_to_string(sheet).unwrap().contains("muster-evidence"));
    let output = team.ben.json(&["--offline", "import", sheet]);
    assert_eq!((&output["same"], &output["changes"]), (&json!(1), &json!([])));
    assert_eq!(fetch_file(&team.ben, &id), b"the plan");
}

#[test]
fn a_protected_key_file_opens_only_with_its_passphrase() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    let passphrase_file = temp_dir.path().join("passphrase");
    let wrong = temp_dir.path().join("wrong");
    fs::write(&passphrase_file, "four kettles on a hill\n").unwrap();
    fs::write(&wrong, "four kettles in a mill\n").unwrap();
    let output = ana.run_with_input("four kettles on a hill\n", &["org", "protect", "passphrase"]);
    assert_eq!(output.code, 0, "{output:?}");
    let key = ana.log().with_file_name("key");
    let protected = fs::read(&key).unwrap();
    assert!(protected.starts_with(b"age-encryption.org/v1\n"));

    let locked = ana.run(&["status"]);
    assert_eq!(locked.code, 1);
    assert!(locked.err.contains("protected by a passphrase"), "{}", locked.err);
    let refused = ana.run(&["--passphrase-file", wrong.to_str().unwrap(), "status"]);
    assert!(refused.err.contains("does not open the key file"), "{}", refused.err);
    assert_eq!(fs::read(&key).unwrap(), protected, "nothing changed");
    let file = ["--passphrase-file", passphrase_file.to_str().unwrap()];
    let output = ana.ok(&[&file[..], &["status"]].concat());
    assert!(output.contains("Harbour"), "{output}");
    let output = ana.run_with_input("four kettles on a hill\n", &["--unlock", "-", "status"]);
    assert_eq!(output.code, 0, "{output:?}");

    ana.ok(&[&file[..], &["org", "protect", "none"]].concat());
    assert!(ana.ok(&["status"]).contains("Harbour"));
}
