//! Guests, members without Muster: a facilitator records their answers, which count like those of
//! other members.

use serde_json::{Value, json};

use crate::support::devices::{Device, FRAMEWORK, Team, start_review};

/// Question S2.
const QUESTION: &str = "staffing.capacity";

/// Returns the answer of Jana in the output of `disagreement`.
fn answer_of_jana(disagreement: &Value) -> &Value {
    let rows = disagreement["disagreements"].as_array().unwrap();
    let row = rows.iter().find(|it| it["question"] == QUESTION).unwrap();
    row["choices"].as_array().unwrap().iter().find(|it| it["name"] == "Jana Novak").unwrap()
}

#[test]
fn the_answer_of_a_guest_counts_on_all_devices_and_names_its_recorder() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.ok(&["member", "add", "Jana Novak", "--dimensions", "staffing"]);
    ana.ok(&["answer", QUESTION, "4"]);
    let interview = ["--for", "Jana", "--on", "2026-03-03", "--note", "nobody covers holidays"];
    let output = ana.ok(&[&["answer", QUESTION, "1"][..], &interview].concat());
    assert!(
        output.starts_with("Jana Novak, ") && output.contains("nobody covers holidays"),
        "{output}"
    );
    ben.ok(&["--offline", "answer", QUESTION, "2"]);
    cleo.ok(&["--offline", "answer", QUESTION, "3"]);
    let online = ana.serve();
    for device in [ben, cleo] {
        device.sync_to(&online);
        let sealed = device.json(&["discuss", "--all"]);
        assert!(!sealed.to_string().contains("nobody covers holidays"), "it is blind");
        let output = device.ok(&["answer", QUESTION, "--for", "Jana"]);
        assert!(output.contains("This guest's answers are hidden"), "{output}");
    }
    ana.ok(&["send", "--for", "Jana"]);
    ana.ok(&["review", "end", "--yes"]);
    // Ben syncs again to get Cleo's answer.
    for device in [ben, cleo, ben] {
        device.sync_to(&online);
    }
    drop(online);

    let fingerprint = ana.json(&["result"])["fingerprint"].clone();
    let members = ana.json(&["member"]);
    let members = members["members"].as_array().unwrap();
    let id = members.iter().find(|it| it["name"] == "Ana").unwrap()["id"].clone();
    for device in team.all() {
        assert_eq!(device.json(&["result"])["fingerprint"], fingerprint);
        let disagreement = device.json(&["discuss", "--all"]);
        let recording = json!({ "route": "interview", "by": id, "date": "2026-03-03", "sent": null, "changed_by": null });
        assert_eq!(answer_of_jana(&disagreement)["recording"], recording);
        let output = device.ok(&["discuss", "--all"]);
        let line = "Jana Novak (interview, recorded by Ana, given on 3 March 2026)";
        assert!(output.contains(line), "{output}");
        let verified = device.ok(&["verify"]);
        assert!(!verified.contains("wrong") && !verified.contains("ALARM"), "{verified}");
    }
}

#[test]
fn answers_are_recorded_for_guests_only_and_every_refusal_names_a_remedy() {
    let team = Team::new(&["--blind"]);
    let Team { ana, .. } = &team;
    let refused = |args: &[&str]| {
        let output = ana.run(args);
        assert_ne!(output.code, 0, "{args:?}: {output:?}");
        output.err
    };
    let answer = |name| refused(&["answer", QUESTION, "1", "--for", name]);
    let mut output = vec![answer("Ben"), answer("Jana")];
    ana.ok(&["member", "add", "Jana Novak", "--dimensions", "leadership"]);
    output.push(refused(&["member", "edit", "Jana", "--role", "facilitator"]));
    output.push(refused(&["member", "remove", "Jana Novak"]));
    expect_test::expect![[r#"
        muster: Ben answers with Muster: only guests’ answers can be recorded by others.
        Omit --for for your own answers. For someone without Muster: `muster member add NAME`.
        muster: Nobody here is called “Jana”.
        Add them first: `muster member add "Jana"`.
        muster: Guests can only answer: other roles need Muster on their own device.
        Nothing was changed.
        The network is switched off for this organisation. Unsynced changes by Jana Novak will not count unless an owner accepts them: sync first.
        muster: Jana Novak will be removed from “Harbour”.
        Answers from Jana Novak stay and count.
        To continue, use --yes.
    "#]].assert_eq(&output.concat());
    ana.ok(&["member", "remove", "Jana Novak", "--yes"]);
}

#[test]
fn a_person_without_a_known_job_title_needs_an_area() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let add = ["member", "add", "Ida, CFO", "Jon"];
    for command in [&add[..], &["--offline", "invite", "Jon", "--out=-"]] {
        let asked = ana.run(command);
        assert_eq!(asked.code, 3, "{asked:?}");
        let choices = "management, finance, hr, it, facilities, operations, security, other";
        assert!(asked.err.contains("can Jon answer") && asked.err.contains(choices), "{asked:?}");
    }
    assert!(!ana.ok(&["member", "list"]).contains("Ida"));
    ana.ok(&[&add[..], &["--yes"]].concat());
    ana.ok(&["member", "add", "Kim", "--dimensions", "none"]);
    assert!(ana.ok(&["member", "list"]).contains("Finance"));
    assert_eq!(ana.dimensions_of("Jon"), json!(["leadership.speaking-up", "staffing.awareness"]));
    assert_eq!(ana.dimensions_of("Kim"), json!([]));
}

#[test]
fn a_framework_without_the_area_needs_a_dimension() {
    let (_folder, ana) = start_review("cncf-cloud-native");
    let asked = ana.run(&["member", "add", "Ida, CFO", "--yes"]);
    assert!(asked.code == 3 && asked.err.contains("--area (it, security)"), "{asked:?}");
    assert_eq!(ana.run(&["member", "add", "Ida", "--area", "finance"]).code, 2);
    ana.ok(&["member", "add", "Ida, CFO", "--dimensions", "deploy"]);
}

#[test]
fn the_user_gets_the_network_when_no_one_is_left_in_it() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let has_network = || {
        let synced = ana.snapshot();
        let review = ana.review();
        let framework = synced.workspace.framework_of(&review).unwrap();
        let own = review.questions_of(framework, ana.member("Ana"));
        own.iter().any(|it| it.id.as_str() == "technology.network")
    };
    let invite =
        |options: &[&str]| ana.ok(&[&["--offline", "invite", "Ben", "--out=-"], options].concat());
    invite(&["--area", "IT"]);
    // Inviting again keeps the questions, and asks nothing.
    invite(&[]);
    assert!(!has_network());
    invite(&["--area", "hr"]);
    assert!(has_network());
    ana.ok(&["member", "add", "Jon", "--area", "other"]);
    ana.ok(&["member", "edit", "Jon", "--area", "it"]);
    assert!(!has_network());
    ana.ok(&["member", "edit", "Jon", "--area", "finance"]);
    assert!(has_network());
}

