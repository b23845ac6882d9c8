//! Blind reviews: no respondent's device can decrypt another's answer before the reveal. Afterwards
//! all members see all answers.

use muster_model::{
    content::{agreement::Agreement, edit::Edit},
    control::op::Secrecy,
    intent::Caution,
};
use muster_scoring::answer::{AnswerValue, judgement::Decision};
use muster_sync::node;
use muster_window_tests::offline_options;
use muster_world::{World, run_in_parallel};
use serde_json::{Value, json};

use crate::support::devices::{Device, FRAMEWORK, Team, read_files, start_review};

const QUESTION: &str = "staffing.capacity";
const CLEOS_NOTE: &str = "quince-marmalade";
const BENS_NOTE: &str = "walnut-biscuit";

/// Commands that show members, reviews or the state of the log, with times.
const STATUS_COMMANDS: [&[&str]; 5] =
    [&["org", "list"], &["member", "list"], &["status"], &["review", "list"], &["verify"]];

/// Commands that show answers or results.
const RESULT_COMMANDS: [&[&str]; 6] = [
    &["answer", QUESTION],
    &["export", "-"],
    &["result"],
    &["result", "--question", "S2"],
    &["discuss", "--all"],
    &["discuss", QUESTION],
];

/// Further commands whose output is computed from answers.
const DERIVED_COMMANDS: [&[&str]; 7] = [
    &["status"],
    &["review", "list"],
    &["finding", "list"],
    &["result", "--explain"],
    &["check"],
    &["resolve"],
    &["action", "list"],
];

/// Runs each command twice, for text and for JSON. Returns the commands with their output.
fn run_commands(device: &Device, commands: &[&[&str]]) -> Vec<(String, String)> {
    let with_json = commands.iter().flat_map(|it| [it.to_vec(), [*it, &["--json"]].concat()]);
    run_in_parallel(with_json.map(|args| {
        move || {
            let output = device.run(&args);
            assert!(matches!(output.code, 0 | 3), "{args:?}: {output:?}");
            // The copies that are compared sync at different times.
            let out = output.out.split_inclusive('\n').filter(|it| !it.contains("\"last_seen\""));
            (args.join(" "), out.chain([output.err.as_str()]).collect())
        }
    }))
}

/// Returns all data that the window of this device has in memory.
fn snapshot_text(device: &Device) -> String {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let node = node::start_node(offline_options(&device.dir)).await.unwrap();
        let text = format!("{:?}", node.watch_state().borrow());
        node.stop().await;
        text
    })
}

fn contains_text(bytes: &[u8], needle: &str) -> bool {
    bytes.windows(needle.len()).any(|it| it == needle.as_bytes())
}

/// Checks that `needle` is neither in the files of `device` nor in anything that it shows.
fn check_text_is_hidden(device: &Device, needle: &str) {
    for (path, bytes) in read_files(&device.dir) {
        assert!(!contains_text(&bytes, needle), "{} contains “{needle}”", path.display());
    }
    let commands = [&STATUS_COMMANDS[..], &RESULT_COMMANDS].concat();
    for (command, output) in run_commands(device, &commands) {
        assert!(!output.contains(needle), "`{command}` shows “{needle}”: {output}");
    }
    assert!(!snapshot_text(device).contains(needle), "the window's data contains “{needle}”");
}

