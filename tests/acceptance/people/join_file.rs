//! Joining by file, with two devices that are never online together, and the messages for each
//! possible error.

use std::{fmt::Write as _, sync::Arc};

use expect_test::expect;
use muster_base::time::Timestamp;
use muster_sync::format::ticket::{PackSource, Ticket};
use serde_json::json;

use crate::{
    people::removals::send_bundle,
    support::devices::{Device, FRAMEWORK},
};

/// Devices that exchange files only.
struct OfflineDevices {
    folder: tempfile::TempDir,
    ana: Device,
    ben: Device,
}

impl OfflineDevices {
    /// Creates Ana's workspace with an open review. Ben has no workspace yet.
    fn new() -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let [ana, ben] = ["ana", "ben"].map(|it| Device::new(temp_dir.path().join(it)));
        ana.create_org("Harbour", "Ana");
        ana.create_assessment(FRAMEWORK, "Security");
        ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "Ana=all"]);
        Self { folder: temp_dir, ana, ben }
    }

    fn file(&self, name: &str) -> String {
        self.folder.path().join(name).to_str().unwrap().to_owned()
    }

    fn device(&self, name: &str) -> Device {
        Device::new(self.folder.path().join(name))
    }

    /// Makes a ticket without a network.
    fn ticket(&self, args: &[&str]) -> String {
        self.ana.ok(&[&["--offline", "invite", "--out=-"], args].concat()).trim().to_owned()
    }

    /// Writes the request of `device` to join as `name`, and returns its path.
    fn request(&self, device: &Device, ticket: &str, name: &str) -> String {
        let file = self.file(&format!("{name}.request"));
        device.request_by_file(ticket, name, &file);
        file
    }
}

#[test]
fn a_device_that_asked_to_join_as_one_person_cannot_answer_as_another() {
    let devices = OfflineDevices::new();
    let ben = &devices.ben;
    devices.request(ben, &devices.ticket(&["Di", "--dimensions", "all"]), "Di");
    let own = devices.ticket(&["Ben", "--dimensions", "all"]);
    let refused = ben.run(&["--offline", "join", &own, "--me", "Ben"]);
    assert!(refused.err.contains("has asked to join as Di"), "{refused:?}");
    assert_eq!(ben.snapshot().workspace.own_member().unwrap().name, "Di");

    ben.ok(&["org", "delete", "Harbour", "--yes"]);
    let request = devices.request(ben, &own, "Ben");
    assert!(devices.ana.ok(&["member", "accept", &request]).contains("Ben is in"));
}

#[test]
fn a_waiting_person_corrects_their_name_only_until_they_have_sent_answers() {
    let devices = OfflineDevices::new();
    let ben = &devices.ben;
    let ticket = devices.ticket(&["Ben Meyer", "--dimensions", "all"]);
    let join = |name| ben.run(&["--offline", "join", &ticket, "--me", name]).code;
    assert_eq!([join("Ben"), join("Ben Meyer")], [0, 0]);
    ben.ok(&["--offline", "answer", "S2", "2"]);
    ben.ok(&["--offline", "send", "--yes"]);
    assert_eq!([join("Cara"), join("Ben Meyer")], [1, 0]);
}

#[test]
fn two_people_who_are_never_online_together_join_and_converge_by_file() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    ana.ok(&["answer", "staffing.capacity", "4", "--note", "the rota is full"]);
    let request = devices.request(ben, &devices.ticket(&["Ben", "--dimensions", "all"]), "Ben");
    assert!(ben.snapshot().workspace.is_provisional, "he is not in yet");
    let [admission, for_ben, for_ana] =
        ["Ben.muster-bundle", "for-ben.muster-bundle", "for-ana.muster-bundle"]
            .map(|it| devices.file(it));
    // The bundle is written beside the request.
    assert!(ana.ok(&["member", "accept", &request]).contains("Ben is in"));

    let preview = ben.ok(&["import", &admission, "--dry-run"]);
    assert!(preview.contains("would bring 1 answer"), "{preview}");
    assert!(ben.snapshot().workspace.is_provisional, "a dry run changes nothing");
    let joined = ben.ok(&["import", &admission]);
    assert!(joined.contains("You joined “Harbour” as respondent"), "{joined}");
    assert!(ben.ok(&["discuss", "staffing.capacity"]).contains("level 4"));

    ben.ok(&["answer", "staffing.capacity", "2", "--note", "two vacancies"]);
    ben.ok(&["export", &for_ana]);
    ana.ok(&["import", &for_ana]);
    ana.ok(&["answer", "staffing.skills", "3"]);
    ana.ok(&["export", &for_ben, "--for", "Ben"]);
    ben.ok(&["import", &for_ben]);
    let fingerprint = |it: &Device| it.json(&["result"])["fingerprint"].clone();
    assert_eq!(fingerprint(ana), fingerprint(ben));
    assert!(ana.ok(&["discuss"]).contains("two vacancies"));

    // Once Ben has joined by file, he can also sync over the network.
    ben.ok(&["answer", "staffing.skills", "1"]);
    ben.sync_with(ana);
    assert_eq!(fingerprint(ana), fingerprint(ben));
    for device in [ana, ben] {
        assert_eq!(device.json(&["verify"])["ok"], json!(true));
    }
}

