//! Tests that imported frameworks can be answered and scored.

use std::collections::BTreeMap;

use expect_test::{Expect, expect};
use muster_model::{
    answer::{Answer, AnswerValue},
    framework::{Framework, Node, shipped_framework},
    ids::MemberId,
    scoring::{ScoringInputs, score_review},
};
use proptest::prelude::*;

use super::{folders, import_text, import_texts};
use crate::ImportedFramework;

/// Answers every question, and returns the overall measure. `choose` returns the index of the answer among this number
/// of options.
fn overall_score(framework: &Framework, choose: impl Fn(usize) -> usize) -> String {
    let member = MemberId::from_bytes([1; 16]);
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    for question in framework.questions() {
        let Some(scale) = framework.scale_of(question) else { continue };
        let option = scale.options[choose(scale.options.len())].id.clone();
        let mut answer = Answer::new(AnswerValue::Option(option));
        answer.evidence.push("https://example.org/proof".into());
        framework.check_answer(&question.id, &answer).unwrap();
        inputs.answers_mut(question.id.clone()).insert(member, answer.into());
    }
    let outcome = score_review(framework, &inputs);
    let overall = outcome.measures.iter().find(|it| it.node.is_none()).unwrap();
    let value = overall.value.as_ref().map_or("-".to_owned(), ToString::to_string);
    let tier = outcome.tier.map_or(String::new(), |it| format!(" ({})", it.name));
    format!("{} {value}{tier}", overall.measure)
}

/// Compares the scores if all answers are the lowest, the middle and the highest option.
fn check(found: &ImportedFramework, expect: &Expect) {
    let (low, middle, high) = (
        overall_score(&found.framework, |_| 0),
        overall_score(&found.framework, |it| it / 2),
        overall_score(&found.framework, |it| it - 1),
    );
    expect.assert_eq(&format!("{low}; {middle}; {high}"));
}

#[test]
fn the_score_of_a_list_is_the_share_of_met_questions() {
    let found = import_text("l.csv", "id,question\na,One?\nb,Two?\n").unwrap();
    check(&found, &expect!["overall 0; overall 50; overall 100"]);
}

#[test]
fn samm_sums_the_answers_of_a_stream_and_averages_the_nodes_above() {
    check(&import_texts(&folders::SAMM).unwrap(), &expect!["overall 0; overall 0.5; overall 1"]);
}

#[test]
fn states_of_progress_give_partial_credit() {
    let files = [("d.yaml", folders::DSOMM), ("meta.yaml", folders::DSOMM_META)];
    check(&import_texts(&files).unwrap(), &expect!["overall 0; overall 50; overall 100"]);
}

#[test]
fn scores_of_a_library_are_means_and_points_are_sums() {
    let scored = "urn: u\nref_id: R\nobjects:\n  framework:\n    name: N\n    min_score: 1\n    max_score: 3\n    \
        requirement_nodes:\n    - {urn: a, assessable: true, name: A, weight: 3}\n    - {urn: b, assessable: true, name: B}\n";
    check(&import_text("r.yaml", scored).unwrap(), &expect!["overall 1; overall 2; overall 3"]);
    let question = |id: &str, points: &str| {
        format!(
            "        {id}: {{type: unique_choice, text: T, choices: [{{urn: '{id}:1', value: x, add_score: {points}}}, {{urn: '{id}:2', value: y}}]}}\n"
        )
    };
    let summed = format!(
        "urn: u\nref_id: R\nobjects:\n  framework:\n    name: N\n    requirement_nodes:\n    \
         - urn: a\n      assessable: true\n      name: A\n      questions:\n{}{}",
        question("q", "5"),
        question("r", "2")
    );
    check(&import_text("r.yaml", &summed).unwrap(), &expect!["overall 0; overall 7; overall 7"]);
}

fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap()
}