#[test]
fn respondents_can_read_each_other_only_after_the_reveal() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    ben.ok(&["--offline", "answer", QUESTION, "2", "--note", BENS_NOTE]);
    ben.ok(&["--offline", "send"]);
    cleo.ok(&["--offline", "answer", QUESTION, "5", "--note", CLEOS_NOTE]);
    cleo.ok(&["--offline", "answer", "staffing.skills", "--na", CLEOS_NOTE]);
    let evidence = ["--basis", "documented", "--evidence", CLEOS_NOTE];
    cleo.ok(&[&["--offline", "answer", "leadership.ownership", "1"][..], &evidence].concat());
    cleo.ok(&["--offline", "send"]);
    // Each device now has the other's envelopes, but not their key.
    cleo.sync_with(ben);
    assert_eq!(
        ben.json(&["verify"])["report"]["sealed"],
        json!(1),
        "Cleo's three answers, in one envelope"
    );

    check_text_is_hidden(ben, CLEOS_NOTE);
    check_text_is_hidden(cleo, BENS_NOTE);
    let status = ben.json(&["status"]);
    let people = status["people"].as_array().unwrap();
    let cleo_status = people.iter().find(|it| it["name"] == json!("Cleo")).unwrap();
    assert_eq!(
        (&cleo_status["access"], &cleo_status["answered"]),
        (&json!("sealed"), &Value::Null)
    );
    assert!(!cleo_status["submitted"].is_null(), "that Cleo submitted may be known");
    // The notes exist: their author can read them.
    assert!(snapshot_text(cleo).contains(CLEOS_NOTE));

    ben.sync_with(ana);
    let refused = ben.run(&["--offline", "review", "end"]);
    assert!(refused.code == 1 && !refused.err.contains("--yes"), "rights come first: {refused:?}");
    let undecided = ana.run(&["--offline", "review", "end"]);
    assert_eq!(undecided.code, 3, "Ana did not submit: {undecided:?}");
    assert!(undecided.err.contains("Not sent or not delivered: Ana."), "{undecided:?}");
    ana.ok(&["--offline", "review", "end", "--yes"]);
    ben.sync_with(ana);
    cleo.sync_with(ben);
    for (device, notes) in [(ana, [true, true]), (ben, [true, false]), (cleo, [false, true])] {
        let history = device.ok(&["discuss", QUESTION]);
        assert_eq!([BENS_NOTE, CLEOS_NOTE].map(|it| history.contains(it)), notes, "{history}");
        assert!(history.contains("level 2") && history.contains("level 5"), "{history}");
        let disagreement = device.ok(&["discuss"]);
        assert_eq!(
            [BENS_NOTE, CLEOS_NOTE].map(|it| disagreement.contains(it)),
            notes,
            "{disagreement}"
        );
        let seen = snapshot_text(device);
        assert_eq!([BENS_NOTE, CLEOS_NOTE].map(|it| seen.contains(it)), notes);
        assert_eq!(device.json(&["result"])["sealed"], json!(false));
    }
    let texts = team.all().map(|it| it.ok(&["result", "--json"]));
    assert!(texts[0] == texts[1] && texts[0] == texts[2], "all show the same result");
    // After the reveal the files are still encrypted.
    for (path, bytes) in read_files(&ben.dir) {
        assert!(!contains_text(&bytes, CLEOS_NOTE), "{} contains “{CLEOS_NOTE}”", path.display());
    }
}

#[test]
fn output_does_not_depend_on_the_answers_of_others() {
    let team = Team::new(&["--blind"]);
    // A facilitator's answers travel without a submission, whose time would differ between the
    // copies.
    team.ana.promote(&["Cleo"]);
    team.cleo.sync_with(&team.ana);
    // Cleo begins before the copies are made, because the history has the time of that.
    for device in team.all() {
        device.ok(&["--offline", "answer", QUESTION, "3"]);
    }
    team.ben.ok(&["--offline", "send"]);
    team.ana.ok(&["--offline", "review", "edit", "--target", "staffing=4"]);
    team.ana.ok(&["--offline", "action", "add", "Hire", "--about", QUESTION]);
    // With a submission, the facilitator reads everything. Only her files are compared then.
    let submitted = team.copy();
    submitted.ana.ok(&["--offline", "send", "--yes"]);

    let commands = [&RESULT_COMMANDS[..], &DERIVED_COMMANDS].concat();

    // Cleo answers differently in copies of the same workspace.
    let outputs = [("1", BENS_NOTE), ("5", CLEOS_NOTE)].map(|(level, note)| {
        let Team { ana, ben, cleo, .. } = &team.copy();
        let answer = ["--offline", "answer", QUESTION, level, "--note", note, "--evidence", note];
        cleo.ok(&answer);
        for device in [ben, ana] {
            device.sync_with(cleo);
        }
        let mut outputs = run_commands(ben, &commands);
        outputs.extend(run_commands(ana, &commands));
        outputs.extend([ana, ben].map(|it| ("timeline".to_owned(), it.timeline())));
        assert!(!snapshot_text(ana).contains(note));

        let Team { ana: reader, cleo, .. } = &submitted.copy();
        cleo.ok(&answer);
        reader.sync_with(cleo);
        assert!(reader.ok(&["discuss", QUESTION]).contains(note));
        for args in [["report", "-", "--full"], ["export", "-", "--record"]] {
            outputs.push((args.join(" "), reader.ok(&args)));
        }
        outputs.push(("export --record".to_owned(), reader.record()));
        outputs
    });
    for ((command, with_1), (_, with_5)) in outputs[0].iter().zip(&outputs[1]) {
        assert!(with_1 == with_5, "`{command}` differs: {with_1}\n---\n{with_5}");
    }
}

