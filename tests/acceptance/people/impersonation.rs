//! An owner can admit a device for another member or swap names. Neither goes unnoticed.

use crate::{
    result::reports::deliverables::assert_only_counted,
    support::devices::{Device, Team},
};

const NOTE: &str = "the boss is the problem";

/// Returns a blind review in which Ben has submitted, and a device that Ana admitted for him. All
/// have synced.
fn admit_device_for_ben() -> (Team, Device) {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["answer", "S1", "1", "--note", NOTE]);
    ben.ok(&["--offline", "send"]);
    let ticket = ana.invite(&["Ben"]);
    let spare = Device::new(ana.dir.with_file_name("spare"));
    let join = ["--bind", "127.0.0.1", "join", ticket.trim(), "--device", "spare"];
    let online = ana.serve();
    assert_eq!(spare.json(&join)["joined"], false);
    ana.ok(&["member", "accept", "Ben"]);
    spare.ok(&join);
    let told = ben.run(&["--bind", "127.0.0.1", "sync", "--to", &online.address]);
    assert!(told.err.contains("Ana added the device “spare” in your name"), "{told:?}");
    ben.ok(&["answer", "S2", "1", "--note", NOTE]);
    ben.sync_to(&online);
    spare.sync_to(&online);
    drop(online);
    (team, spare)
}

#[test]
fn a_device_that_an_owner_admitted_is_named_in_the_record() {
    let (team, spare) = admit_device_for_ben();
    let Team { ana, ben, .. } = &team;
    // Neither the owner nor the device itself can remove the mark.
    for device in [ana, &spare] {
        assert_eq!(device.run(&["resolve", "spare", "--yes"]).code, 2);
    }
    spare.ok(&["answer", "S3", "5"]);
    spare.ok(&["--offline", "send"]);
    spare.sync_with(ana);
    ana.ok(&["review", "end", "--yes"]);
    assert!(ana.finish_cautions().starts_with("Ben hasn't approved a device"));
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "sign", "--ask", "Ben"]);
    for device in [ben, &spare, ben, &spare] {
        device.sync_with(ana);
    }
    spare.ok(&["review", "sign"]);
    spare.sync_with(ana);
    ana.ok(&["--offline", "member", "remove", "--device", "spare", "--yes"]);
    ben.sync_with(ana);

    assert!(ana.page().contains("Ben (unconfirmed device)"));
    assert!(ana.record().contains("The signature of Ben came from a device that Ana added"));
    let sentence = "Answers of Ben came from a device that Ana added";
    for record in [ana.record(), ana.record_json().to_string()] {
        assert!(record.contains(sentence), "{record}");
    }
    let sheet = crate::result::reports::deliverables::export(ana, "csv", &[]);
    assert_eq!(sheet.matches("from a device that Ana added").count(), 1, "{sheet}");
    for counted in ["Entries of 1 person may have come from", "The signature of 1 person came from"]
    {
        assert_only_counted(ana, counted, &["Ana added", "“spare”"]);
    }
    assert!(ana.ok(&["result"]).contains(sentence));
    assert!(ana.timeline().contains("Ana added the device “spare” for Ben"));
    assert!(ben.ok(&["status"]).contains("in your name, and you haven’t approved it"));
}

#[test]
fn a_new_computer_raises_no_doubt_but_its_signature_says_who_admitted_it() {
    let (team, new) = admit_device_for_ben();
    let ana = &team.ana;
    ana.ok(&["--offline", "member", "remove", "--device", &ana.laptop_id("Ben"), "--yes"]);
    new.sync_with(ana);
    new.ok(&["answer", "S3", "5"]);
    new.ok(&["--offline", "send"]);
    new.sync_with(ana);
    ana.ok(&["review", "end", "--yes"]);
    assert!(!ana.finish_cautions().contains("device"));
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "sign", "--ask", "Ben"]);
    new.sync_with(ana);
    new.ok(&["review", "sign"]);
    new.sync_with(ana);

    for output in [ana.page(), ana.report()] {
        assert!(output.contains("Ben (on a computer that Ana added on"), "{output}");
    }
    for output in [ana.page(), ana.report(), ana.ok(&["result"])] {
        for doubt in ["unconfirmed", "came from", "may have come", "approved"] {
            assert!(!output.contains(doubt), "{doubt}: {output}");
        }
    }
    let sheet = crate::result::reports::deliverables::export(ana, "csv", &[]);
    assert_eq!(sheet.matches("from a device that Ana added").count(), 1, "{sheet}");
}

#[test]
fn a_device_that_its_member_approves_loses_its_mark() {
    let (team, spare) = admit_device_for_ben();
    let Team { ana, ben, .. } = &team;
    spare.ok(&["answer", "S3", "5"]);
    let listed = spare.ok(&["member", "list"]);
    let words =
        listed.lines().find_map(|it| it.split_once("its verification words are: ")).unwrap().1;
    let asked = ben.run(&["resolve", "spare"]);
    assert!(asked.code == 3 && asked.err.contains(words), "{asked:?}");
    ben.ok(&["resolve", "spare", "--yes"]);
    for device in [ben, &spare] {
        device.sync_with(ana);
    }
    assert!(!spare.record().contains("that Ana added"));
}

#[test]
fn taking_back_all_answers_of_another_member_is_named_in_the_record() {
    let (team, spare) = admit_device_for_ben();
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--dimensions", "none"]);
    for question in ["S1", "S2"] {
        spare.ok(&["answer", question, "--clear"]);
        spare.ok(&["--offline", "send", "--yes"]);
    }
    spare.sync_with(ana);
    ana.ok(&["review", "end", "--yes"]);
    for device in [ben, &spare] {
        device.sync_with(ana);
    }
    let report = ana.record();
    assert!(
        report.contains("Answers of Ben were withdrawn from a device that Ana added"),
        "{report}"
    );
}

#[test]
fn signing_under_a_borrowed_name_is_named_in_the_record() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["answer", "S1", "1", "--note", NOTE]);
    ben.sync_with(ana);
    let swap = || {
        for (from, to) in [("Ben", "Third"), ("Ana", "Ben"), ("Third", "Ana")] {
            ana.ok(&["member", "edit", from, "--name", to]);
        }
    };
    ana.ok(&["member", "edit", "Cleo", "--name", "Cleo Brandt"]);
    assert!(!ana.record().contains("has also belonged"));
    swap();
    ana.answer_and_finish();
    swap();
    assert_only_counted(ana, "names that look alike", &["has also belonged"]);
    let report = ana.record();
    assert!(
        report.contains("The name “Ben” has also belonged to the member who is called “Ana” here"),
        "{report}"
    );
}