/// Writes a SAMM folder with the ids and scores of the shipped SAMM framework.
fn samm_folder(shipped: &Framework) -> Vec<(String, String)> {
    let mut files: Vec<(String, String)> = (1..=3)
        .map(|it| {
            (format!("m/{it}.yml"), format!("{{id: m{it}, number: {it}, type: MaturityLevel}}"))
        })
        .collect();
    for function in shipped.dimensions() {
        let name = quoted(function.id.as_str());
        let line = format!("{{id: {name}, name: {name}, order: 1, type: Function}}");
        files.push((format!("f/{}.yml", function.id), line));
        for practice in &function.children {
            practice_files(practice, &name, &mut files);
        }
    }
    for (name, scale) in &shipped.pack().scales {
        let values = scale.options.iter().filter_map(|it| it.value.as_ref());
        let values: Vec<String> =
            values.map(|it| format!("{{text: x, value: \"{it}\"}}")).collect();
        let (id, values) = (quoted(name.as_str()), values.join(", "));
        let line = format!("{{id: {id}, values: [{values}], type: AnswerSet}}");
        files.push((format!("n/{name}.yml"), line));
    }
    files
}

/// Adds the files of a practice, with its streams, activities and questions.
fn practice_files(practice: &Node, function: &str, files: &mut Vec<(String, String)>) {
    let p = practice.id.as_str();
    let (id, short) = (quoted(p), quoted(p.rsplit('-').next().unwrap()));
    let line =
        format!("{{id: {id}, function: {function}, name: x, shortName: {short}, type: Practice}}");
    files.push((format!("p/{p}.yml"), line));
    for level in 1..=3 {
        let level_id = quoted(&format!("{p}/{level}"));
        let line = format!(
            "{{id: {level_id}, practice: {id}, maturityLevel: m{level}, type: PracticeLevel}}"
        );
        files.push((format!("l/{p}-{level}.yml"), line));
    }
    for stream in &practice.children {
        let (s, letter) = (stream.id.as_str(), stream.id.as_str().rsplit('-').next().unwrap());
        let stream_id = quoted(s);
        let line =
            format!("{{id: {stream_id}, practice: {id}, name: x, letter: {letter}, type: Stream}}");
        files.push((format!("s/{s}.yml"), line));
        for question in &stream.children {
            let q = question.id.as_str();
            let activity = quoted(&format!("{q}/a"));
            let level_id = quoted(&format!("{p}/{}", question.level.unwrap()));
            let line = format!(
                "{{id: {activity}, stream: {stream_id}, level: {level_id}, title: x, type: Activity}}"
            );
            files.push((format!("a/{q}.yml"), line));
            let scale = quoted(question.scale.as_ref().unwrap().as_str());
            let line = format!(
                "{{id: {}, activity: {activity}, answerSet: {scale}, text: x, type: Question}}",
                quoted(q)
            );
            files.push((format!("q/{q}.yml"), line));
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn an_imported_samm_folder_is_scored_like_the_shipped_framework(
        // Index of the chosen option for each question.
        choices in prop::collection::vec(prop::option::weighted(0.7, 0_usize..4), 90),
    ) {
        let shipped = shipped_framework("owasp-samm-2").unwrap();
        let folder = samm_folder(&shipped);
        let files: Vec<(&str, &str)> = folder.iter().map(|it| (it.0.as_str(), it.1.as_str())).collect();
        let imported = import_texts(&files).unwrap().framework;
        let member = MemberId::from_bytes([1; 16]);
        let scores = [&*shipped, &imported].map(|framework| {
            let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
            for (question, choice) in shipped.questions().into_iter().zip(&choices) {
                let node = framework.node(&question.id).unwrap();
                let scale = framework.scale_of(node).unwrap();
                let Some(option) = choice.and_then(|it| scale.options.get(it)) else { continue };
                let answer = Answer::new(AnswerValue::Option(option.id.clone()));
                inputs.answers_mut(question.id.clone()).insert(member, answer.into());
            }
            let outcome = score_review(framework, &inputs);
            let values =
                outcome.measures.iter().map(|it| ((it.measure.to_string(), it.node.clone()), it.value.clone()));
            values.collect::<BTreeMap<_, _>>()
        });
        let [shipped_scores, imported_scores] = scores;
        prop_assert_eq!(shipped_scores, imported_scores);
    }
}