#[test]
fn before_the_reveal_a_result_is_marked_as_based_on_own_answers_only() {
    let team = Team::new(&["--blind"]);
    let ben = &team.ben;
    ben.ok(&["--offline", "answer", "S2", "2"]);
    for args in [&["result"][..], &["result", "--explain"]] {
        let output = ben.ok(&[&["--offline"], args].concat());
        assert!(output.contains("computed from your answers only"), "{args:?}: {output}");
        assert!(!output.contains("Fingerprint"), "{args:?}: {output}");
    }
    assert_eq!(ben.json(&["--offline", "result"])["sealed"], true);
}

#[test]
fn finishing_waits_for_answers_that_are_still_sealed() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    ben.add_and_revoke_phone();
    // Ben doesn't know that Cleo has become a facilitator, so she gets no key.
    ana.ok(&["member", "edit", "Cleo", "--role", "facilitator"]);
    cleo.sync_with(ana);
    ben.ok(&["--offline", "answer", QUESTION, "3"]);
    ben.ok(&["--offline", "send"]);
    cleo.ok(&["import", &ben.export_bundle("answers.bundle")]);
    let revealed = cleo.ok(&["--offline", "review", "end", "--yes"]);
    assert!(revealed.contains("Hidden answers appear after the next sync"), "{revealed}");
    let close = ["--offline", "review", "finish"];
    let waits = "can’t be read on this device";
    assert!(cleo.run(&close).err.contains(waits));

    // Ben's device learns of the reveal, and passes its key on.
    ben.sync_with(cleo);
    ben.sync_with(cleo);
    assert!(!cleo.run(&close).err.contains(waits));
}

#[test]
fn a_report_names_a_former_facilitator_who_could_read_early() {
    let team = Team::new(&["--blind"]);
    let ana = &team.ana;
    for role in ["facilitator", "respondent"] {
        ana.ok(&["--offline", "member", "edit", "Ben", "--role", role]);
    }
    ana.ok(&["--offline", "review", "end", "--yes"]);
    let record = ana.record();
    let sentence = record.split('<').find(|it| it.contains("and owners could")).unwrap();
    assert!(sentence.contains("Ben") && !sentence.contains("Cleo"), "{sentence}");
}

/// Returns Ana's device with a blind review in which the guest Gus has answered, with
/// [`BENS_NOTE`]. A colleague is invited, so there is a person to hide the answer from.
fn blind_review_with_guest() -> (tempfile::TempDir, Device) {
    let (folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["review", "delete"]);
    ana.ok(&["review", "open", "Blind", "--blind"]);
    ana.ok(&["member", "add", "Gus", "--dimensions", "staffing"]);
    ana.ok(&["answer", QUESTION, "1", "--for", "Gus", "--via", "mail", "--note", BENS_NOTE]);
    ana.ok(&["send", "--for", "Gus"]);
    ana.ok(&["invite", "Ben", "--dimensions", "leadership", "--out=-", "--offline"]);
    (folder, ana)
}

