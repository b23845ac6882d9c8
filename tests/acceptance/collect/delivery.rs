//! A respondent is told that they are done only once a facilitator has their answers, and replies
//! by file are small.

use std::{fs, path::Path};

use muster_sync::{node, transport::folder::FolderKind};
use muster_window_tests::node_options;
use serde_json::json;
use tempfile::TempDir;

use crate::support::devices::{Device, FRAMEWORK, Team, copy_folder};

const QUESTION: &str = "staffing.capacity";

pub(crate) fn beside(device: &Device, name: &str) -> String {
    device.dir.with_file_name(name).to_str().unwrap().to_owned()
}

/// Lets `name` join the workspace of `ana` by file, with all questions of the open review.
pub(crate) fn join_by_file(ana: &Device, name: &str) -> Device {
    let device = Device::new(ana.dir.with_file_name(name));
    let ticket = ana.ok(&["--offline", "invite", name, "--out=-", "--dimensions", "all"]);
    let request = beside(ana, &format!("{name}.request"));
    device.request_by_file(&ticket, name, &request);
    ana.ok(&["--offline", "member", "accept", &request]);
    device.ok(&["import", &beside(ana, &format!("{name}.muster-bundle"))]);
    device
}

/// Returns Ana, who runs a blind review, and Ben, who joined by file and has no network.
pub(crate) fn ana_and_ben() -> (TempDir, Device, Device) {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    ana.ok(&["review", "open", "2026 H1", "--blind", "--assign", "me=all"]);
    let ben = join_by_file(&ana, "Ben");
    (folder, ana, ben)
}

/// Writes a bundle with the changes that `recipient` lacks, and returns its path.
fn export_for(device: &Device, recipient: &str) -> String {
    let path = beside(device, &format!("for-{recipient}.muster-bundle"));
    device.ok(&["export", &path, "--for", recipient, "--force"]);
    path
}

/// Returns `saved`, `sent` or `delivered`.
pub(crate) fn state(device: &Device) -> String {
    device.json(&["status"])["delivery"]["state"].as_str().unwrap().to_owned()
}

fn answer_and_submit(device: &Device) -> String {
    device.ok(&["answer", QUESTION, "2"]);
    device.ok(&["send"])
}

/// Returns the lines of `output` after the first `skipped`.
fn lines_after(output: &str, skipped: usize) -> String {
    output.lines().skip(skipped).collect::<Vec<_>>().join("\n")
}

#[test]
fn ending_is_not_the_next_step_while_somebody_is_invited() {
    let (_folder, ana, ben) = ana_and_ben();
    answer_and_submit(&ana);
    answer_and_submit(&ben);
    ana.ok(&["import", &export_for(&ben, "Ana")]);
    ana.ok(&["--offline", "invite", "Cai", "--out=-", "--dimensions", "all"]);
    let status = ana.run(&["status"]);
    // Ben has sent only one answer, and is waited for too.
    assert!(status.err.contains("Next: nothing. Waiting for 2 people"), "{status:?}");
}

#[test]
fn answers_by_file_are_saved_then_sent_then_delivered() {
    let (_folder, ana, ben) = ana_and_ben();
    assert!(!ben.ok(&["status"]).contains("done"));
    let submitted = answer_and_submit(&ben);
    assert!(submitted.contains("Send your answers to Ana:") && !submitted.contains("done"));
    assert!(submitted.contains("`muster export answers.muster-bundle --for Ana`"), "{submitted}");
    assert!(ben.ok(&["status"]).contains("Send your answers to Ana:"));
    assert_eq!(state(&ben), "saved");

    let unwritable = beside(&ben, "missing/answers.muster-bundle");
    assert_ne!(ben.run(&["export", &unwritable, "--for", "Ana"]).code, 0);
    assert_eq!(state(&ben), "saved", "no file was written");
    let answers = export_for(&ben, "Ana");
    assert_eq!(state(&ben), "sent");
    ben.ok(&["import", &export_for(&ana, "Ben")]);
    assert_eq!(state(&ben), "sent", "Ana wrote that bundle before she had the answers");

    assert_eq!(lines_after(&ana.ok(&["import", &answers]), 1), "");
    let confirmed = ben.run(&["import", &export_for(&ana, "Ben")]);
    assert!(
        confirmed.err.contains("Ana has your answers. 45 questions have no answer."),
        "{confirmed:?}"
    );
    assert_eq!(state(&ben), "delivered");
    let status = ben.ok(&["status"]);
    assert!(status.contains("2 of 2 devices up to date"), "{status}");
    assert_eq!(ben.snapshot().sync.only_here, 0);
    assert!(ana.json(&["member", "list"])["members"][1]["last_seen"].is_number());

    let changed = ben.run(&["answer", QUESTION, "3"]);
    assert!(changed.err.contains("`muster send`"), "{changed:?}");
    assert!(ben.ok(&["send"]).contains("Send your answers to Ana:"));
    assert_eq!(state(&ben), "saved");
    assert!(!answer_and_submit(&ana).contains("Send"));
    assert_eq!(state(&ana), "delivered");
}

