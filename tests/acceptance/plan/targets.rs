//! Targets, gaps and facts by command line, also on several devices.
//!
//! A *fact* is a number that a framework's rules use but no question asks for, such as days lost.

use serde_json::{Value, json};

use crate::{
    setup::frameworks::{answer_by_sheet, next_rungs, start_review_in},
    support::devices::{Device, Team},
};

#[test]
fn a_current_profile_is_compared_with_a_target_profile() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = start_review_in(&temp_dir, "nist-csf-2.0", Some("short"));
    answer_by_sheet(&ana, "nist-csf-2.0");
    ana.ok(&["review", "edit", "--target", "all=3"]);
    ana.ok(&["review", "edit", "--target", "Govern=adaptive"]);
    ana.ok(&["review", "edit", "--target", "GV.RM-02=partial"]);
    let brief = ana.json(&["result"])["brief"].take();
    let govern = &brief["scores"]["rows"][0];
    assert_eq!(govern["values"][2], json!("3.5"), "the mean of five categories at 4 and one at 1");
    let gaps = brief["gaps"].as_array().unwrap();
    assert!(gaps.iter().any(|it| it["target"].as_str().unwrap().contains("daptive")), "{gaps:?}");
    assert!(gaps.iter().all(|it| it["question"] != "GV.RM-02"), "it is above its target");
    ana.ok(&["review", "edit", "--target", "Govern=none"]);
    assert!(ana.targets()["GV"].is_null());
}

#[test]
fn the_next_rung_lists_its_own_questions_only() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = start_review_in(&temp_dir, "c2m2-2", None);
    ana.ok(&["review", "edit", "--target", "ASSET=mil3"]);
    let first = next_rungs(&ana).remove(0);
    assert_eq!((first.name.as_str(), first.questions.len()), ("MIL1", 5));
    for question in &first.questions {
        ana.ok(&["answer", question.as_str(), "FI"]);
    }
    assert_eq!(next_rungs(&ana)[0].name, "MIL2");
    let refused = ana.run(&["review", "edit", "--target", "ASSET=mil9"]);
    assert_eq!(refused.code, 2);
    assert!(refused.err.contains("MIL0, MIL1, MIL2, MIL3"), "{}", refused.err);
}

/// Framework with a fact in a rule.
const FACTS_PACK: &str = r#"
muster_pack: 1
id: counts
version: "1"
title: {en: Counts}
languages: [en]
scales:
  level:
    options:
      - {id: low, label: {en: Low}, value: "1"}
      - {id: mid, label: {en: Middle}, value: "2"}
      - {id: high, label: {en: High}, value: "3"}
respondents: {combine: median}
measures:
  - {id: part, at: dimension, of: items, op: mean, blank: skip, na: exclude}
  - {id: whole, at: root, of: part, op: mean, blank: skip, na: exclude}
ladders:
  - id: tier
    at: root
    mode: cumulative
    rungs:
      - {id: begun, name: {en: Begun}}
      - id: calm
        name: {en: Calm}
        require: [{measure: whole, min: "2"}, {facts: {id: days_lost, max: "3"}}]
nodes:
  - id: part
    kind: dimension
    text: {en: Part}
    children: [{id: q, text: {en: "How?"}, assessable: true, scale: level}]
"#;

#[test]
fn the_report_names_the_way_of_combining_answers_only_if_that_explains_the_ratings() {
    for (rules, named) in [
        ("combine: mean", Some("the mean")),
        ("combine: min", Some("the lowest")),
        ("combine: max", Some("the highest")),
        ("combine: mode", Some("the most frequent")),
        ("combine: median, agreed: none", None),
    ] {
        let temp_dir = tempfile::tempdir().unwrap();
        let pack = temp_dir.path().join("counts.yaml");
        std::fs::write(&pack, FACTS_PACK.replace("combine: median", rules)).unwrap();
        let ana = Device::new(temp_dir.path().join("ana"));
        ana.create_org("Harbour", "Ana");
        ana.create_assessment(pack.to_str().unwrap(), "A");
        ana.ok(&["review", "open", "H1", "--open", "--assign", "Ana=all"]);
        ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
        ana.ok(&["answer", "q", "high"]);
        ana.ok(&["answer", "q", "low", "--for", "Ben"]);
        let report = ana.report();
        let sentence = report.split_once("Of several answers to a question, ");
        let method = sentence.map(|(_, rest)| rest.split_once(" counts").unwrap().0);
        assert_eq!(method, named, "{rules}");
    }
}