#[test]
fn a_review_that_is_still_collecting_stays_out_of_files_and_the_next_review() {
    let (_folder, ana) = blind_review_with_guest();
    let report =
        |format| crate::result::reports::deliverables::export(&ana, format, &["--review", "Blind"]);
    for format in ["md", "xlsx", "csv", "json"] {
        assert!(!report(format).contains(BENS_NOTE), "{format}");
    }
    assert!(!crate::result::export::export_review(&ana).to_string().contains(BENS_NOTE));

    ana.ok(&["review", "open", "Next", "--open"]);
    let confirm = || ana.json(&["answer", "--confirm", "--for", "Gus"])["confirmed"].clone();
    let trend = || ana.json(&["result"])["brief"]["trend"].to_string().contains("\"Blind\"");
    assert_eq!((confirm(), trend()), (json!(0), false));
    ana.ok(&["--review", "Blind", "review", "end", "--yes"]);
    assert_eq!((confirm(), trend()), (json!(1), true));
    assert!(report("xlsx").contains(BENS_NOTE));
}

#[test]
fn nothing_can_be_agreed_before_the_reveal() {
    let (_folder, ana) = blind_review_with_guest();
    let agree = ["agree", QUESTION, "4", "--kind", "majority", "--dissent", "Gus: level 1"];
    let refused = ana.run(&agree);
    assert!(refused.code == 1 && refused.err.contains("End collecting first"), "{refused:?}");
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&agree);
}

#[test]
fn full_agreement_has_no_dissent() {
    let (_folder, ana) = blind_review_with_guest();
    ana.ok(&["review", "end", "--yes"]);
    let refused =
        ana.run(&["agree", QUESTION, "4", "--kind", "agreed", "--dissent", "Gus: level 1"]);
    assert!(refused.code == 1 && refused.err.contains("Use --kind majority"), "{refused:?}");
}

#[test]
fn an_agreed_answer_has_to_be_on_the_scale() {
    let mut world = World::new("ana");
    let review = world.open_review(Secrecy::Open);
    for (option, is_valid) in [("level9", false), ("level5", true)] {
        let agreement = Agreement {
            value: Some(AnswerValue::Option(option.parse().unwrap())),
            decision: Decision::Agreed,
            reason: String::new(),
            dissent: Vec::new(),
            based_on: Vec::new(),
        };
        let agreed = vec![(QUESTION.parse().unwrap(), Some(agreement))];
        assert_eq!(world.edit("ana", Edit::Agree { review, agreed }).is_ok(), is_valid, "{option}");
    }
}

#[test]
fn a_former_facilitator_is_no_longer_shown_the_answers_of_others() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["--offline", "member", "edit", "Ben", "--role", "facilitator"]);
    ana.ok(&["--offline", "answer", QUESTION, "5", "--note", CLEOS_NOTE]);
    ben.sync_with(ana);
    assert!(ben.ok(&["discuss", QUESTION, "--early"]).contains(CLEOS_NOTE));
    ana.ok(&["--offline", "member", "edit", "Ben", "--role", "respondent"]);
    ben.sync_with(ana);
    check_text_is_hidden(ben, CLEOS_NOTE);
}

#[test]
fn a_shared_comment_and_a_signature_ask_first_while_answers_are_secret() {
    let team = Team::new(&["--blind"]);
    let comment = team.ben.prepare(&team.ben.comment_intent(QUESTION, BENS_NOTE)).unwrap();
    assert_eq!(comment.cautions(), [Caution::CommentIsShared]);
    for device in team.all() {
        device.ok(&["--offline", "answer", QUESTION, "3"]);
    }
    team.ben.sync_with(&team.ana);
    let finish = team.ana.run(&["--offline", "review", "finish"]);
    assert!(finish.code == 3 && finish.err.contains("Not sent or not delivered"), "{finish:?}");
}
