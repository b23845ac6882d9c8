//! Amendments: late submissions can be accepted and a removed person's answers taken out, until the
//! review is signed or closed. Every view of the result says so.

use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
    snapshot::signing::SignOffProgress,
};
use muster_world::World;
use serde_json::{Value, json};

use crate::{
    result::reports::deliverables::assert_only_counted,
    support::devices::{Device, FRAMEWORK, Team, start_review},
};

fn people_counted(device: &Device) -> Value {
    device.json(&["--offline", "result"])["coverage"]["people"].clone()
}

fn assert_all_views_say(device: &Device, sentence: &str) {
    for record in [device.record(), device.record_json().to_string()] {
        assert!(record.contains(sentence), "{record}");
    }
    for args in [vec!["status"], vec!["result"]] {
        let output = device.ok(&args);
        assert!(output.contains(sentence), "{args:?}: {output}");
    }
}

#[test]
fn a_submission_that_arrives_after_the_reveal_counts_once_it_is_accepted() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    for (device, level) in [(ana, "4"), (ben, "1")] {
        device.ok(&["--offline", "answer", "S2", level]);
        device.ok(&["--offline", "send"]);
    }
    ana.ok(&["review", "end", "--yes"]);
    ben.sync_with(ana);
    assert_eq!(people_counted(ana), json!(1));
    assert!(ana.ok(&["status"]).contains("muster resolve \"Ben\""));
    assert!(ana.run(&["review", "finish"]).err.contains("Late answers that don’t count yet: Ben"));
    assert_eq!(ben.run(&["resolve", "Ben"]).code, 2);

    ana.ok(&["resolve", "Ben"]);
    ben.sync_with(ana);
    assert_eq!(people_counted(ana), json!(2));
    assert_eq!(ana.json(&["result"]), ben.json(&["result"]));
    assert_all_views_say(ben, "Ana accepted the late answers of Ben, sent without knowing");
    assert!(!ana.ok(&["status"]).contains("too late"));
    assert_only_counted(
        ana,
        "Answers of 1 person were accepted after collecting ended.",
        &["late answers"],
    );
}

#[test]
fn answers_given_after_the_reveal_are_marked_and_count_only_until_signing() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.ok(&["review", "end", "--yes"]);
    for device in [ben, cleo] {
        device.sync_with(ana);
        assert!(device.ok(&["--offline", "answer", "S2", "3"]).contains("can still accept it"));
        assert!(device.ok(&["--offline", "send"]).contains("doesn't count yet"));
        device.sync_with(ana);
    }
    ana.ok(&["resolve", "Ben"]);
    assert_all_views_say(ana, "answers of Ben that were sent or corrected after collecting");
    ana.ok(&["review", "finish", "--yes"]);
    let refused = ana.run(&["resolve", "Cleo"]);
    assert!(refused.code == 2 && refused.err.contains("no waiting item"), "{refused:?}");
    assert_eq!(people_counted(ana), json!(1));
    assert!(!ana.ok(&["status"]).contains("muster resolve"));
}

#[test]
fn a_guests_mail_after_the_reveal_counts_at_once() {
    let (folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["member", "add", "Gus", "--dimensions", "staffing"]);
    ana.ok(&["review", "end", "--yes"]);
    let mail = folder.path().join("reply.eml");
    std::fs::write(&mail, "From: Gus <gus@example.org>\nSubject: Re\n\nS2 1\n").unwrap();
    let imported = ana.run(&["import", mail.to_str().unwrap(), "--for", "Gus", "--yes"]);
    assert!(imported.code == 0 && !imported.out.contains("muster resolve"), "{imported:?}");
    assert_eq!(people_counted(&ana), json!(1));
    assert!(ana.record().contains("Ana accepted") && !ana.ok(&["status"]).contains("Ana accepted"));
}

#[test]
fn a_signature_that_did_not_know_of_an_acceptance_keeps_its_result() {
    let mut world = World::new("ana");
    world.join("ana", "ben");
    world.join("ana", "cleo");
    let review = world.open_review(Secrecy::Blind);
    let [ben, cleo] = ["ben", "cleo"].map(|it| world.snapshot(it).me.unwrap());
    world.edit("ana", Edit::SetRole { member: cleo, role: Role::Facilitator }).unwrap();
    world.edit("ana", Edit::AskToSign { review, add: vec![cleo], remove: Vec::new() }).unwrap();
    world.sync_all();
    world.play_story(
        review,
        "ben: staffing.capacity=1\n ben: submits\n ana: staffing.capacity=4\n ana: reveals",
    );
    world.sync_all();
    let fingerprint = world.snapshot("cleo").reviews[&review].fingerprint.clone();
    let signature = Edit::Finish {
        review,
        fingerprint: fingerprint.clone(),
        note: String::new(),
        author: None,
    };
    world.edit("cleo", signature).unwrap();
    world.edit("ana", Edit::AcceptLate { review, member: ben }).unwrap();
    assert_ne!(world.snapshot("ana").reviews[&review].fingerprint, fingerprint);
    world.sync_all();
    for name in ["ana", "ben", "cleo"] {
        let snapshot = world.snapshot(name);
        assert_eq!(snapshot.reviews[&review].fingerprint, fingerprint, "{name}");
        assert_eq!(snapshot.sign_offs[&review].progress(), SignOffProgress::Signed);
    }
}

#[test]
fn a_removal_can_take_answers_along_at_once_or_later() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", "S2", "1"]);
    for name in ["Max", "Nina"] {
        ana.ok(&["member", "add", name, "--dimensions", "none"]);
        ana.ok(&["answer", "S2", "5", "--for", name, "--note", "invented"]);
    }
    let remove =
        |name, more: &[&str]| ana.run(&[&["--offline", "member", "remove", name], more].concat());
    assert_eq!(remove("Max", &["--with-answers"]).code, 3);
    assert!(remove("Nina", &["--yes"]).err.contains("--with-answers"));
    assert_eq!(people_counted(&ana), json!(3));
    for name in ["Max", "Nina"] {
        assert_eq!(remove(name, &["--with-answers", "--yes"]).code, 0);
    }
    assert_eq!(people_counted(&ana), json!(1));
    assert_all_views_say(&ana, "Ana excluded the answers of Max, Nina");
    assert_only_counted(
        &ana,
        "The answers of 2 people were excluded",
        &["Max", "Nina", "invented"],
    );

    // A guest who comes back counts again, and stays in a closed review.
    ana.ok(&["member", "add", "Max", "--dimensions", "none"]);
    assert_eq!(people_counted(&ana), json!(2));
    ana.ok(&["review", "finish", "--yes"]);
    assert_eq!(remove("Max", &["--with-answers", "--yes"]).code, 1);
    assert_eq!(people_counted(&ana), json!(2));
    ana.ok(&["verify"]);
}

#[test]
fn a_corrected_interview_is_not_called_late() {
    let (_temp_dir, ana, _code) = crate::storage::restore::lone_consultant();
    crate::storage::restore::record_guest(&ana, "Dora", 2);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["answer", "S1", "3", "--for", "Dora"]);
    ana.ok(&["answer", "S1", "2"]);
    assert!(!ana.ok(&["send", "--yes"]).contains("doesn't count"));
    for text in [ana.record(), ana.timeline()] {
        assert!(
            text.contains("or corrected") && !text.to_lowercase().contains("late answers"),
            "{text}"
        );
    }
}