#[test]
fn facts_change_the_result_on_every_device() {
    let temp_dir = tempfile::tempdir().unwrap();
    let pack = temp_dir.path().join("counts.yaml");
    std::fs::write(&pack, FACTS_PACK).unwrap();
    let [ana, ben] = ["ana", "ben"].map(|it| Device::new(temp_dir.path().join(it)));
    ana.create_org("Harbour", "Ana");
    let framework = pack.to_str().unwrap();
    ana.create_assessment(framework, "Counts");
    assert!(ana.refusal(&ana.fact_intent("days_lost", "1")).contains("review"));
    let ticket = ana.invite(&["Ben"]);
    let online = ana.serve();
    ben.run_online(&["join", &ticket, "--me", "Ben"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "Ana=all", "--assign", "Ben=all"]);
    ben.sync_to(&online);
    ana.ok(&["answer", "q", "high"]);
    ben.ok(&["answer", "q", "low"]);
    // Ben lacks the role for it, and the message names the members who have it.
    assert!(ben.refusal(&ben.fact_intent("days_lost", "0")).contains("facilitator"));
    let refused = ben.run(&["review", "edit", "--target", "part=high"]);
    assert!(refused.code == 1 && refused.err.contains("facilitator"), "{refused:?}");
    ben.sync_to(&online);
    let tier = |device: &Device| device.json(&["result"])["tier"].clone();
    assert_eq!(tier(&ana), Value::Null, "the fact is missing");
    ana.commit(&ana.fact_intent("days_lost", "2.5"));
    assert_eq!(tier(&ana), json!("Calm"));
    ana.ok(&["review", "edit", "--target", "part=high"]);
    ben.sync_to(&online);
    let texts = [&ana, &ben].map(|it| it.ok(&["result", "--json"]));
    assert_eq!(texts[0], texts[1], "both are shown the same result");
    assert_eq!(ana.review().settings, ben.review().settings);
    assert_eq!(ana.ok(&["finding", "list"]), ben.ok(&["finding", "list"]));
    assert!(ana.refusal(&ana.fact_intent("hours", "1")).contains("hours"));
}

#[test]
fn conflicting_settings_of_two_facilitators_are_shown_to_both() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator", "--yes"]);
    ben.sync_with(ana);
    ana.ok(&["--offline", "review", "edit", "--target", "staffing=4"]);
    ben.ok(&["--offline", "review", "edit", "--target", "staffing=strategic"]);
    ben.sync_with(ana);
    ana.sync_with(ben);
    let target = |it: &Device| it.review().settings.targets.values().next().cloned().unwrap();
    assert_eq!(target(ana), target(ben));
    assert_eq!(target(ana).conflicting_values.len(), 1);
    let fingerprints = [ana, ben].map(|it| it.json(&["result"])["fingerprint"].clone());
    assert_eq!(fingerprints[0], fingerprints[1]);
    // Setting a value again resolves the conflict for both.
    ana.ok(&["--offline", "review", "edit", "--target", "staffing=5"]);
    ben.sync_with(ana);
    assert_eq!(ben.targets()["staffing"], json!({"option": "level5"}));
    assert_eq!(target(ben).conflicting_values.len(), 0);
}

#[test]
fn reports_name_targets_that_were_changed_after_the_closing() {
    let team = Team::new(&[]);
    let ana = &team.ana;
    ana.ok(&["--offline", "answer", "staffing.capacity", "2"]);
    ana.ok(&["--offline", "review", "edit", "--target", "staffing=4"]);
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    let texts = || [ana.record(), ana.ok(&["--offline", "result", "--explain"])];
    let report = || ana.ok(&["--offline", "report", "-", "--full"]);
    let signed = report();
    let changed = "Targets were changed after the review was finished";
    assert!(texts().iter().all(|it| !it.contains(changed)));
    ana.ok(&["--offline", "review", "edit", "--target", "staffing=1"]);
    assert_eq!(report(), signed);
    for text in texts() {
        let sentence = text.lines().find(|it| it.contains(changed)).unwrap();
        assert!(
            sentence.contains("level 1, Ad hoc (when finished: level 4, Managed; changed on "),
            "{sentence}"
        );
    }
}