#[test]
fn a_respondent_passes_a_request_on_and_admits_nobody() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    let [for_ben, for_dan] =
        ["Ben", "Dan"].map(|it| devices.ticket(&[it, "--dimensions", "leadership"]));
    ana.ok(&["member", "accept", &devices.request(ben, &for_ben, "Ben")]);
    ben.ok(&["import", &devices.file("Ben.muster-bundle")]);
    ana.ok(&["invite", "Dan", "--withdraw"]);

    let request = devices.request(&devices.device("dan"), &for_dan, "Dan");
    assert_eq!(ben.run(&["member", "accept", &request]).code, 3);
    assert_eq!(ben.run(&["member", "accept", &request, "--yes"]).code, 1);
    assert!(send_bundle(ben, ana).contains("Waiting for you: Dan"));
    assert!(ana.run(&["resolve"]).out.contains("The invitation for Dan was withdrawn"));
    devices.ticket(&["Dan", "--dimensions", "leadership"]);
    let workspace = &ana.snapshot().workspace;
    assert_eq!(workspace.invited_people(workspace.current_review().unwrap()), ["Dan"]);
    assert!(ana.ok(&["resolve", "Dan"]).contains("Dan is in"));
    assert_eq!(ana.ok(&["resolve"]), "Nothing is waiting.\n");
}

#[test]
fn joining_after_the_review_was_closed_is_reported_to_both_sides() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    let request = devices.request(ben, &devices.ticket(&["Ben", "--dimensions", "all"]), "Ben");
    ana.ok(&["answer", "S2", "3"]);
    ana.ok(&["review", "end", "--yes"]);
    assert_eq!(ana.run(&["member", "accept", &request]).code, 3);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["member", "accept", "Ben"]);
    let accepted = ana.run(&["member", "accept", "--yes", &request]);
    assert!(accepted.err.contains("Ben joined after the review was finished"), "{accepted:?}");
    let joined = ben.ok(&["import", &devices.file("Ben.muster-bundle")]);
    assert!(joined.contains("The review that you were invited for is finished"), "{joined}");
}

#[test]
fn members_admitted_by_a_facilitator_stay_if_their_ticket_was_revoked_or_used_elsewhere() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben: fay, .. } = &devices;
    let fays_ticket = devices.ticket(&["Fay", "--role", "facilitator", "--dimensions", "none"]);
    let revoked = devices.ticket(&["Eva", "--dimensions", "all"]);
    let shared = devices.ticket(&["Cem", "--dimensions", "none"]);
    let join = |host: &Device, device: &Device, ticket: &str, name: &str| {
        let request = devices.request(device, ticket, name);
        host.ok(&["member", "accept", &request, "--yes"]);
        device.ok(&["import", &devices.file(&format!("{name}.muster-bundle"))]);
    };
    join(ana, fay, &fays_ticket, "Fay");
    let [eva, cem, dan] = ["eva", "cem", "dan"].map(|it| devices.device(it));
    join(fay, &eva, &revoked, "Eva");
    join(fay, &cem, &shared, "Cem");
    eva.ok(&["answer", "staffing.capacity", "2", "--note", "two vacancies"]);
    send_bundle(&eva, fay);

    // Ana doesn't know that Fay, a facilitator, let Eva and Cem in. She uses Cem's ticket for Dan,
    // and revokes Eva's.
    join(ana, &dan, &shared, "Dan");
    ana.ok(&["invite", "Eva", "--withdraw"]);
    let changes = devices.file("changes.muster-bundle");
    fay.ok(&["export", &changes]);
    let imported = ana.run(&["import", &changes]);
    let notes = [
        "Eva (accepted by Fay) joined with an invitation that was withdrawn",
        "2 people joined with one invitation",
        "Dan (accepted by Ana), Cem (accepted by Fay)",
    ];
    let listed = ana.ok(&["member", "list"]);
    for note in notes {
        assert!(imported.err.contains(note), "{imported:?}");
        assert!(listed.contains(note), "{listed}");
    }
    assert!(ana.ok(&["discuss", "staffing.capacity"]).contains("two vacancies"));
    let history = ana.timeline();
    assert!(history.contains("Eva joined, accepted by Fay\n"), "{history}");
    send_bundle(ana, &eva);
    assert!(
        !eva.ok(&["member", "list"]).contains("joined with"),
        "respondents can't remove anyone"
    );

    ana.ok(&["--offline", "member", "remove", "Cem", "--yes"]);
    let listed = ana.ok(&["member", "list"]);
    assert!(!listed.contains("with one invitation"), "{listed}");
    // Cem's device doesn't know of the removal.
    let refused =
        cem.run(&["--offline", "join", &devices.ticket(&["Cem", "--dimensions", "leadership"])]);
    assert!(refused.code == 1 && refused.err.contains("muster org delete"), "{refused:?}");
    // No further device gets in with the revoked ticket.
    let late = devices.request(&devices.device("late"), &revoked, "Late");
    for device in [ana, fay] {
        send_bundle(ana, fay);
        let refused = device.run(&["member", "accept", &late]);
        assert!(refused.code == 1 && refused.err.contains("was withdrawn"), "{refused:?}");
    }
}

