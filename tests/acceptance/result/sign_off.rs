//! Signatures of reviews: later edits can neither forge nor invalidate them, all devices show the
//! same signatures, and a JSON report is enough to verify them.

use muster_model::{
    control::op::{ControlOp, Endorsement},
    snapshot::signing::SignatureClaim,
};
use muster_sync::{
    format::{
        envelope::SealedEnvelope,
        keys::identity::{Identity, SignedStatement},
    },
    store::{EnvelopeStore as _, SqliteStore},
};
use muster_world::{insider::Insider, rng::SeededRng};
use serde_json::{Value, json};

use crate::support::devices::{Device, Team};

const QUESTION: &str = "staffing.capacity";

/// Returns devices with a revealed review: all members answered one question, and Ben and Ana are
/// asked to sign.
fn revealed_review() -> Team {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    for (device, level) in [(ana, "4"), (ben, "2"), (cleo, "3")] {
        device.ok(&["--offline", "answer", QUESTION, level]);
        device.ok(&["--offline", "send"]);
    }
    ben.sync_with(ana);
    cleo.sync_with(ana);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["review", "sign", "--ask", "Ben", "me"]);
    ben.sync_with(ana);
    cleo.sync_with(ana);
    team
}

fn sign(device: &Device, note: &str) -> Value {
    device.json(&["--offline", "review", "sign", "--note", note])
}

/// Returns the output of `sign --list`, which has to be equal on all devices.
fn common_sign_off(team: &Team) -> Value {
    let output = team.all().map(|it| it.json(&["review", "sign", "--list"]));
    assert_eq!(output[0], output[1], "Ana and Ben are shown different signatures");
    assert_eq!(output[0], output[2], "Ana and Cleo are shown different signatures");
    output[0].clone()
}

/// Returns the name of each person who is asked to sign, with the state of their signature.
fn states(sign_off: &Value) -> Vec<(&str, &str)> {
    let people = sign_off["people"].as_array().unwrap();
    people.iter().map(|it| (it["name"].as_str().unwrap(), it["state"].as_str().unwrap())).collect()
}

#[test]
fn members_who_are_asked_add_their_signatures_once_the_review_is_finished() {
    let team = revealed_review();
    let Team { ana, ben, cleo, .. } = &team;
    assert!(ben.run(&["--offline", "review", "sign"]).err.contains("once it is finished"));
    let asked = ana.run(&["--offline", "review", "finish"]);
    assert!(asked.code == 3 && asked.err.contains("still disagree about S2"), "{asked:?}");
    ana.ok(&["agree", QUESTION, "3", "--kind", "agreed"]);
    let finished = ana.json(&["review", "finish"]);
    // Cleo hasn't heard of it, so her answer is too late to count.
    cleo.ok(&["--offline", "answer", "staffing.hiring-keeping", "1"]);
    cleo.sync_with(ana);
    ben.sync_with(ana);
    assert_eq!(common_sign_off(&team)["headline"], "Signed by 1 of 2");
    let output = cleo.run(&["--offline", "review", "sign"]);
    assert_eq!(output.code, 1, "{output:?}");
    assert!(output.err.contains("You haven't been asked to sign"), "{output:?}");

    sign(ben, "seen on site");
    ben.sync_with(ana);
    cleo.sync_with(ana);
    let signed = common_sign_off(&team);
    assert_eq!(states(&signed), [("Ana", "signed"), ("Ben", "signed")]);
    assert_eq!(signed["people"][1]["fingerprint"], finished["fingerprint"]);
    for device in team.all() {
        let output = device.json(&["verify"]);
        assert_eq!(output["report"]["signatures"], json!(2), "{output}");
        assert_eq!(output["ok"], json!(true), "{output}");
    }
}