#[test]
fn a_request_to_sign_and_a_signature_by_file_are_named_until_they_have_arrived() {
    let (_folder, ana, ben) = ana_and_ben();
    answer_and_submit(&ben);
    ana.ok(&["import", &export_for(&ben, "Ana")]);
    assert!(!ana.ok(&["status"]).contains("may need"));
    let finished = ana.run(&["review", "finish", "--yes"]);
    assert!(!finished.err.contains("may need"), "{finished:?}");
    let asked = ana.run(&["review", "sign", "--ask", "Ben"]).err;
    assert!(asked.contains("`muster export result.muster-bundle --for Ben`"), "{asked}");
    ben.ok(&["import", &export_for(&ana, "Ben")]);
    assert!(!ben.ok(&["status"]).contains("may need"));
    // A network that never reached Ana doesn't bring her the signature.
    let signed = ben.run(&["--bind", "127.0.0.1", "review", "sign"]);
    assert!(signed.err.contains("haven't reached Ana yet"), "{signed:?}");

    ana.ok(&["import", &export_for(&ben, "Ana")]);
    assert!(!ana.ok(&["status"]).contains("may need"));
}

#[test]
fn only_a_facilitators_device_confirms_over_the_network() {
    let team = Team::new(&["--blind"]);
    answer_and_submit(&team.ben);
    team.ben.sync_with(&team.cleo);
    assert_eq!(state(&team.ben), "sent");
    assert!(team.ben.ok(&["status"]).contains("Send your answers to Ana:"));
    team.ben.sync_with(&team.ana);
    assert_eq!(state(&team.ben), "delivered");
}

#[test]
fn a_copy_on_an_own_device_is_not_sent_and_that_device_can_deliver_it() {
    let team = Team::new(&["--blind"]);
    let phone = team.ben.add_phone();
    phone.ok(&["answer", "staffing.skills", "1"]);
    team.ben.sync_with(&phone);
    answer_and_submit(&team.ben);
    team.ben.sync_with(&phone);
    assert_eq!([state(&team.ben), state(&phone)], ["saved", "saved"]);
    team.ana.ok(&["import", &export_for(&phone, "Ana")]);
    let confirmation = export_for(&team.ana, "Ben");
    for device in [&team.ben, &phone] {
        device.ok(&["import", &confirmation]);
        assert_eq!(state(device), "delivered");
    }
}

#[test]
fn a_confirmation_does_not_hold_for_answers_on_a_restored_copy() {
    let (folder, ana, ben) = ana_and_ben();
    let copy = Device::new(folder.path().join("copy"));
    copy_folder(&ben.dir, &copy.dir);
    ben.ok(&["answer", "staffing.skills", "1"]);
    answer_and_submit(&ben);
    ana.ok(&["import", &export_for(&ben, "Ana")]);
    // The copy writes other envelopes under numbers that Ana has already.
    answer_and_submit(&copy);
    copy.ok(&["import", &ana.export_bundle("all.muster-bundle")]);
    assert_eq!(state(&copy), "saved");
}

#[test]
fn answers_that_missed_the_reveal_are_still_to_be_sent() {
    let (_folder, ana, ben) = ana_and_ben();
    answer_and_submit(&ben);
    answer_and_submit(&ana);
    ana.ok(&["review", "end", "--yes"]);
    ben.ok(&["import", &export_for(&ana, "Ben")]);
    assert_eq!(state(&ben), "saved");
    ana.ok(&["import", &export_for(&ben, "Ana")]);
    ben.ok(&["import", &export_for(&ana, "Ben")]);
    let status = ben.ok(&["status"]);
    assert!(status.contains("count once Ana accepts them") && !status.contains("done"), "{status}");
}

