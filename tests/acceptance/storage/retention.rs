//! Retention: the notes of a review are erased on every device.

use std::{fs, path::Path};

use muster_model::{people::EraseNotes, review::RestoreReview};
use serde_json::json;

use crate::{
    collect::evidence::{attach, stored_files},
    support::devices::{Device, Team, read_files},
};

#[test]
fn the_notes_of_a_finished_review_are_erased_on_every_device() {
    let team = Team::new(&[]);
    attach(&team.ben, "minutes.pdf", &vec![7; 30_000]);
    team.ben.ok(&["send"]);
    team.ben.sync_with(&team.ana);
    team.cleo.sync_with(&team.ana);
    assert_eq!((stored_files(&team.ana).len(), stored_files(&team.ben).len()), (1, 1));

    let erase = EraseNotes(team.ana.review().id);
    assert!(team.ana.refusal(&erase).contains("is not finished"));
    team.ana.ok(&["review", "finish", "--yes"]);
    team.ben.sync_with(&team.ana);
    assert!(team.ben.refusal(&erase).contains("an owner can erase"));
    assert!(!team.ana.prepare(&erase).unwrap().cautions().is_empty());
    let result = team.ana.json(&["result"]);

    // Files that earlier processes left beside the log are deleted too.
    let leftover_files = [&team.ana, &team.ben].map(|it| {
        let names =
            ["draft.new-1", "log.sqlite.damaged-1", "log.sqlite.damaged-1-wal", "log.sqlite.new-1"];
        names.map(|name| it.log().with_file_name(name))
    });
    leftover_files.as_flattened().iter().for_each(|it| fs::write(it, "what was said").unwrap());
    team.ana.ok(&["review", "delete", "2026 H2"]);
    team.ana.commit(&erase);
    team.ana.commit(&RestoreReview { review: erase.0 });

    team.ben.sync_with(&team.ana);
    team.cleo.sync_with(&team.ben);
    for device in [&team.ana, &team.ben, &team.cleo] {
        assert_eq!(stored_files(device).len(), 0);
        assert!(device.snapshot().sync.pending_erasures.is_empty());
        assert_eq!(device.json(&["result"])["fingerprint"], result["fingerprint"]);
        let verified = device.json(&["verify"]);
        assert_eq!(verified["problems"], json!([]), "{verified}");
    }
    assert!(
        leftover_files.as_flattened().iter().all(|it| !it.exists()),
        "copies of the data are left"
    );
    assert!(team.cleo.timeline().contains("erased the notes of"));
}

#[test]
fn replaced_notes_are_erased_in_one_order_when_their_author_sees_the_finish() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.promote(&["Cleo"]);
    for device in [ben, cleo] {
        device.sync_with(ana);
        for note in ["the boss is the problem", "harsh words", "needs a deputy"] {
            device.ok(&["answer", "S1", "2", "--note", note]);
            device.sync_with(ana);
        }
    }
    let orders = |device: &Device| device.snapshot().workspace.erasure_count();
    assert_eq!(orders(ana), 0);
    ana.ok(&["review", "finish", "--yes"]);
    let signed = ana.json(&["result"])["fingerprint"].clone();
    let verified = ana.json(&["verify"]);
    for device in [ben, cleo, ben, cleo] {
        device.sync_with(ana);
    }
    assert_eq!(orders(ana), 2);
    assert_eq!(ana.json(&["result"])["fingerprint"], signed);
    assert_eq!(ana.json(&["verify"])["problems"], verified["problems"]);
    let shown = ana.ok(&["discuss", "S1"]);
    assert!(shown.matches("needs a deputy").count() >= 2 && !shown.contains("harsh"), "{shown}");
}

#[test]
fn a_respondent_keeps_no_file_of_an_erased_person() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    attach(ben, "minutes.pdf", b"minutes");
    attach(cleo, "rota.pdf", b"rota");
    let own = stored_files(cleo);
    let before = ben.export_bundle("before.bundle");
    for device in [ana, cleo] {
        device.ok(&["import", &before]);
    }
    assert_eq!(stored_files(cleo), own, "she can't open it");

    // 0.4.0 stored every file of a sync file.
    let bens = stored_files(ben).remove(0);
    fs::copy(&bens, own[0].with_file_name(bens.file_name().unwrap())).unwrap();
    // Nothing refers to her own file while its review is removed.
    let review = ana.review().id;
    ana.ok(&["--offline", "review", "delete", "2026 H2"]);
    ana.ok(&["--offline", "member", "erase", "Ben", "--yes"]);
    cleo.ok(&["import", &ana.export_bundle("erasure.bundle")]);
    assert_eq!(stored_files(cleo), own);
    cleo.ok(&["import", &before]);
    assert_eq!(stored_files(cleo), own);

    ana.commit(&RestoreReview { review });
    cleo.ok(&["import", &ana.export_bundle("restored.bundle")]);
    assert_eq!(cleo.json(&["export", &format!("{before}.2.bundle")])["files"], json!(1));
}

#[test]
fn outgoing_mails_with_earlier_answers_are_erased_on_every_device() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "add", "Dora", "--dimensions", "staffing"]);
    ana.ok(&["answer", "S1", "3", "--for", "Dora"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H1", "--open"]);
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    let has_answer = |folder: &Path| {
        let mut files = read_files(folder).into_iter();
        files.any(|(_, bytes)| String::from_utf8_lossy(&bytes).contains("(last time 3)"))
    };
    for device in [ana, ben] {
        device.ok(&["ask", "Dora"]);
        assert!(has_answer(&device.dir));
    }
    ana.answer_and_finish();
    ana.erase_notes("2026 H2");
    ben.sync_with(ana);
    for device in [ana, ben] {
        assert!(!has_answer(&device.dir));
        assert!(!device.log().with_file_name("requests").exists());
    }
}

#[test]
fn an_erasure_is_incomplete_while_a_folder_is_missing() {
    let (temp_dir, ana) = crate::support::devices::start_review(crate::support::devices::FRAMEWORK);
    let stick = temp_dir.path().join("stick");
    fs::create_dir(&stick).unwrap();
    ana.ok(&["folder", "add", "--backup", stick.to_str().unwrap()]);
    ana.ok(&["answer", "S1", "2", "--note", "walnut"]);
    ana.ok(&["review", "finish", "--yes"]);
    fs::rename(&stick, stick.with_file_name("away")).unwrap();
    let output = ana.run(&["answer", "S1", "--erase-note", "--yes"]);
    assert!(output.code == 4 && output.err.contains("The content is still in"), "{output:?}");
}