#[test]
fn a_removed_guest_can_be_added_again_and_keeps_the_answers() {
    let team = Team::new(&[]);
    let Team { ana, .. } = &team;
    let members_named_dora = || {
        let members = ana.json(&["member", "list"])["members"].clone();
        let doras = members.as_array().unwrap().iter().filter(|it| it["name"] == "Dora").cloned();
        doras.collect::<Vec<Value>>()
    };
    ana.ok(&["member", "add", "Dora", "--dimensions", "staffing"]);
    ana.ok(&["answer", QUESTION, "2", "--for", "Dora"]);
    let answer = || ana.json(&["answer", QUESTION, "--for", "Dora"])["values"][0]["answer"].clone();
    let before = (members_named_dora()[0]["id"].clone(), answer());
    assert_ne!(before.1, json!(null));
    ana.ok(&["--offline", "member", "remove", "Dora", "--yes"]);
    let output = ana.ok(&["member", "add", "dora", "--dimensions", "processes"]);
    assert!(output.contains("Dora is back, with the earlier answers"), "{output}");
    let readded = members_named_dora();
    assert_eq!((readded.len(), readded[0].get("removed")), (1, None));
    assert_eq!((readded[0]["id"].clone(), answer()), before);
    let assigned = ana.dimensions_of("Dora");
    assert_eq!(assigned, json!(["processes", "staffing"]));
    ana.ok(&["answer", QUESTION, "4", "--for", "Dora"]);
    assert_eq!(ana.json(&["resolve"])["conflicts"], json!([]));
}

#[test]
fn different_answers_recorded_for_one_guest_are_a_conflict_that_a_facilitator_resolves() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ana.ok(&["member", "add", "Jana Novak", "--dimensions", "all"]);
    ben.sync_with(ana);
    for (device, level) in [(ana, "3"), (ben, "4")] {
        device.ok(&["--offline", "answer", QUESTION, level, "--for", "Jana"]);
        // Two equal answers are no conflict.
        device.ok(&["--offline", "answer", "L1", "2", "--for", "Jana"]);
    }
    ben.sync_with(ana);
    for device in [ana, ben] {
        let conflicts = device.json_undecided(&["resolve"])["conflicts"].clone();
        assert_eq!(conflicts.as_array().map(Vec::len), Some(1), "{conflicts}");
        assert_eq!(
            (&conflicts[0]["place"]["answer"][1], &conflicts[0]["why_not"]),
            (&json!(QUESTION), &json!(null))
        );
        let both = device.run(&["answer", QUESTION, "--for", "Jana"]);
        assert!(both.err.contains("muster resolve"), "{both:?}");
        let early = device.run(&["send", "--for", "Jana"]);
        assert!(early.err.contains("Jana Novak has conflicting answers to: S2"), "{early:?}");
    }
    ana.ok(&["--offline", "resolve", QUESTION, "1"]);
    assert_eq!(ana.json(&["resolve"])["conflicts"], json!([]));

    ana.commit(&ana.clear_intent(Some("Jana")));
    assert_eq!(
        ana.json(&["answer", QUESTION, "--for", "Jana"])["values"][0]["answer"],
        json!(null)
    );
}

#[test]
fn a_lead_who_only_interviews_keeps_no_questions() {
    let folder = tempfile::tempdir().unwrap();
    let own_questions = |name: &str, options: &[&str]| {
        let ana = Device::new(folder.path().join(name));
        ana.ok(&["init", "Harbour", "--me", "Ana"]);
        ana.ok(&[&["member", "add", "Jana Novak, CFO"], options].concat());
        let workspace = &ana.snapshot().workspace;
        let review = workspace.current_review().unwrap();
        review.questions_of(workspace.framework_of(review).unwrap(), workspace.me.unwrap()).len()
    };
    assert!(own_questions("usual", &[]) > 0);
    assert_eq!(own_questions("interviews", &["--only-interview"]), 0);
}