#[test]
fn a_reply_leaves_out_the_changes_and_files_that_came_from_its_recipient() {
    let (_folder, ana, ben) = ana_and_ben();
    // Only facilitators get the evidence of others.
    ana.promote(&["Ben"]);
    let scan = beside(&ana, "scan.pdf");
    let mut bytes = vec![0; 300_000];
    blake3::Hasher::new().finalize_xof().fill(&mut bytes);
    fs::write(&scan, bytes).unwrap();
    ana.ok(&["answer", QUESTION, "4"]);
    ana.ok(&["answer", QUESTION, "--evidence", &scan]);
    let imported = ben.json(&["import", &export_for(&ana, "Ben")]);
    assert_eq!(imported["summary"]["new_files"], json!(1));

    answer_and_submit(&ben);
    let size = |path: &str| fs::metadata(path).unwrap().len();
    let reply = export_for(&ben, "Ana");
    assert!(size(&reply) < 8_000, "{} bytes", size(&reply));
    assert!(size(&ben.export_bundle("all.muster-bundle")) > 300_000);
    assert!(ana.ok(&["import", &reply]).contains("1 answer"));
    assert!(size(&export_for(&ana, "Ben")) < 4_000);
}

#[test]
fn a_later_member_opens_a_colleagues_bundle_and_a_removed_one_does_not() {
    let (_folder, ana, ben) = ana_and_ben();
    let fay = join_by_file(&ana, "Fay");
    // Ben's device has never heard of Fay's.
    answer_and_submit(&ben);
    let imported = fay.json(&["import", &ben.export_bundle("ben.muster-bundle")]);
    assert_ne!(imported["summary"]["new"], json!(0));

    ana.ok(&["--offline", "member", "remove", "Fay", "--yes"]);
    ben.ok(&["import", &export_for(&ana, "Ben")]);
    let refused = fay.run(&["import", &ben.export_bundle("ben.muster-bundle")]);
    assert!(refused.code == 1 && refused.err.contains("was removed"), "{refused:?}");
}

#[test]
fn an_import_that_leaves_a_gap_says_how_to_get_the_rest() {
    let (_folder, ana, ben) = ana_and_ben();
    let fay = join_by_file(&ana, "Fay");
    ana.ok(&["review", "edit", "--title", "Spring"]);
    ben.ok(&["import", &export_for(&ana, "Ben")]);
    ana.ok(&["import", &export_for(&ben, "Ana")]);

    let gap = "is missing changes that Ana has";
    let imported = fay.ok(&["import", &export_for(&ana, "Ben")]);
    assert!(imported.contains(gap) && imported.contains("--for Ana`"), "{imported}");
    ana.ok(&["import", &export_for(&fay, "Ana")]);
    let imported = fay.ok(&["import", &export_for(&ana, "Fay")]);
    assert!(!imported.contains(gap), "{imported}");
    assert!(fay.ok(&["status"]).starts_with("Harbour · Spring"));
}

#[test]
fn a_shared_folder_sends_answers_and_a_backup_does_not() {
    let (folder, ana, ben) = ana_and_ben();
    let [shared, backup] = ["shared", "backup"].map(|it| folder.path().join(it));
    add_folder(&ben, &backup, FolderKind::Backup);
    assert!(answer_and_submit(&ben).contains("Ana doesn't have your answers yet"));
    add_folder(&ben, &shared, FolderKind::Shared);
    assert!(ben.ok(&["status"]).contains("Ana hasn't used that folder yet"));
    add_folder(&ana, &shared, FolderKind::Shared);
    assert_eq!(state(&ben), "delivered");

    ben.ok(&["answer", QUESTION, "3"]);
    let submitted = ben.ok(&["send"]);
    assert!(submitted.contains("in the shared folder. 45 questions have no answer"), "{submitted}");
    ana.ok(&["status"]);
    assert_eq!(state(&ben), "delivered");
}

/// Creates the folder `path` if it is missing, and adds it to the device's workspace.
fn add_folder(device: &Device, path: &Path, kind: FolderKind) {
    fs::create_dir_all(path).unwrap();
    let options = node_options(&device.dir);
    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let node = node::start_node(options).await.unwrap();
        let workspace = *node.watch_state().borrow().workspaces.keys().next().unwrap();
        node.add_folder(workspace, path.to_owned(), kind).await.unwrap();
        node.stop().await;
    });
}

#[test]
fn a_file_for_a_member_leaves_out_what_they_have_and_one_for_all_serves_everyone() {
    let (_folder, ana, ben) = ana_and_ben();
    let cleo = join_by_file(&ana, "Cleo");
    ana.ok(&["answer", QUESTION, "3"]);
    let for_all = ana.export_bundle("all");
    let size = |path: &str| fs::metadata(path).unwrap().len();
    for device in [&ben, &cleo] {
        device.ok(&["import", &for_all]);
        let reply = export_for(device, "Ana");
        assert!(size(&reply) * 4 < size(&for_all), "the framework doesn't travel back");
        ana.ok(&["import", &reply]);
    }
    assert!(ana.snapshot().sync.peers.values().all(|it| it.has_everything));
}
