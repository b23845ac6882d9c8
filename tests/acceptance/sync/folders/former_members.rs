//! People who are no members any more, and still reach the shared folder.

use muster_base::ids::WorkspaceId;
use muster_sync::{
    format::{crypto_provider::SystemCrypto, keys::identity::Identity},
    store::{EnvelopeStore as _, SqliteStore},
};
use muster_world::stolen_keys::{open_all, verify_all};

use super::*;

/// Returns whether any key that `holder` was ever sent finds `text` in the log of `source`.
fn decrypts(holder: &Device, source: &Device, text: &str) -> bool {
    let keys = Identity::load(&holder.log().with_file_name("key")).unwrap();
    let log = source.log();
    let workspace: WorkspaceId =
        log.parent().unwrap().file_name().unwrap().to_str().unwrap().parse().unwrap();
    let stored = SqliteStore::open(&log).unwrap().records_after(0, usize::MAX).unwrap();
    let envelopes =
        verify_all(&SystemCrypto, workspace, stored.into_iter().map(|it| it.record).collect());
    open_all(&SystemCrypto, &envelopes, &[keys])
        .values()
        .any(|it| String::from_utf8_lossy(it).contains(text))
}

fn sync(devices: &[&Device]) {
    for it in devices {
        it.ok(&["sync"]);
    }
}

/// Returns Ana's organisation, the facilitator Fred and the respondent Cem.
fn with_fred_and_cem() -> (SharedWorkspace, Device, Device) {
    let shared = SharedWorkspace::new();
    let fred = shared.admit("Fred");
    let cem = shared.admit("Cem");
    shared.ana.ok(&["member", "edit", "Fred", "--role", "facilitator"]);
    sync(&[&fred, &cem]);
    (shared, fred, cem)
}

/// Runs a command of Ana's, and puts the folder back as it was before.
fn hide_command(shared: &SharedWorkspace, command: &[&str]) {
    let old = shared.temp_dir.path().join("old");
    copy_folder(Path::new(&shared.folder), &old);
    shared.ana.ok(command);
    fs::remove_dir_all(&shared.folder).unwrap();
    fs::rename(old, &shared.folder).unwrap();
}

#[test]
fn a_person_whose_admission_is_void_reads_nothing_new() {
    let (shared, fred, cem) = with_fred_and_cem();
    let ana = &shared.ana;
    let xia = shared.device("Xia");
    hide_command(&shared, &["member", "edit", "Fred", "--role", "respondent", "--yes"]);
    let ticket = fred.ok(&["invite", "Xia", "--dimensions", "leadership", "--out=-"]);
    xia.ok(&["join", ticket.trim(), "--me", "Xia", "--folder", &shared.folder]);
    sync(&[&fred, &xia, ana, &fred, &cem, ana]);
    ana.ok(&["review", "edit", "--title", "Without Xia"]);
    assert!(decrypts(&xia, ana, "2026 H1"));
    assert_eq!([&cem, &xia].map(|it| decrypts(it, ana, "Without Xia")), [true, false]);
}

#[test]
fn answers_count_once_an_owner_accepts_a_person_whom_a_former_facilitator_let_in() {
    let demotion = ["member", "edit", "Fred", "--role", "respondent", "--yes"];
    for loss in [demotion.as_slice(), &["member", "remove", "Fred", "--yes"]] {
        let (shared, fred, cem) = with_fred_and_cem();
        let ana = &shared.ana;
        let xia = shared.device("Xia");
        hide_command(&shared, loss);
        let ticket = fred.ok(&["invite", "Xia", "--out=-", "--dimensions", "all"]);
        xia.ok(&["join", ticket.trim(), "--me", "Xia", "--folder", &shared.folder]);
        sync(&[&fred, &xia]);
        xia.ok(&["answer", "S2", "1", "--note", "From Xia"]);
        xia.ok(&["send"]);
        sync(&[&xia, &cem, ana, &xia]);
        let waiting = ana.run(&["resolve"]).out;
        assert!(waiting.contains("Xia"), "{waiting}");
        ana.ok(&["resolve", "Fred", "--yes"]);
        ana.ok(&["resolve", "Xia", "--yes"]);
        sync(&[ana, &xia, ana]);
        let status = ana.ok(&["status"]);
        assert!(!status.contains("no effect"), "{status}");
        let workspace = &ana.snapshot().workspace;
        let member = workspace.members.values().find(|it| it.name == "Xia").unwrap();
        let review = workspace.reviews.values().next().unwrap();
        assert!(review.lanes[&member.id].submitted.is_some());
        let answer = review.answer_of(member.id, &"staffing.capacity".parse().unwrap());
        assert_eq!(answer.unwrap().note, "From Xia");
    }
}

#[test]
fn a_removed_facilitator_does_not_return_by_signing_a_review() {
    let (shared, fred, cem) = with_fred_and_cem();
    let ana = &shared.ana;
    hide_command(&shared, &["member", "remove", "Fred", "--yes"]);
    fred.ok(&["review", "open", "Fred's", "--assign", "me=all", "--yes"]);
    fred.ok(&["--review", "Fred's", "answer", "S2", "2"]);
    fred.ok(&["--review", "Fred's", "review", "finish", "--yes"]);
    sync(&[&cem, ana, &cem]);
    cem.ok(&["answer", "S2", "1", "--note", "Without Fred"]);
    sync(&[&cem]);
    assert_eq!([ana, &fred].map(|it| decrypts(it, &cem, "Without Fred")), [true, false]);
    assert!(cem.ok(&["member"]).lines().any(|it| it.contains("Fred") && it.contains("removed")));
}

#[test]
fn an_invitation_opens_nothing_under_another_name() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let cem = shared.admit("Cem");
    let eva = shared.device("Eva");
    let ticket = ana.ok(&["invite", "Dag Moe", "--out=-", "--dimensions", "all"]);
    eva.ok(&["join", ticket.trim(), "--me", "Eva Roth", "--folder", &shared.folder]);
    eva.ok(&["answer", "S2", "1"]);
    eva.ok(&["send"]);
    sync(&[&cem, ana]);
    assert_eq!([&cem, &eva].map(|it| decrypts(it, ana, "2026 H1")), [true, false]);
    let waiting = ana.run(&["resolve"]).out;
    assert!(waiting.contains("Eva Roth") && waiting.contains("Dag Moe"), "{waiting}");
}

#[test]
fn a_newcomer_does_not_wait_for_the_last_file_of_an_owner_who_left() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    let cem = shared.device("Cem");
    ana.ok(&["member", "edit", "Ben", "--role", "owner", "--yes"]);
    sync(&[&ben]);
    ana.ok(&["member", "remove", "Ana", "--yes"]);
    sync(&[&ben]);
    let ticket = ben.ok(&["invite", "Cem", "--dimensions", "leadership", "--out=-"]);
    cem.ok(&["join", ticket.trim(), "--folder", &shared.folder]);
    sync(&[&ben, &cem]);
    assert_ne!(cem.json(&["folder", "list"])["folders"][0]["skipped"], json!([]));
    assert!(cem.ok(&["member"]).contains("left on"));
    let said = [cem.ok(&["folder", "list"]), cem.run(&["doctor"]).out].concat();
    assert!(!said.contains("Skipped"), "{said}");
}