#[test]
fn a_facilitator_is_admitted_only_after_the_verification_words_were_shown() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    let ticket = devices.ticket(&["Ben", "--role", "facilitator", "--dimensions", "none"]);
    let request = devices.request(ben, &ticket, "Ben");
    let answer = devices.file("Ben.muster-bundle");
    let accept = ["member", "accept", &request];
    let words_of_ana = ana.json_undecided(&accept)["words"].clone();
    assert!(words_of_ana.is_string());
    let words_of_ben = ben.json(&["join", &ticket])["verification_words"].clone();
    assert_eq!(words_of_ana, words_of_ben, "both see the same words");
    assert!(!std::path::Path::new(&answer).exists());
    assert_eq!(ana.json_undecided(&["resolve"])["waiting"][0]["words"], words_of_ben);
    ana.ok(&[&accept[..], &["--yes"]].concat());
    assert!(ben.ok(&["import", &answer]).contains("as facilitator"));
}

#[test]
fn late_repeated_and_misplaced_files_are_explained_and_lose_nothing() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    let [cleo, zoe] = ["cleo", "zoe"].map(|it| devices.device(it));
    zoe.create_org("Quay", "Zoe");
    let ticket = devices.ticket(&["Ben", "--dimensions", "none"]);
    let withdrawn = devices.ticket(&["Cleo", "--dimensions", "none"]);
    let request = devices.request(ben, &ticket, "Ben");
    let late = devices.request(&cleo, &withdrawn, "Cleo");
    ana.ok(&["invite", "Cleo", "--withdraw"]);
    let [answer, again] = ["Ben.muster-bundle", "Ben.2.muster-bundle"].map(|it| devices.file(it));
    for answer in [&answer, &again] {
        assert!(ana.ok(&["member", "accept", &request]).contains(answer));
    }
    assert_eq!(ana.json(&["member", "list"])["members"].as_array().unwrap().len(), 2);

    let accept = |file| ["member", "accept", file];
    let mut output = String::new();
    for (device, args) in [
        (ana, &accept(&late)[..]),
        (&zoe, &accept(&request)),
        (&zoe, &["import", &answer]),
        (&cleo, &["import", &answer]),
    ] {
        let result = device.run(args);
        let headline = result.err.lines().next().unwrap_or_default();
        let headline = headline.replace(devices.folder.path().to_str().unwrap(), "PLACE");
        writeln!(output, "{} {headline}", result.code).unwrap();
    }
    expect![[r"
        1 muster: The request to join was not accepted: the invitation was withdrawn.
        1 muster: There is no such organisation on this device.
        1 muster: There is no such organisation on this device.
        1 muster: The file was not made for this device.
    "]]
    .assert_eq(&output);

    // Either of the two bundles admits the device, and importing the other one changes nothing.
    for answer in [&again, &answer] {
        ben.ok(&["import", answer]);
    }
    let output = ben.run(&["join", &ticket, "--me", "Ben"]);
    assert!(output.err.contains("You are already a member of this organisation"), "{output:?}");
}

#[test]
fn a_further_device_joins_by_file_without_a_name() {
    let devices = OfflineDevices::new();
    let ticket = devices.ticket(&["me"]);
    let phone = devices.device("phone");
    let request = devices.file("phone.request");
    phone.ok(&["join", &ticket]);
    phone.ok(&["export", &request]);
    devices.ana.ok(&["import", &request]);
    assert!(phone.ok(&["import", &devices.file("phone.muster-bundle")]).contains("as owner"));
}

#[test]
fn a_damaged_or_expired_invitation_gets_one_error_and_loses_no_answer() {
    let devices = OfflineDevices::new();
    let ben = &devices.ben;
    let text = devices.ticket(&["Ben", "--dimensions", "staffing"]);
    let expired = Ticket {
        expires: Some(Timestamp(1_767_268_800_000)),
        secret: [1; 16],
        ..text.parse().unwrap()
    }
    .to_string();
    let cut: String = text.chars().take(text.len() / 2).collect();
    let cases = [
        (expired, "This invitation expired on"),
        (format!("Hello Ben,\n\n{cut}"), "incomplete"),
        (format!("{text}aa"), "incomplete"),
    ];
    let refuse_all = || {
        for (ticket, reason) in &cases {
            let output = ben.run_with_input(ticket, &["join", "-"]);
            assert!(
                output.code == 1 && output.err.contains(reason) && output.err.lines().count() == 2,
                "{output:?}"
            );
        }
    };
    refuse_all();
    assert_eq!(ben.json(&["org", "list"])["workspaces"], json!([]));

    ben.ok(&["join", &text]);
    ben.ok(&["answer", "S2", "2", "--note", "two vacancies"]);
    refuse_all();
    assert!(ben.ok(&["answer", "S2"]).contains("two vacancies"));
}

#[test]
fn answers_in_a_request_file_wait_for_a_facilitator_once_collecting_has_ended() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    let file = devices.file("answers.muster-request");
    ben.ok(&["join", &devices.ticket(&["Ben", "--dimensions", "leadership"])]);
    ben.ok(&["answer", "S2", "2"]);
    assert!(ben.run(&["export", &file]).err.contains("`muster send`"));
    assert!(ben.ok(&["send"]).contains("`muster export answers.muster-request`"));
    ben.ok(&["export", &file]);

    ana.ok(&["answer", "L1", "3"]);
    ana.ok(&["review", "end", "--yes"]);
    assert_eq!(ana.run(&["member", "accept", &file]).code, 3);

    assert!(ana.run(&["review", "finish"]).err.contains("possibly with answers: Ben"));
    ana.ok(&["member", "accept", &file, "--yes"]);
    assert_eq!(ana.json(&["status"])["coverage"]["answered"], 2);
    ana.ok(&["export", &devices.file("answers.muster-bundle"), "--for", "Ben"]);
    assert!(ben.ok(&["import", &devices.file("answers.muster-bundle")]).contains("You joined"));
}