#[test]
fn a_report_is_a_draft_until_all_have_signed_and_can_be_verified_without_a_workspace() {
    let team = revealed_review();
    let Team { ana, ben, .. } = &team;
    let report = |name: &str| {
        let path = ana.dir.join(name);
        let text = path.to_str().unwrap().to_owned();
        ana.ok(&["export", &text, "--record", "--force"]);
        (path, text)
    };
    assert!(ana.report().contains("Draft: waiting for 2 signatures"));
    ana.ok(&["review", "finish", "--yes"]);
    ben.sync_with(ana);
    sign(ben, "seen on site");
    ben.sync_with(ana);
    let output = ana.report();
    assert!(!output.contains("Draft"), "{output}");
    assert!(ana.record().contains("seen on site"));

    let (file, path) = report("r.json");
    let other_device = Device::new(ana.dir.join("nowhere"));
    let code = ana.issuer_code();
    let checked = other_device.json(&["verify", &path, "--from", &code]);
    let names: Vec<&str> = checked["record"]["sign_off"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| it["name"].as_str().unwrap())
        .collect();
    assert_eq!(names, ["Ana", "Ben"]);
    assert_eq!(checked["record"]["sign_off"][0]["is_current"], json!(true));
    let bytes = std::fs::read(&file).unwrap();
    let note_position = bytes.windows(12).position(|it| it == b"seen on site").unwrap();
    // Each change of a byte near the note is refused.
    for position in (note_position.saturating_sub(400)..note_position + 400).step_by(7) {
        let mut altered = bytes.clone();
        altered[position] ^= 1;
        std::fs::write(&file, &altered).unwrap();
        let output = other_device.run(&["verify", &path, "--from", &code]);
        assert_eq!(output.code, 1, "byte {position}: {output:?}");
    }
    // The message names the part that was changed.
    let mut altered = bytes.clone();
    altered[note_position] ^= 1;
    std::fs::write(&file, &altered).unwrap();
    let output = other_device.run(&["verify", &path, "--from", &code]);
    assert!(output.err.contains("sign_off"), "{output:?}");
}

#[test]
fn finishing_an_empty_review_says_that_answers_are_missing() {
    let (_folder, ana) = crate::support::devices::start_review("five-dimensions");
    let finished = ana.run(&["review", "finish", "--yes"]);
    assert!(finished.code == 1 && finished.err.contains("no answer counts"), "{finished:?}");
}

/// Signs the finished review of `device` again with `tier`, as a modified program can.
fn sign_with_tier(device: &Device, tier: &str) {
    let workspace = &device.snapshot().workspace;
    let review = device.review().id;
    let honest = &workspace.sign_offs[&review].signatures[0];
    let mut state = honest.state.clone();
    state.tier = Some(tier.parse().unwrap());
    let identity = Identity::load(&device.log().with_file_name("key")).unwrap();
    let claim = SignatureClaim::new(workspace.id, review, &state, "").signed_bytes();
    let proof = SignedStatement::sign(identity.signer(), &claim).signature.to_vec();
    let signature = Some(Endorsement { note: String::new(), proof });
    let finish = ControlOp::Finish { review, state, replaces: [honest.op].into(), signature };

    let mut log = SqliteStore::open(&device.log()).unwrap();
    let stored = log.records_after(0, usize::MAX).unwrap();
    let records: Vec<_> = stored.into_iter().map(|it| it.record).collect();
    let forged =
        Insider::new(&identity, workspace.id, &records, SeededRng::new(1)).forge_op(finish);
    let envelope = SealedEnvelope::parse(&forged[0]).unwrap().verify(workspace.id).unwrap();
    log.append_envelopes(&[envelope]).unwrap();
}

#[test]
fn a_false_tier_fails_the_check_until_a_correction_is_signed() {
    let (_folder, ana) = crate::support::devices::start_review("five-dimensions");
    ana.ok(&["answer", QUESTION, "1"]);
    ana.ok(&["review", "finish", "--yes"]);
    sign_with_tier(&ana, "optimized");
    let failed = ana.run(&["verify"]);
    assert!(failed.code == 3 && failed.err.contains("or the claim is false"), "{failed:?}");
    assert_eq!(ana.json_undecided(&["verify"])["ok"], json!(false));

    ana.ok(&["review", "correct", "--reason", "The tier was wrong"]);
    ana.ok(&["review", "finish", "--yes"]);
    let verdict = ana.json(&["verify"]);
    assert_eq!(verdict["ok"], json!(true));
    assert!(verdict["differences"][0].as_str().unwrap().contains("version 2: Signed as Optimized"));
}