#[test]
fn an_invitation_without_its_pack_waits_for_the_admission() {
    let devices = OfflineDevices::new();
    let mut ticket: Ticket =
        devices.ticket(&["Ben", "--dimensions", "leadership"]).parse().unwrap();
    Arc::make_mut(ticket.questionnaire.as_mut().unwrap()).pack = PackSource::Withheld;
    let joined = devices.ben.ok(&["join", &ticket.to_string()]);
    assert!(joined.contains("Waiting for Ana") && joined.contains("muster export"), "{joined}");
}

#[test]
fn both_sides_learn_that_an_invitation_is_old_even_if_the_next_review_is_open() {
    let devices = OfflineDevices::new();
    let OfflineDevices { ana, ben, .. } = &devices;
    let file = devices.file("answers.muster-request");
    // The first invitation would replace a date that has passed.
    devices.ticket(&["Cleo", "--dimensions", "staffing"]);
    ana.ok(&["review", "edit", "--due", "2020-01-15", "--yes"]);
    let joined = ben.ok(&["join", &devices.ticket(&["Ben", "--dimensions", "leadership"])]);
    assert!(joined.contains("asked for answers by 15 January 2020"), "{joined}");
    ben.ok(&["answer", "S2", "2"]);
    ben.ok(&["send"]);
    ben.ok(&["export", &file]);

    ana.ok(&["answer", "S2", "3"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "Next"]);
    let refused = ana.run(&["member", "accept", &file, "--yes"]);
    assert!(refused.code == 1 && refused.err.contains("a review that is finished"), "{refused:?}");
}
